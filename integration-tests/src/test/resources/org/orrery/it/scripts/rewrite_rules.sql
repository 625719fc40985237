-- Rules on INSERT, UPDATE and DELETE.
CREATE TABLE stock (id int PRIMARY KEY, name text DEFAULT 'none', count int, tags text[]);
CREATE TABLE journal (what text, id int, was int, now_is int DEFAULT -1);

-- ALSO: an INSERT runs before its actions, UPDATE and DELETE after theirs.
CREATE RULE added AS ON INSERT TO stock DO INSERT INTO journal VALUES ('add', new.id, (SELECT count(*)::int FROM stock), DEFAULT);
CREATE RULE changed AS ON UPDATE TO stock WHERE new.count <> old.count DO ALSO INSERT INTO journal VALUES ('change', old.id, old.count, new.count);
CREATE RULE removed AS ON DELETE TO stock DO ALSO (INSERT INTO journal (what, id) VALUES ('remove', old.id), ('twice', old.id); NOTIFY rules_channel, 'gone');
INSERT INTO stock (id, count) VALUES (1, 10), (2, 20);
--> 2 rows
INSERT INTO stock (id, count) SELECT i, i FROM generate_series(3, 4) i RETURNING id, name;
--> (id int4, name text)
--> 3 | none
--> 4 | none
UPDATE stock SET count = count + 1 WHERE id < 3 RETURNING *;
--> (id int4, name text, count int4, tags _text)
--> 1 | none | 11 | NULL
--> 2 | none | 21 | NULL
UPDATE stock SET name = 'x';
--> 4 rows
UPDATE stock SET count = (SELECT max(count) FROM stock s WHERE s.id < stock.id) WHERE id = 3;
--> 1 row
UPDATE stock SET count = v.n FROM (VALUES (4, 40)) v (id, n) WHERE v.id = stock.id;
--> 1 row
PREPARE remove (int) AS DELETE FROM stock WHERE id = $1;
EXECUTE remove (2);
--> 1 row
DO $$ DECLARE n int := 9; BEGIN INSERT INTO stock (id) VALUES (n); RAISE NOTICE '%', FOUND; END $$;
--> NOTICE | 00000 | t
SELECT * FROM journal ORDER BY 1, 2, 3;
--> (what text, id int4, was int4, now_is int4)
--> add | 1 | 2 | -1
--> add | 2 | 2 | -1
--> add | 3 | 4 | -1
--> add | 4 | 4 | -1
--> add | 9 | 4 | -1
--> change | 1 | 10 | 11
--> change | 2 | 20 | 21
--> change | 3 | 3 | 21
--> change | 4 | 4 | 40
--> remove | 2 | NULL | -1
--> twice | 2 | NULL | -1
SELECT rulename, definition FROM pg_rules WHERE schemaname = 'rewrite_rules' ORDER BY 1;
--> (rulename name, definition text)
--> added | CREATE RULE added AS¶    ON INSERT TO rewrite_rules.stock DO  INSERT INTO journal (what, id, was, now_is)¶  VALUES ('add'::text, new.id, ( SELECT (count(*))::integer AS count¶           FROM stock), DEFAULT);
--> changed | CREATE RULE changed AS¶    ON UPDATE TO rewrite_rules.stock¶   WHERE (new.count <> old.count) DO  INSERT INTO journal (what, id, was, now_is)¶  VALUES ('change'::text, old.id, old.count, new.count);
--> removed | CREATE RULE removed AS¶    ON DELETE TO rewrite_rules.stock DO ( INSERT INTO journal (what, id) VALUES ('remove'::text,old.id), ('twice'::text,old.id);¶¶ NOTIFY rules_channel, 'gone';¶);
SELECT rulename, ev_type, ev_enabled, is_instead, pg_get_ruledef(oid, true) FROM pg_rewrite WHERE ev_class = 'stock'::regclass ORDER BY 1;
--> (rulename name, ev_type char, ev_enabled char, is_instead bool, pg_get_ruledef text)
--> added | 3 | O | f | CREATE RULE added AS¶    ON INSERT TO stock DO  INSERT INTO journal (what, id, was, now_is)¶  VALUES ('add'::text, new.id, ( SELECT count(*)::integer AS count¶           FROM stock), DEFAULT);
--> changed | 2 | O | f | CREATE RULE changed AS¶    ON UPDATE TO stock¶   WHERE new.count <> old.count DO  INSERT INTO journal (what, id, was, now_is)¶  VALUES ('change'::text, old.id, old.count, new.count);
--> removed | 4 | O | f | CREATE RULE removed AS¶    ON DELETE TO stock DO ( INSERT INTO journal (what, id) VALUES ('remove'::text,old.id), ('twice'::text,old.id);¶¶ NOTIFY rules_channel, 'gone';¶);
SELECT relhasrules, (SELECT hasrules FROM pg_tables WHERE tablename = 'stock' AND schemaname = 'rewrite_rules') FROM pg_class WHERE oid = 'stock'::regclass;
--> (relhasrules bool, hasrules bool)
--> t | t

