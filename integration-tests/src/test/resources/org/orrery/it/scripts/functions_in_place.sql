-- Short SQL functions in the place of their calls, and fields of rows that need not be made.

CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE TYPE spot AS (x int, y int);
CREATE TABLE note (id int PRIMARY KEY, gone int, title varchar(9), code char(3), mood mood, spot spot, price numeric(5, 2));
ALTER TABLE note DROP gone;
INSERT INTO note VALUES (1, 'one', 'a', 'sad', (1, 2), 1.5), (2, NULL, 'b', 'glad', (NULL, NULL), 0), (3, 'three', NULL, NULL, NULL, NULL);
--> 3 rows
CREATE TABLE blank (id int, text text);
INSERT INTO blank VALUES (NULL, NULL), (1, NULL), (2, 'two');
--> 3 rows

SELECT (n).id, (n).title, (n).code, (n).mood, (n).spot, ((n).spot).y, (n).price FROM (SELECT n FROM note n) x ORDER BY (n).mood DESC;
--> (id int4, title varchar, code bpchar, mood mood, spot spot, y int4, price numeric)
--> 3 | three | NULL | NULL | NULL | NULL | NULL
--> 2 | NULL | «b  » | glad | (,) | NULL | 0.00
--> 1 | one | «a  » | sad | (1,2) | 2 | 1.50
SELECT (n).id, (b).text, b IS NULL AS none, b IS NOT NULL AS whole, n IS NOT NULL AS full_note
  FROM (SELECT n, b FROM note n LEFT JOIN blank b USING (id)) x ORDER BY 1;
--> (id int4, text text, none bool, whole bool, full_note bool)
--> 1 | NULL | f | f | t
--> 2 | two | f | t | f
--> 3 | NULL | t | f | f
SELECT n.id, b.id FROM note n FULL JOIN blank b USING (id) WHERE b IS NULL ORDER BY 1;
--> (id int4, id int4)
--> 3 | NULL
--> NULL | NULL
SELECT (c).one FROM (SELECT c FROM note LEFT JOIN (SELECT 1 AS one) c ON id = 2) x ORDER BY 1;
--> (one int4)
--> 1
--> NULL
--> NULL
SELECT (b).id, b IS NULL AS none FROM blank b GROUP BY b ORDER BY 1;
--> ERROR | 42803 | column "b.id" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 9
SELECT (r).f1 FROM (SELECT ROW(id, price) AS r FROM note) x WHERE (r).f2 > 0;
--> (f1 int4)
--> 1
SELECT (n).title FROM (SELECT n FROM note n UNION ALL SELECT n FROM note n) x WHERE (n).code = 'a';
--> (title varchar)
--> one
--> one

CREATE FUNCTION label(n note) RETURNS text LANGUAGE sql STABLE AS $$SELECT coalesce(n.title, '?') || n.id::text$$;
CREATE FUNCTION strict_label(n note) RETURNS text LANGUAGE sql STRICT AS $$SELECT coalesce(n.title, '?')$$;
SELECT n.label, n.strict_label FROM blank b LEFT JOIN note n USING (id) ORDER BY b.id;
--> (label text, strict_label text)
--> one1 | one
--> ?2 | ?
--> NULL | NULL

-- A strict function gives NULL for NULL, whatever its body would.
CREATE FUNCTION next_of(int) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1 + 1';
CREATE FUNCTION first_of(int, int) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1';
CREATE FUNCTION or_zero(int) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT coalesce($1, 0)';
CREATE FUNCTION listed(int) RETURNS text LANGUAGE sql STABLE STRICT AS $$SELECT concat($1, '.')$$;
CREATE FUNCTION either(bool, bool) RETURNS bool LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1 OR $2';
SELECT next_of(id), first_of(7, id), first_of(id, NULL), or_zero(id), listed(id), either(true, id > 1), next_of(coalesce(id, 5)) FROM blank ORDER BY id;
--> (next_of int4, first_of int4, first_of int4, or_zero int4, listed text, either bool, next_of int4)
--> 2 | 7 | NULL | 1 | 1. | t | 2
--> 3 | 7 | NULL | 2 | 2. | t | 3
--> NULL | NULL | NULL | NULL | NULL | NULL | 6
SELECT next_of(NULL), first_of(1, NULL), first_of(1, 2), or_zero(NULL), listed(NULL), either(true, NULL);
--> (next_of int4, first_of int4, first_of int4, or_zero int4, listed text, either bool)
--> NULL | NULL | 1 | NULL | NULL | NULL

-- An argument with an effect is computed once.
CREATE FUNCTION twice(bigint) RETURNS bigint LANGUAGE sql IMMUTABLE AS 'SELECT $1 + $1';
CREATE SEQUENCE numbers;
SELECT twice(nextval('numbers')), twice(id + 1), twice(twice(twice(twice(twice(id))))), twice((SELECT max(id) FROM blank)) FROM note ORDER BY id;
--> (twice int8, twice int8, twice int8, twice int8)
--> 2 | 4 | 32 | 4
--> 4 | 6 | 64 | 4
--> 6 | 8 | 96 | 4
SELECT twice(count(*)), twice(generate_series(1, 2)) FROM note;
--> (twice int8, twice int8)
--> 6 | 2
--> 6 | 4
SELECT twice(10 / (id - 2)) FROM note;
--> ERROR | 22012 | division by zero

