-- Expressions and clauses that are well-formed, but stand where they mean nothing.
CREATE TABLE t (id int PRIMARY KEY, a int[], j jsonb, p point, name text, nome text, g int GENERATED ALWAYS AS (id * 2) STORED);
INSERT INTO t VALUES (1, '{1,2}', '{"a": [5, 6]}', '(1,2)', 'x', 'y');
--> 1 row
SELECT a.b.c.d.e FROM t;
--> ERROR | 42601 | improper qualified name (too many dotted names): a.b.c.d.e
--> position: 8
SELECT other.misplaced_expressions.t.id FROM t;
--> ERROR | 0A000 | cross-database references are not implemented: other.misplaced_expressions.t.id
--> position: 8
SELECT * FROM other.misplaced_expressions.t;
--> ERROR | 0A000 | cross-database references are not implemented: "other.misplaced_expressions.t"
--> position: 15
CREATE TABLE other.misplaced_expressions.u (a int);
--> ERROR | 0A000 | cross-database references are not implemented: "other.misplaced_expressions.u"
--> position: 14
SELECT nime FROM t;
--> ERROR | 42703 | column "nime" does not exist
--> position: 8
--> hint: Perhaps you meant to reference the column "t.name" or the column "t.nome".
SELECT a['x'::text] FROM t;
--> ERROR | 42804 | array subscript must have type integer
--> position: 10
SELECT a[1.6], a[true] FROM t;
--> ERROR | 42804 | array subscript must have type integer
--> position: 18
SELECT j[1:2] FROM t;
--> ERROR | 42804 | jsonb subscript does not support slices
--> position: 12
SELECT j[:2] FROM t;
--> ERROR | 42804 | jsonb subscript does not support slices
--> position: 11
SELECT j[1:] FROM t;
--> ERROR | 42804 | jsonb subscript does not support slices
--> position: 10
SELECT j[:] FROM t;
--> ERROR | 42804 | jsonb subscript does not support slices
SELECT j[1.5] FROM t;
--> ERROR | 42804 | subscript type numeric is not supported
--> position: 10
--> hint: jsonb subscript must be coercible to either integer or text.
SELECT j[now()] FROM t;
--> ERROR | 42804 | subscript type timestamp with time zone is not supported
--> position: 10
--> hint: jsonb subscript must be coercible to either integer or text.
SELECT greatest(p, p) FROM t;
--> ERROR | 42883 | could not identify a comparison function for type point
SELECT least(j::json, j::json) FROM t;
--> ERROR | 42883 | could not identify a comparison function for type json
SELECT 1::numeric(id) FROM t;
--> ERROR | 22P02 | invalid input syntax for type integer: "id"
--> position: 11
SELECT 1::numeric(1 + 1);
--> ERROR | 42601 | type modifiers must be simple constants or identifiers
--> position: 11
SELECT numeric(3 ORDER BY 1) '1';
--> ERROR | 42601 | syntax error at or near "ORDER"
--> position: 18
SELECT 1::time(-1);
--> ERROR | 42601 | syntax error at or near "-"
--> position: 16
SELECT "timestamptz"(-1) '2024-01-01';
--> ERROR | 22023 | TIMESTAMP(-1) WITH TIME ZONE precision must not be negative
--> position: 8
CREATE STATISTICS s ON (ctid::text), id FROM t;
--> ERROR | 0A000 | statistics creation on system columns is not supported
CREATE STATISTICS s ON xmin, id FROM t;
--> ERROR | 0A000 | statistics creation on system columns is not supported

