-- GIN and GiST indexes find rows by parts of values: elements, members, words, bounds. Their answers
-- are the same as without them, whatever the rows hold.
create extension btree_gist;
create table found (id int primary key, tags text[], numbers numeric[], doc jsonb, words tsvector, at int4range, spans int8multirange, share numrange, host inet, spot point, area box);
insert into found
select g,
  case when g % 53 = 0 then null when g % 47 = 0 then '{}' when g % 43 = 0 then array[null, 'a' || g % 7] else array['a' || g % 31, 'b' || g % 201, null] end,
  case when g % 41 = 0 then '{}' else array[g % 29, (g % 17)::numeric / 2, 1.50] end,
  case g % 11 when 0 then null when 1 then to_jsonb('s' || g % 19) when 2 then jsonb_build_array('x' || g % 19, g % 23, array[g % 3])
    when 3 then '{}' when 4 then to_jsonb(g % 37) when 5 then jsonb_build_object('k' || g % 13, '{}'::jsonb, 'list', '[]'::jsonb)
    else jsonb_build_object('kind', 'k' || g % 97, 'n', g % 89 + 0.50, 'in', jsonb_build_object('flag', g % 2 = 0, 'none', null, 'list', jsonb_build_array(g % 5, 'e"' || g % 7))) end,
  case when g % 37 = 0 then null when g % 31 = 0 then '' else to_tsvector('simple', 'word' || g % 61 || ' wor' || g % 7 || ' x' || g % 301 || ' é' || g % 5) end,
  case when g % 59 = 0 then null when g % 31 = 0 then 'empty' when g % 601 = 0 then int4range(null, g) when g % 603 = 0 then int4range(g, null) else int4range(g, g + g % 9, '[]') end,
  case when g % 31 = 0 then '{}' else int8multirange(int8range(g, g + 2), int8range(g + 5, g + 7)) end,
  case when g % 101 = 0 then 'empty' when g % 103 = 0 then numrange('-infinity', g) else numrange(g / 10.0, g / 10.0 + 0.35) end,
  case when g % 7 = 0 then ('2001:db8::' || to_hex(g % 500))::inet else ('10.' || g % 3 || '.' || g % 200 || '.0/' || 16 + g % 17)::inet end,
  point(g % 100, g % 7), box(point(g % 100, 0), point(g % 100 + 3, 2))
from generate_series(1, 6000) g;
--> 6000 rows
create index on found using gin (tags);
create index on found using gin (numbers);
create index on found using gin (doc);
create index on found using gin (words);
create index on found using gist (at);
create index on found using gist (spans);
create index on found using gist (share);
create index on found using gist (host inet_ops);
create index on found using gist (spot);
create index on found using gist (area);

