-- Elements and slices are read, and arrays joined, without decoding the other elements.
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE TYPE pair AS (n int, t text);
CREATE DOMAIN numbers AS int[];
CREATE TABLE lists (id int PRIMARY KEY, n int[], t text[], m mood[], p pair[], j jsonb[], d numbers, b bytea);
INSERT INTO lists VALUES
  (1, '{1,2,3}', '{a,"",ccc}', '{low,high}', '{"(1,a)","(2,bb)"}', '{1,"[2]"}', '{7,8}', '\x0102ff'),
  (2, '{1,NULL,3}', '{NULL,b,NULL}', '{NULL,low}', '{NULL,"(,)"}', '{NULL,null,true}', '{}', '\x80'),
  (3, '[-1:2]={5,6,7,8}', '[2:4]={x,yy,z}', '{}', '{}', '{}', NULL, '\x00000007'),
  (4, '{{1,2},{3,4}}', '{{a,b},{NULL,d}}', NULL, NULL, NULL, NULL, NULL);
--> 4 rows
SELECT id, i, n[i], n[i][2], t[i], t[2][i], m[i], p[i], j[i], d[i] FROM lists, unnest('{-1,1,2,3,NULL}'::int[]) i ORDER BY 1, 2;
--> (id int4, i int4, n int4, n int4, t text, t text, m mood, p pair, j jsonb, d int4)
--> 1 | -1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 1 | 1 | 1 | NULL | a | NULL | low | (1,a) | 1 | 7
--> 1 | 2 | 2 | NULL | «» | NULL | high | (2,bb) | [2] | 8
--> 1 | 3 | 3 | NULL | ccc | NULL | NULL | NULL | NULL | NULL
--> 1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 2 | -1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 2 | 1 | 1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 2 | 2 | NULL | NULL | b | NULL | low | (,) | NULL | NULL
--> 2 | 3 | 3 | NULL | NULL | NULL | NULL | NULL | true | NULL
--> 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 3 | -1 | 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 3 | 1 | 7 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 3 | 2 | 8 | NULL | x | NULL | NULL | NULL | NULL | NULL
--> 3 | 3 | NULL | NULL | yy | NULL | NULL | NULL | NULL | NULL
--> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | -1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | 1 | NULL | 2 | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | 2 | NULL | 4 | NULL | d | NULL | NULL | NULL | NULL
--> 4 | 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, i, n[i:2], n[:i], t[i:], t[i:3], m[i:], p[i:2], j[2:i], d[i:] FROM lists, unnest('{-2147483648,2,3,2147483647,NULL}'::int[]) i ORDER BY 1, 2;
--> (id int4, i int4, n _int4, n _int4, t _text, t _text, m _mood, p _pair, j _jsonb, d _int4)
--> 1 | -2147483648 | {1,2} | {} | {a,"",ccc} | {a,"",ccc} | {low,high} | {"(1,a)","(2,bb)"} | {} | {7,8}
--> 1 | 2 | {2} | {1,2} | {"",ccc} | {"",ccc} | {high} | {"(2,bb)"} | {[2]} | {8}
--> 1 | 3 | {} | {1,2,3} | {ccc} | {ccc} | {} | {} | {[2]} | {}
--> 1 | 2147483647 | {} | {1,2,3} | {} | {} | {} | {} | {[2]} | {}
--> 1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 2 | -2147483648 | {1,NULL} | {} | {NULL,b,NULL} | {NULL,b,NULL} | {NULL,low} | {NULL,"(,)"} | {} | {}
--> 2 | 2 | {NULL} | {1,NULL} | {b,NULL} | {b,NULL} | {low} | {"(,)"} | {NULL} | {}
--> 2 | 3 | {} | {1,NULL,3} | {NULL} | {NULL} | {} | {} | {NULL,true} | {}
--> 2 | 2147483647 | {} | {1,NULL,3} | {} | {} | {} | {} | {NULL,true} | {}
--> 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 3 | -2147483648 | {5,6,7,8} | {} | {x,yy,z} | {x,yy} | {} | {} | {} | NULL
--> 3 | 2 | {8} | {5,6,7,8} | {x,yy,z} | {x,yy} | {} | {} | {} | NULL
--> 3 | 3 | {} | {5,6,7,8} | {yy,z} | {yy} | {} | {} | {} | NULL
--> 3 | 2147483647 | {} | {5,6,7,8} | {} | {} | {} | {} | {} | NULL
--> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | -2147483648 | {{1,2},{3,4}} | {} | {{a,b},{NULL,d}} | {{a,b},{NULL,d}} | NULL | NULL | NULL | NULL
--> 4 | 2 | {{3,4}} | {{1,2},{3,4}} | {{NULL,d}} | {{NULL,d}} | NULL | NULL | NULL | NULL
--> 4 | 3 | {} | {{1,2},{3,4}} | {} | {} | NULL | NULL | NULL | NULL
--> 4 | 2147483647 | {} | {{1,2},{3,4}} | {} | {} | NULL | NULL | NULL | NULL
--> 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, n || n, n || '[5:5]={9}'::int[], 0 || n, 'q'::text || t, t || t, 'high'::mood || m, m || m, ROW(0, 'z')::pair || p, j || j,
  array_prepend('{"a": 1}', j), array_prepend(NULL, n) FROM lists WHERE id < 4 ORDER BY 1;
