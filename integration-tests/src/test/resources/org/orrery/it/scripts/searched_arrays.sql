-- Arrays of a column are searched where they lie, if equal elements have equal bytes.
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE COLLATION blind (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TABLE lists (id int, i int[], b bigint[], t text[], v varchar[], c char(3)[], n numeric[], f float8[], m mood[], d date[]);
INSERT INTO lists VALUES
  (1, '{1,2,3}', '{1,-2,3}', '{a,bb,""}', '{a,bb}', '{a,bb}', '{1.0,2}', '{-0,NaN}', '{low}', '{2024-01-01}'),
  (2, '{2,NULL}', '{NULL,-2}', '{NULL,b}', '{NULL}', '{NULL,b}', '{NULL,1.00}', '{0}', '{NULL,high}', '{NULL,infinity}'),
  (3, '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}'),
  (4, '[0:1][3:4]={{1,2},{3,4}}', '{{4294967297},{7}}', '{{A},{bb}}', '{A}', '{A}', '{3}', '{1}', '{high,low}', '{2024-01-02}');
--> 4 rows
INSERT INTO lists (id) VALUES (5);
--> 1 row
SELECT id, i @> '{2}', i @> '{2,2,1}', i @> '{NULL}', i @> '{}', i <@ '{1,2,3,NULL}', i && '{NULL,4}', i && '{}', i @> i, i && i FROM lists ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | t | t | f | t | t | f | f | t | t
--> 2 | t | f | f | t | f | f | f | f | t
--> 3 | f | f | f | t | t | f | f | t | f
--> 4 | t | t | f | t | f | t | f | t | t
--> 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, t @> '{""}', t && '{b}', t <@ '{a,bb,"",A}', v @> '{a}', c @> '{"a "}', n @> '{1}', f && '{0}', m @> '{high}', d && '{infinity,2024-01-01}' FROM lists ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | t | f | t | t | t | t | t | f | t
--> 2 | f | t | f | f | f | t | t | t | t
--> 3 | f | f | t | f | f | f | f | f | f
--> 4 | f | f | t | f | f | f | f | t | f
--> 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, 2 = ANY (i), 9 <> ALL (i), NULL::int = ANY (i), id = ANY (i), -2 = ANY (b), 1 = ANY (b), 1::int2 <> ALL (b), 4294967297 = ANY (i) FROM lists ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | t | t | NULL | t | t | t | f | f
--> 2 | t | NULL | NULL | t | t | NULL | NULL | NULL
--> 3 | f | t | f | f | f | f | t | f
--> 4 | t | t | NULL | t | f | f | t | f
--> 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, '' = ANY (t), 'bb' <> ALL (t), 'a'::text = ANY (v), 'a ' = ANY (c), 1 = ANY (n), 0 = ANY (f), 'high' = ANY (m), timestamp '2024-01-01' = ANY (d) FROM lists ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | t | f | t | t | t | t | f | t
--> 2 | NULL | NULL | NULL | NULL | t | t | t | NULL
--> 3 | f | t | f | f | f | f | f | f
--> 4 | f | f | f | f | f | f | t | f
--> 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, 'a' COLLATE blind = ANY (t), t @> ARRAY['a' COLLATE blind] FROM lists ORDER BY id;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | t | t
--> 2 | NULL | f
--> 3 | f | f
--> 4 | t | t
--> 5 | NULL | NULL
-- Long arrays, shared by rows or not.
SELECT count(*) FILTER (WHERE a <@ ARRAY(SELECT generate_series(1, 400))), count(*) FILTER (WHERE a && ARRAY[450, 2]), count(*) FILTER (WHERE a @> ARRAY[g, 300])
FROM (SELECT g, ARRAY(SELECT generate_series(g, 2 * g, CASE g % 2 WHEN 0 THEN 1 ELSE g END)) AS a FROM generate_series(1, 300) g) s;
--> (count int8, count int8, count int8)
--> 200 | 41 | 76
