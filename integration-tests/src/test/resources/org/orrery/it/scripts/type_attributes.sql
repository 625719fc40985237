-- Attributes of composite types that tables have values of: added, renamed, dropped, altered.
create type addr as (street text, zip int);
create table people (id int primary key, home addr, others addr[]);
insert into people values (1, ('Main', 123), array[('Side', 5)::addr]), (2, null, null);
--> 2 rows
alter type addr add attribute city text, add attribute country varchar(2);
select * from people order by id; select (home).city, (home).zip from people order by id;
--> (id int4, home addr, others _addr)
--> 1 | (Main,123,,) | {"(Side,5,,)"}
--> 2 | NULL | NULL
insert into people values (3, ('Low', 1, 'Paris', 'FR'), null); update people set home.city = 'Rome' where id = 1; select home from people order by id;
--> 1 row
select row_to_json(home), to_jsonb(home), to_json(people) from people order by id;
--> (row_to_json json, to_jsonb jsonb, to_json json)
--> {"street":"Main","zip":123,"city":"Rome","country":null} | {"zip": 123, "city": "Rome", "street": "Main", "country": null} | {"id":1,"home":{"street":"Main","zip":123,"city":"Rome","country":null},"others":[{"street":"Side","zip":5,"city":null,"country":null}]}
--> NULL | NULL | {"id":2,"home":null,"others":null}
--> {"street":"Low","zip":1,"city":"Paris","country":"FR"} | {"zip": 1, "city": "Paris", "street": "Low", "country": "FR"} | {"id":3,"home":{"street":"Low","zip":1,"city":"Paris","country":"FR"},"others":null}
alter type addr rename attribute street to road; select (home).road, row_to_json(home) from people where id = 1; select to_jsonb(others) from people where id = 1;
select '(a,1,b,FR)'::addr, ('x',1,null,null)::addr; select home = others[1], home < row('z',1,'','')::addr from people where id = 1;
--> (addr addr, row addr)
--> (a,1,b,FR) | (x,1,,)
alter type addr add attribute zip int; alter type addr rename attribute nope to x; alter type addr drop attribute nope; alter type addr drop attribute if exists nope; alter type addr alter attribute zip type bigint;
--> ERROR | 42701 | column "zip" of relation "addr" already exists
create type lone as (a int, b text);
alter type lone drop attribute a, add attribute c date;
alter type lone alter attribute b type varchar(3);
select '(abc,2020-01-01)'::lone;
--> (lone lone)
--> (abc,2020-01-01)
select '(abcd,2020-01-01)'::lone;
--> ERROR | 22001 | value too long for type character varying(3)
--> position: 8
create type e as enum ('a'); alter type e add attribute x int;
--> ERROR | 42P01 | relation "e" does not exist
drop table people; drop type addr, lone, e;
--> ERROR | 42704 | type "e" does not exist
-- An anonymous row shows the fields that a stored value has gained.
create type grown as (a int);
create type around_grown as (g grown);
create table of_grown (g grown, many grown[], deep around_grown);
insert into of_grown values (row(1), array[row(2), null]::grown[], row(row(3)));
--> 1 row
alter type grown add attribute b text;
select row(g, many, deep)::text, to_json(row(g)) from of_grown;
--> (row text, to_json json)
--> ("(1,)","{""(2,)"",NULL}","(""(3,)"")") | {"f1":{"a":1,"b":null}}
create domain never_null as int not null;
create table of_never_null (one never_null, many never_null[]);
select column_name, is_nullable from information_schema.columns where table_name = 'of_never_null' order by 1;
--> (column_name name, is_nullable varchar)
--> many | YES
--> one | NO

