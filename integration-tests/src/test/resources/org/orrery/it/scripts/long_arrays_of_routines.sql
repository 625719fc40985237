-- Aggregates whose state only grows.
CREATE AGGREGATE collected(anycompatible) (sfunc = array_append, stype = anycompatiblearray);
CREATE AGGREGATE joined(int[]) (sfunc = array_cat, stype = int[], initcond = '[0:1]={7,8}');
CREATE FUNCTION middle(float8[]) RETURNS float8 IMMUTABLE LANGUAGE sql
  AS 'SELECT x FROM unnest($1) x ORDER BY 1 OFFSET cardinality($1) / 2 LIMIT 1';
CREATE AGGREGATE median(float8) (sfunc = array_append, stype = float8[], finalfunc = middle, initcond = '{}');
SELECT median(g * 7 % 100003) FROM generate_series(1, 100000) g;
--> (median float8)
--> 50001
SELECT g % 3, collected(nullif(g, 400) ORDER BY g) = array_agg(nullif(g, 400) ORDER BY g),
  md5(collected('n' || g ORDER BY g)::text) FROM generate_series(1, 900) g GROUP BY 1 ORDER BY 1;
--> (?column? int4, ?column? bool, md5 text)
--> 0 | t | 0901a5bf0442328b381a3b5f132e2745
--> 1 | t | 6d2afc56f01cc3129fb209623ae495ba
--> 2 | t | bbd1de78b6b3703ac67b9973de9133af
SELECT sum(cardinality(a) + a[g]) FROM (SELECT g, collected(g) OVER (ORDER BY g) AS a FROM generate_series(1, 300) g) x;
--> (sum int8)
--> 90300
SELECT array_dims(a), a[0], a[200], md5(a::text) FROM (SELECT joined(CASE g % 4 WHEN 0 THEN NULL WHEN 1 THEN '{}'
  ELSE ARRAY[g, nullif(g, 150)] END ORDER BY g) AS a FROM generate_series(1, 300) g) x;
--> (array_dims text, a int4, a int4, md5 text)
--> [0:301] | 7 | 199 | 88fb11fae2202298bc6ae8f71a500d50
SELECT joined(CASE WHEN g < 200 THEN ARRAY[g] ELSE ARRAY[[g]] END ORDER BY g) FROM generate_series(1, 200) g;
--> ERROR | 2202E | cannot concatenate incompatible arrays
--> detail: Arrays with differing dimensions are not compatible for concatenation.

-- Calls that touch a few elements of a long argument, and leave the caller's array alone.
CREATE FUNCTION tally(counts int[], place int) RETURNS int[] IMMUTABLE LANGUAGE plpgsql AS $$
BEGIN
  counts := coalesce(counts, array_fill(0, ARRAY[500], ARRAY[-3]));
  counts[place] := coalesce(counts[place], 0) + 1;
  RETURN counts;
END $$;
CREATE AGGREGATE tallied(int) (sfunc = tally, stype = int[]);
SELECT array_dims(a), md5(a::text) FROM (SELECT tallied(g * 7 % 520 - 9 ORDER BY g) AS a FROM generate_series(1, 2000) g) x;
--> (array_dims text, md5 text)
--> [-9:510] | 04173c4a8508ab74f449efeaae5dbb91
CREATE FUNCTION touched(a anyarray, steps int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  before a%TYPE := a;
BEGIN
  FOR i IN 1..steps LOOP
    a[i * 37 % 310] := a[i * 11 % 305];
  END LOOP;
  RETURN md5(concat(a, a[300], a[1][1], array_dims(a), before));
END $$;
SELECT steps, touched(numbers, steps), touched(texts, steps), touched(gaps, steps)
FROM (SELECT array_agg(g / 4.0::float8) AS numbers, array_agg(repeat('x', g % 9)) AS texts, array_agg(nullif(g % 20, 2)) AS gaps
  FROM generate_series(1, 300) g) x, unnest(ARRAY[0, 1, 3, 9, 200]) steps ORDER BY 1;
--> (steps int4, touched text, touched text, touched text)
--> 0 | 34d7672e0924a23aa6c1a3c24c131fa1 | 67b5bc5655ff27b8e1f25b8042b97ff3 | 311a8eb8b70a0567121609e5115ed74a
--> 1 | 5b31e2d871461456b31de03491906735 | d1c7845e5ff9cf9a3599e014bef8a71e | 83fd92df5dcd65e25bce7116c6475744
--> 3 | 579599d8a88dbd1643127d1e7ba90611 | f634d40ca9221e3a42176ee3a51fcf84 | 9b121dfa473d83474860644c738f9b06
--> 9 | 7f02b7e8f86ffff36df2a88b479fae4e | ba8f272e07a8551370072e0dd8daabc8 | 797222fb3b2e0232712c25708e1c4301
--> 200 | 1e43679b813f8c618a93e4f0baaa88bd | 0e780f6baa3be874cbd768ffc2d7a742 | 04d5a754f268304fdc3ecde314a1aeb1
CREATE FUNCTION crossed(m int[]) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  m[2][3] := m[20][19] + 1;
  RETURN concat_ws(' ', m[2][3], m[3][2], m[21][1], m[2]);
END $$;
SELECT crossed(array_fill(4, ARRAY[20, 20]));
--> (crossed text)
--> 5 4

-- Fields of elements.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TYPE reading AS (n positive, notes text[]);
CREATE DOMAIN noted AS reading CHECK ((VALUE).n < 9);
CREATE FUNCTION fields(size int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  a reading[];
BEGIN
  FOR i IN 1..size LOOP
    a[i].n := i;
  END LOOP;
  FOR i IN 1..size LOOP
    a[i].notes[2] := (a[size + 1 - i]).n;
  END LOOP;
  BEGIN
    a[1].n := -1;
  EXCEPTION WHEN check_violation THEN
    a[0].notes := '{refused}';
  END;
  RETURN a[0:2];
END $$;
SELECT fields(20000);
--> (fields text)
--> {"(,{refused})","(1,[2:2]={20000})","(2,[2:2]={19999})"}
DO $$ DECLARE a noted[] := ARRAY[ROW(1, NULL)]; BEGIN a[1].n := 8; RAISE NOTICE '%', a; a[1].n := 9; END $$;
--> NOTICE | 00000 | {"(8,)"}
--> ERROR | 23514 | value for domain noted violates check constraint "noted_check"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
--> schema: long_arrays_of_routines
--> type: noted
--> constraint: noted_check
