-- Tables that are joined to a lateral function's rows are joined once for all outer rows.
CREATE TABLE posts (id int PRIMARY KEY, tags int[], lang text);
CREATE TABLE tags (id int PRIMARY KEY, name text, lang text, up int);
INSERT INTO posts VALUES (1, '{1,2,2,NULL,9}', 'en'), (2, '{}', 'en'), (3, NULL, 'de'), (4, '{3,1}', 'de'), (5, '{0}', NULL);
--> 5 rows
INSERT INTO tags VALUES (1, 'one', 'en', NULL), (2, 'two', 'de', 1), (3, 'three', 'de', 2);
--> 3 rows
SELECT p.id, u.*, t.name FROM posts p, unnest(p.tags) WITH ORDINALITY u(tag, n) LEFT JOIN tags t ON t.id = u.tag ORDER BY 1, 3;
--> (id int4, tag int4, n int8, name text)
--> 1 | 1 | 1 | one
--> 1 | 2 | 2 | two
--> 1 | 2 | 3 | two
--> 1 | NULL | 4 | NULL
--> 1 | 9 | 5 | NULL
--> 4 | 3 | 1 | three
--> 4 | 1 | 2 | one
--> 5 | 0 | 1 | NULL
SELECT p.id, tag, t.name, o.name FROM posts p, unnest(p.tags) tag JOIN tags t ON t.id = tag LEFT JOIN tags o ON o.id = t.up ORDER BY 1, 2;
--> (id int4, tag int4, name text, name text)
--> 1 | 1 | one | NULL
--> 1 | 2 | two | one
--> 1 | 2 | two | one
--> 4 | 1 | one | NULL
--> 4 | 3 | three | two
SELECT p.id, tag FROM posts p, unnest(p.tags) tag LEFT JOIN tags t ON t.id = tag WHERE t.id IS NULL ORDER BY 1, 2;
--> (id int4, tag int4)
--> 1 | 9
--> 1 | NULL
--> 5 | 0
SELECT p.id, tag FROM posts p, unnest(p.tags) tag JOIN tags t ON t.id = tag WHERE t.lang = p.lang ORDER BY 1, 2;
--> (id int4, tag int4)
--> 1 | 1
--> 4 | 3
SELECT p.id, tag, name FROM posts p, unnest(p.tags) tag LEFT JOIN tags t ON t.id = 3 / tag WHERE p.id < 5 ORDER BY 1, 2;
--> (id int4, tag int4, name text)
--> 1 | 1 | three
--> 1 | 2 | one
--> 1 | 2 | one
--> 1 | 9 | NULL
--> 1 | NULL | NULL
--> 4 | 1 | three
--> 4 | 3 | one
SELECT p.id, x.* FROM posts p, LATERAL (
  SELECT * FROM unnest(p.tags) tag LEFT JOIN tags t ON t.id = tag AND t.lang = p.lang) x ORDER BY 1, 2;
--> (id int4, tag int4, id int4, name text, lang text, up int4)
--> 1 | 1 | 1 | one | en | NULL
--> 1 | 2 | NULL | NULL | NULL | NULL
--> 1 | 2 | NULL | NULL | NULL | NULL
--> 1 | 9 | NULL | NULL | NULL | NULL
--> 1 | NULL | NULL | NULL | NULL | NULL
--> 4 | 1 | NULL | NULL | NULL | NULL
--> 4 | 3 | 3 | three | de | 2
--> 5 | 0 | NULL | NULL | NULL | NULL
SELECT p.id, (SELECT count(t.id) FROM tags o, generate_series(1, o.id) g LEFT JOIN tags t ON t.id = g + p.id) FROM posts p ORDER BY 1;
--> (id int4, count int8)
--> 1 | 5
--> 2 | 3
--> 3 | 0
--> 4 | 0
--> 5 | 0

-- These run for each outer row.
SELECT p.id, tag, name FROM posts p LEFT JOIN (unnest(p.tags) tag JOIN tags t ON t.id = tag) ON true ORDER BY 1, 2;
--> (id int4, tag int4, name text)
--> 1 | 1 | one
--> 1 | 2 | two
--> 1 | 2 | two
--> 2 | NULL | NULL
--> 3 | NULL | NULL
--> 4 | 1 | one
--> 4 | 3 | three
--> 5 | NULL | NULL
SELECT p.id, tag, name FROM posts p, unnest(p.tags) tag RIGHT JOIN tags t ON t.id = tag WHERE p.id IN (2, 4) ORDER BY 1, 2, 3;
--> (id int4, tag int4, name text)
--> 2 | NULL | one
--> 2 | NULL | three
--> 2 | NULL | two
--> 4 | 1 | one
--> 4 | 3 | three
--> 4 | NULL | two
SELECT p.id, tag, g FROM posts p, unnest(p.tags) tag LEFT JOIN generate_series(1, p.id) g ON g = tag ORDER BY 1, 2;
--> (id int4, tag int4, g int4)
--> 1 | 1 | 1
--> 1 | 2 | NULL
--> 1 | 2 | NULL
--> 1 | 9 | NULL
--> 1 | NULL | NULL
--> 4 | 1 | 1
--> 4 | 3 | 3
--> 5 | 0 | NULL
