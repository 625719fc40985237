-- EXECUTE keeps plans. A text that comes again means what it means then.
CREATE TABLE item (id int PRIMARY KEY, name text);
INSERT INTO item SELECT g, 'item ' || g FROM generate_series(1, 5) g;
--> 5 rows
CREATE FUNCTION first_of(sql text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE answer text;
BEGIN
  EXECUTE sql INTO answer;
  RETURN answer;
EXCEPTION WHEN others THEN
  RETURN SQLSTATE || ' ' || SQLERRM;
END $$;
CREATE FUNCTION all_of(sql text) RETURNS SETOF text LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY EXECUTE sql;
END $$;
-- Literals differ, and some do not fit the column.
SELECT first_of('SELECT name FROM item WHERE id = ' || literal)
FROM unnest(ARRAY['1', '2', '9', '2.0', '2.5', '5000000000', '''3''', '''x''', '$1', '4']) literal;
--> (first_of text)
--> item 1
--> item 2
--> NULL
--> item 2
--> NULL
--> NULL
--> item 3
--> 22P02 invalid input syntax for type integer: "x"
--> 42P02 there is no parameter $1
--> item 4
-- INTO reads the first rows of a text of which others read all.
SELECT first_of('SELECT name FROM item WHERE id > 1 ORDER BY id');
--> (first_of text)
--> item 2
SELECT all_of('SELECT name FROM item WHERE id > 1 ORDER BY id');
--> (all_of text)
--> item 2
--> item 3
--> item 4
--> item 5
SELECT name FROM item WHERE id > 1 ORDER BY id;
--> (name text)
--> item 2
--> item 3
--> item 4
--> item 5
-- The types of USING are part of the plan, and unused values do no harm.
DO $$
DECLARE answer text;
BEGIN
  EXECUTE 'SELECT $1 / 2' INTO answer USING 5;
  RAISE NOTICE '%', answer;
  EXECUTE 'SELECT $1 / 2' INTO answer USING 5::float8;
  RAISE NOTICE '%', answer;
  EXECUTE 'SELECT name FROM item WHERE id = 2' INTO answer USING 4;
  RAISE NOTICE '%', answer;
END $$;
--> NOTICE | 00000 | 2
--> NOTICE | 00000 | 2.5
--> NOTICE | 00000 | item 2
-- The name stands for another table.
CREATE SCHEMA other;
CREATE TABLE other.item AS SELECT 1 AS id, 'other' AS name;
--> 1 row
DO $$
BEGIN
  FOR turn IN 1..4 LOOP
    RAISE NOTICE '%', first_of('SELECT name FROM item WHERE id = 1');
    IF turn = 1 THEN
      SET LOCAL search_path = other, public;
    ELSIF turn = 2 THEN
      CREATE TEMP TABLE item ON COMMIT DROP AS SELECT 1 AS id, 'temporary' AS name;
    ELSIF turn = 3 THEN
      ALTER TABLE item DROP name;
    END IF;
  END LOOP;
END $$;
--> NOTICE | 00000 | item 1
--> ERROR | 42883 | function first_of(unknown) does not exist
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
--> context: PL/pgSQL function inline_code_block line 4 at RAISE
-- Rights are checked each time.
SELECT first_of('SELECT name FROM item WHERE id = 1');
--> (first_of text)
--> item 1
SET ROLE pg_monitor;
SELECT first_of('SELECT name FROM item WHERE id = 1');
--> ERROR | 42883 | function first_of(unknown) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
RESET ROLE;
-- A literal that names the present is read in each transaction.
CREATE TABLE moment (at timestamptz);
SELECT first_of('INSERT INTO moment VALUES (''now'') RETURNING at = now()');
--> (first_of text)
--> true
SELECT first_of('INSERT INTO moment VALUES (''now'') RETURNING at = now()');
--> (first_of text)
--> true
SELECT first_of('SELECT ''now''::timestamptz = now()');
--> (first_of text)
--> true
SELECT first_of('SELECT ''now''::timestamptz = now()');
--> (first_of text)
--> true
-- So is one in the client's own text, but a prepared statement keeps the time of PREPARE.
SELECT timestamptz 'now' = now(), ('{NOW}'::timestamptz[])[1] = now();
--> (?column? bool, ?column? bool)
--> t | t
SELECT timestamptz 'now' = now(), ('{NOW}'::timestamptz[])[1] = now();
--> (?column? bool, ?column? bool)
--> t | t
SELECT lower('[now,)'::tstzrange) = now();
--> (?column? bool)
--> t
SELECT lower('[now,)'::tstzrange) = now();
--> (?column? bool)
--> t
PREPARE then_and_now AS SELECT timestamptz 'now' < now();
EXECUTE then_and_now;
--> (?column? bool)
--> t
