-- A partition's deferrable key becomes a part of its parent's immediate one, which is referenced.
CREATE TABLE u (a int UNIQUE) PARTITION BY LIST (a);
CREATE TABLE u1 (a int UNIQUE DEFERRABLE);
ALTER TABLE u ATTACH PARTITION u1 DEFAULT;
INSERT INTO u VALUES (1);
--> 1 row
CREATE TABLE c (a int REFERENCES u (a) ON UPDATE CASCADE);
INSERT INTO c VALUES (1);
--> 1 row
INSERT INTO c VALUES (2);
--> ERROR | 23503 | insert or update on table "c" violates foreign key constraint "c_a_fkey"
--> detail: Key (a)=(2) is not present in table "u".
--> schema: references_to_deferrable_parts
--> table: c
--> constraint: c_a_fkey
UPDATE u SET a = 3;
--> 1 row
SELECT * FROM c;
--> (a int4)
--> 3
