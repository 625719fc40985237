-- Branches of an OR that each give a column one value are looked up as a list, whatever the integers' types.
CREATE TABLE pairs (a bigint, b smallint, code char(3), day date, PRIMARY KEY (a, b));
INSERT INTO pairs SELECT g / 2, g % 2, 'c' || g % 50, date '2020-01-01' + g FROM generate_series(0, 4999) g;
--> 5000 rows
CREATE INDEX ON pairs (code);
CREATE INDEX ON pairs (day);
SELECT a, b FROM pairs WHERE (a, b) IN ((1, 0), (2, 1), (2, 1), (2499, 1), (3, NULL), (NULL, 0), (4, 65536), (5000000000, 0)) ORDER BY 1;
--> (a int8, b int2)
--> 1 | 0
--> 2 | 1
--> 2499 | 1
SELECT count(*), sum(a) FROM pairs WHERE (a, b) IN ((1,0),(2,1),(3,0),(4,1),(5,0),(6,1),(7,0),(8,1),(9,0),(10,1),(11,0),(12,1),(13,0),(14,1),(15,0),(16,1),(17,0),(18,65537),(19,NULL));
--> (count int8, sum numeric)
--> 17 | 153
SELECT count(*) FROM pairs WHERE (a, b) NOT IN ((1,0),(2,1),(3,0),(4,1),(5,0),(6,1),(7,0),(8,1),(9,0),(10,1),(11,0),(12,1),(13,0),(14,1),(15,0),(16,1),(17,0),(18,65537),(19,NULL));
--> (count int8)
--> 4981
SELECT count(*) FROM pairs WHERE b = 1 OR b = 65536 OR b = -32768;
--> (count int8)
--> 2500
SELECT a, b FROM pairs WHERE (a = 7 AND b > 0) OR (a = 7 AND code = 'c14') OR (a = 900 AND b >= 0) ORDER BY 1, 2;
--> (a int8, b int2)
--> 7 | 0
--> 7 | 1
--> 900 | 0
--> 900 | 1
SELECT count(*) FROM pairs WHERE (code = 'c1' AND a < 100) OR (code = 'c22 ' AND a > 2400);
--> (count int8)
--> 8
SELECT a FROM pairs WHERE (day = timestamp '2020-01-03' AND b = 0) OR (day = timestamp '2020-01-04 01:00' AND b = 1);
--> (a int8)
--> 1
PREPARE nine AS SELECT a, b FROM pairs WHERE a = $1 OR a = $2 OR a = $3 OR a = $4 OR a = $5 OR a = $6 OR a = $7 OR a = $8 OR (a = $9 AND b = 1) ORDER BY 1, 2;
EXECUTE nine(NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
--> (a int8, b int2)
EXECUTE nine(2000, NULL, 2000, -1, -2, -3, -4, 3, 77);
--> (a int8, b int2)
--> 3 | 0
--> 3 | 1
--> 77 | 1
--> 2000 | 0
--> 2000 | 1

-- Any few groups are whole groups.
SELECT count(*), min(n), max(n) FROM (SELECT a, count(*) AS n FROM pairs GROUP BY a LIMIT 3 OFFSET 2) few;
--> (count int8, min int8, max int8)
--> 3 | 2 | 2
SELECT count(DISTINCT a) FROM (SELECT DISTINCT a FROM pairs WHERE code = 'c7' OR b = 0 LIMIT 5) few;
--> (count int8)
--> 5

-- Runs of a subquery for which an index's order finds rows late, or soon.
SELECT sum((SELECT sum(a) FROM (SELECT a FROM pairs WHERE a % 700 >= g % 9 * 87 ORDER BY a DESC, b DESC LIMIT 3) top)) FROM generate_series(1, 9) g;
--> (sum numeric)
--> 62664

-- Arrays sort by their elements, NULL last, then by their shapes.
SELECT md5(string_agg(v::text, ' ')) FROM (SELECT (ARRAY[repeat('a', g % 3), nullif(repeat('ä', g % 5), 'ä'), g::text])[1:g % 4] AS v
  FROM generate_series(1, 90) g ORDER BY 1 DESC) arrays;
--> (md5 text)
--> 00f99467dd26ace87016fa20380d08fa
SELECT md5(string_agg(v::text, ' ')) FROM (SELECT (ARRAY[g % 3 - 1, nullif(g % 5, 0), -g])[1:g % 4] FROM generate_series(1, 90) g
  UNION ALL VALUES ('{{1,2}}'::int[]), ('{{1},{2}}'), ('{1,2}'), ('[0:1]={1,2}'), ('[-1:0]={1,2}'), (NULL) ORDER BY 1) arrays (v);
--> (md5 text)
--> ceea95b59dfdbe9d4655865b814029a2

-- Many branches: a list of texts, and ranges that overlap.
CREATE TABLE things (id int PRIMARY KEY, kind varchar(9), name text, owner bigint);
INSERT INTO things SELECT g, 'k' || g % 40, CASE WHEN g % 1000 > 0 THEN (ARRAY['a', 'B'])[1 + g % 2] || g % 3000 END, g * 7 % 3100 FROM generate_series(1, 6100) g;
--> 6100 rows
SELECT count(*), sum(id) FROM things WHERE (kind = 'k1' AND id < 50) OR (kind = 'k2' AND id < 90) OR (kind = 'k3' AND id > 6000) OR (kind = NULL AND id > 0) OR (kind = 'k5' AND id < 9)
  OR (kind = 'k6' AND id < 9) OR (kind = 'k7' AND id < 9) OR (kind = 'k8' AND id < 9) OR (kind = 'k1' AND id < 200);
--> (count int8, sum int8)
--> 15 | 18686
SELECT count(*), sum(id) FROM things WHERE id BETWEEN 1 AND 5 OR id BETWEEN 4 AND 9 OR id = 5 OR id BETWEEN 100 AND 101 OR id BETWEEN 200 AND NULL OR id BETWEEN 300 AND 301
  OR id BETWEEN 400 AND 401 OR id BETWEEN 500 AND 501 OR id BETWEEN 6099 AND 7000;
--> (count int8, sum int8)
--> 19 | 14848

-- The first rows of a join in the order of an index on an expression.
CREATE INDEX ON things (lower(name));
CREATE INDEX ON things ((-id)) WHERE owner > 100;
SELECT t.id, p.b FROM things t JOIN pairs p ON p.a = t.owner ORDER BY lower(t.name), 1, 2 LIMIT 5;
--> (id int4, b int2)
--> 10 | 0
--> 10 | 1
--> 3010 | 0
--> 3010 | 1
--> 6010 | 0
SELECT t.id, p.b FROM things t LEFT JOIN pairs p ON p.a = t.owner ORDER BY lower(t.name) DESC, 1, 2 LIMIT 3;
--> (id int4, b int2)
--> 1000 | 0
--> 1000 | 1
--> 2000 | 0
SELECT t.id, p.b FROM things t JOIN pairs p ON p.a = t.owner AND p.b = 1 ORDER BY lower(t.name) DESC NULLS LAST, 1 LIMIT 3;
--> (id int4, b int2)
--> 999 | 1
--> 3999 | 1
--> 997 | 1
SELECT t.id, p.a FROM pairs p LEFT JOIN things t ON p.a = t.id AND t.id > 9 ORDER BY lower(t.name) NULLS FIRST, 2, 1 LIMIT 3;
--> (id int4, a int8)
--> NULL | 0
--> NULL | 0
--> NULL | 1
SELECT t.id, u.id FROM things t JOIN things u ON u.id = t.owner WHERE t.owner > 100 ORDER BY -t.id, lower(u.name) LIMIT 3;
--> (id int4, id int4)
--> 6100 | 2400
--> 6099 | 2393
--> 6098 | 2386
SELECT t.id, u.id FROM things t JOIN things u ON u.id = t.owner ORDER BY lower(u.name), 1 LIMIT 3;
--> (id int4, id int4)
--> 430 | 3010
--> 1330 | 10
--> 3530 | 3010

-- Unlike an array, an oidvector sorts by its length first.
SELECT v FROM (VALUES ('1 2'::oidvector), ('3'), ('1 1 1')) vectors (v) ORDER BY 1;
--> (v oidvector)
--> 3
--> 1 2
--> 1 1 1
