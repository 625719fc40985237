-- Users' functions over many rows: remembered results and batches of calls answer as single calls do.
CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad');
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TABLE item (id int PRIMARY KEY, name text, parent int, mood mood, price numeric(8, 2));
INSERT INTO item
SELECT i, 'n' || i, nullif(i / 10, 0), (enum_range(NULL::mood))[i % 3 + 1], i / 8.0 FROM generate_series(1, 1500) i;
--> 1500 rows
CREATE INDEX ON item (parent);
CREATE TABLE asked AS
SELECT i AS n, nullif(i, 7) AS id, i % 5 AS few, ARRAY[i % 7, i % 3, i, i % 7] AS list, (i % 2)::text AS word FROM generate_series(1, 2100) i;
--> 2100 rows
CREATE AGGREGATE digest(text) (SFUNC = textcat, STYPE = text, INITCOND = '', FINALFUNC = md5);

-- Arguments by number, by name, and behind a column of their name
CREATE FUNCTION by_number(int) RETURNS text LANGUAGE sql STABLE AS 'SELECT name FROM item WHERE id = $1';
CREATE FUNCTION by_name(id int, name text) RETURNS text LANGUAGE sql
  AS 'SELECT name || by_name.name FROM item WHERE id = by_name.id';
CREATE FUNCTION stored(wanted int) RETURNS bigint LANGUAGE sql STABLE STRICT
  BEGIN ATOMIC SELECT count(*) FROM item WHERE parent = wanted; END;
SELECT count(by_number(id)), count(by_number(few)), sum(stored(id)), count(stored(id)) FROM asked;
--> (count int8, count int8, sum numeric, count int8)
--> 1499 | 1680 | 1481 | 2099
SELECT digest(coalesce(by_name(id, word), '-') ORDER BY n) FROM asked;
--> (digest text)
--> 2ff5b5b459249063954cf288038637e8

-- Rows as arguments and as results
CREATE FUNCTION parent_of(child item) RETURNS item LANGUAGE sql STABLE AS 'SELECT * FROM item WHERE id = child.parent';
CREATE FUNCTION whole(item) RETURNS item LANGUAGE sql STABLE AS 'SELECT p FROM item p WHERE id = $1.parent';
CREATE FUNCTION spread(i item) RETURNS text LANGUAGE sql STABLE AS 'SELECT ROW(i.*)::text FROM item LIMIT 1';
CREATE FUNCTION ends(int, OUT low int, OUT high mood) LANGUAGE sql STABLE
  AS 'SELECT min(id), max(mood) FROM item WHERE parent = $1';
SELECT digest(coalesce(parent_of(i)::text, '-') || coalesce(whole(i)::text, '-') || spread(i) ORDER BY id) FROM item i;
--> (digest text)
--> 7048f441d1dd064054cb7bfe45627f4b
SELECT digest(ends(id)::text ORDER BY n) FROM asked;
--> (digest text)
--> 4d48df177ae7fba5d163a46d8720608b

-- Results that are converted or checked
CREATE FUNCTION rounded(int) RETURNS int LANGUAGE sql STABLE AS 'SELECT price FROM item WHERE id = $1';
CREATE FUNCTION literal(int) RETURNS text LANGUAGE sql STABLE AS $$SELECT 'there' FROM item WHERE id = $1$$;
CREATE FUNCTION mood_of(int) RETURNS mood LANGUAGE sql STABLE AS 'SELECT mood FROM item WHERE id = $1';
CREATE FUNCTION checked(int) RETURNS positive LANGUAGE sql STABLE AS 'SELECT 1400 - id FROM item WHERE id = $1';
CREATE FUNCTION takes_checked(positive) RETURNS text LANGUAGE sql STABLE AS 'SELECT name FROM item WHERE id = $1';
SELECT sum(rounded(id)), count(literal(id)), max(mood_of(id)), count(*) FILTER (WHERE mood_of(id) < 'glad') FROM asked;
--> (sum int8, count int8, max mood, count int8)
--> 140811 | 1499 | glad | 999
SELECT sum(checked(id)) FROM asked;
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: SQL function "checked" statement 1
--> schema: calls_for_many_rows
--> type: positive
--> constraint: positive_check
SELECT count(takes_checked(2000 - id)) FROM asked;
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> schema: calls_for_many_rows
--> type: positive
--> constraint: positive_check

-- Only the first row counts.
CREATE FUNCTION last_child(int) RETURNS int LANGUAGE sql STABLE AS 'SELECT id FROM item WHERE parent = $1 ORDER BY id DESC';
CREATE FUNCTION some_children(int, int) RETURNS int LANGUAGE sql STABLE
  AS 'SELECT id FROM item WHERE parent = $1 ORDER BY id LIMIT $2 OFFSET $2';
