-- An index over unsealed rows finds texts that are coded, that lie back to back, and that are kept apart as large.
create table word (n int, w text);
create index on word (w);
insert into word select g, case when g % 5000 = 0 then repeat('w' || g, 20000) when g % 999 = 0 then '' when g % 777 > 0 then 'wä' || g end
  from generate_series(1, 20000) g;
--> 20000 rows
select k, (select count(*) from word where w = 'wä' || k), (select count(*) from word where w > 'wä' || k and w <= 'wä' || k || '5')
  from unnest(array[1, 777, 1638, 8192, 8193, 16384, 16385, 19999]) k;
--> (k int4, count int8, count int8)
--> 1 | 1 | 5544
--> 777 | 0 | 5
--> 1638 | 1 | 6
--> 8192 | 1 | 0
--> 8193 | 1 | 0
--> 16384 | 1 | 0
--> 16385 | 1 | 0
--> 19999 | 1 | 0
select n from word where w >= 'w10000' and w < 'w2' order by n;
--> (n int4)
--> 10000
--> 15000
select n from word where w = repeat('w15000', 20000);
--> (n int4)
--> 15000
select count(*) from word where w = '';
--> (count int8)
--> 20
select count(*) from word where w is null;
--> (count int8)
--> 23
