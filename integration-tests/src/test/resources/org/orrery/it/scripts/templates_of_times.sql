-- to_char, to_timestamp and to_date with each pattern, and the parts of dates and times.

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

set timezone = 'Asia/Kolkata';

-- Each pattern for a day in the last ISO week of the year before, a day before Christ, and an interval.
select x,
  outcome('to_char(timestamptz ''2021-01-03 00:04:05.012345'', %L)', x) as new_year,
  outcome('to_char(timestamp ''0044-03-15 13:00 BC'', %L)', x) as ides,
  outcome('to_char(interval ''14 months 3 days 26:05:06.7'', %L)', x) as span
from unnest(array[
  'YYYY', 'Y,YYY', 'YYY', 'YY', 'Y', 'IYYY', 'IYY', 'IY', 'I', 'CC', 'BC', 'b.c.', 'AD', 'Q', 'MM', 'FMMM', 'Month',
  'FMMONTH', 'mon', 'RM', 'FMrm', 'WW', 'IW', 'W', 'DDD', 'IDDD', 'DD', 'DDth', 'FMDDTH', 'D', 'ID', 'Day', 'FMDAY',
  'dy', 'J', 'HH', 'HH12', 'HH24', 'FMHH12', 'MI', 'SS', 'SSSS', 'SSSSS', 'MS', 'US', 'FF1', 'FF4', 'FF6', 'AM',
  'p.m.', 'TZ', 'tz', 'TZH', 'TZM', 'OF', 'TMMonth', 'TMDy', 'YYYYth', '"Y"YY', '\"YY\"', '"a\"b"', 'YYYYMMDDHH24MISS',
  'FXYYYY', 'DDSP', 'yyyy-mm-dd', 'é HH24']) x;
--> (x text, new_year text, ides text, span text)
--> YYYY | 2021 | 0044 | 0001
--> Y,YYY | 2,021 | 0,044 | 0,001
--> YYY | 021 | 044 | 001
--> YY | 21 | 44 | 01
--> Y | 1 | 4 | 1
--> IYYY | 2020 | 0044 | 0001
--> IYY | 020 | 044 | 001
--> IY | 20 | 44 | 01
--> I | 0 | 4 | 1
--> CC | 21 | -01 | 00
--> BC | AD | BC | 22007 invalid format specification for an interval value
--> b.c. | a.d. | b.c. | 22007 invalid format specification for an interval value
--> AD | AD | BC | 22007 invalid format specification for an interval value
--> Q | 1 | 1 | 1
--> MM | 01 | 03 | 02
--> FMMM | 1 | 3 | 2
--> Month | «January  » | «March    » | 22007 invalid format specification for an interval value
--> FMMONTH | JANUARY | MARCH | 22007 invalid format specification for an interval value
--> mon | jan | mar | 22007 invalid format specification for an interval value
--> RM | «I   » | «III » | «II  »
--> FMrm | i | iii | ii
--> WW | 01 | 11 | 61
--> IW | 53 | 11 | 05
--> W | 1 | 3 | 1
--> DDD | 003 | 074 | 423
--> IDDD | 371 | 075 | 034
--> DD | 03 | 15 | 03
--> DDth | 03rd | 15th | 03rd
--> FMDDTH | 3RD | 15TH | 3RD
--> D | 1 | 6 | 22007 invalid format specification for an interval value
--> ID | 7 | 5 | 22007 invalid format specification for an interval value
--> Day | «Sunday   » | «Friday   » | 22007 invalid format specification for an interval value
--> FMDAY | SUNDAY | FRIDAY | 22007 invalid format specification for an interval value
--> dy | sun | fri | 22007 invalid format specification for an interval value
--> J | 2459218 | 1705428 | 1721459
--> HH | 12 | 01 | 02
--> HH12 | 12 | 01 | 02
--> HH24 | 00 | 13 | 26
--> FMHH12 | 12 | 1 | 2
--> MI | 04 | 00 | 05
--> SS | 05 | 00 | 06
--> SSSS | 245 | 46800 | 93906
--> SSSSS | 245 | 46800 | 93906
--> MS | 012 | 000 | 700
--> US | 012345 | 000000 | 700000
--> FF1 | 0 | 0 | 7
--> FF4 | 0123 | 0000 | 7000
--> FF6 | 012345 | 000000 | 700000
--> AM | AM | PM | AM
--> p.m. | a.m. | p.m. | a.m.
--> TZ | IST | «» | 22007 invalid format specification for an interval value
--> tz | ist | «» | 22007 invalid format specification for an interval value
--> TZH | +05 | +00 | 22007 invalid format specification for an interval value
--> TZM | 30 | 00 | 22007 invalid format specification for an interval value
--> OF | +05:30 | +00 | 22007 invalid format specification for an interval value
--> TMMonth | January | March | 22007 invalid format specification for an interval value
--> TMDy | Sun | Fri | 22007 invalid format specification for an interval value
--> YYYYth | 2021st | 0044th | 0001st
--> "Y"YY | Y21 | Y44 | Y01
--> \"YY\" | "21" | "44" | "01"
--> "a\"b" | a"b | a"b | a"b
--> YYYYMMDDHH24MISS | 20210103000405 | 00440315130000 | 00010203260506
--> FXYYYY | 2021 | 0044 | 0001
--> DDSP | 03 | 15 | 03
--> yyyy-mm-dd | 2021-01-03 | 0044-03-15 | 0001-02-03
--> é HH24 | é 00 | é 13 | é 26
set timezone = 'UTC';

