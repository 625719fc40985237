-- UPDATE of pg_settings sets them for the session.

do $$begin update pg_settings set setting = '5MB' where name = 'work_mem'; raise notice '%', found; update
  pg_settings s set setting = v.n + 1 from (values ('extra_float_digits', 1), ('lock_timeout', 99999)) v(name, n)
  where s.name = v.name; end$$;
--> NOTICE | 00000 | f
select name, setting from pg_settings where name in ('work_mem', 'extra_float_digits', 'lock_timeout') order by 1;
--> (name text, setting text)
--> extra_float_digits | 2
--> lock_timeout | 100000
--> work_mem | 5120
update pg_settings set setting = 'x' where name = 'work_mem';
--> ERROR | 22023 | invalid value for parameter "work_mem": "x"
update pg_settings set setting = '1' where name = 'port';
--> ERROR | 55P02 | parameter "port" cannot be changed without restarting the server

-- A change that gives no valid catalog fails the block, not the session.
create table whole(a int);
begin;
alter table whole add part whole;
--> ERROR | 42P16 | composite type whole cannot be made a member of itself
rollback;
select count(*) from whole;
--> (count int8)
--> 0
