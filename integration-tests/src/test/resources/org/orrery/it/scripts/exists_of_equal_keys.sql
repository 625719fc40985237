-- EXISTS costs the sum of both sides, however many rows share a key. Their product is 10^10 here.
CREATE TABLE few AS SELECT i, nullif(i % 4, 3) AS k FROM generate_series(1, 120000) i;
--> 120000 rows
CREATE TABLE many AS SELECT i % 2 AS k FROM generate_series(1, 400000) i;
--> 400000 rows
SELECT count(*), sum(i) FROM few WHERE EXISTS (SELECT FROM many WHERE many.k = few.k);
--> (count int8, sum int8)
--> 60000 | 3600030000
SELECT count(*), sum(i) FROM few WHERE k IN (SELECT k FROM many) AND i % 7 = 0;
--> (count int8, sum int8)
--> 8570 | 514204285
SELECT k, count(*) FROM few WHERE NOT EXISTS (SELECT FROM many WHERE many.k = few.k) GROUP BY k ORDER BY k;
--> (k int4, count int8)
--> 2 | 30000
--> NULL | 30000
