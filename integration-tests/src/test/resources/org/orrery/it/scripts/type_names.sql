-- Names of types as text, with all that SQL writes of a type.

SELECT 'decimal(10,2)'::regtype, 'character varying(5)[]'::regtype, 'timestamp(3) without time zone'::regtype::oid, 'double precision'::regtype, 'int'::regtype, 'varchar'::regtype, 'interval day to second'::regtype, 'bit(3)'::regtype, 'char'::regtype, '"char"'::regtype, 'INT4'::regtype, 'int[3]'::regtype, 'int array'::regtype, 'float(20)'::regtype, 'national character varying(3)'::regtype, 'pg_catalog.int4'::regtype, '_int4'::regtype, 'time with time zone'::regtype, ' text '::regtype, 'numeric'::regtype, 'bpchar'::regtype, 'real'::regtype, 'bigint'::regtype, 'timestamptz(2)'::regtype;
--> (regtype regtype, regtype regtype, oid oid, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype, regtype regtype)
--> numeric | character varying[] | 1114 | double precision | integer | character varying | interval | bit | character | "char" | integer | integer[] | integer[] | real | character varying | integer | integer[] | time with time zone | text | numeric | character | real | bigint | timestamp with time zone
SELECT 'nope'::regtype;
--> ERROR | 42704 | type "nope" does not exist
--> position: 8
SELECT 'nope.x'::regtype;
--> ERROR | 3F000 | schema "nope" does not exist
--> position: 8
SELECT 'foo bar'::regtype;
--> ERROR | 42601 | syntax error at or near "bar"
--> position: 8
--> context: invalid type name "foo bar"
SELECT 'int('::regtype;
--> ERROR | 42601 | syntax error at or near "("
--> position: 8
--> context: invalid type name "int("
SELECT to_regtype('nope'), to_regtype('decimal(10,2)'), to_regtype('nope.x'), to_regtype('int4[]');
--> (to_regtype regtype, to_regtype regtype, to_regtype regtype, to_regtype regtype)
--> NULL | numeric | NULL | integer[]
SELECT to_regtype('foo bar');
--> ERROR | 42601 | syntax error at or near "bar"
--> position: 5
--> context: invalid type name "foo bar"
SELECT 'int; drop'::regtype;
--> ERROR | 42601 | syntax error at or near ";"
--> position: 8
--> context: invalid type name "int; drop"
SELECT 'to_char(timestamp with time zone, text)'::regprocedure, 'round(numeric, int)'::regprocedure, 'round(decimal(10,2),int4)'::regprocedure;
--> (regprocedure regprocedure, regprocedure regprocedure, regprocedure regprocedure)
--> to_char(timestamp with time zone,text) | round(numeric,integer) | round(numeric,integer)

-- Signatures name types that the search path does not lead to with their schemas.
CREATE SCHEMA other_names;
CREATE TYPE other_names.kind AS ENUM ('a');
CREATE FUNCTION other_names.f(k other_names.kind, n int[]) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE PROCEDURE other_names.p(k other_names.kind) LANGUAGE sql AS 'SELECT 1';
SELECT 'other_names.f'::regproc::regprocedure, 'other_names.p(other_names.kind)'::regprocedure;
--> (regprocedure regprocedure, regprocedure regprocedure)
--> other_names.f(other_names.kind,integer[]) | other_names.p(other_names.kind)
SELECT nope('a'::other_names.kind, 1);
--> ERROR | 42883 | function nope(other_names.kind, integer) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
SELECT 'a'::other_names.kind + 1;
--> ERROR | 42883 | operator does not exist: other_names.kind + integer
--> position: 30
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
DROP TYPE other_names.kind;
--> ERROR | 2BP01 | cannot drop type other_names.kind because other objects depend on it
--> detail: function other_names.f(other_names.kind,integer[]) depends on type other_names.kind¶function other_names.p(other_names.kind) depends on type other_names.kind
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TYPE other_names.kind CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to function other_names.f(other_names.kind,integer[])¶drop cascades to function other_names.p(other_names.kind)
DROP SCHEMA other_names;

select ''::regtype;
--> ERROR | 42601 | invalid type name ""
--> position: 8
select 1::numeric(1.5);
--> ERROR | 22P02 | invalid input syntax for type integer: "1.5"
--> position: 11
select 1::int4(2);
--> ERROR | 42601 | type modifier is not allowed for type "int4"
--> position: 11
select '{}'::pg_catalog.text(2)[];
--> ERROR | 42601 | type modifier is not allowed for type "pg_catalog.text[]"
--> position: 14
