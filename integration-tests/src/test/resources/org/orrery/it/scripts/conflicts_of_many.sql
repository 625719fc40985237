-- Upserts of more rows than a batch has, in no order, with keys that come again.
CREATE TABLE readings (id text PRIMARY KEY, n int CHECK (n < 100000), note text DEFAULT 'none', seen int DEFAULT 0);
INSERT INTO readings (id, n) SELECT md5(g::text), g FROM generate_series(1, 5000) g;
--> 5000 rows
CHECKPOINT;

-- Keys that are there and keys that are not, both many times a batch's rows.
INSERT INTO readings (id, n) SELECT md5((g * 3 % 10000)::text), g FROM generate_series(1, 9000) g ON CONFLICT (id) DO NOTHING;
--> 4000 rows
SELECT count(*), sum(n), min(id), max(id) FROM readings;
--> (count int8, sum int8, min text, max text)
--> 9000 | 32169500 | 00003e3b9e5336685200ae85d21b4f5e | ffeed84c7cb1ae7bf4ec4bd78275bb98
INSERT INTO readings (id, n) SELECT md5((g * 7 % 20011)::text), g FROM generate_series(1, 9000) g ON CONFLICT (id) DO UPDATE SET n = excluded.n + 1, seen = readings.seen + 1;
--> 9000 rows
SELECT count(*), sum(n), sum(seen), count(DISTINCT note) FROM readings;
--> (count int8, sum int8, sum int8, count int8)
--> 13718 | 58249744 | 4282 | 1

-- DO NOTHING keeps the first row with a key, however far the others are behind it.
CREATE TABLE firsts (id int PRIMARY KEY, n int);
INSERT INTO firsts SELECT g * 37 % 1000, g FROM generate_series(1, 7000) g ON CONFLICT DO NOTHING;
--> 1000 rows
SELECT count(*), sum(n), max(n) FROM firsts;
--> (count int8, sum int8, max int4)
--> 1000 | 500500 | 1000

-- With two keys, what an earlier row did decides.
CREATE TABLE pairs (a int UNIQUE, b int UNIQUE);
INSERT INTO pairs SELECT g * 37 % 3000, g * 11 % 2000 FROM generate_series(1, 6000) g ON CONFLICT DO NOTHING;
--> 2000 rows
SELECT count(*), sum(a), sum(b) FROM pairs;
--> (count int8, sum int8, sum int8)
--> 2000 | 2973000 | 1999000

-- RETURNING shows rows in the order in which they came.
INSERT INTO firsts SELECT 1500 - g, g FROM generate_series(1, 3000) g ON CONFLICT (id) DO UPDATE SET n = -excluded.n WHERE firsts.id % 500 = 0 RETURNING id, n;
--> (id int4, n int4)
--> 1499 | 1
--> 1498 | 2
--> 1497 | 3
--> 1496 | 4
--> 1495 | 5
--> 1494 | 6
--> 1493 | 7
--> 1492 | 8
--> 1491 | 9
--> 1490 | 10
--> … 2002 rows in all, checksum 3034c1e9

-- DO UPDATE reads only what it needs of the rows that are there.
INSERT INTO readings (id, n, note) SELECT md5(g::text), g, 'again' FROM generate_series(1, 3000) g ON CONFLICT (id) DO UPDATE SET note = excluded.note || readings.seen WHERE readings.n % 2 = 0;
--> 1499 rows
SELECT note, count(*), sum(n) FROM readings GROUP BY note ORDER BY note;
--> (note text, count int8, sum int8)
--> again0 | 644 | 969604
--> again1 | 855 | 3839850
--> none | 12219 | 53440290
INSERT INTO readings (id, n) SELECT md5(g::text), g FROM generate_series(1, 3000) g ON CONFLICT (id) DO UPDATE SET id = excluded.id || 'x';
--> 3000 rows
SELECT count(*), count(*) FILTER (WHERE id LIKE '%x') FROM readings;
--> (count int8, count int8)
--> 13718 | 3000

