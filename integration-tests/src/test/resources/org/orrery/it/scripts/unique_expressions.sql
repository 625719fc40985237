-- Unique indexes on expressions and over some of the rows, other access methods, INCLUDE, operator classes, REINDEX.

create table u(id int primary key, email text, active bool, n numeric, j jsonb, a int[], t timestamptz);
insert into u values (1,'A@x',true),(2,'a@x',false),(3,'b@x',true);
--> 3 rows
create unique index u_lower on u (lower(email)) where active;
insert into u values (4,'a@X',true);
--> ERROR | 23505 | duplicate key value violates unique constraint "u_lower"
--> detail: Key (lower(email))=(a@x) already exists.
--> schema: unique_expressions
--> table: u
--> constraint: u_lower
insert into u values (5,'a@X',false);
--> 1 row
insert into u values (6,null,true),(7,null,true);
--> 2 rows
create unique index on u (lower(email));
--> ERROR | 23505 | could not create unique index "u_lower_idx"
--> detail: Key (lower(email))=(a@x) is duplicated.
--> schema: unique_expressions
--> table: u
--> constraint: u_lower_idx
insert into u values (8,'B@X',true) on conflict (lower(email)) where active do update set email = excluded.email || '!' returning *;
--> (id int4, email text, active bool, n numeric, j jsonb, a _int4, t timestamptz)
--> 3 | B@X! | t | NULL | NULL | NULL | NULL
insert into u values (9,'B@X',true) on conflict (lower(email)) do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into u values (9,'B@X',true),(10,'b@x',true) on conflict (lower(email)) where active and id > 0 do nothing;
--> 1 row
insert into u values (11,'q@X',true),(12,'Q@x',true) on conflict do nothing;
--> 1 row
update u set active = true where id = 2;
--> ERROR | 23505 | duplicate key value violates unique constraint "u_lower"
--> detail: Key (lower(email))=(a@x) already exists.
--> schema: unique_expressions
--> table: u
--> constraint: u_lower
update u set email = 'zzz' where id = 1;
--> 1 row
update u set active = true where id = 2;
--> 1 row
select id, email, active from u order by id;
--> (id int4, email text, active bool)
--> 1 | zzz | t
--> 2 | a@x | t
--> 3 | B@X! | t
--> 5 | a@X | f
--> 6 | NULL | t
--> 7 | NULL | t
--> 9 | B@X | t
--> 11 | q@X | t
create index i1 on u using hash (email);
create index i2 on u using gin (j);
create index i3 on u using gin (j jsonb_path_ops);
create index i4 on u using brin (t);
create index i5 on u (email text_pattern_ops desc nulls last, id) include (n) where id > 5 and active;
create index on u using hash (email, id);
--> ERROR | 0A000 | access method "hash" does not support multicolumn indexes
create unique index on u using hash (email);
--> ERROR | 0A000 | access method "hash" does not support unique indexes
create index on u using gin (id);
--> ERROR | 42704 | data type integer has no default operator class for access method "gin"
--> hint: You must specify an operator class for the index or define a default operator class for the data type.
create index on u using foo (id);
--> ERROR | 42704 | access method "foo" does not exist
create index on u (j json_ops);
--> ERROR | 42704 | operator class "json_ops" does not exist for access method "btree"
create index on u (id text_ops);
--> ERROR | 42804 | operator class "text_ops" does not accept data type integer
create index on u using gist (j);
--> ERROR | 42704 | data type jsonb has no default operator class for access method "gist"
--> hint: You must specify an operator class for the index or define a default operator class for the data type.
create index on u (now());
--> ERROR | 42P17 | functions in index expression must be marked IMMUTABLE
create index on u (id) where t > now();
--> ERROR | 42P17 | functions in index predicate must be marked IMMUTABLE
create index on u ((id + 1), upper(email));
create index on u (id) where email;
--> ERROR | 42804 | argument of WHERE must be type boolean, not type text
--> position: 30
create index on u (id) where exists (select 1);
--> ERROR | 0A000 | cannot use subquery in index predicate
--> position: 30
create index on u (nope);
--> ERROR | 42703 | column "nope" does not exist
create index on u using gin (a);
create index on u using gin (a desc);
--> ERROR | 0A000 | access method "gin" does not support ASC/DESC options
create index on u (id) include (lower(email));
--> ERROR | 0A000 | expressions are not supported in included columns
select indexrelid::regclass, indnatts, indnkeyatts, indkey, indoption, indclass, indcollation, pg_get_expr(indpred, indrelid), pg_get_expr(indexprs, indrelid) from pg_index where indrelid = 'u'::regclass order by indexrelid::regclass::text;
--> (indexrelid regclass, indnatts int2, indnkeyatts int2, indkey int2vector, indoption int2vector, indclass oidvector, indcollation oidvector, pg_get_expr text, pg_get_expr text)
--> i1 | 1 | 1 | 2 | 0 | 10037 | 100 | NULL | NULL
--> i2 | 1 | 1 | 5 | 0 | 10090 | 0 | NULL | NULL
--> i3 | 1 | 1 | 5 | 0 | 10091 | 0 | NULL | NULL
--> i4 | 1 | 1 | 7 | 0 | 10142 | 0 | NULL | NULL
--> i5 | 3 | 2 | 2 1 4 | 1 0 | 4217 1978 | 100 0 | ((id > 5) AND active) | NULL
--> u_a_idx | 1 | 1 | 6 | 0 | 10064 | 0 | NULL | NULL
--> u_expr_upper_idx | 2 | 2 | 0 0 | 0 0 | 1978 3126 | 0 100 | NULL | (id + 1), upper(email)
--> u_lower | 1 | 1 | 0 | 0 | 3126 | 100 | active | lower(email)
--> u_pkey | 1 | 1 | 1 | 0 | 1978 | 0 | NULL | NULL
select indexdef from pg_indexes where tablename='u' order by 1;
--> (indexdef text)
--> CREATE INDEX i1 ON unique_expressions.u USING hash (email)
--> CREATE INDEX i2 ON unique_expressions.u USING gin (j)
--> CREATE INDEX i3 ON unique_expressions.u USING gin (j jsonb_path_ops)
--> CREATE INDEX i4 ON unique_expressions.u USING brin (t)
--> CREATE INDEX i5 ON unique_expressions.u USING btree (email text_pattern_ops DESC NULLS LAST, id) INCLUDE (n) WHERE ((id > 5) AND active)
--> CREATE INDEX u_a_idx ON unique_expressions.u USING gin (a)
--> CREATE INDEX u_expr_upper_idx ON unique_expressions.u USING btree (((id + 1)), upper(email))
--> CREATE UNIQUE INDEX u_lower ON unique_expressions.u USING btree (lower(email)) WHERE active
--> CREATE UNIQUE INDEX u_pkey ON unique_expressions.u USING btree (id)
select c.relname, a.amname, c.relnatts from pg_class c join pg_am a on a.oid = c.relam where c.relname like 'i_' order by 1;
--> (relname name, amname name, relnatts int2)
--> i1 | hash | 1
--> i2 | gin | 1
--> i3 | gin | 1
--> i4 | brin | 1
--> i5 | btree | 3
select attrelid::regclass, attnum, attname, atttypid::regtype from pg_attribute where attrelid in ('i5'::regclass, 'u_lower'::regclass,'u_expr_upper_idx'::regclass) order by 1,2;
--> (attrelid regclass, attnum int2, attname name, atttypid regtype)
--> u_lower | 1 | lower | text
--> i5 | 1 | email | text
--> i5 | 2 | id | integer
--> i5 | 3 | n | numeric
--> u_expr_upper_idx | 1 | expr | integer
--> u_expr_upper_idx | 2 | upper | text
alter table u rename column email to mail;
alter table u drop column active;
alter index i1 rename to i11;
reindex index i11;
reindex table u;
reindex schema unique_expressions;
reindex index u;
--> ERROR | 42809 | "u" is not an index
reindex table i11;
--> ERROR | 42809 | "i11" is not a table or materialized view
reindex index nix;
--> ERROR | 42P01 | relation "nix" does not exist
begin;
reindex schema unique_expressions;
--> ERROR | 25001 | REINDEX SCHEMA cannot run inside a transaction block
rollback;
begin;
create index concurrently on u(id);
--> ERROR | 25001 | CREATE INDEX CONCURRENTLY cannot run inside a transaction block
rollback;
drop index concurrently i11;
create table plain(a int);
reindex table plain;
--> NOTICE | 00000 | table "plain" has no indexes to reindex
alter table u alter column id type bigint;

