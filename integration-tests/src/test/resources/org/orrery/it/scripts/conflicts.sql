-- INSERT … ON CONFLICT: arbiters, DO NOTHING, DO UPDATE, over hot and sealed rows, in plain tables and hypertables.

CREATE TABLE t (id int PRIMARY KEY, v text, n int DEFAULT 7, u int unique, check (n >= 0));
INSERT INTO t VALUES (1,'a',1,10),(2,'b',2,20) ON CONFLICT DO NOTHING;
--> 2 rows
INSERT INTO t VALUES (1,'x',1,11),(3,'c',3,30) ON CONFLICT DO NOTHING RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 3 | c | 3 | 30
INSERT INTO t VALUES (1,'x',1,11),(4,'c',3,40) ON CONFLICT (id) DO NOTHING RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 4 | c | 3 | 40
INSERT INTO t VALUES (9,'x',1,10) ON CONFLICT (id) DO NOTHING;
--> ERROR | 23505 | duplicate key value violates unique constraint "t_u_key"
--> detail: Key (u)=(10) already exists.
--> schema: conflicts
--> table: t
--> constraint: t_u_key
INSERT INTO t VALUES (9,'x',1,10) ON CONFLICT (u) DO NOTHING;
INSERT INTO t VALUES (9,'x',1,10) ON CONFLICT ON CONSTRAINT t_u_key DO NOTHING;
INSERT INTO t VALUES (1,'up',5,12),(5,'new',5,50) ON CONFLICT (id) DO UPDATE SET v = excluded.v, n = t.n + excluded.n RETURNING id, v, n, u;
--> (id int4, v text, n int4, u int4)
--> 1 | up | 6 | 10
--> 5 | new | 5 | 50
INSERT INTO t VALUES (1,'up',5,12),(1,'again',5,50) ON CONFLICT (id) DO UPDATE SET v = excluded.v;
--> ERROR | 21000 | ON CONFLICT DO UPDATE command cannot affect row a second time
--> hint: Ensure that no rows proposed for insertion within the same command have duplicate constrained values.
INSERT INTO t VALUES (7,'up',5,12),(7,'again',5,50) ON CONFLICT (id) DO UPDATE SET v = excluded.v;
--> ERROR | 21000 | ON CONFLICT DO UPDATE command cannot affect row a second time
--> hint: Ensure that no rows proposed for insertion within the same command have duplicate constrained values.
INSERT INTO t VALUES (7,'up',5,12),(7,'again',5,50) ON CONFLICT (id) DO NOTHING RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 7 | up | 5 | 12
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET v = excluded.v WHERE t.n > 100;
INSERT INTO t VALUES (1,'w',5,12),(2,'w2',5,21) ON CONFLICT (id) DO UPDATE SET v = excluded.v WHERE t.id = 2 RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 2 | w2 | 2 | 20
INSERT INTO t as x VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET v = x.v || excluded.v RETURNING x.v;
--> (v text)
--> upw
INSERT INTO t as x VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET v = t.v;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "t"
--> position: 75
--> hint: Perhaps you meant to reference the table alias "x".
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET v = v;
--> ERROR | 42702 | column reference "v" is ambiguous
--> position: 70
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET zz = 1;
--> ERROR | 42703 | column "zz" of relation "t" does not exist
--> position: 66
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET v = excluded.zz;
--> ERROR | 42703 | column excluded.zz does not exist
--> position: 70
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET v = 5, v = 6;
--> ERROR | 42601 | multiple assignments to same column "v"
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = true;
--> ERROR | 42804 | column "n" is of type integer but expression is of type boolean
--> position: 70
--> hint: You will need to rewrite or cast the expression.
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = 1 WHERE 5;
--> ERROR | 42804 | argument of WHERE must be type boolean, not type integer
--> position: 78
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = -1;
--> ERROR | 23514 | new row for relation "t" violates check constraint "t_n_check"
--> detail: Failing row contains (1, upw, -1, 10).
--> schema: conflicts
--> table: t
--> constraint: t_n_check
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET id = null;
--> ERROR | 23502 | null value in column "id" of relation "t" violates not-null constraint
--> detail: Failing row contains (null, upw, 6, 10).
--> schema: conflicts
--> table: t
--> column: id
INSERT INTO t VALUES (1,'w',-5,12) ON CONFLICT (id) DO NOTHING;
--> ERROR | 23514 | new row for relation "t" violates check constraint "t_n_check"
--> detail: Failing row contains (1, w, -5, 12).
--> schema: conflicts
--> table: t
--> constraint: t_n_check
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET u = 20;
--> ERROR | 23505 | duplicate key value violates unique constraint "t_u_key"
--> detail: Key (u)=(20) already exists.
--> schema: conflicts
--> table: t
--> constraint: t_u_key
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT DO UPDATE SET n = 1;
--> ERROR | 42601 | ON CONFLICT DO UPDATE requires inference specification or constraint name
--> position: 35
--> hint: For example, ON CONFLICT (column_name).
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (v) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id, u) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (zz) DO NOTHING;
--> ERROR | 42703 | column "zz" does not exist
--> position: 47
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id desc) DO NOTHING;
--> ERROR | 42P10 | ASC/DESC is not allowed in ON CONFLICT clause
--> position: 47
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id nulls first) DO NOTHING;
--> ERROR | 42P10 | NULLS FIRST/LAST is not allowed in ON CONFLICT clause
--> position: 47
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT ((id+1)) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT ((zz+1)) DO NOTHING;
--> ERROR | 42703 | column "zz" does not exist
--> position: 49
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT ((id)) DO NOTHING;
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) WHERE n > 3 DO NOTHING;
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) WHERE zz > 3 DO NOTHING;
--> ERROR | 42703 | column "zz" does not exist
--> position: 58
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) WHERE n DO NOTHING;
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT ON CONSTRAINT nope DO NOTHING;
--> ERROR | 42704 | constraint "nope" for table "t" does not exist
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT ON CONSTRAINT t_n_check DO NOTHING;
--> ERROR | 42809 | constraint in ON CONFLICT clause has no associated index
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET (v, n) = (excluded.v, 99), u = DEFAULT RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 1 | w | 99 | NULL
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET (v, n) = row('q', DEFAULT) RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 1 | q | 7 | NULL
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = (SELECT max(id) FROM t) RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 1 | q | 7 | NULL
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = (SELECT max(id) FROM t x WHERE x.id < excluded.n) RETURNING *;
--> (id int4, v text, n int4, u int4)
--> 1 | q | 4 | NULL
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = sum(1);
--> ERROR | 42803 | aggregate functions are not allowed in UPDATE
--> position: 70
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = 1 RETURNING excluded.v;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "excluded"
--> position: 82
--> hint: There is an entry for table "excluded", but it cannot be referenced from this part of the query.
INSERT INTO t (id) VALUES (1), (100) ON CONFLICT (id) DO UPDATE SET id = excluded.id + 200 RETURNING id, n;
--> (id int4, n int4)
--> 201 | 4
--> 100 | 7
SELECT * FROM t ORDER BY id;
--> (id int4, v text, n int4, u int4)
--> 2 | w2 | 2 | 20
--> 3 | c | 3 | 30
--> 4 | c | 3 | 40
--> 5 | new | 5 | 50
--> 7 | up | 5 | 12
--> 100 | NULL | 7 | NULL
--> 201 | q | 4 | NULL
INSERT INTO t (id) VALUES (201), (2), (201) ON CONFLICT (id) DO UPDATE SET id = t.id + 500 RETURNING id;
--> (id int4)
--> 701
--> 502
--> 201
INSERT INTO t (id) VALUES (2), (502) ON CONFLICT (id) DO UPDATE SET id = t.id + 500 RETURNING id;
--> (id int4)
--> 2
--> 1002
INSERT INTO t (id) VALUES (3), (3) ON CONFLICT (id) DO UPDATE SET id = t.id + 600 RETURNING id;
--> (id int4)
--> 603
--> 3
SELECT id FROM t ORDER BY id;
--> (id int4)
--> 2
--> 3
--> 4
--> 5
--> 7
--> 100
--> 201
--> 603
--> 701
--> 1002
INSERT INTO t SELECT id, 'sel', id, id FROM generate_series(1, 10) id ON CONFLICT (id) DO UPDATE SET v = excluded.v;
--> 10 rows
SELECT * FROM t ORDER BY id;
--> (id int4, v text, n int4, u int4)
--> 1 | sel | 1 | 1
--> 2 | sel | 7 | NULL
--> 3 | sel | 7 | NULL
--> 4 | sel | 3 | 40
--> 5 | sel | 5 | 50
--> 6 | sel | 6 | 6
--> 7 | sel | 5 | 12
--> 8 | sel | 8 | 8
--> 9 | sel | 9 | 9
--> 10 | sel | 10 | 10
--> 100 | NULL | 7 | NULL
--> 201 | NULL | 7 | NULL
--> 603 | c | 3 | 30
--> 701 | q | 4 | NULL
--> 1002 | w2 | 2 | 20
INSERT INTO t SELECT * FROM t ON CONFLICT (id) DO NOTHING;
INSERT INTO t SELECT id, v || '!', n, u FROM t ORDER BY id ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING id, v;
--> (id int4, v text)
--> 1 | sel!
--> 2 | sel!
--> 3 | sel!
--> 4 | sel!
--> 5 | sel!
--> 6 | sel!
--> 7 | sel!
--> 8 | sel!
--> 9 | sel!
--> 10 | sel!
--> 100 | NULL
--> 201 | NULL
--> 603 | c!
--> 701 | q!
--> 1002 | w2!
INSERT INTO t SELECT id + 1000, v, n, null FROM t ORDER BY id ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING id;
--> (id int4)
--> 1001
--> 1002
--> 1003
--> 1004
--> 1005
--> 1006
--> 1007
--> 1008
--> 1009
--> 1010
--> 1100
--> 1201
--> 1603
--> 1701
--> 2002
INSERT INTO t VALUES (2000, 'a', 1, null), (2001, 'a', 1, null) ON CONFLICT (u) DO NOTHING RETURNING id;
--> (id int4)
--> 2000
--> 2001
INSERT INTO t VALUES (2000, 'a', 1, null), (2001, 'a', 1, null) ON CONFLICT DO NOTHING RETURNING id;
--> (id int4)
CREATE TABLE k (a int unique, b int unique, c int);
INSERT INTO k VALUES (1, 1, 1);
--> 1 row
INSERT INTO k VALUES (1, 2, 2), (3, 2, 3), (3, 4, 4), (5, 4, 5), (null, 4, 6), (null, null, 7) ON CONFLICT DO NOTHING RETURNING *;
--> (a int4, b int4, c int4)
--> 3 | 2 | 3
--> 5 | 4 | 5
--> NULL | NULL | 7
INSERT INTO k VALUES (1, 9, 2), (9, 9, 3) ON CONFLICT (a) DO UPDATE SET c = 100 + excluded.c RETURNING *;
--> (a int4, b int4, c int4)
--> 1 | 1 | 102
--> 9 | 9 | 3
INSERT INTO k VALUES (10, 9, 2) ON CONFLICT (a) DO UPDATE SET c = 100 + excluded.c RETURNING *;
--> ERROR | 23505 | duplicate key value violates unique constraint "k_b_key"
--> detail: Key (b)=(9) already exists.
--> schema: conflicts
--> table: k
--> constraint: k_b_key
INSERT INTO k VALUES (11, 11, 2) , (12, 11, 3) ON CONFLICT (a) DO NOTHING;
--> ERROR | 23505 | duplicate key value violates unique constraint "k_b_key"
--> detail: Key (b)=(11) already exists.
--> schema: conflicts
--> table: k
--> constraint: k_b_key
BEGIN;
INSERT INTO k VALUES (50, 50, 1);
--> 1 row
INSERT INTO k VALUES (50, 51, 2) ON CONFLICT (a) DO UPDATE SET c = excluded.c RETURNING *;
--> (a int4, b int4, c int4)
--> 50 | 50 | 2
INSERT INTO k VALUES (50, 51, 3) ON CONFLICT (a) DO UPDATE SET c = k.c * 10 + excluded.c RETURNING *;
--> (a int4, b int4, c int4)
--> 50 | 50 | 23
SAVEPOINT s;
INSERT INTO k VALUES (50, 51, 4) ON CONFLICT (a) DO UPDATE SET a = 77 RETURNING *;
--> (a int4, b int4, c int4)
--> 77 | 50 | 23
INSERT INTO k VALUES (50, 52, 4) ON CONFLICT (a) DO NOTHING RETURNING *;
--> (a int4, b int4, c int4)
--> 50 | 52 | 4
ROLLBACK TO s;
INSERT INTO k VALUES (50, 51, 4) ON CONFLICT (a) DO UPDATE SET c = k.c * 10 + excluded.c RETURNING *;
--> (a int4, b int4, c int4)
--> 50 | 50 | 234
DELETE FROM k WHERE a = 50;
--> 1 row
INSERT INTO k VALUES (50, 51, 9) ON CONFLICT (a) DO UPDATE SET c = k.c * 10 + excluded.c RETURNING *;
--> (a int4, b int4, c int4)
--> 50 | 51 | 9
COMMIT;
SELECT * FROM k ORDER BY a, b;
--> (a int4, b int4, c int4)
--> 1 | 1 | 102
--> 3 | 2 | 3
--> 5 | 4 | 5
--> 9 | 9 | 3
--> 50 | 51 | 9
--> NULL | NULL | 7
CREATE TABLE nk (a numeric, b text, c float8, d timestamptz, PRIMARY KEY (a, b, c, d));
INSERT INTO nk VALUES (1.0, 'x', 0, '2024-01-01 00:00Z');
--> 1 row
INSERT INTO nk VALUES (1.00, 'x', -0.0, '2024-01-01 01:00+01') ON CONFLICT (d, c, b, a) DO UPDATE SET a = excluded.a, c = excluded.c RETURNING a, c;
--> (a numeric, c float8)
--> 1.00 | 0
INSERT INTO nk VALUES (1.00, 'x', -0.0, '2024-01-01 01:00+01'), (1, 'x', 0, '2024-01-01 00:00Z') ON CONFLICT DO NOTHING RETURNING a, c;
--> (a numeric, c float8)
CREATE TABLE nokey (a int);
INSERT INTO nokey VALUES (1) ON CONFLICT DO NOTHING;
--> 1 row
PREPARE p as INSERT INTO t(id, v) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET v = excluded.v || $3 WHERE t.id < $4 RETURNING *;
EXECUTE p(1, 'pp', '!', 100);
--> (id int4, v text, n int4, u int4)
--> 1 | pp! | 1 | 1
EXECUTE p(1, 'qq', '!', 0);
--> (id int4, v text, n int4, u int4)
INSERT INTO t DEFAULT VALUES ON CONFLICT DO NOTHING;
--> ERROR | 23502 | null value in column "id" of relation "t" violates not-null constraint
--> detail: Failing row contains (null, null, 7, null).
--> schema: conflicts
--> table: t
--> column: id
INSERT INTO t VALUES (1,'w',5,12) RETURNING (SELECT count(*) FROM k WHERE k.a < t.id), excluded.id;
--> ERROR | 42P01 | missing FROM-clause entry for table "excluded"
--> position: 88
INSERT INTO t VALUES (91,'w',5,91) RETURNING (SELECT count(*) FROM k WHERE k.a < t.id);
--> (count int8)
--> 5
UPDATE t SET n = 3 WHERE id = 91 RETURNING (SELECT count(*) FROM k WHERE k.a < t.n);
--> (count int8)
--> 1
DELETE FROM t WHERE id = 91 RETURNING (SELECT count(*) FROM k WHERE k.a < t.n), exists (SELECT 1 FROM t x WHERE x.id = t.id);
--> (count int8, exists bool)
--> 1 | t
INSERT INTO t VALUES (1,'w',5,12) ON CONFLICT (id) DO UPDATE SET n = (SELECT count(*) FROM t x WHERE x.id <= excluded.n + t.id), v = excluded.v WHERE exists (SELECT 1 FROM k WHERE k.a > t.id) RETURNING id, v, n, (SELECT max(a) FROM k WHERE a < t.n);
--> (id int4, v text, n int4, max int4)
--> 1 | w | 6 | 5

