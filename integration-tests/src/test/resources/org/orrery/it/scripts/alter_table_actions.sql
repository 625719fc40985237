-- Several actions run in PostgreSQL's order, not as written.
create table m (a int, b text, c int not null default 0);
insert into m values (1, 'x', 1), (2, 'y', 2);
--> 2 rows
alter table m add constraint m_d check (d > 0), add column d int default 1;
alter table m add primary key (e), add column e serial;
alter table m add column a2 int, drop column a2;
--> ERROR | 42703 | column "a2" of relation "m" does not exist
alter table m add column b int, drop column b;
alter table m alter column f set default 5, add column f int;
alter table m alter column g set not null, add column g int default 3;
alter table m add constraint m_d check (d > -1), drop constraint m_d;
alter table m alter column c type bool using c > 1, alter column c drop default, alter column c set default true;
alter table m alter column a type bigint, alter column a type text;
--> ERROR | 0A000 | cannot alter type of column "a" twice
alter table m add column h int, alter column h type bigint;
--> ERROR | 42703 | column "h" of relation "m" does not exist
alter table m add foreign key (f) references m (u), add column u int unique;
alter table m alter column a type text using a || '-' || d, alter column d type text using d + a;
--> ERROR | 42883 | operator does not exist: text > integer
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
select * from m order by 1;
--> (a int4, c bool, d int4, e serial, b int4, f int4, g int4, u int4)
--> 1 | f | 1 | 1 | NULL | NULL | 3 | NULL
--> 2 | t | 1 | 2 | NULL | NULL | 3 | NULL
alter table m alter column f add generated always as identity, alter column f set not null, alter column f drop default;
--> ERROR | 23502 | column "f" of relation "m" contains null values
--> schema: alter_table_actions
--> table: m
--> column: f

