-- One row of a join for each outer row, whose partners come early, late or never.

CREATE TABLE orgs (id int PRIMARY KEY);
CREATE TABLE users (id int PRIMARY KEY, org int);
CREATE TABLE orders (id int PRIMARY KEY, buyer int, total int);
CREATE TABLE items (id int PRIMARY KEY, of_order int);
CREATE INDEX ON users (org);
CREATE INDEX ON orders (buyer);
CREATE INDEX ON items (of_order);
INSERT INTO orgs SELECT generate_series(0, 45);
--> 46 rows
INSERT INTO users SELECT i, nullif(i / 100, 7) FROM generate_series(1, 4000) i;
--> 4000 rows
-- Organisation n has no orders before its user 3n.
INSERT INTO orders SELECT i, nullif(i / 5, 300), i % 500 FROM generate_series(1, 20000) i WHERE i / 5 % 100 >= i / 500 * 3;
--> 8584 rows
INSERT INTO items SELECT i, i / 2 FROM generate_series(1, 40000) i WHERE i / 1000 % 3 <> 1 AND i % 1000 > 900;
--> 2673 rows
INSERT INTO items SELECT -i, NULL FROM generate_series(1, 5000) i;
--> 5000 rows
ANALYZE;
SELECT array_agg(id ORDER BY id) FILTER (WHERE NOT EXISTS (SELECT FROM orders o JOIN users u ON u.id = o.buyer WHERE u.org = g.id)) FROM orgs g;
--> (array_agg _int4)
--> {7,34,35,36,37,38,39,40,41,42,43,44,45}
SELECT array_agg(id ORDER BY id) FILTER (WHERE EXISTS (SELECT FROM orders o JOIN users u ON u.id = o.buyer WHERE u.org = g.id AND o.total = 85)) FROM orgs g;
--> (array_agg _int4)
--> {0,1,2,3,4,5}
SELECT array_agg(id ORDER BY id) FILTER (WHERE EXISTS (SELECT FROM items i JOIN orders o ON o.id = i.of_order JOIN users u ON u.id = o.buyer WHERE u.org = g.id)) FROM orgs g;
--> (array_agg _int4)
--> {0,2,3,5,6,8,9,11,12,14,15,17,18,20,21,23,24,26,27,29,30,32,33}
SELECT array_agg((SELECT u.org FROM orders o JOIN users u ON u.id = o.buyer WHERE u.org = g.id LIMIT 1) ORDER BY id) FROM orgs g;
--> (array_agg _int4)
--> {0,1,2,3,4,5,6,NULL,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30,31,32,33,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
SELECT count(*), sum(s.id) FROM orgs g, LATERAL (SELECT o.id FROM orders o JOIN users u ON u.id = o.buyer WHERE u.org = g.id AND o.total = 499 LIMIT 1) s;
--> (count int8, sum int8)
--> 33 | 293467
-- So many runs that a table is kept for the later ones.
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM orders o JOIN users u ON u.id = o.buyer WHERE u.id BETWEEN x.id AND x.id + 3)) FROM users x;
--> (count int8)
--> 1815
SELECT count((SELECT o.id FROM orders o JOIN users u ON u.id = o.buyer WHERE u.id BETWEEN x.id AND x.id + 20 LIMIT 1)) FROM users x;
--> (count int8)
--> 2319
-- Runs within the runs of another subquery.
SELECT sum((SELECT count(*) FROM generate_series(g.id, g.id + 2) n WHERE n < 0 OR EXISTS (SELECT FROM orders o JOIN users u ON u.id = o.buyer WHERE u.org = n AND u.id > g.id * 101))) FROM orgs g;
--> (sum numeric)
--> 96
BEGIN;
DELETE FROM orders WHERE buyer BETWEEN 200 AND 298 OR buyer BETWEEN 400 AND 499;
--> 905 rows
INSERT INTO orders VALUES (0, 3990, 0);
--> 1 row
SELECT array_agg(id ORDER BY id) FILTER (WHERE NOT EXISTS (SELECT FROM orders o JOIN users u ON u.id = o.buyer WHERE u.org = g.id)) FROM orgs g;
--> (array_agg _int4)
--> {4,7,34,35,36,37,38,40,41,42,43,44,45}
ROLLBACK;
