-- Indexes find texts by their beginnings, arrays and jsonb by equality, and points within shapes.
create table item (id int primary key, name text, path int[], words text[], doc jsonb, spot point, mac macaddr8);
insert into item
select g, case when g % 97 > 0 then 'é.' || g end, case when g % 89 > 0 then array[g % 300, -g] end,
  case g % 500 when 0 then '{}' when 1 then array['w', null] else array['w', g::text] end,
  format(case g % 4 when 0 then '{"k": "v%s"}' when 1 then '{"k": %s, "l": 1.0}' when 2 then '{"k": %s.00, "l": 1}' else '{"k": "\"%s", "l": 2.50}' end, g / 2 * 2 + g % 4 / 3)::jsonb,
  point(g % 100, g / 100), case g when 1 then 'ff:00:00:00:00:00:00:01' when 2 then '00:00:00:00:00:00:00:01' end::macaddr8
from generate_series(1, 3000) g;
--> 3000 rows
create index on item (name text_pattern_ops);
create index on item (path);
create index on item (words);
create index on item (doc);
create index on item ((doc -> 'k'));
create index on item using gist (spot);
create index on item (mac);
prepare alike(text) as select count(*) from item where name like $1 || '%';
execute alike('é.12');
--> (count int8)
--> 110
execute alike('');
--> (count int8)
--> 2970
execute alike('%12');
--> (count int8)
--> 158
execute alike('é\.12_');
--> (count int8)
--> 109
execute alike(null);
--> (count int8)
--> 0
prepare starting(text) as select count(*) from item where starts_with(name, $1);
execute starting('é.12');
--> (count int8)
--> 110
execute starting('');
--> (count int8)
--> 2970
select count(*) from item where name ^@ 'é.29';
--> (count int8)
--> 109
select count(*) from item where name like 'é%' and name ^@ lower('é.299');
--> (count int8)
--> 11
prepare matching(text) as select count(*) from item where name ~ $1;
execute matching('^é\.12');
--> (count int8)
--> 110
execute matching('^é\.12?$');
--> (count int8)
--> 2
execute matching('^é\.12*$');
--> (count int8)
--> 4
execute matching('^é\.12+$');
--> (count int8)
--> 3
execute matching('^é\.12{0}$');
--> (count int8)
--> 1
execute matching('^é\.12|13$');
--> (count int8)
--> 138
execute matching('^é.1\d$');
--> (count int8)
--> 10
execute matching('^é\.12(?#none)?$');
--> (count int8)
--> 2
select count(*) from item where name ~ '^é\.1[23]';
--> (count int8)
--> 220
select id from item where path = array[7, -307];
--> (id int4)
--> 307
select id from item where path = '[0:1]={7,-307}';
--> (id int4)
select id from item where path = array_remove(array[7, null, -307], null);
--> (id int4)
--> 307
select id from item where path = (array[null, 7, -307])[2:3];
--> (id int4)
--> 307
select id from item where (path = array[1, -1] and id > 0) or (path = array[-1, 0] and id > 1) or (path = array[2, -2] and id > 1) order by 1;
--> (id int4)
--> 1
--> 2
select count(*) from item where words = '{}';
--> (count int8)
--> 6
select count(*) from item where words = string_to_array('', ',');
--> (count int8)
--> 6
select count(*) from item where words = '{w,NULL}';
--> (count int8)
--> 6
select id from item where words = array['w', '7']::varchar[]::text[];
--> (id int4)
--> 7
select id from item where words = (select array_agg(x) from (values ('w'), ('8')) v (x));
--> (id int4)
--> 8
select id from item where (mac = 'ff:00:00:00:00:00:00:01' and id > 0) or (mac = '00:00:00:00:00:00:00:01' and id > 1) order by 1;
--> (id int4)
--> 1
--> 2
select id from item where doc = '{"k": "v4"}';
--> (id int4)
--> 4
select id from item where doc = '{"l": 1.000, "k": 2.0}' order by 1;
--> (id int4)
--> 2
select id from item where '{"k": "\"3", "l": 2.5}' = doc order by 1;
--> (id int4)
--> 3
select id from item where doc -> 'k' = '20e-1' order by 1;
--> (id int4)
--> 2
select id from item where doc -> 'k' = to_jsonb('v' || 40) order by 1;
--> (id int4)
--> 40
select count(*) from item where doc = null;
--> (count int8)
--> 0
select count(*) from item where spot <@ circle(point(50, 10), 2.5);
--> (count int8)
--> 21
select count(*) from item where spot <@ polygon '((40.5,3.5),(44.5,3.5),(42,7.5),(38.5,5.5))';
--> (count int8)
--> 14
select count(*) from item where circle(point(50, 10), 1.5) @> spot;
--> (count int8)
--> 9
select count(*) from item where spot <@ lseg '[(40,3),(44,3)]';
--> (count int8)
--> 5
select count(*) from item where spot <@ line '{0,1,-3}';
--> (count int8)
--> 100
select count(*) from item where spot <@ path '[(40,3),(44,3),(44,5)]';
--> (count int8)
--> 7
-- A unique key keeps numbers in a form of its own.
create table keyed (doc jsonb primary key, n int);
insert into keyed select jsonb_build_object('n', g + 0.50), g from generate_series(1, 2100) g;
--> 2100 rows
select n from keyed where doc = '{"n": 7.5}';
--> (n int4)
--> 7
