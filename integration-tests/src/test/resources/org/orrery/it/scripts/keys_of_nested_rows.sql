-- Enums and collations order rows wherever these lie: in arrays, in other rows, behind functions.
CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
CREATE TYPE pair AS (m mood, t text COLLATE "en-x-icu");
CREATE TYPE nest AS (p pair, t text COLLATE "en-x-icu");
CREATE TABLE e (id int, m mood, t text COLLATE "en-x-icu", p pair, ps pair[]);
INSERT INTO e SELECT id, m::mood, t, (m, t)::pair, ARRAY[(m, t)::pair]
  FROM (VALUES (1, 'sad', 'a'), (2, 'sad', 'B'), (3, 'happy', 'a'), (4, 'ok', 'c')) v(id, m, t);
--> 4 rows
SELECT id FROM e ORDER BY ps;
--> (id int4)
--> 1
--> 2
--> 4
--> 3
SELECT id FROM e ORDER BY (p, t)::nest;
--> (id int4)
--> 1
--> 2
--> 4
--> 3
SELECT id, ps < '{"(sad,B)"}', p > ALL ('{"(sad,a)"}'::pair[]), ps > ANY (SELECT ps FROM e WHERE id = 2),
  width_bucket(p, '{"(sad,B)","(ok,a)"}') FROM e ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, width_bucket int4)
--> 1 | t | f | f | 0
--> 2 | f | t | f | 1
--> 3 | f | t | t | 2
--> 4 | f | t | t | 2
SELECT min(ps), max(ps), max(ARRAY[ROW(m, id)]) FROM e;
--> (min _pair, max _pair, max _record)
--> {"(sad,a)"} | {"(happy,a)"} | {"(happy,3)"}
SELECT id FROM (SELECT lag(ROW(m, t), 0) OVER () AS r, id FROM e) x ORDER BY r;
--> (id int4)
--> 1
--> 2
--> 4
--> 3
SELECT id FROM (SELECT unnest(ARRAY[ROW(m, t)]) AS r, id FROM e) x ORDER BY r;
--> (id int4)
--> 1
--> 2
--> 4
--> 3
SELECT id FROM (SELECT array_agg(ROW(m, t)) AS r, id FROM e GROUP BY id) x ORDER BY r;
--> (id int4)
--> 1
--> 2
--> 4
--> 3
SELECT id FROM (SELECT CASE WHEN id > 0 THEN ROW(t, id) END AS r, id FROM e) x ORDER BY r;
--> (id int4)
--> 1
--> 3
--> 2
--> 4
SELECT id FROM (SELECT ROW(ROW(m, t), 1) AS r, id FROM e) x ORDER BY r;
--> (id int4)
--> 1
--> 2
--> 4
--> 3
SELECT id FROM (SELECT (SELECT ROW(p)) AS r, id FROM e) x ORDER BY r;
--> (id int4)
--> 1
--> 2
--> 4
--> 3

-- SEARCH and CYCLE call the fields of their rows like the columns.
WITH RECURSIVE r(t, n) AS (SELECT t, 0 FROM e WHERE id < 3 UNION ALL SELECT t, n + 1 FROM r WHERE n < 1)
  SEARCH DEPTH FIRST BY t SET o SELECT t, n, to_json(o) FROM r ORDER BY o;
--> (t text, n int4, to_json json)
--> a | 0 | [{"t":"a"}]
--> a | 1 | [{"t":"a"},{"t":"a"}]
--> B | 0 | [{"t":"B"}]
--> B | 1 | [{"t":"B"},{"t":"B"}]
WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n % 2 + 1 FROM r)
  SEARCH BREADTH FIRST BY n SET o CYCLE n SET seen USING way
  SELECT to_json(o), seen, to_json(way) FROM r ORDER BY o;
--> (to_json json, seen bool, to_json json)
--> {"*DEPTH*":0,"n":1} | f | [{"n":1}]
--> {"*DEPTH*":1,"n":2} | f | [{"n":1},{"n":2}]
--> {"*DEPTH*":2,"n":1} | t | [{"n":1},{"n":2},{"n":1}]

-- The columns of a function's rows have the collations of their type.
CREATE FUNCTION all_of_e() RETURNS SETOF e LANGUAGE plpgsql AS 'BEGIN RETURN QUERY TABLE e; END';
SELECT t FROM all_of_e() ORDER BY t;
--> (t text)
--> a
--> a
--> B
--> c
SELECT t FROM unnest(ARRAY(SELECT p FROM e)) ORDER BY t;
--> (t text)
--> a
--> a
--> B
--> c

