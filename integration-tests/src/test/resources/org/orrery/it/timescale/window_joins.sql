-- Windows around events, against a hypertable whose segments are sorted by device.
CREATE TABLE readings (at timestamptz NOT NULL, device int, name text, value int);
SELECT table_name FROM create_hypertable('readings', 'at', chunk_time_interval => interval '1 day');
--> (table_name name)
--> readings
ALTER TABLE readings SET (timescaledb.compress, timescaledb.compress_segmentby = 'device', timescaledb.compress_orderby = 'at');
INSERT INTO readings SELECT timestamptz '2026-01-01' + i * interval '10 s', nullif(d, 0), 'd' || nullif(d, 0), (i * 7 + d) % 100
  FROM generate_series(0, 19) d, generate_series(0, 5999) i;
--> 120000 rows
SELECT count(compress_chunk(c)) FROM show_chunks('readings') c;
--> (count int8)
--> 1
INSERT INTO readings SELECT timestamptz '2026-01-01' + i * interval '30 s', i % 20, 'd' || i % 20, 1 FROM generate_series(0, 1999) i;
--> 2000 rows
DELETE FROM readings WHERE device = 7 AND value < 30;
--> 1900 rows
CREATE TABLE events AS SELECT i AS id, nullif(i % 23, 0)::bigint AS device, 'd' || nullif(i % 23, 0) AS name,
  timestamptz '2026-01-01' + nullif(i * 977 % 6100, 977) * interval '10 s' AS at, (i % 9 - 1) * interval '1 min' AS span
  FROM generate_series(1, 120) i;
--> 120 rows

SELECT count(*), sum(e.id * r.value) FROM events e JOIN readings r ON r.device = e.device AND r.at BETWEEN e.at - e.span AND e.at;
--> (count int8, sum int8)
--> 1898 | 5384829
SELECT count(*), sum(e.id * r.value) FROM events e LEFT JOIN readings r ON r.name = e.name AND r.at > e.at AND r.at < e.at + 20 * e.span;
--> (count int8, sum int8)
--> 34094 | 97554071
SELECT count(*), sum(e.id * r.value) FROM events e JOIN readings r ON r.device = e.device AND r.name = e.name AND r.at BETWEEN e.at - e.span AND e.at AND r.value > 9;
--> (count int8, sum int8)
--> 1681 | 5331688
SELECT count(*), sum(e.id * r.value) FROM events e JOIN readings r ON r.device = e.device AND r.at = e.at;
--> (count int8, sum int8)
--> 100 | 286676
SELECT count(*), sum(e.id * r.value) FROM events e JOIN readings r ON r.device IS NOT DISTINCT FROM e.device AND r.at = e.at;
--> (count int8, sum int8)
--> 105 | 317381
SELECT count(*), sum(e.id * r.value) FROM events e JOIN readings r ON r.at = e.at WHERE e.id % 10 = 1;
--> (count int8, sum int8)
--> 222 | 716887
SELECT count(*), sum(e.id * r.value) FROM events e JOIN readings r ON r.at BETWEEN e.at - e.span AND e.at;
--> (count int8, sum int8)
--> 45986 | 137023518
SELECT count(*), sum(e.id * r.value) FROM events e LEFT JOIN readings r ON r.at BETWEEN e.at - e.span AND e.at WHERE e.id IN (3, 5, 9);
--> (count int8, sum int8)
--> 764 | 173648
SELECT count(*), sum(e.id * r.value) FROM events e JOIN (SELECT device, max(at) AS at, count(*) AS value FROM readings GROUP BY device) r
  ON r.device = e.device AND r.at BETWEEN e.at AND e.at + interval '3 h';
--> (count int8, sum numeric)
--> 19 | 7089200

-- The scan gives the join few rows, and runs once.
CREATE FUNCTION scanned(query text, OUT rows_given numeric, OUT runs int) LANGUAGE plpgsql AS $$
DECLARE
  plan jsonb;
BEGIN
  EXECUTE 'EXPLAIN (ANALYZE, FORMAT JSON) ' || query INTO plan;
  plan := jsonb_path_query_first(plan, 'strict $.** ? (@."Relation Name" == "readings")');
  runs := plan -> 'Actual Loops';
  rows_given := runs * (plan -> 'Actual Rows')::numeric;
END $$;
SELECT rows_given < 20000 AS few FROM scanned($$SELECT r.value FROM events e JOIN readings r
  ON r.device = e.device AND r.at BETWEEN e.at - interval '10 min' AND e.at$$);
--> (few bool)
--> t
SELECT rows_given < 100 AS few FROM scanned($$SELECT r.value FROM events e JOIN readings r
  ON r.device < 5 AND r.device = e.device AND r.at BETWEEN e.at - e.span AND e.at WHERE e.id = 3$$);
--> (few bool)
--> t
SELECT runs FROM scanned($$SELECT r.value FROM events e JOIN readings r ON r.at BETWEEN e.at - interval '1 min' AND e.at$$);
--> (runs int4)
--> 1
SELECT runs FROM scanned($$SELECT r.value FROM readings r JOIN events e ON r.at > e.at - interval '10 s' AND r.at < e.at + interval '1 min'$$);
--> (runs int4)
--> 1
-- Windows that are long, or may be, are looked up one by one.
SELECT runs > 1 AS several FROM scanned('SELECT r.value FROM events e JOIN readings r ON r.at BETWEEN e.at - e.span AND e.at');
--> (several bool)
--> t
SELECT runs > 1 AS several FROM scanned($$SELECT r.value FROM events e JOIN readings r ON r.at BETWEEN e.at + interval '-1 h' AND e.at$$);
--> (several bool)
--> t
SELECT runs > 1 AS several FROM scanned($$SELECT r.value FROM events e JOIN readings r ON r.at BETWEEN e.at AND e.at + interval '1 h'$$);
--> (several bool)
--> t
