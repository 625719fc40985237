-- A volatile function sees its statement's earlier rows, wherever its body reads them.
CREATE TABLE t (n bigint PRIMARY KEY);
CREATE FUNCTION counted() RETURNS bigint LANGUAGE plpgsql STABLE AS 'BEGIN RETURN (SELECT count(*) FROM t); END';
CREATE FUNCTION given(n bigint DEFAULT counted()) RETURNS bigint LANGUAGE plpgsql STABLE AS 'BEGIN RETURN n; END';
CREATE FUNCTION plus(int, int) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN counted(); END';
CREATE OPERATOR #+# (LEFTARG = int, RIGHTARG = int, FUNCTION = plus);
CREATE EXTENSION tablefunc;
CREATE FUNCTION stored(body text) RETURNS bigint[] LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('CREATE OR REPLACE FUNCTION f(k int) RETURNS SETOF bigint LANGUAGE plpgsql AS %L',
    'DECLARE v bigint; a int[]; BEGIN ' || body || '; RETURN NEXT v; END');
  DELETE FROM t;
  INSERT INTO t SELECT v FROM generate_series(1, 3) g, f(g) v ON CONFLICT DO NOTHING;
  RETURN ARRAY(SELECT n FROM t ORDER BY n);
END $$;
SELECT body, stored(body) FROM (VALUES
  ('v := counted()'),
  ('v := given()'),
  ('v := k #+# k'),
  ('CASE counted() WHEN 0 THEN v := 0; WHEN 1 THEN v := 1; ELSE v := 2; END CASE'),
  ('FOR v IN SELECT count(*) FROM t LOOP END LOOP'),
  ('FOREACH v IN ARRAY ARRAY[counted()] LOOP END LOOP'),
  ('a[counted()] := 1; v := array_lower(a, 1)'),
  ('BEGIN v := k / 0; EXCEPTION WHEN OTHERS THEN v := counted(); END'),
  ('BEGIN ASSERT counted() < 2; v := k; EXCEPTION WHEN assert_failure THEN v := 0; END'),
  ('WITH t AS (SELECT count(*) FROM t) SELECT * INTO v FROM t'),
  ('SELECT max(x) INTO v FROM (SELECT 0 UNION VALUES (counted())) u (x)'),
  ('SELECT max(x) INTO v FROM generate_series(0, counted()) x'),
  ('SELECT count(*) - 1 INTO v FROM (SELECT FROM generate_series(0, 5) x GROUP BY least(x, counted())) y'),
  ('SELECT count(*) - 1 INTO v FROM (SELECT DISTINCT ON (least(x, counted())) x FROM generate_series(0, 5) x) y'),
  ('SELECT count(*) OVER w INTO v FROM generate_series(0, 5) x WINDOW w AS (ROWS BETWEEN 1 FOLLOWING AND counted() FOLLOWING)'),
  ('SELECT c INTO v FROM crosstab(''SELECT 1, 1, count(*) FROM t'') x (r int, c bigint)'),
  ('IF k > 0 THEN SELECT * INTO v FROM f(0); ELSE v := counted(); END IF'),
  ('FOREACH v IN ARRAY ARRAY[k] LOOP END LOOP')) b (body);
--> (body text, stored _int8)
--> v := counted() | {0,1,2}
--> v := given() | {0,1,2}
--> v := k #+# k | {0,1,2}
--> CASE counted() WHEN 0 THEN v := 0; WHEN 1 THEN v := 1; ELSE v := 2; END CASE | {0,1,2}
--> FOR v IN SELECT count(*) FROM t LOOP END LOOP | {0,1,2}
--> FOREACH v IN ARRAY ARRAY[counted()] LOOP END LOOP | {0,1,2}
--> a[counted()] := 1; v := array_lower(a, 1) | {0,1,2}
--> BEGIN v := k / 0; EXCEPTION WHEN OTHERS THEN v := counted(); END | {0,1,2}
--> BEGIN ASSERT counted() < 2; v := k; EXCEPTION WHEN assert_failure THEN v := 0; END | {0,1,2}
--> WITH t AS (SELECT count(*) FROM t) SELECT * INTO v FROM t | {0,1,2}
--> SELECT max(x) INTO v FROM (SELECT 0 UNION VALUES (counted())) u (x) | {0,1,2}
--> SELECT max(x) INTO v FROM generate_series(0, counted()) x | {0,1,2}
--> SELECT count(*) - 1 INTO v FROM (SELECT FROM generate_series(0, 5) x GROUP BY least(x, counted())) y | {0,1,2}
--> SELECT count(*) - 1 INTO v FROM (SELECT DISTINCT ON (least(x, counted())) x FROM generate_series(0, 5) x) y | {0,1,2}
--> SELECT count(*) OVER w INTO v FROM generate_series(0, 5) x WINDOW w AS (ROWS BETWEEN 1 FOLLOWING AND counted() FOLLOWING) | {0,1,2}
--> SELECT c INTO v FROM crosstab('SELECT 1, 1, count(*) FROM t') x (r int, c bigint) | {0,1,2}
--> IF k > 0 THEN SELECT * INTO v FROM f(0); ELSE v := counted(); END IF | {0,1,2}
--> FOREACH v IN ARRAY ARRAY[k] LOOP END LOOP | {1,2,3}