-- Elements of arrays.
create function asked() returns table (what text, rows bigint, ids bigint) language sql as $$
select 'tags @>', count(*), sum(id) from found where tags @> '{a3}'
union all select 'tags @> two', count(*), sum(id) from found where tags @> '{a3,b3}'
union all select 'tags @> none', count(*), sum(id) from found where tags @> '{}'
union all select 'tags @> null', count(*), sum(id) from found where tags @> array[null, 'a3']
union all select 'tags <@', count(*), sum(id) from found where tags <@ '{a1,a2,a3,a4,a5,b7}'
union all select 'tags &&', count(*), sum(id) from found where tags && '{b3,b5,nothing}'
union all select 'tags && none', count(*), sum(id) from found where tags && '{}'
union all select 'tags =', count(*), sum(id) from found where tags = '{}'
union all select 'any (tags)', count(*), sum(id) from found where 'b17' = any (tags)
union all select 'all (tags)', count(*), sum(id) from found where 'b17' = all (tags)
union all select 'array right', count(*), sum(id) from found where array['b17'] <@ tags
union all select 'numbers @>', count(*), sum(id) from found where numbers @> '{3.000, 1.5}'
union all select 'numbers any', count(*), sum(id) from found where 7.50 = any (numbers)
-- Members of documents.
union all select 'doc @>', count(*), sum(id) from found where doc @> '{"kind": "k7"}'
union all select 'doc @> number', count(*), sum(id) from found where doc @> '{"n": 7.5000}'
union all select 'doc @> deep', count(*), sum(id) from found where doc @> '{"in": {"flag": true, "list": [3, "e\"2"]}}'
union all select 'doc @> null', count(*), sum(id) from found where doc @> '{"in": {"none": null}, "kind": "k9"}'
union all select 'doc @> {}', count(*), sum(id) from found where doc @> '{}'
union all select 'doc @> {k:{}}', count(*), sum(id) from found where doc @> '{"k3": {}}'
union all select 'doc @> []', count(*), sum(id) from found where doc @> '[]'
union all select 'doc @> [[]]', count(*), sum(id) from found where doc @> '[[2]]'
union all select 'doc @> text', count(*), sum(id) from found where doc @> '"s4"'
union all select 'doc @> in array', count(*), sum(id) from found where doc @> '"x4"'
union all select 'doc @> 12', count(*), sum(id) from found where doc @> '12'
union all select 'doc ?', count(*), sum(id) from found where doc ? 'k3'
union all select 'doc ? text', count(*), sum(id) from found where doc ? 's4'
union all select 'doc ? element', count(*), sum(id) from found where doc ? 'x4'
union all select 'doc ? inner', count(*), sum(id) from found where doc ? 'flag'
union all select 'doc ?|', count(*), sum(id) from found where doc ?| '{k3,x4,s5}'
union all select 'doc ?| none', count(*), sum(id) from found where doc ?| '{}'
union all select 'doc ?&', count(*), sum(id) from found where doc ?& '{k3,list}'
union all select 'doc ?& none', count(*), sum(id) from found where doc ?& '{}'
union all select 'doc @@', count(*), sum(id) from found where doc @@ '$.kind == "k7" || $.in.list[*] == "e\"2" && $.n == 3.5'
union all select 'doc @@ not', count(*), sum(id) from found where doc @@ '!($.kind == "k7")'
union all select 'doc @?', count(*), sum(id) from found where doc @? '$.in ? (@.list[0] == 3 && @.flag == true).list'
union all select 'doc @? strict', count(*), sum(id) from found where doc @? 'strict $.kind ? (@ == "k7")'
-- Words.
union all select 'words', count(*), sum(id) from found where words @@ 'word7 & x9'
union all select 'words or', count(*), sum(id) from found where words @@ 'word7 | x9'
union all select 'words not', count(*), sum(id) from found where words @@ 'word7 & !wor3'
union all select 'words none', count(*), sum(id) from found where words @@ '!word7'
union all select 'words prefix', count(*), sum(id) from found where words @@ 'word1:* & x3:*'
union all select 'words short', count(*), sum(id) from found where words @@ 'é:* & x9'
union all select 'words phrase', count(*), sum(id) from found where words @@ 'word7 <-> wor3'
union all select 'words left', count(*), sum(id) from found where 'é3 & x9'::tsquery @@ words
-- Ranges.
union all select 'at &&', count(*), sum(id) from found where at && '[100,120)'
union all select 'at && empty', count(*), sum(id) from found where at && 'empty'
union all select 'at @> 100', count(*), sum(id) from found where at @> 100
union all select 'at @>', count(*), sum(id) from found where at @> '[100,102)'::int4range
union all select 'at @> empty', count(*), sum(id) from found where at @> 'empty'::int4range
union all select 'at <@', count(*), sum(id) from found where at <@ '[100,120)'
union all select 'at <@ empty', count(*), sum(id) from found where at <@ 'empty'
union all select 'at -|-', count(*), sum(id) from found where at -|- '[100,120)'
union all select 'at =', count(*), sum(id) from found where at = '[100,102)'
union all select 'at <<', count(*), sum(id) from found where at << '[20,30)'
union all select 'at >>', count(*), sum(id) from found where at >> '[5980,5990)'
union all select 'at &<', count(*), sum(id) from found where at &< '[20,30)'
union all select 'at &>', count(*), sum(id) from found where at &> '[5980,)'
union all select 'right at', count(*), sum(id) from found where int4range(100, 120) >> at and int4range(1, 90) << at
union all select '100 <@ at', count(*), sum(id) from found where 100 <@ at
union all select 'spans &&', count(*), sum(id) from found where spans && '[100,104)'::int8range
union all select 'spans @>', count(*), sum(id) from found where spans @> 100::int8
union all select 'spans <@', count(*), sum(id) from found where spans <@ '{[100,115),[200,250)}'::int8multirange
union all select 'spans && several', count(*), sum(id) from found where spans && '{(,3),[102,104),[200,203)}'::int8multirange
union all select 'at && several', count(*), sum(id) from found where '{[10,12),[700,701),[1900,)}'::int4multirange && at
union all select 'share && several', count(*), sum(id) from found where share && '{(1,1.05],[20.35,20.4)}'::nummultirange
union all select 'at && none', count(*), sum(id) from found where at && '{}'::int4multirange
union all select 'share &&', count(*), sum(id) from found where share && '[10.0,10.2]'
union all select 'share @>', count(*), sum(id) from found where share @> 10.05
-- Networks and shapes.
union all select 'host <<=', count(*), sum(id) from found where host <<= '10.1.0.0/18'
union all select 'host <<', count(*), sum(id) from found where host << '10.1.7.0/24'
union all select 'host >>=', count(*), sum(id) from found where host >>= '10.1.7.0/30'
union all select 'host >>', count(*), sum(id) from found where host >> '10.1.7.0/30'
union all select 'host &&', count(*), sum(id) from found where host && '10.1.7.0/24'
union all select 'host =', count(*), sum(id) from found where host = '2001:db8::1f'
union all select 'spot <@', count(*), sum(id) from found where spot <@ box '(3,1),(5,4)'
union all select 'area &&', count(*), sum(id) from found where area && box '(3,1),(5,4)'
union all select 'area @>', count(*), sum(id) from found where area @> box '(4,1),(5,2)'
union all select 'area <@', count(*), sum(id) from found where area <@ box '(3,0),(9,4)'
$$;
select * from asked() order by what collate "C";
--> (what text, rows int8, ids int8)
--> 100 <@ at | 14 | 27531
--> all (tags) | 125 | 374543
--> any (tags) | 28 | 79871
--> area && | 360 | 1068900
--> area <@ | 240 | 709080
--> area @> | 180 | 531540
--> array right | 28 | 79871
--> at && | 32 | 29503
--> at && empty | 0 | NULL
--> at && none | 0 | NULL
--> at && several | 3923 | 15431951
--> at &< | 25 | 331
--> at &> | 20 | 119807
--> at -|- | 2 | 219
--> at << | 15 | 123
--> at <@ | 205 | 570985
--> at <@ empty | 190 | 569377
--> at = | 1 | 100
--> at >> | 11 | 65945
--> at @> | 13 | 27436
--> at @> 100 | 14 | 27531
--> at @> empty | 5899 | 17699091
--> doc ? | 42 | 123795
--> doc ? element | 28 | 83370
--> doc ? inner | 0 | NULL
--> doc ? text | 29 | 85521
--> doc ?& | 42 | 123795
--> doc ?& none | 5455 | 16366365
--> doc ?| | 99 | 294919
--> doc ?| none | 0 | NULL
--> doc @> | 29 | 88473
--> doc @> 12 | 38 | 112535
--> doc @> [[]] | 182 | 543907
--> doc @> [] | 546 | 1637727
--> doc @> deep | 38 | 115254
--> doc @> in array | 28 | 83370
--> doc @> null | 29 | 85330
--> doc @> number | 32 | 94030
--> doc @> text | 29 | 85521
--> doc @> {k:{}} | 42 | 123795
--> doc @> {} | 3817 | 11452638
--> doc @? | 273 | 818964
--> doc @? strict | 29 | 88473
--> doc @@ | 34 | 101482
--> doc @@ not | 5426 | 16277892
--> host && | 230 | 676049
--> host << | 4 | 10828
--> host <<= | 482 | 1417562
--> host = | 1 | 3031
--> host >> | 229 | 673042
--> host >>= | 229 | 673042
--> numbers @> | 535 | 1599946
--> numbers any | 344 | 1033796
--> right at | 5 | 466
--> share && | 63 | 176729
--> share && several | 64 | 176671
--> share @> | 61 | 176530
--> spans && | 10 | 985
--> spans && several | 16 | 2184
--> spans <@ | 245 | 590816
--> spans @> | 4 | 388
--> spot <@ | 103 | 308112
--> tags && | 58 | 168067
--> tags && none | 0 | NULL
--> tags <@ | 125 | 374543
--> tags = | 125 | 374543
--> tags @> | 200 | 599763
--> tags @> none | 5887 | 17661627
--> tags @> null | 0 | NULL
--> tags @> two | 1 | 3
--> words | 0 | NULL
--> words left | 4 | 13882
--> words none | 5744 | 17230669
--> words not | 80 | 243157
--> words or | 112 | 336958
--> words phrase | 14 | 40663
--> words prefix | 37 | 91723
--> words short | 18 | 53138

