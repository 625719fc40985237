-- Rows that are there get a new column's value from its domain, which must allow it.

CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN given AS int NOT NULL;
CREATE DOMAIN seven AS int DEFAULT 7 CHECK (VALUE > 0);
CREATE DOMAIN "Seven" AS seven NOT NULL;
CREATE DOMAIN known AS text CHECK (VALUE IS NOT NULL) DEFAULT 'it''s';
CREATE SEQUENCE numbers;
CREATE DOMAIN numbered AS int DEFAULT nextval('numbers');
CREATE TABLE t (a int);
ALTER TABLE t ADD COLUMN empty given;
ALTER TABLE t DROP COLUMN empty;
INSERT INTO t VALUES (1), (2);
--> 2 rows
ALTER TABLE t ADD COLUMN b given;
--> ERROR | 23502 | domain given does not allow null values
--> schema: added_domains
--> type: given
ALTER TABLE t ADD COLUMN b positive DEFAULT -1;
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> schema: added_domains
--> type: positive
--> constraint: positive_check
ALTER TABLE t ADD COLUMN b positive;
ALTER TABLE t ADD COLUMN c positive DEFAULT 5;
ALTER TABLE t ADD COLUMN d seven;
ALTER TABLE t ADD COLUMN e "Seven";
ALTER TABLE t ADD COLUMN f seven DEFAULT NULL;
ALTER TABLE t ADD COLUMN g known;
ALTER TABLE t ADD COLUMN h numbered;
ALTER TABLE t ADD COLUMN i seven NOT NULL;
ALTER TABLE t ADD COLUMN j positive[] DEFAULT '{1,2}';
ALTER TABLE t ADD COLUMN k positive[] DEFAULT '{1,-2}';
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> schema: added_domains
--> type: positive
--> constraint: positive_check
SELECT a, b, c, d, e, f, g, h, i, j::text FROM t ORDER BY a;
--> (a int4, b int4, c int4, d int4, e int4, f int4, g text, h int4, i int4, j text)
--> 1 | NULL | 5 | 7 | 7 | NULL | it's | 1 | 7 | {1,2}
--> 2 | NULL | 5 | 7 | 7 | NULL | it's | 2 | 7 | {1,2}

-- A domain can do without the default of the domain below it.
CREATE DOMAIN blank AS seven DEFAULT NULL;
CREATE DOMAIN cleared AS seven;
ALTER DOMAIN cleared DROP DEFAULT;
CREATE TABLE defaults (a seven, b blank, c cleared);
INSERT INTO defaults DEFAULT VALUES RETURNING a::int, b::int, c::int;
--> (a int4, b int4, c int4)
--> 7 | NULL | NULL
