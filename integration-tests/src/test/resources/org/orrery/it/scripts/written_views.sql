-- Which views can be written, column by column.
create table item (a int primary key, b text default 'x', c int generated always as (a * 2) stored);
create table other (a int, n int);
insert into item values (1), (2), (3);
--> 3 rows
insert into other values (1, 10), (2, 20);
--> 2 rows
create view mixed as select a aa, b, upper(b) u, a a2, ctid, item from item where a > 0;
create view above as select aa, u, b from mixed;
create view computed as select a + 1 x from item;
create view counted as select count(*) n from item;
create view expanded as select a, generate_series(1, 2) from item;
create view ranked as select a, 1 + rank() over () r from item;
select table_name, is_updatable, is_insertable_into from information_schema.views where table_schema = current_schema order by 1;
--> (table_name name, is_updatable varchar, is_insertable_into varchar)
--> above | YES | YES
--> computed | NO | NO
--> counted | NO | NO
--> expanded | NO | NO
--> mixed | YES | YES
--> ranked | NO | NO
select table_name, column_name, is_updatable from information_schema.columns where table_schema = current_schema order by 1, 2;
--> (table_name name, column_name name, is_updatable varchar)
--> above | aa | YES
--> above | b | YES
--> above | u | NO
--> computed | x | NO
--> counted | n | NO
--> expanded | a | NO
--> expanded | generate_series | NO
--> item | a | YES
--> item | b | YES
--> item | c | YES
--> mixed | a2 | YES
--> mixed | aa | YES
--> mixed | b | YES
--> mixed | ctid | NO
--> mixed | item | NO
--> mixed | u | NO
--> other | a | YES
--> other | n | YES
--> ranked | a | NO
--> ranked | r | NO
select pg_relation_is_updatable('computed', false), pg_column_is_updatable('mixed', 3::int2, false), pg_column_is_updatable('above', 1::int2, false);
--> (pg_relation_is_updatable int4, pg_column_is_updatable bool, pg_column_is_updatable bool)
--> 16 | f | t
insert into mixed (aa, b) values (4, default) returning aa, b, u, item;
--> (aa int4, b text, u text, item item)
--> 4 | x | X | (4,x,8)
insert into mixed (aa, u) values (5, 'x');
--> ERROR | 0A000 | cannot insert into column "u" of view "mixed"
--> detail: View columns that are not columns of their base relation are not updatable.
insert into above values (5, 'x');
--> ERROR | 0A000 | cannot insert into column "u" of view "mixed"
--> detail: View columns that are not columns of their base relation are not updatable.
insert into mixed (aa, a2) values (5, 5);
--> ERROR | 42601 | multiple assignments to same column "a"
update mixed set ctid = null;
--> ERROR | 0A000 | cannot update column "ctid" of view "mixed"
--> detail: View columns that refer to system columns are not updatable.
update mixed set item = null;
--> ERROR | 0A000 | cannot update column "item" of view "mixed"
--> detail: View columns that return whole-row references are not updatable.
update above set b = 'y' where u = 'X' and aa = 1 returning *;
--> (aa int4, u text, b text)
--> 1 | Y | y
insert into mixed (aa) values (1) on conflict (aa) do update set b = mixed.u || '!' returning aa, u;
--> (aa int4, u text)
--> 1 | Y!
insert into computed values (1);
--> ERROR | 55000 | cannot insert into view "computed"
--> detail: Views that have no updatable columns are not automatically updatable.
--> hint: To enable inserting into the view, provide an INSTEAD OF INSERT trigger or an unconditional ON INSERT DO INSTEAD rule.
delete from computed where x = 5 returning *;
--> (x int4)
--> 5
delete from counted;
--> ERROR | 55000 | cannot delete from view "counted"
--> detail: Views that return aggregate functions are not automatically updatable.
--> hint: To enable deleting from the view, provide an INSTEAD OF DELETE trigger or an unconditional ON DELETE DO INSTEAD rule.
update expanded set a = 1;
--> ERROR | 55000 | cannot update view "expanded"
--> detail: Views that return set-returning functions are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
delete from ranked;
--> ERROR | 55000 | cannot delete from view "ranked"
--> detail: Views that return window functions are not automatically updatable.
--> hint: To enable deleting from the view, provide an INSTEAD OF DELETE trigger or an unconditional ON DELETE DO INSTEAD rule.

