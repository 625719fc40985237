-- Indexes of pg_trgm find texts by groups of letters: by patterns, regular expressions and likeness.
create extension if not exists pg_trgm schema public;
create table texts (id int primary key, t text);
insert into texts select g, case when g % 59 = 0 then null when g % 61 = 0 then '' else (array['Quick', 'lazy', 'Über', 'x-ray', 'straße'])[1 + g % 5] || ' ' || substr(md5(g::text), 1, 6) || case g % 3 when 0 then ' Fox' when 1 then '_fox.' else '' end end from generate_series(1, 4000) g;
--> 4000 rows
create index on texts using gin (t gin_trgm_ops);
select count(*), sum(id) from texts where t like '%abc%';
--> (count int8, sum int8)
--> 1 | 2599
select count(*), sum(id) from texts where t like 'Quick a%Fox';
--> (count int8, sum int8)
--> 16 | 24165
select count(*), sum(id) from texts where t like '%a_c%fox.';
--> (count int8, sum int8)
--> 22 | 51925
select count(*), sum(id) from texts where t like '%a1\_f%';
--> (count int8, sum int8)
--> 5 | 11228
select count(*), sum(id) from texts where t ilike '%AB1%';
--> (count int8, sum int8)
--> 6 | 10079
select count(*), sum(id) from texts where t ilike 'ÜBER a%';
--> (count int8, sum int8)
--> 61 | 125877
select count(*), sum(id) from texts where t ilike '%ab%' and t like 'x-ray%';
--> (count int8, sum int8)
--> 15 | 28290
select count(*), sum(id) from texts where t like '%a%';
--> (count int8, sum int8)
--> 2804 | 5593927
select count(*), sum(id) from texts where t like '%' and t not like '%abc%';
--> (count int8, sum int8)
--> 3932 | 7864999
select count(*), sum(id) from texts where t ~ 'abc?';
--> (count int8, sum int8)
--> 83 | 154573
select count(*), sum(id) from texts where t ~ 'abc|def';
--> (count int8, sum int8)
--> 3 | 6180
select count(*), sum(id) from texts where t ~ '^Quick [ab]{2}';
--> (count int8, sum int8)
--> 6 | 13590
select count(*), sum(id) from texts where t ~ 'ab\d+ Fox$';
--> (count int8, sum int8)
--> 4 | 9045
select count(*), sum(id) from texts where t ~ '(abc|def)[0-9]* ?F?o?x?';
--> (count int8, sum int8)
--> 3 | 6180
select count(*), sum(id) from texts where t ~* 'STRASSE|straße [a-c]+1';
--> (count int8, sum int8)
--> 10 | 23480
select count(*), sum(id) from texts where t ~* 'quick.*ab+c*';
--> (count int8, sum int8)
--> 14 | 22450
select count(*), sum(id) from texts where t = 'lazy c81e72';
--> (count int8, sum int8)
--> 0 | NULL
select count(*), sum(id) from texts where t % 'lazy c81e72';
--> (count int8, sum int8)
--> 27 | 51438
select count(*), sum(id) from texts where 'quick fox' <% t and t like '%aa%';
--> (count int8, sum int8)
--> 6 | 12980
set pg_trgm.similarity_threshold = 0.8;
select count(*), sum(id) from texts where t % 'lazy c81e72';
--> (count int8, sum int8)
--> 0 | NULL
reset pg_trgm.similarity_threshold;
-- Any of several patterns.
select count(*), sum(id) from texts where t ilike any (array['%ABC%', null, '%fed%']);
--> (count int8, sum int8)
--> 6 | 15924
select count(*), sum(id) from texts where t like any (array['%abc%', '%x%']);
--> (count int8, sum int8)
--> 2838 | 5678292
select count(*), sum(id) from texts where t like any ('{}'::text[]) or t like any (null::text[]);
--> (count int8, sum int8)
--> 0 | NULL
select count(*), sum(id) from texts where t like any ('{}'::text[]);
--> (count int8, sum int8)
--> 0 | NULL
select count(*), sum(id) from texts where t like all (array['%ab%', '%Fox']);
--> (count int8, sum int8)
--> 24 | 47019
