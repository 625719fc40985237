-- The same four weeks of 500 sensors in five layouts. :n is 1,000 at scale 1.
CREATE TABLE sensors (id int PRIMARY KEY, name text UNIQUE, site int);
INSERT INTO sensors SELECT g, 's' || g, g % 50 FROM generate_series(1, 500) g;

CREATE TABLE plain (time timestamptz NOT NULL, sensor int NOT NULL, tag text NOT NULL, value float8, level int, state text, serial bigint);
CREATE INDEX ON plain (time DESC);
CREATE TABLE by_time (LIKE plain INCLUDING INDEXES);
CREATE TABLE by_sensor (LIKE plain INCLUDING INDEXES);
CREATE TABLE by_day (LIKE plain INCLUDING INDEXES);
CREATE TABLE indexed_late (LIKE plain INCLUDING INDEXES);

INSERT INTO plain SELECT timestamptz '2024-01-01' + g * (interval '1200 s' / :n), g % 500 + 1, 't' || g * 7919 % 20011,
  CASE WHEN g % 97 <> 0 THEN g * 104729 % 10007 / 100.0 END, g * 7919 % 1009,
  CASE WHEN g % 1013 = 0 THEN 'fault' WHEN g % 7 = 0 THEN 'idle' ELSE 'on' END, g FROM generate_series(0::int8, 2000 * :n - 1) g;
ALTER TABLE plain ADD PRIMARY KEY (serial);
CREATE INDEX ON plain (sensor, time);

SELECT create_hypertable('by_time', 'time');
INSERT INTO by_time SELECT * FROM plain ORDER BY time;

SELECT create_hypertable('by_sensor', 'time');
ALTER TABLE by_sensor ADD PRIMARY KEY (sensor, time);
INSERT INTO by_sensor SELECT * FROM plain ORDER BY time;

SELECT create_hypertable('by_day', 'time', chunk_time_interval => interval '1 day');
CREATE INDEX ON by_day (tag, time DESC);
CREATE INDEX ON by_day (sensor, time DESC);
INSERT INTO by_day SELECT * FROM plain ORDER BY time;

SELECT create_hypertable('indexed_late', 'time');
INSERT INTO indexed_late SELECT * FROM plain ORDER BY time;
CHECKPOINT;
CREATE INDEX ON indexed_late (sensor, time DESC);
