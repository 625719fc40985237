-- Documents and queries of text search, as they are read, shown and matched.

-- The text of an expression's value, or its error. The arguments are put in as by format().
create function outcome(expression text, variadic arguments text[]) returns text language plpgsql as $$
declare
  result text;
begin
  execute format('select (' || expression || ')::text', variadic arguments) into result;
  return result;
exception when others then
  return sqlstate || ' ' || sqlerrm;
end $$;

-- Documents.
select x,
  outcome('%L::tsvector', x) as document,
  outcome('strip(%L::tsvector)', x) as stripped,
  outcome('setweight(%L::tsvector, ''b'')', x) as weighed
from unnest(array[
  '', 'a', 'b a b', 'a:2,1,2', 'a:1A,1C b:3d', '''a b'':1', '''a''''b''', 'a\ b', 'a:0', 'a:99999', 'a:1X', 'a:',
  '''''', '''a', ':1', 'a:1 a:2B', 'A a']) x;
--> (x text, document text, stripped text, weighed text)
--> «» | «» | «» | «»
--> a | 'a' | 'a' | 'a'
--> b a b | 'a' 'b' | 'a' 'b' | 'a' 'b'
--> a:2,1,2 | 'a':1,2 | 'a' | 'a':1B,2B
--> a:1A,1C b:3d | 'a':1A 'b':3 | 'a' 'b' | 'a':1B 'b':3B
--> 'a b':1 | 'a b':1 | 'a b' | 'a b':1B
--> 'a''b' | 'a''b' | 'a''b' | 'a''b'
--> a\ b | 'a b' | 'a b' | 'a b'
--> a:0 | 42601 wrong position info in tsvector: "a:0" | 42601 wrong position info in tsvector: "a:0" | 42601 wrong position info in tsvector: "a:0"
--> a:99999 | 'a':16383 | 'a' | 'a':16383B
--> a:1X | 42601 syntax error in tsvector: "a:1X" | 42601 syntax error in tsvector: "a:1X" | 42601 syntax error in tsvector: "a:1X"
--> a: | 42601 syntax error in tsvector: "a:" | 42601 syntax error in tsvector: "a:" | 42601 syntax error in tsvector: "a:"
--> '' | 42601 syntax error in tsvector: "''" | 42601 syntax error in tsvector: "''" | 42601 syntax error in tsvector: "''"
--> 'a | 42601 syntax error in tsvector: "'a" | 42601 syntax error in tsvector: "'a" | 42601 syntax error in tsvector: "'a"
--> :1 | ':1' | ':1' | ':1'
--> a:1 a:2B | 'a':1,2B | 'a' | 'a':1B,2B
--> A a | 'A' 'a' | 'A' 'a' | 'A' 'a'

-- Queries.
select x,
  outcome('%L::tsquery', x) as query,
  outcome('numnode(%L::tsquery)', x) as nodes,
  outcome('querytree(%L::tsquery)', x) as tree
from unnest(array[
  'a', 'a & b | c', 'a | b & c', '(a | b) & c', '!a', '!!a', '!(a & b)', 'a <-> b <-> c', 'a <-> (b <-> c)', 'a <0> b',
  'a <2> b | c', '!a <-> b', 'a:*', 'a:ab*', 'a:x', '''a b'':c', 'a b', 'a &', '& a', '(a', 'a)', '()', 'a <-1> b',
  'a <16385> b', 'a < 2 > b']) x;
