-- Comparisons and fields of rows without a named type.
create table a (i int, j int, t text);
create table b (i int, k int);
create table c (i int primary key, x numeric, y float8);
insert into a values (1,4,'one'),(2,3,'two'),(3,2,'three'),(null,0,'null'),(0,null,'zero');
--> 5 rows
insert into b values (1,-1),(2,2),(2,4),(5,-5),(null,null);
--> 5 rows
insert into c values (1,1.5,2),(2,2.5,3),(3,null,null);
--> 3 rows

-- A row is compared with the row of a subquery.
select (1,2) < (select 1,3);
--> (?column? bool)
--> t
select (1,2) = (select i, k from b where i = 1);
--> (?column? bool)
--> f
select (select 1,2) = (1,2);
--> ERROR | 42601 | subquery must return only one column
--> position: 8
select (1,2) = (select i, k from b);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
select (i,j) in (select i,k from b), (i,j) not in (select i,k from b) from a;
--> (?column? bool, ?column? bool)
--> NULL | NULL
--> NULL | NULL
--> NULL | NULL
--> NULL | NULL
--> NULL | NULL
select (i,j) < any (select i,k from b), (i,j) <> all (select i,k from b), (i,j) >= all (select i,k from b where i is not null) from a order by 1, 2, 3;
--> (?column? bool, ?column? bool, ?column? bool)
--> t | NULL | f
--> t | NULL | f
--> t | NULL | f
--> t | NULL | f
--> NULL | NULL | NULL
select (i,j) <> any (select i,k from b), (i,j) = all (select i,k from b where i = 1) from a;
--> (?column? bool, ?column? bool)
--> t | f
--> t | f
--> t | f
--> t | f
--> t | f
select (1,2) in (select 1);
--> ERROR | 42601 | subquery has too few columns
--> position: 14
select 1 in (select 1,2);
--> ERROR | 42601 | subquery has too many columns
--> position: 10
select (select 1,2);
--> ERROR | 42601 | subquery must return only one column
--> position: 8

-- The operator must fit each pair of fields.
select (1,2) = (1,2,3);
--> ERROR | 42601 | unequal number of entries in row expressions
--> position: 14
select row() = row();
--> ERROR | 0A000 | cannot compare rows of zero length
--> position: 14
select row(), row() is null;
--> (row record, ?column? bool)
--> () | t
select (1,2) ~~ (1,2);
--> ERROR | 42883 | operator does not exist: integer ~~ integer
--> position: 14
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
select ('a','b') ~<~ ('a','c'), ('a','b') ~<=~ ('a','c');
--> (?column? bool, ?column? bool)
--> t | t
select ('a','b') ~~ ('a','b');
--> ERROR | 0A000 | could not determine interpretation of row comparison operator ~~
--> position: 18
--> hint: Row comparison operators must be associated with btree operator families.
select (1,2) + (1,2);
--> ERROR | 42804 | row comparison operator must yield type boolean, not type integer
--> position: 14
select (1,null) is distinct from (1,null), (1,2) between (0,0) and (2,2), (1,2) in ((1,2),(3,4));
--> (?column? bool, ?column? bool, ?column? bool)
--> f | t | t

-- Fields are called f1, f2 and so on, also outside of a subquery.
select row(1,2)::record = row(1,2.0)::record;
--> ERROR | 42804 | cannot compare dissimilar column types integer and numeric at record column 2
select row(1,'a')::text, (row(1,2)).*;
--> (row text, f1 int4, f2 int4)
--> (1,a) | 1 | 2
select (row(1,2.0)).f3;
--> ERROR | 42703 | could not identify column "f3" in record data type
--> position: 9
select (r).* from (select row(i,t) r from a) s order by 1, 2;
--> (f1 int4, f2 text)
--> 0 | zero
--> 1 | one
--> 2 | two
--> 3 | three
--> NULL | null
select (s.r).f2 from (select row(i,t) r from a union all select row(1,'x'::text)) s order by 1;
--> (f2 text)
--> null
--> one
--> three
--> two
--> x
--> zero
with w as (select row(i,t) r from a) select (r).f1 from w order by 1;
--> (f1 int4)
--> 0
--> 1
--> 2
--> 3
--> NULL
select (x).k from (select b x from b) s order by 1;
--> (k int4)
--> -5
--> -1
--> 2
--> 4
--> NULL
select array[row(1,2),row(3,4)], row(1,2) = any(array[row(1,2)]);
--> (array _record, ?column? bool)
--> {"(1,2)","(3,4)"} | t
select * from unnest(array[row(1,2),row(3,4)]) as t(a int, b int) order by 1, 2;
--> (a int4, b int4)
--> 1 | 2
--> 3 | 4
select (unnest(array[row(1,2)]));
--> (unnest record)
--> (1,2)
select * from unnest(array(select b from b)) order by 1, 2;
--> (i int4, k int4)
--> 1 | -1
--> 2 | 2
--> 2 | 4
--> 5 | -5
--> NULL | NULL
select * from unnest(array(select b from b), array[1,2]) with ordinality order by 1, 2, 3, 4;
--> (i int4, k int4, unnest int4, ordinality int8)
--> 1 | -1 | 1 | 1
--> 2 | 2 | 2 | 2
--> 2 | 4 | NULL | 3
--> 5 | -5 | NULL | 4
--> NULL | NULL | NULL | 5

-- A field is written like a call, and a call like a field.
select i(a), t(a) from a order by 1, 2;
--> (i int4, t text)
--> 0 | zero
--> 1 | one
--> 2 | two
--> 3 | three
--> NULL | null
select a.count from a;
--> (count int8)
--> 5
select a.text from a;
--> ERROR | 42703 | column a.text does not exist
--> position: 8
select text(a) from a;
--> ERROR | 42883 | function text(a) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
select a.row_to_json from a;
--> (row_to_json json)
--> {"i":1,"j":4,"t":"one"}
--> {"i":2,"j":3,"t":"two"}
--> {"i":3,"j":2,"t":"three"}
--> {"i":null,"j":0,"t":"null"}
--> {"i":0,"j":null,"t":"zero"}
select (1).abs, ('a'::text).upper;
--> (abs int4, upper text)
--> 1 | A

-- A subquery runs once for all fields.
create sequence runs;
select (3, 1) > (select 3, nextval('runs')), (3, 2) = (select 3, nextval('runs'));
--> (?column? bool, ?column? bool)
--> f | t
select (0 * nextval('runs'), 1) <= (select 0, nextval('runs'));
--> (?column? bool)
--> t
select currval('runs');
--> (currval int8)
--> 4
select (g, 1) between (select 0 * nextval('runs') + g, 1) and (9, 9) from generate_series(1, 2) g;
--> (?column? bool)
--> t
--> t
select currval('runs');
--> (currval int8)
--> 6
