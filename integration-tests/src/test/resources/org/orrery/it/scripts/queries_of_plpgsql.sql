-- How far the queries of routines run, which rows they see, and what they may do.

create table t (id int primary key, v int);
insert into t select g, g from generate_series(1, 3) g;
--> 3 rows
create function raised(i int) returns int language sql as 'update t set v = v + 100 where id = i returning v';

-- EXECUTE runs its query to the end, also for INTO.
begin;
do $$ declare x int; n int; begin
  execute 'select raised(id) from t order by id' into x;
  get diagnostics n = row_count;
  insert into t values (x, n);
end $$;
select * from t order by id;
--> (id int4, v int4)
--> 1 | 101
--> 2 | 102
--> 3 | 103
--> 101 | 3
rollback;
do $$ declare x int; begin execute 'select 1 / (3 - g) from generate_series(1, 3) g' into x; end $$;
--> ERROR | 22012 | division by zero
--> context: SQL statement "select 1 / (3 - g) from generate_series(1, 3) g"¶PL/pgSQL function inline_code_block line 1 at EXECUTE

-- The cursors of a stable function see what its caller sees.
create function by_loop() returns int language plpgsql stable as $$
declare c cursor for select v from t; total int := 0;
begin for r in c loop total := total + r.v; end loop; return total; end $$;
create function by_fetch() returns int language plpgsql stable as $$
declare c refcursor; total int;
begin open c for execute 'select sum(v) from t'; fetch c into total; close c; return total; end $$;
create function by_return() returns int language plpgsql stable as $$
declare total int;
begin for total in select sum(v) from t loop return total; end loop; end $$;
create function opened() returns refcursor language plpgsql stable as $$
declare c refcursor := 'total';
begin open c for select sum(v) from t; return c; end $$;
begin;
select raised(id), by_loop(), by_fetch(), by_return() from t order by id;
--> (raised int4, by_loop int4, by_fetch int4, by_return int4)
--> 101 | 6 | 6 | 6
--> 102 | 6 | 6 | 6
--> 103 | 6 | 6 | 6
update t set v = v + 10 returning by_loop(), by_fetch(), by_return();
--> (by_loop int4, by_fetch int4, by_return int4)
--> 306 | 306 | 306
--> 306 | 306 | 306
--> 306 | 306 | 306
select raised(1), opened();
--> (raised int4, opened refcursor)
--> 211 | total
fetch total;
--> (sum int8)
--> 336
with gone as (delete from t returning id) select by_loop(), by_fetch(), by_return() from gone;
--> (by_loop int4, by_fetch int4, by_return int4)
--> 436 | 436 | 436
--> 436 | 436 | 436
--> 436 | 436 | 436
rollback;

-- A stable function writes and locks in no way.
create procedure emptied() language sql as 'delete from t';
create function stably(body text, language text = 'plpgsql') returns text language plpgsql as $$
begin
  execute format('create function s() returns void language %s stable as %L', language, body);
  perform s();
  raise sqlstate 'UNDO0' using message = 'done';
exception when others then return sqlerrm;
end $$;
select stably('declare c refcursor; begin open c for update t set v = 0 returning v; end');
--> (stably text)
--> UPDATE is not allowed in a non-volatile function
select stably('declare c refcursor; begin open c for execute ''delete from t returning v''; end');
--> (stably text)
--> DELETE is not allowed in a non-volatile function
select stably('declare c cursor for select * from t for update; begin open c; end');
--> (stably text)
--> SELECT FOR UPDATE is not allowed in a non-volatile function
select stably('declare n int; begin with d as (delete from t returning 1) select count(*) into n from d; end');
--> (stably text)
--> SELECT is not allowed in a non-volatile function
select stably('begin call emptied(); end');
--> (stably text)
--> CALL is not allowed in a non-volatile function
select stably('with d as (delete from t returning 1) select count(*) from d', 'sql');
--> (stably text)
--> SELECT is not allowed in a non-volatile function
select stably('select * from t for share', 'sql');
--> (stably text)
--> SELECT FOR SHARE is not allowed in a non-volatile function

-- A loop that is left does not compute the later rows, wherever it is left from.
create function left_by(query text, body text) returns text language plpgsql as $$
begin
  execute format('create function l() returns int language plpgsql as %L', format(
    'declare r int := 0; begin <<outside>> for i in 1..1 loop <<rows>> for r in %s loop %s end loop; end loop; return r; end', query, body));
  raise sqlstate 'UNDO0' using message = l();
exception when others then return sqlerrm;
end $$;
select body,
  left_by('select g + 0 / (200 - g) from generate_series(1, 200) g', body),
  left_by('execute ''select g + 0 / (200 - g) from generate_series(1, $1) g'' using 200', body)
from unnest(array[
  'exit;',
  'exit when r = 11;',
  'exit when r = 75;',
  'begin exit when r = 2; end;',
  'begin raise ''no''; exception when others then return r; end;',
  'case r when 3 then exit; else null; end case;',
  'loop exit rows; end loop;',
  'for k in 1..2 loop continue outside; end loop;',
  'loop exit; end loop;',
  'continue rows;']) body;
--> (body text, left_by text, left_by text)
--> exit; | 1 | 1
--> exit when r = 11; | 11 | 11
--> exit when r = 75; | 75 | 75
--> begin exit when r = 2; end; | 2 | 2
--> begin raise 'no'; exception when others then return r; end; | 1 | 1
--> case r when 3 then exit; else null; end case; | 3 | 3
--> loop exit rows; end loop; | 1 | 1
--> for k in 1..2 loop continue outside; end loop; | 1 | 1
--> loop exit; end loop; | division by zero | division by zero
--> continue rows; | division by zero | division by zero
select left_by('execute ''select 1 where false''', 'exit;'), left_by('select generate_series(1, 60)', 'exit when r > 60;');
--> (left_by text, left_by text)
--> RAISE statement option cannot be null | 60
