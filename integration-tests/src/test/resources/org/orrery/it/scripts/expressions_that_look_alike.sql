-- Expressions that print alike are not one expression.

CREATE TABLE words (n int, word text);
INSERT INTO words VALUES (1, 'B'), (2, 'a'), (3, 'c');
--> 3 rows

-- Subqueries that differ in a collation, or in a function's schema.
SELECT max((SELECT min(word COLLATE "C") FROM words)) AS bytes, max((SELECT min(word COLLATE "en-x-icu") FROM words)) AS english;
--> (bytes text, english text)
--> B | a
SELECT max((SELECT min(word COLLATE "C") OVER () FROM words LIMIT 1)) AS bytes, max((SELECT min(word COLLATE "en-x-icu") OVER () FROM words LIMIT 1)) AS english;
--> (bytes text, english text)
--> B | a
CREATE SCHEMA alike;
CREATE FUNCTION skipped() RETURNS int LANGUAGE plpgsql STABLE AS 'BEGIN RETURN 0; END';
CREATE FUNCTION alike.skipped() RETURNS int LANGUAGE plpgsql STABLE AS 'BEGIN RETURN 2; END';
SELECT max((SELECT n FROM words ORDER BY n LIMIT 1 OFFSET skipped())) AS a, max((SELECT n FROM words ORDER BY n LIMIT 1 OFFSET alike.skipped())) AS b;
--> (a int4, b int4)
--> 1 | 3
SELECT max((SELECT sum(n) OVER (ORDER BY n ROWS skipped() PRECEDING) FROM words ORDER BY n DESC LIMIT 1)) AS a, max((SELECT sum(n) OVER (ORDER BY n ROWS alike.skipped() PRECEDING) FROM words ORDER BY n DESC LIMIT 1)) AS b;
--> (a int8, b int8)
--> 3 | 6

-- A volatile condition counts as often as it is written.
CREATE SEQUENCE draws;
CREATE VIEW drawn AS SELECT * FROM words WHERE nextval('draws') > 0;
SELECT count(*) FROM drawn WHERE nextval('draws') > 0;
--> (count int8)
--> 3
SELECT currval('draws');
--> (currval int8)
--> 6
SELECT count(*) FROM (SELECT * FROM words WHERE nextval('draws') > 0 AND nextval('draws') > 0) s WHERE n > 0;
--> (count int8)
--> 3
SELECT currval('draws');
--> (currval int8)
--> 12
DROP SCHEMA alike CASCADE;
--> NOTICE | 00000 | drop cascades to function alike.skipped()
