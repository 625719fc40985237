-- In whose name a role grants, and where its options may go.

CREATE ROLE options_owner;
CREATE ROLE options_ann;
CREATE ROLE options_bob;
CREATE ROLE options_member IN ROLE options_ann, options_bob;
GRANT ALL ON SCHEMA grant_options TO PUBLIC;
SET ROLE options_owner;
CREATE TABLE notes (a int);
GRANT INSERT, UPDATE, DELETE ON notes TO options_ann WITH GRANT OPTION;
GRANT SELECT ON notes TO options_bob WITH GRANT OPTION;

-- The grantor is the role that may grant what is wanted, not the role that may grant most.
SET ROLE options_member;
GRANT SELECT, TRIGGER ON notes TO PUBLIC;
--> WARNING | 01007 | not all privileges were granted for "notes"
GRANT SELECT (a) ON notes TO PUBLIC;
SELECT relacl::text, attacl::text FROM pg_class JOIN pg_attribute ON attrelid = oid WHERE oid = 'notes'::regclass AND attname = 'a';
--> (relacl text, attacl text)
--> {options_owner=arwdDxt/options_owner,options_ann=a*w*d*/options_owner,options_bob=r*/options_owner,=r/options_bob} | {=r/options_bob}

-- A role cannot keep a privilege by granting it to itself.
SET ROLE options_bob;
GRANT SELECT ON notes TO options_bob WITH GRANT OPTION;
--> ERROR | 0LP01 | grant options cannot be granted back to your own grantor
GRANT SELECT ON notes TO options_bob;
-- Options may go back to the owner, and on to others after that.
GRANT SELECT ON notes TO options_owner WITH GRANT OPTION;
GRANT SELECT ON notes TO options_ann WITH GRANT OPTION;
SET ROLE options_owner;
REVOKE SELECT ON notes FROM options_bob CASCADE;
SELECT has_table_privilege('options_bob', 'notes', 'SELECT');
--> (has_table_privilege bool)
--> f

-- Default privileges are sorted, so that the built-in ones are recognized.
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON FUNCTIONS TO PUBLIC;
SELECT count(*) FROM pg_default_acl WHERE defaclrole = 'options_owner'::regrole;
--> (count int8)
--> 0
ALTER DEFAULT PRIVILEGES IN SCHEMA grant_options GRANT SELECT ON TABLES TO options_bob, PUBLIC;
CREATE TABLE later ();
SELECT relacl::text FROM pg_class WHERE oid = 'later'::regclass;
--> (relacl text)
--> {=r/options_owner,options_owner=arwdDxt/options_owner,options_bob=r/options_owner}

-- DROP OWNED of a grantee leaves an empty list of defaults, and removes one that is built in again.
ALTER DEFAULT PRIVILEGES REVOKE ALL ON FUNCTIONS FROM PUBLIC, options_owner;
ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO options_bob;
RESET ROLE;
DROP OWNED BY options_bob;
SELECT defaclobjtype::text, defaclacl::text FROM pg_default_acl WHERE defaclrole = 'options_owner'::regrole ORDER BY 1;
--> (defaclobjtype text, defaclacl text)
--> f | {}
--> r | {=r/options_owner}

DROP OWNED BY options_owner;
DROP ROLE options_member, options_ann, options_bob, options_owner;
