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
