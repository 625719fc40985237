-- The extensions ltree, intarray and moddatetime.

select array[1] + 1;
--> ERROR | 42883 | operator does not exist: integer[] + integer
--> position: 17
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
create extension ltree;
create extension intarray;
create schema x;
create extension moddatetime schema x;

create table t(id int primary key, p ltree unique, l ltree[]);
create index on t using gist(p);
create index on t using gist(l gist__ltree_ops(siglen=100));
insert into t values
  (1,'Top','{a.b,c}'),(2,'Top.Science','{}'),(3,'Top.Science.Astronomy',null),(4,'Top.Science.Astro_physics.Deep','{Top}'),(5,'Top_1.x','{x.y}'),(6,'','{""}'),(7,'Top.Hobbies.Amateurs_Astronomy','{é.ü}');
--> 7 rows
insert into t values (8,'Top');
--> ERROR | 23505 | duplicate key value violates unique constraint "t_p_key"
--> detail: Key (p)=(Top) already exists.
--> schema: ltree_and_intarray
--> table: t
--> constraint: t_p_key

select p, nlevel(p), p <@ 'Top.Science', p @> 'Top.Science', p || 'z', 'z'::text || p, p || p from t order by p;
--> (p ltree, nlevel int4, ?column? bool, ?column? bool, ?column? ltree, ?column? ltree, ?column? ltree)
--> «» | 0 | f | t | z | z | «»
--> Top | 1 | f | t | Top.z | z.Top | Top.Top
--> Top.Hobbies.Amateurs_Astronomy | 3 | f | f | Top.Hobbies.Amateurs_Astronomy.z | z.Top.Hobbies.Amateurs_Astronomy | Top.Hobbies.Amateurs_Astronomy.Top.Hobbies.Amateurs_Astronomy
--> Top.Science | 2 | t | t | Top.Science.z | z.Top.Science | Top.Science.Top.Science
--> Top.Science.Astro_physics.Deep | 4 | t | f | Top.Science.Astro_physics.Deep.z | z.Top.Science.Astro_physics.Deep | Top.Science.Astro_physics.Deep.Top.Science.Astro_physics.Deep
--> Top.Science.Astronomy | 3 | t | f | Top.Science.Astronomy.z | z.Top.Science.Astronomy | Top.Science.Astronomy.Top.Science.Astronomy
--> Top_1.x | 2 | f | f | Top_1.x.z | z.Top_1.x | Top_1.x.Top_1.x
select q, array(select id from t where p ~ q order by id) from
  unnest('{*,*.Science.*,Top.*{2},"*{1,2}","*{,1}","Top.*{2,}",!Top.*,*.astro*@.*,*.Astronomy%,*.astro*%@,Top.!Science|Hobbies.*,"Top{,}.!x{1,3}","*.Science|Hobbies{1}.*{0,}"}'::text[])
  s, cast(s as lquery) q;
--> ERROR | 22P02 | malformed array literal: "{*,*.Science.*,Top.*{2},"*{1,2}","*{,1}","Top.*{2,}",!Top.*,*.astro*@.*,*.Astronomy%,*.astro*%@,Top.!Science|Hobbies.*,"Top{,}.!x{1,3}","*.Science|Hobbies{1}.*{0,}"}"
--> position: 73
--> detail: Unexpected "{" character.

select q, array(select id from t where p @ q order by id) from
  unnest(array['Top & !Science','Astro*% | x & Top_1','!(Top|x)','(x|Deep|Hobbies) & top@','!!Top']::ltxtquery[]) q;
--> (q ltxtquery, array _int4)
--> Top & !Science | {1,7}
--> Astro%* ¦ x & Top_1 | {3,4,5,7}
--> !( Top ¦ x ) | {6}
--> ( ( x ¦ Deep ) ¦ Hobbies ) & top@ | {4,7}
--> !( !Top ) | {1,2,3,4,7}

select id, l @> 'a.b.c'::ltree, l <@ 'a'::ltree, l ~ '*.y'::lquery, l ? array['c','Top']::lquery[], l @
  'b'::ltxtquery, l ?@> 'c.d', l ?<@ 'x', l ?~ '*{2}', l ?@ 'c', 'Top.x'::ltree <@ l, p ? '{Top,*.x}' from t order
  by id;
