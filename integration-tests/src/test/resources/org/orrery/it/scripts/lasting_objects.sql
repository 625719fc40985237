-- One object of each sort, and then each at work. LastingObjectsIT puts a crash, a copy of the database or a dump
-- between the two parts, so the second part names no OIDs and nothing that the first left in the session.

create collation german (provider = icu, locale = 'de-u-co-phonebk');
create collation caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
create collation bytes from "C";
comment on collation german is 'as in a phone book';
create domain surname as text collate german not null check (value <> '');
create table people (name surname, login text collate caseless unique, code text collate bytes);
create index people_by_name on people (name collate "C" desc);
insert into people values ('Müller', 'Ann', 'b'), ('Muffler', 'bob', 'B'), ('Mudd', 'CY', 'a'), ('Mueller', 'di', 'A');
--> 4 rows
create view people_in_order as select name, rank() over (order by code collate german) as place from people;

create type span as range (subtype = float8, subtype_diff = float8mi, multirange_type_name = spans);
create type mood as enum ('sad', 'glad');
alter type mood add value 'fine' before 'glad';
create type moods as range (subtype = mood);
create type reading as (during span, felt mood[], who surname);
create table bookings (id int primary key, during span, free spans, felt moods, detail reading,
  exclude using gist (during with &&));
insert into bookings values (1, span(1, 2.5), spans(span(0, 1), span(3, 4)), '[sad,glad)', (span(1, 2), '{fine}', 'Äb')),
  (2, '[2.5,)', '{}', 'empty', null);
--> 2 rows
create table typed_readings of reading (during with options not null, primary key (who));
insert into typed_readings values ('(0,1]', '{sad,glad}', 'Zed');
--> 1 row

create table stock (item text primary key, amount int not null);
create table stock_log (item text, change int);
create rule logged as on update to stock where new.amount <> old.amount
  do also insert into stock_log values (new.item, new.amount - old.amount);
create rule kept as on delete to stock where old.amount > 0 do instead nothing;
create rule resting as on insert to stock do instead nothing;
alter table stock disable rule resting;
comment on rule logged on stock is 'keeps the log';
create view totals as select item, sum(change) as change from stock_log group by item;
create rule added as on insert to totals do instead
  insert into stock_log values (new.item, new.change) returning item, change::bigint as total;
insert into stock values ('nail', 5), ('screw', 0);
--> 2 rows
alter table stock_log rename to movements;
alter table movements rename change to delta;

create table sent (id int primary key, secret text, amount int);
create table unkeyed (id int);
create publication some_rows for table sent (id, amount) where (id > 10), unkeyed with (publish = 'insert, update');
--> WARNING | 55000 | wal_level is insufficient to publish logical changes | null | Set wal_level to "logical" before creating subscriptions.
create schema published;
create table published.everything (id int);
create publication one_schema for tables in schema published with (publish_via_partition_root);
--> WARNING | 55000 | wal_level is insufficient to publish logical changes | null | Set wal_level to "logical" before creating subscriptions.
comment on publication some_rows is 'without secrets';

create foreign data wrapper nowhere options (speed 'none');
create server far type 'test' version '1' foreign data wrapper nowhere options (host 'far');
create user mapping for public server far options (login 'guest');
create foreign table remote (id int options (source 'key') not null) server far options (name 'r');

create text search dictionary plain_words (template = simple, stopwords = english);
create text search configuration notes (copy = english);
alter text search configuration notes alter mapping for asciiword with plain_words;
create table texts (body text, words tsvector generated always as (to_tsvector('notes', body)) stored);
insert into texts values ('The running dogs');
--> 1 row

create function near(float8, float8) returns boolean language sql immutable return abs($1 - $2) < 1;
create operator ~~~ (leftarg = float8, rightarg = float8, function = near, commutator = ~~~);
create function mood_number(mood) returns int language sql immutable return array_position('{sad,fine,glad}'::mood[], $1);
create cast (mood as int) with function mood_number(mood) as assignment;
create aggregate total(int) (sfunc = int4pl, stype = int, initcond = 0,
  msfunc = int4pl, minvfunc = int4mi, mstype = int, minitcond = 0);
create view near_starts as select id from bookings where lower(during) ~~~ 2;
create function last_digit(int, bigint) returns bigint language sql immutable return $1 % 10;
create operator class digit_ops for type int using hash as operator 1 =, function 2 last_digit(int, bigint);
create table spread (n int) partition by hash (n digit_ops);
create table spread_0 partition of spread for values with (modulus 2, remainder 0);
create table spread_1 partition of spread for values with (modulus 2, remainder 1);
insert into spread values (1), (2);
--> 2 rows
create statistics stock_pairs (ndistinct) on item, (amount + 1) from stock;

create table commands (tag text, object text);
create function note_command() returns event_trigger language plpgsql as $$
begin
  insert into lasting_objects.commands select command_tag, object_identity from pg_event_trigger_ddl_commands();
