-- Keys and known values reach the scans behind joins, LATERALs and subqueries.
CREATE TABLE shops (id int PRIMARY KEY, name text UNIQUE, code uuid, rank numeric);
CREATE TABLE goods (id int PRIMARY KEY, shop int, price int);
CREATE TABLE sales (id int PRIMARY KEY, good int, shop int, amount int);
INSERT INTO shops SELECT g, 'shop' || g, md5(g::text)::uuid, g / 10.0 FROM generate_series(1, 100) g;
--> 100 rows
INSERT INTO goods SELECT g, 1 + g % 100, g * 7919 % 3001 FROM generate_series(1, 3000) g;
--> 3000 rows
INSERT INTO sales SELECT g, 1 + g * 7919 % 2999, 1 + g / 1001, g % 97 FROM generate_series(1, 100000) g;
--> 100000 rows
CREATE INDEX ON sales (good);
CREATE INDEX ON sales (shop);
CHECKPOINT;

-- The first shop is enough for a page, whatever the type of its key.
SELECT key, answer, rows_read < 5000 AS few FROM unnest('{id,name,code,rank}'::text[]) key,
  work_of(format('SELECT s.id FROM shops h JOIN sales s ON s.shop = h.id ORDER BY h.%s, s.id LIMIT 8', key), 'sales');
--> (key text, answer text, few bool)
--> id | {(1),(2),(3),(4),(5),(6),(7),(8)} | t
--> name | {(1),(2),(3),(4),(5),(6),(7),(8)} | t
--> code | {(26026),(26027),(26028),(26029),(26030),(26031),(26032),(26033)} | t
--> rank | {(1),(2),(3),(4),(5),(6),(7),(8)} | t
-- Further shops are read if a condition leaves too few of its rows.
SELECT h.name, s.id FROM shops h JOIN sales s ON s.shop = h.id WHERE s.id % 700 = 0 ORDER BY h.name, s.id LIMIT 4;
--> (name text, id int4)
--> shop1 | 700
--> shop10 | 9100
--> shop10 | 9800
--> shop100 | 99400
-- A far smaller table is sorted without an index.
SELECT answer, rows_read < 5000 AS few
  FROM work_of('SELECT s.id FROM goods g JOIN sales s ON s.good = g.id ORDER BY g.price, s.id LIMIT 3', 'sales');
--> (answer text, few bool)
--> {(1760),(4759),(7758)} | t
-- Ties beyond one batch.
SELECT answer, rows_read < 30000 AS few FROM work_of('SELECT count(*), sum(id) FROM (SELECT s.id FROM goods g JOIN sales s ON s.good = g.id
  ORDER BY g.id FETCH FIRST 1010 ROWS WITH TIES) t', 'sales');
--> (answer text, few bool)
--> {"(1033,51699563)"} | t

