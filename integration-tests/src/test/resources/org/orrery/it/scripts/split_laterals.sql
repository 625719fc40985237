-- A LATERAL that only splits a value gives its rows without a run for each left row.
CREATE TABLE posts (id int PRIMARY KEY, author text, scores int[], tags text[], body jsonb);
INSERT INTO posts
SELECT id, 'author ' || id % 3,
  CASE WHEN id % 50 <> 7 THEN ARRAY(SELECT nullif(id + n, 30) FROM generate_series(1, CASE WHEN id % 100 = 0 THEN 2500 ELSE id % 5 END) n) END,
  ARRAY['all', 'tag ' || id / 400], jsonb_build_object('id', id, 'parts', to_jsonb(array_fill(id % 4, ARRAY[id % 3])))
FROM generate_series(1, 1500) id;
--> 1500 rows
CHECKPOINT;
SELECT id, n, score FROM posts, unnest(scores) WITH ORDINALITY AS s (score, n) WHERE id BETWEEN 24 AND 29 ORDER BY id, n;
--> (id int4, n int8, score int4)
--> 24 | 1 | 25
--> 24 | 2 | 26
--> 24 | 3 | 27
--> 24 | 4 | 28
--> 26 | 1 | 27
--> 27 | 1 | 28
--> 27 | 2 | 29
--> 28 | 1 | 29
--> 28 | 2 | NULL
--> 28 | 3 | 31
--> 29 | 1 | NULL
--> 29 | 2 | 31
--> 29 | 3 | 32
--> 29 | 4 | 33
SELECT id, n, score FROM posts LEFT JOIN unnest(scores) WITH ORDINALITY AS s (score, n) ON true WHERE id BETWEEN 5 AND 8 ORDER BY id, n;
--> (id int4, n int8, score int4)
--> 5 | NULL | NULL
--> 6 | 1 | 7
--> 7 | NULL | NULL
--> 8 | 1 | 9
--> 8 | 2 | 10
--> 8 | 3 | 11
SELECT author, count(*), count(n), count(score), sum(n * score), max(id)
FROM posts LEFT JOIN unnest(scores) WITH ORDINALITY AS s (score, n) ON true GROUP BY 1 ORDER BY 1;
--> (author text, count int8, count int8, count int8, sum numeric, max int4)
--> author 0 | 13585 | 13480 | 13480 | 40126901740 | 1500
--> author 1 | 13585 | 13480 | 13479 | 37000652180 | 1498
--> author 2 | 13585 | 13480 | 13479 | 38563780710 | 1499
SELECT count(*), count(score) FROM posts LEFT JOIN unnest(scores) AS score ON score % 2 = 0;
--> (count int8, count int8)
--> 20684 | 20218
SELECT count(*), sum(id), count(score), count(tag) FROM posts JOIN unnest(scores, tags) AS u (score, tag) ON coalesce(score, 0) < id + 3;
--> (count int8, sum int8, count int8, count int8)
--> 3000 | 2251500 | 2068 | 3000
-- Columns that only some steps read.
SELECT count(author), count(scores), sum(twice)
FROM posts, LATERAL (SELECT 2 * score + id AS twice FROM unnest(scores) score WHERE score % 3 <> id % 2) doubled;
--> (count int8, count int8, sum int8)
--> 26959 | 26959 | 126946451
SELECT tag, count(*), sum(score), min(author) FROM posts, unnest(tags) tag, unnest(scores) score GROUP BY 1 ORDER BY 1;
--> (tag text, count int8, sum int8, min text)
--> all | 40440 | 79107180 | author 0
--> tag 0 | 8284 | 11037754 | author 0
--> tag 1 | 10784 | 18477664 | author 0
--> tag 2 | 10784 | 22791264 | author 0
--> tag 3 | 10588 | 26800498 | author 0
SELECT DISTINCT tag FROM posts, unnest(tags) tag ORDER BY 1;
--> (tag text)
--> all
--> tag 0
--> tag 1
--> tag 2
--> tag 3
SELECT count(*), sum(other.id) FROM posts, unnest(posts.scores) score, posts other WHERE other.id = score AND other.author = posts.author;
--> (count int8, sum int8)
--> 4093 | 4005477
SELECT md5(string_agg(id || author || coalesce(score, 0), ','))
FROM (SELECT * FROM posts ORDER BY id OFFSET 0) ordered, unnest(scores) score;
--> (md5 text)
--> adde2aaea1bd260af850c8b2ddb14da8
SELECT id, sum(score) OVER (ORDER BY id, score) FROM posts, unnest(scores) score ORDER BY id DESC, score DESC LIMIT 2;
--> (id int4, sum int8)
--> 1500 | 79107180
--> 1500 | 79103180
SELECT key, count(*), sum(length(value::text)) FROM posts, jsonb_each(body) GROUP BY 1 ORDER BY 1;
--> (key text, count int8, sum int8)
--> id | 1500 | 4893
--> parts | 1500 | 5500
SELECT part, count(*) FROM posts LEFT JOIN jsonb_array_elements_text(body -> 'parts') part ON true GROUP BY 1 ORDER BY 1;
--> (part text, count int8)
--> 0 | 375
--> 1 | 375
--> 2 | 375
--> 3 | 375
--> NULL | 500
-- It starts again for each row around it.
SELECT k, (SELECT sum(score * k) FROM posts, unnest(scores || k) score WHERE id BETWEEN 99 * k AND 100 * k + 1 AND score > k),
  EXISTS (SELECT FROM posts, unnest(scores) score WHERE id < 10 * k AND score = 12 * k - 5)
