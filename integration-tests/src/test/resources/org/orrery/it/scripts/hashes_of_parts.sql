-- Hashes of values that are made of parts, and partitions by them. People number advisory locks by such hashes, and a dump
-- loads each partition's rows into the same partition, so the numbers must be PostgreSQL's.

select hash_array(array[1, 2]), hash_array('{}'::text[]), hash_array(array[[1.50], [null]]), hash_array_extended(array['a'], 7);
--> ERROR | 42846 | ARRAY could not convert type text[] to numeric[]
--> position: 84
select hash_record(row(1, 'a'::text)), hash_record_extended(row(null::int, date '2024-02-29'), 1);
--> (hash_record int4, hash_record_extended int8)
--> -2147270101 | -1120063630539413781
select hash_array(array[point(1, 2)]);
--> ERROR | 42883 | could not identify a hash function for type point
select hash_record(row(1, '{}'::json));
--> ERROR | 42883 | could not identify a hash function for type json
select j, jsonb_hash(j), jsonb_hash_extended(j, 3) from unnest(array['1', '1.0', '[]', '{"a": [true, null]}', '"x"']::jsonb[]) j;
--> (j jsonb, jsonb_hash int4, jsonb_hash_extended int8)
--> 1 | -822615224 | 3627786370896694755
--> 1.0 | -822615224 | 3627786370896694755
--> [] | 0 | 3
--> {"a": [true, null]} | 5096128 | -6213494700933674629
--> "x" | -1072539511 | 6325166319080903981
select r, hash_range(r), hash_range_extended(r, 0), hash_range_extended(r, 9)
from unnest(array['empty', '[1,3)', '(0,2]', '(,5)', '[5,)', '(,)']::int4range[]) r;
--> (r int4range, hash_range int4, hash_range_extended int8, hash_range_extended int8)
--> empty | 484847245 | -7341197756718502259 | -7042422793812580662
--> [1,3) | 1703467254 | 6628726181296920822 | -7343893871585548151
--> [1,3) | 1703467254 | 6628726181296920822 | -7343893871585548151
--> (,5) | -1151471243 | 3455705795874648437 | 3703635530320789825
--> [5,) | -1641327761 | -4332363114031131793 | -9096980196003044734
--> (,) | 1061745599 | 8453741880185254847 | -4586545695177780075
select hash_range(numrange(1.0, 2.50, '(]')) = hash_range(numrange(1, 2.5, '(]')), hash_range(daterange('2024-01-01', '2024-02-01'));
--> (?column? bool, hash_range int4)
--> t | -456014438
select m, hash_multirange(m), hash_multirange_extended(m, 9) from unnest(array['{}', '{[1,3)}', '{[1,3),[7,)}']::int8multirange[]) m;
--> (m int8multirange, hash_multirange int4, hash_multirange_extended int8)
--> {} | 1 | 1
--> {[1,3)} | 1703467285 | -7343893871585548120
--> {[1,3),[7,)} | -1079797772 | 1705188185728163625
select timetz_hash('12:00+02'), timetz_hash('10:00+00'), timetz_hash_extended('23:59:59.5-08', 5);
--> (timetz_hash int4, timetz_hash int4, timetz_hash_extended int8)
--> -358750412 | -1107962279 | -5372679160459071239
select hashmacaddr('08:00:2b:01:02:03'), hashmacaddr8('08:00:2b:01:02:03:04:05'), hashmacaddrextended('ff:ff:ff:ff:ff:ff', 1),
  hashmacaddr8extended('ff:00:2b:01:02:03:04:05', 1), pg_lsn_hash('16/B374D848'), pg_lsn_hash_extended('FFFFFFFF/0', 2);
--> (hashmacaddr int4, hashmacaddr8 int4, hashmacaddrextended int8, hashmacaddr8extended int8, pg_lsn_hash int4, pg_lsn_hash_extended int8)
--> 294987870 | -445665214 | -9163014925810280442 | -6634428703998340419 | -570699069 | 4209958306721839642
create type mood as enum ('sad', 'glad');
select hashenum('sad'::mood) = hashenum('sad'::mood), hashenum('sad'::mood) = hashenumextended('sad'::mood, 0)::bit(32)::int;
--> (?column? bool, ?column? bool)
--> t | t

create table leases (device macaddr, during tstzrange, opens timetz) partition by hash (device, during, opens);
create table leases_0 partition of leases for values with (modulus 3, remainder 0);
create table leases_1 partition of leases for values with (modulus 3, remainder 1);
create table leases_2 partition of leases for values with (modulus 3, remainder 2);
insert into leases
select ('08:00:2b:01:02:0' || n)::macaddr, tstzrange('2024-01-01', timestamptz '2024-01-01' + n * interval '1 day'), nullif(n || ':00+01', '3:00+01')::timetz
from generate_series(0, 8) n;
--> 9 rows
select tableoid::regclass, device from leases order by device;
--> (tableoid regclass, device macaddr)
--> leases_2 | 08:00:2b:01:02:00
--> leases_2 | 08:00:2b:01:02:01
--> leases_1 | 08:00:2b:01:02:02
--> leases_1 | 08:00:2b:01:02:03
--> leases_1 | 08:00:2b:01:02:04
--> leases_2 | 08:00:2b:01:02:05
--> leases_1 | 08:00:2b:01:02:06
--> leases_0 | 08:00:2b:01:02:07
--> leases_2 | 08:00:2b:01:02:08
select opens from leases where device = '08:00:2b:01:02:04' and during = '[2024-01-01,2024-01-05)' and opens = '4:00+01';
--> (opens timetz)
--> 04:00:00+01
update leases set during = 'empty' where device = '08:00:2b:01:02:05' returning tableoid::regclass;
--> (tableoid regclass)
--> leases_0
select count(*) from leases_1 where satisfies_hash_partition('leases'::regclass, 3, 1, device, during, opens);
--> (count int8)
--> 4

-- Identifiers of objects, transactions and rows.
create table places (r regclass, x xid, t tid) partition by hash (r, x, t);
create table places_0 partition of places for values with (modulus 2, remainder 0);
create table places_1 partition of places for values with (modulus 2, remainder 1);
insert into places select 'pg_class', g::text::xid, format('(%s,1)', g)::tid from generate_series(1, 8) g;
--> 8 rows
select x::text from places_0 order by 1;
--> (x text)
--> 2
--> 3
--> 4
--> 5
--> 6
--> 8
