-- Types within types: domains in composite types, row types of tables as columns and fields.

create domain percent as int check (value between 0 and 100);
create domain label as varchar(3) not null;
create type vote as (yes percent, name label);
create table poll (id int, result vote, history vote[]);
insert into poll values (1, row(60, 'a'), array[row(1, 'b')::vote]), (2, null, null);
--> 2 rows
insert into poll values (3, row(160, 'a'));
--> ERROR | 23514 | value for domain percent violates check constraint "percent_check"
--> schema: nested_types
--> type: percent
--> constraint: percent_check
insert into poll values (3, row(1, null));
--> ERROR | 23502 | domain label does not allow null values
--> schema: nested_types
--> type: label
insert into poll (id, history) select 3, t::vote[] from (values ('{"(101,a)"}')) v(t);
--> ERROR | 23514 | value for domain percent violates check constraint "percent_check"
--> schema: nested_types
--> type: percent
--> constraint: percent_check
select t::vote from (values ('(1,)')) v(t);
--> ERROR | 23502 | domain label does not allow null values
--> schema: nested_types
--> type: label
update poll set result.yes = 101 where id = 1;
--> ERROR | 23514 | value for domain percent violates check constraint "percent_check"
--> schema: nested_types
--> type: percent
--> constraint: percent_check
update poll set history[1].yes = -1 where id = 1;
--> ERROR | 23514 | value for domain percent violates check constraint "percent_check"
--> schema: nested_types
--> type: percent
--> constraint: percent_check
update poll set result.yes = (result).yes + 1 where id = 1;
--> 1 row
select id, result, (result).yes + 1, history[1].name from poll order by id;
--> (id int4, result vote, ?column? int4, name varchar)
--> 1 | (61,a) | 62 | b
--> 2 | NULL | NULL | NULL
select attname, atttypid::regtype from pg_attribute where attrelid = (select typrelid from pg_type where oid = 'vote'::regtype) order by attnum;
--> (attname name, atttypid regtype)
--> yes | percent
--> name | label
alter domain percent add check (value < 90);
--> ERROR | 0A000 | cannot alter type "percent" because column "poll.history" uses it
do $$ declare v vote; begin v.name := 'x'; v.yes := 200; end $$;
--> ERROR | 23514 | value for domain percent violates check constraint "percent_check"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
--> schema: nested_types
--> type: percent
--> constraint: percent_check

-- The rows of a table as values of columns, fields and domains.
create table address (street text, zip int);
create table guest (id int, home address, former address[]);
create type letter as (sender address, note text);
create domain known as address check ((value).zip > 0);
insert into guest values (1, row('Main', 1), array[row('Elm', 2)::address]);
--> 1 row
insert into guest (id, home.zip) values (2, 7);
--> 1 row
update guest set home.street = 'Oak' where id = 2;
--> 1 row
select id, home, (home).zip, former[1].street, pg_typeof(home) from guest order by id;
--> (id int4, home address, zip int4, street text, pg_typeof regtype)
--> 1 | (Main,1) | 1 | Elm | address
--> 2 | (Oak,7) | 7 | NULL | address
select (row(row('a', 1), 'n')::letter).sender.zip, row('a', 1)::known;
--> (zip int4, row address)
--> 1 | (a,1)
select row('a', 0)::known;
--> ERROR | 23514 | value for domain known violates check constraint "known_check"
--> schema: nested_types
--> type: known
--> constraint: known_check
insert into address select (home).* from guest;
--> 2 rows
create view whole as select a from address a;
select (a).zip, pg_typeof(a) from whole order by 1;
--> (zip int4, pg_typeof regtype)
--> 1 | address
--> 7 | address

-- The values follow their table.
alter table address add country text;
alter table address rename street to road;
select id, home, (home).road, to_json(home) from guest order by id;
--> (id int4, home address, road text, to_json json)
--> 1 | (Main,1,) | Main | {"road":"Main","zip":1,"country":null}
--> 2 | (Oak,7,) | Oak | {"road":"Oak","zip":7,"country":null}
alter table address rename to place;
select pg_typeof(home), pg_typeof(former) from guest where id = 1;
--> (pg_typeof regtype, pg_typeof regtype)
--> place | place[]
drop table place;
--> ERROR | 2BP01 | cannot drop table place because other objects depend on it
--> detail: column former of table guest depends on type place[]¶column home of table guest depends on type place¶column sender of composite type letter depends on type place¶type known depends on type place¶view whole depends on table place
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter table place add nested guest;
--> ERROR | 42P16 | composite type place cannot be made a member of itself
alter table place add nested place[];
--> ERROR | 42P16 | composite type place cannot be made a member of itself
alter type letter add attribute reply letter;
--> ERROR | 42P16 | composite type letter cannot be made a member of itself

