create table t (a int, b int, c text);
insert into t values (3, 1, 'x'), (1, 2, 'z'), (4, 1, 'w'), (2, 2, 'y');
--> 4 rows
select string_agg(r::text, ' ') from (select a, rank() over (order by a) x, rank() over (order by c) y from t) r;
--> (string_agg text)
--> (1,1,4) (2,2,3) (3,3,2) (4,4,1)
select string_agg(r::text, ' ') from (select a, rank() over (order by a) x, rank() over (order by a desc) y from t) r;
--> (string_agg text)
--> (1,1,4) (2,2,3) (3,3,2) (4,4,1)
select a, row_number() over (), lag(a) over (order by c) from t order by c;
--> (a int4, row_number int8, lag int4)
--> 4 | 1 | NULL
--> 3 | 2 | 4
--> 2 | 3 | 3
--> 1 | 4 | 2
select a, row_number() over (partition by b), sum(a) over (partition by b order by a desc) from t order by b, a desc;
--> (a int4, row_number int8, sum int8)
--> 4 | 1 | 4
--> 3 | 2 | 7
--> 2 | 1 | 2
--> 1 | 2 | 3
create function upto(int, int) returns setof int language sql as 'select generate_series($1, $2)';
create operator ~~~ (leftarg = int, rightarg = int, function = upto);
select a, (a ~~~ 4) + 1 as n from t where a > 2 order by 1, 2;
--> (a int4, n int4)
--> 3 | 4
--> 3 | 5
--> 4 | 5
select from t where 1 ~~~ 2 = 1;
--> ERROR | 0A000 | set-returning functions are not allowed in WHERE
--> position: 23
create operator < (leftarg = int, rightarg = int, function = int4gt);
select a from t order by a using operator(order_of_windows.<);
--> ERROR | 42809 | operator < is not a valid ordering operator
--> position: 34
--> hint: Ordering operators must be "<" or ">" members of btree operator families.
select bool_and(n = m), bool_and(n = place) from (select *, rank() over (order by r) place from (select random() r, row_number() over (order by random()) n, rank() over (order by random()) m from generate_series(1, 50)) s) u;
--> (bool_and bool, bool_and bool)
--> t | t
create sequence s;
select b, nextval('s') % 2 as half, count(*) over (partition by nextval('s') % 2) from (values (1), (1), (1)) v(b) order by 2;
--> (b int4, half int8, count int8)
--> 1 | 0 | 1
--> 1 | 1 | 2
--> 1 | 1 | 2
select currval('s');
--> (currval int8)
--> 3
