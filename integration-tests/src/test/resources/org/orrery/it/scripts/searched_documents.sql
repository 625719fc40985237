-- Indexes of words give the same rows as a search of each text: for sealed, new and uncommitted rows, and for words that look alike.
CREATE TABLE vocabulary AS SELECT n, word FROM unnest(string_to_array(
  'disk disks diskette error error5 errors p pp q 0 00 5 e é ée à größe grösse ошибка ошибки диск р σφάλμα שגיאה خطأ 错误 错误码 '
  || 'connection connections connectioni abcdefghij abcdefghiz abcdefghij1 abcdefghij2 10.0.0.1 10.0.0.17', ' ')) WITH ORDINALITY w (word, n);
--> 36 rows
CREATE FUNCTION text_of(id int) RETURNS text LANGUAGE sql STABLE AS
  $$ SELECT string_agg(word, ' ' ORDER BY md5(id || word)) FROM vocabulary WHERE get_byte(sha256((id || '-' || n)::bytea), 0) < 4 + 200 / n $$;
CREATE TABLE notes (id int PRIMARY KEY, kind int, title text, body text);
INSERT INTO notes SELECT g, g % 7, CASE WHEN g % 9 > 0 THEN 'note ' || g % 50 END, text_of(g) FROM generate_series(1, 4000) g;
--> 4000 rows
CREATE INDEX notes_words ON notes USING gin (to_tsvector('simple', body));
CREATE INDEX notes_titles ON notes USING gin (to_tsvector('simple', coalesce(title, 'untitled')));
CREATE INDEX notes_of_a_kind ON notes USING gin (to_tsvector('english', body)) WHERE kind = 3;
CHECKPOINT;
INSERT INTO notes SELECT g, g % 7, 'new', text_of(g) FROM generate_series(4001, 4700) g;
--> 700 rows
DELETE FROM notes WHERE id % 11 = 0;
--> 427 rows
UPDATE notes SET body = text_of(id + 9000) WHERE id % 13 = 0;
--> 329 rows
CREATE TABLE searches AS
  SELECT format(form, quote_literal(a.word), quote_literal(b.word), quote_literal(c.word))::tsquery AS query
  FROM vocabulary a JOIN vocabulary b ON b.n = a.n * 7 % 36 + 1 JOIN vocabulary c ON c.n = a.n % 3 + 1,
    unnest(ARRAY['%s', '%s & %s', '%s | %s', '(%s & %3$s) | %2$s', '(%s | %s) & %s', '%s & !%s', '%s:*', '%s:A', '%s <-> %3$s']) form;
--> 324 rows
CREATE FUNCTION differences() RETURNS TABLE (searches bigint, hits numeric, wrong bigint) LANGUAGE plpgsql AS $$
DECLARE
  asked tsquery;
  ids int[];
  expected int[];
BEGIN
  CREATE TEMP TABLE documents AS SELECT id, to_tsvector('simple', body || '') AS document FROM notes;
  searches := 0; hits := 0; wrong := 0;
  FOR asked IN SELECT query FROM searches LOOP
    SELECT array_agg(id ORDER BY id) INTO ids FROM notes WHERE to_tsvector('simple', body) @@ asked;
    SELECT array_agg(id ORDER BY id) INTO expected FROM documents WHERE document @@ asked;
    searches := searches + 1;
    hits := hits + coalesce(cardinality(ids), 0);
    wrong := wrong + (ids IS DISTINCT FROM expected)::int;
  END LOOP;
  DROP TABLE documents;
  RETURN NEXT;
END $$;
SELECT * FROM differences();
--> (searches int8, hits numeric, wrong int8)
--> 324 | 126444 | 0
BEGIN;
INSERT INTO notes SELECT g, g % 7, 'own', text_of(g) FROM generate_series(5001, 5400) g;
--> 400 rows
DELETE FROM notes WHERE id % 17 = 0;
--> 274 rows
SELECT * FROM differences();
--> (searches int8, hits numeric, wrong int8)
--> 324 | 130044 | 0
ROLLBACK;

