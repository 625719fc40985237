-- How often a write calls a function of a policy or of a partition key.

CREATE ROLE cow_user;
GRANT USAGE ON SCHEMA calls_of_writes TO cow_user;
CREATE SEQUENCE calls;
GRANT ALL ON calls TO cow_user;
CREATE FUNCTION counted(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql
  AS $$ BEGIN PERFORM nextval('calls_of_writes.calls'); RETURN n; END $$;
CREATE FUNCTION calls_of(command text) RETURNS bigint LANGUAGE plpgsql
  AS $$ BEGIN PERFORM setval('calls', 1); EXECUTE command; RETURN currval('calls') - 1; END $$;

-- A policy for all commands is asked once about a row, though the statement both reads and writes.
CREATE TABLE t (id int PRIMARY KEY, k int, v int);
INSERT INTO t SELECT g, g, 0 FROM generate_series(1, 10) g;
--> 10 rows
ALTER TABLE t ENABLE ROW LEVEL SECURITY;
CREATE POLICY opens ON t USING (counted(k) > 0);
CREATE POLICY closes ON t AS RESTRICTIVE USING (counted(k) < 100);
GRANT ALL ON t TO cow_user;
SET ROLE cow_user;
SELECT calls_of('UPDATE t SET v = v + 1');
--> (calls_of int8)
--> 40
SELECT calls_of('INSERT INTO t VALUES (1, 1, 1) ON CONFLICT (id) DO UPDATE SET v = 5');
--> (calls_of int8)
--> 6
SELECT calls_of('INSERT INTO t VALUES (11, 1, 1) RETURNING id');
--> (calls_of int8)
--> 2
UPDATE t SET k = k + 100;
--> ERROR | 42501 | new row violates row-level security policy "closes" for table "t"
UPDATE t SET k = -k;
--> ERROR | 42501 | new row violates row-level security policy for table "t"
SELECT calls_of('DELETE FROM t RETURNING id');
--> (calls_of int8)
--> 22
RESET ROLE;

-- A row is not tried on one partition after the other.
CREATE TABLE ranged (k int) PARTITION BY RANGE (counted(k));
CREATE TABLE listed (k int) PARTITION BY LIST (counted(k));
CREATE TABLE hashed (k int, s text) PARTITION BY HASH (s, counted(k));
DO $$ BEGIN
  FOR i IN 0..11 LOOP
    EXECUTE format('CREATE TABLE ranged%s PARTITION OF ranged FOR VALUES FROM (%1$s) TO (%s)', i, i + 1);
    EXECUTE format('CREATE TABLE listed%s PARTITION OF listed FOR VALUES IN (%1$s)', i);
    EXECUTE format('CREATE TABLE hashed%s PARTITION OF hashed FOR VALUES WITH (MODULUS %s, REMAINDER %s)',
      i, CASE WHEN i < 4 THEN 8 ELSE 16 END, CASE WHEN i < 8 THEN i ELSE i + 4 END);
  END LOOP;
END $$;
SELECT calls_of('INSERT INTO ranged SELECT g % 12 FROM generate_series(1, 60) g') <= 4 * 60;
--> (?column? bool)
--> t
SELECT calls_of('INSERT INTO listed SELECT g % 12 FROM generate_series(1, 60) g') <= 3 * 60;
--> (?column? bool)
--> t
SELECT calls_of('INSERT INTO hashed SELECT nullif(g, 7), nullif(g % 5, 0) FROM generate_series(1, 60) g') <= 2 * 60;
--> (?column? bool)
--> t
SELECT tableoid::regclass::text, count(*), sum(k) FROM hashed GROUP BY 1 ORDER BY 1;
--> (tableoid text, count int8, sum int8)
--> hashed0 | 10 | 371
--> hashed1 | 5 | 148
--> hashed10 | 4 | 141
--> hashed11 | 6 | 178
--> hashed2 | 2 | 29
--> hashed3 | 6 | 232
--> hashed4 | 5 | 170
--> hashed5 | 3 | 57
--> hashed6 | 4 | 146
--> hashed7 | 8 | 215
--> hashed8 | 5 | 111
--> hashed9 | 2 | 25
INSERT INTO ranged VALUES (1), (12);
--> ERROR | 23514 | no partition of relation "ranged" found for row
--> detail: Partition key of the failing row contains (counted(k)) = (12).
--> schema: calls_of_writes
--> table: ranged
INSERT INTO listed VALUES (1), (NULL);
--> ERROR | 23514 | no partition of relation "listed" found for row
--> detail: Partition key of the failing row contains (counted(k)) = (null).
--> schema: calls_of_writes
--> table: listed

DROP OWNED BY cow_user;
DROP ROLE cow_user;
