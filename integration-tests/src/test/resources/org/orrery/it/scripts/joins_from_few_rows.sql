-- A join without a key looks up the partners of its few rows, on whichever side they are written.
create extension if not exists ltree;
create table item (id int primary key, grp int, path ltree, ids int[], span int4range, words tsvector);
insert into item select g, g % 1200, ('a.b' || g % 1000 || case when g > 1000 then '.c' || g else '' end)::ltree, array[g, g + 1],
  int4range(g, g + 2), ('w' || g)::tsvector from generate_series(1, 12000) g;
--> 12000 rows
insert into item values (-1, 5, null, null, null, null), (-2, 5, 'z', '{}', 'empty', '');
--> 2 rows
create index on item (grp);
create index on item using gist (path);
create index on item using gin (ids);
create index on item using gist (span);
create index on item using gin (words);
create table visit (id int primary key, x int, y int);
insert into visit select g, nullif(g * 7, 21), g % 4 * 7 from generate_series(1, 40000) g;
--> 40000 rows
analyze item, visit;
create function rows_read(plan jsonb) returns numeric language sql as $$
  select coalesce(sum((greatest((node ->> 'Actual Rows')::numeric, 1) + coalesce((node ->> 'Rows Removed by Filter')::numeric, 0)) * (node ->> 'Actual Loops')::numeric), 0)
  from jsonb_path_query(plan, 'strict $.** ? (exists (@."Relation Name"))') node $$;
create function outcome(query text, out answer text, out reads_little bool) language plpgsql as $$
declare plan jsonb;
begin
  execute 'select (count(*), sum(a.id), sum(b.id)) from ' || query into answer;
  execute 'explain (analyze, format json) select a.id, b.id from ' || query into plan;
  reads_little := rows_read(plan) < 5000;
end $$;
select c, side, o.* from unnest(array['a.path @> b.path', 'a.ids && b.ids', 'a.span && b.span']) c, unnest('{a,b}'::text[]) side,
  outcome(format('item a join item b on %s where %s.grp = 5', c, side)) o order by c collate "C", side;
--> (c text, side text, answer text, reads_little bool)
--> a.ids && b.ids | a | (30,162150,162150) | t
--> a.ids && b.ids | b | (30,162150,162150) | t
--> a.path @> b.path | a | (22,54103,120103) | t
--> a.path @> b.path | b | (20,58093,108093) | t
--> a.span && b.span | a | (30,162150,162150) | t
--> a.span && b.span | b | (30,162150,162150) | t
select * from outcome($$item a join item b on a.words @@ ('w' || b.id)::tsquery where b.grp = 6$$);
--> (answer text, reads_little bool)
--> (10,54060,54060) | t
-- Nothing tells the planner that a range has few rows.
select q, o.* from unnest(array[
  'visit a join item b on b.span @> a.x where a.id < 9',
  'item b join visit a on b.ids @> array[a.x] where a.id between 1 and 8',
  'visit a left join item b on b.span @> a.x where a.id < 9',
  'item b right join visit a on b.id between a.x and a.x + 1 where a.id < 9',
  'visit a join item b on b.id = a.x or b.id = a.y where a.id < 9',
  'visit a left join item b on b.id = a.x or b.id = a.y where a.id < 9',
  'visit a join item b on b.span @> a.x where a.id < 0']) q, outcome(q) o;
--> (q text, answer text, reads_little bool)
--> visit a join item b on b.span @> a.x where a.id < 9 | (14,66,455) | t
--> item b join visit a on b.ids @> array[a.x] where a.id between 1 and 8 | (14,66,455) | t
--> visit a left join item b on b.span @> a.x where a.id < 9 | (15,69,455) | t
--> item b right join visit a on b.id between a.x and a.x + 1 where a.id < 9 | (15,69,469) | t
--> visit a join item b on b.id = a.x or b.id = a.y where a.id < 9 | (11,54,294) | t
--> visit a left join item b on b.id = a.x or b.id = a.y where a.id < 9 | (11,54,294) | t
--> visit a join item b on b.span @> a.x where a.id < 0 | (0,,) | t
-- Arrays of keys, and a condition without a key in a chain of joins.
select q, o.* from unnest(array[
  'visit a join item b on a.id = any (b.ids) where b.id < 9',
  'item c join visit a on a.x = c.id join item b on a.id = any (b.ids) where b.id = 2',
  'visit a join visit c on c.id = a.x left join item b on b.span @> c.x where a.id < 9',
  '(select v.id, i.id as b from visit v left join item i on i.span @> v.x order by v.id limit 5) a join item b on b.id = a.b',
  '(select i.id, v.id as v from item i join visit v on v.id = any (i.ids) order by i.id, v.id limit 5) a join item b on b.id = a.v',
  'item b left join visit a on a.id = any (b.ids) where b.id < 9',
  'visit a join item b on b.id = 1 where exists (select from item c where a.id = any (c.ids) and c.id = 5)',
  'visit a join item b on b.id = 1 where a.id < 9 and not exists (select from item c where c.span @> a.x)']) q, outcome(q) o;
