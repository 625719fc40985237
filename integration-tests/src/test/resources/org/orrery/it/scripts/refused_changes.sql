-- Changes of objects that PostgreSQL refuses, or makes with a warning.
CREATE ROLE refused_owner;
CREATE ROLE refused_other;
CREATE SCHEMA refused_elsewhere;
CREATE TABLE t (id int PRIMARY KEY, v int);
CREATE TABLE u (id int);
CREATE UNIQUE INDEX u_id ON u (id);
CREATE SEQUENCE s;

-- Sequences and indexes.
CREATE SEQUENCE big START 99999999999999999999;
--> ERROR | 22003 | value "99999999999999999999" is out of range for type bigint
CREATE SEQUENCE half START 1.5;
--> ERROR | 22P02 | invalid input syntax for type bigint: "1.5"
ALTER SEQUENCE s OWNED BY t;
--> ERROR | 42601 | invalid OWNED BY option
--> hint: Specify OWNED BY table.column or OWNED BY NONE.
ALTER SEQUENCE s OWNED BY NONE;
ALTER SEQUENCE IF EXISTS missing RESTART;
--> NOTICE | 00000 | relation "missing" does not exist, skipping
GRANT SELECT, INSERT ON TABLE s TO refused_other;
--> WARNING | 0LP01 | sequence "s" only supports USAGE, SELECT, and UPDATE privileges
GRANT INSERT ON TABLE s TO refused_other;
--> WARNING | 0LP01 | sequence "s" only supports USAGE, SELECT, and UPDATE privileges
ALTER TABLE t ADD UNIQUE USING INDEX u_id;
--> ERROR | 55000 | index "u_id" does not belong to table "t"
--> position: 19
ALTER INDEX u_id OWNER TO refused_owner;
--> WARNING | 42809 | cannot change owner of index "u_id" | null | Change the ownership of the index's table, instead.
ALTER TABLE s ALTER COLUMN last_value SET (n_distinct = 1);
--> ERROR | 42809 | ALTER action ALTER COLUMN ... SET cannot be performed on relation "s"
--> detail: This operation is not supported for sequences.
ALTER TABLE s ALTER COLUMN last_value ADD GENERATED ALWAYS AS IDENTITY;
--> ERROR | 42809 | ALTER action ALTER COLUMN ... ADD IDENTITY cannot be performed on relation "s"
--> detail: This operation is not supported for sequences.
ALTER TABLE s ALTER COLUMN last_value SET GENERATED ALWAYS;
--> ERROR | 42809 | ALTER action ALTER COLUMN ... SET cannot be performed on relation "s"
--> detail: This operation is not supported for sequences.
ALTER TABLE s ALTER COLUMN last_value DROP IDENTITY;
--> ERROR | 42809 | ALTER action ALTER COLUMN ... DROP IDENTITY cannot be performed on relation "s"
--> detail: This operation is not supported for sequences.
CREATE INDEX covering ON t (id) INCLUDE (v);
SELECT pg_get_indexdef('covering'::regclass, n, true) FROM generate_series(1, 3) n;
--> (pg_get_indexdef text)
--> id
--> v
--> «»
CREATE TYPE refused_elsewhere.u AS ENUM ();
ALTER TABLE u SET SCHEMA refused_elsewhere;
--> ERROR | 42710 | type "u" already exists in schema "refused_elsewhere"
CREATE TYPE mood AS ENUM ();
CREATE TYPE refused_elsewhere.mood AS ENUM ();
ALTER TYPE mood SET SCHEMA refused_elsewhere;
--> ERROR | 42710 | type "mood" already exists in schema "refused_elsewhere"

