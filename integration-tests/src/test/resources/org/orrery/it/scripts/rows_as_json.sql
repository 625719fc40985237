-- A row is written field by field, whatever its fields hold and are called.
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE TYPE pair AS (n numeric, t text);
CREATE DOMAIN checked AS pair;
CREATE TYPE nest AS (t text, p pair, ps pair[], m mood, c checked, u text);
CREATE TABLE nests (id int, n nest);
INSERT INTO nests VALUES
  (1, ROW('a', ROW(1e30, 'b"'), ARRAY[ROW(1.50, 'c')::pair, NULL, ROW(NULL, 'd')::pair], 'low', ROW(2, 'e'), 'f')),
  (2, ROW(NULL, NULL, '{}', NULL, ROW(NULL, NULL), 'g')),
  (3, NULL);
--> 3 rows
SELECT row_to_json(x), to_jsonb(n) FROM nests x ORDER BY id;
--> (row_to_json json, to_jsonb jsonb)
--> {"id":1,"n":{"t":"a","p":{"n":1000000000000000000000000000000,"t":"b\""},"ps":[{"n":1.50,"t":"c"},null,{"n":null,"t":"d"}],"m":"low","c":{"n":2,"t":"e"},"u":"f"}} | {"c": {"n": 2, "t": "e"}, "m": "low", "p": {"n": 1000000000000000000000000000000, "t": "b\""}, "t": "a", "u": "f", "ps": [{"n": 1.50, "t": "c"}, null, {"n": null, "t": "d"}]}
--> {"id":2,"n":{"t":null,"p":null,"ps":[],"m":null,"c":{"n":null,"t":null},"u":"g"}} | {"c": {"n": null, "t": null}, "m": null, "p": null, "t": null, "u": "g", "ps": []}
--> {"id":3,"n":null} | NULL
ALTER TYPE pair ADD ATTRIBUTE "é""" int;
SELECT json_agg(n ORDER BY id) FROM nests;
--> (json_agg json)
--> [{"t":"a","p":{"n":1000000000000000000000000000000,"t":"b\"","é\"":null},"ps":[{"n":1.50,"t":"c","é\"":null},null,{"n":null,"t":"d","é\"":null}],"m":"low","c":{"n":2,"t":"e","é\"":null},"u":"f"}, ¶ {"t":null,"p":null,"ps":[],"m":null,"c":{"n":null,"t":null,"é\"":null},"u":"g"}, null]
SELECT row_to_json(x, true) FROM (SELECT 'a' AS "tab	", ROW('b', ROW(NULL::int, 'c'), 'd') AS "a\b", NULL::text AS "größe", 'e' AS "a name of more than two dozen letters") x;
--> (row_to_json json)
--> {"tab\t":"a",¶ "a\\b":{"f1":"b","f2":{"f1":null,"f2":"c"},"f3":"d"},¶ "größe":null,¶ "a name of more than two dozen letters":"e"}
SELECT row_to_json(ROW()), row_to_json(ROW(1, NULL, ARRAY[ROW(2, 'x'), ROW(3, 'y')], 'z'::text));
--> (row_to_json json, row_to_json json)
--> {} | {"f1":1,"f2":null,"f3":[{"f1":2,"f2":"x"},{"f1":3,"f2":"y"}],"f4":"z"}
SELECT id FROM nests ORDER BY (n).ps, (n).p DESC, id;
--> (id int4)
--> 2
--> 1
--> 3
