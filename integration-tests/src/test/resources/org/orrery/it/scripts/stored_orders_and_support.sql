-- Users' operators after USING in stored queries.
CREATE FUNCTION by_size(int, int) RETURNS int IMMUTABLE RETURN btint4cmp(abs($1), abs($2));
CREATE FUNCTION smaller(int, int) RETURNS bool IMMUTABLE RETURN abs($1) < abs($2);
CREATE FUNCTION same_size(int, int) RETURNS bool IMMUTABLE RETURN abs($1) = abs($2);
CREATE FUNCTION larger(int, int) RETURNS bool IMMUTABLE RETURN abs($1) > abs($2);
CREATE OPERATOR <<< (LEFTARG = int, RIGHTARG = int, FUNCTION = smaller);
CREATE OPERATOR === (LEFTARG = int, RIGHTARG = int, FUNCTION = same_size);
CREATE OPERATOR >>> (LEFTARG = int, RIGHTARG = int, FUNCTION = larger);
CREATE OPERATOR CLASS sizes FOR TYPE int USING btree AS OPERATOR 1 <<<, OPERATOR 3 ===, OPERATOR 5 >>>, FUNCTION 1 by_size(int, int);
CREATE TABLE t (n int, word text);
INSERT INTO t VALUES (-3, 'a'), (1, 'B'), (NULL, NULL), (2, 'c');
--> 4 rows
CREATE VIEW sorted AS SELECT n FROM t ORDER BY n USING <<< NULLS FIRST;
CREATE VIEW gathered AS SELECT array_agg(n ORDER BY n USING >>> NULLS LAST) FROM t;
CREATE VIEW ranked AS SELECT n, rank() OVER (ORDER BY n USING >>> NULLS LAST) FROM t;
CREATE VIEW windowed AS SELECT n, rank() OVER w FROM t WINDOW w AS (ORDER BY n USING >>> NULLS LAST);
CREATE FUNCTION largest() RETURNS int BEGIN ATOMIC SELECT n FROM t WHERE n <> 0 UNION SELECT 0 ORDER BY 1 USING >>> LIMIT 1; END;
CREATE VIEW words AS SELECT word FROM t ORDER BY word USING ~>~, n USING >;
SELECT relname, pg_get_viewdef(oid) FROM pg_class WHERE relname IN ('sorted', 'gathered', 'windowed', 'words') ORDER BY 1;
--> (relname name, pg_get_viewdef text)
--> gathered | « SELECT array_agg(t.n ORDER BY t.n USING >>> NULLS LAST) AS array_agg¶   FROM t;»
--> sorted | « SELECT t.n¶   FROM t¶  ORDER BY t.n USING <<< NULLS FIRST;»
--> windowed | « SELECT t.n,¶    rank() OVER w AS rank¶   FROM t¶  WINDOW w AS (ORDER BY t.n USING >>> NULLS LAST);»
--> words | « SELECT t.word¶   FROM t¶  ORDER BY t.word USING ~>~ NULLS FIRST, t.n DESC;»
SELECT pg_describe_object(classid, objid, 0) FROM pg_depend
WHERE refobjid = '>>>(int, int)'::regoperator AND classid <> 'pg_amop'::regclass ORDER BY 1;
--> (pg_describe_object text)
--> function largest()
--> rule _RETURN on view gathered
--> rule _RETURN on view ranked
--> rule _RETURN on view windowed
CREATE SCHEMA aside;
ALTER OPERATOR <<< (int, int) SET SCHEMA aside;
SELECT pg_get_viewdef('sorted');
--> (pg_get_viewdef text)
--> « SELECT t.n¶   FROM t¶  ORDER BY t.n USING OPERATOR(aside.<<<) NULLS FIRST;»
SELECT array_agg(n), largest(), (TABLE gathered) FROM sorted;
--> (array_agg _int4, largest int4, array_agg _int4)
--> {NULL,1,2,-3} | -3 | {-3,2,1,NULL}
SELECT * FROM ranked JOIN windowed USING (rank) ORDER BY 1;
--> (rank int8, n int4, n int4)
--> 1 | -3 | -3
--> 2 | 2 | 2
--> 3 | 1 | 1
--> 4 | NULL | NULL

-- Classes may name the functions that only PostgreSQL's server calls.
CREATE OPERATOR CLASS again FOR TYPE int USING btree AS
  OPERATOR 1 <, FUNCTION 1 btint4cmp(int, int), FUNCTION 2 btint4sortsupport(internal), FUNCTION 4 btequalimage(oid);
CREATE OPERATOR CLASS boxes FOR TYPE box USING gist AS
  OPERATOR 3 &&,
  FUNCTION 1 gist_box_consistent(internal, box, smallint, oid, internal), FUNCTION 2 gist_box_union(internal, internal),
  FUNCTION 5 gist_box_penalty(internal, internal, internal), FUNCTION 6 gist_box_picksplit(internal, internal),
  FUNCTION 7 gist_box_same(box, box, internal);
