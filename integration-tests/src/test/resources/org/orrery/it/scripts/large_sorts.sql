-- Sorts of enough rows to go by ranks: every kind of key, NULLs at both ends, long equal starts.

CREATE TABLE things (id int, small int, wide bigint, real_ float8, price numeric, huge numeric, word text COLLATE "C", padded char(12) COLLATE "C", raw bytea, span interval);
INSERT INTO things SELECT i, nullif(i % 5, 2), (i * 7919 % 3001 - 1500) * 6148914691236517::bigint,
  CASE i % 50 WHEN 0 THEN 'NaN' WHEN 1 THEN '-Infinity' WHEN 2 THEN '-0' WHEN 3 THEN 0 WHEN 4 THEN NULL ELSE (i * 31 % 997 - 500) / 8.0::float8 END,
  round((i * 17 % 401 - 200) / 7.0, i % 4), CASE WHEN i % 99 = 0 THEN 'NaN' ELSE i % 13 * 1e17 + i % 7 / 100.0 END,
  nullif(repeat('abcdefg', i % 3 * i % 31) || left('äb' || i * 13 % 100, i % 5), 'ä'), left(E'ab \t' || i % 30, i % 7),
  decode(repeat('00', i % 9) || repeat('ff', i % 2), 'hex'), i % 40 * interval '1 day' - i % 2 * interval '1 month'
FROM generate_series(1, 3000) i;
--> 3000 rows

SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY wide, id) s;
--> (md5 text)
--> 0e682a2ffea7a459fcbc1408e8012934
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY small DESC, wide DESC, id) s;
--> (md5 text)
--> 841790ad83b91ae71597b9da79fd8a91
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY real_, small NULLS FIRST, id) s;
--> (md5 text)
--> fc05b158c30088a6dec370afb2369e1b
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY real_ DESC NULLS LAST, id) s;
--> (md5 text)
--> ab1363aaa2766de24e655df14d5fb1b2
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY price, id) s;
--> (md5 text)
--> ed2f6938f8f91ec03cb02066c089a34d
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY small, price DESC, id) s;
--> (md5 text)
--> 7245e2f7d79f2bd580be363e7ca4cc3f
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY huge DESC, small, id) s;
--> (md5 text)
--> d1618897e15179a2f123d05a9e5769f3
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY word, id) s;
--> (md5 text)
--> 46f5e40f85fd26a68f933e35e143ec0e
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY word DESC, small, id) s;
--> (md5 text)
--> 48beec2ae628fa3a74babf21e0515496
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY padded, wide, id) s;
--> (md5 text)
--> b7808b84c97a89fed914141bec25ab97
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY padded DESC, id) s;
--> (md5 text)
--> a3e49d270a056e0be27bdc8815b5218f
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY raw, word NULLS FIRST, id) s;
--> (md5 text)
--> b6f23e71f3c4b8cbe0199d3735753fa7
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY raw DESC, id) s;
--> (md5 text)
--> 007c36732ba02c64ce12f44f9871c090
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM things ORDER BY small, span, id) s;
--> (md5 text)
--> 551dfd511f0c904e30044135f83605d5
SELECT sum(id * r), sum(id * d) FROM (SELECT id, rank() OVER w AS r, dense_rank() OVER w AS d FROM things WINDOW w AS (PARTITION BY padded ORDER BY price DESC, word)) s;
--> (sum numeric, sum numeric)
--> 1019304187 | 1016991984
