-- A continuous aggregate keeps the functions that it was made with, whatever search path it is changed and refreshed with.

CREATE TABLE m (time timestamptz NOT NULL, dev text, value int);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-01-01' + i * interval '1 hour', 'A', i FROM generate_series(0, 47) AS i;
--> 48 rows
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, lower(dev) AS dev, max(value) AS most FROM m GROUP BY 1, 2 WITH NO DATA;
CREATE SCHEMA other;
CREATE FUNCTION other.lower(text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT 'other'::text $$;
CREATE FUNCTION other.time_bucket(interval, timestamptz) RETURNS timestamptz LANGUAGE sql IMMUTABLE AS $$ SELECT '2000-01-01'::timestamptz $$;
CREATE AGGREGATE other.max(int) (sfunc = int4smaller, stype = int);
SELECT set_config('search_path', 'other, ' || current_setting('search_path') || ', pg_catalog', false) LIKE 'other, %';
--> (?column? bool)
--> t
SELECT lower('A'), time_bucket('1 day', '2026-01-01'::timestamptz), max(i) FROM generate_series(1, 3) i;
--> (lower text, time_bucket timestamptz, max int4)
--> other | 2000-01-01 00:00:00+00 | 1
CALL refresh_continuous_aggregate('v', NULL, '2026-01-02');
ALTER MATERIALIZED VIEW v SET (timescaledb.materialized_only = false);
SELECT * FROM v ORDER BY 1;
--> (day timestamptz, dev text, most int4)
--> 2026-01-01 00:00:00+00 | a | 23
--> 2026-01-02 00:00:00+00 | a | 47
DROP SCHEMA other CASCADE;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to function lower(text) ¶ drop cascades to function time_bucket(interval,timestamp with time zone) ¶ drop cascades to function max(integer)

-- Columns that its tables get later do not change what an aggregate's query means.
CREATE TABLE grown (at timestamptz NOT NULL, site int, level int);
SELECT created FROM create_hypertable('grown', 'at');
--> (created bool)
--> t
CREATE TABLE grown_site (site int, label text);
INSERT INTO grown VALUES ('2024-01-01Z', 1, 5);
--> 1 rows
INSERT INTO grown_site VALUES (1, 'a');
--> 1 rows
CREATE MATERIALIZED VIEW grown_daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', at) AS day, label, sum(level) FROM grown NATURAL JOIN grown_site GROUP BY day, label WITH NO DATA;
ALTER TABLE grown RENAME level TO old_level;
ALTER TABLE grown ADD level int DEFAULT 100, ADD label text, ADD day int, ADD note int DEFAULT 1;
ALTER TABLE grown_site ADD at int, ADD note int DEFAULT 2;
ALTER MATERIALIZED VIEW grown_daily ADD newer int GENERATED ALWAYS AS (max(level)) STORED;
CALL refresh_continuous_aggregate('grown_daily', NULL, NULL);
SELECT * FROM grown_daily;
--> (day timestamptz, label text, sum int8, newer int4)
--> 2024-01-01 00:00:00+00 | a | 5 | 100

-- The comparisons with the watermark are the built-in ones, and so are those of the query when the view is written anew.
CREATE SCHEMA never;
CREATE FUNCTION never.holds(timestamptz, timestamptz) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT false';
CREATE OPERATOR never.< (leftarg = timestamptz, rightarg = timestamptz, function = never.holds);
CREATE OPERATOR never.>= (leftarg = timestamptz, rightarg = timestamptz, function = never.holds);
CREATE MATERIALIZED VIEW made_before WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, count(*) FROM m WHERE time >= '2026-01-01 12:00' GROUP BY 1 WITH NO DATA;
SELECT set_config('search_path', 'never, pg_catalog, names_in_aggregates, public', false);
--> (set_config text)
--> never, pg_catalog, names_in_aggregates, public
CREATE MATERIALIZED VIEW names_in_aggregates.made_under WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', time) AS day, count(*) FROM m GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('made_under', NULL, '2026-01-02');
SELECT * FROM made_under ORDER BY 1;
--> (day timestamptz, count int8)
--> 2026-01-01 00:00:00+00 | 24
--> 2026-01-02 00:00:00+00 | 24
ALTER MATERIALIZED VIEW made_before SET (timescaledb.materialized_only = false);
SELECT * FROM made_before ORDER BY 1;
--> (day timestamptz, count int8)
--> 2026-01-01 00:00:00+00 | 12
--> 2026-01-02 00:00:00+00 | 24
RESET search_path;
SET client_min_messages = warning;
DROP SCHEMA never CASCADE;
