-- Bodies of routines: how much of a query runs, and how bodies in SQL's own syntax are shown.

create table part (id int, name text);
insert into part values (1, 'a'), (2, 'b'), (3, 'c');
--> 3 rows
create sequence counter;

-- Only the rows that are taken are computed.
create function first_number() returns bigint language sql as $$ select nextval('counter') from generate_series(1, 5) $$;
select first_number(), first_number();
--> (first_number int8, first_number int8)
--> 1 | 2
create function first_quotient() returns int language sql as 'select 1 / (2 - x) from generate_series(1, 3) x';
select first_quotient();
--> (first_quotient int4)
--> 1
do $$ declare n int; begin select nextval('counter') into n from part; raise notice '% %', n, currval('counter'); end $$;
--> NOTICE | 00000 | 3 3

-- Commands in functions.
create function copies() returns void language sql as 'select 1 as a into copied';
select copies();
--> (copies void)
--> NULL
select * from copied;
--> (a int4)
--> 1
create function makes() returns void stable language sql as 'create table made (a int)';
select makes();
--> ERROR | 0A000 | CREATE TABLE is not allowed in a non-volatile function
--> context: SQL function "makes" during startup
do $$ begin execute 'select $1, $2' using 1; end $$;
--> ERROR | 42P02 | there is no parameter $2
--> context: PL/pgSQL function inline_code_block line 1 at EXECUTE
do $$ declare r record; begin for r in update part set id = id returning id loop commit; end loop; end $$;
--> ERROR | 55000 | cannot perform transaction commands inside a cursor loop that is not read-only
--> context: PL/pgSQL function inline_code_block line 1 at COMMIT
create function depth(n int) returns int language plpgsql as $$ begin return case when n = 0 then 0 else 1 + depth(n - 1) end; end $$;
select depth(400);
--> (depth int4)
--> 400

-- Bodies are shown as PostgreSQL shows queries.
create function is_new(a text, b date) returns boolean return a = 'x' and b > '2001-01-01';
create function is_even(int) returns boolean begin atomic select 1; select case when $1 % 2 = 0 then true else false end; end;
create function parts() returns bigint begin atomic return (select count(*) from part where name <> 'a'); end;
create function named(n int) returns text begin atomic select name from part where id = n; end;
select pg_get_function_sqlbody(f) from unnest('{is_new,is_even,parts}'::regproc[]) f;
--> (pg_get_function_sqlbody text)
--> RETURN ((a = 'x'::text) AND (b > '2001-01-01'::date))
--> BEGIN ATOMIC¶ SELECT 1;¶ SELECT¶         CASE¶             WHEN (($1 % 2) = 0) THEN true¶             ELSE false¶         END AS "case";¶END
--> BEGIN ATOMIC¶ RETURN ( SELECT count(*) AS count¶            FROM part¶           WHERE (part.name <> 'a'::text));¶END
select pg_get_function_sqlbody('named'::regproc);
--> (pg_get_function_sqlbody text)
--> BEGIN ATOMIC¶ SELECT part.name¶    FROM part¶   WHERE (part.id = named.n);¶END
create procedure changes(n int) begin atomic insert into part (id, name) values (n, 'z'); update part set name = 'y' where id = n; delete from part where id = n; end;
select pg_get_function_sqlbody('changes'::regproc);
--> (pg_get_function_sqlbody text)
--> BEGIN ATOMIC¶ INSERT INTO part (id, name)¶   VALUES (changes.n, 'z'::text);¶ UPDATE part SET name = 'y'::text¶   WHERE (part.id = changes.n);¶ DELETE FROM part¶   WHERE (part.id = changes.n);¶END

-- Queries in such bodies follow what is renamed.
alter table part rename name to label;
alter table part rename to piece;
select named(1), parts();
--> (named text, parts int8)
--> a | 2
select pg_get_function_sqlbody('named'::regproc);
--> (pg_get_function_sqlbody text)
--> BEGIN ATOMIC¶ SELECT piece.label AS name¶    FROM piece¶   WHERE (piece.id = named.n);¶END
create function counted(n int) returns bigint return (select count(*) from piece where id > n) + 1;
select pg_get_functiondef('counted'::regproc) like '%RETURN%', pg_get_function_sqlbody('counted'::regproc), counted(1);
--> (?column? bool, pg_get_function_sqlbody text, counted int8)
--> t | RETURN ((SELECT count(*) AS count FROM piece WHERE (piece.id > counted.n)) + 1) | 3
-- A statement need not name the arguments before those that it uses.
CREATE TABLE visits (id int PRIMARY KEY, place text);
CREATE PROCEDURE visit(unused int, k int, p text) BEGIN ATOMIC INSERT INTO visits VALUES (k); UPDATE visits SET place = p; END;
CALL visit(0, 1, 'a');
CREATE FUNCTION visits_from(k int) RETURNS TABLE (id int, place text) LANGUAGE plpgsql AS $$
#variable_conflict use_column
BEGIN
  EXECUTE 'CALL visit($1, $2, $3)' USING 0, k, 'b';
  RETURN QUERY SELECT id, place FROM visits WHERE id >= k;
END $$;
SELECT * FROM visits_from(2);
--> (id int4, place text)
--> 2 | b
CREATE FUNCTION visit_by_call(k int) RETURNS int LANGUAGE sql AS $$ CALL visit(0, k, $1::text); SELECT max(id) FROM visits $$;
SELECT visit_by_call(3), (SELECT min(place) FROM visits);
--> (visit_by_call int4, min text)
--> 3 | b
CREATE TYPE postal AS (street text, zip varchar(5));
CREATE FUNCTION zip_of(z postal.zip%TYPE) RETURNS postal.street%TYPE RETURN z;
--> NOTICE | 00000 | type reference postal.zip%TYPE converted to character varying
--> NOTICE | 00000 | type reference postal.street%TYPE converted to text
CREATE FUNCTION town_of(z postal.town%TYPE) RETURNS text RETURN z;
--> ERROR | 42703 | column "town" of relation "postal" does not exist
-- A name stays an argument's, whatever is added or renamed.
CREATE FUNCTION moved_to(k int, a postal) RETURNS text BEGIN ATOMIC UPDATE visits SET place = a.street WHERE id = k; SELECT place || moved_to.k || (a).zip FROM (SELECT k, place FROM visits WHERE id = k) v; END;
ALTER TABLE visits ADD k int, ADD a postal;
ALTER FUNCTION moved_to RENAME TO gone_to;
SELECT gone_to(1, ROW('Elm', '7'));
--> (gone_to text)
--> Elm17
SELECT pg_get_functiondef('gone_to'::regproc);
--> (pg_get_functiondef text)
--> «CREATE OR REPLACE FUNCTION routine_bodies.gone_to(k integer, a postal)¶ RETURNS text¶ LANGUAGE sql¶BEGIN ATOMIC¶ UPDATE visits SET place = (gone_to.a).street¶   WHERE (visits.id = gone_to.k);¶ SELECT ((v.place || gone_to.k) || ((gone_to.a).zip)::text)¶    FROM ( SELECT gone_to.k AS k,¶             visits.place¶            FROM visits¶           WHERE (visits.id = gone_to.k)) v;¶END¶»
