-- Paths into jsonb: text form, lax and strict mode, predicates, methods, variables, silence.
SELECT '$.a.b[*] ? (@.x > 1 && @.y == "q").size()'::jsonpath;
--> (jsonpath jsonpath)
--> $."a"."b"[*]?(@."x" > 1 && @."y" == "q").size()
SELECT 'strict $.a + -1 * 2'::jsonpath, '-(1)'::jsonpath, '(1 + 2) * 3'::jsonpath, '($.a + 1).abs()'::jsonpath, '(1).type()'::jsonpath;
--> (jsonpath jsonpath, jsonpath jsonpath, jsonpath jsonpath, jsonpath jsonpath, jsonpath jsonpath)
--> strict ($."a" + -1 * 2) | -1 | ((1 + 2) * 3) | ($."a" + 1).abs() | (1).type()
SELECT '$.**{2 to last}.b'::jsonpath, '$."a b".**{last}'::jsonpath, '$[1, 2 to last, last - 1]'::jsonpath, '$x.\u0061'::jsonpath;
--> (jsonpath jsonpath, jsonpath jsonpath, jsonpath jsonpath, jsonpath jsonpath)
--> $.**{2 to last}."b" | $."a b".**{last} | $[1,2 to last,last - 1] | $"x"."a"
SELECT '$ ? (!(@.a == 1) || exists (@.b) && (@.c > 2) is unknown)'::jsonpath, '$ ? (@ like_regex "^a" flag "im")'::jsonpath;
--> (jsonpath jsonpath, jsonpath jsonpath)
--> $?(!(@."a" == 1) || exists (@."b") && (@."c" > 2) is unknown) | $?(@ like_regex "^a" flag "im")
SELECT ''::jsonpath;
--> ERROR | 22P02 | invalid input syntax for type jsonpath: ""
--> position: 8
SELECT '$.'::jsonpath;
--> ERROR | 42601 | syntax error at end of jsonpath input
--> position: 8
SELECT '$ ? (@ = 1)'::jsonpath;
--> ERROR | 42601 | syntax error at or near "=" of jsonpath input
--> position: 8
SELECT '@.a'::jsonpath;
--> ERROR | 42601 | @ is not allowed in root expressions
--> position: 8
SELECT 'last'::jsonpath;
--> ERROR | 42601 | LAST is allowed only in array subscripts
--> position: 8
SELECT '$ ? (@ like_regex "a" flag "a")'::jsonpath;
--> ERROR | 42601 | invalid input syntax for type jsonpath
--> position: 8
--> detail: Unrecognized flag character "a" in LIKE_REGEX predicate.
CREATE TABLE readings (id int PRIMARY KEY, doc jsonb);
INSERT INTO readings VALUES
  (1, '{"device": "d1", "tags": ["a", "b"], "m": [{"t": 1, "v": 2.5}, {"t": 2, "v": 7}]}'),
  (2, '{"device": "d2", "tags": [], "m": [{"t": 1, "v": "none"}, {"t": 3}]}'),
  (3, '{"device": "x3", "m": {"t": 9, "v": 9}}'),
  (4, NULL);