-- Columns that are subqueries can be read by the statement that writes.
create view looked_up as select a, b, (select n from other o where o.a = item.a) n from item;
create view looked_up_again as select a, b, n + 1 m from looked_up where n > 0 with check option;
update looked_up set b = n::text where n > 10 returning *;
--> (a int4, b text, n int4)
--> 2 | 20 | 20
update looked_up_again set b = m::text where exists (select from other where other.n = m - 1 and a = 1) returning *;
--> (a int4, b text, m int4)
--> 1 | 11 | 11
insert into looked_up values (7) returning *;
--> (a int4, b text, n int4)
--> 7 | x | NULL
insert into looked_up_again values (8);
--> ERROR | 44000 | new row violates check option for view "looked_up_again"
--> detail: Failing row contains (8, x, 16).
delete from looked_up where n is null and a > 3 returning *;
--> (a int4, b text, n int4)
--> 7 | x | NULL

-- A security barrier hides rows from the conditions of a write.
create view secure with (security_barrier) as select * from item where a + 0 > 1;
create function peek(i int) returns bool language plpgsql cost 0.0001 as $$ begin raise notice 'sees %', i; return false; end $$;
update secure set b = 'z' where peek(a) and a <> 2;
--> NOTICE | 00000 | sees 3
delete from secure where 1 / (a - 1) > 5;

-- The view's query says whether children are written; ONLY before the view does not.
create table parent (id int, note text);
create table child () inherits (parent);
insert into parent values (1, 'p');
--> 1 row
insert into child values (1, 'c');
--> 1 row
create view only_parent as select * from only parent;
create view whole_family as select * from parent;
update only_parent set note = 'x';
--> 1 row
update only whole_family set note = note || 'y';
--> 2 rows
delete from only_parent;
--> 1 row
select * from parent;
--> (id int4, note text)
--> 1 | cy

-- Views that read each other in a circle.
create view first_of_two as select 1 a;
create view second_of_two as select * from first_of_two;
create or replace view first_of_two as select * from second_of_two;
select * from first_of_two;
--> ERROR | 42P17 | infinite recursion detected in rules for relation "first_of_two"
insert into first_of_two values (1);
--> ERROR | 42P17 | infinite recursion detected in rules for relation "first_of_two"
select pg_relation_is_updatable('first_of_two', true);
--> (pg_relation_is_updatable int4)
--> 0
drop view first_of_two cascade;
--> NOTICE | 00000 | drop cascades to view second_of_two

-- What replaces a view keeps its columns, and their defaults.
create view plain as select a, b::varchar(5) from item;
create or replace view plain as select a::int8, b::varchar(5) from item;
--> ERROR | 42P16 | cannot change data type of view column "a" from integer to bigint
create or replace view plain as select a, b::varchar(6) from item;
--> ERROR | 42P16 | cannot change data type of view column "b" from character varying(5) to character varying(6)
create or replace view plain as select a z, b::varchar(5) from item;
--> ERROR | 42P16 | cannot change name of view column "a" to "z"
--> hint: Use ALTER VIEW ... RENAME COLUMN ... to change name of view column instead.
create view defaulted as select a, b from item;
alter view defaulted alter b set default 'view';
create or replace view defaulted as select a, b, c from item;
insert into defaulted values (20) returning *;
--> (a int4, b text, c int4)
--> 20 | view | 40
insert into defaulted values (21, default), (22, default) returning *;
--> (a int4, b text, c int4)
--> 21 | view | 42
--> 22 | view | 44
update defaulted set b = default where a = 2 returning *;
--> (a int4, b text, c int4)
--> 2 | view | 4
create unlogged view never as select 1;
--> ERROR | 42601 | views cannot be unlogged because they do not have storage
create view never as select 1 into x;
--> ERROR | 0A000 | views must not contain SELECT INTO

-- The domain of an outer view's column comes before an inner view's default.
CREATE DOMAIN three AS int DEFAULT 3;
CREATE TABLE of_three (i int, a three, b int);
CREATE VIEW inner_three AS SELECT * FROM of_three;
CREATE VIEW outer_three AS SELECT * FROM inner_three;
CREATE VIEW narrow_three AS SELECT i FROM inner_three;
ALTER VIEW inner_three ALTER a SET DEFAULT 7, ALTER b SET DEFAULT 8;
INSERT INTO outer_three (i) VALUES (1);
--> 1 row
INSERT INTO narrow_three VALUES (2);
--> 1 row
SELECT * FROM of_three ORDER BY i;
--> (i int4, a int4, b int4)
--> 1 | 3 | 8
--> 2 | 7 | 8
