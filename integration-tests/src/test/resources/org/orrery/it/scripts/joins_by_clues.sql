-- Joins whose kept rows are searched by what the condition says beyond its keys.
CREATE TYPE shade AS ENUM ('dark', 'light', 'pale');
CREATE TABLE things AS SELECT i AS id, nullif(i % 3, 2) AS tenant, nullif(i % 170, 5) AS n, i * 7 % 400 AS low, i * 7 % 400 + i % 3 AS high,
  CASE WHEN i % 31 = 0 THEN NULL WHEN i % 97 = 0 THEN '{}' WHEN i % 19 = 0 THEN ARRAY[i, NULL, i]
    WHEN i % 53 = 0 THEN ARRAY[[i, 1], [2, i]] ELSE ARRAY[i * 3 % 400, i * 5 % 400] END AS ids,
  CASE WHEN i % 3 = 2 THEN 'junk' ELSE '{' || i * 3 % 400 || ',' || i % 11 || '}' END AS listed,
  (CASE i % 50 WHEN 0 THEN '-0' WHEN 1 THEN 'NaN' WHEN 2 THEN '0' ELSE (i % 90 / 4.0)::text END)::float4 AS single,
  (CASE i % 40 WHEN 0 THEN '-0' WHEN 1 THEN 'NaN' WHEN 2 THEN '0' ELSE (i % 70 / 4.0)::text END)::float8 AS double,
  round(i % 130, i % 4) AS amount, CASE WHEN i % 2 = 0 THEN i % 45 * interval '1 day' ELSE i % 45 * interval '24 hours' END AS span,
  rpad('c' || i % 77, 3 + i % 4)::bpchar AS code, ('c' || i % 88)::name AS label, (enum_range(NULL::shade))[1 + i % 3] AS shade,
  (CASE i % 100 WHEN 0 THEN '{}' WHEN 1 THEN '[]' WHEN 2 THEN '"a"' WHEN 3 THEN '["a", 1.0]' WHEN 4 THEN '1' WHEN 5 THEN '{"k": {}}'
    WHEN 6 THEN '{"k": {"j": [1, [2]]}}' WHEN 7 THEN '{"k": {"j": [[]]}}' WHEN 8 THEN 'null' WHEN 9 THEN NULL
    ELSE '{"k": ' || round(i % 60, i % 2) || repeat(', "l": null', i % 7 / 6) || '}' END)::jsonb AS doc
  FROM generate_series(1, 400) i;
--> 400 rows
ANALYZE things;
-- An array that can only be computed for rows with a key.
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.tenant = b.tenant AND a.id = ANY (b.listed::int[]);
--> (count int8, sum int8)
--> 174 | 3966726
SELECT count(*), sum(a.id * b.id) FROM things a LEFT JOIN things b ON a.tenant = b.tenant AND b.id = ANY (a.listed::int[]);
--> (count int8, sum int8)
--> 427 | 3966726
SELECT count(*) FROM things a JOIN things b ON a.id % 3 = b.id % 3 AND a.id = ANY (b.listed::int[]);
--> ERROR | 22P02 | malformed array literal: "junk"
--> detail: Array value must start with "{" or dimension information.
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON (b.tenant IS NOT NULL AND a.id = ANY (b.listed::int[])) OR a.id = b.low;
--> (count int8, sum int8)
--> 904 | 28604029
-- The same where a value's error is of another class.
SELECT count(*) FROM things a JOIN things b ON a.tenant = b.tenant AND a.id = ANY (ARRAY[b.id, numnode(replace(b.listed, 'junk', '(')::tsquery)]);
--> (count int8)
--> 400
SELECT count(*) FROM things a JOIN things b ON a.tenant = b.tenant AND a.id < extract(day FROM date_trunc(CASE b.listed WHEN 'junk' THEN 'timezone' ELSE 'day' END, timestamp '2020-01-03'));
--> (count int8)
--> 134
SELECT replace(listed, 'junk', '(')::tsquery FROM things LIMIT 1;
--> (replace tsquery)
--> '{3,1}'
-- Branches of different sorts; a pair that several of them find comes out once.
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.tenant = b.tenant AND (a.id = ANY (b.ids) OR a.id = b.id);
--> (count int8, sum int8)
--> 441 | 21500453
SELECT count(*), count(a.id), count(b.id) FROM things a FULL JOIN things b ON a.tenant = b.tenant AND (a.id = ANY (b.ids) OR b.n = ANY (a.ids));
--> (count int8, count int8, count int8)
--> 757 | 555 | 562
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.id BETWEEN b.low AND b.high OR a.n BETWEEN b.low AND b.high;
--> (count int8, sum int8)
--> 1259 | 57336999
SELECT count(*), sum(id) FROM things a WHERE EXISTS (SELECT FROM things b WHERE a.tenant = b.tenant AND (a.ids && b.ids OR a.n IS NOT DISTINCT FROM b.n) AND a.id < b.id);
--> (count int8, sum int8)
--> 119 | 14177
SELECT count(*), sum(id) FROM things a WHERE id < 300 AND NOT EXISTS (SELECT FROM things b WHERE a.tenant = b.tenant AND (a.id = ANY (b.ids) OR a.n IS NULL AND b.n IS NULL));
--> (count int8, sum int8)
--> 201 | 30734
-- Containment, also of nothing.
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.ids @> b.ids;
--> (count int8, sum int8)
--> 1937 | 95784749
SELECT count(*), sum(a.id * b.id) FROM things a LEFT JOIN things b ON a.tenant = b.tenant AND a.ids <@ b.ids;
--> (count int8, sum int8)
--> 791 | 33316758
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.doc @> b.doc;
--> (count int8, sum int8)
--> 3668 | 163705036
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.doc <@ b.doc;
--> (count int8, sum int8)
--> 3668 | 163705036
-- Values that are equal and look different.
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.single = b.double OR a.id = ANY (b.ids);
--> (count int8, sum int8)
--> 2892 | 117355707
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.amount = b.amount OR a.id::int8 = ANY (b.ids);
--> (count int8, sum int8)
--> 1949 | 81027109
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.span = ANY (ARRAY[b.span, NULL]) OR a.code = ANY (ARRAY[b.code]);
--> (count int8, sum int8)
--> 5250 | 206656850
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON a.label = b.code::text OR a.id = ANY (b.ids) AND a.shade = b.shade;
--> (count int8, sum int8)
--> 2114 | 84528340
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON ARRAY[a.code] && ARRAY[b.code] OR ARRAY[a.amount] <@ ARRAY[b.amount];
--> (count int8, sum int8)
--> 2930 | 114257130
SELECT count(*), sum(a.id * b.id) FROM things a JOIN things b ON ARRAY[a.double] @> ARRAY[b.double] OR ARRAY[a.span] && ARRAY[b.span];
--> (count int8, sum int8)
--> 5806 | 228683440
-- A join that runs for each row of another.
SELECT k, (SELECT count(*) FROM things a JOIN things b ON a.tenant = b.tenant AND (a.id + k = ANY (b.ids) OR a.id = ANY (b.ids[1:k]))) FROM generate_series(1, 3) k;
--> (k int4, count int8)
--> 1 | 248
--> 2 | 344
--> 3 | 386
SELECT k, (SELECT count(*) FROM things a JOIN things b ON a.tenant = b.tenant AND a.id BETWEEN b.low + k AND b.high AND b.n > k * 50) FROM generate_series(1, 3) k;
--> (k int4, count int8)
--> 1 | 39
--> 2 | 0
--> 3 | 0
