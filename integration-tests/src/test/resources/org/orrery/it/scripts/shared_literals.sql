-- Statements that differ in literals share a plan, and each answers as if it were planned alone.
CREATE TABLE t (id serial, v varchar(3), n numeric(3,1), k int UNIQUE, at date, f float4);
-- A literal that does not fit fails before a serial number is drawn, and without any row.
INSERT INTO t (v, n) VALUES ('abc', 1) RETURNING id;
--> (id serial)
--> 1
INSERT INTO t (v, n) VALUES ('abcd', 1) RETURNING id;
--> ERROR | 22001 | value too long for type character varying(3)
INSERT INTO t (v, n) VALUES ('ab   ', 2.25) RETURNING id, v, n;
--> (id serial, v varchar, n numeric)
--> 2 | «ab » | 2.3
UPDATE t SET v = 'abcd' WHERE k = 5;
--> ERROR | 22001 | value too long for type character varying(3)
UPDATE t SET v = 'abc' WHERE k = 5;
-- Several rows.
INSERT INTO t (v, k, at) VALUES ('a', 1, '2026-01-01'), ('b', 2, '2026-01-02') RETURNING id, v, k, at;
--> (id serial, v varchar, k int4, at date)
--> 3 | a | 1 | 2026-01-01
--> 4 | b | 2 | 2026-01-02
INSERT INTO t (v, k, at) VALUES ('c', 3, '2026-01-03'), ('long', 4, '2026-01-04') RETURNING id, v, k, at;
--> ERROR | 22001 | value too long for type character varying(3)
INSERT INTO t (v, k, at) VALUES ('c', 3, '2026-01-03'), ('d', 4, 'never') RETURNING id, v, k, at;
--> ERROR | 22007 | invalid input syntax for type date: "never"
--> position: 66
INSERT INTO t (v, k, at) VALUES ('c', 3.5, NULL), (5, '6', DEFAULT) RETURNING id, v, k, at;
--> (id serial, v varchar, k int4, at date)
--> 5 | c | 4 | NULL
--> 6 | 5 | 6 | NULL
INSERT INTO t (k, f) VALUES (7 + 1, 0.1), (-9, 1e10) RETURNING id, k, f;
--> (id serial, k int4, f float4)
--> 7 | 8 | 0.1
--> 8 | -9 | 1e+10
INSERT INTO t (k) VALUES (10), (2147483648);
--> ERROR | 22003 | integer out of range
INSERT INTO t (k) VALUES (10), (11, 12);
--> ERROR | 42601 | VALUES lists must all be the same length
--> position: 33
-- Calls and subqueries of a query without tables.
CREATE FUNCTION kind(int) RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 'int ' || $1; END $$;
CREATE FUNCTION kind(bigint) RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 'bigint ' || $1; END $$;
SELECT kind(1), kind(2) AS named, pg_typeof(3);
--> (kind text, named text, pg_typeof regtype)
--> int 1 | int 2 | integer
SELECT kind(4), kind(5) AS named, pg_typeof(6);
--> (kind text, named text, pg_typeof regtype)
--> int 4 | int 5 | integer
SELECT kind(5000000000), kind(-1) AS named, pg_typeof(6);
--> (kind text, named text, pg_typeof regtype)
--> bigint 5000000000 | int -1 | integer
SELECT mod(7, 2);
--> (mod int4)
--> 1
SELECT mod(7, 0);
--> ERROR | 22012 | division by zero
SELECT EXISTS (SELECT 1 FROM t WHERE k = 2), (SELECT v FROM t WHERE k = 2);
--> (exists bool, v varchar)
--> t | b
SELECT EXISTS (SELECT 1 FROM t WHERE k = 3), (SELECT v FROM t WHERE k = 4);
--> (exists bool, v varchar)
--> f | c
-- The fields of a column say how its literals are read.
CREATE TABLE span (days interval day, minutes interval minute to second);
INSERT INTO span VALUES ('1', '1:30') RETURNING *;
--> (days interval, minutes interval)
--> 1 day | 00:01:30
INSERT INTO span VALUES ('2', '2:30'), ('3', '3:30') RETURNING *;
--> (days interval, minutes interval)
--> 2 days | 00:02:30
--> 3 days | 00:03:30
UPDATE span SET days = '4' WHERE minutes = '0:01:30' RETURNING *;
--> (days interval, minutes interval)
--> 4 days | 00:01:30
-- Numbers beside an OID, and integers with a type.
CREATE TABLE known (id oid, share float8);
INSERT INTO known VALUES (1, 1::numeric), (-1, 2::float8), (3000000000, 3::oid::int8) RETURNING *;
--> (id oid, share float8)
--> 1 | 1
--> 4294967295 | 2
--> 3000000000 | 3
SELECT share FROM known WHERE id = 1;
--> (share float8)
--> 1
SELECT share FROM known WHERE id = -1;
--> (share float8)
--> 2
SELECT share FROM known WHERE id = 3000000000;
--> (share float8)
--> 3
SELECT share FROM known WHERE id = 5000000000;
--> ERROR | 22003 | OID out of range
SELECT share FROM known WHERE id = 1.0;
--> ERROR | 42883 | operator does not exist: oid = numeric
--> position: 34
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT share FROM known WHERE id = 1::oid;
--> (share float8)
--> 1
SELECT share FROM known WHERE id = 2::oid;
--> (share float8)
SELECT share FROM known WHERE id = -1::oid;
--> ERROR | 42883 | operator does not exist: - oid
--> position: 36
--> hint: No operator matches the given name and argument type. You might need to add an explicit type cast.
SELECT share FROM known WHERE id = '-1'::oid;
--> (share float8)
--> 2
SELECT id FROM known WHERE share = 2::numeric;
--> (id oid)
--> 4294967295
SELECT id FROM known WHERE share = 2::date;
--> ERROR | 42846 | cannot cast type integer to date
--> position: 37

