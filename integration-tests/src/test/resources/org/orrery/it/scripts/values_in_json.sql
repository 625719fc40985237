-- A user's cast to json says how values are written, also inside arrays and rows.
create type mood as enum ('sad', 'glad');
create function mood_json(mood) returns json language sql strict as $$select json_build_object('mood', $1::text)$$;
create cast (mood as json) with function mood_json(mood);
create table days (id int, m mood, ms mood[]);
insert into days values (1, 'sad', '{{sad},{glad}}'), (2, null, '{NULL}');
--> 2 rows
select to_json(m), to_jsonb(ms), array_to_json(ms), json_build_object('k', m), jsonb_build_array(id, m) from days order by id;
--> (to_json json, to_jsonb jsonb, array_to_json json, json_build_object json, jsonb_build_array jsonb)
--> {"mood" : "sad"} | [[{"mood": "sad"}], [{"mood": "glad"}]] | [[{"mood" : "sad"}],[{"mood" : "glad"}]] | {"k" : {"mood" : "sad"}} | [1, {"mood": "sad"}]
--> NULL | [null] | [null] | {"k" : null} | [2, null]
select row_to_json(days), to_jsonb(row(id, days)), to_json(array[days]) from days order by id;
--> (row_to_json json, to_jsonb jsonb, to_json json)
--> {"id":1,"m":{"mood" : "sad"},"ms":[[{"mood" : "sad"}],[{"mood" : "glad"}]]} | {"f1": 1, "f2": {"m": {"mood": "sad"}, "id": 1, "ms": [[{"mood": "sad"}], [{"mood": "glad"}]]}} | [{"id":1,"m":{"mood" : "sad"},"ms":[[{"mood" : "sad"}],[{"mood" : "glad"}]]}]
--> {"id":2,"m":null,"ms":[null]} | {"f1": 2, "f2": {"m": null, "id": 2, "ms": [null]}} | [{"id":2,"m":null,"ms":[null]}]
select row_to_json(part) from (select id as number, m from days) part order by number;
--> (row_to_json json)
--> {"number":1,"m":{"mood" : "sad"}}
--> {"number":2,"m":null}
select json_agg(days order by id), jsonb_object_agg(id, m) from days;
--> (json_agg json, jsonb_object_agg jsonb)
--> [{"id":1,"m":{"mood" : "sad"},"ms":[[{"mood" : "sad"}],[{"mood" : "glad"}]]}, ¶ {"id":2,"m":null,"ms":[null]}] | {"1": {"mood": "sad"}, "2": null}
select to_json(d) from (values (1)) v left join days d on false;
--> (to_json json)
--> NULL
select json_build_array(variadic ms) from days order by id;
--> (json_build_array json)
--> [{"mood" : "sad"}, {"mood" : "glad"}]
--> [null]
select json_build_object(m, 1) from days where id = 1;
--> ERROR | 22023 | key value must be scalar, not array, composite, or json

-- jsonb has its own order inside arrays and rows too.
select array['1.0'::jsonb] = array['1'::jsonb], row('10'::jsonb) > row('9'::jsonb), array['"a"'::jsonb] < array['1'::jsonb];
--> (?column? bool, ?column? bool, ?column? bool)
--> t | t | t
select array_position(array['1.50'::jsonb], '1.5'), array['true'::jsonb, '[1]'] @> array['[1.0]'::jsonb];
--> (array_position int4, ?column? bool)
--> 1 | t
select mode() within group (order by j) = '1' from (values ('0'::jsonb), ('1'), ('1.0')) v(j);
--> (?column? bool)
--> t

-- hstore has an order.
create extension hstore;
select h::text from (values ('a=>1'::hstore), ('b=>0'), ('a=>1,b=>2'), (''), ('aa=>1'), ('a=>a1'), ('a=>NULL'), ('a=>""')) v(h) order by v.h;
--> (h text)
--> «»
--> "a"=>""
--> "a"=>NULL
--> "a"=>"1"
--> "a"=>"1", "b"=>"2"
--> "a"=>"a1"
--> "aa"=>"1"
--> "b"=>"0"
select 'a=>1'::hstore #<# 'b=>1', 'a=>1'::hstore #<=# 'a=>1', 'a=>1'::hstore #># 'b=>1', 'c=>1'::hstore #>=# 'b=>1', hstore_cmp('a=>1', 'a=>2');
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, hstore_cmp int4)
--> t | t | f | t | -1
select array_agg(distinct h)::text from (values ('b=>1'::hstore), ('a=>1'), ('b=>1')) v(h);
--> (array_agg text)
--> {"\"a\"=>\"1\"","\"b\"=>\"1\""}

-- Only dates and timestamps themselves are ISO 8601 in JSON.
create function in_german(d date) returns json language sql set datestyle = german
  as $$select json_build_array(d, daterange(d, null))$$;
select in_german('2024-02-01');
--> (in_german json)
--> ["2024-02-01", "[01.02.2024,)"]
select * from jsonb_populate_recordset('a'::text, '[]');
--> ERROR | 42804 | first argument of jsonb_populate_recordset must be a row type

-- A NULL is written without the cast, even if that takes NULLs.
create type tone as enum ('low');
create function tone_json(tone) returns json language sql immutable as $$select json_build_array($1::text)$$;
create cast (tone as json) with function tone_json(tone);
create table notes (id int, t tone);
insert into notes values (1, 'low'), (2, null);
--> 2 rows
select t::json, to_json(t), to_jsonb(array[t]), row_to_json(notes), json_build_array(t::json, t, null::tone) from notes order by id;
--> (t json, to_json json, to_jsonb jsonb, row_to_json json, json_build_array json)
--> ["low"] | ["low"] | [["low"]] | {"id":1,"t":["low"]} | [["low"], ["low"], null]
--> [null] | NULL | [null] | {"id":2,"t":null} | [[null], null, null]
