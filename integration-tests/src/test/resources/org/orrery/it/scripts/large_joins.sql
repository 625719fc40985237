-- Joins of tables that several threads read, with keys handed down to scans, in any order.

CREATE TABLE sales (id int PRIMARY KEY, item int, shop int, code bigint, price numeric(9, 2), note text);
CREATE TABLE items (id int PRIMARY KEY, kind int, name text, weight numeric);
CREATE TABLE shops (id int PRIMARY KEY, town int, name char(6), opened date);
CREATE TABLE towns (id int PRIMARY KEY, name text);
CREATE TABLE stock (item int, shop int, code bigint, amount int);
INSERT INTO sales SELECT i, nullif(i * 7 % 6007, 5), i % 53, (i % 9000) * 1000000007123::bigint, i % 1000 / 7.0, 'n' || i % 11 FROM generate_series(1, 150000) i;
--> 150000 rows
INSERT INTO items SELECT i, i % 17, nullif('item ' || i % 40, 'item 3'), CASE WHEN i % 50 = 0 THEN 1e30 ELSE i / 4.0 END FROM generate_series(100, 7000) i;
--> 6901 rows
INSERT INTO shops SELECT i, nullif(i % 7, 6), 's' || i % 9, date '2020-01-01' + i FROM generate_series(-3, 49) i;
--> 53 rows
INSERT INTO towns SELECT i, 'town ' || i FROM generate_series(0, 4) i;
--> 5 rows
INSERT INTO stock SELECT i * 7 % 6007, nullif(i % 53, 4), i / 2 * 1000000007123::bigint, i % 13 FROM generate_series(1, 12000) i;
--> 12000 rows
ANALYZE;

-- Every kind of join, with one partner and with several.
SELECT i.name, count(*), sum(price), sum(weight) FROM sales s JOIN items i ON i.id = s.item WHERE kind = 3 GROUP BY 1 ORDER BY 1 DESC LIMIT 4;
--> (name text, count int8, sum numeric, sum numeric)
--> NULL | 200 | 14314.28 | 153150.0000000000000000
--> item 9 | 200 | 13825.00 | 151450.0000000000000000
--> item 8 | 200 | 14310.75 | 157400.0000000000000000
--> item 7 | 225 | 16967.78 | 164643.7500000000000000
SELECT h.name, count(*), count(opened) FROM sales s LEFT JOIN shops h ON h.id = s.shop AND s.id % 3 <> h.town GROUP BY 1 ORDER BY 1;
--> (name bpchar, count int8, count int8)
--> «s0    » | 11321 | 11321
--> «s1    » | 14152 | 14152
--> «s2    » | 12264 | 12264
--> «s3    » | 12264 | 12264
--> «s4    » | 12264 | 12264
--> «s5    » | 9434 | 9434
--> «s6    » | 9433 | 9433
--> «s7    » | 8490 | 8490
--> «s8    » | 11320 | 11320
--> NULL | 49058 | 0
SELECT count(*), count(s.id), count(i.id), sum(i.id) FROM sales s RIGHT JOIN items i ON i.id = s.item AND s.price > kind * 8;
--> (count int8, count int8, count int8, sum int8)
--> 84080 | 81303 | 84080 | 259845640
SELECT count(*), count(s.id), count(i.id), count(i.name) FROM sales s FULL JOIN items i ON i.id = s.item;
--> (count int8, count int8, count int8, count int8)
--> 150994 | 150000 | 148495 | 144776
SELECT count(*), count(s.id), sum(amount) FROM sales s FULL JOIN stock k ON k.item = s.item AND amount < s.shop;
--> (count int8, count int8, sum int8)
--> 277263 | 277261 | 1481118
SELECT count(*), sum(id) FROM items i WHERE EXISTS (SELECT FROM sales s WHERE s.item = i.id AND s.shop = i.kind);
--> (count int8, sum int8)
--> 2783 | 8490148
SELECT count(*), sum(id) FROM items i WHERE NOT EXISTS (SELECT FROM sales s WHERE s.item = i.id AND s.shop < i.kind);
--> (count int8, sum int8)
--> 2292 | 10426825
SELECT count(*), sum(id) FROM sales s WHERE item IN (SELECT item FROM stock WHERE amount = 2);
--> (count int8, sum int8)
--> 23025 | 1726845190
SELECT count(*), sum(id) FROM sales s WHERE NOT EXISTS (SELECT FROM stock k WHERE k.item = s.item AND amount > s.shop);
--> (count int8, sum int8)
--> 130414 | 9782348553

-- Keys far apart, of several columns, of too many bits for one long, of texts and of numerics.
SELECT count(*), sum(amount) FROM sales JOIN stock USING (code);
--> (count int8, sum int8)
--> 203999 | 1223914
SELECT count(*), sum(amount) FROM sales JOIN stock USING (item, shop);
--> (count int8, sum int8)
--> 11771 | 70627
SELECT count(*), sum(amount) FROM sales JOIN stock USING (code, item, shop);
--> (count int8, sum int8)
--> 0 | NULL
SELECT count(*), sum(t.id) FROM sales s JOIN towns t ON s.note = 'n' || t.id;
--> (count int8, sum int8)
--> 68184 | 136370
SELECT count(*), sum(i.id) FROM sales s JOIN items i ON s.price = i.weight;
--> (count int8, sum int8)
--> 16950 | 5686800
SELECT count(*), sum(h.id) FROM sales s JOIN shops h ON s.shop = h.id OR s.item = h.id;
--> (count int8, sum int8)
--> 142712 | 3496714

