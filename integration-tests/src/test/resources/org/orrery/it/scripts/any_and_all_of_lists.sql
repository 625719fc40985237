-- Whoever asks for a list of values gets the same rows whether the list comes as an array, a parameter or a subquery.
CREATE TABLE items (id int PRIMARY KEY, code text, kind int2, size int8, weight float8, price numeric(10,2), tag uuid, short char(5), at timestamptz, day date);
INSERT INTO items SELECT g, 'T' || g, g % 5, g * 1000, g / 4.0, g / 4.0, md5(g::text)::uuid, 'c' || g % 10, timestamptz '2026-01-01 00:00Z' + g * interval '1 hour', date '2026-01-01' + g FROM generate_series(1, 3000) g;
--> 3000 rows
INSERT INTO items VALUES (0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL), (-1, '', 0, 0, 'NaN', 'NaN', NULL, '', 'infinity', '-infinity'), (-2, 'x', NULL, NULL, '-0', '0.00', NULL, 'c1   ', NULL, NULL);
--> 3 rows
CREATE INDEX ON items (code);
-- Each type, each way to write the list.
SELECT id FROM items WHERE id = ANY ('{3,1,2,2,9999}') ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 3
SELECT id FROM items WHERE id = ANY ('{3,NULL,2}'::int8[]) ORDER BY id;
--> (id int4)
--> 2
--> 3
SELECT id FROM items WHERE kind = ANY ('{3,77}'::int[]) AND id < 20 ORDER BY id;
--> (id int4)
--> 3
--> 8
--> 13
--> 18
SELECT id FROM items WHERE code = ANY (ARRAY['T7', 'T3000', 'none', NULL]) ORDER BY id;
--> (id int4)
--> 7
--> 3000
SELECT id FROM items WHERE weight = ANY ('{0,NaN,0.25}') ORDER BY id;
--> (id int4)
--> -2
--> -1
--> 1
SELECT id FROM items WHERE weight = ANY ('{0.5,0.1}'::float4[]) ORDER BY id;
--> (id int4)
--> 2
SELECT id FROM items WHERE price = ANY ('{0,0.250,NaN}') ORDER BY id;
--> (id int4)
--> -2
--> -1
--> 1
SELECT id FROM items WHERE price = ANY ('{1,2}'::int[]) ORDER BY id;
--> (id int4)
--> 4
--> 8
SELECT id FROM items WHERE tag = ANY (ARRAY[md5('5')::uuid, md5('x')::uuid]) ORDER BY id;
--> (id int4)
--> 5
SELECT id FROM items WHERE short = ANY ('{c1,"c2  "}'::bpchar[]) AND id < 20 ORDER BY id;
--> (id int4)
--> -2
--> 1
--> 2
--> 11
--> 12
SELECT id FROM items WHERE at = ANY ('{2026-01-01 01:00Z,infinity}') ORDER BY id;
--> (id int4)
--> -1
--> 1
SELECT id FROM items WHERE day = ANY ('{2026-01-02,-infinity}') ORDER BY id;
--> (id int4)
--> -1
--> 1
SELECT id FROM items WHERE day = ANY ('{2026-01-02 00:00,2026-01-03 01:00}'::timestamp[]) ORDER BY id;
--> (id int4)
--> 1
SELECT id FROM items WHERE id = ANY (ARRAY(SELECT id * 2 FROM items WHERE id BETWEEN 1 AND 3)) ORDER BY id;
--> (id int4)
--> 2
--> 4
--> 6
-- NULL is in the list, in the row, or the list itself is NULL or empty.
SELECT id, id = ANY ('{1,NULL}') AS a, id <> ALL ('{1,NULL}') AS b, kind = ANY ('{}') AS c, kind <> ALL ('{}') AS d, kind = ANY (NULL::int[]) AS e, kind <> ALL (NULL::int[]) AS f, kind = ANY ('{NULL}') AS g FROM items WHERE id IN (0, 1, 2) ORDER BY id;
--> (id int4, a bool, b bool, c bool, d bool, e bool, f bool, g bool)
--> 0 | NULL | NULL | f | t | NULL | NULL | NULL
--> 1 | t | f | f | t | NULL | NULL | NULL
--> 2 | NULL | NULL | f | t | NULL | NULL | NULL
SELECT id, kind <> ANY ('{1,NULL}') AS a, kind = ALL ('{1,1}') AS b, kind = ALL ('{1,NULL}') AS c, kind < ALL ('{3,4}') AS d, kind < ANY ('{NULL,2}') AS e, kind >= ALL ('{}') AS f FROM items WHERE id BETWEEN 0 AND 5 ORDER BY id;
--> (id int4, a bool, b bool, c bool, d bool, e bool, f bool)
--> 0 | NULL | NULL | NULL | NULL | NULL | t
--> 1 | NULL | t | NULL | t | t | t
--> 2 | t | f | f | t | NULL | t
--> 3 | t | f | f | f | NULL | t
--> 4 | t | f | f | f | NULL | t
--> 5 | t | f | f | t | t | t
SELECT count(*) FROM items WHERE id <> ALL ('{1,2,3}');
--> (count int8)
--> 3000
SELECT count(*) FROM items WHERE id <> ALL ('{1,2,NULL}');
--> (count int8)
--> 0
SELECT count(*) FROM items WHERE NOT (id = ANY ('{1,2,3}'));
--> (count int8)
--> 3000
SELECT count(*) FROM items WHERE kind <> ALL ('{}');
--> (count int8)
--> 3003
-- Patterns and orders.
SELECT id FROM items WHERE code LIKE ANY ('{T1_,T2999%,%x%}') ORDER BY id;
--> (id int4)
--> -2
--> 10
--> 11
--> 12
--> 13
--> 14
--> 15
--> 16
--> 17
--> 18
--> 19
--> 2999
SELECT count(*) FROM items WHERE code NOT LIKE ALL ('{%1%,%2%,NULL}');
--> (count int8)
--> 0
SELECT count(*) FROM items WHERE code NOT LIKE ALL (ARRAY['%1%', '%2%', NULL]);
--> (count int8)
--> 0
SELECT count(*) FROM items WHERE code ILIKE ALL ('{t%,%9}');
--> (count int8)
--> 300
SELECT count(*) FROM items WHERE code ~ ANY (ARRAY['^T[12]$', '9{3}']);
--> (count int8)
--> 5
SELECT count(*) FROM items WHERE id > ANY ('{2990,2995}');
--> (count int8)
--> 10
SELECT count(*) FROM items WHERE code LIKE ANY ('{T%,a\\}');
--> (count int8)
--> 3000
-- Prepared, with other lists each time.
PREPARE by_ids (int[]) AS SELECT count(*), min(id), max(id) FROM items WHERE id = ANY ($1);
EXECUTE by_ids ('{1,2,3}');
--> (count int8, min int4, max int4)
--> 3 | 1 | 3
EXECUTE by_ids ('{}');
--> (count int8, min int4, max int4)
--> 0 | NULL | NULL
EXECUTE by_ids (NULL);
--> (count int8, min int4, max int4)
--> 0 | NULL | NULL
EXECUTE by_ids ('{NULL}');
--> (count int8, min int4, max int4)
--> 0 | NULL | NULL
EXECUTE by_ids ('{{1,2},{3,4}}');
--> (count int8, min int4, max int4)
--> 4 | 1 | 4
PREPARE without (text[], int) AS SELECT count(*) FROM items WHERE code <> ALL ($1) AND id <> ALL (ARRAY[$2, 5]);
EXECUTE without ('{T1,T2}', 3);
--> (count int8)
--> 2998
EXECUTE without ('{T1,NULL}', 3);
--> (count int8)
--> 0
EXECUTE without ('{}', NULL);
--> (count int8)
--> 0
PREPARE three (int, int) AS SELECT id FROM items WHERE id IN ($1, $2, 7) ORDER BY id;
EXECUTE three (1, 2);
--> (id int4)
--> 1
--> 2
--> 7
EXECUTE three (NULL, 3);
--> (id int4)
--> 3
--> 7
-- The list is another one for each row around.
SELECT l.n, (SELECT count(*) FROM items WHERE id = ANY (l.ids)) AS found, (SELECT count(*) FROM items WHERE kind <> ALL (l.ids)) AS other
FROM (VALUES (1, '{1,2}'::int[]), (2, '{3}'), (3, NULL), (4, '{}'), (5, '{1,2}'), (6, '{NULL,1}')) l (n, ids) ORDER BY n;
--> (n int4, found int8, other int8)
--> 1 | 2 | 1801
--> 2 | 1 | 2401
--> 3 | 0 | 0
--> 4 | 0 | 3003
--> 5 | 2 | 1801
--> 6 | 1 | 0
SELECT i.id, l.n FROM items i JOIN (VALUES (1, '{1,2}'::int[]), (2, '{2,3}')) l (n, ids) ON i.id = ANY (l.ids) ORDER BY 1, 2;
--> (id int4, n int4)
--> 1 | 1
--> 2 | 1
--> 2 | 2
--> 3 | 2
SELECT id, id = ANY (ARRAY[kind, 3]) AS a, id <> ALL (ARRAY[kind, size]) AS b FROM items WHERE id BETWEEN 0 AND 6 ORDER BY id;
--> (id int4, a bool, b bool)
--> 0 | NULL | NULL
--> 1 | t | f
--> 2 | t | f
--> 3 | t | f
--> 4 | t | f
--> 5 | f | t
--> 6 | f | t
-- An operator of a user whose function is named like one of the server's.
CREATE FUNCTION near_eq(int, int) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT abs($1 - $2) <= 1';
CREATE OPERATOR ~~~ (FUNCTION = near_eq, LEFTARG = int, RIGHTARG = int);
SELECT id FROM items WHERE id ~~~ ANY ('{10,20}') ORDER BY id;
--> (id int4)
--> 9
--> 10
--> 11
--> 19
--> 20
--> 21
SELECT count(*) FROM items WHERE id ~~~ ANY (SELECT 10);
--> (count int8)
--> 3
CREATE FUNCTION unknown_if_odd(int, int) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT CASE WHEN $1 % 2 = 0 THEN $1 = $2 END';
CREATE OPERATOR ~~= (FUNCTION = unknown_if_odd, LEFTARG = int, RIGHTARG = int);
SELECT id, id ~~= ANY ('{2,4}') AS a, id ~~= ALL ('{2}') AS b FROM items WHERE id BETWEEN 1 AND 4 ORDER BY id;
--> (id int4, a bool, b bool)
--> 1 | NULL | NULL
--> 2 | t | t
--> 3 | NULL | NULL
--> 4 | t | f
-- Changes by lists.
UPDATE items SET kind = 100 WHERE id = ANY ('{1,2,2,NULL}') RETURNING id, kind;
--> (id int4, kind int2)
--> 1 | 100
--> 2 | 100
DELETE FROM items WHERE code = ANY ('{T5,T6}') RETURNING id;
--> (id int4)
--> 5
--> 6
DELETE FROM items WHERE id <> ALL ('{1,2,3,0}');
--> 2997 rows
SELECT id, kind FROM items ORDER BY id;
--> (id int4, kind int2)
--> 0 | NULL
--> 1 | 100
--> 2 | 100
--> 3 | 3

