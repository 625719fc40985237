-- The first rows of an order, of all rows or of each key, are found without their long strings.
CREATE TABLE docs (id int PRIMARY KEY, code text UNIQUE, k int, at timestamptz, state int, score float8, body text, doc jsonb);
INSERT INTO docs SELECT g, 'c' || g, nullif(g * 7 % 9, 8), CASE WHEN g % 700 > 0 THEN '2024-01-01 0:00Z'::timestamptz + g / 20 * interval '1 min' END,
  g % 5, g * 37 % 1009, CASE WHEN g % 11 > 0 THEN g || repeat(md5(g::text), 20) END, jsonb_build_object('n', g % 13)
  FROM generate_series(1, 2400) g;
--> 2400 rows
CREATE TABLE keys (k int PRIMARY KEY, name text);
INSERT INTO keys SELECT g, 'key ' || g FROM generate_series(2, 10) g;
--> 9 rows
CREATE TABLE parts (id int, k int, at timestamptz, body text) PARTITION BY LIST (k);
CREATE TABLE parts_a PARTITION OF parts FOR VALUES IN (0);
CREATE TABLE parts_b (body text, at timestamptz, k int, id int);
ALTER TABLE parts ATTACH PARTITION parts_b DEFAULT;
INSERT INTO parts SELECT id, k, at, body FROM docs;
--> 2400 rows
CHECKPOINT;
UPDATE docs SET score = -1, body = 'changed' WHERE id IN (5, 2395);
--> 2 rows
DELETE FROM docs WHERE id IN (1009, 2399);
--> 2 rows

-- The rows that a query gives and that it does not give the long way, which OFFSET 0 forces, and the other way round.
CREATE FUNCTION checked(query text, OUT count bigint, OUT digest text, OUT differences bigint) LANGUAGE plpgsql AS $$
DECLARE long_way text := replace(replace(query, ' docs d', ' (SELECT * FROM docs OFFSET 0) d'), ' parts d', ' (SELECT * FROM parts OFFSET 0) d');
  short text[]; long text[]; each record;
BEGIN
  FOR each IN EXECUTE query LOOP short := short || md5(each::text); END LOOP;
  FOR each IN EXECUTE long_way LOOP long := long || md5(each::text); END LOOP;
  SELECT count(*), left(md5(string_agg(s, '')), 8), count(*) FILTER (WHERE s IS DISTINCT FROM l)
    INTO count, digest, differences FROM unnest(short, long) u (s, l);
END $$;
SET TimeZone = 'UTC';

