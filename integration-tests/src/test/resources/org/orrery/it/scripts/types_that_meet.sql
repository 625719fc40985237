-- Which casts there are, and which type results where values of two types meet.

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

-- Casts to numbers and bits.
select x,
  outcome('(%s)::bool', x) as to_bool,
  outcome('(%s)::int2', x) as to_int2,
  outcome('(%s)::int4', x) as to_int4,
  outcome('(%s)::float4', x) as to_float4,
  outcome('(%s)::numeric', x) as to_numeric,
  outcome('(%s)::money', x) as to_money,
  outcome('(%s)::oid', x) as to_oid,
  outcome('(%s)::bit(4)', x) as to_bit
from unnest(array[
  'true', '1::int2', '-3', '5000000000', '2.5::float8', '2.50', '3::money', '7::oid', 'B''1010''', '''1''::varchar',
  '''a''::"char"', 'date ''2024-02-09''', 'time ''04:05''', 'timestamp ''2024-02-09 04:05''',
  'timestamptz ''2024-02-09 04:05+01''', 'interval ''26 hours''', 'cidr ''10/8''', '''1''::json', '''1''::jsonb',
  'array[1.5]']) x;
--> (x text, to_bool text, to_int2 text, to_int4 text, to_float4 text, to_numeric text, to_money text, to_oid text, to_bit text)
--> true | true | 42846 cannot cast type boolean to smallint | 1 | 42846 cannot cast type boolean to real | 42846 cannot cast type boolean to numeric | 42846 cannot cast type boolean to money | 42846 cannot cast type boolean to oid | 42846 cannot cast type boolean to bit
--> 1::int2 | 42846 cannot cast type smallint to boolean | 1 | 1 | 1 | 1 | 42846 cannot cast type smallint to money | 1 | 42846 cannot cast type smallint to bit
--> -3 | true | -3 | -3 | -3 | -3 | -$3.00 | 4294967293 | 1101
--> 5000000000 | 42846 cannot cast type bigint to boolean | 22003 smallint out of range | 22003 integer out of range | 5e+09 | 5000000000 | $5,000,000,000.00 | 22003 OID out of range | 0000
--> 2.5::float8 | 42846 cannot cast type double precision to boolean | 2 | 2 | 2.5 | 2.5 | 42846 cannot cast type double precision to money | 42846 cannot cast type double precision to oid | 42846 cannot cast type double precision to bit
--> 2.50 | 42846 cannot cast type numeric to boolean | 3 | 3 | 2.5 | 2.50 | $2.50 | 42846 cannot cast type numeric to oid | 42846 cannot cast type numeric to bit
--> 3::money | 42846 cannot cast type money to boolean | 42846 cannot cast type money to smallint | 42846 cannot cast type money to integer | 42846 cannot cast type money to real | 3.00 | $3.00 | 42846 cannot cast type money to oid | 42846 cannot cast type money to bit
--> 7::oid | 42846 cannot cast type oid to boolean | 42846 cannot cast type oid to smallint | 7 | 42846 cannot cast type oid to real | 42846 cannot cast type oid to numeric | 42846 cannot cast type oid to money | 7 | 42846 cannot cast type oid to bit
--> B'1010' | 42846 cannot cast type bit to boolean | 42846 cannot cast type bit to smallint | 10 | 42846 cannot cast type bit to real | 42846 cannot cast type bit to numeric | 42846 cannot cast type bit to money | 42846 cannot cast type bit to oid | 1010
--> '1'::varchar | true | 1 | 1 | 1 | 1 | $1.00 | 1 | 1000
--> 'a'::"char" | 42846 cannot cast type "char" to boolean | 42846 cannot cast type "char" to smallint | 97 | 42846 cannot cast type "char" to real | 42846 cannot cast type "char" to numeric | 42846 cannot cast type "char" to money | 42846 cannot cast type "char" to oid | 42846 cannot cast type "char" to bit
--> date '2024-02-09' | 42846 cannot cast type date to boolean | 42846 cannot cast type date to smallint | 42846 cannot cast type date to integer | 42846 cannot cast type date to real | 42846 cannot cast type date to numeric | 42846 cannot cast type date to money | 42846 cannot cast type date to oid | 42846 cannot cast type date to bit
--> time '04:05' | 42846 cannot cast type time without time zone to boolean | 42846 cannot cast type time without time zone to smallint | 42846 cannot cast type time without time zone to integer | 42846 cannot cast type time without time zone to real | 42846 cannot cast type time without time zone to numeric | 42846 cannot cast type time without time zone to money | 42846 cannot cast type time without time zone to oid | 42846 cannot cast type time without time zone to bit
--> timestamp '2024-02-09 04:05' | 42846 cannot cast type timestamp without time zone to boolean | 42846 cannot cast type timestamp without time zone to smallint | 42846 cannot cast type timestamp without time zone to integer | 42846 cannot cast type timestamp without time zone to real | 42846 cannot cast type timestamp without time zone to numeric | 42846 cannot cast type timestamp without time zone to money | 42846 cannot cast type timestamp without time zone to oid | 42846 cannot cast type timestamp without time zone to bit
--> timestamptz '2024-02-09 04:05+01' | 42846 cannot cast type timestamp with time zone to boolean | 42846 cannot cast type timestamp with time zone to smallint | 42846 cannot cast type timestamp with time zone to integer | 42846 cannot cast type timestamp with time zone to real | 42846 cannot cast type timestamp with time zone to numeric | 42846 cannot cast type timestamp with time zone to money | 42846 cannot cast type timestamp with time zone to oid | 42846 cannot cast type timestamp with time zone to bit
--> interval '26 hours' | 42846 cannot cast type interval to boolean | 42846 cannot cast type interval to smallint | 42846 cannot cast type interval to integer | 42846 cannot cast type interval to real | 42846 cannot cast type interval to numeric | 42846 cannot cast type interval to money | 42846 cannot cast type interval to oid | 42846 cannot cast type interval to bit
--> cidr '10/8' | 42846 cannot cast type cidr to boolean | 42846 cannot cast type cidr to smallint | 42846 cannot cast type cidr to integer | 42846 cannot cast type cidr to real | 42846 cannot cast type cidr to numeric | 42846 cannot cast type cidr to money | 42846 cannot cast type cidr to oid | 42846 cannot cast type cidr to bit
--> '1'::json | 42846 cannot cast type json to boolean | 42846 cannot cast type json to smallint | 42846 cannot cast type json to integer | 42846 cannot cast type json to real | 42846 cannot cast type json to numeric | 42846 cannot cast type json to money | 42846 cannot cast type json to oid | 42846 cannot cast type json to bit
--> '1'::jsonb | 22023 cannot cast jsonb numeric to type boolean | 1 | 1 | 1 | 1 | 42846 cannot cast type jsonb to money | 42846 cannot cast type jsonb to oid | 42846 cannot cast type jsonb to bit
--> array[1.5] | 42846 cannot cast type numeric[] to boolean | 42846 cannot cast type numeric[] to smallint | 42846 cannot cast type numeric[] to integer | 42846 cannot cast type numeric[] to real | 42846 cannot cast type numeric[] to numeric | 42846 cannot cast type numeric[] to money | 42846 cannot cast type numeric[] to oid | 42846 cannot cast type numeric[] to bit

