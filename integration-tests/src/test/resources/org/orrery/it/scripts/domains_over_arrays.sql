-- A domain over an array is an element like any other; arrays of domains keep their type.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN list AS int[];
CREATE DOMAIN positives AS positive[];
CREATE TABLE d (i positive, l list, ls list[], p positives);
INSERT INTO d VALUES (1, '{1,2}', '{"{1}","{2,3}"}', '{3}');
--> 1 row
SELECT l = ANY (ls), '{1}' = ANY (ls), ls || l, array_prepend(l, ls), array_position(ls, ls[2]),
  array_remove(ls, ls[1]), array_fill(l, '{2}') FROM d;
--> (?column? bool, ?column? bool, ?column? _list, array_prepend _list, array_position int4, array_remove _list, array_fill _list)
--> f | t | {"{1}","{2,3}","{1,2}"} | {"{1,2}","{1}","{2,3}"} | 2 | {"{2,3}"} | {"{1,2}","{1,2}"}
SELECT pg_typeof(greatest(i, i)), pg_typeof(p[1]), pg_typeof(p[1:1]), pg_typeof(p || p),
  pg_typeof(unnest(p)), pg_typeof(CASE WHEN i > 0 THEN ARRAY[i] END) FROM d;
--> (pg_typeof regtype, pg_typeof regtype, pg_typeof regtype, pg_typeof regtype, pg_typeof regtype, pg_typeof regtype)
--> positive | positive | positive[] | positive[] | positive | positive[]
CREATE VIEW v AS SELECT greatest(i, i) AS g, ARRAY[i] @> ARRAY[i] AS c,
  mode() WITHIN GROUP (ORDER BY i) IS NULL AS m FROM d GROUP BY i;
SELECT pg_get_viewdef('v');
--> (pg_get_viewdef text)
--> « SELECT GREATEST(d.i, d.i) AS g,¶    (ARRAY[d.i] @> ARRAY[d.i]) AS c,¶    (mode() WITHIN GROUP (ORDER BY d.i) IS NULL) AS m¶   FROM d¶  GROUP BY d.i;»
SELECT * FROM v;
--> (g int4, c bool, m bool)
--> 1 | t | f
