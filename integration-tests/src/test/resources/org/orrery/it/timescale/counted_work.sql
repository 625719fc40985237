-- Bounds on the scans and rows that queries need.
CREATE TABLE parents (id int PRIMARY KEY, up int);
CREATE TABLE children (id int PRIMARY KEY, parent int);
CREATE INDEX ON children (parent);
INSERT INTO parents SELECT g, nullif(g / 2, 0) FROM generate_series(1, 300) g;
--> 300 rows
INSERT INTO children SELECT g, g % 2000 FROM generate_series(1, 6000) g;
--> 6000 rows

-- Nested LATERALs run once for a batch of outer rows.
SELECT answer, scans < 10 AS few FROM work_of('SELECT sum(x.n) FROM parents p, LATERAL (SELECT sum(y.n) AS n FROM children c,
  LATERAL (SELECT count(*) AS n FROM children WHERE parent = c.id) y WHERE c.parent = p.id) x', 'children');
--> (answer text, few bool)
--> {(900)} | t

-- The rounds of a recursion share a hash table.
SELECT answer, scans < 10 AS few FROM work_of('SELECT sum(x.n) FROM generate_series(100, 140) g, LATERAL (WITH RECURSIVE t AS (
  SELECT g AS id UNION ALL SELECT p.up FROM t LEFT JOIN parents p ON p.id = t.id WHERE t.id > 0) SELECT count(*) AS n FROM t) x', 'parents');
--> (answer text, few bool)
--> {(341)} | t

-- So do they with a table that is looked up at first, and the rows of a loop.
SELECT answer, scans < 40 AS few FROM work_of('WITH RECURSIVE t AS (SELECT 1 AS id
  UNION ALL SELECT c.id FROM t JOIN children c ON c.id = t.id + 10) SELECT count(*) FROM t', 'children');
--> (answer text, few bool)
--> {(600)} | t
SELECT answer, scans < 10 AS few FROM work_of('WITH RECURSIVE t AS (SELECT 1 AS n
  UNION ALL SELECT n + step FROM t, (SELECT max(up) AS step FROM parents) s WHERE n < 15000) SELECT count(*) FROM t', 'parents');
--> (answer text, few bool)
--> {(101)} | t

