-- A transaction reads its own rows in the order of indexes after they have gone to files.
CREATE TABLE jobs (id int PRIMARY KEY, due int, owner text);
INSERT INTO jobs SELECT g, g * 7919 % 40009, 'o' || g % 50 FROM generate_series(1, 3000) g;
--> 3000 rows
BEGIN;
INSERT INTO jobs SELECT g, g * 7919 % 40009, 'o' || g % 50 FROM generate_series(12000, 3001, -1) g;
--> 9000 rows
CHECKPOINT;
SAVEPOINT undone;
INSERT INTO jobs SELECT g, -g, 'o1' FROM generate_series(20001, 23000) g;
--> 3000 rows
CHECKPOINT;
CREATE INDEX jobs_due ON jobs (due);
SELECT id, due FROM jobs ORDER BY due LIMIT 2;
--> (id int4, due int4)
--> 23000 | -23000
--> 22999 | -22999
ROLLBACK TO undone;
INSERT INTO jobs SELECT g, g * 7919 % 40009, NULL FROM generate_series(12001, 15000) g;
--> 3000 rows
CHECKPOINT;
INSERT INTO jobs VALUES (15001, 0, 'o7'), (15002, NULL, 'o7');
--> 2 rows
CREATE INDEX ON jobs (due);
CREATE INDEX ON jobs (owner, due DESC);
SELECT id, due FROM jobs ORDER BY due LIMIT 4;
--> (id int4, due int4)
--> 15001 | 0
--> 12080 | 1
--> 8311 | 4
--> 4542 | 7
SELECT id, due FROM jobs ORDER BY due DESC LIMIT 3;
--> (id int4, due int4)
--> 15002 | NULL
--> 3769 | 40006
--> 7538 | 40003
SELECT id FROM jobs ORDER BY id DESC LIMIT 4;
--> (id int4)
--> 15002
--> 15001
--> 15000
--> 14999
SELECT id FROM jobs WHERE id > 2998 ORDER BY id LIMIT 4;
--> (id int4)
--> 2999
--> 3000
--> 3001
--> 3002
SELECT id, due FROM jobs WHERE owner = 'o7' ORDER BY due DESC LIMIT 3;
--> (id int4, due int4)
--> 15002 | NULL
--> 11307 | 40000
--> 207 | 38873
SELECT min(due), max(due), min(id), max(id) FROM jobs;
--> (min int4, max int4, min int4, max int4)
--> 0 | 40006 | 1 | 15002

-- Deleted rows are passed, and come back with a rollback.
SAVEPOINT taken;
DELETE FROM jobs WHERE due < 2000;
--> 751 rows
SELECT id, due FROM jobs ORDER BY due LIMIT 3;
--> (id int4, due int4)
--> 6644 | 2001
--> 2875 | 2004
--> 14955 | 2005
UPDATE jobs SET due = -1 WHERE id = (SELECT id FROM jobs ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id;
--> (id int4)
--> 6644
SELECT id, due FROM jobs ORDER BY due LIMIT 2;
--> (id int4, due int4)
--> 6644 | -1
--> 2875 | 2004
ROLLBACK TO taken;
SELECT id, due FROM jobs ORDER BY due LIMIT 3;
--> (id int4, due int4)
--> 15001 | 0
--> 12080 | 1
--> 8311 | 4

-- A cursor does not see what is written after it was declared.
DECLARE early CURSOR FOR SELECT id, due FROM jobs ORDER BY due;
FETCH 2 FROM early;
--> (id int4, due int4)
--> 15001 | 0
--> 12080 | 1
UPDATE jobs SET due = due + 50000 WHERE due < 20;
--> 8 rows
CHECKPOINT;
FETCH 2 FROM early;
--> (id int4, due int4)
--> 8311 | 4
--> 4542 | 7
CLOSE early;
COMMIT;
SELECT id, due FROM jobs ORDER BY due LIMIT 3;
--> (id int4, due int4)
--> 1546 | 20
--> 13626 | 21
--> 9857 | 24
SELECT count(*), sum(due) FROM jobs WHERE owner = 'o7' AND due < 9000;
--> (count int8, sum int8)
--> 57 | 247961
