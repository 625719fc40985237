-- A definition names a parent alone: it locks no child, and a temporary child does not make it temporary.
CREATE TABLE parent (id int PRIMARY KEY, n smallint, note varchar(3));
CREATE TABLE child () INHERITS (parent);
CREATE TEMPORARY TABLE passing () INHERITS (parent);
INSERT INTO parent VALUES (1, 1, 'a');
--> 1 row
INSERT INTO child VALUES (2, 0, 'b');
--> 1 row
BEGIN;
CREATE VIEW locking AS SELECT id, tableoid::regclass AS place FROM parent FOR UPDATE;
CREATE TABLE shape AS SELECT * FROM parent TABLESAMPLE SYSTEM (50) WITH NO DATA;
SELECT count(*) FROM pg_locks WHERE relation = 'child'::regclass;
--> (count int8)
--> 0
COMMIT;
SELECT relpersistence FROM pg_class WHERE oid = 'locking'::regclass;
--> (relpersistence char)
--> p
SELECT * FROM locking ORDER BY 1;
--> (id int4, place regclass)
--> 1 | parent
--> 2 | child
DROP TABLE passing;

-- A union gives only the columns that are read, or none.
SELECT g, EXISTS (SELECT FROM parent WHERE id = g) FROM generate_series(1, 3) g;
--> (g int4, exists bool)
--> 1 | t
--> 2 | t
--> 3 | f
SELECT count(*), max(note) FROM (SELECT id, n, note FROM parent UNION ALL SELECT 3, 4::smallint, 'c') rows;
--> (count int8, max text)
--> 3 | c
SELECT count(*) FROM (SELECT n, 1 FROM parent UNION SELECT 1::smallint, 1) rows;
--> (count int8)
--> 2

-- Upserts that differ only in what they assign.
INSERT INTO parent VALUES (1, 0, 'x') ON CONFLICT (id) DO UPDATE SET n = parent.n + 5, note = 'one' RETURNING *;
--> (id int4, n int2, note varchar)
--> 1 | 6 | one
INSERT INTO parent VALUES (1, 0, 'x') ON CONFLICT (id) DO UPDATE SET n = parent.n + 7, note = 'two' RETURNING *;
--> (id int4, n int2, note varchar)
--> 1 | 13 | two
INSERT INTO parent VALUES (1, 0, 'x') ON CONFLICT (id) DO UPDATE SET n = parent.n + 7, note = 'three' RETURNING *;
--> ERROR | 22001 | value too long for type character varying(3)
INSERT INTO parent VALUES (1, 0, 'x') ON CONFLICT (id) DO UPDATE SET n = parent.n + 40000, note = 'two' RETURNING *;
--> ERROR | 22003 | smallint out of range
INSERT INTO parent VALUES (5, 0, 'x') ON CONFLICT (id) DO UPDATE SET n = parent.n + 7, note = 'three' RETURNING *;
--> ERROR | 22001 | value too long for type character varying(3)
