-- A subquery whose key searches an array of the outer row gets each row's own array.
CREATE TABLE orders AS SELECT g AS id, ARRAY[g % 4, g % 7] AS flags FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE rates AS SELECT g AS id, g % 5 AS class, g % 10 = 0 AS urgent FROM generate_series(1, 200) g;
--> 200 rows
SELECT sum((SELECT count(*) FROM rates r WHERE r.urgent = (3 = ANY (o.flags)))) FROM orders o;
--> (sum numeric)
--> 368640
SELECT sum((SELECT max(id) FROM rates r WHERE r.class = CASE WHEN 1 < ALL (o.flags) THEN 1 ELSE 2 END)) FROM orders o;
--> (sum int8)
--> 589928
SELECT sum((SELECT class FROM rates r WHERE r.id = 1 + (2 = ANY (ARRAY[o.id % 3, o.id % 5]))::int)) FROM orders o;
--> (sum int8)
--> 4400
SELECT sum(n) FROM orders o, LATERAL (SELECT count(*) AS n FROM rates r WHERE r.urgent = (3 = ANY (o.flags))) l;
--> (sum numeric)
--> 368640
