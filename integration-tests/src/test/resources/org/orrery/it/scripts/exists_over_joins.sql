-- EXISTS over joined tables, correlated in any of their conditions.

CREATE TABLE hosts (id int PRIMARY KEY, name text);
CREATE TABLE items (id int PRIMARY KEY, host int, name text);
CREATE TABLE functions (id int PRIMARY KEY, item int, trigger int);
CREATE TABLE triggers (id int PRIMARY KEY, name text, host int);
INSERT INTO hosts SELECT i, 'h' || i FROM generate_series(1, 20) i;
--> 20 rows
INSERT INTO items SELECT i, 1 + i % 20, 'i' || i FROM generate_series(1, 2000) i;
--> 2000 rows
INSERT INTO functions SELECT i, nullif(1 + i % 2100, 7), nullif(i % 600, 9) FROM generate_series(1, 3000) i;
--> 3000 rows
INSERT INTO triggers SELECT i, 't' || i, nullif(i % 25, 0) FROM generate_series(1, 700) i;
--> 700 rows
ANALYZE;
SELECT count(*), sum(id) FROM triggers t WHERE EXISTS (SELECT 1 FROM functions f, items i WHERE f.item = i.id AND f.trigger = t.id AND i.host = 3);
--> (count int8, sum int8)
--> 30 | 8730
SELECT count(*), sum(id) FROM triggers t WHERE NOT EXISTS (SELECT 1 FROM functions f, items i WHERE f.item = i.id AND f.trigger = t.id AND i.host = 3);
--> (count int8, sum int8)
--> 670 | 236620
SELECT count(*), sum(id) FROM triggers t WHERE EXISTS (SELECT 1 FROM functions f JOIN items i ON f.item = i.id AND i.host = t.host WHERE f.trigger = t.id);
--> (count int8, sum int8)
--> 0 | NULL
SELECT count(*), sum(id) FROM triggers t WHERE NOT EXISTS (SELECT 1 FROM functions f JOIN items i ON f.item = i.id AND i.host = t.host JOIN hosts h ON h.id = i.host AND h.id < 15 WHERE f.trigger = t.id);
--> (count int8, sum int8)
--> 700 | 245350
SELECT count(*), sum(id) FROM triggers t WHERE EXISTS (SELECT 1 FROM functions f JOIN items i ON f.item = i.id AND i.host > t.host WHERE f.trigger = t.id);
--> (count int8, sum int8)
--> 251 | 70515
SELECT count(*), sum(id) FROM triggers t WHERE EXISTS (SELECT 1 FROM functions f LEFT JOIN items i ON f.item = i.id AND i.host = t.host WHERE f.trigger = t.id AND i.id IS NULL);
--> (count int8, sum int8)
--> 598 | 179691
SELECT count(*), sum(id) FROM triggers t WHERE EXISTS (SELECT 1 FROM hosts h, items i WHERE i.host = h.id AND h.id = t.host AND i.name = 'i' || t.id);
--> (count int8, sum int8)
--> 0 | NULL
SELECT count(*), sum(t.id) FROM triggers t JOIN hosts h ON h.id = t.host WHERE EXISTS (SELECT 1 FROM functions f, items i WHERE f.item = i.id AND f.trigger = t.id AND i.host = h.id) AND NOT EXISTS (SELECT 1 FROM functions f, items i WHERE f.item = i.id AND f.trigger = t.id + 1);
--> (count int8, sum int8)
--> 0 | NULL
SELECT count(*), sum(id) FROM triggers t WHERE id < 3 AND EXISTS (SELECT 1 FROM functions f, items i WHERE f.item = i.id AND f.trigger = t.id);
--> (count int8, sum int8)
--> 2 | 3
DELETE FROM triggers t WHERE EXISTS (SELECT 1 FROM functions f, items i WHERE f.item = i.id AND f.trigger = t.id AND i.host = 3);
--> 30 rows
SELECT count(*), sum(id) FROM triggers;
--> (count int8, sum int8)
--> 670 | 236620
-- Conditions on the results of a LATERAL may read its left row as well as the outer one.
SELECT o FROM generate_series(1, 12) o WHERE EXISTS (SELECT FROM generate_series(1, 4) x, LATERAL (SELECT y FROM generate_series(x, 3 * x) y ORDER BY y DESC LIMIT 2) l WHERE y - x = o AND y <> o + 2) ORDER BY 1;
--> (o int4)
--> 1
--> 2
--> 5
--> 6
--> 7
--> 8
SELECT o FROM generate_series(1, 12) o WHERE NOT EXISTS (SELECT FROM generate_series(1, 4) x, LATERAL (SELECT count(*) c, max(y) m FROM generate_series(3, x) y) l WHERE c + x = o AND (m IS NULL OR m < o)) ORDER BY 1;
--> (o int4)
--> 3
--> 5
--> 7
--> 8
--> 9
--> 10
--> 11
--> 12
-- A select list is computed only for the rows that an outer row asks for.
CREATE TABLE guarded_texts AS SELECT i, i % 5 g, CASE WHEN i % 5 = 0 THEN 'x' ELSE i::text END s FROM generate_series(1, 300) i;
--> 300 rows
SELECT count(*) FROM guarded_texts o WHERE i IN (SELECT s::int FROM guarded_texts a WHERE a.g = o.i);
--> (count int8)
--> 4
SELECT count(*) FROM guarded_texts o WHERE g IN (SELECT 10 / g FROM guarded_texts a WHERE a.g >= o.i);
--> (count int8)
--> 2
SELECT count(*) FROM guarded_texts o WHERE g IN (SELECT q FROM guarded_texts a, LATERAL (SELECT 10 / c q FROM (SELECT count(*) c FROM guarded_texts b WHERE b.i < a.g) z WHERE c = o.i) l);
--> (count int8)
--> 1
SELECT count(*) FROM guarded_texts o WHERE (i, g) IN (SELECT s::int + o.g - a.g, g FROM guarded_texts a WHERE a.g = o.i);
--> (count int8)
--> 4
-- Many rows for each key, of which one key's cannot be cast.
SELECT count(*) FROM guarded_texts o WHERE g > 0 AND i + 5 IN (SELECT s::int FROM guarded_texts a WHERE a.g = o.g);
--> (count int8)
--> 236
SELECT count(*) FROM guarded_texts o WHERE i + 5 IN (SELECT s::int FROM guarded_texts a WHERE a.g = o.g);
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
-- Without an equality to the outer row, the comparison itself finds the partners.
SELECT count(*) FROM generate_series(1, 500) o WHERE o * 7 % 500 IN (SELECT i::text::int FROM generate_series(1, 500) i WHERE i < o);
--> (count int8)
--> 249
-- Conditions on the outer row also guard the WHERE of IN, and what is computed above a derived table.
SELECT count(*) FROM guarded_texts o WHERE g > 0 AND g IN (SELECT g FROM guarded_texts a WHERE a.i = o.i AND s::int > 100);
--> (count int8)
--> 160
SELECT count(*) FROM guarded_texts o WHERE i IN (SELECT s::int FROM guarded_texts a WHERE a.g = o.i ORDER BY 1);
--> (count int8)
--> 4
SELECT count(*) FROM guarded_texts o WHERE EXISTS (SELECT FROM (SELECT s::int v FROM guarded_texts a WHERE a.g = o.i) z WHERE v > 297);
--> (count int8)
--> 2
SELECT count(*) FROM guarded_texts o WHERE NOT EXISTS (SELECT FROM (SELECT * FROM guarded_texts a WHERE a.g >= o.i) z WHERE s::int = o.i + 1);
--> (count int8)
--> 297
