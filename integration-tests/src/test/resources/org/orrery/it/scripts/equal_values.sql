-- Values that are written in several ways are one value wherever rows are grouped, joined or looked up.

CREATE TABLE ways (n int, r numrange, m nummultirange, a numeric[], f float8[], i interval[], j jsonb, c char(5)[]);
INSERT INTO ways VALUES
  (1, '[1.0,2)', '{[1,2)}', '{1.0,2}', '{0,1}', '{1 mon}', '{"a": [1.0]}', '{a}'),
  (2, '[1.00,2.0)', '{[1.0,2.00)}', '{1,2.00}', '{-0,1}', '{30 days}', '{"a": [1.00]}', '{"a  "}'),
  (3, '(1.0,2)', '{(1,2)}', '{1,2,NULL}', '{1,0}', '{31 days}', '{"a": [2]}', '{b}'),
  (4, 'empty', '{}', '{}', NULL, '{}', 'null', '{}');
--> 4 rows
SELECT count(*), min(n) FROM ways GROUP BY r ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*), min(n) FROM ways GROUP BY m ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*), min(n) FROM ways GROUP BY a ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*), min(n) FROM ways GROUP BY f ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*), min(n) FROM ways GROUP BY i ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*), min(n) FROM ways GROUP BY j ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*), min(n) FROM ways GROUP BY c ORDER BY 2;
--> (count int8, min int4)
--> 2 | 1
--> 1 | 3
--> 1 | 4
SELECT count(*) FROM (SELECT DISTINCT ROW(a, r) FROM ways) AS d;
--> (count int8)
--> 3
SELECT count(*) FROM ways x JOIN ways y ON x.r = y.r;
--> (count int8)
--> 6
SELECT count(*) FROM ways x JOIN ways y USING (a, i);
--> (count int8)
--> 6
SELECT n FROM ways WHERE a IN (SELECT a FROM ways WHERE n = 1) ORDER BY n;
--> (n int4)
--> 1
--> 2
SELECT count(*) FROM (SELECT r FROM ways INTERSECT SELECT '[1,2)'::numrange) AS s;
--> (count int8)
--> 1
SELECT count(DISTINCT a), count(DISTINCT r) FROM ways;
--> (count int8, count int8)
--> 3 | 3

-- Of equal values, min and max give the last.
select min(n), max(n), min(i), max(i) from (values (1.0, interval '1 day'), (1.00, '24 hours')) v(n, i);
--> (min numeric, max numeric, min interval, max interval)
--> 1.00 | 1.00 | 24:00:00 | 24:00:00
select max(n) over (rows 1 preceding) from (values (1.0), (1.00), (1.000)) v(n);
--> (max numeric)
--> 1.0
--> 1.00
--> 1.000