CREATE TABLE h (ts timestamptz NOT NULL, dev int NOT NULL, v float8, n int DEFAULT 0, PRIMARY KEY (dev, ts));
SELECT 1 FROM create_hypertable('h', 'ts');
-- on PostgreSQL:
SELECT 1;
--> (?column? int4)
--> 1
INSERT INTO h SELECT '2024-01-01 00:00Z'::timestamptz + i * interval '1 hour', i % 5, i FROM generate_series(0, 499) i;
--> 500 rows
INSERT INTO h VALUES ('2024-01-01 00:00Z', 0, -1) ON CONFLICT DO NOTHING;
INSERT INTO h VALUES ('2024-01-01 00:00Z', 0, -1), ('2024-01-15 01:00Z', 1, -2), ('2025-01-15 01:00Z', 1, -3) ON CONFLICT (dev, ts) DO UPDATE SET v = excluded.v RETURNING *;
--> (ts timestamptz, dev int4, v float8, n int4)
--> 2024-01-01 00:00:00+00 | 0 | -1 | 0
--> 2024-01-15 01:00:00+00 | 1 | -2 | 0
--> 2025-01-15 01:00:00+00 | 1 | -3 | 0
INSERT INTO h SELECT '2024-01-01 00:00Z'::timestamptz + i * interval '1 hour', i % 5, i FROM generate_series(400, 599) i ON CONFLICT (ts, dev) DO UPDATE SET n = h.n + 1, v = excluded.v * 2 WHERE excluded.v > 450;
--> 149 rows
SELECT count(*), sum(n), sum(v) FROM h;
--> (count int8, sum int8, sum float8)
--> 602 | 49 | 202969
CHECKPOINT;
INSERT INTO h SELECT '2024-01-01 00:00Z'::timestamptz + i * interval '1 hour', i % 5, i FROM generate_series(0, 699) i ON CONFLICT (ts, dev) DO UPDATE SET n = h.n + 1, v = excluded.v * 2 WHERE excluded.v > 450;
--> 249 rows
SELECT count(*), sum(n), sum(v) FROM h;
--> (count int8, sum int8, sum float8)
--> 702 | 198 | 322869
INSERT INTO h SELECT '2024-01-01 00:00Z'::timestamptz + i * interval '1 hour', i % 5, i FROM generate_series(0, 799) i ON CONFLICT (ts, dev) DO NOTHING;
--> 100 rows
SELECT count(*), sum(n), sum(v) FROM h;
--> (count int8, sum int8, sum float8)
--> 802 | 198 | 397819
CHECKPOINT;
INSERT INTO h VALUES ('2024-01-01 00:00Z', 0, -1) ON CONFLICT (dev, ts) DO UPDATE SET ts = h.ts + interval '100 days' RETURNING *;
--> (ts timestamptz, dev int4, v float8, n int4)
--> 2024-04-10 00:00:00+00 | 0 | -1 | 0
INSERT INTO h VALUES ('2024-01-01 00:00Z', 0, -1) ON CONFLICT (dev, ts) DO UPDATE SET ts = h.ts + interval '100 days' RETURNING *;
--> (ts timestamptz, dev int4, v float8, n int4)
--> 2024-01-01 00:00:00+00 | 0 | -1 | 0
INSERT INTO h VALUES ('2024-01-01 00:00Z', 0, -1) ON CONFLICT (dev, ts) DO UPDATE SET ts = h.ts + interval '100 days' RETURNING *;
--> ERROR | 23505 | duplicate key value violates unique constraint "h_pkey"
--> detail: Key (dev, ts)=(0, 2024-04-10 00:00:00+00) already exists.
--> schema: conflicts
--> table: h
--> constraint: h_pkey
SELECT count(*), sum(n), sum(v) FROM h;
--> (count int8, sum int8, sum float8)
--> 803 | 198 | 397818
CREATE TABLE w (k text PRIMARY KEY, payload text, cnt int);
INSERT INTO w SELECT 'key' || i, repeat('x', i % 50), 1 FROM generate_series(1, 5000) i;
--> 5000 rows
CHECKPOINT;
INSERT INTO w SELECT 'key' || i, repeat('y', i % 50), 1 FROM generate_series(4000, 6000) i ON CONFLICT (k) DO UPDATE SET payload = excluded.payload, cnt = w.cnt + excluded.cnt;
--> 2001 rows
INSERT INTO w SELECT 'key' || i, repeat('y', i % 50), 1 FROM generate_series(4000, 6000) i ON CONFLICT (k) DO UPDATE SET payload = excluded.payload, cnt = w.cnt + excluded.cnt;
--> 2001 rows
SELECT count(*), sum(cnt), sum(length(payload)), min(k), max(k) FROM w;
--> (count int8, sum int8, sum int8, min text, max text)
--> 6000 | 9002 | 147000 | key1 | key999
INSERT INTO w SELECT 'key' || (i % 3000), 'z', 1 FROM generate_series(1, 6000) i ON CONFLICT (k) DO NOTHING;
--> 1 row
SELECT count(*), sum(cnt), sum(length(payload)), min(k), max(k) FROM w;
--> (count int8, sum int8, sum int8, min text, max text)
--> 6001 | 9003 | 147001 | key0 | key999
INSERT INTO w SELECT 'new' || (i % 3000), 'z', 1 FROM generate_series(1, 6000) i ON CONFLICT (k) DO NOTHING;
--> 3000 rows
SELECT count(*), sum(cnt), sum(length(payload)), min(k), max(k) FROM w;
--> (count int8, sum int8, sum int8, min text, max text)
--> 9001 | 12003 | 150001 | key0 | new999
INSERT INTO w SELECT 'new' || (i % 3000), 'z', 1 FROM generate_series(1, 6000) i ON CONFLICT (k) DO UPDATE SET cnt = 3;
--> ERROR | 21000 | ON CONFLICT DO UPDATE command cannot affect row a second time
--> hint: Ensure that no rows proposed for insertion within the same command have duplicate constrained values.
SELECT count(*), sum(cnt), sum(length(payload)), min(k), max(k) FROM w;
--> (count int8, sum int8, sum int8, min text, max text)
--> 9001 | 12003 | 150001 | key0 | new999
BEGIN ISOLATION LEVEL REPEATABLE READ;
INSERT INTO w VALUES ('key1', 'rr', 1) ON CONFLICT (k) DO UPDATE SET payload = excluded.payload;
--> 1 row
COMMIT;
DELETE FROM w WHERE k = 'key1';
--> 1 row
INSERT INTO w VALUES ('key1', 'rr', 1) ON CONFLICT (k) DO UPDATE SET payload = excluded.payload RETURNING *;
--> (k text, payload text, cnt int4)
--> key1 | rr | 1
ALTER TABLE w ADD COLUMN extra int DEFAULT 5;
INSERT INTO w VALUES ('key2', 'rr', 1) ON CONFLICT (k) DO UPDATE SET payload = excluded.payload RETURNING *;
--> (k text, payload text, cnt int4, extra int4)
--> key2 | rr | 1 | 5
INSERT INTO w VALUES ('key3', 'rr', 1, 9) ON CONFLICT (k) DO UPDATE SET extra = w.extra + excluded.extra RETURNING *;
--> (k text, payload text, cnt int4, extra int4)
--> key3 | xxx | 1 | 14
CHECKPOINT;
INSERT INTO w VALUES ('key3', 'rr', 1, 9) ON CONFLICT (k) DO UPDATE SET extra = w.extra + excluded.extra RETURNING *;
--> (k text, payload text, cnt int4, extra int4)
--> key3 | xxx | 1 | 23
ALTER TABLE w DROP COLUMN payload;
INSERT INTO w VALUES ('key3', 1, 9) ON CONFLICT (k) DO UPDATE SET extra = w.extra + excluded.extra RETURNING *;
--> (k text, cnt int4, extra int4)
--> key3 | 1 | 32

