-- Forms of statements that few people write, one of each.

create table a(i int, j int, t text);
insert into a values (1,4,'one'),(2,3,'two'),(3,2,null),(null,0,'nul'),(0,null,'zero');
--> 5 rows
create table b(i int, k int8);
insert into b values (1,-1),(2,2),(2,4),(5,-5),(null,null);
--> 5 rows

-- Joins with names of their own.
select * from a join b using (i) as u where u.i=1;
--> (i int4, j int4, t text, k int8)
--> 1 | 4 | one | -1
select u.* from a join b using (i) as u order by 1;
--> (i int4)
--> 1
--> 2
--> 2
select row_to_json(u.*) from a join b using (i) as u order by i;
--> (row_to_json json)
--> {"i":1}
--> {"i":2}
--> {"i":2}
select * from (a join b using (i)) x(p,q) order by 1,k;
--> (p int4, q int4, t text, k int8)
--> 1 | 4 | one | -1
--> 2 | 3 | two | 2
--> 2 | 3 | two | 4
select (select x from (values(1)) v) from (a natural full join b) x order by 1;
--> (x record)
--> (0,,zero,)
--> (1,4,one,-1)
--> (2,3,two,2)
--> (2,3,two,4)
--> (3,2,,)
--> (5,,,-5)
--> (,0,nul,)
--> (,,,)
select * from a, lateral (select i+k s from b where b.i=a.i order by k desc limit 1) z right join (values (1)) v on true order by 1;
--> (i int4, j int4, t text, s int8, column1 int4)
--> 0 | NULL | zero | NULL | 1
--> 1 | 4 | one | 0 | 1
--> 2 | 3 | two | 6 | 1
--> 3 | 2 | NULL | NULL | 1
--> NULL | 0 | nul | NULL | 1
select * from a full join lateral (select a.i) z on true;
--> ERROR | 42P10 | invalid reference to FROM-clause entry for table "a"
--> position: 43
--> detail: The combining JOIN type must be INNER or LEFT for a LATERAL reference.

-- Aggregates that belong to an outer query, and grouping.
select max((select max(b.k) from b where b.i=a.i)) from a;
--> (max int8)
--> 4
select (select max(a.i) filter (where b.k>0) from b) from a order by 1;
--> (max int4)
--> 0
--> 1
--> 2
--> 3
--> NULL
select (select count(*) filter (where a.i>0) from b limit 1) from a;
--> (count int8)
--> 3
select array(select sum(x+y) s from generate_series(1,3) y group by y order by s) from generate_series(1,2) x;
--> (array _int8)
--> {2,3,4}
--> {3,4,5}
select i, grouping(i,j), (select grouping(i) from b limit 1) from a group by cube(i,j) order by 1,2 limit 3;
--> ERROR | 42803 | arguments to GROUPING must be grouping expressions of the associated query level
--> position: 43
select distinct on (grouping(i)) grouping(i) from a group by rollup(i) order by 1;
--> (grouping int4)
--> 0
--> 1
select i, sum(sum(j)) over (order by i groups between 1 preceding and 1 following exclude ties) from a group by distinct rollup(i), rollup(i) order by 1,2;
--> (i int4, sum numeric)
--> 0 | 4
--> 1 | 7
--> 2 | 9
--> 3 | 14
--> NULL | 2
--> NULL | 11
select percentile_disc(array[[0.1,null],[0.5,1]]) within group (order by t collate "C") from a;
--> (percentile_disc _text)
--> {{nul,NULL},{one,zero}}
select mode() within group (order by array[i]) from a;
--> (mode _int4)
--> {0}
select rank('x', 2) within group (order by t nulls first, i desc) from a;
--> (rank int8)
--> 5
select string_agg(distinct t, ',' order by t using >) from a;
--> (string_agg text)
--> zero,two,one,nul
select array_agg(distinct a order by a) from a;
--> (array_agg _a)
--> {"(0,,zero)","(1,4,one)","(2,3,two)","(3,2,)","(,0,nul)"}
select 1 from a having 1<2;
--> (?column? int4)
--> 1
select 1 as x from a group by x order by x+0;
--> ERROR | 42703 | column "x" does not exist
--> position: 42
select count(*) from a group by ();
--> (count int8)
--> 5

