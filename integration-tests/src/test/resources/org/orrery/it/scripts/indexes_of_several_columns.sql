-- An index of several columns is searched column by column, and a short list by the table's order.
create table k (a text, b int, c float8, d int, primary key (a, d));
insert into k select 'k'||g%3, nullif(g%700,5), case g%4 when 0 then '-0'::float8 when 1 then 0 when 2 then 'NaN' end, g from generate_series(1,4500) g;
--> 4500 rows
create table n (a int, b int, c text, f float8);
insert into n select nullif(g%3,1), nullif(g*7%1000,7), nullif('c'||g%50,'c3'), case g%4 when 0 then '-0'::float8 when 1 then 0 when 2 then 'NaN' end from generate_series(1,4500) g;
--> 4500 rows
create index on n (c); create index on k (a,b); create index on k (c,d); create index on n (a,b,c); create index on n (f,b);
vacuum k, n;
select count(*), sum(d) from k where a='k1' and d in (1,2,4,1024,3073,4498,99999);
--> (count int8, sum int8)
--> 5 | 8600
select count(*), sum(d) from k where a in ('k1','k7');
--> (count int8, sum int8)
--> 1500 | 3374250
select count(*), sum(d) from k where a='k1' and b=7;
--> (count int8, sum int8)
--> 3 | 6321
select count(*), sum(d) from k where a='k1' and b is null;
--> (count int8, sum int8)
--> 2 | 4910
select count(*), sum(d) from k where a='k2' and b in (0,5,8,699);
--> (count int8, sum int8)
--> 7 | 17522
select count(*), sum(d) from k where a='k2' and b > 698;
--> (count int8, sum int8)
--> 2 | 6298
select count(*), sum(d) from k where a='k2' and b < 1;
--> (count int8, sum int8)
--> 2 | 4900
select count(*), sum(d) from k where c=0 and d in (4,5,6,4001);
--> (count int8, sum int8)
--> 3 | 4010
select count(*), sum(d) from k where c='NaN' and d between 4 and 11;
--> (count int8, sum int8)
--> 2 | 16
select count(*), sum(d) from k where c is null and d = 7;
--> (count int8, sum int8)
--> 1 | 7
select sum((select count(*) from n where a is null and b = g)), sum((select count(*) from n where a = 2 and b = g and c = 'c'||g%50)), sum((select count(*) from n where f = 0 and b = g)) from generate_series(0,20) g;
--> (sum numeric, sum numeric, sum numeric)
--> 30 | 1 | 44
select count(*) from n where a is null and b is null and c = 'c1';
--> (count int8)
--> 2
select count(*) from n where a = 0 and b = 21 and c is null;
--> (count int8)
--> 2
begin; delete from k where d = 4; update k set b = 7 where d = 1024;
select count(*), sum(d), sum(b) from k where a='k1' and d in (1,2,4,1024,3073,4498,99999);
--> (count int8, sum int8, sum int8)
--> 4 | 8596 | 579
rollback;
