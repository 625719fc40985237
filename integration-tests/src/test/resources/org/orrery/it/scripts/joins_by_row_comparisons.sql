-- Joins and subqueries by comparisons of rows go by the range of the first fields.
CREATE TABLE cells (id int PRIMARY KEY, a int, b int, c int, s text, u text COLLATE "en-x-icu", f float8);
CREATE INDEX ON cells (a, b, c);
CREATE INDEX ON cells (s, b);
CREATE INDEX ON cells (f, id);
INSERT INTO cells SELECT g, nullif(g / 20, 7), nullif(g % 5, 3), nullif(g % 20, 11), 'k' || nullif(g % 9, 4),
  (ARRAY['a', 'B', 'b', 'C', NULL])[g % 5 + 1] || g % 7, CASE WHEN g % 50 = 0 THEN 'NaN' ELSE g % 6 / 2.0 END::float8
FROM generate_series(1, 2000) g;
--> 2000 rows
CREATE TABLE spans AS SELECT g AS id, nullif(g * 7 % 103, 14) AS x, nullif(g % 6, 2) AS y, nullif(g % 21, 5)::bigint AS z,
  'k' || nullif(g % 11, 6) AS s, (ARRAY['A', 'b', 'c'])[g % 3 + 1] || g % 7 AS u, g % 4 AS divisor FROM generate_series(1, 120) g;
--> 120 rows
ANALYZE;

-- Joins, with NULLs in each field
SELECT count(*), sum(c.id) FROM spans r JOIN cells c ON (c.a, c.b) >= (r.x, r.y) AND (c.a, c.b) < (r.x + 1, 2);
--> (count int8, sum int8)
--> 1605 | 1636982
SELECT count(*), count(c.id) FROM spans r LEFT JOIN cells c ON (c.a, c.b, c.c) BETWEEN (r.x, r.y, r.z) AND (r.x, 4, 9);
--> (count int8, count int8)
--> 477 | 423
SELECT count(*), sum(c.id) FROM spans r, cells c WHERE (r.x, r.y) < (c.a, c.b) AND (r.x + 2, r.y) >= (c.a, c.b);
--> (count int8, sum int8)
--> 3770 | 3835748
SELECT count(*) FROM spans r WHERE NOT EXISTS (SELECT FROM cells c WHERE (c.a, c.b) > (r.x, r.y) AND (c.a, c.b) < (r.x, 4));
--> (count int8)
--> 81
SELECT sum((SELECT count(*) FROM cells c WHERE (c.a, c.b) BETWEEN (r.x, r.y) AND (r.x + 1, 1))) FROM spans r;
--> (sum numeric)
--> 1605
SELECT count(*), sum(c.id) FROM spans r JOIN cells c ON (c.u, c.id) > (r.u, 1900) AND (c.u, c.id) <= (upper(r.u), 100);
--> (count int8, sum int8)
--> 342 | 233529
SELECT count(*) FROM spans r JOIN cells c ON NOT (c.a, c.b) > (r.x, r.y);
--> (count int8)
--> 118473
SELECT count(*) FROM spans r JOIN cells c ON ((c.a, c.b) > (r.x, r.y)) IS NULL;
--> (count int8)
--> 7084

-- Both ends have the same first fields.
SELECT count(*), sum(c.id) FROM spans r JOIN cells c ON (c.a, c.b, c.c) BETWEEN (r.x, r.y, 2) AND (r.x, r.y, r.z);
--> (count int8, sum int8)
--> 83 | 79230
SELECT count(*), count(c.id) FROM spans r LEFT JOIN cells c ON (c.u, c.id) > (r.u, r.x) AND (c.u, c.id) < (r.u, 300);
--> (count int8, count int8)
--> 364 | 284
SELECT sum((SELECT count(*) FROM cells c WHERE (c.s, c.b) BETWEEN (r.s, r.y) AND (r.s, 2))) FROM spans r;
--> (sum numeric)
--> 2761
SELECT count(*) FROM spans r JOIN cells c ON (c.a, 900 / (c.id - 150)) BETWEEN (r.x, 0) AND (r.x, 3);
--> (count int8)
--> 1865

-- Written out, and ORs that only look alike
SELECT count(*) FROM spans r JOIN cells c ON r.x = c.a AND c.b > r.y OR c.a > r.x OR c.a = r.x AND c.b = r.y AND c.c > r.z;
--> (count int8)
--> 114534
SELECT count(*) FROM spans r JOIN cells c ON c.a > r.x OR c.a = r.y AND c.b > r.y;
--> (count int8)
--> 114443
SELECT count(*) FROM spans r JOIN cells c ON c.a > r.x OR c.a = r.x AND c.b > r.y OR c.a IS NULL;
--> (count int8)
--> 116843

-- A field is not computed for rows that another condition leaves out.
SELECT count(*) FROM spans r JOIN cells c ON r.divisor <> 0 AND (c.a, c.b) >= (r.x / r.divisor, 1) AND (c.a, c.b) < (r.x / r.divisor, 4);
--> (count int8)
--> 680

-- The neighbours of each row in an order
SELECT count(n), sum(n * id) FROM (SELECT id, (SELECT c.id FROM cells c WHERE (c.a, c.b) > (r.x, r.y) ORDER BY a, b, id LIMIT 1) n FROM spans r) q;
--> (count int8, sum int8)
--> 115 | 7076878
SELECT count(n), sum(n * id) FROM (SELECT id, (SELECT c.id FROM cells c WHERE (c.a, c.b) <= (r.x, r.y) ORDER BY a DESC, b DESC, id LIMIT 1) n FROM spans r) q;
--> (count int8, sum int8)
--> 118 | 7314786
SELECT count(*), sum(n.id * r.id) FROM spans r, LATERAL (
  SELECT id FROM cells c WHERE (c.a, c.b, c.c) >= (r.x, r.y, r.z) ORDER BY a, b NULLS FIRST, c, id OFFSET 1 LIMIT 3) n;
--> (count int8, sum int8)
--> 345 | 21410160
SELECT count(*), sum(n.id * r.id) FROM spans r, LATERAL (
  SELECT id FROM cells c WHERE (c.s, c.b) > (r.s, r.y) AND c.id % 3 = 0 ORDER BY s, b, id LIMIT 2) n;
--> (count int8, sum int8)
--> 152 | 414474
SELECT count(*), sum(n.id * r.id) FROM spans r, LATERAL (
  SELECT id FROM cells c WHERE c.s = r.s AND (c.a, c.id) < (r.x, r.id) ORDER BY a DESC, id DESC LIMIT 2) n;
--> (count int8, sum int8)
--> 150 | 9486371
SELECT count(*), sum(n.id * r.id) FROM spans r, LATERAL (
  SELECT id FROM cells c WHERE c.a > r.x OR c.a = r.x AND c.b < r.y ORDER BY a, b DESC, id LIMIT 2) n;
--> (count int8, sum int8)
--> 231 | 14221476
SELECT count(*), sum(n.id * r.id) FROM spans r, LATERAL (
  SELECT id FROM cells c WHERE (c.a, c.b) > (r.x, r.y) ORDER BY a, b DESC, id LIMIT 2) n;
--> (count int8, sum int8)
--> 230 | 14221780
WITH RECURSIVE walk(f, id) AS (SELECT 2.5::float8, 1000 UNION ALL
  SELECT n.* FROM walk w, LATERAL (SELECT f, id FROM cells WHERE (f, id) > (w.f, w.id) ORDER BY f, id LIMIT 1) n)
SELECT count(*), sum(id), max(f) FROM walk;
--> (count int8, sum int8, max float8)
--> 208 | 292333 | NaN
