-- Orders of character(n), whose index is in another order where values have control characters.
CREATE TABLE codes (id int, kind int, code char(8) COLLATE "C", free bpchar COLLATE "C");
INSERT INTO codes SELECT i, i % 2, 'c' || i / 2, 'c' || i / 3 || repeat(' ', i % 3) FROM generate_series(1, 6000) i;
--> 6000 rows
INSERT INTO codes VALUES (0, 0, NULL, NULL);
--> 1 row
CREATE INDEX ON codes (code, id);
CREATE INDEX ON codes (kind, code);
CREATE INDEX ON codes (free, id);
CREATE VIEW ends AS SELECT ARRAY(SELECT id FROM codes ORDER BY code, id LIMIT 4) AS first, ARRAY(SELECT id FROM codes ORDER BY code DESC, id DESC LIMIT 4) AS last, ARRAY(SELECT id FROM codes WHERE kind = 1 AND code > 'c100' ORDER BY code LIMIT 3) AS page, ARRAY(SELECT id FROM codes ORDER BY free, id DESC LIMIT 4) AS free, (SELECT to_json(min(code)::text) FROM codes) AS least, (SELECT to_json(max(code)::text) FROM codes) AS greatest;
SELECT * FROM ends;
--> (first _int4, last _int4, page _int4, free _int4, least json, greatest json)
--> {1,2,3,20} | {0,1999,1998,1997} | {2001,2003,2005} | {2,1,5,4} | "c0" | "c999"
BEGIN;
DELETE FROM codes WHERE id IN (2, 1999);
--> 2 rows
INSERT INTO codes SELECT -i, 1, c || E'\t' || i, c || E'\t' || i FROM unnest('{c0,c999,c1000}'::text[]) c, generate_series(10, 99) i;
--> 270 rows
SELECT * FROM ends;
--> (first _int4, last _int4, page _int4, free _int4, least json, greatest json)
--> {1,-10,-11,-12} | {0,-99,-98,-97} | {2001,-10,-11} | {1,-10,-11,-12} | "c0" | "c999\t99"
COMMIT;
SELECT * FROM ends;
--> (first _int4, last _int4, page _int4, free _int4, least json, greatest json)
--> {1,-10,-11,-12} | {0,-99,-98,-97} | {2001,-10,-11} | {1,-10,-11,-12} | "c0" | "c999\t99"
BEGIN;
DECLARE c CURSOR FOR SELECT id FROM codes WHERE code >= 'c1' ORDER BY code, id;
FETCH 2 FROM c;
--> (id int4)
--> 3
--> 20
MOVE 4 FROM c;
--> 4 rows
FETCH 4 FROM c;
--> (id int4)
--> 2001
--> -10
--> -11
--> -12
COMMIT;
-- Many jsonb values are sorted by keys that are made once.
CREATE TABLE docs AS SELECT i AS id, d::jsonb AS doc FROM unnest(ARRAY['[]', '{}', 'null', NULL, 'true', 'false', '""', '"a"', '"a\n"', '"ab"', '0', '0.00', '-0.5', '-0.55', '-5', '-50', '0.05', '0.5', '1.50', '1.5', '15', '100', '1e3', '[[]]', '[null]', '[2]', '[1, 1]', '["a", 2]', '["ab", 1]', '{"a": 1}', '{"b": 0}', '{"aa": 0}', '{"a": 1.0, "b": [2]}', '{"b": 1, "aa": 1}', '{"a": {}}']) WITH ORDINALITY u (d, i);
--> 35 rows
SELECT array_agg(id) FROM (SELECT id, copy FROM docs, generate_series(1, 3) copy ORDER BY doc, id DESC OFFSET 0) sorted WHERE copy = 1;
--> (array_agg _int8)
--> {1,3,7,8,9,10,16,15,14,13,12,11,17,18,20,19,21,22,23,6,5,25,26,24,28,29,27,2,30,35,32,31,33,34,4}
SELECT array_agg(id) FROM (SELECT id, copy FROM docs, generate_series(1, 3) copy ORDER BY doc DESC, id OFFSET 0) sorted WHERE copy = 1;
--> (array_agg _int8)
--> {4,34,33,31,32,35,30,2,27,29,28,24,26,25,5,6,23,22,21,19,20,18,17,11,12,13,14,15,16,10,9,8,7,3,1}
