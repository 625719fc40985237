-- Real-time aggregates show every row once, whatever is stored of them.

-- A refresh reads what the aggregate below shows, not only what it has stored.
CREATE TABLE visit (t timestamptz NOT NULL, n int);
SELECT count(*) FROM create_hypertable('visit', 't');
--> (count int8)
--> 1
INSERT INTO visit VALUES ('2026-01-01 01:00Z', 1), ('2026-01-02 02:00Z', 2), ('2026-01-03 03:00Z', 4), ('2026-02-03 03:00Z', 8);
--> 4 rows
CREATE MATERIALIZED VIEW visit_day WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', t) AS t, sum(n) AS n FROM visit GROUP BY 1 WITH NO DATA;
CREATE MATERIALIZED VIEW visit_month WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 month', t) AS t, sum(n) AS n FROM visit_day GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('visit_day', NULL, '2026-01-02Z');
CALL refresh_continuous_aggregate('visit_month', NULL, '2026-03-01Z');
SELECT * FROM visit_month ORDER BY 1;
--> (t timestamptz, n numeric)
--> 2026-01-01 00:00:00+00 | 7
--> 2026-02-01 00:00:00+00 | 8

-- Rows that were only ever shown live are deleted: both refreshes take them away.
DELETE FROM visit WHERE t > '2026-01-03Z';
--> 2 rows
CALL refresh_continuous_aggregate('visit_day', NULL, '2026-03-01Z');
CALL refresh_continuous_aggregate('visit_month', NULL, '2026-03-01Z');
SELECT * FROM visit_month ORDER BY 1;
--> (t timestamptz, n numeric)
--> 2026-01-01 00:00:00+00 | 3

-- The newest stored chunks are dropped: their buckets are read live, and stored again by the next refresh.
CREATE TABLE step (at timestamptz NOT NULL, n int);
SELECT count(*) FROM create_hypertable('step', 'at', chunk_time_interval => interval '1 day');
--> (count int8)
--> 1
INSERT INTO step SELECT '2025-01-01Z'::timestamptz + i * interval '1 day', 10 FROM generate_series(0, 39) i;
--> 40 rows
CREATE MATERIALIZED VIEW step_day WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', at) d, sum(n) n FROM step GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "step_day" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT count(*) FROM drop_chunks('step_day', newer_than => '2025-01-15Z'::timestamptz);
--> (count int8)
--> 2
SELECT count(*), sum(n) FROM step_day;
--> (count int8, sum numeric)
--> 40 | 400
INSERT INTO step VALUES ('2025-03-01Z', 1);
--> 1 rows
CALL refresh_continuous_aggregate('step_day', NULL, NULL);
SELECT count(*), sum(n) FROM step_day;
--> (count int8, sum numeric)
--> 41 | 401

-- Buckets at both ends of a small type.
CREATE TABLE turn (n smallint NOT NULL, v int);
SELECT count(*) FROM create_hypertable('turn', 'n', chunk_time_interval => 1000);
--> (count int8)
--> 1
CREATE FUNCTION turn_now() RETURNS smallint LANGUAGE sql STABLE AS 'SELECT 32767::smallint';
SELECT set_integer_now_func('turn', 'turn_now');
--> (set_integer_now_func void)
--> 
INSERT INTO turn VALUES (-32700, 7), (1, 1), (32760, 2), (32767, 3);
--> 4 rows
CREATE MATERIALIZED VIEW turn_100 WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket(100::smallint, n) b, sum(v) v FROM turn GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('turn_100', -32750, 100);
SELECT * FROM turn_100 ORDER BY b;
--> (b int2, v int8)
--> -32700 | 7
--> 0 | 1
--> 32700 | 5
CALL refresh_continuous_aggregate('turn_100', -32768, 32767, options => '{"buckets_per_batch": 200}');
SELECT * FROM turn_100 ORDER BY b;
--> (b int2, v int8)
--> -32700 | 7
--> 0 | 1
--> 32700 | 5
ALTER MATERIALIZED VIEW turn_100 SET (timescaledb.materialized_only = true);
UPDATE turn SET v = v + 1;
--> 4 rows
CALL refresh_continuous_aggregate('turn_100', NULL, NULL);
SELECT * FROM turn_100 ORDER BY b;
--> (b int2, v int8)
--> -32700 | 8
--> 0 | 2
--> 32700 | 7

-- ALTER TABLE renames an aggregate and its columns.
ALTER TABLE step_day RENAME TO daily_steps;
ALTER TABLE daily_steps RENAME COLUMN n TO steps;
SELECT sum(steps) FROM daily_steps;
--> (sum numeric)
--> 401

-- The newest row was stored above only, and is deleted: refreshes without an end reach it.
INSERT INTO visit VALUES ('2026-06-01Z', 16);
--> 1 rows
CALL refresh_continuous_aggregate('visit_month', NULL, '2026-08-01Z');
DELETE FROM visit WHERE n = 16;
--> 1 rows
CALL refresh_continuous_aggregate('visit_day', NULL, NULL);
CALL refresh_continuous_aggregate('visit_month', NULL, NULL);
SELECT * FROM visit_month ORDER BY 1;
--> (t timestamptz, n numeric)
--> 2026-01-01 00:00:00+00 | 3

-- An upper aggregate loses a row that it took from live rows which the lower watermark has passed since.
CREATE TABLE passed (at timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.columnstore = false);
INSERT INTO passed VALUES ('2026-01-01'), ('2026-03-01');
--> 2 rows
CREATE MATERIALIZED VIEW passed_hours WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 hour', at) AS b, count(*) AS n FROM passed GROUP BY 1 WITH NO DATA;
CREATE MATERIALIZED VIEW passed_days WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', b) AS b, sum(n) AS n FROM passed_hours GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('passed_days', '2026-01-01', '2026-02-01');
CALL refresh_continuous_aggregate('passed_hours', '2026-02-01', NULL);
DELETE FROM passed WHERE at = '2026-01-01';
--> 1 rows
CALL refresh_continuous_aggregate('passed_hours', NULL, NULL);
CALL refresh_continuous_aggregate('passed_days', NULL, NULL);
SELECT * FROM passed_days ORDER BY b;
--> (b timestamptz, n numeric)
--> 2026-03-01 00:00:00+00 | 1

-- It also loses such a row when the lower aggregate has stopped showing live rows.
INSERT INTO passed VALUES ('2026-04-01');
--> 1 rows
CALL refresh_continuous_aggregate('passed_days', NULL, '2026-05-01');
ALTER MATERIALIZED VIEW passed_hours SET (timescaledb.materialized_only);
DELETE FROM passed WHERE at = '2026-04-01';
--> 1 rows
CALL refresh_continuous_aggregate('passed_hours', NULL, '2026-05-01');
CALL refresh_continuous_aggregate('passed_days', NULL, NULL);
SELECT * FROM passed_days ORDER BY b;
--> (b timestamptz, n numeric)
--> 2026-03-01 00:00:00+00 | 1
