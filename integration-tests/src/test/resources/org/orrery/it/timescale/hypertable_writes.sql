-- INSERT, its conflicts and COPY on hypertables: each row finds its chunk.

CREATE TABLE m (id int GENERATED ALWAYS AS IDENTITY, time timestamptz NOT NULL DEFAULT '2026-01-05', value int DEFAULT 7, twice int GENERATED ALWAYS AS (value * 2) STORED, UNIQUE (time, id));
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t

-- Rows come in any order, with defaults, identities and generated columns.
INSERT INTO m (time, value) VALUES ('2026-01-09', 1), ('2026-01-01', 2), (DEFAULT, DEFAULT) RETURNING *;
--> (id serial, time timestamptz, value int4, twice int4)
--> 1 | 2026-01-09 00:00:00+00 | 1 | 2
--> 2 | 2026-01-01 00:00:00+00 | 2 | 4
--> 3 | 2026-01-05 00:00:00+00 | 7 | 14
INSERT INTO m DEFAULT VALUES RETURNING *;
--> (id serial, time timestamptz, value int4, twice int4)
--> 4 | 2026-01-05 00:00:00+00 | 7 | 14
SELECT count(DISTINCT tableoid) AS chunks, count(*) AS rows FROM m;
--> (chunks int8, rows int8)
--> 3 | 4
WITH later AS (INSERT INTO m (time, value) SELECT time + interval '1 year', value FROM m WHERE id < 3 RETURNING time, id) SELECT * FROM later ORDER BY time;
--> (time timestamptz, id serial)
--> 2027-01-01 00:00:00+00 | 5
--> 2027-01-09 00:00:00+00 | 6

-- Conflicts are named by columns or by the constraint.
INSERT INTO m (id, time, value) OVERRIDING SYSTEM VALUE VALUES (1, '2026-01-09', 50) ON CONFLICT (time, id) DO UPDATE SET value = m.value + excluded.value RETURNING id, value, twice;
--> (id serial, value int4, twice int4)
--> 1 | 51 | 102
INSERT INTO m (id, time, value) OVERRIDING SYSTEM VALUE VALUES (1, '2026-01-09', 60) ON CONFLICT ON CONSTRAINT m_time_id_key DO UPDATE SET value = excluded.value WHERE m.value < 51 RETURNING id, value;
--> (id serial, value int4)
INSERT INTO m (id, time, value) OVERRIDING SYSTEM VALUE VALUES (1, '2026-01-09', 70), (1, '2026-01-10', 70) ON CONFLICT ON CONSTRAINT m_time_id_key DO NOTHING RETURNING time, value;
--> (time timestamptz, value int4)
--> 2026-01-10 00:00:00+00 | 70
INSERT INTO m (id, time) OVERRIDING SYSTEM VALUE VALUES (1, '2026-01-09') ON CONFLICT (id) DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
INSERT INTO m (id, time) OVERRIDING SYSTEM VALUE VALUES (1, '2026-01-09');
--> ERROR | 23505 | duplicate key value violates unique constraint "N_m_time_id_key"
--> detail: Key ("time", id)=(2026-01-09 00:00:00+00, 1) already exists.
-- An index that is no constraint is named after the chunk.
CREATE UNIQUE INDEX large_values ON m (time, value) WHERE value > 1000;
INSERT INTO m (time, value) VALUES ('2026-01-01', 1001), ('2026-01-01', 1001);
--> ERROR | 23505 | duplicate key value violates unique constraint "_hyper_N_N_chunk_large_values"
--> detail: Key ("time", value)=(2026-01-01 00:00:00+00, 1001) already exists.

-- No row is without a time, however it comes.
INSERT INTO m (time, value) VALUES ('2026-01-01', 1), (NULL, 1);
--> ERROR | 23502 | NULL value in column "time" violates not-null constraint
--> hint: Columns used for time partitioning cannot be NULL.
UPDATE m SET time = NULL WHERE id = 1;
--> ERROR | 23502 | NULL value in column "time" violates not-null constraint
--> hint: Columns used for time partitioning cannot be NULL.
PREPARE put (timestamptz, int) AS INSERT INTO m (time, value) VALUES ($1, $2) RETURNING time, value;
EXECUTE put ('2026-03-01', 3);
--> (time timestamptz, value int4)
--> 2026-03-01 00:00:00+00 | 3
EXECUTE put ('2026-03-02', NULL);
--> (time timestamptz, value int4)
--> 2026-03-02 00:00:00+00 | null
EXECUTE put (NULL, 3);
--> ERROR | 23502 | NULL value in column "time" violates not-null constraint
--> hint: Columns used for time partitioning cannot be NULL.
DEALLOCATE put;

-- Copying the table itself out copies nothing, a query everything.
COPY m TO '/dev/null';
--> NOTICE | 00000 | hypertable data are in the chunks, no data will be copied | Data for hypertables are stored in the chunks of a hypertable so COPY TO of a hypertable will not copy any data. | Use "COPY (SELECT * FROM <hypertable>) TO ..." to copy all data in hypertable, or copy each chunk individually.
COPY (SELECT * FROM m) TO '/dev/null';
--> 9 rows
-- In a large upsert, a row takes the unique value that the update for an earlier row has freed.
CREATE TABLE seats (day int NOT NULL, id int, seat int, PRIMARY KEY (id, day), UNIQUE (seat, day));
SELECT created FROM create_hypertable('seats', 'day', chunk_time_interval => 2);
--> (created bool)
--> t
INSERT INTO seats SELECT d, g, g FROM generate_series(0, 3) d, generate_series(1, 400) g;
--> 1600 rows
INSERT INTO seats SELECT d, g, g + 1 FROM generate_series(0, 400) g, generate_series(0, 3) d ORDER BY g DESC, d ON CONFLICT (id, day) DO UPDATE SET seat = excluded.seat;
--> 1604 rows
SELECT count(*), sum(seat - id) FROM seats;
--> (count int8, sum int8)
--> 1604 | 1604
