-- Each row of a join brings another pattern, path, template or network.
CREATE EXTENSION ltree;
CREATE TABLE rules (id int, expression text, path jsonpath, labels lquery, words ltxtquery, dates text, numbers text, net cidr);
INSERT INTO rules SELECT g, '^item' || g || '[[:alpha:]_-]*$', ('$.a > ' || g)::jsonpath, ('*.n' || g || '.*')::lquery,
  ('n' || g || ' & !c1')::ltxtquery, '"rule ' || g || ' of very many, which says" YYYY-MM-DD', '"' || g || ':"FM990D0',
  network(set_masklen('10.0.0.0'::inet + g * 64, 20 + g % 13)) FROM generate_series(1, 2500) g;
--> 2500 rows
CREATE TABLE events (id int, name text, doc jsonb, place ltree, made timestamp, address inet);
INSERT INTO events SELECT g, 'item' || g * 101 || repeat('_x', g % 2), jsonb_build_object('a', g * 101), ('a.n' || g * 101 || '.c' || g % 3)::ltree,
  timestamp '2026-01-01' + g * interval '1 day', '10.0.0.0'::inet + g * 7919 FROM generate_series(1, 8) g;
--> 8 rows

SELECT e.id, sum(r.id) FILTER (WHERE name ~ expression) AS named, count(*) FILTER (WHERE doc @@ path) AS above,
  sum(r.id) FILTER (WHERE place ~ labels) AS placed, sum(r.id) FILTER (WHERE place @ words) AS labelled,
  sum(r.id) FILTER (WHERE address <<= net) AS within
  FROM events e, rules r GROUP BY 1 ORDER BY 1;
--> (id int4, named int8, above int8, placed int8, labelled int8, within int8)
--> 1 | 101 | 100 | 101 | NULL | 1283
--> 2 | 202 | 201 | 202 | 202 | 1837
--> 3 | 303 | 302 | 303 | 303 | 3968
--> 4 | 404 | 403 | 404 | NULL | 4373
--> 5 | 505 | 504 | 505 | 505 | 5543
--> 6 | 606 | 605 | 606 | 606 | 5945
--> 7 | 707 | 706 | 707 | NULL | 7786
--> 8 | 808 | 807 | 808 | 808 | 10826

-- These templates are more than a server keeps.
SELECT md5(string_agg(to_char(made, dates) || to_char(e.id / 4.0, numbers), '' ORDER BY e.id, r.id)) FROM events e, rules r;
--> (md5 text)
--> c27e52914f893acc0579818ed10086d1

-- A wrong text fails each time.
SELECT to_char(1, '9V9.9');
--> ERROR | 42601 | cannot use "V" and decimal point together
SELECT to_char(1, '9V9.9');
--> ERROR | 42601 | cannot use "V" and decimal point together

-- Networks that end inside a byte, and those of the other family.
SELECT a, b, a << b AS within, a <<= b AS within_or_equal, a >> b AS around, a && b AS overlap,
  CASE WHEN inet_same_family(a, b) THEN inet_merge(a, b) END AS merged
  FROM unnest('{10.0.0.129/25, 10.0.0.1/24, 0.0.0.0/0, a00::81/121}'::inet[]) a, unnest('{10.0.0.200/25, 10.0.0.127, a00::/120}'::inet[]) b
  ORDER BY 1, 2;
--> (a inet, b inet, within bool, within_or_equal bool, around bool, overlap bool, merged cidr)
--> 0.0.0.0/0 | 10.0.0.127 | f | f | t | t | 0.0.0.0/0
--> 0.0.0.0/0 | 10.0.0.200/25 | f | f | t | t | 0.0.0.0/0
--> 0.0.0.0/0 | a00::/120 | f | f | f | f | NULL
--> 10.0.0.1/24 | 10.0.0.127 | f | f | t | t | 10.0.0.0/24
--> 10.0.0.1/24 | 10.0.0.200/25 | f | f | t | t | 10.0.0.0/24
--> 10.0.0.1/24 | a00::/120 | f | f | f | f | NULL
--> 10.0.0.129/25 | 10.0.0.127 | f | f | f | f | 10.0.0.0/24
--> 10.0.0.129/25 | 10.0.0.200/25 | f | t | f | t | 10.0.0.128/25
--> 10.0.0.129/25 | a00::/120 | f | f | f | f | NULL
--> a00::81/121 | 10.0.0.127 | f | f | f | f | NULL
--> a00::81/121 | 10.0.0.200/25 | f | f | f | f | NULL
--> a00::81/121 | a00::/120 | t | t | f | t | a00::/120

-- Objects that a path finds or is given.
SELECT jsonb_path_query('{"a": [{"é\n": 1.50, "b": {}}, {}]}', 'strict $.**');
--> (jsonb_path_query jsonb)
--> {"a": [{"b": {}, "é\n": 1.50}, {}]}
--> [{"b": {}, "é\n": 1.50}, {}]
--> {"b": {}, "é\n": 1.50}
--> {}
--> 1.50
--> {}
SELECT jsonb_path_query('1', '$v', '{"v": {"zz": 1, "a": [{"b": null}]}}');
--> (jsonb_path_query jsonb)
--> {"a": [{"b": null}], "zz": 1}
SELECT jsonb_path_query('1', '$v', '{}');
--> ERROR | 42704 | could not find jsonpath variable "v"

-- Elements of array literals with escapes, blanks and several bytes to a character.
SELECT unnest('{ é b ,"ü\"", NULL ,\null,"null",a\ ,"",nul l}'::text[]) || '|' AS element;
--> (element text)
--> é b|
--> ü"|
--> NULL
--> null|
--> null|
--> a |
--> |
--> nul l|
SELECT '[0:1]={é,ü"}'::text[];
--> ERROR | 22P02 | malformed array literal: "{é,ü"}"
--> position: 8
--> detail: Unexpected array element.
SELECT '{é,"ü'::text[];
--> ERROR | 22P02 | malformed array literal: "{é,"ü"
--> position: 8
--> detail: Unexpected end of input.
