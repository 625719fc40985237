-- Operators and functions of numbers at zero, at the ends of their types, and at what is no number.

-- The text of an expression's value, or its error. The arguments are put in as by format().
create function outcome(expression text, variadic arguments text[]) returns text language plpgsql as $$
declare
  result text;
begin
  execute format('select (' || expression || ')::text', variadic arguments) into result;
  return result;
exception when others then
  return sqlstate || ' ' || sqlerrm;
end $$;

-- Integers.
select x, y,
  outcome('%L::int + %L::int', x, y) as plus,
  outcome('%L::int * %L::int', x, y) as times,
  outcome('%L::int / %L::int', x, y) as quotient,
  outcome('%L::int %% %L::int', x, y) as rest,
  outcome('%L::int << %L::int', x, y) as shifted
from unnest(array['-2147483648', '-7', '0', '2147483647']) with ordinality a (x, i),
  unnest(array['-1', '0', '2', '33', '-2147483648']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, plus text, times text, quotient text, rest text, shifted text)
--> -2147483648 | -1 | 22003 integer out of range | 22003 integer out of range | 22003 integer out of range | 0 | 0
--> -2147483648 | 0 | -2147483648 | 0 | 22012 division by zero | 22012 division by zero | -2147483648
--> -2147483648 | 2 | -2147483646 | 22003 integer out of range | -1073741824 | 0 | 0
--> -2147483648 | 33 | -2147483615 | 22003 integer out of range | -65075262 | -2 | 0
--> -2147483648 | -2147483648 | 22003 integer out of range | 22003 integer out of range | 1 | 0 | -2147483648
--> -7 | -1 | -8 | 7 | 7 | 0 | -2147483648
--> -7 | 0 | -7 | 0 | 22012 division by zero | 22012 division by zero | -7
--> -7 | 2 | -5 | -14 | -3 | -1 | -28
--> -7 | 33 | 26 | -231 | 0 | -7 | -14
--> -7 | -2147483648 | 22003 integer out of range | 22003 integer out of range | 0 | -7 | -7
--> 0 | -1 | -1 | 0 | 0 | 0 | 0
--> 0 | 0 | 0 | 0 | 22012 division by zero | 22012 division by zero | 0
--> 0 | 2 | 2 | 0 | 0 | 0 | 0
--> 0 | 33 | 33 | 0 | 0 | 0 | 0
--> 0 | -2147483648 | -2147483648 | 0 | 0 | 0 | 0
--> 2147483647 | -1 | 2147483646 | -2147483647 | -2147483647 | 0 | -2147483648
--> 2147483647 | 0 | 2147483647 | 0 | 22012 division by zero | 22012 division by zero | 2147483647
--> 2147483647 | 2 | 22003 integer out of range | 22003 integer out of range | 1073741823 | 1 | -4
--> 2147483647 | 33 | 22003 integer out of range | 22003 integer out of range | 65075262 | 1 | -2
--> 2147483647 | -2147483648 | -1 | 22003 integer out of range | 0 | 2147483647 | 2147483647

select x, y,
  outcome('%L::int8 - %L::int8', x, y) as minus,
  outcome('%L::int8 / %L::int8', x, y) as quotient,
  outcome('gcd(%L::int8, %L::int8)', x, y) as gcd,
  outcome('lcm(%L::int8, %L::int8)', x, y) as lcm
from unnest(array['-9223372036854775808', '-7', '0', '4611686018427387904']) with ordinality a (x, i),
  unnest(array['-1', '0', '2', '6', '-9223372036854775808']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, minus text, quotient text, gcd text, lcm text)
