-- TimescaleDB's multi-node functions on a server that is alone: it is one node, and nothing that asks for more is accepted.
CREATE TABLE m (time timestamptz NOT NULL, device int, value float8);
SELECT node_name, owner, array_length(options, 1) FROM timescaledb_information.data_nodes;
--> (node_name name, owner name, array_length int4)
--> local | postgres | 1
SELECT create_hypertable('m', 'time', replication_factor => 2);
--> ERROR | TS170 | replication factor too large for hypertable "m"
--> detail: The hypertable has 1 data node, and the factor is 2.
--> hint: Add nodes with orrery.add_nodes(), or ask for fewer copies.
SELECT create_hypertable('m', 'time', data_nodes => '{n1,n2}');
--> ERROR | 42704 | data node "n1" does not exist
--> hint: The nodes are: local.
SELECT create_hypertable('m', 'time', replication_factor => 1, distributed => false);
--> ERROR | 22023 | a hypertable that is not distributed has no replication factor and no data nodes
SELECT create_distributed_hypertable('m', 'time', replication_factor => 0);
--> ERROR | 22023 | invalid replication factor
--> hint: A hypertable's replication factor must be between 1 and 32767.
SELECT create_distributed_hypertable('m', 'time', data_nodes => '{}');
--> ERROR | TS170 | no data nodes can be assigned to the hypertable
SELECT create_distributed_hypertable('m', 'time', data_nodes => '{local,NULL}');
--> ERROR | 22023 | data node name cannot be NULL
SET timescaledb.hypertable_replication_factor_default = 2;
SELECT create_distributed_hypertable('m', 'time');
--> ERROR | TS170 | replication factor too large for hypertable "m"
--> detail: The hypertable has 1 data node, and the factor is 2.
--> hint: Add nodes with orrery.add_nodes(), or ask for fewer copies.
RESET timescaledb.hypertable_replication_factor_default;
SELECT count(*) FROM timescaledb_information.hypertables;
--> (count int8)
--> 0
SELECT create_distributed_hypertable('m', 'time', 'device', chunk_time_interval => interval '1 day');
--> (create_distributed_hypertable void)
-->
SELECT create_distributed_hypertable('m', 'time', if_not_exists => true, replication_factor => 9);
--> NOTICE | TS110 | table "m" is already a hypertable, skipping
--> (create_distributed_hypertable void)
-->
INSERT INTO m VALUES ('2024-01-01 00:00+00', 1, 1), ('2024-01-02 00:00+00', 2, 2);
--> 2 rows
CREATE TABLE plain (time timestamptz NOT NULL);
SELECT created FROM create_hypertable('plain', 'time');
--> (created bool)
--> t
SELECT num_partitions FROM timescaledb_information.dimensions WHERE column_name = 'device';
--> (num_partitions int2)
--> 1

-- The columns about nodes are there for a query that names them; a star gives those of today's TimescaleDB.
SELECT hypertable_name, is_distributed, replication_factor, data_nodes FROM timescaledb_information.hypertables ORDER BY 1;
--> (hypertable_name name, is_distributed bool, replication_factor int2, data_nodes _name)
--> m | t | 1 | {local}
--> plain | f | null | null
SELECT * FROM timescaledb_information.hypertables WHERE is_distributed;
--> (hypertable_schema name, hypertable_name name, owner name, num_dimensions int2, num_chunks int8, compression_enabled bool, tablespaces _name, primary_dimension name, primary_dimension_type regtype)
--> multi_node | m | postgres | 2 | 2 | f | null | time | timestamp with time zone
SELECT h.data_nodes, c.data_nodes, c.chunk_name FROM timescaledb_information.hypertables h
  LEFT JOIN timescaledb_information.chunks c USING (hypertable_name) ORDER BY h.hypertable_name, 3;
