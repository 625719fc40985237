-- A partial index without marks, like those of earlier versions, lets rows in for which its condition fails.
create table doc (id int, size int, body jsonb);
create index concurrently on doc (id) where (body ->> 'v')::int > 5;
insert into doc values (1, 1, '{"v": "x"}'), (2, 2, '{"v": 7}');
--> 2 rows

-- They do not keep another column from changing its type.
alter table doc alter size type bigint;
select sum(size) from doc;
--> (sum numeric)
--> 3
