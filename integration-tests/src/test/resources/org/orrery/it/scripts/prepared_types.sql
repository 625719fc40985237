-- The parameters of a prepared statement keep their types, whatever happens to the columns they meet.
CREATE TABLE prepared_types (day date, n bigint, k int);
PREPARE put AS INSERT INTO prepared_types VALUES ($1, $2, $3);
PREPARE find AS SELECT count(*) FROM prepared_types WHERE k = $1;
ALTER TABLE prepared_types ALTER day TYPE timestamp, ALTER n TYPE int, ALTER k TYPE numeric;
EXECUTE put('2026-01-02', 1, 7);
--> 1 row
EXECUTE put('2026-01-02', 4294967297, 7);
--> ERROR | 22003 | integer out of range
EXECUTE find(7);
--> (count int8)
--> 1
SELECT * FROM prepared_types;
--> (day timestamp, n int4, k numeric)
--> 2026-01-02 00:00:00 | 1 | 7
DROP TABLE prepared_types;
CREATE TABLE prepared_types (day text, n float8, k text);
EXECUTE put('2026-01-02', 1, 7);
--> 1 row
SELECT * FROM prepared_types;
--> (day text, n float8, k text)
--> 2026-01-02 | 1 | 7
SELECT name, parameter_types FROM pg_prepared_statements ORDER BY 1;
--> (name text, parameter_types _regtype)
--> find | {integer}
--> put | {date,bigint,integer}
DEALLOCATE ALL;
DROP TABLE prepared_types;

-- Also when no types could be inferred any more.
CREATE TABLE prepared_types (a int, b int);
CREATE FUNCTION prepared_kind(int) RETURNS text LANGUAGE sql AS $$SELECT 'int'$$;
PREPARE same AS INSERT INTO prepared_types VALUES ($1, $1) RETURNING b;
PREPARE kind AS SELECT prepared_kind($1);
ALTER TABLE prepared_types ALTER a TYPE text;
CREATE FUNCTION prepared_kind(bigint) RETURNS text LANGUAGE sql AS $$SELECT 'bigint'$$;
EXECUTE same(1);
--> (b int4)
--> 1
EXECUTE kind(1);
--> (prepared_kind text)
--> int
DEALLOCATE ALL;
DROP TABLE prepared_types;