--> -9223372036854775808 | -1 | -9223372036854775807 | 22003 bigint out of range | 1 | 22003 bigint out of range
--> -9223372036854775808 | 0 | -9223372036854775808 | 22012 division by zero | 22003 bigint out of range | 0
--> -9223372036854775808 | 2 | 22003 bigint out of range | -4611686018427387904 | 2 | 22003 bigint out of range
--> -9223372036854775808 | 6 | 22003 bigint out of range | -1537228672809129301 | 2 | 22003 bigint out of range
--> -9223372036854775808 | -9223372036854775808 | 0 | 1 | 22003 bigint out of range | 22003 bigint out of range
--> -7 | -1 | -6 | 7 | 1 | 7
--> -7 | 0 | -7 | 22012 division by zero | 7 | 0
--> -7 | 2 | -9 | -3 | 1 | 14
--> -7 | 6 | -13 | -1 | 1 | 42
--> -7 | -9223372036854775808 | 9223372036854775801 | 0 | 1 | 22003 bigint out of range
--> 0 | -1 | 1 | 0 | 1 | 0
--> 0 | 0 | 0 | 22012 division by zero | 0 | 0
--> 0 | 2 | -2 | 0 | 2 | 0
--> 0 | 6 | -6 | 0 | 6 | 0
--> 0 | -9223372036854775808 | 22003 bigint out of range | 0 | 22003 bigint out of range | 0
--> 4611686018427387904 | -1 | 4611686018427387905 | -4611686018427387904 | 1 | 4611686018427387904
--> 4611686018427387904 | 0 | 4611686018427387904 | 22012 division by zero | 4611686018427387904 | 0
--> 4611686018427387904 | 2 | 4611686018427387902 | 2305843009213693952 | 2 | 4611686018427387904
--> 4611686018427387904 | 6 | 4611686018427387898 | 768614336404564650 | 2 | 22003 bigint out of range
--> 4611686018427387904 | -9223372036854775808 | 22003 bigint out of range | 0 | 4611686018427387904 | 22003 bigint out of range

-- Floats.
select x, y,
  outcome('%L::float8 * %L::float8', x, y) as times,
  outcome('%L::float8 / %L::float8', x, y) as quotient,
  outcome('%L::float8 ^ %L::float8', x, y) as power,
  outcome('%L::float8 < %L::float8', x, y) as is_less
from unnest(array['-Infinity', '-2', '-0', '1e-200', '0.5', '1', '1e200', 'Infinity', 'NaN']) with ordinality a (x, i),
  unnest(array['-Infinity', '-3', '0', '1e-200', '0.5', '2', '1e200', 'NaN']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, times text, quotient text, power text, is_less text)
