-- tablefunc: crosstab with and without a query of categories, and normal_rand.

create extension tablefunc;
create table readings (day date, site text, sensor text, value numeric);
insert into readings values ('2024-01-01', 'north', 'rain', 1.5), ('2024-01-01', 'south', 'wind', 20), ('2024-01-02', 'north', 'wind', 7.25),
  ('2024-01-03', 'east', 'rain', null), ('2024-01-03', 'east', 'sun', 3), ('2024-01-03', 'west', 'wind', 4), (null, 'none', 'sun', 9), (null, 'none', null, 8);
--> 8 rows

-- Values fill the columns from the left, and further ones are lost.
select * from crosstab('select day, sensor, value from readings order by 1, 2') as t (day date, a numeric, b numeric);
--> (day date, a numeric, b numeric)
--> 2024-01-01 | 1.5 | 20
--> 2024-01-02 | 7.25 | NULL
--> 2024-01-03 | NULL | 3
--> NULL | 9 | 8
select * from crosstab('select day, sensor, value from readings order by 1, 2', 7) as t (day date, a numeric(4, 1), b numeric, c numeric, d numeric);
--> (day date, a numeric, b numeric, c numeric, d numeric)
--> 2024-01-01 | 1.5 | 20 | NULL | NULL
--> 2024-01-02 | 7.3 | NULL | NULL | NULL
--> 2024-01-03 | NULL | 3 | 4 | NULL
--> NULL | 9.0 | 8 | NULL | NULL
-- Only neighbours share a row.
select * from crosstab($$values (1, 'x', 'a'), (2, 'x', 'b'), (1, 'x', 'c')$$) as t (n int, first text, second text);
--> (n int4, first text, second text)
--> 1 | a | NULL
--> 2 | b | NULL
--> 1 | c | NULL
select * from crosstab('select 1 where false') as t (a text, b text);
--> (a text, b text)
select * from crosstab('select day, value from readings') as t (day date, a numeric);
--> ERROR | 22023 | invalid source data SQL statement
--> detail: The provided SQL must return 3 columns: rowid, category, and values.
select * from crosstab('select day, sensor, value from readings') as t (day text, a numeric);
--> ERROR | 42804 | invalid return type
--> detail: SQL rowid datatype does not match return rowid datatype.
select * from crosstab('select day, sensor, value from readings') as t (day date, a int);
--> ERROR | 42601 | return and sql tuple descriptions are incompatible
select * from crosstab('select day, nothing, value from readings') as t (day date, a int);
--> ERROR | 42703 | column "nothing" does not exist
select * from crosstab(null) as t (day date, a int);
--> (day date, a int4)

-- With categories each value has its column, and passes through its text.
select * from crosstab('select day, sensor, value from readings order by 1', 'select distinct sensor from readings where sensor <> '''' order by 1')
  as t (day text, rain float8, sun int, wind numeric(3, 1));
--> (day text, rain float8, sun int4, wind numeric)
--> 2024-01-01 | 1.5 | NULL | 20.0
--> 2024-01-02 | NULL | NULL | 7.3
--> 2024-01-03 | NULL | 3 | 4.0
--> NULL | NULL | 9 | NULL
select * from crosstab('select day, site, sensor, value from readings order by 1, 2', $$values ('wind'), ('hail')$$)
  as t (day date, first_site text, wind text, hail text);
--> (day date, first_site text, wind text, hail text)
--> 2024-01-01 | north | 20 | NULL
--> 2024-01-02 | north | 7.25 | NULL
--> 2024-01-03 | east | 4 | NULL
--> NULL | none | NULL | NULL
select * from crosstab($$values (1, 5, 'old'), (1, 5, 'new')$$, 'select generate_series(4, 5)') as t (n int, four text, five text);
--> (n int4, four text, five text)
--> 1 | NULL | new
select * from crosstab('select day, sensor, value from readings order by 1', $$values ('wind')$$) as t (day date, wind int);
--> ERROR | 22P02 | invalid input syntax for type integer: "7.25"
select * from crosstab('select day, sensor, value from readings', $$values ('wind')$$) as t (day date, wind int, more int);
--> ERROR | 42601 | invalid return type
--> detail: Query-specified return tuple has 3 columns but crosstab returns 2.
select * from crosstab('select day, sensor, value from readings', $$values ('wind'), ('wind')$$) as t (day date, a int, b int);
--> ERROR | 42710 | duplicate category name
select * from crosstab('select day, sensor, value from readings', 'select null::text') as t (day date, a int);
--> ERROR | 42601 | provided "categories" SQL must not return NULL values
select * from crosstab('select day, sensor, value from readings', 'select 1 where false') as t (day date, a int);
--> ERROR | 42601 | provided "categories" SQL must return 1 column of at least one row
select * from crosstab('select day, sensor, value from readings', 'select 1, 2') as t (day date, a int);
--> ERROR | 42601 | provided "categories" SQL must return 1 column of at least one row
select * from crosstab('select day, value from readings', 'select 1') as t (day date, a int);
--> ERROR | 22023 | invalid source data SQL statement
--> detail: The provided SQL must return 3  columns; rowid, category, and values.

create view winds as
select * from crosstab('select day, sensor, value from pivot_tables.readings order by 1', 'select ''wind''') as t (day date, wind numeric);
select sum(wind) from winds;
--> (sum numeric)
--> 31.25
select count(*), sum(b) from crosstab('select n / 2, 0, n from generate_series(0, 4999) n') as t (half int, a int, b int);
--> (count int8, sum int8)
--> 2500 | 6250000
select site, t.* from (values ('north'), ('east')) v (site),
  crosstab(format('select site, sensor, value from readings where site = %L order by day, sensor', site)) as t (name text, a numeric, b numeric) order by 1;
--> (site text, name text, a numeric, b numeric)
--> east | east | NULL | 3
--> north | north | 1.5 | 7.25

select count(*), round(avg(x)::numeric) as mean, round(stddev(x)::numeric) as deviation from normal_rand(20000, 50, 3) x;
--> (count int8, mean numeric, deviation numeric)
--> 20000 | 50 | 3
select count(*) from normal_rand(0, 0, 1);
--> (count int8)
--> 0
select * from normal_rand(-1, 0, 1);
--> ERROR | 22023 | number of rows cannot be negative
drop view winds;
drop extension tablefunc;
