-- A foreign key's values are equal as the referenced type says
CREATE EXTENSION IF NOT EXISTS citext SCHEMA public;
CREATE TABLE names (name text PRIMARY KEY);
CREATE TABLE people (name public.citext);
INSERT INTO names VALUES ('a');
--> 1 row
INSERT INTO people VALUES ('a'), ('A');
--> 2 rows
ALTER TABLE people ADD FOREIGN KEY (name) REFERENCES names;
--> ERROR | 23503 | insert or update on table "people" violates foreign key constraint "people_name_fkey"
--> detail: Key (name)=(A) is not present in table "names".
--> schema: foreign_keys_of_other_types
--> table: people
--> constraint: people_name_fkey
TRUNCATE people;
ALTER TABLE people ADD FOREIGN KEY (name) REFERENCES names DEFERRABLE INITIALLY DEFERRED;
INSERT INTO people VALUES ('a'), ('A');
--> ERROR | 23503 | insert or update on table "people" violates foreign key constraint "people_name_fkey"
--> detail: Key (name)=(A) is not present in table "names".
--> schema: foreign_keys_of_other_types
--> table: people
--> constraint: people_name_fkey
DO $$ BEGIN INSERT INTO people VALUES ('a'); INSERT INTO people VALUES ('A'); END $$;
--> ERROR | 23503 | insert or update on table "people" violates foreign key constraint "people_name_fkey"
--> detail: Key (name)=(A) is not present in table "names".
--> schema: foreign_keys_of_other_types
--> table: people
--> constraint: people_name_fkey
CREATE TABLE networks (address cidr PRIMARY KEY);
CREATE TABLE routes (target inet REFERENCES networks ON UPDATE CASCADE);
INSERT INTO networks VALUES ('10.0.0.0/8');
--> 1 row
INSERT INTO routes VALUES ('10.0.0.0/8');
--> 1 row
INSERT INTO routes VALUES ('10.0.0.1/8');
--> ERROR | 23503 | insert or update on table "routes" violates foreign key constraint "routes_target_fkey"
--> detail: Key (target)=(10.0.0.1/8) is not present in table "networks".
--> schema: foreign_keys_of_other_types
--> table: routes
--> constraint: routes_target_fkey
UPDATE networks SET address = '11.0.0.0/8';
--> 1 row
SELECT * FROM routes;
--> (target inet)
--> 11.0.0.0/8
CREATE TABLE codes (padded char(3) UNIQUE, varying varchar UNIQUE, rounded float4 UNIQUE, long macaddr8 UNIQUE);
CREATE TABLE coded (
  padded text REFERENCES codes (padded) DEFERRABLE INITIALLY DEFERRED,
  varying char(3) REFERENCES codes (varying) ON DELETE CASCADE,
  rounded int8 REFERENCES codes (rounded) ON DELETE CASCADE,
  long macaddr REFERENCES codes (long) ON DELETE CASCADE);
INSERT INTO codes VALUES (NULL, 'a', NULL, NULL), (NULL, 'a ', 16777216, '08002b010203');
--> 2 rows
INSERT INTO coded (padded) VALUES ('b ');
--> ERROR | 23503 | insert or update on table "coded" violates foreign key constraint "coded_padded_fkey"
--> detail: Key (padded)=(b ) is not present in table "codes".
--> schema: foreign_keys_of_other_types
--> table: coded
--> constraint: coded_padded_fkey
INSERT INTO coded VALUES (NULL, 'a', NULL, NULL), (NULL, NULL, 16777217, NULL), (NULL, NULL, NULL, '08002b010203');
--> 3 rows
DELETE FROM codes WHERE varying = 'a ';
--> 1 row
SELECT * FROM coded;
--> (padded text, varying bpchar, rounded int8, long macaddr)
--> NULL | «a  » | NULL | NULL
