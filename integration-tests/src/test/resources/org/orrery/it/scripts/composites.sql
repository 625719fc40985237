-- Composite types: values, fields, columns, arrays; rows of tables as values.

CREATE TYPE pair AS (a int, b text);
CREATE TYPE pair AS (a int);
--> ERROR | 42710 | type "pair" already exists
CREATE TYPE bad AS (a int, a text);
--> ERROR | 42701 | column "a" specified more than once
CREATE TYPE bad AS (a nope);
--> ERROR | 42704 | type "nope" does not exist
SELECT row(1, 'x')::pair, '(2,"a b")'::pair, '(,)'::pair, '(3,"")'::pair, null::pair;
--> (row pair, pair pair, pair pair, pair pair, pair pair)
--> (1,x) | (2,"a b") | (,) | (3,"") | NULL
SELECT (row(1, 'x')::pair).a, (row(1, 'x')::pair).b;
--> (a int4, b text)
--> 1 | x
SELECT (row(1, 'x')::pair).*;
--> (a int4, b text)
--> 1 | x
SELECT row(1, 'x', 2)::pair;
--> ERROR | 42846 | cannot cast type record to pair
--> position: 22
--> detail: Input has too many columns.
SELECT row(1)::pair;
--> ERROR | 42846 | cannot cast type record to pair
--> position: 14
--> detail: Input has too few columns.
SELECT row('x', 'y')::pair;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 12
SELECT '(1)'::pair;
--> ERROR | 22P02 | malformed record literal: "(1)"
--> position: 8
--> detail: Too few columns.
SELECT '(1,2,3)'::pair;
--> ERROR | 22P02 | malformed record literal: "(1,2,3)"
--> position: 8
--> detail: Too many columns.
SELECT '1,2'::pair;
--> ERROR | 22P02 | malformed record literal: "1,2"
--> position: 8
--> detail: Missing left parenthesis.
SELECT '(1,2'::pair;
--> ERROR | 22P02 | malformed record literal: "(1,2"
--> position: 8
--> detail: Unexpected end of input.
SELECT '(1,2)x'::pair;
--> ERROR | 22P02 | malformed record literal: "(1,2)x"
--> position: 8
--> detail: Junk after right parenthesis.
SELECT '(a,b)'::pair;
--> ERROR | 22P02 | invalid input syntax for type integer: "a"
--> position: 8
CREATE TABLE t (id int PRIMARY KEY, p pair, ps pair[]);
INSERT INTO t VALUES (1, row(1, 'one'), array[row(1, 'a')::pair, row(2, 'b')::pair]), (2, '(2,two)', '{"(3,c)"}'), (3, null, null);
--> 3 rows
INSERT INTO t VALUES (4, row('x', 'y'));
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 30
SELECT * FROM t ORDER BY id;
--> (id int4, p pair, ps _pair)
--> 1 | (1,one) | {"(1,a)","(2,b)"}
--> 2 | (2,two) | {"(3,c)"}
--> 3 | NULL | NULL
SELECT id, (p).a, (p).b FROM t ORDER BY id;
--> (id int4, a int4, b text)
--> 1 | 1 | one
--> 2 | 2 | two
--> 3 | NULL | NULL
SELECT id, (p).* FROM t ORDER BY id;
--> (id int4, a int4, b text)
--> 1 | 1 | one
--> 2 | 2 | two
--> 3 | NULL | NULL
SELECT id, (ps[1]).b, ps[2] FROM t ORDER BY id;
--> (id int4, b text, ps pair)
--> 1 | a | (2,b)
--> 2 | c | NULL
--> 3 | NULL | NULL
SELECT id FROM t WHERE (p).a = 2;
--> (id int4)
--> 2
SELECT id FROM t WHERE p = row(2, 'two')::pair;
--> (id int4)
--> 2
SELECT id FROM t WHERE p > row(1, 'zzz')::pair ORDER BY id;
--> (id int4)
--> 2
SELECT p FROM t ORDER BY p;
--> (p pair)
--> (1,one)
--> (2,two)
--> NULL
SELECT DISTINCT p FROM t ORDER BY p;
--> (p pair)
--> (1,one)
--> (2,two)
--> NULL
SELECT p::text, to_json(p), row_to_json(t) FROM t ORDER BY id;
--> (p text, to_json json, row_to_json json)
--> (1,one) | {"a":1,"b":"one"} | {"id":1,"p":{"a":1,"b":"one"},"ps":[{"a":1,"b":"a"},{"a":2,"b":"b"}]}
--> (2,two) | {"a":2,"b":"two"} | {"id":2,"p":{"a":2,"b":"two"},"ps":[{"a":3,"b":"c"}]}
--> NULL | NULL | {"id":3,"p":null,"ps":null}
SELECT t FROM t ORDER BY id;
--> (t t)
--> (1,"(1,one)","{""(1,a)"",""(2,b)""}")
--> (2,"(2,two)","{""(3,c)""}")
--> (3,,)
SELECT (t).id, (t.p).b FROM t ORDER BY id;
--> (id int4, b text)
--> 1 | one
--> 2 | two
--> 3 | NULL
UPDATE t SET p = row((p).a + 1, (p).b) WHERE id = 1 RETURNING p;
--> (p pair)
--> (2,one)
SELECT (null::t).id, (null::t).p;
--> (id int4, p pair)
--> NULL | NULL
SELECT attname, format_type(atttypid, atttypmod), attnum FROM pg_attribute a JOIN pg_type t ON t.typrelid = a.attrelid WHERE t.typname = 'pair' ORDER BY attnum;
--> (attname name, format_type text, attnum int2)
--> a | integer | 1
--> b | text | 2
SELECT relname, relkind, relnatts FROM pg_class WHERE relname = 'pair';
--> (relname name, relkind char, relnatts int2)
--> pair | c | 2
SELECT typname, typtype, typcategory, typlen, typrelid <> 0, typarray <> 0 FROM pg_type WHERE typname IN ('pair', '_pair', 't', '_t') AND typnamespace = 'composites'::regnamespace ORDER BY 1;
--> (typname name, typtype char, typcategory char, typlen int2, ?column? bool, ?column? bool)
--> _pair | b | A | -1 | f | f
--> _t | b | A | -1 | f | f
--> pair | c | C | -1 | t | t
--> t | c | C | -1 | t | t
SELECT reltype::regtype FROM pg_class WHERE oid = 't'::regclass;
--> (reltype regtype)
--> t
DROP TYPE pair;
--> ERROR | 2BP01 | cannot drop type pair because other objects depend on it
--> detail: column ps of table t depends on type pair[]¶column p of table t depends on type pair
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TYPE pair CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to column ps of table t¶drop cascades to column p of table t
SELECT * FROM t ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 3

