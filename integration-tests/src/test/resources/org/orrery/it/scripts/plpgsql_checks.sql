-- PL/pgSQL: what is refused when a routine is made, options, cursors, STRICT and transactions.

create table entry (id int, t text);
insert into entry values (1, 'a'), (2, 'b'), (3, 'c');
--> 3 rows

-- Declarations.
do $$ declare x int not null; begin end $$;
--> ERROR | 22004 | variable "x" must have a default value, since it's declared NOT NULL
--> position: 21
do $$ declare x int; x text; begin end $$;
--> ERROR | 42601 | duplicate declaration at or near "x"
--> position: 22
do $$ declare x; begin end $$;
--> ERROR | 42601 | missing data type declaration at or near ";"
--> position: 16
do $$ declare x nothing; begin end $$;
--> ERROR | 42704 | type "nothing" does not exist
--> position: 17
do $$ declare x nothing%type; begin end $$;
--> ERROR | 42601 | syntax error at or near "%"
--> position: 24
--> context: invalid type name "nothing%type"
do $$ declare x entry.nothing%type; begin end $$;
--> ERROR | 42601 | syntax error at or near "%"
--> position: 30
--> context: invalid type name "entry.nothing%type"
do $$ declare x nothing%rowtype; begin end $$;
--> ERROR | 42P01 | relation "nothing" does not exist
--> context: compilation of PL/pgSQL function "inline_code_block" near line 1
do $$ declare x anyelement; begin end $$;
--> ERROR | 0A000 | variable "x" has pseudo-type anyelement
--> context: compilation of PL/pgSQL function "inline_code_block" near line 1
do $$ declare x int collate "C"; begin end $$;
--> ERROR | 42804 | collations are not supported by type integer
--> position: 21
do $$ declare <<l>> x int; begin end $$;
--> ERROR | 42601 | block label must be placed before DECLARE, not after
--> position: 15
do $$ declare x alias for y; begin end $$;
--> ERROR | 42704 | variable "y" does not exist
--> position: 27
do $$ declare x int := 1 / 0; begin exception when others then raise notice 'caught'; end $$;
--> ERROR | 22012 | division by zero
--> context: SQL expression "1 / 0"¶PL/pgSQL function inline_code_block line 1 during statement block local variable initialization
do $$ declare x int := y; y int := 1; begin end $$;
--> ERROR | 42703 | column "y" does not exist
--> context: PL/pgSQL function inline_code_block line 1 during statement block local variable initialization
create function bad(x int) returns trigger language plpgsql as $$ begin return null; end $$;
--> ERROR | 42P13 | trigger functions cannot have declared arguments
--> hint: The arguments of the trigger can be accessed through TG_NARGS and TG_ARGV instead.
--> context: compilation of PL/pgSQL function "bad" near line 1
create function bad(x cstring) returns int language plpgsql as $$ begin return 1; end $$;
--> ERROR | 0A000 | PL/pgSQL functions cannot accept type cstring
create function bad(x int, out x int) language plpgsql as $$ begin end $$;
--> ERROR | 42P13 | parameter name "x" used more than once
--> context: compilation of PL/pgSQL function "bad" near line 1

