CREATE TABLE word (id int, w text, v varchar(10), c char(6));
INSERT INTO word SELECT n, w, w, w FROM unnest('{zoe,Ben,adam,Ärne,eva,Émile,ben,BEN,a10,a9,NULL}'::text[]) WITH ORDINALITY AS u(w, n);
--> 11 rows
CREATE INDEX ON word (w);
CREATE COLLATION nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE COLLATION natural_order (provider = icu, locale = 'en@colNumeric=yes');

-- Order.
SELECT w FROM word ORDER BY w COLLATE "en-x-icu";
--> (w text)
--> a10
--> a9
--> adam
--> Ärne
--> ben
--> Ben
--> BEN
--> Émile
--> eva
--> zoe
--> NULL
SELECT id FROM word ORDER BY v COLLATE "sv-x-icu" DESC LIMIT 4;
--> (id int4)
--> 11
--> 4
--> 1
--> 5
SELECT c FROM word ORDER BY c COLLATE natural_order NULLS FIRST FETCH FIRST 4 ROWS WITH TIES;
--> (c bpchar)
--> NULL
--> «a9    »
--> «a10   »
--> «adam  »
SELECT DISTINCT w COLLATE "de-x-icu" FROM word ORDER BY 1;
--> (w text)
--> a10
--> a9
--> adam
--> Ärne
--> ben
--> Ben
--> BEN
--> Émile
--> eva
--> zoe
--> NULL
SELECT x FROM (SELECT w COLLATE "und-x-icu" AS x FROM word) AS s ORDER BY x || '!' LIMIT 3;
--> (x text)
--> a10
--> a9
--> adam
SELECT x FROM unnest(ARRAY['b', 'A', 'a'] COLLATE "en-x-icu") AS x ORDER BY x;
--> (x text)
--> a
--> A
--> b
SELECT x FROM (VALUES ('b'), ('A' COLLATE "en-x-icu"), ('a')) AS v(x) ORDER BY x;
--> (x text)
--> a
--> A
--> b
SELECT w COLLATE "en-x-icu" FROM word UNION SELECT 'B' ORDER BY 1 LIMIT 6;
--> (w text)
--> a10
--> a9
--> adam
--> Ärne
--> B
--> ben
SELECT ARRAY[w, 'x'] COLLATE "en-x-icu" AS a FROM word ORDER BY a LIMIT 5;
--> (a _text)
--> {a10,x}
--> {a9,x}
--> {adam,x}
--> {Ärne,x}
--> {ben,x}
SELECT string_agg(w, ',' ORDER BY w COLLATE "en-x-icu"), array_agg(DISTINCT w COLLATE "en-x-icu"), min(w COLLATE "en-x-icu"), max(c COLLATE "en-x-icu"), max(w) FROM word;
--> (string_agg text, array_agg _text, min text, max bpchar, max text)
--> a10,a9,adam,Ärne,ben,Ben,BEN,Émile,eva,zoe | {a10,a9,adam,Ärne,ben,Ben,BEN,Émile,eva,zoe,NULL} | a10 | «zoe   » | Émile
SELECT id, rank() OVER (ORDER BY w COLLATE nocase), count(*) OVER (PARTITION BY w COLLATE nocase), max(w COLLATE "en-x-icu") OVER (ORDER BY id) FROM word ORDER BY id;
--> (id int4, rank int8, count int8, max text)
--> 1 | 10 | 1 | zoe
--> 2 | 5 | 3 | zoe
--> 3 | 3 | 1 | zoe
--> 4 | 4 | 1 | zoe
--> 5 | 9 | 1 | zoe
--> 6 | 8 | 1 | zoe
--> 7 | 5 | 3 | zoe
--> 8 | 5 | 3 | zoe
--> 9 | 1 | 1 | zoe
--> 10 | 2 | 1 | zoe
--> 11 | 11 | 1 | zoe
SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY w COLLATE "en-x-icu") FROM word;
--> (percentile_disc text)
--> ben

