-- The best groups are found by a table's key, and fetch the columns that depend on it afterwards.
CREATE TABLE customers (id int PRIMARY KEY, name text, country text, born date, rate numeric);
INSERT INTO customers SELECT g, nullif('name ' || g % 4000, 'name 3'), 'c' || g % 7,
  date '1970-01-01' + nullif(g % 900, 6), g % 3 * 0.50 FROM generate_series(1, 6000) g;
--> 6000 rows
CREATE TABLE orders AS SELECT g AS id, 1 + g * g % 5003 AS customer, g % 97 AS total, 's' || g % 2 AS state
  FROM generate_series(1, 20000) g;
--> 20000 rows
ANALYZE;

SELECT c.*, sum(total) FROM customers c JOIN orders ON customer = c.id GROUP BY c.id ORDER BY 6 DESC, 1 LIMIT 4;
--> (id int4, name text, country text, born date, rate numeric, sum int8)
--> 11 | name 11 | c4 | 1970-01-12 | 1.00 | 508
--> 27 | name 27 | c6 | 1970-01-28 | 0.00 | 508
--> 32 | name 32 | c4 | 1970-02-02 | 1.00 | 508
--> 62 | name 62 | c6 | 1970-03-04 | 1.00 | 508
SELECT name, c.id, born, count(o.id) FROM customers c LEFT JOIN orders o ON customer = c.id
  GROUP BY 1, 2, 3 ORDER BY 4, 2 LIMIT 4;
--> (name text, id int4, born date, count int8)
--> NULL | 3 | 1970-01-04 | 0
--> name 6 | 6 | NULL | 0
--> name 7 | 7 | 1970-01-08 | 0
--> name 9 | 9 | 1970-01-10 | 0
SELECT c.id, name, count(*) FROM customers c RIGHT JOIN orders ON customer = c.id + 3000
  GROUP BY 1, 2 ORDER BY 3 DESC, 1 LIMIT 3;
--> (id int4, name text, count int8)
--> NULL | NULL | 12152
--> 1 | name 1 | 8
--> 2 | name 2 | 8
SELECT state, rate, c.id, name, max(total) FROM customers c JOIN orders ON customer = c.id
  GROUP BY 1, 2, 3, 4 ORDER BY 5 DESC, 3, 1 LIMIT 3 OFFSET 2;
--> (state text, rate numeric, id int4, name text, max int4)
--> s0 | 0.00 | 66 | name 66 | 96
--> s1 | 0.50 | 91 | name 91 | 96
--> s1 | 0.00 | 114 | name 114 | 96

-- A column that HAVING, an aggregate or the order reads stays a key.
SELECT c.id, name, country, born, sum(total * rate) FROM customers c JOIN orders ON customer = c.id
  GROUP BY c.id HAVING country = 'c3' OR count(*) > 8 ORDER BY 5 DESC, name, 1 LIMIT 3;
--> (id int4, name text, country text, born date, sum numeric)
--> 1781 | name 1781 | c3 | 1972-05-31 | 508.00
--> 2558 | name 2558 | c3 | 1972-01-29 | 508.00
--> 332 | name 332 | c3 | 1970-11-29 | 508.00
SELECT c.id, name, country, rank() OVER (PARTITION BY country ORDER BY sum(total) DESC, c.id)
  FROM customers c JOIN orders ON customer = c.id GROUP BY c.id ORDER BY 4, 1 LIMIT 3;
--> (id int4, name text, country text, rank int8)
--> 11 | name 11 | c4 | 1
--> 27 | name 27 | c6 | 1
--> 64 | name 64 | c1 | 1
SELECT c.id, name, grouping(name), sum(total) FROM customers c JOIN orders ON customer = c.id
  GROUP BY c.id, ROLLUP (name) ORDER BY 4 DESC, 1, 3 LIMIT 3;
--> (id int4, name text, grouping int4, sum int8)
--> 11 | name 11 | 0 | 508
--> 11 | NULL | 1 | 508
--> 27 | name 27 | 0 | 508
