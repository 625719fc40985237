-- Foreign keys that reference partitioned tables.
CREATE TABLE p (k int, v text, PRIMARY KEY (k)) PARTITION BY RANGE (k);
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
CREATE TABLE p2 (v text, extra int, k int NOT NULL);
ALTER TABLE p2 DROP COLUMN extra;
ALTER TABLE p ATTACH PARTITION p2 FOR VALUES FROM (10) TO (20);
INSERT INTO p SELECT i, 'v' || i FROM generate_series(1, 19) i;
--> 19 rows
CREATE TABLE r (id int, k int REFERENCES p);
INSERT INTO r VALUES (1, 1), (2, 12), (3, NULL);
--> 3 rows
INSERT INTO r VALUES (4, 30);
--> ERROR | 23503 | insert or update on table "r" violates foreign key constraint "r_k_fkey"
--> detail: Key (k)=(30) is not present in table "p".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey
INSERT INTO r SELECT i, i FROM generate_series(15, 25) i;
--> ERROR | 23503 | insert or update on table "r" violates foreign key constraint "r_k_fkey"
--> detail: Key (k)=(20) is not present in table "p".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey
UPDATE r SET k = 25 WHERE id = 1;
--> ERROR | 23503 | insert or update on table "r" violates foreign key constraint "r_k_fkey"
--> detail: Key (k)=(25) is not present in table "p".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey
DELETE FROM p WHERE k = 1;
--> ERROR | 23503 | update or delete on table "p1" violates foreign key constraint "r_k_fkey1" on table "r"
--> detail: Key (k)=(1) is still referenced from table "r".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey1
DELETE FROM p2 WHERE k = 12;
--> ERROR | 23503 | update or delete on table "p2" violates foreign key constraint "r_k_fkey2" on table "r"
--> detail: Key (k)=(12) is still referenced from table "r".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey2
DELETE FROM p WHERE k = 2;
--> 1 row
UPDATE p SET k = 3 WHERE k = 12;
--> ERROR | 23505 | duplicate key value violates unique constraint "p1_pkey"
--> detail: Key (k)=(3) already exists.
--> schema: partitions_referenced
--> table: p1
--> constraint: p1_pkey
UPDATE p SET k = 8 WHERE k = 1;
--> ERROR | 23505 | duplicate key value violates unique constraint "p1_pkey"
--> detail: Key (k)=(8) already exists.
--> schema: partitions_referenced
--> table: p1
--> constraint: p1_pkey
UPDATE p2 SET k = 11 WHERE k = 12;
--> ERROR | 23505 | duplicate key value violates unique constraint "p2_pkey"
--> detail: Key (k)=(11) already exists.
--> schema: partitions_referenced
--> table: p2
--> constraint: p2_pkey
UPDATE p SET v = 'changed' WHERE k IN (1, 12);
--> 2 rows
SELECT * FROM r ORDER BY id;
--> (id int4, k int4)
--> 1 | 1
--> 2 | 12
--> 3 | NULL
TRUNCATE p;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "r" references "p".
--> hint: Truncate table "r" at the same time, or use TRUNCATE ... CASCADE.
TRUNCATE p1;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "r" references "p1".
--> hint: Truncate table "r" at the same time, or use TRUNCATE ... CASCADE.

