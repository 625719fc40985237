-- Merges of chunks that have a unique index of their own, or that a view names.

CREATE TABLE keyed (t int NOT NULL, v int) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 10);
INSERT INTO keyed VALUES (1, 1), (11, 1), (21, 1), (31, 1), (41, 1), (51, 1), (61, 1);
--> 7 rows
CREATE FUNCTION chunk_at(int) RETURNS regclass LANGUAGE sql AS 'SELECT tableoid::regclass FROM keyed WHERE t = $1';
DO $$ BEGIN EXECUTE format('CREATE UNIQUE INDEX keyed_first ON %s (v)', chunk_at(1)); END $$;
CALL merge_chunks(chunk_at(1), chunk_at(11));
--> ERROR | 23505 | could not create unique index "keyed_first"
--> detail: Key (v)=(1) is duplicated.
UPDATE keyed SET v = 2 WHERE t = 11;
--> 1 rows
CALL merge_chunks(chunk_at(1), chunk_at(11));
INSERT INTO keyed VALUES (12, 2);
--> ERROR | 23505 | duplicate key value violates unique constraint "keyed_first"
--> detail: Key (v)=(2) already exists.

-- Conversion neither fails nor takes a key away: it leaves such chunks apart.
DO $$ BEGIN EXECUTE format('CREATE UNIQUE INDEX keyed_fourth ON %s (v)', chunk_at(31)); EXECUTE format('CREATE VIEW sixth AS TABLE %s', chunk_at(51)); END $$;
ALTER TABLE keyed SET (timescaledb.compress_chunk_time_interval = 100);
SELECT count(compress_chunk(c)) FROM show_chunks('keyed') c;
--> (count int8)
--> 6
SELECT range_start_integer, range_end_integer, is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'keyed' ORDER BY 1;
--> (range_start_integer int8, range_end_integer int8, is_compressed bool)
--> 0 | 20 | t
--> 20 | 30 | t
--> 30 | 40 | t
--> 40 | 50 | t
--> 50 | 70 | t
DROP VIEW sixth;

-- Both halves of a split chunk have its own indexes and triggers.
CREATE FUNCTION keyed_doubles() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.v := NEW.v * 2; RETURN NEW; END';
DO $$ BEGIN EXECUTE format('CREATE TRIGGER doubles BEFORE INSERT ON %s FOR EACH ROW EXECUTE FUNCTION keyed_doubles()', chunk_at(1)); END $$;
CALL split_chunk(chunk_at(1), 10);
DO $$ BEGIN INSERT INTO keyed VALUES (12, 1); RAISE 'stored'; EXCEPTION WHEN unique_violation THEN END $$;
INSERT INTO keyed VALUES (2, 1), (12, 3);
--> 2 rows
SELECT * FROM keyed WHERE t < 20 ORDER BY t;
--> (t int4, v int4)
--> 1 | 1
--> 2 | 2
--> 11 | 2
--> 12 | 6

-- They have its privileges, comments and settings, too.
DO $$ BEGIN EXECUTE format($f$GRANT SELECT (v) ON %1$s TO PUBLIC; COMMENT ON TABLE %1$s IS 'checked';
  ALTER TABLE %1$s SET (fillfactor = 50), ALTER v SET STATISTICS 7, CLUSTER ON keyed_first$f$, chunk_at(1)); END $$;
CALL split_chunk(chunk_at(1), 2);
SELECT t, has_column_privilege('public', c.oid, 'v', 'SELECT') AS readable, obj_description(c.oid) AS note, reloptions, attstattarget,
  (SELECT indisunique FROM pg_index WHERE indrelid = c.oid AND indisclustered) AS clustered
FROM keyed JOIN pg_class c ON c.oid = keyed.tableoid JOIN pg_attribute ON attrelid = c.oid AND attname = 'v' WHERE t < 12 ORDER BY t;
--> (t int4, readable bool, note text, reloptions _text, attstattarget int4, clustered bool)
--> 1 | t | checked | {fillfactor=50} | 7 | t
--> 2 | t | checked | {fillfactor=50} | 7 | t
--> 11 | f | null | null | -1 | null
