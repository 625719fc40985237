-- A view of one table is written as the table.
CREATE TABLE t (a int PRIMARY KEY, b text DEFAULT 'none', c int);
INSERT INTO t VALUES (1, 'one', 10), (2, 'two', 20), (3, 'three', 30);
--> 3 rows
CREATE VIEW v AS SELECT c AS third, a AS first, a * 2 AS twice FROM t WHERE c > 5;
INSERT INTO v (first, third) VALUES (4, 40), (5, 1) RETURNING *;
--> (third int4, first int4, twice int4)
--> 40 | 4 | 8
--> 1 | 5 | 10
INSERT INTO v VALUES (50, 6) RETURNING first, twice;
--> (first int4, twice int4)
--> 6 | 12
INSERT INTO v VALUES (50, 7, 14);
--> ERROR | 0A000 | cannot insert into column "twice" of view "v"
--> detail: View columns that are not columns of their base relation are not updatable.
INSERT INTO v (twice) VALUES (1);
--> ERROR | 0A000 | cannot insert into column "twice" of view "v"
--> detail: View columns that are not columns of their base relation are not updatable.
INSERT INTO v (nothing) VALUES (1);
--> ERROR | 42703 | column "nothing" of relation "v" does not exist
--> position: 16
INSERT INTO v DEFAULT VALUES;
--> ERROR | 23502 | null value in column "a" of relation "t" violates not-null constraint
--> detail: Failing row contains (null, none, null).
--> schema: updatable_views
--> table: t
--> column: a
UPDATE v SET third = third + 1 WHERE first < 3 RETURNING *;
--> (third int4, first int4, twice int4)
--> 11 | 1 | 2
--> 21 | 2 | 4
UPDATE v SET twice = 3;
--> ERROR | 0A000 | cannot update column "twice" of view "v"
--> detail: View columns that are not columns of their base relation are not updatable.
UPDATE v x SET first = x.first + 100 FROM t WHERE t.a = x.first AND t.b = 'three' RETURNING x.*, t.b;
--> (third int4, first int4, twice int4, b text)
--> 30 | 103 | 206 | three
DELETE FROM v WHERE twice = 2 RETURNING third;
--> (third int4)
--> 11
DELETE FROM v WHERE first = 5;
SELECT * FROM t ORDER BY a;
--> (a int4, b text, c int4)
--> 2 | two | 21
--> 4 | none | 40
--> 5 | none | 1
--> 6 | none | 50
--> 103 | three | 30
INSERT INTO v (first, third) VALUES (4, 44) ON CONFLICT (a) DO NOTHING;
--> ERROR | 42703 | column "a" does not exist
--> position: 57
INSERT INTO v (first, third) VALUES (4, 44) ON CONFLICT (first) DO UPDATE SET third = excluded.third + v.third RETURNING *;
--> (third int4, first int4, twice int4)
--> 84 | 4 | 8

-- Views on views, and what they check.
CREATE VIEW low AS SELECT * FROM v WHERE third < 100 WITH LOCAL CHECK OPTION;
CREATE VIEW all_checked AS SELECT * FROM v WHERE third < 100 WITH CASCADED CHECK OPTION;
INSERT INTO low (first, third) VALUES (11, 101);
--> ERROR | 44000 | new row violates check option for view "low"
--> detail: Failing row contains (11, none, 101).
INSERT INTO low (first, third) VALUES (11, 1);
--> 1 row
INSERT INTO all_checked (first, third) VALUES (12, 1);
--> ERROR | 44000 | new row violates check option for view "v"
--> detail: Failing row contains (12, none, 1).
INSERT INTO all_checked (first, third) VALUES (12, NULL);
--> ERROR | 44000 | new row violates check option for view "v"
--> detail: Failing row contains (12, none, null).
INSERT INTO all_checked (first, third) VALUES (12, 50);
--> 1 row
UPDATE all_checked SET third = 2 WHERE first = 12;
--> ERROR | 44000 | new row violates check option for view "v"
--> detail: Failing row contains (12, none, 2).
UPDATE low SET third = 99 WHERE first = 12;
--> 1 row
DELETE FROM low WHERE first = 12;
--> 1 row
SELECT * FROM t ORDER BY a;
--> (a int4, b text, c int4)
--> 2 | two | 21
--> 4 | none | 84
--> 5 | none | 1
--> 6 | none | 50
--> 11 | none | 1
--> 103 | three | 30

