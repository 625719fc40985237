-- Chunks are numbered as TimescaleDB numbers them, also after failures; here relative to the first.

CREATE TABLE ticks (n int NOT NULL, v int CHECK (v > 0));
SELECT created FROM create_hypertable('ticks', 'n', chunk_time_interval => 10);
--> (created bool)
--> t
INSERT INTO ticks VALUES (1, 1);
--> 1 rows
CREATE VIEW numbers AS SELECT range_start_integer, range_end_integer, number - min(number) OVER () AS number FROM timescaledb_information.chunks, CAST(split_part(chunk_name, '_', 4) AS int) AS number WHERE hypertable_schema = 'chunk_numbers' ORDER BY 1;

-- A chunk goes with the transaction that made it, and its number is not used again.
BEGIN;
INSERT INTO ticks VALUES (11, 1);
--> 1 rows
ROLLBACK;
SELECT set_chunk_time_interval('ticks', 5);
--> (set_chunk_time_interval void)
-->
INSERT INTO ticks VALUES (11, 1);
--> 1 rows
TABLE numbers;
--> (range_start_integer int8, range_end_integer int8, number int4)
--> 0 | 10 | 0
--> 10 | 15 | 2

-- Rows before a refused one have taken numbers too.
INSERT INTO ticks VALUES (21, 1), (31, -1);
--> ERROR | 23514 | new row for relation "_hyper_N_N_chunk" violates check constraint "ticks_v_check"
--> detail: Failing row contains (31, -1).
INSERT INTO ticks VALUES (31, 1);
--> 1 rows
TABLE numbers;
--> (range_start_integer int8, range_end_integer int8, number int4)
--> 0 | 10 | 0
--> 10 | 15 | 2
--> 30 | 35 | 5

-- Tables that a dump of only the schema has left do not hide the chunks of a new hypertable.
BEGIN;
CREATE TABLE unhidden (at date NOT NULL);
DO $$ DECLARE id int := nextval('_timescaledb_catalog.hypertable_id_seq'); chunk int := nextval('_timescaledb_catalog.chunk_id_seq'); BEGIN EXECUTE format('CREATE TABLE _timescaledb_internal._hyper_%s_%s_chunk (); CREATE TABLE _timescaledb_internal._materialized_hypertable_%s ()', id + 1, chunk + 1, id + 2); END $$;
SELECT hypertable_id - currval('_timescaledb_catalog.hypertable_id_seq') AS later FROM create_hypertable('unhidden', 'at');
--> (later int8)
--> 3
INSERT INTO unhidden VALUES ('2026-01-01');
--> 1 rows
SELECT c::text::regclass = c AS is_found FROM show_chunks('unhidden') AS c;
--> (is_found bool)
--> t
ROLLBACK;

-- The catalog lists a chunk's bounds and its parts of the keys.
CREATE TABLE kinds (kind int PRIMARY KEY);
CREATE TABLE keyed (at int PRIMARY KEY, kind int REFERENCES kinds);
SELECT created FROM create_hypertable('keyed', by_range('at', 10));
--> (created bool)
--> t
INSERT INTO keyed VALUES (1);
--> 1 rows
SELECT dimension_slice_id IS NULL, regexp_replace(constraint_name, '[0-9]+', 'N'), hypertable_constraint_name FROM _timescaledb_catalog.chunk_constraint WHERE chunk_id = (SELECT max(id) FROM _timescaledb_catalog.chunk) ORDER BY 3;
--> (?column? bool, regexp_replace text, hypertable_constraint_name text)
--> t | keyed_kind_fkey | keyed_kind_fkey
--> t | N_keyed_pkey | keyed_pkey
--> f | constraint_N | null

-- A bound beyond bigint does not wrap around.
SELECT created FROM _timescaledb_functions.create_chunk('keyed', '{"at": [20, 1e30]}');
--> ERROR | 22003 | bigint out of range
