-- Conditions that indexes answer in several look-ups, and conditions that move below windows.
CREATE TABLE users (id int PRIMARY KEY, name text, team int, friends int[]);
INSERT INTO users SELECT g, 'u' || g % 2500, nullif(g % 40, 0), CASE WHEN g % 9 > 0 THEN ARRAY[g + 1, g + 1, NULL, g * 3] END FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE posts (id bigint PRIMARY KEY, author int, editor int, made date, title text, views int);
INSERT INTO posts SELECT g, nullif(g * 31 % 3300, 7), CASE WHEN g % 3 > 0 THEN g * 17 % 3000 END, date '2026-01-01' + g * 7 % 1001, 't' || g % 4000, g % 11 FROM generate_series(1, 6000) g;
--> 6000 rows
CREATE INDEX ON posts (author, made);
CREATE INDEX ON posts (editor);
CREATE INDEX ON posts (made);
CREATE INDEX ON posts (title);
SELECT id FROM posts WHERE author = 31 OR editor = 17 OR title = 't3301' ORDER BY 1;
--> (id int8)
--> 1
--> 3001
--> 3301
SELECT id FROM posts WHERE (author = 62 OR editor IN (34, 68) OR made BETWEEN '2026-01-01' AND '2026-01-02') AND views > 1 ORDER BY 1;
--> (id int8)
--> 2
--> 4
--> 3002
--> 3302
SELECT count(*) FROM posts WHERE id = 11 OR (editor = 187 AND 1 / (id - 11) >= 0);
--> (count int8)
--> 2
SELECT sum((SELECT count(*) FROM posts p WHERE p.author = u.id OR p.editor = u.id)) FROM users u WHERE team = 3;
--> (sum numeric)
--> 237
UPDATE posts SET author = editor, editor = author WHERE author = 31 OR editor = 17 OR editor = 31 RETURNING 1;
--> (?column? int4)
--> 1
--> 1
--> 1
--> 1
--> 1
SELECT id, author, editor FROM posts WHERE author IN (17, 31) OR editor IN (17, 31) ORDER BY id LIMIT 4 FOR UPDATE;
--> (id int8, author int4, editor int4)
--> 1 | 17 | 31
--> 107 | 17 | 1819
--> 1943 | 31 | 833
--> 3001 | 17 | 631
PREPARE optional (int, text) AS SELECT count(*) FROM posts WHERE ($1 IS NULL OR author = $1) AND (title = $2 OR $2 = 'all');
EXECUTE optional (NULL, 'all');
--> (count int8)
--> 6000
EXECUTE optional (62, 'all');
--> (count int8)
--> 2
EXECUTE optional (NULL, 't5');
--> (count int8)
--> 2
EXECUTE optional (62, NULL);
--> (count int8)
--> 0
SELECT count(*), sum(p.id) FROM users u JOIN posts p ON u.id = ANY (ARRAY[p.author, p.editor, p.author]) WHERE team = 5;
--> (count int8, sum numeric)
--> 236 | 709840
SELECT count(*), count(f.id), sum(f.id) FROM users u LEFT JOIN users f ON f.id = ANY (u.friends) WHERE u.team < 4;
--> (count int8, count int8, sum int8)
--> 291 | 266 | 390917
SELECT count(*), sum(u.id) FROM users f JOIN users u ON f.id = ANY (u.friends) AND f.team <> u.team WHERE u.id < 200;
--> (count int8, sum int8)
--> 337 | 33531
SELECT count(*), count(p.id) FROM users u LEFT JOIN posts p ON p.id BETWEEN u.id * 20 AND u.id * 20 + u.team WHERE u.id < 400;
--> (count int8, count int8)
--> 6049 | 5943
SELECT count(*) FROM generate_series(date '2025-12-30', '2026-01-20', '1 day') d JOIN posts p ON p.made >= d::date AND p.made < d::date + 2 AND p.views <> 3;
--> (count int8)
--> 250
SELECT id, n FROM (SELECT id, author, views, rank() OVER (PARTITION BY author ORDER BY id) n FROM posts) x WHERE author IN (62, 93) AND id > 3000 ORDER BY 1;
--> (id int8, n int8)
--> 3302 | 2
--> 3303 | 2
SELECT id FROM (SELECT DISTINCT ON (author) id, author, views FROM posts ORDER BY author, id DESC) x WHERE author < 5 AND views < 9 ORDER BY 1;
--> (id int8)
--> 3300
--> 3513
--> 4471
SELECT id FROM (SELECT id, author FROM posts ORDER BY id DESC) x WHERE author = 62;
--> (id int8)
--> 3302
--> 2
SELECT id, f FROM (SELECT id, unnest(friends) f FROM users) x WHERE id < 3 AND f > 2 ORDER BY 1, 2;
--> (id int4, f int4)
--> 1 | 3
--> 2 | 3
--> 2 | 3
--> 2 | 6
SELECT count(*) FROM users u WHERE EXISTS (SELECT 1 FROM posts p WHERE p.editor = u.id ORDER BY made LIMIT 1);
--> (count int8)
--> 1999
SELECT count(*) FROM users u WHERE EXISTS (SELECT 1 FROM posts p WHERE p.editor = u.id LIMIT 0);
--> (count int8)
--> 0
SELECT count(*) FROM users u WHERE NOT EXISTS (SELECT 1 FROM posts p WHERE p.author = u.id LIMIT 1 OFFSET 1);
--> (count int8)
--> 544
SELECT count(*) FROM users u WHERE u.team NOT IN (SELECT p.editor % 40 FROM posts p WHERE p.author = u.id);
--> (count int8)
--> 1814
SELECT count((SELECT name FROM users WHERE id = p.editor)), sum((SELECT 100 / (id - 3) FROM users WHERE id = p.editor)) FROM posts p;
--> (count int8, sum int8)
--> 4000 | 404
SELECT sum((SELECT id FROM posts WHERE author = u.id)) FROM users u;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT md5(string_agg(ARRAY(SELECT id FROM posts WHERE author = u.id ORDER BY id DESC)::text, '' ORDER BY id)) FROM users u;
--> (md5 text)
--> 26950d3740214f49d330a4cf79561337
SELECT count(*) FROM posts p LEFT JOIN users u ON u.id = p.author LEFT JOIN users f ON f.id = u.team AND f.name > 'u2';
--> (count int8)
--> 6000
SELECT count(*) FROM posts p LEFT JOIN users u ON u.name = 'u' || p.author;
--> (count int8)
--> 6920
SELECT count(*) FROM users u LEFT JOIN (SELECT author, views FROM posts GROUP BY 1, 2) p ON p.author = u.id;
--> (count int8)
--> 3004
