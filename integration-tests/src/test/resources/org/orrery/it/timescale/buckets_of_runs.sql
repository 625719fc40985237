-- Buckets of many rows are computed by runs. They are those that each row gets alone, also where clocks change and at the limits of types.
CREATE TABLE ticks AS SELECT start + g * step AS t, g - 600 AS i
  FROM unnest('{2010-11-04, 2011-12-26, 2024-03-28, 2024-06-28, 1969-12-30, 2032-01-01 BC, 2438-12-25, 5969-12-25, 294000-01-01}'::timestamptz[]) start,
    unnest('{50 s, 11 min}'::interval[]) step, generate_series(0, 1023) g ORDER BY start, step, g;
--> 18432 rows
INSERT INTO ticks SELECT CASE g % 100 WHEN 7 THEN 'infinity' WHEN 8 THEN '-infinity' WHEN 9 THEN NULL ELSE timestamptz '2024-01-01' END, nullif(g, 9)
  FROM generate_series(1, 300) g;
--> 300 rows
CREATE FUNCTION differing(expression text) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  found_rows bigint;
BEGIN
  EXECUTE format('CREATE OR REPLACE FUNCTION alone(t timestamptz, i int) RETURNS text LANGUAGE plpgsql AS %L', 'BEGIN RETURN ' || expression || '; END');
  EXECUTE format('WITH x AS MATERIALIZED (SELECT t, i, %s AS b FROM ticks) SELECT count(*) FROM x WHERE b::text IS DISTINCT FROM alone(t, i)', expression)
    INTO found_rows;
  RETURN found_rows;
END $$;
SELECT count(*), sum(differing(format(form, width))) FROM unnest('{100 min, 1 week, 2 months}'::text[]) width, unnest(ARRAY[
  $$time_bucket(%L, t)$$,
  $$time_bucket(%L, t, timestamptz '2001-02-03 04:05')$$,
  $$time_bucket(%L, t, interval '-1 day 5 hours')$$,
  $$time_bucket(%L, t::timestamp, interval '1 month')$$,
  $$time_bucket(%L, t, 'America/St_Johns')$$,
  $$time_bucket(%L, t, 'Pacific/Apia')$$,
  $$time_bucket(%L, t, 'Europe/Berlin', "offset" => '1 hour')$$]) form;
--> (count int8, sum numeric)
--> 21 | 0
SELECT differing('time_bucket(100, i, -30)') AS shifted, differing('time_bucket(7::int2, i::int2)') AS small,
  differing('time_bucket(1000, i + 9223372036854775000)') AS large;
--> (shifted int8, small int8, large int8)
--> 0 | 0 | 0
SELECT count(time_bucket(100::int2, g::int2)) FROM generate_series(-32000, -32768, -1) g;
--> ERROR | 22003 | timestamp out of range
-- The start of gap filling is no offset.
SELECT time_bucket_gapfill(400, i, -599, 700) AS bucket, count(*) FROM ticks WHERE i > -600 GROUP BY 1 ORDER BY 1;
--> (bucket int4, count int8)
--> -800 | 3582
--> -400 | 7200
--> 0 | 7499
--> 400 | 432
-- Rows that share their bounds, and rows that do not.
SELECT histogram(i, -500, 300, 4) AS shared, histogram(i, -500, 300 + i % 2 * 99, 4) AS own FROM ticks;
--> (shared _int4, own _int4)
--> {1800,3600,3600,3698,3800,2233} | {1800,3384,3366,4851,3979,1351}
