-- A row that an index's expression fails for is refused, although no hypertable keeps the values.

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

-- Making such an index leaves the chunks as they are.
CREATE TABLE before AS SELECT show_chunks('events')::oid AS chunk;
--> 1 rows
CREATE INDEX ON events (lower(kind));
SELECT count(*) FROM before WHERE chunk IN (SELECT show_chunks('events')::oid);
--> (count int8)
--> 1