--> (q text, answer text, reads_little bool)
--> visit a join item b on a.id = any (b.ids) where b.id < 9 | (16,80,72) | t
--> item c join visit a on a.x = c.id join item b on a.id = any (b.ids) where b.id = 2 | (1,2,2) | t
--> visit a join visit c on c.id = a.x left join item b on b.span @> c.x where a.id < 9 | (14,66,3227) | t
--> (select v.id, i.id as b from visit v left join item i on i.span @> v.x order by v.id limit 5) a join item b on b.id = a.b | (4,6,40) | t
--> (select i.id, v.id as v from item i join visit v on v.id = any (i.ids) order by i.id, v.id limit 5) a join item b on b.id = a.v | (5,9,11) | t
--> item b left join visit a on a.id = any (b.ids) where b.id < 9 | (18,80,69) | t
--> visit a join item b on b.id = 1 where exists (select from item c where a.id = any (c.ids) and c.id = 5) | (2,11,2) | t
--> visit a join item b on b.id = 1 where a.id < 9 and not exists (select from item c where c.span @> a.x) | (1,3,1) | t
select count(*), sum(id) from visit a where not exists (select from item c where a.x = any (c.ids || null::int) and c.grp = 5);
--> (count int8, sum int8)
--> 39998 | 800018627
-- Writes and row locks look partners up too. A row that several look-ups find is written once.
create function written(statement text, out answer text, out reads_little bool) language plpgsql as $$
declare plan jsonb;
begin
  execute 'explain (analyze, format json) ' || statement into plan;
  reads_little := rows_read(plan) < 5000;
  select (count(*), sum(grp)) into answer from item;
end $$;
begin;
select q, o.* from unnest(array[
  'update item b set grp = b.grp + 1 from visit a where b.ids @> array[a.y] and a.id < 9',
  'update item b set grp = b.grp + 1 from visit a where (b.id = a.x or b.id = a.y) and a.id < 9',
  'update item a set grp = a.grp + 2000 from item b where a.span && b.span and b.grp = 50',
  'update item a set grp = a.grp + 1 from visit b where b.id between a.id and a.id + 2 and a.grp = 60',
  'merge into item b using (select * from visit where id < 9) a on b.span @> a.x when matched then update set grp = a.id when not matched then insert values (-a.id, 1)',
  'select from visit a join item b on b.span @> a.x where a.id < 9 for update of b',
  'delete from item b using visit a where b.span @> a.y and a.id < 9']) q, written(q) o;
--> (q text, answer text, reads_little bool)
--> update item b set grp = b.grp + 1 from visit a where b.ids @> array[a.y] and a.id < 9 | (12002,7194016) | t
--> update item b set grp = b.grp + 1 from visit a where (b.id = a.x or b.id = a.y) and a.id < 9 | (12002,7194024) | t
--> update item a set grp = a.grp + 2000 from item b where a.span && b.span and b.grp = 50 | (12002,7256024) | t
--> update item a set grp = a.grp + 1 from visit b where b.id between a.id and a.id + 2 and a.grp = 60 | (12002,7256034) | t
--> merge into item b using (select * from visit where id < 9) a on b.span @> a.x when matched then update set grp = a.id when not matched then insert values (-a.id, 1) | (12003,7251635) | t
--> select from visit a join item b on b.span @> a.x where a.id < 9 for update of b | (12003,7251635) | t
--> delete from item b using visit a where b.span @> a.y and a.id < 9 | (11997,7251585) | t
declare found cursor for select b.id from visit a join item b on b.ids @> array[a.x] where a.id in (10, 11) order by 1 for update of b;
fetch 2 from found;
--> (id int4)
--> 69
--> 70
delete from item where current of found returning id;
--> (id int4)
--> 70
rollback;
-- Few right rows are compared with each left row; if they prove to be many, they are looked up after all.
create function most_loops(query text) returns numeric language plpgsql as $$
declare plan jsonb;
begin
  execute 'explain (analyze, format json) ' || query into plan;
  return (select max(loops::numeric) from jsonb_path_query(plan, 'strict $.** ? (exists (@."Relation Name"))."Actual Loops"') loops);
end $$;
select most_loops('select a.id, b.id from item a left join item b on b.path @> a.path and b.id in (5, 6)') < 10 as is_compared;
--> (is_compared bool)
--> t
select count(*), count(b.id) from item a left join item b on b.path @> a.path and b.id in (5, 6);
--> (count int8, count int8)
--> 12002 | 24
select count(*) from item a where not exists (select from item b where b.path @> a.path and b.id in (5, 6, -1));
--> (count int8)
--> 11978
update item set grp = 7 where id between 2000 and 2120;
--> 121 rows
select count(*), count(b.id) from item a left join item b on b.path @> a.path and b.grp = 7 and b.id % 9 > 0 where a.id < 4000;
--> (count int8, count int8)
--> 4001 | 115
-- Left rows that prove to be many are not read again for each join, nor for each round of a limit.
create function visits_read(query text) returns numeric language plpgsql as $$
declare plan jsonb;
begin
  execute 'explain (analyze, format json) ' || query into plan;
  return (select max(loops::numeric) from jsonb_path_query(plan, 'strict $.** ? (@."Relation Name" == "visit")."Actual Loops"') loops);