-- Functions of a row and its columns are written alike.
CREATE TYPE notation AS (a int, b text);
CREATE TABLE noted (id int, name text, d notation);
INSERT INTO noted VALUES (1, 'x', (5, 'y')), (2, 'z', NULL);
--> 2 rows
CREATE FUNCTION fullname(noted) RETURNS text LANGUAGE sql AS 'SELECT $1.id || $1.name';
SELECT n.fullname, fullname(n), (n).fullname, id(n), name(n), a(d), (n).d.b FROM noted n ORDER BY id;
--> (fullname text, fullname text, fullname text, id int4, name text, a int4, b text)
--> 1x | 1x | 1x | 1 | x | 5 | y
--> 2z | 2z | 2z | 2 | z | NULL | NULL
SELECT n.nothing FROM noted n;
--> ERROR | 42703 | column n.nothing does not exist
--> position: 8
SELECT nothing(n) FROM noted n;
--> ERROR | 42883 | function nothing(noted) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.

-- Enums within rows are ordered by their values.
CREATE TYPE level AS ENUM ('low', 'mid', 'high');
CREATE TYPE leveled AS (l level, n int);
SELECT row('high', 1)::leveled > row('low', 1)::leveled, row('mid', 1)::leveled < row('low', 1)::leveled;
--> (?column? bool, ?column? bool)
--> t | f
SELECT x FROM (VALUES (row('high', 1)::leveled), (row('low', 1)::leveled), (row('mid', 5)::leveled)) v(x) ORDER BY x;
--> (x leveled)
--> (low,1)
--> (mid,5)
--> (high,1)

-- The name of an array type is cut like other names.
CREATE TABLE long_table_4567890123456789012345678901234567890123456789012345(a int);
CREATE TYPE long_enum_a4567890123456789012345678901234567890123456789012345 AS ENUM ('a');
CREATE TYPE long_enum_a4567890123456789012345678901234567890123456789012346 AS ENUM ('b');
SELECT a.typname, octet_length(e.typname) FROM pg_type e JOIN pg_type a ON a.oid = e.typarray WHERE e.typname ~ '^long_(table|enum)_' ORDER BY e.typname;
--> (typname name, octet_length int4)
--> _long_enum_a456789012345678901234567890123456789012345678901234 | 63
--> __long_enum_a45678901234567890123456789012345678901234567890123 | 63
--> _long_table_456789012345678901234567890123456789012345678901234 | 63
SELECT '{(1)}'::_long_table_456789012345678901234567890123456789012345678901234::text AS t, '{b}'::text::__long_enum_a45678901234567890123456789012345678901234567890123::text AS e;
--> (t text, e text)
--> {(1)} | {b}
