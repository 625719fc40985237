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
