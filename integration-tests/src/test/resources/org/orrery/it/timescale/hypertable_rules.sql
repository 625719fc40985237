-- What holds for rows, constraints and changes of hypertables.

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8, UNIQUE (dev, time));
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m VALUES ('2026-01-02 10:00', 'a', 1), ('2026-01-01 10:00', 'b', 2), ('2026-01-01 11:00', 'a', 3);
--> 3 rows

-- A row's table is its chunk, whose name has the hypertable's and the chunk's numbers.
SELECT tableoid::regclass, count(*) FROM m GROUP BY 1 ORDER BY min(time);
--> (tableoid regclass, count int8)
--> _timescaledb_internal._hyper_N_N_chunk | 2
--> _timescaledb_internal._hyper_N_N_chunk | 1
SELECT c.relkind, c.relname, n.nspname, p.relname FROM pg_inherits i JOIN pg_class c ON c.oid = inhrelid JOIN pg_class p ON p.oid = inhparent JOIN pg_namespace n ON n.oid = c.relnamespace WHERE p.relname = 'm' ORDER BY c.oid;
--> (relkind char, relname name, nspname name, relname name)
--> r | _hyper_N_N_chunk | _timescaledb_internal | m
--> r | _hyper_N_N_chunk | _timescaledb_internal | m

-- Errors name the chunk's constraint.
INSERT INTO m VALUES ('2026-01-01 10:00', 'b', 4);
--> ERROR | 23505 | duplicate key value violates unique constraint "N_m_dev_time_key"
--> detail: Key (dev, "time")=(b, 2026-01-01 10:00:00+00) already exists.
INSERT INTO m VALUES (NULL, 'b', 4);
--> ERROR | 23502 | NULL value in column "time" violates not-null constraint
--> hint: Columns used for time partitioning cannot be NULL.
INSERT INTO m VALUES ('2026-01-01 10:00', 'b', 4) ON CONFLICT (dev, time) DO UPDATE SET value = excluded.value RETURNING value;
--> (value float8)
--> 4
INSERT INTO m VALUES ('2026-01-01 10:00', 'b', 5) ON CONFLICT ON CONSTRAINT m_dev_time_key DO NOTHING;

-- RETURNING and triggers for rows know the chunk.
CREATE FUNCTION place() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '% % % %', TG_OP, TG_LEVEL, TG_TABLE_SCHEMA, TG_TABLE_NAME; RETURN NEW; END $$;
CREATE TRIGGER place_row BEFORE INSERT OR UPDATE ON m FOR EACH ROW EXECUTE FUNCTION place();
CREATE TRIGGER place_all AFTER INSERT ON m EXECUTE FUNCTION place();
INSERT INTO m VALUES ('2026-01-01 12:00', 'c', 4) RETURNING tableoid::regclass, dev;
--> NOTICE | 00000 | INSERT ROW _timescaledb_internal _hyper_N_N_chunk
--> NOTICE | 00000 | INSERT STATEMENT hypertable_rules m
--> (tableoid regclass, dev text)
--> _timescaledb_internal._hyper_N_N_chunk | c
UPDATE m SET value = 5 WHERE dev = 'c' RETURNING tableoid::regclass, value;
--> NOTICE | 00000 | UPDATE ROW _timescaledb_internal _hyper_N_N_chunk
--> (tableoid regclass, value float8)
--> _timescaledb_internal._hyper_N_N_chunk | 5
DELETE FROM m WHERE dev = 'c' RETURNING tableoid::regclass;
--> (tableoid regclass)
--> _timescaledb_internal._hyper_N_N_chunk
DROP TRIGGER place_row ON m;
DROP TRIGGER place_all ON m;

-- An update moves a row to another chunk.
UPDATE m SET time = time + interval '10 days' WHERE dev = 'b' RETURNING time, value;
--> (time timestamptz, value float8)
--> 2026-01-11 10:00:00+00 | 4
SELECT tableoid::regclass, time FROM m ORDER BY time;
--> (tableoid regclass, time timestamptz)
--> _timescaledb_internal._hyper_N_N_chunk | 2026-01-01 11:00:00+00
--> _timescaledb_internal._hyper_N_N_chunk | 2026-01-02 10:00:00+00
--> _timescaledb_internal._hyper_N_N_chunk | 2026-01-11 10:00:00+00

