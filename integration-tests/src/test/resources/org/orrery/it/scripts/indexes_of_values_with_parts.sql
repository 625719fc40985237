-- Indexes give arrays, ranges, jsonb and unsigned numbers in their order, which is not that of their bytes.
create table posts (id int primary key, thread int, path int[], words text[], doc jsonb, span int4range, lsn pg_lsn, floats float8[]);
insert into posts select g, g % 3, case when g % 499 <> 0 then (array[g * 37 % 61 - 30, g % 7, nullif(g % 5, 0)])[1:1 + g % 3] end,
    array['w' || g % 11, repeat('x', g % 4)], case g % 5 when 0 then to_jsonb(g % 40 - 20) when 1 then to_jsonb('s' || g % 13) when 2 then jsonb_build_array(g % 9)
    when 3 then jsonb_build_object('n', ((g % 50 - 9) || case when g % 2 = 0 then '.0' else '' end)::numeric) else to_jsonb(g % 2 = 0) end,
    case when g % 700 = 0 then 'empty' else int4range(nullif(g * 13 % 900 - 400, 3), nullif(g * 13 % 900 - 399 + g % 4, 9)) end,
    (to_hex(g * 2654435761 % 4294967296) || '/' || g)::pg_lsn, array[(array['-0', '0', 'NaN', '-1', 'Infinity'])[1 + g % 5]::float8, g % 3]
  from generate_series(1, 3000) g;
--> 3000 rows
create index on posts (path);
create index on posts (thread, path desc, id);
create index on posts (words);
create index on posts (doc);
create index on posts ((doc -> 'n'));
create index on posts (span);
create index on posts (lsn);
create index on posts (floats);
checkpoint;
insert into posts (id, thread, path, words, doc, span, lsn) values (3001, 0, '{}', '{}', '[]', '(,)', '0/0'), (3002, 1, '{{1,2},{3,4}}', '{NULL}', 'null', '[500,)', 'FFFFFFFF/FFFFFFFF'),
  (3003, 1, '[0:3]={1,2,3,4}', '{""}', '{}', '(,-500)', '80000000/0'), (3004, 2, '{1,2,3,4}', '{w1}', '{"n": "a"}', 'empty', '7FFFFFFF/FFFFFFFF');
