-- Lookups by indexed columns answer as scans do: hot rows, sealed rows, and both.
CREATE TABLE dim (id int PRIMARY KEY, code int, name text, grp int, note text);
INSERT INTO dim SELECT i, (i * 7919) % 20011, 'name' || (i * 7907) % 20011, i % 50, NULL FROM generate_series(1, 20000) i;
--> 20000 rows
CREATE INDEX dim_code ON dim (code);
CREATE INDEX dim_name ON dim (name);
CREATE INDEX dim_grp ON dim (grp, code DESC NULLS LAST);
SELECT * FROM dim WHERE code = 77;
--> (id int4, code int4, name text, grp int4, note text)
--> 19354 | 77 | name7961 | 4 | NULL
SELECT * FROM dim WHERE name = 'name4711';
--> (id int4, code int4, name text, grp int4, note text)
--> 19675 | 679 | name4711 | 25 | NULL
CHECKPOINT;
SELECT * FROM dim WHERE code = 77;
--> (id int4, code int4, name text, grp int4, note text)
--> 19354 | 77 | name7961 | 4 | NULL
SELECT * FROM dim WHERE code = 77 AND name = 'none';
--> (id int4, code int4, name text, grp int4, note text)
SELECT * FROM dim WHERE name = 'name4711';
--> (id int4, code int4, name text, grp int4, note text)
--> 19675 | 679 | name4711 | 25 | NULL
SELECT * FROM dim WHERE id = 4711;
--> (id int4, code int4, name text, grp int4, note text)
--> 4711 | 5905 | name9406 | 11 | NULL
SELECT * FROM dim WHERE code BETWEEN 100 AND 105 ORDER BY code;
--> (id int4, code int4, name text, grp int4, note text)
--> 3045 | 100 | name3582 | 45 | NULL
--> 4076 | 101 | name11222 | 26 | NULL
--> 5107 | 102 | name18862 | 7 | NULL
--> 6138 | 103 | name6491 | 38 | NULL
--> 7169 | 104 | name14131 | 19 | NULL
--> 8200 | 105 | name1760 | 0 | NULL
SELECT * FROM dim WHERE code > 100 AND code < 103 ORDER BY code;
--> (id int4, code int4, name text, grp int4, note text)
--> 4076 | 101 | name11222 | 26 | NULL
--> 5107 | 102 | name18862 | 7 | NULL
SELECT * FROM dim WHERE code IN (5, 7, 100000, 9) ORDER BY code;
--> (id int4, code int4, name text, grp int4, note text)
--> 5155 | 5 | name18189 | 5 | NULL
--> 7217 | 7 | name13458 | 17 | NULL
--> 9279 | 9 | name8727 | 29 | NULL
SELECT * FROM dim WHERE name = ANY (ARRAY['name1', 'name2', NULL]) ORDER BY name;
--> (id int4, code int4, name text, grp int4, note text)
--> 5917 | 10972 | name1 | 17 | NULL
--> 11834 | 1933 | name2 | 34 | NULL
SELECT * FROM dim WHERE grp = 7 AND code < 500 ORDER BY code;
--> (id int4, code int4, name text, grp int4, note text)
--> 8857 | 28 | name13810 | 7 | NULL
--> 5107 | 102 | name18862 | 7 | NULL
--> 17057 | 133 | name15570 | 7 | NULL
--> 1357 | 176 | name3903 | 7 | NULL
--> 13307 | 207 | name611 | 7 | NULL
--> 9557 | 281 | name5663 | 7 | NULL
--> 5807 | 355 | name10715 | 7 | NULL
--> 17757 | 386 | name7423 | 7 | NULL
--> 2057 | 429 | name15767 | 7 | NULL
--> 14007 | 460 | name12475 | 7 | NULL
SELECT * FROM dim WHERE grp = 7 AND code = 18001;
--> (id int4, code int4, name text, grp int4, note text)
SELECT count(*) FROM dim WHERE code >= 10000;
--> (count int8)
--> 10007
INSERT INTO dim SELECT i, (i * 7919) % 20011, 'name' || (i * 7907) % 20011, i % 50, 'new' FROM generate_series(20001, 25000) i;
--> 5000 rows
SELECT * FROM dim WHERE code = 77 ORDER BY id;
--> (id int4, code int4, name text, grp int4, note text)
--> 19354 | 77 | name7961 | 4 | NULL
SELECT * FROM dim WHERE code BETWEEN 100 AND 105 ORDER BY code, id;
--> (id int4, code int4, name text, grp int4, note text)
--> 3045 | 100 | name3582 | 45 | NULL
--> 23056 | 100 | name3582 | 6 | new
--> 4076 | 101 | name11222 | 26 | NULL
--> 24087 | 101 | name11222 | 37 | new
--> 5107 | 102 | name18862 | 7 | NULL
--> 6138 | 103 | name6491 | 38 | NULL
--> 7169 | 104 | name14131 | 19 | NULL
--> 8200 | 105 | name1760 | 0 | NULL
SELECT * FROM dim WHERE name IN ('name4711', 'name11') ORDER BY id;
--> (id int4, code int4, name text, grp int4, note text)
--> 5054 | 626 | name11 | 4 | NULL
--> 19675 | 679 | name4711 | 25 | NULL