SELECT amproc::regprocedure, pg_describe_object(p.tableoid, p.oid, 0) FROM pg_amproc p JOIN pg_opfamily f ON f.oid = amprocfamily
WHERE opfname IN ('again', 'boxes') ORDER BY opfname, amprocnum;
--> (amproc regprocedure, pg_describe_object text)
--> btint4cmp(integer,integer) | function 1 (integer, integer) of operator family again for access method btree: btint4cmp(integer,integer)
--> btint4sortsupport(internal) | function 2 (integer, integer) of operator family again for access method btree: btint4sortsupport(internal)
--> btequalimage(oid) | function 4 (integer, integer) of operator family again for access method btree: btequalimage(oid)
--> gist_box_consistent(internal,box,smallint,oid,internal) | function 1 (box, box) of operator family boxes for access method gist: gist_box_consistent(internal,box,smallint,oid,internal)
--> gist_box_union(internal,internal) | function 2 (box, box) of operator family boxes for access method gist: gist_box_union(internal,internal)
--> gist_box_penalty(internal,internal,internal) | function 5 (box, box) of operator family boxes for access method gist: gist_box_penalty(internal,internal,internal)
--> gist_box_picksplit(internal,internal) | function 6 (box, box) of operator family boxes for access method gist: gist_box_picksplit(internal,internal)
--> gist_box_same(box,box,internal) | function 7 (box, box) of operator family boxes for access method gist: gist_box_same(box,box,internal)
CREATE TABLE area (b box);
CREATE INDEX ON area USING gist (b boxes);
INSERT INTO area VALUES ('(0,0),(2,2)'), ('(5,5),(6,6)');
--> 2 rows
SELECT * FROM area WHERE b && '(1,1),(3,3)';
--> (b box)
--> (2,2),(0,0)
ALTER OPERATOR FAMILY again USING btree ADD FUNCTION 2 (int8) abs(int8);
--> ERROR | 42P17 | btree sort support functions must accept type "internal"
ALTER OPERATOR FAMILY again USING btree ADD FUNCTION 2 (int8) int4recv(internal);
--> ERROR | 42P17 | btree sort support functions must return void
DROP OPERATOR FAMILY again USING btree;

-- The common combinations of extended statistics.
CREATE TABLE pairs AS SELECT CASE WHEN i % 4 > 0 THEN 'a "b"' END AS a, (i % 4 > 0)::int AS b FROM generate_series(1, 100) i;
--> 100 rows
CREATE STATISTICS of_pairs (mcv) ON a, b FROM pairs;
ANALYZE pairs;
SELECT m.* FROM pg_statistic_ext JOIN pg_statistic_ext_data ON oid = stxoid, pg_mcv_list_items(stxdmcv) m WHERE stxname = 'of_pairs';
--> (index int4, values _text, nulls _bool, frequency float8, base_frequency float8)
--> 0 | {"a \"b\"",1} | {f,f} | 0.75 | 0.5625
--> 1 | {NULL,0} | {t,f} | 0.25 | 0.0625

-- Aggregates of the functions that built-in aggregates have for opaque states.
CREATE AGGREGATE total(numeric) (SFUNC = numeric_avg_accum, STYPE = internal, FINALFUNC = numeric_sum,
  MSFUNC = numeric_avg_accum, MINVFUNC = numeric_accum_inv, MSTYPE = internal, MFINALFUNC = numeric_sum);
CREATE AGGREGATE mean(numeric) (SFUNC = numeric_accum, STYPE = internal, FINALFUNC = numeric_avg);
CREATE AGGREGATE mean(int) (SFUNC = int4_accum, STYPE = internal, FINALFUNC = numeric_poly_avg);
CREATE AGGREGATE total(int8) (SFUNC = int8_accum, STYPE = internal, FINALFUNC = numeric_sum);
CREATE AGGREGATE always(bool) (SFUNC = bool_accum, STYPE = internal, FINALFUNC = bool_alltrue);
CREATE AGGREGATE cover(anyrange) (SFUNC = range_agg_transfn, STYPE = internal, FINALFUNC = range_agg_finalfn, FINALFUNC_EXTRA);
SELECT mean(n * 1.5), mean(n), total(n::int8), always(n > 0), cover(int4range(n, n + 1)) FILTER (WHERE n <> 0) FROM t;
--> (mean numeric, mean numeric, total numeric, always bool, cover int4multirange)
--> 0.00000000000000000000 | 0.00000000000000000000 | 0 | f | {[-3,-2),[1,3)}
SELECT total(n * 1.5) OVER (ORDER BY n ROWS 1 PRECEDING) FROM t;
--> (total numeric)
--> -4.5
--> -3.0
--> 4.5
--> 3.0
SELECT aggmtransfn, aggminvtransfn, aggmfinalfn FROM pg_aggregate WHERE aggfnoid = 'total(numeric)'::regprocedure;
--> (aggmtransfn regproc, aggminvtransfn regproc, aggmfinalfn regproc)
--> numeric_avg_accum | numeric_accum_inv | numeric_sum

-- Other names of polymorphic functions, for one type.
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE FUNCTION push(int[], int) RETURNS int[] LANGUAGE internal AS 'array_append';
CREATE FUNCTION start(int4range) RETURNS int LANGUAGE internal STRICT AS 'range_lower';
CREATE FUNCTION spread(text[]) RETURNS SETOF text LANGUAGE internal STRICT AS 'array_unnest';
CREATE FUNCTION better(mood, mood) RETURNS mood LANGUAGE internal STRICT AS 'enum_larger';
CREATE AGGREGATE gather(int) (SFUNC = push, STYPE = int[]);
SELECT push('{1}', 2), push(NULL, NULL), start('(1,5)'), better('glad', 'sad'), spread('{a,b}');
--> (push _int4, push _int4, start int4, better mood, spread text)
--> {1,2} | {NULL} | 2 | glad | a
--> {1,2} | {NULL} | 2 | glad | b
SELECT gather(n ORDER BY n) FROM t;
--> (gather _int4)
--> {-3,1,2,NULL}

-- The system's function for these lists does not hide a user's function of texts.
CREATE FUNCTION pg_mcv_list_items(text) RETURNS text RETURN 'own';
SELECT pg_mcv_list_items('a'), pg_mcv_list_items('a'::text);
--> (pg_mcv_list_items text, pg_mcv_list_items text)
--> own | own
