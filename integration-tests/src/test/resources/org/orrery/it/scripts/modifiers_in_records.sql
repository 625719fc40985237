-- A record keeps the modifiers and domains of the columns that its query gives.

CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN tenths AS numeric(3, 1);
CREATE TABLE t (code varchar(3), price numeric(3, 1), amount positive, rate tenths, prices numeric(3, 1)[]);
INSERT INTO t VALUES ('a', 1, 1, 1, '{1}');
--> 1 row
CREATE FUNCTION changed(query text, what text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE r record;
BEGIN
  FOR r IN EXECUTE query LOOP
    CASE what
      WHEN 'numbers' THEN r.price := r.price / 3; r.rate := 1.26; r.prices[2] := 1.26;
      WHEN 'code' THEN r.code := 'abcd';
      WHEN 'amount' THEN r.amount := -1;
    END CASE;
  END LOOP;
  RETURN r::text;
EXCEPTION WHEN OTHERS THEN RETURN SQLERRM;
END $$;
SELECT changed('TABLE t', 'numbers');
--> (changed text)
--> (a,0.3,1,1.3,"{1.0,1.3}")
SELECT changed('TABLE t', 'code');
--> (changed text)
--> value too long for type character varying(3)
SELECT changed('TABLE t', 'amount');
--> (changed text)
--> value for domain positive violates check constraint "positive_check"

CREATE FUNCTION by_copy() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE r record;
BEGIN
  SELECT new.* INTO r;
  r.price := 1.26;
  RETURN r;
END $$;
CREATE TABLE u (price numeric(3, 1));
CREATE TRIGGER by_copy BEFORE INSERT ON u FOR EACH ROW EXECUTE FUNCTION by_copy();
INSERT INTO u VALUES (1) RETURNING price;
--> (price numeric)
--> 1.3

-- The rows of a function in FROM have the collations of their domains.
CREATE COLLATION english (provider = icu, locale = 'en');
CREATE DOMAIN word AS text COLLATE english;
CREATE FUNCTION words() RETURNS TABLE (w word, n int) LANGUAGE plpgsql
  AS $$ BEGIN RETURN QUERY VALUES ('B'::word, 1), ('a'::word, 2); END $$;
SELECT n FROM words() ORDER BY w;
--> (n int4)
--> 2
--> 1