-- Over hot and sealed rows, beside changes of the table.
create table p(a int, b text, c numeric);
insert into p select i, 'K' || i, i from generate_series(1, 5000) i;
--> 5000 rows
checkpoint;
create unique index pu on p ((a * 2)) where b like 'K%';
insert into p values (77, 'Kx'), (78, 'x');
--> ERROR | 23505 | duplicate key value violates unique constraint "pu"
--> detail: Key ((a * 2))=(154) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pu
insert into p values (78, 'x');
--> 1 row
update p set b = 'K78' where b = 'x';
--> ERROR | 23505 | duplicate key value violates unique constraint "pu"
--> detail: Key ((a * 2))=(156) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pu
select count(*) from p;
--> (count int8)
--> 5001
checkpoint;
insert into p values (4000, 'Kx');
--> ERROR | 23505 | duplicate key value violates unique constraint "pu"
--> detail: Key ((a * 2))=(8000) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pu
select * from p where a * 2 = 8000;
--> (a int4, b text, c numeric)
--> 4000 | K4000 | 4000
begin;
create unique index pr on p (upper(b));
rollback;
insert into p values (9001, 'k1');
--> 1 row
begin;
drop index pu;
insert into p values (4000, 'Kx');
--> 1 row
rollback;
insert into p values (4000, 'Kx');
--> ERROR | 23505 | duplicate key value violates unique constraint "pu"
--> detail: Key ((a * 2))=(8000) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pu
alter table p add column z int default 9;
insert into p values (4000, 'Kx');
--> ERROR | 23505 | duplicate key value violates unique constraint "pu"
--> detail: Key ((a * 2))=(8000) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pu
insert into p values (6001, 'Kx') returning *;
--> (a int4, b text, c numeric, z int4)
--> 6001 | Kx | NULL | 9
select * from p where a = 6001;
--> (a int4, b text, c numeric, z int4)
--> 6001 | Kx | NULL | 9
alter table p drop column c;
insert into p values (6002, 'Kx') returning *;
--> (a int4, b text, z int4)
--> 6002 | Kx | 9
insert into p values (6002, 'Kx') returning *;
--> ERROR | 23505 | duplicate key value violates unique constraint "pu"
--> detail: Key ((a * 2))=(12004) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pu
create unique index pz on p (lower(b));
--> ERROR | 23505 | could not create unique index "pz"
--> detail: Key (lower(b))=(k1) is duplicated.
--> schema: unique_expressions
--> table: p
--> constraint: pz
delete from p where b = 'k1' or a between 6001 and 7000 or b like '%78';
--> 53 rows
create unique index pz on p (lower(b));
select a, b, z from p where a < 4;
--> (a int4, b text, z int4)
--> 1 | K1 | 9
--> 2 | K2 | 9
--> 3 | K3 | 9
truncate p;
insert into p values (1, 'a'), (2, 'A');
--> ERROR | 23505 | duplicate key value violates unique constraint "pz"
--> detail: Key (lower(b))=(a) already exists.
--> schema: unique_expressions
--> table: p
--> constraint: pz
insert into p values (1, 'a'), (1, 'b');
--> 2 rows
select * from p;
--> (a int4, b text, z int4)
--> 1 | a | 9
--> 1 | b | 9

