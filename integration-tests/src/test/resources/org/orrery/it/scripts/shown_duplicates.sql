-- A duplicate key is shown in the session's time zone and styles.
SET TIME ZONE 'Asia/Tokyo';
SET IntervalStyle = iso_8601;
CREATE TYPE mood AS ENUM ('ok');
CREATE TABLE t (a timestamptz, b interval, c numeric, d mood, e float4, f text[], g bool, UNIQUE NULLS NOT DISTINCT (a, b, c, d, e, f, g));
INSERT INTO t SELECT '2020-01-01 09:00', '1 day', 1.50, 'ok', 0.1, '{x}', NULL FROM generate_series(1, 2);
--> ERROR | 23505 | duplicate key value violates unique constraint "t_a_b_c_d_e_f_g_key"
--> detail: Key (a, b, c, d, e, f, g)=(2020-01-01 09:00:00+09, P1D, 1.50, ok, 0.1, {x}, null) already exists.
--> schema: shown_duplicates
--> table: t
--> constraint: t_a_b_c_d_e_f_g_key
RESET TIME ZONE;
RESET IntervalStyle;

-- A key's expressions are shown with few parentheses.
CREATE TABLE plain_keys (a int, b varchar);
INSERT INTO plain_keys VALUES (1, 'x'), (1, 'y');
--> 2 rows
CREATE UNIQUE INDEX ON plain_keys ((a * 2 + 1));
--> ERROR | 23505 | could not create unique index "plain_keys_expr_idx"
--> detail: Key ((a * 2 + 1))=(3) is duplicated.
--> schema: shown_duplicates
--> table: plain_keys
--> constraint: plain_keys_expr_idx
CREATE UNIQUE INDEX ON plain_keys (lower(b));
INSERT INTO plain_keys VALUES (2, 'X');
--> ERROR | 23505 | duplicate key value violates unique constraint "plain_keys_lower_idx"
--> detail: Key (lower(b::text))=(x) already exists.
--> schema: shown_duplicates
--> table: plain_keys
--> constraint: plain_keys_lower_idx
ALTER TABLE plain_keys ADD EXCLUDE ((a * 2 + ascii(b)) WITH =);
INSERT INTO plain_keys VALUES (0, 'z');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "plain_keys_expr_excl"
--> detail: Key ((a * 2 + ascii(b::text)))=(122) conflicts with existing key ((a * 2 + ascii(b::text)))=(122).
--> schema: shown_duplicates
--> table: plain_keys
--> constraint: plain_keys_expr_excl
