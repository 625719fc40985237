-- Ways that begin only with many rows: slices of windows, subtotals of groups, remembered calls, shared scans, as-of lists.
CREATE TABLE readings (id int, at timestamptz, device int, level int, volts float8, price numeric, state text, day date) PARTITION BY RANGE (id);
CREATE TABLE few PARTITION OF readings FOR VALUES FROM (0) TO (6000);
CREATE TABLE many PARTITION OF readings DEFAULT;
INSERT INTO readings SELECT g, timestamptz '2024-03-28 00:00Z' + g / 23 * interval '3 min', nullif(g % 23, 7), nullif(g * 7919 % 1009, 5),
  CASE WHEN g % 5003 = 0 THEN 'NaN' WHEN g % 11 > 0 THEN g * 31 % 997 / 4::float8 END, nullif(g % 701 - 200, 9) * 0.01,
  (ARRAY['on', 'off', '', NULL])[1 + g / 37 % 4], date '2020-01-01' + g / 500 FROM generate_series(1, 150000) g;
--> 150000 rows
CREATE INDEX ON few (device, at);
CREATE TABLE devices AS SELECT g AS device, 'd' || g % 9 AS site FROM generate_series(3, 30) g;
--> 28 rows
ANALYZE readings, devices;
CREATE FUNCTION digest(query text, OUT answer text) LANGUAGE plpgsql AS $$
BEGIN EXECUTE format('SELECT (count(*), sum(hashtext(x::text)))::text FROM (%s) x', query) INTO answer; END $$;

-- Threads take different slices. No frame reaches into another partition.
SELECT count(step), sum(step * place), sum(mean) FILTER (WHERE mean < 'NaN'), sum(top) FROM (SELECT level - lag(level) OVER w AS step,
  row_number() OVER w AS place, sum(volts) OVER (w ROWS 9 PRECEDING) AS mean, max(level) OVER w AS top
  FROM readings WINDOW w AS (PARTITION BY device ORDER BY at)) x;
--> (count int8, sum numeric, sum float8, sum int8)
--> 149679 | -11215836 | 169307160 | 151065557
SELECT sum(100 / (place - 6000)) FROM (SELECT row_number() OVER (PARTITION BY device) AS place FROM readings) x;
--> ERROR | 22012 | division by zero

-- Frames and peers that cross pages.
SELECT call, digest(format('SELECT id, %s FROM few', call)) FROM unnest(ARRAY[
  'lag(state, level, ''none'') OVER (PARTITION BY id % 2 ORDER BY id DESC)',
  'lead(price, 1500) OVER (ORDER BY id)',
  'nth_value(state, 3) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 1100 FOLLOWING EXCLUDE CURRENT ROW)',
  'ntile(device + 1) OVER (PARTITION BY state ORDER BY id)',
  'dense_rank() OVER (PARTITION BY state ORDER BY day), cume_dist() OVER (ORDER BY day)',
  'sum(price) OVER (ORDER BY day GROUPS BETWEEN 3 PRECEDING AND 1 PRECEDING)',
  'avg(price / 7) OVER (PARTITION BY device ORDER BY at RANGE ''10 min'' PRECEDING)',
  'count(*) FILTER (WHERE state = ''on'') OVER (ORDER BY level DESC RANGE BETWEEN 2 FOLLOWING AND 5 FOLLOWING)',
  'stddev(volts) OVER (ORDER BY id ROWS 5 PRECEDING)',
  'min(state) OVER (PARTITION BY day), sum(level) OVER (PARTITION BY id / 3 ORDER BY id ROWS 1 PRECEDING EXCLUDE TIES)']) call;
--> (call text, digest text)
--> lag(state, level, 'none') OVER (PARTITION BY id % 2 ORDER BY id DESC) | (5999,-87252977756)
--> lead(price, 1500) OVER (ORDER BY id) | (5999,54694785468)
--> nth_value(state, 3) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 1100 FOLLOWING EXCLUDE CURRENT ROW) | (5999,-96135064148)
--> ntile(device + 1) OVER (PARTITION BY state ORDER BY id) | (5999,-72022625458)
--> dense_rank() OVER (PARTITION BY state ORDER BY day), cume_dist() OVER (ORDER BY day) | (5999,-9867994269)
--> sum(price) OVER (ORDER BY day GROUPS BETWEEN 3 PRECEDING AND 1 PRECEDING) | (5999,-46164220136)
--> avg(price / 7) OVER (PARTITION BY device ORDER BY at RANGE '10 min' PRECEDING) | (5999,-80293047052)
--> count(*) FILTER (WHERE state = 'on') OVER (ORDER BY level DESC RANGE BETWEEN 2 FOLLOWING AND 5 FOLLOWING) | (5999,-37835460802)
--> stddev(volts) OVER (ORDER BY id ROWS 5 PRECEDING) | (5999,22613186432)
--> min(state) OVER (PARTITION BY day), sum(level) OVER (PARTITION BY id / 3 ORDER BY id ROWS 1 PRECEDING EXCLUDE TIES) | (5999,50467509996)

-- Subtotals are made of groups, until memory is short.
SELECT digest('SELECT device, state, grouping(device, state), count(volts), avg(price), max(at) FROM readings GROUP BY CUBE (device, state)');
--> (digest text)
--> (120,15727450737)
SET work_mem = '1MB';
SELECT count(*), sum(n * n), sum(total) FROM (SELECT count(*) AS n, sum(level) AS total FROM readings GROUP BY ROLLUP (state, id / 4)) x;
--> (count int8, sum numeric, sum numeric)
--> 40547 | 28125580950 | 226800894
RESET work_mem;