-- Changes are found under new values and not under old ones.
UPDATE dim SET code = 500000 WHERE code = 77;
--> 1 row
SELECT id, code FROM dim WHERE code = 77;
--> (id int4, code int4)
SELECT id, code FROM dim WHERE code = 500000 ORDER BY id;
--> (id int4, code int4)
--> 19354 | 500000
DELETE FROM dim WHERE name = 'name4711';
--> 1 row
SELECT count(*) FROM dim WHERE name = 'name4711';
--> (count int8)
--> 0
BEGIN;
INSERT INTO dim VALUES (30000, 600000, 'mine', 1, NULL);
--> 1 row
SELECT * FROM dim WHERE code = 600000;
--> (id int4, code int4, name text, grp int4, note text)
--> 30000 | 600000 | mine | 1 | NULL
UPDATE dim SET name = 'other' WHERE code = 600000;
--> 1 row
SELECT * FROM dim WHERE name IN ('mine', 'other');
--> (id int4, code int4, name text, grp int4, note text)
--> 30000 | 600000 | other | 1 | NULL
ROLLBACK;
SELECT * FROM dim WHERE code = 600000;
--> (id int4, code int4, name text, grp int4, note text)
CHECKPOINT;
SELECT id, code FROM dim WHERE code = 500000 ORDER BY id;
--> (id int4, code int4)
--> 19354 | 500000
SELECT count(*) FROM dim WHERE code = 77;
--> (count int8)
--> 0
UPDATE dim SET code = NULL WHERE code = 500000;
--> 1 row
SELECT count(*) FROM dim WHERE code IS NULL;
--> (count int8)
--> 1

-- The first rows of an order are near an end of an index.
SELECT id % 20011 AS id, code FROM dim ORDER BY code LIMIT 3;
--> (id int4, code int4)
--> 0 | 0
--> 1031 | 1
--> 1031 | 1
SELECT id, code FROM dim ORDER BY code NULLS FIRST, id LIMIT 7;
--> (id int4, code int4)
--> 19354 | NULL
--> 20011 | 0
--> 1031 | 1
--> 21042 | 1
--> 2062 | 2
--> 22073 | 2
--> 3093 | 3
SELECT id, code FROM dim ORDER BY code DESC NULLS LAST, id LIMIT 5 OFFSET 2;
--> (id int4, code int4)
--> 16918 | 20008
--> 15887 | 20007
--> 14856 | 20006
--> 13825 | 20005
--> 12794 | 20004
SELECT id, code FROM dim ORDER BY code DESC, id LIMIT 5;
--> (id int4, code int4)
--> 19354 | NULL
--> 18980 | 20010
--> 17949 | 20009
--> 16918 | 20008
--> 15887 | 20007
SELECT * FROM dim ORDER BY id DESC LIMIT 2;
--> (id int4, code int4, name text, grp int4, note text)
--> 25000 | 6177 | name6342 | 0 | new
--> 24999 | 18269 | name18446 | 49 | new
BEGIN;
DELETE FROM dim WHERE code < 300;
--> 375 rows
INSERT INTO dim VALUES (40000, -1, 'least', 1, NULL);
--> 1 row
SELECT id, code FROM dim ORDER BY code, id LIMIT 4;
--> (id int4, code int4)
--> 40000 | -1
--> 9135 | 300
--> 10166 | 301
--> 11197 | 302
ROLLBACK;
SELECT grp, code FROM dim ORDER BY grp, code LIMIT 4;
--> (grp int4, code int4)
--> 0 | 31
--> 0 | 62
--> 0 | 105
--> 0 | 136

