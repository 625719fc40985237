-- Inner joins run below LEFT JOINs, and the branches of an OR find their partners one by one.
CREATE TABLE a AS SELECT i AS id, nullif(i % 12, 0) AS k, 'a' || i AS t FROM generate_series(1, 40) i;
--> 40 rows
CREATE TABLE b AS SELECT nullif(i % 9, 0) AS k, i AS v FROM generate_series(1, 20) i;
--> 20 rows
CREATE TABLE c AS SELECT i * 3 AS id, i % 4 AS n, 'c' || i AS t FROM generate_series(1, 15) i;
--> 15 rows
SELECT * FROM a LEFT JOIN b ON b.k = a.k AND b.v > 9 LEFT JOIN c d ON d.id = b.v JOIN c ON c.id = a.id JOIN a e ON e.id = c.n WHERE e.t <> 'a2' AND a.id < 16 ORDER BY a.id, b.v;
--> (id int4, k int4, t text, k int4, v int4, id int4, n int4, t text, id int4, n int4, t text, id int4, k int4, t text)
--> 3 | 3 | a3 | 3 | 12 | 12 | 0 | c4 | 3 | 1 | c1 | 1 | 1 | a1
--> 9 | 9 | a9 | NULL | NULL | NULL | NULL | NULL | 9 | 3 | c3 | 3 | 3 | a3
--> 15 | 3 | a15 | 3 | 12 | 12 | 0 | c4 | 15 | 1 | c5 | 1 | 1 | a1
SELECT count(*), count(b.v), sum(c.n * d.v) FROM a LEFT JOIN b USING (k) JOIN c ON c.id = a.id LEFT JOIN b d ON d.v = c.n JOIN c e ON e.n = coalesce(b.k, 0);
--> (count int8, count int8, sum int8)
--> 50 | 32 | 113
SELECT count(*), count(b.v) FROM a LEFT JOIN b ON b.k = a.k JOIN c ON c.id > a.id AND EXISTS (SELECT FROM b x WHERE x.v = c.id + a.id);
--> (count int8, count int8)
--> 72 | 72
SELECT count(*), count(a.id), count(b.v) FROM a LEFT JOIN b ON b.k = a.k JOIN c ON c.id = a.id FULL JOIN b d ON d.v = a.id;
--> (count int8, count int8, count int8)
--> 34 | 20 | 14
SELECT count(*), sum(a.id * b.v) FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND b.k IS NULL);
--> (count int8, sum int8)
--> 70 | 14534
SELECT count(*), sum(a.id * b.v) FROM a JOIN b ON a.k = b.k OR a.k IS NULL OR b.v < 3;
--> (count int8, sum int8)
--> 190 | 29718
SELECT count(*), count(b.v) FROM a LEFT JOIN b ON a.k = b.k OR (a.id > 30 AND b.v = 1 AND a.k > b.k);
--> (count int8, count int8)
--> 81 | 72
SELECT count(*) FROM a JOIN b ON a.k = b.k OR (b.v > 1 AND 10 / (b.v - 1) > 3);
--> (count int8)
--> 136
SELECT count(*), sum(id) FROM a WHERE NOT EXISTS (SELECT FROM b WHERE b.k = a.k OR (b.k IS NULL AND a.k IS NULL));
--> (count int8, sum int8)
--> 9 | 198
SELECT count(*), sum(id) FROM a WHERE EXISTS (SELECT FROM b WHERE b.v = a.id OR a.k IS NULL);
--> (count int8, sum int8)
--> 22 | 270
SELECT count(*) FROM a JOIN b ON b.v > 99 AND (a.k = b.k OR a.k IS NULL);
--> (count int8)
--> 0
