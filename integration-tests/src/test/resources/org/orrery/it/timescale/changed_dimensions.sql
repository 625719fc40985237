-- Dimensions that are added or changed while there are chunks.

CREATE TABLE m (time timestamptz NOT NULL, seq bigint, dev text, value int);
CREATE SCHEMA changed_dimensions_parts;
SELECT schema_name, table_name, created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day', associated_schema_name => 'changed_dimensions_parts', associated_table_prefix => 'part', create_default_indexes => false);
--> (schema_name name, table_name name, created bool)
--> changed_dimensions | m | t
SELECT count(*) FROM pg_indexes WHERE tablename = 'm' AND schemaname = current_schema;
--> (count int8)
--> 0
INSERT INTO m VALUES ('2026-01-01', 1, 'a', 1);
--> 1 rows
SELECT regexp_replace(show_chunks('m')::text, '\d+', 'N') AS chunk;
--> (chunk text)
--> changed_dimensions_parts.part_N_chunk

-- What is there already has the full range of a new dimension.
SELECT column_name, created FROM add_dimension('m', 'dev', number_partitions => 2);
--> (column_name name, created bool)
--> dev | t
SELECT created FROM add_dimension('m', by_range('seq', 100));
--> (created bool)
--> t
INSERT INTO m VALUES ('2026-01-01', 5000, 'b', 2), ('2026-01-02', 5000, 'd', 3), ('2026-01-02', 5100, 'a', 4);
--> 3 rows
SELECT chunk_id - min(chunk_id) OVER () AS chunk, column_name, range_start, range_end FROM _timescaledb_catalog.dimension_slice AS s JOIN _timescaledb_catalog.dimension AS d ON d.id = dimension_id JOIN _timescaledb_catalog.hypertable AS h ON h.id = hypertable_id WHERE schema_name = current_schema AND column_name <> 'time' ORDER BY 1, 2;
--> (chunk int4, column_name name, range_start int8, range_end int8)
--> 0 | dev | -9223372036854775808 | 9223372036854775807
--> 0 | seq | -9223372036854775808 | 9223372036854775807
--> 1 | dev | -9223372036854775808 | 1073741823
--> 1 | seq | 5000 | 5100
--> 2 | dev | 1073741823 | 9223372036854775807
--> 2 | seq | 5100 | 5200
SELECT column_name FROM add_dimension('m', 'value', number_partitions => 2, chunk_time_interval => 10);
--> ERROR | 22023 | cannot specify both the number of partitions and an interval

-- Another interval is for new chunks only.
SELECT set_chunk_time_interval('m', interval '7 days');
--> ERROR | 22023 | hypertable "m" has multiple time dimensions
--> hint: An explicit dimension name needs to be specified.
SELECT set_chunk_time_interval('m', interval '7 days', dimension_name => 'time');
--> (set_chunk_time_interval void)
-->
SELECT set_partitioning_interval('m', 1000, 'seq');
--> (set_partitioning_interval void)
-->
SELECT set_chunk_time_interval('m', interval '7 days', 'value');
--> ERROR | TS002 | hypertable "m" does not have a matching dimension
INSERT INTO m VALUES ('2026-01-10', 1, 'a', 5);
--> 1 rows
SELECT DISTINCT range_start, range_end FROM timescaledb_information.chunks WHERE hypertable_schema = current_schema ORDER BY 1;
--> (range_start timestamptz, range_end timestamptz)
--> 2026-01-01 00:00:00+00 | 2026-01-02 00:00:00+00
--> 2026-01-02 00:00:00+00 | 2026-01-03 00:00:00+00
--> 2026-01-08 00:00:00+00 | 2026-01-15 00:00:00+00
SELECT count(*), sum(value) FROM m;
--> (count int8, sum int8)
--> 5 | 15
DROP TABLE m;
DROP SCHEMA changed_dimensions_parts;

-- All arguments of the newer form.
CREATE TABLE n (time timestamptz, dev text);
INSERT INTO n VALUES ('2026-01-01', 'a');
--> 1 rows
SELECT created FROM create_hypertable('n', by_range('time', interval '1 day'), create_default_indexes => false, if_not_exists => true, migrate_data => true);
--> NOTICE | 00000 | migrating data to chunks | Migration might take a while depending on the amount of data.
--> (created bool)
--> t
SELECT add_dimension('n', by_hash('dev', 40000));
--> ERROR | 22023 | invalid number of partitions for dimension "dev"
--> hint: A closed (space) dimension must specify between 1 and 32767 partitions.

-- A second range of numbers may get a wider type.
CREATE TABLE widened (t timestamptz NOT NULL, shard int2, day date);
SELECT created FROM create_hypertable('widened', 't');
--> (created bool)
--> t
SELECT created FROM add_dimension('widened', by_range('shard', 10));
--> (created bool)
--> t
SELECT created FROM add_dimension('widened', by_range('day', interval '2 days'));
--> (created bool)
--> t
INSERT INTO widened VALUES ('2026-01-01', 5, '2026-01-01'), ('2026-01-01', 32767, '2026-01-01');
--> 2 rows
ALTER TABLE widened ALTER shard TYPE int8;
INSERT INTO widened VALUES ('2026-01-01', 32768, '2026-01-01'), ('2026-01-01', 5000000000, '2026-01-01');
--> 2 rows
ALTER TABLE widened ALTER shard TYPE int8 USING shard + 10;
SELECT shard FROM widened WHERE shard = 15 OR shard > 32000 ORDER BY 1;
--> (shard int8)
--> 15
--> 32777
--> 32778
--> 5000000010
ALTER TABLE widened ALTER day TYPE timestamp;
--> ERROR | 0A000 | cannot change data type of hypertable column "day" from date to timestamp without time zone
ALTER TABLE widened ALTER shard DROP NOT NULL;
--> ERROR | TS101 | cannot drop not-null constraint from a time-partitioned column
