-- Partitions are found by a search among their bounds when a parameter says which rows are wanted.
CREATE TABLE t (k int, v text) PARTITION BY RANGE (k);
CREATE TABLE t_low PARTITION OF t FOR VALUES FROM (MINVALUE) TO (0);
DO $$ BEGIN FOR i IN REVERSE 11..0 LOOP IF i <> 5 THEN EXECUTE format('CREATE TABLE t%s PARTITION OF t FOR VALUES FROM (%s) TO (%s)', i, i * 10, i * 10 + 10); END IF; END LOOP; END $$;
CREATE TABLE t_rest PARTITION OF t DEFAULT;
INSERT INTO t SELECT g, 'v' || g FROM generate_series(-10, 140) g;
--> 151 rows
CREATE FUNCTION counts(x int) RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN concat_ws(' ', (SELECT count(*) FROM t WHERE k = x), (SELECT count(*) FROM t WHERE k < x), (SELECT count(*) FROM t WHERE k <= x), (SELECT count(*) FROM t WHERE k > x), (SELECT count(*) FROM t WHERE k >= x), (SELECT count(*) FROM t WHERE k >= x AND k < x + 21), (SELECT count(*) FROM t WHERE k > x AND k < x - 30), (SELECT count(*) FROM t WHERE k = ANY (ARRAY[x, x + 50]))); END $$;
SELECT x, counts(x) FROM unnest(ARRAY[-20, -1, 0, 9, 10, 49, 50, 55, 60, 119, 120, 200, NULL]) x;
--> (x int4, counts text)
--> -20 | 0 0 0 151 151 11 0 1
--> -1 | 1 9 10 141 142 21 0 2
--> 0 | 1 10 11 140 141 21 0 2
--> 9 | 1 19 20 131 132 21 0 2
--> 10 | 1 20 21 130 131 21 0 2
--> 49 | 1 59 60 91 92 21 0 2
--> 50 | 1 60 61 90 91 21 0 2
--> 55 | 1 65 66 85 86 21 0 2
--> 60 | 1 70 71 80 81 21 0 2
--> 119 | 1 129 130 21 22 21 0 1
--> 120 | 1 130 131 20 21 21 0 1
--> 200 | 0 151 151 0 0 0 0 0
--> NULL | 0 0 0 0 0 0 0 0
SELECT v FROM t WHERE k = 7;
--> (v text)
--> v7
BEGIN;
SELECT v FROM t WHERE k = 17;
--> (v text)
--> v17
SELECT mode, count(*) FROM pg_locks WHERE relation = 't1'::regclass GROUP BY 1;
--> (mode text, count int8)
--> AccessShareLock | 1
TRUNCATE t1;
SELECT v FROM t WHERE k = 17;
--> (v text)
ROLLBACK;
SELECT count(*) FROM pg_locks WHERE relation = 't1'::regclass;
--> (count int8)
--> 0
CREATE TABLE wanted (k bigint);
INSERT INTO wanted VALUES (-3), (17), (52), (119), (130), (NULL);
--> 6 rows
SELECT t.v FROM t JOIN wanted USING (k) ORDER BY 1;
--> (v text)
--> v-3
--> v119
--> v130
--> v17
--> v52
SELECT count(*), count(wanted.k) FROM t LEFT JOIN wanted USING (k);
--> (count int8, count int8)
--> 151 | 5
