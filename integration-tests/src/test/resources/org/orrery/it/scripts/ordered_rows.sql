-- Fields are ordered by their values, also where their bytes are compared.
CREATE TYPE rank AS ENUM ('z', 'a');
CREATE TYPE signed AS (s int2, l int8, d date, z timestamptz, t text, r rank);
SELECT string_agg(r::text, ' ' ORDER BY r) FROM (SELECT ROW(x) AS r FROM unnest(ARRAY[256, -1, NULL, 255, -256, 0, 128, -2147483648]) x) s;
--> (string_agg text)
--> (-2147483648) (-256) (-1) (0) (128) (255) (256) ()
SELECT string_agg(r::text, ' ' ORDER BY r) FROM (SELECT ROW(x, 1) AS r FROM unnest(ARRAY['é', '', 'ab', NULL, 'a']) x) s;
--> (string_agg text)
--> ("",1) (a,1) (ab,1) (é,1) (,1)
SELECT r FROM unnest(ARRAY['(1,,,,,)', '(-1,,,,,)', '(0,-1,,,,)', '(0,4294967296,,,,)', '(0,0,infinity,,,)', '(0,0,-infinity,,,)', '(0,0,1999-12-31,,,)',
  '(0,0,2000-01-01,infinity,,)', '(0,0,2000-01-01,1969-01-01,,)', '(0,0,2000-01-01,2024-01-01,x,a)', '(0,0,2000-01-01,2024-01-01,x,z)']::signed[]) WITH ORDINALITY u (s, l, d, z, t, e, n),
  LATERAL (SELECT ROW(s, l, d, z, t, e)::signed AS r) x ORDER BY r;
--> (r signed)
--> (-1,,,,,)
--> (0,-1,,,,)
--> (0,0,-infinity,,,)
--> (0,0,1999-12-31,,,)
--> (0,0,2000-01-01,"1969-01-01 00:00:00+00",,)
--> (0,0,2000-01-01,"2024-01-01 00:00:00+00",x,z)
--> (0,0,2000-01-01,"2024-01-01 00:00:00+00",x,a)
--> (0,0,2000-01-01,infinity,,)
--> (0,0,infinity,,,)
--> (0,4294967296,,,,)
--> (1,,,,,)