-- Of hypertables.
CREATE TABLE h (t timestamptz NOT NULL, dev text, v float8, ok bool);
SELECT 1 FROM create_hypertable('h', 't', chunk_time_interval => interval '1 day');
-- on PostgreSQL:
SELECT 1;
--> (?column? int4)
--> 1
CREATE UNIQUE INDEX hu ON h (lower(dev), t) WHERE ok;
INSERT INTO h SELECT '2024-01-01'::timestamptz + i * interval '1 hour', 'D' || i % 3, i, true FROM generate_series(0, 99) i;
--> 100 rows
INSERT INTO h VALUES ('2024-01-01 00:00', 'd0', 1, true);
--> ERROR | 23505 | duplicate key value violates unique constraint "hu"
--> detail: Key (lower(dev), t)=(d0, 2024-01-01 00:00:00+00) already exists.
--> schema: unique_expressions
--> table: h
--> constraint: hu
INSERT INTO h VALUES ('2024-01-01 00:00', 'd0', 1, false);
--> 1 row
CHECKPOINT;
INSERT INTO h VALUES ('2024-01-01 00:00', 'd0', 1, true);
--> ERROR | 23505 | duplicate key value violates unique constraint "hu"
--> detail: Key (lower(dev), t)=(d0, 2024-01-01 00:00:00+00) already exists.
--> schema: unique_expressions
--> table: h
--> constraint: hu
INSERT INTO h VALUES ('2024-01-01 00:00', 'd0', 5, true) ON CONFLICT (t, lower(dev)) WHERE ok DO UPDATE SET v = excluded.v * 100 RETURNING *;
--> (t timestamptz, dev text, v float8, ok bool)
--> 2024-01-01 00:00:00+00 | D0 | 500 | t
UPDATE h SET ok = true WHERE dev = 'd0';
--> ERROR | 23505 | duplicate key value violates unique constraint "hu"
--> detail: Key (lower(dev), t)=(d0, 2024-01-01 00:00:00+00) already exists.
--> schema: unique_expressions
--> table: h
--> constraint: hu
CREATE UNIQUE INDEX hv ON h (t) WHERE v >= 90;
INSERT INTO h VALUES ('2024-01-04 23:00', 'd7', 95, true);
--> ERROR | 23505 | duplicate key value violates unique constraint "hv"
--> detail: Key (t)=(2024-01-04 23:00:00+00) already exists.
--> schema: unique_expressions
--> table: h
--> constraint: hv
INSERT INTO h VALUES ('2024-01-04 23:00', 'd7', 5, true);
--> 1 row
SELECT count(*), sum(v) FROM h;
--> (count int8, sum float8)
--> 102 | 5456

