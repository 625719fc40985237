-- Plans that run for each outer row or round share what stays the same, and nothing else.
CREATE TABLE parents (id int PRIMARY KEY, up int, divisor int);
CREATE TABLE children (id int PRIMARY KEY, parent int, divisor int);
CREATE TABLE leaves (id int PRIMARY KEY, child int, amount int);
CREATE INDEX ON children (parent);
CREATE INDEX ON leaves (child);
INSERT INTO parents SELECT g, nullif(g / 2, 0), g % 3 FROM generate_series(1, 300) g;
--> 300 rows
INSERT INTO children SELECT g, nullif(g % 2000, 3), g % 2000 - 25 FROM generate_series(1, 6000) g WHERE g % 2000 <> 4;
--> 5997 rows
INSERT INTO leaves SELECT g, nullif(g % 5000, 7), g FROM generate_series(1, 12000) g WHERE g % 2000 <> 5;
--> 11994 rows
CHECKPOINT;
ANALYZE;

-- Nested LATERALs
CREATE VIEW nested AS SELECT p.id, x.* FROM parents p, LATERAL (
  SELECT count(*) AS children, sum(y.total), json_agg(y.ids ORDER BY c.id)::text AS ids FROM children c LEFT JOIN LATERAL (
    SELECT sum(amount * 1000 / c.divisor) AS total, array_agg(id ORDER BY id) AS ids FROM leaves WHERE child = c.id) y ON true
  WHERE c.parent = p.id) x;
SELECT * FROM nested WHERE id < 9 ORDER BY id;
--> (id int4, children int8, sum numeric, ids text)
--> 1 | 3 | -1541956 | [[1,5001,10001], ¶ [2001,7001], ¶ [4001,9001]]
--> 2 | 3 | -1609301 | [[2,5002,10002], ¶ [2002,7002], ¶ [4002,9002]]
--> 3 | 0 | NULL | NULL
--> 4 | 0 | NULL | NULL
--> 5 | 3 | -1050750 | [[5005], ¶ [7005], ¶ [9005]]
--> 6 | 3 | -1949575 | [[6,5006,10006], ¶ [2006,7006], ¶ [4006,9006]]
--> 7 | 3 | -1223776 | [null, ¶ [2007,7007], ¶ [4007,9007]]
--> 8 | 3 | -2179761 | [[8,5008,10008], ¶ [2008,7008], ¶ [4008,9008]]
SELECT count(*), sum(sum) FROM nested WHERE id <> 25;
--> (count int8, sum numeric)
--> 299 | 97131409
SELECT count(*), sum(sum) FROM nested WHERE id < 30;
--> ERROR | 22012 | division by zero
BEGIN;
DELETE FROM leaves WHERE child = 1;
--> 3 rows
UPDATE children SET parent = 3 WHERE id = 2002;
--> 1 row
INSERT INTO children VALUES (7000, 4, 1);
--> 1 row
SELECT * FROM nested WHERE id < 9 ORDER BY id;
--> (id int4, children int8, sum numeric, ids text)
--> 1 | 3 | -916832 | [null, ¶ [2001,7001], ¶ [4001,9001]]
--> 2 | 2 | -1217824 | [[2,5002,10002], ¶ [4002,9002]]
--> 3 | 1 | -391477 | [[2002,7002]]
--> 4 | 1 | NULL | [null]
--> 5 | 3 | -1050750 | [[5005], ¶ [7005], ¶ [9005]]
--> 6 | 3 | -1949575 | [[6,5006,10006], ¶ [2006,7006], ¶ [4006,9006]]
--> 7 | 3 | -1223776 | [null, ¶ [2007,7007], ¶ [4007,9007]]
--> 8 | 3 | -2179761 | [[8,5008,10008], ¶ [2008,7008], ¶ [4008,9008]]
ROLLBACK;
SELECT p.id, x.* FROM parents p LEFT JOIN LATERAL (SELECT c.id, y.amount FROM children c, LATERAL (
    SELECT amount FROM leaves WHERE child = c.id ORDER BY amount DESC LIMIT 1) y WHERE c.parent = p.id) x ON true
  WHERE p.id < 7 ORDER BY 1, 2;
--> (id int4, id int4, amount int4)
--> 1 | 1 | 10001
--> 1 | 2001 | 7001
--> 1 | 4001 | 9001
--> 2 | 2 | 10002
--> 2 | 2002 | 7002
--> 2 | 4002 | 9002
--> 3 | NULL | NULL
--> 4 | NULL | NULL
--> 5 | 5 | 5005
--> 5 | 2005 | 7005
--> 5 | 4005 | 9005
--> 6 | 6 | 10006
--> 6 | 2006 | 7006
--> 6 | 4006 | 9006
SELECT sum(x.n) FROM parents p, LATERAL (SELECT sum(y.n) AS n FROM children c, LATERAL (
    SELECT count(*) AS n FROM leaves WHERE child = c.id AND amount % 3 = p.divisor) y WHERE c.parent = p.id) x;