end $$;
create function keep_stock() returns event_trigger language plpgsql as $$
begin
  if exists (select from pg_event_trigger_dropped_objects() where object_name = 'stock_pairs' or object_identity like '%.stock.%') then
    raise 'the stock stays';
  end if;
end $$;
create event trigger noted on ddl_command_end when tag in ('CREATE SEQUENCE', 'CREATE DOMAIN') execute function note_command();
create event trigger guarding on sql_drop when tag in ('ALTER TABLE') execute function keep_stock();
create event trigger sleeping on ddl_command_end execute function note_command();
alter event trigger sleeping disable;

select 'at work' as part;
--> (part text)
--> at work

select name from people order by name, login;
--> (name text)
--> Mudd
--> Mueller
--> Müller
--> Muffler
select code from people order by code;
--> (code text)
--> A
--> B
--> a
--> b
select * from people_in_order order by place;
--> (name text, place int8)
--> Mudd | 1
--> Mueller | 2
--> Müller | 3
--> Muffler | 4
select name from people where login = 'ANN';
--> (name text)
--> Müller
insert into people values ('Other', 'BOB', 'x');
--> ERROR | 23505 | duplicate key value violates unique constraint "people_login_key"
--> detail: Key (login)=(BOB) already exists.
--> schema: lasting_objects
--> table: people
--> constraint: people_login_key
insert into people values ('', 'new', 'x');
--> ERROR | 23514 | value for domain surname violates check constraint "surname_check"
--> schema: lasting_objects
--> type: surname
--> constraint: surname_check
select collname, collprovider, collisdeterministic, colliculocale, obj_description(oid, 'pg_collation')
from pg_collation where collnamespace = current_schema()::regnamespace order by 1;
--> (collname name, collprovider char, collisdeterministic bool, colliculocale text, obj_description text)
--> bytes | c | t | NULL | NULL
--> caseless | i | f | und-u-ks-level2 | NULL
--> german | i | t | de-u-co-phonebk | as in a phone book
select pg_get_indexdef('people_by_name'::regclass);
--> (pg_get_indexdef text)
--> CREATE INDEX people_by_name ON lasting_objects.people USING btree (name COLLATE "C" DESC)
drop collation caseless;
--> ERROR | 2BP01 | cannot drop collation caseless because other objects depend on it
--> detail: column login of table people depends on collation caseless
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

select *, during @> 2::float8 as holds, felt @> 'fine'::mood as is_fine, (detail).who from bookings order by during;
--> (id int4, during span, free spans, felt moods, detail reading, holds bool, is_fine bool, who text)
--> 1 | [1,2.5) | {[0,1),[3,4)} | [sad,glad) | ("[1,2)",{fine},Äb) | t | t | Äb
--> 2 | [2.5,) | {} | empty | NULL | f | f | NULL
select range_agg(during) - '{[2,3)}'::spans from bookings;
--> (?column? spans)
--> {[1,2),[3,)}
insert into bookings (id, during) values (3, span(2, 2.1));
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "bookings_during_excl"
--> detail: Key (during)=([2,2.1)) conflicts with existing key (during)=([1,2.5)).
--> schema: lasting_objects
--> table: bookings
--> constraint: bookings_during_excl
select enum_range(null::mood);
--> (enum_range _mood)
--> {sad,fine,glad}
select reloftype::regtype, t from pg_class, typed_readings t where oid = 'typed_readings'::regclass;
--> (reloftype regtype, t typed_readings)
--> reading | ("(0,1]","{sad,glad}",Zed)
alter table typed_readings add column more int;
--> ERROR | 42809 | cannot add column to typed table
drop type moods;
--> ERROR | 2BP01 | cannot drop type moods because other objects depend on it
--> detail: column felt of table bookings depends on type moods
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

update stock set amount = amount + 2 where item = 'nail';
--> 1 row
delete from stock;
--> 1 row
insert into stock values ('bolt', 1);
--> 1 row
insert into totals values ('nail', 10) returning *;
--> (item text, change int8)
--> nail | 10
select * from stock order by item;
--> (item text, amount int4)
--> bolt | 1
--> nail | 7
select * from totals;
--> (item text, change int8)
--> nail | 12
select rulename, ev_enabled, obj_description(oid, 'pg_rewrite'), pg_get_ruledef(oid) from pg_rewrite
where rulename in ('logged', 'kept', 'resting', 'added') order by 1;
--> (rulename name, ev_enabled char, obj_description text, pg_get_ruledef text)
--> added | O | NULL | CREATE RULE added AS¶    ON INSERT TO lasting_objects.totals DO INSTEAD  INSERT INTO movements (item, delta)¶  VALUES (new.item, new.change)¶  RETURNING movements.item,¶    (movements.delta)::bigint AS total;
--> kept | O | NULL | CREATE RULE kept AS¶    ON DELETE TO lasting_objects.stock¶   WHERE (old.amount > 0) DO INSTEAD NOTHING;
--> logged | O | keeps the log | CREATE RULE logged AS¶    ON UPDATE TO lasting_objects.stock¶   WHERE (new.amount <> old.amount) DO  INSERT INTO movements (item, delta)¶  VALUES (new.item, (new.amount - old.amount));
--> resting | D | NULL | CREATE RULE resting AS¶    ON INSERT TO lasting_objects.stock DO INSTEAD NOTHING;
alter table stock alter item type varchar(9);
--> ERROR | 0A000 | cannot alter type of a column used by a view or rule
--> detail: rule logged on table stock depends on column "item"