-- A key twice in one command, far apart; a row that breaks a constraint behind many that do not.
INSERT INTO readings (id, n) SELECT md5((g % 4999)::text), g FROM generate_series(1, 6000) g ON CONFLICT (id) DO UPDATE SET n = excluded.n;
--> ERROR | 21000 | ON CONFLICT DO UPDATE command cannot affect row a second time
--> hint: Ensure that no rows proposed for insertion within the same command have duplicate constrained values.
INSERT INTO readings (id, n) SELECT 'new ' || g, CASE g WHEN 4000 THEN 100000 ELSE g END FROM generate_series(1, 5000) g ON CONFLICT (id) DO UPDATE SET n = excluded.n;
--> ERROR | 23514 | new row for relation "readings" violates check constraint "readings_n_check"
--> detail: Failing row contains (new 4000, 100000, none, 0).
--> schema: conflicts_of_many
--> table: readings
--> constraint: readings_n_check
INSERT INTO readings (id, n) SELECT CASE g WHEN 4000 THEN NULL ELSE 'new ' || g END, g FROM generate_series(1, 5000) g ON CONFLICT (id) DO NOTHING;
--> ERROR | 23502 | null value in column "id" of relation "readings" violates not-null constraint
--> detail: Failing row contains (null, 4000, none, 0).
--> schema: conflicts_of_many
--> table: readings
--> column: id
SELECT count(*), sum(n) FROM readings;
--> (count int8, sum int8)
--> 13718 | 58249744
BEGIN;
INSERT INTO readings (id, n) SELECT 'new ' || (g * 7 % 5000), g FROM generate_series(1, 5000) g ON CONFLICT (id) DO UPDATE SET n = excluded.n;
--> 5000 rows
SAVEPOINT s;
INSERT INTO readings (id, n) SELECT 'new ' || g, g FROM generate_series(1, 6000) g ON CONFLICT (id) DO UPDATE SET n = readings.n + excluded.n;
--> 6000 rows
SELECT count(*), sum(n) FROM readings;
--> (count int8, sum int8)
--> 19719 | 88755244
ROLLBACK TO s;
SELECT count(*), sum(n) FROM readings;
--> (count int8, sum int8)
--> 18718 | 70752244
ROLLBACK;
SELECT count(*), sum(n) FROM readings;
--> (count int8, sum int8)
--> 13718 | 58249744

-- DO UPDATE draws numbers in the order in which the rows came, also across partitions.
CREATE SEQUENCE versions;
CREATE TABLE versioned (id int PRIMARY KEY, version int);
INSERT INTO versioned SELECT generate_series(1, 3000);
--> 3000 rows
INSERT INTO versioned SELECT 3001 - g FROM generate_series(1, 3000) g ON CONFLICT (id) DO UPDATE SET version = nextval('versions');
--> 3000 rows
SELECT min(id + version), max(id + version) FROM versioned;
--> (min int4, max int4)
--> 3001 | 3001
INSERT INTO versioned SELECT 3001 - g FROM generate_series(1, 3000) g ON CONFLICT (id) DO UPDATE SET version = 0 WHERE nextval('versions') <= 3010;
--> 10 rows
SELECT min(id), max(id) FROM versioned WHERE version = 0;
--> (min int4, max int4)
--> 2991 | 3000
CREATE TABLE spread (id int PRIMARY KEY, version int) PARTITION BY HASH (id);
CREATE TABLE spread_0 PARTITION OF spread FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE spread_1 PARTITION OF spread FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO spread SELECT generate_series(1, 100);
--> 100 rows
INSERT INTO spread SELECT generate_series(1, 100) ON CONFLICT (id) DO UPDATE SET version = nextval('versions');
--> 100 rows
SELECT min(version - id), max(version - id) FROM spread;
--> (min int4, max int4)
--> 6000 | 6000
-- A row takes the unique value that the update for an earlier row has freed.
CREATE TABLE seats (id int PRIMARY KEY, seat int UNIQUE);
INSERT INTO seats SELECT g, g FROM generate_series(1, 1500) g;
--> 1500 rows
INSERT INTO seats SELECT CASE WHEN g % 2 = 0 THEN g / 2 + 1 ELSE -g END, CASE WHEN g % 2 = 0 THEN g + 5000 ELSE g / 2 + 1 END FROM generate_series(0, 199) g ON CONFLICT (id) DO UPDATE SET seat = excluded.seat;
--> 200 rows
SELECT count(*), sum(id), sum(seat) FROM seats;
--> (count int8, sum int8, sum int8)
--> 1600 | 1115750 | 1635650
INSERT INTO seats SELECT g, g + 1 FROM generate_series(1500, 101, -1) g ON CONFLICT (id) DO UPDATE SET seat = excluded.seat;
--> 1400 rows
INSERT INTO seats SELECT g + 2000, g FROM generate_series(101, 200) g ON CONFLICT (id) DO UPDATE SET seat = excluded.seat;
--> ERROR | 23505 | duplicate key value violates unique constraint "seats_seat_key"
--> detail: Key (seat)=(102) already exists.
--> schema: conflicts_of_many
--> table: seats
--> constraint: seats_seat_key
SELECT count(*), sum(id), sum(seat) FROM seats;
--> (count int8, sum int8, sum int8)
--> 1600 | 1115750 | 1637050
-- The first row of a key decides, also where short rows come before long ones.
CREATE TABLE pages (id int PRIMARY KEY, n int, body text);
INSERT INTO pages SELECT g % 1500, g, repeat('x', CASE WHEN g BETWEEN 1025 AND 2048 THEN 2000 ELSE 1 END) FROM generate_series(1, 3000) g ON CONFLICT DO NOTHING;
--> 1500 rows
SELECT count(*), max(n), sum(length(body)) FROM pages;
--> (count int8, max int4, sum int8)
--> 1500 | 1500 | 953024
