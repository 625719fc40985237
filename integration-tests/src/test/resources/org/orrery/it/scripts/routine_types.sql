-- Routines with parameters, variables and results of users' types and of tables' rows.

create type mood as enum ('sad','ok','happy');
create domain positive as int check (value > 0);
create type pair as (a int, b text);
create table dev (id int, name text, m mood, score positive);
insert into dev values (1,'one','ok',5),(2,'two','happy',7);
--> 2 rows
create table one (x int);
insert into one values (1),(2);
--> 2 rows
create function alldev() returns setof dev language sql as 'select * from dev order by id';
select * from alldev();
--> (id int4, name text, m mood, score int4)
--> 1 | one | ok | 5
--> 2 | two | happy | 7
select name, m from alldev() where id = 2;
--> (name text, m mood)
--> two | happy
select alldev();
--> (alldev dev)
--> (1,one,ok,5)
--> (2,two,happy,7)
select (alldev()).name;
--> (name text)
--> one
--> two
create function dev1(i int) returns dev language sql as 'select * from dev where id = i';
select * from dev1(1);
--> (id int4, name text, m mood, score int4)
--> 1 | one | ok | 5
select dev1(2);
--> (dev1 dev)
--> (2,two,happy,7)
select (dev1(2)).m;
--> (m mood)
--> happy
select dev1(3) is null;
--> (?column? bool)
--> t
select * from dev1(3);
--> (id int4, name text, m mood, score int4)
--> NULL | NULL | NULL | NULL
create function whole() returns setof dev language sql as 'select d from dev d order by id';
select * from whole();
--> (id int4, name text, m mood, score int4)
--> 1 | one | ok | 5
--> 2 | two | happy | 7
create function ones() returns setof one language sql as 'select * from one';
select * from ones();
--> (x int4)
--> 1
--> 2
select ones();
--> (ones one)
--> (1)
--> (2)
create function label(d dev) returns text language sql as 'select d.name || ''/'' || d.m';
select label(d) from dev d;
--> (label text)
--> one/ok
--> two/happy
create function next_mood(m mood) returns mood language sql as $$ select case m when 'sad' then 'ok'::mood else 'happy' end $$;
select next_mood('sad'), next_mood(m) from dev;
--> (next_mood mood, next_mood mood)
--> ok | happy
--> ok | happy
create function mk(a int, b text) returns pair language sql as 'select a, b';
select mk(1,'x'), (mk(2,'y')).b;
--> (mk pair, b text)
--> (1,x) | y
select * from mk(3,'z');
--> (a int4, b text)
--> 3 | z
create function pos(i int) returns positive language sql as 'select i';
select pos(3);
--> (pos int4)
--> 3
create function takes(i positive) returns int language plpgsql as 'begin return i + 1; end';
select takes(3);
--> (takes int4)
--> 4
create function srf(n int) returns setof dev language plpgsql as $$
declare r dev; begin
  for r in select * from dev where id <= n order by id loop r.name := r.name || '!'; return next r; end loop;
  return query select * from dev where id > n order by id;
end $$;
select * from srf(1);
--> (id int4, name text, m mood, score int4)
--> 1 | one! | ok | 5
--> 2 | two | happy | 7
create function getdev(i int) returns dev language plpgsql as $$
declare r dev%rowtype; begin select * into r from dev where id = i; return r; end $$;
select * from getdev(2);
--> (id int4, name text, m mood, score int4)
--> 2 | two | happy | 7
select getdev(2);
--> (getdev dev)
--> (2,two,happy,7)
select getdev(9);
--> (getdev dev)
--> (,,,)
create function mkp(i int) returns pair language plpgsql as $$ declare p pair; begin p.a := i; p.b := 'b' || i; return p; end $$;
select mkp(4), (mkp(4)).a;
--> (mkp pair, a int4)
--> (4,b4) | 4
create function desc_dev(d dev) returns text language plpgsql as $$ begin return d.id || ':' || d.name || ':' || d.m; end $$;
select desc_dev(d) from dev d order by id;
--> (desc_dev text)
--> 1:one:ok
--> 2:two:happy
select desc_dev(dev1(1));
--> (desc_dev text)
--> 1:one:ok
select desc_dev(row(5,'n','sad',3));
--> (desc_dev text)
--> 5:n:sad
do $$ declare v positive := 1; m mood := 'ok'; d dev; begin
  m := 'happy'; raise notice '% %', v, m;
  d := row(1,'q','sad',4)::dev; raise notice '% %', d, desc_dev(d);
  v := -1; exception when check_violation then raise notice 'violates: %', sqlerrm; end $$;