-- Rows that move to another partition keep what references them.
CREATE TABLE c (id int, a int, b int, PRIMARY KEY (a, b)) PARTITION BY LIST (a);
CREATE TABLE c1 PARTITION OF c FOR VALUES IN (1);
CREATE TABLE c2 PARTITION OF c FOR VALUES IN (2);
INSERT INTO c VALUES (1, 1, 1), (2, 1, 2), (3, 2, 3), (4, 2, 4);
--> 4 rows
CREATE TABLE follows (a int, b int, FOREIGN KEY (a, b) REFERENCES c ON UPDATE CASCADE ON DELETE CASCADE);
CREATE TABLE forgets (a int DEFAULT 2, b int DEFAULT 4, FOREIGN KEY (b, a) REFERENCES c (b, a) ON UPDATE SET NULL ON DELETE SET DEFAULT);
INSERT INTO follows VALUES (1, 1), (1, 2), (2, 3);
--> 3 rows
INSERT INTO forgets VALUES (1, 1), (1, 2), (2, 3);
--> 3 rows
UPDATE c SET a = 2 WHERE id = 1;
--> 1 row
SELECT 'follows' AS t, * FROM follows UNION ALL SELECT 'forgets', * FROM forgets ORDER BY 1, 2, 3;
--> (t text, a int4, b int4)
--> follows | 1 | 2
--> follows | 2 | 1
--> follows | 2 | 3
--> forgets | 1 | 2
--> forgets | 2 | 3
--> forgets | NULL | NULL
DELETE FROM c WHERE id IN (2, 3);
--> 2 rows
SELECT 'follows' AS t, * FROM follows UNION ALL SELECT 'forgets', * FROM forgets ORDER BY 1, 2, 3;
--> (t text, a int4, b int4)
--> follows | 2 | 1
--> forgets | 2 | 4
--> forgets | 2 | 4
--> forgets | NULL | NULL
DELETE FROM c1;
ALTER TABLE c DETACH PARTITION c2;
--> ERROR | 23503 | removing partition "c2" violates foreign key constraint "follows_a_b_fkey2"
--> detail: Key (a, b)=(2, 1) is still referenced from table "follows".
--> schema: partitions_referenced
--> table: follows
--> constraint: follows_a_b_fkey2
DROP TABLE c2;
--> ERROR | 2BP01 | cannot drop table c2 because other objects depend on it
--> detail: constraint follows_a_b_fkey on table follows depends on table c2¶constraint forgets_b_a_fkey on table forgets depends on table c2
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER TABLE c DETACH PARTITION c1;
DROP TABLE c1;
DROP TABLE c;
--> ERROR | 2BP01 | cannot drop table c because other objects depend on it
--> detail: constraint follows_a_b_fkey on table follows depends on table c¶constraint forgets_b_a_fkey on table forgets depends on table c
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TABLE c CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to constraint follows_a_b_fkey on table follows¶drop cascades to constraint forgets_b_a_fkey on table forgets

CREATE TABLE bad (k int REFERENCES p (v));
--> ERROR | 42830 | there is no unique constraint matching given keys for referenced table "p"
ALTER TABLE r DROP CONSTRAINT r_k_fkey;
DELETE FROM p WHERE k = 1;
--> 1 row
ALTER TABLE r ADD FOREIGN KEY (k) REFERENCES p NOT VALID;
ALTER TABLE r VALIDATE CONSTRAINT r_k_fkey;
--> ERROR | 23503 | insert or update on table "r" violates foreign key constraint "r_k_fkey"
--> detail: Key (k)=(1) is not present in table "p".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey
DELETE FROM r WHERE k = 1;
--> 1 row
ALTER TABLE r VALIDATE CONSTRAINT r_k_fkey;
SELECT conname, pg_get_constraintdef(oid), confrelid::regclass FROM pg_constraint WHERE conrelid = 'r'::regclass AND conparentid = 0;
--> (conname name, pg_get_constraintdef text, confrelid regclass)
--> r_k_fkey | FOREIGN KEY (k) REFERENCES p(k) | p
CREATE TABLE p3 PARTITION OF p FOR VALUES FROM (20) TO (30);
INSERT INTO p VALUES (25, 'new');
--> 1 row
INSERT INTO r VALUES (25, 25);
--> 1 row
DELETE FROM p3;
--> ERROR | 23503 | update or delete on table "p3" violates foreign key constraint "r_k_fkey3" on table "r"
--> detail: Key (k)=(25) is still referenced from table "r".
--> schema: partitions_referenced
--> table: r
--> constraint: r_k_fkey3

