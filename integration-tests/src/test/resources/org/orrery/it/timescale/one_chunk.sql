-- One chunk as a table: a name, indexes, triggers, settings and comments of its own.

CREATE TABLE devices (id int PRIMARY KEY);
INSERT INTO devices VALUES (1), (2);
--> 2 rows
CREATE TABLE tap (at timestamptz NOT NULL, device int REFERENCES devices, v int CHECK (v > 0), note text, UNIQUE (at, device));
CREATE INDEX tap_v ON tap (v);
SELECT created FROM create_hypertable('tap', 'at', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO tap VALUES ('2025-01-01', 1, 1, 'a'), ('2025-01-02', 1, 1, 'a');
--> 2 rows
CREATE FUNCTION on_first(command text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN EXECUTE format(command, (SELECT show_chunks('tap') LIMIT 1)); END $$;

-- A name and a schema.
SELECT on_first('ALTER TABLE %s RENAME TO first_day');
--> (on_first void)
-->
ALTER TABLE _timescaledb_internal.first_day SET SCHEMA one_chunk;
SELECT show_chunks('tap');
--> (show_chunks regclass)
--> first_day
--> _timescaledb_internal._hyper_N_N_chunk
SELECT chunk_schema, chunk_name FROM timescaledb_information.chunks WHERE hypertable_name = 'tap' ORDER BY range_start LIMIT 1;
--> (chunk_schema name, chunk_name name)
--> one_chunk | first_day
SELECT tableoid::regclass, v FROM first_day;
--> (tableoid regclass, v int4)
--> first_day | 1
CREATE TABLE first_day ();
--> ERROR | 42P07 | relation "first_day" already exists

-- Columns, constraints and the owner are the hypertable's.
CREATE STATISTICS of_one ON (1 + 1) FROM first_day;
--> ERROR | 0A000 | operation not supported on chunk tables
ALTER TABLE first_day ADD COLUMN x int;
--> ERROR | 0A000 | operation not supported on chunk tables
ALTER TABLE first_day RENAME COLUMN v TO w;
--> ERROR | 0A000 | cannot rename column "v" of hypertable chunk "first_day"
--> hint: Rename the hypertable column instead.
ALTER TABLE first_day SET (timescaledb.compress);
--> ERROR | 22023 | timescaledb table options can only be specified for hypertables
SELECT contype, conislocal, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'first_day'::regclass ORDER BY 1, 2;
--> (contype char, conislocal bool, pg_get_constraintdef text)
--> c | f | CHECK ((v > 0))
--> c | t | CHECK (((at >= '2025-01-01 00:00:00+00'::timestamp with time zone) AND (at < '2025-01-02 00:00:00+00'::timestamp with time zone)))
--> f | t | FOREIGN KEY (device) REFERENCES devices(id)
--> u | t | UNIQUE (at, device)
INSERT INTO first_day VALUES ('2026-01-01', 1, 1);
--> ERROR | 23514 | new row for relation "first_day" violates chunk constraint

-- Settings lie over the hypertable's.
ALTER TABLE tap SET (fillfactor = 70, autovacuum_enabled = true);
ALTER TABLE first_day SET (autovacuum_enabled = false), ALTER COLUMN v SET STATISTICS 5;
SELECT reloptions, attstattarget FROM show_chunks('tap') AS c JOIN pg_class ON oid = c JOIN pg_attribute ON attrelid = c AND attname = 'v' ORDER BY c;
--> (reloptions _text, attstattarget int4)
--> {fillfactor=70,autovacuum_enabled=false} | 5
--> {fillfactor=70,autovacuum_enabled=true} | -1
COMMENT ON TABLE first_day IS 'checked';

-- Indexes of its own, and its parts of the hypertable's.
CREATE VIEW indexes AS SELECT regexp_replace(pg_get_indexdef(indexrelid), '\d+', 'N', 'g') AS definition, indisclustered FROM pg_index WHERE indrelid = (SELECT show_chunks('tap') LIMIT 1) ORDER BY 1;
CREATE FUNCTION on_part(command text, whole text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN EXECUTE format(command, (SELECT indexrelid::regclass FROM pg_index WHERE indrelid = 'first_day'::regclass AND indexrelid::regclass::text LIKE '%' || whole || '%')); END $$;
CREATE INDEX CONCURRENTLY by_note ON first_day (lower(note));
SELECT on_part('ALTER INDEX %s RENAME TO by_time', 'tap_at_idx');
--> (on_part void)
-->
SELECT on_part('DROP INDEX %s', 'tap_v');
--> (on_part void)
-->
CLUSTER first_day;
--> ERROR | 42704 | there is no previously clustered index for table "first_day"
CLUSTER first_day USING by_time;
REINDEX TABLE first_day;
REINDEX INDEX by_note;
ALTER TABLE tap RENAME COLUMN note TO remark;
TABLE indexes;
--> (definition text, indisclustered bool)
--> CREATE INDEX by_note ON one_chunk.first_day USING btree (lower(remark)) | f
--> CREATE INDEX by_time ON one_chunk.first_day USING btree (at DESC) | t
--> CREATE UNIQUE INDEX "N_tap_at_device_key" ON one_chunk.first_day USING btree (at, device) | f
DROP INDEX tap_at_idx;
ALTER TABLE tap DROP COLUMN remark;
TABLE indexes;
--> (definition text, indisclustered bool)
--> CREATE UNIQUE INDEX "N_tap_at_device_key" ON one_chunk.first_day USING btree (at, device) | f

-- A unique index holds for the rows of its chunk, whatever name they are written by.
CREATE UNIQUE INDEX once ON first_day (v);
INSERT INTO tap VALUES ('2025-01-02 01:00', 1, 1), ('2025-01-01 01:00', 1, 2);
--> 2 rows
INSERT INTO tap VALUES ('2025-01-01 02:00', 1, 1);
--> ERROR | 23505 | duplicate key value violates unique constraint "once"
--> detail: Key (v)=(1) already exists.
UPDATE first_day SET v = 1;
--> ERROR | 23505 | duplicate key value violates unique constraint "once"
--> detail: Key (v)=(1) already exists.
CREATE UNIQUE INDEX twice ON first_day (device);
--> ERROR | 23505 | could not create unique index "twice"
--> detail: Key (device)=(1) is duplicated.

-- A trigger fires for the rows of its chunk, in the order of names among the hypertable's.
CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '% on %', TG_NAME, TG_TABLE_NAME; RETURN NEW; END $$;
CREATE TRIGGER b_all BEFORE INSERT ON tap FOR EACH ROW EXECUTE FUNCTION tell();
CREATE TRIGGER a_first BEFORE INSERT ON first_day FOR EACH ROW EXECUTE FUNCTION tell();
INSERT INTO tap VALUES ('2025-01-01 03:00', 1, 3), ('2025-01-02 03:00', 1, 3);
--> NOTICE | 00000 | a_first on first_day
--> NOTICE | 00000 | b_all on first_day
--> NOTICE | 00000 | b_all on _hyper_N_N_chunk
--> 2 rows
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = 'first_day'::regclass AND NOT tgisinternal ORDER BY 1;
--> (pg_get_triggerdef text)
--> CREATE TRIGGER a_first BEFORE INSERT ON one_chunk.first_day FOR EACH ROW EXECUTE FUNCTION tell()
--> CREATE TRIGGER b_all BEFORE INSERT ON one_chunk.first_day FOR EACH ROW EXECUTE FUNCTION tell()
DROP TRIGGER b_all ON tap;
CREATE CONSTRAINT TRIGGER c_late AFTER DELETE ON first_day DEFERRABLE FOR EACH ROW EXECUTE FUNCTION tell();
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'first_day'::regclass AND contype = 't';
--> (conname name, pg_get_constraintdef text)
--> c_late | TRIGGER DEFERRABLE
DROP TRIGGER c_late ON first_day;

-- All of it stays when the rows are written anew, and goes with the chunk.
ALTER TABLE tap ALTER COLUMN device TYPE bigint;
SELECT obj_description('first_day'::regclass), reloptions FROM pg_class WHERE oid = 'first_day'::regclass;
--> (obj_description text, reloptions _text)
--> checked | {fillfactor=70,autovacuum_enabled=false}
INSERT INTO tap VALUES ('2025-01-01 04:00', 1, 3);
--> NOTICE | 00000 | a_first on first_day
--> ERROR | 23505 | duplicate key value violates unique constraint "once"
--> detail: Key (v)=(3) already exists.
CREATE TABLE copied (LIKE first_day INCLUDING INDEXES);
SELECT count(*) FROM pg_index WHERE indrelid = 'copied'::regclass;
--> (count int8)
--> 2
DROP TABLE first_day;
SELECT to_regclass('once'), count(*) FROM pg_trigger WHERE tgname = 'a_first';
--> (to_regclass regclass, count int8)
--> null | 0
DROP FUNCTION tell;

-- A chunk's place in a publication follows the chunk, and goes with it.
CREATE TABLE sent (t int NOT NULL, v int);
SELECT created FROM create_hypertable('sent', by_range('t', 10));
--> (created bool)
--> t
INSERT INTO sent VALUES (1), (11);
--> 2 rows
DO $$ BEGIN
  SET LOCAL client_min_messages = error;
  EXECUTE 'CREATE PUBLICATION of_chunks FOR TABLE ' || (SELECT string_agg(c::text, ',') FROM show_chunks('sent') c);
END $$;
CREATE VIEW published AS SELECT prrelid::regclass IN (SELECT show_chunks('sent')) AS is_chunk FROM pg_publication_rel;
SELECT count(*) FROM drop_chunks('sent', 10);
--> (count int8)
--> 1
ALTER TABLE sent ALTER v TYPE numeric;
DO $$ DECLARE c regclass := (SELECT show_chunks('sent')); BEGIN CALL split_chunk(c); END $$;
TABLE published;
--> (is_chunk bool)
--> t
SELECT tablename LIKE '\_hyper%' AS is_chunk, attnames FROM pg_publication_tables WHERE pubname = 'of_chunks';
--> (is_chunk bool, attnames _name)
--> t | {t,v}
TRUNCATE sent;
TABLE published;
--> (is_chunk bool)
DROP PUBLICATION of_chunks;
-- So does its filter.
INSERT INTO sent VALUES (1);
--> 1 rows
DO $$ BEGIN
  SET LOCAL client_min_messages = error;
  EXECUTE format('CREATE PUBLICATION of_chunks FOR TABLE %s WHERE (t > 0)', (SELECT show_chunks('sent')));
END $$;
ALTER TABLE sent ALTER v TYPE text;
SELECT pg_get_expr(prqual, prrelid) FROM pg_publication_rel;
--> (pg_get_expr text)
--> (t > 0)
DROP PUBLICATION of_chunks;

-- ON ONLY leaves out the chunks that there are.
CREATE TABLE sparse (n int NOT NULL, v int);
SELECT created FROM create_hypertable('sparse', 'n', chunk_time_interval => 10, create_default_indexes => false);
--> (created bool)
--> t
INSERT INTO sparse VALUES (1, 1);
--> 1 rows
CREATE INDEX sparse_v ON ONLY sparse (v);
INSERT INTO sparse VALUES (2, 1), (11, 1);
--> 2 rows
SELECT range_start_integer, (SELECT count(*) FROM pg_indexes WHERE tablename = chunk_name) AS indexes FROM timescaledb_information.chunks WHERE hypertable_name = 'sparse' ORDER BY 1;
--> (range_start_integer int8, indexes int8)
--> 0 | 0
--> 10 | 1
SELECT count(*) FROM sparse WHERE v = 1;
--> (count int8)
--> 3
DROP TABLE sparse;

-- A chunk's own key holds for the converted rows.
CREATE TABLE converted (t int NOT NULL, n numeric);
SELECT table_name FROM create_hypertable('converted', 't', chunk_time_interval => 10);
--> (table_name name)
--> converted
INSERT INTO converted VALUES (1, 1.1), (2, 1.2);
--> 2 rows
DO $$ BEGIN EXECUTE format('CREATE UNIQUE INDEX converted_n ON %s (n)', (SELECT show_chunks('converted'))); END $$;
ALTER TABLE converted ALTER n TYPE int;
--> ERROR | 23505 | could not create unique index "converted_n"
--> detail: Key (n)=(1) is duplicated.
ALTER TABLE converted ALTER n TYPE int USING n * 10;
INSERT INTO converted VALUES (3, 11);
--> ERROR | 23505 | duplicate key value violates unique constraint "converted_n"
--> detail: Key (n)=(11) already exists.
