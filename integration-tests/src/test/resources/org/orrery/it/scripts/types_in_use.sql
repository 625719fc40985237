-- Labels and fields change while constants, expressions and rows use their types.

create type mood as enum('a','b');
create type held as (e mood, l mood[], n int);
create domain dm as mood default 'a' check (value <> 'b' or value = 'a');

create table t(id int primary key, m mood default 'a' check (m in ('a','b')), l mood[] default '{a,b}', h held
  default '(a,{a},1)', hs held[], d dm, g bool generated always as (m = 'a') stored);

create unique index on t(id) where m = 'a';
create index on t((m = 'a'));
create policy p on t using (m = 'a');

create function note() returns trigger language plpgsql as $$begin raise notice 'fired'; return new; end$$;
create trigger n before insert on t for each row when (new.m = 'a') execute function note();

create table log(m mood);
create rule r as on delete to t where old.m = 'a' do insert into log values ('a');

create view v as select id, case m when 'a' then 1 end as c, m = any('{a}') as q from t;
create materialized view mv as select 'a'::mood as m;
--> 1 row

create function f(x mood default 'a') returns bool return x = 'a';
create function g() returns setof mood begin atomic select m from t where m = 'a'; end;

create table p(m mood) partition by list(m);
create table p1 partition of p for values in ('a', null);

insert into t(id, hs) values (1, array[row('a','{a,b}',2)::held, null]);
--> NOTICE | 00000 | fired
--> 1 row
alter table t add late held default '(a,{b},3)', add later mood default 'a';

alter type mood rename value 'a' to 'z z';
insert into t(id) values (2);
--> NOTICE | 00000 | fired
--> 1 row
insert into p values ('z z');
--> 1 row
select * from t order by id;
--> (id int4, m mood, l _mood, h held, hs _held, d mood, g bool, late held, later mood)
--> 1 | z z | {"z z",b} | ("z z","{""z z""}",1) | {"(\"z z\",\"{\"\"z z\"\",b}\",2)",NULL} | z z | t | ("z z",{b},3) | z z
--> 2 | z z | {"z z",b} | ("z z","{""z z""}",1) | NULL | z z | t | ("z z",{b},3) | z z
table v;
--> (id int4, c int4, q bool)
--> 1 | 1 | t
--> 2 | 1 | t
refresh materialized view mv;
table mv;
--> (m mood)
--> z z
select f(), g();
--> (f bool, g mood)
--> t | z z
--> t | z z
delete from t where id = 2;
--> 1 row
table log;
--> (m mood)
--> z z

select pg_get_viewdef('v');
--> (pg_get_viewdef text)
--> « SELECT t.id,¶        CASE t.m¶            WHEN 'z z'::mood THEN 1¶            ELSE NULL::integer¶        END AS c,¶    (t.m = ANY ('{"z z"}'::mood[])) AS q¶   FROM t;»
create type pair as (a int, b text);
create domain dp as pair check ((value).a > 0);

create table u(c pair default row(1,'x'), d pair default '(2,y)', e dp, check ((c).a > 0));
create index on u(((c).a));
insert into u default values;
--> 1 row
alter table u add late pair default '(3,z)';

create function pairs() returns setof pair language sql as 'select c from u';
create view w as select (c).a, q.a as qa from u, (select a from pairs() order by a) q;
create view k as select (row(1,'x')::pair).a;

alter type pair add attribute n int;
insert into u default values;
--> 1 row
table u;
--> (c pair, d pair, e pair, late pair)
--> (1,x,) | (2,y,) | NULL | (3,z,)
--> (1,x,) | (2,y,) | NULL | (3,z,)

alter type pair rename attribute a to first;
table w;
--> (a int4, qa int4)
--> 1 | 1
--> 1 | 1
--> 1 | 1
--> 1 | 1
table k;
--> (a int4)
--> 1
insert into u(c) values ((0,'',0));
--> ERROR | 23514 | new row for relation "u" violates check constraint "u_c_check"
--> detail: Failing row contains ((0,"",0), (2,y,), null, (3,z,)).
--> schema: types_in_use
--> table: u
--> constraint: u_c_check
insert into u(e) values ((0,'',0));
--> ERROR | 23514 | value for domain dp violates check constraint "dp_check"
--> schema: types_in_use
--> type: dp
--> constraint: dp_check

alter type pair drop attribute b;
insert into u default values;
--> 1 row
table u;
--> (c pair, d pair, e pair, late pair)
--> (1,) | (2,) | NULL | (3,)
--> (1,) | (2,) | NULL | (3,)
--> (1,) | (2,) | NULL | (3,)

create table src(a int constraint positive check ((src).a > 0), b int, c int);
insert into src values (1,2,3);
--> 1 row
create function rows() returns setof src language sql as 'table src';
create view fr as select a, c from rows();
create view wr as select (s).a, (s.*).c from src s;
create view cr as select row(1,2,3)::src as r;

alter table src rename a to k;
table fr;
--> (a int4, c int4)
--> 1 | 3
table wr;
--> (a int4, c int4)
--> 1 | 3
insert into src values (0);
--> ERROR | 23514 | new row for relation "src" violates check constraint "positive"
--> detail: Failing row contains (0, null, null).
--> schema: types_in_use
--> table: src
--> constraint: positive
alter table src add d int;
table cr;
--> (r src)
--> (1,2,3,)
alter table src drop b;
table cr;
--> (r src)
--> (1,3,)
