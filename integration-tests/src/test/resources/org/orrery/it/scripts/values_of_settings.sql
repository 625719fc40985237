-- How the values of settings may be written, and how they are shown.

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

-- Sizes.
select x, outcome('set local work_mem = %s; select current_setting(''work_mem'')', x) as shown
from unnest(array[
  '64', '63', '1024', '''1024kB''', '''1536 kB''', '''1.5MB''', '''65536B''', '''1GB''', '''1TB''', '''2TB''',
  '''1mb''', '''1 s''', '''0x400''', '''0100''', '1e3', '100.6', ''' 128 ''', '''MB''', '''''', '-1', 'on', '64, 64']) x;
--> (x text, shown text)
--> 64 | 64kB
--> 63 | 22023
--> 1024 | 1MB
--> '1024kB' | 1MB
--> '1536 kB' | 1536kB
--> '1.5MB' | 1536kB
--> '65536B' | 64kB
--> '1GB' | 1GB
--> '1TB' | 1TB
--> '2TB' | 22023
--> '1mb' | 22023
--> '1 s' | 22023
--> '0x400' | 1MB
--> '0100' | 64kB
--> 1e3 | 1000kB
--> 100.6 | 101kB
--> ' 128 ' | 128kB
--> 'MB' | 22023
--> '' | 22023
--> -1 | 22023
--> on | 22023
--> 64, 64 | 22023

-- Times.
select x, outcome('set local lock_timeout = %s; select current_setting(''lock_timeout'')', x) as shown
from unnest(array[
  '0', '1500', '''60s''', '''90 min''', '''1.5h''', '''24h''', '''24d''', '''25d''', '''1500us''', '''100us''',
  '''1m''', '''1 sec''', '''1kB''', '-1']) x;
--> (x text, shown text)
--> 0 | 0
--> 1500 | 1500ms
--> '60s' | 1min
--> '90 min' | 90min
--> '1.5h' | 90min
--> '24h' | 1d
--> '24d' | 24d
--> '25d' | 22023
--> '1500us' | 2ms
--> '100us' | 0
--> '1m' | 22023
--> '1 sec' | 22023
--> '1kB' | 22023
--> -1 | 22023

-- Truth.
select x, outcome('set local enable_seqscan = %s; select current_setting(''enable_seqscan'')', x) as shown
from unnest(array['on', 'off', 'true', '''f''', 'yes', '''N''', '1', '0', '2', '''of''', '''o''', ''' on''', '''''']) x;
--> (x text, shown text)
--> on | on
--> off | off
--> true | on
--> 'f' | off
--> yes | on
--> 'N' | off
--> 1 | on
--> 0 | off
--> 2 | 22023
--> 'of' | off
--> 'o' | 22023
--> ' on' | 22023
--> '' | 22023

-- Fractions.
select x, outcome('set local cursor_tuple_fraction = %s; select current_setting(''cursor_tuple_fraction'')', x) as shown
from unnest(array['0', '1', '.25', '1e-7', '0.123456789', '1.1', '''nan''', '''0.5x''']) x;
--> (x text, shown text)
--> 0 | 0
--> 1 | 1
--> .25 | 0.25
--> 1e-7 | 1e-07
--> 0.123456789 | 0.123457
--> 1.1 | 22023
--> 'nan' | 22023
--> '0.5x' | 22023

-- Choices.
select x, outcome('set local bytea_output = %s; select current_setting(''bytea_output'')', x) as shown
from unnest(array['hex', '''ESCAPE''', '"Hex"', 'other', '1']) x;
--> (x text, shown text)
--> hex | hex
--> 'ESCAPE' | escape
--> "Hex" | hex
--> other | 22023
--> 1 | 22023

select x, outcome('set local synchronous_commit = %s; select current_setting(''synchronous_commit'')', x) as shown
from unnest(array['on', 'true', '0', '''no''', 'local', 'remote_apply', 'remote']) x;
--> (x text, shown text)
--> on | on
--> true | on
--> 0 | off
--> 'no' | off
--> local | local
--> remote_apply | remote_apply
--> remote | 22023

-- Lists.
select x, outcome('set local datestyle = %s; select current_setting(''datestyle'')', x) as shown
from unnest(array[
  'iso', '''ISO, DMY''', 'iso, ymd', 'european', 'us', '''noneuro''', '''iso, sql''', '''dmy, mdy''', '''default''',
  '''iso,''', 'other']) x;
--> (x text, shown text)
--> iso | ISO, MDY
--> 'ISO, DMY' | ISO, DMY
--> iso, ymd | ISO, YMD
--> european | ISO, DMY
--> us | ISO, MDY
--> 'noneuro' | ISO, MDY
--> 'iso, sql' | 22023
--> 'dmy, mdy' | 22023
--> 'default' | ISO, MDY
--> 'iso,' | 22023
--> other | 22023

select x, outcome('set local search_path = %s; select current_setting(''search_path'')', x) as shown
from unnest(array['a', 'A, "B"', '''a, b''', '''$user'', public', '''''', '''x"y''']) x;
--> (x text, shown text)
--> a | a
--> A, "B" | a, "B"
--> 'a, b' | "a, b"
--> '$user', public | "$user", public
--> '' | ""
--> 'x"y' | "x""y"

-- Time zones.
select x, outcome('set local timezone = %s; select current_setting(''timezone'')', x) as shown
from unnest(array[
  'utc', '''europe/berlin''', '''EST5EDT''', '''cet''', '''PST''', '''UTC+3''', '''<+03>-3''', '''abc-1def''', '3',
  '-3.5', '''+03:00''', '''-8''', '200', '''Nowhere/City''', '''''', '''Z''']) x;
--> (x text, shown text)
--> utc | UTC
--> 'europe/berlin' | Europe/Berlin
--> 'EST5EDT' | EST5EDT
--> 'cet' | CET
--> 'PST' | 22023
--> 'UTC+3' | UTC+3
--> '<+03>-3' | <+03>-3
--> 'abc-1def' | ABC-1DEF
--> 3 | <+03>-03
--> -3.5 | <-03:30>+03:30
--> '+03:00' | +03:00
--> '-8' | <-08>+08
--> 200 | 22023
--> 'Nowhere/City' | 22023
--> '' | 22023
--> 'Z' | 22023

-- Names of applications.
select x, outcome('set local application_name = %s; select current_setting(''application_name'')', x) as shown
from unnest(array['plain', '''Two Words''', '''ä''', '1.50', 'a, b']) x;
--> (x text, shown text)
--> plain | plain
--> 'Two Words' | Two Words
--> 'ä' | ??
--> 1.50 | 1.50
--> a, b | 22023

-- Settings of applications.
select x, outcome('set local my.own = %s; select current_setting(''my.own'')', x) as shown
from unnest(array['plain', '''Two Words''', '1.50', '-1', 'on', 'a, b']) x;
--> (x text, shown text)
--> plain | plain
--> 'Two Words' | Two Words
--> 1.50 | 1.50
--> -1 | -1
--> on | on
--> a, b | 22023
