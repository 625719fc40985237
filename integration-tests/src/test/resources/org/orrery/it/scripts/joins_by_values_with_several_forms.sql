-- A join finds its partners by the one form that an index keeps of equal values, whatever form its own rows have.
create type pair as (amount numeric, tag text);
create table series (id int primary key, metric text, labels jsonb, amounts numeric[] unique, span numrange, place pair unique, extra jsonb, unique (metric, labels));
create index on series (span);
create index on series (extra);
create index on series ((labels -> 'a'));
create unique index on series (labels);
insert into series select g, 'm' || g % 5, jsonb_build_object('a', g, 'host', 'h' || g % 50), array[g, 1], numrange(g, g + 1), (g, nullif('t' || g % 9, 't0'))::pair,
    case when g % 7 <> 0 then jsonb_build_array(g % 1500) end
  from generate_series(1, 5000) g;
--> 5000 rows
checkpoint;
insert into series values (5001, 'm1', '{"a": 0.50}', '{0.50,NULL}', 'empty', '(0.50,)', '[1.0]'), (5002, null, null, null, null, null, null);
--> 2 rows
create table wanted (n int, metric text, labels jsonb, amounts numeric[], span numrange, place pair, extra jsonb);
insert into wanted values (1, 'm2', '{"a": 7.00, "host": "h7"}', '{7.0,1.00}', '[7.0,8.00)', '(7.0,t7)', '[7.0]'),
  (2, 'm2', '{"host": "h7", "a": 7}', '{7,1}', '[7,8)', '(7,t7)', '[7]'),
  (3, 'm0', '{"a": 9, "host": "h9"}', '[0:1]={9,1}', '[9,10]', '(9.000,)', '[1]'),
  (4, 'm1', '{"a": 0.5}', '{0.5,NULL}', 'empty', '(0.5,)', 'null'),
  (5, 'm1', '{"a": 6000}', '{}', '(,)', '(,)', '[]'),
  (6, null, null, null, null, null, null);
--> 6 rows
analyze;
select n, id from wanted join series using (labels) order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | 9
--> 4 | 5001
select n, id from wanted left join series using (metric, labels) order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | NULL
--> 4 | 5001
--> 5 | NULL
--> 6 | NULL
select n, id from wanted join series using (amounts) order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 4 | 5001
select n, id from series right join wanted using (span) order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | NULL
--> 4 | 5001
--> 5 | NULL
--> 6 | NULL
select n, id from wanted left join series using (place) order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | 9
--> 4 | 5001
--> 5 | NULL
--> 6 | NULL
select n, id from wanted join series using (extra) order by n, id;
--> (n int4, id int4)
--> 1 | 1507
--> 1 | 3007
--> 1 | 4507
--> 2 | 1507
--> 2 | 3007
--> 2 | 4507
--> 3 | 1
--> 3 | 1501
--> 3 | 3001
--> 3 | 5001
select n, id from wanted w left join series s on s.labels -> 'a' = w.labels -> 'a' order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | 9
--> 4 | 5001
--> 5 | NULL
--> 6 | NULL
select count(*), count(n), count(id) from wanted full join series using (labels);
--> (count int8, count int8, count int8)
--> 5005 | 6 | 5003
select n, id from wanted w join series s on s.labels is not distinct from w.labels order by n;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | 9
--> 4 | 5001
--> 6 | 5002
select n, id from wanted w join series s on s.labels = w.labels or s.span = w.span order by n, id;
--> (n int4, id int4)
--> 1 | 7
--> 2 | 7
--> 3 | 9
--> 4 | 5001
select id from series where labels in (select labels from wanted) order by id;
--> (id int4)
--> 7
--> 9
--> 5001
select count(*) from series where extra not in (select extra from wanted where n < 6);
--> (count int8)
--> 4280
select n from wanted w where not exists (select from series s where s.place = w.place) order by n;
--> (n int4)
--> 5
--> 6
select n, (select sum(id) from series s where s.extra = w.extra) from wanted w order by n;
--> (n int4, sum int8)
--> 1 | 9021
--> 2 | 9021
--> 3 | 9504
--> 4 | NULL
--> 5 | NULL
--> 6 | NULL
select id from unnest(array['{"a": 1.0, "host": "h1"}', '{"a": 1, "host": "h2"}']::jsonb[]) labels join series using (labels);
--> (id int4)
--> 1
select n, b.id from wanted w join series a on a.labels = w.labels join series b on b.extra = a.extra order by n, b.id;
--> (n int4, id int4)
--> 3 | 9
--> 3 | 1509
--> 3 | 3009
--> 3 | 4509
--> 4 | 1
--> 4 | 1501
--> 4 | 3001
--> 4 | 5001
select count(*) from wanted w join series s using (labels) where n > 6;
--> (count int8)
--> 0
-- Groups and first rows of other keys are not computed from some of their rows.
select n, share from wanted join (select extra, 12 / (count(*) - 1) as share from series group by extra) g using (extra) order by n;
--> (n int4, share int8)
--> 1 | 6
--> 2 | 6
--> 3 | 4
select n, id from wanted join (select distinct on (extra) extra, id from series order by extra, id desc) f using (extra) order by n;
--> (n int4, id int4)
--> 1 | 4507
--> 2 | 4507
--> 3 | 5001
-- Writes
update series s set metric = 'seen' from wanted w where w.labels = s.labels and w.n > 1;
--> 3 rows
merge into series s using (select * from wanted where n in (3, 5)) w on s.labels = w.labels
  when matched then update set labels = '{"a": 9.0, "host": "h9"}' when not matched then insert (id, labels) values (6000, w.labels);