-- Statements.
do $$ begin exit; end $$;
--> ERROR | 42601 | EXIT cannot be used outside a loop, unless it has a label
--> position: 13
do $$ begin continue; end $$;
--> ERROR | 42601 | CONTINUE cannot be used outside a loop
--> position: 13
do $$ <<b>> begin loop continue b; end loop; end $$;
--> ERROR | 42601 | block label "b" cannot be used in CONTINUE
--> position: 33
do $$ <<b>> begin exit b; raise notice 'no'; exception when others then null; end $$;
do $$ begin y = 1; end $$;
--> ERROR | 42601 | "y" is not a known variable
--> position: 13
do $$ begin a.b := 1; end $$;
--> ERROR | 42601 | "a.b" is not a known variable
--> position: 13
do $$ begin <<l>> null; end $$;
--> ERROR | 42601 | syntax error at or near "null"
--> position: 19
do $$ begin for x in select 1 loop end loop; end $$;
--> ERROR | 42601 | loop variable of loop over rows must be a record variable or list of scalar variables
--> position: 17
do $$ declare a int; b int; begin for a, b in 1..2 loop end loop; end $$;
--> ERROR | 42601 | integer FOR loop must have only one target variable
--> position: 39
do $$ declare r record; begin for r in reverse select 1 loop end loop; end $$;
--> ERROR | 42601 | cannot specify REVERSE in query FOR loop
--> position: 40
do $$ declare r record; a int; begin select 1, 2 into r, a; end $$;
--> ERROR | 42601 | record variable cannot be part of multiple-item INTO list
--> position: 56
do $$ declare r record; a int; begin select 1, 2 into a, r; end $$;
--> ERROR | 42601 | "r" is not a scalar variable
--> position: 58
do $$ begin if true raise notice 'x'; end if; end $$;
--> ERROR | 42601 | missing "THEN" at end of SQL expression
--> position: 37
do $$ begin perform 1 +; end $$;
--> ERROR | 42601 | syntax error at end of input
--> position: 24
do $$ begin select 1 $$;
--> ERROR | 42601 | unexpected end of function definition at end of input
--> position: 22
do $$ begin raise; end $$;
--> ERROR | 0Z002 | RAISE without parameters cannot be used outside an exception handler
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
do $$ begin raise notice; end $$;
--> ERROR | 42601 | syntax error at or near ";"
--> position: 25
do $$ begin raise sqlstate '1234'; end $$;
--> ERROR | 42601 | invalid SQLSTATE code at or near "'1234'"
--> position: 28
do $$ begin raise sqlstate '1234F'; end $$;
--> ERROR | 1234F | 1234F
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
do $$ begin raise notice 'own' using errcode = 'XY123'; raise warning sqlstate '01ABC'; raise warning 'none' using errcode = '00000'; end $$;
--> NOTICE | XY123 | own
--> WARNING | 01ABC | 01ABC
--> WARNING | 01000 | none
do $$ begin raise notice using errcode = 'XY123'; raise info division_by_zero; end $$;
--> NOTICE | XY123 | XY123
--> INFO | 22012 | division_by_zero
do $$ begin raise using errcode = 'division_by_zero'; end $$;
--> ERROR | 22012 | division_by_zero
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
do $$ begin raise using hint = 'h'; end $$;
--> ERROR | P0001 | P0001
--> hint: h
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
do $$ begin raise 'x' using hint = 'h', hint = 'i'; end $$;
--> ERROR | 42601 | RAISE option already specified: HINT
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
do $$ begin raise 'x' using colour = 'h'; end $$;
--> ERROR | 42601 | unrecognized RAISE statement option at or near "colour"
--> position: 29
do $$ begin null; exception when others then sqlstate := 'x'; end $$;
--> ERROR | 22005 | variable "sqlstate" is declared CONSTANT
--> position: 46
do $$ begin null; exception when no_such_thing then null; end $$;
--> ERROR | 42704 | unrecognized exception condition "no_such_thing"
--> context: compilation of PL/pgSQL function "inline_code_block" near line 1
do $$ declare t text; begin get stacked diagnostics t = row_count; end $$;
--> ERROR | 42601 | diagnostics item ROW_COUNT is not allowed in GET STACKED DIAGNOSTICS
--> position: 29
do $$ declare t text; begin get diagnostics t = nothing; end $$;
--> ERROR | 42601 | unrecognized GET DIAGNOSTICS item at or near "nothing"
--> position: 49
create function bad(out a int) returns setof int language plpgsql as $$ begin return next 1; end $$;
--> ERROR | 42804 | RETURN NEXT cannot have a parameter in function with OUT parameters
--> position: 91
create function bad() returns setof int language plpgsql as $$ begin return next; end $$;
--> ERROR | 42601 | missing expression at or near ";"
--> position: 81
create procedure bad() language plpgsql as $$ begin return 1; end $$;
--> ERROR | 42601 | RETURN cannot have a parameter in a procedure
--> position: 60
do $$ begin raise notice '%', found; end $$;
--> NOTICE | 00000 | f
do $$ begin create function made() returns int begin atomic select case when true then 1 end; end; raise notice '%', made(); end $$;
--> NOTICE | 00000 | 1

