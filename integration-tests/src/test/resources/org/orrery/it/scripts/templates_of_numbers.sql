-- to_char and to_number with each pattern, and how numbers may be written.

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

-- Exact numbers.
select x,
  outcome('to_char(0::numeric, %L)', x) as zero,
  outcome('to_char(-0.045, %L)', x) as fraction,
  outcome('to_char(12.5, %L)', x) as plain,
  outcome('to_char(-1234.567, %L)', x) as large
from unnest(array[
  '9', '999', '0999', '990.99', 'FM990.99', 'FM999.90', 'FM9.', '.99', 'FM.99', '9,999.9', '9G999D9', 'FM9,999,999',
  'S999', '999S', 'FMS999.9', 'MI999', '999MI', 'FM999MI', 'PL999', '999PL', 'SG999', '9SG99', '999PR', 'FM999PR',
  'L999', '999L', '$999', 'B999', 'B9.99', '999th', 'FM999TH', 'RN', 'FMrn', '9V99', '99V9', '9.99EEEE', '9EEEE',
  '"n="999', '999 "x\"y"', '9 9 9', '999%', '0.000000000000000000000', '9.9.9', 'S9S', '9PRS', '9V9.9', 'FM9EEEE',
  '9EEEE9', '']) x;
--> (x text, zero text, fraction text, plain text, large text)
--> 9 | « 0» | « 0» | « #» | -#
--> 999 | «   0» | «   0» | «  13» | -###
--> 0999 | « 0000» | « 0000» | « 0013» | -1235
--> 990.99 | «   0.00» | «  -0.05» | «  12.50» | -###.##
--> FM990.99 | 0. | -0.05 | 12.5 | -###.##
--> FM999.90 | .00 | -.05 | 12.50 | -###.##
--> FM9. | 0 | 0 | #. | -#.
--> .99 | « .##» | -.## | « .##» | -.##
--> FM.99 | .## | -.## | .## | -.##
--> 9,999.9 | «      .0» | «      .0» | «    12.5» | -1,234.6
--> 9G999D9 | «      .0» | «      .0» | «    12.5» | -1,234.6
--> FM9,999,999 | 0 | 0 | 13 | -1,235
--> S999 | «  +0» | «  +0» | « +13» | -###
--> 999S | «  0+» | «  0+» | « 13+» | ###-
--> FMS999.9 | +0. | +0. | +12.5 | -###.#
--> MI999 | «   0» | «   0» | «  13» | -###
--> 999MI | «  0 » | «  0 » | « 13 » | ###-
--> FM999MI | 0 | 0 | 13 | ###-
--> PL999 | +   0 | +   0 | +  13 | « -###»
--> 999PL | «   0+» | «   0+» | «  13+» | «-### »
--> SG999 | +  0 | +  0 | + 13 | -###
--> 9SG99 | « + 0» | « + 0» | « +13» | #-##
--> 999PR | «   0 » | «   0 » | «  13 » | <###>
--> FM999PR | 0 | 0 | 13 | <###>
--> L999 | «    0» | «    0» | «   13» | « -###»
--> 999L | «   0 » | «   0 » | «  13 » | «-### »
--> $999 | $   0 | $   0 | $  13 | $-###
--> B999 | «   0» | «   0» | «  13» | -###
--> B9.99 | «  .00» | « -.05» | « #.##» | -#.##
--> 999th | «   0th» | «   0th» | «  13th» | -###
--> FM999TH | 0TH | 0TH | 13TH | -###
--> RN | ############### | ############### | «           XIII» | ###############
--> FMrn | ############### | ############### | xiii | ###############
--> 9V99 | «   0» | «  -5» | « ###» | -###
--> 99V9 | «   0» | «   0» | « 125» | -###
--> 9.99EEEE | « 0.00e+00» | -4.50e-02 | « 1.25e+01» | -1.23e+03
--> 9EEEE | « 0e+00» | -5e-02 | « 1e+01» | -1e+03
--> "n="999 | n=   0 | n=   0 | n=  13 | n=-###
--> 999 "x\"y" | «   0 x"y» | «   0 x"y» | «  13 x"y» | -### x"y
--> 9 9 9 | «     0» | «     0» | «   1 3» | -# # #
--> 999% | «   0%» | «   0%» | «  13%» | -###%
--> 0.000000000000000000000 | « 0.000000000000000000000» | -0.045000000000000000000 | « #.#####################» | -#.#####################
--> 9.9.9 | 42601 multiple decimal points | 42601 multiple decimal points | 42601 multiple decimal points | 42601 multiple decimal points
--> S9S | 42601 cannot use "S" twice | 42601 cannot use "S" twice | 42601 cannot use "S" twice | 42601 cannot use "S" twice
--> 9PRS | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together
--> 9V9.9 | 42601 cannot use "V" and decimal point together | 42601 cannot use "V" and decimal point together | 42601 cannot use "V" and decimal point together | 42601 cannot use "V" and decimal point together
--> FM9EEEE | 42601 "EEEE" is incompatible with other formats | 42601 "EEEE" is incompatible with other formats | 42601 "EEEE" is incompatible with other formats | 42601 "EEEE" is incompatible with other formats
--> 9EEEE9 | 42601 "EEEE" must be the last pattern used | 42601 "EEEE" must be the last pattern used | 42601 "EEEE" must be the last pattern used | 42601 "EEEE" must be the last pattern used
--> «» | «» | «» | «» | «»