-- Reading: a text, a semicolon, a template.
select x, outcome('to_timestamp(split_part(%1$L, '';'', 1), split_part(%1$L, '';'', 2))', x) as moment
from unnest(array[
  '2024-02-09;YYYY-MM-DD', '2024/2/9;YYYY-MM-DD', '20240209;YYYYMMDD', '2024  02;YYYY MM', '2024  02;FXYYYY MM',
  ' 2024;YYYY', '2024-02;YYYY--MM', '2024--02;YYYY-MM', '24;YY', '70;YY', '519;YYY', '520;YYY', '5;Y', '2,024;Y,YYY',
  '21 24;CC YY', '21;CC', '-44;YYYY', '44 BC;YYYY BC', '-44 BC;YYYY BC', '0;YYYY', '20000-1130;YYYY-MMDD',
  '200001130;YYYYMMDD', 'February 9;Month DD', 'feb 9;Mon DD', 'february;Mon', 'febr;Month', 'IX;RM', 'xiii;RM',
  '2024 060;YYYY DDD', '2023 366;YYYY DDD', '060;DDD', '2020 53 7;IYYY IW ID', '2021 371;IYYY IDDD', '2024 06;IYYY MM',
  '2024 6;YYYY WW', '2024 2 2;YYYY MM W', '2024 3;YYYY Q', '2460350;J', 'Fri 2024;Dy YYYY', 'Fry 2024;Dy YYYY',
  '9th;DDth', '12:30 AM;HH:MI AM', '12:30 p.m.;HH12:MI a.m.', '13:00;HH:MI', '13:00 PM;HH24:MI AM', '24:00;HH24:MI',
  '3661;SSSS', '86400;SSSS', '5.3;SS.MS', '5.003;SS.MS', '5.3;SS.US', '5.123.456;SS.MS.US', '5.126;SS.FF2', '60;SS',
  '10 +05;HH24 TZH', '10 -05:30;HH24 TZH:TZM', '10 -05;HH24TZH', '10 30;HH24 TZM', '10 +16;HH24 TZH', '10 UTC;HH24 TZ',
  '10 +01;HH24 OF', '2024 2025;YYYY YYYY', '2024 2024;YYYY YYYY', '2024-02-30;YYYY-MM-DD', '2024-13;YYYY-MM',
  '2024;YYYY-MM-DD', '2024-02-09 rest;YYYY-MM-DD', 'x;YYYY', '202;YYYYMM', 'y2024;"y"YYYY', 'z2024;"y"YYYY',
  '2024T10;YYYY"T"HH24', '2024T10;YYYYTHH24', '99999999999;YYYY', ';YYYY', '2024;']) x;