-- Partitioned tables may reference each other, and themselves.
CREATE TABLE tree (k int PRIMARY KEY, parent int REFERENCES tree) PARTITION BY HASH (k);
CREATE TABLE tree0 PARTITION OF tree FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE tree1 PARTITION OF tree FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2), (4, 1);
--> 4 rows
INSERT INTO tree VALUES (5, 6);
--> ERROR | 23503 | insert or update on table "tree1" violates foreign key constraint "tree_parent_fkey"
--> detail: Key (parent)=(6) is not present in table "tree".
--> schema: partitions_referenced
--> table: tree1
--> constraint: tree_parent_fkey
DELETE FROM tree WHERE k = 1;
--> ERROR | 23503 | update or delete on table "tree0" violates foreign key constraint "tree_parent_fkey1" on table "tree"
--> detail: Key (k)=(1) is still referenced from table "tree".
--> schema: partitions_referenced
--> table: tree
--> constraint: tree_parent_fkey1
DELETE FROM tree WHERE k IN (1, 2, 3, 4);
--> 4 rows
SELECT count(*) FROM tree;
--> (count int8)
--> 0

-- Checks at the end of the transaction; partitions of partitions; partitions that reference.
CREATE TABLE d (a int, b int, PRIMARY KEY (a, b)) PARTITION BY LIST (a);
CREATE TABLE d1 PARTITION OF d FOR VALUES IN (1) PARTITION BY LIST (b);
CREATE TABLE d11 PARTITION OF d1 FOR VALUES IN (1);
CREATE TABLE d12 PARTITION OF d1 DEFAULT;
CREATE TABLE e (a int, b int, FOREIGN KEY (a, b) REFERENCES d DEFERRABLE) PARTITION BY RANGE (a);
CREATE TABLE e1 PARTITION OF e FOR VALUES FROM (0) TO (5);
CREATE TABLE e2 (a int, b int);
ALTER TABLE e ATTACH PARTITION e2 FOR VALUES FROM (5) TO (9);
CREATE TABLE d2 PARTITION OF d FOR VALUES IN (2, 6);
INSERT INTO d VALUES (1, 1), (1, 2), (2, 1), (6, 6);
--> 4 rows
INSERT INTO e VALUES (1, 1), (1, 2), (6, 6);
--> 3 rows
INSERT INTO e VALUES (6, 7);
--> ERROR | 23503 | insert or update on table "e2" violates foreign key constraint "e_a_b_fkey"
--> detail: Key (a, b)=(6, 7) is not present in table "d".
--> schema: partitions_referenced
--> table: e2
--> constraint: e_a_b_fkey
INSERT INTO e1 VALUES (1, 3);
--> ERROR | 23503 | insert or update on table "e1" violates foreign key constraint "e_a_b_fkey"
--> detail: Key (a, b)=(1, 3) is not present in table "d".
--> schema: partitions_referenced
--> table: e1
--> constraint: e_a_b_fkey
BEGIN;
SET CONSTRAINTS ALL DEFERRED;
DELETE FROM d WHERE b = 2;
--> 1 row
INSERT INTO e VALUES (2, 5);
--> 1 row
INSERT INTO d VALUES (2, 5);
--> 1 row
COMMIT;
--> ERROR | 23503 | update or delete on table "d12" violates foreign key constraint "e_a_b_fkey3" on table "e"
--> detail: Key (a, b)=(1, 2) is still referenced from table "e".
--> schema: partitions_referenced
--> table: e
--> constraint: e_a_b_fkey3
BEGIN;
SET CONSTRAINTS ALL DEFERRED;
DELETE FROM d WHERE b = 2;
--> 1 row
INSERT INTO d VALUES (1, 2);
--> 1 row
COMMIT;
UPDATE d SET b = 9 WHERE a = 1 AND b = 1;
--> ERROR | 23503 | update or delete on table "d" violates foreign key constraint "e_a_b_fkey" on table "e"
--> detail: Key (a, b)=(1, 1) is still referenced from table "e".
--> schema: partitions_referenced
--> table: e
--> constraint: e_a_b_fkey
UPDATE d SET a = 1, b = 4 WHERE a = 2;
--> 1 row
SELECT * FROM d ORDER BY a, b;
--> (a int4, b int4)
--> 1 | 1
--> 1 | 2
--> 1 | 4
--> 6 | 6
SELECT conname, conrelid::regclass, confrelid::regclass, conparentid <> 0 AS is_part FROM pg_constraint WHERE contype = 'f' AND conrelid::regclass::text LIKE 'e%' ORDER BY conrelid::regclass::text, conname;
--> (conname name, conrelid regclass, confrelid regclass, is_part bool)
--> e_a_b_fkey | e | d | f
--> e_a_b_fkey1 | e | d1 | t
--> e_a_b_fkey2 | e | d11 | t
--> e_a_b_fkey3 | e | d12 | t
--> e_a_b_fkey4 | e | d2 | t
--> e_a_b_fkey | e1 | d | t
--> e_a_b_fkey | e2 | d | t
DROP TABLE e;
DELETE FROM d;
--> 4 rows

