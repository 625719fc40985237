-- A column that is added to a continuous aggregate is like one that it was created with.
CREATE TABLE reading (at timestamptz NOT NULL, value int, label text COLLATE "en-x-icu");
SELECT created FROM create_hypertable('reading', 'at');
--> (created bool)
--> t
INSERT INTO reading VALUES ('2024-01-01 01:00Z', 1, 'a'), ('2024-01-01 02:00Z', 2, 'B');
--> 2 rows
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', at) AS day, sum(value) FROM reading GROUP BY 1 WITH NO DATA;

-- Its expression calls tables and columns by their present names.
ALTER TABLE reading RENAME value TO amount;
ALTER TABLE reading RENAME at TO value;
ALTER TABLE reading RENAME TO measure;
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
ALTER MATERIALIZED VIEW daily ADD most positive GENERATED ALWAYS AS (max(amount)) STORED;
ALTER MATERIALIZED VIEW daily ADD latest timestamptz GENERATED ALWAYS AS (max(measure.value)) STORED;
ALTER MATERIALIZED VIEW daily ADD label text GENERATED ALWAYS AS (min(label)) STORED;
ALTER MATERIALIZED VIEW daily ADD running bigint GENERATED ALWAYS AS (sum(count(*)) OVER ()) STORED;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: Window function support not enabled.
--> hint: Enable experimental window function support by setting timescaledb.enable_cagg_window_functions.
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT most, pg_typeof(most), latest, label, label < 'B' AS is_of_english FROM daily;
--> (most int4, pg_typeof regtype, latest timestamptz, label text, is_of_english bool)
--> 2 | positive | 2024-01-01 02:00:00+00 | a | t

-- ANALYZE looks at the stored rows.
ANALYZE daily (most);
SELECT attname FROM pg_stats WHERE tablename LIKE '\_materialized%';
--> (attname name)
--> most
