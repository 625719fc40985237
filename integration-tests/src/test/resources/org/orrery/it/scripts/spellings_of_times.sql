-- How dates, times and intervals may be written, and what is refused.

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

-- Dates.
select x, outcome('%L::date', x) as month_first
from unnest(array[
  '2024-02-29', '2023-02-29', '20240229', '240229', '2024.060', '2023.366', '2024-2-9', '24-02-09', '02/09/24',
  '2/9/2024', '13/9/2024', '2024/02/09', '09.02.2024', 'Feb 9 2024', '9 Feb 2024', '2024 Feb 9', 'February 9, 2024',
  'Fri Feb 9 2024', 'Mon Feb 9 2024', '9-Feb-24', 'Feb-09-2024', '2024-Feb-09', '24-Feb-09', '99-Feb-09', 'Feb 9 69',
  'Feb 9 70', 'Feb 9 24 BC', '0001-01-01 AD', '0000-01-01', '4714-11-24 BC', '4714-11-23 BC', '5874897-12-31',
  '5874898-01-01', 'J0', 'J2460350', 'julian 2460350', 'epoch', '-infinity', ' 2024-02-09 ', '2024-02-09T',
  '2024-02-09 25:00', '2024-02-09 bogus', '2024-02', '2024', '', 'Sept 1 2024', 'Febr 9 2024', '2024-02-09 BC AD',
  '1 2 3', '2024 02 09', '20240209 BC', '12024-02-09', '120240209', '2024-02-09-05', '2024-02-09Z', 'at 2024-02-09',
  'on Feb 9, 2024', '9th Feb 2024', '2024--02-09', '2024-02-0009', '2024-00-10', '2024-04-31', '99999999999-01-01']) x;
--> (x text, month_first text)
--> 2024-02-29 | 2024-02-29
--> 2023-02-29 | 22008 date/time field value out of range: "2023-02-29"
--> 20240229 | 2024-02-29
--> 240229 | 2024-02-29
--> 2024.060 | 2024-02-29
--> 2023.366 | 2024-01-01
--> 2024-2-9 | 2024-02-09
--> 24-02-09 | 22008 date/time field value out of range: "24-02-09"
--> 02/09/24 | 2024-02-09
--> 2/9/2024 | 2024-02-09
--> 13/9/2024 | 22008 date/time field value out of range: "13/9/2024"
--> 2024/02/09 | 2024-02-09
--> 09.02.2024 | 2024-09-02
--> Feb 9 2024 | 2024-02-09
--> 9 Feb 2024 | 2024-02-09
--> 2024 Feb 9 | 2024-02-09
--> February 9, 2024 | 2024-02-09
--> Fri Feb 9 2024 | 2024-02-09
--> Mon Feb 9 2024 | 2024-02-09
--> 9-Feb-24 | 2024-02-09
--> Feb-09-2024 | 2024-02-09
--> 2024-Feb-09 | 2024-02-09
--> 24-Feb-09 | 2009-02-24
--> 99-Feb-09 | 22008 date/time field value out of range: "99-Feb-09"
--> Feb 9 69 | 2069-02-09
--> Feb 9 70 | 1970-02-09
--> Feb 9 24 BC | 0024-02-09 BC
--> 0001-01-01 AD | 0001-01-01
--> 0000-01-01 | 22008 date/time field value out of range: "0000-01-01"
--> 4714-11-24 BC | 4714-11-24 BC
--> 4714-11-23 BC | 22008 date out of range: "4714-11-23 BC"
--> 5874897-12-31 | 5874897-12-31
--> 5874898-01-01 | 22008 date out of range: "5874898-01-01"
--> J0 | 4714-11-24 BC
--> J2460350 | 2024-02-09
--> julian 2460350 | 2024-02-09
--> epoch | 1970-01-01
--> -infinity | -infinity
--> « 2024-02-09 » | 2024-02-09
--> 2024-02-09T | 22007 invalid input syntax for type date: "2024-02-09T"
--> 2024-02-09 25:00 | 22008 date/time field value out of range: "2024-02-09 25:00"
--> 2024-02-09 bogus | 22007 invalid input syntax for type date: "2024-02-09 bogus"
--> 2024-02 | 22007 invalid input syntax for type date: "2024-02"
--> 2024 | 22007 invalid input syntax for type date: "2024"
--> «» | 22007 invalid input syntax for type date: ""
--> Sept 1 2024 | 2024-09-01
--> Febr 9 2024 | 22007 invalid input syntax for type date: "Febr 9 2024"
--> 2024-02-09 BC AD | 22007 invalid input syntax for type date: "2024-02-09 BC AD"
--> 1 2 3 | 2003-01-02
--> 2024 02 09 | 2024-02-09
--> 20240209 BC | 2024-02-09 BC
--> 12024-02-09 | 12024-02-09
--> 120240209 | 12024-02-09
--> 2024-02-09-05 | 22007 invalid input syntax for type date: "2024-02-09-05"
--> 2024-02-09Z | 2024-02-09
--> at 2024-02-09 | 2024-02-09
--> on Feb 9, 2024 | 2024-02-09
--> 9th Feb 2024 | 22007 invalid input syntax for type date: "9th Feb 2024"
--> 2024--02-09 | 2024-02-09
--> 2024-02-0009 | 2024-02-09
--> 2024-00-10 | 22008 date/time field value out of range: "2024-00-10"
--> 2024-04-31 | 22008 date/time field value out of range: "2024-04-31"
--> 99999999999-01-01 | 22008 date/time field value out of range: "99999999999-01-01"

