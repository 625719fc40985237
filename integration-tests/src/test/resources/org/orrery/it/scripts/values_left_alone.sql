-- A rule of a domain that is NOT VALID does not stop updates of other columns.
CREATE DOMAIN level AS int;
CREATE TABLE tanks (id int PRIMARY KEY, filled level, note text) PARTITION BY RANGE (id);
CREATE TABLE first_tanks PARTITION OF tanks FOR VALUES FROM (0) TO (10);
CREATE TABLE other_tanks PARTITION OF tanks DEFAULT;
INSERT INTO tanks VALUES (1, 5, 'old');
--> 1 row
ALTER DOMAIN level ADD CHECK (VALUE < 3) NOT VALID;
UPDATE first_tanks SET note = 'direct' RETURNING *;
--> (id int4, filled int4, note text)
--> 1 | 5 | direct
INSERT INTO tanks VALUES (1, 1, 'upsert') ON CONFLICT (id) DO UPDATE SET note = excluded.note RETURNING *;
--> (id int4, filled int4, note text)
--> 1 | 5 | upsert
MERGE INTO tanks USING (VALUES (1), (2)) v (id) ON tanks.id = v.id
  WHEN MATCHED THEN UPDATE SET note = 'merge' WHEN NOT MATCHED THEN INSERT VALUES (v.id, 2);
--> 2 rows
UPDATE tanks SET id = 11 WHERE id = 1 RETURNING *;
--> (id int4, filled int4, note text)
--> 11 | 5 | merge
UPDATE tanks SET filled = id + 2;
--> ERROR | 23514 | value for domain level violates check constraint "level_check"
--> schema: values_left_alone
--> type: level
--> constraint: level_check
INSERT INTO tanks SELECT 3, max(id) FROM tanks;
--> ERROR | 23514 | value for domain level violates check constraint "level_check"
--> schema: values_left_alone
--> type: level
--> constraint: level_check
INSERT INTO tanks SELECT 2, max(id) FROM tanks ON CONFLICT (id) DO UPDATE SET note = 'never';
--> ERROR | 23514 | value for domain level violates check constraint "level_check"
--> schema: values_left_alone
--> type: level
--> constraint: level_check
SELECT check_clause FROM information_schema.check_constraints WHERE constraint_name = 'level_check';
--> (check_clause varchar)
--> ((VALUE < 3)) NOT VALID

-- A setting that the application made up stays known when its value goes.
SELECT current_setting('left_alone.tenant', true) IS NULL AS unknown;
--> (unknown bool)
--> t
BEGIN;
SET LOCAL left_alone.tenant = '7';
COMMIT;
SELECT current_setting('left_alone.tenant') = '' AS empty;
--> (empty bool)
--> t
SET left_alone.other = 'x';
RESET ALL;
SELECT current_setting('left_alone.other') = '' AS empty;
--> (empty bool)
--> t

-- A query without rows empties a row variable, whatever the domains of its fields say.
CREATE DOMAIN needed AS int NOT NULL;
CREATE TABLE strict_rows (a needed);
CREATE FUNCTION finds() RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  r strict_rows := ROW(1);
  c CURSOR FOR SELECT * FROM strict_rows;
BEGIN
  SELECT * INTO r FROM strict_rows;
  FOR r IN SELECT * FROM strict_rows LOOP END LOOP;
  OPEN c;
  FETCH c INTO r;
  RETURN found || ' ' || r::text;
END $$;
SELECT finds();
--> (finds text)
--> false ()
DO $$ DECLARE n needed := 1; BEGIN SELECT a INTO n FROM strict_rows; END $$;
--> ERROR | 23502 | domain needed does not allow null values
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
--> schema: public
--> type: needed
