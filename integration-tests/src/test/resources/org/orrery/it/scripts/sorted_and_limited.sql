-- ORDER BY, LIMIT and TABLESAMPLE.
create table a (i int, j int, t text);
create table b (i int, k int);
create table c (i int primary key, x numeric, y float8);
insert into a values (1,4,'one'),(2,3,'two'),(3,2,'three'),(null,0,'null'),(0,null,'zero');
--> 5 rows
insert into b values (1,-1),(2,2),(2,4),(5,-5),(null,null);
--> 5 rows
insert into c values (1,1.5,2),(2,2.5,3),(3,null,null);
--> 3 rows

-- Set operations are sorted by their columns, VALUES by any expression.
select 1 union select 2.5 order by 1 + 1;
--> ERROR | 0A000 | invalid UNION/INTERSECT/EXCEPT ORDER BY clause
--> position: 36
--> detail: Only result column names can be used, not expressions or functions.
--> hint: Add the expression/function to every SELECT, or move the UNION into a FROM clause.
select i from a union select k from b order by a.i;
--> ERROR | 42P01 | missing FROM-clause entry for table "a"
--> position: 48
(select i from a order by 1 limit 1) order by 1;
--> ERROR | 42601 | multiple ORDER BY clauses not allowed
--> position: 47
(select i from a limit 1) limit 2;
--> ERROR | 42601 | multiple LIMIT clauses not allowed
--> position: 33
(select i from a) order by j;
--> (i int4)
--> NULL
--> 3
--> 2
--> 1
--> 0
(select i from a limit 3) order by -i;
--> (i int4)
--> 3
--> 2
--> 1
values (1,2),(3,4) order by column1 + column2 desc;
--> (column1 int4, column2 int4)
--> 3 | 4
--> 1 | 2
values (1,2),(3,4) order by "*VALUES*".column1 desc limit 1;
--> (column1 int4, column2 int4)
--> 3 | 4
values (1),(2,3);
--> ERROR | 42601 | VALUES lists must all be the same length
--> position: 13
values (1),('a'::text);
--> ERROR | 42804 | VALUES types integer and text cannot be matched
--> position: 13
values (row(1,2)), (row(3,4));
--> (column1 record)
--> (1,2)
--> (3,4)
select * from (values (a.*)) s;
--> ERROR | 42P01 | missing FROM-clause entry for table "a"
--> position: 24
select (select array_agg(x) from (values (a.*)) s(x)) from a order by 1;
--> (array_agg _int4)
--> {0}
--> {1}
--> {2}
--> {3}
--> {NULL}
select v.* from a, lateral (values (a.*)) v order by 1, 2, 3;
--> (column1 int4, column2 int4, column3 text)
--> 0 | NULL | zero
--> 1 | 4 | one
--> 2 | 3 | two
--> 3 | 2 | three
--> NULL | 0 | null
values (generate_series(1,2));
--> ERROR | 0A000 | set-returning functions are not allowed in VALUES
--> position: 9
values (count(*));
--> ERROR | 42803 | aggregate functions are not allowed in VALUES
--> position: 9
table a order by 1 limit 1;
--> (i int4, j int4, t text)
--> 0 | NULL | zero
select '1' union select 1;
--> (?column? int4)
--> 1
select '1' union select '2' union select 1;
--> ERROR | 42804 | UNION types text and integer cannot be matched
--> position: 42
select null union all select null union all select 1;
--> ERROR | 42804 | UNION types text and integer cannot be matched
--> position: 52
select 'a'::varchar(3) union select 'b'::varchar(3) order by 1;
--> (varchar varchar)
--> a
--> b
select '{}'::json union select '{}';
--> ERROR | 42883 | could not identify an equality operator for type json
--> position: 8
select i from a union select i from b for update;
--> ERROR | 0A000 | FOR UPDATE is not allowed with UNION/INTERSECT/EXCEPT

-- What ORDER BY takes.
select * from a order by i using >;
--> (i int4, j int4, t text)
--> NULL | 0 | null
--> 3 | 2 | three
--> 2 | 3 | two
--> 1 | 4 | one
--> 0 | NULL | zero
select * from a order by i using =;
--> ERROR | 42809 | operator = is not a valid ordering operator
--> position: 34
--> hint: Ordering operators must be "<" or ">" members of btree operator families.
select * from a order by t using ~<~;
--> (i int4, j int4, t text)
--> NULL | 0 | null
--> 1 | 4 | one
--> 3 | 2 | three
--> 2 | 3 | two
--> 0 | NULL | zero
select * from a order by 'x';
--> ERROR | 42601 | non-integer constant in ORDER BY
--> position: 26
select * from a order by 1.5;
--> ERROR | 42601 | non-integer constant in ORDER BY
--> position: 26
select * from a order by null;
--> ERROR | 42601 | non-integer constant in ORDER BY
--> position: 26
select * from a order by true;
--> ERROR | 42601 | non-integer constant in ORDER BY
--> position: 26
select * from a order by -1;
--> ERROR | 42P10 | ORDER BY position -1 is not in select list
--> position: 26
select i as x, j as x from a order by x;
--> ERROR | 42702 | ORDER BY "x" is ambiguous
--> position: 39
select i as x, i as x from a order by x;
--> (x int4, x int4)
--> 0 | 0
--> 1 | 1
--> 2 | 2
--> 3 | 3
--> NULL | NULL
select i x, j x from a union select 1, 2 order by x;
--> ERROR | 42702 | ORDER BY "x" is ambiguous
--> position: 51