-- Joins and subqueries look up the few rows they need, whichever side is kept.
CREATE TABLE wanted (k int, nm varchar(20), g bigint);
INSERT INTO wanted VALUES (78, 'name78', 1), (79, 'name79', 2), (NULL, NULL, 3), (99999, 'nowhere', 4), (78, 'name1', 5);
--> 5 rows
SELECT d.id, d.code, w.nm FROM wanted w JOIN dim d ON d.code = w.k ORDER BY 1, 3;
--> (id int4, code int4, nm varchar)
--> 374 | 78 | name1
--> 374 | 78 | name78
--> 1405 | 79 | name79
--> 20385 | 78 | name1
--> 20385 | 78 | name78
--> 21416 | 79 | name79
SELECT d.id, d.code, w.nm FROM dim d JOIN wanted w ON d.code = w.k AND d.grp <> 3 ORDER BY 1, 3;
--> (id int4, code int4, nm varchar)
--> 374 | 78 | name1
--> 374 | 78 | name78
--> 1405 | 79 | name79
--> 20385 | 78 | name1
--> 20385 | 78 | name78
--> 21416 | 79 | name79
SELECT w.k, w.nm, d.id FROM wanted w LEFT JOIN dim d ON d.name = w.nm ORDER BY w.g, d.id;
--> (k int4, nm varchar, id int4)
--> 78 | name78 | 1273
--> 78 | name78 | 21284
--> 79 | name79 | 7190
--> NULL | NULL | NULL
--> 99999 | nowhere | NULL
--> 78 | name1 | 5917
SELECT w.k, w.nm, d.id FROM wanted w LEFT JOIN dim d ON d.name = w.nm AND d.grp > 10 AND w.g < 3 ORDER BY w.g, d.id;
--> (k int4, nm varchar, id int4)
--> 78 | name78 | 1273
--> 78 | name78 | 21284
--> 79 | name79 | 7190
--> NULL | NULL | NULL
--> 99999 | nowhere | NULL
--> 78 | name1 | NULL
SELECT w.k, d.id FROM dim d RIGHT JOIN wanted w ON d.id = w.k AND d.code > w.g ORDER BY w.g;
--> (k int4, id int4)
--> 78 | 78
--> 79 | 79
--> NULL | NULL
--> 99999 | NULL
--> 78 | 78
SELECT count(*), count(w.k) FROM dim d LEFT JOIN wanted w ON d.id = w.k;
--> (count int8, count int8)
--> 25000 | 3
SELECT count(*), count(w.k), count(d.id) FROM dim d FULL JOIN wanted w ON d.id = w.k;
--> (count int8, count int8, count int8)
--> 25002 | 4 | 25000
SELECT w.g, d.id FROM wanted w JOIN dim d ON d.code = w.k AND d.name = w.nm ORDER BY 1;
--> (g int8, id int4)
SELECT w.g, d.id FROM wanted w JOIN dim d ON d.id = w.g ORDER BY 1;
--> (g int8, id int4)
--> 1 | 1
--> 2 | 2
--> 3 | 3
--> 4 | 4
--> 5 | 5
SELECT id FROM dim WHERE code IN (SELECT k FROM wanted) ORDER BY id;
--> (id int4)
--> 374
--> 1405
--> 20385
--> 21416
SELECT id FROM dim WHERE code IN (SELECT k FROM wanted WHERE k IS NULL) ORDER BY id;
--> (id int4)
SELECT count(*) FROM dim WHERE NOT EXISTS (SELECT FROM wanted WHERE k = code);
--> (count int8)
--> 24995
SELECT id FROM dim d WHERE EXISTS (SELECT FROM wanted w WHERE w.k = d.code AND w.nm <> d.name) ORDER BY id;
--> (id int4)
--> 374
--> 1405
--> 20385
--> 21416
SELECT g, (SELECT max(id) FROM dim WHERE code = k) FROM wanted ORDER BY g;
--> (g int8, max int4)
--> 1 | 20385
--> 2 | 21416
--> 3 | NULL
--> 4 | NULL
--> 5 | 20385
SELECT g, x.id FROM wanted, LATERAL (SELECT id FROM dim WHERE name = nm LIMIT 1) x ORDER BY g;
--> (g int8, id int4)
--> 1 | 1273
--> 2 | 7190
--> 5 | 5917
UPDATE dim SET note = w.nm FROM wanted w WHERE dim.code = w.k AND w.g < 3;
--> 4 rows
SELECT id, note FROM dim WHERE code IN (78, 79) ORDER BY id;
--> (id int4, note text)
--> 374 | name78
--> 1405 | name79
--> 20385 | name78
--> 21416 | name79
DELETE FROM dim USING wanted w WHERE dim.name = w.nm AND w.g = 5;
--> 1 row
SELECT count(*) FROM dim WHERE name LIKE 'name47%';
--> (count int8)
--> 138
SELECT id FROM dim WHERE name LIKE 'name4712%' ORDER BY id;
--> (id int4)
--> 5581
SELECT id FROM dim WHERE name LIKE 'name4712' ORDER BY id;
--> (id int4)
--> 5581
SELECT count(*) FROM dim WHERE name LIKE 'nam_4712';
--> (count int8)
--> 1
SELECT count(*) FROM dim WHERE name LIKE 'name\_4%';
--> (count int8)
--> 0
SELECT count(*) FROM dim WHERE name LIKE '%4712';
--> (count int8)
--> 3
SELECT count(*) FROM dim WHERE name NOT LIKE 'name4%';
--> (count int8)
--> 23611

