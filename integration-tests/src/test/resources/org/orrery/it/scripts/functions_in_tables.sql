-- Functions that a table's defaults, constraints and indexes call: who needs the right to call them,
-- and which is meant after a column has got another type.

CREATE ROLE calls_ann;
CREATE ROLE calls_bob;
GRANT ALL ON SCHEMA functions_in_tables TO calls_ann, calls_bob;
SET SESSION AUTHORIZATION calls_ann;
CREATE FUNCTION one() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
CREATE FUNCTION same(a int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN a; END';
CREATE TABLE shared (a int);
CREATE INDEX ON shared (same(a));
INSERT INTO shared VALUES (1);
--> 1 row
GRANT ALL ON shared TO calls_bob;
SET SESSION AUTHORIZATION calls_bob;
CREATE TABLE t (a int, b int DEFAULT one());
CREATE TABLE u (a int);
INSERT INTO t VALUES (1, 1);
--> 1 row
INSERT INTO u VALUES (5);
--> 1 row
SET SESSION AUTHORIZATION calls_ann;
REVOKE EXECUTE ON FUNCTION one, same FROM PUBLIC;

-- What writes or looks at rows calls the functions.
SET SESSION AUTHORIZATION calls_bob;
INSERT INTO t (a) VALUES (1);
--> ERROR | 42501 | permission denied for function one
INSERT INTO t (a, b) VALUES (2, 2);
--> 1 row
ALTER TABLE u ADD COLUMN b int DEFAULT one();
--> ERROR | 42501 | permission denied for function one
ALTER TABLE u ADD CHECK (a > one());
--> ERROR | 42501 | permission denied for function one
ALTER TABLE u ALTER COLUMN a TYPE text USING one()::text;
--> ERROR | 42501 | permission denied for function one
CREATE INDEX ON u (same(a));
--> ERROR | 42501 | permission denied for function same
ALTER TABLE t ALTER COLUMN a TYPE bigint;

-- Reading and deleting do not, but for a condition that names one.
SELECT * FROM shared;
--> (a int4)
--> 1
SELECT * FROM shared WHERE a = 1;
--> (a int4)
--> 1
SELECT * FROM shared WHERE same(a) = 1;
--> ERROR | 42501 | permission denied for function same
INSERT INTO shared VALUES (2);
--> ERROR | 42501 | permission denied for function same
DELETE FROM shared;
--> 1 row

SET SESSION AUTHORIZATION calls_ann;
CREATE FUNCTION same(a bigint) RETURNS bigint LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN a + 100; END';
INSERT INTO shared VALUES (3);
--> 1 row
ALTER TABLE shared ADD CHECK (same(a) > 0);
ALTER TABLE shared ALTER COLUMN a TYPE bigint;
SELECT a FROM shared WHERE same(a) = 103;
--> (a int8)
--> 3

RESET SESSION AUTHORIZATION;
DROP OWNED BY calls_ann, calls_bob CASCADE;
DROP ROLE calls_ann, calls_bob;

-- Functions in the notation of columns.
create table sides (a int, b int);
create function girth(sides) returns int immutable return 2 * ($1.a + $1.b);
alter table sides add constraint small check (sides.girth < 10), add constraint far check ((a).abs > 1);
create index sides_girth on sides ((sides.girth));
alter table sides rename to boxes;
select pg_get_constraintdef(oid) from pg_constraint where conrelid = 'boxes'::regclass order by 1;
--> (pg_get_constraintdef text)
--> CHECK ((abs(a) > 1))
--> CHECK ((girth(boxes.*) < 10))
insert into boxes values (2, 2);
--> 1 row
insert into boxes values (2, 3);
--> ERROR | 23514 | new row for relation "boxes" violates check constraint "small"
--> detail: Failing row contains (2, 3).
--> schema: functions_in_tables
--> table: boxes
--> constraint: small
select a from boxes where boxes.girth = 8;
--> (a int4)
--> 2