--> 4 rows
SELECT id, jsonb_path_query(doc, '$.m[*] ? (@.v > 2).t') FROM readings ORDER BY id, 2;
--> (id int4, jsonb_path_query jsonb)
--> 1 | 1
--> 1 | 2
--> 3 | 9
SELECT id, jsonb_path_query_array(doc, '$.m.v'), jsonb_path_query_first(doc, '$.tags[last]') FROM readings ORDER BY id;
--> (id int4, jsonb_path_query_array jsonb, jsonb_path_query_first jsonb)
--> 1 | [2.5, 7] | "b"
--> 2 | ["none"] | NULL
--> 3 | [9] | NULL
--> 4 | NULL | NULL
SELECT id, doc @? '$.tags[*] ? (@ == "a")', doc @@ '$.device starts with "d"', doc @@ '$.nothing' FROM readings ORDER BY id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool)
--> 1 | t | t | NULL
--> 2 | f | t | NULL
--> 3 | f | f | NULL
--> 4 | NULL | NULL | NULL
SELECT id FROM readings WHERE doc @? '$.m[*] ? (@.t >= 3 || @.v == 2.5)' ORDER BY id;
--> (id int4)
--> 1
--> 2
--> 3
SELECT id, jsonb_path_exists(doc, '$.m[*] ? (@.v > $min && @.v < $max)', '{"min": 6, "max": 8}') FROM readings ORDER BY id;
--> (id int4, jsonb_path_exists bool)
--> 1 | t
--> 2 | f
--> 3 | f
--> 4 | NULL
SELECT id, jsonb_path_exists(doc, 'strict $.m[*].v', '{}', true) FROM readings ORDER BY id;
--> (id int4, jsonb_path_exists bool)
--> 1 | t
--> 2 | NULL
--> 3 | NULL
--> 4 | NULL
SELECT jsonb_path_query('{"a": 1}', 'strict $.b');
--> ERROR | 2203A | JSON object does not contain key "b"
SELECT jsonb_path_query('{"a": 1}', '$ ? (@.a == $x)', '{"y": 1}');
--> ERROR | 42704 | could not find jsonpath variable "x"
SELECT jsonb_path_query('{"a": 1}', '$.a', '1');
--> ERROR | 22023 | "vars" argument is not an object
--> detail: Jsonpath parameters should be encoded as key-value pairs of "vars" object.
SELECT jsonb_path_match('{"a": 1}', '$.a');
--> ERROR | 22038 | single boolean result is expected
SELECT jsonb_path_query('{"a": 1}', '$.a / 0');
--> ERROR | 22012 | division by zero
SELECT jsonb_path_query('{"a": [1, 2]}', '$.a + 1');
--> ERROR | 22038 | left operand of jsonpath operator + is not a single numeric value
SELECT jsonb_path_query('{"a": [1, 2]}', 'strict $.a[5]');
--> ERROR | 22033 | jsonpath array subscript is out of bounds
SELECT jsonb_path_query('{"a": [1, {"b": [2, 3]}], "c": null}', '$.**');
--> (jsonb_path_query jsonb)
--> {"a": [1, {"b": [2, 3]}], "c": null}
--> [1, {"b": [2, 3]}]
--> 1
--> {"b": [2, 3]}
--> [2, 3]
--> 2
--> 3
--> null
SELECT jsonb_path_query('{"a": [1, {"b": [2, 3]}], "c": null}', '$.**{last}');
--> (jsonb_path_query jsonb)
--> 1
--> 2
--> 3
--> null
SELECT jsonb_path_query('{"a": [1, {"b": [2, 3]}], "c": null}', '$.**{1 to 2}.b');
--> (jsonb_path_query jsonb)
--> [2, 3]
--> [2, 3]
SELECT jsonb_path_query('[1, "a", null, true, {}, []]', 'strict $[*].type()');
--> (jsonb_path_query jsonb)
--> "number"
--> "string"
--> "null"
--> "boolean"
--> "object"
--> "array"
SELECT jsonb_path_query('[-1.5, 2.5]', '$[*].floor()'), jsonb_path_query('[-1.5, 2.5]', '$[*].ceiling()'), jsonb_path_query('[-1.5, 2.5]', '-$[*].abs()');
--> (jsonb_path_query jsonb, jsonb_path_query jsonb, jsonb_path_query jsonb)
--> -2 | -1 | -1.5
--> 2 | 3 | -2.5
SELECT jsonb_path_query('{"b": 1, "a": "x"}', '$.keyvalue()');
--> (jsonb_path_query jsonb)
--> {"id": 0, "key": "a", "value": "x"}
--> {"id": 0, "key": "b", "value": 1}
SELECT jsonb_path_query('["2024-01-05", "2024-02-01 10:00:00", "12:30:00+02"]', '$[*].datetime()');
--> (jsonb_path_query jsonb)
--> "2024-01-05"
--> "2024-02-01T10:00:00"
--> "12:30:00+02:00"
SELECT jsonb_path_query('["2024-01-05", "2024-02-01"]', '$[*].datetime() ? (@ > "2024-01-31".datetime())');
--> (jsonb_path_query jsonb)
--> "2024-02-01"
SELECT jsonb_path_query('"05/01/2024"', '$.datetime("DD/MM/YYYY").type()');
--> (jsonb_path_query jsonb)
--> "date"
SELECT jsonb_path_query('"2024-01-05"', '$.datetime() < "2024-01-05 10:00:00+00".datetime()');
--> ERROR | 0A000 | cannot convert value from date to timestamptz without time zone usage
--> hint: Use *_tz() function for time zone support.
SELECT jsonb_path_exists_tz('"2024-01-05"', '$.datetime() ? (@ < "2024-01-05 10:00:00+00".datetime())');
--> (jsonb_path_exists_tz bool)
--> t
SELECT jsonb_path_query('["abc", "aBd", "x", 1]', '$[*] ? (@ like_regex "^ab" flag "i")');
--> (jsonb_path_query jsonb)
--> "abc"
--> "aBd"
SELECT jsonb_path_query('[1, "1", null]', '$[*] ? ((@ > 0) is unknown)');
--> (jsonb_path_query jsonb)
--> "1"
SELECT jsonb_path_query('[1, 2, 3, 4]', '$[1 to last - 1, 0]');
--> (jsonb_path_query jsonb)
--> 2
--> 3
--> 1
SELECT '1e1000000222'::jsonpath;
--> ERROR | 22003 | value overflows numeric format
--> position: 8

