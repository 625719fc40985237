-- What only owners may do, and what hypertables say to triggers, COPY TO and second policies.

CREATE ROLE golden_reader;
GRANT USAGE ON SCHEMA ownership TO golden_reader;
CREATE TABLE m (time timestamptz NOT NULL, value float8) WITH (tsdb.hypertable, tsdb.partition_column = 'time');
CREATE MATERIALIZED VIEW d WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, max(value) FROM m GROUP BY 1 WITH NO DATA;
GRANT SELECT ON m, d TO golden_reader;
SET ROLE golden_reader;
SELECT drop_chunks('m', timestamptz '2026-01-01');
--> ERROR | 42501 | must be owner of hypertable "m"
SELECT add_retention_policy('m', interval '1 day');
--> ERROR | 42501 | must be owner of hypertable "m"
CALL refresh_continuous_aggregate('d', NULL, NULL);
--> ERROR | 42501 | must be owner of continuous aggregate "d"
SELECT add_continuous_aggregate_policy('d', NULL, interval '1 day', interval '1 hour');
--> ERROR | 42501 | must be owner of continuous aggregate "d"
RESET ROLE;
CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER r AFTER INSERT ON m REFERENCING NEW TABLE AS n FOR EACH ROW EXECUTE FUNCTION f();
--> ERROR | 0A000 | ROW triggers with transition tables are not supported on hypertables
CREATE TABLE watched (time timestamptz NOT NULL);
CREATE TRIGGER r AFTER INSERT ON watched REFERENCING NEW TABLE AS n FOR EACH ROW EXECUTE FUNCTION f();
SELECT created FROM create_hypertable('watched', 'time');
--> ERROR | 0A000 | ROW triggers with transition tables are not supported on hypertables
SELECT add_retention_policy('m', interval '1 day') > 0 AS made;
--> (made bool)
--> t
SELECT add_retention_policy('m', interval '2 days');
--> ERROR | 42710 | retention policy already exists for hypertable "m"
--> hint: Set option "if_not_exists" to true to avoid error.
SELECT add_continuous_aggregate_policy('d', NULL, interval '1 day', interval '1 hour') > 0 AS made;
--> (made bool)
--> t
SELECT add_continuous_aggregate_policy('d', NULL, interval '2 days', interval '1 hour');
--> ERROR | 22023 | refresh interval overlaps with an existing continuous aggregate policy on "d"
DROP OWNED BY golden_reader;
DROP ROLE golden_reader;
