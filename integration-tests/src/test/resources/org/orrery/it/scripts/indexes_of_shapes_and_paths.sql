-- Polygons and circles, patterns of paths, and expressions that are NULL or intervals.
create extension if not exists ltree;
create table fence (id int, outline polygon, reach circle, path ltree, doc jsonb, began timestamp, ended timestamp);
insert into fence select g, polygon(box(point(g % 700, g % 3), point(g % 700 + 2, g % 3 + 1))), circle(point(g % 700, g % 3), g % 4),
  ('a.b' || g % 100 || case when g > 100 then '.c' || g else '' end)::ltree, case when g % 500 > 0 then '{"k": 1}' else '{}' end::jsonb,
  '2024-01-01', timestamp '2024-01-01' + g * interval '1 hour' from generate_series(1, 2000) g;
--> 2000 rows
insert into fence (id, outline, reach) values (-1, null, null), (-2, '((-1e5,-5),(1e5,-5),(0,1e5))', '<(0,0),1e5>');
--> 2 rows
create index on fence using gist (outline);
create index on fence using gist (reach);
create index on fence using gist (path);
create index on fence ((doc ->> 'k'));
create index on fence ((ended - began));
create function removed(condition text) returns int language plpgsql as $$
declare line text;
begin
  for line in execute 'explain analyze select * from fence where ' || condition loop
    if line like '%Rows Removed%' then return substring(line from '\d+'); end if;
  end loop;
  return 0;
end $$;
create function answer(condition text) returns text language plpgsql as
  $$declare a text; begin execute 'select (count(*), sum(id)) from fence where ' || condition into a; return a; end$$;
set enable_seqscan = off;
select c, answer(c), removed(c) < 200 as is_looked_up from unnest(array[
  $$outline @> polygon '((5.5,0.5))'$$, $$outline && polygon '((5,0),(6,0),(6,1))'$$, $$outline <@ polygon '((5,0),(5,9),(9,9),(9,0))'$$,
  $$outline ~= polygon(box '(3,0),(5,1)')$$, $$reach && circle '<(5,0),1>'$$, $$reach @> circle '<(5,0),0>'$$, $$reach <@ circle '<(5,0),4>'$$,
  $$path ~ 'a.b5.*'$$, $$path ~ 'a.b5'$$, $$doc ->> 'k' is null$$, $$ended - began between '1 day' and '26 hours'$$]) c;
--> (c text, answer text, is_looked_up bool)
--> outline @> polygon '((5.5,0.5))' | (3,2107) | t
--> outline && polygon '((5,0),(6,0),(6,1))' | (8,4231) | t
--> outline <@ polygon '((5,0),(5,9),(9,9),(9,0))' | (9,6354) | t
--> outline ~= polygon(box '(3,0),(5,1)') | (1,3) | t
--> reach && circle '<(5,0),1>' | (15,10567) | t
--> reach @> circle '<(5,0),0>' | (11,7050) | t
--> reach <@ circle '<(5,0),4>' | (11,7063) | t
--> path ~ 'a.b5.*' | (20,19100) | t
--> path ~ 'a.b5' | (1,5) | t
--> doc ->> 'k' is null | (6,4997) | t
--> ended - began between '1 day' and '26 hours' | (3,75) | t
reset enable_seqscan;
select c, answer(c) from unnest(array[
  $$outline @> point '(5.5,0.5)'$$, $$point '(5,1)' <@ reach$$, $$path ~ 'a.b5*.*'$$, $$path ~ 'a.B5@.*'$$, $$path ~ 'a.b5|b6.*'$$,
  $$path ~ 'a.!b5.*'$$, $$path ~ '*.c105'$$, $$doc ->> 'k' is null or id = 7$$, $$doc ->> 'k' is not null$$]) c;
--> (c text, answer text)
--> outline @> point '(5.5,0.5)' | (3,2107)
--> point '(5,1)' <@ reach | (13,8461)
--> path ~ 'a.b5*.*' | (220,220000)
--> path ~ 'a.B5@.*' | (20,19100)
--> path ~ 'a.b5|b6.*' | (40,38220)
--> path ~ 'a.!b5.*' | (1980,1981900)
--> path ~ '*.c105' | (1,105)
--> doc ->> 'k' is null or id = 7 | (7,5004)
--> doc ->> 'k' is not null | (1996,1996000)
select count(*), sum(id) from generate_series(1, 30) g join fence on outline @> point(g * 7 + 0.5, 1.5);
--> (count int8, sum int8)
--> 90 | 48420
select count(*), sum(a.id) from fence a join fence b on a.reach && b.reach where a.id between 1 and 20;
--> (count int8, sum int8)
--> 337 | 3623
select id from fence where doc ->> 'k' is null order by doc ->> 'k', id;
--> (id int4)
--> -2
--> -1
--> 500
--> 1000
--> 1500
--> 2000
select id from fence order by ended - began desc nulls last limit 2;
--> (id int4)
--> 2000
--> 1999