--> -Infinity | -Infinity | Infinity | NaN | 0 | false
--> -Infinity | -3 | Infinity | Infinity | -0 | true
--> -Infinity | 0 | NaN | 22012 division by zero | 1 | true
--> -Infinity | 1e-200 | -Infinity | -Infinity | 2201F a negative number raised to a non-integer power yields a complex result | true
--> -Infinity | 0.5 | -Infinity | -Infinity | 2201F a negative number raised to a non-integer power yields a complex result | true
--> -Infinity | 2 | -Infinity | -Infinity | Infinity | true
--> -Infinity | 1e200 | -Infinity | -Infinity | Infinity | true
--> -Infinity | NaN | NaN | NaN | NaN | true
--> -2 | -Infinity | Infinity | 0 | 0 | false
--> -2 | -3 | 6 | 0.6666666666666666 | -0.125 | false
--> -2 | 0 | -0 | 22012 division by zero | 1 | true
--> -2 | 1e-200 | -2e-200 | -2e+200 | 2201F a negative number raised to a non-integer power yields a complex result | true
--> -2 | 0.5 | -1 | -4 | 2201F a negative number raised to a non-integer power yields a complex result | true
--> -2 | 2 | -4 | -1 | 4 | true
--> -2 | 1e200 | -2e+200 | -2e-200 | 22003 value out of range: overflow | true
--> -2 | NaN | NaN | NaN | NaN | true
--> -0 | -Infinity | NaN | 0 | 2201F zero raised to a negative power is undefined | false
--> -0 | -3 | 0 | 0 | 2201F zero raised to a negative power is undefined | false
--> -0 | 0 | -0 | 22012 division by zero | 1 | false
--> -0 | 1e-200 | -0 | -0 | 0 | true
--> -0 | 0.5 | -0 | -0 | 0 | true
--> -0 | 2 | -0 | -0 | 0 | true
--> -0 | 1e200 | -0 | -0 | 0 | true
--> -0 | NaN | NaN | NaN | NaN | true
--> 1e-200 | -Infinity | -Infinity | -0 | Infinity | false
--> 1e-200 | -3 | -3e-200 | -3.3333333333333335e-201 | 22003 value out of range: overflow | false
--> 1e-200 | 0 | 0 | 22012 division by zero | 1 | false
--> 1e-200 | 1e-200 | 22003 value out of range: underflow | 1 | 1 | false
--> 1e-200 | 0.5 | 5e-201 | 2e-200 | 1e-100 | true
--> 1e-200 | 2 | 2e-200 | 5e-201 | 22003 value out of range: underflow | true
--> 1e-200 | 1e200 | 1 | 22003 value out of range: underflow | 22003 value out of range: underflow | true
--> 1e-200 | NaN | NaN | NaN | NaN | true
--> 0.5 | -Infinity | -Infinity | -0 | Infinity | false
--> 0.5 | -3 | -1.5 | -0.16666666666666666 | 8 | false
--> 0.5 | 0 | 0 | 22012 division by zero | 1 | false
--> 0.5 | 1e-200 | 5e-201 | 5e+199 | 1 | false
--> 0.5 | 0.5 | 0.25 | 1 | 0.7071067811865476 | false
--> 0.5 | 2 | 1 | 0.25 | 0.25 | true
--> 0.5 | 1e200 | 5e+199 | 5e-201 | 22003 value out of range: underflow | true
--> 0.5 | NaN | NaN | NaN | NaN | true
--> 1 | -Infinity | -Infinity | -0 | 1 | false
--> 1 | -3 | -3 | -0.3333333333333333 | 1 | false
--> 1 | 0 | 0 | 22012 division by zero | 1 | false
--> 1 | 1e-200 | 1e-200 | 1e+200 | 1 | false
--> 1 | 0.5 | 0.5 | 2 | 1 | false
--> 1 | 2 | 2 | 0.5 | 1 | true
--> 1 | 1e200 | 1e+200 | 1e-200 | 1 | true
--> 1 | NaN | NaN | NaN | 1 | true
--> 1e200 | -Infinity | -Infinity | -0 | 0 | false
--> 1e200 | -3 | -3e+200 | -3.3333333333333334e+199 | 22003 value out of range: underflow | false
--> 1e200 | 0 | 0 | 22012 division by zero | 1 | false
--> 1e200 | 1e-200 | 1 | 22003 value out of range: overflow | 1 | false
--> 1e200 | 0.5 | 5e+199 | 2e+200 | 1e+100 | false
--> 1e200 | 2 | 2e+200 | 5e+199 | 22003 value out of range: overflow | false
--> 1e200 | 1e200 | 22003 value out of range: overflow | 1 | 22003 value out of range: overflow | false
--> 1e200 | NaN | NaN | NaN | NaN | true
--> Infinity | -Infinity | -Infinity | NaN | 0 | false
--> Infinity | -3 | -Infinity | -Infinity | 0 | false
--> Infinity | 0 | NaN | 22012 division by zero | 1 | false
--> Infinity | 1e-200 | Infinity | Infinity | Infinity | false
--> Infinity | 0.5 | Infinity | Infinity | Infinity | false
--> Infinity | 2 | Infinity | Infinity | Infinity | false
--> Infinity | 1e200 | Infinity | Infinity | Infinity | false
--> Infinity | NaN | NaN | NaN | NaN | true
--> NaN | -Infinity | NaN | NaN | NaN | false
--> NaN | -3 | NaN | NaN | NaN | false
--> NaN | 0 | NaN | NaN | 1 | false
--> NaN | 1e-200 | NaN | NaN | NaN | false
--> NaN | 0.5 | NaN | NaN | NaN | false
--> NaN | 2 | NaN | NaN | NaN | false
--> NaN | 1e200 | NaN | NaN | NaN | false
--> NaN | NaN | NaN | NaN | NaN | false

-- Exact numbers, with the digits that results keep.
select x, y,
  outcome('%L::numeric / %L::numeric', x, y) as quotient,
  outcome('%L::numeric %% %L::numeric', x, y) as rest,
  outcome('div(%L::numeric, %L::numeric)', x, y) as whole,
  outcome('%L::numeric ^ %L::numeric', x, y) as power,
  outcome('log(%L::numeric, %L::numeric)', x, y) as logarithm
from unnest(array['-Infinity', '-7.50', '0', '0.001', '1', '10.0', '123456789.123', 'Infinity', 'NaN']) with ordinality a (x, i),
  unnest(array['-3', '0', '0.30', '2', '7.000', 'Infinity']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, quotient text, rest text, whole text, power text, logarithm text)
