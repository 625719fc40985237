-- Objects that PostgreSQL makes of functions in C can be made of the built-in ones.
CREATE ACCESS METHOD rows2 TYPE TABLE HANDLER heap_tableam_handler;
CREATE ACCESS METHOD btree TYPE TABLE HANDLER heap_tableam_handler;
--> ERROR | 42710 | access method "btree" already exists
CREATE ACCESS METHOD bad TYPE TABLE HANDLER int4in;
--> ERROR | 42883 | function int4in(internal) does not exist
CREATE ACCESS METHOD bad TYPE TABLE HANDLER bthandler;
--> ERROR | 42809 | function bthandler must return type table_am_handler
CREATE TABLE named (a int) USING rows2;
CREATE TABLE unnamed (a int) USING btree;
--> ERROR | 55000 | access method "btree" is not of type TABLE
CREATE MATERIALIZED VIEW copied USING rows2 AS SELECT 1 AS a;
--> 1 row
SET default_table_access_method = missing;
--> ERROR | 22023 | invalid value for parameter "default_table_access_method": "missing"
--> detail: Table access method "missing" does not exist.
SET default_table_access_method = rows2;
CREATE TABLE whole (a int) PARTITION BY LIST (a);
CREATE TABLE part PARTITION OF whole DEFAULT;
CREATE TABLE usual USING heap AS SELECT 1 AS a;
--> 1 row
RESET default_table_access_method;
ALTER TABLE named SET ACCESS METHOD heap;
ALTER TABLE usual SET ACCESS METHOD rows2;
ALTER TABLE usual SET ACCESS METHOD heap, SET ACCESS METHOD rows2;
--> ERROR | 0A000 | cannot have multiple SET ACCESS METHOD subcommands
SELECT relname, amname FROM pg_class LEFT JOIN pg_am a ON a.oid = relam WHERE relnamespace = current_schema::regnamespace ORDER BY 1;
--> (relname name, amname name)
--> copied | rows2
--> named | heap
--> part | rows2
--> usual | rows2
--> whole | NULL
DROP MATERIALIZED VIEW copied;
DROP TABLE whole;
DROP ACCESS METHOD rows2;
--> ERROR | 2BP01 | cannot drop access method rows2 because other objects depend on it
--> detail: table usual depends on access method rows2
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP ACCESS METHOD rows2 CASCADE;
--> NOTICE | 00000 | drop cascades to table usual
DROP ACCESS METHOD gin;
--> ERROR | 2BP01 | cannot drop access method gin because it is required by the database system

CREATE DEFAULT CONVERSION latin FOR 'LATIN1' TO 'UTF8' FROM iso8859_1_to_utf8;
CREATE DEFAULT CONVERSION second FOR 'latin-1' TO 'UTF8' FROM iso8859_1_to_utf8;
--> ERROR | 42710 | default conversion for LATIN1 to UTF8 already exists
CREATE CONVERSION latin FOR 'LATIN1' TO 'UTF8' FROM iso8859_1_to_utf8;
--> ERROR | 42710 | conversion "latin" already exists
CREATE CONVERSION second FOR 'GREEK' TO 'UTF8' FROM iso8859_1_to_utf8;
--> ERROR | 42704 | source encoding "GREEK" does not exist
ALTER CONVERSION latin RENAME TO western;
SELECT conname, conproc, pg_conversion_is_visible(oid) FROM pg_conversion WHERE conforencoding = 8 AND contoencoding = 6 ORDER BY 1;
--> (conname name, conproc regproc, pg_conversion_is_visible bool)
--> iso_8859_1_to_utf8 | iso8859_1_to_utf8 | t
--> western | iso8859_1_to_utf8 | t
DROP CONVERSION western;
DROP CONVERSION western;
--> ERROR | 42704 | conversion "western" does not exist

CREATE TEXT SEARCH PARSER cutter (START = prsd_start, GETTOKEN = prsd_nexttoken, END = prsd_end);
--> ERROR | 42P17 | text search parser lextypes method is required
CREATE TEXT SEARCH PARSER cutter (START = prsd_start, GETTOKEN = prsd_nexttoken, END = prsd_end, LEXTYPES = prsd_lextype);
CREATE TEXT SEARCH TEMPLATE lower_case (LEXIZE = dsimple_lexize);
CREATE TEXT SEARCH DICTIONARY lowered (TEMPLATE = lower_case, STOPWORDS = english);
--> ERROR | 42601 | text search template "lower_case" does not accept options
CREATE TEXT SEARCH TEMPLATE stems (INIT = dsnowball_init, LEXIZE = dsnowball_lexize);
CREATE TEXT SEARCH DICTIONARY stemmed (TEMPLATE = stems, LANGUAGE = english);
CREATE TEXT SEARCH CONFIGURATION mine (PARSER = cutter);
ALTER TEXT SEARCH CONFIGURATION mine ADD MAPPING FOR asciiword WITH stemmed;
SELECT to_tsvector('mine', 'Running dogs');
--> (to_tsvector tsvector)
--> 'dog':2 'run':1
SELECT alias FROM pg_ts_parser, ts_token_type(oid) WHERE prsname = 'cutter' AND tokid = 1;
--> (alias text)
--> asciiword
ALTER TEXT SEARCH PARSER cutter RENAME TO splitter;
DROP TEXT SEARCH PARSER splitter;
--> ERROR | 2BP01 | cannot drop text search parser splitter because other objects depend on it
--> detail: text search configuration mine depends on text search parser splitter
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TEXT SEARCH TEMPLATE stems CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to text search dictionary stemmed¶drop cascades to text search configuration mine

-- A transaction's own counts.
BEGIN;
CREATE TABLE counted (a int);
INSERT INTO counted VALUES (1), (2), (3);
--> 3 rows
UPDATE counted SET a = 0 WHERE a > 1;
--> 2 rows
DELETE FROM counted WHERE a = 1;
--> 1 row
SELECT seq_scan, n_tup_ins, n_tup_upd, n_tup_del, pg_stat_get_xact_tuples_inserted(relid) FROM pg_stat_xact_user_tables WHERE relname = 'counted';
--> (seq_scan int8, n_tup_ins int8, n_tup_upd int8, n_tup_del int8, pg_stat_get_xact_tuples_inserted int8)
--> 2 | 3 | 2 | 1 | 3
SELECT pg_stat_force_next_flush();
--> (pg_stat_force_next_flush void)
--> «»
COMMIT;
SELECT n_tup_ins FROM pg_stat_xact_user_tables WHERE relname = 'counted';
--> (n_tup_ins int8)
--> 0
