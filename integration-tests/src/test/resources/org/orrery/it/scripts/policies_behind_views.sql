-- What a write through a view reads must pass the policies for SELECT.

create role policed_writer;
grant all on schema policies_behind_views to policed_writer;
create table t(k int primary key, a int);
create view v as select * from t;
alter view v owner to policed_writer;
grant all on t to policed_writer;
alter table t enable row level security;
create policy i on t for insert with check (true);
create policy u on t for update using (true);
create policy s on t for select using (a = 0);
set role policed_writer;

insert into v values (1,1) returning *;
--> ERROR | 42501 | new row violates row-level security policy for table "t"
insert into v values (2,1) on conflict (k) do update set a=1;
--> ERROR | 42501 | new row violates row-level security policy for table "t"
insert into v values (3,1) on conflict (k) do nothing;
--> ERROR | 42501 | new row violates row-level security policy for table "t"
insert into v values (4,1) returning 1 as one;
--> (one int4)
--> 1
insert into v values (5,0) returning a;
--> (a int4)
--> 0
update v set a = 1 where k = 5;
--> ERROR | 42501 | new row violates row-level security policy for table "t"
update v set a = 2;
--> 2 rows
reset role;
select * from t order by k;
--> (k int4, a int4)
--> 4 | 2
--> 5 | 2

-- A row trigger on a partitioned table needs the right on each partition.
create table p(k int) partition by list(k);
create table p1 partition of p default;
grant trigger on p to policed_writer;
create function nothing() returns trigger language plpgsql as 'begin return new; end';
set role policed_writer;
create trigger r before insert on p for each row execute function nothing();
--> ERROR | 42501 | permission denied for table p1
create trigger s before insert on p execute function nothing();
reset role;
drop owned by policed_writer;
drop role policed_writer;
