-- Children have the columns and conditions of their parents, and more.
CREATE TABLE cities (name text, population int CHECK (population > 0), since date DEFAULT '2000-01-01');
CREATE TABLE capitals (country text NOT NULL) INHERITS (cities);
INSERT INTO cities VALUES ('Graz', 290000), ('Linz', 210000);
--> 2 rows
INSERT INTO capitals VALUES ('Wien', 1900000, '1156-01-01', 'AT'), ('Paris', 2100000, DEFAULT, 'FR');
--> 2 rows
INSERT INTO capitals VALUES ('Nowhere', 0, DEFAULT, 'XX');
--> ERROR | 23514 | new row for relation "capitals" violates check constraint "cities_population_check"
--> detail: Failing row contains (Nowhere, 0, 2000-01-01, XX).
--> schema: inheritance
--> table: capitals
--> constraint: cities_population_check
SELECT * FROM cities ORDER BY name;
--> (name text, population int4, since date)
--> Graz | 290000 | 2000-01-01
--> Linz | 210000 | 2000-01-01
--> Paris | 2100000 | 2000-01-01
--> Wien | 1900000 | 1156-01-01
SELECT name FROM ONLY cities ORDER BY name;
--> (name text)
--> Graz
--> Linz
SELECT c.tableoid::regclass, c.name FROM cities c ORDER BY 2;
--> (tableoid regclass, name text)
--> cities | Graz
--> cities | Linz
--> capitals | Paris
--> capitals | Wien
SELECT * FROM capitals ORDER BY name;
--> (name text, population int4, since date, country text)
--> Paris | 2100000 | 2000-01-01 | FR
--> Wien | 1900000 | 1156-01-01 | AT
SELECT country FROM cities;
--> ERROR | 42703 | column "country" does not exist
--> position: 8

-- Writes reach the children, unless ONLY is said.
UPDATE cities SET population = population + 1 WHERE name LIKE '%z' OR name = 'Wien' RETURNING *;
--> (name text, population int4, since date)
--> Graz | 290001 | 2000-01-01
--> Linz | 210001 | 2000-01-01
--> Wien | 1900001 | 1156-01-01
UPDATE ONLY cities SET population = 1;
--> 2 rows
SELECT * FROM capitals ORDER BY name;
--> (name text, population int4, since date, country text)
--> Paris | 2100000 | 2000-01-01 | FR
--> Wien | 1900001 | 1156-01-01 | AT
DELETE FROM cities WHERE population > 2000000 RETURNING name;
--> (name text)
--> Paris
DELETE FROM ONLY cities WHERE name = 'Wien';
SELECT tableoid::regclass, * FROM cities ORDER BY name;
--> (tableoid regclass, name text, population int4, since date)
--> cities | Graz | 1 | 2000-01-01
--> cities | Linz | 1 | 2000-01-01
--> capitals | Wien | 1900001 | 1156-01-01
UPDATE cities SET country = 'none';
--> ERROR | 42703 | column "country" of relation "cities" does not exist
--> position: 19

-- Several parents, merged columns.
CREATE TABLE a (x int, y text);
CREATE TABLE b (x int, z text);
CREATE TABLE ab (x int, w int) INHERITS (a, b);
--> NOTICE | 00000 | merging multiple inherited definitions of column "x"
--> NOTICE | 00000 | merging column "x" with inherited definition
CREATE TABLE wrong (x text) INHERITS (a);
--> NOTICE | 00000 | merging column "x" with inherited definition
--> ERROR | 42804 | column "x" has a type conflict
--> detail: integer versus text
INSERT INTO ab VALUES (1, 'y', 'z', 2);
--> 1 row
SELECT * FROM a;
--> (x int4, y text)
--> 1 | y
SELECT * FROM b;
--> (x int4, z text)
--> 1 | z
SELECT attname, attislocal, attinhcount FROM pg_attribute WHERE attrelid = 'ab'::regclass AND attnum > 0 ORDER BY attnum;
--> (attname name, attislocal bool, attinhcount int4)
--> x | t | 2
--> y | f | 1
--> z | f | 1
--> w | t | 0
ALTER TABLE a ADD COLUMN v int DEFAULT 5;
SELECT * FROM ab;
--> (x int4, y text, z text, w int4, v int4)
--> 1 | y | z | 2 | 5
ALTER TABLE ab DROP COLUMN v;
--> ERROR | 42P16 | cannot drop inherited column "v"
ALTER TABLE ab RENAME COLUMN v TO u;
--> ERROR | 42P16 | cannot rename inherited column "v"
ALTER TABLE ab ALTER COLUMN v TYPE text;
--> ERROR | 42P16 | cannot alter inherited column "v"
ALTER TABLE a RENAME COLUMN v TO u;
SELECT u FROM ab;
--> (u int4)
--> 5
ALTER TABLE a DROP COLUMN u;
ALTER TABLE a ADD CONSTRAINT small CHECK (x < 10);
INSERT INTO ab VALUES (11, 'y', 'z', 2);
--> ERROR | 23514 | new row for relation "ab" violates check constraint "small"
--> detail: Failing row contains (11, y, z, 2).
--> schema: inheritance
--> table: ab
--> constraint: small
ALTER TABLE ab DROP CONSTRAINT small;
--> ERROR | 42P16 | cannot drop inherited constraint "small" of relation "ab"
ALTER TABLE ab NO INHERIT b;
SELECT * FROM b;
--> (x int4, z text)
ALTER TABLE ab NO INHERIT b;
--> ERROR | 42P01 | relation "b" is not a parent of relation "ab"
ALTER TABLE ab INHERIT b;
ALTER TABLE ab INHERIT b;
--> ERROR | 42P07 | relation "b" would be inherited from more than once
ALTER TABLE b INHERIT ab;
--> ERROR | 42P07 | circular inheritance not allowed
--> detail: "ab" is already a child of "b".
SELECT * FROM b;
--> (x int4, z text)
--> 1 | z
CREATE TABLE other (x int);
ALTER TABLE other INHERIT a;
--> ERROR | 42804 | child table is missing column "y"

-- Views, joins and aggregates over them.
CREATE VIEW all_a AS SELECT * FROM a;
CREATE VIEW only_a AS SELECT * FROM ONLY a;
INSERT INTO a VALUES (5, 'five');
--> 1 row
SELECT * FROM all_a ORDER BY x;
--> (x int4, y text)
--> 1 | y
--> 5 | five
SELECT * FROM only_a;
--> (x int4, y text)
--> 5 | five
SELECT a.x, b.z FROM a JOIN b USING (x);
--> (x int4, z text)
--> 1 | z
SELECT count(*), max(x) FROM a;
--> (count int8, max int4)
--> 2 | 5
SELECT EXISTS (SELECT FROM a WHERE x = 1), (SELECT y FROM a WHERE x = 5);
--> (exists bool, y text)
--> t | five

-- Dropped.
DROP TABLE a;
--> ERROR | 2BP01 | cannot drop table a because other objects depend on it
--> detail: table ab depends on table a¶view all_a depends on table a¶view only_a depends on table a
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TABLE a CASCADE;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to table ab¶drop cascades to view all_a¶drop cascades to view only_a
DROP TABLE b, cities CASCADE;
--> NOTICE | 00000 | drop cascades to table capitals
SELECT count(*) FROM pg_class WHERE relnamespace = current_schema::regnamespace;
--> (count int8)
--> 1

create table elder (a int);
create table younger () inherits (elder);
alter type elder rename attribute a to b;
--> ERROR | 42P16 | inherited column "a" must be renamed in child tables too