--> NOTICE | 00000 | 1 happy
--> NOTICE | 00000 | (1,q,sad,4) 1:q:sad
--> NOTICE | 00000 | violates: value for domain positive violates check constraint "positive_check"
do $$ declare m mood; begin m := 'no'; end $$;
--> ERROR | 22P02 | invalid input value for enum mood: "no"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare t text := 'sad'; m mood; begin m := t; raise notice '%', m; end $$;
--> NOTICE | 00000 | sad
do $$ declare s dev.score%type; m dev.m%type := 'ok'; begin raise notice '%', m; s := 0; end $$;
--> NOTICE | 00000 | ok
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
--> schema: routine_types
--> type: positive
--> constraint: positive_check
create function o1(out p pair) language plpgsql as $$ begin p.a := 1; p.b := 'o'; end $$;
select o1(), (o1()).b;
--> (o1 pair, b text)
--> (1,o) | o
select * from o1();
--> (a int4, b text)
--> 1 | o
create function o2(out m mood, out n int) language plpgsql as $$ begin m := 'ok'; n := 1; end $$;
select * from o2();
--> (m mood, n int4)
--> ok | 1
create function arr(ms mood[]) returns mood language plpgsql as $$ begin return ms[1]; end $$;
select arr(array['happy','sad']::mood[]);
--> (arr mood)
--> happy
alter table dev add column extra int default 5;
select * from getdev(2);
--> (id int4, name text, m mood, score int4, extra int4)
--> 2 | two | happy | 7 | 5
select * from alldev();
--> (id int4, name text, m mood, score int4, extra int4)
--> 1 | one | ok | 5 | 5
--> 2 | two | happy | 7 | 5
select * from dev1(1);
--> (id int4, name text, m mood, score int4, extra int4)
--> 1 | one | ok | 5 | 5
select desc_dev(d) from dev d order by id;
--> (desc_dev text)
--> 1:one:ok
--> 2:two:happy
drop table dev;
--> ERROR | 2BP01 | cannot drop table dev because other objects depend on it
--> detail: function alldev() depends on type dev¶function dev1(integer) depends on type dev¶function whole() depends on type dev¶function label(dev) depends on type dev¶function srf(integer) depends on type dev¶function getdev(integer) depends on type dev¶function desc_dev(dev) depends on type dev
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop type mood;
--> ERROR | 2BP01 | cannot drop type mood because other objects depend on it
--> detail: column m of table dev depends on type mood¶function next_mood(mood) depends on type mood¶function o2() depends on type mood¶function arr(mood[]) depends on type mood
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop type pair;
--> ERROR | 2BP01 | cannot drop type pair because other objects depend on it
--> detail: function mk(integer,text) depends on type pair¶function mkp(integer) depends on type pair¶function o1() depends on type pair
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop domain positive;
--> ERROR | 2BP01 | cannot drop type positive because other objects depend on it
--> detail: column score of table dev depends on type positive¶function pos(integer) depends on type positive¶function takes(positive) depends on type positive
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop type pair cascade;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to function mk(integer,text)¶drop cascades to function mkp(integer)¶drop cascades to function o1()
select * from mk(3,'z');
--> ERROR | 42883 | function mk(integer, unknown) does not exist
--> position: 15
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
drop table dev cascade;
--> NOTICE | 00000 | drop cascades to 7 other objects | drop cascades to function alldev()¶drop cascades to function dev1(integer)¶drop cascades to function whole()¶drop cascades to function label(dev)¶drop cascades to function srf(integer)¶drop cascades to function getdev(integer)¶drop cascades to function desc_dev(dev)
drop type mood cascade;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to function next_mood(mood)¶drop cascades to function o2()¶drop cascades to function arr(mood[])
drop domain positive cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to function pos(integer)¶drop cascades to function takes(positive)
drop table one cascade;
--> NOTICE | 00000 | drop cascades to function ones()
create function el(a anyarray) returns setof anyelement language sql as 'select unnest(a)';
select * from el(array[1,2]);
--> (el int4)
--> 1
--> 2
select el(array['x','y']);
--> (el text)
--> x
--> y
create function rep(v anyelement, n int) returns setof anyelement language plpgsql as $$ begin for i in 1..n loop return next v; end loop; end $$;
select * from rep('a'::text, 2);
--> (rep text)
--> a
--> a
select rep(now() is null, 2);
--> (rep bool)
--> f
--> f
create function pairs(v anyelement) returns table (a anyelement, b anyarray) language plpgsql as $$ begin return query select v, array[v]; end $$;
select * from pairs(5);
--> (a int4, b _int4)
--> 5 | {5}
select * from pairs('t'::text);
--> (a text, b _text)
--> t | {t}
comment on function rep(anyelement, int) is 'repeats';
select obj_description('rep'::regproc, 'pg_proc');
--> (obj_description text)
--> repeats
create procedure commented() language sql as 'select 1';
comment on procedure commented() is 'pp';
comment on function commented() is 'pp';
--> ERROR | 42809 | commented() is not a function
comment on function nix() is 'pp';
--> ERROR | 42883 | function nix() does not exist
create table t (a int, b text);
create function tf() returns trigger language plpgsql as 'begin return new; end';
create trigger tr before insert on t for each row execute function tf();
comment on trigger tr on t is 'tt';
comment on trigger no on t is 'tt';
--> ERROR | 42704 | trigger "no" for table "t" does not exist
select obj_description(oid, 'pg_trigger') from pg_trigger where tgname = 'tr';
--> (obj_description text)
--> tt
select p.proname, obj_description(p.oid, 'pg_proc') from pg_proc p where proname in ('commented','rep') order by 1;
--> (proname name, obj_description text)
--> commented | pp
--> rep | repeats
drop procedure commented();
select count(*) from pg_description where description = 'pp';
--> (count int8)
--> 0
create function touch(r t) returns t language plpgsql as $$ begin r.a := r.a + 1; return r; end $$;
insert into t values (1,'x');
--> 1 row
select touch(t) from t;
--> (touch t)
--> (2,x)
select (touch(t)).* from t;
--> (a int4, b text)
--> 2 | x
select f.* from t, touch(t) f;
--> (a int4, b text)
--> 2 | x
select f.a from t cross join lateral touch(t) as f(a, b);
--> (a int4)
--> 2
create function jt() returns setof t language plpgsql as $$ begin return query insert into t values (7,'seven') returning *; end $$;
select * from jt();
--> (a int4, b text)
--> 7 | seven
create view v as select * from jt();
select * from v;
--> (a int4, b text)
--> 7 | seven
create function has_null() returns setof t language plpgsql as $$ declare r t; begin return next r; r.a := 1; return next r; end $$;
select *, a is null from has_null();
--> (a int4, b text, ?column? bool)
--> NULL | NULL | t
--> 1 | NULL | f
create function ct(anyelement) returns text language sql as 'select pg_typeof($1)::text';
select ct(t) from t limit 1;
--> (ct text)
--> t
create function arr_rows() returns t[] language sql as 'select array_agg(t order by a) from t';
select arr_rows();
--> (arr_rows _t)
--> {"(1,x)","(7,seven)","(7,seven)"}
select (unnest(arr_rows())).b;
--> (b text)
--> x
--> seven
--> seven
do $$ declare rs t[]; r t; begin rs := arr_rows(); foreach r in array rs loop raise notice '%', r.b; end loop; raise notice '%', rs[1].b; end $$;
--> NOTICE | 00000 | x
--> NOTICE | 00000 | seven
--> NOTICE | 00000 | seven
--> NOTICE | 00000 | x
do $$ declare r t; begin r.a := 1; r := null; raise notice '% %', r is null, r; select 5, 'z' into r; raise notice '%', r; insert into t select r.*; insert into t values (r.*); end $$;
--> NOTICE | 00000 | t <NULL>
--> NOTICE | 00000 | (5,z)
table t;
--> (a int4, b text)
--> 1 | x
--> 7 | seven
--> 7 | seven
--> 5 | z
--> 5 | z

-- A parameter's default is converted as by an assignment.
CREATE FUNCTION is_today(d date DEFAULT now()) RETURNS bool RETURN d = current_date;
CREATE FUNCTION assigned(n int DEFAULT 1.5, t text DEFAULT 1 + 1, a int[] DEFAULT ARRAY[2.5], s smallint DEFAULT 1) RETURNS text
  LANGUAGE plpgsql AS $$BEGIN RETURN concat_ws(' ', n, t, a, s); END$$;
SELECT is_today(), assigned(), assigned(t => 'x');
--> (is_today bool, assigned text, assigned text)
--> t | 2 2 {3} 1 | 2 x {3} 1
CREATE SEQUENCE drawn;
CREATE PROCEDURE draw(INOUT n int DEFAULT nextval('drawn')) LANGUAGE sql AS 'SELECT n';
CALL draw();
--> (n int4)
--> 1
