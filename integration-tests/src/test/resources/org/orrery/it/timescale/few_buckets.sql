-- Queries that want a few buckets or groups read few rows.
CREATE TABLE m (time timestamptz NOT NULL, device int, value int);
SELECT table_name FROM create_hypertable('m', 'time', chunk_time_interval => interval '20 days');
--> (table_name name)
--> m
CREATE INDEX ON m (device, time);
INSERT INTO m SELECT timestamptz '2024-10-28 12:00Z' - i * interval '15 minutes', nullif(i % 20, 0), i % 7 FROM generate_series(0, 23999) i;
--> 24000 rows

-- Dates and local times as keys.
SELECT key, bool_and(first.answer = every.answer) AS right, bool_and(first.rows_read < 12000) AS few
FROM unnest(ARRAY[
    'time::date',
    $$(time AT TIME ZONE 'Pacific/Kiritimati')::date$$,
    $$date_trunc('hour', time AT TIME ZONE 'Europe/Berlin')$$,
    $$time AT TIME ZONE 'Europe/Berlin'$$,
    $$time_bucket('6 hours', time)::date$$,
    $$date_trunc('year', time)::date$$,
    $$(time AT TIME ZONE ('UTC+' || value))::date$$]) WITH ORDINALITY k (key, place),
  unnest('{ASC,DESC}'::text[]) direction,
  work_of(format('SELECT %s, sum(value) FROM m GROUP BY 1 ORDER BY 1 %s LIMIT 3', key, direction), 'm') first,
  work_of(format('WITH g AS MATERIALIZED (SELECT %s, sum(value) FROM m GROUP BY 1) SELECT * FROM g ORDER BY 1 %s LIMIT 3', key, direction), 'm') every
GROUP BY place, key ORDER BY place;
--> (key text, right bool, few bool)
--> time::date | t | t
--> (time AT TIME ZONE 'Pacific/Kiritimati')::date | t | t
--> date_trunc('hour', time AT TIME ZONE 'Europe/Berlin') | t | t
--> time AT TIME ZONE 'Europe/Berlin' | t | t
--> time_bucket('6 hours', time)::date | t | t
--> date_trunc('year', time)::date | t | f
--> (time AT TIME ZONE ('UTC+' || value))::date | t | f
-- Numbers and shifted times as keys, of groups and of single rows.
SELECT key, bool_and(first.answer = every.answer) AS right, bool_and(first.rows_read < 12000) AS few
FROM unnest(ARRAY[
    'extract(epoch FROM time)',
    $$(date_part('epoch', time) * 1000)::bigint$$,
    'to_timestamp(floor(extract(epoch FROM time) / 3600) * 3600)',
    $$time_bucket('1 hour', time) + '30 minutes'$$,
    $$date_trunc('day', time, 'Europe/Berlin')$$,
    $$date_trunc('hour', time AT TIME ZONE 'Europe/Berlin') AT TIME ZONE 'Europe/Berlin'$$,
    'extract(epoch FROM time) * -1',
    '1e12 / extract(epoch FROM time)',
    $$time + '1 month'$$,
    $$date_trunc('hour', time, NULL)$$]) WITH ORDINALITY k (key, place),
  unnest('{ASC,USING >}'::text[]) direction,
  unnest(ARRAY['SELECT %s, sum(value) FROM m GROUP BY 1', 'SELECT %s, value FROM m']) form,
  work_of(format(form || ' ORDER BY 1 %s, 2 LIMIT 3', key, direction), 'm') first,
  work_of(format('WITH g AS MATERIALIZED (' || form || ') SELECT * FROM g ORDER BY 1 %s, 2 LIMIT 3', key, direction), 'm') every
