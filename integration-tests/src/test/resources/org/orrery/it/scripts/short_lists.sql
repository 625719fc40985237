-- LATERALs and EXISTS over the parts of a row's values, for more rows than fit into a batch.
CREATE TYPE pair AS (n int, s text);
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE TABLE t AS SELECT g AS id, CASE WHEN g % 7 > 0 THEN (ARRAY[g, NULL, g % 10, 3])[1:g % 5] END AS a, ('{x,yy,NULL}'::text[])[1:g % 4] AS s, CASE WHEN g % 11 > 0 THEN jsonb_build_object('k' || g % 3, g, 'q"', NULL, 'items', jsonb_build_array(jsonb_build_object('n', g % 9, 'o', ARRAY[g]), '{"n": 4}'::jsonb) - g % 3) END AS doc FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE FUNCTION digest(query text, OUT n bigint, OUT hash text) LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'SELECT count(*), md5(string_agg(r::text, '';'')) FROM (' || query || ') r' INTO n, hash; END $$;
SELECT * FROM digest('SELECT id, e FROM t, unnest(a) e');
--> (n int8, hash text)
--> 5143 | ddb3a18d99eaeb97699be5545e588445
SELECT * FROM digest('SELECT id, u.* FROM t, unnest(a, s) WITH ORDINALITY u WHERE id % 3 > 0');
--> (n int8, hash text)
--> 4711 | fcfa229f043d7e1185a23d59d61a00ee
SELECT * FROM digest('SELECT id, unnest(a), unnest(s), generate_series(1, id % 3) FROM t');
--> (n int8, hash text)
--> 7471 | 0cf1e8e807436365c6202e7df0196097
SELECT * FROM digest('SELECT id, e FROM t LEFT JOIN LATERAL unnest(a) e ON true');
--> (n int8, hash text)
--> 6086 | 55c550e01bd9b6fa2cdb4b68d082912f
SELECT * FROM digest('SELECT id, e FROM t LEFT JOIN LATERAL unnest(a || a || a) e ON e + id > 0 OR e IS NULL');
--> (n int8, hash text)
--> 16372 | 63402e59450afddfd37fb2249ea7c726
SELECT * FROM digest('SELECT id, x FROM t LEFT JOIN LATERAL (SELECT coalesce(e, id) AS x FROM unnest(a) e WHERE e IS DISTINCT FROM id) u ON x % 2 = id % 3');
--> (n int8, hash text)
--> 3428 | 7485637f46b8d80031d2721e4e35068b
SELECT * FROM digest('SELECT id, x FROM t, LATERAL (SELECT e + 1 = ANY (a) AS x FROM unnest(a) e OFFSET 0) u');
--> (n int8, hash text)
--> 5143 | 24b24663fda4f904fc60f5be9ac3e053
SELECT * FROM digest('SELECT id, x FROM t, LATERAL (SELECT e + 1 = ANY (a) AS x FROM unnest(a) e) u');
--> (n int8, hash text)
--> 5143 | 24b24663fda4f904fc60f5be9ac3e053
SELECT * FROM digest('SELECT id, e.* FROM t, jsonb_each_text(doc) e');
--> (n int8, hash text)
--> 8184 | 3061d5bed85bd406fd9990b32045a58a
SELECT * FROM digest('SELECT id, jsonb_each(doc), json_object_keys(doc::json) FROM t');
--> (n int8, hash text)
--> 8184 | a18e104b62e03b096d6a4b1969b00256
SELECT * FROM digest('SELECT id, k FROM t, LATERAL (SELECT jsonb_object_keys(i) AS k FROM jsonb_array_elements(doc -> ''items'') i) u');
--> (n int8, hash text)
--> 5455 | 6d36618627d90e2b9a840929f07f6708
SELECT * FROM digest('SELECT id, i.* FROM t, jsonb_to_recordset(doc -> ''items'') i (n int, o jsonb)');
--> (n int8, hash text)
--> 3637 | 32cd9998ac9097a3592c9b3031af9f42
SELECT * FROM digest('SELECT id, i.*, c FROM t, jsonb_to_record(doc) i (k1 int, items jsonb), cardinality(a) c');
--> (n int8, hash text)
--> 3000 | b2d399b04acd79cf75e5a588800f76e6
SELECT * FROM digest('SELECT id, v.* FROM t, LATERAL (VALUES (''first'', a[1], 1.5), (s[2], NULL, id / 4.0), (NULL, -id, NULL)) v WHERE id % 5 > 0');
--> (n int8, hash text)
--> 7200 | fbbdf0fba35059c86a1907d1a68244dc
SELECT * FROM digest('SELECT id, p.* FROM t, unnest(ARRAY[(id, s[1])::pair, NULL]) p');
--> (n int8, hash text)
--> 6000 | 6c1989f1a3991742592f620e03dbf4bf
SELECT * FROM digest('SELECT unnest(ARRAY[(id, s[1])::pair, NULL]), unnest((''{glad,sad}''::mood[])[1:id % 3]), unnest(ARRAY[[id * 0.5], [1e30]]), unnest(ARRAY[id * interval ''1 h'']), unnest(ARRAY[doc]) FROM t');
--> (n int8, hash text)
--> 6000 | 8063b1c09504414cdd7f457fe7135cb9
-- Lists that turn long, and a list that spans batches.
SELECT * FROM digest('SELECT id, e, n FROM t, unnest(array_fill(id, ARRAY[CASE WHEN id = 9 THEN 2048 WHEN id BETWEEN 100 AND 400 THEN 150 ELSE 1 END])) WITH ORDINALITY u (e, n)');
--> (n int8, hash text)
--> 49896 | 5c75302db2fdb12b5ffd13a1b9011d5d
SELECT count(*), sum(id) FROM t WHERE id % 2 = 0 AND EXISTS (SELECT FROM jsonb_array_elements(doc -> 'items') i WHERE (i ->> 'n')::int > id % 8);
--> (count int8, sum int8)
--> 831 | 1246224
SELECT count(*), sum(id) FROM t WHERE NOT EXISTS (SELECT FROM unnest(s) e WHERE e LIKE 'y%');
--> (count int8, sum int8)
--> 1500 | 2250750
SELECT sum((SELECT count(*) FROM unnest(a || a) x, unnest(ARRAY[x, x + 1]) y WHERE y % 3 = 0)) FROM t;
--> (sum numeric)
--> 5316
-- Errors count only in rows that are reached.
SELECT count(*) FROM t, LATERAL (SELECT * FROM jsonb_array_elements(coalesce(doc -> 'k1', '[1]')) WHERE NOT doc ? 'k1') u;
--> (count int8)
--> 1819
SELECT count(*) FROM (SELECT e FROM t, unnest(ARRAY[1, 2, 3, 10 / (900 - id)]) e LIMIT 3000) u;
--> (count int8)
--> 3000
SELECT count(*) FROM (SELECT jsonb_array_elements(CASE WHEN id = 30 THEN '1' ELSE '[1, 2]' END::jsonb) FROM t LIMIT 58) u;
--> (count int8)
--> 58
SELECT count(*) FROM t, unnest(ARRAY[10 / (900 - id)]) e;
--> ERROR | 22012 | division by zero
SELECT count(*) FROM t, jsonb_array_elements(CASE WHEN id = 2000 THEN doc ELSE '[]' END) e;
--> ERROR | 22023 | cannot extract elements from an object
SELECT count(*) FROM t WHERE EXISTS (SELECT FROM unnest(ARRAY[1, id - 500]) e WHERE 1 / e = 1);
--> (count int8)
--> 3000
SELECT count(*) FROM t WHERE EXISTS (SELECT FROM unnest(ARRAY[id - 500, 1]) e WHERE 1 / e = 1);
--> ERROR | 22012 | division by zero
-- Limits, sorts and groups of each list.
SELECT * FROM digest('SELECT (SELECT e FROM unnest(a) e WHERE e > 3 LIMIT 1), (SELECT e + id FROM unnest(a) e ORDER BY e DESC NULLS LAST LIMIT 1 OFFSET 1) AS b FROM t');
--> (n int8, hash text)
--> 3000 | a00cc41a97e383bf1f1606c92e436b84
SELECT * FROM digest('SELECT ARRAY(SELECT DISTINCT e % 3 FROM unnest(a) e ORDER BY 1) FROM t WHERE id % 4 > 0');
--> (n int8, hash text)
--> 2250 | 1a514a50569490a7d125f167b6b4a9ed
SELECT * FROM digest('SELECT id, u.* FROM t, LATERAL (SELECT count(*) AS c, sum(e) + id AS s, count(DISTINCT e) FILTER (WHERE e < id) AS d, string_agg(e::text, ''/'' ORDER BY e) AS j, percentile_cont(0.5) WITHIN GROUP (ORDER BY e) FROM unnest(a) e) u');
--> (n int8, hash text)
--> 3000 | 23bcbf4d5b0dc523b76fba159bbca946
SELECT * FROM digest('SELECT id, u.* FROM t LEFT JOIN LATERAL (SELECT e % 2 AS odd, max(e) FROM unnest(a) e GROUP BY 1 HAVING count(*) > id % 2 ORDER BY 1) u ON true');
--> (n int8, hash text)
--> 4028 | 07db2d4aa644c776b35b0aaa53d40650
SELECT * FROM digest('SELECT (SELECT max(v) FROM (VALUES (a[1]), (a[3] * 100), (1000)) x (v)), (SELECT jsonb_object_agg(key, value) FROM jsonb_each(doc) WHERE value <> ''null'') AS b FROM t');
--> (n int8, hash text)
--> 3000 | d9bd23f5e16509991739476cb0e471fd
SELECT * FROM digest('SELECT nullif(id % 6, 0) IN (SELECT unnest(a || id)) AS i, 1.0 * (id % 9) NOT IN (SELECT (i ->> ''n'')::numeric FROM jsonb_array_elements(doc -> ''items'') i) AS n, 1500 > ALL (SELECT unnest(a)) AS g FROM t');
--> (n int8, hash text)
--> 3000 | 729a4299df32d66bfefe92c16797c6d1
SELECT sum((SELECT e FROM unnest(ARRAY[id, 700]) e WHERE e = id)) FROM t;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT sum((SELECT 1000 / e FROM unnest(ARRAY[id, id - 700]) e LIMIT 1)) FROM t;
--> (sum int8)
--> 7069
SELECT sum(e) FROM t, LATERAL (SELECT generate_series(id, 2000000000) AS e LIMIT 2) u;
--> (sum int8)
--> 9006000
