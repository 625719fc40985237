-- Pages behind a large OFFSET are found by the values of the first key.
CREATE TABLE items (id int PRIMARY KEY, grp int, rank bigint, at timestamptz, name text);
CREATE INDEX ON items (grp);
INSERT INTO items SELECT g, g / 40, CASE WHEN g % 4 > 0 THEN g * 7919 % 1000 - 500 END,
  timestamptz '2024-01-01+00' + g * interval '1 min', 'n' || g % 7 FROM generate_series(1, 12000) g;
--> 12000 rows
CHECKPOINT;
DELETE FROM items WHERE id % 100 = 0;
--> 120 rows
UPDATE items SET at = '-infinity', rank = -9223372036854775808 WHERE id % 1000 = 1;
--> 12 rows
ANALYZE;

SELECT id, name FROM items ORDER BY id OFFSET 5000 LIMIT 2;
--> (id int4, name text)
--> 5051 | n4
--> 5052 | n5
SELECT id, upper(name) FROM items ORDER BY at DESC, id OFFSET 2100 LIMIT 2;
--> (id int4, upper text)
--> 9876 | N6
--> 9875 | N5
SELECT id FROM items ORDER BY at DESC, id OFFSET 11867 LIMIT 3;
--> (id int4)
--> 2
--> 1
--> 1001
SELECT id FROM items ORDER BY grp DESC, name, id OFFSET 3998 LIMIT 4;
--> (id int4)
--> 7986
--> 7993
--> 7924
--> 7931
SELECT id FROM items WHERE name IN ('n1', 'n2', 'n3') AND id > 50 ORDER BY grp, id DESC OFFSET 3000 LIMIT 2;
--> (id int4)
--> 7155
--> 7150
SELECT id FROM items WHERE CASE WHEN grp > 9 THEN name > 'n1' END ORDER BY id OFFSET 3000 LIMIT 2;
--> (id int4)
--> 4643
--> 4644
SELECT id FROM items ORDER BY id OFFSET 11878 LIMIT 5;
--> (id int4)
--> 11998
--> 11999
SELECT id FROM items ORDER BY id OFFSET 11880 LIMIT 5;
--> (id int4)

-- Before, across and among the NULLs
SELECT id, rank FROM items ORDER BY rank, id OFFSET 8998 LIMIT 2;
--> (id int4, rank int8)
--> 10321 | 499
--> 11321 | 499
SELECT id, rank FROM items ORDER BY rank, id OFFSET 8999 LIMIT 2;
--> (id int4, rank int8)
--> 11321 | 499
--> 4 | NULL
SELECT id, rank FROM items ORDER BY rank, id OFFSET 10000 LIMIT 2;
--> (id int4, rank int8)
--> 4168 | NULL
--> 4172 | NULL
SELECT id, rank FROM items ORDER BY rank DESC, id OFFSET 2879 LIMIT 2;
--> (id int4, rank int8)
--> 11996 | NULL
--> 321 | 499
SELECT id, rank FROM items ORDER BY rank DESC, id OFFSET 2880 LIMIT 2;
--> (id int4, rank int8)
--> 321 | 499
--> 1321 | 499
SELECT id, rank FROM items ORDER BY rank NULLS FIRST, id OFFSET 2890 LIMIT 3;
--> (id int4, rank int8)
--> 10001 | -9223372036854775808
--> 11001 | -9223372036854775808
--> 679 | -499
SELECT id, rank FROM items ORDER BY rank DESC NULLS LAST, id OFFSET 2500 LIMIT 2;
--> (id int4, rank int8)
--> 4559 | 221
--> 5559 | 221

-- The transaction's own changes, and row security
BEGIN;
DELETE FROM items WHERE id < 10;
--> 9 rows
INSERT INTO items VALUES (-1), (5100);
--> 2 rows
SELECT id FROM items ORDER BY id OFFSET 5040 LIMIT 3;
--> (id int4)
--> 5099
--> 5100
--> 5101
CREATE ROLE deep_pages_reader;
GRANT SELECT ON items TO deep_pages_reader;
ALTER TABLE items ENABLE ROW LEVEL SECURITY;
CREATE POLICY even ON items USING (id % 2 = 0);
SET LOCAL ROLE deep_pages_reader;
SELECT id FROM items ORDER BY id OFFSET 3000 LIMIT 2;
--> ERROR | 42P01 | relation "items" does not exist
--> position: 16
ROLLBACK;

