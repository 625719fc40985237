-- Stored text follows a renamed field, however it came by the row.
CREATE TYPE pair AS (x int, y text, list int[]);
CREATE TABLE pairs (one pair, many pair[]);
INSERT INTO pairs VALUES ((1, 'a', '{7}'), ARRAY[(2, 'b', NULL)::pair]);
--> 1 row
CREATE FUNCTION both_of(OUT found pair, OUT n int) LANGUAGE sql AS $$ SELECT (3, 'c', NULL)::pair, 1 $$;
CREATE FUNCTION second_of(pair, pair) RETURNS pair LANGUAGE sql RETURN $2;
CREATE OPERATOR ## (LEFTARG = pair, RIGHTARG = pair, FUNCTION = second_of);
CREATE VIEW ways (way, y) AS
  SELECT 'joined arrays', ((many || one)[2]).y FROM pairs
  UNION ALL SELECT 'operator', (one ## many[1]).y FROM pairs
  UNION ALL SELECT 'cast', (s.one).y FROM (SELECT one::pair FROM pairs) s
  UNION ALL SELECT 'call', (s.unnest).y FROM (SELECT unnest(many) FROM pairs) s
  UNION ALL SELECT 'field', (s.one).y FROM (SELECT (p).one FROM (SELECT p FROM pairs p) whole) s
  UNION ALL SELECT 'output', (found).y FROM both_of()
  UNION ALL SELECT 'output of a call', ((both_of()).found).y
  UNION ALL SELECT 'defined', (k).y FROM jsonb_to_record('{"k": null}') AS r (k pair)
  UNION ALL SELECT 'element', s.list::text FROM (SELECT (one).list[1] FROM pairs) s;
CREATE FUNCTION overwrite() RETURNS void LANGUAGE sql BEGIN ATOMIC UPDATE pairs SET one.y = 'w', many[1].y = 'w'; END;
CREATE TABLE arrivals (y text);
CREATE RULE pairing AS ON INSERT TO arrivals DO ALSO INSERT INTO pairs (one.y) VALUES (new.y);
CREATE RULE leaving AS ON DELETE TO pairs WHERE (old.one).y = 'r' DO INSTEAD DELETE FROM arrivals WHERE y = (old.one).y;
ALTER TYPE pair RENAME ATTRIBUTE y TO label;
ALTER TYPE pair RENAME ATTRIBUTE list TO numbers;
SELECT * FROM ways ORDER BY way;
--> (way text, y text)
--> call | b
--> cast | a
--> defined | NULL
--> element | 7
--> field | a
--> joined arrays | a
--> operator | b
--> output | c
--> output of a call | c
SELECT overwrite();
--> (overwrite void)
--> NULL
INSERT INTO arrivals VALUES ('r');
--> 1 row
DELETE FROM pairs WHERE many IS NULL;
SELECT count(*) FROM arrivals;
--> (count int8)
--> 0
SELECT * FROM pairs ORDER BY one;
--> (one pair, many _pair)
--> (1,w,{7}) | {"(2,w,)"}
--> (,r,) | NULL
ALTER TYPE pair DROP ATTRIBUTE label;
--> ERROR | 2BP01 | cannot drop column label of composite type pair because other objects depend on it
--> detail: view ways depends on column label of composite type pair¶function overwrite() depends on column label of composite type pair¶rule pairing on table arrivals depends on column label of composite type pair¶rule leaving on table pairs depends on column label of composite type pair
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- So does a constant that names a schema.
CREATE SCHEMA before_renaming;
CREATE VIEW home AS SELECT 'before_renaming'::regnamespace AS name;
ALTER SCHEMA before_renaming RENAME TO after_renaming;
SELECT name, pg_get_viewdef('home') FROM home;
--> (name regnamespace, pg_get_viewdef text)
--> after_renaming | « SELECT 'after_renaming'::regnamespace AS name;»
DROP SCHEMA after_renaming;
--> ERROR | 2BP01 | cannot drop schema after_renaming because other objects depend on it
--> detail: view home depends on schema after_renaming
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- A field that is written like a call follows its new name.
CREATE TYPE two_sides AS (near int, far int);
CREATE TABLE swapped (p int, q int, s two_sides, CHECK (near(s) < far(s)));
INSERT INTO swapped VALUES (1, 2, '(3,4)');
--> 1 row
SELECT p(swapped) FROM swapped GROUP BY p;
--> (p int4)
--> 1
CREATE VIEW called AS SELECT p(w), near(s), (SELECT i.q FROM (SELECT q(w)) i) FROM swapped w;
CREATE FUNCTION called_in_write() RETURNS int BEGIN ATOMIC UPDATE swapped SET q = q RETURNING (SELECT i.p FROM (SELECT p(swapped)) i); END;
ALTER TABLE swapped RENAME p TO r;
ALTER TABLE swapped RENAME q TO p;
ALTER TYPE two_sides RENAME ATTRIBUTE near TO close;
SELECT *, called_in_write() FROM called;
--> (p int4, near int4, q int4, called_in_write int4)
--> 1 | 3 | 2 | 1
SELECT pg_get_viewdef('called');
--> (pg_get_viewdef text)
--> « SELECT w.r AS p,¶    (w.s).close AS near,¶    ( SELECT i.q¶           FROM ( SELECT w.p AS q) i) AS q¶   FROM swapped w;»
INSERT INTO swapped VALUES (1, 2, '(4,3)');
--> ERROR | 23514 | new row for relation "swapped" violates check constraint "swapped_s_check"
--> detail: Failing row contains (1, 2, (4,3)).
--> schema: fields_in_stored_text
--> table: swapped
--> constraint: swapped_s_check
CREATE FUNCTION doubled(int) RETURNS int IMMUTABLE RETURN 2 * $1;
CREATE TABLE by_function (n int) PARTITION BY LIST (doubled(n));
INSERT INTO by_function VALUES (1);
--> ERROR | 23514 | no partition of relation "by_function" found for row
--> detail: Partition key of the failing row contains (doubled(n)) = (2).
--> schema: fields_in_stored_text
--> table: by_function

-- Rows that come through joins, unions and recursion, and a column with the name of its table.
CREATE TYPE spot AS (x int, y int);
CREATE TABLE place (place spot CHECK ((place).x > 0));
CREATE UNIQUE INDEX ON place (((place).x));
INSERT INTO place VALUES ('(1,2)');
--> 1 row
CREATE VIEW routes (way, x) AS
  SELECT 'named like its table', (place).x FROM place
  UNION ALL SELECT 'join', (j.place).x FROM (place a JOIN place b USING (place)) j
  UNION ALL SELECT 'using', (j.place).x FROM place a JOIN place b USING (place) AS j
  UNION ALL SELECT 'union', (s.p).x FROM (SELECT NULL AS p UNION ALL SELECT a.place FROM place a) s
  UNION ALL SELECT 'values', (s.p).x FROM (VALUES (NULL), ('(3,4)'::spot)) s (p)
  UNION ALL SELECT 'whole row', ((s).p).x FROM (SELECT a.place AS p FROM place a) s;
CREATE VIEW walk AS
  WITH RECURSIVE r AS (SELECT a.place AS p, 0 AS n FROM place a UNION ALL SELECT p, n + (p).y FROM r WHERE n < 1)
  SELECT n FROM r;
ALTER TYPE spot DROP ATTRIBUTE y;
--> ERROR | 2BP01 | cannot drop column y of composite type spot because other objects depend on it
--> detail: view walk depends on column y of composite type spot
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER TYPE spot RENAME ATTRIBUTE x TO east;
ALTER TYPE spot RENAME ATTRIBUTE y TO north;
SELECT * FROM routes ORDER BY 1, 2;
--> (way text, x int4)
--> join | 1
--> named like its table | 1
--> union | 1
--> union | NULL
--> using | 1
--> values | 3
--> values | NULL
--> whole row | 1
SELECT * FROM walk;
--> (n int4)
--> 0
--> 2
INSERT INTO place VALUES ('(1,5)'), ('(2,5)') ON CONFLICT DO NOTHING;
--> 1 row