-- A key that was stored before its type gained a field conflicts with an equal new one.
create type short as (a int);
create table short_row (s short);
create table short_keys (one short unique, many short[] unique, whole short_row unique, other short);
create unique index short_other on short_keys (coalesce(other, null));
insert into short_keys values ('(1)', '{(1)}', '("(1)")', '(1)');
--> 1 row
alter type short add attribute b text;
insert into short_keys (one) values ('(1,)');
--> ERROR | 23505 | duplicate key value violates unique constraint "short_keys_one_key"
--> detail: Key (one)=((1,)) already exists.
--> schema: type_attributes
--> table: short_keys
--> constraint: short_keys_one_key
insert into short_keys (many) values ('{"(1,)"}');
--> ERROR | 23505 | duplicate key value violates unique constraint "short_keys_many_key"
--> detail: Key (many)=({"(1,)"}) already exists.
--> schema: type_attributes
--> table: short_keys
--> constraint: short_keys_many_key
insert into short_keys (whole) values ('("(1,)")');
--> ERROR | 23505 | duplicate key value violates unique constraint "short_keys_whole_key"
--> detail: Key (whole)=(("(1,)")) already exists.
--> schema: type_attributes
--> table: short_keys
--> constraint: short_keys_whole_key
insert into short_keys (other) values ('(1,)');
--> ERROR | 23505 | duplicate key value violates unique constraint "short_other"
--> detail: Key (COALESCE(other, NULL::short))=((1,)) already exists.
--> schema: type_attributes
--> table: short_keys
--> constraint: short_other
alter table short_row add c int;
insert into short_keys (whole) values ('("(1,)",)');
--> ERROR | 23505 | duplicate key value violates unique constraint "short_keys_whole_key"
--> detail: Key (whole)=(("(1,)",)) already exists.
--> schema: type_attributes
--> table: short_keys
--> constraint: short_keys_whole_key
select * from short_keys;
--> (one short, many _short, whole short_row, other short)
--> (1,) | {"(1,)"} | ("(1,)",) | (1,)
create view short_view as select 1 as a;
create table view_keys (k short_view unique);
insert into view_keys values ('(1)');
--> 1 row
create or replace view short_view as select 1 as a, 2 as b;
insert into view_keys values ('(1,)');
--> ERROR | 23505 | duplicate key value violates unique constraint "view_keys_k_key"
--> detail: Key (k)=((1,)) already exists.
--> schema: type_attributes
--> table: view_keys
--> constraint: view_keys_k_key
alter table short_row add id int generated always as identity;
--> ERROR | 0A000 | cannot alter table "short_row" because column "short_keys.whole" uses its row type
-- So does the value of an expression, also when a label in it is renamed.
create type mood as enum ('low');
create type felt as (m mood);
create function feel(m mood) returns felt immutable language plpgsql as 'declare f felt; begin f.m := m; return f; end';
create table moods (m mood);
create unique index moods_felt on moods (feel(m));
insert into moods values ('low');
--> 1 row
alter type felt add attribute since date;
insert into moods values ('low');
--> ERROR | 23505 | duplicate key value violates unique constraint "moods_felt"
--> detail: Key (feel(m))=((low,)) already exists.
--> schema: type_attributes
--> table: moods
--> constraint: moods_felt
alter type mood rename value 'low' to 'calm';
insert into moods values ('calm');
--> ERROR | 23505 | duplicate key value violates unique constraint "moods_felt"
--> detail: Key (feel(m))=((calm,)) already exists.
--> schema: type_attributes
--> table: moods
--> constraint: moods_felt

-- Values that were stored before their type gained a field compare as new ones do.
create type early as (a int);
create table earlies (k early, ks early[]);
insert into earlies values ('(1)', '{(1)}'), (null, null);
--> 2 rows
alter type early add attribute b text;
insert into earlies values ('(1,)', '{"(1,)"}');
--> 1 row
select k is not null as whole, k = row(1, null::text) as same, k *= '(1,)'::early as image, k in (select '(1,)'::early) as listed from earlies order by k;
--> (whole bool, same bool, image bool, listed bool)
--> f | t | t | t
--> f | t | t | t
--> f | NULL | NULL | NULL
select ks @> array['(1,)'::early] as has, ks && array['(1,)'::early] as shares, array_position(ks, '(1,)'), array_remove(ks, '(1,)') from earlies order by k;
--> (has bool, shares bool, array_position int4, array_remove _early)
--> t | t | 1 | {}
--> t | t | 1 | {}
--> NULL | NULL | NULL | NULL
select count(*) from earlies where k not in (select '(1,)'::early);
--> (count int8)
--> 0
create unique index earlies_listed on earlies ((array[k]));
--> ERROR | 23505 | could not create unique index "earlies_listed"
--> detail: Key ((ARRAY[k]))=({"(1,)"}) is duplicated.
--> schema: type_attributes
--> table: earlies
--> constraint: earlies_listed