-- What LIMIT takes.
select * from a limit i;
--> ERROR | 42P10 | argument of LIMIT must not contain variables
--> position: 23
select * from a limit a.i + 1;
--> ERROR | 42P10 | argument of LIMIT must not contain variables
--> position: 23
select * from a order by 1 limit (select 2) offset (select 1);
--> (i int4, j int4, t text)
--> 1 | 4 | one
--> 2 | 3 | two
select * from a order by 1 limit null offset null;
--> (i int4, j int4, t text)
--> 0 | NULL | zero
--> 1 | 4 | one
--> 2 | 3 | two
--> 3 | 2 | three
--> NULL | 0 | null
select * from a order by 1 limit 1.6;
--> (i int4, j int4, t text)
--> 0 | NULL | zero
--> 1 | 4 | one
select * from a limit 'x';
--> ERROR | 22P02 | invalid input syntax for type bigint: "x"
--> position: 23
select * from a limit true;
--> ERROR | 42804 | argument of LIMIT must be type bigint, not type boolean
--> position: 23
select * from a limit count(*);
--> ERROR | 42803 | aggregate functions are not allowed in LIMIT
--> position: 23
select * from a limit generate_series(1,2);
--> ERROR | 0A000 | set-returning functions are not allowed in LIMIT
--> position: 23
select * from a limit row_number() over ();
--> ERROR | 42P20 | window functions are not allowed in LIMIT
--> position: 23
select (select k from b order by k limit 1 offset a.i) from a order by 1;
--> (k int4)
--> -5
--> -5
--> -1
--> 2
--> 4
select * from b order by i fetch first 2 rows with ties;
--> (i int4, k int4)
--> 1 | -1
--> 2 | 2
--> 2 | 4
select k from b order by i fetch first 2 rows with ties;
--> (k int4)
--> -1
--> 2
--> 4
select * from b fetch first 2 rows with ties;
--> ERROR | 42601 | WITH TIES cannot be specified without ORDER BY clause
select * from b order by i fetch first null rows with ties;
--> ERROR | 2201W | row count cannot be null in FETCH FIRST ... WITH TIES clause
select * from b order by i fetch first 0 rows with ties;
--> (i int4, k int4)
select * from b order by i offset 1 row fetch next row only;
--> (i int4, k int4)
--> 2 | 2
select * from b order by i fetch first 1 row with ties for update skip locked;
--> ERROR | 42601 | SKIP LOCKED and WITH TIES options cannot be used together
select * from b limit 1, 2;
--> ERROR | 42601 | LIMIT #,# syntax is not supported
--> position: 17
--> hint: Use separate LIMIT and OFFSET clauses.

-- DISTINCT ON.
select distinct on (i) * from b order by k;
--> ERROR | 42P10 | SELECT DISTINCT ON expressions must match initial ORDER BY expressions
--> position: 21
select distinct on (i, k) * from b order by i, 1+k, k;
--> ERROR | 42P10 | SELECT DISTINCT ON expressions must match initial ORDER BY expressions
--> position: 24
select distinct on (1) i, k from b order by 1, 2 desc;
--> (i int4, k int4)
--> 1 | -1
--> 2 | 4
--> 5 | -5
--> NULL | NULL
select distinct on (i%2) i from a order by i%2, i;
--> (i int4)
--> 0
--> 1
--> NULL
select distinct i from a order by j;
--> ERROR | 42P10 | for SELECT DISTINCT, ORDER BY expressions must appear in select list
--> position: 35

-- Samples.
select * from a tablesample system (100) order by 1, 2, 3;
--> (i int4, j int4, t text)
--> 0 | NULL | zero
--> 1 | 4 | one
--> 2 | 3 | two
--> 3 | 2 | three
--> NULL | 0 | null
select * from a tablesample bernoulli (0) repeatable (1);
--> (i int4, j int4, t text)
select * from a tablesample foo (1);
--> ERROR | 42704 | tablesample method foo does not exist
--> position: 29
select * from a tablesample system (101);
--> ERROR | 2202H | sample percentage must be between 0 and 100
select * from a tablesample system (null);
--> ERROR | 2202H | TABLESAMPLE parameter cannot be null
select * from a tablesample system (1) repeatable (null);
--> ERROR | 2202G | TABLESAMPLE REPEATABLE parameter cannot be null
select * from a tablesample system (1,2);
--> ERROR | 2202H | tablesample method system requires 1 argument, not 2
--> position: 29
with w as (select 1) select * from w tablesample system (1);
--> ERROR | 0A000 | TABLESAMPLE clause can only be applied to tables and materialized views
--> position: 36
select count(*) from (values (0),(100)) v(p), lateral (select * from a tablesample system (p)) s;
--> (count int8)
--> 5
-- FOR UPDATE does not keep a function of the select list below the LIMIT.
CREATE TABLE locked_page AS SELECT i, i % 5 g FROM generate_series(1, 100) i;
--> 100 rows
CREATE FUNCTION only_of_page(i int) RETURNS int STABLE LANGUAGE plpgsql AS 'BEGIN ASSERT i < 15; RETURN 2 * i; END';
SELECT i, only_of_page(i) FROM locked_page ORDER BY g DESC, i LIMIT 3 FOR UPDATE;
--> (i int4, only_of_page int4)
--> 4 | 8
--> 9 | 18
--> 14 | 28
SELECT a.i, only_of_page(b.i), (SELECT count(*) FROM locked_page WHERE i < a.i) FROM locked_page a JOIN locked_page b USING (i) ORDER BY a.g, i LIMIT 2 FOR SHARE;
--> (i int4, only_of_page int4, count int8)
--> 5 | 10 | 4
--> 10 | 20 | 9
