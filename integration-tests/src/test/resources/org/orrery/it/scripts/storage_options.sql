-- What PostgreSQL's storage is told and this one finds out for itself.

CREATE TABLE kept(id int PRIMARY KEY, a text);
CREATE UNLOGGED TABLE ul(a int);
ALTER TABLE ul SET LOGGED;
ALTER TABLE kept SET UNLOGGED;
ALTER TABLE kept SET TABLESPACE pg_default;
ALTER TABLE kept SET TABLESPACE nope;
--> ERROR | 42704 | tablespace "nope" does not exist
ALTER TABLE kept SET ACCESS METHOD heap;
ALTER TABLE kept SET ACCESS METHOD columnar;
--> ERROR | 42704 | access method "columnar" does not exist
ALTER TABLE kept REPLICA IDENTITY FULL;
ALTER TABLE kept REPLICA IDENTITY USING INDEX kept_pkey;
ALTER TABLE kept REPLICA IDENTITY USING INDEX nope;
--> ERROR | 42704 | index "nope" for table "kept" does not exist
ALTER TABLE kept CLUSTER ON kept_pkey;
ALTER TABLE kept CLUSTER ON nope;
--> ERROR | 42704 | index "nope" for table "kept" does not exist
ALTER TABLE kept SET WITHOUT CLUSTER;
ALTER TABLE kept ALTER a SET (n_distinct = 5);
ALTER INDEX kept_pkey SET (fillfactor=80);
ALTER INDEX kept_pkey SET TABLESPACE pg_default;
ALTER INDEX nope SET (fillfactor=80);
--> ERROR | 42P01 | relation "nope" does not exist
ALTER INDEX kept_pkey RESET (fillfactor);
CLUSTER kept USING kept_pkey;
CLUSTER kept USING nope;
--> ERROR | 42704 | index "nope" for table "kept" does not exist
CLUSTER nope;
--> ERROR | 42P01 | relation "nope" does not exist
DROP TABLE kept, ul;
create table t (a int primary key, b text);
create index tb on t (b);
create unique index tu on t (b);
alter table t set unlogged;
alter table t set logged;
alter table t cluster on tb;
alter table t cluster on nope;
--> ERROR | 42704 | index "nope" for table "t" does not exist
alter table t set without cluster;
cluster t using t_pkey;
cluster t using nope;
--> ERROR | 42704 | index "nope" for table "t" does not exist
cluster nope using nope;
--> ERROR | 42P01 | relation "nope" does not exist
cluster;
alter table t replica identity full;
alter table t replica identity nothing;
alter table t replica identity using index t_pkey;
alter table t replica identity using index tb;
--> ERROR | 42809 | cannot use non-unique index "tb" as replica identity
alter table t replica identity using index tu;
--> ERROR | 42809 | index "tu" cannot be used as replica identity because column "b" is nullable
alter table t replica identity using index nope;
--> ERROR | 42704 | index "nope" for table "t" does not exist
alter table t replica identity default;
alter table t set tablespace pg_default, set access method heap;
alter table t set tablespace nope;
--> ERROR | 42704 | tablespace "nope" does not exist
alter table t set access method nope;
--> ERROR | 42704 | access method "nope" does not exist
alter table t set (fillfactor = 70, autovacuum_enabled = false, toast.autovacuum_enabled = off);
alter table t reset (fillfactor, toast.autovacuum_enabled);
alter table t alter b set storage external, alter b set compression pglz, alter b set statistics 100;
alter table t alter b set (n_distinct = 5);
alter table t alter b reset (n_distinct);
alter table t alter b set (nope = 5);
--> ERROR | 22023 | unrecognized parameter "nope"
alter table t alter nope set (n_distinct = 5);
--> ERROR | 42703 | column "nope" of relation "t" does not exist
alter index tb set (fillfactor = 80);
alter index tb reset (fillfactor);
alter index tb set (nope = 1);
--> ERROR | 22023 | unrecognized parameter "nope"
alter index tb set tablespace pg_default;
alter index tb set tablespace nope;
--> ERROR | 42704 | tablespace "nope" does not exist
alter index nope set (fillfactor = 80);
--> ERROR | 42P01 | relation "nope" does not exist
alter index if exists nope set (fillfactor = 80);
--> NOTICE | 00000 | relation "nope" does not exist, skipping
create materialized view mv as select 1 a;
--> 1 row
alter materialized view mv set access method heap;
alter materialized view mv cluster on nope;
--> ERROR | 42704 | index "nope" for table "mv" does not exist
create sequence s;
alter sequence s set unlogged;
alter sequence if exists nope set logged;
--> NOTICE | 00000 | relation "nope" does not exist, skipping
insert into t values (1, 'kept');
--> 1 row
select * from t;
--> (a int4, b text)
--> 1 | kept
-- Dumps read the parameters of TOAST from the table's TOAST relation.
create table long_texts (a text) with (toast.autovacuum_enabled = false, fillfactor = 70);
alter table long_texts set (toast.vacuum_truncate = off, toast.autovacuum_vacuum_threshold = 5);
alter table long_texts reset (toast.vacuum_truncate);
select c.reloptions, t.reloptions, t.relkind from pg_class c left join pg_class t on t.oid = c.reltoastrelid where c.oid = 'long_texts'::regclass;
--> (reloptions _text, reloptions _text, relkind char)
--> {fillfactor=70} | {autovacuum_enabled=false,autovacuum_vacuum_threshold=5} | t

-- Only a clause that changes the persistence must be the last of its sort.
create table twice(a int);
alter table twice set logged, set unlogged;
select relpersistence from pg_class where relname = 'twice';
--> (relpersistence char)
--> u
alter table twice set logged, set unlogged;
--> ERROR | 0A000 | cannot change persistence setting twice

-- SET STORAGE reaches partitions; SET COMPRESSION does not.
create table packed(k int, packed_text text) partition by list (k);
create table packed_rest partition of packed default;
alter table packed alter packed_text set compression pglz, alter packed_text set storage main;
select attrelid::regclass::text, attcompression, attstorage from pg_attribute where attname = 'packed_text' order by 1;
--> (attrelid text, attcompression char, attstorage char)
--> packed | p | m
--> packed_rest | «» | m