GROUP BY place, key ORDER BY place;
--> (key text, right bool, few bool)
--> extract(epoch FROM time) | t | t
--> (date_part('epoch', time) * 1000)::bigint | t | t
--> to_timestamp(floor(extract(epoch FROM time) / 3600) * 3600) | t | t
--> time_bucket('1 hour', time) + '30 minutes' | t | t
--> date_trunc('day', time, 'Europe/Berlin') | t | t
--> date_trunc('hour', time AT TIME ZONE 'Europe/Berlin') AT TIME ZONE 'Europe/Berlin' | t | t
--> extract(epoch FROM time) * -1 | t | f
--> 1e12 / extract(epoch FROM time) | t | f
--> time + '1 month' | t | f
--> date_trunc('hour', time, NULL) | t | f
-- Clocks go back by an hour of the scaled time, which is weeks of the column's.
SELECT time FROM m ORDER BY to_timestamp(extract(epoch FROM time) / 1000) AT TIME ZONE 'AAA0BBB,J1,J21/1:06' DESC LIMIT 1;
--> (time timestamptz)
--> 2024-10-08 03:45:00+00
-- Rows that an equality finds are looked up once.
SELECT first.scans = every.scans AS once
FROM work_of('SELECT value FROM m WHERE value = 9 ORDER BY extract(epoch FROM time) DESC LIMIT 3', 'm') first,
  work_of('SELECT value FROM m WHERE value = 9', 'm') every;
--> (once bool)
--> t
-- A subquery's one value bounds a computed time.
SELECT answer, rows_read < 12000 AS few
FROM unnest(ARRAY[
    $$(SELECT max(time) FROM m) - time < '1 hour'$$,
    'extract(epoch FROM time) > (SELECT extract(epoch FROM max(time)) - 3600 FROM m)',
    $$(SELECT max(time) FROM m WHERE false) - time < '1 hour'$$]) condition,
  work_of('SELECT count(*) FROM m WHERE ' || condition, 'm');
--> (answer text, few bool)
--> {(4)} | t
--> {(4)} | t
--> {(0)} | t
-- No expression sees a part of a group.
SELECT time_bucket('1 day', time) FROM m WHERE time >= '2024-03-01Z' AND time < '2024-10-28Z'
GROUP BY 1 HAVING 1 / (count(*) / 96) = 1 ORDER BY 1 DESC LIMIT 2;
--> (time_bucket timestamptz)
--> 2024-10-27 00:00:00+00
--> 2024-10-26 00:00:00+00
-- Clocks went back across midnight, so a day's first minute came before the last hour of the day before.
CREATE TABLE midnight (time timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.chunk_interval = '100 days');
INSERT INTO midnight SELECT timestamptz '2010-11-07 02:30:30Z' + i * interval '15 minutes' FROM generate_series(-17000, 10) i;
--> 17011 rows
SET TimeZone = 'America/St_Johns';
SELECT date_trunc('day', time), count(*) FROM midnight WHERE time < '2010-11-10 07:20Z' GROUP BY 1 ORDER BY 1 DESC LIMIT 1;
--> (date_trunc timestamptz, count int8)
--> 2010-11-07 00:00:00-03:30 | 8
SET TimeZone = 'UTC';
-- The newest local times come before the clocks went back.
SELECT date_trunc('minute', time AT TIME ZONE 'Europe/Berlin'), count(*) FROM m WHERE time <= '2024-10-27 01:00Z' GROUP BY 1 ORDER BY 1 DESC LIMIT 4;
--> (date_trunc timestamp, count int8)
--> 2024-10-27 02:45:00 | 1
--> 2024-10-27 02:30:00 | 1
--> 2024-10-27 02:15:00 | 1
--> 2024-10-27 02:00:00 | 2

-- The first rows of a real-time aggregate that is joined to a table.
CREATE MATERIALIZED VIEW live WITH (timescaledb.continuous, timescaledb.materialized_only = false)
  AS SELECT time_bucket('15 minutes', time) AS bucket, device, sum(value) FROM m GROUP BY 1, 2 WITH NO DATA;
