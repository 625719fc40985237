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

-- Once the newest rows of all series are known, those of a few are searched among them.
SELECT count(*), sum(time) FROM (SELECT DISTINCT ON (device) time FROM pings ORDER BY device, time DESC) newest;
--> (count int8, sum int8)
--> 50000 | 6249975000
SELECT DISTINCT ON (device) device, name FROM pings WHERE device IN (0, 1023, 1024, 49999, 50000) ORDER BY device, time DESC;
--> (device int4, name text)
--> 0 | n100000
--> 1023 | n101023
--> 1024 | n101024
--> 49999 | n149999
SELECT device, last(name, time) FROM pings WHERE device BETWEEN 1023 AND 1025 GROUP BY 1 ORDER BY 1;
--> (device int4, last text)
--> 1023 | n101023
--> 1024 | n101024
--> 1025 | n101025
