-- A dump makes views of materialized views before it fills these.
create materialized view m as select 1 as a with no data;
create view v as select a from m;
select * from v;
--> ERROR | 55000 | materialized view "m" has not been populated
--> hint: Use the REFRESH MATERIALIZED VIEW command.
refresh materialized view m;
select * from v;
--> (a int4)
--> 1

-- It makes materialized views of them too, and fills these afterwards.
refresh materialized view m with no data;
create materialized view upper_m as select a from v with no data;
create table like_m as table m with no data;
refresh materialized view upper_m;
--> ERROR | 55000 | materialized view "m" has not been populated
--> hint: Use the REFRESH MATERIALIZED VIEW command.
refresh materialized view m;
refresh materialized view upper_m;
table upper_m;
--> (a int4)
--> 1
