-- Rows found by ctid, by addresses, by padded strings and by IS NOT NULL.
CREATE TABLE hosts (id int PRIMARY KEY, ip inet, net cidr, code char(6), loose bpchar, gone date, owner text);
INSERT INTO hosts SELECT g, CASE WHEN g % 50 = 0 THEN '::1'::inet + g WHEN g % 7 = 0 THEN set_masklen('10.0.0.0'::inet + g, 20 + g % 12) WHEN g % 11 > 0 THEN '10.0.0.0'::inet + g END, network(set_masklen('10.0.0.0'::inet + g * 16, 24 + g % 5)), 'c' || g % 3000, (ARRAY['a', 'a ', 'a  ', 'a!', E'a\t', 'a b', ''])[1 + g % 700], CASE WHEN g % 900 = 0 THEN date '2026-01-01' + g WHEN g = 7 THEN '-infinity' END, CASE WHEN g % 800 = 0 THEN repeat('w', g / 800 - 1) END FROM generate_series(1, 6000) g;
--> 6000 rows
CREATE INDEX ON hosts (ip);
CREATE INDEX ON hosts (net);
CREATE INDEX ON hosts (code);
CREATE INDEX ON hosts (loose);
CREATE INDEX ON hosts (gone);
CREATE INDEX ON hosts (owner) WHERE owner IS NOT NULL;
CREATE VIEW answers AS SELECT
  (SELECT sum(id) FROM hosts WHERE ip = '10.0.1.2') AS one,
  (SELECT sum(id) FROM hosts WHERE ip IN ('10.0.1.2', '::33', '10.0.0.7/27')) AS listed,
  (SELECT sum(id) FROM hosts WHERE ip << '10.0.3.9/24') AS inside,
  (SELECT sum(id) FROM hosts WHERE '10.0.3.0/24' >>= ip) AS around,
  (SELECT sum(id) FROM hosts WHERE net <<= '10.0.16.0/23') AS networks,
  (SELECT sum(id) FROM hosts WHERE ip > '10.0.23.0') AS above,
  (SELECT array_agg(ip) FROM (SELECT ip FROM hosts ORDER BY ip LIMIT 4) x) AS first,
  (SELECT count(*) FROM hosts a JOIN hosts b ON b.ip = a.ip WHERE a.id < 30) AS joined,
  (SELECT sum(id) FROM hosts WHERE code = 'c17') AS padded,
  (SELECT sum(id) FROM hosts WHERE code = 'c17     ') AS longer,
  (SELECT count(*) FROM hosts WHERE loose = 'a ') AS loose,
  (SELECT count(*) FROM hosts WHERE loose = ' ') AS blank,
  (SELECT sum(id) FROM hosts WHERE gone IS NOT NULL) AS gone,
  (SELECT sum(id) FROM hosts WHERE owner IS NOT NULL) AS owned,
  (SELECT sum(id) FROM hosts WHERE ctid = (SELECT ctid FROM hosts WHERE id = 4321)) AS tid,
  (SELECT sum(id) FROM hosts WHERE ctid = ANY (ARRAY(SELECT ctid FROM hosts WHERE id % 256 < 2))) AS tids,
  (SELECT sum(id) FROM hosts WHERE ctid IN (SELECT ctid FROM hosts WHERE id > 900)) AS many_tids,
  (SELECT count(*) FROM hosts WHERE ctid IN ('(900000,0)', '(4294967295,65535)', NULL)) AS no_tids;
