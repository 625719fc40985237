-- Scripts that give all functions and views of a schema away also meet those of extensions.
CREATE ROLE extension_owners_a;
CREATE ROLE extension_owners_b;
GRANT USAGE ON SCHEMA extension_owners TO PUBLIC;
CREATE EXTENSION citext;
CREATE EXTENSION pg_stat_statements;
CREATE EXTENSION moddatetime;
GRANT EXECUTE ON FUNCTION citext_ne TO extension_owners_b;
DO $$
DECLARE
  f regprocedure;
BEGIN
  FOR f IN SELECT oid FROM pg_proc WHERE pronamespace = 'extension_owners'::regnamespace LOOP
    EXECUTE format('ALTER ROUTINE %s OWNER TO extension_owners_a', f);
  END LOOP;
END $$;
ALTER PROCEDURE citext_ne(citext, citext) OWNER TO extension_owners_b;
--> ERROR | 42809 | citext_ne(citext, citext) is not a procedure
ALTER AGGREGATE citext_ne(citext, citext) OWNER TO extension_owners_b;
--> ERROR | 42809 | function citext_ne(citext, citext) is not an aggregate
ALTER VIEW pg_stat_statements OWNER TO extension_owners_a;
CREATE VIEW owners AS
  SELECT proname::text AS name, proowner::regrole AS owner, proacl::text AS acl FROM pg_proc
  WHERE proname IN ('citext_eq', 'citext_ne', 'moddatetime', 'pg_stat_statements_reset')
  UNION ALL
  SELECT relname, relowner::regrole, relacl::text FROM pg_class WHERE relname = 'pg_stat_statements';
SELECT * FROM owners ORDER BY 1;
--> (name text, owner regrole, acl text)
--> citext_eq | extension_owners_a | NULL
--> citext_ne | extension_owners_a | {=X/extension_owners_a,extension_owners_a=X/extension_owners_a,extension_owners_b=X/extension_owners_a}
--> moddatetime | extension_owners_a | NULL
--> pg_stat_statements | extension_owners_a | {extension_owners_a=arwdDxt/extension_owners_a,=r/extension_owners_a}
--> pg_stat_statements_reset | extension_owners_a | {extension_owners_a=X/extension_owners_a}
SELECT viewowner FROM pg_views WHERE viewname = 'pg_stat_statements';
--> (viewowner name)
--> extension_owners_a
SET ROLE extension_owners_b;
ALTER FUNCTION citext_eq OWNER TO extension_owners_b;
--> ERROR | 42501 | must be owner of function citext_eq
SET ROLE extension_owners_a;
REVOKE EXECUTE ON FUNCTION citext_eq FROM PUBLIC;
ALTER FUNCTION citext_eq OWNER TO extension_owners_b;
--> ERROR | 42501 | must be member of role "extension_owners_b"
DROP FUNCTION citext_eq;
--> ERROR | 2BP01 | cannot drop function citext_eq(citext,citext) because extension citext requires it
--> hint: You can drop extension citext instead.
ALTER FUNCTION pg_catalog.lower(text) OWNER TO extension_owners_a;
--> ERROR | 42501 | must be owner of function lower
RESET ROLE;
SELECT has_function_privilege(r, 'citext_eq(citext, citext)', 'EXECUTE')
FROM unnest('{extension_owners_a,extension_owners_b}'::name[]) r;
--> (has_function_privilege bool)
--> t
--> f
REASSIGN OWNED BY extension_owners_a TO extension_owners_b;
DROP ROLE extension_owners_a;
SELECT * FROM owners ORDER BY 1;
--> (name text, owner regrole, acl text)
--> citext_eq | extension_owners_b | {extension_owners_b=X/extension_owners_b}
--> citext_ne | extension_owners_b | {=X/extension_owners_b,extension_owners_b=X/extension_owners_b}
--> moddatetime | extension_owners_b | NULL
--> pg_stat_statements | extension_owners_b | {extension_owners_b=arwdDxt/extension_owners_b,=r/extension_owners_b}
--> pg_stat_statements_reset | extension_owners_b | {extension_owners_b=X/extension_owners_b}
DROP EXTENSION pg_stat_statements, moddatetime;
SELECT count(*) > 0 FROM pg_shdepend WHERE refobjid = 'extension_owners_b'::regrole AND deptype = 'o';
--> (?column? bool)
--> t
DO $$ BEGIN DROP OWNED BY extension_owners_b; EXCEPTION WHEN dependent_objects_still_exist THEN RAISE NOTICE 'needed'; END $$;
--> NOTICE | 00000 | needed
DROP EXTENSION citext;
DROP ROLE extension_owners_b;
CREATE EXTENSION citext;
SELECT name, acl, owner::oid = 10 FROM owners ORDER BY 1;
--> (name text, acl text, ?column? bool)
--> citext_eq | NULL | t
--> citext_ne | NULL | t
-- So do scripts for types, operators and dictionaries.
CREATE ROLE extension_owners_c;
CREATE EXTENSION unaccent;
CREATE EXTENSION lo;
REVOKE USAGE ON TYPE citext FROM PUBLIC;
ALTER TYPE citext OWNER TO extension_owners_c;
ALTER TYPE _citext OWNER TO extension_owners_c;
--> ERROR | 42809 | cannot alter array type citext[]
--> hint: You can alter type citext, which will alter the array type as well.
ALTER DOMAIN citext OWNER TO extension_owners_c;
--> ERROR | 42809 | citext is not a domain
ALTER DOMAIN lo OWNER TO extension_owners_c;
ALTER FUNCTION lo_manage OWNER TO extension_owners_c;
ALTER FUNCTION lo_manage SECURITY DEFINER;
ALTER OPERATOR = (citext, citext) OWNER TO extension_owners_c;
ALTER OPERATOR CLASS citext_ops USING btree OWNER TO extension_owners_c;
ALTER OPERATOR FAMILY citext_ops USING hash OWNER TO extension_owners_c;
ALTER TEXT SEARCH DICTIONARY unaccent OWNER TO extension_owners_c;
CREATE VIEW given AS
  SELECT * FROM (
    SELECT typname::text AS name, typowner::regrole AS owner, typacl::text AS more FROM pg_type
    UNION ALL SELECT oprname, oprowner, NULL FROM pg_operator
    UNION ALL SELECT opcname, opcowner, 'class' FROM pg_opclass
    UNION ALL SELECT opfname, opfowner, 'family' FROM pg_opfamily
    UNION ALL SELECT proname, proowner, prosecdef::text FROM pg_proc
    UNION ALL SELECT dictname, dictowner, dictinitoption FROM pg_ts_dict) AS every
  WHERE owner::text LIKE 'extension\_owners%';