-- Set operations, VALUES and limits.
select from a union select from b;
--> ()
-->
select count(*) from (select from a intersect all select from b) x;
--> (count int8)
--> 5
(select 1,2) union (select 1.5,'3') order by 2 fetch first 1 row with ties;
--> (?column? numeric, ?column? int4)
--> 1 | 2
select '1' union select 2 union select null order by 1;
--> (?column? int4)
--> 1
--> 2
--> NULL
select array[1] union select array[1.5] order by 1;
--> (array _numeric)
--> {1}
--> {1.5}
select row(1,2) union select row(1,3) order by 1;
--> (row record)
--> (1,2)
--> (1,3)
select '1'::money union select '2'::money order by 1;
--> (money money)
--> $1.00
--> $2.00
select '1'::xid union select '2'::xid;
--> (xid xid)
--> 1
--> 2
values (1,'a'),(2,default);
--> ERROR | 42601 | DEFAULT is not allowed in this context
--> position: 19
select * from (values (1),(2)) v order by v desc;
--> (column1 int4)
--> 2
--> 1
select * from a order by a desc nulls last limit all offset null;
--> (i int4, j int4, t text)
--> NULL | 0 | nul
--> 3 | 2 | NULL
--> 2 | 3 | two
--> 1 | 4 | one
--> 0 | NULL | zero
select * from a order by 1 limit (select 1) offset (select i from b where k=-1);
--> (i int4, j int4, t text)
--> 1 | 4 | one
select (select array(select i from a order by 1 limit b.i offset b.i-1)) from b order by 1;
--> (array _int4)
--> {0}
--> {0,1,2,3,NULL}
--> {1,2}
--> {1,2}
--> {NULL}
select i from a order by i fetch first (1+1) rows only for update of a skip locked;
--> (i int4)
--> 0
--> 1

-- Functions that give sets.
select generate_series(1,i), generate_series(1,j) from a where i=2;
--> (generate_series int4, generate_series int4)
--> 1 | 1
--> 2 | 2
--> NULL | 3
select i, count(*), unnest(array[1,1]) u from a group by i, u order by 1;
--> (i int4, count int8, u int4)
--> 0 | 2 | 1
--> 1 | 2 | 1
--> 2 | 2 | 1
--> 3 | 2 | 1
--> NULL | 2 | 1
select min(generate_series(1,3));
--> ERROR | 0A000 | aggregate function calls cannot contain set-returning function calls
--> position: 12
--> hint: You might be able to move the set-returning function into a LATERAL FROM item.
select 1 limit generate_series(1,3);
--> ERROR | 0A000 | set-returning functions are not allowed in LIMIT
--> position: 16
select |/ generate_series(1,2)::float8, generate_series(1,2)::text || 'x';
--> (?column? float8, ?column? text)
--> 1 | 1x
--> 1.4142135623730951 | 2x
select (unnest(array[row(1,2)::b])).*;
--> (i int4, k int8)
--> 1 | 2
select * from rows from (unnest(array[1,2],array['a']), json_to_record('{"x":1}') as (x int)) with ordinality;
--> (unnest int4, unnest text, x int4, ordinality int8)
--> 1 | a | 1 | 1
--> 2 | NULL | NULL | 2
select * from unnest(array[row(1,2),row(3,4)]) as t(a int, b int);
--> (a int4, b int4)
--> 1 | 2
--> 3 | 4
select * from coalesce(row(1,2)) as (a int, b int);
--> (a int4, b int4)
--> 1 | 2