--> -Infinity | -3 | Infinity | NaN | Infinity | 0 | 2201E cannot take logarithm of a negative number
--> -Infinity | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1 | 2201E cannot take logarithm of a negative number
--> -Infinity | 0.30 | -Infinity | NaN | -Infinity | 2201F a negative number raised to a non-integer power yields a complex result | 2201E cannot take logarithm of a negative number
--> -Infinity | 2 | -Infinity | NaN | -Infinity | Infinity | 2201E cannot take logarithm of a negative number
--> -Infinity | 7.000 | -Infinity | NaN | -Infinity | -Infinity | 2201E cannot take logarithm of a negative number
--> -Infinity | Infinity | NaN | NaN | NaN | Infinity | 2201E cannot take logarithm of a negative number
--> -7.50 | -3 | 2.5000000000000000 | -1.50 | 2 | -0.0023703703703704 | 2201E cannot take logarithm of a negative number
--> -7.50 | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1.0000000000000000 | 2201E cannot take logarithm of a negative number
--> -7.50 | 0.30 | -25.0000000000000000 | 0.00 | -25 | 2201F a negative number raised to a non-integer power yields a complex result | 2201E cannot take logarithm of a negative number
--> -7.50 | 2 | -3.7500000000000000 | -1.50 | -3 | 56.2500000000000000 | 2201E cannot take logarithm of a negative number
--> -7.50 | 7.000 | -1.07142857142857142857 | -0.500 | -1 | -1334838.8671875000000000 | 2201E cannot take logarithm of a negative number
--> -7.50 | Infinity | 0 | -7.50 | 0 | Infinity | 2201E cannot take logarithm of a negative number
--> 0 | -3 | 0.00000000000000000000 | 0 | 0 | 2201F zero raised to a negative power is undefined | 2201E cannot take logarithm of zero
--> 0 | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1.0000000000000000 | 2201E cannot take logarithm of zero
--> 0 | 0.30 | 0.0000000000000000 | 0.00 | 0 | 0.0000000000000000 | 2201E cannot take logarithm of zero
--> 0 | 2 | 0.00000000000000000000 | 0 | 0 | 0.0000000000000000 | 2201E cannot take logarithm of zero
--> 0 | 7.000 | 0.00000000000000000000 | 0.000 | 0 | 0.0000000000000000 | 2201E cannot take logarithm of zero
--> 0 | Infinity | 0 | 0 | 0 | 0 | 2201E cannot take logarithm of zero
--> 0.001 | -3 | -0.00033333333333333333 | 0.001 | 0 | 1000000000.0000000000000000 | 2201E cannot take logarithm of a negative number
--> 0.001 | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1.0000000000000000 | 2201E cannot take logarithm of zero
--> 0.001 | 0.30 | 0.00333333333333333333 | 0.001 | 0 | 0.1258925411794167 | 0.1742929150934459
--> 0.001 | 2 | 0.00050000000000000000 | 0.001 | 0 | 0.0000010000000000 | -0.1003433318879937
--> 0.001 | 7.000 | 0.00014285714285714286 | 0.001 | 0 | 0.0000000000000000 | -0.2816993466714189
--> 0.001 | Infinity | 0 | 0.001 | 0 | 0 | Infinity
--> 1 | -3 | -0.33333333333333333333 | 1 | 0 | 1.0000000000000000 | 2201E cannot take logarithm of a negative number
--> 1 | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1.0000000000000000 | 2201E cannot take logarithm of zero
--> 1 | 0.30 | 3.3333333333333333 | 0.10 | 3 | 1.0000000000000000 | 22012 division by zero
--> 1 | 2 | 0.50000000000000000000 | 1 | 0 | 1.0000000000000000 | 22012 division by zero
--> 1 | 7.000 | 0.14285714285714285714 | 1.000 | 0 | 1.0000000000000000 | 22012 division by zero
--> 1 | Infinity | 0 | 1 | 0 | 1 | Infinity
--> 10.0 | -3 | -3.3333333333333333 | 1.0 | -3 | 0.0010000000000000 | 2201E cannot take logarithm of a negative number
--> 10.0 | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1.0000000000000000 | 2201E cannot take logarithm of zero
--> 10.0 | 0.30 | 33.3333333333333333 | 0.10 | 33 | 1.9952623149688796 | -0.5228787452803376
--> 10.0 | 2 | 5.0000000000000000 | 0.0 | 5 | 100.0000000000000000 | 0.3010299956639812
--> 10.0 | 7.000 | 1.4285714285714286 | 3.000 | 1 | 10000000.0000000000000000 | 0.8450980400142568
--> 10.0 | Infinity | 0 | 10.0 | 0 | Infinity | Infinity
--> 123456789.123 | -3 | -41152263.041000000000 | 0.123 | -41152263 | 0.0000000000000000 | 2201E cannot take logarithm of a negative number
--> 123456789.123 | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1.0000000000000000 | 2201E cannot take logarithm of zero
--> 123456789.123 | 0.30 | 411522630.41000000 | 0.123 | 411522630 | 267.58051993622588 | -0.06462062379266590
--> 123456789.123 | 2 | 61728394.561500000000 | 1.123 | 61728394 | 15241578780560891.1091290000000000 | 0.03720316856574564
--> 123456789.123 | 7.000 | 17636684.160428571429 | 1.123 | 17636684 | 437124192669433457698613218698733616978914362648093996099.7798492500842463 | 0.10444249838918476
--> 123456789.123 | Infinity | 0 | 123456789.123 | 0 | Infinity | Infinity
--> Infinity | -3 | -Infinity | NaN | -Infinity | 0 | 2201E cannot take logarithm of a negative number
--> Infinity | 0 | 22012 division by zero | 22012 division by zero | 22012 division by zero | 1 | 2201E cannot take logarithm of zero
--> Infinity | 0.30 | Infinity | NaN | Infinity | Infinity | 0
--> Infinity | 2 | Infinity | NaN | Infinity | Infinity | 0
--> Infinity | 7.000 | Infinity | NaN | Infinity | Infinity | 0
--> Infinity | Infinity | NaN | NaN | NaN | Infinity | NaN
--> NaN | -3 | NaN | NaN | NaN | NaN | NaN
--> NaN | 0 | NaN | NaN | NaN | 1 | NaN
--> NaN | 0.30 | NaN | NaN | NaN | NaN | NaN
--> NaN | 2 | NaN | NaN | NaN | NaN | NaN
--> NaN | 7.000 | NaN | NaN | NaN | NaN | NaN
--> NaN | Infinity | NaN | NaN | NaN | NaN | NaN