-- A function's handler does not catch the error of the statement that calls it.
CREATE FUNCTION lenient(s text) RETURNS int LANGUAGE plpgsql AS $$
BEGIN RETURN s::int; EXCEPTION WHEN OTHERS THEN RETURN -1; END $$;
TRUNCATE t;
INSERT INTO t SELECT lenient(CASE WHEN g IN (2, 3) THEN 'x' WHEN g = 2000 THEN 'y' ELSE g::text END) FROM generate_series(1, 2500) g;
--> ERROR | 23505 | duplicate key value violates unique constraint "t_pkey"
--> detail: Key (n)=(-1) already exists.
--> schema: volatile_bodies
--> table: t
--> constraint: t_pkey
INSERT INTO t SELECT lenient(CASE WHEN g = 2000 THEN 'y' ELSE g::text END) FROM generate_series(1, 2500) g;
--> 2500 rows
BEGIN;
UPDATE t SET n = lenient((n + 5000)::text) WHERE n > 0;
--> 2499 rows
INSERT INTO t SELECT lenient((n + 5000)::text) FROM t;
--> 2500 rows
SELECT count(*), sum(lenient(CASE WHEN n % 100 = 0 THEN 'x' ELSE n::text END)) FROM t;
--> (count int8, sum int8)
--> 5000 | 43317450
COMMIT;

-- Functions that insert into other tables are called in the order of the rows.
CREATE TABLE tags (id serial PRIMARY KEY, name text UNIQUE);
CREATE TABLE facts (a int REFERENCES tags, b int, g int UNIQUE);
CREATE FUNCTION tag(s text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE v int;
BEGIN
  SELECT id INTO v FROM tags WHERE name = s;
  IF NOT FOUND THEN INSERT INTO tags (name) VALUES (s) ON CONFLICT DO NOTHING RETURNING id INTO v; END IF;
  RETURN v;
END $$;
CREATE FUNCTION tags_of(s text) RETURNS SETOF int LANGUAGE sql AS $$ INSERT INTO tags (name) VALUES (s || 'x'), (s || 'y') RETURNING id $$;
CREATE FUNCTION tag_count() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM tags); END';
INSERT INTO facts SELECT tag('a' || g % 70), tag('b' || g), g FROM generate_series(1, 100) g;
--> 100 rows
INSERT INTO facts SELECT tag('c' || g), tag_count(), g FROM generate_series(101, 200) g WHERE tag_count() < 250;
--> 80 rows
INSERT INTO facts SELECT x, tag('d' || x), 1000 + x FROM generate_series(1, 50) g, tags_of(g::text) x ON CONFLICT DO NOTHING;
--> 100 rows
INSERT INTO facts SELECT tag('e' || id), (SELECT count(*) FROM tags WHERE id > t.id), 2000 + id FROM tags t;
--> 450 rows
INSERT INTO facts SELECT tag('f' || g), 0, g FROM generate_series(1, 100) g ON CONFLICT (g) DO UPDATE SET b = facts.b * tag_count();
--> 100 rows
SELECT g / 1000 AS part, count(*), sum(a::bigint * g) AS a, sum(b::bigint * g) AS b FROM facts GROUP BY 1 ORDER BY 1;
--> (part int4, count int8, a numeric, b numeric)
--> 0 | 180 | 2721230 | 620820755
--> 1 | 100 | 47498250 | 47768150
--> 2 | 450 | 684090075 | 217237425
INSERT INTO facts SELECT tag('g' || g), 0, -g FROM generate_series(1, 3) g RETURNING a, tag_count();
--> (a int4, tag_count int4)
--> 1001 | 1001
--> 1002 | 1002
--> 1003 | 1003
INSERT INTO facts SELECT tag('h' || g), 0, 5000 FROM generate_series(1, 100) g;
--> ERROR | 23505 | duplicate key value violates unique constraint "facts_g_key"
--> detail: Key (g)=(5000) already exists.
--> schema: volatile_bodies
--> table: facts
--> constraint: facts_g_key
SELECT tag_count();
--> (tag_count int4)
--> 1003

