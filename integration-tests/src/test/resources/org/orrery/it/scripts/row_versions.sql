-- xmin changes whenever a row does, by which clients see that nobody else was faster.
CREATE TABLE blogs (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name text, stars int DEFAULT 0);
INSERT INTO blogs (name) VALUES ('one') RETURNING id, xmin = pg_current_xact_id()::xid AS is_own;
--> (id serial, is_own bool)
--> 1 | t
INSERT INTO blogs (name) VALUES ('two'), ('three') RETURNING pg_typeof(xmin), xmin <> '0' AS is_any;
--> (pg_typeof regtype, is_any bool)
--> xid | t
--> xid | t
CREATE TABLE seen AS SELECT id, xmin AS version FROM blogs;
--> 3 rows
SELECT a.id, b.id FROM seen a JOIN seen b ON a.version = b.version AND a.id < b.id;
--> (id int4, id int4)
--> 2 | 3

-- What was read has not changed; then it has.
UPDATE blogs SET name = 'ONE' WHERE id = 1 AND xmin = (SELECT version FROM seen WHERE id = 1) RETURNING name;
--> (name text)
--> ONE
UPDATE blogs SET name = 'uno' WHERE id = 1 AND xmin = (SELECT version FROM seen WHERE id = 1) RETURNING name;
--> (name text)
SELECT b.id, b.xmin = s.version AS is_same FROM blogs b JOIN seen s USING (id) ORDER BY id;
--> (id serial, is_same bool)
--> 1 | f
--> 2 | t
--> 3 | t

-- What RETURNING says is what others read later.
CREATE TABLE told (version xid);
WITH changed AS (UPDATE blogs SET stars = stars + 1 WHERE id = 2 RETURNING xmin)
INSERT INTO told SELECT xmin FROM changed;
--> 1 row
SELECT name FROM blogs WHERE xmin = (SELECT version FROM told);
--> (name text)
--> two
DELETE FROM blogs WHERE id = 2 AND xmin = (SELECT version FROM told) RETURNING xmin = (SELECT version FROM told) AS was;
--> (was bool)
--> t
INSERT INTO blogs (id, name) OVERRIDING SYSTEM VALUE VALUES (3, 'drei')
  ON CONFLICT (id) DO UPDATE SET name = excluded.name RETURNING xmin = pg_current_xact_id()::xid AS is_own, name;
--> (is_own bool, name text)
--> t | drei
SELECT b.id, b.xmin = s.version AS is_same FROM blogs b JOIN seen s USING (id) ORDER BY id;
--> (id serial, is_same bool)
--> 1 | f
--> 3 | f

BEGIN;
UPDATE blogs SET stars = 7 WHERE id = 1;
--> 1 row
SELECT xmin = pg_current_xact_id()::xid AS is_own FROM blogs ORDER BY id;
--> (is_own bool)
--> t
--> f
ROLLBACK;
SELECT xmin = pg_current_xact_id()::xid AS is_own FROM blogs ORDER BY id;
--> (is_own bool)
--> f
--> f

-- Its relatives say nothing of rows that nobody is changing.
SELECT xmax, pg_typeof(xmax), pg_typeof(cmin), pg_typeof(cmax) FROM seen WHERE id = 1;
--> (xmax xid, pg_typeof regtype, pg_typeof regtype, pg_typeof regtype)
--> 0 | xid | cid | cid
SELECT xmin FROM (SELECT 1 AS a) AS s;
--> ERROR | 42703 | column "xmin" does not exist
--> position: 8
SELECT xmin FROM pg_class WHERE oid = 0;
--> (xmin xid)
SELECT count(*) FROM blogs AS a, blogs AS b WHERE a.xmin = b.xmin;
--> (count int8)
--> 2
SELECT count(*) FROM blogs AS a WHERE EXISTS (SELECT FROM blogs AS b WHERE b.xmin = a.xmin AND a.id = b.id);
--> (count int8)
--> 2

CREATE TABLE p (k int, v text) PARTITION BY LIST (k);
CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1);
CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2);
INSERT INTO p VALUES (1, 'a'), (2, 'b') RETURNING k;
--> (k int4)
--> 1
--> 2
CREATE TABLE seen_p AS SELECT k, xmin AS version FROM p;
--> 2 rows
UPDATE p SET v = 'c' WHERE k = 2 AND xmin = (SELECT version FROM seen_p WHERE k = 2) RETURNING v;
--> (v text)
--> c
SELECT k, p.xmin = version AS is_same FROM p JOIN seen_p USING (k) ORDER BY k;
--> (k int4, is_same bool)
--> 1 | t
--> 2 | f

ALTER TABLE blogs ADD COLUMN extra int DEFAULT 5, DROP COLUMN stars;
SELECT b.id, b.xmin = s.version AS is_same, extra FROM blogs b JOIN seen s USING (id) ORDER BY id;
--> (id serial, is_same bool, extra int4)
--> 1 | f | 5
--> 3 | f | 5
CREATE UNIQUE INDEX ON blogs (lower(name));
INSERT INTO blogs (name) VALUES ('four');
--> 1 row
TABLE blogs;
--> (id serial, name text, extra int4)
--> 1 | ONE | 5
--> 3 | drei | 5
--> 4 | four | 5
SELECT relnatts FROM pg_class WHERE oid = 'blogs'::regclass;
--> (relnatts int2)
--> 4
SELECT attname, attnum FROM pg_attribute WHERE attrelid = 'blogs'::regclass AND attnum < 0 ORDER BY attnum;
--> (attname name, attnum int2)
--> tableoid | -6
--> cmax | -5
--> xmax | -4
--> cmin | -3
--> xmin | -2
--> ctid | -1

-- The age of a row's writer tells new rows from old ones.
CREATE TABLE aged (id int);
INSERT INTO aged VALUES (1);
--> 1 row
INSERT INTO aged VALUES (2);
--> 1 row
SELECT id, age(xmin) > 0 FROM aged ORDER BY age(xmin);
--> (id int4, ?column? bool)
--> 2 | t
--> 1 | t
BEGIN;
INSERT INTO aged VALUES (3);
--> 1 row
SELECT id FROM aged WHERE age(xmin) <= 0;
--> (id int4)
--> 3
COMMIT;
