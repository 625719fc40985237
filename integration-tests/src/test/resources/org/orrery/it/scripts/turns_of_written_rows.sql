-- A row is finished before the next one is computed, where a sequence, a cast or a trigger can tell.

CREATE TABLE numbered (id serial, x int);
CREATE FUNCTION drawn() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN nextval('numbered_id_seq'); END $$;
INSERT INTO numbered SELECT drawn(), g FROM generate_series(1, 3) g RETURNING id, currval('numbered_id_seq');
--> (id serial, currval int8)
--> 1 | 1
--> 2 | 2
--> 3 | 3
INSERT INTO numbered (x) SELECT generate_series(1, 3) RETURNING id, lastval();
--> (id serial, lastval int8)
--> 4 | 4
--> 5 | 5
--> 6 | 6
INSERT INTO numbered (x) VALUES (1), (2) RETURNING id, nextval('numbered_id_seq');
--> (id serial, nextval int8)
--> 7 | 8
--> 9 | 10
UPDATE numbered SET id = DEFAULT WHERE x = 3 RETURNING id, (SELECT currval('numbered_id_seq') + x - 3) AS seen;
--> (id serial, seen int8)
--> 11 | 11
--> 12 | 12
CREATE TABLE checked (id serial CHECK (id = currval('checked_id_seq')), x int);
INSERT INTO checked (x) SELECT generate_series(1, 3);
--> 3 rows

CREATE TABLE counts (n bigint);
CREATE TYPE wish AS (n int);
CREATE FUNCTION counted(wish) RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM counts); END $$;
CREATE CAST (wish AS bigint) WITH FUNCTION counted AS ASSIGNMENT;
CREATE FUNCTION count_now() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE w wish := ROW(1); BEGIN NEW.n := w; RETURN NEW; END $$;
CREATE TRIGGER count_now BEFORE INSERT ON counts FOR EACH ROW EXECUTE FUNCTION count_now();
INSERT INTO counts SELECT generate_series(7, 9) RETURNING n;
--> (n int8)
--> 0
--> 1
--> 2
DROP CAST (wish AS bigint);

CREATE TABLE moving (k int, id int) PARTITION BY LIST (k);
CREATE TABLE moving_1 PARTITION OF moving FOR VALUES IN (1);
CREATE TABLE moving_2 PARTITION OF moving FOR VALUES IN (2);
INSERT INTO moving VALUES (1, 1), (1, 2), (1, 3);
--> 3 rows
CREATE TABLE events (n serial, event text, id int);
CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO events (event, id) VALUES (TG_OP, coalesce(NEW.id, OLD.id)); RETURN NULL; END $$;
CREATE TRIGGER noted AFTER INSERT OR DELETE ON moving FOR EACH ROW EXECUTE FUNCTION noted();
UPDATE moving SET k = 2;
--> 3 rows
SELECT event, id FROM events ORDER BY n;
--> (event text, id int4)
--> DELETE | 1
--> INSERT | 1
--> DELETE | 2
--> INSERT | 2
--> DELETE | 3
--> INSERT | 3

-- The same for the checks of one partition, for settings, and for calls that a body does not show.
CREATE TABLE shelves (k int, id serial) PARTITION BY LIST (k);
CREATE FUNCTION has_room() RETURNS bool LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM shelves) < 2; END $$;
CREATE TABLE small PARTITION OF shelves (CHECK (has_room())) FOR VALUES IN (1);
CREATE TABLE drawing PARTITION OF shelves (CHECK (id = currval('shelves_id_seq'))) FOR VALUES IN (2);
INSERT INTO shelves (k) SELECT 1 FROM generate_series(1, 3);
--> ERROR | 23514 | new row for relation "small" violates check constraint "small_check"
--> detail: Failing row contains (1, 3).
--> schema: turns_of_written_rows
--> table: small
--> constraint: small_check
INSERT INTO shelves (k) SELECT 2 FROM generate_series(1, 3);
--> 3 rows
INSERT INTO numbered (x) SELECT set_config('turns.x', g::text, true)::int FROM generate_series(1, 3) g
  RETURNING x, current_setting('turns.x');
--> (x int4, current_setting text)
--> 1 | 1
--> 2 | 2
--> 3 | 3
CREATE FUNCTION so_far(counts) RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM counts); END $$;
CREATE OR REPLACE FUNCTION count_now() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.n := (NEW).so_far; RETURN NEW; END $$;
INSERT INTO counts SELECT generate_series(7, 9) RETURNING n;
--> (n int8)
--> 3
--> 4
--> 5
CREATE TABLE tickets (n int GENERATED ALWAYS AS IDENTITY);
CREATE OR REPLACE FUNCTION count_now() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO tickets DEFAULT VALUES RETURNING n INTO NEW.n; RETURN NEW; END $$;
INSERT INTO counts SELECT nextval('tickets_n_seq') FROM generate_series(1, 3) RETURNING n;
--> (n int8)
--> 2
--> 4
--> 6
CREATE DOMAIN above_count AS int CHECK (VALUE > so_far(NULL));
CREATE OR REPLACE FUNCTION count_now() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE n above_count := NEW.n; BEGIN RETURN NEW; END $$;
INSERT INTO counts SELECT 11 FROM generate_series(1, 3);
--> ERROR | 23514 | value for domain above_count violates check constraint "above_count_check"
--> context: PL/pgSQL function count_now() line 2 during statement block local variable initialization
--> schema: turns_of_written_rows
--> type: above_count
--> constraint: above_count_check
DROP DOMAIN above_count;
CREATE FUNCTION is_even_count(wish, wish) RETURNS bool LANGUAGE plpgsql AS $$ BEGIN RETURN so_far(NULL) % 2 = 0; END $$;
CREATE OPERATOR = (LEFTARG = wish, RIGHTARG = wish, FUNCTION = is_even_count);
CREATE OR REPLACE FUNCTION count_now() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE w wish := ROW(1); BEGIN NEW.n := CASE w WHEN w THEN 0 ELSE 1 END; RETURN NEW; END $$;
INSERT INTO counts SELECT generate_series(1, 3) RETURNING n;
--> (n int8)
--> 1
--> 0
--> 1
DROP OPERATOR = (wish, wish);
