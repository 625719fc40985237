-- Writes read only the columns that something looks at.
CREATE TABLE source (id int, note text, divisor int);
INSERT INTO source VALUES (1, 'a', 0), (2, 'b', 1), (2, 'b', 1), (3, 'c', 0), (14, 'd', 2);
--> 5 rows
CREATE TABLE parted (note text, id int PRIMARY KEY, code int) PARTITION BY RANGE (id);
CREATE TABLE low (code int UNIQUE, id int NOT NULL, note text);
ALTER TABLE parted ATTACH PARTITION low FOR VALUES FROM (0) TO (10);
CREATE TABLE high PARTITION OF parted DEFAULT;
INSERT INTO parted SELECT 'n' || g, g, -g FROM generate_series(1, 16) g;
--> 16 rows
CREATE TABLE by_code (code int REFERENCES low (code) ON DELETE CASCADE);
CREATE TABLE by_id (id int REFERENCES parted ON DELETE SET NULL ON UPDATE CASCADE);
INSERT INTO by_code VALUES (-1), (-2), (-5);
--> 3 rows
INSERT INTO by_id VALUES (1), (6), (14);
--> 3 rows

-- A column of FROM that nobody reads is not computed.
UPDATE parted p SET note = s.note FROM (SELECT *, 1 / divisor AS share FROM source) s WHERE s.id = p.id;
--> 4 rows
UPDATE parted p SET id = p.id + 100 FROM source s WHERE s.id + 4 = p.id AND p.id = 6
  RETURNING p.*, s.divisor, p.tableoid::regclass;
--> (note text, id int4, code int4, divisor int4, tableoid regclass)
--> n6 | 106 | -6 | 1 | high
UPDATE low p SET note = 'x' FROM source s WHERE s.id = p.id AND s.id = 3 RETURNING (SELECT s.note || p.note), s;
--> (?column? text, s source)
--> cx | (3,c,0)

-- Keys of the partitioned table and of a partition with other places of columns.
DELETE FROM parted p USING source s WHERE s.id = p.id AND s.id <> 2 RETURNING s.note, p.tableoid::regclass;
--> (note text, tableoid regclass)
--> a | low
--> c | low
--> d | high
SELECT * FROM by_code ORDER BY 1;
--> (code int4)
--> -5
--> -2
SELECT * FROM by_id ORDER BY 1;
--> (id int4)
--> 106
--> NULL
--> NULL

-- Triggers of one partition, and of the statement.
CREATE TABLE gone (line text);
CREATE FUNCTION of_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO gone VALUES (OLD::text); RETURN OLD; END $$;
CREATE FUNCTION of_all() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO gone SELECT f::text FROM former f; RETURN NULL; END $$;
CREATE TRIGGER of_row AFTER DELETE ON low FOR EACH ROW EXECUTE FUNCTION of_row();
DELETE FROM parted WHERE id IN (4, 11);
--> 2 rows
DROP TRIGGER of_row ON low;
CREATE TRIGGER of_all AFTER DELETE ON parted REFERENCING OLD TABLE former EXECUTE FUNCTION of_all();
DELETE FROM parted WHERE id IN (7, 12);
--> 2 rows

-- A child's own columns.
CREATE TABLE parent (id int, note text);
CREATE TABLE child (own int PRIMARY KEY) INHERITS (parent);
CREATE TABLE by_own (own int REFERENCES child);
INSERT INTO child VALUES (1, 'one', 10), (2, 'two', 20);
--> 2 rows
INSERT INTO by_own VALUES (10);
--> 1 row
DELETE FROM parent WHERE id = 1;
--> ERROR | 23503 | update or delete on table "child" violates foreign key constraint "by_own_own_fkey" on table "by_own"
--> detail: Key (own)=(10) is still referenced from table "by_own".
--> schema: columns_of_writes
--> table: by_own
--> constraint: by_own_own_fkey
CREATE TRIGGER of_row BEFORE DELETE ON child FOR EACH ROW EXECUTE FUNCTION of_row();
DELETE FROM parent USING source s WHERE s.id = parent.id AND s.id = 2;
--> 1 row
SELECT * FROM gone ORDER BY 1;
--> (line text)
--> (-4,4,n4)
--> (2,two,20)
--> (n12,12,-12)
--> (n7,7,-7)

-- A MERGE that changes no row that is there.
MERGE INTO parted p USING (SELECT DISTINCT id, note FROM source) s ON p.id = s.id
  WHEN MATCHED AND p.note = 'b' THEN DO NOTHING
  WHEN NOT MATCHED AND s.id < 3 THEN INSERT (id) VALUES (s.id)
  WHEN NOT MATCHED THEN INSERT VALUES (s.note, s.id, 50 + s.id);
--> 3 rows
SELECT * FROM parted ORDER BY id;
--> (note text, id int4, code int4)
--> NULL | 1 | NULL
--> b | 2 | -2
--> c | 3 | 53
--> n5 | 5 | -5
--> n8 | 8 | -8
--> n9 | 9 | -9
--> n10 | 10 | -10
--> n13 | 13 | -13
--> d | 14 | 64
--> n15 | 15 | -15
--> n16 | 16 | -16
--> n6 | 106 | -6
