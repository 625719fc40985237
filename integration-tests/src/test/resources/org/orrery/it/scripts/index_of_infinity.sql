-- An index keeps NULLs behind the greatest value of a type: in memory, among a transaction's own rows and in files.
CREATE TABLE terms (id int PRIMARY KEY, kind int, valid_to timestamp, top bigint);
CREATE INDEX ON terms (valid_to);
CREATE INDEX ON terms (top, kind);
BEGIN;
INSERT INTO terms SELECT i, i % 3, CASE i % 50 WHEN 0 THEN 'infinity' WHEN 1 THEN NULL ELSE timestamp '2024-01-01' + i * interval '1 hour' END, CASE i % 50 WHEN 2 THEN 9223372036854775807 WHEN 3 THEN NULL ELSE i END FROM generate_series(1, 9000) i;
--> 9000 rows
SELECT count(*) FROM terms WHERE valid_to = 'infinity';
--> (count int8)
--> 180
SELECT id, valid_to FROM terms ORDER BY valid_to DESC, id LIMIT 2;
--> (id int4, valid_to timestamp)
--> 1 | NULL
--> 51 | NULL
COMMIT;
SELECT count(*) FROM terms WHERE valid_to = 'infinity';
--> (count int8)
--> 180
SELECT id, valid_to FROM terms ORDER BY valid_to DESC NULLS LAST, id LIMIT 2;
--> (id int4, valid_to timestamp)
--> 50 | infinity
--> 100 | infinity
CHECKPOINT;
SELECT count(*) FROM terms WHERE valid_to = 'infinity';
--> (count int8)
--> 180
SELECT count(*) FROM terms WHERE valid_to > '2030-01-01';
--> (count int8)
--> 180
SELECT count(*) FROM terms WHERE top = 9223372036854775807 AND kind = 1;
--> (count int8)
--> 60
SELECT id, valid_to FROM terms ORDER BY valid_to DESC, id LIMIT 2;
--> (id int4, valid_to timestamp)
--> 1 | NULL
--> 51 | NULL
SELECT id, top FROM terms ORDER BY top DESC NULLS LAST, id LIMIT 2;
--> (id int4, top int8)
--> 2 | 9223372036854775807
--> 52 | 9223372036854775807
SELECT max(valid_to), max(top) FROM terms;
--> (max timestamp, max int8)
--> infinity | 9223372036854775807
