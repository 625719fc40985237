-- Subqueries about all earlier or later rows read their table a few times, not once for each outer row.
CREATE TABLE entries (time int NOT NULL, account int, amount int);
SELECT created FROM create_hypertable('entries', by_range('time', 10000));
--> (created bool)
--> t
CREATE INDEX ON entries (account, time);
INSERT INTO entries SELECT g, g % 8, g % 10 FROM generate_series(0, 39999) g;
--> 40000 rows
CHECKPOINT;

-- A balance by account, and a count of all later rows.
SELECT answer, scans < 200 AS few FROM work_of('SELECT max((SELECT sum(amount) FROM entries p
  WHERE p.account = e.account AND p.time <= e.time)) FROM entries e', 'entries');
--> (answer text, few bool)
--> {(25000)} | t
SELECT answer, scans < 200 AS few FROM work_of('SELECT sum((SELECT count(*) FROM entries p WHERE p.time > e.time))
  FROM entries e', 'entries');
--> (answer text, few bool)
--> {(799980000)} | t

-- EXISTS outside WHERE.
SELECT answer, scans < 200 AS few FROM work_of('SELECT count(*) FILTER (WHERE NOT EXISTS (SELECT FROM entries p
  WHERE p.account = e.account AND p.time > e.time)) FROM entries e', 'entries');
--> (answer text, few bool)
--> {(8)} | t

-- A few outer rows do not pay for the totals of all rows.
SELECT answer, rows_read < 20000 AS few FROM work_of('SELECT sum((SELECT count(*) FROM entries WHERE time < t))
  FROM generate_series(1, 3) t', 'entries');
--> (answer text, few bool)
--> {(6)} | t

-- A value that no outer row reaches does not fail; one that is reached does.
SELECT count((SELECT sum(1 / (time - 30000)) FROM entries WHERE time < t)) FROM generate_series(1, 2000) t;
--> (count int8)
--> 2000
SELECT count((SELECT sum(1 / (time - 1990)) FROM entries WHERE time < t)) FROM generate_series(1, 2000) t;
--> ERROR | 22012 | division by zero

-- Totals that do not fit into memory are left to single runs.
SET work_mem = '64kB';
SELECT sum((SELECT sum(amount) FROM entries WHERE time < t)) FROM generate_series(1, 2000) t;
--> (sum numeric)
--> 8988000
RESET work_mem;
