-- The parser's kinds of tokens.
SELECT alias, token FROM ts_debug('english', 'See https://example.com:80/a/b?c=1, ann.lee@mail.example.org or /usr/local/x.txt');
--> (alias text, token text)
--> asciiword | See
--> blank | « »
--> protocol | https://
--> url | example.com:80/a/b?c=1,
--> host | example.com:80
--> url_path | /a/b?c=1,
--> blank | « »
--> email | ann.lee@mail.example.org
--> blank | « »
--> asciiword | or
--> blank | « »
--> file | /usr/local/x.txt
SELECT alias, token FROM ts_debug('simple', 'v1.2.3 -1.5e3 +7 8.25 foo-bar2-5 naïve-été <a href="x>y">&amp;</a> ../up ~me');
--> (alias text, token text)
--> file | v1.2.3
--> blank | « »
--> sfloat | -1.5e3
--> blank | « »
--> int | +7
--> blank | « »
--> float | 8.25
--> blank | « »
--> numhword | foo-bar2
--> hword_asciipart | foo
--> blank | -
--> hword_numpart | bar2
--> blank | -
--> uint | 5
--> blank | « »
--> hword | naïve-été
--> hword_part | naïve
--> blank | -
--> hword_part | été
--> blank | « »
--> tag | <a href="x>y">
--> entity | &amp;
--> tag | </a>
--> blank | « ..»
--> file | /up
--> blank | « ~»
--> asciiword | me
SELECT to_tsvector('simple', 'a<script>hidden text</script>b <!-- note --> c');
--> (to_tsvector tsvector)
--> 'a':1 'b':2 'c':3
SELECT length(to_tsvector('simple', repeat('x', 2047) || ' y'));
--> NOTICE | 54000 | word is too long to be indexed | Words longer than 2047 characters are ignored.
--> (length int4)
--> 1
SELECT count(*) FROM ts_token_type(3722);
--> (count int8)
--> 23

-- Stop words leave their positions free in phrases.
SELECT to_tsquery('english', '(the <-> cat) <-> (a <2> (of | dog))'), phraseto_tsquery('english', 'cats in the hats');
--> (to_tsquery tsquery, phraseto_tsquery tsquery)
--> 'cat' <3> 'dog' | 'cat' <3> 'hat'
SELECT to_tsquery('english', 'the & !a');
--> NOTICE | 00000 | text-search query contains only stop words or doesn't contain lexemes, ignored
--> (to_tsquery tsquery)
--> «»
SELECT plainto_tsquery('english', '');
--> NOTICE | 00000 | text-search query doesn't contain lexemes: ""
--> (plainto_tsquery tsquery)
--> «»
SELECT 'a <->'::tsquery;
--> ERROR | 42601 | syntax error in tsquery: "a <->"
--> position: 8
SELECT ':a'::tsquery;
--> ERROR | 42601 | syntax error in tsquery: ":a"
--> position: 8

-- Search boxes.
SELECT websearch_to_tsquery('simple', q)
FROM unnest(ARRAY['price:low', 'tea or (milk', 'a or', 'or b', '--a -"b c" or-d', '"open end', 'a & !b']) q;
--> (websearch_to_tsquery tsquery)
--> 'price' & 'low'
--> 'tea' ¦ 'milk'
--> 'a' & 'or'
--> 'or' & 'b'
--> !!'a' & !( 'b' <-> 'c' ) & 'or-d' <-> 'or' <-> 'd'
--> 'open' <-> 'end'
--> 'a' & 'b'

