-- Test frameworks load rows without triggers, and then have the foreign keys checked again.
CREATE TABLE owners (id int PRIMARY KEY);
CREATE TABLE pets (owner int CONSTRAINT has_owner REFERENCES owners);
ALTER TABLE pets DISABLE TRIGGER ALL;
INSERT INTO pets VALUES (1);
--> 1 row
ALTER TABLE pets ENABLE TRIGGER ALL;
CREATE PROCEDURE check_again() LANGUAGE plpgsql AS $$ BEGIN
  EXECUTE 'UPDATE pg_constraint SET convalidated = false WHERE conname = ''has_owner''; ALTER TABLE pets VALIDATE CONSTRAINT has_owner';
END $$;
CALL check_again();
--> ERROR | 23503 | insert or update on table "pets" violates foreign key constraint "has_owner"
--> detail: Key (owner)=(1) is not present in table "owners".
--> context: SQL statement "UPDATE pg_constraint SET convalidated = false WHERE conname = 'has_owner'; ALTER TABLE pets VALIDATE CONSTRAINT has_owner"¶PL/pgSQL function check_again() line 2 at EXECUTE
--> schema: updated_catalogs
--> table: pets
--> constraint: has_owner
INSERT INTO owners VALUES (1);
--> 1 row
CALL check_again();
BEGIN;
UPDATE pg_catalog.pg_constraint c SET convalidated = 'f' FROM pg_class r WHERE r.oid = c.conrelid AND r.relname = 'pets';
--> 1 row
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'has_owner';
--> (pg_get_constraintdef text)
--> FOREIGN KEY (owner) REFERENCES owners(id) NOT VALID
ROLLBACK;
SELECT convalidated FROM pg_constraint WHERE conname = 'has_owner';
--> (convalidated bool)
--> t

-- Others make a template of a database.
BEGIN;
UPDATE pg_database SET datistemplate = NOT datistemplate, datconnlimit = 50, datallowconn = true WHERE datname = current_database();
--> 1 row
SELECT datistemplate, datallowconn, datconnlimit FROM pg_database WHERE datname = current_database();
--> (datistemplate bool, datallowconn bool, datconnlimit int4)
--> t | t | 50
ROLLBACK;
UPDATE pg_database SET datallowconn = false WHERE datname = 'no such name';
SELECT datistemplate, datconnlimit FROM pg_database WHERE datname = current_database();
--> (datistemplate bool, datconnlimit int4)
--> f | -1
BEGIN;
SET LOCAL ROLE pg_monitor;
UPDATE pg_database SET datallowconn = false WHERE false;
--> ERROR | 42501 | permission denied for table pg_database
ROLLBACK;
