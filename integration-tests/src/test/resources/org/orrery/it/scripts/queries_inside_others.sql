-- Queries give the same rows inside other queries, under conditions from outside, and as the text of a view.

create table sales (region text, amount int);
insert into sales values ('north', 1), ('north', 2), ('south', 4);
--> 3 rows

-- A condition on no column of the groups also removes the total, which needs no row.
select count(*) from sales group by rollup (region) having now() is null;
--> (count int8)
select * from (select region, sum(amount) from sales group by cube (region)) totals where current_setting('TimeZone') = 'none';
--> (region text, sum int8)
select wanted, array(select sum(amount) from sales group by grouping sets ((region), ()) having wanted order by 1)
from (values (false), (true), (null)) v (wanted);
--> (wanted bool, array _int8)
--> f | {}
--> t | {3,4,7}
--> NULL | {}
prepare totals(boolean) as select * from (select region, count(*) from sales group by rollup (region)) t where $1 order by 1;
execute totals(false);
--> (region text, count int8)
execute totals(true);
--> (region text, count int8)
--> north | 2
--> south | 1
--> NULL | 3
select * from (select region, count(*) from sales group by rollup (region)) t where region is null;
--> (region text, count int8)
--> NULL | 3
select * from (select region, count(*) from sales group by rollup (region)) t where region = 'south';
--> (region text, count int8)
--> south | 1

-- Arrays of rows without a type have a text.
select array_agg(s order by amount)::text, array_agg(row(amount) order by amount)::varchar(5) from (select amount from sales) s;
--> (array_agg text, array_agg varchar)
--> {(1),(2),(4)} | {(1),
select 'rows: ' || array[row(1, 'a b')]::text;
--> (?column? text)
--> rows: {"(1,\"a b\")"}
select '{"(1)"}'::text::record[];
--> ERROR | 0A000 | input of anonymous composite types is not implemented

create view parsed as select * from jsonb_populate_record(null::record, '{"a": 1}') as x (a int);
select pg_get_viewdef('parsed');
--> (pg_get_viewdef text)
--> « SELECT x.a¶   FROM jsonb_populate_record(NULL::record, '{"a": 1}'::jsonb) x(a integer);»

-- An hstore in JSON is an object, at any depth.
create extension hstore;
create table tagged (id int, tags hstore);
insert into tagged values (1, 'a=>1, "b c"=>NULL'), (2, ''), (3, null);
--> 3 rows
select to_json(tags), to_jsonb(t), json_build_array(array[tags]) from tagged t order by id;
--> (to_json json, to_jsonb jsonb, json_build_array json)
--> {"a": "1", "b c": null} | {"id": 1, "tags": {"a": "1", "b c": null}} | [[{"a": "1", "b c": null}]]
--> {} | {"id": 2, "tags": {}} | [[{}]]
--> NULL | {"id": 3, "tags": null} | [[null]]
select json_agg(tags order by id), jsonb_object_agg(id, tags) from tagged;
--> (json_agg json, jsonb_object_agg jsonb)
--> [{"a": "1", "b c": null}, {}, null] | {"1": {"a": "1", "b c": null}, "2": {}, "3": null}
drop extension hstore cascade;
--> NOTICE | 00000 | drop cascades to column tags of table tagged
