-- citext: texts that are equal, unique and found whatever their case
CREATE EXTENSION IF NOT EXISTS citext SCHEMA public;
CREATE TABLE listed (mail citext UNIQUE);
INSERT INTO listed SELECT 'M' || g FROM generate_series(1, 3000) g;
--> 3000 rows
SELECT mail FROM listed WHERE mail IN ('m7', 'M2999', NULL) ORDER BY 1;
--> (mail citext)
--> M2999
--> M7
SELECT mail FROM listed WHERE mail = ANY ('{m8,NULL}');
--> (mail citext)
--> M8
DROP TABLE listed;
-- A char(n) loses only its blanks.
SELECT length(E'a\n'::char(4)::citext), length(U&'a\3000'::char(4)::citext), length('a'::char(4)::citext);
--> (length int4, length int4, length int4)
--> 2 | 2 | 1
CREATE TABLE people (id int PRIMARY KEY, email citext UNIQUE NOT NULL, name citext);
INSERT INTO people VALUES (1, 'Bob@X.com', 'Bob'), (2, 'al@x.com', 'al'), (3, 'Éva@x.com', 'Eva');
--> 3 rows
INSERT INTO people VALUES (4, 'bob@x.COM', NULL);
--> ERROR | 23505 | duplicate key value violates unique constraint "people_email_key"
--> detail: Key (email)=(bob@x.COM) already exists.
--> schema: citext
--> table: people
--> constraint: people_email_key
INSERT INTO people VALUES (4, 'ÉVA@X.com', NULL);
--> ERROR | 23505 | duplicate key value violates unique constraint "people_email_key"
--> detail: Key (email)=(ÉVA@X.com) already exists.
--> schema: citext
--> table: people
--> constraint: people_email_key
SELECT id FROM people WHERE email = 'BOB@x.com';
--> (id int4)
--> 1
SELECT id FROM people WHERE email = 'BOB@x.com'::text;
--> (id int4)
SELECT id FROM people WHERE email IN ('AL@x.com', 'éva@x.com') ORDER BY id;
--> (id int4)
--> 2
--> 3
SELECT id FROM people WHERE email LIKE 'BOB%' OR email ~ '^ÉVA' ORDER BY id;
--> (id int4)
--> 1
--> 3
SELECT email FROM people ORDER BY email;
--> (email citext)
--> al@x.com
--> Bob@X.com
--> Éva@x.com
SELECT min(name), max(name), count(DISTINCT lower(name)) FROM people;
--> (min citext, max citext, count int8)
--> al | Eva | 3
INSERT INTO people VALUES (5, 'BOB@x.com', 'Bobby') ON CONFLICT (email) DO UPDATE SET name = excluded.name RETURNING *;
--> (id int4, email citext, name citext)
--> 1 | Bob@X.com | Bobby
UPDATE people SET email = 'AL@X.COM' WHERE id = 1;
--> ERROR | 23505 | duplicate key value violates unique constraint "people_email_key"
--> detail: Key (email)=(AL@X.COM) already exists.
--> schema: citext
--> table: people
--> constraint: people_email_key
SELECT 'A'::citext = 'a'::citext, 'A'::citext = 'a', 'A'::citext = 'a'::text, 'a'::citext < 'B', pg_typeof('a'::citext || 'b');
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, pg_typeof regtype)
--> t | t | f | t | text
SELECT DISTINCT e FROM (VALUES ('b'::citext), ('B'), ('b')) AS v(e) WHERE e = 'B' AND lower(e) = 'b' LIMIT 0;
--> (e citext)
SELECT count(*) FROM (SELECT DISTINCT e FROM (VALUES ('a'::citext), ('A'), ('b')) AS v(e)) AS d;
--> (count int8)
--> 2
SELECT count(*) FROM people a JOIN (VALUES ('BOB@X.COM'::citext)) AS v(e) ON v.e = a.email;
--> (count int8)
--> 1
SELECT ARRAY['a', 'B']::citext[] @> ARRAY['A']::citext[], 'A' = ANY ('{a,b}'::citext[]);
--> (?column? bool, ?column? bool)
--> t | t
SELECT replace('AbcAbc'::citext, 'a', 'x'), split_part('axbXc'::citext, 'x', 2), strpos('ABC'::citext, 'b'), translate('abc'::citext, 'B', 'z');
--> (replace text, split_part text, strpos int4, translate text)
--> xbcxbc | b | 2 | azc
SELECT regexp_replace('ABC'::citext, 'b', 'x'), regexp_match('ABC'::citext, '(b)'), regexp_replace('aAa'::citext, 'a', 'x', 'gc');
--> (regexp_replace text, regexp_match _text, regexp_replace text)
--> AxC | {B} | xAx
-- Keys of it can be referenced; texts become it when no two are equal
CREATE TABLE org (slug citext PRIMARY KEY);
CREATE TABLE member (id int, org citext REFERENCES org ON DELETE CASCADE);
INSERT INTO org VALUES ('Acme');
--> 1 row
INSERT INTO member VALUES (1, 'acme');
--> 1 row
INSERT INTO member VALUES (2, 'other');
--> ERROR | 23503 | insert or update on table "member" violates foreign key constraint "member_org_fkey"
--> detail: Key (org)=(other) is not present in table "org".
--> schema: citext
--> table: member
--> constraint: member_org_fkey
DELETE FROM org WHERE slug = 'aCmE';
--> 1 row
SELECT * FROM member;
--> (id int4, org citext)
CREATE TABLE code (c text UNIQUE);
INSERT INTO code VALUES ('A'), ('b');
--> 2 rows
ALTER TABLE code ALTER c TYPE citext;
INSERT INTO code VALUES ('a');
--> ERROR | 23505 | duplicate key value violates unique constraint "code_c_key"
--> detail: Key (c)=(a) already exists.
--> schema: citext
--> table: code
--> constraint: code_c_key
ALTER TABLE code ALTER c TYPE text;
INSERT INTO code VALUES ('a');
--> 1 row
CREATE TABLE late (e citext);
INSERT INTO late VALUES ('x'), ('X');
--> 2 rows
ALTER TABLE late ADD UNIQUE (e);
--> ERROR | 23505 | could not create unique index "late_e_key"
--> detail: Key (e)=(x) is duplicated.
--> schema: citext
--> table: late
--> constraint: late_e_key
SELECT column_name, data_type, udt_schema, udt_name FROM information_schema.columns WHERE table_name = 'people' ORDER BY 1;
--> (column_name name, data_type varchar, udt_schema name, udt_name name)
--> email | USER-DEFINED | public | citext
--> id | integer | pg_catalog | int4
--> name | USER-DEFINED | public | citext
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'people'::regclass ORDER BY 1;
--> (conname name, pg_get_constraintdef text)
--> people_email_key | UNIQUE (email)
--> people_pkey | PRIMARY KEY (id)
SET search_path = '';
SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'public.people'::regclass AND attnum > 0 ORDER BY attnum;
--> ERROR | 42P01 | relation "public.people" does not exist
--> position: 76
SELECT citext_larger('a', 'B'), citext_smaller('a', 'B'), citext_hash('a') = citext_hash('A');
--> ERROR | 42883 | function citext_larger(unknown, unknown) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
SELECT public.replace('aBcb'::public.citext, 'b'::public.citext, '[\&\1\\&\0$1]'::public.citext);
--> (replace text)
--> a[B\&\0$1]c[b\&\0$1]
