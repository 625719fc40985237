-- Domains: what they ask is asked of casts and of every write.

CREATE DOMAIN posint AS int CHECK (value > 0);
CREATE DOMAIN posint AS int;
--> ERROR | 42710 | type "posint" already exists
CREATE DOMAIN short AS varchar(3) NOT NULL DEFAULT 'abc';
CREATE DOMAIN email AS text CONSTRAINT has_at CHECK (value LIKE '%@%') CONSTRAINT is_long CHECK (length(value) > 3);
CREATE DOMAIN small AS posint CHECK (value < 10);
CREATE DOMAIN bad AS int UNIQUE;
--> ERROR | 42601 | unique constraints not possible for domains
CREATE DOMAIN bad AS int CHECK (nope > 0);
--> ERROR | 42703 | column "nope" does not exist
CREATE DOMAIN bad AS nope;
--> ERROR | 42704 | type "nope" does not exist
SELECT 5::posint, 5::posint + 1, '7'::posint;
--> (posint int4, ?column? int4, posint int4)
--> 5 | 6 | 7
SELECT 0::posint;
--> ERROR | 23514 | value for domain posint violates check constraint "posint_check"
--> schema: domains
--> type: posint
--> constraint: posint_check
SELECT '-1'::posint;
--> ERROR | 23514 | value for domain posint violates check constraint "posint_check"
--> schema: domains
--> type: posint
--> constraint: posint_check
SELECT null::posint, null::short;
--> ERROR | 23502 | domain short does not allow null values
--> schema: domains
--> type: short
SELECT 'abcd'::short;
--> (short varchar)
--> abc
SELECT 'a@b.c'::email;
--> (email text)
--> a@b.c
SELECT 'a@b'::email;
--> ERROR | 23514 | value for domain email violates check constraint "is_long"
--> schema: domains
--> type: email
--> constraint: is_long
SELECT 'abcde'::email;
--> ERROR | 23514 | value for domain email violates check constraint "has_at"
--> schema: domains
--> type: email
--> constraint: has_at
SELECT 5::small;
--> (small int4)
--> 5
SELECT 11::small;
--> ERROR | 23514 | value for domain small violates check constraint "small_check"
--> schema: domains
--> type: small
--> constraint: small_check
SELECT 0::small;
--> ERROR | 23514 | value for domain small violates check constraint "posint_check"
--> schema: domains
--> type: small
--> constraint: posint_check
SELECT 'x'::posint;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
--> position: 8
CREATE TABLE t (id posint PRIMARY KEY, s short, e email, n small DEFAULT 3);
INSERT INTO t (id) VALUES (1) RETURNING *;
--> (id int4, s varchar, e text, n int4)
--> 1 | abc | NULL | 3
INSERT INTO t VALUES (2, 'xy', 'me@home', 4);
--> 1 row
INSERT INTO t VALUES (0, 'xy', 'me@home', 4);
--> ERROR | 23514 | value for domain posint violates check constraint "posint_check"
--> schema: domains
--> type: posint
--> constraint: posint_check
INSERT INTO t VALUES (3, null, 'me@home', 4);
--> ERROR | 23502 | domain short does not allow null values
--> schema: domains
--> type: short
INSERT INTO t VALUES (3, 'abcd', 'me@home', 4);
--> ERROR | 22001 | value too long for type character varying(3)
INSERT INTO t VALUES (3, 'abc', 'home', 4);
--> ERROR | 23514 | value for domain email violates check constraint "has_at"
--> schema: domains
--> type: email
--> constraint: has_at
INSERT INTO t VALUES (3, 'abc', 'me@home', 40);
--> ERROR | 23514 | value for domain small violates check constraint "small_check"
--> schema: domains
--> type: small
--> constraint: small_check
INSERT INTO t VALUES (3, 'abc', null, null);
--> 1 row
UPDATE t SET n = n + 1 WHERE id = 2 RETURNING n;
--> (n int4)
--> 5
UPDATE t SET n = 10 WHERE id = 2;
--> ERROR | 23514 | value for domain small violates check constraint "small_check"
--> schema: domains
--> type: small
--> constraint: small_check
UPDATE t SET s = null;
--> ERROR | 23502 | domain short does not allow null values
--> schema: domains
--> type: short
SELECT * FROM t ORDER BY id;
--> (id int4, s varchar, e text, n int4)
--> 1 | abc | NULL | 3
--> 2 | xy | me@home | 5
--> 3 | abc | NULL | NULL
SELECT id + 1, s || 'x', upper(e), sum(n) FROM t GROUP BY id, s, e ORDER BY id;
--> (?column? int4, ?column? text, upper text, sum int8)
--> 2 | abcx | NULL | 3
--> 3 | xyx | ME@HOME | 5
--> 4 | abcx | NULL | NULL
SELECT * FROM t WHERE id = 2 AND e = 'me@home';
--> (id int4, s varchar, e text, n int4)
--> 2 | xy | me@home | 5
SELECT max(id), min(s) FROM t;
--> (max int4, min text)
--> 3 | abc
SELECT column_name, data_type, character_maximum_length, domain_name, udt_name, column_default, is_nullable FROM information_schema.columns WHERE table_name = 't' AND table_schema = 'domains' AND column_name <> 'n' ORDER BY ordinal_position;
--> (column_name name, data_type varchar, character_maximum_length int4, domain_name name, udt_name name, column_default varchar, is_nullable varchar)
--> id | integer | NULL | posint | int4 | NULL | NO
--> s | character varying | 3 | short | varchar | NULL | NO
--> e | text | NULL | email | text | NULL | YES
SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0 ORDER BY attnum;
--> (attname name, format_type text)
--> id | posint
--> s | short
--> e | email
--> n | small
SELECT typname, typtype, typcategory, typlen, typnotnull, typtypmod, format_type(typbasetype, typtypmod), typdefault FROM pg_type WHERE typname IN ('posint', 'short', 'email', 'small') ORDER BY 1;
--> (typname name, typtype char, typcategory char, typlen int2, typnotnull bool, typtypmod int4, format_type text, typdefault text)
--> email | d | S | -1 | f | -1 | text | NULL
--> posint | d | N | 4 | f | -1 | integer | NULL
--> short | d | S | -1 | t | 7 | character varying(3) | 'abc'::character varying
--> small | d | N | 4 | f | -1 | posint | NULL
SELECT conname, contype, pg_get_constraintdef(oid), pg_get_constraintdef(oid, true) FROM pg_constraint WHERE contypid <> 0 AND contypid IN ('posint'::regtype, 'email'::regtype) ORDER BY 1;
--> (conname name, contype char, pg_get_constraintdef text, pg_get_constraintdef text)
--> has_at | c | CHECK ((VALUE ~~ '%@%'::text)) | CHECK (VALUE ~~ '%@%'::text)
--> is_long | c | CHECK ((length(VALUE) > 3)) | CHECK (length(VALUE) > 3)
--> posint_check | c | CHECK ((VALUE > 0)) | CHECK (VALUE > 0)
ALTER DOMAIN posint ADD CHECK (value < 4);
--> ERROR | 23514 | column "n" of table "t" contains values that violate the new constraint
--> schema: domains
--> table: t
--> column: n
ALTER DOMAIN posint ADD CONSTRAINT below CHECK (value < 100);
ALTER DOMAIN posint ADD CONSTRAINT below CHECK (value < 100);
--> ERROR | 42710 | constraint "below" for domain "posint" already exists
INSERT INTO t (id) VALUES (100);
--> ERROR | 23514 | value for domain posint violates check constraint "below"
--> schema: domains
--> type: posint
--> constraint: below
ALTER DOMAIN posint DROP CONSTRAINT below;
ALTER DOMAIN posint DROP CONSTRAINT below;
--> ERROR | 42704 | constraint "below" of domain "posint" does not exist
ALTER DOMAIN posint DROP CONSTRAINT IF EXISTS below;
--> NOTICE | 00000 | constraint "below" of domain "posint" does not exist, skipping
INSERT INTO t (id) VALUES (100);
--> 1 row
ALTER DOMAIN email SET NOT NULL;
--> ERROR | 23502 | column "e" of table "t" contains null values
--> schema: domains
--> table: t
--> column: e
ALTER DOMAIN short DROP NOT NULL;
INSERT INTO t VALUES (101, null, null, null);
--> 1 row
ALTER DOMAIN short SET DEFAULT 'new';
INSERT INTO t (id) VALUES (102) RETURNING s;
--> (s varchar)
--> new
ALTER DOMAIN short DROP DEFAULT;
INSERT INTO t (id) VALUES (103) RETURNING s;
--> (s varchar)
--> NULL
ALTER DOMAIN email RENAME CONSTRAINT is_long TO is_longer;
ALTER DOMAIN email RENAME CONSTRAINT nope TO is_longer;
--> ERROR | 42704 | constraint "nope" for domain email does not exist
ALTER DOMAIN email ADD CONSTRAINT later CHECK (value <> 'me@home') NOT VALID;
ALTER DOMAIN email VALIDATE CONSTRAINT later;
--> ERROR | 23514 | column "e" of table "t" contains values that violate the new constraint
--> schema: domains
--> table: t
--> column: e
ALTER DOMAIN email VALIDATE CONSTRAINT nope;
--> ERROR | 42704 | constraint "nope" of domain "email" does not exist
ALTER DOMAIN email RENAME TO mail;
SELECT 'x'::mail;
--> ERROR | 23514 | value for domain mail violates check constraint "has_at"
--> schema: domains
--> type: mail
--> constraint: has_at
DROP DOMAIN small;
--> ERROR | 2BP01 | cannot drop type small because other objects depend on it
--> detail: column n of table t depends on type small
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP DOMAIN small CASCADE;
--> NOTICE | 00000 | drop cascades to column n of table t
SELECT * FROM t ORDER BY id;
--> (id int4, s varchar, e text)
--> 1 | abc | NULL
--> 2 | xy | me@home
--> 3 | abc | NULL
--> 100 | abc | NULL
--> 101 | NULL | NULL
--> 102 | new | NULL
--> 103 | NULL | NULL
DROP TABLE t;
DROP DOMAIN posint, mail, short;

