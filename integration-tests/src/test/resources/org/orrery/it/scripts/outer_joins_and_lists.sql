-- IN and ANY drop the rows that an outer join pads; ALL of an empty array and NOT ANY keep them.
create table l(a int); create table r(a int, b int, c varchar, d int[]);
insert into l values (1), (2), (3), (null); insert into r values (1, 10, 'x', '{1}'), (2, null, null, '{}'), (9, 20, 'y', '{9}');
--> 4 rows
select l.a, r.a from l left join r using (a) where b in (10, 20, null) order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
select l.a, r.a from l full join r using (a) where c in ('x', 'y') order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
--> NULL | 9
select l.a, r.a from r right join l using (a) where b < any ('{15,25}') order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
select l.a, r.a from l full join r using (a) where l.a = any (d) order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
select l.a, r.a from l left join r using (a) where b <> all ('{}') order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
--> 2 | 2
--> 3 | NULL
--> NULL | NULL
select l.a, r.a from l left join r using (a) where not b = any ('{}') order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
--> 2 | 2
--> 3 | NULL
--> NULL | NULL
select l.a, r.a from l left join r using (a) where l.a in (b, 3, 4) order by 1, 2;
--> (a int4, a int4)
--> 3 | NULL
select l.a, r.a from l left join r using (a) where l.a = any (array[b, 3]) order by 1, 2;
--> (a int4, a int4)
--> 3 | NULL
select l.a, r.a from l left join r using (a) where b in (10, 20) or l.a = 3 order by 1, 2;
--> (a int4, a int4)
--> 1 | 1
--> 3 | NULL