--> (x text, moment text)
--> 2024-02-09;YYYY-MM-DD | 2024-02-09 00:00:00+00
--> 2024/2/9;YYYY-MM-DD | 2024-02-09 00:00:00+00
--> 20240209;YYYYMMDD | 2024-02-09 00:00:00+00
--> 2024  02;YYYY MM | 2024-02-01 00:00:00+00
--> 2024  02;FXYYYY MM | 2024-02-01 00:00:00+00
--> « 2024;YYYY» | 2024-01-01 00:00:00+00
--> 2024-02;YYYY--MM | 2024-02-01 00:00:00+00
--> 2024--02;YYYY-MM | 22008 date/time field value out of range: "2024--02"
--> 24;YY | 2024-01-01 00:00:00+00
--> 70;YY | 1970-01-01 00:00:00+00
--> 519;YYY | 2519-01-01 00:00:00+00
--> 520;YYY | 1520-01-01 00:00:00+00
--> 5;Y | 2005-01-01 00:00:00+00
--> 2,024;Y,YYY | 2024-01-01 00:00:00+00
--> 21 24;CC YY | 2024-01-01 00:00:00+00
--> 21;CC | 2001-01-01 00:00:00+00
--> -44;YYYY | 0044-01-01 00:00:00+00 BC
--> 44 BC;YYYY BC | 0044-01-01 00:00:00+00 BC
--> -44 BC;YYYY BC | 0044-01-01 00:00:00+00
--> 0;YYYY | 0001-01-01 00:00:00+00 BC
--> 20000-1130;YYYY-MMDD | 20000-11-30 00:00:00+00
--> 200001130;YYYYMMDD | 22008 date/time field value out of range: "200001130"
--> February 9;Month DD | 0001-02-09 00:00:00+00 BC
--> feb 9;Mon DD | 0001-02-09 00:00:00+00 BC
--> february;Mon | 0001-02-01 00:00:00+00 BC
--> febr;Month | 22007 invalid value "febr" for "Month"
--> IX;RM | 0001-09-01 00:00:00+00 BC
--> xiii;RM | 0001-12-01 00:00:00+00 BC
--> 2024 060;YYYY DDD | 2024-02-29 00:00:00+00
--> 2023 366;YYYY DDD | 22008 date/time field value out of range: "2023 366"
--> 060;DDD | 22007 cannot calculate day of year without year information
--> 2020 53 7;IYYY IW ID | 2021-01-03 00:00:00+00
--> 2021 371;IYYY IDDD | 2022-01-09 00:00:00+00
--> 2024 06;IYYY MM | 22007 invalid combination of date conventions
--> 2024 6;YYYY WW | 2024-02-05 00:00:00+00
--> 2024 2 2;YYYY MM W | 2024-02-08 00:00:00+00
--> 2024 3;YYYY Q | 2024-01-01 00:00:00+00
--> 2460350;J | 2024-02-09 00:00:00+00
--> Fri 2024;Dy YYYY | 2024-01-01 00:00:00+00
--> Fry 2024;Dy YYYY | 22007 invalid value "Fry" for "Dy"
--> 9th;DDth | 0001-01-09 00:00:00+00 BC
--> 12:30 AM;HH:MI AM | 0001-01-01 00:30:00+00 BC
--> 12:30 p.m.;HH12:MI a.m. | 0001-01-01 12:30:00+00 BC
--> 13:00;HH:MI | 22007 hour "13" is invalid for the 12-hour clock
--> 13:00 PM;HH24:MI AM | 22007 hour "13" is invalid for the 12-hour clock
--> 24:00;HH24:MI | 22008 date/time field value out of range: "24:00"
--> 3661;SSSS | 0001-01-01 01:01:01+00 BC
--> 86400;SSSS | 22008 date/time field value out of range: "86400"
--> 5.3;SS.MS | 0001-01-01 00:00:05.3+00 BC
--> 5.003;SS.MS | 0001-01-01 00:00:05.003+00 BC
--> 5.3;SS.US | 0001-01-01 00:00:05.3+00 BC
--> 5.123.456;SS.MS.US | 0001-01-01 00:00:05.579+00 BC
--> 5.126;SS.FF2 | 0001-01-01 00:00:05.13+00 BC
--> 60;SS | 22008 date/time field value out of range: "60"
--> 10 +05;HH24 TZH | 0001-01-01 05:00:00+00 BC
--> 10 -05:30;HH24 TZH:TZM | 0001-01-01 15:30:00+00 BC
--> 10 -05;HH24TZH | 0001-01-01 15:00:00+00 BC
--> 10 30;HH24 TZM | 0001-01-01 09:30:00+00 BC
--> 10 +16;HH24 TZH | 22009 time zone displacement out of range: "10 +16"
--> 10 UTC;HH24 TZ | 0A000 formatting field "TZ" is only supported in to_char
--> 10 +01;HH24 OF | 0A000 formatting field "OF" is only supported in to_char
--> 2024 2025;YYYY YYYY | 22007 conflicting values for "YYYY" field in formatting string
--> 2024 2024;YYYY YYYY | 2024-01-01 00:00:00+00
--> 2024-02-30;YYYY-MM-DD | 22008 date/time field value out of range: "2024-02-30"
--> 2024-13;YYYY-MM | 22008 date/time field value out of range: "2024-13"
--> 2024;YYYY-MM-DD | 2024-01-01 00:00:00+00
--> 2024-02-09 rest;YYYY-MM-DD | 2024-02-09 00:00:00+00
--> x;YYYY | 22007 invalid value "x" for "YYYY"
--> 202;YYYYMM | 22007 source string too short for "YYYY" formatting field
--> y2024;"y"YYYY | 2024-01-01 00:00:00+00
--> z2024;"y"YYYY | 2024-01-01 00:00:00+00
--> 2024T10;YYYY"T"HH24 | 2024-01-01 10:00:00+00
--> 2024T10;YYYYTHH24 | 2024-01-01 00:00:00+00
--> 99999999999;YYYY | 22008 value for "YYYY" in source string is out of range
--> ;YYYY | 0001-01-01 00:00:00+00 BC
--> 2024; | 0001-01-01 00:00:00+00 BC

