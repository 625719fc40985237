-- ANY and ALL need only a subquery's extreme values. Equal values in other forms count as one.
create extension citext;
create type mood as enum ('sad', 'fine');
alter type mood add value 'angry' before 'sad';
create table same (word citext, code bpchar, span interval, doc jsonb, numbers numeric[], mood mood);
insert into same values ('a', 'a', '1 day', '1', '{1}', 'sad'), ('A', 'a ', '24 hours', '1.0', '{1.0}', 'sad'), ('a', 'a  ', '1440 min', '1.00', '{1.00}', 'sad'),
  ('A', 'a   ', '2 days -24 hours', '1.000', '{1.000}', 'sad');
--> 4 rows
create table asked as select * from same limit 1;
--> 1 row
create view answers as select word <> any (select word from same) w, code <> any (select code from same) c, span <> any (select span from same) s,
    doc <> any (select doc from same) d, numbers <> any (select numbers from same) n, mood <> any (select mood from same) m,
    word >= all (select word from same) w2, code >= all (select code from same) c2, span >= all (select span from same) s2,
    doc >= all (select doc from same) d2, numbers >= all (select numbers from same) n2, mood <= all (select mood from same) m2 from asked;
select * from answers;
--> (w bool, c bool, s bool, d bool, n bool, m bool, w2 bool, c2 bool, s2 bool, d2 bool, n2 bool, m2 bool)
--> f | f | f | f | f | f | t | t | t | t | t | t
insert into same default values;
--> 1 row
select * from answers;
--> (w bool, c bool, s bool, d bool, n bool, m bool, w2 bool, c2 bool, s2 bool, d2 bool, n2 bool, m2 bool)
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
insert into same values ('B', 'b', '25 hours', 'true', '{1,0}', 'angry');
--> 1 row
select * from answers;
--> (w bool, c bool, s bool, d bool, n bool, m bool, w2 bool, c2 bool, s2 bool, d2 bool, n2 bool, m2 bool)
--> t | t | t | t | t | t | f | f | f | f | f | f
-- Compared as texts, the same values have another order.
select 'B'::text > all (select word from same where word = 'a'), 'B'::citext > all (select word from same where word = 'a');
--> (?column? bool, ?column? bool)
--> f | t
select 'a'::text <> any (select word from same where word = 'a'), 'a '::text <> any (select code from same where code = 'a');
--> (?column? bool, ?column? bool)
--> t | t
