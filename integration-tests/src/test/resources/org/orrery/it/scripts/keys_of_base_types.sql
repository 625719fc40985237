-- A user's base type whose default class has the order of its built-in type: keys, partitions, ranges, arrays.
CREATE TYPE code;
CREATE FUNCTION code_in(cstring) RETURNS code LANGUAGE internal STRICT IMMUTABLE AS 'int8in';
--> NOTICE | 42809 | return type code is only a shell
CREATE FUNCTION code_out(code) RETURNS cstring LANGUAGE internal STRICT IMMUTABLE AS 'int8out';
--> NOTICE | 42809 | argument type code is only a shell
CREATE TYPE code (INPUT = code_in, OUTPUT = code_out, LIKE = int8);
DO $$
DECLARE
  each text[];
BEGIN
  FOREACH each SLICE 1 IN ARRAY '{{lt,<},{le,<=},{eq,=},{ge,>=},{gt,>}}'::text[] LOOP
    EXECUTE format('CREATE FUNCTION code_%1$s(code, code) RETURNS bool LANGUAGE internal STRICT IMMUTABLE AS ''int8%1$s''', each[1]);
    EXECUTE format('CREATE OPERATOR %s (LEFTARG = code, RIGHTARG = code, FUNCTION = code_%s)', each[2], each[1]);
  END LOOP;
END $$;
CREATE FUNCTION code_cmp(code, code) RETURNS int LANGUAGE internal STRICT IMMUTABLE AS 'btint8cmp';
CREATE OPERATOR CLASS code_ops DEFAULT FOR TYPE code USING btree AS
  OPERATOR 1 <, OPERATOR 2 <=, OPERATOR 3 =, OPERATOR 4 >=, OPERATOR 5 >, FUNCTION 1 code_cmp(code, code);
CREATE TYPE amount;
CREATE FUNCTION amount_in(cstring, oid, int) RETURNS amount LANGUAGE internal STRICT IMMUTABLE AS 'numeric_in';
--> NOTICE | 42809 | return type amount is only a shell
CREATE FUNCTION amount_out(amount) RETURNS cstring LANGUAGE internal STRICT IMMUTABLE AS 'numeric_out';
--> NOTICE | 42809 | argument type amount is only a shell
CREATE TYPE amount (INPUT = amount_in, OUTPUT = amount_out, LIKE = numeric);
DO $$
DECLARE
  each text[];
BEGIN
  FOREACH each SLICE 1 IN ARRAY '{{lt,<},{le,<=},{eq,=},{ge,>=},{gt,>}}'::text[] LOOP
    EXECUTE format('CREATE FUNCTION amount_%1$s(amount, amount) RETURNS bool LANGUAGE internal STRICT IMMUTABLE AS ''numeric_%1$s''', each[1]);
    EXECUTE format('CREATE OPERATOR %s (LEFTARG = amount, RIGHTARG = amount, FUNCTION = amount_%s)', each[2], each[1]);
  END LOOP;
END $$;
CREATE FUNCTION amount_cmp(amount, amount) RETURNS int LANGUAGE internal STRICT IMMUTABLE AS 'numeric_cmp';
CREATE OPERATOR CLASS amount_ops DEFAULT FOR TYPE amount USING btree AS
  OPERATOR 1 <, OPERATOR 2 <=, OPERATOR 3 =, OPERATOR 4 >=, OPERATOR 5 >, FUNCTION 1 amount_cmp(amount, amount);