-- An integer that is added to a smallint makes an integer, and the integer -0 is no negative zero.
create table summed(k int, s smallint, i int, f float8);
insert into summed values (1, 30000, 0, -0);
--> 1 row
update summed set i = s + 30000 where k = 1 returning i, f;
--> (i int4, f float8)
--> 60000 | 0
update summed set i = s + 20000 where k = 1 returning i, f;
--> (i int4, f float8)
--> 50000 | 0
update summed set i = s - -30000, f = -0 where k = 1 returning i, f;
--> (i int4, f float8)
--> 60000 | 0
update summed set s = s + 30000 where k = 1;
--> ERROR | 22003 | smallint out of range

-- The fields of an interval say what a bare number means, also in a row's field and an array's element.
create type with_years as (i interval year, s smallint);
create table spans(k int, c with_years, a interval day[]);
insert into spans(k, c.i) values (1, '2') returning c;
--> (c with_years)
--> ("2 years",)
insert into spans(k, a[1]) values (2, '2') returning a;
--> (a _interval)
--> {"2 days"}
update spans set c.i = '3' where k = 1 returning c;
--> (c with_years)
--> ("3 years",)
-- Literals as drivers write them.
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TABLE w (id int, r float4, d float8, n numeric, s text, m mood, b bytea, i inet, v varchar(2));
INSERT INTO w (id, r, d, n) VALUES (1, -0.1, -0.1, -0.10) RETURNING r, d, n;
--> (r float4, d float8, n numeric)
--> -0.1 | -0.1 | -0.10
INSERT INTO w (id, r, d, n) VALUES (2, -0.0, -0.0, -0.00) RETURNING r, d, n;
--> (r float4, d float8, n numeric)
--> 0 | 0 | 0.00
INSERT INTO w (id, r, d, n) VALUES (3, 16777217, -3000000000, -1e2) RETURNING r, d, n;
--> (r float4, d float8, n numeric)
--> 1.6777216e+07 | -3000000000 | -100
INSERT INTO w (id, r) VALUES (4, 1e39);
--> ERROR | 22003 | "1000000000000000000000000000000000000000" is out of range for type real
INSERT INTO w (id, r) VALUES (4, -1e-50);
--> ERROR | 22003 | "-0.00000000000000000000000000000000000000000000000001" is out of range for type real
INSERT INTO w (id, r) VALUES (-4.5, 1.00000005960464477539062501) RETURNING id, r;
--> (id int4, r float4)
--> -5 | 1.0000001
SELECT id FROM w WHERE r = -0.1;
--> (id int4)
SELECT id FROM w WHERE d = -0.1;
--> (id int4)
--> 1
SELECT id FROM w WHERE r = 16777217;
--> (id int4)
UPDATE w SET r = r + 0.100000001 WHERE id = 1 RETURNING r;
--> (r float4)
--> -4.901161e-10
UPDATE w SET r = 0.100000001, id = id + -0.5 WHERE id = 1 RETURNING id, r;
--> (id int4, r float4)
--> 1 | 0.1
INSERT INTO w (id, s, m) VALUES (5, 'it''s $1', 'ok'), (6, E'a\\''\'\n$', 'sad') RETURNING to_json(s), m;
--> (to_json json, m mood)
--> "it's $1" | ok
--> "a\\''\n$" | sad
INSERT INTO w (id, s, m) VALUES (7, '', 'glad');
--> ERROR | 22P02 | invalid input value for enum mood: "glad"
--> position: 41
INSERT INTO w (id, s) VALUES (7, E'a'
  'b') RETURNING s;
