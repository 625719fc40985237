-- Statistics in other schemas, defaults of nested domains, and keys over other types, own partitions and whole rows.

create table src(k int, c int);
create schema s;
create statistics s.st on k,c from src;
alter statistics s.st set schema keys_and_places;
alter statistics st rename to st2;
alter statistics st2 set schema s;
select pg_get_statisticsobjdef(oid) from pg_statistic_ext order by stxname;
--> (pg_get_statisticsobjdef text)
--> CREATE STATISTICS s.st2 ON k, c FROM src
drop schema s;
--> ERROR | 2BP01 | cannot drop schema s because other objects depend on it
--> detail: statistics object s.st2 depends on schema s
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop schema s cascade;
--> NOTICE | 00000 | drop cascades to statistics object s.st2
select stxname from pg_statistic_ext order by stxname;
--> (stxname name)

create domain d1 as int default 1;
create domain d2 as d1;
alter domain d1 set default 2;
create table dd(a d2);
insert into dd default values returning a;
--> (a int4)
--> 1

create table days(d date primary key);
insert into days values ('2020-01-01'),('2020-01-02');
--> 2 rows
create table ev(t timestamp references days on delete cascade on update cascade, z timestamptz references days);
insert into ev values ('2020-01-01',null),(null,'2020-01-02');
--> 2 rows
insert into ev values ('2020-01-01 10:00',null);
--> ERROR | 23503 | insert or update on table "ev" violates foreign key constraint "ev_t_fkey"
--> detail: Key (t)=(2020-01-01 10:00:00) is not present in table "days".
--> schema: keys_and_places
--> table: ev
--> constraint: ev_t_fkey
insert into ev values (null,'2020-01-02 00:00:01');
--> ERROR | 23503 | insert or update on table "ev" violates foreign key constraint "ev_z_fkey"
--> detail: Key (z)=(2020-01-02 00:00:01+00) is not present in table "days".
--> schema: keys_and_places
--> table: ev
--> constraint: ev_z_fkey
delete from days where d='2020-01-02';
--> ERROR | 23503 | update or delete on table "days" violates foreign key constraint "ev_z_fkey" on table "ev"
--> detail: Key (d)=(2020-01-02) is still referenced from table "ev".
--> schema: keys_and_places
--> table: ev
--> constraint: ev_z_fkey
update days set d='2021-01-01' where d='2020-01-01';
--> 1 row
select * from ev order by t, z;
--> (t timestamp, z timestamptz)
--> 2021-01-01 00:00:00 | NULL
--> NULL | 2020-01-02 00:00:00+00
delete from days where d='2021-01-01';
--> 1 row
select * from ev order by t, z;
--> (t timestamp, z timestamptz)
--> NULL | 2020-01-02 00:00:00+00
create table late(t timestamp);
insert into late values ('2020-01-02 01:00');
--> 1 row
alter table late add foreign key (t) references days;
--> ERROR | 23503 | insert or update on table "late" violates foreign key constraint "late_t_fkey"
--> detail: Key (t)=(2020-01-02 01:00:00) is not present in table "days".
--> schema: keys_and_places
--> table: late
--> constraint: late_t_fkey

create table sp(id int primary key, p int references sp) partition by range(id);
create table sp1 partition of sp for values from (0) to (10);
create table sp2(id int not null, p int) partition by range(id);
create table sp21 partition of sp2 for values from (10) to (15);
create table sp22 partition of sp2 default;
insert into sp2 values (11,16),(16,11);
--> 2 rows
alter table sp attach partition sp2 for values from (10) to (20);
insert into sp values (1,11);
--> 1 row
delete from sp where id=16;
--> ERROR | 23503 | update or delete on table "sp22" violates foreign key constraint "sp_p_fkey4" on table "sp"
--> detail: Key (id)=(16) is still referenced from table "sp".
--> schema: keys_and_places
--> table: sp
--> constraint: sp_p_fkey4

create table w(a int, b int);
create unique index on w((w));
insert into w values (1,2),(1,3);
--> 2 rows
insert into w values (1,2),(2,2) on conflict do nothing;
--> 1 row