-- Statements that rules forbid.
INSERT INTO stock VALUES (1) ON CONFLICT DO NOTHING;
--> ERROR | 0A000 | INSERT with ON CONFLICT clause cannot be used with table that has INSERT or UPDATE rules
MERGE INTO stock USING journal ON false WHEN MATCHED THEN DELETE;
--> ERROR | 0A000 | cannot execute MERGE on relation "stock"
--> detail: MERGE is not supported for relations with rules.
WITH gone AS (DELETE FROM stock RETURNING *) SELECT * FROM gone;
--> ERROR | 0A000 | DO ALSO rules are not supported for data-modifying statements in WITH
WITH one AS (SELECT 77) INSERT INTO stock SELECT * FROM one;
--> ERROR | 0A000 | WITH cannot be used in a query that is rewritten by rules into multiple queries

-- Modes.
TRUNCATE journal;
ALTER TABLE stock DISABLE RULE added;
INSERT INTO stock VALUES (10);
--> 1 row
ALTER TABLE stock ENABLE REPLICA RULE added;
INSERT INTO stock VALUES (11);
--> 1 row
SET session_replication_role = replica;
INSERT INTO stock VALUES (12);
--> 1 row
RESET session_replication_role;
ALTER TABLE stock ENABLE ALWAYS RULE added;
INSERT INTO stock VALUES (13);
--> 1 row
ALTER TABLE stock ENABLE RULE missing;
--> ERROR | 42704 | rule "missing" for relation "stock" does not exist
SELECT id FROM journal ORDER BY 1;
--> (id int4)
--> 12
--> 13

-- Rules follow renamed tables and columns, and need what they name.
ALTER TABLE stock RENAME count TO amount;
ALTER TABLE journal RENAME was TO before;
ALTER TABLE journal RENAME TO diary;
UPDATE stock SET amount = 0 WHERE id = 1;
--> 1 row
SELECT * FROM diary WHERE what = 'change';
--> (what text, id int4, before int4, now_is int4)
--> change | 1 | 11 | 0
ALTER RULE changed ON stock RENAME TO added;
--> ERROR | 42710 | rule "added" for relation "stock" already exists
ALTER RULE changed ON stock RENAME TO altered;
COMMENT ON RULE altered ON stock IS 'audit';
SELECT pg_get_ruledef(oid), obj_description(oid, 'pg_rewrite') FROM pg_rewrite WHERE rulename = 'altered';
--> (pg_get_ruledef text, obj_description text)
--> CREATE RULE altered AS¶    ON UPDATE TO rewrite_rules.stock¶   WHERE (new.amount <> old.amount) DO  INSERT INTO diary (what, id, before, now_is)¶  VALUES ('change'::text, old.id, old.amount, new.amount); | audit
ALTER TABLE stock DROP amount;
--> ERROR | 2BP01 | cannot drop column amount of table stock because other objects depend on it
--> detail: rule altered on table stock depends on column amount of table stock
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER TABLE stock ALTER amount TYPE bigint;
--> ERROR | 0A000 | cannot alter type of a column used by a view or rule
--> detail: rule altered on table stock depends on column "amount"
ALTER TABLE diary DROP before;
--> ERROR | 2BP01 | cannot drop column before of table diary because other objects depend on it
--> detail: rule added on table stock depends on column before of table diary¶rule altered on table stock depends on column before of table diary
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TABLE diary CASCADE;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to rule added on table stock¶drop cascades to rule altered on table stock¶drop cascades to rule removed on table stock
DROP RULE added ON stock;
--> ERROR | 42704 | rule "added" for relation "stock" does not exist
DROP RULE IF EXISTS added ON stock;
--> NOTICE | 00000 | rule "added" for relation "stock" does not exist, skipping
DROP RULE IF EXISTS added ON missing;
--> NOTICE | 00000 | relation "missing" does not exist, skipping

