-- Groupings with enough keys for partitions, and EXISTS that the extreme of each key decides.
CREATE TABLE views AS SELECT g AS id, nullif(g::int8 * g % 1000003 * g % 1000033 % 700000 * 1009, 1009) AS visitor, nullif(g % 50, 7) AS site,
  CASE g % 9973 WHEN 0 THEN 'NaN' ELSE nullif(g % 4001, 11) / 4.0 END::float8 AS seconds FROM generate_series(1, 450000) g;
--> 450000 rows
ANALYZE views;

SELECT visitor, count(*), sum(seconds), max(id) FILTER (WHERE site > 25), percentile_disc(0.5) WITHIN GROUP (ORDER BY site)
  FROM views GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 3;
--> (visitor int8, count int8, sum float8, max int4, percentile_disc int4)
--> 3256043 | 8 | 3475.5 | 373144 | 28
--> 171407911 | 8 | 4881 | 374391 | 21
--> 271142516 | 8 | 4761 | 445982 | 32
SELECT n, count(*) FROM (SELECT count(*) AS n FROM (SELECT visitor FROM views UNION ALL SELECT id * 1009 FROM views) u GROUP BY visitor) s
  WHERE n < 4 GROUP BY 1 ORDER BY 1;
--> (n int8, count int8)
--> 1 | 288749
--> 2 | 169518
--> 3 | 61306
SELECT count(DISTINCT visitor), sum(DISTINCT visitor) FILTER (WHERE site > 1), count(*) FROM views;
--> (count int8, sum numeric, count int8)
--> 323320 | 95539625043909 | 450000
SELECT count(*), sum(ids[1] * cardinality(ids)), sum(sites) FROM (
  SELECT array_agg(id ORDER BY site, id) AS ids, count(DISTINCT site) AS sites FROM views GROUP BY visitor) s;
--> (count int8, sum int8, sum numeric)
--> 323321 | 100797594998 | 437840
SET work_mem = '8MB';
SELECT count(*), sum(n * n) FROM (SELECT count(*) AS n FROM views GROUP BY visitor) s;
--> (count int8, sum numeric)
--> 323321 | 773080
RESET work_mem;

-- A row counts even if its fields are NULL.
SELECT count(DISTINCT (site, id % 3)) FROM views WHERE id < 1000;
--> (count int8)
--> 150
SELECT count(DISTINCT (a, b)), count(DISTINCT (a, b)) FILTER (WHERE a > 1), count(DISTINCT (b, b)), count(*)
  FROM (VALUES (1.0, 'x'), (1.00, 'x'), (NULL, NULL), (NULL, NULL), (2, NULL)) v (a, b);
--> (count int8, count int8, count int8, count int8)
--> 3 | 1 | 2 | 5
SELECT count(DISTINCT (a, b)), array_agg(DISTINCT (a, b)) FROM (VALUES (1, 2), (1, 2), (NULL, 3)) v (a, b);
--> (count int8, array_agg _record)
--> 2 | {"(1,2)","(,3)"}

CREATE TABLE readings AS SELECT id, nullif(id % 5000, 3) AS device, site, seconds FROM views WHERE id <= 120000;
--> 120000 rows
ANALYZE readings;
SELECT count(*), sum(id) FROM readings a WHERE NOT EXISTS (SELECT FROM readings b WHERE b.device = a.device AND b.id > a.id);
--> (count int8, sum int8)
--> 5023 | 588767569
SELECT count(*), sum(id) FROM readings a WHERE EXISTS (SELECT FROM readings b WHERE b.device = a.device AND a.id - 10000 >= b.id);
--> (count int8, sum int8)
--> 109978 | 7148679934
SELECT count(*), sum(id) FROM readings a WHERE EXISTS (SELECT FROM readings b WHERE b.device = a.device AND b.site <= a.id);
--> (count int8, sum int8)
--> 117576 | 7054723128
SELECT count(*), sum(a.id) FROM readings a LEFT JOIN readings b ON b.device = a.device AND a.seconds < b.seconds WHERE b.device IS NULL;
--> (count int8, sum int8)
--> 5053 | 68293334
SELECT count(*), sum(id) FROM readings a WHERE EXISTS (SELECT FROM readings b WHERE b.device = a.device AND b.seconds <> a.seconds);
--> (count int8, sum int8)
--> 119946 | 7196939163
SELECT count(*), sum(id) FROM readings a WHERE NOT EXISTS (SELECT FROM readings b WHERE b.id < a.id);
--> (count int8, sum int8)
--> 1 | 1
