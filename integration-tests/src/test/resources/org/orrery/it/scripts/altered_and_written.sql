-- A transaction that changes a table's columns or keys, writes to it and is rolled back leaves nothing behind.

CREATE TABLE t (id int, v int, e int DEFAULT 5);
INSERT INTO t SELECT n, n FROM generate_series(1, 4) AS n;
--> 4 rows
BEGIN;
ALTER TABLE t DROP COLUMN e;
UPDATE t SET v = v + 1 WHERE id = 1;
--> 1 row
DELETE FROM t WHERE id = 2;
--> 1 row
INSERT INTO t VALUES (9, 9);
--> 1 row
SELECT * FROM t ORDER BY id;
--> (id int4, v int4)
--> 1 | 2
--> 3 | 3
--> 4 | 4
--> 9 | 9
ROLLBACK;
SELECT * FROM t ORDER BY id;
--> (id int4, v int4, e int4)
--> 1 | 1 | 5
--> 2 | 2 | 5
--> 3 | 3 | 5
--> 4 | 4 | 5
INSERT INTO t VALUES (5, 5, 50);
--> 1 row

BEGIN;
ALTER TABLE t ADD COLUMN a int DEFAULT 1;
UPDATE t SET a = 2 WHERE id = 1;
--> 1 row
ROLLBACK;
ALTER TABLE t ADD COLUMN b text DEFAULT 'old';
INSERT INTO t VALUES (6, 6, 60, 'new');
--> 1 row
UPDATE t SET b = 'changed' WHERE id = 2;
--> 1 row
SELECT * FROM t ORDER BY id;
--> (id int4, v int4, e int4, b text)
--> 1 | 1 | 5 | old
--> 2 | 2 | 5 | changed
--> 3 | 3 | 5 | old
--> 4 | 4 | 5 | old
--> 5 | 5 | 50 | old
--> 6 | 6 | 60 | new

BEGIN;
CREATE UNIQUE INDEX one ON t (v);
INSERT INTO t VALUES (7, 7, 70, 'seven');
--> 1 row
INSERT INTO t VALUES (8, 7, 70, 'again') ON CONFLICT (v) DO UPDATE SET id = 8;
--> 1 row
SELECT id FROM t WHERE v = 7;
--> (id int4)
--> 8
ROLLBACK;
INSERT INTO t VALUES (7, 6, 70, 'seven');
--> 1 row

-- Parts of a transaction as well.
BEGIN;
ALTER TABLE t RENAME COLUMN b TO c;
ALTER TABLE t ADD COLUMN d int DEFAULT 3;
INSERT INTO t VALUES (10, 10, 10, 'ten', 10);
--> 1 row
SAVEPOINT s;
ALTER TABLE t DROP COLUMN e;
UPDATE t SET d = 4 WHERE id < 3;
--> 2 rows
SELECT * FROM t ORDER BY id;
--> (id int4, v int4, c text, d int4)
--> 1 | 1 | old | 4
--> 2 | 2 | changed | 4
--> 3 | 3 | old | 3
--> 4 | 4 | old | 3
--> 5 | 5 | old | 3
--> 6 | 6 | new | 3
--> 7 | 6 | seven | 3
--> 10 | 10 | ten | 10
ROLLBACK TO s;
INSERT INTO t VALUES (11, 11, 11, 'eleven', 11);
--> 1 row
SELECT * FROM t ORDER BY id;
--> (id int4, v int4, e int4, c text, d int4)
--> 1 | 1 | 5 | old | 3
--> 2 | 2 | 5 | changed | 3
--> 3 | 3 | 5 | old | 3
--> 4 | 4 | 5 | old | 3
--> 5 | 5 | 50 | old | 3
--> 6 | 6 | 60 | new | 3
--> 7 | 6 | 70 | seven | 3
--> 10 | 10 | 10 | ten | 10
--> 11 | 11 | 11 | eleven | 11
COMMIT;
SELECT * FROM t ORDER BY id;
--> (id int4, v int4, e int4, c text, d int4)
--> 1 | 1 | 5 | old | 3
--> 2 | 2 | 5 | changed | 3
--> 3 | 3 | 5 | old | 3
--> 4 | 4 | 5 | old | 3
--> 5 | 5 | 50 | old | 3
--> 6 | 6 | 60 | new | 3
--> 7 | 6 | 70 | seven | 3
--> 10 | 10 | 10 | ten | 10
--> 11 | 11 | 11 | eleven | 11

BEGIN;
CREATE TABLE fresh (id int, gone int);
INSERT INTO fresh VALUES (1, 1);
--> 1 row
SAVEPOINT s;
ALTER TABLE fresh DROP COLUMN gone;
INSERT INTO fresh VALUES (2);
--> 1 row
ROLLBACK TO s;
INSERT INTO fresh VALUES (3, 3);
--> 1 row
COMMIT;
SELECT * FROM fresh ORDER BY id;
--> (id int4, gone int4)
--> 1 | 1
--> 3 | 3