-- Conditional INSTEAD deals rows out; the tag counts the statement's own rows.
CREATE TABLE reading (n int, note text);
CREATE TABLE small (LIKE reading);
CREATE TABLE large (LIKE reading);
CREATE RULE to_small AS ON INSERT TO reading WHERE n < 10 DO INSTEAD INSERT INTO small VALUES (new.*);
CREATE RULE to_large AS ON INSERT TO reading WHERE new.n > 100 DO INSTEAD INSERT INTO large SELECT new.n, upper(new.note);
CREATE RULE frozen AS ON UPDATE TO reading WHERE old.n = 50 DO INSTEAD NOTHING;
CREATE RULE kept AS ON DELETE TO reading DO INSTEAD UPDATE reading SET note = 'deleted' WHERE n = old.n;
INSERT INTO reading VALUES (1, 'a'), (50, 'b'), (60, 'c'), (200, 'd'), (NULL, 'e');
--> 3 rows
INSERT INTO reading VALUES (2, 'f') RETURNING *;
--> ERROR | 0A000 | cannot perform INSERT RETURNING on relation "reading"
--> hint: You need an unconditional ON INSERT DO INSTEAD rule with a RETURNING clause.
UPDATE reading SET note = note || '!';
--> 2 rows
DELETE FROM reading WHERE n >= 50;
SELECT 'reading', * FROM reading UNION ALL SELECT 'small', * FROM small UNION ALL SELECT 'large', * FROM large ORDER BY 1, 2;
--> (?column? text, n int4, note text)
--> large | 200 | D
--> reading | 50 | b
--> reading | 60 | deleted
--> reading | NULL | e!
--> small | 1 | a
SELECT definition FROM pg_rules WHERE tablename = 'reading' AND schemaname = 'rewrite_rules' ORDER BY rulename;
--> (definition text)
--> CREATE RULE frozen AS¶    ON UPDATE TO rewrite_rules.reading¶   WHERE (old.n = 50) DO INSTEAD NOTHING;
--> CREATE RULE kept AS¶    ON DELETE TO rewrite_rules.reading DO INSTEAD  UPDATE reading SET note = 'deleted'::text¶  WHERE (reading.n = old.n);
--> CREATE RULE to_large AS¶    ON INSERT TO rewrite_rules.reading¶   WHERE (new.n > 100) DO INSTEAD  INSERT INTO large (n, note)  SELECT new.n,¶            upper(new.note) AS upper;
--> CREATE RULE to_small AS¶    ON INSERT TO rewrite_rules.reading¶   WHERE (new.n < 10) DO INSTEAD  INSERT INTO small (n, note)¶  VALUES (new.n, new.note);
CREATE OR REPLACE RULE kept AS ON DELETE TO reading DO INSTEAD NOTHING;
DELETE FROM reading;
CREATE RULE back AS ON INSERT TO small DO INSTEAD INSERT INTO reading VALUES (new.*);
INSERT INTO reading VALUES (70);
--> ERROR | 42P17 | infinite recursion detected in rules for relation "reading"