-- Other types.
select x,
  outcome('to_char(111, %L)', x) as whole,
  outcome('to_char(''-9223372036854775808''::int8, %L)', x) as least,
  outcome('to_char(2.675::float8, %L)', x) as float,
  outcome('to_char(''NaN''::numeric, %L)', x) as not_a_number
from unnest(array[
  '9', '999', '0999', '990.99', 'FM990.99', 'FM999.90', 'FM9.', '.99', 'FM.99', '9,999.9', '9G999D9', 'FM9,999,999',
  'S999', '999S', 'FMS999.9', 'MI999', '999MI', 'FM999MI', 'PL999', '999PL', 'SG999', '9SG99', '999PR', 'FM999PR',
  'L999', '999L', '$999', 'B999', 'B9.99', '9V99', '99V9', '9.99EEEE', '9EEEE', '"n="999', '999 "x\"y"', '9 9 9',
  '999%', '0.000000000000000000000', '9.9.9', 'S9S', '9PRS', '9V9.9', 'FM9EEEE', '9EEEE9', '']) x;
--> (x text, whole text, least text, float text, not_a_number text)
--> 9 | « #» | -# | « 3» | « #»
--> 999 | « 111» | -### | «   3» | « NaN»
--> 0999 | « 0111» | -#### | « 0003» | « 0NaN»
--> 990.99 | « 111.00» | -###.## | «   2.67» | « NaN»
--> FM990.99 | 111. | -###.## | 2.67 | NaN
--> FM999.90 | 111.00 | -###.## | 2.67 | NaN
--> FM9. | #. | -#. | 3 | #.
--> .99 | « .##» | -.## | « .##» | « .##»
--> FM.99 | .## | -.## | .## | .##
--> 9,999.9 | «   111.0» | -#,###.# | «     2.7» | «   NaN»
--> 9G999D9 | «   111.0» | -#,###.# | «     2.7» | «   NaN»
--> FM9,999,999 | 111 | -#,###,### | 3 | NaN
--> S999 | +111 | -### | «  +3» | +NaN
--> 999S | 111+ | ###- | «  3+» | NaN+
--> FMS999.9 | +111. | -###.# | +2.7 | +NaN
--> MI999 | « 111» | -### | «   3» | « NaN»
--> 999MI | «111 » | ###- | «  3 » | «NaN »
--> FM999MI | 111 | ###- | 3 | NaN
--> PL999 | + 111 | « -###» | +   3 | + NaN
--> 999PL | « 111+» | «-### » | «   3+» | « NaN+»
--> SG999 | +111 | -### | +  3 | +NaN
--> 9SG99 | 1+11 | #-## | « + 3» | N+aN
--> 999PR | « 111 » | <###> | «   3 » | « NaN »
--> FM999PR | 111 | <###> | 3 | NaN
--> L999 | «  111» | « -###» | «    3» | «  NaN»
--> 999L | « 111 » | «-### » | «   3 » | « NaN »
--> $999 | $ 111 | $-### | $   3 | $ NaN
--> B999 | « 111» | -### | «   3» | « NaN»
--> B9.99 | « #.##» | -#.## | « 2.67» | « #.##»
--> 9V99 | « ###» | 22003 bigint out of range | « 268» | « NaN»
--> 99V9 | « ###» | 22003 bigint out of range | «  27» | « NaN»
--> 9.99EEEE | « 1.11e+02» | -9.22e+18 | « 2.67e+00» | « #.######»
--> 9EEEE | « 1e+02» | -9e+18 | « 3e+00» | « #.####»
--> "n="999 | n= 111 | n=-### | n=   3 | n= NaN
--> 999 "x\"y" | « 111 x"y» | -### x"y | «   3 x"y» | « NaN x"y»
--> 9 9 9 | « 1 1 1» | -# # # | «     3» | « N a N»
--> 999% | « 111%» | -###% | «   3%» | « NaN%»
--> 0.000000000000000000000 | « #.#####################» | -#.##################### | « 2.67500000000000» | « #.#####################»
--> 9.9.9 | 42601 multiple decimal points | 42601 multiple decimal points | 42601 multiple decimal points | 42601 multiple decimal points
--> S9S | 42601 cannot use "S" twice | 42601 cannot use "S" twice | 42601 cannot use "S" twice | 42601 cannot use "S" twice
--> 9PRS | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together | 42601 cannot use "S" and "PL"/"MI"/"SG"/"PR" together
--> 9V9.9 | 42601 cannot use "V" and decimal point together | 42601 cannot use "V" and decimal point together | 42601 cannot use "V" and decimal point together | 42601 cannot use "V" and decimal point together
--> FM9EEEE | 42601 "EEEE" is incompatible with other formats | 42601 "EEEE" is incompatible with other formats | 42601 "EEEE" is incompatible with other formats | 42601 "EEEE" is incompatible with other formats
--> 9EEEE9 | 42601 "EEEE" must be the last pattern used | 42601 "EEEE" must be the last pattern used | 42601 "EEEE" must be the last pattern used | 42601 "EEEE" must be the last pattern used
--> «» | «» | «» | «» | «»