CREATE TABLE part (k code PRIMARY KEY, price amount UNIQUE);
INSERT INTO part VALUES ('10', '1.0'), ('9', '2'), ('-1', '10');
--> 3 rows
VACUUM FULL part;
INSERT INTO part VALUES ('10', '3');
--> ERROR | 23505 | duplicate key value violates unique constraint "part_pkey"
--> detail: Key (k)=(10) already exists.
--> schema: keys_of_base_types
--> table: part
--> constraint: part_pkey
INSERT INTO part VALUES ('11', '1.00');
--> ERROR | 23505 | duplicate key value violates unique constraint "part_price_key"
--> detail: Key (price)=(1.00) already exists.
--> schema: keys_of_base_types
--> table: part
--> constraint: part_price_key
INSERT INTO part VALUES ('9', '4') ON CONFLICT (k) DO UPDATE SET price = excluded.price;
--> 1 row
SELECT * FROM part ORDER BY k;
--> (k code, price amount)
--> -1 | 10
--> 9 | 4
--> 10 | 1.0
SELECT * FROM part WHERE k = '9' OR price > '5' ORDER BY price DESC;
--> (k code, price amount)
--> -1 | 10
--> 9 | 4
SELECT pg_get_indexdef('part_pkey'::regclass), pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'part_pkey';
--> (pg_get_indexdef text, pg_get_constraintdef text)
--> CREATE UNIQUE INDEX part_pkey ON keys_of_base_types.part USING btree (k) | PRIMARY KEY (k)
CREATE TABLE used (k code REFERENCES part ON DELETE CASCADE, price amount REFERENCES part (price));
INSERT INTO used VALUES ('9', NULL), ('10', '1.000');
--> 2 rows
INSERT INTO used VALUES ('8', NULL);
--> ERROR | 23503 | insert or update on table "used" violates foreign key constraint "used_k_fkey"
--> detail: Key (k)=(8) is not present in table "part".
--> schema: keys_of_base_types
--> table: used
--> constraint: used_k_fkey
DELETE FROM part WHERE k = '9';
--> 1 row
SELECT * FROM used JOIN part USING (k);
--> (k code, price amount, price amount)
--> 10 | 1.000 | 1.0
CREATE UNIQUE INDEX ON used (k);
INSERT INTO used VALUES ('10', NULL);
--> ERROR | 23505 | duplicate key value violates unique constraint "used_k_idx"
--> detail: Key (k)=(10) already exists.
--> schema: keys_of_base_types
--> table: used
--> constraint: used_k_idx
CREATE TABLE split (k code) PARTITION BY RANGE (k);
CREATE TABLE low PARTITION OF split FOR VALUES FROM (MINVALUE) TO ('10');
CREATE TABLE high PARTITION OF split FOR VALUES FROM ('10') TO ('100');
INSERT INTO split VALUES ('9'), ('10'), ('-5');
--> 3 rows
INSERT INTO split VALUES ('100');
--> ERROR | 23514 | no partition of relation "split" found for row
--> detail: Partition key of the failing row contains (k) = (100).
--> schema: keys_of_base_types
--> table: split
SELECT tableoid::regclass, k FROM split WHERE k >= '0' ORDER BY k;
--> (tableoid regclass, k code)
--> low | 9
--> high | 10
SELECT pg_get_partkeydef('split'::regclass), pg_get_partition_constraintdef('high'::regclass);
--> (pg_get_partkeydef text, pg_get_partition_constraintdef text)
--> RANGE (k) | ((k IS NOT NULL) AND (k >= '10'::code) AND (k < '100'::code))
CREATE TYPE codes AS RANGE (subtype = code);
SELECT codes('9', '10'), codes('9', '100') @> '10'::code, codes('1', '5') * codes('3', '20');
--> (codes codes, ?column? bool, ?column? codes)
--> [9,10) | t | [3,5)
SELECT codes('10', '9');
--> ERROR | 22000 | range lower bound must be less than or equal to range upper bound
SELECT ARRAY['9'::code] < ARRAY['10'::code], ARRAY['1.0'::amount] = ARRAY['1.00'::amount];
--> (?column? bool, ?column? bool)
--> t | t
SELECT k, count(*) FROM split GROUP BY k ORDER BY 1;
--> (k code, count int8)
--> -5 | 1
--> 9 | 1
--> 10 | 1
SELECT a FROM (VALUES ('{10}'::amount[]), ('{9.5}'), ('{-1}'), ('{9.50}')) v (a) GROUP BY a ORDER BY a DESC LIMIT 1;
--> (a _amount)
--> {10}
SELECT count(DISTINCT a), max(array_position(a, '9.500')) FROM (VALUES ('{10}'::amount[]), ('{9.5}'), ('{9.50}')) v (a);
--> (count int8, max int4)
--> 2 | 1
SELECT p FROM part p ORDER BY p;
--> (p part)
--> (-1,10)
--> (10,1.0)
SELECT a < b, a = b FROM part a, part b ORDER BY a.k, b.k;
--> (?column? bool, ?column? bool)
--> f | t
--> t | f
--> f | f
--> f | t
CREATE TYPE priced AS (price amount);
SELECT count(DISTINCT p), count(*) FILTER (WHERE p < '(9.6)'::priced) FROM (VALUES ('(10)'::priced), ('(9.5)'), ('(9.50)')) v (p);
--> (count int8, count int8)
--> 2 | 2
CREATE TABLE listed (price amount) PARTITION BY LIST (price);
CREATE TABLE one PARTITION OF listed FOR VALUES IN ('1', '2');
CREATE TABLE other PARTITION OF listed DEFAULT;
INSERT INTO listed VALUES ('1.0'), ('3');
--> 2 rows
CREATE TABLE three PARTITION OF listed FOR VALUES IN ('3.0');
--> ERROR | 23514 | updated partition constraint for default partition "other" would be violated by some row
--> schema: keys_of_base_types
--> table: other
SELECT tableoid::regclass, price FROM listed ORDER BY price;
--> (tableoid regclass, price amount)
--> one | 1.0
--> other | 3
UPDATE part SET k = '12' WHERE k = '10';
--> ERROR | 23503 | update or delete on table "part" violates foreign key constraint "used_k_fkey" on table "used"
--> detail: Key (k)=(10) is still referenced from table "used".
--> schema: keys_of_base_types
--> table: used
--> constraint: used_k_fkey
UPDATE part SET price = '1' WHERE k = '10';
--> 1 row
CREATE TABLE later (k code NOT NULL);
CREATE UNIQUE INDEX later_k ON later (k);
ALTER TABLE later ADD PRIMARY KEY USING INDEX later_k;
INSERT INTO later VALUES ('77');
--> 1 row
ALTER TABLE later ADD FOREIGN KEY (k) REFERENCES part;
--> ERROR | 23503 | insert or update on table "later" violates foreign key constraint "later_k_fkey"
--> detail: Key (k)=(77) is not present in table "part".
--> schema: keys_of_base_types
--> table: later
--> constraint: later_k_fkey
DROP OPERATOR CLASS code_ops USING btree;
--> ERROR | 2BP01 | cannot drop operator class code_ops for access method btree because other objects depend on it
--> detail: constraint part_pkey on table part depends on operator class code_ops for access method btree¶constraint used_k_fkey on table used depends on index part_pkey¶index used_k_idx depends on operator class code_ops for access method btree¶table split depends on operator class code_ops for access method btree¶type codes depends on operator class code_ops for access method btree¶constraint later_k on table later depends on operator class code_ops for access method btree
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- Equal documents differ in their bytes: the key is refused, or it refuses the second.
CREATE TYPE document;
CREATE FUNCTION document_in(cstring) RETURNS document LANGUAGE internal STRICT IMMUTABLE AS 'jsonb_in';
--> NOTICE | 42809 | return type document is only a shell
CREATE FUNCTION document_out(document) RETURNS cstring LANGUAGE internal STRICT IMMUTABLE AS 'jsonb_out';
--> NOTICE | 42809 | argument type document is only a shell
CREATE TYPE document (INPUT = document_in, OUTPUT = document_out, LIKE = jsonb);
DO $$
DECLARE
  each text[];