-- keys that are set to what they are, and to others
CREATE TABLE s (a int PRIMARY KEY, b int UNIQUE, c int);
INSERT INTO s SELECT i, i, i FROM generate_series(1, 3000) i;
--> 3000 rows
INSERT INTO s SELECT i, 5000 + i, -i FROM generate_series(2, 3001) i ON CONFLICT (a) DO UPDATE SET a = excluded.a, c = excluded.c;
--> 3000 rows
SELECT count(*), sum(a), sum(b), sum(c) FROM s;
--> (count int8, sum int8, sum int8, sum int8)
--> 3001 | 4504501 | 4509501 | -4504499
INSERT INTO s SELECT i, 5000 + i, -i FROM generate_series(1, 2000) i ON CONFLICT (a) DO UPDATE SET b = excluded.b;
--> 2000 rows
SELECT count(*), sum(a), sum(b), sum(c) FROM s;
--> (count int8, sum int8, sum int8, sum int8)
--> 3001 | 4504501 | 14509501 | -4504499
INSERT INTO s SELECT i, 1, 0 FROM generate_series(1, 2000) i ON CONFLICT (a) DO UPDATE SET b = excluded.b;
--> ERROR | 23505 | duplicate key value violates unique constraint "s_b_key"
--> detail: Key (b)=(1) already exists.
--> schema: conflicts
--> table: s
--> constraint: s_b_key
INSERT INTO s SELECT i, i, 0 FROM generate_series(1, 2000) i ON CONFLICT (a) DO UPDATE SET a = excluded.a + 10000;
--> 2000 rows
INSERT INTO s SELECT i % 10, null, 0 FROM generate_series(1, 50) i ON CONFLICT (a) DO UPDATE SET a = s.a + 50000, b = NULL;
--> ERROR | 21000 | ON CONFLICT DO UPDATE command cannot affect row a second time
--> hint: Ensure that no rows proposed for insertion within the same command have duplicate constrained values.
SELECT count(*), sum(a), sum(b), sum(c) FROM s;
--> (count int8, sum int8, sum int8, sum int8)
--> 3001 | 24504501 | 14509501 | -4504499