CREATE FUNCTION first_element(anyarray) RETURNS anyelement LANGUAGE sql IMMUTABLE AS 'SELECT unnest($1)';
SELECT sum(last_child(id)), sum(some_children(id, few)), sum(first_element(list)) FROM asked;
--> (sum int8, sum int8, sum int8)
--> 114512 | 90228 | 6300
SELECT count(*) FILTER (WHERE first_element(ARRAY[word, n::text]) = '1') FROM asked;
--> (count int8)
--> 1050

-- An aggregate of arguments alone belongs to the function's query.
CREATE FUNCTION times_children(int, int) RETURNS bigint LANGUAGE sql STABLE AS 'SELECT sum($2) FROM item WHERE parent = $1';
CREATE FUNCTION inner_sum(int, int) RETURNS bigint LANGUAGE sql STABLE
  AS 'SELECT (SELECT sum($2) FROM item WHERE parent = $1) FROM item WHERE id = $1';
CREATE FUNCTION grouped(int) RETURNS bigint LANGUAGE sql STABLE
  AS 'SELECT count(*) + $1 FROM item WHERE parent = $1 GROUP BY $1, mood ORDER BY count(*) DESC';
SELECT sum(times_children(id, n)), sum(inner_sum(id, n)), sum(grouped(id)) FROM asked;
--> (sum numeric, sum numeric, sum numeric)
--> 111830 | 111830 | 11911

-- Functions of arrays, and a recursion
CREATE FUNCTION sorted(anyarray) RETURNS anyarray LANGUAGE sql IMMUTABLE AS 'SELECT ARRAY(SELECT DISTINCT unnest($1) ORDER BY 1)';
CREATE FUNCTION shares(int[], int[]) RETURNS bigint LANGUAGE sql IMMUTABLE
  AS 'SELECT count(*) FROM unnest($1) a WHERE a IN (SELECT unnest($2))';
CREATE FUNCTION path(int) RETURNS text LANGUAGE sql STABLE AS $$
  WITH RECURSIVE up AS (SELECT * FROM item WHERE id = $1 UNION ALL SELECT i.* FROM item i JOIN up ON i.id = up.parent)
  SELECT string_agg(name, '/' ORDER BY id) FROM up$$;
SELECT digest(sorted(list)::text || shares(list, ARRAY[few, 2]) || coalesce(path(id), '') ORDER BY n) FROM asked;
--> (digest text)
--> a401f1272f3d59bb5b935b4de838cb08

-- The collation of a call
CREATE FUNCTION is_before(text, int) RETURNS bool LANGUAGE sql STABLE AS 'SELECT upper($1) < $1 FROM item WHERE id = $2';
SELECT count(*) FILTER (WHERE is_before('a' COLLATE "en-x-icu", id)), count(*) FILTER (WHERE is_before('a' COLLATE "C", id)) FROM asked;
--> (count int8, count int8)
--> 0 | 1499

-- An error is the call's, and only a row that is reached has one.
CREATE FUNCTION divided(int) RETURNS int LANGUAGE sql STABLE AS 'SELECT 100 / (id - 1400) FROM item WHERE id = $1';
CREATE FUNCTION divided_too(int) RETURNS int LANGUAGE sql STABLE AS 'SELECT 100 / (id - 1400) FROM item WHERE id = $1';
SELECT sum(divided(id)) FROM asked WHERE id <> 1400;
--> (sum int8)
--> 0
DO $$
DECLARE place text;
BEGIN
  PERFORM sum(divided_too(id)) FROM asked;
EXCEPTION WHEN division_by_zero THEN
  GET STACKED DIAGNOSTICS place = PG_EXCEPTION_CONTEXT;
  RAISE NOTICE '%', split_part(place, E'\n', 1);
END $$;
--> NOTICE | 00000 | SQL function "divided_too" statement 1

-- Functions that are not as steady as they say get a call for each row.
CREATE SEQUENCE drawn;
CREATE FUNCTION draws(int) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$SELECT nextval('drawn') FROM item WHERE id = 1$$;
CREATE FUNCTION draws_inside(int) RETURNS bigint LANGUAGE plpgsql STABLE AS 'BEGIN RETURN draws($1); END';
CREATE FUNCTION chance(int) RETURNS text LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN gen_random_uuid(); END';
CREATE FUNCTION draws_late(int) RETURNS bigint LANGUAGE plpgsql STABLE
  AS $$BEGIN RETURN CASE WHEN $1 = 0 THEN nextval('drawn') ELSE 0 END; END$$;
CREATE FUNCTION warns(int) RETURNS int LANGUAGE plpgsql IMMUTABLE
  AS $$BEGIN IF $1 = 0 THEN RAISE NOTICE 'zero'; END IF; RETURN $1; END$$;