-- Two searches, further conditions, and an index for some rows.
SELECT count(*), sum(id) FROM notes WHERE to_tsvector('simple', body) @@ 'disk' AND to_tsvector('simple', body) @@ 'errors:*';
--> (count int8, sum int8)
--> 471 | 1129962
SELECT count(*), sum(id) FROM notes WHERE to_tsvector('simple', body) @@ 'disk' AND to_tsvector('simple', coalesce(title, 'untitled')) @@ '7';
--> (count int8, sum int8)
--> 47 | 90679
SELECT count(*), sum(id) FROM notes WHERE 'диск' @@ to_tsvector('simple', body) AND id BETWEEN 500 AND 4500 AND body LIKE '%5%';
--> (count int8, sum int8)
--> 54 | 117553
SELECT count(*), sum(id) FROM notes WHERE to_tsvector('english', body) @@ 'connect' AND kind = 3;
--> (count int8, sum int8)
--> 50 | 106949
SELECT count(*), max(ts_rank(to_tsvector('english', body), 'disk')) FROM notes WHERE to_tsvector('english', body) @@ 'conn:*' AND kind = 3;
--> (count int8, max float4)
--> 73 | 0.075990885
SELECT count(*) FROM notes WHERE to_tsvector('english', body) @@ 'conn:*' AND (kind = 3 OR id < 900);
--> (count int8)
--> 162
SELECT count(*) FROM notes a JOIN notes b ON b.id = a.id + 1 WHERE to_tsvector('english', a.body) @@ 'conn:*' AND b.kind = 3;
--> (count int8)
--> 53
SELECT count(*), sum(id) FROM notes WHERE to_tsvector('english', body) @@ 'connect';
--> (count int8, sum int8)
--> 362 | 830997
SELECT count(*), sum(id) FROM notes WHERE to_tsvector('simple', body) @@ 'ée' OR to_tsvector('simple', body) @@ 'größe';
--> (count int8, sum int8)
--> 522 | 1188697
SELECT count(*), sum(id) FROM notes WHERE NOT to_tsvector('simple', body) @@ 'disk';
--> (count int8, sum int8)
--> 845 | 1963071
SELECT id FROM notes WHERE to_tsvector('simple', body) @@ 'ошибка & error5' ORDER BY id DESC LIMIT 3;
--> (id int4)
--> 4680
--> 4632
--> 4629

-- Ranks read the index's documents, also through joins, views and shared results.
SELECT id, ts_rank(to_tsvector('simple', body), q) AS rank FROM notes, to_tsquery('simple', 'größe & ошибки') q
  WHERE to_tsvector('simple', body) @@ q ORDER BY rank DESC, id LIMIT 3;
--> (id int4, rank float4)
--> 86 | 0.09910322
--> 191 | 0.09910322
--> 739 | 0.09910322
SELECT n.id, v.word, ts_rank_cd(to_tsvector('simple', n.body), v.word::tsquery) AS rank, ts_headline('simple', n.title, '7') FROM vocabulary v
  JOIN notes n ON to_tsvector('simple', n.body) @@ v.word::tsquery JOIN vocabulary w ON w.n = n.kind WHERE v.n = 24 ORDER BY n.id LIMIT 3;
--> (id int4, word text, rank float4, ts_headline text)
--> 1 | שגיאה | 0.1 | note 1
--> 62 | שגיאה | 0.1 | note 12
--> 69 | שגיאה | 0.1 | note 19
SELECT a.id, b.id, to_tsvector('simple', a.body) @@ 'disks', to_tsvector('simple', b.body) @@ 'disks', b.ctid IS NULL
  FROM notes a JOIN notes b ON b.id = a.id + 1 WHERE a.id < 6 ORDER BY 1;
--> (id int4, id int4, ?column? bool, ?column? bool, ?column? bool)
--> 1 | 2 | t | f | f
--> 2 | 3 | f | f | f
--> 3 | 4 | f | t | f
--> 4 | 5 | t | f | f
--> 5 | 6 | f | t | f
CREATE VIEW shown AS SELECT body AS content, id, id + 1 AS next FROM notes WHERE kind < 5;
SELECT count(*), sum(next), sum(ts_rank(to_tsvector('simple', content), 'disk')::numeric(9, 5)) FROM shown WHERE to_tsvector('simple', content) @@ 'erro:*';
--> (count int8, sum int8, sum numeric)
--> 1349 | 3140404 | 65.22767
WITH hits AS MATERIALIZED (SELECT id, kind FROM notes WHERE to_tsvector('simple', body) @@ 'connection:*')
SELECT count(*) FROM hits a JOIN hits b ON b.id = a.id + a.kind;
--> (count int8)
--> 129
SELECT n, (SELECT count(*) FROM notes WHERE to_tsvector('simple', body) @@ (word || ':*')::tsquery),
    EXISTS (SELECT FROM notes WHERE kind = n AND to_tsvector('simple', body) @@ 'abcdefghij1 <-> disk')
  FROM vocabulary WHERE n IN (1, 4, 20) ORDER BY n;
--> (n int8, count int8, exists bool)
--> 1 | 3902 | t
--> 4 | 1892 | t
--> 20 | 220 | f
SELECT count(*) FROM vocabulary WHERE n IN (SELECT id FROM notes WHERE to_tsvector('simple', body) @@ 'diske:*');
--> (count int8)
--> 13

