-- CREATE LANGUAGE with the handler of PL/pgSQL.
CREATE TRUSTED LANGUAGE second HANDLER plpgsql_call_handler INLINE plpgsql_inline_handler VALIDATOR plpgsql_validator;
CREATE LANGUAGE bare HANDLER plpgsql_call_handler;
CREATE LANGUAGE bare HANDLER plpgsql_call_handler;
--> ERROR | 42710 | language "bare" already exists
CREATE LANGUAGE odd HANDLER int4pl;
--> ERROR | 42883 | function int4pl() does not exist
CREATE FUNCTION one() RETURNS int LANGUAGE second AS 'BEGIN RETURN 1; END';
CREATE FUNCTION unchecked() RETURNS int LANGUAGE bare AS 'nonsense';
DO LANGUAGE second 'BEGIN RAISE NOTICE ''%'', one(); END';
--> NOTICE | 00000 | 1
DO LANGUAGE bare 'BEGIN END';
--> ERROR | 0A000 | language "bare" does not support inline code execution
ALTER LANGUAGE second RENAME TO bare;
--> ERROR | 42710 | language "bare" already exists
ALTER LANGUAGE second RENAME TO "Third";
SELECT one(), lanname FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE proname = 'one';
--> (one int4, lanname name)
--> 1 | Third
GRANT USAGE ON LANGUAGE bare TO pg_monitor;
--> ERROR | 42809 | language "bare" is not trusted
--> detail: GRANT and REVOKE are not allowed on untrusted languages, because only superusers can use untrusted languages.
REVOKE USAGE ON LANGUAGE "Third" FROM PUBLIC;
SELECT lanname, lanispl, lanpltrusted, laninline <> 0, lanacl IS NULL FROM pg_language ORDER BY oid;
--> (lanname name, lanispl bool, lanpltrusted bool, ?column? bool, ?column? bool)
--> internal | f | f | f | t
--> c | f | f | f | t
--> sql | f | t | f | t
--> plpgsql | t | t | t | t
--> Third | t | t | t | f
--> bare | t | f | f | t
SET ROLE pg_monitor;
DO LANGUAGE "Third" 'BEGIN END';
--> ERROR | 42501 | permission denied for language Third
CREATE LANGUAGE mine HANDLER plpgsql_call_handler;
--> ERROR | 42501 | must be superuser to create custom procedural language
DROP LANGUAGE "Third";
--> ERROR | 42501 | must be owner of language Third
RESET ROLE;
ALTER LANGUAGE plpgsql OWNER TO pg_monitor;
SELECT one(), lanowner::regrole FROM pg_language WHERE lanname = 'plpgsql';
--> (one int4, lanowner regrole)
--> 1 | pg_monitor
ALTER LANGUAGE plpgsql OWNER TO CURRENT_USER;
DROP LANGUAGE "Third";
--> ERROR | 2BP01 | cannot drop language Third because other objects depend on it
--> detail: function one() depends on language Third
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP LANGUAGE "Third" CASCADE;
--> NOTICE | 00000 | drop cascades to function one()
DROP LANGUAGE sql;
--> ERROR | 2BP01 | cannot drop language sql because it is required by the database system
DROP LANGUAGE IF EXISTS "Third";
--> NOTICE | 00000 | language "Third" does not exist, skipping
