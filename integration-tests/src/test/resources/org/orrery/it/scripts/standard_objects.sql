-- The domains of information_schema, whole rows and constants in a table's expressions, and counts of calls.

select 1::information_schema.cardinal_number, 'a'::information_schema.sql_identifier,
  'YES'::information_schema.yes_or_no, '{a}'::information_schema.character_data[]::text;
--> (cardinal_number int4, sql_identifier name, yes_or_no varchar, text text)
--> 1 | a | YES | {a}
set search_path = standard_objects, information_schema;
select (-1)::information_schema.cardinal_number;
--> ERROR | 23514 | value for domain cardinal_number violates check constraint "cardinal_number_domain_check"
--> schema: information_schema
--> type: cardinal_number
--> constraint: cardinal_number_domain_check
select 'x'::information_schema.yes_or_no;
--> ERROR | 23514 | value for domain yes_or_no violates check constraint "yes_or_no_check"
--> schema: information_schema
--> type: yes_or_no
--> constraint: yes_or_no_check
create table described(n information_schema.sql_identifier primary key, at information_schema.time_stamp, l
  information_schema.cardinal_number[]);
insert into described(n,l) values ('a','{1}') returning n, at is not null, l::text;
--> (n name, ?column? bool, l text)
--> a | t | {1}
create view v as select n::information_schema.character_data, row(l) = row(l) as same from described;
table v;
--> (n varchar, same bool)
--> a | t
select domain_name, data_type, domain_default, collation_name from information_schema.domains where
  domain_schema='information_schema' order by 1;
--> (domain_name name, data_type varchar, domain_default varchar, collation_name name)
--> cardinal_number | integer | NULL | NULL
--> character_data | character varying | NULL | C
--> sql_identifier | name | NULL | C
--> time_stamp | timestamp with time zone | CURRENT_TIMESTAMP(2) | NULL
--> yes_or_no | character varying | NULL | C
select column_name, domain_name, data_type from information_schema.columns where table_name='described' order by 1;
--> (column_name name, domain_name name, data_type varchar)
--> at | time_stamp | timestamp with time zone
--> l | NULL | ARRAY
--> n | sql_identifier | name

create table wr(x int constraint whole check (wr is not null));
create unique index on wr((wr.*)) where wr is not null;
alter table wr rename to wr2;
insert into wr2 values (1);
--> 1 row
insert into wr2 values (null);
--> ERROR | 23514 | new row for relation "wr2" violates check constraint "whole"
--> detail: Failing row contains (null).
--> schema: standard_objects
--> table: wr2
--> constraint: whole
select pg_get_constraintdef(oid) from pg_constraint where conname='whole';
--> (pg_get_constraintdef text)
--> CHECK ((wr2.* IS NOT NULL))

create table k(a int, b int);
insert into k values (1,1),(2,1);
--> 2 rows
create unique index on k(a,(5),(true));
create unique index on k(b,(1));
--> ERROR | 23505 | could not create unique index "k_b_expr_idx"
--> detail: Key (b, (1))=(1, 1) is duplicated.
--> schema: standard_objects
--> table: k
--> constraint: k_b_expr_idx
create statistics st on a,(a) from k;
--> ERROR | 42701 | duplicate column name in statistics definition

create type pr as (x int, y text);
create function f(int) returns int language sql immutable as 'select 1';
create table d(p pr default (1,'a'), a int check (f(a)=1));
create index on d(f(a));
select indexdef from pg_indexes where tablename='d';
--> (indexdef text)
--> CREATE INDEX d_f_idx ON standard_objects.d USING btree (f(a))
select column_default from information_schema.columns where table_name='d' order by 1;
--> (column_default varchar)
--> ROW(1, 'a'::text)
--> NULL
select check_clause from information_schema.check_constraints where constraint_name='d_a_check';
--> (check_clause varchar)
--> ((f(a) = 1))

set default_with_oids=false;
set default_with_oids=true;
--> ERROR | 0A000 | tables declared WITH OIDS are not supported

select count(*) from pg_proc where proretset and prorows<=0;
--> (count int8)
--> 0
select count(*) from pg_operator where oprcode not in (select oid from pg_proc);
--> (count int8)
--> 0
select count(*) from pg_cast where castsource not in (select oid from pg_type);
--> (count int8)
--> 0

create function twice(n int) returns int language plpgsql as
  'begin return case when n > 0 then twice(n - 1) else 1 / (n + 1) end; end';
select twice(1);
--> (twice int4)
--> 1
set track_functions = 'pl';
select twice(2);
--> (twice int4)
--> 1
select twice(-1);
--> ERROR | 22012 | division by zero
--> context: PL/pgSQL function twice(integer) line 1 at RETURN
select pg_stat_force_next_flush();
--> (pg_stat_force_next_flush void)
--> «»
select funcname, calls, total_time >= self_time as whole from pg_stat_user_functions;
--> (funcname name, calls int8, whole bool)
--> twice | 3 | t
select pg_stat_get_function_calls('twice'::regproc), pg_stat_get_function_total_time(0);
--> (pg_stat_get_function_calls int8, pg_stat_get_function_total_time float8)
--> 3 | NULL
select pg_stat_reset_single_function_counters('twice'::regproc);
--> (pg_stat_reset_single_function_counters void)
--> «»
select coalesce(pg_stat_get_function_calls('twice'::regproc), 0);
--> (coalesce int8)
--> 0
select pg_conf_load_time() between pg_postmaster_start_time() - interval '1 minute' and now();
--> (?column? bool)
--> t
