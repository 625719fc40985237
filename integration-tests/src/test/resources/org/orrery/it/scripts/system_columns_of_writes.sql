-- A view or a rule sees the system columns of the rows that a statement writes.

CREATE TABLE t (id int PRIMARY KEY, a int);
CREATE VIEW placed AS SELECT ctid AS place, xmin AS version, * FROM t;
CREATE VIEW above AS SELECT * FROM placed;
INSERT INTO placed (id) VALUES (1) RETURNING id, place IS NULL AS no_place, version IS NULL AS no_version;
--> (id int4, no_place bool, no_version bool)
--> 1 | f | f
INSERT INTO above (id) VALUES (1), (2) ON CONFLICT (id) DO UPDATE SET a = 1
  WHERE above.place IS NOT NULL AND above.version IS NOT NULL RETURNING id, a, place IS NULL AS no_place;
--> (id int4, a int4, no_place bool)
--> 1 | 1 | f
--> 2 | NULL | f
CREATE TABLE versions (version text);
WITH changed AS (UPDATE above SET a = 2 WHERE id = 1 RETURNING version)
  INSERT INTO versions SELECT version::text FROM changed;
--> 1 row
SELECT t.xmin::text = version AS is_present FROM t, versions WHERE id = 1;
--> (is_present bool)
--> t

CREATE TABLE parted (id int PRIMARY KEY, note text) PARTITION BY LIST (id);
CREATE TABLE part PARTITION OF parted DEFAULT;
CREATE VIEW homes AS SELECT tableoid::regclass::text AS home, * FROM parted;
INSERT INTO homes (id) VALUES (1) RETURNING home;
--> (home text)
--> part
INSERT INTO homes (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET note = homes.home RETURNING note;
--> (note text)
--> part

CREATE TABLE parent (id int);
CREATE TABLE child () INHERITS (parent);
CREATE TABLE log (home text, id int);
INSERT INTO parent VALUES (1);
--> 1 row
INSERT INTO child VALUES (2);
--> 1 row
CREATE RULE logged AS ON UPDATE TO parent DO ALSO INSERT INTO log VALUES (old.tableoid::regclass, new.id);
UPDATE parent SET id = id + 10;
--> 2 rows
SELECT * FROM log ORDER BY id;
--> (home text, id int4)
--> parent | 11
--> child | 12
CREATE RULE spared AS ON DELETE TO parent WHERE old.tableoid = 'child'::regclass DO INSTEAD NOTHING;
DELETE FROM parent;
--> 1 row
SELECT * FROM parent;
--> (id int4)
--> 12

CREATE TABLE twins (a int, is_deleted bool DEFAULT false);
INSERT INTO twins VALUES (1), (1);
--> 2 rows
CREATE RULE soft AS ON DELETE TO twins DO INSTEAD UPDATE twins SET is_deleted = true WHERE ctid = old.ctid;
DELETE FROM twins WHERE ctid = (SELECT min(ctid) FROM twins);
SELECT * FROM twins ORDER BY is_deleted;
--> (a int4, is_deleted bool)
--> 1 | f
--> 1 | t

-- OLD and NEW have their columns' collations too.
CREATE COLLATION english (provider = icu, locale = 'en');
CREATE TABLE words (word text COLLATE english);
CREATE TABLE orders (is_first bool);
INSERT INTO words VALUES ('a');
--> 1 row
CREATE RULE compared AS ON UPDATE TO words DO ALSO INSERT INTO orders VALUES (old.word < 'B' AND new.word < 'B');
UPDATE words SET word = 'aa';
--> 1 row
SELECT * FROM orders;
--> (is_first bool)
--> t

-- The checks of views and policies see the partition or child that a row is in.
CREATE TABLE sides (k int PRIMARY KEY, note text) PARTITION BY LIST (k);
CREATE TABLE near PARTITION OF sides FOR VALUES IN (1, 3);
CREATE TABLE far (note text, k int NOT NULL);
ALTER TABLE sides ATTACH PARTITION far FOR VALUES IN (2, 4);
CREATE VIEW far_only AS SELECT * FROM sides s WHERE EXISTS (SELECT FROM pg_class c WHERE c.oid = s.tableoid AND relname = 'far');
CREATE VIEW checked AS SELECT * FROM far_only WITH CHECK OPTION;
INSERT INTO checked VALUES (2, 'a');
--> 1 row
INSERT INTO checked VALUES (4, 'b'), (1, 'c');
--> ERROR | 44000 | new row violates check option for view "far_only"
--> detail: Failing row contains (1, c).
INSERT INTO checked VALUES (2, 'd') ON CONFLICT (k) DO UPDATE SET note = 'e';
--> 1 row
UPDATE checked SET k = 4;
--> 1 row
UPDATE checked SET k = 3;
--> ERROR | 44000 | new row violates check option for view "far_only"
--> detail: Failing row contains (3, e).
CREATE TABLE elder (k int);
CREATE TABLE younger (own int) INHERITS (elder);
INSERT INTO younger VALUES (1, 1);
--> 1 row
CREATE VIEW young AS SELECT * FROM elder WHERE tableoid = 'younger'::regclass WITH CHECK OPTION;
UPDATE young SET k = 2;
--> 1 row
INSERT INTO young VALUES (3);
--> ERROR | 44000 | new row violates check option for view "young"
--> detail: Failing row contains (3).
CREATE ROLE system_columns_writer;
GRANT USAGE ON SCHEMA system_columns_of_writes TO system_columns_writer;
GRANT ALL ON sides TO system_columns_writer;
ALTER TABLE sides ENABLE ROW LEVEL SECURITY;
CREATE POLICY near_only ON sides USING (tableoid = 'near'::regclass);
SET ROLE system_columns_writer;
INSERT INTO sides VALUES (1, 'f') RETURNING k;
--> (k int4)
--> 1
INSERT INTO sides VALUES (2, 'g');
--> ERROR | 42501 | new row violates row-level security policy for table "sides"
INSERT INTO sides VALUES (1, 'h') ON CONFLICT (k) DO UPDATE SET note = 'i';
--> 1 row
MERGE INTO sides USING (VALUES (1)) v (k) ON sides.k = v.k WHEN MATCHED THEN UPDATE SET k = 3;
--> 1 row
UPDATE sides SET k = 2;
--> ERROR | 42501 | new row violates row-level security policy for table "sides"
RESET ROLE;
SELECT * FROM sides ORDER BY k;
--> (k int4, note text)
--> 3 | i
--> 4 | e
DROP OWNED BY system_columns_writer;
DROP ROLE system_columns_writer;
