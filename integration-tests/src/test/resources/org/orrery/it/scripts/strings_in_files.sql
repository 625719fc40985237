-- Long strings of sealed rows stay in their files until something reads their bytes.
CREATE TABLE files (id int PRIMARY KEY, owner int, name text, data bytea, body text, doc jsonb);
CREATE INDEX ON files (owner);
INSERT INTO files
SELECT g, g % 7, 'f' || g,
  CASE WHEN g % 5 > 0 THEN (SELECT string_agg(sha512((g || '-' || i)::bytea), '' ORDER BY i) FROM generate_series(1, 120 + g % 90 * (g % 3)) i) END,
  CASE WHEN g % 11 = 0 THEN '' WHEN g % 4 = 0 THEN 'short ' || g
    ELSE (SELECT string_agg(md5(i || ':' || g), ' ' ORDER BY i) FROM generate_series(1, 280 + g % 40) i) END,
  CASE WHEN g % 9 = 0 THEN (SELECT jsonb_object_agg('k' || i, md5(i || '.' || g)) FROM generate_series(1, 300) i) END
FROM generate_series(1, 1100) g;
--> 1100 rows
CREATE TABLE owners AS SELECT g AS id, 'o' || g AS name FROM generate_series(0, 7) g;
--> 8 rows
CHECKPOINT;
DELETE FROM files WHERE id % 100 = 42;
--> 11 rows
INSERT INTO files SELECT id + 2000, owner, name, data, body, doc FROM files WHERE id < 20;
--> 19 rows
SELECT count(data), sum(octet_length(data)), sum(length(body)), count(*) FILTER (WHERE body = '') FROM files;
--> (count int8, sum int8, sum int8, count int8)
--> 885 | 9303552 | 7458172 | 100
SELECT id, length(data), doc IS NULL FROM files WHERE owner = 3 AND data IS NOT NULL ORDER BY id LIMIT 4;
--> (id int4, length int4, ?column? bool)
--> 3 | 7680 | t
--> 17 | 9856 | t
--> 24 | 7680 | t
--> 31 | 9664 | t
SELECT id, md5(data), md5(body) FROM files WHERE name = 'f78' AND body LIKE '%a%' AND body LIKE '%b%';
--> (id int4, md5 text, md5 text)
--> 78 | 9719d55543570928c4d2b30167a6a88e | 07530377c7d70b7e03806aea57a47b93
SELECT id, CASE WHEN id = 9 THEN md5(data) ELSE left(coalesce(doc ->> 'k7', name), 8) END FROM files WHERE id BETWEEN 8 AND 10 ORDER BY 1;
--> (id int4, left text)
--> 8 | f8
--> 9 | b75f8cdb8332b70b6d347ee1e4bff6de
--> 10 | f10
SELECT max(md5(body)) FILTER (WHERE id % 500 = 1), min(md5(data || body::bytea)) FROM files;
--> (max text, min text)
--> d41d8cd98f00b204e9800998ecf8427e | 009e961a10cdf31fda1b55a2860751da
SELECT substring(data FROM 8190 FOR 4), substring(data FROM -1 FOR 4), substr(data, length(data) - 1), substring(data FROM 99999 FOR 2)
FROM files WHERE id IN (44, 89) ORDER BY id;
--> (substring bytea, substring bytea, substr bytea, substring bytea)
--> \x9d140e8b | \xdfa3 | \x2310 | \x
--> \xfbb10c7c | \x98e6 | \xa60f | \x
SELECT md5(string_agg(substring(data FROM p FOR 1000), '' ORDER BY p)) = (SELECT md5(data) FROM files WHERE id = 89)
FROM files, generate_series(1, 30000, 1000) p WHERE id = 89;
--> (?column? bool)
--> t
SELECT md5(string_agg(md5(data) || md5(body), '')) FROM (SELECT * FROM files ORDER BY md5(id::text) OFFSET 0) s;
--> (md5 text)
--> aee82555d9103b9165318145d36eb42e
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM files ORDER BY body, id) s;
--> (md5 text)
--> 956d48e08228c47448e73a1bda7b2bde
SELECT count(DISTINCT body), count(DISTINCT data) FROM files;
--> (count int8, count int8)
--> 991 | 869
SELECT count(*), sum(strpos(a.body, left(b.body, 2))) FROM files a JOIN files b ON b.id = a.id + 1;
--> (count int8, sum int8)
--> 1095 | 112086
SELECT count(*) FROM files a JOIN files b ON a.data = b.data;
--> (count int8)
--> 917
SELECT sum(strpos(f.body, g::text)) FROM generate_series(1, 5000) g JOIN files f ON f.id = g % 600;
--> (sum int8)
--> 3320970
SELECT o.name, (SELECT md5(data) FROM files f WHERE f.owner = o.id AND f.data IS NOT NULL ORDER BY name, id LIMIT 1) FROM owners o ORDER BY 1;
--> (name text, md5 text)
--> o0 | 81f3af7ff9974791117483246c1a0cca
--> o1 | cf368c1fefa15afcc9a96d96c326b3f8
--> o2 | 01bc28ee8952075ed6f78224bde23232
--> o3 | 649f09987678ebce368e645d4db6a8b0
--> o4 | 82925dac0adcec12968d6c2d50dbec37
--> o5 | 7becb4066e18c192da80e65e1fec152d
--> o6 | fe6b39db01523c40079a0fb3bdbf2f09
--> o7 | NULL
SELECT sum(strpos(body, left(before, 2))), max(place) FROM
  (SELECT body, lag(body) OVER (ORDER BY id) AS before, rank() OVER (PARTITION BY owner ORDER BY length(data)) AS place FROM files) s;
