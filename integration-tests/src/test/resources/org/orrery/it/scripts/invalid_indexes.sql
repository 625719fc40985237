-- A concurrent creation that fails leaves an invalid index, which neither finds nor refuses rows.
CREATE TABLE t (a int NOT NULL, b text);
INSERT INTO t VALUES (1, 'x'), (1, 'X'), (0, 'y');
--> 3 rows
CREATE UNIQUE INDEX CONCURRENTLY by_a ON t (a);
--> ERROR | 23505 | could not create unique index "by_a"
--> detail: Key (a)=(1) is duplicated.
--> schema: invalid_indexes
--> table: t
--> constraint: by_a
CREATE UNIQUE INDEX CONCURRENTLY by_b ON t (lower(b));
--> ERROR | 23505 | could not create unique index "by_b"
--> detail: Key (lower(b))=(x) is duplicated.
--> schema: invalid_indexes
--> table: t
--> constraint: by_b
CREATE INDEX CONCURRENTLY by_part ON t ((6 / a));
--> ERROR | 22012 | division by zero
CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS by_a ON t (a);
--> NOTICE | 42P07 | relation "by_a" already exists, skipping
SELECT indexrelid::regclass::text, indisvalid, indisready FROM pg_index WHERE indrelid = 't'::regclass ORDER BY 1;
--> (indexrelid text, indisvalid bool, indisready bool)
--> by_a | f | f
--> by_b | f | f
--> by_part | f | f
INSERT INTO t VALUES (1, 'x');
--> 1 row
INSERT INTO t VALUES (1, 'x') ON CONFLICT (a) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
SELECT count(*) FROM t WHERE lower(b) = 'x';
--> (count int8)
--> 3
CREATE TABLE referring (a int REFERENCES t (a));
--> ERROR | 42830 | there is no unique constraint matching given keys for referenced table "t"
ALTER TABLE t ADD UNIQUE USING INDEX by_a;
--> ERROR | 55000 | index "by_a" is not valid
--> position: 19
CLUSTER t USING by_a;
--> ERROR | 0A000 | cannot cluster on invalid index "by_a"
REINDEX INDEX by_a;
--> ERROR | 23505 | could not create unique index "by_a"
--> detail: Key (a)=(1) is duplicated.
--> schema: invalid_indexes
--> table: t
--> constraint: by_a
REINDEX TABLE CONCURRENTLY t;
--> WARNING | 0A000 | cannot reindex invalid index "invalid_indexes.by_a" concurrently, skipping
--> WARNING | 0A000 | cannot reindex invalid index "invalid_indexes.by_b" concurrently, skipping
--> WARNING | 0A000 | cannot reindex invalid index "invalid_indexes.by_part" concurrently, skipping

-- It follows its table, and REINDEX makes it valid.
ALTER TABLE t RENAME b TO c;
SELECT indexdef FROM pg_indexes WHERE tablename = 't' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX by_part ON invalid_indexes.t USING btree (((6 / a)))
--> CREATE UNIQUE INDEX by_a ON invalid_indexes.t USING btree (a)
--> CREATE UNIQUE INDEX by_b ON invalid_indexes.t USING btree (lower(c))
DROP INDEX CONCURRENTLY by_part;
DELETE FROM t WHERE c = 'x';
--> 2 rows
REINDEX TABLE t;
SELECT indexrelid::regclass::text, indisvalid, indisready FROM pg_index WHERE indrelid = 't'::regclass ORDER BY 1;
--> (indexrelid text, indisvalid bool, indisready bool)
--> by_a | t | t
--> by_b | t | t
INSERT INTO t VALUES (1, 'z');
--> ERROR | 23505 | duplicate key value violates unique constraint "by_a"
--> detail: Key (a)=(1) already exists.
--> schema: invalid_indexes
--> table: t
--> constraint: by_a
INSERT INTO t VALUES (2, 'Y');
--> ERROR | 23505 | duplicate key value violates unique constraint "by_b"
--> detail: Key (lower(c))=(y) already exists.
--> schema: invalid_indexes
--> table: t
--> constraint: by_b
SELECT a FROM t WHERE lower(c) = 'x';
--> (a int4)
--> 1
ALTER TABLE t ADD d int DEFAULT 1;
CREATE UNIQUE INDEX CONCURRENTLY by_d ON t (d);
--> ERROR | 23505 | could not create unique index "by_d"
--> detail: Key (d)=(1) is duplicated.
--> schema: invalid_indexes
--> table: t
--> constraint: by_d
ALTER TABLE t DROP d;
SELECT to_regclass('by_d');
--> (to_regclass regclass)
--> NULL