-- Groupings.
SELECT grouping(id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id, id) FROM t GROUP BY id;
--> ERROR | 54023 | GROUPING must have fewer than 32 arguments
--> position: 8
SELECT 1 FROM t GROUP BY CUBE (id, id, id, id, id, id, id, id, id, id, id, id, id);
--> ERROR | 54011 | CUBE is limited to 12 elements
--> position: 26
SELECT 1 FROM t GROUP BY CUBE (id, id, id, id, id, id, id), CUBE (id, id, id, id, id, id);
--> ERROR | 54001 | too many grouping sets present (maximum 4096)
SELECT rank(1) WITHIN GROUP (ORDER BY id) OVER () FROM t;
--> ERROR | 0A000 | OVER is not supported for ordered-set aggregate rank
--> position: 8
SELECT rank(1, 2) WITHIN GROUP (ORDER BY id) FROM t;
--> ERROR | 42883 | function rank(integer, integer, integer) does not exist
--> position: 8
--> hint: To use the hypothetical-set aggregate rank, the number of hypothetical direct arguments (here 2) must match the number of ordering columns (here 1).
SELECT rank(1) WITHIN GROUP (ORDER BY id, name) FROM t;
--> ERROR | 42883 | function rank(integer, integer, text) does not exist
--> position: 8
--> hint: To use the hypothetical-set aggregate rank, the number of hypothetical direct arguments (here 1) must match the number of ordering columns (here 2).
SELECT sum() WITHIN GROUP (ORDER BY id) FROM t;
--> ERROR | 42809 | sum is not an ordered-set aggregate, so it cannot have WITHIN GROUP
--> position: 8
SELECT string_agg(name) WITHIN GROUP (ORDER BY name) FROM t;
--> ERROR | 42809 | string_agg is not an ordered-set aggregate, so it cannot have WITHIN GROUP
--> position: 8
SELECT mode(id) WITHIN GROUP (ORDER BY id) FROM t;
--> ERROR | 42883 | function mode(integer, integer) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY id) OVER () FROM t;
--> ERROR | 0A000 | OVER is not supported for ordered-set aggregate percentile_cont
--> position: 8
SELECT lag() WITHIN GROUP (ORDER BY id) OVER () FROM t;
--> ERROR | 42809 | window function lag cannot have WITHIN GROUP
--> position: 8
SELECT sum() WITHIN GROUP (ORDER BY id) OVER () FROM t;
--> ERROR | 42809 | sum is not an ordered-set aggregate, so it cannot have WITHIN GROUP
--> position: 8
SELECT abs() WITHIN GROUP (ORDER BY id) FROM t;
--> ERROR | 42809 | WITHIN GROUP specified, but abs is not an aggregate function
--> position: 8
SELECT (1, 2) + ANY (SELECT 1, 2);
--> ERROR | 42804 | row comparison operator must yield type boolean, not type integer
--> position: 15
SELECT 1 + ANY (SELECT 1);
--> ERROR | 42804 | row comparison operator must yield type boolean, not type integer
--> position: 10
SELECT id FROM t ORDER BY id AND true;
--> ERROR | 42804 | argument of AND must be type boolean, not type integer
--> position: 27
SELECT id FROM t WHERE (id IS NULL)::int;
--> ERROR | 42804 | argument of WHERE must be type boolean, not type integer
--> position: 25
SELECT id FROM t LIMIT true OR false;
--> ERROR | 42804 | argument of LIMIT must be type bigint, not type boolean
--> position: 24
SELECT id FROM t LIMIT 1 IS NULL;
--> ERROR | 42804 | argument of LIMIT must be type bigint, not type boolean
--> position: 24
SELECT 1 UNION SELECT true AND false;
--> ERROR | 42804 | UNION types integer and boolean cannot be matched
--> position: 23
SELECT 1 UNION SELECT 1 IS NULL;
--> ERROR | 42804 | UNION types integer and boolean cannot be matched
--> position: 23
SELECT 1 UNION SELECT true IS TRUE;
--> ERROR | 42804 | UNION types integer and boolean cannot be matched
--> position: 23

