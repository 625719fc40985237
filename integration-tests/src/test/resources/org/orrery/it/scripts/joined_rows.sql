-- Names in joins, and the rows of their sides as values.
create table a (i int, j int, t text);
create table b (i int, k int);
create table c (i int primary key, x numeric, y float8);
insert into a values (1,4,'one'),(2,3,'two'),(3,2,'three'),(null,0,'null'),(0,null,'zero');
--> 5 rows
insert into b values (1,-1),(2,2),(2,4),(5,-5),(null,null);
--> 5 rows
insert into c values (1,1.5,2),(2,2.5,3),(3,null,null);
--> 3 rows

-- Aliases of joins and of USING.
select * from a join b using (i) as x where x.i = 1;
--> (i int4, j int4, t text, k int4)
--> 1 | 4 | one | -1
select x.* from a join b using (i) as x order by 1;
--> (i int4)
--> 1
--> 2
--> 2
select x.t from a join b using (i) as x;
--> ERROR | 42703 | column x.t does not exist
--> position: 8
--> hint: Perhaps you meant to reference the column "a.t".
select row(x.*) from a join b using (i) as x order by 1;
--> (row record)
--> (1)
--> (2)
--> (2)
select row_to_json(x.*) from a join b using (i) as x;
--> (row_to_json json)
--> {"i":1}
--> {"i":2}
--> {"i":2}
select * from (a join b using (i) as x) as xx where x.i = 1;
--> ERROR | 42P01 | missing FROM-clause entry for table "x"
--> position: 53
select * from a a1 join b a2 using (i) as a1;
--> ERROR | 42712 | table name "a1" specified more than once
select * from a full join b on false order by 1, 2, 3, 4, 5;
--> (i int4, j int4, t text, i int4, k int4)
--> 0 | NULL | zero | NULL | NULL
--> 1 | 4 | one | NULL | NULL
--> 2 | 3 | two | NULL | NULL
--> 3 | 2 | three | NULL | NULL
--> NULL | 0 | null | NULL | NULL
--> NULL | NULL | NULL | 1 | -1
--> NULL | NULL | NULL | 2 | 2
--> NULL | NULL | NULL | 2 | 4
--> NULL | NULL | NULL | 5 | -5
--> NULL | NULL | NULL | NULL | NULL
select * from a natural join (b natural join c) order by 1, 2, 3, 4, 5;
--> (i int4, j int4, t text, k int4, x numeric, y float8)
--> 1 | 4 | one | -1 | 1.5 | 2
--> 2 | 3 | two | 2 | 2.5 | 3
--> 2 | 3 | two | 4 | 2.5 | 3
select * from (a cross join b) tx (ii, jj, tt, ii2, kk, x);
--> ERROR | 42P10 | join expression "tx" has 5 columns available but 6 columns specified
select * from (a join b using (i)) j(a,b) order by 1,2,3,4;
--> (a int4, b int4, t text, k int4)
--> 1 | 4 | one | -1
--> 2 | 3 | two | 2
--> 2 | 3 | two | 4
select j from (a join b using (i)) j order by 1;
--> (j int4)
--> 3
--> 3
--> 4
select * from a join b using (i, i);
--> ERROR | 42701 | column name "i" appears more than once in USING clause
select * from a join b using (zz);
--> ERROR | 42703 | column "zz" specified in USING clause does not exist in left table
select * from (a cross join b) join c using (i);
--> ERROR | 42702 | common column name "i" appears more than once in left table

