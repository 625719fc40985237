-- The values of a bound are constants of the key's type.
create table pl(a int) partition by list(a);
create table plx partition of pl for values in (a);
--> ERROR | 0A000 | cannot use column reference in partition bound expression
--> position: 49
create table plx partition of pl for values in (sum(1));
--> ERROR | 42803 | aggregate functions are not allowed in partition bound
--> position: 49
create table plx partition of pl for values in ((select 1));
--> ERROR | 0A000 | cannot use subquery in partition bound
--> position: 49
create table plx partition of pl for values in (generate_series(1,2));
--> ERROR | 0A000 | set-returning functions are not allowed in partition bound
--> position: 49
create table plx partition of pl for values in (true);
--> ERROR | 42804 | specified value cannot be cast to type integer for column "a"
--> position: 49
create table plx partition of pl for values in (sum(1) over ());
--> ERROR | 42P20 | window functions are not allowed in partition bound
--> position: 49
create table plx partition of pl for values in ('x');
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 49
create table plx partition of pl for values in ('5' collate "C", 1+1, 2.6, null);
select pg_get_expr(relpartbound, oid) from pg_class where oid='plx'::regclass;
--> (pg_get_expr text)
--> FOR VALUES IN (5, 2, 3, NULL)
create domain dp as int check (value>0);
create table pd(a dp) partition by list(a);
create table pd1 partition of pd for values in (-1);
--> ERROR | 23514 | value for domain dp violates check constraint "dp_check"
--> schema: table_clauses
--> type: dp
--> constraint: dp_check
create table pd2 partition of pd for values in (1);
insert into pd values (1);
--> 1 row
create table pv(a varchar(2), b text) partition by list(a);
create table pv1 partition of pv for values in ('abc');
--> ERROR | 22001 | value too long for type character varying(2)
create table pv1 partition of pv (b collate "C") for values in ('ab');
create table pw(a int) partition by range((row(a,1)));
--> ERROR | 42P16 | partition key column 1 has pseudo-type record
create table pw(a int) partition by range(a) tablespace pg_default;
--> ERROR | 0A000 | cannot specify default tablespace for partitioned relations

-- USING is one value for each row.
create temp table a(x int, y text);
insert into a values (1,'2');
--> 1 row
alter table a alter x type text using x::text||(select 1);
--> ERROR | 0A000 | cannot use subquery in transform expression
--> position: 48
alter table a alter x type int using sum(x);
--> ERROR | 42803 | aggregate functions are not allowed in transform expressions
--> position: 38
alter table a alter x type int using generate_series(1,2);
--> ERROR | 0A000 | set-returning functions are not allowed in transform expressions
--> position: 38
alter table a alter x type int using rank() over ();
--> ERROR | 42P20 | window functions are not allowed in transform expressions
--> position: 38
alter table a alter x type int using nope;
--> ERROR | 42703 | column "nope" does not exist
--> position: 38
alter table a alter x type int using a.y::int + x;
alter table a alter y type date using '2020-01-01';
alter table a alter y type int using null;
select * from a;
--> (x int4, y int4)
--> 3 | NULL
drop table a;

-- CREATE TABLE AS takes a prepared query.
prepare numbers(int) as select g, $1 as top from generate_series(1,$1) g;
create table made(n) as execute numbers(2);
--> 2 rows
select * from made order by n;
--> (n int4, top int4)
--> 1 | 2
--> 2 | 2
create table if not exists made as execute numbers(2);
--> NOTICE | 42P07 | relation "made" already exists, skipping
select * from unfilled;
--> ERROR | 42P01 | relation "unfilled" does not exist
--> position: 15
create table wrong as execute numbers;
--> ERROR | 42601 | wrong number of parameters for prepared statement "numbers"
--> detail: Expected 1 parameters but got 0.
prepare inferred as select $1 + 1 as x;
create table made2 as execute inferred(2);
--> 1 row
select * from made2;
--> (x int4)
--> 3
prepare emptying as delete from made;
create table wrong as execute emptying;
--> ERROR | 42809 | prepared statement is not a SELECT
deallocate all;

-- An exclusion constraint shows all its clauses, and TOAST's parameters are checked.
create table ex(a text, b int, exclude (a collate "C" desc with =) include (b) with (fillfactor=50) deferrable);
select pg_get_constraintdef(oid) from pg_constraint where conrelid='ex'::regclass;
--> (pg_get_constraintdef text)
--> EXCLUDE USING btree (a COLLATE "C" DESC WITH =) INCLUDE (b) WITH (fillfactor='50') DEFERRABLE
create table small(a int) with (toast.fillfactor=30);
--> ERROR | 22023 | unrecognized parameter "fillfactor"
create table big(a text) with (toast.fillfactor=30);
--> ERROR | 22023 | unrecognized parameter "fillfactor"
create table big(a text) with (toast.autovacuum_enabled=x);
--> ERROR | 22023 | invalid value for boolean option "autovacuum_enabled": x
create table big(a text) with (toast.autovacuum_enabled=off);

-- A change that reaches a child needs the child's owner, and no pending checks there.
create role table_clauses_owner;
grant usage on schema table_clauses to table_clauses_owner;
create table t(a int, b int);
create table ch() inherits (t);
alter table t owner to table_clauses_owner;
set role table_clauses_owner;
alter table t add z int;
--> ERROR | 42501 | must be owner of table ch
alter table t rename b to bb;
--> ERROR | 42501 | must be owner of table ch
alter table t add check (a>0);
--> ERROR | 42501 | must be owner of table ch
alter table t drop b;
--> ERROR | 42501 | must be owner of table ch
alter table t alter b type bigint;
--> ERROR | 42501 | must be owner of table ch
alter table only t alter b set default 1;
reset role;
drop owned by table_clauses_owner cascade;
--> NOTICE | 00000 | drop cascades to table ch
drop role table_clauses_owner;
create table sr(id int primary key, p int references sr deferrable initially deferred) partition by range(id);
create table sr1 partition of sr default;
begin;
insert into sr values (3,4);
--> 1 row
alter table sr add z int;
--> ERROR | 55006 | cannot ALTER TABLE "sr1" because it has pending trigger events
rollback;
