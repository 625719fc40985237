-- Groups, windows and joins read few rows by an index on an expression or under a collation, also of partitions.
create table tag (id int primary key, name text, title text collate "und-x-icu", amount numeric);
insert into tag select g, case when g % 2 = 0 then 'N' else 'n' end || g % 1500, case when g % 3 = 0 then 'T' else 't' end || g % 1000,
  case when g % 2 = 0 then g % 1501 else g % 1501 + 0.0 end from generate_series(1, 6000) g;
--> 6000 rows
insert into tag values (-1, null, null, null);
--> 1 row
create index on tag (lower(name), id);
create index on tag (title, id);
create index on tag ((amount::text));
create table parted (id int, name text) partition by range (id);
create table parted1 partition of parted for values from (minvalue) to (3000);
create table parted2 (name text, id int);
alter table parted attach partition parted2 default;
insert into parted select id, name from tag;
--> 6001 rows
create index on parted (id);
create index on parted (lower(name));
analyze tag;
analyze parted;
create function rows_read(query text) returns numeric language plpgsql as $$
declare plan jsonb;
begin
  execute 'explain (analyze, format json) ' || query into plan;
  return (select sum(((n ->> 'Actual Rows')::numeric + coalesce((n ->> 'Rows Removed by Filter')::numeric, 0)) * (n ->> 'Actual Loops')::numeric)
    from jsonb_path_query(plan, 'strict $.** ? (exists (@."Relation Name"))') n);
end $$;
create function answer(query text) returns text language plpgsql as
  $$declare a text; begin execute 'select array_agg(q) from (' || query || ') q' into a; return a; end$$;
set enable_seqscan = off;
set enable_hashjoin = off;
select answer(q), rows_read(q) < 2000 as is_looked_up from unnest(array[
  $$select distinct lower(name) from tag order by 1 limit 3$$,
  $$select lower(name), 1 / (count(*) - 1) from tag where name is not null group by 1 order by 1 limit 3$$,
  $$select distinct on (lower(name)) id from tag order by lower(name), id limit 3$$,
  $$select title, count(*) from tag group by 1 order by 1 limit 3$$,
  $$select distinct on (title) id from tag order by title, id limit 3$$,
  $$select id from tag where (title, id) > ('t7', 2000) order by title, id limit 5$$,
  $$select * from (select lower(name) as k, id, rank() over (partition by lower(name) order by id) from tag) x where k = 'n7' order by id$$,
  $$select id from (values ('n7', 8), ('n9', 9)) v(k, n) join tag on lower(name) = k or id = n order by 1$$,
  $$select id from (values ('n7'), ('n9')) v(k) join parted on lower(name) = k order by 1$$,
  $$select id from (values ('n7', 8), ('n9', 9)) v(k, n) join parted on lower(name) = k or id = n order by 1$$]) q;
--> (answer text, is_looked_up bool)
--> {(n0),(n1),(n10)} | t
--> {"(n0,0)","(n1,0)","(n10,0)"} | t
--> {(1500),(1),(10)} | t
--> {"(t0,4)","(T0,2)","(t1,4)"} | t
--> {(1000),(3000),(1)} | t
--> {(3007),(4007),(2007),(5007),(70)} | t
--> {"(n7,7,1)","(n7,1507,2)","(n7,3007,3)","(n7,4507,4)"} | t
--> {(7),(8),(9),(1507),(1509),(3007),(3009),(4507),(4509)} | t
--> {(7),(9),(1507),(1509),(3007),(3009),(4507),(4509)} | t
--> {(7),(8),(9),(1507),(1509),(3007),(3009),(4507),(4509)} | t
reset enable_seqscan;
reset enable_hashjoin;
select answer(q) from unnest(array[
  $$select lower(name), count(*) from tag group by 1 order by 1 desc limit 3$$,
  $$select lower(name), count(*) from tag group by rollup (1) order by 1 nulls first, 2 limit 3$$,
  $$select lower(name) from tag group by 1 having min(id) > 1400 order by 1 limit 3$$,
  $$select lower(name), count(*) from tag group by name order by 1 limit 3$$,
  $$select count(*) from tag where amount in (0, 1) group by amount order by amount::text limit 2$$,
  $$select lower(name), count(*) over () from tag order by 1 limit 2$$,
  $$select lower(name), id, sum(id) over (partition by lower(name)) from tag order by 1, 2 limit 5$$,
  $$select id from tag where (title, id) < ('T7', 2000) order by title desc, id desc limit 5$$,
  $$select id from tag where (title, id) > (null, 2000) order by title, id limit 5$$,
  $$select id from tag where title > 'T999' or title = 'T1' order by 1$$,
  $$select * from (select distinct on (title) title, id from tag order by title, id desc) x where title > 't999' or title is null$$,
  $$select * from (select lower(name) as k, rank() over (partition by lower(name) order by id), count(*) over () from tag) x where k = 'n7' order by 2$$,
  $$select * from (select amount + 0 as k, count(*) over (partition by amount + 0) from tag where id in (7, 1508)) x order by k::text$$,
  $$select k, id from (values ('n7', 7), (null, -1), ('x', null)) v(k, n) left join parted on lower(name) = k or id = n order by 1, 2$$]) q;
--> (answer text)
--> {"(,1)","(n999,4)","(n998,4)"}
--> {"(,1)","(,6001)","(n0,4)"}
--> {(n0),(n1401),(n1402)}
--> {"(n0,4)","(n1,4)","(n10,4)"}
--> {(3),(4)}
--> {"(n0,6001)","(n0,6001)"}
--> {"(n0,1500,15000)","(n0,3000,15000)","(n0,4500,15000)","(n0,6000,15000)","(n1,1,9004)"}
--> {(4007),(3007),(1007),(7),(3699)}
--> NULL
--> {(2001),(5001)}
--> {"(T999,3999)","(,-1)"}
--> {"(n7,1,6001)","(n7,2,6001)","(n7,3,6001)","(n7,4,6001)"}
--> {"(7,2)","(7.0,2)"}
--> {"(n7,7)","(n7,1507)","(n7,3007)","(n7,4507)","(x,)","(,-1)"}
-- A condition that tells equal keys apart leaves their partition whole.
select s, id, n from (values ('7.0'), ('8')) v(s), lateral (
  select * from (select id, amount + 0 as k, count(*) over (partition by amount + 0) as n from tag) x where k::text = s) y order by 1, 2;
--> (s text, id int4, n int8)
--> 7.0 | 7 | 4
--> 7.0 | 3009 | 4
--> 8 | 8 | 4
--> 8 | 3010 | 4

-- An index of an expression does not serve one whose constant has another scale.
create table scaled as select n::numeric as amount from generate_series(1, 3000) n;
--> 3000 rows
create index on scaled (((amount * 1.0)::text));
select amount from scaled where (amount * 1.00)::text = '3.00';
--> (amount numeric)
--> 3