-- Expressions give one value.
do $$ declare x int; begin x := 1, 2; end $$;
--> ERROR | 42601 | assignment source returned 2 columns
--> context: PL/pgSQL assignment "x := 1, 2"¶PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare x int; begin x := id from entry; end $$;
--> ERROR | 21000 | query returned more than one row
--> context: query: x := id from entry¶PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare x int; begin x := id from entry where id = 2; raise notice '%', x; end $$;
--> NOTICE | 00000 | 2
do $$ begin if true, false then end if; end $$;
--> ERROR | 42601 | query returned 2 columns
--> context: query: true, false¶PL/pgSQL function inline_code_block line 1 at IF
create sequence counter;
do $$ begin case nextval('counter') when 3 then raise notice 'three'; when 2, 1 then raise notice 'first'; end case; raise notice '%', currval('counter'); end $$;
--> NOTICE | 00000 | first
--> NOTICE | 00000 | 1

-- INTO.
do $$ declare n int; begin insert into entry values (4, 'd'), (5, 'e') returning id into n; end $$;
--> ERROR | P0003 | query returned more than one row
--> hint: Make sure the query returns a single row, or use LIMIT 1.
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
do $$ declare n int; begin execute 'update entry set t = t returning 7' into n; raise notice '%', n; end $$;
--> NOTICE | 00000 | 7
do $$ declare n int; begin execute 'select id from entry' into strict n; end $$;
--> ERROR | P0003 | query returned more than one row
--> context: PL/pgSQL function inline_code_block line 1 at EXECUTE
do $$ begin update entry set t = t returning id; end $$;
--> ERROR | 42601 | query has no destination for result data
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
do $$
#print_strict_params on
declare n int; low int := 1; name text := 'it''s'; begin select id into strict n from entry where t <> name and id > low; end $$;
--> ERROR | P0003 | query returned more than one row
--> detail: parameters: low = '1', name = 'it''s'
--> hint: Make sure the query returns a single row, or use LIMIT 1.
--> context: PL/pgSQL function inline_code_block line 3 at SQL statement
do $$
#print_strict_params on
declare n int; begin execute 'select id from entry where id > $1 and t = $2' into strict n using 9, null::text; end $$;
--> ERROR | P0002 | query returned no rows
--> detail: parameters: $1 = '9', $2 = NULL
--> context: PL/pgSQL function inline_code_block line 3 at EXECUTE
set plpgsql.extra_warnings = 'too_many_rows, strict_multi_assignment';
do $$ declare n int; m int; begin select id into n from entry; select 1 into n, m; end $$;
--> WARNING | P0003 | query returned more than one row | null | Make sure the query returns a single row, or use LIMIT 1.
--> WARNING | 42804 | number of source and target fields in assignment does not match | strict_multi_assignment check of extra_warnings is active. | Make sure the query returns the exact list of columns.
set plpgsql.extra_errors = 'all';
do $$ declare n int; begin select id into n from entry; end $$;
--> ERROR | P0003 | query returned more than one row
--> hint: Make sure the query returns a single row, or use LIMIT 1.
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
do $$ declare e entry; begin select 1 into e; end $$;
--> ERROR | 42804 | number of source and target fields in assignment does not match
--> detail: strict_multi_assignment check of extra_errors is active.
--> hint: Make sure the query returns the exact list of columns.
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
create function bad(n int) returns void language plpgsql as $$ declare n int; begin end $$;
--> ERROR | 42712 | variable "n" shadows a previously defined variable
--> position: 72
reset plpgsql.extra_errors;
reset plpgsql.extra_warnings;

-- Names that are both columns and variables.
do $$
#variable_conflict use_variable
declare id int := 9; begin raise notice '%', (select max(id) from entry); end $$;
--> NOTICE | 00000 | 9
set plpgsql.variable_conflict = use_column;
do $$ declare id int := 9; begin raise notice '%', (select max(id) from entry); end $$;
--> NOTICE | 00000 | 3
reset plpgsql.variable_conflict;
do $$ declare entry int := 1; begin raise notice '%', (select max(entry.id) from entry); end $$;
--> NOTICE | 00000 | 3