-- Parts.
select x,
  outcome('extract(%L from timestamptz ''2021-01-03 04:05:06.789012'')', x) as moment,
  outcome('extract(%L from date ''0101-12-31 BC'')', x) as before_christ,
  outcome('extract(%L from interval ''-1001 years -5 months 40 days 26:05:06.7'')', x) as span
from unnest(array[
  'microseconds', 'milliseconds', 'second', 'minute', 'hour', 'day', 'dow', 'isodow', 'doy', 'week', 'month',
  'quarter', 'year', 'isoyear', 'decade', 'century', 'millennium', 'julian', 'epoch', 'timezone', 'timezone_hour',
  'timezone_minute', 'MINS', 'y', 'fortnight']) x;
--> (x text, moment text, before_christ text, span text)
--> microseconds | 6789012 | 0A000 unit "microseconds" not supported for type date | 6700000
--> milliseconds | 6789.012 | 0A000 unit "milliseconds" not supported for type date | 6700.000
--> second | 6.789012 | 0A000 unit "second" not supported for type date | 6.700000
--> minute | 5 | 0A000 unit "minute" not supported for type date | 5
--> hour | 4 | 0A000 unit "hour" not supported for type date | 26
--> day | 3 | 31 | 40
--> dow | 0 | 1 | 0A000 unit "dow" not supported for type interval
--> isodow | 7 | 1 | 0A000 unit "isodow" not supported for type interval
--> doy | 3 | 365 | 0A000 unit "doy" not supported for type interval
--> week | 53 | 1 | 0A000 unit "week" not supported for type interval
--> month | 1 | 12 | -5
--> quarter | 1 | 4 | 0
--> year | 2021 | -101 | -1001
--> isoyear | 2020 | -100 | 0A000 unit "isoyear" not supported for type interval
--> decade | 202 | -10 | -100
--> century | 21 | -2 | -10
--> millennium | 3 | -1 | -1
--> julian | 2459218.17021746541666666667 | 1684900 | 0A000 unit "julian" not supported for type interval
--> epoch | 1609646706.789012 | -65291443200 | -31598567693.300000
--> timezone | 0 | 0A000 unit "timezone" not supported for type date | 0A000 unit "timezone" not supported for type interval
--> timezone_hour | 0 | 0A000 unit "timezone_hour" not supported for type date | 0A000 unit "timezone_hour" not supported for type interval
--> timezone_minute | 0 | 0A000 unit "timezone_minute" not supported for type date | 0A000 unit "timezone_minute" not supported for type interval
--> MINS | 5 | 0A000 unit "mins" not supported for type date | 5
--> y | 2021 | -101 | -1001
--> fortnight | 22023 unit "fortnight" not recognized for type timestamp with time zone | 22023 unit "fortnight" not recognized for type date | 22023 unit "fortnight" not recognized for type interval