set datestyle = 'iso, dmy';

select x, outcome('%L::date', x) as day_first
from unnest(array[
  '02/09/24', '13/9/2024', '9/13/2024', '24-02-09', '1 2 3', 'Feb 9 24', '24 Feb 9', '09.02.2024', '240229',
  '2024-02-09']) x;
--> (x text, day_first text)
--> 02/09/24 | 2024-09-02
--> 13/9/2024 | 2024-09-13
--> 9/13/2024 | 22008 date/time field value out of range: "9/13/2024"
--> 24-02-09 | 2009-02-24
--> 1 2 3 | 2003-02-01
--> Feb 9 24 | 2024-02-09
--> 24 Feb 9 | 2009-02-24
--> 09.02.2024 | 2024-02-09
--> 240229 | 2024-02-29
--> 2024-02-09 | 2024-02-09
set datestyle = 'iso, ymd';

select x, outcome('%L::date', x) as year_first
from unnest(array['02/09/24', '13/9/2024', '24-02-09', '1 2 3', 'Feb 9 24', '24 Feb 9', '9 Feb 2024', '09.02.2024', '99 1 Feb']) x;
--> (x text, year_first text)
--> 02/09/24 | 2002-09-24
--> 13/9/2024 | 22008 date/time field value out of range: "13/9/2024"
--> 24-02-09 | 2024-02-09
--> 1 2 3 | 2001-02-03
--> Feb 9 24 | 2009-02-24
--> 24 Feb 9 | 2024-02-09
--> 9 Feb 2024 | 2024-02-09
--> 09.02.2024 | 22008 date/time field value out of range: "09.02.2024"
--> 99 1 Feb | 1999-02-01
set datestyle = 'iso, mdy';

-- Times of day.
select x,
  outcome('%L::time', x) as time,
  outcome('%L::timetz', x) as zoned
from unnest(array[
  '04:05', '4:5:6', '04:05:06.789', '04:05:06.9999995', '040506', '0405', '040506.5', 'T040506', 't04:05', '04:05 PM',
  '12:00 AM', '12:30 PM', '13:00 PM', '00:00 AM', '4 PM', '24:00', '24:00:00.1', '23:59:60', '23:59:60.5', '23:60',
  '25:00', '5:06.5', 'allballs', '04:05Z', '04:05 zulu', '04:05-8', '04:05-0830', '04:05+08:30:15', '04:05+16',
  '04:05+15:59', '04:05 PST', '04:05 PDT', '04:05 CET DST', '04:05 Europe/Berlin', '2024-07-01 04:05 Europe/Berlin',
  '2024-07-01 04:05', '04:05 UTC+3', '04:05 + 3', '4', '04:', ':05', '04:05:06:07', '04.05.06', 'h04m05', 'noon',
  '-04:05']) x;
