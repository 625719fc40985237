-- By range, with keys, checks and defaults passed on.
CREATE TABLE m (at date NOT NULL, place int DEFAULT 7, v float8 CHECK (v > 0), note text) PARTITION BY RANGE (at);
INSERT INTO m VALUES ('2024-01-05', 1, 1.5, 'none');
--> ERROR | 23514 | no partition of relation "m" found for row
--> detail: Partition key of the failing row contains (at) = (2024-01-05).
--> schema: partitions
--> table: m
CREATE TABLE m1 PARTITION OF m FOR VALUES FROM ('2024-01-01') TO ('2024-02-01');
CREATE TABLE m2 PARTITION OF m (place NOT NULL, CHECK (place < 100)) FOR VALUES FROM ('2024-02-01') TO ('2024-03-01');
CREATE TABLE mx PARTITION OF m FOR VALUES FROM ('2024-01-15') TO ('2024-02-15');
--> ERROR | 42P17 | partition "mx" would overlap partition "m1"
--> position: 49
CREATE TABLE mx PARTITION OF m FOR VALUES FROM ('2024-05-15') TO ('2024-02-15');
--> ERROR | 42P17 | empty range bound specified for partition "mx"
--> position: 49
--> detail: Specified lower bound ('2024-05-15') is greater than or equal to upper bound ('2024-02-15').
CREATE TABLE mx PARTITION OF m FOR VALUES IN ('2024-05-15');
--> ERROR | 42P16 | invalid bound specification for a range partition
--> position: 43
CREATE TABLE mx PARTITION OF m1 FOR VALUES FROM ('2024-05-15') TO ('2024-06-15');
--> ERROR | 42P17 | "m1" is not partitioned
INSERT INTO m VALUES ('2024-01-05', 1, 1.5, 'first'), ('2024-02-05', 2, 2.5, 'second'), ('2024-01-06', DEFAULT, 3, NULL) RETURNING *;
--> (at date, place int4, v float8, note text)
--> 2024-01-05 | 1 | 1.5 | first
--> 2024-02-05 | 2 | 2.5 | second
--> 2024-01-06 | 7 | 3 | NULL
INSERT INTO m VALUES ('2024-03-05', 1, 1.5, 'outside');
--> ERROR | 23514 | no partition of relation "m" found for row
--> detail: Partition key of the failing row contains (at) = (2024-03-05).
--> schema: partitions
--> table: m
INSERT INTO m VALUES (NULL, 1, 1.5, 'null');
--> ERROR | 23514 | no partition of relation "m" found for row
--> detail: Partition key of the failing row contains (at) = (null).
--> schema: partitions
--> table: m
INSERT INTO m VALUES ('2024-02-05', NULL, 1.5, 'null');
--> ERROR | 23502 | null value in column "place" of relation "m2" violates not-null constraint
--> detail: Failing row contains (2024-02-05, null, 1.5, null).
--> schema: partitions
--> table: m2
--> column: place
INSERT INTO m VALUES ('2024-02-05', 200, 1.5, 'large');
--> ERROR | 23514 | new row for relation "m2" violates check constraint "m2_place_check"
--> detail: Failing row contains (2024-02-05, 200, 1.5, large).
--> schema: partitions
--> table: m2
--> constraint: m2_place_check
INSERT INTO m VALUES ('2024-02-05', 2, -1, 'negative');
--> ERROR | 23514 | new row for relation "m2" violates check constraint "m_v_check"
--> detail: Failing row contains (2024-02-05, 2, -1, negative).
--> schema: partitions
--> table: m2
--> constraint: m_v_check
INSERT INTO m1 VALUES ('2024-02-05', 2, 1, 'wrong partition');
--> ERROR | 23514 | new row for relation "m1" violates partition constraint
--> detail: Failing row contains (2024-02-05, 2, 1, wrong partition).
--> schema: partitions
--> table: m1
SELECT tableoid::regclass, * FROM m ORDER BY at;
--> (tableoid regclass, at date, place int4, v float8, note text)
--> m1 | 2024-01-05 | 1 | 1.5 | first
--> m1 | 2024-01-06 | 7 | 3 | NULL
--> m2 | 2024-02-05 | 2 | 2.5 | second
SELECT count(*), sum(v) FROM m WHERE at >= '2024-02-01';
--> (count int8, sum float8)
--> 1 | 2.5
SELECT * FROM m1 ORDER BY at;
--> (at date, place int4, v float8, note text)
--> 2024-01-05 | 1 | 1.5 | first
--> 2024-01-06 | 7 | 3 | NULL
SELECT * FROM ONLY m;
--> (at date, place int4, v float8, note text)

