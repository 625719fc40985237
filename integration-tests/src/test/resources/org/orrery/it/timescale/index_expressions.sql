-- Indexes on expressions of a hypertable. A row that an expression fails for is refused.

CREATE TABLE events (t int NOT NULL, kind text, body jsonb) WITH (tsdb.hypertable, tsdb.partition_column = 't');
INSERT INTO events VALUES (1, 'number', '{"v": "1"}'), (2, 'word', '{"v": "one"}');
--> 2 rows
CREATE INDEX ON events (((body ->> 'v')::int));
--> ERROR | 22P02 | invalid input syntax for type integer: "one"
CREATE INDEX numbers ON events (t, ((body ->> 'v')::int)) WHERE kind = 'number';
INSERT INTO events VALUES (3, 'word', '{"v": "two"}'), (4, 'number', NULL);
--> 2 rows
INSERT INTO events VALUES (5, 'number', '{"v": "three"}');
--> ERROR | 22P02 | invalid input syntax for type integer: "three"
UPDATE events SET kind = 'number';
--> ERROR | 22P02 | invalid input syntax for type integer: "one"
DROP INDEX numbers;
UPDATE events SET kind = 'number';
--> 4 rows

-- Such an index finds rows. Making it changes neither chunks nor a continuous aggregate.
CREATE TABLE visits (t timestamptz NOT NULL, body jsonb) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = '2 days');
INSERT INTO visits SELECT timestamptz '2020-01-01Z' + i * interval '1 minute', jsonb_build_object('session', 's' || i % 1000) FROM generate_series(0, 4999) i;
--> 5000 rows
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', t) AS day, count(*) FROM visits GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE TABLE before AS SELECT show_chunks('visits')::text AS name;
--> 2 rows
CREATE INDEX ON visits ((body ->> 'session'), t DESC);
CREATE INDEX ON daily ((count % 7));
SELECT count(*) FROM before WHERE name NOT IN (SELECT show_chunks('visits')::text);
--> (count int8)
--> 0
INSERT INTO visits VALUES ('2020-01-09Z', '{"session": "s7"}'), ('2020-01-09Z', NULL);
--> 2 rows
UPDATE visits SET body = '{"session": "s7"}' WHERE t = '2020-01-01Z';
--> 1 rows
SELECT count(*), min(t), max(t) FROM visits WHERE body ->> 'session' = 's7';
--> (count int8, min timestamptz, max timestamptz)
--> 7 | 2020-01-01 00:00:00+00 | 2020-01-09 00:00:00+00
SELECT t FROM visits WHERE body ->> 'session' = 's7' ORDER BY t DESC LIMIT 2;
--> (t timestamptz)
--> 2020-01-09 00:00:00+00
--> 2020-01-03 18:47:00+00
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT sum(count) FROM daily WHERE count % 7 IN (2, 5);
--> (sum numeric)
--> 4322
-- Converted chunks keep the values that they have, and are not rewritten for a new index.
SELECT count(compress_chunk(c)) FROM show_chunks('visits') c;
--> (count int8)
--> 3
CREATE INDEX ON visits (upper(body ->> 'session'));
SELECT count(*) FROM visits WHERE body ->> 'session' = 's7';
--> (count int8)
--> 7
SELECT count(*) FROM visits WHERE upper(body ->> 'session') = 'S7';
--> (count int8)
--> 7
