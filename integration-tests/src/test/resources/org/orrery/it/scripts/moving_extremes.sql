-- Extremes over frames that move, and frames whose bounds are searched for.
CREATE TABLE readings AS
SELECT g AS id, g % 3 AS device, CASE WHEN g % 97 > 0 THEN g / 2 + g / 500 * 400 END AS at,
       CASE WHEN g % 7 > 0 THEN g * 7919 % 101 END AS whole, CASE WHEN g % 401 = 0 THEN 'NaN' ELSE g * 31 % 53 / 4.0 END::float8 AS level,
       round(g * 13 % 17 / 2.0, 1 + g % 3) AS price, chr(97 + g * 11 % 26) || g % 5 AS tag
FROM generate_series(1, 4000) g;
--> 4000 rows
SELECT md5(string_agg(f::text, '' ORDER BY id)) FROM (
  SELECT id, max(whole) OVER w AS a, min(whole) OVER w AS b, max(level) OVER w AS c, min(level) OVER w AS d, max(price) OVER w AS e,
         min(price) OVER w AS g, max(tag) OVER w AS h, max(-id) OVER w AS i, min(whole) FILTER (WHERE whole % 9 = 2) OVER w AS j
  FROM readings WINDOW w AS (PARTITION BY device ORDER BY id ROWS BETWEEN 40 PRECEDING AND 2 FOLLOWING)) f;
--> (md5 text)
--> 60bc96b773329ecf37802b7b439bd5e2
SELECT md5(string_agg(f::text, '' ORDER BY id)) FROM (
  SELECT id, max(whole) OVER (PARTITION BY device ORDER BY at RANGE 30 PRECEDING) AS a,
         min(level) OVER (PARTITION BY device ORDER BY at DESC RANGE BETWEEN 5 FOLLOWING AND 450 FOLLOWING) AS b,
         sum(whole) OVER (ORDER BY at NULLS FIRST RANGE BETWEEN 410 PRECEDING AND 3 PRECEDING) AS c,
         min(tag) OVER (ORDER BY at GROUPS BETWEEN 1 FOLLOWING AND 3 FOLLOWING) AS d,
         max(whole) OVER (PARTITION BY id / 50 ORDER BY id ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) AS e,
         max(whole) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 5 PRECEDING) AS g,
         max(whole) OVER (ORDER BY id ROWS 3 PRECEDING EXCLUDE CURRENT ROW) AS h
  FROM readings) f;
--> (md5 text)
--> 05ea53c887cffd9ebe970b45b56b418e