-- An index made for rows that are sealed, dropped, undone, in use by columns of other kinds.
CREATE INDEX dim_note ON dim (note, id);
SELECT count(*) FROM dim WHERE note = 'new' AND id = 20002;
--> (count int8)
--> 1
ALTER TABLE dim ADD COLUMN extra int DEFAULT 5;
CREATE INDEX dim_extra ON dim (extra);
SELECT count(*) FROM dim WHERE extra = 5;
--> (count int8)
--> 24998
SELECT count(*) FROM dim WHERE extra = 6;
--> (count int8)
--> 0
UPDATE dim SET extra = 6 WHERE id IN (3, 33, 333);
--> 3 rows
SELECT id FROM dim WHERE extra = 6 ORDER BY id;
--> (id int4)
--> 3
--> 33
--> 333
DROP INDEX dim_code;
SELECT * FROM dim WHERE code = 78 ORDER BY id;
--> (id int4, code int4, name text, grp int4, note text, extra int4)
--> 374 | 78 | name15601 | 24 | name78 | 5
--> 20385 | 78 | name15601 | 35 | name78 | 5
BEGIN;
CREATE INDEX dim_code ON dim (code);
SELECT * FROM dim WHERE code = 78 ORDER BY id;
--> (id int4, code int4, name text, grp int4, note text, extra int4)
--> 374 | 78 | name15601 | 24 | name78 | 5
--> 20385 | 78 | name15601 | 35 | name78 | 5
ROLLBACK;
SELECT * FROM dim WHERE code = 78 ORDER BY id;
--> (id int4, code int4, name text, grp int4, note text, extra int4)
--> 374 | 78 | name15601 | 24 | name78 | 5
--> 20385 | 78 | name15601 | 35 | name78 | 5
CREATE INDEX IF NOT EXISTS dim_name ON dim (code);
--> NOTICE | 42P07 | relation "dim_name" already exists, skipping
CREATE INDEX dim_name ON dim (code);
--> ERROR | 42P07 | relation "dim_name" already exists
SELECT indexname, replace(indexdef, 'indexes.', '') FROM pg_indexes WHERE tablename = 'dim' ORDER BY 1;
--> (indexname name, replace text)
--> dim_extra | CREATE INDEX dim_extra ON dim USING btree (extra)
--> dim_grp | CREATE INDEX dim_grp ON dim USING btree (grp, code DESC NULLS LAST)
--> dim_name | CREATE INDEX dim_name ON dim USING btree (name)
--> dim_note | CREATE INDEX dim_note ON dim USING btree (note, id)
--> dim_pkey | CREATE UNIQUE INDEX dim_pkey ON dim USING btree (id)
ALTER TABLE dim ALTER COLUMN code TYPE bigint;
SELECT * FROM dim WHERE grp = 7 AND code = 18001;
--> (id int4, code int8, name text, grp int4, note text, extra int4)
TRUNCATE dim;
SELECT * FROM dim WHERE name = 'name1';
--> (id int4, code int8, name text, grp int4, note text, extra int4)

