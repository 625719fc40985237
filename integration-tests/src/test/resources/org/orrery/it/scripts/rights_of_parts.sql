-- A write needs EXECUTE on the functions of a partition or child only if a row goes to it.

CREATE ROLE parts_writer;
GRANT USAGE ON SCHEMA rights_of_parts TO parts_writer;
CREATE FUNCTION closed(int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT $1';
REVOKE EXECUTE ON FUNCTION closed FROM PUBLIC;
CREATE TABLE whole (k int, n int) PARTITION BY LIST (k);
CREATE TABLE plain PARTITION OF whole FOR VALUES IN (1);
CREATE TABLE checked PARTITION OF whole (CHECK (closed(n) > 0)) FOR VALUES IN (2);
CREATE TABLE indexed PARTITION OF whole FOR VALUES IN (3);
CREATE UNIQUE INDEX ON indexed (closed(n));
CREATE TABLE rest PARTITION OF whole (CHECK (closed(n) > 0)) DEFAULT;
CREATE TABLE parent (k int);
CREATE TABLE child (twice int GENERATED ALWAYS AS (closed(k) * 2) STORED) INHERITS (parent);
INSERT INTO parent VALUES (1);
--> 1 row
INSERT INTO child VALUES (2);
--> 1 row
GRANT ALL ON whole, parent TO parts_writer;

SET ROLE parts_writer;
PREPARE add (int) AS INSERT INTO whole VALUES ($1, 1);
EXECUTE add (1);
--> 1 row
EXECUTE add (2);
--> ERROR | 42501 | permission denied for function closed
EXECUTE add (3);
--> ERROR | 42501 | permission denied for function closed
INSERT INTO whole VALUES (1, 1), (4, 1);
--> ERROR | 42501 | permission denied for function closed
UPDATE whole SET n = 2;
--> 1 row
UPDATE whole SET k = 1;
--> 1 row
UPDATE whole SET k = 2;
--> ERROR | 42501 | permission denied for function closed
MERGE INTO whole USING (VALUES (4)) AS s (k) ON whole.k = s.k WHEN NOT MATCHED THEN INSERT VALUES (s.k, 1);
--> ERROR | 42501 | permission denied for function closed
UPDATE parent SET k = 4 WHERE k = 2;
--> ERROR | 42501 | permission denied for function closed

RESET ROLE;
EXECUTE add (2);
--> 1 row
SET ROLE parts_writer;
UPDATE whole SET n = 3 WHERE k = 2;
--> ERROR | 42501 | permission denied for function closed
SELECT * FROM whole ORDER BY n;
--> (k int4, n int4)
--> 2 | 1
--> 1 | 2
DELETE FROM parent;
--> 2 rows
RESET ROLE;
DROP OWNED BY parts_writer;
DROP ROLE parts_writer;