select x,
  outcome('extract(%L from time ''24:00'')', x) as time,
  outcome('extract(%L from timetz ''04:05:06.5-03:30'')', x) as zoned,
  outcome('extract(%L from timestamp ''-infinity'')', x) as endless,
  outcome('date_part(%L, date ''2024-02-29'')', x) as as_float
from unnest(array[
  'microseconds', 'second', 'hour', 'day', 'month', 'year', 'century', 'julian', 'epoch', 'timezone', 'timezone_hour',
  'timezone_minute']) x;
--> (x text, time text, zoned text, endless text, as_float text)
--> microseconds | 0 | 6500000 | NULL | 0
--> second | 0.000000 | 6.500000 | NULL | 0
--> hour | 24 | 4 | NULL | 0
--> day | 0A000 unit "day" not supported for type time without time zone | 0A000 unit "day" not supported for type time with time zone | NULL | 29
--> month | 0A000 unit "month" not supported for type time without time zone | 0A000 unit "month" not supported for type time with time zone | NULL | 2
--> year | 0A000 unit "year" not supported for type time without time zone | 0A000 unit "year" not supported for type time with time zone | -Infinity | 2024
--> century | 0A000 unit "century" not supported for type time without time zone | 0A000 unit "century" not supported for type time with time zone | -Infinity | 21
--> julian | 0A000 unit "julian" not supported for type time without time zone | 0A000 unit "julian" not supported for type time with time zone | -Infinity | 2460370
--> epoch | 86400.000000 | 27306.500000 | -Infinity | 1709164800
--> timezone | 0A000 unit "timezone" not supported for type time without time zone | -12600 | NULL | 0A000 unit "timezone" not supported for type timestamp without time zone
--> timezone_hour | 0A000 unit "timezone_hour" not supported for type time without time zone | -3 | NULL | 0A000 unit "timezone_hour" not supported for type timestamp without time zone
--> timezone_minute | 0A000 unit "timezone_minute" not supported for type time without time zone | -30 | NULL | 0A000 unit "timezone_minute" not supported for type timestamp without time zone

-- Truncation.
select x,
  outcome('date_trunc(%L, timestamp ''2000-12-31 23:59:59.987654'')', x) as moment,
  outcome('date_trunc(%L, timestamp ''0100-06-15 12:30 BC'')', x) as before_christ,
  outcome('date_trunc(%L, timestamptz ''2024-03-10 08:30Z'', ''America/Chicago'')', x) as elsewhere,
  outcome('date_trunc(%L, interval ''-1234 years -5 months -6 days -07:08:09.987654'')', x) as span
from unnest(array[
  'microseconds', 'milliseconds', 'second', 'minute', 'hour', 'day', 'week', 'month', 'quarter', 'year', 'decade',
  'century', 'millennium', 'epoch', 'dow', 'timezone']) x;
