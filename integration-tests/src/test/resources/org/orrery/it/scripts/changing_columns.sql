-- Changing literals of subqueries inside expressions, of rows of values, of CASE and of MERGE. Each statement answers as if it were planned alone.
CREATE TABLE u (id int PRIMARY KEY, name varchar(3), small int2, f real, day date);
INSERT INTO u VALUES (1, 'a', 1, 0.1, '2024-01-01'), (2, 'b', 32767, 0.5, '2024-01-02'), (3, NULL, NULL, NULL, NULL);
--> 3 rows
CREATE TABLE o (u int, state text);
INSERT INTO o VALUES (1, 'new'), (1, 'paid'), (2, 'new'), (NULL, 'lost');
--> 4 rows
CREATE SEQUENCE s;
-- Subqueries.
SELECT id, coalesce((SELECT max(u) FROM o WHERE u = id AND state = 'new'), 0) FROM u ORDER BY 1;
--> (id int4, coalesce int4)
--> 1 | 1
--> 2 | 2
--> 3 | 0
SELECT id, coalesce((SELECT max(u) FROM o WHERE u = id AND state = 'paid'), 0) FROM u ORDER BY 1;
--> (id int4, coalesce int4)
--> 1 | 1
--> 2 | 0
--> 3 | 0
SELECT id, coalesce((SELECT max(u) FROM o WHERE u = id AND state = 'lost'), 0) FROM u ORDER BY 1;
--> (id int4, coalesce int4)
--> 1 | 0
--> 2 | 0
--> 3 | 0
SELECT CASE WHEN EXISTS (SELECT FROM o WHERE u = id AND state = 'new') THEN name END FROM u ORDER BY id;
--> (case varchar)
--> a
--> b
--> NULL
SELECT CASE WHEN EXISTS (SELECT FROM o WHERE u = id AND state = 'paid') THEN name END FROM u ORDER BY id;
--> (case varchar)
--> a
--> NULL
--> NULL
SELECT CASE WHEN EXISTS (SELECT FROM o WHERE u = id AND state = 'lost') THEN name END FROM u ORDER BY id;
--> (case varchar)
--> NULL
--> NULL
--> NULL
SELECT id NOT IN (SELECT u FROM o WHERE state = 'new'), ARRAY(SELECT u FROM o WHERE state <> 'new' ORDER BY 1) FROM u ORDER BY id;
--> (?column? bool, array _int4)
--> f | {1,NULL}
--> f | {1,NULL}
--> t | {1,NULL}
SELECT id NOT IN (SELECT u FROM o WHERE state = 'paid'), ARRAY(SELECT u FROM o WHERE state <> 'paid' ORDER BY 1) FROM u ORDER BY id;
--> (?column? bool, array _int4)
--> f | {1,2,NULL}
--> t | {1,2,NULL}
--> t | {1,2,NULL}
SELECT id NOT IN (SELECT u FROM o WHERE state = 'lost'), ARRAY(SELECT u FROM o WHERE state <> 'lost' ORDER BY 1) FROM u ORDER BY id;
--> (?column? bool, array _int4)
--> NULL | {1,1,2}
--> NULL | {1,1,2}
--> NULL | {1,1,2}
SELECT id FROM u WHERE id >= ALL (SELECT u FROM o WHERE state = 'new') ORDER BY 1;
--> (id int4)
--> 2
--> 3
SELECT id FROM u WHERE id >= ALL (SELECT u FROM o WHERE state = 'paid') ORDER BY 1;
--> (id int4)
--> 1
--> 2
--> 3
SELECT id FROM u WHERE id >= ALL (SELECT u FROM o WHERE state = 'lost') ORDER BY 1;
--> (id int4)
SELECT (SELECT count(*) FROM o WHERE u = 1)::int, concat((SELECT name FROM u WHERE id = 1), '.');
--> (count int4, concat text)
--> 2 | a.
SELECT (SELECT count(*) FROM o WHERE u = 2)::int, concat((SELECT name FROM u WHERE id = 2), '.');
--> (count int4, concat text)
--> 1 | b.
SELECT (SELECT count(*) FROM o WHERE u = 3000000000)::int, concat((SELECT name FROM u WHERE id = 3000000000), '.');
--> (count int4, concat text)
--> 0 | .
SELECT id FROM u WHERE id = 1 + (SELECT u FROM o WHERE state = 'paid');
--> (id int4)
--> 2
SELECT id FROM u WHERE id = 1 + (SELECT u FROM o WHERE state = 'lost');
--> (id int4)
SELECT id FROM u WHERE id = 1 + (SELECT u FROM o WHERE state = 'new');
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT (SELECT u FROM o WHERE state = 'new' ORDER BY 1 LIMIT 1) + id, count(*) FROM u GROUP BY (SELECT u FROM o WHERE state = 'new' ORDER BY 1 LIMIT 1) + id ORDER BY 1;
--> (?column? int4, count int8)
--> 2 | 1
--> 3 | 1
--> 4 | 1
SELECT (SELECT u FROM o WHERE state = 'paid' ORDER BY 1 LIMIT 1) + id, count(*) FROM u GROUP BY (SELECT u FROM o WHERE state = 'paid' ORDER BY 1 LIMIT 1) + id ORDER BY 1;
--> (?column? int4, count int8)
--> 2 | 1
--> 3 | 1
--> 4 | 1
SELECT (SELECT u FROM o WHERE state = 'lost' ORDER BY 1 LIMIT 1) + id, count(*) FROM u GROUP BY (SELECT u FROM o WHERE state = 'lost' ORDER BY 1 LIMIT 1) + id ORDER BY 1;
--> (?column? int4, count int8)
--> NULL | 3
-- A key that repeats a volatile column is that column.
SELECT nextval('s') + (SELECT min(u) FROM o WHERE u >= 0) FROM u ORDER BY nextval('s') + (SELECT min(u) FROM o WHERE u >= 0) DESC;
--> (?column? int8)
--> 4
--> 3
--> 2
SELECT nextval('s') + (SELECT min(u) FROM o WHERE u >= 1) FROM u ORDER BY nextval('s') + (SELECT min(u) FROM o WHERE u >= 1) DESC;
--> (?column? int8)
--> 7
--> 6
--> 5
SELECT nextval('s') + (SELECT min(u) FROM o WHERE u >= 2) FROM u ORDER BY nextval('s') + (SELECT min(u) FROM o WHERE u >= 2) DESC;
--> (?column? int8)
--> 11
--> 10
--> 9
SELECT CASE WHEN id > 0 THEN nextval('s') END FROM u ORDER BY CASE WHEN id > 0 THEN nextval('s') END;
--> (case int8)
--> 10
--> 11
--> 12
SELECT CASE WHEN id > 1 THEN nextval('s') END FROM u ORDER BY CASE WHEN id > 1 THEN nextval('s') END;
--> (case int8)
--> 13
--> 14
--> NULL
SELECT CASE WHEN id > 2 THEN nextval('s') END FROM u ORDER BY CASE WHEN id > 2 THEN nextval('s') END;
--> (case int8)
--> 15
--> NULL
--> NULL
-- Rows of values.
SELECT 1 AS n, 1, '1' AS t, 1::int8, -1;
--> (n int4, ?column? int4, t text, int8 int8, ?column? int4)
--> 1 | 1 | 1 | 1 | -1
SELECT 2 AS n, 2, '2' AS t, 2::int8, -2;
--> (n int4, ?column? int4, t text, int8 int8, ?column? int4)
--> 2 | 2 | 2 | 2 | -2
SELECT 2147483648 AS n, 2147483648, '2147483648' AS t, 2147483648::int8, -2147483648;
--> (n int8, ?column? int8, t text, int8 int8, ?column? int4)
--> 2147483648 | 2147483648 | 2147483648 | 2147483648 | -2147483648
SELECT 1.50 AS n, 1.50, '1.50' AS t, 1.50::int8, -1.50;
--> (n numeric, ?column? numeric, t text, int8 int8, ?column? numeric)
--> 1.50 | 1.50 | 1.50 | 2 | -1.50
SELECT '2024-01-01'::date, date '2024-01-01' + 1;
--> (date date, ?column? date)
--> 2024-01-01 | 2024-01-02
SELECT '2024-02-29'::date, date '2024-02-29' + 1;
--> (date date, ?column? date)
--> 2024-02-29 | 2024-03-01
SELECT '2023-02-29'::date, date '2023-02-29' + 1;
--> ERROR | 22008 | date/time field value out of range: "2023-02-29"
--> position: 8
SELECT 2147483646 + 0;
--> (?column? int4)
--> 2147483646
SELECT 2147483646 + 1;
--> (?column? int4)
--> 2147483647
SELECT 2147483646 + 2;
--> ERROR | 22003 | integer out of range
SELECT 'a'::varchar(2), 'a'::char(3) AS c;
--> (varchar varchar, c bpchar)
--> a | «a  »
SELECT 'ab'::varchar(2), 'ab'::char(3) AS c;
--> (varchar varchar, c bpchar)
--> ab | «ab »
SELECT 'abc'::varchar(2), 'abc'::char(3) AS c;
--> (varchar varchar, c bpchar)
--> ab | abc
WITH p AS (SELECT 'a' AS name) SELECT id FROM u JOIN p USING (name);
--> (id int4)
--> 1
WITH p AS (SELECT 'b' AS name) SELECT id FROM u JOIN p USING (name);
--> (id int4)
--> 2
WITH p AS (SELECT 'abcd' AS name) SELECT id FROM u JOIN p USING (name);
--> (id int4)
WITH p AS (SELECT 0.2 AS f) SELECT id FROM u JOIN p USING (f);
--> (id int4)
WITH p AS (SELECT 0.1 AS f) SELECT id FROM u JOIN p USING (f);
--> (id int4)
WITH p AS (SELECT 0.5 AS f) SELECT id FROM u JOIN p USING (f);
--> (id int4)
--> 2
SELECT '2023-01-01' AS day UNION ALL SELECT day FROM u WHERE id = 1 ORDER BY 1;
--> (day date)
--> 2023-01-01
--> 2024-01-01
SELECT '2025-01-01' AS day UNION ALL SELECT day FROM u WHERE id = 1 ORDER BY 1;
--> (day date)
--> 2024-01-01
--> 2025-01-01
SELECT 'never' AS day UNION ALL SELECT day FROM u WHERE id = 1 ORDER BY 1;
--> ERROR | 22007 | invalid input syntax for type date: "never"
--> position: 8
SELECT 'a' AS x UNION SELECT 'b' ORDER BY 1;
--> (x text)
--> a
--> b
SELECT 'b' AS x UNION SELECT 'b' ORDER BY 1;
--> (x text)
--> b
SELECT 'c' AS x UNION SELECT 'b' ORDER BY 1;
--> (x text)
--> b
--> c
SELECT pg_typeof(x) FROM (SELECT '1' AS x) v;
--> (pg_typeof regtype)
--> text
SELECT pg_typeof(x) FROM (SELECT '2' AS x) v;
--> (pg_typeof regtype)
--> text
SELECT pg_typeof(x) FROM (SELECT '3' AS x) v;
--> (pg_typeof regtype)
--> text
SELECT id FROM u WHERE id = (SELECT '1' AS x);
--> ERROR | 42883 | operator does not exist: integer = text
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT id FROM u WHERE id = (SELECT '2' AS x);
--> ERROR | 42883 | operator does not exist: integer = text
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT id FROM u WHERE id = (SELECT '3' AS x);
--> ERROR | 42883 | operator does not exist: integer = text
--> position: 27
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT ROW(1, '1') AS r, ARRAY['1'], ARRAY[1, 1.5];
--> (r record, array _text, array _numeric)
--> (1,1) | {1} | {1,1.5}
SELECT ROW(2, '2') AS r, ARRAY['2'], ARRAY[2, 1.5];
--> (r record, array _text, array _numeric)
--> (2,2) | {2} | {2,1.5}
SELECT ROW(3, '3') AS r, ARRAY['3'], ARRAY[3, 1.5];
--> (r record, array _text, array _numeric)
--> (3,3) | {3} | {3,1.5}
SELECT '1' AS x ORDER BY x;
--> (x text)
--> 1
SELECT '2' AS x ORDER BY x;
--> (x text)
--> 2
SELECT '3' AS x ORDER BY x;
--> (x text)
--> 3
WITH RECURSIVE r (n) AS (SELECT 1::int8 UNION ALL SELECT n + 1 FROM r WHERE n < 3) TABLE r;
--> (n int8)
--> 1
--> 2
--> 3
WITH RECURSIVE r (n) AS (SELECT 2::int8 UNION ALL SELECT n + 1 FROM r WHERE n < 3) TABLE r;
--> (n int8)
--> 2
--> 3
WITH RECURSIVE r (n) AS (SELECT 3::int8 UNION ALL SELECT n + 1 FROM r WHERE n < 3) TABLE r;
--> (n int8)
--> 3
-- CASE.
SELECT CASE WHEN f = 0.2 THEN '0.2' ELSE name END FROM u ORDER BY id;
--> (name varchar)
--> a
--> b
--> NULL
SELECT CASE WHEN f = 0.1 THEN '0.1' ELSE name END FROM u ORDER BY id;
--> (name varchar)
--> a
--> b
--> NULL
SELECT CASE WHEN f = 0.5 THEN '0.5' ELSE name END FROM u ORDER BY id;
--> (name varchar)
--> a
--> 0.5
--> NULL
SELECT CASE small WHEN 0 THEN small + 0 ELSE 0 END FROM u ORDER BY id;
--> (case int4)
--> 0
--> 0
--> 0
SELECT CASE small WHEN 1 THEN small + 1 ELSE 1 END FROM u ORDER BY id;
--> (case int4)
--> 2
--> 1
--> 1
SELECT CASE small WHEN 32767 THEN small + 32767 ELSE 32767 END FROM u ORDER BY id;
--> (case int4)
--> 32767
--> 65534
--> 32767
SELECT CASE WHEN day = '2024-01-03' THEN '2024-01-03' ELSE day END FROM u ORDER BY id;
--> (day date)
--> 2024-01-01
--> 2024-01-02
--> NULL
SELECT CASE WHEN day = '2024-01-01' THEN '2024-01-01' ELSE day END FROM u ORDER BY id;
--> (day date)
--> 2024-01-01
--> 2024-01-02
--> NULL
SELECT CASE WHEN day = 'x' THEN 'x' ELSE day END FROM u ORDER BY id;
--> ERROR | 22007 | invalid input syntax for type date: "x"
--> position: 24
SELECT CASE name WHEN 'a' THEN 'a' END FROM u ORDER BY id;
--> (case text)
--> a
--> NULL
--> NULL
SELECT CASE name WHEN 'b' THEN 'b' END FROM u ORDER BY id;
--> (case text)
--> NULL
--> b
--> NULL
SELECT CASE name WHEN 'abcd' THEN 'abcd' END FROM u ORDER BY id;
--> (case text)
--> NULL
--> NULL
--> NULL
SELECT CASE 'a' WHEN name THEN 1 WHEN 'z' THEN 2 END FROM u ORDER BY id;
--> (case int4)
--> 1
--> NULL
--> NULL
SELECT CASE 'b' WHEN name THEN 1 WHEN 'z' THEN 2 END FROM u ORDER BY id;
--> (case int4)
--> NULL
--> 1
--> NULL
SELECT CASE 'z' WHEN name THEN 1 WHEN 'z' THEN 2 END FROM u ORDER BY id;
--> (case int4)
--> 2
--> 2
--> 2
SELECT CASE WHEN id > 0 THEN 'high' ELSE 'low' END, count(*) FROM u GROUP BY CASE WHEN id > 0 THEN 'high' ELSE 'low' END ORDER BY 1;
--> (case text, count int8)
--> high | 3
SELECT CASE WHEN id > 1 THEN 'high' ELSE 'low' END, count(*) FROM u GROUP BY CASE WHEN id > 1 THEN 'high' ELSE 'low' END ORDER BY 1;
--> (case text, count int8)
--> high | 2
--> low | 1
SELECT CASE WHEN id > 2 THEN 'high' ELSE 'low' END, count(*) FROM u GROUP BY CASE WHEN id > 2 THEN 'high' ELSE 'low' END ORDER BY 1;
--> (case text, count int8)
--> high | 1
--> low | 2
SELECT DISTINCT CASE WHEN id > 0 THEN 1 ELSE 0 END FROM u ORDER BY CASE WHEN id > 0 THEN 1 ELSE 0 END;
--> (case int4)
--> 1
SELECT DISTINCT CASE WHEN id > 1 THEN 1 ELSE 0 END FROM u ORDER BY CASE WHEN id > 1 THEN 1 ELSE 0 END;
--> (case int4)
--> 0
--> 1
SELECT DISTINCT CASE WHEN id > 2 THEN 1 ELSE 0 END FROM u ORDER BY CASE WHEN id > 2 THEN 1 ELSE 0 END;
--> (case int4)
--> 0
--> 1
-- Writes.
MERGE INTO u USING (SELECT 1 AS id, 'c' AS name) v ON u.id = v.id WHEN MATCHED AND u.small < 1 THEN UPDATE SET name = v.name, f = 0.1 WHEN MATCHED THEN UPDATE SET small = small + 1 WHEN NOT MATCHED THEN INSERT VALUES (v.id, v.name, 1);
--> 1 row
MERGE INTO u USING (SELECT 4 AS id, 'd' AS name) v ON u.id = v.id WHEN MATCHED AND u.small < 2 THEN UPDATE SET name = v.name, f = 0.4 WHEN MATCHED THEN UPDATE SET small = small + 2 WHEN NOT MATCHED THEN INSERT VALUES (v.id, v.name, 2);
--> 1 row
MERGE INTO u USING (SELECT 2 AS id, 'e' AS name) v ON u.id = v.id WHEN MATCHED AND u.small < 1 THEN UPDATE SET name = v.name, f = 0.2 WHEN MATCHED THEN UPDATE SET small = small + 1 WHEN NOT MATCHED THEN INSERT VALUES (v.id, v.name, 1);
--> ERROR | 22003 | smallint out of range
MERGE INTO u USING (SELECT 5 AS id, 'long' AS name) v ON u.id = v.id WHEN MATCHED AND u.small < 1 THEN UPDATE SET name = v.name, f = 0.5 WHEN MATCHED THEN UPDATE SET small = small + 1 WHEN NOT MATCHED THEN INSERT VALUES (v.id, v.name, 1);
--> ERROR | 22001 | value too long for type character varying(3)
MERGE INTO u USING (SELECT 6 AS id, 'f' AS name) v ON u.id = v.id WHEN MATCHED AND u.small < 40000 THEN UPDATE SET name = v.name, f = 0.6 WHEN MATCHED THEN UPDATE SET small = small + 40000 WHEN NOT MATCHED THEN INSERT VALUES (v.id, v.name, 40000);
--> ERROR | 22003 | smallint out of range
MERGE INTO u USING (SELECT 4 AS id, 'g' AS name) v ON u.id = v.id WHEN MATCHED AND u.small < 3 THEN UPDATE SET name = v.name, f = 0.4 WHEN MATCHED THEN UPDATE SET small = small + 3 WHEN NOT MATCHED THEN INSERT VALUES (v.id, v.name, 3);
--> 1 row
MERGE INTO u USING (VALUES (1)) v (id) ON u.id = v.id WHEN NOT MATCHED THEN INSERT VALUES (9, 'a');
MERGE INTO u USING (VALUES (1)) v (id) ON u.id = v.id WHEN NOT MATCHED THEN INSERT VALUES (9, 'b');
MERGE INTO u USING (VALUES (1)) v (id) ON u.id = v.id WHEN NOT MATCHED THEN INSERT VALUES (9, 'long');
--> ERROR | 22001 | value too long for type character varying(3)
INSERT INTO u VALUES (1) ON CONFLICT (id) DO UPDATE SET small = u.small + 1 WHERE u.small < 9;
--> 1 row
INSERT INTO u VALUES (1) ON CONFLICT (id) DO UPDATE SET small = u.small + 1 WHERE u.small < 1;
INSERT INTO u VALUES (1) ON CONFLICT (id) DO UPDATE SET small = u.small + 1 WHERE u.small < 8;
--> 1 row
UPDATE u SET (name, small) = (SELECT left(state, 3), u FROM o WHERE state = 'lost') WHERE id = 3;
--> 1 row
UPDATE u SET (name, small) = (SELECT left(state, 3), u FROM o WHERE state = 'paid') WHERE id = 3;
--> 1 row
UPDATE u SET (name, small) = (SELECT left(state, 3), u FROM o WHERE state = 'new') WHERE id = 3;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
UPDATE u SET (f, day) = (1.5, '2024-01-01') WHERE id = 2;
--> 1 row
UPDATE u SET (f, day) = (2.5, '2024-01-02') WHERE id = 2;
--> 1 row
UPDATE u SET (f, day) = (0.5, '2024-01-00') WHERE id = 2;
--> ERROR | 22008 | date/time field value out of range: "2024-01-00"
--> position: 31
--> hint: Perhaps you need a different "datestyle" setting.
INSERT INTO o VALUES ((SELECT id FROM u WHERE name = 'a'), 'made');
--> 1 row
INSERT INTO o VALUES ((SELECT id FROM u WHERE name = 'g'), 'made');
--> 1 row
INSERT INTO o VALUES ((SELECT id FROM u WHERE name = 'z'), 'made');
--> 1 row
INSERT INTO u (day, id) SELECT '2024-01-01' AS day, 11::int8;
--> 1 row
INSERT INTO u (day, id) SELECT '2024-01-02' AS day, 12::int8;
--> 1 row
INSERT INTO u (day, id) SELECT '2024-01-03' AS day, 13::int8;
--> 1 row
SELECT * FROM u ORDER BY id;
--> (id int4, name varchar, small int2, f float4, day date)
--> 1 | a | 4 | 0.1 | 2024-01-01
--> 2 | b | 32767 | 2.5 | 2024-01-02
--> 3 | pai | 1 | NULL | NULL
--> 4 | g | 2 | 0.4 | NULL
--> 11 | NULL | NULL | NULL | 2024-01-01
--> 12 | NULL | NULL | NULL | 2024-01-02
--> 13 | NULL | NULL | NULL | 2024-01-03
SELECT * FROM o ORDER BY 1, 2;
--> (u int4, state text)
--> 1 | made
--> 1 | new
--> 1 | paid
--> 2 | new
--> 4 | made
--> NULL | lost
--> NULL | made
