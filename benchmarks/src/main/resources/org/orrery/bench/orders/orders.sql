-- An order entry like that of TPC-C. Statements are separated by empty lines.
-- :warehouses, :customers (of a district) and :items are filled in.
CREATE TABLE warehouses (w int PRIMARY KEY, paid numeric(12, 2), tax numeric(4, 4), name varchar(10));

CREATE TABLE districts (w int REFERENCES warehouses, d smallint, paid numeric(12, 2), tax numeric(4, 4),
  next_order int, name varchar(10), PRIMARY KEY (w, d));

CREATE TABLE customers (w int, d smallint, c int, discount numeric(4, 4), credit char(2), last_name varchar(16),
  first_name varchar(16), balance numeric(12, 2), payments int, deliveries int, street varchar(20), city varchar(20),
  phone char(16), since timestamp, notes varchar(500), PRIMARY KEY (w, d, c), FOREIGN KEY (w, d) REFERENCES districts);

CREATE INDEX ON customers (w, d, last_name, first_name);

CREATE TABLE history (w int, d smallint, c int, at timestamp, amount numeric(6, 2), place varchar(24));

CREATE TABLE orders (w int, d smallint, o int, c int, carrier smallint, line_count smallint, entered timestamp,
  PRIMARY KEY (w, d, o), UNIQUE (w, d, c, o), FOREIGN KEY (w, d, c) REFERENCES customers);

CREATE TABLE open_orders (w int, d smallint, o int, PRIMARY KEY (w, d, o), FOREIGN KEY (w, d, o) REFERENCES orders);

CREATE TABLE items (i int PRIMARY KEY, name varchar(24), price numeric(5, 2), notes varchar(50));

CREATE TABLE stock (w int, i int, quantity smallint, sold int, notes varchar(50), bin_1 char(24), bin_2 char(24),
  bin_3 char(24), bin_4 char(24), bin_5 char(24), bin_6 char(24), bin_7 char(24), bin_8 char(24), PRIMARY KEY (w, i));

CREATE TABLE order_lines (w int, d smallint, o int, n smallint, i int, delivered timestamp, amount numeric(6, 2),
  quantity smallint, bin char(24), PRIMARY KEY (w, d, o, n));

INSERT INTO warehouses SELECT w, 0, 0.1, 'w' || w FROM generate_series(1, :warehouses) w;

INSERT INTO districts SELECT w, d, 0, 0.1, :customers + 1, 'd' || d FROM warehouses, generate_series(1, 10) d;

INSERT INTO customers
SELECT w, d, c, 0.2, CASE WHEN c % 10 = 0 THEN 'BC' ELSE 'GC' END, 'NAME' || c % (:customers / 3), left(md5(c || 'f' || d), 12),
  0, 0, 0, left(md5(c || 's'), 18), left(md5(c || 'c'), 15), '1234567890123456', now(),
  (SELECT string_agg(md5(concat_ws(' ', w, d, c, k)), '') FROM generate_series(1, 12) k)
FROM districts, generate_series(1, :customers) c;

INSERT INTO orders SELECT w, d, c, c * 7 % :customers + 1, CASE WHEN c <= 0.7 * :customers THEN 1 END, 10, now() FROM customers;

INSERT INTO open_orders SELECT w, d, o FROM orders WHERE carrier IS NULL;

INSERT INTO items SELECT i, left(md5(i::text), 20), 1 + i % 99, md5(i || 'n') FROM generate_series(1, :items) i;

INSERT INTO stock
SELECT w, i, 10 + i % 90, 0, md5(i || 'n' || w), left(md5(i || 'a' || w), 24), left(md5(i || 'b' || w), 24),
  left(md5(i || 'c' || w), 24), left(md5(i || 'd' || w), 24), left(md5(i || 'e' || w), 24), left(md5(i || 'f' || w), 24),
  left(md5(i || 'g' || w), 24), left(md5(i || 'h' || w), 24)
FROM warehouses, items;

INSERT INTO order_lines
SELECT w, d, o, n, abs(hashint4(o * 1000 + d * 20 + n) % :items) + 1, CASE WHEN carrier = 1 THEN now() END, o % 100, 0,
  left(md5(concat_ws(' ', d, o, n)), 24)
FROM orders, generate_series(1, 10) n;

ALTER TABLE order_lines ADD FOREIGN KEY (w, d, o) REFERENCES orders, ADD FOREIGN KEY (w, i) REFERENCES stock;

-- The items of an order ascend, so that orders do not deadlock.
CREATE FUNCTION new_order(in_w int, in_d int, in_c int, size int) RETURNS numeric LANGUAGE plpgsql AS $$
DECLARE
  factor numeric; number int; item int; unit numeric; place text; total numeric := 0;
BEGIN
  SELECT (1 - discount) * (1 + tax) INTO STRICT factor FROM customers JOIN warehouses USING (w) WHERE w = in_w AND d = in_d AND c = in_c;
  UPDATE districts SET next_order = next_order + 1 WHERE w = in_w AND d = in_d RETURNING next_order - 1 INTO STRICT number;
  INSERT INTO orders VALUES (in_w, in_d, number, in_c, NULL, size, now());
  INSERT INTO open_orders VALUES (in_w, in_d, number);
  FOR line IN 1..size LOOP
    item := (line - 1) * (:items / 15) + floor(random() * (:items / 15)) + 1;
    SELECT price INTO STRICT unit FROM items WHERE i = item;
    SELECT bin_3 INTO STRICT place FROM stock WHERE w = in_w AND i = item FOR UPDATE;
    UPDATE stock SET quantity = quantity + CASE WHEN quantity > 15 THEN -5 ELSE 86 END, sold = sold + 5 WHERE w = in_w AND i = item;
    INSERT INTO order_lines VALUES (in_w, in_d, number, line, item, NULL, 5 * unit, 5, place);
    total := total + 5 * unit;
  END LOOP;
  RETURN total * factor;
