-- Row filters are immutable, and ON CONFLICT DO UPDATE is an update.
set client_min_messages = error;
create table t (a int primary key, b int, e timestamptz, v varchar(5));
create publication p for table t where (e > '2020-01-01' and v = 'x' and b::bigint + 1 > 2);
alter publication p set table t where (e > '2020-01-01'::timestamptz and b in (1, 2));
alter publication p set table t where (e::date > '2020-01-01');
--> ERROR | 0A000 | invalid publication WHERE expression
--> position: 40
--> detail: User-defined or built-in mutable functions are not allowed.
alter publication p set table t where (a > 0 and e + '1 day' > e);
--> ERROR | 0A000 | invalid publication WHERE expression
--> position: 50
--> detail: User-defined or built-in mutable functions are not allowed.
alter publication p set table t where (b > 1);
insert into t values (1) on conflict do nothing;
--> 1 row
insert into t values (1) on conflict (a) do update set b = 2;
--> ERROR | 42P10 | cannot update table "t"
--> detail: Column used in the publication WHERE expression is not part of the replica identity.
alter table t replica identity full;
insert into t values (1) on conflict (a) do update set b = 2;
--> 1 row
select a, b from t;
--> (a int4, b int4)
--> 1 | 2

create table listed (a int primary key, b int, c int);
create publication narrow for table listed (a, b) where (a > 1);
select relid::regclass, attrs, pg_get_expr(qual, relid) from pg_get_publication_tables('narrow');
--> (relid regclass, attrs int2vector, pg_get_expr text)
--> listed | 1 2 | (a > 1)
select * from pg_get_publication_tables('missing');
--> ERROR | 42704 | publication "missing" does not exist
drop publication narrow;
