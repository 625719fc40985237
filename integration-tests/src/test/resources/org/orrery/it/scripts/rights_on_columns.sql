-- What statements ask for of a user who has rights on some columns only.

CREATE ROLE roc_user;
GRANT USAGE ON SCHEMA rights_on_columns TO roc_user;
CREATE TABLE t (id int PRIMARY KEY, a int, b int);
INSERT INTO t VALUES (1, 1, 1);
--> 1 row
GRANT INSERT (id, a), SELECT (id, a), UPDATE (a) ON t TO roc_user;
SET ROLE roc_user;

-- INSERT asks for the columns that get values.
INSERT INTO t VALUES (2, 2);
--> 1 row
INSERT INTO t SELECT 3, 3;
--> 1 row
INSERT INTO t VALUES (4, 4, 4);
--> ERROR | 42501 | permission denied for table t
INSERT INTO t SELECT 4, 4, 4;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t (id, b) VALUES (5, 5);
--> ERROR | 42501 | permission denied for table t
INSERT INTO t DEFAULT VALUES;
--> ERROR | 23502 | null value in column "id" of relation "t" violates not-null constraint
--> detail: Failing row contains (id, a) = (null, null).
--> schema: rights_on_columns
--> table: t
--> column: id
RESET ROLE;
GRANT INSERT ON t TO roc_user;
SET ROLE roc_user;

-- ON CONFLICT reads the key, and what it names of the new row.
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (id) DO UPDATE SET a = excluded.a;
--> 1 row
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (id) DO UPDATE SET a = excluded.b;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (id) DO UPDATE SET a = 5 WHERE excluded.b > 0;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (id) DO UPDATE SET a = 5 WHERE t.b > 0;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (id) DO UPDATE SET b = 5;
--> ERROR | 42501 | permission denied for table t
RESET ROLE;
REVOKE SELECT (id) ON t FROM roc_user;
CREATE UNIQUE INDEX ON t ((b + 1));
CREATE UNIQUE INDEX ON t (a) WHERE b > 0;
SET ROLE roc_user;
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT DO NOTHING;
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (id) DO NOTHING;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT ON CONSTRAINT t_pkey DO NOTHING;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT ((b + 1)) DO NOTHING;
--> ERROR | 42501 | permission denied for table t
INSERT INTO t VALUES (1, 2, 3) ON CONFLICT (a) WHERE b > 0 DO NOTHING;
--> ERROR | 42501 | permission denied for table t

-- A right on one column lets a user count rows, but read no whole row and no system column.
SELECT count(*) FROM t;
--> (count int8)
--> 3
SELECT a FROM t ORDER BY a;
--> (a int4)
--> 2
--> 2
--> 3
SELECT ctid FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT xmin FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT cmax FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT tableoid FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT a FROM t WHERE ctid IS NOT NULL;
--> ERROR | 42501 | permission denied for table t
SELECT t FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT t.* FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT (t).a FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT count(t) FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT row_to_json(t) FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT count(*) FROM t JOIN t u USING (a);
--> (count int8)
--> 5
SELECT count(*) FROM t JOIN t u USING (b);
--> ERROR | 42501 | permission denied for table t
SELECT count(*) FROM t GROUP BY b;
--> ERROR | 42501 | permission denied for table t
SELECT a FROM t ORDER BY b;
--> ERROR | 42501 | permission denied for table t

-- UPDATE and DELETE ask for what they read.
UPDATE t SET a = a WHERE a > 100;
UPDATE t SET a = b;
--> ERROR | 42501 | permission denied for table t
UPDATE t SET a = a WHERE ctid = '(0,1)';
--> ERROR | 42501 | permission denied for table t
UPDATE t SET a = a RETURNING b;
--> ERROR | 42501 | permission denied for table t
RESET ROLE;
REVOKE SELECT (a) ON t FROM roc_user;
GRANT DELETE ON t TO roc_user;
SET ROLE roc_user;
UPDATE t SET a = a;
--> ERROR | 42501 | permission denied for table t
DELETE FROM t WHERE a = 1;
--> ERROR | 42501 | permission denied for table t
DELETE FROM t WHERE false;
SELECT count(*) FROM t;
--> ERROR | 42501 | permission denied for table t
SELECT 1 WHERE EXISTS (SELECT FROM t);
--> ERROR | 42501 | permission denied for table t
RESET ROLE;

