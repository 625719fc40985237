-- Functions of the extension that need no hypertable.

-- UUIDs of version 7 hold a time.
SELECT to_uuidv7_boundary('2024-01-01'), uuid_version(to_uuidv7_boundary('2024-01-01')), uuid_timestamp(to_uuidv7('2024-01-01 12:34:56.789123')), uuid_timestamp_micros(to_uuidv7('2024-01-01 12:34:56.789123'));
--> (to_uuidv7_boundary uuid, uuid_version int4, uuid_timestamp timestamptz, uuid_timestamp_micros timestamptz)
--> 018cc251-f400-7000-8000-000000000000 | 7 | 2024-01-01 12:34:56.789+00 | 2024-01-01 12:34:56.789123+00
SELECT uuid_version(generate_uuidv7()), uuid_timestamp(generate_uuidv7()) BETWEEN now() - interval '1 minute' AND now() + interval '1 minute' AS is_now;
--> (uuid_version int4, is_now bool)
--> 7 | t
SELECT uuid_timestamp('a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11');
--> ERROR | 22023 | not a version 7 UUID: a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
SELECT to_uuidv7_boundary('1969-01-01');
--> ERROR | 22008 | timestamp out of range for UUID version 7
SELECT time_bucket('1 hour', to_uuidv7_boundary('2024-01-01 12:34')), time_bucket('1 day', to_uuidv7_boundary('2024-01-01 02:34'), 'America/New_York');
--> (time_bucket timestamptz, time_bucket timestamptz)
--> 2024-01-01 12:00:00+00 | 2023-12-31 05:00:00+00

-- Buckets.
SELECT time_bucket('5 minutes', timestamptz '2026-03-04 05:06:07'), time_bucket('1 week', date '2026-03-04'), time_bucket('1 month', timestamp '2026-03-04 05:06:07');
--> (time_bucket timestamptz, time_bucket date, time_bucket timestamp)
--> 2026-03-04 05:05:00+00 | 2026-03-02 | 2026-03-01 00:00:00
SELECT time_bucket('5 minutes', timestamptz '2026-03-04 05:06:07', "offset" => interval '2 minutes'), time_bucket('1 week', timestamptz '2026-03-04', origin => timestamptz '2026-01-01');
--> (time_bucket timestamptz, time_bucket timestamptz)
--> 2026-03-04 05:02:00+00 | 2026-02-26 00:00:00+00
SELECT time_bucket('1 day', timestamptz '2026-03-29 12:00', 'Europe/Berlin'), time_bucket('1 day', timestamptz '2026-03-29 12:00', timezone => 'Europe/Berlin', "offset" => interval '6 hours');
--> (time_bucket timestamptz, time_bucket timestamptz)
--> 2026-03-28 23:00:00+00 | 2026-03-29 05:00:00+00
SELECT time_bucket(10, -1), time_bucket(10::smallint, 25::smallint), time_bucket(10::bigint, 25::bigint, 3::bigint);
--> (time_bucket int4, time_bucket int2, time_bucket int8)
--> -10 | 20 | 23
SELECT time_bucket('1 month 1 day', now());
--> ERROR | 0A000 | month intervals cannot have day or time component
SELECT time_bucket('0 days', now());
--> ERROR | 22023 | period must be greater than 0
SELECT time_bucket('-1 day', now());
--> ERROR | 22023 | period must be greater than 0
SELECT time_bucket(0, 5);
--> ERROR | 22023 | period must be greater than 0
SELECT time_bucket('1 hour', date '2026-03-04');
--> ERROR | 0A000 | interval must not have sub-day precision
SELECT time_bucket('1 day', now(), 'Europe/Atlantis');
--> ERROR | 22023 | time zone "Europe/Atlantis" not recognized
SELECT time_bucket('1 day', timestamptz 'infinity'), time_bucket(NULL::interval, now());
--> (time_bucket timestamptz, time_bucket timestamptz)
--> infinity | null
SELECT timescaledb_experimental.time_bucket_ng('1 month', date '2026-03-04'), timescaledb_experimental.time_bucket_ng('5 days', timestamptz '2026-03-04 05:00'), timescaledb_experimental.time_bucket_ng('1 day', timestamptz '2026-03-04 05:00', 'America/New_York');
--> (time_bucket_ng date, time_bucket_ng timestamptz, time_bucket_ng timestamptz)
--> 2026-03-01 | 2026-02-28 00:00:00+00 | 2026-03-04 05:00:00+00

