-- Values have an order, in which the shorter one is less.
SELECT q FROM unnest('{"a & b","b","aa","a | b","a <-> b","!a","a","b <2> c"}'::tsquery[]) q ORDER BY q;
--> (q tsquery)
--> 'a'
--> 'b'
--> 'aa'
--> !'a'
--> 'b' <2> 'c'
--> 'a' <-> 'b'
--> 'a' ¦ 'b'
--> 'a' & 'b'
SELECT v FROM unnest('{"a b","b","aa","a:1","a:2","a:1A","a",""}'::tsvector[]) v ORDER BY v;
--> (v tsvector)
--> «»
--> 'a'
--> 'b'
--> 'aa'
--> 'a':2
--> 'a':1A
--> 'a':1
--> 'a' 'b'
SELECT 'a:A'::tsquery = 'a', tsquery_cmp('a', 'b & c'), 'a:1'::tsvector > 'b';
--> (?column? bool, tsquery_cmp int4, ?column? bool)
--> t | -1 | t
-- At the last position, the first document's weight stays.
SELECT 'a:16383C b:1'::tsvector || 'a:1A,2B c:5'::tsvector AS joined;
--> (joined tsvector)
--> 'a':16383C 'b':1 'c':16383

-- Many documents are sorted by keys, in the order of the operators.
CREATE TABLE sorted_documents AS SELECT concat_ws(' ', a || p, b || q)::tsvector AS v
  FROM unnest('{a,ab,é}'::text[]) AS a, unnest('{b,bc}'::text[]) AS b,
    unnest('{"",:1,:2A,:2B,":1,3",:16383C}'::text[]) AS p, unnest('{"",:1,:1A,:300,":1,2",":1,3"}'::text[]) AS q;
--> 216 rows
SELECT md5(string_agg(v::text, ';')) FROM (SELECT v FROM sorted_documents ORDER BY v) AS s;
--> (md5 text)
--> 4aa3b2412004f3c8392d68b024883244
SELECT v FROM sorted_documents ORDER BY v DESC LIMIT 2;
--> (v tsvector)
--> 'bc':1,2 'é':1,3
--> 'bc':1,3 'é':1,3
