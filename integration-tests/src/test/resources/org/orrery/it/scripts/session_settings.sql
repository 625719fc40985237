-- Settings that change what statements mean or may do
-- An old script writes backslashes in plain strings.
SET escape_string_warning = off;
SET standard_conforming_strings = off;
SELECT 'a\tb', 'it\'s', 'c:\\temp', length('\\'), U&'x';
--> ERROR | 0A000 | unsafe use of string constant with Unicode escapes
--> position: 51
--> detail: String constants with Unicode escapes cannot be used when standard_conforming_strings is off.
SELECT 'a\tb';
--> (?column? text)
--> a\x09b
SET standard_conforming_strings = on;
SELECT 'a\tb', length('\\');
--> (?column? text, length int4)
--> a\tb | 2
SELECT 'a\tb';
--> (?column? text)
--> a\tb
RESET escape_string_warning;
SET standard_conforming_strings = off;
SELECT 'plain';
--> (?column? text)
--> plain
SELECT 'c:\\temp';
--> WARNING | 22P06 | nonstandard use of \\ in a string literal | null | Use the escape string syntax for backslashes, e.g., E'\\'.
--> (?column? text)
--> c:\temp
SELECT 'a\tb\\', E'\t', 'it\'s';
--> WARNING | 22P06 | nonstandard use of escape in a string literal | null | Use the escape string syntax for escapes, e.g., E'\r\n'.
--> WARNING | 22P06 | nonstandard use of \' in a string literal | null | Use '' to write quotes in strings, or use the escape string syntax (E'...').
--> (?column? text, ?column? text, ?column? text)
--> a\x09b\ | «\x09» | it's
RESET standard_conforming_strings;

-- An old client asks for nulls with =.
CREATE TABLE readings (device text, value int);
INSERT INTO readings VALUES ('attic', 1), ('cellar', NULL), (NULL, 3);
--> 3 rows
SET transform_null_equals = on;
SELECT count(*) FROM readings WHERE value = NULL;
--> (count int8)
--> 1
SELECT count(*) FROM readings WHERE NULL = value;
--> (count int8)
--> 1
SELECT count(*) FROM readings WHERE value <> NULL;
--> (count int8)
--> 0
PREPARE missing AS SELECT device FROM readings WHERE value = NULL;
RESET transform_null_equals;
SELECT count(*) FROM readings WHERE value = NULL;
--> (count int8)
--> 0
EXECUTE missing;
--> (device text)
--> cellar
DEALLOCATE missing;

-- The word NULL in arrays
SELECT '{a,NULL,"NULL"}'::text[];
--> (text _text)
--> {a,NULL,"NULL"}
SET array_nulls = off;
SELECT '{a,NULL,"NULL"}'::text[];
--> (text _text)
--> {a,"NULL","NULL"}
SELECT '{1,NULL}'::int[];
--> ERROR | 22P02 | invalid input syntax for type integer: "NULL"
--> position: 8
RESET array_nulls;
SELECT '{a,NULL,"NULL"}'::text[];
--> (text _text)
--> {a,NULL,"NULL"}

-- How values are shown, the same statement under other settings
SELECT 0.1::float8 + 0.2::float8, '\x61ff'::bytea, interval '1 day 02:03', date '2024-07-03', 0.1::float4::text || '\x61'::bytea::text;
--> (?column? float8, bytea bytea, interval interval, date date, ?column? text)
--> 0.30000000000000004 | \x61ff | 1 day 02:03:00 | 2024-07-03 | 0.1\x61
SET extra_float_digits = 0;
SET bytea_output = 'escape';
SET intervalstyle = 'iso_8601';
SELECT 0.1::float8 + 0.2::float8, '\x61ff'::bytea, interval '1 day 02:03', date '2024-07-03', 0.1::float4::text || '\x61'::bytea::text;
--> (?column? float8, bytea bytea, interval interval, date date, ?column? text)
--> 0.3 | a\377 | P1DT2H3M | 2024-07-03 | 0.1a
RESET extra_float_digits;
RESET bytea_output;
RESET intervalstyle;