SET ROLE extension_owners_c;
ALTER TEXT SEARCH DICTIONARY unaccent (RULES = 'unaccent');
COMMENT ON TYPE citext IS 'mine';
SELECT has_type_privilege('citext', 'USAGE WITH GRANT OPTION');
--> (has_type_privilege bool)
--> t
ALTER OPERATOR <> (citext, citext) OWNER TO extension_owners_c;
--> ERROR | 42501 | must be owner of operator <>
ALTER OPERATOR CLASS citext_ops USING hash OWNER TO extension_owners_c;
--> ERROR | 42501 | must be owner of operator class citext_ops
ALTER TYPE int4 OWNER TO extension_owners_c;
--> ERROR | 42501 | must be owner of type integer
RESET ROLE;
-- Members keep their owners and attributes in another schema.
CREATE SCHEMA extension_owners_moved;
ALTER EXTENSION lo SET SCHEMA extension_owners_moved;
SELECT * FROM given ORDER BY name COLLATE "C", more;
--> (name text, owner regrole, more text)
--> = | extension_owners_c | NULL
--> _citext | extension_owners_c | NULL
--> _lo | extension_owners_c | NULL
--> citext | extension_owners_c | {extension_owners_c=U/extension_owners_c}
--> citext_ops | extension_owners_c | class
--> citext_ops | extension_owners_c | family
--> lo | extension_owners_c | NULL
--> lo_manage | extension_owners_c | true
--> unaccent | extension_owners_c | rules = 'unaccent'
CREATE ROLE extension_owners_d;
REASSIGN OWNED BY extension_owners_c TO extension_owners_d;
DROP ROLE extension_owners_c;
SELECT owner, count(*) FROM given GROUP BY 1;
--> (owner regrole, count int8)
--> extension_owners_d | 9
DROP EXTENSION citext, unaccent, lo;
DROP ROLE extension_owners_d;
DROP SCHEMA extension_owners_moved;