-- Cursors.
do $$ declare c cursor (low int, high int) for select id from entry where id between low and high order by id; n int;
begin raise notice '%', c; open c(high := 3, low := 2); fetch c into n; raise notice '%', n; close c;
for r in c(1, high := 1) loop raise notice '%', r; end loop; end $$;
--> NOTICE | 00000 | c
--> NOTICE | 00000 | 2
--> NOTICE | 00000 | (1)
do $$ declare c cursor (a int, b int) for select 1; begin open c(1); end $$;
--> ERROR | 42601 | not enough arguments for cursor "c"
--> position: 67
do $$ declare c cursor (a int, b int) for select 1; begin open c(1, 2, 3); end $$;
--> ERROR | 42601 | too many arguments for cursor "c"
--> position: 70
do $$ declare c cursor (a int, b int) for select 1; begin open c(1, a := 2); end $$;
--> ERROR | 42601 | value for parameter "a" of cursor "c" specified more than once
--> position: 69
do $$ declare c cursor (a int, b int) for select 1; begin open c(z := 1, a := 2); end $$;
--> ERROR | 42601 | cursor "c" has no argument named "z"
--> position: 66
do $$ declare c cursor (a int) for select 1; begin open c; end $$;
--> ERROR | 42601 | cursor "c" has arguments
--> position: 58
do $$ declare c cursor for select 1; begin open c(1); end $$;
--> ERROR | 42601 | cursor "c" has no arguments
--> position: 50
do $$ declare c refcursor; begin for r in c loop end loop; end $$;
--> ERROR | 42601 | cursor FOR loop must use a bound cursor variable
--> position: 43
do $$ declare c refcursor; n int; begin fetch all from c into n; end $$;
--> ERROR | 0A000 | FETCH statement cannot return multiple rows
--> position: 41
do $$ declare c constant refcursor; begin open c for select 1; end $$;
--> ERROR | 22005 | variable "c" is declared CONSTANT
--> context: PL/pgSQL function inline_code_block line 1 at OPEN
do $$ declare c refcursor; begin open c for insert into entry values (1); end $$;
--> ERROR | 42P11 | cannot open INSERT query as cursor
--> context: PL/pgSQL function inline_code_block line 1 at OPEN
do $$ declare c refcursor; begin open c for select nothing; end $$;
--> ERROR | 42703 | column "nothing" does not exist
--> context: PL/pgSQL function inline_code_block line 1 at OPEN
do $$ declare c no scroll cursor for select id from entry; n int; begin open c; fetch last from c into n; end $$;
--> ERROR | 55000 | cursor can only scan forward
--> hint: Declare it with SCROLL option to enable backward scan.
--> context: PL/pgSQL function inline_code_block line 1 at FETCH
do $$ declare c scroll cursor for select id from entry order by id; n int; k int;
begin open c; move 2 in c; get diagnostics k = row_count; fetch c into n; raise notice '% %', k, n;
move backward all in c; move forward all in c; get diagnostics k = row_count; raise notice '% %', k, found; end $$;
--> NOTICE | 00000 | 2 3
--> NOTICE | 00000 | 3 t
do $$ declare r record; begin for r in execute 'delete from entry where false' loop end loop; end $$;
--> ERROR | 42P11 | cannot open DELETE query as cursor
--> context: PL/pgSQL function inline_code_block line 1 at FOR over EXECUTE statement

-- Commands.
do $$ declare n int; begin create table copied as select * from entry; get diagnostics n = row_count; raise notice '% %', n, found; end $$;
--> NOTICE | 00000 | 3 f
do $$ begin execute 'commit'; end $$;
--> ERROR | 0A000 | EXECUTE of transaction commands is not implemented
--> context: PL/pgSQL function inline_code_block line 1 at EXECUTE
do $$ begin savepoint s; end $$;
--> ERROR | 0A000 | unsupported transaction command in PL/pgSQL
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
create function no_rows() returns setof int language plpgsql as $$ begin return query delete from entry where false; end $$;
select * from no_rows();
--> ERROR | 42601 | DELETE query does not return tuples
--> context: SQL statement "delete from entry where false"¶PL/pgSQL function no_rows() line 1 at RETURN QUERY
create function locks() returns void stable language plpgsql as $$ begin perform from entry for update; end $$;
select locks();
--> ERROR | 0A000 | SELECT FOR UPDATE is not allowed in a non-volatile function
--> context: SQL statement "SELECT from entry for update"¶PL/pgSQL function locks() line 1 at PERFORM

