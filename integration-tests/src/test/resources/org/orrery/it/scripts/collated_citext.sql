-- A collation orders citext by its lower case, and leaves its equality alone.

create extension citext;
create table c(x citext collate "en-x-icu");
insert into c values ('é'),('F'),('a'),('B');
--> 4 rows
create index on c(x);
select x, x<'f', x='É', x between 'b' and 'f', x in ('b','f'), x > any('{b}'), citext_cmp(x,'f')<0, greatest(x,'E'), rank() over (order by x) from c order by x;
--> (x citext, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, greatest citext, rank int8)
--> a | t | f | f | f | f | t | E | 1
--> B | t | f | t | t | f | t | E | 2
--> é | t | t | t | f | t | t | é | 3
--> F | f | f | t | t | t | f | F | 4
select min(x), max(x), count(distinct x), string_agg(x,'' order by x), max(x collate "C") from c;
--> (min citext, max citext, count int8, string_agg text, max citext)
--> a | F | 4 | aBéF | é
select x from c where x>'b' order by x limit 1;
--> (x citext)
--> é
select distinct x from c union select 'A' order by 1 offset 1;
--> (x citext)
--> B
--> é
--> F
