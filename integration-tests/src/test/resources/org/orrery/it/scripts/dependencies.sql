-- Columns that triggers, policies, views, generated columns and bodies of functions need.
create table door (id int primary key, open bool, note text, a int, b int, c int, d int, twice int generated always as (d * 2) stored);
create function watch() returns trigger language plpgsql as $$ begin return new; end $$;
create trigger listed before update of open on door for each row execute function watch();
create trigger tested before update on door for each row when (old.note is distinct from new.note) execute function watch();
create policy some_rows on door using (a > 0);
create view joined as select 1 as one from door x join door y using (b);
create function total() returns bigint language sql begin atomic select sum(c) from door; end;
alter table door drop column open;
--> ERROR | 2BP01 | cannot drop column open of table door because other objects depend on it
--> detail: trigger listed on table door depends on column open of table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door drop column note;
--> ERROR | 2BP01 | cannot drop column note of table door because other objects depend on it
--> detail: trigger tested on table door depends on column note of table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door drop column a;
--> ERROR | 2BP01 | cannot drop column a of table door because other objects depend on it
--> detail: policy some_rows on table door depends on column a of table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door drop column b;
--> ERROR | 2BP01 | cannot drop column b of table door because other objects depend on it
--> detail: view joined depends on column b of table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door drop column c;
--> ERROR | 2BP01 | cannot drop column c of table door because other objects depend on it
--> detail: function total() depends on column c of table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door drop column d;
--> ERROR | 2BP01 | cannot drop column d of table door because other objects depend on it
--> detail: column twice of table door depends on column d of table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door alter column open type text;
--> ERROR | 0A000 | cannot alter type of a column used in a trigger definition
--> detail: trigger listed on table door depends on column "open"
alter table door alter column note type varchar;
--> ERROR | 0A000 | cannot alter type of a column used in a trigger definition
--> detail: trigger tested on table door depends on column "note"
alter table door alter column a type bigint;
--> ERROR | 0A000 | cannot alter type of a column used in a policy definition
--> detail: policy some_rows on table door depends on column "a"
alter table door alter column b type bigint;
--> ERROR | 0A000 | cannot alter type of a column used by a view or rule
--> detail: rule _RETURN on view joined depends on column "b"
alter table door alter column c type bigint;
--> ERROR | 0A000 | cannot alter type of a column used by a function or procedure
--> detail: function total() depends on column "c"
alter table door alter column d type bigint;
--> ERROR | 0A000 | cannot alter type of a column used by a generated column
--> detail: Column "d" is used by generated column "twice".
drop table door;
--> ERROR | 2BP01 | cannot drop table door because other objects depend on it
--> detail: view joined depends on table door¶function total() depends on table door
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop function watch();
--> ERROR | 2BP01 | cannot drop function watch() because other objects depend on it
--> detail: trigger listed on table door depends on function watch()¶trigger tested on table door depends on function watch()
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table door drop column open cascade, drop column a cascade, drop column d cascade;
--> NOTICE | 00000 | drop cascades to trigger listed on table door
--> NOTICE | 00000 | drop cascades to policy some_rows on table door
--> NOTICE | 00000 | drop cascades to column twice of table door
select attname from pg_attribute where attrelid = 'door'::regclass and attnum > 0 and not attisdropped order by attnum;
--> (attname name)
--> id
--> note
--> b
--> c
select tgname from pg_trigger where tgrelid = 'door'::regclass order by 1;
--> (tgname name)
--> tested
drop table door cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view joined¶drop cascades to function total()

-- One alias in two scopes, a join with an alias, and fields of whole rows.
create table l (x int, y int, z int);
create table r (x int, y int, w int);
create view scoped as select t.x from l t where exists (select t.y from r t);
create view aliased as select j.w from (l cross join r as q(p, o)) j;
create view fielded as select (l).z from l;
alter table l drop column y;
alter table r drop column x;
alter table r drop column y;
--> ERROR | 2BP01 | cannot drop column y of table r because other objects depend on it
--> detail: view scoped depends on column y of table r
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table r drop column w;
--> ERROR | 2BP01 | cannot drop column w of table r because other objects depend on it
--> detail: view aliased depends on column w of table r
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table l drop column z;
--> ERROR | 2BP01 | cannot drop column z of table l because other objects depend on it
--> detail: view fielded depends on column z of table l
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table l, r;
--> ERROR | 2BP01 | cannot drop desired object(s) because other objects depend on them
--> detail: view scoped depends on table l¶view aliased depends on table l¶view fielded depends on table l
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table l, r cascade;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to view scoped¶drop cascades to view aliased¶drop cascades to view fielded