--> (x text, moment text, before_christ text, elsewhere text, span text)
--> microseconds | 2000-12-31 23:59:59.987654 | 0100-06-15 12:30:00 BC | 2024-03-10 08:30:00+00 | -1234 years -5 mons -6 days -07:08:09.987654
--> milliseconds | 2000-12-31 23:59:59.987 | 0100-06-15 12:30:00 BC | 2024-03-10 08:30:00+00 | -1234 years -5 mons -6 days -07:08:09.987
--> second | 2000-12-31 23:59:59 | 0100-06-15 12:30:00 BC | 2024-03-10 08:30:00+00 | -1234 years -5 mons -6 days -07:08:09
--> minute | 2000-12-31 23:59:00 | 0100-06-15 12:30:00 BC | 2024-03-10 08:30:00+00 | -1234 years -5 mons -6 days -07:08:00
--> hour | 2000-12-31 23:00:00 | 0100-06-15 12:00:00 BC | 2024-03-10 08:00:00+00 | -1234 years -5 mons -6 days -07:00:00
--> day | 2000-12-31 00:00:00 | 0100-06-15 00:00:00 BC | 2024-03-10 06:00:00+00 | -1234 years -5 mons -6 days
--> week | 2000-12-25 00:00:00 | 0100-06-10 00:00:00 BC | 2024-03-04 06:00:00+00 | 0A000 unit "week" not supported for type interval
--> month | 2000-12-01 00:00:00 | 0100-06-01 00:00:00 BC | 2024-03-01 06:00:00+00 | -1234 years -5 mons
--> quarter | 2000-10-01 00:00:00 | 0100-04-01 00:00:00 BC | 2024-01-01 06:00:00+00 | -1234 years -3 mons
--> year | 2000-01-01 00:00:00 | 0100-01-01 00:00:00 BC | 2024-01-01 06:00:00+00 | -1234 years
--> decade | 2000-01-01 00:00:00 | 0101-01-01 00:00:00 BC | 2020-01-01 06:00:00+00 | -1230 years
--> century | 1901-01-01 00:00:00 | 0100-01-01 00:00:00 BC | 2001-01-01 06:00:00+00 | -1200 years
--> millennium | 1001-01-01 00:00:00 | 1000-01-01 00:00:00 BC | 2001-01-01 06:00:00+00 | -1000 years
--> epoch | 22023 unit "epoch" not recognized for type timestamp without time zone | 22023 unit "epoch" not recognized for type timestamp without time zone | 22023 unit "epoch" not recognized for type timestamp with time zone | 22023 unit "epoch" not recognized for type interval
--> dow | 22023 unit "dow" not recognized for type timestamp without time zone | 22023 unit "dow" not recognized for type timestamp without time zone | 22023 unit "dow" not recognized for type timestamp with time zone | 22023 unit "dow" not recognized for type interval
--> timezone | 0A000 unit "timezone" not supported for type timestamp without time zone | 0A000 unit "timezone" not supported for type timestamp without time zone | 0A000 unit "timezone" not supported for type timestamp with time zone | 0A000 unit "timezone" not supported for type interval

set timezone = 'Europe/Berlin';

-- Adding, where months are short and where clocks change.
select x, y,
  outcome('timestamp %L + interval %L', x, y) as local,
  outcome('timestamptz %L + interval %L', x, y) as zoned,
  outcome('age(timestamptz %1$L + interval %2$L, timestamptz %1$L)', x, y) as age
from unnest(array['2024-01-31 12:00', '2024-02-29 00:00', '2024-03-30 02:30', '2024-10-26 02:30', '0001-01-01 00:00']) with ordinality a (x, i),
  unnest(array['1 month', '-1 year', '1 day', '24 hours', '1 month -1 day', '-1 us', '300000 years']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, local text, zoned text, age text)
