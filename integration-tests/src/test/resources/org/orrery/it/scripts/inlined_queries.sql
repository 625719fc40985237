-- Functions in FROM whose query takes the place of the call.
CREATE TABLE t (id int PRIMARY KEY, kind int, name varchar(4));
INSERT INTO t SELECT g, g % 3, 'n' || g FROM generate_series(1, 12) g;
--> 12 rows
CREATE FUNCTION of_kind(k int) RETURNS SETOF t LANGUAGE sql STABLE AS 'SELECT * FROM t WHERE kind = k ORDER BY id DESC';
CREATE FUNCTION pairs(kind int, n int DEFAULT 2) RETURNS TABLE (a int, b bigint) LANGUAGE sql STABLE AS 'SELECT id, (SELECT count(*) FROM t u WHERE u.id < t.id AND u.kind = pairs.kind) FROM t WHERE kind = $1 ORDER BY 1 LIMIT n';
CREATE FUNCTION widened() RETURNS SETOF bigint LANGUAGE sql STABLE AS 'SELECT id FROM t WHERE id < 3 ORDER BY 1';
CREATE FUNCTION whole() RETURNS SETOF t LANGUAGE sql STABLE AS 'SELECT t FROM t WHERE id = 1';
CREATE FUNCTION first_only() RETURNS t LANGUAGE sql STABLE AS 'SELECT * FROM t ORDER BY id';
CREATE FUNCTION down(n int) RETURNS SETOF int LANGUAGE sql STABLE AS 'SELECT n UNION ALL SELECT down(n - 1) WHERE n > 0';
CREATE FUNCTION twice(v anyelement) RETURNS SETOF anyelement LANGUAGE sql IMMUTABLE AS 'VALUES (v), (v)';
CREATE FUNCTION loose() RETURNS SETOF record LANGUAGE sql STABLE AS 'WITH x AS (SELECT * FROM t) SELECT id, name FROM x WHERE id = 2';
SELECT * FROM of_kind(1);
--> (id int4, kind int4, name varchar)
--> 10 | 1 | n10
--> 7 | 1 | n7
--> 4 | 1 | n4
--> 1 | 1 | n1
SELECT x, x.id FROM of_kind(1 + 1) x WHERE id = 5;
--> (x t, id int4)
--> (5,2,n5) | 5
SELECT * FROM pairs(1) p (c) JOIN pairs(n => 3, kind => 1) q ON q.a = p.c ORDER BY 1;
--> (c int4, b int8, a int4, b int8)
--> 1 | 0 | 1 | 0
--> 4 | 1 | 4 | 1
SELECT * FROM of_kind(NULL);
--> (id int4, kind int4, name varchar)
SELECT * FROM of_kind(0) WITH ORDINALITY;
--> (id int4, kind int4, name varchar, ordinality int8)
--> 12 | 0 | n12 | 1
--> 9 | 0 | n9 | 2
--> 6 | 0 | n6 | 3
--> 3 | 0 | n3 | 4
SELECT o.id, (SELECT max(id) FROM of_kind(o.kind)), sum(x.id) FROM t o, of_kind(o.kind + 1) x WHERE o.id < 4 GROUP BY 1 ORDER BY 1;
--> (id int4, max int4, sum int8)
--> 1 | 10 | 26
--> 3 | 12 | 22
SELECT * FROM widened();
--> (widened int8)
--> 1
--> 2
SELECT * FROM whole(), first_only();
--> (id int4, kind int4, name varchar, id int4, kind int4, name varchar)
--> 1 | 1 | n1 | 1 | 1 | n1
SELECT * FROM down(2);
--> (down int4)
--> 2
--> 1
--> 0
SELECT * FROM twice('a'::text);
--> (twice text)
--> a
--> a
SELECT count(DISTINCT v) FROM twice(random()) v;
--> (count int8)
--> 1
SELECT * FROM loose() AS (a int, b varchar(4));
--> (a int4, b varchar)
--> 2 | n2
WITH t AS (SELECT 1 AS id, 1 AS kind) SELECT count(*) FROM of_kind(1), t;
--> (count int8)
--> 4
BEGIN;
SELECT id FROM of_kind(1) WHERE id = 1 FOR UPDATE;
--> (id int4)
--> 1
COMMIT;
PREPARE p (int) AS SELECT count(*) FROM of_kind($1);
EXECUTE p (1);
--> (count int8)
--> 4
CREATE OR REPLACE FUNCTION of_kind(k int) RETURNS SETOF t LANGUAGE sql STABLE AS 'SELECT * FROM t WHERE kind <> k';
EXECUTE p (1);
--> (count int8)
--> 8
-- A view depends on the function alone, and lends it no rights.
CREATE VIEW v AS SELECT * FROM of_kind(1);
SELECT pg_get_viewdef('v');
--> (pg_get_viewdef text)
--> « SELECT of_kind.id,¶    of_kind.kind,¶    of_kind.name¶   FROM of_kind(1) of_kind(id, kind, name);»
CREATE ROLE inlined_reader;
GRANT SELECT ON v TO inlined_reader;
SET ROLE inlined_reader;
SELECT count(*) FROM v;
--> ERROR | 42P01 | relation "v" does not exist
--> position: 22
RESET ROLE;
GRANT SELECT ON t TO inlined_reader;
ALTER TABLE t ENABLE ROW LEVEL SECURITY;
CREATE POLICY low ON t USING (id < 4);
REVOKE EXECUTE ON FUNCTION pairs FROM PUBLIC;
SET ROLE inlined_reader;
SELECT count(*) FROM v;
--> ERROR | 42P01 | relation "v" does not exist
--> position: 22
SELECT * FROM pairs(1);
--> ERROR | 42883 | function pairs(integer) does not exist
--> position: 15
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
RESET ROLE;
DROP OWNED BY inlined_reader;
DROP ROLE inlined_reader;
DROP FUNCTION of_kind;
--> ERROR | 2BP01 | cannot drop function of_kind(integer) because other objects depend on it
--> detail: view v depends on function of_kind(integer)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TABLE t;
--> ERROR | 2BP01 | cannot drop table t because other objects depend on it
--> detail: function of_kind(integer) depends on type t¶function whole() depends on type t¶function first_only() depends on type t¶view v depends on table t
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- An argument with a subquery is computed once.
CREATE SEQUENCE drawn;
CREATE FUNCTION twice_over(x bigint) RETURNS TABLE (a bigint, b bigint) LANGUAGE sql STABLE AS $$ SELECT x, x UNION ALL SELECT x, 0 $$;
SELECT * FROM twice_over((SELECT nextval('drawn')));
--> (a int8, b int8)
--> 1 | 1
--> 1 | 0
SELECT * FROM generate_series(1, 2) i, twice_over((SELECT nextval('drawn') + i * 100) + 1);
--> (i int4, a int8, b int8)
--> 1 | 103 | 103
--> 1 | 103 | 0
--> 2 | 204 | 204
--> 2 | 204 | 0