-- Casts to other types.
select x,
  outcome('(%s)::"char"', x) as to_char,
  outcome('(%s)::date', x) as to_date,
  outcome('(%s)::time', x) as to_time,
  outcome('(%s)::timetz', x) as to_timetz,
  outcome('(%s)::interval', x) as to_interval,
  outcome('(%s)::inet', x) as to_inet,
  outcome('(%s)::jsonb', x) as to_jsonb,
  outcome('(%s)::int[]', x) as to_ints
from unnest(array[
  'true', '1::int2', '-3', '5000000000', '2.5::float8', '2.50', '3::money', '7::oid', 'B''1010''', '''1''::varchar',
  '''a''::"char"', 'date ''2024-02-09''', 'time ''04:05''', 'timestamp ''2024-02-09 04:05''',
  'timestamptz ''2024-02-09 04:05+01''', 'interval ''26 hours''', 'cidr ''10/8''', '''1''::json', '''1''::jsonb',
  'array[1.5]']) x;
--> (x text, to_char text, to_date text, to_time text, to_timetz text, to_interval text, to_inet text, to_jsonb text, to_ints text)
--> true | 42846 cannot cast type boolean to "char" | 42846 cannot cast type boolean to date | 42846 cannot cast type boolean to time without time zone | 42846 cannot cast type boolean to time with time zone | 42846 cannot cast type boolean to interval | 42846 cannot cast type boolean to inet | 42846 cannot cast type boolean to jsonb | 42846 cannot cast type boolean to integer[]
--> 1::int2 | 42846 cannot cast type smallint to "char" | 42846 cannot cast type smallint to date | 42846 cannot cast type smallint to time without time zone | 42846 cannot cast type smallint to time with time zone | 42846 cannot cast type smallint to interval | 42846 cannot cast type smallint to inet | 42846 cannot cast type smallint to jsonb | 42846 cannot cast type smallint to integer[]
--> -3 | \375 | 42846 cannot cast type integer to date | 42846 cannot cast type integer to time without time zone | 42846 cannot cast type integer to time with time zone | 42846 cannot cast type integer to interval | 42846 cannot cast type integer to inet | 42846 cannot cast type integer to jsonb | 42846 cannot cast type integer to integer[]
--> 5000000000 | 42846 cannot cast type bigint to "char" | 42846 cannot cast type bigint to date | 42846 cannot cast type bigint to time without time zone | 42846 cannot cast type bigint to time with time zone | 42846 cannot cast type bigint to interval | 42846 cannot cast type bigint to inet | 42846 cannot cast type bigint to jsonb | 42846 cannot cast type bigint to integer[]
--> 2.5::float8 | 42846 cannot cast type double precision to "char" | 42846 cannot cast type double precision to date | 42846 cannot cast type double precision to time without time zone | 42846 cannot cast type double precision to time with time zone | 42846 cannot cast type double precision to interval | 42846 cannot cast type double precision to inet | 42846 cannot cast type double precision to jsonb | 42846 cannot cast type double precision to integer[]
--> 2.50 | 42846 cannot cast type numeric to "char" | 42846 cannot cast type numeric to date | 42846 cannot cast type numeric to time without time zone | 42846 cannot cast type numeric to time with time zone | 42846 cannot cast type numeric to interval | 42846 cannot cast type numeric to inet | 42846 cannot cast type numeric to jsonb | 42846 cannot cast type numeric to integer[]
--> 3::money | 42846 cannot cast type money to "char" | 42846 cannot cast type money to date | 42846 cannot cast type money to time without time zone | 42846 cannot cast type money to time with time zone | 42846 cannot cast type money to interval | 42846 cannot cast type money to inet | 42846 cannot cast type money to jsonb | 42846 cannot cast type money to integer[]
--> 7::oid | 42846 cannot cast type oid to "char" | 42846 cannot cast type oid to date | 42846 cannot cast type oid to time without time zone | 42846 cannot cast type oid to time with time zone | 42846 cannot cast type oid to interval | 42846 cannot cast type oid to inet | 42846 cannot cast type oid to jsonb | 42846 cannot cast type oid to integer[]
--> B'1010' | 42846 cannot cast type bit to "char" | 42846 cannot cast type bit to date | 42846 cannot cast type bit to time without time zone | 42846 cannot cast type bit to time with time zone | 42846 cannot cast type bit to interval | 42846 cannot cast type bit to inet | 42846 cannot cast type bit to jsonb | 42846 cannot cast type bit to integer[]
--> '1'::varchar | 1 | 22007 invalid input syntax for type date: "1" | 22007 invalid input syntax for type time: "1" | 22007 invalid input syntax for type time with time zone: "1" | 00:00:01 | 22P02 invalid input syntax for type inet: "1" | 1 | 22P02 malformed array literal: "1"
--> 'a'::"char" | a | 42846 cannot cast type "char" to date | 42846 cannot cast type "char" to time without time zone | 42846 cannot cast type "char" to time with time zone | 42846 cannot cast type "char" to interval | 42846 cannot cast type "char" to inet | 42846 cannot cast type "char" to jsonb | 42846 cannot cast type "char" to integer[]
--> date '2024-02-09' | 42846 cannot cast type date to "char" | 2024-02-09 | 42846 cannot cast type date to time without time zone | 42846 cannot cast type date to time with time zone | 42846 cannot cast type date to interval | 42846 cannot cast type date to inet | 42846 cannot cast type date to jsonb | 42846 cannot cast type date to integer[]
--> time '04:05' | 42846 cannot cast type time without time zone to "char" | 42846 cannot cast type time without time zone to date | 04:05:00 | 04:05:00+00 | 04:05:00 | 42846 cannot cast type time without time zone to inet | 42846 cannot cast type time without time zone to jsonb | 42846 cannot cast type time without time zone to integer[]
--> timestamp '2024-02-09 04:05' | 42846 cannot cast type timestamp without time zone to "char" | 2024-02-09 | 04:05:00 | 42846 cannot cast type timestamp without time zone to time with time zone | 42846 cannot cast type timestamp without time zone to interval | 42846 cannot cast type timestamp without time zone to inet | 42846 cannot cast type timestamp without time zone to jsonb | 42846 cannot cast type timestamp without time zone to integer[]
--> timestamptz '2024-02-09 04:05+01' | 42846 cannot cast type timestamp with time zone to "char" | 2024-02-09 | 03:05:00 | 03:05:00+00 | 42846 cannot cast type timestamp with time zone to interval | 42846 cannot cast type timestamp with time zone to inet | 42846 cannot cast type timestamp with time zone to jsonb | 42846 cannot cast type timestamp with time zone to integer[]
--> interval '26 hours' | 42846 cannot cast type interval to "char" | 42846 cannot cast type interval to date | 02:00:00 | 42846 cannot cast type interval to time with time zone | 26:00:00 | 42846 cannot cast type interval to inet | 42846 cannot cast type interval to jsonb | 42846 cannot cast type interval to integer[]
--> cidr '10/8' | 42846 cannot cast type cidr to "char" | 42846 cannot cast type cidr to date | 42846 cannot cast type cidr to time without time zone | 42846 cannot cast type cidr to time with time zone | 42846 cannot cast type cidr to interval | 10.0.0.0/8 | 42846 cannot cast type cidr to jsonb | 42846 cannot cast type cidr to integer[]
--> '1'::json | 42846 cannot cast type json to "char" | 42846 cannot cast type json to date | 42846 cannot cast type json to time without time zone | 42846 cannot cast type json to time with time zone | 42846 cannot cast type json to interval | 42846 cannot cast type json to inet | 1 | 42846 cannot cast type json to integer[]
--> '1'::jsonb | 42846 cannot cast type jsonb to "char" | 42846 cannot cast type jsonb to date | 42846 cannot cast type jsonb to time without time zone | 42846 cannot cast type jsonb to time with time zone | 42846 cannot cast type jsonb to interval | 42846 cannot cast type jsonb to inet | 1 | 42846 cannot cast type jsonb to integer[]
--> array[1.5] | 42846 cannot cast type numeric[] to "char" | 42846 cannot cast type numeric[] to date | 42846 cannot cast type numeric[] to time without time zone | 42846 cannot cast type numeric[] to time with time zone | 42846 cannot cast type numeric[] to interval | 42846 cannot cast type numeric[] to inet | 42846 cannot cast type numeric[] to jsonb | {2}