-- Partitions follow their table.
CREATE TABLE whole (id int, v int, e int DEFAULT 5) PARTITION BY RANGE (id);
CREATE TABLE low PARTITION OF whole FOR VALUES FROM (0) TO (10);
CREATE TABLE high PARTITION OF whole DEFAULT;
INSERT INTO whole VALUES (1, 1), (20, 20);
--> 2 rows
BEGIN;
ALTER TABLE whole DROP COLUMN e;
UPDATE whole SET v = 0;
--> 2 rows
INSERT INTO whole VALUES (2, 2);
--> 1 row
ROLLBACK;
SELECT tableoid::regclass, * FROM whole ORDER BY id;
--> (tableoid regclass, id int4, v int4, e int4)
--> low | 1 | 1 | 5
--> high | 20 | 20 | 5

-- Errors show values of keys that are not committed yet.
BEGIN;
CREATE TABLE fresh (a int, b text);
--> ERROR | 42P07 | relation "fresh" already exists
CREATE UNIQUE INDEX fresh_key ON fresh (a, b);
--> ERROR | 25P02 | current transaction is aborted, commands ignored until end of transaction block
INSERT INTO fresh VALUES (1, 'x');
--> ERROR | 25P02 | current transaction is aborted, commands ignored until end of transaction block
SAVEPOINT s;
--> ERROR | 25P02 | current transaction is aborted, commands ignored until end of transaction block
INSERT INTO fresh VALUES (1, 'x');
--> ERROR | 25P02 | current transaction is aborted, commands ignored until end of transaction block
ROLLBACK TO s;
--> ERROR | 3B001 | savepoint "s" does not exist
ALTER TABLE fresh ADD day date DEFAULT '2026-01-01', ADD UNIQUE (day);
--> ERROR | 25P02 | current transaction is aborted, commands ignored until end of transaction block
INSERT INTO fresh VALUES (2, 'y');
--> ERROR | 25P02 | current transaction is aborted, commands ignored until end of transaction block
ROLLBACK;

-- A foreign key looks into a table whose changed columns are rolled back.
create table maker (id int primary key, name text);
create table made (maker int references maker on delete cascade, note text);
create table held (maker int references maker, note text);
insert into maker values (1, 'a'), (2, 'b');
--> 2 rows
begin;
alter table maker drop name;
insert into made values (1);
--> 1 row
rollback;
begin;
alter table maker add size int default 3;
insert into made values (1);
--> 1 row
insert into made values (3);
--> ERROR | 23503 | insert or update on table "made" violates foreign key constraint "made_maker_fkey"
--> detail: Key (maker)=(3) is not present in table "maker".
--> schema: altered_and_written
--> table: made
--> constraint: made_maker_fkey
rollback;
insert into maker values (3, 'c');
--> 1 row
alter table maker add size text default 'x';
select * from maker order by id;
--> (id int4, name text, size text)
--> 1 | a | x
--> 2 | b | x
--> 3 | c | x
begin;
create table new_maker (id int primary key, name text);
create table new_made (maker int references new_maker);
insert into new_maker values (1, 'a');
--> 1 row
savepoint s;
alter table new_maker drop name;
insert into new_made values (1);
--> 1 row
rollback to s;
commit;
select * from new_maker;
--> (id int4, name text)
--> 1 | a

-- Its actions find the rows of a table that the transaction has altered.
insert into made values (1, 'goes'), (2, 'stays');
--> 2 rows
insert into held values (2, 'holds');
--> 1 row
begin;
alter table made add more int;
delete from maker where id = 1;
--> 1 row
commit;
select * from made;
--> (maker int4, note text, more int4)
--> 2 | stays | NULL
begin;
alter table held drop note;
delete from maker where id = 2;
--> ERROR | 23503 | update or delete on table "maker" violates foreign key constraint "held_maker_fkey" on table "held"
--> detail: Key (id)=(2) is still referenced from table "held".
--> schema: altered_and_written
--> table: held
--> constraint: held_maker_fkey
rollback;

