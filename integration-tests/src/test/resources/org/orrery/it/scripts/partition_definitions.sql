-- Partitions.
create table p (a int, b text not null, c int default 5, check (c > 0)) partition by range (a);
create table p1 partition of p (nope not null) for values from (0) to (10);
--> ERROR | 42703 | column "nope" does not exist
create table p1 partition of p (b default 'x', c not null, b not null) for values from (0) to (10);
--> ERROR | 42701 | column "b" specified more than once
create table p1 partition of p (b default 'x', c with options not null, constraint p_c_check check (c > 0)) for values from (0) to (10);
--> NOTICE | 00000 | merging constraint "p_c_check" with inherited definition
create table p2 partition of p (c generated always as identity) for values from (10) to (20);
--> ERROR | 0A000 | identity columns are not supported on partitions
create table p2 partition of p for values from ('x') to (20);
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 49
create table p2 partition of p for values from (null) to (20);
--> ERROR | 42P17 | cannot specify NULL in range bound
create table p2 partition of p for values from (5 + 5) to ('20') partition by list (b);
create table pn partition of p for values from (minvalue) to (-1.5);
create table p21 partition of p2 for values in ('a', '', null);
create table p22 partition of p2 for values in ('b' collate "C");
create table pd partition of p default;
create temp table pt partition of p for values from (50) to (60);
--> ERROR | 42809 | cannot create a temporary relation as partition of permanent relation "p"
create temp table tp (a int) partition by list (a);
create table tp1 partition of tp default;
--> ERROR | 42809 | cannot create a permanent relation as partition of temporary relation "tp"
create table k (a json) partition by range (a);
--> ERROR | 42704 | data type json has no default operator class for access method "btree"
--> hint: You must specify a btree operator class or define a default btree operator class for the data type.
create table k (a point) partition by hash (a);
--> ERROR | 42704 | data type point has no default operator class for access method "hash"
--> hint: You must specify a hash operator class or define a default hash operator class for the data type.
create table k (a int) partition by range (xmin);
--> ERROR | 42P17 | cannot use system column "xmin" in partition key
--> position: 44
create table k (a int) partition by range (a nope_ops);
--> ERROR | 42704 | operator class "nope_ops" does not exist for access method "btree"
create table k (a int) partition by range ((a, a));
--> ERROR | 42601 | syntax error at or near ","
--> position: 46
create table k (a int) partition by list (a) with (fillfactor = 50);
--> ERROR | 22023 | unrecognized parameter "fillfactor"
create table k (a int, exclude (a with =)) partition by list (a);
--> ERROR | 0A000 | exclusion constraints are not supported on partitioned tables
--> position: 24
create table k (a text) partition by range (a collate "C" text_pattern_ops);
create unlogged table k4 (a int) partition by list (a);
alter table p1 add column x int;
--> ERROR | 42809 | cannot add column to a partition
alter table p1 drop column c;
--> ERROR | 42P16 | cannot drop inherited column "c"
alter table p1 alter column c type bigint;
--> ERROR | 42P16 | cannot alter inherited column "c"
alter table p1 rename column c to d;
--> ERROR | 42P16 | cannot rename inherited column "c"
alter table p1 alter column b drop not null;
--> ERROR | 42P16 | column "b" is marked NOT NULL in parent table
alter table only p add column x int;
--> ERROR | 42P16 | column must be added to child tables too
alter table only p drop column c;
--> ERROR | 42P16 | cannot drop column from only the partitioned table when partitions exist
--> hint: Do not specify the ONLY keyword.
alter table only p alter column c set not null;
--> ERROR | 42P16 | constraint must be added to child tables too
--> detail: Column "c" of relation "p2" is not already NOT NULL.
--> hint: Do not specify the ONLY keyword.
alter table only p alter column b drop not null;
--> ERROR | 42P16 | cannot remove constraint from only the partitioned table when partitions exist
--> hint: Do not specify the ONLY keyword.
alter table only p add check (c < 9);
--> ERROR | 42P16 | constraint must be added to child tables too
alter table only p drop constraint p_c_check;
--> ERROR | 42P16 | cannot remove constraint from only the partitioned table when partitions exist
--> hint: Do not specify the ONLY keyword.
alter table p add check (c < 9) no inherit;
--> ERROR | 42P16 | cannot add NO INHERIT constraint to partitioned table "p"
alter table p drop column b;
--> ERROR | 42P16 | cannot drop column "b" because it is part of the partition key of relation "p2"
alter table p alter column b type varchar;
--> ERROR | 42P16 | cannot alter column "b" because it is part of the partition key of relation "p2"
alter table p alter column a type bigint;
--> ERROR | 42P16 | cannot alter column "a" because it is part of the partition key of relation "p"
alter table p1 inherit k;
--> ERROR | 42809 | cannot change inheritance of a partition
alter table p1 no inherit p;
--> ERROR | 42809 | cannot change inheritance of a partition
alter table only p add primary key (a, b);
--> ERROR | 42P16 | constraint must be added to child tables too
--> detail: Column "a" of relation "p1" is not already NOT NULL.
--> hint: Do not specify the ONLY keyword.
alter table p add exclude (a with =);
--> ERROR | 0A000 | exclusion constraints are not supported on partitioned tables
--> position: 19
alter table p set (fillfactor = 50);
--> ERROR | 22023 | unrecognized parameter "fillfactor"
alter table p set unlogged;
alter table p set access method heap;
--> ERROR | 42809 | cannot change access method of a partitioned table
insert into p values (1, 'x', 1), (11, 'a', 2), (99, 'z', 3);
--> 3 rows
alter table p add column s serial;
alter table p add column r float default random() * 0;
alter table p add column g int generated always as (a * 2) stored;
alter table p add column i int generated always as identity;
--> ERROR | 42P16 | cannot recursively add identity column to table that has child tables
alter table p alter column c type numeric using c * 1.5;
select a, c, s, r, g from p order by 1;
--> (a int4, c numeric, s serial, r float8, g int4)
--> 1 | 1.5 | 1 | 0 | 2
--> 11 | 3.0 | 2 | 0 | 22
--> 99 | 4.5 | 3 | 0 | 198
insert into p values (2, 'y') returning s, g;
--> (s serial, g int4)
--> 4 | 4
alter table p alter column s drop default;
alter table p drop column s, drop column r, drop column g;
create table x (b text not null, c numeric, a int, constraint p_c_check check (c > 0));
alter table p attach partition x for values from (90) to (100);
--> ERROR | 23514 | updated partition constraint for default partition "pd" would be violated by some row
--> schema: partition_definitions
--> table: pd
alter table p attach partition x for values in (1);
--> ERROR | 42P16 | invalid bound specification for a range partition
--> position: 45
alter table p attach partition x default;
--> ERROR | 42P17 | partition "x" conflicts with existing default partition "pd"
--> position: 34
alter table p attach partition p for values from (30) to (40);
--> ERROR | 42P07 | circular inheritance not allowed
--> detail: "p" is already a child of "p".
alter table p attach partition nope default;
--> ERROR | 42P01 | relation "nope" does not exist
insert into x values ('q', 1, 45);
--> 1 row
alter table p attach partition x for values from (30) to (40);
--> ERROR | 23514 | partition constraint of relation "x" is violated by some row
--> schema: partition_definitions
--> table: x
alter table p attach partition x for values from (40) to (50);
alter table x attach partition p default;
--> ERROR | 42P17 | table "x" is not partitioned
create view v as select 1;
alter table p attach partition v default;
--> ERROR | 42809 | ALTER action ATTACH PARTITION cannot be performed on relation "v"
--> detail: This operation is not supported for views.
alter table p attach partition tp for values from (60) to (70);
--> ERROR | 42809 | cannot attach a temporary relation as partition of permanent relation "p"
alter table p detach partition v;
--> ERROR | 42P01 | relation "v" is not a partition of relation "p"
alter table p detach partition p21;
--> ERROR | 42P01 | relation "p21" is not a partition of relation "p"
alter table p detach partition x concurrently;
--> ERROR | 55000 | cannot detach partitions concurrently when a default partition exists
alter table p detach partition x finalize;
--> ERROR | 55000 | cannot complete detaching partition "x"
--> detail: There's no pending concurrent detach.
alter table p detach partition pd;
begin;
alter table p detach partition x concurrently;
--> ERROR | 25001 | ALTER TABLE ... DETACH CONCURRENTLY cannot run inside a transaction block
rollback;
alter table p detach partition x concurrently;
select attname, attislocal, attinhcount from pg_attribute where attrelid = 'x'::regclass and attnum > 0 order by 1;
--> (attname name, attislocal bool, attinhcount int4)
--> a | t | 0
--> b | t | 0
--> c | t | 0