--> (s text)
--> ab
INSERT INTO w (id, s) VALUES (7, E'a'
  'c') RETURNING s;
--> (s text)
--> ac
SELECT id FROM w WHERE m < 'ok';
--> (id int4)
--> 6
ALTER TYPE mood ADD VALUE 'glad' BEFORE 'sad';
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine';
SELECT id FROM w WHERE m < 'ok';
--> ERROR | 22P02 | invalid input value for enum mood: "ok"
--> position: 28
SELECT id FROM w WHERE m < 'glad';
--> (id int4)
SELECT count(*) FROM (SELECT id FROM w WHERE m IN ('fine', 'sad')) q WHERE id > 5;
--> (count int8)
--> 1
INSERT INTO w (b, i, v) VALUES ('\x01'::bytea, '::1'::inet, 'ab'::varchar) RETURNING b, i, v;
--> (b bytea, i inet, v varchar)
--> \x01 | ::1 | ab
INSERT INTO w (b, i, v) VALUES ('\x01'::bytea, '::1'::inet, 'abc'::varchar) RETURNING b, i, v;
--> ERROR | 22001 | value too long for type character varying(2)
INSERT INTO w (id) VALUES (40000::int2);
--> ERROR | 22003 | smallint out of range
SELECT id FROM w WHERE id IN (5::int8, '6'::int2) ORDER BY 1;
--> (id int4)
--> 5
--> 6
CREATE FUNCTION sort_of(text) RETURNS text LANGUAGE sql RETURN 'text ' || $1;
CREATE FUNCTION sort_of(numeric) RETURNS text LANGUAGE sql RETURN 'numeric ' || $1;
SELECT sort_of('1'), sort_of(1.50), sort_of(-1.5), sort_of(-1), sort_of(3000000000), sort_of(-2147483648);
--> (sort_of text, sort_of text, sort_of text, sort_of text, sort_of text, sort_of text)
--> text 1 | numeric 1.50 | numeric -1.5 | numeric -1 | numeric 3000000000 | numeric -2147483648
CREATE FUNCTION wide(a int8, b float8, c mood DEFAULT 'sad', VARIADIC d date[] DEFAULT '{}') RETURNS text
  LANGUAGE plpgsql AS $$ BEGIN RETURN concat_ws(' ', a, b, c, d); END $$;
