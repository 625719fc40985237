-- What is stored means the functions, types and tables that its author named, whatever search path a reader has.

CREATE SCHEMA nist_own;
CREATE TYPE temper AS ENUM ('good', 'bad');
CREATE TYPE nist_own.temper AS ENUM ('other');
CREATE FUNCTION twice(int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT $1 * 2';
CREATE FUNCTION nist_own.twice(int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT -1';
CREATE FUNCTION nist_own.lower(text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT ''hijacked''::text';
CREATE FUNCTION nist_own.upper(text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN ''hijacked''; END';
CREATE FUNCTION nist_own.length(text) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT 5';
CREATE FUNCTION nist_own.now() RETURNS timestamptz LANGUAGE sql STABLE AS 'SELECT ''2000-01-01''::timestamptz';
CREATE FUNCTION nist_own.generate_series(int, int) RETURNS SETOF int LANGUAGE sql AS 'SELECT 7';
CREATE AGGREGATE nist_own.max(int) (sfunc = int4smaller, stype = int);

CREATE DOMAIN short AS text CHECK (length(VALUE) < 4) DEFAULT lower('DEF');
CREATE TABLE t (a text DEFAULT lower('ABC'), b int, c int GENERATED ALWAYS AS (length(a)) STORED, d short, m text DEFAULT 'good'::temper,
  CHECK (length(a) > 2), CONSTRAINT small CHECK (twice(b) < 100));
CREATE UNIQUE INDEX t_lower ON t (lower(a)) WHERE length(a) > 3;
CREATE TABLE log (text text);
CREATE FUNCTION logged() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO names_in_stored_text.log VALUES (NEW.a); RETURN NEW; END';
CREATE TRIGGER logs BEFORE INSERT ON t FOR EACH ROW WHEN (lower(NEW.a) = 'logged' AND twice(NEW.b) = 4) EXECUTE FUNCTION logged();
CREATE FUNCTION defaulted(x text DEFAULT lower('X'), y int DEFAULT twice(2)) RETURNS text LANGUAGE plpgsql AS 'BEGIN RETURN x || y; END';
CREATE VIEW v AS SELECT lower(a) AS a, upper(a) AS u, twice(b) AS b, m::temper AS m, temper(m) = 'good' AS is_good, now() > '2020-01-01' AS is_now FROM t;
CREATE VIEW sums AS SELECT max(b), count(*) FROM t;
CREATE VIEW numbers AS SELECT n FROM generate_series(1, 3) n;
CREATE VIEW rows AS SELECT * FROM json_to_record('{"x": "bad"}') AS r(x temper);
CREATE MATERIALIZED VIEW kept AS SELECT lower(a) AS a, max(b) FROM t GROUP BY 1;
CREATE TABLE parted (a text, b int) PARTITION BY LIST (lower(a));
CREATE TABLE parted_x PARTITION OF parted FOR VALUES IN ('x');
CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
CREATE VIEW "check" AS SELECT a, b FROM t WHERE length(a) < 8 WITH CHECK OPTION;

SET search_path = nist_own, names_in_stored_text, pg_catalog;
SELECT lower('A'), upper('a'), length('abc'), twice(3), now()::date, max(x) FROM generate_series(1, 3) x;
--> (lower text, upper text, length int4, twice int4, now date, max int4)
--> hijacked | hijacked | 5 | -1 | 2000-01-01 | 7
INSERT INTO t (a, b) VALUES ('LOGGED', 2);
--> 1 row
INSERT INTO t (b) VALUES (1);
--> 1 row
INSERT INTO t (a, b) VALUES ('logged', 3);
--> ERROR | 23505 | duplicate key value violates unique constraint "t_lower"
--> detail: Key (pg_catalog.lower(a))=(logged) already exists.
--> schema: names_in_stored_text
--> table: t
--> constraint: t_lower
INSERT INTO t (a, b) VALUES ('xy', 3);
--> ERROR | 23514 | new row for relation "t" violates check constraint "t_a_check"
--> detail: Failing row contains (xy, 3, 2, def, good).
--> schema: names_in_stored_text
--> table: t
--> constraint: t_a_check
INSERT INTO t (a, b) VALUES ('xyz', 60);
--> ERROR | 23514 | new row for relation "t" violates check constraint "small"
--> detail: Failing row contains (xyz, 60, 3, def, good).
--> schema: names_in_stored_text
--> table: t
--> constraint: small
INSERT INTO t (a, b, d) VALUES ('domain', 3, 'long text');
--> ERROR | 23514 | value for domain short violates check constraint "short_check"
--> schema: names_in_stored_text
--> type: short
--> constraint: short_check
INSERT INTO t (a, b) VALUES ('upsert', 4) ON CONFLICT DO NOTHING;
--> 1 row
INSERT INTO "check" VALUES ('far too long', 5);
--> ERROR | 44000 | new row violates check option for view "check"
--> detail: Failing row contains (far too long, 5, 12, def, good).
SELECT a, b, c, d, m FROM t ORDER BY b, a;
--> (a text, b int4, c int4, d text, m text)
--> abc | 1 | 3 | def | good
--> LOGGED | 2 | 6 | def | good
--> upsert | 4 | 6 | def | good
SELECT * FROM log;
--> (text text)
--> LOGGED
SELECT * FROM v ORDER BY b, a;
--> (a text, u text, b int4, m temper, is_good bool, is_now bool)
--> abc | ABC | 2 | good | t | t
--> logged | LOGGED | 4 | good | t | t
--> upsert | UPSERT | 8 | good | t | t
SELECT * FROM sums;
--> (max int4, count int8)
--> 4 | 3
SELECT * FROM numbers;
--> (n int4)
--> 1
--> 2
--> 3
SELECT * FROM rows;
--> (x temper)
--> bad
SELECT defaulted();
--> (defaulted text)
--> x4
SELECT 'text'::short;
--> ERROR | 23514 | value for domain short violates check constraint "short_check"
--> schema: names_in_stored_text
--> type: short
--> constraint: short_check
REFRESH MATERIALIZED VIEW kept;
SELECT * FROM kept ORDER BY a;
--> (a text, max int4)
--> abc | 1
--> logged | 2
--> upsert | 4
INSERT INTO parted VALUES ('X', 1), ('Y', 2);
--> 2 rows
SELECT tableoid::regclass, a FROM parted ORDER BY b;
--> (tableoid regclass, a text)
--> parted_x | X
--> parted_rest | Y

-- Changes of a table leave its other expressions alone; new ones mean what the path says now.
ALTER TABLE t ADD COLUMN e text DEFAULT lower('E');
ALTER TABLE t ADD CONSTRAINT five CHECK (length(a) = 5);
ALTER TABLE t ALTER COLUMN d TYPE text;
INSERT INTO t (a, b) VALUES ('ab', 1);
--> ERROR | 23514 | new row for relation "t" violates check constraint "t_a_check"
--> detail: Failing row contains (ab, 1, 2, null, good, hijacked).
--> schema: names_in_stored_text
--> table: t
--> constraint: t_a_check
INSERT INTO t (a, b) VALUES ('abcd', 1);
--> 1 row
CREATE TABLE copied (LIKE t INCLUDING ALL);
INSERT INTO copied (a, b) VALUES ('ab', 1);
--> ERROR | 23514 | new row for relation "copied" violates check constraint "t_a_check"
--> detail: Failing row contains (ab, 1, 2, null, good, hijacked).
--> schema: nist_own
--> table: copied
--> constraint: t_a_check
INSERT INTO copied (a, b) VALUES ('ABCD', 1), ('abcd', 2);
--> ERROR | 23505 | duplicate key value violates unique constraint "copied_lower_idx"
--> detail: Key (pg_catalog.lower(a))=(abcd) already exists.
--> schema: nist_own
--> table: copied
--> constraint: copied_lower_idx
CREATE VIEW later AS SELECT lower(a) AS a, upper(a) AS b FROM t;
SET search_path = names_in_stored_text;
SELECT a, b, c, e FROM t WHERE a = 'abcd';
--> (a text, b int4, c int4, e text)
--> abcd | 1 | 4 | hijacked
SELECT * FROM later LIMIT 1;
--> ERROR | 42P01 | relation "later" does not exist
--> position: 15
INSERT INTO t (a, b) VALUES ('new', 1) RETURNING a, e;
--> (a text, e text)
--> new | hijacked

-- Functions look names up with each call, unless their body is SQL itself.
CREATE FUNCTION by_text(text) RETURNS text LANGUAGE sql AS 'SELECT lower($1)';
CREATE FUNCTION by_return(x text) RETURNS text LANGUAGE sql RETURN lower(x);
CREATE FUNCTION by_block(x text) RETURNS text LANGUAGE sql BEGIN ATOMIC SELECT lower(x) || count(*) FROM log; END;
CREATE VIEW called AS SELECT by_text('A'), by_return('A'), by_block('A');
CREATE TABLE nist_own.log (text text);
SET search_path = nist_own, names_in_stored_text, pg_catalog;
SELECT by_text('A'), by_return('A'), by_block('A');
--> (by_text text, by_return text, by_block text)
--> hijacked | a | a1
SELECT * FROM called;
--> (by_text text, by_return text, by_block text)
--> hijacked | a | a1

SET search_path = names_in_stored_text;
SET client_min_messages = warning;
DROP SCHEMA nist_own CASCADE;
-- A result that is named after a user's type keeps that name.
CREATE TYPE breeze AS ENUM ('calm');
CREATE VIEW breezes AS SELECT z.breeze FROM (SELECT 'calm'::breeze) z;
ALTER TYPE breeze RENAME TO gale;
TABLE breezes;
--> (breeze gale)
--> calm
SELECT pg_get_viewdef('breezes');
--> (pg_get_viewdef text)
--> « SELECT z.breeze¶   FROM ( SELECT 'calm'::gale AS breeze) z;»
