-- Writes to partitions of other layouts, to parents, and to a table without columns.

create table a (id int primary key, v text) partition by range (id);
create table a1 (v text, id int not null);
alter table a attach partition a1 for values from (0) to (10);
create table a2 (x int, id int not null, v text); alter table a2 drop x;
alter table a attach partition a2 for values from (10) to (20);
create table ad partition of a default;
create table r (id int, a int references a on update cascade on delete set null);
insert into a values (1,'a'),(2,'b'),(11,'c'),(50,'d');
--> 4 rows
insert into r values (1,1),(2,11),(3,50);
--> 3 rows
update a set id = id + 13 where id in (1, 11) returning tableoid::regclass, *, a;
--> (tableoid regclass, id int4, v text, a a)
--> a2 | 14 | a | (14,a)
--> ad | 24 | c | (24,c)
select * from r order by 1;
--> (id int4, a int4)
--> 1 | 14
--> 2 | 24
--> 3 | 50
update ad set id = 5 where id = 50;
--> ERROR | 23514 | new row for relation "ad" violates partition constraint
--> detail: Failing row contains (5, d).
--> schema: writes_to_trees
--> table: ad
merge into a using (values (14, 3), (24, null), (70, 7)) s (o, n) on id = o when matched and n is null then delete when matched then update set id = n when not matched then insert values (n, 'new');
--> 3 rows
select tableoid::regclass, * from a order by id;
--> (tableoid regclass, id int4, v text)
--> a1 | 2 | b
--> a1 | 3 | a
--> a1 | 7 | new
--> ad | 50 | d
select * from r order by 1;
--> (id int4, a int4)
--> 1 | 3
--> 2 | NULL
--> 3 | 50
insert into a values (3, 'x') on conflict (id) do update set id = 15;
--> ERROR | 0A000 | invalid ON UPDATE specification
--> detail: The result tuple would appear in a different partition than the original tuple.
insert into a values (3, 'x') on conflict (id) do update set id = 4 returning *;
--> (id int4, v text)
--> 4 | a
select * from r order by 1;
--> (id int4, a int4)
--> 1 | 4
--> 2 | NULL
--> 3 | 50
insert into a1 values ('q', 4) on conflict (id) do update set v = excluded.v || a1.v returning *;
--> (v text, id int4)
--> qa | 4
insert into a as t values (4, 'z'), (16, 'y') on conflict (id) do update set v = t::text || excluded::text returning t, t.*;
--> (t a, id int4, v text)
--> (4,"(4,qa)(4,z)") | 4 | (4,qa)(4,z)
--> (16,y) | 16 | y
begin;
declare c cursor for select * from a where id < 20 for update;
fetch c;
--> (id int4, v text)
--> 2 | b
update a set v = 'cur' where current of c returning *;
--> (id int4, v text)
--> 2 | cur
fetch c;
--> (id int4, v text)
--> 7 | new
delete from a where current of c returning *;
--> (id int4, v text)
--> 7 | new
commit;
create table d (id int primary key deferrable initially deferred, v int);
insert into d values (1,1),(2,2);
--> 2 rows
begin; update d set id = 2 where v = 1; update d set id = 1 where v = 2; commit;
insert into d values (1,1) on conflict do nothing;
--> ERROR | 55000 | ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters
--> schema: writes_to_trees
--> table: d
--> constraint: d_pkey
insert into d values (1,1) on conflict (id) do nothing;
--> ERROR | 55000 | ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters
--> schema: writes_to_trees
--> table: d
--> constraint: d_pkey
merge into d using (values (5),(5)) s(k) on id = k when not matched then insert values (k);
--> ERROR | 23505 | duplicate key value violates unique constraint "d_pkey"
--> detail: Key (id)=(5) already exists.
--> schema: writes_to_trees
--> table: d
--> constraint: d_pkey
create table g (id int generated always as identity, k int, dbl int generated always as (k*2) stored) partition by list (k);
create table g1 partition of g for values in (1);
create table g2 partition of g for values in (2);
insert into g (k) values (1),(2) returning *;
--> (id serial, k int4, dbl int4)
--> 1 | 1 | 2
--> 2 | 2 | 4
update g set k = 3 - k returning tableoid::regclass, *;
--> (tableoid regclass, id serial, k int4, dbl int4)
--> g2 | 1 | 2 | 4
--> g1 | 2 | 1 | 2
update g set id = default where k = 1 returning *;
--> (id serial, k int4, dbl int4)
--> 3 | 1 | 2
insert into g1 (k) values (1) returning *;
--> ERROR | 23502 | null value in column "id" of relation "g1" violates not-null constraint
--> detail: Failing row contains (null, 1, 2).
--> schema: writes_to_trees
--> table: g1
--> column: id
insert into g1 (id, k) values (77, 1) returning *;
--> (id int4, k int4, dbl int4)
--> 77 | 1 | 2
merge into g using (values (1),(2)) s(k) on false when not matched then insert (k) values (s.k);
--> 2 rows
merge into g using (values (1)) s(k) on false when not matched then insert overriding system value values (100, s.k, default);
--> 1 row
merge into g using (values (1)) s(k) on false when not matched then insert default values;
--> ERROR | 23514 | no partition of relation "g" found for row
--> detail: Partition key of the failing row contains (k) = (null).
--> schema: writes_to_trees
--> table: g
merge into g using (values (100)) s(k) on id = s.k when matched then update set (k, dbl) = (2, default);
--> 1 row
select tableoid::regclass, * from g order by id;
--> (tableoid regclass, id serial, k int4, dbl int4)
--> g2 | 1 | 2 | 4
--> g1 | 3 | 1 | 2
--> g1 | 4 | 1 | 2
--> g2 | 5 | 2 | 4
--> g1 | 77 | 1 | 2
--> g2 | 100 | 2 | 4
create table p (id int, v int);
create table c1 (w int default 5, check (v < 100)) inherits (p);
create table c2 () inherits (c1);
insert into p values (1,1); insert into c1 values (2,2); insert into c2 values (3,3);
--> 1 row
create function tr() returns trigger language plpgsql as $$ begin raise notice '% % old % new %', tg_table_name, tg_op, (select string_agg(o::text, ',' order by id) from o), (select string_agg(n::text, ',' order by id) from n); return null; end $$;
create trigger t after update on p referencing old table o new table n execute function tr();
update p set v = v + 1 returning tableoid::regclass, *;
--> NOTICE | 00000 | p UPDATE old (1,1),(2,2),(3,3) new (1,2),(2,3),(3,4)
--> (tableoid regclass, id int4, v int4)
--> p | 1 | 2
--> c1 | 2 | 3
--> c2 | 3 | 4
update p set v = v + 97;
--> ERROR | 23514 | new row for relation "c1" violates check constraint "c1_v_check"
--> detail: Failing row contains (2, 100).
--> schema: writes_to_trees
--> table: c1
--> constraint: c1_v_check
update p set v = 0 where false;
--> NOTICE | 00000 | p UPDATE old <NULL> new <NULL>
merge into p using (values (2),(3),(9)) s(k) on id = k when matched then update set v = k * 10 when not matched then insert values (k, 0);
--> NOTICE | 00000 | p UPDATE old (2,3),(3,4) new (2,20),(3,30)
--> 3 rows
delete from p using c1 where p.id = c1.id and c1.id = 3 returning *;
--> (id int4, v int4, id int4, v int4, w int4)
--> 3 | 30 | 3 | 30 | 5
update p x set v = y.v from p y where x.id = y.id + 1 returning *;
--> NOTICE | 00000 | p UPDATE old (2,20) new (2,2)
--> (id int4, v int4, id int4, v int4)
--> 2 | 2 | 1 | 2
update p set (id, v) = (select 1, 2 where false) where id = 9 returning *;
--> NOTICE | 00000 | p UPDATE old (9,0) new (,)
--> (id int4, v int4)
--> NULL | NULL
update p set (id, v) = (select 1, 2 union select 3, 4) where id = 1;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
insert into p select * from p returning *;
--> (id int4, v int4)
--> 1 | 2
--> NULL | NULL
--> 2 | 2
insert into p (v, id) values (default, 1), (2, default) returning *, (select count(*) from p);
--> (id int4, v int4, count int8)
--> 1 | NULL | 6
--> NULL | 2 | 6
insert into p values (generate_series(1,2), 3) returning *;
--> (id int4, v int4)
--> 1 | 3
--> 2 | 3
update p set v = generate_series(1,2);
--> ERROR | 0A000 | set-returning functions are not allowed in UPDATE
--> position: 18
delete from p returning generate_series(1,2);
--> ERROR | 0A000 | set-returning functions are not allowed in RETURNING
--> position: 25
prepare m(int, int) as merge into a using (select $1 k) s on id = k when matched then update set id = $2 when not matched then insert values (k, 'p');
execute m(8, 18);
--> 1 row
execute m(8, 18);
--> 1 row
execute m(18, 99);
--> 1 row
create table a3 partition of a for values from (20) to (30);
execute m(99, 25);
--> 1 row
select tableoid::regclass, * from a order by id;
--> (tableoid regclass, id int4, v text)
--> a1 | 2 | cur
--> a1 | 4 | (4,qa)(4,z)
--> a2 | 16 | y
--> a3 | 25 | p
--> ad | 50 | d
alter table a detach partition a3;
execute m(25, 26);
--> 1 row
select tableoid::regclass, * from a order by id;
--> (tableoid regclass, id int4, v text)
--> a1 | 2 | cur
--> a1 | 4 | (4,qa)(4,z)
--> a2 | 16 | y
--> ad | 25 | p
--> ad | 50 | d
create table z ();
insert into z default values;
--> 1 row
insert into z select from generate_series(1,3);
--> 3 rows
create function zt() returns trigger language plpgsql as $$ begin raise notice '% %', tg_op, coalesce(new, old); return coalesce(new, old); end $$;
create trigger b before insert or delete on z for each row execute function zt();
create trigger c after insert or delete on z for each row execute function zt();
insert into z select from generate_series(1,2) returning 1;
--> NOTICE | 00000 | INSERT ()
--> NOTICE | 00000 | INSERT ()
--> NOTICE | 00000 | INSERT ()
--> NOTICE | 00000 | INSERT ()
--> (?column? int4)
--> 1
--> 1
merge into z using (select) s on false when not matched then insert default values;
--> NOTICE | 00000 | INSERT ()
--> NOTICE | 00000 | INSERT ()
--> 1 row
delete from z returning z;
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> NOTICE | 00000 | DELETE ()
--> (z z)
--> ()
--> ()
--> ()
--> ()
--> ()
--> ()
--> ()

