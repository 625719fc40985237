-- A transaction sees the chunks that it has made, merged and dropped as others do after its commit.

CREATE TABLE ticks (at int NOT NULL, v int);
SELECT created FROM create_hypertable('ticks', 'at', chunk_time_interval => 10, associated_schema_name => current_schema);
--> (created bool)
--> t
INSERT INTO ticks VALUES (1, 1), (11, 1), (21, 1), (31, 1);
--> 4 rows
DO $$ DECLARE c regclass; i int := 0; BEGIN FOR c IN SELECT show_chunks('ticks') LOOP i := i + 1; EXECUTE format('ALTER TABLE %s RENAME TO tick_%s', c, (ARRAY['first', 'second', 'third', 'fourth'])[i]); END LOOP; END $$;
CREATE VIEW ranges AS SELECT string_agg(range_start_integer || '-' || range_end_integer, ' ' ORDER BY range_start_integer) FROM timescaledb_information.chunks WHERE hypertable_name = 'ticks';

-- Rows that are undone leave no chunk; rows that are deleted do.
BEGIN;
SAVEPOINT before;
INSERT INTO ticks VALUES (41, 1);
--> 1 rows
TABLE ranges;
--> (string_agg text)
--> 0-10 10-20 20-30 30-40 40-50
ROLLBACK TO before;
TABLE ranges;
--> (string_agg text)
--> 0-10 10-20 20-30 30-40
INSERT INTO ticks VALUES (51, 1);
--> 1 rows
DELETE FROM ticks WHERE at = 51;
--> 1 rows
COMMIT;
TABLE ranges;
--> (string_agg text)
--> 0-10 10-20 20-30 30-40 50-60

-- A merged chunk is merged again.
BEGIN;
CALL merge_chunks('tick_first', 'tick_second');
SELECT slices FROM _timescaledb_functions.show_chunk('tick_first');
--> (slices jsonb)
--> {"at": [0, 20]}
CALL merge_chunks('tick_first', 'tick_third');
COMMIT;
TABLE ranges;
--> (string_agg text)
--> 0-30 30-40 50-60
SELECT count(*) FROM tick_first;
--> (count int8)
--> 3

-- A dropped chunk is not found, also by a prepared statement.
DO $$ BEGIN EXECUTE format('PREPARE counted AS SELECT count(*) FROM %s', (SELECT show_chunks('ticks', newer_than => 50))); END $$;
EXECUTE counted;
--> (count int8)
--> 0
BEGIN;
SAVEPOINT before;
SELECT count(*) FROM drop_chunks('ticks', newer_than => 50);
--> (count int8)
--> 1
DO $$ BEGIN EXECUTE 'EXECUTE counted'; RAISE 'found'; EXCEPTION WHEN undefined_table THEN END $$;
ROLLBACK TO before;
EXECUTE counted;
--> (count int8)
--> 0
COMMIT;
DEALLOCATE counted;

-- A chunk that the transaction has emptied outlasts a rewrite of its table.
CREATE TABLE emptied (at int NOT NULL, v int);
SELECT created FROM create_hypertable('emptied', by_range('at', 10));
--> (created bool)
--> t
INSERT INTO emptied VALUES (1, 1);
--> 1 rows
BEGIN;
DELETE FROM emptied;
--> 1 rows
ALTER TABLE emptied ALTER v TYPE bigint;
COMMIT;
SELECT count(*) FROM show_chunks('emptied');
--> (count int8)
--> 1

-- Rows do not move while a statement writes their table.
CREATE FUNCTION does(command text) RETURNS bool LANGUAGE plpgsql AS $$ BEGIN EXECUTE command; RETURN true; END $$;
UPDATE ticks SET v = 2 WHERE does($$CALL merge_chunks('tick_first', 'tick_fourth')$$);
--> ERROR | 55006 | cannot merge chunks of "ticks" because it is being used by active queries in this session
UPDATE tick_first SET v = 2 WHERE does($$CALL split_chunk('tick_first')$$);
--> ERROR | 55006 | cannot split a chunk of "ticks" because it is being used by active queries in this session
DELETE FROM ticks WHERE does($$CALL detach_chunk('tick_first')$$);
--> ERROR | 55006 | cannot detach a chunk of "ticks" because it is being used by active queries in this session
CREATE TABLE plain (at int);
INSERT INTO plain SELECT 1 WHERE does($$SELECT create_hypertable('plain', 'at')$$);
--> ERROR | 55006 | cannot make a hypertable of "plain" because it is being used by active queries in this session
INSERT INTO plain SELECT 1 FROM create_hypertable('plain', 'at');
--> ERROR | 55006 | table was rewritten or dropped while a statement writes it
WITH unread AS (INSERT INTO plain VALUES (1)) SELECT created FROM create_hypertable('plain', 'at');
--> ERROR | 55006 | table was rewritten or dropped while a statement writes it

