-- A subquery that gives a catalog's key is asked first. Its errors and its effects stay the same.
CREATE TABLE one (a int, b text);
CREATE TABLE two (c int);
SELECT attname FROM pg_attribute WHERE attnum > 0 AND attrelid = (SELECT oid FROM pg_class WHERE relname = 'one') ORDER BY 1;
--> (attname name)
--> a
--> b
SELECT attname FROM pg_attribute WHERE attrelid = (SELECT oid FROM pg_class WHERE relname = 'none');
--> (attname name)
SELECT attname FROM pg_attribute WHERE attrelid = (SELECT oid FROM pg_class WHERE relname IN ('one', 'two'));
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT attname FROM pg_attribute WHERE attname = 'none' AND attrelid = (SELECT oid FROM pg_class WHERE relname = 'one');
--> (attname name)
SELECT attname FROM pg_attribute WHERE attnum = 1 AND attrelid = ANY (ARRAY(SELECT oid FROM pg_class WHERE relname IN ('one', 'two'))) ORDER BY 1;
--> (attname name)
--> a
--> c
SELECT n, (SELECT count(*) FROM pg_attribute WHERE attnum > 0 AND attrelid = (SELECT oid FROM pg_class WHERE relname = n)) FROM (VALUES ('one'), ('two'), ('none')) v (n) ORDER BY 1;
--> (n text, count int8)
--> none | 0
--> one | 2
--> two | 1
SELECT attname FROM pg_attribute a WHERE attrelid = 'one'::regclass AND attnum = (SELECT max(attnum) FROM pg_attribute WHERE attrelid = a.attrelid);
--> (attname name)
--> b
CREATE SEQUENCE calls;
SELECT attname FROM pg_attribute WHERE attrelid = 'one'::regclass AND attnum = (SELECT nextval('calls')::int2);
--> (attname name)
--> a
SELECT currval('calls');
--> (currval int8)
--> 1
