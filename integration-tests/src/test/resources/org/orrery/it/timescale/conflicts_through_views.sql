-- ON CONFLICT ON CONSTRAINT through a view, which PostgreSQL refuses, reads the table as a list of columns does.

CREATE ROLE upserter_of_view;
CREATE TABLE guarded (a int CONSTRAINT guarded_key PRIMARY KEY, b int);
ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
CREATE POLICY reading ON guarded FOR SELECT USING (b > 0);
CREATE POLICY inserting ON guarded FOR INSERT WITH CHECK (true);
CREATE VIEW guarded_view WITH (security_invoker) AS TABLE guarded;
GRANT SELECT, INSERT ON guarded, guarded_view TO upserter_of_view;
GRANT USAGE ON SCHEMA conflicts_through_views TO upserter_of_view;
SET ROLE upserter_of_view;
INSERT INTO guarded_view VALUES (1, -1) ON CONFLICT ON CONSTRAINT guarded_key DO NOTHING;
--> ERROR | 42501 | new row violates row-level security policy for table "guarded"
INSERT INTO guarded_view VALUES (1, 1), (1, 2) ON CONFLICT ON CONSTRAINT guarded_key DO NOTHING;
--> 1 rows
RESET ROLE;

-- An exclusion constraint that is named reads its columns too.
ALTER TABLE guarded ADD CONSTRAINT guarded_apart EXCLUDE (b WITH =);
SET ROLE upserter_of_view;
INSERT INTO guarded VALUES (2, -2) ON CONFLICT ON CONSTRAINT guarded_apart DO NOTHING;
--> ERROR | 42501 | new row violates row-level security policy for table "guarded"
RESET ROLE;
DROP OWNED BY upserter_of_view;
DROP ROLE upserter_of_view;
