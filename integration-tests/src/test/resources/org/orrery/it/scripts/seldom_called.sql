-- Built-in functions and notations that few queries use.
SELECT c, string_agg(to_hex(n), ' ' ORDER BY n) FROM unnest(ARRAY['ascii', 'blank', 'cntrl', 'graph', 'print', 'punct', 'space', 'xdigit', 'word']) c, unnest(ARRAY[1, 9, 10, 11, 27, 31, 32, 33, 36, 48, 65, 71, 95, 97, 126, 127, 133, 160, 161, 173, 228, 8195, 8232, 8364, 12288]) n WHERE chr(n) ~ ('[[:' || c || ':]]') GROUP BY c ORDER BY c;
--> (c text, string_agg text)
--> ascii | 1 9 a b 1b 1f 20 21 24 30 41 47 5f 61 7e 7f
--> blank | 9 20
--> cntrl | 1 9 a b 1b 1f 7f 85
--> graph | 21 24 30 41 47 5f 61 7e a0 a1 ad e4 20ac
--> print | 20 21 24 30 41 47 5f 61 7e a0 a1 ad e4 2003 20ac 3000
--> punct | 21 24 5f 7e a0 a1 ad 20ac
--> space | 9 a b 20 2003 2028 3000
--> word | 30 41 47 5f 61 e4
--> xdigit | 30 41 61
SELECT 'a' ~ '[[=a=]]', 'b' ~ '[[=a=]]', '-' ~ '[[.hyphen.]]', 'A' ~* '[[=a=]]';
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | f | t | t
SELECT 'a' ~ '[[=a=]-z]';
--> ERROR | 2201B | invalid regular expression: invalid character range
SELECT E'\b' ~ '\b', '\' ~ '\B', chr(1) ~ '\cA', chr(27) ~ '\e', E'\f' ~ '\f', E'\n' ~ '\n', E'\r' ~ '\r', E'\t' ~ '\t', chr(11) ~ '\v', chr(7) ~ '\a', ' 0' ~ '^\400$';
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | t | t | t | t | t | t | t | t | t
SELECT regexp_replace('one two', '[[:<:]]', '<', 'g'), regexp_replace('one two', '[[:>:]]', '>', 'g'), regexp_replace(E'a\na', '\Aa|a\Z', 'x', 'gn');
--> (regexp_replace text, regexp_replace text, regexp_replace text)
--> <one <two | one> two> | x¶x
SELECT regexp_replace('one two', '(?b)\<', '<', 'g'), regexp_replace('one two', '(?b)\>', '>', 'g');
--> (regexp_replace text, regexp_replace text)
--> <one <two | one> two>
SELECT 'a' ~ '(?b)\{1\}';
--> ERROR | 2201B | invalid regular expression: quantifier operand invalid
SELECT regexp_matches('ÄbÄ' COLLATE "C", '\w', 'g'), regexp_split_to_table('aÄb' COLLATE "C", '\W');
--> (regexp_matches _text, regexp_split_to_table text)
--> {b} | a
--> NULL | b
SELECT similar_escape('a%\_', NULL), similar_escape(NULL, '#'), similar_escape('a#%\', '#'), similar_to_escape('a\b', '');
--> (similar_escape text, similar_escape text, similar_escape text, similar_to_escape text)
--> ^(?:a.*\_)$ | NULL | ^(?:a\%\\)$ | ^(?:a\\b)$
SELECT like_escape('a\b#%#\', '#'), like_escape('a\b', ''), 'a\b' LIKE 'a\b' ESCAPE '#';
--> (like_escape text, like_escape text, ?column? bool)
--> a\\b\%\\ | a\\b | t
SELECT overlay('\x01020304'::bytea PLACING '\xff' FROM 2 FOR 2), overlay('\x0102'::bytea PLACING '\xff' FROM 9 FOR -1);
--> (overlay bytea, overlay bytea)
--> \x01ff04 | \x0102ff
SELECT chr(55296);
--> ERROR | 54000 | requested character not valid for encoding: 55296
SELECT chr(1114112);
--> ERROR | 54000 | requested character too large for encoding: 1114112
SELECT length(normalize('ǆé', NFD)), length(normalize('ǆé', NFKD)), length(normalize('ǆé', NFKC));
--> (length int4, length int4, length int4)
--> 3 | 5 | 3
SELECT unistr('\+110000');
--> ERROR | 22023 | invalid Unicode code point: 110000
SELECT unistr('\0000');
--> ERROR | 22023 | invalid Unicode code point: 0000
SELECT unistr('\D800x');
--> ERROR | 42601 | invalid Unicode surrogate pair
SELECT unistr('\DC00');
--> ERROR | 42601 | invalid Unicode surrogate pair
SELECT convert_from('\x81', 'WIN1252');
--> ERROR | 22P05 | character with byte sequence 0x81 in encoding "WIN1252" has no equivalent in encoding "UTF8"
SELECT convert_from('\x8f', 'SJIS');
--> ERROR | 22021 | invalid byte sequence for encoding "SJIS": 0x8f
SELECT convert_from('\xa4', 'EUC_JP');
--> ERROR | 22021 | invalid byte sequence for encoding "EUC_JP": 0xa4
CREATE TABLE bits (b varbit(2));
INSERT INTO bits VALUES ('101');
--> ERROR | 22001 | bit string too long for type bit varying(2)
INSERT INTO bits SELECT B'1' || B'01';
--> ERROR | 22001 | bit string too long for type bit varying(2)
SELECT B'1010' # B'0110', B'1010' | B'0110', B'1010' & B'0110';
--> (?column? bit, ?column? bit, ?column? bit)
--> 1100 | 1110 | 0010

-- Numbers and times.
SELECT power(-1.0000001, 1000000001), power(0.99999999999, 2147483647), power(-1.0, -2000000001);
--> (power numeric, power numeric, power numeric)
--> -26881039700752939369979813520375338943142124.3154125007845447 | 0.9787541060674806 | -1.0000000000000000
SELECT int4inc(2147483647);
--> ERROR | 22003 | integer out of range
SELECT int8inc(9223372036854775807);
--> ERROR | 22003 | bigint out of range
SELECT int8dec(-9223372036854775808);
--> ERROR | 22003 | bigint out of range
SELECT int4inc(1), int8inc(1), int8dec(1), numeric_inc(1.5), + 1.5, @ -2::int2;
--> (int4inc int4, int8inc int8, int8dec int8, numeric_inc numeric, ?column? numeric, ?column? int2)
--> 2 | 2 | 0 | 2.5 | 1.5 | 2
SELECT generate_series(1, 'NaN'::numeric);
--> ERROR | 22023 | stop value cannot be NaN
SELECT generate_series('inf'::numeric, 1);
--> ERROR | 22023 | start value cannot be infinity
SELECT generate_series(1, 2, 'inf'::numeric);
--> ERROR | 22023 | step size cannot be infinity
SELECT justify_hours('2 days -3 hours'), justify_hours('-2 days 3 hours'), justify_days('2 mons -3 days'), justify_days('-2 mons 3 days');
--> (justify_hours interval, justify_hours interval, justify_days interval, justify_days interval)
--> 1 day 21:00:00 | -1 days -21:00:00 | 1 mon 27 days | -1 mons -27 days
SELECT interval '2562047788 hours' + interval '2562047788 hours';
--> ERROR | 22008 | interval out of range
SELECT date_bin('2000000000 days', now(), now());
--> ERROR | 22008 | interval out of range
SELECT in_range(timestamp '2024-03-01', timestamp '2024-01-31', interval '1 mon', false, true), in_range(timestamptz '2024-03-01Z', timestamptz '2024-03-31Z', interval '1 mon', true, false);
--> (in_range bool, in_range bool)
--> f | t
SELECT (timetz '10:00+02', timetz '11:00+02') OVERLAPS (timetz '08:30+00', timetz '08:45+00'), (timetz '10:00+02', timetz '11:00+02') OVERLAPS (timetz '09:00+00', NULL);
--> (overlaps bool, overlaps bool)
--> t | NULL
SELECT timetz '10:00+02' - interval '11 hours', interval '15 hours' + timetz '10:00+02';
--> (?column? timetz, ?column? timetz)
--> 23:00:00+02 | 01:00:00+02
SELECT to_char(12.5, '9G999D9MI'), to_char(1234, 'L9,999PL'), to_char(12, '9,999EEEE');
--> (to_char text, to_char text, to_char text)
--> «   12.5 » | «  1,234+» | « 1e+01»
SELECT to_number('+12', 'S99'), to_number('12+', '99S'), to_number('+12', 'SG99'), to_number('12+', '99PL');
--> (to_number numeric, to_number numeric, to_number numeric, to_number numeric)
--> 12 | 12 | 12 | 12
SELECT regr_sxx(y, x), regr_sxy(y, x) FROM (VALUES (1, 1e300::float8), (2, -1e300)) v(y, x);
--> ERROR | 22003 | value out of range: overflow
SELECT regr_sxx(y, x), regr_syy(y, x), regr_sxy(y, x) FROM (VALUES (1, 1::float8), (2, 'inf')) v(y, x);
--> (regr_sxx float8, regr_syy float8, regr_sxy float8)
--> NaN | 0.5 | NaN
SELECT x, var_samp(x) OVER (ORDER BY n ROWS 1 PRECEDING) FROM (VALUES (1, 1e40), (2, NULL), (3, NULL), (4, 2.5), (5, 3)) v(n, x);
--> (x numeric, var_samp numeric)
--> 10000000000000000000000000000000000000000 | NULL
--> NULL | NULL
--> NULL | NULL
--> 2.5 | NULL
--> 3 | 0.12500000000000000000
SELECT int2int4_sum('{0,0}'), int2int4_sum('{2,7}');
--> (int2int4_sum int8, int2int4_sum int8)
--> NULL | 7
SELECT float8_regr_sxx(s), float8_regr_syy(s), float8_regr_sxy(s), float8_regr_avgx(s), float8_regr_avgy(s), float8_regr_r2(s), float8_regr_slope(s), float8_regr_intercept(s), float8_covar_pop(s), float8_covar_samp(s), float8_corr(s) FROM (VALUES ('{3,6,2,12,8,3}'::float8[]), ('{0,0,0,0,0,0}'), ('{1,6,0,12,0,0}'), ('{2,6,1,12,0,0}')) v(s);
--> (float8_regr_sxx float8, float8_regr_syy float8, float8_regr_sxy float8, float8_regr_avgx float8, float8_regr_avgy float8, float8_regr_r2 float8, float8_regr_slope float8, float8_regr_intercept float8, float8_covar_pop float8, float8_covar_samp float8, float8_corr float8)
--> 2 | 8 | 3 | 2 | 4 | 0.5625 | 1.5 | 1 | 1 | 1.5 | 0.75
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 0 | 0 | 0 | 6 | 12 | NULL | NULL | NULL | 0 | NULL | NULL
--> 1 | 0 | 0 | 3 | 6 | 1 | 0 | 6 | 0 | 0 | NULL
SELECT float8_var_pop(s), float8_var_samp(s), float8_stddev_pop(s), float8_stddev_samp(s), float8_avg(s) FROM (VALUES ('{3,6,2}'::float8[]), ('{0,0,0}'), ('{1,6,0}')) v(s);
--> (float8_var_pop float8, float8_var_samp float8, float8_stddev_pop float8, float8_stddev_samp float8, float8_avg float8)
--> 0.6666666666666666 | 1 | 0.816496580927726 | 1 | 2
--> NULL | NULL | NULL | NULL | NULL
--> 0 | NULL | 0 | NULL | 6
SELECT btrecordcmp(ROW(1, 'a'::text), ROW(1, 'b'::text)), btrecordcmp(ROW(1, NULL::int), ROW(1, 2));
--> (btrecordcmp int4, btrecordcmp int4)
--> -1 | 1
SELECT array_agg(a) FILTER (WHERE false) FROM (VALUES (ARRAY[1])) v(a);
--> (array_agg _int4)
--> NULL
SELECT range_agg(int4range(g % 3000 * 2, g % 3000 * 2 + 2)) FROM generate_series(1, 20000) g;
--> (range_agg int4multirange)
--> {[0,6000)}

-- Texts of values.
SELECT '["a\"b",c\,)'::tsrange;
--> ERROR | 22007 | invalid input syntax for type timestamp: "a"b"
--> position: 8
CREATE TYPE textrange AS RANGE (subtype = text, collation = "C");
SELECT '[a\,b,c\))'::textrange;
--> (textrange textrange)
--> ["a,b","c)")
SELECT '[a,b\'::textrange;
--> ERROR | 22P02 | malformed range literal: "[a,b\"
--> position: 8
--> detail: Unexpected end of input.
SELECT 'group'::aclitem;
--> ERROR | 22P02 | missing name
--> position: 8
--> hint: A name must follow the "group" or "user" key word.
SELECT '1e999999999999'::jsonb;
--> ERROR | 22003 | value overflows numeric format
--> position: 8
SELECT '$ /* c */ .a'::jsonpath, '"\b\f\v\u{1F600}\x41"'::jsonpath;
--> (jsonpath jsonpath, jsonpath jsonpath)
--> $."a" | "\b\f\u000b😀A"
SELECT '$ /* c'::jsonpath;
--> ERROR | 42601 | unexpected end of comment at end of jsonpath input
--> position: 8
SELECT '"\u0000"'::jsonpath;
--> ERROR | 22P05 | unsupported Unicode escape sequence
--> position: 8
--> detail: \u0000 cannot be converted to text.
SELECT jsonb_path_query_tz('["10:00:00", "12:00:00+01"]', '$[*].datetime() ? (@ < "11:30:00+01".datetime())');
--> (jsonb_path_query_tz jsonb)
--> "10:00:00"
SELECT length(repeat('a', 3000)::tsvector);
--> ERROR | 54000 | word is too long (3000 bytes, max 2046 bytes)
SELECT jsonb_to_tsvector('simple', '{}', '["colour"]');
--> ERROR | 22023 | wrong flag in flag array: "colour"
--> hint: Possible values are: "string", "numeric", "boolean", "key", and "all".
SELECT ts_headline('simple', 'a b', 'a', 'MaxWords=many');
--> ERROR | 22P02 | invalid input syntax for type integer: "many"
SELECT alias, token FROM ts_debug('simple', 'a &#x1F; &#12; &#; <a b=''c'' ?> ../x/./y ~/.z a/..');
--> (alias text, token text)
--> asciiword | a
--> blank | « »
--> entity | &#x1F;
--> blank | « »
--> entity | &#12;
--> blank | « »
--> blank | «&#; »
--> tag | <a b='c' ?>
--> blank | « ..»
--> file | /x/./y
--> blank | « ~»
--> file | /.z
--> blank | « »
--> file | a/..
SELECT c, to_tsvector(c::regconfig, w) FROM (VALUES ('arabic', 'المدارس'), ('armenian', 'գրքերը'), ('basque', 'etxeetan'), ('catalan', 'cantaven'), ('danish', 'bilerne'), ('dutch', 'lopende'), ('finnish', 'taloissa'), ('french', 'chevaux'), ('german', 'Häusern'), ('greek', 'ανθρώπων'), ('hindi', 'लड़कियों'), ('hungarian', 'házakban'), ('indonesian', 'membaca'), ('irish', 'bhfear'), ('italian', 'parlando'), ('lithuanian', 'namuose'), ('nepali', 'घरहरू'), ('norwegian', 'bilene'), ('portuguese', 'falando'), ('romanian', 'caselor'), ('russian', 'книгами'), ('serbian', 'kućama'), ('spanish', 'hablando'), ('swedish', 'bilarna'), ('tamil', 'வீடுகள்'), ('turkish', 'evlerden'), ('yiddish', 'קינדער')) v(c, w);
--> (c text, to_tsvector tsvector)
--> arabic | 'مدارس':1
--> armenian | 'գրքերը':1
--> basque | 'etxe':1
--> catalan | 'cant':1
--> danish | 'bil':1
--> dutch | 'lopend':1
--> finnish | 'talo':1
--> french | 'cheval':1
--> german | 'haus':1
--> greek | 'ανθρωπ':1
--> hindi | 'लड़क':1
--> hungarian | 'ház':1
--> indonesian | 'baca':1
--> irish | 'fear':1
--> italian | 'parl':1
--> lithuanian | 'nam':1
--> nepali | 'घर':1
--> norwegian | 'bil':1
--> portuguese | 'fal':1
--> romanian | 'cas':1
--> russian | 'книг':1
--> serbian | 'kuć':1
--> spanish | 'habl':1
--> swedish | 'bil':1
--> tamil | 'வீடு':1
--> turkish | 'ev':1
--> yiddish | 'קינד':1

-- Extensions.
CREATE EXTENSION hstore;
CREATE EXTENSION ltree;
CREATE EXTENSION intarray;
CREATE EXTENSION fuzzystrmatch;
CREATE EXTENSION pgcrypto;
CREATE EXTENSION citext;
CREATE EXTENSION cube;
CREATE EXTENSION pg_trgm;
SELECT ('a=>b'::hstore)[1];
--> (hstore text)
--> NULL
SELECT populate_record(NULL::bits, NULL::hstore), populate_record(ROW('1')::bits, NULL::hstore);
--> (populate_record bits, populate_record bits)
--> NULL | (1)
SELECT nlevel((repeat('a.', 65535) || 'a')::ltree);
--> ERROR | 54000 | number of ltree labels (65536) exceeds the maximum allowed (65535)
SELECT metaphone(w, 10) FROM unnest(ARRAY['ahead', 'back', 'kick', 'vivid', 'away', 'yes', 'why', 'knight', 'ghost']) w;
--> (metaphone text)
--> AHT
--> BK
--> KK
--> FFT
--> AW
--> YS
--> H
--> NFT
--> FST
SELECT metaphone(repeat('a', 300), 4);
--> ERROR | 22023 | argument exceeds the maximum length of 255 bytes
SELECT metaphone('a', 300);
--> ERROR | 22023 | output exceeds the maximum length of 255 bytes
SELECT dearmor(E'-----BEGIN PGP MESSAGE-----\n\n!!!!\n=AAAA\n-----END PGP MESSAGE-----\n');
--> ERROR | 39000 | Corrupt ascii-armor
SELECT pgp_sym_encrypt('a', 'k', 's2k-count=many');
--> ERROR | 39000 | Illegal argument to function
SELECT pgp_sym_decrypt(pgp_sym_encrypt('a', 'k', 'cipher-algo=bf'), 'k'), pgp_sym_decrypt(pgp_sym_encrypt('a', 'k', 'cipher-algo=3des, sess-key=1'), 'k');
--> (pgp_sym_decrypt text, pgp_sym_decrypt text)
--> a | a
SELECT citext_smaller('a', 'B'), citext_larger('a', 'B'), regexp_match('aB'::citext, 'b'::citext), regexp_split_to_array('aBc'::citext, 'b'::citext), strpos('aB'::citext, 'b'::citext), translate('aB'::citext, 'b'::citext, 'x'), split_part('aBc'::citext, 'b'::citext, 2), replace('aB'::citext, 'b'::citext, 'x'), regexp_replace('aB'::citext, 'b'::citext, 'x', 'c');
--> (citext_smaller citext, citext_larger citext, regexp_match _text, regexp_split_to_array _text, strpos int4, translate text, split_part text, replace text, regexp_replace text)
--> a | B | {B} | {a,c} | 2 | ax | c | ax | aB

-- Indexes of terms over what they seldom get.
CREATE TABLE marks (id int, f float8[], r real[], j jsonb, h hstore, p point, s text);
INSERT INTO marks SELECT g, ARRAY[g / 4.0, CASE g % 500 WHEN 0 THEN '-0' WHEN 1 THEN 'NaN' ELSE 1 END::float8], ARRAY[g / 10.0], (repeat('{"a": [', 30) || g || repeat(']}', 30))::jsonb, hstore(ARRAY['k' || g % 700, 'n'], ARRAY[g::text, CASE WHEN g % 900 > 0 THEN 'x' END]), point(g % 100, g / 100), 'w' || g || 'xyz' FROM generate_series(1, 5000) g;
--> ERROR | 22P02 | invalid input syntax for type integer: "NaN"
--> position: 86
CREATE INDEX ON marks USING gin (f);
CREATE INDEX ON marks USING gin (r);
CREATE INDEX ON marks USING gin (j jsonb_path_ops);
CREATE INDEX ON marks USING gin (h);
CREATE INDEX ON marks USING gist (p);
CREATE INDEX ON marks USING gin (s gin_trgm_ops);
VACUUM ANALYZE marks;
SELECT count(*) FROM marks WHERE f @> '{0}';
--> (count int8)
--> 0
SELECT count(*) FROM marks WHERE f && '{NaN,2.25}';
--> (count int8)
--> 0
SELECT id FROM marks WHERE r @> '{0.7}';
--> (id int4)
SELECT id FROM marks WHERE j @> (repeat('{"a": [', 30) || 77 || repeat(']}', 30))::jsonb;
--> (id int4)
SELECT count(*) FROM marks WHERE j @@ 'exists($.a[*].a)';
--> (count int8)
--> 0
SELECT id FROM marks WHERE h @> 'k7=>707';
--> (id int4)
SELECT count(*) FROM marks WHERE h @> 'n=>NULL';
--> (count int8)
--> 0
SELECT count(*) FROM marks WHERE h @> '';
--> (count int8)
--> 0
SELECT count(*) FROM marks WHERE h ? 'k9';
--> (count int8)
--> 0
SELECT count(*) FROM marks WHERE h ?| '{k9,k10,NULL}';
--> (count int8)
--> 0
SELECT count(*) FROM marks WHERE h ?& '{k9,n,NULL}';
--> (count int8)
--> 0
SELECT id FROM marks WHERE p ~= '(3.0000001,4)';
--> (id int4)
SELECT count(*) FROM marks WHERE p <@ box '(3,4),(5,9)';
--> (count int8)
--> 0
SELECT count(*) FROM marks WHERE p <@ circle '<(10,10),2>';
--> (count int8)
--> 0
SELECT id FROM marks WHERE s ~ '^\x77123xyz';
--> (id int4)
SELECT id FROM marks WHERE s ~ '\u0077124\170yz';
--> (id int4)

-- The client's address is an inet in the functions behind pg_stat_activity.
SELECT client_addr = inet_client_addr() FROM pg_stat_get_activity(pg_backend_pid());
--> (?column? bool)
--> t
SELECT pg_stat_get_backend_client_addr(id) = inet_client_addr() FROM pg_stat_get_backend_idset() id WHERE pg_stat_get_backend_pid(id) = pg_backend_pid();
--> (?column? bool)
--> t