-- Updates that move rows.
UPDATE m SET v = v + 1 WHERE place = 1 RETURNING *;
--> (at date, place int4, v float8, note text)
--> 2024-01-05 | 1 | 2.5 | first
UPDATE m SET at = at + 31 WHERE note = 'first' RETURNING *;
--> (at date, place int4, v float8, note text)
--> 2024-02-05 | 1 | 2.5 | first
SELECT tableoid::regclass, * FROM m ORDER BY at, note;
--> (tableoid regclass, at date, place int4, v float8, note text)
--> m1 | 2024-01-06 | 7 | 3 | NULL
--> m2 | 2024-02-05 | 1 | 2.5 | first
--> m2 | 2024-02-05 | 2 | 2.5 | second
UPDATE m SET at = '2025-01-01';
--> ERROR | 23514 | no partition of relation "m" found for row
--> detail: Partition key of the failing row contains (at) = (2025-01-01).
--> schema: partitions
--> table: m
UPDATE m1 SET at = '2024-02-07';
--> ERROR | 23514 | new row for relation "m1" violates partition constraint
--> detail: Failing row contains (2024-02-07, 7, 3, null).
--> schema: partitions
--> table: m1
DELETE FROM m WHERE note = 'first' RETURNING note, at;
--> (note text, at date)
--> first | 2024-02-05
UPDATE m SET note = x.t FROM (VALUES (2, 'two'), (7, 'seven')) x(p, t) WHERE m.place = x.p RETURNING m.at, x.t;
--> (at date, t text)
--> 2024-01-06 | seven
--> 2024-02-05 | two
SELECT * FROM m ORDER BY at;
--> (at date, place int4, v float8, note text)
--> 2024-01-06 | 7 | 3 | seven
--> 2024-02-05 | 2 | 2.5 | two

-- The default partition.
CREATE TABLE md PARTITION OF m DEFAULT;
CREATE TABLE me PARTITION OF m DEFAULT;
--> ERROR | 42P17 | partition "me" conflicts with existing default partition "md"
--> position: 32
INSERT INTO m VALUES ('2024-03-05', 1, 1.5, 'outside');
--> 1 row
CREATE TABLE m3 PARTITION OF m FOR VALUES FROM ('2024-03-01') TO ('2024-04-01');
--> ERROR | 23514 | updated partition constraint for default partition "md" would be violated by some row
--> schema: partitions
--> table: md
CREATE TABLE m4 PARTITION OF m FOR VALUES FROM ('2024-04-01') TO ('2024-05-01');
INSERT INTO md VALUES ('2024-04-05', 1, 1.5, 'inside');
--> ERROR | 23514 | new row for relation "md" violates partition constraint
--> detail: Failing row contains (2024-04-05, 1, 1.5, inside).
--> schema: partitions
--> table: md
SELECT tableoid::regclass, at FROM m ORDER BY at;
--> (tableoid regclass, at date)
--> m1 | 2024-01-06
--> m2 | 2024-02-05
--> md | 2024-03-05