FROM generate_series(0, 5) k;
--> (k int4, sum int8, exists bool)
--> 0 | 0 | f
--> 1 | 3376758 | t
--> 2 | 7255716 | t
--> 3 | 11637765 | t
--> 4 | 16522608 | t
--> 5 | 21908760 | f
-- Rows of composite types are taken apart.
CREATE TYPE pair AS (name text, amount int);
SELECT id, p.* FROM (VALUES (1, ARRAY[('a', 1), NULL]::pair[]), (2, '{}')) AS v (id, pairs) LEFT JOIN unnest(pairs) p ON true;
--> (id int4, name text, amount int4)
--> 1 | a | 1
--> 1 | NULL | NULL
--> 2 | NULL | NULL
-- A value that cannot be split fails only if its row is reached.
CREATE VIEW documents (id, body) AS VALUES (1, '[1, 2]'::jsonb), (2, '[0]'), (3, '"text"'), (4, '[4]');
SELECT id, part FROM documents, jsonb_array_elements(body) part LIMIT 3;
--> (id int4, part jsonb)
--> 1 | 1
--> 1 | 2
--> 2 | 0
SELECT id, part FROM documents, jsonb_array_elements(body) part;
--> ERROR | 22023 | cannot extract elements from a scalar
SELECT id, share FROM documents, LATERAL (SELECT 2 / part::int AS share FROM jsonb_array_elements(body) part) shares LIMIT 2;
--> (id int4, share int4)
--> 1 | 2
--> 1 | 1
SELECT id, part
FROM documents, LATERAL (SELECT * FROM jsonb_array_elements(body) WHERE jsonb_typeof(body) = 'array') AS parts (part);
--> (id int4, part jsonb)
--> 1 | 1
--> 1 | 2
--> 2 | 0
--> 4 | 4
-- Windows and shared results do not keep a copy of the array for each of its elements.
CREATE TABLE waves AS SELECT id, array_fill(id, '{9000}') AS samples FROM generate_series(1, 12) id;
--> 12 rows
SELECT sum(step) FROM (SELECT n - lag(v) OVER (PARTITION BY id ORDER BY n) AS step FROM waves, unnest(samples) WITH ORDINALITY u (v, n)) steps;
--> (sum numeric)
--> 485352066
SET temp_file_limit = '50MB';
WITH points AS (SELECT * FROM waves, unnest(samples) v) SELECT count(*) FROM points WHERE v > (SELECT avg(v) FROM points);
--> (count int8)
--> 54000
RESET temp_file_limit;
-- The outer row is looked for among the parts of all rows.
CREATE TABLE wanted AS SELECT nullif(g, 5) AS id, 'tag ' || g AS tag FROM generate_series(0, 4200, 3) g;
--> 1401 rows
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM posts, unnest(scores) s WHERE s = w.id AND posts.id % 2 = w.id % 2)) AS with_left,
  count(*) FILTER (WHERE w.id % 3 IN (SELECT posts.id % 4 FROM posts, unnest(tags) t WHERE t = w.tag)) AS among,
  sum((SELECT max(n) FROM posts, unnest(scores) WITH ORDINALITY u (s, n) WHERE s = w.id)) AS places