-- Trees of tables.
CREATE TABLE parent (a int, CONSTRAINT positive CHECK (a > 0));
CREATE TABLE child (a int, CONSTRAINT positive CHECK (a > 1));
ALTER TABLE child INHERIT parent;
--> ERROR | 42804 | child table "child" has different definition for check constraint "positive"
ALTER TABLE child DROP CONSTRAINT positive, ADD CONSTRAINT positive CHECK (a > 0) NOT VALID;
ALTER TABLE child INHERIT parent;
--> ERROR | 42P17 | constraint "positive" conflicts with NOT VALID constraint on child table "child"
CREATE TABLE whole (id int PRIMARY KEY, ref int CONSTRAINT to_t REFERENCES t) PARTITION BY RANGE (id);
CREATE TABLE wider (id int NOT NULL, ref int, more int);
ALTER TABLE whole ATTACH PARTITION wider DEFAULT;
--> ERROR | 42804 | table "wider" contains column "more" not found in parent "whole"
--> detail: The new partition may contain only the columns present in parent.
CREATE TABLE middle PARTITION OF whole FOR VALUES FROM (0) TO (9) PARTITION BY RANGE (id);
CREATE TABLE leaf PARTITION OF middle DEFAULT;
CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER passing BEFORE INSERT ON whole FOR EACH ROW EXECUTE FUNCTION pass();
CREATE TRIGGER wrong AFTER DELETE ON t REFERENCING NEW TABLE n EXECUTE FUNCTION pass();
--> ERROR | 42P17 | NEW TABLE can only be specified for an INSERT or UPDATE trigger
CREATE TRIGGER wrong AFTER INSERT ON t REFERENCING OLD TABLE o EXECUTE FUNCTION pass();
--> ERROR | 42P17 | OLD TABLE can only be specified for a DELETE or UPDATE trigger
CREATE RULE "_RETURN" AS ON SELECT TO whole DO INSTEAD SELECT 1 AS id, 1 AS ref;
--> ERROR | 42809 | cannot convert partitioned table "whole" to a view
CREATE RULE "_RETURN" AS ON SELECT TO leaf DO INSTEAD SELECT 1 AS id, 1 AS ref;
--> ERROR | 42809 | cannot convert partition "leaf" to a view
CREATE FOREIGN DATA WRAPPER wrapper;
CREATE SERVER far FOREIGN DATA WRAPPER wrapper OPTIONS (host 'h', port '1');
CREATE FOREIGN TABLE remote PARTITION OF whole DEFAULT SERVER far;
--> ERROR | 42809 | cannot create foreign partition of partitioned table "whole"
--> detail: Table "whole" contains indexes that are unique.
ALTER TABLE whole DROP CONSTRAINT to_t;
SELECT count(*) FROM pg_constraint WHERE conname = 'to_t';
--> (count int8)
--> 0

-- Types.
CREATE TYPE pair AS (a int, b text);
CREATE TABLE pairs OF pair;
ALTER TYPE pair ADD ATTRIBUTE c int;
--> ERROR | 2BP01 | cannot alter type "pair" because it is the type of a typed table
--> hint: Use ALTER ... CASCADE to alter the typed tables too.
ALTER TYPE pair RENAME ATTRIBUTE a TO first;
--> ERROR | 2BP01 | cannot alter type "pair" because it is the type of a typed table
--> hint: Use ALTER ... CASCADE to alter the typed tables too.
ALTER TYPE pair RENAME ATTRIBUTE a TO first CASCADE;
SELECT * FROM pairs;
--> (first int4, b text)
CREATE TABLE unlike (first int, b varchar);
ALTER TABLE unlike OF pair;
--> ERROR | 42804 | table "unlike" has different type for column "b"
CREATE TABLE holder (p pair);
ALTER TYPE pair ALTER ATTRIBUTE first TYPE bigint CASCADE;
--> ERROR | 0A000 | cannot alter type "pair" because column "holder.p" uses it
CREATE DOMAIN d AS int UNIQUE;
--> ERROR | 42601 | unique constraints not possible for domains
CREATE DOMAIN d AS int PRIMARY KEY;
--> ERROR | 42601 | primary key constraints not possible for domains
CREATE DOMAIN d AS int REFERENCES t;
--> ERROR | 42601 | foreign key constraints not possible for domains
CREATE DOMAIN d AS int;
CREATE TYPE span AS RANGE (subtype = int, subtype_opclass = text_ops);
--> ERROR | 42804 | operator class "text_ops" does not accept data type integer
CREATE FUNCTION span(int, int) RETURNS int RETURN 1;
CREATE TYPE span AS RANGE (subtype = int);
--> ERROR | 42723 | function "span" already exists with same argument types
CREATE TYPE shell;
SELECT typisdefined, typarray, typtype FROM pg_type WHERE typname = 'shell';
--> (typisdefined bool, typarray oid, typtype char)
--> f | 0 | p

