create table t (a int);
insert into t select generate_series(1, 9);
--> 9 rows
create function upto(int) returns setof int language sql as 'select generate_series(1, $1)';
select upto(a), count(*) from t where a < 4 group by upto(a) order by upto(a);
--> (upto int4, count int8)
--> 1 | 3
--> 2 | 2
--> 3 | 1
select distinct upto(a) from t where a < 4 order by upto(a) desc;
--> (upto int4)
--> 3
--> 2
--> 1
select distinct on (upto(a)) upto(a), a from t where a < 4 order by upto(a), a;
--> (upto int4, a int4)
--> 1 | 1
--> 2 | 2
--> 3 | 3
select 1::anyelement + 1, array[1]::anyarray, ''::void;
--> (?column? int4, array _int4, void void)
--> 2 | {1} | «»
select 1::anyarray;
--> ERROR | 42846 | cannot cast type integer to anyarray
--> position: 9
select '010'::xid, '0xff'::xid8, '0'::xid, '19'::xid, '224'::cidr, '225'::cidr, '0x0a'::cidr, '0xc0a81/20'::cidr;
--> (xid xid, xid8 xid8, xid xid, xid xid, cidr cidr, cidr cidr, cidr cidr, cidr cidr)
--> 8 | 255 | 0 | 19 | 224.0.0.0/4 | 225.0.0.0/8 | 10.0.0.0/8 | 192.168.16.0/20
select cardinality(positions) from unnest(to_tsvector('simple', repeat('a ', 300)));
--> (cardinality int4)
--> 255
select array_agg(x) from (values ('{1}'::int[]), ('{}')) v(x);
--> ERROR | 2202E | cannot accumulate arrays of different dimensionality
create type box1 as (x int);
create function opened(box1) returns setof int language sql as 'select 1';
create cast (box1 as int) with function opened;
--> ERROR | 42P17 | cast function must not return a set
create sequence s;
create table numbers (what text, number xid8);
insert into numbers values ('kept', pg_current_xact_id());
--> 1 row
begin;
select setval('s', txid_current()) > 0;
--> (?column? bool)
--> t
rollback;
select pg_xact_status(number), txid_status(currval('s')), txid_status(2), txid_status(0) from numbers;
--> (pg_xact_status text, txid_status text, txid_status text, txid_status text)
--> committed | aborted | committed | NULL

-- An ambiguous CALL speaks of procedures.
CREATE PROCEDURE either(int) LANGUAGE sql AS '';
CREATE PROCEDURE either(date) LANGUAGE sql AS '';
CALL either(NULL);
--> ERROR | 42725 | procedure either(unknown) is not unique
--> position: 6
--> hint: Could not choose a best candidate procedure. You might need to add explicit type casts.
