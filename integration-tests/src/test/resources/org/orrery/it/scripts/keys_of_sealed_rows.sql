-- Unique keys hold against sealed rows, whether or not the rows are sorted by them.
create table several (k numeric primary key, code text unique, f float8 unique, span interval unique, a int, b int, n int default 0, unique nulls not distinct (a, b));
insert into several
select g / 2.0, repeat('/', 70) || md5(g::text), case g when 1 then 'NaN'::float8 else g * 7919 % 4001 - 3836 end, g * 7919 % 4001 * interval '1 day',
  nullif(g * 31 % 97, 0), nullif(g % 101, 0)
from generate_series(1, 4000) g;
--> 4000 rows
checkpoint;
insert into several (k, a, b) values (1500.000, -1, -1);
--> ERROR | 23505 | duplicate key value violates unique constraint "several_pkey"
--> detail: Key (k)=(1500.000) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_pkey
insert into several (k, a, b, code) values (-1, -1, -1, repeat('/', 70) || md5('3333'));
--> ERROR | 23505 | duplicate key value violates unique constraint "several_code_key"
--> detail: Key (code)=(//////////////////////////////////////////////////////////////////////2be9bd7a3434f7038ca27d1918de58bd) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_code_key
insert into several (k, a, b, f) values (-1, -1, -1, 'NaN');
--> ERROR | 23505 | duplicate key value violates unique constraint "several_f_key"
--> detail: Key (f)=(NaN) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_f_key
insert into several (k, a, b, f) values (-1, -1, -1, '-0');
--> ERROR | 23505 | duplicate key value violates unique constraint "several_f_key"
--> detail: Key (f)=(-0) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_f_key
insert into several (k, a, b, span) values (-1, -1, -1, '1 month');
--> ERROR | 23505 | duplicate key value violates unique constraint "several_span_key"
--> detail: Key (span)=(1 mon) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_span_key
insert into several (k, a, b) values (-1, null, 97);
--> ERROR | 23505 | duplicate key value violates unique constraint "several_a_b_key"
--> detail: Key (a, b)=(null, 97) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_a_b_key
insert into several (k, a, b) values (-1, 27, null);
--> ERROR | 23505 | duplicate key value violates unique constraint "several_a_b_key"
--> detail: Key (a, b)=(27, null) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_a_b_key
insert into several (k, a, b) values (1500.25, null, null);
--> 1 row
insert into several (k, a, b) select g / 4.0, g, -g from generate_series(1, 8004) g on conflict do nothing;
--> 4003 rows
delete from several where k = 7;
--> 1 row
insert into several (k, a, b, code) select -g, -g, -g, repeat('/', 70) || md5(g::text) from generate_series(1, 4010) g on conflict (code) do update set n = 1;
--> 4010 rows
checkpoint;
insert into several (k, a, b, code) values (-0.5, 0, 0, repeat('/', 70) || md5('14'));
--> ERROR | 23505 | duplicate key value violates unique constraint "several_code_key"
--> detail: Key (code)=(//////////////////////////////////////////////////////////////////////aab3238922bcc25a6f606eb525ffdc56) already exists.
--> schema: keys_of_sealed_rows
--> table: several
--> constraint: several_code_key
select count(*), sum(n), count(distinct code) from several;
--> (count int8, sum int8, count int8)
--> 8014 | 3999 | 4010
create table floats (f float8, n int, primary key (f, n));
insert into floats select case when g % 2 = 0 then '-0'::float8 when g % 3 = 0 then 'NaN' else 0 end, g from generate_series(1, 3000) g;
--> 3000 rows
checkpoint;
insert into floats select f, g from generate_series(1, 3000, 7) g, unnest('{0,NaN}'::float8[]) f on conflict do nothing;
--> 429 rows
-- Many rows are equal in the column that they are sorted by, and two blocks need no index.
create table daily (day int, id int, device text, primary key (day, id), unique (day, device));
insert into daily select g / 1500, g, case when g % 10 > 0 then md5(g::text) end from generate_series(1, 2000) g;
--> 2000 rows
checkpoint;
insert into daily select 0, -g, case when g % 10 > 0 then md5(g::text) end from generate_series(1000, 2100) g on conflict do nothing;
--> 651 rows
insert into daily values (1, -1, md5('1777'));
--> ERROR | 23505 | duplicate key value violates unique constraint "daily_day_device_key"
--> detail: Key (day, device)=(1, e9b73bccd1762555582b513ff9d02492) already exists.
--> schema: keys_of_sealed_rows
--> table: daily
--> constraint: daily_day_device_key
insert into daily values (1, -1, md5('777'));
--> 1 row