-- Routines and operators.
CREATE FUNCTION outs(OUT a int, OUT b int) LANGUAGE sql AS 'SELECT 1, 2';
CREATE OR REPLACE FUNCTION outs(OUT a int, OUT c int) LANGUAGE sql AS 'SELECT 1, 2';
--> ERROR | 42P13 | cannot change return type of existing function
--> detail: Row type defined by OUT parameters is different.
--> hint: Use DROP FUNCTION outs() first.
CREATE OR REPLACE FUNCTION outs(OUT a int, OUT b text) LANGUAGE sql AS $$SELECT 1, ''$$;
--> ERROR | 42P13 | cannot change return type of existing function
--> detail: Row type defined by OUT parameters is different.
--> hint: Use DROP FUNCTION outs() first.
CREATE FUNCTION wrong(OUT a int, OUT b int) LANGUAGE sql AS 'SELECT 1, now()';
--> ERROR | 42P13 | return type mismatch in function declared to return record
--> detail: Final statement returns timestamp with time zone instead of integer at column 2.
--> context: SQL function "wrong"
CREATE FUNCTION wrong() RETURNS int LANGUAGE sql AS '';
--> ERROR | 42P13 | return type mismatch in function declared to return integer
--> detail: Function's final statement must be SELECT or INSERT/UPDATE/DELETE RETURNING.
--> context: SQL function "wrong"
CREATE PROCEDURE wrong() BEGIN ATOMIC CREATE TABLE x (); END;
--> ERROR | 0A000 | CREATE TABLE is not yet supported in unquoted SQL function body
CREATE FUNCTION twin(int) RETURNS mood LANGUAGE sql AS 'SELECT NULL::mood';
CREATE FUNCTION twin(text) RETURNS mood LANGUAGE sql AS 'SELECT NULL::mood';
GRANT EXECUTE ON FUNCTION twin TO refused_other;
--> ERROR | 42725 | function name "twin" is not unique
--> hint: Specify the argument list to select the function unambiguously.
CREATE CAST (int AS mood) WITH FUNCTION twin;
--> ERROR | 42725 | function name "twin" is not unique
--> hint: Specify the argument list to select the function unambiguously.
CREATE FUNCTION configured() RETURNS int SET search_path = "$user", "A b", public SET work_mem = '1MB' SET DateStyle = iso, mdy SET temp_tablespaces = '', pg_default RETURN 1;
SELECT pg_get_functiondef('configured'::regproc);
--> (pg_get_functiondef text)
--> «CREATE OR REPLACE FUNCTION refused_changes.configured()¶ RETURNS integer¶ LANGUAGE sql¶ SET search_path TO '$user', 'A b', 'public'¶ SET work_mem TO '1MB'¶ SET "DateStyle" TO 'iso, mdy'¶ SET temp_tablespaces TO '', 'pg_default'¶RETURN 1¶»
CREATE AGGREGATE total(int) (sfunc = int4pl, stype = int, finalfunc = int4abs, finalfunc_modify = shareable);
CREATE AGGREGATE total(int8) (sfunc = int8pl, stype = int8, finalfunc_modify = sometimes);
--> ERROR | 42601 | parameter "finalfunc_modify" must be READ_ONLY, SHAREABLE, or READ_WRITE
SELECT total(v) FROM t;
--> (total int4)
--> NULL
CREATE AGGREGATE ranked(VARIADIC "any" ORDER BY int) (sfunc = int4pl, stype = int);
--> ERROR | 0A000 | an ordered-set aggregate with a VARIADIC direct argument must have one VARIADIC aggregated argument of the same data type
--> position: 49
CREATE OPERATOR === (function = int4eq, leftarg = int, rightarg = int);
CREATE OPERATOR refused_elsewhere.=== (function = int4eq, leftarg = int, rightarg = int);
ALTER OPERATOR === (int, int) OWNER TO refused_owner;
SELECT oprnamespace::regnamespace, oprowner = 'refused_owner'::regrole, pg_operator_is_visible(oid) FROM pg_operator WHERE oprname = '===' ORDER BY oid;
--> (oprnamespace regnamespace, ?column? bool, pg_operator_is_visible bool)
--> refused_changes | t | t
--> refused_elsewhere | f | f
CREATE FOREIGN DATA WRAPPER wrong VALIDATOR outs;
--> ERROR | 42883 | function outs(text[], oid) does not exist

