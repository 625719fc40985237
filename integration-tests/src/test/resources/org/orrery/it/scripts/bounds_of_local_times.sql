-- Dates and times without zone that are compared with instants, also where clocks change.
CREATE TABLE log (id int, at timestamp, day date) PARTITION BY RANGE (at);
CREATE TABLE log_1 PARTITION OF log FOR VALUES FROM (MINVALUE) TO ('2026-03-29 02:30');
CREATE TABLE log_2 PARTITION OF log FOR VALUES FROM ('2026-03-29 02:30') TO ('2026-10-25 02:30');
CREATE TABLE log_3 PARTITION OF log FOR VALUES FROM ('2026-10-25 02:30') TO (MAXVALUE);
INSERT INTO log SELECT i, t + i * interval '10 minutes', t + i * interval '10 minutes' FROM unnest('{2026-03-28,2026-10-24,2011-12-29}'::timestamp[]) t, generate_series(0, 400) i;
--> 1203 rows
INSERT INTO log VALUES (-1, 'infinity', 'infinity'), (-2, '-infinity', '-infinity');
--> 2 rows
CREATE INDEX ON log (day);
CREATE VIEW counts AS SELECT sum((SELECT count(*) FROM log WHERE at > t)) AS later, sum((SELECT count(*) FROM log WHERE at <= t)) AS until, sum((SELECT count(*) FROM log WHERE t = at)) AS same, sum((SELECT count(*) FROM log WHERE day >= t)) AS days_from, sum((SELECT count(*) FROM log WHERE day < t)) AS days_before, sum((SELECT count(*) FROM log WHERE date_trunc('hour', at) <= t)) AS hours FROM (SELECT t + i * interval '30 minutes' AS t FROM unnest('{2026-03-28 22:00Z,2026-10-24 22:00Z,2011-12-30 08:00Z,infinity}'::timestamptz[]) t, generate_series(0, 9) i) instants;
-- PostgreSQL itself leaves out too many partitions where clocks change.
SET enable_partition_pruning = off;
SET timezone = 'Europe/Berlin';
SELECT * FROM counts;
--> (later numeric, until numeric, same numeric, days_from numeric, days_before numeric, hours numeric)
--> 18867 | 29333 | 40 | 16036 | 32164 | 29438
SET timezone = 'Pacific/Apia';
SELECT * FROM counts;
--> (later numeric, until numeric, same numeric, days_from numeric, days_before numeric, hours numeric)
--> 18084 | 30116 | 46 | 15615 | 32585 | 30242
SET timezone = 'America/New_York';
SELECT * FROM counts;
--> (later numeric, until numeric, same numeric, days_from numeric, days_before numeric, hours numeric)
--> 19875 | 28325 | 40 | 18340 | 29860 | 28430
SELECT count(*) FROM log WHERE at >= timestamptz '2026-10-25 08:00Z' AND at < timestamptz '2026-10-25 09:00Z';
--> (count int8)
--> 6

-- A date after the last timestamp is compared, not cast.
SELECT count(*) FROM log WHERE at < date '5000000-01-01';
--> (count int8)
--> 1204
SELECT count(*) FROM log WHERE at = ANY ('{2026-03-28,5000000-01-01,NULL}'::date[]);
--> (count int8)
--> 1