-- Columns.
create table c (a int, b text);
insert into c values (1, 'x'), (2, null);
--> 2 rows
alter table c add column xmin int;
--> ERROR | 42701 | column name "xmin" conflicts with a system column name
alter table c add column ctid int;
--> ERROR | 42701 | column name "ctid" conflicts with a system column name
alter table c drop column xmin;
--> ERROR | 0A000 | cannot drop system column "xmin"
alter table c alter column xmin set not null;
--> ERROR | 0A000 | cannot alter system column "xmin"
alter table c alter column ctid type int;
--> ERROR | 0A000 | cannot alter system column "ctid"
alter table c rename column xmin to y;
--> ERROR | 0A000 | cannot rename system column "xmin"
alter table c rename column a to xmin;
--> ERROR | 42701 | column name "xmin" conflicts with a system column name
alter table c alter column xmin set default 1;
--> ERROR | 0A000 | cannot alter system column "xmin"
alter table c add column r float default random();
alter table c add column n int not null;
--> ERROR | 23502 | column "n" of relation "c" contains null values
--> schema: alter_table_actions
--> table: c
--> column: n
alter table c add column i int generated always as identity;
alter table c add column g int generated always as (a * 2) stored not null;
alter table c add column k int default 1 unique;
--> ERROR | 23505 | could not create unique index "c_k_key"
--> detail: Key (k)=(1) is duplicated.
--> schema: alter_table_actions
--> table: c
--> constraint: c_k_key
alter table c add column k int primary key;
--> ERROR | 23502 | column "k" of relation "c" contains null values
--> schema: alter_table_actions
--> table: c
--> column: k
alter table c add column k int check (k > 0) default 0;
--> ERROR | 23514 | check constraint "c_k_check" of relation "c" is violated by some row
--> schema: alter_table_actions
--> table: c
--> constraint: c_k_check
alter table c add column k unknown;
--> ERROR | 42P16 | column "k" has pseudo-type unknown
alter table c add column k record;
--> ERROR | 42P16 | column "k" has pseudo-type record
alter table c add column k int null not null;
--> ERROR | 42601 | conflicting NULL/NOT NULL declarations for column "k" of table "c"
--> position: 37
alter table c add column k int default 1 default 2;
--> ERROR | 42601 | multiple default values specified for column "k" of table "c"
--> position: 42
alter table c add column k serial default 1;
--> ERROR | 42601 | multiple default values specified for column "k" of table "c"
alter table c add column k serial[];
--> ERROR | 0A000 | array of serial is not implemented
--> position: 28
alter table c add column k int default 'x';
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
alter table c add column k int default a;
--> ERROR | 0A000 | cannot use column reference in DEFAULT expression
alter table c add column k int default (select 1);
--> ERROR | 0A000 | cannot use subquery in DEFAULT expression
alter table c add column if not exists a serial primary key check (a > 5);
--> NOTICE | 42701 | column "a" of relation "c" already exists, skipping
alter table c alter column nope set statistics 10;
--> ERROR | 42703 | column "nope" of relation "c" does not exist
alter table c alter column a set statistics -2;
--> ERROR | 22023 | statistics target -2 is too low
alter table c alter column a set statistics 20000;
--> WARNING | 22023 | lowering statistics target to 10000
alter table c alter column 1 set statistics 5;
--> ERROR | 0A000 | cannot refer to non-index column by number
alter table c alter column b set statistics 50;
alter table c alter column a set storage external;
--> ERROR | 0A000 | column data type integer can only have storage PLAIN
alter table c alter column b set storage external;
alter table c alter column b set storage nope;
--> ERROR | 22023 | invalid storage type "nope"
alter table c alter column nope set storage plain;
--> ERROR | 42703 | column "nope" of relation "c" does not exist
alter table c alter column b set compression pglz;
alter table c alter column a set compression pglz;
--> ERROR | 0A000 | column data type integer does not support compression
alter table c alter column b set compression nope;
--> ERROR | 22023 | invalid compression method "nope"
alter table c alter column a set (n_distinct = 5);
alter table c alter column b set (n_distinct_inherited = 2, n_distinct = 1);
alter table c alter column b reset (n_distinct);
select attname, attstattarget, attstorage, attcompression, attoptions from pg_attribute where attrelid = 'c'::regclass and attname in ('a', 'b') order by 1;
--> (attname name, attstattarget int4, attstorage char, attcompression char, attoptions _text)
--> a | 10000 | p | «» | {n_distinct=5}
--> b | 50 | e | p | {n_distinct_inherited=2}
alter table c drop column r;
alter table c add column d1 int default 7;
alter table c alter column a set default 'x';
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
alter table c alter column a set default now();
--> ERROR | 42804 | column "a" is of type integer but default expression is of type timestamp with time zone
--> hint: You will need to rewrite or cast the expression.
alter table c alter column a set default b;
--> ERROR | 0A000 | cannot use column reference in DEFAULT expression
alter table c alter column i drop not null;
--> ERROR | 42601 | column "i" of relation "c" is an identity column
alter table c alter column b set not null;
--> ERROR | 23502 | column "b" of relation "c" contains null values
--> schema: alter_table_actions
--> table: c
--> column: b
alter table c alter column i type text;
--> ERROR | 22023 | identity column type must be smallint, integer, or bigint
alter table c alter column i type bigint;
select seqtypid::regtype, seqmax from pg_sequence where seqrelid = 'c_i_seq'::regclass;
--> (seqtypid regtype, seqmax int8)
--> bigint | 9223372036854775807
alter table c alter column g type text;
alter table c alter column g type bool;
--> ERROR | 42804 | column "g" cannot be cast automatically to type boolean
alter table c alter column g type numeric;
--> ERROR | 42804 | column "g" cannot be cast automatically to type numeric
select a, g from c order by 1;
--> (a int4, g text)
--> 1 | 2
--> 2 | 4
alter table c alter column d1 type bool using d1 > 0;
--> ERROR | 42804 | default for column "d1" cannot be cast automatically to type boolean
alter table c alter column d1 type text;
select pg_get_expr(adbin, adrelid) from pg_attrdef where adrelid = 'c'::regclass order by adnum;
--> (pg_get_expr text)
--> (a * 2)
--> 7
alter table c alter column b type int;
--> ERROR | 42804 | column "b" cannot be cast automatically to type integer
--> hint: You might need to specify "USING b::integer".
alter table c alter column b type int using b;
--> ERROR | 42804 | result of USING clause for column "b" cannot be cast automatically to type integer
--> hint: You might need to add an explicit cast.
alter table c alter column b type int using nope;
--> ERROR | 42703 | column "nope" does not exist
--> position: 45
alter table c alter column b type int using (select 1);
--> ERROR | 0A000 | cannot use subquery in transform expression
--> position: 45
alter table c alter column b type nope;
--> ERROR | 42704 | type "nope" does not exist
alter table c alter column b type varchar(1) using c.b || 'yy';
--> ERROR | 22001 | value too long for type character varying(1)
alter table c alter column a type int using null;
--> ERROR | 0A000 | cannot alter type of a column used by a generated column
--> detail: Column "a" is used by generated column "g".
alter table c alter column i type int using null;
--> ERROR | 23502 | column "i" of relation "c" contains null values
--> schema: alter_table_actions
--> table: c
--> column: i
alter table c alter column b type int using 'x';
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
create table ty (a int primary key, b text check (b <> ''), c int check (c > 0), d int);
create index on ty (b text_pattern_ops);
create index on ty (d) where d > 0;
insert into ty values (1, '1', 1, 1), (2, '2', 2, 2);
--> 2 rows
alter table ty alter column b type int using b::int;
--> ERROR | 42804 | operator class "text_pattern_ops" does not accept data type integer
alter table ty alter column c type text;
--> ERROR | 42883 | operator does not exist: text > integer
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
alter table ty alter column c type numeric using -c;
--> ERROR | 23514 | check constraint "ty_c_check" of relation "ty" is violated by some row
--> schema: alter_table_actions
--> table: ty
--> constraint: ty_c_check
alter table ty alter column a type json using to_json(a);
--> ERROR | 42704 | data type json has no default operator class for access method "btree"
--> hint: You must specify an operator class for the index or define a default operator class for the data type.
alter table ty alter column d type numeric;
alter table ty alter column b type varchar(5);
create domain pos as int check (value > 1);
alter table ty alter column c type pos;
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: alter_table_actions
--> type: pos
--> constraint: pos_check
alter table ty add column p pos default 0;
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: alter_table_actions
--> type: pos
--> constraint: pos_check
alter table ty add column p pos;
alter table ty alter column a type int;
alter table ty alter column a type smallint using a * 20000;
--> ERROR | 22003 | smallint out of range