--> (id int4, ?column? _int4, ?column? _int4, ?column? _int4, ?column? _text, ?column? _text, ?column? _mood, ?column? _mood, ?column? _pair, ?column? _jsonb, array_prepend _jsonb, array_prepend _int4)
--> 1 | {1,2,3,1,2,3} | {1,2,3,9} | {0,1,2,3} | {q,a,"",ccc} | {a,"",ccc,a,"",ccc} | {high,low,high} | {low,high,low,high} | {"(0,z)","(1,a)","(2,bb)"} | {1,[2],1,[2]} | {"{\"a\": 1}",1,[2]} | {NULL,1,2,3}
--> 2 | {1,NULL,3,1,NULL,3} | {1,NULL,3,9} | {0,1,NULL,3} | {q,NULL,b,NULL} | {NULL,b,NULL,NULL,b,NULL} | {high,NULL,low} | {NULL,low,NULL,low} | {"(0,z)",NULL,"(,)"} | {NULL,NULL,true,NULL,NULL,true} | {"{\"a\": 1}",NULL,NULL,true} | {NULL,1,NULL,3}
--> 3 | [-1:6]={5,6,7,8,5,6,7,8} | [-1:3]={5,6,7,8,9} | [-1:3]={0,5,6,7,8} | [2:5]={q,x,yy,z} | [2:7]={x,yy,z,x,yy,z} | {high} | {} | {"(0,z)"} | {} | {"{\"a\": 1}"} | [-1:3]={NULL,5,6,7,8}
SELECT id, n[3:3] = '{3}', n[1:1] || n[3:3] = '{1,3}' FROM lists ORDER BY 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | t | t
--> 2 | t | t
--> 3 | f | f
--> 4 | f | f
SELECT id, get_byte(b, 0), get_bit(b, 7), substr(b, 2), substr(b, -1, 4), substr(b, 9, 1) FROM lists ORDER BY 1;
--> (id int4, get_byte int4, get_bit int4, substr bytea, substr bytea, substr bytea)
--> 1 | 1 | 0 | \x02ff | \x0102 | \x
--> 2 | 128 | 1 | \x | \x80 | \x
--> 3 | 0 | 0 | \x000007 | \x0000 | \x
--> 4 | NULL | NULL | NULL | NULL | NULL
SELECT get_byte(b, 1) FROM lists WHERE id = 2;
--> ERROR | 2202E | index 1 out of valid range, 0..0

-- A cursor keeps the values that it was opened with; a statement sees the latest.
CREATE FUNCTION seen() RETURNS text LANGUAGE plpgsql AS $$
DECLARE a text[] := '{a,b}'; e int[]; r lists; c refcursor; x text; y text := '';
BEGIN
  OPEN c FOR SELECT a[id] FROM lists ORDER BY id;
  a[1] := 'c';
  FETCH c INTO x;
  FOR y IN SELECT a[id] FROM lists WHERE id < 3 ORDER BY id LOOP
    a[2] := 'd';
    x := x || y;
    EXIT WHEN y = 'z';
  END LOOP;
  SELECT * INTO r FROM lists WHERE id = 3;
  r.t[3] := 'w';
  SELECT string_agg(concat(a[id], e[id], r.t[id], '-'), '' ORDER BY id) || a::text INTO y FROM lists;
  RETURN x || y;
END $$;
SELECT seen();
--> (seen text)
--> acbc-dx-w-z-{c,d}

-- Loops do not take a long array apart at each step.
CREATE TABLE sink (t text);
SET statement_timeout = '20s';
DO $$
DECLARE t text[] := ARRAY(SELECT g::text FROM generate_series(1, 300000) g);
  n int[] := ARRAY(SELECT generate_series(1, 300000));
BEGIN
  FOR i IN 297001..300000 LOOP
    t[i] := 'x' || i;
    INSERT INTO sink VALUES (t[i] || cardinality(n[i - 1:i]));
  END LOOP;
END $$;
SELECT count(*), min(t), max(t) FROM sink;
--> (count int8, min text, max text)
--> 3000 | x2970012 | x3000002
