-- Writes in a body of SQL's own syntax follow what is renamed or moved.
create table part (id int primary key, name text, n int default 0);
create table other (id int, name text);
insert into other values (7, 'seven');
--> 1 row
create procedure changes(k int) begin atomic
  insert into part values (k, 'z'); insert into part (id, name) values (k, 'x') on conflict (id) do update set n = part.n + 1, name = excluded.name; update part set name = name || 'y' where id = k; delete from part where id = k - 1; end;
create function copied(int) returns setof part begin atomic
  insert into part select id + $1, name from other returning *; end;
create function bumped(id int) returns int begin atomic
  update part p set n = p.n + o.id from other o where p.id = bumped.id returning p.n; end;
create function whole() returns table (r text, j json) begin atomic
  update part set n = n + 1 where part is not null and id = 7 returning part::text, row_to_json(part); end;
create function itself() returns part begin atomic
  delete from part where id = 7 and exists (select from part where part is not null) returning part; end;
call changes(1);
select * from copied(0);
--> (id int4, name text, n int4)
--> 7 | seven | 0
select bumped(7);
--> (bumped int4)
--> 7
alter table part rename name to label;
alter table part rename n to total;
alter table part rename to piece;
alter table other rename to another;
call changes(3);
select * from copied(1);
--> (id int4, label text, total int4)
--> 8 | seven | 0
select bumped(8);
--> (bumped int4)
--> 7
select * from whole();
--> (r text, j json)
--> (7,seven,8) | {"id":7,"label":"seven","total":8}
select * from itself();
--> (id int4, label text, total int4)
--> 7 | seven | 8
select * from piece order by id;
--> (id int4, label text, total int4)
--> 1 | xy | 1
--> 3 | xy | 1
--> 8 | seven | 7
select pg_get_function_sqlbody('changes'::regproc) ~ 'part|name';
--> (?column? bool)
--> f

-- A star over columns of one name is shown as columns that can be told apart.
create table a (i int, j int);
create table b (i int, k int);
create view twins (p, q, r, s) as select * from (select * from a, b) x;
create view joined (p, q, r, s) as select x.* from (a cross join b) x;
create view merged (p, q, r) as select * from a join (select i, k j from b) y using (i);
create view common (p, q) as with w as (select 1 as n, 2 as n) select * from w;
alter table a add z int;
select pg_get_viewdef('twins');
--> (pg_get_viewdef text)
--> « SELECT x.i AS p,¶    x.j AS q,¶    x.i_1 AS r,¶    x.k AS s¶   FROM ( SELECT a.i,¶            a.j,¶            b.i,¶            b.k¶           FROM a,¶            b) x(i, j, i_1, k);»
select pg_get_viewdef('joined');
--> (pg_get_viewdef text)
--> « SELECT x.i AS p,¶    x.j AS q,¶    x.i_1 AS r,¶    x.k AS s¶   FROM (a¶     CROSS JOIN b) x(i, j, z, i_1, k);»
select count(*) from pg_views where schemaname = current_schema and definition like '%*%';
--> (count int8)
--> 0
select pg_get_viewdef('common');
--> (pg_get_viewdef text)
--> « WITH w AS (¶         SELECT 1 AS n,¶            2 AS n¶        )¶ SELECT w.n AS p,¶    w.n_1 AS q¶   FROM w w(n, n_1);»

-- Bodies may write in WITH.
insert into b values (1, 1), (2, 2);
--> 2 rows
create function moved() returns void begin atomic with d as (delete from b where i = 1 returning *) insert into a select * from d; end;
create function cleared() returns bigint begin atomic with d as (delete from b returning *) select count(*) from d; end;
select moved();
--> (moved void)
--> NULL
select cleared();
--> (cleared int8)
--> 1
select pg_get_functiondef('moved'::regproc) is not null, pg_get_functiondef('cleared'::regproc) is not null;
--> (?column? bool, ?column? bool)
--> t | t
-- Results that are named after a written table's column, or after a conversion, keep their names.
CREATE DOMAIN tally AS int;
CREATE TABLE tallies (n int, ns int[]);
CREATE FUNCTION tallied() RETURNS text BEGIN ATOMIC WITH z AS (INSERT INTO tallies VALUES (1, '{2}') RETURNING n::text, ns[1], tally(3)) SELECT z.n || z.ns || z.tally FROM z; END;
ALTER TABLE tallies RENAME n TO m;
ALTER TABLE tallies RENAME ns TO ms;
ALTER DOMAIN tally RENAME TO score;
SELECT tallied();
--> (tallied text)
--> 123

