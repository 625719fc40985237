-- Arrays of numbers are read and written in bulk, and stored as numbers.
CREATE TABLE waves (id int PRIMARY KEY, s int2[], i int4[], b int8[], f float4[], d float8[], t timestamptz[]);
INSERT INTO waves
SELECT id, array_agg(v::int2), array_agg(v * 1001), array_agg(v * 4000000007), array_agg(v / 100.0::float4),
  array_agg(v / 1000.0::float8), array_agg(timestamptz '1999-12-31 23:00' + (n + id) * interval '3 s')
FROM generate_series(1, 60) id, generate_series(1, CASE WHEN id % 6 = 0 THEN 2100 ELSE 40 END) n,
  LATERAL (SELECT (n * 37 + id * 11) % 200 - 100 + n AS v) number
GROUP BY id;
--> 60 rows
INSERT INTO waves VALUES
  (61, '{}', '{}', '{}', '{}', '{}', '{}'),
  (62, NULL, NULL, NULL, NULL, NULL, NULL),
  (63, '{1,NULL}', '{NULL}', '{NULL,3}', '{NULL,1.5}', '{2.5,NULL}', '{NULL,2020-01-01}'),
  (64, '[0:1]={-32768,32767}', '{{1,2},{3,-2147483648}}', '{-9223372036854775808,9223372036854775807}',
    '{NaN,-0,Infinity,1e-45}', '{NaN,-0,-Infinity,5e-324}', '{infinity,-infinity,"4713-01-01 BC",200000-01-01}');
--> 4 rows
CREATE VIEW digest AS SELECT md5(string_agg(waves::text, ' ' ORDER BY id)) FROM waves;
TABLE digest;
--> (md5 text)
--> 630aa5dc9dde00dd6b2e63aa9c826027
CHECKPOINT;
TABLE digest;
--> (md5 text)
--> 630aa5dc9dde00dd6b2e63aa9c826027
SELECT * FROM waves WHERE id > 60 ORDER BY id;
--> (id int4, s _int2, i _int4, b _int8, f _float4, d _float8, t _timestamptz)
--> 61 | {} | {} | {} | {} | {} | {}
--> 62 | NULL | NULL | NULL | NULL | NULL | NULL
--> 63 | {1,NULL} | {NULL} | {NULL,3} | {NULL,1.5} | {2.5,NULL} | {NULL,"2020-01-01 00:00:00+00"}
--> 64 | [0:1]={-32768,32767} | {{1,2},{3,-2147483648}} | {-9223372036854775808,9223372036854775807} | {NaN,-0,Infinity,1e-45} | {NaN,-0,-Infinity,5e-324} | {infinity,-infinity,"4713-01-01 00:00:00+00 BC","200000-01-01 00:00:00+00"}
UPDATE waves SET id = id + 100, d[2] = 0.125 WHERE id % 12 = 0;
--> 5 rows
CHECKPOINT;
TABLE digest;
--> (md5 text)
--> 8bdb195e05fed836984b8ff263924a95
SELECT id, s[2099], f[7], t[2100], d[1:3], array_dims(i) FROM waves WHERE id IN (6, 64, 112) ORDER BY id;
--> (id int4, s int2, f float4, t timestamptz, d _float8, array_dims text)
--> 6 | 2128 | 0.32 | 2000-01-01 00:45:18+00 | {0.004,0.042,0.08} | [1:2100]
--> 64 | NULL | NULL | NULL | {NaN,-0,-Infinity} | [1:2][1:2]
--> 112 | 2194 | 0.98 | 2000-01-01 00:45:36+00 | {0.07,0.125,-0.054} | [1:2100]
SELECT count(*), sum(s), sum(b), sum(f::numeric), min(t), max(t)
FROM (SELECT unnest(s), unnest(b), unnest(f), unnest(t) FROM waves WHERE id NOT IN (64)) AS u (s, b, f, t);
--> (count int8, sum int8, sum numeric, sum numeric, min timestamptz, max timestamptz)
--> 23002 | 22090201 | 88360800154631403 | 220903.50 | 1999-12-31 23:00:06+00 | 2020-01-01 00:00:00+00
SELECT id, (SELECT (count(*), count(v), max(v)) FROM unnest(d) v) FROM waves WHERE id IN (6, 7, 61, 62, 63, 64) ORDER BY id;
--> (id int4, row record)
--> 6 | (2100,2100,2.186)
--> 7 | (40,40,0.117)
--> 61 | (0,0,)
--> 62 | (0,0,)
--> 63 | (2,1,2.5)
--> 64 | (4,4,NaN)
SELECT s::float8[], i::int8[], t::text[], array_remove(s, NULL), array_replace(d, 'NaN', NULL)
FROM waves WHERE id IN (61, 63, 64) ORDER BY id;
--> (s _float8, i _int8, t _text, array_remove _int2, array_replace _float8)
--> {} | {} | {} | {} | {}
--> {1,NULL} | {NULL} | {NULL,"2020-01-01 00:00:00+00"} | {1} | {2.5,NULL}
--> [0:1]={-32768,32767} | {{1,2},{3,-2147483648}} | {infinity,-infinity,"4713-01-01 00:00:00+00 BC","200000-01-01 00:00:00+00"} | [0:1]={-32768,32767} | {NULL,-0,-Infinity,5e-324}
SELECT '{"2020-01-01 00:00:00.6"}'::timestamp(0)[], array_fill(1.5::float4, '{2,2}', '{0,5}'), array_fill(NULL::int, '{70}')
  = array_fill(NULL::int, '{70}'), array_fill('ab'::text, '{3}'), array_fill(7, '{0}');