-- Reading: a text, a semicolon, a template.
select x, outcome('to_number(split_part(%1$L, '';'', 1), split_part(%1$L, '';'', 2))', x) as number
from unnest(array[
  '123;999', '123;99', ' 12;999', '-12;999', '12-;99S', '+12;S99', '12-;99MI', '<12>;99PR', '1,234.5;9,999.9',
  '1234.5;9,999.9', '1,234;9999', '1.239;9.99', '.5;9.9', '5.;9.9', '$12;L99', '12 €;99L', '1 2 3;9 9 9', 'a1b2;x9x9',
  '12th;99th', '1234;99V99', '007;000', '-0;S9', 'abc;999', ';999', '12;', 'XII;RN', '1e3;9EEEE', '12%;99%',
  'n=5;"n="9', '1.5;FM9D9']) x;
--> (x text, number text)
--> 123;999 | 123
--> 123;99 | 12
--> « 12;999» | 12
--> -12;999 | -12
--> 12-;99S | -12
--> +12;S99 | 12
--> 12-;99MI | -12
--> <12>;99PR | -12
--> 1,234.5;9,999.9 | 1234.5
--> 1234.5;9,999.9 | 1234.5
--> 1,234;9999 | 123
--> 1.239;9.99 | 1.23
--> .5;9.9 | 0.5
--> 5.;9.9 | 5
--> $12;L99 | 12
--> 12 €;99L | 12
--> 1 2 3;9 9 9 | 123
--> a1b2;x9x9 | 12
--> 12th;99th | 12
--> 1234;99V99 | 12.3400000000000000
--> 007;000 | 7
--> -0;S9 | 0
--> abc;999 | 22P02 invalid input syntax for type numeric: " "
--> ;999 | 22P02 invalid input syntax for type numeric: " "
--> 12; | NULL
--> XII;RN | 0A000 "RN" not supported for input
--> 1e3;9EEEE | 0A000 "EEEE" not supported for input
--> 12%;99% | 12
--> n=5;"n="9 | 5
--> 1.5;FM9D9 | 1.5

-- Spellings.
select x,
  outcome('%L::int2', x) as small,
  outcome('%L::int8', x) as big,
  outcome('%L::float4', x) as single,
  outcome('%L::float8', x) as double,
  outcome('left(%L::numeric::text, 30)', x) as exact
