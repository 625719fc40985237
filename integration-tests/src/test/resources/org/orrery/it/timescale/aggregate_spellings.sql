-- The bucket of a continuous aggregate is recognized however it is spelled, and its parts may move.

CREATE TABLE c (t timestamptz NOT NULL, dev int, v int);
SELECT count(*) FROM create_hypertable('c', 't');
--> (count int8)
--> 1
INSERT INTO c VALUES ('2020-01-01 01:00Z', 1, 1), ('2020-01-02 01:00Z', 1, 2);
--> 2 rows
CREATE TABLE d (id int PRIMARY KEY, name text);
INSERT INTO d VALUES (1, 'one');
--> 1 rows
CREATE MATERIALIZED VIEW qualified WITH (timescaledb.continuous) AS SELECT time_bucket(interval '1 day', t) b, sum(v) FROM c GROUP BY time_bucket('1 day', c.t);
--> NOTICE | 00000 | refreshing continuous aggregate "qualified" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM qualified ORDER BY 1;
--> (b timestamptz, sum int8)
--> 2020-01-01 00:00:00+00 | 1
--> 2020-01-02 00:00:00+00 | 2
CREATE MATERIALIZED VIEW starred WITH (timescaledb.continuous) AS SELECT d.*, time_bucket('1 day', t) b, sum(v) FROM c JOIN d ON id = dev GROUP BY (3, id);
--> NOTICE | 00000 | refreshing continuous aggregate "starred" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM starred ORDER BY b;
--> (id int4, name text, b timestamptz, sum int8)
--> 1 | one | 2020-01-01 00:00:00+00 | 1
--> 1 | one | 2020-01-02 00:00:00+00 | 2
SELECT _timescaledb_functions.cagg_get_grouping_columns('starred');
--> (cagg_get_grouping_columns _text)
--> {b,id}

DO $$ BEGIN EXECUTE (SELECT format('ALTER TABLE %I.%I RENAME TO kept', materialization_hypertable_schema, materialization_hypertable_name) FROM timescaledb_information.continuous_aggregates WHERE view_name = 'qualified'); EXECUTE format('ALTER TABLE _timescaledb_internal.kept SET SCHEMA %I', current_schema); END $$;
UPDATE c SET v = v * 10;
--> 2 rows
CALL refresh_continuous_aggregate('qualified', NULL, NULL);
ALTER MATERIALIZED VIEW qualified SET (timescaledb.materialized_only = false);
SELECT * FROM qualified ORDER BY 1;
--> (b timestamptz, sum int8)
--> 2020-01-01 00:00:00+00 | 10
--> 2020-01-02 00:00:00+00 | 20
SELECT _timescaledb_functions.cagg_watermark(-1);
--> ERROR | 22023 | invalid materialized hypertable ID: -1