-- Weights, and documents without positions.
SELECT v, v @@ 'sql:A', v @@ '!sql:A', v @@ '!sql <-> bird', v @@ '!(sql <-> bird)', v @@ '(sql | fish) <-> bird'
FROM unnest('{"sql:1A tree:2","sql:4 bird:5","sql bird","fish:1 bird:2"}'::tsvector[]) v;
--> (v tsvector, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 'sql':1A 'tree':2 | t | f | f | t | f
--> 'bird':5 'sql':4 | f | t | f | f | t
--> 'bird' 'sql' | t | f | f | t | f
--> 'bird':2 'fish':1 | f | t | t | t | t

-- Ranks with each normalization.
SELECT n, ts_rank(v, q, n), ts_rank_cd(v, q, n)
FROM unnest('{0,1,2,4,8,16,32,63}'::int[]) n, CAST('a:1A,7 b:3,9B c:4 d:5' AS tsvector) v, CAST('a & b:BD' AS tsquery) q;
--> (n int4, ts_rank float4, ts_rank_cd float4)
--> 0 | 0.70371616 | 0.1959091
--> 1 | 0.25066876 | 0.100677356
--> 2 | 0.11728603 | 0.032651514
--> 4 | 0.70371616 | 0.043535355
--> 8 | 0.17592904 | 0.048977274
--> 16 | 0.30307406 | 0.08437345
--> 32 | 0.41304776 | 0.16381603
--> 63 | 0.0044780714 | 0.0004013146

-- Headlines.
SELECT ts_headline('english', 'The big-cat sat in the garden, and 12 dogs ran past the window of the old house with another cat.',
  to_tsquery('english', 'cat & dog | house'), o)
FROM unnest(ARRAY['', 'MaxWords=5, MinWords=2', 'MaxFragments=2 MaxWords=4 MinWords=1 FragmentDelimiter=" | "',
  'StartSel = ''<'''''', StopSel=>']) o;
--> (ts_headline text)
--> <b>cat</b> sat in the garden, and 12 <b>dogs</b> ran past the window of the old <b>house</b>
--> <b>house</b> with
--> <b>cat</b> ¦ <b>dogs</b> ran past
--> <'cat> sat in the garden, and 12 <'dogs> ran past the window of the old <'house>
SELECT ts_headline('a b', 'a', 'MaxWords');
--> ERROR | 42725 | function ts_headline(unknown, unknown, unknown) is not unique
--> position: 8
--> hint: Could not choose a best candidate function. You might need to add explicit type casts.
SELECT ts_headline('english', '{"z": "a cat", "a": [1, "cats"]}'::json, 'cat'), ts_headline('english', '{"z": "a cat", "a": [1]}'::jsonb, 'cat');
--> (ts_headline json, ts_headline jsonb)
--> {"z":"a <b>cat</b>","a":[1,"<b>cats</b>"]} | {"a": [1], "z": "a <b>cat</b>"}
SELECT json_to_tsvector('english', '{"z": "cat", "a": [1.50, true, null], "z": "dog"}', '"all"');
--> (json_to_tsvector tsvector)
--> '1.50':6 'cat':3 'dog':12 'true':8 'z':1,10

-- Rewriting.
SELECT ts_rewrite('a & b & c & !d'::tsquery, 'c & a', 'x | y'), ts_rewrite('a <-> b | c'::tsquery, 'b', 'z');
--> (ts_rewrite tsquery, ts_rewrite tsquery)
--> 'b' & !'d' & ( 'y' ¦ 'x' ) | 'c' ¦ 'a' <-> 'z'
CREATE TABLE aliases (target tsquery, substitute tsquery);
INSERT INTO aliases VALUES ('supernovae', 'supernovae | sn'), ('crab', 'crab & nebula'), (NULL, 'x');
--> 3 rows
SELECT ts_rewrite('supernovae & crab', 'SELECT * FROM aliases');
--> (ts_rewrite tsquery)
--> 'crab' & 'nebula' & ( 'supernovae' ¦ 'sn' )
SELECT ts_rewrite('a', 'SELECT target FROM aliases');
--> ERROR | 22023 | ts_rewrite query must return two tsquery columns

-- Statistics.
CREATE TABLE documents (words tsvector);
INSERT INTO documents VALUES ('a:1A,2 b:3'), ('a c:1B'), (NULL);
--> 3 rows
SELECT * FROM ts_stat('SELECT words FROM documents');
--> (word text, ndoc int4, nentry int4)
--> c | 1 | 1
--> b | 1 | 1
--> a | 2 | 3
SELECT * FROM ts_stat('SELECT words FROM documents', 'ab') ORDER BY word;
--> (word text, ndoc int4, nentry int4)
--> a | 1 | 1
--> c | 1 | 1
SELECT * FROM ts_stat('SELECT 1');
--> ERROR | 22023 | ts_stat query must return one tsvector column

-- Arrays of lexemes.
SELECT ts_delete('a b'::tsvector, ARRAY['a', NULL]), setweight('a:1 b:2'::tsvector, 'A', ARRAY['b', NULL]);
--> (ts_delete tsvector, setweight tsvector)
--> 'b' | 'a':1 'b':2A
SELECT array_to_tsvector(ARRAY['a', '']);
--> ERROR | 2200F | lexeme array may not contain empty strings
SELECT ts_filter('a:1A'::tsvector, '{x}');
--> ERROR | 22023 | unrecognized weight: "x"

-- A query that a function is given as text may only read.
CREATE TABLE only_read AS SELECT 'a'::tsvector AS v;
--> 1 row
SELECT count(*) FROM ts_stat('WITH gone AS (DELETE FROM only_read RETURNING v) SELECT v FROM gone');
--> ERROR | 0A000 | SELECT is not allowed in a non-volatile function
--> context: SQL statement "WITH gone AS (DELETE FROM only_read RETURNING v) SELECT v FROM gone"
SELECT count(*) FROM ts_stat('SELECT v FROM only_read FOR UPDATE');
--> ERROR | 0A000 | SELECT FOR UPDATE is not allowed in a non-volatile function
--> context: SQL statement "SELECT v FROM only_read FOR UPDATE"
DO $$ BEGIN PERFORM query_to_xml('SELECT v FROM only_read FOR SHARE', true, true, ''); EXCEPTION WHEN feature_not_supported THEN RAISE NOTICE '%', SQLERRM; END $$;
--> NOTICE | 00000 | SELECT FOR SHARE is not allowed in a non-volatile function
SELECT count(*) FROM only_read;
--> (count int8)
--> 1
-- A long chain is no deep nesting.
SELECT 'w7'::tsvector @@ string_agg('w' || i, ' | ')::tsquery, numnode(plainto_tsquery('simple', string_agg('w' || i, ' '))) FROM generate_series(1, 1500) i;
--> (?column? bool, numnode int4)
--> t | 2999