-- Partitioned indexes.
create table o (a int, b int) partition by range (a);
create table o1 partition of o for values from (0) to (10);
create table o2 partition of o for values from (10) to (20) partition by list (b);
create table o21 partition of o2 for values in (1);
create index o_a on only o (a);
create index o1_a on o1 (a);
create index o2_a on only o2 (a);
create index o21_a on o21 (a);
create index o1_b on o1 (b);
alter index o_a attach partition o1_b;
--> ERROR | 42P17 | cannot attach index "o1_b" as a partition of index "o_a"
--> detail: The index definitions do not match.
alter index o_a attach partition o21_a;
--> ERROR | 55000 | cannot attach index "o21_a" as a partition of index "o_a"
--> detail: Index "o21_a" is not an index on any partition of table "o".
alter index o1_a attach partition o21_a;
--> ERROR | 42809 | ALTER action ATTACH PARTITION cannot be performed on relation "o1_a"
--> detail: This operation is not supported for indexes.
alter index o_a attach partition o1;
--> ERROR | 42P17 | "o1" is not an index
alter index o attach partition o1_a;
--> ERROR | 42809 | "o" is not an index
alter index o_a attach partition o1_a;
alter index o_a attach partition o2_a;
select indexrelid::regclass::text, indisvalid from pg_index where indrelid::regclass::text like 'o%' order by 1;
--> (indexrelid text, indisvalid bool)
--> o1_a | t
--> o1_b | t
--> o21_a | t
--> o2_a | f
--> o_a | f
alter index o2_a attach partition o21_a;
select indexrelid::regclass::text, indisvalid from pg_index where indrelid::regclass::text like 'o%' order by 1;
--> (indexrelid text, indisvalid bool)
--> o1_a | t
--> o1_b | t
--> o21_a | t
--> o2_a | t
--> o_a | t
create index on o (abs(b), (a + 1)) include (b);
create unique index on o (a);
--> ERROR | 0A000 | unique constraint on partitioned table must include all partitioning columns
--> detail: UNIQUE constraint on table "o2" lacks column "b" which is part of the partition key.
create unique index on o (b, a);
alter table o add unique (a, b);
alter table o add primary key (a, b);
alter table o add primary key using index o_b_a_idx;
--> ERROR | 0A000 | ALTER TABLE / ADD CONSTRAINT USING INDEX is not supported on partitioned tables
drop index concurrently o_a;
--> ERROR | 0A000 | cannot drop partitioned index "o_a" concurrently
alter table o1 drop constraint o1_pkey;
--> ERROR | 42P16 | cannot drop inherited constraint "o1_pkey" of relation "o1"
alter index o_a set (fillfactor = 50);
--> ERROR | 42809 | ALTER action SET cannot be performed on relation "o_a"
--> detail: This operation is not supported for partitioned indexes.
reindex index o_a;
reindex table o;
begin;
reindex table o;
--> ERROR | 25001 | REINDEX TABLE cannot run inside a transaction block
--> context: while reindexing partitioned table "partition_definitions.o"
rollback;
cluster o using o_a;
alter table o cluster on o_a;
--> ERROR | 0A000 | cannot mark index clustered in partitioned table
alter table o set without cluster;
--> ERROR | 0A000 | cannot mark index clustered in partitioned table
create index on o (b);
select c.relname, c.relkind, c.relispartition, c.relhassubclass, i.inhparent::regclass from pg_class c left join pg_inherits i on inhrelid = c.oid where relname like 'o%' and relnamespace = current_schema()::regnamespace order by 1;
--> (relname name, relkind char, relispartition bool, relhassubclass bool, inhparent regclass)
--> o | p | f | t | NULL
--> o1 | r | t | f | o
--> o1_a | i | t | f | o_a
--> o1_a_b_key | i | t | f | o_a_b_key
--> o1_abs_expr_b_idx | i | t | f | o_abs_expr_b_idx
--> o1_b | i | t | f | o_b_idx
--> o1_b_a_idx | i | t | f | o_b_a_idx
--> o1_pkey | i | t | f | o_pkey
--> o2 | p | t | t | o
--> o21 | r | t | f | o2
--> o21_a | i | t | f | o2_a
--> o21_a_b_key | i | t | f | o2_a_b_key
--> o21_abs_expr_b_idx | i | t | f | o2_abs_expr_b_idx
--> o21_b_a_idx | i | t | f | o2_b_a_idx
--> o21_b_idx | i | t | f | o2_b_idx
--> o21_pkey | i | t | f | o2_pkey
--> o2_a | I | t | t | o_a
--> o2_a_b_key | I | t | t | o_a_b_key
--> o2_abs_expr_b_idx | I | t | t | o_abs_expr_b_idx
--> o2_b_a_idx | I | t | t | o_b_a_idx
--> o2_b_idx | I | t | t | o_b_idx
--> o2_pkey | I | t | t | o_pkey
--> o_a | I | f | t | NULL
--> o_a_b_key | I | f | t | NULL
--> o_abs_expr_b_idx | I | f | t | NULL
--> o_b_a_idx | I | f | t | NULL
--> o_b_idx | I | f | t | NULL
--> o_pkey | I | f | t | NULL
select conname, conislocal, coninhcount, connoinherit, conparentid <> 0 from pg_constraint where conname like 'o%' order by 1;
--> (conname name, conislocal bool, coninhcount int4, connoinherit bool, ?column? bool)
--> o1_a_b_key | f | 1 | f | t
--> o1_pkey | f | 1 | f | t
--> o21_a_b_key | f | 1 | f | t
--> o21_pkey | f | 1 | f | t
--> o2_a_b_key | f | 1 | f | t
--> o2_pkey | f | 1 | f | t
--> o_a_b_key | t | 0 | t | f
--> o_pkey | t | 0 | t | f
alter table o detach partition o2;
select conname, conislocal, coninhcount, conparentid <> 0 from pg_constraint where conname like 'o%' order by 1;
--> (conname name, conislocal bool, coninhcount int4, ?column? bool)
--> o1_a_b_key | f | 1 | t
--> o1_pkey | f | 1 | t
--> o21_a_b_key | f | 1 | t
--> o21_pkey | f | 1 | t
--> o2_a_b_key | t | 0 | f
--> o2_pkey | t | 0 | f
--> o_a_b_key | t | 0 | f
--> o_pkey | t | 0 | f
drop index o21_a;
--> ERROR | 2BP01 | cannot drop index o21_a because index o2_a requires it
--> hint: You can drop index o2_a instead.
drop index o2_a;
alter table o attach partition o2 for values from (10) to (20);
select indexname from pg_indexes where tablename like 'o2%' order by 1;
--> (indexname name)
--> o21_a_b_key
--> o21_a_idx
--> o21_abs_expr_b_idx
--> o21_b_a_idx
--> o21_b_idx
--> o21_pkey
--> o2_a_b_key
--> o2_a_idx
--> o2_abs_expr_b_idx
--> o2_b_a_idx
--> o2_b_idx
--> o2_pkey
select * from pg_partition_tree('o_a') order by 1::text, relid::text;
--> (relid regclass, parentrelid regclass, isleaf bool, level int4)
--> o1_a | o_a | t | 1
--> o21_a_idx | o2_a_idx | t | 2
--> o2_a_idx | o_a | f | 1
--> o_a | NULL | f | 0
-- An index is a part of one index only.
create table twice (a int) partition by list (a);
create table twice1 partition of twice for values in (1);
create index twice_whole on twice (a);
create index twice_only on only twice (a);
alter index twice_only attach partition twice1_a_idx;
--> ERROR | 55000 | cannot attach index "twice1_a_idx" as a partition of index "twice_only"
--> detail: Index "twice1_a_idx" is already attached to another index.
alter index twice_whole attach partition twice1_a_idx;
select inhparent::regclass::text from pg_inherits where inhrelid = 'twice1_a_idx'::regclass;
--> (inhparent text)
--> twice_whole
drop table twice;
create table w (a int not null) partition by list (a);
create table w1 partition of w for values in (1);
alter table only w add constraint w_k unique (a);
create unique index w1_i on w1 (a);
alter index w_k attach partition w1_i;
--> ERROR | 42P17 | cannot attach index "w1_i" as a partition of index "w_k"
--> detail: The index "w_k" belongs to a constraint in table "w" but no constraint exists for index "w1_i".
create table w2 (a int not null unique);
alter table w add primary key (a);
alter table w attach partition w2 for values in (2);
select indexname from pg_indexes where tablename like 'w_' order by 1;
--> (indexname name)
--> w1_i
--> w1_pkey
--> w2_a_key
--> w2_pkey

