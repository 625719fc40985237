-- Expressions, aggregates and first rows of stored columns that have a NULL here and there.
CREATE TABLE t AS SELECT g AS id, g / 150 AS run, CASE WHEN g % 13 > 0 THEN g * 7919 % 1000 END AS i, CASE WHEN g % 17 > 0 THEN (g * 104729 % 20011 - 9000) / 4.0 END::float8 AS f, CASE WHEN g % 19 > 0 THEN g * 31 % 7001 / 100.0 END::numeric(9, 2)::numeric AS n, CASE WHEN g % 23 > 0 THEN 's' || g % 7 END AS s FROM generate_series(1, 12000) g;
--> 12000 rows
CHECKPOINT;
SELECT sum(f * 2 - i), count(f / (i + 1)), sum(n * i), sum(abs(f)), sum(coalesce(f, i)), count(coalesce(i, n::int, 0)), count(upper(s)), sum(greatest(f, i)) FROM t;
--> (sum float8, count int8, sum numeric, sum float8, sum float8, count int8, count int8, sum float8)
--> 43212 | 10426 | 183720744.01 | 14271010.75 | 3151316.25 | 12000 | 11479 | 11118158
SELECT sum(CASE WHEN f > 1e9 THEN 0 WHEN f > 100 THEN i WHEN s = 's1' THEN f ELSE n END) > 0, sum(CASE WHEN f >= 0 THEN i WHEN i < 500 THEN 1 END) FROM t WHERE id % 3 > 0;
--> (?column? bool, sum int8)
--> t | 1919476
SELECT f > 0 AND i < 500 AND s <> 's2', f <= 0 OR i > 900 OR s LIKE '%3', count(*), sum(id) FROM t GROUP BY 1, 2 ORDER BY 1, 2;
--> (?column? bool, ?column? bool, count int8, sum int8)
--> f | f | 2293 | 13765049
--> f | t | 6062 | 36366827
--> f | NULL | 427 | 2547269
--> t | f | 1957 | 11719231
--> t | t | 387 | 2328745
--> NULL | t | 120 | 733645
--> NULL | NULL | 754 | 4545234
SELECT count(*), sum(id) FROM t WHERE f > 1e9 OR s = 's1' OR i < 100 OR n IS NULL;
--> (count int8, sum int8)
--> 3092 | 18562812
SELECT md5(string_agg(r::text, ';' ORDER BY run)) FROM (SELECT run, count(i), sum(i), sum(f), min(f), avg(f::real), min(n), max(n), regr_count(f, i) FROM t GROUP BY run) r;
--> (md5 text)
--> b3cc8705225f75fe3cd16937a303a2cb
SELECT i % 3, count(f), max(upper(s)) FROM t GROUP BY 1 ORDER BY 1;
--> (?column? int4, count int8, max text)
--> 0 | 3483 | S6
--> 1 | 3471 | S6
--> 2 | 3472 | S6
--> NULL | 869 | S6
SELECT sum(f / (i - 919)) FROM t;
--> ERROR | 22012 | division by zero
SELECT sum(f * 1e308) FROM t;
--> ERROR | 22003 | value out of range: overflow
SELECT sum(f * 1e-200 * 1e-200) FROM t;
--> ERROR | 22003 | value out of range: underflow
INSERT INTO t SELECT id + 12000, run, i, CASE id WHEN 2500 THEN 'NaN' WHEN 4000 THEN 'Infinity' WHEN 5500 THEN '-Infinity' ELSE f / 8 END, CASE id WHEN 1500 THEN 'NaN' WHEN 3000 THEN 1e40 WHEN 5000 THEN 1e40 + 1 WHEN 5900 THEN -1e-400 ELSE n + 1 END, s FROM t WHERE id <= 6000;
--> 6000 rows
CHECKPOINT;
SELECT id, f FROM t ORDER BY f DESC NULLS LAST, id LIMIT 4;
--> (id int4, f float8)
--> 14500 | NaN
--> 16000 | Infinity
--> 5737 | 2752.25
--> 11474 | 2751.75
SELECT id, f FROM t WHERE f IS NOT NULL ORDER BY f DESC, id LIMIT 4;
--> (id int4, f float8)
--> 14500 | NaN
--> 16000 | Infinity
--> 5737 | 2752.25
--> 11474 | 2751.75
SELECT id, f FROM t ORDER BY f, id DESC LIMIT 3;
--> (id int4, f float8)
--> 17500 | -Infinity
--> 7137 | -2249.75
--> 1400 | -2249.25
SELECT id, f FROM t WHERE f IS NOT NULL OR id = 17950 ORDER BY f DESC, id LIMIT 2;
--> (id int4, f float8)
--> 17950 | NULL
--> 14500 | NaN
SELECT id FROM t ORDER BY n DESC NULLS LAST, id LIMIT 5;
--> (id int4)
--> 13500
--> 17000
--> 15000
--> 13355
--> 14710
SELECT id FROM t ORDER BY n, id LIMIT 3;
--> (id int4)
--> 17900
--> 7001
--> 5646
SELECT count(*) FILTER (WHERE f < 'NaN'), count(*) FILTER (WHERE f >= 'Infinity'), count(*) FILTER (WHERE f < f), count(*) FILTER (WHERE f * 0 < 0) FROM t;
--> (count int8, count int8, count int8, count int8)
--> 16942 | 2 | 0 | 0
