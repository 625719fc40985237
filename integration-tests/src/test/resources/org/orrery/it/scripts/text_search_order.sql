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
