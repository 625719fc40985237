-- A value from before a change of its type is not stored if no query could read it.

CREATE TYPE mood AS ENUM ('a', 'b');
CREATE TYPE moods AS RANGE (subtype = mood);
CREATE TYPE pair AS (x int, y mood);
CREATE TABLE pairs (v pair, many pair[]);
CREATE TABLE fired (change text);
CREATE FUNCTION made_before(change text) RETURNS pair LANGUAGE plpgsql AS $$ DECLARE v pair := ROW(1, 'a'); BEGIN EXECUTE change; RETURN v; END $$;
CREATE FUNCTION store() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE v pair := ROW(1, 'a'); BEGIN EXECUTE NEW.change; INSERT INTO pairs VALUES (v); RETURN NEW; END $$;
CREATE TRIGGER store BEFORE INSERT ON fired FOR EACH ROW EXECUTE FUNCTION store();
INSERT INTO fired VALUES ('ALTER TYPE pair DROP ATTRIBUTE x');
--> ERROR | 42804 | cannot store a value that was made before type pair was changed
--> detail: It cannot be read: it has more fields than its type.
INSERT INTO fired VALUES ('ALTER TYPE pair DROP ATTRIBUTE x, ADD ATTRIBUTE z jsonb');
--> ERROR | 42804 | cannot store a value that was made before type pair was changed
--> detail: It cannot be read: field "y" has another type.
INSERT INTO pairs (many) VALUES (ARRAY[made_before('ALTER TYPE mood RENAME VALUE ''a'' TO ''c''')]);
--> ERROR | 42804 | cannot store a value that was made before type pair[] was changed
--> detail: It cannot be read: invalid input value for enum mood: "a".
DO $$ DECLARE v moods := '[a,b]'; BEGIN ALTER TYPE mood RENAME VALUE 'a' TO 'c'; CREATE TABLE spans AS SELECT v; END $$;
--> ERROR | 42804 | cannot store a value that was made before type moods was changed
--> detail: It cannot be read: invalid input value for enum mood: "a".
CREATE TYPE single AS (x int);
DO $$ DECLARE v single := ROW(1); BEGIN ALTER TYPE single ALTER ATTRIBUTE x TYPE jsonb; CREATE TABLE singles AS SELECT v; END $$;
--> ERROR | 42804 | cannot store a value that was made before type single was changed
--> detail: It cannot be read: field "x" has another type.

-- The change was taken back, so the type is the same as before the statement.
CREATE FUNCTION taken_back() RETURNS SETOF pair LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN BEGIN ALTER TYPE mood RENAME VALUE 'a' TO 'c'; EXECUTE 'SELECT ROW(1, ''c'')::pair AS v' INTO r; RAISE 'back'; EXCEPTION WHEN raise_exception THEN NULL; END; RETURN NEXT r.v; END $$;
INSERT INTO pairs SELECT taken_back();
--> ERROR | 22P02 | invalid input value for enum mood: "c"

-- A cursor holds the value from one transaction to the next.
CREATE FUNCTION fetched(c refcursor) RETURNS pair LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN FETCH c INTO r; RETURN r.v; END $$;
DECLARE held CURSOR WITH HOLD FOR SELECT ROW(1, 'b')::pair AS v;
ALTER TYPE mood RENAME VALUE 'b' TO 'd';
INSERT INTO pairs VALUES (fetched('held'));
--> ERROR | 22P02 | invalid input value for enum mood: "b"
CLOSE held;

-- A value that only lacks a new field can be read.
INSERT INTO pairs VALUES (made_before('ALTER TYPE pair ADD ATTRIBUTE z int'));
--> 1 rows
SELECT * FROM pairs;
--> (v pair, many _pair)
--> (1,a,) | null