-- Constraints.
create table k (a int, b int, c text);
insert into k values (1, 1, 'a'), (1, null, 'b');
--> 2 rows
alter table k add primary key (a);
--> ERROR | 23505 | could not create unique index "k_pkey"
--> detail: Key (a)=(1) is duplicated.
--> schema: alter_table_actions
--> table: k
--> constraint: k_pkey
alter table k add primary key (b);
--> ERROR | 23502 | column "b" of relation "k" contains null values
--> schema: alter_table_actions
--> table: k
--> column: b
alter table k add primary key (nope);
--> ERROR | 42703 | column "nope" of relation "k" does not exist
alter table k add unique (nope);
--> ERROR | 42703 | column "nope" named in key does not exist
alter table k add primary key (ctid);
--> ERROR | 0A000 | cannot alter system column "ctid"
alter table k add unique (a, a);
--> ERROR | 42701 | column "a" appears twice in unique constraint
--> position: 19
alter table k add constraint x check (a > 0);
alter table k add constraint x check (a > 0);
--> ERROR | 42710 | constraint "x" for relation "k" already exists
alter table k add constraint x unique (c);
--> ERROR | 42710 | constraint "x" for relation "k" already exists
alter table k add constraint y unique (c);
alter table k add constraint y check (a > 0);
--> ERROR | 42710 | constraint "y" for relation "k" already exists
alter table k add constraint y unique (b);
--> ERROR | 42P07 | relation "y" already exists
alter table k add constraint k unique (b);
--> ERROR | 42P07 | relation "k" already exists
alter table k add constraint y foreign key (c) references k (c);
--> ERROR | 42710 | constraint "y" for relation "k" already exists
alter table k add check (a > 1) not valid;
alter table k validate constraint k_a_check;
--> ERROR | 23514 | check constraint "k_a_check" of relation "k" is violated by some row
--> schema: alter_table_actions
--> table: k
--> constraint: k_a_check
alter table k validate constraint y;
--> ERROR | 42809 | constraint "y" of relation "k" is not a foreign key or check constraint
alter table k add unique (b) not valid;
--> ERROR | 0A000 | UNIQUE constraints cannot be marked NOT VALID
alter table k add check (a);
--> ERROR | 42804 | argument of CHECK must be type boolean, not type integer
alter table k add check (tableoid > 0);
alter table k add check (a > 0) deferrable;
--> ERROR | 0A000 | CHECK constraints cannot be marked DEFERRABLE
alter table k add check (k is not null);
--> ERROR | 23514 | check constraint "k_check" of relation "k" is violated by some row
--> schema: alter_table_actions
--> table: k
--> constraint: k_check
alter table k add check (nope > 0);
--> ERROR | 42703 | column "nope" does not exist
alter table k add check (count(*) > 0);
--> ERROR | 42803 | aggregate functions are not allowed in check constraints
alter table k add unique (b), add unique (b);
alter table k rename constraint x to y;
--> ERROR | 42710 | constraint "y" for relation "k" already exists
alter table k rename constraint y to x;
--> ERROR | 42710 | constraint "x" for relation "k" already exists
alter table k rename constraint y to z;
alter index z rename to x;
--> ERROR | 42710 | constraint "x" for relation "k" already exists
alter index z rename to zz;
alter table k alter constraint x deferrable;
--> ERROR | 42809 | constraint "x" of relation "k" is not a foreign key constraint
create unique index ki on k (c);
alter table k add primary key using index ki deferrable;
alter table k add unique using index k;
--> ERROR | 42809 | "k" is not an index
alter table k drop constraint nope;
--> ERROR | 42704 | constraint "nope" of relation "k" does not exist
alter table k drop constraint if exists nope;
--> NOTICE | 00000 | constraint "nope" of relation "k" does not exist, skipping
alter table k alter column c drop not null;
--> ERROR | 42P16 | column "c" is in a primary key

