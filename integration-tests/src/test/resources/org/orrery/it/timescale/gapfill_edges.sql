-- Gaps where clocks change, and values at the ends of their types.

-- The buckets that are filled in are those that time_bucket gives: no zone, width and day differs.
CREATE FUNCTION filled(width interval, zone text, start timestamptz, finish timestamptz) RETURNS timestamptz[] LANGUAGE sql AS $$ SELECT array_agg(b ORDER BY b) FROM (SELECT time_bucket_gapfill(width, t, zone, start, finish) b FROM (VALUES (start)) v(t) GROUP BY 1) s WHERE b < finish $$;
SELECT zone, width FROM (VALUES ('Europe/Vienna', timestamptz '2025-10-24Z'), ('Europe/Vienna', '2025-03-28Z'), ('America/Sao_Paulo', '2018-11-02Z'), ('America/Sao_Paulo', '2018-02-16Z'), ('Australia/Lord_Howe', '2025-04-03Z'), ('Australia/Lord_Howe', '2025-10-02Z'), ('Pacific/Apia', '2011-12-28Z'), ('America/Havana', '2023-11-03Z')) z(zone, start), unnest('{10 min, 45 min, 1 h, 2 h, 5 h, 12 h, 1 day, 36 h, 1 week, 1 month}'::interval[]) width WHERE filled(width, zone, start, start + interval '96 h') IS DISTINCT FROM (SELECT array_agg(DISTINCT time_bucket(width, t, zone)) FROM generate_series(start, start + interval '95 h 59 min', interval '1 min') t);
--> (zone text, width interval)

-- Interpolation is exact for whole numbers and does not overflow.
SELECT time_bucket_gapfill(1, t, 0, 5) t, interpolate(min(big)) big, interpolate(min(half)) half, interpolate(min(huge)) huge, interpolate(min(same)) same FROM (VALUES (0, -9000000000000000000, 0, -1.6e308::float8, 0.1::float8), (4, 9000000000000000000, -2, 1.6e308, 0.1)) v(t, big, half, huge, same) GROUP BY 1 ORDER BY 1;
--> (t int4, big int8, half int4, huge float8, same float8)
--> 0 | -9000000000000000000 | 0 | -1.6e+308 | 0.1
--> 1 | -4500000000000000000 | -1 | -7.999999999999999e+307 | 0.1
--> 2 | 0 | -1 | 0 | 0.1
--> 3 | 4500000000000000000 | -2 | 7.999999999999999e+307 | 0.1
--> 4 | 9000000000000000000 | -2 | 1.6e+308 | 0.1

-- The value before the range is looked up for the range's first bucket.
SELECT time_bucket_gapfill(1, t, 5, 8) t, locf(min(v), (SELECT 7), true) FROM (VALUES (0, NULL::int), (5, NULL)) v(t, v) GROUP BY 1 ORDER BY 1;
--> (t int4, locf int4)
--> 0 | null
--> 5 | 7
--> 6 | 7
--> 7 | 7

-- The last buckets of a type.
SELECT time_bucket_gapfill(4, t, 9223372036854775800, 9223372036854775807) FROM (VALUES (9223372036854775801)) v(t) GROUP BY 1 ORDER BY 1;
--> (time_bucket_gapfill int8)
--> 9223372036854775800
--> 9223372036854775804

-- Each argument is named in its error.
SELECT time_bucket_gapfill(t, t, 1, 2) FROM (VALUES (1)) v(t) GROUP BY 1;
--> ERROR | 22023 | invalid time_bucket_gapfill argument: bucket_width must be a simple expression
SELECT time_bucket_gapfill(1, t, 1, t) FROM (VALUES (1)) v(t) GROUP BY 1;
--> ERROR | 22023 | invalid time_bucket_gapfill argument: finish must be a simple expression
SELECT time_bucket_gapfill(0, t, 1, 2) FROM (VALUES (1)) v(t) GROUP BY 1;
--> ERROR | 22023 | invalid time_bucket_gapfill argument: bucket_width must be greater than 0
SELECT time_bucket_gapfill(1, t, 0, 3), interpolate(min(t), (SELECT (-1, 'a'::text))) FROM (VALUES (1)) v(t) GROUP BY 1;
--> ERROR | 42804 | second argument of interpolate returned record must match used interpolate datatype
--> detail: Returned type text does not match expected type integer.

-- Gaps are made as they are read.
SELECT time_bucket_gapfill('1 s', t, start => '2020-01-01Z', finish => 'infinity') FROM (VALUES (timestamptz '2020-01-01Z')) v(t) GROUP BY 1 LIMIT 2;
--> (time_bucket_gapfill timestamptz)
--> 2020-01-01 00:00:00+00
--> 2020-01-01 00:00:01+00

-- A bucket whose start the clocks skip does not begin before the last bucket before the change.
SELECT time_bucket_gapfill('19 min', t, 'Europe/Berlin', '2024-03-31 00:30Z', '2024-03-31 01:10Z') FROM (VALUES (now())) v(t) WHERE false GROUP BY 1;
--> (time_bucket_gapfill timestamptz)
--> 2024-03-31 00:16:00+00
--> 2024-03-31 00:35:00+00
--> 2024-03-31 00:54:00+00
SELECT DISTINCT time_bucket('19 min', t, 'Europe/Berlin') FROM generate_series(timestamptz '2024-03-31 00:30Z', '2024-03-31 01:09Z', '1 min') t ORDER BY 1;
--> (time_bucket timestamptz)
--> 2024-03-31 00:16:00+00
--> 2024-03-31 00:35:00+00
--> 2024-03-31 00:54:00+00

-- Where nothing is filled, locf and interpolate give their argument and the bucket is a plain one.
SELECT time_bucket_gapfill(1, t, 0, 4), locf(sum(interpolate(v)))
FROM (VALUES (0, 1), (1, 5), (2, NULL), (3, 2)) r(t, v) WHERE locf(t) <> 3 GROUP BY 1 HAVING interpolate(sum(v)) > 1;
--> (time_bucket_gapfill int4, locf int8)
--> 0 | null
--> 1 | 5
--> 2 | 5
--> 3 | 5
SELECT time_bucket_gapfill(1, t, 0, 2), locf(v) FROM (VALUES (0, 'a')) r(t, v) GROUP BY 1, 2;
--> (time_bucket_gapfill int4, locf text)
--> 0 | a
--> 1 | a
VALUES (time_bucket_gapfill(10, 25), locf(NULL::text), time_bucket_gapfill('1 month', date '2024-02-10'),
        time_bucket_gapfill('1 day', timestamptz '2024-02-10 23:30Z', 'Europe/Berlin'), time_bucket_gapfill('1 h', NULL::timestamp));
--> (column1 int4, column2 text, column3 date, column4 timestamptz, column5 timestamp)
--> 20 | null | 2024-02-01 | 2024-02-10 23:00:00+00 | null
SELECT t FROM generate_series(8, 21) t WHERE time_bucket_gapfill(10, nullif(t, 9)) <> 10;
--> (t int4)
--> 8
--> 20
--> 21

-- No line is drawn to a row without a time.
SELECT time_bucket_gapfill(1, t, 0, 3) t, interpolate(min(v)), interpolate(min(v), NULL, (SELECT (4, 8))) AS looked_up FROM (VALUES (0, 0), (NULL, 100)) r(t, v) GROUP BY 1 ORDER BY 1;
--> (t int4, interpolate int4, looked_up int4)
--> 0 | 0 | 0
--> 1 | null | 2
--> 2 | null | 4
--> null | 100 | 100