-- A table of searches, and functions of one value in FROM.
SELECT count(*), sum(n.id), sum(length(n.title)) FROM vocabulary v JOIN notes n ON to_tsvector('simple', n.body) @@ v.word::tsquery AND n.kind < v.n WHERE v.n BETWEEN 5 AND 7;
--> (count int8, sum int8, sum int8)
--> 1558 | 3669761 | 8644
SELECT v.n, count(n.id), count(n.body) FROM vocabulary v LEFT JOIN notes n ON to_tsvector('simple', n.body) @@ (v.word || ' & größe & é')::tsquery WHERE v.n > 33 GROUP BY 1 ORDER BY 1;
--> (n int8, count int8, count int8)
--> 34 | 0 | 0
--> 35 | 1 | 1
--> 36 | 1 | 1
SELECT count(*), count(n.id) FROM notes n RIGHT JOIN (VALUES ('disk & 00'::tsquery), ('none'), (NULL)) s (query) ON to_tsvector('simple', n.body) @@ query;
--> (count int8, count int8)
--> 275 | 273
SELECT count(*), min(q), min(l), min(o.ordinality) FROM vocabulary, to_tsquery('simple', NULL) none, upper('q') q, length('abc') l, lower('O') WITH ORDINALITY o WHERE n < l AND none IS NULL;
--> (count int8, min text, min int4, min int8)
--> 2 | Q | 3 | 1
SELECT count(*) FROM vocabulary, current_setting('no.such_setting') unread;
--> ERROR | 42704 | unrecognized configuration parameter "no.such_setting"
SELECT count(*) FROM notes, to_tsquery('simple', 'disk & & error') q WHERE to_tsvector('simple', body) @@ q;
--> ERROR | 42601 | syntax error in tsquery: "disk & & error"

-- The expression has a value for a row that an outer join lacks.
SELECT v.n, to_tsvector('simple', coalesce(n.title, 'untitled')) @@ 'untitled' FROM vocabulary v
  LEFT JOIN notes n ON n.id = v.n AND to_tsvector('simple', coalesce(n.title, 'untitled')) @@ '!8' WHERE v.n BETWEEN 7 AND 12 ORDER BY 1;
--> (n int8, ?column? bool)
--> 7 | f
--> 8 | t
--> 9 | t
--> 10 | f
--> 11 | t
--> 12 | f
SELECT count(*) FILTER (WHERE to_tsvector('simple', coalesce(n.title, 'untitled')) @@ 'untitled')
  FROM notes n FULL JOIN vocabulary v ON n.id = v.n + 4690;
--> (count int8)
--> 431

-- Writes and locks.
SELECT count(*) FROM (SELECT FROM notes WHERE to_tsvector('simple', body) @@ 'σφάλμα' FOR UPDATE) locked;
--> (count int8)
--> 192
UPDATE notes SET body = 'repaired' WHERE to_tsvector('simple', body) @@ 'σφάλμα';
--> 192 rows
DELETE FROM notes WHERE to_tsvector('simple', body) @@ 'repair:*' AND kind > 0;
--> 171 rows
INSERT INTO notes SELECT id + 10000, kind, title, 'copy' FROM notes WHERE to_tsvector('simple', body) @@ 'repair:*';
--> 21 rows
SELECT count(*) FILTER (WHERE to_tsvector('simple', body) @@ 'repaired'), count(*) FILTER (WHERE to_tsvector('simple', body) @@ 'copy') FROM notes;
--> (count int8, count int8)
--> 21 | 21

-- Older rows have the default of an added column.
ALTER TABLE notes ADD COLUMN labels tsvector DEFAULT 'old note';
CREATE INDEX ON notes USING gin (labels);
INSERT INTO notes (id, labels) SELECT -g, 'new note' FROM generate_series(1, 200) g;
--> 200 rows
SELECT word, (SELECT count(*) FROM notes WHERE labels @@ word::tsquery) FROM unnest(ARRAY['old', 'new', 'note & old', 'p']) word;
--> (word text, count int8)
--> old | 4123
--> new | 200
--> note & old | 4123
--> p | 0

-- A document that a query shows is made anew.
CREATE TEXT SEARCH CONFIGURATION changing (COPY = english);
CREATE TABLE remarks AS SELECT 'running dogs' AS body;
--> 1 row
CREATE INDEX ON remarks USING gin (to_tsvector('changing', body));
ALTER TEXT SEARCH CONFIGURATION changing ALTER MAPPING FOR asciiword WITH simple;
SELECT to_tsvector('changing', body) @@ 'running' FROM remarks;
--> (?column? bool)
--> t
SELECT to_tsvector('changing', body) FROM remarks;
--> (to_tsvector tsvector)
--> 'dogs':2 'running':1
REINDEX TABLE remarks;
SELECT to_tsvector('changing', body) @@ 'running' FROM remarks;
--> (?column? bool)
--> t
