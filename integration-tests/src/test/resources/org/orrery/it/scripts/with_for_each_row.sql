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

-- Readers take turns at the rows of a WITH query that goes on into a file.
set work_mem = '64kB';
with w as materialized (select g, repeat(md5(g::text), 3) s from generate_series(1, 9000) g)
select k, (select md5(string_agg(s, '')) from (select s from w limit k) l)
from (values (1500), (5120), (10), (5121), (9999), (2)) v (k);
--> (k int4, md5 text)
--> 1500 | 73ee93f032f703d60a9957b36c413b0a
--> 5120 | 3848d030d6791f3cf56112f89040a4a0
--> 10 | d2562bdcc023cc400ea18b2c1196893e
--> 5121 | 211f6921148bb8bc15907690f9fc2f18
--> 9999 | 5862860179f9f30547545307f98d5844
--> 2 | edc746b995667d57aa7bc66e5e771928