SELECT * FROM checked('SELECT * FROM docs d ORDER BY score, id LIMIT 7');
--> (count int8, digest text, differences int8)
--> 7 | 85d5dd3a | 0
SELECT * FROM checked('SELECT code, body FROM docs d ORDER BY score DESC, code LIMIT 5 OFFSET 30');
--> (count int8, digest text, differences int8)
--> 5 | 3b306c25 | 0
SELECT * FROM checked('SELECT at, body FROM docs d ORDER BY at DESC, score LIMIT 30');
--> (count int8, digest text, differences int8)
--> 30 | 381d3adb | 0
SELECT * FROM checked('SELECT at, body FROM docs d ORDER BY at, score LIMIT 30');
--> (count int8, digest text, differences int8)
--> 30 | a15a27c7 | 0
SELECT * FROM checked('SELECT state, length(body), 100 / id FROM docs d WHERE doc ->> ''n'' = ''3'' ORDER BY state, score LIMIT 9');
--> (count int8, digest text, differences int8)
--> 9 | 4521589c | 0
SELECT * FROM checked('SELECT * FROM docs d WHERE score < -5 ORDER BY state LIMIT 3');
--> (count int8, digest text, differences int8)
--> 0 | NULL | 0
SELECT * FROM checked('SELECT * FROM docs d WHERE score < 1 ORDER BY state, id LIMIT 30');
--> (count int8, digest text, differences int8)
--> 3 | 5be18e23 | 0
SELECT * FROM checked('SELECT * FROM docs d WHERE score > (SELECT avg(k) FROM keys) ORDER BY score, id LIMIT 4');
--> (count int8, digest text, differences int8)
--> 4 | bb769dd7 | 0
SELECT * FROM checked('SELECT * FROM docs d ORDER BY body DESC NULLS LAST, id LIMIT 3');
--> (count int8, digest text, differences int8)
--> 3 | 77f3450a | 0
SELECT * FROM checked('SELECT * FROM docs d JOIN keys USING (k) ORDER BY name DESC, score, id LIMIT 6');
--> (count int8, digest text, differences int8)
--> 6 | cc958131 | 0
SELECT * FROM checked('SELECT * FROM docs d LEFT JOIN keys ON keys.k = d.k ORDER BY score, id LIMIT 12');
--> (count int8, digest text, differences int8)
--> 12 | eae557b3 | 0
SELECT * FROM checked('SELECT * FROM keys LEFT JOIN docs d ON keys.k = d.k ORDER BY score DESC, id, keys.k LIMIT 8');
--> (count int8, digest text, differences int8)
--> 8 | e5861abb | 0
SELECT * FROM checked('SELECT * FROM keys LEFT JOIN docs d ON keys.k = d.k ORDER BY score, id LIMIT 8');
--> (count int8, digest text, differences int8)
--> 8 | b844cfa9 | 0
SELECT * FROM checked('SELECT * FROM keys FULL JOIN docs d ON keys.k = d.k AND score > keys.k ORDER BY score, id LIMIT 20');
--> (count int8, digest text, differences int8)
--> 20 | 5e3ba3cd | 0
SELECT * FROM checked('SELECT * FROM docs d WHERE k IN (SELECT k FROM keys) ORDER BY score, id LIMIT 5');
--> (count int8, digest text, differences int8)
--> 5 | 56b7745b | 0
SELECT * FROM checked('SELECT * FROM docs d WHERE NOT EXISTS (SELECT FROM keys WHERE keys.k = d.k) ORDER BY score, id LIMIT 5');
--> (count int8, digest text, differences int8)
--> 5 | 1be07412 | 0
SELECT * FROM checked('SELECT d.id, d.body, e.body FROM docs d JOIN docs e ON e.id = d.id + 1 ORDER BY e.score, d.id LIMIT 5');
--> (count int8, digest text, differences int8)
--> 5 | 572c60af | 0
SELECT * FROM checked('SELECT * FROM parts d ORDER BY id % 100, id DESC LIMIT 5');
--> (count int8, digest text, differences int8)
--> 5 | a778dfd3 | 0
SELECT * FROM checked('SELECT DISTINCT ON (k) * FROM docs d ORDER BY k, at DESC, id');
--> (count int8, digest text, differences int8)
--> 9 | c7326990 | 0
SELECT * FROM checked('SELECT DISTINCT ON (k, state) k, at, body FROM docs d ORDER BY k, state, at DESC NULLS LAST, score');
--> (count int8, digest text, differences int8)
--> 45 | 75baa3bd | 0
SELECT * FROM checked('SELECT DISTINCT ON (name) * FROM docs d JOIN keys USING (k) ORDER BY name, score, id');
--> (count int8, digest text, differences int8)
--> 6 | 49b5be3e | 0
SELECT * FROM checked('SELECT DISTINCT ON (score) * FROM docs d ORDER BY score, id DESC');
--> (count int8, digest text, differences int8)
--> 1010 | f835e653 | 0
SELECT * FROM checked('SELECT DISTINCT ON (k) * FROM parts d ORDER BY k, at, id');
--> (count int8, digest text, differences int8)
--> 9 | 7bcf9424 | 0

