-- USING reads a column that its statement drops. The constraints and indexes of that column no longer count.
CREATE TABLE x (a int, b int CHECK (b > a), UNIQUE (a, b));
INSERT INTO x VALUES (1, 2), (2, 3);
--> 2 rows
ALTER TABLE x DROP b, ALTER a TYPE bigint USING b + 5;
SELECT * FROM x ORDER BY a;
--> (a int8)
--> 7
--> 8
CREATE TABLE y (a int, b int NOT NULL, g int GENERATED ALWAYS AS (a * 2) STORED, s serial PRIMARY KEY, i int GENERATED ALWAYS AS IDENTITY);
INSERT INTO y VALUES (1, 2);
--> 1 row
CREATE UNIQUE INDEX ON y ((a + b));
CREATE VIEW yv AS SELECT a, b FROM y;
ALTER TABLE y ALTER a TYPE text USING concat(a, b, g, s, i), DROP b, DROP g, DROP s, DROP i;
--> ERROR | 2BP01 | cannot drop column b of table y because other objects depend on it
--> detail: view yv depends on column b of table y
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER TABLE y ALTER a TYPE text USING concat(a, b, g, s, i), DROP b CASCADE, DROP g, DROP s, DROP i;
--> NOTICE | 00000 | drop cascades to view yv
INSERT INTO y VALUES ('z');
--> 1 row
SELECT * FROM y ORDER BY a;
--> (a text)
--> 12211
--> z
SELECT relname FROM pg_class WHERE relnamespace = current_schema::regnamespace ORDER BY 1;
--> (relname name)
--> x
--> y
CREATE TABLE z (a int, b int, c int, g int GENERATED ALWAYS AS (a + b) STORED, CHECK (c < b), UNIQUE (a, b)) PARTITION BY LIST (a);
CREATE TABLE z1 PARTITION OF z DEFAULT;
INSERT INTO z VALUES (1, 2, 1);
--> 1 row
BEGIN;
ALTER TABLE z DROP b CASCADE, ADD b text DEFAULT 'n', ALTER c TYPE text USING b || '/' || g;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to column g of table z¶drop cascades to column g of table z1
INSERT INTO z VALUES (1, 'x');
--> 1 row
SELECT * FROM z ORDER BY c;
--> (a int4, c text, b text)
--> 1 | 2/3 | n
--> 1 | x | n
ROLLBACK;
INSERT INTO z VALUES (1, 2, 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "z1_a_b_key"
--> detail: Key (a, b)=(1, 2) already exists.
--> schema: types_from_dropped_columns
--> table: z1
--> constraint: z1_a_b_key
INSERT INTO z VALUES (2, 3, 0);
--> 1 row
SELECT * FROM z ORDER BY a;
--> (a int4, b int4, c int4, g int4)
--> 1 | 2 | 1 | 3
--> 2 | 3 | 0 | 5