-- Such a function's rows may refer to those that its statement has written.
CREATE TABLE notes (g int REFERENCES facts (g));
CREATE FUNCTION noted(g int) RETURNS int LANGUAGE sql AS 'INSERT INTO notes VALUES (nullif(g - 1, 6000)); SELECT g';
INSERT INTO facts (g) SELECT noted(g) FROM generate_series(6001, 6100) g;
--> 100 rows

-- Functions that draw from one sequence take turns.
CREATE SEQUENCE numbers;
CREATE FUNCTION drawn(k int) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN nextval(''numbers''); END';
CREATE FUNCTION draws(k int) RETURNS SETOF bigint LANGUAGE sql AS 'SELECT nextval(''numbers'') FROM generate_series(1, k)';
SELECT drawn(g) FROM generate_series(1, 3) g WHERE drawn(g) > 0;
--> (drawn int8)
--> 2
--> 4
--> 6
CREATE TABLE numbered (id bigint DEFAULT nextval('numbers'), x bigint);
INSERT INTO numbered (x) SELECT x FROM generate_series(1, 2) g, draws(g) x RETURNING *;
--> (id bigserial, x int8)
--> 8 | 7
--> 11 | 9
--> 12 | 10

-- So do a trigger, the defaults and RETURNING.
CREATE FUNCTION number() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.x := drawn(0); RETURN NEW; END';
CREATE TRIGGER number BEFORE INSERT OR UPDATE ON numbered FOR EACH ROW EXECUTE FUNCTION number();
INSERT INTO numbered (x) VALUES (0), (0) RETURNING *;
--> (id bigserial, x int8)
--> 13 | 14
--> 15 | 16
UPDATE numbered SET id = nextval('numbers') WHERE id > 12 RETURNING *;
--> (id bigserial, x int8)
--> 17 | 18
--> 19 | 20
CREATE TABLE journal (id bigint DEFAULT nextval('numbers'), k int);
CREATE FUNCTION journaled(k int) RETURNS int LANGUAGE plpgsql AS 'BEGIN INSERT INTO journal (k) VALUES (k); RETURN k; END';
CREATE TABLE counted (n bigint);
INSERT INTO counted SELECT journaled(g) FROM generate_series(1, 2) g RETURNING n, nextval('numbers');
--> (n int8, nextval int8)
--> 1 | 22
--> 2 | 24
CREATE OR REPLACE FUNCTION number() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM journaled(0); RETURN NEW; END';
INSERT INTO numbered (x) VALUES (0), (0) RETURNING *;
--> (id bigserial, x int8)
--> 25 | 0
--> 27 | 0

-- The functions of an aggregate and of a domain's check see the rows written so far.
CREATE FUNCTION so_far(state bigint, k int) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM counted); END';
CREATE AGGREGATE all_so_far(int) (SFUNC = so_far, STYPE = bigint);
CREATE FUNCTION aggregated() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT all_so_far(g) FROM generate_series(1, 2) g); END';
INSERT INTO counted SELECT aggregated() FROM generate_series(1, 3) RETURNING n;
--> (n int8)
--> 2
--> 3
--> 4
CREATE DOMAIN row_count AS bigint CHECK (VALUE = so_far(0, 0));
CREATE FUNCTION tried(k int) RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN PERFORM k::row_count; RETURN k; EXCEPTION WHEN check_violation THEN RETURN 0; END $$;
INSERT INTO counted SELECT tried(g) FROM generate_series(5, 7) g RETURNING n;
--> (n int8)
--> 5
--> 6
--> 7

-- One function that draws in the input and in RETURNING.
INSERT INTO counted SELECT drawn(g) FROM generate_series(1, 2) g RETURNING n, drawn(0);
--> (n int8, drawn int8)
--> 29 | 30
--> 31 | 32

-- The function of a cast sees the rows written so far.
CREATE TYPE boxed AS (n bigint);
CREATE FUNCTION to_boxed(int) RETURNS boxed LANGUAGE plpgsql AS 'BEGIN RETURN ROW(so_far(0, 0)); END';
CREATE CAST (int AS boxed) WITH FUNCTION to_boxed;
CREATE FUNCTION by_cast(k int) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT (x::boxed).n FROM unnest(ARRAY[k]) x); END';
INSERT INTO counted SELECT by_cast(g) FROM generate_series(1, 2) g RETURNING n;
--> (n int8)
--> 10
--> 11
DROP CAST (int AS boxed);
