-- Conditions on values that are computed from a time, which give limits of that time. The rows span both changes of Berlin's clocks.
SET TimeZone = 'Europe/Berlin';
CREATE TABLE ticks (n int, at timestamptz, local timestamp, day date);
INSERT INTO ticks SELECT g, t, t, t FROM generate_series(0, 39999) g, LATERAL (SELECT timestamptz '2024-01-01Z' + g * interval '13 min' AS t) s;
--> 40000 rows
CREATE INDEX ON ticks (n);
CREATE INDEX ON ticks (at);
CREATE INDEX ON ticks (local);
CREATE INDEX ON ticks (day);
VACUUM ANALYZE ticks;
CREATE FUNCTION sides(value text, edge text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  operator text;
  answer bigint;
  answers text := '';
BEGIN
  FOREACH operator IN ARRAY '{<,<=,=,>=,>}'::text[] LOOP
    EXECUTE format('SELECT count(*) FROM ticks WHERE %s %s %s', value, operator, edge) INTO answer;
    answers := answers || ' ' || answer;
  END LOOP;
  RETURN ltrim(answers);
END $$;
SELECT sides($$day::timestamptz$$, $$'2024-03-31 00:00+01'$$), sides($$day::timestamptz$$, $$'2024-10-27 23:30+01'$$);
--> (sides text, sides text)
--> 9965 10071 106 30035 29929 | 33337 33337 0 6663 6663
SELECT sides($$local::timestamptz$$, $$'2024-03-31 03:05+02'$$), sides($$local::timestamptz$$, $$'2024-10-27 02:30+02'$$), sides($$local::timestamptz$$, $$'2024-10-27 02:30+01'$$);
--> (sides text, sides text, sides text)
--> 9975 9975 0 30025 30025 | 33231 33231 0 6769 6769 | 33236 33236 0 6764 6764
SELECT sides($$at::timestamp$$, $$'2024-03-31 02:30'$$), sides($$at::timestamp$$, $$'2024-10-27 02:30'$$);
--> (sides text, sides text)
--> 9974 9974 0 30026 30026 | 33236 33236 0 6764 6764
SELECT sides($$timestamptz '2024-01-01Z' + n * interval '13 min'$$, $$'2024-03-31 03:05+02'$$), sides($$timestamptz '2024-01-01Z' + n * interval '13 min'$$, $$'2024-10-27 02:30+02'$$), sides($$timestamptz '2024-01-01Z' + n * interval '13 min'$$, $$'2024-10-27 02:30+01'$$);
--> (sides text, sides text, sides text)
--> 9975 9975 0 30025 30025 | 33234 33234 0 6766 6766 | 33238 33238 0 6762 6762
SELECT sides($$interval '13 min' * n + timestamptz '2024-01-01Z'$$, $$'2024-03-31 03:05+02'$$), sides($$interval '13 min' * n + timestamptz '2024-01-01Z'$$, $$'2024-10-27 02:30+02'$$), sides($$interval '13 min' * n + timestamptz '2024-01-01Z'$$, $$'2024-10-27 02:30+01'$$);
--> (sides text, sides text, sides text)
--> 9975 9975 0 30025 30025 | 33234 33234 0 6766 6766 | 33238 33238 0 6762 6762
SELECT sides($$timestamp '2024-01-01' + interval '1 s' * n$$, $$'2024-01-01 03:00'$$), sides($$timestamp '2024-01-01' + interval '1 s' * n$$, $$'infinity'$$);
--> (sides text, sides text)
--> 10800 10801 1 29200 29199 | 40000 40000 0 0 0
SELECT sides($$interval '1 mon' + at$$, $$'2024-02-29 12:00+01'$$), sides($$interval '1 mon' + at$$, $$'2024-04-30 02:30+02'$$), sides($$interval '1 mon' + at$$, $$'2024-11-27 02:30+01'$$);
--> (sides text, sides text, sides text)
--> 3264 3264 0 36736 36736 | 9875 9875 0 30125 30125 | 33236 33236 0 6764 6764
SELECT sides($$interval '1 day' + at$$, $$'2024-03-31 03:05+02'$$), sides($$interval '1 day' + at$$, $$'2024-10-27 02:30+02'$$), sides($$interval '1 day' + at$$, $$'2024-10-27 02:30+01'$$);
--> (sides text, sides text, sides text)
--> 9865 9865 0 30135 30135 | 33120 33120 0 6880 6880 | 33123 33123 0 6877 6877
SELECT sides($$interval '1 mon -1 day' + local$$, $$'2024-02-28 12:00'$$), sides($$interval '1 mon -1 day' + local$$, $$'2024-04-29'$$);
--> (sides text, sides text)
--> 3264 3264 0 36736 36736 | 9854 9854 0 30146 30146
SELECT sides($$day + interval '1 mon 2 hours'$$, $$'2024-02-29 02:00'$$), sides($$day + interval '1 mon 2 hours'$$, $$'2024-04-30 02:00'$$);
--> (sides text, sides text)
--> 3097 3430 333 36903 36570 | 9854 10071 217 30146 29929
SELECT sides($$interval '1 mon' + day$$, $$'2024-02-29'$$), sides($$interval '1 mon' + day$$, $$'2024-06-30'$$);
--> (sides text, sides text)
--> 3097 3430 333 36903 36570 | 16607 16828 221 23393 23172
SELECT sides($$day - interval '1 mon'$$, $$'2024-02-29'$$), sides($$day - interval '1 mon'$$, $$'2024-04-30'$$);
--> (sides text, sides text)
--> 9744 10071 327 30256 29929 | 16607 16828 221 23393 23172
SELECT sides($$age(at, timestamptz '2024-01-31Z')$$, $$'1 mon'$$), sides($$age(at, timestamptz '2024-01-31Z')$$, $$'30 days'$$), sides($$age(at, timestamptz '2024-01-31Z')$$, $$'8 mons 26 days'$$);
--> (sides text, sides text, sides text)
--> 6642 6642 0 33358 33358 | 6642 6642 0 33358 33358 | 33116 33116 0 6884 6884
SELECT sides($$age(timestamptz '2024-10-31Z', at)$$, $$'1 mon'$$), sides($$age(timestamptz '2024-10-31Z', at)$$, $$'30 days'$$), sides($$age(timestamptz '2024-10-31Z', at)$$, $$'-1 mon'$$);
--> (sides text, sides text, sides text)
--> 9653 9653 0 30347 30347 | 9653 9653 0 30347 30347 | 3003 3003 0 36997 36997
SELECT sides($$age(local, timestamp '2024-03-31')$$, $$'-1 mon'$$), sides($$age(local, timestamp '2024-03-31')$$, $$'1 mon'$$);
--> (sides text, sides text)
--> 6642 6642 0 33358 33358 | 13284 13284 0 26716 26716
SELECT sides($$ceil(extract(epoch FROM at) / 3600)$$, $$475000$$), sides($$ceil(extract(epoch FROM at) / 3600)$$, $$480000.5$$);
--> (sides text, sides text)
--> 7602 7607 5 32398 32393 | 30684 30684 0 9316 9316
SELECT sides($$round(extract(epoch FROM local) / 86400)$$, $$19813$$), sides($$round(extract(epoch FROM local) / 86400)$$, $$20023$$);
--> (sides text, sides text)
--> 9910 10016 106 30090 29984 | 33167 33282 115 6833 6718
SELECT sides($$date_trunc('week', day)$$, $$'2024-03-25'$$), sides($$date_trunc('week', day)$$, $$'2024-10-28'$$);
--> (sides text, sides text)
--> 9300 10071 771 30700 29929 | 33337 34113 776 6663 5887
SELECT sides($$date_bin('7 hours', at, '2024-12-31Z')$$, $$'2024-03-31 03:05+02'$$), sides($$date_bin('7 hours', at, '2024-12-31Z')$$, $$'2024-10-27 02:30+02'$$);
--> (sides text, sides text)
--> 9997 9997 0 30003 30003 | 33259 33259 0 6741 6741

-- The first rows by such a value, and by an index whose first key has long runs.
SELECT n FROM ticks ORDER BY ceil(extract(epoch FROM at) / 86400) DESC, n LIMIT 2;
--> (n int4)
--> 39988
--> 39989
SELECT n FROM ticks WHERE at < '2024-10-27 02:30+01' ORDER BY at::timestamp DESC, n LIMIT 6;
--> (n int4)
--> 33235
--> 33234
--> 33233
--> 33237
--> 33232
--> 33236
SELECT n FROM ticks WHERE at <= clock_timestamp() AND (n % 7 = 3 OR at > clock_timestamp() + interval '1 day') ORDER BY n DESC LIMIT 2;
--> (n int4)
--> 39994
--> 39987
SELECT twice FROM (SELECT n * 2 AS twice, n FROM ticks WHERE at <= clock_timestamp() AND n > 5) s ORDER BY n LIMIT 2;
--> (twice int4)
--> 12
--> 14
CREATE TABLE jobs AS SELECT g AS id, CASE WHEN g <= 5 THEN g WHEN g % 2 = 0 THEN 9 END AS priority, nullif(g * 7919 % 30011, 0) AS due FROM generate_series(1, 30000) g;
--> 30000 rows
CREATE INDEX ON jobs (priority);
CREATE INDEX ON jobs (due);
VACUUM ANALYZE jobs;
SELECT id FROM jobs ORDER BY priority, due LIMIT 8;
--> (id int4)
--> 1
--> 2
--> 3
--> 4
--> 5
--> 7318
--> 14636
--> 21954
SELECT id FROM jobs ORDER BY priority, due DESC LIMIT 4 OFFSET 3;
--> (id int4)
--> 4
--> 5
--> 23432
--> 16114
SELECT id FROM jobs WHERE id % 3 <> 0 ORDER BY priority, due LIMIT 7;
--> (id int4)
--> 1
--> 2
--> 4
--> 5
--> 7318
--> 14636
--> 29272
SELECT sum(id) FROM (SELECT id FROM jobs ORDER BY priority, due LIMIT 15100) s;
--> (sum int8)
--> 226485030
SELECT id FROM jobs ORDER BY priority DESC, due LIMIT 3;
--> (id int4)
--> 6579
--> 13897
--> 21215
