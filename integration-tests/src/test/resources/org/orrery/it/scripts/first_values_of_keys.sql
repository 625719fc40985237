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
