-- Hashes that advisory locks and partitions are numbered by
SELECT hashtext('migrate'), hashtext(''), hashtext('a text longer than twelve bytes'), hashtextextended('migrate', 0), hashtextextended('migrate', 42);
--> (hashtext int4, hashtext int4, hashtext int4, hashtextextended int8, hashtextextended int8)
--> -1323412724 | -1477818771 | 1182848393 | 1672096346865029900 | -370003840889553732
SELECT hashint4(-7), hashint8(5000000000), hashint8extended(-7, 1), hashint2extended(3::int2, -9), hashoid(4000000000), hashfloat8(0), hashfloat8(1.5), hashfloat8extended(0, 3), hashfloat4(1.5);
--> (hashint4 int4, hashint8 int4, hashint8extended int8, hashint2extended int8, hashoid int4, hashfloat8 int4, hashfloat8 int4, hashfloat8extended int8, hashfloat4 int4)
--> -82204417 | -694934712 | 3586297926446330237 | -571958217726315971 | -739285521 | 0 | 630860146 | 3 | 630860146
SELECT uuid_hash('6ba7b810-9dad-11d1-80b4-00c04fd430c8'), timestamp_hash('2026-01-01'), time_hash('10:00'), hashbpchar('ab  '::char(4)), hashname('x');
--> (uuid_hash int4, timestamp_hash int4, time_hash int4, hashbpchar int4, hashname int4)
--> -54382947 | -2063529593 | 1380652790 | 1718550461 | 1074944137
SELECT pg_try_advisory_xact_lock(hashtext('migrate'));
--> (pg_try_advisory_xact_lock bool)
--> t
-- The connection and what runs on it
SELECT inet_server_addr() = inet_client_addr(), inet_client_port() > 0, pg_trigger_depth();
--> (?column? bool, ?column? bool, pg_trigger_depth int4)
--> t | t | 0
SELECT current_query();
--> (current_query text)
--> SELECT current_query()
CREATE TABLE outer_rows (a int);
CREATE TABLE inner_rows (depth int);
CREATE FUNCTION nest() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_TABLE_NAME = 'outer_rows' THEN
    INSERT INTO inner_rows VALUES (0);
  ELSE
    NEW.depth = pg_trigger_depth();
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER t BEFORE INSERT ON outer_rows FOR EACH ROW EXECUTE FUNCTION nest();
CREATE TRIGGER t BEFORE INSERT ON inner_rows FOR EACH ROW EXECUTE FUNCTION nest();
INSERT INTO outer_rows VALUES (1);
--> 1 row
INSERT INTO inner_rows VALUES (0);
--> 1 row
SELECT * FROM inner_rows ORDER BY 1;
--> (depth int4)
--> 1
--> 2
DROP TABLE outer_rows, inner_rows;
DROP FUNCTION nest;
SELECT pg_stat_get_last_vacuum_time('pg_class'::regclass), pg_current_logfile();
--> (pg_stat_get_last_vacuum_time timestamptz, pg_current_logfile text)
--> NULL | NULL

-- What monitoring tools ask of primaries and standbys alike.
SELECT CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END, pg_walfile_name('1/2000000'), pg_walfile_name('1/2000001');
--> (case bool, pg_walfile_name text, pg_walfile_name text)
--> NULL | 000000010000000100000001 | 000000010000000100000002
SELECT pg_get_wal_replay_pause_state();
--> ERROR | 55000 | recovery is not in progress
--> hint: Recovery control functions can only be executed during recovery.
SELECT o.*, pg_walfile_name_offset(l) FROM (VALUES ('1/2000000'::pg_lsn), ('1/2000001'), ('FFFFFFFF/FFFFFFFF')) v(l), pg_walfile_name_offset(l) o;
--> (file_name text, file_offset int4, pg_walfile_name_offset record)
--> 000000010000000100000001 | 0 | (000000010000000100000001,0)
--> 000000010000000100000002 | 1 | (000000010000000100000002,1)
--> 00000001FFFFFFFF000000FF | 16777215 | (00000001FFFFFFFF000000FF,16777215)
SELECT * FROM pg_ls_archive_statusdir();
--> (name text, size int8, modification timestamptz)

-- The functions behind system views, and those of a standby.
SELECT pid, status FROM pg_stat_get_wal_receiver();
--> (pid int4, status text)
--> NULL | NULL
SELECT count(*), pg_stat_get_xact_tuples_fetched(0) FROM pg_stat_get_subscription(NULL);
--> (count int8, pg_stat_get_xact_tuples_fetched int8)
--> 0 | 0
SELECT (SELECT count(*) FROM pg_hba_file_rules()) = (SELECT count(*) FROM pg_hba_file_rules) AS same_rules,
  (SELECT count(*) FROM pg_show_all_file_settings()) = (SELECT count(*) FROM pg_file_settings) AS same_settings;
