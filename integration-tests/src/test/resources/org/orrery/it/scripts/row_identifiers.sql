-- ctid tells rows apart that are equal otherwise, for as long as nobody changes them.

CREATE TABLE visits (place int, note text);
INSERT INTO visits SELECT i % 5, 'same' FROM generate_series(1, 200) AS i;
--> 200 rows
DELETE FROM visits a USING visits b WHERE a.place = b.place AND a.ctid < b.ctid;
--> 195 rows
SELECT * FROM visits ORDER BY place;
--> (place int4, note text)
--> 0 | same
--> 1 | same
--> 2 | same
--> 3 | same
--> 4 | same
INSERT INTO visits SELECT i % 5, 'same' FROM generate_series(1, 20) AS i;
--> 20 rows
DELETE FROM visits WHERE ctid NOT IN (SELECT min(ctid) FROM visits GROUP BY place);
--> 20 rows
SELECT * FROM visits ORDER BY place;
--> (place int4, note text)
--> 0 | same
--> 1 | same
--> 2 | same
--> 3 | same
--> 4 | same
INSERT INTO visits SELECT i % 5, 'same' FROM generate_series(1, 20) AS i;
--> 20 rows
DELETE FROM visits WHERE ctid = ANY (ARRAY(SELECT ctid FROM (SELECT ctid, row_number() OVER (PARTITION BY place) AS n FROM visits) AS numbered WHERE n > 1));
--> 20 rows
SELECT * FROM visits ORDER BY place;
--> (place int4, note text)
--> 0 | same
--> 1 | same
--> 2 | same
--> 3 | same
--> 4 | same

-- Rows of the transaction itself have one too.
BEGIN;
INSERT INTO visits SELECT 7, 'new' FROM generate_series(1, 3);
--> 3 rows
DELETE FROM visits a WHERE EXISTS (SELECT FROM visits b WHERE b.place = a.place AND b.ctid > a.ctid);
--> 2 rows
SELECT * FROM visits ORDER BY place;
--> (place int4, note text)
--> 0 | same
--> 1 | same
--> 2 | same
--> 3 | same
--> 4 | same
--> 7 | new
DELETE FROM visits WHERE ctid = (SELECT v.ctid::text::tid FROM visits v WHERE place = 7) RETURNING place;
--> (place int4)
--> 7
COMMIT;
SELECT count(*), count(DISTINCT ctid), pg_typeof(min(ctid)) FROM visits;
--> (count int8, count int8, pg_typeof regtype)
--> 5 | 5 | tid
SELECT '(0,1)'::tid < '(0,2)'::tid, '(1,0)'::tid = '(1,0)'::tid, '(4294967296,1)'::tid;
--> ERROR | 22P02 | invalid input syntax for type tid: "(4294967296,1)"
--> position: 66

CREATE VIEW places AS SELECT place FROM visits;
SELECT ctid FROM places;
--> ERROR | 42703 | column "ctid" does not exist
--> position: 8
SELECT tableoid FROM places;
--> ERROR | 42703 | column "tableoid" does not exist
--> position: 8

-- The rows of system catalogs have identifiers too, also in a sample.
select ctid, castsource from pg_cast where castsource = 0;
--> (ctid tid, castsource oid)
select count(distinct ctid) = count(*) from pg_am;
--> (?column? bool)
--> t
select relname from pg_class where ctid = (select ctid from pg_class where oid = 1259);
--> (relname name)
--> pg_class
select b.amname from pg_am a join pg_am b on a.ctid = b.ctid where a.amname = 'heap';
--> (amname name)
--> heap
select a.ctid from (select 1) x left join pg_am a on false;
--> (ctid tid)
--> NULL
select count(*) from pg_am tablesample bernoulli(100) where amname = 'btree';
--> (count int8)
--> 1

-- A ctid names its row until the transaction ends, even if the row is sealed meanwhile.
CREATE TABLE tasks (id int PRIMARY KEY, is_done bool DEFAULT false);
INSERT INTO tasks SELECT generate_series(1, 50);
--> 50 rows
BEGIN;
CREATE TABLE taken AS SELECT ctid AS place, id FROM tasks WHERE id <= 20;
--> 20 rows
CHECKPOINT;
SELECT count(*) FROM tasks JOIN taken USING (id) WHERE tasks.ctid = place;
--> (count int8)
--> 20
SELECT id, ctid = (SELECT place FROM taken WHERE id = 3) FROM tasks WHERE id = 3 GROUP BY id;
--> (id int4, ?column? bool)
--> 3 | t
UPDATE tasks SET is_done = true WHERE ctid = (SELECT place FROM taken WHERE id = 1) RETURNING id;
--> (id int4)
--> 1
DELETE FROM tasks WHERE ctid IN (SELECT place FROM taken WHERE id BETWEEN 2 AND 4);
--> 3 rows
DELETE FROM tasks WHERE ctid NOT IN (SELECT place FROM taken) AND NOT is_done;
--> 30 rows
COMMIT;
SELECT count(*), sum(id) FROM tasks;
--> (count int8, sum int8)
--> 17 | 201
