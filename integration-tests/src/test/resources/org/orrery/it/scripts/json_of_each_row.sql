-- Functions in FROM that read each row's document.
create type jf_mood as enum ('sad','ok');
create domain jf_small as int check (value < 10);
create type jf_in as (x int, y text);
create type jf_row as (id text, "a""b" varchar(3), n numeric(5,1), m jf_mood, i jf_in, l int[], j json, b jsonb, "é" bool);
create table jf_docs (k int, t text);
insert into jf_docs values (1, '{"id":"a\nb","a\"b":"xy","n":1.26,"m":"ok","i":{"x":1,"z":[]},"l":[1,null],"j":"s","b":{"q": "\\"},"\u00e9":true}'), (2, null), (3, '{}'), (4, '{"id":1,"n":"2","id":2,"a_key_longer_than_all":1,"i":null,"l":"{3}"}'), (5, ' { "id" : {"a": "\""} , "é" : null } ');
--> 5 rows
select k, r.* from jf_docs, jsonb_populate_record(null::jf_row, t::jsonb) r order by k;
--> (k int4, id text, a"b varchar, n numeric, m jf_mood, i jf_in, l _int4, j json, b jsonb, é bool)
--> 1 | a¶b | xy | 1.3 | ok | (1,) | {1,NULL} | "s" | {"q": "\\"} | t
--> 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | 2 | NULL | 2.0 | NULL | NULL | {3} | NULL | NULL | NULL
--> 5 | {"a": "\""} | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
select k, r.* from jf_docs, json_populate_record(null::jf_row, t::json) r order by k;
--> (k int4, id text, a"b varchar, n numeric, m jf_mood, i jf_in, l _int4, j json, b jsonb, é bool)
--> 1 | a¶b | xy | 1.3 | ok | (1,) | {1,NULL} | "s" | {"q": "\\"} | t
--> 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> 4 | 2 | NULL | 2.0 | NULL | NULL | {3} | NULL | NULL | NULL
--> 5 | {"a": "\""} | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
select k, r.* from jf_docs, jsonb_populate_record(row('i','v',1,'sad',row(7,'y'),null,null,null,false)::jf_row, t::jsonb) with ordinality r order by k;
--> (k int4, id text, a"b varchar, n numeric, m jf_mood, i jf_in, l _int4, j json, b jsonb, é bool, ordinality int8)
--> 1 | a¶b | xy | 1.3 | ok | (1,y) | {1,NULL} | "s" | {"q": "\\"} | t | 1
--> 2 | i | v | 1.0 | sad | (7,y) | NULL | NULL | NULL | f | 1
--> 3 | i | v | 1.0 | sad | (7,y) | NULL | NULL | NULL | f | 1
--> 4 | 2 | v | 2.0 | sad | NULL | {3} | NULL | NULL | f | 1
--> 5 | {"a": "\""} | v | 1.0 | sad | (7,y) | NULL | NULL | NULL | NULL | 1
select k, jsonb_populate_record(null::jf_row, t::jsonb) from jf_docs order by k;
--> (k int4, jsonb_populate_record jf_row)
--> 1 | ("a¶b",xy,1.3,ok,"(1,)","{1,NULL}","""s""","{""q"": ""\\\\""}",t)
--> 2 | NULL
--> 3 | (,,,,,,,,)
--> 4 | (2,,2.0,,,{3},,,)
--> 5 | ("{""a"": ""\\""""}",,,,,,,,)
select k, r, r is null from jf_docs, jsonb_to_record(t::jsonb) r(id text, n float8, m jf_mood, i jf_in) order by k;
--> (k int4, r record, ?column? bool)
--> 1 | ("a¶b",1.26,ok,"(1,)") | f
--> 2 | (,,,) | t
--> 3 | (,,,) | t
--> 4 | (2,2,,) | f
--> 5 | ("{""a"": ""\\""""}",,,) | f
select k, r.* from jf_docs left join json_to_record(t::json) r(id text) on id > '1' order by k;
--> (k int4, id text)
--> 1 | a¶b
--> 2 | NULL
--> 3 | NULL
--> 4 | 2
--> 5 | {"a": "\""}
select k, r.* from jf_docs, rows from (jsonb_to_record(t::jsonb) as (n numeric), generate_series(1, k % 3)) r order by 1, 3;
--> (k int4, n numeric, generate_series int4)
--> 1 | 1.26 | 1
--> 2 | NULL | 1
--> 2 | NULL | 2
--> 3 | NULL | NULL
--> 4 | 2 | 1
--> 5 | NULL | 1
--> 5 | NULL | 2
select k, r.* from jf_docs, jsonb_to_recordset(('[' || t || ',{"n":3},' || t || ']')::jsonb) r(id text, n numeric, i jf_in) order by 1, 3;
--> (k int4, id text, n numeric, i jf_in)
--> 1 | a¶b | 1.26 | (1,)
--> 1 | a¶b | 1.26 | (1,)
--> 1 | NULL | 3 | NULL
--> 3 | NULL | 3 | NULL
--> 3 | NULL | NULL | NULL
--> 3 | NULL | NULL | NULL
--> 4 | 2 | 2 | NULL
--> 4 | 2 | 2 | NULL
--> 4 | NULL | 3 | NULL
--> 5 | NULL | 3 | NULL
--> 5 | {"a": "\""} | NULL | NULL
--> 5 | {"a": "\""} | NULL | NULL
select * from jsonb_populate_record(row(1, 'a'::text), '{"z":2}') r(x int, y text);
--> (x int4, y text)
--> 1 | a
select * from jsonb_populate_record(row(1, 'a'::text), null) r(x int, y text);
--> (x int4, y text)
--> 1 | a
select * from jsonb_populate_record(null::record, null) r(x int, y text);
--> (x int4, y text)
--> NULL | NULL
select * from jsonb_populate_record(row(1, 2), '{"x":2}') r(x int, y text);
--> ERROR | 42804 | function return row and query-specified return row do not match
--> detail: Returned type integer at ordinal position 2, but query expects text.
select jsonb_populate_record(row(1, 'a'::text), '{"f2":2}');
--> (jsonb_populate_record record)
--> (1,2)
select * from jsonb_to_record('[1]') r(x int);
--> ERROR | 22023 | cannot call populate_composite on an array
select * from jsonb_to_record('{"x":"abcd"}') r(x varchar(3));
--> ERROR | 22001 | value too long for type character varying(3)
select * from jsonb_to_record('{"x":11}') r(x jf_small);
--> ERROR | 23514 | value for domain jf_small violates check constraint "jf_small_check"
--> schema: json_of_each_row
--> type: jf_small
--> constraint: jf_small_check
select * from jsonb_to_record('{"x":1}') r(x jf_small);
--> (x int4)
--> 1
select k, e.* from jf_docs, json_each_text(t::json) with ordinality e order by 1, 4;
--> (k int4, key text, value text, ordinality int8)
--> 1 | id | a¶b | 1
--> 1 | a"b | xy | 2
--> 1 | n | 1.26 | 3
--> 1 | m | ok | 4
--> 1 | i | {"x":1,"z":[]} | 5
--> 1 | l | [1,null] | 6
--> 1 | j | s | 7
--> 1 | b | {"q": "\\"} | 8
--> 1 | é | true | 9
--> 4 | id | 1 | 1
--> 4 | n | 2 | 2
--> 4 | id | 2 | 3
--> 4 | a_key_longer_than_all | 1 | 4
--> 4 | i | NULL | 5
--> 4 | l | {3} | 6
--> 5 | id | {"a": "\""} | 1
--> 5 | é | NULL | 2
select k, e.* from jf_docs, jsonb_each(t::jsonb) with ordinality e order by 1, 4;
--> (k int4, key text, value jsonb, ordinality int8)
--> 1 | b | {"q": "\\"} | 1
--> 1 | i | {"x": 1, "z": []} | 2
--> 1 | j | "s" | 3
--> 1 | l | [1, null] | 4
--> 1 | m | "ok" | 5
--> 1 | n | 1.26 | 6
--> 1 | id | "a\nb" | 7
--> 1 | é | true | 8
--> 1 | a"b | "xy" | 9
--> 4 | i | null | 1
--> 4 | l | "{3}" | 2
--> 4 | n | "2" | 3
--> 4 | id | 2 | 4
--> 4 | a_key_longer_than_all | 1 | 5
--> 5 | id | {"a": "\""} | 1
--> 5 | é | null | 2
select k, json_object_keys(t::json), jsonb_each_text(t::jsonb) from jf_docs order by 1, 2;
--> (k int4, json_object_keys text, jsonb_each_text record)
--> 1 | a"b | (i,"{""x"": 1, ""z"": []}")
--> 1 | b | (é,true)
--> 1 | i | (m,ok)
--> 1 | id | (b,"{""q"": ""\\\\""}")
--> 1 | j | (id,"a¶b")
--> 1 | l | (n,1.26)
--> 1 | m | (l,"[1, null]")
--> 1 | n | (j,s)
--> 1 | é | ("a""b",xy)
--> 4 | a_key_longer_than_all | (id,2)
--> 4 | i | (a_key_longer_than_all,1)
--> 4 | id | (i,)
--> 4 | id | (n,2)
--> 4 | l | NULL
--> 4 | n | (l,{3})
--> 5 | id | (id,"{""a"": ""\\""""}")
--> 5 | é | (é,)
select n, count(e), sum(e::int * i) from (values (0), (3), (7), (40), (5000)) v(n), jsonb_array_elements_text((select coalesce(jsonb_agg(nullif(g % 7, 0)), '[]') from generate_series(1, n) g)) with ordinality x(e, i) group by n order by n;
--> (n int4, count int8, sum numeric)
--> 3 | 3 | 14
--> 7 | 6 | 91
--> 40 | 35 | 2505
--> 5000 | 4286 | 37497500
select count(*), count(s), sum(length(s) * e::int) from (select nullif(repeat('x', g % 5), '') s, jsonb_build_array(g, 1, 2) a from generate_series(1, 3000) g offset 0) l, jsonb_array_elements(a) e;
--> (count int8, count int8, sum int8)
--> 9000 | 7200 | 9021000
drop table jf_docs;
drop type jf_row, jf_in, jf_mood;
drop domain jf_small;
