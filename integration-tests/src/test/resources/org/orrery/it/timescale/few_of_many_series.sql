-- The newest rows of a few series are found without reading those of all others.
CREATE TABLE pings (time int NOT NULL, device int, name text);
CREATE INDEX ON pings (device, time DESC);
SELECT created FROM create_hypertable('pings', by_range('time', 1000000));
--> (created bool)
--> t
INSERT INTO pings SELECT g, g % 50000, 'n' || g FROM generate_series(0, 149999) g;
--> 150000 rows
CHECKPOINT;
CREATE TABLE queries (number serial, query text);
INSERT INTO queries (query) VALUES
  ('SELECT sum((SELECT time FROM pings WHERE device = d ORDER BY time DESC LIMIT 1)) FROM generate_series(0, 59000, 1000) d'),
  ('SELECT sum((SELECT time + 1 FROM pings WHERE device = d ORDER BY time DESC LIMIT 1)) FROM generate_series(0, 59000, 1000) d'),
  ('SELECT sum(time) FROM generate_series(0, 59000, 1000) d, LATERAL (SELECT * FROM pings WHERE device = d ORDER BY time DESC LIMIT 1) p'),
  ('SELECT sum(time) FROM pings WHERE device IN (SELECT generate_series(0, 59000, 1000))');
--> 4 rows
SELECT number, answer, rows_read < 30000 AS few FROM queries, work_of(query, 'pings') ORDER BY 1;
--> (number serial, answer text, few bool)
--> 1 | {(6225000)} | t
--> 2 | {(6225050)} | t
--> 3 | {(6225000)} | t
--> 4 | {(11175000)} | t