--> (x text, time text, zoned text)
--> 04:05 | 04:05:00 | 04:05:00+00
--> 4:5:6 | 04:05:06 | 04:05:06+00
--> 04:05:06.789 | 04:05:06.789 | 04:05:06.789+00
--> 04:05:06.9999995 | 04:05:07 | 04:05:07+00
--> 040506 | 04:05:06 | 04:05:06+00
--> 0405 | 04:05:00 | 04:05:00+00
--> 040506.5 | 04:05:06.5 | 04:05:06.5+00
--> T040506 | 04:05:06 | 04:05:06+00
--> t04:05 | 04:05:00 | 04:05:00+00
--> 04:05 PM | 16:05:00 | 16:05:00+00
--> 12:00 AM | 00:00:00 | 00:00:00+00
--> 12:30 PM | 12:30:00 | 12:30:00+00
--> 13:00 PM | 22008 date/time field value out of range: "13:00 PM" | 22008 date/time field value out of range: "13:00 PM"
--> 00:00 AM | 00:00:00 | 00:00:00+00
--> 4 PM | 22007 invalid input syntax for type time: "4 PM" | 22007 invalid input syntax for type time with time zone: "4 PM"
--> 24:00 | 24:00:00 | 24:00:00+00
--> 24:00:00.1 | 22008 date/time field value out of range: "24:00:00.1" | 22008 date/time field value out of range: "24:00:00.1"
--> 23:59:60 | 24:00:00 | 24:00:00+00
--> 23:59:60.5 | 22008 date/time field value out of range: "23:59:60.5" | 22008 date/time field value out of range: "23:59:60.5"
--> 23:60 | 22008 date/time field value out of range: "23:60" | 22008 date/time field value out of range: "23:60"
--> 25:00 | 22008 date/time field value out of range: "25:00" | 22008 date/time field value out of range: "25:00"
--> 5:06.5 | 00:05:06.5 | 00:05:06.5+00
--> allballs | 00:00:00 | 00:00:00+00
--> 04:05Z | 04:05:00 | 04:05:00+00
--> 04:05 zulu | 04:05:00 | 04:05:00+00
--> 04:05-8 | 04:05:00 | 04:05:00-08
--> 04:05-0830 | 04:05:00 | 04:05:00-08:30
--> 04:05+08:30:15 | 04:05:00 | 04:05:00+08:30:15
--> 04:05+16 | 22009 time zone displacement out of range: "04:05+16" | 22009 time zone displacement out of range: "04:05+16"
--> 04:05+15:59 | 04:05:00 | 04:05:00+15:59
--> 04:05 PST | 04:05:00 | 04:05:00-08
--> 04:05 PDT | 04:05:00 | 04:05:00-07
--> 04:05 CET DST | 04:05:00 | 04:05:00+02
--> 04:05 Europe/Berlin | 22007 invalid input syntax for type time: "04:05 Europe/Berlin" | 22007 invalid input syntax for type time with time zone: "04:05 Europe/Berlin"
--> 2024-07-01 04:05 Europe/Berlin | 04:05:00 | 04:05:00+02
--> 2024-07-01 04:05 | 04:05:00 | 04:05:00+00
--> 04:05 UTC+3 | 04:05:00 | 04:05:00-03
--> 04:05 + 3 | 04:05:00 | 04:05:00+03
--> 4 | 22007 invalid input syntax for type time: "4" | 22007 invalid input syntax for type time with time zone: "4"
--> 04: | 04:00:00 | 04:00:00+00
--> :05 | 22007 invalid input syntax for type time: ":05" | 22007 invalid input syntax for type time with time zone: ":05"
--> 04:05:06:07 | 22007 invalid input syntax for type time: "04:05:06:07" | 22007 invalid input syntax for type time with time zone: "04:05:06:07"
--> 04.05.06 | 22007 invalid input syntax for type time: "04.05.06" | 22007 invalid input syntax for type time with time zone: "04.05.06"
--> h04m05 | 22007 invalid input syntax for type time: "h04m05" | 22007 invalid input syntax for type time with time zone: "h04m05"
--> noon | 22007 invalid input syntax for type time: "noon" | 22007 invalid input syntax for type time with time zone: "noon"
--> -04:05 | 22007 invalid input syntax for type time: "-04:05" | 22007 invalid input syntax for type time with time zone: "-04:05"

-- Timestamps.
select x,
  outcome('%L::timestamp', x) as local,
  outcome('%L::timestamptz', x) as utc
