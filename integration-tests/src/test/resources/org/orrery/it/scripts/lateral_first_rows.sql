-- The first row of each outer row's keys, in a table so large that storage is asked for the first rows.
CREATE TABLE seen (at int NOT NULL, device int, name text, value int);
INSERT INTO seen SELECT i, nullif(i % 9, 8), 'n' || nullif(i % 9, 7), i % 101 FROM generate_series(1, 20000) i;
--> 20000 rows
CREATE INDEX ON seen (device, at);
CREATE TABLE devices (id bigint, name text);
INSERT INTO devices VALUES (0, 'n0'), (1, 'n2'), (1, 'n1'), (7, 'n7'), (8, 'n8'), (NULL, NULL), (4294967297, 'n3');
--> 7 rows
SELECT d.id, s.* FROM devices d JOIN LATERAL (SELECT * FROM seen WHERE device = d.id ORDER BY at DESC LIMIT 1) s ON true ORDER BY 1;
--> (id int8, at int4, device int4, name text, value int4)
--> 0 | 19998 | 0 | n0 | 0
--> 1 | 19999 | 1 | n1 | 1
--> 1 | 19999 | 1 | n1 | 1
--> 7 | 19996 | 7 | NULL | 99
SELECT d.name, s.* FROM devices d LEFT JOIN LATERAL (SELECT value, device FROM seen WHERE d.name = name ORDER BY at LIMIT 1) s ON s.value > 1 ORDER BY 1;
--> (name text, value int4, device int4)
--> n0 | 9 | 0
--> n1 | NULL | NULL
--> n2 | 2 | 2
--> n3 | 3 | 3
--> n7 | NULL | NULL
--> n8 | 8 | NULL
--> NULL | NULL | NULL
SELECT d.*, s.at FROM devices d LEFT JOIN LATERAL (
  SELECT at FROM seen WHERE device = d.id AND name = d.name AND value < 5 ORDER BY at DESC LIMIT 1) s ON true ORDER BY 1, 2;
--> (id int8, name text, at int4)
--> 0 | n0 | 19998
--> 1 | n1 | 19999
--> 1 | n2 | NULL
--> 7 | n7 | NULL
--> 8 | n8 | NULL
--> 4294967297 | n3 | NULL
--> NULL | NULL | NULL
SELECT d.id, s.at FROM devices d, LATERAL (SELECT at FROM seen WHERE device = d.id ORDER BY at DESC OFFSET 1 LIMIT 1) s ORDER BY 1;
--> (id int8, at int4)
--> 0 | 19989
--> 1 | 19990
--> 1 | 19990
--> 7 | 19987
SELECT d.id, s.* FROM devices d, LATERAL (SELECT at + d.id AS sum FROM seen WHERE device = d.id ORDER BY at DESC LIMIT 1) s ORDER BY 1;
--> (id int8, sum int8)
--> 0 | 19998
--> 1 | 20000
--> 1 | 20000
--> 7 | 20003
SELECT count(*), sum(s.at) FROM generate_series(1, 3000) g, LATERAL (SELECT g % 10 AS id) d,
  LATERAL (SELECT at FROM seen WHERE device = d.id ORDER BY at DESC LIMIT 1) s;
--> (count int8, sum int8)
--> 2400 | 47990100