-- Foreign keys and partitions.
create table part (id int primary key) partition by range (id);
create table part_1 partition of part for values from (0) to (100) partition by range (id);
create table part_1a partition of part_1 for values from (0) to (50);
create table part_2 partition of part for values from (100) to (200);
create table used_in (part_id int references part, machine text);
insert into part values (7), (150);
--> 2 rows
insert into used_in values (7, 'press');
--> 1 row
select conname, confrelid::regclass, conislocal, coninhcount, connoinherit from pg_constraint where conrelid = 'used_in'::regclass order by 1;
--> (conname name, confrelid regclass, conislocal bool, coninhcount int4, connoinherit bool)
--> used_in_part_id_fkey | part | t | 0 | t
--> used_in_part_id_fkey1 | part_1 | f | 1 | f
--> used_in_part_id_fkey2 | part_1a | f | 1 | f
--> used_in_part_id_fkey3 | part_2 | f | 1 | f
alter table part detach partition part_1;
--> ERROR | 23503 | removing partition "part_1" violates foreign key constraint "used_in_part_id_fkey1"
--> detail: Key (part_id)=(7) is still referenced from table "used_in".
--> schema: partition_definitions
--> table: used_in
--> constraint: used_in_part_id_fkey1
drop table part_1;
--> ERROR | 2BP01 | cannot drop table part_1 because other objects depend on it
--> detail: constraint used_in_part_id_fkey on table used_in depends on table part_1
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table used_in drop constraint used_in_part_id_fkey1;
--> ERROR | 42P16 | cannot drop inherited constraint "used_in_part_id_fkey1" of relation "used_in"
alter table used_in alter constraint used_in_part_id_fkey deferrable initially deferred;
select condeferred from pg_constraint where conrelid = 'used_in'::regclass;
--> (condeferred bool)
--> t
--> t
--> t
--> t
alter table part detach partition part_2;
select count(*) from pg_constraint where conrelid = 'used_in'::regclass;
--> (count int8)
--> 3
truncate part_1a;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "used_in" references "part_1a".
--> hint: Truncate table "used_in" at the same time, or use TRUNCATE ... CASCADE.
truncate part;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "used_in" references "part".
--> hint: Truncate table "used_in" at the same time, or use TRUNCATE ... CASCADE.
create table owner (id int primary key) partition by range (id);
create table owner_1 partition of owner for values from (0) to (100);
create table pet (kind int, owner_id int references owner) partition by list (kind);
create table pet_1 partition of pet for values in (1);
insert into owner values (1), (2);
--> 2 rows
insert into pet values (1, 1);
--> 1 row
delete from owner where id = 1;
--> ERROR | 23503 | update or delete on table "owner_1" violates foreign key constraint "pet_owner_id_fkey1" on table "pet"
--> detail: Key (id)=(1) is still referenced from table "pet".
--> schema: partition_definitions
--> table: pet
--> constraint: pet_owner_id_fkey1
alter table pet detach partition pet_1;
delete from owner where id = 1;
--> ERROR | 23503 | update or delete on table "owner_1" violates foreign key constraint "pet_1_owner_id_fkey" on table "pet_1"
--> detail: Key (id)=(1) is still referenced from table "pet_1".
--> schema: partition_definitions
--> table: pet_1
--> constraint: pet_1_owner_id_fkey
select conrelid::regclass::text, conname, confrelid::regclass from pg_constraint where conname like 'pet%' order by 1, 2;
--> (conrelid text, conname name, confrelid regclass)
--> pet | pet_owner_id_fkey | owner
--> pet | pet_owner_id_fkey1 | owner_1
--> pet_1 | pet_1_owner_id_fkey | owner_1
--> pet_1 | pet_owner_id_fkey | owner
alter table pet attach partition pet_1 for values in (1);
select conrelid::regclass::text, conname, confrelid::regclass from pg_constraint where conname like 'pet%' order by 1, 2;
--> (conrelid text, conname name, confrelid regclass)
--> pet | pet_owner_id_fkey | owner
--> pet | pet_owner_id_fkey1 | owner_1
--> pet_1 | pet_owner_id_fkey | owner
alter table only pet add foreign key (kind) references owner;
--> ERROR | 42809 | cannot use ONLY for foreign key on partitioned table "pet" referencing relation "owner"
alter table pet add foreign key (kind) references owner not valid;
--> ERROR | 42809 | cannot add NOT VALID foreign key on partitioned table "pet" referencing relation "owner"
--> detail: This feature is not yet supported on partitioned tables.
alter table pet_1 drop constraint pet_owner_id_fkey;
--> ERROR | 42P16 | cannot drop inherited constraint "pet_owner_id_fkey" of relation "pet_1"
alter table pet alter constraint pet_owner_id_fkey deferrable initially deferred;
begin;
insert into pet values (1, 5);
--> 1 row
insert into owner values (5);
--> 1 row
commit;
begin;
set constraints pet_owner_id_fkey immediate;
insert into pet values (1, 6);
--> ERROR | 23503 | insert or update on table "pet_1" violates foreign key constraint "pet_owner_id_fkey"
--> detail: Key (owner_id)=(6) is not present in table "owner".
--> schema: partition_definitions
--> table: pet_1
--> constraint: pet_owner_id_fkey
rollback;
truncate owner_1;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "pet" references "owner_1".
--> hint: Truncate table "pet" at the same time, or use TRUNCATE ... CASCADE.
truncate owner_1 cascade;
--> NOTICE | 00000 | truncate cascades to table "pet"
--> NOTICE | 00000 | truncate cascades to table "pet_1"
select * from pet;
--> (kind int4, owner_id int4)
create table pet_2 (kind int, owner_id int);
insert into pet_2 values (2, 77);
--> 1 row
alter table pet attach partition pet_2 for values in (2);
--> ERROR | 23503 | insert or update on table "pet_2" violates foreign key constraint "pet_owner_id_fkey"
--> detail: Key (owner_id)=(77) is not present in table "owner".
--> schema: partition_definitions
--> table: pet_2
--> constraint: pet_owner_id_fkey
create table tree (id int primary key, up int references tree on delete cascade) partition by range (id);
create table tree1 partition of tree for values from (0) to (10);
create table tree2 partition of tree for values from (10) to (20);
insert into tree values (1, null), (11, 1), (2, 11);
--> 3 rows
insert into tree values (3, 4);
--> ERROR | 23503 | insert or update on table "tree1" violates foreign key constraint "tree_up_fkey"
--> detail: Key (up)=(4) is not present in table "tree".
--> schema: partition_definitions
--> table: tree1
--> constraint: tree_up_fkey
alter table tree detach partition tree2;
--> ERROR | 23503 | removing partition "tree2" violates foreign key constraint "tree_up_fkey2"
--> detail: Key (up)=(11) is still referenced from table "tree".
--> schema: partition_definitions
--> table: tree
--> constraint: tree_up_fkey2
delete from tree where id = 1;
--> 1 row
select * from tree;
--> (id int4, up int4)
alter table tree detach partition tree2;
drop table tree1;
--> ERROR | 2BP01 | cannot drop table tree1 because other objects depend on it
--> detail: constraint tree_up_fkey on table tree depends on table tree1¶constraint tree_up_fkey on table tree2 depends on table tree1
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table tree;
--> ERROR | 2BP01 | cannot drop table tree because other objects depend on it
--> detail: constraint tree_up_fkey on table tree2 depends on table tree
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
create table chair (hall int, no int, who text, constraint one_seat unique (hall, no) deferrable) partition by list (hall);
create table chair_1 partition of chair for values in (1);
insert into chair values (1, 1, 'Ada'), (1, 2, 'Bo');
--> 2 rows
begin;
set constraints one_seat deferred;
update chair set no = 2 where who = 'Ada';
--> 1 row
update chair set no = 1 where who = 'Bo';
--> 1 row
commit;
begin;
set constraints owner_pkey immediate;
set constraints owner_pkey deferred;
--> ERROR | 42809 | constraint "owner_pkey" is not deferrable
rollback;

