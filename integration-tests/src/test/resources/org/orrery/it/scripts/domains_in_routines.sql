-- Routines see the domains of their arguments.
create domain positive as int check (value > 0);
create domain given as int not null;
create domain price as numeric(5, 2);
create function third(p price) returns text language sql as 'select pg_typeof(p)::text || p / 3';
create function one() returns setof positive language sql as 'select 1::positive';

select e, pg_typeof(e) from one() e;
--> (e int4, pg_typeof regtype)
--> 1 | positive

-- An argument is rounded as its domain says.
select third(1.234);
--> (third text)
--> price0.41000000000000000000

-- An outer join's NULL passes through.
create table t (g given);
create function missing() returns given language sql as 'select g from (select) one left join t on true';
select missing();
--> (missing int4)
--> NULL

-- A view keeps the domain, also when it is replaced.
create view v as select one() p;
create or replace view v as select p from one() p;
select p, pg_typeof(p) from v;
--> (p int4, pg_typeof regtype)
--> 1 | positive

-- The columns of a set keep their domains.
create domain counted as int not null check (value > 0);
create table stock (gone int, n counted, tag text);
alter table stock drop gone;
insert into stock values (1, 'a');
--> 1 row
create function stocks() returns setof stock language sql as 'table stock';
create function counts(anyelement) returns table (given anyelement, m counted) language sql as 'select $1, 2';
select pg_typeof(n), pg_typeof(tag), pg_typeof(given), pg_typeof(m), array[m] || 0 from stocks(), counts(1.5);
--> (pg_typeof regtype, pg_typeof regtype, pg_typeof regtype, pg_typeof regtype, ?column? _int4)
--> counted | text | numeric | counted | {2,0}
create table copied as select n, m from stocks() left join counts(1) on false;
--> 1 row
select attname, atttypid::regtype::text from pg_attribute where attrelid = 'copied'::regclass and attnum > 0 order by attnum;
--> (attname name, atttypid text)
--> n | counted
--> m | counted

-- A field that has its domain already is not checked again, nor are the elements beside a slice.
CREATE DOMAIN present AS int NOT NULL;
CREATE TABLE presences (a present, b text);
CREATE FUNCTION first_presence() RETURNS presences LANGUAGE plpgsql AS $$
DECLARE r record; BEGIN SELECT * INTO r FROM presences; RETURN r; END $$;
SELECT * FROM first_presence();
--> (a int4, b text)
--> NULL | NULL
CREATE FUNCTION joined_presences() RETURNS SETOF presences LANGUAGE plpgsql AS $$
DECLARE r record; BEGIN
  FOR r IN SELECT p.* FROM (VALUES (1)) v LEFT JOIN presences p ON true LOOP RETURN NEXT r; END LOOP;
END $$;
SELECT * FROM joined_presences();
--> (a int4, b text)
--> NULL | NULL
CREATE FUNCTION joined_presence() RETURNS presences LANGUAGE sql AS
  'SELECT p.* FROM (VALUES (1)) v LEFT JOIN presences p ON true';
SELECT joined_presence();
--> (joined_presence presences)
--> (,)
CREATE FUNCTION no_presence() RETURNS presences LANGUAGE sql AS 'SELECT NULL::int, NULL::text';
SELECT no_presence();
--> ERROR | 23502 | domain present does not allow null values
--> context: SQL function "no_presence" statement 1
--> schema: domains_in_routines
--> type: present
CREATE FUNCTION sliced(part int[]) RETURNS text LANGUAGE plpgsql AS $$
DECLARE a present[]; n numeric(3, 1)[]; BEGIN
  a[1:1] := '{1}'; a[3:3] := part; n[2:3] := '{1.26,2}'; RETURN a::text || n::text;
END $$;
SELECT sliced('{3}');
--> (sliced text)
--> {1,NULL,3}[2:3]={1.3,2.0}
SELECT sliced('{NULL}');
--> ERROR | 23502 | domain present does not allow null values
--> context: PL/pgSQL function sliced(integer[]) line 3 at assignment
--> schema: domains_in_routines
--> type: present

-- A BEFORE trigger does not make an UPDATE check the values that both leave alone.
CREATE DOMAIN few AS int;
CREATE TABLE legacy (n few, ns few[], touched int);
INSERT INTO legacy VALUES (50, '{50}', 0);
--> 1 row
ALTER DOMAIN few ADD CONSTRAINT small CHECK (VALUE < 10) NOT VALID;
CREATE FUNCTION touch_legacy() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  CASE NEW.touched
    WHEN 1 THEN NEW.touched := -1;
    WHEN 2 THEN NEW.n := 60;
    WHEN 3 THEN NEW.ns[2] := 60;
    WHEN 4 THEN NEW := json_populate_record(NEW, '{"n": 60}');
    WHEN 5 THEN SELECT 60, NEW.ns, 5 INTO NEW;
    WHEN 6 THEN NEW := ROW(1, '{60}'::int[], 6);
    WHEN 7 THEN RETURN ROW(60, NEW.ns, 7);
  END CASE;
  RETURN NEW;