-- Keys.
CREATE TABLE k (a int, b int, c text) PARTITION BY LIST (a);
CREATE TABLE k1 PARTITION OF k FOR VALUES IN (1, 2);
CREATE TABLE kn PARTITION OF k FOR VALUES IN (NULL, 3);
CREATE TABLE kx PARTITION OF k FOR VALUES IN (2);
--> ERROR | 42P17 | partition "kx" would overlap partition "k1"
--> position: 47
ALTER TABLE k ADD PRIMARY KEY (b);
--> ERROR | 0A000 | unique constraint on partitioned table must include all partitioning columns
--> detail: PRIMARY KEY constraint on table "k" lacks column "a" which is part of the partition key.
ALTER TABLE k ADD UNIQUE (a, b);
INSERT INTO k VALUES (1, 1, 'x'), (2, 1, 'y'), (NULL, 1, 'z'), (3, 3, 'w');
--> 4 rows
INSERT INTO k VALUES (1, 1, 'again');
--> ERROR | 23505 | duplicate key value violates unique constraint "k1_a_b_key"
--> detail: Key (a, b)=(1, 1) already exists.
--> schema: partitions
--> table: k1
--> constraint: k1_a_b_key
INSERT INTO k VALUES (1, 1, 'again'), (3, 4, 'new') ON CONFLICT (a, b) DO UPDATE SET c = excluded.c || k.c;
--> 2 rows
INSERT INTO k VALUES (1, 1, 'again') ON CONFLICT DO NOTHING;
INSERT INTO k VALUES (4, 1, 'none');
--> ERROR | 23514 | no partition of relation "k" found for row
--> detail: Partition key of the failing row contains (a) = (4).
--> schema: partitions
--> table: k
SELECT tableoid::regclass, * FROM k ORDER BY a, b;
--> (tableoid regclass, a int4, b int4, c text)
--> k1 | 1 | 1 | againx
--> k1 | 2 | 1 | y
--> kn | 3 | 3 | w
--> kn | 3 | 4 | new
--> kn | NULL | 1 | z
CREATE INDEX ON k (c);
CREATE TABLE k5 PARTITION OF k FOR VALUES IN (5);
SELECT tablename, indexname, indexdef FROM pg_indexes WHERE schemaname = current_schema AND tablename LIKE 'k%' ORDER BY 1, 2;
--> (tablename name, indexname name, indexdef text)
--> k | k_a_b_key | CREATE UNIQUE INDEX k_a_b_key ON ONLY partitions.k USING btree (a, b)
--> k | k_c_idx | CREATE INDEX k_c_idx ON ONLY partitions.k USING btree (c)
--> k1 | k1_a_b_key | CREATE UNIQUE INDEX k1_a_b_key ON partitions.k1 USING btree (a, b)
--> k1 | k1_c_idx | CREATE INDEX k1_c_idx ON partitions.k1 USING btree (c)
--> k5 | k5_a_b_key | CREATE UNIQUE INDEX k5_a_b_key ON partitions.k5 USING btree (a, b)
--> k5 | k5_c_idx | CREATE INDEX k5_c_idx ON partitions.k5 USING btree (c)
--> kn | kn_a_b_key | CREATE UNIQUE INDEX kn_a_b_key ON partitions.kn USING btree (a, b)
--> kn | kn_c_idx | CREATE INDEX kn_c_idx ON partitions.kn USING btree (c)
DROP INDEX k5_c_idx;
--> ERROR | 2BP01 | cannot drop index k5_c_idx because index k_c_idx requires it
--> hint: You can drop index k_c_idx instead.
DROP INDEX k_c_idx;
SELECT count(*) FROM pg_indexes WHERE schemaname = current_schema AND tablename LIKE 'k%';
--> (count int8)
--> 4

