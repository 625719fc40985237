-- Constraints that rows break together: deferrable keys and EXCLUDE.

CREATE TABLE places (n int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, code text UNIQUE DEFERRABLE, note text);
INSERT INTO places VALUES (1, 'a'), (2, 'b'), (3, 'c');
--> 3 rows
UPDATE places SET n = n + 1, code = chr(ascii(code) + 1);
--> 3 rows
SELECT * FROM places ORDER BY n;
--> (n int4, code text, note text)
--> 2 | b | NULL
--> 3 | c | NULL
--> 4 | d | NULL
INSERT INTO places VALUES (2, 'x');
--> ERROR | 23505 | duplicate key value violates unique constraint "places_pkey"
--> detail: Key (n)=(2) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_pkey
INSERT INTO places VALUES (9, 'b');
--> ERROR | 23505 | duplicate key value violates unique constraint "places_code_key"
--> detail: Key (code)=(b) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_code_key
INSERT INTO places VALUES (9, 'y'), (10, 'y');
--> ERROR | 23505 | duplicate key value violates unique constraint "places_code_key"
--> detail: Key (code)=(y) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_code_key
BEGIN;
INSERT INTO places VALUES (2, 'x');
--> 1 row
INSERT INTO places VALUES (9, 'b');
--> ERROR | 23505 | duplicate key value violates unique constraint "places_code_key"
--> detail: Key (code)=(b) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_code_key
ROLLBACK;
BEGIN;
INSERT INTO places VALUES (2, 'x');
--> 1 row
SELECT count(*) FROM places WHERE n = 2;
--> (count int8)
--> 2
UPDATE places SET n = 20 WHERE code = 'x';
--> 1 row
COMMIT;
BEGIN;
INSERT INTO places VALUES (2, 'y');
--> 1 row
DELETE FROM places WHERE code = 'b';
--> 1 row
COMMIT;
SELECT n, code FROM places ORDER BY n;
--> (n int4, code text)
--> 2 | y
--> 3 | c
--> 4 | d
--> 20 | x
BEGIN;
INSERT INTO places VALUES (3, 'z');
--> 1 row
SAVEPOINT s;
SET CONSTRAINTS places_pkey IMMEDIATE;
--> ERROR | 23505 | duplicate key value violates unique constraint "places_pkey"
--> detail: Key (n)=(3) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_pkey
ROLLBACK TO s;
DELETE FROM places WHERE code = 'z';
--> 1 row
SET CONSTRAINTS ALL IMMEDIATE;
INSERT INTO places VALUES (3, 'z');
--> ERROR | 23505 | duplicate key value violates unique constraint "places_pkey"
--> detail: Key (n)=(3) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_pkey
COMMIT;
BEGIN;
SET CONSTRAINTS places_code_key DEFERRED;
UPDATE places SET code = 'same';
--> 4 rows
COMMIT;
--> ERROR | 23505 | duplicate key value violates unique constraint "places_code_key"
--> detail: Key (code)=(same) already exists.
--> schema: excluding_rows
--> table: places
--> constraint: places_code_key
SELECT count(DISTINCT code) FROM places;
--> (count int8)
--> 4
INSERT INTO places VALUES (50, NULL), (51, NULL);
--> 2 rows

-- What needs a key that is always enforced.
INSERT INTO places VALUES (1, 'q') ON CONFLICT DO NOTHING;
--> ERROR | 55000 | ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters
--> schema: excluding_rows
--> table: places
--> constraint: places_pkey
INSERT INTO places VALUES (1, 'q') ON CONFLICT (n) DO NOTHING;
--> ERROR | 55000 | ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters
--> schema: excluding_rows
--> table: places
--> constraint: places_pkey
INSERT INTO places VALUES (1, 'q') ON CONFLICT ON CONSTRAINT places_pkey DO NOTHING;
--> ERROR | 55000 | ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters
--> schema: excluding_rows
--> table: places
--> constraint: places_pkey
CREATE TABLE visits (place int REFERENCES places);
--> ERROR | 55000 | cannot use a deferrable primary key for referenced table "places"
CREATE TABLE visits (place text REFERENCES places (code));
--> ERROR | 55000 | cannot use a deferrable unique constraint for referenced table "places"

