-- Numbers, truths and paths that are read from the payloads of rows.
CREATE TABLE readings (id int, payload jsonb, path text[]);
INSERT INTO readings VALUES (1, '{"v": 1.5, "ok": true, "in": {"a\"": ["}", -0.05]}}', '{in,"a\"",1}'), (2, '{"v": -2.5, "ok": false, "in": [{"v": "]\\"}, 2]}', '{in,0,v}'), (3, '{"v": 32767.49999999999999999999, "in": {"0": 7}}', '{in,0}'), (4, '{}', '{in,NULL}'), (5, '{"v": 1e2, "in": [1, 2, 3]}', '{in,-1}'), (6, NULL, '{}');
--> 6 rows
SELECT id, (payload->'v')::numeric, (payload->'v')::int2, (payload->'v')::int4, (payload->'v')::int8, (payload->'v')::float4, (payload->'v')::float8, (payload->'ok')::bool FROM readings ORDER BY id;
--> (id int4, numeric numeric, int2 int2, int4 int4, int8 int8, float4 float4, float8 float8, bool bool)
--> 1 | 1.5 | 2 | 2 | 2 | 1.5 | 1.5 | t
--> 2 | -2.5 | -3 | -3 | -3 | -2.5 | -2.5 | f
--> 3 | 32767.49999999999999999999 | 32767 | 32767 | 32767 | 32767.5 | 32767.5 | NULL
--> 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 5 | 100 | 100 | 100 | 100 | 100 | 100 | NULL
--> 6 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id, (payload->'v')::int FROM readings WHERE id % 2 = 0 ORDER BY id;
--> (id int4, int4 int4)
--> 2 | -3
--> 4 | NULL
--> 6 | NULL
SELECT id, payload #> path, payload #>> path, payload #>> '{in,0}', payload::json #> path FROM readings ORDER BY id;
--> (id int4, ?column? jsonb, ?column? text, ?column? text, ?column? json)
--> 1 | -0.05 | -0.05 | NULL | -0.05
--> 2 | "]\\" | ]\ | {"v": "]\\"} | "]\\"
--> 3 | 7 | 7 | 7 | 7
--> 4 | NULL | NULL | NULL | NULL
--> 5 | 3 | 3 | 1 | 3
--> 6 | NULL | NULL | NULL | NULL
SELECT id FROM readings WHERE payload->'v' > '1.49' ORDER BY payload->'v';
--> (id int4)
--> 1
--> 5
--> 3
SELECT id, jsonb_path_query_array(payload, '$.v ? (@ < 2)'), payload @@ '$.ok == false', jsonb_path_query_first(payload, '$.in[0].v'), payload @? 'strict $.in.v' FROM readings ORDER BY id;
--> (id int4, jsonb_path_query_array jsonb, ?column? bool, jsonb_path_query_first jsonb, ?column? bool)
--> 1 | [1.5] | f | NULL | NULL
--> 2 | [-2.5] | t | "]\\" | NULL
--> 3 | [] | f | NULL | NULL
--> 4 | [] | f | NULL | NULL
--> 5 | [] | f | NULL | NULL
--> 6 | NULL | NULL | NULL | NULL
SELECT jsonb_path_query_array('[-99999999999999999, 999999999999999999, 9999999999999999999, -0.000000000000001, 1.10]', '$[*] ? (@ != 0)');
--> (jsonb_path_query_array jsonb)
--> [-99999999999999999, 999999999999999999, 9999999999999999999, -0.000000000000001, 1.10]
SELECT (payload->'in')::int FROM readings WHERE id = 1;
--> ERROR | 22023 | cannot cast jsonb object to type integer
SELECT (payload->'ok')::float8 FROM readings;
--> ERROR | 22023 | cannot cast jsonb boolean to type double precision
SELECT (payload->'v')::bool FROM readings;
--> ERROR | 22023 | cannot cast jsonb numeric to type boolean
SELECT 'null'::jsonb::numeric;
--> ERROR | 22023 | cannot cast jsonb null to type numeric
SELECT '32767.5'::jsonb::int2;
--> ERROR | 22003 | smallint out of range
SELECT '1e400'::jsonb::float8;
--> ERROR | 22003 | "10000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000" is out of range for type double precision
SELECT E'{\n\t"a" \r\n:\t 1\n ,  "b"  :  [  true\t,\n\nnull  ]  }'::json #> '{b,1}';
--> (?column? json)
--> null
