-- Routines and kept plans have the row types of relations as the relations are now.

CREATE TABLE t (a int);
CREATE TABLE u (a int);
CREATE VIEW v AS SELECT 1 AS a;
CREATE FUNCTION of_t(t) RETURNS text LANGUAGE sql AS 'SELECT to_json($1)::text';
CREATE FUNCTION all_u() RETURNS SETOF u LANGUAGE plpgsql AS 'BEGIN RETURN QUERY SELECT * FROM u; END';
CREATE FUNCTION one_v() RETURNS v[] LANGUAGE plpgsql AS 'BEGIN RETURN ARRAY(SELECT v FROM v); END';
INSERT INTO t VALUES (1);
--> 1 row
INSERT INTO u VALUES (2);
--> 1 row
PREPARE calls AS SELECT of_t(t), (SELECT to_json(x)::text FROM all_u() x) AS u, to_json(one_v())::text AS v FROM t;
PREPARE empty AS SELECT to_json(json_populate_record(NULL::t, '{}'))::text AS t;
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"a":1} | {"a":2} | [{"a":1}]
EXECUTE empty;
--> (t text)
--> {"a":null}
ALTER TABLE t ADD b int;
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"a":1,"b":null} | {"a":2} | [{"a":1}]
EXECUTE empty;
--> (t text)
--> {"a":null,"b":null}
BEGIN;
ALTER TABLE u RENAME a TO c;
CREATE OR REPLACE VIEW v AS SELECT 1 AS a, 2 AS b;
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"a":1,"b":null} | {"c":2} | [{"a":1,"b":2}]
ROLLBACK;
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"a":1,"b":null} | {"a":2} | [{"a":1}]

-- A column holds the rows for a while.
CREATE TABLE holder (r t);
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"a":1,"b":null} | {"a":2} | [{"a":1}]
ALTER TABLE t DROP a;
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"b":null} | {"a":2} | [{"a":1}]
DROP TABLE holder;
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"b":null} | {"a":2} | [{"a":1}]
TRUNCATE u;
ALTER FUNCTION of_t STABLE;
ALTER TABLE t ADD d text DEFAULT 'x';
EXECUTE calls;
--> (of_t text, u text, v text)
--> {"b":null,"d":"x"} | NULL | [{"a":1}]
EXECUTE empty;
--> (t text)
--> {"b":null,"d":null}
DROP TABLE t CASCADE;
--> NOTICE | 00000 | drop cascades to function of_t(t)
CREATE TABLE t (e int);
CREATE FUNCTION of_t(t) RETURNS text LANGUAGE sql AS 'SELECT $1.e::text';
SELECT of_t(ROW(5)::t);
--> (of_t text)
--> 5
