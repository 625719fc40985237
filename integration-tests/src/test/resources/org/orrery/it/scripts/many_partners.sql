-- Semi and anti joins with many equal keys; keys of joins below windows; several indexes for one scan.
CREATE TABLE few (id int PRIMARY KEY, k int, v int);
INSERT INTO few SELECT g, nullif(g % 5, 4), g * 7 % 1100 FROM generate_series(1, 1500) g;
--> 1500 rows
CREATE TABLE jobs (id int PRIMARY KEY, k int, v int, state text, owner int);
INSERT INTO jobs SELECT g, g % 3, g * 13 % 1000, CASE WHEN g % 10 > 0 THEN 'done' ELSE 'new' END, g * 7 % 4001 FROM generate_series(1, 12000) g;
--> 12000 rows
CREATE INDEX ON jobs (state);
CREATE INDEX ON jobs (owner);
CREATE VIEW answers AS SELECT
  (SELECT count(*) FROM few f WHERE EXISTS (SELECT FROM jobs j WHERE j.k = f.k AND j.v <> f.v)) AS right_semi,
  (SELECT sum(id) FROM few f WHERE NOT EXISTS (SELECT FROM jobs j WHERE j.k = f.k AND j.id < 3000 AND j.v % 50 = f.v % 60 + 0 * j.id)) AS right_anti,
  (SELECT sum(id) FROM jobs j WHERE EXISTS (SELECT FROM few f WHERE j.k = f.k AND f.id < 100 AND (j.v + f.v) % 29 = 0)) AS semi,
  (SELECT sum(id) FROM jobs j WHERE NOT EXISTS (SELECT FROM few f WHERE j.k = f.k AND f.id < 100 AND (j.v + f.v) % 29 = 0)) AS anti,
  (SELECT sum(id) FROM jobs j WHERE EXISTS (SELECT FROM few f WHERE (j.k = f.k OR j.v = f.v) AND f.id < 60 AND (j.id + f.id) % 31 = 0)) AS two_keys,
  (SELECT sum(id) FROM jobs WHERE state = 'done' AND owner = 77) AS two_indexes,
  (SELECT sum(id) FROM jobs WHERE state = 'new' AND owner IN (70, 140, 77)) AS listed,
  (SELECT sum(v) FROM jobs WHERE id = ANY (ARRAY(SELECT nullif(id * 3, 6) FROM few WHERE v < 20))) AS of_array,
  (SELECT count(*) FROM jobs WHERE id = ANY (ARRAY(SELECT id FROM few WHERE v < 0))) AS of_none;
TABLE answers;
--> (right_semi int8, right_anti int8, semi int8, anti int8, two_keys int8, two_indexes int8, listed int8, of_array int8, of_none int8)
--> 900 | 562832 | 48815492 | 23190508 | 27172751 | 12036 | 30 | 12604 | 0
CHECKPOINT;
TABLE answers;
--> (right_semi int8, right_anti int8, semi int8, anti int8, two_keys int8, two_indexes int8, listed int8, of_array int8, of_none int8)
--> 900 | 562832 | 48815492 | 23190508 | 27172751 | 12036 | 30 | 12604 | 0
SELECT f.id, j.id, j.n, j.of_all FROM few f LEFT JOIN (SELECT id, owner, row_number() OVER (PARTITION BY owner ORDER BY id DESC) AS n, count(*) OVER (PARTITION BY state) AS of_all FROM jobs) j ON j.owner = f.id AND j.n = 1 WHERE f.id IN (5, 9) ORDER BY 1;
--> (id int4, id int4, n int8, of_all int8)
--> 5 | 10289 | 1 | 10800
--> 9 | 9718 | 1 | 10800
SELECT f.id, j.id, j.n FROM few f JOIN (SELECT id, owner, sum(v) OVER (PARTITION BY owner ORDER BY id) AS n FROM jobs) j ON j.owner = f.id WHERE f.id = 5 ORDER BY 2;
--> (id int4, id int4, n int8)
--> 5 | 2287 | 731
--> 5 | 6288 | 1475
--> 5 | 10289 | 2232
SELECT f.id, j.n FROM few f JOIN (SELECT id, rank() OVER (PARTITION BY owner ORDER BY id) AS n FROM jobs) j ON j.id = f.id * 1000 WHERE f.id IN (5, 9) ORDER BY 1;
--> (id int4, n int8)
--> 5 | 2
--> 9 | 3
SELECT f.id, j.id FROM few f JOIN (SELECT DISTINCT ON (owner) id, owner FROM jobs ORDER BY owner, v DESC, id) j ON j.owner = f.id WHERE f.id IN (5, 9) ORDER BY 1;
--> (id int4, id int4)
--> 5 | 10289
--> 9 | 9718
SELECT f.id FROM few f JOIN (SELECT DISTINCT ON (owner) id FROM jobs ORDER BY owner, v DESC, id) j ON j.id = f.id WHERE f.id IN (5, 9, 70, 76) ORDER BY 1;
--> (id int4)
--> 76
SELECT EXISTS (SELECT FROM jobs a JOIN jobs b ON b.id = a.owner WHERE b.v < 500), EXISTS (SELECT FROM jobs a JOIN jobs b ON b.id = a.owner WHERE b.v + b.k < 0), EXISTS (SELECT FROM jobs a JOIN jobs b ON b.id = a.owner WHERE b.id + b.k = 4001);
--> (exists bool, exists bool, exists bool)
--> t | f | t
SELECT count(*) FROM (SELECT FROM jobs a JOIN jobs b ON b.id = a.owner WHERE b.v % 400 = 0 LIMIT 40) x;
--> (count int8)
--> 36