-- Numbers.
select x, y,
  outcome('pg_typeof(null::%s + null::%s)', x, y) as sum,
  outcome('pg_typeof(null::%s / null::%s)', x, y) as quotient,
  outcome('pg_typeof(null::%s ^ null::%s)', x, y) as power,
  outcome('pg_typeof(coalesce(null::%s, null::%s))', x, y) as either
from unnest(array['int2', 'int4', 'int8', 'numeric', 'float4', 'float8', 'money', 'oid']) with ordinality a (x, i),
  unnest(array['int2', 'int8', 'numeric', 'float4', 'float8', 'money', 'text']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, sum text, quotient text, power text, either text)
--> int2 | int2 | smallint | smallint | double precision | smallint
--> int2 | int8 | bigint | bigint | double precision | bigint
--> int2 | numeric | numeric | numeric | numeric | numeric
--> int2 | float4 | double precision | double precision | double precision | real
--> int2 | float8 | double precision | double precision | double precision | double precision
--> int2 | money | 42883 operator does not exist: smallint + money | 42883 operator does not exist: smallint / money | 42883 operator does not exist: smallint ^ money | 42846 COALESCE could not convert type money to smallint
--> int2 | text | 42883 operator does not exist: smallint + text | 42883 operator does not exist: smallint / text | 42883 operator does not exist: smallint ^ text | 42804 COALESCE types smallint and text cannot be matched
--> int4 | int2 | integer | integer | double precision | integer
--> int4 | int8 | bigint | bigint | double precision | bigint
--> int4 | numeric | numeric | numeric | numeric | numeric
--> int4 | float4 | double precision | double precision | double precision | real
--> int4 | float8 | double precision | double precision | double precision | double precision
--> int4 | money | 42883 operator does not exist: integer + money | 42883 operator does not exist: integer / money | 42883 operator does not exist: integer ^ money | 42846 COALESCE could not convert type money to integer
--> int4 | text | 42883 operator does not exist: integer + text | 42883 operator does not exist: integer / text | 42883 operator does not exist: integer ^ text | 42804 COALESCE types integer and text cannot be matched
--> int8 | int2 | bigint | bigint | double precision | bigint
--> int8 | int8 | bigint | bigint | double precision | bigint
--> int8 | numeric | numeric | numeric | numeric | numeric
--> int8 | float4 | double precision | double precision | double precision | real
--> int8 | float8 | double precision | double precision | double precision | double precision
--> int8 | money | 42883 operator does not exist: bigint + money | 42883 operator does not exist: bigint / money | 42883 operator does not exist: bigint ^ money | 42846 COALESCE could not convert type money to bigint
--> int8 | text | 42883 operator does not exist: bigint + text | 42883 operator does not exist: bigint / text | 42883 operator does not exist: bigint ^ text | 42804 COALESCE types bigint and text cannot be matched
--> numeric | int2 | numeric | numeric | numeric | numeric
--> numeric | int8 | numeric | numeric | numeric | numeric
--> numeric | numeric | numeric | numeric | numeric | numeric
--> numeric | float4 | double precision | double precision | double precision | real
--> numeric | float8 | double precision | double precision | double precision | double precision
--> numeric | money | 42883 operator does not exist: numeric + money | 42883 operator does not exist: numeric / money | 42883 operator does not exist: numeric ^ money | 42846 COALESCE could not convert type money to numeric
--> numeric | text | 42883 operator does not exist: numeric + text | 42883 operator does not exist: numeric / text | 42883 operator does not exist: numeric ^ text | 42804 COALESCE types numeric and text cannot be matched
--> float4 | int2 | double precision | double precision | double precision | real
--> float4 | int8 | double precision | double precision | double precision | real
--> float4 | numeric | double precision | double precision | double precision | real
--> float4 | float4 | real | real | double precision | real
--> float4 | float8 | double precision | double precision | double precision | double precision
--> float4 | money | 42883 operator does not exist: real + money | 42883 operator does not exist: real / money | 42883 operator does not exist: real ^ money | 42846 COALESCE could not convert type money to real
--> float4 | text | 42883 operator does not exist: real + text | 42883 operator does not exist: real / text | 42883 operator does not exist: real ^ text | 42804 COALESCE types real and text cannot be matched
--> float8 | int2 | double precision | double precision | double precision | double precision
--> float8 | int8 | double precision | double precision | double precision | double precision
--> float8 | numeric | double precision | double precision | double precision | double precision
--> float8 | float4 | double precision | double precision | double precision | double precision
--> float8 | float8 | double precision | double precision | double precision | double precision
--> float8 | money | 42883 operator does not exist: double precision + money | 42883 operator does not exist: double precision / money | 42883 operator does not exist: double precision ^ money | 42846 COALESCE could not convert type money to double precision
--> float8 | text | 42883 operator does not exist: double precision + text | 42883 operator does not exist: double precision / text | 42883 operator does not exist: double precision ^ text | 42804 COALESCE types double precision and text cannot be matched
--> money | int2 | 42883 operator does not exist: money + smallint | money | 42883 operator does not exist: money ^ smallint | 42846 COALESCE could not convert type smallint to money
--> money | int8 | 42883 operator does not exist: money + bigint | money | 42883 operator does not exist: money ^ bigint | 42846 COALESCE could not convert type bigint to money
--> money | numeric | 42883 operator does not exist: money + numeric | money | 42883 operator does not exist: money ^ numeric | 42846 COALESCE could not convert type numeric to money
--> money | float4 | 42883 operator does not exist: money + real | money | 42883 operator does not exist: money ^ real | 42846 COALESCE could not convert type real to money
--> money | float8 | 42883 operator does not exist: money + double precision | money | 42883 operator does not exist: money ^ double precision | 42846 COALESCE could not convert type double precision to money
--> money | money | money | double precision | 42883 operator does not exist: money ^ money | money
--> money | text | 42883 operator does not exist: money + text | 42883 operator does not exist: money / text | 42883 operator does not exist: money ^ text | 42804 COALESCE types money and text cannot be matched
--> oid | int2 | 42883 operator does not exist: oid + smallint | 42883 operator does not exist: oid / smallint | 42883 operator does not exist: oid ^ smallint | oid
--> oid | int8 | 42883 operator does not exist: oid + bigint | 42883 operator does not exist: oid / bigint | 42883 operator does not exist: oid ^ bigint | oid
--> oid | numeric | 42883 operator does not exist: oid + numeric | 42883 operator does not exist: oid / numeric | 42883 operator does not exist: oid ^ numeric | 42846 COALESCE could not convert type numeric to oid
--> oid | float4 | 42883 operator does not exist: oid + real | 42883 operator does not exist: oid / real | 42883 operator does not exist: oid ^ real | 42846 COALESCE could not convert type real to oid
--> oid | float8 | 42883 operator does not exist: oid + double precision | 42883 operator does not exist: oid / double precision | 42883 operator does not exist: oid ^ double precision | 42846 COALESCE could not convert type double precision to oid
--> oid | money | 42883 operator does not exist: oid + money | 42883 operator does not exist: oid / money | 42883 operator does not exist: oid ^ money | 42846 COALESCE could not convert type money to oid
--> oid | text | 42883 operator does not exist: oid + text | 42883 operator does not exist: oid / text | 42883 operator does not exist: oid ^ text | 42804 COALESCE types oid and text cannot be matched

