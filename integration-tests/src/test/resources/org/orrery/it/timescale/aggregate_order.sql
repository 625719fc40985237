-- A continuous aggregate shows its rows in the order of its query.

CREATE TABLE m (time timestamptz NOT NULL, device int, value int) WITH (tsdb.hypertable);
--> NOTICE | 00000 | using column "time" as partitioning column | Use "timescaledb.partition_column" to specify a different column to use as partitioning column.
INSERT INTO m VALUES ('2026-01-01', 1, 5), ('2026-01-02', 1, 9), ('2026-01-02', 2, 1), ('2026-01-03', 2, 5);
--> 4 rows
CREATE MATERIALIZED VIEW days WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', time) AS time, device, sum(value) AS value FROM m GROUP BY 1, 2 ORDER BY value DESC, time_bucket('1 day', time) DESC, max(value);
--> NOTICE | 00000 | refreshing continuous aggregate "days" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
INSERT INTO m VALUES ('2026-01-04', 3, 7);
--> 1 rows
SELECT string_agg(device || ':' || value, ' ') FROM days;
--> (string_agg text)
--> 1:9 3:7 2:5 1:5 2:1
SELECT string_agg(device || ':' || value, ' ') FROM (SELECT device, value FROM days ORDER BY device DESC LIMIT 3) AS last;
--> (string_agg text)
--> 3:7 2:5 2:1
SELECT view_definition LIKE '%ORDER BY%' AS is_ordered FROM timescaledb_information.continuous_aggregates WHERE view_schema = current_schema;
--> (is_ordered bool)
--> t
ALTER MATERIALIZED VIEW days RENAME COLUMN value TO total;
ALTER MATERIALIZED VIEW days ADD COLUMN n bigint GENERATED ALWAYS AS (count(*)) STORED;
ALTER MATERIALIZED VIEW days SET (timescaledb.materialized_only = true);
CALL refresh_continuous_aggregate('days', NULL, NULL);
SELECT string_agg(device || ':' || total, ' ') FROM days;
--> (string_agg text)
--> 1:9 3:7 2:5 1:5 2:1
CREATE MATERIALIZED VIEW months WITH (timescaledb.continuous) AS SELECT time_bucket('1 month', time), device, sum(total) FROM days GROUP BY 1, 2 ORDER BY sum;
--> NOTICE | 00000 | refreshing continuous aggregate "months" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT string_agg(device || ':' || sum, ' ') FROM months;
--> (string_agg text)
--> 2:6 3:7 1:14

-- A new column comes behind a bucket that is not shown.
CREATE MATERIALIZED VIEW totals WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT sum(value) FROM m GROUP BY time_bucket('1 day', time) ORDER BY 1 WITH NO DATA;
ALTER MATERIALIZED VIEW totals ADD COLUMN top int GENERATED ALWAYS AS (max(value)) STORED;
CALL refresh_continuous_aggregate('totals', NULL, '2026-01-03');
SELECT * FROM totals WHERE sum > 5;
--> (sum int8, top int4)
--> 7 | 7
--> 10 | 9
