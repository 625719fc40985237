-- Minima and maxima by time stay right where a block's own extremes spare decoding it: beside NULLs,
-- NaN and infinities, for short and long runs of a group, and after the best rows are deleted.
CREATE TABLE levels (time int NOT NULL, device int, a float8, b float8, c float4);
CREATE INDEX ON levels (device, time);
INSERT INTO levels
SELECT i % 1500, i / 1500,
       CASE WHEN i = 10000 THEN 500 WHEN i = 11900 THEN -500 ELSE (i * 7 % 101) / (1 + i / 1500 % 3) END,
       CASE WHEN i = 7000 THEN 'NaN' WHEN i = 9100 THEN '-Infinity' WHEN i < 1500 AND i % 1500 >= 1200 THEN 'NaN'
            WHEN i % 4000 = 3 THEN NULL ELSE (i % 977 / 8.0)::float8 END,
       CASE WHEN i < 9000 AND i % 1500 < 300 THEN NULL ELSE 20 - i / 1500 END
FROM generate_series(0, 11999) i;
--> 12000 rows
CHECKPOINT;
CREATE VIEW by_long_runs AS
SELECT time / 300 AS slot, min(a) AS a0, max(a) AS a1, min(b) AS b0, max(b) AS b1, min(c) AS c0, max(c) AS c1
FROM levels GROUP BY 1;
CREATE VIEW by_short_runs AS
SELECT time / 3 AS slot, min(a) AS a0, max(a) AS a1, min(b) AS b0, max(b) AS b1, min(c) AS c0, max(c) AS c1, sum(a)
FROM levels WHERE time BETWEEN 996 AND 1004 OR time BETWEEN 1398 AND 1400 GROUP BY 1;
SELECT * FROM by_long_runs ORDER BY 1;
--> (slot int4, a0 float8, a1 float8, b0 float8, b1 float8, c0 float4, c1 float4)
--> 0 | 0 | 100 | -Infinity | 122 | 13 | 14
--> 1 | 0 | 100 | 0 | 122 | 13 | 20
--> 2 | 0 | 100 | 0 | 122 | 13 | 20
--> 3 | 0 | 500 | 0 | NaN | 13 | 20
--> 4 | -500 | 100 | 0 | NaN | 13 | 20
SELECT * FROM by_short_runs ORDER BY 1;
--> (slot int4, a0 float8, a1 float8, b0 float8, b1 float8, c0 float4, c1 float4, sum float8)
--> 332 | 0 | 99 | 2.375 | 93.875 | 13 | 20 | 886
--> 333 | 0 | 500 | 2.75 | NaN | 13 | 20 | 812
--> 334 | 8 | 59 | 3.125 | 94.625 | 13 | 20 | 593
--> 466 | -500 | 97 | 4.5 | NaN | 13 | 20 | 653
SELECT min(a), max(a), min(b), max(b), max(c) FROM levels WHERE time BETWEEN 1100 AND 1450;
--> (min float8, max float8, min float8, max float8, max float4)
--> -500 | 100 | 0 | NaN | 20
SELECT time / 500, max(a) FILTER (WHERE device % 2 = 1), avg(a) FROM levels GROUP BY 1 ORDER BY 1;
--> (?column? int4, max float8, avg float8)
--> 0 | 100 | 32.00925
--> 1 | 100 | 32.2355
--> 2 | 100 | 32.0715
DELETE FROM levels WHERE abs(a) = 500 OR b = 'NaN' OR device = 0 AND time < 600;
--> 903 rows
SELECT * FROM by_long_runs ORDER BY 1;
--> (slot int4, a0 float8, a1 float8, b0 float8, b1 float8, c0 float4, c1 float4)
--> 0 | 0 | 100 | -Infinity | 122 | 13 | 14
--> 1 | 0 | 100 | 0 | 122 | 13 | 19
--> 2 | 0 | 100 | 0 | 122 | 13 | 20
--> 3 | 0 | 100 | 0 | 122 | 13 | 20
--> 4 | 0 | 100 | 0 | 122 | 13 | 19
SELECT * FROM by_short_runs ORDER BY 1;
--> (slot int4, a0 float8, a1 float8, b0 float8, b1 float8, c0 float4, c1 float4, sum float8)
--> 332 | 0 | 99 | 2.375 | 93.875 | 13 | 20 | 886
--> 333 | 0 | 48 | 2.75 | 94.25 | 13 | 20 | 305
--> 334 | 8 | 59 | 3.125 | 94.625 | 13 | 20 | 593
--> 466 | 23 | 92 | 4.5 | 118.25 | 13 | 19 | 963