-- Comparisons, which use no index of the code points' order.
SELECT id FROM word WHERE w < 'c' COLLATE "en-x-icu" ORDER BY id;
--> (id int4)
--> 2
--> 3
--> 4
--> 7
--> 8
--> 9
--> 10
SELECT id FROM word WHERE w COLLATE "en-x-icu" BETWEEN 'b' AND 'f' ORDER BY id;
--> (id int4)
--> 2
--> 5
--> 6
--> 7
--> 8
SELECT 'a' < 'B', 'a' < 'B' COLLATE "en-x-icu", greatest('a', 'B' COLLATE "en-x-icu"), ('a' COLLATE "en-x-icu", 1) < ('B', 0), 'a' COLLATE "en-x-icu" < ALL (ARRAY['B']);
--> (?column? bool, ?column? bool, greatest text, ?column? bool, ?column? bool)
--> f | t | B | t | t
SELECT id FROM word WHERE w COLLATE "en-x-icu" > ALL (SELECT v FROM word WHERE id IN (2, 6)) ORDER BY id;
--> (id int4)
--> 1
--> 5
SELECT id FROM (SELECT id, w COLLATE "en-x-icu" AS w FROM word) AS o WHERE EXISTS (SELECT WHERE o.w < 'B') ORDER BY id;
--> (id int4)
--> 3
--> 4
--> 9
--> 10

-- Equality under a nondeterministic collation.
SELECT id FROM word WHERE w = 'bEn' COLLATE nocase ORDER BY id;
--> (id int4)
--> 2
--> 7
--> 8
SELECT id FROM word WHERE w COLLATE nocase IN ('bEn', 'ZOE', NULL) ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 7
--> 8
SELECT id FROM word WHERE w COLLATE nocase IN (SELECT upper(v) FROM word WHERE id < 3) ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 7
--> 8
SELECT 'a' COLLATE nocase IS DISTINCT FROM 'A', nullif('a' COLLATE nocase, 'A'), CASE 'a' COLLATE nocase WHEN 'A' THEN 1 END, 'a' COLLATE nocase = ANY ('{A}'), 'e' COLLATE nocase = 'é';
--> (?column? bool, nullif text, case int4, ?column? bool, ?column? bool)
--> f | NULL | 1 | t | f
SELECT count(DISTINCT w COLLATE nocase) FROM word;
--> (count int8)
--> 8
SELECT lower(x) COLLATE "C", count(*) FROM (SELECT w COLLATE nocase AS x FROM word) AS s GROUP BY ROLLUP (x) HAVING count(*) > 1 ORDER BY 2;
--> (lower text, count int8)
--> ben | 3
--> NULL | 11
SELECT count(*) FROM (SELECT DISTINCT w COLLATE nocase FROM word) AS s;
--> (count int8)
--> 9
SELECT DISTINCT ON (w COLLATE nocase) id FROM word ORDER BY w COLLATE nocase, id DESC;
--> (id int4)
--> 9
--> 10
--> 3
--> 4
--> 8
--> 6
--> 5
--> 1
--> 11
SELECT count(*) FROM (SELECT w COLLATE nocase FROM word UNION SELECT 'ZOE') AS s;
--> (count int8)
--> 9
SELECT count(*) FROM (SELECT w COLLATE nocase FROM word) AS a JOIN word AS b USING (w);
--> (count int8)
--> 16
SELECT w COLLATE nocase LIKE 'b%' FROM word;
--> ERROR | 0A000 | nondeterministic collations are not supported for LIKE
SELECT w COLLATE nocase ~ 'b' FROM word;
--> ERROR | 0A000 | nondeterministic collations are not supported for regular expressions
SELECT strpos(w COLLATE nocase, 'b') FROM word;
--> ERROR | 0A000 | nondeterministic collations are not supported for substring searches

-- The case and the classes of letters.
SELECT upper('äß'), upper('äß' COLLATE "C"), upper('äß' COLLATE "de-x-icu"), lower('I' COLLATE "tr-x-icu"), initcap('élan o''neil' COLLATE "C"), initcap('élan o''neil' COLLATE "en-x-icu");
--> (upper text, upper text, upper text, lower text, initcap text, initcap text)
--> Äß | äß | ÄSS | ı | éLan O'Neil | Élan O'neil
SELECT 'Ä' ILIKE 'ä' COLLATE "C", 'I' ILIKE 'ı' COLLATE "tr-x-icu", 'Ä' ~* 'ä' COLLATE "POSIX", 'ä' ~ '\w' COLLATE "C", regexp_replace('aä' COLLATE "C", '\w', '_', 'g');
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, regexp_replace text)
--> f | t | f | f | _ä

