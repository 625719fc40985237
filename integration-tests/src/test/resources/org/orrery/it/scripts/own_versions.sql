-- Look-ups and ordered reads among rows that the same transaction has changed many times.
CREATE TABLE tallies (name text PRIMARY KEY, n int);
INSERT INTO tallies SELECT 't' || g, 0 FROM generate_series(1, 100) g;
--> 100 rows
CREATE FUNCTION raise(which text, times int) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  FOR i IN 1..times LOOP
    UPDATE tallies SET n = n + 1 WHERE name = which;
  END LOOP;
END $$;
BEGIN;
SELECT raise('t1', 70), raise('t2', 5);
--> (raise void, raise void)
--> «» | «»
DECLARE before CURSOR FOR SELECT * FROM tallies WHERE name = 't1';
SAVEPOINT half;
SELECT raise('t1', 10), raise('t3', 10);
--> (raise void, raise void)
--> «» | «»
DELETE FROM tallies WHERE name = 't2';
--> 1 row
SELECT * FROM tallies WHERE name IN ('t1', 't2', 't3') ORDER BY 1;
--> (name text, n int4)
--> t1 | 80
--> t3 | 10
FETCH ALL before;
--> (name text, n int4)
--> t1 | 70
ROLLBACK TO half;
SELECT raise('t1', 1);
--> (raise void)
--> «»
SELECT * FROM tallies WHERE name IN ('t1', 't2', 't3') ORDER BY 1;
--> (name text, n int4)
--> t1 | 71
--> t2 | 5
--> t3 | 0
SELECT * FROM tallies WHERE name = 't2';
--> (name text, n int4)
--> t2 | 5
COMMIT;
SELECT sum(n) FROM tallies;
--> (sum int8)
--> 76

CREATE TABLE jobs (id int PRIMARY KEY, state text, due int);
CREATE INDEX ON jobs (state, due);
INSERT INTO jobs SELECT g, 'new', g * 7 % 2500 FROM generate_series(1, 2500) g;
--> 2500 rows
CREATE FUNCTION work(times int) RETURNS int[] LANGUAGE plpgsql AS $$
DECLARE
  job jobs;
  dues int[];
BEGIN
  FOR i IN 1..times LOOP
    SELECT * INTO job FROM jobs WHERE state = 'new' ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED;
    UPDATE jobs SET state = (ARRAY['done', 'new', 'old'])[1 + i % 3], due = due + 4 WHERE id = job.id;
    dues := dues || job.due;
  END LOOP;
  RETURN dues;
END $$;
BEGIN;
SELECT work(20);
--> (work _int4)
--> {0,1,2,3,4,4,5,6,7,7,8,9,9,10,11,11,12,13,13,14}
SELECT due FROM jobs WHERE state = 'old' ORDER BY due DESC LIMIT 2;
--> (due int4)
--> 18
--> 16
SELECT due FROM jobs WHERE state = 'done' AND due > 6 ORDER BY due LIMIT 2;
--> (due int4)
--> 8
--> 11
ROLLBACK;