-- Rows of one's own, that nobody else sees yet, and rows that are gone.
begin;
delete from found where id % 3 = 0;
--> 2000 rows
insert into found (id, tags, numbers, doc, words, at, host) select g, '{a3,b3}', '{3}', '{"kind": "k7", "k3": {}}', 'word7 x9', '[100,102)', '10.1.7.1' from generate_series(10001, 10005) g;
--> 5 rows
update found set tags = '{b17}', doc = '"s4"', at = '[101,130)' where id % 500 = 1;
--> 9 rows
select * from asked() order by what collate "C";
--> (what text, rows int8, ids int8)
--> 100 <@ at | 14 | 56631
--> all (tags) | 92 | 279229
--> any (tags) | 37 | 111880
--> area && | 240 | 708600
--> area <@ | 160 | 474720
--> area @> | 120 | 354360
--> array right | 37 | 111880
--> at && | 35 | 89955
--> at && empty | 0 | NULL
--> at && none | 0 | NULL
--> at && several | 2610 | 10261392
--> at &< | 16 | 219
--> at &> | 13 | 77870
--> at -|- | 0 | NULL
--> at << | 9 | 74
--> at <@ | 141 | 422503
--> at <@ empty | 127 | 381424
--> at = | 5 | 40114
--> at >> | 7 | 41963
--> at @> | 13 | 56536
--> at @> 100 | 14 | 56631
--> at @> empty | 3937 | 11845403
--> doc ? | 32 | 122544
--> doc ? element | 18 | 53595
--> doc ? inner | 0 | NULL
--> doc ? text | 29 | 90989
--> doc ?& | 28 | 82530
--> doc ?& none | 3642 | 10957924
--> doc ?| | 69 | 232588
--> doc ?| none | 0 | NULL
--> doc @> | 24 | 101070
--> doc @> 12 | 25 | 75044
--> doc @> [[]] | 182 | 543907
--> doc @> [] | 363 | 1085315
--> doc @> deep | 28 | 84924
--> doc @> in array | 18 | 53595
--> doc @> null | 19 | 57013
--> doc @> number | 21 | 60667
--> doc @> text | 29 | 90989
--> doc @> {k:{}} | 32 | 122544
--> doc @> {} | 2545 | 7664603
--> doc @? | 182 | 545976
--> doc @? strict | 24 | 101070
--> doc @@ | 26 | 103657
--> doc @@ not | 3618 | 10856854
--> host && | 235 | 726064
--> host << | 9 | 60843
--> host <<= | 487 | 1467577
--> host = | 1 | 3031
--> host >> | 229 | 673042
--> host >>= | 229 | 673042
--> numbers @> | 357 | 1072954
--> numbers any | 229 | 689198
--> right at | 3 | 277
--> share && | 42 | 117818
--> share && several | 43 | 117751
--> share @> | 41 | 117721
--> spans && | 7 | 688
--> spans && several | 12 | 1590
--> spans <@ | 163 | 393731
--> spans @> | 3 | 289
--> spot <@ | 70 | 209280
--> tags && | 33 | 121966
--> tags && none | 0 | NULL
--> tags <@ | 83 | 247220
--> tags = | 83 | 247220
--> tags @> | 137 | 442380
--> tags @> none | 3929 | 11820419
--> tags @> null | 0 | NULL
--> tags @> two | 4 | 40014
--> words | 5 | 50015
--> words left | 3 | 11164
--> words none | 3829 | 11489284
--> words not | 59 | 209847
--> words or | 79 | 271167
--> words phrase | 9 | 27208
--> words prefix | 25 | 63052
--> words short | 11 | 34112
rollback;
select * from asked() order by what collate "C";
--> (what text, rows int8, ids int8)
--> 100 <@ at | 14 | 27531
--> all (tags) | 125 | 374543
--> any (tags) | 28 | 79871
--> area && | 360 | 1068900
--> area <@ | 240 | 709080
--> area @> | 180 | 531540
--> array right | 28 | 79871
--> at && | 32 | 29503
--> at && empty | 0 | NULL
--> at && none | 0 | NULL
--> at && several | 3923 | 15431951
--> at &< | 25 | 331
--> at &> | 20 | 119807
--> at -|- | 2 | 219
--> at << | 15 | 123
--> at <@ | 205 | 570985
--> at <@ empty | 190 | 569377
--> at = | 1 | 100
--> at >> | 11 | 65945
--> at @> | 13 | 27436
--> at @> 100 | 14 | 27531
--> at @> empty | 5899 | 17699091
--> doc ? | 42 | 123795
--> doc ? element | 28 | 83370
--> doc ? inner | 0 | NULL
--> doc ? text | 29 | 85521
--> doc ?& | 42 | 123795
--> doc ?& none | 5455 | 16366365
--> doc ?| | 99 | 294919
--> doc ?| none | 0 | NULL
--> doc @> | 29 | 88473
--> doc @> 12 | 38 | 112535
--> doc @> [[]] | 182 | 543907
--> doc @> [] | 546 | 1637727
--> doc @> deep | 38 | 115254
--> doc @> in array | 28 | 83370
--> doc @> null | 29 | 85330
--> doc @> number | 32 | 94030
--> doc @> text | 29 | 85521
--> doc @> {k:{}} | 42 | 123795
--> doc @> {} | 3817 | 11452638
--> doc @? | 273 | 818964
--> doc @? strict | 29 | 88473
--> doc @@ | 34 | 101482
--> doc @@ not | 5426 | 16277892
--> host && | 230 | 676049
--> host << | 4 | 10828
--> host <<= | 482 | 1417562
--> host = | 1 | 3031
--> host >> | 229 | 673042
--> host >>= | 229 | 673042
--> numbers @> | 535 | 1599946
--> numbers any | 344 | 1033796
--> right at | 5 | 466
--> share && | 63 | 176729
--> share && several | 64 | 176671
--> share @> | 61 | 176530
--> spans && | 10 | 985
--> spans && several | 16 | 2184
--> spans <@ | 245 | 590816
--> spans @> | 4 | 388
--> spot <@ | 103 | 308112
--> tags && | 58 | 168067
--> tags && none | 0 | NULL
--> tags <@ | 125 | 374543
--> tags = | 125 | 374543
--> tags @> | 200 | 599763
--> tags @> none | 5887 | 17661627
--> tags @> null | 0 | NULL
--> tags @> two | 1 | 3
--> words | 0 | NULL
--> words left | 4 | 13882
--> words none | 5744 | 17230669
--> words not | 80 | 243157
--> words or | 112 | 336958
--> words phrase | 14 | 40663
--> words prefix | 37 | 91723
--> words short | 18 | 53138
delete from found where id % 4 = 0;
--> 1500 rows
update found set tags = '{a3,b3}', words = 'word7 x9' where id % 700 = 1;
--> 9 rows
select * from asked() order by what collate "C";
--> (what text, rows int8, ids int8)
--> 100 <@ at | 10 | 20123
--> all (tags) | 94 | 281295
--> any (tags) | 21 | 58647
--> area && | 240 | 708660
--> area <@ | 180 | 531840
--> area @> | 120 | 354300
--> array right | 21 | 58647
--> at && | 24 | 21655
--> at && empty | 0 | NULL
--> at && none | 0 | NULL
--> at && several | 2943 | 11575103
--> at &< | 19 | 243
--> at &> | 14 | 83867
--> at -|- | 1 | 99
--> at << | 12 | 99
--> at <@ | 153 | 424737
--> at <@ empty | 142 | 423553
--> at = | 0 | NULL
--> at >> | 8 | 47957
--> at @> | 9 | 20028
--> at @> 100 | 10 | 20123
--> at @> empty | 4424 | 13272791
--> doc ? | 31 | 92159
--> doc ? element | 21 | 64722
--> doc ? inner | 0 | NULL
--> doc ? text | 22 | 66341
--> doc ?& | 31 | 92159
--> doc ?& none | 4091 | 12273269
--> doc ?| | 73 | 220427
--> doc ?| none | 0 | NULL
--> doc @> | 22 | 66793
--> doc @> 12 | 28 | 82851
--> doc @> [[]] | 137 | 410167
--> doc @> [] | 410 | 1230543
--> doc @> deep | 19 | 59202
--> doc @> in array | 21 | 64722
--> doc @> null | 22 | 64606
--> doc @> number | 24 | 70834
--> doc @> text | 22 | 66341
--> doc @> {k:{}} | 31 | 92159
--> doc @> {} | 2863 | 8588726
--> doc @? | 136 | 407988
--> doc @? strict | 22 | 66793
--> doc @@ | 26 | 77574
--> doc @@ not | 4069 | 12206476
--> host && | 169 | 513817
--> host << | 4 | 10828
--> host <<= | 359 | 1068290
--> host = | 1 | 3031
--> host >> | 168 | 510810
--> host >>= | 168 | 510810
--> numbers @> | 401 | 1199014
--> numbers any | 258 | 775432
--> right at | 4 | 374
--> share && | 48 | 133369
--> share && several | 49 | 133403
--> share @> | 46 | 133170
--> spans && | 8 | 789
--> spans && several | 13 | 1692
--> spans <@ | 183 | 442260
--> spans @> | 3 | 288
--> spot <@ | 68 | 203472
--> tags && | 52 | 147992
--> tags && none | 0 | NULL
--> tags <@ | 94 | 281295
--> tags = | 94 | 281295
--> tags @> | 159 | 471423
--> tags @> none | 4415 | 13244699
--> tags @> null | 0 | NULL
--> tags @> two | 10 | 25212
--> words | 9 | 25209
--> words left | 3 | 8154
--> words none | 4298 | 12892728
--> words not | 70 | 211930
--> words or | 93 | 276659
--> words phrase | 10 | 28191
--> words prefix | 28 | 67067
--> words short | 13 | 36538

