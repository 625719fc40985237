-- Definitions, catalogs and checks of foreign keys.
CREATE TABLE p (id int PRIMARY KEY, v text, a int, b text, UNIQUE (a, b));
CREATE TABLE c (id int PRIMARY KEY, pid int REFERENCES p ON DELETE CASCADE ON UPDATE SET NULL, w text, x int, y text, CONSTRAINT xy FOREIGN KEY (y, x) REFERENCES p (b, a) MATCH FULL ON DELETE SET NULL (y) DEFERRABLE INITIALLY DEFERRED);
SELECT conname, contype, condeferrable, condeferred, convalidated, conrelid::regclass, conindid::regclass, confrelid::regclass, confupdtype, confdeltype, confmatchtype, conislocal, coninhcount, connoinherit, conkey, confkey, conpfeqop, conppeqop, conffeqop, confdelsetcols, pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace='foreign_keys'::regnamespace ORDER BY conname;
--> (conname name, contype char, condeferrable bool, condeferred bool, convalidated bool, conrelid regclass, conindid regclass, confrelid regclass, confupdtype char, confdeltype char, confmatchtype char, conislocal bool, coninhcount int4, connoinherit bool, conkey _int2, confkey _int2, conpfeqop _oid, conppeqop _oid, conffeqop _oid, confdelsetcols _int2, pg_get_constraintdef text)
--> c_pid_fkey | f | f | f | t | c | p_pkey | p | n | c | s | t | 0 | t | {2} | {1} | {96} | {96} | {96} | NULL | FOREIGN KEY (pid) REFERENCES p(id) ON UPDATE SET NULL ON DELETE CASCADE
--> c_pkey | p | f | f | t | c | c_pkey | - | « » | « » | « » | t | 0 | t | {1} | NULL | NULL | NULL | NULL | NULL | PRIMARY KEY (id)
--> p_a_b_key | u | f | f | t | p | p_a_b_key | - | « » | « » | « » | t | 0 | t | {3,4} | NULL | NULL | NULL | NULL | NULL | UNIQUE (a, b)
--> p_pkey | p | f | f | t | p | p_pkey | - | « » | « » | « » | t | 0 | t | {1} | NULL | NULL | NULL | NULL | NULL | PRIMARY KEY (id)
--> xy | f | t | t | t | c | p_a_b_key | p | a | n | f | t | 0 | t | {5,4} | {4,3} | {98,96} | {98,96} | {98,96} | {5} | FOREIGN KEY (y, x) REFERENCES p(b, a) MATCH FULL ON DELETE SET NULL (y) DEFERRABLE INITIALLY DEFERRED
SELECT constraint_name, unique_constraint_name, match_option, update_rule, delete_rule FROM information_schema.referential_constraints WHERE constraint_schema = 'foreign_keys' ORDER BY 1;
--> (constraint_name name, unique_constraint_name name, match_option varchar, update_rule varchar, delete_rule varchar)
--> c_pid_fkey | p_pkey | NONE | SET NULL | CASCADE
--> xy | p_a_b_key | FULL | NO ACTION | SET NULL
SELECT constraint_name, column_name, ordinal_position, position_in_unique_constraint FROM information_schema.key_column_usage WHERE table_schema='foreign_keys' ORDER BY 1,3;
--> (constraint_name name, column_name name, ordinal_position int4, position_in_unique_constraint int4)
--> c_pid_fkey | pid | 1 | 1
--> c_pkey | id | 1 | NULL
--> p_a_b_key | a | 1 | NULL
--> p_a_b_key | b | 2 | NULL
--> p_pkey | id | 1 | NULL
--> xy | y | 1 | 2
--> xy | x | 2 | 1
SELECT constraint_name, constraint_type, is_deferrable, initially_deferred FROM information_schema.table_constraints WHERE table_schema='foreign_keys' AND constraint_name not like '%not_null' ORDER BY 1;
--> (constraint_name name, constraint_type varchar, is_deferrable varchar, initially_deferred varchar)
--> c_pid_fkey | FOREIGN KEY | NO | NO
--> c_pkey | PRIMARY KEY | NO | NO
--> p_a_b_key | UNIQUE | NO | NO
--> p_pkey | PRIMARY KEY | NO | NO
--> xy | FOREIGN KEY | YES | YES
SELECT table_name, column_name, constraint_name FROM information_schema.constraint_column_usage WHERE table_schema='foreign_keys' ORDER BY 3,2,1;
--> (table_name name, column_name name, constraint_name name)
--> p | id | c_pid_fkey
--> c | id | c_pkey
--> p | a | p_a_b_key
--> p | b | p_a_b_key
--> p | id | p_pkey
--> p | a | xy
--> p | b | xy
SELECT table_name, constraint_name FROM information_schema.constraint_table_usage WHERE table_schema='foreign_keys' ORDER BY 2,1;
--> (table_name name, constraint_name name)
--> p | c_pid_fkey
--> c | c_pkey
--> p | p_a_b_key
--> p | p_pkey
--> p | xy
SELECT relname, relhastriggers FROM pg_class WHERE relnamespace='foreign_keys'::regnamespace ORDER BY 1;
--> (relname name, relhastriggers bool)
--> c | t
--> c_pkey | f
--> p | t
--> p_a_b_key | f
--> p_pkey | f
CREATE TABLE bad (a int REFERENCES nothing);
--> ERROR | 42P01 | relation "nothing" does not exist
CREATE TABLE bad (a int REFERENCES p (v));
--> ERROR | 42830 | there is no unique constraint matching given keys for referenced table "p"
CREATE TABLE bad (a text REFERENCES p);
--> ERROR | 42804 | foreign key constraint "bad_a_fkey" cannot be implemented
--> detail: Key columns "a" and "id" are of incompatible types: text and integer.
CREATE TABLE bad (a int, FOREIGN KEY (a) REFERENCES p (a, b));
--> ERROR | 42830 | number of referencing and referenced columns for foreign key disagree
CREATE TABLE bad (a int, FOREIGN KEY (z) REFERENCES p);
--> ERROR | 42703 | column "z" referenced in foreign key constraint does not exist
CREATE TABLE bad (a int, FOREIGN KEY (a) REFERENCES p (zz));
--> ERROR | 42703 | column "zz" referenced in foreign key constraint does not exist
CREATE TABLE bad (a int, FOREIGN KEY (a, a) REFERENCES p (a, a));
--> ERROR | 42830 | foreign key referenced-columns list must not contain duplicates
CREATE TABLE bad (a int REFERENCES p MATCH PARTIAL);
--> ERROR | 0A000 | MATCH PARTIAL not yet implemented
--> position: 38
CREATE TABLE nopk (a int);
CREATE TABLE bad (a int REFERENCES nopk);
--> ERROR | 42704 | there is no primary key for referenced table "nopk"
CREATE VIEW vw AS SELECT 1 AS a;
CREATE TABLE bad (a int REFERENCES vw);
--> ERROR | 42809 | referenced relation "vw" is not a table
CREATE TABLE bad (a int REFERENCES pg_class);
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
CREATE TABLE bad (a int, b int, FOREIGN KEY (a) REFERENCES p ON DELETE SET NULL (b));
--> ERROR | 42P10 | column "b" referenced in ON DELETE SET action must be part of foreign key
CREATE TABLE bad (a int CONSTRAINT k REFERENCES p, b int CONSTRAINT k REFERENCES p);
--> ERROR | 42710 | constraint "k" for relation "bad" already exists
CREATE TABLE good (a bigint REFERENCES p, b numeric, s smallint REFERENCES p (id));
INSERT INTO p VALUES (1, 'x', 1, 'one'), (2, 'y', 2, 'two'), (3, 'y', 3, NULL);
--> 3 rows
INSERT INTO good VALUES (1, 1, 1), (NULL, 1, 2);
--> 2 rows
INSERT INTO good VALUES (1, 1, 99);
--> ERROR | 23503 | insert or update on table "good" violates foreign key constraint "good_s_fkey"
--> detail: Key (s)=(99) is not present in table "p".
--> schema: foreign_keys
--> table: good
--> constraint: good_s_fkey
INSERT INTO good VALUES (10000000000, 1, 99);
--> ERROR | 23503 | insert or update on table "good" violates foreign key constraint "good_a_fkey"
--> detail: Key (a)=(10000000000) is not present in table "p".
--> schema: foreign_keys
--> table: good
--> constraint: good_a_fkey
INSERT INTO c VALUES (1, 1, 'w', 1, 'one'), (2, 2, 'w', NULL, NULL), (3, 2, 'w', 2, NULL);
--> ERROR | 23503 | insert or update on table "c" violates foreign key constraint "xy"
--> detail: MATCH FULL does not allow mixing of null and nonnull key values.
--> schema: foreign_keys
--> table: c
--> constraint: xy
BEGIN;
INSERT INTO c VALUES (4, 2, 'w', 7, 'one');
--> 1 row
INSERT INTO c VALUES (1, 1, 'w', 1, 'one'), (2, 2, 'w', NULL, NULL);
--> 2 rows
COMMIT;
--> ERROR | 23503 | insert or update on table "c" violates foreign key constraint "xy"
--> detail: Key (y, x)=(one, 7) is not present in table "p".
--> schema: foreign_keys
--> table: c
--> constraint: xy
BEGIN;
INSERT INTO c VALUES (1, 1, 'w', 1, 'one'), (2, 2, 'w', NULL, NULL);
--> 2 rows
INSERT INTO c VALUES (4, 2, 'w', 7, 'one');
--> 1 row
DELETE FROM c WHERE id = 4;
--> 1 row
COMMIT;
SELECT * FROM c ORDER BY 1;
--> (id int4, pid int4, w text, x int4, y text)
--> 1 | 1 | w | 1 | one
--> 2 | 2 | w | NULL | NULL
DELETE FROM good;
--> 2 rows
UPDATE p SET id = 20 WHERE id = 2;
--> 1 row
SELECT * FROM c ORDER BY 1;
--> (id int4, pid int4, w text, x int4, y text)
--> 1 | 1 | w | 1 | one
--> 2 | NULL | w | NULL | NULL
DELETE FROM p WHERE id = 1;
--> 1 row
SELECT * FROM c ORDER BY 1;
--> (id int4, pid int4, w text, x int4, y text)
--> 2 | NULL | w | NULL | NULL

