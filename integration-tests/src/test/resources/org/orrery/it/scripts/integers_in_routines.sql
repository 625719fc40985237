-- Arithmetic of variables at the edges of the integer types, with NULLs and errors.
CREATE FUNCTION computed(a bigint, b bigint, form int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE x int; y int; s smallint; wide bigint;
BEGIN
  IF form > 5 THEN x := a; y := b; END IF;
  IF form > 12 THEN s := a; END IF;
  CASE form
    WHEN 1 THEN wide := a + b;
    WHEN 2 THEN wide := a - b;
    WHEN 3 THEN wide := a * b;
    WHEN 4 THEN wide := a / b;
    WHEN 5 THEN wide := a % b;
    WHEN 6 THEN wide := x + y;
    WHEN 7 THEN wide := x - y;
    WHEN 8 THEN wide := x * y;
    WHEN 9 THEN wide := x / y;
    WHEN 10 THEN wide := x % y;
    WHEN 11 THEN wide := x::bigint * y - b;
    WHEN 12 THEN IF x < b THEN wide := 1; ELSIF a = y THEN wide := 2; ELSIF x >= y THEN wide := 3; END IF;
    WHEN 13 THEN wide := s + s;
    WHEN 14 THEN wide := s * y;
  END CASE;
  RETURN wide;
EXCEPTION WHEN data_exception THEN
  RETURN SQLERRM;
END $$;
CREATE TABLE edge AS SELECT unnest(ARRAY[NULL, 0, 1, -1, 7, -3, 32767, -32768, 2147483647, -2147483648,
  3037000500, 9223372036854775807, -9223372036854775807, -9223372036854775808]::bigint[]) AS n;
SELECT a.n, b.n, array_agg(computed(a.n, b.n, form) ORDER BY form)::text
FROM edge a, edge b, generate_series(1, 14) form GROUP BY 1, 2 ORDER BY 1, 2;
