-- RETURNING and ON CONFLICT of hypertables that have dropped columns or are cut by something computed: a function or the time in a UUID.

CREATE TABLE by_id (gone int, id uuid NOT NULL PRIMARY KEY, dev text, n int);
ALTER TABLE by_id DROP COLUMN gone;
SELECT count(*) FROM create_hypertable('by_id', by_range('id', INTERVAL '1 day'));
--> (count int8)
--> 1

INSERT INTO by_id VALUES (to_uuidv7_boundary('2026-01-01'), 'a', 1) RETURNING *;
--> (id uuid, dev text, n int4)
--> 019b76da-a800-7000-8000-000000000000 | a | 1
INSERT INTO by_id VALUES (to_uuidv7_boundary('2026-01-01'), 'a', 1) ON CONFLICT (id) DO UPDATE SET n = by_id.n + 8 RETURNING *;
--> (id uuid, dev text, n int4)
--> 019b76da-a800-7000-8000-000000000000 | a | 9
INSERT INTO by_id VALUES (to_uuidv7_boundary('2026-01-01'), 'b', 1), (to_uuidv7_boundary('2026-01-05'), 'b', 1) ON CONFLICT DO NOTHING RETURNING dev, n, tableoid::regclass;
--> (dev text, n int4, tableoid regclass)
--> b | 1 | _timescaledb_internal._hyper_N_N_chunk
UPDATE by_id SET n = 3 WHERE dev = 'b' RETURNING *;
--> (id uuid, dev text, n int4)
--> 019b8b74-1800-7000-8000-000000000000 | b | 3

CREATE FUNCTION day_of(text) RETURNS timestamptz LANGUAGE sql IMMUTABLE AS $$ SELECT $1::timestamp AT TIME ZONE 'UTC' $$;
CREATE TABLE by_text (gone int, day text NOT NULL UNIQUE, n int);
ALTER TABLE by_text DROP COLUMN gone;
SELECT count(*) FROM create_hypertable('by_text', 'day', chunk_time_interval => INTERVAL '1 day', time_partitioning_func => 'day_of');
--> (count int8)
--> 1

INSERT INTO by_text VALUES ('2026-01-01', 1) RETURNING *;
--> (day text, n int4)
--> 2026-01-01 | 1
INSERT INTO by_text VALUES ('2026-01-01', 1), ('2026-01-05', 1) ON CONFLICT (day) DO UPDATE SET n = 7 RETURNING *, tableoid::regclass;
--> (day text, n int4, tableoid regclass)
--> 2026-01-01 | 7 | _timescaledb_internal._hyper_N_N_chunk
--> 2026-01-05 | 1 | _timescaledb_internal._hyper_N_N_chunk
UPDATE by_text SET day = '2026-01-09' WHERE n = 7 RETURNING *, tableoid::regclass;
--> (day text, n int4, tableoid regclass)
--> 2026-01-09 | 7 | _timescaledb_internal._hyper_N_N_chunk
BEGIN;
DECLARE days CURSOR FOR SELECT * FROM by_text ORDER BY day FOR UPDATE;
FETCH days;
--> (day text, n int4)
--> 2026-01-05 | 1
UPDATE by_text SET n = 8 WHERE CURRENT OF days RETURNING *;
--> (day text, n int4)
--> 2026-01-05 | 8
UPDATE by_text SET n = n + 1 WHERE CURRENT OF days RETURNING *;
--> (day text, n int4)
--> 2026-01-05 | 9
COMMIT;

-- Triggers are told the chunk of the row.
CREATE FUNCTION say() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '% %', TG_OP, TG_TABLE_NAME; RETURN NEW; END $$;
CREATE TRIGGER said AFTER INSERT OR UPDATE ON by_text FOR EACH ROW EXECUTE FUNCTION say();
INSERT INTO by_text VALUES ('2026-01-09', 2), ('2026-02-01', 2) ON CONFLICT DO NOTHING RETURNING *;
--> NOTICE | 00000 | INSERT _hyper_N_N_chunk
--> (day text, n int4)
--> 2026-02-01 | 2
UPDATE by_text SET day = '2026-03-01' WHERE n = 2 RETURNING *;
--> NOTICE | 00000 | UPDATE _hyper_N_N_chunk
--> (day text, n int4)
--> 2026-03-01 | 2

CREATE FUNCTION part_of(text) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT length($1)';
CREATE TABLE by_space (gone int, time timestamptz NOT NULL, dev text, n int, UNIQUE (time, dev));
ALTER TABLE by_space DROP COLUMN gone;
SELECT count(*) FROM create_hypertable('by_space', 'time', 'dev', 3, partitioning_func => 'part_of');
--> (count int8)
--> 1
INSERT INTO by_space VALUES ('2026-01-01', 'a', 1) RETURNING *;
--> (time timestamptz, dev text, n int4)
--> 2026-01-01 00:00:00+00 | a | 1
INSERT INTO by_space VALUES ('2026-01-01', 'a', 1), ('2026-01-01', 'abc', 1) ON CONFLICT (time, dev) DO UPDATE SET n = 7 RETURNING *;
--> (time timestamptz, dev text, n int4)
--> 2026-01-01 00:00:00+00 | a | 7
--> 2026-01-01 00:00:00+00 | abc | 1

-- A trigger's row and the rows of RETURN QUERY take the modifiers that they lack. PostgreSQL refuses them.
CREATE TABLE priced (code varchar(3), price numeric(3, 1));
CREATE FUNCTION other_row() RETURNS trigger LANGUAGE plpgsql
  AS $$ BEGIN RETURN ROW(repeat(new.code, 2)::varchar, 1.26); END $$;
CREATE TRIGGER other_row BEFORE INSERT ON priced FOR EACH ROW EXECUTE FUNCTION other_row();
INSERT INTO priced VALUES ('a') RETURNING *;
--> (code varchar, price numeric)
--> aa | 1.3
INSERT INTO priced VALUES ('ab');
--> ERROR | 22001 | value too long for type character varying(3)
CREATE FUNCTION other_rows() RETURNS SETOF priced LANGUAGE plpgsql
  AS $$ BEGIN RETURN QUERY SELECT 'a'::varchar, 1.26; END $$;
SELECT other_rows()::text;
--> (other_rows text)
--> (a,1.3)
