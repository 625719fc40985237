-- Ancestors and descendants of computed paths, conditions that an index has as its key, and numbers in jsonb.
create extension if not exists ltree;
create table node (id int, path ltree, doc jsonb);
insert into node select g, ('a.b' || g % 100 || case when g > 100 then '.c' || g else '' end)::ltree,
  jsonb_build_object('n', g, 'l', jsonb_build_array(g, 1), 'o', jsonb_build_object('x', g), 'on', g % 500 = 0, 'off', g % 400 > 0)
  from generate_series(1, 3000) g;
--> 3000 rows
insert into node values (-1, null, null), (-2, '', '{"n": 1.00, "l": [1.0, 1], "o": {"x": 1.0}}'), (-3, 'a', '{"n": 1.5}'), (-4, 'a.b', '{"n": -1}'), (-5, 'z.b', '{}');
--> 5 rows
create index on node using gist (path);
create index on node ((doc -> 'n'));
create index on node ((doc -> 'l'));
create index on node ((doc -> 'o'));
create index on node (((doc ->> 'on')::bool));
create index on node (((doc ->> 'off')::bool));
create function removed(condition text) returns int language plpgsql as $$
declare line text;
begin
  for line in execute 'explain analyze select * from node where ' || condition loop
    if line like '%Rows Removed%' then return substring(line from '\d+'); end if;
  end loop;
  return 0;
end $$;
create function answer(condition text) returns text language plpgsql as
  $$declare a text; begin execute 'select (count(*), sum(id)) from node where ' || condition into a; return a; end$$;
set enable_seqscan = off;
select c, answer(c), removed(c) < 100 as is_looked_up from unnest(array[
  $$path @> 'a.b5.c105.d'$$, $$'a.b5.c105' <@ path$$, $$path @> ''$$, $$'a.b5' @> path$$, $$path <@ (select 'a.b5'::ltree)$$,
  $$path ~ (select 'a.b5.*{1}'::lquery)$$, $$(doc ->> 'on')::bool$$, $$not (doc ->> 'off')::bool$$, $$(doc ->> 'off')::bool is false$$,
  $$doc -> 'n' = '1'$$, $$doc -> 'n' = '1.0'$$, $$doc -> 'n' = '1.50'$$, $$doc -> 'n' = '-1'$$, $$doc -> 'l' = '[1, 1]'$$,
  $$doc -> 'n' in ('1', '1.5', '"x"', null, '20.0')$$, $$doc -> 'n' = '1' or doc -> 'n' = '2'$$, $$doc -> 'n' in (to_jsonb(1), to_jsonb(nullif(2, 2)))$$]) c;
--> (c text, answer text, is_looked_up bool)
--> path @> 'a.b5.c105.d' | (4,105) | t
--> 'a.b5.c105' <@ path | (4,105) | t
--> path @> '' | (1,-2) | t
--> 'a.b5' @> path | (30,43650) | t
--> path <@ (select 'a.b5'::ltree) | (30,43650) | t
--> path ~ (select 'a.b5.*{1}'::lquery) | (29,43645) | t
--> (doc ->> 'on')::bool | (6,10500) | t
--> not (doc ->> 'off')::bool | (7,11200) | t
--> (doc ->> 'off')::bool is false | (7,11200) | t
--> doc -> 'n' = '1' | (2,-1) | t
--> doc -> 'n' = '1.0' | (2,-1) | t
--> doc -> 'n' = '1.50' | (1,-3) | t
--> doc -> 'n' = '-1' | (1,-4) | t
--> doc -> 'l' = '[1, 1]' | (2,-1) | t
--> doc -> 'n' in ('1', '1.5', '"x"', null, '20.0') | (4,16) | t
--> doc -> 'n' = '1' or doc -> 'n' = '2' | (3,1) | t
--> doc -> 'n' in (to_jsonb(1), to_jsonb(nullif(2, 2))) | (2,-1) | t
reset enable_seqscan;
select c, answer(c) from unnest(array[
  $$path <@ (select ''::ltree)$$, $$path <@ ''$$, $$path <@ (select null::ltree)$$, $$path @> (select null::ltree)$$, $$not path @> 'a.b5'$$,
  $$path ~ (select '*.c105'::lquery)$$, $$path ~ (select 'a.b5*.*'::lquery)$$, $$path <@ (select 'a.b5'::ltree) or path <@ (select 'a.b7'::ltree)$$,
  $$path <@ (select 'a.b5'::ltree) or path <@ (select ''::ltree)$$, $$(doc ->> 'on')::bool is not true$$, $$not (doc ->> 'on')::bool$$,
  $$(doc ->> 'on')::bool or not (doc ->> 'off')::bool$$, $$doc -> 'o' = '{"x": 1}'$$, $$doc -> 'o' = '{"x": 1.000}'$$,
  $$doc -> 'n' not in ('1', '2')$$, $$doc -> 'n' in ('1', doc -> 'l' -> 0)$$, $$doc -> 'o' in ('{"x": 1}', '{"x": 10}', '{}')$$,
  $$doc -> 'n' = to_jsonb(1.0) or to_jsonb(-1) = doc -> 'n' or path = 'a.b7'$$, $$doc -> 'o' = jsonb_build_object('x', 1.00) or doc -> 'l' = jsonb_build_array(20, 1.0)$$,
  $$doc -> 'n' = to_jsonb(1.5) or doc -> 'n' = doc -> 'l' -> 1$$, $$(doc -> 'n' = to_jsonb(1) and id < 0) or doc -> 'n' = to_jsonb(''::text) or doc -> 'n' = to_jsonb(0)$$]) c;
