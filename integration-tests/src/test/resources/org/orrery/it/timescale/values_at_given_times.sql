-- One device's last value at each of many times: its few rows are read once, not looked up for each time.
create table plain (at timestamptz not null, device int, v int);
insert into plain select timestamptz '2026-01-01Z' + g / 100 * interval '1 hour', g % 100, g from generate_series(0, 29999) g;
--> 30000 rows
create index on plain (device, at);
create table chunked (like plain including indexes);
select count(*) from create_hypertable('chunked', 'at');
--> (count int8)
--> 1
insert into chunked select * from plain;
--> 30000 rows
create function check_times(relation text, device text, out runs int, out wrong bigint) language plpgsql as $$
declare
  query text := format($q$select count(*) filter (where case when h >= 0 then h * 100 + %2$s end is distinct from
    (select v from %1$I where device = %2$s and at <= timestamptz '2026-01-01 00:30Z' + h * interval '1 hour' order by at desc limit 1))
    from generate_series(-2, 97) h$q$, relation, device);
  plan jsonb;
begin
  execute 'explain (analyze, format json) ' || query into plan;
  runs := jsonb_path_query_first(plan, 'strict $.** ? (exists (@."Relation Name"))."Actual Loops"');
  execute query into wrong;
end $$;
select r, d, runs < 40 as is_read_once, wrong from unnest('{plain,chunked}'::text[]) r, unnest(array['7', 'nullif(7, 7)']) d, check_times(r, d) order by 1, 2;
--> (r text, d text, is_read_once bool, wrong int8)
--> chunked | 7 | t | 0
--> chunked | nullif(7, 7) | t | 0
--> plain | 7 | t | 0
--> plain | nullif(7, 7) | t | 0
