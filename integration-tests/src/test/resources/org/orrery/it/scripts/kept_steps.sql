-- Loops of PL/pgSQL keep their steps of integers ready: NULLs, errors and changed settings still count.
CREATE FUNCTION f(n int, d int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE s bigint := 0; t int := 2147483000; k int; b bool := false; z smallint := 0;
BEGIN
  FOR i IN 1..n LOOP
    IF i % 3 = 0 AND NOT b THEN s := s + i;
    ELSIF i % 5 = 0 OR k > 3 THEN k := i; CONTINUE WHEN i < 50;
    ELSIF i <> d AND 100 / (i - d) > 5 THEN b := NOT b;
    ELSE s := s - 1; t := t + 1;
    END IF;
    IF i = 70 THEN k := NULL; END IF;
    EXIT WHEN i > 900 AND d = 0;
  END LOOP;
  RETURN concat_ws(' ', s, t, k, b);
END $$;
SELECT f(4, 2), f(100, 2), f(100, 73), f(2000, 0), f(0, 0);
--> (f text, f text, f text, f text, f text)
--> 1 2147483002 t | -3 2147483006 100 t | 895 2147483005 100 t | -1 2147483004 901 t | 0 2147483000 f
CREATE FUNCTION g(n int) RETURNS int LANGUAGE plpgsql AS $$
DECLARE t int := 2147483600; i int := 0;
BEGIN
  WHILE i < n LOOP
    i := i + 1;
    IF i < 0 THEN NULL;
    ELSIF 10 / (60 - i) < 100 THEN
      IF i > 3 THEN t := t + 1; END IF;
    END IF;
  END LOOP;
  RETURN t;
END $$;
SELECT g(40);
--> (g int4)
--> 2147483637
SELECT g(55);
--> ERROR | 22003 | integer out of range
--> context: PL/pgSQL function g(integer) line 8 at assignment
CREATE FUNCTION kept_steps.minus(int, int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1 - $2';
CREATE OPERATOR kept_steps.+ (LEFTARG = int, RIGHTARG = int, FUNCTION = kept_steps.minus);
DO $$ DECLARE s int := 0; p text; BEGIN
  FOR i IN 1..10 LOOP
    s := s + i;
    IF i = 5 THEN p := set_config('search_path', 'kept_steps, pg_catalog', true); END IF;
  END LOOP;
  RAISE NOTICE '%', s;
END $$;
--> NOTICE | 00000 | -25
DO $$ DECLARE r record; s numeric := 0; m numeric(4,1) := 0; BEGIN
 FOR r IN SELECT g, g/7.0 AS x FROM generate_series(-3, 20) g LOOP s := s + r.x; m := m + r.x; IF r.g = 10 THEN SELECT 1.5 AS x, 2.5 AS g INTO r; END IF; END LOOP; RAISE NOTICE '% %', s, m; END $$;
--> NOTICE | 00000 | 29.14285714285714285714 29.2
CREATE FUNCTION h(a int[], n int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE s bigint := 0;
BEGIN
  FOR i IN 0..n LOOP
    a[i % 3 + 1] := a[i % 3 + 1] + i;
    IF a[i] > 3 THEN s := s + a[i]; END IF;
  END LOOP;
  RETURN concat_ws(' ', a, s);
END $$;
SELECT h('{1,2,3,4,5}', 9), h('[0:3]={7,NULL,2,9}', 9), h(NULL, 5), h('{}', 5);
--> (h text, h text, h text, h text)
--> {19,14,18,4,5} 14 | [0:3]={7,NULL,14,24} 18 | {NULL,NULL,NULL} 0 | {NULL,NULL,NULL} 0
SELECT h('{2147483640,0,0}', 9);
--> ERROR | 22003 | integer out of range
--> context: PL/pgSQL function h(integer[],integer) line 5 at assignment
