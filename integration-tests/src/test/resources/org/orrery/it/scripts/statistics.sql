-- Counts of rows written; PostgreSQL needs a second until it shows them
create table s1(a int primary key, b int);
insert into s1 select i, i from generate_series(1,100) i;
--> 100 rows
insert into s1 values (1,2),(200,1) on conflict (a) do update set b=5;
--> 2 rows
update s1 set b=b+1 where a<=10; delete from s1 where a>95;
--> 10 rows
merge into s1 using (values (1),(500)) v(x) on a=x when matched then update set b=0 when not matched then insert values (x,1);
--> 2 rows
select pg_sleep(1.2);
--> (pg_sleep void)
--> «»
select n_tup_ins, n_tup_upd, n_tup_del, n_live_tup from pg_stat_user_tables where relname='s1';
--> (n_tup_ins int8, n_tup_upd int8, n_tup_del int8, n_live_tup int8)
--> 102 | 12 | 6 | 96
select datname, tup_inserted>=102, numbackends from pg_stat_database where datname='postgres';
--> (datname name, ?column? bool, numbackends int4)
--> postgres | f | 0
select pg_postmaster_start_time() < now();
--> (?column? bool)
--> t
drop table s1;

-- What monitoring asks.
SELECT num_nulls(b.*) FROM pg_stat_bgwriter AS b;
--> (num_nulls int4)
--> 0
SELECT num_nulls(blks_read, blks_hit, deadlocks, conflicts, blk_read_time, blk_write_time) FROM pg_stat_database WHERE datname = current_database();
--> (num_nulls int4)
--> 0
SELECT count(*) FROM pg_stat_wal;
--> (count int8)
--> 1
SELECT pg_typeof(pg_current_wal_lsn()), pg_current_wal_lsn() > '0/10', pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn();
--> (pg_typeof regtype, ?column? bool, pg_last_wal_receive_lsn pg_lsn, pg_last_wal_replay_lsn pg_lsn)
--> pg_lsn | t | NULL | NULL
CREATE TABLE monitored (id int PRIMARY KEY);
SELECT relname, indexrelname FROM pg_stat_user_indexes WHERE relname = 'monitored';
--> (relname name, indexrelname name)
--> monitored | monitored_pkey
SELECT relname, heap_blks_read IS NULL FROM pg_statio_user_tables WHERE relname = 'monitored';
--> (relname name, ?column? bool)
--> monitored | f
SELECT vacuum_count, autovacuum_count, analyze_count, autoanalyze_count, n_tup_hot_upd, n_ins_since_vacuum FROM pg_stat_user_tables WHERE relname = 'monitored';
--> (vacuum_count int8, autovacuum_count int8, analyze_count int8, autoanalyze_count int8, n_tup_hot_upd int8, n_ins_since_vacuum int8)
--> 0 | 0 | 0 | 0 | 0 | 0
INSERT INTO monitored VALUES (1), (2);
--> 2 rows
SELECT pg_stat_force_next_flush();
--> (pg_stat_force_next_flush void)
--> «»
SELECT n_tup_ins FROM pg_stat_user_tables WHERE relname = 'monitored';
--> (n_tup_ins int8)
--> 2
SELECT pg_stat_reset_single_table_counters('monitored'::regclass);
--> (pg_stat_reset_single_table_counters void)
--> «»
SELECT n_tup_ins FROM pg_stat_user_tables WHERE relname = 'monitored';
--> (n_tup_ins int8)
--> 0
SELECT pg_stat_reset();
--> (pg_stat_reset void)
--> «»
SELECT stats_reset > now() - interval '1 minute' FROM pg_stat_database WHERE datname = current_database();
--> (?column? bool)
--> t

SELECT count(*) > 0, sum(size) > 0, max(modification) > now() - interval '1 day' FROM pg_ls_waldir();
--> (?column? bool, ?column? bool, ?column? bool)
--> t | t | t
SELECT count(*), sum(size) FROM pg_tablespace AS t, pg_ls_tmpdir(t.oid) WHERE spcname <> 'pg_global';
--> (count int8, sum numeric)
--> 0 | NULL
CREATE ROLE watcher;
SET ROLE watcher;
SELECT * FROM pg_ls_waldir();
--> ERROR | 42501 | permission denied for function pg_ls_waldir
RESET ROLE;
DROP ROLE watcher;