-- Attached and detached; nested.
CREATE TABLE k9 (c text, b int, a int);
INSERT INTO k9 VALUES ('nine', 9, 9), ('ten', 10, 10);
--> 2 rows
ALTER TABLE k ATTACH PARTITION k9 FOR VALUES IN (9);
--> ERROR | 23514 | partition constraint of relation "k9" is violated by some row
--> schema: partitions
--> table: k9
DELETE FROM k9 WHERE a = 10;
--> 1 row
ALTER TABLE k ATTACH PARTITION k9 FOR VALUES IN (9);
INSERT INTO k VALUES (9, 99, 'n') RETURNING *;
--> (a int4, b int4, c text)
--> 9 | 99 | n
SELECT * FROM k9 ORDER BY b;
--> (c text, b int4, a int4)
--> nine | 9 | 9
--> n | 99 | 9
SELECT * FROM k WHERE a = 9 ORDER BY b;
--> (a int4, b int4, c text)
--> 9 | 9 | nine
--> 9 | 99 | n
UPDATE k SET a = 9 WHERE a = 5 OR a = 3 RETURNING *;
--> (a int4, b int4, c text)
--> 9 | 3 | w
--> 9 | 4 | new
ALTER TABLE k DETACH PARTITION k9;
SELECT count(*) FROM k;
--> (count int8)
--> 3
SELECT count(*) FROM k9;
--> (count int8)
--> 4
ALTER TABLE k DETACH PARTITION k9;
--> ERROR | 42P01 | relation "k9" is not a partition of relation "k"
CREATE TABLE n (a int, b int) PARTITION BY RANGE (a);
CREATE TABLE n1 PARTITION OF n FOR VALUES FROM (MINVALUE) TO (10) PARTITION BY LIST (b);
CREATE TABLE n11 PARTITION OF n1 FOR VALUES IN (1);
CREATE TABLE n12 PARTITION OF n1 DEFAULT;
CREATE TABLE n2 PARTITION OF n FOR VALUES FROM (10) TO (MAXVALUE);
INSERT INTO n SELECT g, g % 3 FROM generate_series(-5, 20) g;
--> 26 rows
SELECT tableoid::regclass, count(*) FROM n GROUP BY 1 ORDER BY tableoid::regclass::text;
--> (tableoid regclass, count int8)
--> n11 | 3
--> n12 | 12
--> n2 | 11
SELECT * FROM n WHERE a = 7;
--> (a int4, b int4)
--> 7 | 1
UPDATE n SET a = a + 10 WHERE b = 1;
--> 7 rows
SELECT tableoid::regclass, count(*) FROM n GROUP BY 1 ORDER BY tableoid::regclass::text;
--> (tableoid regclass, count int8)
--> n12 | 12
--> n2 | 14
SELECT relid::regclass, parentrelid::regclass, isleaf, level FROM pg_partition_tree('n') ORDER BY relid::regclass::text;
--> (relid regclass, parentrelid regclass, isleaf bool, level int4)
--> n | NULL | f | 0
--> n1 | n | f | 1
--> n11 | n1 | t | 2
--> n12 | n1 | t | 2
--> n2 | n | t | 1
SELECT relid::regclass FROM pg_partition_ancestors('n11');
--> (relid regclass)
--> n11
--> n1
--> n
SELECT pg_partition_root('n11');
--> (pg_partition_root regclass)
--> n
TRUNCATE n1;
SELECT count(*) FROM n;
--> (count int8)
--> 14

-- By hash.
CREATE TABLE h (a int, t text, u bigint) PARTITION BY HASH (a, t);
CREATE TABLE h0 PARTITION OF h FOR VALUES WITH (MODULUS 3, REMAINDER 0);
CREATE TABLE h1 PARTITION OF h FOR VALUES WITH (MODULUS 3, REMAINDER 1);
CREATE TABLE h2 PARTITION OF h FOR VALUES WITH (MODULUS 3, REMAINDER 2);
CREATE TABLE h3 PARTITION OF h FOR VALUES WITH (MODULUS 3, REMAINDER 2);
--> ERROR | 42P17 | partition "h3" would overlap partition "h2"
--> position: 43
INSERT INTO h SELECT g, CASE WHEN g % 5 > 0 THEN 'text ' || g * 1000003 END, g FROM generate_series(1, 200) g;
--> 200 rows
SELECT tableoid::regclass, count(*), sum(a) FROM h GROUP BY 1 ORDER BY tableoid::regclass::text;
--> (tableoid regclass, count int8, sum int8)
--> h0 | 60 | 5610
--> h1 | 74 | 7658
--> h2 | 66 | 6832
CREATE TABLE hh (a bigint) PARTITION BY HASH (a);
CREATE TABLE hh0 PARTITION OF hh FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE hh1 PARTITION OF hh FOR VALUES WITH (MODULUS 4, REMAINDER 1);
CREATE TABLE hh3 PARTITION OF hh FOR VALUES WITH (MODULUS 4, REMAINDER 3);
INSERT INTO hh SELECT g * 10000000000 FROM generate_series(-50, 50) g;
--> 101 rows
SELECT tableoid::regclass, count(*), sum(a) FROM hh GROUP BY 1 ORDER BY tableoid::regclass::text;
--> (tableoid regclass, count int8, sum numeric)
--> hh0 | 49 | -920000000000
--> hh1 | 29 | 1160000000000
--> hh3 | 23 | -240000000000