--> (timestamp _timestamp, array_fill _float4, ?column? bool, array_fill _text, array_fill _int4)
--> {"2020-01-01 00:00:01"} | [0:1][5:6]={{1.5,1.5},{1.5,1.5}} | t | {ab,ab,ab} | {}
SELECT '{ 1e3 , null, nul, a-b.c/9 x ,a\,b,7"}'::text[];
--> ERROR | 22P02 | malformed array literal: "{ 1e3 , null, nul, a-b.c/9 x ,a\,b,7"}"
--> position: 8
--> detail: Unexpected array element.
SELECT '{ 1e3 , null, nul, a-b.c/9 x ,a\,b, null\ }'::text[];
--> (text _text)
--> {1e3,NULL,nul,"a-b.c/9 x","a,b","null "}
-- A value that the elements' type cannot hold is in no array.
SELECT id, 32767 = ANY (s), 65537 = ANY (s), 65537 <> ALL (s), 4294967297 = ANY (i), 1::int8 = ANY (i), 3::int2 = ANY (b),
  2.5 <= ANY (d), 0 < ALL (f), NULL::float8 < ANY (d), s @> '{1}', b && '{3,9223372036854775807}', t @> '{infinity}'
FROM waves WHERE id IN (1, 6, 61, 62, 63, 64) ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | f | f | t | f | f | f | f | f | NULL | f | f | f
--> 6 | f | f | t | f | f | f | f | f | NULL | f | f | f
--> 61 | f | f | t | f | f | f | f | t | f | f | f | f
--> 62 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 63 | NULL | NULL | NULL | NULL | NULL | t | t | NULL | NULL | t | t | f
--> 64 | t | f | t | f | t | f | t | f | NULL | f | t | t
-- Equal elements may differ in their bytes, and what follows them decides.
SELECT a, b, a < b AS less, a = b AS equal
FROM (VALUES ('{0,1}'::float8[], '{-0,2}'::float8[]), ('{0,NaN}', '{-0,-NaN}'), ('{1,2}', '{1,2,0}'), ('{1,NULL}', '{1,5}'),
  ('{NULL,1}', '{NULL,1}'), ('{}', '{NULL}'), ('{1,2}', '[0:1]={1,2}'), ('{{1,2}}', '{1,2}'), ('{{1},{2}}', '{{1,2}}'),
  ('{-1,5}', '{1,4}'), ('[2:2][1:2]={{1,2}}', '[1:1][2:3]={{1,2}}')) AS pairs (a, b);