-- Columns of all types are looked up: hot rows, sealed rows, and both.
CREATE TABLE typed (id int, u uuid, n numeric(12, 3), f float8, r real, d date, b bytea);
CREATE INDEX typed_u ON typed (u);
CREATE INDEX typed_n ON typed (n);
CREATE INDEX typed_f ON typed (f);
CREATE INDEX typed_r ON typed (r);
CREATE INDEX typed_d ON typed (d);
CREATE INDEX typed_b ON typed (b);
INSERT INTO typed SELECT i, md5(i::text)::uuid, (i * 7919 % 20011) / 8.0, (i * 7907 % 20011) / 8.0, (i * 7901 % 20011) / 8.0, date '2000-01-01' + i * 7883 % 20011, decode(md5(i::text), 'hex') FROM generate_series(1, 20000) i;
--> 20000 rows
INSERT INTO typed VALUES (0, NULL, 'NaN', 'NaN', 'Infinity', 'infinity', ''), (-1, NULL, 0, '-0', '-0', NULL, NULL);
--> 2 rows
SELECT * FROM typed WHERE u = md5('4711')::uuid;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 4711 | b52340b4-de45-66b8-04c9-880aa0b4af5f | 738.125 | 1175.75 | 143.875 | 2044-12-03 | \xb52340b4de4566b804c9880aa0b4af5f
SELECT * FROM typed WHERE n = 1000.5;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 7592 | fc981212-7bf0-9c7b-d29a-d6723c683fb5 | 1000.500 | 2119.375 | 1428.125 | 2040-08-24 | \xfc9812127bf09c7bd29ad6723c683fb5
SELECT * FROM typed WHERE n = 0.00 ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> -1 | NULL | 0.000 | -0 | -0 | NULL | NULL
SELECT * FROM typed WHERE f = 1000.5;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 13642 | fa10e81e-2f9a-723f-5284-13a87675758e | 1452.500 | 1000.5 | 774.5 | 2002-02-11 | \xfa10e81e2f9a723f528413a87675758e
SELECT * FROM typed WHERE f = 0 ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> -1 | NULL | 0.000 | -0 | -0 | NULL | NULL
SELECT * FROM typed WHERE f >= 0 AND f <= '-0'::float8 ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> -1 | NULL | 0.000 | -0 | -0 | NULL | NULL
SELECT * FROM typed WHERE r = 1000.5;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 18695 | 2134556f-9140-640a-dff9-36306ce87a24 | 540.875 | 13.5 | 1000.5 | 2031-12-25 | \x2134556f9140640adff936306ce87a24
SELECT * FROM typed WHERE d = '2010-01-01';
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 4882 | c348616c-d8a8-6ee6-61c7-c98800678fad | 2414.625 | 94.375 | 1435.625 | 2010-01-01 | \xc348616cd8a86ee661c7c98800678fad
SELECT * FROM typed WHERE b = decode(md5('4711'), 'hex');
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 4711 | b52340b4-de45-66b8-04c9-880aa0b4af5f | 738.125 | 1175.75 | 143.875 | 2044-12-03 | \xb52340b4de4566b804c9880aa0b4af5f
CHECKPOINT;
SELECT * FROM typed WHERE u = md5('4711')::uuid;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 4711 | b52340b4-de45-66b8-04c9-880aa0b4af5f | 738.125 | 1175.75 | 143.875 | 2044-12-03 | \xb52340b4de4566b804c9880aa0b4af5f
SELECT * FROM typed WHERE u IN (md5('1')::uuid, md5('2')::uuid, NULL) ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 1 | c4ca4238-a0b9-2382-0dcc-509a6f75849b | 989.875 | 988.375 | 987.625 | 2021-08-01 | \xc4ca4238a0b923820dcc509a6f75849b
--> 2 | c81e728d-9d4c-2f63-6f06-7f89cc14862c | 1979.750 | 1976.75 | 1975.25 | 2043-03-02 | \xc81e728d9d4c2f636f067f89cc14862c
SELECT * FROM typed WHERE n = 1000.5;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 7592 | fc981212-7bf0-9c7b-d29a-d6723c683fb5 | 1000.500 | 2119.375 | 1428.125 | 2040-08-24 | \xfc9812127bf09c7bd29ad6723c683fb5
SELECT * FROM typed WHERE n BETWEEN 1000 AND 1000.5 ORDER BY n;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 3468 | 322f6246-9c5e-3c7d-c3e5-8f5a4d1ea399 | 1000.000 | 800.75 | 701.125 | 2008-10-23 | \x322f62469c5e3c7dc3e58f5a4d1ea399
--> 4499 | 5e51eeda-0422-de44-a7cc-260b4239d4f9 | 1000.125 | 1755.75 | 882.875 | 2016-10-08 | \x5e51eeda0422de44a7cc260b4239d4f9
--> 5530 | 412604be-30f7-01b1-b1e3-124c252065e6 | 1000.250 | 209.375 | 1064.625 | 2024-09-23 | \x412604be30f701b1b1e3124c252065e6
--> 6561 | 118bd558-033a-1016-fcc8-2560c65cca5f | 1000.375 | 1164.375 | 1246.375 | 2032-09-08 | \x118bd558033a1016fcc82560c65cca5f
--> 7592 | fc981212-7bf0-9c7b-d29a-d6723c683fb5 | 1000.500 | 2119.375 | 1428.125 | 2040-08-24 | \xfc9812127bf09c7bd29ad6723c683fb5
SELECT * FROM typed WHERE n > 2501 ORDER BY n;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 17949 | 80789d63-6d68-ec8a-c889-de80365bbd57 | 2501.125 | 591.375 | 2137.875 | 2038-11-14 | \x80789d636d68ec8ac889de80365bbd57
--> 18980 | 0a46864e-ecae-49a3-2458-6ad2e2a1d2a0 | 2501.250 | 1546.375 | 2319.625 | 2046-10-30 | \x0a46864eecae49a324586ad2e2a1d2a0
--> 0 | NULL | NaN | NaN | Infinity | infinity | \x
SELECT * FROM typed WHERE f = 'NaN' OR f = 1000.5 ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 0 | NULL | NaN | NaN | Infinity | infinity | \x
--> 13642 | fa10e81e-2f9a-723f-5284-13a87675758e | 1452.500 | 1000.5 | 774.5 | 2002-02-11 | \xfa10e81e2f9a723f528413a87675758e
SELECT * FROM typed WHERE f = 'NaN';
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 0 | NULL | NaN | NaN | Infinity | infinity | \x
SELECT * FROM typed WHERE f = 0 ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> -1 | NULL | 0.000 | -0 | -0 | NULL | NULL
SELECT * FROM typed WHERE f IN (0.125, 0.25) ORDER BY id;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 5917 | 78e092e6-f3d8-a7b1-0a82-c6abd756d748 | 1371.500 | 0.125 | 565.125 | 2049-07-03 | \x78e092e6f3d8a7b10a82c6abd756d748
--> 11834 | e1360bb1-174a-56e6-2f5a-7d1194950342 | 241.625 | 0.25 | 1130.25 | 2044-03-21 | \xe1360bb1174a56e62f5a7d1194950342
SELECT * FROM typed WHERE r = 1000.5::float8;
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 18695 | 2134556f-9140-640a-dff9-36306ce87a24 | 540.875 | 13.5 | 1000.5 | 2031-12-25 | \x2134556f9140640adff936306ce87a24
SELECT * FROM typed WHERE r > 2501.25 AND r < 'Infinity';
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
SELECT * FROM typed WHERE d = timestamp '2010-01-01 00:00';
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 4882 | c348616c-d8a8-6ee6-61c7-c98800678fad | 2414.625 | 94.375 | 1435.625 | 2010-01-01 | \xc348616cd8a86ee661c7c98800678fad
SELECT * FROM typed WHERE b = decode(md5('4711'), 'hex');
--> (id int4, u uuid, n numeric, f float8, r float4, d date, b bytea)
--> 4711 | b52340b4-de45-66b8-04c9-880aa0b4af5f | 738.125 | 1175.75 | 143.875 | 2044-12-03 | \xb52340b4de4566b804c9880aa0b4af5f
SELECT t.id FROM typed t JOIN (SELECT md5('77')::uuid AS u) w ON w.u = t.u;
--> (id int4)
--> 77
SELECT t.id FROM typed t JOIN (SELECT 1000.5 AS n) w ON w.n = t.n;
--> (id int4)
--> 7592

