-- Offsets of months, constraints that compare rows, and the former name of the jobs' table.

CREATE TABLE days (time timestamp NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.chunk_interval = '1 day', tsdb.columnstore = false);
INSERT INTO days SELECT generate_series(timestamp '2024-03-27', '2024-04-01', '1 day');
--> 6 rows
-- March 29, 30 and 31 are all one month after February 29.
SELECT count(*) FROM days WHERE time_bucket('1 day', time, interval '1 month') = '2024-03-29';
--> (count int8)
--> 3
SELECT count(*) FROM days WHERE time_bucket('1 day', time, (SELECT interval '1 month')) <= '2024-03-29';
--> (count int8)
--> 5

-- The hours of an offset elapse while the clocks change; an origin stays on the clock.
SELECT t, time_bucket('1 day', t, 'Europe/Berlin', "offset" => interval '6 hours') AS shifted,
    time_bucket('1 day', t, 'Europe/Berlin', origin => '2000-01-01 06:00+01') AS on_clock
  FROM generate_series(timestamptz '2024-03-31 03:00Z', '2024-03-31 05:00Z', '1 hour') AS t;
--> (t timestamptz, shifted timestamptz, on_clock timestamptz)
--> 2024-03-31 03:00:00+00 | 2024-03-30 05:00:00+00 | 2024-03-30 05:00:00+00
--> 2024-03-31 04:00:00+00 | 2024-03-30 05:00:00+00 | 2024-03-31 04:00:00+00
--> 2024-03-31 05:00:00+00 | 2024-03-31 05:00:00+00 | 2024-03-31 04:00:00+00

CREATE MATERIALIZED VIEW twice WITH (timescaledb.continuous) AS SELECT time_bucket('7 days', time) AS week, count(*) FROM days GROUP BY week, week;
--> NOTICE | 00000 | refreshing continuous aggregate "twice" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM twice ORDER BY week;
--> (week timestamp, count int8)
--> 2024-03-25 00:00:00 | 5
--> 2024-04-01 00:00:00 | 1
SELECT _timescaledb_functions.get_orderby_defaults('days', '{NULL}') -> 'clauses' AS clauses;
--> (clauses jsonb)
--> ["\"time\" DESC"]

-- Errors name the chunk's constraint, as for unique indexes.
CREATE TABLE slots (time int NOT NULL, room int, CONSTRAINT later UNIQUE (time, room) DEFERRABLE);
SELECT created FROM create_hypertable('slots', 'time', chunk_time_interval => 10);
--> (created bool)
--> t
CREATE FUNCTION blamed(statement text) RETURNS text LANGUAGE plpgsql AS $$
  DECLARE name text; holder text; BEGIN EXECUTE statement; RETURN 'nothing'; -- no end
  EXCEPTION WHEN OTHERS THEN GET STACKED DIAGNOSTICS name = CONSTRAINT_NAME, holder = TABLE_NAME; -- no end
    RETURN regexp_replace(concat_ws(', ', SQLERRM, name, holder), '\d+', 'N', 'g'); END $$;
INSERT INTO slots VALUES (1, 1), (1, 2);
--> 2 rows
SELECT blamed('INSERT INTO slots VALUES (1, 1)');
--> (blamed text)
--> duplicate key value violates unique constraint "N_later", N_later, _hyper_N_N_chunk
SELECT blamed('ALTER TABLE slots ADD CONSTRAINT alone EXCLUDE (time WITH =)');
--> (blamed text)
--> could not create exclusion constraint "N_alone", N_alone, _hyper_N_N_chunk
ALTER TABLE slots DROP CONSTRAINT later, ADD CONSTRAINT apart EXCLUDE (time WITH =, room WITH =);
SELECT blamed('UPDATE slots SET room = 1');
--> (blamed text)
--> conflicting key value violates exclusion constraint "N_apart", N_apart, _hyper_N_N_chunk

SELECT add_retention_policy('days', interval '900 years', initial_start => '2200-01-01') > 0 AS added;
--> (added bool)
--> t
UPDATE _timescaledb_config.bgw_job SET scheduled = false WHERE bgw_job.id >= 1000 RETURNING proc_name;
--> (proc_name name)
--> policy_retention
SELECT scheduled FROM timescaledb_information.jobs WHERE hypertable_name = 'days';
--> (scheduled bool)
--> f
CREATE ROLE job_guest;
SET ROLE job_guest;
DELETE FROM _timescaledb_config.bgw_job;
--> ERROR | 42501 | permission denied for table bgw_job
RESET ROLE;
DROP ROLE job_guest;
DELETE FROM _timescaledb_config.bgw_job WHERE id >= 1000;
--> 1 rows
