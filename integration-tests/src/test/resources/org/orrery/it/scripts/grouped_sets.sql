-- Set-returning functions among what is grouped by run before the grouping, others behind it.

create table t (a int, b int, c text, l int[]); insert into t values (1,2,'x','{1,2,3}'),(1,3,'y','{3,4}'),(2,null,'z','{}'),(3,1,'w',null);
select unnest(l), generate_series(1, unnest(l)) from t order by 1, 2;
--> (unnest int4, generate_series int4)
--> 1 | 1
--> 2 | 1
--> 2 | 2
--> 3 | 1
--> 3 | 1
--> 3 | 2
--> 3 | 2
--> 3 | 3
--> 3 | 3
--> 4 | 1
--> 4 | 2
--> 4 | 3
--> 4 | 4
select unnest(l), unnest(l) from t order by 1, 2;
--> (unnest int4, unnest int4)
--> 1 | 1
--> 2 | 2
--> 3 | 3
--> 3 | 3
--> 4 | 4
select unnest(l) x, count(*) from t group by x order by 1;
--> (x int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 2
--> 4 | 1
select unnest(l) x, count(*) from t group by 1 order by 1;
--> (x int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 2
--> 4 | 1
select unnest(l) x, count(*) from t group by unnest(l) order by 1;
--> (x int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 2
--> 4 | 1
select count(*) from t group by unnest(l) order by 1;
--> (count int8)
--> 1
--> 1
--> 1
--> 2
select unnest(l) + 1 x, count(*) from t group by unnest(l) order by 1;
--> (x int4, count int8)
--> 2 | 1
--> 3 | 1
--> 4 | 2
--> 5 | 1
select unnest(l) + 1 x, count(*) from t group by unnest(l) + 1 order by 1;
--> (x int4, count int8)
--> 2 | 1
--> 3 | 1
--> 4 | 2
--> 5 | 1
select unnest(l) x, count(*) from t group by unnest(l) + 1 order by 1;
--> ERROR | 42803 | column "t.l" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 15
select a, unnest(l) x, sum(b) from t group by a, x order by 1, 2;
--> (a int4, x int4, sum int8)
--> 1 | 1 | 2
--> 1 | 2 | 2
--> 1 | 3 | 5
--> 1 | 4 | 3
select a, unnest(l) x, sum(b) from t group by a order by 1, 2;
--> ERROR | 42803 | column "t.l" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 18
select a, generate_series(1, 2) x, sum(b) from t group by a order by 1, 2;
--> (a int4, x int4, sum int8)
--> 1 | 1 | 5
--> 1 | 2 | 5
--> 2 | 1 | NULL
--> 2 | 2 | NULL
--> 3 | 1 | 1
--> 3 | 2 | 1
select a, generate_series(1, 2) x, unnest(l), sum(b) from t group by a, 3 order by 1, 2, 3;
--> (a int4, x int4, unnest int4, sum int8)
--> 1 | 1 | 1 | 2
--> 1 | 1 | 2 | 2
--> 1 | 1 | 3 | 5
--> 1 | 1 | 4 | 3
--> 1 | 2 | 1 | 2
--> 1 | 2 | 2 | 2
--> 1 | 2 | 3 | 5
--> 1 | 2 | 4 | 3
select unnest(l) x, count(*) from t group by cube(x) order by 1, 2;
--> (x int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 2
--> 4 | 1
--> NULL | 5
select a, unnest(l) x, count(*), grouping(a) from t group by rollup(a, unnest(l)) order by 1, 2, 3;
--> (a int4, x int4, count int8, grouping int4)
--> 1 | 1 | 1 | 0
--> 1 | 2 | 1 | 0
--> 1 | 3 | 2 | 0
--> 1 | 4 | 1 | 0
--> 1 | NULL | 5 | 0
--> NULL | NULL | 5 | 1
select unnest(l) x, count(*) from t group by x having count(*) > 1 order by 1;
--> (x int4, count int8)
--> 3 | 2
select distinct unnest(l) x, sum(a) from t group by x, b order by 1, 2;
--> (x int4, sum int8)
--> 1 | 1
--> 2 | 1
--> 3 | 1
--> 4 | 1
select json_each('{"a":1,"b":2}') x, count(*) from t group by 1 order by count(*), x::text;
--> ERROR | 42703 | column "x" does not exist
--> position: 84
select (json_each('{"a":1,"b":2}')).key x, count(*) from t group by 1 order by 1;
--> (x text, count int8)
--> a | 4
--> b | 4
select jsonb_array_elements('[1,2,1]') e, max(c) from t group by e order by e;
--> (e jsonb, max text)
--> 1 | z
--> 2 | z
select regexp_split_to_table(c, '') w, count(*) from t group by w order by 1;
--> (w text, count int8)
--> w | 1
--> x | 1
--> y | 1
--> z | 1
select generate_series(1, a) g, array_agg(b order by b) from t group by g order by g;
--> (g int4, array_agg _int4)
--> 1 | {1,2,3,NULL}
--> 2 | {1,NULL}
--> 3 | {1}
select (select count(*) from t u where u.a = t.a) n, unnest(l) from t group by 2, t.a order by 1, 2;
--> (n int8, unnest int4)
--> 2 | 1
--> 2 | 2
--> 2 | 3
--> 2 | 4
select a from t group by a, generate_series(1, 2) order by 1;
--> (a int4)
--> 1
--> 1
--> 2
--> 2
--> 3
--> 3
select unnest(l) x from t group by x, a order by x limit 3;
--> (x int4)
--> 1
--> 2
--> 3
select generate_series(1, max(a)) from t group by 1;
--> ERROR | 42803 | aggregate functions are not allowed in GROUP BY
--> position: 27
select generate_series(1, max(a)) from t;
--> (generate_series int4)
--> 1
--> 2
--> 3
select unnest(array_agg(a)) from t group by b order by 1;
--> (unnest int4)
--> 1
--> 1
--> 2
--> 3
select generate_series(1, 3) from t having generate_series(1, 2) > 1;
--> ERROR | 0A000 | set-returning functions are not allowed in HAVING
--> position: 44
select max(generate_series(1,3));
--> ERROR | 0A000 | aggregate function calls cannot contain set-returning function calls
--> position: 12
--> hint: You might be able to move the set-returning function into a LATERAL FROM item.
select t.a, (select unnest(t.l) limit 1) from t group by t.a, t.l order by 1, 2;
--> (a int4, unnest int4)
--> 1 | 1
--> 1 | 3
--> 2 | NULL
--> 3 | NULL
select distinct on (c) c, unnest(l) from t order by c, 2;
--> (c text, unnest int4)
--> x | 1
--> y | 3
select distinct on (unnest(l)) c, unnest(l) from t order by 2, 1;
--> (c text, unnest int4)
--> x | 1
--> x | 2
--> x | 3
--> y | 4
select distinct unnest(l) from t order by 1;
--> (unnest int4)
--> 1
--> 2
--> 3
--> 4
select unnest(l) from t order by unnest(l) limit 2;
--> (unnest int4)
--> 1
--> 2
select time_x, count(*) from (select unnest(l) time_x from t) q group by 1 order by 1;
--> (time_x int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 2
--> 4 | 1
create view vv as select unnest(l) x, count(*) from t group by unnest(l); select * from vv order by 1;
select pg_get_viewdef('vv');
--> (pg_get_viewdef text)
--> « SELECT unnest(t.l) AS x,¶    count(*) AS count¶   FROM t¶  GROUP BY (unnest(t.l));»
select jsonb_object_keys('{"a":1}') k, random() < 2 from t group by 1, 2;
--> (k text, ?column? bool)
--> a | t
select generate_series(1,2), row_number() over (order by a) from t group by a order by 2,1;
--> (generate_series int4, row_number int8)
--> 1 | 1
--> 2 | 1
--> 1 | 2
--> 2 | 2
--> 1 | 3
--> 2 | 3

-- A constant key is NULL only in its own column, not wherever the constant is written.
SELECT 1, 1, a + 1, 'x'::text, a || 'x', true FROM (VALUES (5)) t (a) GROUP BY GROUPING SETS ((1, 4, 6), a) ORDER BY 3;
--> (?column? int4, ?column? int4, ?column? int4, text text, ?column? text, ?column? bool)
--> NULL | 1 | 6 | NULL | 5x | NULL
--> 1 | 1 | NULL | x | NULL | t
SELECT 'x'::text AS k, grouping('x'::text) FROM (VALUES (5)) t (a) GROUP BY ROLLUP (k) ORDER BY 2;
--> (k text, grouping int4)
--> x | 0
--> NULL | 1
SELECT array_agg((x, y) ORDER BY (x, y)) FROM (SELECT a AS x, a AS y FROM (VALUES (5)) t (a) GROUP BY CUBE (x, y)) sets;
--> (array_agg _record)
--> {"(5,5)","(5,)","(,5)","(,)"}
SELECT 'x'::text, a FROM (VALUES (5)) t (a) GROUP BY GROUPING SETS ('x'::text, ('x'::text, a)) ORDER BY 2;
--> (text text, a int4)
--> x | 5
--> x | NULL

-- A column of an outer query is a key like any other, also as the argument of a function.
CREATE FUNCTION totals(k int) RETURNS TABLE (key int, n bigint) LANGUAGE sql STABLE AS 'SELECT k, count(*) FROM t GROUP BY ROLLUP (k)';
SELECT a, s.* FROM t, totals(a) s WHERE a > 1 ORDER BY 1, 2;
--> (a int4, key int4, n int8)
--> 2 | 2 | 4
--> 2 | NULL | 4
--> 3 | 3 | 4
--> 3 | NULL | 4
SELECT a, s.* FROM t, LATERAL (SELECT t.a AS key, count(*) FROM t u GROUP BY ROLLUP (t.a)) s WHERE a > 1 ORDER BY 1, 2;
--> (a int4, key int4, count int8)
--> 2 | 2 | 4
--> 2 | NULL | 4
--> 3 | 3 | 4
--> 3 | NULL | 4

-- A set that is computed by itself, as a repeated one is, has NULL for the keys that it leaves out.
CREATE TABLE twice (a int, b varchar(3));
INSERT INTO twice VALUES (1, 'x'), (2, 'y');
--> 2 rows
SELECT * FROM (SELECT a, b, grouping(a, b) FROM twice GROUP BY GROUPING SETS ((a, b), a, a)) s WHERE b = 'x';
--> (a int4, b varchar, grouping int4)
--> 1 | x | 0
SELECT a, b, grouping(b, a) FROM twice GROUP BY GROUPING SETS ((a, b), a, a) HAVING b IS NULL ORDER BY a;
--> (a int4, b varchar, grouping int4)
--> 1 | NULL | 2
--> 1 | NULL | 2
--> 2 | NULL | 2
--> 2 | NULL | 2
SELECT a, b, rank(a) WITHIN GROUP (ORDER BY a) FROM twice GROUP BY ROLLUP (a, b) HAVING b IS NULL ORDER BY a;
--> (a int4, b varchar, rank int8)
--> 1 | NULL | 1
--> 2 | NULL | 1
--> NULL | NULL | 3
SELECT a, count(*) FROM twice WHERE a > 2 GROUP BY GROUPING SETS (a, (), ());
--> (a int4, count int8)
--> NULL | 0
--> NULL | 0

-- The primary key of a system catalog determines its other columns.
select c.relname, count(*) from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 where c.oid = 'pg_am'::regclass group by c.oid;
--> (relname name, count int8)
--> pg_am | 4
select attname from pg_attribute where attrelid = 'pg_am'::regclass and attnum = 2 group by attrelid, attnum;
--> (attname name)
--> amname
select attname from pg_attribute group by attrelid;
--> ERROR | 42803 | column "pg_attribute.attname" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 8
select oid from pg_am group by amname;
--> ERROR | 42803 | column "pg_am.oid" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 8

-- The call of a short SQL function is another key than its body.
create table spelled (id int, a int, b int, v text);
insert into spelled values (1, 1, 2, 'x'), (2, 2, 1, 'y');
--> 2 rows
create function same(int) returns int language sql immutable as 'select $1';
create function added(int, int) returns int language sql immutable as 'select $1 + $2';
select same(id), id, sum(added(a, b)) from spelled where a = 1 group by grouping sets ((same(id)), (id)) order by 1;
--> (same int4, id int4, sum int8)
--> 1 | NULL | 3
--> NULL | 1 | 3
select same(id), id, grouping(same(id), id) from spelled group by rollup (1, 2) having same(id) < 2 order by 1, 2;
--> (same int4, id int4, grouping int4)
--> 1 | 1 | 0
--> 1 | NULL | 1
select added(a, b), a + b from spelled group by grouping sets ((a + b), (a, b)) order by 1, 2;
--> (added int4, ?column? int4)
--> 3 | 3
--> NULL | NULL
--> NULL | NULL
select a + b, count(*) from spelled group by grouping sets ((added(a, b)), (a, b)) order by 1;
--> (?column? int4, count int8)
--> 3 | 2
--> NULL | 1
--> NULL | 1
-- A key may be written in other ways.
select a in (1, 3), v not in ('x', 'z') from spelled group by a = any (array[1, 3]), v <> all (array['x', 'z']) order by 1;
--> (?column? bool, ?column? bool)
--> f | t
--> t | f
select a = any (array[1, 3]), grouping(a = any (array[1, 3])) from spelled group by rollup (a in (1, 3)) order by 1;
--> (?column? bool, grouping int4)
--> f | 0
--> t | 0
--> NULL | 1
select a = any (array[1, 3]), a from spelled group by grouping sets ((a in (1, 3)), (a)) order by 1, 2;
--> (?column? bool, a int4)
--> f | NULL
--> t | NULL
--> NULL | 1
--> NULL | 2
select a in (1, 3) from spelled group by a = any (array[1, 2]);
--> ERROR | 42803 | column "spelled.a" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 8
select (spelled.*).a, b from spelled group by a, (spelled.*).b order by 1;
--> (a int4, b int4)
--> 1 | 2
--> 2 | 1

-- COALESCE, GREATEST and LEAST of one value are other keys than the value.
select a, coalesce(a), grouping(a), grouping(coalesce(a)) from spelled group by grouping sets ((a), (coalesce(a))) order by 3, 1, 2;
--> (a int4, coalesce int4, grouping int4, grouping int4)
--> 1 | NULL | 0 | 1
--> 2 | NULL | 0 | 1
--> NULL | 1 | 1 | 0
--> NULL | 2 | 1 | 0
select greatest(a), least(b), count(*), sum(coalesce(b)) from spelled group by grouping sets ((a, b), (greatest(a)), (least(b))) order by 1, 2, 4;
--> (greatest int4, least int4, count int8, sum int8)
--> 1 | NULL | 1 | 2
--> 2 | NULL | 1 | 1
--> NULL | 1 | 1 | 1
--> NULL | 2 | 1 | 2
--> NULL | NULL | 1 | 1
--> NULL | NULL | 1 | 2
select coalesce(a), (select least(a)) from spelled group by rollup (a) order by 1;
--> (coalesce int4, least int4)
--> 1 | 1
--> 2 | 2
--> NULL | NULL