-- Locks.
SELECT id FROM t FOR UPDATE OF misplaced_expressions.t;
--> ERROR | 42601 | FOR UPDATE must specify unqualified relation names
--> position: 32
SELECT id FROM t FOR SHARE NOWAIT FOR UPDATE SKIP LOCKED;
--> (id int4)
--> 1
SELECT id FROM (SELECT id FROM t) s FOR KEY SHARE SKIP LOCKED FOR NO KEY UPDATE;
--> (id int4)
--> 1
SELECT id FROM t FOR READ ONLY;
--> (id int4)
--> 1

-- Parameters and functions that cannot be told apart.
CREATE FUNCTION d(a int, b int DEFAULT 1) RETURNS int RETURN 1;
CREATE FUNCTION d(a int, b text DEFAULT 'x') RETURNS int RETURN 2;
CREATE FUNCTION d(a int) RETURNS int RETURN 3;
SELECT d(1);
--> ERROR | 42725 | function d(integer) is not unique
--> position: 8
--> hint: Could not choose a best candidate function. You might need to add explicit type casts.
SELECT d(a => 1);
--> ERROR | 42725 | function d(a => integer) is not unique
--> position: 8
--> hint: Could not choose a best candidate function. You might need to add explicit type casts.
CREATE FUNCTION v(VARIADIC a int[]) RETURNS int RETURN 1;
CREATE FUNCTION v(a int, VARIADIC b int[]) RETURNS int RETURN 2;
SELECT v(1);
--> (v int4)
--> 1
SELECT v(1, 2);
--> ERROR | 42725 | function v(integer, integer) is not unique
--> position: 8
--> hint: Could not choose a best candidate function. You might need to add explicit type casts.
CREATE FUNCTION v(VARIADIC a text[]) RETURNS int RETURN 3;
SELECT v('a'::text, 'b'::text), v('a', 'b');
--> (v int4, v int4)
--> 3 | 3
CREATE FUNCTION v(a int, b int) RETURNS int RETURN 4;
SELECT v(1, 2), v(1::int2, 2);
--> (v int4, v int4)
--> 4 | 4
CREATE FUNCTION d(a int, b date) RETURNS int RETURN 4;
CREATE FUNCTION d(a text) RETURNS int RETURN 5;
SELECT d('x'::text), d('x');
--> (d int4, d int4)
--> 5 | 5
CREATE FUNCTION e(a anyelement) RETURNS anyenum LANGUAGE sql AS 'SELECT NULL';
SELECT e(1);
--> ERROR | 42804 | type matched to anyenum is not an enum type: integer
CREATE FUNCTION n(a anyelement) RETURNS anynonarray LANGUAGE sql AS 'SELECT $1';
SELECT n(ARRAY[1]);
--> ERROR | 42804 | type matched to anynonarray is an array type: integer[]
WITH RECURSIVE r(x) AS (SELECT 'a'::text UNION ALL SELECT x COLLATE "C" FROM r WHERE false) SELECT * FROM r;
--> ERROR | 42P21 | recursive query "r" column 1 has collation "default" in non-recursive term but collation "C" overall
--> position: 32
--> hint: Use the COLLATE clause to set the collation of the non-recursive term.
CREATE TABLE empty ();
INSERT INTO empty DEFAULT VALUES RETURNING *;
--> ERROR | 42601 | RETURNING must have at least one column
--> position: 44

