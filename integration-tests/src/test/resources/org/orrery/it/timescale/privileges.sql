-- Who may do what with a hypertable may do it with its chunks; row security holds for them too.

CREATE ROLE privileges_reader;
GRANT USAGE ON SCHEMA privileges TO privileges_reader;
CREATE TABLE m (time timestamptz NOT NULL, value int);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
INSERT INTO m VALUES ('2026-01-01', 1);
--> 1 rows

-- Nothing, then a column, then rows.
SET ROLE privileges_reader;
SELECT * FROM m;
--> ERROR | 42501 | permission denied for table m
RESET ROLE;
GRANT SELECT (time) ON m TO privileges_reader;
SET ROLE privileges_reader;
SELECT time FROM m;
--> (time timestamptz)
--> 2026-01-01 00:00:00+00
SELECT value FROM m;
--> ERROR | 42501 | permission denied for table m
RESET ROLE;
GRANT SELECT, INSERT ON m TO privileges_reader;
SET ROLE privileges_reader;
INSERT INTO m VALUES ('2026-03-01', 2);
--> 1 rows
SELECT sum(value) FROM m;
--> (sum int8)
--> 3
DELETE FROM m;
--> ERROR | 42501 | permission denied for table m
-- The rest is the owner's.
SELECT compress_chunk(chunk) FROM show_chunks('m') AS chunk;
--> ERROR | 42501 | must be owner of hypertable "m"
SELECT set_chunk_time_interval('m', interval '1 day');
--> ERROR | 42501 | must be owner of hypertable "m"
SELECT add_dimension('m', by_hash('value', 2));
--> ERROR | 42501 | must be owner of hypertable "m"
ALTER TABLE m ADD COLUMN other int;
--> ERROR | 42501 | must be owner of table m
RESET ROLE;

-- Chunks have the hypertable's privileges and owner, also when those change.
SELECT relname, relacl FROM pg_class WHERE oid = 'm'::regclass OR oid IN (SELECT show_chunks('m')) ORDER BY oid;
--> (relname name, relacl _aclitem)
--> m | {postgres=arwdDxt/postgres,privileges_reader=ar/postgres}
--> _hyper_N_N_chunk | {postgres=arwdDxt/postgres,privileges_reader=ar/postgres}
--> _hyper_N_N_chunk | {postgres=arwdDxt/postgres,privileges_reader=ar/postgres}
REVOKE ALL ON m FROM privileges_reader;
ALTER TABLE m OWNER TO privileges_reader;
SELECT relname, relowner::regrole FROM pg_class WHERE oid = 'm'::regclass OR oid IN (SELECT show_chunks('m')) ORDER BY oid;
--> (relname name, relowner regrole)
--> m | privileges_reader
--> _hyper_N_N_chunk | privileges_reader
--> _hyper_N_N_chunk | privileges_reader
SET ROLE privileges_reader;
SELECT count(drop_chunks) FROM drop_chunks('m', older_than => timestamptz '2026-02-01');
--> (count int8)
--> 1
RESET ROLE;

-- Policies for rows.
CREATE TABLE notes (time timestamptz NOT NULL, writer name DEFAULT current_user, note text);
SELECT created FROM create_hypertable('notes', 'time');
--> (created bool)
--> t
ALTER TABLE notes ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON notes USING (writer = current_user);
GRANT SELECT, INSERT, UPDATE ON notes TO privileges_reader;
INSERT INTO notes (time, note) VALUES ('2026-01-01', 'hidden');
--> 1 rows
SET ROLE privileges_reader;
INSERT INTO notes (time, note) VALUES ('2026-01-01', 'seen'), ('2026-02-01', 'seen too');
--> 2 rows
INSERT INTO notes VALUES ('2026-01-01', 'somebody', 'forged');
--> ERROR | 42501 | new row violates row-level security policy for table "notes"
UPDATE notes SET note = upper(note) RETURNING note;
--> (note text)
--> SEEN
--> SEEN TOO
SELECT note FROM notes ORDER BY time;
--> (note text)
--> SEEN
--> SEEN TOO
RESET ROLE;
SELECT count(*) FROM notes;
--> (count int8)
--> 3
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, count(*) FROM notes GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate on hypertable with row security
-- An aggregate keeps only the rows that policies show to its owner, whoever refreshes it.
CREATE TABLE labels (writer name, label text);
INSERT INTO labels VALUES ('privileges_reader', 'seen'), ('somebody', 'hidden');
--> 2 rows
ALTER TABLE labels ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON labels USING (writer = current_user);
GRANT SELECT ON labels TO privileges_reader;
CREATE MATERIALIZED VIEW labelled WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, label FROM m, labels GROUP BY 1, 2 WITH NO DATA;
ALTER MATERIALIZED VIEW labelled OWNER TO privileges_reader;
CALL refresh_continuous_aggregate('labelled', NULL, NULL);
SELECT DISTINCT label FROM labelled;
--> (label text)
--> seen
-- Policies that are forced on the owner's own tables do not hold.
ALTER TABLE labels OWNER TO privileges_reader, FORCE ROW LEVEL SECURITY;
CALL refresh_continuous_aggregate('labelled', NULL, NULL, force => true);
SELECT DISTINCT label FROM labelled ORDER BY 1;
--> (label text)
--> hidden
--> seen
SET client_min_messages = warning;
DROP MATERIALIZED VIEW labelled;
DROP TABLE m, notes, labels;
DROP OWNED BY privileges_reader;
DROP ROLE privileges_reader;

-- Names in an access list's item need neither quotes nor the role's own case.
CREATE ROLE "privileges-odd";
SELECT 'privileges-odd=r/POSTGRES'::aclitem AS a, '=r/privileges-odd'::aclitem AS b;
--> (a aclitem, b aclitem)
--> "privileges-odd"=r/postgres | =r/"privileges-odd"
DROP ROLE "privileges-odd";