-- The stack of calls.
create function inner_place() returns text language plpgsql as $$ declare t text; begin get diagnostics t = pg_context; return t; end $$;
create function outer_place() returns text language plpgsql as $$ declare t text; begin select inner_place() into t; return t; end $$;
select outer_place();
--> (outer_place text)
--> PL/pgSQL function inner_place() line 1 at GET DIAGNOSTICS¶SQL statement "select inner_place()"¶PL/pgSQL function outer_place() line 1 at SQL statement
create function caught() returns text language plpgsql as $$ declare t text; begin perform 1 / (random() * 0)::int; exception when others then get stacked diagnostics t = pg_exception_context; return t; end $$;
do $$ begin raise notice '%', caught(); end $$;
--> NOTICE | 00000 | SQL statement "SELECT 1 / (random() * 0)::int"¶PL/pgSQL function caught() line 1 at PERFORM¶PL/pgSQL function inline_code_block line 1 at RAISE

-- Output arguments of CALL.
create procedure twice(inout int) language plpgsql as $$ begin $1 := $1 * 2; end $$;
do $$ declare e entry; begin e.id := 2; call twice(e.id); raise notice '%', e; end $$;
--> NOTICE | 00000 | (4,)
do $$ begin call twice(1); end $$;
--> ERROR | 42601 | procedure parameter 1 is an output parameter but corresponding argument is not writable
--> context: PL/pgSQL function inline_code_block line 1 at CALL
do $$ declare n constant int := 1; begin call twice(n); end $$;
--> ERROR | 22005 | variable "n" is declared CONSTANT
--> context: PL/pgSQL function inline_code_block line 1 at CALL

