-- The first rows of joins and groups, found by the first values of an index.
CREATE TABLE users (id int PRIMARY KEY, name text, team int, friends int[]);
INSERT INTO users SELECT g, 'u' || g % 2500, nullif(g % 40, 0), CASE WHEN g % 9 > 0 THEN ARRAY[g + 1, g + 1, NULL, g * 3] END FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE posts (id bigint PRIMARY KEY, author int, editor int, made date, title text, views int);
INSERT INTO posts SELECT g, nullif(g * 31 % 3300, 7), CASE WHEN g % 3 > 0 THEN g * 17 % 3000 END, date '2026-01-01' + g * 7 % 1001, 't' || g % 4000, g % 11 FROM generate_series(1, 20000) g;
--> 20000 rows
CREATE INDEX ON posts (author, made);
CREATE INDEX ON posts (editor);
CREATE INDEX ON posts (made);
CREATE INDEX ON posts (title);
CREATE INDEX ON posts (views DESC, made);
CREATE INDEX ON users (lower(name));
CREATE TABLE tags (id int, tag text);
INSERT INTO tags SELECT nullif(g%50,3), 't'||g*3 FROM generate_series(1,120) g;
--> 120 rows
CHECKPOINT;
DELETE FROM posts WHERE id % 97 = 1;
--> 207 rows
UPDATE posts SET made = NULL WHERE id % 1500 = 2;
--> 14 rows
UPDATE posts SET author = 2, title='t1' WHERE id % 61 = 0;
--> 323 rows
SELECT p.id, u.name FROM posts p LEFT JOIN users u ON u.id = p.author ORDER BY p.id DESC LIMIT 3 OFFSET 2;
--> (id int8, name text)
--> 19998 | u338
--> 19997 | u307
--> 19996 | u276
SELECT p.id, u.name FROM posts p JOIN users u ON u.id = p.editor AND u.team < 9 ORDER BY p.made, p.id LIMIT 4;
--> (id int8, name text)
--> 572 | u724
--> 1144 | u1448
--> 1859 | u1603
--> 2431 | u2327
SELECT p.id FROM posts p JOIN users u ON u.id = p.editor AND u.name LIKE '%777' ORDER BY p.title DESC, p.id LIMIT 4;
--> (id int8)
--> 3281
--> 15281
--> 281
--> 12281
SELECT p.id, p.made FROM posts p LEFT JOIN users u ON u.id = p.author ORDER BY p.made DESC, p.id, u.name LIMIT 3;
--> (id int8, made date)
--> 2 | NULL
--> 1502 | NULL
--> 3002 | NULL
SELECT u.id, p.id FROM posts p RIGHT JOIN users u ON u.id = p.editor ORDER BY p.id NULLS FIRST, u.id LIMIT 3;
--> (id int4, id int8)
--> 3 | NULL
--> 6 | NULL
--> 9 | NULL
SELECT u.id, count(p.id) FROM users u LEFT JOIN posts p ON p.editor = u.id GROUP BY 1 ORDER BY 1 LIMIT 4;
--> (id int4, count int8)
--> 1 | 7
--> 2 | 7
--> 3 | 0
--> 4 | 7
SELECT t.tag, count(p.id) FROM tags t LEFT JOIN posts p ON p.title = t.tag GROUP BY 1 ORDER BY 1 DESC LIMIT 3;
--> (tag text, count int8)
--> t99 | 5
--> t96 | 5
--> t93 | 5
SELECT title, 100 / (count(*) - 1) FROM posts GROUP BY 1 ORDER BY 1 LIMIT 3;
--> (title text, ?column? int8)
--> t0 | 25
--> t1 | 0
--> t10 | 25
SELECT views, count(*) FROM posts GROUP BY 1 ORDER BY 1 LIMIT 2;
--> (views int4, count int8)
--> 0 | 1799
--> 1 | 1800
SELECT id FROM posts p WHERE NOT EXISTS (SELECT FROM users u WHERE u.id = p.author) ORDER BY id LIMIT 3;
--> (id int8)
--> 97
--> 99
--> 100
SELECT k, count(*) FROM (SELECT author k FROM posts UNION ALL SELECT editor FROM posts) x GROUP BY 1 ORDER BY 1 LIMIT 4;
--> (k int4, count int8)
--> 0 | 6
--> 1 | 13
--> 2 | 336
--> 3 | 6
SELECT count(*), count(q.id) FROM posts p LEFT JOIN posts q ON q.editor = p.id JOIN users u ON u.id = p.author WHERE u.id IN (2, 31);
--> (count int8, count int8)
--> 520 | 218
SELECT count(*), sum(q.id) FROM posts p LEFT JOIN posts q ON q.editor = p.id JOIN users u ON u.id = q.author WHERE u.name = 'u2';
--> (count int8, sum numeric)
--> 219 | 2178849
SELECT count(*), count(p.id) FROM posts p FULL JOIN tags t ON t.tag = p.title JOIN users u ON u.id = t.id;
--> (count int8, count int8)
--> 560 | 560
-- Keys in opposite directions, ties, and the order of an expression's index.
SELECT views, made FROM posts ORDER BY views DESC, made LIMIT 3;
--> (views int4, made date)
--> 10 | 2026-03-12
--> 10 | 2026-03-12
--> 10 | 2026-03-12
SELECT views, made FROM posts WHERE id % 13 = 0 ORDER BY views, made DESC NULLS LAST LIMIT 3 OFFSET 137;
--> (views int4, made date)
--> 1 | 2027-07-01
--> 1 | 2027-07-01
--> 1 | 2027-07-01
SELECT count(*) FROM (SELECT made FROM posts ORDER BY made FETCH FIRST 2 ROWS WITH TIES) x;
--> (count int8)
--> 137
SELECT lower(name) FROM users ORDER BY lower(name) DESC LIMIT 3;
--> (lower text)
--> u999
--> u998
--> u997
SELECT count(*) FROM posts WHERE NOT (id > 5) OR NOT (author <> 31);
--> (count int8)
--> 10
-- LATERAL after a cross join, and one large value beside many rows.
SELECT count(*), sum(t.id), sum(n) FROM tags t, users u, unnest(u.friends) WITH ORDINALITY f (id, n) WHERE t.id = f.id;
--> (count int8, sum int8, sum numeric)
--> 233 | 5494 | 432
SELECT t.tag, u.id, f FROM users u CROSS JOIN tags t LEFT JOIN LATERAL (SELECT (SELECT u.id + g) f FROM generate_series(1, u.team) g) x ON true WHERE u.id IN (2, 40) AND t.tag = 't3' ORDER BY 2, 3;
--> (tag text, id int4, f int4)
--> t3 | 2 | 3
--> t3 | 2 | 4
--> t3 | 40 | NULL
SELECT count(*), sum(g), max(u.name) FROM tags t, users u, LATERAL (SELECT g + (SELECT u.id) g FROM generate_series(1, u.team * 60) g) x WHERE t.tag < 't11' AND u.id < 40;
--> (count int8, sum int8, max text)
--> 140400 | 114683400 | u9
SELECT sum(a[i]), sum(array_position(a, i)), count(*) FILTER (WHERE i * 7 = ANY (a)) FROM (SELECT array_agg(team ORDER BY id) a FROM users WHERE id < 200) x, generate_subscripts(a, 1) i;
--> (sum int8, sum int8, count int8)
--> 3900 | 780 | 5
SELECT count(*), count(DISTINCT name) FROM (SELECT name, unnest(friends) FROM users) x;
--> (count int8, count int8)
--> 10668 | 2278
-- Frames that rows leave.
SELECT count(*) FILTER (WHERE a), count(*) FILTER (WHERE b), sum(c), sum(d), sum(e), sum(f) FROM (SELECT bool_and(team > 1) OVER w a, bool_or(team = 7) OVER w b, stddev(team) OVER w c, variance(team / 4.0::numeric(2,1) * 1.00) OVER w d, avg(team * interval '1 day 1 hour') OVER w e, var_pop(round(team / 7.0, id % 3)) OVER w f FROM users WHERE id < 300 WINDOW w AS (ORDER BY id ROWS BETWEEN 9 PRECEDING AND 2 PRECEDING)) x;
--> (count int8, count int8, sum numeric, sum numeric, sum interval, sum numeric)
--> 233 | 64 | 1310.70324814677758012440 | 832.94791666666666666666666666666666666900000003 | 5568 days 9055:30:00 | 248.15008905399659832721
