-- A timeout ends a call that would take minutes.
CREATE TABLE words AS
  SELECT to_tsvector('simple', string_agg('w' || i, ' ')) AS document FROM generate_series(1, 5000) i;
--> 1 row
CREATE TABLE numbers AS SELECT 7::numeric ^ 150000 AS a, 3::numeric ^ 260000 + 1 AS b;
--> 1 row
SET statement_timeout = '200ms';
SELECT gcd(a, b + i) > 0 FROM numbers, generate_series(1, 4) i;
--> ERROR | 57014 | canceling statement due to statement timeout
SELECT count(factorial(31000 + i)) FROM generate_series(1, 1000) i;
--> ERROR | 57014 | canceling statement due to statement timeout
SELECT count(to_tsvector('english', repeat('cats running ', 8000) || i)) FROM generate_series(1, 300) i;
--> ERROR | 57014 | canceling statement due to statement timeout
SELECT count(ts_rank_cd(document, to_tsquery('simple', 'w:* & missing' || i)))
FROM words, generate_series(1, 1000) i;
--> ERROR | 57014 | canceling statement due to statement timeout
SELECT count(array_fill(2.5, ARRAY[200000 + i])) FROM generate_series(1, 1000) i;
--> ERROR | 57014 | canceling statement due to statement timeout
SELECT count(path(polygon(400, circle(point(i, 0), 9))) <-> path(polygon(400, circle(point(0, 50), 9))))
FROM generate_series(1, 1000) i;
--> ERROR | 57014 | canceling statement due to statement timeout
RESET statement_timeout;
-- Long values go other ways than short ones.
SELECT gcd(7::numeric ^ 4000 * 6, -(7::numeric ^ 3500) * 3 ^ 2::numeric) = 7::numeric ^ 3500 * 3 AS long_gcd,
  factorial(0) AS none, factorial(2) AS two, factorial(25) AS more, md5(factorial(1001)::text);
--> (long_gcd bool, none numeric, two numeric, more numeric, md5 text)
--> t | 1 | 2 | 15511210043330985984000000 | 9c7d7e600360c501f5108d9e53a23c85
SELECT length(v), md5(v::text)
FROM (SELECT to_tsvector('english', string_agg('the well-known cats a@b.org/' || i % 900, ' '))
      FROM generate_series(1, 3000) i) AS d(v);
--> (length int4, md5 text)
--> 905 | 68b33ab8f52c9aca9b747e514d05fa5f
-- Millions of digits are refused before they are read.
SET statement_timeout = '20s';
SELECT repeat('7', 9000000)::numeric;
--> ERROR | 22003 | value overflows numeric format
SELECT ('[' || repeat('7', 9000000) || ']')::jsonb;
--> ERROR | 22003 | value overflows numeric format
SELECT ('$ + 0.' || repeat('7', 9000000))::jsonpath;
--> ERROR | 22003 | value overflows numeric format
SELECT ('1.' || repeat('7', 9000000))::money, (repeat('0', 9000000) || '1.50')::numeric,
  (repeat('0', 2000) || '.0')::numeric;
--> (money money, numeric numeric, numeric numeric)
--> $1.78 | 1.50 | 0.0
RESET statement_timeout;
SELECT n, t::numeric::text = t AS as_numeric, t::jsonb::text = t AS as_json
FROM unnest('{1001,4097,131071}'::int[]) n,
  concat('-1', left(repeat('0', n / 2 + 9) || repeat('90817', n), n - 1), '.050') t;
--> (n int4, as_numeric bool, as_json bool)
--> 1001 | t | t
--> 4097 | t | t
--> 131071 | t | t
SELECT '1e0000000005'::numeric, ('1e-' || repeat('0', 2000) || '5')::jsonb;
--> (numeric numeric, jsonb jsonb)
--> 100000 | 0.00001
SELECT pg_size_bytes(U&'1\2003kB');
--> ERROR | 22023 | invalid size: "1 kB"
--> detail: Invalid size unit: " kB".
--> hint: Valid units are "bytes", "kB", "MB", "GB", "TB", and "PB".
SELECT pg_size_bytes(E' 1.5  kB\n');
--> (pg_size_bytes int8)
--> 1536
-- Long shapes take no stack, and long runs of blanks or digits are passed once.
SET statement_timeout = '20s';
SELECT npoints(('(' || repeat('( 1, 2) , ', 150000) || '3,4)')::polygon);
--> (npoints int4)
--> 150001
DO $$
DECLARE
  call text;
BEGIN
  FOREACH call IN ARRAY ARRAY['($2 || ''x'')::point', '($2 || ''1'' || $2)::circle',
      'pg_size_bytes(''1x'' || $2 || ''x'')', 'set_config(''work_mem'', $1 || ''!'', true)'] LOOP
    BEGIN
      EXECUTE 'SELECT ' || call USING repeat('7', 200000), repeat(' ', 200000);
    EXCEPTION WHEN data_exception THEN
      RAISE NOTICE '%', SQLSTATE;
    END;
  END LOOP;
END $$;
--> NOTICE | 00000 | 22P02
--> NOTICE | 00000 | 22P02
--> NOTICE | 00000 | 22023
--> NOTICE | 00000 | 22023
RESET statement_timeout;
