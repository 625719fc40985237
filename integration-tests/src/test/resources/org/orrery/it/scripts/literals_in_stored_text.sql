-- What a literal or a column's name has in it is not taken for a part of the stored text around it.
CREATE TABLE t ("time" timestamptz, c timestamptz CHECK (c > '2020-01-01'), ab int, x int CHECK (abs(x) > 0), "#23" int CHECK ("#23" > 0), j jsonb DEFAULT '{"color": "#000023", "ticket": "#1043"}', k text DEFAULT '"#123456789012" OPERATOR(public.+) ''23''::regtype');
SELECT conname, conkey FROM pg_constraint WHERE conrelid = 't'::regclass ORDER BY 1;
--> (conname name, conkey _int2)
--> t_#23_check | {5}
--> t_c_check | {2}
--> t_x_check | {4}
SELECT column_name FROM information_schema.constraint_column_usage WHERE table_name = 't' ORDER BY column_name::text COLLATE "C";
--> (column_name name)
--> #23
--> c
--> x
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 't'::regclass ORDER BY adnum;
--> (pg_get_expr text)
--> '{"color": "#000023", "ticket": "#1043"}'::jsonb
--> '"#123456789012" OPERATOR(public.+) ''23''::regtype'::text
CREATE INDEX i ON t ("#23") WHERE k <> '"#25"';
SELECT pg_get_indexdef('i'::regclass) LIKE '%("#23") WHERE (k <> ''"#25"''::text)';
--> (?column? bool)
--> t
CREATE TYPE mood AS ENUM ('"#25"');
CREATE VIEW v AS SELECT '{"a": "#25"}'::jsonb AS j, '"#25"'::mood AS "#23";
SELECT pg_get_viewdef('v');
--> (pg_get_viewdef text)
--> « SELECT '{"a": "#25"}'::jsonb AS j,¶    '"#25"'::mood AS "#23";»
-- A constant that rows are grouped by keeps its type, without which it would not be read again.
CREATE VIEW g AS SELECT true AS yes, count(*) FROM t GROUP BY 1 ORDER BY 1;
SELECT pg_get_viewdef('g');
--> (pg_get_viewdef text)
--> « SELECT true AS yes,¶    count(*) AS count¶   FROM t¶  GROUP BY true::boolean¶  ORDER BY true::boolean;»
-- Exclusion constraints that read whole rows, or no column.
CREATE TABLE w (a int, b int, note json);
CREATE FUNCTION is_open(w) RETURNS boolean IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1.b > 0; END';
ALTER TABLE w ADD EXCLUDE (a WITH =) WHERE (is_open(w));
INSERT INTO w VALUES (1, 2, '{}'), (1, 0, '[]');
--> 2 rows
UPDATE w SET b = 1;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "w_a_excl"
--> detail: Key (a)=(1) conflicts with existing key (a)=(1).
--> schema: literals_in_stored_text
--> table: w
--> constraint: w_a_excl
INSERT INTO w VALUES (1, 3), (1, -1), (2, 1) ON CONFLICT DO NOTHING;
--> 2 rows
SELECT a, b FROM w ORDER BY 1, 2;
--> (a int4, b int4)
--> 1 | -1
--> 1 | 0
--> 1 | 2
--> 2 | 1
CREATE TABLE single (a int, EXCLUDE ((1) WITH =));
INSERT INTO single VALUES (NULL);
--> 1 row
INSERT INTO single VALUES (2);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "single_expr_excl"
--> detail: Key ((1))=(1) conflicts with existing key ((1))=(1).
--> schema: literals_in_stored_text
--> table: single
--> constraint: single_expr_excl
INSERT INTO single VALUES (3) ON CONFLICT DO NOTHING;
UPDATE single SET a = 4;
--> 1 row
SELECT * FROM single;
--> (a int4)
--> 4
-- A field of what an ordered-set aggregate gives follows its new name.
CREATE TYPE pair AS (x int, y int);
CREATE VIEW m AS SELECT (mode() WITHIN GROUP (ORDER BY p)).x FROM (VALUES (ROW(1, 2)::pair)) AS s(p);
ALTER TYPE pair RENAME ATTRIBUTE x TO z;
SELECT * FROM m;
--> (x int4)
--> 1