-- Bodies that write.
create table log (at int, what text, spare int, other int);
create function note(text) returns void language sql begin atomic insert into log values (1, $1); update log set other = 1; end;
alter table log drop column what;
--> ERROR | 2BP01 | cannot drop column what of table log because other objects depend on it
--> detail: function note(text) depends on column what of table log
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table log drop column other;
--> ERROR | 2BP01 | cannot drop column other of table log because other objects depend on it
--> detail: function note(text) depends on column other of table log
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table log drop column spare;
drop table log cascade;
--> NOTICE | 00000 | drop cascades to function note(text)

-- What needs a function.
create function half(int) returns int language sql immutable return $1 / 2;
create table uses (a int default half(4), b int check (half(b) < 9), g int generated always as (half(a)) stored);
create index uses_half on uses (half(b));
create view halved as select half(a) as h from uses;
create view halved_again as select h from halved;
create domain small as int check (half(value) < 3);
create function quarter(n int default half(8)) returns int language sql return 1;
create table cut (a int) partition by range (half(a));
create statistics uses_statistics on (half(a)), b from uses;
drop function half(int);
--> ERROR | 2BP01 | cannot drop function half(integer) because other objects depend on it
--> detail: default value for column a of table uses depends on function half(integer)¶column g of table uses depends on function half(integer)¶constraint uses_b_check on table uses depends on function half(integer)¶index uses_half depends on function half(integer)¶view halved depends on function half(integer)¶view halved_again depends on view halved¶constraint small_check depends on function half(integer)¶function quarter(integer) depends on function half(integer)¶table cut depends on function half(integer)¶statistics object uses_statistics depends on function half(integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop function half(int) cascade;
--> NOTICE | 00000 | drop cascades to 10 other objects | drop cascades to default value for column a of table uses¶drop cascades to column g of table uses¶drop cascades to constraint uses_b_check on table uses¶drop cascades to index uses_half¶drop cascades to view halved¶drop cascades to view halved_again¶drop cascades to constraint small_check¶drop cascades to function quarter(integer)¶drop cascades to table cut¶drop cascades to statistics object uses_statistics
insert into uses (b) values (100) returning *;
--> (a int4, b int4)
--> NULL | 100
select 100::small;
--> (small int4)
--> 100
drop table uses;

-- What needs a type.
create type mood as enum ('sad', 'glad');
create domain strong as mood;
create type pair as (m mood, n int);
create table people (id int, m mood, ms mood[], s strong, t text check (t::mood is not null));
create index people_m on people (m);
create view moods as select m from people;
create view constant as select 'sad'::mood::text as t;
create function cheer(mood) returns mood language sql return $1;
drop type mood;
--> ERROR | 2BP01 | cannot drop type mood because other objects depend on it
--> detail: column ms of table people depends on type mood[]¶type strong depends on type mood¶column s of table people depends on type strong¶column m of composite type pair depends on type mood¶column m of table people depends on type mood¶view moods depends on column m of table people¶constraint people_t_check on table people depends on type mood¶view constant depends on type mood¶function cheer(mood) depends on type mood
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop type _mood;
--> ERROR | 2BP01 | cannot drop type mood[] because type mood requires it
--> hint: You can drop type mood instead.
drop type people;
--> ERROR | 2BP01 | cannot drop type people because table people requires it
--> hint: You can drop table people instead.
drop type mood cascade;
--> NOTICE | 00000 | drop cascades to 9 other objects | drop cascades to column ms of table people¶drop cascades to type strong¶drop cascades to column s of table people¶drop cascades to column m of composite type pair¶drop cascades to column m of table people¶drop cascades to view moods¶drop cascades to constraint people_t_check on table people¶drop cascades to view constant¶drop cascades to function cheer(mood)
select attname from pg_attribute where attrelid in (select oid from pg_class where relname in ('people', 'pair') and relnamespace = current_schema()::regnamespace) and attnum > 0 and not attisdropped order by 1;
--> (attname name)
--> id
--> n
--> t

-- What needs the type of a table's rows, and sequences.
create function first_of(people) returns int language sql return 1;
drop table people;
--> ERROR | 2BP01 | cannot drop table people because other objects depend on it
--> detail: function first_of(people) depends on type people
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table people cascade;
--> NOTICE | 00000 | drop cascades to function first_of(people)
create table counted (id serial, other int generated always as identity);
create table borrower (id int default nextval('counted_id_seq'));
create view last_id as select currval('counted_id_seq');
drop table counted;
--> ERROR | 2BP01 | cannot drop table counted because other objects depend on it
--> detail: default value for column id of table borrower depends on sequence counted_id_seq¶view last_id depends on sequence counted_id_seq
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop sequence counted_id_seq;
--> ERROR | 2BP01 | cannot drop sequence counted_id_seq because other objects depend on it
--> detail: default value for column id of table counted depends on sequence counted_id_seq¶default value for column id of table borrower depends on sequence counted_id_seq¶view last_id depends on sequence counted_id_seq
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop sequence counted_other_seq;
--> ERROR | 2BP01 | cannot drop sequence counted_other_seq because column other of table counted requires it
--> hint: You can drop column other of table counted instead.
alter table counted drop column id;
--> ERROR | 2BP01 | cannot drop column id of table counted because other objects depend on it
--> detail: default value for column id of table borrower depends on sequence counted_id_seq¶view last_id depends on sequence counted_id_seq
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table counted drop column id cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to default value for column id of table borrower¶drop cascades to view last_id
insert into borrower default values returning id;
--> (id int4)
--> NULL

-- Keys.
create table kinds (id int primary key, code text unique, name text);
create table things (id int references kinds, code text references kinds (code));
create view named as select id, name from kinds group by 1;
create view counts as select id, count(name) from kinds group by id;
create view by_alias as select id, name as label from kinds group by id, label;
drop index kinds_pkey;
--> ERROR | 2BP01 | cannot drop index kinds_pkey because constraint kinds_pkey on table kinds requires it
--> hint: You can drop constraint kinds_pkey on table kinds instead.
alter table kinds drop constraint kinds_pkey;
--> ERROR | 2BP01 | cannot drop constraint kinds_pkey on table kinds because other objects depend on it
--> detail: constraint things_id_fkey on table things depends on index kinds_pkey¶view named depends on constraint kinds_pkey on table kinds
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table kinds drop column code;
--> ERROR | 2BP01 | cannot drop column code of table kinds because other objects depend on it
--> detail: constraint things_code_fkey on table things depends on column code of table kinds
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table kinds;
--> ERROR | 2BP01 | cannot drop table kinds because other objects depend on it
--> detail: constraint things_id_fkey on table things depends on table kinds¶constraint things_code_fkey on table things depends on table kinds¶view named depends on table kinds¶view counts depends on table kinds¶view by_alias depends on table kinds
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table kinds drop constraint kinds_pkey cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to constraint things_id_fkey on table things¶drop cascades to view named
drop table kinds cascade;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to constraint things_code_fkey on table things¶drop cascades to view counts¶drop cascades to view by_alias

-- Partitions and children.
create table whole (id int primary key, v int) partition by range (id);
create table piece partition of whole for values from (0) to (10);
create index whole_v on whole (v);
create table pointer (id int references whole);
create view of_piece as select v from piece;
drop index piece_v_idx;
--> ERROR | 2BP01 | cannot drop index piece_v_idx because index whole_v requires it
--> hint: You can drop index whole_v instead.
drop index piece_pkey;
--> ERROR | 2BP01 | cannot drop index piece_pkey because index whole_pkey requires it
--> hint: You can drop index whole_pkey instead.
drop table piece;
--> ERROR | 2BP01 | cannot drop table piece because other objects depend on it
--> detail: constraint pointer_id_fkey on table pointer depends on table piece¶view of_piece depends on table piece
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table whole;
--> ERROR | 2BP01 | cannot drop table whole because other objects depend on it
--> detail: view of_piece depends on table piece¶constraint pointer_id_fkey on table pointer depends on table whole
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table whole cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view of_piece¶drop cascades to constraint pointer_id_fkey on table pointer
create table mother (a int);
create table daughter () inherits (mother);
create table granddaughter () inherits (daughter);
drop table mother;
--> ERROR | 2BP01 | cannot drop table mother because other objects depend on it
--> detail: table daughter depends on table mother¶table granddaughter depends on table daughter
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table mother, daughter;
--> ERROR | 2BP01 | cannot drop desired object(s) because other objects depend on them
--> detail: table granddaughter depends on table daughter
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop table mother cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to table daughter¶drop cascades to table granddaughter

-- A schema lists its objects as they were made.
create schema dependencies_inner;
create table dependencies_inner.t (id serial primary key);
create function dependencies_inner.f() returns int language sql return 1;
create type dependencies_inner.e as enum ('a');
create view dependencies_inner.v as select * from dependencies_inner.t;
create view outside as select dependencies_inner.f();
create materialized view kept as select id from dependencies_inner.v;
drop schema dependencies_inner;
--> ERROR | 2BP01 | cannot drop schema dependencies_inner because other objects depend on it
--> detail: table dependencies_inner.t depends on schema dependencies_inner¶function dependencies_inner.f() depends on schema dependencies_inner¶view outside depends on function dependencies_inner.f()¶type dependencies_inner.e depends on schema dependencies_inner¶view dependencies_inner.v depends on schema dependencies_inner¶materialized view kept depends on view dependencies_inner.v
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop schema dependencies_inner cascade;
--> NOTICE | 00000 | drop cascades to 6 other objects | drop cascades to table dependencies_inner.t¶drop cascades to function dependencies_inner.f()¶drop cascades to view outside¶drop cascades to type dependencies_inner.e¶drop cascades to view dependencies_inner.v¶drop cascades to materialized view kept

-- pg_depend shows the same edges.
create table shown (id serial primary key, n int check (n > 0), g int generated always as (n + 1) stored);
create index shown_n on shown (n) where id > 0;
create trigger shown_trigger before update of n on shown for each row execute function watch();
create policy shown_policy on shown using (n > 1);
select pg_describe_object(classid, objid, objsubid), pg_describe_object(refclassid, refobjid, refobjsubid), deptype
  from pg_depend where refobjid = 'shown'::regclass and refclassid = 'pg_class'::regclass order by 1, 2, 3;
--> (pg_describe_object text, pg_describe_object text, deptype char)
--> constraint shown_n_check on table shown | column n of table shown | a
--> constraint shown_n_check on table shown | column n of table shown | n
--> constraint shown_pkey on table shown | column id of table shown | a
--> default value for column g of table shown | column g of table shown | i
--> default value for column g of table shown | column n of table shown | n
--> default value for column id of table shown | column id of table shown | a
--> index shown_n | column id of table shown | a
--> index shown_n | column n of table shown | a
--> policy shown_policy on table shown | column n of table shown | n
--> policy shown_policy on table shown | table shown | a
--> sequence shown_id_seq | column id of table shown | a
--> trigger shown_trigger on table shown | column n of table shown | n
--> trigger shown_trigger on table shown | table shown | a
--> type shown | table shown | i

-- Roles.
create role dependencies_owner;
create role dependencies_reader;
create table owned (id serial, n int);
alter table owned owner to dependencies_owner;
grant select (n) on owned to dependencies_reader;
grant select on shown to dependencies_reader;
create policy for_reader on shown to dependencies_reader using (true);
alter default privileges for role dependencies_owner grant select on tables to dependencies_reader;
select pg_describe_object(classid, objid, objsubid), deptype, refobjid::regrole from pg_shdepend
  where refobjid in ('dependencies_owner'::regrole, 'dependencies_reader'::regrole) order by 1, 2;
--> (pg_describe_object text, deptype char, refobjid regrole)
--> column n of table owned | a | dependencies_reader
--> default privileges on new relations belonging to role dependencies_owner | a | dependencies_reader
--> default privileges on new relations belonging to role dependencies_owner | o | dependencies_owner
--> policy for_reader on table shown | r | dependencies_reader
--> sequence owned_id_seq | o | dependencies_owner
--> table owned | o | dependencies_owner
--> table shown | a | dependencies_reader
drop role dependencies_owner;
--> ERROR | 2BP01 | role "dependencies_owner" cannot be dropped because some objects depend on it
--> detail: owner of sequence owned_id_seq¶owner of table owned¶owner of default privileges on new relations belonging to role dependencies_owner
drop role dependencies_reader;
--> ERROR | 2BP01 | role "dependencies_reader" cannot be dropped because some objects depend on it
--> detail: privileges for table shown¶privileges for column n of table owned¶target of policy for_reader on table shown¶privileges for default privileges on new relations belonging to role dependencies_owner
create view over_owned as select n from owned;
drop owned by dependencies_owner;
--> ERROR | 2BP01 | cannot drop desired object(s) because other objects depend on them
--> detail: view over_owned depends on table owned
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop owned by dependencies_reader;
drop owned by dependencies_owner cascade;
--> NOTICE | 00000 | drop cascades to view over_owned
drop role dependencies_owner, dependencies_reader;