-- Reservations.
CREATE EXTENSION IF NOT EXISTS btree_gist;
CREATE TABLE stays (room int, during daterange, guest text, EXCLUDE USING gist (room WITH =, during WITH &&));
INSERT INTO stays VALUES (1, '[2024-01-01,2024-01-05)'), (2, '[2024-01-01,2024-01-05)');
--> 2 rows
INSERT INTO stays VALUES (1, '[2024-01-04,2024-01-08)');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_room_during_excl"
--> detail: Key (room, during)=(1, [2024-01-04,2024-01-08)) conflicts with existing key (room, during)=(1, [2024-01-01,2024-01-05)).
--> schema: excluding_rows
--> table: stays
--> constraint: stays_room_during_excl
INSERT INTO stays VALUES (1, '[2024-01-05,2024-01-08)'), (1, NULL), (NULL, '[2024-01-04,2024-01-08)'), (1, 'empty');
--> 4 rows
INSERT INTO stays VALUES (3, '[2024-01-05,2024-01-08)'), (3, '[2024-01-07,2024-01-09)');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_room_during_excl"
--> detail: Key (room, during)=(3, [2024-01-07,2024-01-09)) conflicts with existing key (room, during)=(3, [2024-01-05,2024-01-08)).
--> schema: excluding_rows
--> table: stays
--> constraint: stays_room_during_excl
UPDATE stays SET during = daterange(lower(during), upper(during) + 1) WHERE room = 1 AND lower(during) = '2024-01-01';
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_room_during_excl"
--> detail: Key (room, during)=(1, [2024-01-01,2024-01-06)) conflicts with existing key (room, during)=(1, [2024-01-05,2024-01-08)).
--> schema: excluding_rows
--> table: stays
--> constraint: stays_room_during_excl
UPDATE stays SET guest = 'x';
--> 6 rows
DELETE FROM stays WHERE lower(during) = '2024-01-05';
--> 1 row
UPDATE stays SET during = daterange(lower(during), upper(during) + 1) WHERE room = 1 AND lower(during) = '2024-01-01';
--> 1 row
SELECT * FROM stays ORDER BY room, during;
--> (room int4, during daterange, guest text)
--> 1 | empty | x
--> 1 | [2024-01-01,2024-01-06) | x
--> 1 | NULL | x
--> 2 | [2024-01-01,2024-01-05) | x
--> NULL | [2024-01-04,2024-01-08) | x
INSERT INTO stays SELECT 7, daterange(d, d + 1) FROM generate_series(0, 299) AS i, LATERAL (SELECT date '2024-01-01' + i AS d) AS days;
--> 300 rows
INSERT INTO stays SELECT 7, daterange(d, d + 1) FROM generate_series(299, 600) AS i, LATERAL (SELECT date '2024-01-01' + i AS d) AS days;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_room_during_excl"
--> detail: Key (room, during)=(7, [2024-10-26,2024-10-27)) conflicts with existing key (room, during)=(7, [2024-10-26,2024-10-27)).
--> schema: excluding_rows
--> table: stays
--> constraint: stays_room_during_excl
CREATE TABLE shifts (who int, since timestamptz, until timestamptz, cancelled bool DEFAULT false,
  CONSTRAINT no_overlap EXCLUDE USING gist (who WITH =, tstzrange(since, until) WITH &&) WHERE (NOT cancelled) DEFERRABLE);
