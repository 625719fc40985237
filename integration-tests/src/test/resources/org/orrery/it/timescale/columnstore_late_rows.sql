-- What the columnstore policy finds to do in converted chunks.

CREATE TABLE tardy (t int NOT NULL, v int) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 100);
CREATE FUNCTION tardy_now() RETURNS int LANGUAGE sql STABLE AS 'SELECT 1000';
SELECT set_integer_now_func('tardy', 'tardy_now');
--> (set_integer_now_func void)
-->
INSERT INTO tardy SELECT g, g FROM generate_series(0, 299) g;
--> 300 rows
CREATE PROCEDURE tardy_policy() LANGUAGE plpgsql AS $$
DECLARE job int := (SELECT job_id FROM timescaledb_information.jobs WHERE hypertable_name = 'tardy');
BEGIN CALL run_job(job); END $$;
CREATE VIEW tardy_states AS SELECT array_agg(_timescaledb_functions.chunk_status(c) ORDER BY c) AS states FROM show_chunks('tardy') c;

-- While the columnstore is disabled, the policy stays and converts nothing.
ALTER TABLE tardy SET (timescaledb.columnstore = false);
CALL tardy_policy();
--> NOTICE | 00000 | columnstore not enabled on hypertable "tardy", skipping
TABLE tardy_states;
--> (states _int4)
--> {0,0,0}
ALTER TABLE tardy SET (timescaledb.columnstore = true);
CALL tardy_policy();
TABLE tardy_states;
--> (states _int4)
--> {1,1,1}

-- Sealed late rows count although the chunk has no more rows than before. Deletions alone do not.
UPDATE tardy SET v = 0 WHERE t = 1;
--> 1 rows
DELETE FROM tardy WHERE t BETWEEN 100 AND 109 OR t = 200;
--> 11 rows
INSERT INTO tardy VALUES (100, 0);
--> 1 rows
CHECKPOINT;
TABLE tardy_states;
--> (states _int4)
--> {9,9,1}
CALL tardy_policy();
TABLE tardy_states;
--> (states _int4)
--> {1,1,1}
DROP TABLE tardy CASCADE;
--> NOTICE | 00000 | drop cascades to view tardy_states
