-- Literals that change between statements become parameters. Each statement answers as if it were planned alone.
CREATE TABLE u (id int PRIMARY KEY, name text, code char(4), f real, ref uuid);
INSERT INTO u VALUES (1, 'ab', 'ab', 0.1, '00000000-0000-0000-0000-000000000001'), (2, 'a%', 'a', 0.5, NULL), (3, 'Bab', 'b', 16777216, NULL), (4, NULL, NULL, NULL, NULL), (5, '', '', 'NaN', NULL);
--> 5 rows
CREATE INDEX ON u (name);
CREATE INDEX ON u (f);
CREATE TABLE o (id int, u int, state text);
INSERT INTO o VALUES (1, 1, 'new'), (2, 1, 'paid'), (3, 2, 'new'), (4, NULL, NULL);
--> 4 rows
-- Patterns.
SELECT id FROM u WHERE name LIKE 'a%' ORDER BY 1;
--> (id int4)
--> 1
--> 2
SELECT id FROM u WHERE name LIKE 'B%' ORDER BY 1;
--> (id int4)
--> 3
SELECT id FROM u WHERE name LIKE '' ORDER BY 1;
--> (id int4)
--> 5
SELECT id FROM u WHERE name LIKE '_b' ORDER BY 1;
--> (id int4)
--> 1
SELECT id FROM u WHERE name LIKE 'a\%' ORDER BY 1;
--> (id int4)
--> 2
SELECT id FROM u WHERE name LIKE '%' ORDER BY 1;
--> (id int4)
--> 1
--> 2
--> 3
--> 5
SELECT id FROM u WHERE name LIKE 'a\' ORDER BY 1;
--> ERROR | 22025 | LIKE pattern must not end with escape character
SELECT id FROM u WHERE code LIKE 'a%' ORDER BY 1;
--> (id int4)
--> 1
--> 2
SELECT id FROM u WHERE code LIKE 'ab' ORDER BY 1;
--> (id int4)
SELECT id FROM u WHERE code LIKE 'ab  ' ORDER BY 1;
--> (id int4)
--> 1
SELECT id FROM u WHERE name NOT ILIKE 'b%' OR name LIKE '%x' ORDER BY 1;
--> (id int4)
--> 1
--> 2
--> 5
SELECT id FROM u WHERE name NOT ILIKE 'A%' OR name LIKE '%b' ORDER BY 1;
--> (id int4)
--> 1
--> 3
--> 5
SELECT id FROM u WHERE name NOT ILIKE '%' OR name LIKE 'B%' ORDER BY 1;
--> (id int4)
--> 3
SELECT id FROM u WHERE id LIKE '1%';
--> ERROR | 42883 | operator does not exist: integer ~~ unknown
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT id FROM u WHERE id LIKE '2%';
--> ERROR | 42883 | operator does not exist: integer ~~ unknown
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
-- Pages.
SELECT id FROM u ORDER BY id LIMIT 2 OFFSET 0;
--> (id int4)
--> 1
--> 2
SELECT id FROM u ORDER BY id LIMIT 2 OFFSET 2;
--> (id int4)
--> 3
--> 4
SELECT id FROM u ORDER BY id LIMIT 2 OFFSET 4;
--> (id int4)
--> 5
SELECT id FROM u ORDER BY id LIMIT 2 OFFSET 2147483647;
--> (id int4)
SELECT id FROM u ORDER BY id LIMIT 2 OFFSET -1;
--> ERROR | 2201X | OFFSET must not be negative
SELECT id, row_number() OVER (ORDER BY id) FROM u ORDER BY id OFFSET 1 ROWS FETCH FIRST 1 ROW ONLY;
--> (id int4, row_number int8)
--> 2 | 2
SELECT id, row_number() OVER (ORDER BY id) FROM u ORDER BY id OFFSET 3 ROWS FETCH FIRST 1 ROW ONLY;
--> (id int4, row_number int8)
--> 4 | 4
-- Arrays, whose elements have types by themselves.
SELECT id FROM u WHERE id = ANY (ARRAY[1, 2]) ORDER BY 1;
--> (id int4)
--> 1
--> 2
SELECT id FROM u WHERE id = ANY (ARRAY[3, -4]) ORDER BY 1;
--> (id int4)
--> 3
SELECT id FROM u WHERE id = ANY (ARRAY[2, 5000000000]) ORDER BY 1;
--> (id int4)
--> 2
SELECT id FROM u WHERE id = ANY (ARRAY[1.5, 2.0]) ORDER BY 1;
--> (id int4)
--> 2
SELECT id FROM u WHERE id = ANY (ARRAY[3.0, 2.5]) ORDER BY 1;
--> (id int4)
--> 3
SELECT id FROM u WHERE id = ANY (ARRAY[1.5, 2.0]::int[]) ORDER BY 1;
--> (id int4)
--> 2
SELECT id FROM u WHERE id = ANY (ARRAY[3.5, 0.5]::int[]) ORDER BY 1;
--> (id int4)
--> 1
--> 4
SELECT id FROM u WHERE id = ANY (ARRAY[1, 2]::smallint[]) AND id > 9;
--> (id int4)
SELECT id FROM u WHERE id = ANY (ARRAY[3, 70000]::smallint[]) AND id > 9;
--> ERROR | 22003 | smallint out of range
SELECT id FROM u WHERE id = ANY (ARRAY['1', '2']);
--> ERROR | 42883 | operator does not exist: integer = text
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT id FROM u WHERE id = ANY (ARRAY['3', '4']);
--> ERROR | 42883 | operator does not exist: integer = text
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT id FROM u WHERE id = ANY (ARRAY[1, '2']) ORDER BY 1;
--> (id int4)
--> 1
--> 2
SELECT id FROM u WHERE id = ANY (ARRAY[3, '4']) ORDER BY 1;
--> (id int4)
--> 3
--> 4
SELECT id FROM u WHERE id = ANY (ARRAY[3, 'x']) ORDER BY 1;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 43
SELECT id FROM u WHERE name <> ALL (ARRAY['ab', '']) ORDER BY 1;
--> (id int4)
--> 2
--> 3
SELECT id FROM u WHERE name <> ALL (ARRAY['a%', 'Bab']) ORDER BY 1;
--> (id int4)
--> 1
--> 5
SELECT id FROM u WHERE ref = ANY (ARRAY['00000000-0000-0000-0000-000000000002']::uuid[]);
--> (id int4)
SELECT id FROM u WHERE ref = ANY (ARRAY['00000000-0000-0000-0000-000000000001']::uuid[]);
--> (id int4)
--> 1
SELECT id FROM u WHERE ref = ANY (ARRAY['none']::uuid[]);
--> ERROR | 22P02 | invalid input syntax for type uuid: "none"
--> position: 41
-- A number beside a real is a double precision, but not in a list, and a string is a real.
SELECT id FROM u WHERE f = 0.5;
--> (id int4)
--> 2
SELECT id FROM u WHERE f = 0.1;
--> (id int4)
SELECT id FROM u WHERE f = '0.1';
--> (id int4)
--> 1
SELECT id FROM u WHERE f = 16777216;
--> (id int4)
--> 3
SELECT id FROM u WHERE f = 16777217;
--> (id int4)
SELECT id FROM u WHERE f > 0.1 AND id < 5 ORDER BY 1;
--> (id int4)
--> 1
--> 2
--> 3
SELECT id FROM u WHERE f < 1e300 ORDER BY 1;
--> (id int4)
--> 1
--> 2
--> 3
SELECT id FROM u WHERE f < 1e400 ORDER BY 1;
--> ERROR | 22003 | "10000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000" is out of range for type double precision
SELECT id FROM u WHERE f BETWEEN 0.0 AND 0.1;
--> (id int4)
SELECT id FROM u WHERE f IN (0.1, 0.2);
--> (id int4)
--> 1
SELECT id FROM u WHERE f IN (0.1);
--> (id int4)
UPDATE u SET f = f + 1.00000001 WHERE f >= 16777216 AND id < 5 RETURNING f::float8;
--> (f float8)
--> 16777218
-- Unions, joins and subqueries.
SELECT id FROM u WHERE id = 1 UNION (SELECT id FROM o WHERE state = 'new' ORDER BY 1 OFFSET 1) ORDER BY 1;
--> (id int4)
--> 1
--> 3
SELECT id FROM u WHERE id = 5 UNION (SELECT id FROM o WHERE state = 'paid' ORDER BY 1 OFFSET 0) ORDER BY 1;
--> (id int4)
--> 2
--> 5
SELECT u.id, o.id FROM u LEFT JOIN o ON o.u = u.id AND o.state = 'new' WHERE u.id < 2 ORDER BY 1, 2;
--> (id int4, id int4)
--> 1 | 1
SELECT u.id, o.id FROM u LEFT JOIN o ON o.u = u.id AND o.state = 'new' WHERE u.id < 3 ORDER BY 1, 2;
--> (id int4, id int4)
--> 1 | 1
--> 2 | 3
SELECT u.id, o.id FROM u LEFT JOIN o ON o.u = u.id AND o.state = 'paid' WHERE u.id < 3 ORDER BY 1, 2;
--> (id int4, id int4)
--> 1 | 2
--> 2 | NULL
SELECT u.id, o.id FROM u LEFT JOIN o ON o.u = u.id AND o.state = 'paid' WHERE u.id < 2.5 ORDER BY 1, 2;
--> (id int4, id int4)
--> 1 | 2
--> 2 | NULL
SELECT count(*) FROM u FULL JOIN o ON o.u = u.id AND o.id > 1;
--> (count int8)
--> 7
SELECT count(*) FROM u FULL JOIN o ON o.u = u.id AND o.id > 2;
--> (count int8)
--> 8
SELECT id FROM u WHERE NOT EXISTS (SELECT FROM o WHERE o.u = u.id AND state = 'new') ORDER BY 1;
--> (id int4)
--> 3
--> 4
--> 5
SELECT id FROM u WHERE NOT EXISTS (SELECT FROM o WHERE o.u = u.id AND state = 'paid') ORDER BY 1;
--> (id int4)
--> 2
--> 3
--> 4
--> 5
SELECT id FROM u WHERE id = (SELECT u FROM o WHERE id > 3);
--> (id int4)
SELECT id FROM u WHERE id = (SELECT u FROM o WHERE id > 2);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT DISTINCT EXISTS (SELECT FROM o WHERE o.u = u.id AND o.id = 1) FROM u ORDER BY EXISTS (SELECT FROM o WHERE o.u = u.id AND o.id = 1);
--> (exists bool)
--> f
--> t
SELECT DISTINCT EXISTS (SELECT FROM o WHERE o.u = u.id AND o.id = 9) FROM u ORDER BY EXISTS (SELECT FROM o WHERE o.u = u.id AND o.id = 9);
--> (exists bool)
--> f
INSERT INTO o SELECT id + 10, id, name FROM u WHERE id = 1 RETURNING *;
--> (id int4, u int4, state text)
--> 11 | 1 | ab
INSERT INTO o SELECT id + 10, id, name FROM u WHERE id = 2 RETURNING *;
--> (id int4, u int4, state text)
--> 12 | 2 | a%
-- Procedures.
CREATE PROCEDURE kind(a int, INOUT b text) LANGUAGE plpgsql AS $$ BEGIN b := 'int ' || a || b; COMMIT; END $$;
CREATE PROCEDURE kind(a numeric, INOUT b text) LANGUAGE plpgsql AS $$ BEGIN b := 'numeric ' || a || b; END $$;
CALL kind(1, 'a');
--> (b text)
--> int 1a
CALL kind(-2, 'b');
--> (b text)
--> int -2b
CALL kind(1.50, 'c');
--> (b text)
--> numeric 1.50c
CALL kind(5000000000, 'd');
--> (b text)
--> numeric 5000000000d
CALL kind(b => 'e', a => 3);
--> (b text)
--> int 3e
CALL kind('4', 'f');
--> ERROR | 42725 | procedure kind(unknown, unknown) is not unique
--> position: 6
--> hint: Could not choose a best candidate procedure. You might need to add explicit type casts.
DROP PROCEDURE kind(int, text);
CALL kind(5, 'g');
--> (b text)
--> numeric 5g
CREATE PROCEDURE day(d date, OUT next date) LANGUAGE sql AS 'SELECT d + 1';
CALL day('2026-01-31', NULL);
--> (next date)
--> 2026-02-01
CALL day('2026-01-32', NULL);
--> ERROR | 22008 | date/time field value out of range: "2026-01-32"
--> position: 10
--> hint: Perhaps you need a different "datestyle" setting.
-- Pages that begin behind a row.
SELECT id FROM u WHERE (f, id) > (0.5, 1) ORDER BY 1;
--> (id int4)
--> 2
--> 3
--> 5
SELECT id FROM u WHERE (f, id) > (0.1, 2) ORDER BY 1;
--> (id int4)
--> 1
--> 2
--> 3
--> 5
SELECT id FROM u WHERE (f, id) > (0.5, 1.5) ORDER BY 1;
--> (id int4)
--> 2
--> 3
--> 5
SELECT id FROM u WHERE (code, id) = ('b', 3);
--> (id int4)
--> 3
SELECT id FROM u WHERE (code, id) = ('ab    ', 1);
--> (id int4)
--> 1
SELECT id FROM u WHERE (code, id) = ('a', 'b');
--> ERROR | 22P02 | invalid input syntax for type integer: "b"
--> position: 43
SELECT id FROM u WHERE (code, id) = ('a', 1, 2);
--> ERROR | 42601 | unequal number of entries in row expressions
--> position: 35
SELECT id FROM u WHERE (code, id) = ('b', 2, 3);
--> ERROR | 42601 | unequal number of entries in row expressions
--> position: 35
-- Containment and times.
CREATE TABLE d (doc jsonb, tags text[], span int8range, at timestamptz, day date);
INSERT INTO d VALUES ('{"a": 1}', '{x,y}', '[1,5)', '1970-01-01 00:01+00', '1970-01-02'), ('["b"]', '{}', 'empty', 'infinity', NULL);
--> 2 rows
SELECT doc FROM d WHERE doc @> '{"a": 2}' OR doc ? 'b';
--> (doc jsonb)
--> ["b"]
SELECT doc FROM d WHERE doc @> '{"a": 1.0}' OR doc ? 'c';
--> (doc jsonb)
--> {"a": 1}
SELECT doc FROM d WHERE doc @> '{"a"' OR doc ? 'c';
--> ERROR | 22P02 | invalid input syntax for type json
--> position: 32
--> detail: The input string ended unexpectedly.
--> context: JSON data, line 1: {"a"
SELECT tags FROM d WHERE tags <@ ARRAY['x', 'y'] ORDER BY 1;
--> (tags _text)
--> {}
--> {x,y}
SELECT tags FROM d WHERE tags <@ ARRAY['z', 'x'] ORDER BY 1;
--> (tags _text)
--> {}
SELECT span FROM d WHERE span @> 1;
--> ERROR | 42883 | operator does not exist: int8range @> integer
--> position: 31
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT span FROM d WHERE span @> 2;
--> ERROR | 42883 | operator does not exist: int8range @> integer
--> position: 31
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT span FROM d WHERE span @> 7::int8;
--> (span int8range)
SELECT span FROM d WHERE span @> 2::int8;
--> (span int8range)
--> [1,5)
SELECT span FROM d WHERE span && '[5,6)';
--> (span int8range)
SELECT span FROM d WHERE span && '[4,6)';
--> (span int8range)
--> [1,5)
SELECT doc FROM d WHERE at <= to_timestamp(59);
--> (doc jsonb)
SELECT doc FROM d WHERE at <= to_timestamp(60);
--> (doc jsonb)
--> {"a": 1}
SELECT doc FROM d WHERE at <= to_timestamp(59.5);
--> (doc jsonb)
SELECT doc FROM d WHERE at > now() - interval '1 year';
--> (doc jsonb)
--> ["b"]
SELECT doc FROM d WHERE at > now() - interval '1000 years' ORDER BY 1;
--> (doc jsonb)
--> ["b"]
--> {"a": 1}
SELECT doc FROM d WHERE at > now() - interval '100000 years' ORDER BY 1;
--> ERROR | 22008 | timestamp out of range
SELECT doc FROM d WHERE day = date '1970-01-01' + interval '1 hour';
--> (doc jsonb)
SELECT doc FROM d WHERE day = date '1970-01-03' + interval '-24 hours';
--> (doc jsonb)
--> {"a": 1}
