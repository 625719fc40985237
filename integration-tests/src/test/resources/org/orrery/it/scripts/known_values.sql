-- A value known of one side of a join looks up rows of the other; all joins answer as without it.
CREATE TABLE a (x int, y text, n bigint);
CREATE TABLE b (x int, y varchar, n int);
CREATE TABLE c (x int, z text);
INSERT INTO a VALUES (1, 'one', 1), (2, 'two', 2), (2, 'zwei', 2), (3, 'three', 3), (NULL, 'none', NULL);
--> 5 rows
INSERT INTO b VALUES (1, 'one', 1), (2, 'two', 2), (2, 'deux', 2), (4, 'four', 4), (NULL, 'none', NULL);
--> 5 rows
INSERT INTO c VALUES (2, 'c2'), (3, 'c3'), (4, 'c4'), (NULL, 'c');
--> 4 rows
SELECT * FROM a, b WHERE a.x = 2 AND a.x = b.x ORDER BY a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 2 | two | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | two | 2
SELECT * FROM a, b, c WHERE a.x = 2 AND a.x = b.x AND b.x = c.x ORDER BY a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4, x int4, z text)
--> 2 | two | 2 | 2 | deux | 2 | 2 | c2
--> 2 | two | 2 | 2 | two | 2 | 2 | c2
--> 2 | zwei | 2 | 2 | deux | 2 | 2 | c2
--> 2 | zwei | 2 | 2 | two | 2 | 2 | c2
SELECT * FROM a LEFT JOIN b ON a.x = b.x WHERE a.x = 3;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 3 | three | 3 | NULL | NULL | NULL
SELECT * FROM a LEFT JOIN b ON a.x = b.x AND a.y = b.y WHERE a.x = 2 ORDER BY a.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | NULL | NULL | NULL
SELECT * FROM a LEFT JOIN b ON a.x = b.x WHERE b.x = 2 ORDER BY a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 2 | two | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | two | 2
SELECT * FROM a LEFT JOIN b ON a.x = b.x AND b.x = 2 ORDER BY a.x, a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 1 | one | 1 | NULL | NULL | NULL
--> 2 | two | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | two | 2
--> 3 | three | 3 | NULL | NULL | NULL
--> NULL | none | NULL | NULL | NULL | NULL
SELECT * FROM a LEFT JOIN b ON a.x = b.x AND a.x = 2 ORDER BY a.x, a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 1 | one | 1 | NULL | NULL | NULL
--> 2 | two | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | two | 2
--> 3 | three | 3 | NULL | NULL | NULL
--> NULL | none | NULL | NULL | NULL | NULL
SELECT * FROM a RIGHT JOIN b ON a.x = b.x WHERE b.x = 4;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> NULL | NULL | NULL | 4 | four | 4
SELECT * FROM a RIGHT JOIN b ON a.x = b.x AND a.x = 2 ORDER BY b.x, b.y, a.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> NULL | NULL | NULL | 1 | one | 1
--> 2 | two | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | two | 2
--> NULL | NULL | NULL | 4 | four | 4
--> NULL | NULL | NULL | NULL | none | NULL
SELECT * FROM a FULL JOIN b ON a.x = b.x WHERE a.x = 3 OR b.x = 4 ORDER BY a.x;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 3 | three | 3 | NULL | NULL | NULL
--> NULL | NULL | NULL | 4 | four | 4
SELECT * FROM (SELECT * FROM a WHERE x = 2) a FULL JOIN b ON a.x = b.x ORDER BY a.y, b.x, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 2 | two | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | two | 2
--> NULL | NULL | NULL | 1 | one | 1
--> NULL | NULL | NULL | 4 | four | 4
--> NULL | NULL | NULL | NULL | none | NULL
SELECT * FROM (SELECT * FROM a WHERE x = 2) a FULL JOIN b ON a.x = b.x LEFT JOIN c ON c.x = a.x ORDER BY a.y, b.x, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4, x int4, z text)
--> 2 | two | 2 | 2 | deux | 2 | 2 | c2
--> 2 | two | 2 | 2 | two | 2 | 2 | c2
--> 2 | zwei | 2 | 2 | deux | 2 | 2 | c2
--> 2 | zwei | 2 | 2 | two | 2 | 2 | c2
--> NULL | NULL | NULL | 1 | one | 1 | NULL | NULL
--> NULL | NULL | NULL | 4 | four | 4 | NULL | NULL
--> NULL | NULL | NULL | NULL | none | NULL | NULL | NULL
SELECT * FROM c LEFT JOIN (a LEFT JOIN b ON a.x = b.x) ON c.x = a.x WHERE c.x = 3;
--> (x int4, z text, x int4, y text, n int8, x int4, y varchar, n int4)
--> 3 | c3 | 3 | three | 3 | NULL | NULL | NULL
SELECT * FROM (a LEFT JOIN b ON a.x = b.x) JOIN c ON c.x = b.x WHERE c.x = 2 ORDER BY a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4, x int4, z text)
--> 2 | two | 2 | 2 | deux | 2 | 2 | c2
--> 2 | two | 2 | 2 | two | 2 | 2 | c2
--> 2 | zwei | 2 | 2 | deux | 2 | 2 | c2
--> 2 | zwei | 2 | 2 | two | 2 | 2 | c2
SELECT * FROM (a LEFT JOIN b ON a.x = b.x) LEFT JOIN c ON c.x = b.x WHERE a.x = 3;
--> (x int4, y text, n int8, x int4, y varchar, n int4, x int4, z text)
--> 3 | three | 3 | NULL | NULL | NULL | NULL | NULL
SELECT * FROM a WHERE x = 2 AND EXISTS (SELECT FROM b WHERE b.x = a.x) ORDER BY y;
--> (x int4, y text, n int8)
--> 2 | two | 2
--> 2 | zwei | 2
SELECT * FROM a WHERE x = 3 AND NOT EXISTS (SELECT FROM b WHERE b.x = a.x);
--> (x int4, y text, n int8)
--> 3 | three | 3
SELECT * FROM a WHERE x IN (SELECT x FROM b WHERE b.x = 2) ORDER BY y;
--> (x int4, y text, n int8)
--> 2 | two | 2
--> 2 | zwei | 2
SELECT * FROM a WHERE x = 3 AND x NOT IN (SELECT x FROM b WHERE x IS NOT NULL);
--> (x int4, y text, n int8)
--> 3 | three | 3
SELECT * FROM a, b WHERE a.n = 2 AND a.n = b.n ORDER BY a.y, b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 2 | two | 2 | 2 | deux | 2
--> 2 | two | 2 | 2 | two | 2
--> 2 | zwei | 2 | 2 | deux | 2
--> 2 | zwei | 2 | 2 | two | 2
SELECT * FROM a, b WHERE a.y = 'two' AND a.y = b.y;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
--> 2 | two | 2 | 2 | two | 2
SELECT * FROM a, b WHERE a.x = 2 AND a.x = b.x AND b.x = 1;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
SELECT * FROM a, b WHERE a.x = NULL AND a.x = b.x;
--> (x int4, y text, n int8, x int4, y varchar, n int4)
SELECT * FROM a, (SELECT x, count(*) FROM b GROUP BY x) b WHERE a.x = 2 AND a.x = b.x ORDER BY a.y;
--> (x int4, y text, n int8, x int4, count int8)
--> 2 | two | 2 | 2 | 2
--> 2 | zwei | 2 | 2 | 2
SELECT * FROM a, (SELECT x FROM b UNION ALL SELECT x FROM c) b WHERE a.x = 2 AND a.x = b.x ORDER BY a.y;
--> (x int4, y text, n int8, x int4)
--> 2 | two | 2 | 2
--> 2 | two | 2 | 2
--> 2 | two | 2 | 2
--> 2 | zwei | 2 | 2
--> 2 | zwei | 2 | 2
--> 2 | zwei | 2 | 2
SELECT * FROM a, (SELECT x FROM b ORDER BY x LIMIT 1) b WHERE a.x = 2 AND a.x = b.x;
--> (x int4, y text, n int8, x int4)
SELECT (SELECT count(*) FROM b, c WHERE b.x = a.x AND b.x = c.x) FROM a ORDER BY x, y;
--> (count int8)
--> 0
--> 2
--> 2
--> 0
--> 0
SELECT * FROM a, LATERAL (SELECT b.y FROM b, c WHERE b.x = a.x AND b.x = c.x) b WHERE a.x = 2 ORDER BY a.y, b.y;
--> (x int4, y text, n int8, y varchar)
--> 2 | two | 2 | deux
--> 2 | two | 2 | two
--> 2 | zwei | 2 | deux
--> 2 | zwei | 2 | two
UPDATE a SET y = b.y || c.z FROM b, c WHERE a.x = 4 AND a.x = b.x AND b.x = c.x;
DELETE FROM a USING b WHERE a.x = 1 AND a.x = b.x;
--> 1 row
SELECT * FROM a ORDER BY x, y;
--> (x int4, y text, n int8)
--> 2 | two | 2
--> 2 | zwei | 2
--> 3 | three | 3
--> NULL | none | NULL
-- A regular expression that one string matches is an equality.
CREATE TABLE names (name text PRIMARY KEY);
INSERT INTO names VALUES ('ab'), ('a.b'), ('a$b'), ('abc'), ('AB'), ('a_b'), ('a|b'), ('(ab)'), (''), ('ab' || chr(10));
--> 10 rows
SELECT * FROM names WHERE name ~ '^(ab)$';
--> (name text)
--> ab
SELECT * FROM names WHERE name ~ '^ab$';
--> (name text)
--> ab
SELECT * FROM names WHERE name ~ '^(a.b)$' ORDER BY name;
--> (name text)
--> a$b
--> a.b
--> a_b
--> a|b
SELECT * FROM names WHERE name ~ '^(a\.b)$';
--> (name text)
--> a.b
SELECT * FROM names WHERE name ~ '^a\$b$';
--> (name text)
--> a$b
SELECT * FROM names WHERE name ~ '^(a_b)$';
--> (name text)
--> a_b
SELECT * FROM names WHERE name ~ '^(ab|abc)$' ORDER BY name;
--> (name text)
--> ab
--> abc
SELECT * FROM names WHERE name ~ '^a\wb$';
--> (name text)
--> a_b
SELECT * FROM names WHERE name ~ '^$';
--> (name text)
--> «»
SELECT * FROM names WHERE name ~ '^\(ab\)$';
--> (name text)
--> (ab)
SELECT * FROM names WHERE name ~ '^ab?$' ORDER BY name;
--> (name text)
--> ab
SELECT * FROM names WHERE name ~* '^(ab)$' ORDER BY name;
--> (name text)
--> AB
--> ab
SELECT * FROM names WHERE name !~ '^(ab)$' ORDER BY name;
--> (name text)
--> «»
--> (ab)
--> AB
--> a$b
--> a.b
--> a_b
--> «ab¶»
--> abc
--> a|b
SELECT relname FROM pg_class WHERE relname ~ '^(pg_class)$' COLLATE pg_catalog.default;
--> (relname name)
--> pg_class

