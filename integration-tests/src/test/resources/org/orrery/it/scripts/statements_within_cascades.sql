-- A statement in a trigger of a cascade is finished before the trigger goes on.
create table p (id int primary key);
create table c (id int references p on delete cascade);
create table q (id int primary key);
create table d (id int references q on delete cascade);
create table noted (id int references q);
insert into p values (1), (2), (3);
--> 3 rows
insert into c values (1), (2), (3);
--> 3 rows
insert into q values (1), (2);
--> 2 rows
insert into d values (1), (2);
--> 2 rows
create function meddle() returns trigger language plpgsql as $$ begin if old.id = 1 then begin delete from q where id = 1; raise exception 'taken back'; exception when raise_exception then null; end; elsif old.id = 2 then begin insert into noted values (9); exception when foreign_key_violation then null; end; else delete from q where id = 2; insert into q values (2); insert into d values (2); end if; return old; end $$;
create trigger meddle before delete on c for each row execute function meddle();
delete from p where id = 1;
--> 1 row
select * from d order by 1;
--> (id int4)
--> 1
--> 2
delete from p where id = 2;
--> 1 row
select count(*) from noted;
--> (count int8)
--> 0
delete from p where id = 3;
--> 1 row
select * from d order by 1;
--> (id int4)
--> 1
--> 2
-- A row that is gone or mended when its key is checked is no violation.
create table s (id int primary key, parent int references s);
create function tidy() returns trigger language plpgsql as $$ begin delete from s where parent = 99; return new; end $$;
create trigger tidy before insert on s for each row execute function tidy();
insert into s values (1, 99), (2, null);
--> 2 rows
insert into s values (3, 98), (4, null);
--> ERROR | 23503 | insert or update on table "s" violates foreign key constraint "s_parent_fkey"
--> detail: Key (parent)=(98) is not present in table "s".
--> schema: statements_within_cascades
--> table: s
--> constraint: s_parent_fkey
create table pairs (a int, b int, primary key (a, b));
create table whole (a int, b int, foreign key (a, b) references pairs match full deferrable initially deferred);
insert into pairs values (1, 1);
--> 1 row
begin;
insert into whole values (1, null), (null, null);
--> 2 rows
update whole set b = 1 where a = 1;
--> 1 row
commit;
insert into whole values (null, 1);
--> ERROR | 23503 | insert or update on table "whole" violates foreign key constraint "whole_a_b_fkey"
--> detail: MATCH FULL does not allow mixing of null and nonnull key values.
--> schema: statements_within_cascades
--> table: whole
--> constraint: whole_a_b_fkey
select * from whole order by 1;
--> (a int4, b int4)
--> 1 | 1
--> NULL | NULL
-- Rows follow their keys once, also under twins with another order of columns, and for arrays.
create table t (a int, b int, primary key (a, b));
create table u (a int, b int, n int, foreign key (a, b) references t on update cascade, foreign key (b, a) references t (b, a) on update cascade);
insert into t values (1, 1), (2, 1), (3, 1);
--> 3 rows
insert into u select a, b, a from t;
--> 3 rows
update t set a = a - 1;
--> 3 rows
select * from u order by n;
--> (a int4, b int4, n int4)
--> 0 | 1 | 1
--> 1 | 1 | 2
--> 2 | 1 | 3
create table lists (k numeric[] primary key);
create table listed (n int, k numeric[] references lists on update cascade);
insert into lists values ('{1}'), ('{2}'), ('{3}'), ('{9}');
--> 4 rows
insert into listed select k[1], k from lists;
--> 4 rows
update lists set k = array[k[1] - 1];
--> 4 rows
update lists set k = array[k[1] * 1.0];
--> 4 rows
select * from listed order by n;
--> (n int4, k _numeric)
--> 1 | {0.0}
--> 2 | {1.0}
--> 3 | {2.0}
--> 9 | {8.0}
-- PostgreSQL takes a shift upwards only in steps.
do $$ begin update lists set k = array[k[1] + 1]; exception when unique_violation then update lists set k = array[k[1] + 101]; update lists set k = array[k[1] - 100]; end $$;
select * from listed order by n;
--> (n int4, k _numeric)
--> 1 | {1.0}
--> 2 | {2.0}
--> 3 | {3.0}
--> 9 | {9.0}
do $$ begin update lists set k = array[3 - k[1]] where k[1] < 3; exception when unique_violation or feature_not_supported then null; end $$;
select * from listed order by n;
--> (n int4, k _numeric)
--> 1 | {1.0}
--> 2 | {2.0}
--> 3 | {3.0}
--> 9 | {9.0}
