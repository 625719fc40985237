-- Users' objects as members of an extension, and objects that depend on one.
CREATE EXTENSION hstore;
CREATE TABLE t (a int);
CREATE TABLE u (a int);
CREATE INDEX i ON u (a);
CREATE INDEX j ON u (a);
CREATE FUNCTION f() RETURNS int LANGUAGE sql RETURN 1;
CREATE FUNCTION g() RETURNS int LANGUAGE sql RETURN 1;
ALTER EXTENSION hstore ADD TABLE t;
ALTER EXTENSION plpgsql ADD TABLE t;
--> ERROR | 55000 | table t is already a member of extension "hstore"
ALTER EXTENSION hstore ADD INDEX i;
--> ERROR | 42P17 | cannot add an object of this type to an extension
ALTER EXTENSION hstore ADD FUNCTION f();
DROP FUNCTION f();
--> ERROR | 2BP01 | cannot drop function f() because extension hstore requires it
--> hint: You can drop extension hstore instead.
ALTER EXTENSION hstore DROP FUNCTION f();
ALTER EXTENSION hstore DROP FUNCTION f();
--> ERROR | 55000 | function f() is not a member of extension "hstore"
ALTER FUNCTION g() DEPENDS ON EXTENSION hstore;
ALTER FUNCTION f() DEPENDS ON EXTENSION hstore;
ALTER FUNCTION f() NO DEPENDS ON EXTENSION hstore;
ALTER INDEX i DEPENDS ON EXTENSION hstore;
ALTER INDEX j DEPENDS ON EXTENSION hstore;
ALTER INDEX j DEPENDS ON EXTENSION missing;
--> ERROR | 42704 | extension "missing" does not exist
DROP INDEX j;
SELECT pg_describe_object(classid, objid, 0) AS object, deptype FROM pg_depend
WHERE deptype = 'x' OR (deptype = 'e' AND objid = 't'::regclass) ORDER BY 1;
--> (object text, deptype char)
--> function g() | x
--> index i | x
--> table t | e
DROP EXTENSION hstore;
SELECT to_regclass('t') AS t, to_regclass('i') AS i, to_regproc('f') AS f, to_regproc('g') AS g;
--> (t regclass, i regclass, f regproc, g regproc)
--> NULL | NULL | f | NULL
SELECT count(*) FROM pg_depend WHERE deptype = 'x';
--> (count int8)
--> 0

CREATE FUNCTION tell() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN RAISE NOTICE '%', (SELECT object_identity FROM pg_event_trigger_ddl_commands()); END$$;
CREATE EVENT TRIGGER tell ON ddl_command_end WHEN TAG IN ('ALTER TABLE', 'ALTER FUNCTION', 'ALTER EXTENSION') EXECUTE FUNCTION tell();
CREATE EXTENSION hstore;
ALTER FUNCTION f() DEPENDS ON EXTENSION hstore;
--> NOTICE | 00000 | objects_of_extensions.f()
ALTER EXTENSION hstore ADD TABLE u;
--> NOTICE | 00000 | hstore
CREATE TABLE numbered (a serial);
ALTER TABLE numbered SET SCHEMA public;
--> NOTICE | 00000 | public.numbered