--> (sum numeric)
--> 594
SELECT sum((SELECT sum(g) FROM children c, generate_series(1, c.id % 4) g WHERE c.parent = p.id)) FROM parents p;
--> (sum numeric)
--> 2232

-- Subqueries in the rounds of a recursion, and in the runs of a LATERAL
WITH RECURSIVE t AS (SELECT min(parent) AS p FROM children UNION ALL
  SELECT (SELECT min(parent) FROM children WHERE parent > t.p) FROM t WHERE p < 40) SELECT count(*), sum(p) FROM t;
--> (count int8, sum int8)
--> 39 | 813
SELECT p.id, (WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL
  SELECT n + (SELECT count(*)::int FROM leaves WHERE id <= p.id) FROM t WHERE n < 9) SELECT sum(n) FROM t)
  FROM parents p WHERE id < 5 ORDER BY 1;
--> (id int4, sum int8)
--> 1 | 45
--> 2 | 25
--> 3 | 22
--> 4 | 15
SELECT sum(x.n) FROM parents p, LATERAL (SELECT (SELECT count(*) FROM leaves WHERE id < g + p.id) AS n,
  (SELECT max(id) FROM leaves WHERE id < g) FROM generate_series(1, 3) g OFFSET 0) x WHERE p.id < 50;
--> (sum numeric)
--> 3684

-- Hash tables in the rounds of a recursion
CREATE VIEW depths AS SELECT sum(x.n) FROM generate_series(100, 140) g, LATERAL (
  WITH RECURSIVE t AS (SELECT g AS id UNION ALL SELECT p.up FROM t JOIN parents p ON p.id + 0 = t.id) SELECT count(*) AS n FROM t) x;
SELECT * FROM depths;
--> (sum numeric)
--> 341
SELECT sum(x.n) FROM generate_series(100, 140) g, LATERAL (
  WITH RECURSIVE t AS (SELECT g AS id UNION ALL SELECT p.up FROM t JOIN parents p ON p.id = t.id AND p.id > g % 20) SELECT count(*) AS n FROM t) x;
--> (sum numeric)
--> 221
WITH RECURSIVE t AS (SELECT 300 AS id UNION ALL SELECT p.up FROM t LEFT JOIN parents p ON p.id = t.id WHERE t.id IS NOT NULL)
  SELECT array_agg(id ORDER BY id) FROM t;
--> (array_agg _int4)
--> {1,2,4,9,18,37,75,150,300,NULL}
SELECT sum((SELECT count(*) FROM generate_series(g, g + 5) s FULL JOIN parents p ON p.id = s WHERE s IS NULL OR p.id IS NULL))
  FROM generate_series(290, 305) g;
--> (sum numeric)
--> 4794

-- Windows and DISTINCT ON for the group of an outer row
CREATE VIEW ranked AS SELECT *, rank() OVER (PARTITION BY parent ORDER BY id), count(*) OVER () AS every FROM children;
CREATE VIEW numbered AS SELECT *, row_number() OVER (PARTITION BY parent ORDER BY id DESC) AS n FROM children;
CREATE VIEW latest AS SELECT DISTINCT ON (parent) * FROM children ORDER BY parent, id DESC;
SELECT g, (SELECT sum(every + rank) FROM ranked WHERE parent = g AND rank > g % 2) AS ranked,
  (SELECT id FROM numbered WHERE g = parent ORDER BY n DESC LIMIT 1) AS numbered,
  (SELECT id FROM latest WHERE parent = g AND id > g) AS latest,
  (SELECT count(*) FROM latest WHERE divisor = g AND id > g) AS by_other,
  EXISTS (SELECT FROM numbered WHERE parent = g AND n = 3 AND id >= g) AS has_third
  FROM unnest('{1,2,3,4,NULL,5000000000}'::int8[]) g ORDER BY g;
--> (g int8, ranked numeric, numbered int4, latest int4, by_other int8, has_third bool)
--> 1 | 11999 | 1 | 4001 | 1 | t
--> 2 | 17997 | 2 | 4002 | 1 | t
--> 3 | NULL | NULL | NULL | 1 | f
--> 4 | NULL | NULL | NULL | 1 | f
--> 5000000000 | NULL | NULL | NULL | 0 | f
--> NULL | NULL | NULL | NULL | 0 | f

-- ORs of an outer row's values
SELECT g, (SELECT count(*) FROM children WHERE id < g OR id > 5990 + g OR parent IS NULL) AS computed,
  (SELECT count(*) FROM children WHERE id < g OR parent > g) AS plain,
  (SELECT count(*) FROM children WHERE id > 0 OR parent > 10 / g OR id < 10 / g) AS unreached,
  (SELECT id FROM children WHERE (parent, id) > (g, 2000) ORDER BY parent, id LIMIT 1) AS next
  FROM unnest('{0,1,2,NULL,1998}'::int[]) g ORDER BY g;
