-- A greater length or precision rewrites no rows.
CREATE TABLE t (n numeric(5, 1) UNIQUE CHECK (n > 0), s timestamp(2), u timestamp, i interval(2), b varbit(3), v varchar(3), c char(3));
CREATE INDEX ON t ((n * 2));
INSERT INTO t VALUES (1.26, '2020-01-01 00:00:00.126', '2020-01-01 00:00:00.123456', '1.126 s', '101', 'abc', 'a');
--> 1 row
ALTER TABLE t ADD m numeric(3, 1) DEFAULT 1.55;
CREATE FUNCTION tell() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''rewrite''; END';
CREATE EVENT TRIGGER tell ON table_rewrite EXECUTE FUNCTION tell();
ALTER TABLE t ALTER n TYPE numeric(8, 1), ALTER s TYPE timestamp(4), ALTER u TYPE timestamp(6), ALTER i TYPE interval(4), ALTER b TYPE varbit(5);
ALTER TABLE t ALTER v TYPE varchar(9) USING v::varchar(9), ALTER m TYPE numeric USING m, ALTER c TYPE bpchar;
INSERT INTO t VALUES (123456.78, '2020-01-01 00:00:00.12346', NULL, '1.12346 s', '10101', 'abcdefg', 'abcd', 0.001);
--> 1 row
INSERT INTO t VALUES (1.3);
--> ERROR | 23505 | duplicate key value violates unique constraint "t_n_key"
--> detail: Key (n)=(1.3) already exists.
--> schema: widened_columns
--> table: t
--> constraint: t_n_key
SELECT * FROM t ORDER BY n;
--> (n numeric, s timestamp, u timestamp, i interval, b varbit, v varchar, c bpchar, m numeric)
--> 1.3 | 2020-01-01 00:00:00.13 | 2020-01-01 00:00:00.123456 | 00:00:01.13 | 101 | abc | «a  » | 1.6
--> 123456.8 | 2020-01-01 00:00:00.1235 | NULL | 00:00:01.1235 | 10101 | abcdefg | abcd | 0.001
SELECT sum(m), max(n) FROM t WHERE n * 2 > 2;
--> (sum numeric, max numeric)
--> 1.601 | 123456.8
ALTER TABLE t ALTER n TYPE numeric(9, 2);
--> NOTICE | 00000 | rewrite
ALTER TABLE t ALTER u TYPE timestamp(5);
--> NOTICE | 00000 | rewrite
ALTER TABLE t ALTER v TYPE varchar(9) USING v::varchar(2);
--> NOTICE | 00000 | rewrite
ALTER TABLE t ALTER v TYPE varchar(9) USING c;
--> NOTICE | 00000 | rewrite
ALTER TABLE t ALTER i TYPE interval minute;
--> NOTICE | 00000 | rewrite
SELECT * FROM t ORDER BY n;
--> (n numeric, s timestamp, u timestamp, i interval, b varbit, v varchar, c bpchar, m numeric)
--> 1.30 | 2020-01-01 00:00:00.13 | 2020-01-01 00:00:00.12346 | 00:00:00 | 101 | a | «a  » | 1.6
--> 123456.80 | 2020-01-01 00:00:00.1235 | NULL | 00:00:00 | 10101 | abcd | abcd | 0.001
CREATE TABLE z (a timestamp(3) PRIMARY KEY, b timestamp DEFAULT '2020-01-01');
CREATE INDEX ON z (b);
INSERT INTO z VALUES ('2020-06-01 12:00'), ('infinity');
--> 2 rows
SET TIME ZONE 'UTC';
ALTER TABLE z ALTER a TYPE timestamptz, ALTER b TYPE timestamptz USING b::timestamptz;
SET TIME ZONE 'Europe/London';
INSERT INTO z VALUES ('2020-06-01 13:00') ON CONFLICT DO NOTHING;
SELECT * FROM z WHERE b = '2020-01-01' ORDER BY a;
--> (a timestamptz, b timestamptz)
--> 2020-06-01 13:00:00+01 | 2020-01-01 00:00:00+00
--> infinity | 2020-01-01 00:00:00+00
ALTER TABLE z ALTER a TYPE timestamp(3);
--> NOTICE | 00000 | rewrite
SELECT a FROM z ORDER BY a;
--> (a timestamp)
--> 2020-06-01 13:00:00
--> infinity
RESET TIME ZONE;
DROP EVENT TRIGGER tell;

-- A key that loses its width still ignores blanks at its end.
CREATE TABLE codes (code char(3) UNIQUE);
INSERT INTO codes VALUES ('a');
--> 1 row
ALTER TABLE codes ALTER code TYPE bpchar;
INSERT INTO codes VALUES ('a'), ('b'), ('b ') ON CONFLICT DO NOTHING;
--> 1 row
