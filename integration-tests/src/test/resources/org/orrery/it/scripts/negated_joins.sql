-- NOT around the conditions that tie rows together is moved into them.
create table a (id int, room int8, starts timestamptz, ends timestamptz, x float8, n numeric, name text, place box);
insert into a select g, nullif(g % 4, 3), timestamptz '2026-01-01Z' + nullif(g, 7) * interval '1 hour', timestamptz '2026-01-01Z' + (g + g % 9) * interval '1 hour', (array[1, 'NaN', null, 0, '-0']::float8[])[1 + g % 5], (array[1, 1.0, 'NaN', null]::numeric[])[1 + g % 4], 'n' || nullif(g % 3, 0), box(point(0, 0), point(g % 3, (array[1, 'NaN']::float8[])[1 + g % 2])) from generate_series(1, 30) g;
--> 30 rows
insert into a select * from a where id < 4;
--> 3 rows
select count(*), sum(a.id * b.id) from a join a b on not (a.ends <= b.starts or a.starts >= b.ends or a.room <> b.room);
--> (count int8, sum int8)
--> 45 | 13656
select count(*), count(b.id) from a left join a b on not (a.id <> b.room or b.name is null or a.id = 2);
--> (count int8, count int8)
--> 45 | 14
select count(*), count(a.id), count(b.id) from a full join a b on not (a.id <> b.id + 5);
--> (count int8, count int8, count int8)
--> 41 | 36 | 33
select count(*) filter (where a.x = 'NaN'), count(*) from a, a b where not (a.x < b.x) and not (a.n <> b.n);
--> (count int8, count int8)
--> 68 | 159
select count(*) from a, a b where not (a.name is distinct from b.name or a.room is not distinct from b.room);
--> (count int8)
--> 264
select count(*) from a, a b where not (not (a.id = b.id and not (a.name > b.name)) or not a.room = b.room);
--> (count int8)
--> 22
select count(*) from a, a b where not (a.name collate "C" > b.name or a.starts::date >= b.ends);
--> (count int8)
--> 297
select count(*) from a, a b where not (a.id < b.id and a.room = b.room);
--> (count int8)
--> 771
select count(*) from a, a b where not ((a.id, a.room) <> (b.id, b.room));
--> (count int8)
--> 29
select count(*) from a, a b where not (b.room = 0 or a.id / b.room <> b.id);
--> (count int8)
--> 21
select count(*) from a join (select * from a where false) b on not (a.id <> b.id);
--> (count int8)
--> 0
select count(*) from a where not (exists (select from a b where b.room = a.room and b.id > a.id + 20) or a.room = 1);
--> (count int8)
--> 12
select count(*) from a where not (a.id in (select room from a) or a.id > 10);
--> (count int8)
--> 0
select count(*) from a where not (a.id not in (select room from a) or a.id > 10);
--> (count int8)
--> 4
select sum((select count(*) from a b where not (b.room <> a.room or b.id >= a.id))) from a;
--> (sum numeric)
--> 91