--> 2024-01-31 12:00 | 1 month | 2024-02-29 12:00:00 | 2024-02-29 12:00:00+01 | 29 days
--> 2024-01-31 12:00 | -1 year | 2023-01-31 12:00:00 | 2023-01-31 12:00:00+01 | -1 years
--> 2024-01-31 12:00 | 1 day | 2024-02-01 12:00:00 | 2024-02-01 12:00:00+01 | 1 day
--> 2024-01-31 12:00 | 24 hours | 2024-02-01 12:00:00 | 2024-02-01 12:00:00+01 | 1 day
--> 2024-01-31 12:00 | 1 month -1 day | 2024-02-28 12:00:00 | 2024-02-28 12:00:00+01 | 28 days
--> 2024-01-31 12:00 | -1 us | 2024-01-31 11:59:59.999999 | 2024-01-31 11:59:59.999999+01 | -00:00:00.000001
--> 2024-01-31 12:00 | 300000 years | 22008 timestamp out of range | 22008 timestamp out of range | 22008 timestamp out of range
--> 2024-02-29 00:00 | 1 month | 2024-03-29 00:00:00 | 2024-03-29 00:00:00+01 | 1 mon
--> 2024-02-29 00:00 | -1 year | 2023-02-28 00:00:00 | 2023-02-28 00:00:00+01 | -1 years -1 days
--> 2024-02-29 00:00 | 1 day | 2024-03-01 00:00:00 | 2024-03-01 00:00:00+01 | 1 day
--> 2024-02-29 00:00 | 24 hours | 2024-03-01 00:00:00 | 2024-03-01 00:00:00+01 | 1 day
--> 2024-02-29 00:00 | 1 month -1 day | 2024-03-28 00:00:00 | 2024-03-28 00:00:00+01 | 28 days
--> 2024-02-29 00:00 | -1 us | 2024-02-28 23:59:59.999999 | 2024-02-28 23:59:59.999999+01 | -00:00:00.000001
--> 2024-02-29 00:00 | 300000 years | 22008 timestamp out of range | 22008 timestamp out of range | 22008 timestamp out of range
--> 2024-03-30 02:30 | 1 month | 2024-04-30 02:30:00 | 2024-04-30 02:30:00+02 | 1 mon
--> 2024-03-30 02:30 | -1 year | 2023-03-30 02:30:00 | 2023-03-30 02:30:00+02 | -1 years
--> 2024-03-30 02:30 | 1 day | 2024-03-31 02:30:00 | 2024-03-31 03:30:00+02 | 1 day 01:00:00
--> 2024-03-30 02:30 | 24 hours | 2024-03-31 02:30:00 | 2024-03-31 03:30:00+02 | 1 day 01:00:00
--> 2024-03-30 02:30 | 1 month -1 day | 2024-04-29 02:30:00 | 2024-04-29 02:30:00+02 | 30 days
--> 2024-03-30 02:30 | -1 us | 2024-03-30 02:29:59.999999 | 2024-03-30 02:29:59.999999+01 | -00:00:00.000001
--> 2024-03-30 02:30 | 300000 years | 22008 timestamp out of range | 22008 timestamp out of range | 22008 timestamp out of range
--> 2024-10-26 02:30 | 1 month | 2024-11-26 02:30:00 | 2024-11-26 02:30:00+01 | 1 mon
--> 2024-10-26 02:30 | -1 year | 2023-10-26 02:30:00 | 2023-10-26 02:30:00+02 | -1 years
--> 2024-10-26 02:30 | 1 day | 2024-10-27 02:30:00 | 2024-10-27 02:30:00+01 | 1 day
--> 2024-10-26 02:30 | 24 hours | 2024-10-27 02:30:00 | 2024-10-27 02:30:00+02 | 1 day
--> 2024-10-26 02:30 | 1 month -1 day | 2024-11-25 02:30:00 | 2024-11-25 02:30:00+01 | 30 days
--> 2024-10-26 02:30 | -1 us | 2024-10-26 02:29:59.999999 | 2024-10-26 02:29:59.999999+02 | -00:00:00.000001
--> 2024-10-26 02:30 | 300000 years | 22008 timestamp out of range | 22008 timestamp out of range | 22008 timestamp out of range
--> 0001-01-01 00:00 | 1 month | 0001-02-01 00:00:00 | 0001-02-01 00:00:00+00:53:28 | 1 mon
--> 0001-01-01 00:00 | -1 year | 0001-01-01 00:00:00 BC | 0001-01-01 00:00:00+00:53:28 BC | -1 years
--> 0001-01-01 00:00 | 1 day | 0001-01-02 00:00:00 | 0001-01-02 00:00:00+00:53:28 | 1 day
--> 0001-01-01 00:00 | 24 hours | 0001-01-02 00:00:00 | 0001-01-02 00:00:00+00:53:28 | 1 day
--> 0001-01-01 00:00 | 1 month -1 day | 0001-01-31 00:00:00 | 0001-01-31 00:00:00+00:53:28 | 30 days
--> 0001-01-01 00:00 | -1 us | 0001-12-31 23:59:59.999999 BC | 0001-12-31 23:59:59.999999+00:53:28 BC | -00:00:00.000001
--> 0001-01-01 00:00 | 300000 years | 22008 timestamp out of range | 22008 timestamp out of range | 22008 timestamp out of range