-- A value, and the loss of padded rows, get past a LATERAL.
SELECT answer, rows_read < 5000 AS few FROM work_of('SELECT count(*), max(l.top) FROM shops h
  CROSS JOIN LATERAL (SELECT max(amount) AS top FROM sales WHERE shop = h.id) l JOIN sales s ON s.shop = h.id WHERE s.shop = 7', 'sales');
--> (answer text, few bool)
--> {"(1001,96)"} | t
SELECT answer, rows_read < 5000 AS few FROM work_of('SELECT count(*), sum(l.n) FROM sales s LEFT JOIN goods g ON g.id = s.good
  CROSS JOIN LATERAL (SELECT count(*) AS n FROM shops WHERE id = g.shop) l JOIN shops h ON h.id = g.shop WHERE h.name = ''shop7''', 'sales');
--> (answer text, few bool)
--> {"(1001,1001)"} | t
-- IN and EXISTS drop padded rows, too, unless a NULL finds a partner.
SELECT answer, rows_read < 5000 AS few FROM unnest(ARRAY['g.shop IN (SELECT id FROM shops WHERE name = ''shop7'')',
    'EXISTS (SELECT FROM shops WHERE id = g.shop AND name = ''shop7'')']) test,
  work_of('SELECT count(*) FROM sales s LEFT JOIN goods g ON g.id = s.good WHERE ' || test, 'sales');
--> (answer text, few bool)
--> {(1001)} | t
--> {(1001)} | t
SELECT test, answer FROM unnest(ARRAY['NOT EXISTS (SELECT FROM shops WHERE id = g.shop)', 'EXISTS (SELECT count(*) FROM shops WHERE id = g.shop)',
    'EXISTS (SELECT FROM shops WHERE id = coalesce(g.shop, 1))', 'EXISTS (SELECT FROM shops WHERE id = g.shop OR id = 1)',
    'coalesce(g.shop, 1) IN (SELECT id FROM shops)', 'g.shop NOT IN (SELECT id FROM shops WHERE id < 0)']) test,
  work_of('SELECT count(*) FROM shops h LEFT JOIN goods g ON g.id = h.id - 10 WHERE ' || test, 'goods');
--> (test text, answer text)
--> NOT EXISTS (SELECT FROM shops WHERE id = g.shop) | {(10)}
--> EXISTS (SELECT count(*) FROM shops WHERE id = g.shop) | {(100)}
--> EXISTS (SELECT FROM shops WHERE id = coalesce(g.shop, 1)) | {(100)}
--> EXISTS (SELECT FROM shops WHERE id = g.shop OR id = 1) | {(100)}
--> coalesce(g.shop, 1) IN (SELECT id FROM shops) | {(100)}
--> g.shop NOT IN (SELECT id FROM shops WHERE id < 0) | {(100)}
-- The rows of IN get the value of the outer rows.
SELECT answer, rows_read < 5000 AS few FROM work_of('SELECT count(*) FROM goods WHERE shop = 7
  AND shop IN (SELECT id FROM shops h WHERE (SELECT sum(amount) FROM sales WHERE shop = h.id) > 0 AND id < 50 AND rank < 9)', 'sales');
--> (answer text, few bool)
--> {(30)} | t

-- A subquery with a left join by its key is read for all outer rows at once.
SELECT answer, scans < 20 AS few FROM work_of('SELECT sum((SELECT count(s.id) FROM goods i LEFT JOIN sales s ON s.good = i.id
  WHERE i.id = g.price)) FROM goods g', 'sales');
--> (answer text, few bool)
--> {(100000)} | t
-- But not for many rows with one key.
SELECT answer, rows_read < 5000 AS few FROM work_of('SELECT count(*) FROM sales s
  WHERE shop = 7 AND amount > (SELECT avg(amount) FROM sales WHERE shop = s.shop)', 'sales');
--> (answer text, few bool)
--> {(498)} | t
-- Its parts that read no outer row run once, unless they are volatile or fail.
SELECT answer, scans < 5 AS few FROM work_of('SELECT sum((SELECT count(*) FROM (SELECT * FROM sales ORDER BY amount, id LIMIT 50) t
  WHERE t.shop < h.id)) FROM shops h', 'sales');
--> (answer text, few bool)
--> {(4851)} | t
CREATE SEQUENCE draws;
SELECT count(*) FROM shops h WHERE (SELECT true FROM (SELECT max(nextval('draws')) AS n) t WHERE n >= h.id);
--> (count int8)
--> 100
SELECT count((SELECT q FROM (SELECT 6 / (3 - id) AS q FROM shops ORDER BY id LIMIT 5) t WHERE q > -h.id LIMIT 1)) FROM shops h;
--> (count int8)
--> 100
-- Nor if the statement changes a setting that they read.
SET app.shop = 0;
SELECT array_agg(top) FROM (SELECT set_config('app.shop', id::text, true) AS shop FROM shops WHERE id < 7 OFFSET 0) h,
  LATERAL (SELECT (SELECT max(id) FROM goods WHERE shop = current_setting('app.shop')::int HAVING h.shop IS NOT NULL) AS top) l;
--> (array_agg _int4)
--> {3000,2901,2902,2903,2904,2905}

-- Joins that change nothing are left out.
SELECT answer, scans FROM unnest(ARRAY[', LATERAL (SELECT sum(amount) FROM sales WHERE shop = h.id) l',
    ' WHERE EXISTS (SELECT FROM goods g LEFT JOIN sales s ON s.good = g.id WHERE g.price = h.id)']) rest,
  work_of('SELECT count(*) FROM shops h' || rest, 'sales');
--> (answer text, scans int8)
--> {(100)} | 0
--> {(100)} | 0
SELECT count(*) FROM shops h, LATERAL (SELECT sum(amount) FROM sales WHERE shop = h.id HAVING count(*) < 1001) l;
--> (count int8)
--> 2

-- LIMIT and EXISTS run subqueries for their first rows only.
SELECT answer, rows_read < 1000 AS few FROM unnest(ARRAY[
    'SELECT count(*) FROM (SELECT FROM goods g WHERE (SELECT sum(amount) FROM sales WHERE good = g.id) > 0 LIMIT 3) t',
    'SELECT EXISTS (SELECT FROM goods g, LATERAL (SELECT amount FROM sales WHERE good = g.id ORDER BY 1 LIMIT 2) l)']) query,
  work_of(query, 'sales');
--> (answer text, few bool)
--> {(3)} | t
--> {(t)} | t
-- Keys that are computed from different outer values share no run.
SELECT answer, scans < 100 AS few FROM work_of('SELECT count(*) FROM goods g WHERE id < 0 OR EXISTS (SELECT FROM sales WHERE good = g.id / 500)', 'sales');
--> (answer text, few bool)
--> {(2501)} | t
-- The rounds of a LIMIT reach through further joins, and lose no row if all are needed.
SELECT answer, rows_read < 50000 AS few FROM work_of('SELECT count(*) FROM (SELECT FROM goods g
  WHERE EXISTS (SELECT FROM sales a JOIN sales b ON b.id = a.id WHERE a.good = g.id) LIMIT 3) t', 'sales');
--> (answer text, few bool)
--> {(3)} | t
SELECT count(*), sum(id) FROM (SELECT id FROM goods g
  WHERE NOT EXISTS (SELECT FROM sales a JOIN sales b ON b.id = a.id WHERE a.good = g.id AND b.amount = 5) LIMIT 3000) t;
--> (count int8, sum int8)
--> 1969 | 2950252

-- Hundreds of keys, scattered or side by side, and some rows deleted.
DELETE FROM sales WHERE id % 5 = 0;
--> 20000 rows
SELECT step, count(*), sum(amount) FROM unnest('{1,7,70,331}'::int[]) step,
  LATERAL (SELECT amount FROM sales WHERE id = ANY (ARRAY(SELECT g * step + 1 FROM generate_series(1, 400) g)) OFFSET 0) s GROUP BY 1 ORDER BY 1;
--> (step int4, count int8, sum int8)
--> 1 | 320 | 14930
--> 7 | 320 | 15343
--> 70 | 400 | 19246
--> 331 | 242 | 11665
-- Batch after batch of keys without a row ends in one reading of the table.
SELECT answer, scans < 20 AS few FROM work_of('SELECT sum(l.shop) FROM sales s,
  LATERAL (SELECT shop FROM goods WHERE id = s.good AND price < 100 ORDER BY price LIMIT 1) l', 'goods');
--> (answer text, few bool)
--> {(134791)} | t

-- Limits and left sides with more rows than a hash table would list.
CREATE TABLE links (id int PRIMARY KEY, next int);
INSERT INTO links SELECT g, g + 7 FROM generate_series(1, 600000) g;
--> 600000 rows
CHECKPOINT;
SELECT answer, rows_read < 100000 AS few FROM unnest(ARRAY['ORDER BY a.id LIMIT 4500', 'LIMIT 4500']) rest,
  work_of('SELECT count(DISTINCT id), sum(step) FROM (SELECT a.id, b.next - a.id AS step FROM links a LEFT JOIN links b ON b.id = a.next ' || rest || ') t', 'links');
--> (answer text, few bool)
--> {"(4500,63000)"} | t
--> {"(4500,63000)"} | t