SELECT count(*) FROM ONLY m;
--> (count int8)
--> 0
DELETE FROM ONLY m;
SELECT tableoid = (SELECT oid FROM pg_class WHERE relname = (SELECT split_part(show_chunks::text, '.', 2) FROM show_chunks('m') LIMIT 1)) AS is_first, count(*) FROM m GROUP BY 1 ORDER BY 1;
--> (is_first bool, count int8)
--> f | 2
--> t | 1
SELECT a.tableoid = b.tableoid AS same, count(*) FROM m AS a CROSS JOIN m AS b GROUP BY 1 ORDER BY 1;
--> (same bool, count int8)
--> f | 6
--> t | 3
SELECT count(*) FROM pg_class AS c WHERE EXISTS (SELECT FROM m WHERE m.tableoid = c.oid);
--> (count int8)
--> 3
DELETE FROM m WHERE tableoid = 'm'::regclass;

-- Refused changes.
CREATE UNIQUE INDEX ON m (dev);
--> ERROR | TS103 | cannot create a unique index without the column "time" (used in partitioning)
--> hint: If you're creating a hypertable on a table with a primary key, ensure the partitioning column is part of the primary or composite key.
ALTER TABLE m ADD PRIMARY KEY (dev);
--> ERROR | TS103 | cannot create a unique index without the column "time" (used in partitioning)
--> hint: If you're creating a hypertable on a table with a primary key, ensure the partitioning column is part of the primary or composite key.
ALTER TABLE m ALTER COLUMN time DROP NOT NULL;
--> ERROR | TS101 | cannot drop not-null constraint from a time-partitioned column
ALTER TABLE m DROP COLUMN time;
--> ERROR | 42P16 | cannot drop column named in partition key
--> detail: Cannot drop column that is a hypertable partitioning (space or time) dimension.
ALTER TABLE ONLY m ADD COLUMN other int;
--> ERROR | 0A000 | ONLY option not supported on hypertable operations
ALTER TABLE ONLY m RENAME COLUMN value TO reading;
--> ERROR | 0A000 | ONLY option not supported on hypertable operations
TRUNCATE ONLY m;
--> ERROR | 42809 | cannot truncate only a hypertable
--> hint: Do not specify the ONLY keyword, or use truncate only on the chunks directly.
CREATE INDEX CONCURRENTLY ON m (value);
--> ERROR | 0A000 | hypertables do not support concurrent index creation
CREATE RULE r AS ON INSERT TO m DO NOTHING;
--> ERROR | 0A000 | hypertables do not support rules
CREATE TABLE heir () INHERITS (m);
--> ERROR | 0A000 | inheriting from hypertables is not supported

-- Changes that reach all chunks.
ALTER TABLE m ADD COLUMN note text DEFAULT 'none';
ALTER TABLE m RENAME COLUMN value TO reading;
ALTER TABLE m ALTER COLUMN note SET DEFAULT 'some';
ALTER TABLE m ADD CONSTRAINT positive CHECK (reading > 0);
INSERT INTO m VALUES ('2026-01-05', 'c', -1);
--> ERROR | 23514 | new row for relation "_hyper_N_N_chunk" violates check constraint "positive"
--> detail: Failing row contains (2026-01-05 00:00:00+00, c, -1, some).
SELECT note, count(*) FROM m GROUP BY 1;
--> (note text, count int8)
--> none | 3
ALTER TABLE m RENAME TO n;
SELECT count(*) FROM show_chunks('n');
--> (count int8)
--> 3