-- Rules and bodies follow their collations and the operators that they sort by.
CREATE SCHEMA sorting_before;
CREATE COLLATION sorting_before.bytes FROM "C";
CREATE OPERATOR sorting_before.<<< (FUNCTION = int4lt, LEFTARG = int, RIGHTARG = int);
CREATE OPERATOR CLASS sorting_before.ints FOR TYPE int USING btree
  AS OPERATOR 1 sorting_before.<<<, OPERATOR 3 =, FUNCTION 1 btint4cmp(int, int);
CREATE TABLE sorted_words (word text, n int);
CREATE UNIQUE INDEX ON sorted_words (word COLLATE sorting_before.bytes);
CREATE TABLE new_words (word text, n int);
CREATE RULE keep AS ON INSERT TO new_words WHERE new.word COLLATE sorting_before.bytes > 'A'
  DO ALSO INSERT INTO sorted_words VALUES (new.word, new.n);
CREATE FUNCTION count_word() RETURNS void BEGIN ATOMIC
  INSERT INTO sorted_words SELECT word, n FROM new_words ORDER BY n USING OPERATOR(sorting_before.<<<) LIMIT 1
    ON CONFLICT (word COLLATE sorting_before.bytes) DO UPDATE SET n = sorted_words.n + 1; END;
CREATE COLLATION sorting_before.listed FROM "C";
CREATE VIEW listed_words AS SELECT count(*) FROM json_to_record('{"word": "a"}') AS j (word text COLLATE sorting_before.listed);
DROP COLLATION sorting_before.listed;
--> ERROR | 2BP01 | cannot drop collation sorting_before.listed because other objects depend on it
--> detail: view listed_words depends on collation sorting_before.listed
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER COLLATION sorting_before.bytes RENAME TO octets;
ALTER SCHEMA sorting_before RENAME TO sorting_after;
INSERT INTO new_words VALUES ('b', 2), ('a', 1);
--> 2 rows
SELECT count_word();
--> (count_word void)
--> NULL
SELECT * FROM sorted_words, listed_words ORDER BY word;
--> (word text, n int4, count int8)
--> a | 2 | 1
--> b | 2 | 1
DROP FUNCTION count_word;
DROP VIEW listed_words;
DROP TABLE new_words, sorted_words;

-- Messages name the types of arguments with their schemas.
CREATE TYPE sorting_after.pair AS (a int);
CREATE FUNCTION first_name(sorting_after.pair, int) RETURNS int RETURN 1;
CREATE FUNCTION second_name(sorting_after.pair, int) RETURNS int RETURN 1;
ALTER FUNCTION first_name RENAME TO second_name;
--> ERROR | 42723 | function second_name(sorting_after.pair, integer) already exists in schema "renamed_under_bodies"
CREATE OR REPLACE FUNCTION first_name(sorting_after.pair, int) RETURNS text RETURN 'a';
--> ERROR | 42P13 | cannot change return type of existing function
--> hint: Use DROP FUNCTION first_name(sorting_after.pair,integer) first.
DROP PROCEDURE first_name(sorting_after.pair, int);
--> ERROR | 42809 | first_name(sorting_after.pair, integer) is not a procedure
DROP FUNCTION first_name(sorting_after.pair);
--> ERROR | 42883 | function first_name(sorting_after.pair) does not exist
SET client_min_messages = warning;
DROP SCHEMA sorting_after CASCADE;
