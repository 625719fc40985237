-- Orders that differ from the order of the bits in memory, and ties behind a limit.

-- Types of 64 bits without a sign, in sorts, aggregates, indexes and partitions.
create table places (id int, lsn pg_lsn, x xid8, mac macaddr8);
insert into places
  select i, (to_hex(i * 1400000::int8) || '/0')::pg_lsn, (i * 6000000000000000::numeric)::text::xid8,
    (lpad(to_hex(i * 1400000::int8), 8, '0') || '00000001')::macaddr8
  from generate_series(1, 3000) i;
--> 3000 rows
create index on places (lsn);
create unique index on places (mac);
select min(lsn), max(lsn), min(x), max(x) from places;
--> (min pg_lsn, max pg_lsn, min xid8, max xid8)
--> 155CC0/0 | FA56EA00/0 | 6000000000000000 | 18000000000000000000
select id % 2, max(lsn), min(x) from places group by 1 order by 1;
--> (?column? int4, max pg_lsn, min xid8)
--> 0 | FA56EA00/0 | 12000000000000000
--> 1 | FA418D40/0 | 6000000000000000
select id from places order by lsn desc limit 2;
--> (id int4)
--> 3000
--> 2999
select id from places order by x limit 2;
--> (id int4)
--> 1
--> 2
select id from places order by mac offset 2998;
--> (id int4)
--> 2999
--> 3000
select count(*) from places where lsn > '70000000/0';
--> (count int8)
--> 1658
select count(*) from places where mac < 'f0:00:00:00:00:00:00:00';
--> (count int8)
--> 2876
select count(*) from places where x between '9000000000000000000' and '9900000000000000000';
--> (count int8)
--> 151
select id from places where mac = 'fa:56:ea:00:00:00:00:01';
--> (id int4)
--> 3000
select distinct on (id % 2) id from places order by id % 2, lsn desc;
--> (id int4)
--> 3000
--> 2999
select array['80000000/0'::pg_lsn] > array['1/0'::pg_lsn], row('80000000/0'::pg_lsn) > row('1/0'::pg_lsn);
--> (?column? bool, ?column? bool)
--> t | t
create table parts (lsn pg_lsn) partition by range (lsn);
create table low partition of parts for values from ('0/0') to ('90000000/0');
create table high partition of parts for values from ('90000000/0') to (maxvalue);
create table middle partition of parts for values from ('10/0') to ('20/0');
--> ERROR | 42P17 | partition "middle" would overlap partition "low"
--> position: 57
insert into parts select lsn from places;
--> 3000 rows
select count(*) from parts where lsn < '85000000/0';
--> (count int8)
--> 1593
select c::int from (values ((-1)::"char"), ('a'), ('\200')) v(c) order by c;
--> (c int4)
--> -128
--> -1
--> 97
select count(distinct c) from (values ((-128)::"char"), ('\200')) v(c);
--> (count int8)
--> 1

-- Dates beyond the last timestamp are not infinite.
select d = timestamp 'infinity', d < timestamp 'infinity', d < timestamptz 'infinity', d > timestamp '9999-01-01'
  from (values (date '300000-01-01'), ('infinity')) v(d) order by d;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> f | t | t | t
--> t | f | f | t

-- Elements that cannot be compared.
select array_position(array[box '1,1,0,0'], box '1,1,0,0');
--> ERROR | 42883 | could not identify an equality operator for type box
select array[point '1,1'] = array[point '1,1'];
--> ERROR | 42883 | could not identify an equality operator for type point
select array_remove(array['1'::json], '1');
--> ERROR | 42883 | could not identify an equality operator for type json
select array['1'::xid] < array['1'::xid];
--> ERROR | 42883 | could not identify a comparison function for type xid
select array['1'::xid] = array['1'::xid];
--> (?column? bool)
--> t
select width_bucket(5, '{1,NULL,2,3}'::int[]);
--> ERROR | 22004 | thresholds array must not contain NULLs
