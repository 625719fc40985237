-- A partial index whose condition no column answers finds its rows by a mark.
create table ticket (id int primary key, state text, doc jsonb, stock int, minimum int, kind text, gone date);
insert into ticket select g, case when g % 100 = 0 then 'Open' when g % 100 = 1 then 'NEW' when g % 100 > 2 then 'closed' end,
  jsonb_build_object('v', case when g % 2 = 0 then to_jsonb(g) else '"x"' end), g % 500, nullif(g % 7, 0),
  case when g % 2 = 0 then 'n' else 't' end, case when g % 3 = 0 then date '2024-01-01' end
from generate_series(1, 3000) g;
--> 3000 rows
create function is_hot(int) returns bool immutable language plpgsql as
  $$begin if current_setting('marks.strict', true) = 'on' and $1 % 997 <> 0 then raise 'tested %', $1; end if; return $1 % 997 = 0; end$$;
create function is_small(int) returns bool immutable language sql as 'select $1 % 1000 = 1';
create index by_open on ticket (id desc) where lower(state) = 'open';
create index by_listed on ticket (stock) where lower(state) in ('open', 'new') and gone is null;
create index by_low on ticket (id) where stock < minimum;
create index by_guarded on ticket (id) where kind = 'n' and (doc ->> 'v')::int > 2900;
create index by_either on ticket (id) where state is null or kind = 'z';
create index by_other on ticket (id) where lower(state) <> 'closed';
create index by_hot on ticket (stock) where is_hot(id);
create index by_small on ticket (id) where is_small(id);

-- Other rows are not tested.
set enable_seqscan = off;
set marks.strict = on;
select id from ticket where is_hot(id) order by stock limit 2;
--> (id int4)
--> 2991
--> 1994
select count(*) from ticket where is_hot(id);
--> (count int8)
--> 3
reset marks.strict;
reset enable_seqscan;
select count(*), sum(id) from ticket where is_small(id);
--> (count int8, sum int8)
--> 3 | 3003
select count(*), sum(id) from ticket where stock < minimum;
--> (count int8, sum int8)
--> 19 | 32532
select count(*), sum(id) from ticket where not stock < minimum;
--> (count int8, sum int8)
--> 2553 | 3826326
select id from ticket where lower(state) = 'open' order by id desc limit 3;
--> (id int4)
--> 3000
--> 2900
--> 2800
select count(*), sum(id) from ticket where lower(state) = 'closed';
--> (count int8, sum int8)
--> 2910 | 4367910
select count(*), sum(id) from ticket where lower(state) = 'new';
--> (count int8, sum int8)
--> 30 | 43530
select count(*), sum(id) from ticket where lower(state) = 'new' and gone is null;
--> (count int8, sum int8)
--> 20 | 28020
select count(*), sum(id) from ticket where lower(state) in ('open', 'closed') and gone is null;
--> (count int8, sum int8)
--> 1960 | 2942940
select count(*), sum(id) from ticket where lower(state) = 'open' or id = 5;
--> (count int8, sum int8)
--> 31 | 46505
select count(*), sum(id) from ticket where state is null or kind = 'z';
--> (count int8, sum int8)
--> 30 | 43560
select count(*), sum(id) from ticket where state is null or kind = 't';
--> (count int8, sum int8)
--> 1530 | 2293560
select count(*), sum(t.id) from generate_series(95, 205) g left join ticket t on t.id = g and lower(t.state) = 'open';
--> (count int8, sum int8)
--> 111 | 300

