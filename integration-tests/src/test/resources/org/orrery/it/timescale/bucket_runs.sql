-- Sealed rows come in runs of one device and one bucket; ranges, buckets and groups take them run by run.
CREATE TABLE runs (time timestamptz NOT NULL, device int, value float8);
SELECT table_name FROM create_hypertable('runs', 'time', chunk_time_interval => interval '1 day');
--> (table_name name)
--> runs
CREATE INDEX ON runs (device, time);
INSERT INTO runs
SELECT timestamptz '2024-01-01 00:00Z' + i * interval '50 seconds', d, (i * d % 97) / 4.0
FROM generate_series(0, 1499) i, generate_series(1, 5) d;
--> 7500 rows
CREATE TABLE expected AS
SELECT to_timestamp(floor(extract(epoch FROM time) / 3600) * 3600) AS hour, device, count(*), sum(value), max(value)
FROM runs WHERE extract(epoch FROM time) BETWEEN 1704072000 AND 1704130000 GROUP BY 1, 2;
--> 85 rows
CHECKPOINT;
SELECT count(*) AS groups, count(*) FILTER (WHERE (e.count, e.sum, e.max) = (r.count, r.sum, r.max)) AS equal
FROM expected e FULL JOIN (
  SELECT time_bucket('1 hour', time) AS hour, device, count(*), sum(value), max(value)
  FROM runs WHERE time BETWEEN '2024-01-01 01:20:00Z' AND '2024-01-01 17:26:40Z' GROUP BY 1, 2) r USING (hour, device);
--> (groups int8, equal int8)
--> 85 | 85
SELECT value FROM runs WHERE device = 3 AND time < '2024-01-01 00:05Z' ORDER BY time;
--> (value float8)
--> 0
--> 0.75
--> 1.5
--> 2.25
--> 3
--> 3.75
SELECT time_bucket('1 hour', t), count(*)
FROM unnest('{-infinity,2024-01-01 00:59Z,2024-01-01 01:00Z,infinity,2024-01-01 01:01Z}'::timestamptz[]) t GROUP BY 1 ORDER BY 1;
--> (time_bucket timestamptz, count int8)
--> -infinity | 1
--> 2024-01-01 00:00:00+00 | 1
--> 2024-01-01 01:00:00+00 | 2
--> infinity | 1
