-- From where to where time_bucket_gapfill makes buckets, and for which groups.

CREATE TABLE m (time timestamptz NOT NULL, device text, value float8);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
INSERT INTO m VALUES ('2026-01-02 10:00', 'a', 2), ('2026-01-04 10:00', 'a', 6), ('2026-01-03', 'b', NULL);
--> 3 rows
CREATE TABLE devices (device text, kind text);
INSERT INTO devices VALUES ('a', 'x'), ('b', 'y');
--> 2 rows

-- The bucket of the start is the first; the finish is no longer in the last.
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value), count(*) FROM m WHERE time >= '2026-01-01 12:00' AND time < '2026-01-04' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8, count int8)
--> 2026-01-01 00:00:00+00 | null | null
--> 2026-01-02 00:00:00+00 | 2 | 1
--> 2026-01-03 00:00:00+00 | null | 1
-- One more bucket for a finish that belongs to the range.
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE time > '2026-01-02' AND time <= '2026-01-04' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
--> 2026-01-04 00:00:00+00 | null
-- The latest start and the earliest finish count, on either side of the comparison.
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE time > '2025-01-01' AND '2026-01-02' <= time AND time < '2027-01-01' AND '2026-01-04' > time GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE time BETWEEN '2026-01-01' AND timestamptz '2026-01-01' + interval '1 day' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-01 00:00:00+00 | null
--> 2026-01-02 00:00:00+00 | null

-- Conditions of inner joins count, those of outer joins and alternatives do not.
SELECT time_bucket_gapfill('1 day', time) AS day, kind, sum(value) FROM m JOIN devices ON m.device = devices.device AND time >= '2026-01-02' AND time < '2026-01-04' GROUP BY day, kind ORDER BY kind, day;
--> (day timestamptz, kind text, sum float8)
--> 2026-01-02 00:00:00+00 | x | 2
--> 2026-01-03 00:00:00+00 | x | null
--> 2026-01-02 00:00:00+00 | y | null
--> 2026-01-03 00:00:00+00 | y | null
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m LEFT JOIN devices ON m.device = devices.device AND time >= '2026-01-02' AND time < '2026-01-04' GROUP BY day;
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE (time >= '2026-01-02' OR value > 1) AND time < '2026-01-04' GROUP BY day;
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.
-- An inner join counts on the kept side of an outer join and beside LATERAL, but not by a subquery that reads its rows.
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m JOIN devices ON m.device = devices.device AND time >= '2026-01-02' AND time < '2026-01-04' LEFT JOIN (VALUES (1)) AS one ON true WHERE kind = 'x' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM (VALUES (1)) AS one RIGHT JOIN (m JOIN devices ON m.device = devices.device AND time >= '2026-01-02' AND time < '2026-01-04') ON true WHERE kind = 'x' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m JOIN devices ON m.device = devices.device AND time >= '2026-01-02' AND time < '2026-01-04', unnest(ARRAY[value]) WHERE kind = 'x' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m JOIN devices ON m.device = devices.device AND time >= '2026-01-02' AND time < '2026-01-04' AND time >= (SELECT min(time) FROM m AS own WHERE own.device = m.device) WHERE kind = 'x' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
-- Beside another bound, one that is NULL or beyond the column's type does no harm.
SELECT time_bucket_gapfill(1, t) AS t, count(*) FROM (VALUES (1)) AS v (t) JOIN (VALUES (1)) AS one ON t < 10000000000 AND t <= 2147483647 LEFT JOIN (VALUES (1)) AS other ON true WHERE t > 0 AND t <= 2 GROUP BY 1 ORDER BY 1;
--> (t int4, count int8)
--> 1 | 1
--> 2 | null
SELECT time_bucket_gapfill(1, t) AS t, count(*) FROM (VALUES (1)) AS v (t) JOIN (VALUES (1)) AS one ON t >= 1 WHERE t >= NULL::int AND t < 2 GROUP BY 1;
--> (t int4, count int8)
--> 1 | null
-- Conditions on views and common table expressions count, but not those within them.
CREATE VIEW seen AS SELECT * FROM m WHERE time >= '2026-01-02';
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM seen WHERE time >= '2026-01-01' AND time < '2026-01-03' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-01 00:00:00+00 | null
--> 2026-01-02 00:00:00+00 | 2
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM seen WHERE time < '2026-01-03' GROUP BY day;
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.
WITH all_rows AS (SELECT * FROM m) SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM all_rows WHERE time >= '2026-01-01' AND time < '2026-01-03' GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-01 00:00:00+00 | null
--> 2026-01-02 00:00:00+00 | 2
-- The column has to stand alone.
SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE time + interval '1 day' >= '2026-01-02' AND time < '2026-01-04' GROUP BY day;
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.

