-- Assigning to elements, fields and keys of columns, and several columns from a subquery.
create type ct as (a int, b text);
create table parts (id int primary key, arr int[], m int[][], d ct, ds ct[], doc jsonb, n int);
insert into parts values (1, '{1,2,3}', '{{1,2},{3,4}}', '(1,x)', '{"(1,a)","(2,b)"}', '{"a":{"b":1},"l":[1,2]}', 5), (2, null, null, null, null, null, null);
--> 2 rows
update parts set arr[2] = 20, arr[5] = 50; select id, arr from parts order by id;
--> 2 rows
update parts set arr[-1] = 9 where id = 1; select arr from parts where id = 1;
--> 1 row
update parts set m[2][1] = 33 where id = 1; select m from parts where id = 1; update parts set m[3][1] = 33 where id = 1; update parts set m[1] = 33 where id = 1;
--> ERROR | 2202E | array subscript out of range
update parts set d.b = 'new', d.a = n;
--> 2 rows
select id, d from parts order by id;
--> (id int4, d ct)
--> 1 | (5,new)
--> 2 | (,new)
update parts set d.zz = 1;
--> ERROR | 42703 | cannot assign to field "zz" of column "d" because there is no such column in data type ct
--> position: 18
update parts set n.a = 1;
--> ERROR | 42804 | cannot assign to field "a" of column "n" because its type integer is not a composite type
--> position: 18
update parts set n[1] = 1;
--> ERROR | 42804 | cannot subscript type integer because it does not support subscripting
--> position: 18
update parts set ds[2].b = 'changed' where id = 1; select ds from parts where id = 1;
--> 1 row
update parts set doc['a']['b'] = '2', doc['new'] = to_jsonb(n); select id, doc from parts order by id;
--> 2 rows
update parts set doc['l'][4] = '"x"', doc['c']['d'][1] = null where id = 1; select doc from parts where id = 1; update parts set doc['new']['x'] = '1' where id = 1;
--> ERROR | 22023 | cannot replace existing key
--> detail: The path assumes key is a composite object, but it is a scalar value.
update parts set arr[1] = 'x'; update parts set arr['a'] = 1; update parts set arr[1] = true;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 27
create table src (id int, x int, y text); insert into src values (1, 100, 'src'), (3, 1, 'z');
update parts set (n, d) = (select x, (x, y)::ct from src where src.id = parts.id); select id, n, d from parts order by id;
--> 2 rows
update parts p set (n, arr) = (select s.x + p.id, array[s.x] from src s where s.id = 1), doc = null where p.id = 2; select id, n, arr, doc from parts order by id;
--> 1 row
update parts set (n, arr) = (select 1); update parts set (n) = (select max(x) from src); update parts set (n, arr) = (select x, null from src); select n from parts order by id;
--> ERROR | 42601 | number of columns does not match number of values
--> position: 29
update parts set (n, arr) = row(7, array[7]) returning n, arr; update parts set (n, arr) = (8, default) where id = 1 returning n, arr;
--> (n int4, arr _int4)
--> 7 | {7}
--> 7 | {7}
insert into parts (id, n) values (1, 3) on conflict (id) do update set arr[1] = excluded.n, d.a = 77 returning arr, d;
--> (arr _int4, d ct)
--> {3} | (77,src)
drop table parts, src; drop type ct;

-- A negative index makes the first element of a missing inner array.
CREATE TABLE missing_arrays (doc jsonb);
INSERT INTO missing_arrays VALUES ('{}');
--> 1 row
UPDATE missing_arrays SET doc['a'][-2]['b'] = '1' RETURNING doc;
--> (doc jsonb)
--> {"a": [{"b": 1}]}

-- The type of the first subscript, not its text, says whether a NULL becomes an array.
CREATE TABLE years (named jsonb, numbered jsonb);
INSERT INTO years VALUES (NULL, NULL);
--> 1 row
UPDATE years SET named['2026']['2'] = '1', numbered[1]['a'] = '1' RETURNING *;
--> (named jsonb, numbered jsonb)
--> {"2026": [null, null, 1]} | [null, {"a": 1}]
UPDATE years SET named['2026'][4][1] = NULL, numbered[-1]['é"'] = '[]' RETURNING *;
--> (named jsonb, numbered jsonb)
--> {"2026": [null, null, 1, null, [null, null]]} | [null, {"a": 1, "é\"": []}]
UPDATE years SET numbered[-3] = '1';
--> ERROR | 22023 | path element at position 1 is out of range: -3
UPDATE years SET numbered[0]['a'] = '1';
--> ERROR | 22023 | cannot replace existing key
--> detail: The path assumes key is a composite object, but it is a scalar value.
CREATE FUNCTION first_years(OUT named jsonb, OUT numbered jsonb) LANGUAGE plpgsql AS $$ BEGIN named['2'] := '1'; numbered[2] := '1'; END $$;
SELECT * FROM first_years();
--> (named jsonb, numbered jsonb)
--> {"2": 1} | [null, null, 1]
