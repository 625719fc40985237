-- A string before BETWEEN or IN has its own type in each comparison, also in a stored query.
CREATE TABLE t (i int, x text, d date, ts timestamp);
INSERT INTO t VALUES (1, '1', '2020-01-01', '2020-01-01 10:00');
--> 1 row
CREATE VIEW v AS SELECT '2020-01-01 11:00' BETWEEN ts AND d AS a, '2020-01-01 11:00' NOT BETWEEN ts AND d AS b, '2020-01-01 09:00' BETWEEN SYMMETRIC ts AND d AS c, '2020-01-01 11:00' IN (d, ts) AS e, '01' NOT IN (x, i) AS f, '1' IN (x, i, NULL) AS g FROM t;
SELECT * FROM v;
--> (a bool, b bool, c bool, e bool, f bool, g bool)
--> t | f | t | t | f | t
SELECT pg_get_viewdef('v', true);
--> (pg_get_viewdef text)
--> « SELECT '2020-01-01 11:00:00'::timestamp without time zone >= t.ts AND '2020-01-01'::date <= t.d AS a,¶    '2020-01-01 11:00:00'::timestamp without time zone < t.ts OR '2020-01-01'::date > t.d AS b,¶    '2020-01-01 09:00:00'::timestamp without time zone >= t.ts AND '2020-01-01'::date <= t.d OR '2020-01-01'::date >= t.d AND '2020-01-01 09:00:00'::timestamp without time zone <= t.ts AS c,¶    '2020-01-01'::date = t.d OR '2020-01-01 11:00:00'::timestamp without time zone = t.ts AS e,¶    '01'::text <> t.x AND 1 <> t.i AS f,¶    '1'::text = t.x OR 1 = t.i OR '1'::text = NULL::text AS g¶   FROM t;»
CREATE FUNCTION f() RETURNS boolean RETURN (SELECT '01' IN (i, x) FROM t);
SELECT f();
--> (f bool)
--> t
CREATE TABLE log (hit boolean);
CREATE RULE r AS ON UPDATE TO t DO ALSO INSERT INTO log VALUES ('01' IN (NEW.i, NEW.x));
UPDATE t SET i = 1;
--> 1 row
SELECT * FROM log;
--> (hit bool)
--> t
-- A field keeps a type that a domain's check needs.
CREATE TYPE pair AS (a int, b int);
CREATE DOMAIN positive AS pair NOT NULL CHECK ((VALUE).a > 0);
ALTER TYPE pair ALTER ATTRIBUTE a TYPE text;
--> ERROR | 42883 | operator does not exist: text > integer
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
ALTER TYPE pair ALTER ATTRIBUTE a TYPE bigint;
SELECT ROW(5000000000, 1)::positive;
--> (row pair)
--> (5000000000,1)
CREATE DOMAIN entry AS log CHECK ((VALUE).hit);
DROP RULE r ON t;
ALTER TABLE log ALTER hit TYPE int USING 1;
--> ERROR | 42804 | argument of CHECK must be type boolean, not type integer
-- So has a string or NULL in a row.
CREATE VIEW in_rows AS SELECT ('2020-01-01 10:00', 1) IN ((ts, 1), (d, 1)) AS a, ('01', i) NOT IN ((i, 1), (x, 1)) AS b, (1, '2020-01-01 11:00') BETWEEN (1, ts) AND (1, d) AS c, (NULL, 1) IN ((i, 2), (x, 2)) AS e, NULL IN (i, x) AS f, ('1', '1') IN ((i, x), (x, i)) AS g FROM t;
SELECT * FROM in_rows;
--> (a bool, b bool, c bool, e bool, f bool, g bool)
--> t | f | t | f | NULL | t
