-- Numerics around the sizes that a long holds, in their binary form and read back from it.
CREATE TABLE sized AS SELECT (s || m || 'e' || e)::numeric AS n FROM unnest('{"",-}'::text[]) s, unnest('{0,0.000,1,10,10000,100010000,12345,9999,1.50,999999999999999,1000000000000000,9999999999999999,999999999999999999,1000000000000000001,9223372036854775808,9223372036854775807}'::text[]) m, generate_series(-22, 22) e;
--> 1440 rows
SELECT md5(string_agg(numeric_send(n)::text, '' ORDER BY n::text COLLATE "C")) FROM sized;
--> (md5 text)
--> f8ee80c07bc73df70c1aad8b85dcdb26
SELECT count(*) FROM (SELECT n, ARRAY[n] AS a FROM sized OFFSET 0) s WHERE a::text <> '{' || n || '}';
--> (count int8)
--> 0
-- JSON of fields that need quotes or escapes, and of those that need none.
SELECT to_json(r) FROM (VALUES ('plain é', 1.5::float8, 2.50, '1 day'::interval, '\x01'::bytea), (E'a"b\\c\n', 'NaN', '-Infinity', NULL, ''), ('', '-1e300', 'NaN', '0', NULL)) r(t, f, n, i, b);
--> (to_json json)
--> {"t":"plain é","f":1.5,"n":2.50,"i":"1 day","b":"\\x01"}
--> {"t":"a\"b\\c\n","f":"NaN","n":"-Infinity","i":null,"b":"\\x"}
--> {"t":"","f":-1e+300,"n":"NaN","i":"00:00:00","b":null}
-- The first fields that differ decide.
SELECT r FROM (VALUES (ROW(2, 'a'::text, 1.0)), (ROW(1, NULL::text, 2.0)), (ROW(1, 'b'::text, 1.50)), (ROW(1, 'b'::text, 1.4))) v(r) ORDER BY r;
--> (r record)
--> (1,b,1.4)
--> (1,b,1.50)
--> (1,,2.0)
--> (2,a,1.0)
-- A bad byte at each place of a long text.
SELECT convert_from('\x6162636465666768006a6b6c6d6e6f7071', 'UTF8');
--> ERROR | 22021 | invalid byte sequence for encoding "UTF8": 0x00
SELECT convert_from('\x61626364656667ff696a6b6c6d6e6f7071', 'UTF8');
--> ERROR | 22021 | invalid byte sequence for encoding "UTF8": 0xff
SELECT convert_from('\x61626364656667c3a96a6b6c6d6e6f7071', 'UTF8');
--> (convert_from text)
--> abcdefgéjklmnopq
