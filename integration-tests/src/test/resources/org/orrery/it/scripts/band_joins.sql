-- Joins whose partners lie in a range of the other side's values, with and without equal keys.

CREATE TABLE readings (id int, meter int, at timestamptz);
CREATE TABLE periods (id int, meter int, starts timestamptz, ends timestamptz, low int, high bigint);
INSERT INTO readings SELECT i, nullif(i % 7, 6), CASE WHEN i % 101 > 0 THEN timestamptz '2026-01-01Z' + i * interval '3 minutes' END FROM generate_series(1, 3000) i;
--> 3000 rows
INSERT INTO periods SELECT i, nullif(i % 5, 0), CASE WHEN i % 37 > 0 THEN timestamptz '2026-01-01Z' + i * 7 % 200 * interval '1 hour' END, CASE WHEN i % 41 > 0 THEN timestamptz '2026-01-01Z' + (i * 7 % 200 + CASE WHEN i = 51 THEN 90 ELSE i % 4 - 1 END) * interval '1 hour' END, i * 13 % 3300, i * 13 % 3300 + i % 9 FROM generate_series(1, 200) i;
--> 200 rows
ANALYZE;

SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON r.meter = p.meter AND at >= starts AND at < ends;
--> (count int8, sum int8)
--> 244 | 36573099
SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON at BETWEEN starts AND ends;
--> (count int8, sum int8)
--> 2264 | 346016514
SELECT count(*), sum(r.id * p.id) FROM periods p JOIN readings r ON r.id > low AND high >= r.id;
--> (count int8, sum int8)
--> 795 | 138732652
SELECT count(*), count(p.id), sum(r.id) FROM readings r LEFT JOIN periods p ON at > starts AND at <= ends AND r.meter <> p.meter;
--> (count int8, count int8, sum int8)
--> 3227 | 1222 | 4835531
SELECT count(*), count(r.id), sum(p.id) FROM periods p LEFT JOIN readings r ON at >= starts AND at <= ends;
--> (count int8, count int8, sum int8)
--> 2356 | 2264 | 230092
SELECT count(*), count(r.id), count(p.id) FROM periods p FULL JOIN readings r ON r.meter = p.meter AND at >= starts AND at <= ends;
--> (count int8, count int8, count int8)
--> 3137 | 3000 | 394
SELECT count(*), sum(id) FROM readings r WHERE EXISTS (SELECT FROM periods WHERE at BETWEEN starts AND ends);
--> (count int8, sum int8)
--> 1502 | 2258918
SELECT count(*), sum(id) FROM periods p WHERE NOT EXISTS (SELECT FROM readings r WHERE r.meter = p.meter AND at BETWEEN starts AND ends);
--> (count int8, sum int8)
--> 137 | 14054

-- One limit only, computed limits, and ranges that overlap.
SELECT count(*), sum(p.id) FROM readings r JOIN periods p ON r.id < p.low - 2400;
--> (count int8, sum int8)
--> 1624 | 317040
SELECT count(*), sum(p.id) FROM readings r JOIN periods p ON r.id - 2900 >= p.low;
--> (count int8, sum int8)
--> 343 | 1008
SELECT count(*), sum(a.id - b.id) FROM readings a JOIN readings b ON a.meter = b.meter AND b.at BETWEEN a.at - interval '1 hour' AND a.at;
--> (count int8, sum int8)
--> 7573 | 52752
SELECT count(*), sum(p.id) FROM readings r JOIN periods p ON at < ends AND at + interval '10 minutes' > starts;
--> (count int8, sum int8)
--> 2480 | 240935

-- A limit that fails counts only for pairs that the condition gets to.
SELECT count(*) FROM readings r JOIN periods p ON r.meter = p.meter AND r.meter <> p.id AND r.id <= 6000 / (p.id - 1);
--> (count int8)
--> 2693
SELECT count(*) FROM readings r JOIN periods p ON r.meter = p.meter AND r.id <= 6000 / (p.id - 1);
--> ERROR | 22012 | division by zero
SELECT count(*) FROM readings r JOIN periods p ON r.meter = p.meter AND 6000 / (r.id - 1) < p.low;
--> ERROR | 22012 | division by zero

-- A subquery for the keys of a few outer rows.
SELECT count(*), sum(r.id) FROM readings r JOIN periods p ON p.id = r.id % 300 WHERE p.low < 900 AND p.meter = 1 AND r.id > (SELECT avg(o.id) FROM readings o WHERE o.id % 300 = p.id);
--> (count int8, sum int8)
--> 70 | 149345
SELECT id FROM periods p WHERE meter = 2 AND id % 3 = 0 AND 0 = (SELECT count(*) FROM readings WHERE id = p.low AND meter < 4) ORDER BY 1;
--> (id int4)
--> 57
--> 72
--> 87
--> 162
--> 177
--> 192