select x,
  outcome('sqrt(%L::numeric)', x) as root,
  outcome('ln(%L::numeric)', x) as ln,
  outcome('exp(%L::numeric)', x) as exp,
  outcome('log(%L::numeric)', x) as log,
  outcome('ceil(%L::numeric)', x) as ceiling,
  outcome('min_scale(%L::numeric)', x) as least_scale
from unnest(array[
  '-Infinity', '-1', '-0.5', '0', '0.000001', '0.99999999', '1', '2.000', '100', '12345678901234567890', 'Infinity',
  'NaN']) x;
--> (x text, root text, ln text, exp text, log text, ceiling text, least_scale text)
--> -Infinity | 2201F cannot take square root of a negative number | 2201E cannot take logarithm of a negative number | 0 | 2201E cannot take logarithm of a negative number | -Infinity | NULL
--> -1 | 2201F cannot take square root of a negative number | 2201E cannot take logarithm of a negative number | 0.3678794411714423 | 2201E cannot take logarithm of a negative number | -1 | 0
--> -0.5 | 2201F cannot take square root of a negative number | 2201E cannot take logarithm of a negative number | 0.6065306597126334 | 2201E cannot take logarithm of a negative number | 0 | 1
--> 0 | 0.000000000000000 | 2201E cannot take logarithm of zero | 1.0000000000000000 | 2201E cannot take logarithm of zero | 0 | 0
--> 0.000001 | 0.0010000000000000000 | -13.815510557964274 | 1.0000010000005000 | -6.000000000000000 | 1 | 6
--> 0.99999999 | 0.99999999499999999 | -0.000000010000000050000000 | 2.7182818012762271 | -0.000000004342944840747243 | 1 | 8
--> 1 | 1.000000000000000 | 0.0000000000000000 | 2.7182818284590452 | 0.0000000000000000 | 1 | 0
--> 2.000 | 1.414213562373095 | 0.6931471805599453 | 7.3890560989306502 | 0.3010299956639812 | 2 | 0
--> 100 | 10.000000000000000 | 4.6051701859880914 | 26881171418161354484126255515800135873611119 | 2.0000000000000000 | 100 | 0
--> 12345678901234567890 | 3513641828.8201443 | 43.959837789202521 | 22003 value overflows numeric format | 19.091514977212700 | 12345678901234567890 | 0
--> Infinity | Infinity | Infinity | Infinity | Infinity | Infinity | NULL
--> NaN | NaN | NaN | NaN | NaN | NaN | NULL

