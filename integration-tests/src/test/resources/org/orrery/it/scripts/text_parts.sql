-- Parts of texts are found in their bytes, eight at a time: characters of one to four bytes at every place.
CREATE TABLE texts AS SELECT g, (SELECT coalesce(string_agg((ARRAY['a', 'a', 'b', ',', ' ', 'ä', 'ö', '€', '😀'])[1 + (g * 31 + i * i * 7 + g * i * i * i) % 101 % 9], '' ORDER BY i), '') FROM generate_series(1, g % 41) i) AS t FROM generate_series(0, 122) g;
--> 123 rows
CREATE TABLE places AS SELECT unnest(ARRAY[-2147483647, -9, -2, -1, 0, 1, 2, 7, 8, 9, 17, 30, 2147483647]) AS n;
--> 13 rows
CREATE TABLE parts AS SELECT unnest(ARRAY['', 'a', 'aa', ',', 'ä', 'ö€', '😀', ' ab', 'a,b äö€😀']) AS p UNION ALL SELECT substr(t, 2, 19) FROM texts WHERE g = 40;
--> 10 rows
SELECT md5(string_agg(concat_ws('|', length(t), ascii(t), btrim(t), ltrim(t), rtrim(t)), '/' ORDER BY g)) FROM texts;
--> (md5 text)
--> ba19e7b3c951db67e5695b621e4f7b4c
SELECT md5(string_agg(concat_ws('|', substr(t, n), left(t, n), right(t, n)), '/' ORDER BY g, n)) FROM texts, places;
--> (md5 text)
--> 1d9413f9bc77bd7e014f9d47f8d41ed5
SELECT md5(string_agg(substr(t, a.n, b.n), '/' ORDER BY g, a.n, b.n)) FROM texts, places a, places b WHERE b.n >= 0;
--> (md5 text)
--> 63f9442e9b0146a89c7f956d87e012cc
SELECT md5(string_agg(concat_ws('|', strpos(t, p), starts_with(t, p), btrim(t, p), ltrim(t, p), rtrim(t, p), position(convert_to(p, 'UTF8') IN convert_to(t, 'UTF8'))), '/' ORDER BY g, p COLLATE "C")) FROM texts, parts;
--> (md5 text)
--> 744b83f9c5d2845a9b4795369073477b
SELECT md5(string_agg(split_part(t, p, n), '/' ORDER BY g, p COLLATE "C", n)) FROM texts, parts, places WHERE n <> 0;
--> (md5 text)
--> 180a82e805d3a4cb43c0a9c533ed1e0b
SELECT md5(string_agg(overlay(t PLACING 'x€' FROM a.n FOR b.n) || overlay(t PLACING 'x€' FROM a.n), '/' ORDER BY g, a.n, b.n)) FROM texts, places a, places b WHERE a.n BETWEEN 1 AND 30 AND b.n <= 30;
--> (md5 text)
--> 86d3a3e325899c6af9c9336d2ef1d18b
SELECT md5(string_agg(t::varchar(8) || t::varchar(17) || t::char(9), '/' ORDER BY g)) FROM texts;
--> (md5 text)
--> d282d7d3c1e2484d1af641bf20871581
SELECT substring(B'1011001110' FROM 0 FOR 4), substring(B'1011001110' FROM 9), overlay(B'1011001110' PLACING B'000' FROM 3), overlay(B'1011' PLACING B'00' FROM 2 FOR 0);
--> (substring bit, substring bit, overlay bit, overlay bit)
--> 101 | 10 | 1000001110 | 100011
SELECT split_part('a,b', ',', -2147483648), left('abc', -2147483648), substr('abc', -2147483648), substr('abc', -2147483648, 2147483647);
--> (split_part text, left text, substr text, substr text)
--> «» | «» | abc | «»
SELECT substr('abc', 1, -1);
--> ERROR | 22011 | negative substring length not allowed
SELECT overlay('abc' PLACING 'x' FROM 2147483647);
--> ERROR | 22003 | integer out of range
-- Texts are rewritten in their bytes; another case may have more or fewer of them.
SELECT t, lower(t), upper(t), initcap(t), t ILIKE '%ⱥȺ_%', t ILIKE '%ЦЫ A%', t ILIKE upper(t), format('%L|%12s|%-14L|ж', t, t, t) FROM unnest(ARRAY['', 'Straße ÄÖü', 'страницы Ab', '東京 𐐀𐐨', 'Ⱥⱥı', 'it''s \ a', 'a', 'B', NULL]) t;
--> (t text, lower text, upper text, initcap text, ?column? bool, ?column? bool, ?column? bool, format text)
--> «» | «» | «» | «» | f | f | t | ''|            |''            |ж
--> Straße ÄÖü | straße äöü | STRAßE ÄÖÜ | Straße Äöü | f | f | t | 'Straße ÄÖü'|  Straße ÄÖü|'Straße ÄÖü'  |ж
--> страницы Ab | страницы ab | СТРАНИЦЫ AB | Страницы Ab | f | t | t | 'страницы Ab'| страницы Ab|'страницы Ab' |ж
--> 東京 𐐀𐐨 | 東京 𐐨𐐨 | 東京 𐐀𐐀 | 東京 𐐀𐐨 | f | f | t | '東京 𐐀𐐨'|       東京 𐐀𐐨|'東京 𐐀𐐨'       |ж
--> Ⱥⱥı | ⱥⱥı | ȺȺI | Ⱥⱥı | t | f | f | 'Ⱥⱥı'|         Ⱥⱥı|'Ⱥⱥı'         |ж
--> it's \ a | it's \ a | IT'S \ A | It'S \ A | f | f | f | E'it''s \\ a'|    it's \ a|E'it''s \\ a' |ж
--> a | a | A | A | f | f | t | 'a'|           a|'a'           |ж
--> B | b | B | B | f | f | t | 'B'|           B|'B'           |ж
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL|            |NULL          |ж
SELECT md5(string_agg(concat_ws('|', replace(t, p, 'жж'), replace(t, p, ''), replace(t, 'a', p), translate(t, p, '😀ж'), string_to_array(t, p), string_to_array(t, ',', p), string_to_array(t, NULL, p), ARRAY(SELECT string_to_table(t, p, '')), upper(t) ILIKE '%' || p || '%'), '/' ORDER BY g, p COLLATE "C")) FROM texts, parts;
--> (md5 text)
--> af4b791770a967f69fdb0d17d3eee500
SELECT md5(string_agg(concat_ws('|', lpad(t, n, p), rpad(t, n, p), lpad(t, n), rpad(t, n)), '/' ORDER BY g, p COLLATE "C", n)) FROM texts, parts, places WHERE n <= 30;
--> (md5 text)
--> 6cc429f67b7d2c224bab3dd321b8e187
