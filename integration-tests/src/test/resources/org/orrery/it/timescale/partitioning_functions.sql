-- Dimensions whose values a function makes of a column, UUIDs of version 7 among them.

CREATE TABLE events (id uuid PRIMARY KEY, value int);
SELECT created FROM create_hypertable('events', by_range('id', interval '1 day'));
--> (created bool)
--> t
INSERT INTO events SELECT to_uuidv7(timestamptz '2026-01-01' + i * interval '6 hours'), i FROM generate_series(0, 9) AS i;
--> 10 rows
SELECT column_name, column_type, dimension_type, time_interval FROM timescaledb_information.dimensions WHERE hypertable_schema = current_schema();
--> (column_name name, column_type regtype, dimension_type text, time_interval interval)
--> id | uuid | Time | 1 day
SELECT primary_dimension, primary_dimension_type, range_start, range_end FROM timescaledb_information.chunks WHERE hypertable_schema = current_schema();
--> (primary_dimension name, primary_dimension_type regtype, range_start timestamptz, range_end timestamptz)
--> id | uuid | 2026-01-01 00:00:00+00 | 2026-01-02 00:00:00+00
--> id | uuid | 2026-01-02 00:00:00+00 | 2026-01-03 00:00:00+00
--> id | uuid | 2026-01-03 00:00:00+00 | 2026-01-04 00:00:00+00
SELECT time_bucket('1 day', id), count(*) FROM events GROUP BY 1 ORDER BY 1;
--> (time_bucket timestamptz, count int8)
--> 2026-01-01 00:00:00+00 | 4
--> 2026-01-02 00:00:00+00 | 4
--> 2026-01-03 00:00:00+00 | 2
SELECT count(*) FROM events WHERE id >= to_uuidv7_boundary('2026-01-02');
--> (count int8)
--> 6
SELECT count(*) FROM events WHERE uuid_timestamp(id) < '2026-01-02';
--> (count int8)
--> 4
INSERT INTO events VALUES ('00000000-0000-4000-8000-000000000000', 1);
--> ERROR | 22023 | not a version 7 UUID: 00000000-0000-4000-8000-000000000000
INSERT INTO events VALUES (NULL, 1);
--> ERROR | 23502 | NULL value in column "id" violates not-null constraint
--> hint: Columns used for time partitioning cannot be NULL.
UPDATE events SET id = to_uuidv7('2026-01-05') WHERE value = 0;
--> 1 rows
SELECT drop_chunks('events', older_than => timestamptz '2026-01-02') IS NULL;
--> (?column? bool)
--> f
SELECT min(value), max(value), count(*) FROM events;
--> (min int4, max int4, count int8)
--> 0 | 9 | 7
ALTER TABLE events SET (timescaledb.compress);
SELECT count(compress_chunk(each)) FROM show_chunks('events') AS each;
--> (count int8)
--> 3
SELECT count(*), sum(value) FROM events;
--> (count int8, sum int8)
--> 7 | 39
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', id) AS day, count(*), sum(value) FROM events GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM daily ORDER BY 1;
--> (day timestamptz, count int8, sum int8)
--> 2026-01-02 00:00:00+00 | 4 | 22
--> 2026-01-03 00:00:00+00 | 2 | 17
--> 2026-01-05 00:00:00+00 | 1 | 0
INSERT INTO events VALUES (to_uuidv7('2026-01-02'), 50), (to_uuidv7('2026-01-09'), 60);
--> 2 rows
DELETE FROM events WHERE value = 0;
--> 1 rows
SELECT * FROM daily ORDER BY 1;
--> (day timestamptz, count int8, sum int8)
--> 2026-01-02 00:00:00+00 | 4 | 22
--> 2026-01-03 00:00:00+00 | 2 | 17
--> 2026-01-05 00:00:00+00 | 1 | 0
--> 2026-01-09 00:00:00+00 | 1 | 60
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT * FROM daily ORDER BY 1;
--> (day timestamptz, count int8, sum int8)
--> 2026-01-02 00:00:00+00 | 5 | 72
--> 2026-01-03 00:00:00+00 | 2 | 17
--> 2026-01-09 00:00:00+00 | 1 | 60