-- Forms that are seldom written.
SELECT (VALUES (1)), (SELECT 1 AS a UNION SELECT 1), ((SELECT 2 AS b) LIMIT 1);
--> (column1 int4, a int4, b int4)
--> 1 | 1 | 2
SELECT substring('abcdef' FOR 2 FROM 3), substring('abcdef' FOR 2);
--> (substring text, substring text)
--> cd | ab
SELECT id FROM t FETCH FIRST +1 ROWS ONLY;
--> (id int4)
--> 1
SELECT id FROM t FETCH FIRST -1 ROWS ONLY;
--> ERROR | 2201W | LIMIT must not be negative
SELECT id FROM t OFFSET -1 ROWS;
--> ERROR | 2201X | OFFSET must not be negative
SELECT count(*) OVER (ORDER BY id ROWS 1 PRECEDING EXCLUDE NO OTHERS) FROM t;
--> (count int8)
--> 1
SELECT 1 INTO made UNION SELECT 2;
--> 2 rows
(SELECT 1 AS x INTO made_too) ORDER BY 1;
--> 1 row
SELECT (SELECT count(*) FROM made), (SELECT count(*) FROM made_too);
--> (count int8, count int8)
--> 2 | 1
SELECT E'a\bb\fc', U&'a\\b', U&'d!!e' UESCAPE '!';
--> (?column? text, ?column? text, ?column? text)
--> a\x08b\x0cc | a\b | d!e
SELECT U&'\DC00';
--> ERROR | 42601 | invalid Unicode surrogate pair
--> position: 11
SELECT U&'\D800\\';
--> ERROR | 42601 | invalid Unicode surrogate pair
--> position: 16
SELECT 1 OPERATOR(pg_catalog.+) 2 BETWEEN 1 OPERATOR(pg_catalog.+) 1 AND 4, position(1 IS DISTINCT FROM 2 IN 3);
--> ERROR | 42883 | function pg_catalog.position(integer, boolean) does not exist
--> position: 77
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
CREATE TABLE b (a bool DEFAULT 1 OPERATOR(pg_catalog.+) 1 IS DISTINCT FROM 2, b text COLLATE "C" COLLATE "C");
--> ERROR | 42601 | multiple COLLATE clauses not allowed
--> position: 98
CREATE TABLE b (a int REFERENCES t MATCH SIMPLE ON DELETE NO ACTION ON UPDATE NO ACTION, c bool DEFAULT 1 IS DISTINCT FROM 2) WITHOUT OIDS;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'b'::regclass;
--> (pg_get_constraintdef text)
--> FOREIGN KEY (a) REFERENCES t(id)
ALTER TABLE b ADD UNIQUE (a) NOT VALID;
--> ERROR | 0A000 | UNIQUE constraints cannot be marked NOT VALID
ALTER TABLE b ADD PRIMARY KEY (a) NO INHERIT;
--> ERROR | 0A000 | PRIMARY KEY constraints cannot be marked NO INHERIT
ALTER TABLE b ADD FOREIGN KEY (a) REFERENCES t NO INHERIT;
--> ERROR | 0A000 | FOREIGN KEY constraints cannot be marked NO INHERIT
ALTER TABLE b ADD EXCLUDE (a WITH =) NOT VALID;
--> ERROR | 0A000 | EXCLUDE constraints cannot be marked NOT VALID
CREATE TABLE liked (LIKE t INCLUDING COMMENTS INCLUDING COMPRESSION INCLUDING STATISTICS INCLUDING STORAGE);
SET TIME ZONE INTERVAL(0) '1:30:00';
SHOW TimeZone;
--> (TimeZone text)
--> <+01:30>-01:30
SET TIME ZONE INTERVAL '-2' HOUR;
SHOW TimeZone;
--> (TimeZone text)
--> <-02>+02
SET TIME ZONE INTERVAL '5:30:20' HOUR TO MINUTE;
SHOW TimeZone;
--> (TimeZone text)
--> <+05:30>-05:30
SET TIME ZONE INTERVAL '90' MINUTE;
SHOW TimeZone;
--> (TimeZone text)
--> <+01:30>-01:30
SET TIME ZONE -3.5;
SHOW TimeZone;
--> (TimeZone text)
--> <-03:30>+03:30
SET TIME ZONE 'UTC';
DROP COLUMN x;
--> ERROR | 42601 | syntax error at or near "COLUMN"
--> position: 6
DROP PARAMETER x;
--> ERROR | 42601 | syntax error at or near "PARAMETER"
--> position: 6
SELECT * FROM xmltable(XMLNAMESPACES('a' AS x, 'b' AS x), '/r' PASSING '<r/>' COLUMNS c int);
--> ERROR | 42601 | namespace name "x" is not unique
--> position: 48
SELECT * FROM xmltable('/r' PASSING '<r/>' COLUMNS c int PATH NULL);
--> ERROR | 22004 | column filter expression must not be null
--> detail: Filter for column "c" is null.
SELECT xpath('/r', '<r/>', ARRAY['a']);
--> ERROR | 22000 | invalid array for XML namespace mapping
--> detail: The array must be two-dimensional with length of the second axis equal to 2.
SELECT xpath('/r', '<r/>', ARRAY[['a', 'b', 'c']]);
--> ERROR | 22000 | invalid array for XML namespace mapping
--> detail: The array must be two-dimensional with length of the second axis equal to 2.

