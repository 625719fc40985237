-- Rules, event triggers, publications and foreign tables beside hypertables.
CREATE TABLE ruled (t timestamptz NOT NULL, v int);
CREATE RULE quiet AS ON DELETE TO ruled DO INSTEAD NOTHING;
SELECT created FROM create_hypertable('ruled', 't');
--> ERROR | 0A000 | hypertables do not support rules
--> detail: Table "ruled" has attached rules, which do not work on hypertables.
--> hint: Remove the rules before creating a hypertable.
CREATE FOREIGN DATA WRAPPER beside_hypertables;
CREATE SERVER beside_hypertables FOREIGN DATA WRAPPER beside_hypertables;
CREATE FOREIGN TABLE far (t timestamptz NOT NULL) SERVER beside_hypertables;
SELECT created FROM create_hypertable('far', 't');
--> ERROR | 42809 | invalid relation type
DROP FOREIGN DATA WRAPPER beside_hypertables CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to server beside_hypertables ¶ drop cascades to foreign table far

-- The actions of a rule may write a hypertable.
CREATE TABLE history (t timestamptz NOT NULL, v int);
SELECT created FROM create_hypertable('history', 't');
--> (created bool)
--> t
CREATE RULE kept AS ON INSERT TO ruled DO ALSO INSERT INTO history VALUES (new.*);
CREATE RULE followed AS ON UPDATE TO ruled DO ALSO UPDATE history SET v = new.v WHERE t = old.t;
INSERT INTO ruled VALUES ('2020-01-01Z', 1), ('2021-01-01Z', 2);
--> 2 rows
UPDATE ruled SET v = v * 10 WHERE v = 2;
--> 1 rows
SELECT v FROM history ORDER BY t;
--> (v int4)
--> 1
--> 20

-- A publication of all tables leaves the server's own writes alone, and event triggers see no inner commands.
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t), sum(v) FROM history GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE FUNCTION tell() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '%', tg_tag; END $$;
CREATE EVENT TRIGGER beside_hypertables ON ddl_command_end EXECUTE FUNCTION tell();
CREATE PUBLICATION beside_hypertables FOR ALL TABLES;
--> WARNING | 55000 | wal_level is insufficient to publish logical changes | Set wal_level to "logical" before creating subscriptions.
--> NOTICE | 00000 | CREATE PUBLICATION
INSERT INTO history VALUES ('2020-01-01Z', 5), ('2022-01-01Z', 7);
--> 2 rows
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT sum FROM daily ORDER BY 1;
--> (sum int8)
--> 6
--> 7
--> 20
DELETE FROM history;
--> ERROR | 55000 | cannot delete from table "history" because it does not have a replica identity and publishes deletes
--> hint: To enable deleting from the table, set REPLICA IDENTITY using ALTER TABLE.
ALTER TABLE history SET (timescaledb.compress);
--> NOTICE | 00000 | ALTER TABLE
SELECT count(*) FROM drop_chunks('history', timestamptz '2020-06-01Z');
--> (count int8)
--> 1
DROP PUBLICATION beside_hypertables;
--> NOTICE | 00000 | DROP PUBLICATION
DROP EVENT TRIGGER beside_hypertables;

-- An action that writes in WITH must run alone, and fire no further rule.
CREATE TABLE arrivals (time timestamptz);
CREATE TABLE waiting (time timestamptz);
CREATE TABLE served (time timestamptz);
CREATE RULE serve AS ON INSERT TO arrivals DO ALSO
  WITH gone AS (DELETE FROM waiting RETURNING time) INSERT INTO served SELECT max(time) FROM gone;
INSERT INTO arrivals VALUES (NULL);
--> ERROR | 0A000 | data-modifying statements in WITH are supported only in a rule's action that runs alone
CREATE OR REPLACE RULE serve AS ON INSERT TO arrivals DO INSTEAD
  WITH gone AS (DELETE FROM waiting RETURNING time) INSERT INTO served SELECT max(time) FROM gone;
INSERT INTO arrivals VALUES (NULL);
--> 1 rows
CREATE RULE requeue AS ON INSERT TO served DO INSTEAD INSERT INTO waiting VALUES (NEW.time);
INSERT INTO arrivals VALUES (NULL);
--> ERROR | 0A000 | data-modifying statements in WITH are supported only in a rule's action that runs alone
