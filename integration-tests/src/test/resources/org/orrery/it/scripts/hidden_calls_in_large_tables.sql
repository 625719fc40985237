-- A user's function that an operator or a part's domain calls runs in the right name, also where threads could share the table.

CREATE ROLE hidden_ann;
CREATE TABLE reading AS SELECT g AS a, g + 1 AS b, g + 2 AS c, g + 3 AS d, g + 4 AS e, g + 5 AS f FROM generate_series(1, 70000) g;
--> 70000 rows
GRANT SELECT ON reading TO hidden_ann;
GRANT USAGE ON SCHEMA hidden_calls_in_large_tables TO hidden_ann;
CREATE FUNCTION by_ann(int, text) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN current_user = 'hidden_ann';
END $$;
CREATE FUNCTION by_owner(text, int) RETURNS boolean LANGUAGE plpgsql STABLE SECURITY DEFINER AS $$
BEGIN
  RETURN current_user <> 'hidden_ann';
END $$;
CREATE OPERATOR = (leftarg = int, rightarg = text, function = by_ann);
CREATE OPERATOR = (leftarg = text, rightarg = int, function = by_owner);
CREATE DOMAIN anns AS int CHECK (by_ann(VALUE, ''));
CREATE DOMAIN owners AS int CHECK (by_owner('', VALUE));
SET ROLE hidden_ann;
SELECT count(*) FROM reading WHERE a + b + c = ANY (string_to_array(d::text, ',')) AND e::text = ALL (array_fill(f, '{1}'));
--> (count int8)
--> 70000
SELECT count(*) FROM reading WHERE a + b + c IS NOT DISTINCT FROM d::text AND e::text IS NOT DISTINCT FROM f;
--> (count int8)
--> 70000
SELECT count(ARRAY[a + b + c]::anns[]), count(ARRAY[d + e + f]::owners[]) FROM reading;
--> (count int8, count int8)
--> 70000 | 70000
SELECT count(pg_trigger_depth() + a + b + c + d + e + f) FROM reading;
--> (count int8)
--> 70000
SELECT current_user;
--> (current_user name)
--> hidden_ann
RESET ROLE;
DROP OWNED BY hidden_ann;
DROP ROLE hidden_ann;
