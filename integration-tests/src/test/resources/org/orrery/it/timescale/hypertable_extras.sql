-- Space dimensions by nested values, and the one tablespace.

CREATE TYPE place AS (floor int, room text);
CREATE TABLE nested (at timestamptz NOT NULL, tags int[], place place, about jsonb, UNIQUE (at, tags, place, about));
SELECT created FROM create_hypertable('nested', 'at', 'tags', 2);
--> (created bool)
--> t
SELECT created FROM add_dimension('nested', 'place', 2);
--> (created bool)
--> t
INSERT INTO nested VALUES ('2025-01-01', '{1,2}', (1, 'hall'), '{"a": 1.0}');
--> 1 rows
SELECT created FROM add_dimension('nested', 'about', 2);
--> (created bool)
--> t
INSERT INTO nested SELECT '2025-02-01', ARRAY[i], (i, 'hall')::place, jsonb_build_object('a', i) FROM generate_series(1, 20) AS i;
--> 20 rows
INSERT INTO nested VALUES ('2025-02-01', '{7}', (7, 'hall'), '{"a": 7}') ON CONFLICT DO NOTHING;
SELECT count(*) FROM nested WHERE tags = '{7}' AND about = '{"a": 7}';
--> (count int8)
--> 1

-- The hashes are PostgreSQL's hash_array, hash_record and jsonb_hash, without the sign.
SELECT _timescaledb_functions.get_partition_hash(ARRAY[1, NULL, 2]), _timescaledb_functions.get_partition_hash((1, 'hall')::place);
--> (get_partition_hash int4, get_partition_hash int4)
--> 27897627 | 2142497894
SELECT _timescaledb_functions.get_partition_hash(j) FROM unnest(ARRAY['{"bb": [1, null, true], "c": {"x": "y"}}', '5', '[]']::jsonb[]) AS j;
--> (get_partition_hash int4)
--> 158773595
--> 592623376
--> 0
SELECT _timescaledb_functions.get_partition_hash(point(1, 2));
--> ERROR | 42883 | could not find hash function for type point
SELECT _timescaledb_functions.get_partition_hash(ROW(1, 'hall'::text));
--> (get_partition_hash int4)
--> 2142497894
SELECT _timescaledb_functions.get_partition_hash(ROW(1, point(1, 2)));
--> ERROR | 42883 | could not identify a hash function for type point

SELECT attach_tablespace('pg_default', 'nested');
--> (attach_tablespace void)
-->
SELECT attach_tablespace('pg_default', 'nested');
--> ERROR | TS140 | tablespace "pg_default" is already attached to hypertable "nested"
SELECT attach_tablespace('pg_default', 'nested', if_not_attached => true);
--> NOTICE | TS140 | tablespace "pg_default" is already attached to hypertable "nested", skipping
--> (attach_tablespace void)
-->
SELECT show_tablespaces('nested'), tablespaces FROM timescaledb_information.hypertables WHERE hypertable_name = 'nested';
--> (show_tablespaces name, tablespaces _name)
--> pg_default | {pg_default}
SELECT detach_tablespace('pg_default', 'nested'), detach_tablespaces('nested');
--> (detach_tablespace int4, detach_tablespaces int4)
--> 1 | 0
