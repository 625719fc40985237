-- A condition that reads no row is decided before any row is read.
CREATE TABLE readings (at int NOT NULL, host text);
SELECT table_name FROM create_hypertable('readings', 'at', chunk_time_interval => 100);
--> (table_name name)
--> readings
INSERT INTO readings SELECT g, 'h' || g % 3 FROM generate_series(1, 300) g;
--> 300 rows
CREATE TABLE admins (name text);
CREATE FUNCTION rows_read(query text) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  before bigint := (SELECT sum(seq_tup_read) FROM pg_stat_xact_all_tables WHERE relid = 'readings'::regclass);
BEGIN
  EXECUTE query;
  RETURN (SELECT sum(seq_tup_read) FROM pg_stat_xact_all_tables WHERE relid = 'readings'::regclass) - before;
END $$;
SELECT test, rows_read('SELECT DISTINCT host FROM readings WHERE ' || test) AS direct,
  rows_read('SELECT * FROM (SELECT host, sum(at) FROM readings GROUP BY 1) g WHERE ' || test) AS grouped
  FROM unnest(ARRAY['1 = 0', 'host > '''' AND NULL = 1', 'EXISTS (SELECT FROM admins)', '(SELECT count(*) FROM admins) > 0', '1 = 1']) test;
--> (test text, direct int8, grouped int8)
--> 1 = 0 | 0 | 0
--> host > '' AND NULL = 1 | 0 | 0
--> EXISTS (SELECT FROM admins) | 0 | 0
--> (SELECT count(*) FROM admins) > 0 | 0 | 0
--> 1 = 1 | 300 | 300

-- Only the open branches of an OR are tested, in each execution anew.
PREPARE of_host(text) AS SELECT count(*) FROM readings WHERE $1 = 'All' OR ($1 <> 'None' AND host = $1) OR at = 1;
EXECUTE of_host('All');
--> (count int8)
--> 300
EXECUTE of_host('h2');
--> (count int8)
--> 101
EXECUTE of_host('None');
--> (count int8)
--> 1
EXECUTE of_host(NULL);
--> (count int8)
--> 1

-- An error counts only if a row gets that far.
PREPARE share(int) AS SELECT count(*) FROM readings WHERE $1 = 0 OR 10 / $1 > 1;
EXECUTE share(0);
--> (count int8)
--> 300
PREPARE guarded(int) AS SELECT * FROM (SELECT host, count(*) FROM readings GROUP BY 1) g WHERE $1 <> 0 AND (SELECT 10 / $1) > 20;
EXECUTE guarded(0);
--> (host text, count int8)
SELECT count(*) FROM readings WHERE (SELECT at FROM readings) > 0;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression

-- Switches do not hide a key from its index, be they constants, parameters or a row of settings.
CREATE TABLE users (id int PRIMARY KEY, mail text UNIQUE, boss int);
INSERT INTO users SELECT g, 'm' || g, g / 2 FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE FUNCTION found(query text, OUT ids text, OUT few bool) LANGUAGE plpgsql AS $$
DECLARE
  before bigint := (SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_all_tables WHERE relid = 'users'::regclass);
BEGIN
  EXECUTE format('SELECT array(%s)', query) INTO ids USING 'mail', 'm7', NULL::int;
  few := (SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_all_tables WHERE relid = 'users'::regclass) - before < 1500;
END $$;
SELECT * FROM found($$SELECT b.id FROM users a JOIN users b ON 1 = 0 OR b.id = a.boss WHERE a.id = 8$$);
--> (ids text, few bool)
--> {4} | t
SELECT * FROM found($$SELECT b.id FROM users a JOIN users b ON CASE 'up' WHEN 'up' THEN b.id = a.boss ELSE b.boss = a.id END WHERE a.id = 8$$);
--> (ids text, few bool)
--> {4} | t
SELECT * FROM found($$SELECT id FROM users WHERE CASE $1 WHEN 'id' THEN id = $2::int WHEN 'mail' THEN mail = $2 ELSE boss = 1 END$$);
--> (ids text, few bool)
--> {7} | t
SELECT * FROM found($$SELECT id FROM users WHERE $1 = 'id' AND id = $2::int OR $1 = 'mail' AND mail = $2 OR $1 = 'any' AND mail ~ $2$$);
--> (ids text, few bool)
--> {7} | t
SELECT * FROM found($$WITH p AS (SELECT $3 AS i, $2 AS m) SELECT id FROM users, p WHERE (i IS NULL OR id = i) AND (m IS NULL OR mail = m)$$);
--> (ids text, few bool)
--> {7} | t
SELECT * FROM found($$SELECT id FROM users ORDER BY CASE WHEN $1 = 'id' THEN id END, CASE WHEN $1 = 'mail' THEN mail END DESC LIMIT 2$$);
--> (ids text, few bool)
--> {999,998} | t
SELECT * FROM found($$SELECT id FROM (SELECT 'user' AS kind, id FROM users) u ORDER BY kind, id DESC LIMIT 2$$);
--> (ids text, few bool)
--> {3000,2999} | t
SELECT * FROM found($$SELECT max(DISTINCT id) FROM users$$);
--> (ids text, few bool)
--> {3000} | t
PREPARE in_parts(int) AS SELECT count(*) FROM users a, (SELECT $1 AS n) p, users b WHERE p.n <> 0 AND b.id = 10 / p.n AND a.id = b.boss;
EXECUTE in_parts(0);
--> (count int8)
--> 0
EXECUTE in_parts(2);
--> (count int8)
--> 1

-- Nor does a cast to varchar. A LATERAL of one row that nothing reads is not run.
SELECT * FROM found($$SELECT id FROM users WHERE mail::varchar = $2$$);
--> (ids text, few bool)
--> {7} | t
SELECT * FROM found($$SELECT a.id FROM users a LEFT JOIN LATERAL (SELECT count(*) FROM users b WHERE b.boss > a.id) n ON true WHERE a.id = 8$$);
--> (ids text, few bool)
--> {8} | t
-- A switch or a value that fails counts only if a row gets that far.
SELECT count(*) FROM users WHERE id > 0 OR mail = 'none' AND current_setting('no.such') = 'on';
--> (count int8)
--> 3000
SELECT count(*) FROM users WHERE id = 1 OR mail = 'none' AND pg_has_role('no_such', 'member');
--> (count int8)
--> 1
CREATE FUNCTION refused() RETURNS bool STABLE LANGUAGE plpgsql AS $$ BEGIN RAISE 'refused'; END $$;
SELECT count(*) FROM users WHERE id > 0 OR id = 3 AND refused();
--> (count int8)
--> 3000
SELECT * FROM found($$SELECT id FROM users WHERE CASE WHEN $1 = 'id' THEN id = 1 WHEN $1 = 'mail' THEN mail ~ 'none' AND boss = $2::int END$$);
--> (ids text, few bool)
--> {} | f
-- Settings are converted once for many rows. For each row it would take minutes.
SET statement_timeout = '20s';
WITH p AS (SELECT md5(repeat(now()::text, 30000)) AS a, md5(repeat(coalesce(current_setting('no.such', true), 'x'), 1000000)) AS b,
    md5(repeat(CASE WHEN now() IS NULL THEN 'x' ELSE 'y' END, 1000000)) AS c)
  SELECT sum(length(g || a || b || c)) FROM generate_series(1, 20000) g, p;
--> (sum int8)
--> 2008894
RESET statement_timeout;
SET app.account = '';
SELECT count(*) FROM users, (SELECT current_setting('app.account') AS given) p WHERE given <> '' AND id = given::int;
--> (count int8)
--> 0
SELECT count(*) FROM users a, (SELECT current_user::text AS given) p, users b WHERE given ~ '^\d+$' AND a.id = given::int AND b.id = a.id;
--> (count int8)
--> 0
PREPARE of_given (text) AS WITH p AS (SELECT $1 AS given) SELECT count(*) FROM p JOIN users ON given <> '' AND id = given::int;
EXECUTE of_given ('');
--> (count int8)
--> 0
