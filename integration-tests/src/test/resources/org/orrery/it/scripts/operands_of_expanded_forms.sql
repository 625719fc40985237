-- Forms that the binder writes out keep the meaning of their operands.

CREATE TABLE hosts (id int, name text);
INSERT INTO hosts VALUES (1, 'Ab'), (2, 'cd'), (3, NULL), (4, 'AB');
--> 4 rows
CREATE TABLE patterns (id int, pattern text);
INSERT INTO patterns VALUES (1, 'a%'), (3, 'x'), (3, '2');
--> 3 rows

-- The operand of ANY or ALL may be a key of groups.
SELECT lower(name), count(*) FROM hosts GROUP BY lower(name) HAVING lower(name) LIKE ANY (SELECT pattern FROM patterns);
--> (lower text, count int8)
--> ab | 2
SELECT lower(name) || 'z' NOT LIKE ALL (SELECT pattern FROM patterns) AS other FROM hosts GROUP BY lower(name) ORDER BY 1;
--> (other bool)
--> f
--> t
--> NULL
SELECT id / 2 AS half, (id / 2, count(*)) < ANY (SELECT id - 1, 1 FROM patterns) AS less FROM hosts GROUP BY id / 2 ORDER BY 1;
--> (half int4, less bool)
--> 0 | t
--> 1 | t
--> 2 | f
SELECT lower(name), lower(name) LIKE ANY (SELECT pattern FROM patterns) AS matches FROM hosts GROUP BY id, name, ROLLUP (lower(name)) HAVING id = 1 ORDER BY 1;
--> (lower text, matches bool)
--> ab | t
--> NULL | NULL
SELECT (SELECT lower(h.name) LIKE ANY (SELECT pattern FROM patterns) AND p.id / 2 = 0 FROM patterns p GROUP BY p.id / 2 ORDER BY 1 DESC LIMIT 1) AS matches FROM hosts h ORDER BY h.id;
--> (matches bool)
--> t
--> f
--> NULL
--> t
SELECT (SELECT lower(name) LIKE ANY (SELECT pattern FROM patterns)) FROM hosts GROUP BY lower(name);
--> ERROR | 42803 | subquery uses ungrouped column "hosts.name" from outer query
--> position: 22
SELECT lower(name) LIKE ANY (SELECT lower(name)) FROM hosts GROUP BY lower(name);
--> ERROR | 42803 | subquery uses ungrouped column "hosts.name" from outer query
--> position: 43

-- The collation of either side counts.
CREATE TABLE letters (plain text COLLATE "C");
INSERT INTO letters VALUES ('é');
--> 1 row
SELECT 'É' ILIKE ANY (SELECT plain FROM letters) AS of_column, plain ~* ANY (SELECT 'É') AS of_operand, max('É') OVER () ILIKE ANY (SELECT plain FROM letters) AS of_window FROM letters;
--> (of_column bool, of_operand bool, of_window bool)
--> f | f | f

-- A volatile subquery is computed once.
CREATE SEQUENCE draws;
SELECT name NOT LIKE ALL (SELECT nextval('draws')::text FROM patterns) AS other FROM hosts ORDER BY id;
--> (other bool)
--> t
--> t
--> NULL
--> t
SELECT currval('draws');
--> (currval int8)
--> 3

-- So is the key of a frame with a distance.
SELECT count(*) OVER (ORDER BY nextval('draws') RANGE 1 PRECEDING) FROM hosts;
--> (count int8)
--> 1
--> 2
--> 2
--> 2
SELECT currval('draws');
--> (currval int8)
--> 7
SELECT count(*) OVER (w RANGE BETWEEN 1 PRECEDING AND 1 FOLLOWING), count(*) OVER (w RANGE 2 PRECEDING) FROM hosts WINDOW w AS (ORDER BY nextval('draws')::float8 DESC);
--> (count int8, count int8)
--> 2 | 1
--> 3 | 2
--> 3 | 3
--> 2 | 3
SELECT count(*) OVER (ORDER BY (SELECT nextval('draws') + id) RANGE 2 PRECEDING) FROM hosts;
--> (count int8)
--> 1
--> 2
--> 2
--> 2
SELECT currval('draws');
--> (currval int8)
--> 15

-- SEARCH and CYCLE do not move the columns that DISTINCT ON counts.
WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT DISTINCT ON (1) n + step FROM r, generate_series(1, 2) step WHERE n < 2) SEARCH DEPTH FIRST BY n SET way CYCLE n SET seen USING path SELECT n FROM r ORDER BY way;
--> (n int4)
--> 1
--> 2
--> 3

-- A user's function with the name of a built-in one is not taken for it in a loop.
CREATE FUNCTION operands_of_expanded_forms.int4pl(int, int) RETURNS int IMMUTABLE LANGUAGE internal AS 'int4mi';
CREATE FUNCTION counted_down() RETURNS int LANGUAGE plpgsql AS 'DECLARE n int := 0; BEGIN FOR i IN 1..9 LOOP n := operands_of_expanded_forms.int4pl(n, i); END LOOP; RETURN n; END';
SELECT counted_down();
--> (counted_down int4)
--> -45

-- A volatile subquery that runs for each row ends at the first match.
CREATE SEQUENCE tries;
SELECT count(*) FROM hosts WHERE name LIKE ANY (SELECT '%' || left(nextval('tries')::text, 0) FROM generate_series(id, 20000)) AND id = 1;
--> (count int8)
--> 1
SELECT currval('tries') < 10000 AS is_short;
--> (is_short bool)
--> t
