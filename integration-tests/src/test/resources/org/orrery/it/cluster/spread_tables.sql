-- Three chunks of 100,000 sealed rows, some deleted and some changed, with hot rows beside them.
CREATE EXTENSION IF NOT EXISTS timescaledb_toolkit CASCADE;
CREATE TYPE mood AS ENUM ('calm', 'busy');
CREATE TYPE span AS RANGE (subtype = int);
CREATE TABLE devices (id int PRIMARY KEY, site text NOT NULL, factor numeric);
INSERT INTO devices SELECT i, 'site ' || i % 7, i / 4.0 FROM generate_series(0, 44) i;
CREATE TABLE readings (
  time timestamptz NOT NULL, id bigint NOT NULL, device int, name text, value float8, small real,
  price numeric(10, 2), took interval, is_on boolean, doc jsonb, tags int[], state mood);
SELECT create_hypertable('readings', 'time', chunk_time_interval => interval '1 day');
INSERT INTO readings
  SELECT timestamptz '2024-03-30 00:00+00' + i * interval '864 ms', i, nullif(i % 50, 49), 'Name ' || i % 97,
    nullif(i * 31 % 1000, 0) / 10.0, i % 16, i % 7919 / 100.0, i % 90 * interval '1 minute', i % 3 = 0,
    jsonb_build_object('kind', i % 5), ARRAY[i % 3, i % 4], (enum_range(NULL::mood))[i % 2 + 1]
  FROM generate_series(0, 299999) i;
CHECKPOINT;
DELETE FROM readings WHERE id % 101 = 0;
UPDATE readings SET value = value + 1 WHERE id % 997 = 0;
ALTER TABLE readings ADD COLUMN added int DEFAULT 7, ADD COLUMN since timestamp DEFAULT '2024-03-01';
CREATE FUNCTION twice(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN 2 * $1; END';
CREATE FUNCTION once(int) RETURNS SETOF int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN NEXT $1; END';
CREATE VIEW all_readings AS
  SELECT time, id, device, name, value, price FROM readings WHERE id % 3 = 0
  UNION ALL SELECT '2024-03-30', -id, id, site, 1.5, factor::numeric(10, 2) FROM devices
  UNION ALL SELECT time, id, device + 1, name, value * 2, price FROM readings WHERE id % 3 > 0;
