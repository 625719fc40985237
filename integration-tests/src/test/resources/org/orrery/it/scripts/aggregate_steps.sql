-- Functions of which users build their own aggregates and orders.
create table sample (i int, f float8, g float8);
insert into sample values (1, 1.5, 10), (4, 2.25, 7), (null, null, 3), (9, 8, 1);
--> 4 rows
create aggregate mean(int) (sfunc = int4_avg_accum, stype = int8[], finalfunc = int8_avg, initcond = '{0,0}');
create aggregate total(int) (sfunc = int4_sum, stype = int8);
create aggregate tally("any") (sfunc = int8inc_any, stype = int8, initcond = '0');
create aggregate spread(float8) (sfunc = float8_accum, stype = float8[], finalfunc = float8_stddev_samp, initcond = '{0,0,0}');
create aggregate fit(float8, float8) (sfunc = float8_regr_accum, stype = float8[], finalfunc = float8_regr_slope, initcond = '{0,0,0,0,0,0}');
select mean(i), total(i), tally(i), spread(f), fit(f, g) from sample;
--> (mean numeric, total int8, tally int8, spread float8, fit float8)
--> 4.6666666666666667 | 14 | 3 | 3.556098048891978 | -0.7559523809523809
select mean(i), total(i), spread(f), fit(f, g) from sample where false;
--> (mean numeric, total int8, spread float8, fit float8)
--> NULL | NULL | NULL | NULL
select float8_accum('{2,10,8}', 4), float8_accum('{0,0,0}', 'inf'), float8_combine('{2,10,8}', '{3,9,2}'), float8_regr_combine('{2,10,8,4,2,1}', '{3,9,2,6,5,-2}');
--> (float8_accum _float8, float8_accum _float8, float8_combine _float8, float8_regr_combine _float8)
--> {3,14,8.666666666666666} | {1,Infinity,NaN} | {5,19,14.8} | {5,19,14.8,10,7,-1}
select float8_avg('{1,2}');
--> ERROR | XX000 | float8_avg: expected 3-element float8 array
select booland_statefunc(true, false), boolor_statefunc(true, null), int8dec(3), array_larger(array[1], array[1, 0]);
--> (booland_statefunc bool, boolor_statefunc bool, int8dec int8, array_larger _int4)
--> f | NULL | 2 | {1,0}

-- Comparisons that give a number.

-- Rows are compared by their binary forms, and by the fields they share before their lengths.
select a < b from (select row(1) a, row(1, 3) b) s;
--> ERROR | 42804 | cannot compare record types with different numbers of columns

-- Semicolons separate the boxes of an array.
select '{(1,1),(0,0);(3,3),(2,2)}'::box[], (array[box '(1,1,0,0)'])[1];
--> (box _box, array box)
--> {(1,1),(0,0);(3,3),(2,2)} | (1,1),(0,0)

-- Dates, times and intervals in rarer forms.
select 'Wed Jul 11 10:51:14 America/New_York 2001'::timestamptz, '2011-03-27 02:30 MSK'::timestamptz, '2014-10-26 01:30 MSK'::timestamptz;
--> (timestamptz timestamptz, timestamptz timestamptz, timestamptz timestamptz)
--> 2001-07-11 14:51:14+00 | 2011-03-26 22:30:00+00 | 2014-10-25 22:30:00+00
select '15:36:39 America/New_York'::time;
--> ERROR | 22007 | invalid input syntax for type time: "15:36:39 America/New_York"
--> position: 8
select '15:36:39 Etc/GMT+3'::timetz;
--> (timetz timetz)
--> 15:36:39-03
select '2 millenniums 3 microseconds'::interval, '-9223372036854775808 us'::interval;
--> (interval interval, interval interval)
--> 2000 years 00:00:00.000003 | -2562047788:00:54.775808

CREATE AGGREGATE mean_span (interval) (STYPE = interval[], SFUNC = interval_accum, FINALFUNC = interval_avg, COMBINEFUNC = interval_combine, INITCOND = '{0,0}');
CREATE AGGREGATE small_count (*) (STYPE = int4, SFUNC = int4inc, INITCOND = 0);
CREATE AGGREGATE wide_sum (int8) (STYPE = numeric, SFUNC = int8_sum);
CREATE AGGREGATE spread (int4) (STYPE = internal, SFUNC = int4_accum, FINALFUNC = numeric_poly_var_samp, COMBINEFUNC = numeric_poly_combine);
SELECT mean_span(n * interval '1 day'), small_count(*), wide_sum(n), spread(n) FROM (VALUES (1), (NULL), (4)) v (n);
--> (mean_span interval, small_count int4, wide_sum numeric, spread numeric)
--> 2 days 12:00:00 | 3 | 5 | 4.5000000000000000
SELECT interval_accum_inv('{3 days,0:00:00.000002}', '1 day'), interval_combine('{1 day,1}', '{2 days,2}');
--> (interval_accum_inv _interval, interval_combine _interval)
--> {"2 days",00:00:00.000001} | {"3 days",00:00:03}
