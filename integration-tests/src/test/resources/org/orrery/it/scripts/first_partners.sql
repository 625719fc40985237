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

-- A LEFT JOIN that keeps only its padded rows, and IN, need no more than the first partner either.
CREATE TABLE sent (id int PRIMARY KEY, k int, v int, note text);
CREATE INDEX ON sent (k, v);
INSERT INTO sent SELECT i, nullif(i % 5, 4), nullif(i % 1000, 1), CASE WHEN i > 5990 THEN 'late' END FROM generate_series(1, 6000) i;
--> 6000 rows
CREATE TABLE senders AS SELECT nullif(i, 5) AS k FROM generate_series(2, 5) i;
--> 4 rows
VACUUM ANALYZE sent, senders;
SELECT * FROM senders s LEFT JOIN sent t ON t.k = s.k WHERE t.k IS NULL ORDER BY 1;
--> (k int4, id int4, k int4, v int4, note text)
--> 4 | NULL | NULL | NULL | NULL
--> NULL | NULL | NULL | NULL | NULL
SELECT s.k, t.id FROM senders s LEFT JOIN sent t ON t.k = s.k AND s.k > 2 AND t.v > 990 WHERE t.id IS NULL AND t.v IS NULL ORDER BY 1;
--> (k int4, id int4)
--> 2 | NULL
--> 4 | NULL
--> NULL | NULL
SELECT count(*) FROM senders s LEFT JOIN sent t ON t.k = s.k WHERE t.note IS NULL;
--> (count int8)
--> 2398
SELECT count(*) FROM senders s LEFT JOIN sent t ON t.v = s.k + 2 OR t.id = s.k WHERE t.k IS NULL;
--> (count int8)
--> 8
SELECT count(*) FROM senders s LEFT JOIN sent t ON t.k = s.k WHERE t.id IS NULL AND coalesce(t.v, s.k) = 4;
--> (count int8)
--> 1
SELECT k FROM senders WHERE k IN (SELECT k FROM sent) ORDER BY 1;
--> (k int4)
--> 2
--> 3
SELECT k FROM senders WHERE (k, k + 5) IN (SELECT k, v FROM sent WHERE id > 5000) ORDER BY 1;
--> (k int4)
--> 2
--> 3
BEGIN;
DELETE FROM sent WHERE k = 2;
--> 1200 rows
INSERT INTO sent VALUES (0, 4, 0);
--> 1 row
SELECT k, EXISTS (SELECT FROM sent WHERE k = s.k), EXISTS (SELECT FROM sent WHERE k = s.k AND v > 0),
  EXISTS (SELECT FROM sent WHERE k = s.k AND note LIKE '%t%') FROM senders s ORDER BY 1;
--> (k int4, exists bool, exists bool, exists bool)
--> 2 | f | f | f
--> 3 | t | t | t
--> 4 | t | f | f
--> NULL | f | f | f
ROLLBACK;
