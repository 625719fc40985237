-- A subquery with a volatile call runs once. It runs before a row needs it only where an index is asked for its value.
CREATE TABLE t (id int PRIMARY KEY, c int, plain int);
INSERT INTO t SELECT g, g % 100, g FROM generate_series(1, 20000) g;
--> 20000 rows
CREATE INDEX ON t (c);
ANALYZE t;
CREATE TABLE empty (id int);
CREATE FUNCTION told(n int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE 'called with %', n; RETURN n; END $$;

SELECT * FROM t WHERE id = (SELECT told(7));
--> NOTICE | 00000 | called with 7
--> (id int4, c int4, plain int4)
--> 7 | 7 | 7
SELECT id FROM t WHERE id >= (SELECT told(7)) ORDER BY id LIMIT 2;
--> NOTICE | 00000 | called with 7
--> (id int4)
--> 7
--> 8
SELECT count(*) FROM t WHERE id = 1 OR id = (SELECT told(7));
--> NOTICE | 00000 | called with 7
--> (count int8)
--> 2
SELECT id, (SELECT told(1)) AS one, (SELECT told(1)) AS other FROM t WHERE id < 3 ORDER BY 1;
--> NOTICE | 00000 | called with 1
--> NOTICE | 00000 | called with 1
--> (id int4, one int4, other int4)
--> 1 | 1 | 1
--> 2 | 1 | 1
SELECT sum((SELECT max(id) FROM t b WHERE b.c = a.c AND b.id < (SELECT told(500)))) FROM t a WHERE id < 40;
--> NOTICE | 00000 | called with 500
--> (sum int8)
--> 16380
SELECT id FROM t WHERE id IN (SELECT told(g) FROM generate_series(1, 3) g UNION ALL SELECT NULL) ORDER BY 1;
--> NOTICE | 00000 | called with 1
--> NOTICE | 00000 | called with 2
--> NOTICE | 00000 | called with 3
--> (id int4)
--> 1
--> 2
--> 3
SELECT count(*) FROM generate_series(1, 3) g, LATERAL (SELECT * FROM t WHERE id = (SELECT told(g))) l;
--> NOTICE | 00000 | called with 1
--> NOTICE | 00000 | called with 2
--> NOTICE | 00000 | called with 3
--> (count int8)
--> 3
UPDATE t SET plain = 0 WHERE id = (SELECT told(9));
--> NOTICE | 00000 | called with 9
--> 1 row
DO $$ BEGIN FOR i IN 1..2 LOOP PERFORM FROM t WHERE id = (SELECT told(0)); END LOOP; END $$;
--> NOTICE | 00000 | called with 0
--> NOTICE | 00000 | called with 0

-- The look-up and the test of its rows have the same draw.
SELECT count(*) FROM t WHERE id = (SELECT 1 + (random() * 19000)::int);
--> (count int8)
--> 1
SELECT count(*) FROM t WHERE c IN (SELECT (random() * 99)::int);
--> (count int8)
--> 200

-- Nothing asks for these.
SELECT count(*) FROM empty WHERE id = (SELECT 1 / told(0));
--> (count int8)
--> 0
SELECT count(*) FROM t WHERE plain < 0 AND plain = (SELECT told(7));
--> (count int8)
--> 0
SELECT count(*) FROM t WHERE CASE WHEN plain < 0 THEN id = (SELECT told(7)) END;
--> (count int8)
--> 0
DO $$ BEGIN EXECUTE 'EXPLAIN SELECT * FROM t WHERE id = (SELECT told(7))'; END $$;

-- The scan does not see what the function writes.
CREATE FUNCTION written(n int) RETURNS int LANGUAGE plpgsql AS $$
BEGIN
  UPDATE t SET plain = -1 WHERE id = n;
  INSERT INTO t VALUES (n + 100000, n, 0);
  RETURN n;
END $$;
SELECT count(*), min(plain) FROM t WHERE c = (SELECT written(8));
--> (count int8, min int4)
--> 200 | 8