SELECT set_chunk_time_interval('live', interval '50 days');
--> (set_chunk_time_interval void)
-->
CALL refresh_continuous_aggregate('live', NULL, '2024-10-28 11:00Z', options => '{"buckets_per_batch": 0}');
CREATE TABLE names AS SELECT i / 2 AS device, 'name ' || i AS name FROM generate_series(4, 20) i;
--> 17 rows
SELECT source, bool_and(first.answer = every.answer) AS right, bool_and(first.rows_read < 12000) AS few
FROM unnest(ARRAY[
    'live JOIN names USING (device)',
    'live LEFT JOIN names USING (device)',
    'live LEFT JOIN names USING (device) WHERE name IS NULL',
    'live WHERE device NOT IN (SELECT device FROM names)',
    'live FULL JOIN names USING (device)']) WITH ORDINALITY k (source, place),
  unnest('{ASC,DESC}'::text[]) direction,
  (SELECT format('%I.%I', materialization_hypertable_schema, materialization_hypertable_name)::name
    FROM timescaledb_information.continuous_aggregates WHERE view_name = 'live' AND view_schema = current_schema) stored (relation),
  work_of(format('SELECT bucket, sum FROM %s ORDER BY 1 %s LIMIT 9', source, direction), relation) first,
  work_of(format('WITH g AS MATERIALIZED (SELECT bucket, sum FROM %s) SELECT * FROM g ORDER BY 1 %s LIMIT 9', source, direction), relation) every
GROUP BY place, source ORDER BY place;
--> (source text, right bool, few bool)
--> live JOIN names USING (device) | t | t
--> live LEFT JOIN names USING (device) | t | t
--> live LEFT JOIN names USING (device) WHERE name IS NULL | t | t
--> live WHERE device NOT IN (SELECT device FROM names) | t | t
--> live FULL JOIN names USING (device) | t | f
DROP MATERIALIZED VIEW live;
--> NOTICE | 00000 | drop cascades to 6 other objects | drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk
DROP TABLE names;

-- The first groups in the order of time, whatever the zone, origin or offset.
SELECT key, bool_and(first.answer = every.answer) AS right, bool_and(first.rows_read < 12000) AS few
FROM unnest(ARRAY[
    $$time_bucket('1 day', time, 'Europe/Berlin')$$,
    $$time_bucket('25 minutes', time, 'Australia/Lord_Howe', "offset" => interval '-1 day 5 minutes')$$,
    $$time_bucket('1 day', time, timestamptz '2030-01-01 07:00Z')$$,
    $$time_bucket('1 hour', time, interval '20 days')$$,
    $$time_bucket(current_setting('lock_timeout')::interval + '1 hour', time)$$,
    $$date_bin('1 day', time, '2030-01-01 07:00Z')$$,
    $$time_bucket('1 hour', time, interval '8 months')$$,
    $$time_bucket('1 day', time, value * interval '1 day')$$,
    $$time_bucket('1 day', time, nullif(current_user, current_user))$$]) WITH ORDINALITY k (key, place),
  unnest('{ASC,DESC}'::text[]) direction,
  work_of(format('SELECT %s, sum(value) FROM m GROUP BY 1 ORDER BY 1 %s LIMIT 3', key, direction), 'm') first,
  work_of(format('WITH g AS MATERIALIZED (SELECT %s, sum(value) FROM m GROUP BY 1) SELECT * FROM g ORDER BY 1 %s LIMIT 3', key, direction), 'm') every
GROUP BY place, key ORDER BY place;
--> (key text, right bool, few bool)
--> time_bucket('1 day', time, 'Europe/Berlin') | t | t
--> time_bucket('25 minutes', time, 'Australia/Lord_Howe', "offset" => interval '-1 day 5 minutes') | t | t
--> time_bucket('1 day', time, timestamptz '2030-01-01 07:00Z') | t | t
--> time_bucket('1 hour', time, interval '20 days') | t | t
--> time_bucket(current_setting('lock_timeout')::interval + '1 hour', time) | t | t
--> date_bin('1 day', time, '2030-01-01 07:00Z') | t | t
--> time_bucket('1 hour', time, interval '8 months') | t | f
--> time_bucket('1 day', time, value * interval '1 day') | t | f
--> time_bucket('1 day', time, nullif(current_user, current_user)) | t | f

