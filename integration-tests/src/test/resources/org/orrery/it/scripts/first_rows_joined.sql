-- Subqueries that join the rows of an outer row's key, sort them and take the first few.
create table sale (id int primary key, shop int, day int, clerk int, code text);
insert into sale select g, g % 60, nullif(g * 7 % 1009 / 3, 5), nullif(g % 47, 3), case when g % 47 > 40 then 'x' else g::text end from generate_series(1, 3000) g;
--> 3000 rows
create index on sale (shop, day);
create table clerk (id int primary key, rank int);
insert into clerk select g, g % 7 from generate_series(0, 40) g;
--> 41 rows
create table note (sale int, n int);
insert into note select g % 3000, g from generate_series(1, 7000, 2) g;
--> 3500 rows
create index on note (sale);
create table part (like sale) partition by range (id);
create table part1 partition of part for values from (0) to (1000);
create table part2 partition of part default;
create index on part (shop, id);
insert into part select * from sale;
--> 3000 rows
analyze sale, clerk, note, part;
create function outcome(subquery text) returns text language plpgsql as $$
declare answer text;
begin
  execute 'select count(*) || '' '' || left(md5(coalesce(string_agg((g, x)::text, '''' order by g, x), '''')), 8)
    from generate_series(-1, 62) g, lateral (' || subquery || ') x' into answer;
  return answer;
end $$;
-- Joins that keep all rows, drop some, drop most, repeat them or pad them.
select joined, outcome(format('select s.id, c.rank from sale s %s where shop = g order by day desc, s.id limit 2', joined)) as of_table,
  outcome(format('select s.id, c.rank from part s %s where shop = g and s.id < g * 50 order by s.id desc limit 1', joined)) as of_partitions,
  outcome(format('select s.id, c.rank from sale s %s where shop = g order by day / 100 nulls first, c.rank, s.id limit 3 offset 1', joined)) as by_both,
  outcome(format('select s.id, c.rank from sale s %s where shop = g order by s.id limit abs(g) %% 9', joined)) as by_outer_limit
from unnest(array['left join clerk c on c.id = clerk', 'join clerk c on c.id = clerk', 'join clerk c on c.id = clerk and rank = 2',
  'join clerk c on c.id = clerk and rank < g % 9', 'join clerk c on c.rank = clerk']) joined;
--> (joined text, of_table text, of_partitions text, by_both text, by_outer_limit text)
--> left join clerk c on c.id = clerk | 120 8c43db0a | 59 2b762645 | 180 ccce238e | 231 c259787c
--> join clerk c on c.id = clerk | 120 94025c3d | 59 317f1c66 | 180 4bd7a090 | 231 7a4dcfe9
--> join clerk c on c.id = clerk and rank = 2 | 120 081496ab | 54 a4e04f81 | 180 5d83a4a4 | 217 1f398af3
--> join clerk c on c.id = clerk and rank < g % 9 | 106 f4190c50 | 52 27512508 | 159 420ea704 | 231 0509372e
--> join clerk c on c.rank = clerk | 120 9a6c3b89 | 56 87e9b818 | 180 a26b1105 | 231 4af9cd78
-- Rows that tie in the table's keys are told apart by the other table.
select outcome('select s.id, n from sale s join note on sale = s.id where shop = g order by clerk, n desc limit 2');
--> (outcome text)
--> 60 2f4ca4e2
select outcome('select s.id, n from sale s left join note on sale = s.id where shop = g order by shop, n desc nulls last, s.id limit 1');
--> (outcome text)
--> 60 3c0e70e0
select outcome('select s.id, n, rank from note join sale s on sale = s.id join clerk c on c.id = clerk where shop = g order by s.id desc, n limit 4');
--> (outcome text)
--> 120 97d81c23
select outcome('select id from sale s where shop = g and exists (select from note where sale = s.id and n > 3000) order by id limit 2');
--> (outcome text)
--> 60 2fbff983
select outcome('select id from sale s where shop = g and not exists (select from note where sale = s.id and n < 2000) order by id limit 2');
--> (outcome text)
--> 120 9d9217dc
-- The sorted table is the padded one, or a condition above the join rejects padded rows.
select outcome('select s.id, c.id from clerk c left join sale s on clerk = c.id and shop = g order by s.id nulls first, c.id limit 5');
--> (outcome text)
--> 320 95390e8f
select outcome('select s.id, c.id from clerk c full join (select * from sale where shop = g) s on clerk = c.id order by s.id desc, c.id limit 5');
--> (outcome text)
--> 320 e26e4918
select outcome('select s.id from sale s left join clerk c on c.id = clerk where shop = g and coalesce(rank, 9) > 5 order by s.id limit 2');
--> (outcome text)
--> 120 0375e0e5
-- A column is not computed for rows that the join drops.
select outcome('select code::int from sale s join clerk c on c.id = clerk where shop = g order by s.id limit 1');
--> (outcome text)
--> 60 18980724
select outcome('select code::int from sale s join clerk c on c.id = clerk where shop = g order by code::int desc limit 1');
--> (outcome text)
--> 60 e2ac522d
-- Pages of one key's rows in partitions.
select s.id, rank from part s join clerk c on c.id = clerk where shop = 7 order by s.id desc limit 3 offset 2;
--> (id int4, rank int4)
--> 2827 | 0
--> 2707 | 0
--> 2647 | 1
select s.id, rank from part s join clerk c on c.id = clerk and rank = 2 where shop = 7 order by s.id desc limit 5;
--> (id int4, rank int4)
--> 2587 | 2
--> 2467 | 2
--> 1567 | 2
--> 1447 | 2
--> 667 | 2
select s.id, rank from part s left join clerk c on c.id = clerk where shop = 7 order by day / 200, rank desc, s.id limit 4;
--> (id int4, rank int4)
--> 187 | NULL
--> 607 | NULL
--> 1507 | NULL
--> 2347 | NULL
-- A value that one side's key has goes to a key of another type, in which it may not fit.
create table wide (id int8, code varchar(5));
insert into wide values (7, '7'), (5000000000, '7 '), (null, null);
--> 3 rows
select outcome('select s.id, w.id from sale s join wide w on w.id = shop where g = w.id order by s.id limit 2');
--> (outcome text)
--> 2 572d00c4
select count(*), count(s.id) from wide w left join sale s on w.id = shop where w.id = 5000000000;
--> (count int8, count int8)
--> 1 | 0
select count(*), count(w.id) from sale s left join wide w on w.id = shop and w.id = 7::int2 where shop < 9;
--> (count int8, count int8)
--> 450 | 50
select count(*), count(s.id) from wide w full join sale s on w.id = shop where 7 = w.id;
--> (count int8, count int8)
--> 50 | 50
select w.id, s.id from wide w left join sale s on w.code = s.code where w.code = '7 ';
--> (id int8, id int4)
--> 5000000000 | NULL
select w.id, s.id from wide w join sale s on w.code = s.code where w.code = '7'::char(3);
--> (id int8, id int4)
--> 7 | 7
select w.id, s.id from wide w join sale s on w.code = s.code where '7' = s.code;
--> (id int8, id int4)
--> 7 | 7