-- Times.
select x, y,
  outcome('pg_typeof(null::%s + null::%s)', x, y) as sum,
  outcome('pg_typeof(null::%s - null::%s)', x, y) as difference,
  outcome('pg_typeof(null::%s < null::%s)', x, y) as is_less,
  outcome('pg_typeof(coalesce(null::%s, null::%s))', x, y) as either
from unnest(array['date', 'time', 'timetz', 'timestamp', 'timestamptz', 'interval']) with ordinality a (x, i),
  unnest(array['int4', 'date', 'time', 'timetz', 'timestamp', 'timestamptz', 'interval']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, sum text, difference text, is_less text, either text)
--> date | int4 | date | date | 42883 operator does not exist: date < integer | 42804 COALESCE types date and integer cannot be matched
--> date | date | 42883 operator does not exist: date + date | integer | boolean | date
--> date | time | timestamp without time zone | timestamp without time zone | 42883 operator does not exist: date < time without time zone | 42846 COALESCE could not convert type time without time zone to date
--> date | timetz | timestamp with time zone | 42883 operator does not exist: date - time with time zone | 42883 operator does not exist: date < time with time zone | 42846 COALESCE could not convert type time with time zone to date
--> date | timestamp | 42883 operator does not exist: date + timestamp without time zone | interval | boolean | timestamp without time zone
--> date | timestamptz | 42883 operator does not exist: date + timestamp with time zone | interval | boolean | timestamp with time zone
--> date | interval | timestamp without time zone | timestamp without time zone | 42883 operator does not exist: date < interval | 42804 COALESCE types date and interval cannot be matched
--> time | int4 | 42883 operator does not exist: time without time zone + integer | 42883 operator does not exist: time without time zone - integer | 42883 operator does not exist: time without time zone < integer | 42804 COALESCE types time without time zone and integer cannot be matched
--> time | date | timestamp without time zone | 42883 operator does not exist: time without time zone - date | 42883 operator does not exist: time without time zone < date | 42846 COALESCE could not convert type date to time without time zone
--> time | time | 42725 operator is not unique: time without time zone + time without time zone | interval | boolean | time without time zone
--> time | timetz | time with time zone | 42883 operator does not exist: time without time zone - time with time zone | boolean | time with time zone
--> time | timestamp | timestamp without time zone | 42883 operator does not exist: time without time zone - timestamp without time zone | 42883 operator does not exist: time without time zone < timestamp without time zone | 42846 COALESCE could not convert type timestamp without time zone to time without time zone
--> time | timestamptz | timestamp with time zone | 42883 operator does not exist: time without time zone - timestamp with time zone | 42883 operator does not exist: time without time zone < timestamp with time zone | 42846 COALESCE could not convert type timestamp with time zone to time without time zone
--> time | interval | time without time zone | time without time zone | boolean | 42804 COALESCE types time without time zone and interval cannot be matched
--> timetz | int4 | 42883 operator does not exist: time with time zone + integer | 42883 operator does not exist: time with time zone - integer | 42883 operator does not exist: time with time zone < integer | 42804 COALESCE types time with time zone and integer cannot be matched
--> timetz | date | timestamp with time zone | 42883 operator does not exist: time with time zone - date | 42883 operator does not exist: time with time zone < date | 42846 COALESCE could not convert type date to time with time zone
--> timetz | time | time with time zone | time with time zone | boolean | time with time zone
--> timetz | timetz | 42883 operator does not exist: time with time zone + time with time zone | 42883 operator does not exist: time with time zone - time with time zone | boolean | time with time zone
--> timetz | timestamp | 42883 operator does not exist: time with time zone + timestamp without time zone | 42883 operator does not exist: time with time zone - timestamp without time zone | 42883 operator does not exist: time with time zone < timestamp without time zone | 42846 COALESCE could not convert type timestamp without time zone to time with time zone
--> timetz | timestamptz | 42883 operator does not exist: time with time zone + timestamp with time zone | 42883 operator does not exist: time with time zone - timestamp with time zone | 42883 operator does not exist: time with time zone < timestamp with time zone | 42846 COALESCE could not convert type timestamp with time zone to time with time zone
--> timetz | interval | time with time zone | time with time zone | 42883 operator does not exist: time with time zone < interval | 42804 COALESCE types time with time zone and interval cannot be matched
--> timestamp | int4 | 42883 operator does not exist: timestamp without time zone + integer | 42883 operator does not exist: timestamp without time zone - integer | 42883 operator does not exist: timestamp without time zone < integer | 42804 COALESCE types timestamp without time zone and integer cannot be matched
--> timestamp | date | 42883 operator does not exist: timestamp without time zone + date | interval | boolean | timestamp without time zone
--> timestamp | time | timestamp without time zone | timestamp without time zone | 42883 operator does not exist: timestamp without time zone < time without time zone | 42846 COALESCE could not convert type time without time zone to timestamp without time zone
--> timestamp | timetz | 42883 operator does not exist: timestamp without time zone + time with time zone | 42883 operator does not exist: timestamp without time zone - time with time zone | 42883 operator does not exist: timestamp without time zone < time with time zone | 42846 COALESCE could not convert type time with time zone to timestamp without time zone
--> timestamp | timestamp | 42883 operator does not exist: timestamp without time zone + timestamp without time zone | interval | boolean | timestamp without time zone
--> timestamp | timestamptz | 42883 operator does not exist: timestamp without time zone + timestamp with time zone | interval | boolean | timestamp with time zone
--> timestamp | interval | timestamp without time zone | timestamp without time zone | 42883 operator does not exist: timestamp without time zone < interval | 42804 COALESCE types timestamp without time zone and interval cannot be matched
--> timestamptz | int4 | 42883 operator does not exist: timestamp with time zone + integer | 42883 operator does not exist: timestamp with time zone - integer | 42883 operator does not exist: timestamp with time zone < integer | 42804 COALESCE types timestamp with time zone and integer cannot be matched
--> timestamptz | date | 42883 operator does not exist: timestamp with time zone + date | interval | boolean | timestamp with time zone
--> timestamptz | time | timestamp with time zone | timestamp with time zone | 42883 operator does not exist: timestamp with time zone < time without time zone | 42846 COALESCE could not convert type time without time zone to timestamp with time zone
--> timestamptz | timetz | 42883 operator does not exist: timestamp with time zone + time with time zone | 42883 operator does not exist: timestamp with time zone - time with time zone | 42883 operator does not exist: timestamp with time zone < time with time zone | 42846 COALESCE could not convert type time with time zone to timestamp with time zone
--> timestamptz | timestamp | 42883 operator does not exist: timestamp with time zone + timestamp without time zone | interval | boolean | timestamp with time zone
--> timestamptz | timestamptz | 42883 operator does not exist: timestamp with time zone + timestamp with time zone | interval | boolean | timestamp with time zone
--> timestamptz | interval | timestamp with time zone | timestamp with time zone | 42883 operator does not exist: timestamp with time zone < interval | 42804 COALESCE types timestamp with time zone and interval cannot be matched
--> interval | int4 | 42883 operator does not exist: interval + integer | 42883 operator does not exist: interval - integer | 42883 operator does not exist: interval < integer | 42804 COALESCE types interval and integer cannot be matched
--> interval | date | timestamp without time zone | 42883 operator does not exist: interval - date | 42883 operator does not exist: interval < date | 42804 COALESCE types interval and date cannot be matched
--> interval | time | time without time zone | interval | boolean | 42804 COALESCE types interval and time without time zone cannot be matched
--> interval | timetz | time with time zone | 42883 operator does not exist: interval - time with time zone | 42883 operator does not exist: interval < time with time zone | 42804 COALESCE types interval and time with time zone cannot be matched
--> interval | timestamp | timestamp without time zone | 42883 operator does not exist: interval - timestamp without time zone | 42883 operator does not exist: interval < timestamp without time zone | 42804 COALESCE types interval and timestamp without time zone cannot be matched
--> interval | timestamptz | timestamp with time zone | 42883 operator does not exist: interval - timestamp with time zone | 42883 operator does not exist: interval < timestamp with time zone | 42804 COALESCE types interval and timestamp with time zone cannot be matched
--> interval | interval | interval | interval | boolean | interval