-- Foreign keys: to plain tables and from them, not between hypertables.
CREATE TABLE devices (name text PRIMARY KEY);
INSERT INTO devices VALUES ('a'), ('b');
--> 2 rows
ALTER TABLE n ADD CONSTRAINT known_fkey FOREIGN KEY (dev) REFERENCES devices;
INSERT INTO n VALUES ('2026-01-05', 'c', 1);
--> ERROR | 23503 | insert or update on table "_hyper_N_N_chunk" violates foreign key constraint "known_fkey"
--> detail: Key (dev)=(c) is not present in table "devices".
CREATE TABLE notes (time timestamptz, dev text, note text, FOREIGN KEY (dev, time) REFERENCES n (dev, time) ON DELETE CASCADE);
INSERT INTO notes VALUES ('2026-01-01 11:00', 'a', 'first'), ('2026-01-02 10:00', 'a', 'second');
--> 2 rows
INSERT INTO notes VALUES ('2026-01-01 12:00', 'a', 'of nothing');
--> ERROR | 23503 | insert or update on table "notes" violates foreign key constraint "notes_dev_time_fkey"
--> detail: Key (dev, time)=(a, 2026-01-01 12:00:00+00) is not present in table "n".
INSERT INTO notes VALUES ('2030-01-01 12:00', 'a', 'of no chunk');
--> ERROR | 23503 | insert or update on table "notes" violates foreign key constraint "notes_dev_time_fkey"
--> detail: Key (dev, time)=(a, 2030-01-01 12:00:00+00) is not present in table "n".
DELETE FROM n WHERE time = '2026-01-02 10:00';
--> 1 rows
SELECT note FROM notes;
--> (note text)
--> first
CREATE TABLE other (time timestamptz NOT NULL, dev text, FOREIGN KEY (dev, time) REFERENCES n (dev, time)) WITH (tsdb.hypertable);
--> NOTICE | 00000 | using column "time" as partitioning column | Use "timescaledb.partition_column" to specify a different column to use as partitioning column.
--> ERROR | 0A000 | hypertables cannot be used as foreign key references of hypertables
CREATE TABLE strict (time timestamptz, dev text, FOREIGN KEY (dev, time) REFERENCES n (dev, time));
INSERT INTO strict VALUES ('2026-01-01 11:00', 'a');
--> 1 rows
SELECT drop_chunks('n', older_than => timestamptz '2026-01-03');
--> ERROR | 23503 | update or delete on table "n" violates foreign key constraint "strict_dev_time_fkey" on table "strict"
--> detail: Key (dev, time)=(a, 2026-01-01 11:00:00+00) is still referenced from table "strict".
DROP TABLE strict;

-- Names of chunks can be written to, and dropped.
SELECT count(*) FROM show_chunks('n', older_than => timestamptz '2026-01-03');
--> (count int8)
--> 2
SELECT drop_chunks('n', older_than => timestamptz '2026-01-03');
--> (drop_chunks text)
--> _timescaledb_internal._hyper_N_N_chunk
--> _timescaledb_internal._hyper_N_N_chunk
SELECT count(*) FROM notes;
--> (count int8)
--> 0
SELECT drop_chunks('n');
--> ERROR | 22023 | invalid time range for dropping chunks
--> hint: At least one of older_than/newer_than or created_before/created_after must be provided.
SELECT drop_chunks('n', older_than => '2026-01-03');
--> (drop_chunks text)
SELECT drop_chunks('n', older_than => timestamptz '2026-01-03', created_before => now());
--> ERROR | 22023 | cannot specify "older_than" or "newer_than" together with "created_before" or "created_after"
--> hint: "older_than" and/or "newer_than" is recommended with "time"-like partitioning and "created_before" and/or "created_after" is recommended with "integer"-like partitioning.
SELECT show_chunks('n', older_than => timestamptz '2026-01-03', newer_than => timestamptz '2026-02-03');
--> ERROR | 22023 | invalid time range
--> hint: The start of the time range must be before the end.
SELECT drop_chunks('n', created_before => timestamptz '2026-01-03', created_after => timestamptz '2026-02-03');
--> ERROR | 22023 | invalid time range for dropping chunks
--> hint: When both created_before and created_after are specified, created_before must refer to a time that is greater than created_after.
SELECT show_chunks('devices');
--> ERROR | TS001 | "devices" is not a hypertable or a continuous aggregate
--> hint: The operation is only possible on a hypertable or continuous aggregate.
SELECT drop_chunks('devices', older_than => now());
--> ERROR | TS001 | "devices" is not a hypertable or a continuous aggregate
--> hint: The operation is only possible on a hypertable or continuous aggregate.

