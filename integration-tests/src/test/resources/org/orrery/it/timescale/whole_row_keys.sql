-- A table that is partitioned by its whole row takes no new column, also as a partition.
CREATE TABLE pairs (a int, b int) PARTITION BY LIST (a);
CREATE TABLE ones PARTITION OF pairs FOR VALUES IN (1) PARTITION BY LIST ((ones));
CREATE TABLE low PARTITION OF ones FOR VALUES IN ('(1,2)');
ALTER TABLE pairs ADD c int;
--> ERROR | 0A000 | cannot add a column to table "ones" because its whole row is part of its partition key
INSERT INTO pairs VALUES (1, 2);
--> 1 rows
-- A key that lost its only column with a field is accepted as a dump spells it.
CREATE TYPE lost_field AS (x text, y int);
CREATE TABLE lost_key (a text) PARTITION BY LIST (((ROW(a, 1)::lost_field).y));
ALTER TYPE lost_field DROP ATTRIBUTE x;
SELECT pg_get_partkeydef('lost_key'::regclass) AS key;
--> (key text)
--> LIST (((ROW(1)::lost_field).y))
CREATE TABLE lost_key_restored (a text) PARTITION BY LIST (((ROW(1)::lost_field).y));