-- Keys in which NULLs are equal.
CREATE TABLE nulls (a int, b int, note text, UNIQUE NULLS NOT DISTINCT (a, b));
INSERT INTO nulls VALUES (1, NULL, 'x'), (NULL, NULL, 'y'), (1, 1, 'z');
--> 3 rows
INSERT INTO nulls VALUES (1, NULL, 'again');
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_a_b_key"
--> detail: Key (a, b)=(1, null) already exists.
--> schema: indexes
--> table: nulls
--> constraint: nulls_a_b_key
INSERT INTO nulls VALUES (NULL, NULL, 'again');
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_a_b_key"
--> detail: Key (a, b)=(null, null) already exists.
--> schema: indexes
--> table: nulls
--> constraint: nulls_a_b_key
INSERT INTO nulls VALUES (2, NULL, 'a'), (2, NULL, 'b');
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_a_b_key"
--> detail: Key (a, b)=(2, null) already exists.
--> schema: indexes
--> table: nulls
--> constraint: nulls_a_b_key
INSERT INTO nulls VALUES (1, NULL, 'new') ON CONFLICT (a, b) DO UPDATE SET note = excluded.note;
--> 1 row
INSERT INTO nulls VALUES (3, NULL, 'one'), (3, NULL, 'two') ON CONFLICT DO NOTHING;
--> 1 row
CHECKPOINT;
INSERT INTO nulls VALUES (NULL, NULL, 'again');
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_a_b_key"
--> detail: Key (a, b)=(null, null) already exists.
--> schema: indexes
--> table: nulls
--> constraint: nulls_a_b_key
INSERT INTO nulls VALUES (NULL, 1, 'other');
--> 1 row
UPDATE nulls SET a = NULL WHERE b = 1;
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_a_b_key"
--> detail: Key (a, b)=(null, 1) already exists.
--> schema: indexes
--> table: nulls
--> constraint: nulls_a_b_key
SELECT * FROM nulls ORDER BY a, b;
--> (a int4, b int4, note text)
--> 1 | 1 | z
--> 1 | NULL | new
--> 3 | NULL | one
--> NULL | 1 | other
--> NULL | NULL | y
DELETE FROM nulls WHERE b = 1;
--> 2 rows
CREATE UNIQUE INDEX nulls_b ON nulls (b) NULLS NOT DISTINCT;
--> ERROR | 23505 | could not create unique index "nulls_b"
--> detail: Key (b)=(null) is duplicated.
--> schema: indexes
--> table: nulls
--> constraint: nulls_b
DELETE FROM nulls WHERE a IS NOT NULL;
--> 2 rows
CREATE UNIQUE INDEX nulls_b ON nulls (b) NULLS NOT DISTINCT;
INSERT INTO nulls VALUES (7, NULL);
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_b"
--> detail: Key (b)=(null) already exists.
--> schema: indexes
--> table: nulls
--> constraint: nulls_b
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'nulls_a_b_key';
--> (pg_get_constraintdef text)
--> UNIQUE NULLS NOT DISTINCT (a, b)
SELECT indexdef FROM pg_indexes WHERE indexname = 'nulls_b';
--> (indexdef text)
--> CREATE UNIQUE INDEX nulls_b ON indexes.nulls USING btree (b) NULLS NOT DISTINCT