-- A pattern is checked when the path is read.
SELECT '$ ? (@ like_regex "a(")'::jsonpath;
--> ERROR | 2201B | invalid regular expression: parentheses () not balanced
--> position: 8
SELECT '$ ? (@ like_regex "a(" flag "q")'::jsonpath;
--> (jsonpath jsonpath)
--> $?(@ like_regex "a(" flag "q")

-- The id of an object tells its document and its place there.
SELECT path, jsonb_path_query_array('["abc", {"k": 123456.789}, 0, {"é": -1e-5, "in": {"z": 1e300}}, {"q": 1e-70}, {"r": 1}]',
  path::jsonpath, '{"u": "x", "v": {"a": 1}}')
FROM unnest(ARRAY['strict $.** ? (@.type() == "object").keyvalue().id', '$[3].keyvalue().keyvalue().id', '$v.keyvalue().id',
  '$[3].keyvalue() ? (@.key == "in").value.keyvalue().id']) path;
--> (path text, jsonb_path_query_array jsonb)
--> strict $.** ? (@.type() == "object").keyvalue().id | [32, 68, 68, 92, 128, 156]
--> $[3].keyvalue().keyvalue().id | [20000000000, 20000000000, 20000000000, 60000000000, 60000000000, 60000000000]
--> $v.keyvalue().id | [10000000024]
--> $[3].keyvalue() ? (@.key == "in").value.keyvalue().id | [20000000052]

-- Texts are read as the types read them.
SELECT word, jsonb_path_query_first(to_jsonb(word), '$.double()', silent => true),
  jsonb_path_query_first(to_jsonb(word), '$.datetime()', silent => true)
FROM unnest(ARRAY['1d', '0x10', '1e-400', ' 2020-01-02 ', '03:04:05 +01:30']) word;
--> (word text, jsonb_path_query_first jsonb, jsonb_path_query_first jsonb)
--> 1d | NULL | NULL
--> 0x10 | 16 | NULL
--> 1e-400 | NULL | NULL
--> « 2020-01-02 » | NULL | "2020-01-02"
--> 03:04:05 +01:30 | NULL | "03:04:05+01:30"
SELECT jsonb_path_query('"nan"', '$.double()');
--> ERROR | 22036 | string argument of jsonpath item method .double() is not a valid representation of a double precision number
SELECT jsonb_path_query('1e-400', '$.double()');
--> ERROR | 22036 | numeric argument of jsonpath item method .double() is out of range for type double precision
SELECT jsonb_path_query('"2020-02-30"', '$.datetime()');
--> ERROR | 22031 | datetime format is not recognized: "2020-02-30"
--> hint: Use a datetime template argument to specify the input data format.
-- A date is no string.
SELECT jsonb_path_query('"2020-01-01"', '$.datetime() starts with "2"'), jsonb_path_query('"2020-01-01"', '$.datetime() like_regex "2"');
--> (jsonb_path_query jsonb, jsonb_path_query jsonb)
--> null | null
-- An error below ** leaves the path strict.
SELECT jsonb_path_query('{"a": "x"}', 'strict $ ? ((exists(@.**.abs())) is unknown).b');
--> ERROR | 2203A | JSON object does not contain key "b"
-- A long chain is no deep nesting.
SELECT jsonb_path_exists('7', ('$ ? (' || string_agg('@ == ' || i, ' || ') || ')')::jsonpath) FROM generate_series(1, 1500) i;
--> (jsonb_path_exists bool)
--> t
