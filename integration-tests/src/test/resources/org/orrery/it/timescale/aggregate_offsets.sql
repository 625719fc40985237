-- Some offsets name a bucket by a time that it does not hold. An aggregate still has its query's rows.

SET client_min_messages = warning;

-- Dates that are shifted by a part of a day.
CREATE TABLE for_noon (at date NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = '30 days', tsdb.columnstore = false);
INSERT INTO for_noon SELECT at, 1 FROM generate_series(timestamp '2022-02-01', '2022-04-10', '12 hours') AS at;
--> 137 rows
CREATE VIEW true_noon AS SELECT time_bucket('2 days', at, "offset" => interval '12 hours') AS bucket, sum(value) FROM for_noon GROUP BY 1;
CREATE MATERIALIZED VIEW noon WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('2 days', at, "offset" => interval '12 hours') AS bucket, sum(value) FROM for_noon GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('noon', NULL, '2022-03-02');
SELECT count(*) FROM ((TABLE noon EXCEPT ALL TABLE true_noon) UNION ALL (TABLE true_noon EXCEPT ALL TABLE noon)) AS wrong;
--> (count int8)
--> 0
CALL refresh_continuous_aggregate('noon', NULL, '2022-03-29');
SELECT count(*) FROM ((TABLE noon EXCEPT ALL TABLE true_noon) UNION ALL (TABLE true_noon EXCEPT ALL TABLE noon)) AS wrong;
--> (count int8)
--> 0
INSERT INTO for_noon VALUES ('2022-02-28', 10), ('2022-03-01', 100), ('2022-03-31', 1000);
--> 3 rows
CALL refresh_continuous_aggregate('noon', NULL, NULL);
SELECT count(*) FROM ((TABLE noon EXCEPT ALL TABLE true_noon) UNION ALL (TABLE true_noon EXCEPT ALL TABLE noon)) AS wrong;
--> (count int8)
--> 0

-- Weeks that are shifted by a month.
CREATE TABLE for_weeks (at timestamptz NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = '30 days', tsdb.columnstore = false);
INSERT INTO for_weeks SELECT at, 1 FROM generate_series(timestamp '2022-02-01', '2022-04-10', '12 hours') AS at;
--> 137 rows
CREATE VIEW true_weeks AS SELECT time_bucket('1 week', at, "offset" => interval '1 month') AS bucket, sum(value) FROM for_weeks GROUP BY 1;
CREATE MATERIALIZED VIEW weeks WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 week', at, "offset" => interval '1 month') AS bucket, sum(value) FROM for_weeks GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('weeks', NULL, '2022-03-02');
SELECT count(*) FROM ((TABLE weeks EXCEPT ALL TABLE true_weeks) UNION ALL (TABLE true_weeks EXCEPT ALL TABLE weeks)) AS wrong;
--> (count int8)
--> 0
CALL refresh_continuous_aggregate('weeks', NULL, '2022-03-29');
SELECT count(*) FROM ((TABLE weeks EXCEPT ALL TABLE true_weeks) UNION ALL (TABLE true_weeks EXCEPT ALL TABLE weeks)) AS wrong;
--> (count int8)
--> 0
INSERT INTO for_weeks VALUES ('2022-02-28', 10), ('2022-03-01', 100), ('2022-03-31', 1000);
--> 3 rows
CALL refresh_continuous_aggregate('weeks', NULL, NULL);
SELECT count(*) FROM ((TABLE weeks EXCEPT ALL TABLE true_weeks) UNION ALL (TABLE true_weeks EXCEPT ALL TABLE weeks)) AS wrong;
--> (count int8)
--> 0

