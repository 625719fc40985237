-- A row that an index's expression fails for is refused, also where a hypertable does not keep the values.

CREATE TABLE events (t int NOT NULL, kind text, body jsonb) WITH (tsdb.hypertable, tsdb.partition_column = 't');
INSERT INTO events VALUES (1, 'number', '{"v": "1"}'), (2, 'word', '{"v": "one"}');
--> 2 rows
CREATE INDEX ON events (((body ->> 'v')::int));
--> ERROR | 22P02 | invalid input syntax for type integer: "one"
CREATE INDEX numbers ON events (t, ((body ->> 'v')::int)) WHERE kind = 'number';
INSERT INTO events VALUES (3, 'word', '{"v": "two"}'), (4, 'number', NULL);
--> 2 rows
INSERT INTO events VALUES (5, 'number', '{"v": "three"}');
--> ERROR | 22P02 | invalid input syntax for type integer: "three"
UPDATE events SET kind = 'number';
--> ERROR | 22P02 | invalid input syntax for type integer: "one"
DROP INDEX numbers;
UPDATE events SET kind = 'number';
--> 4 rows

-- Making such an index leaves the chunks as they are.
CREATE TABLE before AS SELECT show_chunks('events')::oid AS chunk;
--> 1 rows
CREATE INDEX ON events (lower(kind));
SELECT count(*) FROM before WHERE chunk IN (SELECT show_chunks('events')::oid);
--> (count int8)
--> 1

-- REINDEX INDEX has the chunks keep the values; REINDEX TABLE does not rewrite them.
CREATE FUNCTION is_looked_up(query text) RETURNS boolean LANGUAGE plpgsql AS $$ DECLARE line text; BEGIN FOR line IN EXECUTE 'EXPLAIN ' || query LOOP IF line LIKE '%Index Cond%' THEN RETURN true; END IF; END LOOP; RETURN false; END $$;
REINDEX TABLE events;
SELECT is_looked_up('SELECT * FROM events WHERE lower(kind) = ''number''');
--> (is_looked_up bool)
--> f
REINDEX INDEX events_lower_idx;
INSERT INTO events VALUES (6, 'NUMBER', NULL), (7, NULL, NULL);
--> 2 rows
SELECT count(*), is_looked_up('SELECT * FROM events WHERE lower(kind) = ''number''') FROM events WHERE lower(kind) = 'number';
--> (count int8, is_looked_up bool)
--> 5 | t

-- An index that is older than the rows keeps their values, through all changes.
CREATE TABLE logs (t int NOT NULL, name text, n int) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 3000);
CREATE INDEX ON logs (lower(name), t DESC);
INSERT INTO logs SELECT g, 'Name' || g % 500, g FROM generate_series(1, 5000) g;
--> 5000 rows
SELECT count(compress_chunk(c)) FROM show_chunks('logs') c;
--> (count int8)
--> 2
UPDATE logs SET name = 'NAME7' WHERE t = 4999;
--> 1 rows
ALTER TABLE logs ADD COLUMN note text DEFAULT 'none';
SELECT count(*), (SELECT n FROM logs WHERE lower(name) = 'name7' ORDER BY t DESC LIMIT 1) FROM logs WHERE lower(name) = 'name7';
--> (count int8, n int4)
--> 11 | 4999

-- Unlike in PostgreSQL, the text of a named row type counts as immutable: stored tables use it.
CREATE TYPE spot AS (x int, label text);
CREATE TABLE spots (n int, place spot, shown text GENERATED ALWAYS AS (place::text) STORED);
CREATE INDEX ON spots ((place::text));
INSERT INTO spots VALUES (1, (1, 'a'));
--> 1 rows
ALTER TABLE spots ALTER n TYPE bigint;
SELECT n, shown FROM spots WHERE place::text = '(1,a)';
--> (n int8, shown text)
--> 1 | (1,a)

-- A REINDEX that is refused leaves the files of all indexes.
CREATE FUNCTION code(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1';
CREATE TABLE parts (t int NOT NULL, a int, b int) WITH (tsdb.hypertable, tsdb.partition_column = 't');
CREATE UNIQUE INDEX parts_code ON parts (t, code(a));
CREATE INDEX parts_b ON parts (b);
INSERT INTO parts SELECT i / 2, i, -i FROM generate_series(1, 100) AS i;
--> 100 rows
CHECKPOINT;
REINDEX INDEX parts_b;
SELECT hypertable_index_size('parts_b') > 0 AS has_files;
--> (has_files bool)
--> t
CREATE OR REPLACE FUNCTION code(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT 1';
REINDEX TABLE parts;
--> ERROR | 23505 | could not create unique index "_hyper_N_N_chunk_parts_code"
--> detail: Key (t, code(a))=(1, 1) is duplicated.
SELECT hypertable_index_size('parts_b') > 0 AS has_files;
--> (has_files bool)
--> t
