-- Chunks keep a column that was written and rolled back, so the next column skips its number.
CREATE TABLE readings (time int NOT NULL, device int, value int);
SELECT created FROM create_hypertable('readings', by_range('time', 2000));
--> (created bool)
--> t
ALTER TABLE readings SET (timescaledb.compress, timescaledb.segmentby = 'device');
INSERT INTO readings SELECT g, g % 3, g FROM generate_series(0, 5999) g;
--> 6000 rows
BEGIN;
ALTER TABLE readings ADD COLUMN unit text DEFAULT 'C';
INSERT INTO readings VALUES (1, 1, 1, 'F'), (9000, 1, 1, 'F');
--> 2 rows
ROLLBACK;
CREATE INDEX ON readings (value);
INSERT INTO readings VALUES (2, 2, 2), (9000, 2, 2);
--> 2 rows
SELECT count(compress_chunk(c)) FROM show_chunks('readings') c;
--> (count int8)
--> 4
BEGIN;
ALTER TABLE readings ADD COLUMN unit text DEFAULT 'K';
UPDATE readings SET unit = 'R' WHERE time = 3;
--> 1 rows
COMMIT;
SELECT unit, count(*) FROM readings GROUP BY 1 ORDER BY 1;
--> (unit text, count int8)
--> K | 6001
--> R | 1
SELECT attnum, attisdropped FROM pg_attribute WHERE attrelid = 'readings'::regclass AND attnum > 3 ORDER BY 1;
--> (attnum int2, attisdropped bool)
--> 4 | t
--> 5 | f

-- Rollbacks do not use up the numbers: after 16 of them the table is copied instead.
DO $$
BEGIN
  FOR i IN 1..20 LOOP
    ALTER TABLE readings ADD COLUMN tried int;
    UPDATE readings SET tried = i WHERE time = 3;
    ROLLBACK;
  END LOOP;
END $$;
ALTER TABLE readings ADD COLUMN tried int DEFAULT 1;
SELECT attnum, (SELECT sum(tried) FROM readings) FROM pg_attribute WHERE attrelid = 'readings'::regclass AND attname = 'tried';
--> (attnum int2, sum int8)
--> 22 | 6002

-- Chunks that only the open transaction knows keep such columns too.
CREATE TABLE parts AS SELECT g AS time FROM generate_series(0, 5999) g;
--> 6000 rows
SET client_min_messages = warning;
SELECT created FROM create_hypertable('parts', by_range('time', 6000), migrate_data => true);
--> (created bool)
--> t
BEGIN;
DO $$DECLARE whole regclass := show_chunks('parts'); BEGIN CALL split_chunk(whole); END$$;
SAVEPOINT s;
ALTER TABLE parts ADD COLUMN tried text DEFAULT 'old';
UPDATE parts SET tried = 'new' WHERE time = 5000;
--> 1 rows
ROLLBACK TO s;
ALTER TABLE parts ADD COLUMN kept int DEFAULT 1;
UPDATE parts SET kept = 2 WHERE time = 5001;
--> 1 rows
COMMIT;
SELECT sum(kept) FROM parts;
--> (sum int8)
--> 6001
