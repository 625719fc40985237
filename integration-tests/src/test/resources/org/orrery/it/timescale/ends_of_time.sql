-- The oldest and newest rows of a hypertable, also through joins, come from its first and last chunks.
CREATE TABLE power (at timestamptz NOT NULL, meter int NOT NULL, kw int);
SELECT table_name FROM create_hypertable('power', 'at', 'meter', 2, chunk_time_interval => interval '1 day');
--> (table_name name)
--> power
INSERT INTO power SELECT timestamptz '2026-01-01Z' + g / 10 * interval '10 minutes', g % 10, g FROM generate_series(0, 11999) g WHERE g % 10 <> 3 OR g < 3000;
--> 11100 rows
CREATE INDEX ON power (meter, at DESC);
CREATE TABLE meters (id int PRIMARY KEY, name text);
INSERT INTO meters SELECT g, 'm' || g FROM generate_series(1, 11) g;
--> 11 rows
CREATE TABLE notes (kw int PRIMARY KEY, note text);
INSERT INTO notes SELECT g * 3, 'n' || g FROM generate_series(1, 3900) g;
--> 3900 rows
DELETE FROM power WHERE at >= '2026-01-09Z' OR at < '2026-01-01 05:00Z';
--> 732 rows
SELECT min(at), max(at) FROM power;
--> (min timestamptz, max timestamptz)
--> 2026-01-01 05:00:00+00 | 2026-01-08 23:50:00+00
SELECT max(at), min(at) FROM power WHERE kw BETWEEN 2500 AND 7000;
--> (max timestamptz, min timestamptz)
--> 2026-01-05 20:40:00+00 | 2026-01-02 17:40:00+00
SELECT max(at), min(at) FROM power WHERE kw > 50000;
--> (max timestamptz, min timestamptz)
--> null | null
SELECT max(at) FROM power WHERE kw % 10 = 3;
--> (max timestamptz)
--> 2026-01-03 01:50:00+00
SELECT p.at, name FROM power p JOIN meters m ON m.id = p.meter ORDER BY p.at DESC, name LIMIT 3;
--> (at timestamptz, name text)
--> 2026-01-08 23:50:00+00 | m1
--> 2026-01-08 23:50:00+00 | m2
--> 2026-01-08 23:50:00+00 | m4
SELECT p.at, kw FROM power p JOIN meters m ON m.id = p.meter WHERE name = 'm3' ORDER BY p.at DESC LIMIT 2;
--> (at timestamptz, kw int4)
--> 2026-01-03 01:50:00+00 | 2993
--> 2026-01-03 01:40:00+00 | 2983
SELECT p.at, name FROM power p RIGHT JOIN meters m ON m.id = p.meter ORDER BY p.at DESC, name LIMIT 3;
--> (at timestamptz, name text)
--> null | m10
--> null | m11
--> 2026-01-08 23:50:00+00 | m1
SELECT p.at, note FROM power p JOIN notes USING (kw) ORDER BY p.at, note LIMIT 3;
--> (at timestamptz, note text)
--> 2026-01-01 05:00:00+00 | n100
--> 2026-01-01 05:00:00+00 | n101
--> 2026-01-01 05:00:00+00 | n102
SELECT p.at, note FROM power p LEFT JOIN notes USING (kw) ORDER BY p.at DESC, kw DESC LIMIT 3;
--> (at timestamptz, note text)
--> 2026-01-08 23:50:00+00 | null
--> 2026-01-08 23:50:00+00 | null
--> 2026-01-08 23:50:00+00 | n3839
WITH newest AS (SELECT max(at) AS at FROM power) SELECT count(*) FROM power p, newest n WHERE p.at > n.at - interval '1 hour';
--> (count int8)
--> 54
SELECT count(*), sum(kw) FROM power WHERE at BETWEEN '2026-01-02Z' AND '2026-01-02 03:00Z' OR at BETWEEN '2026-01-02 02:00Z' AND '2026-01-02 04:00Z' OR at = '2026-01-07Z';
--> (count int8, sum int8)
--> 259 | 468927
SELECT id FROM meters m WHERE id IN (2, 3, 11) AND NOT EXISTS (SELECT FROM power p WHERE p.meter = m.id AND at > '2026-01-05Z') ORDER BY 1;
--> (id int4)
--> 3
--> 11

-- A change whose bucket would begin before the first time does not stop later refreshes.
CREATE TABLE earliest (at timestamptz NOT NULL);
SELECT created FROM create_hypertable('earliest', 'at');
--> (created bool)
--> t
INSERT INTO earliest VALUES ('2024-01-15Z');
--> 1 rows
CREATE MATERIALIZED VIEW earliest_months WITH (timescaledb.continuous) AS SELECT time_bucket('1 month', at) AS month, count(*) FROM earliest GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "earliest_months" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
INSERT INTO earliest VALUES ('4714-11-24 00:00Z BC'), ('2024-01-16Z');
--> 2 rows
DELETE FROM earliest WHERE at < '2000-01-01Z';
--> 1 rows
CALL refresh_continuous_aggregate('earliest_months', NULL, NULL);
CALL refresh_continuous_aggregate('earliest_months', '4714-11-24 00:00Z BC', NULL);
--> NOTICE | 00000 | continuous aggregate "earliest_months" is already up-to-date
SELECT * FROM earliest_months;
--> (month timestamptz, count int8)
--> 2024-01-01 00:00:00+00 | 2

-- A refresh leaves out a bucket that would begin below the least value of the type.
CREATE TABLE lowest (n smallint NOT NULL);
SELECT created FROM create_hypertable('lowest', 'n', chunk_time_interval => 1000);
--> (created bool)
--> t
CREATE FUNCTION lowest_now() RETURNS smallint STABLE LANGUAGE sql AS 'SELECT 0::smallint';
DO $$ BEGIN PERFORM set_integer_now_func('lowest', 'lowest_now'); END $$;
INSERT INTO lowest VALUES (-32768), (-32700);
--> 2 rows
CREATE MATERIALIZED VIEW by_hundred WITH (timescaledb.continuous) AS SELECT time_bucket(100::smallint, n) AS b, count(*) FROM lowest GROUP BY 1 WITH NO DATA;
CREATE MATERIALIZED VIEW by_sixty_four WITH (timescaledb.continuous) AS SELECT time_bucket(64::smallint, n) AS b, count(*) FROM lowest GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('by_hundred', -32768, 0);
CALL refresh_continuous_aggregate('by_sixty_four', NULL, NULL);
SELECT * FROM by_hundred UNION ALL SELECT * FROM by_sixty_four ORDER BY b;
--> (b int2, count int8)
--> -32768 | 1
--> -32704 | 1
--> -32700 | 1
DELETE FROM lowest WHERE n = -32768;
--> 1 rows
CREATE MATERIALIZED VIEW shifted_down WITH (timescaledb.continuous) AS SELECT time_bucket(20::smallint, n, (-19)::smallint) AS b, count(*) FROM lowest GROUP BY 1 WITH NO DATA;
CREATE MATERIALIZED VIEW shifted_up WITH (timescaledb.continuous) AS SELECT time_bucket(20::smallint, n, 59::smallint) AS b, count(*) FROM lowest GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('shifted_down', NULL, NULL);
CALL refresh_continuous_aggregate('shifted_up', NULL, NULL);
SELECT * FROM shifted_down UNION ALL SELECT * FROM shifted_up ORDER BY b;
--> (b int2, count int8)
--> -32719 | 1
--> -32701 | 1