from unnest(array[
  '0', '-0', '+7', ' 7 ', '- 7', '7 7', '007', '7.', '.7', '.', '7.50', '1e2', '1E+2', '1e-2', '1e', 'e1', '1_000',
  '1,000', '0x1F', '0b1', '32768', '-32768', '2147483648', '-9223372036854775808', '9223372036854775808', '1e39',
  '1e-46', '1e309', '1e-324', '4.9e-324', '0.1234567890123456789', '16777217', '9007199254740993', 'nan', '-NaN',
  'inf', '+Infinity', '-INF', 'infinit', '', '٣']) x;
--> (x text, small text, big text, single text, double text, exact text)
--> 0 | 0 | 0 | 0 | 0 | 0
--> -0 | 0 | 0 | -0 | -0 | 0
--> +7 | 7 | 7 | 7 | 7 | 7
--> « 7 » | 7 | 7 | 7 | 7 | 7
--> - 7 | 22P02 invalid input syntax for type smallint: "- 7" | 22P02 invalid input syntax for type bigint: "- 7" | 22P02 invalid input syntax for type real: "- 7" | 22P02 invalid input syntax for type double precision: "- 7" | 22P02 invalid input syntax for type numeric: "- 7"
--> 7 7 | 22P02 invalid input syntax for type smallint: "7 7" | 22P02 invalid input syntax for type bigint: "7 7" | 22P02 invalid input syntax for type real: "7 7" | 22P02 invalid input syntax for type double precision: "7 7" | 22P02 invalid input syntax for type numeric: "7 7"
--> 007 | 7 | 7 | 7 | 7 | 7
--> 7. | 22P02 invalid input syntax for type smallint: "7." | 22P02 invalid input syntax for type bigint: "7." | 7 | 7 | 7
--> .7 | 22P02 invalid input syntax for type smallint: ".7" | 22P02 invalid input syntax for type bigint: ".7" | 0.7 | 0.7 | 0.7
--> . | 22P02 invalid input syntax for type smallint: "." | 22P02 invalid input syntax for type bigint: "." | 22P02 invalid input syntax for type real: "." | 22P02 invalid input syntax for type double precision: "." | 22P02 invalid input syntax for type numeric: "."
--> 7.50 | 22P02 invalid input syntax for type smallint: "7.50" | 22P02 invalid input syntax for type bigint: "7.50" | 7.5 | 7.5 | 7.50
--> 1e2 | 22P02 invalid input syntax for type smallint: "1e2" | 22P02 invalid input syntax for type bigint: "1e2" | 100 | 100 | 100
--> 1E+2 | 22P02 invalid input syntax for type smallint: "1E+2" | 22P02 invalid input syntax for type bigint: "1E+2" | 100 | 100 | 100
--> 1e-2 | 22P02 invalid input syntax for type smallint: "1e-2" | 22P02 invalid input syntax for type bigint: "1e-2" | 0.01 | 0.01 | 0.01
--> 1e | 22P02 invalid input syntax for type smallint: "1e" | 22P02 invalid input syntax for type bigint: "1e" | 22P02 invalid input syntax for type real: "1e" | 22P02 invalid input syntax for type double precision: "1e" | 22P02 invalid input syntax for type numeric: "1e"
--> e1 | 22P02 invalid input syntax for type smallint: "e1" | 22P02 invalid input syntax for type bigint: "e1" | 22P02 invalid input syntax for type real: "e1" | 22P02 invalid input syntax for type double precision: "e1" | 22P02 invalid input syntax for type numeric: "e1"
--> 1_000 | 22P02 invalid input syntax for type smallint: "1_000" | 22P02 invalid input syntax for type bigint: "1_000" | 22P02 invalid input syntax for type real: "1_000" | 22P02 invalid input syntax for type double precision: "1_000" | 22P02 invalid input syntax for type numeric: "1_000"
--> 1,000 | 22P02 invalid input syntax for type smallint: "1,000" | 22P02 invalid input syntax for type bigint: "1,000" | 22P02 invalid input syntax for type real: "1,000" | 22P02 invalid input syntax for type double precision: "1,000" | 22P02 invalid input syntax for type numeric: "1,000"
--> 0x1F | 22P02 invalid input syntax for type smallint: "0x1F" | 22P02 invalid input syntax for type bigint: "0x1F" | 31 | 31 | 22P02 invalid input syntax for type numeric: "0x1F"
--> 0b1 | 22P02 invalid input syntax for type smallint: "0b1" | 22P02 invalid input syntax for type bigint: "0b1" | 22P02 invalid input syntax for type real: "0b1" | 22P02 invalid input syntax for type double precision: "0b1" | 22P02 invalid input syntax for type numeric: "0b1"
--> 32768 | 22003 value "32768" is out of range for type smallint | 32768 | 32768 | 32768 | 32768
--> -32768 | -32768 | -32768 | -32768 | -32768 | -32768
--> 2147483648 | 22003 value "2147483648" is out of range for type smallint | 2147483648 | 2.1474836e+09 | 2147483648 | 2147483648
--> -9223372036854775808 | 22003 value "-9223372036854775808" is out of range for type smallint | -9223372036854775808 | -9.223372e+18 | -9.223372036854776e+18 | -9223372036854775808
--> 9223372036854775808 | 22003 value "9223372036854775808" is out of range for type smallint | 22003 value "9223372036854775808" is out of range for type bigint | 9.223372e+18 | 9.223372036854776e+18 | 9223372036854775808
--> 1e39 | 22P02 invalid input syntax for type smallint: "1e39" | 22P02 invalid input syntax for type bigint: "1e39" | 22003 "1e39" is out of range for type real | 1e+39 | 100000000000000000000000000000
--> 1e-46 | 22P02 invalid input syntax for type smallint: "1e-46" | 22P02 invalid input syntax for type bigint: "1e-46" | 22003 "1e-46" is out of range for type real | 1e-46 | 0.0000000000000000000000000000
--> 1e309 | 22P02 invalid input syntax for type smallint: "1e309" | 22P02 invalid input syntax for type bigint: "1e309" | 22003 "1e309" is out of range for type real | 22003 "1e309" is out of range for type double precision | 100000000000000000000000000000
--> 1e-324 | 22P02 invalid input syntax for type smallint: "1e-324" | 22P02 invalid input syntax for type bigint: "1e-324" | 22003 "1e-324" is out of range for type real | 22003 "1e-324" is out of range for type double precision | 0.0000000000000000000000000000
--> 4.9e-324 | 22P02 invalid input syntax for type smallint: "4.9e-324" | 22P02 invalid input syntax for type bigint: "4.9e-324" | 22003 "4.9e-324" is out of range for type real | 5e-324 | 0.0000000000000000000000000000
--> 0.1234567890123456789 | 22P02 invalid input syntax for type smallint: "0.1234567890123456789" | 22P02 invalid input syntax for type bigint: "0.1234567890123456789" | 0.12345679 | 0.12345678901234568 | 0.1234567890123456789
--> 16777217 | 22003 value "16777217" is out of range for type smallint | 16777217 | 1.6777216e+07 | 16777217 | 16777217
--> 9007199254740993 | 22003 value "9007199254740993" is out of range for type smallint | 9007199254740993 | 9.007199e+15 | 9.007199254740992e+15 | 9007199254740993
--> nan | 22P02 invalid input syntax for type smallint: "nan" | 22P02 invalid input syntax for type bigint: "nan" | NaN | NaN | NaN
--> -NaN | 22P02 invalid input syntax for type smallint: "-NaN" | 22P02 invalid input syntax for type bigint: "-NaN" | NaN | NaN | 22P02 invalid input syntax for type numeric: "-NaN"
--> inf | 22P02 invalid input syntax for type smallint: "inf" | 22P02 invalid input syntax for type bigint: "inf" | Infinity | Infinity | Infinity
--> +Infinity | 22P02 invalid input syntax for type smallint: "+Infinity" | 22P02 invalid input syntax for type bigint: "+Infinity" | Infinity | Infinity | Infinity
--> -INF | 22P02 invalid input syntax for type smallint: "-INF" | 22P02 invalid input syntax for type bigint: "-INF" | -Infinity | -Infinity | -Infinity
--> infinit | 22P02 invalid input syntax for type smallint: "infinit" | 22P02 invalid input syntax for type bigint: "infinit" | 22P02 invalid input syntax for type real: "infinit" | 22P02 invalid input syntax for type double precision: "infinit" | 22P02 invalid input syntax for type numeric: "infinit"
--> «» | 22P02 invalid input syntax for type smallint: "" | 22P02 invalid input syntax for type bigint: "" | 22P02 invalid input syntax for type real: "" | 22P02 invalid input syntax for type double precision: "" | 22P02 invalid input syntax for type numeric: ""
--> ٣ | 22P02 invalid input syntax for type smallint: "٣" | 22P02 invalid input syntax for type bigint: "٣" | 22P02 invalid input syntax for type real: "٣" | 22P02 invalid input syntax for type double precision: "٣" | 22P02 invalid input syntax for type numeric: "٣"