-- Transactions.
do $$ declare c cursor for select id from entry order by id; begin for r in c loop insert into copied values (r.id + 10); if r.id = 2 then rollback; else commit; end if; end loop; end $$;
select id from copied order by id;
--> (id int4)
--> 1
--> 2
--> 3
--> 11
--> 13
select count(*) from pg_cursors where name = 'c';
--> (count int8)
--> 0
do $$ begin commit; set transaction isolation level repeatable read; perform 1; commit and chain; raise notice '%', current_setting('transaction_isolation');
commit; raise notice '%', current_setting('transaction_isolation'); end $$;
--> NOTICE | 00000 | repeatable read
--> NOTICE | 00000 | read committed
do $$ begin set transaction isolation level repeatable read; end $$;
--> ERROR | 25001 | SET TRANSACTION ISOLATION LEVEL must be called before any query
--> context: SQL statement "set transaction isolation level repeatable read"¶PL/pgSQL function inline_code_block line 1 at SQL statement
create procedure commits() language plpgsql as $$ begin commit; end $$;
do $$ begin execute 'call commits()'; end $$;
--> ERROR | 2D000 | invalid transaction termination
--> context: PL/pgSQL function commits() line 1 at COMMIT¶SQL statement "call commits()"¶PL/pgSQL function inline_code_block line 1 at EXECUTE
begin isolation level serializable, read only;
commit and chain;
select current_setting('transaction_isolation'), current_setting('transaction_read_only');
--> (current_setting text, current_setting text)
--> serializable | on
rollback and chain;
show transaction_isolation;
--> (transaction_isolation text)
--> serializable
commit;
-- Cursors over statements without a plan.
do $$ declare c refcursor; x text; begin open c scroll for execute 'show search_path'; fetch c into x; fetch first from c into x; raise notice '%', found; close c; end $$;
--> NOTICE | 00000 | t
do $$ declare c refcursor; x text; n int := 1; begin open c for explain (costs off) select n; fetch c into x; raise notice '%', x; fetch c into x; raise notice '%', found; end $$;
--> NOTICE | 00000 | Result
--> NOTICE | 00000 | f
do $$ declare c cursor for show enable_sort; begin for r in c loop raise notice '%', r; end loop; end $$;
--> NOTICE | 00000 | (on)
do $$ begin execute 'select 1 as a into made_by_execute'; end $$;
--> ERROR | 0A000 | EXECUTE of SELECT ... INTO is not implemented
--> hint: You might want to use EXECUTE ... INTO or EXECUTE CREATE TABLE ... AS instead.
--> context: PL/pgSQL function inline_code_block line 1 at EXECUTE
-- A raised code of a lost server ends no session.
do $$ begin raise sqlstate '57P01'; end $$;
--> ERROR | 57P01 | 57P01
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
do $$ begin raise connection_failure; exception when connection_exception then raise notice '%', sqlstate; end $$;
--> NOTICE | 00000 | 08006
-- A cursor reads whatever gives rows.
prepare with_rows as select 1 as z;
create procedure gives_five(inout a int) language sql as 'select 5';
create procedure gives_nothing() language sql as 'select 5';
do $$ declare c refcursor; r record; begin open c for execute 'execute with_rows'; fetch c into r; raise notice '%', r; end $$;
--> NOTICE | 00000 | (1)
do $$ declare c refcursor; r record; begin open c for execute 'call gives_five($1)' using 1; fetch c into r; raise notice '%', r; end $$;
--> NOTICE | 00000 | (5)
do $$ declare c refcursor; begin open c for execute 'call gives_nothing()'; end $$;
--> ERROR | 42P11 | cannot open CALL query as cursor
--> context: PL/pgSQL function inline_code_block line 1 at OPEN
-- %TYPE finds a table's column although a type or a row variable has the table's name.
create table line(id int8, label varchar(2) collate "C");
create table "time"(day date);
create sequence counted_lines;
create domain line_number as int2;
do $$ declare a line.id%type; b time.day%type; c counted_lines.is_called%type; d line.ctid%type; e line_number%type;
begin raise notice '% % % % %', pg_typeof(a), pg_typeof(b), pg_typeof(c), pg_typeof(d), pg_typeof(e); end $$;
--> NOTICE | 00000 | bigint date boolean tid line_number
do $$ declare line record; a line.label%type := 'ab '; begin raise notice '% %', length(a), pg_collation_for(a); end $$;
--> NOTICE | 00000 | 2 "C"
-- Variables may be named like directions, like SQL's reserved words and like the end of a list of statements.
do $$ declare c scroll cursor for select generate_series(1, 3); first int; last int; next int; exception int;
begin
  open c; fetch last from c into last; fetch first from c into first; fetch next from c into next;
  exception := 4;
  raise notice '% % % %', first, next, last, exception;
end $$;
--> NOTICE | 00000 | 1 2 3 4
create function gives_user() returns text language plpgsql as $$ declare user text := 'mine'; begin return user; end $$;
create function gives_desc() returns setof text language plpgsql as $$ declare desc text := 'd'; begin return next desc; end $$;
select gives_user(), gives_desc();
--> (gives_user text, gives_desc text)
--> mine | d
do $$ begin create function takes_begin(begin int) returns int language sql as 'select 1'; end $$;
do $$ declare c refcursor; d refcursor := 'five'; r record; begin open d for select 5; open c for fetch all from five; fetch c into r; raise notice '%', r; end $$;
--> NOTICE | 00000 | (5)
do $$ declare c refcursor; begin open c for drop table line; end $$;
--> ERROR | 42P11 | cannot open DROP TABLE query as cursor
--> context: PL/pgSQL function inline_code_block line 1 at OPEN
do $$ declare c cursor for select 1; begin for r in c loop c := 'other'; end loop; raise notice '%', c; end $$;
--> NOTICE | 00000 | other
do $$ begin raise string_data_right_truncation; exception when data_exception then raise notice '%', sqlstate; end $$;
--> NOTICE | 00000 | 22001
do $$ begin raise notice 'about' using table = 't', column = 'c'; raise 'about' using constraint = 'k'; end $$;
--> NOTICE | 00000 | about
--> ERROR | P0001 | about
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
--> constraint: k
-- INTO computes one row, whatever LIMIT allows.
do $$ declare n int; begin select nextval('counted_lines') into n from generate_series(1, 9) limit 5; raise notice '%', currval('counted_lines'); end $$;
--> NOTICE | 00000 | 1
