-- Upserts of wide rows, most of which are stored already.
CREATE TABLE resent (gone int, id int PRIMARY KEY, code text UNIQUE, n int, a text, b float8, c numeric, d text, e int, f int);
ALTER TABLE resent DROP gone;
CREATE VIEW resent_source AS SELECT g AS id, 'k' || g AS code, g % 7 AS n, repeat('x', g % 50) AS a, g / 4.0::float8 AS b, g * 1.5 AS c, nullif(g % 3, 0)::text AS d, g AS e, g AS f FROM generate_series(1, 3000) g;
INSERT INTO resent SELECT * FROM resent_source WHERE id % 100 <> 17;
--> 2970 rows
CHECKPOINT;
BEGIN;
WITH i AS (INSERT INTO resent SELECT * FROM resent_source ON CONFLICT (id) DO NOTHING RETURNING id) SELECT count(*), sum(id) FROM i;
--> (count int8, sum int8)
--> 30 | 44010
INSERT INTO resent SELECT * FROM resent_source ON CONFLICT (id) DO NOTHING;
DELETE FROM resent WHERE id % 90 = 5;
--> 34 rows
INSERT INTO resent SELECT * FROM resent_source ORDER BY id DESC ON CONFLICT (code) DO NOTHING;
--> 34 rows
SELECT count(*), md5(string_agg(r::text, '' ORDER BY id)) FROM resent r;
--> (count int8, md5 text)
--> 3000 | 758b631dfb099c0026651cb455ce2b72
ROLLBACK;
-- Either key is in the way, and NULL never is.
BEGIN;
INSERT INTO resent SELECT id + 5000 * (id % 2), CASE WHEN id % 10 <> 3 THEN code END, n, a, b, c, d, e, f FROM resent_source ON CONFLICT DO NOTHING;
--> 330 rows
SELECT count(*), md5(string_agg(r::text, '' ORDER BY id)) FROM resent r;
--> (count int8, md5 text)
--> 3300 | b63fae17f82999b1d044febd98e3fa7b
ROLLBACK;
-- A key that is no arbiter still refuses.
INSERT INTO resent SELECT id, CASE id WHEN 117 THEN 'k1' ELSE code END, n, a, b, c, d, e, f FROM resent_source ON CONFLICT (id) DO NOTHING;
--> ERROR | 23505 | duplicate key value violates unique constraint "resent_code_key"
--> detail: Key (code)=(k1) already exists.
--> schema: resent_rows
--> table: resent
--> constraint: resent_code_key
-- Of rows with one key the first is stored, also where the order ends.
BEGIN;
INSERT INTO resent SELECT id, code, k, a, b, c, d, e, f FROM resent_source, generate_series(1, 2) k ORDER BY k, id ON CONFLICT (id) DO NOTHING;
--> 30 rows
SELECT n, count(*) FROM resent WHERE id % 100 = 17 GROUP BY n;
--> (n int4, count int8)
--> 1 | 30
ROLLBACK;
-- Few rows pass the condition; some are new, then none is.
INSERT INTO resent SELECT * FROM resent_source ON CONFLICT (id) DO UPDATE SET n = resent.n + length(resent.a) WHERE resent.e % 11 = excluded.n;
--> 300 rows
INSERT INTO resent SELECT * FROM resent_source ON CONFLICT (id) DO UPDATE SET a = resent.d || excluded.a WHERE resent.n <> excluded.n;
--> 265 rows
INSERT INTO resent SELECT * FROM resent_source WHERE id % 5 > 0 ON CONFLICT (id) DO UPDATE SET f = 0 WHERE EXISTS (SELECT FROM generate_series(1, 9) g WHERE g * 100 + 1 = resent.e);
--> 9 rows
INSERT INTO resent SELECT * FROM resent_source ON CONFLICT (id) DO UPDATE SET f = 1 WHERE resent.e < 0;
SELECT count(*), md5(string_agg(r::text, '' ORDER BY id)) FROM resent r;
--> (count int8, md5 text)
--> 3000 | e88717d90c191c5381da6499aa471b52
INSERT INTO resent SELECT * FROM resent_source UNION ALL SELECT * FROM resent_source ON CONFLICT (id) DO UPDATE SET f = 2;
--> ERROR | 21000 | ON CONFLICT DO UPDATE command cannot affect row a second time
--> hint: Ensure that no rows proposed for insertion within the same command have duplicate constrained values.
