-- WITH TIES reads beyond the first rows of each chunk, also where an index has the order.
create table readings (at timestamptz not null, device int);
select table_name from create_hypertable('readings', 'at', chunk_time_interval => interval '1 day');
--> (table_name name)
--> readings
create index on readings (device, at);
insert into readings select timestamptz '2024-01-01' + i * interval '2 min', nullif(i % 10, 9) from generate_series(1, 3000) i;
--> 3000 rows
select count(*) from (select device from readings order by device fetch first 10 rows with ties) tied;
--> (count int8)
--> 300
select count(*) from (select device from readings order by device desc offset 5 fetch first 1 row with ties) tied;
--> (count int8)
--> 295
