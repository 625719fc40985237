-- The operators of citext_pattern_ops compare the bytes of the lower case, whatever the collation.
CREATE EXTENSION citext;
CREATE TABLE c (n int, v citext);
INSERT INTO c VALUES (1, 'a'), (2, 'B'), (3, 'b'), (4, 'A'), (5, 'C'), (6, 'é'), (7, '_'), (8, ''), (9, NULL);
--> 9 rows
SELECT v, v ~<~ 'b' AS lt, v ~<=~ 'B' AS le, v ~>~ 'B' AS gt, v ~>=~ 'b' AS ge, v ~<~ 'b'::text AS as_text FROM c ORDER BY n;
--> (v citext, lt bool, le bool, gt bool, ge bool, as_text bool)
--> a | t | t | f | f | t
--> B | f | t | f | t | t
--> b | f | t | f | t | f
--> A | t | t | f | f | t
--> C | f | f | t | t | t
--> é | f | f | t | t | f
--> _ | t | t | f | f | t
--> «» | t | t | f | f | t
--> NULL | NULL | NULL | NULL | NULL | NULL
SELECT n FROM c WHERE v COLLATE "en-x-icu" ~>~ 'F' ORDER BY n;
--> (n int4)
--> 6
SELECT n FROM c ORDER BY v USING ~<~, n;
--> (n int4)
--> 8
--> 7
--> 1
--> 4
--> 2
--> 3
--> 5
--> 6
--> 9
SELECT n FROM c ORDER BY v USING ~>~, n;
--> (n int4)
--> 9
--> 6
--> 5
--> 2
--> 3
--> 1
--> 4
--> 7
--> 8
CREATE INDEX ON c (v citext_pattern_ops);
SELECT n FROM c WHERE v ~>=~ 'B' AND v ~<~ 'c' ORDER BY n;
--> (n int4)
--> 2
--> 3
SELECT n FROM c WHERE NOT 'B' ~<~ v ORDER BY n;
--> (n int4)
--> 1
--> 2
--> 3
--> 4
--> 7
--> 8
SELECT oprname, oprcode, oprcom::regoperator, oprnegate::regoperator FROM pg_operator
  WHERE oprleft = 'citext'::regtype AND oprname LIKE '~%~' AND length(oprname) > 2 ORDER BY oprname;
--> (oprname name, oprcode regproc, oprcom regoperator, oprnegate regoperator)
--> ~<=~ | citext_pattern_le | ~>=~(citext,citext) | ~>~(citext,citext)
--> ~<~ | citext_pattern_lt | ~>~(citext,citext) | ~>=~(citext,citext)
--> ~>=~ | citext_pattern_ge | ~<=~(citext,citext) | ~<~(citext,citext)
--> ~>~ | citext_pattern_gt | ~<~(citext,citext) | ~<=~(citext,citext)