-- A unique index that comes after its rows knows those whose later equals are gone.
CREATE TABLE late_key (a int, b int);
INSERT INTO late_key VALUES (1, 5), (2, 5), (3, 6), (4, 6);
--> 4 rows
DELETE FROM late_key WHERE a IN (2, 3);
--> 2 rows
CREATE UNIQUE INDEX late_key_b ON late_key (b);
INSERT INTO late_key VALUES (5, 5);
--> ERROR | 23505 | duplicate key value violates unique constraint "late_key_b"
--> detail: Key (b)=(5) already exists.
--> schema: indexes
--> table: late_key
--> constraint: late_key_b
INSERT INTO late_key VALUES (5, 6);
--> ERROR | 23505 | duplicate key value violates unique constraint "late_key_b"
--> detail: Key (b)=(6) already exists.
--> schema: indexes
--> table: late_key
--> constraint: late_key_b
DELETE FROM late_key;
--> 2 rows
INSERT INTO late_key VALUES (5, 5), (6, 6);
--> 2 rows
INSERT INTO late_key VALUES (7, 5);
--> ERROR | 23505 | duplicate key value violates unique constraint "late_key_b"
--> detail: Key (b)=(5) already exists.
--> schema: indexes
--> table: late_key
--> constraint: late_key_b

-- Expressions are looked up by their indexes.
CREATE TABLE people (id int PRIMARY KEY, email text, extra jsonb, born date);
INSERT INTO people SELECT i, 'User' || i * 7919 % 20011 || '@Example.org', jsonb_build_object('nick', 'n' || i * 7907 % 20011), date '1950-01-01' + i FROM generate_series(1, 20000) i;
--> 20000 rows
CREATE INDEX people_email ON people (lower(email));
CREATE INDEX people_nick ON people ((extra ->> 'nick'));
CREATE UNIQUE INDEX people_both ON people (lower(email), (id + 1));
SELECT id, email FROM people WHERE lower(email) = 'user77@example.org';
--> (id int4, email text)
--> 19354 | User77@Example.org
SELECT id FROM people WHERE lower(email) IN ('user77@example.org', 'user78@example.org') ORDER BY id;
--> (id int4)
--> 374
--> 19354
SELECT id FROM people WHERE extra ->> 'nick' = 'n4711';
--> (id int4)
--> 19675
INSERT INTO people VALUES (30000, 'New@Example.org', '{"nick": "new"}', NULL), (30001, NULL, NULL, NULL);
--> 2 rows
CHECKPOINT;
SELECT id, email FROM people WHERE lower(email) = 'user77@example.org';
--> (id int4, email text)
--> 19354 | User77@Example.org
SELECT id FROM people WHERE extra ->> 'nick' = 'new' AND id > 5;
--> (id int4)
--> 30000
SELECT count(*) FROM people WHERE lower(email) > 'user9998';
--> (count int8)
--> 5
UPDATE people SET email = 'OTHER@example.org' WHERE lower(email) = 'new@example.org';
--> 1 row
SELECT id FROM people WHERE lower(email) = 'other@example.org';
--> (id int4)
--> 30000
DELETE FROM people WHERE lower(email) = 'other@example.org';
--> 1 row
SELECT id FROM people WHERE lower(email) = 'other@example.org';
--> (id int4)
SELECT p.id FROM people p WHERE lower(p.email) = (SELECT lower('USER77@example.org'));
--> (id int4)
--> 19354
DROP INDEX people_email;
SELECT id, email FROM people WHERE lower(email) = 'user77@example.org';
--> (id int4, email text)
--> 19354 | User77@Example.org