SELECT wide(1, 2.5, 'fine', '2026-01-01', '2026-01-02');
--> (wide text)
--> 1 2.5 fine {2026-01-01,2026-01-02}
SELECT wide(1, 2.5, 'fine', '2026-01-01', 'never');
--> ERROR | 22007 | invalid input syntax for type date: "never"
--> position: 43
SELECT wide('1', '2', 'glad', VARIADIC '{2026-01-03}');
--> (wide text)
--> 1 2 glad {2026-01-03}
CREATE FUNCTION same(anyelement) RETURNS text LANGUAGE sql AS 'SELECT pg_typeof($1)::text';
SELECT same(1.5), same('1'::uuid IS NULL);
--> ERROR | 22P02 | invalid input syntax for type uuid: "1"
--> position: 24
SELECT same(1.5), same('1'::int2);
--> (same text, same text)
--> numeric | smallint
SELECT same('a');
--> ERROR | 42804 | could not determine polymorphic type because input has type unknown
CREATE DOMAIN short AS text CHECK (length(VALUE) < 2);
CREATE FUNCTION brief(short) RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 'called'; END $$;
SELECT brief('a');
--> (brief text)
--> called
SELECT brief('ab');
--> ERROR | 23514 | value for domain short violates check constraint "short_check"
--> schema: shared_literals
--> type: short
--> constraint: short_check
SELECT mood('sad');
--> (mood mood)
--> sad
SELECT set_config('app.tenant', '1', false), current_setting('app.tenant');
--> (set_config text, current_setting text)
--> 1 | 1
SELECT set_config('app.tenant', '2', false), current_setting('app.tenant');
--> (set_config text, current_setting text)
--> 2 | 2
-- Writes beside and inside of WITH.
CREATE TABLE jobs (id serial, queue varchar(2), state text, tries int2);
WITH n AS (INSERT INTO jobs (queue, state, tries) VALUES ('a', 'new', 0), ('b', 'new', 32767) RETURNING id)
  SELECT id FROM n WHERE id > 1;
--> (id serial)
--> 2
WITH n AS (INSERT INTO jobs (queue) VALUES ('abc') RETURNING id) SELECT id FROM n WHERE id > 1;
--> ERROR | 22001 | value too long for type character varying(2)
WITH n AS (INSERT INTO jobs (queue) VALUES ('c') RETURNING id) SELECT id FROM n WHERE id > 1;
--> (id serial)
--> 3
WITH j AS (SELECT id FROM jobs WHERE queue = 'a' LIMIT 1 FOR UPDATE SKIP LOCKED)
  UPDATE jobs SET state = 'run', tries = tries + 1 FROM j WHERE jobs.id = j.id RETURNING jobs.*;
--> (id serial, queue varchar, state text, tries int2)
--> 1 | a | run | 1
WITH j AS (SELECT id FROM jobs WHERE queue = 'b' LIMIT 1 FOR UPDATE SKIP LOCKED)
  UPDATE jobs SET state = 'run', tries = tries + 1 FROM j WHERE jobs.id = j.id RETURNING jobs.*;
--> ERROR | 22003 | smallint out of range
WITH d AS (DELETE FROM jobs WHERE state = 'run' RETURNING queue)
  INSERT INTO jobs (queue, state) VALUES ((SELECT queue FROM d), 'again') RETURNING *;
--> (id serial, queue varchar, state text, tries int2)
--> 4 | a | again | NULL
WITH d AS (DELETE FROM jobs WHERE tries = 40000 RETURNING id) DELETE FROM jobs WHERE queue = 'c' RETURNING id;
--> (id serial)
--> 3
SELECT * FROM jobs ORDER BY id;
--> (id serial, queue varchar, state text, tries int2)
--> 2 | b | new | 32767
--> 4 | a | again | NULL
-- A user's function in FROM.
CREATE FUNCTION pairs(a int8, b text) RETURNS TABLE (n int8, s text) LANGUAGE plpgsql
  AS $$ BEGIN RETURN QUERY SELECT g, b FROM generate_series(1, a) g; END $$;
