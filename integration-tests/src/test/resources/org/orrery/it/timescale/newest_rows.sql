-- The newest rows of each series and the newest groups are the same however they are found.

CREATE TABLE readings (time timestamptz NOT NULL, device text, site int, value int);
SELECT created FROM create_hypertable('readings', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
CREATE INDEX ON readings (device, time DESC);
CREATE TABLE devices (device text, site int);
INSERT INTO devices SELECT nullif('d' || g % 20, 'd10'), nullif(g % 7, 3) FROM generate_series(0, 139) g;
--> 140 rows
INSERT INTO readings SELECT timestamptz '2026-01-01Z' + g / 20 * interval '2 minutes', nullif('d' || g % 20, 'd10'), nullif(g % 7, 3), g FROM generate_series(0, 29999) g;
--> 30000 rows

-- What differs when times and groups are computed, so that every row is looked at.
CREATE FUNCTION differences() RETURNS TABLE (what text, missing bigint) LANGUAGE sql AS $$
  SELECT 'distinct on', count(*) FROM ((SELECT device, site, max(time + interval '0') FROM readings GROUP BY 1, 2) EXCEPT (SELECT DISTINCT ON (device, site) device, site, time FROM readings ORDER BY device, site, time DESC)) a HAVING count(*) > 0
  UNION ALL SELECT 'last', count(*) FROM ((SELECT device, site, max(value + 0) FROM readings GROUP BY 1, 2) EXCEPT (SELECT device, site, last(value, value) FROM readings GROUP BY 1, 2)) b HAVING count(*) > 0
  UNION ALL SELECT 'distinct on before noon', count(*) FROM ((SELECT device, max(time + interval '0') FROM readings WHERE time < '2026-01-01 12:00Z' GROUP BY 1) EXCEPT (SELECT DISTINCT ON (device) device, time FROM readings WHERE time < '2026-01-01 12:00Z' ORDER BY device, time DESC)) b HAVING count(*) > 0
  UNION ALL SELECT 'distinct on after noon of a site', count(*) FROM ((SELECT device, max(time + interval '0') FROM readings WHERE time > '2026-01-01 12:00Z' AND site = 2 GROUP BY 1) EXCEPT (SELECT DISTINCT ON (device) device, time FROM readings WHERE time > '2026-01-01 12:00Z' AND site = 2 ORDER BY device, time DESC)) b HAVING count(*) > 0
  UNION ALL SELECT 'min', count(*) FROM ((SELECT device, min(time + interval '0') FROM readings GROUP BY 1) EXCEPT (SELECT device, min(time) FROM readings GROUP BY 1)) c HAVING count(*) > 0
  UNION ALL SELECT 'lateral', count(*) FROM ((SELECT device, site, max(time + interval '0') FROM readings WHERE device IS NOT NULL AND site IS NOT NULL GROUP BY 1, 2) EXCEPT (SELECT d.device, d.site, r.time FROM devices d, LATERAL (SELECT time FROM readings r WHERE r.device = d.device AND r.site = d.site ORDER BY time DESC LIMIT 1) r)) d HAVING count(*) > 0
  UNION ALL SELECT 'newest hours', count(*) FROM ((SELECT * FROM (SELECT time_bucket('1 hour', time) AS hour, count(*), sum(value) FROM readings GROUP BY 1 OFFSET 0) x ORDER BY hour DESC LIMIT 5) EXCEPT (SELECT time_bucket('1 hour', time) AS hour, count(*), sum(value) FROM readings GROUP BY 1 ORDER BY hour DESC LIMIT 5)) e HAVING count(*) > 0
  UNION ALL SELECT 'oldest minutes of sites', count(*) FROM ((SELECT * FROM (SELECT date_trunc('minute', time) AS minute, site, max(value) FROM readings WHERE time > '2026-01-01 03:00Z' AND device <> 'd7' GROUP BY 1, 2 OFFSET 0) x ORDER BY minute, site LIMIT 9) EXCEPT (SELECT date_trunc('minute', time) AS minute, site, max(value) FROM readings WHERE time > '2026-01-01 03:00Z' AND device <> 'd7' GROUP BY 1, 2 ORDER BY minute, site LIMIT 9)) f HAVING count(*) > 0
  UNION ALL SELECT 'having', count(*) FROM ((SELECT * FROM (SELECT date_trunc('hour', time) AS hour, sum(value) FROM readings GROUP BY 1 HAVING sum(value) % 7 = 0 OFFSET 0) x ORDER BY hour DESC LIMIT 3) EXCEPT (SELECT date_trunc('hour', time) AS hour, sum(value) FROM readings GROUP BY 1 HAVING sum(value) % 7 = 0 ORDER BY hour DESC LIMIT 3)) g HAVING count(*) > 0
$$;

SELECT * FROM differences();
--> (what text, missing int8)
CHECKPOINT;
SELECT * FROM differences();
--> (what text, missing int8)
-- Some of the newest rows go, others come late, and some change.
DELETE FROM readings WHERE value > 29900 AND device IN ('d1', 'd2');
--> 10 rows
INSERT INTO readings VALUES ('2026-01-02 12:30Z', 'd4', 4, -1), ('2026-01-09Z', 'd5', 5, 40000), ('2026-01-01Z', 'd6', 6, -5);
--> 3 rows
UPDATE readings SET value = value + 10000 WHERE value > 29800 AND site = 1;
--> 26 rows
SELECT * FROM differences();
--> (what text, missing int8)
BEGIN;
DELETE FROM readings WHERE value > 29000 AND site = 2;
--> 141 rows
SELECT * FROM differences();
--> (what text, missing int8)
ROLLBACK;
SELECT * FROM differences();
--> (what text, missing int8)
ALTER TABLE readings SET (timescaledb.enable_columnstore, timescaledb.segmentby = 'device');
SELECT count(compress_chunk(c)) FROM show_chunks('readings') c;
--> (count int8)
--> 4
DELETE FROM readings WHERE value > 29000 AND site = 2;
--> 141 rows
SELECT * FROM differences();
--> (what text, missing int8)

DROP FUNCTION differences;
DROP TABLE readings, devices;

-- Blocks whose names all have better rows are passed over; one key that has none keeps its block.
CREATE TABLE rounds (at int NOT NULL, device int, name text, n int);
SELECT table_name FROM create_hypertable('rounds', 'at', chunk_time_interval => 10000);
--> (table_name name)
--> rounds
INSERT INTO rounds SELECT 10000 * c + g, device, 'd' || device, g FROM generate_series(0, 3) c, generate_series(0, 7999) g,
  LATERAL (SELECT CASE WHEN g = 4000 THEN (ARRAY[20, NULL, 30, -1])[c + 1] ELSE g % 20 + (c = 2 AND g % 20 = 19)::int * 12 END AS device) d;
--> 32000 rows
ALTER TABLE rounds SET (timescaledb.compress, timescaledb.compress_segmentby = '', timescaledb.compress_orderby = 'at');
SELECT count(compress_chunk(c)) FROM show_chunks('rounds') c;
--> (count int8)
--> 4
DELETE FROM rounds WHERE device = 5 AND at > 33000;
--> 250 rows
SELECT count(*), sum(at) FROM (SELECT DISTINCT ON (device) at FROM rounds ORDER BY device, at DESC) r
  UNION ALL SELECT count(*), sum(at) FROM (SELECT DISTINCT ON (name) at FROM rounds ORDER BY name, at DESC) r
  UNION ALL SELECT count(*), sum(at) FROM (SELECT max(at + 0) AS at FROM rounds GROUP BY device) r;
--> (count int8, sum int8)
--> 25 | 858789
--> 25 | 858789
--> 25 | 858789
SELECT count(*), sum(at) FROM (SELECT DISTINCT ON (device) at FROM rounds ORDER BY device, at) r
  UNION ALL SELECT count(*), sum(at) FROM (SELECT DISTINCT ON (name) at FROM rounds ORDER BY name, at) r
  UNION ALL SELECT count(*), sum(at) FROM (SELECT min(at + 0) AS at FROM rounds GROUP BY device) r;
--> (count int8, sum int8)
--> 25 | 96209
--> 25 | 96209
--> 25 | 96209
