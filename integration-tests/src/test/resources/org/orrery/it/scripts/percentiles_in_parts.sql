-- Percentiles of longs and doubles are selected from unsorted values, which threads share.
CREATE TABLE latencies AS
SELECT g % 5 AS host, CASE WHEN g % 11 > 0 THEN (g * 7919 % 10007 - 300) / 8.0::float8 END AS ms, (g % 13)::smallint AS tries,
       timestamp '2026-01-01' + g * 31 % 1009 * interval '1 minute' AS at
FROM generate_series(1, 150000) g;
--> 150000 rows
SELECT host, percentile_cont(0.95) WITHIN GROUP (ORDER BY ms), percentile_cont(0.333) WITHIN GROUP (ORDER BY ms DESC),
       percentile_disc(0.5) WITHIN GROUP (ORDER BY tries DESC), percentile_disc(0.1) WITHIN GROUP (ORDER BY at), count(*)
FROM latencies GROUP BY ROLLUP (host) ORDER BY host;
--> (host int4, percentile_cont float8, percentile_cont float8, percentile_disc int2, percentile_disc timestamp, count int8)
--> 0 | 1150.7999999999997 | 796.875 | 6 | 2026-01-01 01:40:00 | 30000
--> 1 | 1150.75 | 796.75 | 6 | 2026-01-01 01:40:00 | 30000
--> 2 | 1150.75 | 796.75 | 6 | 2026-01-01 01:40:00 | 30000
--> 3 | 1150.75 | 796.75 | 6 | 2026-01-01 01:40:00 | 30000
--> 4 | 1150.75 | 796.6779999999999 | 6 | 2026-01-01 01:40:00 | 30000
--> NULL | 1150.75 | 796.75 | 6 | 2026-01-01 01:40:00 | 150000
SELECT percentile_cont(ARRAY[[0, 0.5], [NULL, 1]]) WITHIN GROUP (ORDER BY tries),
       percentile_disc(ARRAY[0.99, 0, 0.01, 1]) WITHIN GROUP (ORDER BY ms USING >),
       percentile_cont(0.5) WITHIN GROUP (ORDER BY ms) FILTER (WHERE tries = 3),
       percentile_cont(0.5) WITHIN GROUP (ORDER BY ms) FILTER (WHERE tries = 30),
       percentile_cont(NULL::float8) WITHIN GROUP (ORDER BY ms)
FROM latencies;
--> (percentile_cont _float8, percentile_disc _float8, percentile_cont float8, percentile_cont float8, percentile_cont float8)
--> {{0,6},{NULL,12}} | {-25,1213.25,1200.75,-37.5} | 587.875 | NULL | NULL
-- Each group has a fraction of its own.
SELECT host, percentile_disc(host / 4.0) WITHIN GROUP (ORDER BY ms NULLS FIRST) FROM latencies GROUP BY host ORDER BY host;
--> (host int4, percentile_disc float8)
--> 0 | -37.5
--> 1 | 275.125
--> 2 | 588
--> 3 | 900.5
--> 4 | 1213.25
SELECT percentile_cont(1.5) WITHIN GROUP (ORDER BY ms) FROM latencies;
--> ERROR | 22003 | percentile value 1.5 is not between 0 and 1
-- NaN is greatest, and a negative zero stays one.
SELECT percentile_disc(ARRAY[0, 0.3, 0.5, 0.8, 1]) WITHIN GROUP (ORDER BY v), percentile_disc(0) WITHIN GROUP (ORDER BY v::real DESC)
FROM unnest('{NaN,-0,Infinity,-Infinity,-1.5}'::float8[]) v;
--> (percentile_disc _float8, percentile_disc float4)
--> {-Infinity,-1.5,-0,Infinity,NaN} | NaN
-- Types with an order of their own.
CREATE TYPE grade AS ENUM ('low', 'high');
ALTER TYPE grade ADD VALUE 'middle' BEFORE 'high';
SELECT percentile_disc(ARRAY[0, 0.5, 1]) WITHIN GROUP (ORDER BY g), percentile_disc(1) WITHIN GROUP (ORDER BY l),
       percentile_disc(0) WITHIN GROUP (ORDER BY z), percentile_disc(1) WITHIN GROUP (ORDER BY b)
FROM (VALUES ('high'::grade, '1/0'::pg_lsn, '12:00+00'::timetz, false), ('middle', 'FFFFFFFF/0', '13:00+05', true), ('low', '0/1', '11:00-03', false)) v (g, l, z, b);
--> (percentile_disc _grade, percentile_disc pg_lsn, percentile_disc timetz, percentile_disc bool)
--> {low,middle,high} | FFFFFFFF/0 | 13:00:00+05 | t
