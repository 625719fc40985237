-- RETURNING names the items of FROM and USING also when a rule replaces the statement.
CREATE TABLE stock (id int PRIMARY KEY, name text);
INSERT INTO stock SELECT n, 'item ' || n FROM generate_series(1, 5) n;
--> 5 rows
CREATE TABLE orders (id int, note varchar(5));
INSERT INTO orders VALUES (1, 'one'), (4, 'four');
--> 2 rows
CREATE VIEW shelf AS SELECT * FROM stock;
CREATE RULE changes AS ON UPDATE TO shelf DO INSTEAD UPDATE stock SET name = new.name WHERE id = old.id RETURNING stock.*;
CREATE RULE removes AS ON DELETE TO shelf DO INSTEAD DELETE FROM stock WHERE id = old.id RETURNING stock.*;
UPDATE shelf SET name = o.note FROM orders o WHERE o.id = shelf.id AND o.id = 1 RETURNING *;
--> (id int4, name text, id int4, note varchar)
--> 1 | one | 1 | one
UPDATE shelf s SET name = 'x' FROM orders JOIN (VALUES (4, 2.5)) v (id, price) USING (id)
  WHERE orders.id = s.id RETURNING s.name, price * 2, orders, (SELECT count(*) FROM stock WHERE id < v.id);
--> (name text, ?column? numeric, orders orders, count int8)
--> x | 5.0 | (4,four) | 3
DELETE FROM shelf USING orders WHERE orders.id = shelf.id AND note = 'four' RETURNING *;
--> (id int4, name text, id int4, note varchar)
--> 4 | x | 4 | four

-- Through two rules.
CREATE VIEW aisle AS SELECT * FROM shelf;
CREATE RULE changes AS ON UPDATE TO aisle DO INSTEAD UPDATE shelf SET name = new.name WHERE id = old.id RETURNING shelf.*;
UPDATE aisle SET name = 'deep' FROM orders WHERE orders.id = aisle.id RETURNING *;
--> (id int4, name text, id int4, note varchar)
--> 1 | deep | 1 | one
WITH changed AS (UPDATE aisle SET name = 'with' FROM orders WHERE orders.id = aisle.id RETURNING name, note)
  SELECT * FROM changed;
--> (name text, note varchar)
--> with | one