-- Money and truth.
select x,
  outcome('%L::money', x) as money,
  outcome('%L::boolean', x) as truth
from unnest(array[
  '1', '$1,234.567', '-$1', '$-1', '($1.005)', '1-', ' $ 5 ', '1,2,3', '92233720368547758.07', '92233720368547758.08',
  '-92233720368547758.08', '1e2', 't', 'TRUE', 'tr', 'y', 'ye', 'on', 'o', 'of', 'no', ' f ', '0', '00', 'truee', '']) x;
--> (x text, money text, truth text)
--> 1 | $1.00 | true
--> $1,234.567 | $1,234.57 | 22P02 invalid input syntax for type boolean: "$1,234.567"
--> -$1 | -$1.00 | 22P02 invalid input syntax for type boolean: "-$1"
--> $-1 | -$1.00 | 22P02 invalid input syntax for type boolean: "$-1"
--> ($1.005) | -$1.01 | 22P02 invalid input syntax for type boolean: "($1.005)"
--> 1- | -$1.00 | 22P02 invalid input syntax for type boolean: "1-"
--> « $ 5 » | $5.00 | 22P02 invalid input syntax for type boolean: " $ 5 "
--> 1,2,3 | $123.00 | 22P02 invalid input syntax for type boolean: "1,2,3"
--> 92233720368547758.07 | $92,233,720,368,547,758.07 | 22P02 invalid input syntax for type boolean: "92233720368547758.07"
--> 92233720368547758.08 | 22003 value "92233720368547758.08" is out of range for type money | 22P02 invalid input syntax for type boolean: "92233720368547758.08"
--> -92233720368547758.08 | -$92,233,720,368,547,758.08 | 22P02 invalid input syntax for type boolean: "-92233720368547758.08"
--> 1e2 | 22P02 invalid input syntax for type money: "1e2" | 22P02 invalid input syntax for type boolean: "1e2"
--> t | 22P02 invalid input syntax for type money: "t" | true
--> TRUE | 22P02 invalid input syntax for type money: "TRUE" | true
--> tr | 22P02 invalid input syntax for type money: "tr" | true
--> y | 22P02 invalid input syntax for type money: "y" | true
--> ye | 22P02 invalid input syntax for type money: "ye" | true
--> on | 22P02 invalid input syntax for type money: "on" | true
--> o | 22P02 invalid input syntax for type money: "o" | 22P02 invalid input syntax for type boolean: "o"
--> of | 22P02 invalid input syntax for type money: "of" | false
--> no | 22P02 invalid input syntax for type money: "no" | false
--> « f » | 22P02 invalid input syntax for type money: " f " | false
--> 0 | $0.00 | false
--> 00 | $0.00 | 22P02 invalid input syntax for type boolean: "00"
--> truee | 22P02 invalid input syntax for type money: "truee" | 22P02 invalid input syntax for type boolean: "truee"
--> «» | $0.00 | 22P02 invalid input syntax for type boolean: ""

