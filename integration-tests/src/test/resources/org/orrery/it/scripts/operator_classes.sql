-- Operator classes and families as definitions.
CREATE FUNCTION backwards(int, int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT $2 - $1';
CREATE FUNCTION near(int, int) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT $1 = $2';
CREATE FUNCTION spread(int, int8) RETURNS int8 LANGUAGE sql IMMUTABLE AS 'SELECT $1 + $2';
CREATE OPERATOR === (LEFTARG = int, RIGHTARG = int, FUNCTION = near);
CREATE OPERATOR FAMILY loose USING btree;
CREATE OPERATOR FAMILY loose USING btree;
--> ERROR | 42710 | operator family "loose" for access method "btree" already exists
CREATE OPERATOR FAMILY loose USING hash;
CREATE OPERATOR FAMILY loose USING missing;
--> ERROR | 42704 | access method "missing" does not exist

-- Classes.
CREATE OPERATOR CLASS reversed FOR TYPE int USING btree AS OPERATOR 1 >, OPERATOR 3 === (int, int), FUNCTION 1 backwards(int, int);
CREATE OPERATOR CLASS reversed FOR TYPE int USING btree AS STORAGE int;
--> ERROR | 42710 | operator class "reversed" for access method "btree" already exists
CREATE OPERATOR CLASS spreading FOR TYPE int USING hash FAMILY loose AS OPERATOR 1 =, FUNCTION 2 spread(int, int8);
CREATE OPERATOR CLASS x DEFAULT FOR TYPE int USING btree AS OPERATOR 1 <;
--> ERROR | 42710 | could not make operator class "x" be default for type pg_catalog.int4
--> detail: Operator class "int4_ops" already is the default.
CREATE OPERATOR CLASS x FOR TYPE int USING btree AS OPERATOR 6 <;
--> ERROR | 42P17 | invalid operator number 6, must be between 1 and 5
CREATE OPERATOR CLASS x FOR TYPE int USING btree AS OPERATOR 1 <, OPERATOR 1 >;
--> ERROR | 42P17 | operator number 1 for (integer,integer) appears more than once
CREATE OPERATOR CLASS x FOR TYPE int USING btree AS OPERATOR 1 +;
--> ERROR | 42P17 | index search operators must return boolean
CREATE OPERATOR CLASS x FOR TYPE int USING btree AS OPERATOR 1 <<<;
--> ERROR | 42883 | operator does not exist: integer <<< integer
CREATE OPERATOR CLASS x FOR TYPE int USING btree AS FUNCTION 1 near(int, int);
--> ERROR | 42P17 | btree comparison functions must return integer
CREATE OPERATOR CLASS x FOR TYPE int USING hash AS FUNCTION 1 backwards(int, int);
--> ERROR | 42P17 | hash function 1 must have one argument
CREATE OPERATOR CLASS x FOR TYPE int USING btree AS STORAGE text;
--> ERROR | 42P17 | storage type cannot be different from data type for access method "btree"
CREATE OPERATOR CLASS x FOR TYPE int USING btree FAMILY missing AS STORAGE int;
--> ERROR | 42704 | operator family "missing" does not exist for access method "btree"
CREATE OPERATOR CLASS x FOR TYPE missing USING btree AS STORAGE int;
--> ERROR | 42704 | type "missing" does not exist
SELECT opcname, opfname, opcintype::regtype, opcdefault, pg_opclass_is_visible(c.oid) FROM pg_opclass c JOIN pg_opfamily f ON f.oid = opcfamily WHERE opcnamespace = 'operator_classes'::regnamespace ORDER BY 1;
--> (opcname name, opfname name, opcintype regtype, opcdefault bool, pg_opclass_is_visible bool)
--> reversed | reversed | integer | f | t
--> spreading | loose | integer | f | t

-- Loose members.
ALTER OPERATOR FAMILY loose USING btree ADD OPERATOR 1 < (int4, int2), OPERATOR 3 === (int, int), FUNCTION 1 backwards(int, int);
ALTER OPERATOR FAMILY loose USING btree ADD OPERATOR 1 < (int4, int2);
--> ERROR | 42710 | operator 1(integer,smallint) already exists in operator family "loose"
ALTER OPERATOR FAMILY loose USING btree ADD OPERATOR 2 <;
--> ERROR | 42601 | operator argument types must be specified in ALTER OPERATOR FAMILY
ALTER OPERATOR FAMILY loose USING btree ADD STORAGE int;
--> ERROR | 42601 | STORAGE cannot be specified in ALTER OPERATOR FAMILY
ALTER OPERATOR FAMILY loose USING btree ADD FUNCTION 0 backwards(int, int);
--> ERROR | 42P17 | invalid function number 0, must be between 1 and 5
ALTER OPERATOR FAMILY loose USING btree ADD OPERATOR 2 < (int, int) FOR ORDER BY integer_ops;
--> ERROR | 42P17 | access method "btree" does not support ordering operators
ALTER OPERATOR FAMILY loose USING btree DROP OPERATOR 2 (int, int);
--> ERROR | 42704 | operator 2(integer,integer) does not exist in operator family "loose"
ALTER OPERATOR FAMILY loose USING btree DROP OPERATOR 2 (int, int, int);
--> ERROR | 42601 | one or two argument types must be specified
ALTER OPERATOR FAMILY loose USING btree DROP FUNCTION 1 (int);
ALTER OPERATOR FAMILY reversed USING btree DROP OPERATOR 1 (int, int);
--> ERROR | 2BP01 | cannot drop operator 1 (integer, integer) of operator family reversed for access method btree: >(integer,integer) because operator class reversed for access method btree requires it
--> hint: You can drop operator class reversed for access method btree instead.
SELECT opfname, amopstrategy, amopopr::regoperator FROM pg_amop JOIN pg_opfamily f ON f.oid = amopfamily WHERE opfnamespace = 'operator_classes'::regnamespace ORDER BY 1, 2, amopmethod;
--> (opfname name, amopstrategy int2, amopopr regoperator)
--> loose | 1 | <(integer,smallint)
--> loose | 1 | =(integer,integer)
--> loose | 3 | ===(integer,integer)
--> reversed | 1 | >(integer,integer)
--> reversed | 3 | ===(integer,integer)
SELECT opfname, amprocnum, amproc FROM pg_amproc JOIN pg_opfamily f ON f.oid = amprocfamily WHERE opfnamespace = 'operator_classes'::regnamespace ORDER BY 1, 2;
--> (opfname name, amprocnum int2, amproc regproc)
--> loose | 2 | spread
--> reversed | 1 | backwards

-- Names, comments and dependencies.
ALTER OPERATOR FAMILY reversed USING btree RENAME TO loose;
--> ERROR | 42710 | operator family "loose" for access method "btree" already exists in schema "operator_classes"
ALTER OPERATOR CLASS reversed USING btree RENAME TO turned;
ALTER OPERATOR CLASS turned USING btree SET SCHEMA missing;
--> ERROR | 3F000 | schema "missing" does not exist
COMMENT ON OPERATOR CLASS turned USING btree IS 'turned';
SELECT obj_description(oid, 'pg_opclass') FROM pg_opclass WHERE opcname = 'turned';
--> (obj_description text)
--> turned
DROP FUNCTION backwards;
--> ERROR | 2BP01 | cannot drop function backwards(integer,integer) because other objects depend on it
--> detail: operator class turned for access method btree depends on function backwards(integer,integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP OPERATOR === (int, int) CASCADE;
--> NOTICE | 00000 | drop cascades to operator class turned for access method btree
DROP OPERATOR FAMILY loose USING hash;
DROP OPERATOR CLASS spreading USING hash;
--> ERROR | 42704 | operator class "spreading" does not exist for access method "hash"
DROP OPERATOR CLASS IF EXISTS spreading USING hash;
--> NOTICE | 00000 | operator class "spreading" does not exist for access method "hash", skipping
DROP OPERATOR FAMILY IF EXISTS missing.loose USING hash;
--> NOTICE | 00000 | schema "missing" does not exist, skipping
DROP OPERATOR FAMILY IF EXISTS loose USING missing;
--> ERROR | 42704 | access method "missing" does not exist

-- Groups of a base type that is stored as a number.
set client_min_messages = warning;
create type tally;
create function tally_in(cstring) returns tally strict immutable language internal as 'int8in';
create function tally_out(tally) returns cstring strict immutable language internal as 'int8out';
create type tally (input = tally_in, output = tally_out, like = int8);
create function tally_eq(tally, tally) returns bool strict immutable language internal as 'int8eq';
create function tally_hash(tally) returns int strict immutable language internal as 'hashint8';
create operator = (leftarg = tally, rightarg = tally, function = tally_eq, hashes);
create operator class tally_ops default for type tally using hash as operator 1 =, function 1 tally_hash(tally);
select a, count(*) from (values ('10'::tally), ('-2'), ('10')) v(a) group by a order by 2;
--> (a tally, count int8)
--> -2 | 1
--> 10 | 2