-- Text search.
CREATE TEXT SEARCH CONFIGURATION words (COPY = simple);
CREATE TEXT SEARCH DICTIONARY plain (TEMPLATE = simple);
ALTER TEXT SEARCH DICTIONARY plain SET SCHEMA refused_elsewhere;
ALTER TEXT SEARCH CONFIGURATION words SET SCHEMA refused_elsewhere;
SELECT to_tsvector('refused_elsewhere.words', 'Cats'), ts_lexize('refused_elsewhere.plain', 'Cats');
--> (to_tsvector tsvector, ts_lexize _text)
--> 'cats':1 | {cats}
CREATE TEXT SEARCH CONFIGURATION wrong (PARSER = default, COPY = simple);
--> ERROR | 42601 | cannot specify both PARSER and COPY options

-- Roles and owners.
GRANT refused_owner TO refused_other WITH ADMIN OPTION;
SET ROLE refused_other;
SELECT * FROM information_schema.administrable_role_authorizations;
--> (grantee name, role_name name, is_grantable varchar)
--> refused_other | refused_owner | YES
RESET ROLE;
REVOKE ADMIN OPTION FOR refused_owner FROM refused_other;
SET ROLE refused_other;
SELECT * FROM information_schema.applicable_roles;
--> (grantee name, role_name name, is_grantable varchar)
--> refused_other | refused_owner | NO
RESET ROLE;
REVOKE refused_owner FROM refused_other;
DROP OWNED BY pg_monitor;
--> ERROR | 2BP01 | cannot drop objects owned by role pg_monitor because they are required by the database system
REASSIGN OWNED BY pg_monitor TO refused_owner;
--> ERROR | 2BP01 | cannot reassign ownership of objects owned by role pg_monitor because they are required by the database system
CREATE POLICY everybody ON t TO public, refused_other USING (true);
--> WARNING | 22023 | ignoring specified roles other than PUBLIC | null | All roles are members of the PUBLIC role.
CREATE POLICY two ON t TO refused_owner, refused_other USING (true);
ALTER DEFAULT PRIVILEGES FOR ROLE refused_owner GRANT USAGE ON TYPES TO refused_other WITH GRANT OPTION;
ALTER DEFAULT PRIVILEGES FOR ROLE refused_owner REVOKE GRANT OPTION FOR USAGE ON TYPES FROM refused_other;
ALTER DEFAULT PRIVILEGES FOR ROLE refused_owner GRANT USAGE ON SCHEMAS TO refused_other;
ALTER DEFAULT PRIVILEGES FOR ROLE refused_owner IN SCHEMA refused_changes GRANT USAGE ON SEQUENCES TO refused_other;
ALTER DEFAULT PRIVILEGES FOR ROLE refused_owner REVOKE EXECUTE ON FUNCTIONS FROM public;
SELECT pg_describe_object(tableoid, oid, 0), defaclacl FROM pg_default_acl ORDER BY 1;
--> (pg_describe_object text, defaclacl _aclitem)
--> default privileges on new functions belonging to role refused_owner | {refused_owner=X/refused_owner}
--> default privileges on new schemas belonging to role refused_owner | {refused_owner=UC/refused_owner,refused_other=U/refused_owner}
--> default privileges on new sequences belonging to role refused_owner in schema refused_changes | {refused_other=U/refused_owner}
--> default privileges on new types belonging to role refused_owner | {=U/refused_owner,refused_owner=U/refused_owner,refused_other=U/refused_owner}
GRANT ALL ON SCHEMA refused_changes TO refused_owner;
SET ROLE refused_owner;
CREATE TYPE granted AS ENUM ();
CREATE FUNCTION granted() RETURNS int RETURN 1;
RESET ROLE;
SELECT typacl, (SELECT proacl FROM pg_proc WHERE proname = 'granted') FROM pg_type WHERE typname = 'granted';
--> (typacl _aclitem, proacl _aclitem)
--> {=U/refused_owner,refused_owner=U/refused_owner,refused_other=U/refused_owner} | {refused_owner=X/refused_owner}
GRANT SELECT ON LARGE OBJECT 99999999999 TO refused_other;
--> ERROR | 22003 | value "99999999999" is out of range for type oid
ALTER SERVER far OWNER TO refused_owner;
GRANT refused_other TO refused_owner;
SET ROLE refused_owner;
ALTER SERVER far OWNER TO refused_other;
--> ERROR | 42501 | permission denied for foreign-data wrapper wrapper
ALTER SERVER far RENAME TO near;
RESET ROLE;
CREATE USER MAPPING FOR refused_other SERVER near OPTIONS (user 'x');
CREATE USER MAPPING FOR public SERVER near;
SELECT umuser = 0, umoptions FROM pg_user_mapping ORDER BY 1;
--> (?column? bool, umoptions _text)
--> f | {user=x}
--> t | NULL
SELECT foreign_server_name, option_name, option_value FROM information_schema.foreign_server_options ORDER BY 2;
--> (foreign_server_name name, option_name name, option_value varchar)
--> near | host | h
--> near | port | 1
SELECT foreign_data_wrapper_name, library_name, foreign_data_wrapper_language FROM information_schema.foreign_data_wrappers;
--> (foreign_data_wrapper_name name, library_name varchar, foreign_data_wrapper_language varchar)
--> wrapper | NULL | c
SELECT has_language_privilege('refused_other', oid, 'USAGE') FROM pg_language WHERE lanname IN ('sql', 'c') ORDER BY lanname;
--> (has_language_privilege bool)
--> t
--> t
SELECT has_database_privilege('refused_other', oid, 'CREATE'), has_database_privilege(1::oid, 'CREATE') FROM pg_database WHERE datname = current_database();
--> (has_database_privilege bool, has_database_privilege bool)
--> f | t
SET client_min_messages = error;
CREATE PUBLICATION some_tables FOR TABLE u, TABLES IN SCHEMA refused_elsewhere;
RESET client_min_messages;
ALTER TABLE u SET UNLOGGED;
--> ERROR | 55000 | cannot change table "u" to unlogged because it is part of a publication
--> detail: Unlogged relations cannot be replicated.
ALTER PUBLICATION some_tables OWNER TO refused_owner;

