-- A shared WITH query runs as far as it is read, and once.

CREATE TABLE t (a int, b int);
INSERT INTO t VALUES (1, 1), (2, NULL), (NULL, NULL), (3, 0);
--> 4 rows
CREATE SEQUENCE s;
WITH x AS MATERIALIZED (SELECT 6 / (3 - g) FROM generate_series(1, 5) g) SELECT * FROM x LIMIT 2;
--> (?column? int4)
--> 3
--> 6
WITH x AS (SELECT nextval('s') FROM t) SELECT * FROM x LIMIT 2;
--> (nextval int8)
--> 1
--> 2
SELECT currval('s');
--> (currval int8)
--> 2
WITH x AS (SELECT nextval('s') n FROM t) SELECT (SELECT n FROM x LIMIT 1), (SELECT array_agg(n) FROM x), (SELECT n FROM x OFFSET 1 LIMIT 1);
--> (n int8, array_agg _int8, n int8)
--> 3 | {3,4,5,6} | 4
WITH x AS NOT MATERIALIZED (SELECT nextval('s') n) SELECT l.n = r.n FROM x l, x r;
--> (?column? bool)
--> t
WITH x AS MATERIALIZED (SELECT g FROM generate_series(1, 3000) g WHERE g % 7 > 0)
SELECT (SELECT g FROM x LIMIT 1), count(*), sum(r.g) FROM x l JOIN x r ON l.g = r.g + 1;
--> (g int4, count int8, sum int8)
--> 1 | 2143 | 3213644
-- Reading a LATERAL's rows for all keys meets the error first, and tries row by row then.
CREATE TABLE divisors AS SELECT g AS id, (g <> 1025)::int AS d FROM generate_series(1, 4000) g;
--> 4000 rows
WITH x AS MATERIALIZED (SELECT id, 1 / d AS q FROM divisors)
SELECT count(q) FROM divisors o, LATERAL (SELECT q FROM x WHERE x.id / 2 = o.id LIMIT 2) l;
--> ERROR | 22012 | division by zero
WITH x AS MATERIALIZED (SELECT * FROM t) INSERT INTO t (SELECT * FROM x LIMIT 0) UNION ALL SELECT * FROM x WHERE a = 1;
--> 1 row

-- A grouped row can be tested for NULL.
SELECT t, t IS NULL, t IS NOT NULL FROM t GROUP BY ROLLUP (t) ORDER BY 1;
--> (t t, ?column? bool, ?column? bool)
--> (1,1) | f | t
--> (2,) | f | f
--> (3,0) | f | t
--> (,) | t | f
--> NULL | t | f
SELECT ROW(a, b), count(*) FROM t GROUP BY ROW(a, b) HAVING ROW(a, b) IS NULL OR count(*) > 1 ORDER BY 1;
--> (row record, count int8)
--> (1,1) | 2
--> (,) | 1
SELECT a IS NULL FROM t GROUP BY ROW(a, b);
--> ERROR | 42803 | column "t.a" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 8

-- One name means one entry of FROM.
CREATE SCHEMA other;
CREATE TABLE other.t (a int);
INSERT INTO other.t VALUES (9);
--> 1 row
SELECT 1 FROM t, (SELECT 1) t;
--> ERROR | 42712 | table name "t" specified more than once
SELECT 1 FROM other.t t JOIN t ON true;
--> ERROR | 42712 | table name "t" specified more than once
SELECT 1 FROM t JOIN other.t o USING (a) AS t;
--> ERROR | 42712 | table name "t" specified more than once
UPDATE t SET a = 1 FROM generate_series(1, 2) t;
--> ERROR | 42712 | table name "t" specified more than once
SELECT t.a FROM t, other.t;
--> ERROR | 42P09 | table reference "t" is ambiguous
--> position: 8
SELECT t FROM t, other.t;
--> ERROR | 42P09 | table reference "t" is ambiguous
--> position: 8
SELECT other.t.a, b FROM t, other.t WHERE b = 0;
--> (a int4, b int4)
--> 9 | 0
CREATE VIEW both_tables AS SELECT b, other.t.* FROM t, other.t;
SELECT * FROM both_tables WHERE b = 0;
--> (b int4, a int4)
--> 0 | 9
SELECT a between, b in, 1 and FROM t WHERE b = 0;
--> (between int4, in int4, and int4)
--> 3 | 0 | 1

