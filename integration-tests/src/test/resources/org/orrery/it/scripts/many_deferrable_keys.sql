-- Among many written rows, those with a repeated key are found, by the equality of the key's type.
CREATE TABLE amounts (note text, n numeric, code text, UNIQUE (code, n) INITIALLY DEFERRED);
INSERT INTO amounts SELECT 'first', g, 'a' FROM generate_series(1, 9000) g UNION ALL SELECT 'null', NULL, 'a' FROM generate_series(1, 100);
--> 9100 rows
INSERT INTO amounts SELECT 'stored', g, 'b' FROM generate_series(1, 9000) g UNION ALL SELECT 'stored', 77.00, 'a';
--> ERROR | 23505 | duplicate key value violates unique constraint "amounts_code_n_key"
--> detail: Key (code, n)=(a, 77.00) already exists.
--> schema: many_deferrable_keys
--> table: amounts
--> constraint: amounts_code_n_key
INSERT INTO amounts SELECT 'written', g, 'b' FROM generate_series(1, 9000) g UNION ALL SELECT 'written', 8999.0, 'b';
--> ERROR | 23505 | duplicate key value violates unique constraint "amounts_code_n_key"
--> detail: Key (code, n)=(b, 8999.0) already exists.
--> schema: many_deferrable_keys
--> table: amounts
--> constraint: amounts_code_n_key
BEGIN;
INSERT INTO amounts SELECT 'mended', g, 'a' FROM generate_series(9000, 18000) g;
--> 9001 rows
SAVEPOINT s;
SET CONSTRAINTS ALL IMMEDIATE;
--> ERROR | 23505 | duplicate key value violates unique constraint "amounts_code_n_key"
--> detail: Key (code, n)=(a, 9000) already exists.
--> schema: many_deferrable_keys
--> table: amounts
--> constraint: amounts_code_n_key
ROLLBACK TO s;
DELETE FROM amounts WHERE n = 9000 AND note = 'first';
--> 1 row
COMMIT;
SELECT note, count(*) FROM amounts GROUP BY 1 ORDER BY 1;
--> (note text, count int8)
--> first | 8999
--> mended | 9001
--> null | 100

-- NULL is a value here.
CREATE TABLE nulls_alike (a int, b int, UNIQUE NULLS NOT DISTINCT (a, b) DEFERRABLE);
INSERT INTO nulls_alike SELECT g, NULL FROM generate_series(1, 9000) g;
--> 9000 rows
INSERT INTO nulls_alike SELECT g, NULL FROM generate_series(9000, 18000) g;
--> ERROR | 23505 | duplicate key value violates unique constraint "nulls_alike_a_b_key"
--> detail: Key (a, b)=(9000, null) already exists.
--> schema: many_deferrable_keys
--> table: nulls_alike
--> constraint: nulls_alike_a_b_key

-- Only rows that pass the predicate count, whatever else they have in its columns.
CREATE TABLE ranked (rank int, k int, EXCLUDE (k WITH =) WHERE (rank > 0));
INSERT INTO ranked SELECT g % 2, g / 2 FROM generate_series(1, 9000) g;
--> 9000 rows
INSERT INTO ranked SELECT 2, g FROM generate_series(4499, 14000) g;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "ranked_k_excl"
--> detail: Key (k)=(4499) conflicts with existing key (k)=(4499).
--> schema: many_deferrable_keys
--> table: ranked
--> constraint: ranked_k_excl
INSERT INTO ranked SELECT 2, g FROM generate_series(4500, 14000) g;
--> 9501 rows

-- Keys that are equal by their collation alone.
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TABLE cased (name text COLLATE any_case UNIQUE DEFERRABLE);
INSERT INTO cased SELECT 'a' || g FROM generate_series(1, 9000) g UNION ALL SELECT 'A5';
--> ERROR | 23505 | duplicate key value violates unique constraint "cased_name_key"
--> detail: Key (name)=(A5) already exists.
--> schema: many_deferrable_keys
--> table: cased
--> constraint: cased_name_key

-- The least and the greatest key count, and a NULL beside them.
CREATE TABLE bounded (k int, day date, UNIQUE NULLS NOT DISTINCT (k, day) DEFERRABLE);
INSERT INTO bounded VALUES (1, '2020-01-01'), (20000, 'infinity'), (NULL, '2020-01-01');
--> 3 rows
INSERT INTO bounded SELECT g, '2020-01-01' FROM generate_series(1, 9000) g;
--> ERROR | 23505 | duplicate key value violates unique constraint "bounded_k_day_key"
--> detail: Key (k, day)=(1, 2020-01-01) already exists.
--> schema: many_deferrable_keys
--> table: bounded
--> constraint: bounded_k_day_key
INSERT INTO bounded SELECT g, 'infinity' FROM generate_series(11000, 20000) g;
--> ERROR | 23505 | duplicate key value violates unique constraint "bounded_k_day_key"
--> detail: Key (k, day)=(20000, infinity) already exists.
--> schema: many_deferrable_keys
--> table: bounded
--> constraint: bounded_k_day_key
INSERT INTO bounded SELECT nullif(g, 5), '2020-01-01' FROM generate_series(2, 9000) g;
--> ERROR | 23505 | duplicate key value violates unique constraint "bounded_k_day_key"
--> detail: Key (k, day)=(null, 2020-01-01) already exists.
--> schema: many_deferrable_keys
--> table: bounded
--> constraint: bounded_k_day_key

-- In a much larger table the repeated key may come last.
CREATE TABLE larger (k int UNIQUE DEFERRABLE);
INSERT INTO larger SELECT 2 * g FROM generate_series(1, 40000) g;
--> 40000 rows
INSERT INTO larger SELECT 9 * g + (g + 1) % 2 FROM generate_series(1, 8900) g UNION ALL SELECT 80000;
--> ERROR | 23505 | duplicate key value violates unique constraint "larger_k_key"
--> detail: Key (k)=(80000) already exists.
--> schema: many_deferrable_keys
--> table: larger
--> constraint: larger_k_key