select * from pg_publication_tables order by 1, 3;
--> (pubname name, schemaname name, tablename name, attnames _name, rowfilter text)
--> one_schema | published | everything | {id} | NULL
--> some_rows | lasting_objects | sent | {id,amount} | (id > 10)
--> some_rows | lasting_objects | unkeyed | {id} | NULL
select pubname, pubinsert, pubupdate, pubdelete, pubviaroot, obj_description(oid, 'pg_publication') from pg_publication order by 1;
--> (pubname name, pubinsert bool, pubupdate bool, pubdelete bool, pubviaroot bool, obj_description text)
--> one_schema | t | t | t | t | NULL
--> some_rows | t | t | f | f | without secrets
update unkeyed set id = 1;
--> ERROR | 55000 | cannot update table "unkeyed" because it does not have a replica identity and publishes updates
--> hint: To enable updating the table, set REPLICA IDENTITY using ALTER TABLE.
delete from unkeyed;
alter table sent drop column amount;
--> ERROR | 2BP01 | cannot drop column amount of table sent because other objects depend on it
--> detail: publication of table sent in publication some_rows depends on column amount of table sent
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

select srvname, srvtype, srvversion, srvoptions, fdwoptions from pg_foreign_server join pg_foreign_data_wrapper w on w.oid = srvfdw;
--> (srvname name, srvtype text, srvversion text, srvoptions _text, fdwoptions _text)
--> far | test | 1 | {host=far} | {speed=none}
select usename, umoptions from pg_user_mappings;
--> (usename name, umoptions _text)
--> public | {login=guest}
select ftoptions, attfdwoptions from pg_foreign_table join pg_attribute on attrelid = ftrelid and attnum = 1;
--> (ftoptions _text, attfdwoptions _text)
--> {name=r} | {source=key}
select * from remote;
--> ERROR | 55000 | foreign-data wrapper "nowhere" has no handler

insert into texts values ('A barking cat');
--> 1 row
select words from texts order by body;
--> (words tsvector)
--> 'barking':2 'cat':3
--> 'dogs':3 'running':2
drop text search dictionary plain_words;
--> ERROR | 2BP01 | cannot drop text search dictionary plain_words because other objects depend on it
--> detail: text search configuration notes depends on text search dictionary plain_words¶column words of table texts depends on text search configuration notes
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

select * from near_starts;
--> (id int4)
--> 2
select oprcom = oid from pg_operator where oprname = '~~~';
--> (?column? bool)
--> t
select 'fine'::mood::int;
--> (int4 int4)
--> 2
select total(n) over (order by n rows 1 preceding) from generate_series(1, 3) n;
--> (total int4)
--> 1
--> 3
--> 5
insert into spread values (11), (12);
--> 2 rows
select tableoid::regclass, n from spread order by n;
--> (tableoid regclass, n int4)
--> spread_0 | 1
--> spread_1 | 2
--> spread_0 | 11
--> spread_1 | 12
select pg_get_statisticsobjdef(oid) from pg_statistic_ext;
--> (pg_get_statisticsobjdef text)
--> CREATE STATISTICS lasting_objects.stock_pairs (ndistinct) ON item, (amount + 1) FROM stock
drop function near;
--> ERROR | 2BP01 | cannot drop function near(double precision,double precision) because other objects depend on it
--> detail: operator ~~~(double precision,double precision) depends on function near(double precision,double precision)¶view near_starts depends on operator ~~~(double precision,double precision)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

create sequence counted;
create table unnoted ();
select * from commands;
--> (tag text, object text)
--> CREATE SEQUENCE | lasting_objects.counted
alter table stock add column extra int;
alter table stock drop column extra;
--> ERROR | P0001 | the stock stays
--> context: PL/pgSQL function keep_stock() line 4 at RAISE
select evtname, evtevent, evtenabled, evttags from pg_event_trigger order by 1;
--> (evtname name, evtevent name, evtenabled char, evttags _text)
--> guarding | sql_drop | O | {"ALTER TABLE"}
--> noted | ddl_command_end | O | {"CREATE SEQUENCE","CREATE DOMAIN"}
--> sleeping | ddl_command_end | D | NULL