-- Reads. A plan that is surely the same in both counts the same.
CREATE TABLE plain (x int);
CREATE TABLE keyed (id int PRIMARY KEY, other int);
CREATE INDEX keyed_other ON keyed (other);
INSERT INTO plain SELECT generate_series(1, 20);
--> 20 rows
INSERT INTO keyed SELECT i, i % 2 FROM generate_series(1, 10) AS i;
--> 10 rows
SELECT pg_stat_force_next_flush();
--> (pg_stat_force_next_flush void)
--> «»
SELECT pg_stat_reset_single_table_counters('keyed'::regclass);
--> (pg_stat_reset_single_table_counters void)
--> «»
SELECT count(*) FROM plain;
--> (count int8)
--> 20
SELECT x FROM plain WHERE x = 3;
--> (x int4)
--> 3
SELECT x FROM plain WHERE x = 30;
--> (x int4)
DELETE FROM plain WHERE x > 18;
--> 2 rows
SET enable_seqscan = off;
SET enable_bitmapscan = off;
SELECT * FROM keyed WHERE id = 3;
--> (id int4, other int4)
--> 3 | 1
SELECT * FROM keyed WHERE id = 30;
--> (id int4, other int4)
SELECT count(id) FROM keyed WHERE other = 1;
--> (count int8)
--> 5
UPDATE keyed SET other = 5 WHERE id = 4;
--> 1 row
RESET enable_seqscan;
RESET enable_bitmapscan;
SELECT pg_stat_force_next_flush();
--> (pg_stat_force_next_flush void)
--> «»
SELECT relname, seq_scan, seq_tup_read, idx_scan, idx_tup_fetch, n_mod_since_analyze, n_dead_tup FROM pg_stat_user_tables WHERE relname IN ('plain', 'keyed') ORDER BY relname;
--> (relname name, seq_scan int8, seq_tup_read int8, idx_scan int8, idx_tup_fetch int8, n_mod_since_analyze int8, n_dead_tup int8)
--> keyed | 0 | 0 | 4 | 7 | 1 | 1
--> plain | 4 | 80 | NULL | NULL | 22 | 2
SELECT indexrelname, idx_scan, idx_tup_read, idx_tup_fetch FROM pg_stat_user_indexes WHERE relname = 'keyed' ORDER BY indexrelname;
--> (indexrelname name, idx_scan int8, idx_tup_read int8, idx_tup_fetch int8)
--> keyed_other | 1 | 5 | 5
--> keyed_pkey | 3 | 2 | 2
SELECT relname, idx_blks_read IS NULL, idx_blks_hit IS NULL FROM pg_statio_user_tables WHERE relname IN ('plain', 'keyed') ORDER BY relname;
--> (relname name, ?column? bool, ?column? bool)
--> keyed | f | f
--> plain | t | t
SELECT num_nulls(idx_blks_read, idx_blks_hit) FROM pg_statio_user_indexes WHERE relname = 'keyed';
--> (num_nulls int4)
--> 0
--> 0
SELECT tup_returned > 0, tup_fetched > 0 FROM pg_stat_database WHERE datname = current_database();
--> (?column? bool, ?column? bool)
--> t | t
SELECT pg_stat_reset_single_table_counters('keyed_other'::regclass);
--> (pg_stat_reset_single_table_counters void)
--> «»
SELECT indexrelname, idx_scan FROM pg_stat_user_indexes WHERE relname = 'keyed' ORDER BY indexrelname;
--> (indexrelname name, idx_scan int8)
--> keyed_other | 0
--> keyed_pkey | 3
DROP TABLE plain, keyed;

-- A transaction has the lock on itself, and those on the tables that it reads.
CREATE TABLE locked (x int);
SELECT locktype, database IS NULL, relation::regclass, virtualxid = virtualtransaction, mode, granted FROM pg_locks WHERE pid = pg_backend_pid() AND locktype = 'virtualxid';
--> (locktype text, ?column? bool, relation regclass, ?column? bool, mode text, granted bool)
--> virtualxid | t | NULL | t | ExclusiveLock | t
BEGIN;
SELECT * FROM locked;
--> (x int4)
SELECT locktype, relation::regclass, mode FROM pg_locks WHERE pid = pg_backend_pid() AND (relation IS NULL OR relation = 'locked'::regclass) ORDER BY locktype, relation::regclass::text;
--> (locktype text, relation regclass, mode text)
--> relation | locked | AccessShareLock
--> virtualxid | NULL | ExclusiveLock
COMMIT;
DROP TABLE locked;

select pg_stat_reset_shared('archiver');
--> (pg_stat_reset_shared void)
--> «»
select a.stats_reset > w.stats_reset from pg_stat_archiver a, pg_stat_wal w;
--> (?column? bool)
--> t
select pg_stat_reset_shared('other');
--> ERROR | 22023 | unrecognized reset target: "other"
--> hint: Target must be "archiver", "bgwriter", "recovery_prefetch", or "wal".
