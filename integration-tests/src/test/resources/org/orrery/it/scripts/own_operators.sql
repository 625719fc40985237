-- Operators that users make: what CREATE OPERATOR takes.
create function near(a int, b int) returns bool language sql immutable as 'select abs(a - b) <= 2';
create function opposite(a int) returns int language sql immutable as 'select -a';
create operator ~= (leftarg = int, rightarg = int, function = near, commutator = ~=, restrict = eqsel, join = eqjoinsel, hashes, merges);
create operator ~= (leftarg = int, rightarg = int, function = near);
--> ERROR | 42723 | operator ~= already exists
create operator !# (rightarg = int, function = opposite);
create operator !# (leftarg = int, function = opposite);
--> ERROR | 42P13 | operator right argument type must be specified
--> detail: Postfix operators are not supported.
create operator ~== (leftarg = int, rightarg = int);
--> ERROR | 42P13 | operator function must be specified
create operator ~== (function = near);
--> ERROR | 42P13 | operator argument types must be specified
create operator ~== (leftarg = int, rightarg = text, function = near);
--> ERROR | 42883 | function near(integer, text) does not exist
create operator ~== (leftarg = int, rightarg = int, function = nothing);
--> ERROR | 42883 | function nothing(integer, integer) does not exist
create operator ~== (leftarg = setof int, rightarg = int, function = near);
--> ERROR | 42P13 | SETOF type not allowed for operator argument
create operator !## (rightarg = int, function = opposite, commutator = !##);
--> ERROR | 42P13 | only binary operators can have commutators
create operator ~== (leftarg = int, rightarg = int, function = near, colour = 1);
--> WARNING | 42601 | operator attribute "colour" not recognized
-- Calls, with and without the schema.
select 5 ~= 7, !# 3, 5 operator(own_operators.~=) 8, null ~= 1;
--> (?column? bool, ?column? int4, ?column? bool, ?column? bool)
--> t | -3 | f | NULL
select x from generate_series(1, 9) x where x ~= 4 order by x;
--> (x int4)
--> 2
--> 3
--> 4
--> 5
--> 6
select 5 ~= 'a'::text;
--> ERROR | 42883 | operator does not exist: integer ~= text
--> position: 10
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
-- The catalog, and names of operators.
select oprname, oprkind, oprleft::regtype, oprright::regtype, oprresult::regtype, oprcode, oprcom::regoperator,
    oprnegate::regoperator, oprrest, oprjoin, oprcanhash, oprcanmerge
  from pg_operator where oprnamespace = 'own_operators'::regnamespace order by 1;
