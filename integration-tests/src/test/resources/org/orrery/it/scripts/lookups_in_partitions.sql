-- Joins by a range that look rows up in partitions and in the branches of a union.
CREATE TABLE events (at int, v int) PARTITION BY RANGE (at);
CREATE TABLE events_1 PARTITION OF events FOR VALUES FROM (0) TO (2000);
CREATE TABLE events_2 PARTITION OF events FOR VALUES FROM (2000) TO (4000);
CREATE TABLE events_3 PARTITION OF events DEFAULT;
INSERT INTO events SELECT nullif(i, 77), i % 10 FROM generate_series(-5, 4100) i;
--> 4106 rows
CREATE INDEX ON events (v);
CREATE TABLE spans (id int, low int, high int);
INSERT INTO spans VALUES (1, -3, 2), (2, 1990, 2010), (3, 3999, 9000), (4, NULL, 5), (5, 9, 8), (6, 70, 80);
--> 6 rows
ANALYZE;
SELECT id, count(at), sum(v) FROM spans LEFT JOIN events ON at BETWEEN low AND high GROUP BY 1 ORDER BY 1;
--> (id int4, count int8, sum int8)
--> 1 | 6 | -3
--> 2 | 21 | 90
--> 3 | 102 | 459
--> 4 | 0 | NULL
--> 5 | 0 | NULL
--> 6 | 10 | 38
SELECT id, count(*) FROM events JOIN spans ON at > low AND at < high AND v <> id WHERE at < 2005 GROUP BY 1 ORDER BY 1;
--> (id int4, count int8)
--> 1 | 3
--> 2 | 12
--> 6 | 7
SELECT id, count(*) FROM spans JOIN events ON v BETWEEN low AND high GROUP BY 1 ORDER BY 1;
--> (id int4, count int8)
--> 1 | 1234
SELECT id, count(*) FROM spans JOIN (SELECT v FROM events_1 UNION ALL SELECT at FROM events_3 UNION ALL SELECT 1) u ON v BETWEEN low AND high GROUP BY 1 ORDER BY 1;
--> (id int4, count int8)
--> 1 | 604
--> 3 | 101
SELECT id FROM spans WHERE NOT EXISTS (SELECT FROM events WHERE at BETWEEN low AND high) ORDER BY 1;
--> (id int4)
--> 4
--> 5
