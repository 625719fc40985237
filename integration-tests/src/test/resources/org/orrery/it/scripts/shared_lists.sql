-- Statements that differ only in the literals of lists, subqueries and WITH queries share a plan, and keep their own answers.
CREATE TABLE marks (id int PRIMARY KEY, rack int2, name varchar(4), code char(3), ratio float4, day date);
INSERT INTO marks SELECT i, i % 50, 'n' || i % 100, 'c' || i % 7, i % 10 / 10.0, date '2024-01-01' + i % 30 FROM generate_series(1, 70000) i;
--> 70000 rows
CHECKPOINT;
SELECT id FROM marks WHERE id IN (1024, 1025, 69999, -1) ORDER BY 1;
--> (id int4)
--> 1024
--> 1025
--> 69999
SELECT id FROM marks WHERE id IN (70001, 2048, 2048, 1) ORDER BY 1;
--> (id int4)
--> 1
--> 2048
SELECT id FROM marks WHERE id IN (3, 4.5, 5.0, 3000000000) ORDER BY 1;
--> (id int4)
--> 3
--> 5
SELECT id FROM marks WHERE id IN ('3', 'x', 5, 6) ORDER BY 1;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 40
SELECT count(*) FROM marks WHERE rack NOT IN (1, 100000);
--> (count int8)
--> 68600
SELECT count(*) FROM marks WHERE rack NOT IN (1, 2);
--> (count int8)
--> 67200
SELECT count(*) FROM marks WHERE name IN ('n1', 'n12345');
--> (count int8)
--> 700
SELECT count(*) FROM marks WHERE name IN (1, 2);
--> ERROR | 42883 | operator does not exist: character varying = integer
--> position: 39
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT count(*) FROM marks WHERE code IN ('c1 ', 'c2');
--> (count int8)
--> 20000
SELECT count(*) FROM marks WHERE ratio IN (0.1, 0.5);
--> (count int8)
--> 14000
SELECT count(*) FROM marks WHERE day IN ('2024-01-02', '2024-02-30');
--> ERROR | 22008 | date/time field value out of range: "2024-02-30"
--> position: 56
SELECT count(*) FROM marks WHERE rack IN (SELECT id FROM marks WHERE name IN ('n3', 'n4')) AND id < 1000;
--> (count int8)
--> 40
SELECT count(*) FROM marks WHERE rack IN (SELECT id FROM marks WHERE name IN ('n5', 'n99')) AND id < 2000;
--> (count int8)
--> 40
WITH few AS (SELECT rack, count(*) FROM marks WHERE id < 120 GROUP BY 1) SELECT * FROM few WHERE rack IN (0, 19) ORDER BY 1;
--> (rack int2, count int8)
--> 0 | 2
--> 19 | 3
WITH few AS (SELECT rack, count(*) FROM marks WHERE id < 60 GROUP BY 1) SELECT * FROM few WHERE rack IN (9, 10) ORDER BY 1;
--> (rack int2, count int8)
--> 9 | 2
--> 10 | 1
