-- Chunks are excluded by what comparisons of values that are computed from the time say of it.

CREATE TABLE m (time timestamptz NOT NULL, value int);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-03-20' + i * interval '1 hour', i FROM generate_series(0, 479) AS i;
--> 480 rows
CREATE FUNCTION excluded(relation text, condition text) RETURNS text LANGUAGE plpgsql AS $$
  DECLARE line text; excluded text := '0'; rows int; BEGIN
    FOR line IN EXECUTE 'EXPLAIN SELECT * FROM ' || relation || ' WHERE ' || condition
    LOOP excluded := coalesce(substring(line FROM 'excluded during startup: (\d+)'), excluded); END LOOP; -- no end
    EXECUTE 'SELECT count(*) FROM ' || relation || ' WHERE ' || condition INTO rows; RETURN excluded || ' chunks, ' || rows || ' rows'; END $$;
SELECT condition, excluded('m', condition) FROM unnest(ARRAY[
  $$timestamptz '2026-04-09' - time < '1 hour 1 second'$$,
  $$time - timestamptz '2026-03-20' <= '25 hours'$$,
  $$now() - time < now() - '2026-04-08 12:00'$$,
  $$time + interval '1 hour' > '2026-04-08 12:00'$$,
  $$time - interval '1 month' >= '2026-03-08'$$,
  $$extract(epoch FROM time) BETWEEN 1775649600 AND 1775653200$$,
  $$(date_part('epoch', time) * 1000)::bigint = 1775649600000$$,
  $$floor(extract(epoch FROM time) / 300) * 300 > 1775649600$$,
  $$1775649600 - extract(epoch FROM time) < 3600$$,
  $$extract(epoch FROM time) * -1 < -1775649600$$,
  $$extract(epoch FROM time)::real > 1775649600$$,
  $$time AT TIME ZONE 'Asia/Tokyo' >= '2026-04-08 12:00'$$,
  $$(time AT TIME ZONE 'Europe/Berlin')::date = '2026-03-29'$$,
  $$date '2026-04-08' - time::date < 1$$,
  $$age('2026-04-09', time) <= '2 hours'$$,
  $$extract(year FROM time) = 2025$$,
  $$extract(year FROM age('2027-04-08', time)) < 1$$,
  $$extract(epoch FROM time) < 'NaN'$$,
  $$extract(epoch FROM time) > 1e400$$,
  $$timestamptz '2026-04-09' - time < '178000000 years'$$,
  $$time + NULL::interval > now()$$]) AS condition;
--> (condition text, excluded text)
--> timestamptz '2026-04-09' - time < '1 hour 1 second' | 19 chunks, 1 rows
--> time - timestamptz '2026-03-20' <= '25 hours' | 18 chunks, 26 rows
--> now() - time < now() - '2026-04-08 12:00' | 19 chunks, 11 rows
--> time + interval '1 hour' > '2026-04-08 12:00' | 19 chunks, 12 rows
--> time - interval '1 month' >= '2026-03-08' | 14 chunks, 24 rows
--> extract(epoch FROM time) BETWEEN 1775649600 AND 1775653200 | 19 chunks, 2 rows
--> (date_part('epoch', time) * 1000)::bigint = 1775649600000 | 19 chunks, 1 rows
--> floor(extract(epoch FROM time) / 300) * 300 > 1775649600 | 19 chunks, 11 rows
--> 1775649600 - extract(epoch FROM time) < 3600 | 19 chunks, 12 rows
--> extract(epoch FROM time) * -1 < -1775649600 | 0 chunks, 11 rows
--> extract(epoch FROM time)::real > 1775649600 | 0 chunks, 11 rows
--> time AT TIME ZONE 'Asia/Tokyo' >= '2026-04-08 12:00' | 19 chunks, 21 rows
--> (time AT TIME ZONE 'Europe/Berlin')::date = '2026-03-29' | 18 chunks, 23 rows
--> date '2026-04-08' - time::date < 1 | 18 chunks, 24 rows
--> age('2026-04-09', time) <= '2 hours' | 18 chunks, 2 rows
--> extract(year FROM time) = 2025 | 20 chunks, 0 rows
--> extract(year FROM age('2027-04-08', time)) < 1 | 0 chunks, 23 rows
--> extract(epoch FROM time) < 'NaN' | 0 chunks, 480 rows
--> extract(epoch FROM time) > 1e400 | 0 chunks, 0 rows
--> timestamptz '2026-04-09' - time < '178000000 years' | 0 chunks, 480 rows
--> time + NULL::interval > now() | 20 chunks, 0 rows
-- A subquery that bounds the time fails only for a row, follows outer rows, and runs once.
SELECT count(*) FROM m WHERE value < 0 AND (SELECT time FROM m) - time < '2 hours';
--> (count int8)
--> 0
SELECT count(*) FROM m WHERE (SELECT time FROM m) - time < '2 hours';
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT value, (SELECT count(*) FROM m WHERE (SELECT max(time) FROM m AS n WHERE n.value <= o.value) - time BETWEEN '0' AND '3 hours')
FROM m AS o WHERE value IN (1, 100, 400) ORDER BY 1;
--> (value int4, count int8)
--> 1 | 2
--> 100 | 4
--> 400 | 4
CREATE SEQUENCE calls;
SELECT count(*), max(nextval('calls')) FROM m WHERE (SELECT timestamptz '2026-04-09' + nextval('calls') * interval '0') - time < '2 hours';
--> (count int8, max int8)
--> 1 | 2
SELECT count(*) FROM m WHERE time AT TIME ZONE 'Nowhere' > '2026-04-08';
--> ERROR | 22023 | time zone "Nowhere" not recognized

