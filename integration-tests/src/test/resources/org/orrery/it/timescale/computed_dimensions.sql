-- Keys of hypertables whose dimensions are computed of their columns.

CREATE TABLE events (id uuid PRIMARY KEY) WITH (tsdb.hypertable, tsdb.partition_column = 'id');
INSERT INTO events VALUES (to_uuidv7_boundary('2024-01-01')), (to_uuidv7_boundary('2024-03-01'));
--> 2 rows
CREATE TABLE notes (event uuid REFERENCES events ON DELETE CASCADE);
INSERT INTO notes SELECT id FROM events;
--> 2 rows
INSERT INTO notes VALUES (to_uuidv7_boundary('2024-01-02'));
--> ERROR | 23503 | insert or update on table "notes" violates foreign key constraint "notes_event_fkey"
--> detail: Key (event)=(018cc778-5000-7000-8000-000000000000) is not present in table "events".
DELETE FROM events WHERE id < to_uuidv7_boundary('2024-02-01');
--> 1 rows
SELECT uuid_timestamp(event) FROM notes;
--> (uuid_timestamp timestamptz)
--> 2024-03-01 00:00:00+00

-- Equal values have one hash, however they are written.
CREATE TABLE m (time date, name citext, tags jsonb, PRIMARY KEY (tags, time, name));
SELECT created FROM create_hypertable('m', 'time', 'name', 8);
--> (created bool)
--> t
SELECT created FROM add_dimension('m', by_hash('tags', 4));
--> (created bool)
--> t
INSERT INTO m VALUES ('2024-01-01', 'Attic', '1.0');
--> 1 rows
INSERT INTO m VALUES ('2024-01-01', 'ATTIC', '1'), ('2024-01-01', 'attic', '1.00') ON CONFLICT DO NOTHING;
SELECT name::text FROM m WHERE name = 'aTTic';
--> (name text)
--> Attic
CREATE TABLE alarms (time date, name citext, tags jsonb, FOREIGN KEY (tags, time, name) REFERENCES m);
INSERT INTO alarms VALUES ('2024-01-01', 'attic', '1');
--> 1 rows
INSERT INTO alarms VALUES ('2024-01-01', 'attic', '2');
--> ERROR | 23503 | insert or update on table "alarms" violates foreign key constraint "alarms_tags_time_name_fkey"
--> detail: Key (tags, time, name)=(2, 2024-01-01, attic) is not present in table "m".

CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE TABLE n (time date, name text COLLATE loose, PRIMARY KEY (time, name));
SELECT created FROM create_hypertable('n', 'time', 'name', 8);
--> ERROR | 0A000 | nondeterministic collations are not supported in space dimensions

-- The first row of a key stays, in whatever order storage keeps the rows.
CREATE TABLE o (time int, kind int, PRIMARY KEY (time)) WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.segmentby = 'kind');
INSERT INTO o SELECT n % 10, -n FROM generate_series(1, 2000) AS n ON CONFLICT DO NOTHING;
--> 10 rows
SELECT min(kind), max(kind) FROM o;
--> (min int4, max int4)
--> -10 | -1

-- A key that is younger than the dimensions compares their values, and foreign keys find them.
CREATE TABLE forms (time int NOT NULL, code bpchar, tags jsonb);
SELECT created FROM create_hypertable('forms', 'time', 'code', 8, chunk_time_interval => 10);
--> (created bool)
--> t
SELECT created FROM add_dimension('forms', 'tags', 8);
--> (created bool)
--> t
INSERT INTO forms VALUES (1, 'a', '1');
--> 1 rows
CREATE UNIQUE INDEX ON forms (tags, code, time);
INSERT INTO forms VALUES (1, 'a  ', '1'), (1, 'a', '1.0') ON CONFLICT DO NOTHING;
SELECT count(*) FROM forms;
--> (count int8)
--> 1
CREATE TABLE form_notes (time int, code bpchar, tags jsonb, FOREIGN KEY (time, code, tags) REFERENCES forms (time, code, tags));
INSERT INTO form_notes VALUES (1, 'a ', '1.00');
--> 1 rows
INSERT INTO form_notes VALUES (1, 'b', '1');
--> ERROR | 23503 | insert or update on table "form_notes" violates foreign key constraint "form_notes_time_code_tags_fkey"
--> detail: Key (time, code, tags)=(1, b, 1) is not present in table "forms".
