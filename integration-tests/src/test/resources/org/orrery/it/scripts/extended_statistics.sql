-- CREATE STATISTICS: kept, shown and dropped; nothing is planned by them.
CREATE TABLE t (a int, b int, c text, "D d" int);
CREATE STATISTICS s1 ON a, b FROM t;
CREATE STATISTICS s1 ON a, b FROM t;
--> ERROR | 42710 | statistics object "s1" already exists
CREATE STATISTICS IF NOT EXISTS s1 ON a, b FROM t;
--> NOTICE | 42710 | statistics object "s1" already exists, skipping
CREATE STATISTICS s2 (ndistinct, mcv) ON b, a, "D d" FROM t;
CREATE STATISTICS s3 ON (a + b), lower(c) FROM t;
CREATE STATISTICS s4 ON (a % 3) FROM t;
CREATE STATISTICS s5 (dependencies) ON c, (a * 2) FROM t;
CREATE STATISTICS ON a, c FROM t;
--> ERROR | 42601 | syntax error at or near "ON"
--> position: 19
CREATE STATISTICS bad ON a FROM t;
--> ERROR | 42P17 | extended statistics require at least 2 columns
CREATE STATISTICS bad ON a, a FROM t;
--> ERROR | 42701 | duplicate column name in statistics definition
CREATE STATISTICS bad ON a, nothere FROM t;
--> ERROR | 42703 | column "nothere" does not exist
CREATE STATISTICS bad ON a, ctid FROM t;
--> ERROR | 0A000 | statistics creation on system columns is not supported
CREATE STATISTICS bad (nothing) ON a, b FROM t;
--> ERROR | 42601 | unrecognized statistics kind "nothing"
CREATE STATISTICS bad (mcv) ON (a + 1) FROM t;
--> ERROR | 0A000 | when building statistics on a single expression, statistics kinds may not be specified
CREATE STATISTICS bad ON (a + 1), (a + 1) FROM t;
--> ERROR | 42701 | duplicate expression in statistics definition
CREATE STATISTICS bad ON a, b FROM nothere;
--> ERROR | 42P01 | relation "nothere" does not exist
CREATE STATISTICS bad ON a, b FROM t, t AS u;
--> ERROR | 0A000 | only a single relation is allowed in CREATE STATISTICS
CREATE STATISTICS bad ON a, b;
--> ERROR | 42601 | syntax error at end of input
--> position: 30
CREATE VIEW v AS SELECT * FROM t;
CREATE STATISTICS bad ON a, b FROM v;
--> ERROR | 42809 | cannot define statistics for relation "v"
--> detail: This operation is not supported for views.
CREATE STATISTICS nothere.bad ON a, b FROM t;
--> ERROR | 3F000 | schema "nothere" does not exist
SELECT stxname, stxrelid::regclass, stxnamespace = current_schema::regnamespace AS is_here, stxkeys, stxkind, stxstattarget, pg_get_statisticsobjdef(oid), pg_get_statisticsobjdef_columns(oid) FROM pg_statistic_ext WHERE stxrelid = 't'::regclass ORDER BY stxname;
--> (stxname name, stxrelid regclass, is_here bool, stxkeys int2vector, stxkind _char, stxstattarget int4, pg_get_statisticsobjdef text, pg_get_statisticsobjdef_columns text)
--> s1 | t | t | 1 2 | {d,f,m} | -1 | CREATE STATISTICS extended_statistics.s1 ON a, b FROM t | a, b
--> s2 | t | t | 1 2 4 | {d,m} | -1 | CREATE STATISTICS extended_statistics.s2 (ndistinct, mcv) ON a, b, "D d" FROM t | a, b, "D d"
--> s3 | t | t | «» | {d,f,m,e} | -1 | CREATE STATISTICS extended_statistics.s3 ON (a + b), lower(c) FROM t | (a + b), lower(c)
--> s4 | t | t | «» | {e} | -1 | CREATE STATISTICS extended_statistics.s4 ON (a % 3) FROM t | (a % 3)
--> s5 | t | t | 3 | {f,e} | -1 | CREATE STATISTICS extended_statistics.s5 (dependencies) ON c, (a * 2) FROM t | c, (a * 2)
SELECT pg_get_statisticsobjdef_expressions(oid), pg_get_expr(stxexprs, stxrelid) FROM pg_statistic_ext WHERE stxname = 's3';
--> (pg_get_statisticsobjdef_expressions _text, pg_get_expr text)
--> {"(a + b)",lower(c)} | (a + b), lower(c)
SELECT statistics_name, attnames, exprs, kinds FROM pg_stats_ext WHERE tablename = 't' ORDER BY 1;
--> (statistics_name name, attnames _name, exprs _text, kinds _char)
SELECT pg_statistics_obj_is_visible(oid) FROM pg_statistic_ext WHERE stxname = 's1';
--> (pg_statistics_obj_is_visible bool)
--> t

