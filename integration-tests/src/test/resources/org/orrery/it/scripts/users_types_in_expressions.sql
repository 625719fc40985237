-- Enums and domains keep their meaning inside rows, arrays and calls.

CREATE TYPE mood AS ENUM ('sad', 'ok', 'glad');
CREATE TABLE t (id int, m mood);
INSERT INTO t VALUES (1, 'glad'), (2, 'sad'), (3, 'ok');
--> 3 rows

SELECT (SELECT ROW(m, id)) FROM t ORDER BY 1;
--> (row record)
--> (sad,2)
--> (ok,3)
--> (glad,1)
SELECT coalesce(CASE WHEN id > 1 THEN ROW(m) END, ROW(m)) FROM t ORDER BY 1;
--> (coalesce record)
--> (sad)
--> (ok)
--> (glad)
SELECT ROW(m) FROM t UNION SELECT NULL ORDER BY 1;
--> (row record)
--> (sad)
--> (ok)
--> (glad)
--> NULL
SELECT ARRAY[ROW(m)] FROM t ORDER BY 1;
--> (array _record)
--> {(sad)}
--> {(ok)}
--> {(glad)}
SELECT array_agg(x ORDER BY x) FROM (SELECT (ARRAY[ROW(m)])[1] AS x FROM t) rows;
--> (array_agg _record)
--> {(sad),(ok),(glad)}
WITH RECURSIVE r (m, k) AS (SELECT m, 0 FROM t UNION ALL SELECT m, k + 1 FROM r WHERE k < 1) SEARCH DEPTH FIRST BY m SET way SELECT * FROM r ORDER BY way;
--> (m mood, k int4, way _record)
--> sad | 0 | {(sad)}
--> sad | 1 | {(sad),(sad)}
--> ok | 0 | {(ok)}
--> ok | 1 | {(ok),(ok)}
--> glad | 0 | {(glad)}
--> glad | 1 | {(glad),(glad)}

-- A conversion written as a call.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
SELECT positive(1), pg_typeof(positive('2'));
--> (positive int4, pg_typeof regtype)
--> 1 | positive
SELECT positive(-1);
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> schema: users_types_in_expressions
--> type: positive
--> constraint: positive_check
PREPARE days AS SELECT date($1), text($2);
SELECT parameter_types FROM pg_prepared_statements WHERE name = 'days';
--> (parameter_types _regtype)
--> {"timestamp with time zone",text}

-- Rows that are filled from JSON.
CREATE TYPE part AS (weight positive, sizes positive[]);
CREATE DOMAIN light AS part CHECK ((VALUE).weight < 10);
SELECT json_populate_record(NULL::light, '{"weight": 1, "sizes": [2]}');
--> (json_populate_record part)
--> (1,{2})
SELECT weight, sizes[1] FROM json_populate_record(NULL::light, '{"weight": 1, "sizes": [2]}');
--> (weight int4, sizes int4)
--> 1 | 2
SELECT json_populate_record(NULL::part, '{"weight": 0}');
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> schema: users_types_in_expressions
--> type: positive
--> constraint: positive_check
SELECT jsonb_populate_recordset(NULL::light, '[{"weight": 10}]');
--> ERROR | 23514 | value for domain light violates check constraint "light_check"
--> schema: users_types_in_expressions
--> type: light
--> constraint: light_check
SELECT * FROM jsonb_populate_record(NULL::light, '{"weight": 10}');
--> ERROR | 23514 | value for domain light violates check constraint "light_check"
--> schema: users_types_in_expressions
--> type: light
--> constraint: light_check
SELECT * FROM jsonb_populate_recordset(NULL::part, '[{"sizes": [0]}]');
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> schema: users_types_in_expressions
--> type: positive
--> constraint: positive_check

-- A row becomes one of a domain field by field.
CREATE TYPE label AS (name text);
CREATE DOMAIN short AS label CHECK (length((VALUE).name) < 2);
SELECT ROW('a'::char(3))::short;
--> (row label)
--> (a)
CREATE DOMAIN list AS int[];
SELECT min(each) FROM unnest(ARRAY['{1}'::list]) each;
--> (min _int4)
--> {1}

-- Rows with fields of other types.
SELECT (id, 1::int8) = ANY (ARRAY[(1, 1)]) FROM t;
--> ERROR | 42804 | cannot compare dissimilar column types bigint and integer at record column 2
WITH RECURSIVE r (n, way) AS (SELECT 1, ARRAY[ROW(m)] FROM t WHERE id = 1 UNION ALL SELECT 2, way || ROW(n) FROM r WHERE n < 2) SELECT * FROM r ORDER BY way;
--> (n int4, way _record)
--> 1 | {(glad)}
--> 2 | {(glad),(1)}

-- ANY and ALL order rows as their type does.
CREATE TYPE feeling AS (m mood);
WITH felt AS (SELECT ROW(m)::feeling AS f FROM t) SELECT f, f < ANY (TABLE felt), f >= ALL ('{(ok),(sad)}'::feeling[]) FROM felt ORDER BY f;
--> (f feeling, ?column? bool, ?column? bool)
--> (sad) | t | f
--> (ok) | t | t
--> (glad) | f | t

-- An array of a domain is described as such.
SELECT ARRAY[1::positive], '{1}'::positive[], 1::positive;
--> (array _positive, positive _positive, positive int4)
--> {1} | {1} | 1

-- A row that is NULL breaks no rule of its fields.
CREATE DOMAIN needed AS int NOT NULL;
CREATE TYPE order_line AS (amount needed, note text);
SELECT line.*, pg_typeof(amount)::text FROM (VALUES ('{"amount": 1}'::jsonb), (NULL)) documents (doc), jsonb_populate_record(NULL::order_line, doc) line ORDER BY 1;
--> (amount int4, note text, pg_typeof text)
--> 1 | NULL | needed
--> NULL | NULL | needed
SELECT note FROM jsonb_populate_record(NULL::order_line, '{"note": "x"}');
--> ERROR | 23502 | domain needed does not allow null values
--> schema: users_types_in_expressions
--> type: needed
