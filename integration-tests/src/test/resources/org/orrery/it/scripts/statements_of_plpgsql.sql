-- Each statement of PL/pgSQL in a function with one variable: the variable afterwards, or the error.

-- What becomes of statements, which are then taken back: "done", the last one's value, or the error's code.
create function outcome(statements text, variadic arguments text[]) returns text language plpgsql set client_min_messages = error as $$
declare
  result text := 'done';
  statement text := format(statements, variadic arguments);
begin
  if statement ~ '(^|; )select [^;]*$' then
    execute statement into result;
  else
    execute statement;
  end if;
  raise sqlstate 'UNDO0';
exception
  when sqlstate 'UNDO0' then return result;
  when others then return sqlstate;
end $$;

create table t (a int);
insert into t values (1), (2), (3);
--> 3 rows

select x, outcome('create function f(inout x int) language plpgsql as $f$ begin %s; end $f$; select f(0)', x) as x_afterwards
from unnest(array[
  'x := 1.5', 'x := ''7''', 'x := ''a''', 'x := true', 'x := null', 'x := 1, 2', 'x := a from t where a = 2',
  'x := a from t', 'x := a from t where false', 'select a into x from t order by a desc',
  'select a into strict x from t', 'select a into strict x from t where false', 'select 1, 2 into x',
  'select a from t', 'insert into t values (9) returning a into x', 'update t set a = a returning a into x',
  'delete from t returning a', 'execute ''select $1 + 1'' into x using 4', 'execute ''select a from t'' into strict x',
  'execute ''create table u ()'' into x', 'execute null', 'execute ''select 1 into u''', 'execute ''commit''',
  'commit', 'savepoint s', 'perform from t; get diagnostics x = row_count',
  'perform from t where false; x := found::int', 'for i in reverse 9..1 by 4 loop x := x * 10 + i; end loop',
  'for i in 1..null loop end loop', 'for i in 1..2 by 0 loop end loop',
  'for i in 2147483646..2147483647 loop x := i; end loop',
  'for x in select a from t order by a loop exit when x = 2; end loop',
  'for x in execute ''values (4), (5)'' loop end loop', 'foreach x in array ''{{1,2},{3,4}}''::int[] loop end loop',
  'foreach x slice 1 in array ''{1}''::int[] loop end loop', 'foreach x in array null::int[] loop end loop',
  'foreach x in array 5 loop end loop', '<<o>> loop loop exit o; end loop; x := 1; end loop',
  '<<b>> begin exit b; x := 1; end', 'exit', '<<b>> begin continue b; end', 'while null loop x := 1; end loop',
  'case x when 1, 0 then x := 5; end case', 'case x when 1 then end case', 'if ''yes'' then x := 1; end if',
  'if 2 then x := 1; end if', 'assert x = 0', 'raise', 'raise ''a % %'', 1', 'raise division_by_zero',
  'raise using errcode = ''AB123''', 'raise using errcode = ''nothing''', 'raise ''a'' using message = ''b''',
  'raise using detail = null', 'begin x := 1; x := 1 / 0; exception when data_exception then x := x + 1; end',
  'begin insert into t values (9); raise ''no''; exception when others then x := count(*) from t; end',
  'begin assert null; exception when assert_failure then x := 1; end',
  'begin raise ''a''; exception when others then raise; end',
  'begin raise ''abc''; exception when others then x := length(sqlerrm); end',
  'begin null; exception when nothing then end', 'get stacked diagnostics x = message_text',
  'declare y int not null := null; begin end', 'declare y constant int := 1; begin y := 2; end',
  'declare x int := x + 3; begin f.x := x; end', 'declare y t.a%type := 2.6; begin x := y; end',
  'declare r t%rowtype; begin r.b := 1; end', 'declare r record; begin x := r.a; end',
  'declare r record; begin select 4 as a into r; r.a := r.a + 1; x := r.a; end',
  'declare a int := 1; begin select a into x from t; end',
  'declare l int[]; begin l[3] := 7; l[1] := 2; x := cardinality(l); end',
  'declare c cursor (n int) for select a from t where a > n order by a; begin open c(1); fetch c into x; end',
  'declare c scroll cursor for select a from t order by a; begin open c; move last from c; fetch prior from c into x; end',
  'declare c refcursor; begin fetch c into x; end', 'declare c cursor for table t; begin open c; open c; end',
  'declare c cursor for table t; begin for r in c loop delete from t where current of c; end loop; x := count(*) from t; end',
  'return 1', 'return next', 'return query select 1']) x;