-- Recursion.
with recursive t(n) as (select 1 union all (select n+1 from t where n<3 union all select 9 where false)) select * from t;
--> (n int4)
--> 1
--> 2
--> 3
with recursive t(n) as ((with w as (select 1 x) select x from w) union all (with z as (select * from t) select n+1 from z where n<3)) select * from t;
--> (n int4)
--> 1
--> 2
--> 3
with recursive t(n) as (select 1 union select n%3+1 from t) search breadth first by n set s select * from t limit 4;
--> (n int4, s record)
--> 1 | (0,1)
--> 2 | (1,2)
--> 3 | (2,3)
--> 1 | (3,1)
with recursive t(n) as (select 'a'::varchar(3) union all select n||'a' from t where length(n)<3) select * from t;
--> ERROR | 42804 | recursive query "t" column 1 has type character varying(3) in non-recursive term but type character varying overall
--> position: 32
--> hint: Cast the output of the non-recursive term to the correct type.
create recursive view rv(n) as values (1) union all select n+1 from rv where n<3;
select pg_get_viewdef('rv');
--> (pg_get_viewdef text)
--> « WITH RECURSIVE rv(n) AS (¶         VALUES (1)¶        UNION ALL¶         SELECT (rv_1.n + 1)¶           FROM rv rv_1¶          WHERE (rv_1.n < 3)¶        )¶ SELECT rv.n¶   FROM rv;»

-- Rows.
select (1,2) < (1,null), (1,2) is distinct from (1,null), row(1,null) is not null, (1,2) between (0,0) and (3,3), (1,2) in ((1,2),(3,4));
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> NULL | t | f | t | t
select row(1,'a') ~<~ row(1,'b');
--> ERROR | 42883 | operator does not exist: integer ~<~ integer
--> position: 19
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
select row('a','b') ~~ row('a','b');
--> ERROR | 0A000 | could not determine interpretation of row comparison operator ~~
--> position: 21
--> hint: Row comparison operators must be associated with btree operator families.
select row() = row();
--> ERROR | 0A000 | cannot compare rows of zero length
--> position: 14
select row(), row() is null;
--> (row record, ?column? bool)
--> () | t
select a.text from a;
--> ERROR | 42703 | column a.text does not exist
--> position: 8
select text(a) from a;
--> ERROR | 42883 | function text(a) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
select name(a) from a;
--> ERROR | 42883 | function name(a) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
select (a).t, t(a), (a.*)::text, (null::a).* from a where i=1;
--> (t text, t text, a text, i int4, j int4, t text)
--> one | one | (1,4,one) | NULL | NULL | NULL
select '(1,2,"a""b")'::a, '( 1,, )'::a, ' (1,2,3) '::a;
--> (a a, a a, a a)
--> (1,2,"a""b") | (1,," ") | (1,2,3)
select '(1,2)'::record;
--> ERROR | 0A000 | input of anonymous composite types is not implemented
--> position: 8