-- Catalogs.
SELECT relname, relkind, relispartition, relhassubclass, pg_get_expr(relpartbound, oid) FROM pg_class WHERE relnamespace = current_schema::regnamespace AND relkind IN ('r', 'p') ORDER BY 1;
--> (relname name, relkind char, relispartition bool, relhassubclass bool, pg_get_expr text)
--> h | p | f | t | NULL
--> h0 | r | t | f | FOR VALUES WITH (modulus 3, remainder 0)
--> h1 | r | t | f | FOR VALUES WITH (modulus 3, remainder 1)
--> h2 | r | t | f | FOR VALUES WITH (modulus 3, remainder 2)
--> hh | p | f | t | NULL
--> hh0 | r | t | f | FOR VALUES WITH (modulus 2, remainder 0)
--> hh1 | r | t | f | FOR VALUES WITH (modulus 4, remainder 1)
--> hh3 | r | t | f | FOR VALUES WITH (modulus 4, remainder 3)
--> k | p | f | t | NULL
--> k1 | r | t | f | FOR VALUES IN (1, 2)
--> k5 | r | t | f | FOR VALUES IN (5)
--> k9 | r | f | f | NULL
--> kn | r | t | f | FOR VALUES IN (NULL, 3)
--> m | p | f | t | NULL
--> m1 | r | t | f | FOR VALUES FROM ('2024-01-01') TO ('2024-02-01')
--> m2 | r | t | f | FOR VALUES FROM ('2024-02-01') TO ('2024-03-01')
--> m4 | r | t | f | FOR VALUES FROM ('2024-04-01') TO ('2024-05-01')
--> md | r | t | f | DEFAULT
--> n | p | f | t | NULL
--> n1 | p | t | t | FOR VALUES FROM (MINVALUE) TO (10)
--> n11 | r | t | f | FOR VALUES IN (1)
--> n12 | r | t | f | DEFAULT
--> n2 | r | t | f | FOR VALUES FROM (10) TO (MAXVALUE)
SELECT partrelid::regclass, partstrat, partnatts, partdefid::regclass, partattrs, pg_get_partkeydef(partrelid) FROM pg_partitioned_table WHERE partrelid::regclass::text IN ('m', 'k', 'n', 'n1', 'h') ORDER BY partrelid::regclass::text;
--> (partrelid regclass, partstrat char, partnatts int2, partdefid regclass, partattrs int2vector, pg_get_partkeydef text)
--> h | h | 2 | - | 1 2 | HASH (a, t)
--> k | l | 1 | - | 1 | LIST (a)
--> m | r | 1 | md | 1 | RANGE (at)
--> n | r | 1 | - | 1 | RANGE (a)
--> n1 | l | 1 | n12 | 2 | LIST (b)
SELECT inhrelid::regclass, inhparent::regclass, inhseqno FROM pg_inherits WHERE inhparent IN ('m'::regclass, 'n'::regclass, 'n1'::regclass) ORDER BY inhrelid::regclass::text;
--> (inhrelid regclass, inhparent regclass, inhseqno int4)
--> m1 | m | 1
--> m2 | m | 1
--> m4 | m | 1
--> md | m | 1
--> n1 | n | 1
--> n11 | n1 | 1
--> n12 | n1 | 1
--> n2 | n | 1
SELECT attname, attislocal, attinhcount FROM pg_attribute WHERE attrelid = 'm1'::regclass AND attnum > 0 ORDER BY attnum;
--> (attname name, attislocal bool, attinhcount int4)
--> at | f | 1
--> place | f | 1
--> v | f | 1
--> note | f | 1
SELECT conname, contype, conislocal, coninhcount FROM pg_constraint WHERE conrelid IN ('m1'::regclass, 'm2'::regclass, 'k1'::regclass) ORDER BY conrelid::regclass::text, 1;
--> (conname name, contype char, conislocal bool, coninhcount int4)
--> k1_a_b_key | u | f | 1
--> m_v_check | c | f | 1
--> m2_place_check | c | t | 0
--> m_v_check | c | f | 1