-- Spellings of generated queries: a cast to the column's own type, a named join, an unused window.
CREATE TABLE spelled (t timestamptz NOT NULL, k int) WITH (tsdb.hypertable, tsdb.partition_column = 't');
CREATE TABLE spelled_names (k int, name text);
INSERT INTO spelled VALUES ('2024-01-01 10:00+00', 1), ('2024-01-01 11:00+00', 1);
--> 2 rows
INSERT INTO spelled_names VALUES (1, 'one');
--> 1 rows
CREATE MATERIALIZED VIEW spelled_cast WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t::timestamptz) AS day, count(*) FROM spelled GROUP BY 1 WINDOW unused AS ();
--> NOTICE | 00000 | refreshing continuous aggregate "spelled_cast" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT count FROM spelled_cast;
--> (count int8)
--> 2
CREATE MATERIALIZED VIEW spelled_other WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t::date) AS day, count(*) FROM spelled GROUP BY 1;
--> ERROR | 0A000 | time bucket function must reference the primary hypertable dimension column
CREATE MATERIALIZED VIEW spelled_join WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT j.name AS time_partition_col, count(*) FROM (spelled JOIN spelled_names USING (k)) AS j GROUP BY 1, time_bucket('1 day', j.t);
--> NOTICE | 00000 | refreshing continuous aggregate "spelled_join" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM spelled_join;
--> (time_partition_col text, count int8)
--> one | 2
-- GROUP BY and ORDER BY may call a column by the name that it has without an alias.
CREATE MATERIALIZED VIEW spelled_bare WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', t), abs(k), count(*) FROM spelled GROUP BY time_bucket, abs ORDER BY count;
--> NOTICE | 00000 | refreshing continuous aggregate "spelled_bare" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT abs, count FROM spelled_bare;
--> (abs int4, count int8)
--> 1 | 2
SELECT count(*) FROM pg_indexes WHERE indexname LIKE '%\_abs\_time\_bucket\_idx' AND tablename LIKE '\_materialized%';
--> (count int8)
--> 1
-- A cast to the type that the bucket has is none.
CREATE MATERIALIZED VIEW spelled_idle WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t)::timestamptz AS day, count(*) FROM spelled GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "spelled_idle" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW spelled_above WITH (timescaledb.continuous) AS SELECT time_bucket('1 week', day), sum(count) FROM spelled_idle GROUP BY time_bucket('1 week', day)::timestamptz;
--> NOTICE | 00000 | refreshing continuous aggregate "spelled_above" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT sum FROM spelled_above;
--> (sum numeric)
--> 2
CREATE MATERIALIZED VIEW spelled_date WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t)::date, count(*) FROM spelled GROUP BY 1;
--> ERROR | 0A000 | continuous aggregate view must include a valid time bucket function
-- A time that the function has to convert is not the hypertable's time.
CREATE TABLE spelled_local (t timestamp NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 't');
CREATE MATERIALIZED VIEW spelled_zone WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t, timezone => 'Asia/Tokyo'), count(*) FROM spelled_local GROUP BY 1;
--> ERROR | 0A000 | time bucket function must reference the primary hypertable dimension column
-- The rows are kept in a table, which has system columns.
CREATE MATERIALIZED VIEW spelled_system WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t), min(k) AS xmin FROM spelled GROUP BY 1;
--> ERROR | 42701 | column name "xmin" conflicts with a system column name
ALTER MATERIALIZED VIEW spelled_idle RENAME count TO cmax;
--> ERROR | 42701 | column name "cmax" conflicts with a system column name
ALTER MATERIALIZED VIEW spelled_idle ADD xmax int GENERATED ALWAYS AS (max(k)) STORED;
--> ERROR | 42701 | column name "xmax" conflicts with a system column name
CREATE UNLOGGED MATERIALIZED VIEW spelled_unlogged WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t) FROM spelled GROUP BY 1;
--> ERROR | 0A000 | materialized views cannot be unlogged
-- Limits of another type than the time's mean the same in every DateStyle.
TRUNCATE spelled_idle;
DO $$ DECLARE day date := (SELECT min(t) AT TIME ZONE 'UTC' FROM spelled); BEGIN
  SET DateStyle = 'German, MDY';
  CALL refresh_continuous_aggregate('spelled_idle', day - 15, day + 15);
  SET DateStyle = 'ISO, MDY';
END $$;
SELECT count FROM spelled_idle;
--> (count int8)
--> 2
-- The results of a function count as columns of their own.
CREATE FUNCTION spelled_pair(x int8, OUT p int8, OUT q text) IMMUTABLE LANGUAGE sql AS 'SELECT x, x::text';
CREATE MATERIALIZED VIEW spelled_star WITH (timescaledb.continuous) AS SELECT (spelled_pair(count(*))).*, time_bucket('1 day', t) FROM spelled GROUP BY 3;
--> NOTICE | 00000 | refreshing continuous aggregate "spelled_star" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT p, q FROM spelled_star;
--> (p int8, q text)
--> 2 | 2