-- Operands that are known when the query runs.
prepare tagged (text[], jsonb, int) as select count(*) from found where tags @> $1 or (doc @> $2 and at @> $3);
execute tagged ('{a5}', '{"kind": "k9"}', 500);
--> (count int8)
--> 150
prepare both_of (text[], jsonb) as select count(*), sum(id) from found where tags @> $1 and doc @> $2;
execute both_of ('{a5}', '{"in": {"flag": true}}');
--> (count int8, sum int8)
--> 22 | 69968
execute both_of (null, '{}');
--> (count int8, sum int8)
--> 0 | NULL
execute both_of ('{}', '{}');
--> (count int8, sum int8)
--> 2808 | 8424479
select count(*) from found where tags @> (select array['a' || 3]);
--> (count int8)
--> 159
select count(*) from (values ('a3'), ('a4'), (null)) v (tag), lateral (select id from found where tags @> array[v.tag]) x;
--> (count int8)
--> 309
select count(*) from found a join found b on a.tags && b.tags where a.id < 30;
--> (count int8)
--> 3534

-- Indexes on expressions keep what they compute.
create table texts (id int, title text);
insert into texts select g, case when g % 17 = 0 then null else 'The ' || (array['quick foxes', 'lazy dogs', 'brown bears'])[1 + g % 3] || ' ran ' || g % 97 end from generate_series(1, 3000) g;
--> 3000 rows
create index on texts using gin (to_tsvector('english', title));
create index on texts using gin ((string_to_array(title, ' ')));
select count(*), sum(id) from texts where to_tsvector('english', title) @@ to_tsquery('english', 'fox & 15');
--> (count int8, sum int8)
--> 10 | 15864
select count(*), sum(id) from texts where to_tsvector('english', title) @@ plainto_tsquery('english', 'dog running');
--> (count int8, sum int8)
--> 0 | NULL
select count(*), sum(id) from texts where string_to_array(title, ' ') @> '{bears,15}';
--> (count int8, sum int8)
--> 9 | 13230
insert into texts values (5000, 'A fox and 15 friends');
--> 1 row
update texts set title = 'Fox 15' where id = 3;
--> 1 row
select count(*), sum(id) from texts where to_tsvector('english', title) @@ to_tsquery('english', 'fox & 15');
--> (count int8, sum int8)
--> 12 | 20867
create table kept (id int, body text, words tsvector generated always as (to_tsvector('simple', body)) stored);
create index on kept using gist (words);
insert into kept select g, 'number ' || g || ' of ' || g % 10 from generate_series(1, 2000) g;
--> 2000 rows
select count(*), sum(id) from kept where words @@ 'number & 7';
--> (count int8, sum int8)
--> 200 | 200400


