-- A subquery in the first WHEN decides a condition alone only if no other branch can be true.

CREATE TABLE devices (id int);
INSERT INTO devices VALUES (1), (2), (3), (4);
--> 4 rows
CREATE TABLE alarms (id int);
INSERT INTO alarms VALUES (1), (1), (2), (NULL);
--> 4 rows
SELECT id FROM devices d WHERE CASE WHEN EXISTS (SELECT FROM alarms a WHERE a.id = d.id) THEN true ELSE id = 4 END ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 4
SELECT id FROM devices d WHERE CASE WHEN NOT EXISTS (SELECT FROM alarms a WHERE a.id = d.id) THEN true ELSE id = 1 END ORDER BY id;
--> (id int4)
--> 1
--> 3
--> 4
SELECT id FROM devices WHERE CASE WHEN id IN (SELECT id FROM alarms) THEN true ELSE true END ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 3
--> 4
SELECT id FROM devices WHERE CASE WHEN id IN (SELECT id FROM alarms) THEN true ELSE false END ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices WHERE CASE WHEN id IN (SELECT id FROM alarms) THEN true END ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices WHERE CASE WHEN id IN (SELECT id FROM alarms) THEN true WHEN id = 3 THEN true ELSE false END ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 3
SELECT id FROM devices WHERE CASE WHEN id IN (SELECT id FROM alarms) THEN true WHEN id = 3 THEN false ELSE id > 2 END ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 4
DELETE FROM devices WHERE CASE WHEN id IN (SELECT id FROM alarms) THEN true ELSE id = 4 END;
--> 3 rows
