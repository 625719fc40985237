-- IN, NOT IN, ANY and ALL that an inequality ties to the outer row, with NULLs on either side.
CREATE TABLE asks (id int PRIMARY KEY, x int, word text, side int);
INSERT INTO asks SELECT g * 10, nullif(g % 70, 5), nullif('w' || g % 70, 'w6'), nullif(g % 4, 3) FROM generate_series(1, 330) g;
--> 330 rows
CREATE TABLE offers (id int PRIMARY KEY, y bigint, word text, side int);
INSERT INTO offers SELECT g, CASE WHEN g <> 700 THEN g / 50 END, CASE WHEN g <> 900 THEN 'w' || g / 50 END, g % 3 FROM generate_series(1, 3000) g;
--> 3000 rows
ANALYZE;

SELECT count(*), sum(id) FROM asks a WHERE x NOT IN (SELECT y FROM offers WHERE id > a.id);
--> (count int8, sum int8)
--> 177 | 392630
SELECT count(*), sum(id) FROM asks a WHERE x NOT IN (SELECT y FROM offers WHERE id < a.id);
--> (count int8, sum int8)
--> 68 | 24100
SELECT count(*), sum(id) FROM asks a WHERE x % 9 + 50 <> ALL (SELECT y FROM offers WHERE id > a.id AND side = a.side);
--> (count int8, sum int8)
--> 126 | 267470
SELECT count(*), sum(id) FROM asks a WHERE word NOT IN (SELECT word FROM offers WHERE id BETWEEN a.id - 300 AND a.id + 300);
--> (count int8, sum int8)
--> 226 | 412030
SELECT count(*), sum(id) FROM asks a WHERE 20 NOT IN (SELECT y FROM offers WHERE id >= a.id) AND x NOT IN (SELECT y FROM offers WHERE id > a.id + 900);
--> (count int8, sum int8)
--> 199 | 455870
SELECT count(*), sum(id) FROM asks a WHERE NULL NOT IN (SELECT y FROM offers WHERE id > a.id);
--> (count int8, sum int8)
--> 31 | 97650
SELECT count(*), sum(id) FROM asks a WHERE ARRAY[x::bigint] NOT IN (SELECT ARRAY[y] FROM offers WHERE id > a.id);
--> (count int8, sum int8)
--> 190 | 405680
SELECT id FROM asks a WHERE id IN (50, 690, 710, 3000, 3100) AND x NOT IN (SELECT y FROM offers WHERE id > a.id) ORDER BY id;
--> (id int4)
--> 710
--> 3000
--> 3100
SELECT count(*) FROM asks a WHERE id = 800 AND x NOT IN (SELECT y FROM offers WHERE id > a.id);
--> (count int8)
--> 1
SELECT count(*), count(o.id) FROM asks a LEFT JOIN offers o ON o.id = a.id WHERE o.y NOT IN (SELECT y FROM offers WHERE id > a.id + 20);
--> (count int8, count int8)
--> 125 | 95
-- Values that would fail are computed neither for rows that are left out, nor for rows that nobody asks for.
SELECT count(*) FROM asks a WHERE x > 0 AND 100 / x NOT IN (SELECT y FROM offers WHERE id > a.id);
--> (count int8)
--> 246
SELECT count(*) FROM asks a WHERE x NOT IN (SELECT 1000 / (id - 1) FROM offers WHERE id > a.id);
--> (count int8)
--> 311
BEGIN;
DELETE FROM asks a WHERE x + 1 NOT IN (SELECT y FROM offers WHERE id > a.id);
--> 177 rows
UPDATE asks a SET x = 0 WHERE x NOT IN (SELECT x FROM asks WHERE id > a.id AND x IS NOT NULL);
--> 69 rows
ROLLBACK;

-- As values, which the first rows may decide; rows with equal outer values share these.
SELECT x IN (SELECT y FROM offers WHERE id > a.id) AS answer, count(*) FROM asks a GROUP BY 1 ORDER BY 1;
--> (answer bool, count int8)
--> f | 177
--> t | 139
--> NULL | 14
SELECT x IN (SELECT y FROM offers WHERE id > a.side * 400) AS answer, count(*) FROM asks a GROUP BY 1 ORDER BY 1;
--> (answer bool, count int8)
--> f | 110
--> t | 192
--> NULL | 28
SELECT (x, side) NOT IN (SELECT y, side FROM offers WHERE id > a.side * 400) AS answer, count(*) FROM asks a GROUP BY 1 ORDER BY 1;
--> (answer bool, count int8)
--> f | 190
--> t | 120
--> NULL | 20
SELECT x < ANY (SELECT y FROM offers WHERE id > a.side * 400) AS answer, count(*) FROM asks a GROUP BY 1 ORDER BY 1;
--> (answer bool, count int8)
--> f | 92
--> t | 215
--> NULL | 23
SELECT x >= ALL (SELECT y FROM offers WHERE id > a.side * 400) AS answer, count(*) FROM asks a GROUP BY 1 ORDER BY 1;
--> (answer bool, count int8)
--> f | 215
--> t | 92
--> NULL | 23
SELECT count(*) FROM asks a WHERE id > 3000 OR word IN (SELECT word FROM offers WHERE id <> a.id);
--> (count int8)
--> 289

-- EXISTS for the few rows of a function
SELECT count(*) FROM asks a WHERE NOT EXISTS (SELECT FROM generate_series(1, 2) g
  WHERE NOT EXISTS (SELECT FROM offers WHERE id = a.id + g AND side > 0));
--> (count int8)
--> 99
SELECT count(*) FROM generate_series(0, 3) s WHERE NOT EXISTS (SELECT FROM unnest(ARRAY[1, 59]) g
  WHERE NOT EXISTS (SELECT FROM offers WHERE side = s AND y > g));
--> (count int8)
--> 1
SELECT count(*) FROM generate_series(5, 1) g, generate_series(1, 9223372036854775807, 9223372036854775807) h, unnest(NULL::int[]) u;
--> (count int8)
--> 0
SELECT count(*) FROM generate_series(1, 5, 0) g JOIN asks ON id = g;
--> ERROR | 22023 | step size cannot equal zero
