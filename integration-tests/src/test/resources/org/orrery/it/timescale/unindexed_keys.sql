-- A subquery by a key without an index reads its table a few times, not once for each outer row.
CREATE TABLE parts (id int PRIMARY KEY, weight int);
CREATE TABLE uses (id int PRIMARY KEY, part int, amount int);
INSERT INTO parts SELECT g, g % 11 FROM generate_series(1, 20000) g;
--> 20000 rows
INSERT INTO uses SELECT g, 1 + g::int8 * 7919 % 19997, g % 97 FROM generate_series(1, 150000) g;
--> 150000 rows
CHECKPOINT;

SELECT answer, scans < 8 AS few FROM work_of('SELECT sum((SELECT sum(amount) FROM uses WHERE part = p.id))
  FROM parts p WHERE id <= 60', 'uses');
--> (answer text, few bool)
--> {(21581)} | t
SELECT answer, scans < 8 AS few FROM work_of('SELECT sum(l.n) FROM parts p,
  LATERAL (SELECT count(*) AS n FROM uses WHERE part = p.id) l WHERE id <= 60', 'uses');
--> (answer text, few bool)
--> {(450)} | t
SELECT answer, scans < 8 AS few FROM work_of('SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM uses u JOIN parts o ON o.id = u.amount
  WHERE u.part = p.id AND o.weight = 3)) FROM parts p WHERE id <= 60', 'uses');
--> (answer text, few bool)
--> {(30)} | t
SELECT answer, scans < 40 AS few FROM work_of('SELECT sum(l.id) FROM parts p,
  LATERAL (SELECT id FROM uses WHERE part = p.id AND amount > 3 ORDER BY amount, id LIMIT 1 OFFSET 1) l WHERE p.id <= 140', 'uses');
--> (answer text, few bool)
--> {(10074507)} | t

-- The change of another setting leaves the rows that are kept for all runs.
SET app.least = 0;
SELECT answer, scans < 8 AS few FROM work_of($$SELECT sum((SELECT sum(amount) FROM uses WHERE part = p.id
  AND amount >= current_setting('app.least')::int)) FROM (SELECT id, set_config('app.other', id::text, true) FROM parts WHERE id <= 60) p$$, 'uses');
--> (answer text, few bool)
--> {(21581)} | t
