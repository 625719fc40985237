-- Rows whose indexed column has none of some values are looked up between these values.
CREATE TABLE jobs (id int PRIMARY KEY, state varchar(8), code int, due int);
INSERT INTO jobs SELECT i, CASE i % 1000 WHEN 1 THEN 'new' WHEN 2 THEN 'done ' WHEN 3 THEN 'don' WHEN 4 THEN '' WHEN 5 THEN NULL ELSE 'done' END, CASE WHEN i % 1000 < 5 THEN i % 1000 ELSE 2 + i % 2 * 2 END, -i FROM generate_series(1, 5000) i;
--> 5000 rows
CREATE INDEX ON jobs (due) WHERE state <> 'done';
CREATE INDEX ON jobs (due) WHERE code NOT IN (2, 4);
CREATE VIEW found AS SELECT (SELECT sum(id) FROM jobs WHERE state <> 'done') AS open, (SELECT sum(id) FROM jobs WHERE state NOT IN ('done', '', 'new')) AS odd, (SELECT sum(id) FROM jobs WHERE state <> ALL ('{done,NULL}')) AS unknown, (SELECT count(*) FROM jobs WHERE state <> ALL ('{}')) AS every, (SELECT count(*) FROM jobs WHERE state <> 'new') AS most, (SELECT sum(id) FROM jobs WHERE code NOT IN (2, 4)) AS coded, (SELECT sum(id) FROM jobs WHERE code <> 2 AND code <> 3 AND code <> 4 AND state <> 'new') AS both, ARRAY(SELECT id FROM jobs WHERE state <> 'done' ORDER BY due LIMIT 3) AS next;
SELECT * FROM found;
--> (open int8, odd int8, unknown int8, every int8, most int8, coded int8, both int8, next _int4)
--> 40050 | 20025 | NULL | 5000 | 4990 | 35020 | 15000 | {4004,4003,4002}
VACUUM jobs;
SELECT * FROM found;
--> (open int8, odd int8, unknown int8, every int8, most int8, coded int8, both int8, next _int4)
--> 40050 | 20025 | NULL | 5000 | 4990 | 35020 | 15000 | {4004,4003,4002}
BEGIN;
UPDATE jobs SET state = 'done', code = 4 WHERE state = 'new' AND id > 2000;
--> 3 rows
UPDATE jobs SET state = 'again', code = 3 WHERE id IN (77, 4999);
--> 2 rows
DELETE FROM jobs WHERE id = 1002;
--> 1 row
INSERT INTO jobs SELECT i, CASE WHEN i % 900 = 0 THEN 'new' ELSE 'done' END, 2, i FROM generate_series(6000, 9000) i;
--> 3001 rows
SELECT * FROM found;
--> (open int8, odd int8, unknown int8, every int8, most int8, coded int8, both int8, next _int4)
--> 65721 | 24099 | NULL | 8000 | 7989 | 31093 | 15000 | {4999,4004,4003}
COMMIT;
SELECT * FROM found;
--> (open int8, odd int8, unknown int8, every int8, most int8, coded int8, both int8, next _int4)
--> 65721 | 24099 | NULL | 8000 | 7989 | 31093 | 15000 | {4999,4004,4003}
PREPARE others (text) AS SELECT count(*) FROM jobs WHERE state <> $1;
EXECUTE others ('done');
--> (count int8)
--> 22
EXECUTE others (NULL);
--> (count int8)
--> 0