--> 4 rows
-- The first and the last rows
select id, path from posts order by path, id limit 4;
--> (id int4, path _int4)
--> 3001 | {}
--> 183 | {-30}
--> 366 | {-30}
--> 549 | {-30}
select id, path from posts order by path desc, id limit 8;
--> (id int4, path _int4)
--> 499 | NULL
--> 998 | NULL
--> 1497 | NULL
--> 1996 | NULL
--> 2495 | NULL
--> 2994 | NULL
--> 2834 | {30,6,4}
--> 1553 | {30,6,3}
select id, path from posts order by path desc nulls last, id desc limit 3;
--> (id int4, path _int4)
--> 2834 | {30,6,4}
--> 1553 | {30,6,3}
--> 272 | {30,6,2}
select id, path from posts where thread = 1 order by path desc, id limit 4;
--> (id int4, path _int4)
--> 499 | NULL
--> 1996 | NULL
--> 1126 | {30,6}
--> 2407 | {30,6}
select id, words from posts order by words, id limit 4;
--> (id int4, words _text)
--> 3001 | {}
--> 3003 | {""}
--> 44 | {w0,""}
--> 88 | {w0,""}
select id, words from posts order by words desc, id limit 3;
--> (id int4, words _text)
--> 3002 | {NULL}
--> 31 | {w9,xxx}
--> 75 | {w9,xxx}
select id, doc from posts order by doc, id limit 4;
--> (id int4, doc jsonb)
--> 3001 | []
--> 3002 | null
--> 26 | "s0"
--> 91 | "s0"
select id, doc from posts order by doc desc, id limit 3;
--> (id int4, doc jsonb)
--> 48 | {"n": 39.0}
--> 98 | {"n": 39.0}
--> 148 | {"n": 39.0}
select id, doc -> 'n' from posts order by doc -> 'n', id limit 5;
--> (id int4, ?column? jsonb)
--> 3004 | "a"
--> 3 | -6
--> 53 | -6
--> 103 | -6
--> 153 | -6
select id, doc -> 'n' from posts where doc -> 'n' is not null order by doc -> 'n' desc, id desc limit 3;
--> (id int4, ?column? jsonb)
--> 2998 | 39.0
--> 2948 | 39.0
--> 2898 | 39.0
select id, span from posts order by span, id limit 8;
--> (id int4, span int4range)
--> 700 | empty
--> 1400 | empty
--> 2100 | empty
--> 2800 | empty
--> 3004 | empty
--> 3003 | (,-500)
--> 31 | (,7)
--> 931 | (,7)
select id, span from posts order by span desc, id limit 3;
--> (id int4, span int4range)
--> 3002 | [500,)
--> 623 | [499,503)
--> 1523 | [499,503)
select lsn from posts order by lsn desc limit 3;
--> (lsn pg_lsn)
--> FFFFFFFF/FFFFFFFF
--> FFF45298/2584
--> FFE22D6B/987
select id from posts order by floats, id desc limit 3;
--> (id int4)
--> 2988
--> 2973
--> 2958
select min(path), max(path), min(words), max(words), min(lsn), max(lsn) from posts;
--> (min _int4, max _int4, min _text, max _text, min pg_lsn, max pg_lsn)
--> {} | {30,6,4} | {} | {NULL} | 0/0 | FFFFFFFF/FFFFFFFF
-- Many rows have the first value, in two forms.
select id from posts where floats >= '{0}' order by floats, path, id limit 3;
--> (id int4)
--> 366
--> 915
--> 1281
-- Ranges, values and lists
select id, path from posts where path between '{1,2,3}' and '{1,3}' order by path, id;
--> (id int4, path _int4)
--> 3003 | [0:3]={1,2,3,4}
--> 3004 | {1,2,3,4}
--> 3002 | {{1,2},{3,4}}
--> 779 | {1,2,4}
--> 2060 | {1,2,NULL}
--> 535 | {1,3}
--> 1816 | {1,3}
select count(*) from posts where path > '{30}' or path < '{-29}';
--> (count int8)
--> 83
select id, path from posts where (path, id) > ('{5,3}', 1000) order by path, id limit 3;
--> (id int4, path _int4)
--> 2131 | {5,3}
--> 1277 | {5,3,2}
--> 2558 | {5,3,3}
select count(*) from posts where path in ('{7}', '{-2,3}', '{}', null);
--> (count int8)
--> 19
select count(*) from posts where words >= '{w1}' and words < '{w10}';
--> (count int8)
--> 274
select count(*) from posts where doc -> 'n' = '4';
--> (count int8)
--> 60
select count(*) from posts where doc -> 'n' in ('4.00', '-1', '"a"');
--> (count int8)
--> 121
select count(*) from posts where doc -> 'n' = any (array['4', null]::jsonb[]);
--> (count int8)
--> 60
select count(*) from posts where doc -> 'n' > '3.5' and doc -> 'n' <= '14';
--> (count int8)
--> 180
select count(*) from posts where doc > '"s9"' and doc < '-15';
--> (count int8)
--> 75
select count(*) from posts where span >= '[2,3)' and span < '[4,5)';
--> (count int8)
--> 3
select count(*) from posts where span <= 'empty';
--> (count int8)
--> 5
select lsn from posts where lsn between '7FFFFFFF/0' and '80000000/FFFFFFFF' order by 1;
--> (lsn pg_lsn)
--> 7FFFFFFF/FFFFFFFF
--> 80000000/0
select count(*) from posts where floats = '{0,1}';
--> (count int8)
--> 400
select count(*) from posts where path > null;
--> (count int8)
--> 0
prepare page(int[], jsonb) as select id from posts where path > $1 and doc >= $2 order by path, id limit 2;
execute page('{12,6}', 'true');
--> (id int4)
--> 2057
--> 138
execute page(null, 'true');
--> (id int4)
-- For each row of another table
create table marks (id int, low int[], high int[]);
insert into marks values (1, '{3,1}', '{3,2}'), (2, '{40}', '{50}'), (3, null, '{1}'), (4, '{-30}', '{-30,0}');
--> 4 rows
select m.id, count(p.id) from posts p right join marks m on p.path between m.low and m.high group by 1 order by 1;
--> (id int4, count int8)
--> 1 | 7
--> 2 | 0
--> 3 | 0
--> 4 | 19
select m.id, count(p.id) from posts p right join marks m on p.path between m.low and m.high and p.id % 2 = m.id % 2 and m.id <> 4 group by 1 order by 1;
--> (id int4, count int8)
--> 1 | 4
--> 2 | 0
--> 3 | 0
--> 4 | 0
select m.id, count(p.id) from posts p right join marks m on p.id between m.id * 1000 and m.id * 1000 + 2 group by 1 order by 1;
--> (id int4, count int8)
--> 1 | 3
--> 2 | 3
--> 3 | 3
--> 4 | 0
select m.id, (select p.path from posts p where p.path < m.low order by p.path desc limit 1) from marks m order by 1;
--> (id int4, path _int4)
--> 1 | {3,0,2}
--> 2 | {30,6,4}
--> 3 | NULL
--> 4 | {}
-- A language orders the words otherwise.
update posts set words = '{B}' where id = 1;
--> 1 row
update posts set words = '{a}' where id = 2;
--> 1 row
select words from posts where words > '{""}' order by words limit 2;
--> (words _text)
--> {B}
--> {a}
select words from posts where words > '{""}' order by words collate "en-x-icu" limit 2;
--> (words _text)
--> {a}
--> {B}
select min(words collate "en-x-icu"), min(words) from posts where id < 3000;
--> (min _text, min _text)
--> {a} | {B}
alter table posts alter words type text[] collate "en-x-icu";
select words from posts where id < 3000 order by words limit 2;
--> (words _text)
--> {a}
--> {B}
select words from posts where id < 3000 order by words collate "C" limit 2;
--> (words _text)
--> {B}
--> {a}
alter table posts alter words type text[] collate "C";
select words from posts where id < 3000 order by words limit 2;
--> (words _text)
--> {B}
--> {a}
-- The keys follow the rows and the types.
update posts set path = path || 0, doc = '{"n": -100}' where id between 10 and 12;
--> 3 rows
select id, path from posts where doc -> 'n' < '-50' and doc -> 'n' > '""' order by id;
--> (id int4, path _int4)
--> 10 | {-26,3,0}
--> 11 | {11,4,1,0}
--> 12 | {-13,0}
--> 3004 | {1,2,3,4}
alter table posts alter path type int8[], alter lsn type text, alter span type int4multirange using multirange(span), alter thread type int[] using array[-thread];
select id, path from posts where path >= '{30,6}' order by path, id limit 3;
--> (id int4, path _int8)
--> 1126 | {30,6}
--> 2407 | {30,6}
--> 272 | {30,6,2}
select lsn from posts order by lsn desc limit 2;
--> (lsn text)
--> FFFFFFFF/FFFFFFFF
--> FFF95B2/2898
select id, span from posts where span > '{[496,497)}' order by span, id limit 3;
--> (id int4, span int4multirange)
--> 69 | {[497,499)}
--> 969 | {[497,499)}
--> 1869 | {[497,499)}
select id, thread from posts order by thread, path desc, id limit 3;
--> (id int4, thread _int4)
--> 998 | {-2}
--> 2495 | {-2}
--> 2834 | {-2}
alter table posts alter path type interval[] using array[path[1] * interval '1 day'];
select id, path from posts where path >= '{1 mon}' order by path, id limit 3;
--> (id int4, path _interval)
--> 28 | {"30 days"}
--> 89 | {"30 days"}
--> 150 | {"30 days"}
alter table posts rename doc to document;
begin;
insert into posts (id, document) values (4000, '{"n": 1e30}');
--> 1 row
select id from posts where document -> 'n' is not null order by document -> 'n' desc limit 1;
--> (id int4)
--> 4000
rollback;
-- Partitions and domains
create domain route as int[];
create table steps (id int, route route) partition by hash (id);
create table steps_0 partition of steps for values with (modulus 2, remainder 0);
create table steps_1 (id int, route route);
create index on steps_1 (route);
create index on steps (route);
alter table steps attach partition steps_1 for values with (modulus 2, remainder 1);
select count(*) from pg_index where indrelid = 'steps_1'::regclass;
--> (count int8)
--> 1
insert into steps select g, array[g % 100 - 50, g] from generate_series(1, 3000) g;
--> 3000 rows
select id from steps order by route desc limit 3;
--> (id int4)
--> 2999
--> 2899
--> 2799
select id from steps where route > '{-1,2800}' and route < '{0}' order by 1;
--> (id int4)
--> 2849
--> 2949
select max(route) from steps;
--> (max _int4)
--> {49,2999}
create table copied (like steps including indexes);
insert into copied select * from steps;
--> 3000 rows
select id from copied order by route limit 2;
--> (id int4)
--> 100
--> 200
-- A table with rows becomes a partition, and gets the index with it.
create table late as select g * 2 as id, array[g % 9, -g]::route as route from generate_series(1, 2000) g;
--> 2000 rows
create table ranked (like steps) partition by range (id);
create index on ranked (route);
alter table ranked attach partition late for values from (0) to (9000);
select id from ranked order by route limit 2;
--> (id int4)
--> 3996
--> 3978
alter table ranked detach partition late;
insert into late values (1, '{-1}');
--> 1 row
select id from late where route < '{0,-1990}' order by route;
--> (id int4)
--> 1
--> 3996
-- Joins, groups and distinct rows in such an order
select l.id, c.id from late l left join copied c using (id) order by l.route desc, l.id limit 3;
--> (id int4, id int4)
--> 16 | 16
--> 34 | 34
--> 52 | 52
select l.id, c.id from late l full join copied c using (id) order by c.route nulls first, l.id desc limit 2;
--> (id int4, id int4)
--> 4000 | NULL
--> 3998 | NULL
select distinct on (route[1]) id from late order by route[1], route limit 3;
--> (id int4)
--> 1
--> 3996
--> 3998
select distinct on (floats) id from posts order by floats, id desc limit 4;
--> (id int4)
--> 2988
--> 2998
--> 2993
--> 3000
select count(*) from posts group by floats order by floats desc limit 3;
--> (count int8)
--> 4
--> 200
--> 200
select count(*) from (select from posts order by floats fetch first 1 row with ties) tied;
--> (count int8)
--> 200
select id from late order by route limit 2 for update;
--> (id int4)
--> 1
--> 3996
select route from late union all select route from copied order by 1 limit 2;
--> (route _int4)
--> {-50,100}
--> {-50,200}
select array_agg(id) from (select id from late order by route desc limit 3) last;
--> (array_agg _int4)
--> {16,34,52}