-- USING keeps a domain that both sides have.
create domain above_zero as int check (value > 0);
create table counted (n above_zero);
insert into counted values (1);
--> 1 row
select pg_typeof(n)::text from counted join counted other using (n);
--> (pg_typeof text)
--> above_zero
select pg_typeof(n)::text from counted full join counted other using (n);
--> (pg_typeof text)
--> above_zero
select pg_typeof(n)::text from counted join (select 1 as n) other using (n);
--> (pg_typeof text)
--> integer

-- Rows meet the domains of a view's columns before its INSTEAD OF triggers.
create view counts as select n from counted;
create function taken() returns trigger language plpgsql as $$ begin return new; end $$;
create trigger taken instead of insert or update on counts for each row execute function taken();
insert into counts values (0);
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains
--> type: above_zero
--> constraint: above_zero_check
update counts set n = n - 1;
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains
--> type: above_zero
--> constraint: above_zero_check
update counts set n = n + 1 returning n;
--> (n int4)
--> 2

-- So do the values of NEW that a rule reads, unless an UPDATE leaves them alone.
create domain needed as text not null;
create domain small as int;
create table plain (a int, b text, c int);
insert into plain values (1, 'one', 500);
--> 1 row
create view ruled as select a::above_zero, b::needed, c::small from plain;
create table shown (a above_zero, b needed, c small);
insert into shown values (1, 'one', 500);
--> 1 row
alter domain small add check (value < 10) not valid;
create rule put as on insert to shown do instead insert into plain (a) values (new.a);
create rule changed as on update to shown do instead update plain set a = new.a, c = new.c;
create rule put as on insert to ruled do instead insert into plain select new.*;
insert into shown (a) values (0);
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains
--> type: above_zero
--> constraint: above_zero_check
insert into shown (a) values (2), (0);
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains
--> type: above_zero
--> constraint: above_zero_check
insert into shown (a) values (2);
--> 1 row
update shown set a = a - 1;
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains
--> type: above_zero
--> constraint: above_zero_check
update shown set c = c + 1;
--> ERROR | 23514 | value for domain small violates check constraint "small_check"
--> schema: domains
--> type: small
--> constraint: small_check
update shown set a = a + 2;
--> 2 rows
insert into ruled (a) values (4);
--> ERROR | 23502 | domain needed does not allow null values
--> schema: domains
--> type: needed
insert into ruled values (4, 'four', 4);
--> 1 row
select * from plain order by b;
--> (a int4, b text, c int4)
--> 4 | four | 4
--> 3 | one | 500
--> 3 | NULL | 500
