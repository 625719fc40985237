-- A rule computes only those values of NEW that it reads, so serial columns skip no numbers.
CREATE TABLE journal (what text);
CREATE TABLE item (id serial, size int, twice int GENERATED ALWAYS AS (size * 2) STORED);
CREATE RULE noted AS ON INSERT TO item DO ALSO INSERT INTO journal VALUES (new.size);
INSERT INTO item (size) VALUES (1);
--> 1 row
INSERT INTO item (size) VALUES (2), ((SELECT 3));
--> 2 rows
INSERT INTO item (size) SELECT g FROM generate_series(4, 5) g;
--> 2 rows
INSERT INTO item VALUES (DEFAULT, 6), (DEFAULT, 7);
--> 2 rows
INSERT INTO item DEFAULT VALUES;
--> 1 row
INSERT INTO item VALUES (nextval('item_id_seq'), (SELECT 9));
--> 1 row
SELECT * FROM item ORDER BY id;
--> (id serial, size int4, twice int4)
--> 1 | 1 | 2
--> 2 | 2 | 4
--> 3 | 3 | 6
--> 4 | 4 | 8
--> 5 | 5 | 10
--> 6 | 6 | 12
--> 7 | 7 | 14
--> 10 | NULL | NULL
--> 11 | 9 | 18
SELECT * FROM journal ORDER BY what;
--> (what text)
--> 1
--> 2
--> 3
--> 4
--> 5
--> 6
--> 7
--> 9
--> NULL
DROP RULE noted ON item;

-- Rows that a conditional rule takes draw no number.
TRUNCATE item, journal RESTART IDENTITY;
CREATE RULE large AS ON INSERT TO item WHERE size > 5 DO INSTEAD INSERT INTO journal VALUES (new.size);
INSERT INTO item (size) VALUES (7);
INSERT INTO item (size) VALUES (8), (1), (9), (2);
--> 2 rows
INSERT INTO item VALUES (nextval('item_id_seq'), 3);
--> 1 row
CREATE RULE changed AS ON UPDATE TO item DO ALSO INSERT INTO journal VALUES (old.size || ' to ' || new.size);
UPDATE item SET id = DEFAULT, size = 4 WHERE size = 3;
--> 1 row
SELECT * FROM item ORDER BY id;
--> (id serial, size int4, twice int4)
--> 1 | 1 | 2
--> 2 | 2 | 4
--> 4 | 4 | 8
SELECT * FROM journal ORDER BY what;
--> (what text)
--> 3 to 4
--> 7
--> 8
--> 9

-- What a rule reads is computed: by name, in a subquery, in its condition, or as the whole row.
CREATE TABLE pair (a serial, b bigserial, c int);
TRUNCATE journal;
CREATE RULE r AS ON INSERT TO pair DO INSTEAD INSERT INTO journal VALUES ((SELECT 'a' || new.a));
INSERT INTO pair (c) VALUES (1);
--> 1 row
CREATE OR REPLACE RULE r AS ON INSERT TO pair DO INSTEAD INSERT INTO journal VALUES (new::text);
INSERT INTO pair (c) VALUES (2), (3);
--> 2 rows
CREATE OR REPLACE RULE r AS ON INSERT TO pair DO INSTEAD INSERT INTO journal SELECT ROW(new.*)::text;
INSERT INTO pair (c) VALUES (4);
--> 1 row
CREATE OR REPLACE RULE r AS ON INSERT TO pair WHERE b > 0 DO ALSO INSERT INTO journal VALUES ('b');
INSERT INTO pair (c) VALUES (5);
--> 1 row
SELECT * FROM journal ORDER BY what COLLATE "C";
--> (what text)
--> (2,1,2)
--> (3,2,3)
--> (4,3,4)
--> a1
--> b
CREATE OR REPLACE RULE r AS ON INSERT TO pair WHERE new.c < 0 DO INSTEAD NOTHING;
INSERT INTO pair VALUES (nextval('pair_a_seq'), currval('pair_a_seq'), 6);
--> 1 row
SELECT * FROM pair ORDER BY c;
--> (a serial, b bigserial, c int4)
--> 5 | 4 | 5
--> 6 | 6 | 6

-- A view's column can own a sequence.
create view owning as select 1 as a;
create sequence of_view owned by owning.a;
select pg_get_serial_sequence('owning', 'a');
--> (pg_get_serial_sequence text)
--> rules_and_sequences.of_view
alter view owning owner to pg_monitor;
select relowner::regrole from pg_class where oid = 'of_view'::regclass;
--> (relowner regrole)
--> pg_monitor
alter sequence of_view owner to pg_read_all_data;
--> ERROR | 0A000 | cannot change owner of sequence "of_view"
--> detail: Sequence "of_view" is linked to table "owning".
drop view owning;
select to_regclass('of_view');
--> (to_regclass regclass)
--> NULL