BEGIN
  FOREACH each SLICE 1 IN ARRAY '{{lt,<},{le,<=},{eq,=},{ge,>=},{gt,>}}'::text[] LOOP
    EXECUTE format('CREATE FUNCTION document_%1$s(document, document) RETURNS bool LANGUAGE internal STRICT IMMUTABLE AS ''jsonb_%1$s''', each[1]);
    EXECUTE format('CREATE OPERATOR %s (LEFTARG = document, RIGHTARG = document, FUNCTION = document_%s)', each[2], each[1]);
  END LOOP;
END $$;
CREATE FUNCTION document_cmp(document, document) RETURNS int LANGUAGE internal STRICT IMMUTABLE AS 'jsonb_cmp';
CREATE OPERATOR CLASS document_ops DEFAULT FOR TYPE document USING btree AS
  OPERATOR 1 <, OPERATOR 2 <=, OPERATOR 3 =, OPERATOR 4 >=, OPERATOR 5 >, FUNCTION 1 document_cmp(document, document);
DO $$
BEGIN
  CREATE TABLE documents (d document PRIMARY KEY);
  INSERT INTO documents VALUES ('1.0'), ('1.00');
EXCEPTION WHEN unique_violation OR undefined_object THEN
  RAISE NOTICE 'refused';
END $$;
--> NOTICE | 00000 | refused

-- Both kinds of timestamps have one function for "less".
CREATE TYPE moment;
CREATE FUNCTION moment_in(cstring, oid, int) RETURNS moment LANGUAGE internal STRICT IMMUTABLE AS 'timestamptz_in';
--> NOTICE | 42809 | return type moment is only a shell
CREATE FUNCTION moment_out(moment) RETURNS cstring LANGUAGE internal STRICT IMMUTABLE AS 'timestamptz_out';
--> NOTICE | 42809 | argument type moment is only a shell
CREATE TYPE moment (INPUT = moment_in, OUTPUT = moment_out, LIKE = timestamptz);
CREATE FUNCTION moment_lt(moment, moment) RETURNS bool LANGUAGE internal STRICT IMMUTABLE AS 'timestamp_lt';
CREATE FUNCTION moment_eq(moment, moment) RETURNS bool LANGUAGE internal STRICT IMMUTABLE AS 'timestamp_eq';
CREATE FUNCTION moment_cmp(moment, moment) RETURNS int LANGUAGE internal STRICT IMMUTABLE AS 'timestamp_cmp';
CREATE OPERATOR < (LEFTARG = moment, RIGHTARG = moment, FUNCTION = moment_lt);
CREATE OPERATOR = (LEFTARG = moment, RIGHTARG = moment, FUNCTION = moment_eq);
CREATE OPERATOR CLASS moment_ops DEFAULT FOR TYPE moment USING btree AS OPERATOR 1 <, OPERATOR 3 =, FUNCTION 1 moment_cmp(moment, moment);
CREATE TABLE moments (k moment PRIMARY KEY);
INSERT INTO moments VALUES ('2020-01-01 00:00+00'), ('2020-01-01 01:00+01'), ('2019-01-01 00:00+00') ON CONFLICT DO NOTHING;
--> 2 rows
