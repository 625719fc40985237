-- An order whose keys have opposite directions comes from an index, and few rows are read for it.
CREATE TABLE jobs (id int NOT NULL, queue text, priority int, due int NOT NULL, weight float8);
CREATE INDEX ON jobs (queue, priority DESC, due);
CREATE INDEX ON jobs (priority, weight DESC, due);
CREATE FUNCTION add_jobs(first int, last int) RETURNS void LANGUAGE sql AS $$
  INSERT INTO jobs SELECT g, 'q' || nullif(g % 4, 3), CASE WHEN g % 1999 > 0 THEN g % 3 END, g * 7919 % 100003,
    CASE g % 1000 WHEN 1 THEN NULL WHEN 2 THEN float8 'NaN' ELSE g % 7 END FROM generate_series(first, last) g $$;
CREATE FUNCTION rows_read() RETURNS bigint LANGUAGE sql AS
  $$ SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'jobs' $$;
CREATE FUNCTION firsts(ordering text, condition text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE found text;
BEGIN
  EXECUTE format('SELECT array(SELECT id FROM jobs WHERE %s ORDER BY %s LIMIT 12)', condition, ordering) INTO found;
  RETURN found;
END $$;
CREATE VIEW orders AS SELECT firsts(o, c) FROM (VALUES
  ('priority DESC, due', 'queue = ''q1'''), ('priority, due DESC', 'queue = ''q2'' AND priority > 0'),
  ('priority DESC NULLS LAST, due', 'queue IS NULL'), ('priority NULLS FIRST, due DESC', 'queue = ''q0'''),
  ('queue, priority DESC, due', 'true'), ('queue DESC, priority, due DESC', 'id % 5 = 0'),
  ('queue DESC, priority DESC, due', 'queue < ''q2'''), ('priority, weight DESC, due', 'true'),
  ('priority, weight DESC NULLS LAST, due', 'true'), ('weight DESC, due', 'priority = 1')) v(o, c);
SELECT add_jobs(1, 9000);
--> (add_jobs void)
--> NULL
CHECKPOINT;
SELECT add_jobs(9001, 12000);
--> (add_jobs void)
--> NULL
ANALYZE jobs;
SELECT * FROM orders;
--> (firsts text)
--> {5997,9749,341,2753,5165,7577,9989,581,2993,5405,7817,10229}
--> {9850,7438,5026,2614,202,9610,7198,4786,2374,11782,9370,6958}
--> {1427,3839,6251,8663,11075,1667,4079,6491,8903,11315,1907,4319}
--> {7996,11820,9408,6996,4584,2172,11580,9168,6756,4344,1932,11340}
--> {7996,884,3296,5708,8120,10532,1124,3536,5948,8360,10772,1364}
--> {2955,2715,2475,2235,1995,1755,1515,1275,1035,795,555,315}
--> {5997,9749,341,2753,5165,7577,9989,581,2993,5405,7817,10229}
--> {5001,11001,2001,8001,10002,1002,7002,4002,10191,783,2652,4521}
--> {10002,1002,7002,4002,10191,783,2652,4521,6390,8259,10128,11997}
--> {1,6001,3001,9001,5002,11002,2002,8002,5809,7678,9547,11416}
DELETE FROM jobs WHERE priority = 2 AND due < 30000 OR priority = 0 AND queue = 'q0';
--> 2201 rows
BEGIN;
SELECT add_jobs(12001, 13000);
--> (add_jobs void)
--> NULL
DELETE FROM jobs WHERE priority IS NULL AND queue = 'q1' OR due > 90000;
--> 1202 rows
UPDATE jobs SET priority = 7 WHERE id % 2000 = 1;
--> 6 rows
SELECT * FROM orders;
--> (firsts text)
--> {1,6001,12001,2001,8001,4001,12161,12401,12641,12881,12149,12389}
--> {12286,9874,7462,5050,2638,226,12046,9634,7222,4810,2398,11806}
--> {12035,12275,12515,12755,12995,12023,12263,12503,12743,12983,12011,12251}
--> {7996,12816,12576,12336,12096,12828,12588,12348,12108,12840,12600,12360}
--> {7996,12944,12212,12452,12692,12932,12200,12440,12680,12920,12188,12428}
--> {9975,9735,9495,9255,9015,8775,8535,8295,8055,7815,7575,7335}
--> {1,6001,12001,2001,8001,4001,12161,12401,12641,12881,12149,12389}
--> {5001,11001,10002,1002,7002,10191,12060,783,4521,6390,8259,11997}
--> {10002,1002,7002,10191,12060,783,4521,6390,8259,11997,2589,4458}
--> {3001,9001,5002,11002,2002,8002,5809,7678,9547,11416,139,2008}
ROLLBACK;
SELECT * FROM orders;
--> (firsts text)
--> {5997,269,2681,5093,7505,9917,509,2921,5333,7745,10157,749}
--> {9850,7438,5026,2614,202,9610,7198,4786,2374,11782,9370,6958}
--> {6179,8591,11003,1595,4007,6419,8831,11243,1835,4247,6659,9071}
--> {7996,6352,3940,1528,10936,8524,6112,3700,1288,10696,8284,5872}
--> {7996,812,3224,5636,8048,10460,1052,3464,5876,8288,10700,1292}
--> {2955,2715,2475,2235,1995,1755,1515,1275,1035,795,555,315}
--> {5997,269,2681,5093,7505,9917,509,2921,5333,7745,10157,749}
--> {5001,11001,2001,8001,10002,1002,7002,4002,10191,783,4521,6390}
--> {10002,1002,7002,4002,10191,783,4521,6390,8259,11997,2589,4458}
--> {1,6001,3001,9001,5002,11002,2002,8002,5809,7678,9547,11416}

-- A worker takes one job after the other.
BEGIN;
SELECT set_config('my.before', rows_read()::text, true) IS NOT NULL AS noted;
--> (noted bool)
--> t
DO $$ BEGIN
  FOR i IN 1..40 LOOP
    DELETE FROM jobs WHERE ctid = (SELECT ctid FROM jobs WHERE queue = 'q1' ORDER BY priority DESC, due LIMIT 1 FOR UPDATE SKIP LOCKED);
  END LOOP;
END $$;
SELECT rows_read() - current_setting('my.before')::int < 200 AS reads_few;
--> (reads_few bool)
--> t
SELECT firsts('priority DESC, due', 'queue = ''q1''');
--> (firsts text)
--> {11597,2189,4601,7013,9425,11837,17,2429,4841,7253,9665,257}
ROLLBACK;

-- Pages begin at their first rows, by comparisons of rows, by ORs and by lists.
CREATE VIEW pages AS SELECT firsts(o, c) FROM (VALUES
  ('queue, priority, due', '(queue, priority, due) > (''q1'', 1, 99000)'),
  ('queue DESC, priority DESC, due DESC', '(queue, priority, due) <= (''q1'', 0, 500)'),
  ('priority DESC, due', 'queue = ''q2'' AND (priority < 1 OR priority = 1 AND due > 99500)'),
  ('priority DESC, due', 'queue = ''q2'' AND (priority = 1 AND due < 300 OR priority = 1 AND due > 99500 OR priority = 0)'),
  ('priority, due DESC', 'queue = ''q2'' AND priority IN (0, 2) AND due IN (7919, 15838, 47514, 63352, 10863, 42539)'),
  ('priority DESC NULLS LAST, due', 'queue = ''q1'' AND (priority IS NULL OR priority = 2 AND due > 99500)'),
  ('priority NULLS FIRST, due', 'queue = ''q1'' AND (priority IS NULL OR priority = 2 AND due > 99500)'),
  ('queue, priority, due', 'queue IN (''q2'', ''q0'') AND priority = 1 AND due > 99500'),
  ('queue, priority, due', 'queue > ''q1'' OR queue >= ''q1'' AND priority = 2 OR queue = ''q1'' AND priority > 0 AND due < 300')) v(o, c);
SELECT * FROM pages;
--> (firsts text)
--> {2917,5329,7741,10153,745,3157,5569,7981,10393,985,269,2681}
--> {11517,9105,6693,4281,1869,7996,10292,7880,5468,3056,644,10052}
--> {202,2614,5026,7438,9850,1326,3738,6150,8562,10974,1566,3978}
--> {442,2854,5266,7678,202,2614,5026,7438,9850,1326,3738,6150}
--> {6,18}
--> {9509,11921,101,2513,4925,7337,5997}
--> {5997,9509,11921,101,2513,4925,7337}
--> {8524,10936,1528,3940,6352,202,2614,5026,7438,9850}
--> {3397,5809,8221,10633,269,2681,5093,7505,9917,509,2921,5333}
BEGIN;
SELECT add_jobs(12001, 13000);
--> (add_jobs void)
--> NULL
DELETE FROM jobs WHERE due BETWEEN 99500 AND 99700;
--> 22 rows
SELECT * FROM pages;
--> (firsts text)
--> {2917,5329,7741,10153,12565,745,10393,12805,985,12161,12401,12641}
--> {11517,9105,6693,4281,1869,7996,12704,10292,7880,5468,3056,12464}
--> {5026,7438,9850,12262,1326,3738,6150,8562,10974,1566,3978,6390}
--> {442,2854,5266,7678,5026,7438,9850,12262,1326,3738,6150,8562}
--> {6,18}
--> {101,2513,4925,7337,5997}
--> {5997,101,2513,4925,7337}
--> {1528,3940,6352,5026,7438,9850,12262}
--> {3397,5809,8221,10633,12161,12401,12641,12881,12149,12389,12629,12869}
ROLLBACK;
