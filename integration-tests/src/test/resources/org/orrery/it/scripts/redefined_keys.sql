-- REINDEX computes keys anew after the function or the configuration behind them has changed.
CREATE FUNCTION shifted(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN $1; END';
CREATE TABLE readings (a int, b int, kept int GENERATED ALWAYS AS (shifted(a)) STORED);
CREATE INDEX by_shift ON readings (shifted(a));
INSERT INTO readings SELECT n, n % 3 FROM generate_series(1, 5) n;
--> 5 rows
CREATE OR REPLACE FUNCTION shifted(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN $1 + 1; END';
REINDEX INDEX by_shift;
SET enable_seqscan = off;
SELECT * FROM readings WHERE shifted(a) = 3;
--> (a int4, b int4, kept int4)
--> 2 | 2 | 2
CREATE UNIQUE INDEX one_late ON readings (b) WHERE shifted(a) > 3;
CREATE OR REPLACE FUNCTION shifted(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN $1 + 2; END';
REINDEX TABLE readings;
--> ERROR | 23505 | could not create unique index "one_late"
--> detail: Key (b)=(2) is duplicated.
--> schema: redefined_keys
--> table: readings
--> constraint: one_late
DELETE FROM readings WHERE a = 5;
--> 1 row
REINDEX TABLE readings;
INSERT INTO readings VALUES (9, 2);
--> ERROR | 23505 | duplicate key value violates unique constraint "one_late"
--> detail: Key (b)=(2) already exists.
--> schema: redefined_keys
--> table: readings
--> constraint: one_late
-- A generated column keeps the values that it was written with.
SELECT * FROM readings ORDER BY a;
--> (a int4, b int4, kept int4)
--> 1 | 1 | 1
--> 2 | 2 | 2
--> 3 | 0 | 3
--> 4 | 1 | 4

CREATE TABLE parted (k int, a int) PARTITION BY LIST (k);
CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
CREATE INDEX ON parted (shifted(a));
INSERT INTO parted VALUES (1, 1), (1, 2);
--> 2 rows
CREATE OR REPLACE FUNCTION shifted(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN -$1; END';
REINDEX TABLE parted;
SELECT * FROM parted WHERE shifted(a) = -2;
--> (k int4, a int4)
--> 1 | 2

CREATE TEXT SEARCH CONFIGURATION words (COPY = simple);
CREATE TABLE notes (body text);
CREATE INDEX ON notes USING gin (to_tsvector('words', body));
INSERT INTO notes VALUES ('running');
--> 1 row
ALTER TEXT SEARCH CONFIGURATION words ALTER MAPPING FOR asciiword WITH english_stem;
REINDEX TABLE notes;
SELECT * FROM notes WHERE to_tsvector('words', body) @@ 'run';
--> (body text)
--> running

CREATE OR REPLACE FUNCTION shifted(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN 10 * $1; END';
VACUUM FULL parted;
SELECT * FROM parted WHERE shifted(a) = 20;
--> (k int4, a int4)
--> 1 | 2

-- A migration that runs twice learns that there is a primary key, not that its name is taken.
CREATE TABLE migrated (id int CONSTRAINT migrated_pk PRIMARY KEY);
ALTER TABLE migrated ADD CONSTRAINT migrated_pk PRIMARY KEY (id);
--> ERROR | 42P16 | multiple primary keys for table "migrated" are not allowed

-- Conditions read a function's results from its index. A select list and a new constraint call it.
CREATE FUNCTION last_digit(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN nullif($1 % 10, 0); END';
CREATE TABLE counters AS SELECT n FROM generate_series(1, 3000) n;
--> 3000 rows
CREATE INDEX ON counters (last_digit(n));
CREATE INDEX ON counters (last_digit(n + 1)) WHERE last_digit(n + 1) IS NULL;
SELECT count(*) FILTER (WHERE last_digit(n) = 4), count(*) FROM counters WHERE last_digit(n) IN (3, 4) OR last_digit(n) IS NULL;
--> (count int8, count int8)
--> 300 | 900
SELECT count(*) FROM counters WHERE last_digit(n + 1) IS NULL;
--> (count int8)
--> 300
SELECT n FROM counters WHERE last_digit(n) > 7 AND last_digit(n) <> n ORDER BY last_digit(n), n DESC LIMIT 2;
--> (n int4)
--> 2998
--> 2988
SELECT d, (SELECT count(*) FROM counters WHERE last_digit(n) = d) FROM generate_series(0, 2) d;
--> (d int4, count int8)
--> 0 | 0
--> 1 | 300
--> 2 | 300
SELECT count(*) FROM generate_series(2990, 3010) g LEFT JOIN counters ON n = g WHERE last_digit(coalesce(n, 1)) = 1 OR last_digit(n) IS NULL;
--> (count int8)
--> 13
CREATE OR REPLACE FUNCTION last_digit(int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN $1 % 100; END';
SELECT max(last_digit(n) + 0) FROM counters;
--> (max int4)
--> 99
ALTER TABLE counters ADD CHECK (last_digit(n) IS DISTINCT FROM 55);
--> ERROR | 23514 | check constraint "counters_n_check" of relation "counters" is violated by some row
--> schema: redefined_keys
--> table: counters
--> constraint: counters_n_check