--> (same_rules bool, same_settings bool)
--> t | t
SELECT pg_promote();
--> ERROR | 55000 | recovery is not in progress
--> hint: Recovery control functions can only be executed during recovery.
SELECT pg_wal_replay_resume();
--> ERROR | 55000 | recovery is not in progress
--> hint: Recovery control functions can only be executed during recovery.
SELECT anyarray_out(ARRAY[1, 2])::text, anyrange_out(int4range(1, 2))::text, format_type('bit[]'::regtype, -1);
--> (anyarray_out text, anyrange_out text, format_type text)
--> {1,2} | [1,2) | "bit"[]
-- Sizes are PostgreSQL's; a short value of a column has one byte of length.
CREATE TABLE sized (t text, n numeric, j jsonb, a int[], r tstzrange, i inet);
INSERT INTO sized VALUES ('abc', 1.5, '{"a": [1, "x", {"bb": null}], "c": true}', '{1,NULL}', '[2020-01-01,)', '::1'), (repeat('x', 200), 1e300, '5', '{}', 'empty', NULL);
--> 2 rows
SELECT pg_column_size(t), pg_column_size(t || ''), pg_column_size(n), pg_column_size(j), pg_column_size(a), pg_column_size(r), pg_column_size(i), pg_column_size(sized) FROM sized ORDER BY t;
--> (pg_column_size int4, pg_column_size int4, pg_column_size int4, pg_column_size int4, pg_column_size int4, pg_column_size int4, pg_column_size int4, pg_column_size int4)
--> 4 | 7 | 7 | 67 | 33 | 14 | 19 | 168
--> 204 | 204 | 7 | 17 | 13 | 6 | NULL | 271
SELECT pg_column_size(ARRAY['a', 'bcdef']), pg_column_size(ROW(1::int2, 2::int8)), pg_column_size(NULL::text);
--> (pg_column_size int4, pg_column_size int4, pg_column_size int4)
--> 44 | 40 | NULL
SELECT doc, pg_column_size(doc::jsonb) FROM (VALUES ('null'), ('"ä\n"'), ('0.000'), ('-9999'), ('10000'), ('0.00001'), ('-12345.00010'),
  ('[]'), ('{}'), ('["a", 1, [true, "bc", 2.5], {}]'), ('{"a\"b": "x", "ü": {"k": [1, "y", 100000000]}, "": 7}')) AS docs (doc);
--> (doc text, pg_column_size int4)
--> null | 12
--> "ä\n" | 15
--> 0.000 | 18
--> -9999 | 20
--> 10000 | 20
--> 0.00001 | 20
--> -12345.00010 | 24
--> [] | 8
--> {} | 8
--> ["a", 1, [true, "bc", 2.5], {}] | 72
--> {"a\"b": "x", "ü": {"k": [1, "y", 100000000]}, "": 7} | 101
SELECT pg_column_size('1e300'::jsonb), pg_column_size('[1e-70]'::jsonb), pg_column_size('1e255'::jsonb), pg_column_size('1e256'::jsonb);
--> (pg_column_size int4, pg_column_size int4, pg_column_size int4, pg_column_size int4)
--> 22 | 22 | 20 | 22

-- What the server says of its limits and habits.
SELECT sizing_id, sizing_name, supported_value FROM information_schema.sql_sizing WHERE supported_value IN (63, 1600) ORDER BY 1;
--> (sizing_id int4, sizing_name varchar, supported_value int4)
--> 30 | MAXIMUM COLUMN NAME LENGTH | 63
--> 31 | MAXIMUM CURSOR NAME LENGTH | 63
--> 32 | MAXIMUM SCHEMA NAME LENGTH | 63
--> 34 | MAXIMUM CATALOG NAME LENGTH | 63
--> 35 | MAXIMUM TABLE NAME LENGTH | 63
--> 101 | MAXIMUM COLUMNS IN TABLE | 1600
--> 107 | MAXIMUM USER NAME LENGTH | 63
--> 10005 | MAXIMUM IDENTIFIER LENGTH | 63
--> 25004 | MAXIMUM SESSION USER LENGTH | 63
--> 25005 | MAXIMUM SYSTEM USER LENGTH | 63
SELECT implementation_info_id, implementation_info_name, integer_value, character_value FROM information_schema.sql_implementation_info
  WHERE implementation_info_id NOT IN ('2', '13', '18', '94', '10004') ORDER BY 2;
--> (implementation_info_id varchar, implementation_info_name varchar, integer_value int4, character_value varchar)
--> 10003 | CATALOG NAME | NULL | Y
--> 23 | CURSOR COMMIT BEHAVIOR | 1 | NULL
--> 17 | DBMS NAME | NULL | PostgreSQL
--> 26 | DEFAULT TRANSACTION ISOLATION | 2 | NULL
--> 28 | IDENTIFIER CASE | 3 | NULL
--> 85 | NULL COLLATION | 0 | NULL
--> 46 | TRANSACTION CAPABLE | 2 | NULL