-- What drivers ask of indexes.
CREATE TABLE sorted_both_ways (a int, b text);
CREATE INDEX both_ways ON sorted_both_ways (a DESC, b);
SELECT n, p, pg_index_column_has_property('both_ways'::regclass, n, p) FROM generate_series(0, 3) n, unnest(ARRAY['asc', 'DESC', 'nulls_first', 'nulls_last', 'orderable', 'distance_orderable', 'returnable', 'search_array', 'search_nulls', 'other']) p ORDER BY 1, 2;
--> (n int4, p text, pg_index_column_has_property bool)
--> 0 | DESC | NULL
--> 0 | asc | NULL
--> 0 | distance_orderable | NULL
--> 0 | nulls_first | NULL
--> 0 | nulls_last | NULL
--> 0 | orderable | NULL
--> 0 | other | NULL
--> 0 | returnable | NULL
--> 0 | search_array | NULL
--> 0 | search_nulls | NULL
--> 1 | DESC | t
--> 1 | asc | f
--> 1 | distance_orderable | f
--> 1 | nulls_first | t
--> 1 | nulls_last | f
--> 1 | orderable | t
--> 1 | other | NULL
--> 1 | returnable | t
--> 1 | search_array | t
--> 1 | search_nulls | t
--> 2 | DESC | f
--> 2 | asc | t
--> 2 | distance_orderable | f
--> 2 | nulls_first | f
--> 2 | nulls_last | t
--> 2 | orderable | t
--> 2 | other | NULL
--> 2 | returnable | t
--> 2 | search_array | t
--> 2 | search_nulls | t
--> 3 | DESC | NULL
--> 3 | asc | NULL
--> 3 | distance_orderable | NULL
--> 3 | nulls_first | NULL
--> 3 | nulls_last | NULL
--> 3 | orderable | NULL
--> 3 | other | NULL
--> 3 | returnable | NULL
--> 3 | search_array | NULL
--> 3 | search_nulls | NULL
SELECT p, pg_index_has_property('both_ways'::regclass, p), pg_index_has_property('sorted_both_ways'::regclass, p) FROM unnest(ARRAY['clusterable', 'index_scan', 'bitmap_scan', 'backward_scan', 'other']) p;
--> (p text, pg_index_has_property bool, pg_index_has_property bool)
--> clusterable | t | NULL
--> index_scan | t | NULL
--> bitmap_scan | t | NULL
--> backward_scan | t | NULL
--> other | NULL | NULL
SELECT amname, p, pg_indexam_has_property(a.oid, p) FROM pg_am a, unnest(ARRAY['can_order', 'can_unique', 'can_multi_col', 'can_exclude', 'can_include', 'other']) p ORDER BY 1, 2;
--> (amname name, p text, pg_indexam_has_property bool)
--> brin | can_exclude | f
--> brin | can_include | f
--> brin | can_multi_col | t
--> brin | can_order | f
--> brin | can_unique | f
--> brin | other | NULL
--> btree | can_exclude | t
--> btree | can_include | t
--> btree | can_multi_col | t
--> btree | can_order | t
--> btree | can_unique | t
--> btree | other | NULL
--> gin | can_exclude | f
--> gin | can_include | f
--> gin | can_multi_col | t
--> gin | can_order | f
--> gin | can_unique | f
--> gin | other | NULL
--> gist | can_exclude | t
--> gist | can_include | t
--> gist | can_multi_col | t
--> gist | can_order | f
--> gist | can_unique | f
--> gist | other | NULL
--> hash | can_exclude | t
--> hash | can_include | f
--> hash | can_multi_col | f
--> hash | can_order | f
--> hash | can_unique | f
--> hash | other | NULL
--> heap | can_exclude | NULL
--> heap | can_include | NULL
--> heap | can_multi_col | NULL
--> heap | can_order | NULL
--> heap | can_unique | NULL
--> heap | other | NULL
--> spgist | can_exclude | t
--> spgist | can_include | t
--> spgist | can_multi_col | f
--> spgist | can_order | f
--> spgist | can_unique | f
--> spgist | other | NULL

-- Collations are shown when they are not the database's.
CREATE TABLE collated (a text, b varchar, n int);
CREATE INDEX c1 ON collated (a COLLATE "C", b COLLATE "default");
CREATE INDEX c2 ON collated (a COLLATE "POSIX" text_pattern_ops DESC, b COLLATE pg_catalog."default");
CREATE INDEX c3 ON collated (lower(a) COLLATE "C");
CREATE INDEX c4 ON collated (n COLLATE "C");
--> ERROR | 42804 | collations are not supported by type integer
CREATE INDEX c5 ON collated (a COLLATE "no_such");
--> ERROR | 42704 | collation "no_such" for encoding "UTF8" does not exist
SELECT indexname, indexdef FROM pg_indexes WHERE tablename = 'collated' ORDER BY 1;
--> (indexname name, indexdef text)
--> c1 | CREATE INDEX c1 ON indexes.collated USING btree (a COLLATE "C", b)
--> c2 | CREATE INDEX c2 ON indexes.collated USING btree (a COLLATE "POSIX" text_pattern_ops DESC, b)
--> c3 | CREATE INDEX c3 ON indexes.collated USING btree (lower(a) COLLATE "C")
SELECT indexrelid::regclass::text, indcollation::text FROM pg_index WHERE indrelid = 'collated'::regclass ORDER BY 1;
--> (indexrelid text, indcollation text)
--> c1 | 950 100
--> c2 | 951 100
--> c3 | 950

-- A column of INCLUDE has fewer properties than a key.
create table covered(a int, b int);
create index covering on covered(a) include (b);
select p, pg_index_column_has_property('covering', 2, p), pg_index_column_has_property('covering', 3, p) from unnest('{asc,orderable,returnable,search_nulls}'::text[]) p;
--> (p text, pg_index_column_has_property bool, pg_index_column_has_property bool)
--> asc | NULL | NULL
--> orderable | f | NULL
--> returnable | t | NULL
--> search_nulls | NULL | NULL
