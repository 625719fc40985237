-- Conditions find the same rows in hypertables, however they are cut and stored, as in a plain table.

create table layouts as select unnest(array['chunked', 'converted', 'hashed_chunks']) as layout;
--> 3 rows

-- The rows of a table that meet a condition, by their numbers; the argument is the condition's $1, and @ the table.
create function found(relation text, condition text, argument anyelement) returns text language plpgsql as $$
declare
  result text;
begin
  execute format('select string_agg(id::text, %L order by id) from %I t where %s', '', relation, replace(condition, '@', relation)) into result using argument;
  return coalesce(result, 'none');
end $$;

-- What a plain table answers, and the tables of its type that answer otherwise.
create function compared(type text, condition text, argument anyelement) returns text language sql as $$
  select found(type || '_plain', condition, argument) || coalesce(' but ' || string_agg(relname, ', ' order by relname), '')
  from (select type || '_' || layout as relname from layouts) l
  where found(relname, condition, argument) <> found(type || '_plain', condition, argument)
$$;

-- Queries that may read rows in the order of an index, of partitions or of chunks, or only some of them.
create table orders as select x from unnest(array[
  'select id from @ order by k limit 2', 'select id from @ order by k desc limit 2',
  'select id from @ order by k nulls first limit 1 offset 1', 'select id from @ order by k desc nulls last limit 2',
  'select id from @ where k > $1 order by k limit 1', 'select id from @ where k <= $1 order by k desc, id limit 1',
  'select id from @ where id > 2 order by k desc, id limit 2', 'select id from @ order by id desc limit 1',
  'select id from @ where k = (select min(k) from @)',
  'select id from @ where k = (select max(k) from @ where id < 5)',
  'select distinct on (k > $1) id from @ order by k > $1, k desc',
  'select distinct on (k) id from @ where k <> $1 order by k, id desc', 'select count(distinct k) from @',
  'select min(id) from @ group by k having k >= $1 or k is null',
  'select rank() over (order by k desc) from @ where id > 3',
  'select a.id from @ a join @ b on a.k = b.k where b.id < 3',
  'select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6)',
  'select id from @ a where not exists (select from @ b where b.k > a.k)']) x;
--> 18 rows

