-- Functions and procedures in SQL: declared, called, changed and dropped.

create function add(a int, b int default 5) returns int language sql as 'select a + b';
select add(1,2), add(3), add(b => 1, a => 2), add(a := 7);
--> (add int4, add int4, add int4, add int4)
--> 3 | 8 | 3 | 12
select add('x');
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 12
select add(1,2,3);
--> ERROR | 42883 | function add(integer, integer, integer) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
create function add(a text, b text) returns text language sql immutable strict as $$ select a || '-' || b $$;
select add('x', 'y'), add(null, 'y') is null;
--> (add text, ?column? bool)
--> x-y | t
create function add(a int, b int) returns int language sql as 'select 1';
--> ERROR | 42723 | function "add" already exists with same argument types
create or replace function add(a int, b int) returns bigint language sql as 'select 1::bigint';
--> ERROR | 42P13 | cannot change return type of existing function
--> hint: Use DROP FUNCTION add(integer,integer) first.
create or replace function add(x int, b int default 5) returns int language sql as 'select 1';
--> ERROR | 42P13 | cannot change name of input parameter "a"
--> hint: Use DROP FUNCTION add(integer,integer) first.
create or replace function add(a int, b int) returns int language sql as 'select 1';
--> ERROR | 42P13 | cannot remove parameter defaults from existing function
--> hint: Use DROP FUNCTION add(integer,integer) first.
create or replace function add(a int, b int default 7) returns int language sql as 'select a * b';
select add(2);
--> (add int4)
--> 14
create function f1() returns int language sql as 'select ''x''::text';
--> ERROR | 42P13 | return type mismatch in function declared to return integer
--> detail: Actual return type is text.
--> context: SQL function "f1"
create function f1() returns int language sql as 'select 1, 2';
--> ERROR | 42P13 | return type mismatch in function declared to return integer
--> detail: Final statement must return exactly one column.
--> context: SQL function "f1"
create function f1() returns int language sql as 'create table zz(a int)';
--> ERROR | 42P13 | return type mismatch in function declared to return integer
--> detail: Function's final statement must be SELECT or INSERT/UPDATE/DELETE RETURNING.
--> context: SQL function "f1"
create function f1() returns int language sql as 'selec 1';
--> ERROR | 42601 | syntax error at or near "selec"
--> position: 51
create function f1() returns int language sql as $$ select nope $$;
--> ERROR | 42703 | column "nope" does not exist
--> position: 60
create function f1() returns int language sql as $$ select * from nope $$;
--> ERROR | 42P01 | relation "nope" does not exist
--> position: 67
create function f1() returns int as 'select 1';
--> ERROR | 42P13 | no language specified
create function f1() returns int language foo as 'select 1';
--> ERROR | 42704 | language "foo" does not exist
create function f1(a int, a int) returns int language sql as 'select 1';
--> ERROR | 42P13 | parameter name "a" used more than once
create function f1(a int default 1, b int) returns int language sql as 'select 1';
--> ERROR | 42P13 | input parameters after one with a default value must also have defaults
create function f1(a nosuchtype) returns int language sql as 'select 1';
--> ERROR | 42704 | type nosuchtype does not exist
create function f1(out a int, out b text) language sql as $$ select 1, 'x' $$;
select f1();
--> (f1 record)
--> (1,x)
select * from f1();
--> (a int4, b text)
--> 1 | x
select (f1()).a, (f1()).b;
--> (a int4, b text)
--> 1 | x
select (f1()).*;
--> (a int4, b text)
--> 1 | x
create function f2(n int) returns setof int language sql as 'select generate_series(1, n)';
select f2(3);
--> (f2 int4)
--> 1
--> 2
--> 3
select * from f2(3);
--> (f2 int4)
--> 1
--> 2
--> 3
select * from f2(2) as g(x);
--> (x int4)
--> 1
--> 2
select * from f2(2) with ordinality;
--> (f2 int4, ordinality int8)
--> 1 | 1
--> 2 | 2
create function f3(n int) returns table(i int, s text) language sql stable as $$ select g, 'n' || g from generate_series(1, n) g $$;
select * from f3(3) where i > 1;
--> (i int4, s text)
--> 2 | n2
--> 3 | n3
select f3(2);
--> (f3 record)
--> (1,n1)
--> (2,n2)
select (f3(2)).*;
--> (i int4, s text)
--> 1 | n1
--> 2 | n2
create table t(id int, v int);
create function ins(a int, b int) returns void language sql as 'insert into t values (a, b)';
select ins(1, 10), ins(2, 20);
--> (ins void, ins void)
--> NULL | NULL
select ins(3, 30) is null;
--> (?column? bool)
--> t
select * from t order by id;
--> (id int4, v int4)
--> 1 | 10
--> 2 | 20
--> 3 | 30
create function upd(a int) returns setof int language sql as 'update t set v = v + 1 where id >= a returning v';
select * from upd(2);
--> (upd int4)
--> 21
--> 31
select sum(v) from t;
--> (sum int8)
--> 62
create function ro(a int) returns int language sql stable as 'insert into t values (a, a) returning id';
select ro(1);
--> ERROR | 0A000 | INSERT is not allowed in a non-volatile function
--> context: SQL function "ro" during startup
create function total() returns bigint language sql stable as 'select sum(v) from t';
select total();
--> (total int8)
--> 62
select id, total() from t where v > 10 order by id;
--> (id int4, total int8)
--> 2 | 62
--> 3 | 62
create function sv(variadic xs int[]) returns int language sql as 'select sum(x)::int from unnest(xs) x';
select sv(1,2,3), sv(variadic array[4,5]);
--> (sv int4, sv int4)
--> 6 | 9
create function poly(a anyelement, b anyelement) returns anyelement language sql as 'select case when a > b then a else b end';
select poly(1, 2), poly('a'::text, 'b'::text);
--> (poly int4, poly text)
--> 2 | b
create function ret(a int) returns int language sql return a * 2;
select ret(4);
--> (ret int4)
--> 8
create function atom(a int) returns int language sql begin atomic select a; select a + 1; end;
select atom(4);
--> (atom int4)
--> 5
select v from t where ret(id) = 4;
--> (v int4)
--> 21
create table d(a int default add(1), b int check (ret(b) > 0), c int generated always as (mult) stored);
--> ERROR | 42703 | column "mult" does not exist
--> position: 91
create function imm(a int) returns int language sql immutable as 'select a * 3';
create table d(a int default add(1), b int check (imm(b) > 0), c int generated always as (imm(b)) stored);
insert into d(b) values (2) returning *;
--> (a int4, b int4, c int4)
--> 7 | 2 | 6
insert into d(b) values (-2);
--> ERROR | 23514 | new row for relation "d" violates check constraint "d_b_check"
--> detail: Failing row contains (7, -2, -6).
--> schema: functions
--> table: d
--> constraint: d_b_check
create index on d (imm(b));
create view vw as select imm(b) as x from d;
select * from vw;
--> (x int4)
--> 6
drop function imm(int);
--> ERROR | 2BP01 | cannot drop function imm(integer) because other objects depend on it
--> detail: column c of table d depends on function imm(integer)¶constraint d_b_check on table d depends on function imm(integer)¶index d_imm_idx depends on function imm(integer)¶view vw depends on function imm(integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop function nosuch(int);
--> ERROR | 42883 | function nosuch(integer) does not exist
drop function nosuch;
--> ERROR | 42883 | could not find a function named "nosuch"
drop function if exists nosuch(int);
--> NOTICE | 00000 | function nosuch(pg_catalog.int4) does not exist, skipping
drop function if exists nosuch;
--> NOTICE | 00000 | function nosuch() does not exist, skipping
drop function add;
--> ERROR | 42725 | function name "add" is not unique
--> hint: Specify the argument list to select the function unambiguously.
drop function add(int);
--> ERROR | 42883 | function add(integer) does not exist
drop function add(int, int);
--> ERROR | 2BP01 | cannot drop function add(integer,integer) because other objects depend on it
--> detail: default value for column a of table d depends on function add(integer,integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop function add(text, text), ret(int);
create procedure pr(a int) language sql as 'insert into t values (a, a)';
call pr(9);
select pr(9);
--> ERROR | 42809 | pr(integer) is a procedure
--> position: 8
--> hint: To call a procedure, use CALL.
call total();
--> ERROR | 42809 | total() is not a procedure
--> position: 6
--> hint: To call a function, use SELECT.
select count(*) from t;
--> (count int8)
--> 4
create procedure po(in a int, out b int) language sql as 'select a + 1';
call po(1, null);
--> (b int4)
--> 2
drop procedure pr;
drop function po(int);
--> ERROR | 42809 | po(integer) is not a function
drop routine po;
alter function total() rename to total2;
alter function total2() immutable cost 7;
select proname, provolatile, procost, proretset, pronargs, prorettype::regtype, proargnames, proargmodes, prokind from pg_proc where pronamespace = 'functions'::regnamespace order by proname, pronargs;
--> (proname name, provolatile char, procost float4, proretset bool, pronargs int2, prorettype regtype, proargnames _text, proargmodes _char, prokind char)
--> add | v | 100 | f | 2 | integer | {a,b} | NULL | f
--> atom | v | 100 | f | 1 | integer | {a} | NULL | f
--> f1 | v | 100 | f | 0 | record | {a,b} | {o,o} | f
--> f2 | v | 100 | t | 1 | integer | {n} | NULL | f
--> f3 | s | 100 | t | 1 | record | {n,i,s} | {i,t,t} | f
--> imm | i | 100 | f | 1 | integer | {a} | NULL | f
--> ins | v | 100 | f | 2 | void | {a,b} | NULL | f
--> poly | v | 100 | f | 2 | anyelement | {a,b} | NULL | f
--> ro | s | 100 | f | 1 | integer | {a} | NULL | f
--> sv | v | 100 | f | 1 | integer | {xs} | {v} | f
--> total2 | i | 7 | f | 0 | bigint | NULL | NULL | f
--> upd | v | 100 | t | 1 | integer | {a} | NULL | f
select pg_get_functiondef('total2'::regproc);
--> (pg_get_functiondef text)
--> «CREATE OR REPLACE FUNCTION functions.total2()¶ RETURNS bigint¶ LANGUAGE sql¶ IMMUTABLE COST 7¶AS $function$select sum(v) from t$function$¶»
select pg_get_functiondef('f3'::regproc);
--> (pg_get_functiondef text)
--> «CREATE OR REPLACE FUNCTION functions.f3(n integer)¶ RETURNS TABLE(i integer, s text)¶ LANGUAGE sql¶ STABLE¶AS $function$ select g, 'n' || g from generate_series(1, n) g $function$¶»
select pg_get_function_arguments(oid), pg_get_function_identity_arguments(oid), pg_get_function_result(oid) from pg_proc where pronamespace = 'functions'::regnamespace order by proname, pronargs;
--> (pg_get_function_arguments text, pg_get_function_identity_arguments text, pg_get_function_result text)
--> a integer, b integer DEFAULT 7 | a integer, b integer | integer
--> a integer | a integer | integer
--> OUT a integer, OUT b text | OUT a integer, OUT b text | record
--> n integer | n integer | SETOF integer
--> n integer | n integer | TABLE(i integer, s text)
--> a integer | a integer | integer
--> a integer, b integer | a integer, b integer | void
--> a anyelement, b anyelement | a anyelement, b anyelement | anyelement
--> a integer | a integer | integer
--> VARIADIC xs integer[] | VARIADIC xs integer[] | integer
--> «» | «» | bigint
--> a integer | a integer | SETOF integer

-- A routine keeps its settings as they were written, and FROM CURRENT as SHOW gives them.
set work_mem = '8MB';
create function with_settings() returns text language sql set work_mem from current set datestyle to sql, dmy set search_path = a, "B c" as $$select current_setting('work_mem') || current_setting('datestyle')$$;
reset work_mem;
select proconfig, with_settings() from pg_proc where proname = 'with_settings';
--> (proconfig _text, with_settings text)
--> {work_mem=8MB,"DateStyle=sql, dmy","search_path=a, \"B c\""} | 8MBSQL, DMY
