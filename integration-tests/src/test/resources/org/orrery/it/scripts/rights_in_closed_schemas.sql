-- Without USAGE of their schema, not even the owner can name objects.
CREATE ROLE closed_owner;
CREATE SCHEMA closed;
GRANT ALL ON SCHEMA closed TO closed_owner;
GRANT ALL ON SCHEMA rights_in_closed_schemas TO closed_owner;
SET ROLE closed_owner;
CREATE TYPE closed.pair AS (a int, b int);
CREATE TYPE mood AS ENUM ('calm');
CREATE DOMAIN closed.whole AS int;
CREATE TABLE closed.t (a int UNIQUE DEFERRABLE, b int);
CREATE STATISTICS closed.joint ON a, b FROM closed.t;
CREATE FUNCTION closed.rank(mood) RETURNS int RETURN 1;
CREATE OPERATOR closed.=== (FUNCTION = int4eq, LEFTARG = int, RIGHTARG = int);
RESET ROLE;
REVOKE ALL ON SCHEMA closed FROM closed_owner;
SET ROLE closed_owner;
REVOKE ALL ON TYPE closed.pair FROM PUBLIC;
--> ERROR | 42501 | permission denied for schema closed
REVOKE ALL ON TYPE closed.missing FROM PUBLIC;
--> ERROR | 42501 | permission denied for schema closed
GRANT USAGE ON DOMAIN closed.whole TO PUBLIC;
--> ERROR | 42501 | permission denied for schema closed
COMMENT ON COLUMN closed.pair.a IS 'x';
--> ERROR | 42501 | permission denied for schema closed
CREATE TABLE typed OF closed.pair;
--> ERROR | 42501 | permission denied for schema closed
COMMENT ON STATISTICS closed.joint IS 'x';
--> ERROR | 42501 | permission denied for schema closed
ALTER STATISTICS closed.joint SET STATISTICS 1;
--> ERROR | 42501 | permission denied for schema closed
DROP STATISTICS closed.joint;
--> ERROR | 42501 | permission denied for schema closed
COMMENT ON OPERATOR closed.=== (int, int) IS 'x';
--> ERROR | 42501 | permission denied for schema closed
ALTER OPERATOR closed.=== (int, int) SET (RESTRICT = NONE);
--> ERROR | 42501 | permission denied for schema closed
DROP OPERATOR closed.=== (int, int);
--> ERROR | 42501 | permission denied for schema closed
CREATE OPERATOR !!! (FUNCTION = closed.rank, RIGHTARG = mood);
--> ERROR | 42501 | permission denied for schema closed
CREATE CAST (mood AS int) WITH FUNCTION closed.rank(mood);
--> ERROR | 42501 | permission denied for schema closed
BEGIN;
SET CONSTRAINTS closed.t_a_key DEFERRED;
--> ERROR | 42501 | permission denied for schema closed
ROLLBACK;
RESET ROLE;
-- CREATE is enough to put an operator there.
GRANT CREATE ON SCHEMA closed TO closed_owner;
SET ROLE closed_owner;
CREATE OPERATOR closed.### (FUNCTION = int4pl, LEFTARG = int, RIGHTARG = int);
CREATE OPERATOR #+# (FUNCTION = int4pl, LEFTARG = int, RIGHTARG = int);
ALTER OPERATOR #+# (int, int) SET SCHEMA closed;
-- The session's own schema is open.
CREATE TEMP TABLE closed_passing (a int UNIQUE DEFERRABLE, b int);
BEGIN;
SET CONSTRAINTS pg_temp.closed_passing_a_key DEFERRED;
COMMIT;
CREATE STATISTICS pg_temp.closed_joint ON a, b FROM closed_passing;
DROP STATISTICS pg_temp.closed_joint;
CREATE OPERATOR pg_temp.### (FUNCTION = int4pl, LEFTARG = int, RIGHTARG = int);
DROP OPERATOR pg_temp.### (int, int);
RESET ROLE;
SET client_min_messages = warning;
DROP OWNED BY closed_owner CASCADE;
DROP ROLE closed_owner;
