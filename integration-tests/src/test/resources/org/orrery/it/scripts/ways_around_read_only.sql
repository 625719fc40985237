-- A read-only transaction neither writes nor locks rows, however the statement is wrapped.

create table t (id int);
insert into t values (1);
--> 1 row
begin read only;
copy (with gone as (delete from t returning *) select * from gone) to stdout;
--> ERROR | 25006 | cannot execute SELECT in a read-only transaction
commit;
begin read only;
copy (select * from t for update) to stdout;
--> ERROR | 25006 | cannot execute SELECT FOR UPDATE in a read-only transaction
commit;
select * from t;
--> (id int4)
--> 1
begin read only;
select (select id from t limit 1 for share);
--> ERROR | 25006 | cannot execute SELECT FOR SHARE in a read-only transaction
commit;

-- A routine's SET clause makes it read-only, and only it.
create function careful(statement text) returns text language plpgsql set transaction_read_only = on as $$
begin execute statement; return current_setting('transaction_read_only'); end $$;
select careful('delete from t');
--> ERROR | 25006 | cannot execute DELETE in a read-only transaction
--> context: SQL statement "delete from t"¶PL/pgSQL function careful(text) line 2 at EXECUTE
begin;
select careful('select 1');
--> (careful text)
--> on
show transaction_read_only;
--> (transaction_read_only text)
--> off
do $$ begin perform careful('delete from t'); exception when read_only_sql_transaction then null; end $$;
insert into t values (2);
--> 1 row
commit;
begin read only;
select careful('select 1');
--> (careful text)
--> on
insert into t values (3);
--> ERROR | 25006 | cannot execute INSERT in a read-only transaction
commit;
