-- hstore: texts by keys, also of whole rows, as audit triggers keep them
CREATE EXTENSION IF NOT EXISTS hstore SCHEMA public;
create table h (id int, s hstore, d hstore default ''::hstore not null);
insert into h values (1, 'a=>1, b=>2'), (2, '"x y"=>"z\"q", n=>NULL'), (3, hstore('k','v')), (4, hstore(array['a','b'],array['1','3'])), (5, hstore(array['a','1','b','2']));
--> 5 rows
select * from h order by id;
--> (id int4, s hstore, d hstore)
--> 1 | "a"=>"1", "b"=>"2" | «»
--> 2 | "n"=>NULL, "x y"=>"z\"q" | «»
--> 3 | "k"=>"v" | «»
--> 4 | "a"=>"1", "b"=>"3" | «»
--> 5 | "a"=>"1", "b"=>"2" | «»
select s->'a', s ? 'a', s ?| array['a','x'], s ?& array['a','b'], s @> 'a=>1', s || 'c=>3', s - 'a'::text, delete(s,'a'), s->array['a','b'] from h order by id;
--> (?column? text, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? hstore, ?column? hstore, delete hstore, ?column? _text)
--> 1 | t | t | t | t | "a"=>"1", "b"=>"2", "c"=>"3" | "b"=>"2" | "b"=>"2" | {1,2}
--> NULL | f | f | f | f | "c"=>"3", "n"=>NULL, "x y"=>"z\"q" | "n"=>NULL, "x y"=>"z\"q" | "n"=>NULL, "x y"=>"z\"q" | {NULL,NULL}
--> NULL | f | f | f | f | "c"=>"3", "k"=>"v" | "k"=>"v" | "k"=>"v" | {NULL,NULL}
--> 1 | t | t | t | t | "a"=>"1", "b"=>"3", "c"=>"3" | "b"=>"3" | "b"=>"3" | {1,3}
--> 1 | t | t | t | t | "a"=>"1", "b"=>"2", "c"=>"3" | "b"=>"2" | "b"=>"2" | {1,2}
select akeys(s), avals(s), skeys(s) from h where id=1;
--> (akeys _text, avals _text, skeys text)
--> {a,b} | {1,2} | a
--> {a,b} | {1,2} | b
select (each(s)).* from h where id = 1;
--> (key text, value text)
--> a | 1
--> b | 2
select key, value from h, each(s) where id=1;
--> (key text, value text)
--> a | 1
--> b | 2
select hstore_to_json(s), hstore_to_jsonb(s), s::json, s::jsonb, hstore_to_json_loose(s) from h order by id;
--> (hstore_to_json json, hstore_to_jsonb jsonb, s json, s jsonb, hstore_to_json_loose json)
--> {"a": "1", "b": "2"} | {"a": "1", "b": "2"} | {"a": "1", "b": "2"} | {"a": "1", "b": "2"} | {"a": 1, "b": 2}
--> {"n": null, "x y": "z\"q"} | {"n": null, "x y": "z\"q"} | {"n": null, "x y": "z\"q"} | {"n": null, "x y": "z\"q"} | {"n": null, "x y": "z\"q"}
--> {"k": "v"} | {"k": "v"} | {"k": "v"} | {"k": "v"} | {"k": "v"}
--> {"a": "1", "b": "3"} | {"a": "1", "b": "3"} | {"a": "1", "b": "3"} | {"a": "1", "b": "3"} | {"a": 1, "b": 3}
--> {"a": "1", "b": "2"} | {"a": "1", "b": "2"} | {"a": "1", "b": "2"} | {"a": "1", "b": "2"} | {"a": 1, "b": 2}
select hstore(row(1,2)), hstore(h) from h where id=3;
--> (hstore hstore, hstore hstore)
--> "f1"=>"1", "f2"=>"2" | "d"=>"", "s"=>"\"k\"=>\"v\"", "id"=>"3"
select exist(s,'a'), defined(s,'n'), slice(s, array['a']), hstore_to_array(s), hstore_to_matrix(s), %% s, %# s from h order by id;
--> (exist bool, defined bool, slice hstore, hstore_to_array _text, hstore_to_matrix _text, ?column? _text, ?column? _text)
--> t | f | "a"=>"1" | {a,1,b,2} | {{a,1},{b,2}} | {a,1,b,2} | {{a,1},{b,2}}
--> f | f | «» | {n,NULL,"x y","z\"q"} | {{n,NULL},{"x y","z\"q"}} | {n,NULL,"x y","z\"q"} | {{n,NULL},{"x y","z\"q"}}
--> f | f | «» | {k,v} | {{k,v}} | {k,v} | {{k,v}}
--> t | f | "a"=>"1" | {a,1,b,3} | {{a,1},{b,3}} | {a,1,b,3} | {{a,1},{b,3}}
--> t | f | "a"=>"1" | {a,1,b,2} | {{a,1},{b,2}} | {a,1,b,2} | {{a,1},{b,2}}
create index on h using gin (s);
create index on h using gist(s);
select s = 'k=>v' from h order by id;
--> (?column? bool)
--> f
--> f
--> t
--> f
--> f
select 'a=>1,a=>2'::hstore, 'b=>1,aa=>2,c=>3'::hstore;
--> (hstore hstore, hstore hstore)
--> "a"=>"1" | "b"=>"1", "c"=>"3", "aa"=>"2"
SELECT row(1, 3) #= 'f1=>11'::hstore AS a, populate_record(row(1, 'a'::text), 'f2=>b'::hstore);
--> (a record, populate_record record)
--> (11,3) | (1,b)
select s #= null::hstore from h where false;
--> (?column? hstore)
select populate_record(null::h, 'id=>5');
--> (populate_record h)
--> (5,,)
select 'a=>1,b=>2'::hstore - 'a=>1'::hstore;
--> (?column? hstore)
--> "b"=>"2"
select 'a=>1,b=>2'::hstore - array['a'];
--> (?column? hstore)
--> "b"=>"2"
select count(*) from (select distinct s from h) x;
--> (count int8)
--> 4
create table logged (event int, row_data hstore, changed hstore);
create table emp (id int primary key, name text, pay numeric);
create function audit() returns trigger language plpgsql as $$ begin if tg_op = 'UPDATE' then insert into logged values (1, hstore(old.*), (hstore(new.*) - hstore(old.*)) - array['id']); elsif tg_op = 'DELETE' then insert into logged values (2, hstore(old.*), null); else insert into logged values (0, hstore(new.*), null); end if; return null; end $$;
create trigger a after insert or update or delete on emp for each row execute function audit();
insert into emp values (1,'a',1.50);
--> 1 row
update emp set pay = 2;
--> 1 row
delete from emp;
--> 1 row
select * from logged order by event;
--> (event int4, row_data hstore, changed hstore)
--> 0 | "id"=>"1", "pay"=>"1.50", "name"=>"a" | NULL
--> 1 | "id"=>"1", "pay"=>"1.50", "name"=>"a" | "pay"=>"2"
--> 2 | "id"=>"1", "pay"=>"2", "name"=>"a" | NULL
select populate_record(null::emp, row_data) from logged where event=0;
--> (populate_record emp)
--> (1,a,1.50)
select (row(1,'b',3)::emp #= 'pay=>9').pay;
--> (pay numeric)
--> 9
select (populate_record(null::emp, 'id=>5, name=>q')).name;
--> (name text)
--> q
select hstore('a',null), hstore(null::text,'a'), hstore('{a,1,b,2}'::text[]), 'a=>1'::hstore = 'a=>1', ''::hstore = '', 'a=>1'::hstore::json, exist('a=>1','a'), 'b=>1, a=>"x,y", "c d"=>"=>"'::hstore, 'a=>1'::hstore ? 'a';
--> (hstore hstore, hstore hstore, hstore hstore, ?column? bool, ?column? bool, json json, exist bool, hstore hstore, ?column? bool)
--> "a"=>NULL | NULL | "a"=>"1", "b"=>"2" | t | t | {"a": "1"} | t | "a"=>"x,y", "b"=>"1", "c d"=>"=>" | t
select count(distinct s) from (values ('a=>1,b=>2'::hstore),('b=>2,a=>1')) v(s);
--> (count int8)
--> 1
select s from (values ('a=>1'::hstore)) v(s) group by s;
--> (s hstore)
--> "a"=>"1"
-- Operators of extensions are named with their schema, as dumps have them
CREATE TABLE kept (h hstore DEFAULT 'a=>1', CHECK (h ? 'a'));
CREATE VIEW kept_view AS SELECT h -> 'a'::text AS a FROM kept WHERE h @> 'a=>1'::hstore;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'kept'::regclass;
--> (pg_get_constraintdef text)
--> CHECK ((h ? 'a'::text))
SET search_path = '';
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'hstore.kept'::regclass;
--> (pg_get_constraintdef text)
--> CHECK ((h OPERATOR(public.?) 'a'::text))
SELECT 'a=>1'::public.hstore OPERATOR(public.->) 'a';
--> (?column? text)
--> 1
SELECT 1 OPERATOR(nosuch.+) 1;
--> ERROR | 3F000 | schema "nosuch" does not exist
--> position: 10
SELECT 1 OPERATOR(public.+) 1;
--> ERROR | 42883 | operator does not exist: integer public.+ integer
--> position: 10
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.

-- Without quotes, a key may hold commas and a value arrows.
select 'a,b=>c=>d, e=>,f'::public.hstore::text;
--> (text text)
--> "e"=>",f", "a,b"=>"c=>d"

-- Keys are looked up in the bytes of a value: NULL is not the empty text, and short keys come first.
SET search_path = public;
SELECT a, b, a @> b AS contains, a <@ b AS is_contained, a = b AS is_equal, a -> 'b' AS b_text,
  a ? '' AS has_empty, defined(a, 'b') AS has_b, a ?| '{NULL,é,x}' AS has_any, a ?& '{aa,NULL,b}' AS has_all
FROM (VALUES (''::hstore, ''::hstore), ('b=>NULL', 'b=>""'), ('b=>""', 'b=>""'), ('""=>1, b=>2, aa=>3', 'aa=>3, ""=>1'),
  ('é=>1, aa=>NULL, b=>1', 'aa=>NULL'), ('b=>1', 'b=>1, aa=>2'), ('b=>12', 'b=>1')) v (a, b);
--> (a hstore, b hstore, contains bool, is_contained bool, is_equal bool, b_text text, has_empty bool, has_b bool, has_any bool, has_all bool)
--> «» | «» | t | t | t | NULL | f | f | f | f
--> "b"=>NULL | "b"=>"" | f | f | f | NULL | f | f | f | f
--> "b"=>"" | "b"=>"" | t | t | t | «» | f | t | f | f
--> ""=>"1", "b"=>"2", "aa"=>"3" | ""=>"1", "aa"=>"3" | t | f | f | 2 | t | t | f | t
--> "b"=>"1", "aa"=>NULL, "é"=>"1" | "aa"=>NULL | t | f | f | 1 | f | t | t | t
--> "b"=>"1" | "b"=>"1", "aa"=>"2" | f | t | f | 1 | f | t | f | f
--> "b"=>"12" | "b"=>"1" | f | f | f | 12 | f | t | f | f

-- Only ASCII's blanks end a word without quotes.
SELECT U&'a\3000b=>\2003c'::hstore = hstore(U&'a\3000b', U&'\2003c');
--> (?column? bool)
--> t
-- Many rows look into one large value.
SELECT count(map -> k), sum((map -> k)::int), count(*) FILTER (WHERE map ? k), count(*) FILTER (WHERE defined(map, k)), count(*) FILTER (WHERE map ?& ARRAY[k, 'z1']),
  count(*) FILTER (WHERE map @> hstore(ARRAY[k, 'z1'], ARRAY[g::text, '1']))
FROM (SELECT hstore(array_agg((ARRAY['é', 'z', ''])[1 + g % 3] || g * g), array_agg(nullif(g, 7)::text)) AS map FROM generate_series(1, 40) g) one,
  generate_series(0, 50) g, LATERAL (VALUES ((ARRAY['é', 'z', ''])[1 + g % 3] || g * g), ('')) v (k);
--> (count int8, sum int8, count int8, count int8, count int8, count int8)
--> 39 | 813 | 40 | 39 | 40 | 39

-- The operator checks the domains of fields, as its function does.
CREATE DOMAIN above_zero AS int CHECK (VALUE > 0);
CREATE TYPE counted_pair AS (a above_zero, b int);
SELECT (ROW(1, 1)::counted_pair #= 'a=>2')::text AS changed;
--> (changed text)
--> (2,1)
SELECT (ROW(1, 1)::counted_pair #= 'a=>0')::text AS changed;
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: public
--> type: above_zero
--> constraint: above_zero_check