-- A cursor and a ctid find their rows in a table that the transaction has altered.
create table walked (id int, note text);
insert into walked values (1, 'a'), (2, 'b');
--> 2 rows
begin;
alter table walked drop note;
declare walk cursor for select * from walked where id = 2;
fetch walk;
--> (id int4)
--> 2
update walked set id = 3 where current of walk;
--> 1 row
select * from walked order by id;
--> (id int4)
--> 1
--> 3
rollback;
do $$ declare r record; begin alter table walked add twice int; for r in select ctid, id from walked loop update walked set twice = 2 * r.id where ctid = r.ctid; end loop; end $$;
select * from walked order by id;
--> (id int4, note text, twice int4)
--> 1 | a | 2
--> 2 | b | 4
create table crowded (r int4range);
insert into crowded values ('[1,5)'), ('[2,3)');
--> 2 rows
begin;
alter table crowded add n int;
alter table crowded add exclude using gist (r with &&);
--> ERROR | 23P01 | could not create exclusion constraint "crowded_r_excl"
--> detail: Key (r)=([1,5)) conflicts with key (r)=([2,3)).
--> schema: altered_and_written
--> table: crowded
--> constraint: crowded_r_excl
rollback;
alter table crowded add n int default 1, add exclude using gist (r with &&);
--> ERROR | 23P01 | could not create exclusion constraint "crowded_r_excl"
--> detail: Key (r)=([1,5)) conflicts with key (r)=([2,3)).
--> schema: altered_and_written
--> table: crowded
--> constraint: crowded_r_excl
-- Keys compare as the referenced type also in the transaction that makes their table.
begin;
create table fresh_key (code char(4) primary key, share float4 unique);
insert into fresh_key values ('x', 0.1), ('y', 0.2);
--> 2 rows
create table fresh_use (code text references fresh_key, share numeric references fresh_key (share));
insert into fresh_use values ('x ', 0.1);
--> 1 row
insert into fresh_use values ('x ', 0.1), ('y  ', 0.2);
--> 2 rows
insert into fresh_use values ('x', 0.3);
--> ERROR | 23503 | insert or update on table "fresh_use" violates foreign key constraint "fresh_use_share_fkey"
--> detail: Key (share)=(0.3) is not present in table "fresh_key".
--> schema: altered_and_written
--> table: fresh_use
--> constraint: fresh_use_share_fkey
rollback;

-- A savepoint brings back a column of rows that the transaction has made or rewritten.
begin;
create table selected as select 1 as a, 2 as b;
--> 1 row
savepoint s;
alter table selected drop b;
update selected set a = 3;
--> 1 row
rollback to s;
commit;
create table retyped (a int, b int);
insert into retyped values (1, 2);
--> 1 row
begin;
alter table retyped alter a type bigint;
savepoint s;
alter table retyped drop b;
update retyped set a = 3;
--> 1 row
rollback to s;
commit;
-- It also brings back a column or a key that was added before it and dropped after it.
create table wavering (a int primary key);
create table leaning (a int references wavering);
insert into wavering values (1), (2);
--> 2 rows
begin;
alter table wavering add b int unique;
savepoint s;
alter table wavering drop b;
update wavering set a = 3 where a = 2;
--> 1 row
rollback to s;
alter table wavering drop b;
insert into leaning values (1);
--> 1 row
rollback to s;
commit;
insert into wavering values (4, 5);
--> 1 row
insert into wavering values (6, 5);
--> ERROR | 23505 | duplicate key value violates unique constraint "wavering_b_key"
--> detail: Key (b)=(5) already exists.
--> schema: altered_and_written
--> table: wavering
--> constraint: wavering_b_key
checkpoint;
select * from selected, retyped;
--> (a int4, b int4, a int8, b int4)
--> 1 | 2 | 1 | 2
select * from wavering order by a;
--> (a int4, b int4)
--> 1 | NULL
--> 2 | NULL
--> 4 | 5

-- A concurrent refresh leaves no key behind that is rolled back.
create materialized view kept as select * from retyped;
--> 1 row
create unique index on kept (a);
begin;
create unique index on kept (b);
refresh materialized view concurrently kept;
rollback;
insert into retyped values (2, 2);
--> 1 row
refresh materialized view concurrently kept;
select * from kept order by a;
--> (a int8, b int4)
--> 1 | 2
--> 2 | 2

-- A stable function sees the rows of an altered table that was first written after its caller began.
create function add_retyped() returns int language sql as 'insert into retyped values (9, 9) returning 1';
create function count_retyped() returns bigint stable language plpgsql as 'begin return (select count(*) from retyped); end';
begin;
alter table retyped add c int;
select add_retyped(), count_retyped();
--> (add_retyped int4, count_retyped int8)
--> 1 | 2
select count_retyped();
--> (count_retyped int8)
--> 3
rollback;
begin;
alter table retyped add c int;
declare counting cursor for select count_retyped();
delete from retyped;
--> 2 rows
fetch counting;
--> (count_retyped int8)
--> 2
rollback;

-- An error names a key as it is called now.
alter index wavering_pkey rename to wavering_key;
insert into wavering values (1);
--> ERROR | 23505 | duplicate key value violates unique constraint "wavering_key"
--> detail: Key (a)=(1) already exists.
--> schema: altered_and_written
--> table: wavering
--> constraint: wavering_key
