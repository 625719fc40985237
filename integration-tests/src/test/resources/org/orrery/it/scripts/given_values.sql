-- Values get the modifiers and types of the places that they are given to.

SELECT ARRAY[5, 2]::bit(3)[], '{5,2}'::int[]::bit(3)[], ARRAY['{5}'::int8[]]::bit(3)[], ARRAY[[6], [1]]::bit(4)[], ARRAY['1', '1011']::bit(3)[];
--> (array _bit, bit _bit, array _bit, array _bit, array _bit)
--> {101,010} | {101,010} | {{101}} | {{0110},{0001}} | {100,101}
CREATE DOMAIN code AS varchar(2);
CREATE DOMAIN flags AS bit(3);
CREATE DOMAIN codes AS char(2)[];
CREATE DOMAIN years AS interval year;
CREATE TABLE coded (c code, f flags, cs codes, y years);
PREPARE put(code, flags, codes, years) AS INSERT INTO coded VALUES ($1, $2, $3, $4);
EXECUTE put('abcd', NULL, NULL, NULL);
--> ERROR | 22001 | value too long for type character varying(2)
EXECUTE put(NULL, '1', NULL, NULL);
--> ERROR | 22026 | bit string length 1 does not match type bit(3)
EXECUTE put(NULL, NULL, '{abc}', NULL);
--> ERROR | 22001 | value too long for type character(2)
EXECUTE put('ab  ', '101', '{a}', '2');
--> 1 row
SELECT * FROM coded;
--> (c varchar, f bit, cs _bpchar, y interval)
--> ab | 101 | {"a "} | 2 years
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE FUNCTION moods() RETURNS TABLE (m mood, ms mood[]) LANGUAGE plpgsql AS $$DECLARE r record; BEGIN r := ROW('glad'::mood, '{sad,glad}'::mood[]); RETURN QUERY SELECT r.f1, r.f2; END$$;
SELECT * FROM moods();
--> (m mood, ms _mood)
--> glad | {sad,glad}
CREATE DOMAIN triples AS bit(3)[];
CREATE TABLE masks (k int CHECK (ARRAY[k]::bit(3)[] = '{010}'), CHECK (ARRAY[k]::triples = '{010}'), m bit(3)[] DEFAULT ARRAY[5, '1']::bit(3)[]);
INSERT INTO masks VALUES (2) RETURNING *;
--> (k int4, m _bit)
--> 2 | {101,100}
DO $$BEGIN EXECUTE 'CREATE TABLE unbound AS SELECT $1::int'; EXCEPTION WHEN undefined_parameter THEN RAISE 'refused: %', sqlerrm; END$$;
--> ERROR | P0001 | refused: there is no parameter $1
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
DO $$BEGIN EXECUTE 'EXPLAIN ANALYZE SELECT $1::int'; EXCEPTION WHEN undefined_parameter THEN RAISE 'refused: %', sqlerrm; END$$;
--> ERROR | P0001 | refused: there is no parameter $1
--> context: PL/pgSQL function inline_code_block line 1 at RAISE
CREATE TYPE term AS (y interval year, d years);
CREATE FUNCTION terms(OUT h interval, OUT d years, OUT a interval[], OUT t term, OUT ts term[]) LANGUAGE plpgsql AS $$DECLARE x interval day to hour; ys interval year[]; BEGIN x := '1 2'; h := x; d := '2'; ys[1] := '3'; a := ys; t.y := '4'; t.d := '5'; ts[1].y := '6'; END$$;
SELECT * FROM terms();
--> (h interval, d interval, a _interval, t term, ts _term)
--> 1 day 02:00:00 | 2 years | {"3 years"} | ("4 years","5 years") | {"(\"6 years\",)"}
CREATE TYPE pair AS (a int, b int);
CREATE FUNCTION total(pair) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT $1.a + $1.b';
CREATE TEMP TABLE pairs (p pair CHECK ((p).total::int > 0));
SET search_path = pg_catalog;
INSERT INTO pairs VALUES ('(1,2)');
--> 1 row
RESET search_path;