-- The same below joins with small tables. A RIGHT JOIN has a group without a time.
CREATE TABLE names AS SELECT i AS device, 'n' || i % 3 AS name FROM generate_series(10, 25) i;
--> 16 rows
SELECT source, bool_and(first.answer = every.answer) AS right, bool_and(first.rows_read < 12000) AS few
FROM unnest(ARRAY[
    'm JOIN names USING (device)',
    'm LEFT JOIN names USING (device)',
    'm JOIN names USING (device) WHERE value + device > 15 AND device NOT IN (SELECT device + 7 FROM names)',
    $$m JOIN names ON m.device = names.device AND (time < '2024-06-01Z' OR name = '')$$,
    'm RIGHT JOIN names USING (device)',
    'm JOIN names USING (device) WHERE value + random() >= 0']) WITH ORDINALITY s (source, place),
  unnest('{ASC,DESC}'::text[]) direction,
  format($$SELECT time_bucket('1 day', time), name, sum(value) FROM %s GROUP BY 1, 2$$, source) groups,
  work_of(format('%s ORDER BY 1 %s, 2 LIMIT 4', groups, direction), 'm') first,
  work_of(format('WITH g AS MATERIALIZED (%s) SELECT * FROM g ORDER BY 1 %s, 2 LIMIT 4', groups, direction), 'm') every
GROUP BY place, source ORDER BY place;
--> (source text, right bool, few bool)
--> m JOIN names USING (device) | t | t
--> m LEFT JOIN names USING (device) | t | t
--> m JOIN names USING (device) WHERE value + device > 15 AND device NOT IN (SELECT device + 7 FROM names) | t | t
--> m JOIN names ON m.device = names.device AND (time < '2024-06-01Z' OR name = '') | t | f
--> m RIGHT JOIN names USING (device) | t | f
--> m JOIN names USING (device) WHERE value + random() >= 0 | t | f

-- A width that is refused bounds nothing.
SELECT count(*) FROM m WHERE date_bin('-1 day', time, '2030-01-01Z') = '2024-10-26Z';
--> ERROR | 22008 | stride must be greater than zero
SELECT count(*) FROM m WHERE time_bucket('0 days', time) = '2024-10-26Z';
--> ERROR | 22023 | period must be greater than 0

-- A condition on date_bin bounds the time.
SELECT answer, rows_read < 12000 AS few
FROM work_of($$SELECT count(*) FROM m WHERE date_bin('1 day', time, '2030-01-01 07:00Z') = '2024-10-26 07:00Z'$$, 'm');
--> (answer text, few bool)
--> {(96)} | t

-- Each row may have a width, zone, origin and offset of its own.
SELECT time_bucket(width, '2024-06-05 12:00Z'::timestamptz, zone, origin, shift), count(*)
FROM (VALUES (interval '1 day', 'UTC', NULL::timestamptz, NULL::interval), ('1 week', 'UTC', NULL, NULL), ('1 week', 'Asia/Tokyo', NULL, NULL),
    ('1 week', 'Asia/Tokyo', '2024-01-02Z', NULL), ('1 week', 'Asia/Tokyo', '2024-01-03Z', NULL), ('1 week', 'Asia/Tokyo', '2024-01-03Z', '1 hour'),
    ('1 week', 'Asia/Tokyo', '2024-01-03Z', '2 hours'), ('1 week', NULL, NULL, NULL)) v (width, zone, origin, shift)
