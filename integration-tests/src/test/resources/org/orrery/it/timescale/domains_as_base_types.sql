-- Earlier builds showed routines the base types of domains. What was written for that still works.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN numbers AS int[];

-- The result of a polymorphic function need not keep the rules of its argument's domain.
CREATE FUNCTION less(x anyelement) RETURNS anyelement LANGUAGE sql IMMUTABLE AS 'SELECT x - 10';
CREATE TABLE t (p positive CHECK (less(p) < 100));
INSERT INTO t VALUES (1);
--> 1 rows
SELECT less(p) FROM t;
--> (less int4)
--> -9

-- An array of values of a domain over an array has one more dimension.
CREATE FUNCTION twice(x numbers) RETURNS int[] LANGUAGE sql AS 'SELECT ARRAY[x, x]';
CREATE FUNCTION lists() RETURNS SETOF numbers LANGUAGE sql AS $$SELECT '{1,2}'::numbers$$;
SELECT twice(x)::text, (ARRAY[x])[1][2] AS second FROM lists() x;
--> (twice text, second int4)
--> {{1,2},{1,2}} | 2