-- What an item of FROM may read of the items before it.
select * from a, (select a.i) s;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "a"
--> position: 26
--> hint: There is an entry for table "a", but it cannot be referenced from this part of the query.
select * from a, (select j) s;
--> ERROR | 42703 | column "j" does not exist
--> position: 26
--> hint: There is a column named "j" in table "a", but it cannot be referenced from this part of the query.
select * from a right join lateral (select a.i) s on true;
--> ERROR | 42P10 | invalid reference to FROM-clause entry for table "a"
--> position: 44
--> detail: The combining JOIN type must be INNER or LEFT for a LATERAL reference.
select * from a full join lateral generate_series(1, a.i) s on true;
--> ERROR | 42P10 | invalid reference to FROM-clause entry for table "a"
--> position: 54
--> detail: The combining JOIN type must be INNER or LEFT for a LATERAL reference.
select * from a left join lateral (select a.i, k from b where b.i = a.i) s on s.k > 2 order by 1, 2, 3, 4, 5;
--> (i int4, j int4, t text, i int4, k int4)
--> 0 | NULL | zero | NULL | NULL
--> 1 | 4 | one | NULL | NULL
--> 2 | 3 | two | 2 | 4
--> 3 | 2 | three | NULL | NULL
--> NULL | 0 | null | NULL | NULL
select * from a, lateral (select max(a.i)) s;
--> ERROR | 42803 | aggregate functions are not allowed in FROM clause of their own query level
--> position: 34
select * from a, b join c on a.i = c.i;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "a"
--> position: 30
--> hint: There is an entry for table "a", but it cannot be referenced from this part of the query.
select * from a, b join c on j = c.i;
--> ERROR | 42703 | column "j" does not exist
--> position: 30
--> hint: There is a column named "j" in table "a", but it cannot be referenced from this part of the query.
select * from a, lateral (select * from b join c on a.i = c.i) s order by 1, 2, 3, 4, 5;
--> (i int4, j int4, t text, i int4, k int4, i int4, x numeric, y float8)
--> 1 | 4 | one | 1 | -1 | 1 | 1.5 | 2
--> 1 | 4 | one | 2 | 2 | 1 | 1.5 | 2
--> 1 | 4 | one | 2 | 4 | 1 | 1.5 | 2
--> 1 | 4 | one | 5 | -5 | 1 | 1.5 | 2
--> 1 | 4 | one | NULL | NULL | 1 | 1.5 | 2
--> 2 | 3 | two | 1 | -1 | 2 | 2.5 | 3
--> 2 | 3 | two | 2 | 2 | 2 | 2.5 | 3
--> 2 | 3 | two | 2 | 4 | 2 | 2.5 | 3
--> 2 | 3 | two | 5 | -5 | 2 | 2.5 | 3
--> 2 | 3 | two | NULL | NULL | 2 | 2.5 | 3
--> 3 | 2 | three | 1 | -1 | 3 | NULL | NULL
--> 3 | 2 | three | 2 | 2 | 3 | NULL | NULL
--> 3 | 2 | three | 2 | 4 | 3 | NULL | NULL
--> 3 | 2 | three | 5 | -5 | 3 | NULL | NULL
--> 3 | 2 | three | NULL | NULL | 3 | NULL | NULL
select * from a, b left join lateral (select a.j + b.k z) s on true order by 1, 2, 3, 4, 5;
--> (i int4, j int4, t text, i int4, k int4, z int4)
--> 0 | NULL | zero | 1 | -1 | NULL
--> 0 | NULL | zero | 2 | 2 | NULL
--> 0 | NULL | zero | 2 | 4 | NULL
--> 0 | NULL | zero | 5 | -5 | NULL
--> 0 | NULL | zero | NULL | NULL | NULL
--> 1 | 4 | one | 1 | -1 | 3
--> 1 | 4 | one | 2 | 2 | 6
--> 1 | 4 | one | 2 | 4 | 8
--> 1 | 4 | one | 5 | -5 | -1
--> 1 | 4 | one | NULL | NULL | NULL
--> 2 | 3 | two | 1 | -1 | 2
--> 2 | 3 | two | 2 | 2 | 5
--> 2 | 3 | two | 2 | 4 | 7
--> 2 | 3 | two | 5 | -5 | -2
--> 2 | 3 | two | NULL | NULL | NULL
--> 3 | 2 | three | 1 | -1 | 1
--> 3 | 2 | three | 2 | 2 | 4
--> 3 | 2 | three | 2 | 4 | 6
--> 3 | 2 | three | 5 | -5 | -3
--> 3 | 2 | three | NULL | NULL | NULL
--> NULL | 0 | null | 1 | -1 | -1
--> NULL | 0 | null | 2 | 2 | 2
--> NULL | 0 | null | 2 | 4 | 4
--> NULL | 0 | null | 5 | -5 | -5
--> NULL | 0 | null | NULL | NULL | NULL
select * from a left join (b join lateral (select a.j + b.k z) s on true) on a.i = b.i order by 1, 2, 3, 4, 5;
--> (i int4, j int4, t text, i int4, k int4, z int4)
--> 0 | NULL | zero | NULL | NULL | NULL
--> 1 | 4 | one | 1 | -1 | 3
--> 2 | 3 | two | 2 | 2 | 5
--> 2 | 3 | two | 2 | 4 | 7
--> 3 | 2 | three | NULL | NULL | NULL
--> NULL | 0 | null | NULL | NULL | NULL
update a set j = k from (select * from b where b.i = a.i) s;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "a"
--> position: 54
--> hint: There is an entry for table "a", but it cannot be referenced from this part of the query.
select * from (select 1);
--> ERROR | 42601 | subquery in FROM must have an alias
--> position: 15
--> hint: For example, FROM (SELECT ...) [AS] foo.
select * from (values (1));
--> ERROR | 42601 | VALUES in FROM must have an alias
--> position: 15
--> hint: For example, FROM (VALUES ...) [AS] foo.
update a set j = k from lateral (select * from b where b.i = a.i) s;
--> ERROR | 42P10 | invalid reference to FROM-clause entry for table "a"
--> position: 62
--> hint: There is an entry for table "a", but it cannot be referenced from this part of the query.
delete from a using lateral (select * from b where b.i = j) s;
--> ERROR | 42P10 | invalid reference to FROM-clause entry for table "a"
--> position: 58
--> hint: There is an entry for table "a", but it cannot be referenced from this part of the query.