--> (a _float8, b _float8, less bool, equal bool)
--> {0,1} | {-0,2} | t | f
--> {0,NaN} | {-0,NaN} | f | t
--> {1,2} | {1,2,0} | t | f
--> {1,NULL} | {1,5} | f | f
--> {NULL,1} | {NULL,1} | f | t
--> {} | {NULL} | t | f
--> {1,2} | [0:1]={1,2} | f | f
--> {{1,2}} | {1,2} | f | f
--> {{1},{2}} | {{1,2}} | f | f
--> {-1,5} | {1,4} | t | f
--> [2:2][1:2]={{1,2}} | [1:1][2:3]={{1,2}} | f | f
SELECT a < b AS less, a = b AS equal
FROM (VALUES ('{1.0,2,3}'::numeric[], '{1.00,2,4}'::numeric[]), ('{1.0,2}', '{1,2.0}'), ('{1.0,2}', '{1}')) AS pairs (a, b);
--> (less bool, equal bool)
--> t | f
--> f | t
--> f | f
SELECT a < b AS less, a = b AS equal
FROM (VALUES ('{ab,c}'::text[], '{abc}'::text[]), ('{a,""}', '{a,NULL}'), ('{a,b,c}', '{a,b,c}'), ('{a,b}', '{a,ab}')) AS pairs (a, b);
--> (less bool, equal bool)
--> t | f
--> t | f
--> f | t
--> f | f
SELECT md5(min(s)::text), md5(max(d)::text), max(i[1:2]) FROM waves;
--> (md5 text, md5 text, max _int4)
--> 99914b932bd37a50b983c5e7c90ae93b | ecab1b760a507b91cabd87ceb9779a01 | {NULL}
-- Arrays of arrays.
SELECT array_agg(s[1:2] ORDER BY id), array_agg(ARRAY[id::text, NULL] ORDER BY id) FROM waves WHERE id IN (1, 63);
--> (array_agg _int2, array_agg _text)
--> {{-51,-13},{1,NULL}} | {{1,NULL},{63,NULL}}
SELECT array_agg(s[1:2] ORDER BY id) @> '{1}', 7 = ANY (array_agg(s[1:2])) FROM waves WHERE id IN (1, 63);
--> (?column? bool, ?column? bool)
--> t | NULL
SELECT id, array_agg(s) OVER (ORDER BY id) FROM (VALUES (1, '[0:1]={1,2}'::int[]), (2, '[0:1]={NULL,4}')) AS v (id, s);
--> (id int4, array_agg _int4)
--> 1 | [1:1][0:1]={{1,2}}
--> 2 | [1:2][0:1]={{1,2},{NULL,4}}
SELECT array_agg(s) FROM waves WHERE id IN (1, 6);
--> ERROR | 2202E | cannot accumulate arrays of different dimensionality
SELECT array_agg(s) FROM waves WHERE id = 61;
--> ERROR | 2202E | cannot accumulate empty arrays
SELECT array_agg(a) FROM (VALUES ('{{{{{{1}}}}}}'::int[])) AS v (a);
--> ERROR | 54000 | number of array dimensions (7) exceeds the maximum allowed (6)
SELECT repeat('äb', 3), repeat('', 5), repeat('x', -1), length(repeat('abc', 100001));
--> (repeat text, repeat text, repeat text, length int4)
--> äbäbäb | «» | «» | 300003
-- Rows that repeat a long array are sorted without a copy of it for each, be it sealed or hot, unnested or not.
CREATE TABLE ramps AS
  SELECT id, ARRAY(SELECT id * 100000 + n * 13 + n * n % 7 FROM generate_series(1, 3000) n) AS samples FROM generate_series(1, 40) id;
--> 40 rows
CHECKPOINT;
SET temp_file_limit = '50MB';
SELECT sum(samples[2]) FROM (SELECT samples FROM ramps, unnest(samples) v ORDER BY v % 1000, id OFFSET 119990) last;
--> (sum int8)
--> 38800300
SELECT sum(samples[2]) FROM (SELECT samples FROM ramps, generate_series(id, 3000) v ORDER BY v, id OFFSET 119200) last;
--> (sum int8)
--> 61000600
CREATE TABLE fresh AS TABLE ramps;
--> 40 rows
SELECT sum(samples[2]) FROM (SELECT samples FROM fresh, unnest(samples) v ORDER BY v % 1000, id OFFSET 119990) last;
--> (sum int8)
--> 38800300
RESET temp_file_limit;
