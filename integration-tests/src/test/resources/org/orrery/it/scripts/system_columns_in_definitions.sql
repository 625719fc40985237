-- Definitions read no system column but tableoid.
create table t(a int, check (xmin::text <> '1'));
--> ERROR | 42P10 | system column "xmin" reference in check constraint is invalid
--> position: 30
create table t(a int, check (ctid > '(1,1)'));
--> ERROR | 42P10 | system column "ctid" reference in check constraint is invalid
--> position: 30
create table t(a int, b bool generated always as (xmin::text<>'1') stored);
--> ERROR | 42P10 | cannot use system column "xmin" in column generation expression
--> position: 51
create table t(a int check (tableoid > 0));
create index on t(a) where ctid > '(1,1)';
--> ERROR | 0A000 | index creation on system columns is not supported
create index on t((ctid::text));
--> ERROR | 0A000 | index creation on system columns is not supported
alter table t add check (t.ctid > '(1,1)');
--> ERROR | 42P10 | system column "ctid" reference in check constraint is invalid

create table plain (a int);
create index on plain ((cmin::text));
--> ERROR | 0A000 | index creation on system columns is not supported
create index on plain (a) where tableoid > 0;
--> ERROR | 0A000 | index creation on system columns is not supported
alter table plain add check (cmax::text <> '');
--> ERROR | 42P10 | system column "cmax" reference in check constraint is invalid
alter table plain add check (tableoid > 0);