end $$;
create view chain as select a.id, b.id as b, c.id as c, d.id as d, e.id as e from visit a left join item b on b.span @> a.x
  left join item c on c.span @> a.x + 1 left join item d on d.id = a.x + 2 or d.id = b.id + 9 left join item e on e.span @> a.x + 3 where a.id between 1700 and 1900;
select visits_read('table chain') <= 2 as is_read_once, count(*), sum(id), sum(b), sum(c), sum(d), sum(e) from chain;
--> (is_read_once bool, count int8, sum int8, sum int8, sum int8, sum int8, sum int8)
--> t | 414 | 725307 | 2723670 | 2723898 | 2724968 | 2724352
select visits_read('select a.id, b.id from visit a join item b on b.span @> -a.x and b.span @> a.id limit 10');
--> (visits_read numeric)
--> 1
-- Too many rows, too many partners, and rows without a partner that count.
select q, (outcome(q)).answer from unnest(array[
  'visit a join item b on b.span @> a.x where a.id < 500',
  'visit a join item b on b.id between a.x and a.x + 900 where a.id < 9',
  'visit a left join item b on b.id = a.x or b.id = a.y where a.id < 500',
  '(select * from visit where id < 9) a right join item b on b.span @> a.x',
  '(select * from visit where id < 9) a full join item b on b.id = a.x and b.span @> a.y']) q;
--> (q text, answer text)
--> visit a join item b on b.span @> a.x where a.id < 500 | (996,249494,1745960)
--> visit a join item b on b.id between a.x and a.x + 900 where a.id < 9 | (6307,29733,3046281)
--> visit a left join item b on b.id = a.x or b.id = a.y where a.id < 500 | (871,218494,878458)
--> (select * from visit where id < 9) a right join item b on b.span @> a.x | (12002,66,72005997)
--> (select * from visit where id < 9) a full join item b on b.id = a.x and b.span @> a.y | (12008,36,72005997)
select count(*) from visit a join item b on b.span @> (10 / a.y) where a.id < 9;
--> ERROR | 22012 | division by zero
-- A path with too many ancestors for a list.
delete from item where id > 1100;
--> 10900 rows
drop index item_path_idx;
create index on item (path);
select id from item where path @> ('a.b5.c1005' || repeat('.x', 20000))::ltree order by 1;
--> (id int4)
--> 5
--> 1005
-- An array that fails is not computed for EXISTS before a row gets to it.
create table list (members text);
insert into list values ('{1,2}'), ('bad');
--> 2 rows
analyze list;
select count(*) from visit a where a.x + 0 < 0 and exists (select from list where a.id = any (members::int[]));
--> (count int8)
--> 0
select count(*) from visit a where a.id + 0 < 0 and not exists (select from list where a.id = any (string_to_array(members, ',')::int[]));
--> (count int8)
--> 0
-- The table that is looked up has conditions of its own.
select q, o.* from unnest(array[
  'visit a join item b on b.span @> a.x and b.grp <> 7 where a.id < 5',
  'visit a left join item b on b.ids @> array[a.x] and b.grp not in (7, 13, 14) where a.id < 5',
  'unnest(array[7, 8, null, 0]) a (id) left join item b on b.ids @> array[a.id] and b.words::text not like ''%7%''',
  'visit a left join item b on (b.id = a.x or b.id = a.y) and b.grp <> 7 where a.id < 5']) q, outcome(q) o;
--> (q text, answer text, reads_little bool)
--> visit a join item b on b.span @> a.x and b.grp <> 7 where a.id < 5 | (5,13,88) | t
--> visit a left join item b on b.ids @> array[a.x] and b.grp not in (7, 13, 14) where a.id < 5 | (5,14,61) | t
--> unnest(array[7, 8, null, 0]) a (id) left join item b on b.ids @> array[a.id] and b.words::text not like '%7%' | (4,15,14) | t
--> visit a left join item b on (b.id = a.x or b.id = a.y) and b.grp <> 7 where a.id < 5 | (4,10,63) | t
-- These reject nearly all rows, so the look-ups end early.
select most_loops('select a.id, b.id from visit a left join item b on b.id between a.x and a.x + 9000 and b.words::text like ''%7777%'' where a.id < 20') < 5 as has_ended;
--> (has_ended bool)
--> t
select count(*), count(b.id) from visit a left join item b on b.id between a.x and a.x + 9000 and b.words::text like '%7777%' where a.id < 20;
--> (count int8, count int8)
--> 19 | 0
