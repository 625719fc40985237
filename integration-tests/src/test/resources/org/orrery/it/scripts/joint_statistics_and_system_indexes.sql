-- What ANALYZE finds for statistics objects; indexes of catalogs; the parts of built-in classes and aggregates.
CREATE TABLE t (a int, b int, c text);
INSERT INTO t SELECT g % 4, g % 2, CASE WHEN g % 4 > 0 THEN 'x "' END FROM generate_series(1, 40) g;
--> 40 rows
CREATE STATISTICS s1 (ndistinct, dependencies) ON a, b, (a + b) FROM t;
CREATE STATISTICS s2 (mcv) ON b, c FROM t;
ANALYZE t;
SELECT statistics_name, attnames, exprs, kinds, n_distinct::text, dependencies::text FROM pg_stats_ext ORDER BY 1;
--> (statistics_name name, attnames _name, exprs _text, kinds _char, n_distinct text, dependencies text)
--> s1 | {a,b} | {"(a + b)"} | {d,f,e} | {"1, 2": 4, "1, -1": 4, "2, -1": 4, "1, 2, -1": 4} | {"1 => 2": 1.000000, "1 => -1": 1.000000, "-1 => 1": 0.500000, "-1 => 2": 0.500000, "1, 2 => -1": 1.000000, "1, -1 => 2": 1.000000, "2, -1 => 1": 1.000000}
--> s2 | {b,c} | NULL | {m} | NULL | NULL
SELECT most_common_vals, most_common_val_nulls, most_common_freqs, most_common_base_freqs FROM pg_stats_ext WHERE statistics_name = 's2';
--> (most_common_vals _text, most_common_val_nulls _bool, most_common_freqs _float8, most_common_base_freqs _float8)
--> {{1,"x \""},{0,"x \""},{0,NULL}} | {{f,f},{f,f},{f,t}} | {0.5,0.25,0.25} | {0.375,0.375,0.125}
SELECT expr, n_distinct, most_common_freqs FROM pg_stats_ext_exprs;
--> (expr text, n_distinct float4, most_common_freqs _float4)
--> (a + b) | 3 | {0.5,0.25,0.25}
SET ROLE pg_read_all_data;
SELECT count(*) FROM pg_stats_ext;
--> (count int8)
--> 0
RESET ROLE;
ANALYZE t (b, c);
--> WARNING | 42P17 | statistics object "joint_statistics_and_system_indexes.s1" could not be computed for relation "joint_statistics_and_system_indexes.t"
ALTER TABLE t ALTER c TYPE name;
SELECT statistics_name FROM pg_stats_ext;
--> (statistics_name name)
--> s1
CREATE TABLE child () INHERITS (t);
INSERT INTO child VALUES (9, 9);
--> 1 row
ANALYZE t;
SELECT inherited, n_distinct::text FROM pg_stats_ext WHERE statistics_name = 's1' ORDER BY 1;
--> (inherited bool, n_distinct text)
--> f | {"1, 2": 4, "1, -1": 4, "2, -1": 4, "1, 2, -1": 4}
--> t | {"1, 2": 5, "1, -1": 5, "2, -1": 5, "1, 2, -1": 5}
SELECT indexdef FROM pg_indexes WHERE tablename = 'pg_class' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX pg_class_tblspc_relfilenode_index ON pg_catalog.pg_class USING btree (reltablespace, relfilenode)
--> CREATE UNIQUE INDEX pg_class_oid_index ON pg_catalog.pg_class USING btree (oid)
--> CREATE UNIQUE INDEX pg_class_relname_nsp_index ON pg_catalog.pg_class USING btree (relname, relnamespace)
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'pg_am'::regclass ORDER BY 1;
--> (conname name, pg_get_constraintdef text)
--> pg_am_name_index | UNIQUE (amname)
--> pg_am_oid_index | PRIMARY KEY (oid)
REINDEX INDEX pg_class_oid_index;
DROP INDEX pg_class_oid_index;
--> ERROR | 42501 | permission denied: "pg_class_oid_index" is a system catalog
SELECT amproc FROM pg_amproc WHERE amprocfamily = 424 ORDER BY amprocnum;
--> (amproc regproc)
--> btboolcmp
--> btequalimage
SELECT aggtransfn, aggfinalfn, agginitval FROM pg_aggregate WHERE aggfnoid = 'avg(int)'::regprocedure;
--> (aggtransfn regproc, aggfinalfn regproc, agginitval text)
--> int4_avg_accum | int8_avg | {0,0}
SELECT oprrest, oprjoin FROM pg_operator WHERE oid = '<(int,int)'::regoperator;
--> (oprrest regproc, oprjoin regproc)
--> scalarltsel | scalarltjoinsel
REINDEX INDEX CONCURRENTLY pg_class_oid_index;
--> ERROR | 0A000 | cannot reindex system catalogs concurrently
-- An object over values without an order, which PostgreSQL refuses, does not stop ANALYZE.
CREATE TABLE loose (a int, b json);
INSERT INTO loose VALUES (1, '1'), (1, '2');
--> 2 rows
DO $$ BEGIN CREATE STATISTICS s3 ON a, b FROM loose; CREATE STATISTICS s4 ON a, (ROW(b)) FROM loose; EXCEPTION WHEN feature_not_supported THEN NULL; END $$;
ANALYZE loose;
CREATE TABLE parted (a oid) PARTITION BY HASH (a);
CREATE INDEX parted_a ON parted (a);
ALTER INDEX parted_a ATTACH PARTITION pg_class_oid_index;
--> ERROR | 55000 | cannot attach index "pg_class_oid_index" as a partition of index "parted_a"
--> detail: Index "pg_class_oid_index" is not an index on any partition of table "parted".
