-- The work for a statement grows with its length, not with a power of its depth.
CREATE TABLE t (a int PRIMARY KEY, c int, b bool);
INSERT INTO t SELECT g, nullif(g % 5, 0), g % 2 = 0 FROM generate_series(1, 12) g;
--> 12 rows
CREATE FUNCTION nested(form text, innermost text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  FOR level IN 1..40 LOOP
    innermost := replace(replace(form, '#', level::text), '@', innermost);
  END LOOP;
  RETURN innermost;
END $$;
CREATE FUNCTION answer(query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  found text;
BEGIN
  EXECUTE format('SELECT string_agg(x::text, '' '' ORDER BY x) FROM (%s) x', query) INTO found;
  RETURN found;
END $$;

SELECT form, answer(format('SELECT %s FROM t', nested(form, 'c'))) FROM unnest(ARRAY['greatest(@, a - #)', 'least(a + #, @, 3)',
  'nullif(@, # + 2)', 'CASE @ WHEN 1 THEN 2 WHEN 2 THEN 3 WHEN 3 THEN 1 END']) form;
--> (form text, answer text)
--> greatest(@, a - #) | (1) (2) (3) (4) (4) (5) (6) (7) (8) (9) (10) (11)
--> least(a + #, @, 3) | (1) (1) (1) (2) (2) (2) (3) (3) (3) (3) (3) (3)
--> nullif(@, # + 2) | (1) (1) (1) (2) (2) (2) () () () () () ()
--> CASE @ WHEN 1 THEN 2 WHEN 2 THEN 3 WHEN 3 THEN 1 END | (1) (1) (2) (2) (2) (3) (3) (3) () () () ()
SELECT form, answer('SELECT a FROM t WHERE ' || nested(form, 'b')) FROM unnest(ARRAY['(a = # - 37 OR a > 5 AND @)',
  '(c = # + 3 OR c = # + 4 OR c > 1 AND @)', '((@, a) > (true, 3))']) form;
--> (form text, answer text)
--> (a = # - 37 OR a > 5 AND @) | (3) (6) (8) (10) (12)
--> (c = # + 3 OR c = # + 4 OR c > 1 AND @) | (2) (4) (8) (9) (12)
--> ((@, a) > (true, 3)) | (4) (6) (8) (10) (12)
SELECT answer(nested('SELECT DISTINCT c, b FROM (@) q', 'TABLE t'));
--> (answer text)
--> (1,f) (1,t) (2,f) (2,t) (3,f) (3,t) (4,f) (4,t) (,f) (,t)
SELECT answer(format('SELECT q.c, t.b FROM (%s) q JOIN t USING (a) ORDER BY a LIMIT 2',
  nested('WITH w# AS (@) SELECT x.a, y.c FROM w# x JOIN w# y USING (a)', 'TABLE t')));
--> (answer text)
--> (1,f) (2,t)

-- Long lists of GREATEST and LEAST. The first of equal values wins, and NULLs do not count.
SELECT answer(format('SELECT greatest(%1$s), least(%1$s) FROM t', string_agg(format('(c * %s + 7) %% 1009 + a', g), ', ')))
  FROM generate_series(1, 500) g;
--> (answer text)
--> (508,9) (513,14) (518,19) (1009,3) (1009,11) (1011,6) (1014,8) (1014,16) (1016,11) (1019,21) (,) (,)
SELECT greatest(1, 2.0, NULL, 2.00, 1, 0, 2.000, 2), least(NULL, NULL, NULL, NULL, 1.0, 3, 1.00, 2), greatest(NULL, NULL, NULL, NULL, NULL, NULL, NULL);
--> (greatest numeric, least numeric, greatest text)
--> 2.0 | 1.0 | NULL
CREATE TABLE words (word text COLLATE "en-x-icu");
INSERT INTO words VALUES ('c'), ('Z');
--> 2 rows
SELECT greatest(word, word || 'a', word || 'B', 'b' || word, 'C' || word, 'a' || word, 'B' || word) FROM words ORDER BY word;
--> (greatest text)
--> Cc
--> ZB

-- Such a list as a key, in a stored column and in a view.
ALTER TABLE t ADD most int GENERATED ALWAYS AS (greatest(a % 2, a % 3, a % 4, a % 5, a % 6, a % 7, c)) STORED;
CREATE INDEX ON t (least(a + 1, a * 2, c + 3, c * 3, 9, 20 - a, 30));
CREATE VIEW counts AS SELECT least(a + 1, a * 2, c + 3, c * 3, 9, 20 - a, 30) AS least, count(*), sum(most) FROM t GROUP BY 1;
SELECT * FROM counts ORDER BY 1;
--> (least int4, count int8, sum int8)
--> 2 | 1 | 1
--> 3 | 3 | 13
--> 4 | 1 | 3
--> 5 | 3 | 12
--> 6 | 2 | 8
--> 7 | 1 | 4
--> 9 | 1 | 4
SELECT a FROM t WHERE least(a + 1, a * 2, c + 3, c * 3, 9, 20 - a, 30) = 5 ORDER BY 1;
--> (a int4)
--> 4
--> 7
--> 12
SELECT a FROM t WHERE a > greatest(1, 2, 3, 4, 10, 6, 7) ORDER BY 1;
--> (a int4)
--> 11
--> 12

-- Each type has two fields of the one before.
CREATE TYPE pair0 AS (x int);
DO $$ BEGIN
  FOR i IN 1..14 LOOP EXECUTE format('CREATE TYPE pair%s AS (l pair%2$s, r pair%2$s)', i, i - 1); END LOOP;
END $$;
CREATE TABLE pairs (small pair1, large pair14);
INSERT INTO pairs VALUES ('("(1)","(2)")');
--> 1 row
ALTER TYPE pair0 ADD ATTRIBUTE y int;
TABLE pairs;
--> (small pair1, large pair14)
--> ("(1,)","(2,)") | NULL
