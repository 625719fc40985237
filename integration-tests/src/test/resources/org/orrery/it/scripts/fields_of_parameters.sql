-- A body in SQL's own syntax follows the fields that it reads from its parameters, and needs them.
CREATE TABLE points (x int, label text, spare int);
INSERT INTO points VALUES (1, 'one', 2);
--> 1 row
CREATE FUNCTION dotted(p points) RETURNS text LANGUAGE sql RETURN p.label;
CREATE FUNCTION enclosed(p points, OUT text) LANGUAGE sql RETURN (p).label;
CREATE FUNCTION numbered(int, points[]) RETURNS text LANGUAGE sql RETURN $2[$1].label;
CREATE FUNCTION qualified(p points, label int) RETURNS text LANGUAGE sql
  BEGIN ATOMIC SELECT qualified.p.label || label; END;
ALTER TABLE points RENAME label TO title;
SELECT dotted(p), enclosed(p), numbered(1, ARRAY[p]), qualified(p, 2) FROM points p;
--> (dotted text, enclosed text, numbered text, qualified text)
--> one | one | one | one2
ALTER TABLE points DROP spare;
ALTER TABLE points DROP title;
--> ERROR | 2BP01 | cannot drop column title of table points because other objects depend on it
--> detail: function dotted(points) depends on column title of table points¶function enclosed(points) depends on column title of table points¶function numbered(integer,points[]) depends on column title of table points¶function qualified(points,integer) depends on column title of table points
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- Statistics go with the type that they were of, and the count of rows goes with the rows.
ANALYZE points;
ALTER TABLE points ALTER x TYPE bigint;
SELECT attname FROM pg_stats WHERE tablename = 'points';
--> (attname name)
--> title
TRUNCATE points;
SELECT reltuples, relpages FROM pg_class WHERE oid = 'points'::regclass;
--> (reltuples float4, relpages int4)
--> -1 | 0
-- An argument's field is shown so that no table can be meant. Before a field, a column hides a table.
CREATE TYPE titled AS (title text);
CREATE TABLE shelves (title text, p titled);
INSERT INTO shelves VALUES ('shelf', ROW('book'));
--> 1 row
CREATE FUNCTION title_of(z titled) RETURNS text BEGIN ATOMIC SELECT z.title FROM shelves; SELECT title_of.z.title; END;
SELECT pg_get_functiondef('title_of'::regproc);
--> (pg_get_functiondef text)
--> «CREATE OR REPLACE FUNCTION fields_of_parameters.title_of(z titled)¶ RETURNS text¶ LANGUAGE sql¶BEGIN ATOMIC¶ SELECT (title_of.z).title AS title¶    FROM shelves;¶ SELECT (z).title AS title;¶END¶»
SELECT (p).title, p.title, (p.*).title FROM shelves p;
--> (title text, title text, title text)
--> book | shelf | shelf