-- Addresses of objects by their names.
SELECT lo_create(4711);
--> (lo_create oid)
--> 4711
SELECT kind, (pg_identify_object(classid, objid, objsubid)).identity, pg_identify_object_as_address(classid, objid, objsubid) FROM (VALUES ('operator class', '{btree,int4_ops}', '{}'), ('operator family', '{btree,integer_ops}', '{}'), ('operator of access method', '{btree,integer_ops,1}', '{int4,int8}'), ('function of access method', '{btree,integer_ops,1}', '{int4,int8}'), ('large object', '{4711}', '{}'), ('user mapping', '{refused_other}', '{near}'), ('user mapping', '{public}', '{near}'), ('default acl', '{refused_owner}', '{T}'), ('default acl', '{refused_owner,refused_changes}', '{S}'), ('publication relation', '{refused_changes,u}', '{some_tables}'), ('publication namespace', '{refused_elsewhere}', '{some_tables}')) v(kind, names, arguments), pg_get_object_address(kind, names::text[], arguments::text[]);
--> (kind text, identity text, pg_identify_object_as_address record)
--> operator class | pg_catalog.int4_ops USING btree | ("operator class","{btree,pg_catalog,int4_ops}",{})
--> operator family | pg_catalog.integer_ops USING btree | ("operator family","{btree,pg_catalog,integer_ops}",{})
--> operator of access method | operator 1 (integer, bigint) of pg_catalog.integer_ops USING btree | ("operator of access method","{btree,pg_catalog,integer_ops,1}","{integer,bigint}")
--> function of access method | function 1 (integer, bigint) of pg_catalog.integer_ops USING btree | ("function of access method","{btree,pg_catalog,integer_ops,1}","{integer,bigint}")
--> large object | 4711 | ("large object",{4711},{})
--> user mapping | refused_other on server near | ("user mapping",{refused_other},{near})
--> user mapping | public on server near | ("user mapping",{public},{near})
--> default acl | for role refused_owner on types | ("default acl",{refused_owner},{T})
--> default acl | for role refused_owner in schema refused_changes on sequences | ("default acl","{refused_owner,refused_changes}",{S})
--> publication relation | refused_changes.u in publication some_tables | ("publication relation","{refused_changes,u}",{some_tables})
--> publication namespace | refused_elsewhere in publication some_tables | ("publication namespace",{refused_elsewhere},{some_tables})
SELECT pg_describe_object(tableoid, oid, 0) FROM pg_publication_namespace;
--> (pg_describe_object text)
--> publication of schema refused_elsewhere in publication some_tables
SELECT pg_get_object_address('operator class', '{btree}', '{}');
--> ERROR | 22023 | name list length must be at least 2
SELECT pg_get_object_address('operator class', '{btree,missing}', '{}');
--> ERROR | 42704 | operator class "missing" does not exist for access method "btree"
SELECT pg_get_object_address('operator of access method', '{btree,integer_ops,9}', '{int4,int8}');
--> ERROR | 42704 | operator 9 (int4, int8) of operator family integer_ops for access method btree does not exist
SELECT pg_get_object_address('operator of access method', '{btree,integer_ops,1}', '{int4}');
--> ERROR | 22023 | argument list length must be exactly 2
SELECT pg_get_object_address('large object', '{4712}', '{}');
--> ERROR | 42704 | large object 4712 does not exist
SELECT pg_get_object_address('large object', '{x}', '{}');
--> ERROR | 22P02 | invalid input syntax for type oid: "x"
SELECT pg_get_object_address('user mapping', '{refused_owner}', '{near}');
--> ERROR | 42704 | user mapping for user "refused_owner" on server "near" does not exist
SELECT pg_get_object_address('user mapping', '{missing}', '{near}');
--> ERROR | 42704 | user mapping for user "missing" on server "near" does not exist
SELECT pg_get_object_address('default acl', '{refused_owner}', '{x}');
--> ERROR | 22023 | unrecognized default ACL object type "x"
--> hint: Valid object types are "r", "S", "f", "T", "n".
SELECT pg_get_object_address('default acl', '{refused_owner}', '{r}');
--> ERROR | 42704 | default ACL for user "refused_owner" on tables does not exist
SELECT pg_get_object_address('default acl', '{refused_owner,public}', '{r}');
--> ERROR | 42704 | default ACL for user "refused_owner" in schema "public" on tables does not exist
SELECT pg_get_object_address('publication relation', '{refused_changes,t}', '{some_tables}');
--> ERROR | 42704 | publication relation "t" in publication "some_tables" does not exist
SELECT pg_get_object_address('publication namespace', '{public}', '{some_tables}');
--> ERROR | 42704 | publication schema "public" in publication "some_tables" does not exist
SELECT pg_get_object_address('default value', '{t,v}', '{}');
--> ERROR | 42703 | default value for column "v" of relation "t" does not exist
SELECT pg_get_object_address('procedure', '{missing}', '{int4}');
--> ERROR | 42883 | procedure missing(integer) does not exist
SELECT pg_get_object_address('schema', '{missing}', '{}');
--> ERROR | 3F000 | schema "missing" does not exist
SELECT pg_get_object_address('database', '{missing}', '{}');
--> ERROR | 3D000 | database "missing" does not exist
SELECT pg_get_object_address('role', '{missing}', '{}');
--> ERROR | 42704 | role "missing" does not exist
BEGIN;
SELECT lo_lseek(lo_open(4711, 393216), 0, 7);
--> ERROR | 22023 | invalid whence setting: 7
ROLLBACK;
BEGIN;
SELECT lo_truncate64(lo_open(4711, 393216), -1);
--> ERROR | 22023 | invalid large object truncation target: -1
ROLLBACK;
SELECT lo_unlink(4711);
--> (lo_unlink int4)
--> 1