-- Parameters, which may differ each time; without a value there is no start.
PREPARE days (timestamptz, timestamptz) AS SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE time >= $1 AND time < $2 GROUP BY day ORDER BY day;
EXECUTE days ('2026-01-01', '2026-01-03');
--> (day timestamptz, sum float8)
--> 2026-01-01 00:00:00+00 | null
--> 2026-01-02 00:00:00+00 | 2
EXECUTE days ('2026-01-04', '2026-01-06');
--> (day timestamptz, sum float8)
--> 2026-01-04 00:00:00+00 | 6
--> 2026-01-05 00:00:00+00 | null
EXECUTE days ('2026-01-04', '2026-01-04');
--> (day timestamptz, sum float8)
EXECUTE days (NULL, '2026-01-04');
--> ERROR | 22023 | invalid time_bucket_gapfill argument: start cannot be NULL
--> hint: Specify start and finish as arguments or in the WHERE clause.
DEALLOCATE days;
-- Functions of the present time.
SELECT count(*) BETWEEN 4 AND 5 AS is_right FROM (SELECT time_bucket_gapfill('1 day', time) AS day FROM m WHERE time > now() - interval '3 days' AND time < now() + interval '12 hours' GROUP BY day) AS days;
--> (is_right bool)
--> t

-- Rows outside of the arguments' range are shown in their order.
SELECT time_bucket_gapfill('1 day', time, timestamptz '2026-01-03', timestamptz '2026-01-04') AS day, sum(value) FROM m GROUP BY day ORDER BY day;
--> (day timestamptz, sum float8)
--> 2026-01-02 00:00:00+00 | 2
--> 2026-01-03 00:00:00+00 | null
--> 2026-01-04 00:00:00+00 | 6
-- Each group has all buckets; its columns keep their value in gaps, all others are NULL, counts too.
SELECT time_bucket_gapfill('1 day', time) AS day, device, upper(device) AS name, count(*), sum(value), coalesce(sum(value), 0) AS shown FROM m WHERE time >= '2026-01-02' AND time < '2026-01-05' GROUP BY day, device ORDER BY device, day;
--> (day timestamptz, device text, name text, count int8, sum float8, shown float8)
--> 2026-01-02 00:00:00+00 | a | A | 1 | 2 | 2
--> 2026-01-03 00:00:00+00 | a | A | null | null | 0
--> 2026-01-04 00:00:00+00 | a | A | 1 | 6 | 6
--> 2026-01-02 00:00:00+00 | b | B | null | null | 0
--> 2026-01-03 00:00:00+00 | b | B | 1 | null | 0
--> 2026-01-04 00:00:00+00 | b | B | null | null | 0
-- Without rows there are buckets, unless there would have to be groups.
SELECT time_bucket_gapfill('1 day', time) AS day, count(*) FROM m WHERE time >= '2027-01-01' AND time < '2027-01-03' GROUP BY day ORDER BY day;
--> (day timestamptz, count int8)
--> 2027-01-01 00:00:00+00 | null
--> 2027-01-02 00:00:00+00 | null
SELECT time_bucket_gapfill('1 day', time) AS day, device, count(*) FROM m WHERE time >= '2027-01-01' AND time < '2027-01-03' GROUP BY day, device;
--> (day timestamptz, device text, count int8)