--> (sum int8, max int8)
--> 121116 | 128
WITH kept AS MATERIALIZED (SELECT * FROM files) SELECT id, md5(data) FROM kept WHERE name = (SELECT max(name) FROM kept);
--> (id int4, md5 text)
--> 999 | 2e38e254a0cb0b8dc5dfd98df393b653
SET work_mem = '2MB';
SELECT md5(string_agg(md5(data) || md5(body), '')) FROM (SELECT * FROM files ORDER BY left(body, 4), body, id OFFSET 0) s;
--> (md5 text)
--> 486a053adfd4c10229c768b30f76c955
RESET work_mem;
CREATE FUNCTION of_owner(int) RETURNS SETOF files STABLE LANGUAGE plpgsql AS $$
BEGIN RETURN QUERY SELECT * FROM files WHERE owner = $1 ORDER BY name, id; END $$;
SELECT md5(string_agg(data, '')) FROM of_owner(2);
--> (md5 text)
--> fa0e0434d2829e5231cb8a01cbd74e25
-- Rows outlast the statement that read them, and their table.
CREATE TABLE copies AS SELECT * FROM of_owner(4);
--> 158 rows
DECLARE held CURSOR WITH HOLD FOR SELECT id, data, body FROM files ORDER BY name DESC, id;
DROP TABLE files CASCADE;
--> NOTICE | 00000 | drop cascades to function of_owner(integer)
CHECKPOINT;
DO $$
DECLARE c refcursor = 'held'; r record; digest text = '';
BEGIN
  LOOP
    FETCH c INTO r;
    EXIT WHEN NOT found;
    digest = md5(digest || coalesce(md5(r.data), '') || r.body);
  END LOOP;
  CREATE TABLE digests AS SELECT digest;
END $$;
TABLE digests;
--> (digest text)
--> f5d23df4c59645367e82c96b87b5b221
SELECT count(*), max(md5(data)), max(md5(body)) FROM copies;
--> (count int8, max text, max text)
--> 158 | ff417262f6d8de53723d5185ec9574d2 | fc8171de43dc0f1ceeccad1ce068625e
-- ANALYZE takes long strings for different ones.
CREATE TABLE notes AS
SELECT CASE g % 4 WHEN 0 THEN repeat('long', 500) WHEN 1 THEN 'short' WHEN 2 THEN 'note ' || g END AS note FROM generate_series(1, 12) g;
--> 12 rows
ANALYZE notes;
SELECT null_frac, n_distinct, most_common_vals::text, histogram_bounds::text FROM pg_stats WHERE tablename = 'notes';
--> (null_frac float4, n_distinct float4, most_common_vals text, histogram_bounds text)
--> 0.25 | -0.5833333 | {short} | {"note 10","note 2","note 6"}