-- Databases.
CREATE DATABASE refused_db COLOUR = 'red';
--> ERROR | 42601 | option "colour" not recognized
--> position: 28
CREATE DATABASE refused_db ENCODING 'klingon';
--> ERROR | 42704 | klingon is not a valid encoding name
--> position: 28
CREATE DATABASE refused_db ENCODING 99;
--> ERROR | 42704 | 99 is not a valid encoding code
--> position: 28
CREATE DATABASE refused_db TABLESPACE pg_global;
--> ERROR | 22023 | pg_global cannot be used as default tablespace
CREATE DATABASE refused_db OWNER refused_owner ENCODING 'utf-8' STRATEGY wal_log;
SET ROLE refused_owner;
ALTER DATABASE refused_db RENAME TO refused_new;
--> ERROR | 42501 | permission denied to rename database
RESET ROLE;
ALTER DATABASE refused_db RENAME TO postgres;
--> ERROR | 42P04 | database "postgres" already exists
ALTER DATABASE refused_db RENAME TO refused_new;
DROP DATABASE refused_new;

DROP OWNED BY refused_other;
SELECT polname, polroles::regrole[] FROM pg_policy ORDER BY 1;
--> (polname name, polroles _regrole)
--> everybody | {-}
--> two | {refused_owner}
SET client_min_messages = warning;
DROP OWNED BY refused_owner CASCADE;
DROP SCHEMA refused_elsewhere CASCADE;
DROP ROLE refused_owner, refused_other;
SET search_path = '';
CREATE TABLE nowhere ();
--> ERROR | 3F000 | no schema has been selected to create in
--> position: 14