from unnest(array[
  '2024-02-09 04:05', '2024-02-09T04:05:06Z', '2024-02-09t04:05:06.123456789z', '20240209T040506',
  '20240209 040506-08', '20240209T040506.5+0530', '2024-02-09 040506', '2024-02-09T04', '2024-02-09 04',
  '2024-02-09 24:00', '2024-12-31 23:59:60', 'Fri Feb 09 04:05:06 2024 PST', 'Feb 9 04:05 2024', '04:05 2024-02-09',
  '04:05 PM Feb 9, 2024', '9 Feb 2024 04:05:06 +0100', 'Fri, 09 Feb 2024 04:05:06 GMT',
  '2024-02-09 04:05:06 America/New_York', '2024-02-09 04:05 america/new_york', '2024-02-09 04:05 Mars/Olympus',
  '2024-03-10 02:30 America/New_York', '2024-11-03 01:30 America/New_York', '1880-01-01 America/New_York',
  '2024-07-01 EST5EDT', '2024-07-01 12:00 GMT+3', '2024-07-01 12:00 Etc/GMT+3', '2024-07-01 12:00 XYZ-3:30',
  '2024-07-01 12:00 MSK', '2012-07-01 12:00 MSK', '2024-07-01 12:00 IST', '2024-07-01 12:00 +3 +4', 'J2460350.5',
  'J2460350 04:05-08', 'J2460350T040506', '2024.040 04:05', '0044-03-15 12:00 BC', '0044-03-15 12:00+01 BC',
  '4714-11-24 00:00 BC', '4714-11-23 23:59 BC', '4714-11-24 00:00+01 BC', '200000-01-01', '294277-01-01', 'epoch',
  'epoch 04:05', 'infinity', ' - infinity', '2024-02-09 infinity', '2024-02-09 04:05 04:06', '2024-02-09_04:05',
  '2024-02-09 4:05pm', '2024-02-09 04:05:06,5', '2024-02-09 04:05:06.', '2024-W06-5', '1707451506']) x;