-- The row of a side without a partner is NULL, not a row of NULLs.
select a.i, s from a left join (select 1 x, 2 y) s on a.i = 1 order by 1, 2;
--> (i int4, s record)
--> 0 | NULL
--> 1 | (1,2)
--> 2 | NULL
--> 3 | NULL
--> NULL | NULL
select a.i, s is null, b is null, b is not null, b from a left join b on a.i = b.i left join (select 1 x) s on a.i = x order by 1, 2, 3, 4, 5;
--> (i int4, ?column? bool, ?column? bool, ?column? bool, b b)
--> 0 | t | t | f | NULL
--> 1 | f | f | t | (1,-1)
--> 2 | t | f | t | (2,2)
--> 2 | t | f | t | (2,4)
--> 3 | t | t | f | NULL
--> NULL | t | t | f | NULL
select count(b.*), count(b) from a left join b on a.i = b.i;
--> (count int8, count int8)
--> 3 | 3
select to_json(b), row_to_json(a) from a full join b on a.i = b.i order by a, b.i, k;
--> (to_json json, row_to_json json)
--> NULL | {"i":0,"j":null,"t":"zero"}
--> {"i":1,"k":-1} | {"i":1,"j":4,"t":"one"}
--> {"i":2,"k":2} | {"i":2,"j":3,"t":"two"}
--> {"i":2,"k":4} | {"i":2,"j":3,"t":"two"}
--> NULL | {"i":3,"j":2,"t":"three"}
--> NULL | {"i":null,"j":0,"t":"null"}
--> {"i":5,"k":-5} | NULL
--> {"i":null,"k":null} | NULL

-- Whole rows.
select (select a) from a order by 1;
--> (a a)
--> (0,,zero)
--> (1,4,one)
--> (2,3,two)
--> (3,2,three)
--> (,0,null)
select (select (a.*)::text) from a order by 1;
--> (a text)
--> (,0,null)
--> (0,,zero)
--> (1,4,one)
--> (2,3,two)
--> (3,2,three)
select a::text, a.* from a order by 1, 2, 3, 4;
--> (a text, i int4, j int4, t text)
--> (,0,null) | NULL | 0 | null
--> (0,,zero) | 0 | NULL | zero
--> (1,4,one) | 1 | 4 | one
--> (2,3,two) | 2 | 3 | two
--> (3,2,three) | 3 | 2 | three
select a.*::text from a order by 1;
--> (a text)
--> (,0,null)
--> (0,,zero)
--> (1,4,one)
--> (2,3,two)
--> (3,2,three)
select row(a.*, 1), row(a) from a order by 1, 2;
--> (row record, row record)
--> (0,,zero,1) | ("(0,,zero)")
--> (1,4,one,1) | ("(1,4,one)")
--> (2,3,two,1) | ("(2,3,two)")
--> (3,2,three,1) | ("(3,2,three)")
--> (,0,null,1) | ("(,0,null)")
select * from a where (a.*) = (1,4,'one'::text);
--> (i int4, j int4, t text)
--> 1 | 4 | one
select * from a where row(a.*) = row(1,4,'one');
--> (i int4, j int4, t text)
--> 1 | 4 | one
select * from a order by a;
--> (i int4, j int4, t text)
--> 0 | NULL | zero
--> 1 | 4 | one
--> 2 | 3 | two
--> 3 | 2 | three
--> NULL | 0 | null
select distinct a from a order by 1;
--> (a a)
--> (0,,zero)
--> (1,4,one)
--> (2,3,two)
--> (3,2,three)
--> (,0,null)
select a from a group by a order by 1;
--> (a a)
--> (0,,zero)
--> (1,4,one)
--> (2,3,two)
--> (3,2,three)
--> (,0,null)
select c from c group by i order by 1;
--> (c c)
--> (1,1.5,2)
--> (2,2.5,3)
--> (3,,)
select a from a group by i;
--> ERROR | 42803 | column "a.*" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 8
select a.* from a group by a;
--> ERROR | 42803 | column "a.i" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 8

-- The children of a row come in the order in which they were written, also when they are the smaller side.
create table owners(id int primary key);
create table pets(owner int references owners, n int);
insert into owners values (1), (2), (3), (4), (5), (6), (7);
--> 7 rows
insert into pets values (1, 0), (2, 5), (1, 1), (3, 7), (1, 2), (2, 6);
--> 6 rows
select id, array_agg(n) from owners join pets on owner = id group by id order by id;
--> (id int4, array_agg _int4)
--> 1 | {0,1,2}
--> 2 | {5,6}
--> 3 | {7}
