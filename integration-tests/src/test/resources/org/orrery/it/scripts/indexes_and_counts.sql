-- Building an index counts the table's rows.
CREATE TABLE t (a int PRIMARY KEY, b text, v varchar);
INSERT INTO t SELECT g, 'x' || g, 'v' FROM generate_series(1, 30) g;
--> 30 rows
SELECT relname, reltuples FROM pg_class WHERE oid IN ('t'::regclass, 't_pkey'::regclass) ORDER BY 1;
--> (relname name, reltuples float4)
--> t | -1
--> t_pkey | 0
CREATE INDEX tb ON t (b);
SELECT relname, reltuples, relpages > 0 AS has_pages FROM pg_class WHERE oid IN ('t'::regclass, 'tb'::regclass) ORDER BY 1;
--> (relname name, reltuples float4, has_pages bool)
--> t | 30 | t
--> tb | 30 | t

-- A string takes the classes of the types that it can stand for.
CREATE EXTENSION citext;
CREATE EXTENSION pg_trgm;
CREATE INDEX ON t (v bpchar_pattern_ops);
CREATE TABLE c (e citext);
INSERT INTO c VALUES ('Alice'), ('ALINA'), ('bob');
--> 3 rows
CREATE INDEX ON c USING gin (e gin_trgm_ops);
CREATE INDEX ON c (e text_pattern_ops);
SELECT indexdef FROM pg_indexes WHERE tablename = 'c' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX c_e_idx ON indexes_and_counts.c USING gin (e gin_trgm_ops)
--> CREATE INDEX c_e_idx1 ON indexes_and_counts.c USING btree (e text_pattern_ops)
SELECT e FROM c WHERE e LIKE 'ali%' ORDER BY 1;
--> (e citext)
--> Alice
--> ALINA
SELECT e FROM c WHERE e = 'BOB';
--> (e citext)
--> bob
CREATE INDEX ON t (a text_ops);
--> ERROR | 42804 | operator class "text_ops" does not accept data type integer

-- ANALYZE follows what was said of columns.
ALTER TABLE t ALTER a SET (n_distinct = 5), ALTER b SET STATISTICS 0;
ANALYZE t;
SELECT attname, n_distinct FROM pg_stats WHERE schemaname = current_schema AND tablename = 't' ORDER BY 1;
--> (attname name, n_distinct float4)
--> a | 5
--> v | 1

-- Indexes and sequences share names with composite types only.
CREATE SEQUENCE s;
CREATE TYPE s AS (a int);
--> ERROR | 42P07 | relation "s" already exists
CREATE TYPE tb AS (a int);
--> ERROR | 42P07 | relation "tb" already exists
CREATE TYPE s AS ENUM ('a');
CREATE TYPE pair AS (a int);
SELECT has_table_privilege(oid, 'SELECT') FROM pg_class WHERE relname = 'pair';
--> (has_table_privilege bool)
--> t
DROP OPERATOR IF EXISTS ## (missing, int);
--> NOTICE | 00000 | type "missing" does not exist, skipping
DROP ROUTINE missing;
--> ERROR | 42883 | could not find a function named "missing"
COMMENT ON COLUMN s.last_value IS 'no';
--> ERROR | 42809 | cannot set comment on relation "s"
--> detail: This operation is not supported for sequences.

DELETE FROM t WHERE a > 10;
--> 20 rows
CLUSTER t USING tb;
SELECT reltuples FROM pg_class WHERE oid = 't'::regclass;
--> (reltuples float4)
--> 10
CREATE TABLE x (a int, b int, EXCLUDE (a WITH =) INCLUDE (b));
SELECT conname FROM pg_constraint WHERE conrelid = 'x'::regclass;
--> (conname name)
--> x_a_b_excl
