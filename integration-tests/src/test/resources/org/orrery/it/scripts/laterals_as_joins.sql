-- A LATERAL with few rows finds the left rows by its keys, and gives what it would row by row.
create table owner (id int, team int, code text);
insert into owner select nullif(g % 40, 0), g % 10, case when g % 40 > 30 then 'none' else g::text end from generate_series(1, 80) g;
--> 80 rows
create table thing as select g as id, nullif(g % 31, 0) as owner, g % 7 as n from generate_series(1, 600) g;
--> 600 rows
analyze owner, thing;
select count(*), sum(t.id), sum(o.team) from thing t, lateral (select team from owner where id = t.owner and team = 3) o;
--> (count int8, sum int8, sum int8)
--> 116 | 34472 | 348
select count(*), sum(o.sum) from thing t, lateral (select team, code::int + t.n as sum from owner where id = t.owner) o where team = 3;
--> (count int8, sum int8)
--> 116 | 4162
select count(*), count(o.team) from thing t left join lateral (select team from owner where id = t.owner) o on true where o.team < 2;
--> (count int8, count int8)
--> 234 | 234
select count(*), count(o.team) from thing t left join lateral (select team from owner where id = t.owner and team = 1) o on true where o.team < 2 or n = 1;
--> (count int8, count int8)
--> 197 | 118
select count(*), count(o.team) from thing t left join lateral (select team from owner where id = t.owner and team = 1) o on true where coalesce(o.team, 0) < 2;
--> (count int8, count int8)
--> 659 | 118
select count(*) from thing t left join lateral (select max(team) as top from owner where id = t.owner) o on n > 2 where top > 7;
--> (count int8)
--> 66
select count(*) from thing t, lateral (select from owner where id = t.owner + 1 and team = t.n and code = '3') o;
--> (count int8)
--> 3
select sum(p.id) from thing t, lateral (select a.id from owner a join owner b on b.id = a.team where a.id = t.owner and a.code = '13') o, lateral (select id from owner where id = o.id and team = 3) p;
--> (sum int8)
--> 988
select g, (select count(*) from thing t, lateral (select team from owner where id = t.owner and team = g and code = g::text) o) from generate_series(1, 3) g;
--> (g int4, count int8)
--> 1 | 20
--> 2 | 20
--> 3 | 20
-- A select list that reads the outer row is computed only for the rows that it asks for.
select sum((select 100 / (team - t.n + 10) from owner where id = t.owner and team < 9 and code::text like '_')) from thing t;
--> (sum int8)
--> 1456
select count((select t.id from owner where id = t.owner and team = 3 and code = '3')) from thing t;
--> (count int8)
--> 20
select count(*), sum(o.sum) from thing t left join lateral (select code::int + t.n as sum from owner where id = t.owner) o on true;
--> (count int8, sum int8)
--> 1181 | 44524
select count(*), sum(o.sum) from thing t left join lateral (select code::int * t.n as sum from owner where id = t.owner order by code desc limit 1) o on true;
--> (count int8, sum int8)
--> 600 | 84497
select count(*), sum(o.sum) from thing t, lateral (select id * t.n as sum from owner where team = t.owner order by id desc limit 3) o;
--> (count int8, sum int8)
--> 540 | 50792
select sum(cardinality(array(select team + t.n from owner where id = t.owner))) from thing t;
--> (sum int8)
--> 1162
select sum((select team + t.n from owner where id = t.owner)) from thing t;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
select sum((select team from owner where id = t.owner limit 1)), count((select 1 from owner where id = t.owner + 20 limit 1)) from thing t;
--> (sum int8, count int8)
--> 2611 | 372
