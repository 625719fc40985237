-- What queries of continuous aggregates may contain.

CREATE TABLE m (time timestamptz NOT NULL, device text, value float8);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m SELECT time, 'd' || n, n FROM generate_series(timestamptz '2026-01-01', '2026-01-02 23:00', '1 hour') AS time, generate_series(1, 2) AS n;
--> 96 rows
CREATE TABLE devices (device text, kind text);
INSERT INTO devices VALUES ('d1', 'x');
--> 1 rows
CREATE VIEW kinds AS SELECT * FROM devices;

-- Aggregates of every kind, expressions, conditions on rows and groups, and joins to plain tables and views.
CREATE FUNCTION add(float8, float8) RETURNS float8 LANGUAGE sql IMMUTABLE AS 'SELECT $1 + $2';
CREATE AGGREGATE total (float8) (SFUNC = add, STYPE = float8, INITCOND = '0');
CREATE MATERIALIZED VIEW rich WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, m.device || '!' AS name, kind, count(DISTINCT value) AS different, array_agg(value ORDER BY time DESC) FILTER (WHERE time < '2026-01-01 03:00+00') AS early, percentile_cont(0.5) WITHIN GROUP (ORDER BY value) AS median, total(value), sum(value) / count(*) + 1 AS more FROM m LEFT JOIN kinds ON kinds.device = m.device WHERE value < 10 GROUP BY 1, m.device, kind HAVING count(*) > 1;
--> NOTICE | 00000 | refreshing continuous aggregate "rich" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM rich ORDER BY day, name;
--> (day timestamptz, name text, kind text, different int8, early _float8, median float8, total float8, more float8)
--> 2026-01-01 00:00:00+00 | d1! | x | 1 | {1,1,1} | 1 | 24 | 2
--> 2026-01-01 00:00:00+00 | d2! | null | 1 | {2,2,2} | 2 | 48 | 3
--> 2026-01-02 00:00:00+00 | d1! | x | 1 | null | 1 | 24 | 2
--> 2026-01-02 00:00:00+00 | d2! | null | 1 | null | 2 | 48 | 3
CREATE MATERIALIZED VIEW sideways WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, kind, count(*) FROM m, LATERAL (SELECT kind FROM devices WHERE devices.device = m.device) AS of_device GROUP BY 1, 2;
--> NOTICE | 00000 | refreshing continuous aggregate "sideways" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM sideways ORDER BY day;
--> (day timestamptz, kind text, count int8)
--> 2026-01-01 00:00:00+00 | x | 24
--> 2026-01-02 00:00:00+00 | x | 24

-- Functions whose value may change only warn.
CREATE MATERIALIZED VIEW changing WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, count(*) FROM m WHERE time < now() GROUP BY 1 WITH NO DATA;
--> WARNING | 01000 | using non-immutable functions in continuous aggregate view may lead to inconsistent results on rematerialization

-- The hypertable itself has to be named, and grouped by a bucket of its time.
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT device, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | continuous aggregate view must include a valid time bucket function
CREATE TABLE plain (time timestamptz, value int);
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, count(*) FROM plain GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: At least one hypertable should be used in the view definition.
CREATE VIEW seen AS SELECT * FROM m;
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, count(*) FROM seen GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: At least one hypertable should be used in the view definition.
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time, 'UTC', timestamptz '2026-01-01 02:00', interval '1 hour') AS day, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | using offset and origin in a time_bucket function at the same time is not supported

-- Aggregates on aggregates, as deep as one likes, while buckets are made of whole buckets.
CREATE MATERIALIZED VIEW hours WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS hour, sum(value) AS value FROM m GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "hours" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW same_hours WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', hour) AS hour, sum(value) AS value FROM hours GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "same_hours" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW days WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', hour) AS day, sum(value) AS value FROM same_hours GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "days" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW months WITH (timescaledb.continuous) AS SELECT time_bucket('1 month', day) AS month, sum(value) AS value FROM days GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "months" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW years WITH (timescaledb.continuous) AS SELECT time_bucket('1 year', month) AS year, sum(value) AS value FROM months GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "years" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM years;
--> (year timestamptz, value float8)
--> 2026-01-01 00:00:00+00 | 144
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('30 minutes', hour) AS half, sum(value) FROM hours GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with incompatible bucket width
--> detail: Time bucket width of "aggregate_queries.wrong" [00:30:00] should be greater or equal than the time bucket width of "aggregate_queries.hours" [01:00:00].
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('1 month', year) AS month, sum(value) FROM years GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with incompatible bucket width
--> detail: Time bucket width of "aggregate_queries.wrong" [1 mon] should be greater or equal than the time bucket width of "aggregate_queries.years" [1 year].
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('60 days', month) AS days, sum(value) FROM months GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with fixed-width bucket on top of one using variable-width bucket
--> detail: Continuous aggregate with a fixed time bucket width (e.g. 61 days) cannot be created on top of one using variable time bucket width (e.g. 1 month).
CREATE MATERIALIZED VIEW wrong WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', day, "offset" => interval '1 hour') AS day, sum(value) FROM days GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with different bucket offset values
--> detail: Time offset of "aggregate_queries.wrong" [01:00:00] and "aggregate_queries.days" [NULL] should be the same.

-- Each group has an index; chunks are ten times as long as the source's.
CREATE MATERIALIZED VIEW grouped WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS hour, device, value, count(*) FROM m GROUP BY 1, 2, 3 WITH NO DATA;
SELECT substring(indexdef FROM '\(.*') AS columns FROM pg_indexes JOIN timescaledb_information.continuous_aggregates ON tablename = materialization_hypertable_name WHERE view_name = 'grouped' ORDER BY 1;
--> (columns text)
--> (device, hour DESC)
--> (hour DESC)
--> (value, hour DESC)
SELECT time_interval FROM timescaledb_information.dimensions AS d JOIN timescaledb_information.continuous_aggregates ON d.hypertable_name = materialization_hypertable_name WHERE view_name = 'grouped';
--> (time_interval interval)
--> 10 days

-- Where time is a number, the hypertable has to say what time it is.
CREATE TABLE i (at int NOT NULL, value int);
SELECT created FROM create_hypertable('i', 'at', chunk_time_interval => 100);
--> (created bool)
--> t
INSERT INTO i SELECT n, n FROM generate_series(-5, 24) AS n;
--> 30 rows
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, at) AS ten, sum(value) FROM i GROUP BY 1;
--> ERROR | 0A000 | custom time function required on hypertable "i"
--> detail: An integer-based hypertable requires a custom time function to support continuous aggregates.
--> hint: Set a custom time function on the hypertable.
CREATE FUNCTION present() RETURNS int LANGUAGE sql STABLE AS 'SELECT 25';
SELECT set_integer_now_func('i', 'present');
--> (set_integer_now_func void)
--> 
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, at) AS ten, sum(value) FROM i GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "tens" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM tens ORDER BY ten;
--> (ten int4, sum int8)
--> -10 | -15
--> 0 | 45
--> 10 | 145
--> 20 | 110
