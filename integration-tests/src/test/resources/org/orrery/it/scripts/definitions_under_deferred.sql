-- Definitions that change while checks and triggers wait for the end of the transaction.

-- A deferred key holds up ALTER TABLE only while it has a duplicate.
CREATE TABLE once (k int UNIQUE INITIALLY DEFERRED, a int);
INSERT INTO once VALUES (1, 1);
--> 1 row
BEGIN;
INSERT INTO once VALUES (1, 2);
--> 1 row
SAVEPOINT s;
ALTER TABLE once ADD z int;
--> ERROR | 55006 | cannot ALTER TABLE "once" because it has pending trigger events
ROLLBACK TO s;
COMMIT;
--> ERROR | 23505 | duplicate key value violates unique constraint "once_k_key"
--> detail: Key (k)=(1) already exists.
--> schema: definitions_under_deferred
--> table: once
--> constraint: once_k_key
BEGIN;
INSERT INTO once VALUES (2, 2);
--> 1 row
ALTER TABLE once ALTER k TYPE text;
INSERT INTO once VALUES ('x', 3);
--> 1 row
COMMIT;
BEGIN;
INSERT INTO once VALUES ('y', 4);
--> 1 row
ALTER TABLE once ADD z int;
INSERT INTO once VALUES ('y', 5);
--> 1 row
COMMIT;
--> ERROR | 23505 | duplicate key value violates unique constraint "once_k_key"
--> detail: Key (k)=(y) already exists.
--> schema: definitions_under_deferred
--> table: once
--> constraint: once_k_key
SELECT * FROM once ORDER BY k;
--> (k text, a int4)
--> 1 | 1
--> 2 | 2
--> x | 3

-- A reference that is set to NULL leaves nothing to check.
CREATE TABLE parent (k int PRIMARY KEY);
CREATE TABLE child (k int REFERENCES parent INITIALLY DEFERRED);
INSERT INTO parent VALUES (1), (2);
--> 2 rows
INSERT INTO child VALUES (1);
--> 1 row
BEGIN;
UPDATE child SET k = 2;
--> 1 row
ALTER TABLE child ADD z int;
--> ERROR | 55006 | cannot ALTER TABLE "child" because it has pending trigger events
ROLLBACK;
BEGIN;
UPDATE child SET k = NULL;
--> 1 row
ALTER TABLE child ALTER k TYPE bigint;
INSERT INTO child VALUES (2);
--> 1 row
COMMIT;
SELECT * FROM child ORDER BY k;
--> (k int8)
--> 2
--> NULL

-- Keys of an enum that changes.
CREATE TYPE state AS ENUM ('a', 'b', 'c');
CREATE TABLE states (k state PRIMARY KEY);
CREATE TABLE uses (k state REFERENCES states INITIALLY DEFERRED UNIQUE INITIALLY DEFERRED);
INSERT INTO states VALUES ('a'), ('c');
--> 2 rows
BEGIN;
INSERT INTO uses VALUES ('a');
--> 1 row
ALTER TYPE state ADD VALUE 'first' BEFORE 'a';
ALTER TYPE state RENAME TO phase;
INSERT INTO uses VALUES ('c');
--> 1 row
COMMIT;
BEGIN;
INSERT INTO uses VALUES ('b');
--> 1 row
ALTER TYPE phase RENAME VALUE 'b' TO 'bb';
COMMIT;
--> ERROR | 23503 | insert or update on table "uses" violates foreign key constraint "uses_k_fkey"
--> detail: Key (k)=(bb) is not present in table "states".
--> schema: definitions_under_deferred
--> table: uses
--> constraint: uses_k_fkey
BEGIN;
INSERT INTO uses VALUES ('a');
--> 1 row
ALTER TYPE phase RENAME VALUE 'a' TO 'aa';
COMMIT;
--> ERROR | 23505 | duplicate key value violates unique constraint "uses_k_key"
--> detail: Key (k)=(aa) already exists.
--> schema: definitions_under_deferred
--> table: uses
--> constraint: uses_k_key
BEGIN;
DELETE FROM states WHERE k = 'a';
--> 1 row
ALTER TYPE phase RENAME VALUE 'a' TO 'aa';
COMMIT;
--> ERROR | 23503 | update or delete on table "states" violates foreign key constraint "uses_k_fkey" on table "uses"
--> detail: Key (k)=(aa) is still referenced from table "uses".
--> schema: definitions_under_deferred
--> table: uses
--> constraint: uses_k_fkey
SELECT * FROM uses ORDER BY k;
--> (k phase)
--> a
--> c