-- int4.
create table int4_plain (id int not null, k int4);
insert into int4_plain values (1, '-5'), (2, '0'), (3, '7'), (4, '8'), (5, '2147483647'), (6, null);
--> 6 rows
create table int4_chunked (like int4_plain);
create table int4_converted (like int4_plain);
create table int4_hashed_chunks (like int4_plain);
select created from create_hypertable('int4_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on int4_chunked (k, id);
select created from create_hypertable('int4_converted', by_range('id', 4));
--> (created bool)
--> t
alter table int4_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('int4_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into int4_%s table int4_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('int4_converted') c;
--> (count int8)
--> 2
select x, compared('int4', x, '0'::int4) as rows
from unnest(array[
  'k = ''7''', 'k < ''7''', 'k >= ''7''', 'k <> ''7''', 'k <= $1', 'k > $1', 'k = $1', 'k = any (array[$1, null])',
  'k = any (''{"-5","7",null}'')', 'k <> all (''{"0","8"}'')', 'k < any (''{"0","7"}'')',
  'k in (''0'', ''2147483647'')', 'k between ''0'' and ''8''', 'k < ''0'' or k >= ''2147483647''',
  'k = ''-5'' or k is null', 'k = ''2147483647'' or id = 2', 'not k > ''7''', 'k is not distinct from $1',
  '(k, id) > (''0'', 2)', 'k = (select max(k) from int4_plain)', 'k in (select k from int4_plain where id in (2, 3))',
  'exists (select from int4_plain p where p.k < t.k and p.id = 3)', 'k = 7::int8', 'k < 7::int8', 'k > 7::int8',
  'k = 7.0', 'k < 7.0', 'k > 7.0', 'k = 7.5', 'k < 7.5', 'k > 7.5', 'k = 7::float8', 'k < 7::float8', 'k > 7::float8',
  'k = 5000000000', 'k < 5000000000', 'k > 5000000000', 'k = any (array[7::int8])', 'k = any (array[7::float8])']) x;
--> (x text, rows text)
--> k = '7' | 3
--> k < '7' | 12
--> k >= '7' | 345
--> k <> '7' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"-5","7",null}') | 13
--> k <> all ('{"0","8"}') | 135
--> k < any ('{"0","7"}') | 12
--> k in ('0', '2147483647') | 25
--> k between '0' and '8' | 234
--> k < '0' or k >= '2147483647' | 15
--> k = '-5' or k is null | 16
--> k = '2147483647' or id = 2 | 25
--> not k > '7' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('0', 2) | 345
--> k = (select max(k) from int4_plain) | 5
--> k in (select k from int4_plain where id in (2, 3)) | 23
--> exists (select from int4_plain p where p.k < t.k and p.id = 3) | 45
--> k = 7::int8 | 3
--> k < 7::int8 | 12
--> k > 7::int8 | 45
--> k = 7.0 | 3
--> k < 7.0 | 12
--> k > 7.0 | 45
--> k = 7.5 | none
--> k < 7.5 | 123
--> k > 7.5 | 45
--> k = 7::float8 | 3
--> k < 7::float8 | 12
--> k > 7::float8 | 45
--> k = 5000000000 | none
--> k < 5000000000 | 12345
--> k > 5000000000 | none
--> k = any (array[7::int8]) | 3
--> k = any (array[7::float8]) | 3
select x, compared('int4', 'id in (' || x || ')', '0'::int4) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- text.
create table text_plain (id int not null, k text);
insert into text_plain values (1, ''), (2, 'a'), (3, 'a '), (4, 'ab'), (5, 'ä'), (6, null);
--> 6 rows
create table text_chunked (like text_plain);
create table text_converted (like text_plain);
create table text_hashed_chunks (like text_plain);
select created from create_hypertable('text_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on text_chunked (k, id);
select created from create_hypertable('text_converted', by_range('id', 4));
--> (created bool)
--> t
alter table text_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('text_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into text_%s table text_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('text_converted') c;
--> (count int8)
--> 2
select x, compared('text', x, 'a'::text) as rows
from unnest(array[
  'k = ''a ''', 'k < ''a ''', 'k >= ''a ''', 'k <> ''a ''', 'k <= $1', 'k > $1', 'k = $1', 'k = any (array[$1, null])',
  'k = any (''{"","a ",null}'')', 'k <> all (''{"a","ab"}'')', 'k < any (''{"a","a "}'')', 'k in (''a'', ''ä'')',
  'k between ''a'' and ''ab''', 'k < ''a'' or k >= ''ä''', 'k = '''' or k is null', 'k = ''ä'' or id = 2',
  'not k > ''a ''', 'k is not distinct from $1', '(k, id) > (''a'', 2)', 'k = (select max(k) from text_plain)',
  'k in (select k from text_plain where id in (2, 3))',
  'exists (select from text_plain p where p.k < t.k and p.id = 3)', 'k = ''a''::varchar', 'k < ''a''::varchar',
  'k > ''a''::varchar', 'k = ''a ''::char(2)', 'k < ''a ''::char(2)', 'k > ''a ''::char(2)', 'k = ''a''::name',
  'k < ''a''::name', 'k > ''a''::name', 'k = ''a'' collate "C"', 'k < ''a'' collate "C"', 'k > ''a'' collate "C"',
  'k = ''aa''', 'k < ''aa''', 'k > ''aa''', 'k = any (array[''a''::varchar])', 'k = any (array[''a ''::char(2)])',
  'k = any (array[''a''::name])']) x;
--> (x text, rows text)
--> k = 'a ' | 3
--> k < 'a ' | 12
--> k >= 'a ' | 345
--> k <> 'a ' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"","a ",null}') | 13
--> k <> all ('{"a","ab"}') | 135
--> k < any ('{"a","a "}') | 12
--> k in ('a', 'ä') | 25
--> k between 'a' and 'ab' | 234
--> k < 'a' or k >= 'ä' | 15
--> k = '' or k is null | 16
--> k = 'ä' or id = 2 | 25
--> not k > 'a ' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('a', 2) | 345
--> k = (select max(k) from text_plain) | 5
--> k in (select k from text_plain where id in (2, 3)) | 23
--> exists (select from text_plain p where p.k < t.k and p.id = 3) | 45
--> k = 'a'::varchar | 2
--> k < 'a'::varchar | 1
--> k > 'a'::varchar | 345
--> k = 'a '::char(2) | 2
--> k < 'a '::char(2) | 1
--> k > 'a '::char(2) | 345
--> k = 'a'::name | 2
--> k < 'a'::name | 1
--> k > 'a'::name | 345
--> k = 'a' collate "C" | 2
--> k < 'a' collate "C" | 1
--> k > 'a' collate "C" | 345
--> k = 'aa' | none
--> k < 'aa' | 123
--> k > 'aa' | 45
--> k = any (array['a'::varchar]) | 2
--> k = any (array['a '::char(2)]) | 2
--> k = any (array['a'::name]) | 2
select x, compared('text', 'id in (' || x || ')', 'a'::text) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- char(3).
create table char_plain (id int not null, k char(3));
insert into char_plain values (1, ''), (2, 'a'), (3, 'a b'), (4, 'ab'), (5, 'ä'), (6, null);
--> 6 rows
create table char_chunked (like char_plain);
create table char_converted (like char_plain);
create table char_hashed_chunks (like char_plain);
select created from create_hypertable('char_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on char_chunked (k, id);
select created from create_hypertable('char_converted', by_range('id', 4));
--> (created bool)
--> t
alter table char_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('char_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into char_%s table char_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('char_converted') c;
--> (count int8)
--> 2
select x, compared('char', x, 'a'::char(3)) as rows
from unnest(array[
  'k = ''a b''', 'k < ''a b''', 'k >= ''a b''', 'k <> ''a b''', 'k <= $1', 'k > $1', 'k = $1',
  'k = any (array[$1, null])', 'k = any (''{"","a b",null}'')', 'k <> all (''{"a","ab"}'')',
  'k < any (''{"a","a b"}'')', 'k in (''a'', ''ä'')', 'k between ''a'' and ''ab''', 'k < ''a'' or k >= ''ä''',
  'k = '''' or k is null', 'k = ''ä'' or id = 2', 'not k > ''a b''', 'k is not distinct from $1',
  '(k, id) > (''a'', 2)', 'k = (select max(k) from char_plain)', 'k in (select k from char_plain where id in (2, 3))',
  'exists (select from char_plain p where p.k < t.k and p.id = 3)', 'k = ''a  ''', 'k < ''a  ''', 'k > ''a  ''',
  'k = ''a ''::text', 'k < ''a ''::text', 'k > ''a ''::text', 'k = ''ab ''::varchar', 'k < ''ab ''::varchar',
  'k > ''ab ''::varchar', 'k = ''a b ''::char(9)', 'k < ''a b ''::char(9)', 'k > ''a b ''::char(9)',
  'k = any (array[''a ''::text])', 'k = any (array[''ab ''::varchar])', 'k = any (array[''a b ''::char(9)])']) x;
--> (x text, rows text)
--> k = 'a b' | 3
--> k < 'a b' | 12
--> k >= 'a b' | 345
--> k <> 'a b' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"","a b",null}') | 13
--> k <> all ('{"a","ab"}') | 135
--> k < any ('{"a","a b"}') | 12
--> k in ('a', 'ä') | 25
--> k between 'a' and 'ab' | 234
--> k < 'a' or k >= 'ä' | 15
--> k = '' or k is null | 16
--> k = 'ä' or id = 2 | 25
--> not k > 'a b' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('a', 2) | 345
--> k = (select max(k) from char_plain) | 5
--> k in (select k from char_plain where id in (2, 3)) | 23
--> exists (select from char_plain p where p.k < t.k and p.id = 3) | 45
--> k = 'a  ' | 2
--> k < 'a  ' | 1
--> k > 'a  ' | 345
--> k = 'a '::text | none
--> k < 'a '::text | 12
--> k > 'a '::text | 345
--> k = 'ab '::varchar | 4
--> k < 'ab '::varchar | 123
--> k > 'ab '::varchar | 5
--> k = 'a b '::char(9) | 3
--> k < 'a b '::char(9) | 12
--> k > 'a b '::char(9) | 45
--> k = any (array['a '::text]) | none
--> k = any (array['ab '::varchar]) | 4
--> k = any (array['a b '::char(9)]) | 3
select x, compared('char', 'id in (' || x || ')', 'a'::char(3)) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- numeric.
create table numeric_plain (id int not null, k numeric);
insert into numeric_plain values (1, '-1.5'), (2, '0'), (3, '1.00'), (4, '1.001'), (5, 'NaN'), (6, null);
--> 6 rows
create table numeric_chunked (like numeric_plain);
create table numeric_converted (like numeric_plain);
create table numeric_hashed_chunks (like numeric_plain);
select created from create_hypertable('numeric_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on numeric_chunked (k, id);
select created from create_hypertable('numeric_converted', by_range('id', 4));
--> (created bool)
--> t
alter table numeric_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('numeric_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into numeric_%s table numeric_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('numeric_converted') c;
--> (count int8)
--> 2
select x, compared('numeric', x, '0'::numeric) as rows
from unnest(array[
  'k = ''1.00''', 'k < ''1.00''', 'k >= ''1.00''', 'k <> ''1.00''', 'k <= $1', 'k > $1', 'k = $1',
  'k = any (array[$1, null])', 'k = any (''{"-1.5","1.00",null}'')', 'k <> all (''{"0","1.001"}'')',
  'k < any (''{"0","1.00"}'')', 'k in (''0'', ''NaN'')', 'k between ''0'' and ''1.001''', 'k < ''0'' or k >= ''NaN''',
  'k = ''-1.5'' or k is null', 'k = ''NaN'' or id = 2', 'not k > ''1.00''', 'k is not distinct from $1',
  '(k, id) > (''0'', 2)', 'k = (select max(k) from numeric_plain)',
  'k in (select k from numeric_plain where id in (2, 3))',
  'exists (select from numeric_plain p where p.k < t.k and p.id = 3)', 'k = 1', 'k < 1', 'k > 1', 'k = 1.0000',
  'k < 1.0000', 'k > 1.0000', 'k = 1::float8', 'k < 1::float8', 'k > 1::float8', 'k = ''Infinity''::numeric',
  'k < ''Infinity''::numeric', 'k > ''Infinity''::numeric', 'k = any (array[1::float8])',
  'k = any (array[''Infinity''::numeric])']) x;
--> (x text, rows text)
--> k = '1.00' | 3
--> k < '1.00' | 12
--> k >= '1.00' | 345
--> k <> '1.00' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"-1.5","1.00",null}') | 13
--> k <> all ('{"0","1.001"}') | 135
--> k < any ('{"0","1.00"}') | 12
--> k in ('0', 'NaN') | 25
--> k between '0' and '1.001' | 234
--> k < '0' or k >= 'NaN' | 15
--> k = '-1.5' or k is null | 16
--> k = 'NaN' or id = 2 | 25
--> not k > '1.00' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('0', 2) | 345
--> k = (select max(k) from numeric_plain) | 5
--> k in (select k from numeric_plain where id in (2, 3)) | 23
--> exists (select from numeric_plain p where p.k < t.k and p.id = 3) | 45
--> k = 1 | 3
--> k < 1 | 12
--> k > 1 | 45
--> k = 1.0000 | 3
--> k < 1.0000 | 12
--> k > 1.0000 | 45
--> k = 1::float8 | 3
--> k < 1::float8 | 12
--> k > 1::float8 | 45
--> k = 'Infinity'::numeric | none
--> k < 'Infinity'::numeric | 1234
--> k > 'Infinity'::numeric | 5
--> k = any (array[1::float8]) | 3
--> k = any (array['Infinity'::numeric]) | none
select x, compared('numeric', 'id in (' || x || ')', '0'::numeric) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- float8.
create table float8_plain (id int not null, k float8);
insert into float8_plain values (1, '-Infinity'), (2, '-0'), (3, '0.1'), (4, '1e300'), (5, 'NaN'), (6, null);
--> 6 rows
create table float8_chunked (like float8_plain);
create table float8_converted (like float8_plain);
create table float8_hashed_chunks (like float8_plain);
select created from create_hypertable('float8_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on float8_chunked (k, id);
select created from create_hypertable('float8_converted', by_range('id', 4));
--> (created bool)
--> t
alter table float8_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('float8_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into float8_%s table float8_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('float8_converted') c;
--> (count int8)
--> 2
select x, compared('float8', x, '-0'::float8) as rows
from unnest(array[
  'k = ''0.1''', 'k < ''0.1''', 'k >= ''0.1''', 'k <> ''0.1''', 'k <= $1', 'k > $1', 'k = $1',
  'k = any (array[$1, null])', 'k = any (''{"-Infinity","0.1",null}'')', 'k <> all (''{"-0","1e300"}'')',
  'k < any (''{"-0","0.1"}'')', 'k in (''-0'', ''NaN'')', 'k between ''-0'' and ''1e300''',
  'k < ''-0'' or k >= ''NaN''', 'k = ''-Infinity'' or k is null', 'k = ''NaN'' or id = 2', 'not k > ''0.1''',
  'k is not distinct from $1', '(k, id) > (''-0'', 2)', 'k = (select max(k) from float8_plain)',
  'k in (select k from float8_plain where id in (2, 3))',
  'exists (select from float8_plain p where p.k < t.k and p.id = 3)', 'k = 0', 'k < 0', 'k > 0', 'k = 0.1::float4',
  'k < 0.1::float4', 'k > 0.1::float4', 'k = 0.1', 'k < 0.1', 'k > 0.1', 'k = ''Infinity''::float4',
  'k < ''Infinity''::float4', 'k > ''Infinity''::float4', 'k = any (array[0.1::float4])',
  'k = any (array[''Infinity''::float4])']) x;
--> (x text, rows text)
--> k = '0.1' | 3
--> k < '0.1' | 12
--> k >= '0.1' | 345
--> k <> '0.1' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"-Infinity","0.1",null}') | 13
--> k <> all ('{"-0","1e300"}') | 135
--> k < any ('{"-0","0.1"}') | 12
--> k in ('-0', 'NaN') | 25
--> k between '-0' and '1e300' | 234
--> k < '-0' or k >= 'NaN' | 15
--> k = '-Infinity' or k is null | 16
--> k = 'NaN' or id = 2 | 25
--> not k > '0.1' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('-0', 2) | 345
--> k = (select max(k) from float8_plain) | 5
--> k in (select k from float8_plain where id in (2, 3)) | 23
--> exists (select from float8_plain p where p.k < t.k and p.id = 3) | 45
--> k = 0 | 2
--> k < 0 | 1
--> k > 0 | 345
--> k = 0.1::float4 | none
--> k < 0.1::float4 | 123
--> k > 0.1::float4 | 45
--> k = 0.1 | 3
--> k < 0.1 | 12
--> k > 0.1 | 45
--> k = 'Infinity'::float4 | none
--> k < 'Infinity'::float4 | 1234
--> k > 'Infinity'::float4 | 5
--> k = any (array[0.1::float4]) | none
--> k = any (array['Infinity'::float4]) | none
select x, compared('float8', 'id in (' || x || ')', '-0'::float8) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- date.
create table date_plain (id int not null, k date);
insert into date_plain values (1, '-infinity'), (2, '1969-12-31'), (3, '2024-01-01'), (4, '2024-01-02'), (5, 'infinity'), (6, null);
--> 6 rows
create table date_chunked (like date_plain);
create table date_converted (like date_plain);
create table date_hashed_chunks (like date_plain);
select created from create_hypertable('date_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on date_chunked (k, id);
select created from create_hypertable('date_converted', by_range('id', 4));
--> (created bool)
--> t
alter table date_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('date_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into date_%s table date_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('date_converted') c;
--> (count int8)
--> 2
select x, compared('date', x, '1969-12-31'::date) as rows
from unnest(array[
  'k = ''2024-01-01''', 'k < ''2024-01-01''', 'k >= ''2024-01-01''', 'k <> ''2024-01-01''', 'k <= $1', 'k > $1',
  'k = $1', 'k = any (array[$1, null])', 'k = any (''{"-infinity","2024-01-01",null}'')',
  'k <> all (''{"1969-12-31","2024-01-02"}'')', 'k < any (''{"1969-12-31","2024-01-01"}'')',
  'k in (''1969-12-31'', ''infinity'')', 'k between ''1969-12-31'' and ''2024-01-02''',
  'k < ''1969-12-31'' or k >= ''infinity''', 'k = ''-infinity'' or k is null', 'k = ''infinity'' or id = 2',
  'not k > ''2024-01-01''', 'k is not distinct from $1', '(k, id) > (''1969-12-31'', 2)',
  'k = (select max(k) from date_plain)', 'k in (select k from date_plain where id in (2, 3))',
  'exists (select from date_plain p where p.k < t.k and p.id = 3)', 'k = timestamp ''2024-01-01''',
  'k < timestamp ''2024-01-01''', 'k > timestamp ''2024-01-01''', 'k = timestamp ''2024-01-01 12:00''',
  'k < timestamp ''2024-01-01 12:00''', 'k > timestamp ''2024-01-01 12:00''',
  'k = timestamptz ''2024-01-01 23:00-01''', 'k < timestamptz ''2024-01-01 23:00-01''',
  'k > timestamptz ''2024-01-01 23:00-01''', 'k = any (array[timestamp ''2024-01-01''])',
  'k = any (array[timestamp ''2024-01-01 12:00''])', 'k = any (array[timestamptz ''2024-01-01 23:00-01''])']) x;
--> (x text, rows text)
--> k = '2024-01-01' | 3
--> k < '2024-01-01' | 12
--> k >= '2024-01-01' | 345
--> k <> '2024-01-01' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"-infinity","2024-01-01",null}') | 13
--> k <> all ('{"1969-12-31","2024-01-02"}') | 135
--> k < any ('{"1969-12-31","2024-01-01"}') | 12
--> k in ('1969-12-31', 'infinity') | 25
--> k between '1969-12-31' and '2024-01-02' | 234
--> k < '1969-12-31' or k >= 'infinity' | 15
--> k = '-infinity' or k is null | 16
--> k = 'infinity' or id = 2 | 25
--> not k > '2024-01-01' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('1969-12-31', 2) | 345
--> k = (select max(k) from date_plain) | 5
--> k in (select k from date_plain where id in (2, 3)) | 23
--> exists (select from date_plain p where p.k < t.k and p.id = 3) | 45
--> k = timestamp '2024-01-01' | 3
--> k < timestamp '2024-01-01' | 12
--> k > timestamp '2024-01-01' | 45
--> k = timestamp '2024-01-01 12:00' | none
--> k < timestamp '2024-01-01 12:00' | 123
--> k > timestamp '2024-01-01 12:00' | 45
--> k = timestamptz '2024-01-01 23:00-01' | 4
--> k < timestamptz '2024-01-01 23:00-01' | 123
--> k > timestamptz '2024-01-01 23:00-01' | 5
--> k = any (array[timestamp '2024-01-01']) | 3
--> k = any (array[timestamp '2024-01-01 12:00']) | none
--> k = any (array[timestamptz '2024-01-01 23:00-01']) | 4
select x, compared('date', 'id in (' || x || ')', '1969-12-31'::date) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- timestamptz.
create table timestamptz_plain (id int not null, k timestamptz);
insert into timestamptz_plain values (1, '1969-12-31 23:59:59.999999'), (2, '2024-01-01'), (3, '2024-01-01 00:00:00.000001'), (4, '2024-01-08'), (5, '2100-01-01'), (6, null);
--> 6 rows
create table timestamptz_chunked (like timestamptz_plain);
create table timestamptz_converted (like timestamptz_plain);
create table timestamptz_hashed_chunks (like timestamptz_plain);
select created from create_hypertable('timestamptz_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on timestamptz_chunked (k, id);
select created from create_hypertable('timestamptz_converted', by_range('id', 4));
--> (created bool)
--> t
alter table timestamptz_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('timestamptz_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into timestamptz_%s table timestamptz_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('timestamptz_converted') c;
--> (count int8)
--> 2
select x, compared('timestamptz', x, '2024-01-01'::timestamptz) as rows
from unnest(array[
  'k = ''2024-01-01 00:00:00.000001''', 'k < ''2024-01-01 00:00:00.000001''', 'k >= ''2024-01-01 00:00:00.000001''',
  'k <> ''2024-01-01 00:00:00.000001''', 'k <= $1', 'k > $1', 'k = $1', 'k = any (array[$1, null])',
  'k = any (''{"1969-12-31 23:59:59.999999","2024-01-01 00:00:00.000001",null}'')',
  'k <> all (''{"2024-01-01","2024-01-08"}'')', 'k < any (''{"2024-01-01","2024-01-01 00:00:00.000001"}'')',
  'k in (''2024-01-01'', ''2100-01-01'')', 'k between ''2024-01-01'' and ''2024-01-08''',
  'k < ''2024-01-01'' or k >= ''2100-01-01''', 'k = ''1969-12-31 23:59:59.999999'' or k is null',
  'k = ''2100-01-01'' or id = 2', 'not k > ''2024-01-01 00:00:00.000001''', 'k is not distinct from $1',
  '(k, id) > (''2024-01-01'', 2)', 'k = (select max(k) from timestamptz_plain)',
  'k in (select k from timestamptz_plain where id in (2, 3))',
  'exists (select from timestamptz_plain p where p.k < t.k and p.id = 3)', 'k = date ''2024-01-01''',
  'k < date ''2024-01-01''', 'k > date ''2024-01-01''', 'k = timestamp ''2024-01-08''', 'k < timestamp ''2024-01-08''',
  'k > timestamp ''2024-01-08''', 'k = timestamptz ''infinity''', 'k < timestamptz ''infinity''',
  'k > timestamptz ''infinity''', 'k = any (array[date ''2024-01-01''])', 'k = any (array[timestamp ''2024-01-08''])',
  'k = any (array[timestamptz ''infinity''])']) x;
--> (x text, rows text)
--> k = '2024-01-01 00:00:00.000001' | 3
--> k < '2024-01-01 00:00:00.000001' | 12
--> k >= '2024-01-01 00:00:00.000001' | 345
--> k <> '2024-01-01 00:00:00.000001' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"1969-12-31 23:59:59.999999","2024-01-01 00:00:00.000001",null}') | 13
--> k <> all ('{"2024-01-01","2024-01-08"}') | 135
--> k < any ('{"2024-01-01","2024-01-01 00:00:00.000001"}') | 12
--> k in ('2024-01-01', '2100-01-01') | 25
--> k between '2024-01-01' and '2024-01-08' | 234
--> k < '2024-01-01' or k >= '2100-01-01' | 15
--> k = '1969-12-31 23:59:59.999999' or k is null | 16
--> k = '2100-01-01' or id = 2 | 25
--> not k > '2024-01-01 00:00:00.000001' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('2024-01-01', 2) | 345
--> k = (select max(k) from timestamptz_plain) | 5
--> k in (select k from timestamptz_plain where id in (2, 3)) | 23
--> exists (select from timestamptz_plain p where p.k < t.k and p.id = 3) | 45
--> k = date '2024-01-01' | 2
--> k < date '2024-01-01' | 1
--> k > date '2024-01-01' | 345
--> k = timestamp '2024-01-08' | 4
--> k < timestamp '2024-01-08' | 123
--> k > timestamp '2024-01-08' | 5
--> k = timestamptz 'infinity' | none
--> k < timestamptz 'infinity' | 12345
--> k > timestamptz 'infinity' | none
--> k = any (array[date '2024-01-01']) | 2
--> k = any (array[timestamp '2024-01-08']) | 4
--> k = any (array[timestamptz 'infinity']) | none
select x, compared('timestamptz', 'id in (' || x || ')', '2024-01-01'::timestamptz) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56

-- interval.
create table interval_plain (id int not null, k interval);
insert into interval_plain values (1, '-1 day'), (2, '24 hours'), (3, '1 day 1 s'), (4, '1 month'), (5, '1 year'), (6, null);
--> 6 rows
create table interval_chunked (like interval_plain);
create table interval_converted (like interval_plain);
create table interval_hashed_chunks (like interval_plain);
select created from create_hypertable('interval_chunked', by_range('id', 2));
--> (created bool)
--> t
create index on interval_chunked (k, id);
select created from create_hypertable('interval_converted', by_range('id', 4));
--> (created bool)
--> t
alter table interval_converted set (tsdb.columnstore, tsdb.segmentby = 'k');
select created from create_hypertable('interval_hashed_chunks', 'id', 'k', 3, chunk_time_interval => 10);
--> (created bool)
--> t
do $$ declare name text; begin
  for name in table layouts loop execute format('insert into interval_%s table interval_plain', name); end loop;
end $$;
select count(compress_chunk(c)) from show_chunks('interval_converted') c;
--> (count int8)
--> 2
select x, compared('interval', x, '24 hours'::interval) as rows
from unnest(array[
  'k = ''1 day 1 s''', 'k < ''1 day 1 s''', 'k >= ''1 day 1 s''', 'k <> ''1 day 1 s''', 'k <= $1', 'k > $1', 'k = $1',
  'k = any (array[$1, null])', 'k = any (''{"-1 day","1 day 1 s",null}'')', 'k <> all (''{"24 hours","1 month"}'')',
  'k < any (''{"24 hours","1 day 1 s"}'')', 'k in (''24 hours'', ''1 year'')',
  'k between ''24 hours'' and ''1 month''', 'k < ''24 hours'' or k >= ''1 year''', 'k = ''-1 day'' or k is null',
  'k = ''1 year'' or id = 2', 'not k > ''1 day 1 s''', 'k is not distinct from $1', '(k, id) > (''24 hours'', 2)',
  'k = (select max(k) from interval_plain)', 'k in (select k from interval_plain where id in (2, 3))',
  'exists (select from interval_plain p where p.k < t.k and p.id = 3)', 'k = interval ''1 day''',
  'k < interval ''1 day''', 'k > interval ''1 day''', 'k = interval ''30 days''', 'k < interval ''30 days''',
  'k > interval ''30 days''', 'k = any (array[interval ''1 day''])', 'k = any (array[interval ''30 days''])']) x;
--> (x text, rows text)
--> k = '1 day 1 s' | 3
--> k < '1 day 1 s' | 12
--> k >= '1 day 1 s' | 345
--> k <> '1 day 1 s' | 1245
--> k <= $1 | 12
--> k > $1 | 345
--> k = $1 | 2
--> k = any (array[$1, null]) | 2
--> k = any ('{"-1 day","1 day 1 s",null}') | 13
--> k <> all ('{"24 hours","1 month"}') | 135
--> k < any ('{"24 hours","1 day 1 s"}') | 12
--> k in ('24 hours', '1 year') | 25
--> k between '24 hours' and '1 month' | 234
--> k < '24 hours' or k >= '1 year' | 15
--> k = '-1 day' or k is null | 16
--> k = '1 year' or id = 2 | 25
--> not k > '1 day 1 s' | 123
--> k is not distinct from $1 | 2
--> (k, id) > ('24 hours', 2) | 345
--> k = (select max(k) from interval_plain) | 5
--> k in (select k from interval_plain where id in (2, 3)) | 23
--> exists (select from interval_plain p where p.k < t.k and p.id = 3) | 45
--> k = interval '1 day' | 2
--> k < interval '1 day' | 1
--> k > interval '1 day' | 345
--> k = interval '30 days' | 4
--> k < interval '30 days' | 123
--> k > interval '30 days' | 5
--> k = any (array[interval '1 day']) | 2
--> k = any (array[interval '30 days']) | 4
select x, compared('interval', 'id in (' || x || ')', '24 hours'::interval) as rows from orders;
--> (x text, rows text)
--> select id from @ order by k limit 2 | 12
--> select id from @ order by k desc limit 2 | 56
--> select id from @ order by k nulls first limit 1 offset 1 | 1
--> select id from @ order by k desc nulls last limit 2 | 45
--> select id from @ where k > $1 order by k limit 1 | 3
--> select id from @ where k <= $1 order by k desc, id limit 1 | 2
--> select id from @ where id > 2 order by k desc, id limit 2 | 56
--> select id from @ order by id desc limit 1 | 6
--> select id from @ where k = (select min(k) from @) | 1
--> select id from @ where k = (select max(k) from @ where id < 5) | 4
--> select distinct on (k > $1) id from @ order by k > $1, k desc | 256
--> select distinct on (k) id from @ where k <> $1 order by k, id desc | 1345
--> select count(distinct k) from @ | 5
--> select min(id) from @ group by k having k >= $1 or k is null | 23456
--> select rank() over (order by k desc) from @ where id > 3 | 123
--> select a.id from @ a join @ b on a.k = b.k where b.id < 3 | 12
--> select b.id from @ a, lateral (select id from @ where k > a.k order by k limit 1) b where a.id in (1, 4, 6) | 25
--> select id from @ a where not exists (select from @ b where b.k > a.k) | 56