-- Aggregates.
SELECT first(v, t), last(v, t), last(v, t) FILTER (WHERE t < 3) FROM (VALUES (1, 'a'), (3, 'c'), (2, 'b'), (NULL, 'd')) AS x (t, v);
--> (first text, last text, last text)
--> a | c | b
SELECT histogram(v, 0, 10, 5) FROM generate_series(-1, 11) AS v;
--> (histogram _int4)
--> {1,2,2,2,2,2,2}
SELECT histogram(v, 10, 0, 5) FROM generate_series(-1, 11) AS v;
--> ERROR | 22023 | lower bound cannot exceed upper bound
SELECT histogram(v, 0, 10, 0) FROM generate_series(-1, 11) AS v;
--> ERROR | 2201G | count must be greater than zero

-- Settings of other releases are taken.
SHOW timescaledb.enable_transparent_decompression;
--> (timescaledb.enable_transparent_decompression text)
--> on
SET timescaledb.enable_transparent_decompression = off;
SHOW timescaledb.enable_transparent_decompression;
--> (timescaledb.enable_transparent_decompression text)
--> off
SET timescaledb.default_chunk_time_interval = '3 days';
CREATE TABLE by_setting (time timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'time');
SELECT time_interval FROM timescaledb_information.dimensions WHERE hypertable_name = 'by_setting';
--> (time_interval interval)
--> 3 days
RESET timescaledb.default_chunk_time_interval;
SET timescaledb.license = 'timescale';
SET timescaledb.license = 'apache';
--> ERROR | 22023 | invalid value for parameter "timescaledb.license": "apache"
--> detail: It cannot be changed in a running session.
--> hint: Change it in the configuration file or on the server's command line.
SET timescaledb.nonsense = 1;

-- Around the loading of a dump.
SELECT timescaledb_pre_restore();
--> (timescaledb_pre_restore bool)
--> t
SHOW timescaledb.restoring;
--> (timescaledb.restoring text)
--> on
SELECT timescaledb_post_restore();
--> (timescaledb_post_restore bool)
--> t
SHOW timescaledb.restoring;
--> (timescaledb.restoring text)
--> off

-- Time zones by all that AT TIME ZONE takes.
SELECT time_bucket('1 day', timestamptz '2026-01-01 10:00+00', zone) FROM unnest('{Asia/Kolkata,asia/kolkata,-05:30,EST,EST5EDT}'::text[]) AS zone;
--> (time_bucket timestamptz)
--> 2025-12-31 18:30:00+00
--> 2025-12-31 18:30:00+00
--> 2025-12-31 18:30:00+00
--> 2026-01-01 05:00:00+00
--> 2026-01-01 05:00:00+00
SELECT time_bucket('1 day', timestamptz '2026-01-01 10:00+00', 'Nowhere');
--> ERROR | 22023 | time zone "Nowhere" not recognized

-- first and last follow the order of the second argument's type, such as a row that breaks ties.
CREATE TABLE changes (n int, t timestamptz, seq int, lsn pg_lsn, version int[]);
INSERT INTO changes VALUES (1, '1999-01-01', 5, '1/0', '{-1}'), (2, '2026-01-01', -1, '2/0', '{9,1}'), (3, '2026-01-01', 0, 'FFFFFFFF/0', '{10}');
--> 3 rows
SELECT first(n, (t, seq)), last(n, (t, seq)), first(n, lsn), last(n, lsn), first(n, version), last(n, version) FROM changes;
--> (first int4, last int4, first int4, last int4, first int4, last int4)
--> 1 | 3 | 1 | 3 | 1 | 3

-- first and last follow the collation of their second argument, also in a window.
SELECT n, first(n, word COLLATE "en-x-icu") OVER w, last(n, word COLLATE "en-x-icu") OVER w FROM (VALUES (1, 'b'), (2, 'C'), (3, 'a')) v (n, word) WINDOW w AS (ORDER BY n) ORDER BY n;
--> (n int4, first int4, last int4)
--> 1 | 1 | 1
--> 2 | 1 | 2
--> 3 | 3 | 2