-- An array of a row's own columns is compared element by element.
CREATE TABLE sides AS SELECT a, b, c, 'w' || a AS s, ('w' || b)::varchar AS t
  FROM (VALUES (1), (2), (NULL)) x (a), (VALUES (1::bigint), (2), (NULL)) y (b), (VALUES (2), (NULL)) z (c);
--> 18 rows
SELECT a, b, c, a = ANY (ARRAY[b, c]), a <> ALL (ARRAY[b, c, 3]), a >= ALL (ARRAY[b, c]), 2 > ANY (ARRAY[a, b + c]),
  'w2' = ANY (ARRAY[s, t]), s LIKE ANY (ARRAY[t, '%' || c]) FROM sides ORDER BY 1, 2, 3;
--> (a int4, b int8, c int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | 1 | 2 | t | f | f | t | f | t
--> 1 | 1 | NULL | t | f | NULL | t | f | t
--> 1 | 2 | 2 | f | t | f | t | t | f
--> 1 | 2 | NULL | NULL | NULL | f | t | t | NULL
--> 1 | NULL | 2 | NULL | NULL | f | t | NULL | NULL
--> 1 | NULL | NULL | NULL | NULL | NULL | t | NULL | NULL
--> 2 | 1 | 2 | t | f | t | f | t | t
--> 2 | 1 | NULL | NULL | NULL | NULL | NULL | t | NULL
--> 2 | 2 | 2 | t | f | t | f | t | t
--> 2 | 2 | NULL | t | f | NULL | NULL | t | t
--> 2 | NULL | 2 | t | f | NULL | NULL | t | t
--> 2 | NULL | NULL | NULL | NULL | NULL | NULL | t | NULL
--> NULL | 1 | 2 | NULL | NULL | NULL | NULL | NULL | NULL
--> NULL | 1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> NULL | 2 | 2 | NULL | NULL | NULL | NULL | t | NULL
--> NULL | 2 | NULL | NULL | NULL | NULL | NULL | t | NULL
--> NULL | NULL | 2 | NULL | NULL | NULL | NULL | NULL | NULL
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