-- Numbers and ranks. A second call keeps the window from leaving rows out.
CREATE FUNCTION ranked(counter text, keys text, test text, OUT count bigint, OUT digest text, OUT is_same bool) LANGUAGE plpgsql AS $$
DECLARE query text := 'SELECT id, body, n FROM (SELECT *, %s() OVER w AS n, %s AS more FROM docs d WINDOW w AS (%s)) r WHERE %s AND more > 0 ORDER BY id';
  short record := checked(format(query, counter, '1', keys, test));
BEGIN
  SELECT short.count, short.digest, short.differences = 0 AND short.digest IS NOT DISTINCT FROM long.digest
    INTO count, digest, is_same FROM checked(format(query, counter, 'count(*) OVER w', keys, test)) long;
END $$;
SELECT test, r.* FROM unnest('{n = 1, n <= 3, n = 2, n < 2, n <= 0, n <= 2 AND state = 1, n = 1 AND state = 1, n <= 70}'::text[]) test,
  ranked('row_number', 'PARTITION BY k ORDER BY at DESC, id', test) r ORDER BY test COLLATE "C";
--> (test text, count int8, digest text, is_same bool)
--> n < 2 | 9 | b2364254 | t
--> n <= 0 | 0 | NULL | t
--> n <= 2 AND state = 1 | 3 | c9da9a6d | t
--> n <= 3 | 27 | eeb1e0c7 | t
--> n <= 70 | 630 | d37c23c7 | t
--> n = 1 | 9 | b2364254 | t
--> n = 1 AND state = 1 | 1 | d79a0695 | t
--> n = 2 | 9 | 42cb0862 | t
SELECT counter, test, r.* FROM unnest('{rank, dense_rank}'::text[]) counter, unnest('{n = 1, n <= 4, n = 3}'::text[]) test,
  ranked(counter, 'PARTITION BY k ORDER BY at DESC NULLS LAST', test) r ORDER BY counter COLLATE "C", test COLLATE "C";
--> (counter text, test text, count int8, digest text, is_same bool)
--> dense_rank | n <= 4 | 78 | b17b6e6b | t
--> dense_rank | n = 1 | 18 | 9b5f2b1e | t
--> dense_rank | n = 3 | 20 | f16cae99 | t
--> rank | n <= 4 | 40 | 747d6893 | t
--> rank | n = 1 | 18 | 9b5f2b1e | t
--> rank | n = 3 | 16 | 2fe5597f | t
SELECT * FROM ranked('row_number', 'PARTITION BY doc, state ORDER BY score, id', 'n = 1');
--> (count int8, digest text, is_same bool)
--> 65 | 9cba76c0 | t
SELECT count(body) FROM (SELECT *, rank() OVER (PARTITION BY state ORDER BY state) n FROM docs) r WHERE n = 1;
--> (count int8)
--> 2180
SELECT count(*) FROM (SELECT *, row_number() OVER (PARTITION BY k) n FROM docs) r WHERE n = 1;
--> (count int8)
--> 9
PREPARE firsts (int) AS SELECT id, length(body), n FROM (SELECT *, row_number() OVER (PARTITION BY state % 2 ORDER BY score, id) n FROM docs) r WHERE n <= $1 ORDER BY id;
EXECUTE firsts (1);
--> (id int4, length int4, n int8)
--> 5 | 7 | 1
--> 2018 | 644 | 1
EXECUTE firsts (2);
--> (id int4, length int4, n int8)
--> 5 | 7 | 1
--> 2018 | 644 | 1
--> 2318 | 644 | 2
--> 2395 | 7 | 2
EXECUTE firsts (NULL);
--> (id int4, length int4, n int8)

-- What is computed without strings fails as before, and a volatile call runs once for each row.
SELECT id, body, 1 / (id - 77) FROM docs ORDER BY score, 3 LIMIT 1;
--> ERROR | 22012 | division by zero
CREATE SEQUENCE calls;
SELECT id, length(body) FROM docs WHERE nextval('calls') > 0 ORDER BY score, id LIMIT 1;
--> (id int4, length int4)
--> 5 | 7
SELECT currval('calls');
--> (currval int8)
--> 2398

