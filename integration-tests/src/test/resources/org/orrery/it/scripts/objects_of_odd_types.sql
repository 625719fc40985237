-- A composite value with NULL fields is not NULL for constraints and partitions.
CREATE TYPE pair AS (x int, y int);
CREATE DOMAIN some_pair AS pair;
CREATE TABLE pairs (k pair, d some_pair DEFAULT '(,)');
INSERT INTO pairs VALUES ('(1,)'), ('(,)'), ('(1,)');
--> 3 rows
ALTER TABLE pairs ALTER k SET NOT NULL;
ALTER DOMAIN some_pair SET NOT NULL;
ALTER TABLE pairs ADD UNIQUE (k) DEFERRABLE;
--> ERROR | 23505 | could not create unique index "pairs_k_key"
--> detail: Key (k)=((1,)) is duplicated.
--> schema: objects_of_odd_types
--> table: pairs
--> constraint: pairs_k_key
ANALYZE pairs;
SELECT attname, null_frac FROM pg_stats WHERE tablename = 'pairs' ORDER BY 1;
--> (attname name, null_frac float4)
--> d | 0
--> k | 0
CREATE TABLE listed (k pair) PARTITION BY LIST (k);
CREATE TABLE of_null PARTITION OF listed FOR VALUES IN (NULL);
CREATE TABLE of_fields PARTITION OF listed FOR VALUES IN ('(,)', '(1,)');
INSERT INTO listed VALUES ('(1,)'), ('(,)'), (NULL) RETURNING tableoid::regclass::text, k;
--> (tableoid text, k pair)
--> of_fields | (1,)
--> of_fields | (,)
--> of_null | NULL

-- Actions of foreign keys on several composite keys, and on a new form of an equal key.
CREATE TABLE parent (k pair PRIMARY KEY, n numeric UNIQUE, f float8 UNIQUE);
CREATE TABLE child (
  k pair REFERENCES parent ON UPDATE CASCADE ON DELETE CASCADE,
  n numeric REFERENCES parent (n) ON UPDATE CASCADE,
  f float8 REFERENCES parent (f) ON UPDATE CASCADE);
INSERT INTO parent VALUES ('(1,1)', NULL, NULL), ('(2,2)', NULL, NULL), ('(3,3)', 1.0, 0);
--> 3 rows
INSERT INTO child TABLE parent;
--> 3 rows
UPDATE parent SET k.y = 0, n = n * 1.0, f = -f;
--> 3 rows
DELETE FROM parent WHERE n IS NULL;
--> 2 rows
TABLE child;
--> (k pair, n numeric, f float8)
--> (3,0) | 1.00 | -0

-- Exclusion constraints over arrays, and over types without equality.
CREATE TABLE apart (
  a int[] UNIQUE DEFERRABLE, j json, p polygon, c circle,
  EXCLUDE ((j ->> 'a') WITH =), EXCLUDE USING gist (p WITH &&), EXCLUDE USING gist (c WITH &&));
INSERT INTO apart VALUES ('{1}', '{"a":1}', '0,0,1,1,1,0', '0,0,1'), ('{2}', '{"a":2}', '5,5,6,6,6,5', '9,9,1');
--> 2 rows
INSERT INTO apart (a) VALUES ('{3}'), ('{2}');
--> ERROR | 23505 | duplicate key value violates unique constraint "apart_a_key"
--> detail: Key (a)=({2}) already exists.
--> schema: objects_of_odd_types
--> table: apart
--> constraint: apart_a_key
INSERT INTO apart (j) VALUES ('{"a":2}');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "apart_expr_excl"
--> detail: Key ((j ->> 'a'::text))=(2) conflicts with existing key ((j ->> 'a'::text))=(2).
--> schema: objects_of_odd_types
--> table: apart
--> constraint: apart_expr_excl
INSERT INTO apart (p) VALUES ('0,0,2,1,1,0'), ('7,7,8,8,8,7');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "apart_p_excl"
--> detail: Key (p)=(((0,0),(2,1),(1,0))) conflicts with existing key (p)=(((0,0),(1,1),(1,0))).
--> schema: objects_of_odd_types
--> table: apart
--> constraint: apart_p_excl
INSERT INTO apart (c) VALUES ('20,20,1'), ('1,1,2');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "apart_c_excl"
--> detail: Key (c)=(<(1,1),2>) conflicts with existing key (c)=(<(0,0),1>).
--> schema: objects_of_odd_types
--> table: apart
--> constraint: apart_c_excl
ANALYZE apart;