ALTER STATISTICS s1 RENAME TO renamed;
ALTER STATISTICS s1 RENAME TO again;
--> ERROR | 42704 | statistics object "s1" does not exist
ALTER STATISTICS renamed RENAME TO s2;
--> ERROR | 42710 | statistics object "s2" already exists in schema "extended_statistics"
ALTER STATISTICS s2 SET STATISTICS 500;
ALTER STATISTICS nothere SET STATISTICS 500;
--> ERROR | 42704 | statistics object "nothere" does not exist
ALTER STATISTICS IF EXISTS nothere SET STATISTICS 500;
--> NOTICE | 00000 | statistics object "nothere" does not exist, skipping
COMMENT ON STATISTICS s2 IS 'about numbers';
SELECT obj_description(oid, 'pg_statistic_ext'), stxstattarget FROM pg_statistic_ext WHERE stxname = 's2';
--> (obj_description text, stxstattarget int4)
--> about numbers | 500
COMMENT ON STATISTICS nothere IS 'nobody';
--> ERROR | 42704 | statistics object "nothere" does not exist
ALTER TABLE t RENAME COLUMN a TO first;
SELECT pg_get_statisticsobjdef(oid) FROM pg_statistic_ext WHERE stxrelid = 't'::regclass ORDER BY stxname;
--> (pg_get_statisticsobjdef text)
--> CREATE STATISTICS extended_statistics.renamed ON first, b FROM t
--> CREATE STATISTICS extended_statistics.s2 (ndistinct, mcv) ON first, b, "D d" FROM t
--> CREATE STATISTICS extended_statistics.s3 ON (first + b), lower(c) FROM t
--> CREATE STATISTICS extended_statistics.s4 ON (first % 3) FROM t
--> CREATE STATISTICS extended_statistics.s5 (dependencies) ON c, (first * 2) FROM t
DROP VIEW v;
ALTER TABLE t DROP COLUMN b;
SELECT stxname FROM pg_statistic_ext WHERE stxrelid = 't'::regclass ORDER BY stxname;
--> (stxname name)
--> s4
--> s5
DROP STATISTICS nothere;
--> ERROR | 42704 | statistics object "nothere" does not exist
DROP STATISTICS IF EXISTS nothere, s4;
--> NOTICE | 00000 | statistics object "nothere" does not exist, skipping
DROP STATISTICS s5;
DROP TABLE t CASCADE;
SELECT count(*) FROM pg_statistic_ext WHERE stxname LIKE 's%';
--> (count int8)
--> 0

-- They belong to the role that made them, which stays as long as they do.
CREATE ROLE exst_ann;
CREATE ROLE exst_bob;
CREATE SCHEMA exst_own AUTHORIZATION exst_ann;
SET ROLE exst_ann;
CREATE TABLE exst_own.t (a int, b int);
CREATE STATISTICS exst_own.st ON a, b FROM exst_own.t;
CREATE TABLE exst_own.u (a int, b int);
CREATE STATISTICS exst_own.su ON a, b FROM exst_own.u;
RESET ROLE;
ALTER TABLE exst_own.t OWNER TO postgres;
SELECT stxname, stxowner::regrole FROM pg_statistic_ext WHERE stxnamespace = 'exst_own'::regnamespace ORDER BY 1;
--> (stxname name, stxowner regrole)
--> st | exst_ann
--> su | exst_ann
DROP ROLE exst_ann;
--> ERROR | 2BP01 | role "exst_ann" cannot be dropped because some objects depend on it
--> detail: owner of schema exst_own¶owner of statistics object exst_own.st¶owner of table exst_own.u¶owner of statistics object exst_own.su
REASSIGN OWNED BY exst_ann TO exst_bob;
SELECT stxname, stxowner::regrole FROM pg_statistic_ext WHERE stxnamespace = 'exst_own'::regnamespace ORDER BY 1;
--> (stxname name, stxowner regrole)
--> st | exst_bob
--> su | exst_bob
DROP ROLE exst_ann;
ALTER SCHEMA exst_own OWNER TO postgres;
DROP OWNED BY exst_bob;
SELECT stxname, stxowner::regrole FROM pg_statistic_ext WHERE stxnamespace = 'exst_own'::regnamespace ORDER BY 1;
--> (stxname name, stxowner regrole)
DROP ROLE exst_bob;
DROP SCHEMA exst_own CASCADE;
--> NOTICE | 00000 | drop cascades to table exst_own.t

-- Expressions need not be immutable, and a row keeps its parentheses.
create table spans (a int, span interval);
create statistics of_row on (row(a)) from spans;
create statistics of_ends on a, (now() + span) from spans;
create statistics of_table on (tableoid::int + 1) from spans;
--> ERROR | 0A000 | statistics creation on system columns is not supported
select pg_get_statisticsobjdef(oid) from pg_statistic_ext where stxrelid = 'spans'::regclass order by 1;
--> (pg_get_statisticsobjdef text)
--> CREATE STATISTICS extended_statistics.of_ends ON a, (now() + span) FROM spans
--> CREATE STATISTICS extended_statistics.of_row ON (ROW(a)) FROM spans

-- The parts take neither an operator class nor an order.
create table unordered (a int, b int);
create statistics classed on a int4_ops, b from unordered;
--> ERROR | 42601 | syntax error at or near "int4_ops"
--> position: 32
create statistics descending on (a + 1) desc, b from unordered;
--> ERROR | 42601 | syntax error at or near "desc"
--> position: 41