-- Changes of the parent reach the partitions.
ALTER TABLE m ADD COLUMN more int DEFAULT 3 CHECK (more < 9);
SELECT at, more FROM m1;
--> (at date, more int4)
--> 2024-01-06 | 3
INSERT INTO m (at, more) VALUES ('2024-01-09', 10);
--> ERROR | 23514 | new row for relation "m1" violates check constraint "m_more_check"
--> detail: Failing row contains (2024-01-09, 7, null, null, 10).
--> schema: partitions
--> table: m1
--> constraint: m_more_check
ALTER TABLE m RENAME COLUMN more TO rest;
SELECT rest FROM m1;
--> (rest int4)
--> 3
ALTER TABLE m1 DROP COLUMN rest;
--> ERROR | 42P16 | cannot drop inherited column "rest"
ALTER TABLE m1 RENAME COLUMN rest TO more;
--> ERROR | 42P16 | cannot rename inherited column "rest"
ALTER TABLE m ALTER COLUMN rest TYPE bigint;
ALTER TABLE m DROP COLUMN rest;
SELECT * FROM m1;
--> (at date, place int4, v float8, note text)
--> 2024-01-06 | 7 | 3 | seven
ALTER TABLE m ADD CONSTRAINT short CHECK (length(note) < 3);
--> ERROR | 23514 | check constraint "short" of relation "m1" is violated by some row
--> schema: partitions
--> table: m1
--> constraint: short
ALTER TABLE m ADD CONSTRAINT short CHECK (length(note) < 30);
ALTER TABLE m1 DROP CONSTRAINT short;
--> ERROR | 42P16 | cannot drop inherited constraint "short" of relation "m1"
ALTER TABLE m DROP CONSTRAINT short;
SELECT count(*) FROM pg_constraint WHERE conname = 'short';
--> (count int8)
--> 0
ALTER TABLE ONLY m ADD COLUMN x int;
--> ERROR | 42P16 | column must be added to child tables too
COPY m TO STDOUT;
--> ERROR | 42809 | cannot copy from partitioned table "m"
--> hint: Try the COPY (SELECT ...) TO variant.

-- Triggers and foreign keys.
CREATE TABLE heard (n serial, op text, on_table text, level text);
CREATE FUNCTION hear() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO heard (op, on_table, level) VALUES (TG_OP, TG_TABLE_NAME, TG_LEVEL); RETURN NULL; END';
CREATE TRIGGER hear_rows AFTER INSERT OR UPDATE OR DELETE ON k FOR EACH ROW EXECUTE FUNCTION hear();
CREATE TRIGGER hear_statements AFTER INSERT OR UPDATE OR DELETE ON k EXECUTE FUNCTION hear();
INSERT INTO k VALUES (5, 50, 'fifty');
--> 1 row
UPDATE k SET c = 'f' WHERE b = 50;
--> 1 row
UPDATE k SET a = 2 WHERE b = 50;
--> 1 row
DELETE FROM k WHERE b = 50;
--> 1 row
INSERT INTO k1 VALUES (1, 51, 'direct');
--> 1 row
SELECT op, on_table, level FROM heard ORDER BY n;
--> (op text, on_table text, level text)
--> INSERT | k5 | ROW
--> INSERT | k | STATEMENT
--> UPDATE | k5 | ROW
--> UPDATE | k | STATEMENT
--> DELETE | k5 | ROW
--> INSERT | k1 | ROW
--> UPDATE | k | STATEMENT
--> DELETE | k1 | ROW
--> DELETE | k | STATEMENT
--> INSERT | k1 | ROW
CREATE TABLE places (id int PRIMARY KEY);
INSERT INTO places VALUES (1), (2), (3), (4), (51);
--> 5 rows
DELETE FROM k WHERE b > 51;
ALTER TABLE k ADD FOREIGN KEY (b) REFERENCES places ON DELETE CASCADE;
INSERT INTO k VALUES (1, 77, 'no place');
--> ERROR | 23503 | insert or update on table "k1" violates foreign key constraint "k_b_fkey"
--> detail: Key (b)=(77) is not present in table "places".
--> schema: partitions
--> table: k1
--> constraint: k_b_fkey
DELETE FROM places WHERE id = 51;
--> 1 row
SELECT a, b FROM k ORDER BY 1, 2;
--> (a int4, b int4)
--> 1 | 1
--> 2 | 1
--> NULL | 1