GROUP BY 1 ORDER BY 1;
--> (time_bucket timestamptz, count int8)
--> 2024-06-02 15:00:00+00 | 1
--> 2024-06-03 00:00:00+00 | 1
--> 2024-06-04 00:00:00+00 | 1
--> 2024-06-05 00:00:00+00 | 2
--> 2024-06-05 01:00:00+00 | 1
--> 2024-06-05 02:00:00+00 | 1
--> null | 1

-- A condition on the keys of gap filling chooses groups before they are filled; any other one comes after.
CREATE VIEW filled AS
SELECT time_bucket_gapfill('1 day', time, start => '2024-10-27Z', finish => '2024-10-31Z') AS day, device, locf(max(value)) AS value
FROM m WHERE time >= '2024-03-01Z' GROUP BY 1, 2;
SELECT answer, rows_read < 12000 AS few FROM work_of('SELECT count(*), sum(value) FROM filled WHERE device = 3 AND day >= ''2024-10-29Z''', 'm');
--> (answer text, few bool)
--> {"(2,6)"} | t
SELECT count(*), sum(value) FROM filled WHERE device IS NULL AND day >= '2024-10-29Z';
--> (count int8, sum int8)
--> 2 | 12
SELECT d, (SELECT count(*) FROM filled WHERE device = d AND day >= '2024-10-29Z') FROM unnest('{3,99,NULL}'::int[]) d;
--> (d int4, count int8)
--> 3 | 2
--> 99 | 0
--> null | 0
CREATE TABLE wanted AS SELECT 3 AS device, timestamptz '2024-10-30Z' AS day;
--> 1 rows
SELECT answer, rows_read < 12000 AS few FROM work_of('SELECT value FROM filled JOIN wanted USING (device, day)', 'm');
--> (answer text, few bool)
--> {(3)} | t
SELECT count(*) FROM filled JOIN wanted USING (day);
--> (count int8)
--> 20
SELECT count(*) FROM filled WHERE device = 99 OR day = '2024-10-30Z';
--> (count int8)
--> 20
SELECT count(*) FROM (SELECT time_bucket_gapfill(1, value, 0, 9) FROM m GROUP BY 1) f WHERE now() < '2000-01-01';
--> (count int8)
--> 0

-- Equal keys are one group, even if a condition can tell them apart.
SELECT * FROM (SELECT time_bucket_gapfill(1, t, 1, 4), k, interpolate(sum(t)) FROM (VALUES (1, 1.0), (3, 1.00)) v (t, k) GROUP BY 1, 2) f
WHERE scale(k) = 1 ORDER BY 1;
--> (time_bucket_gapfill int4, k numeric, interpolate int8)
--> 1 | 1.0 | 1
--> 2 | 1.0 | 2
--> 3 | 1.0 | 3

-- The range of the last chunk may reach further than a bucket can.
CREATE TABLE edges (at int NOT NULL);
SELECT table_name FROM create_hypertable('edges', 'at', chunk_time_interval => 100000);
--> (table_name name)
--> edges
INSERT INTO edges SELECT -2147483000 + i FROM generate_series(0, 19999) i;
--> 20000 rows
SELECT time_bucket(10, at), count(*) FROM edges GROUP BY 1 ORDER BY 1 LIMIT 1;
--> (time_bucket int4, count int8)
--> -2147483000 | 10
SELECT time_bucket(10, at, 5), count(*) FROM edges GROUP BY 1 ORDER BY 1 DESC LIMIT 1;
--> (time_bucket int4, count int8)
--> -2147463005 | 5
TRUNCATE edges;
INSERT INTO edges SELECT 2147483000 - i FROM generate_series(0, 19999) i;
--> 20000 rows
SELECT time_bucket(10, at), count(*) FROM edges GROUP BY 1 ORDER BY 1 LIMIT 1;
--> (time_bucket int4, count int8)
--> 2147463000 | 9
SELECT time_bucket(10, at, 5), count(*) FROM edges GROUP BY 1 ORDER BY 1 DESC LIMIT 1;
--> (time_bucket int4, count int8)
--> 2147482995 | 6