-- Texts and arrays.
select x, y,
  outcome('pg_typeof(null::%s || null::%s)', x, y) as joined,
  outcome('pg_typeof(null::%s = null::%s)', x, y) as is_equal,
  outcome('pg_typeof(coalesce(null::%s, null::%s))', x, y) as either
from unnest(array['text', 'varchar', 'bpchar', 'name', 'bytea', 'int4', 'int4[]', 'varchar[]', 'jsonb']) with ordinality a (x, i),
  unnest(array['text', 'varchar', 'bpchar', 'name', 'int8', 'int8[]', 'text[]']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, joined text, is_equal text, either text)
--> text | text | text | boolean | text
--> text | varchar | text | boolean | text
--> text | bpchar | text | boolean | text
--> text | name | text | boolean | text
--> text | int8 | text | 42883 operator does not exist: text = bigint | 42804 COALESCE types text and bigint cannot be matched
--> text | int8[] | 42883 operator does not exist: text || bigint[] | 42883 operator does not exist: text = bigint[] | 42804 COALESCE types text and bigint[] cannot be matched
--> text | text[] | text[] | 42883 operator does not exist: text = text[] | 42804 COALESCE types text and text[] cannot be matched
--> varchar | text | text | boolean | character varying
--> varchar | varchar | text | boolean | character varying
--> varchar | bpchar | text | boolean | character varying
--> varchar | name | text | boolean | name
--> varchar | int8 | text | 42883 operator does not exist: character varying = bigint | 42804 COALESCE types character varying and bigint cannot be matched
--> varchar | int8[] | 42883 operator does not exist: character varying || bigint[] | 42883 operator does not exist: character varying = bigint[] | 42804 COALESCE types character varying and bigint[] cannot be matched
--> varchar | text[] | character varying[] | 42883 operator does not exist: character varying = text[] | 42804 COALESCE types character varying and text[] cannot be matched
--> bpchar | text | text | boolean | character
--> bpchar | varchar | text | boolean | character
--> bpchar | bpchar | text | boolean | character
--> bpchar | name | text | boolean | name
--> bpchar | int8 | text | 42883 operator does not exist: character = bigint | 42804 COALESCE types character and bigint cannot be matched
--> bpchar | int8[] | 42883 operator does not exist: character || bigint[] | 42883 operator does not exist: character = bigint[] | 42804 COALESCE types character and bigint[] cannot be matched
--> bpchar | text[] | character[] | 42883 operator does not exist: character = text[] | 42804 COALESCE types character and text[] cannot be matched
--> name | text | text | boolean | name
--> name | varchar | text | boolean | name
--> name | bpchar | text | boolean | name
--> name | name | text | boolean | name
--> name | int8 | text | 42883 operator does not exist: name = bigint | 42804 COALESCE types name and bigint cannot be matched
--> name | int8[] | 42883 operator does not exist: name || bigint[] | 42883 operator does not exist: name = bigint[] | 42804 COALESCE types name and bigint[] cannot be matched
--> name | text[] | name[] | 42883 operator does not exist: name = text[] | 42804 COALESCE types name and text[] cannot be matched
--> bytea | text | text | 42883 operator does not exist: bytea = text | 42804 COALESCE types bytea and text cannot be matched
--> bytea | varchar | text | 42883 operator does not exist: bytea = character varying | 42804 COALESCE types bytea and character varying cannot be matched
--> bytea | bpchar | text | 42883 operator does not exist: bytea = character | 42804 COALESCE types bytea and character cannot be matched
--> bytea | name | text | 42883 operator does not exist: bytea = name | 42804 COALESCE types bytea and name cannot be matched
--> bytea | int8 | 42883 operator does not exist: bytea || bigint | 42883 operator does not exist: bytea = bigint | 42804 COALESCE types bytea and bigint cannot be matched
--> bytea | int8[] | 42883 operator does not exist: bytea || bigint[] | 42883 operator does not exist: bytea = bigint[] | 42804 COALESCE types bytea and bigint[] cannot be matched
--> bytea | text[] | 42883 operator does not exist: bytea || text[] | 42883 operator does not exist: bytea = text[] | 42804 COALESCE types bytea and text[] cannot be matched
--> int4 | text | text | 42883 operator does not exist: integer = text | 42804 COALESCE types integer and text cannot be matched
--> int4 | varchar | text | 42883 operator does not exist: integer = character varying | 42804 COALESCE types integer and character varying cannot be matched
--> int4 | bpchar | text | 42883 operator does not exist: integer = character | 42804 COALESCE types integer and character cannot be matched
--> int4 | name | text | 42883 operator does not exist: integer = name | 42804 COALESCE types integer and name cannot be matched
--> int4 | int8 | 42883 operator does not exist: integer || bigint | boolean | bigint
--> int4 | int8[] | bigint[] | 42883 operator does not exist: integer = bigint[] | 42804 COALESCE types integer and bigint[] cannot be matched
--> int4 | text[] | 42883 operator does not exist: integer || text[] | 42883 operator does not exist: integer = text[] | 42804 COALESCE types integer and text[] cannot be matched
--> int4[] | text | 42883 operator does not exist: integer[] || text | 42883 operator does not exist: integer[] = text | 42804 COALESCE types integer[] and text cannot be matched
--> int4[] | varchar | 42883 operator does not exist: integer[] || character varying | 42883 operator does not exist: integer[] = character varying | 42804 COALESCE types integer[] and character varying cannot be matched
--> int4[] | bpchar | 42883 operator does not exist: integer[] || character | 42883 operator does not exist: integer[] = character | 42804 COALESCE types integer[] and character cannot be matched
--> int4[] | name | 42883 operator does not exist: integer[] || name | 42883 operator does not exist: integer[] = name | 42804 COALESCE types integer[] and name cannot be matched
--> int4[] | int8 | bigint[] | 42883 operator does not exist: integer[] = bigint | 42804 COALESCE types integer[] and bigint cannot be matched
--> int4[] | int8[] | bigint[] | 42883 operator does not exist: integer[] = bigint[] | bigint[]
--> int4[] | text[] | 42883 operator does not exist: integer[] || text[] | 42883 operator does not exist: integer[] = text[] | 42846 COALESCE could not convert type text[] to integer[]
--> varchar[] | text | character varying[] | 42883 operator does not exist: character varying[] = text | 42804 COALESCE types character varying[] and text cannot be matched
--> varchar[] | varchar | character varying[] | 42883 operator does not exist: character varying[] = character varying | 42804 COALESCE types character varying[] and character varying cannot be matched
--> varchar[] | bpchar | character varying[] | 42883 operator does not exist: character varying[] = character | 42804 COALESCE types character varying[] and character cannot be matched
--> varchar[] | name | name[] | 42883 operator does not exist: character varying[] = name | 42804 COALESCE types character varying[] and name cannot be matched
--> varchar[] | int8 | 42883 operator does not exist: character varying[] || bigint | 42883 operator does not exist: character varying[] = bigint | 42804 COALESCE types character varying[] and bigint cannot be matched
--> varchar[] | int8[] | 42883 operator does not exist: character varying[] || bigint[] | 42883 operator does not exist: character varying[] = bigint[] | 42846 COALESCE could not convert type bigint[] to character varying[]
--> varchar[] | text[] | character varying[] | 42883 operator does not exist: character varying[] = text[] | character varying[]
--> jsonb | text | text | 42883 operator does not exist: jsonb = text | 42804 COALESCE types jsonb and text cannot be matched
--> jsonb | varchar | text | 42883 operator does not exist: jsonb = character varying | 42804 COALESCE types jsonb and character varying cannot be matched
--> jsonb | bpchar | text | 42883 operator does not exist: jsonb = character | 42804 COALESCE types jsonb and character cannot be matched
--> jsonb | name | text | 42883 operator does not exist: jsonb = name | 42804 COALESCE types jsonb and name cannot be matched
--> jsonb | int8 | 42883 operator does not exist: jsonb || bigint | 42883 operator does not exist: jsonb = bigint | 42804 COALESCE types jsonb and bigint cannot be matched
--> jsonb | int8[] | 42883 operator does not exist: jsonb || bigint[] | 42883 operator does not exist: jsonb = bigint[] | 42804 COALESCE types jsonb and bigint[] cannot be matched
--> jsonb | text[] | 42883 operator does not exist: jsonb || text[] | 42883 operator does not exist: jsonb = text[] | 42804 COALESCE types jsonb and text[] cannot be matched

