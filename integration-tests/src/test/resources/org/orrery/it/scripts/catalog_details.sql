-- A composite type has a row in pg_class, and so a name as a regclass.
CREATE TYPE pair AS (a int, b text);
CREATE TYPE mood AS ENUM ('fine');
SELECT 'pair'::regclass, to_regclass('mood');
--> (regclass regclass, to_regclass regclass)
--> pair | NULL
SELECT attrelid::regclass, attname FROM pg_attribute WHERE attrelid = 'pair'::regclass ORDER BY attnum;
--> (attrelid regclass, attname name)
--> pair | a
--> pair | b
SELECT pg_get_viewdef('pair'::regclass), pg_relation_filenode('pair');
--> (pg_get_viewdef text, pg_relation_filenode oid)
--> NULL | NULL

-- The expressions of an index, one by one and as a list.
CREATE TABLE keyed (a int, b text);
CREATE INDEX several ON keyed ((a + 1), lower(b), a);
SELECT pg_get_expr(indexprs, indrelid), pg_get_expr(indexprs, indrelid, true) FROM pg_index WHERE indexrelid = 'several'::regclass;
--> (pg_get_expr text, pg_get_expr text)
--> (a + 1), lower(b) | a + 1, lower(b)
SELECT n, pg_get_indexdef('several'::regclass, n, true), pg_get_indexdef('several'::regclass, n, false) FROM generate_series(1, 4) n;
--> (n int4, pg_get_indexdef text, pg_get_indexdef text)
--> 1 | (a + 1) | ((a + 1))
--> 2 | lower(b) | lower(b)
--> 3 | a | a
--> 4 | «» | «»

-- Routines and their parameters in the information schema.
CREATE FUNCTION made(a int, b text DEFAULT 'x', OUT c pair) LANGUAGE sql AS 'SELECT NULL::pair';
CREATE PROCEDURE done(INOUT a int, b numeric DEFAULT 1.5) LANGUAGE sql AS 'SELECT 1';
CREATE AGGREGATE added(int) (sfunc = int4pl, stype = int);
SELECT routine_name, routine_type, data_type, type_udt_schema, type_udt_name, is_null_call, dtd_identifier FROM information_schema.routines WHERE routine_schema = current_schema ORDER BY 1;
--> (routine_name name, routine_type varchar, data_type varchar, type_udt_schema name, type_udt_name name, is_null_call varchar, dtd_identifier name)
--> added | NULL | integer | pg_catalog | int4 | NO | 0
--> done | PROCEDURE | NULL | NULL | NULL | NULL | NULL
--> made | FUNCTION | USER-DEFINED | catalog_details | pair | NO | 0
SELECT split_part(specific_name, '_', 1), ordinal_position, parameter_mode, udt_schema, udt_name, parameter_default FROM information_schema.parameters WHERE specific_schema = current_schema ORDER BY 1, 2;
--> (split_part text, ordinal_position int4, parameter_mode varchar, udt_schema name, udt_name name, parameter_default varchar)
--> added | 1 | IN | pg_catalog | int4 | NULL
--> done | 1 | INOUT | pg_catalog | int4 | NULL
--> done | 2 | IN | pg_catalog | numeric | 1.5
--> made | 1 | IN | pg_catalog | int4 | NULL
--> made | 2 | IN | pg_catalog | text | 'x'::text
--> made | 3 | OUT | catalog_details | pair | NULL

-- Statistics list sequences, and no partitioned indexes.
CREATE TABLE parted (a serial) PARTITION BY LIST (a);
CREATE TABLE part PARTITION OF parted DEFAULT;
CREATE INDEX ON parted (a);
SELECT indexrelname FROM pg_stat_user_indexes WHERE schemaname = current_schema ORDER BY 1;
--> (indexrelname name)
--> part_a_idx
--> several
SELECT relname FROM pg_statio_user_sequences WHERE schemaname = current_schema;
--> (relname name)
--> parted_a_seq

