-- Which bounds a new partition may have beside others, and where rows go.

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

create table ranged (a int, b text) partition by range (a, b);
create table ranged_1 partition of ranged for values from (1, 'm') to (5, minvalue);
create table ranged_2 partition of ranged for values from (10, minvalue) to (10, maxvalue);
create table ranged_rest partition of ranged default;
insert into ranged values (20, 'x');
--> 1 row
create table listed (a numeric(3, 1)) partition by list (a);
create table listed_1 partition of listed for values in (1, 2.5, null);
create table hashed (a int) partition by hash (a);
create table hashed_1 partition of hashed for values with (modulus 4, remainder 1);
create table hashed_2 partition of hashed for values with (modulus 8, remainder 2);

-- New partitions, and their bounds as they are shown.
select x,
  outcome(x, 'ranged') as ranged,
  outcome(x, 'listed') as listed,
  outcome(x, 'hashed') as hashed
from unnest(array[
  'create table p partition of %s default; select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (minvalue, minvalue) to (1, ''m''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (minvalue, minvalue) to (1, ''n''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (minvalue, ''a'') to (0, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (5, minvalue) to (10, minvalue); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (4, maxvalue) to (6, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (6, ''a'') to (6, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (7, ''a'') to (6, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (6) to (7); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (6, null) to (7, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (''6'', 1) to (6.6, upper(''a'')); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (10, maxvalue) to (20, ''x''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (10, maxvalue) to (maxvalue, maxvalue); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (a, ''a'') to (7, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values from (6, ''a'' collate "C") to (7, ''a''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (3); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (3, 3.0, 4); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (1.04); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (null); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (100); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (''x''); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (true); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (''NaN'', -1); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values in (minvalue); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 4, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 4, remainder 2); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 8, remainder 5); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 16, remainder 6); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 2, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 6, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 4, remainder 4); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (modulus 0, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass',
  'create table p partition of %s for values with (remainder 3, modulus 4); select pg_get_expr(relpartbound, oid) from pg_class where oid = ''p''::regclass']) x;