-- Kinds of relations.
create view v as select a, b from k;
create sequence s;
create materialized view mv as select a from k;
--> 2 rows
create index mvi on mv (a);
create type comp as (a int);
alter table v add column x int;
--> ERROR | 42809 | ALTER action ADD COLUMN cannot be performed on relation "v"
--> detail: This operation is not supported for views.
alter view v alter column a set default 5;
alter table v alter column b set default 6;
alter view v alter column b drop default;
select column_name, column_default from information_schema.columns where table_name = 'v' order by 1;
--> (column_name name, column_default varchar)
--> a | 5
--> b | NULL
alter view k alter column a set default 1;
--> ERROR | 42809 | "k" is not a view
alter view v alter column nope set default 1;
--> ERROR | 42703 | column "nope" of relation "v" does not exist
alter table s add column x int;
--> ERROR | 42809 | ALTER action ADD COLUMN cannot be performed on relation "s"
--> detail: This operation is not supported for sequences.
alter table mvi add column x int;
--> ERROR | 42809 | ALTER action ADD COLUMN cannot be performed on relation "mvi"
--> detail: This operation is not supported for indexes.
alter table comp add column x int;
--> ERROR | 42809 | "comp" is a composite type
--> hint: Use ALTER TYPE instead.
alter table mv add column x int;
--> ERROR | 42809 | ALTER action ADD COLUMN cannot be performed on relation "mv"
--> detail: This operation is not supported for materialized views.
alter materialized view mv alter column a set statistics 5;
alter index k set (fillfactor = 50);
--> ERROR | 42809 | "k" is not an index
alter index v rename to v2;
alter index v2 rename to v;
alter table mvi rename to mvj;
alter table mvj set (fillfactor = 60);
alter view k rename to k2;
--> ERROR | 42809 | "k" is not a view
alter sequence k rename to k2;
--> ERROR | 42809 | "k" is not a sequence
alter materialized view k rename to k2;
--> ERROR | 42809 | "k" is not a materialized view
alter view s rename to s2;
--> ERROR | 42809 | "s" is not a view
alter table comp rename to comp2;
--> ERROR | 42809 | "comp" is a composite type
--> hint: Use ALTER TYPE instead.
alter table k rename to comp;
--> ERROR | 42P07 | relation "comp" already exists
alter table k rename to k;
--> ERROR | 42P07 | relation "k" already exists
alter table s rename to s2;
alter table s2 rename column last_value to x;
--> ERROR | 42809 | cannot rename columns of relation "s2"
--> detail: This operation is not supported for sequences.
alter table mv rename column a to b;
alter view k rename column a to a1;
alter table k rename column a1 to a;
create schema alter_table_other;
alter sequence s2 set schema alter_table_other;
alter table alter_table_other.s2 set schema alter_table_actions;
alter table mvj set schema alter_table_other;
--> ERROR | 42809 | cannot change schema of index "mvj"
--> hint: Change the schema of the table instead.
alter view k set schema alter_table_other;
--> ERROR | 42809 | "k" is not a view
alter table v set schema alter_table_other;
alter table comp set schema alter_table_other;
--> ERROR | 42809 | "comp" is a composite type
--> hint: Use ALTER TYPE instead.
alter table c set schema alter_table_other;
select relname from pg_class where relnamespace = 'alter_table_other'::regnamespace order by 1;
--> (relname name)
--> c
--> c_i_seq
--> v
alter sequence alter_table_other.c_i_seq set schema alter_table_actions;
--> ERROR | 0A000 | cannot move an owned sequence into another schema
--> detail: Sequence "c_i_seq" is linked to table "c".
alter table k set schema nope;
--> ERROR | 3F000 | schema "nope" does not exist
alter table if exists nope add column a int;
--> NOTICE | 00000 | relation "nope" does not exist, skipping
alter table if exists nope.nope rename to x;
--> NOTICE | 00000 | relation "nope" does not exist, skipping
alter table nope.nope add column a int;
--> ERROR | 3F000 | schema "nope" does not exist
alter index if exists nope rename to x;
--> NOTICE | 00000 | relation "nope" does not exist, skipping
alter sequence if exists nope set schema alter_table_other;
--> NOTICE | 00000 | relation "nope" does not exist, skipping
alter view if exists nope alter column a drop default;
--> NOTICE | 00000 | relation "nope" does not exist, skipping
alter materialized view if exists nope set (fillfactor = 10);
--> NOTICE | 00000 | relation "nope" does not exist, skipping
alter table pg_class add column a int;
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
alter table pg_class rename to x;
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
drop table pg_class;
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
truncate pg_class;
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
drop table comp;
--> ERROR | 42809 | "comp" is not a table
--> hint: Use DROP TYPE to remove a type.
drop view mvj;
--> ERROR | 42809 | "mvj" is not a view
--> hint: Use DROP INDEX to remove an index.
drop index k;
--> ERROR | 42809 | "k" is not an index
--> hint: Use DROP TABLE to remove a table.
drop sequence k;
--> ERROR | 42809 | "k" is not a sequence
--> hint: Use DROP TABLE to remove a table.
drop materialized view k;
--> ERROR | 42809 | "k" is not a materialized view
--> hint: Use DROP TABLE to remove a table.
create index ke on k ((a + 1), b);
alter index ke alter column 1 set statistics 100;
alter index ke alter column 2 set statistics 100;
--> ERROR | 0A000 | cannot alter statistics on non-expression column "b" of index "ke"
--> hint: Alter statistics on table column instead.
alter index ke alter column 3 set statistics 100;
--> ERROR | 42703 | column number 3 of relation "ke" does not exist
alter index ke alter column expr set statistics 10;
select attstattarget from pg_attribute where attrelid = 'ke'::regclass order by attnum;
--> (attstattarget int4)
--> 10
--> -1

