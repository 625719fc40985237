-- Temporary tables, views and sequences; tables made like others.

CREATE TEMP TABLE a (id int PRIMARY KEY, v text);
CREATE TEMPORARY TABLE a (id int);
--> ERROR | 42P07 | relation "a" already exists
CREATE TEMP TABLE IF NOT EXISTS a (id int);
--> NOTICE | 42P07 | relation "a" already exists, skipping
INSERT INTO a VALUES (1, 'x'), (2, 'y');
--> 2 rows
SELECT * FROM a ORDER BY id;
--> (id int4, v text)
--> 1 | x
--> 2 | y
SELECT * FROM pg_temp.a ORDER BY id;
--> (id int4, v text)
--> 1 | x
--> 2 | y
SELECT relpersistence, relnamespace = pg_my_temp_schema() FROM pg_class WHERE oid = 'a'::regclass;
--> (relpersistence char, ?column? bool)
--> t | t
CREATE TABLE a (id int, permanent bool);
SELECT * FROM a ORDER BY id;
--> (id int4, v text)
--> 1 | x
--> 2 | y
SELECT * FROM temporary_tables.a;
--> (id int4, permanent bool)
SELECT current_schema();
--> (current_schema name)
--> temporary_tables
CREATE TEMP TABLE temporary_tables.b (id int);
--> ERROR | 42P16 | cannot create temporary relation in non-temporary schema
--> position: 19
CREATE TABLE pg_temp.c (id int);
SELECT relpersistence FROM pg_class WHERE oid = 'c'::regclass;
--> (relpersistence char)
--> t
DROP TABLE a;
SELECT * FROM a;
--> (id int4, permanent bool)
CREATE TABLE d (id int) ON COMMIT DROP;
--> ERROR | 42P16 | ON COMMIT can only be used on temporary tables
BEGIN;
CREATE TEMP TABLE e (id int) ON COMMIT DROP;
INSERT INTO e VALUES (1);
--> 1 row
SELECT * FROM e;
--> (id int4)
--> 1
COMMIT;
SELECT * FROM e;
--> ERROR | 42P01 | relation "e" does not exist
--> position: 15
CREATE TEMP TABLE f (id int) ON COMMIT DELETE ROWS;
BEGIN;
INSERT INTO f VALUES (1), (2);
--> 2 rows
SELECT count(*) FROM f;
--> (count int8)
--> 2
COMMIT;
SELECT count(*) FROM f;
--> (count int8)
--> 0
CREATE TEMP TABLE g (id int) ON COMMIT PRESERVE ROWS;
INSERT INTO g VALUES (1);
--> 1 row
SELECT count(*) FROM g;
--> (count int8)
--> 1
BEGIN;
CREATE TEMP TABLE h (id int);
ROLLBACK;
SELECT * FROM h;
--> ERROR | 42P01 | relation "h" does not exist
--> position: 15
CREATE TEMP TABLE i AS SELECT 1 AS x, 'a' AS y;
--> 1 row
SELECT * FROM i;
--> (x int4, y text)
--> 1 | a
SELECT 5 AS z INTO TEMP j;
--> 1 row
SELECT * FROM j;
--> (z int4)
--> 5
CREATE TEMP VIEW k AS SELECT x + 1 AS x FROM i;
SELECT * FROM k;
--> (x int4)
--> 2
CREATE VIEW l AS SELECT x FROM i;
--> NOTICE | 00000 | view "l" will be a temporary view
SELECT relpersistence FROM pg_class WHERE oid = 'l'::regclass;
--> (relpersistence char)
--> t
CREATE TEMP SEQUENCE m;
SELECT nextval('m');
--> (nextval int8)
--> 1
DISCARD TEMP;
SELECT * FROM i;
--> ERROR | 42P01 | relation "i" does not exist
--> position: 15
CREATE UNLOGGED TABLE n (id serial PRIMARY KEY, v text NOT NULL DEFAULT 'x', w int GENERATED ALWAYS AS (id * 2) STORED, CONSTRAINT v_short CHECK (length(v) < 5));
CREATE INDEX n_v ON n (v);
COMMENT ON COLUMN n.v IS 'about v';
INSERT INTO n (v) VALUES ('a');
--> 1 row
CREATE TABLE o (LIKE n);
SELECT attname, attnotnull, atthasdef, attgenerated FROM pg_attribute WHERE attrelid = 'o'::regclass AND attnum > 0 ORDER BY attnum;
--> (attname name, attnotnull bool, atthasdef bool, attgenerated char)
--> id | t | f | «»
--> v | t | f | «»
--> w | f | f | «»
SELECT conname FROM pg_constraint WHERE conrelid = 'o'::regclass;
--> (conname name)
CREATE TABLE p (LIKE n INCLUDING ALL, extra int);
SELECT attname, attnotnull, atthasdef, attgenerated FROM pg_attribute WHERE attrelid = 'p'::regclass AND attnum > 0 ORDER BY attnum;
--> (attname name, attnotnull bool, atthasdef bool, attgenerated char)
--> id | t | t | «»
--> v | t | t | «»
--> w | f | t | s
--> extra | f | f | «»
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'p'::regclass ORDER BY 1;
--> (conname name, pg_get_constraintdef text)
--> p_pkey | PRIMARY KEY (id)
--> v_short | CHECK ((length(v) < 5))
SELECT indexrelid::regclass FROM pg_index WHERE indrelid = 'p'::regclass ORDER BY 1;
--> (indexrelid regclass)
--> p_pkey
--> p_v_idx
SELECT col_description('p'::regclass, 2);
--> (col_description text)
--> about v
INSERT INTO p (extra) VALUES (7) RETURNING *;
--> (id serial, v text, w int4, extra int4)
--> 2 | x | 4 | 7
INSERT INTO p (v) VALUES ('toolong');
--> ERROR | 23514 | new row for relation "p" violates check constraint "v_short"
--> detail: Failing row contains (3, toolong, 6, null).
--> schema: temporary_tables
--> table: p
--> constraint: v_short
CREATE TABLE q (LIKE n INCLUDING DEFAULTS EXCLUDING INDEXES);
INSERT INTO q DEFAULT VALUES RETURNING *;
--> (id serial, v text, w int4)
--> 4 | x | NULL
CREATE TABLE r (LIKE nothing);
--> ERROR | 42P01 | relation "nothing" does not exist
--> position: 22
CREATE TABLE r (id int, LIKE n);
--> ERROR | 42701 | column "id" specified more than once

-- A cursor that outlives the transaction lets the commit drop its table.
BEGIN;
CREATE TEMP TABLE passing ON COMMIT DROP AS SELECT 1 AS a;
--> 1 row
DECLARE held CURSOR WITH HOLD FOR SELECT * FROM passing;
COMMIT;
FETCH held;
--> (a int4)
--> 1
CLOSE held;
DO $$ DECLARE r record; BEGIN CREATE TEMP TABLE passing ON COMMIT DROP AS SELECT generate_series(1, 2) AS a; FOR r IN SELECT * FROM passing LOOP COMMIT; EXIT WHEN r.a = 5; END LOOP; END $$;
