-- A volatile function in FROM that reads no row is called once, however often the query around it runs.
CREATE SEQUENCE calls;
CREATE FUNCTION up_to(last int) RETURNS SETOF int LANGUAGE plpgsql AS $$
BEGIN
  PERFORM nextval('calls');
  RETURN QUERY SELECT generate_series(1, last);
END $$;
CREATE VIEW three AS SELECT * FROM up_to(3) AS n;
CREATE TABLE ten AS SELECT generate_series(1, 10) AS id;
--> 10 rows
SELECT count(*) FROM ten WHERE EXISTS (SELECT FROM up_to(3) n WHERE n = id);
--> (count int8)
--> 3
SELECT sum((SELECT count(*) FROM three WHERE n < id)) FROM ten;
--> (sum numeric)
--> 24
SELECT count(*) FROM ten, LATERAL (SELECT n FROM up_to(3) WITH ORDINALITY AS u (n, place) WHERE place < id OFFSET 0) z;
--> (count int8)
--> 24
WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r, up_to(1) WHERE n < 5) SELECT count(*) FROM r;
--> (count int8)
--> 5
SELECT count(DISTINCT (SELECT call + 0 * id FROM nextval('calls') call)) FROM ten;
--> (count int8)
--> 1
SELECT count(DISTINCT (SELECT sum(n + 0 * id) FROM generate_series(1, nextval('calls')) n)) FROM ten;
--> (count int8)
--> 1
SELECT currval('calls');
--> (currval int8)
--> 6
-- It is not called if no row asks, and for each row if it reads the row.
SELECT (SELECT count(*) FROM up_to(3) n WHERE n < id) FROM ten WHERE id > 10;
--> (count int8)
SELECT sum((SELECT count(*) FROM up_to(id))) FROM ten;
--> (sum numeric)
--> 55
SELECT sum((SELECT count(*) FROM up_to((SELECT id)))) FROM ten;
--> (sum numeric)
--> 55
SELECT currval('calls');
--> (currval int8)
--> 26
-- Each execution calls it anew.
PREPARE within (int) AS SELECT sum((SELECT count(*) FROM up_to($1) n WHERE n < id)) FROM ten;
EXECUTE within(2);
--> (sum numeric)
--> 17
EXECUTE within(5);
--> (sum numeric)
--> 35
DO $$
BEGIN
  FOR round IN 1..3 LOOP
    RAISE NOTICE '% %', (SELECT call FROM nextval('calls') call), (SELECT count(*) FROM up_to(round));
  END LOOP;
END $$;
--> NOTICE | 00000 | 29 1
--> NOTICE | 00000 | 31 2
--> NOTICE | 00000 | 33 3
-- A recursion that a subquery reads for each row may be read in part, or have no end.
WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 7)
SELECT id, (SELECT n FROM r WHERE n > id LIMIT 1), (SELECT count(*) FROM r WHERE n < id) FROM ten ORDER BY id;
--> (id int4, n int4, count int8)
--> 1 | 2 | 0
--> 2 | 3 | 1
--> 3 | 4 | 2
--> 4 | 5 | 3
--> 5 | 6 | 4
--> 6 | 7 | 5
--> 7 | NULL | 6
--> 8 | NULL | 7
--> 9 | NULL | 7
--> 10 | NULL | 7
WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r)
SELECT sum((SELECT n FROM r WHERE n > id LIMIT 1)) FROM ten;
--> (sum int8)
--> 65
SELECT sum((WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < id) SELECT sum(n) FROM r)) FROM ten;
--> (sum numeric)
--> 220
