-- Unique and partial indexes give texts in the order of a language's collation, and still tell them apart by their bytes.
create table words (name text collate "de-x-icu" primary key, shelf int, slug varchar(20) collate "de-x-icu", nick text, gone bool, unique (shelf, slug));
insert into words select (array['a', 'Ä', 'b', 'B', 'ä', 'Z'])[1 + g % 6] || g, g % 3, case when g % 700 <> 0 then (array['o', 'Ö', 'p'])[1 + g / 3 % 3] || g end,
    (array['u', 'Ü', 'V', null])[1 + g % 4] || g % 900, g % 5 = 0
  from generate_series(1, 3000) g;
--> 3000 rows
create index on words (nick collate "sv-x-icu" desc) where not gone;
create unique index on words (slug) where length(name) < 4;
checkpoint;
insert into words values ('A', 1, 'Ö', 'Ü', false), ('a', 1, 'ö', 'ü', true), ('ä', 2, 'o', 'a', null);
--> 3 rows
select name from words order by name limit 6;
--> (name text)
--> a
--> A
--> ä
--> Ä1
--> ä10
--> ä100
select name from words order by name desc limit 3;
--> (name text)
--> Z995
--> Z989
--> Z983
select name from words where name > 'b' order by name limit 4;
--> (name text)
--> b1004
--> B1005
--> b1010
--> B1011
select count(*) from words where name between 'a2' and 'B2';
--> (count int8)
--> 1308
select min(name), max(name) from words;
--> (min text, max text)
--> a | Z995
select name from words order by name collate "C" limit 3;
--> (name text)
--> A
--> B1005
--> B1011
select name from words where name in ('a', 'A', 'Ä') order by name;
--> (name text)
--> a
--> A
select slug from words where shelf = 1 order by slug limit 5;
--> (slug varchar)
--> ö
--> Ö
--> o1
--> o10
--> o100
select shelf, slug from words where (shelf, slug) > (1, 'p989') order by shelf, slug limit 6;
--> (shelf int4, slug varchar)
--> 1 | p997
--> 2 | o
--> 2 | o1001
--> 2 | Ö1004
--> 2 | o101
--> 2 | o1010
select slug from words where shelf = 1 order by slug desc limit 4;
--> (slug varchar)
--> NULL
--> NULL
--> p997
--> p988
select nick from words where not gone and nick is not null order by nick collate "sv-x-icu" desc limit 4;
--> (nick text)
--> Ü97
--> Ü97
--> Ü97
--> Ü97
select nick from words where not gone order by nick collate "sv-x-icu" limit 3;
--> (nick text)
--> u104
--> u104
--> u104
select nick from words order by nick collate "sv-x-icu" limit 3;
--> (nick text)
--> a
--> u0
--> u0
select slug from words where length(name) < 4 order by slug desc limit 3;
--> (slug varchar)
--> p98
--> p97
--> p96
-- Keys hold as before.
insert into words values ('a', 0, 'x');
--> ERROR | 23505 | duplicate key value violates unique constraint "words_pkey"
--> detail: Key (name)=(a) already exists.
--> schema: orders_of_unique_and_partial_indexes
--> table: words
--> constraint: words_pkey
insert into words values ('long name', 1, 'ö');
--> ERROR | 23505 | duplicate key value violates unique constraint "words_shelf_slug_key"
--> detail: Key (shelf, slug)=(1, ö) already exists.
--> schema: orders_of_unique_and_partial_indexes
--> table: words
--> constraint: words_shelf_slug_key
insert into words values ('c', 0, 'ö');
--> ERROR | 23505 | duplicate key value violates unique constraint "words_slug_idx"
--> detail: Key (slug)=(ö) already exists.
--> schema: orders_of_unique_and_partial_indexes
--> table: words
--> constraint: words_slug_idx
insert into words values ('a', 0, 'x') on conflict (name) do update set name = '1st';
--> 1 row
update words set name = 'zz' || name, slug = 'a' where name = 'A';
--> 1 row
create table notes (word text collate "de-x-icu" references words on update cascade);
insert into notes values ('ä');
--> 1 row
insert into notes values ('Ä');
--> ERROR | 23503 | insert or update on table "notes" violates foreign key constraint "notes_word_fkey"
--> detail: Key (word)=(Ä) is not present in table "words".
--> schema: orders_of_unique_and_partial_indexes
--> table: notes
--> constraint: notes_word_fkey
update words set name = '0' where name = 'ä';
--> 1 row
select word from notes;
--> (word text)
--> 0
select name from words order by name limit 3;
--> (name text)
--> 0
--> 1st
--> Ä1
select slug from words where shelf = 1 order by slug limit 2;
--> (slug varchar)
--> a
--> ö
-- Changes of the table
alter table words rename column slug to tag;
alter table words alter column tag type text collate "sv-x-icu";
select tag from words where shelf = 2 and tag is not null order by tag desc limit 3;
--> (tag text)
--> Ö995
--> Ö986
--> Ö977
alter table words alter column tag type text collate "C";
select tag from words where shelf = 1 order by tag limit 3;
--> (tag text)
--> a
--> o1
--> o10
create table copied (like words including all);
insert into copied select * from words;
--> 3003 rows
select name from copied order by name desc limit 2;
--> (name text)
--> zzA
--> Z995
alter table copied drop constraint copied_pkey;
alter table copied add primary key (name);
alter table copied drop column nick;
select name from copied where name < 'b' order by name desc limit 2;
--> (name text)
--> Ä997
--> a996
create table later (name text collate "de-x-icu");
insert into later select name from words;
--> 3003 rows
create unique index concurrently later_name on later (name);
reindex index later_name;
alter table later add unique using index later_name;
select name from later order by name limit 3;
--> (name text)
--> 0
--> 1st
--> Ä1
insert into later values ('0');
--> ERROR | 23505 | duplicate key value violates unique constraint "later_name"
--> detail: Key (name)=(0) already exists.
--> schema: orders_of_unique_and_partial_indexes
--> table: later
--> constraint: later_name
-- Partitions
create table shelves (shelf int, name text collate "de-x-icu", primary key (name, shelf)) partition by list (shelf);
create table first partition of shelves for values in (0);
create table rest (name text collate "de-x-icu" not null, shelf int not null, primary key (name, shelf));
insert into rest select name, shelf from words where shelf > 0;
--> 2003 rows
alter table shelves attach partition rest default;
insert into shelves select shelf, name from words where shelf = 0;
--> 1000 rows
select count(*) from pg_index where indrelid = 'rest'::regclass;
--> (count int8)
--> 1
select name, shelf from shelves where name > 'Z9' order by name limit 4;
--> (name text, shelf int4)
--> Z905 | 2
--> Z911 | 2
--> Z917 | 2
--> Z923 | 2