--> (x text, query text, nodes text, tree text)
--> a | 'a' | 1 | 'a'
--> a & b ¦ c | 'a' & 'b' ¦ 'c' | 5 | 'a' & 'b' ¦ 'c'
--> a ¦ b & c | 'a' ¦ 'b' & 'c' | 5 | 'a' ¦ 'b' & 'c'
--> (a ¦ b) & c | ( 'a' ¦ 'b' ) & 'c' | 5 | ( 'a' ¦ 'b' ) & 'c'
--> !a | !'a' | 2 | T
--> !!a | !!'a' | 3 | T
--> !(a & b) | !( 'a' & 'b' ) | 4 | T
--> a <-> b <-> c | 'a' <-> 'b' <-> 'c' | 5 | 'a' <-> 'b' <-> 'c'
--> a <-> (b <-> c) | 'a' <-> ( 'b' <-> 'c' ) | 5 | 'a' <-> ( 'b' <-> 'c' )
--> a <0> b | 'a' <0> 'b' | 3 | 'a' <0> 'b'
--> a <2> b ¦ c | 'a' <2> 'b' ¦ 'c' | 5 | 'a' <2> 'b' ¦ 'c'
--> !a <-> b | !'a' <-> 'b' | 4 | 'b'
--> a:* | 'a':* | 1 | 'a':*
--> a:ab* | 'a':*AB | 1 | 'a':*AB
--> a:x | 42601 syntax error in tsquery: "a:x" | 42601 syntax error in tsquery: "a:x" | 42601 syntax error in tsquery: "a:x"
--> 'a b':c | 'a b':C | 1 | 'a b':C
--> a b | 42601 syntax error in tsquery: "a b" | 42601 syntax error in tsquery: "a b" | 42601 syntax error in tsquery: "a b"
--> a & | 42601 no operand in tsquery: "a &" | 42601 no operand in tsquery: "a &" | 42601 no operand in tsquery: "a &"
--> & a | 42601 syntax error in tsquery: "& a" | 42601 syntax error in tsquery: "& a" | 42601 syntax error in tsquery: "& a"
--> (a | 42601 syntax error in tsquery: "(a" | 42601 syntax error in tsquery: "(a" | 42601 syntax error in tsquery: "(a"
--> a) | 42601 syntax error in tsquery: "a)" | 42601 syntax error in tsquery: "a)" | 42601 syntax error in tsquery: "a)"
--> () | 42601 syntax error in tsquery: "()" | 42601 syntax error in tsquery: "()" | 42601 syntax error in tsquery: "()"
--> a <-1> b | 42601 syntax error in tsquery: "a <-1> b" | 42601 syntax error in tsquery: "a <-1> b" | 42601 syntax error in tsquery: "a <-1> b"
--> a <16385> b | 22023 distance in phrase operator must be an integer value between zero and 16384 inclusive | 22023 distance in phrase operator must be an integer value between zero and 16384 inclusive | 22023 distance in phrase operator must be an integer value between zero and 16384 inclusive
--> a < 2 > b | 42601 syntax error in tsquery: "a < 2 > b" | 42601 syntax error in tsquery: "a < 2 > b" | 42601 syntax error in tsquery: "a < 2 > b"

-- Matches.
select x, y,
  outcome('%L::tsvector @@ %L::tsquery', x, y) as matches,
  outcome('round(ts_rank(%L::tsvector, %L::tsquery)::numeric, 4)', x, y) as rank,
  outcome('round(ts_rank_cd(%L::tsvector, %L::tsquery)::numeric, 4)', x, y) as density
from unnest(array['a:1 b:2 c:3', 'a:1A c:2 b:4', 'a b', 'ab:1 b:2']) with ordinality a (x, i),
  unnest(array[
  'a & !c', 'a <-> b', 'b <-> a', 'a <3> b', 'a <-> !b', '!a <-> b', '(a | c) <-> b', 'a <-> (b & c)', 'a <0> a',
  'a:*  <-> b', 'a:A', '!a:A', '!d']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, matches text, rank text, density text)
