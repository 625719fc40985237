-- A permissive policy allows nothing by a condition that it lacks; a restrictive one forbids nothing.

CREATE ROLE unconditional_reader;
GRANT USAGE ON SCHEMA policies_without_conditions TO unconditional_reader;
CREATE TABLE notes (id int PRIMARY KEY, body text);
INSERT INTO notes VALUES (1, 'open'), (2, 'hidden');
--> 2 rows
GRANT ALL ON notes TO unconditional_reader;
ALTER TABLE notes ENABLE ROW LEVEL SECURITY;

CREATE POLICY bare ON notes;
SET ROLE unconditional_reader;
SELECT * FROM notes;
--> (id int4, body text)
INSERT INTO notes VALUES (3, 'new');
--> ERROR | 42501 | new row violates row-level security policy for table "notes"
UPDATE notes SET body = 'changed';
DELETE FROM notes;
RESET ROLE;

CREATE POLICY writing ON notes WITH CHECK (id < 10);
SET ROLE unconditional_reader;
SELECT * FROM notes;
--> (id int4, body text)
INSERT INTO notes VALUES (3, 'new');
--> 1 row
INSERT INTO notes VALUES (4, 'new') RETURNING id;
--> ERROR | 42501 | new row violates row-level security policy for table "notes"
INSERT INTO notes VALUES (10, 'new');
--> ERROR | 42501 | new row violates row-level security policy for table "notes"
RESET ROLE;

CREATE POLICY reading ON notes FOR SELECT USING (body = 'open');
CREATE POLICY idle ON notes AS RESTRICTIVE;
SET ROLE unconditional_reader;
SELECT * FROM notes;
--> (id int4, body text)
--> 1 | open
SELECT * FROM notes FOR UPDATE;
--> (id int4, body text)
UPDATE notes SET body = 'open';
INSERT INTO notes VALUES (1, 'open') ON CONFLICT (id) DO UPDATE SET body = 'open';
--> ERROR | 42501 | new row violates row-level security policy (USING expression) for table "notes"
MERGE INTO notes USING (VALUES (1)) given (id) ON notes.id = given.id WHEN MATCHED THEN DELETE;
--> ERROR | 42501 | target row violates row-level security policy (USING expression) for table "notes"
RESET ROLE;

SELECT * FROM notes ORDER BY id;
--> (id int4, body text)
--> 1 | open
--> 2 | hidden
--> 3 | new
DROP TABLE notes;
REVOKE ALL ON SCHEMA policies_without_conditions FROM unconditional_reader;
DROP ROLE unconditional_reader;
