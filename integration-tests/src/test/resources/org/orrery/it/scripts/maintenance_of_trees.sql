CREATE TABLE p (k int, v text) PARTITION BY LIST (k);
CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1);
CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2);
CREATE TABLE h (k int PRIMARY KEY, v text);
CREATE TABLE h1 () INHERITS (h);
CREATE MATERIALIZED VIEW m AS SELECT 1 AS a;
--> 1 row
CREATE VIEW w AS SELECT 1 AS a;
INSERT INTO p VALUES (1, 'a'), (2, 'b'), (2, NULL);
--> 3 rows
INSERT INTO h VALUES (1, 'a');
--> 1 row
INSERT INTO h1 VALUES (2, NULL);
--> 1 row

-- LOCK reaches the tables below, unless it says ONLY.
BEGIN;
LOCK p, ONLY h IN SHARE MODE;
SELECT relation::regclass::text FROM pg_locks WHERE mode = 'ShareLock' AND relation IS NOT NULL AND pid = pg_backend_pid() ORDER BY 1;
--> (relation text)
--> h
--> p
--> p1
--> p2
LOCK m;
--> ERROR | 42809 | cannot lock relation "m"
--> detail: This operation is not supported for materialized views.
ROLLBACK;

-- ANALYZE looks at the named columns, at partitions, and at parents with their children.
ANALYZE p (v), h;
SELECT relname, reltuples FROM pg_class WHERE oid IN ('p'::regclass, 'p1'::regclass, 'p2'::regclass) ORDER BY 1;
--> (relname name, reltuples float4)
--> p | 3
--> p1 | 1
--> p2 | 2
SELECT tablename, attname, inherited, null_frac FROM pg_stats WHERE schemaname = current_schema ORDER BY 1, 2, 3;
--> (tablename name, attname name, inherited bool, null_frac float4)
--> h | k | f | 0
--> h | k | t | 0
--> h | v | f | 0
--> h | v | t | 0.5
--> p | v | t | 0.33333334
--> p1 | v | f | 0
--> p2 | v | f | 0.5
ANALYZE h (k, k);
--> ERROR | 42701 | column "k" of relation "h" appears more than once
ANALYZE h (missing);
--> ERROR | 42703 | column "missing" of relation "h" does not exist
VACUUM w, h_pkey;
--> WARNING | 01000 | skipping "w" --- cannot vacuum non-tables or special system tables
--> WARNING | 01000 | skipping "h_pkey" --- cannot vacuum non-tables or special system tables

-- Options.
VACUUM (FREEZE, ANALYZE false, SKIP_LOCKED, INDEX_CLEANUP auto, PARALLEL 0) h;
VACUUM h (k);
--> ERROR | 0A000 | ANALYZE option must be specified when a column list is provided
VACUUM (PARALLEL) h;
--> ERROR | 42601 | parallel option requires a value between 0 and 1024
--> position: 9
VACUUM (PARALLEL -1) h;
--> ERROR | 42601 | parallel workers for vacuum must be between 0 and 1024
--> position: 9
VACUUM (FULL, PARALLEL 2) h;
--> ERROR | 0A000 | VACUUM FULL cannot be performed in parallel
VACUUM (FULL, DISABLE_PAGE_SKIPPING) h;
--> ERROR | 0A000 | VACUUM option DISABLE_PAGE_SKIPPING cannot be used with FULL
VACUUM (FULL, PROCESS_TOAST off) h;
--> ERROR | 0A000 | PROCESS_TOAST required with VACUUM FULL
VACUUM (ANALYZE 3) h;
--> ERROR | 42601 | analyze requires a Boolean value
ANALYZE (FULL) h;
--> ERROR | 42601 | unrecognized ANALYZE option "full"
--> position: 10

create table by_no_index (a int);
cluster by_no_index using by_no_index;
--> ERROR | 42809 | "by_no_index" is not an index
drop routine missing(int);
--> ERROR | 42883 | function missing(integer) does not exist
