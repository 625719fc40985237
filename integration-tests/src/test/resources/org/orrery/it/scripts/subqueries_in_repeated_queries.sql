-- IN, ALL and EXISTS keep their rows for all runs of the query around them, if no run changes these rows.
create table owners (id int primary key);
create table items (id int primary key, owner int, n int);
create table banned (id int, why int);
insert into owners select generate_series(1, 40);
--> 40 rows
insert into items select i, i % 40 + 1, i % 7 from generate_series(1, 200) i;
--> 200 rows
insert into banned select i * 3, i % 5 from generate_series(1, 2500) i;
--> 2500 rows
analyze;
select sum(p.id) from owners o,
  lateral (select id from items where owner = o.id and id not in (select id from banned where why = 1) order by n, id limit 2) p;
--> (sum int8)
--> 7800
-- The rows depend on the outermost row.
select sum(p.id) from owners o,
  lateral (select id from items where owner = o.id and id not in (select id from banned where why = o.id % 5) order by n, id limit 2) p;
--> (sum int8)
--> 7960
select sum((select sum(id) from items where owner >= o.id and (n = 0 or exists (select from banned b where b.id = items.id and why = o.id % 5))))
from owners o where id < 6;
--> (sum numeric)
--> 19049
-- EXISTS goes over from single runs to one table.
select sum((select sum(id) from items where owner = o.id and n < o.id and (n = 0 or exists (select from banned b where b.id = items.id)))) from owners o;
--> (sum numeric)
--> 8206
-- EXISTS reads only the first rows of a WITH query that ALL and IN read to its end.
with b as materialized (select id from banned)
select exists (select * from b), 7000 > all (select * from b), 7500 >= all (select * from b), 7500 in (select * from b);
--> (exists bool, ?column? bool, ?column? bool, ?column? bool)
--> t | f | t | t
-- A rule's action and its statement each see their own rows.
create table log (id int);
create rule logged as on update to owners do also insert into log values (old.id);
update owners set id = id + 100 where id < 3 and id not in (select id from log);
update owners set id = id + 100 where id < 5 and not exists (select from log where id = 4);
select id from log order by 1;
--> (id int4)
--> 1
--> 1
--> 2
--> 2
--> 3
--> 4
select count(*) from owners where id > 100;
--> (count int8)
--> 0