-- Frames by a distance, over times of day and infinite numbers.
SELECT x, count(*) OVER (ORDER BY x RANGE BETWEEN '1 hour' PRECEDING AND '30 min' FOLLOWING) FROM (VALUES (timetz '10:00+02'), ('08:40+00'), ('09:01+00'), ('23:50-03'), ('00:10+05'), (NULL)) v(x) ORDER BY x;
--> (x timetz, count int8)
--> 00:10:00+05 | 1
--> 10:00:00+02 | 1
--> 08:40:00+00 | 3
--> 09:01:00+00 | 2
--> 23:50:00-03 | 1
--> NULL | 1
SELECT x, count(*) OVER (ORDER BY x DESC RANGE BETWEEN '25 hours' PRECEDING AND '1 day' FOLLOWING) FROM (VALUES (timetz '10:00+02'), ('08:40+00'), ('23:50-03'), ('00:10+05')) v(x) ORDER BY x;
--> (x timetz, count int8)
--> 00:10:00+05 | 3
--> 10:00:00+02 | 3
--> 08:40:00+00 | 2
--> 23:50:00-03 | 1
SELECT x, count(*) OVER (ORDER BY x RANGE BETWEEN 'inf' PRECEDING AND 'inf' PRECEDING), count(*) OVER (ORDER BY x DESC RANGE BETWEEN 'inf' FOLLOWING AND 'inf' FOLLOWING) FROM (VALUES (float8 '-inf'), (1), (2), ('inf'), ('NaN')) v(x) ORDER BY x;
--> (x float8, count int8, count int8)
--> -Infinity | 1 | 1
--> 1 | 1 | 1
--> 2 | 1 | 1
--> Infinity | 4 | 4
--> NaN | 1 | 1
SELECT x, count(*) OVER (ORDER BY x RANGE BETWEEN 'inf' FOLLOWING AND 'inf' FOLLOWING), count(*) OVER (ORDER BY x DESC RANGE BETWEEN 'inf' PRECEDING AND 1 PRECEDING) FROM (VALUES (numeric '-inf'), (1), (2), ('inf'), ('NaN')) v(x) ORDER BY x;
--> (x numeric, count int8, count int8)
--> -Infinity | 4 | 4
--> 1 | 1 | 2
--> 2 | 1 | 1
--> Infinity | 1 | 1
--> NaN | 1 | 1

-- A condition of ON CONFLICT that implies the one of a partial index.
CREATE TABLE part (k int, v int);
CREATE UNIQUE INDEX ON part (k) WHERE v <> 5;
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE v < 5 DO NOTHING;
--> 1 row
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE v <= 5 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE v > 5 DO NOTHING;
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE v >= 6 DO NOTHING;
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE v = 4 DO NOTHING;
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE 5 <> v DO NOTHING;
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE NOT v = 5 DO NOTHING;
INSERT INTO part VALUES (1, 1) ON CONFLICT (k) WHERE v IN (1, 2) DO NOTHING;
CREATE TABLE above (k int, v int);
CREATE UNIQUE INDEX ON above (k) WHERE v >= 5 AND v <= 9;
INSERT INTO above VALUES (1, 6) ON CONFLICT (k) WHERE v > 5 AND v < 9 DO NOTHING;
--> 1 row
INSERT INTO above VALUES (1, 6) ON CONFLICT (k) WHERE v > 4 AND v < 9 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO above VALUES (1, 6) ON CONFLICT (k) WHERE v = 9 DO NOTHING;
INSERT INTO above VALUES (1, 6) ON CONFLICT (k) WHERE v = 10 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO above VALUES (1, 6) ON CONFLICT (k) WHERE v BETWEEN 6 AND 7 DO NOTHING;

