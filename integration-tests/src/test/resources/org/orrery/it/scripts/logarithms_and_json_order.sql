-- Logarithms and powers of numerics in all sizes, and jsonb that is compared by its text.
CREATE TABLE n AS SELECT g, (g * 7919 % 10007 + 1) * 10::numeric ^ (g % 23 - 14) AS x FROM generate_series(1, 400) g;
--> 400 rows
SELECT md5(string_agg(ln(x)::text, ' ' ORDER BY g)), md5(string_agg(log(x)::text, ' ' ORDER BY g)), md5(string_agg(log(2.5, x)::text, ' ' ORDER BY g)) FROM n;
--> (md5 text, md5 text, md5 text)
--> 7ee7b2d1c6190c45abaee9663c2b17f1 | 1522fd9a1bc30d055866dfc601226731 | 22d9051d505e4fa32ad581db6d4df765
SELECT md5(string_agg(exp(x)::text || exp(-x), ' ' ORDER BY g)) FROM n WHERE x < 900;
--> (md5 text)
--> c879aa9f8a2f1779346bae7cfd74bb9e
SELECT md5(string_agg((x ^ 1.5)::text || x ^ -0.37, ' ' ORDER BY g)) FROM n;
--> (md5 text)
--> f1c93dfe285d1e00d50b85489a40156d
SELECT ln(1.0000000000000000000001), ln(0.99999999999999999999), ln(10.0), log(1000.0), 16 ^ 0.25, exp(0.0), exp(1e-30), ln(9.99999999999999999999);
--> (ln numeric, ln numeric, ln numeric, log numeric, ?column? numeric, exp numeric, exp numeric, ln numeric)
--> 0.00000000000000000000010000000000000000 | -0.000000000000000000010000000000000000 | 2.3025850929940457 | 3.0000000000000000 | 2.0000000000000000 | 1.0000000000000000 | 1.000000000000000000000000000001 | 2.30258509299404568402
SELECT md5(ln(round(2, 300))::text), md5(ln(round(123456, 150))::text), md5(exp(5000.5)::text), md5(exp(-2000.5)::text), ln(1e-1000) < -2302;
--> (md5 text, md5 text, md5 text, md5 text, ?column? bool)
--> ed8b462453397c4127d6e1c8973dbe4e | b0053e6e7e624091e2b8bc939bfd2fbf | 115f9ded2d488fec492a26811f5e643a | 6a77cc7b9edface2f1b833d90987495f | t
CREATE TABLE j (id serial, doc jsonb);
INSERT INTO j (doc) VALUES ('10'), ('9'), ('10.0'), ('-11'), ('0'), ('"a"'), ('"a!"'), ('"a b"'), ('"a\n"'), ('""'), ('"a.b"'), ('[1, 2.50]'), ('[1, 2.5]'), ('{"a": 1}'), ('{"a": 1.0}'), ('[]'), ('null'), ('true');
--> 18 rows
SELECT string_agg(doc::text, ' ' ORDER BY doc, id) FROM j;
--> (string_agg text)
--> [] null "" "a" "a\n" "a b" "a!" "a.b" -11 0 9 10 10.0 true [1, 2.50] [1, 2.5] {"a": 1} {"a": 1.0}
SELECT count(*) FILTER (WHERE a.doc = b.doc), count(*) FILTER (WHERE a.doc <> b.doc), count(*) FILTER (WHERE a.doc <= b.doc) FROM j a, j b;
--> (count int8, count int8, count int8)
--> 24 | 300 | 174
SELECT json_typeof(' 12 '), E' [1, "é"] \n'::json ->> 1, ' "é" '::json #>> '{}', to_json(E'plain'::text), to_json(E'so "far"\n'::text);
--> (json_typeof text, ?column? text, ?column? text, to_json json, to_json json)
--> number | é | é | "plain" | "so \"far\"\n"
SELECT count(*) FROM j, LATERAL (SELECT count(*) c FROM n WHERE ARRAY[g] && ARRAY[j.id, 400]) x WHERE c = 2;
--> (count int8)
--> 18