-- What is detached keeps its foreign key on both sides.
CREATE TABLE city (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE city_1 PARTITION OF city FOR VALUES FROM (0) TO (10);
CREATE TABLE visit (day int, city int REFERENCES city) PARTITION BY LIST (day);
CREATE TABLE visit_1 PARTITION OF visit FOR VALUES IN (1);
INSERT INTO city VALUES (1), (2);
--> 2 rows
INSERT INTO visit VALUES (1, 1);
--> 1 row
ALTER TABLE visit DETACH PARTITION visit_1;
DO $$ BEGIN DELETE FROM city WHERE id = 1; EXCEPTION WHEN foreign_key_violation THEN RAISE NOTICE 'refused'; END $$;
--> NOTICE | 00000 | refused
DELETE FROM city WHERE id = 2;
--> 1 row
INSERT INTO visit_1 VALUES (1, 2);
--> ERROR | 23503 | insert or update on table "visit_1" violates foreign key constraint "visit_city_fkey"
--> detail: Key (city)=(2) is not present in table "city".
--> schema: partitions_referenced
--> table: visit_1
--> constraint: visit_city_fkey
DROP TABLE visit, visit_1, city;

-- Rows that reference each other move to another partition together.
create table chain (id int primary key, former int references chain on update cascade) partition by range (id);
create table chain_low partition of chain for values from (0) to (100);
create table chain_high partition of chain default;
insert into chain values (1, null), (2, 1), (3, 2);
--> 3 rows
update chain set id = id + 100;
--> 3 rows
select * from chain order by id;
--> (id int4, former int4)
--> 101 | NULL
--> 102 | 101
--> 103 | 102
update chain set id = id - 100, former = 77 where id = 103;
--> ERROR | 23503 | insert or update on table "chain_low" violates foreign key constraint "chain_former_fkey"
--> detail: Key (former)=(77) is not present in table "chain".
--> schema: partitions_referenced
--> table: chain_low
--> constraint: chain_former_fkey
alter table chain detach partition chain_high;
--> ERROR | 23503 | removing partition "chain_high" violates foreign key constraint "chain_former_fkey2"
--> detail: Key (former)=(101) is still referenced from table "chain".
--> schema: partitions_referenced
--> table: chain
--> constraint: chain_former_fkey2

-- A row follows its key once, although another key has had the new value.
create table step (id int primary key) partition by range (id);
create table step_low partition of step for values from (0) to (10);
create table step_high partition of step default;
create table stander (name int, step int references step on update cascade) partition by list (name);
create table stander_all partition of stander default;
insert into step values (2), (3), (4), (10), (11);
--> 5 rows
insert into stander select id, id from step;
--> 5 rows
update step set id = id - 1;
--> 5 rows
select * from stander order by name;
--> (name int4, step int4)
--> 2 | 1
--> 3 | 2
--> 4 | 3
--> 10 | 9
--> 11 | 10
alter table stander add foreign key (step) references step on update cascade;
update step set id = id - 1 where id < 5;
--> 3 rows
select * from stander order by name;
--> (name int4, step int4)
--> 2 | 0
--> 3 | 1
--> 4 | 2
--> 10 | 9
--> 11 | 10
begin;
create table undone (id int primary key);
insert into undone values (1);
--> 1 row
savepoint s;
truncate undone;
rollback to s;
insert into undone values (1);
--> ERROR | 23505 | duplicate key value violates unique constraint "undone_pkey"
--> detail: Key (id)=(1) already exists.
--> schema: partitions_referenced
--> table: undone
--> constraint: undone_pkey
rollback;
