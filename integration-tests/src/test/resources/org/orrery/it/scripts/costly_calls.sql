-- A user's function is called for the rows that need it, and once for each.

CREATE TABLE t AS SELECT g AS id, g % 10 AS k, g * 7919 % 1009 AS v, 'n' || g % 50 AS s FROM generate_series(1, 1500) g;
--> 1500 rows
CREATE TABLE d AS SELECT g AS id FROM generate_series(0, 9) g;
--> 10 rows
ANALYZE t, d;
CREATE SEQUENCE ticks;
CREATE FUNCTION tick() RETURNS bigint LANGUAGE sql AS $$ SELECT nextval('ticks') $$;
CREATE FUNCTION f(int) RETURNS int STABLE LANGUAGE plpgsql AS $$ BEGIN PERFORM tick(); RETURN $1; END $$;
CREATE FUNCTION two(int) RETURNS SETOF int STABLE ROWS 2 LANGUAGE plpgsql AS $$ BEGIN PERFORM tick(); RETURN NEXT $1; RETURN NEXT -$1; END $$;
CREATE VIEW computed AS SELECT id, k, v, f(id) AS x FROM t;
CREATE FUNCTION run(query text, OUT answer text, OUT calls bigint) LANGUAGE plpgsql AS $$
BEGIN
  calls := tick();
  EXECUTE format('SELECT string_agg(q::text, '' '') FROM (%s) q', query) INTO answer;
  calls := tick() - calls - 1;
END $$;
SELECT query, answer, calls FROM unnest(ARRAY[
  'SELECT f(id) FROM t ORDER BY v, id LIMIT 3',
  'SELECT f(id), v + 1 FROM t ORDER BY v + 1, -id LIMIT (SELECT 3)',
  'SELECT * FROM computed ORDER BY v, id LIMIT 3',
  'SELECT x FROM computed c JOIN d ON d.id = c.k ORDER BY v, c.id LIMIT 3',
  'SELECT x, d.id FROM computed c LEFT JOIN d ON d.id = c.k + 5 ORDER BY v, c.id LIMIT 3',
  'SELECT f(k) FROM t GROUP BY k ORDER BY sum(v) LIMIT 2',
  'SELECT f(id), rank() OVER (ORDER BY v, id) FROM t ORDER BY 2 LIMIT 3',
  'SELECT two(id) FROM t ORDER BY v, id LIMIT 3',
  'SELECT two(id) FROM t LIMIT 3',
  'SELECT x FROM t, two(id) x LIMIT 1',
  'SELECT f(id) FROM t UNION ALL SELECT f(id) FROM d LIMIT 3',
  'SELECT EXISTS (SELECT FROM t WHERE f(id) > 2)',
  'SELECT count(*) FROM t WHERE f(id) > 0 AND lower(s) = ''n7''',
  'SELECT sum(CASE f(k) WHEN 1 THEN 5 WHEN 2 THEN 7 WHEN 3 THEN 11 END) FROM t',
  'SELECT sum(nullif(f(k), 1)) FROM t',
  'SELECT sum(greatest(f(k), f(id % 7), f(v % 11))) FROM t']) query, run(query);
--> (query text, answer text, calls int8)
--> SELECT f(id) FROM t ORDER BY v, id LIMIT 3 | (1009) (244) (1253) | 3
--> SELECT f(id), v + 1 FROM t ORDER BY v + 1, -id LIMIT (SELECT 3) | (1009,1) (1253,2) (244,2) | 3
--> SELECT * FROM computed ORDER BY v, id LIMIT 3 | (1009,9,0,1009) (244,4,1,244) (1253,3,1,1253) | 3
--> SELECT x FROM computed c JOIN d ON d.id = c.k ORDER BY v, c.id LIMIT 3 | (1009) (244) (1253) | 3
--> SELECT x, d.id FROM computed c LEFT JOIN d ON d.id = c.k + 5 ORDER BY v, c.id LIMIT 3 | (1009,) (244,9) (1253,8) | 3
--> SELECT f(k) FROM t GROUP BY k ORDER BY sum(v) LIMIT 2 | (4) (7) | 2
--> SELECT f(id), rank() OVER (ORDER BY v, id) FROM t ORDER BY 2 LIMIT 3 | (1009,1) (244,2) (1253,3) | 3
--> SELECT two(id) FROM t ORDER BY v, id LIMIT 3 | (1009) (-1009) (244) | 2
--> SELECT two(id) FROM t LIMIT 3 | (1) (-1) (2) | 2
--> SELECT x FROM t, two(id) x LIMIT 1 | (1) | 1
--> SELECT f(id) FROM t UNION ALL SELECT f(id) FROM d LIMIT 3 | (1) (2) (3) | 3
--> SELECT EXISTS (SELECT FROM t WHERE f(id) > 2) | (t) | 3
--> SELECT count(*) FROM t WHERE f(id) > 0 AND lower(s) = 'n7' | (30) | 30
--> SELECT sum(CASE f(k) WHEN 1 THEN 5 WHEN 2 THEN 7 WHEN 3 THEN 11 END) FROM t | (3450) | 1500
--> SELECT sum(nullif(f(k), 1)) FROM t | (6600) | 1500
--> SELECT sum(greatest(f(k), f(id % 7), f(v % 11))) FROM t | (10211) | 4500
-- The padded side of an outer join computes its columns before it is padded.
SELECT d.id, x FROM d LEFT JOIN (SELECT k, coalesce(f(id), -1) AS x FROM t WHERE id < 3) c ON d.id = c.k ORDER BY d.id LIMIT 4;
--> (id int4, x int4)
--> 0 | NULL
--> 1 | 1
--> 2 | 2
--> 3 | NULL
SELECT f(k) + 1 FROM t WHERE id < 25 ORDER BY k DESC FETCH FIRST 1 ROW WITH TIES;
--> (?column? int4)
--> 10
--> 10
-- A repeated call is made only for rows that reach one of its places.
SELECT sum(CASE WHEN k > 5 AND 100 / k > 12 THEN 100 / k WHEN k = 0 THEN -1 WHEN 100 / k > 40 THEN 100 / k + 1 ELSE 100 / k - 1 END) FROM t;
--> (sum int8)
--> 41550
SELECT md5(string_agg(CASE WHEN k < 3 THEN upper(s) WHEN k < 6 AND upper(s) LIKE 'N1%' THEN upper(s) || upper(s)
    WHEN length(upper(s) || 'x') > 3 THEN CASE WHEN id % 2 = 0 THEN upper(s) || 'x' ELSE lower(upper(s)) END ELSE upper(nullif(s, 'n7')) END, ',' ORDER BY id))
  FROM t;
--> (md5 text)
--> cb6f6cfc179837b58aeb1801f4f28c37
SELECT sum(least(nullif(k % 3, 0) * 3, nullif(v % 4, 1) + 1, nullif(id % 5, 2) - 1, k % 3)) FROM t;
--> (sum int8)
--> 527