-- A column that only a part generates changes with the columns that it reads.
create table plain_parent (id int, v int);
create table doubling (g int generated always as (v * 2) stored unique) inherits (plain_parent);
insert into doubling values (1, 1), (2, 2), (3, 3);
--> 3 rows
update plain_parent set v = 1 where id = 2;
--> ERROR | 23505 | duplicate key value violates unique constraint "doubling_g_key"
--> detail: Key (g)=(2) already exists.
--> schema: writes_to_trees
--> table: doubling
--> constraint: doubling_g_key
update plain_parent set v = 7;
--> ERROR | 23505 | duplicate key value violates unique constraint "doubling_g_key"
--> detail: Key (g)=(14) already exists.
--> schema: writes_to_trees
--> table: doubling
--> constraint: doubling_g_key
merge into plain_parent using (values (3)) s (i) on id = i when matched then update set v = 1;
--> ERROR | 23505 | duplicate key value violates unique constraint "doubling_g_key"
--> detail: Key (g)=(2) already exists.
--> schema: writes_to_trees
--> table: doubling
--> constraint: doubling_g_key
create table doubled (g int references doubling (g) on update cascade);
insert into doubled values (6);
--> 1 row
update plain_parent set v = 4 where id = 3;
--> 1 row
table doubled;
--> (g int4)
--> 8
create table storing (id int primary key, v int, g int) partition by list (id);
create table generating (id int not null, v int, g int generated always as (v * 2) stored unique references doubling (g));
alter table storing attach partition generating default;
insert into generating values (1, 1), (2, 2);
--> 2 rows
update storing set v = 1 where id = 2;
--> ERROR | 23505 | duplicate key value violates unique constraint "generating_g_key"
--> detail: Key (g)=(2) already exists.
--> schema: writes_to_trees
--> table: generating
--> constraint: generating_g_key
update storing set v = 9 where id = 2;
--> ERROR | 23503 | insert or update on table "generating" violates foreign key constraint "generating_g_fkey"
--> detail: Key (g)=(18) is not present in table "doubling".
--> schema: writes_to_trees
--> table: generating
--> constraint: generating_g_fkey
insert into storing values (2, 4) on conflict (id) do update set v = 1;
--> ERROR | 23505 | duplicate key value violates unique constraint "generating_g_key"
--> detail: Key (g)=(2) already exists.
--> schema: writes_to_trees
--> table: generating
--> constraint: generating_g_key
select * from storing order by id;
--> (id int4, v int4, g int4)
--> 1 | 1 | 2
--> 2 | 2 | 4

-- A partition's own deferrable key refuses ON CONFLICT only for its rows.
create table lax (k int primary key, u int) partition by list (k);
create table lax1 partition of lax (unique (u) deferrable) for values in (1);
create table lax2 partition of lax for values in (2);
insert into lax values (2, 0), (2, 1) on conflict do nothing;
--> 1 row
insert into lax values (1, null) on conflict do nothing;
--> ERROR | 55000 | ON CONFLICT does not support deferrable unique constraints/exclusion constraints as arbiters
--> schema: writes_to_trees
--> table: lax1
--> constraint: lax1_u_key