--> (data_nodes _name, data_nodes _name, chunk_name name)
--> {local} | {local} | _dist_hyper_N_N_chunk
--> {local} | {local} | _dist_hyper_N_N_chunk
--> null | null | null
SELECT data_nodes FROM timescaledb_information.hypertables, timescaledb_information.chunks;
--> ERROR | 42702 | column reference "data_nodes" is ambiguous
CREATE VIEW per_node AS SELECT node, count(*) FROM timescaledb_information.chunks, unnest(data_nodes) AS node GROUP BY node;
SELECT * FROM per_node;
--> (node name, count int8)
--> local | 2
SELECT data_nodes, count(*) FROM timescaledb_information.chunks GROUP BY data_nodes;
--> (data_nodes _name, count int8)
--> {local} | 2
SELECT (SELECT h.is_distributed), to_jsonb(h) ? 'is_distributed' AS in_row FROM timescaledb_information.hypertables h ORDER BY 1;
--> (is_distributed bool, in_row bool)
--> f | f
--> t | f
SELECT * FROM timescaledb_experimental.chunk_replication_status;
--> (hypertable_schema name, hypertable_name name, chunk_schema name, chunk_name name, desired_num_replicas int2, num_replicas int8, replica_nodes _name, non_replica_nodes _name)
--> multi_node | m | _timescaledb_internal | _dist_hyper_N_N_chunk | 1 | 1 | {local} | null
--> multi_node | m | _timescaledb_internal | _dist_hyper_N_N_chunk | 1 | 1 | {local} | null
SELECT hypertable, chunk, nodes, reader, bytes > 0 AS has_bytes FROM orrery.chunks;
--> (hypertable regclass, chunk regclass, nodes _text, reader text, has_bytes bool)
--> m | _timescaledb_internal._dist_hyper_N_N_chunk | {local} | local | t
--> m | _timescaledb_internal._dist_hyper_N_N_chunk | {local} | local | t
SELECT node_name, total_bytes = hypertable_size('m') AS is_all FROM hypertable_detailed_size('m');
--> (node_name name, is_all bool)
--> local | t
SELECT chunk_name, node_name FROM chunks_detailed_size('m');
--> (chunk_name name, node_name name)
--> _dist_hyper_N_N_chunk | local
--> _dist_hyper_N_N_chunk | local
SELECT node_name, node_hypertable_id, block_chunks FROM _timescaledb_catalog.hypertable_data_node;
--> (node_name name, node_hypertable_id int4, block_chunks bool)
--> local | null | f
SELECT node_name, count(*) FROM _timescaledb_catalog.chunk_data_node GROUP BY 1;
--> (node_name name, count int8)
--> local | 2
SELECT node_name FROM hypertable_detailed_size('plain');
--> (node_name name)
--> null

