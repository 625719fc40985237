-- Chunks are excluded by what comparisons of rounded times say of the time.

CREATE TABLE m (time timestamptz NOT NULL, value int);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-03-20' + i * interval '1 hour', i FROM generate_series(0, 479) AS i;
--> 480 rows
CREATE FUNCTION excluded(relation text, condition text) RETURNS text LANGUAGE plpgsql AS $$
  DECLARE line text; excluded text := '0'; rows int; BEGIN
    FOR line IN EXECUTE 'EXPLAIN SELECT * FROM ' || relation || ' WHERE ' || condition
    LOOP excluded := coalesce(substring(line FROM 'excluded during startup: (\d+)'), excluded); END LOOP; -- no end
    EXECUTE 'SELECT count(*) FROM ' || relation || ' WHERE ' || condition INTO rows; RETURN excluded || ' chunks, ' || rows || ' rows'; END $$;
SELECT excluded('m', $$time_bucket('1 day', time) > '2026-04-05'$$);
--> (excluded text)
--> 16 chunks, 72 rows
SELECT excluded('m', $$time_bucket('1 day', time) = '2026-04-05'$$);
--> (excluded text)
--> 19 chunks, 24 rows
SELECT excluded('m', $$time_bucket('6 hours', time) BETWEEN '2026-03-22' AND '2026-03-22 18:00'$$);
--> (excluded text)
--> 19 chunks, 24 rows
SELECT excluded('m', $$time_bucket('1 month', time) < '2026-04-01'$$);
--> (excluded text)
--> 0 chunks, 288 rows
SELECT excluded('m', $$time_bucket('1 day', time, 'Europe/Berlin') = timestamp '2026-03-29' AT TIME ZONE 'Europe/Berlin'$$);
--> (excluded text)
--> 17 chunks, 23 rows
SELECT excluded('m', $$date_trunc('day', time) = '2026-04-05'$$);
--> (excluded text)
--> 18 chunks, 24 rows
SELECT excluded('m', $$time::date = '2026-04-05'$$);
--> (excluded text)
--> 19 chunks, 24 rows
SELECT excluded('m', $$time::date <= date '2026-03-21'$$);
--> (excluded text)
--> 18 chunks, 48 rows
SELECT excluded('m', $$time_bucket('1 day', time) <= '294246-12-31'$$);
--> (excluded text)
--> 0 chunks, 480 rows

-- The same rows as without: around a change of clocks, in another zone than UTC.
SET TimeZone = 'Europe/Berlin';
CREATE FUNCTION differences(f text) RETURNS int LANGUAGE plpgsql AS $$
  DECLARE op text; t timestamptz; fast int; slow int; different int := 0; BEGIN
    FOREACH op IN ARRAY ARRAY['=', '<=', '>'] LOOP
      FOR t IN SELECT timestamptz '2026-03-27' + i * interval '12 hours' FROM generate_series(0, 10) AS i LOOP
        EXECUTE format('SELECT count(*) FROM m WHERE %s %s %L', f, op, t) INTO fast; -- by chunks
        EXECUTE format('SELECT count(*) FILTER (WHERE %s %s %L) FROM m', f, op, t) INTO slow; -- all
        different := different + (fast <> slow)::int; END LOOP; END LOOP; RETURN different; END $$;
SELECT differences($$time_bucket('1 day', time)$$);
--> (differences int4)
--> 0
SELECT differences($$time_bucket('1 month', time)$$);
--> (differences int4)
--> 0
SELECT differences($$time_bucket('1 day', time, 'America/New_York')$$);
--> (differences int4)
--> 0
SELECT differences($$date_trunc('week', time)$$);
--> (differences int4)
--> 0
SELECT differences($$date_trunc('hour', time)$$);
--> (differences int4)
--> 0
SELECT differences($$time::date$$);
--> (differences int4)
--> 0

