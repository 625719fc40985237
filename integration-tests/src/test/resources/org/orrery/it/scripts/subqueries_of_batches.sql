-- A subquery for a few dozen outer rows runs once for their keys, and gives what single runs would.
CREATE TABLE authors (id int PRIMARY KEY, name text, active bool);
CREATE TABLE notes (id int PRIMARY KEY, topic int8, code text, author int, amount int);
CREATE INDEX ON notes (topic);
CREATE INDEX ON notes (code);
CREATE TABLE topics (id int PRIMARY KEY, topic int, code varchar(9), author int);
INSERT INTO authors SELECT g, 'A' || g, nullif(g % 3, 2) = 1 FROM generate_series(1, 2500) g;
--> 2500 rows
INSERT INTO notes SELECT g, nullif(g % 9000, 7), 'c' || g % 9000, nullif(g * 7 % 3000, 21), g % 9000 - 30 FROM generate_series(1, 20000) g WHERE g % 9000 <> 5;
--> 19997 rows
INSERT INTO topics SELECT g, nullif(g % 9, 8), 'c' || nullif(g % 9, 8), g * 7 FROM generate_series(1, 11) g;
--> 11 rows
CHECKPOINT;

SELECT id, EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND a.active) AS one,
  NOT EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.code = t.code AND n.author = t.author) AS two,
  EXISTS (SELECT FROM notes n LEFT JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND a.id IS NULL) AS outer_join
FROM topics t ORDER BY id;
--> (id int4, one bool, two bool, outer_join bool)
--> 1 | t | f | f
--> 2 | f | f | f
--> 3 | f | t | t
--> 4 | t | f | f
--> 5 | f | t | f
--> 6 | f | f | f
--> 7 | f | f | f
--> 8 | f | t | f
--> 9 | f | t | t
--> 10 | t | t | f
--> 11 | f | t | f

SELECT id, (SELECT count(*) FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic) AS n,
  (SELECT string_agg(a.name, ',' ORDER BY n.id) FROM notes n JOIN authors a ON a.id = n.author WHERE n.code = t.code) AS names,
  (SELECT a.name FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic ORDER BY n.id DESC LIMIT 1) AS last,
  ARRAY(SELECT n.id FROM notes n WHERE n.topic = t.topic ORDER BY n.id DESC LIMIT 2) AS ids,
  t.author > ALL (SELECT n.author FROM notes n WHERE n.topic = t.topic) AS above
FROM topics t ORDER BY id;
--> (id int4, n int8, names text, last text, ids _int4, above bool)
--> 1 | 3 | A7,A7,A7 | A7 | {18001,9001} | f
--> 2 | 3 | A14,A14,A14 | A14 | {18002,9002} | f
--> 3 | 0 | NULL | NULL | {18003,9003} | NULL
--> 4 | 3 | A28,A28,A28 | A28 | {18004,9004} | f
--> 5 | 0 | NULL | NULL | {} | t
--> 6 | 3 | A42,A42,A42 | A42 | {18006,9006} | f
--> 7 | 0 | A49,A49,A49 | NULL | {} | t
--> 8 | 0 | NULL | NULL | {} | t
--> 9 | 0 | NULL | NULL | {18000,9000} | t
--> 10 | 3 | A7,A7,A7 | A7 | {18001,9001} | t
--> 11 | 3 | A14,A14,A14 | A14 | {18002,9002} | t

SELECT t.id, x.* FROM topics t LEFT JOIN LATERAL (SELECT n.id AS note, a.name FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic ORDER BY n.id LIMIT 2) x ON true ORDER BY 1, 2;
--> (id int4, note int4, name text)
--> 1 | 1 | A7
--> 1 | 9001 | A7
--> 2 | 2 | A14
--> 2 | 9002 | A14
--> 3 | NULL | NULL
--> 4 | 4 | A28
--> 4 | 9004 | A28
--> 5 | NULL | NULL
--> 6 | 6 | A42
--> 6 | 9006 | A42
--> 7 | NULL | NULL
--> 8 | NULL | NULL
--> 9 | NULL | NULL
--> 10 | 1 | A7
--> 10 | 9001 | A7
--> 11 | 2 | A14
--> 11 | 9002 | A14

-- Conditions beside the keys are tested for pairs, also when these fill several batches.
SELECT id, EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND a.id <> t.author) AS unequal,
  NOT EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.code = t.code AND n.id > t.id * 2000 AND (a.active OR t.topic > 5)) AS several,
  EXISTS (SELECT FROM notes n LEFT JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND coalesce(a.name, t.code) = 'c3') AS outer_join
FROM topics t ORDER BY id;
--> (id int4, unequal bool, several bool, outer_join bool)
--> 1 | f | f | f
--> 2 | f | t | f
--> 3 | f | t | t
--> 4 | f | f | f
--> 5 | f | t | f
--> 6 | f | f | f
--> 7 | f | f | f
--> 8 | f | t | f
--> 9 | f | t | f
--> 10 | t | t | f
--> 11 | t | t | f
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND n.id + a.id > g * 100)) FROM topics t, generate_series(1, 200) g;
--> (count int8)
--> 1080
SELECT g, (SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND a.id + t.id > g * 10)) FROM topics t) FROM generate_series(1, 3) g;
--> (g int4, count int8)
--> 1 | 5
--> 2 | 3
--> 3 | 2
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM notes n JOIN authors a ON a.id = n.author WHERE n.topic = t.topic AND a.id / (t.id - 2) < 0)) FROM topics t;
--> ERROR | 22012 | division by zero

-- Each run of the middle query asks for other keys.
SELECT g, (SELECT sum((SELECT count(*) + sum(amount) FROM notes n WHERE n.topic = t.topic * g)) FROM topics t) FROM generate_series(1, 3) g;
--> (g int4, sum numeric)
--> 1 | -610
--> 2 | -655
--> 3 | -562

-- Topic 30 divides by zero, and nobody asks for it; then somebody does.
SELECT sum((SELECT sum(900 / amount) FROM notes n WHERE n.code = t.code)), count(*) FILTER (WHERE EXISTS (SELECT FROM notes n WHERE n.code = t.code AND 900 / amount < 0)) FROM topics t;
--> (sum numeric, count int8)
--> -867 | 9
SELECT sum((SELECT sum(900 / amount) FROM notes n WHERE n.topic = t.topic + 28)) FROM topics t;
--> ERROR | 22012 | division by zero
SELECT (SELECT n.id FROM notes n WHERE n.topic = t.topic) FROM topics t;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count((SELECT max(id) FROM notes n WHERE n.topic = t.topic)) FROM topics t, generate_series(1, 5) WHERE t.topic IS NULL;
--> (count int8)
--> 0

-- One reader of a sorted WITH query stops early, and another reads on.
WITH x AS MATERIALIZED (SELECT id, topic FROM notes ORDER BY topic DESC NULLS LAST, id)
SELECT ARRAY(SELECT id FROM x LIMIT 3) AS first, ARRAY(SELECT id FROM x OFFSET 5000 LIMIT 3) AS later, (SELECT count(DISTINCT id) FROM x) AS n;
--> (first _int4, later _int4, n int8)
--> {8999,17999,8998} | {6499,15499,6498} | 19997
