-- Many rows look into one large jsonb.
create table doc as select jsonb_object_agg(k, case when g % 3 = 0 then jsonb_build_object('in', array[g, -g]) when g % 7 > 0 then to_jsonb(g) end) as map, jsonb_agg(k order by g) || '[1, "a\"b", ["x"]]' as list
from generate_series(1, 60) g, lateral (select (array['é', 'z', '', 'key'])[1 + g % 4] || g * g as k) k;
--> 1 row
create table asked as select g, (array['é', 'z', '', 'key'])[1 + g % 4] || g * g as k from generate_series(-5, 70) g union all values (71, 'a"b'), (72, null), (73, ''), (74, 'x'), (75, '1');
--> 81 rows
select count(map -> k), count(map ->> k), sum((map #>> array[k, 'in', '-1'])::int), count(*) filter (where map ? k), count(*) filter (where list ? k) from asked, doc;
--> (count int8, count int8, sum int8, count int8, count int8)
--> 61 | 55 | -630 | 61 | 62
select string_agg(list ->> g, ',' order by g), count(list -> -g), sum(jsonb_array_length(list)), count(list -> k), count(map -> g) from asked, doc;
--> (string_agg text, count int8, sum int8, count int8, count int8)
--> key3481,é3600,1,a"b,["x"],z1,4,key9,é16,z25,36,key49,é64,z81,100,key121,é144,z169,196,key225,é256,z289,324,key361,é400,z441,484,key529,é576,z625,676,key729,é784,z841,900,key961,é1024,z1089,1156,key1225,é1296,z1369,1444,key1521,é1600,z1681,1764,key1849,é1936,z2025,2116,key2209,é2304,z2401,2500,key2601,é2704,z2809,2916,key3025,é3136,z3249,3364,key3481,é3600,1,a"b,["x"] | 69 | 5103 | 0 | 0
select count(m -> k), count(*) filter (where m ? k) from asked, (select map || '{"a\"b": 1}' as m from doc) d;
--> (count int8, count int8)
--> 62 | 62
select count((select map from doc) -> k) from asked;
--> (count int8)
--> 61
-- Containment reads both texts side by side: zeros behind a point, escaped keys, a key left out.
SELECT a, b, a @> b AS contains, a <@ b AS is_contained
FROM (VALUES ('10.0'::jsonb, '10'::jsonb), ('10', '1'), ('100', '100.00'), ('0.0', '0'), ('"a0"', '"a"'),
  ('{"\n": 1, "b": [1.50, 2], "aa": 3}', '{"b": [1.5]}'), ('{"b": 1, "aa": 3}', '{"\n": 1}'),
  ('{"a": 1, "b": 2, "c": 3}', '{"a": 1, "c": 3}'), ('{"a": 1}', '{"a": 1, "b": 2}'),
  ('[[1], 2]', '1'), ('[[1], 2]', '2'), ('{"a": [2]}', '{"a": 2}'), ('{}', '[]')) v (a, b);
--> (a jsonb, b jsonb, contains bool, is_contained bool)
--> 10.0 | 10 | t | t
--> 10 | 1 | f | f
--> 100 | 100.00 | t | t
--> 0.0 | 0 | t | t
--> "a0" | "a" | f | f
--> {"\n": 1, "b": [1.50, 2], "aa": 3} | {"b": [1.5]} | t | f
--> {"b": 1, "aa": 3} | {"\n": 1} | f | f
--> {"a": 1, "b": 2, "c": 3} | {"a": 1, "c": 3} | t | f
--> {"a": 1} | {"a": 1, "b": 2} | f | t
--> [[1], 2] | 1 | f | f
--> [[1], 2] | 2 | t | f
--> {"a": [2]} | {"a": 2} | f | f
--> {} | [] | f | f

-- A loop finds the parts of a large variable by a list of them, also after the variable has changed.
CREATE FUNCTION walked(doc jsonb) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  written json := doc;
  seen text := '';
  part text;
BEGIN
  FOR i IN -101..101 LOOP
    SELECT doc -> 'list' -> i ->> 'n' INTO part FROM generate_series(1, 1);
    seen := md5(concat(seen, part, doc -> 'list' -> i, doc['map'][i::text], doc #> ARRAY['list', i::text, 'n'],
      doc -> 'escaped' ->> (E'\n' || i), doc -> 'map' ? i::text, jsonb_array_length(doc -> 'list'),
      written -> 'list' -> i, written -> 'map' -> i::text, (doc -> 'list') || '0'));
    IF i % 50 = 0 THEN
      doc := doc #- '{list,0}';
    END IF;
  END LOOP;
  RETURN seen;
END $$;
SELECT walked(jsonb_build_object('list', jsonb_agg(jsonb_build_object('n', i) ORDER BY i), 'map', jsonb_object_agg(i, -i),
  'escaped', jsonb_object_agg(E'\n' || i, i))) FROM generate_series(1, 100) AS i;
--> (walked text)
--> a6c6c6cd1ab80cf27c350e856de0fe3d

-- Comparisons agree with the order of a sort.
WITH v (j) AS (SELECT jsonb_array_elements('[[], null, "", "a", "a b", "a\"", "a\n", "é", -10, -2, 0.5, 9, 10, 1e20, false, true,
  [[]], [null], [1, 2], [1, "x"], [1.0, 3], {}, {"b": 1}, {"a\"": 2}, {"a!": 2}, {"a!": {"c": []}}, {"a": 1, "b": 2}]'))
SELECT array_agg((SELECT count(*) FROM v AS w WHERE w.j < v.j) ORDER BY j), array_agg(j ORDER BY j) FROM v;
--> (array_agg _int8, array_agg _jsonb)
--> {0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26} | {[],"null","\"\"","\"a\"","\"a\\n\"","\"a b\"","\"a\\\"\"","\"é\"",-10,-2,0.5,9,10,100000000000000000000,false,true,[null],[[]],"[1, \"x\"]","[1, 2]","[1.0, 3]","{}","{\"a!\": 2}","{\"a!\": {\"c\": []}}","{\"a\\\"\": 2}","{\"b\": 1}","{\"a\": 1, \"b\": 2}"}
-- Long lists of keys, and many rows that ask one large value.
CREATE TABLE small AS SELECT g, k, d FROM asked, LATERAL (VALUES (jsonb_build_object(coalesce(k, 'a\b'), g)), (jsonb_build_array(g, k, ARRAY['x'])), (to_jsonb(k))) v (d);
--> 243 rows
SELECT n, count(*) FILTER (WHERE d ?| keys) AS any, count(*) FILTER (WHERE d ?& keys) AS "all", sum(length((d - keys)::text) * g) FILTER (WHERE jsonb_typeof(d) <> 'string') AS rest
FROM small, (VALUES (1, ARRAY(SELECT k FROM asked WHERE g % 2 = 1) || '{NULL, "a\\b"}'), (2, '{}'), (3, '{NULL}'), (4, '{x, x, x, x, x, NULL}'), (5, '{"", "a\"b"}'), (6, '{"a\\\"b", 1, 2, 3, 4, 5}')) v (n, keys) GROUP BY n ORDER BY n;
--> (n int4, any int8, all int8, rest int8)
--> 1 | 119 | 0 | 61360
--> 2 | 0 | 238 | 91163
--> 3 | 0 | 238 | 91163
--> 4 | 3 | 3 | 90275
--> 5 | 6 | 0 | 89155
--> 6 | 6 | 0 | 90241
SELECT count(*) FILTER (WHERE map ?| ARRAY[k, 'a', 'b', 'c', 'd']), count(*) FILTER (WHERE map ?& ARRAY[k, 'z1']), count(*) FILTER (WHERE list ?| ARRAY[[k, 'a', 'b'], ['c', 'd', 'e']]), count(*) FILTER (WHERE list ?& ARRAY[k, 'a"b']) FROM asked, doc;
--> (count int8, count int8, count int8, count int8)
--> 61 | 66 | 62 | 67
SELECT count(*) FILTER (WHERE map @> d), count(*) FILTER (WHERE d || '{"z1": 1.0}' <@ map), count(*) FILTER (WHERE map @> jsonb_build_object(coalesce(k, ''), jsonb_build_object('in', ARRAY[-g]))), count(*) FILTER (WHERE map @> d - coalesce(k, 'a\b')) FROM small, doc WHERE jsonb_typeof(d) <> 'string';
--> (count int8, count int8, count int8, count int8)
--> 34 | 34 | 40 | 81
SELECT d - '{{a}}'::text[] FROM small WHERE jsonb_typeof(d) = 'object';
--> ERROR | 2202E | wrong number of array subscripts
-- Many rows look into a large part of one value, take slices of one array, or share a window's array.
SELECT sum((d -> 'items' -> g ->> 'k')::int), sum((d #>> ARRAY[CASE WHEN g % 5 = 0 THEN 'map' ELSE 'items' END, g::text, 'k'])::int), sum(length(d ->> CASE WHEN g % 7 = 0 THEN 'name' WHEN g % 7 < 5 THEN 'map' END))
FROM (SELECT jsonb_build_object('name', 'a"b', 'items', jsonb_agg(jsonb_build_object('k', g * n) ORDER BY g), 'map', jsonb_object_agg(g, jsonb_build_object('k', -g))) AS d FROM generate_series(1, 90) g, generate_series(1, 2) n GROUP BY n) docs, generate_series(-95, 95) g;
--> (sum int8, sum int8, sum int8)
--> 24570 | 18162 | 442314
SELECT count(a[g:g + 2]), sum((a[nullif(g, 4):g + 2])[2]) FROM (VALUES (NULL), (ARRAY[1, 2, NULL, 4, 5]), ('[3:5]={7,8,9}'::int[])) v (a), generate_series(0, 7) g;
--> (count int8, sum int8)
--> 16 | 24
SELECT count(a), sum(cardinality(a)) FROM (SELECT array_agg(g) FILTER (WHERE g > 700) OVER (PARTITION BY g / 2000 ORDER BY g / 600) AS a FROM generate_series(1, 2500) g) w;
--> (count int8, sum int8)
--> 1901 | 1429201
-- Arrays of different lengths and shapes in their order.
SELECT a, count(*) FILTER (WHERE b < a) AS below, count(*) FILTER (WHERE b = a) AS equal
FROM (VALUES ('{}'::int[]), ('{1}'), ('{1,NULL}'), ('{1,2,3,4}'), ('{{1,2},{3,4}}'), ('[0:0]={1}'), ('{2}')) x (a),
  (VALUES ('{}'::int[]), ('{1}'), ('{1,NULL,0}'), ('{1,2,3,4}'), ('{{1,2},{3,4}}'), ('{1,2,3,4,5}')) y (b) GROUP BY a ORDER BY a;
--> (a _int4, below int8, equal int8)
--> {} | 0 | 1
--> [0:0]={1} | 1 | 0
--> {1} | 1 | 1
--> {1,2,3,4} | 2 | 1
--> {{1,2},{3,4}} | 3 | 1
--> {1,NULL} | 5 | 0
--> {2} | 6 | 0
