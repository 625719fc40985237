-- Long values among short ones, through copies, changes, joins, sorts and sealing.
CREATE TABLE docs (id int PRIMARY KEY, n int, body text, raw bytea);
INSERT INTO docs SELECT g, g % 4, CASE g % 5 WHEN 0 THEN NULL WHEN 1 THEN 's' || g WHEN 2 THEN '' ELSE repeat(md5(g::text), 200 + g * 3) END, CASE WHEN g % 7 = 0 THEN (SELECT string_agg(sha256((g * 1000 + k)::text::bytea), '' ORDER BY k) FROM generate_series(1, 300) k) END FROM generate_series(1, 60) g;
--> 60 rows
CREATE VIEW digest AS SELECT count(*) AS n, sum(octet_length(body)) AS bytes, md5(string_agg(md5(body), '' ORDER BY id)) AS bodies, md5(string_agg(md5(raw), '' ORDER BY id)) AS raws FROM docs;
INSERT INTO docs SELECT id + 100, n, body, raw FROM docs WHERE id % 3 > 0;
--> 40 rows
UPDATE docs SET n = n + 1 WHERE id % 2 = 0;
--> 50 rows
UPDATE docs SET body = body || 'x' WHERE id = 58;
--> 1 row
TABLE digest;
--> (n int8, bytes int8, bodies text, raws text)
--> 100 | 377018 | 575ed59cde2f1419542bb7b6a3630c70 | f0fc6eae0d88d177020963a4d0e939f5
CHECKPOINT;
UPDATE docs SET n = 9 WHERE id = 54;
--> 1 row
INSERT INTO docs SELECT id + 1000, n, body, raw FROM docs ORDER BY n, id LIMIT 30;
--> 30 rows
INSERT INTO docs SELECT 2000 + k, 0, body, raw FROM docs, generate_series(1, 5) k WHERE id = 49;
--> 5 rows
TABLE digest;
--> (n int8, bytes int8, bodies text, raws text)
--> 135 | 542187 | c2907e561dbbd42022eaa1358ba036c2 | 807a5dcff1b6e19057fdbe440622be8a
SELECT count(DISTINCT body), count(DISTINCT raw), md5(max(body)) FROM docs;
--> (count int8, count int8, md5 text)
--> 38 | 8 | 425db905039f7a6559ce1115efa7d397
SELECT count(*), sum(length(b.body)) FROM docs a JOIN docs b ON a.n = b.n WHERE a.id < 5;
--> (count int8, sum int8)
--> 258 | 950166
SELECT count(*) FROM docs a JOIN docs b ON a.body = b.body WHERE length(a.body) > 9000;
--> (count int8)
--> 128
SELECT id, left(body, 8), right(body, 3) FROM docs ORDER BY body DESC NULLS LAST, id LIMIT 3;
--> (id int4, left text, right text)
--> 6 | s6 | s6
--> 56 | s56 | s56
--> 156 | s56 | s56
CHECKPOINT;
TABLE digest;
--> (n int8, bytes int8, bodies text, raws text)
--> 135 | 542187 | c2907e561dbbd42022eaa1358ba036c2 | 807a5dcff1b6e19057fdbe440622be8a