-- Temporary files
CREATE TABLE many AS SELECT g, md5(g::text) AS t FROM generate_series(1, 60000) g;
--> 60000 rows
SET work_mem = '64kB';
SELECT count(*), min(t), max(t) FROM (SELECT * FROM many ORDER BY t OFFSET 10) s;
--> (count int8, min text, max text)
--> 59990 | 000a91f3e374e6147d58ed1814247508 | fffffe98d0963d27015c198262d97221
SELECT count(*) FROM (SELECT t, count(*) FROM many GROUP BY t) s;
--> (count int8)
--> 60000
SELECT count(*), sum(a.g) FROM many a JOIN many b USING (t);
--> (count int8, sum int8)
--> 60000 | 1800030000
SELECT count(*) FROM (SELECT DISTINCT t FROM many) s;
--> (count int8)
--> 60000
SET temp_file_limit = '1MB';
SELECT count(*), min(t) FROM (SELECT * FROM many ORDER BY t OFFSET 10) s;
--> ERROR | 53400 | temporary file size exceeds temp_file_limit (1024kB)
RESET temp_file_limit;
SELECT count(*), min(t) FROM (SELECT * FROM many ORDER BY t OFFSET 10) s;
--> (count int8, min text)
--> 59990 | 000a91f3e374e6147d58ed1814247508
RESET work_mem;
DROP TABLE many, readings;

-- Statements that take too long
SET statement_timeout = '50ms';
SELECT pg_sleep(60);
--> ERROR | 57014 | canceling statement due to statement timeout
SET statement_timeout = 0.05;
SHOW statement_timeout;
--> (statement_timeout text)
--> 0
SET statement_timeout = '0.05s';
SHOW statement_timeout;
--> (statement_timeout text)
--> 50ms
SELECT pg_sleep(60);
--> ERROR | 57014 | canceling statement due to statement timeout
SET statement_timeout = '1 fortnight';
--> ERROR | 22023 | invalid value for parameter "statement_timeout": "1 fortnight"
--> hint: Valid units for this parameter are "us", "ms", "s", "min", "h", and "d".
SET statement_timeout = -1;
--> ERROR | 22023 | -1 ms is outside the valid range for parameter "statement_timeout" (0 .. 2147483647)
RESET statement_timeout;
BEGIN;
SET LOCAL statement_timeout = 50;
SELECT pg_sleep(60);
--> ERROR | 57014 | canceling statement due to statement timeout
ROLLBACK;
SHOW statement_timeout;
--> (statement_timeout text)
--> 0
CREATE FUNCTION patient() RETURNS text LANGUAGE plpgsql SET statement_timeout = '1ms' AS $$ BEGIN PERFORM pg_sleep(0.02); RETURN current_setting('statement_timeout'); END $$;
SELECT patient();
--> (patient text)
--> 1ms
DROP FUNCTION patient;
SET transaction_timeout = 1;
--> ERROR | 42704 | unrecognized configuration parameter "transaction_timeout"

-- Messages
SET client_min_messages = debug1;
DO $$ BEGIN RAISE DEBUG 'seen'; END $$;
--> DEBUG | 00000 | seen
SET client_min_messages = error;
DO $$ BEGIN RAISE NOTICE 'unseen'; END $$;
RESET client_min_messages;

-- Who does not want to be watched
SET track_activities = off;
SELECT query, state, query_start FROM pg_stat_activity WHERE pid = pg_backend_pid();
--> (query text, state text, query_start timestamptz)
--> «» | disabled | NULL
RESET track_activities;
SELECT state FROM pg_stat_activity WHERE pid = pg_backend_pid();
--> (state text)
--> active

-- A dump that is taken for old strings must give the same values back.
CREATE TABLE paths ("it's\" text DEFAULT 'c:\temp' CHECK ("it's\" !~ '\d'));
CREATE VIEW folders AS SELECT "it's\" || '\' AS folder FROM paths;
CREATE FUNCTION below(path text DEFAULT '\') RETURNS text LANGUAGE sql AS $$SELECT path || E'\\'$$;
SET standard_conforming_strings = off;
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'paths'::regclass;
--> (pg_get_expr text)
--> 'c:\\temp'::text
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'paths'::regclass;
--> (pg_get_constraintdef text)
--> CHECK (("it's\" !~ '\\d'::text))
SELECT pg_get_viewdef('folders'), replace(pg_get_functiondef('below'::regproc), current_schema, '');
--> (pg_get_viewdef text, replace text)
--> « SELECT (paths."it's\" || '\\'::text) AS folder¶   FROM paths;» | «CREATE OR REPLACE FUNCTION .below(path text DEFAULT '\\'::text)¶ RETURNS text¶ LANGUAGE sql¶AS $function$SELECT path || E'\\'$function$¶»
RESET standard_conforming_strings;
