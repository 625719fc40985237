-- Walks through trees, pivot tables of fixed width, samples of a number of rows, and sounds of words.
CREATE EXTENSION tablefunc;
CREATE TABLE parts (id text, whole text, place int);
INSERT INTO parts VALUES ('car', NULL, 0), ('wheel', 'car', 2), ('engine', 'car', 1), ('tyre', 'wheel', 1), ('driver''s seat', 'car', 3), ('belt', 'driver''s seat', 1), (NULL, 'car', 4);
--> 7 rows
SELECT * FROM connectby('parts', 'id', 'whole', 'place', 'car', 0, '/') t (id text, whole text, level int, branch text, n int);
--> (id text, whole text, level int4, branch text, n int4)
--> car | NULL | 0 | car | 1
--> engine | car | 1 | car/engine | 2
--> wheel | car | 1 | car/wheel | 3
--> tyre | wheel | 2 | car/wheel/tyre | 4
--> driver's seat | car | 1 | car/driver's seat | 5
--> belt | driver's seat | 2 | car/driver's seat/belt | 6
SELECT * FROM connectby('parts', 'id', 'whole', 'place DESC', 'car', 1) t (id text, whole text, level int, n int);
--> (id text, whole text, level int4, n int4)
--> car | NULL | 0 | 1
--> driver's seat | car | 1 | 2
--> wheel | car | 1 | 3
--> engine | car | 1 | 4
SELECT * FROM connectby('parts', 'id', 'whole', 'wheel', 0, '~') t (id text, whole text, level int, branch text);
--> (id text, whole text, level int4, branch text)
--> wheel | NULL | 0 | wheel
--> tyre | wheel | 1 | wheel~tyre
SELECT * FROM connectby('parts', 'id', 'whole', 'none', 0) t (id text, whole text, level int);
--> (id text, whole text, level int4)
--> none | NULL | 0
SELECT * FROM connectby('parts', 'id', 'whole', 'car', 0) t (id text, whole text, level int, branch text);
--> ERROR | 42804 | invalid return type
--> detail: Query-specified return tuple has wrong number of columns.
SELECT * FROM connectby('parts', 'id', 'whole', 'car', 0) t (id text, whole int, level int);
--> ERROR | 42804 | invalid return type
--> detail: First two columns must be the same type.
SELECT * FROM connectby('parts', 'id', 'whole', 'car', 0) t (id varchar, whole varchar, level int);
--> ERROR | 42804 | invalid return type
--> detail: SQL key field type character varying does not match return key field type text.
UPDATE parts SET whole = 'tyre' WHERE id = 'car';
--> 1 row
SELECT * FROM connectby('parts', 'id', 'whole', 'car', 0) t (id text, whole text, level int);
--> ERROR | 42P19 | infinite recursion detected
SELECT * FROM crosstab2('SELECT whole, place::text, id FROM parts ORDER BY 1, 2');
--> (row_name text, category_1 text, category_2 text)
--> car | engine | wheel
--> driver's seat | belt | NULL
--> tyre | car | NULL
--> wheel | tyre | NULL
SELECT * FROM crosstab4('SELECT whole, place::text, id FROM parts ORDER BY 1, 2');
--> (row_name text, category_1 text, category_2 text, category_3 text, category_4 text)
--> car | engine | wheel | driver's seat | NULL
--> driver's seat | belt | NULL | NULL | NULL
--> tyre | car | NULL | NULL | NULL
--> wheel | tyre | NULL | NULL | NULL
SELECT count(*) FROM parts TABLESAMPLE system_rows (3);
--> ERROR | 42704 | tablesample method system_rows does not exist
--> position: 40
CREATE EXTENSION tsm_system_rows;
SELECT count(*), count(DISTINCT p) FROM parts p TABLESAMPLE system_rows (3);
--> (count int8, count int8)
--> 3 | 3
SELECT count(*) FROM parts TABLESAMPLE system_rows (100) WHERE place = 1;
--> (count int8)
--> 3
SELECT n, (SELECT count(*) FROM parts TABLESAMPLE system_rows (n)) FROM generate_series(0, 2) n;
--> (n int4, count int8)
--> 0 | 0
--> 1 | 1
--> 2 | 2
SELECT * FROM parts TABLESAMPLE system_rows (-1);
--> ERROR | 2202H | sample size must not be negative
SELECT * FROM parts TABLESAMPLE system_rows (NULL);
--> ERROR | 2202H | TABLESAMPLE parameter cannot be null
SELECT * FROM parts TABLESAMPLE system_rows (1) REPEATABLE (1);
--> ERROR | 0A000 | tablesample method system_rows does not support REPEATABLE
--> position: 33
CREATE EXTENSION fuzzystrmatch;
SELECT w, metaphone(w, 10), metaphone(w, 2) FROM unnest(ARRAY['Thompson', 'knight', 'Wright', 'school', 'science', 'laugh', 'edge', 'signed', 'Xerox', 'nation', 'thumb', 'number', 'watch', 'Aesop', 'whale', '1 é', '']) w;
--> (w text, metaphone text, metaphone text)
--> Thompson | 0MPSN | 0M
--> knight | NFT | NF
--> Wright | RFT | RF
--> school | SKL | SK
--> science | SNS | SN
--> laugh | LF | LF
--> edge | EJ | EJ
--> signed | SNT | SN
--> Xerox | SRKS | SR
--> nation | NXN | NX
--> thumb | 0M | 0M
--> number | NMR | NM
--> watch | WTX | WT
--> Aesop | ESP | ES
--> whale | HL | HL
--> 1 é | «» | «»
--> «» | «» | «»
SELECT metaphone('a', 0);
--> ERROR | 2200F | output cannot be empty string
CREATE EXTENSION ltree;
SELECT 'a.b'::ltree ^@> 'a.b.c'::ltree, 'a.b'::ltree ^~ '*.b'::lquery, '{a.b}'::ltree[] ^@ 'c'::ltxtquery;
--> (?column? bool, ?column? bool, ?column? bool)
--> t | t | f
SELECT string_agg(concat_ws(' ', w, dmetaphone(w), dmetaphone_alt(w)), ', ') FROM unnest(ARRAY['', 'Schmidt', 'Xavier', 'knight', 'laugh', 'Michael', 'McHugh', 'Bellocchio', 'accident', 'Jose', 'San Jacinto', 'cabrillo', 'Wasserman', 'Filipowicz', 'Thomas', 'breaux', 'Zhao', 'danger', 'Van Gelder', 'façade']) w;
--> (string_agg text)
--> «  , Schmidt XMT SMT, Xavier SF SFR, knight NT NT, laugh LF LF, Michael MKL MXL, McHugh MK MK, Bellocchio PLX PLX, accident AKST AKST, Jose HS HS, San Jacinto SNHS SNHS, cabrillo KPRL KPR, Wasserman ASRM FSRM, Filipowicz FLPT FLPF, Thomas TMS TMS, breaux PR PR, Zhao J J, danger TNJR TNKR, Van Gelder FNKL FNKL, façade FT FT»