-- Operators, subscripts and literals with a syntax of their own.
select 1 = any('{}'::int[]), null = all('{}'::int[]), 'a' ilike any(array['A']), 'a' not like all(array['b',null]), 1 operator(pg_catalog.=) some(array[1]);
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> f | t | t | NULL | t
select 'a' similar to 'a' escape '', substring('foobar' similar '%#"o_b#"%' escape '#'), trim(leading from ' a'), position('' in ''), normalize('a',nfkd) is nfc normalized;
--> (?column? bool, substring text, ltrim text, position int4, is_normalized bool)
--> t | oob | a | 1 | t
select (array[[1,2],[3,4]])[:1][2:], (array[1,2])[null:1], ('[0:1]={1,2}'::int[])[0:0], array[[]]::int[], array[null,array[1]];
--> ERROR | 2202E | multidimensional arrays must have array expressions with matching dimensions
select (1)[1];
--> ERROR | 42804 | cannot subscript type integer because it does not support subscripting
--> position: 9
select ('{"a":[1,2]}'::jsonb)['a'][-1], ('[1]'::jsonb)['0'], ('1'::jsonb)[null];
--> (jsonb jsonb, jsonb jsonb, jsonb jsonb)
--> 2 | 1 | NULL
select ('abc'::name)[0], ('1 2'::int2vector)[0], ('1 2'::oidvector)[0:0], (box '(1,2),(3,4)')[1], (lseg '(1,2),(3,4)')[0][1];
--> (name char, int2vector int2, oidvector _oid, box point, lseg point)
--> a | 1 | {1} | (1,2) | NULL
select interval '1' year + interval '2' month, interval '1-2' year to month, interval '1 2:03' day to minute, interval '1:2.345' minute to second(1), interval(2) '1.2345 s', '1 2'::interval day to hour;
--> (?column? interval, interval interval, interval interval, interval interval, interval interval, interval interval)
--> 1 year 2 mons | 1 year 2 mons | 1 day 02:03:00 | 00:01:02.3 | 00:00:01.23 | 1 day 02:00:00
select time '1:00' at time zone 'UTC', timestamp '2020-01-01' at time zone interval '-8 hours', timestamptz '2020-06-01' at time zone 'EST5EDT', '2020-01-01 MSK'::timestamptz, 'J2451187 04:05-08'::timestamptz;
--> (timezone timetz, timezone timestamptz, timezone timestamp, timestamptz timestamptz, timestamptz timestamptz)
--> 01:00:00+00 | 2020-01-01 08:00:00+00 | 2020-05-31 20:00:00 | 2019-12-31 21:00:00+00 | 1999-01-08 12:05:00+00
select extract(julian from date '2020-01-01'), date_part('isoyear', timestamp '0001-01-01 BC'), extract(epoch from interval '1 year'), date_bin('15 min', timestamp '2020-01-01 1:20', '2001-01-01');
--> (extract numeric, date_part float8, extract numeric, date_bin timestamp)
--> 2458850 | -2 | 31557600.000000 | 2020-01-01 01:15:00
select to_timestamp('2020 366 23 +05:30','YYYY DDD HH24 TZH:TZM'), to_date('5 XII 99','DD RM YY'), to_date('2020-W53-5','IYYY-"W"IW-ID'), to_char(1234.5,'FM9G999D00PR'), to_char(12,'RN'), to_char(1234.5,'9.99EEEE'), to_number('<1,2>','9G9PR'), to_char(interval '1 year 25 hours','YYYY HH24 DDD');
--> (to_timestamp timestamptz, to_date date, to_date date, to_char text, to_char text, to_char text, to_number numeric, to_char text)
--> 2020-12-31 17:30:00+00 | 1999-12-05 | 2021-01-01 | 1,234.50 | «            XII» | « 1.23e+03» | -12 | 0001 25 360
select B'10' || X'f', B'101'::int, 5::bit(4), overlay(B'0000' placing '11' from 2), bit_count(B'101');
--> (?column? varbit, int4 int4, bit bit, overlay bit, bit_count int8)
--> 101111 | 5 | 0101 | 0110 | 2
select 1 +- 2, 2 ^ 3 ^ 2, - 2 ^ 2, 1 isnull, not 1 = 2 is true, 1 between symmetric 2 and 0, 5 % -3, @ -5, ~ 1 # 2;
--> (?column? int4, ?column? float8, ?column? float8, ?column? bool, ?column? bool, ?column? bool, ?column? int4, ?column? int4, ?column? int4)
--> -1 | 64 | 4 | f | t | t | 2 | 5 | -4
select 1 name, 2 value, 3 year;
--> ERROR | 42601 | syntax error at or near "year"
--> position: 27
select 1a;
--> ERROR | 42601 | trailing junk after numeric literal at or near "1a"
--> position: 8
select cast(1 as national character varying(2)), n'a', 1::dec(3,1), 1::float(10), 1::double precision array[2];
--> ERROR | 42846 | cannot cast type integer to double precision[]
--> position: 84
select 123::numeric(2,-1), 0.001::numeric(2,4), 'inf'::numeric(3,1);
--> ERROR | 22003 | numeric field overflow
--> detail: A field with precision 3, scale 1 cannot hold an infinite value.
select nullif(1,1.0), greatest(1,'2',2.5), coalesce(null,null), case 1 when 1.0 then 'a' end, pg_typeof(case when true then 'a'::char(2) else 'b'::varchar end);
--> (nullif numeric, greatest numeric, coalesce text, case text, pg_typeof regtype)
--> NULL | 2.5 | NULL | a | character varying
select * from a tablesample bernoulli (null);
--> ERROR | 2202H | TABLESAMPLE parameter cannot be null
select a.* from only (a), b* where false;
--> (i int4, j int4, t text)
table only a order by 1 limit 1;
--> (i int4, j int4, t text)
--> 0 | NULL | zero
select * into temp table tt from a where false;