-- A literal without a type takes one from its neighbour; aggregates have types of their own.
select x,
  outcome('pg_typeof(null::%s + null)', x) as plus,
  outcome('pg_typeof(null::%s - null)', x) as minus,
  outcome('pg_typeof(sum(null::%s))', x) as total,
  outcome('pg_typeof(avg(null::%s))', x) as mean,
  outcome('pg_typeof(max(null::%s))', x) as most,
  outcome('count(distinct null::%s)', x) as distinct_count
from unnest(array[
  'bool', 'int2', 'int4', 'int8', 'numeric', 'float4', 'money', 'varchar', 'name', 'bytea', 'date', 'time',
  'timestamp', 'interval', 'inet', 'uuid', 'jsonb', 'json', 'int4[]', 'int4range', 'point', 'bit', 'pg_lsn']) x;
--> (x text, plus text, minus text, total text, mean text, most text, distinct_count text)
--> bool | 42883 operator does not exist: boolean + unknown | 42883 operator does not exist: boolean - unknown | 42883 function sum(boolean) does not exist | 42883 function avg(boolean) does not exist | 42883 function max(boolean) does not exist | 0
--> int2 | smallint | smallint | bigint | numeric | smallint | 0
--> int4 | integer | integer | bigint | numeric | integer | 0
--> int8 | bigint | bigint | numeric | numeric | bigint | 0
--> numeric | numeric | numeric | numeric | numeric | numeric | 0
--> float4 | real | real | real | double precision | real | 0
--> money | money | money | money | 42883 function avg(money) does not exist | money | 0
--> varchar | 42883 operator does not exist: character varying + unknown | 42883 operator does not exist: character varying - unknown | 42883 function sum(character varying) does not exist | 42883 function avg(character varying) does not exist | text | 0
--> name | 42883 operator does not exist: name + unknown | 42883 operator does not exist: name - unknown | 42883 function sum(name) does not exist | 42883 function avg(name) does not exist | text | 0
--> bytea | 42883 operator does not exist: bytea + unknown | 42883 operator does not exist: bytea - unknown | 42883 function sum(bytea) does not exist | 42883 function avg(bytea) does not exist | 42883 function max(bytea) does not exist | 0
--> date | 42725 operator is not unique: date + unknown | integer | 42883 function sum(date) does not exist | 42883 function avg(date) does not exist | date | 0
--> time | time without time zone | interval | interval | interval | time without time zone | 0
--> timestamp | timestamp without time zone | interval | 42883 function sum(timestamp without time zone) does not exist | 42883 function avg(timestamp without time zone) does not exist | timestamp without time zone | 0
--> interval | interval | interval | interval | interval | interval | 0
--> inet | inet | bigint | 42883 function sum(inet) does not exist | 42883 function avg(inet) does not exist | inet | 0
--> uuid | 42883 operator does not exist: uuid + unknown | 42883 operator does not exist: uuid - unknown | 42883 function sum(uuid) does not exist | 42883 function avg(uuid) does not exist | 42883 function max(uuid) does not exist | 0
--> jsonb | 42883 operator does not exist: jsonb + unknown | jsonb | 42883 function sum(jsonb) does not exist | 42883 function avg(jsonb) does not exist | 42883 function max(jsonb) does not exist | 0
--> json | 42883 operator does not exist: json + unknown | 42883 operator does not exist: json - unknown | 42883 function sum(json) does not exist | 42883 function avg(json) does not exist | 42883 function max(json) does not exist | 42883 could not identify an equality operator for type json
--> int4[] | 42883 operator does not exist: integer[] + unknown | 42883 operator does not exist: integer[] - unknown | 42883 function sum(integer[]) does not exist | 42883 function avg(integer[]) does not exist | integer[] | 0
--> int4range | int4range | int4range | 42883 function sum(int4range) does not exist | 42883 function avg(int4range) does not exist | 42883 function max(int4range) does not exist | 0
--> point | point | point | 42883 function sum(point) does not exist | 42883 function avg(point) does not exist | 42883 function max(point) does not exist | 42883 could not identify an equality operator for type point
--> bit | 42883 operator does not exist: bit + unknown | 42883 operator does not exist: bit - unknown | 42883 function sum(bit) does not exist | 42883 function avg(bit) does not exist | 42883 function max(bit) does not exist | 0
--> pg_lsn | pg_lsn | numeric | 42883 function sum(pg_lsn) does not exist | 42883 function avg(pg_lsn) does not exist | pg_lsn | 0