-- A time column may change its type.
CREATE TABLE typed (time timestamp NOT NULL, n int);
SELECT created FROM create_hypertable('typed', by_range('time', interval '1 day'));
--> WARNING | 01000 | column type "timestamp without time zone" used for "time" does not follow best practices | Use datatype TIMESTAMPTZ instead.
--> (created bool)
--> t
INSERT INTO typed SELECT timestamp '2026-01-01 12:00' + n * interval '1 day', n FROM generate_series(0, 4) AS n;
--> 5 rows
ALTER TABLE typed ALTER COLUMN time TYPE timestamptz;
SELECT count(*), min(time), (SELECT count(*) FROM show_chunks('typed')) AS chunks, pg_typeof(min(time)) FROM typed WHERE time > '2026-01-02';
--> (count int8, min timestamptz, chunks int8, pg_typeof regtype)
--> 4 | 2026-01-02 12:00:00+00 | 5 | timestamp with time zone
ALTER TABLE typed ALTER COLUMN time TYPE date;
SELECT n, tableoid = lag(tableoid) OVER (ORDER BY time) AS same FROM typed WHERE time >= '2026-01-03' ORDER BY time;
--> (n int4, same bool)
--> 2 | null
--> 3 | f
--> 4 | f
ALTER TABLE typed ALTER COLUMN time TYPE text;
--> ERROR | 0A000 | cannot change data type of hypertable column "time" from date to text

-- Indexes made chunk by chunk.
CREATE INDEX typed_n ON typed (n) WITH (timescaledb.transaction_per_chunk);
CREATE UNIQUE INDEX ON typed (time, n) WITH (timescaledb.transaction_per_chunk);
--> ERROR | 0A000 | cannot use timescaledb.transaction_per_chunk with UNIQUE or PRIMARY KEY
CREATE INDEX ON typed (n) WITH (timescaledb.nonsense);
--> ERROR | 22023 | unrecognized parameter "timescaledb.nonsense"
BEGIN;
CREATE INDEX ON typed (n) WITH (timescaledb.transaction_per_chunk);
--> ERROR | 25001 | CREATE INDEX ... WITH (timescaledb.transaction_per_chunk) cannot run inside a transaction block
ROLLBACK;

-- Constraints that old rows need not meet.
ALTER TABLE typed ADD CONSTRAINT n_above CHECK (n > 1) NOT VALID;
INSERT INTO typed VALUES ('2026-01-01', 1);
--> ERROR | 23514 | new row for relation "_hyper_N_N_chunk" violates check constraint "n_above"
--> detail: Failing row contains (2026-01-01, 1).
ALTER TABLE typed VALIDATE CONSTRAINT n_above;
--> ERROR | 23514 | check constraint "n_above" of relation "_hyper_N_N_chunk" is violated by some row
DELETE FROM typed WHERE n < 2;
--> 2 rows
ALTER TABLE typed VALIDATE CONSTRAINT n_above;

-- EXCLUDE constraints must have the partitioning columns too.
CREATE EXTENSION btree_gist;
CREATE TABLE booked (time timestamptz NOT NULL, room int, during int4range);
SELECT created FROM create_hypertable('booked', 'time');
--> (created bool)
--> t
ALTER TABLE booked ADD CONSTRAINT once EXCLUDE USING gist (room WITH =, during WITH &&);
--> ERROR | TS103 | cannot create a unique index without the column "time" (used in partitioning)
--> hint: If you're creating a hypertable on a table with a primary key, ensure the partitioning column is part of the primary or composite key.
ALTER TABLE booked ADD CONSTRAINT once EXCLUDE USING gist (time WITH =, room WITH =, during WITH &&);
INSERT INTO booked VALUES ('2026-01-01', 1, '[1,5)'), ('2026-01-01', 1, '[5,8)'), ('2026-01-02', 1, '[1,5)');
--> 3 rows
INSERT INTO booked VALUES ('2026-01-01', 1, '[6,7)');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "N_once"
--> detail: Key ("time", room, during)=(2026-01-01 00:00:00+00, 1, [6,7)) conflicts with existing key ("time", room, during)=(2026-01-01 00:00:00+00, 1, [5,8)).
CREATE TABLE taken (time timestamptz NOT NULL, room int, EXCLUDE USING btree (time WITH =, room WITH =));
SELECT created FROM create_hypertable('taken', 'time');
--> (created bool)
--> t
INSERT INTO taken VALUES ('2026-01-01', 1), ('2026-01-01', 1);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "N_taken_time_room_excl"
--> detail: Key ("time", room)=(2026-01-01 00:00:00+00, 1) conflicts with existing key ("time", room)=(2026-01-01 00:00:00+00, 1).
SELECT created FROM create_hypertable('taken_time_room_excl', 'time');
--> ERROR | 42809 | invalid relation type