--> 2 rows
delete from series s using wanted w where w.amounts = s.amounts and w.n = 1;
--> 1 row
select n, id, s.labels from wanted w join series s using (labels) order by n;
--> (n int4, id int4, labels jsonb)
--> 3 | 9 | {"a": 9.0, "host": "h9"}
--> 4 | 5001 | {"a": 0.50}
--> 5 | 6000 | {"a": 6000}
-- A composite type that has gained a field
alter type pair add attribute note text;
select n, id from wanted join series using (place) order by n;
--> (n int4, id int4)
--> 3 | 9
--> 4 | 5001
-- Partitions by such keys
create table parts (labels jsonb unique, id int) partition by range (labels);
create table low partition of parts for values from (minvalue) to ('{"a": 9.0, "host": "h9"}');
create table high partition of parts default;
insert into parts select labels, id from series where labels is not null;
--> 5001 rows
select n, id from wanted join parts using (labels) order by n;
--> (n int4, id int4)
--> 3 | 9
--> 4 | 5001
--> 5 | 6000
-- The newest row of each series, whose labels were written in several forms
create table points (at int not null, labels jsonb, place pair, v int);
create index on points (labels, at desc);
insert into points select g, case when g % 101 <> 0 then ('{"a": ' || g % 200 || (array['', '.0', '.00'])[1 + g % 3] || ', "host": "h' || g % 50 || '"}')::jsonb end,
    (g % 200, 't' || g % 200 % 9, null)::pair, g % 977
  from generate_series(1, 20000) g;
--> 20000 rows
checkpoint;
insert into points values (20001, '{"a": 7.000, "host": "h7"}', '(7.0,t7,)', -1);
--> 1 row
delete from points where at in (19809, 19810);
--> 2 rows
select n, at, v from wanted w left join lateral (select * from points p where p.labels = w.labels order by at desc limit 1) l on true order by n;
--> (n int4, at int4, v int4)
--> 1 | 20001 | -1
--> 2 | 20001 | -1
--> 3 | 19609 | 69
--> 4 | NULL | NULL
--> 5 | NULL | NULL
--> 6 | NULL | NULL
select n, (select at from points p where p.labels = w.labels and at < 1000 * n order by at desc limit 1) from wanted w order by n;
--> (n int4, at int4)
--> 1 | 807
--> 2 | 1807
--> 3 | 2809
--> 4 | NULL
--> 5 | NULL
--> 6 | NULL
select count(*), sum(at) from series s, lateral (select at from points p where p.labels = s.labels order by at desc limit 1) l;
--> (count int8, sum int8)
--> 198 | 3939493
select count(*), sum(at) from series s, lateral (select at from points p where p.labels = s.labels and v > 900 order by at limit 1) l;
--> (count int8, sum int8)
--> 198 | 564693
select count(*), sum(at) from series s, lateral (select at from points p where p.place = s.place order by at desc limit 1) l where id < 400;
--> (count int8, sum int8)
--> 176 | 3502216
select count(*), sum(at) from series s, lateral (select at from points p where p.labels > s.labels order by at desc limit 1) l where id < 30;
--> (count int8, sum int8)
--> 28 | 559984
select t, (select max(at) from points where labels = case when t like '{%' then t::jsonb end) from unnest(array['{"a": 3, "host": "h3"}', 'no json']) t;
--> (t text, max int4)
--> {"a": 3, "host": "h3"} | 19803
--> no json | NULL