FROM wanted w WHERE w.id < 120;
--> (with_left int8, among int8, places numeric)
--> 29 | 2 | 145
SELECT count(*) FROM wanted w WHERE NOT EXISTS (SELECT FROM posts, unnest(scores) s WHERE s = w.id AND posts.id > w.id - 99);
--> (count int8)
--> 870
SELECT count(*) FROM wanted w
WHERE EXISTS (SELECT FROM posts, LATERAL (SELECT s + 1 AS next FROM unnest(scores) s) a, unnest(tags) t WHERE next = w.id AND t < w.tag);
--> (count int8)
--> 1333
SELECT count(*) FROM wanted w WHERE EXISTS (SELECT FROM posts, LATERAL (VALUES (id), (2 * id)) v (n) WHERE n = w.id);
--> (count int8)
--> 750
SELECT sum(z.id) FROM wanted w, LATERAL (SELECT id FROM posts, unnest(scores) s WHERE s = w.id ORDER BY id DESC LIMIT 2) z WHERE w.id < 200;
--> (sum int8)
--> 12875
-- A document that no outer row asks for does not fail the query.
SELECT sum((SELECT count(*) FROM documents d, jsonb_array_elements(body) part WHERE d.id = g % 2 + 1 AND part::int = g % 3))
FROM generate_series(1, 300) g;
--> (sum numeric)
--> 150
-- A wide left side is narrowed, and the right side finds its columns at their new places.
DO $$ BEGIN
  EXECUTE format('CREATE TABLE wide AS SELECT %s, ARRAY[g, 2 * g] AS pair FROM generate_series(1, 40) g',
    (SELECT string_agg(format('g * %s AS c%s', i, i), ', ') FROM generate_series(1, 30) i));
END $$;
SELECT sum(c3 * n), max(c29) FROM wide, generate_series(c7, c7 + c2 % 3) n;
--> (sum int8, max int4)
--> 945003 | 1160
SELECT count(*), count(n), sum(c5) FROM wide LEFT JOIN generate_series(1, c11 % 3) n ON true;
--> (count int8, count int8, sum int8)
--> 54 | 41 | 5535
SELECT sum(p + q + c1) FROM wide, unnest(pair) p, LATERAL (SELECT (SELECT max(id) FROM posts WHERE id < c20 + p) AS q OFFSET 0) z WHERE q > c9;
--> (sum int8)
--> 39280
SELECT c4, z.* FROM wide, LATERAL (SELECT id, c30 - id AS rest FROM posts WHERE id > c13 ORDER BY id LIMIT c1 OFFSET c2) z WHERE c1 < 3 ORDER BY 1, 2;
--> (c4 int4, id int4, rest int4)
--> 4 | 16 | 14
--> 8 | 31 | 29
--> 8 | 32 | 28
SELECT sum(z.total) FROM wide a, LATERAL (
  SELECT sum(n) OVER (ORDER BY n ROWS a.c1 PRECEDING) AS total FROM wide b, generate_series(b.c17, b.c17 + a.c2) n WHERE b.c6 = a.c12) z;
--> (sum numeric)
--> 2557555
SELECT sum(z.n) FROM wide, LATERAL (WITH RECURSIVE r (n) AS (VALUES (c8) UNION ALL SELECT n + c1 FROM r WHERE n < c10) SELECT * FROM r) z;
--> (sum int8)
--> 22140
UPDATE wide SET c1 = n FROM wide AS other, generate_series(other.c2, other.c2) n WHERE other.c25 = wide.c25 AND n > 78 RETURNING wide.c1, other.c30;
--> (c1 int4, c30 int4)
--> 80 | 1200
