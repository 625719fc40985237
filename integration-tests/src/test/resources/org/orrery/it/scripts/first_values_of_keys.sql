-- The first rows of joins and windows, by the first values of an index.
CREATE TABLE users (id char(6) COLLATE "C" PRIMARY KEY, team int);
INSERT INTO users SELECT 'u' || i, i % 700 FROM generate_series(1, 3000) i;
--> 3000 rows
CREATE INDEX ON users (team);
CREATE TABLE teams AS SELECT i AS id FROM generate_series(0, 699, 2) i;
--> 350 rows
SELECT u.id FROM users u JOIN teams t ON t.id = team WHERE u.id > 'u2' ORDER BY u.id LIMIT 4;
--> (id bpchar)
--> «u20   »
--> «u200  »
--> «u2000 »
--> «u2002 »
INSERT INTO users SELECT E'u998\t' || i, 2 FROM generate_series(1, 9) i;
--> 9 rows
SELECT to_json(u.id) FROM users u JOIN teams t ON t.id = team ORDER BY u.id DESC LIMIT 3;
--> (to_json json)
--> "u998\t9"
--> "u998\t8"
--> "u998\t7"
SELECT team, id, count(*) OVER (PARTITION BY team), lag(id) OVER (PARTITION BY team ORDER BY id) FROM users ORDER BY team, id LIMIT 6;
--> (team int4, id bpchar, count int8, lag bpchar)
--> 0 | «u1400 » | 4 | NULL
--> 0 | «u2100 » | 4 | «u1400 »
--> 0 | «u2800 » | 4 | «u2100 »
--> 0 | «u700  » | 4 | «u2800 »
--> 1 | «u1    » | 5 | NULL
--> 1 | «u1401 » | 5 | «u1    »
SELECT team, id, count(*) OVER (PARTITION BY team), count(*) OVER () FROM users ORDER BY team, id LIMIT 2;
--> (team int4, id bpchar, count int8, count int8)
--> 0 | «u1400 » | 4 | 3009
--> 0 | «u2100 » | 4 | 3009
-- The first key has few values, so further keys of its table narrow the join too.
CREATE TABLE jobs (id int PRIMARY KEY, priority int, due int, lock text);
INSERT INTO jobs SELECT i, i % 3, i * 7919 % 9000 / 2, 'l' || i % 4000 FROM generate_series(1, 9000) i;
--> 9000 rows
CREATE INDEX ON jobs (priority, due, id);
CREATE VIEW free AS SELECT * FROM jobs j WHERE NOT EXISTS (SELECT FROM jobs k WHERE k.lock = j.lock AND k.id < j.id);
SELECT id, due FROM free ORDER BY priority, due, id LIMIT 3;
--> (id int4, due int4)
--> 1074 | 3
--> 2148 | 6
--> 3222 | 9
SELECT id, due FROM free ORDER BY priority DESC, due, id DESC LIMIT 3;
--> (id int4, due int4)
--> 716 | 2
--> 1790 | 5
--> 2864 | 8
SELECT j.id, t.id FROM jobs j JOIN teams t ON t.id = j.id % 900 ORDER BY priority, due DESC, t.id DESC, j.id LIMIT 3;
--> (id int4, id int4)
--> 6852 | 552
--> 5778 | 378
--> 4704 | 204
SELECT j.id FROM jobs j JOIN teams t ON t.id = j.id % 7000 AND t.id % 20 = 0 ORDER BY priority, due, j.id LIMIT 3;
--> (id int4)
--> 540
--> 7500
--> 240
SELECT j.id, k.id FROM jobs j JOIN jobs k ON k.lock = j.lock ORDER BY j.priority, k.due, k.id, j.id LIMIT 3;
--> (id int4, id int4)
--> 8679 | 4679
--> 9000 | 9000
--> 8358 | 358
BEGIN;
UPDATE jobs SET due = NULL WHERE id IN (3, 6, 8997);
--> 3 rows
DELETE FROM jobs WHERE due < 3;
--> 6 rows
SELECT id, due FROM free ORDER BY priority, due NULLS FIRST, id LIMIT 4;
--> (id int4, due int4)
--> 3 | NULL
--> 6 | NULL
--> 1074 | 3
--> 2148 | 6
SELECT id, due FROM jobs j WHERE NOT EXISTS (SELECT FROM jobs k WHERE k.lock = j.lock AND k.id < j.id) ORDER BY priority, due, id LIMIT 2 FOR UPDATE OF j SKIP LOCKED;
--> (id int4, due int4)
--> 1074 | 3
--> 2148 | 6
ROLLBACK;
