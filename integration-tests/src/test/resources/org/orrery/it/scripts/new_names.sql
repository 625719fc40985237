-- Nobody puts a new name into a schema where that role may create nothing: not by creating, moving or renaming
-- an object, nor by giving it to another owner.

CREATE ROLE name_ann;
CREATE ROLE name_bob;
GRANT name_bob TO name_ann;
CREATE SCHEMA name_office;
CREATE SCHEMA name_kit AUTHORIZATION name_ann;
CREATE SCHEMA name_bobs AUTHORIZATION name_bob;
GRANT USAGE ON SCHEMA name_office TO name_ann, name_bob;
SET ROLE name_ann;
CREATE FUNCTION name_kit.f(int) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE PROCEDURE name_kit.p(int) LANGUAGE sql AS 'SELECT 1';
CREATE AGGREGATE name_kit.total(int) (sfunc = int4pl, stype = int);
CREATE TYPE name_kit.mood AS ENUM ('glad', 'sad');
CREATE TYPE name_kit.pair AS (a int, b int);
CREATE DOMAIN name_kit.volt AS int CHECK (VALUE > 0);
CREATE TABLE name_kit.t (id int PRIMARY KEY, v int);
CREATE INDEX i ON name_kit.t (v);
CREATE STATISTICS name_kit.st ON id, v FROM name_kit.t;
CREATE VIEW name_kit.w AS SELECT 1 AS a;
CREATE MATERIALIZED VIEW name_kit.mw AS SELECT 1 AS a;
--> 1 row
CREATE SEQUENCE name_kit.s;

-- Moving.
ALTER FUNCTION name_kit.f(int) SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER PROCEDURE name_kit.p(int) SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER ROUTINE name_kit.f(int) SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER AGGREGATE name_kit.total(int) SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER TYPE name_kit.mood SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER TYPE name_kit.pair SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER DOMAIN name_kit.volt SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER TABLE name_kit.t SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER VIEW name_kit.w SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER MATERIALIZED VIEW name_kit.mw SET SCHEMA name_office;
--> ERROR | 42501 | permission denied for schema name_office
ALTER FUNCTION name_kit.f(int) SET SCHEMA pg_catalog;
--> ERROR | 42501 | permission denied for schema pg_catalog
ALTER AGGREGATE name_kit.total(int) SET SCHEMA pg_catalog;
--> ERROR | 42501 | permission denied for schema pg_catalog
ALTER TYPE name_kit.mood SET SCHEMA pg_catalog;
--> ERROR | 42501 | permission denied for schema pg_catalog
ALTER TABLE name_kit.t SET SCHEMA pg_catalog;
--> ERROR | 42501 | permission denied for schema pg_catalog
ALTER FUNCTION name_kit.f(int) SET SCHEMA name_nowhere;
--> ERROR | 3F000 | schema "name_nowhere" does not exist
ALTER FUNCTION name_kit.f(int) SET SCHEMA name_kit;
ALTER TYPE name_kit.mood SET SCHEMA name_kit;
ALTER TABLE name_kit.t SET SCHEMA name_kit;

-- A function of the session's own cannot become everybody's.
CREATE FUNCTION pg_temp.lower(varchar) RETURNS text LANGUAGE sql AS 'SELECT ''mine''';
ALTER FUNCTION pg_temp.lower(varchar) SET SCHEMA pg_catalog;
--> ERROR | 42501 | permission denied for schema pg_catalog
ALTER FUNCTION pg_temp.lower(varchar) SET SCHEMA name_kit;
--> ERROR | 0A000 | cannot move objects into or out of temporary schemas
ALTER FUNCTION name_kit.f(int) SET SCHEMA pg_temp;
--> ERROR | 0A000 | cannot move objects into or out of temporary schemas
CREATE TEMPORARY TABLE passing (a int);
ALTER TABLE passing SET SCHEMA name_kit;
--> ERROR | 0A000 | cannot move objects into or out of temporary schemas
ALTER TABLE passing RENAME TO passed;
ALTER TABLE name_kit.t SET SCHEMA pg_temp;
--> ERROR | 0A000 | cannot move objects into or out of temporary schemas
SELECT lower(rolname) FROM pg_roles WHERE rolname = 'name_ann';
--> (lower text)
--> name_ann
DROP TABLE passed;
DROP FUNCTION pg_temp.lower(varchar);

-- Renaming in a schema that is closed by now. Types are free to change theirs, as are columns and constraints.
RESET ROLE;
ALTER SCHEMA name_kit OWNER TO postgres;
GRANT USAGE ON SCHEMA name_kit TO name_ann, name_bob;
SET ROLE name_ann;
ALTER FUNCTION name_kit.f(int) RENAME TO g;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER PROCEDURE name_kit.p(int) RENAME TO q;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER AGGREGATE name_kit.total(int) RENAME TO total2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER TABLE name_kit.t RENAME TO t2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER VIEW name_kit.w RENAME TO w2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER MATERIALIZED VIEW name_kit.mw RENAME TO mw2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER SEQUENCE name_kit.s RENAME TO s2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER INDEX name_kit.i RENAME TO i2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER STATISTICS name_kit.st RENAME TO st2;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER TYPE name_kit.mood RENAME TO mood2;
ALTER DOMAIN name_kit.volt RENAME TO volt2;
ALTER TABLE name_kit.t RENAME COLUMN v TO vv;
ALTER TABLE name_kit.t RENAME CONSTRAINT t_pkey TO t_pk;
ALTER TABLE name_kit.t ADD CHECK (id > 0);
ALTER TABLE name_kit.t ADD UNIQUE (vv);
--> ERROR | 42501 | permission denied for schema name_kit
CREATE INDEX ON name_kit.t (vv);
--> ERROR | 42501 | permission denied for schema name_kit
CREATE STATISTICS name_kit.more ON id, vv FROM name_kit.t;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER FUNCTION name_kit.f(int) SET SCHEMA name_kit;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER TYPE name_kit.pair SET SCHEMA name_kit;
--> ERROR | 42501 | permission denied for schema name_kit

