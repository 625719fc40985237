-- Arrays of domains: each element meets the domain's rules.
CREATE DOMAIN pos AS int CHECK (VALUE > 0);
CREATE DOMAIN code AS varchar(3) NOT NULL;
CREATE TABLE t (a pos[], c code[]);
INSERT INTO t VALUES ('{1,2}', '{abc}');
--> 1 row
INSERT INTO t SELECT text '{1,-2}'::pos[], '{abc}';
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: domain_arrays
--> type: pos
--> constraint: pos_check
INSERT INTO t VALUES (ARRAY[1,0], '{abc}');
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: domain_arrays
--> type: pos
--> constraint: pos_check
INSERT INTO t SELECT '{1}', ARRAY['abcd'];
--> ERROR | 22001 | value too long for type character varying(3)
INSERT INTO t VALUES ('{1}', ARRAY['a',NULL]);
--> ERROR | 23502 | domain code does not allow null values
--> schema: domain_arrays
--> type: code
INSERT INTO t VALUES ('{1,NULL}', NULL);
--> 1 row
INSERT INTO t VALUES ('{}', '{}');
--> 1 row
UPDATE t SET a[1] = -5;
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: domain_arrays
--> type: pos
--> constraint: pos_check
UPDATE t SET a[1] = 5;
--> 3 rows
SELECT a::text AS shown, a[1] AS first, c::text FROM t ORDER BY 1;
--> (shown text, first int4, c text)
--> {5,2} | 5 | {abc}
--> {5,NULL} | 5 | NULL
--> {5} | 5 | {}
SELECT ARRAY[1,2]::pos[]::text, ARRAY[1::pos, 2], ARRAY[[1,2],[3,4]]::pos[]::text;
--> (array text, array _int4, array text)
--> {1,2} | {1,2} | {{1,2},{3,4}}
SELECT ARRAY[1,-2]::pos[];
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: domain_arrays
--> type: pos
--> constraint: pos_check
SELECT count(*) FROM t WHERE a = '{5,2}';
--> (count int8)
--> 1
SELECT unnest(a) FROM t ORDER BY 1;
--> (unnest int4)
--> 2
--> 5
--> 5
--> 5
--> NULL
SELECT 5 = ANY (a) FROM t ORDER BY 1;
--> (?column? bool)
--> t
--> t
--> t
SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0;
--> (attname name, format_type text)
--> a | pos[]
--> c | code[]
SELECT typname, typcategory, typelem::regtype, typarray::regtype FROM pg_type WHERE typname IN ('_pos', 'pos') ORDER BY 1;
--> (typname name, typcategory char, typelem regtype, typarray regtype)
--> _pos | A | pos | -
--> pos | N | - | pos[]
ALTER DOMAIN pos ADD CHECK (VALUE < 4);
--> ERROR | 0A000 | cannot alter type "pos" because column "t.a" uses it
ALTER DOMAIN pos SET NOT NULL;
--> ERROR | 0A000 | cannot alter type "pos" because column "t.a" uses it
ALTER DOMAIN pos DROP CONSTRAINT pos_check;
INSERT INTO t VALUES ('{-1}');
--> 1 row
CREATE DOMAIN small AS int CHECK (VALUE < 10);
CREATE DOMAIN smalls AS small[] CHECK (cardinality(VALUE) < 3);
CREATE TABLE u (l smalls);
INSERT INTO u VALUES (ARRAY[1, 2]);
--> 1 row
INSERT INTO u VALUES (ARRAY[1, 20]);
--> ERROR | 23514 | value for domain small violates check constraint "small_check"
--> schema: domain_arrays
--> type: small
--> constraint: small_check
INSERT INTO u VALUES (ARRAY[1, 2, 3]);
--> ERROR | 23514 | value for domain smalls violates check constraint "smalls_check"
--> schema: domain_arrays
--> type: smalls
--> constraint: smalls_check
CREATE FUNCTION total(small[]) RETURNS bigint LANGUAGE sql AS 'SELECT sum(v) FROM unnest($1) AS v';
SELECT total(ARRAY[1, 2]::small[]);
--> (total int8)
--> 3
CREATE FUNCTION largest(a small[]) RETURNS small LANGUAGE plpgsql AS $$
DECLARE b small[] := a || 5;
BEGIN
  b[1] := 3;
  b[2] := 11;
  RETURN b[1];
END $$;
SELECT largest(ARRAY[1]::small[]);
--> ERROR | 23514 | value for domain small violates check constraint "small_check"
--> context: PL/pgSQL function largest(small[]) line 5 at assignment
--> schema: domain_arrays
--> type: small
--> constraint: small_check
DROP DOMAIN pos;
--> ERROR | 2BP01 | cannot drop type pos because other objects depend on it
--> detail: column a of table t depends on type pos[]
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP DOMAIN pos CASCADE;
--> NOTICE | 00000 | drop cascades to column a of table t
SELECT attname FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0 AND NOT attisdropped;
--> (attname name)
--> c

-- VALUE with a subscript is shown in parentheses.
create domain positive_first as int[] check (value[1] > 0 and value <> '{1}');
select pg_get_constraintdef(oid) from pg_constraint where contypid = 'positive_first'::regtype;
--> (pg_get_constraintdef text)
--> CHECK ((((VALUE)[1] > 0) AND (VALUE <> '{1}'::integer[])))

-- Two conversions to a type whose parts have a domain are the same expression.
create domain above_zero as int check (value > 0);
create table counted(a int);
insert into counted values (1), (1), (2);
--> 3 rows
select array[a]::above_zero[]::text, count(*) from counted group by array[a]::above_zero[] order by 1;
--> (array text, count int8)
--> {1} | 2
--> {2} | 1
create unique index on counted((array[a]::above_zero[])) where a > 1;
insert into counted values (2) on conflict ((array[a]::above_zero[])) where a > 1 do nothing;