-- There a conversion leaves the merge out.
CREATE TABLE rolled (at int NOT NULL);
SELECT created FROM create_hypertable('rolled', by_range('at', 10));
--> (created bool)
--> t
ALTER TABLE rolled SET (timescaledb.compress, timescaledb.compress_chunk_interval = 30);
CREATE FUNCTION convert_newest() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM compress_chunk(c) FROM show_chunks('rolled', newer_than => NEW.at) AS c; RETURN NULL; END $$;
CREATE TRIGGER converts AFTER INSERT ON rolled FOR EACH ROW EXECUTE FUNCTION convert_newest();
INSERT INTO rolled VALUES (0);
--> 1 rows
INSERT INTO rolled VALUES (10);
--> 1 rows
SELECT range_start_integer, is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'rolled' ORDER BY 1;
--> (range_start_integer int8, is_compressed bool)
--> 0 | t
--> 10 | t

-- A rollback brings back a dropped column, also when chunks were merged without it.
CREATE TABLE narrowed (t int NOT NULL, c text) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 10, tsdb.columnstore = false);
INSERT INTO narrowed VALUES (1, 'a'), (11, 'b');
--> 2 rows
BEGIN;
ALTER TABLE narrowed DROP c;
DO $$ DECLARE chunks regclass[] := ARRAY(SELECT show_chunks('narrowed')); BEGIN CALL merge_chunks(chunks); END $$;
SELECT count(*), count(DISTINCT tableoid) FROM narrowed;
--> (count int8, count int8)
--> 2 | 1
ROLLBACK;
SELECT * FROM narrowed ORDER BY t;
--> (t int4, c text)
--> 1 | a
--> 11 | b

-- The same holds for a chunk that is split without it.
BEGIN;
ALTER TABLE narrowed DROP c;
DO $$ DECLARE chunk regclass := (SELECT show_chunks('narrowed', older_than => 10)); BEGIN CALL split_chunk(chunk, split_at => 1); END $$;
SELECT t FROM narrowed ORDER BY t;
--> (t int4)
--> 1
--> 11
ROLLBACK;
SELECT * FROM narrowed ORDER BY t;
--> (t int4, c text)
--> 1 | a
--> 11 | b

-- An open cursor keeps its rows when chunks go, also one whose calls have effects.
CREATE TABLE walked (t int PRIMARY KEY, v int) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 1500, tsdb.columnstore = false);
CREATE SEQUENCE steps;
CREATE FUNCTION rows_despite(query text, command text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE c refcursor; r record; n int := 0; chunks regclass[];
BEGIN
  INSERT INTO walked SELECT g, 1 FROM generate_series(0, 5999) g;
  chunks := ARRAY(SELECT show_chunks('walked'));
  OPEN c NO SCROLL FOR EXECUTE query;
  LOOP
    FETCH c INTO r;
    EXIT WHEN NOT FOUND;
    IF n = 0 THEN EXECUTE format(command, chunks[3], chunks[4]); END IF;
    n := n + coalesce(r.v, 0);
  END LOOP;
  RAISE 'undone';
EXCEPTION WHEN raise_exception THEN RETURN n;
END $$;
SELECT rows_despite('SELECT v FROM walked', command) AS scanned,
       rows_despite('SELECT v FROM walked ORDER BY t', command) AS ordered,
       rows_despite('SELECT (SELECT v FROM walked WHERE t = g), nextval(''steps'') FROM generate_series(0, 5999, 100) g', command) AS counting
FROM unnest(ARRAY['SELECT drop_chunks(''walked'', 6000)', 'DROP TABLE %s', 'TRUNCATE %s', 'CALL detach_chunk(%L)', 'CALL merge_chunks(%L, %L)']) command;
--> (scanned int4, ordered int4, counting int4)
--> 6000 | 6000 | 60
--> 6000 | 6000 | 60
--> 6000 | 6000 | 60
--> 6000 | 6000 | 60
--> 6000 | 6000 | 60
