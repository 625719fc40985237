-- A prepared write to a partitioned table follows every change of a partition.

CREATE TABLE p (k int, v int) PARTITION BY RANGE (k);
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20) PARTITION BY LIST (v);
CREATE TABLE p2a PARTITION OF p2 FOR VALUES IN (1);
CREATE TABLE keys (v int PRIMARY KEY);
CREATE FUNCTION doubled() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.v := NEW.v * 2; RETURN NEW; END';
CREATE FUNCTION narrowed() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN ALTER TABLE p3 ADD CHECK (v < 5); RETURN NEW; END';
PREPARE put(int, int) AS INSERT INTO p VALUES ($1, $2) RETURNING tableoid::regclass::text, v;
PREPARE two(int, int) AS INSERT INTO p VALUES (9, $1), (29, $2);
PREPARE move(int, int) AS UPDATE p SET k = $2 WHERE k = $1 RETURNING tableoid::regclass::text, v;
EXECUTE put(1, 1);
--> (tableoid text, v int4)
--> p1 | 1
EXECUTE move(1, 11);
--> (tableoid text, v int4)
--> p2a | 1
CREATE TEMP TABLE unrelated ();
EXECUTE put(2, 2);
--> (tableoid text, v int4)
--> p1 | 2
EXECUTE put(12, 2);
--> ERROR | 23514 | no partition of relation "p2" found for row
--> detail: Partition key of the failing row contains (v) = (2).
--> schema: kept_plans_of_partitions
--> table: p2
CREATE TABLE p2b PARTITION OF p2 DEFAULT;
EXECUTE put(12, 2);
--> (tableoid text, v int4)
--> p2b | 2
ALTER TABLE p1 ADD CONSTRAINT small CHECK (v < 100);
EXECUTE put(3, 100);
--> ERROR | 23514 | new row for relation "p1" violates check constraint "small"
--> detail: Failing row contains (3, 100).
--> schema: kept_plans_of_partitions
--> table: p1
--> constraint: small
ALTER TABLE p1 DROP CONSTRAINT small;
EXECUTE put(3, 100);
--> (tableoid text, v int4)
--> p1 | 100
ALTER TABLE p1 ALTER v SET NOT NULL;
EXECUTE put(3, NULL);
--> ERROR | 23502 | null value in column "v" of relation "p1" violates not-null constraint
--> detail: Failing row contains (3, null).
--> schema: kept_plans_of_partitions
--> table: p1
--> column: v
CREATE UNIQUE INDEX once ON p1 (k);
EXECUTE put(3, 3);
--> ERROR | 23505 | duplicate key value violates unique constraint "once"
--> detail: Key (k)=(3) already exists.
--> schema: kept_plans_of_partitions
--> table: p1
--> constraint: once
EXECUTE move(11, 3);
--> ERROR | 23505 | duplicate key value violates unique constraint "once"
--> detail: Key (k)=(3) already exists.
--> schema: kept_plans_of_partitions
--> table: p1
--> constraint: once
DROP INDEX once;
CREATE TRIGGER doubled BEFORE INSERT ON p1 FOR EACH ROW EXECUTE FUNCTION doubled();
EXECUTE put(3, 3);
--> (tableoid text, v int4)
--> p1 | 6
EXECUTE move(11, 4);
--> (tableoid text, v int4)
--> p1 | 2
ALTER TABLE p1 DISABLE TRIGGER doubled;
EXECUTE put(3, 3);
--> (tableoid text, v int4)
--> p1 | 3
ALTER TABLE p1 ADD CONSTRAINT known FOREIGN KEY (v) REFERENCES keys NOT VALID;
EXECUTE put(3, 3);
--> ERROR | 23503 | insert or update on table "p1" violates foreign key constraint "known"
--> detail: Key (v)=(3) is not present in table "keys".
--> schema: kept_plans_of_partitions
--> table: p1
--> constraint: known
ALTER TABLE p1 DROP CONSTRAINT known;
TRUNCATE p1;
EXECUTE put(5, 5);
--> (tableoid text, v int4)
--> p1 | 5
BEGIN;
ALTER TABLE p DETACH PARTITION p1;
CREATE TABLE p0 (v int, k int);
ALTER TABLE p ATTACH PARTITION p0 FOR VALUES FROM (0) TO (10);
EXECUTE put(6, 7);
--> (tableoid text, v int4)
--> p0 | 7
SELECT * FROM p0;
--> (v int4, k int4)
--> 7 | 6
ROLLBACK;
EXECUTE put(6, 8);
--> (tableoid text, v int4)
--> p1 | 8
ALTER TABLE p DETACH PARTITION p2;
EXECUTE put(12, 1);
--> ERROR | 23514 | no partition of relation "p" found for row
--> detail: Partition key of the failing row contains (k) = (12).
--> schema: kept_plans_of_partitions
--> table: p
ALTER TABLE p ATTACH PARTITION p2 FOR VALUES FROM (30) TO (40);
--> ERROR | 23514 | partition constraint of relation "p2b" is violated by some row
--> schema: kept_plans_of_partitions
--> table: p2b
DELETE FROM p2;
--> 1 row
ALTER TABLE p ATTACH PARTITION p2 FOR VALUES FROM (30) TO (40);
EXECUTE put(32, 1);
--> (tableoid text, v int4)
--> p2a | 1

-- The change may come while the statement runs.
CREATE TABLE p3 PARTITION OF p FOR VALUES FROM (20) TO (30);
CREATE TRIGGER narrowed BEFORE INSERT ON p1 FOR EACH ROW WHEN (NEW.v = 0) EXECUTE FUNCTION narrowed();
EXECUTE two(1, 1);
--> 2 rows
DROP TABLE unrelated;
EXECUTE two(0, 7);
--> ERROR | 23514 | new row for relation "p3" violates check constraint "p3_v_check"
--> detail: Failing row contains (29, 7).
--> schema: kept_plans_of_partitions
--> table: p3
--> constraint: p3_v_check
EXECUTE two(1, 7);
--> 2 rows
SELECT tableoid::regclass::text, * FROM p ORDER BY k, v;
--> (tableoid text, k int4, v int4)
--> p1 | 5 | 5
--> p1 | 6 | 8
--> p1 | 9 | 1
--> p1 | 9 | 1
--> p3 | 29 | 1
--> p3 | 29 | 7
--> p2a | 32 | 1