-- Options of COPY and EXPLAIN.
COPY t TO STDOUT (colour 'red');
--> ERROR | 42601 | option "colour" not recognized
--> position: 19
COPY t TO STDOUT (FORMAT xml);
--> ERROR | 22023 | COPY format "xml" not recognized
--> position: 19
COPY t TO STDOUT (HEADER 'perhaps');
--> ERROR | 42601 | header requires a Boolean value or "match"
COPY t TO STDOUT (FREEZE 'perhaps');
--> ERROR | 42601 | freeze requires a Boolean value
COPY t TO STDOUT (ENCODING 'klingon');
--> ERROR | 22023 | argument to option "encoding" must be a valid encoding name
--> position: 19
COPY t TO STDOUT (FORMAT csv, FORCE_QUOTE 'id');
--> ERROR | 22023 | argument to option "force_quote" must be a list of column names
--> position: 31
COPY t TO STDOUT (FORMAT binary, DELIMITER ',');
--> ERROR | 42601 | cannot specify DELIMITER in BINARY mode
COPY t TO STDOUT (FORMAT binary, NULL '');
--> ERROR | 42601 | cannot specify NULL in BINARY mode
COPY t TO STDOUT (FORMAT binary, HEADER);
--> ERROR | 0A000 | cannot specify HEADER in BINARY mode
COPY t TO STDOUT (FORMAT csv, FORCE_NULL (id));
--> ERROR | 0A000 | COPY force null only available using COPY FROM
COPY t TO STDOUT (FORMAT csv, FORCE_NOT_NULL (id));
--> ERROR | 0A000 | COPY force not null only available using COPY FROM
COPY t (id) TO STDOUT (FORMAT csv, FORCE_QUOTE (name));
--> ERROR | 42P10 | FORCE_QUOTE column "name" not referenced by COPY
COPY t (id) TO STDOUT (FORMAT csv, FORCE_QUOTE (missing));
--> ERROR | 42703 | column "missing" of relation "t" does not exist
COPY t (g) TO STDOUT;
--> ERROR | 42P10 | column "g" is a generated column
--> detail: Generated columns cannot be used in COPY.
COPY t FROM STDIN WHERE g > 0;
--> ERROR | 42P10 | generated columns are not supported in COPY FROM WHERE conditions
--> detail: Column "g" is a generated column.
CREATE VIEW shown AS TABLE t;
CREATE SEQUENCE counter;
COPY shown TO STDOUT;
--> ERROR | 42809 | cannot copy from view "shown"
--> hint: Try the COPY (SELECT ...) TO variant.
COPY counter TO STDOUT;
--> ERROR | 42809 | cannot copy from sequence "counter"
EXPLAIN (colour) SELECT 1;
--> ERROR | 42601 | unrecognized EXPLAIN option "colour"
--> position: 10
EXPLAIN (TIMING) SELECT 1;
--> ERROR | 22023 | EXPLAIN option TIMING requires ANALYZE
EXPLAIN (WAL) SELECT 1;
--> ERROR | 22023 | EXPLAIN option WAL requires ANALYZE
EXPLAIN (FORMAT csv) SELECT 1;
--> ERROR | 22023 | unrecognized value for EXPLAIN option "format": "csv"
--> position: 10
EXPLAIN (COSTS perhaps) SELECT 1;
--> ERROR | 42601 | costs requires a Boolean value
