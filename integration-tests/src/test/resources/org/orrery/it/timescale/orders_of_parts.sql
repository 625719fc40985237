-- The first rows by an expression, or by a later column of an index, come from the indexes of partitions and of a union's parts.
CREATE EXTENSION IF NOT EXISTS citext;
CREATE TABLE plain AS
SELECT g AS id, g % 7 AS shop, CASE WHEN g % 500 > 0 THEN 'N' || (g * 7919 % 6007) END AS name, g % 3001 AS a, g % 2 AS b,
  (g * 7919 % 6007)::text::char(5) AS code, (CASE WHEN g % 9 > 0 THEN chr(65 + g % 2 * 32) || g END)::citext AS mail
FROM generate_series(1, 12000) g;
--> 12000 rows
CREATE TABLE parted (LIKE plain) PARTITION BY LIST (shop);
CREATE TABLE low PARTITION OF parted FOR VALUES IN (0, 1, 2);
CREATE TABLE mid PARTITION OF parted FOR VALUES IN (3, 4);
CREATE TABLE high PARTITION OF parted DEFAULT;
INSERT INTO parted SELECT * FROM plain;
--> 12000 rows
CREATE INDEX ON parted (lower(name));
CREATE INDEX ON parted ((a - b));
CREATE INDEX ON parted (b, a);
CREATE INDEX ON parted (code);
CREATE INDEX ON parted (mail);
CREATE VIEW united AS SELECT * FROM low UNION ALL SELECT * FROM mid UNION ALL SELECT * FROM high;
CREATE TABLE shops AS SELECT g AS id FROM generate_series(0, 5) g;
--> 6 rows

CREATE FUNCTION rows_read() RETURNS numeric LANGUAGE sql AS $$
  SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables WHERE schemaname = current_schema