-- keys that are equal and not the same: the row that is there keeps its own
CREATE TABLE eb (k char(5) PRIMARY KEY, j int);
CREATE TABLE en (k numeric PRIMARY KEY, j int);
CREATE TABLE ef (k float8 PRIMARY KEY, j int);
CREATE TABLE et (k text PRIMARY KEY, j int, l int);
INSERT INTO eb VALUES ('a', 1), ('b', 1);
--> 2 rows
INSERT INTO en VALUES (1.0, 1), (2.50, 1);
--> 2 rows
INSERT INTO ef VALUES ('-0', 1), (2, 1);
--> 2 rows
INSERT INTO et VALUES ('x', 1, 1), ('y', 1, 1);
--> 2 rows
INSERT INTO eb VALUES ('a  ', 2) ON CONFLICT (k) DO UPDATE SET j = excluded.j RETURNING '<' || k || '>', octet_length(k), j;
--> (?column? text, octet_length int4, j int4)
--> <a> | 5 | 2
INSERT INTO en VALUES (1.000, 2), (2.5, 3) ON CONFLICT (k) DO UPDATE SET j = excluded.j RETURNING *;
--> (k numeric, j int4)
--> 1.0 | 2
--> 2.50 | 3
INSERT INTO ef VALUES (0, 2) ON CONFLICT (k) DO UPDATE SET j = excluded.j RETURNING *;
--> (k float8, j int4)
--> -0 | 2
INSERT INTO et VALUES ('x', 2, 2), ('z', 2, 2) ON CONFLICT (k) DO UPDATE SET j = excluded.j RETURNING *;
--> (k text, j int4, l int4)
--> x | 2 | 1
--> z | 2 | 2
CHECKPOINT;
INSERT INTO eb VALUES ('a   ', 5) ON CONFLICT (k) DO UPDATE SET j = eb.j + excluded.j WHERE eb.k = 'a' RETURNING octet_length(k), j;
--> (octet_length int4, j int4)
--> 5 | 7
INSERT INTO en VALUES (1, 5) ON CONFLICT (k) DO UPDATE SET j = en.j + excluded.j RETURNING *;
--> (k numeric, j int4)
--> 1.0 | 7
INSERT INTO ef VALUES (0, 5) ON CONFLICT (k) DO UPDATE SET j = excluded.j RETURNING *;
--> (k float8, j int4)
--> -0 | 5
INSERT INTO et VALUES ('x', 5, 9) ON CONFLICT (k) DO UPDATE SET j = et.l + excluded.l RETURNING *;
--> (k text, j int4, l int4)
--> x | 10 | 1
INSERT INTO et VALUES ('x', 6, 9), ('y', 6, 9) ON CONFLICT (k) DO UPDATE SET j = 7 WHERE et.k > 'x' RETURNING *;
--> (k text, j int4, l int4)
--> y | 7 | 1
SELECT * FROM en ORDER BY k;
--> (k numeric, j int4)
--> 1.0 | 7
--> 2.50 | 3
SELECT * FROM ef ORDER BY k;
--> (k float8, j int4)
--> -0 | 5
--> 2 | 1
SELECT * FROM et ORDER BY k;
--> (k text, j int4, l int4)
--> x | 10 | 1
--> y | 7 | 1
--> z | 2 | 2