-- A statement does not see its own writes in the second run.
INSERT INTO docs SELECT id + 5000, code || 'x', k, at, state, score - 1, body, doc FROM docs ORDER BY score, id LIMIT 3 RETURNING id;
--> (id int4)
--> 5005
--> 7395
--> 7018

-- Storage knows the newest rows of each key of a large table, with their ties.
CREATE TABLE readings (device int, at int NOT NULL, v int);
INSERT INTO readings SELECT g % 3, g / 6, g FROM generate_series(1, 18005) g;
--> 18005 rows
CHECKPOINT;
SELECT * FROM (SELECT *, rank() OVER (PARTITION BY device ORDER BY at DESC) n FROM readings) r WHERE n = 1 ORDER BY v;
--> (device int4, at int4, v int4, n int8)
--> 0 | 3000 | 18000 | 1
--> 1 | 3000 | 18001 | 1
--> 2 | 3000 | 18002 | 1
--> 0 | 3000 | 18003 | 1
--> 1 | 3000 | 18004 | 1
--> 2 | 3000 | 18005 | 1
SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY device ORDER BY at DESC, v) n FROM readings WHERE v % 5 > 0) r WHERE n = 1 ORDER BY v;
--> (device int4, at int4, v int4, n int8)
--> 1 | 3000 | 18001 | 1
--> 2 | 3000 | 18002 | 1
--> 0 | 3000 | 18003 | 1

-- Rows that others of their group beat are not sorted: few groups, small groups, NULLs, and the ends of the type.
CREATE FUNCTION agrees(counter text, keys text, bound int, OUT answer text, OUT is_same bool) LANGUAGE plpgsql AS $$
DECLARE query text := 'SELECT count(*), sum(v::bigint * n) FROM (SELECT v, %s() OVER w n, %s AS more FROM events WINDOW w AS (%s)) r WHERE n <= %s AND more > 0';
  short record; long record;
BEGIN
  EXECUTE format(query, counter, '1', keys, bound) INTO short;
  EXECUTE format(query, counter, 'count(*) OVER w', keys, bound) INTO long;
  answer := short::text;
  is_same := short::text = long::text;
END $$;
CREATE VIEW events AS SELECT g AS v, nullif(g % 4, 3) AS k,
  CASE WHEN g % 9011 = 0 THEN NULL WHEN g < 3 THEN 9223372036854775807 WHEN g < 6 THEN -9223372036854775808 ELSE g / 9 END AS at
  FROM generate_series(1, 20000) g;
SELECT counter, keys, r.* FROM unnest('{row_number, rank, dense_rank}'::text[]) counter,
  unnest('{"k ORDER BY at DESC, v", "k ORDER BY at NULLS FIRST, v DESC"}'::text[]) keys, agrees(counter, 'PARTITION BY ' || keys, 4) r
  ORDER BY counter COLLATE "C", keys COLLATE "C";
--> (counter text, keys text, answer text, is_same bool)
--> dense_rank | k ORDER BY at DESC, v | (16,726780) | t
--> dense_rank | k ORDER BY at NULLS FIRST, v DESC | (16,27444) | t
--> rank | k ORDER BY at DESC, v | (16,726780) | t
--> rank | k ORDER BY at NULLS FIRST, v DESC | (16,27444) | t
--> row_number | k ORDER BY at DESC, v | (16,726780) | t
--> row_number | k ORDER BY at NULLS FIRST, v DESC | (16,27444) | t
SELECT * FROM agrees('dense_rank', 'PARTITION BY k ORDER BY at DESC NULLS LAST', 3);
--> (answer text, is_same bool)
--> (21,899520) | t
SELECT count(*), sum(g) FROM (SELECT g, rank() OVER (PARTITION BY g / 3 ORDER BY g) n FROM generate_series(1, 70000) g) r WHERE n <= 2;
--> (count int8, sum int8)
--> 46668 | 1633380002
