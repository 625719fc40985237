-- An upsert through a view names an index's expression by the view's columns.
CREATE TABLE people (mail text, visits int);
CREATE UNIQUE INDEX ON people (lower(mail)) WHERE visits > 0;
CREATE VIEW guests (address, times) AS SELECT * FROM people;
INSERT INTO guests VALUES ('Ann', 1);
--> 1 row
INSERT INTO guests VALUES ('ANN', 2) ON CONFLICT (lower(address)) WHERE times > 0
  DO UPDATE SET times = guests.times + excluded.times RETURNING *;
--> (address text, times int4)
--> Ann | 3
INSERT INTO guests VALUES ('ANN', 2) ON CONFLICT (upper(address)) WHERE times > 0 DO NOTHING;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
CREATE UNIQUE INDEX ON people ((visits IN (3, 4)));
INSERT INTO guests AS g VALUES ('Bo', 4) ON CONFLICT ((g.times IN (3, 4))) DO NOTHING;

-- LIKE copies the parameters of a key's index.
CREATE TABLE packed (a int, b int, UNIQUE (a) INCLUDE (b) WITH (fillfactor = 40));
CREATE TABLE copied (LIKE packed INCLUDING INDEXES);
SELECT pg_get_indexdef('copied_a_b_key'::regclass);
--> (pg_get_indexdef text)
--> CREATE UNIQUE INDEX copied_a_b_key ON definitions_carried_over.copied USING btree (a) INCLUDE (b) WITH (fillfactor='40')

-- A trigger's whole numbers are kept as numbers are written.
CREATE TRIGGER quiet BEFORE UPDATE ON packed FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger(007, 1.50);
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'quiet';
--> (pg_get_triggerdef text)
--> CREATE TRIGGER quiet BEFORE UPDATE ON definitions_carried_over.packed FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger('7', '1.50')

-- A column's own grant option counts, and a policy lists its roles by name.
GRANT UPDATE (b) ON packed TO pg_monitor WITH GRANT OPTION;
SELECT has_column_privilege('pg_monitor', 'packed', 'a', 'UPDATE WITH GRANT OPTION') AS a,
  has_column_privilege('pg_monitor', 'packed', 'b', 'UPDATE WITH GRANT OPTION') AS b,
  has_any_column_privilege('pg_monitor', 'packed', 'UPDATE WITH GRANT OPTION') AS any;
--> (a bool, b bool, any bool)
--> f | t | t
CREATE POLICY seen ON packed TO pg_signal_backend, pg_monitor USING (true);
SELECT roles FROM pg_policies WHERE policyname = 'seen';
--> (roles _name)
--> {pg_monitor,pg_signal_backend}