-- Others are not.
CREATE VIEW sums AS SELECT sum(a) AS s FROM t;
CREATE VIEW groups AS SELECT b, count(*) FROM t GROUP BY b;
CREATE VIEW two AS SELECT t.a FROM t, t u;
CREATE VIEW few AS SELECT a FROM t LIMIT 2;
CREATE VIEW constant AS SELECT a + 1 AS n FROM t;
INSERT INTO sums VALUES (1);
--> ERROR | 55000 | cannot insert into view "sums"
--> detail: Views that return aggregate functions are not automatically updatable.
--> hint: To enable inserting into the view, provide an INSTEAD OF INSERT trigger or an unconditional ON INSERT DO INSTEAD rule.
UPDATE groups SET b = 'x';
--> ERROR | 55000 | cannot update view "groups"
--> detail: Views containing GROUP BY are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
DELETE FROM two;
--> ERROR | 55000 | cannot delete from view "two"
--> detail: Views that do not select from a single table or view are not automatically updatable.
--> hint: To enable deleting from the view, provide an INSTEAD OF DELETE trigger or an unconditional ON DELETE DO INSTEAD rule.
DELETE FROM few;
--> ERROR | 55000 | cannot delete from view "few"
--> detail: Views containing LIMIT or OFFSET are not automatically updatable.
--> hint: To enable deleting from the view, provide an INSTEAD OF DELETE trigger or an unconditional ON DELETE DO INSTEAD rule.
UPDATE constant SET n = 1;
--> ERROR | 55000 | cannot update view "constant"
--> detail: Views that have no updatable columns are not automatically updatable.
--> hint: To enable updating the view, provide an INSTEAD OF UPDATE trigger or an unconditional ON UPDATE DO INSTEAD rule.
CREATE VIEW bad AS SELECT a FROM t LIMIT 2 WITH CHECK OPTION;
--> ERROR | 0A000 | WITH CHECK OPTION is supported only on automatically updatable views
--> hint: Views containing LIMIT or OFFSET are not automatically updatable.
MERGE INTO v USING t ON v.first = t.a WHEN MATCHED THEN DELETE;
--> ERROR | 0A000 | cannot execute MERGE on relation "v"
--> detail: This operation is not supported for views.

-- Triggers write instead.
CREATE FUNCTION instead() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'DELETE' THEN
    DELETE FROM t WHERE b = OLD.b;
    RETURN OLD;
  ELSIF TG_OP = 'UPDATE' THEN
    IF NEW.b = 'not me' THEN RETURN NULL; END IF;
    UPDATE t SET b = NEW.b WHERE b = OLD.b;
    NEW.count := -1;
    RETURN NEW;
  END IF;
  INSERT INTO t SELECT g + 1000, NEW.b, g FROM generate_series(1, NEW.count) g;
  RETURN NEW;
END $$;
CREATE TRIGGER instead INSTEAD OF INSERT OR UPDATE OR DELETE ON groups FOR EACH ROW EXECUTE FUNCTION instead();
INSERT INTO groups VALUES ('many', 3) RETURNING *;
--> (b text, count int8)
--> many | 3
UPDATE groups SET b = 'lots' WHERE b = 'many' RETURNING *;
--> (b text, count int8)
--> lots | -1
UPDATE groups SET b = 'not me';
DELETE FROM groups WHERE count = 3 RETURNING b;
--> (b text)
--> lots
SELECT * FROM groups ORDER BY b;
--> (b text, count int8)
--> none | 4
--> three | 1
--> two | 1
SELECT * FROM t ORDER BY a;
--> (a int4, b text, c int4)
--> 2 | two | 21
--> 4 | none | 84
--> 5 | none | 1
--> 6 | none | 50
--> 11 | none | 1
--> 103 | three | 30
SELECT table_name, is_updatable, is_insertable_into, is_trigger_updatable FROM information_schema.views WHERE table_schema = current_schema ORDER BY 1;
--> (table_name name, is_updatable varchar, is_insertable_into varchar, is_trigger_updatable varchar)
--> all_checked | YES | YES | NO
--> constant | NO | NO | NO
--> few | NO | NO | NO
--> groups | NO | NO | YES
--> low | YES | YES | NO
--> sums | NO | NO | NO
--> two | NO | NO | NO
--> v | YES | YES | NO
SELECT relname, reloptions FROM pg_class WHERE relnamespace = current_schema::regnamespace AND reloptions IS NOT NULL ORDER BY 1;
--> (relname name, reloptions _text)
--> all_checked | {check_option=cascaded}
--> low | {check_option=local}

-- SET DEFAULT through a view takes the default of the column's domain, not the table's.
CREATE DOMAIN seven AS int DEFAULT 7;
CREATE TABLE of_domain (a seven, b seven DEFAULT 8, c int DEFAULT 9);
CREATE VIEW over_domain AS SELECT * FROM of_domain;
INSERT INTO of_domain VALUES (1, 1, 1);
--> 1 row
UPDATE over_domain SET a = DEFAULT, b = DEFAULT, c = DEFAULT RETURNING *;
--> (a int4, b int4, c int4)
--> 7 | 7 | NULL
CREATE VIEW twice_over_domain AS SELECT a, a AS again FROM of_domain;
ALTER VIEW twice_over_domain ALTER again SET DEFAULT 5;
UPDATE twice_over_domain SET again = DEFAULT RETURNING a;
--> (a int4)
--> 5
UPDATE twice_over_domain SET a = DEFAULT RETURNING a;
--> (a int4)
--> 7

-- A cast to the type that a column has leaves it updatable.
CREATE TABLE uncast (a int, b varchar(5));
CREATE VIEW recast AS SELECT a::int AS same, a::bigint AS wider, b::varchar(5) AS alike, b::varchar(3) AS cut FROM uncast;
SELECT column_name::text, is_updatable::text FROM information_schema.columns WHERE table_name = 'recast' ORDER BY 1;
--> (column_name text, is_updatable text)
--> alike | YES
--> cut | NO
--> same | YES
--> wider | NO