-- Persistence and storage.
create unlogged table u (id serial primary key, t text);
select relname, relpersistence from pg_class where relname in ('u', 'u_pkey', 'u_id_seq') order by 1;
--> (relname name, relpersistence char)
--> u | u
--> u_id_seq | u
--> u_pkey | u
create table refu (id int references u);
--> ERROR | 42P16 | constraints on permanent tables may reference only permanent tables
create unlogged table refu (id int references u);
alter table refu set logged;
--> ERROR | 42P16 | could not change table "refu" to logged because it references unlogged table "u"
--> schema: alter_table_actions
--> table: refu
--> constraint: refu_id_fkey
alter table u set logged;
alter table refu set logged;
alter table u set unlogged;
--> ERROR | 42P16 | could not change table "u" to unlogged because it references logged table "refu"
--> schema: alter_table_actions
--> table: u
--> constraint: refu_id_fkey
select relname, relpersistence from pg_class where relname in ('u', 'u_pkey', 'u_id_seq') order by 1;
--> (relname name, relpersistence char)
--> u | p
--> u_id_seq | p
--> u_pkey | p
create temp table tt (id int primary key);
create table rt (id int references tt);
--> ERROR | 42P16 | constraints on permanent tables may reference only permanent tables
create temp table rt (id int references u);
--> ERROR | 42P16 | constraints on temporary tables may reference only temporary tables
create unlogged table rt2 (id int references tt);
--> ERROR | 42P16 | constraints on unlogged tables may reference only permanent or unlogged tables
create unlogged sequence us;
alter sequence us set logged;
alter sequence s2 set unlogged;
select relname, relpersistence from pg_class where relname in ('us', 's2') order by 1;
--> (relname name, relpersistence char)
--> s2 | u
--> us | p
create unlogged view uv as select 1;
--> ERROR | 42601 | views cannot be unlogged because they do not have storage
create unlogged materialized view um as select 1;
--> ERROR | 0A000 | materialized views cannot be unlogged
create unlogged table ua as select 1 a;
--> 1 row
select 1 a into unlogged ub;
--> 1 row
select relpersistence from pg_class where relname in ('ua', 'ub');
--> (relpersistence char)
--> u
--> u
alter table ua set logged, set unlogged;
--> ERROR | 0A000 | cannot change persistence setting twice
alter table k set tablespace pg_default;
alter table k set tablespace pg_global;
--> ERROR | 22023 | only shared relations can be placed in pg_global tablespace
alter table k set without oids;
alter table k set access method heap;
alter table k set access method btree;
--> ERROR | 55000 | access method "btree" is not of type TABLE
alter table k set (fillfactor = 5);
--> ERROR | 22023 | value 5 out of bounds for option "fillfactor"
--> detail: Valid values are between "10" and "100".
alter table k set (toast.autovacuum_enabled = off);
alter table k reset (fillfactor = 5);
--> ERROR | 42601 | RESET must not include values for parameters
create table ts (a int) tablespace nope;
--> ERROR | 42704 | tablespace "nope" does not exist
create table ts (a int) using nope;
--> ERROR | 42704 | access method "nope" does not exist
create table ts (a int) tablespace pg_global;
--> ERROR | 22023 | only shared relations can be placed in pg_global tablespace
create index on k (a) tablespace nope;
--> ERROR | 42704 | tablespace "nope" does not exist
create table ts (a int unique using index tablespace nope);
--> ERROR | 42704 | tablespace "nope" does not exist
alter table k cluster on nope;
--> ERROR | 42704 | index "nope" for table "k" does not exist
alter table k cluster on mvj;
--> ERROR | 42809 | "mvj" is not an index for table "k"
alter table k cluster on ke;
alter table k set without cluster;
cluster k;
--> ERROR | 42704 | there is no previously clustered index for table "k"
cluster k using ke;
cluster (verbose false) k;
cluster (nope) k;
--> ERROR | 42601 | unrecognized CLUSTER option "nope"
--> position: 10
cluster mv using mvj;
cluster alter_table_other.v;
--> ERROR | 42809 | "v" is not a table or materialized view
begin;
rollback;
create table cl (a int);
insert into cl values (3), (1), (2);
--> 3 rows
create index cli on cl (a desc);
cluster cl using cli;
select array_agg(a) from cl;
--> (array_agg _int4)
--> {3,2,1}
reindex table k;
reindex (verbose false) index ke;
reindex (nope) table k;
--> ERROR | 42601 | unrecognized REINDEX option "nope"
--> position: 10
reindex table alter_table_other.v;
--> ERROR | 42809 | "v" is not a table or materialized view
reindex index nope;
--> ERROR | 42P01 | relation "nope" does not exist
reindex (concurrently false) table k;
reindex table pg_class;
reindex (tablespace nope) table k;
--> ERROR | 42704 | tablespace "nope" does not exist
reindex schema nope;
--> ERROR | 3F000 | schema "nope" does not exist
begin;
declare cur cursor for select * from k;
rollback;
begin;
declare cur cursor for select * from k;
rollback;
begin;
declare cur cursor for select * from cl;
rollback;
create table dp (id int primary key);
create table dc (id int references dp deferrable initially deferred);
begin;
insert into dc values (1);
--> 1 row
alter table dc add column x int;
--> ERROR | 55006 | cannot ALTER TABLE "dc" because it has pending trigger events
rollback;
begin;
insert into dc values (1);
--> 1 row
truncate dc;
--> ERROR | 55006 | cannot TRUNCATE "dc" because it has pending trigger events
rollback;
begin;
insert into dc values (1);
--> 1 row
drop table dc;
--> ERROR | 55006 | cannot DROP TABLE "dc" because it has pending trigger events
rollback;
begin;
insert into dc values (1);
--> 1 row
create index on dc (id);
--> ERROR | 55006 | cannot CREATE INDEX "dc" because it has pending trigger events
rollback;
drop schema alter_table_other cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to table alter_table_other.c¶drop cascades to view alter_table_other.v