-- Views.
CREATE TABLE firm (id serial PRIMARY KEY, name varchar(9));
CREATE TABLE seat (firm_id int, town text);
CREATE VIEW sited AS SELECT id, name, town FROM firm LEFT JOIN seat ON firm_id = id;
CREATE RULE put AS ON INSERT TO sited DO INSTEAD INSERT INTO firm (name) VALUES (new.name) ON CONFLICT (id) DO UPDATE SET name = excluded.name WHERE firm.id > 0 RETURNING *, 'nowhere'::text;
CREATE RULE change AS ON UPDATE TO sited DO INSTEAD (
  DELETE FROM seat USING firm f WHERE f.id = old.id AND firm_id = f.id;
--> ERROR | 42601 | syntax error at end of input
--> position: 125
  INSERT INTO seat SELECT old.id, new.town;
--> ERROR | 42P01 | missing FROM-clause entry for table "old"
--> position: 27
  UPDATE firm f SET (name) = ROW(new.name) WHERE id = old.id RETURNING f.id, f.name, (SELECT town FROM seat WHERE firm_id = f.id));
--> ERROR | 42601 | syntax error at or near ")"
--> position: 130
INSERT INTO sited (name) VALUES ('Acme'), ('Bolt') RETURNING id * 2 AS twice, sited.town;
--> (twice int4, town text)
--> 2 | nowhere
--> 4 | nowhere
UPDATE sited s SET town = 'Ulm' WHERE id = 1 RETURNING s.*;
--> ERROR | 55000 | cannot update view "sited"
--> detail: Views that do not select from a single table or view are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
UPDATE sited SET name = lower(name);
--> ERROR | 55000 | cannot update view "sited"
--> detail: Views that do not select from a single table or view are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
DELETE FROM sited;
--> ERROR | 55000 | cannot delete from view "sited"
--> detail: Views that do not select from a single table or view are not automatically updatable.
--> hint: To enable deleting from the view, provide an INSTEAD OF DELETE trigger or an unconditional ON DELETE DO INSTEAD rule.
WITH made AS (INSERT INTO sited (name) VALUES ('Cog') RETURNING id) SELECT * FROM made;
--> (id int4)
--> 3
CREATE VIEW named AS SELECT name AS label FROM sited WHERE id > 1;
UPDATE named SET label = label || '2' RETURNING *;
--> ERROR | 55000 | cannot update view "sited"
--> detail: Views that do not select from a single table or view are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
SELECT * FROM sited ORDER BY 1;
--> (id int4, name varchar, town text)
--> 1 | Acme | NULL
--> 2 | Bolt | NULL
--> 3 | Cog | NULL
SELECT definition FROM pg_rules WHERE tablename = 'sited' AND schemaname = 'rewrite_rules' ORDER BY rulename;
--> (definition text)
--> CREATE RULE put AS¶    ON INSERT TO rewrite_rules.sited DO INSTEAD  INSERT INTO firm (name)¶  VALUES (new.name) ON CONFLICT(id) DO UPDATE SET name = excluded.name¶  WHERE (firm.id > 0)¶  RETURNING firm.id,¶    firm.name,¶    'nowhere'::text AS text;
SELECT pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = 'named'::regclass;
--> (pg_get_ruledef text)
--> CREATE RULE "_RETURN" AS¶    ON SELECT TO rewrite_rules.named DO INSTEAD  SELECT sited.name AS label¶   FROM sited¶  WHERE (sited.id > 1);
SELECT pg_relation_is_updatable('sited', false), is_updatable, is_insertable_into FROM information_schema.views WHERE table_name = 'sited';
--> (pg_relation_is_updatable int4, is_updatable varchar, is_insertable_into varchar)
--> 8 | NO | YES
CREATE RULE few AS ON DELETE TO named WHERE old.label = '' DO INSTEAD NOTHING;
DELETE FROM named;
--> ERROR | 55000 | cannot delete from view "named"
--> detail: Views with conditional DO INSTEAD rules are not automatically updatable.
--> hint: To enable deleting from the view, provide an INSTEAD OF DELETE trigger or an unconditional ON DELETE DO INSTEAD rule.
CREATE OR REPLACE RULE "_RETURN" AS ON SELECT TO named DO INSTEAD SELECT name AS label FROM firm WHERE id = 1;
SELECT * FROM named;
--> (label varchar)
--> Acme
DROP RULE "_RETURN" ON named;
--> ERROR | 2BP01 | cannot drop rule _RETURN on view named because view named requires it
--> hint: You can drop view named instead.
ALTER RULE "_RETURN" ON named RENAME TO other;
--> ERROR | 42P17 | renaming an ON SELECT rule is not allowed

