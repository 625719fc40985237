-- Functions that stand behind indexes, ranges and statistics, called by hand.

select date_cmp_timestamp('2024-01-01', '2024-01-01 00:00:01'), timestamp_cmp_date('2024-01-01', '2024-01-01'),
  date_cmp_timestamptz('2024-01-02', '2024-01-01 23:00-02'), timestamptz_cmp_date('infinity', '2024-01-01'),
  timestamp_cmp_timestamptz('2024-01-01 12:00', '2024-01-01 12:00+01'), timestamptz_cmp_timestamp('2024-01-01 12:00+01', '2024-01-01 12:00');
--> (date_cmp_timestamp int4, timestamp_cmp_date int4, date_cmp_timestamptz int4, timestamptz_cmp_date int4, timestamp_cmp_timestamptz int4, timestamptz_cmp_timestamp int4)
--> -1 | 0 | -1 | 1 | 1 | -1
select sign(network_cmp('10.0.0.0/8', '10.0.0.0/16')), network_larger('10.0.0.1', '::1'), network_smaller('10.0.0.1', '9.0.0.1'),
  pg_lsn_cmp('FFFFFFFF/0', '1/0'), xid8cmp('18446744073709551615', '1'), btcharcmp('a', 'c');
--> (sign float8, network_larger inet, network_smaller inet, pg_lsn_cmp int4, xid8cmp int4, btcharcmp int4)
--> -1 | ::1 | 9.0.0.1 | 1 | 1 | -2
select numrange_subdiff(-1, -3.25), numrange_subdiff('infinity', 1);
--> (numrange_subdiff float8, numrange_subdiff float8)
--> 2.25 | Infinity
create type price_range as range (subtype = numeric, subtype_diff = numrange_subdiff);
select acosh(1e308::float8), asinh(-1e308::float8), asinh(1e10::float8);
--> (acosh float8, asinh float8, asinh float8)
--> 709.889355822726 | -709.889355822726 | 23.7189981105004
select 0::money - '-92233720368547758.08'::money;
--> ERROR | 22003 | money out of range
select (-1)::money - '-92233720368547758.08'::money;
--> (?column? money)
--> $92,233,720,368,547,757.08
select treat(1.5 as int), treat('a'::name as text);
--> (int4 int4, text text)
--> 2 | a

create table t (n int, words text[]);
create index ranges on t using brin (n);
create index words on t using gin (words);
select brin_summarize_new_values('ranges'), brin_summarize_range('ranges', 4294967295), brin_desummarize_range('ranges', 0), gin_clean_pending_list('words');
--> (brin_summarize_new_values int4, brin_summarize_range int4, brin_desummarize_range void, gin_clean_pending_list int8)
--> 0 | 0 | «» | 0
select brin_summarize_new_values('t');
--> ERROR | 42809 | "t" is not an index
select brin_summarize_new_values('words');
--> ERROR | 42809 | "words" is not a BRIN index
select gin_clean_pending_list('ranges');
--> ERROR | 42809 | "ranges" is not a GIN index
select brin_summarize_range('ranges', -1);
--> ERROR | 22003 | block number out of range: -1
select brin_desummarize_range('ranges', 4294967296);
--> ERROR | 22003 | block number out of range: 4294967296
select pg_column_compression('short'::text), pg_column_compression(1);
--> (pg_column_compression text, pg_column_compression text)
--> NULL | NULL

select pg_stat_get_backend_dbid(id) = (select oid from pg_database where datname = current_database()) as is_here,
  pg_stat_get_backend_userid(id)::regrole, pg_stat_get_backend_activity(id) like '%is_here%' as is_this, pg_stat_get_backend_start(id) <= now() as has_begun
from pg_stat_get_backend_idset() id where pg_stat_get_backend_pid(id) = pg_backend_pid();
--> (is_here bool, pg_stat_get_backend_userid regrole, is_this bool, has_begun bool)
--> t | postgres | t | t
select pg_stat_get_backend_pid(-1), pg_stat_get_db_temp_files(0), pg_stat_get_db_session_time(0);
--> (pg_stat_get_backend_pid int4, pg_stat_get_db_temp_files int8, pg_stat_get_db_session_time float8)
--> NULL | 0 | 0
select state, backend_type, ssl, gss_auth from pg_stat_get_activity(pg_backend_pid());
--> (state text, backend_type text, ssl bool, gss_auth bool)
--> active | client backend | f | f
select count(*) from pg_stat_get_activity(null) where pid = pg_backend_pid();
--> (count int8)
--> 1

-- An integer and an OID share their 32 bits, whatever the sign.
select n::oid, n::int2::oid, n::oid > 5, n::regclass, n::oid::int8, n::oid::int + 1, n::regtype::int from generate_series(-3, -2) n;
--> (n oid, n oid, ?column? bool, n regclass, n int8, ?column? int4, n int4)
--> 4294967293 | 4294967293 | t | 4294967293 | 4294967293 | -2 | -3
--> 4294967294 | 4294967294 | t | 4294967294 | 4294967294 | -1 | -2
select 4294967293::oid::int, (-3)::oid = 4294967293, array[-1]::oid[];
--> (int4 int4, ?column? bool, array _oid)
--> -3 | t | {4294967295}
create table numbered (number oid primary key);
insert into numbered values (-1), (7);
--> 2 rows
prepare by_number(int) as select number from numbered where number = $1;
execute by_number(-1);
--> (number oid)
--> 4294967295

-- The literals of a list are read as the type of its left side, though the operator takes OIDs.
select oid::regclass from pg_class where oid::regclass in ('t', 'ranges') order by relname;
--> (oid regclass)
--> ranges
--> t
select 'int4'::regtype in ('bigint', 'integer'), 'int4'::regtype not in ('text', 'date'), 'lower(text)'::regprocedure in ('upper(text)', null);
--> (?column? bool, ?column? bool, ?column? bool)
--> t | t | NULL
select 't'::regclass in ('t', 'nothing');
--> ERROR | 42P01 | relation "nothing" does not exist
--> position: 31
create view own_relations as select relname from pg_class where oid::regclass in ('t', 'words');
select * from own_relations order by 1;
--> (relname name)
--> t
--> words

select distinct on (grouping(n)) grouping(n), count(*) from generate_series(1, 3) n group by rollup (n) order by grouping(n), 2;
--> (grouping int4, count int8)
--> 0 | 1
--> 1 | 3
select distinct grouping(n) from generate_series(1, 3) n group by rollup (n) order by grouping(n) desc;
--> (grouping int4)
--> 1
--> 0
