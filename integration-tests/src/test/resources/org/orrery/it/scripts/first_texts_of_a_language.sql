-- ORDER BY a text under a language's collation with LIMIT, where no index has that order.
CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level1', deterministic = false);
CREATE TABLE names (id int, name text COLLATE "de-x-icu", code varchar(700) COLLATE loose);
INSERT INTO names SELECT i, CASE WHEN i % 9000 > 0 THEN (ARRAY['Ä', 'a', 'A', 'z', 'Ö', 'ß'])[i % 6 + 1] || i * 7919 % 5000 END, (ARRAY['é', 'E', 'e', 'Z'])[i % 4 + 1] || i * 31 % 1000 FROM generate_series(1, 20000) i;
--> 20000 rows
INSERT INTO names VALUES (0, 'a' || repeat('0', 600), repeat('a', 600));
--> 1 row
SELECT id, left(name, 5) FROM names ORDER BY name, id LIMIT 10;
--> (id int4, left text)
--> 5000 | A0
--> 20000 | A0
--> 15000 | Ä0
--> 0 | a0000
--> 12679 | a1
--> 1790 | A10
--> 16790 | A10
--> 11790 | Ä10
--> 2900 | A100
--> 17900 | A100
SELECT id, name FROM names ORDER BY name DESC, id LIMIT 5;
--> (id int4, name text)
--> 9000 | NULL
--> 18000 | NULL
--> 6321 | z999
--> 963 | z997
--> 15963 | z997
SELECT id, name FROM names ORDER BY name DESC NULLS LAST, id DESC LIMIT 3 OFFSET 2;
--> (id int4, name text)
--> 963 | z997
--> 10605 | z995
--> 5247 | z993
SELECT id, name FROM names WHERE name > 'o' ORDER BY name, id LIMIT 3;
--> (id int4, name text)
--> 10000 | Ö0
--> 6790 | Ö10
--> 7900 | Ö100
SELECT id, left(code, 5) FROM names ORDER BY code, id DESC LIMIT 4;
--> (id int4, left text)
--> 0 | aaaaa
--> 20000 | é0
--> 19000 | é0
--> 18000 | é0
SELECT count(*) FROM (SELECT FROM names ORDER BY code DESC FETCH FIRST 2 ROWS WITH TIES) ties;
--> (count int8)
--> 20
-- Each row beats all before it.
SELECT name FROM (SELECT lpad(i::text, 6, '0') AS name FROM generate_series(1, 40000) i OFFSET 0) rising ORDER BY name COLLATE "de-x-icu" DESC LIMIT 2;
--> (name text)
--> 040000
--> 039999
-- Each outer row has its own first texts.
SELECT k, (SELECT name FROM names WHERE id % 3 = k AND id > 0 ORDER BY name LIMIT 1) FROM generate_series(0, 2) k ORDER BY k;
--> (k int4, name text)
--> 0 | Ä0
--> 1 | a1
--> 2 | A0
