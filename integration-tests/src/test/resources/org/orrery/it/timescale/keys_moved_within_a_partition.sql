-- A foreign key to a partitioned partition follows a row that moves by the name of the table above. PostgreSQL refuses that move.
CREATE TABLE top (a int PRIMARY KEY) PARTITION BY RANGE (a);
CREATE TABLE middle PARTITION OF top FOR VALUES FROM (0) TO (100) PARTITION BY RANGE (a);
CREATE TABLE low PARTITION OF middle FOR VALUES FROM (0) TO (10);
CREATE TABLE high PARTITION OF middle DEFAULT;
CREATE TABLE outside PARTITION OF top DEFAULT;
CREATE TABLE of_middle (a int REFERENCES middle ON UPDATE CASCADE ON DELETE CASCADE);
INSERT INTO top VALUES (3), (4);
--> 2 rows
INSERT INTO of_middle VALUES (3), (4);
--> 2 rows
UPDATE top SET a = 13 WHERE a = 3;
--> 1 rows
UPDATE top SET a = 114 WHERE a = 4;
--> ERROR | 23503 | insert or update on table "of_middle" violates foreign key constraint "of_middle_a_fkey"
--> detail: Key (a)=(114) is not present in table "middle".
SELECT * FROM of_middle ORDER BY a;
--> (a int4)
--> 4
--> 13