-- Functions behind operators and users' aggregates compare under their arguments' collation.
SELECT text_larger(t, 'b'), text_smaller(t, 'b'), text_lt(t, 'b'), btarraycmp(ARRAY[t], '{b}') FROM e ORDER BY id;
--> (text_larger text, text_smaller text, text_lt bool, btarraycmp int4)
--> b | a | t | -1
--> B | b | f | 1
--> b | a | t | -1
--> c | b | f | 1
CREATE FUNCTION larger(anyelement, anyelement) RETURNS anyelement LANGUAGE sql STRICT AS 'SELECT greatest($1, $2)';
CREATE AGGREGATE largest(anyelement) (SFUNC = larger, STYPE = anyelement);
CREATE AGGREGATE largest_text(text) (SFUNC = text_larger, STYPE = text);
SELECT largest(t), largest_text(t), largest(t COLLATE "C") FROM e WHERE id < 3;
--> (largest text, largest_text text, largest text)
--> B | B | a

-- A user's range in an anonymous row is ordered by its bounds.
CREATE TYPE span AS RANGE (SUBTYPE = float8);
SELECT s FROM unnest('{"[10,11)","(9,10)","[9,)","[9,10]","[9,10)",empty,"(,3)",NULL}'::span[]) s ORDER BY ROW(s);
--> (s span)
--> empty
--> (,3)
--> [9,10)
--> [9,10]
--> [9,)
--> (9,10)
--> [10,11)
--> NULL

-- Rows are equal where a nondeterministic collation finds their fields equal.
CREATE COLLATION folded (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TYPE tag AS (label text COLLATE folded);
CREATE TABLE g (id int, t text COLLATE folded, tag tag);
INSERT INTO g VALUES (1, 'a', '(a)'), (2, 'B', '(B)'), (3, 'b', '(b)');
--> 3 rows
SELECT (SELECT count(*) FROM (SELECT tag FROM g UNION SELECT tag FROM g) x),
  (SELECT count(*) FROM (SELECT ROW(t) FROM g EXCEPT SELECT ROW(t) FROM g WHERE id = 2) x),
  (SELECT count(*) FROM (SELECT ROW(t) AS r FROM g) x JOIN (SELECT ROW(t) AS r FROM g) y USING (r));
--> (count int8, count int8, count int8)
--> 2 | 1 | 5
SELECT tag IN ('(b)', '(c)'), tag IS DISTINCT FROM '(b)'::tag, nullif(tag, '(b)'::tag),
  r IN (SELECT ROW(t) FROM g WHERE id = 2) FROM (SELECT *, ROW(t) AS r FROM g) x ORDER BY id;
--> (?column? bool, ?column? bool, nullif tag, ?column? bool)
--> f | t | (a) | f
--> t | f | NULL | t
--> t | f | NULL | t
-- Rows of a table and of its copy compare by their fields' collations.
CREATE TABLE labels (t text COLLATE folded, n numeric);
CREATE TABLE label_copies (gone int, u text COLLATE folded, m numeric);
ALTER TABLE label_copies DROP gone;
INSERT INTO labels VALUES ('a', 1.0), ('b', NULL), ('c', 3);
--> 3 rows
INSERT INTO label_copies VALUES ('A', 1.00), ('B', NULL), ('C', 4);
--> 3 rows
SELECT t, u FROM labels a JOIN label_copies b ON a = b ORDER BY n;
--> (t text, u text)
--> a | A
--> b | B
SELECT t, u, a < b, a IS DISTINCT FROM b FROM labels a, label_copies b ORDER BY n, m;
--> (t text, u text, ?column? bool, ?column? bool)
--> a | A | f | f
--> a | C | t | t
--> a | B | t | t
--> c | A | f | t
--> c | C | t | t
--> c | B | f | t
--> b | A | f | t
--> b | C | t | t
--> b | B | f | f
-- So do they in IN and ANY, and beside an anonymous row.
SELECT t, a IN (SELECT b FROM label_copies b) AS listed, a = ANY (ARRAY(SELECT b FROM label_copies b)) AS element,
  a NOT IN (SELECT ROW(u, m) FROM label_copies) AS missing FROM labels a ORDER BY n;
--> (t text, listed bool, element bool, missing bool)
--> a | t | t | f
--> c | f | f | t
--> b | t | t | f
SELECT t, u FROM labels a JOIN (SELECT * FROM label_copies OFFSET 0) b ON a = b ORDER BY n;
--> (t text, u text)
--> a | A
--> b | B
-- Rows of two types order an enum by its places.
CREATE TYPE grade AS ENUM ('low', 'high');
CREATE TYPE given AS (g grade);
CREATE TYPE wanted AS (g grade);
SELECT ROW('low')::given < ANY (ARRAY[ROW('high')::wanted]);
--> (?column? bool)
--> t