-- Rounding.
select x, y,
  outcome('round(%L::numeric, %s)', x, y) as rounded,
  outcome('trunc(%L::numeric, %s)', x, y) as cut
from unnest(array['0', '-0.5', '149.95', '-999.999', '0.000456', 'Infinity']) with ordinality a (x, i),
  unnest(array['-3', '-2', '0', '1', '5']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, rounded text, cut text)
--> 0 | -3 | 0 | 0
--> 0 | -2 | 0 | 0
--> 0 | 0 | 0 | 0
--> 0 | 1 | 0.0 | 0.0
--> 0 | 5 | 0.00000 | 0.00000
--> -0.5 | -3 | 0 | 0
--> -0.5 | -2 | 0 | 0
--> -0.5 | 0 | -1 | 0
--> -0.5 | 1 | -0.5 | -0.5
--> -0.5 | 5 | -0.50000 | -0.50000
--> 149.95 | -3 | 0 | 0
--> 149.95 | -2 | 100 | 100
--> 149.95 | 0 | 150 | 149
--> 149.95 | 1 | 150.0 | 149.9
--> 149.95 | 5 | 149.95000 | 149.95000
--> -999.999 | -3 | -1000 | 0
--> -999.999 | -2 | -1000 | -900
--> -999.999 | 0 | -1000 | -999
--> -999.999 | 1 | -1000.0 | -999.9
--> -999.999 | 5 | -999.99900 | -999.99900
--> 0.000456 | -3 | 0 | 0
--> 0.000456 | -2 | 0 | 0
--> 0.000456 | 0 | 0 | 0
--> 0.000456 | 1 | 0.0 | 0.0
--> 0.000456 | 5 | 0.00046 | 0.00045
--> Infinity | -3 | Infinity | Infinity
--> Infinity | -2 | Infinity | Infinity
--> Infinity | 0 | Infinity | Infinity
--> Infinity | 1 | Infinity | Infinity
--> Infinity | 5 | Infinity | Infinity

-- Degrees are exact at the known angles.
select x,
  outcome('round(sind(%L)::numeric, 15)', x) as sine,
  outcome('round(cosd(%L)::numeric, 15)', x) as cosine,
  outcome('round(tand(%L)::numeric, 12)', x) as tangent,
  outcome('round(cotd(%L)::numeric, 12)', x) as cotangent
from unnest(array['-90', '0', '30', '45', '60', '90', '150', '180', '270', '360', '750', 'Infinity', 'NaN']) x;
--> (x text, sine text, cosine text, tangent text, cotangent text)
--> -90 | -1.000000000000000 | 0.000000000000000 | -Infinity | 0.000000000000
--> 0 | 0.000000000000000 | 1.000000000000000 | 0.000000000000 | Infinity
--> 30 | 0.500000000000000 | 0.866025403784439 | 0.577350269190 | 1.732050807569
--> 45 | 0.707106781186547 | 0.707106781186547 | 1.000000000000 | 1.000000000000
--> 60 | 0.866025403784439 | 0.500000000000000 | 1.732050807569 | 0.577350269190
--> 90 | 1.000000000000000 | 0.000000000000000 | Infinity | 0.000000000000
--> 150 | 0.500000000000000 | -0.866025403784439 | -0.577350269190 | -1.732050807569
--> 180 | 0.000000000000000 | -1.000000000000000 | 0.000000000000 | -Infinity
--> 270 | -1.000000000000000 | 0.000000000000000 | -Infinity | 0.000000000000
--> 360 | 0.000000000000000 | 1.000000000000000 | 0.000000000000 | Infinity
--> 750 | 0.500000000000000 | 0.866025403784439 | 0.577350269190 | 1.732050807569
--> Infinity | 22003 input is out of range | 22003 input is out of range | 22003 input is out of range | 22003 input is out of range
--> NaN | NaN | NaN | NaN | NaN

-- Buckets.
select x, y,
  outcome('width_bucket(%L::numeric, %s)', x, y) as exact,
  outcome('width_bucket(%L::float8, %s)', x, y) as float
from unnest(array['-Infinity', '0', '2.5', '9.999', '10', 'NaN']) with ordinality a (x, i),
  unnest(array['0, 10, 4', '10, 0, 4', '0, 10, 0', '5, 5, 1', '0, ''Infinity'', 2', '0, 10, 2147483647']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, exact text, float text)