-- Keys pass joins and groups only where that leaves the other rows alone.
SELECT t.name, count(*), sum(price) FROM sales s, items i, shops h, towns t WHERE s.item = i.id AND s.shop = h.id AND h.town = t.id AND t.id <> 2 AND kind < 4 GROUP BY 1 ORDER BY 1;
--> (name text, count int8, sum numeric)
--> town 0 | 5248 | 374761.01
--> town 1 | 4592 | 327736.99
--> town 3 | 4591 | 327815.72
--> town 4 | 4588 | 327678.68
SELECT count(*), sum(amount) FROM stock k, sales s, shops h, items i WHERE k.item = s.item AND k.shop = s.shop AND s.shop = h.id AND i.id = k.item AND i.kind = h.town AND amount < h.id;
--> (count int8, sum int8)
--> 477 | 2720
SELECT count(*), count(i.id) FROM (sales s LEFT JOIN items i ON i.id = s.item) JOIN shops h ON h.id = s.item;
--> (count int8, count int8)
--> 1224 | 0
SELECT count(*), count(s.id) FROM (sales s RIGHT JOIN items i ON i.id = s.item) JOIN shops h ON h.id = coalesce(s.shop, i.kind);
--> (count int8, count int8)
--> 140145 | 139151
SELECT count(*), sum(g.n) FROM (SELECT item, 100 / (count(*) - 1) AS n FROM sales GROUP BY item) g JOIN items i ON i.id = g.item WHERE kind > 0;
--> (count int8, sum numeric)
--> 5559 | 22236
SELECT count(*), sum(g.n) FROM (SELECT item, shop, count(*) AS n FROM sales GROUP BY ROLLUP (item, shop)) g JOIN towns t ON t.id = g.shop;
--> (count int8, sum numeric)
--> 14154 | 14154
SELECT count(*) FROM sales a, sales b, towns t WHERE a.id = b.item AND a.id = b.shop AND t.id = b.shop;
--> (count int8)
--> 1
SELECT count(*), max(s.id) FROM sales s JOIN items i ON i.id = s.item JOIN towns t ON t.id = s.shop WHERE t.name = 'none';
--> (count int8, max int4)
--> 0 | NULL

-- A large right side, in memory and in files.
SELECT count(*), sum(a.price - b.price), max(b.note) FROM sales a JOIN sales b ON a.id = b.id + 1;
--> (count int8, sum numeric, max text)
--> 149999 | -0.14 | n9
SET work_mem = '1MB';
SELECT count(*), count(a.id), sum(a.price - b.price), max(b.note) FROM sales a FULL JOIN sales b ON a.id = b.id + 1;
--> (count int8, count int8, sum numeric, max text)
--> 150001 | 150000 | -0.14 | n9
RESET work_mem;

-- Functions of a dictionary's values fail only for rows that count.
SELECT sum(10 / (substr(note, 2)::int - 3)), count(DISTINCT upper(note)) FROM sales WHERE note <> 'n3';
--> (sum int8, count int8)
--> 81811 | 10
CHECKPOINT;
SELECT sum(10 / (substr(note, 2)::int - 3)), count(DISTINCT upper(note)) FROM sales WHERE note <> 'n3';
--> (sum int8, count int8)
--> 81811 | 10
SELECT left(upper(note), 2), regexp_substr(note, '1+'), count(*) FROM sales WHERE note LIKE 'n%1%' OR length(note) = 2 AND note > 'n7' GROUP BY 1, 2 ORDER BY 1, 2;
--> (left text, regexp_substr text, count int8)
--> N1 | 1 | 27273
--> N8 | NULL | 13636
--> N9 | NULL | 13636
SELECT count(*), sum(CASE WHEN shop = 1 THEN price WHEN shop = 2 THEN 0.001 ELSE 0 END), sum(1 - price) FROM sales WHERE price < 24 + 1;
--> (count int8, sum numeric, sum numeric)
--> 26250 | 6154.456 | -300000.00
SELECT count(*) FROM sales s JOIN shops h ON h.id = s.shop WHERE opened <= date '2020-01-01' + interval '10 days 1 hour' AND timestamp '2020-01-03' < opened;
--> (count int8)
--> 22648
SELECT extract(day FROM opened) % 3, count(*) FROM sales s JOIN shops h ON h.id = s.shop GROUP BY 1 ORDER BY 1;
--> (?column? numeric, count int8)
--> 0 | 45283
--> 1 | 50943
--> 2 | 45284
SELECT count(*) FROM (SELECT DISTINCT x FROM (SELECT weight FROM items UNION ALL SELECT round(weight, 40) FROM items UNION ALL SELECT round(weight, 2) FROM items) u (x)) d;
--> (count int8)
--> 6763
