-- An inner join that leaves few rows is made before the LATERALs whose columns it does not read.
CREATE TABLE late_users AS SELECT i id, i % 100 org, ('u' || i)::varchar(9) AS name, CASE WHEN i % 2 = 0 THEN i::text ELSE 'x' END code FROM generate_series(1, 300) i;
--> 300 rows
CREATE TABLE late_orders AS SELECT i id, 2 * (i % 150) buyer, i % 7 total FROM generate_series(1, 600) i;
--> 600 rows
CREATE TABLE late_orgs AS SELECT i id, 'u' || i boss FROM generate_series(0, 99) i;
--> 100 rows
ANALYZE late_users, late_orders, late_orgs;
SELECT u.id, l.*, g.* FROM late_users u LEFT JOIN LATERAL (SELECT id, total FROM late_orders WHERE buyer = u.id ORDER BY id DESC LIMIT 2) l ON true JOIN late_orgs g ON g.id = u.org + 1 WHERE g.boss = 'u7' ORDER BY 1, 2;
--> (id int4, id int4, total int4, id int4, boss text)
--> 6 | 303 | 2 | 7 | u7
--> 6 | 453 | 5 | 7 | u7
--> 106 | 353 | 3 | 7 | u7
--> 106 | 503 | 6 | 7 | u7
--> 206 | 403 | 4 | 7 | u7
--> 206 | 553 | 0 | 7 | u7
-- Rows without partners stay; the LATERAL may be on either side, and there may be several.
SELECT g.boss, v.* FROM late_orgs g JOIN (SELECT u.name, u.id + 1 AS next, l.total, m.n FROM late_users u LEFT JOIN LATERAL (SELECT total FROM late_orders WHERE buyer = u.id ORDER BY id LIMIT 1) l ON true, LATERAL (SELECT count(*) n FROM late_orders WHERE total = l.total) m) v ON v.name = g.boss WHERE g.id IN (3, 4) ORDER BY 1;
--> (boss text, name varchar, next int4, total int4, n int8)
--> u3 | u3 | 4 | NULL | 0
--> u4 | u4 | 5 | 2 | 86
SELECT u.id, l.id, h.boss FROM late_users u CROSS JOIN LATERAL (SELECT id FROM late_orders WHERE buyer = u.id ORDER BY id LIMIT 1) l JOIN late_orgs g ON g.id = u.org JOIN late_orgs h ON h.id = g.id + 1 WHERE h.boss IN ('u8', 'u9') ORDER BY 1;
--> (id int4, id int4, boss text)
--> 8 | 4 | u9
--> 108 | 54 | u9
--> 208 | 104 | u9
-- The join reads the first LATERAL, and only the second one waits.
SELECT u.id, m.id FROM late_users u LEFT JOIN LATERAL (SELECT id FROM late_orders WHERE buyer = u.id ORDER BY id LIMIT 1) l ON true LEFT JOIN LATERAL (SELECT id FROM late_orders WHERE id > l.id ORDER BY id LIMIT 1) m ON true JOIN late_orgs g ON g.id = l.id WHERE g.boss = 'u7' ORDER BY 1;
--> (id int4, id int4)
--> 14 | 8
-- An inner LATERAL keeps rows from a condition that would fail.
SELECT u.id, l.id FROM late_users u CROSS JOIN LATERAL (SELECT id FROM late_orders WHERE buyer = u.id ORDER BY id LIMIT 1) l JOIN late_orgs g ON g.id = u.code::int + 0 * l.id WHERE g.boss = 'u8';
--> (id int4, id int4)
--> 8 | 4
-- A LIMIT that fails for other users shows which rows the LATERAL runs for.
SELECT u.id, l.id FROM late_users u LEFT JOIN LATERAL (SELECT id FROM late_orders WHERE buyer = u.id ORDER BY id LIMIT 1 / (u.org = 6)::int) l ON true JOIN late_orgs g ON g.id = u.org + 1 WHERE g.boss = 'u7' ORDER BY 1;
--> (id int4, id int4)
--> 6 | 3
--> 106 | 53
--> 206 | 103
-- Ranges that overlap give a row twice.
SELECT w.low, u.id, l.id FROM late_users u LEFT JOIN LATERAL (SELECT id FROM late_orders WHERE buyer = u.id ORDER BY id LIMIT 1) l ON true JOIN (VALUES (2, 4), (4, 5)) w (low, high) ON u.id BETWEEN low AND high ORDER BY 1, 2;
--> (low int4, id int4, id int4)
--> 2 | 2 | 1
--> 2 | 3 | NULL
--> 2 | 4 | 2
--> 4 | 4 | 2
--> 4 | 5 | NULL
