-- name: hypertables, a continuous aggregate and policies
CREATE EXTENSION pg_trgm;
CREATE TABLE public.metrics (time timestamptz NOT NULL, device text NOT NULL, value float8, UNIQUE (device, time));
SELECT create_hypertable('metrics', by_range('time', INTERVAL '1 day'));
INSERT INTO metrics SELECT timestamptz '2024-01-01 00:00Z' + g * interval '1 hour', 'd' || g % 3, g FROM generate_series(0, 99) g;
ALTER TABLE metrics SET (timescaledb.compress, timescaledb.compress_segmentby = 'device', timescaledb.compress_orderby = 'time DESC');
SELECT count(compress_chunk(c)) FROM show_chunks('metrics', older_than => timestamptz '2024-01-03 00:00Z') c;
CREATE TABLE public.heard (device text, value float8);
CREATE INDEX ON public.heard USING gin (device gin_trgm_ops);
CREATE FUNCTION public.hear() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.heard VALUES (NEW.device, NEW.value); RETURN NEW; END';
CREATE TRIGGER hear AFTER INSERT ON public.metrics FOR EACH ROW EXECUTE FUNCTION public.hear();
INSERT INTO public.metrics VALUES ('2024-01-02 12:30Z', 'd9', 1.5);
CREATE TABLE public.numbers (at bigint NOT NULL, place int, n int);
SELECT create_hypertable('numbers', 'at', 'place', 2, chunk_time_interval => 10);
INSERT INTO numbers SELECT g, g % 4, g * g FROM generate_series(1, 30) g;
CREATE MATERIALIZED VIEW public.daily WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', time) AS day, device, avg(value) AS mean, count(*) FROM metrics GROUP BY 1, 2 WITH NO DATA;
CALL refresh_continuous_aggregate('daily', NULL, '2024-01-04');
SELECT add_retention_policy('metrics', INTERVAL '100 years');
SELECT add_continuous_aggregate_policy('daily', NULL, INTERVAL '1 day', INTERVAL '1 hour');
CREATE SCHEMA parts;
CREATE TABLE public.gauges (id uuid DEFAULT generate_uuidv7(), time timestamptz NOT NULL, gone int, tags jsonb, value int, CHECK (time_bucket('1 day', time) > '2000-01-01'), CHECK (NOT gauges IS NULL));
SELECT create_hypertable('gauges', 'time', associated_schema_name => 'parts', associated_table_prefix => 'gauge', chunk_time_interval => INTERVAL '1 day');
ALTER TABLE gauges DROP COLUMN gone;
CREATE INDEX ON gauges USING gin (tags jsonb_path_ops);
CREATE UNIQUE INDEX one_large ON gauges (time) WHERE value > 10;
CREATE INDEX ON gauges (time_bucket('1 hour', time));
INSERT INTO gauges (time, tags, value) SELECT timestamptz '2024-01-01 00:00Z' + g / 2 * interval '1 day', '{"a": 1}', g FROM generate_series(0, 7) g;
CREATE VIEW public.filled AS SELECT time_bucket_gapfill('1 day', time) AS day, locf(sum(value)) FROM gauges WHERE time >= '2024-01-01' AND time < '2024-01-09' GROUP BY 1;
CREATE TABLE public.ages (time timestamptz NOT NULL);
SELECT create_hypertable('ages', 'time');
INSERT INTO ages VALUES ('-infinity'), ('4714-11-24 BC'), ('2024-01-01'), ('infinity');
ALTER TABLE numbers SET (timescaledb.compress, timescaledb.compress_chunk_interval = '20');
ALTER TABLE ages SET (timescaledb.compress, timescaledb.compress_chunk_interval = '14 days');
-- name: a foreign key to a hypertable, and types of an extension that was not created
CREATE TABLE public.remarks (device text, time timestamptz, tags hstore, CONSTRAINT remarked FOREIGN KEY (device, time) REFERENCES metrics (device, time));
INSERT INTO remarks VALUES ('d9', '2024-01-02 12:30Z', 'a=>1');
-- name: chunks of infinite dates
CREATE TABLE public.days (day date NOT NULL);
SELECT create_hypertable('days', 'day');
INSERT INTO days VALUES ('-infinity'), ('2024-01-01'), ('infinity');
-- name: converted chunks that a new conversion would put together, one of them frozen
CREATE TABLE public.years (year int NOT NULL);
SELECT create_hypertable('years', 'year', chunk_time_interval => 1);
INSERT INTO years VALUES (2024), (2025);
ALTER TABLE years SET (timescaledb.compress);
SELECT compress_chunk(c) FROM show_chunks('years') c;
SELECT _timescaledb_functions.freeze_chunk(c) FROM show_chunks('years', older_than => 2025) c;
ALTER TABLE years SET (timescaledb.compress_chunk_interval = '10');
-- name: chunks of infinite times, with rows that are copied and that a constraint would refuse
CREATE TABLE public.endless (time timestamptz NOT NULL, tags jsonb, value int);
SELECT create_hypertable('endless', 'time', 'tags', 2);
INSERT INTO endless VALUES ('-infinity', '1', -1), ('2024-01-01', '2', 0), ('infinity', '3', 1);
ALTER TABLE endless ADD CHECK (value > 0) NOT VALID;
-- name: an attached chunk, whose name has the number that it had before
CREATE TABLE public.returned (n int NOT NULL);
SELECT create_hypertable('returned', 'n', chunk_time_interval => 10);
INSERT INTO returned VALUES (1);
DO $$ DECLARE c text := show_chunks('returned'); BEGIN CALL detach_chunk(c::regclass); CALL attach_chunk('returned', c::regclass, '{"n": [0, 10]}'); END $$;