CREATE FUNCTION opens(int) RETURNS refcursor LANGUAGE plpgsql STABLE
  AS 'DECLARE c refcursor; BEGIN OPEN c FOR SELECT $1; RETURN c; END';
CREATE TABLE noted (n int);
CREATE FUNCTION notes(int) RETURNS int LANGUAGE sql AS 'INSERT INTO noted VALUES ($1) RETURNING n';
CREATE FUNCTION notes_inside(int) RETURNS int LANGUAGE plpgsql STABLE AS 'BEGIN RETURN notes($1); END';
SELECT count(DISTINCT draws(few)), count(DISTINCT draws_inside(few)), count(DISTINCT chance(few)), count(DISTINCT draws_late(few)) FROM asked;
--> (count int8, count int8, count int8, count int8)
--> 2100 | 2100 | 2100 | 421
SELECT sum(warns(n % 700)) FROM asked;
--> NOTICE | 00000 | zero
--> NOTICE | 00000 | zero
--> NOTICE | 00000 | zero
--> (sum int8)
--> 733950
SELECT count(DISTINCT opens(few)::text) FROM asked WHERE n <= 100;
--> (count int8)
--> 100
SELECT sum(notes_inside(few)) FROM asked;
--> (sum int8)
--> 4200
SELECT count(*) FROM noted;
--> (count int8)
--> 2100

-- A result is not kept when a setting changes.
CREATE FUNCTION setting(int) RETURNS text LANGUAGE plpgsql STABLE AS $$BEGIN RETURN current_setting('app.step'); END$$;
SELECT count(*) FILTER (WHERE was = got) FROM (
  SELECT set_config('app.step', n::text, false) AS was, setting(few) AS got FROM asked OFFSET 0) s;
--> (count int8)
--> 2100

-- A volatile function sees its statement's rows, a stable one does not.
CREATE TABLE growing (id int, seen bigint);
CREATE FUNCTION present(int) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM growing WHERE id % 5 = $1';
CREATE FUNCTION before(int) RETURNS bigint LANGUAGE sql STABLE AS 'SELECT count(*) FROM growing WHERE id % 5 = $1';
INSERT INTO growing SELECT n, present(few) FROM asked WHERE n <= 400;
--> 400 rows
SELECT sum(seen) FROM growing;
--> (sum numeric)
--> 15800
INSERT INTO growing SELECT n, before(few) FROM asked;
--> 2100 rows
UPDATE growing SET id = id + 1, seen = seen + before(id % 5) WHERE id % 5 > 0;
--> 2000 rows
SELECT sum(seen), sum(present(id % 7)) FROM growing;
--> (sum numeric, sum numeric)
--> 1183800 | 892500

-- Rights, policies and the owner's search path
CREATE ROLE reader_of_calls;
CREATE SCHEMA hidden;
CREATE TABLE hidden.member (tenant int, who text);
INSERT INTO hidden.member VALUES (1, 'ann'), (3, 'ann'), (2, 'bob');
--> 3 rows
CREATE FUNCTION is_member(int) RETURNS bool LANGUAGE sql STABLE SECURITY DEFINER SET search_path = hidden
  AS $$SELECT EXISTS (SELECT FROM member WHERE tenant = $1 AND who = current_setting('app.who'))$$;
ALTER TABLE item ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON item USING (is_member(id % 5));
GRANT SELECT ON asked TO reader_of_calls;
SET ROLE reader_of_calls;
SET app.who = 'ann';
SELECT count(*) FROM asked WHERE is_member(few);
--> ERROR | 42P01 | relation "asked" does not exist
--> position: 22
SELECT count(*) FROM asked WHERE is_member(id);
--> ERROR | 42P01 | relation "asked" does not exist
--> position: 22
SELECT count(by_number(id)) FROM asked;
--> ERROR | 42P01 | relation "asked" does not exist
--> position: 34
RESET ROLE;
GRANT SELECT ON item TO reader_of_calls;
SET ROLE reader_of_calls;
SELECT count(by_number(id)) FROM asked;
--> ERROR | 42P01 | relation "asked" does not exist
--> position: 34
SET app.who = 'bob';
SELECT count(by_number(id)) FROM asked;
--> ERROR | 42P01 | relation "asked" does not exist
--> position: 34
RESET ROLE;
SELECT count(by_number(id)) FROM asked;
--> (count int8)
--> 1499

-- A table that changes between the statements
ALTER TABLE item DISABLE ROW LEVEL SECURITY;
ALTER TABLE item ALTER name TYPE int USING id * 2;
SELECT max(by_number(id)) FROM asked;
--> (max text)
--> 998
ALTER TABLE item RENAME name TO label;
SELECT max(by_number(id)) FROM asked;
--> ERROR | 42703 | column "name" does not exist
--> context: SQL function "by_number" during inlining
DROP OWNED BY reader_of_calls;
DROP ROLE reader_of_calls;