CREATE TABLE n (time int NOT NULL);
SELECT created FROM create_hypertable('n', 'time', chunk_time_interval => 10);
--> (created bool)
--> t
INSERT INTO n SELECT generate_series(0, 99);
--> 100 rows
SELECT count(*) FROM n WHERE time_bucket(5, time) = 20;
--> (count int8)
--> 5
SELECT count(*) FROM n WHERE time_bucket(5, time) <= 2147483647;
--> (count int8)
--> 100

-- UUIDs of version 7 are in the order of their times.
CREATE TABLE u (id uuid PRIMARY KEY);
SELECT created FROM create_hypertable('u', by_range('id', interval '1 day'));
--> (created bool)
--> t
INSERT INTO u SELECT to_uuidv7(timestamptz '2026-01-01' + i * interval '1 hour') FROM generate_series(0, 239) AS i;
--> 240 rows
SELECT excluded('u', $$id >= to_uuidv7_boundary('2026-01-09')$$);
--> (excluded text)
--> 8 chunks, 48 rows
SELECT excluded('u', $$id BETWEEN to_uuidv7_boundary('2026-01-02') AND to_uuidv7_boundary('2026-01-03')$$);
--> (excluded text)
--> 9 chunks, 24 rows
SELECT excluded('u', $$id > '00000000-0000-4000-8000-000000000000'$$);
--> (excluded text)
--> 0 chunks, 240 rows
SELECT excluded('u', $$id = '00000000-0000-4000-8000-000000000000'$$);
--> (excluded text)
--> 11 chunks, 0 rows
SELECT excluded('u', $$time_bucket('1 day', id) = '2026-01-03 00:00+00'$$);
--> (excluded text)
--> 10 chunks, 24 rows
SELECT count(*) FROM u AS a JOIN u AS b USING (id);
--> (count int8)
--> 240

-- Days whose midnight comes twice, and infinite times.
CREATE TABLE h (time timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.chunk_interval = '1 hour');
--> NOTICE | 00000 | using column "time" as partitioning column | Use "timescaledb.partition_column" to specify a different column to use as partitioning column.
INSERT INTO h SELECT timestamptz '2025-11-02 03:00+00' + i * interval '30 minutes' FROM generate_series(0, 5) AS i;
--> 6 rows
INSERT INTO h VALUES ('2010-11-07 02:29+00'), ('2010-11-07 02:30:30+00'), ('2010-11-07 03:15+00'), ('2010-11-07 04:00+00');
--> 4 rows
SELECT count(*) FROM h WHERE date_trunc('day', time, 'America/Havana') = '2025-11-02 05:00+00';
--> (count int8)
--> 4
SET TimeZone = 'America/Havana';
SELECT count(*) FROM h WHERE time::date = '2025-11-02';
--> (count int8)
--> 4
SELECT count(*) FROM h WHERE date_trunc('day', time) >= '2025-11-02';
--> (count int8)
--> 4
SET TimeZone = 'America/St_Johns';
SELECT count(*) FROM h WHERE time::date = '2010-11-07';
--> (count int8)
--> 2
SELECT count(*) FROM h WHERE time::date = '2010-11-06';
--> (count int8)
--> 2
RESET TimeZone;
CREATE TABLE endless (time timestamp);
CREATE INDEX ON endless (time);
INSERT INTO endless SELECT timestamp '2026-01-01' + i * interval '1 day' FROM generate_series(1, 2000) AS i;
--> 2000 rows
INSERT INTO endless VALUES ('infinity'), ('-infinity');
--> 2 rows
SELECT count(*) FROM endless WHERE time::date = 'infinity';
--> (count int8)
--> 1
SELECT count(*) FROM endless WHERE time::date = '-infinity';
--> (count int8)
--> 1
SELECT count(*) FROM endless WHERE date_trunc('day', time) <= '-infinity';
--> (count int8)
--> 1

-- The last date and the last time as limits.
SELECT count(*) FROM m WHERE time::date <= (SELECT date '5874897-12-31');
--> (count int8)
--> 480
PREPARE until (date, timestamptz) AS SELECT count(*) FROM m WHERE time::date <= $1 AND time_bucket('1 year', time) <= $2;
EXECUTE until ('5874897-12-31', '294246-12-31');
--> (count int8)
--> 480