-- What is said of storage and of telling rows apart holds for all chunks.
CREATE TABLE told (time timestamptz, n int, PRIMARY KEY (n, time)) WITH (fillfactor = 70);
SELECT created FROM create_hypertable('told', 'time');
--> (created bool)
--> t
INSERT INTO told VALUES ('2026-01-01', 1), ('2026-02-01', 1);
--> 2 rows
ALTER TABLE told REPLICA IDENTITY USING INDEX told_pkey;
ALTER TABLE told CLUSTER ON told_time_idx;
ALTER TABLE told SET (autovacuum_enabled = off, timescaledb.chunk_interval = '1 day');
SELECT relname, relreplident, reloptions FROM pg_class WHERE oid = 'told'::regclass OR oid IN (SELECT show_chunks('told')) ORDER BY 1;
--> (relname name, relreplident char, reloptions _text)
--> _hyper_N_N_chunk | i | {fillfactor=70,autovacuum_enabled=off}
--> _hyper_N_N_chunk | i | {fillfactor=70,autovacuum_enabled=off}
--> told | i | {fillfactor=70,autovacuum_enabled=off}
SELECT indexrelid::regclass, indisreplident, indisclustered FROM pg_index WHERE indrelid = 'told'::regclass OR indrelid IN (SELECT show_chunks('told')) ORDER BY 1;
--> (indexrelid regclass, indisreplident bool, indisclustered bool)
--> told_pkey | t | f
--> told_time_idx | f | t
--> _timescaledb_internal."N_told_pkey" | t | f
--> _timescaledb_internal._hyper_N_N_chunk_told_time_idx | f | t
--> _timescaledb_internal."N_told_pkey" | t | f
--> _timescaledb_internal._hyper_N_N_chunk_told_time_idx | f | t
ALTER TABLE told REPLICA IDENTITY FULL;
SELECT DISTINCT relreplident FROM pg_class WHERE oid IN (SELECT show_chunks('told'));
--> (relreplident char)
--> f

-- Chunks are reordered by the index that the table was clustered on.
ALTER TABLE told SET WITHOUT CLUSTER;
SELECT reorder_chunk(show_chunks) FROM show_chunks('told') LIMIT 1;
--> ERROR | 42704 | there is no previously clustered index for table "_hyper_N_N_chunk"
CLUSTER told USING told_pkey;
SELECT reorder_chunk(show_chunks) FROM show_chunks('told') LIMIT 1;
--> (reorder_chunk void)
-->
-- A dimension does not go with the session's temporary objects.
CREATE DOMAIN pg_temp.fleeting AS int;
CREATE TABLE lasting (time int NOT NULL, d pg_temp.fleeting);
SELECT created FROM create_hypertable('lasting', 'time', 'd', 2, chunk_time_interval => 10);
--> (created bool)
--> t
DISCARD TEMP;
--> ERROR | 42P16 | cannot drop column named in partition key
--> detail: Cannot drop column that is a hypertable partitioning (space or time) dimension.
DROP TABLE lasting;
DROP DOMAIN pg_temp.fleeting;
-- A chunk's own constraint keeps its definition beside more inherited ones than it has OIDs for.
CREATE TABLE wide (time int NOT NULL, v int);
DO $$ BEGIN FOR i IN 1..70 LOOP EXECUTE format('ALTER TABLE wide ADD CHECK (v <> %s)', i); END LOOP; END $$;
SELECT created FROM create_hypertable('wide', 'time', chunk_time_interval => 10);
--> (created bool)
--> t
INSERT INTO wide VALUES (1, 0), (11, 0);
--> 2 rows
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid IN (SELECT show_chunks('wide')) AND conislocal ORDER BY 1;
--> (pg_get_constraintdef text)
--> CHECK ((("time" >= 0) AND ("time" < 10)))
--> CHECK ((("time" >= 10) AND ("time" < 20)))
