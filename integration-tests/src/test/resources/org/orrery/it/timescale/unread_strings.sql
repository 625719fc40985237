-- Each query reads 100 blocks. It decodes the documents only while storage lacks what it wants of them.
CREATE TABLE events (time int NOT NULL, device int, doc jsonb);
SELECT created FROM create_hypertable('events', by_range('time', 51200));
--> (created bool)
--> t
INSERT INTO events SELECT g, g % 50, jsonb_build_object('id', md5(g::text), 'n', g % 1000, 'site', 'site' || g % 7) FROM generate_series(0, 102399) g;
--> 102400 rows
CREATE TABLE devices AS SELECT g AS device, g % 4 AS plant FROM generate_series(0, 49) g;
--> 50 rows
CHECKPOINT;
SET max_parallel_workers_per_gather = 0;
CREATE FUNCTION columns_decoded(query text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE
  plan jsonb;
BEGIN
  EXECUTE 'EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ' || query INTO plan;
  RETURN (plan #>> '{0,Plan,Shared Hit Blocks}')::int / 100.0;
END $$;

SELECT columns_decoded($$SELECT avg((doc ->> 'n')::int) FROM events$$);
--> (columns_decoded int4)
--> 1
SELECT columns_decoded($$SELECT max((doc ->> 'n')::int * 2) FROM events WHERE time > 5$$);
--> (columns_decoded int4)
--> 0
SELECT columns_decoded($$SELECT count(*) FROM events WHERE (doc ->> 'n')::int > (SELECT max(device) FROM devices)$$);
--> (columns_decoded int4)
--> 0
SELECT columns_decoded($$SELECT count(*) FROM events WHERE doc ->> 'site' = 'site1'$$);
--> (columns_decoded int4)
--> 1
SELECT columns_decoded($$SELECT count(*) FROM events WHERE doc ->> 'site' IN ('site2', 'site3')$$);
--> (columns_decoded int4)
--> 0
-- These need the device or the time.
SELECT columns_decoded($$SELECT plant, avg((doc ->> 'n')::int) FROM events JOIN devices USING (device) GROUP BY 1$$);
--> (columns_decoded int4)
--> 1
SELECT columns_decoded($$SELECT (doc ->> 'n')::int - lag((doc ->> 'n')::int) OVER (ORDER BY time) FROM events$$);
--> (columns_decoded int4)
--> 1
SELECT columns_decoded($$SELECT lag(time) OVER (ORDER BY time) FROM events WHERE doc ->> 'site' = 'site4'$$);
--> (columns_decoded int4)
--> 1
-- Long results are not kept.
SELECT columns_decoded($$SELECT doc - 'n' FROM events$$) FROM generate_series(1, 2);
--> (columns_decoded int4)
--> 1
--> 1
