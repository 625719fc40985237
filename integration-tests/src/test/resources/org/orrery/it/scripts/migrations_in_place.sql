-- A transaction that alters a large table and writes to it leaves the rows where they are.
CREATE TABLE accounts (id int PRIMARY KEY, mail text CONSTRAINT one_mail UNIQUE, state text);
INSERT INTO accounts SELECT g, 'm' || g, 'open' FROM generate_series(1, 5000) g;
--> 5000 rows
CREATE TABLE notes (mail text REFERENCES accounts (mail));
CREATE TABLE former AS SELECT pg_relation_filenode('accounts') AS node;
--> 1 row
CREATE VIEW unmoved AS SELECT node = pg_relation_filenode('accounts') AS unmoved FROM former;

BEGIN;
ALTER TABLE accounts ADD COLUMN level int DEFAULT 7, DROP COLUMN state;
ALTER TABLE accounts DROP CONSTRAINT one_mail CASCADE;
--> NOTICE | 00000 | drop cascades to constraint notes_mail_fkey on table notes
UPDATE accounts SET level = 1, mail = 'm1' WHERE id = 2 RETURNING *;
--> (id int4, mail text, level int4)
--> 2 | m1 | 1
TABLE unmoved;
--> (unmoved bool)
--> t
ROLLBACK;

-- The rollback brings the key and the column back. Segments have the values of the added column, but nobody reads them.
CHECKPOINT;
INSERT INTO notes VALUES ('m2');
--> 1 row
INSERT INTO accounts VALUES (0, 'm1', 'open');
--> ERROR | 23505 | duplicate key value violates unique constraint "one_mail"
--> detail: Key (mail)=(m1) already exists.
--> schema: migrations_in_place
--> table: accounts
--> constraint: one_mail
ALTER TABLE accounts ADD COLUMN level int DEFAULT 9;
SELECT state, level, count(*) FROM accounts GROUP BY 1, 2;
--> (state text, level int4, count int8)
--> open | 9 | 5000

-- Errors show the keys and names that the transaction has.
BEGIN;
ALTER TABLE accounts DROP COLUMN state, ADD COLUMN born date UNIQUE;
ALTER TABLE accounts RENAME COLUMN mail TO address;
UPDATE accounts SET born = '2000-01-01' WHERE id = 1;
--> 1 row
SAVEPOINT s;
UPDATE accounts SET born = '2000-01-01' WHERE id = 2;
--> ERROR | 23505 | duplicate key value violates unique constraint "accounts_born_key"
--> detail: Key (born)=(2000-01-01) already exists.
--> schema: migrations_in_place
--> table: accounts
--> constraint: accounts_born_key
ROLLBACK TO s;
INSERT INTO accounts VALUES (0, 'm1');
--> ERROR | 23505 | duplicate key value violates unique constraint "one_mail"
--> detail: Key (address)=(m1) already exists.
--> schema: migrations_in_place
--> table: accounts
--> constraint: one_mail
ROLLBACK TO s;

-- Undone rows have values that a later column of the same name could not hold.
ALTER TABLE accounts ADD COLUMN doc text;
UPDATE accounts SET doc = 'no json' WHERE id < 2000;
--> 1999 rows
CHECKPOINT;
ROLLBACK TO s;
ALTER TABLE accounts ADD COLUMN doc jsonb;
UPDATE accounts SET doc = '{"a": 1}' WHERE id = 3;
--> 1 row
COMMIT;
CREATE INDEX ON accounts USING gin (doc);
SELECT * FROM accounts WHERE doc @> '{"a": 1}' OR born IS NOT NULL ORDER BY id;
--> (id int4, address text, level int4, born date, doc jsonb)
--> 1 | m1 | 9 | 2000-01-01 | NULL
--> 3 | m3 | 9 | NULL | {"a": 1}
TABLE unmoved;
--> (unmoved bool)
--> t

-- A small table keeps nothing of a rollback, not even the column's number.
BEGIN;
ALTER TABLE notes ADD COLUMN seen bool;
UPDATE notes SET seen = true;
--> 1 row
ROLLBACK;
ALTER TABLE notes ADD COLUMN body text;
SELECT attname, attnum FROM pg_attribute WHERE attrelid = 'notes'::regclass AND attnum > 0 ORDER BY 2;
--> (attname name, attnum int2)
--> mail | 1
--> body | 2

-- A new collation or time zone rewrites nothing, unless a check or an index depends on it.
SET TimeZone = 'UTC';
CREATE TABLE visits (id int CHECK (id > 0), name text, at timestamp, low text CHECK (low < 'a'));
CREATE INDEX ON visits ((id + 1));
INSERT INTO visits VALUES (1, 'a', '2026-01-01', 'B'), (2, 'B', '2026-01-02', 'B');
--> 2 rows
UPDATE former SET node = pg_relation_filenode('visits');
--> 1 row
ALTER TABLE visits ALTER name TYPE text COLLATE "en-x-icu", ALTER at TYPE timestamptz;
SELECT name, at, node = pg_relation_filenode('visits') AS unmoved FROM visits, former ORDER BY name;
--> (name text, at timestamptz, unmoved bool)
--> a | 2026-01-01 00:00:00+00 | t
--> B | 2026-01-02 00:00:00+00 | t
ALTER TABLE visits ALTER low TYPE text COLLATE "en-x-icu";
--> ERROR | 23514 | check constraint "visits_low_check" of relation "visits" is violated by some row
--> schema: migrations_in_place
--> table: visits
--> constraint: visits_low_check
