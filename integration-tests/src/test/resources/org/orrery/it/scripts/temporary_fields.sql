-- Stored values lose a field whose type goes with the session's temporary objects.
CREATE TYPE pg_temp.mood AS ENUM ('a', 'b');
CREATE TYPE pair AS (m pg_temp.mood, n int);
CREATE TABLE t (one pair, many pair[]);
INSERT INTO t VALUES ('(a,5)', '{"(b,6)"}');
--> 1 row
DISCARD TEMP;
SELECT one, (one).n, many FROM t;
--> (one pair, n int4, many _pair)
--> (5) | 5 | {(6)}