INSERT INTO shifts VALUES (1, '2024-01-01', '2024-01-02'), (1, '2024-01-02', NULL);
--> 2 rows
INSERT INTO shifts VALUES (1, '2024-01-05', '2024-01-06');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "no_overlap"
--> detail: Key (who, tstzrange(since, until))=(1, ["2024-01-05 00:00:00+00","2024-01-06 00:00:00+00")) conflicts with existing key (who, tstzrange(since, until))=(1, ["2024-01-02 00:00:00+00",)).
--> schema: excluding_rows
--> table: shifts
--> constraint: no_overlap
INSERT INTO shifts VALUES (1, '2024-01-05', '2024-01-06', true);
--> 1 row
UPDATE shifts SET cancelled = false;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "no_overlap"
--> detail: Key (who, tstzrange(since, until))=(1, ["2024-01-05 00:00:00+00","2024-01-06 00:00:00+00")) conflicts with existing key (who, tstzrange(since, until))=(1, ["2024-01-02 00:00:00+00",)).
--> schema: excluding_rows
--> table: shifts
--> constraint: no_overlap
ALTER TABLE shifts ADD EXCLUDE (who WITH =);
--> ERROR | 23P01 | could not create exclusion constraint "shifts_who_excl"
--> detail: Key (who)=(1) conflicts with key (who)=(1).
--> schema: excluding_rows
--> table: shifts
--> constraint: shifts_who_excl
ALTER TABLE stays DROP CONSTRAINT stays_room_during_excl;
INSERT INTO stays VALUES (2, '[2024-01-01,2024-01-05)');
--> 1 row
SELECT conname, contype, condeferrable, condeferred, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid IN ('places'::regclass, 'shifts'::regclass) ORDER BY 1;
--> (conname name, contype char, condeferrable bool, condeferred bool, pg_get_constraintdef text)
--> no_overlap | x | t | f | EXCLUDE USING gist (who WITH =, tstzrange(since, until) WITH &&) WHERE ((NOT cancelled)) DEFERRABLE
--> places_code_key | u | t | f | UNIQUE (code) DEFERRABLE
--> places_pkey | p | t | t | PRIMARY KEY (n) DEFERRABLE INITIALLY DEFERRED
SELECT indexrelid::regclass::text, indisunique, indisexclusion, indimmediate FROM pg_index WHERE indrelid IN ('places'::regclass, 'shifts'::regclass) ORDER BY 1;
--> (indexrelid text, indisunique bool, indisexclusion bool, indimmediate bool)
--> no_overlap | f | t | f
--> places_code_key | t | f | f
--> places_pkey | t | f | f
SELECT constraint_name, constraint_type, is_deferrable, initially_deferred FROM information_schema.table_constraints WHERE table_name IN ('places', 'shifts') AND constraint_type <> 'CHECK' ORDER BY 1;
--> (constraint_name name, constraint_type varchar, is_deferrable varchar, initially_deferred varchar)
--> places_code_key | UNIQUE | YES | NO
--> places_pkey | PRIMARY KEY | YES | YES
CREATE TABLE copies (LIKE shifts INCLUDING ALL);
INSERT INTO copies VALUES (1, '2024-01-01', '2024-01-02'), (1, '2024-01-01', NULL);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "copies_who_tstzrange_excl"
--> detail: Key (who, tstzrange(since, until))=(1, ["2024-01-01 00:00:00+00",)) conflicts with existing key (who, tstzrange(since, until))=(1, ["2024-01-01 00:00:00+00","2024-01-02 00:00:00+00")).
--> schema: excluding_rows
--> table: copies
--> constraint: copies_who_tstzrange_excl
-- Many rows at once under a constraint on an expression.
INSERT INTO copies SELECT g % 3, timestamptz '2025-01-01Z' + g * interval '1 hour', timestamptz '2025-01-01Z' + (g + 3) * interval '1 hour' FROM generate_series(1, 1500) g;
--> 1500 rows
INSERT INTO copies VALUES (1, '2030-01-01', '2030-01-02'), (2, '2025-01-02 02:10Z', '2025-01-02 02:20Z');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "copies_who_tstzrange_excl"
--> detail: Key (who, tstzrange(since, until))=(2, ["2025-01-02 02:10:00+00","2025-01-02 02:20:00+00")) conflicts with existing key (who, tstzrange(since, until))=(2, ["2025-01-02 02:00:00+00","2025-01-02 05:00:00+00")).
--> schema: excluding_rows
--> table: copies
--> constraint: copies_who_tstzrange_excl

-- DO NOTHING leaves out the rows that meet stored or earlier ones.
CREATE TABLE slots (area box, during int4range, EXCLUDE USING gist (area WITH &&, during WITH &&));
INSERT INTO slots VALUES ('(0,0),(1,1)', '[1,5)');
--> 1 row
INSERT INTO slots VALUES ('(1,1),(2,2)', '[4,6)'), ('(1,1),(2,2)', '[5,7)'), ('(2,2),(3,3)', '[6,8)'), ('(0,5),(1,6)', '[1,5)'),
  (NULL, '[1,5)'), (NULL, '[1,5)'), ('(0,0),(1,1)', 'empty'), ('(0,0),(1,1)', 'empty') ON CONFLICT DO NOTHING RETURNING *;
--> (area box, during int4range)
--> (2,2),(1,1) | [5,7)
--> (1,6),(0,5) | [1,5)
--> NULL | [1,5)
--> NULL | [1,5)
--> (1,1),(0,0) | empty
--> (1,1),(0,0) | empty
CREATE TABLE held (during int4range, is_held bool, EXCLUDE USING gist (during WITH &&) WHERE (is_held));
INSERT INTO held VALUES ('[1,5)', true), ('[2,3)', false), ('[4,6)', true), ('[7,9)', false), ('[7,8)', true) ON CONFLICT DO NOTHING RETURNING *;
--> (during int4range, is_held bool)
--> [1,5) | t
--> [2,3) | f
--> [7,9) | f
--> [7,8) | t
