-- An index finds more than a batch of rows, a few in each block of a segment.
CREATE TABLE t (id int PRIMARY KEY, k int, v int, note text);
INSERT INTO t SELECT g, g % 97, nullif(g % 5, 0), CASE WHEN g % 7 > 0 THEN 'n' || g END FROM generate_series(1, 120000) g;
--> 120000 rows
CREATE INDEX ON t (k);
CHECKPOINT;
DELETE FROM t WHERE k = 3 AND id % 11 = 0;
--> 112 rows
SELECT count(*), sum(id), sum(v), md5(string_agg(note, '' ORDER BY id)) FROM t WHERE k = 3;
--> (count int8, sum int8, sum int8, md5 text)
--> 1126 | 67568049 | 2249 | bbca6d7512a2ddee3a357388455b0972
SELECT count(*), sum(id), md5(string_agg(note, '' ORDER BY id)) FROM t WHERE k = 3 AND v = 2;
--> (count int8, sum int8, md5 text)
--> 225 | 13537995 | 0244358e49b82135cdc111ef54fb8759
BEGIN;
UPDATE t SET k = 4 WHERE k = 3 AND id > 110000;
--> 95 rows
SELECT count(*), sum(id) FROM t WHERE k = 3;
--> (count int8, sum int8)
--> 1031 | 56642072
SELECT count(*), sum(id) FROM t WHERE k = 4;
--> (count int8, sum int8)
--> 1333 | 85204120
ROLLBACK;
