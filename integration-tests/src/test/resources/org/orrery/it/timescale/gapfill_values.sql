-- What locf and interpolate put into gaps.

CREATE TABLE m (at int NOT NULL, device text, value int);
INSERT INTO m VALUES (0, 'a', 10), (2, 'a', NULL), (4, 'a', 18), (2, 'b', 5);
--> 4 rows

-- The last value goes on until the next, in each group for itself; a NULL that is there counts unless it is said to be missing.
SELECT time_bucket_gapfill(1, at) AS t, device, locf(min(value)), locf(min(value), treat_null_as_missing => true) AS locf_of_known FROM m WHERE at >= 0 AND at < 6 GROUP BY t, device ORDER BY device, t;
--> (t int4, device text, locf int4, locf_of_known int4)
--> 0 | a | 10 | 10
--> 1 | a | 10 | 10
--> 2 | a | null | 10
--> 3 | a | null | 10
--> 4 | a | 18 | 18
--> 5 | a | 18 | 18
--> 0 | b | null | null
--> 1 | b | null | null
--> 2 | b | 5 | 5
--> 3 | b | 5 | 5
--> 4 | b | 5 | 5
--> 5 | b | 5 | 5
-- Lines need a value on both sides; a NULL that is there is none.
SELECT time_bucket_gapfill(1, at) AS t, interpolate(min(value)) FROM m WHERE at >= 0 AND at < 6 AND value IS NOT NULL AND device = 'a' GROUP BY t ORDER BY t;
--> (t int4, interpolate int4)
--> 0 | 10
--> 1 | 12
--> 2 | 14
--> 3 | 16
--> 4 | 18
--> 5 | null
SELECT time_bucket_gapfill(1, at) AS t, interpolate(min(value)) FROM m WHERE at >= 0 AND at < 6 AND device = 'a' GROUP BY t ORDER BY t;
--> (t int4, interpolate int4)
--> 0 | 10
--> 1 | null
--> 2 | null
--> 3 | null
--> 4 | 18
--> 5 | null
-- Integers are rounded to the nearest.
SELECT time_bucket_gapfill(1, at) AS t, interpolate(min(value)), interpolate(min(value)::float8) AS exact FROM (VALUES (0, 0), (3, 2)) AS v (at, value) WHERE at >= 0 AND at < 4 GROUP BY t ORDER BY t;
--> (t int4, interpolate int4, exact float8)
--> 0 | 0 | 0
--> 1 | 1 | 0.6666666666666666
--> 2 | 1 | 1.3333333333333333
--> 3 | 2 | 2

-- What was before comes from a look-up, once for each group that begins with a gap.
CREATE SEQUENCE calls;
SELECT time_bucket_gapfill(1, at) AS t, device, locf(min(value), (SELECT nextval('calls')::int)) FROM m WHERE at >= 0 AND at < 3 GROUP BY t, device ORDER BY device, t;
--> (t int4, device text, locf int4)
--> 0 | a | 10
--> 1 | a | 10
--> 2 | a | null
--> 0 | b | 1
--> 1 | b | 1
--> 2 | b | 5
SELECT last_value, is_called FROM calls;
--> (last_value int8, is_called bool)
--> 1 | t
SELECT time_bucket_gapfill(1, at) AS t, device, locf(min(value), (SELECT max(value) FROM m AS earlier WHERE earlier.device = m.device AND earlier.at < 1)) FROM m WHERE at >= 1 AND at < 4 GROUP BY t, device ORDER BY device, t;
--> (t int4, device text, locf int4)
--> 1 | a | 10
--> 2 | a | null
--> 3 | a | null
--> 1 | b | null
--> 2 | b | 5
--> 3 | b | 5
-- Records of a time and a value fill the ends of lines.
SELECT time_bucket_gapfill(1, at) AS t, interpolate(min(value), (SELECT (0, 1)), (SELECT (8, 17))) FROM m WHERE at >= 0 AND at < 6 AND device = 'b' GROUP BY t ORDER BY t;
--> (t int4, interpolate int4)
--> 0 | 1
--> 1 | 3
--> 2 | 5
--> 3 | 7
--> 4 | 9
--> 5 | 11

-- Conditions on rows and groups come before the filling, order and limit after it.
SELECT time_bucket_gapfill(1, at) AS t, locf(min(value)) FROM m WHERE at >= 0 AND at < 6 GROUP BY t HAVING min(value) > 5 ORDER BY t DESC LIMIT 3;
--> (t int4, locf int4)
--> 5 | 18
--> 4 | 18
--> 3 | 10

-- The functions stand outermost in a column of their own, around aggregates; window functions stand around them.
SELECT time_bucket_gapfill(1, at) AS t, round(interpolate(min(value))) FROM m WHERE at >= 0 AND at < 6 GROUP BY t;
--> ERROR | 0A000 | interpolate must be toplevel function call
SELECT time_bucket_gapfill(1, at) AS t, locf(min(value)) + locf(max(value)) FROM m WHERE at >= 0 AND at < 6 GROUP BY t;
--> ERROR | 0A000 | multiple interpolate/locf function calls per resultset column not supported
SELECT time_bucket_gapfill(1, at) AS t, locf(min(value) OVER ()) FROM m WHERE at >= 0 AND at < 6 GROUP BY t, value;
--> ERROR | 0A000 | window functions must not be below locf
SELECT time_bucket_gapfill(1, at) AS t, locf(generate_series(1, 2)) FROM m WHERE at >= 0 AND at < 6 GROUP BY t;
--> ERROR | 0A000 | set-returning functions must not be below locf
SELECT time_bucket_gapfill(1, at) AS t, sum(locf(min(value))) OVER (ORDER BY time_bucket_gapfill(1, at)) FROM m WHERE at >= 0 AND at < 6 AND device = 'b' GROUP BY t ORDER BY t;
--> (t int4, sum int8)
--> 0 | null
--> 1 | null
--> 2 | 5
--> 3 | 10
--> 4 | 15
--> 5 | 20

-- Spellings that a collation takes as equal are one group.
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
SELECT time_bucket_gapfill(1, at, 0, 4), name COLLATE any_case, interpolate(min(at))
FROM (VALUES (1, 'a'), (3, 'A')) AS given (at, name) GROUP BY 1, 2 ORDER BY 1;
--> (time_bucket_gapfill int4, name text, interpolate int4)
--> 0 | a | null
--> 1 | a | 1
--> 2 | a | 2
--> 3 | A | 3
