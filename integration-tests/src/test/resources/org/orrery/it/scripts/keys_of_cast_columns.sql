-- The keys of a join on text say nothing of the same column as citext, in which other values are equal.
CREATE EXTENSION citext;
CREATE TABLE words (id int, word citext);
INSERT INTO words SELECT i, CASE WHEN i > 40 THEN 'w' || i WHEN i % 2 = 0 THEN 'a' ELSE 'A' END FROM generate_series(1, 5000) i;
--> 5000 rows
CREATE TABLE known (spelling text, word citext);
INSERT INTO known VALUES ('A', 'A'), ('b', 'a');
--> 2 rows
CREATE TABLE asked (spelling text);
INSERT INTO asked VALUES ('a'), ('x');
--> 2 rows
CHECKPOINT;
SELECT count(*) FROM (SELECT word FROM words WHERE word IN (SELECT spelling::citext FROM known)) w JOIN asked ON asked.spelling = w.word::text;
--> (count int8)
--> 20
SELECT count(*), sum(n) FROM words w JOIN (SELECT word, count(*) AS n FROM known GROUP BY word) g USING (word) JOIN asked ON asked.spelling = w.word::text;
--> (count int8, sum numeric)
--> 20 | 40
SELECT count(*) FROM words WHERE word IN (SELECT spelling::citext FROM known) AND word::text IN (SELECT spelling FROM asked);
--> (count int8)
--> 20
