-- Semi and anti joins that stop at a row's first partner, and when all rows have one.
CREATE TABLE few (id int, k int, v int);
CREATE TABLE many (id int, k int, v int);
INSERT INTO few SELECT i, i % 3, nullif(i * 37 % 200, 74) * 20 FROM generate_series(1, 200) i;
--> 200 rows
INSERT INTO many SELECT i, i % 4, nullif(i * 7 % 3001, 70) / 8 * 8 FROM generate_series(1, 3000) i;
--> 3000 rows
ANALYZE;
SELECT count(*), sum(id) FROM few f WHERE EXISTS (SELECT FROM many m WHERE m.v > f.v);
--> (count int8, sum int8)
--> 149 | 15073
SELECT count(*), sum(id) FROM few f WHERE NOT EXISTS (SELECT FROM many m WHERE m.k = f.k AND m.v < f.v AND m.id % 500 = f.id);
--> (count int8, sum int8)
--> 154 | 15302
SELECT count(*), sum(id) FROM few f WHERE EXISTS (SELECT FROM many m WHERE f.v BETWEEN m.v AND m.v + 90 AND m.id % 7 = 0);
--> (count int8, sum int8)
--> 153 | 15511
SELECT count(*), sum(id) FROM many m WHERE EXISTS (SELECT FROM few f WHERE f.v > m.v AND f.id % 50 = m.id % 60);
--> (count int8, sum int8)
--> 2499 | 3739240
SELECT count(*), sum(id) FROM many m WHERE NOT EXISTS (SELECT FROM many n WHERE n.k = m.k AND n.v > m.v);
--> (count int8, sum int8)
--> 9 | 14152
SELECT count(*), sum(id) FROM many m WHERE NOT EXISTS (SELECT FROM few f WHERE f.v < m.v);
--> (count int8, sum int8)
--> 8 | 9017
SELECT count(*), sum(id) FROM few WHERE k IN (SELECT k FROM many);
--> (count int8, sum int8)
--> 200 | 20100
SELECT count(*) FROM few f WHERE NOT EXISTS (SELECT FROM many m WHERE m.k = f.k OR m.v = f.v);
--> (count int8)
--> 0
-- Sorts, groups and limits that cannot change whether a row exists, and some that can.
SELECT EXISTS (SELECT DISTINCT v FROM many ORDER BY 1 LIMIT 1), EXISTS (SELECT k FROM many WHERE id < 0 GROUP BY k), EXISTS (SELECT count(*) FROM many WHERE id < 0), EXISTS (SELECT k FROM many WHERE id < 0 GROUP BY ROLLUP (k));
--> (exists bool, exists bool, exists bool, exists bool)
--> t | f | t | t
SELECT EXISTS (SELECT k FROM many GROUP BY k HAVING count(*) > 750), EXISTS (SELECT DISTINCT k FROM many OFFSET 4), EXISTS (SELECT FROM many LIMIT 0), EXISTS (SELECT generate_series(1, 0) FROM many ORDER BY v), EXISTS (SELECT DISTINCT ON (k) rank() OVER (ORDER BY v) FROM many);
--> (exists bool, exists bool, exists bool, exists bool, exists bool)
--> f | f | f | f | t
SELECT count(*) FROM few f WHERE EXISTS (SELECT DISTINCT k, sum(f.v + v) FROM many WHERE v = f.v GROUP BY k ORDER BY k);
--> (count int8)
--> 75
