-- Functions and expressions in FROM, and set-returning calls elsewhere.
create table a (i int, j int, t text);
create table b (i int, k int);
create table c (i int primary key, x numeric, y float8);
insert into a values (1,4,'one'),(2,3,'two'),(3,2,'three'),(null,0,'null'),(0,null,'zero');
--> 5 rows
insert into b values (1,-1),(2,2),(2,4),(5,-5),(null,null);
--> 5 rows
insert into c values (1,1.5,2),(2,2.5,3),(3,null,null);
--> 3 rows

-- ROWS FROM, ORDINALITY and column definitions.
select * from generate_series(1,3) with ordinality g(a,b,c);
--> ERROR | 42P10 | table "g" has 2 columns available but 3 columns specified
select g, g.* from generate_series(1,2) with ordinality g order by 1, 2, 3;
--> (g int4, g int4, ordinality int8)
--> 1 | 1 | 1
--> 2 | 2 | 2
select * from rows from (generate_series(1,2), unnest(array['a','b','c']), abs(-1), coalesce(1,2)) with ordinality order by 1, 2, 3, 4, 5;
--> (generate_series int4, unnest text, abs int4, coalesce int4, ordinality int8)
--> 1 | a | 1 | 1 | 1
--> 2 | b | NULL | NULL | 2
--> NULL | c | NULL | NULL | 3
select * from rows from (json_to_record('{"a":1}') as (a int), json_each('{"a":1,"b":2}')) r;
--> (a int4, key text, value json)
--> 1 | a | 1
--> NULL | b | 2
select * from rows from (unnest(array[1]), unnest(array[2])) as r(a int, b int);
--> ERROR | 42601 | ROWS FROM() with multiple functions cannot have a column definition list
--> position: 67
--> hint: Put a separate column definition list for each function inside ROWS FROM().
select * from rows from (json_to_record('{"a":1}') as (a int)) as r(a int);
--> ERROR | 42601 | multiple column definition lists are not allowed for the same function
--> position: 69
select * from unnest(array[1], array[2]) as r(a int, b int);
--> ERROR | 42601 | UNNEST() with multiple arguments cannot have a column definition list
--> position: 47
--> hint: Use separate UNNEST() calls inside ROWS FROM(), and attach a column definition list to each one.
select * from json_to_record('{"a":1}') as (a int, a int);
--> ERROR | 42701 | column name "a" specified more than once
select * from json_each('{}') as (a int);
--> ERROR | 42601 | a column definition list is redundant for a function with OUT parameters
--> position: 35
select * from json_populate_record(null::b, '{}') as (a int);
--> ERROR | 42601 | a column definition list is redundant for a function returning a named composite type
--> position: 55
select * from coalesce(row(1,2)) as (a int, b int);
--> (a int4, b int4)
--> 1 | 2
select * from coalesce((select b from b where i = 1));
--> (i int4, k int4)
--> 1 | -1
select * from cast(row(1,2) as b);
--> (i int4, k int4)
--> 1 | 2
select * from cast(1 as int8), current_user u, nullif(1,2), greatest(1,2) with ordinality;
--> (int8 int8, u name, nullif int4, greatest int4, ordinality int8)
--> 1 | postgres | 1 | 2 | 1
select * from generate_series(1, generate_series(1,2));
--> ERROR | 0A000 | set-returning functions must appear at top level of FROM
--> position: 34
select * from abs(generate_series(1,2));
--> ERROR | 0A000 | set-returning functions must appear at top level of FROM
--> position: 19
select * from sum(1);
--> ERROR | 42803 | aggregate functions are not allowed in functions in FROM
--> position: 15
select * from row_number() over ();
--> ERROR | 42601 | syntax error at or near ")"
--> position: 34
select * from pg_catalog.unnest(array[1], array[2]);
--> ERROR | 42883 | function pg_catalog.unnest(integer[], integer[]) does not exist
--> position: 15
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.

