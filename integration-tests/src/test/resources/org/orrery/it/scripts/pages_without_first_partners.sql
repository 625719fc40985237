-- ORDER BY a join's key with LIMIT, where the first and last keys have no partners.
CREATE TABLE customers (id int PRIMARY KEY, region int);
INSERT INTO customers SELECT g, g % 3 FROM generate_series(1, 20000) g WHERE g <> 6002;
--> 19999 rows
CREATE TABLE orders (id int PRIMARY KEY, customer bigint);
INSERT INTO orders SELECT g, nullif(6000 + g % 8000, 6004) FROM generate_series(1, 20000) g;
--> 20000 rows
CREATE INDEX ON orders (customer);
SELECT c.id, count(*) FROM customers c JOIN orders o ON o.customer = c.id GROUP BY c.id ORDER BY c.id LIMIT 5;
--> (id int4, count int8)
--> 6000 | 2
--> 6001 | 3
--> 6003 | 3
--> 6005 | 3
--> 6006 | 3
SELECT c.id, o.id FROM customers c JOIN orders o ON o.customer = c.id ORDER BY c.id DESC, o.id LIMIT 4;
--> (id int4, id int4)
--> 13999 | 7999
--> 13999 | 15999
--> 13998 | 7998
--> 13998 | 15998
SELECT c.id, o.id FROM customers c JOIN orders o ON o.customer = c.id WHERE region = 1 ORDER BY c.id DESC NULLS LAST, o.id LIMIT 4 OFFSET 3;
--> (id int4, id int4)
--> 13996 | 15996
--> 13993 | 7993
--> 13993 | 15993
--> 13990 | 7990
SELECT id FROM customers WHERE id IN (SELECT customer FROM orders) ORDER BY id LIMIT 5;
--> (id int4)
--> 6000
--> 6001
--> 6003
--> 6005
--> 6006
SELECT c.id, count(o.id) FROM customers c LEFT JOIN orders o ON o.customer = c.id GROUP BY c.id HAVING c.id % 3001 = count(o.id) ORDER BY c.id LIMIT 3;
--> (id int4, count int8)
--> 3001 | 0
--> 6005 | 3
--> 9006 | 3
SELECT c.id, o.id FROM customers c JOIN orders o ON o.customer = c.id OR o.id + 5990 = c.id ORDER BY c.id, o.id LIMIT 3;
--> (id int4, id int4)
--> 5991 | 1
--> 5992 | 2
--> 5993 | 3
