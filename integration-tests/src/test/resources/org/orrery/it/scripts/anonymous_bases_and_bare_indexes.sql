-- The keys of an object name the fields of an anonymous record, not the columns that a query lists.
SELECT * FROM jsonb_populate_record(row(1, 'a'::text), '{"x": 2, "f2": "b"}') r(x int, y text);
--> (x int4, y text)
--> 1 | b
SELECT * FROM json_populate_recordset(row(1, 'a'::text), '[{"f1": 2}, {"y": "b"}]') r(x int, y text);
--> (x int4, y text)
--> 2 | a
--> 1 | a
SELECT r.* FROM (SELECT 1 AS a, 2 AS b) s, json_populate_record(s, '{"a": 3}') r(b int, a int);
--> (b int4, a int4)
--> 3 | 2
SELECT * FROM jsonb_populate_record(NULL::record, '{"x": 2}') r(x int, y text);
--> (x int4, y text)
--> 2 | NULL
-- An index on a partitioned table alone changes no table that a cursor reads.
CREATE TABLE p (i int) PARTITION BY LIST (i);
CREATE TABLE p1 PARTITION OF p DEFAULT;
INSERT INTO p VALUES (1), (2);
--> 2 rows
BEGIN;
DECLARE c CURSOR FOR SELECT i FROM p ORDER BY i;
FETCH c;
--> (i int4)
--> 1
CREATE INDEX ON ONLY p (i);
FETCH c;
--> (i int4)
--> 2
ROLLBACK;