-- A cast without a modifier takes the operand's away.
CREATE TABLE widened AS SELECT n::numeric, s::varchar FROM (SELECT 1.5::numeric(2, 1) AS n, 'a'::varchar(1) AS s) narrow;
--> 1 row
INSERT INTO widened VALUES (12.345, 'abc') RETURNING *;
--> (n numeric, s varchar)
--> 12.345 | abc

SELECT jsonb_object_agg(DISTINCT k, '-') FROM (VALUES ('a'), ('a')) v (k);
--> (jsonb_object_agg jsonb)
--> {"a": "-"}
SELECT '1'::json EXCEPT ALL SELECT '1';
--> ERROR | 42883 | could not identify an equality operator for type json
--> position: 8

-- A parameter that is compared twice keeps the type of its first comparison.
PREPARE within AS SELECT $1 BETWEEN low AND high FROM (SELECT date '2020-01-01', timestamptz '2020-01-03 00:00Z') span (low, high);
EXECUTE within ('2020-01-02');
--> (?column? bool)
--> t

-- The values of IN that read no row share a type with the operand, also when they are no constants.
CREATE TABLE listed (f real, c char(3), i int, b int8);
INSERT INTO listed VALUES (0.1, 'a', 16777217, 1);
--> 1 row
CREATE FUNCTION in_variables(x numeric, word text) RETURNS bool[] LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT ARRAY[f IN (x, 0.2), f NOT IN (x, 0.2), f IN (x), c IN (word, word || 'b')] FROM listed);
END $$;
SELECT in_variables(0.1, 'a ');
--> (in_variables _bool)
--> {t,f,f,t}
SELECT f IN (0.1, 0.2, f + 1), f IN (0.1, f + 1), i IN (16777216::real, 1::real) FROM listed;
--> (?column? bool, ?column? bool, ?column? bool)
--> t | f | f

-- WHERE gives a parameter its type before SET does.
PREPARE where_first AS UPDATE listed SET i = $1 WHERE b = $1;
SELECT parameter_types::text FROM pg_prepared_statements WHERE name = 'where_first';
--> (parameter_types text)
--> {bigint}