-- Unique keys follow the nondeterministic collations of fields.
CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TYPE login AS (name text COLLATE caseless, n numeric);
CREATE TYPE account AS (who login);
CREATE TABLE logins (k login UNIQUE, ks login[] UNIQUE, a account UNIQUE, name text);
CREATE TABLE visits (k login REFERENCES logins (k) ON DELETE CASCADE);
INSERT INTO logins VALUES ('(a,1.0)', '{"(a,1)"}', '("(a,1)")'), (NULL, NULL, NULL), ('(,)', NULL, NULL);
--> 3 rows
INSERT INTO logins (k) VALUES ('(A,1)');
--> ERROR | 23505 | duplicate key value violates unique constraint "logins_k_key"
--> detail: Key (k)=((A,1)) already exists.
--> schema: type_attributes
--> table: logins
--> constraint: logins_k_key
INSERT INTO logins (ks) VALUES ('{"(A,1)"}');
--> ERROR | 23505 | duplicate key value violates unique constraint "logins_ks_key"
--> detail: Key (ks)=({"(A,1)"}) already exists.
--> schema: type_attributes
--> table: logins
--> constraint: logins_ks_key
INSERT INTO logins (a) VALUES ('("(A,1)")');
--> ERROR | 23505 | duplicate key value violates unique constraint "logins_a_key"
--> detail: Key (a)=(("(A,1)")) already exists.
--> schema: type_attributes
--> table: logins
--> constraint: logins_a_key
INSERT INTO logins (k) VALUES ('(,)');
--> ERROR | 23505 | duplicate key value violates unique constraint "logins_k_key"
--> detail: Key (k)=((,)) already exists.
--> schema: type_attributes
--> table: logins
--> constraint: logins_k_key
INSERT INTO logins (k) VALUES ('(A,1)'), ('(A,)') ON CONFLICT (k) DO UPDATE SET name = 'x';
--> 2 rows
INSERT INTO visits VALUES ('(A,1)');
--> 1 row
INSERT INTO visits VALUES ('(b,1)');
--> ERROR | 23503 | insert or update on table "visits" violates foreign key constraint "visits_k_fkey"
--> detail: Key (k)=((b,1)) is not present in table "logins".
--> schema: type_attributes
--> table: visits
--> constraint: visits_k_fkey
DELETE FROM logins WHERE name = 'x';
--> 1 row
SELECT count(*) FROM visits;
--> (count int8)
--> 0
CREATE UNIQUE INDEX ON logins ((ROW(name, 1)::login)) WHERE name IS NOT NULL;
INSERT INTO logins (name) VALUES ('b'), ('B'), ('c') ON CONFLICT DO NOTHING;
--> 2 rows
CREATE TYPE grows AS (n int);
CREATE TABLE growths (k grows UNIQUE);
INSERT INTO growths VALUES ('(1)');
--> 1 row
ALTER TYPE grows ADD ATTRIBUTE name text COLLATE caseless;
INSERT INTO growths VALUES ('(1,)'), ('(1,a)'), ('(1,A)') ON CONFLICT DO NOTHING;
--> 1 row

-- A user's range is equal by its bounds, also in an anonymous record and beside a collated field.
CREATE TYPE span AS RANGE (subtype = numeric, multirange_type_name = spans);
CREATE TYPE named_span AS (name text COLLATE caseless, one span, many spans, listed span[]);
CREATE TABLE named_spans (k named_span UNIQUE);
INSERT INTO named_spans VALUES (ROW('a', '[1.0,2)', '{[1.0,2)}', '{"[1.0,2)"}')),
  (ROW('A', '[1.00,2)', '{[1.00,2)}', '{"[1.00,2)"}')), (ROW('a', '[1.5,2)', NULL, NULL)) ON CONFLICT DO NOTHING;
--> 2 rows
SELECT count(DISTINCT ROW(s, 1)), count(DISTINCT ROW('a', s, NULL, NULL)::named_span)
  FROM (VALUES (span(1.0, 2)), (span(1.00, 2))) AS v (s);
--> (count int8, count int8)
--> 1 | 1

-- A duplicate key shows the value of its expression, whatever is stored for it.
CREATE TABLE shown (gone int, name text COLLATE caseless, n numeric, doc jsonb);
ALTER TABLE shown DROP COLUMN gone;
CREATE UNIQUE INDEX ON shown (n, (ROW(name, n)::login), (name || 'x'), (doc -> 'a'));
INSERT INTO shown VALUES ('a', 1, '{"a": 1.0}'), ('A', 1, '{"a": 1.00}');
--> ERROR | 23505 | duplicate key value violates unique constraint "shown_n_row_expr_expr1_idx"
--> detail: Key (n, (ROW(name, n)::login), (name || 'x'::text), (doc -> 'a'::text))=(1, (A,1), Ax, 1.00) already exists.
--> schema: type_attributes
--> table: shown
--> constraint: shown_n_row_expr_expr1_idx
