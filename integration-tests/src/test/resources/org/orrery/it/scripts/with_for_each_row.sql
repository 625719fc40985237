-- A volatile WITH query that reads an outer row gives all its readers the same rows.
create sequence s;
create table t (a int);
insert into t values (1), (2), (2);
--> 3 rows

select a, (with w as (select a, nextval('s') n) select (select n from w) - (select n from w)) from t order by a;
--> (a int4, ?column? int8)
--> 1 | 0
--> 2 | 0
--> 2 | 0
select currval('s');
--> (currval int8)
--> 3

select count(*), count(distinct n)
from t, lateral (with w as (select nextval('s') n from generate_series(1, a)) table w union table w) l;
--> (count int8, count int8)
--> 5 | 5

-- One such query reads another.
select a, l.*
from t, lateral (
  with v as (select random() r, a),
       w as (select r, random() q from v)
  select x.r = v.r, x.q = y.q from v, w x, w y) l
order by a;
--> (a int4, ?column? bool, ?column? bool)
--> 1 | t | t
--> 2 | t | t
--> 2 | t | t

select count(*) from t
where exists (with w as (select random() + a r) select from w x join w y using (r));
--> (count int8)
--> 3