-- A column that is named through its table is a column, and no expression.
create table spelled(a int, b text, c int);
create unique index spelled_a on spelled((spelled.a));
create unique index spelled_b on spelled(((spelled).b collate "C"));
select pg_get_indexdef(indexrelid), indkey from pg_index where indrelid = 'spelled'::regclass order by 1;
--> (pg_get_indexdef text, indkey int2vector)
--> CREATE UNIQUE INDEX spelled_a ON unique_expressions.spelled USING btree (a) | 1
--> CREATE UNIQUE INDEX spelled_b ON unique_expressions.spelled USING btree (b COLLATE "C") | 2
insert into spelled values (1, 'a'), (1, 'b') on conflict (a) do nothing;
--> 1 row
insert into spelled values (1, 'c') on conflict (((spelled).a)) do nothing;
create table spelled_child(a int references spelled(a));
create statistics spelled_both on ((spelled).c), (spelled.a) from spelled;
select stxkeys from pg_statistic_ext where stxname = 'spelled_both';
--> (stxkeys int2vector)
--> 1 3
create table spelled_parts(a int, unique (a)) partition by range (((spelled_parts).a));
select pg_get_partkeydef('spelled_parts'::regclass);
--> (pg_get_partkeydef text)
--> RANGE (a)

-- A conflict target may spell the condition of a partial index as it was created, or imply it.
create table states(k int, s varchar(9), n int2);
create unique index on states(k) where s not in ('done', 'lost');
insert into states values (1, 'new');
--> 1 row
insert into states values (1, 'new') on conflict (k) where s not in ('done', 'lost') do update set n = 1 returning *;
--> (k int4, s varchar, n int2)
--> 1 | new | 1
insert into states values (1, 'new') on conflict (k) where s not in ('lost', 'old', 'done') do nothing;
insert into states values (1, 'new') on conflict (k) where s <> 'lost' and s <> 'done' do nothing;
insert into states values (1, 'new') on conflict (k) where s in ('new', 'old') do nothing;
insert into states values (1, 'new') on conflict (k) where s not in ('done', 'old') do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into states values (1, 'new') on conflict (k) where s in ('done', 'lost') do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into states values (1, 'new') on conflict (k) where s <> any (array['done', 'lost']) do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into states as x values (1, 'new') on conflict (k) where x.s not in ('done', 'lost') and (x).n > 0 do nothing;
do $$declare a text := 'done'; r states := (1, 'lost'); begin insert into states values (1, 'new') on conflict (k) where s not in (a, r.s) do nothing; end$$;
create function add_state(a text) returns void language sql as $$insert into states values (1, 'new') on conflict (k) where s not in ('done', 'lost') and s <> a do nothing$$;
select add_state('x');
--> (add_state void)
--> NULL
create function add_new() returns void begin atomic insert into states values (1, 'new') on conflict (k) where s not in ('done', 'lost') do nothing; end;
select add_new();
--> (add_new void)
--> NULL
create view states_named as select s as state, k as id from states;
insert into states_named values ('new', 1) on conflict (id) where state not in ('done', 'lost') do nothing;
create table pairs_apart(k int, a int2, b int);
create unique index on pairs_apart(k) where (a, b) is distinct from (1, null);
insert into pairs_apart values (1), (1) on conflict (k) where (a, b) is distinct from (1, null) do nothing;
--> 1 row
insert into pairs_apart values (1) on conflict (k) where null do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification

-- NOT counts for the tests inside it, and a constant array for its elements.
create table negated(k int, gone date, n int);
create unique index on negated(k) where not (gone is null or n <= 2) and n <> all ('{5,6}');
insert into negated values (1, '2020-01-01', 3), (1, '2020-01-01', 3) on conflict (k) where gone is not null and n > 2 and n not in (5, 6) do nothing;
--> 1 row
insert into negated values (1, '2020-01-01', 3) on conflict (k) where not (gone < '2020-01-01') and n = any ('{3,4}') do nothing;
insert into negated values (1, '2020-01-01', 3) on conflict (k) where gone is not null and n = any ('{3,5}') do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into negated values (1, '2020-01-01', 3) on conflict (k) where not (gone is null and n <= 2) and n not in (5, 6) do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification

-- A column that is no boolean proves nothing.
insert into negated values (1) on conflict (k) where n do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
