-- The extension bloom.
CREATE TABLE t (a int, b text, c varchar, d bigint);
INSERT INTO t SELECT i % 7, i % 3, i % 2, i FROM generate_series(1, 100) i;
--> 100 rows
CREATE INDEX ON t USING bloom (a);
--> ERROR | 42704 | access method "bloom" does not exist
SELECT count(*) FROM pg_am WHERE amname = 'bloom';
--> (count int8)
--> 0
CREATE EXTENSION bloom;
SELECT amname, amtype, pg_indexam_has_property(oid, 'can_multi_col'), pg_indexam_has_property(oid, 'can_unique') FROM pg_am WHERE amname = 'bloom';
--> (amname name, amtype char, pg_indexam_has_property bool, pg_indexam_has_property bool)
--> bloom | i | t | f
CREATE INDEX wide ON t USING bloom (a, b, c) WITH (length = 80, col1 = 2, col3 = 4);
CREATE INDEX named ON t USING bloom (b text_ops, (a + 1)) WHERE d > 0;
SELECT pg_get_indexdef(oid), pg_index_has_property(oid, 'index_scan') FROM pg_class WHERE relname IN ('wide', 'named') ORDER BY 1;
--> (pg_get_indexdef text, pg_index_has_property bool)
--> CREATE INDEX named ON bloom_indexes.t USING bloom (b, ((a + 1))) WHERE (d > 0) | f
--> CREATE INDEX wide ON bloom_indexes.t USING bloom (a, b, c) WITH (length='80', col1='2', col3='4') | f
INSERT INTO t VALUES (1, '2', '0', 0);
--> 1 row
SELECT count(*) FROM t WHERE a = 1 AND b = '2';
--> (count int8)
--> 6
ALTER INDEX wide SET (length = 100);
CREATE INDEX ON t USING bloom (d);
--> ERROR | 42704 | data type bigint has no default operator class for access method "bloom"
--> hint: You must specify an operator class for the index or define a default operator class for the data type.
CREATE UNIQUE INDEX ON t USING bloom (a);
--> ERROR | 0A000 | access method "bloom" does not support unique indexes
CREATE INDEX ON t USING bloom (a DESC);
--> ERROR | 0A000 | access method "bloom" does not support ASC/DESC options
CREATE INDEX ON t USING bloom (a) WITH (length = 4097);
--> ERROR | 22023 | value 4097 out of bounds for option "length"
--> detail: Valid values are between "1" and "4096".
CREATE INDEX ON t USING bloom (a) WITH (col33 = 1);
--> ERROR | 22023 | unrecognized parameter "col33"
ALTER TABLE t ADD EXCLUDE USING bloom (a WITH =);
--> ERROR | 0A000 | access method "bloom" does not support exclusion constraints
CLUSTER t USING wide;
--> ERROR | 0A000 | cannot cluster on index "wide" because access method does not support clustering
DROP INDEX named;
DO $$ BEGIN DROP EXTENSION bloom; EXCEPTION WHEN dependent_objects_still_exist THEN RAISE NOTICE '%', SQLERRM; END $$;
--> NOTICE | 00000 | cannot drop extension bloom because other objects depend on it
DO $$ BEGIN DROP ACCESS METHOD bloom; EXCEPTION WHEN dependent_objects_still_exist THEN RAISE NOTICE 'needed'; END $$;
--> NOTICE | 00000 | needed
DROP EXTENSION bloom CASCADE;
--> NOTICE | 00000 | drop cascades to index wide
SELECT count(*) FROM pg_indexes WHERE tablename = 't';
--> (count int8)
--> 0
