-- Whoever loads data may let foreign keys rest: in a session, or for the writes of one table.
CREATE TABLE boss (id int PRIMARY KEY);
CREATE TABLE worker (id int, boss int REFERENCES boss ON DELETE CASCADE ON UPDATE CASCADE);
CREATE TABLE booked (during int4range, EXCLUDE USING gist (during WITH &&));
INSERT INTO boss VALUES (1), (2), (3), (4);
INSERT INTO worker VALUES (1, 1), (2, 2), (3, 3), (4, 4);

SET session_replication_role = replica;
INSERT INTO worker VALUES (5, 50);
DELETE FROM boss WHERE id = 1;
INSERT INTO boss VALUES (2);
INSERT INTO booked VALUES ('[1,5)'), ('[4,6)');
SET session_replication_role = local;
INSERT INTO worker VALUES (6, 60);
RESET session_replication_role;

ALTER TABLE worker DISABLE TRIGGER USER;
INSERT INTO worker VALUES (6, 60);
ALTER TABLE worker DISABLE TRIGGER ALL;
INSERT INTO worker VALUES (6, 60);
DELETE FROM boss WHERE id = 2;
ALTER TABLE worker RENAME CONSTRAINT worker_boss_fkey TO led;
INSERT INTO worker VALUES (7, 70);
ALTER TABLE worker ENABLE TRIGGER ALL;
INSERT INTO worker VALUES (8, 80);

ALTER TABLE boss DISABLE TRIGGER ALL;
DELETE FROM boss WHERE id = 3;
INSERT INTO worker VALUES (9, 90);
ALTER TABLE boss ENABLE TRIGGER ALL;
UPDATE boss SET id = 40 WHERE id = 4;
SELECT * FROM worker ORDER BY id;

CREATE TABLE tree (id int PRIMARY KEY, above int REFERENCES tree);
ALTER TABLE tree DISABLE TRIGGER ALL;
INSERT INTO tree VALUES (1, 9), (2, 1);
DELETE FROM tree WHERE id = 1;
ALTER TABLE tree ENABLE TRIGGER ALL;
INSERT INTO tree VALUES (3, 9);

-- The plans of checks and actions follow changes of the tables.
INSERT INTO boss SELECT generate_series(101, 103);
INSERT INTO worker SELECT g, g FROM generate_series(101, 103) g;
DELETE FROM boss WHERE id = 101;
ALTER TABLE worker DROP COLUMN id, ADD COLUMN name text DEFAULT 'x';
DELETE FROM boss WHERE id = 102;
BEGIN;
TRUNCATE worker;
DELETE FROM boss WHERE id = 103;
ROLLBACK;
DELETE FROM boss WHERE id = 103;
SELECT * FROM worker ORDER BY boss;
