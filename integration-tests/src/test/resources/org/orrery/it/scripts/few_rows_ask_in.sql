-- IN and NOT IN that are no joins, for a few rows over large indexed tables, with and without NULLs.
create table shares (document int not null, reader int, name text, level int);
insert into shares select g * 2, nullif(g % 5000, 7), 'n' || g % 9000, g % 3 from generate_series(1, 60000) g;
--> 60000 rows
create index on shares (document);
create index on shares (reader);
create index on shares (name);
create table documents (id int primary key, parent int, name varchar(9));
insert into documents values (1, null, null), (2, 4, 'n2'), (3, 7, 'x'), (7, 6000, 'n8999');
--> 4 rows
analyze;
select id, parent in (select document from shares), parent not in (select document from shares) from documents order by 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | NULL | NULL
--> 2 | t | f
--> 3 | f | t
--> 7 | t | f
select id, parent in (select reader from shares), parent not in (select reader from shares) from documents order by 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | NULL | NULL
--> 2 | t | f
--> 3 | NULL | NULL
--> 7 | NULL | NULL
select id, parent in (select reader from shares where reader > 7), name in (select name from shares) from documents order by 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | NULL | NULL
--> 2 | f | t
--> 3 | f | f
--> 7 | f | t
select id, parent in (select document from shares where level + 0 > 5), parent::bigint + 1 in (select document from shares where level <> 1) from documents order by 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | f | NULL
--> 2 | f | f
--> 3 | f | f
--> 7 | f | f
select id from documents where id = 1 or parent in (select reader from shares) order by 1;
--> (id int4)
--> 1
--> 2
select id from documents where id = 1 or parent not in (select reader from shares) order by 1;
--> (id int4)
--> 1
select id from documents where parent not in (select document from shares) order by 1;
--> (id int4)
--> 3
select id from documents where (id = 3 or parent in (select reader from shares)) is null order by 1;
--> (id int4)
--> 1
--> 7
select id, case when id in (select document from shares) then 'shared' else 'private' end from documents order by 1;
--> (id int4, case text)
--> 1 | private
--> 2 | shared
--> 3 | private
--> 7 | private
select 4 in (select document from shares), 7 in (select reader from shares), null::int in (select document from shares);
--> (?column? bool, ?column? bool, ?column? bool)
--> t | NULL | NULL
select a.id, b.id from documents a left join documents b on b.id = a.parent and (a.id = 2 or b.parent in (select document from shares)) order by 1;
--> (id int4, id int4)
--> 1 | NULL
--> 2 | NULL
--> 3 | 7
--> 7 | NULL
select id, parent in (select document from shares union select reader from shares), parent in (select reader from shares group by 1 having count(*) > 12) from documents order by 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | NULL | f
--> 2 | t | f
--> 3 | NULL | f
--> 7 | t | f
select id, id in (select s.document from shares s left join documents d on d.id = s.reader), parent in (select d.id from shares s left join documents d on d.id = s.reader) from documents order by 1;
--> (id int4, ?column? bool, ?column? bool)
--> 1 | f | NULL
--> 2 | t | NULL
--> 3 | f | NULL
--> 7 | f | NULL
update documents set parent = 0 where id = 1 or id not in (select document from shares);
--> 3 rows
select id, parent from documents order by 1;
--> (id int4, parent int4)
--> 1 | 0
--> 2 | 4
--> 3 | 0
--> 7 | 0
-- A join's keys pass grouping sets that all have them.
select d.id, s.level, s.n from documents d join (select reader, level, count(*) as n from shares group by reader, rollup (level)) s on s.reader = d.id order by 1, 2;
--> (id int4, level int4, n int8)
--> 1 | 0 | 4
--> 1 | 1 | 4
--> 1 | 2 | 4
--> 1 | NULL | 12
--> 2 | 0 | 4
--> 2 | 1 | 4
--> 2 | 2 | 4
--> 2 | NULL | 12
--> 3 | 0 | 4
--> 3 | 1 | 4
--> 3 | 2 | 4
--> 3 | NULL | 12
select d.id, s.reader is null, count(*) from documents d join (select reader, level from shares group by rollup (reader), level) s on s.level = d.id group by 1, 2 order by 1, 2;
--> (id int4, ?column? bool, count int8)
--> 1 | f | 4999
--> 1 | t | 2
--> 2 | f | 4999
--> 2 | t | 2
select d.id, s.n from documents d join (select reader, count(*) as n from shares group by rollup (reader)) s on s.reader is not distinct from nullif(d.id, 1) order by 1, 2;
--> (id int4, n int8)
--> 1 | 12
--> 1 | 60000
--> 2 | 12
--> 3 | 12
