create collation ci (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
create table words (g int, x text collate ci, y text collate "en-x-icu", z text collate "C");
insert into words values (1, 'a', 'a', 'a'), (1, 'a', 'B', 'B'), (1, 'b', 'b', 'b'), (1, 'B', 'A', 'A'), (1, 'B', 'c', 'c'), (2, 'c', 'd', 'd'), (2, null, 'e', 'e');
--> 7 rows
select g, lower(mode() within group (order by x)), lower((mode() within group (order by array[x] desc))[1]) from words group by g order by g;
--> (g int4, lower text, lower text)
--> 1 | b | b
--> 2 | c | NULL
select lower(mode() within group (order by row(x))::text), mode() within group (order by y) from words;
--> (lower text, mode text)
--> (b) | a
with recursive r(n, x) as (select 0, 'a' collate ci union select (n + 1) % 2, upper(x) from r) select * from r;
--> (n int4, x text)
--> 0 | a
--> 1 | A
with recursive r(x) as (select row('a'::text collate ci) union select row('A'::text collate ci) from r) select * from r;
--> (x record)
--> (a)
with recursive r(x) as (select 'a' collate ci union select x from (values ('A'), ('b'), ('B')) v(y), lateral (select y collate ci x from r) s) select count(*) from r a, r b;
--> (count int8)
--> 4
create function compared() returns text language plpgsql as $$
declare
  r record;
  c cursor for select z as y from words where z = 'a';
  seen text := '';
begin
  for r in select y, z from words where g = 1 order by z loop
    seen := seen || (r.y < 'B')::int || (r.z < 'B')::int || ' ';
  end loop;
  select y into r from words where z = 'a';
  r.y := r.y || 'x';
  seen := seen || (r.y < 'B') || ' ' || pg_collation_for(r.y) || ' ';
  open c;
  fetch c into r;
  seen := seen || (r.y < 'B') || ' ' || pg_collation_for(r.y);
  return seen;
end $$;
select compared();
--> (compared text)
--> 11 00 10 10 00 true "en-x-icu" false "C"