-- The system's own objects in words.
SELECT pg_describe_object('pg_am'::regclass, 403, 0), pg_describe_object('pg_tablespace'::regclass, 1663, 0), pg_describe_object('pg_collation'::regclass, 950, 0);
--> (pg_describe_object text, pg_describe_object text, pg_describe_object text)
--> access method btree | tablespace pg_default | collation "C"
SELECT pg_describe_object('pg_am'::regclass, 1, 0), pg_describe_object(0, 0, 0);
--> (pg_describe_object text, pg_describe_object text)
--> NULL | NULL
SELECT pg_describe_object('pg_opclass'::regclass, oid, 0) FROM pg_opclass WHERE opcname = 'int4_ops' ORDER BY 1;
--> (pg_describe_object text)
--> operator class int4_ops for access method btree
--> operator class int4_ops for access method hash
SELECT pg_describe_object('pg_opfamily'::regclass, oid, 0) FROM pg_opfamily WHERE opfname = 'integer_ops' ORDER BY 1;
--> (pg_describe_object text)
--> operator family integer_ops for access method btree
--> operator family integer_ops for access method hash
SELECT pg_describe_object('pg_cast'::regclass, oid, 0) FROM pg_cast WHERE castsource = 23 AND casttarget = 20;
--> (pg_describe_object text)
--> cast from integer to bigint
SELECT pg_describe_object('pg_ts_config'::regclass, oid, 0) FROM pg_ts_config WHERE cfgname = 'simple';
--> (pg_describe_object text)
--> text search configuration simple
SELECT pg_describe_object('pg_ts_parser'::regclass, oid, 0) FROM pg_ts_parser;
--> (pg_describe_object text)
--> text search parser "default"
SELECT pg_describe_object('pg_ts_template'::regclass, oid, 0) FROM pg_ts_template WHERE tmplname = 'simple';
--> (pg_describe_object text)
--> text search template simple

-- The longest characters of the encodings.
SELECT n, pg_encoding_to_char(n), pg_encoding_max_length(n) FROM generate_series(-1, 42) n;
--> (n int4, pg_encoding_to_char name, pg_encoding_max_length int4)
--> -1 | «» | NULL
--> 0 | SQL_ASCII | 1
--> 1 | EUC_JP | 3
--> 2 | EUC_CN | 3
--> 3 | EUC_KR | 3
--> 4 | EUC_TW | 4
--> 5 | EUC_JIS_2004 | 3
--> 6 | UTF8 | 4
--> 7 | MULE_INTERNAL | 4
--> 8 | LATIN1 | 1
--> 9 | LATIN2 | 1
--> 10 | LATIN3 | 1
--> 11 | LATIN4 | 1
--> 12 | LATIN5 | 1
--> 13 | LATIN6 | 1
--> 14 | LATIN7 | 1
--> 15 | LATIN8 | 1
--> 16 | LATIN9 | 1
--> 17 | LATIN10 | 1
--> 18 | WIN1256 | 1
--> 19 | WIN1258 | 1
--> 20 | WIN866 | 1
--> 21 | WIN874 | 1
--> 22 | KOI8R | 1
--> 23 | WIN1251 | 1
--> 24 | WIN1252 | 1
--> 25 | ISO_8859_5 | 1
--> 26 | ISO_8859_6 | 1
--> 27 | ISO_8859_7 | 1
--> 28 | ISO_8859_8 | 1
--> 29 | WIN1250 | 1
--> 30 | WIN1253 | 1
--> 31 | WIN1254 | 1
--> 32 | WIN1255 | 1
--> 33 | WIN1257 | 1
--> 34 | KOI8U | 1
--> 35 | SJIS | 2
--> 36 | BIG5 | 2
--> 37 | GBK | 2
--> 38 | UHC | 2
--> 39 | GB18030 | 4
--> 40 | JOHAB | 3
--> 41 | SHIFT_JIS_2004 | 2
--> 42 | «» | NULL

-- Languages and access methods name their handlers.
SELECT lanname, lanplcallfoid::regprocedure, laninline::regprocedure, lanvalidator::regprocedure FROM pg_language ORDER BY 1;
--> (lanname name, lanplcallfoid regprocedure, laninline regprocedure, lanvalidator regprocedure)
--> c | - | - | fmgr_c_validator(oid)
--> internal | - | - | fmgr_internal_validator(oid)
--> plpgsql | plpgsql_call_handler() | plpgsql_inline_handler(internal) | plpgsql_validator(oid)
--> sql | - | - | fmgr_sql_validator(oid)
SELECT amname, amhandler FROM pg_am ORDER BY 1;
--> (amname name, amhandler regproc)
--> brin | brinhandler
--> btree | bthandler
--> gin | ginhandler
--> gist | gisthandler
--> hash | hashhandler
--> heap | heap_tableam_handler
--> spgist | spghandler
SELECT 'plpgsql_call_handler()'::regprocedure, typinput::regprocedure FROM pg_type WHERE oid = 'numeric'::regtype;
--> (regprocedure regprocedure, typinput regprocedure)
--> plpgsql_call_handler() | numeric_in(cstring,oid,integer)