-- The columns of an index keep their names, and can be renamed.
SELECT attname FROM pg_attribute WHERE attrelid = 'by_b'::regclass;
--> (attname name)
--> lower
ALTER TABLE t RENAME a TO e;
SELECT attname, pg_get_indexdef(attrelid) FROM pg_attribute WHERE attrelid = 'by_a'::regclass;
--> (attname name, pg_get_indexdef text)
--> a | CREATE UNIQUE INDEX by_a ON invalid_indexes.t USING btree (e)
ALTER TABLE by_a RENAME COLUMN a TO f;
ALTER TABLE by_a RENAME COLUMN a TO g;
--> ERROR | 42703 | column "a" does not exist
ALTER TABLE by_a RENAME COLUMN f TO f;
--> ERROR | 42701 | column "f" of relation "by_a" already exists
SELECT attname FROM pg_attribute WHERE attrelid = 'by_a'::regclass;
--> (attname name)
--> f

-- A copy of the table has it as a valid index.
CREATE TABLE twice AS SELECT 1 AS a FROM generate_series(1, 2);
--> 2 rows
CREATE UNIQUE INDEX CONCURRENTLY ON twice (a);
--> ERROR | 23505 | could not create unique index "twice_a_idx"
--> detail: Key (a)=(1) is duplicated.
--> schema: invalid_indexes
--> table: twice
--> constraint: twice_a_idx
CREATE TABLE once (LIKE twice INCLUDING INDEXES);
SELECT indisunique, indisvalid FROM pg_index WHERE indrelid = 'once'::regclass;
--> (indisunique bool, indisvalid bool)
--> t | t

-- VACUUM FULL and TRUNCATE build it, unless it is unique.
CREATE INDEX CONCURRENTLY ON twice ((1 / (a - 1)));
--> ERROR | 22012 | division by zero
DELETE FROM twice;
--> 2 rows
VACUUM FULL twice;
SELECT indisunique, indisvalid FROM pg_index WHERE indrelid = 'twice'::regclass ORDER BY 1;
--> (indisunique bool, indisvalid bool)
--> f | t
--> t | f
INSERT INTO twice VALUES (2);
--> 1 row
CREATE INDEX CONCURRENTLY ON twice ((1 / (a - 2)));
--> ERROR | 22012 | division by zero
TRUNCATE twice;
INSERT INTO twice VALUES (2);
--> ERROR | 22012 | division by zero

-- The index of a partitioned table is invalid while a partition lacks its part.
CREATE TABLE lacking (a int) PARTITION BY LIST (a);
CREATE TABLE lacking_1 PARTITION OF lacking FOR VALUES IN (1);
CREATE INDEX lacking_a ON ONLY lacking (a);
CLUSTER lacking USING lacking_a;
--> ERROR | 0A000 | cannot cluster on invalid index "lacking_a"

-- A change of type builds the invalid indexes of its column, and all if it rewrites the table.
CREATE TABLE retyped (a varchar(5), b int, c int);
INSERT INTO retyped VALUES ('x', 1, 1), ('x', 1, 2);
--> 2 rows
CREATE UNIQUE INDEX CONCURRENTLY retyped_a ON retyped (a);
--> ERROR | 23505 | could not create unique index "retyped_a"
--> detail: Key (a)=(x) is duplicated.
--> schema: invalid_indexes
--> table: retyped
--> constraint: retyped_a
CREATE UNIQUE INDEX CONCURRENTLY retyped_b ON retyped (b);
--> ERROR | 23505 | could not create unique index "retyped_b"
--> detail: Key (b)=(1) is duplicated.
--> schema: invalid_indexes
--> table: retyped
--> constraint: retyped_b
ALTER TABLE retyped ALTER a TYPE text;
--> ERROR | 23505 | could not create unique index "retyped_a"
--> detail: Key (a)=(x) is duplicated.
--> schema: invalid_indexes
--> table: retyped
--> constraint: retyped_a
ALTER TABLE retyped ALTER c TYPE bigint;
--> ERROR | 23505 | could not create unique index "retyped_a"
--> detail: Key (a)=(x) is duplicated.
--> schema: invalid_indexes
--> table: retyped
--> constraint: retyped_a
DELETE FROM retyped WHERE c = 2;
--> 1 row
ALTER TABLE retyped ALTER a TYPE text;
SELECT indexrelid::regclass::text, indisvalid FROM pg_index WHERE indrelid = 'retyped'::regclass ORDER BY 1;
--> (indexrelid text, indisvalid bool)
--> retyped_a | t
--> retyped_b | f
ALTER TABLE retyped ALTER c TYPE bigint;
INSERT INTO retyped VALUES ('y', 1, 3);
--> ERROR | 23505 | duplicate key value violates unique constraint "retyped_b"
--> detail: Key (b)=(1) already exists.
--> schema: invalid_indexes
--> table: retyped
--> constraint: retyped_b