--> a:1 b:2 c:3 | a & !c | false | 0.0985 | 0.1000
--> a:1 b:2 c:3 | a <-> b | true | 0.0991 | 0.1000
--> a:1 b:2 c:3 | b <-> a | false | 0.0991 | 0.0000
--> a:1 b:2 c:3 | a <3> b | false | 0.0991 | 0.0000
--> a:1 b:2 c:3 | a <-> !b | false | 0.0991 | 0.1000
--> a:1 b:2 c:3 | !a <-> b | false | 0.0991 | 0.0000
--> a:1 b:2 c:3 | (a ¦ c) <-> b | true | 0.2683 | 0.1000
--> a:1 b:2 c:3 | a <-> (b & c) | false | 0.2683 | 0.0000
--> a:1 b:2 c:3 | a <0> a | true | 0.0608 | 0.1000
--> a:1 b:2 c:3 | a:*  <-> b | true | 0.0991 | 0.1000
--> a:1 b:2 c:3 | a:A | false | 0.0608 | 0.0000
--> a:1 b:2 c:3 | !a:A | true | 0.0608 | 0.0000
--> a:1 b:2 c:3 | !d | true | 0.0000 | 0.0000
--> a:1A c:2 b:4 | a & !c | false | 0.3134 | 1.0000
--> a:1A c:2 b:4 | a <-> b | false | 0.3079 | 0.0000
--> a:1A c:2 b:4 | b <-> a | false | 0.3079 | 0.0000
--> a:1A c:2 b:4 | a <3> b | true | 0.3079 | 0.0606
--> a:1A c:2 b:4 | a <-> !b | true | 0.3079 | 1.0000
--> a:1A c:2 b:4 | !a <-> b | true | 0.3079 | 0.1000
--> a:1A c:2 b:4 | (a ¦ c) <-> b | false | 0.5716 | 0.0000
--> a:1A c:2 b:4 | a <-> (b & c) | false | 0.5716 | 0.0000
--> a:1A c:2 b:4 | a <0> a | true | 0.6079 | 1.0000
--> a:1A c:2 b:4 | a:*  <-> b | false | 0.3079 | 0.0000
--> a:1A c:2 b:4 | a:A | true | 0.6079 | 1.0000
--> a:1A c:2 b:4 | !a:A | false | 0.6079 | 0.0000
--> a:1A c:2 b:4 | !d | true | 0.0000 | 0.0000
--> a b | a & !c | true | 0.0000 | 0.0000
--> a b | a <-> b | false | 0.0000 | 0.0000
--> a b | b <-> a | false | 0.0000 | 0.0000
--> a b | a <3> b | false | 0.0000 | 0.0000
--> a b | a <-> !b | false | 0.0000 | 0.0000
--> a b | !a <-> b | false | 0.0000 | 0.0000
--> a b | (a ¦ c) <-> b | false | 0.0000 | 0.0000
--> a b | a <-> (b & c) | false | 0.0000 | 0.0000
--> a b | a <0> a | false | 0.0608 | 0.0000
--> a b | a:*  <-> b | false | 0.0000 | 0.0000
--> a b | a:A | true | 0.0608 | 0.0000
--> a b | !a:A | false | 0.0608 | 0.0000
--> a b | !d | true | 0.0000 | 0.0000
--> ab:1 b:2 | a & !c | false | 0.0000 | 0.0000
--> ab:1 b:2 | a <-> b | false | 0.0000 | 0.0000
--> ab:1 b:2 | b <-> a | false | 0.0000 | 0.0000
--> ab:1 b:2 | a <3> b | false | 0.0000 | 0.0000
--> ab:1 b:2 | a <-> !b | false | 0.0000 | 0.0000
--> ab:1 b:2 | !a <-> b | true | 0.0000 | 0.1000
--> ab:1 b:2 | (a ¦ c) <-> b | false | 0.0000 | 0.0000
--> ab:1 b:2 | a <-> (b & c) | false | 0.0000 | 0.0000
--> ab:1 b:2 | a <0> a | false | 0.0000 | 0.0000
--> ab:1 b:2 | a:*  <-> b | true | 0.0991 | 0.1000
--> ab:1 b:2 | a:A | false | 0.0000 | 0.0000
--> ab:1 b:2 | !a:A | true | 0.0000 | 0.0000
--> ab:1 b:2 | !d | true | 0.0000 | 0.0000

