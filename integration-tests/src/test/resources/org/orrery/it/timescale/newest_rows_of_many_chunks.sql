-- The newest row of each series is found in whichever chunk the series has stopped.

CREATE TABLE readings (time int NOT NULL, device int, site int, value int);
SELECT created FROM create_hypertable('readings', 'time', 'site', 2, chunk_time_interval => 100);
--> (created bool)
--> t
CREATE INDEX ON readings (device, time DESC);
-- Devices 1 to 9 stop early, device 10 begins late, and every device changes its site now and then.
INSERT INTO readings SELECT t, d, (t / 70 + d) % 3, t * d FROM generate_series(0, 999) t, generate_series(1, 30) d WHERE d > 10 OR (d < 10 AND t < d * 95) OR (d = 10 AND t > 800);
--> 24474 rows
CHECKPOINT;
-- More devices than one batch has rows: the stopped ones are asked for last.
CREATE TABLE devices (place int, device int);
INSERT INTO devices SELECT g, CASE WHEN g <= 1500 THEN 11 + g % 20 WHEN g < 1540 THEN g - 1500 END FROM generate_series(1, 1540) g;
--> 1540 rows

-- What differs from looking at every row.
CREATE FUNCTION differences() RETURNS TABLE (what text, device int) LANGUAGE sql AS $$
  WITH ends AS (SELECT device, min(time + 0) AS oldest, max(time + 0) AS newest, max(time + 0) FILTER (WHERE time < 450) AS early FROM readings GROUP BY 1)
  SELECT 'lateral', d.device FROM devices d LEFT JOIN ends e USING (device) LEFT JOIN LATERAL (SELECT time FROM readings r WHERE r.device = d.device ORDER BY time DESC LIMIT 1) r ON true WHERE r.time IS DISTINCT FROM e.newest
  UNION ALL SELECT 'lateral, oldest', d.device FROM devices d LEFT JOIN ends e USING (device) LEFT JOIN LATERAL (SELECT time FROM readings r WHERE r.device = d.device ORDER BY time LIMIT 1) r ON true WHERE r.time IS DISTINCT FROM e.oldest
  UNION ALL SELECT 'lateral, early', d.device FROM devices d LEFT JOIN ends e USING (device) LEFT JOIN LATERAL (SELECT value FROM readings r WHERE r.device = d.device AND time < 450 ORDER BY time DESC LIMIT 1) r ON true WHERE r.value IS DISTINCT FROM e.early * d.device
  UNION ALL SELECT 'lateral, by value', d.device FROM devices d LEFT JOIN ends e USING (device) LEFT JOIN LATERAL (SELECT time FROM readings r WHERE r.device = d.device ORDER BY value DESC NULLS LAST LIMIT 1) r ON true WHERE r.time IS DISTINCT FROM e.newest
  UNION ALL SELECT 'distinct on', device FROM ends e FULL JOIN (SELECT DISTINCT ON (device) device, time FROM readings ORDER BY device, time DESC) r USING (device) WHERE r.time IS DISTINCT FROM e.newest
  UNION ALL SELECT 'last', device FROM ends e FULL JOIN (SELECT device, last(value, time) FROM readings GROUP BY 1) r USING (device) WHERE r.last IS DISTINCT FROM e.newest * device
  UNION ALL SELECT 'join', device FROM ends e FULL JOIN (SELECT r.* FROM readings r JOIN (SELECT device, max(time) AS time FROM readings GROUP BY 1) m USING (device, time)) r USING (device) WHERE r.time IS DISTINCT FROM e.newest
$$;

SELECT * FROM differences();
--> (what text, device int4)
SELECT * FROM differences();
--> (what text, device int4)
DELETE FROM readings WHERE device = 20 AND time > 333;
--> 666 rows
SELECT * FROM differences();
--> (what text, device int4)
BEGIN;
DELETE FROM readings WHERE device = 21 AND time > 99;
--> 900 rows
INSERT INTO readings VALUES (500, 1, 0, 500);
--> 1 rows
SELECT * FROM differences();
--> (what text, device int4)
ROLLBACK;
INSERT INTO readings VALUES (1200, 2, 0, 2400), (5, 31, 1, 155);
--> 2 rows
SELECT * FROM differences();
--> (what text, device int4)
SELECT count(*) FROM drop_chunks('readings', older_than => 300);
--> (count int8)
--> 6
SELECT * FROM differences();
--> (what text, device int4)

DROP FUNCTION differences;
DROP TABLE readings, devices;
