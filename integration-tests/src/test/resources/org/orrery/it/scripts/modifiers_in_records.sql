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

-- An element takes the array's modifier or domain, and the other elements are left alone.
CREATE DOMAIN small_price AS numeric(3, 1) CHECK (VALUE > 0);
CREATE DOMAIN price_pair AS numeric(3, 1)[] CHECK (cardinality(VALUE) < 3);
CREATE FUNCTION with_elements(change text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format($f$DO $d$ DECLARE r record; v varchar(2)[] := '{a}'; d small_price[] := '{1}'; BEGIN
    SELECT '{1}'::numeric(3, 1)[] AS a, '{1}'::small_price[] AS d, '{1}'::price_pair AS p, '{a}'::char(2)[] AS c INTO r;
    %s; RAISE NOTICE '%% %% %%', r, v, d; END $d$ $f$, change);
  RETURN 'done';
EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE;
END $$;
SELECT with_elements('r.a[2] := 1.26; r.d[2] := 1.26; r.p[2] := 1.26; r.c[3] := ''b''; v[0] := ''bc ''; d[2] := 1.26');
--> NOTICE | 00000 | ("{1.0,1.3}","{1.0,1.3}","{1.0,1.3}","{""a "",NULL,""b ""}") [0:1]={bc,a} {1.0,1.3}
--> (with_elements text)
--> done
SELECT with_elements('r.a := array_append(r.a, 1.26); r.a := r.a || NULL::numeric; v := array_append(v, ''bc ''); r.p := array_append(r.p, 1.26)');
--> NOTICE | 00000 | ("{1.0,1.3,NULL}",{1.0},"{1.0,1.3}","{""a ""}") {a,bc} {1.0}
--> (with_elements text)
--> done
SELECT with_elements('BEGIN r.a := array_append(r.a, 100); EXCEPTION WHEN OTHERS THEN r.a[3] := 2; END');
--> NOTICE | 00000 | ("{1.0,NULL,2.0}",{1.0},{1.0},"{""a ""}") {a} {1.0}
--> (with_elements text)
--> done
SELECT change, with_elements(change) FROM unnest(ARRAY['r.a[2] := 100', 'r.d[2] := -1', 'r.d[2] := 100', 'r.p[3] := 1', 'r.c[1] := ''abc''',
  'v[1] := ''abc''', 'd[1] := 0', 'r.a := array_append(r.a, 100)', 'r.d := array_append(r.d, (-1)::small_price)', 'v := array_append(v, ''abc'')']) change;
--> (change text, with_elements text)
--> r.a[2] := 100 | 22003
--> r.d[2] := -1 | 23514
--> r.d[2] := 100 | 22003
--> r.p[3] := 1 | 23514
--> r.c[1] := 'abc' | 22001
--> v[1] := 'abc' | 22001
--> d[1] := 0 | 23514
--> r.a := array_append(r.a, 100) | 22003
--> r.d := array_append(r.d, (-1)::small_price) | 23514
--> v := array_append(v, 'abc') | 22001
CREATE DOMAIN known_price AS numeric NOT NULL;
DO $$ DECLARE r record; BEGIN SELECT '{1}'::known_price[] AS a INTO r; r.a[3] := 3; RAISE NOTICE '%', r; END $$;
--> NOTICE | 00000 | ("{1,NULL,3}")
DO $$ DECLARE r record; BEGIN
  SELECT '{}'::numeric(10, 2)[] AS a, '{}'::numeric(10, 2)[] AS b, '{}'::small_price[] AS d INTO r;
  FOR i IN 1..5000 LOOP r.a[i] := i; r.b := array_append(r.b, i::numeric); r.d[i] := 1; END LOOP;
  RAISE NOTICE '% % %', r.a[5000], r.b[5000], r.d[5000];
END $$;
--> NOTICE | 00000 | 5000.00 5000.00 1.0

-- Checks hold for each assignment of a loop, also when they or what they read change meanwhile.
CREATE DOMAIN above_zero AS int NOT NULL CHECK (VALUE > 0);
CREATE DOMAIN below_setting AS int CHECK (VALUE < current_setting('app.most')::int);
CREATE TYPE gauged AS (a above_zero, b below_setting);
CREATE FUNCTION gauge() RETURNS text LANGUAGE plpgsql AS $$
DECLARE r gauged := (1, NULL); seen text := '';
BEGIN
  FOR i IN 1..8 LOOP
    PERFORM set_config('app.most', (10 - i)::text, true);
    IF i = 6 THEN ALTER DOMAIN above_zero ADD CHECK (VALUE <> 7); END IF;
    BEGIN r.a := nullif(i - 1, 3); EXCEPTION WHEN OTHERS THEN seen := seen || ' a' || SQLSTATE; END;
    BEGIN r.b := i; EXCEPTION WHEN OTHERS THEN seen := seen || ' b' || SQLSTATE; END;
    seen := seen || ' ' || r::text;
  END LOOP;
  RETURN seen;
END $$;
SET app.most = 9;
SELECT gauge();
--> (gauge text)
--> « a23514 (1,1) (1,2) (2,3) a23502 (2,4) b23514 (4,4) b23514 (5,4) b23514 (6,4) a23514 b23514 (6,4)»

-- A field of a record has its domain, which also chooses among functions.
CREATE DOMAIN mail AS varchar(9) CHECK (VALUE LIKE '%@%');
CREATE TABLE members (m mail, more mail[], n int);
CREATE FUNCTION sort_of(mail) RETURNS text RETURN 'mail';
CREATE FUNCTION sort_of(varchar) RETURNS text RETURN 'varchar';
CREATE TABLE sorts (s text);
CREATE FUNCTION note_sort() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO sorts VALUES (sort_of(NEW.m) || ' ' || pg_typeof(NEW.more));
  NEW.m := NEW.m || 'c';
  NEW.more := NEW.more || NEW.m;
  RETURN NEW;
END $$;
CREATE TRIGGER note_sort BEFORE INSERT ON members FOR EACH ROW EXECUTE FUNCTION note_sort();
INSERT INTO members VALUES ('a@b', '{x@y}', 1) RETURNING m::text, more::text;
--> (m text, more text)
--> a@bc | {x@y,a@bc}
SELECT * FROM sorts;
--> (s text)
--> mail mail[]
CREATE FUNCTION sorts_of_fields() RETURNS text LANGUAGE plpgsql AS $$
DECLARE r record; t members;
BEGIN
  SELECT * INTO r FROM members;
  RETURN concat_ws(' ', pg_typeof(r.m), sort_of(r.m), pg_typeof(t.m), pg_typeof(r.more[1]), t);
END $$;
SELECT sorts_of_fields();
--> (sorts_of_fields text)
--> mail mail mail mail