-- Derivation.
SELECT COLLATION FOR ('a'::text), COLLATION FOR ('a'), COLLATION FOR (upper(w COLLATE nocase) || v), COLLATION FOR (length(w COLLATE "C")::text), COLLATION FOR ((SELECT 'a' COLLATE "POSIX")) FROM word WHERE id = 1;
--> (pg_collation_for text, pg_collation_for text, pg_collation_for text, pg_collation_for text, pg_collation_for text)
--> "default" | NULL | nocase | "default" | "POSIX"
SELECT COLLATION FOR (1);
--> ERROR | 42804 | collations are not supported by type integer
SELECT 'a' COLLATE "C" < 'b' COLLATE "POSIX";
--> ERROR | 42P21 | collation mismatch between explicit collations "C" and "POSIX"
--> position: 30
SELECT 1 COLLATE "C";
--> ERROR | 42804 | collations are not supported by type integer
--> position: 10
SELECT 'a' COLLATE nope;
--> ERROR | 42704 | collation "nope" for encoding "UTF8" does not exist
--> position: 12
CREATE VIEW both_ways AS SELECT w COLLATE "C" AS a, w COLLATE "en-x-icu" AS b FROM word;
SELECT a < b FROM both_ways;
--> ERROR | 42P22 | could not determine which collation to use for string comparison
--> hint: Use the COLLATE clause to set the collation explicitly.
SELECT lower(a || b) FROM both_ways;
--> ERROR | 42P22 | could not determine which collation to use for lower() function
--> hint: Use the COLLATE clause to set the collation explicitly.
SELECT a || b FROM both_ways ORDER BY 1;
--> ERROR | 42P21 | collation mismatch between implicit collations "C" and "en-x-icu"
--> position: 13
--> hint: You can choose the collation by applying the COLLATE clause to one or both expressions.
SELECT a FROM both_ways UNION SELECT b FROM both_ways;
--> ERROR | 42P21 | collation mismatch between implicit collations "C" and "en-x-icu"
--> position: 38
--> hint: You can choose the collation by applying the COLLATE clause to one or both expressions.
SELECT count(*), COLLATION FOR (max((a || b) COLLATE "C")) FROM both_ways WHERE a < b COLLATE "C";
--> (count int8, pg_collation_for text)
--> 0 | "C"
CREATE VIEW neither AS SELECT a || b AS ab FROM both_ways;
--> ERROR | 42P22 | could not determine which collation to use for view column "ab"
--> hint: Use the COLLATE clause to set the collation explicitly.
CREATE OR REPLACE VIEW both_ways AS SELECT w AS a, w COLLATE "en-x-icu" AS b FROM word;
--> ERROR | 42P16 | cannot change collation of view column "a" from "C" to "default"

-- Domains.
CREATE DOMAIN login AS text COLLATE nocase;
SELECT 'a'::login = 'A', COLLATION FOR ('a'::login);
--> (?column? bool, pg_collation_for text)
--> t | nocase
CREATE DOMAIN wrong AS int COLLATE "C";
--> ERROR | 42804 | collations are not supported by type integer

-- Stored texts follow a collation that is renamed.
CREATE VIEW ordered AS SELECT w FROM word ORDER BY w COLLATE natural_order LIMIT 2;
ALTER COLLATION natural_order RENAME TO by_number;
SELECT * FROM ordered;
--> (w text)
--> a9
--> a10
SELECT pg_get_viewdef('ordered');
--> (pg_get_viewdef text)
--> « SELECT word.w¶   FROM word¶  ORDER BY (word.w COLLATE by_number)¶ LIMIT 2;»
DROP COLLATION by_number;
--> ERROR | 2BP01 | cannot drop collation by_number because other objects depend on it
--> detail: view ordered depends on collation by_number
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP COLLATION by_number CASCADE;
--> NOTICE | 00000 | drop cascades to view ordered