--> (x text, x_afterwards text)
--> x := 1.5 | 2
--> x := '7' | 7
--> x := 'a' | 22P02
--> x := true | 22P02
--> x := null | NULL
--> x := 1, 2 | 42601
--> x := a from t where a = 2 | 2
--> x := a from t | 21000
--> x := a from t where false | NULL
--> select a into x from t order by a desc | 3
--> select a into strict x from t | P0003
--> select a into strict x from t where false | P0002
--> select 1, 2 into x | 1
--> select a from t | 42601
--> insert into t values (9) returning a into x | 9
--> update t set a = a returning a into x | P0003
--> delete from t returning a | 42601
--> execute 'select $1 + 1' into x using 4 | 5
--> execute 'select a from t' into strict x | P0003
--> execute 'create table u ()' into x | 42601
--> execute null | 22004
--> execute 'select 1 into u' | 0A000
--> execute 'commit' | 0A000
--> commit | 2D000
--> savepoint s | 0A000
--> perform from t; get diagnostics x = row_count | 3
--> perform from t where false; x := found::int | 0
--> for i in reverse 9..1 by 4 loop x := x * 10 + i; end loop | 951
--> for i in 1..null loop end loop | 22004
--> for i in 1..2 by 0 loop end loop | 22023
--> for i in 2147483646..2147483647 loop x := i; end loop | 2147483647
--> for x in select a from t order by a loop exit when x = 2; end loop | 2
--> for x in execute 'values (4), (5)' loop end loop | 5
--> foreach x in array '{{1,2},{3,4}}'::int[] loop end loop | 4
--> foreach x slice 1 in array '{1}'::int[] loop end loop | 42804
--> foreach x in array null::int[] loop end loop | 22004
--> foreach x in array 5 loop end loop | 42804
--> <<o>> loop loop exit o; end loop; x := 1; end loop | 0
--> <<b>> begin exit b; x := 1; end | 0
--> exit | 42601
--> <<b>> begin continue b; end | 42601
--> while null loop x := 1; end loop | 0
--> case x when 1, 0 then x := 5; end case | 5
--> case x when 1 then end case | 20000
--> if 'yes' then x := 1; end if | 1
--> if 2 then x := 1; end if | 22P02
--> assert x = 0 | 0
--> raise | 0Z002
--> raise 'a % %', 1 | 42601
--> raise division_by_zero | 22012
--> raise using errcode = 'AB123' | AB123
--> raise using errcode = 'nothing' | 42704
--> raise 'a' using message = 'b' | 42601
--> raise using detail = null | 22004
--> begin x := 1; x := 1 / 0; exception when data_exception then x := x + 1; end | 2
--> begin insert into t values (9); raise 'no'; exception when others then x := count(*) from t; end | 3
--> begin assert null; exception when assert_failure then x := 1; end | 1
--> begin raise 'a'; exception when others then raise; end | P0001
--> begin raise 'abc'; exception when others then x := length(sqlerrm); end | 3
--> begin null; exception when nothing then end | 42704
--> get stacked diagnostics x = message_text | 0Z002
--> declare y int not null := null; begin end | 22004
--> declare y constant int := 1; begin y := 2; end | 22005
--> declare x int := x + 3; begin f.x := x; end | 3
--> declare y t.a%type := 2.6; begin x := y; end | 3
--> declare r t%rowtype; begin r.b := 1; end | 42703
--> declare r record; begin x := r.a; end | 55000
--> declare r record; begin select 4 as a into r; r.a := r.a + 1; x := r.a; end | 5
--> declare a int := 1; begin select a into x from t; end | 42702
--> declare l int[]; begin l[3] := 7; l[1] := 2; x := cardinality(l); end | 3
--> declare c cursor (n int) for select a from t where a > n order by a; begin open c(1); fetch c into x; end | 2
--> declare c scroll cursor for select a from t order by a; begin open c; move last from c; fetch prior from c into x; end | 2
--> declare c refcursor; begin fetch c into x; end | 22004
--> declare c cursor for table t; begin open c; open c; end | 42P03
--> declare c cursor for table t; begin for r in c loop delete from t where current of c; end loop; x := count(*) from t; end | 0
--> return 1 | 42804
--> return next | 42804
--> return query select 1 | 42804