-- A range of times goes to the other side only where that loses no padded row.
CREATE TABLE early AS SELECT date '2026-01-01' + g AS day FROM generate_series(0, 3) g;
--> 4 rows
CREATE TABLE late AS SELECT date '2026-01-01' + g AS day FROM generate_series(2, 5) g;
--> 4 rows
SELECT e.day, l.day FROM early e LEFT JOIN late l USING (day) WHERE '2026-01-01' < e.day AND e.day < timestamp '2026-01-03 01:00' ORDER BY 1;
--> (day date, day date)
--> 2026-01-02 | NULL
--> 2026-01-03 | 2026-01-03
SELECT e.day, l.day FROM early e LEFT JOIN late l ON l.day = e.day AND l.day > '2026-01-03' ORDER BY 1;
--> (day date, day date)
--> 2026-01-01 | NULL
--> 2026-01-02 | NULL
--> 2026-01-03 | NULL
--> 2026-01-04 | 2026-01-04
SELECT e.day, l.day FROM (SELECT * FROM early WHERE day > '2026-01-03') e FULL JOIN late l USING (day) ORDER BY 1, 2;
--> (day date, day date)
--> 2026-01-04 | 2026-01-04
--> NULL | 2026-01-03
--> NULL | 2026-01-05
--> NULL | 2026-01-06
