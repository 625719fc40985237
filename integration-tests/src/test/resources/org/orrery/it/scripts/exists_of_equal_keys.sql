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

-- A row whose key no outer row has raises no error, although all keys are read together.
CREATE TABLE notes AS SELECT i % 300 AS k, CASE WHEN i % 300 < 280 THEN (i % 9)::text ELSE 'x' END AS body FROM generate_series(1, 2400) i;
--> 2400 rows
CREATE TABLE asked AS SELECT i % 270 AS k FROM generate_series(1, 540) i;
--> 540 rows
ANALYZE notes, asked;
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM notes n WHERE n.k = a.k + 1 AND body::int > 6)) FROM asked a;
--> (count int8)
--> 360
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM notes n WHERE n.k = a.k AND body::int > 7)) FROM asked a WHERE k < 15;
--> (count int8)
--> 10
SELECT count(*) FROM asked a WHERE EXISTS (SELECT FROM notes n WHERE n.k = a.k AND body::int > 7 UNION ALL SELECT FROM notes n WHERE n.k = a.k + 2 AND body::int > 7);
--> (count int8)
--> 360
SELECT count(*) FROM asked a WHERE NOT EXISTS (SELECT FROM notes n WHERE n.k = a.k AND body::int > 7 AND k % 50 = 35 UNION ALL SELECT FROM notes n WHERE n.k = a.k + 2 AND body::int = 7);
--> (count int8)
--> 360
SELECT count(*) FROM asked a WHERE NOT EXISTS (SELECT FROM notes n WHERE n.k = a.k AND n.k * 7500000 > 2000000000 UNION ALL SELECT FROM notes n WHERE n.k = a.k + 2 AND body = '9');
--> (count int8)
--> 534
-- One that is asked for does.
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM notes n WHERE n.k = a.k + 20 AND body::int > 6)) FROM asked a;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