-- A query in WITH that nothing reads is not run.
WITH w AS (SELECT a FROM t) SELECT 1;
--> (?column? int4)
--> 1
WITH w AS (SELECT a FROM t), x AS (SELECT * FROM w) SELECT 1;
--> (?column? int4)
--> 1
WITH w AS (SELECT a FROM t), x AS (SELECT * FROM w) SELECT 1 FROM x;
--> (?column? int4)
--> 1
--> 1
--> 1
WITH w AS (SELECT a FROM t) DELETE FROM t WHERE EXISTS (SELECT FROM w);
--> 3 rows

-- Rows of children and partitions are read by the right on the table that a statement names.
CREATE TABLE p (a int, b int);
CREATE TABLE c (c int) INHERITS (p);
INSERT INTO c VALUES (1, 2, 3);
--> 1 row
CREATE TABLE q (id int PRIMARY KEY, v int) PARTITION BY RANGE (id);
CREATE TABLE q1 PARTITION OF q FOR VALUES FROM (1) TO (10);
GRANT SELECT (a) ON p TO roc_user;
GRANT SELECT, INSERT, UPDATE ON q TO roc_user;
SET ROLE roc_user;
SELECT a FROM p;
--> (a int4)
--> 1
SELECT a FROM c;
--> ERROR | 42501 | permission denied for table c
SELECT b FROM p;
--> ERROR | 42501 | permission denied for table p
SELECT tableoid FROM p;
--> ERROR | 42501 | permission denied for table p
INSERT INTO q VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET v = excluded.v + q.v RETURNING v;
--> (v int4)
--> 1
INSERT INTO q VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET v = excluded.v + q.v RETURNING v;
--> (v int4)
--> 2
SELECT * FROM q1;
--> ERROR | 42501 | permission denied for table q1
RESET ROLE;
DROP TABLE t, c, p, q;
REVOKE ALL ON SCHEMA rights_on_columns FROM roc_user;
DROP ROLE roc_user;

-- System columns, and the columns of indexes and composite types.
create table asked (a int primary key);
create type asked_pair as (x int, y int);
select has_column_privilege('pg_monitor', 'asked', 'xmin', 'select'), has_column_privilege('asked', (-6)::int2, 'select'), has_column_privilege('asked', 0::int2, 'select');
--> (has_column_privilege bool, has_column_privilege bool, has_column_privilege bool)
--> f | t | NULL
select has_column_privilege('asked_pkey', 'a', 'select'), has_column_privilege('asked_pair', 2::int2, 'select');
--> (has_column_privilege bool, has_column_privilege bool)
--> t | t
select has_column_privilege('asked_pkey', 'b', 'select');
--> ERROR | 42703 | column "b" of relation "asked_pkey" does not exist
select has_table_privilege('"No"', 'select');
--> ERROR | 42P01 | relation "No" does not exist
select has_table_privilege(' NO ', 'select');
--> ERROR | 42P01 | relation "no" does not exist
grant execute on routine missing(int) to public;
--> ERROR | 42883 | function missing(integer) does not exist

-- DROP OWNED leaves no empty list of privileges on a column.
reset role;
create role roc_leaving;
create table left_behind(a int);
grant select (a) on left_behind to roc_leaving;
drop owned by roc_leaving;
drop role roc_leaving;
select attacl is null from pg_attribute where attrelid = 'left_behind'::regclass and attnum = 1;
--> (?column? bool)
--> t
