-- Users' members of a built-in operator family.
CREATE TYPE big;
CREATE FUNCTION big_in(cstring) RETURNS big STRICT IMMUTABLE LANGUAGE internal AS 'int8in';
--> NOTICE | 42809 | return type big is only a shell
CREATE FUNCTION big_out(big) RETURNS cstring STRICT IMMUTABLE LANGUAGE internal AS 'int8out';
--> NOTICE | 42809 | argument type big is only a shell
CREATE TYPE big (input = big_in, output = big_out, like = int8);
CREATE FUNCTION same(big, big) RETURNS bool STRICT IMMUTABLE LANGUAGE internal AS 'int8eq';
CREATE OPERATOR = (function = same, leftarg = big, rightarg = big, restrict = eqjoinsel);
--> ERROR | 42883 | function eqjoinsel(internal, oid, internal, integer) does not exist
CREATE OPERATOR = (function = same, leftarg = big, rightarg = big, restrict = eqsel);
ALTER OPERATOR FAMILY integer_ops USING btree ADD OPERATOR 3 = (big, big);
ALTER OPERATOR FAMILY integer_ops USING btree ADD OPERATOR 3 = (int, int);
--> ERROR | 42710 | operator 3(integer,integer) already exists in operator family "integer_ops"
SELECT opfname, amopstrategy FROM pg_amop JOIN pg_opfamily f ON f.oid = amopfamily WHERE amoplefttype = 'big'::regtype;
--> (opfname name, amopstrategy int2)
--> integer_ops | 3
DROP OPERATOR = (big, big);
SELECT count(*) FROM pg_amop WHERE amoplefttype = 'big'::regtype;
--> (count int8)
--> 0