END $$;

CREATE FUNCTION payment(in_w int, in_d int, in_c int, size int) RETURNS numeric LANGUAGE plpgsql AS $$
DECLARE
  house text; district text; payer customers;
BEGIN
  UPDATE warehouses SET paid = paid + size WHERE w = in_w RETURNING name INTO STRICT house;
  UPDATE districts SET paid = paid + size WHERE w = in_w AND d = in_d RETURNING name INTO STRICT district;
  IF size < 11 THEN
    SELECT c INTO STRICT in_c FROM customers WHERE w = in_w AND d = in_d AND last_name = 'NAME' || in_c % (:customers / 3)
    ORDER BY first_name OFFSET 1 LIMIT 1;
  END IF;
  SELECT * INTO STRICT payer FROM customers WHERE w = in_w AND d = in_d AND c = in_c FOR NO KEY UPDATE;
  IF payer.credit = 'BC' THEN
    UPDATE customers SET notes = left(size || ' ' || notes, 500) WHERE w = in_w AND d = in_d AND c = in_c;
  END IF;
  UPDATE customers SET balance = balance - size, payments = payments + 1 WHERE w = in_w AND d = in_d AND c = in_c;
  INSERT INTO history VALUES (in_w, in_d, in_c, now(), size, house || ' ' || district);
  RETURN payer.balance;
END $$;

CREATE FUNCTION delivery(in_w int, in_d int, in_c int, size int) RETURNS numeric LANGUAGE plpgsql AS $$
DECLARE
  number int; buyer int; due numeric; total numeric := 0;
BEGIN
  FOR district IN 1..10 LOOP
    SELECT o INTO number FROM open_orders WHERE w = in_w AND d = district ORDER BY o LIMIT 1 FOR UPDATE;
    CONTINUE WHEN NOT FOUND;
    DELETE FROM open_orders WHERE w = in_w AND d = district AND o = number;
    UPDATE orders SET carrier = size WHERE w = in_w AND d = district AND o = number RETURNING c INTO STRICT buyer;
    UPDATE order_lines SET delivered = now() WHERE w = in_w AND d = district AND o = number;
    SELECT sum(amount) INTO due FROM order_lines WHERE w = in_w AND d = district AND o = number;
    UPDATE customers SET balance = balance + due, deliveries = deliveries + 1 WHERE w = in_w AND d = district AND c = buyer;
    total := total + due;
  END LOOP;
  RETURN total;
END $$;

CREATE FUNCTION order_status(in_w int, in_d int, in_c int, size int) RETURNS numeric LANGUAGE plpgsql AS $$
DECLARE
  number int; line record; total numeric;
BEGIN
  SELECT balance INTO STRICT total FROM customers WHERE w = in_w AND d = in_d AND c = in_c;
  SELECT o INTO number FROM orders WHERE w = in_w AND d = in_d AND c = in_c ORDER BY o DESC LIMIT 1;
  FOR line IN SELECT i, amount, delivered FROM order_lines WHERE w = in_w AND d = in_d AND o = number LOOP
    total := total + line.amount;
  END LOOP;
  RETURN total;
END $$;

CREATE FUNCTION stock_level(in_w int, in_d int, in_c int, size int) RETURNS numeric LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT count(DISTINCT i) FROM districts JOIN order_lines USING (w, d) JOIN stock USING (w, i)
    WHERE w = in_w AND d = in_d AND o BETWEEN next_order - 20 AND next_order - 1 AND stock.quantity < size + 5);
END $$;

-- Names each rule that the rows break.
CREATE VIEW broken_rules AS
SELECT 'paid to districts' AS rule WHERE (SELECT sum(paid) FROM districts) <> (SELECT sum(paid) FROM warehouses)
UNION ALL SELECT 'history' WHERE (SELECT coalesce(sum(amount), 0) FROM history) <> (SELECT sum(paid) FROM warehouses)
UNION ALL SELECT 'numbers of orders' WHERE (SELECT count(*) FROM orders) <> (SELECT sum(next_order - 1) FROM districts)
UNION ALL SELECT 'open orders' WHERE (SELECT count(*) FROM orders WHERE carrier IS NULL) <> (SELECT count(*) FROM open_orders)
UNION ALL SELECT 'lines' WHERE (SELECT sum(line_count) FROM orders) <> (SELECT count(*) FROM order_lines)
UNION ALL SELECT 'sold' WHERE (SELECT sum(sold) FROM stock) <> (SELECT sum(quantity) FROM order_lines)
UNION ALL SELECT 'balances' WHERE (SELECT sum(balance) FROM customers) + (SELECT sum(paid) FROM warehouses)
  <> (SELECT coalesce(sum(amount), 0) FROM order_lines JOIN orders USING (w, d, o) WHERE carrier > 1);

VACUUM ANALYZE;

CHECKPOINT;
