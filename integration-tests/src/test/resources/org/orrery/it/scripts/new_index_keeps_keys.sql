-- A new index on an expression computes no key of the table's other indexes, and changes no xmin.
CREATE FUNCTION noisy(value text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$
BEGIN
  RAISE NOTICE 'key of %', value;
  RETURN upper(value);
END $$;
CREATE TABLE people (id int PRIMARY KEY, gone int, name text, tags int[], twice int GENERATED ALWAYS AS (id * 2) STORED);
ALTER TABLE people DROP COLUMN gone;
CREATE UNIQUE INDEX ON people (noisy(name));
CREATE INDEX ON people (tags);
INSERT INTO people VALUES (1, 'ann', '{2}');
--> NOTICE | 00000 | key of ann
--> 1 row
INSERT INTO people VALUES (2, 'bob', '{1}'), (3, NULL, NULL);
--> NOTICE | 00000 | key of bob
--> NOTICE | 00000 | key of <NULL>
--> 2 rows
ALTER TABLE people ADD COLUMN city text DEFAULT 'Oslo';
CREATE TABLE versions AS SELECT id, xmin::text AS writer FROM people;
--> 3 rows
CREATE INDEX ON people (lower(city));
CREATE UNIQUE INDEX ON people (twice) WHERE name LIKE 'a%';
CREATE INDEX CONCURRENTLY ON people (length(name));
ALTER TABLE people ADD EXCLUDE ((id + 1) WITH =);
SELECT count(*) FROM people p JOIN versions v USING (id) WHERE p.xmin::text = v.writer;
--> (count int8)
--> 3

-- Nor does a write to a table that its transaction has altered.
BEGIN;
ALTER TABLE people ADD COLUMN age int;
DELETE FROM people WHERE id = 3;
--> 1 row
COMMIT;
SELECT count(*) FROM people p JOIN versions v USING (id) WHERE p.xmin::text = v.writer;
--> (count int8)
--> 2

-- The copied keys still hold and find their rows.
SET client_min_messages = warning;
INSERT INTO people VALUES (4, 'ANN');
--> ERROR | 23505 | duplicate key value violates unique constraint "people_noisy_idx"
--> detail: Key (noisy(name))=(ANN) already exists.
--> schema: new_index_keeps_keys
--> table: people
--> constraint: people_noisy_idx
INSERT INTO people SELECT g, 'p' || g, ARRAY[g] FROM generate_series(10, 3000) g;
--> 2991 rows
CREATE INDEX ON people (reverse(name));
SELECT id, twice, city FROM people WHERE noisy(name) = 'BOB';
--> (id int4, twice int4, city text)
--> 2 | 4 | Oslo
SELECT id FROM people WHERE reverse(name) = '21p' AND lower(city) = 'oslo';
--> (id int4)
--> 12
SELECT id FROM people ORDER BY tags LIMIT 3;
--> (id int4)
--> 2
--> 1
--> 10
UPDATE people SET name = 'P77' WHERE id = 2;
--> ERROR | 23505 | duplicate key value violates unique constraint "people_noisy_idx"
--> detail: Key (noisy(name))=(P77) already exists.
--> schema: new_index_keeps_keys
--> table: people
--> constraint: people_noisy_idx
