-- Arrays that are NULL, or whose bounds are unusual.
select array[null::int[]], array[null::int[], '{}'];
--> (array _int4, array _int4)
--> {} | {}
select array[null::int[], '{1}'];
--> ERROR | 2202E | multidimensional arrays must have array expressions with matching dimensions
select '[0:1][2:3]={{1,2},{3,4}}'::int[] || '{8,9}'::int[];
--> ERROR | 2202E | cannot concatenate incompatible arrays
--> detail: Arrays with differing dimensions are not compatible for concatenation.
select ('1 2'::oidvector)[0:0], pg_typeof(('1 2'::int2vector)[0:1]);
--> (oidvector _oid, pg_typeof regtype)
--> {1} | smallint[]
create table held (v int[]);
insert into held values (null);
--> 1 row
update held set v[1:2] = null returning v;
--> (v _int4)
--> {}
update held set v[2147483647] = 1;
--> ERROR | 54000 | array lower bound is too large: 2147483647
SELECT '[2147483646:2147483646]={1}'::int[] || 2;
--> ERROR | 54000 | array lower bound is too large: 2147483646
SELECT a.typname, a.typdelim FROM pg_type t JOIN pg_type a ON a.oid = t.typarray WHERE t.typname = 'box';
--> (typname name, typdelim char)
--> _box | ;
-- Answers are the same before and after an array has been searched often enough to be sorted.
SELECT array_agg(array_position('[0:4]={3,NULL,1,3,2}'::int[], g % 5)), array_agg(ARRAY[g % 5] && '{3,NULL,1}') FROM generate_series(1, 25) g;
--> (array_agg _int4, array_agg _bool)
--> {2,4,0,NULL,NULL,2,4,0,NULL,NULL,2,4,0,NULL,NULL,2,4,0,NULL,NULL,2,4,0,NULL,NULL} | {t,f,t,f,f,t,f,t,f,f,t,f,t,f,f,t,f,t,f,f,t,f,t,f,f}
SELECT l @> l, l @> (l || 0), l @> (l || NULL::int), l <@ (NULL::int || l) FROM (SELECT ARRAY(SELECT generate_series(40, 1, -1)) l) s;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | f | f | t
SELECT array_agg(split_part('aaaxaa', 'aa', n) ORDER BY n) FROM unnest(ARRAY[-2147483647, -4, -3, -2, -1, 1, 2, 3, 4, 2147483647]) n;
--> (array_agg _text)
--> {"","","",ax,"","",ax,"","",""}
-- A start far from the lower bound.
SELECT array_position('{1,3}'::int[], 3, -2147483648), array_position('[-2:-1]={1,3}'::int[], 3, 2147483647);
--> (array_position int4, array_position int4)
--> 2 | NULL
-- No array is made that could not be read.
SELECT array_agg(x) IS NULL FROM (VALUES ('{{{{{{1}}}}}}'::int[])) v(x);
--> ERROR | 54000 | number of array dimensions (7) exceeds the maximum allowed (6)
SELECT ARRAY[x] IS NULL FROM (VALUES ('{{{{{{1}}}}}}'::int[])) v(x);
--> ERROR | 54000 | number of array dimensions (7) exceeds the maximum allowed (6)
SELECT ARRAY(SELECT '{{{{{{1}}}}}}'::int[]) IS NULL;
--> ERROR | 54000 | number of array dimensions (7) exceeds the maximum allowed (6)
SELECT array_agg(x) FROM (VALUES ('[0:1]={1,2}'::int[]), ('{1,2}')) v(x);
--> ERROR | 2202E | cannot accumulate arrays of different dimensionality
