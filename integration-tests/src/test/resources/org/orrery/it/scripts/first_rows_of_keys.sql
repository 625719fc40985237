-- Subqueries that want several first rows for each outer row.
CREATE TABLE devices (id int PRIMARY KEY, bound int);
INSERT INTO devices SELECT g, nullif(g % 100, 7) FROM generate_series(1, 400) g;
--> 400 rows
CREATE TABLE readings (device int, at int, value int, note text);
INSERT INTO readings SELECT nullif(g * g % 390, 4), g, nullif(g * 7919 % 101, 3), 'n' || g % 13 FROM generate_series(1, 3000) g;
--> 3000 rows
SELECT bound < ANY (SELECT value FROM readings WHERE device = d.id ORDER BY at DESC LIMIT 3) AS holds, count(*) FROM devices d GROUP BY 1 ORDER BY 1;
--> (holds bool, count int8)
--> f | 333
--> t | 66
--> NULL | 1
SELECT bound > ALL (SELECT value + 1 FROM readings WHERE device = d.id AND at % 3 > 0 ORDER BY at LIMIT 2) AS holds, count(*) FROM devices d GROUP BY 1 ORDER BY 1;
--> (holds bool, count int8)
--> f | 30
--> t | 370
SELECT count(*) FROM devices d WHERE bound IN (SELECT value FROM readings WHERE device = d.id ORDER BY at LIMIT 20);
--> (count int8)
--> 17
SELECT md5(string_agg(ARRAY(SELECT note FROM readings WHERE device = d.id ORDER BY value DESC, at LIMIT 4)::text, '' ORDER BY id)) FROM devices d;
--> (md5 text)
--> ea09fdce0eaf517c548359040094e1b4
SELECT sum(cardinality(ARRAY(SELECT at FROM readings WHERE device = d.id LIMIT 5))) FROM devices d;
--> (sum int8)
--> 410
SELECT count(*), count(r.at), sum(r.at) FROM devices d LEFT JOIN LATERAL (SELECT at, value FROM readings WHERE device = d.id ORDER BY at DESC LIMIT 3) r ON r.value > 50;
--> (count int8, count int8, sum int8)
--> 449 | 122 | 345354
SELECT count(*), sum(r.at) FROM devices d, LATERAL (SELECT * FROM (SELECT at, value FROM readings WHERE device = d.id ORDER BY at LIMIT 3) x WHERE value > 50) r;
--> (count int8, sum int8)
--> 121 | 20078
SELECT count(*), sum(r.at) FROM devices d, LATERAL (SELECT at FROM readings WHERE device = d.id ORDER BY at LIMIT 3 OFFSET 1) r;
--> (count int8, sum int8)
--> 246 | 66682
SELECT count(*), sum(r.at) FROM devices d, LATERAL (SELECT * FROM (SELECT at FROM readings WHERE device = d.id ORDER BY at LIMIT 5) x ORDER BY at DESC LIMIT 2) r;
--> (count int8, sum int8)
--> 164 | 71370
-- A row behind the limit fails nothing.
SELECT count(*), sum(r.q) FROM devices d, LATERAL (SELECT 9000 / (at - 3000) AS q FROM (SELECT at FROM readings WHERE device = d.id ORDER BY at LIMIT 2) x) r;
--> (count int8, sum int8)
--> 164 | -492
SELECT (SELECT at FROM readings WHERE device = d.id ORDER BY at LIMIT 2) FROM devices d;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