-- Writes.
insert into a (select 9) returning *, a, tableoid::regclass;
--> (i int4, j int4, t text, a a, tableoid regclass)
--> 9 | NULL | NULL | (9,,) | a
insert into a default values returning a is null;
--> (?column? bool)
--> t
insert into a(t,i) values (default,default),('x',(select 1)) returning i;
--> (i int4)
--> NULL
--> 1
update a x set (i,j) = (select k, count(*) from b where b.i=x.i group by k limit 1), t=default where x.i=1 returning *;
--> (i int4, j int4, t text)
--> -1 | 1 | NULL
--> -1 | 1 | NULL
update a set (i,j) = row(1) ;
--> ERROR | 42601 | number of columns does not match number of values
--> position: 22
update a set a.i=1;
--> ERROR | 42703 | column "a" of relation "a" does not exist
--> position: 14
delete from a using b as a2 natural join b where a.i=a2.k returning a2.*;
--> (i int4, k int8)
--> 2 | 2
--> 1 | -1
--> 1 | -1
merge into a using (select 1 z) s on false when not matched and z=1 then insert default values when not matched then do nothing;
--> 1 row
with s as (select 7 i) merge into a using s on a.i=s.i when matched then delete when not matched then insert (i) overriding user value values (s.i);
--> 1 row

-- Prepared statements and settings.
prepare p(int, unknown) as select $1, $2, $3::text;
execute p(1.5, 'a', 3);
--> (?column? int4, ?column? text, text text)
--> 2 | a | 3
select parameter_types from pg_prepared_statements where name = 'p';
--> (parameter_types _regtype)
--> {integer,text,text}
deallocate prepare all;
set time zone interval '-3:30' hour to minute;
show time zone;
--> (TimeZone text)
--> <-03:30>+03:30
set time zone 5.5;
select timestamptz '2020-01-01 00:00Z'::text;
--> (text text)
--> 2020-01-01 05:30:00+05:30
set intervalstyle=sql_standard;
select interval '-1 2:03', interval '1 year -1 day';
--> (interval interval, interval interval)
--> -1 2:03:00 | +1-0 -1 +0:00:00
set xml option document;
set a.b.c = 1;
show a.b.c;
--> (a.b.c text)
--> 1
set extra_float_digits=-3;
select 1/3::float8, 1/3::float4, point(1/3::float8,1);
--> (?column? float8, ?column? float8, point point)
--> 0.333333333333 | 0.333333333333 | (0.333333333333,1)
set bytea_output=escape;
select '\x00415c'::bytea;
--> (bytea bytea)
--> \000A\\
set array_nulls=off;
select '{NULL}'::text[];
--> (text _text)
--> {"NULL"}
set transform_null_equals=on;
select null=null, 1=null;
--> (?column? bool, ?column? bool)
--> t | f
discard plans;
unlisten *;
select pg_size_pretty(10240::numeric*1024), pg_size_bytes('1.5 GB'), num_nulls(variadic array[1,null]), parse_ident('a."B"[]',false), starts_with('ab','a'), unistr('\0041'), gcd(4.5,1.5), width_bucket(5,array[1,4,9]), string_to_table('a,b',',','b');
--> (pg_size_pretty text, pg_size_bytes int8, num_nulls int4, parse_ident _text, starts_with bool, unistr text, gcd numeric, width_bucket int4, string_to_table text)
--> 10 MB | 1610612736 | 1 | {a,B} | t | A | 1.5 | 2 | a
--> 10 MB | 1610612736 | 1 | {a,B} | t | A | 1.5 | 2 | NULL
