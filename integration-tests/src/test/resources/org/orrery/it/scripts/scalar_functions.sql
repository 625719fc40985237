-- Functions of numbers, texts and times that have no script of their own.
select x, sind(x), cosd(x), tand(x), cotd(x) from (values (0::float8),(30),(45),(60),(90),(120),(135),(180),(210),(270),(300),(360),(-30),(-45),(12.5),(77.7),(1e6)) v(x);
--> (x float8, sind float8, cosd float8, tand float8, cotd float8)
--> 0 | 0 | 1 | 0 | Infinity
--> 30 | 0.5 | 0.8660254037844387 | 0.5773502691896257 | 1.7320508075688774
--> 45 | 0.7071067811865475 | 0.7071067811865475 | 1 | 1
--> 60 | 0.8660254037844387 | 0.5 | 1.7320508075688774 | 0.5773502691896257
--> 90 | 1 | 0 | Infinity | 0
--> 120 | 0.8660254037844387 | -0.5 | -1.7320508075688774 | -0.5773502691896257
--> 135 | 0.7071067811865475 | -0.7071067811865475 | -1 | -1
--> 180 | 0 | -1 | 0 | -Infinity
--> 210 | -0.5 | -0.8660254037844387 | 0.5773502691896257 | 1.7320508075688774
--> 270 | -1 | 0 | -Infinity | 0
--> 300 | -0.8660254037844387 | 0.5 | -1.7320508075688774 | -0.5773502691896257
--> 360 | 0 | 1 | 0 | Infinity
--> -30 | -0.5 | 0.8660254037844387 | -0.5773502691896257 | -1.7320508075688774
--> -45 | -0.7071067811865475 | 0.7071067811865475 | -1 | -1
--> 12.5 | 0.2164396139381029 | 0.9762960071199334 | 0.22169466264293994 | 4.510708503662056
--> 77.7 | 0.9770455744352636 | 0.21303038627497653 | 4.586414133306351 | 0.21803526043102847
--> 1000000 | -0.984807753012208 | 0.17364817766693036 | -5.671281819617709 | -0.176326980708465
select x, asind(x), acosd(x), atand(x), asinh(x), atanh(x) from (values (0::float8),(0.5),(1),(-0.5),(-1),(0.3),(0.77),(-0.9)) v(x);
--> (x float8, asind float8, acosd float8, atand float8, asinh float8, atanh float8)
--> 0 | 0 | 90 | 0 | 0 | 0
--> 0.5 | 30 | 60 | 26.565051177077986 | 0.48121182505960347 | 0.5493061443340548
--> 1 | 90 | 0 | 45 | 0.881373587019543 | Infinity
--> -0.5 | -30 | 120 | -26.565051177077986 | -0.48121182505960347 | -0.5493061443340548
--> -1 | -90 | 180 | -45 | -0.881373587019543 | -Infinity
--> 0.3 | 17.45760312372209 | 72.5423968762779 | 16.69924423399362 | 0.29567304756342244 | 0.30951960420311175
--> 0.77 | 50.353888853026284 | 39.646111146973716 | 37.596271147211986 | 0.709070440986388 | 1.0203277583223398
--> -0.9 | -64.15806723683288 | 154.1580672368329 | -41.98721249581666 | -0.8088669356527824 | -1.4722194895832204
select atan2d(1,1), atan2d(-1,0), acosh(1), acosh(2.5), asinh(100), asinh(1e-9);
--> (atan2d float8, atan2d float8, acosh float8, acosh float8, asinh float8, asinh float8)
--> 45 | -90 | 0 | 1.566799236972411 | 5.298342365610589 | 1e-09
select sind('infinity'); select asind(2); select acosh(0.5); select atanh(1.1);
--> ERROR | 22003 | input is out of range
select sha224('a'), sha384('a'), sha512('a');
--> (sha224 bytea, sha384 bytea, sha512 bytea)
--> \xabd37534c7d9a2efb9465de931cd7055ffdb8879563ae98078d6d6d5 | \x54a59b9f22b0b80880d8427e548b7c23abd873486e1f035dce9cd697e85175033caa88e6d57bc35efae0b5afd3145f31 | \x1f40fc92da241694750979ee6cf582f2d5d7d28e18335de05abc54d0560e0f5302860c652bf08d560252aa5e74210546f369fbbbce8c12cfc7957b2652fe9a75
select normalize(U&'\0061\0308bc', NFC) = U&'\00E4bc', U&'\0061\0308' is normalized, 'a' is nfd normalized, normalize('x','zz');
--> ERROR | 42601 | syntax error at or near "'zz'"
--> position: 123
select unistr('d\0061t\+000061 \u0041 \U0001F600 \\ x'), unistr('\d83d\de00');
--> (unistr text, unistr text)
--> data A 😀 \ x | 😀
select unistr('\zz'); select unistr('\d83d'); select unistr('\0000'); select to_ascii('abc');
--> ERROR | 42601 | invalid Unicode escape
--> hint: Unicode escapes must be \XXXX, \+XXXXXX, \uXXXX, or \UXXXXXXXX.
select '1/0'::pg_lsn - '0/10'::pg_lsn, '1/0'::pg_lsn + 16, '1/0'::pg_lsn - 16, '1/0'::pg_lsn > '0/FF', pg_lsn(100), 16 + '0/1'::pg_lsn;
--> (?column? numeric, ?column? pg_lsn, ?column? pg_lsn, ?column? bool, pg_lsn pg_lsn, ?column? pg_lsn)
--> 4294967280 | 1/10 | 0/FFFFFFF0 | t | 0/64 | 0/11
select '0/1'::pg_lsn - 16; select '0/1'::pg_lsn + 'NaN'::numeric;
--> ERROR | 22023 | pg_lsn out of range
select '(1,2)'::tid < '(1,3)'::tid, '5'::xid8 < '6'::xid8, xid('4294967300'::xid8);
--> (?column? bool, ?column? bool, xid xid)
--> t | t | 4
select width_bucket(5, array[1,3,5,7]), width_bucket(0.5, array[1,3]), width_bucket('c'::text, array['a','b','d']), width_bucket(now()::date, array['2000-01-01','2100-01-01']::date[]);
--> (width_bucket int4, width_bucket int4, width_bucket int4, width_bucket int4)
--> 3 | 0 | 2 | 1
select array_fill(7, array[3], array[2]), array_fill(null::int, array[2,2], array[0,5]); select array_fill(1, array[2], array[1,2]);
--> ERROR | 2202E | wrong number of array subscripts
--> detail: Low bound array has different size than dimensions array.
select extract(hour from '10:20:30.5+03:30'::timetz), extract(epoch from '10:20:30.5+03:30'::timetz), date_part('timezone_minute', '10:20:30.5-03:30'::timetz), extract(second from '10:20:30.5+03'::timetz), extract(day from '10:20+03'::timetz);
--> ERROR | 0A000 | unit "day" not supported for type time with time zone
select text_larger('a','b'), date_smaller('2020-01-01','2021-01-01'), int4larger(1,2), timestamptz('2020-01-01'::date, '10:00'::time), '10:00+02'::timetz + '2020-01-01'::date, interval '1 h' + '10:00+02'::timetz;
--> (text_larger text, date_smaller date, int4larger int4, timestamptz timestamptz, ?column? timestamptz, ?column? timetz)
--> b | 2020-01-01 | 2 | 2020-01-01 10:00:00+00 | 2020-01-01 08:00:00+00 | 11:00:00+02
select length('\xc3a4'::bytea, 'UTF8'), 'x'::text::regclass;
--> ERROR | 42P01 | relation "x" does not exist