-- Ordered aggregates, also of groups that FILTER leaves empty.
SELECT digest('SELECT array_agg(level ORDER BY id DESC) FILTER (WHERE id % 90 > 20), mode() WITHIN GROUP (ORDER BY state)
  FROM readings WHERE id < 30000 GROUP BY id / 13');
--> (digest text)
--> (2308,-107894842365)

-- Threads share partitions below a join that keeps its right rows.
SELECT digest('SELECT site, count(id), sum(level) FROM readings FULL JOIN devices USING (device) GROUP BY 1');
--> (digest text)
--> (10,-8634778660)
-- Times between the steps of the other side have no partner.
SELECT count(*), sum(a.level - b.level) FROM few a JOIN few b ON a.device = b.device AND a.at = b.at + b.id % 4 * interval '90 s';
--> (count int8, sum int8)
--> 2863 | 180
-- The conditions leave far more rows than planned.
SET enable_nestloop = off;
SELECT site, count(*) FROM many JOIN (SELECT id, 'd' || id % 2 AS site FROM few WHERE id < 900) f ON f.id = many.level
  WHERE many.id - many.id = 0 AND level - level = 0 AND day - day = 0 GROUP BY 1 ORDER BY 1;
--> (site text, count int8)
--> d0 | 64077
--> d1 | 64082
RESET enable_nestloop;

-- Results that are remembered or shared among columns. The clocks change meanwhile.
SET TimeZone = 'Europe/Berlin';
SELECT digest($$SELECT to_char(at, 'DD HH24'), to_char(at, 'HH24 TZ'), day::text, concat(state, device), age(day, '2001-01-31'), level * 1.0,
  level * 1.00, CASE WHEN level > 0 THEN 100 / level END, CASE WHEN level > 500 THEN 100 / level END FROM readings WHERE id < 45000$$);
--> (digest text)
--> (44999,289093293443)
SELECT tag, (SELECT max(tag || device) FROM readings WHERE id < 25000) FROM unnest(ARRAY['b', 'a', 'c']) tag;
--> (tag text, max text)
--> b | b9
--> a | a9
--> c | c9

-- A shared query keeps the rows of all its readers.
WITH daily AS (SELECT device, day, max(level) AS top FROM many GROUP BY 1, 2)
SELECT count(*), sum(a.top - b.top) FROM daily a JOIN daily b USING (day) WHERE a.device = 1 AND b.device IS NULL;
--> (count int8, sum int8)
--> 288 | 259
WITH daily AS (SELECT device, day, max(level) AS top FROM many GROUP BY 1, 2)
SELECT count(*), (SELECT count(*) FROM daily) FROM daily WHERE device = 1;
--> (count int8, count int8)
--> 288 | 6625
WITH daily AS (SELECT device, count(*) AS n FROM many GROUP BY ROLLUP (1))
SELECT a.n, b.n FROM daily a, daily b WHERE a.device = 1 AND b.device IS NULL ORDER BY 2;
--> (n int8, n int8)
--> 6261 | 6261
--> 6261 | 144001
-- No reader's condition splits a group, or fails although that reader does not run.
WITH kinds AS (SELECT doc ->> 0 AS kind, count(*) AS n FROM (SELECT CASE WHEN id < 9000 THEN jsonb '[1.0]' ELSE '[1.00]' END AS doc FROM many) x GROUP BY doc)
SELECT count(*) FILTER (WHERE n < 144001) FROM (SELECT n FROM kinds WHERE kind = '1.0' UNION ALL SELECT n FROM kinds WHERE kind = '2') x;
--> (count int8)
--> 0
PREPARE matches(bool, text) AS WITH states AS (SELECT state FROM many)
SELECT CASE WHEN $1 THEN (SELECT count(*) FROM states WHERE state ~ $2) ELSE (SELECT count(*) FROM states WHERE state = $2) END AS n;
EXECUTE matches(false, '(');
--> (n int8)
--> 0

-- The rows as of a time, and in a short range. A first row that fails a further condition gives way to the next.
SELECT inner_rows, digest(format('SELECT o.id, l.* FROM few o LEFT JOIN LATERAL (%s) l ON true WHERE o.id < 3500',
  format(inner_rows, 'FROM few i WHERE i.device = o.device AND'))) FROM unnest(ARRAY[
  'SELECT i.level - o.level %s i.at < o.at ORDER BY i.at DESC LIMIT 1',
  'SELECT i.id %s i.at >= o.at AND i.at < o.at + ''7 min'' ORDER BY i.at LIMIT 3 OFFSET 1',
  'SELECT i.id %s i.at <= o.at AND (o.id < 3000 OR i.level > o.level) ORDER BY i.at DESC LIMIT 1',
  'SELECT i.id %s i.level > o.level ORDER BY i.level DESC, i.id LIMIT 1',
  'SELECT max(i.at) %s i.at < o.at',
  'SELECT count(*), avg(i.level) %s i.at BETWEEN o.at - interval ''9 min'' AND o.at AND i.id <> o.id']) inner_rows;
--> (inner_rows text, digest text)
--> SELECT i.level - o.level %s i.at < o.at ORDER BY i.at DESC LIMIT 1 | (3499,-24347963561)
--> SELECT i.id %s i.at >= o.at AND i.at < o.at + '7 min' ORDER BY i.at LIMIT 3 OFFSET 1 | (6846,-170344626213)
--> SELECT i.id %s i.at <= o.at AND (o.id < 3000 OR i.level > o.level) ORDER BY i.at DESC LIMIT 1 | (3499,17654244423)
--> SELECT i.id %s i.level > o.level ORDER BY i.level DESC, i.id LIMIT 1 | (3499,90051874509)
--> SELECT max(i.at) %s i.at < o.at | (3499,37298746895)
--> SELECT count(*), avg(i.level) %s i.at BETWEEN o.at - interval '9 min' AND o.at AND i.id <> o.id | (3499,-25407849953)
