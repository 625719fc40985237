-- Rows made of JSON objects: by composite types, by tables, by column definition lists.
create type ct as (a int, b text, c numeric(5,2)); create type cn as (x ct, y int[], z ct[], j jsonb, t timestamp);
select * from jsonb_to_record('{"a":1,"b":"x","c":[1,2]}') as t(a int, b text, c int[], d date);
--> (a int4, b text, c _int4, d date)
--> 1 | x | {1,2} | NULL
select * from json_to_recordset('[{"a":1,"b":"x"},{"a":"2","b":{"q":1}}]') as t(a int, b text);
--> (a int4, b text)
--> 1 | x
--> 2 | {"q":1}
select * from json_to_recordset('[{"a":1,"b":"x"},{"a":"2","b":{"q":1}}]') as t(a int, b jsonb);
--> (a int4, b jsonb)
--> 1 | "x"
--> 2 | {"q": 1}
select jsonb_populate_record(null::ct, '{"a":1,"b":"x","c":1.239}');
--> (jsonb_populate_record ct)
--> (1,x,1.24)
select * from jsonb_populate_record((5,'d',7)::ct, '{"b":null}');
--> (a int4, b text, c numeric)
--> 5 | NULL | 7.00
select (jsonb_populate_record(null::ct, '{"a":1,"b":"x"}')).b;
--> (b text)
--> x
select * from jsonb_populate_recordset(null::ct, '[{"a":1,"b":"x","c":1.239},{"a":3}]');
--> (a int4, b text, c numeric)
--> 1 | x | 1.24
--> 3 | NULL | NULL
select jsonb_populate_recordset(null::ct, '[{"a":1,"b":"x","c":1.239},{"a":3}]');
--> (jsonb_populate_recordset ct)
--> (1,x,1.24)
--> (3,,)
select * from jsonb_populate_record(null::cn, '{"x":{"a":1,"b":true,"c":3},"y":[1,2],"z":[{"a":1},{"b":"k"}],"j":{"p":[1]},"t":"2020-01-01"}');
--> (x ct, y _int4, z _ct, j jsonb, t timestamp)
--> (1,true,3.00) | {1,2} | {"(1,,)","(,k,)"} | {"p": [1]} | 2020-01-01 00:00:00
select * from json_populate_record(null::cn, '{"x":"(1,2,3)","y":"{3,4}","z":null,"j":"str","t":"2020-01-01"}');
--> (x ct, y _int4, z _ct, j jsonb, t timestamp)
--> (1,2,3.00) | {3,4} | NULL | "str" | 2020-01-01 00:00:00
select * from json_populate_record(null::cn, '{"y":[[1,2],[3,4]]}');
--> (x ct, y _int4, z _ct, j jsonb, t timestamp)
--> NULL | {{1,2},{3,4}} | NULL | NULL | NULL
select * from json_populate_record(null::cn, '{"y":[[1,2],[3]]}');
--> ERROR | 22P02 | malformed JSON array
--> detail: Multidimensional arrays must have sub-arrays with matching dimensions.
select * from json_populate_record(null::cn, '{"y":5}');
--> ERROR | 22P02 | expected JSON array
--> hint: See the value of key "y".
select * from json_populate_record(null::ct, '{"a":"q"}');
--> ERROR | 22P02 | invalid input syntax for type integer: "q"
select * from json_populate_record(null::ct, '[1]');
--> ERROR | 22023 | cannot call populate_composite on an array
select * from jsonb_populate_record(null::ct, '[1]');
--> ERROR | 22023 | cannot call populate_composite on an array
select * from jsonb_populate_recordset(null::ct, '{"a":1}');
--> ERROR | 22023 | cannot call jsonb_populate_recordset on a non-array
select * from jsonb_populate_recordset(null::ct, '[1]');
--> ERROR | 22023 | argument of jsonb_populate_recordset must be an array of objects
select * from json_populate_recordset(null::ct, '{"a":1}');
--> ERROR | 22023 | cannot call json_populate_recordset on an object
select * from json_populate_recordset(null::ct, '[1]');
--> ERROR | 22023 | argument of json_populate_recordset must be an array of objects
select * from jsonb_to_record('{"a":1}');
--> ERROR | 42601 | a column definition list is required for functions returning "record"
--> position: 15
select jsonb_to_record('{"a":1}');
--> ERROR | 0A000 | could not determine row type for result of jsonb_to_record
--> hint: Provide a non-null record argument, or call the function in the FROM clause using a column definition list.
select * from jsonb_to_recordset('[{"a":1}]');
--> ERROR | 42601 | a column definition list is required for functions returning "record"
--> position: 15
select jsonb_populate_record(1, '{"a":1}');
--> ERROR | 42804 | first argument of jsonb_populate_record must be a row type
select jsonb_populate_record(null, '{"a":1}');
--> ERROR | 42804 | could not determine polymorphic type because input has type unknown
select jsonb_populate_record(null::record, '{"a":1}');
--> ERROR | 0A000 | could not determine row type for result of jsonb_populate_record
--> hint: Provide a non-null record argument, or call the function in the FROM clause using a column definition list.
select * from jsonb_populate_record(null::record, '{"a":1}') as x(a int);
--> (a int4)
--> 1
select jsonb_populate_record(row(1,2), '{"f1":7}');
--> (jsonb_populate_record record)
--> (7,2)
create table pt (id int, d ct, ts timestamptz default now());
select jsonb_populate_record(null::pt, '{"id":3,"d":{"a":2}}');
--> (jsonb_populate_record pt)
--> (3,"(2,,)",)
insert into pt select * from jsonb_populate_recordset(null::pt, '[{"id":3,"d":{"a":2}},{"id":4}]');
--> 2 rows
select * from pt;
--> (id int4, d ct, ts timestamptz)
--> 3 | (2,,) | NULL
--> 4 | NULL | NULL
select r.id, x.* from (values (1,'[{"a":1,"b":"u"},{"a":2}]'::jsonb)) r(id,j), jsonb_to_recordset(r.j) as x(a int, b text);
--> (id int4, a int4, b text)
--> 1 | 1 | u
--> 1 | 2 | NULL
select * from rows from (jsonb_to_recordset('[{"a":1}]') as (a int), generate_series(1,2)) as z;
--> (a int4, generate_series int4)
--> 1 | 1
--> NULL | 2
select * from jsonb_to_recordset('[{"a":1}]') with ordinality as x(a int);
--> ERROR | 42601 | WITH ORDINALITY cannot be used with a column definition list
--> position: 68
--> hint: Put the column definition list inside ROWS FROM().
create domain dpos as int check (value > 0);
select * from jsonb_to_record('{"a":-1}') as t(a dpos);
--> ERROR | 23514 | value for domain dpos violates check constraint "dpos_check"
--> schema: json_records
--> type: dpos
--> constraint: dpos_check
select * from jsonb_to_record('{"a":1}') as t(a dpos);
--> (a int4)
--> 1
select * from jsonb_to_record('{"a":"abcdef"}') as t(a varchar(3));
--> ERROR | 22001 | value too long for type character varying(3)
select * from jsonb_to_record('{"a":"abcdef"}') as t(a char(3));
--> ERROR | 22001 | value too long for type character(3)
select * from json_to_record('{"a":{"x": 1 },"b":"q\u0041"}') as t(a json, b json), json_to_record('{"a":{"x": 1 },"b":"q\u0041"}') as u(a text, b text);
--> (a json, b json, a text, b text)
--> {"x": 1 } | "qA" | {"x": 1 } | qA
select * from json_to_record('{"a":1, "a":2}') as t(a int);
--> (a int4)
--> 2
select * from unnest(array[row(1,'a',2)::ct, null, row(2,'b',3)::ct]) with ordinality;
--> (a int4, b text, c numeric, ordinality int8)
--> 1 | a | 2.00 | 1
--> NULL | NULL | NULL | 2
--> 2 | b | 3.00 | 3
select u, u.a from unnest(array[row(1,'a',2)::ct]) u;
--> (u ct, a int4)
--> (1,a,2.00) | 1
-- Members in any order, with escapes, twice, or of no column.
SELECT * FROM json_to_recordset('[{"b": 1, "\u0061": "x", "z": {"a": 5}, "b" : 2 , "c\"": [1]}, {}, {"a": null, "a": "y", "b": 3, "b": null}]') r (a text, b int, "c""" int[], d int);
--> (a text, b int4, c" _int4, d int4)
--> x | 2 | {1} | NULL
--> NULL | NULL | NULL | NULL
--> y | NULL | NULL | NULL

-- A row inside the first argument keeps the fields that its object leaves out.
CREATE TYPE inner_pair AS (a int, b text);
CREATE TYPE outer_pair AS (x inner_pair, z int);
SELECT jsonb_populate_record(((1, 'b'), 2)::outer_pair, '{"x": {"a": 7}}')::text;
--> (jsonb_populate_record text)
--> ("(7,b)",2)
SELECT x::text, z FROM json_populate_recordset(((1, 'b'), 2)::outer_pair, '[{"x": {}}, {"x": null}, {"x": "(3,)"}]');
--> (x text, z int4)
--> (1,b) | 2
--> NULL | 2
--> (3,) | 2
