-- Recursive queries that go through trees in order and stop at cycles.
create table tree(id int, up int, name text);
insert into tree values (1, null, 'root'), (2, 1, 'b'), (3, 1, 'a'), (4, 2, 'd'), (5, 2, 'c'), (6, 3, 'e');
--> 6 rows
with recursive t as (select id, name from tree where up is null union all select c.id, c.name from tree c join t on c.up = t.id) search depth first by name set way select * from t order by way;
--> (id int4, name text, way _record)
--> 1 | root | {(root)}
--> 3 | a | {(root),(a)}
--> 6 | e | {(root),(a),(e)}
--> 2 | b | {(root),(b)}
--> 5 | c | {(root),(b),(c)}
--> 4 | d | {(root),(b),(d)}
with recursive t(i, n) as (select id, name from tree where up is null union all select c.id, c.name from t, tree c where c.up = t.i) search breadth first by n, i set way select * from t order by way;
--> (i int4, n text, way record)
--> 1 | root | (0,root,1)
--> 3 | a | (1,a,3)
--> 2 | b | (1,b,2)
--> 5 | c | (2,c,5)
--> 4 | d | (2,d,4)
--> 6 | e | (2,e,6)
create table edges(a int, b int);
insert into edges values (1, 2), (2, 3), (3, 1), (2, 4), (4, 4);
--> 5 rows
with recursive g(a, b) as (select a, b from edges where a = 1 union all select e.a, e.b from edges e, g where g.b = e.a) cycle a, b set is_cycle using path select * from g order by path;
--> (a int4, b int4, is_cycle bool, path _record)
--> 1 | 2 | f | {"(1,2)"}
--> 2 | 3 | f | {"(1,2)","(2,3)"}
--> 3 | 1 | f | {"(1,2)","(2,3)","(3,1)"}
--> 1 | 2 | t | {"(1,2)","(2,3)","(3,1)","(1,2)"}
--> 2 | 4 | f | {"(1,2)","(2,4)"}
--> 4 | 4 | f | {"(1,2)","(2,4)","(4,4)"}
--> 4 | 4 | t | {"(1,2)","(2,4)","(4,4)","(4,4)"}
with recursive g(a, b) as (select a, b from edges where a = 1 union select e.a, e.b from edges e join g as before on before.b = e.a) search depth first by a set way cycle a set mark to 'yes' default 'no' using path select * from g order by way, path, a, b;
--> (a int4, b int4, way _record, mark text, path _record)
--> 1 | 2 | {(1)} | no | {(1)}
--> 2 | 3 | {(1),(2)} | no | {(1),(2)}
--> 2 | 4 | {(1),(2)} | no | {(1),(2)}
--> 3 | 1 | {(1),(2),(3)} | no | {(1),(2),(3)}
--> 1 | 2 | {(1),(2),(3),(1)} | yes | {(1),(2),(3),(1)}
--> 4 | 4 | {(1),(2),(4)} | no | {(1),(2),(4)}
--> 4 | 4 | {(1),(2),(4),(4)} | yes | {(1),(2),(4),(4)}
with recursive g as (select a, b from edges union all select e.a, e.b from edges e, g where false) search depth first by zz set way select * from g;
--> ERROR | 42601 | search column "zz" not in WITH query column list
--> position: 100
with recursive g as (select a, b from edges union all select e.a, e.b from edges e, g where false) cycle a, a set m using p select * from g;
--> ERROR | 42701 | cycle column "a" specified more than once
--> position: 100
with g as (select 1 as a) search depth first by a set way select * from g;
--> ERROR | 42601 | WITH query is not recursive
--> position: 6
select array[row(1,2)] || row(3,4), row(1,2) = any(array[row(1,2),row(3,4)]), row(1,2) || array[row(3,4)];
--> (?column? _record, ?column? bool, ?column? _record)
--> {"(1,2)","(3,4)"} | t | {"(1,2)","(3,4)"}
select x from (values (array[row(1,2)]), (array[row(1,2),row(0,1)]), (array[row(0,5)])) v(x) order by x;
--> (x _record)
--> {"(0,5)"}
--> {"(1,2)"}
--> {"(1,2)","(0,1)"}
create recursive view nums(n) as values (1) union all select n + 1 from nums where n < 5;
select * from nums;
--> (n int4)
--> 1
--> 2
--> 3
--> 4
--> 5
-- The mark has the common type of its two values.
WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT i FROM r) CYCLE i SET mark TO 1.5 DEFAULT 0 USING path SELECT mark FROM r ORDER BY 1;
--> (mark numeric)
--> 0
--> 1.5
