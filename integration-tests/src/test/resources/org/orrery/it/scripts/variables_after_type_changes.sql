-- The variables of a running block follow changes of their types.

CREATE TYPE state AS ENUM ('a', 'b');
CREATE TYPE pair AS (x int, y state, w text);
CREATE TYPE states AS RANGE (subtype = state);
CREATE TABLE things (k int, s state, p pair, many state[]);
CREATE TABLE plain (k int, z int, t text);
CREATE TABLE seen (n serial, what text);
INSERT INTO things VALUES (1, 'a', '(1,a,u)', '{a,b}');
--> 1 row
INSERT INTO plain VALUES (1, 2, 'x');
--> 1 row

-- A row that was read before the change is stored in the later form.
DO $$ DECLARE r things; BEGIN SELECT * INTO r FROM things; ALTER TYPE state RENAME VALUE 'a' TO 'aa'; r.k := 2; INSERT INTO things SELECT r.*; END $$;
DO $$ DECLARE r record; BEGIN SELECT * INTO r FROM things WHERE k = 1; ALTER TYPE pair DROP ATTRIBUTE x; INSERT INTO things VALUES (3, r.s, r.p, r.many); END $$;
DO $$ DECLARE ps pair[] := ARRAY['(b,v)'::pair]; BEGIN ps[2] := '(aa,v)'::pair; ALTER TYPE state RENAME VALUE 'b' TO 'bb'; INSERT INTO things (k, p) VALUES (4, ps[1]); END $$;
SELECT * FROM things ORDER BY k;
--> (k int4, s state, p pair, many _state)
--> 1 | aa | (aa,u) | {aa,bb}
--> 2 | aa | (aa,u) | {aa,bb}
--> 3 | aa | (aa,u) | {aa,bb}
--> 4 | NULL | (bb,v) | NULL

-- Labels.
DO $$ DECLARE s state := 'aa'; span states := '[aa,bb]'; BEGIN ALTER TYPE state ADD VALUE 'c'; INSERT INTO seen (what) SELECT count(*) || ' ' || span::text FROM things WHERE things.s = ANY (ARRAY[lower(span)]); END $$;
DO $$ DECLARE v state := 'aa'; BEGIN ALTER TYPE state RENAME VALUE 'aa' TO 'a'; INSERT INTO seen (what) VALUES (v); END $$;

-- Columns.
DO $$ DECLARE r plain; BEGIN ALTER TABLE plain ADD n int DEFAULT 4; SELECT * INTO r FROM plain; INSERT INTO seen (what) VALUES (r.n); END $$;
DO $$ DECLARE r plain; BEGIN SELECT * INTO r FROM plain; ALTER TABLE plain DROP z; INSERT INTO plain SELECT r.*; END $$;
SELECT * FROM plain;
--> (k int4, t text, n int4)
--> 1 | x | 4
--> 1 | x | 4

-- A change that is taken back.
DO $$ DECLARE v pair := '(a,u)'::pair; BEGIN BEGIN ALTER TYPE state RENAME VALUE 'a' TO 'z'; INSERT INTO seen (what) VALUES (v); RAISE 'back'; EXCEPTION WHEN raise_exception THEN NULL; END; INSERT INTO seen (what) VALUES (v); END $$;
SELECT what FROM seen ORDER BY n;
--> (what text)
--> 3 [aa,bb]
--> a
--> 4
--> (a,u)

-- Rows and elements that a loop or cursor has kept from before the change.
CREATE TYPE triple AS (x int, y int, z int, t text);
CREATE TABLE triples (n serial, v triple);
DO $$ DECLARE v triple; BEGIN FOREACH v IN ARRAY ARRAY['(1,2,3,a)'::triple, '(4,5,6,b)'::triple] LOOP INSERT INTO triples (v) VALUES (v); IF v.t = 'a' THEN ALTER TYPE triple DROP ATTRIBUTE x; END IF; END LOOP; END $$;
DO $$ DECLARE r record; BEGIN FOR r IN SELECT g, ROW(7, g, 'c')::triple AS v FROM generate_series(1, 2) g LOOP INSERT INTO triples (v) VALUES (r.v); IF r.g = 1 THEN ALTER TYPE triple DROP ATTRIBUTE y; END IF; END LOOP; END $$;
BEGIN;
DECLARE earlier CURSOR FOR SELECT ROW(8, 'd')::triple AS v;
ALTER TYPE triple DROP ATTRIBUTE z;
DO $$ DECLARE c refcursor := 'earlier'; r record; BEGIN FETCH c INTO r; INSERT INTO triples (v) VALUES (r.v); END $$;
COMMIT;
SELECT v FROM triples ORDER BY n;
--> (v triple)
--> (a)
--> (b)
--> (c)
--> (c)
--> (d)
