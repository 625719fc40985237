-- Bodies with MERGE, or with writes in WITH, follow what is renamed.

create table t(a int, b int default 9);
create table s(k int, v int);
insert into s values (1,10),(2,20),(3,-1);
--> 3 rows
insert into t values (1,5);
--> 1 row

create function moved(x int) returns setof int begin atomic with d as (delete from s where k=x returning *), i as
  (insert into t select * from d returning a) select a from i; end;

create procedure merged() begin atomic with q as (select 0 z) merge into t using s join q on k>z on a=k when matched
  and b>1 then update set b=v, a=t.a when matched then delete when not matched and v>0 then insert overriding system
  value values (k,v) when not matched and v<0 then insert default values when not matched then do nothing; merge
  into t x using (select * from t) t on x.a=t.b when matched then update set a=t.a, b=default; end;

create function both_ways() returns void begin atomic with u as (update t set b=b+1 where a=1 returning t.*) update
  s set v=u.b from u, t where k=u.a and t.a=k; end;

alter table t rename a to first;
alter table t rename to target;
alter table s rename k to key;
alter table s add extra int;
alter table s rename to source;

call merged();
select moved(2);
--> (moved int4)
--> 2
select both_ways();
--> (both_ways void)
--> NULL
select * from target order by 1, 2;
--> (first int4, b int4)
--> 1 | 11
--> 2 | 20
--> 2 | 20
--> NULL | 9
select * from source order by 1;
--> (key int4, v int4, extra int4)
--> 1 | 11 | NULL
--> 3 | -1 | NULL

select pg_get_function_sqlbody('moved'::regproc);
--> (pg_get_function_sqlbody text)
--> BEGIN ATOMIC¶ WITH d AS (¶          DELETE FROM source¶           WHERE (source.key = moved.x)¶           RETURNING source.key AS k,¶             source.v¶         ), i AS (¶          INSERT INTO target (first, b)  SELECT d.k,¶                     d.v¶                    FROM d¶           RETURNING target.first AS a¶         )¶  SELECT i.a¶    FROM i;¶END
select pg_get_function_sqlbody('merged'::regproc);
--> (pg_get_function_sqlbody text)
--> BEGIN ATOMIC¶ WITH q AS (¶          SELECT 0 AS z¶         )¶  MERGE INTO target¶    USING (source¶      JOIN q ON ((source.key > q.z)))¶    ON (target.first = source.key)¶    WHEN MATCHED¶     AND (target.b > 1)¶     THEN UPDATE SET b = source.v, first = target.first¶    WHEN MATCHED¶     THEN DELETE¶    WHEN NOT MATCHED¶     AND (source.v > 0)¶     THEN INSERT (first, b) OVERRIDING SYSTEM VALUE¶      VALUES (source.key, source.v)¶    WHEN NOT MATCHED¶     AND (source.v < 0)¶     THEN INSERT DEFAULT VALUES¶    WHEN NOT MATCHED¶     THEN DO NOTHING;¶ MERGE INTO target x¶    USING ( SELECT target.first AS a,¶             target.b¶            FROM target) t¶    ON (x.first = t.b)¶    WHEN MATCHED¶     THEN UPDATE SET first = t.a, b = DEFAULT;¶END
alter table source drop v;
--> ERROR | 2BP01 | cannot drop column v of table source because other objects depend on it
--> detail: function moved(integer) depends on column v of table source¶function merged() depends on column v of table source¶function both_ways() depends on column v of table source
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

create view w as with d as (delete from source returning *) table d;
--> ERROR | 0A000 | views must not contain data-modifying statements in WITH
create function made() returns void begin atomic select 1 as a into z; end;
--> ERROR | 42601 | SELECT ... INTO is not allowed here
--> position: 69

-- A rule's action may write in WITH too.
create table fired(n int);
create rule r as on insert to fired do instead with d as (delete from source where key=3 returning key) insert into
  target select key, 0 from d;
insert into fired values (1);
--> 1 row
select * from target order by 1, 2;
--> (first int4, b int4)
--> 1 | 11
--> 2 | 20
--> 2 | 20
--> 3 | 0
--> NULL | 9
select pg_get_ruledef(oid) from pg_rewrite where rulename='r';
--> (pg_get_ruledef text)
--> CREATE RULE r AS¶    ON INSERT TO writes_in_bodies.fired DO INSTEAD  WITH d AS (¶         DELETE FROM source¶          WHERE (source.key = 3)¶          RETURNING source.key¶        )¶ INSERT INTO target (first, b)  SELECT d.key,¶            0¶           FROM d;
create or replace rule r as on insert to fired do instead with d as (delete from source returning key) insert into
  target select key, new.n from d;
insert into fired values (7);
--> 1 row
select * from target order by 1, 2;
--> (first int4, b int4)
--> 1 | 7
--> 1 | 11
--> 2 | 20
--> 2 | 20
--> 3 | 0
--> NULL | 9
create rule m as on update to fired do merge into target using source on true when matched then delete;
--> ERROR | 42601 | syntax error at or near "merge"
--> position: 40