--> -Infinity | 0, 10, 4 | 0 | 0
--> -Infinity | 10, 0, 4 | 5 | 5
--> -Infinity | 0, 10, 0 | 2201G count must be greater than zero | 2201G count must be greater than zero
--> -Infinity | 5, 5, 1 | 2201G lower bound cannot equal upper bound | 2201G lower bound cannot equal upper bound
--> -Infinity | 0, 'Infinity', 2 | 2201G lower and upper bounds must be finite | 2201G lower and upper bounds must be finite
--> -Infinity | 0, 10, 2147483647 | 0 | 0
--> 0 | 0, 10, 4 | 1 | 1
--> 0 | 10, 0, 4 | 5 | 5
--> 0 | 0, 10, 0 | 2201G count must be greater than zero | 2201G count must be greater than zero
--> 0 | 5, 5, 1 | 2201G lower bound cannot equal upper bound | 2201G lower bound cannot equal upper bound
--> 0 | 0, 'Infinity', 2 | 2201G lower and upper bounds must be finite | 2201G lower and upper bounds must be finite
--> 0 | 0, 10, 2147483647 | 1 | 1
--> 2.5 | 0, 10, 4 | 2 | 2
--> 2.5 | 10, 0, 4 | 4 | 4
--> 2.5 | 0, 10, 0 | 2201G count must be greater than zero | 2201G count must be greater than zero
--> 2.5 | 5, 5, 1 | 2201G lower bound cannot equal upper bound | 2201G lower bound cannot equal upper bound
--> 2.5 | 0, 'Infinity', 2 | 2201G lower and upper bounds must be finite | 2201G lower and upper bounds must be finite
--> 2.5 | 0, 10, 2147483647 | 536870912 | 536870912
--> 9.999 | 0, 10, 4 | 4 | 4
--> 9.999 | 10, 0, 4 | 1 | 1
--> 9.999 | 0, 10, 0 | 2201G count must be greater than zero | 2201G count must be greater than zero
--> 9.999 | 5, 5, 1 | 2201G lower bound cannot equal upper bound | 2201G lower bound cannot equal upper bound
--> 9.999 | 0, 'Infinity', 2 | 2201G lower and upper bounds must be finite | 2201G lower and upper bounds must be finite
--> 9.999 | 0, 10, 2147483647 | 2147268899 | 2147268899
--> 10 | 0, 10, 4 | 5 | 5
--> 10 | 10, 0, 4 | 1 | 1
--> 10 | 0, 10, 0 | 2201G count must be greater than zero | 2201G count must be greater than zero
--> 10 | 5, 5, 1 | 2201G lower bound cannot equal upper bound | 2201G lower bound cannot equal upper bound
--> 10 | 0, 'Infinity', 2 | 2201G lower and upper bounds must be finite | 2201G lower and upper bounds must be finite
--> 10 | 0, 10, 2147483647 | 22003 integer out of range | 22003 integer out of range
--> NaN | 0, 10, 4 | 2201G operand, lower bound, and upper bound cannot be NaN | 2201G operand, lower bound, and upper bound cannot be NaN
--> NaN | 10, 0, 4 | 2201G operand, lower bound, and upper bound cannot be NaN | 2201G operand, lower bound, and upper bound cannot be NaN
--> NaN | 0, 10, 0 | 2201G count must be greater than zero | 2201G count must be greater than zero
--> NaN | 5, 5, 1 | 2201G operand, lower bound, and upper bound cannot be NaN | 2201G operand, lower bound, and upper bound cannot be NaN
--> NaN | 0, 'Infinity', 2 | 2201G operand, lower bound, and upper bound cannot be NaN | 2201G operand, lower bound, and upper bound cannot be NaN
--> NaN | 0, 10, 2147483647 | 2201G operand, lower bound, and upper bound cannot be NaN | 2201G operand, lower bound, and upper bound cannot be NaN
SELECT x::int2, (-x)::int2, x::int8 FROM unnest('{0.5, 1.49, 2.5, 32767.4, 1e-24, 1e3}'::numeric[]) x;
--> (x int2, int2 int2, x int8)
--> 1 | -1 | 1
--> 1 | -1 | 1
--> 3 | -3 | 3
--> 32767 | -32767 | 32767
--> 0 | 0 | 0
--> 1000 | -1000 | 1000
SELECT x::int2 FROM unnest('{32767.5}'::numeric[]) x;
--> ERROR | 22003 | smallint out of range
