-- An owner who may not log in gets a hypertable, but no policy, which could never run.

CREATE ROLE owner_without_login;
GRANT ALL ON SCHEMA owners_without_login TO owner_without_login;
SET ROLE owner_without_login;
CREATE TABLE unattended (t timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 't');
--> WARNING | 01000 | no columnstore policy was added to hypertable "unattended" | Hypertable owner must have LOGIN permission to run background tasks.
RESET ROLE;
SELECT compression_enabled, (SELECT count(*) FROM timescaledb_information.jobs WHERE hypertable_name = 'unattended') FROM timescaledb_information.hypertables WHERE hypertable_name = 'unattended';
--> (compression_enabled bool, count int8)
--> t | 0
DROP OWNED BY owner_without_login;
DROP ROLE owner_without_login;