-- Actions run with the rights of the relation's owner.
CREATE ROLE rules_clerk;
GRANT USAGE ON SCHEMA rewrite_rules TO rules_clerk;
GRANT SELECT, UPDATE ON sited TO rules_clerk;
SET ROLE rules_clerk;
UPDATE sited SET town = 'Bonn' WHERE id = 2;
--> ERROR | 55000 | cannot update view "sited"
--> detail: Views that do not select from a single table or view are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
INSERT INTO sited (name) VALUES ('Dent');
--> ERROR | 42501 | permission denied for view sited
DELETE FROM reading;
CREATE RULE mine AS ON DELETE TO sited DO INSTEAD NOTHING;
--> ERROR | 42501 | must be owner of view sited
DROP RULE put ON sited;
--> ERROR | 42501 | must be owner of relation sited
RESET ROLE;
DROP OWNED BY rules_clerk;
DROP ROLE rules_clerk;

-- Rules that are refused.
CREATE RULE put AS ON INSERT TO sited DO NOTHING;
--> ERROR | 42710 | rule "put" for relation "sited" already exists
CREATE RULE x AS ON INSERT TO seat DO DELETE FROM firm WHERE id = old.firm_id;
--> ERROR | 42P17 | ON INSERT rule cannot use OLD
CREATE RULE x AS ON DELETE TO seat DO DELETE FROM firm WHERE id = new.firm_id;
--> ERROR | 42P17 | ON DELETE rule cannot use NEW
CREATE RULE x AS ON INSERT TO seat WHERE old.firm_id = 1 DO NOTHING;
--> ERROR | 42P01 | invalid reference to FROM-clause entry for table "old"
--> position: 42
--> hint: There is an entry for table "old", but it cannot be referenced from this part of the query.
CREATE RULE x AS ON UPDATE TO seat WHERE firm_id = 1 DO NOTHING;
--> ERROR | 42702 | column reference "firm_id" is ambiguous
--> position: 42
CREATE RULE x AS ON INSERT TO seat WHERE new.firm_id DO NOTHING;
--> ERROR | 42804 | argument of WHERE must be type boolean, not type integer
--> position: 42
CREATE RULE x AS ON INSERT TO seat DO INSERT INTO firm VALUES (firm_id);
--> ERROR | 42703 | column "firm_id" does not exist
--> position: 64
--> hint: There is a column named "firm_id" in table "old", but it cannot be referenced from this part of the query.
CREATE RULE x AS ON INSERT TO seat DO INSERT INTO missing VALUES (1);
--> ERROR | 42P01 | relation "missing" does not exist
--> position: 51
CREATE RULE x AS ON INSERT TO seat DO INSERT INTO firm VALUES (new.town);
--> ERROR | 42804 | column "id" is of type integer but expression is of type text
--> position: 64
--> hint: You will need to rewrite or cast the expression.
CREATE RULE x AS ON INSERT TO seat DO WITH w AS (SELECT new.town) SELECT * FROM w;
--> ERROR | 0A000 | cannot refer to NEW within WITH query
CREATE RULE x AS ON INSERT TO seat WHERE true DO NOTIFY a;
--> ERROR | 42P17 | rules with WHERE conditions can only have SELECT, INSERT, UPDATE, or DELETE actions
CREATE RULE x AS ON INSERT TO seat DO DELETE FROM firm RETURNING 1, 'a'::text;
--> ERROR | 0A000 | RETURNING lists are not supported in non-INSTEAD rules
CREATE RULE x AS ON INSERT TO seat DO INSTEAD DELETE FROM firm RETURNING 1;
--> ERROR | 42P17 | RETURNING list has too few entries
CREATE RULE x AS ON INSERT TO seat DO INSTEAD DELETE FROM firm RETURNING 1, 2;
--> ERROR | 42P17 | RETURNING list's entry 2 has different type from column "town"
--> detail: RETURNING list entry has type integer, but column has type text.
CREATE RULE "_RETURN" AS ON INSERT TO seat DO NOTHING;
--> ERROR | 42P17 | non-view rule for "seat" must not be named "_RETURN"
CREATE RULE x AS ON SELECT TO named DO INSTEAD NOTHING;
--> ERROR | 0A000 | rules on SELECT must have action INSTEAD SELECT
CREATE RULE "_RETURN" AS ON SELECT TO named DO INSTEAD SELECT name AS label FROM firm;
--> ERROR | 55000 | "named" is already a view
CREATE RULE x AS ON INSERT TO firm_id_seq DO NOTHING;
--> ERROR | 42809 | relation "firm_id_seq" cannot have rules
--> detail: This operation is not supported for sequences.
CREATE RULE x AS ON INSERT TO pg_class DO NOTHING;
--> ERROR | 42501 | permission denied: "pg_class" is a system catalog
-- A value that breaks its domain is refused before a condition can take its row away.
CREATE DOMAIN above_zero AS int CHECK (VALUE > 0);
CREATE TABLE amounts (a above_zero);
CREATE RULE skip AS ON INSERT TO amounts WHERE new.a < 0 DO INSTEAD NOTHING;
CREATE RULE keep AS ON UPDATE TO amounts WHERE new.a < 0 DO INSTEAD NOTHING;
INSERT INTO amounts VALUES (-1);
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: rewrite_rules
--> type: above_zero
--> constraint: above_zero_check
INSERT INTO amounts VALUES (1);
--> 1 row
UPDATE amounts SET a = -a;
--> ERROR | 23514 | value for domain above_zero violates check constraint "above_zero_check"
--> schema: rewrite_rules
--> type: above_zero
--> constraint: above_zero_check
CREATE RULE x AS ON DELETE TO amounts DO ALSO INSERT INTO amounts VALUES (max(old.a));
--> ERROR | 42803 | aggregate functions are not allowed in VALUES
--> position: 75
CREATE RULE x AS ON DELETE TO amounts DO ALSO INSERT INTO amounts VALUES (1), (rank() OVER ());
--> ERROR | 42P20 | window functions are not allowed in VALUES
--> position: 80

