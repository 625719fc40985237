-- Views show rows beside subqueries, arrays of rows and sorted stars as PostgreSQL does.
CREATE TYPE mood AS ENUM ('sad', 'happy');
CREATE TYPE pair AS (m mood, n int);
CREATE TABLE t (a int, v varchar(3), p pair, ps pair[]);
INSERT INTO t VALUES (1, 'x', '(happy,1)', '{"(sad,1)"}');
--> 1 row
CREATE VIEW compared AS SELECT ROW(v, a) IN (SELECT v, a FROM t) AS listed, p > ANY (ps) AS later FROM t;
CREATE VIEW sorted (b, c) AS SELECT * FROM (SELECT 1 AS a, 2 AS a) x ORDER BY 2, 1;
CREATE VIEW paired AS SELECT * FROM unnest(ARRAY[1], ARRAY[2]) x(a, b);
SELECT pg_get_viewdef('compared'), pg_get_viewdef('sorted'), pg_get_viewdef('paired');
--> (pg_get_viewdef text, pg_get_viewdef text, pg_get_viewdef text)
--> « SELECT (((t.v)::text, t.a) IN ( SELECT t_1.v,¶            t_1.a¶           FROM t t_1)) AS listed,¶    (t.p > ANY (t.ps)) AS later¶   FROM t;» | « SELECT x.a AS b,¶    x.a_1 AS c¶   FROM ( SELECT 1 AS a,¶            2 AS a) x(a, a_1)¶  ORDER BY x.a_1, x.a;» | « SELECT x.a,¶    x.b¶   FROM UNNEST(ARRAY[1], ARRAY[2]) x(a, b);»
SELECT * FROM compared, sorted, paired;
--> (listed bool, later bool, b int4, c int4, a int4, b int4)
--> t | t | 1 | 2 | 1 | 2