$$;
-- Whether a query gives what it gives without indexes, and how it finds that.
CREATE FUNCTION tried(query text, source text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  whole text := 'SELECT array_agg(q)::text FROM (' || query || ') q';
  expected text;
  given text;
  before numeric;
BEGIN
  EXECUTE replace(whole, '@', 'plain') INTO expected;
  before := rows_read();
  EXECUTE replace(whole, '@', source) INTO given;
  RETURN CASE WHEN given IS DISTINCT FROM expected THEN 'wrong' WHEN rows_read() - before < 2000 THEN 'few' ELSE 'all' END;
END $$;

SELECT tried(q, 'parted') AS parted, tried(q, 'united') AS united, q FROM unnest(ARRAY[
  'SELECT min(lower(name)), max(a - b) FROM @',
  'SELECT min(mail), max(mail) FROM @',
  'SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop ORDER BY lower(name), p.id LIMIT 5',
  'SELECT p.id, s.id AS known FROM @ p LEFT JOIN shops s ON s.id = p.shop WHERE shop IN (1, 6) ORDER BY a - b DESC, p.id LIMIT 5',
  'SELECT DISTINCT lower(name) FROM @ ORDER BY 1 LIMIT 5',
  'SELECT a - b, count(*) FROM @ GROUP BY 1 ORDER BY 1 DESC LIMIT 5',
  'SELECT DISTINCT ON (lower(name)) id FROM @ ORDER BY lower(name), id LIMIT 5',
  'SELECT id, rank() OVER (ORDER BY lower(name)) FROM @ ORDER BY lower(name), id LIMIT 5',
  'SELECT count(*) FROM (SELECT id FROM @ ORDER BY a - b FETCH FIRST 5 ROWS WITH TIES) t',
  'SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop ORDER BY code, p.id LIMIT 5',
  'SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop WHERE b = 1 ORDER BY a DESC, p.id LIMIT 5',
  'SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop WHERE b = 1 ORDER BY b, a, p.id LIMIT 5',
  'SELECT a, count(*) FROM @ WHERE b = 1 GROUP BY a ORDER BY a LIMIT 5',
  'SELECT count(*) FROM (SELECT id FROM @ WHERE b = 0 ORDER BY a FETCH FIRST 5 ROWS WITH TIES) t',
  'SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop ORDER BY b DESC, a DESC, p.id LIMIT 5'
]) q;
--> (parted text, united text, q text)
--> few | few | SELECT min(lower(name)), max(a - b) FROM @
--> few | few | SELECT min(mail), max(mail) FROM @
--> few | few | SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop ORDER BY lower(name), p.id LIMIT 5
--> few | few | SELECT p.id, s.id AS known FROM @ p LEFT JOIN shops s ON s.id = p.shop WHERE shop IN (1, 6) ORDER BY a - b DESC, p.id LIMIT 5
--> few | few | SELECT DISTINCT lower(name) FROM @ ORDER BY 1 LIMIT 5
--> few | few | SELECT a - b, count(*) FROM @ GROUP BY 1 ORDER BY 1 DESC LIMIT 5
--> few | few | SELECT DISTINCT ON (lower(name)) id FROM @ ORDER BY lower(name), id LIMIT 5
--> few | few | SELECT id, rank() OVER (ORDER BY lower(name)) FROM @ ORDER BY lower(name), id LIMIT 5
--> few | few | SELECT count(*) FROM (SELECT id FROM @ ORDER BY a - b FETCH FIRST 5 ROWS WITH TIES) t
--> few | few | SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop ORDER BY code, p.id LIMIT 5
--> few | few | SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop WHERE b = 1 ORDER BY a DESC, p.id LIMIT 5
--> few | few | SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop WHERE b = 1 ORDER BY b, a, p.id LIMIT 5
--> few | few | SELECT a, count(*) FROM @ WHERE b = 1 GROUP BY a ORDER BY a LIMIT 5
--> few | few | SELECT count(*) FROM (SELECT id FROM @ WHERE b = 0 ORDER BY a FETCH FIRST 5 ROWS WITH TIES) t
--> few | few | SELECT p.id FROM @ p JOIN shops s ON s.id = p.shop ORDER BY b DESC, a DESC, p.id LIMIT 5

-- NULLs come first, are padded, or the expression is another one.
SELECT tried(q, 'parted') <> 'wrong' AS parted, tried(q, 'united') <> 'wrong' AS united, q FROM unnest(ARRAY[
  'SELECT lower(name), count(*) FROM @ GROUP BY 1 ORDER BY 1 DESC LIMIT 5',
  'SELECT p.id FROM shops s LEFT JOIN @ p ON s.id = p.shop AND s.id > 0 ORDER BY lower(name) NULLS FIRST, p.id DESC LIMIT 5',
  'SELECT max(lower(name)) FROM @ WHERE shop = 9',
  'SELECT x, y, count(*) FROM (SELECT b, a FROM @ UNION ALL SELECT b, -id FROM @) t (x, y) GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 5',
  'SELECT b, a FROM (SELECT * FROM @ WHERE b = 1 UNION ALL SELECT * FROM @ WHERE b = 0) t GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 5',
  'SELECT b - a, count(*) FROM @ GROUP BY 1 ORDER BY 1 LIMIT 5',
  'SELECT x - y, count(*) FROM (SELECT a, b FROM @ UNION ALL SELECT b, a FROM @) t (x, y) GROUP BY 1 ORDER BY 1 LIMIT 5',
  'SELECT k, count(*) FROM (SELECT a - b FROM @ UNION ALL SELECT -a FROM @) t (k) GROUP BY 1 ORDER BY 1 LIMIT 5',
  'SELECT p.id FROM @ p JOIN @ o ON o.id = p.id + 1 ORDER BY p.a - o.b, p.id LIMIT 5',
  'SELECT a - b, count(*) FROM @ GROUP BY ROLLUP (1) ORDER BY 1 NULLS FIRST LIMIT 5',
  'SELECT id, rank() OVER (ORDER BY a - b) FROM @ ORDER BY b - a, id LIMIT 5',
  'SELECT id, count(*) OVER (ORDER BY a - b) FROM @ ORDER BY a - b DESC, id LIMIT 5',
  'SELECT s.id, t FROM shops s, LATERAL (SELECT a - b, count(*) FROM @ WHERE shop = s.id GROUP BY 1 ORDER BY 1 LIMIT 2) t ORDER BY 1, 2'
]) q;
--> (parted bool, united bool, q text)
--> t | t | SELECT lower(name), count(*) FROM @ GROUP BY 1 ORDER BY 1 DESC LIMIT 5
--> t | t | SELECT p.id FROM shops s LEFT JOIN @ p ON s.id = p.shop AND s.id > 0 ORDER BY lower(name) NULLS FIRST, p.id DESC LIMIT 5
--> t | t | SELECT max(lower(name)) FROM @ WHERE shop = 9
--> t | t | SELECT x, y, count(*) FROM (SELECT b, a FROM @ UNION ALL SELECT b, -id FROM @) t (x, y) GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 5
--> t | t | SELECT b, a FROM (SELECT * FROM @ WHERE b = 1 UNION ALL SELECT * FROM @ WHERE b = 0) t GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 5
--> t | t | SELECT b - a, count(*) FROM @ GROUP BY 1 ORDER BY 1 LIMIT 5
--> t | t | SELECT x - y, count(*) FROM (SELECT a, b FROM @ UNION ALL SELECT b, a FROM @) t (x, y) GROUP BY 1 ORDER BY 1 LIMIT 5
--> t | t | SELECT k, count(*) FROM (SELECT a - b FROM @ UNION ALL SELECT -a FROM @) t (k) GROUP BY 1 ORDER BY 1 LIMIT 5
--> t | t | SELECT p.id FROM @ p JOIN @ o ON o.id = p.id + 1 ORDER BY p.a - o.b, p.id LIMIT 5
--> t | t | SELECT a - b, count(*) FROM @ GROUP BY ROLLUP (1) ORDER BY 1 NULLS FIRST LIMIT 5
--> t | t | SELECT id, rank() OVER (ORDER BY a - b) FROM @ ORDER BY b - a, id LIMIT 5
--> t | t | SELECT id, count(*) OVER (ORDER BY a - b) FROM @ ORDER BY a - b DESC, id LIMIT 5
--> t | t | SELECT s.id, t FROM shops s, LATERAL (SELECT a - b, count(*) FROM @ WHERE shop = s.id GROUP BY 1 ORDER BY 1 LIMIT 2) t ORDER BY 1, 2

-- Any few rows of a join, where a condition leaves most rows of the large table.
CREATE TABLE people AS SELECT g AS id, CASE WHEN g % 10 = 0 THEN g END AS deleted FROM generate_series(1, 12000) g;
--> 12000 rows
ALTER TABLE people ADD PRIMARY KEY (id);
CREATE TABLE visits AS SELECT g * 4 AS person, 1 AS kind FROM generate_series(1, 3000) g;
--> 3000 rows
ANALYZE people, visits;
BEGIN;
SELECT count(*) FROM (SELECT FROM visits JOIN people ON id = person WHERE deleted IS NULL AND kind = 1 LIMIT 5) t;
--> (count int8)
--> 5
SELECT seq_tup_read + idx_tup_fetch < 500 AS few FROM pg_stat_xact_user_tables WHERE relid = 'people'::regclass;
--> (few bool)
--> t
COMMIT;
SELECT count(*) FROM (SELECT FROM visits JOIN people ON id = person WHERE deleted IS NULL AND kind = 1 LIMIT 9000) t;
--> (count int8)
--> 2400
SELECT count(*) FROM (SELECT FROM visits JOIN people ON id = person WHERE deleted + 0 > 11900 AND kind = 1 LIMIT 9000) t;
--> (count int8)
--> 5

-- A tenant's page over a join whose indexes all begin with the tenant.
CREATE TABLE notes AS SELECT 1 AS tenant, g AS id, -g AS at FROM generate_series(1, 12000) g;
--> 12000 rows
ALTER TABLE notes ADD PRIMARY KEY (tenant, id);
CREATE INDEX ON notes (tenant, at);
ANALYZE notes;
BEGIN;
SELECT p.id FROM notes p JOIN notes o ON o.tenant = p.tenant AND o.id = p.id + 2 WHERE p.tenant = 1 ORDER BY p.at DESC LIMIT 2;
--> (id int4)
--> 1
--> 2
SELECT seq_tup_read + idx_tup_fetch < 500 AS few FROM pg_stat_xact_user_tables WHERE relid = 'notes'::regclass;
--> (few bool)
--> t
COMMIT;
