-- LIMIT without ORDER BY over joins of large tables, whose partners are looked up in rounds.
CREATE TABLE parts (id int PRIMARY KEY, name text UNIQUE, kind int);
INSERT INTO parts SELECT g, 'p' || g, g % 7 FROM generate_series(1, 6000) g;
--> 6000 rows
CREATE TABLE uses (id bigint PRIMARY KEY, part int, rare int, name varchar(9));
INSERT INTO uses SELECT g, nullif(g * 31 % 6100, 62), CASE WHEN g % 500 = 0 THEN g / 2 ELSE -g END, 'p' || g % 6500 FROM generate_series(1, 9000) g;
--> 9000 rows
CREATE INDEX ON uses (part);
ANALYZE parts, uses;
SELECT count(DISTINCT id), bool_and(name = 'p' || part) FROM (SELECT u.id, u.part, p.name FROM uses u JOIN parts p ON p.id = u.part LIMIT 300 OFFSET 20) x;
--> (count int8, bool_and bool)
--> 300 | t
SELECT count(*), sum(id) FROM (SELECT u.id FROM uses u JOIN parts p ON p.id = u.rare LIMIT 19) x;
--> (count int8, sum numeric)
--> 18 | 85500
SELECT count(*), sum(id) FROM (SELECT u.id FROM uses u JOIN parts p ON p.id = u.rare AND p.kind < u.id % 7 LIMIT 50) x;
--> (count int8, sum numeric)
--> 8 | 38000
SELECT count(*), sum(id) FROM (SELECT u.id FROM uses u JOIN parts p ON p.name = u.name JOIN parts q ON q.id = u.rare LIMIT 30) x;
--> (count int8, sum numeric)
--> 17 | 79000
SELECT count(*), sum(id) FROM (SELECT id FROM uses u WHERE NOT EXISTS (SELECT FROM parts WHERE id = u.part) LIMIT 500) x;
--> (count int8, sum numeric)
--> 147 | 663884
SELECT count(*), sum(id) FROM (SELECT id FROM uses u WHERE rare IN (SELECT id FROM parts) LIMIT 20) x;
--> (count int8, sum numeric)
--> 18 | 85500
SELECT count(*), sum(id) FROM (SELECT id FROM uses u WHERE part NOT IN (SELECT id FROM parts) LIMIT 500) x;
--> (count int8, sum numeric)
--> 145 | 657780
SELECT count(DISTINCT id), bool_and((name IS NULL) = (part IS NULL OR part NOT BETWEEN 1 AND 6000 OR part % 7 <> 3)) FROM (SELECT u.id, u.part, p.name FROM uses u LEFT JOIN parts p ON p.id = u.part AND p.kind = 3 LIMIT 400) x;
--> (count int8, bool_and bool)
--> 400 | t
SELECT count(*), count(DISTINCT (id, used)), bool_and(name = 'p' || id AND coalesce(used * 31 % 6100 = id, id = 62)) FROM (SELECT p.id, p.name, u.id AS used FROM parts p LEFT JOIN uses u ON u.part = p.id LIMIT 200) x;
--> (count int8, count int8, bool_and bool)
--> 200 | 200 | t
SELECT u.id FROM uses u JOIN parts p ON p.id = u.part LIMIT 0;
--> (id int8)
SELECT u.id FROM uses u JOIN parts p ON p.id = u.part LIMIT -1;
--> ERROR | 2201W | LIMIT must not be negative
SELECT count(*) FROM (SELECT FROM uses u JOIN parts p ON p.id = u.part LIMIT NULL) x;
--> (count int8)
--> 8853
SELECT i, (SELECT count(*) FROM (SELECT FROM uses u JOIN parts p ON p.id = u.rare WHERE u.id > i * 3000 LIMIT 5 + i * 4) x) FROM generate_series(0, 3) i;
--> (i int4, count int8)
--> 0 | 5
--> 1 | 9
--> 2 | 6
--> 3 | 0
BEGIN;
DELETE FROM parts WHERE id = 250;
--> 1 row
UPDATE uses SET rare = 5 WHERE id = 1;
--> 1 row
SELECT count(*), sum(id) FROM (SELECT u.id FROM uses u JOIN parts p ON p.id = u.rare LIMIT 19) x;
--> (count int8, sum numeric)
--> 18 | 85001
SET LOCAL work_mem = '64kB';
SELECT count(*), sum(id) FROM (SELECT u.id, p.name FROM uses u JOIN parts p ON p.id = u.rare LIMIT 19) x;
--> (count int8, sum numeric)
--> 18 | 85001
ROLLBACK;
-- Rounds of the smaller side: it has a condition of its own, or the join goes by a range.
CREATE TABLE marks AS SELECT g AS id, g % 6000 AS part FROM generate_series(1, 40000) g;
--> 40000 rows
CREATE INDEX ON marks (part);
CREATE INDEX ON parts (kind);
ANALYZE marks;
SELECT count(DISTINCT id), bool_and(part % 7 = 3) FROM (SELECT m.* FROM marks m JOIN parts p ON p.id = m.part WHERE p.kind = 3 LIMIT 150) x;
--> (count int8, bool_and bool)
--> 150 | t
SELECT count(*), sum(id) FROM (SELECT m.id FROM marks m JOIN parts p ON p.id = m.part WHERE p.kind = 3 LIMIT 9000) x;
--> (count int8, sum int8)
--> 5714 | 114287716
SELECT count(DISTINCT (id, low)), bool_and(part - low IN (0, 1)) FROM (SELECT m.*, p.id AS low FROM parts p JOIN marks m ON m.part BETWEEN p.id AND p.id + 1 LIMIT 400) x;
--> (count int8, bool_and bool)
--> 400 | t
SELECT count(*), sum(id) FROM (SELECT m.id FROM parts p JOIN marks m ON m.part BETWEEN p.id * 9 AND p.id * 9 + 1 LIMIT 20000) x;
--> (count int8, sum int8)
--> 8880 | 177618648