-- Settings for quotes.
SET quote_all_identifiers = on;
SELECT quote_ident('a'), format('%I', 'b'), 't'::regclass, 'abs(int)'::regprocedure;
--> (quote_ident text, format text, regclass regclass, regprocedure regprocedure)
--> "a" | "b" | "t" | "abs"(integer)
CREATE VIEW quoted AS SELECT a, abs(b) FROM t;
SELECT pg_get_viewdef('quoted');
--> (pg_get_viewdef text)
--> « SELECT "t"."a",¶    "abs"("t"."b") AS "abs"¶   FROM "t";»
RESET quote_all_identifiers;
SELECT pg_get_viewdef('quoted');
--> (pg_get_viewdef text)
--> « SELECT t.a,¶    abs(t.b) AS abs¶   FROM t;»
SET backslash_quote = off;
SELECT E'a\'b';
--> ERROR | 22P06 | unsafe use of \' in a string literal
--> position: 8
--> hint: Use '' to write quotes in strings. \' is insecure in client-only encodings.
SELECT E'a\\''b';
--> (?column? text)
--> a\'b
RESET backslash_quote;

-- Rare arguments.
CREATE FUNCTION twice(x anyelement, OUT one anyelement, OUT two anyarray) LANGUAGE sql AS 'SELECT x, ARRAY[x, x]';
SELECT * FROM twice(ROW(1, 2));
--> (one record, two _record)
--> (1,2) | {"(1,2)","(1,2)"}
SELECT position(B'' IN B''), position(B'' IN B'1'), '(-1,0)'::tid;
--> (position int4, position int4, tid tid)
--> 0 | 1 | (4294967295,0)
SELECT hashtid('(70000,2)'), hashoidvectorextended('1 2', 1), hashoidvector('');
--> (hashtid int4, hashoidvectorextended int8, hashoidvector int4)
--> -179335486 | -6906832616821933929 | -1477818771
SELECT jsonb_path_query_tz('"1000000-01-01"', '$.datetime() > "2020-01-01 12:00:00".datetime()');
--> (jsonb_path_query_tz jsonb)
--> true
SELECT to_regrole('a.b');
--> ERROR | 42602 | invalid name syntax
SELECT to_regtype('varchar(0)');
--> ERROR | 22023 | length for type varchar must be at least 1
SELECT 'setof int'::regtype;
--> ERROR | 42601 | invalid type name "setof int"
--> position: 8
SELECT convert_to('中', 'EUC_TW'), convert_to('한', 'JOHAB');
--> (convert_to bytea, convert_to bytea)
--> \xc4e3 | \xd065
SELECT timeline_id, max_identifier_length, min_recovery_end_lsn FROM pg_control_checkpoint(), pg_control_init(), pg_control_recovery();
--> (timeline_id int4, max_identifier_length int4, min_recovery_end_lsn pg_lsn)
--> 1 | 64 | 0/0
SELECT count(*) FROM pg_control_system();
--> (count int8)
--> 1
CREATE TABLE keyed (id int PRIMARY KEY, list int[]);
INSERT INTO keyed VALUES (1, NULL);
--> 1 row
SELECT ctid IS NULL, xmin IS NULL, tableoid::regclass FROM keyed GROUP BY id;
--> (?column? bool, ?column? bool, tableoid regclass)
--> f | f | keyed
UPDATE keyed SET list[2:1] = '{}' RETURNING list;
--> (list _int4)
--> {}
SELECT ARRAY(SELECT '1 2'::int2vector UNION ALL SELECT '3');
--> (array _int2vector)
--> {"1 2",3}
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
SELECT hashtext('a' COLLATE any_case) = hashtext('A' COLLATE any_case), hashtext('a' COLLATE "en-x-icu") = hashtext('a');
--> (?column? bool, ?column? bool)
--> t | t
SELECT archived_count, pg_stat_get_db_conflict_lock(1), pg_stat_get_buf_alloc() >= 0 FROM pg_stat_get_archiver();
--> (archived_count int8, pg_stat_get_db_conflict_lock int8, ?column? bool)
--> 0 | 0 | t
SELECT count(*) FROM pg_tablespace_databases(1663) d JOIN pg_database ON oid = d WHERE datname = current_database();
--> (count int8)
--> 1

-- A recursion without an end still stops with its readers in a statement that writes.
WITH RECURSIVE r(n) AS (SELECT id FROM keyed UNION ALL SELECT n + 1 FROM r)
INSERT INTO t (a) (SELECT n FROM r LIMIT 2) UNION ALL (SELECT n FROM r LIMIT 1);
--> 3 rows

-- A shown write tells its target from another table of that name.
CREATE TABLE ruled (a int);
CREATE RULE deletes AS ON UPDATE TO ruled DO ALSO DELETE FROM t USING other.t WHERE b = other.t.a;
SELECT substring(definition FROM 'USING.*') FROM pg_rules WHERE rulename = 'deletes' AND tablename = 'ruled';
--> (substring text)
--> USING other.t t_1¶  WHERE (t.b = t_1.a);