--> (oprname name, oprkind char, oprleft regtype, oprright regtype, oprresult regtype, oprcode regproc, oprcom regoperator, oprnegate regoperator, oprrest regproc, oprjoin regproc, oprcanhash bool, oprcanmerge bool)
--> !# | l | - | integer | integer | opposite | 0 | 0 | - | - | f | f
--> ~= | b | integer | integer | boolean | near | ~=(integer,integer) | 0 | eqsel | eqjoinsel | t | t
--> ~== | b | integer | integer | boolean | near | 0 | 0 | - | - | f | f
select '~=(int,int)'::regoperator, '~='::regoper, '!#(none,int)'::regoperator, pg_operator_is_visible('~=(int,int)'::regoperator);
--> ERROR | 42725 | more than one operator named ~=
--> position: 36
-- LIKE for numbers, as a schema of a monitoring program brings it.
create function text_like(anynonarray, text) returns boolean language sql immutable as $$ select $1::text like $2 $$;
create operator ~~ (leftarg = anynonarray, rightarg = text, procedure = text_like);
select 8080 like '80%', 'web' like 'w%', 1.5 like '2%';
--> (?column? bool, ?column? bool, ?column? bool)
--> t | t | f
select 8080 not like '80%';
--> ERROR | 42883 | operator does not exist: integer !~~ unknown
--> position: 13
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
-- What is stored keeps its operator, whatever the search path is.
create table numbers (i int);
insert into numbers values (1), (2);
--> 2 rows
create view near_four as select i ~= 4 as is_near, !# i as turned from numbers;
create table checked (a int check (a ~= 3), b int default (!# 3));
insert into checked values (4);
--> 1 row
insert into checked values (9);
--> ERROR | 23514 | new row for relation "checked" violates check constraint "checked_a_check"
--> detail: Failing row contains (9, -3).
--> schema: own_operators
--> table: checked
--> constraint: checked_a_check
select pg_get_viewdef('near_four');
--> (pg_get_viewdef text)
--> « SELECT (numbers.i ~= 4) AS is_near,¶    (!# numbers.i) AS turned¶   FROM numbers;»
select pg_get_constraintdef(oid) from pg_constraint where conrelid = 'checked'::regclass;
--> (pg_get_constraintdef text)
--> CHECK ((a ~= 3))
set search_path = public;
select 5 ~= 7;
--> ERROR | 42883 | operator does not exist: integer ~= integer
--> position: 10
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
select * from own_operators.near_four;
--> (is_near bool, turned int4)
--> f | -1
--> t | -2
select pg_get_viewdef('own_operators.near_four');
--> (pg_get_viewdef text)
--> « SELECT (numbers.i OPERATOR(own_operators.~=) 4) AS is_near,¶    (OPERATOR(own_operators.!#) numbers.i) AS turned¶   FROM own_operators.numbers;»
insert into own_operators.checked values (5), (0);
--> ERROR | 23514 | new row for relation "checked" violates check constraint "checked_a_check"
--> detail: Failing row contains (0, -3).
--> schema: own_operators
--> table: checked
--> constraint: checked_a_check
set search_path = own_operators, public;
-- What needs an operator keeps it from being dropped.
alter table checked alter b drop default;
drop operator !# (none, int);
--> ERROR | 2BP01 | cannot drop operator !#(NONE,integer) because other objects depend on it
--> detail: view near_four depends on operator !#(NONE,integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop view near_four;
drop operator !# (none, int);
drop operator ~= (int, int);
--> ERROR | 2BP01 | cannot drop operator ~=(integer,integer) because other objects depend on it
--> detail: constraint checked_a_check on table checked depends on operator ~=(integer,integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop operator ~= (int, text);
--> ERROR | 42883 | operator does not exist: integer ~= text
drop operator if exists ~= (int, text);
--> NOTICE | 00000 | operator ~= does not exist, skipping
drop operator ~= (int);
--> ERROR | 42601 | missing argument
--> position: 22
--> hint: Use NONE to denote the missing argument of a unary operator.
drop operator ~= (int, none);
--> ERROR | 42601 | postfix operators are not supported
drop operator = (int, int);
--> ERROR | 2BP01 | cannot drop operator =(integer,integer) because it is required by the database system
comment on operator ~= (int, int) is 'within two';
select obj_description('~=(int,int)'::regoperator, 'pg_operator');
--> (obj_description text)
--> within two
drop operator ~= (int, int) cascade;
--> NOTICE | 00000 | drop cascades to constraint checked_a_check on table checked
insert into checked values (9);
--> 1 row
select count(*) from checked;
--> (count int8)
--> 2
-- Moving and giving away.
create schema own_operators_two;
alter operator ~== (int, int) set schema own_operators_two;
select 1 ~== 2;
--> ERROR | 42883 | operator does not exist: integer ~== integer
--> position: 10
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
select 1 operator(own_operators_two.~==) 2;
--> (?column? bool)
--> t
alter operator own_operators_two.~== (int, int) owner to current_user;
drop function near(int, int);
--> ERROR | 2BP01 | cannot drop function near(integer,integer) because other objects depend on it
--> detail: operator own_operators_two.~==(integer,integer) depends on function near(integer,integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop schema own_operators_two cascade;
--> NOTICE | 00000 | drop cascades to operator own_operators_two.~==(integer,integer)
drop function near(int, int);

-- ANY and ALL ask an operator that is not strict about NULLs too.
create function same(int, int) returns bool language sql immutable as 'select $1 is not distinct from $2';
create operator <=> (function = same, leftarg = int, rightarg = int);
select k, k <=> any (array[null, 1]) as of_one, k <=> all (array[k, null]) as of_each,
  k <=> any (select nullif(n, 2) from generate_series(1, 2) n where n >= coalesce(k, 0)) as of_rows
from (values (1), (2), (null)) v (k) order by 1;
--> (k int4, of_one bool, of_each bool, of_rows bool)
--> 1 | t | f | t
--> 2 | f | f | f
--> NULL | t | t | t

-- A volatile operator is called for each row, also in ANY.
create table asked (n int);
create function noted(int, int) returns bool language plpgsql as 'begin insert into asked values ($1); return $1 = $2; end';
create operator =!= (function = noted, leftarg = int, rightarg = int);
select count(*) from generate_series(1, 5) where 1 =!= any (array[1]);
--> (count int8)
--> 5
select count(*) from asked;
--> (count int8)
--> 5
insert into asked select n from asked where n =!= any (array[1]);
--> 5 rows
select count(*) from asked;
--> (count int8)
--> 15

-- A volatile subquery runs once for all rows, also if the operator is not strict.
create sequence runs;
select k, k <=> any (select nullif(nextval('runs')::int, 2) from (values (1), (2)) two) as of_any
from (values (1), (2), (null)) v (k) order by 1;
--> (k int4, of_any bool)
--> 1 | t
--> 2 | f
--> NULL | t
select last_value from runs;
--> (last_value int8)
--> 2