-- NOT IN with an inequality is a join, and IN as a value ends with the rows that decide.
SELECT answer, scans < 10 AS few FROM work_of('SELECT count(*) FROM parents p
  WHERE up NOT IN (SELECT parent FROM children WHERE id > p.id + 4000)', 'children');
--> (answer text, few bool)
--> {(299)} | t
SELECT answer, rows_read < 900000 AS few FROM work_of('SELECT count(*) FROM parents p
  WHERE id = 1 OR id IN (SELECT parent FROM children WHERE id + parent > p.id)', 'children');
--> (answer text, few bool)
--> {(300)} | t

-- The planner counts the rows of a series or an array.
SELECT rows_expected('SELECT * FROM generate_series(10, 1, -3)') AS numbers,
  rows_expected('SELECT * FROM unnest(''{a,b}''::text[])') AS elements,
  rows_expected('SELECT * FROM generate_series(now() - interval ''1 day'', now(), ''1 hour'')') AS hours;
--> (numbers text, elements text, hours text)
--> 4 | 2 | 25
-- A few values do not search a large table one by one, nor have it kept in memory.
CREATE TABLE levels (at int NOT NULL, level int);
SELECT table_name FROM create_hypertable('levels', 'at', chunk_time_interval => 1000000);
--> (table_name name)
--> levels
INSERT INTO levels SELECT g, g % 100 * 2 FROM generate_series(1, 110000) g;
--> 110000 rows
SELECT answer, scans FROM work_of('SELECT count(*) FROM generate_series(1, 20) g
  WHERE EXISTS (SELECT FROM levels WHERE level > g - 1 AND level < g + 1)', 'levels');
--> (answer text, scans int8)
--> {(10)} | 1
BEGIN;
SET LOCAL work_mem = '64kB';
SET LOCAL temp_file_limit = 0;
SELECT g, count(level), sum(at) FROM generate_series(0, 200, 100) g LEFT JOIN levels ON level >= g AND level < g + 100 GROUP BY 1 ORDER BY 1;
--> (g int4, count int8, sum int8)
--> 0 | 55000 | 3023707500
--> 100 | 55000 | 3026347500
--> 200 | 0 | null
COMMIT;

-- Chunks are merged in the order of an index, whether compressed, hot or partitioned by space.
CREATE TABLE readings (at int NOT NULL, device int, site int NOT NULL);
SELECT table_name FROM create_hypertable('readings', 'at', 'site', 2, chunk_time_interval => 3000);
--> (table_name name)
--> readings
CREATE INDEX ON readings (device, at DESC);
INSERT INTO readings SELECT g, nullif(g % 1000, 0), g % 7 FROM generate_series(0, 11999) g;
--> 12000 rows
ALTER TABLE readings SET (timescaledb.compress, timescaledb.compress_segmentby = 'site');
SELECT count(compress_chunk(c)) FROM show_chunks('readings', older_than => 6000) c;
--> (count int8)
--> 4
DELETE FROM readings WHERE at IN (1, 7001);
--> 2 rows
SELECT answer, scans, rows_read < 100 AS few FROM work_of('SELECT device, at FROM readings ORDER BY device, at DESC LIMIT 12', 'readings');
--> (answer text, scans int8, few bool)
--> {"(1,11001)","(1,10001)","(1,9001)","(1,8001)","(1,6001)","(1,5001)","(1,4001)","(1,3001)","(1,2001)","(1,1001)","(2,11002)","(2,10002)"} | 1 | t
BEGIN;
INSERT INTO readings VALUES (4500, NULL, 1), (4501, 1, 2);
--> 2 rows
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT device, at FROM readings ORDER BY device DESC, at LIMIT 7', 'readings');
--> (answer text, few bool)
--> {"(,0)","(,1000)","(,2000)","(,3000)","(,4000)","(,4500)","(,5000)"} | t
SELECT answer FROM work_of('SELECT at FROM readings WHERE at < 6002 ORDER BY at DESC LIMIT 5', 'readings');
--> (answer text)
--> {(6001),(6000),(5999),(5998),(5997)}
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT device, at FROM readings ORDER BY device, at LIMIT 6 FOR UPDATE', 'readings');
--> (answer text, few bool)
--> {"(1,1001)","(1,2001)","(1,3001)","(1,4001)","(1,4501)","(1,5001)"} | t
DELETE FROM readings WHERE (tableoid, ctid) IN (SELECT tableoid, ctid FROM readings ORDER BY device, at DESC LIMIT 9);
--> 9 rows
SELECT at FROM readings WHERE device = 1 ORDER BY at;
--> (at int4)
--> 1001
--> 2001
ROLLBACK;

-- A page begins at its first row, however many rows have its first keys.
CREATE TABLE posts (state int, score int, id int);
CREATE INDEX ON posts (state, score, id);
INSERT INTO posts SELECT g % 2, g % 3, g FROM generate_series(1, 12000) g;
--> 12000 rows
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT id FROM posts WHERE (state, score, id) > (0, 2, 11990) ORDER BY state, score, id LIMIT 3', 'posts');
--> (answer text, few bool)
--> {(11996),(3),(9)} | t

-- A subquery over a window or DISTINCT ON reads the rows of its keys only.
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT (SELECT id FROM (SELECT DISTINCT ON (parent) * FROM children ORDER BY parent, id DESC) c
  WHERE parent = p.id) FROM parents p WHERE id = 7', 'children');
--> (answer text, few bool)
--> {(4007)} | t
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT (SELECT id FROM (SELECT *, rank() OVER (PARTITION BY parent ORDER BY id) FROM children) c
  WHERE parent = p.id AND rank = 2) FROM parents p WHERE id < 21 ORDER BY id', 'children');
--> (answer text, few bool)
--> {(2001),(2002),(2003),(2004),(2005),(2006),(2007),(2008),(2009),(2010),(2011),(2012),(2013),(2014),(2015),(2016),(2017),(2018),(2019),(2020)} | t
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT (SELECT count(*) FROM (SELECT *, rank() OVER (PARTITION BY parent ORDER BY id) FROM children) c
  WHERE parent = p.id AND rank > p.up) FROM parents p WHERE id < 7 ORDER BY id', 'children');
--> (answer text, few bool)
--> {(0),(2),(2),(1),(1),(0)} | t

-- The row behind an outer row
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT (SELECT id FROM posts WHERE (state, score, id) > (v.a, v.b, v.c) ORDER BY state, score, id LIMIT 1)
  FROM (VALUES (0, 2, 11990), (1, 2, 11999), (1, NULL, 1), (0, 2, 11996)) v(a, b, c)', 'posts');
--> (answer text, few bool)
--> {(11996),(),(),(3)} | t

-- A subquery in a subquery gives the key of a look-up.
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT (SELECT parent FROM children WHERE id = (SELECT max(id) FROM children WHERE parent = p.id))
  FROM parents p WHERE id < 3 ORDER BY id', 'children');
--> (answer text, few bool)
--> {(1),(2)} | t

-- The newest row that passes a filter, for some devices, of which some have stopped and one has no row.
CREATE TABLE beats (time int NOT NULL, device int, name text, value int);
INSERT INTO beats SELECT t, d, 'd' || d, t + d FROM generate_series(0, 599) t, generate_series(1, 100) d WHERE d > 3 OR t < d * 150;
--> 59100 rows
CREATE TABLE chunked_beats (LIKE beats);
SELECT created FROM create_hypertable('chunked_beats', 'time', chunk_time_interval => 40);
--> (created bool)
--> t
INSERT INTO chunked_beats TABLE beats;
--> 59100 rows
CREATE INDEX ON beats (device, time);
CREATE INDEX ON chunked_beats (device, time);
CHECKPOINT;
SELECT t, answer, rows_read < 20000 AS few FROM unnest('{beats,chunked_beats}'::name[]) t, work_of(format('SELECT sum(time) FROM unnest(ARRAY[0, 4, 5, 6, 7]) d,
  LATERAL (SELECT time FROM %I WHERE device = d AND value %% 3 = 1 ORDER BY time DESC LIMIT 1) r', t), t);
--> (t name, answer text, few bool)
--> beats | {(2391)} | t
--> chunked_beats | {(2391)} | t
SELECT answer, rows_read < 20000 AS few FROM work_of('SELECT sum((SELECT time FROM chunked_beats
  WHERE device = d AND value % 3 = 1 ORDER BY time DESC LIMIT 1)) FROM generate_series(0, 9) d', 'chunked_beats');
--> (answer text, few bool)
--> {(4482)} | t
-- The scan for the last keys of a batch leaves nothing behind for the keys of later batches.
SELECT DISTINCT d.name, r.time FROM (SELECT 'd' || CASE WHEN g < 1100 THEN 1 ELSE g % 5 END AS name FROM generate_series(1, 1200) g) d
  LEFT JOIN LATERAL (SELECT time FROM chunked_beats b WHERE b.name = d.name AND value % 3 = 1 ORDER BY time DESC LIMIT 1) r ON true ORDER BY 1;
--> (name text, time int4)
--> d0 | null
--> d1 | 147
--> d2 | 299
--> d3 | 448
--> d4 | 597

-- min() stops trying an index in whose order the rows of a key lie far apart.
CREATE TABLE alarms AS SELECT g AS at, g % 1500 AS device FROM generate_series(1, 4500) g;
--> 4500 rows
CREATE INDEX ON alarms (at);
CREATE INDEX ON alarms (device);
SELECT answer, scans < 300 AS few FROM work_of('SELECT sum((SELECT min(b.at) FROM alarms b WHERE b.device = g AND b.at > g)) FROM generate_series(1, 200) g', 'alarms');
--> (answer text, few bool)
--> {(320100)} | t

-- The first row of a key decides EXISTS, IN, and a LEFT JOIN that keeps only its padded rows.
CREATE TABLE sent AS SELECT g AS at, g % 3 AS device, CASE WHEN g % 2500 = 7 THEN 'fault' END AS state FROM generate_series(1, 12000) g;
--> 12000 rows
CREATE INDEX ON sent (device, at);
CREATE TABLE senders AS SELECT generate_series(0, 3) AS id;
--> 4 rows
CREATE VIEW silence AS SELECT answer, rows_read < 10 AS few FROM unnest(ARRAY[
  'SELECT id FROM senders WHERE NOT EXISTS (SELECT FROM sent WHERE device = id)',
  'SELECT id FROM senders LEFT JOIN sent ON device = id WHERE device IS NULL',
  'SELECT count(*) FROM senders WHERE id IN (SELECT device FROM sent)']) q, work_of(q, 'sent');
SELECT * FROM silence;
--> (answer text, few bool)
--> {(3)} | t
--> {(3)} | t
--> {(3)} | t
SELECT table_name FROM create_hypertable('sent', 'at', chunk_time_interval => 7000, migrate_data => true);
--> NOTICE | 00000 | migrating data to chunks | Migration might take a while depending on the amount of data.
--> (table_name name)
--> sent
SELECT * FROM silence;
--> (answer text, few bool)
--> {(3)} | t
--> {(3)} | t
--> {(3)} | t

-- A partial index finds its rows in a hypertable.
CREATE INDEX ON sent (at) WHERE state = 'fault';
SELECT answer, rows_read < 10 AS few FROM work_of('SELECT sum(at) FROM sent WHERE state = ''fault''', 'sent');
--> (answer text, few bool)
--> {(25035)} | t
SELECT answer, rows_read < 10 AS few FROM work_of('SELECT sum(at) FROM sent WHERE state IS NOT NULL', 'sent');
--> (answer text, few bool)
--> {(25035)} | t

-- EXISTS reads the rows of a rare value once for all keys.
SELECT answer, scans FROM work_of('SELECT count(*) FROM (VALUES (0), (1), (2), (3), (4), (5), (6), (7)) k (g)
  WHERE g < 0 OR EXISTS (SELECT FROM sent WHERE device = g AND state = ''fault'')', 'sent');
--> (answer text, scans int8)
--> {(3)} | 1

-- A join by a range reads only the chunks between the first start and the last end.
SELECT answer, rows_read <= 5001 AS few FROM work_of('SELECT count(*) FROM (VALUES (1, 9000), (2, 9500), (2, NULL)) e (id, start)
  LEFT JOIN sent ON device = id AND at >= start AND at < start + 30', 'sent');
--> (answer text, few bool)
--> {(21)} | t

-- The newest rows of some keys come in the index's order, since another index would name more rows.
CREATE TABLE timeline AS SELECT g AS at, g % 100 AS author FROM generate_series(1, 30000) g;
--> 30000 rows
CREATE INDEX ON timeline (at);
CREATE INDEX ON timeline (author);
SELECT answer, scans FROM work_of('SELECT min(at) FROM (SELECT at FROM timeline WHERE author IN (30, 60, 90) ORDER BY at DESC LIMIT 20) p', 'timeline');
--> (answer text, scans int8)
--> {(29360)} | 1

-- A range of times holds for both sides of a join by equal times.
CREATE TABLE ticks (at timestamptz NOT NULL);
SELECT table_name FROM create_hypertable('ticks', 'at', chunk_time_interval => interval '1 day');
--> (table_name name)
--> ticks
INSERT INTO ticks SELECT timestamptz '2026-01-01Z' + g * interval '15 s' FROM generate_series(0, 17279) g;
--> 17280 rows
SELECT answer, rows_read <= 2 * 5760 AS few FROM work_of('SELECT count(b.at) FROM ticks a LEFT JOIN ticks b USING (at) WHERE a.at >= ''2026-01-03Z''', 'ticks');
--> (answer text, few bool)
--> {(5760)} | t

-- LIMIT 1 for each outer row ends at the key's first row.
SELECT answer, rows_read < 10 AS few FROM work_of('SELECT count((SELECT 1 FROM timeline WHERE author = id - 1 LIMIT 1)) FROM senders', 'timeline');
--> (answer text, few bool)
--> {(3)} | t

-- Partitions, unions and groups in a subquery are not read again for each outer row.
CREATE TABLE visits (id int, parent int) PARTITION BY RANGE (id);
CREATE TABLE early_visits PARTITION OF visits FOR VALUES FROM (0) TO (500);
CREATE TABLE late_visits (parent int, id int);
ALTER TABLE visits ATTACH PARTITION late_visits DEFAULT;
INSERT INTO visits SELECT g, g % 200 FROM generate_series(1, 1000) g;
--> 1000 rows
SELECT answer, scans < 50 AS few FROM unnest(ARRAY[
  'SELECT count(*) FROM parents p WHERE NOT EXISTS (SELECT FROM visits v WHERE v.parent = p.id AND v.id > 800 + p.up)',
  'SELECT sum((SELECT count(*) FROM visits v WHERE v.parent = p.id)) FROM parents p',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM (SELECT parent FROM late_visits UNION SELECT id FROM early_visits WHERE id = 250) u WHERE u.parent = p.id)',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM (SELECT parent, max(id) AS last FROM visits GROUP BY 1) m WHERE m.parent = p.id AND m.last > 5 * p.id + 400)'
  ]) query, work_of(query, 'late_visits');
--> (answer text, few bool)
--> {(102)} | t
--> {(995)} | t
--> {(200)} | t
--> {(99)} | t
-- Groups that no row asks for raise no error.
SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM visits v WHERE v.parent = p.id GROUP BY parent HAVING sum(200 / parent) > 500);
--> (count int8)
--> 1

-- Nor for LIMIT 1, max(), or a union whose branches have keys of their own.
CREATE INDEX ON visits (parent);
SELECT answer, scans < 50 AS few FROM unnest(ARRAY[
  'SELECT sum((SELECT id FROM visits v WHERE v.parent = p.id ORDER BY id DESC LIMIT 1)) FROM parents p',
  'SELECT count((SELECT id FROM visits v WHERE v.parent = p.id AND id + 0 > 900 LIMIT 1)) FROM parents p',
  'SELECT sum((SELECT max(id + 0) FROM visits v WHERE v.parent = p.id)) FROM parents p WHERE id < 150',
  'SELECT count(*) FROM parents p WHERE NOT EXISTS (SELECT FROM early_visits WHERE id = p.id + 400 UNION ALL SELECT FROM late_visits WHERE parent = 3 * p.up)',
  'SELECT sum(x.id) FROM parents p, LATERAL (SELECT id FROM late_visits WHERE parent = p.up UNION ALL SELECT parent FROM early_visits WHERE id = p.up) x',
  'SELECT sum((SELECT count(*) FROM (SELECT id % 2 FROM late_visits WHERE parent = p.id UNION SELECT parent FROM early_visits WHERE id = p.id) x)) FROM parents p'
  ]) query, work_of(query, 'late_visits');
--> (answer text, few bool)
--> {(179100)} | t
--> {(99)} | t
--> {(130375)} | t
--> {(167)} | t
--> {(539100)} | t
--> {(498)} | t
-- Nor for EXISTS by a computed key. A key that fails counts only if a row gets that far.
SELECT answer, scans < 50 AS few FROM work_of('SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM late_visits
  WHERE lower(id::text) = (p.up * 5)::text)) FROM parents p', 'late_visits');
--> (answer text, few bool)
--> {(101)} | t
SELECT count(*) FILTER (WHERE EXISTS (SELECT FROM late_visits WHERE p.id <> 7 AND id = 7000 / (p.id - 7))) FROM parents p;
--> (count int8)
--> 8
-- Nor is DISTINCT ON or a window in a LATERAL.
SELECT answer, scans < 50 AS few FROM unnest(ARRAY[
  'SELECT count(*), sum(x.id) FROM parents p LEFT JOIN LATERAL (SELECT DISTINCT ON (id % 3) id FROM late_visits WHERE parent = p.up ORDER BY id % 3, id DESC) x ON true',
  'SELECT sum(x.id * x.n + x.total) FROM parents p, LATERAL (SELECT id, rank() OVER (ORDER BY id DESC) AS n, count(*) OVER () AS total FROM late_visits WHERE parent = p.id) x',
  'SELECT sum(x.id) FROM parents p, LATERAL (SELECT DISTINCT ON (id % 3) id + 200 / parent AS id FROM late_visits WHERE parent = p.id AND parent > 0 ORDER BY late_visits.id % 3, 1) x'
  ]) query, work_of(query, 'late_visits');
--> (answer text, few bool)
--> {"(700,516600)"} | t
--> {(623846)} | t
--> {(375645)} | t

-- A semi or anti join looks partners up if its outer rows prove to be few.
CREATE TABLE tickets AS SELECT g AS at, nullif(g % 5, 4) AS desk, CASE WHEN g % 1001 = 0 THEN 'open' ELSE 'done' END AS state FROM generate_series(1, 12000) g;
--> 12000 rows
CREATE INDEX ON tickets (state);
CREATE INDEX ON tickets (at);
CREATE INDEX ON tickets (desk, at);
SELECT answer, rows_read < 3000 AS few FROM unnest(ARRAY['open', 'done']) s, unnest(ARRAY[
  'EXISTS (SELECT FROM tickets b WHERE b.at > a.at + 1000 AND b.at < a.at + 1003)',
  'NOT EXISTS (SELECT FROM tickets b WHERE b.desk = a.desk AND b.at > a.at + 2000 AND b.at < a.at + 2009)',
  'desk IN (SELECT desk FROM tickets b WHERE b.at > a.at + 2000 AND b.at < a.at + 2009)'
  ]) test, work_of(format('SELECT count(*) FROM tickets a WHERE state = %L AND %s', s, test), 'tickets') ORDER BY s, test;
--> (answer text, few bool)
--> {(10989)} | f
--> {(4000)} | f
--> {(7989)} | f
--> {(10)} | t
--> {(4)} | t
--> {(7)} | t
-- It stays a join where the index leaves a condition on the outer row to be tested.
SELECT answer, scans < 5 AS few FROM work_of('SELECT count(*) FROM tickets a WHERE state = ''open''
  AND EXISTS (SELECT FROM tickets b WHERE b.desk = a.desk AND b.at + 0 > a.at + 2000)', 'tickets');
--> (answer text, few bool)
--> {(7)} | t
-- So does a join that gives pairs, unless they prove to be many. A bound that fails counts only if a pair gets that far.
SELECT answer, rows_read < 3000 AS few FROM unnest(ARRAY[
  'JOIN tickets b ON b.at > a.at + 1000 AND b.at < a.at + 1003',
  'LEFT JOIN tickets b ON b.desk = a.desk AND b.at > a.at + 2000 AND b.at < a.at + 2012',
  'JOIN tickets b ON b.desk = a.desk AND b.at > a.at',
  'JOIN tickets b ON b.desk = a.desk AND b.at > a.at AND b.at < a.at + 6 + (a.at % 5 / 4) * 2147483600'
  ]) test, work_of(format('SELECT count(*), sum(a.at), sum(b.at) FROM tickets a %s WHERE a.state = ''open''', test), 'tickets');
--> (answer text, few bool)
--> {"(20,110110,130140)"} | t
--> {"(18,98098,92169)"} | t
--> {"(10985,45339294,88592829)"} | f
--> {"(9,53053,53098)"} | t
-- EXISTS computes a costly condition up to each key's first partner, although a key has none.
SELECT answer, rows_read < 3000 AS few FROM work_of('SELECT count(*) FROM (VALUES (0), (1), (2), (7)) v (d)
  WHERE EXISTS (SELECT FROM tickets WHERE desk = d AND state || at LIKE ''%e1%'')', 'tickets');
--> (answer text, few bool)
--> {(3)} | t
-- Where the first keys have no partner, one scan answers for the others.
SELECT answer, scans < 12 AS few FROM work_of('SELECT count(*) FROM (SELECT id FROM parents LIMIT 20) p
  WHERE NOT EXISTS (SELECT FROM tickets WHERE desk = id - 9 AND upper(state) = ''OPEN'')', 'tickets');
--> (answer text, few bool)
--> {(16)} | t

-- A cursor over a join of large tables begins with the partners of a few rows.
CREATE FUNCTION first_row(query text) RETURNS bool LANGUAGE plpgsql AS $$
DECLARE c refcursor; r record;
BEGIN
  OPEN c FOR EXECUTE query;
  FETCH c INTO r;
  CLOSE c;
  RETURN found;
END $$;
SELECT answer, rows_read < 6000 AS few FROM work_of('SELECT first_row(''SELECT a.desk, b.desk FROM tickets a JOIN tickets b USING (at)'')', 'tickets');
--> (answer text, few bool)
--> {(t)} | t
-- Where a condition leaves few keys, they still narrow the other side.
SELECT answer, rows_read < 3000 AS few FROM work_of('SELECT first_row(''SELECT t.desk FROM tickets t JOIN children c ON c.id = t.at WHERE c.id + 0 = 5999'')', 'tickets');
--> (answer text, few bool)
--> {(t)} | t
-- A cursor's later rounds do not see what the transaction has written since.
BEGIN;
DECLARE pairs CURSOR FOR SELECT a.desk, b.desk FROM tickets a JOIN tickets b USING (at);
MOVE 5 IN pairs;
--> 5 rows
DELETE FROM tickets WHERE at > 6000;
--> 6000 rows
INSERT INTO tickets SELECT generate_series(1, 100);
--> 100 rows
MOVE ALL IN pairs;
--> 11995 rows
ROLLBACK;

-- A choice of names in a regular expression is a range of an index.
SELECT pattern, answer, rows_read < 3000 AS few FROM unnest(ARRAY['^(open)$', '^(?:opal|open|op\.)$', '^(o|open)', '^(open|)', '^(open)?', '^(open|done)$', '^(x?open)$', '^(o)|(ne)$']) pattern,
  work_of(format('SELECT count(*) FROM tickets WHERE state ~ %L', pattern), 'tickets');
--> (pattern text, answer text, few bool)
--> ^(open)$ | {(11)} | t
--> ^(?:opal|open|op\.)$ | {(11)} | t
--> ^(o|open) | {(11)} | t
--> ^(open|) | {(12000)} | f
--> ^(open)? | {(12000)} | f
--> ^(open|done)$ | {(12000)} | f
--> ^(x?open)$ | {(11)} | f
--> ^(o)|(ne)$ | {(12000)} | f
-- One name is one value, also as a parameter.
CREATE TABLE hosts AS SELECT 'host-' || g AS name FROM generate_series(1, 9999) g;
--> 9999 rows
CREATE INDEX ON hosts (name);
CREATE FUNCTION hosts_like(pattern text) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM hosts WHERE name ~ pattern); END';
SELECT answer, rows_read < 100 AS few FROM unnest(ARRAY['SELECT count(*) FROM hosts WHERE name ~ ''^(host-1)$''', 'SELECT hosts_like(''^host-2$'')']) query, work_of(query, 'hosts');
--> (answer text, few bool)
--> {(1)} | t
--> {(1)} | t

-- A value that reads no row is computed once for all runs of a subquery.
SET statement_timeout = '10s';
SELECT sum((SELECT count(*) FROM parents p WHERE p.id = c.parent AND p.id::text <> c.id || md5(repeat(now()::text, 500000)))) FROM children c;
--> (sum numeric)
--> 900
RESET statement_timeout;

-- A frequent value of an index does not pass for few rows, and a rare one does.
SELECT answer, rows_read < 3000 AS few FROM unnest(ARRAY[
  'SELECT a.at FROM tickets a JOIN tickets b ON b.at = a.at + 1 WHERE a.state = ''open'' AND b.state = ''done'' ORDER BY a.at LIMIT 2',
  'SELECT a.at FROM tickets a JOIN tickets b USING (at) WHERE a.state = ''done'' AND b.state = ''done'' ORDER BY a.at DESC LIMIT 2',
  'SELECT 1 FROM tickets a JOIN tickets b USING (at) WHERE a.state = ''done'' AND b.state = ''done'' LIMIT 1',
  'SELECT at FROM tickets a WHERE NOT EXISTS (SELECT FROM tickets b WHERE b.at = a.at AND b.state = ''done'') AND at IN (5, 1001)'
  ]) query, work_of(query, 'tickets');
--> (answer text, few bool)
--> {(1001),(2002)} | t
--> {(12000),(11999)} | t
--> {(1)} | t
--> {(1001)} | t
-- Where a frequent value finds the whole join, a page that few keys do not fill is not sought by thousands.
CREATE TABLE letters AS SELECT g AS id, g % 10 AS box, g AS size FROM generate_series(1, 50000) g;
--> 50000 rows
CREATE INDEX ON letters (id);
CREATE INDEX ON letters (box);
SELECT answer, rows_read < 1000 AS few FROM work_of('SELECT a.id FROM letters a JOIN letters b USING (id)
  WHERE b.box = 1 AND b.size % 10 = 2 ORDER BY a.id LIMIT 20', 'letters');
--> (answer text, few bool)
--> {} | t
-- The keys of a join narrow the scan below ORDER BY and LIMIT.
CREATE TABLE notes AS SELECT g AS id, g % 3 AS kind, 'n' || g % 4000 AS ref, g * 7919 % 12007 AS rank FROM generate_series(1, 12000) g;
--> 12000 rows
CREATE INDEX ON notes (id);
CREATE INDEX ON notes (kind, rank, id);
CREATE INDEX ON notes (kind, ref);
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT n.id FROM notes n JOIN children c USING (id) WHERE c.parent = 7 ORDER BY n.rank LIMIT 2', 'notes');
--> (answer text, few bool)
--> {(7),(2007)} | t
-- An index serves the columns behind a list of values too.
SELECT answer, rows_read < 100 AS few FROM unnest(ARRAY[
  'SELECT id FROM notes WHERE kind IN (1, 2) AND ref = ''n5'' ORDER BY 1',
  'SELECT id FROM notes WHERE kind IN (0, 2, NULL) AND rank BETWEEN 5 AND 9 ORDER BY 1',
  'SELECT id FROM notes WHERE kind IN (0, 1, 2) AND rank IN (7919, 3831) AND id > 1 ORDER BY 1',
  'SELECT id FROM notes WHERE kind IN (1, 2) AND ref IS NULL',
  'SELECT id FROM notes JOIN (VALUES (1, ''n1''), (2, ''n2''), (0, ''n0'')) v (kind, ref) USING (kind, ref) ORDER BY 1'
  ]) query, work_of(query, 'notes');
--> (answer text, few bool)
--> {(5),(8005)} | t
--> {(2990),(4485),(6494),(7989),(11493)} | t
--> {(2)} | t
--> {} | t
--> {(1),(2),(12000)} | t

-- A LATERAL that keeps each row runs for the rows of the page only.
CREATE FUNCTION page_of(skipped int, kept int) RETURNS SETOF text LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY SELECT (p.id, x.id)::text FROM parents p LEFT JOIN LATERAL (SELECT id FROM notes WHERE id BETWEEN p.id AND p.id + 1 AND kind > 0) x ON x.id > 2
    ORDER BY p.up NULLS FIRST, p.id OFFSET skipped LIMIT kept;
END $$;
SELECT answer, scans < 10 AS few FROM unnest(ARRAY[
  'SELECT p.id, x.n FROM parents p, LATERAL (SELECT max(id) AS n FROM notes WHERE id BETWEEN p.id AND p.id + 1) x ORDER BY p.up DESC, p.id LIMIT 3',
  'SELECT p.id, x.n, c.id FROM parents p LEFT JOIN LATERAL (SELECT max(id) AS n FROM notes WHERE id BETWEEN p.id AND p.id + 1) x ON true
     LEFT JOIN children c ON c.id = x.n ORDER BY p.up, p.id LIMIT 2 OFFSET 1',
  'SELECT page_of(1, 2)', 'SELECT page_of(NULL, 1)', 'SELECT count(*) FROM page_of(1, NULL)',
  'SELECT p.id FROM parents p, LATERAL (SELECT max(id) FROM notes WHERE id BETWEEN p.id AND p.id + 1 HAVING max(id) > 50) x ORDER BY p.up, p.id LIMIT 2',
  'SELECT p.id FROM parents p, LATERAL (SELECT max(id) AS n FROM notes WHERE id BETWEEN p.id AND p.id + 1) x ORDER BY x.n DESC LIMIT 2'
  ]) query, work_of(query, 'notes');
--> (answer text, few bool)
--> {"(1,2)","(300,301)","(298,299)"} | t
--> {"(3,4,4)","(4,5,5)"} | t
--> {"(\"(2,)\")","(\"(3,4)\")"} | t
--> {"(\"(1,)\")"} | t
--> {(398)} | f
--> {(50),(51)} | f
--> {(300),(299)} | f
SELECT answer, scans < 10 AS few FROM work_of('SELECT p.id, x.n FROM parents p, LATERAL (SELECT max(id) AS n FROM notes WHERE id BETWEEN p.id AND p.id + 1) x
  ORDER BY p.id::text DESC LIMIT 2', 'notes');
--> (answer text, few bool)
--> {"(99,100)","(98,99)"} | t
SELECT page_of(-1, 2);
--> ERROR | 2201X | OFFSET must not be negative
SELECT page_of(1, -2);
--> ERROR | 2201W | LIMIT must not be negative

-- EXPLAIN ANALYZE shows the plan that has run in a join's or a subquery's place.
EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) SELECT b.at FROM tickets a JOIN tickets b ON b.at > a.at AND b.at < a.at + 3 WHERE a.state = 'open' ORDER BY 1;
--> (QUERY PLAN text)
--> Sort (actual rows=22 loops=1)
-->   Sort Key: tickets_1.at
-->   ->  Nested Loop (actual rows=22 loops=1)
-->         ->  Index Scan using tickets_state_idx on tickets (actual rows=11 loops=1)
-->               Index Cond: (state = 'open'::text)
-->         ->  Index Scan using tickets_at_idx on tickets tickets_1 (actual rows=2 loops=11)
-->               Index Cond: ((at > tickets.at) AND (at < (tickets.at + 3)))
EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) SELECT a.at FROM tickets a WHERE state = 'open' AND EXISTS (SELECT FROM tickets b WHERE b.at > a.at AND b.at < a.at + 3);
--> (QUERY PLAN text)
--> Index Scan using tickets_state_idx on tickets (actual rows=11 loops=1)
-->   Index Cond: (state = 'open'::text)
-->   Filter: (SubPlan 1)
-->   SubPlan 1
-->     ->  Index Scan using tickets_at_idx on tickets tickets_1 (actual rows=2 loops=11)
-->           Index Cond: ((at > tickets.at) AND (at < (tickets.at + 3)))
EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) SELECT b.at FROM tickets a JOIN tickets b ON b.desk = a.desk AND b.at > a.at AND b.at < a.at + 5000 WHERE a.state = 'open';
--> (QUERY PLAN text)
--> Hash Join (actual rows=7386 loops=1)
-->   Hash Cond: (tickets.desk = tickets_1.desk)
-->   Join Filter: ((tickets.at > tickets_1.at) AND (tickets.at < (tickets_1.at + 5000)))
-->   ->  Index Scan using tickets_desk_at_idx on tickets (actual rows=7400 loops=1)
-->         Index Keys: from the join
-->   ->  Index Scan using tickets_state_idx on tickets tickets_1 (actual rows=11 loops=1)
-->         Index Cond: (state = 'open'::text)
-->   Look-ups
-->     ->  Index Scan using tickets_desk_at_idx on tickets tickets_2 (actual rows=999 loops=1)
-->           Index Cond: ((desk = tickets_1.desk) AND (at > tickets_1.at) AND (at < (tickets_1.at + 5000)))
EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) SELECT (SELECT count(*) FROM children WHERE parent = p.id) FROM parents p;
--> (QUERY PLAN text)
--> Seq Scan on parents (actual rows=300 loops=1)
-->   SubPlan 1
-->     ->  HashAggregate (actual rows=2000 loops=1)
-->           Group Key: children.parent
-->           ->  Seq Scan on children (actual rows=6000 loops=1)
EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) SELECT id FROM parents LIMIT 2 FOR UPDATE;
--> (QUERY PLAN text)
--> Limit (actual rows=2 loops=1)
-->   ->  LockRows (actual rows=2 loops=1)
-->         ->  Seq Scan on parents (actual rows=300 loops=1)

-- The rows of all partitions are locked by the same three columns.
CREATE TABLE shares (id int) PARTITION BY HASH (id);
DO $$ BEGIN FOR i IN 0..7 LOOP EXECUTE format('CREATE TABLE shares_%s PARTITION OF shares FOR VALUES WITH (MODULUS 8, REMAINDER %1$s)', i); END LOOP; END $$;
CREATE FUNCTION width_of(query text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE plan jsonb;
BEGIN
  EXECUTE 'EXPLAIN (VERBOSE, FORMAT JSON) ' || query INTO plan;
  RETURN jsonb_array_length(plan #> '{0,Plan,Plans,0,Output}');
END $$;
SELECT width_of('SELECT id FROM shares FOR UPDATE');
--> (width_of int4)
--> 4

-- DISTINCT of indexed columns reads one row for each value and chunk.
CREATE TABLE pulses (at int NOT NULL, device int, kind text);
SELECT table_name FROM create_hypertable('pulses', 'at', chunk_time_interval => 6000);
--> (table_name name)
--> pulses
CREATE INDEX ON pulses (device, at DESC);
INSERT INTO pulses SELECT g, CASE g WHEN 7 THEN 500 ELSE nullif(g % 100, 0) END, 'k' || g % 3 FROM generate_series(0, 23999) g;
--> 24000 rows
ALTER TABLE pulses SET (timescaledb.compress, timescaledb.compress_segmentby = '');
SELECT count(compress_chunk(c)) FROM show_chunks('pulses', older_than => 18000) c;
--> (count int8)
--> 3
DELETE FROM pulses WHERE device = 50 OR (device = 60 AND at > 100);
--> 479 rows
SELECT answer, rows_read < 8000 AS few FROM work_of('SELECT count(*), sum(device) FROM (SELECT DISTINCT device FROM pulses) d', 'pulses');
--> (answer text, few bool)
--> {"(100,5400)"} | t
SELECT count(*), sum(device) FROM (SELECT DISTINCT device FROM pulses WHERE at > 30 AND at < 20000) d;
--> (count int8, sum int8)
--> 99 | 4900
SELECT count(*), sum(device) FROM (SELECT DISTINCT device FROM pulses WHERE kind = 'k2') d;
--> (count int8, sum int8)
--> 98 | 4840

-- So does a query that goes from each value to the next.
SELECT answer, scans < 30 AS few FROM work_of('WITH RECURSIVE t AS (SELECT 0 AS device, 0 AS at UNION ALL SELECT n.* FROM t,
  LATERAL (SELECT device, at FROM pulses WHERE device > t.device ORDER BY device, at DESC LIMIT 1) n)
  SELECT count(*), sum(device), count(*) FILTER (WHERE at >= 23900) FROM t', 'pulses');
--> (answer text, few bool)
--> {"(100,5400,97)"} | t
SELECT answer, scans < 30 AS few FROM work_of('WITH RECURSIVE t AS (SELECT 1000 AS device UNION ALL
  SELECT (SELECT max(device) FROM pulses WHERE device < t.device) FROM t WHERE device IS NOT NULL) SELECT count(*), sum(device) FROM t', 'pulses');
--> (answer text, few bool)
--> {"(101,6400)"} | t

-- A join with windows of time leaves the rows between them in the scan.
CREATE FUNCTION rows_scanned(query text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE plan jsonb;
BEGIN
  EXECUTE 'EXPLAIN (ANALYZE, FORMAT JSON) ' || query INTO plan;
  RETURN jsonb_path_query_first(plan, 'strict $.** ? (@."Node Type" == "Custom Scan")."Actual Rows"');
END $$;
CREATE VIEW around AS SELECT count(at), sum(at) FROM (VALUES ('k0', 3, 9), ('k1', 5, 12), ('k1', 9000, NULL), ('k2', 15000, 100),
  ('k0', 23990, 30000)) e (kind, start, stop) LEFT JOIN pulses p ON p.kind = e.kind AND at BETWEEN start AND stop;
SELECT *, rows_scanned('TABLE around') FROM around;
--> (count int8, sum int8, rows_scanned jsonb)
--> 8 | 72017 | 8

-- The newest groups are made from the newest row on, however far off the end of its chunk is.
INSERT INTO pulses SELECT g, 1, 'k0' FROM generate_series(24000, 24049) g;
--> 50 rows
SELECT answer, rows_read < 5000 AS few FROM work_of('SELECT time_bucket(10, at), count(*) FROM pulses GROUP BY 1 ORDER BY 1 DESC LIMIT 2', 'pulses');
--> (answer text, few bool)
--> {"(24040,10)","(24030,10)"} | t
SELECT time_bucket(10, at), count(*) FROM pulses WHERE device = 99 AND at > 6000 GROUP BY 1 ORDER BY 1 LIMIT 2;
--> (time_bucket int4, count int8)
--> 6090 | 1
--> 6190 | 1
SELECT time_bucket(10, at), count(*) FROM pulses WHERE kind = 'k00' GROUP BY 1 ORDER BY 1 DESC LIMIT 2;
--> (time_bucket int4, count int8)

-- An index is followed past the head of a queue that is not due.
CREATE TABLE queue (id int PRIMARY KEY, is_due bool);
INSERT INTO queue SELECT g, g > 300 FROM generate_series(1, 150000) g;
--> 150000 rows
SELECT answer, rows_read < 2000 AS few FROM work_of('SELECT min(id), count(*) FROM (SELECT id FROM queue WHERE is_due ORDER BY id LIMIT 30) head', 'queue');
--> (answer text, few bool)
--> {"(301,30)"} | t

-- A page of the rows that a join keeps to a frequent value is read in the order of an index.
CREATE TABLE shops (id int PRIMARY KEY, name text UNIQUE, region bigint);
INSERT INTO shops VALUES (1, 'a', 1), (2, 'b', 2), (3, 'c', NULL);
--> 3 rows
CREATE TABLE sales (id int PRIMARY KEY, region int, at int);
CREATE INDEX ON sales (region, at);
CREATE INDEX ON sales (at);
INSERT INTO sales SELECT g, nullif(g % 4, 0), g * 2 FROM generate_series(1, 12000) g;
--> 12000 rows
SELECT answer, rows_read < 500 AS few FROM work_of($$SELECT s.id FROM sales s JOIN shops USING (region) WHERE name = 'b'
  ORDER BY at DESC LIMIT 3$$, 'sales');
--> (answer text, few bool)
--> {(11998),(11994),(11990)} | t
SELECT id FROM sales WHERE region IN (SELECT region FROM shops WHERE name IN ('a', 'b', 'c')) ORDER BY at LIMIT 3;
--> (id int4)
--> 1
--> 2
--> 5
SELECT s.id FROM sales s JOIN shops USING (region) WHERE name = 'c' ORDER BY at LIMIT 3;
--> (id int4)

-- NOT IN looks up the ranges of outer rows that prove to be few. A NULL on either side decides.
SELECT answer, rows_read < 500 AS few FROM work_of('SELECT id FROM parents p WHERE id + 0 < 8
  AND up NOT IN (SELECT region FROM sales WHERE id > p.id AND id <= p.id + 1) ORDER BY 1', 'sales');
--> (answer text, few bool)
--> {(2),(4)} | t

-- A page's rows narrow the other side of a join by a range.
CREATE TABLE offers (id int PRIMARY KEY, start int, stop int);
CREATE INDEX ON offers (start);
INSERT INTO offers SELECT g, g * 3, g * 3 + 4 FROM generate_series(1, 8000) g;
--> 8000 rows
SELECT answer, rows_read < 2000 AS few FROM work_of('SELECT s.id, o.id FROM sales s LEFT JOIN offers o ON start BETWEEN at AND at + 1
  ORDER BY s.id, 2 LIMIT 3', 'offers');
--> (answer text, few bool)
--> {"(1,1)","(2,)","(3,2)"} | t
SELECT s.id, o.id FROM sales s JOIN offers o ON at BETWEEN start AND stop ORDER BY s.id DESC, 2 LIMIT 3;
--> (id int4, id int4)
--> 12000 | 7999
--> 12000 | 8000
--> 11999 | 7998

-- Partitions outside the ranges of a join are not read.
CREATE TABLE calls_of_day (at int, kind int) PARTITION BY RANGE (at);
CREATE TABLE early_calls PARTITION OF calls_of_day FOR VALUES FROM (0) TO (3000);
CREATE TABLE late_calls PARTITION OF calls_of_day FOR VALUES FROM (3000) TO (6000);
CREATE TABLE other_calls PARTITION OF calls_of_day DEFAULT;
INSERT INTO calls_of_day SELECT g, g % 2 FROM generate_series(0, 6999) g;
--> 7000 rows
SELECT answer, scans FROM work_of('SELECT count(*) FROM generate_series(3000, 6900, 100) g JOIN calls_of_day ON at BETWEEN g AND g + 9', 'early_calls');
--> (answer text, scans int8)
--> {(400)} | 0

-- A join by two columns of an index looks up the pairs that it has, not all pairs of their values.
CREATE TABLE seats (id int PRIMARY KEY, hall int, code char(5));
CREATE INDEX ON seats (hall, code);
INSERT INTO seats SELECT g, g % 100, 's' || g / 100 FROM generate_series(0, 9999) g;
--> 10000 rows
SELECT answer, rows_read < 200 AS few FROM work_of($$SELECT count(*), sum(id) FROM seats JOIN (SELECT nullif(g, 3) AS hall,
  ('s' || g)::char(4) AS code FROM generate_series(1, 60) g) wanted USING (hall, code)$$, 'seats');
--> (answer text, few bool)
--> {"(59,184527)"} | t

-- A subquery that asks for a key and a range for many outer rows reads its table once.
CREATE TABLE steps (id int PRIMARY KEY, walker int, at int);
CREATE INDEX ON steps (walker, at);
INSERT INTO steps SELECT g, g % 50, g / 50 FROM generate_series(0, 1999) g;
--> 2000 rows
SELECT answer, scans < 100 AS few FROM work_of($$SELECT sum((SELECT count(*) FROM steps b
  WHERE b.walker = a.walker AND b.at BETWEEN a.at - 2 AND a.at)) FROM steps a$$, 'steps');
--> (answer text, few bool)
--> {(5850)} | t
SELECT answer, scans < 100 AS few FROM work_of($$SELECT sum((SELECT b.at FROM steps b WHERE b.walker = a.walker
  ORDER BY abs(b.at - a.at) LIMIT 1)) FROM steps a$$, 'steps');
--> (answer text, few bool)
--> {(39000)} | t
-- A join in a subquery keeps an input whose arrays are taken apart.
SELECT answer, scans < 200 AS few FROM work_of($$SELECT count(*) FROM generate_series(1, 600) g, unnest(ARRAY[g, -g]) e
  JOIN (SELECT DISTINCT unnest(ARRAY[id, at]) AS e FROM steps WHERE walker = 4) x USING (e)$$, 'steps');
--> (answer text, few bool)
--> {(50)} | t
-- Such a subquery stays with storage where an index finds fewer rows than its key has, or they are wide.
CREATE TABLE memos AS SELECT g AS id, g % 4 AS kind, g::float8 AS x, ARRAY[g] AS tags, repeat(md5(g::text), 30) AS body
  FROM generate_series(1, 1000) g;
--> 1000 rows
CREATE INDEX ON memos (x);
CREATE INDEX ON memos USING gin (tags);
SELECT answer, scans >= 100 AS looked_up FROM unnest(ARRAY['x BETWEEN g - 1 AND g', 'tags @> ARRAY[g]',
  'length(body) > g AND id > 400', 'id > 400']) test, work_of('SELECT sum((SELECT sum(id + g) FROM memos WHERE kind = g % 4 AND ' || test || '))
  FROM generate_series(1, 100) g', 'memos');
--> (answer text, looked_up bool)
--> {(10100)} | t
--> {(10100)} | t
--> {(11265000)} | t
--> {(11265000)} | f
-- A kept input fails only for rows that an outer row asks for. PostgreSQL's answer depends on its plan here.
CREATE TABLE named AS SELECT g AS id, CASE WHEN g = 300 THEN 'nowhere' ELSE 'pg_class' END AS name FROM generate_series(1, 300) g;
--> 300 rows
CREATE INDEX ON named (id);
SELECT sum((SELECT count(*) FROM unnest(ARRAY[g, g + 1]) u JOIN (SELECT id, unnest(ARRAY[name::regclass]) AS r FROM named) x ON x.id = u
  WHERE r::oid > 0)) FROM generate_series(1, 120) g;
--> (sum numeric)
--> 240
-- Partitions are read once also where no equality ties them to the outer row.
SELECT answer, scans < 5 AS few FROM unnest(ARRAY[
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM visits v WHERE v.id > 990 AND v.parent BETWEEN p.id AND p.id + 1)',
  'SELECT count(*) FROM parents p WHERE NOT EXISTS (SELECT FROM visits v WHERE v.parent > p.id)',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM visits v WHERE v.parent::text::int = p.id)',
  'SELECT count(*) FROM parents p WHERE p.id IN (SELECT parent FROM visits v WHERE v.id > 850 + p.up)'
  ]) query, work_of(query, 'late_visits');
--> (answer text, few bool)
--> {(10)} | t
--> {(102)} | t
--> {(199)} | t
--> {(99)} | t
-- So are they where their own conditions may fail, and so are the rows below a window or DISTINCT ON.
SELECT answer, scans < 100 AS few FROM unnest(ARRAY[
  'SELECT FROM visits v WHERE v.parent = p.id AND v.id + 1 > 900',
  'SELECT FROM (SELECT id - lag(id) OVER (ORDER BY id) AS step, id FROM visits v WHERE v.parent = p.id) x WHERE step + id > 1100',
  'SELECT FROM (SELECT DISTINCT ON (id / 500) id FROM visits v WHERE v.parent = p.id ORDER BY id / 500, id) x WHERE id > 650',
  'SELECT FROM (SELECT id, rank() OVER (ORDER BY id DESC) FROM visits v WHERE v.parent = p.id) x WHERE rank = 1 AND id > 10 * p.up'
  ]) test, work_of('SELECT count(*) FROM parents p WHERE EXISTS (' || test || ')', 'late_visits');
--> (answer text, few bool)
--> {(100)} | t
--> {(99)} | t
--> {(49)} | t
--> {(198)} | t
-- A row that no outer row asks for may fail.
SELECT count(*) FROM parents p WHERE id > 1 AND EXISTS (SELECT FROM visits v WHERE v.parent = p.id AND 1000 / (v.parent - 1) > 10);
--> (count int8)
--> 90
-- Rows are kept for a list of keys too, and below DISTINCT ON or a join.
SELECT answer, scans < 100 AS few FROM unnest(ARRAY[
  'SELECT sum(id) FROM steps WHERE walker = ANY (ARRAY[p.id, NULL, p.up, p.id])',
  'SELECT sum(id) FROM steps WHERE walker IN (p.id, p.up) AND at > p.id',
  'SELECT sum(id) FROM (SELECT DISTINCT ON (at) id FROM steps WHERE id BETWEEN p.id AND p.id + 60 ORDER BY at, id DESC) x',
  'SELECT sum(s.id) FROM steps s JOIN children c ON c.id = s.at WHERE s.id BETWEEN p.id AND p.id + 60'
  ]) test, work_of('SELECT sum((' || test || ')) FROM parents p', 'steps');
--> (answer text, few bool)
--> {(5880000)} | t
--> {(1951680)} | t
--> {(129090)} | t
--> {(3262725)} | t
-- Rows of two types with the same fields are keys of a hash table.
CREATE TABLE stock (id int, price numeric);
CREATE TABLE stock_copy (gone int, number int, cost numeric);
ALTER TABLE stock_copy DROP COLUMN gone;
INSERT INTO stock VALUES (1, 1.0), (2, NULL), (3, 3);
--> 3 rows
INSERT INTO stock_copy VALUES (1, 1.00), (2, NULL), (3, 4);
--> 3 rows
EXPLAIN (COSTS OFF) SELECT id FROM stock a JOIN stock_copy b ON a = b;
--> (QUERY PLAN text)
--> Hash Join
-->   Hash Cond: (ROW(stock.id, stock.price) = ROW(stock_copy.number, stock_copy.cost))
-->   ->  Seq Scan on stock
-->   ->  Seq Scan on stock_copy
SELECT id, number FROM stock a FULL JOIN stock_copy b ON a = b ORDER BY 1, 2;
--> (id int4, number int4)
--> 1 | 1
--> 2 | 2
--> 3 | null
--> null | 3
-- The last row before each outer row is found in kept rows, whatever forms its conditions have.
SELECT answer, scans < 100 AS few FROM unnest(ARRAY['id % 7 IN (1, 2)', 'coalesce(id, 0) > 50', 'id::text IS DISTINCT FROM ''77''',
  'id > (SELECT avg(id) FROM parents)']) test, work_of('SELECT sum((SELECT id FROM steps WHERE walker = p.id % 50 AND at <= p.id / 8 AND '
  || test || ' ORDER BY at DESC LIMIT 1)) FROM parents p', 'steps');
--> (answer text, few bool)
--> {(252407)} | t
--> {(282972)} | t
--> {(283000)} | t
--> {(281524)} | t
SELECT answer, scans < 100 AS few FROM work_of('SELECT sum((SELECT count(*) FROM steps WHERE walker = p.id % 50 AND at > p.id / 8
  AND id < (SELECT max(id) FROM parents))) FROM parents p', 'steps');
--> (answer text, few bool)
--> {(115)} | t
-- The newest row of each key is not enough for a condition above the scan, and other keys' rows may fail.
CREATE TABLE throbs (at int NOT NULL, walker int, strength int);
SELECT table_name FROM create_hypertable('throbs', 'at', chunk_time_interval => 10000);
--> (table_name name)
--> throbs
INSERT INTO throbs SELECT g, g % 45, g * 7 % 11 FROM generate_series(1, 18000) g;
--> 18000 rows
CREATE VIEW seen_throbs WITH (security_barrier) AS SELECT * FROM throbs WHERE at > 0;
SELECT (SELECT sum(at) FROM parents p, LATERAL (SELECT at FROM throbs WHERE walker = p.id AND strength > (SELECT avg(up) / 10 FROM parents)
    ORDER BY at DESC LIMIT 1) x) AS by_subquery,
  (SELECT sum(at) FROM parents p, LATERAL (SELECT at FROM seen_throbs WHERE walker = p.id AND strength % 5 = 1 ORDER BY at DESC LIMIT 1) x) AS by_view;
--> (by_subquery int8, by_view int8)
--> 788130 | 786150
SELECT sum(at) FROM parents p, LATERAL (SELECT at FROM throbs WHERE walker = p.id AND 100 / walker > 0 ORDER BY at DESC LIMIT 1) x;
--> (sum int8)
--> 791010
SELECT count(*) FROM parents p, LATERAL (SELECT at FROM throbs WHERE walker = p.id + 50 AND strength > (SELECT id FROM parents) ORDER BY at DESC LIMIT 1) x;
--> (count int8)
--> 0
-- Row security and barrier views do not keep subqueries from becoming joins, nor unused joins from being left out.
CREATE VIEW seen_steps WITH (security_barrier) AS SELECT * FROM steps WHERE id % 3 > 0;
SELECT answer, scans < 10 AS few FROM unnest(ARRAY[
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM seen_steps s WHERE s.at = p.id AND 10 / (s.id % 3) > 5)',
  'SELECT count(*) FROM parents p WHERE NOT EXISTS (SELECT FROM seen_steps s WHERE s.walker = p.id AND s.at > p.up)',
  'SELECT sum((SELECT sum(10 / (s.id % 3)) FROM seen_steps s WHERE s.at = p.id)) FROM parents p'
  ]) query, work_of(query, 'steps');
--> (answer text, few bool)
--> {(39)} | t
--> {(252)} | t
--> {(9750)} | t
SELECT answer, scans FROM work_of('SELECT count(*) FROM parents p LEFT JOIN seen_steps s ON s.id = p.id', 'steps');
--> (answer text, scans int8)
--> {(300)} | 0
EXPLAIN (COSTS OFF) SELECT p.id FROM parents p LEFT JOIN seen_steps s ON s.walker = p.id WHERE s.id IS NULL;
--> (QUERY PLAN text)
--> Hash Right Anti Join
-->   Hash Cond: (steps.walker = parents.id)
-->   ->  Seq Scan on steps
-->         Filter: ((id % 3) > 0)
-->   ->  Seq Scan on parents
EXPLAIN (COSTS OFF) SELECT s.id FROM parents p JOIN seen_steps s ON s.id = p.id WHERE p.id = 7;
--> (QUERY PLAN text)
--> Hash Join
-->   Hash Cond: (parents.id = steps.id)
-->   ->  Index Scan using parents_pkey on parents
-->         Index Cond: (id = 7)
-->   ->  Index Scan using steps_pkey on steps
-->         Index Cond: (id = 7)
-->         Filter: ((id % 3) > 0)
-- A user's function below the barrier runs only for the rows of the keys that are asked for.
CREATE FUNCTION is_seen(id int) RETURNS bool LANGUAGE plpgsql STABLE AS 'BEGIN RETURN id % 3 > 0; END';
CREATE VIEW tested_steps WITH (security_barrier) AS SELECT * FROM steps WHERE is_seen(id);
SELECT answer, rows_read < 1000 AS few FROM work_of('SELECT sum((SELECT count(*) FROM tested_steps s WHERE s.walker = p.id))
  FROM parents p WHERE p.id + 0 < 13', 'steps');
--> (answer text, few bool)
--> {(320)} | t
-- A few look-ups of one tenant cost less than rejecting the rows of all others.
CREATE TABLE bills (id int, buyer int, tenant int);
INSERT INTO bills SELECT g, g / 4, g / 4 % 500 FROM generate_series(0, 199999) g;
--> 200000 rows
CREATE INDEX ON bills (buyer);
ANALYZE bills;
CREATE VIEW own_bills WITH (security_barrier) AS SELECT * FROM bills WHERE tenant = 3;
SELECT answer, rows_read < 20000 AS few FROM unnest(ARRAY['(SELECT sum(id) FROM own_bills WHERE buyer = g)',
  'EXISTS (SELECT FROM own_bills WHERE buyer = g)::int']) value,
  work_of('SELECT sum(' || value || ') FROM generate_series(3, 1003, 500) g', 'bills');
--> (answer text, few bool)
--> {(24162)} | t
--> {(3)} | t
-- Where both sides of a join ask for a large tenant, the keys of the smaller side narrow the other.
CREATE TABLE buyers (id int, tenant int, kind int);
INSERT INTO buyers SELECT g, g % 2, g % 1000 FROM generate_series(1, 12000) g;
--> 12000 rows
CREATE TABLE purchases (buyer int, tenant int);
INSERT INTO purchases SELECT g % 12000, g % 2 FROM generate_series(1, 24000) g;
--> 24000 rows
CREATE INDEX ON buyers (tenant);
CREATE INDEX ON purchases (tenant);
CREATE INDEX ON purchases (buyer);
ANALYZE buyers, purchases;
SELECT answer, rows_read < 1000 AS few FROM work_of('SELECT count(*) FROM purchases p JOIN buyers b ON b.id = p.buyer
  WHERE p.tenant = 1 AND b.tenant = 1 AND b.kind = 7', 'purchases');
--> (answer text, few bool)
--> {(24)} | t

-- A subquery with a join and a limit joins only the first rows of its key.
CREATE TABLE probes (device int, at int, kind int, PRIMARY KEY (device, at)) PARTITION BY RANGE (at);
CREATE TABLE early_probes PARTITION OF probes FOR VALUES FROM (0) TO (6000);
CREATE TABLE late_probes PARTITION OF probes FOR VALUES FROM (6000) TO (12000);
INSERT INTO probes SELECT g % 10, g, g % 300 + 1 FROM generate_series(0, 11999) g;
--> 12000 rows
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT sum(x.up) FROM generate_series(1, 5) g, LATERAL (
  SELECT up FROM probes JOIN parents ON id = kind WHERE device = g ORDER BY at DESC LIMIT 1) x', 'early_probes');
--> (answer text, few bool)
--> {(734)} | t

-- Rows in a range behind a key are searched for within their block.
CREATE TABLE names (id int PRIMARY KEY, name text);
INSERT INTO names SELECT g, 'item ' || g FROM generate_series(1, 300) g;
--> 300 rows
CREATE TABLE tariffs (item text, since int, price int, PRIMARY KEY (item, since));
INSERT INTO tariffs SELECT 'item ' || g / 10, g % 10, g FROM generate_series(0, 9999) g;
--> 10000 rows
CHECKPOINT;
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT sum(price) FROM tariffs JOIN names ON name = item
  WHERE id = 77 AND since <= 3', 'tariffs');
--> (answer text, few bool)
--> {(3086)} | t

-- The value of a join's key goes to the other side: of any integer type, written first, or a varchar.
CREATE TABLE labels (id bigint PRIMARY KEY, code varchar(9) UNIQUE);
INSERT INTO labels SELECT g, g FROM generate_series(0, 9) g;
--> 10 rows
CREATE TABLE marks (label int, code varchar(9), at int PRIMARY KEY);
CREATE INDEX ON marks (label, at);
CREATE INDEX ON marks (code, at);
INSERT INTO marks SELECT g % 10, g % 10, g FROM generate_series(0, 11999) g;
--> 12000 rows
SELECT answer, rows_read < 100 AS few FROM unnest(ARRAY['l.id = label AND l.id = g', 'l.id = label AND g::int2 = l.id',
  'l.code = m.code AND l.code = g::text']) tie,
  work_of('SELECT sum((SELECT at + l.id FROM marks m, labels l WHERE ' || tie || ' ORDER BY at DESC LIMIT 1)) FROM generate_series(1, 5) g', 'marks');
--> (answer text, few bool)
--> {(59980)} | t
--> {(59980)} | t
--> {(59980)} | t
SELECT answer, rows_read < 100 AS few FROM work_of('SELECT at, code FROM probes JOIN labels ON id = device
  WHERE id = 3 ORDER BY at DESC LIMIT 1', 'early_probes');
--> (answer text, few bool)
--> {"(11993,3)"} | t

-- Without an index for a key's many rows, the table is not searched once for each outer row.
CREATE TABLE stamps (parent int, at int);
INSERT INTO stamps SELECT g % 300 + 1, g FROM generate_series(0, 89999) g;
--> 90000 rows
ANALYZE stamps, parents;
SELECT answer, scans < 50 AS few FROM work_of('SELECT sum(x.at) FROM generate_series(1, 300) g, LATERAL (
  SELECT at, up FROM stamps JOIN parents p ON p.id = parent WHERE p.id = g ORDER BY at DESC LIMIT 1) x', 'stamps');
--> (answer text, few bool)
--> {(26954850)} | t

-- A range of ctid reads only the files and the rows in memory that may lie in it.
CREATE TABLE exported AS SELECT generate_series(1, 5000) AS id;
--> 5000 rows
SELECT answer, rows_read FROM work_of($$SELECT count(*) FROM exported WHERE ctid BETWEEN '(100,0)' AND '(200,0)'$$, 'exported');
--> (answer text, rows_read int8)
--> {(0)} | 0
SELECT answer FROM work_of($$SELECT count(*) FROM exported WHERE ctid < '(100,0)' OR ctid >= '(100,0)'$$, 'exported');
--> (answer text)
--> {(5000)}

-- A subquery that looks for the outer row among the elements of arrays and documents reads their table once for all.
CREATE TABLE articles AS
  SELECT g AS id, g % 3 AS kind, ARRAY[g % 250, g % 7] AS refs, jsonb_build_array(jsonb_build_object('ref', g % 200)) AS items
  FROM generate_series(1, 5000) g;
--> 5000 rows
SELECT answer, scans < 20 AS few FROM unnest(ARRAY[
  'SELECT count(*) FROM parents p WHERE NOT EXISTS (SELECT FROM articles, unnest(refs) r WHERE r = p.id)',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM articles, unnest(refs) r WHERE r = p.id AND kind > p.id % 3)',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM articles, jsonb_array_elements(items) e WHERE (e ->> ''ref'')::int = p.id)',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM articles, unnest(refs) r, unnest(refs) s WHERE r = p.id AND s < p.up)',
  'SELECT count(*) FROM parents p WHERE EXISTS (SELECT FROM articles, LATERAL (SELECT unnest(refs) r) u WHERE r = p.id)',
  'SELECT sum((SELECT count(*) FROM articles, unnest(refs) r WHERE r = p.id)) FROM parents p']) query, work_of(query, 'articles');
--> (answer text, few bool)
--> {(51)} | t
--> {(166)} | t
--> {(199)} | t
--> {(248)} | t
--> {(249)} | t
--> {(9266)} | t

-- A recursion that reads nothing of the outer row runs to its end once.
SELECT answer, scans < 10 AS few FROM work_of('WITH RECURSIVE t AS (SELECT id FROM articles WHERE id < 9 UNION ALL SELECT id + 8 FROM t WHERE id < 99)
  SELECT sum((SELECT count(*) FROM t WHERE t.id < p.id)) FROM parents p', 'articles');
--> (answer text, few bool)
--> {(26129)} | t

-- A search and its ranks take the documents that an index keeps.
CREATE SEQUENCE parsed;
CREATE FUNCTION count_parse() RETURNS bigint LANGUAGE sql AS $$ SELECT nextval('parsed') $$;
CREATE FUNCTION document_of(body text) RETURNS tsvector LANGUAGE plpgsql IMMUTABLE AS
  $$ BEGIN PERFORM count_parse(); RETURN to_tsvector('english', body); END $$;
CREATE TABLE reports AS SELECT g AS id, 'pump ' || g % 10 || ' is running hot' AS body FROM generate_series(1, 500) g;
--> 500 rows
CREATE INDEX ON reports USING gin (document_of(body));
SELECT setval('parsed', 1);
--> (setval int8)
--> 1
SELECT count(*), max(ts_rank(document_of(body), q)) > 0 AS is_ranked FROM reports, to_tsquery('english', '3 & ru:*') q WHERE document_of(body) @@ q;
--> (count int8, is_ranked bool)
--> 50 | t
SELECT count(*) FROM parents WHERE id IN (SELECT id FROM reports WHERE document_of(body) @@ 'pump <-> 4');
--> (count int8)
--> 30
UPDATE reports SET id = -id WHERE document_of(body) @@ 'pump & 5';
--> 50 rows
DROP INDEX reports_document_of_idx;
SELECT last_value FROM parsed;
--> (last_value int8)
--> 1
CREATE INDEX ON reports USING gin (document_of(body)) WHERE id > 100;
SELECT setval('parsed', 1);
--> (setval int8)
--> 1
SELECT count(*) FROM reports WHERE document_of(body) @@ 'ru:*' AND id > 100;
--> (count int8)
--> 360
SELECT last_value FROM parsed;
--> (last_value int8)
--> 1

-- So does a condition on another function of a user.
CREATE FUNCTION pump_of(body text) RETURNS int LANGUAGE plpgsql IMMUTABLE AS
  $$ BEGIN PERFORM count_parse(); RETURN split_part(body, ' ', 2); END $$;
CREATE INDEX ON reports (pump_of(body));
SELECT setval('parsed', 1);
--> (setval int8)
--> 1
SELECT count(*) FROM reports WHERE pump_of(body) BETWEEN 2 AND 3;
--> (count int8)
--> 100
SELECT last_value FROM parsed;
--> (last_value int8)
--> 1