-- An update is redundant only if no value changes its form.
CREATE TABLE forms (n numeric, i interval, j json);
INSERT INTO forms VALUES (1.0, '1 day', '{}');
--> 1 row
CREATE TRIGGER s BEFORE UPDATE ON forms FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
UPDATE forms SET n = 1.0, j = '{}';
UPDATE forms SET n = 1.00;
--> 1 row
UPDATE forms SET i = '24 hours';
--> 1 row
TABLE forms;
--> (n numeric, i interval, j json)
--> 1.00 | 24:00:00 | {}

-- CALL gives outputs of users' types.
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TYPE words AS RANGE (subtype = text);
CREATE PROCEDURE echo(INOUT m mood, INOUT ms mood[], INOUT w words, INOUT p pair) LANGUAGE plpgsql AS 'BEGIN m := ''ok''; END';
CALL echo(NULL, '{sad}', '[a,b)', '(1,)');
--> (m mood, ms _mood, w words, p pair)
--> ok | {sad} | [a,b) | (1,)

-- information_schema looks through one domain only.
CREATE DOMAIN short AS varchar(2);
CREATE DOMAIN shorter AS short;
CREATE DOMAIN shorts AS short[];
CREATE TABLE described (a short, b shorter, c short[], d shorts);
SELECT data_type::text, udt_name::text, character_maximum_length::int, domain_name::text
FROM information_schema.columns WHERE table_name = 'described' ORDER BY ordinal_position;
--> (data_type text, udt_name text, character_maximum_length int4, domain_name text)
--> character varying | varchar | 2 | short
--> USER-DEFINED | short | NULL | shorter
--> ARRAY | _short | NULL | NULL
--> ARRAY | _short | NULL | shorts

-- A record that a function gives keeps the users' types of its fields.
CREATE FUNCTION judged(OUT m mood, OUT p pair, OUT n int) LANGUAGE sql AS $$ SELECT 'sad'::mood, (1, 2)::pair, 3 $$;
CREATE FUNCTION any_row() RETURNS record LANGUAGE plpgsql AS $$
  DECLARE r record; BEGIN SELECT '{ok}'::mood[] AS ms INTO r; RETURN r; END $$;
CREATE FUNCTION fields() RETURNS text LANGUAGE plpgsql AS $$
  DECLARE r record := judged(); s record := any_row();
  BEGIN RETURN concat_ws(' ', r.m < 'ok', (r.p).y, r.m = ANY (s.ms), pg_typeof(s.ms), r); END $$;
SELECT fields(), judged(), to_json(judged()), judged() = judged();
--> (fields text, judged record, to_json json, ?column? bool)
--> t 2 f mood[] (sad,"(1,2)",3) | (sad,"(1,2)",3) | {"m":"sad","p":{"x":1,"y":2},"n":3} | t

-- A text references a char(n) whatever its trailing blanks.
CREATE TABLE codes (k char(3) PRIMARY KEY);
CREATE TABLE coded (k text REFERENCES codes ON DELETE CASCADE);
INSERT INTO codes VALUES ('a'), ('b'), ('c');
--> 3 rows
INSERT INTO coded VALUES ('a '), ('b '), ('c');
--> 3 rows
DELETE FROM codes WHERE k = 'a';
--> 1 row
DELETE FROM codes;
--> 2 rows
SELECT count(*) FROM coded;
--> (count int8)
--> 0

-- Checks and indexes take the operators of a column's new type.
CREATE EXTENSION citext;
CREATE TABLE logins (name citext CHECK (name <> 'Root'), other citext CHECK (other <> 'Root'));
CREATE UNIQUE INDEX by_name ON logins (name) WHERE name > 'a';
ALTER TABLE logins ALTER name TYPE text;
INSERT INTO logins VALUES ('root'), ('rOOT');
--> 2 rows
INSERT INTO logins VALUES ('root');
--> ERROR | 23505 | duplicate key value violates unique constraint "by_name"
--> detail: Key (name)=(root) already exists.
--> schema: objects_of_odd_types
--> table: logins
--> constraint: by_name
INSERT INTO logins (other) VALUES ('root');
--> ERROR | 23514 | new row for relation "logins" violates check constraint "logins_other_check"
--> detail: Failing row contains (null, root).
--> schema: objects_of_odd_types
--> table: logins
--> constraint: logins_other_check
SELECT pg_get_constraintdef(oid), pg_get_indexdef('by_name'::regclass) FROM pg_constraint WHERE conrelid = 'logins'::regclass ORDER BY 1;
--> (pg_get_constraintdef text, pg_get_indexdef text)
--> CHECK ((name <> ('Root'::citext)::text)) | CREATE UNIQUE INDEX by_name ON objects_of_odd_types.logins USING btree (name) WHERE (name > ('a'::citext)::text)
--> CHECK ((other <> 'Root'::citext)) | CREATE UNIQUE INDEX by_name ON objects_of_odd_types.logins USING btree (name) WHERE (name > ('a'::citext)::text)