--> (id int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? ltree, ?column? ltree, ?column? ltree, ?column? ltree, ?column? bool, ?column? bool)
--> 1 | t | t | f | t | t | c | NULL | a.b | c | f | t
--> 2 | f | f | f | f | f | NULL | NULL | NULL | NULL | f | f
--> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | f
--> 4 | f | f | f | t | f | NULL | NULL | NULL | NULL | t | f
--> 5 | f | f | t | f | f | NULL | x.y | x.y | NULL | f | t
--> 6 | t | f | f | f | f | «» | NULL | NULL | NULL | t | f
--> 7 | f | f | f | f | f | NULL | NULL | é.ü | NULL | f | f

select subltree('a.b.c.d',1,3), subpath('a.b.c.d',1), subpath('a.b.c.d',-2,1), subpath('a.b.c.d',0,-1),
  subpath('a.b.c.d',1,0), index('a.b.c.b.c','b.c'), index('a.b.c.b.c','b.c',-2), index('a','b',5),
  lca('a.b.c','a.b.d.e'), lca('a.b','a.b'), lca('a','b'), lca('{}'), lca('a.b',''), ltree2text('a.b'),
  text2ltree('a.b');
--> (subltree ltree, subpath ltree, subpath ltree, subpath ltree, subpath ltree, index int4, index int4, index int4, lca ltree, lca ltree, lca ltree, lca ltree, lca ltree, ltree2text text, text2ltree ltree)
--> b.c | b.c.d | c | a.b.c | «» | 1 | 3 | -1 | a.b | a | «» | NULL | NULL | a.b | a.b

select subpath('a.b',2);
--> ERROR | 22023 | invalid positions
select subltree('a.b',1,0);
--> ERROR | 22023 | invalid positions
select 'a..b'::ltree;
--> ERROR | 42601 | ltree syntax error at character 3
--> position: 8
select 'a.'::ltree;
--> ERROR | 42601 | ltree syntax error
--> position: 8
--> detail: Unexpected end of input.
select 'a-b'::ltree;
--> ERROR | 42601 | ltree syntax error at character 2
--> position: 8
select repeat('a',256)::ltree;
--> ERROR | 42622 | label string is too long
--> detail: Label length is 256, must be at most 255, at character 257.
select ''::lquery;
--> ERROR | 42601 | lquery syntax error
--> position: 8
--> detail: Unexpected end of input.
select array['a',null]::ltree[] @> 'a'::ltree;
--> ERROR | 22004 | array must not contain nulls
select 'a'::ltree || 'b c'::text;
--> ERROR | 42601 | ltree syntax error at character 2

select a.id, b.id from t a join t b on a.p = subpath(b.p,0,1) where b.p <> '' order by 1,2;
--> (id int4, id int4)
--> 1 | 1
--> 1 | 2
--> 1 | 3
--> 1 | 4
--> 1 | 7
select nlevel(p), count(distinct p) from t group by 1 order by 1;
--> (nlevel int4, count int8)
--> 0 | 1
--> 1 | 1
--> 2 | 2
--> 3 | 2
--> 4 | 1
select id from t where p between 'Top.A' and 'Top.Z' order by p desc;
--> (id int4)
--> 3
--> 4
--> 2
--> 7
select id from t where p in ('Top','Top_1.x') order by 1;
--> (id int4)
--> 1
--> 5
select to_json(p), p::text like 'T%' from t where id=2;
--> (to_json json, ?column? bool)
--> "Top.Science" | t
create table c(p ltree references t(p) on update cascade);
insert into c values ('Top');
--> 1 row
update t set p='Root' where id=1;
--> 1 row
table c;
--> (p ltree)
--> Root
create view v as select id from t where p <@ 'Top' and p ~ '*.Science';
table v;
--> (id int4)
--> 2
select pg_get_viewdef('v');
--> (pg_get_viewdef text)
--> « SELECT t.id¶   FROM t¶  WHERE ((t.p <@ 'Top'::ltree) AND (t.p ~ '*.Science'::lquery));»

