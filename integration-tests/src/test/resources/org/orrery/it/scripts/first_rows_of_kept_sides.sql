-- LIMIT over NOT EXISTS, EXISTS and outer joins looks up the partners of a few rows; so does a LATERAL for its first rows.
CREATE EXTENSION IF NOT EXISTS citext;
CREATE TABLE users (id int PRIMARY KEY, code uuid, price numeric, mail citext);
CREATE TABLE posts (id int PRIMARY KEY, author int, code uuid, price numeric, mail citext, state int);
INSERT INTO users SELECT g, md5(g::text)::uuid, g, 'U' || g FROM generate_series(1, 5000) g;
--> 5000 rows
INSERT INTO posts SELECT g, a, md5(a::text)::uuid, a * 1.0, 'u' || a, g % 7 FROM generate_series(1, 12000) g, LATERAL (SELECT nullif(g % 2400 * 2, 4) AS a) x;
--> 12000 rows
INSERT INTO users VALUES (0, NULL, NULL, NULL);
--> 1 row
CREATE INDEX ON posts (author);
CREATE INDEX ON posts (code);
CREATE INDEX ON posts (price);
CREATE INDEX ON posts (mail);
CREATE TABLE parted (id int, author int) PARTITION BY RANGE (id);
DO $$ BEGIN FOR i IN 0..19 LOOP EXECUTE format('CREATE TABLE parted%s PARTITION OF parted FOR VALUES FROM (%s) TO (%s)', i, i * 600 + 1, i * 600 + 601); END LOOP; END $$;
INSERT INTO parted SELECT id, author FROM posts;
--> 12000 rows
CREATE INDEX ON parted (author);
ANALYZE users, posts, parted;
CREATE FUNCTION rows_read() RETURNS numeric LANGUAGE sql AS $$ SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables WHERE schemaname = current_schema AND relname <> 'users' $$;
CREATE FUNCTION reads_few(query text) RETURNS bool LANGUAGE plpgsql AS $$ DECLARE before numeric := rows_read(); BEGIN EXECUTE query; RETURN rows_read() - before < 2000; END $$;
CREATE FUNCTION answer(query text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE found text; BEGIN EXECUTE format('SELECT (count(*), sum(id)) FROM (%s) q', query) INTO found; RETURN found; END $$;
CREATE TABLE limited (n serial, query text);
INSERT INTO limited (query) VALUES
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM posts p WHERE p.author = u.id)'),
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM posts p WHERE p.code = u.code AND p.state > 0)'),
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM posts p WHERE p.price = u.price AND p.state + u.id <> 9)'),
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM posts p WHERE p.mail = u.mail)'),
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM parted p WHERE p.author = u.id)'),
  ('SELECT id FROM users u WHERE EXISTS (SELECT FROM posts p WHERE p.author = u.id AND p.code = u.code)'),
  ('SELECT id FROM users u WHERE id IN (SELECT author FROM parted)'),
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM posts p WHERE p.author = u.id - 100) AND NOT EXISTS (SELECT FROM posts p WHERE p.price = u.price - 51)'),
  ('SELECT id FROM users u WHERE NOT EXISTS (SELECT FROM posts p WHERE p.author = u.id) FOR UPDATE SKIP LOCKED'),
  ('SELECT u.id + coalesce(p.id, 0) AS id FROM users u LEFT JOIN posts p ON p.author = u.id AND p.state <> u.id % 7');
--> 10 rows
SET enable_hashjoin = off;
SELECT n, reads_few(query || ' LIMIT 5') FROM limited ORDER BY n;
--> (n serial, reads_few bool)
--> 1 | t
--> 2 | t
--> 3 | t
--> 4 | t
--> 5 | t
--> 6 | t
--> 7 | t
--> 8 | t
--> 9 | t
--> 10 | t
RESET enable_hashjoin;
SELECT n, answer(query || ' LIMIT 100000') FROM limited ORDER BY n;
--> (n serial, answer text)
--> 1 | (2602,6744904)
--> 2 | (2603,6744904)
--> 3 | (2603,6744904)
--> 4 | (2603,6744904)
--> 5 | (2602,6744904)
--> 6 | (2398,5757596)
--> 7 | (2399,5757596)
--> 8 | (203,625059)
--> 9 | (2602,6744904)
--> 10 | (12884,93115387)
CREATE TABLE firsts (key text, query text);
INSERT INTO firsts SELECT key, format('SELECT x.id FROM (SELECT *, id AS author FROM users WHERE id <= 200) u LEFT JOIN LATERAL (SELECT id FROM posts p WHERE p.%s = u.%1$s AND state <> 3 ORDER BY state DESC, id LIMIT 1) x ON true', key)
  FROM unnest('{author,code,price}'::text[]) key;
--> 3 rows
SELECT key, reads_few(query), answer(query), answer(replace(query, '200', '5000')) FROM firsts ORDER BY key;
--> (key text, reads_few bool, answer text, answer text)
--> author | t | (201,348248) | (5001,11103598)
--> code | t | (201,345848) | (5001,11101198)
--> price | t | (201,345848) | (5001,11101198)
-- The transaction's own writes count, and one key has more rows than are worth looking up.
BEGIN;
DELETE FROM posts WHERE author IN (2, 6);
--> 10 rows
INSERT INTO posts VALUES (-1, 3, md5('3')::uuid, 3.00, 'u3', 9);
--> 1 row
INSERT INTO parted VALUES (1, 3);
--> 1 row
SELECT n, answer(query || ' LIMIT 100000') FROM limited ORDER BY n;
--> (n serial, answer text)
--> 1 | (2603,6744909)
--> 2 | (2604,6744909)
--> 3 | (2604,6744909)
--> 4 | (2604,6744909)
--> 5 | (2601,6744901)
--> 6 | (2397,5757591)
--> 7 | (2400,5757599)
--> 8 | (206,625323)
--> 9 | (2603,6744909)
--> 10 | (12877,93076943)
SELECT key, answer(query) FROM firsts ORDER BY key;
--> (key text, answer text)
--> author | (201,333843)
--> code | (201,331443)
--> price | (201,331443)
UPDATE posts SET author = 7 WHERE id > 2400;
--> 9592 rows
SELECT answer(query) FROM firsts WHERE key = 'author';
--> (answer text)
--> (201,9174)
DELETE FROM users;
--> 5001 rows
SELECT DISTINCT answer(query || ' LIMIT 5') FROM limited;
--> (answer text)
--> (0,)
ROLLBACK;