-- Indexes find what such functions and rows ask for.
CREATE FUNCTION is_looked_up(query text, OUT answer text, OUT few bool) LANGUAGE plpgsql AS $$
DECLARE plan json;
BEGIN
  EXECUTE format('SELECT array(%s)', query) INTO answer;
  EXECUTE 'EXPLAIN (FORMAT JSON) ' || query INTO plan;
  few := plan::text LIKE '%Index Cond%';
END $$;
CREATE TABLE word (id int PRIMARY KEY, text text);
INSERT INTO word SELECT g, 'W' || g FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE FUNCTION folded(text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT lower($1)';
CREATE FUNCTION shown(w word) RETURNS text LANGUAGE sql IMMUTABLE AS $$SELECT CASE WHEN w.id IN (1, 2) THEN '' ELSE w.text END$$;
CREATE FUNCTION is_first(w word) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT w.id > 0 AND w.id < 3';
CREATE FUNCTION is_id(int, int) RETURNS bool LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1 = $2';
CREATE INDEX ON word (folded(text));
CREATE INDEX ON word (next_of(id));
CREATE INDEX ON word (shown(word));
CREATE FUNCTION cased(text, how text) RETURNS text LANGUAGE sql IMMUTABLE
  AS $$SELECT CASE WHEN how = 'up' THEN upper($1) WHEN how = 'down' THEN lower($1) || '.' END$$;
CREATE INDEX ON word (cased(text, 'down'));
ANALYZE word;
SELECT * FROM is_looked_up($$SELECT id FROM word WHERE cased(text, 'down') = 'w7.'$$);
--> (answer text, few bool)
--> {7} | t
SELECT * FROM is_looked_up($$SELECT id FROM word WHERE folded(text) = 'w7'$$);
--> (answer text, few bool)
--> {7} | t
SELECT * FROM is_looked_up($$SELECT id FROM word WHERE lower(text) = 'w7'$$);
--> (answer text, few bool)
--> {7} | t
SELECT * FROM is_looked_up($$SELECT id FROM word WHERE next_of(id) = 7$$);
--> (answer text, few bool)
--> {6} | t
SELECT * FROM is_looked_up($$SELECT id FROM word w WHERE w.shown = 'W7'$$);
--> (answer text, few bool)
--> {7} | t
SELECT * FROM is_looked_up($$SELECT id FROM word w WHERE w.is_first ORDER BY text$$);
--> (answer text, few bool)
--> {1,2} | t
SELECT * FROM is_looked_up($$SELECT text FROM word WHERE is_id(id, 7)$$);
--> (answer text, few bool)
--> {W7} | t
SELECT * FROM is_looked_up($$SELECT (w).text FROM (SELECT w FROM word w) x WHERE (w).id = 7$$);
--> (answer text, few bool)
--> {W7} | t

-- A NULL keeps a STRICT function from failing on its other arguments.
CREATE FUNCTION share(int, int) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT 10 / $1 + $2';
SELECT share(0, NULL), share(id - 1, NULL) FROM note ORDER BY id;
--> (share int4, share int4)
--> NULL | NULL
--> NULL | NULL
--> NULL | NULL
PREPARE shared(int, int) AS SELECT share($1, $2);
EXECUTE shared(0, NULL);
--> (share int4)
--> NULL

-- The arguments and the result have the collation of the call, not of the body.
CREATE TABLE term (en text COLLATE "en-x-icu", plain text COLLATE "C");
INSERT INTO term VALUES ('a', 'a'), ('B', 'B');
--> 2 rows
CREATE FUNCTION english(t term) RETURNS text LANGUAGE sql IMMUTABLE STRICT AS 'SELECT t.en';
CREATE FUNCTION bytewise(text) RETURNS text LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1 COLLATE "C"';
CREATE FUNCTION precedes(text, text) RETURNS bool LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1 < $2';
CREATE FUNCTION joined(text, text) RETURNS text LANGUAGE sql IMMUTABLE STRICT AS 'SELECT upper($1) || $2';
SELECT collation for (english(term)), collation for (bytewise(en)), bytewise(en) < 'B' AS is_before FROM term ORDER BY plain;
--> (pg_collation_for text, pg_collation_for text, is_before bool)
--> "default" | "en-x-icu" | f
--> "default" | "en-x-icu" | t
SELECT bytewise('a' COLLATE "en-x-icu") < 'B' AS is_before, precedes(en, plain), joined('é', plain), joined('é', en) FROM term ORDER BY plain;
--> (is_before bool, precedes bool, joined text, joined text)
--> t | f | éB | ÉB
--> t | f | éa | Éa
