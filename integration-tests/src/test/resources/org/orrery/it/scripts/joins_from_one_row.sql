-- Joins that begin with one row and follow unique keys.
CREATE TABLE customer (id int PRIMARY KEY, name text UNIQUE, age text);
CREATE TABLE bill (id int PRIMARY KEY, customer int8, total int);
INSERT INTO customer VALUES (1, 'ann', '31'), (2, 'bob', 'unknown'), (3, 'eve', '17');
--> 3 rows
INSERT INTO bill VALUES (1, 1, 10), (2, 3, 0), (3, NULL, 5), (4, 4294967297, 7), (5, 2, 1);
--> 5 rows
SELECT b.id, c.name FROM bill b JOIN customer c ON c.id = b.customer WHERE b.id = 1;
--> (id int4, name text)
--> 1 | ann
SELECT b.id, c.name FROM bill b LEFT JOIN customer c ON c.id = b.customer WHERE b.id = 3;
--> (id int4, name text)
--> 3 | NULL
SELECT b.id, c.name FROM bill b LEFT JOIN customer c ON c.id = b.customer WHERE b.id = 4;
--> (id int4, name text)
--> 4 | NULL
SELECT b.id, c.name FROM bill b LEFT JOIN customer c ON c.id = b.customer AND length(c.name) < b.total WHERE b.id = 2;
--> (id int4, name text)
--> 2 | NULL
SELECT b.id, c.name FROM bill b JOIN customer c ON c.id = b.customer WHERE b.id = 9;
--> (id int4, name text)
SELECT name FROM customer WHERE id IN (SELECT customer FROM bill WHERE id = 2);
--> (name text)
--> eve
SELECT id FROM bill b WHERE id = 4 AND NOT EXISTS (SELECT FROM customer WHERE id = b.customer);
--> (id int4)
--> 4
SELECT c.name FROM customer c JOIN (SELECT max(id) - 2 AS id FROM bill) newest USING (id);
--> (name text)
--> eve
-- Only the partner's text is read as a number.
SELECT c.years FROM bill b JOIN (SELECT id, age::int AS years FROM customer) c ON c.id = b.customer WHERE b.id = 1;
--> (years int4)
--> 31
SELECT c.years FROM bill b JOIN (SELECT id, age::int AS years FROM customer) c ON c.id = b.customer WHERE b.id = 5;
--> ERROR | 22P02 | invalid input syntax for type integer: "unknown"
UPDATE customer c SET age = b.total FROM bill b WHERE b.id = 5 AND c.id = b.customer RETURNING c.*, b.id;
--> (id int4, name text, age text, id int4)
--> 2 | bob | 1 | 5
WITH next AS (SELECT id FROM bill ORDER BY total LIMIT 1 FOR UPDATE SKIP LOCKED) DELETE FROM bill USING next WHERE bill.id = next.id RETURNING bill.*;
--> (id int4, customer int8, total int4)
--> 2 | 3 | 0
MERGE INTO customer c USING (SELECT 'eve'::text AS name) s ON c.name = s.name WHEN MATCHED THEN UPDATE SET age = '18' WHEN NOT MATCHED THEN INSERT VALUES (4, s.name, NULL);
--> 1 row
MERGE INTO customer c USING (SELECT 'joe'::text AS name) s ON c.name = s.name WHEN MATCHED THEN UPDATE SET age = '18' WHEN NOT MATCHED THEN INSERT VALUES (4, s.name, NULL);
--> 1 row
SELECT * FROM customer ORDER BY id;
--> (id int4, name text, age text)
--> 1 | ann | 31
--> 2 | bob | 1
--> 3 | eve | 18
--> 4 | joe | NULL
