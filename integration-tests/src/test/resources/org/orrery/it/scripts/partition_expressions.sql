-- Tables that are partitioned by expressions.
CREATE TABLE a (ts timestamptz, k int) PARTITION BY RANGE (date_trunc('day', ts));
--> ERROR | 42P17 | functions in partition key expression must be marked IMMUTABLE
CREATE TABLE a (k int, g int GENERATED ALWAYS AS (k + 1) STORED) PARTITION BY RANGE ((g + 1));
--> ERROR | 42P17 | cannot use generated column in partition key
--> position: 86
--> detail: Column "g" is a generated column.
CREATE TABLE a (k int) PARTITION BY RANGE ((1));
--> ERROR | 42P17 | cannot use constant expression as partition key
CREATE TABLE a (k int) PARTITION BY RANGE ((sum(k)));
--> ERROR | 42803 | aggregate functions are not allowed in partition key expressions
CREATE TABLE a (k int) PARTITION BY RANGE ((nothere + 1));
--> ERROR | 42703 | column "nothere" does not exist
CREATE TABLE a (k int) PARTITION BY RANGE ((ctid));
--> ERROR | 42P17 | partition key expressions cannot contain system column references
CREATE TABLE a (k int) PARTITION BY RANGE ((random()));
--> ERROR | 42P17 | functions in partition key expression must be marked IMMUTABLE
CREATE TABLE a (k int) PARTITION BY RANGE ((row_number() over ()));
--> ERROR | 42P20 | window functions are not allowed in partition key expressions
CREATE TABLE a (k int PRIMARY KEY) PARTITION BY RANGE ((k + 1));
--> ERROR | 0A000 | unsupported PRIMARY KEY constraint with partition key definition
--> detail: PRIMARY KEY constraints cannot be used when partition keys include expressions.
CREATE TABLE a (k int UNIQUE) PARTITION BY LIST ((k + 1));
--> ERROR | 0A000 | unsupported UNIQUE constraint with partition key definition
--> detail: UNIQUE constraints cannot be used when partition keys include expressions.

