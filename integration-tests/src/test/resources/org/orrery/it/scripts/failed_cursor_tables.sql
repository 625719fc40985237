-- A cursor that has failed no longer keeps its table from changing.
CREATE TABLE t (a int);
INSERT INTO t VALUES (1), (2), (3);
--> 3 rows
BEGIN;
DECLARE c CURSOR FOR SELECT 1 / (a - 2) FROM t;
SAVEPOINT s;
FETCH ALL c;
--> ERROR | 22012 | division by zero
ROLLBACK TO s;
DROP TABLE t;
FETCH c;
--> ERROR | 55000 | portal "c" cannot be run
ROLLBACK;
