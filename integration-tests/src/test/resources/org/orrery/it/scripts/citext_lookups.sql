-- Indexes on citext that are not unique find rows in any case, through writes and changes of the table.
CREATE EXTENSION IF NOT EXISTS citext SCHEMA public;
SET search_path = citext_lookups, public;
CREATE TABLE mails (id int, tenant int, address citext);
INSERT INTO mails SELECT i, i % 2, CASE i % 3 WHEN 0 THEN 'Äb' WHEN 1 THEN 'äB' END || i % 500 FROM generate_series(1, 3000) i;
--> 3000 rows
CREATE INDEX by_address ON mails (address);
CREATE INDEX ON mails (tenant, address DESC);
INSERT INTO mails VALUES (3001, 1, 'ÄB7'), (3002, 1, 'ÄB7');
--> 2 rows
UPDATE mails SET address = 'äb7' WHERE id = 8;
--> 1 row
DELETE FROM mails WHERE address = 'äb7' AND id = 7;
--> 1 row
SELECT * FROM mails WHERE address = 'Äb7' ORDER BY id;
--> (id int4, tenant int4, address citext)
--> 8 | 0 | äb7
--> 507 | 1 | Äb7
--> 1507 | 1 | äB7
--> 2007 | 1 | Äb7
--> 3001 | 1 | ÄB7
--> 3002 | 1 | ÄB7
SELECT count(*) FROM mails WHERE address::text = 'ÄB7';
--> (count int8)
--> 2
SELECT count(*) FROM mails WHERE tenant = 1 AND address IN ('äb7', 'ÄB9', NULL);
--> (count int8)
--> 9
SELECT count(*) FROM mails WHERE address > 'ÄB97' AND address <= 'äb99';
--> (count int8)
--> 8
SELECT count(*) FROM mails WHERE address IS NULL;
--> (count int8)
--> 999
SELECT lower(address) FROM mails WHERE tenant = 1 AND address IS NOT NULL ORDER BY address DESC LIMIT 1;
--> (lower text)
--> äb99
SELECT indexdef FROM pg_indexes WHERE indexname = 'by_address';
--> (indexdef text)
--> CREATE INDEX by_address ON citext_lookups.mails USING btree (address)
CREATE TABLE copied (LIKE mails INCLUDING ALL) PARTITION BY LIST (tenant);
CREATE TABLE copied_1 PARTITION OF copied DEFAULT;
INSERT INTO copied SELECT * FROM mails WHERE id < 1100;
--> 1098 rows
SELECT count(*) FROM copied WHERE address = 'ÄB7';
--> (count int8)
--> 2
ALTER TABLE mails RENAME address TO sender;
ALTER TABLE mails ALTER sender TYPE text;
SELECT count(*) FROM mails WHERE sender = 'ÄB7';
--> (count int8)
--> 2
ALTER TABLE mails ALTER sender TYPE citext;
DROP INDEX by_address;
SELECT count(*) FROM mails WHERE sender = 'ÄB7';
--> (count int8)
--> 6
ALTER TABLE mails DROP sender;
INSERT INTO mails VALUES (0, 0) RETURNING *;
--> (id int4, tenant int4)
--> 0 | 0