CREATE TABLE log (at timestamp, level text, message text) PARTITION BY RANGE (date_trunc('month', at));
SELECT pg_get_partkeydef('log'::regclass);
--> (pg_get_partkeydef text)
--> RANGE (date_trunc('month'::text, at))
SELECT partstrat, partnatts, partattrs, pg_get_expr(partexprs, partrelid) FROM pg_partitioned_table WHERE partrelid = 'log'::regclass;
--> (partstrat char, partnatts int2, partattrs int2vector, pg_get_expr text)
--> r | 1 | 0 | date_trunc('month'::text, at)
CREATE TABLE log_1 PARTITION OF log FOR VALUES FROM ('2026-01-01') TO ('2026-02-01');
CREATE TABLE log_2 PARTITION OF log FOR VALUES FROM ('2026-02-01') TO ('2026-03-01') PARTITION BY LIST (lower(level));
CREATE TABLE log_2_errors PARTITION OF log_2 FOR VALUES IN ('error', 'fatal');
CREATE TABLE log_2_rest PARTITION OF log_2 DEFAULT;
CREATE TABLE log_3 PARTITION OF log FOR VALUES FROM ('2026-01-15') TO ('2026-01-16');
--> ERROR | 42P17 | partition "log_3" would overlap partition "log_1"
--> position: 54
CREATE TABLE log_3 PARTITION OF log FOR VALUES FROM ('x') TO ('2026-01-16');
--> ERROR | 22007 | invalid input syntax for type timestamp: "x"
--> position: 54
INSERT INTO log VALUES ('2026-01-31 23:59', 'Info', 'a'), ('2026-02-28 12:00', 'Error', 'b'), ('2026-02-01', 'info', 'c');
--> 3 rows
SELECT tableoid::regclass, * FROM log ORDER BY at;
--> (tableoid regclass, at timestamp, level text, message text)
--> log_1 | 2026-01-31 23:59:00 | Info | a
--> log_2_rest | 2026-02-01 00:00:00 | info | c
--> log_2_errors | 2026-02-28 12:00:00 | Error | b
INSERT INTO log VALUES ('2026-03-01', 'info', 'd');
--> ERROR | 23514 | no partition of relation "log" found for row
--> detail: Partition key of the failing row contains (date_trunc('month'::text, at)) = (2026-03-01 00:00:00).
--> schema: partition_expressions
--> table: log
INSERT INTO log_1 VALUES ('2026-03-01', 'info', 'd');
--> ERROR | 23514 | new row for relation "log_1" violates partition constraint
--> detail: Failing row contains (2026-03-01 00:00:00, info, d).
--> schema: partition_expressions
--> table: log_1
UPDATE log SET at = at + interval '1 day' WHERE message = 'a' RETURNING at;
--> (at timestamp)
--> 2026-02-01 23:59:00
SELECT tableoid::regclass, * FROM log ORDER BY at;
--> (tableoid regclass, at timestamp, level text, message text)
--> log_2_rest | 2026-02-01 00:00:00 | info | c
--> log_2_rest | 2026-02-01 23:59:00 | Info | a
--> log_2_errors | 2026-02-28 12:00:00 | Error | b
UPDATE log SET at = at + interval '1 month' WHERE message = 'b';
--> ERROR | 23514 | no partition of relation "log" found for row
--> detail: Partition key of the failing row contains (date_trunc('month'::text, at)) = (2026-03-01 00:00:00).
--> schema: partition_expressions
--> table: log
UPDATE log SET message = upper(message) RETURNING tableoid::regclass, message;
--> (tableoid regclass, message text)
--> log_2_errors | B
--> log_2_rest | C
--> log_2_rest | A
ALTER TABLE log RENAME COLUMN at TO "when";
SELECT pg_get_partkeydef('log'::regclass), pg_get_partkeydef('log_2'::regclass), pg_get_partition_constraintdef('log_1'::regclass);
--> (pg_get_partkeydef text, pg_get_partkeydef text, pg_get_partition_constraintdef text)
--> RANGE (date_trunc('month'::text, "when")) | LIST (lower(level)) | ((date_trunc('month'::text, "when") IS NOT NULL) AND (date_trunc('month'::text, "when") >= '2026-01-01 00:00:00'::timestamp without time zone) AND (date_trunc('month'::text, "when") < '2026-02-01 00:00:00'::timestamp without time zone))
INSERT INTO log VALUES ('2026-01-01', 'x', 'later');
--> 1 row
ALTER TABLE log DROP COLUMN "when";
--> ERROR | 42P16 | cannot drop column "when" because it is part of the partition key of relation "log"
ALTER TABLE log ALTER COLUMN "when" TYPE date;
--> ERROR | 42P16 | cannot alter column "when" because it is part of the partition key of relation "log"
ALTER TABLE log_2 DROP COLUMN level;
--> ERROR | 42P16 | cannot drop inherited column "level"
ALTER TABLE log ADD PRIMARY KEY ("when");
--> ERROR | 0A000 | unsupported PRIMARY KEY constraint with partition key definition
--> detail: PRIMARY KEY constraints cannot be used when partition keys include expressions.
CREATE INDEX ON log (level);
SELECT * FROM log WHERE "when" = '2026-01-01';
--> (when timestamp, level text, message text)
--> 2026-01-01 00:00:00 | x | later

CREATE TABLE h (k int, v text) PARTITION BY HASH ((k / 10), v);
SELECT pg_get_partkeydef('h'::regclass);
--> (pg_get_partkeydef text)
--> HASH (((k / 10)), v)
CREATE TABLE h0 PARTITION OF h FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE h1 PARTITION OF h FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO h SELECT i, 'v' || i % 3 FROM generate_series(1, 100) i;
--> 100 rows
SELECT tableoid::regclass, count(*), min(k), max(k) FROM h GROUP BY 1 ORDER BY 1;
--> (tableoid regclass, count int8, min int4, max int4)
--> h0 | 41 | 3 | 98
--> h1 | 59 | 1 | 100
CREATE TABLE loose (k int, v text);
INSERT INTO loose VALUES (5, 'x');
--> 1 row
CREATE TABLE l (k int, v text) PARTITION BY LIST ((k % 10));
CREATE TABLE l1 PARTITION OF l FOR VALUES IN (1, 2, 3);
ALTER TABLE l ATTACH PARTITION loose FOR VALUES IN (4);
--> ERROR | 23514 | partition constraint of relation "loose" is violated by some row
--> schema: partition_expressions
--> table: loose
ALTER TABLE l ATTACH PARTITION loose FOR VALUES IN (5);
INSERT INTO l VALUES (21, 'a'), (35, 'b');
--> 2 rows
SELECT tableoid::regclass, * FROM l ORDER BY k;
--> (tableoid regclass, k int4, v text)
--> loose | 5 | x
--> l1 | 21 | a
--> loose | 35 | b
INSERT INTO l VALUES (9, 'a');
--> ERROR | 23514 | no partition of relation "l" found for row
--> detail: Partition key of the failing row contains ((k % 10)) = (9).
--> schema: partition_expressions
--> table: l