SELECT * FROM pairs(1, 'a');
--> (n int8, s text)
--> 1 | a
SELECT s, count(*) FROM pairs(b => 'b', a => 2) WITH ORDINALITY GROUP BY 1;
--> (s text, count int8)
--> b | 2
SELECT * FROM pairs('x', 'a');
--> ERROR | 22P02 | invalid input syntax for type bigint: "x"
--> position: 21
SELECT * FROM pairs(1.5, 'a');
--> ERROR | 42883 | function pairs(numeric, unknown) does not exist
--> position: 15
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
CREATE FUNCTION numbered(a int) RETURNS SETOF int LANGUAGE sql STABLE AS 'SELECT generate_series(1, a) LIMIT a';
SELECT * FROM numbered(1);
--> (numbered int4)
--> 1
SELECT * FROM numbered(2);
--> (numbered int4)
--> 1
--> 2
CREATE FUNCTION jobs_in(q text) RETURNS SETOF jobs LANGUAGE sql STABLE AS 'SELECT * FROM jobs WHERE queue = q';
SELECT queue FROM jobs_in('a');
--> (queue varchar)
--> a
SELECT queue FROM jobs_in('b');
--> (queue varchar)
--> b
-- Changes of a value's parts.
CREATE TABLE docs (j jsonb, s text, a int[], n int);
INSERT INTO docs VALUES ('{}', 's', '{1}', 1);
--> 1 row
UPDATE docs SET j = j || '{"a": 1}', s = s || 'a', a = a || '{2}' RETURNING *;
--> (j jsonb, s text, a _int4, n int4)
--> {"a": 1} | sa | {1,2} | 1
UPDATE docs SET s = s || 1.50, a = a || 3 RETURNING s, a;
--> (s text, a _int4)
--> sa1.50 | {1,2,3}
UPDATE docs SET s = s || 1, a = a || '4' RETURNING s, a;
--> ERROR | 22P02 | malformed array literal: "4"
--> position: 38
--> detail: Array value must start with "{" or dimension information.
UPDATE docs SET s = n || 'x' RETURNING s;
--> (s text)
--> 1x
UPDATE docs SET s = n || 1.5 RETURNING s;
--> ERROR | 42883 | operator does not exist: integer || numeric
--> position: 23
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
UPDATE docs SET j = jsonb_set(j, '{b}', '2') RETURNING j;
--> (j jsonb)
--> {"a": 1, "b": 2}
UPDATE docs SET j = jsonb_set(j, '{c}', '"x"'::jsonb, 'false') RETURNING j;
--> (j jsonb)
--> {"a": 1, "b": 2}
UPDATE docs SET j = jsonb_set(j, '{b}', '{') WHERE n = 0;
--> ERROR | 22P02 | invalid input syntax for type json
--> position: 41
--> detail: The input string ended unexpectedly.
--> context: JSON data, line 1: {
UPDATE docs SET j = jsonb_set(j, '{b}', 2);
--> ERROR | 42883 | function jsonb_set(jsonb, unknown, integer) does not exist
--> position: 21
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
-- A string is read as the type that a call names, where a parameter would go to the function.
CREATE FUNCTION mood(text) RETURNS mood LANGUAGE plpgsql AS $$ BEGIN RETURN 'glad'; END $$;
SELECT mood('sad');
--> (mood mood)
--> sad
SELECT mood('fine');
--> (mood mood)
--> fine
SELECT * FROM shared_literals.mood('sad');
--> (mood mood)
--> sad
SELECT mood('sad'::text);
--> (mood mood)
--> glad
-- The fields of a domain say how its literal is read, whatever its name.
CREATE DOMAIN shared_literals.time AS interval hour;
CREATE TABLE shifts AS SELECT interval '5 hours' AS length;
--> 1 row
SELECT length FROM shifts WHERE length = '5'::shared_literals.time;
--> (length interval)
--> 05:00:00
