-- Rows that a cursor or a function keeps go to a file when memory is short.
set work_mem = '1MB';
create table written (n int);
create view wide as select g, repeat('x', 100) || g as t from generate_series(1, 60000) g;
create function by_query() returns setof wide language plpgsql as $$ begin return query select * from wide; end $$;
create function by_rows() returns setof text language plpgsql as $$ begin for i in 1..60000 loop return next repeat('x', 100) || i; end loop; end $$;
create function by_sql() returns setof wide language sql volatile as $$ select 1; select * from wide $$;
select count(*), sum(g), sum(length(t)) from by_query();
--> (count int8, sum int8, sum int8)
--> 60000 | 1800030000 | 6288894
select count(*), sum(length(t)) from by_rows() t;
--> (count int8, sum int8)
--> 60000 | 6288894
select count(*), sum(g), sum(length(t)) from by_sql();
--> (count int8, sum int8, sum int8)
--> 60000 | 1800030000 | 6288894
select count(*) from (select by_sql() from generate_series(1, 3) limit 70000) s;
--> (count int8)
--> 70000
declare held cursor with hold for select g, right(t, 7), length(t) from (select * from wide offset 0) s;
move 59998 in held;
--> 59998 rows
fetch all from held;
--> (g int4, right text, length int4)
--> 59999 | xx59999 | 105
--> 60000 | xx60000 | 105
close held;
begin;
declare beside no scroll cursor for select * from wide;
move 1 in beside;
--> 1 row
insert into written values (1);
--> 1 row
move 59998 in beside;
--> 59998 rows
fetch all from beside;
--> (g int4, t text)
--> 60000 | xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx60000
commit;

-- The files count against the limit.
set temp_file_limit = '100kB';
select count(*) from by_rows();
--> ERROR | 53400 | temporary file size exceeds temp_file_limit (100kB)
--> context: PL/pgSQL function by_rows() line 1 at RETURN NEXT
select count(*) from by_sql();
--> ERROR | 53400 | temporary file size exceeds temp_file_limit (100kB)
--> context: SQL function "by_sql" statement 2
-- None of them is left.
set temp_file_limit = '20MB';
select count(*) from generate_series(1, 5) n, lateral (select * from by_sql() where n > 0 limit 1) s;
--> (count int8)
--> 5
reset temp_file_limit;

-- A cursor that has failed gives no more rows, and does not fail writes or the commit.
begin;
declare failing cursor with hold for select 10 / (3000 - g) from generate_series(1, 5000) g;
savepoint s;
move all in failing;
--> ERROR | 22012 | division by zero
rollback to s;
insert into written values (2);
--> 1 row
savepoint t;
fetch failing;
--> ERROR | 55000 | portal "failing" cannot be run
rollback to t;
commit;
fetch failing;
--> ERROR | 34000 | cursor "failing" does not exist
select * from written order by n;
--> (n int4)
--> 1
--> 2

-- The functions of a cursor neither move nor close it.
create function run(command text) returns int language plpgsql as $$ begin execute command; return 1; end $$;
begin;
declare own cursor for select run('move own') from generate_series(1, 3);
fetch own;
--> ERROR | 55000 | portal "own" cannot be run
--> context: SQL statement "move own"¶PL/pgSQL function run(text) line 1 at EXECUTE
rollback;
begin;
declare own cursor for select run('close own') from generate_series(1, 3);
fetch own;
--> ERROR | 24000 | cannot drop active portal "own"
--> context: SQL statement "close own"¶PL/pgSQL function run(text) line 1 at EXECUTE
rollback;
begin;
declare own cursor for select run('close all') from generate_series(1, 3);
fetch all from own;
--> (run int4)
--> 1
--> 1
--> 1
rollback;
