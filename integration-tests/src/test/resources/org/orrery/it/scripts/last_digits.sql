-- Floating-point results that depend on how each step is rounded, and what goes beyond a type's limits.
select date_part('second', time '12:34:56.789123'), date_part('milliseconds', interval '-56.789123 s');
--> (date_part float8, date_part float8)
--> 56.789123000000004 | -56789.123
select sum(hashtext(date_part('second', t)::text)), sum(hashtext(date_part('milliseconds', t)::text)),
    sum(hashtext(date_part('epoch', t)::text)), sum(hashtext(date_part('epoch', x * interval '1 mon')::text))
  from generate_series(1, 300) i, lateral (values (i * 7919 / 10007::float8)) v(x), to_timestamp(x * 1000) t;
--> (sum int8, sum int8, sum int8, sum int8)
--> 5335120999 | 1641166382 | -9788052199 | 10061395620
select extract(julian from timestamp '2000-01-01');
--> (extract numeric)
--> 2451545.0000000000000000000000000000
select atan2(1, 45), tanh(0.5), cosh(1), asinh(0), acosh(1), atanh(1), cbrt(27), cotd('-0'), sind(30), acosd(0.5);
--> (atan2 float8, tanh float8, cosh float8, asinh float8, acosh float8, atanh float8, cbrt float8, cotd float8, sind float8, acosd float8)
--> 0.022218565326719057 | 0.46211715726000974 | 1.5430806348152437 | 0 | 0 | Infinity | 3.0000000000000004 | -Infinity | 0.5 | 60
select acosh(0.5);
--> ERROR | 22003 | input is out of range
select variance(x) from (values (1::float8), (1e308)) v(x);
--> ERROR | 22003 | value out of range: overflow
select stddev(x) from (values (1::float8), ('infinity')) v(x);
--> (stddev float8)
--> NaN
select '1/0'::pg_lsn - 2.5, '1/0'::pg_lsn + 2.5;
--> (?column? pg_lsn, ?column? pg_lsn)
--> 0/FFFFFFFE | 1/3
select (-1)::int8::oid;
--> ERROR | 22003 | OID out of range
select '[2000)01-01,infinity]'::daterange;
--> ERROR | 22P02 | malformed range literal: "[2000)01-01,infinity]"
--> position: 8
--> detail: Missing comma after lower bound.
select '1:2:3.1234567'::time(7), interval(9) '1s', localtime(8) is null, current_timestamp(7) is null;
--> WARNING | 22023 | TIME(7) precision reduced to maximum allowed, 6
--> WARNING | 22023 | INTERVAL(9) precision reduced to maximum allowed, 6
--> WARNING | 22023 | TIME(8) precision reduced to maximum allowed, 6
--> WARNING | 22023 | TIMESTAMP(7) WITH TIME ZONE precision reduced to maximum allowed, 6
--> (time time, interval interval, ?column? bool, ?column? bool)
--> 01:02:03.123457 | 00:00:01 | f | f
select 1 as a_name_that_is_longer_than_the_sixty_three_bytes_that_a_name_may_have;
--> NOTICE | 42622 | identifier "a_name_that_is_longer_than_the_sixty_three_bytes_that_a_name_may_have" will be truncated to "a_name_that_is_longer_than_the_sixty_three_bytes_that_a_name_ma"
--> (a_name_that_is_longer_than_the_sixty_three_bytes_that_a_name_ma int4)
--> 1
select array_out(array[1]), range_out(int4range(1, 2)), cash_out(1::money), poly_in('(1,1)'), regtypein('int'),
  record_out(row(1, 'a b')), oidvectorsend('1');
--> (array_out cstring, range_out cstring, cash_out cstring, poly_in polygon, regtypein regtype, record_out cstring, oidvectorsend bytea)
--> {1} | [1,2) | $1.00 | ((1,1)) | integer | (1,"a b") | \x00000001000000000000001a00000001000000000000000400000001

-- A setting is read after the same row has set it.
select i, set_config('my.row', i::text, false), current_setting('my.row') from generate_series(1, 3) i order by i;
--> ERROR | 42704 | unrecognized configuration parameter "my.row"