-- Bytes as text: spaces stand between bytes only.
SELECT decode(E' ab cd\nef\t01\r', 'hex'), decode('', 'hex'), decode(E'aGVs\n bG8=', 'base64');
--> (decode bytea, decode bytea, decode bytea)
--> \xabcdef01 | \x | \x68656c6c6f
SELECT decode('a b', 'hex');
--> ERROR | 22023 | invalid hexadecimal digit: " "
SELECT decode('abc', 'hex');
--> ERROR | 22023 | invalid hexadecimal data: odd number of digits
SELECT decode('ag', 'hex');
--> ERROR | 22023 | invalid hexadecimal digit: "g"
SELECT encode('\x00017f80ff5c41', 'escape'), encode('\xdeadbeef', 'hex');
--> (encode text, encode text)
--> \000\x01\x7f\200\377\\A | deadbeef
SELECT n, length(encode(repeat('a', n)::bytea, 'base64')) FROM unnest('{0,56,57,58,114}'::int[]) n;
--> (n int4, length int4)
--> 0 | 0
--> 56 | 76
--> 57 | 77
--> 58 | 81
--> 114 | 154
SELECT extract(useconds FROM '12:00:01+01'::timetz), date_part('epoch', '00:00:00.000001-01:30'::timetz);
--> (extract numeric, date_part float8)
--> 1000000 | 5400.000001
SELECT '1.0000000596046447753906251'::jsonb::float4, to_char(1e308::float8, '9V99');
--> (float4 float4, to_char text)
--> 1.0000001 | « ###»