-- Stored values lose a field that is dropped.
create table post (l letter, bundle letter[]);
insert into post values (row(row('a', 1, 'x'), 'n'), array[row(row('b', 2, 'y'), 'm')::letter, null]);
--> 1 row
alter table place drop road;
alter table place add road text;
select *, (home).zip, to_json(home) from guest order by id;
--> (id int4, home address, former _place, zip int4, to_json json)
--> 1 | (1,,) | {"(2,,)"} | 1 | {"zip":1,"country":null,"road":null}
--> 2 | (7,,) | NULL | 7 | {"zip":7,"country":null,"road":null}
alter type letter drop attribute sender;
alter type letter add attribute stamp int;
select l, bundle, (l).note from post;
--> (l letter, bundle _letter, note text)
--> (n,) | {"(m,)",NULL} | n

-- Stored expressions need the fields that they name.
create type spot as (x int, y int, z int);
create table trip (s spot, list spot[]);
create index on trip (((s).x));
create view ys as select list[1].y from trip;
create domain high as spot check ((value).z > 0);
alter type spot drop attribute x;
--> ERROR | 2BP01 | cannot drop column x of composite type spot because other objects depend on it
--> detail: index trip_x_idx depends on column x of composite type spot
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter type spot drop attribute y;
--> ERROR | 2BP01 | cannot drop column y of composite type spot because other objects depend on it
--> detail: view ys depends on column y of composite type spot
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
alter type spot drop attribute z cascade;
--> NOTICE | 00000 | drop cascades to constraint high_check
comment on column spot.x is 'east';
select col_description(typrelid, 1) from pg_type where oid = 'spot'::regtype;
--> (col_description text)
--> east

-- A domain's rules follow the labels of an enum.
create type colour as enum ('red', 'blue');
create domain warm as colour default 'red' check (value in ('red'));
alter type colour rename value 'red' to 'rose';
create table paint (c warm);
insert into paint default values;
--> 1 row
select * from paint;
--> (c colour)
--> rose
-- Set operations and VALUES keep a domain that all their inputs have.
create domain above as int check (value > 0);
create table aboves (a above);
insert into aboves values (1);
--> 1 row
select pg_typeof(a) from (select a from aboves union select a from aboves) s;
--> (pg_typeof regtype)
--> above
select pg_typeof(a) from (select a from aboves union select 1) s;
--> (pg_typeof regtype)
--> integer
select pg_typeof(a) from (select a from aboves union select null) s;
--> (pg_typeof regtype)
--> integer
--> integer
select pg_typeof(column1), pg_typeof(column2) from (values (1::above, 1::above), (2::above, 0)) s;
--> (pg_typeof regtype, pg_typeof regtype)
--> above | integer
--> above | integer
with recursive r(a) as (select a from aboves union all select (a + 1)::above from r where a < 3) select a, pg_typeof(a) from r;
--> (a int4, pg_typeof regtype)
--> 1 | above
--> 2 | above
--> 3 | above
create table more_aboves as select a from aboves intersect select a from aboves;
--> 1 row
insert into more_aboves values (0);
--> ERROR | 23514 | value for domain above violates check constraint "above_check"
--> schema: nested_types
--> type: above
--> constraint: above_check
insert into aboves values (2::above), (3::above);
--> 2 rows

-- Enums keep their order inside the rows and ranges that an array holds.
CREATE TYPE grade AS ENUM ('poor', 'fair', 'best');
CREATE TYPE graded AS (g grade);
CREATE TYPE grades AS RANGE (subtype = grade);
CREATE TABLE gradings (id int, marks graded[], spans grades[]);
INSERT INTO gradings VALUES (1, '{(best)}', '{"[fair,best]"}'), (2, '{(poor)}', '{"[poor,best]"}');
--> 2 rows
SELECT min(marks), max(marks), min(spans), max(spans) FROM gradings;
--> (min _graded, max _graded, min _grades, max _grades)
--> {(poor)} | {(best)} | {"[poor,best]"} | {"[fair,best]"}
SELECT id, min(marks) OVER (ORDER BY id) FROM gradings ORDER BY ROW(spans);
--> (id int4, min _graded)
--> 2 | {(poor)}
--> 1 | {(best)}
SELECT width_bucket('(fair)'::graded, '{(poor),(fair),(best)}');
--> (width_bucket int4)
--> 2
