-- What a role may do with tables, types, functions and languages of others: refer to them, hang something on them,
-- empty them. Rights that were taken from everybody are missing.

CREATE ROLE other_ann;
CREATE ROLE other_bob;
GRANT USAGE, CREATE ON SCHEMA objects_of_others TO other_ann, other_bob;
SET ROLE other_ann;
CREATE TABLE t (id int PRIMARY KEY, v int UNIQUE);
CREATE TABLE parted (id int, v int) PARTITION BY RANGE (id);
CREATE TABLE part PARTITION OF parted FOR VALUES FROM (0) TO (10);
CREATE TABLE plain (id int, v int);
CREATE SEQUENCE s;
CREATE TYPE pair AS (a int);
CREATE DOMAIN code AS text;
CREATE FUNCTION tf() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';

-- Foreign keys need a right on the columns that they refer to.
SET ROLE other_bob;
CREATE TABLE o (id int PRIMARY KEY, v int);
CREATE TABLE r0 (a int REFERENCES t);
--> ERROR | 42501 | permission denied for table t
ALTER TABLE o ADD FOREIGN KEY (v) REFERENCES t;
--> ERROR | 42501 | permission denied for table t
RESET ROLE;
GRANT REFERENCES (v) ON t TO other_bob;
SET ROLE other_bob;
CREATE TABLE r0 (a int REFERENCES t);
--> ERROR | 42501 | permission denied for table t
CREATE TABLE r1 (a int REFERENCES t (v));
RESET ROLE;
GRANT REFERENCES (id) ON t TO other_bob;
SET ROLE other_bob;
CREATE TABLE r2 (a int REFERENCES t);
RESET ROLE;
REVOKE REFERENCES (id, v) ON t FROM other_bob;
GRANT REFERENCES ON t TO other_bob;
SET ROLE other_bob;
CREATE TABLE r3 (a int REFERENCES t);

-- Parents, children and partitions of others.
CREATE TABLE own (id int, v int);
CREATE TABLE own_parted (id int, v int) PARTITION BY RANGE (id);
CREATE TABLE child () INHERITS (t);
--> ERROR | 42501 | must be owner of table t
CREATE TABLE child PARTITION OF parted FOR VALUES FROM (20) TO (30);
--> ERROR | 42501 | must be owner of table parted
ALTER TABLE own INHERIT plain;
--> ERROR | 42501 | must be owner of table plain
ALTER TABLE plain INHERIT own;
--> ERROR | 42501 | must be owner of table plain
ALTER TABLE parted ATTACH PARTITION own FOR VALUES FROM (20) TO (30);
--> ERROR | 42501 | must be owner of table parted
ALTER TABLE own_parted ATTACH PARTITION plain FOR VALUES FROM (20) TO (30);
--> ERROR | 42501 | must be owner of table plain
ALTER TABLE parted DETACH PARTITION part;
--> ERROR | 42501 | must be owner of table parted

-- Sequences belong to tables of the same owner.
CREATE SEQUENCE s2 OWNED BY t.id;
--> ERROR | 55000 | sequence must have same owner as table it is linked to
CREATE SEQUENCE s3;
ALTER SEQUENCE s3 OWNED BY t.id;
--> ERROR | 55000 | sequence must have same owner as table it is linked to
ALTER SEQUENCE s OWNED BY o.id;
--> ERROR | 42501 | must be owner of sequence s
ALTER SEQUENCE s3 OWNED BY o.id;

-- TRUNCATE empties what refers to a table only with a right on that table, too.
RESET ROLE;
CREATE TABLE ref (a int REFERENCES t);
ALTER TABLE ref OWNER TO other_ann;
INSERT INTO t VALUES (1, 1);
--> 1 row
INSERT INTO ref VALUES (1);
--> 1 row
GRANT TRUNCATE ON t TO other_bob;
SET ROLE other_bob;
TRUNCATE t CASCADE;
--> NOTICE | 00000 | truncate cascades to table "r1"
--> NOTICE | 00000 | truncate cascades to table "r2"
--> NOTICE | 00000 | truncate cascades to table "r3"
--> NOTICE | 00000 | truncate cascades to table "ref"
--> ERROR | 42501 | permission denied for table ref
RESET ROLE;
SELECT count(*) FROM ref;
--> (count int8)
--> 1
GRANT TRUNCATE ON ref TO other_bob;
SET ROLE other_bob;
TRUNCATE t CASCADE;
--> NOTICE | 00000 | truncate cascades to table "r1"
--> NOTICE | 00000 | truncate cascades to table "r2"
--> NOTICE | 00000 | truncate cascades to table "r3"
--> NOTICE | 00000 | truncate cascades to table "ref"
RESET ROLE;
SELECT count(*) FROM ref;
--> (count int8)
--> 0
CREATE TABLE counted (id serial);
GRANT TRUNCATE ON counted TO other_bob;
SET ROLE other_bob;
TRUNCATE counted RESTART IDENTITY;
--> ERROR | 42501 | must be owner of sequence counted_id_seq
TRUNCATE counted;

