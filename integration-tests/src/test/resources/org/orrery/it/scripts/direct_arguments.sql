-- The arguments before WITHIN GROUP read the group, not its rows.

CREATE TYPE mood AS ENUM ('sad', 'ok', 'glad');
CREATE TABLE t (a int, b int, m mood, c text COLLATE "en-x-icu");
INSERT INTO t VALUES (1, 10, 'ok', 'a'), (1, 20, 'sad', 'B'), (2, NULL, 'glad', 'b'), (NULL, 5, NULL, NULL), (1, 10, 'ok', 'a');
--> 5 rows

-- A key that a grouping set leaves out is NULL.
SELECT a, b, rank(b) WITHIN GROUP (ORDER BY b), dense_rank(a, b) WITHIN GROUP (ORDER BY a DESC, b), cume_dist(b + 1) WITHIN GROUP (ORDER BY b) FROM t GROUP BY ROLLUP (a, b) ORDER BY grouping(a, b), a, b;
--> (a int4, b int4, rank int8, dense_rank int8, cume_dist float8)
--> 1 | 10 | 1 | 1 | 1
--> 1 | 20 | 1 | 1 | 1
--> 2 | NULL | 1 | 1 | 1
--> NULL | 5 | 1 | 1 | 1
--> 1 | NULL | 4 | 3 | 1
--> 2 | NULL | 1 | 1 | 1
--> NULL | NULL | 2 | 2 | 1
--> NULL | NULL | 5 | 2 | 1
SELECT a + 1, percentile_disc((a + 1) / 4.0) WITHIN GROUP (ORDER BY b), count(*) FROM t GROUP BY GROUPING SETS (a + 1, (), ()) ORDER BY 3, 1;
--> (?column? int4, percentile_disc int4, count int8)
--> 3 | NULL | 1
--> NULL | NULL | 1
--> 2 | 10 | 3
--> NULL | NULL | 5
--> NULL | NULL | 5
SELECT a, (SELECT rank(t.a * 12) WITHIN GROUP (ORDER BY t.b)) FROM t GROUP BY ROLLUP (a) ORDER BY 1, 2;
--> (a int4, rank int8)
--> 1 | 3
--> 2 | 1
--> NULL | 2
--> NULL | 5

SELECT rank('b') WITHIN GROUP (ORDER BY c), rank('b') WITHIN GROUP (ORDER BY c USING ~<~), rank('ok') WITHIN GROUP (ORDER BY m DESC) FROM t;
--> (rank int8, rank int8, rank int8)
--> 3 | 4 | 3
SELECT (SELECT percent_rank(15) WITHIN GROUP (ORDER BY t.b)) FROM t;
--> (percent_rank float8)
--> 0.6
SELECT rank(1) WITHIN GROUP (ORDER BY a), percent_rank(1) WITHIN GROUP (ORDER BY a), cume_dist(1) WITHIN GROUP (ORDER BY a) FROM t WHERE false;
--> (rank int8, percent_rank float8, cume_dist float8)
--> 1 | 0 | 1
SELECT rank(sum(b)) WITHIN GROUP (ORDER BY b) FROM t;
--> ERROR | 42803 | aggregate function calls cannot be nested
--> position: 13
SELECT rank(1) WITHIN GROUP (ORDER BY point '1,1');
--> ERROR | 42804 | WITHIN GROUP types point and integer cannot be matched
--> position: 13
SELECT rank(1) WITHIN GROUP (ORDER BY 1 / (b - 5)) FILTER (WHERE a > 0) FROM t;
--> (rank int8)
--> 4

-- A user's ordered-set aggregate: the final function gets the direct arguments, also without rows.
CREATE FUNCTION nth_of(anyarray, int, anyelement) RETURNS anyelement LANGUAGE sql AS 'SELECT v FROM unnest($1) v ORDER BY v OFFSET $2 - 1 LIMIT 1';
CREATE FUNCTION appended(anyarray, anyelement) RETURNS anyarray LANGUAGE sql AS 'SELECT $1 || $2';
CREATE AGGREGATE nth (int ORDER BY anyelement) (STYPE = anyarray, SFUNC = appended, FINALFUNC = nth_of, FINALFUNC_EXTRA);
CREATE AGGREGATE sum_plus (int ORDER BY int) (STYPE = int, SFUNC = int4pl, FINALFUNC = int4pl, INITCOND = 0);
SELECT a, nth(1) WITHIN GROUP (ORDER BY m), sum_plus(a) WITHIN GROUP (ORDER BY b) FILTER (WHERE b < 20) FROM t GROUP BY ROLLUP (a) ORDER BY grouping(a), a;
--> (a int4, nth mood, sum_plus int4)
--> 1 | sad | 21
--> 2 | glad | 2
--> NULL | NULL | NULL
--> NULL | sad | NULL
SELECT sum_plus(7) WITHIN GROUP (ORDER BY b) FROM t WHERE false;
--> (sum_plus int4)
--> 7
SELECT (SELECT sum_plus(1) WITHIN GROUP (ORDER BY t.b)) FROM t;
--> (sum_plus int4)
--> 46
SELECT sum_plus(a) WITHIN GROUP (ORDER BY b) FROM t;
--> ERROR | 42803 | column "t.a" must appear in the GROUP BY clause or be used in an aggregate function
--> position: 17
--> detail: Direct arguments of an ordered-set aggregate must use only grouped columns.
SELECT sum_plus(1, b) FROM t;
--> ERROR | 42809 | WITHIN GROUP is required for ordered-set aggregate sum_plus
--> position: 8