-- Times that are kept as numbers.
CREATE TABLE n (ms bigint NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'ms', tsdb.chunk_interval = 86400000);
INSERT INTO n SELECT extract(epoch FROM time) * 1000 + 999 FROM m;
--> 480 rows
SELECT excluded('n', $$to_timestamp(ms / 1000) = '2026-04-08 12:00'$$);
--> (excluded text)
--> 19 chunks, 1 rows

-- No row is lost by the value that it has itself: at changes of clocks, ends of months and ends of time.
CREATE TABLE edges (time timestamptz NOT NULL);
CREATE INDEX ON edges (time);
INSERT INTO edges SELECT start + i * interval '29 minutes 0.499999 seconds'
  FROM unnest('{2026-03-28 00:00Z,2026-10-25 00:00Z,2026-01-31 00:00Z,2026-03-31 00:00Z,2011-12-30 09:00Z,1969-12-31 23:00Z}'::timestamptz[]) start, generate_series(0, 4) i;
--> 30 rows
INSERT INTO edges VALUES ('infinity'), ('-infinity'), ('4000-01-01 BC'), ('290000-01-01');
--> 4 rows
INSERT INTO edges SELECT timestamptz '2000-01-01' + i * interval '1 hour' FROM generate_series(1, 2000) i;
--> 2000 rows
CREATE FUNCTION lost(f text) RETURNS int LANGUAGE plpgsql AS $$
  DECLARE own record; found int; lost int := 0; BEGIN
    FOR own IN EXECUTE format('SELECT %s AS v, count(*) FROM edges WHERE extract(year FROM time) <> 2000 GROUP BY 1', f) LOOP
      EXECUTE format('SELECT count(*) FROM edges WHERE %s = $1', f) INTO found USING own.v; -- by the index
      lost := lost + own.count - found; END LOOP; RETURN lost; END $$;
SET TimeZone = 'Europe/Berlin';
SELECT f, lost(f) FROM unnest(ARRAY[
  $$time + interval '1 day'$$,
  $$time + interval '1 month'$$,
  $$time - interval '1 month -30 days'$$,
  'time::timestamp',
  $$time AT TIME ZONE 'Pacific/Apia'$$,
  $$time AT TIME ZONE 'UTC' AT TIME ZONE 'Europe/Berlin'$$,
  $$time AT TIME ZONE interval '-5:30'$$,
  $$round(date_part('epoch', time) / 7)$$,
  $$date_part('epoch', time) + 1e18 - 1e18$$,
  'extract(year FROM time)',
  'extract(year FROM time::date)',
  'extract(epoch FROM time::date)']) AS f;
--> (f text, lost int4)
--> time + interval '1 day' | 0
--> time + interval '1 month' | 0
--> time - interval '1 month -30 days' | 0
--> time::timestamp | 0
--> time AT TIME ZONE 'Pacific/Apia' | 0
--> time AT TIME ZONE 'UTC' AT TIME ZONE 'Europe/Berlin' | 0
--> time AT TIME ZONE interval '-5:30' | 0
--> round(date_part('epoch', time) / 7) | 0
--> date_part('epoch', time) + 1e18 - 1e18 | 0
--> extract(year FROM time) | 0
--> extract(year FROM time::date) | 0
--> extract(epoch FROM time::date) | 0

-- Grafana's groups of time are computed without the digits of the quotient.
SELECT floor(a / b) FROM (VALUES (119.999999, 60), (-0.000001, 60), (7, -2), (NULL, 1), ('NaN', 1), (8999999999999999999, 9000000000000000000)) v (a, b);
--> (floor numeric)
--> 1
--> -1
--> -4
--> null
--> NaN
--> 0
SELECT floor(extract(epoch FROM time) / (value - 7)) FROM m;
--> ERROR | 22012 | division by zero

-- A factor or a divisor may be NULL.
SELECT count(*) FROM m WHERE extract(epoch FROM time) * NULL > 1 OR NULL * date_part('epoch', time) > 1;
--> (count int8)
--> 0
SELECT count(*) FROM m WHERE extract(epoch FROM time) / NULL > 1;
--> (count int8)
--> 0

-- An operand that fails is an error only if a row reaches the condition.
SELECT count(*) FROM m WHERE value = -1 AND time - current_setting('app.lag')::interval > now();
--> (count int8)
--> 0
SELECT count(*) FROM m WHERE value = 1 AND time - current_setting('app.lag')::interval > now();
--> ERROR | 42704 | unrecognized configuration parameter "app.lag"
SELECT count(*) FROM m WHERE value = -1 AND extract(epoch FROM time) + current_user::text::int > 0;
--> (count int8)
--> 0