-- Many rows at once are compared with each other and with what is there.
create table booked (room int, during int8range, exclude using gist (room with =, during with &&));
insert into booked select g % 3, int8range(g, g + 2) from generate_series(1, 3000) g;
--> 3000 rows
insert into booked select g % 3, int8range(g, g + 2) from generate_series(3001, 3010) g;
--> 10 rows
insert into booked select 1, int8range(g, g + 2) from generate_series(5000, 5001) g;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "booked_room_during_excl"
--> detail: Key (room, during)=(1, [5001,5003)) conflicts with existing key (room, during)=(1, [5000,5002)).
--> schema: indexes_by_parts
--> table: booked
--> constraint: booked_room_during_excl
insert into booked values (1, '[40,41)');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "booked_room_during_excl"
--> detail: Key (room, during)=(1, [40,41)) conflicts with existing key (room, during)=(1, [40,42)).
--> schema: indexes_by_parts
--> table: booked
--> constraint: booked_room_during_excl
select count(*) from booked a join booked b on a.during && b.during and a.room <> b.room;
--> (count int8)
--> 6018
select count(*) from booked a where not exists (select from booked b where b.during -|- a.during);
--> (count int8)
--> 0
drop function asked();
-- An operator that holds for any element of an array.
select count(*), sum(id) from found where doc @> any (array['{"kind": "k7"}', null, '["x3"]']::jsonb[]);
--> (count int8, sum int8)
--> 44 | 134366
select count(*), sum(id) from found where doc @> any (array['{"kind": "k7"}', '{}']::jsonb[]);
--> (count int8, sum int8)
--> 2863 | 8588726
select count(*), sum(id) from found where doc ? any (array['k1', 'x3']);
--> (count int8, sum int8)
--> 54 | 161530
select count(*), sum(id) from found where words @@ any (array['x17 & wor3', 'x29:*']::tsquery[]);
--> (count int8, sum int8)
--> 158 | 461195
select count(*), sum(id) from found where at @> any (array[17, 4000, null]);
--> (count int8, sum int8)
--> 19 | 42130
select count(*), sum(id) from found where at && any (array['[5,9)', 'empty', '[700,701)']::int4range[]);
--> (count int8, sum int8)
--> 15 | 22551
select count(*), sum(id) from found where host >>= any (array['10.1.7.1', '2001:db8::7']::inet[]);
--> (count int8, sum int8)
--> 171 | 517331
select count(*) from (values ('10.1.2.3'::inet), ('11.0.0.1')) v (ip) where ip <<= any ('{10.0.0.0/8,192.168.0.0/16}'::inet[]);
--> (count int8)
--> 1

-- The index answers overlap, whose function has two operators.
create table tiles as select box(point(g, 0), point(g + 1, 1)) as tile from generate_series(1, 2000) g;
--> 2000 rows
create index on tiles using gist (tile);
create function plan_of(query text) returns setof text language plpgsql as $$begin return query execute 'explain ' || query; end$$;
select bool_or(line like '%Index Cond%') from plan_of($$select * from tiles where tile && box '(3,0),(4,1)'$$) line;
--> (bool_or bool)
--> t
select count(*) filter (where tile && box '(3,0),(4,1)') from tiles where tile ?# box '(3,0),(4,1)';
--> (count int8)
--> 3