SELECT set_replication_factor('m', 3);
--> ERROR | TS170 | replication factor too large for hypertable "m"
--> detail: The hypertable has 1 data node, and the factor is 3.
--> hint: Add nodes with orrery.add_nodes(), or ask for fewer copies.
SELECT set_replication_factor('m', NULL);
--> ERROR | 22023 | invalid replication factor
--> hint: A hypertable's replication factor must be between 1 and 32767.
BEGIN;
SELECT set_replication_factor('plain', 1);
--> (set_replication_factor void)
-->
SELECT is_distributed FROM timescaledb_information.hypertables WHERE hypertable_name = 'plain';
--> (is_distributed bool)
--> t
ROLLBACK;
SELECT is_distributed FROM timescaledb_information.hypertables WHERE hypertable_name = 'plain';
--> (is_distributed bool)
--> f
SELECT add_data_node('dn1', host => 'localhost');
--> ERROR | 55000 | a server that is alone cannot add one node
--> detail: Two nodes would be lost with either of them, since most have to agree.
--> hint: Add two at once: SELECT orrery.add_nodes('b=host:port', 'c=host:port').
SELECT add_data_node('local', host => 'localhost');
--> NOTICE | TS120 | data node "local" already exists, skipping
--> (add_data_node void)
-->
GRANT USAGE ON FOREIGN SERVER local TO PUBLIC;
--> NOTICE | 00000 | every role may use data node "local"
GRANT USAGE ON FOREIGN SERVER local, dn1 TO PUBLIC;
--> NOTICE | 00000 | every role may use data node "local"
--> ERROR | 42704 | server "dn1" does not exist
REVOKE USAGE ON FOREIGN SERVER local FROM nobody;
--> ERROR | 42704 | role "nobody" does not exist
REVOKE SELECT ON FOREIGN SERVER local FROM PUBLIC;
--> WARNING | 01006 | no privileges could be revoked for "local" | Every role may use every data node.
--> ERROR | 0LP01 | invalid privilege type SELECT for foreign server
GRANT USAGE ON FOREIGN DATA WRAPPER timescaledb_fdw TO PUBLIC;
--> WARNING | 01007 | no privileges were granted for "timescaledb_fdw" | Only superusers add data nodes.
REVOKE ALL ON FOREIGN DATA WRAPPER timescaledb_fdw FROM PUBLIC;
--> NOTICE | 00000 | no role has privileges for "timescaledb_fdw" | Only superusers add data nodes.
REVOKE USAGE ON FOREIGN SERVER local FROM PUBLIC;
--> WARNING | 01006 | no privileges could be revoked for "local" | Every role may use every data node.
SELECT attach_data_node('dn1', 'm');
--> ERROR | 42704 | data node "dn1" does not exist
--> hint: The nodes are: local.
SELECT attach_data_node('local', 'm');
--> NOTICE | 00000 | hypertable "m" uses all data nodes already
--> (attach_data_node void)
-->
SELECT detach_data_node('local', 'm', force => true);
--> ERROR | TS170 | insufficient number of data nodes for distributed hypertable "m"
--> detail: It needs 1, and 0 would remain.
SELECT delete_data_node('dn1');
--> ERROR | 42704 | data node "dn1" does not exist
--> hint: The nodes are: local.
SELECT delete_data_node('dn1', if_exists => true);
--> NOTICE | 00000 | data node "dn1" does not exist, skipping
--> (delete_data_node void)
-->
SELECT delete_data_node('local');
--> ERROR | 55000 | this server is alone
SELECT alter_data_node('local', available => true);
--> (alter_data_node void)
-->
SELECT alter_data_node('local', available => false);
--> ERROR | 0A000 | a server that is alone cannot be made unavailable
SELECT timescaledb_experimental.block_new_chunks('local', 'm');
--> ERROR | TS170 | insufficient number of data nodes for distributed hypertable "m"
--> detail: It needs 1, and 0 would remain.
SELECT timescaledb_experimental.allow_new_chunks('local');
--> (allow_new_chunks int4)
--> 0
DO $$ DECLARE c regclass := show_chunks('m') LIMIT 1; BEGIN CALL timescaledb_experimental.copy_chunk(c, 'local', 'local'); END $$;
--> ERROR | 22023 | source and destination data node match
DO $$ DECLARE c regclass := show_chunks('m') LIMIT 1; BEGIN CALL timescaledb_experimental.move_chunk(c, 'local', 'dn1'); END $$;
--> ERROR | 42704 | data node "dn1" does not exist
--> hint: The nodes are: local.
DO $$ BEGIN PERFORM _timescaledb_functions.chunk_drop_replica(c, 'local') FROM show_chunks('m') c;
  EXCEPTION WHEN SQLSTATE 'TS170' THEN RAISE NOTICE 'the only copy stays'; END $$;
--> NOTICE | 00000 | the only copy stays
SELECT orrery.move_chunk(chunk, '{local}') FROM orrery.chunks LIMIT 1;
--> (move_chunk void)
-->