-- The last days of March share their buckets.
CREATE TABLE for_hours (at timestamp NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = '30 days', tsdb.columnstore = false);
INSERT INTO for_hours SELECT at, 1 FROM generate_series(timestamp '2022-02-01', '2022-04-10', '12 hours') AS at;
--> 137 rows
CREATE VIEW true_hours AS SELECT time_bucket('6 hours', at, "offset" => interval '1 month') AS bucket, sum(value) FROM for_hours GROUP BY 1;
CREATE MATERIALIZED VIEW hours WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('6 hours', at, "offset" => interval '1 month') AS bucket, sum(value) FROM for_hours GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('hours', NULL, '2022-03-02');
SELECT count(*) FROM ((TABLE hours EXCEPT ALL TABLE true_hours) UNION ALL (TABLE true_hours EXCEPT ALL TABLE hours)) AS wrong;
--> (count int8)
--> 0
CALL refresh_continuous_aggregate('hours', NULL, '2022-03-29');
SELECT count(*) FROM ((TABLE hours EXCEPT ALL TABLE true_hours) UNION ALL (TABLE true_hours EXCEPT ALL TABLE hours)) AS wrong;
--> (count int8)
--> 0
INSERT INTO for_hours VALUES ('2022-02-28', 10), ('2022-03-01', 100), ('2022-03-31', 1000);
--> 3 rows
CALL refresh_continuous_aggregate('hours', NULL, NULL);
SELECT count(*) FROM ((TABLE hours EXCEPT ALL TABLE true_hours) UNION ALL (TABLE true_hours EXCEPT ALL TABLE hours)) AS wrong;
--> (count int8)
--> 0

-- The bucket of March 28 is named March 31.
CREATE TABLE for_months (at timestamptz NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = '30 days', tsdb.columnstore = false);
INSERT INTO for_months SELECT at, 1 FROM generate_series(timestamp '2022-02-01', '2022-04-10', '12 hours') AS at;
--> 137 rows
CREATE VIEW true_months AS SELECT time_bucket('1 month', at, "offset" => interval '1 month -1 day') AS bucket, sum(value) FROM for_months GROUP BY 1;
CREATE MATERIALIZED VIEW months WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 month', at, "offset" => interval '1 month -1 day') AS bucket, sum(value) FROM for_months GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('months', NULL, '2022-03-02');
SELECT count(*) FROM ((TABLE months EXCEPT ALL TABLE true_months) UNION ALL (TABLE true_months EXCEPT ALL TABLE months)) AS wrong;
--> (count int8)
--> 0
CALL refresh_continuous_aggregate('months', NULL, '2022-03-29');
SELECT count(*) FROM ((TABLE months EXCEPT ALL TABLE true_months) UNION ALL (TABLE true_months EXCEPT ALL TABLE months)) AS wrong;
--> (count int8)
--> 0
INSERT INTO for_months VALUES ('2022-02-28', 10), ('2022-03-01', 100), ('2022-03-31', 1000);
--> 3 rows
CALL refresh_continuous_aggregate('months', NULL, NULL);
SELECT count(*) FROM ((TABLE months EXCEPT ALL TABLE true_months) UNION ALL (TABLE true_months EXCEPT ALL TABLE months)) AS wrong;
--> (count int8)
--> 0

-- Nor does a condition on such a bucket skip its rows.
DELETE FROM for_months WHERE at >= '2022-03-30';
--> 24 rows
SELECT count(*) FROM for_months WHERE time_bucket('1 month', at, interval '1 month -1 day') >= '2022-03-31';
--> (count int8)
--> 4

-- A date of -infinity that comes late gets its bucket, with or without an offset.
CREATE MATERIALIZED VIEW plain WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', at) AS bucket, sum(value) FROM for_noon GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('plain', NULL, NULL);
INSERT INTO for_noon VALUES ('-infinity', 7);
--> 1 rows
CALL refresh_continuous_aggregate('plain', NULL, NULL);
CALL refresh_continuous_aggregate('noon', NULL, NULL);
SELECT plain.sum, noon.sum FROM plain JOIN noon USING (bucket) WHERE bucket = '-infinity';
--> (sum int8, sum int8)
--> 7 | 7
