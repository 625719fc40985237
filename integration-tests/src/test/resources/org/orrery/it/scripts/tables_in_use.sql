-- A table cannot be redefined by a function of a statement that uses it.
CREATE FUNCTION run(q text) RETURNS int LANGUAGE plpgsql AS $$BEGIN EXECUTE q; RETURN 1; END$$;
CREATE TABLE u (a int);
INSERT INTO u VALUES (1);
--> 1 row
SELECT run('TRUNCATE u') FROM u;
--> ERROR | 55006 | cannot TRUNCATE "u" because it is being used by active queries in this session
--> context: SQL statement "TRUNCATE u"¶PL/pgSQL function run(text) line 1 at EXECUTE
SELECT run('ALTER TABLE u ADD b int') FROM u;
--> ERROR | 55006 | cannot ALTER TABLE "u" because it is being used by active queries in this session
--> context: SQL statement "ALTER TABLE u ADD b int"¶PL/pgSQL function run(text) line 1 at EXECUTE
SELECT run('CREATE INDEX ON u (a)') FROM u;
--> ERROR | 55006 | cannot CREATE INDEX "u" because it is being used by active queries in this session
--> context: SQL statement "CREATE INDEX ON u (a)"¶PL/pgSQL function run(text) line 1 at EXECUTE
SELECT run('DROP TABLE u') FROM u;
--> ERROR | 55006 | cannot DROP TABLE "u" because it is being used by active queries in this session
--> context: SQL statement "DROP TABLE u"¶PL/pgSQL function run(text) line 1 at EXECUTE
SELECT run('ALTER TABLE ' || 'u'::regclass || ' ADD b int');
--> (run int4)
--> 1
CREATE MATERIALIZED VIEW m AS SELECT 1 AS a;
--> 1 row
SELECT run('REFRESH MATERIALIZED VIEW m') FROM m;
--> ERROR | 55006 | cannot REFRESH MATERIALIZED VIEW "m" because it is being used by active queries in this session
--> context: SQL statement "REFRESH MATERIALIZED VIEW m"¶PL/pgSQL function run(text) line 1 at EXECUTE
SELECT run('REFRESH MATERIALIZED VIEW m') FROM u;
--> (run int4)
--> 1

-- The row would go to the default partition, although the new partition is for it.
CREATE TABLE p (k int) PARTITION BY LIST (k);
CREATE TABLE p0 PARTITION OF p DEFAULT;
INSERT INTO p SELECT run('CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)');
--> ERROR | 55006 | cannot CREATE TABLE .. PARTITION OF "p" because it is being used by active queries in this session
--> context: SQL statement "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)"¶PL/pgSQL function run(text) line 1 at EXECUTE
INSERT INTO p VALUES (2);
--> 1 row
SELECT run('TRUNCATE p0') FROM p0;
--> ERROR | 55006 | cannot TRUNCATE "p0" because it is being used by active queries in this session
--> context: SQL statement "TRUNCATE p0"¶PL/pgSQL function run(text) line 1 at EXECUTE

-- A query need not read a partition of a partition.
CREATE TABLE p3 PARTITION OF p FOR VALUES IN (3) PARTITION BY LIST (k);
CREATE TABLE p33 PARTITION OF p3 FOR VALUES IN (3);
SELECT run('TRUNCATE p33') FROM p WHERE k = 2;
--> (run int4)
--> 1

-- A key stays while checks of it are put off.
CREATE TABLE k (a int PRIMARY KEY);
CREATE TABLE r (a int REFERENCES k DEFERRABLE INITIALLY DEFERRED);
INSERT INTO k VALUES (1);
--> 1 row
BEGIN;
DELETE FROM k;
--> 1 row
ALTER TABLE r DROP CONSTRAINT r_a_fkey;
--> ERROR | 55006 | cannot ALTER TABLE "k" because it has pending trigger events
ROLLBACK;
ALTER TABLE r DROP CONSTRAINT r_a_fkey;

-- The query of a command uses its tables too.
CREATE TABLE source (a int);
INSERT INTO source VALUES (1);
--> 1 row
COPY (SELECT run('TRUNCATE source') FROM source) TO '/dev/null';
--> ERROR | 55006 | cannot TRUNCATE "source" because it is being used by active queries in this session
--> context: SQL statement "TRUNCATE source"¶PL/pgSQL function run(text) line 1 at EXECUTE
CREATE TABLE copied AS SELECT run('ALTER TABLE source ADD b int') FROM source;
--> ERROR | 55006 | cannot ALTER TABLE "source" because it is being used by active queries in this session
--> context: SQL statement "ALTER TABLE source ADD b int"¶PL/pgSQL function run(text) line 1 at EXECUTE
CREATE MATERIALIZED VIEW kept AS SELECT run('TRUNCATE source') FROM source;
--> ERROR | 55006 | cannot TRUNCATE "source" because it is being used by active queries in this session
--> context: SQL statement "TRUNCATE source"¶PL/pgSQL function run(text) line 1 at EXECUTE
CREATE MATERIALIZED VIEW kept AS SELECT run('TRUNCATE source') FROM source WITH NO DATA;
REFRESH MATERIALIZED VIEW kept;
--> ERROR | 55006 | cannot TRUNCATE "source" because it is being used by active queries in this session
--> context: SQL statement "TRUNCATE source"¶PL/pgSQL function run(text) line 1 at EXECUTE
TRUNCATE source;

-- Partitions come and go under a query that only reads their table.
CREATE TABLE days (d int) PARTITION BY LIST (d);
CREATE TABLE day1 PARTITION OF days FOR VALUES IN (1);
INSERT INTO days VALUES (1);
--> 1 row
SELECT run('CREATE TABLE day2 PARTITION OF days FOR VALUES IN (' || max(d) + 1 || ')') FROM days;
--> (run int4)
--> 1
CREATE TABLE made AS SELECT run('CREATE TABLE day3 PARTITION OF days FOR VALUES IN (3)') FROM days;
--> 1 row
CREATE TABLE day4 AS SELECT 4 AS d;
--> 1 row
SELECT d, run('ALTER TABLE days ATTACH PARTITION day4 FOR VALUES IN (4)') FROM days;
--> (d int4, run int4)
--> 1 | 1
BEGIN;
DECLARE old_days CURSOR FOR SELECT d FROM days ORDER BY d;
ALTER TABLE days DETACH PARTITION day4;
CREATE TABLE day5 PARTITION OF days FOR VALUES IN (5);
INSERT INTO days VALUES (5);
--> 1 row
FETCH ALL old_days;
--> (d int4)
--> 1
--> 4
DROP TABLE day4;
--> ERROR | 55006 | cannot DROP TABLE "day4" because it is being used by active queries in this session
ROLLBACK;
