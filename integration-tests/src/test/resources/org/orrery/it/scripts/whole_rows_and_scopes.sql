-- "table.*" is the whole row, except in select lists, VALUES and ROW.
create table a (id int, k int);
insert into a values (1, 2), (3, null);
--> 2 rows
select coalesce(b.*, a.*), greatest(a.*, b.*), a.* in (b.*, null), row(a.*, 0) from a left join a b on b.k = a.k order by a.id;
--> (coalesce a, greatest a, ?column? bool, row record)
--> (1,2) | (1,2) | t | (1,2,0)
--> (3,) | (3,) | NULL | (3,,0)
select ((1, 'x'::text)).f1;
--> (f1 int4)
--> 1
select ((1, 2))[1];
--> ERROR | 42804 | cannot subscript type record because it does not support subscripting
--> position: 9

-- A subquery inside a nested join sees the items to its left only with LATERAL.
select * from a x join (a y join (select x.id) v on true) on true;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "x"
--> position: 42
--> hint: There is an entry for table "x", but it cannot be referenced from this part of the query.
select * from a x join ((values (id)) v join a y on true) on true;
--> ERROR | 42703 | column "id" does not exist
--> position: 34
--> hint: There is a column named "id" in table "x", but it cannot be referenced from this part of the query.
select (select max(v.id) from a x join ((select x.id) v join a y on true) on true) from (select 7 as id) x;
--> (max int4)
--> 7
select count(*) from a x join (a y join lateral (select x.id) v on true) on true;
--> (count int8)
--> 4
select * from a join (select true as id) b using (id);
--> ERROR | 42804 | JOIN/USING types integer and boolean cannot be matched

-- Set-returning calls in window definitions make rows before the window sees them.
select id, sum(id) over (partition by generate_series(1, 2) order by id) from a order by 1, 2;
--> (id int4, sum int8)
--> 1 | 1
--> 1 | 1
--> 3 | 4
--> 3 | 4
select id, generate_series(1, 2), count(*) over (order by generate_series(1, 2)), unnest(array['x', 'y', 'z']) from a order by 1, 2, 4;
--> (id int4, generate_series int4, count int8, unnest text)
--> 1 | 1 | 2 | x
--> 1 | 1 | 2 | y
--> 1 | 1 | 2 | z
--> 1 | 2 | 4 | x
--> 1 | 2 | 4 | y
--> 1 | 2 | 4 | z
--> 3 | 1 | 2 | x
--> 3 | 1 | 2 | y
--> 3 | 1 | 2 | z
--> 3 | 2 | 4 | x
--> 3 | 2 | 4 | y
--> 3 | 2 | 4 | z
select count(*), rank() over w from a window w as (order by generate_series(1, count(*))) order by 2;
--> (count int8, rank int8)
--> 2 | 1
--> 2 | 2
select sum(generate_series(1, 2)) over () from a;
--> ERROR | 0A000 | window function calls cannot contain set-returning function calls
--> position: 12
--> hint: You might be able to move the set-returning function into a LATERAL FROM item.

-- Literals without a type, and extensions that were not created.
select '{"a": 1, "b": 2}' - 'a'::text, 'a'::unknown, '1'::unknown + 1;
--> (?column? jsonb, unknown text, ?column? int4)
--> {"b": 2} | a | 2
select stddev('1'), count(distinct 'a');
--> (stddev float8, count int8)
--> NULL | 1
select ('a')[1];
--> ERROR | 42804 | cannot subscript type unknown because it does not support subscripting
--> position: 9

-- Messages name domains.
create domain numbers as int[];
select '{1}'::numbers + 1;
--> ERROR | 42883 | operator does not exist: numbers + integer
--> position: 23
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
select 1 where '{1}'::numbers;
--> ERROR | 42804 | argument of WHERE must be type boolean, not type numbers
--> position: 16
select '{1}'::numbers in ('{1}'::varchar[], '{1}');
--> ERROR | 42883 | operator does not exist: numbers = character varying[]
--> position: 23
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
