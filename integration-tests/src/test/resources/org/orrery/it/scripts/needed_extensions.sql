-- What needs an operator class, an operator or a method of an extension keeps it from being dropped.

CREATE EXTENSION btree_gist;
CREATE TABLE stays (room int, nights int4range, EXCLUDE USING gist (room WITH =, nights WITH &&));
DROP EXTENSION btree_gist;
--> ERROR | 2BP01 | cannot drop extension btree_gist because other objects depend on it
--> detail: constraint stays_room_nights_excl on table stays depends on operator class gist_int4_ops for access method gist
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
INSERT INTO stays VALUES (1, '[1,3)');
--> 1 row
DROP EXTENSION btree_gist CASCADE;
--> NOTICE | 00000 | drop cascades to constraint stays_room_nights_excl on table stays
INSERT INTO stays VALUES (1, '[2,4)');
--> 1 row
CREATE INDEX ON stays USING gist (room);
--> ERROR | 42704 | data type integer has no default operator class for access method "gist"
--> hint: You must specify an operator class for the index or define a default operator class for the data type.
CREATE INDEX ON stays USING gist (room gist_int4_ops);
--> ERROR | 42704 | operator class "gist_int4_ops" does not exist for access method "gist"

-- The class follows the type of the key, also where it was named.
CREATE EXTENSION btree_gist;
CREATE INDEX by_room ON stays USING gist (room gist_int8_ops);
--> ERROR | 42804 | operator class "gist_int8_ops" does not accept data type integer
CREATE INDEX by_room ON stays USING gist (room gist_int4_ops);
ALTER TABLE stays ALTER room TYPE bigint;
SELECT opcname FROM pg_index JOIN pg_opclass c ON c.oid = indclass[0] WHERE indexrelid = 'by_room'::regclass;
--> (opcname name)
--> gist_int8_ops
DROP EXTENSION btree_gist;
--> ERROR | 2BP01 | cannot drop extension btree_gist because other objects depend on it
--> detail: index by_room depends on operator class gist_int8_ops for access method gist
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER TABLE stays ALTER room TYPE int8range USING int8range(room, room + 1);
DROP EXTENSION btree_gist;

CREATE EXTENSION btree_gin;
CREATE TABLE notes (n int, tags int[], body text) PARTITION BY LIST (n);
CREATE TABLE other_notes PARTITION OF notes DEFAULT;
CREATE INDEX by_tags ON notes USING gin (tags);
CREATE INDEX by_next ON notes USING gin ((n + 1), tags);
DROP EXTENSION btree_gin;
--> ERROR | 2BP01 | cannot drop extension btree_gin because other objects depend on it
--> detail: index by_next depends on operator class int4_ops for access method gin
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP EXTENSION btree_gin CASCADE;
--> NOTICE | 00000 | drop cascades to index by_next
SELECT count(*) FROM pg_index WHERE indrelid IN ('notes'::regclass, 'other_notes'::regclass);
--> (count int8)
--> 2

CREATE EXTENSION intarray;
CREATE INDEX near_tags ON other_notes USING gist (tags);
DROP EXTENSION intarray;
--> ERROR | 2BP01 | cannot drop extension intarray because other objects depend on it
--> detail: index near_tags depends on operator class gist__int_ops for access method gist
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
SELECT classid::regclass::text, count(*) FROM pg_depend JOIN pg_extension e ON e.oid = refobjid
WHERE extname = 'intarray' AND classid IN ('pg_opclass'::regclass, 'pg_opfamily'::regclass) GROUP BY 1 ORDER BY 1;
--> (classid text, count int8)
--> pg_opclass | 3
--> pg_opfamily | 3
DROP INDEX near_tags;
DROP EXTENSION intarray;

-- Two extensions have an operator of this name.
CREATE EXTENSION btree_gist;
CREATE EXTENSION pg_trgm;
CREATE VIEW distances AS SELECT body <-> 'x' AS d FROM notes;
DROP EXTENSION btree_gist;
DROP EXTENSION pg_trgm CASCADE;
--> NOTICE | 00000 | drop cascades to view distances

CREATE EXTENSION pg_trgm;
CREATE VIEW like_any AS SELECT 'word' % ANY (ARRAY['words']) AS found;
CREATE VIEW like_all AS SELECT 'word' % ALL (SELECT body FROM notes) AS found;
SELECT * FROM like_any, like_all;
--> (found bool, found bool)
--> t | t
DROP EXTENSION pg_trgm;
--> ERROR | 2BP01 | cannot drop extension pg_trgm because other objects depend on it
--> detail: view like_any depends on operator %(text,text)¶view like_all depends on operator %(text,text)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP EXTENSION pg_trgm CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view like_any¶drop cascades to view like_all

CREATE EXTENSION tsm_system_rows;
CREATE VIEW some_stays AS SELECT * FROM stays TABLESAMPLE system_rows(1);
DROP EXTENSION tsm_system_rows CASCADE;
--> NOTICE | 00000 | drop cascades to view some_stays