-- Conditions on the expression of a key leave partitions out.
create table by_region (region text, at timestamp, n int) partition by list (lower(region));
create table by_region_a (n int, at timestamp, region text);
alter table by_region attach partition by_region_a for values in ('a', 'b');
create table by_region_c partition of by_region for values in ('c', null) partition by range ((at::date));
create table by_region_c1 partition of by_region_c for values from ('2024-01-01') to ('2024-01-03');
create table by_region_c2 partition of by_region_c for values from ('2024-01-03') to (maxvalue);
create table by_region_rest partition of by_region default partition by hash ((n + 1));
create table by_region_r0 partition of by_region_rest for values with (modulus 2, remainder 0);
create table by_region_r1 partition of by_region_rest for values with (modulus 2, remainder 1);
insert into by_region select r, timestamp '2024-01-01' + g * interval '12 hours', g from unnest('{A,b,C,d,NULL}'::text[]) r, generate_series(0, 7) g;
--> 40 rows
create function scanned(query text) returns text language plpgsql as $$
declare line text; names text[]; answer text;
begin
  for line in execute 'explain ' || query loop names := names || substring(line from 'on by_region_(\w+)'); end loop;
  execute query into answer;
  return answer || ' from ' || (select coalesce(string_agg(x, ' ' order by x), 'none') from unnest(names) x);
end $$;
select c, scanned('select count(*) from by_region where ' || c) from unnest(array[
  $$lower(region) = 'a'$$, $$lower(region) in ('b', 'c')$$, $$lower(region) = 'd'$$, $$lower(region) = 'd' and n + 1 = 3$$, $$region = 'A'$$,
  $$upper(region) = 'A'$$, $$lower(region) = 'c' and at::date = '2024-01-02'$$, $$lower(region) = 'c' and at::date >= '2024-01-03'$$,
  $$at::date < '2024-01-03'$$, $$lower(region) = 'a' or n = 1$$]) c;
--> (c text, scanned text)
--> lower(region) = 'a' | 8 from a
--> lower(region) in ('b', 'c') | 16 from a c1 c2
--> lower(region) = 'd' | 8 from r0 r1
--> lower(region) = 'd' and n + 1 = 3 | 1 from r1
--> region = 'A' | 8 from a c1 c2 r0 r1
--> upper(region) = 'A' | 8 from a c1 c2 r0 r1
--> lower(region) = 'c' and at::date = '2024-01-02' | 2 from c1
--> lower(region) = 'c' and at::date >= '2024-01-03' | 4 from c2
--> at::date < '2024-01-03' | 20 from a c1 r0 r1
--> lower(region) = 'a' or n = 1 | 12 from a c1 c2 r0 r1
select count(*) from by_region where lower(region) is null;
--> (count int8)
--> 8
prepare of_region(text) as select count(*), min(region) from by_region where lower(region) = $1;
execute of_region('a');
--> (count int8, min text)
--> 8 | A
execute of_region('c');
--> (count int8, min text)
--> 8 | C
execute of_region('d');
--> (count int8, min text)
--> 8 | d
execute of_region(null);
--> (count int8, min text)
--> 0 | NULL
update by_region set region = 'c' where lower(region) = 'a' and n < 2;
--> 2 rows
delete from by_region where lower(region) = 'd' and n + 1 = 3;
--> 1 row
select tableoid::regclass, count(*) from by_region group by 1 order by 1;
--> (tableoid regclass, count int8)
--> by_region_a | 14
--> by_region_c1 | 10
--> by_region_c2 | 8
--> by_region_r0 | 2
--> by_region_r1 | 5
create table by_word (word text) partition by range ((word collate "und-x-icu" || ''));
create table by_word_1 partition of by_word for values from ('a') to ('m');
create table by_word_2 partition of by_word for values from ('m') to (maxvalue);
insert into by_word values ('B'), ('Z');
--> 2 rows
select word from by_word where (word || '') collate "C" < 'a' order by 1;
--> (word text)
--> B
--> Z
