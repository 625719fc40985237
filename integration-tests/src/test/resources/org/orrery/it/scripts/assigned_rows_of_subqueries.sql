-- SET (a, b) = (SELECT ...) runs its subquery once for a row, and only for rows that it changes.
create table t (k int primary key, a bigint, b bigint, c text, d numeric(4, 1));
create sequence s;
insert into t (k) values (1), (2), (3);
--> 3 rows
insert into t (k) values (1), (4), (2) on conflict (k) do update set (a, b) = (select n, n from (select nextval('s') + t.k * 100 as n offset 0) x) where t.k < 2;
--> 2 rows
select * from t order by k;
--> (k int4, a int8, b int8, c text, d numeric)
--> 1 | 101 | 101 | NULL | NULL
--> 2 | NULL | NULL | NULL | NULL
--> 3 | NULL | NULL | NULL | NULL
--> 4 | NULL | NULL | NULL | NULL
insert into t (k, c) values (2, 'x'), (3, 'y') on conflict (k) do update set (a, b) = (select n, -n from nextval('s') n), (c, d) = (select excluded.c || t.k, 1.26 where t.k = 2) returning *;
--> (k int4, a int8, b int8, c text, d numeric)
--> 2 | 2 | -2 | x2 | 1.3
--> 3 | 2 | -2 | NULL | NULL
insert into t (k) values (1) on conflict (k) do update set (a, b) = (select k, k from t);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
insert into t (k) values (5) on conflict (k) do update set (a, b) = (select k, k from t);
--> 1 row
merge into t using (values (1), (2), (3), (6)) v (k) on t.k = v.k when matched and v.k = 1 then update set a = 0 when matched and v.k = 2 then update set (c, d) = (select 'z' || t.c, 4 / (v.k - 1)), (a, b) = (select n, n from (select nextval('s') + v.k * 100 as n offset 0) x) when matched then delete when not matched then insert (k, a) values (v.k, (select v.k + 1));
--> 4 rows
select * from t order by k;
--> (k int4, a int8, b int8, c text, d numeric)
--> 1 | 0 | 101 | NULL | NULL
--> 2 | 203 | 203 | zx2 | 4.0
--> 4 | NULL | NULL | NULL | NULL
--> 5 | NULL | NULL | NULL | NULL
--> 6 | 7 | NULL | NULL | NULL
select last_value from s;
--> (last_value int8)
--> 3
merge into t using (values (7)) v (k) on t.k = v.k when matched then update set (a, b) = (select k, k from t) when not matched then insert (k) values (v.k);
--> 1 row
merge into t using (values (7)) v (k) on t.k = v.k when matched then update set (a, b) = (select k, k from t);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
merge into t using (values (1)) v (k) on t.k = v.k when matched then update set (a, b) = (select 1, 1 where false), c = (select max(c) from t o where o.k > v.k);
--> 1 row
select * from t order by k;
--> (k int4, a int8, b int8, c text, d numeric)
--> 1 | NULL | NULL | zx2 | NULL
--> 2 | 203 | 203 | zx2 | 4.0
--> 4 | NULL | NULL | NULL | NULL
--> 5 | NULL | NULL | NULL | NULL
--> 6 | 7 | NULL | NULL | NULL
--> 7 | NULL | NULL | NULL | NULL
create table p (k int primary key, a int, b int) partition by range (k);
create table p1 (b int, k int not null, a int);
alter table p attach partition p1 default;
insert into p select i from generate_series(1, 3000) i;
--> 3000 rows
insert into p select i, i from generate_series(2000, 4000) i on conflict (k) do update set (a, b) = (select n, -n from (select nextval('s') + p.k * 0 + excluded.a * 0 as n offset 0) x);
--> 2001 rows
merge into p using generate_series(1, 1500) i on k = i when matched then update set (a, b) = (select n, -n from (select nextval('s') + i * 0 as n offset 0) x);
--> 1500 rows
select count(*), count(distinct a) from p where a = -b;
--> (count int8, count int8)
--> 2501 | 2501
create view v as select b as y, a as x, k from p;
insert into v (k, x) values (1, 5) on conflict (k) do update set (x, y) = (select excluded.x, v.k) returning *;
--> (y int4, x int4, k int4)
--> 1 | 5 | 1
create function up(int) returns void language sql begin atomic insert into p values ($1) on conflict (k) do update set (a, b) = (select $1, p.a); end;
select up(1);
--> (up void)
--> NULL
select * from p where k = 1;
--> (k int4, a int4, b int4)
--> 1 | 1 | 5
-- Literals in a list have the type of a cidr operand.
create table nets (n cidr);
insert into nets values ('10.1');
--> 1 row
select * from nets where n in ('10.1', '10.2');
--> (n cidr)
--> 10.1.0.0/16
select * from nets where n not in ('10.3', '10.2');
--> (n cidr)
--> 10.1.0.0/16
select * from nets where n in ('10.1.0.1/16', '10.2');
--> ERROR | 22P02 | invalid cidr value: "10.1.0.1/16"
--> position: 32
--> detail: Value has bits set to right of mask.
-- What a view sorts by can keep it from being written.
create view counted as select 1 as one from t order by count(*);
create view sorted as select k from t order by abs(a), (select count(*) from p);
select table_name::text, is_updatable::text from information_schema.views where table_name in ('counted', 'sorted') order by 1;
--> (table_name text, is_updatable text)
--> counted | NO
--> sorted | YES
do $$ begin delete from counted; exception when object_not_in_prerequisite_state then null; end $$;
delete from sorted;
--> 6 rows
-- A field or element takes no row with more fields than its type has; a whole variable does.
create type two as (a int, b int);
create function cut(how int) returns text language plpgsql as $$ declare whole two; many two[]; begin if how = 1 then whole := row(1, 2, 3); else many[1] := row(1, 2, 3); end if; return whole; exception when invalid_text_representation then return 'refused'; end $$;
select cut(1), cut(2);
--> (cut text, cut text)
--> (1,2) | refused
-- The row of a child table becomes a row of its parent by the names of the fields.
create table elder (a int, b int);
create table heir (z int, b int, a int);
alter table heir inherit elder;
insert into heir values (3, 2, 1);
--> 1 row
create function as_elder() returns elder language sql as 'select heir from heir';
create function as_elders() returns setof elder language sql as 'select heir from heir';
create function as_field(out e elder, out n int) language sql as 'select heir, 1 from heir';
create function as_null() returns elder language sql as 'select null::heir';
select as_elder()::text, as_field()::text, as_null()::text, * from as_elders();
--> (as_elder text, as_field text, as_null text, a int4, b int4)
--> (1,2) | ("(1,2)",1) | NULL | 1 | 2
-- One literal beside a column is an inet.
select * from nets where n in ('10.1.0.1/16', n);
--> (n cidr)
--> 10.1.0.0/16
select * from nets where n in ('10.1', '10.2', n);
--> (n cidr)
--> 10.1.0.0/16