-- Rounding to a type: floats to the even number, exact numbers away from zero.
select x, y,
  outcome('%L::numeric::%s', x, y) as of_exact,
  outcome('%L::float8::%s', x, y) as of_float
from unnest(array['0.5', '1.5', '-2.5', '32767.5', '2147483647.4', '9223372036854775807', '99.995', '0.00049', 'NaN', 'Infinity']) with ordinality a (x, i),
  unnest(array['int2', 'int4', 'int8', 'numeric(4,2)', 'numeric(2,-1)', 'numeric(1,4)', 'float4']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, of_exact text, of_float text)
--> 0.5 | int2 | 1 | 0
--> 0.5 | int4 | 1 | 0
--> 0.5 | int8 | 1 | 0
--> 0.5 | numeric(4,2) | 0.50 | 0.50
--> 0.5 | numeric(2,-1) | 0 | 0
--> 0.5 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> 0.5 | float4 | 0.5 | 0.5
--> 1.5 | int2 | 2 | 2
--> 1.5 | int4 | 2 | 2
--> 1.5 | int8 | 2 | 2
--> 1.5 | numeric(4,2) | 1.50 | 1.50
--> 1.5 | numeric(2,-1) | 0 | 0
--> 1.5 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> 1.5 | float4 | 1.5 | 1.5
--> -2.5 | int2 | -3 | -2
--> -2.5 | int4 | -3 | -2
--> -2.5 | int8 | -3 | -2
--> -2.5 | numeric(4,2) | -2.50 | -2.50
--> -2.5 | numeric(2,-1) | 0 | 0
--> -2.5 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> -2.5 | float4 | -2.5 | -2.5
--> 32767.5 | int2 | 22003 smallint out of range | 22003 smallint out of range
--> 32767.5 | int4 | 32768 | 32768
--> 32767.5 | int8 | 32768 | 32768
--> 32767.5 | numeric(4,2) | 22003 numeric field overflow | 22003 numeric field overflow
--> 32767.5 | numeric(2,-1) | 22003 numeric field overflow | 22003 numeric field overflow
--> 32767.5 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> 32767.5 | float4 | 32767.5 | 32767.5
--> 2147483647.4 | int2 | 22003 smallint out of range | 22003 smallint out of range
--> 2147483647.4 | int4 | 2147483647 | 2147483647
--> 2147483647.4 | int8 | 2147483647 | 2147483647
--> 2147483647.4 | numeric(4,2) | 22003 numeric field overflow | 22003 numeric field overflow
--> 2147483647.4 | numeric(2,-1) | 22003 numeric field overflow | 22003 numeric field overflow
--> 2147483647.4 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> 2147483647.4 | float4 | 2.1474836e+09 | 2.1474836e+09
--> 9223372036854775807 | int2 | 22003 smallint out of range | 22003 smallint out of range
--> 9223372036854775807 | int4 | 22003 integer out of range | 22003 integer out of range
--> 9223372036854775807 | int8 | 9223372036854775807 | 22003 bigint out of range
--> 9223372036854775807 | numeric(4,2) | 22003 numeric field overflow | 22003 numeric field overflow
--> 9223372036854775807 | numeric(2,-1) | 22003 numeric field overflow | 22003 numeric field overflow
--> 9223372036854775807 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> 9223372036854775807 | float4 | 9.223372e+18 | 9.223372e+18
--> 99.995 | int2 | 100 | 100
--> 99.995 | int4 | 100 | 100
--> 99.995 | int8 | 100 | 100
--> 99.995 | numeric(4,2) | 22003 numeric field overflow | 22003 numeric field overflow
--> 99.995 | numeric(2,-1) | 100 | 100
--> 99.995 | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> 99.995 | float4 | 99.995 | 99.995
--> 0.00049 | int2 | 0 | 0
--> 0.00049 | int4 | 0 | 0
--> 0.00049 | int8 | 0 | 0
--> 0.00049 | numeric(4,2) | 0.00 | 0.00
--> 0.00049 | numeric(2,-1) | 0 | 0
--> 0.00049 | numeric(1,4) | 0.0005 | 0.0005
--> 0.00049 | float4 | 0.00049 | 0.00049
--> NaN | int2 | 0A000 cannot convert NaN to smallint | 22003 smallint out of range
--> NaN | int4 | 0A000 cannot convert NaN to integer | 22003 integer out of range
--> NaN | int8 | 0A000 cannot convert NaN to bigint | 22003 bigint out of range
--> NaN | numeric(4,2) | NaN | NaN
--> NaN | numeric(2,-1) | NaN | NaN
--> NaN | numeric(1,4) | NaN | NaN
--> NaN | float4 | NaN | NaN
--> Infinity | int2 | 0A000 cannot convert infinity to smallint | 22003 smallint out of range
--> Infinity | int4 | 0A000 cannot convert infinity to integer | 22003 integer out of range
--> Infinity | int8 | 0A000 cannot convert infinity to bigint | 22003 bigint out of range
--> Infinity | numeric(4,2) | 22003 numeric field overflow | 22003 numeric field overflow
--> Infinity | numeric(2,-1) | 22003 numeric field overflow | 22003 numeric field overflow
--> Infinity | numeric(1,4) | 22003 numeric field overflow | 22003 numeric field overflow
--> Infinity | float4 | Infinity | Infinity
