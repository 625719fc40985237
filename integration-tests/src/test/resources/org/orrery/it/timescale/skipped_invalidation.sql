-- timescaledb.skip_cagg_invalidation counts when a row is written, not when its transaction commits.
CREATE TABLE m (at date NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.columnstore = false, tsdb.chunk_interval = '1 day');
INSERT INTO m VALUES ('2024-01-01'), ('2024-01-03'), ('2024-01-05');
--> 3 rows
CREATE MATERIALIZED VIEW daily WITH (tsdb.continuous) AS SELECT time_bucket('1 day', at), count(*) FROM m GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
BEGIN;
INSERT INTO m VALUES ('2024-01-05');
--> 1 rows
SET LOCAL timescaledb.skip_cagg_invalidation = on;
INSERT INTO m VALUES ('2024-01-03');
--> 1 rows
SELECT count(*) FROM drop_chunks('m', older_than => date '2024-01-02');
--> (count int8)
--> 1
COMMIT;
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT * FROM daily ORDER BY 1;
--> (time_bucket date, count int8)
--> 2024-01-01 | 1
--> 2024-01-03 | 1
--> 2024-01-05 | 2
CALL refresh_continuous_aggregate('daily', NULL, NULL, force => true);
SELECT * FROM daily ORDER BY 1;
--> (time_bucket date, count int8)
--> 2024-01-03 | 2
--> 2024-01-05 | 2