-- Definitions.
CREATE COLLATION copied FROM "de-x-icu";
CREATE COLLATION plain (locale = 'C');
CREATE COLLATION IF NOT EXISTS plain (locale = 'C');
--> NOTICE | 42710 | collation "plain" for encoding "UTF8" already exists, skipping
CREATE COLLATION copied FROM "C";
--> ERROR | 42710 | collation "copied" already exists
COMMENT ON COLLATION copied IS 'German';
SELECT collname, collprovider, collisdeterministic, collencoding, collcollate, colliculocale, obj_description(oid, 'pg_collation')
FROM pg_collation WHERE collnamespace = current_schema::regnamespace ORDER BY 1;
--> (collname name, collprovider char, collisdeterministic bool, collencoding int4, collcollate text, colliculocale text, obj_description text)
--> copied | i | t | -1 | NULL | de | German
--> nocase | i | f | -1 | NULL | und-u-ks-level2 | NULL
--> plain | c | t | 6 | C | NULL | NULL
SELECT 'copied'::regcollation, '"C"'::regcollation, to_regcollation('nope');
--> (regcollation regcollation, regcollation regcollation, to_regcollation regcollation)
--> copied | "C" | NULL
ALTER COLLATION copied REFRESH VERSION;
--> NOTICE | 00000 | version has not changed
ALTER COLLATION copied RENAME TO nocase;
--> ERROR | 42710 | collation "nocase" already exists in schema "collated_queries"
CREATE COLLATION wrong (provider = icu);
--> ERROR | 42P17 | parameter "locale" must be specified
CREATE COLLATION wrong (lc_collate = 'C');
--> ERROR | 42P17 | parameter "lc_ctype" must be specified
CREATE COLLATION wrong (locale = 'C', deterministic = false);
--> ERROR | 0A000 | nondeterministic collations not supported with this provider
CREATE COLLATION wrong (locale = 'C', colour = 'red');
--> ERROR | 42601 | collation attribute "colour" not recognized
--> position: 39
CREATE COLLATION wrong (locale = 'xx_YY');
--> ERROR | 22023 | could not create locale "xx_YY": No such file or directory
--> detail: The operating system could not find any locale data for the locale name "xx_YY".
CREATE COLLATION wrong FROM "default";
--> ERROR | 42P17 | collation "default" cannot be copied
DROP COLLATION IF EXISTS nope;
--> NOTICE | 00000 | collation "nope" does not exist, skipping
DROP COLLATION "C";
--> ERROR | 2BP01 | cannot drop collation "C" because it is required by the database system

-- Orders between texts agree with the order of a sort.
CREATE COLLATION ordered_blind (provider = icu, locale = 'und-u-ks-level1', deterministic = false);
WITH w(t) AS (VALUES ('a'), ('A'), ('ä'), (U&'a\0308'), ('b'), (''), ('a b'), ('ß'), ('ss'), ('😀'), (NULL))
SELECT a.t, count(*) FILTER (WHERE a.t COLLATE "de-x-icu" < b.t) AS less, count(*) FILTER (WHERE a.t::varchar >= b.t COLLATE "de-x-icu") AS not_less,
  count(*) FILTER (WHERE a.t COLLATE ordered_blind <= b.t) AS blind, a.t COLLATE "de-x-icu" > 'ä' AS behind, '' < a.t COLLATE "de-x-icu" AS filled,
  a.t COLLATE ordered_blind > 'A' AS blind_behind, min(b.t COLLATE "de-x-icu") FILTER (WHERE b.t COLLATE "de-x-icu" > a.t) AS next
  FROM w a, w b GROUP BY a.t ORDER BY a.t COLLATE "C";
--> (t text, less int8, not_less int8, blind int8, behind bool, filled bool, blind_behind bool, next text)
--> «» | 9 | 1 | 10 | f | f | f | 😀
--> A | 6 | 4 | 8 | f | t | f | ä
--> a | 7 | 3 | 8 | f | t | f | A
--> a b | 3 | 7 | 4 | t | t | t | b
--> ä | 5 | 5 | 8 | f | t | f | ä
--> b | 2 | 8 | 3 | t | t | t | ss
--> ss | 1 | 9 | 2 | t | t | t | ß
--> ß | 0 | 10 | 2 | t | t | t | NULL
--> ä | 4 | 6 | 8 | f | t | f | a b
--> 😀 | 8 | 2 | 9 | f | t | f | a
--> NULL | 0 | 0 | 0 | NULL | NULL | NULL | NULL