-- A statement for the data nodes runs once, and may have run on the access node before.
CALL distributed_exec('CREATE SCHEMA far; CREATE TYPE far.mood AS ENUM (''ok'')');
SELECT 'ok'::far.mood;
--> (mood "far"."mood")
--> ok
CALL distributed_exec($$ CREATE TYPE far.mood AS ENUM ('ok') $$);
--> NOTICE | 42710 | type "mood" already exists, skipping
DROP TYPE far.mood;
CALL distributed_exec('DROP TYPE far.mood; DROP SCHEMA far');
--> NOTICE | 42704 | type "far.mood" does not exist, skipping
CALL distributed_exec('CREATE TABLE undone (); SELECT 1 / 0');
--> ERROR | 22012 | division by zero
SELECT to_regclass('undone'), to_regnamespace('far');
--> (to_regclass regclass, to_regnamespace regnamespace)
--> null | null
CREATE TABLE kinds (a int, b int CONSTRAINT positive CHECK (b > 0));
CREATE TYPE level AS ENUM ('low');
CALL distributed_exec('ALTER TABLE kinds ADD b int, ADD c int, DROP z, DROP CONSTRAINT z');
--> NOTICE | 00000 | column "z" of relation "kinds" does not exist, skipping
--> NOTICE | 00000 | constraint "z" of relation "kinds" does not exist, skipping
--> NOTICE | 42701 | column "b" of relation "kinds" already exists, skipping
CALL distributed_exec('ALTER TABLE kinds ADD CONSTRAINT positive CHECK (b > 0)');
--> NOTICE | 42710 | constraint "positive" for relation "kinds" already exists, skipping
CALL distributed_exec('ALTER TABLE kinds ADD CONSTRAINT positive CHECK (b > 0), ADD d int');
--> ERROR | 42710 | constraint "positive" for relation "kinds" already exists
CALL distributed_exec('ALTER TABLE kinds ADD CONSTRAINT m UNIQUE (a)');
--> ERROR | 42P07 | relation "m" already exists
CALL distributed_exec('ALTER TABLE kinds RENAME z TO e');
--> ERROR | 42703 | column "z" does not exist
CALL distributed_exec('ALTER TABLE kinds RENAME TO sorts');
CALL distributed_exec('ALTER TABLE kinds ADD f int');
--> ERROR | 42P01 | relation "kinds" does not exist
CALL distributed_exec($$ ALTER TYPE level ADD VALUE 'low' $$);
--> NOTICE | 42710 | enum label "low" already exists, skipping
SELECT * FROM sorts;
--> (a int4, b int4, c int4)
CALL distributed_exec('DELETE FROM m');
--> ERROR | 0A000 | distributed_exec() cannot change rows
--> detail: A data node has no rows of its own: every table is the same on all nodes.
--> hint: Run the statement itself, once.
CALL distributed_exec('TRUNCATE m');
--> ERROR | 0A000 | distributed_exec() cannot change rows
--> detail: A data node has no rows of its own: every table is the same on all nodes.
--> hint: Run the statement itself, once.
CALL distributed_exec('COMMIT');
--> ERROR | 0A000 | distributed_exec() cannot run transaction commands
CALL distributed_exec('SELEC 1');
--> ERROR | 42601 | syntax error at or near "SELEC"
CALL distributed_exec('SELECT 1', '{dn1}');
--> ERROR | 42704 | data node "dn1" does not exist
--> hint: The nodes are: local.
CALL distributed_exec('VACUUM m');
--> ERROR | 25001 | VACUUM cannot be executed from a function
CALL distributed_exec('VACUUM m', transactional => false);
SELECT count(*) FROM m;
--> (count int8)
--> 2
SELECT create_distributed_restore_point('p');
--> ERROR | 0A000 | create_distributed_restore_point is not supported

-- What monitors, maintenance jobs and scripts for passwords ask of nodes.
SELECT node_name, _timescaledb_internal.ping_data_node(node_name) FROM timescaledb_information.data_nodes;
--> WARNING | 01000 | function _timescaledb_internal.ping_data_node(name,interval) is deprecated and has been moved to _timescaledb_functions schema. this compatibility function will be removed in a future version.
--> (node_name name, ping_data_node bool)
--> local | t
SELECT * FROM _timescaledb_internal.health();
--> WARNING | 01000 | function _timescaledb_internal.health() is deprecated and has been moved to _timescaledb_functions schema. this compatibility function will be removed in a future version.
--> (node_name name, healthy bool, in_recovery bool, error text)
--> local | t | f | null
SELECT _timescaledb_functions.ping_data_node('dn1');
--> ERROR | 42704 | data node "dn1" does not exist
--> hint: The nodes are: local.
SELECT _timescaledb_functions.remote_txn_heal_data_node(s.oid) FROM pg_foreign_server s JOIN pg_foreign_data_wrapper w ON w.oid = s.srvfdw WHERE w.fdwname = 'timescaledb_fdw';
--> (remote_txn_heal_data_node int4)
SELECT _timescaledb_functions.remote_txn_heal_data_node(1);
--> ERROR | 42809 | no foreign server is a data node
--> detail: The leader commits alone, so no node has transactions to resolve.
CALL timescaledb_experimental.cleanup_copy_chunk_operation('mine');
--> NOTICE | 00000 | there is nothing to clean up | Nodes finish or give up the copies of chunks by themselves.
CREATE USER MAPPING FOR CURRENT_USER SERVER local OPTIONS (password 'x');
--> NOTICE | 00000 | data node "local" needs no user mapping, skipping
ALTER USER MAPPING FOR PUBLIC SERVER local OPTIONS (SET password 'y');
--> NOTICE | 00000 | data node "local" needs no user mapping, skipping
DROP USER MAPPING FOR CURRENT_USER SERVER local;
--> NOTICE | 00000 | data node "local" needs no user mapping, skipping
CREATE USER MAPPING FOR nobody SERVER local;
--> ERROR | 42704 | role "nobody" does not exist