TABLE answers;
--> (one int8, listed int8, inside int8, around int8, networks int8, above int8, first _inet, joined int8, padded int8, longer int8, loose int8, blank int8, gone int8, owned int8, tid int8, tids int8, many_tids int8, no_tids int8)
--> 258 | 315 | 192438 | 195042 | 8688 | 903921 | {10.0.0.84/20,10.0.0.168/20,10.0.0.252/20,10.0.1.80/20} | 27 | 3034 | 3034 | 26 | 9 | 18907 | 22400 | 4321 | 141336 | 17597550 | 0
CHECKPOINT;
TABLE answers;
--> (one int8, listed int8, inside int8, around int8, networks int8, above int8, first _inet, joined int8, padded int8, longer int8, loose int8, blank int8, gone int8, owned int8, tid int8, tids int8, many_tids int8, no_tids int8)
--> 258 | 315 | 192438 | 195042 | 8688 | 903921 | {10.0.0.84/20,10.0.0.168/20,10.0.0.252/20,10.0.1.80/20} | 27 | 3034 | 3034 | 26 | 9 | 18907 | 22400 | 4321 | 141336 | 17597550 | 0
UPDATE hosts SET code = 'c17' WHERE ctid IN (SELECT ctid FROM hosts WHERE id % 512 = 1);
--> 12 rows
BEGIN;
INSERT INTO hosts (id) SELECT generate_series(6001, 6500);
--> 500 rows
DELETE FROM hosts WHERE ctid = ANY (ARRAY(SELECT ctid FROM hosts WHERE id % 100 = 1));
--> 65 rows
WITH batch AS (SELECT ctid FROM hosts WHERE id % 100 = 2 ORDER BY id DESC LIMIT 9 FOR UPDATE) DELETE FROM hosts USING batch WHERE hosts.ctid = batch.ctid;
--> 9 rows
DELETE FROM hosts WHERE ctid = (SELECT ctid FROM hosts WHERE id = -1);
TABLE answers;
--> (one int8, listed int8, inside int8, around int8, networks int8, above int8, first _inet, joined int8, padded int8, longer int8, loose int8, blank int8, gone int8, owned int8, tid int8, tids int8, many_tids int8, no_tids int8)
--> 258 | 315 | 189735 | 192339 | 8688 | 892118 | {10.0.0.84/20,10.0.0.168/20,10.0.0.252/20,10.0.1.80/20} | 26 | 36837 | 36837 | 16 | 9 | 18907 | 22400 | 4321 | 160024 | 20464326 | 0
COMMIT;
TABLE answers;
--> (one int8, listed int8, inside int8, around int8, networks int8, above int8, first _inet, joined int8, padded int8, longer int8, loose int8, blank int8, gone int8, owned int8, tid int8, tids int8, many_tids int8, no_tids int8)
--> 258 | 315 | 189735 | 192339 | 8688 | 892118 | {10.0.0.84/20,10.0.0.168/20,10.0.0.252/20,10.0.1.80/20} | 26 | 36837 | 36837 | 16 | 9 | 18907 | 22400 | 4321 | 160024 | 20464326 | 0
-- A limit goes below a window that looks only back.
SELECT id, row_number() OVER w, lag(code) OVER w, lag(id, 2, -1) OVER w, sum(id) OVER w FROM hosts WINDOW w AS (ORDER BY id DESC) ORDER BY id DESC LIMIT 3 OFFSET 2;
--> (id int4, row_number int8, lag bpchar, lag int4, sum int8)
--> 6498 | 3 | NULL | 6500 | 19497
--> 6497 | 4 | NULL | 6499 | 25994
--> 6496 | 5 | NULL | 6498 | 32490
SELECT id / 10 AS ten, id, rank() OVER w, count(*) OVER w, last_value(id / 10) OVER w FROM hosts WINDOW w AS (ORDER BY id / 10) ORDER BY id / 10, id DESC LIMIT 2;
--> (ten int4, id int4, rank int8, count int8, last_value int4)
--> 0 | 9 | 1 | 8 | 0
--> 0 | 8 | 1 | 8 | 0
SELECT id, lead(id) OVER (ORDER BY id) FROM hosts ORDER BY id LIMIT 2;
--> (id int4, lead int4)
--> 2 | 3
--> 3 | 4
SELECT id, lag(id, -2) OVER (ORDER BY id) FROM hosts ORDER BY id LIMIT 2;
--> (id int4, lag int4)
--> 2 | 4
--> 3 | 5
SELECT id, count(*) OVER (ORDER BY id ROWS BETWEEN 1 PRECEDING AND 5 FOLLOWING) FROM hosts ORDER BY id LIMIT 2;
--> (id int4, count int8)
--> 2 | 6
--> 3 | 7
SELECT id, row_number() OVER (ORDER BY id) FROM hosts ORDER BY id DESC LIMIT 2;
--> (id int4, row_number int8)
--> 6500 | 6426
--> 6499 | 6425
SELECT id, row_number() OVER (ORDER BY id), count(*) OVER () FROM hosts ORDER BY id LIMIT 2;
--> (id int4, row_number int8, count int8)
--> 2 | 1 | 6426
--> 3 | 2 | 6426
-- Strict bounds of texts, switches, NULLs, and joins by an index on an expression.
CREATE INDEX ON hosts ((id * 2));
UPDATE hosts SET owner = (ARRAY['a', 'ab', 'aä', 'b', E'a\x01'])[1 + id % 5] WHERE id % 3 = 0;
--> 2142 rows
CHECKPOINT;
SELECT (SELECT min(owner) FROM hosts WHERE owner > 'a'), (SELECT max(owner) FROM hosts WHERE owner < 'b'), (SELECT max(owner) FROM hosts WHERE owner < E'a\x01'), (SELECT count(*) FROM hosts WHERE owner < ''), (SELECT count(*) FROM hosts WHERE owner > 'a' AND owner < 'ab');
--> (min text, max text, max text, count int8, count int8)
--> a\x01 | aä | a | 0 | 433
PREPARE switched (int) AS SELECT (SELECT count(*) FROM hosts WHERE id = coalesce($1, id)), (SELECT count(*) FROM hosts WHERE CASE WHEN $1 > 0 THEN id < $1 ELSE id > 6400 END), (SELECT count(*) FROM hosts WHERE CASE WHEN $1 > 0 THEN id = 3 / $1 + 3 ELSE id = 2 END);
EXECUTE switched (5);
--> (count int8, count int8, count int8)
--> 1 | 3 | 1
EXECUTE switched (NULL);
--> (count int8, count int8, count int8)
--> 6426 | 98 | 1
EXECUTE switched (0);
--> (count int8, count int8, count int8)
--> 0 | 98 | 1
SELECT count(*) FROM hosts WHERE code IS NULL;
--> (count int8)
--> 490
SELECT a.id, b.id FROM hosts a JOIN hosts b ON b.id * 2 = a.id WHERE a.id IN (7, 8, 5000) ORDER BY 1;
--> (id int4, id int4)
--> 8 | 4
--> 5000 | 2500
PREPARE numbered (int) AS SELECT count(*), sum(id), sum(n) FROM (SELECT id, rank() OVER w AS r, count(*) OVER w AS n FROM hosts WINDOW w AS (ORDER BY id / 10)) x WHERE r <= $1;
EXECUTE numbered (10);
--> (count int8, sum int8, sum numeric)
--> 18 | 189 | 244
EXECUTE numbered (-1);
--> (count int8, sum int8, sum numeric)
--> 0 | NULL | NULL
EXECUTE numbered (NULL);
--> (count int8, sum int8, sum numeric)
--> 0 | NULL | NULL
SELECT id FROM (SELECT id, row_number() OVER (ORDER BY id DESC) AS r FROM hosts) x WHERE r BETWEEN 3 AND 4 ORDER BY 1;
--> (id int4)
--> 6497
--> 6498
SELECT count(*) FROM (SELECT dense_rank() OVER (ORDER BY id / 10) AS r FROM hosts) x WHERE r < 3;
--> (count int8)
--> 18