END $$;
CREATE TRIGGER touch BEFORE UPDATE ON legacy FOR EACH ROW EXECUTE FUNCTION touch_legacy();
UPDATE legacy SET touched = 1 RETURNING n::int, touched;
--> (n int4, touched int4)
--> 50 | -1
UPDATE legacy SET touched = 1, n = 70;
--> ERROR | 23514 | value for domain few violates check constraint "small"
--> schema: domains_in_routines
--> type: few
--> constraint: small
UPDATE legacy SET touched = 2;
--> ERROR | 23514 | value for domain few violates check constraint "small"
--> context: PL/pgSQL function touch_legacy() line 5 at assignment
--> schema: domains_in_routines
--> type: few
--> constraint: small
UPDATE legacy SET touched = 3;
--> ERROR | 23514 | value for domain few violates check constraint "small"
--> context: PL/pgSQL function touch_legacy() line 6 at assignment
--> schema: domains_in_routines
--> type: few
--> constraint: small
UPDATE legacy SET touched = 4;
--> ERROR | 23514 | value for domain few violates check constraint "small"
--> context: PL/pgSQL function touch_legacy() line 7 at assignment
--> schema: domains_in_routines
--> type: few
--> constraint: small
DO $$ BEGIN
  FOR way IN 5..7 LOOP
    BEGIN UPDATE legacy SET touched = way; EXCEPTION WHEN check_violation OR datatype_mismatch THEN END;
  END LOOP;
END $$;
SELECT n::int, touched FROM legacy;
--> (n int4, touched int4)
--> 50 | -1

-- A record keeps its fields' modifiers and domains when it is copied.
CREATE FUNCTION copied_record(n int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE r record; q record; BEGIN
  SELECT 1.2::numeric(3, 1) AS a, 1::few AS b INTO r;
  q := r; q.a := 1.26; q.b := n;
  RETURN r::text || q::text;
END $$;
SELECT copied_record(2);
--> (copied_record text)
--> (1.2,1)(1.3,2)
SELECT copied_record(20);
--> ERROR | 23514 | value for domain few violates check constraint "small"
--> context: PL/pgSQL function copied_record(integer) line 4 at assignment
--> schema: domains_in_routines
--> type: few
--> constraint: small

-- The domains of fields are checked when a text is read as a row.
CREATE DOMAIN above_zero AS int CHECK (VALUE > 0);
CREATE TYPE counted_pair AS (a above_zero, b int);
CREATE FUNCTION pair_of(one text, several text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE p counted_pair; ps counted_pair[]; BEGIN p := one; ps := several; RETURN p::text || ps::text; END $$;
SELECT pair_of('(1,1)', '{"(2,2)"}');
--> (pair_of text)
--> (1,1){"(2,2)"}
SELECT pair_of('(0,1)', '{"(2,2)"}');
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> context: PL/pgSQL function pair_of(text,text) line 2 at assignment
--> schema: domains_in_routines
--> type: above_zero
--> constraint: above_zero_check
SELECT pair_of('(1,1)', '{"(0,2)"}');
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> context: PL/pgSQL function pair_of(text,text) line 2 at assignment
--> schema: domains_in_routines
--> type: above_zero
--> constraint: above_zero_check
SELECT p::text FROM json_to_record('{"p": {"a": 1}}') AS f (p counted_pair);
--> (p text)
--> (1,)
SELECT p::text FROM json_to_record('{}') AS f (p counted_pair);
--> (p text)
--> NULL
SELECT p::text FROM json_to_record('{"p": {"a": 0}}') AS f (p counted_pair);
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains_in_routines
--> type: above_zero
--> constraint: above_zero_check
CREATE TYPE held_pair AS (p counted_pair);
SELECT p::text FROM json_populate_recordset(NULL::held_pair, '[{"p": {"a": 0}}]');
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: domains_in_routines
--> type: above_zero
--> constraint: above_zero_check
-- A recursive query's column has no domain unless both terms have it. PostgreSQL refuses the query.
CREATE DOMAIN countdown AS int CHECK (VALUE > 0);
CREATE TYPE countdown_step AS (remaining countdown);
DO $$
DECLARE
  step countdown_step;
BEGIN
  FOR step IN
    WITH RECURSIVE r(n) AS (SELECT 1::countdown UNION ALL SELECT n - 5 FROM r WHERE n > 0) SELECT n FROM r
  LOOP
  END LOOP;
  RAISE EXCEPTION 'took %', step;
EXCEPTION WHEN check_violation OR datatype_mismatch THEN
  NULL;
END $$;
WITH RECURSIVE r(n) AS (SELECT 2::countdown UNION ALL SELECT (n - 1)::countdown FROM r WHERE n > 1)
SELECT n, pg_typeof(n) FROM r;
--> (n int4, pg_typeof regtype)
--> 2 | countdown
--> 1 | countdown
