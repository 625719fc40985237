-- WITH TIES goes by the query's ORDER BY alone, not by that of a view below it.

CREATE TABLE scores (id int, points int, name text);
INSERT INTO scores VALUES (1, 5, 'a'), (2, 7, 'b'), (3, 7, 'c'), (4, 5, 'd'), (5, 1, 'e');
--> 5 rows
CREATE VIEW by_name AS SELECT * FROM scores ORDER BY name;
SELECT * FROM (SELECT * FROM by_name ORDER BY points DESC FETCH FIRST ROW WITH TIES) best ORDER BY id;
--> (id int4, points int4, name text)
--> 2 | 7 | b
--> 3 | 7 | c
SELECT points FROM by_name ORDER BY points DESC FETCH FIRST ROW WITH TIES;
--> (points int4)
--> 7
--> 7
SELECT points FROM by_name ORDER BY points DESC OFFSET 1 FETCH FIRST 2 ROWS WITH TIES;
--> (points int4)
--> 7
--> 5
--> 5
SELECT points FROM by_name ORDER BY points DESC FETCH FIRST ROW WITH TIES FOR UPDATE;
--> (points int4)
--> 7
--> 7
SELECT points, (SELECT count(*) FROM scores s WHERE s.points < v.points) FROM by_name v ORDER BY points DESC FETCH FIRST ROW WITH TIES;
--> (points int4, count int8)
--> 7 | 3
--> 7 | 3