-- Parameters decide in each execution.
prepare by_state(text) as select count(*), sum(id) from ticket where lower(state) = $1 and gone is null;
execute by_state('open');
--> (count int8, sum int8)
--> 20 | 30000
execute by_state('closed');
--> (count int8, sum int8)
--> 1940 | 2912940
execute by_state('new');
--> (count int8, sum int8)
--> 20 | 28020
execute by_state(null);
--> (count int8, sum int8)
--> 0 | NULL
prepare but_state(text) as select count(*), sum(id) from ticket where lower(state) <> $1;
execute but_state('closed');
--> (count int8, sum int8)
--> 60 | 90030
execute but_state('open');
--> (count int8, sum int8)
--> 2940 | 4411440
prepare two_states(text, text) as select count(*), sum(id) from ticket where lower(state) in ($1, $2) and gone is null;
execute two_states('open', 'new');
--> (count int8, sum int8)
--> 40 | 58020
execute two_states('open', 'closed');
--> (count int8, sum int8)
--> 1960 | 2942940
execute two_states('open', null);
--> (count int8, sum int8)
--> 20 | 30000
delete from ticket where kind = 't' and id > 2000;
--> 500 rows
update ticket set doc = '{}' where kind = 't';
--> 1000 rows
prepare above(text, int) as select count(*), sum(id) from ticket where kind = $1 and (doc ->> 'v')::int > $2;
execute above('n', 2899);
--> (count int8, sum int8)
--> 51 | 150450
execute above('n', 2900);
--> (count int8, sum int8)
--> 50 | 147550
execute above('n', 2950);
--> (count int8, sum int8)
--> 25 | 74400
execute above('t', 2950);
--> (count int8, sum int8)
--> 0 | NULL

-- Marks follow the rows.
insert into ticket (id, kind, doc) values (4000, 'n', '{"v": "x"}');
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
insert into ticket (id, state) values (4000, 'OPEN'), (3, 'x') on conflict (id) do update set state = 'open';
--> 2 rows
update ticket set state = 'closed' where lower(state) = 'open' and id between 200 and 2900;
--> 28 rows
select array_agg(id order by id) from ticket where lower(state) = 'open';
--> (array_agg _int4)
--> {3,100,3000,4000}
begin;
update ticket set minimum = 1000 where id = 499;
--> 1 row
select max(stock) from ticket where stock < minimum;
--> (max int4)
--> 499
rollback;
alter table ticket rename stock to amount;
alter table ticket alter minimum type bigint using minimum * 2;
select count(*), sum(id) from ticket where amount < minimum;
--> (count int8, sum int8)
--> 31 | 34612
alter table ticket drop minimum;
drop index by_listed;
create table copied (like ticket including indexes);
insert into copied select * from ticket;
--> 2501 rows
select array_agg(id order by id) from copied where lower(state) = 'open';
--> (array_agg _int4)
--> {3,100,3000,4000}
create or replace function is_hot(int) returns bool immutable language plpgsql as 'begin return $1 = 7; end';
reindex index by_hot;
select id from ticket where is_hot(id);
--> (id int4)
--> 7

-- A change of collation changes the marks.
create table named (name text collate "C");
insert into named values ('a'), ('B'), ('c');
--> 3 rows
create index on named (name) where name || '' < 'b';
alter table named alter name type text collate "und-x-icu";
select name from named where name || '' < 'b';
--> (name text)
--> a

-- An index that was built concurrently gets marks from REINDEX.
create index concurrently late on named (name) where upper(name) = 'B';
select name from named where upper(name) = 'B';
--> (name text)
--> B
reindex index late;
select name from named where upper(name) = 'B';
--> (name text)
--> B

create table parted (id int, state text) partition by range (id);
create table parted_1 partition of parted for values from (0) to (100);
create table parted_2 (state text, id int);
insert into parted values (1, 'Open'), (2, 'x');
--> 2 rows
insert into parted_2 values ('OPEN', 101), ('y', 102);
--> 2 rows
create index on parted (id) where lower(state) = 'open';
alter table parted attach partition parted_2 for values from (100) to (200);
update parted set id = 150, state = 'open' where id = 2;
--> 1 row
select id from parted where lower(state) = 'open' order by id;
--> (id int4)
--> 1
--> 101
--> 150

-- Keys of partial and hash indexes on expressions: other rows are not computed.
create function loud(text) returns text immutable language plpgsql as
  $$begin if current_setting('marks.strict', true) = 'on' and $1 <> 'w7' then raise 'computed %', $1; end if; return $1; end$$;