-- Where a set-returning call may stand.
select generate_series(1,2), generate_series(1,3) order by 1, 2;
--> (generate_series int4, generate_series int4)
--> 1 | 1
--> 2 | 2
--> NULL | 3
select generate_series(1, generate_series(1,3)), generate_series(2,4) order by 1, 2;
--> (generate_series int4, generate_series int4)
--> 1 | 2
--> 1 | 3
--> 1 | 4
--> 2 | 3
--> 2 | 4
--> 3 | 4
select case when i > 0 then generate_series(1,2) end from a;
--> ERROR | 0A000 | set-returning functions are not allowed in CASE
--> position: 29
--> hint: You might be able to move the set-returning function into a LATERAL FROM item.
select coalesce(generate_series(1,2), 1);
--> ERROR | 0A000 | set-returning functions are not allowed in COALESCE
--> position: 17
--> hint: You might be able to move the set-returning function into a LATERAL FROM item.
select i from a where generate_series(1,2) = 1;
--> ERROR | 0A000 | set-returning functions are not allowed in WHERE
--> position: 23
select min(generate_series(1,2)) over ();
--> ERROR | 0A000 | window function calls cannot contain set-returning function calls
--> position: 12
--> hint: You might be able to move the set-returning function into a LATERAL FROM item.
select i from b order by generate_series(1,2), i;
--> (i int4)
--> 1
--> 2
--> 2
--> 5
--> NULL
--> 1
--> 2
--> 2
--> 5
--> NULL
select i, count(*), unnest(array[1,1,2]) from b group by i, 3 order by 1,3;
--> (i int4, count int8, unnest int4)
--> 1 | 2 | 1
--> 1 | 1 | 2
--> 2 | 4 | 1
--> 2 | 2 | 2
--> 5 | 2 | 1
--> 5 | 1 | 2
--> NULL | 2 | 1
--> NULL | 1 | 2
select i, count(*), unnest(array[1,1,2]) g from b group by cube(i, g) order by 1,3,2;
--> (i int4, count int8, g int4)
--> 1 | 2 | 1
--> 1 | 1 | 2
--> 1 | 3 | NULL
--> 2 | 4 | 1
--> 2 | 2 | 2
--> 2 | 6 | NULL
--> 5 | 2 | 1
--> 5 | 1 | 2
--> 5 | 3 | NULL
--> NULL | 2 | 1
--> NULL | 10 | 1
--> NULL | 1 | 2
--> NULL | 5 | 2
--> NULL | 3 | NULL
--> NULL | 15 | NULL
select distinct generate_series(1,2) from b order by 1;
--> (generate_series int4)
--> 1
--> 2
select generate_series(1,3) from b order by 1 desc limit 4;
--> (generate_series int4)
--> 3
--> 3
--> 3
--> 3
select generate_series(1,3) is distinct from 2, generate_series(1,3) in (1,2) order by 1, 2;
--> (?column? bool, ?column? bool)
--> f | t
--> t | f
--> t | t
select generate_series(1,2) > 1 and true;
--> ERROR | 42804 | argument of AND must not return a set
--> position: 8
select i from b having generate_series(1,2) > 1;
--> ERROR | 0A000 | set-returning functions are not allowed in HAVING
--> position: 24
update b set i = generate_series(1,2);
--> ERROR | 0A000 | set-returning functions are not allowed in UPDATE
--> position: 18
insert into b values (1,1) returning generate_series(1,2);
--> ERROR | 0A000 | set-returning functions are not allowed in RETURNING
--> position: 38
insert into b values (generate_series(1,2)), (3);
--> ERROR | 0A000 | set-returning functions are not allowed in VALUES
--> position: 23
select generate_series(1, 10000000000) limit 2;
--> (generate_series int8)
--> 1
--> 2
select * from (select generate_series(1,3) g) s where g > 1 order by 1;
--> (g int4)
--> 2
--> 3
select (json_each('{"a":1,"b":2}')).*, generate_series(1,3);
--> (key text, value json, generate_series int4)
--> a | 1 | 1
--> b | 2 | 2
--> NULL | NULL | 3
select json_each('{"a":1,"b":2}'), generate_series(1,3) order by 1, 2;
--> (json_each record, generate_series int4)
--> (a,1) | 1
--> (b,2) | 2
--> NULL | 3
select unnest(array(select b from b where i = 1)), generate_series(1,2) order by 1, 2;
--> (unnest b, generate_series int4)
--> (1,-1) | 1
--> NULL | 2

-- Rows without fields.
CREATE TYPE no_fields AS ();
CREATE FUNCTION two_empty_rows() RETURNS SETOF no_fields LANGUAGE sql AS 'SELECT UNION ALL SELECT';
SELECT e FROM two_empty_rows() e;
--> (e no_fields)
--> ()
--> ()
SELECT * FROM ROWS FROM (two_empty_rows(), generate_series(1, 3), coalesce('()'::no_fields)) WITH ORDINALITY;
--> (generate_series int4, ordinality int8)
--> 1 | 1
--> 2 | 2
--> 3 | 3