-- rows that keep their keys, and others that want them
CREATE TABLE kk (a int PRIMARY KEY, b int UNIQUE, c int);
INSERT INTO kk SELECT i, i, 0 FROM generate_series(1, 2500) i;
--> 2500 rows
CHECKPOINT;
UPDATE kk SET c = c + 1 WHERE a % 3 = 0;
--> 833 rows
INSERT INTO kk VALUES (3, 9000, 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "kk_pkey"
--> detail: Key (a)=(3) already exists.
--> schema: conflicts
--> table: kk
--> constraint: kk_pkey
INSERT INTO kk VALUES (9000, 3, 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "kk_b_key"
--> detail: Key (b)=(3) already exists.
--> schema: conflicts
--> table: kk
--> constraint: kk_b_key
UPDATE kk SET b = 6 WHERE a = 3;
--> ERROR | 23505 | duplicate key value violates unique constraint "kk_b_key"
--> detail: Key (b)=(6) already exists.
--> schema: conflicts
--> table: kk
--> constraint: kk_b_key
UPDATE kk SET a = a + 5000 WHERE a <= 3;
--> 3 rows
INSERT INTO kk VALUES (3, 9001, 0);
--> 1 row
BEGIN;
UPDATE kk SET c = c + 1 WHERE a % 5 = 0;
--> 500 rows
UPDATE kk SET c = c + 1 WHERE a % 5 = 0;
--> 500 rows
SAVEPOINT s;
INSERT INTO kk VALUES (10, 9003, 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "kk_pkey"
--> detail: Key (a)=(10) already exists.
--> schema: conflicts
--> table: kk
--> constraint: kk_pkey
ROLLBACK TO s;
INSERT INTO kk VALUES (9003, 10, 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "kk_b_key"
--> detail: Key (b)=(10) already exists.
--> schema: conflicts
--> table: kk
--> constraint: kk_b_key
ROLLBACK;
SELECT count(*), sum(a), sum(b), sum(c) FROM kk;
--> (count int8, sum int8, sum int8, sum int8)
--> 2501 | 3141253 | 3135251 | 833

-- A partial index serves conflicts among rows that its condition follows for.
CREATE TABLE partly (a int, b int, s text, t timestamptz);
CREATE UNIQUE INDEX ON partly (a) WHERE b > 5;
INSERT INTO partly VALUES (1, 7), (1, 1);
--> 2 rows
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b > 10 DO UPDATE SET s = 'met';
--> 1 row
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b >= 6 DO NOTHING;
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b = 8 AND s IS NULL DO NOTHING;
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE 10 < b DO NOTHING;
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b IN (6, 7) DO NOTHING;
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b = 6 OR b > 100 DO NOTHING;
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b > 4 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b >= 5 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b IN (5, 7) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) WHERE b < 10 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO partly VALUES (1, 11) ON CONFLICT (a) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
CREATE UNIQUE INDEX ON partly (s) WHERE t IS NOT NULL AND s <> 'x';
INSERT INTO partly (s, t) VALUES ('a', now()), ('x', now());
--> 2 rows
INSERT INTO partly (s, t) VALUES ('a', now()) ON CONFLICT (s) WHERE t > '2020-01-01' AND s = 'a' DO NOTHING;
INSERT INTO partly (s, t) VALUES ('a', now()) ON CONFLICT (s) WHERE t > '2020-01-01' AND s = 'x' DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO partly (s, t) VALUES ('a', now()) ON CONFLICT (s) WHERE s = 'a' DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
CREATE UNIQUE INDEX ON partly (b) WHERE s IN ('new', 'open');
INSERT INTO partly (b, s) VALUES (1, 'new') ON CONFLICT (b) WHERE s = 'open' DO NOTHING;
--> 1 row
INSERT INTO partly (b, s) VALUES (1, 'new') ON CONFLICT (b) WHERE s IN ('open', 'new') DO NOTHING;
INSERT INTO partly (b, s) VALUES (1, 'new') ON CONFLICT (b) WHERE s IN ('open', 'done') DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
SELECT a, b, s FROM partly ORDER BY 1, 2, 3;
--> (a int4, b int4, s text)
--> 1 | 1 | NULL
--> 1 | 7 | met
--> NULL | 1 | new
--> NULL | NULL | a
--> NULL | NULL | x

-- xmax says which rows were there.
CREATE TABLE xm(id int PRIMARY KEY, v int, UNIQUE(v));
INSERT INTO xm VALUES (1,1) RETURNING xmax = 0 as inserted, xmax;
--> (inserted bool, xmax xid)
--> t | 0
INSERT INTO xm VALUES (1,2),(2,3) ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING id, (xmax = 0) as inserted, v, xmax <> 0 u, (xmax::text::bigint > 0) w;
--> (id int4, inserted bool, v int4, u bool, w bool)
--> 1 | f | 2 | t | t
--> 2 | t | 3 | f | f
INSERT INTO xm VALUES (3,9),(4,10) ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING id, (xmax = 0) as inserted;
--> (id int4, inserted bool)
--> 3 | t
--> 4 | t
INSERT INTO xm SELECT g, g+100 FROM generate_series(1,6) g ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING id, xmax = 0;
--> (id int4, ?column? bool)
--> 1 | f
--> 2 | f
--> 3 | f
--> 4 | f
--> 5 | t
--> 6 | t
INSERT INTO xm VALUES (7,9) ON CONFLICT DO NOTHING RETURNING xmax = 0;
--> (?column? bool)
--> t
WITH u as (INSERT INTO xm VALUES (7,9),(1,55) ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING (xmax = 0) ins) SELECT ins, count(*) FROM u GROUP BY 1 ORDER BY 1;
--> (ins bool, count int8)
--> f | 2
CREATE UNIQUE INDEX xe ON xm (abs(v));
INSERT INTO xm VALUES (7,10),(8,12) ON CONFLICT (id) DO UPDATE SET v = excluded.v RETURNING id, xmax = 0, v;
--> (id int4, ?column? bool, v int4)
--> 7 | f | 10
--> 8 | t | 12
DROP TABLE xm;

-- Parameters and variables confirm a partial index.
create table tickets (k int, state varchar(9), gone bool, n int8);
create unique index on tickets (k) where state in ('new', 'open') and not gone;
prepare raise_ticket(varchar, bool) as insert into tickets values (1, 'new', false, 0) on conflict (k) where state = $1 and gone = $2 do update set n = tickets.n + 1 returning n;
execute raise_ticket('new', false);
--> (n int8)
--> 0
execute raise_ticket('open', false);
--> (n int8)
--> 1
execute raise_ticket('closed', false);
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
execute raise_ticket('new', true);
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
execute raise_ticket(null, false);
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
create unique index on tickets (n) where n > 0;
do $$ declare least_n int := 5; begin insert into tickets values (2, 'new', false, 1) on conflict (n) where n >= least_n do update set k = 3; end $$;
insert into tickets values (3, 'new', false, 7) on conflict (k) where state = 'new' and gone = false do nothing;
select * from tickets;
--> (k int4, state varchar, gone bool, n int8)
--> 3 | new | f | 1

-- A negated test confirms the index of its opposite.
create table opposites (a int, b int, c int, live bool, s text);
create unique index on opposites (a) where live;
create unique index on opposites (b) where s not like 'z%';
create unique index on opposites (c) where not s ~ 'z' and live <> true;
insert into opposites values (1, 1, 1, true, 'x') on conflict (a) where live <> false do nothing;
--> 1 row
insert into opposites values (1, 1, 1, true, 'x') on conflict (a) where live <> true do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into opposites values (2, 1, 1, true, 'x') on conflict (b) where not (s like 'z%') do nothing;
insert into opposites values (2, 1, 1, true, 'x') on conflict (b) where not (s not like 'z%') do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
insert into opposites values (2, 2, 1, false, 'x') on conflict (c) where s !~ 'z' and not live do nothing;
--> 1 row