-- Months, and days of a time zone.
SELECT time_bucket_gapfill('1 month', time) AS month, sum(value) FROM m WHERE time >= '2025-11-15' AND time < '2026-02-02' GROUP BY month ORDER BY month;
--> (month timestamptz, sum float8)
--> 2025-11-01 00:00:00+00 | null
--> 2025-12-01 00:00:00+00 | null
--> 2026-01-01 00:00:00+00 | 8
--> 2026-02-01 00:00:00+00 | null
SELECT time_bucket_gapfill('1 day', time, 'Europe/Berlin') AS day, count(*) FROM m WHERE time >= '2026-03-28' AND time < '2026-03-30' GROUP BY day ORDER BY day;
--> (day timestamptz, count int8)
--> 2026-03-27 23:00:00+00 | null
--> 2026-03-28 23:00:00+00 | null
--> 2026-03-29 22:00:00+00 | null
-- Dates and integers.
CREATE TABLE d (day date, value int);
INSERT INTO d VALUES ('2026-01-02', 1), ('2026-01-04', 4);
--> 2 rows
SELECT time_bucket_gapfill('1 day', day) AS bucket, sum(value) FROM d WHERE day > '2026-01-01' AND day <= '2026-01-05' GROUP BY bucket ORDER BY bucket;
--> (bucket date, sum int8)
--> 2026-01-02 | 1
--> 2026-01-03 | null
--> 2026-01-04 | 4
--> 2026-01-05 | null
CREATE TABLE i (at int, value int);
INSERT INTO i VALUES (1, 1), (21, 5);
--> 2 rows
SELECT time_bucket_gapfill(10, at) AS bucket, sum(value) FROM i WHERE at > -1 AND at <= 30 GROUP BY bucket ORDER BY bucket;
--> (bucket int4, sum int8)
--> 0 | 1
--> 10 | null
--> 20 | 5
--> 30 | null
SELECT time_bucket_gapfill(10, at) AS bucket, sum(value) FROM i WHERE at > 9 AND at < 30 GROUP BY bucket ORDER BY bucket;
--> (bucket int4, sum int8)
--> 10 | null
--> 20 | 5
SELECT time_bucket_gapfill(10, at, 0, 30) AS bucket, sum(value) FROM i GROUP BY bucket ORDER BY bucket;
--> (bucket int4, sum int8)
--> 0 | 1
--> 10 | null
--> 20 | 5

-- Filled rows are rows of a subquery like others.
SELECT a.day, a.sum, b.count FROM (SELECT time_bucket_gapfill('1 day', time) AS day, sum(value) FROM m WHERE time >= '2026-01-01' AND time < '2026-01-04' GROUP BY day) AS a JOIN (SELECT time_bucket_gapfill('1 day', time) AS day, count(*) FROM m WHERE time >= '2026-01-02' AND time < '2026-01-04' GROUP BY day) AS b USING (day) ORDER BY 1;
--> (day timestamptz, sum float8, count int8)
--> 2026-01-02 00:00:00+00 | 2 | 1
--> 2026-01-03 00:00:00+00 | null | 1
-- A query that does not group fills nothing.
SELECT time_bucket_gapfill('1 day', time) AS day, device FROM m ORDER BY 1;
--> (day timestamptz, device text)
--> 2026-01-02 00:00:00+00 | a
--> 2026-01-03 00:00:00+00 | b
--> 2026-01-04 00:00:00+00 | a

-- A start that hangs on the row's own group is none; one of an outer query is.
CREATE TABLE silo (at timestamptz NOT NULL, id int, t int);
INSERT INTO silo VALUES ('2026-01-01 01:00', 1, 5), ('2026-01-01 05:00', 1, 7), ('2026-01-01 03:00', 2, 1);
--> 3 rows
SELECT id, time_bucket_gapfill('1 hour', at) AS h, avg(t) FROM silo WHERE at >= (SELECT min(at) FROM silo AS s WHERE s.id = silo.id) AND at < '2026-01-01 06:00' GROUP BY 1, 2 ORDER BY 1, 2;
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.
SELECT r.id, g.* FROM (VALUES (1, timestamptz '2026-01-01 01:00'), (2, '2026-01-01 04:00')) AS r (id, start), LATERAL (SELECT time_bucket_gapfill('2 hours', at) AS h, count(t) FROM silo WHERE at >= r.start AND at < r.start + INTERVAL '4 hours' GROUP BY 1) AS g ORDER BY 1, 2;
--> (id int4, h timestamptz, count int8)
--> 1 | 2026-01-01 00:00:00+00 | 1
--> 1 | 2026-01-01 02:00:00+00 | 1
--> 1 | 2026-01-01 04:00:00+00 | null
--> 2 | 2026-01-01 04:00:00+00 | 1
--> 2 | 2026-01-01 06:00:00+00 | null

-- A view needs its range when it is read, not when it is made or shown.
CREATE VIEW unbounded AS SELECT time_bucket_gapfill('1 day', time) AS day, locf(sum(value)) FROM m GROUP BY day;
SELECT pg_get_viewdef('unbounded') LIKE '%time_bucket_gapfill(%' AS shown;
--> (shown bool)
--> t
SELECT * FROM unbounded WHERE day >= '2026-01-01' AND day < '2026-01-04';
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.
CREATE VIEW above AS SELECT day FROM unbounded;
SELECT pg_get_viewdef('above') LIKE '%unbounded.day%' AS shown;
--> (shown bool)
--> t
DROP VIEW above, unbounded;