DROP TABLE good, c, p, nopk;
-- Checks by many rows.
CREATE TABLE p (id int PRIMARY KEY, v text);
CREATE TABLE c (id int PRIMARY KEY, pid int REFERENCES p, w text);
INSERT INTO p VALUES (1,'a'),(2,'b'),(3,'c');
--> 3 rows
INSERT INTO c VALUES (1,1,'x'),(2,NULL,'y');
--> 2 rows
INSERT INTO c VALUES (3,2,'x'),(4,9,'y'),(5,8,'z');
--> ERROR | 23503 | insert or update on table "c" violates foreign key constraint "c_pid_fkey"
--> detail: Key (pid)=(9) is not present in table "p".
--> schema: foreign_keys
--> table: c
--> constraint: c_pid_fkey
INSERT INTO c SELECT g, g%3+1, 'z' FROM generate_series(10,3000) g;
--> 2991 rows
DELETE FROM p WHERE id = 1;
--> ERROR | 23503 | update or delete on table "p" violates foreign key constraint "c_pid_fkey" on table "c"
--> detail: Key (id)=(1) is still referenced from table "c".
--> schema: foreign_keys
--> table: c
--> constraint: c_pid_fkey
DELETE FROM p;
--> ERROR | 23503 | update or delete on table "p" violates foreign key constraint "c_pid_fkey" on table "c"
--> detail: Key (id)=(1) is still referenced from table "c".
--> schema: foreign_keys
--> table: c
--> constraint: c_pid_fkey
UPDATE p SET id = id + 10 WHERE id=2;
--> ERROR | 23503 | update or delete on table "p" violates foreign key constraint "c_pid_fkey" on table "c"
--> detail: Key (id)=(2) is still referenced from table "c".
--> schema: foreign_keys
--> table: c
--> constraint: c_pid_fkey
UPDATE p SET v = 'q' WHERE id=2;
--> 1 row
UPDATE c SET pid = 77 WHERE id = 1;
--> ERROR | 23503 | insert or update on table "c" violates foreign key constraint "c_pid_fkey"
--> detail: Key (pid)=(77) is not present in table "p".
--> schema: foreign_keys
--> table: c
--> constraint: c_pid_fkey
UPDATE c SET pid = 2 WHERE id = 1;
--> 1 row
DELETE FROM c WHERE pid = 3;
--> 997 rows
DELETE FROM p WHERE id = 3;
--> 1 row
SELECT * FROM p ORDER BY 1;
--> (id int4, v text)
--> 1 | a
--> 2 | q
SELECT count(*) FROM c;
--> (count int8)
--> 1996
DROP TABLE p;
--> ERROR | 2BP01 | cannot drop table p because other objects depend on it
--> detail: constraint c_pid_fkey on table c depends on table p
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
TRUNCATE p;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "c" references "p".
--> hint: Truncate table "c" at the same time, or use TRUNCATE ... CASCADE.
DROP TABLE p CASCADE;
--> NOTICE | 00000 | drop cascades to constraint c_pid_fkey on table c
INSERT INTO c VALUES (3,2222,'x');
--> 1 row

-- A key that is too long for char(n) is missing, and is not cut to one that is there.
create table codes (code char(3) primary key);
insert into codes values ('a'), ('abc');
--> 2 rows
create table coded (t text references codes, c char(5) references codes);
insert into coded values ('a      ', 'abc');
--> 1 row
insert into coded (t) values ('abcdef');
--> ERROR | 23503 | insert or update on table "coded" violates foreign key constraint "coded_t_fkey"
--> detail: Key (t)=(abcdef) is not present in table "codes".
--> schema: foreign_keys
--> table: coded
--> constraint: coded_t_fkey
insert into coded (c) values ('abcde');
--> ERROR | 23503 | insert or update on table "coded" violates foreign key constraint "coded_c_fkey"
--> detail: Key (c)=(abcde) is not present in table "codes".
--> schema: foreign_keys
--> table: coded
--> constraint: coded_c_fkey
delete from codes where code = 'abc';
--> ERROR | 23503 | update or delete on table "codes" violates foreign key constraint "coded_c_fkey" on table "coded"
--> detail: Key (code)=(abc) is still referenced from table "coded".
--> schema: foreign_keys
--> table: coded
--> constraint: coded_c_fkey
