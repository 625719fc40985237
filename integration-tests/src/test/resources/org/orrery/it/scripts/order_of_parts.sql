-- Sorts of more than a few values with parts. Each query gives a hash of the rows' order.
CREATE EXTENSION IF NOT EXISTS hstore SCHEMA public;
CREATE TABLE parts AS
SELECT i, i % 3 AS a, i / 3 % 4 AS b, i / 12 % 5 AS c, i / 60 AS d, (ARRAY['[]', '[)', '(]', '()'])[1 + i / 60] AS ends
FROM generate_series(0, 239) i;
--> 240 rows
CREATE TABLE sorted AS
SELECT i,
  int8range(nullif(-a, -2), nullif(b, 3), ends) AS whole,
  tsrange('1970-01-01'::timestamp - nullif(a, 2) * interval '1 us', '1970-01-01'::timestamp + nullif(b, 3) * interval '1 us', ends) AS times,
  int4multirange(int4range(nullif(-a, -2), b, ends), int4range(5, nullif(5 + c, 9))) AS several,
  (ARRAY['', '0', '00', '1', '01'])[1 + c]::varbit || (ARRAY['', '0', '1'])[1 + a]::varbit AS bits,
  (ARRAY['\x', '\x00', '\x01', '\x0100', '\x02', '\xff']::bytea[])[1 + a + b] AS bytes,
  (ARRAY['10.0.0.0/8', '10.0.0.0', '10.0.1.0/24', '::', '0.0.0.0/0']::inet[])[1 + c] AS address,
  (ARRAY['NaN', '-0', '0', '-1.5', NULL]::float8[])[1 + c] AS float,
  hstore(ARRAY[repeat('a', a), repeat('é', d)], ARRAY[repeat('a', nullif(b, 3)), repeat('a', nullif(c, 4))]) AS pairs
FROM parts;
--> 240 rows
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY whole, i) s;
--> (md5 text)
--> 42261dee1176c6134c7ed1f2c328f605
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY times DESC, i) s;
--> (md5 text)
--> 3903b5d160fc1ce74c3d31ce71c038d0
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY several, i) s;
--> (md5 text)
--> a2a4c39471ecbffbe4358b861bd847aa
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY bits, i) s;
--> (md5 text)
--> 2f29e43c93b3ab4b08154d7fe51c6d00
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY pairs, i) s;
--> (md5 text)
--> 7131ba0f662d1dc7c5d79646486e5206
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY pairs DESC, i LIMIT 30) s;
--> (md5 text)
--> 0d72efd90fa04f021b7c588c5503a792
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[times, tsrange(NULL, NULL)], i) s;
--> (md5 text)
--> cd6e38d6681f846778bfd5a446a1a1cf
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[several, multirange(int4range(0, i % 7))], i) s;
--> (md5 text)
--> 7b056afdd137911bed518a9303b54620
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[bytes, substr(bytes, i % 3)], i) s;
--> (md5 text)
--> cfc170765bcf76ef0f471e66b31a17e9
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[bits, B'1'], i) s;
--> (md5 text)
--> 2f29e43c93b3ab4b08154d7fe51c6d00
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[address, set_masklen(address, i % 7)], i) s;
--> (md5 text)
--> 68f027ed7182c4cd05e46a1cbf4b35e3
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[float, i % 7], i) s;
--> (md5 text)
--> aca6dbfbdbdeaae89c112ec49680bc41
SELECT md5(array_agg(i)::text) FROM (SELECT i FROM sorted ORDER BY ARRAY[float::float4, i % 7]::float4[], i LIMIT 100) s;
--> (md5 text)
--> 64c235db0bf4d978e1e030175085f25e
-- Parts of an hstore, and values that are made of two.
SELECT md5(string_agg(concat_ws('|', pairs, akeys(pairs), avals(pairs), %# pairs, to_json(pairs), pairs -> ARRAY[['a', NULL], ['é', '']],
  pairs - 'a'::text, pairs - ARRAY['a', NULL, ''], slice(pairs, ARRAY['é', '', NULL]), pairs || 'a=>NULL, "\""=>"\\"',
  pairs - 'a=>NULL, ""=>a'::hstore), ';' ORDER BY i)) FROM sorted;
--> (md5 text)
--> 20b98a78142d98c58519c929fce699cc
SELECT count(*), sum(value::int) FROM each((SELECT hstore(array_agg('k' || i), array_agg(i::text)) FROM generate_series(1, 3000) i));
--> (count int8, sum int8)
--> 3000 | 4501500
DROP TABLE parts, sorted;