-- Fractions of months become days, and fractions of days hours.
select x, y,
  outcome('interval %L * %L::float8', x, y) as times,
  outcome('interval %L / %L::float8', x, y) as divided,
  outcome('justify_interval(interval %L * %L::float8)', x, y) as justified
from unnest(array['1 month', '1 year 1 day', '-5 months 29 days -23:59:59', '1 us', '40 days 100 hours']) with ordinality a (x, i),
  unnest(array['0', '0.5', '-0.3', '7', '1e10', 'NaN']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, times text, divided text, justified text)
--> 1 month | 0 | 00:00:00 | 22012 division by zero | 00:00:00
--> 1 month | 0.5 | 15 days | 2 mons | 15 days
--> 1 month | -0.3 | -9 days | -3 mons -10 days | -9 days
--> 1 month | 7 | 7 mons | 4 days 06:51:25.6896 | 7 mons
--> 1 month | 1e10 | 22008 interval out of range | 00:00:00 | 22008 interval out of range
--> 1 month | NaN | 22008 interval out of range | 22008 interval out of range | 22008 interval out of range
--> 1 year 1 day | 0 | 00:00:00 | 22012 division by zero | 00:00:00
--> 1 year 1 day | 0.5 | 6 mons 12:00:00 | 2 years 2 days | 6 mons 12:00:00
--> 1 year 1 day | -0.3 | -3 mons -18 days -07:12:00 | -3 years -4 mons -3 days -08:00:00 | -3 mons -18 days -07:12:00
--> 1 year 1 day | 7 | 7 years 7 days | 1 mon 21 days 13:42:51.391543 | 7 years 7 days
--> 1 year 1 day | 1e10 | 22008 interval out of range | 00:00:00.000009 | 22008 interval out of range
--> 1 year 1 day | NaN | 22008 interval out of range | 22008 interval out of range | 22008 interval out of range
--> -5 months 29 days -23:59:59 | 0 | 00:00:00 | 22012 division by zero | 00:00:00
--> -5 months 29 days -23:59:59 | 0.5 | -2 mons -1 days +00:00:00.5 | -10 mons +58 days -47:59:58 | -2 mons -23:59:59.5
--> -5 months 29 days -23:59:59 | -0.3 | 1 mon 7 days -09:36:00.3 | 1 year 4 mons -76 days +63:59:56.666667 | 1 mon 6 days 14:23:59.7
--> -5 months 29 days -23:59:59 | 7 | -2 years -11 mons +203 days -167:59:53 | -17 days -10:17:08.391543 | -2 years -4 mons -13 days -23:59:53
--> -5 months 29 days -23:59:59 | 1e10 | 22008 interval out of range | 00:00:00.000242 | 22008 interval out of range
--> -5 months 29 days -23:59:59 | NaN | 22008 interval out of range | 22008 interval out of range | 22008 interval out of range
--> 1 us | 0 | 00:00:00 | 22012 division by zero | 00:00:00
--> 1 us | 0.5 | 00:00:00 | 00:00:00.000002 | 00:00:00
--> 1 us | -0.3 | 00:00:00 | -00:00:00.000003 | 00:00:00
--> 1 us | 7 | 00:00:00.000007 | 00:00:00 | 00:00:00.000007
--> 1 us | 1e10 | 02:46:40 | 00:00:00 | 02:46:40
--> 1 us | NaN | 22008 interval out of range | 22008 interval out of range | 22008 interval out of range
--> 40 days 100 hours | 0 | 00:00:00 | 22012 division by zero | 00:00:00
--> 40 days 100 hours | 0.5 | 20 days 50:00:00 | 80 days 200:00:00 | 22 days 02:00:00
--> 40 days 100 hours | -0.3 | -12 days -30:00:00 | -133 days -341:20:00 | -13 days -06:00:00
--> 40 days 100 hours | 7 | 280 days 700:00:00 | 5 days 31:25:42.857143 | 10 mons 9 days 04:00:00
--> 40 days 100 hours | 1e10 | 22008 interval out of range | 00:00:00.000382 | 22008 interval out of range
--> 40 days 100 hours | NaN | 22008 interval out of range | 22008 interval out of range | 22008 interval out of range
