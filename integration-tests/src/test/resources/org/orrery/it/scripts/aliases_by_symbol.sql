-- Other names for built-in functions, by the symbols of pg_proc.prosrc.

create function sine(float8) returns float8 language internal strict as 'dsin';
create function elements(anyarray) returns setof anyelement language internal strict as 'array_unnest';
select sine(0), elements(array[1, 2]);
--> (sine float8, elements int4)
--> 0 | 1
--> 0 | 2
create function nth(val anyelement, n int = 1) returns anyelement language internal window immutable strict as 'window_nth_value';
select nth(n => 2, val => i) over (order by i), nth(i) over (order by i) from generate_series(1, 2) i;
--> (nth int4, nth int4)
--> NULL | 1
--> 2 | 1
select prokind from pg_proc where proname = 'nth';
--> (prokind char)
--> w

-- The last statement gives the result, also after a RETURN.
create function two() returns int begin atomic return 1; return 2; end;
select two();
--> (two int4)
--> 2

-- Names of operators.
select '+(nothing,int8)'::regoperator;
--> ERROR | 42704 | type "nothing" does not exist
--> position: 8
select '+'::regoperator;
--> ERROR | 22P02 | expected a left parenthesis
--> position: 8
select 'nowhere.+'::regoper;
--> ERROR | 3F000 | schema "nowhere" does not exist
--> position: 8
select '-(none,int)'::regoperator, 'pg_catalog.||/'::regoper;
--> (regoperator regoperator, regoper regoper)
--> -(NONE,integer) | ||/

-- A domain's own equality serves CASE, NULLIF and literals.
create domain apart as int;
create function never(apart, apart) returns bool language sql as 'select false';
create operator = (leftarg = apart, rightarg = apart, function = never);
select 1::apart = '1', nullif(1::apart, 1::apart), case 1::apart when 1::apart then 'y' else 'n' end;
--> (?column? bool, nullif int4, case text)
--> f | 1 | n

-- An immutable function of constants is not called for each row.
create function told(int) returns int immutable language plpgsql as $$begin raise notice 'called'; return $1; end$$;
select told(1) from generate_series(1, 3);
--> NOTICE | 00000 | called
--> (told int4)
--> 1
--> 1
--> 1

select prosrc from pg_proc where oid in ('abs(int)'::regprocedure, 'version()'::regprocedure) order by 1;
--> (prosrc text)
--> int4abs
--> pgsql_version
