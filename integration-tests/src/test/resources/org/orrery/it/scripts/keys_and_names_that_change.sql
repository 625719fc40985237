-- A partition key's expression follows its type, and may be the table's whole row.
CREATE TYPE mood AS ENUM ('a');
CREATE TABLE moods (a mood, b mood) PARTITION BY LIST ((coalesce(a, b)));
ALTER TYPE mood ADD VALUE 'b';
CREATE TABLE mood_b PARTITION OF moods FOR VALUES IN ('b');
INSERT INTO moods VALUES ('b');
--> 1 row
CREATE TABLE pairs (a int, b int) PARTITION BY LIST ((pairs));
CREATE TABLE low PARTITION OF pairs FOR VALUES IN ('(1,2)');
CREATE TABLE high (b int, a int);
ALTER TABLE pairs ATTACH PARTITION high FOR VALUES IN ('(2,4)');
ALTER TABLE pairs RENAME b TO c;
INSERT INTO pairs VALUES (1, 2), (2, 4) RETURNING tableoid::regclass::text;
--> (tableoid text)
--> low
--> high
INSERT INTO high VALUES (2, 4);
--> ERROR | 23514 | new row for relation "high" violates partition constraint
--> detail: Failing row contains (2, 4).
--> schema: keys_and_names_that_change
--> table: high

-- A rule names its target by the schema, where a subquery reads another table of that name.
CREATE SCHEMA aside;
CREATE TABLE t (k int, x int);
CREATE TABLE aside.t (k int, x int);
CREATE TABLE fires (a int);
INSERT INTO t VALUES (1, 1), (2, 2);
--> 2 rows
INSERT INTO aside.t VALUES (1, 10), (2, 20);
--> 2 rows
CREATE RULE adds AS ON INSERT TO fires DO UPDATE t SET x = x + (SELECT aside.t.x FROM aside.t WHERE aside.t.k = keys_and_names_that_change.t.k);
INSERT INTO fires VALUES (1);
--> 1 row
ALTER TABLE t RENAME k TO id;
ALTER TABLE t RENAME TO u;
INSERT INTO fires VALUES (1);
--> 1 row
SELECT * FROM u ORDER BY 1;
--> (id int4, x int4)
--> 1 | 21
--> 2 | 42

-- Stars in several rows of VALUES.
SELECT v.* FROM u, LATERAL (VALUES (u.*, 'first', 7), (u.*, 'second', 8)) v WHERE id = 1 ORDER BY 3;
--> (column1 int4, column2 int4, column3 text, column4 int4)
--> 1 | 21 | first | 7
--> 1 | 21 | second | 8

-- A view needs the columns that it reads of any function in ROWS FROM.
CREATE FUNCTION all_u() RETURNS SETOF u STABLE LANGUAGE sql AS 'TABLE u';
DROP TABLE fires;
CREATE VIEW beside AS SELECT x FROM ROWS FROM (all_u(), generate_series(1, 2));
ALTER TABLE u DROP x;
--> ERROR | 2BP01 | cannot drop column x of table u because other objects depend on it
--> detail: view beside depends on column x of table u
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP VIEW beside;
CREATE VIEW beside AS SELECT c FROM ROWS FROM (generate_series(1, 2), all_u()) f(a, b, c);
ALTER TABLE u DROP x;
--> ERROR | 2BP01 | cannot drop column x of table u because other objects depend on it
--> detail: view beside depends on column x of table u
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- Values for one column twice, and for its parts.
CREATE VIEW twice AS SELECT id, id AS again FROM u;
INSERT INTO twice VALUES (1, 2);
--> ERROR | 42601 | multiple assignments to same column "id"
INSERT INTO twice SELECT 1, 2;
--> ERROR | 42601 | multiple assignments to same column "id"
INSERT INTO twice VALUES (3);
--> 1 row
CREATE TABLE parts (a int[] PRIMARY KEY, j jsonb);
INSERT INTO parts (a[1:2], j['k']) SELECT '{1,2}', '1' RETURNING *;
--> (a _int4, j jsonb)
--> {1,2} | {"k": 1}
ALTER TABLE parts_pkey OWNER TO CURRENT_USER;

-- A transaction finds its locks by its number.
BEGIN;
LOCK parts IN SHARE MODE;
INSERT INTO parts VALUES ('{}');
--> 1 row
SELECT mode FROM pg_locks WHERE relation = 'parts'::regclass AND virtualtransaction = (SELECT virtualtransaction FROM pg_locks WHERE transactionid = pg_current_xact_id()::xid) ORDER BY 1;
--> (mode text)
--> RowExclusiveLock
--> ShareLock
SELECT pg_stat_force_next_flush();
--> (pg_stat_force_next_flush void)
--> «»
COMMIT;
VACUUM ANALYZE parts;
SELECT n_mod_since_analyze, n_ins_since_vacuum FROM pg_stat_user_tables WHERE relid = 'parts'::regclass;
--> (n_mod_since_analyze int8, n_ins_since_vacuum int8)
--> 0 | 0