-- Foreign keys across types.
create type colour as enum ('red', 'green', 'blue');
create table paint (c colour primary key);
create table wall (c colour references paint on update cascade);
insert into paint values ('red'), ('green');
--> 2 rows
insert into wall values ('red');
--> 1 row
delete from paint where c = 'green';
--> 1 row
delete from paint;
--> ERROR | 23503 | update or delete on table "paint" violates foreign key constraint "wall_c_fkey" on table "wall"
--> detail: Key (c)=(red) is still referenced from table "wall".
--> schema: partition_definitions
--> table: wall
--> constraint: wall_c_fkey
update paint set c = 'blue';
--> 1 row
select * from wall;
--> (c colour)
--> blue
create table keys (i int unique, n numeric unique, f float8 unique, t text unique, ch char(3) unique, d date unique, ts timestamp unique, tz timestamptz unique, ar int[] unique, iv interval unique, j jsonb unique, ip inet unique, r int4range unique, nm name unique, f4 float4 unique);
insert into keys values (1, 1.0, 1, 'a', 'a', '2020-01-01', '2020-01-01', '2020-01-01', '{1}', '1 day', '{"a": 1.0}', '1.1.1.1', '[1,2)', 'a', 1);
--> 1 row
create table r1 (x bigint references keys (i) on update cascade);
insert into r1 values (1);
--> 1 row
insert into r1 values (5000000000);
--> ERROR | 23503 | insert or update on table "r1" violates foreign key constraint "r1_x_fkey"
--> detail: Key (x)=(5000000000) is not present in table "keys".
--> schema: partition_definitions
--> table: r1
--> constraint: r1_x_fkey
create table r2 (x numeric references keys (i));
--> ERROR | 42804 | foreign key constraint "r2_x_fkey" cannot be implemented
--> detail: Key columns "x" and "i" are of incompatible types: numeric and integer.
create table r2 (x int references keys (n));
insert into r2 values (1);
--> 1 row
create table r3 (x numeric references keys (n));
insert into r3 values (1.000);
--> 1 row
create table r4 (x int references keys (f), y float4 references keys (f), z float8 references keys (f4));
insert into r4 values (1, 1, 1);
--> 1 row
insert into r4 values (1, 1, 1.00000001);
--> ERROR | 23503 | insert or update on table "r4" violates foreign key constraint "r4_z_fkey"
--> detail: Key (z)=(1.00000001) is not present in table "keys".
--> schema: partition_definitions
--> table: r4
--> constraint: r4_z_fkey
create table r5 (x varchar references keys (t), y char(5) references keys (t), z text references keys (ch), w text references keys (nm), v name references keys (t));
insert into r5 values ('a', 'a', 'a ', 'a', 'a');
--> 1 row
create table r7 (a int[] references keys (ar), b interval references keys (iv), c jsonb references keys (j), d cidr references keys (ip), e int4range references keys (r));
create table r8 (x text references keys (i));
--> ERROR | 42804 | foreign key constraint "r8_x_fkey" cannot be implemented
--> detail: Key columns "x" and "i" are of incompatible types: text and integer.
create table r8 (x bigint[] references keys (ar));
--> ERROR | 42804 | foreign key constraint "r8_x_fkey" cannot be implemented
--> detail: Key columns "x" and "ar" are of incompatible types: bigint[] and integer[].
update keys set n = 2;
--> ERROR | 23503 | update or delete on table "keys" violates foreign key constraint "r2_x_fkey" on table "r2"
--> detail: Key (n)=(1.0) is still referenced from table "r2".
--> schema: partition_definitions
--> table: r2
--> constraint: r2_x_fkey
update keys set n = 1.00;
--> 1 row
update keys set t = 'b';
--> ERROR | 23503 | update or delete on table "keys" violates foreign key constraint "r5_x_fkey" on table "r5"
--> detail: Key (t)=(a) is still referenced from table "r5".
--> schema: partition_definitions
--> table: r5
--> constraint: r5_x_fkey
update keys set f4 = 2;
--> ERROR | 23503 | update or delete on table "keys" violates foreign key constraint "r4_z_fkey" on table "r4"
--> detail: Key (f4)=(1) is still referenced from table "r4".
--> schema: partition_definitions
--> table: r4
--> constraint: r4_z_fkey
update keys set i = 2;
--> 1 row
select * from r1;
--> (x int8)
--> 2
insert into keys (n) values (1.0000);
--> ERROR | 23505 | duplicate key value violates unique constraint "keys_n_key"
--> detail: Key (n)=(1.0000) already exists.
--> schema: partition_definitions
--> table: keys
--> constraint: keys_n_key
create type pair as (a int, b text);
create table pk (p pair primary key);
create table fk (p pair references pk on delete cascade);
insert into pk values ((1, 'a'));
--> 1 row
insert into fk values ((1, 'a'));
--> 1 row
insert into fk values ((2, 'a'));
--> ERROR | 23503 | insert or update on table "fk" violates foreign key constraint "fk_p_fkey"
--> detail: Key (p)=((2,a)) is not present in table "pk".
--> schema: partition_definitions
--> table: fk
--> constraint: fk_p_fkey
delete from pk;
--> 1 row
select * from fk;
--> (p pair)
create domain dom as int;
create table dk (d dom primary key);
create table df (d int references dk, e dom references keys (i));
create table de (t text references paint);
--> ERROR | 42804 | foreign key constraint "de_t_fkey" cannot be implemented
--> detail: Key columns "t" and "c" are of incompatible types: text and colour.
create table e1 (a int references nope);
--> ERROR | 42P01 | relation "nope" does not exist
create table e1 (a int references v);
--> ERROR | 42809 | referenced relation "v" is not a table
create table e1 (a int references keys);
--> ERROR | 42704 | there is no primary key for referenced table "keys"
create table e1 (a int references keys (xmin));
--> ERROR | 0A000 | system columns cannot be used in foreign keys
create table e1 (a int, foreign key (ctid) references dk);
--> ERROR | 0A000 | system columns cannot be used in foreign keys
create table e1 (a int references dk match partial);
--> ERROR | 0A000 | MATCH PARTIAL not yet implemented
--> position: 38
create table e1 (a int references pg_class);
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
create table e1 (a int, foreign key (a, a) references keys (i, i));
--> ERROR | 42830 | foreign key referenced-columns list must not contain duplicates
create materialized view mv as select 1 a;
--> 1 row
create unique index on mv (a);
create table e1 (a int references mv (a));
--> ERROR | 42809 | referenced relation "mv" is not a table
create table two (a int unique deferrable, unique (a));
create table e1 (a int references two (a));
alter table r1 alter column x type text;
--> ERROR | 42804 | foreign key constraint "r1_x_fkey" cannot be implemented
--> detail: Key columns "x" and "i" are of incompatible types: text and integer.
alter table keys alter column i type text;
--> ERROR | 42804 | foreign key constraint "r1_x_fkey" cannot be implemented
--> detail: Key columns "x" and "i" are of incompatible types: bigint and text.
alter table keys alter column i type bigint;
truncate v;
--> ERROR | 42809 | "v" is not a table
truncate mv;
--> ERROR | 42809 | "mv" is not a table
truncate dk;
--> ERROR | 0A000 | cannot truncate a table referenced in a foreign key constraint
--> detail: Table "df" references "dk".
--> hint: Truncate table "df" at the same time, or use TRUNCATE ... CASCADE.
truncate dk, df restart identity;
truncate only p;
--> ERROR | 42809 | cannot truncate only a partitioned table
--> hint: Do not specify the ONLY keyword, or use TRUNCATE ONLY on the partitions directly.
truncate nope;
--> ERROR | 42P01 | relation "nope" does not exist
truncate o_a;
--> ERROR | 42809 | "o_a" is not a table
create temp table pick (id int);
create temp sequence nos;
begin read only;
insert into pick values (1), (2);
--> 2 rows
update pick set id = 3;
--> 2 rows
delete from pick;
--> 2 rows
select nextval('nos');
--> (nextval int8)
--> 1
select setval('nos', 4);
--> (setval int8)
--> 4
truncate pick;
--> ERROR | 25006 | cannot execute TRUNCATE TABLE in a read-only transaction
rollback;