-- Dropped.
DROP TABLE m1;
SELECT count(*) FROM m;
--> (count int8)
--> 2
DROP TABLE m;
SELECT count(*) FROM pg_class WHERE relnamespace = current_schema::regnamespace AND relname LIKE 'm%';
--> (count int8)
--> 0
CREATE TABLE bad (a int) PARTITION BY RANGE (b);
--> ERROR | 42703 | column "b" named in partition key does not exist
--> position: 46
CREATE TABLE bad (a int) PARTITION BY CIRCLE (a);
--> ERROR | 22023 | unrecognized partitioning strategy "circle"
CREATE TABLE bad (a int, b int, PRIMARY KEY (a)) PARTITION BY RANGE (b);
--> ERROR | 0A000 | unique constraint on partitioned table must include all partitioning columns
--> detail: PRIMARY KEY constraint on table "bad" lacks column "b" which is part of the partition key.
CREATE TABLE bad PARTITION OF places DEFAULT;
--> ERROR | 42P17 | "places" is not partitioned

-- Rows are locked where they are.
CREATE TABLE l (a int PRIMARY KEY, b int) PARTITION BY RANGE (a);
CREATE TABLE l1 PARTITION OF l FOR VALUES FROM (0) TO (10);
CREATE TABLE l2 PARTITION OF l FOR VALUES FROM (10) TO (20);
INSERT INTO l SELECT g, g FROM generate_series(0, 19) g;
--> 20 rows
SELECT * FROM l WHERE a IN (3, 13) ORDER BY a FOR UPDATE;
--> (a int4, b int4)
--> 3 | 3
--> 13 | 13
SELECT l.b, x FROM l JOIN generate_series(8, 11) x ON x = l.a ORDER BY 1 FOR SHARE OF l SKIP LOCKED;
--> (b int4, x int4)
--> 8 | 8
--> 9 | 9
--> 10 | 10
--> 11 | 11
SELECT count(*) FROM (SELECT FROM l LIMIT 15 FOR UPDATE) s;
--> (count int8)
--> 15

-- RETURNING knows the partition that a row is in now.
CREATE TABLE w (k int, v text) PARTITION BY RANGE (k);
CREATE TABLE w1 PARTITION OF w FOR VALUES FROM (0) TO (10);
CREATE TABLE w2 (v text, k int);
ALTER TABLE w ATTACH PARTITION w2 FOR VALUES FROM (10) TO (20);
INSERT INTO w VALUES (1, 'a'), (11, 'b') RETURNING tableoid::regclass, *;
--> (tableoid regclass, k int4, v text)
--> w1 | 1 | a
--> w2 | 11 | b
UPDATE w SET k = k + 10 WHERE k = 1 RETURNING tableoid::regclass, *;
--> (tableoid regclass, k int4, v text)
--> w2 | 11 | a
UPDATE w SET v = upper(v) RETURNING tableoid::regclass, *;
--> (tableoid regclass, k int4, v text)
--> w2 | 11 | B
--> w2 | 11 | A
DELETE FROM w RETURNING tableoid::regclass, *;
--> (tableoid regclass, k int4, v text)
--> w2 | 11 | B
--> w2 | 11 | A

-- What others inherit from can be no partition.
CREATE TABLE heirless (a int) PARTITION BY RANGE (a);
CREATE TABLE ancestor (a int);
CREATE TABLE heir () INHERITS (ancestor);
ALTER TABLE heirless ATTACH PARTITION ancestor FOR VALUES FROM (1) TO (2);
--> ERROR | 42809 | cannot attach inheritance parent as partition
ALTER TABLE heirless ATTACH PARTITION heir FOR VALUES FROM (1) TO (2);
--> ERROR | 42809 | cannot attach inheritance child as partition
CREATE TABLE viewed (id int, spare int, v int) PARTITION BY LIST (id);
CREATE TABLE viewed_1 PARTITION OF viewed DEFAULT;
INSERT INTO viewed VALUES (1, 2, 3);
--> 1 row
CREATE VIEW viewing AS SELECT id, v FROM viewed;
ALTER TABLE viewed DROP COLUMN spare;
SELECT * FROM viewing;
--> (id int4, v int4)
--> 1 | 3
