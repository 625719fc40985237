-- What fails only for rows without a partner does not fail a join.
CREATE TABLE few (id int PRIMARY KEY, keys int[], z int);
INSERT INTO few SELECT i, ARRAY[i, i + 1], i % 3 FROM generate_series(1, 300) i;
--> 300 rows
CREATE TABLE many (id int PRIMARY KEY, t text, z int);
INSERT INTO many SELECT i, CASE WHEN i > 400 THEN 'x' ELSE i::text END, (i <= 400)::int FROM generate_series(1, 2000) i;
--> 2000 rows
ANALYZE few, many;
SELECT count(*) FROM few a JOIN many b ON a.id = b.id AND (10 / b.z, a.z) > (1, 0);
--> (count int8)
--> 300
SELECT count(*) FROM few a JOIN many b ON a.id = b.id AND (b.t::int, a.z) > (1, 0);
--> (count int8)
--> 300
SELECT count(*) FROM few a JOIN many b ON (a.id, sqrt(400 - b.id)) BETWEEN (b.id, 0) AND (b.id, 100);
--> (count int8)
--> 300
SELECT count(*) FROM few a JOIN many b ON (a.id, b.id * 5000000) BETWEEN (b.id, 0) AND (b.id, 100000000);
--> (count int8)
--> 20
SELECT count(*) FROM few a WHERE EXISTS (SELECT FROM many b WHERE b.id = a.id AND (10 / b.z, a.z) > (1, 0));
--> (count int8)
--> 300
SELECT count(*) FROM few a JOIN many b ON (a.id = b.id AND (SELECT c.id FROM many c WHERE c.z = 0 AND c.id < b.id) IS NULL) IS TRUE;
--> (count int8)
--> 300
SELECT sum(q) FROM few, unnest(keys) k LEFT JOIN (SELECT id, 10 / z AS q FROM many) b ON b.id = k;
--> (sum int8)
--> 6000
SELECT sum(q)::int FROM few, unnest(keys) k JOIN (SELECT id, sqrt(400 - id) AS q FROM many) b ON b.id = k;
--> (sum int4)
--> 9313