--> (x text, local text, utc text)
--> 2024-02-09 04:05 | 2024-02-09 04:05:00 | 2024-02-09 04:05:00+00
--> 2024-02-09T04:05:06Z | 2024-02-09 04:05:06 | 2024-02-09 04:05:06+00
--> 2024-02-09t04:05:06.123456789z | 2024-02-09 04:05:06.123457 | 2024-02-09 04:05:06.123457+00
--> 20240209T040506 | 2024-02-09 04:05:06 | 2024-02-09 04:05:06+00
--> 20240209 040506-08 | 2024-02-09 04:05:06 | 2024-02-09 12:05:06+00
--> 20240209T040506.5+0530 | 2024-02-09 04:05:06.5 | 2024-02-08 22:35:06.5+00
--> 2024-02-09 040506 | 2024-02-09 04:05:06 | 2024-02-09 04:05:06+00
--> 2024-02-09T04 | 22007 invalid input syntax for type timestamp: "2024-02-09T04" | 22007 invalid input syntax for type timestamp with time zone: "2024-02-09T04"
--> 2024-02-09 04 | 22007 invalid input syntax for type timestamp: "2024-02-09 04" | 22007 invalid input syntax for type timestamp with time zone: "2024-02-09 04"
--> 2024-02-09 24:00 | 2024-02-10 00:00:00 | 2024-02-10 00:00:00+00
--> 2024-12-31 23:59:60 | 2025-01-01 00:00:00 | 2025-01-01 00:00:00+00
--> Fri Feb 09 04:05:06 2024 PST | 2024-02-09 04:05:06 | 2024-02-09 12:05:06+00
--> Feb 9 04:05 2024 | 2024-02-09 04:05:00 | 2024-02-09 04:05:00+00
--> 04:05 2024-02-09 | 22007 invalid input syntax for type timestamp: "04:05 2024-02-09" | 22007 invalid input syntax for type timestamp with time zone: "04:05 2024-02-09"
--> 04:05 PM Feb 9, 2024 | 2024-02-09 16:05:00 | 2024-02-09 16:05:00+00
--> 9 Feb 2024 04:05:06 +0100 | 2024-02-09 04:05:06 | 2024-02-09 03:05:06+00
--> Fri, 09 Feb 2024 04:05:06 GMT | 2024-02-09 04:05:06 | 2024-02-09 04:05:06+00
--> 2024-02-09 04:05:06 America/New_York | 2024-02-09 04:05:06 | 2024-02-09 09:05:06+00
--> 2024-02-09 04:05 america/new_york | 2024-02-09 04:05:00 | 2024-02-09 09:05:00+00
--> 2024-02-09 04:05 Mars/Olympus | 22023 time zone "mars/olympus" not recognized | 22023 time zone "mars/olympus" not recognized
--> 2024-03-10 02:30 America/New_York | 2024-03-10 02:30:00 | 2024-03-10 07:30:00+00
--> 2024-11-03 01:30 America/New_York | 2024-11-03 01:30:00 | 2024-11-03 06:30:00+00
--> 1880-01-01 America/New_York | 1880-01-01 00:00:00 | 1880-01-01 04:56:02+00
--> 2024-07-01 EST5EDT | 2024-07-01 00:00:00 | 2024-07-01 04:00:00+00
--> 2024-07-01 12:00 GMT+3 | 2024-07-01 12:00:00 | 2024-07-01 15:00:00+00
--> 2024-07-01 12:00 Etc/GMT+3 | 2024-07-01 12:00:00 | 2024-07-01 15:00:00+00
--> 2024-07-01 12:00 XYZ-3:30 | 2024-07-01 12:00:00 | 2024-07-01 08:30:00+00
--> 2024-07-01 12:00 MSK | 2024-07-01 12:00:00 | 2024-07-01 09:00:00+00
--> 2012-07-01 12:00 MSK | 2012-07-01 12:00:00 | 2012-07-01 08:00:00+00
--> 2024-07-01 12:00 IST | 2024-07-01 12:00:00 | 2024-07-01 10:00:00+00
--> 2024-07-01 12:00 +3 +4 | 22007 invalid input syntax for type timestamp: "2024-07-01 12:00 +3 +4" | 22007 invalid input syntax for type timestamp with time zone: "2024-07-01 12:00 +3 +4"
--> J2460350.5 | 2024-02-09 12:00:00 | 2024-02-09 12:00:00+00
--> J2460350 04:05-08 | 2024-02-09 04:05:00 | 2024-02-09 12:05:00+00
--> J2460350T040506 | 2024-02-09 04:05:06 | 2024-02-09 04:05:06+00
--> 2024.040 04:05 | 2024-02-09 04:05:00 | 2024-02-09 04:05:00+00
--> 0044-03-15 12:00 BC | 0044-03-15 12:00:00 BC | 0044-03-15 12:00:00+00 BC
--> 0044-03-15 12:00+01 BC | 0044-03-15 12:00:00 BC | 0044-03-15 11:00:00+00 BC
--> 4714-11-24 00:00 BC | 4714-11-24 00:00:00 BC | 4714-11-24 00:00:00+00 BC
--> 4714-11-23 23:59 BC | 22008 timestamp out of range: "4714-11-23 23:59 BC" | 22008 timestamp out of range: "4714-11-23 23:59 BC"
--> 4714-11-24 00:00+01 BC | 4714-11-24 00:00:00 BC | 22008 timestamp out of range: "4714-11-24 00:00+01 BC"
--> 200000-01-01 | 200000-01-01 00:00:00 | 200000-01-01 00:00:00+00
--> 294277-01-01 | 22008 timestamp out of range: "294277-01-01" | 22008 timestamp out of range: "294277-01-01"
--> epoch | 1970-01-01 00:00:00 | 1970-01-01 00:00:00+00
--> epoch 04:05 | 1970-01-01 00:00:00 | 1970-01-01 00:00:00+00
--> infinity | infinity | infinity
--> « - infinity» | -infinity | -infinity
--> 2024-02-09 infinity | infinity | infinity
--> 2024-02-09 04:05 04:06 | 22007 invalid input syntax for type timestamp: "2024-02-09 04:05 04:06" | 22007 invalid input syntax for type timestamp with time zone: "2024-02-09 04:05 04:06"
--> 2024-02-09_04:05 | 2024-02-09 04:05:00 | 2024-02-09 04:05:00+00
--> 2024-02-09 4:05pm | 2024-02-09 16:05:00 | 2024-02-09 16:05:00+00
--> 2024-02-09 04:05:06,5 | 22007 invalid input syntax for type timestamp: "2024-02-09 04:05:06,5" | 22007 invalid input syntax for type timestamp with time zone: "2024-02-09 04:05:06,5"
--> 2024-02-09 04:05:06. | 2024-02-09 04:05:06 | 2024-02-09 04:05:06+00
--> 2024-W06-5 | 22007 invalid input syntax for type timestamp: "2024-W06-5" | 22007 invalid input syntax for type timestamp with time zone: "2024-W06-5"
--> 1707451506 | 22008 date/time field value out of range: "1707451506" | 22008 date/time field value out of range: "1707451506"

-- Intervals.
select x, outcome('%L::interval', x) as span
from unnest(array[
  '1', '1.5', '1 second', '1 s 2 ms 3 us', '1.5 minutes', '1.5 hours', '1.5 days', '1.5 weeks', '1.5 months',
  '1.55 years', '1 decade 2 centuries 3 millennia', '1 mon 1 m', '1 y 2 mon 3 d 4 h 5 min 6 sec', '@ 1 day ago',
  '1 day ago ago', '-1 day +2 hours', '- 1 day', '-1 2:03', '-1-2', '1-2 3 4:05:06', '-1-2 -3 -4:05', '+1-2 -3 +4:05',
  '1-12', '1-11', '1:2', '1:2.5', '1:2:3.4', '1:60', '100:00:60', '-0:00:01', '3 4', '3 days 4', '1 day 1 day',
  '1 hour 2:00', '1 s 0.5 ms', '1.5 s 1 ms', '1d2h', '1day2hours3mins', '1 fortnight', 'day', '1 quarter',
  '2147483647 days', '2147483648 days', '-2147483648 months', '178956971 years', '2562047788 hours',
  '2562047789 hours', '9223372036854775807 us', '0.0000005 s', '1e3 s', '.5 h', '5. h', 'P1Y2M3DT4H5M6S', 'P1W',
  'P1.5Y', 'PT1.5M', 'P-1Y-2M', '-P1Y', 'PT', 'P', 'P1', 'PT36H', 'P0001-02-03T04:05:06', 'P00010203T040506',
  'P0001-02', 'PT04:05', 'P1Y1Y', 'P1H', 'p1d', 'infinity', '']) x;