-- The new owner must be one who could have created the object.
ALTER FUNCTION name_kit.f(int) OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER PROCEDURE name_kit.p(int) OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER AGGREGATE name_kit.total(int) OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER TYPE name_kit.mood2 OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER DOMAIN name_kit.volt2 OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER TABLE name_kit.t OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER VIEW name_kit.w OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER SEQUENCE name_kit.s OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER STATISTICS name_kit.st OWNER TO name_bob;
--> ERROR | 42501 | permission denied for schema name_kit
ALTER FUNCTION name_kit.f(int) OWNER TO postgres;
--> ERROR | 42501 | must be member of role "postgres"
ALTER TYPE name_kit.mood2 OWNER TO postgres;
--> ERROR | 42501 | must be member of role "postgres"
ALTER STATISTICS name_kit.st OWNER TO postgres;
--> ERROR | 42501 | must be member of role "postgres"
ALTER FUNCTION name_kit.f(int) OWNER TO name_ann;

-- Others cannot, whatever they may create.
SET ROLE name_bob;
ALTER FUNCTION name_kit.f(int) SET SCHEMA name_bobs;
--> ERROR | 42501 | must be owner of function f
ALTER AGGREGATE name_kit.total(int) SET SCHEMA name_bobs;
--> ERROR | 42501 | must be owner of function total
ALTER TYPE name_kit.mood2 SET SCHEMA name_bobs;
--> ERROR | 42501 | must be owner of type name_kit.mood2
ALTER TABLE name_kit.t SET SCHEMA name_bobs;
--> ERROR | 42501 | must be owner of table t
ALTER STATISTICS name_kit.st RENAME TO x;
--> ERROR | 42501 | must be owner of statistics object st
ALTER STATISTICS name_kit.st SET STATISTICS 3;
--> ERROR | 42501 | must be owner of statistics object name_kit.st
DROP FUNCTION name_kit.f(int);
--> ERROR | 42501 | must be owner of function name_kit.f
DROP AGGREGATE name_kit.total(int);
--> ERROR | 42501 | must be owner of aggregate name_kit.total
DROP TYPE name_kit.mood2;
--> ERROR | 42501 | must be owner of type name_kit.mood2
DROP STATISTICS name_kit.st;
--> ERROR | 42501 | must be owner of statistics object name_kit.st
COMMENT ON FUNCTION name_kit.f(int) IS 'x';
--> ERROR | 42501 | must be owner of function name_kit.f
COMMENT ON COLUMN name_kit.t.vv IS 'x';
--> ERROR | 42501 | must be owner of relation t
COMMENT ON STATISTICS name_kit.st IS 'x';
--> ERROR | 42501 | must be owner of statistics object name_kit.st
SET ROLE name_ann;
COMMENT ON FUNCTION name_kit.f(int) IS 'x';
COMMENT ON AGGREGATE name_kit.total(int) IS 'x';
COMMENT ON STATISTICS name_kit.st IS 'x';

-- The owner of a schema may drop what others have there, and change nothing of it.
RESET ROLE;
ALTER SCHEMA name_kit OWNER TO name_bob;
SET ROLE name_bob;
ALTER FUNCTION name_kit.f(int) RENAME TO g;
--> ERROR | 42501 | must be owner of function f
ALTER TABLE name_kit.t RENAME TO g;
--> ERROR | 42501 | must be owner of table t
DROP FUNCTION name_kit.f(int);
DROP PROCEDURE name_kit.p(int);
DROP AGGREGATE name_kit.total(int);
DROP TYPE name_kit.mood2;
DROP DOMAIN name_kit.volt2;
DROP STATISTICS name_kit.st;
DROP TABLE name_kit.t;
RESET ROLE;
DROP SCHEMA name_kit, name_office, name_bobs CASCADE;
--> NOTICE | 00000 | drop cascades to 4 other objects | drop cascades to type name_kit.pair¶drop cascades to view name_kit.w¶drop cascades to materialized view name_kit.mw¶drop cascades to sequence name_kit.s
DROP ROLE name_ann, name_bob;

-- A chosen name avoids the constraints of the whole schema, and numbers a column that comes twice.
create table stock (n int check (n > 0));
alter table stock rename to former_stock;
create table stock (n int check (n > 0), m int, unique (m, n) include (n));
select conname from pg_constraint where conrelid = 'stock'::regclass order by 1;
--> (conname name)
--> stock_m_n_n1_key
--> stock_n_check1
