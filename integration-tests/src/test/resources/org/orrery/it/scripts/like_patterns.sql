-- LIKE finds what PostgreSQL finds, and fails only where a text reaches the backslash at a pattern's end.
select t, p, t like p as l, t not like p as n from unnest(array['', 'a', 'ab', 'aab', 'abcabd', 'ä', 'äö', 'xäyöz', '%', '_', 'a%b', 'a\b', '日本語', '日本日本語', 'a b ', 'aaaaaaaab', 'mississippi']) t,
 unnest(array['', '%', '%%', '_', '__', '%_', '_%', 'a%', '%b', '%ab%', '%a%b%', 'ä_', '_ö', '%ö%', '%_ö_%', '\%', '%\%%', 'a\%b', 'a\\b', '\_', '日_語', '%本語', '%日本語', 'a b', 'a b_', '%aab', '%a_b', 'm%iss%ip%i', 'm%issip_i', '%s%s%s%s', '%s%s%s%s%s', '%%i_p%']) p order by 1, 2;
--> (t text, p text, l bool, n bool)
--> «» | «» | t | f
--> «» | % | t | f
--> «» | %% | t | f
--> «» | %%i_p% | f | t
--> «» | %\%% | f | t
--> «» | %_ | f | t
--> «» | %_ö_% | f | t
--> «» | %a%b% | f | t
--> «» | %a_b | f | t
--> «» | %aab | f | t
--> … 544 rows in all, checksum 08770c83
select 'a' like 'b\'; select 'a' like 'a\'; select 'ab' like 'a\'; select 'ab' like 'a%\'; select 'ab' like 'x%\'; select '' like '\';
--> ERROR | 22025 | LIKE pattern must not end with escape character
select 'a ' ::char(5) like 'a    ', 'a'::char(5) like 'a', 'a'::char(5) like 'a%', 'pg'::name like 'p_';
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | f | t | t
select 'aXb' like 'aXXb' escape 'X', 'a%b' like 'aX%b' escape 'X', 'abc' like 'a\bc' escape '', 'a\c' like 'a\c' escape '';
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | f | t
create table paths (id int, p varchar(20), q text);
insert into paths select g, (array['/a', '/a/b', '/ab', '/b/é', '', null, '/c%', '/cx', 'z/end', '/A'])[g], 'q' || g from generate_series(1, 10) g;
--> 10 rows
select p, p like any (l), p not like all (l), p like all (l), p not like any (l), p like any (l || null::text), p not like all (l || null::text) from paths, (select array['/a/%', '/a', '/b/_', '/c\%', '%end', '/d%', '/e%', '/f%'] l) s, generate_series(1, 4) g group by p, l order by p;
--> (p varchar, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> «» | f | t | f | t | NULL | NULL
--> /A | f | t | f | t | NULL | NULL
--> /a | t | f | f | t | t | f
--> /a/b | t | f | f | t | t | f
--> /ab | f | t | f | t | NULL | NULL
--> /b/é | t | f | f | t | t | f
--> /c% | t | f | f | t | t | f
--> /cx | f | t | f | t | NULL | NULL
--> z/end | t | f | f | t | t | f
--> NULL | NULL | NULL | NULL | NULL | NULL | NULL
select p, p like any (array['/a/%', '/a', '/b/_', '/c\%', '%end', '/d%', '/e%', '']), p not like all (array['/a/%', '/a', '/b/_', '/c\%', '%end', '/d%', '/e%', '/f%', null]) from paths order by id;
--> (p varchar, ?column? bool, ?column? bool)
--> /a | t | f
--> /a/b | t | f
--> /ab | f | NULL
--> /b/é | t | f
--> «» | t | NULL
--> NULL | NULL | NULL
--> /c% | t | f
--> /cx | f | NULL
--> z/end | t | f
--> /A | f | NULL
select id, p like '/a/%' or p like '/a' or p like '/b/_' or p like '/c\%' or p like '%end' or p like '/d%' or p like '/e%' or p like '/f%' from paths order by id;
--> (id int4, ?column? bool)
--> 1 | t
--> 2 | t
--> 3 | f
--> 4 | t
--> 5 | f
--> 6 | NULL
--> 7 | t
--> 8 | f
--> 9 | t
--> 10 | f
select id from paths where id = 5 or p like '/a/%' or p like '/a' or p like '/b/_' or p like '/c\%' or p like '%end' or p like '/d%' or p like '/e%' or p like '/f%' or q like 'q6' or 1 / (id - 1) = 7 order by id;
--> (id int4)
--> 1
--> 2
--> 4
--> 5
--> 6
--> 7
--> 9
select id from paths where not (lower(p) like '/a/%' or lower(p) like '/a' or lower(p) like '/b/_' or lower(p) like '/c\%' or lower(p) like '%end' or lower(p) like '/d%' or lower(p) like '/e%' or lower(p) like '/f%') order by id;
--> (id int4)
--> 3
--> 5
--> 8
prepare eight (text) as select array_agg(id order by id) from paths where not (p like '/a/%' or p like $1 or p like '/b/_' or p like '/c\%' or p like '%end' or p like '/d%' or p like '/e%' or p like '/f%');
execute eight ('/a%');
--> (array_agg _int4)
--> {5,8,10}
execute eight ('');
--> (array_agg _int4)
--> {1,3,8,10}
execute eight (null);
--> (array_agg _int4)
--> NULL
execute eight ('/a\');
--> ERROR | 22025 | LIKE pattern must not end with escape character
select id from paths where p like any (array['/%', '/a\', '1', '2', '3', '4', '5', '6']) order by id;
--> (id int4)
--> 1
--> 2
--> 3
--> 4
--> 7
--> 8
--> 10
create collation like_ignores_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
select id from paths where p collate like_ignores_case like any (array['/a', '0', '1', '2', '3', '4', '5', '6']);
--> ERROR | 0A000 | nondeterministic collations are not supported for LIKE