-- Keys of a composite type that changes.
CREATE TYPE pair AS (x int, y phase, w int);
CREATE TABLE pairs (k pair PRIMARY KEY);
CREATE TABLE paired (k pair REFERENCES pairs INITIALLY DEFERRED);
INSERT INTO pairs VALUES ('(1,a,1)');
--> 1 row
BEGIN;
INSERT INTO paired VALUES ('(1,a,1)');
--> 1 row
ALTER TYPE pair ADD ATTRIBUTE z int;
ALTER TYPE pair RENAME ATTRIBUTE x TO xx;
ALTER TYPE phase RENAME VALUE 'a' TO 'aa';
COMMIT;
BEGIN;
INSERT INTO paired VALUES ('(2,aa,1,)');
--> 1 row
ALTER TYPE phase RENAME VALUE 'aa' TO 'a';
COMMIT;
--> ERROR | 23503 | insert or update on table "paired" violates foreign key constraint "paired_k_fkey"
--> detail: Key (k)=((2,a,1,)) is not present in table "pairs".
--> schema: definitions_under_deferred
--> table: paired
--> constraint: paired_k_fkey
BEGIN;
INSERT INTO paired VALUES ('(2,aa,1,)');
--> 1 row
ALTER TYPE pair ADD ATTRIBUTE v int;
COMMIT;
--> ERROR | 23503 | insert or update on table "paired" violates foreign key constraint "paired_k_fkey"
--> detail: Key (k)=((2,aa,1,,)) is not present in table "pairs".
--> schema: definitions_under_deferred
--> table: paired
--> constraint: paired_k_fkey
BEGIN;
DELETE FROM pairs;
--> 1 row
ALTER TYPE phase RENAME VALUE 'aa' TO 'a';
COMMIT;
--> ERROR | 23503 | update or delete on table "pairs" violates foreign key constraint "paired_k_fkey" on table "paired"
--> detail: Key (k)=((1,a,1,)) is still referenced from table "paired".
--> schema: definitions_under_deferred
--> table: paired
--> constraint: paired_k_fkey
SELECT * FROM paired;
--> (k pair)
--> (1,aa,1,)

-- A deferred trigger gets its row under the names and types of the time when it fires.
CREATE TABLE watched (k phase, p pair);
CREATE TABLE seen (what text);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO seen VALUES (tg_table_name || ' ' || to_jsonb(new)::text); RETURN NULL; END $$;
CREATE CONSTRAINT TRIGGER late AFTER INSERT ON watched INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note();
BEGIN;
INSERT INTO watched VALUES ('aa', '(1,aa,2,3)');
--> 1 row
ALTER TYPE phase RENAME VALUE 'aa' TO 'a';
ALTER TYPE pair DROP ATTRIBUTE z;
ALTER TABLE watched RENAME k TO kind;
ALTER TABLE watched RENAME TO observed;
COMMIT;
SELECT * FROM seen;
--> (what text)
--> observed {"p": {"w": 2, "y": "a", "xx": 1}, "kind": "a"}

-- TRUNCATE asks the tables that it cascades to as well.
BEGIN;
INSERT INTO child VALUES (1);
--> 1 row
TRUNCATE parent CASCADE;
--> NOTICE | 00000 | truncate cascades to table "child"
--> ERROR | 55006 | cannot TRUNCATE "child" because it has pending trigger events
ROLLBACK;

-- Ranges over an enum stay as they are.
CREATE TYPE phases AS RANGE (subtype = phase);
CREATE TABLE spans (span phases);
CREATE CONSTRAINT TRIGGER late AFTER INSERT ON spans INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note();
BEGIN;
INSERT INTO spans VALUES ('[a,c)');
--> 1 row
ALTER TYPE phase ADD VALUE 'last';
COMMIT;
SELECT * FROM seen ORDER BY 1;
--> (what text)
--> observed {"p": {"w": 2, "y": "a", "xx": 1}, "kind": "a"}
--> spans {"span": "[a,c)"}

-- A deferred trigger fires under its present name.
CREATE TABLE renaming (a int);
CREATE FUNCTION says_name() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE '%', TG_NAME; END $$;
CREATE CONSTRAINT TRIGGER former AFTER INSERT ON renaming INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION says_name();
BEGIN;
INSERT INTO renaming VALUES (1);
--> 1 row
ALTER TRIGGER former ON renaming RENAME TO present;
COMMIT;
--> ERROR | P0001 | present
--> context: PL/pgSQL function says_name() line 1 at RAISE
