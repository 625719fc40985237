-- Chunks keep their names, ranges and views when rows are written anew, and move between tables.

SET timescaledb.enable_compression_ratio_warnings = off;
CREATE TABLE log (at timestamptz NOT NULL, gone int, n int, msg text);
ALTER TABLE log DROP COLUMN gone;
SELECT created FROM create_hypertable('log', 'at', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO log VALUES ('2025-01-02', 1, 'old'), ('2025-04-01', 2, 'new');
--> 2 rows
CREATE FUNCTION nth(n int) RETURNS regclass LANGUAGE sql AS 'SELECT c FROM show_chunks(''log'') AS c OFFSET n - 1 LIMIT 1';
CREATE VIEW ranges AS SELECT chunk_name, range_start, range_end, is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'log' AND hypertable_schema = 'chunk_identity';
DO $$ BEGIN EXECUTE format('CREATE VIEW first_log AS SELECT msg FROM %s', nth(1)); END $$;

-- A view keeps a chunk from being dropped.
SELECT drop_chunks('log', older_than => '2025-02-01');
--> ERROR | 2BP01 | cannot drop table _timescaledb_internal._hyper_N_N_chunk because other objects depend on it
--> detail: view first_log depends on table _timescaledb_internal._hyper_N_N_chunk
--> hint: Use DROP ... to drop the dependent objects.

-- A rewrite keeps every chunk, also an empty one and those of a former width.
SELECT created FROM _timescaledb_functions.create_chunk('log', '{"at": ["2025-06-01", "2025-06-03"]}');
--> (created bool)
--> t
SELECT created FROM _timescaledb_functions.create_chunk('log', '{"at": ["2025-06-01", "2025-06-03"]}');
--> (created bool)
--> f
SELECT created FROM _timescaledb_functions.create_chunk('log', '{"at": ["2025-06-02", "2025-06-04"]}');
--> ERROR | TS503 | chunk creation failed due to collision
SELECT set_chunk_time_interval('log', interval '7 days');
--> (set_chunk_time_interval void)
-->
CREATE TABLE before AS TABLE ranges;
--> 3 rows
ALTER TABLE log ALTER COLUMN n TYPE bigint;
SELECT count(*) FROM (TABLE ranges INTERSECT TABLE before) AS same;
--> (count int8)
--> 3
SELECT * FROM first_log;
--> (msg text)
--> old

-- A new chunk fits between them, in the transaction that has rewritten the table too.
BEGIN;
ALTER TABLE log ADD COLUMN note text;
INSERT INTO log VALUES ('2025-01-05', 3, 'later');
--> 1 rows
COMMIT;
SELECT * FROM ranges;
--> (chunk_name name, range_start timestamptz, range_end timestamptz, is_compressed bool)
--> _hyper_N_N_chunk | 2025-01-02 00:00:00+00 | 2025-01-03 00:00:00+00 | f
--> _hyper_N_N_chunk | 2025-01-03 00:00:00+00 | 2025-01-09 00:00:00+00 | f
--> _hyper_N_N_chunk | 2025-04-01 00:00:00+00 | 2025-04-02 00:00:00+00 | f
--> _hyper_N_N_chunk | 2025-06-01 00:00:00+00 | 2025-06-03 00:00:00+00 | f
SELECT msg FROM log WHERE at < '2025-02-01' ORDER BY at;
--> (msg text)
--> old
--> later

-- Both parts of a converted chunk are converted, and so is what is merged of them.
ALTER TABLE log SET (timescaledb.compress);
SELECT count(compress_chunk(nth(1)));
--> (count int8)
--> 1
CALL split_chunk(nth(1));
SELECT * FROM ranges LIMIT 2;
--> (chunk_name name, range_start timestamptz, range_end timestamptz, is_compressed bool)
--> _hyper_N_N_chunk | 2025-01-02 00:00:00+00 | 2025-01-02 12:00:00+00 | t
--> _hyper_N_N_chunk | 2025-01-02 12:00:00+00 | 2025-01-03 00:00:00+00 | t
SELECT * FROM first_log;
--> (msg text)
--> old
CALL merge_chunks(nth(1), nth(3));
--> ERROR | 0A000 | cannot create new chunk partition boundaries
--> hint: Try merging chunks that have adjacent partitions.
CALL merge_chunks(ARRAY[nth(3), nth(1), nth(2)]);
SELECT range_start, range_end, _timescaledb_functions.chunk_status(nth(1)) FROM ranges LIMIT 1;
--> (range_start timestamptz, range_end timestamptz, chunk_status int4)
--> 2025-01-02 00:00:00+00 | 2025-01-09 00:00:00+00 | 1
SELECT * FROM first_log ORDER BY 1;
--> (msg text)
--> later
--> old

-- An attached table keeps its name, its indexes, its comment and its views, and gets them back.
CREATE TABLE archive (msg text, note text, n bigint, at timestamptz NOT NULL);
CREATE INDEX by_msg ON archive (msg);
CREATE INDEX by_at ON archive (at DESC);
COMMENT ON COLUMN archive.msg IS 'what happened';
CREATE VIEW archived AS SELECT n, msg FROM archive;
INSERT INTO archive VALUES ('ancient', NULL, 0, '2020-01-01');
--> 1 rows
CALL attach_chunk('log', 'archive', '{"at": ["2021-01-01", "2022-01-01"]}');
--> ERROR | 23514 | dimension constraint for column "at" violated by some row
CALL attach_chunk('log', 'before', '{"at": ["2020-01-01", "2021-01-01"]}');
--> ERROR | 42804 | table "before" contains column "chunk_name" not found in parent "log"
--> detail: The new chunk can contain only the columns present in parent.
CALL attach_chunk('log', 'archive', '{"at": ["2020-01-01", "2021-01-01"]}');
SELECT nth(1), tableoid::regclass, msg FROM log WHERE n = 0;
--> (nth regclass, tableoid regclass, msg text)
--> archive | archive | ancient
SELECT * FROM archived;
--> (n int8, msg text)
--> 0 | ancient
SELECT indexdef FROM pg_indexes WHERE tablename = 'archive' AND schemaname = 'chunk_identity' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX by_at ON chunk_identity.archive USING btree (at DESC)
--> CREATE INDEX by_msg ON chunk_identity.archive USING btree (msg)
SELECT col_description('archive'::regclass, 4);
--> (col_description text)
--> what happened
CALL detach_chunk('archive');
SELECT * FROM archived;
--> (n int8, msg text)
--> 0 | ancient
SELECT indexdef FROM pg_indexes WHERE tablename = 'archive' AND schemaname = 'chunk_identity' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX by_at ON chunk_identity.archive USING btree (at DESC)
--> CREATE INDEX by_msg ON chunk_identity.archive USING btree (msg)
SELECT count(*) FROM log WHERE n = 0;
--> (count int8)
--> 0

-- A chunk that rows of another table refer to stays.
CREATE TABLE trip (at timestamptz PRIMARY KEY) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
INSERT INTO trip VALUES ('2024-01-01'), ('2025-01-01');
--> 2 rows
CREATE TABLE fee (at timestamptz REFERENCES trip);
INSERT INTO fee VALUES ('2025-01-01');
--> 1 rows
DO $$ DECLARE c regclass := (SELECT show_chunks('trip', newer_than => '2024-06-01')); BEGIN CALL detach_chunk(c); END $$;
--> ERROR | 23503 | insert or update on table "fee" violates foreign key constraint "fee_at_fkey"
--> detail: Key (at)=(2025-01-01 00:00:00+00) is not present in table "trip".

-- Chunks beside each other in space are merged when the setting allows it.
CREATE TABLE cell (at timestamptz NOT NULL, id int);
SELECT created FROM create_hypertable('cell', 'at', 'id', 2);
--> (created bool)
--> t
INSERT INTO cell SELECT '2025-01-01', i FROM generate_series(1, 10) AS i;
--> 10 rows
CREATE FUNCTION cells() RETURNS regclass[] LANGUAGE sql AS 'SELECT array_agg(c) FROM show_chunks(''cell'') AS c';
CALL merge_chunks(cells());
--> ERROR | 0A000 | cannot merge chunk in multi-dimensional hypertable
SET timescaledb.enable_merge_multidim_chunks = true;
CALL merge_chunks(cells());
SELECT cardinality(cells()), count(*) FROM cell WHERE id IN (1, 2, 3, 4);
--> (cardinality int4, count int8)
--> 1 | 4

-- Chunks follow their schema to its new name, and go with it.
CREATE TABLE housed (n int NOT NULL);
SELECT created FROM create_hypertable('housed', 'n', associated_schema_name => 'chunk_house');
--> (created bool)
--> t
INSERT INTO housed VALUES (1);
--> 1 rows
ALTER SCHEMA chunk_house RENAME TO chunk_home;
SELECT show_chunks('housed');
--> (show_chunks regclass)
--> chunk_home._hyper_N_N_chunk
DROP SCHEMA chunk_home;
--> ERROR | 2BP01 | cannot drop schema chunk_home because other objects depend on it
--> detail: table chunk_home._hyper_N_N_chunk depends on schema chunk_home
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP SCHEMA chunk_home CASCADE;
--> NOTICE | 00000 | drop cascades to table chunk_home._hyper_N_N_chunk
--> NOTICE | 00000 | the chunk storage schema changed to "_timescaledb_internal" for 1 hypertable
INSERT INTO housed VALUES (2);
--> 1 rows
SELECT show_chunks('housed'), n FROM housed;
--> (show_chunks regclass, n int4)
--> _timescaledb_internal._hyper_N_N_chunk | 2

-- name: an OID names its chunk or table through all changes
CREATE TABLE lasting (gone int, n int NOT NULL, v int DEFAULT 7 CHECK (v > 0), UNIQUE (n));
ALTER TABLE lasting DROP COLUMN gone;
SELECT created FROM create_hypertable('lasting', 'n', chunk_time_interval => 10);
--> (created bool)
--> t
INSERT INTO lasting VALUES (1, 1), (8, 2);
--> 2 rows
CREATE TABLE noted AS SELECT c FROM show_chunks('lasting') c;
--> 1 rows
CREATE PROCEDURE on_noted(command text) LANGUAGE plpgsql AS $$ BEGIN EXECUTE format(command, (SELECT c FROM noted)); END $$;
CALL on_noted('ALTER TABLE %s RENAME TO first_part');
CALL on_noted('ALTER TABLE %s SET SCHEMA chunk_identity');
CREATE VIEW of_part AS SELECT v, n FROM first_part;
PREPARE places AS SELECT n, tableoid = (SELECT c FROM noted) AS is_noted FROM lasting ORDER BY n;
EXECUTE places;
--> (n int4, is_noted bool)
--> 1 | t
--> 8 | t
CALL split_chunk('first_part', 5);
EXECUTE places;
--> (n int4, is_noted bool)
--> 1 | t
--> 8 | f
ALTER TABLE lasting ADD COLUMN w float8 DEFAULT random() * 0;
EXECUTE places;
--> (n int4, is_noted bool)
--> 1 | t
--> 8 | f
SELECT c, typname FROM noted JOIN pg_class k ON k.oid = c JOIN pg_type t ON t.oid = reltype;
--> (c regclass, typname name)
--> first_part | first_part
BEGIN;
CALL detach_chunk('first_part');
ROLLBACK;
EXECUTE places;
--> (n int4, is_noted bool)
--> 1 | t
--> 8 | f
CALL detach_chunk('first_part');
EXECUTE places;
--> (n int4, is_noted bool)
--> 8 | f
SELECT c, (SELECT count(*) FROM pg_inherits WHERE inhrelid = c) AS parents FROM noted;
--> (c regclass, parents int8)
--> first_part | 0
SELECT pg_describe_object(d.tableoid, d.oid, 0) FROM noted JOIN pg_attrdef d ON adrelid = c ORDER BY adnum;
--> (pg_describe_object text)
--> default value for column v of table first_part
--> default value for column w of table first_part
INSERT INTO first_part (n) VALUES (20) RETURNING first_part, tableoid::regclass;
--> (first_part first_part, tableoid regclass)
--> (20,7,0) | first_part
INSERT INTO first_part (n) VALUES (20) ON CONFLICT (n) DO NOTHING;
CREATE TABLE holding (parts first_part[]);
INSERT INTO holding SELECT array_agg(p ORDER BY n) FROM first_part p RETURNING parts;
--> (parts _first_part)
--> {"(1,1,0)","(20,7,0)"}
DROP TABLE first_part;
--> ERROR | 2BP01 | cannot drop table first_part because other objects depend on it
--> detail: view of_part depends on table first_part ¶ column parts of table holding depends on type first_part[]
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TABLE holding;
DELETE FROM first_part WHERE n = 20;
--> 1 rows
CALL attach_chunk('lasting', 'first_part', '{"n": [0, 5]}');
EXECUTE places;
--> (n int4, is_noted bool)
--> 1 | t
--> 8 | f
SELECT * FROM of_part;
--> (v int4, n int4)
--> 1 | 1
CREATE TABLE newcomer (w float8, v int, n int NOT NULL);
INSERT INTO newcomer VALUES (0, 3, 31);
--> 1 rows
UPDATE noted SET c = 'newcomer';
--> 1 rows
CALL attach_chunk('lasting', 'newcomer', '{"n": [30, 40]}');
EXECUTE places;
--> (n int4, is_noted bool)
--> 1 | f
--> 8 | f
--> 31 | t
SELECT c, c IN (SELECT show_chunks('lasting')) AS is_chunk, (SELECT count(*) FROM pg_index WHERE indrelid = c) AS indexes FROM noted;
--> (c regclass, is_chunk bool, indexes int8)
--> newcomer | t | 1
DROP TABLE newcomer;
SELECT count(*) FROM noted JOIN pg_class ON oid = c;
--> (count int8)
--> 0
DROP TABLE lasting CASCADE;
--> NOTICE | 00000 | drop cascades to view of_part

-- A detached chunk keeps the foreign keys of its hypertable.
CREATE TABLE maker (id int PRIMARY KEY);
CREATE TABLE site (id int PRIMARY KEY) PARTITION BY LIST (id);
CREATE TABLE site_1 PARTITION OF site FOR VALUES IN (1);
CREATE TABLE site_2 PARTITION OF site DEFAULT;
INSERT INTO maker VALUES (1), (2);
--> 2 rows
INSERT INTO site VALUES (1), (2);
--> 2 rows
CREATE TABLE made (gone int, n int NOT NULL, maker int REFERENCES maker ON DELETE SET NULL (maker), site int REFERENCES site);
ALTER TABLE made DROP COLUMN gone;
SELECT created FROM create_hypertable('made', 'n', chunk_time_interval => 10);
--> (created bool)
--> t
INSERT INTO made VALUES (1, 1, 1), (2, 2, 1), (11, 1, 2);
--> 3 rows
DELETE FROM maker WHERE id = 3;
DO $$ BEGIN EXECUTE format('ALTER TABLE %s RENAME TO early', (SELECT show_chunks('made', older_than => 10))); END $$;
DO $$ BEGIN EXECUTE format('ALTER TABLE %s SET SCHEMA %I', (SELECT show_chunks('made', older_than => 10)), current_schema); END $$;
CALL detach_chunk('early');
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'early'::regclass AND conparentid = 0 ORDER BY 1;
--> (conname name, pg_get_constraintdef text)
--> made_maker_fkey | FOREIGN KEY (maker) REFERENCES maker(id) ON DELETE SET NULL (maker)
--> made_site_fkey | FOREIGN KEY (site) REFERENCES site(id)
INSERT INTO early VALUES (3, 3, 1);
--> ERROR | 23503 | insert or update on table "early" violates foreign key constraint "made_maker_fkey"
--> detail: Key (maker)=(3) is not present in table "maker".
INSERT INTO early VALUES (3, 1, 3);
--> ERROR | 23503 | insert or update on table "early" violates foreign key constraint "made_site_fkey"
--> detail: Key (site)=(3) is not present in table "site".
DELETE FROM site WHERE id = 1;
--> ERROR | 23503 | update or delete on table "site_1" violates foreign key constraint "made_site_fkey1" on table "early"
--> detail: Key (id)=(1) is still referenced from table "early".
DELETE FROM maker WHERE id = 1;
--> 1 rows
SELECT * FROM early ORDER BY n;
--> (n int4, maker int4, site int4)
--> 1 | null | 1
--> 2 | 2 | 1
-- Attached again, it loses only the constraints that the hypertable lacks.
ALTER TABLE early ADD CONSTRAINT positive CHECK (n > 0);
CALL attach_chunk('made', 'early', '{"n": [0, 10]}');
--> WARNING | 01000 | dropping constraint "positive" of table "early" | A chunk has only the constraints of its hypertable.
DELETE FROM site WHERE id = 1;
--> ERROR | 23503 | update or delete on table "site_1" violates foreign key constraint "made_site_fkey1" on table "early"
--> detail: Key (id)=(1) is still referenced from table "early".
SELECT * FROM made ORDER BY n;
--> (n int4, maker int4, site int4)
--> 1 | null | 1
--> 2 | 2 | 1
--> 11 | null | 2
SELECT conname FROM pg_constraint WHERE conrelid = 'early'::regclass AND contype = 'f' AND conparentid = 0 ORDER BY 1;
--> (conname name)
--> made_maker_fkey
--> made_site_fkey

-- Rows may break a check that is not valid, in the chunk, in the detached table and in the chunk again.
CREATE TABLE lax (n int NOT NULL, note text);
SELECT created FROM create_hypertable('lax', by_range('n', 10));
--> (created bool)
--> t
INSERT INTO lax VALUES (1, '');
--> 1 rows
ALTER TABLE lax ADD CONSTRAINT told CHECK (note <> '') NOT VALID, ADD CONSTRAINT small CHECK (n < 100), ALTER note SET STORAGE EXTERNAL;
DO $$ DECLARE chunk regclass := show_chunks('lax'); BEGIN CALL detach_chunk(chunk); EXECUTE format('ALTER TABLE %s SET SCHEMA chunk_identity', chunk); EXECUTE format('ALTER TABLE %s RENAME TO loose', chunk); END $$;
SELECT conname, convalidated, attstorage FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attname = 'note' WHERE conrelid = 'loose'::regclass ORDER BY 1;
--> (conname name, convalidated bool, attstorage char)
--> small | t | e
--> told | f | e
CALL attach_chunk('lax', 'loose', '{"n": [0, 10]}');
SELECT n FROM lax;
--> (n int4)
--> 1