--> (c text, answer text)
--> path <@ (select ''::ltree) | (3004,4501486)
--> path <@ '' | (3004,4501486)
--> path <@ (select null::ltree) | (0,)
--> path @> (select null::ltree) | (0,)
--> not path @> 'a.b5' | (3001,4501486)
--> path ~ (select '*.c105'::lquery) | (1,105)
--> path ~ (select 'a.b5*.*'::lquery) | (330,495000)
--> path <@ (select 'a.b5'::ltree) or path <@ (select 'a.b7'::ltree) | (60,87360)
--> path <@ (select 'a.b5'::ltree) or path <@ (select ''::ltree) | (3004,4501486)
--> (doc ->> 'on')::bool is not true | (2999,4490985)
--> not (doc ->> 'on')::bool | (2994,4491000)
--> (doc ->> 'on')::bool or not (doc ->> 'off')::bool | (12,19700)
--> doc -> 'o' = '{"x": 1}' | (2,-1)
--> doc -> 'o' = '{"x": 1.000}' | (2,-1)
--> doc -> 'n' not in ('1', '2') | (3000,4501490)
--> doc -> 'n' in ('1', doc -> 'l' -> 0) | (3001,4501498)
--> doc -> 'o' in ('{"x": 1}', '{"x": 10}', '{}') | (3,9)
--> doc -> 'n' = to_jsonb(1.0) or to_jsonb(-1) = doc -> 'n' or path = 'a.b7' | (4,2)
--> doc -> 'o' = jsonb_build_object('x', 1.00) or doc -> 'l' = jsonb_build_array(20, 1.0) | (3,19)
--> doc -> 'n' = to_jsonb(1.5) or doc -> 'n' = doc -> 'l' -> 1 | (3,-4)
--> (doc -> 'n' = to_jsonb(1) and id < 0) or doc -> 'n' = to_jsonb(''::text) or doc -> 'n' = to_jsonb(0) | (1,-2)
select c.id, array(select a.id from node a where a.path @> c.path order by 1), (select count(*) from node d where d.path <@ c.path)
  from node c where c.id in (-5, -4, -3, -2, -1, 5, 105) order by 1;
--> (id int4, array _int4, count int8)
--> -5 | {-5,-2} | 1
--> -4 | {-4,-3,-2} | 1
--> -3 | {-3,-2} | 3002
--> -2 | {-2} | 3004
--> -1 | {} | 0
--> 5 | {-3,-2,5} | 30
--> 105 | {-3,-2,5,105} | 1
select c.id, count(a.id) from node c left join node a on a.path @> c.path where c.id in (-2, -1, 105) group by 1 order by 1;
--> (id int4, count int8)
--> -2 | 1
--> -1 | 0
--> 105 | 4
select count(*), sum(d.id) from node c join node d on d.path <@ c.path where c.id = 5;
--> (count int8, sum int8)
--> 30 | 43650
-- A path with too many ancestors to list: for many outer rows, and as the choice of partitions.
create table leaf as select g, (repeat('a.', case when g % 2 = 0 then 900 else 3 end) || g)::ltree as path from generate_series(1, 60) g;
--> 60 rows
select sum(cardinality(array(select id from node where node.path @> leaf.path))) from leaf;
--> (sum int8)
--> 120
create table branch (path ltree) partition by range (path);
create table branch_a partition of branch for values from (minvalue) to ('b');
create table branch_b partition of branch for values from ('b') to (maxvalue);
create index on branch (path);
insert into branch values ('a'), ('a.a'), ('b');
--> 3 rows
select path from branch where path @> (repeat('a.', 900) || 'a')::ltree order by 1;
--> (path ltree)
--> a
--> a.a