-- A function of time.
CREATE FUNCTION at(event jsonb) RETURNS timestamptz IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN (event ->> ''at'')::timestamptz; END';
CREATE TABLE log (event jsonb, number int);
SELECT created FROM create_hypertable('log', 'event');
--> ERROR | 42809 | invalid type for dimension "event"
--> hint: Use an integer, timestamp, or date type.
SELECT created FROM create_hypertable('log', 'event', time_partitioning_func => 'now');
--> ERROR | 42P13 | invalid partitioning function
--> hint: A valid partitioning function for open (time) dimensions must be IMMUTABLE, take the column type as input, and return an integer or timestamp type.
SELECT created FROM create_hypertable('log', 'event', time_partitioning_func => 'at', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO log VALUES ('{"at": "2026-01-01 12:00"}'), ('{"at": "2026-01-03"}');
--> 2 rows
INSERT INTO log VALUES ('{}');
--> ERROR | 23502 | null value in column "event" of relation "log" violates not-null constraint
CREATE MATERIALIZED VIEW logs WITH (timescaledb.continuous) AS SELECT time_bucket(10, number), count(*) FROM log GROUP BY 1;
--> ERROR | 0A000 | time bucket function must reference the primary hypertable dimension column
SELECT tableoid::regclass, event FROM log ORDER BY 1;
--> (tableoid regclass, event jsonb)
--> _timescaledb_internal._hyper_N_N_chunk | {"at": "2026-01-01 12:00"}
--> _timescaledb_internal._hyper_N_N_chunk | {"at": "2026-01-03"}
SELECT range_start FROM timescaledb_information.chunks WHERE hypertable_name = 'log';
--> (range_start timestamptz)
--> 2026-01-01 00:00:00+00
--> 2026-01-03 00:00:00+00
SELECT conname, pg_get_constraintdef(c.oid) FROM pg_constraint AS c JOIN pg_inherits ON inhrelid = conrelid WHERE inhparent = 'log'::regclass AND contype = 'c' LIMIT 1;
--> (conname name, pg_get_constraintdef text)
--> constraint_N | CHECK (((at(event) >= '2026-01-01 00:00:00+00'::timestamp with time zone) AND (at(event) < '2026-01-02 00:00:00+00'::timestamp with time zone)))
SELECT event FROM log WHERE at(event) >= '2026-01-02';
--> (event jsonb)
--> {"at": "2026-01-03"}
ALTER TABLE log RENAME event TO what;
ALTER FUNCTION at RENAME TO moment;
INSERT INTO log VALUES ('{"at": "2026-01-04"}');
--> 1 rows
SELECT partitioning_func_schema, partitioning_func FROM _timescaledb_catalog.dimension WHERE column_name = 'what';
--> (partitioning_func_schema name, partitioning_func name)
--> partitioning_functions | moment
DROP FUNCTION moment;
--> ERROR | 2BP01 | cannot drop function moment(jsonb) because other objects depend on it
--> detail: partitioning of table log depends on function moment(jsonb)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP FUNCTION moment CASCADE;
--> NOTICE | 00000 | drop cascades to partitioning of table log
--> ERROR | 0A000 | dropping a function that a hypertable is partitioned by is not supported
SELECT by_range('what', interval '1 day', 'moment'), by_hash('what', 2);
--> (by_range "_timescaledb_internal"."dimension_info", by_hash "_timescaledb_internal"."dimension_info")
--> range//what//1 day//partitioning_functions.moment | hash//what//2//-

-- Functions of space dimensions.
CREATE FUNCTION site(device text) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT length(device)';
CREATE TABLE m (time timestamptz NOT NULL, device text, value int);
INSERT INTO m VALUES ('2026-01-01', 'a', 1), ('2026-01-01', 'b', 2), ('2026-01-01', 'ccc', 3);
--> 3 rows
SELECT created FROM create_hypertable('m', 'time', 'device', 2, partitioning_func => 'at', migrate_data => true);
--> ERROR | 42883 | function "at" does not exist
SELECT created FROM create_hypertable('m', 'time', 'device', 2, partitioning_func => 'site', migrate_data => true);
--> NOTICE | 00000 | migrating data to chunks | Migration might take a while depending on the amount of data.
--> (created bool)
--> t
SELECT count(DISTINCT tableoid) FROM m WHERE length(device) = 1;
--> (count int8)
--> 1
SELECT * FROM m WHERE device = 'ccc';
--> (time timestamptz, device text, value int4)
--> 2026-01-01 00:00:00+00 | ccc | 3
SELECT add_dimension('m', by_hash('value', 2, 'site'));
--> ERROR | 42P13 | invalid partitioning function
--> hint: A valid partitioning function for closed (space) dimensions must be IMMUTABLE and have the signature (anyelement) -> integer.

-- Tables that take part in inheritance cannot be hypertables.
CREATE TABLE parted (time timestamptz) PARTITION BY RANGE (time);
SELECT create_hypertable('parted', 'time');
--> ERROR | 42809 | table "parted" is already partitioned
--> detail: It is not possible to turn partitioned tables into hypertables.
CREATE TABLE parent (time timestamptz);
CREATE TABLE child () INHERITS (parent);
SELECT create_hypertable('parent', 'time');
--> ERROR | 42809 | table "parent" is already partitioned
--> detail: It is not possible to turn tables that use inheritance into hypertables.
SELECT create_hypertable('child', 'time');
--> ERROR | 42809 | table "child" is already partitioned
--> detail: It is not possible to turn tables that use inheritance into hypertables.
ALTER TABLE ONLY m ADD COLUMN note text;
--> ERROR | 0A000 | ONLY option not supported on hypertable operations

-- A user's type that is a bigint without conversion may be the time.
SET client_min_messages = warning;
CREATE FUNCTION stamp_in(cstring) RETURNS stamp LANGUAGE internal IMMUTABLE STRICT AS 'timestamptz_in';
CREATE FUNCTION stamp_out(stamp) RETURNS cstring LANGUAGE internal IMMUTABLE STRICT AS 'timestamptz_out';
CREATE TYPE stamp (INPUT = stamp_in, OUTPUT = stamp_out, LIKE = timestamptz);
CREATE TABLE stamped (at stamp);
SELECT created FROM create_hypertable('stamped', 'at', chunk_time_interval => 10000000);
--> ERROR | 42809 | invalid type for dimension "at"
--> hint: Use an integer, timestamp, or date type.
CREATE CAST (stamp AS bigint) WITHOUT FUNCTION;
SELECT created FROM create_hypertable('stamped', 'at', chunk_time_interval => 10000000);
--> (created bool)
--> t
INSERT INTO stamped VALUES ('2001-01-01 00:00:01Z'), ('2001-01-01 00:00:02Z'), ('2001-01-01 00:00:11Z');
--> 3 rows
SELECT count(*), count(DISTINCT tableoid) AS chunks FROM stamped;
--> (count int8, chunks int8)
--> 3 | 2
-- A type without an order gets no default index.
SELECT count(*) FROM pg_indexes WHERE tablename = 'stamped';
--> (count int8)
--> 0