--> (g int4, computed int8, plain int8, unreached int8, next int4)
--> 0 | 13 | 5991 | 5997 | 4000
--> 1 | 12 | 5988 | 5997 | 2001
--> 2 | 12 | 5986 | 5997 | 2002
--> 1998 | 1998 | 1999 | 5997 | 3998
--> NULL | 3 | 0 | 5997 | NULL

-- A subquery that reads only the row around its own subquery is looked up like a constant.
SELECT g, (SELECT sum(amount) FROM leaves WHERE id = (SELECT max(id) FROM children WHERE parent = g) AND amount > g) AS one,
  (SELECT sum(amount) FROM leaves WHERE child = ANY (ARRAY(SELECT id FROM children WHERE parent = g)) AND amount > g) AS listed,
  (SELECT sum(amount) FROM leaves l WHERE id < 9 AND id = (SELECT min(id) FROM children WHERE parent = g AND id >= l.id)) AS of_both,
  (SELECT sum(amount) FROM leaves WHERE g <> 0 AND id = (SELECT max(id) / g FROM children WHERE parent = g)) AS guarded,
  (SELECT sum(n) FROM numbered WHERE parent = g + 1 AND n > g % 2) AS computed,
  (SELECT sum(n) FROM numbered WHERE g <> 0 AND parent = 10 / g AND n > g % 2) AS divided,
  (SELECT sum(x) FROM (SELECT id, generate_series(1, id % 5) AS x FROM children) c WHERE id = g AND x >= g % 2) AS expanded
  FROM unnest('{0,1,2,3,NULL}'::int[]) g ORDER BY g;
--> (g int4, one int8, listed int8, of_both int8, guarded int8, computed numeric, divided numeric, expanded int8)
--> 0 | 6000 | 34000 | NULL | NULL | 6 | NULL | NULL
--> 1 | 4001 | 37006 | 1 | 4001 | 5 | 5 | 1
--> 2 | 4002 | 37012 | 2 | 2001 | NULL | 6 | 3
--> 3 | NULL | NULL | NULL | NULL | NULL | NULL | 6
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT (SELECT count(*) FROM (SELECT parent, rank() OVER (PARTITION BY parent ORDER BY id) AS n FROM children WHERE id < 0) c
  WHERE parent = 10 / g AND n > g) FROM generate_series(0, 1) g;
--> (count int8)
--> 0
--> 0
SELECT (SELECT count(*) FROM leaves WHERE id = (SELECT id FROM children WHERE parent = g)) FROM generate_series(1, 2) g;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT (SELECT count(*) FROM leaves WHERE amount < 0 AND amount + 0 = (SELECT id FROM children WHERE parent = g)) FROM generate_series(1, 2) g;
--> (count int8)
--> 0
--> 0
SELECT (SELECT count(*) FROM leaves WHERE id < 0 AND amount = (SELECT id FROM children WHERE parent = g)) FROM generate_series(1, 2) g;
--> (count int8)
--> 0
--> 0

-- A condition on the outer row alone is tested for each outer row, also once the table is kept sorted.
CREATE TABLE unindexed AS SELECT g AS id FROM generate_series(1, 500) g;
--> 500 rows
SELECT count(following.id), sum(following.id) FROM generate_series(1, 200) g
  LEFT JOIN LATERAL (SELECT id FROM unindexed WHERE id > g AND g % 2 = 0 ORDER BY id LIMIT 1) following ON true;
--> (count int8, sum int8)
--> 100 | 10200

-- The side of a repeated join that stays the same has a LATERAL look-up of its own in a large table.
CREATE TABLE parcels (id int PRIMARY KEY, weight int);
INSERT INTO parcels SELECT g, g % 11 FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE scans (parcel int, depot int);
INSERT INTO scans SELECT g * 7 % 3000, g % 5 FROM generate_series(1, 200) g;
--> 200 rows
CREATE TABLE depots (id int, size int);
INSERT INTO depots VALUES (1, 1), (2, 2), (3, 3);
--> 3 rows
SELECT n, (SELECT sum(p.weight) FROM scans s JOIN LATERAL (SELECT * FROM parcels WHERE id = s.parcel) p ON true JOIN depots d ON d.id = s.depot WHERE d.size < n) FROM generate_series(0, 4) n ORDER BY n;
--> (n int4, sum int8)
--> 0 | NULL
--> 1 | NULL
--> 2 | 201
--> 3 | 396
--> 4 | 596
SELECT n, (SELECT sum(p.weight) FROM scans s, LATERAL (SELECT * FROM parcels WHERE id = s.parcel LIMIT 1) p, depots d WHERE d.id = s.depot AND d.size < n) FROM generate_series(0, 4) n ORDER BY n;
--> (n int4, sum int8)
--> 0 | NULL
--> 1 | NULL
--> 2 | 201
--> 3 | 396
--> 4 | 596
