-- A small table's call that a sort or a further join reads is not made for each partner, as PostgreSQL makes it.

CREATE TABLE t AS SELECT g AS id, g % 10 AS k, g * 7919 % 1009 AS v FROM generate_series(1, 1500) g;
--> 1500 rows
CREATE TABLE d AS SELECT g AS id FROM generate_series(0, 9) g;
--> 10 rows
ANALYZE t, d;
CREATE SEQUENCE ticks;
CREATE FUNCTION tick() RETURNS bigint LANGUAGE sql AS $$ SELECT nextval('ticks') $$;
CREATE FUNCTION f(int) RETURNS int STABLE LANGUAGE plpgsql AS $$ BEGIN PERFORM tick(); RETURN $1; END $$;
CREATE VIEW few AS SELECT id, f(id) AS x FROM d;
SELECT x, t.id FROM few JOIN t ON few.id = k ORDER BY x DESC, t.id LIMIT 2;
--> (x int4, id int4)
--> 9 | 9
--> 9 | 19
SELECT tick() - 1 AS calls, setval('ticks', 1, false);
--> (calls int8, setval int8)
--> 10 | 1
SELECT x, t.id FROM t JOIN few ON few.id = k JOIN d ON d.id = x ORDER BY t.id LIMIT 2;
--> (x int4, id int4)
--> 1 | 1
--> 2 | 2
SELECT tick() - 1 AS calls, setval('ticks', 1, false);
--> (calls int8, setval int8)
--> 10 | 1
-- A call that only the result reads passes all joins.
SELECT x, t.id FROM d JOIN (t JOIN few ON few.id = k) ON d.id = v ORDER BY v, t.id LIMIT 2;
--> (x int4, id int4)
--> 9 | 1009
--> 4 | 244
SELECT tick() - 1 AS calls;
--> (calls int8)
--> 2