create table n(a int[]);
create index on n using gin(a gin__int_ops);
create index on n using gist(a gist__intbig_ops(siglen=32));
insert into n values ('{3,1,1,2}'),('{}'),('{5}');
--> 3 rows

select #a, a # 1, a + 7, a + a, a - 1, a - '{1,9}'::int[], a | 0, a | '{9,1}'::int[], a & '{2,1,5}', a && '{1}', a
  @> '{1,2}', a @@ '1&(2|5)', '!1'::query_int ~~ a, sort(a), sort(a,'DESC'), sort_desc(a), uniq(a), subarray(a,2),
  subarray(a,-3,2), subarray(a,0,-1), intset(4) from n order by a;
--> (?column? int4, ?column? int4, ?column? _int4, ?column? _int4, ?column? _int4, ?column? _int4, ?column? _int4, ?column? _int4, ?column? _int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, sort _int4, sort _int4, sort_desc _int4, uniq _int4, subarray _int4, subarray _int4, subarray _int4, intset _int4)
--> 0 | 0 | {7} | {} | {} | {} | {0} | {1,9} | {} | f | f | f | t | {} | {} | {} | {} | {} | {} | {} | {4}
--> 4 | 2 | {3,1,1,2,7} | {3,1,1,2,3,1,1,2} | {3,2} | {2,3} | {0,1,2,3} | {1,2,3,9} | {1,2} | t | t | t | f | {1,1,2,3} | {3,2,1,1} | {3,2,1,1} | {3,1,2} | {1,1,2} | {1,1} | {3,1,1} | {4}
--> 1 | 0 | {5,7} | {5,5} | {5} | {5} | {0,5} | {1,5,9} | {5} | f | f | f | t | {5} | {5} | {5} | {5} | {} | {} | {} | {4}

select '1|2|3&!(4|-5)'::query_int;
--> (query_int query_int)
--> ( 1 ¦ 2 ) ¦ 3 & !( 4 ¦ -5 )
select sort('{1,null}');
--> ERROR | 22004 | array must not contain nulls
select sort('{2,1}','x');
--> ERROR | 22023 | second parameter must be "ASC" or "DESC"

create table m(a int, at timestamptz, local timestamp, j jsonb);
insert into m values (1,null,null,'null');
--> 1 row
create trigger a before update on m for each row execute procedure x.moddatetime(at);
create trigger b before update on m for each row execute procedure x.moddatetime(local);
update m set a=2 returning a, at=now(), local=localtimestamp, j;
--> (a int4, ?column? bool, ?column? bool, j jsonb)
--> 2 | t | t | null
drop function x.moddatetime();
--> ERROR | 2BP01 | cannot drop function x.moddatetime() because extension moddatetime requires it
--> hint: You can drop extension moddatetime instead.
alter extension moddatetime set schema ltree_and_intarray;
select pg_get_triggerdef(oid) from pg_trigger where tgname='a';
--> (pg_get_triggerdef text)
--> CREATE TRIGGER a BEFORE UPDATE ON ltree_and_intarray.m FOR EACH ROW EXECUTE FUNCTION moddatetime('at')
drop extension moddatetime;
--> ERROR | 2BP01 | cannot drop extension moddatetime because other objects depend on it
--> detail: trigger a on table m depends on function moddatetime()¶trigger b on table m depends on function moddatetime()
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
drop extension moddatetime cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to trigger a on table m¶drop cascades to trigger b on table m
select count(*) from pg_proc where proname='moddatetime';
--> (count int8)
--> 0
drop extension intarray cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to index n_a_idx1¶drop cascades to index n_a_idx
select array[1] + 1;
--> ERROR | 42883 | operator does not exist: integer[] + integer
--> position: 17
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.

-- An index finds a path with its descendants, and not the paths that only begin alike.
create table wide(p ltree primary key);
insert into wide select ('a' || i % 100 || repeat('.b' || i, least(i / 100, 1)))::ltree from generate_series(0, 2999) i;
--> 3000 rows
select count(*), min(p::text) from wide where p <@ 'a7';
--> (count int8, min text)
--> 30 | a7
select count(*) from wide where p <@ '';
--> (count int8)
--> 3000
