-- WITH TIES over a large table finds its rows by top-Ns of growing size, and sorts all only for many ties.
create table t as select g id, g%50000 a, g%3 b, nullif(g%1000,0) c from generate_series(1,140000) g;
--> 140000 rows
analyze t;
select count(*), sum(id) from (select id from t order by a*2 desc fetch first 3 rows with ties) s;
--> (count int8, sum int8)
--> 4 | 299994
select count(*), sum(id) from (select id from t order by c+1 desc fetch first 1 rows with ties) s;
--> (count int8, sum int8)
--> 140 | 9870000
select count(*), sum(a) from (select a from t order by a+1 offset 10 fetch first 900 rows with ties) s;
--> (count int8, sum int8)
--> 901 | 138153
select a from t where id*2<9 order by a+1 desc fetch first 7 rows with ties;
--> (a int4)
--> 4
--> 3
--> 2
--> 1
select a from t where id*2<23 order by a+1 desc fetch first 3 rows with ties;
--> (a int4)
--> 11
--> 10
--> 9
select a from t where id*2<0 order by a+1 desc fetch first 3 rows with ties;
--> (a int4)
select a from t order by a+1 desc fetch first 0 rows with ties;
--> (a int4)
select a from t order by a desc fetch first 3 rows with ties;
--> (a int4)
--> 49999
--> 49999
--> 49998
--> 49998
select b, id from t where id*2<23 order by b, id offset 9 fetch first 1 rows with ties;
--> (b int4, id int4)
--> 2 | 8
select count(*), sum(id) from (select id from t order by id % 100 fetch first 3 rows with ties) s;
--> (count int8, sum int8)
--> 1400 | 98070000
