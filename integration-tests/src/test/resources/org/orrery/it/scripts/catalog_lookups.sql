-- Rows of system catalogs asked for by their keys: right after a change, and when all rows are kept.
CREATE TABLE p (id int PRIMARY KEY, n int DEFAULT 3 CHECK (n > 0));
CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p, note text DEFAULT lower('X'));
CREATE FUNCTION facts(t regclass) RETURNS text LANGUAGE sql AS $$ SELECT concat_ws(' / ', (SELECT relname FROM pg_class WHERE oid = t), (SELECT string_agg(attname, ',' ORDER BY attnum) FROM pg_attribute WHERE attrelid = t AND attnum > 0 AND NOT attisdropped), (SELECT string_agg(pg_get_expr(adbin, adrelid), ',' ORDER BY adnum) FROM pg_attrdef WHERE adrelid = t), (SELECT string_agg(pg_get_constraintdef(oid), ',' ORDER BY conname) FROM pg_constraint WHERE conrelid = t), (SELECT string_agg(conname, ',' ORDER BY conname) FROM pg_constraint WHERE confrelid = t), (SELECT count(*) FROM pg_index WHERE indrelid = t)) $$;
SELECT facts(t::regclass), count(*) FROM unnest(array_fill('p'::text, ARRAY[6]) || array_fill('c'::text, ARRAY[6]) || array_fill('p'::text, ARRAY[6])) t GROUP BY 1 ORDER BY 1;
--> (facts text, count int8)
--> c / id,p,note / lower('X'::text) / FOREIGN KEY (p) REFERENCES p(id),PRIMARY KEY (id) / 1 | 6
--> p / id,n / 3 / CHECK ((n > 0)),PRIMARY KEY (id) / c_p_fkey / 1 | 12
ALTER TABLE c ADD COLUMN more numeric(4,1) DEFAULT 1.25 + 1, ADD CHECK (more < 9), DROP COLUMN note;
ALTER TABLE p RENAME CONSTRAINT p_n_check TO c_id_fkey;
ALTER TABLE c ADD FOREIGN KEY (id) REFERENCES p;
SELECT facts(t::regclass), count(*) FROM unnest(array_fill('c'::text, ARRAY[12]) || array_fill('p'::text, ARRAY[12])) t GROUP BY 1 ORDER BY 1;
--> (facts text, count int8)
--> c / id,p,more / (1.25 + (1)::numeric) / FOREIGN KEY (id) REFERENCES p(id),CHECK ((more < (9)::numeric)),FOREIGN KEY (p) REFERENCES p(id),PRIMARY KEY (id) / 1 | 12
--> p / id,n / 3 / CHECK ((n > 0)),PRIMARY KEY (id) / c_id_fkey1,c_p_fkey / 1 | 12
SELECT relname, relkind FROM pg_class WHERE relname IN ('c', 'p_pkey', 'missing') ORDER BY 1;
--> (relname name, relkind char)
--> c | r
--> p_pkey | i
ALTER TABLE p DROP CONSTRAINT c_id_fkey;
ALTER TABLE c ADD FOREIGN KEY (id) REFERENCES p;
SELECT conname FROM pg_constraint WHERE confrelid = 'p'::regclass ORDER BY 1;
--> (conname name)
--> c_id_fkey
--> c_id_fkey1
--> c_p_fkey
SELECT attrelid::regclass::text, attname FROM pg_attribute WHERE attrelid IN ('p'::regclass, 'c_pkey'::regclass) AND attnum > 0 ORDER BY 1, 2;
--> (attrelid text, attname name)
--> c_pkey | id
--> p | id
--> p | n
CREATE TABLE holder (rows p[]);
ALTER TABLE p ADD COLUMN x int DEFAULT 1;
--> ERROR | 0A000 | cannot alter table "p" because column "holder.rows" uses its row type
DROP TABLE holder;
ALTER TABLE p ADD COLUMN x int DEFAULT 1;
ALTER TABLE p ALTER COLUMN x SET DEFAULT id;
--> ERROR | 0A000 | cannot use column reference in DEFAULT expression
ALTER TABLE p ALTER COLUMN x SET DEFAULT now();
--> ERROR | 42804 | column "x" is of type integer but default expression is of type timestamp with time zone
--> hint: You will need to rewrite or cast the expression.
-- Any condition on a name narrows the rows that are made, and columns that are not read are left out.
CREATE VIEW shown AS SELECT id FROM p;
CREATE TYPE looked_for AS ENUM ('a');
SELECT table_name, column_name, column_default FROM information_schema.columns WHERE table_schema = current_schema() AND upper(table_name) IN ('P', 'SHOWN') AND column_name NOT LIKE 'x%' ORDER BY 1, 2;
--> (table_name name, column_name name, column_default varchar)
--> p | id | NULL
--> p | n | 3
--> shown | id | NULL
SELECT table_name FROM information_schema.tables WHERE table_schema = current_schema() AND 1 / (length(table_name) - 1) = 0;
--> ERROR | 22012 | division by zero
SELECT viewname, definition IS NULL FROM pg_views WHERE viewname ~ '^sho' AND schemaname = current_schema();
--> (viewname name, ?column? bool)
--> shown | f
SELECT typname FROM pg_type WHERE typname IN ('_looked_for', '_shown') AND typnamespace = current_schema()::regnamespace ORDER BY 1;
--> (typname name)
--> _looked_for
--> _shown
SELECT typname FROM pg_type WHERE oid = 'looked_for[]'::regtype;
--> (typname name)
--> _looked_for
SELECT relname FROM pg_class WHERE relname LIKE 'p\_%' AND relnamespace = current_schema()::regnamespace;
--> (relname name)
--> p_pkey
SELECT conrelid::regclass::text, contype FROM pg_constraint WHERE conname = 'c_id_fkey' AND connamespace = current_schema()::regnamespace ORDER BY 1;
--> (conrelid text, contype char)
--> c | f
SELECT constraint_name, column_name FROM information_schema.constraint_column_usage WHERE table_name = 'p' AND table_schema = current_schema() ORDER BY 1, 2;
--> (constraint_name name, column_name name)
--> c_id_fkey | id
--> c_id_fkey1 | id
--> c_p_fkey | id
--> p_pkey | id
SELECT objid::regclass::text, deptype FROM pg_depend WHERE refobjid = (SELECT oid FROM pg_constraint WHERE conrelid = 'p'::regclass AND contype = 'p');
--> (objid text, deptype char)
--> p_pkey | i
SELECT table_name FROM information_schema.view_table_usage WHERE view_name = 'shown' AND view_schema = current_schema();
--> (table_name name)
--> p
SELECT count(*) > 0 FROM information_schema.columns;
--> (?column? bool)
--> t