-- What people type.
select x,
  outcome('to_tsvector(''english'', %L)', x) as document,
  outcome('plainto_tsquery(''english'', %L)', x) as plain,
  outcome('phraseto_tsquery(''english'', %L)', x) as phrase,
  outcome('websearch_to_tsquery(''english'', %L)', x) as web
from unnest(array[
  'fat rats', 'the fat of the rats', '"fat rats" or cats', 'fat -rats', '-"the fat rat"', 'or or cats', 'cats or',
  '"unclosed rats', 'rats & (cats)', 'well-known rats', 'a@b.org', 'http://a.org/x?y=1', 'v1.2.3 -1.5e3',
  '<b>bold</b> &amp; rats', '/usr/bin/rat', 'rat''s rats''']) x;
--> (x text, document text, plain text, phrase text, web text)
--> fat rats | 'fat':1 'rat':2 | 'fat' & 'rat' | 'fat' <-> 'rat' | 'fat' & 'rat'
--> the fat of the rats | 'fat':2 'rat':5 | 'fat' & 'rat' | 'fat' <3> 'rat' | 'fat' & 'rat'
--> "fat rats" or cats | 'cat':4 'fat':1 'rat':2 | 'fat' & 'rat' & 'cat' | 'fat' <-> 'rat' <2> 'cat' | 'fat' <-> 'rat' ¦ 'cat'
--> fat -rats | 'fat':1 'rat':2 | 'fat' & 'rat' | 'fat' <-> 'rat' | 'fat' & !'rat'
--> -"the fat rat" | 'fat':2 'rat':3 | 'fat' & 'rat' | 'fat' <-> 'rat' | !( 'fat' <-> 'rat' )
--> or or cats | 'cat':3 | 'cat' | 'cat' | 'cat'
--> cats or | 'cat':1 | 'cat' | 'cat' | 'cat'
--> "unclosed rats | 'rat':2 'unclos':1 | 'unclos' & 'rat' | 'unclos' <-> 'rat' | 'unclos' <-> 'rat'
--> rats & (cats) | 'cat':2 'rat':1 | 'rat' & 'cat' | 'rat' <-> 'cat' | 'rat' & 'cat'
--> well-known rats | 'known':3 'rat':4 'well':2 'well-known':1 | 'well-known' & 'well' & 'known' & 'rat' | 'well-known' <-> 'well' <-> 'known' <-> 'rat' | 'well-known' <-> 'well' <-> 'known' & 'rat'
--> a@b.org | 'a@b.org':1 | 'a@b.org' | 'a@b.org' | 'a@b.org'
--> http://a.org/x?y=1 | '/x?y=1':3 'a.org':2 'a.org/x?y=1':1 | 'a.org/x?y=1' & 'a.org' & '/x?y=1' | 'a.org/x?y=1' <-> 'a.org' <-> '/x?y=1' | 'http' & '/a.org/x' <-> 'y' <-> '1'
--> v1.2.3 -1.5e3 | '-1.5e3':2 'v1.2.3':1 | 'v1.2.3' & '-1.5e3' | 'v1.2.3' <-> '-1.5e3' | 'v1.2.3' & !'1.5e3'
--> <b>bold</b> &amp; rats | 'bold':1 'rat':2 | 'bold' & 'rat' | 'bold' <-> 'rat' | 'b' <-> 'bold' & '/b' & 'amp' & 'rat'
--> /usr/bin/rat | '/usr/bin/rat':1 | '/usr/bin/rat' | '/usr/bin/rat' | '/usr/bin/rat'
--> rat's rats' | 'rat':1,3 | 'rat' & 'rat' | 'rat' <2> 'rat' | 'rat' & 'rat'