create table post (id int primary key, status text, body text, code text, slug text);
insert into post select g, case when g % 2 = 1 then 'published' else 'draft' end, 'w' || g % 999, 'w' || g, 'w' || g % 999 from generate_series(1, 3000) g;
--> 3000 rows
create index on post using gin (to_tsvector('simple', loud(body))) where status = 'published';
create index on post (loud(slug)) where status = 'published';
create index on post using hash (loud(code));
prepare searched(text) as select array_agg(id order by id) from post where status = $1 and to_tsvector('simple', loud(body)) @@ 'w7';
prepare named(text) as select array_agg(id order by id) from post where status = $1 and loud(slug) = 'w7';
set enable_seqscan = off;
set marks.strict = on;
select array_agg(id order by id) from post where status = 'published' and to_tsvector('simple', loud(body)) @@ 'w7';
--> (array_agg _int4)
--> {7,2005}
select array_agg(id order by id) from post where status = 'published' and loud(slug) = 'w7';
--> (array_agg _int4)
--> {7,2005}
select id from post where loud(code) = 'w7';
--> (id int4)
--> 7
execute searched('published');
--> (array_agg _int4)
--> {7,2005}
execute named('published');
--> (array_agg _int4)
--> {7,2005}
reset marks.strict;
reset enable_seqscan;
execute searched('draft');
--> (array_agg _int4)
--> {1006}
execute named('draft');
--> (array_agg _int4)
--> {1006}
execute searched(null);
--> (array_agg _int4)
--> NULL
select count(*) from post where to_tsvector('simple', loud(body)) @@ 'w7';
--> (count int8)
--> 3
select count(*) from post where status = 'published' and to_tsvector('simple', loud(body)) @@ '!w7';
--> (count int8)
--> 1498
update post set status = 'published' where id = 1006;
--> 1 row
execute searched('published');
--> (array_agg _int4)
--> {7,1006,2005}
create table spot (id int, x float8, is_shown bool);
insert into spot select g, g, g % 5 > 0 from generate_series(1, 2000) g;
--> 2000 rows
create index on spot using gist (point(x, 0)) where is_shown;
select id from spot order by point(x, 0) <-> point(10.1, 0) limit 3;
--> (id int4)
--> 10
--> 11
--> 9
select id from spot where is_shown order by point(x, 0) <-> point(10.1, 0) limit 3;
--> (id int4)
--> 11
--> 9
--> 12
select count(*) from (values (box '(1,-1),(20,1)')) v (b) join spot on point(x, 0) <@ b;
--> (count int8)
--> 20
select count(*) from (values (box '(1,-1),(20,1)')) v (b) join spot on point(x, 0) <@ b and is_shown;
--> (count int8)
--> 16

-- Conditions that columns answer need no marks, however they are written, so readers go on.
create table mail (id int, is_due bool, is_sent bool, state varchar(9), tries int);
insert into mail select g, g % 100 = 1, case when g > 2 then g % 100 > 2 end, case g % 100 when 3 then 'a' when 4 then 'b' else 'c' end, nullif(g % 100 / 99, 0)
from generate_series(1, 3000) g;
--> 3000 rows
begin;
create index on mail (id) where is_due is true;
create index on mail (id) where is_sent is false and 'c' = state;
create index on mail (id) where not (is_due or is_sent);
create index on mail (id) where state = 'a' or (state = 'b' or 'd' = state);
create index on mail (id) where not (tries is null) and 0 < tries;
select count(*) from pg_locks where relation = 'mail'::regclass and pid = pg_backend_pid() and mode = 'AccessExclusiveLock';
--> (count int8)
--> 0
commit;
select count(*), sum(id) from mail where is_due is true;
--> (count int8, sum int8)
--> 30 | 43530
select count(*), sum(id) from mail where is_sent is false and 'c' = state;
--> (count int8, sum int8)
--> 88 | 133587
select count(*), sum(id) from mail where not (is_due or is_sent);
--> (count int8, sum int8)
--> 59 | 90058
select count(*), sum(id) from mail where state = 'a' or state = 'b';
--> (count int8, sum int8)
--> 60 | 87210
select count(*), sum(id) from mail where not (tries is null) and 0 < tries;
--> (count int8, sum int8)
--> 30 | 46470
