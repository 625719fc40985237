-- INSERT into parts of columns.

CREATE TYPE pt AS (x int, y int);
CREATE TABLE parts (id int, p pt, n int[], j jsonb, q pt[] DEFAULT '{}');
INSERT INTO parts (id, p.x, p.y, n[1], n[3]) VALUES (1, 10, 20, 5, 7), (2, '30', NULL, 6, 8);
--> 2 rows
INSERT INTO parts (p.y) SELECT 40;
--> 1 row
INSERT INTO parts (id, n[2]) SELECT g, g * 2 FROM generate_series(5, 6) g;
--> 2 rows
INSERT INTO parts (id, q[1].x) VALUES (7, 1);
--> 1 row
INSERT INTO parts (id, j['a']) VALUES (8, '{"b": 1}');
--> 1 row
SELECT * FROM parts ORDER BY id;
--> (id int4, p pt, n _int4, j jsonb, q _pt)
--> 1 | (10,20) | {5,NULL,7} | NULL | {}
--> 2 | (30,) | {6,NULL,8} | NULL | {}
--> 5 | NULL | [2:2]={10} | NULL | {}
--> 6 | NULL | [2:2]={12} | NULL | {}
--> 7 | NULL | NULL | NULL | {"(1,)"}
--> 8 | NULL | NULL | {"a": {"b": 1}} | {}
--> NULL | (,40) | NULL | NULL | {}
INSERT INTO parts (p, p.x) VALUES ('(1,2)', 3);
--> ERROR | 42701 | column "p" specified more than once
--> position: 23
INSERT INTO parts (p.x, p) VALUES (3, '(1,2)');
--> ERROR | 42701 | column "p" specified more than once
--> position: 25
INSERT INTO parts (p.z) VALUES (3);
--> ERROR | 42703 | cannot assign to field "z" of column "p" because there is no such column in data type pt
--> position: 20
INSERT INTO parts (id.x) VALUES (3);
--> ERROR | 42804 | cannot assign to field "x" of column "id" because its type integer is not a composite type
--> position: 20
INSERT INTO parts (p.x) VALUES (DEFAULT);
--> ERROR | 0A000 | cannot set a subfield to DEFAULT
--> position: 20
INSERT INTO parts (n[1]) VALUES (DEFAULT);
--> ERROR | 0A000 | cannot set an array element to DEFAULT
--> position: 20
INSERT INTO parts (p.x) VALUES ('a');
--> ERROR | 22P02 | invalid input syntax for type integer: "a"
--> position: 33
INSERT INTO parts (id, p.x) VALUES (1);
--> ERROR | 42601 | INSERT has more target columns than expressions
--> position: 24

-- A parameter that a query gives for a part takes the part's type.
create type inferred_pair as (x int, y date);
create table inferred (p inferred_pair, a int[]);
prepare give_parts as insert into inferred (p.y, a[2], p.x) select $1, $2, g from generate_series(1, 2) g returning p::text, a;
select parameter_types::text from pg_prepared_statements where name = 'give_parts';
--> (parameter_types text)
--> {date,integer}
execute give_parts('2026-01-02', 7);
--> (p text, a _int4)
--> (1,2026-01-02) | [2:2]={7}
--> (2,2026-01-02) | [2:2]={7}
