-- Users' functions over many rows start few scans: results are remembered, and a query runs for a batch of calls.
CREATE TABLE device (id int PRIMARY KEY, name text);
INSERT INTO device SELECT g, 'd' || g FROM generate_series(1, 5000) g;
--> 5000 rows
CREATE FUNCTION work_of(call text, OUT answer bigint, OUT scans bigint) LANGUAGE plpgsql AS $$
DECLARE before bigint := (SELECT seq_scan + idx_scan FROM pg_stat_xact_user_tables WHERE relid = 'device'::regclass);
BEGIN
  EXECUTE format('SELECT sum(%s) FROM generate_series(1, 5000) g', call) INTO answer;
  SELECT seq_scan + idx_scan - before INTO scans FROM pg_stat_xact_user_tables WHERE relid = 'device'::regclass;
END $$;
CREATE FUNCTION is_known(int) RETURNS bool LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT
  AS 'BEGIN RETURN EXISTS (SELECT FROM device WHERE id = $1); END';
SELECT answer, scans < 100 AS few FROM work_of('(is_known(g % 4) AND is_known(g % 5))::int');
--> (answer int8, few bool)
--> 3000 | t

-- On a stalled machine single calls take over from a batch, so there are several tries.
CREATE FUNCTION has_batches(head text, body text, call text) RETURNS bool LANGUAGE plpgsql AS $$
BEGIN
  FOR try IN 1..5 LOOP
    EXECUTE format('CREATE OR REPLACE FUNCTION %s LANGUAGE sql AS %L', head, body || ' -- ' || try);
    IF (SELECT answer = 12502500 AND scans < 1500 FROM work_of(call)) THEN
      RETURN true;
    END IF;
  END LOOP;
  RETURN false;
END $$;
SELECT has_batches('name_of(int) RETURNS text', 'SELECT name FROM device WHERE id = $1', 'substr(name_of(g), 2)::int') AS of_values,
  has_batches('row_of(int) RETURNS device STABLE SECURITY DEFINER', 'SELECT * FROM device WHERE id = $1', '(row_of(g)).id') AS of_rows;
--> (of_values bool, of_rows bool)
--> t | t

-- Calls that are counted are all made.
SET track_functions = 'all';
SELECT scans FROM unnest(ARRAY['is_known(g % 4)::int', 'length(name_of(g))']) call, work_of(call);
--> (scans int8)
--> 5000
--> 5000
RESET track_functions;

-- A view's function is called for the rows that a condition on a window leaves.
CREATE FUNCTION first_only(id int) RETURNS int LANGUAGE plpgsql STABLE AS $$BEGIN ASSERT id <= 100; RETURN -id; END$$;
SELECT sum(negated), sum(place) FROM (
  SELECT *, row_number() OVER (PARTITION BY id % 100 ORDER BY id) AS place FROM (SELECT id, first_only(id) AS negated FROM device) d) s
WHERE place = 1;
--> (sum int8, sum numeric)
--> -5050 | 100

-- Its result still guards the condition behind it.
CREATE FUNCTION is_safe(int) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN $1 % 10 > 0; END';
SELECT count(*), min(shown) FROM (
  SELECT is_safe(id), (SELECT id % 10 FROM device WHERE id = d.id) AS digit, name || '!' AS shown FROM device d) s
WHERE is_safe AND 9 / digit > 2;
--> (count int8, min text)
--> 1500 | d1!

-- The newest rows of a hypertable call a condition's function for a short time only, not for all rows of the newest chunk.
CREATE TABLE reading (at timestamptz NOT NULL, device int);
SELECT created FROM create_hypertable('reading', by_range('at', interval '30 days'));
--> (created bool)
--> t
INSERT INTO reading SELECT to_timestamp(minute * 60), device FROM generate_series(1, 1000) minute, generate_series(1, 100) device;
--> 100000 rows
CHECKPOINT;
CREATE FUNCTION shows(device int, at timestamptz) RETURNS bool LANGUAGE plpgsql STABLE AS 'BEGIN RETURN device % 25 = 3; END';
CREATE FUNCTION showed(device int, at timestamptz) RETURNS bool LANGUAGE plpgsql STABLE
  AS 'BEGIN RETURN device = 3 AND at < to_timestamp(200); END';
CREATE FUNCTION may_show(device int, at timestamptz) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN device % 25 = 3; END';
CREATE FUNCTION calls_of(query text, OUT answer text, OUT few bool) LANGUAGE plpgsql SET track_functions = 'all' AS $$
DECLARE before bigint := (SELECT coalesce(sum(calls), 0) FROM pg_stat_xact_user_functions WHERE funcname LIKE '%show%');
BEGIN
  EXECUTE format('SELECT string_agg(extract(epoch FROM at)::int / 60 || '':'' || device, '' '') FROM (SELECT %s) s (at, device)', query)
    INTO answer;
  SELECT sum(calls) - before < 5000 INTO few FROM pg_stat_xact_user_functions WHERE funcname LIKE '%show%';
END $$;
SELECT answer, few FROM unnest(ARRAY[
  '* FROM reading WHERE shows(device, at) ORDER BY at DESC, device LIMIT 6',
  '* FROM reading WHERE shows(device, at) AND at > to_timestamp(600) ORDER BY at, device DESC LIMIT 2 OFFSET 3',
  'at, 0 FROM reading WHERE shows(device, at) ORDER BY at DESC FETCH FIRST ROW WITH TIES',
  'max(at), 0 FROM reading WHERE shows(device, at)',
  'min(at), extract(epoch FROM max(at))::int FROM reading WHERE shows(device, at) AND at < to_timestamp(50000)',
  '* FROM reading WHERE may_show(device, at) ORDER BY at DESC, device LIMIT 6',
  '* FROM reading WHERE showed(device, at) ORDER BY at DESC LIMIT 6',
  'max(at), 0 FROM reading WHERE showed(device, at)']) query, calls_of(query);
--> (answer text, few bool)
--> 1000:3 1000:28 1000:53 1000:78 999:3 999:28 | t
--> 11:3 12:78 | t
--> 1000:0 1000:0 1000:0 1000:0 | t
--> 1000:0 | t
--> 1:49980 | t
--> 1000:3 1000:28 1000:53 1000:78 999:3 999:28 | t
--> 3:3 2:3 1:3 | f
--> 3:0 | f

-- Later rounds of such a query do not meet the rows that its function has written.
CREATE FUNCTION copies(at timestamptz, device int) RETURNS bool LANGUAGE plpgsql AS $$
BEGIN
  IF device = 1 THEN INSERT INTO reading VALUES (at - interval '90 min', 1); END IF;
  RETURN device = 1;
END $$;
BEGIN;
DELETE FROM reading WHERE at = to_timestamp(60000) AND device = 1;
--> 1 rows
SELECT count(*), count(DISTINCT at) AS times FROM (SELECT at FROM reading WHERE copies(at, device) ORDER BY at DESC LIMIT 200) s;
--> (count int8, times int8)
--> 200 | 200
SELECT count(*) FROM reading;
--> (count int8)
--> 100199
COMMIT;
SELECT count(*) FROM (SELECT at FROM reading WHERE copies(at, device) AND at < to_timestamp(30000) ORDER BY at DESC LIMIT 200) s GROUP BY at
ORDER BY 1 DESC LIMIT 1;
--> (count int8)
--> 1
