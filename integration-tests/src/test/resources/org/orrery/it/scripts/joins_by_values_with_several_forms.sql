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
checkpoint;
insert into series values (5001, 'm1', '{"a": 0.50}', '{0.50,NULL}', 'empty', '(0.50,)', '[1.0]'), (5002, null, null, null, null, null, null);
create table wanted (n int, metric text, labels jsonb, amounts numeric[], span numrange, place pair, extra jsonb);
insert into wanted values (1, 'm2', '{"a": 7.00, "host": "h7"}', '{7.0,1.00}', '[7.0,8.00)', '(7.0,t7)', '[7.0]'),
  (2, 'm2', '{"host": "h7", "a": 7}', '{7,1}', '[7,8)', '(7,t7)', '[7]'),
  (3, 'm0', '{"a": 9, "host": "h9"}', '[0:1]={9,1}', '[9,10]', '(9.000,)', '[1]'),
  (4, 'm1', '{"a": 0.5}', '{0.5,NULL}', 'empty', '(0.5,)', 'null'),
  (5, 'm1', '{"a": 6000}', '{}', '(,)', '(,)', '[]'),
  (6, null, null, null, null, null, null);
analyze;
select n, id from wanted join series using (labels) order by n;
select n, id from wanted left join series using (metric, labels) order by n;
select n, id from wanted join series using (amounts) order by n;
select n, id from series right join wanted using (span) order by n;
select n, id from wanted left join series using (place) order by n;
select n, id from wanted join series using (extra) order by n, id;
select n, id from wanted w left join series s on s.labels -> 'a' = w.labels -> 'a' order by n;
select count(*), count(n), count(id) from wanted full join series using (labels);
select n, id from wanted w join series s on s.labels is not distinct from w.labels order by n;
select n, id from wanted w join series s on s.labels = w.labels or s.span = w.span order by n, id;
select id from series where labels in (select labels from wanted) order by id;
select count(*) from series where extra not in (select extra from wanted where n < 6);
select n from wanted w where not exists (select from series s where s.place = w.place) order by n;
select n, (select sum(id) from series s where s.extra = w.extra) from wanted w order by n;
select id from unnest(array['{"a": 1.0, "host": "h1"}', '{"a": 1, "host": "h2"}']::jsonb[]) labels join series using (labels);
select n, b.id from wanted w join series a on a.labels = w.labels join series b on b.extra = a.extra order by n, b.id;
select count(*) from wanted w join series s using (labels) where n > 6;
-- Groups and first rows of other keys are not computed from some of their rows.
select n, share from wanted join (select extra, 12 / (count(*) - 1) as share from series group by extra) g using (extra) order by n;
select n, id from wanted join (select distinct on (extra) extra, id from series order by extra, id desc) f using (extra) order by n;
-- Writes
update series s set metric = 'seen' from wanted w where w.labels = s.labels and w.n > 1;
merge into series s using (select * from wanted where n in (3, 5)) w on s.labels = w.labels
  when matched then update set labels = '{"a": 9.0, "host": "h9"}' when not matched then insert (id, labels) values (6000, w.labels);
delete from series s using wanted w where w.amounts = s.amounts and w.n = 1;
select n, id, s.labels from wanted w join series s using (labels) order by n;
-- A composite type that has gained a field
alter type pair add attribute note text;
select n, id from wanted join series using (place) order by n;
-- Partitions by such keys
create table parts (labels jsonb unique, id int) partition by range (labels);
create table low partition of parts for values from (minvalue) to ('{"a": 9.0, "host": "h9"}');
create table high partition of parts default;
insert into parts select labels, id from series where labels is not null;
select n, id from wanted join parts using (labels) order by n;
