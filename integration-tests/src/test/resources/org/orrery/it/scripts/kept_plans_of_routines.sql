-- Routines keep their plans while an application's own settings change, and read the new values.
CREATE TABLE note (owner text, body text);
INSERT INTO note VALUES ('ann', 'a'), ('bob', 'b'), ('bob', 'c');
--> 3 rows
CREATE FUNCTION mine() RETURNS text LANGUAGE sql AS
  $$ SELECT string_agg(body, '' ORDER BY body) FROM note WHERE owner = current_setting('app.owner') $$;
DO $$
DECLARE who text; seen text;
BEGIN
  FOREACH who IN ARRAY ARRAY['ann', 'bob', 'nobody', 'ann'] LOOP
    PERFORM set_config('app.owner', who, true);
    SELECT max(body) INTO seen FROM note WHERE owner = current_setting('app.owner');
    RAISE NOTICE '% % % %', current_setting('app.owner') || '!', seen, mine(),
      'bob' = ANY (string_to_array(current_setting('app.owner'), ','));
  END LOOP;
END $$;
--> NOTICE | 00000 | ann! a a f
--> NOTICE | 00000 | bob! c bc t
--> NOTICE | 00000 | nobody! <NULL> <NULL> f
--> NOTICE | 00000 | ann! a a f
-- CALL keeps its plan until the procedure, the search path or a variable's fields are others.
CREATE PROCEDURE step(INOUT n int, by int DEFAULT 1) LANGUAGE plpgsql AS $$ BEGIN n := n + by; END $$;
CREATE SCHEMA other;
CREATE PROCEDURE other.step(INOUT n int) LANGUAGE plpgsql AS $$ BEGIN n := -n; END $$;
DO $$
DECLARE n int := 0;
BEGIN
  FOR turn IN 1..6 LOOP
    CALL step(n);
    RAISE NOTICE '%', n;
    IF turn = 2 THEN
      CREATE OR REPLACE PROCEDURE step(INOUT n int, by int DEFAULT 10) LANGUAGE plpgsql
        AS 'BEGIN n := n + 2 * by; COMMIT; END';
    ELSIF turn = 4 THEN
      SET LOCAL search_path = other;
    END IF;
  END LOOP;
END $$;
--> NOTICE | 00000 | 1
--> NOTICE | 00000 | 2
--> NOTICE | 00000 | 22
--> NOTICE | 00000 | 42
--> NOTICE | 00000 | -42
--> NOTICE | 00000 | 42
-- The right to call is checked for each role.
CREATE FUNCTION stepped(n int) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  CALL other.step(n);
  RETURN n;
EXCEPTION WHEN insufficient_privilege THEN
  RETURN SQLERRM;
END $$;
GRANT USAGE ON SCHEMA other TO PUBLIC;
REVOKE EXECUTE ON PROCEDURE other.step FROM PUBLIC;
SELECT stepped(1), stepped(2);
--> (stepped text, stepped text)
--> -1 | -2
SET ROLE pg_monitor;
SELECT stepped(3);
--> ERROR | 42883 | function stepped(integer) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
RESET ROLE;