--> (x text, span text)
--> 1 | 00:00:01
--> 1.5 | 00:00:01.5
--> 1 second | 00:00:01
--> 1 s 2 ms 3 us | 00:00:01.002003
--> 1.5 minutes | 00:01:30
--> 1.5 hours | 01:30:00
--> 1.5 days | 1 day 12:00:00
--> 1.5 weeks | 10 days 12:00:00
--> 1.5 months | 1 mon 15 days
--> 1.55 years | 1 year 7 mons
--> 1 decade 2 centuries 3 millennia | 3210 years
--> 1 mon 1 m | 1 mon 00:01:00
--> 1 y 2 mon 3 d 4 h 5 min 6 sec | 1 year 2 mons 3 days 04:05:06
--> @ 1 day ago | -1 days
--> 1 day ago ago | -1 days
--> -1 day +2 hours | -1 days +02:00:00
--> - 1 day | -1 days
--> -1 2:03 | -1 days +02:03:00
--> -1-2 | -1 years -2 mons
--> 1-2 3 4:05:06 | 1 year 2 mons 3 days 04:05:06
--> -1-2 -3 -4:05 | -1 years -2 mons -3 days -04:05:00
--> +1-2 -3 +4:05 | 1 year 2 mons -3 days +04:05:00
--> 1-12 | 22015 interval field value out of range: "1-12"
--> 1-11 | 1 year 11 mons
--> 1:2 | 01:02:00
--> 1:2.5 | 00:01:02.5
--> 1:2:3.4 | 01:02:03.4
--> 1:60 | 22015 interval field value out of range: "1:60"
--> 100:00:60 | 100:01:00
--> -0:00:01 | -00:00:01
--> 3 4 | 22007 invalid input syntax for type interval: "3 4"
--> 3 days 4 | 3 days 00:00:04
--> 1 day 1 day | 22007 invalid input syntax for type interval: "1 day 1 day"
--> 1 hour 2:00 | 22007 invalid input syntax for type interval: "1 hour 2:00"
--> 1 s 0.5 ms | 00:00:01.0005
--> 1.5 s 1 ms | 22007 invalid input syntax for type interval: "1.5 s 1 ms"
--> 1d2h | 1 day 02:00:00
--> 1day2hours3mins | 22007 invalid input syntax for type interval: "1day2hours3mins"
--> 1 fortnight | 22007 invalid input syntax for type interval: "1 fortnight"
--> day | 22007 invalid input syntax for type interval: "day"
--> 1 quarter | 22007 invalid input syntax for type interval: "1 quarter"
--> 2147483647 days | 2147483647 days
--> 2147483648 days | 22015 interval field value out of range: "2147483648 days"
--> -2147483648 months | -178956970 years -8 mons
--> 178956971 years | 22008 interval out of range
--> 2562047788 hours | 2562047788:00:00
--> 2562047789 hours | 22015 interval field value out of range: "2562047789 hours"
--> 9223372036854775807 us | 2562047788:00:54.775807
--> 0.0000005 s | 00:00:00
--> 1e3 s | 22007 invalid input syntax for type interval: "1e3 s"
--> .5 h | 00:30:00
--> 5. h | 05:00:00
--> P1Y2M3DT4H5M6S | 1 year 2 mons 3 days 04:05:06
--> P1W | 7 days
--> P1.5Y | 1 year 6 mons
--> PT1.5M | 00:01:30
--> P-1Y-2M | -1 years -2 mons
--> -P1Y | 22007 invalid input syntax for type interval: "-P1Y"
--> PT | 00:00:00
--> P | 22007 invalid input syntax for type interval: "P"
--> P1 | 1 year
--> PT36H | 36:00:00
--> P0001-02-03T04:05:06 | 1 year 2 mons 3 days 04:05:06
--> P00010203T040506 | 1 year 2 mons 3 days 04:05:06
--> P0001-02 | 1 year 2 mons
--> PT04:05 | 04:05:00
--> P1Y1Y | 2 years
--> P1H | 22007 invalid input syntax for type interval: "P1H"
--> p1d | 22007 invalid input syntax for type interval: "p1d"
--> infinity | 22007 invalid input syntax for type interval: "infinity"
--> «» | 22007 invalid input syntax for type interval: ""

