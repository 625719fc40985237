-- Plans and scans go by the rows that their own transaction has added.
CREATE TABLE orders (id int PRIMARY KEY, customer int);
INSERT INTO orders SELECT g, g % 3000 FROM generate_series(1, 30000) g;
--> 30000 rows
CREATE TABLE chosen (id int);
CREATE TABLE buyers (id int);

-- A table without keys counts from the end of its INSERT. Replaced and undone rows do not count.
BEGIN;
INSERT INTO chosen SELECT generate_series(1, 700);
--> 700 rows
SELECT rows_expected('TABLE chosen');
--> (rows_expected text)
--> 700
UPDATE chosen SET id = -id;
--> 700 rows
SAVEPOINT s;
INSERT INTO chosen SELECT generate_series(1, 5000);
--> 5000 rows
SELECT rows_expected('SELECT id AS more FROM chosen');
--> (rows_expected text)
--> 5700
ROLLBACK TO s;
SELECT rows_expected('SELECT id AS again FROM chosen');
--> (rows_expected text)
--> 700
ROLLBACK;
SELECT rows_expected('SELECT id AS none FROM chosen');
--> (rows_expected text)
--> 1

-- Its values are sampled, and joins look its rows up.
BEGIN;
CREATE TEMPORARY TABLE draft AS SELECT id, customer, id % 7 AS kind FROM orders;
--> 30000 rows
CREATE INDEX ON draft (customer, id);
SELECT rows_expected('SELECT DISTINCT kind FROM draft');
--> (rows_expected text)
--> 7
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT count(*) FROM orders o JOIN draft d USING (customer) WHERE o.id = 7', 'draft');
--> (answer text, few bool)
--> {(10)} | t

-- An index covers the rows that are in files already, and gives their order.
CHECKPOINT;
CREATE INDEX ON draft (id);
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT id FROM draft WHERE customer = 9 ORDER BY id DESC LIMIT 1', 'draft');
--> (answer text, few bool)
--> {(27009)} | t
CREATE INDEX ON draft (kind, customer);
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT customer FROM draft ORDER BY kind DESC, customer DESC LIMIT 1', 'draft');
--> (answer text, few bool)
--> {(2999)} | t
ROLLBACK;

-- A plan that was made for empty tables ends when they have grown.
CREATE FUNCTION plan_of(statement text) RETURNS SETOF text LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY EXECUTE 'EXPLAIN (COSTS off) ' || statement;
END $$;
CREATE FUNCTION matches() RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT count(*) FROM chosen c, buyers b, orders o WHERE o.id = c.id AND o.customer = b.id);
END $$;
PREPARE matches AS SELECT count(*) FROM chosen c, buyers b, orders o WHERE o.id = c.id AND o.customer = b.id;
EXECUTE matches;
--> (count int8)
--> 0
SELECT matches();
--> (matches int8)
--> 0
INSERT INTO chosen SELECT generate_series(1, 60000);
--> 60000 rows
INSERT INTO buyers SELECT generate_series(1, 60000);
--> 60000 rows
EXECUTE matches;
--> (count int8)
--> 29990
SELECT matches();
--> (matches int8)
--> 29990
SELECT ARRAY(SELECT plan_of('EXECUTE matches'))
  = ARRAY(SELECT plan_of('SELECT count(*) FROM chosen c, buyers b, orders o WHERE o.id = c.id AND o.customer = b.id')) AS is_new;
--> (is_new bool)
--> t

-- A serializable statement with many outer rows runs its subqueries for all of them at once.
CREATE INDEX ON orders (customer, id);
BEGIN ISOLATION LEVEL SERIALIZABLE;
SELECT answer, scans < 400 AS few FROM work_of('SELECT sum((SELECT count(*) FROM orders WHERE customer = g)) FROM generate_series(1, 2000) g', 'orders');
--> (answer text, few bool)
--> {(20000)} | t
SELECT answer, scans < 400 AS few FROM work_of('SELECT sum((SELECT id FROM orders WHERE customer = g AND id < 9 * g ORDER BY id DESC LIMIT 1))
  FROM generate_series(1, 2000) g', 'orders');
--> (answer text, few bool)
--> {(15126000)} | t
SELECT answer, scans FROM work_of('SELECT sum((SELECT count(*) FROM orders WHERE customer = g)) FROM generate_series(1, 40) g', 'orders');
--> (answer text, scans int8)
--> {(400)} | 40
COMMIT;

-- One that no writer can harm notes no reads.
BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE;
SELECT answer, scans < 10 AS few FROM work_of('SELECT sum((SELECT count(*) FROM orders WHERE customer = g)) FROM generate_series(1, 40) g', 'orders');
--> (answer text, few bool)
--> {(400)} | t
COMMIT;
