-- The query of a COPY neither writes nor locks rows in a read-only transaction.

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
