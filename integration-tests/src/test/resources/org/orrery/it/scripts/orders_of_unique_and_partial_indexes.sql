-- Unique and partial indexes give texts in the order of a language's collation, and still tell them apart by their bytes.
create table words (name text collate "de-x-icu" primary key, shelf int, slug varchar(20) collate "de-x-icu", nick text, gone bool, unique (shelf, slug));
insert into words select (array['a', 'Ä', 'b', 'B', 'ä', 'Z'])[1 + g % 6] || g, g % 3, case when g % 700 <> 0 then (array['o', 'Ö', 'p'])[1 + g / 3 % 3] || g end,
    (array['u', 'Ü', 'V', null])[1 + g % 4] || g % 900, g % 5 = 0
  from generate_series(1, 3000) g;
create index on words (nick collate "sv-x-icu" desc) where not gone;
create unique index on words (slug) where length(name) < 4;
checkpoint;
insert into words values ('A', 1, 'Ö', 'Ü', false), ('a', 1, 'ö', 'ü', true), ('ä', 2, 'o', 'a', null);
select name from words order by name limit 6;
select name from words order by name desc limit 3;
select name from words where name > 'b' order by name limit 4;
select count(*) from words where name between 'a2' and 'B2';
select min(name), max(name) from words;
select name from words order by name collate "C" limit 3;
select name from words where name in ('a', 'A', 'Ä') order by name;
select slug from words where shelf = 1 order by slug limit 5;
select shelf, slug from words where (shelf, slug) > (1, 'p989') order by shelf, slug limit 6;
select slug from words where shelf = 1 order by slug desc limit 4;
select nick from words where not gone and nick is not null order by nick collate "sv-x-icu" desc limit 4;
select nick from words where not gone order by nick collate "sv-x-icu" limit 3;
select nick from words order by nick collate "sv-x-icu" limit 3;
select slug from words where length(name) < 4 order by slug desc limit 3;
-- Keys hold as before.
insert into words values ('a', 0, 'x');
insert into words values ('long name', 1, 'ö');
insert into words values ('c', 0, 'ö');
insert into words values ('a', 0, 'x') on conflict (name) do update set name = '1st';
update words set name = 'zz' || name, slug = 'a' where name = 'A';
create table notes (word text collate "de-x-icu" references words on update cascade);
insert into notes values ('ä');
insert into notes values ('Ä');
update words set name = '0' where name = 'ä';
select word from notes;
select name from words order by name limit 3;
select slug from words where shelf = 1 order by slug limit 2;
-- Changes of the table
alter table words rename column slug to tag;
alter table words alter column tag type text collate "sv-x-icu";
select tag from words where shelf = 2 and tag is not null order by tag desc limit 3;
alter table words alter column tag type text collate "C";
select tag from words where shelf = 1 order by tag limit 3;
create table copied (like words including all);
insert into copied select * from words;
select name from copied order by name desc limit 2;
alter table copied drop constraint copied_pkey;
alter table copied add primary key (name);
alter table copied drop column nick;
select name from copied where name < 'b' order by name desc limit 2;
create table later (name text collate "de-x-icu");
insert into later select name from words;
create unique index concurrently later_name on later (name);
reindex index later_name;
alter table later add unique using index later_name;
select name from later order by name limit 3;
insert into later values ('0');
-- Partitions
create table shelves (shelf int, name text collate "de-x-icu", primary key (name, shelf)) partition by list (shelf);
create table first partition of shelves for values in (0);
create table rest (name text collate "de-x-icu" not null, shelf int not null, primary key (name, shelf));
insert into rest select name, shelf from words where shelf > 0;
alter table shelves attach partition rest default;
insert into shelves select shelf, name from words where shelf = 0;
select count(*) from pg_index where indrelid = 'rest'::regclass;
select name, shelf from shelves where name > 'Z9' order by name limit 4;