-- Fields that a type names decide what bare numbers mean, and cut what is finer.
select x, y, outcome('interval %L %s', x, y) as span
from unnest(array['1', '1 2', '1 2:03', '1:02', '1:02:03.456', '1-2', '400 days 25 hours']) with ordinality a (x, i),
  unnest(array[
  'year', 'month', 'day', 'hour', 'minute', 'second(1)', 'year to month', 'day to hour', 'day to minute',
  'day to second(0)', 'hour to minute', 'hour to second', 'minute to second']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, span text)
--> 1 | year | 1 year
--> 1 | month | 1 mon
--> 1 | day | 1 day
--> 1 | hour | 01:00:00
--> 1 | minute | 00:01:00
--> 1 | second(1) | 00:00:01
--> 1 | year to month | 1 mon
--> 1 | day to hour | 01:00:00
--> 1 | day to minute | 00:01:00
--> 1 | day to second(0) | 00:00:01
--> 1 | hour to minute | 00:01:00
--> 1 | hour to second | 00:00:01
--> 1 | minute to second | 00:00:01
--> 1 2 | year | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | month | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | day | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | hour | 1 day 02:00:00
--> 1 2 | minute | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | second(1) | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | year to month | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | day to hour | 1 day 02:00:00
--> 1 2 | day to minute | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | day to second(0) | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | hour to minute | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | hour to second | 22007 invalid input syntax for type interval: "1 2"
--> 1 2 | minute to second | 22007 invalid input syntax for type interval: "1 2"
--> 1 2:03 | year | 00:00:00
--> 1 2:03 | month | 00:00:00
--> 1 2:03 | day | 1 day
--> 1 2:03 | hour | 1 day 02:00:00
--> 1 2:03 | minute | 1 day 02:03:00
--> 1 2:03 | second(1) | 1 day 02:03:00
--> 1 2:03 | year to month | 00:00:00
--> 1 2:03 | day to hour | 1 day 02:00:00
--> 1 2:03 | day to minute | 1 day 02:03:00
--> 1 2:03 | day to second(0) | 1 day 02:03:00
--> 1 2:03 | hour to minute | 1 day 02:03:00
--> 1 2:03 | hour to second | 1 day 02:03:00
--> 1 2:03 | minute to second | 1 day 00:02:03
--> 1:02 | year | 00:00:00
--> 1:02 | month | 00:00:00
--> 1:02 | day | 00:00:00
--> 1:02 | hour | 01:00:00
--> 1:02 | minute | 01:02:00
--> 1:02 | second(1) | 01:02:00
--> 1:02 | year to month | 00:00:00
--> 1:02 | day to hour | 01:00:00
--> 1:02 | day to minute | 01:02:00
--> 1:02 | day to second(0) | 01:02:00
--> 1:02 | hour to minute | 01:02:00
--> 1:02 | hour to second | 01:02:00
--> 1:02 | minute to second | 00:01:02
--> 1:02:03.456 | year | 00:00:00
--> 1:02:03.456 | month | 00:00:00
--> 1:02:03.456 | day | 00:00:00
--> 1:02:03.456 | hour | 01:00:00
--> 1:02:03.456 | minute | 01:02:00
--> 1:02:03.456 | second(1) | 01:02:03.5
--> 1:02:03.456 | year to month | 00:00:00
--> 1:02:03.456 | day to hour | 01:00:00
--> 1:02:03.456 | day to minute | 01:02:00
--> 1:02:03.456 | day to second(0) | 01:02:03
--> 1:02:03.456 | hour to minute | 01:02:00
--> 1:02:03.456 | hour to second | 01:02:03.456
--> 1:02:03.456 | minute to second | 01:02:03.456
--> 1-2 | year | 1 year
--> 1-2 | month | 1 year 2 mons
--> 1-2 | day | 1 year 2 mons
--> 1-2 | hour | 1 year 2 mons
--> 1-2 | minute | 1 year 2 mons
--> 1-2 | second(1) | 1 year 2 mons
--> 1-2 | year to month | 1 year 2 mons
--> 1-2 | day to hour | 1 year 2 mons
--> 1-2 | day to minute | 1 year 2 mons
--> 1-2 | day to second(0) | 1 year 2 mons
--> 1-2 | hour to minute | 1 year 2 mons
--> 1-2 | hour to second | 1 year 2 mons
--> 1-2 | minute to second | 1 year 2 mons
--> 400 days 25 hours | year | 00:00:00
--> 400 days 25 hours | month | 00:00:00
--> 400 days 25 hours | day | 400 days
--> 400 days 25 hours | hour | 400 days 25:00:00
--> 400 days 25 hours | minute | 400 days 25:00:00
--> 400 days 25 hours | second(1) | 400 days 25:00:00
--> 400 days 25 hours | year to month | 00:00:00
--> 400 days 25 hours | day to hour | 400 days 25:00:00
--> 400 days 25 hours | day to minute | 400 days 25:00:00
--> 400 days 25 hours | day to second(0) | 400 days 25:00:00
--> 400 days 25 hours | hour to minute | 400 days 25:00:00
--> 400 days 25 hours | hour to second | 400 days 25:00:00
--> 400 days 25 hours | minute to second | 400 days 25:00:00

