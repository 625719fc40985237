-- Indexes that leave out softly deleted rows serve subqueries, ORs and pages over joins as whole indexes do.
create table account (id int primary key, login text, email text, deleted date);
insert into account select g, 'l' || g, 'U' || g, case when g % 20 = 0 then date '2024-01-01' end from generate_series(1, 6000) g;
--> 6000 rows
insert into account values (-1, 'l7', 'A', '2024-01-01'), (-2, null, null, null), (-3, 'z', 'Z', '2024-01-01');
--> 3 rows
create unique index on account (login) where deleted is null;
create unique index on account (lower(email)) where deleted is null;
create table note (id int primary key, account int);
insert into note select g, g from generate_series(1, 3000) g;
--> 3000 rows
create index on note (account);
analyze account;
analyze note;
create function rows_read(query text) returns numeric language plpgsql as $$
declare plan jsonb;
begin
  execute 'explain (analyze, format json) ' || query into plan;
  return (select sum(((n ->> 'Actual Rows')::numeric + coalesce((n ->> 'Rows Removed by Filter')::numeric, 0)) * (n ->> 'Actual Loops')::numeric)
    from jsonb_path_query(plan, 'strict $.** ? (@."Relation Name" == "account")') n);
end $$;
create function answer(query text) returns text language plpgsql as
  $$declare a text; begin execute 'select array_agg(q) from (' || query || ') q' into a; return a; end$$;
select answer(q), rows_read(q) < 500 as is_looked_up from unnest(array[
  $$select id from account where deleted is null and (login = 'l7' or id = 5000) order by 1$$,
  $$select (select id from account where deleted is null and lower(email) = 'u' || g) from generate_series(18, 21) g$$,
  $$select a.id, n.id from account a left join note n on n.account = a.id where deleted is null order by lower(email) limit 4$$]) q;
--> (answer text, is_looked_up bool)
--> {(7)} | t
--> {(18),(19),(),(21)} | t
--> {"(1,1)","(10,10)","(1001,1001)","(1002,1002)"} | t
select answer(q) from unnest(array[
  $$select id from account where login = 'l7' or id = 5000 order by 1$$,
  $$select a.id, n.id from account a left join note n on n.account = a.id order by lower(email) limit 4$$,
  $$select a.id from account a left join note n on n.account = a.id where deleted is null order by lower(email) desc, n.id limit 4$$,
  $$select a.id, n.id from account a join note n on n.account = a.id where deleted is null order by lower(email) desc nulls last limit 4$$,
  $$select a.id, n.id from note n left join account a on n.account = a.id and deleted is null order by lower(email) desc, n.id limit 4$$,
  $$select a.id, n.id from account a join note n on n.account = a.id where deleted is null and a.id > (select 5) order by lower(email) limit 4$$]) q;
--> (answer text)
--> {(-1),(7),(5000)}
--> {"(-1,)","(1,1)","(10,10)","(100,100)"}
--> {(-2),(999),(998),(997)}
--> {"(999,999)","(998,998)","(997,997)","(996,996)"}
--> {"(,20)","(,40)","(,60)","(,80)"}
--> {"(10,10)","(1001,1001)","(1002,1002)","(1003,1003)"}
-- The planner knows that most rows are live.
create function rows_expected(query text) returns numeric language plpgsql as
  $$declare plan jsonb; begin execute 'explain (format json) ' || query into plan; return plan #> '{0,Plan,Plan Rows}'; end$$;
select rows_expected('select * from account where deleted is null') > 5000, rows_expected('select * from account where deleted is not null') < 1000;
--> (?column? bool, ?column? bool)
--> t | t
-- A page's last number may be computed.
prepare page(int, int) as select id from (select id, row_number() over (order by id desc) as place from account) x where place between $1 + 1 and $1 + $2;
execute page(3, 2);
--> (id int4)
--> 5997
--> 5996
execute page(3, -5);
--> (id int4)
execute page(null, 2);
--> (id int4)
execute page(2147483647, 1);
--> ERROR | 22003 | integer out of range
