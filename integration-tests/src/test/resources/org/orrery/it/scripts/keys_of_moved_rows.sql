-- References follow the key that a row has once it has arrived in another partition.
CREATE TABLE p (a int, b int, g int GENERATED ALWAYS AS (b * 2) STORED, UNIQUE (a, g), UNIQUE (a, b)) PARTITION BY RANGE (a);
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
CREATE TABLE p2 (g int GENERATED ALWAYS AS (b * 2) STORED, b int, a int);
ALTER TABLE p ATTACH PARTITION p2 FOR VALUES FROM (10) TO (20);
CREATE TABLE p3 PARTITION OF p DEFAULT;
INSERT INTO p VALUES (1, 1), (2, 2), (3, 3), (4, 4), (5, 5), (6, 6), (11, 1);
--> 7 rows
CREATE TABLE by_g (id int, a int, g int, FOREIGN KEY (a, g) REFERENCES p (a, g) ON UPDATE CASCADE);
CREATE TABLE by_b (id int, a int, b int, FOREIGN KEY (a, b) REFERENCES p (a, b) ON UPDATE CASCADE);
INSERT INTO by_g SELECT a, a, g FROM p;
--> 7 rows
INSERT INTO by_b SELECT a, a, b FROM p;
--> 7 rows
UPDATE p SET a = 11, b = 7 WHERE a = 1;
--> 1 row
SELECT * FROM by_g ORDER BY id;
--> (id int4, a int4, g int4)
--> 1 | 11 | 14
--> 2 | 2 | 4
--> 3 | 3 | 6
--> 4 | 4 | 8
--> 5 | 5 | 10
--> 6 | 6 | 12
--> 11 | 11 | 2
CREATE FUNCTION raised() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.b := NEW.b + 100; RETURN NEW; END $$;
CREATE TRIGGER raised BEFORE INSERT ON p2 FOR EACH ROW EXECUTE FUNCTION raised();
UPDATE p SET a = a + a % 3 * 10, b = b + 1 WHERE a BETWEEN 2 AND 5;
--> 4 rows
MERGE INTO p USING (VALUES (6), (7)) v (k) ON a = k
  WHEN MATCHED THEN UPDATE SET a = 11, b = 1 WHEN NOT MATCHED THEN INSERT VALUES (17, 17);
--> 2 rows
SELECT * FROM p ORDER BY a, b;
--> (a int4, b int4, g int4)
--> 3 | 4 | 8
--> 11 | 1 | 2
--> 11 | 7 | 14
--> 11 | 101 | 202
--> 14 | 105 | 210
--> 17 | 117 | 234
--> 22 | 3 | 6
--> 25 | 6 | 12
SELECT * FROM by_g JOIN by_b USING (id) ORDER BY id;
--> (id int4, a int4, g int4, a int4, b int4)
--> 1 | 11 | 14 | 11 | 7
--> 2 | 22 | 6 | 22 | 3
--> 3 | 3 | 8 | 3 | 4
--> 4 | 14 | 210 | 14 | 105
--> 5 | 25 | 12 | 25 | 6
--> 6 | 11 | 202 | 11 | 101
--> 11 | 11 | 2 | 11 | 1
-- A partition's own trigger moves a row by a key that the statement does not assign to.
CREATE TABLE t (a int PRIMARY KEY, v int) PARTITION BY RANGE (a);
CREATE TABLE t1 PARTITION OF t FOR VALUES FROM (0) TO (10);
CREATE TABLE t2 PARTITION OF t DEFAULT;
CREATE TABLE following (id int, a int REFERENCES t ON UPDATE CASCADE ON DELETE CASCADE);
CREATE TABLE holding (a int REFERENCES t);
INSERT INTO t VALUES (1), (2), (3), (4), (13);
--> 5 rows
INSERT INTO following SELECT a, a FROM t;
--> 5 rows
INSERT INTO holding VALUES (2);
--> 1 row
CREATE FUNCTION shifted() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.a := NEW.a + 10; RETURN NEW; END $$;
CREATE TRIGGER shifted BEFORE UPDATE ON t1 FOR EACH ROW EXECUTE FUNCTION shifted();
UPDATE t SET v = 1 WHERE a = 1;
--> 1 row
UPDATE t SET v = 1 WHERE a = 2;
--> ERROR | 23503 | update or delete on table "t" violates foreign key constraint "holding_a_fkey" on table "holding"
--> detail: Key (a)=(2) is still referenced from table "holding".
--> schema: keys_of_moved_rows
--> table: holding
--> constraint: holding_a_fkey
SELECT * FROM following ORDER BY id;
--> (id int4, a int4)
--> 1 | 11
--> 2 | 2
--> 3 | 3
--> 4 | 4
--> 13 | 13
DROP TRIGGER shifted ON t1;
-- A row takes the key that its statement has deleted in another partition.
CREATE TABLE steps AS VALUES (13, NULL::int), (3, 13), (4, 5);
--> 3 rows
SET enable_hashjoin = off;
SET enable_mergejoin = off;
MERGE INTO t USING (SELECT * FROM steps ORDER BY column2 NULLS FIRST) s (k, n) ON a = k
  WHEN MATCHED AND n IS NULL THEN DELETE WHEN MATCHED THEN UPDATE SET a = n;
--> 3 rows
SELECT * FROM following ORDER BY id;
--> (id int4, a int4)
--> 1 | 11
--> 2 | 2
--> 3 | 13
--> 4 | 5
-- Only the partition that a row leaves generates a column.
CREATE TABLE o (a int, b int) PARTITION BY RANGE (a);
CREATE TABLE o1 (a int, b int GENERATED ALWAYS AS (a * 2) STORED);
CREATE TABLE o2 PARTITION OF o DEFAULT;
ALTER TABLE o ATTACH PARTITION o1 FOR VALUES FROM (0) TO (10);
INSERT INTO o VALUES (1, 0), (2, 0), (3, 0);
--> 3 rows
UPDATE o SET a = a + a % 2 * 10;
--> 3 rows
SELECT * FROM o ORDER BY a;
--> (a int4, b int4)
--> 2 | 4
--> 11 | 22
--> 13 | 26
-- It generates the partition key.
CREATE TABLE chosen (a int, b int) PARTITION BY RANGE (a);
CREATE TABLE chosen1 (a int GENERATED ALWAYS AS (b + 1) STORED, b int);
CREATE TABLE chosen2 PARTITION OF chosen DEFAULT;
ALTER TABLE chosen ATTACH PARTITION chosen1 FOR VALUES FROM (0) TO (10);
INSERT INTO chosen VALUES (1, 1), (2, 2);
--> 2 rows
UPDATE chosen SET b = b * 6;
--> 2 rows
SELECT tableoid::regclass::text, * FROM chosen ORDER BY a;
--> (tableoid text, a int4, b int4)
--> chosen1 | 7 | 6
--> chosen2 | 13 | 12