--> (x text, ranged text, listed text, hashed text)
--> create table p partition of %s default; select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P17 | DEFAULT | 42P16
--> create table p partition of %s for values from (minvalue, minvalue) to (1, 'm'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | FOR VALUES FROM (MINVALUE, MINVALUE) TO (1, 'm') | 42P16 | 42P16
--> create table p partition of %s for values from (minvalue, minvalue) to (1, 'n'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P17 | 42P16 | 42P16
--> create table p partition of %s for values from (minvalue, 'a') to (0, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42804 | 42P16 | 42P16
--> create table p partition of %s for values from (5, minvalue) to (10, minvalue); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | FOR VALUES FROM (5, MINVALUE) TO (10, MINVALUE) | 42P16 | 42P16
--> create table p partition of %s for values from (4, maxvalue) to (6, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P17 | 42P16 | 42P16
--> create table p partition of %s for values from (6, 'a') to (6, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P17 | 42P16 | 42P16
--> create table p partition of %s for values from (7, 'a') to (6, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P17 | 42P16 | 42P16
--> create table p partition of %s for values from (6) to (7); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P16
--> create table p partition of %s for values from (6, null) to (7, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P17 | 42P16 | 42P16
--> create table p partition of %s for values from ('6', 1) to (6.6, upper('a')); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | FOR VALUES FROM (6, '1') TO (7, 'A') | 42P16 | 42P16
--> create table p partition of %s for values from (10, maxvalue) to (20, 'x'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | FOR VALUES FROM (10, MAXVALUE) TO (20, 'x') | 42P16 | 42P16
--> create table p partition of %s for values from (10, maxvalue) to (maxvalue, maxvalue); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 23514 | 42P16 | 42P16
--> create table p partition of %s for values from (a, 'a') to (7, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 0A000 | 42P16 | 42P16
--> create table p partition of %s for values from (6, 'a' collate "C") to (7, 'a'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | FOR VALUES FROM (6, 'a') TO (7, 'a') | 42P16 | 42P16
--> create table p partition of %s for values in (3); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | FOR VALUES IN (3.0) | 42P16
--> create table p partition of %s for values in (3, 3.0, 4); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | FOR VALUES IN (3.0, 4.0) | 42P16
--> create table p partition of %s for values in (1.04); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P17 | 42P16
--> create table p partition of %s for values in (null); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P17 | 42P16
--> create table p partition of %s for values in (100); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 22003 | 42P16
--> create table p partition of %s for values in ('x'); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 22P02 | 42P16
--> create table p partition of %s for values in (true); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42804 | 42P16
--> create table p partition of %s for values in ('NaN', -1); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | FOR VALUES IN ('NaN', '-1.0') | 42P16
--> create table p partition of %s for values in (minvalue); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 0A000 | 42P16
--> create table p partition of %s for values with (modulus 4, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | FOR VALUES WITH (modulus 4, remainder 0)
--> create table p partition of %s for values with (modulus 4, remainder 2); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P17
--> create table p partition of %s for values with (modulus 8, remainder 5); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P17
--> create table p partition of %s for values with (modulus 16, remainder 6); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | FOR VALUES WITH (modulus 16, remainder 6)
--> create table p partition of %s for values with (modulus 2, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P17
--> create table p partition of %s for values with (modulus 6, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P17
--> create table p partition of %s for values with (modulus 4, remainder 4); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P16
--> create table p partition of %s for values with (modulus 0, remainder 0); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | 42P16
--> create table p partition of %s for values with (remainder 3, modulus 4); select pg_get_expr(relpartbound, oid) from pg_class where oid = 'p'::regclass | 42P16 | 42P16 | FOR VALUES WITH (modulus 4, remainder 3)

-- Rows at the bounds.
select x, y,
  outcome('insert into ranged values (%s, %s); select string_agg(tableoid::regclass::text, '''') from ranged where a is distinct from 20', x, y) as goes_to,
  outcome('insert into ranged_1 values (%s, %s)', x, y) as in_first,
  outcome('insert into ranged_rest values (%s, %s)', x, y) as in_rest
from unnest(array['null', '1', '4', '5', '10']) with ordinality a (x, i),
  unnest(array['null', '''''', '''m''', '''z''']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, goes_to text, in_first text, in_rest text)
--> null | null | ranged_rest | 23514 | done
--> null | '' | ranged_rest | 23514 | done
--> null | 'm' | ranged_rest | 23514 | done
--> null | 'z' | ranged_rest | 23514 | done
--> 1 | null | ranged_rest | 23514 | done
--> 1 | '' | ranged_rest | 23514 | done
--> 1 | 'm' | ranged_1 | done | 23514
--> 1 | 'z' | ranged_1 | done | 23514
--> 4 | null | ranged_rest | 23514 | done
--> 4 | '' | ranged_1 | done | 23514
--> 4 | 'm' | ranged_1 | done | 23514
--> 4 | 'z' | ranged_1 | done | 23514
--> 5 | null | ranged_rest | 23514 | done
--> 5 | '' | ranged_rest | 23514 | done
--> 5 | 'm' | ranged_rest | 23514 | done
--> 5 | 'z' | ranged_rest | 23514 | done
--> 10 | null | ranged_rest | 23514 | done
--> 10 | '' | ranged_2 | 23514 | 23514
--> 10 | 'm' | ranged_2 | 23514 | 23514
--> 10 | 'z' | ranged_2 | 23514 | 23514

-- Conditions that may leave partitions out find the same rows.
select x, outcome('insert into ranged select a, b from unnest(''{0,1,4,5,10,null}''::int[]) a, unnest(''{a,m,null}''::text[]) b; select count(*) from ranged where %s', x) as rows
from unnest(array[
  'a = 1', 'a = 1 and b < ''m''', 'a = 5', 'a < 5', 'a <= 5', 'a > 4.5', 'a = 10 and b is null', 'a is null',
  'b is null', 'a <> 10', 'a in (0, 10, null)', 'a not in (1, 10)', 'a = any (''{}'')', 'a = any (''{1,10,null}'')',
  'a = any (null::int[])', 'a > all (''{4,5}'')', '(a, b) > (1, ''m'')', '(a, b) <= (5, ''a'')',
  'a between 5 and 9 or b = ''a''', 'not (a < 10)', 'a = 10::bigint', 'a = 5000000000', 'a = (select 4)',
  'a is not distinct from null', 'a + 0 = 4', 'b like ''m%''']) x;
--> (x text, rows text)
--> a = 1 | 3
--> a = 1 and b < 'm' | 1
--> a = 5 | 3
--> a < 5 | 9
--> a <= 5 | 12
--> a > 4.5 | 7
--> a = 10 and b is null | 1
--> a is null | 3
--> b is null | 6
--> a <> 10 | 13
--> a in (0, 10, null) | 6
--> a not in (1, 10) | 10
--> a = any ('{}') | 0
--> a = any ('{1,10,null}') | 6
--> a = any (null::int[]) | 0
--> a > all ('{4,5}') | 4
--> (a, b) > (1, 'm') | 10
--> (a, b) <= (5, 'a') | 10
--> a between 5 and 9 or b = 'a' | 8
--> not (a < 10) | 4
--> a = 10::bigint | 3
--> a = 5000000000 | 0
--> a = (select 4) | 3
--> a is not distinct from null | 3
--> a + 0 = 4 | 3
--> b like 'm%' | 6

-- A constant array is a list of keys, not one key.
create table regions (name text) partition by list (name);
create table regions_north partition of regions for values in ('north');
create table regions_south partition of regions for values in ('south');
create table regions_rest partition of regions default;
insert into regions values ('north'), ('south'), ('west');
--> 3 rows
select name from regions where name = any ('{north,west}') order by 1;
--> (name text)
--> north
--> west
select name from regions where name = any ('{south}'::text[] || '{null}'::text[]);
--> (name text)
--> south
delete from regions where name = any (string_to_array('north,south', ','));
--> 2 rows