-- A new table's defaults and checks may name the sequences that are made with it.
create table twice(id serial, other int default nextval('twice_id_seq'));
insert into twice default values returning *;
--> (id serial, other serial)
--> 1 | 2
create table before_it(n int default nextval('before_it_id_seq'), id int generated always as identity primary key,
  check ('before_it_id_seq'::regclass <> 'before_it'::regclass));
insert into before_it default values returning *;
--> (n serial, id serial)
--> 1 | 2
select pg_get_expr(adbin, adrelid) from pg_attrdef where adrelid = 'twice'::regclass order by adnum;
--> (pg_get_expr text)
--> nextval('twice_id_seq'::regclass)
--> nextval('twice_id_seq'::regclass)
create table not_made(id serial, other int default nextval('no_such_seq'));
--> ERROR | 42P01 | relation "no_such_seq" does not exist
--> position: 60
drop table twice, before_it;
select count(*) from pg_class where relname ~ '^(twice|before_it|not_made)';
--> (count int8)
--> 0

-- A rule may leave out the last literals of a statement.
CREATE TABLE swallowed (k int PRIMARY KEY, a int);
CREATE VIEW over_swallowed AS SELECT * FROM swallowed;
CREATE RULE ignored AS ON INSERT TO swallowed DO INSTEAD NOTHING;
INSERT INTO swallowed (k) VALUES (2) ON CONFLICT (k) DO UPDATE SET a = 2;
INSERT INTO over_swallowed (k) VALUES (2) ON CONFLICT (k) DO UPDATE SET a = 2;

-- The limits of a sequence's type follow the type, whichever way the sequence runs.
CREATE SEQUENCE whole_up AS smallint MINVALUE -32768;
CREATE SEQUENCE whole_down AS smallint INCREMENT -1 MAXVALUE 32767;
CREATE SEQUENCE whole_reset AS smallint MINVALUE -32768 START 1;
ALTER SEQUENCE whole_up AS int;
ALTER SEQUENCE whole_down AS int;
ALTER SEQUENCE whole_reset AS int NO MINVALUE;
SELECT sequencename, min_value, max_value FROM pg_sequences WHERE sequencename LIKE 'whole\_%' ORDER BY 1;
--> (sequencename name, min_value int8, max_value int8)
--> whole_down | -2147483648 | 2147483647
--> whole_reset | -2147483648 | 2147483647
--> whole_up | -2147483648 | 2147483647

-- A rule's action gets no row that a policy for SELECT hides.
CREATE ROLE ruled_writer;
CREATE TABLE half_hidden AS SELECT k, 0 AS a FROM generate_series(1, 4) k;
--> 4 rows
CREATE TABLE told (what text, k int);
CREATE VIEW over_half_hidden WITH (security_invoker) AS SELECT * FROM half_hidden;
ALTER TABLE half_hidden ENABLE ROW LEVEL SECURITY;
CREATE POLICY seen ON half_hidden FOR SELECT USING (k < 3);
CREATE POLICY changed ON half_hidden FOR UPDATE USING (k > 1);
CREATE POLICY removed ON half_hidden FOR DELETE USING (true);
CREATE RULE updated AS ON UPDATE TO half_hidden DO ALSO INSERT INTO told VALUES ('update ' || new.a, old.k);
CREATE RULE deleted AS ON DELETE TO half_hidden DO ALSO INSERT INTO told VALUES ('delete', old.k);
DO $$ BEGIN EXECUTE format('GRANT USAGE ON SCHEMA %I TO ruled_writer', current_schema); END $$;
GRANT ALL ON half_hidden, over_half_hidden TO ruled_writer;
SET ROLE ruled_writer;
UPDATE half_hidden SET a = 1 WHERE k > 0;
--> 1 row
UPDATE half_hidden SET a = 2;
--> 3 rows
UPDATE over_half_hidden SET a = 3;
--> 3 rows
DELETE FROM half_hidden;
--> 4 rows
RESET ROLE;
SELECT * FROM told ORDER BY 1, 2;
--> (what text, k int4)
--> delete | 1
--> delete | 2
--> update 1 | 2
--> update 2 | 2
--> update 3 | 2
DROP OWNED BY ruled_writer;
DROP ROLE ruled_writer;