-- A subquery sees OLD and NEW also inside a join.
CREATE TABLE ordered (item int, amount int);
CREATE TABLE shelf (item int, amount int);
CREATE TABLE asked (item int, known bool);
INSERT INTO shelf VALUES (1, 10), (2, 10);
--> 2 rows
CREATE RULE a AS ON INSERT TO ordered DO ALSO INSERT INTO asked
  SELECT item, shelf.amount IS NOT NULL FROM shelf RIGHT JOIN (SELECT new.item) s USING (item);
CREATE RULE b AS ON INSERT TO ordered DO ALSO UPDATE shelf SET amount = shelf.amount - s.amount
  FROM (SELECT new.item, new.amount) s JOIN asked ON asked.item = s.item WHERE shelf.item = s.item;
INSERT INTO ordered VALUES (1, 3), (5, 4);
--> 2 rows
SELECT * FROM asked FULL JOIN shelf USING (item) ORDER BY item;
--> (item int4, known bool, amount int4)
--> 1 | t | 7
--> 2 | NULL | 10
--> 5 | f | NULL

-- A rule that only takes rows away leaves one statement, which may stand in WITH.
CREATE RULE keeps AS ON DELETE TO shelf WHERE old.amount = 10 DO INSTEAD NOTHING;
WITH gone AS (DELETE FROM shelf) SELECT count(*) FROM shelf;
--> (count int8)
--> 2
WITH gone AS (DELETE FROM shelf RETURNING item) SELECT * FROM gone;
--> ERROR | 0A000 | cannot perform DELETE RETURNING on relation "shelf"
--> hint: You need an unconditional ON DELETE DO INSTEAD rule with a RETURNING clause.
SELECT * FROM shelf;
--> (item int4, amount int4)
--> 2 | 10
