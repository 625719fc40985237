-- DISTINCT ON takes rows before set-returning functions make more of them, when ORDER BY needs none.
create table g(a int, b int, l int[]); insert into g values (1,1,'{5,6}'),(1,2,'{7}'),(2,3,'{8,9,10}'),(null,4,'{}'),(null,0,'{1}');
select distinct on (a) a, generate_series(1, 3) from g order by a;
--> (a int4, generate_series int4)
--> 1 | 1
--> 1 | 2
--> 1 | 3
--> 2 | 1
--> 2 | 2
--> 2 | 3
--> NULL | 1
--> NULL | 2
--> NULL | 3
select distinct on (a) a, b, unnest(l) from g order by a, b desc;
--> (a int4, b int4, unnest int4)
--> 1 | 2 | 7
--> 2 | 3 | 8
--> 2 | 3 | 9
--> 2 | 3 | 10
select distinct on (a) a, b, unnest(l) u from g order by a, b desc, u;
--> (a int4, b int4, u int4)
--> 1 | 2 | 7
--> 2 | 3 | 8
--> NULL | 0 | 1
select distinct on (a) a, unnest(l) from g order by a, b limit 3;
--> (a int4, unnest int4)
--> 1 | 5
--> 1 | 6
--> 2 | 8
select distinct on (a) sum(b), a, generate_series(1, 2) from g group by a, l order by a, sum(b);
--> (sum int8, a int4, generate_series int4)
--> 1 | 1 | 1
--> 1 | 1 | 2
--> 3 | 2 | 1
--> 3 | 2 | 2
--> 0 | NULL | 1
--> 0 | NULL | 2
select distinct on (a) a, generate_series(1, 2), row_number() over (order by b) from g order by a, b;
--> (a int4, generate_series int4, row_number int8)
--> 1 | 1 | 2
--> 1 | 2 | 2
--> 2 | 1 | 4
--> 2 | 2 | 4
--> NULL | 1 | 1
--> NULL | 2 | 1
select distinct on (a + 1) b, generate_series(1, 2) from g order by a + 1, b;
--> (b int4, generate_series int4)
--> 1 | 1
--> 1 | 2
--> 3 | 1
--> 3 | 2
--> 0 | 1
--> 0 | 2
select * from (select distinct on (a) a, unnest(l) u from g order by a, b) x where u > 1 order by 1, 2;
--> (a int4, u int4)
--> 1 | 5
--> 1 | 6
--> 2 | 8
--> 2 | 9
--> 2 | 10
select distinct on (b % 2) unnest(l) from g order by b % 2, b;
--> (unnest int4)
--> 1
--> 5
--> 6
select distinct a, generate_series(1, 2) from g order by a, 2;
--> (a int4, generate_series int4)
--> 1 | 1
--> 1 | 2
--> 2 | 1
--> 2 | 2
--> NULL | 1
--> NULL | 2
select distinct on (a) a, generate_series(1, 2) from (values (1), (2)) v(a);
--> (a int4, generate_series int4)
--> 1 | 1
--> 2 | 1
-- Sort keys that are subqueries or volatile are computed once, before the sets.
select distinct on (a) a, b, generate_series(1, 2) from g order by a, (select count(*) from g h where h.b > g.b);
--> (a int4, b int4, generate_series int4)
--> 1 | 2 | 1
--> 1 | 2 | 2
--> 2 | 3 | 1
--> 2 | 3 | 2
--> NULL | 4 | 1
--> NULL | 4 | 2
select distinct on (1) (select count(*) from g h where h.a = g.a), generate_series(b, (select g.b + 1)), (select -g.b) from g order by 1, b;
--> (count int8, generate_series int4, ?column? int4)
--> 0 | 0 | 0
--> 0 | 1 | 0
--> 1 | 3 | -3
--> 1 | 4 | -3
--> 2 | 1 | -1
--> 2 | 2 | -1
create sequence turns;
select distinct on (a) a, nextval('turns') > 0, generate_series(1, 2) from g order by a, 2;
--> (a int4, ?column? bool, generate_series int4)
--> 1 | t | 1
--> 1 | t | 2
--> 2 | t | 1
--> 2 | t | 2
--> NULL | t | 1
--> NULL | t | 2
select currval('turns');
--> (currval int8)
--> 5