-- Types, for columns, parameters and whatever else is to keep them.
RESET ROLE;
REVOKE USAGE ON TYPE pair, code FROM PUBLIC;
SET ROLE other_bob;
CREATE TABLE typed (a pair);
--> ERROR | 42501 | permission denied for type pair
CREATE TABLE typed (a code[]);
--> ERROR | 42501 | permission denied for type code
CREATE FUNCTION typed(pair) RETURNS int LANGUAGE sql AS 'SELECT 1';
--> ERROR | 42501 | permission denied for type pair
CREATE FUNCTION typed() RETURNS code LANGUAGE sql AS 'SELECT ''x''';
--> ERROR | 42501 | permission denied for type code
CREATE DOMAIN typed AS code;
--> ERROR | 42501 | permission denied for type code
CREATE TYPE typed AS (a pair);
--> ERROR | 42501 | permission denied for type pair
ALTER TABLE own ADD COLUMN x code;
--> ERROR | 42501 | permission denied for type code
ALTER TABLE own ALTER COLUMN v TYPE code;
--> ERROR | 42501 | permission denied for type code
CREATE CAST (pair AS int) WITH INOUT;
--> ERROR | 42501 | must be owner of type pair or type integer
SELECT 'x'::code;
--> (code text)
--> x

-- Functions of aggregates and triggers; what only superusers say of functions and casts.
RESET ROLE;
CREATE FUNCTION sf(int, int) RETURNS int LANGUAGE sql AS 'SELECT 1';
REVOKE EXECUTE ON FUNCTION sf(int, int) FROM PUBLIC;
SET ROLE other_bob;
CREATE AGGREGATE ag(int) (sfunc = sf, stype = int);
--> ERROR | 42501 | permission denied for function sf
CREATE FUNCTION leaks(int) RETURNS int LANGUAGE sql LEAKPROOF AS 'SELECT 1';
--> ERROR | 42501 | only superuser can define a leakproof function
CREATE FUNCTION leaks(int) RETURNS int LANGUAGE sql AS 'SELECT 1';
ALTER FUNCTION leaks(int) LEAKPROOF;
--> ERROR | 42501 | only superuser can define a leakproof function
ALTER FUNCTION leaks(int) NOT LEAKPROOF;
CREATE FUNCTION machine(int) RETURNS int LANGUAGE internal AS 'int4inc';
--> ERROR | 42501 | permission denied for language internal
CREATE TYPE own_pair AS (a int);
CREATE CAST (own_pair AS pair) WITHOUT FUNCTION;
--> ERROR | 42501 | permission denied for type pair
CREATE CAST (int AS text) WITH INOUT;
--> ERROR | 42501 | must be owner of type integer or type text
CREATE TRIGGER tr BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION tf();
--> ERROR | 42501 | permission denied for table t
RESET ROLE;
GRANT TRIGGER ON t TO other_bob;
SET ROLE other_bob;
CREATE TRIGGER tr BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION tf();
DROP TRIGGER tr ON t;
--> ERROR | 42501 | must be owner of relation t
REINDEX TABLE t;
--> ERROR | 42501 | must be owner of table t
REINDEX INDEX t_pkey;
--> ERROR | 42501 | must be owner of index t_pkey

-- Languages.
RESET ROLE;
SELECT has_language_privilege('other_bob', 'plpgsql', 'usage');
--> (has_language_privilege bool)
--> t
REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC;
SELECT has_language_privilege('other_bob', 'plpgsql', 'usage');
--> (has_language_privilege bool)
--> f
SET ROLE other_bob;
DO 'BEGIN NULL; END';
--> ERROR | 42501 | permission denied for language plpgsql
CREATE FUNCTION said() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
--> ERROR | 42501 | permission denied for language plpgsql
RESET ROLE;
GRANT USAGE ON LANGUAGE plpgsql TO PUBLIC;
SET ROLE other_bob;
DO 'BEGIN NULL; END';
RESET ROLE;

-- Who let a member into a role is not for the members to say.
CREATE ROLE other_team;
GRANT other_team TO other_ann WITH ADMIN OPTION;
SET ROLE other_ann;
GRANT other_team TO other_bob GRANTED BY postgres;
--> ERROR | 42501 | must be superuser to set grantor
GRANT other_team TO other_bob GRANTED BY other_bob;
--> ERROR | 42501 | must have admin option on role "other_team"
GRANT other_team TO other_bob GRANTED BY CURRENT_USER;
REVOKE other_team FROM other_bob;
GRANT SELECT ON t TO other_bob GRANTED BY postgres;
--> ERROR | 0A000 | grantor must be current user
DROP OWNED BY other_bob;
--> ERROR | 42501 | permission denied to drop objects
REASSIGN OWNED BY other_bob TO other_ann;
--> ERROR | 42501 | permission denied to reassign objects
RESET ROLE;
GRANT other_team TO other_bob GRANTED BY other_ann;
SELECT member::regrole, grantor::regrole FROM pg_auth_members WHERE roleid = 'other_team'::regrole ORDER BY 1;
--> (member regrole, grantor regrole)
--> other_ann | postgres
--> other_bob | other_ann
-- The sequence of a column belongs to the table's owner, whoever adds it. Dumps add identities so.
CREATE TABLE numbered (id int NOT NULL);
ALTER TABLE numbered OWNER TO other_ann;
ALTER TABLE numbered ALTER id ADD GENERATED ALWAYS AS IDENTITY, ADD n serial;
SET ROLE other_ann;
INSERT INTO numbered DEFAULT VALUES RETURNING *;
--> (id serial, n serial)
--> 1 | 1
TRUNCATE numbered RESTART IDENTITY;
RESET ROLE;
DROP OWNED BY other_ann, other_bob CASCADE;
DROP ROLE other_team, other_ann, other_bob;