-- The expressions of indexes follow a type that needs no rewrite.
CREATE TABLE widened (k int, s varchar(5));
CREATE UNIQUE INDEX widened_lower ON widened (lower(s));
CREATE INDEX widened_some ON widened (k) WHERE s = 'a';
INSERT INTO widened VALUES (1, 'a');
--> 1 row
ALTER TABLE widened ALTER s TYPE text;
SELECT indexdef FROM pg_indexes WHERE tablename = 'widened' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX widened_some ON alter_table_actions.widened USING btree (k) WHERE (s = 'a'::text)
--> CREATE UNIQUE INDEX widened_lower ON alter_table_actions.widened USING btree (lower(s))
INSERT INTO widened VALUES (2, 'A') ON CONFLICT (lower(s)) DO UPDATE SET k = 3 RETURNING *;
--> (k int4, s text)
--> 3 | a

-- So do the expressions of statistics, or the change is refused.
CREATE STATISTICS widened_joint ON (k + 1), upper(s) FROM widened;
DO $$ BEGIN ALTER TABLE widened ALTER k TYPE text; EXCEPTION WHEN undefined_function THEN RAISE NOTICE '%', SQLERRM; END $$;
--> NOTICE | 00000 | operator does not exist: text + integer
ALTER TABLE widened ALTER k TYPE numeric, ALTER s TYPE varchar;
SELECT pg_get_statisticsobjdef_columns(oid) FROM pg_statistic_ext WHERE stxname = 'widened_joint';
--> (pg_get_statisticsobjdef_columns text)
--> (k + 1::numeric), upper(s::text)
ANALYZE widened;
-- USING reads a column that the same statement drops.
CREATE TABLE folded (a int, b text, c int);
CREATE INDEX ON folded (b);
INSERT INTO folded VALUES (1, '10', 5);
--> 1 row
ALTER TABLE folded DROP b, ALTER a TYPE bigint USING a + b::int, ADD b date;
ALTER TABLE folded ALTER a TYPE text USING a || '/' || folded.c, DROP c;
SELECT * FROM folded;
--> (a text, b date)
--> 11/5 | NULL
