-- Users' operator classes order and group values: after USING, and as the default of a type without an order.

CREATE FUNCTION nearer(int, int) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT abs($1) < abs($2)';
CREATE FUNCTION as_near(int, int) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT abs($1) = abs($2)';
CREATE FUNCTION farther(int, int) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT abs($1) > abs($2)';
CREATE FUNCTION by_size(int, int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT abs($1) - abs($2)';
CREATE OPERATOR <<< (LEFTARG = int, RIGHTARG = int, FUNCTION = nearer);
CREATE OPERATOR === (LEFTARG = int, RIGHTARG = int, FUNCTION = as_near);
CREATE OPERATOR ### (LEFTARG = int, RIGHTARG = int, FUNCTION = farther);
CREATE TABLE n (x int);
INSERT INTO n VALUES (-3), (1), (NULL), (2), (3), (0);
--> 6 rows
SELECT x FROM n ORDER BY x USING <<<;
--> ERROR | 42809 | operator <<< is not a valid ordering operator
--> position: 34
--> hint: Ordering operators must be "<" or ">" members of btree operator families.
CREATE OPERATOR CLASS size_ops FOR TYPE int USING btree AS OPERATOR 1 <<<, OPERATOR 3 ===, OPERATOR 5 ###, FUNCTION 1 by_size(int, int);
SELECT x FROM n ORDER BY x USING <<<, x + 0;
--> (x int4)
--> 0
--> 1
--> 2
--> -3
--> 3
--> NULL
SELECT x FROM n ORDER BY x USING ###, -x LIMIT 3;
--> (x int4)
--> NULL
--> 3
--> -3
SELECT x FROM n ORDER BY x USING ===;
--> ERROR | 42809 | operator === is not a valid ordering operator
--> position: 34
--> hint: Ordering operators must be "<" or ">" members of btree operator families.
SELECT x FROM n WHERE x < 3 UNION SELECT -7 ORDER BY 1 USING <<<;
--> (x int4)
--> 0
--> 1
--> 2
--> -3
--> -7
SELECT DISTINCT ON (x) x FROM n ORDER BY x USING <<<, x + 0;
--> (x int4)
--> 0
--> 1
--> 2
--> -3
--> NULL
SELECT array_agg(x ORDER BY x USING <<< NULLS FIRST, -x) FROM n;
--> (array_agg _int4)
--> {NULL,0,1,2,3,-3}
SELECT x, rank() OVER (ORDER BY x USING <<<) FROM n ORDER BY x;
--> (x int4, rank int8)
--> -3 | 4
--> 0 | 1
--> 1 | 2
--> 2 | 3
--> 3 | 4
--> NULL | 6
SELECT rank(-2) WITHIN GROUP (ORDER BY x USING <<<), percentile_disc(0.1) WITHIN GROUP (ORDER BY x USING <<<) FROM n;
--> (rank int8, percentile_disc int4)
--> 3 | 0
SELECT x, (SELECT m.x FROM n m WHERE m.x > n.x ORDER BY m.x USING <<< LIMIT 1) FROM n ORDER BY x;
--> ERROR | 42702 | ORDER BY "x" is ambiguous
--> position: 96
SELECT bool_and(abs(x) = place) FROM unnest((
  SELECT array_agg(g * (g % 2 * 2 - 1) ORDER BY g * (g % 2 * 2 - 1) USING <<<)
  FROM (SELECT g * 37 % 101 AS g FROM generate_series(1, 100) g) mixed)) WITH ORDINALITY AS sorted(x, place);
--> (bool_and bool)
--> t
SELECT r FROM (VALUES (ROW(2, 1.0)), (ROW(1, 2.0))) v(r) ORDER BY r USING *<;
--> (r record)
--> (1,2.0)
--> (2,1.0)

-- A hash class groups.
CREATE TABLE p (id int, at point);
INSERT INTO p VALUES (1, '(1,2)'), (2, '(0,5)'), (3, '(1,2)'), (4, NULL), (5, '(-1,0)');
--> 5 rows
CREATE FUNCTION hash_point(point) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT abs($1[0])::int';
CREATE OPERATOR CLASS point_hash DEFAULT FOR TYPE point USING hash AS OPERATOR 1 ~=, FUNCTION 1 hash_point(point);
SELECT at::text, count(*) FROM p GROUP BY at ORDER BY min(id);
--> (at text, count int8)
--> (1,2) | 2
--> (0,5) | 1
--> NULL | 1
--> (-1,0) | 1
SELECT count(*) FROM (SELECT DISTINCT at FROM p) d;
--> (count int8)
--> 4
SELECT count(*) FROM (SELECT at FROM p UNION SELECT point(0, 5)) u;
--> (count int8)
--> 4
SELECT at FROM p INTERSECT SELECT point(0, 5);
--> (at point)
--> (0,5)
SELECT at FROM p ORDER BY at;
--> ERROR | 42883 | could not identify an ordering operator for type point
--> position: 27
--> hint: Use an explicit ordering operator or modify the query.

-- A B-tree class sorts too.
CREATE TABLE j (id int, doc json);
INSERT INTO j VALUES (1, '{"a": 1}'), (2, '{"a":1}'), (3, '[]'), (4, NULL), (5, '7');
--> 5 rows
CREATE FUNCTION json_order(json, json) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT jsonb_cmp($1::jsonb, $2::jsonb)';
CREATE FUNCTION json_less(json, json) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT $1::jsonb < $2::jsonb';
CREATE FUNCTION json_same(json, json) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT $1::jsonb = $2::jsonb';
CREATE FUNCTION json_more(json, json) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT $1::jsonb > $2::jsonb';
CREATE OPERATOR < (LEFTARG = json, RIGHTARG = json, FUNCTION = json_less);
CREATE OPERATOR = (LEFTARG = json, RIGHTARG = json, FUNCTION = json_same);
CREATE OPERATOR > (LEFTARG = json, RIGHTARG = json, FUNCTION = json_more);
CREATE OPERATOR CLASS json_ops DEFAULT FOR TYPE json USING btree AS OPERATOR 1 <, OPERATOR 3 =, OPERATOR 5 >, FUNCTION 1 json_order(json, json);
CREATE INDEX ON j (doc);
SELECT id FROM j ORDER BY doc DESC, id;
--> (id int4)
--> 4
--> 1
--> 2
--> 5
--> 3
SELECT id FROM j WHERE doc = '{"a" : 1}' ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT array_agg(id ORDER BY id) FROM j GROUP BY doc ORDER BY doc;
--> (array_agg _int4)
--> {3}
--> {5}
--> {1,2}
--> {4}
SELECT count(DISTINCT doc), cardinality(array_agg(DISTINCT doc)) FROM j;
--> (count int8, cardinality int4)
--> 3 | 4
SELECT id, count(*) OVER (PARTITION BY doc), dense_rank() OVER (ORDER BY doc) FROM j ORDER BY id;
--> (id int4, count int8, dense_rank int8)
--> 1 | 2 | 3
--> 2 | 2 | 3
--> 3 | 1 | 1
--> 4 | 1 | 4
--> 5 | 1 | 2
SELECT doc FROM j EXCEPT SELECT '{"a":   1}' ORDER BY 1;
--> (doc json)
--> []
--> 7
--> NULL
SELECT rank('8'::json) WITHIN GROUP (ORDER BY doc), mode() WITHIN GROUP (ORDER BY doc)::jsonb FROM j;
--> (rank int8, mode jsonb)
--> 3 | {"a": 1}
SELECT pg_get_indexdef('j_doc_idx'::regclass);
--> (pg_get_indexdef text)
--> CREATE INDEX j_doc_idx ON orders_of_users.j USING btree (doc)
ALTER TABLE j ALTER doc TYPE jsonb;
SELECT pg_get_indexdef('j_doc_idx'::regclass), (SELECT count(*) FROM j WHERE doc = '{"a": 1}');
--> (pg_get_indexdef text, count int8)
--> CREATE INDEX j_doc_idx ON orders_of_users.j USING btree (doc) | 2
ALTER TABLE j ALTER doc TYPE json;
SELECT pg_get_indexdef('j_doc_idx'::regclass), (SELECT count(*) FROM j WHERE doc = '{"a": 1}');
--> (pg_get_indexdef text, count int8)
--> CREATE INDEX j_doc_idx ON orders_of_users.j USING btree (doc) | 2
