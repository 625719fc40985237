-- SQL functions of one expression that are not inlined: each call has its own arguments.
CREATE FUNCTION smooth(s float8, x float8) RETURNS float8 IMMUTABLE LANGUAGE sql AS 'SELECT CASE WHEN s IS NULL THEN x ELSE (s + coalesce(x, s)) / 2 END';
CREATE AGGREGATE smoothed(float8) (sfunc = smooth, stype = float8);
SELECT g, smoothed(nullif(g, 3)) OVER (ORDER BY g) FROM generate_series(1, 5) g;
--> (g int4, smoothed float8)
--> 1 | 1
--> 2 | 1.5
--> 3 | 1.5
--> 4 | 2.75
--> 5 | 3.875
CREATE FUNCTION add_new(a anyarray, x anyelement) RETURNS anyarray LANGUAGE sql AS 'SELECT CASE WHEN x = ANY (a) THEN a ELSE a || x END';
CREATE AGGREGATE seen(anyelement) (sfunc = add_new, stype = anyarray, initcond = '{}');
SELECT seen(g % 3), seen('k' || g % 2), cardinality(seen(g)) FROM generate_series(1, 1500) g;
--> (seen _int4, seen _text, cardinality int4)
--> {1,2,0} | {k1,k0} | 1500
CREATE FUNCTION share(n int) RETURNS numeric SECURITY DEFINER LANGUAGE sql AS 'SELECT 10 / n';
SELECT share(g) FROM generate_series(1, 3) g;
--> (share numeric)
--> 10
--> 5
--> 3
SELECT share(g) FROM generate_series(-2, 0) g;
--> ERROR | 22012 | division by zero
--> context: SQL function "share" statement 1
CREATE FUNCTION shown(t timestamptz) RETURNS text SECURITY DEFINER LANGUAGE sql AS 'SELECT t::text';
DO $$ BEGIN RAISE NOTICE '% %', shown('2024-01-01 0:00Z'), share(2); SET LOCAL TimeZone = 'Asia/Tokyo'; CREATE OR REPLACE FUNCTION share(n int) RETURNS numeric SECURITY DEFINER LANGUAGE sql AS 'SELECT 20 / n'; RAISE NOTICE '% %', shown('2024-01-01 0:00Z'), share(2); END $$;
--> NOTICE | 00000 | 2024-01-01 00:00:00+00 5
--> NOTICE | 00000 | 2024-01-01 09:00:00+09 10
