-- Bodies of routines may give two entries of FROM one name, as earlier builds allowed. It means the first.
CREATE SCHEMA beside;
CREATE TABLE t (at int NOT NULL, a int);
CREATE TABLE beside.t (a int, b int);
INSERT INTO t VALUES (1, 2);
--> 1 rows
INSERT INTO beside.t VALUES (3, 2);
--> 1 rows
CREATE FUNCTION inlined() RETURNS int LANGUAGE sql AS 'SELECT t.a FROM t, beside.t';
CREATE FUNCTION called() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT t.a FROM t, (SELECT 1) t); END';
SELECT inlined(), called();
--> (inlined int4, called int4)
--> 2 | 2
CREATE FUNCTION bound() RETURNS int RETURN (SELECT t.a FROM t, beside.t);
--> ERROR | 42P09 | table reference "t" is ambiguous

-- A continuous aggregate over two tables of one name refreshes.
SELECT created FROM create_hypertable('t', by_range('at', 10), migrate_data => true);
--> NOTICE | 00000 | migrating data to chunks | Migration might take a while depending on the amount of data.
--> (created bool)
--> t
CREATE FUNCTION now_at() RETURNS int STABLE LANGUAGE sql AS 'SELECT 100';
SELECT set_integer_now_func('t', 'now_at');
--> (set_integer_now_func void)
-->
CREATE MATERIALIZED VIEW sums WITH (tsdb.continuous) AS SELECT time_bucket(10, at), sum(beside.t.a) FROM t JOIN beside.t ON b = at + 1 GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('sums', NULL, NULL);
SELECT * FROM sums;
--> (time_bucket int4, sum int8)
--> 0 | 3
ALTER TABLE beside.t RENAME TO u;
ALTER MATERIALIZED VIEW sums SET (tsdb.materialized_only = false);
INSERT INTO beside.u VALUES (4, 12);
--> 1 rows
INSERT INTO t VALUES (11, 0);
--> 1 rows
SELECT * FROM sums ORDER BY 1;
--> (time_bucket int4, sum int8)
--> 0 | 3
--> 10 | 4
DROP MATERIALIZED VIEW sums;
--> NOTICE | 00000 | drop cascades to table _timescaledb_internal._hyper_N_N_chunk
DROP TABLE beside.u;
DROP SCHEMA beside;

-- Earlier builds dumped views and bodies so; a dump switches the checks of bodies off.
CREATE SCHEMA beside;
CREATE TABLE dumped AS SELECT 1 AS a;
--> 1 rows
CREATE TABLE beside.dumped AS SELECT 2 AS b;
--> 1 rows
SET check_function_bodies = off;
CREATE VIEW of_dump AS SELECT dumped.a, beside.dumped.b FROM dumped, beside.dumped;
CREATE FUNCTION of_dump() RETURNS int RETURN (SELECT dumped.a FROM dumped, beside.dumped);
RESET check_function_bodies;
SELECT *, of_dump() FROM of_dump;
--> (a int4, b int4, of_dump int4)
--> 1 | 2 | 1
DROP FUNCTION of_dump;
DROP VIEW of_dump;
DROP TABLE beside.dumped;
DROP SCHEMA beside;