-- Groups, for which an index gives many rows but few values
CREATE TABLE lines AS SELECT g / 10 AS invoice, g AS amount FROM generate_series(1, 330000) g;
--> 330000 rows
CREATE INDEX ON lines (invoice);
ANALYZE lines;
SELECT invoice, count(*), sum(amount) FROM lines GROUP BY invoice ORDER BY invoice OFFSET 300 LIMIT 2;
--> (invoice int4, count int8, sum int8)
--> 300 | 10 | 30045
--> 301 | 10 | 30145
SELECT invoice, sum(amount) FROM lines GROUP BY invoice HAVING invoice > 32940 OR invoice < 9000 ORDER BY invoice DESC OFFSET 300 LIMIT 2;
--> (invoice int4, sum int8)
--> 8759 | 875945
--> 8758 | 875845

-- Of wide rows, only the page's are read whole.
CREATE TABLE wide (id int PRIMARY KEY, amount numeric, level float8, kind text, late int, note text);
INSERT INTO wide SELECT g * 7 % 9001, g, g / 2, 'k' || g % 2, nullif(g % 3, 0), 'note ' || g FROM generate_series(1, 9000) g;
--> 9000 rows
DELETE FROM wide WHERE id % 100 = 0;
--> 90 rows
SELECT * FROM wide ORDER BY id OFFSET 4157 LIMIT 3;
--> (id int4, amount numeric, level float8, kind text, late int4, note text)
--> 4199 | 8315 | 4157 | k1 | 2 | note 8315
--> 4201 | 1886 | 943 | k0 | 2 | note 1886
--> 4202 | 3172 | 1586 | k0 | 1 | note 3172
SELECT * FROM wide ORDER BY id DESC, kind OFFSET 4096 LIMIT 2;
--> (id int4, amount numeric, level float8, kind text, late int4, note text)
--> 4862 | 5838 | 2919 | k0 | NULL | note 5838
--> 4861 | 4552 | 2276 | k0 | 1 | note 4552
SELECT * FROM wide ORDER BY id OFFSET 8908 LIMIT 5;
--> (id int4, amount numeric, level float8, kind text, late int4, note text)
--> 8998 | 5143 | 2571 | k1 | 1 | note 5143
--> 8999 | 6429 | 3214 | k1 | NULL | note 6429
SELECT * FROM wide ORDER BY id OFFSET 8910 LIMIT 2;
--> (id int4, amount numeric, level float8, kind text, late int4, note text)
SELECT * FROM wide ORDER BY id OFFSET 20000 LIMIT 2;
--> (id int4, amount numeric, level float8, kind text, late int4, note text)
SELECT * FROM wide WHERE late = 1 OR id > 99 ORDER BY id OFFSET 5000 LIMIT 2;
--> (id int4, amount numeric, level float8, kind text, late int4, note text)
--> 5117 | 731 | 365 | k1 | 2 | note 731
--> 5118 | 2017 | 1008 | k1 | 1 | note 2017

-- A deferred key may have equal values, and a partial one too.
CREATE TABLE loose (id int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, part int NOT NULL, n int, a int, b int, c int);
CREATE UNIQUE INDEX ON loose (part) WHERE n < 0;
INSERT INTO loose SELECT g, g / 10, g, 1, 2, 3 FROM generate_series(1, 5000) g;
--> 5000 rows
SELECT * FROM loose ORDER BY part, n OFFSET 4503 LIMIT 2;
--> (id int4, part int4, n int4, a int4, b int4, c int4)
--> 4504 | 450 | 4504 | 1 | 2 | 3
--> 4505 | 450 | 4505 | 1 | 2 | 3
BEGIN;
UPDATE loose SET id = 4500 WHERE id BETWEEN 4500 AND 4510;
--> 11 rows
SELECT * FROM loose ORDER BY id, n OFFSET 4503 LIMIT 2;
--> (id int4, part int4, n int4, a int4, b int4, c int4)
--> 4500 | 450 | 4504 | 1 | 2 | 3
--> 4500 | 450 | 4505 | 1 | 2 | 3
ROLLBACK;