-- A sequence is one row.
SELECT relpages, reltuples FROM pg_class WHERE oid = 'parted_a_seq'::regclass;
--> (relpages int4, reltuples float4)
--> 1 | 1

-- Only a column's own declaration counts its dimensions.
create table grid (cells int[][], tags text[], place point, words tsvector, n int);
create table grid_child () inherits (grid);
create table grid_like (like grid);
create table grid_copy as select * from grid;
alter table grid add more int[];
select attrelid::regclass::text, attname, attndims from pg_attribute
  where attrelid in ('grid'::regclass, 'grid_child'::regclass, 'grid_like'::regclass, 'grid_copy'::regclass)
  and attname in ('cells', 'more') order by 1, 2;
--> (attrelid text, attname name, attndims int4)
--> grid | cells | 2
--> grid | more | 1
--> grid_child | cells | 0
--> grid_child | more | 1
--> grid_copy | cells | 0
--> grid_like | cells | 0

-- An index's columns have the types that its operator classes keep.
create index grid_gin on grid using gin (tags, words);
create index grid_gist on grid using gist (place, words tsvector_ops (siglen = 100)) include (n);
create index grid_hash on grid using hash (tags);
select attrelid::regclass::text, attname, atttypid::regtype::text, attoptions from pg_attribute
  where attrelid in ('grid_gin'::regclass, 'grid_gist'::regclass, 'grid_hash'::regclass)
  and attoptions is null order by 1, attnum;
--> (attrelid text, attname name, atttypid text, attoptions _text)
--> grid_gin | tags | text | NULL
--> grid_gin | words | text | NULL
--> grid_gist | place | box | NULL
--> grid_gist | n | integer | NULL
--> grid_hash | tags | integer | NULL

select attoptions from pg_attribute where attrelid = 'grid_gist'::regclass and attname = 'words';
--> (attoptions _text)
--> {siglen=100}

select count(*) from pg_get_catalog_foreign_keys();
--> (count int8)
--> 219
select * from pg_get_catalog_foreign_keys() where fktable = 'pg_attrdef'::regclass order by 2;
--> (fktable regclass, fkcols _text, pktable regclass, pkcols _text, is_array bool, is_opt bool)
--> pg_attrdef | {adrelid} | pg_class | {oid} | f | f
--> pg_attrdef | {adrelid,adnum} | pg_attribute | {attrelid,attnum} | f | f
select pg_settings_get_flags('Work_Mem'), pg_settings_get_flags('role'), pg_settings_get_flags('port'), pg_settings_get_flags('none');
--> (pg_settings_get_flags _text, pg_settings_get_flags _text, pg_settings_get_flags _text, pg_settings_get_flags _text)
--> {EXPLAIN} | {NO_RESET_ALL,NO_SHOW_ALL,NOT_IN_SAMPLE} | {} | NULL

create domain numbers as int[] constraint one check (value <> '{1}') constraint two check (value <> '{2}');
select data_type from information_schema.domains where domain_name = 'numbers';
--> (data_type varchar)
--> integer[]
alter domain numbers rename constraint two to one;
--> ERROR | 42710 | constraint "one" for domain numbers already exists
create view grid_view as select n, tags from grid;
create trigger on_column after update of n on grid_view execute function suppress_redundant_updates_trigger();
select event_object_column from information_schema.triggered_update_columns where trigger_name = 'on_column';
--> (event_object_column name)
--> n
create or replace view grid_view as select tags from grid;
--> ERROR | 42P16 | cannot drop columns from view

-- The directions of keys do not keep an index from being a partition of another.
create table sorted (k int) partition by range (k);
create table sorted_rest partition of sorted default;
create index sorted_down on only sorted (k desc);
create index sorted_rest_up on sorted_rest (k);
alter index sorted_down attach partition sorted_rest_up;

create type grade as enum ('low', 'high');
create function graded(out n int, g grade default 'high') language sql as 'select 1';
select pg_get_function_arg_default('graded'::regproc, place) from generate_series(0, 3) place;
--> (pg_get_function_arg_default text)
--> NULL
--> NULL
--> 'high'::grade
--> NULL
