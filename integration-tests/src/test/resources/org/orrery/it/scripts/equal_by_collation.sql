-- Texts that a nondeterministic collation finds equal, in set operations, aggregates and arrays.
CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TABLE tags (shelf int, tag text COLLATE caseless, weight numeric);
INSERT INTO tags VALUES (1, 'red', 1.0), (1, 'RED', 1.00), (1, 'Red', 2), (1, 'blue', 1),
  (2, 'Blue', 1), (2, 'green', NULL), (2, NULL, NULL), (1, NULL, NULL);
--> 8 rows

SELECT lower(tag) FROM (SELECT tag FROM tags INTERSECT SELECT 'rED') s;
--> (lower text)
--> red
SELECT lower(tag) FROM (SELECT tag FROM tags EXCEPT SELECT 'rED') s ORDER BY 1;
--> (lower text)
--> blue
--> green
--> NULL
SELECT lower(tag) FROM (SELECT tag FROM tags EXCEPT ALL SELECT unnest('{rED,NULL}'::text[])) s ORDER BY 1;
--> (lower text)
--> blue
--> blue
--> green
--> red
--> red
--> NULL
SELECT lower(tag) FROM (SELECT tag FROM tags INTERSECT ALL SELECT unnest('{rED,reD,BLUE,x}'::text[])) s ORDER BY 1;
--> (lower text)
--> blue
--> red
--> red
SELECT lower(tag), weight::int FROM (
  SELECT tag, weight FROM tags WHERE shelf = 1 INTERSECT SELECT tag, weight FROM tags WHERE shelf = 2) s ORDER BY 1;
--> (lower text, weight int4)
--> blue | 1
--> NULL | NULL
SELECT shelf, (SELECT count(*) FROM (SELECT t.tag EXCEPT SELECT 'BLUE') s) FROM tags t ORDER BY 1, 2;
--> (shelf int4, count int8)
--> 1 | 0
--> 1 | 1
--> 1 | 1
--> 1 | 1
--> 1 | 1
--> 2 | 0
--> 2 | 1
--> 2 | 1

SELECT shelf, lower(string_agg(DISTINCT tag, ',')), cardinality(array_agg(DISTINCT tag)) FROM tags GROUP BY 1 ORDER BY 1;
--> (shelf int4, lower text, cardinality int4)
--> 1 | blue,red | 3
--> 2 | blue,green | 3
SELECT lower(string_agg(DISTINCT tag, ',' ORDER BY tag DESC) FILTER (WHERE weight = 1)) FROM tags;
--> (lower text)
--> red,blue
SELECT lower(max(DISTINCT tag)), count(DISTINCT tag) FROM tags;
--> (lower text, count int8)
--> red | 3
SELECT lower(jsonb_object_agg(DISTINCT tag, weight::int)::text) FROM tags WHERE weight = 1;
--> (lower text)
--> {"red": 1, "blue": 1}

SELECT array_position(a, 'RED'), array_positions(a, 'RED'), array_position(a, NULL), array_remove(a, 'RED'),
  array_replace(a, 'RED', 'x'), a @> '{RED,blue}', a <@ '{RED,blue}', a && '{BLUE}', a[1:3] <@ '{RED,blue}'
FROM (SELECT '{red,Blue,Red,NULL}'::text[] COLLATE caseless UNION ALL SELECT NULL UNION ALL SELECT '{}') s (a);
--> (array_position int4, array_positions _int4, array_position int4, array_remove _text, array_replace _text, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | {1,3} | 4 | {Blue,NULL} | {x,Blue,x,NULL} | t | f | t | t
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> NULL | {} | NULL | {} | {} | f | t | f | t
-- EXCLUDE compares by the collation of its key
CREATE TABLE excluding (x text, y text COLLATE caseless, EXCLUDE (x COLLATE caseless WITH =), EXCLUDE (y COLLATE "C" WITH =));
INSERT INTO excluding (y) VALUES ('a'), ('A');
--> 2 rows
INSERT INTO excluding (x) VALUES ('a');
--> 1 row
INSERT INTO excluding (x) VALUES ('A');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "excluding_x_excl"
--> detail: Key (x)=(A) conflicts with existing key (x)=(a).
--> schema: equal_by_collation
--> table: excluding
--> constraint: excluding_x_excl

-- An aggregate of a group's key gets the key's values.
SELECT lower(min(tag)), string_agg(tag, ',' ORDER BY tag COLLATE "C"), count(tag) FROM tags GROUP BY tag ORDER BY tag;
--> (lower text, string_agg text, count int8)
--> blue | Blue,blue | 2
--> green | green | 1
--> red | RED,Red,red | 3
--> NULL | NULL | 0
SELECT array_agg(tag ORDER BY tag COLLATE "C") FROM tags WHERE shelf = 2 GROUP BY ROLLUP (tag) ORDER BY grouping(tag), tag;
--> (array_agg _text)
--> {Blue}
--> {green}
--> {NULL}
--> {Blue,green,NULL}
SELECT tag, tag::text AS copy, max(tag::text) FROM tags WHERE shelf = 2 GROUP BY tag, tag::text ORDER BY tag;
--> (tag text, copy text, max text)
--> Blue | Blue | Blue
--> green | green | green
--> NULL | NULL | NULL

-- An operand that is computed once keeps its collation, and passes it to no other result.
SELECT nullif(tag, 'GREEN'), nullif((SELECT tag), 'GREEN'), CASE (SELECT tag) WHEN 'GREEN' THEN 1 END AS matched,
  greatest((SELECT tag), 'Z'), CASE (SELECT tag) WHEN 'green' THEN 'q' END = 'Q' AS passed
FROM tags WHERE tag = 'green';
--> (nullif text, nullif text, matched int4, greatest text, passed bool)
--> NULL | NULL | 1 | Z | f
SELECT CASE (SELECT tag) COLLATE "C" WHEN 'GREEN' COLLATE caseless THEN 1 END FROM tags WHERE tag = 'green';
--> (case int4)
--> 1

-- A volatile key is computed once for each row.
CREATE SEQUENCE turns;
SELECT tag, count(*) FROM (SELECT (ARRAY['a', 'b', 'c'])[nextval('turns') % 3 + 1] COLLATE caseless AS tag, count(*)
  FROM generate_series(1, 6) GROUP BY 1) s GROUP BY tag ORDER BY tag;
--> (tag text, count int8)
--> a | 1
--> b | 1
--> c | 1
SELECT currval('turns');
--> (currval int8)
--> 6
CREATE FUNCTION next_tag() RETURNS text LANGUAGE sql RETURN (ARRAY['a', 'B', 'c'])[nextval('turns') % 3 + 1];
SELECT next_tag() COLLATE caseless AS tag, rank() OVER (ORDER BY next_tag() COLLATE caseless) FROM generate_series(1, 3) ORDER BY 2;
--> (tag text, rank int8)
--> a | 1
--> B | 2
--> c | 3
SELECT array_agg(DISTINCT next_tag() COLLATE caseless) FROM generate_series(1, 6);
--> (array_agg _text)
--> {a,B,c}
SELECT string_agg(next_tag() COLLATE caseless, '' ORDER BY next_tag() COLLATE caseless) FROM generate_series(1, 6);
--> (string_agg text)
--> aaBBcc
SELECT currval('turns');
--> (currval int8)
--> 21
