-- Range partitions under a language's collation, and users' operator classes with their type's order.
CREATE COLLATION de (provider = icu, locale = 'de');
CREATE TABLE p (a text COLLATE de) PARTITION BY RANGE (a);
CREATE TABLE p2 PARTITION OF p FOR VALUES FROM ('C') TO ('e');
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM ('a') TO ('C');
CREATE TABLE p3 PARTITION OF p FOR VALUES FROM ('D') TO ('f');
--> ERROR | 42P17 | partition "p3" would overlap partition "p2"
--> position: 49
CREATE TABLE p3 PARTITION OF p FOR VALUES FROM ('Z') TO ('f');
--> ERROR | 42P17 | empty range bound specified for partition "p3"
--> position: 49
--> detail: Specified lower bound ('Z') is greater than or equal to upper bound ('f').
CREATE TABLE rest PARTITION OF p DEFAULT;
INSERT INTO p VALUES ('B'), ('ä'), ('D'), ('E'), ('c'), (NULL);
--> 6 rows
SELECT tableoid::regclass, a FROM p ORDER BY a;
--> (tableoid regclass, a text)
--> p1 | ä
--> p1 | B
--> p1 | c
--> p2 | D
--> rest | E
--> rest | NULL
SELECT a FROM p WHERE a IN ('B', 'D', 'E') ORDER BY a;
--> (a text)
--> B
--> D
--> E
SELECT a FROM p WHERE a COLLATE "C" < 'E' ORDER BY a;
--> (a text)
--> B
--> D
UPDATE p SET a = 'Ä' WHERE a = 'D' RETURNING tableoid::regclass;
--> (tableoid regclass)
--> p1
SELECT pg_get_partition_constraintdef('p1'::regclass);
--> (pg_get_partition_constraintdef text)
--> ((a IS NOT NULL) AND (a >= 'a'::text COLLATE de) AND (a < 'C'::text COLLATE de))
CREATE TABLE k (a text) PARTITION BY RANGE ((a COLLATE de));
CREATE TABLE k1 PARTITION OF k FOR VALUES FROM ('a') TO ('C');
ALTER COLLATION de RENAME TO german;
INSERT INTO k VALUES ('B');
--> 1 row
INSERT INTO k VALUES ('C');
--> ERROR | 23514 | no partition of relation "k" found for row
--> detail: Partition key of the failing row contains (a) = (C).
--> schema: orders_of_partition_keys
--> table: k
SELECT a, pg_get_partkeydef('k'::regclass) FROM k WHERE a < 'a';
--> (a text, pg_get_partkeydef text)
--> B | RANGE (a COLLATE german)
CREATE OPERATOR CLASS same_ops FOR TYPE int USING btree AS OPERATOR 1 <, OPERATOR 3 =, FUNCTION 1 btint4cmp(int, int);
CREATE TABLE u (a int, b int);
CREATE UNIQUE INDEX ON u (a same_ops);
INSERT INTO u VALUES (1);
--> 1 row
INSERT INTO u VALUES (1);
--> ERROR | 23505 | duplicate key value violates unique constraint "u_a_idx"
--> detail: Key (a)=(1) already exists.
--> schema: orders_of_partition_keys
--> table: u
--> constraint: u_a_idx
INSERT INTO u VALUES (1) ON CONFLICT (a same_ops) DO UPDATE SET b = 2 RETURNING *;
--> (a int4, b int4)
--> 1 | 2
CREATE TABLE s (a int) PARTITION BY RANGE (a same_ops);
CREATE TABLE s1 PARTITION OF s FOR VALUES FROM (1) TO (5);
INSERT INTO s VALUES (2) RETURNING tableoid::regclass;
--> (tableoid regclass)
--> s1
CREATE TYPE span AS RANGE (subtype = int, subtype_opclass = same_ops);
DROP TABLE s, u;
DROP OPERATOR CLASS same_ops USING btree;
--> ERROR | 2BP01 | cannot drop operator class same_ops for access method btree because other objects depend on it
--> detail: type span depends on operator class same_ops for access method btree
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
