-- Loops that append to a text or an array: the variable has its new value for everything that reads it.
CREATE FUNCTION md(t text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT md5(t)';
DO $$
DECLARE
  s text := repeat('x', 300);
  t text;
  u text := s;
  a int[] := array(SELECT generate_series(1, 100));
  b int[] := a;
  n text[] := array(SELECT 'name ' || i FROM generate_series(1, 50) i);
  m int[] := ARRAY[[1, 2], [3, 4]];
  z int[] := array_fill(7, ARRAY[100], ARRAY[-5]);
  v varchar(310) := s;
BEGIN
  FOR i IN 1..500 LOOP
    s := s || i;
    s := s || 'é' || right(s, 2);
    IF i % 100 = 0 THEN
      t := s;
      s := s || t;
      RAISE NOTICE '% % %', i, length(s), md(s);
    END IF;
    a := a || i;
    a := array_append(a, a[cardinality(a)] + 1);
    a := a || NULL;
    n := n || upper('w' || i);
    n := array_append(n, NULL);
    z := z || i;
  END LOOP;
  RAISE NOTICE 'others keep theirs: % %', length(u), cardinality(b);
  RAISE NOTICE '% % % %', cardinality(a), a[101:110], array_position(a, NULL), md(a::text);
  RAISE NOTICE '% % %', cardinality(n), n[51:55], md(n::text);
  RAISE NOTICE '% % % %', array_lower(z, 1), array_upper(z, 1), z[94:97], z = z || ARRAY[]::int[];
  s := s || NULL;
  RAISE NOTICE '%', s IS NULL;
  s := s || 'a';
  RAISE NOTICE '%', s IS NULL;
  a := NULL;
  a := a || 1;
  a := a || 2;
  RAISE NOTICE '%', a;
  BEGIN
    m := m || 5;
  EXCEPTION WHEN OTHERS THEN
    RAISE NOTICE '% %', SQLSTATE, SQLERRM;
  END;
  v := v || 'abcdefghij';
  BEGIN
    v := v || 'k';
  EXCEPTION WHEN OTHERS THEN
    RAISE NOTICE '% %', SQLSTATE, SQLERRM;
  END;
  RAISE NOTICE '%', length(v);
END $$;
--> NOTICE | 00000 | 100 1584 3bfc65101e91521c586b358275dc937f
--> NOTICE | 00000 | 200 4368 694fac7bc6cf3e8804edbffa50b2f864
--> NOTICE | 00000 | 300 9936 d4ccd88a8463a9500f76f14d73c4abac
--> NOTICE | 00000 | 400 21072 800ce13853bc7b5d63b9aaf8fc87f486
--> NOTICE | 00000 | 500 43344 ef3eadd99c20c2ac4a7be66596978360
--> NOTICE | 00000 | others keep theirs: 300 100
--> NOTICE | 00000 | 1100 {1,2,2,3,3,4,4,5,5,6} <NULL> 5bb131660ac9522e9a5a98e3f262f4f2
--> NOTICE | 00000 | 1050 {W1,NULL,W2,NULL,W3} 2d8dc15fa72ade4f99361d9ffaf1ebc4
--> NOTICE | 00000 | -5 594 {7,1,2,3} t
--> NOTICE | 00000 | t
--> NOTICE | 00000 | t
--> NOTICE | 00000 | {1,2}
--> NOTICE | 00000 | 22000 argument must be empty or one-dimensional array
--> NOTICE | 00000 | 22001 value too long for type character varying(310)
--> NOTICE | 00000 | 310

CREATE FUNCTION built(count int) RETURNS text[] LANGUAGE plpgsql AS $$
DECLARE
  all_rows text[] := '{}';
  each record;
BEGIN
  FOR each IN SELECT i, i * 1.5 AS half FROM generate_series(1, count) i LOOP
    all_rows := all_rows || format('%s:%s', each.i, each.half);
    IF each.i = 70 THEN
      BEGIN
        all_rows := all_rows || 'kept'::text;
        PERFORM 1 / 0;
      EXCEPTION WHEN division_by_zero THEN
        all_rows := all_rows || 'handled'::text;
      END;
    END IF;
  END LOOP;
  RETURN all_rows;
END $$;
SELECT cardinality(built(200)), (built(200))[69:74], md5(built(200)::text);
--> (cardinality int4, built _text, md5 text)
--> 202 | {69:103.5,70:105.0,kept,handled,71:106.5,72:108.0} | 880c891d9d305fd6369a153acb829859
-- An error of what is appended names the assignment.
DO $$
DECLARE s text := repeat('x', 300);
BEGIN
  s := s || (1 / (length(s) - 300))::text;
END $$;
--> ERROR | 22012 | division by zero
--> context: PL/pgSQL function inline_code_block line 4 at assignment
-- Fields of rows change in place, and copies of the row keep what they had.
CREATE TYPE cart AS (n int, a int[], t text);
CREATE FUNCTION filled(count int) RETURNS SETOF cart LANGUAGE plpgsql AS $$
DECLARE r cart; earlier cart;
BEGIN
  FOR i IN 1..count LOOP
    r.a[i] := coalesce(r.a[i - 1], 0) + i;
    r.n := cardinality(r.a);
    r.t := coalesce(r.t, repeat('-', 300));
    r.t := r.t || i;
    IF i = 2 THEN earlier := r; RETURN NEXT r; END IF;
  END LOOP;
  r.a := r.a || 7;
  r.a[1] := NULL;
  RETURN NEXT r;
  RETURN NEXT earlier;
  r := earlier;
  r.a[0] := -1;
  RETURN NEXT r;
  RETURN NEXT earlier;
END $$;
SELECT n, a, right(t, 8) FROM filled(5);
--> (n int4, a _int4, right text)
--> 2 | {1,3} | ------12
--> 5 | {NULL,3,6,10,15,7} | ---12345
--> 2 | {1,3} | ------12
--> 2 | [0:2]={-1,1,3} | ------12
--> 2 | {1,3} | ------12
CREATE FUNCTION filled_out(OUT r cart) RETURNS SETOF cart LANGUAGE plpgsql AS $$
DECLARE s record;
BEGIN
  SELECT 1 AS n, ARRAY[1, 2] AS a, 'x' AS t INTO s;
  s.a[3] := 3;
  s.a[1:2] := ARRAY[8, 9];
  r := s;
  r.a[4] := 4;
  RETURN NEXT;
  SELECT 2 AS n, ARRAY['p'] AS a INTO s;
  s.a[2] := 'q';
  r.t := s.a::text;
  RETURN NEXT;
END $$;
SELECT * FROM filled_out();
--> (n int4, a _int4, t text)
--> 1 | {8,9,3,4} | x
--> 1 | {8,9,3,4} | {p,q}
CREATE TABLE carts (n int, a int[]);
CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  new.a[1] := old.a[1] + 10;
  new.a := new.a || old.a[1];
  RETURN new;
END $$;
CREATE TRIGGER mark BEFORE UPDATE ON carts FOR EACH ROW EXECUTE FUNCTION mark();
INSERT INTO carts VALUES (1, '{1,2}'), (2, NULL), (3, '{5}');
--> 3 rows
UPDATE carts SET n = n;
--> 3 rows
SELECT * FROM carts ORDER BY n;
--> (n int4, a _int4)
--> 1 | {11,2,1}
--> 2 | {NULL,NULL}
--> 3 | {15,5}
-- Concatenation of every two sorts of jsonb, with keys whose escapes hide their order.
WITH v(n, j) AS (SELECT n, j FROM unnest(ARRAY['[]', '{}', '1.50', '"a, b"', 'null', '[1, [2]]', '[{"a": 1}]',
  '{"a": 1, "c": [], "bb": {"x": 1}}', '{"b": 2, "c": 3, "zzz": null}', '{"": 0, "\n": 1, "\"a": 2, "é": 3, "ab": 4}',
  '{"\t": 1, "\n": 5, "\\": 6, "A": 7}']::jsonb[]) WITH ORDINALITY u(j, n))
SELECT (a.j || b.j)::text FROM v a, v b ORDER BY a.n, b.n;
--> (text text)
--> []
--> [{}]
--> [1.50]
--> ["a, b"]
--> [null]
--> [1, [2]]
--> [{"a": 1}]
--> [{"a": 1, "c": [], "bb": {"x": 1}}]
--> [{"b": 2, "c": 3, "zzz": null}]
--> [{"": 0, "\n": 1, "\"a": 2, "ab": 4, "é": 3}]
--> … 121 rows in all, checksum d586647a

-- Arrays that grow at both ends, by elements and by arrays.
CREATE TYPE growing_pair AS (n int, names varchar(3)[]);
DO $$
DECLARE
  a int[] := array_fill(7, ARRAY[100], ARRAY[-5]);
  b int[] := a;
  c int[] := a;
  high int[] := array_fill(7, ARRAY[100], ARRAY[2147483546]);
  n numeric(4, 1)[] := '{}';
  p growing_pair := (0, array_fill('abc'::text, ARRAY[50]));
  ps growing_pair[] := '{}';
  js jsonb[] := '{}';
BEGIN
  FOR i IN 1..200 LOOP
    a := -i || a;
    a := a || ARRAY[i, i];
    a := a || NULL::int[];
    a := a || '{}'::int[];
    a := a || '[5:5]={0}'::int[];
    c := c[-5] + i || c;
    c := c || c[-5:-4];
    n := i / 7.0 || n;
    n := n || ARRAY[i / 3.0];
    p.names := i::varchar || p.names;
    ps := (i, NULL)::growing_pair || ps;
    js := js || to_jsonb(i);
    IF i % 70 = 0 THEN
      b := a;
      a := array_prepend(NULL, a);
    END IF;
  END LOOP;
  RAISE NOTICE '% % % %', array_dims(a), md(a::text), array_dims(b), md(b::text);
  RAISE NOTICE '% %', a = a::text::int[], array_position(a, NULL);
  RAISE NOTICE '% % % % %', md(c::text), md(n::text), md(p::text), md(ps::text), md(js::text);
  b := b || b;
  RAISE NOTICE '% %', array_dims(b), md(b::text);
  BEGIN
    a := 1 || a;
    a := a || ARRAY[[1, 2], [3, 4]];
  EXCEPTION WHEN OTHERS THEN
    RAISE NOTICE '% % %', SQLSTATE, SQLERRM, a[-5:-4];
  END;
  BEGIN
    p.names := p.names || ARRAY['long']::varchar[];
  EXCEPTION WHEN OTHERS THEN
    RAISE NOTICE '% % %', SQLSTATE, SQLERRM, cardinality(p.names);
  END;
  BEGIN
    high := high || 1;
    high := high || 2;
  EXCEPTION WHEN OTHERS THEN
    RAISE NOTICE '% %', SQLSTATE, array_dims(high);
  END;
  n := array_fill(1, ARRAY[100]);
  n := n || ARRAY[2.0];
  n := n || NULL::numeric;
  RAISE NOTICE '%', n[100:];
END $$;
--> NOTICE | 00000 | [-5:896] 5c89a3c3999c9502912760a6f37c45f3 [-5:655] b9a4158bd89557a7df393a6c3c5c511c
--> NOTICE | 00000 | t 55
--> NOTICE | 00000 | 772b1ffb031d8c36450daa193d8d5e9b 164a6ca2cb6a08335193566b059c828c ce06a1e9e42e2644667d5a1f3e6c122d b956db58c43183b36367af4d1c50edb2 83bc059ff73a7775f71b92d9f27ce318
--> NOTICE | 00000 | [-5:1316] ba075687a445d0043c4641fe5c37a5c6
--> NOTICE | 00000 | 2202E cannot concatenate incompatible arrays {1,-200}
--> NOTICE | 00000 | 22001 value too long for type character varying(3) 250
--> NOTICE | 00000 | 54000 [2147483546:2147483646]
--> NOTICE | 00000 | {1.0,2.0,NULL}
