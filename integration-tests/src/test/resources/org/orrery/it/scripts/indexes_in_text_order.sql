-- Indexes on citext and under a language's collation give ranges, order and partners in joins.
CREATE EXTENSION citext;
CREATE TABLE people (id int PRIMARY KEY, team int, mail citext, name text COLLATE "de-x-icu", plain varchar(20));
CREATE INDEX ON people (team, name);
INSERT INTO people SELECT g, g % 3, (ARRAY['a', 'B', 'Ä', '_'])[1 + g % 4] || g % 1100 || '@X', (ARRAY['z', 'Ä', 'a', 'B'])[1 + g % 4] || g, (ARRAY['Z', 'ö', 'p'])[1 + g % 3] || g FROM generate_series(1, 2500) g;
--> 2500 rows
INSERT INTO people VALUES (0, 0, NULL, NULL, NULL), (-1, 0, 'b1@x', '', '');
--> 2 rows
CREATE INDEX ON people (mail);
CREATE INDEX ON people (name);
CREATE INDEX ON people (plain COLLATE "sv-x-icu");
SELECT id, mail FROM people WHERE mail > 'b' ORDER BY mail, id LIMIT 5;
--> (id int4, mail citext)
--> 1001 | B1001@X
--> 2101 | B1001@X
--> 1005 | B1005@X
--> 2105 | B1005@X
--> 1009 | B1009@X
SELECT id, mail FROM people ORDER BY mail DESC, id LIMIT 4;
--> (id int4, mail citext)
--> 0 | NULL
--> 998 | Ä998@X
--> 2098 | Ä998@X
--> 994 | Ä994@X
SELECT name FROM people ORDER BY name LIMIT 4;
--> (name text)
--> «»
--> Ä1
--> a10
--> Ä1001
SELECT name FROM people WHERE team = 1 AND name >= 'b' ORDER BY name LIMIT 3;
--> (name text)
--> B1003
--> B1015
--> B1027
SELECT id FROM people WHERE name = 'Ä5';
--> (id int4)
--> 5
SELECT count(*) FROM people WHERE name BETWEEN 'a1' AND 'a11';
--> (count int8)
--> 57
SELECT name FROM people ORDER BY name COLLATE "C" DESC NULLS LAST LIMIT 2;
--> (name text)
--> Ä997
--> Ä993
SELECT plain FROM people WHERE plain IS NOT NULL ORDER BY plain COLLATE "sv-x-icu" DESC LIMIT 2;
--> (plain varchar)
--> ö997
--> ö994
SELECT plain FROM people WHERE plain IS NOT NULL ORDER BY plain COLLATE "de-x-icu" DESC LIMIT 2;
--> (plain varchar)
--> Z999
--> Z996
SELECT DISTINCT ON (mail) id FROM people WHERE mail < 'b10' AND mail >= 'B' ORDER BY mail, id;
--> (id int4)
SELECT count(*) FROM (SELECT FROM people WHERE mail >= 'b1@X' ORDER BY mail FETCH FIRST ROW WITH TIES) tied;
--> (count int8)
--> 4

-- Joins and subqueries find partners whatever their case; as texts they do not.
CREATE TABLE asked (mail citext);
INSERT INTO asked VALUES ('B1@x'), ('ä2@x'), ('nobody'), (NULL);
--> 4 rows
SELECT a.mail, p.id, p.mail FROM asked a LEFT JOIN people p USING (mail) ORDER BY 1, 2;
--> (mail citext, id int4, mail citext)
--> B1@x | -1 | b1@x
--> B1@x | 1 | B1@X
--> B1@x | 1101 | B1@X
--> B1@x | 2201 | B1@X
--> nobody | NULL | NULL
--> ä2@x | 2 | Ä2@X
--> ä2@x | 1102 | Ä2@X
--> ä2@x | 2202 | Ä2@X
--> NULL | NULL | NULL
SELECT count(*) FROM asked a JOIN people p ON p.mail::text = a.mail::text;
--> (count int8)
--> 0
SELECT count(*) FROM asked a JOIN people p ON p.mail IS NOT DISTINCT FROM a.mail;
--> (count int8)
--> 8
SELECT mail, (SELECT count(*) FROM people WHERE mail = a.mail), mail IN (SELECT mail FROM people) FROM asked a ORDER BY 1;
--> (mail citext, count int8, ?column? bool)
--> B1@x | 4 | t
--> nobody | 0 | NULL
--> ä2@x | 3 | t
--> NULL | 0 | NULL

-- The keys follow changes of rows and of the column.
UPDATE people SET name = 'Aa', mail = '!' WHERE id = 8;
--> 1 row
SELECT name FROM people WHERE name > 'a999' ORDER BY name LIMIT 2;
--> (name text)
--> Aa
--> B1003
SELECT id FROM people ORDER BY mail LIMIT 1;
--> (id int4)
--> 8
ALTER TABLE people ALTER name TYPE text COLLATE "sv-x-icu", ALTER mail TYPE text COLLATE "C";
SELECT name FROM people WHERE name IS NOT NULL ORDER BY name DESC LIMIT 2;
--> (name text)
--> Ä997
--> Ä993
SELECT mail FROM people WHERE mail > 'b' ORDER BY mail LIMIT 2;
--> (mail text)
--> b1@x
--> Ä1002@X

-- A partition's own index is attached, however it was made.
CREATE TABLE parted (n int, name text COLLATE "de-x-icu") PARTITION BY LIST (n);
CREATE INDEX ON parted (name);
CREATE TABLE part (LIKE parted);
CREATE INDEX CONCURRENTLY own ON part (name);
ALTER TABLE parted ATTACH PARTITION part DEFAULT;
SELECT indexname FROM pg_indexes WHERE tablename = 'part';
--> (indexname name)
--> own
SELECT lower('AZ@[`az{'), upper('AZ@[`az{'), lower('AÄZ'), upper('aäz'), lower('');
--> (lower text, upper text, lower text, upper text, lower text)
--> az@[`az{ | AZ@[`AZ{ | aäz | AÄZ | «»

-- The last row of each citext key, whichever spelling has it.
CREATE TABLE visits AS SELECT (ARRAY['a', 'B', 'A', 'b', NULL])[1 + g % 5]::citext AS mail, g AS at FROM generate_series(1, 12) g;
--> 12 rows
SELECT DISTINCT ON (mail) mail, at FROM visits ORDER BY mail, at DESC;
--> (mail citext, at int4)
--> A | 12
--> B | 11
--> NULL | 9