set intervalstyle = sql_standard;

select x, outcome('%L::interval', x) as sql_standard
from unnest(array[
  '0', '1 year 2 months', '-1 year -2 months', '3 days 04:05:06.7', '-3 days -04:05:06', '1 year -3 days',
  '-1 month 3 days -0.5 s', '1 day -1 hour', '-0.000001 s', '100 hours', '-1 2:03', '1 mon 1 s']) x;
--> (x text, sql_standard text)
--> 0 | 0
--> 1 year 2 months | 1-2
--> -1 year -2 months | -1-2
--> 3 days 04:05:06.7 | 3 4:05:06.7
--> -3 days -04:05:06 | -3 4:05:06
--> 1 year -3 days | +1-0 -3 +0:00:00
--> -1 month 3 days -0.5 s | -0-1 +3 -0:00:00.5
--> 1 day -1 hour | +0-0 +1 -1:00:00
--> -0.000001 s | -0:00:00.000001
--> 100 hours | 100:00:00
--> -1 2:03 | -1 2:03:00
--> 1 mon 1 s | +0-1 +0 +0:00:01

set intervalstyle = postgres_verbose;

select x, outcome('%L::interval', x) as postgres_verbose
from unnest(array[
  '0', '1 year 2 months', '-1 year -2 months', '3 days 04:05:06.7', '-3 days -04:05:06', '1 year -3 days',
  '-1 month 3 days -0.5 s', '1 day -1 hour', '-0.000001 s', '100 hours', '-1 2:03', '1 mon 1 s']) x;
--> (x text, postgres_verbose text)
--> 0 | @ 0
--> 1 year 2 months | @ 1 year 2 mons
--> -1 year -2 months | @ 1 year 2 mons ago
--> 3 days 04:05:06.7 | @ 3 days 4 hours 5 mins 6.7 secs
--> -3 days -04:05:06 | @ 3 days 4 hours 5 mins 6 secs ago
--> 1 year -3 days | @ 1 year -3 days
--> -1 month 3 days -0.5 s | @ 1 mon -3 days 0.5 secs ago
--> 1 day -1 hour | @ 1 day -1 hours
--> -0.000001 s | @ 0.000001 secs ago
--> 100 hours | @ 100 hours
--> -1 2:03 | @ 1 day -2 hours -3 mins ago
--> 1 mon 1 s | @ 1 mon 1 sec

set intervalstyle = iso_8601;

select x, outcome('%L::interval', x) as iso_8601
from unnest(array[
  '0', '1 year 2 months', '-1 year -2 months', '3 days 04:05:06.7', '-3 days -04:05:06', '1 year -3 days',
  '-1 month 3 days -0.5 s', '1 day -1 hour', '-0.000001 s', '100 hours', '-1 2:03', '1 mon 1 s']) x;
--> (x text, iso_8601 text)
--> 0 | PT0S
--> 1 year 2 months | P1Y2M
--> -1 year -2 months | P-1Y-2M
--> 3 days 04:05:06.7 | P3DT4H5M6.7S
--> -3 days -04:05:06 | P-3DT-4H-5M-6S
--> 1 year -3 days | P1Y-3D
--> -1 month 3 days -0.5 s | P-1M3DT-0.5S
--> 1 day -1 hour | P1DT-1H
--> -0.000001 s | PT-0.000001S
--> 100 hours | PT100H
--> -1 2:03 | P-1DT2H3M
--> 1 mon 1 s | P1MT1S
reset intervalstyle;
