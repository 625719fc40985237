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
