-- A call sees what other calls, or the statement itself, have done for the rows before.
CREATE TABLE t (id int PRIMARY KEY, name text);
INSERT INTO t VALUES (1, 'ann'), (2, 'ann'), (3, 'bob');
--> 3 rows
CREATE TABLE users (name text);
CREATE FUNCTION has_user(text) RETURNS bool LANGUAGE plpgsql AS $$ BEGIN RETURN EXISTS (SELECT FROM users WHERE name = $1); END $$;
CREATE FUNCTION add_user(text) RETURNS text LANGUAGE sql AS $$ INSERT INTO users VALUES ($1) RETURNING name $$;
INSERT INTO users SELECT name FROM t WHERE NOT has_user(name) UNION ALL SELECT name FROM t WHERE NOT has_user(name);
--> 2 rows
TRUNCATE users;
INSERT INTO users SELECT name FROM t, LATERAL (SELECT has_user(name) AS known) l WHERE NOT known;
--> 2 rows
TRUNCATE users;
INSERT INTO users SELECT name FROM t WHERE NOT has_user(name) LIMIT 2 RETURNING name;
--> (name text)
--> ann
--> bob
TRUNCATE users;
-- Functions that return sets.
CREATE TABLE seats (seat int PRIMARY KEY, guest int);
CREATE FUNCTION free_seats(wanted int) RETURNS SETOF int LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY SELECT g FROM generate_series(1, 5000) g WHERE g NOT IN (SELECT seat FROM seats) ORDER BY g LIMIT wanted;
END $$;
CREATE FUNCTION next_seat(int) RETURNS SETOF int LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY SELECT count(*)::int + 1 FROM seats; END $$;
INSERT INTO seats SELECT seat, id FROM t, free_seats(id) seat RETURNING *;
--> (seat int4, guest int4)
--> 1 | 1
--> 2 | 2
--> 3 | 2
--> 4 | 3
--> 5 | 3
--> 6 | 3
INSERT INTO seats SELECT free_seats(id * 400), id FROM t;
--> 2400 rows
INSERT INTO seats SELECT (SELECT * FROM free_seats(id / id)), id FROM t RETURNING *;
--> (seat int4, guest int4)
--> 2407 | 1
--> 2408 | 2
--> 2409 | 3
INSERT INTO seats SELECT seat, id FROM t, next_seat(id) seat ON CONFLICT DO NOTHING RETURNING *;
--> (seat int4, guest int4)
--> 2410 | 1
--> 2411 | 2
--> 2412 | 3
SELECT guest, count(*), min(seat), max(seat) FROM seats GROUP BY 1 ORDER BY 1;
--> (guest int4, count int8, min int4, max int4)
--> 1 | 403 | 1 | 2410
--> 2 | 804 | 2 | 2411
--> 3 | 1205 | 4 | 2412
DROP TABLE seats;
CREATE TABLE seats (seat int PRIMARY KEY, guest serial) PARTITION BY HASH (seat);
CREATE TABLE seats0 PARTITION OF seats FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE seats1 PARTITION OF seats FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO seats SELECT seat FROM generate_series(1, 20) g, free_seats(g) seat;
--> 210 rows
SELECT count(*), max(seat), bool_and(seat = guest) FROM seats;
--> (count int8, max int4, bool_and bool)
--> 210 | 210 | t
-- A trigger's WHEN, and a trigger that reads its table through a stable set.
CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
CREATE TRIGGER once BEFORE INSERT ON users FOR EACH ROW WHEN (has_user(NEW.name)) EXECUTE FUNCTION skip();
INSERT INTO users SELECT name FROM t RETURNING name;
--> (name text)
--> ann
--> bob
DROP TRIGGER once ON users;
CREATE FUNCTION user_count() RETURNS SETOF bigint LANGUAGE plpgsql STABLE AS $$ BEGIN RETURN QUERY SELECT count(*) FROM users; END $$;
CREATE FUNCTION numbered() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN SELECT NEW.name || user_count() INTO NEW.name; RETURN NEW; END $$;
CREATE TRIGGER numbered BEFORE INSERT ON users FOR EACH ROW EXECUTE FUNCTION numbered();
INSERT INTO users SELECT name FROM t RETURNING name;
--> (name text)
--> ann2
--> ann3
--> bob4
DROP TRIGGER numbered ON users;
TRUNCATE users;
-- Queries.
SELECT add_user(name) FROM t WHERE NOT has_user(name);
--> (add_user text)
--> ann
--> bob
TRUNCATE users;
SELECT add_user(name) FROM t WHERE NOT has_user(name) LIMIT 5;
--> (add_user text)
--> ann
--> bob
TRUNCATE users;
SELECT id FROM t WHERE NOT has_user(name) AND add_user(name) IS NOT NULL;
--> (id int4)
--> 1
--> 3
TRUNCATE users;
SELECT count(add_user(name)) FROM (SELECT (g % 1100)::text AS name FROM generate_series(1, 1300) g) x WHERE NOT has_user(name);
--> (count int8)
--> 1100
SELECT id, current_setting('app.tenant') FROM t, set_config('app.tenant', id::text, true);
--> (id int4, current_setting text)
--> 1 | 1
--> 2 | 2
--> 3 | 3
CREATE FUNCTION tenant() RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN RETURN current_setting('app.tenant'); END $$;
SELECT set_config('app.tenant', name || id, true), tenant() FROM t;
--> (set_config text, tenant text)
--> ann1 | ann1
--> ann2 | ann2
--> bob3 | bob3
CREATE SEQUENCE s;
CREATE TABLE pairs (a bigint, b bigint);
INSERT INTO pairs SELECT n, currval('s') FROM (SELECT nextval('s') AS n FROM t) x RETURNING *;
--> (a int8, b int8)
--> 1 | 1
--> 2 | 2
--> 3 | 3
SELECT id, (SELECT nextval('s') + 0 * id) AS first, nextval('s') FROM t;
--> (id int4, first int8, nextval int8)
--> 1 | 4 | 5
--> 2 | 6 | 7
--> 3 | 8 | 9

-- A body that does not compile fails only when it is called. An internal function has no body.
SET check_function_bodies = off;
CREATE FUNCTION broken(int) RETURNS int LANGUAGE plpgsql AS 'DECLARE v gone.id%TYPE; BEGIN RETURN 1; END';
CREATE FUNCTION broken_set(int) RETURNS SETOF int LANGUAGE plpgsql AS 'DECLARE v gone; BEGIN END';
CREATE FUNCTION sound(int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
CREATE FUNCTION series(int, int) RETURNS SETOF int LANGUAGE internal STRICT AS 'generate_series_int4';
RESET check_function_bodies;
CREATE TABLE uncalled (x int);
SELECT broken_set(x) FROM uncalled WHERE sound(x) = 1;
--> (broken_set int4)
INSERT INTO uncalled SELECT broken_set(x) FROM uncalled;
INSERT INTO uncalled SELECT CASE WHEN x > 5 THEN broken(x) END FROM generate_series(1, 2) x;
--> 2 rows
INSERT INTO uncalled SELECT series(1, x) FROM generate_series(1, 3) x;
--> 6 rows
SELECT count(CASE WHEN x > 5 THEN broken(x) END) FROM uncalled WHERE sound(x) = 1;
--> (count int8)
--> 0
DO $$ BEGIN PERFORM broken(x) FROM uncalled WHERE sound(x) = 1; EXCEPTION WHEN syntax_error_or_access_rule_violation THEN RAISE EXCEPTION 'called'; END $$;
--> ERROR | P0001 | called
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
