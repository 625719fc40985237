-- Pages, LATERALs and subqueries over wide rows read the long strings of the rows that they give.
CREATE TABLE owners (id int PRIMARY KEY, name text, team int);
INSERT INTO owners SELECT g, 'owner ' || g * 37 % 601, g % 7 FROM generate_series(1, 600) g;
--> 600 rows
CREATE TABLE notes (id int PRIMARY KEY, owner int, score int, weight float8, tag text, body text);
INSERT INTO notes SELECT g, 1 + g % 300, nullif(g * 7 % 11, 3), g * 37 % 1009, 't' || g % 13,
  CASE WHEN g % 17 > 0 THEN g || repeat(md5(g::text), g % 40) END FROM generate_series(1, 3600) g;
--> 3600 rows
CREATE INDEX ON notes (owner);
CHECKPOINT;
UPDATE notes SET weight = 5000, body = 'changed' WHERE id IN (5, 3305);
--> 2 rows
DELETE FROM notes WHERE id % 5 = 1;
--> 720 rows
CREATE SEQUENCE calls;

-- The first rows for each outer row: NULLs, ties in the first key, keys of other types, a filter, an offset.
SELECT o.id, n.id, md5(n.body) FROM owners o, LATERAL (SELECT * FROM notes WHERE owner = o.id ORDER BY score DESC, id LIMIT 2) n
  WHERE o.id IN (1, 2, 6, 400) ORDER BY 1, 2;
--> (id int4, id int4, md5 text)
--> 1 | 300 | 26f0a695994bebf266b7d91efa565db5
--> 1 | 2400 | 03cf87174debaccd689c90c34577b82f
--> 6 | 905 | 333373555911438ee9783ba4e68faaf2
--> 6 | 3005 | d3ef70a19e3af73a1f9aff11ebc8ec0e
SELECT o.id, md5((SELECT body FROM notes WHERE owner = o.id ORDER BY weight DESC LIMIT 1)) FROM owners o WHERE o.id IN (1, 2, 6) ORDER BY 1;
--> (id int4, md5 text)
--> 1 | 8d7628dd7a710c8638dbd22d4421ee46
--> 2 | NULL
--> 6 | 8977dfac2f8e04cb96e66882235f5aba
SELECT o.id, n.id, md5(n.body) FROM owners o LEFT JOIN LATERAL (SELECT * FROM notes WHERE owner <> o.id AND tag > 't3'
  ORDER BY tag, score NULLS FIRST, id DESC LIMIT 2 OFFSET 1) n ON true WHERE o.id < 3 ORDER BY 1, 2;
--> (id int4, id int4, md5 text)
--> 1 | 3137 | 4b39c1e0fcd444ec0317d34e56fc9f70
--> 1 | 3280 | cc9657884708170e160c8372d92f3535
--> 2 | 3137 | 4b39c1e0fcd444ec0317d34e56fc9f70
--> 2 | 3280 | cc9657884708170e160c8372d92f3535
SELECT o.id, n.id, n.size FROM owners o, LATERAL (SELECT id, length(body) + o.id AS size FROM notes WHERE owner > o.id AND body LIKE '%ab%'
  ORDER BY weight, id LIMIT 2) n WHERE o.id < 3 ORDER BY 1, 2;
--> (id int4, id int4, size int4)
--> 1 | 873 | 1060
--> 1 | 3027 | 869
--> 2 | 873 | 1061
--> 2 | 3027 | 870

-- Columns of a LATERAL that nothing reads are not computed, unless that has an effect.
SELECT count(*), sum(n.id) FROM owners o, LATERAL (SELECT *, 1 / (id - id) FROM notes WHERE owner = o.id ORDER BY id LIMIT 2) n;
--> (count int8, sum int8)
--> 480 | 144480
SELECT count(*) FROM owners o, LATERAL (SELECT * FROM notes WHERE owner = o.id LIMIT 2) n;
--> (count int8)
--> 480
SELECT count(*) FROM owners o LEFT JOIN LATERAL (SELECT * FROM notes WHERE owner = o.id) n ON true;
--> (count int8)
--> 3240
SELECT count(*), count(n) FROM owners o LEFT JOIN LATERAL (SELECT tag, o.name FROM notes WHERE owner = o.id LIMIT 1) n ON true;
--> (count int8, count int8)
--> 600 | 240
SELECT count(*), count(n.name) FROM owners o LEFT JOIN LATERAL (SELECT tag, o.name FROM notes WHERE owner = o.id LIMIT 1) n ON true;
--> (count int8, count int8)
--> 600 | 240
SELECT count(*) FROM owners o, LATERAL (SELECT count(*), max(body) FROM notes WHERE owner = o.id) n;
--> (count int8)
--> 600
SELECT count(*), sum(n.rows) FROM owners o, LATERAL (SELECT max(body), count(*) AS rows FROM notes WHERE owner = o.id) n;
--> (count int8, sum numeric)
--> 600 | 2880
SELECT count(*), count(n.tag) FROM owners o, LATERAL (SELECT DISTINCT tag, score > 5 FROM notes WHERE owner = o.id) n;
--> (count int8, count int8)
--> 2880 | 2880
SELECT count(*), sum(n.id) FROM owners o, LATERAL (SELECT id, body FROM notes WHERE owner = o.id UNION ALL SELECT o.id, o.name) n;
--> (count int8, sum int8)
--> 3480 | 5367180
SELECT count(*) FROM owners o, LATERAL (SELECT body, nextval('calls') FROM notes WHERE owner = o.id) n WHERE o.id < 4;
--> (count int8)
--> 24
SELECT last_value FROM calls;
--> (last_value int8)
--> 24
SELECT count(*), sum(g) FROM (SELECT *, generate_series(1, score), generate_series(1, 2) AS g FROM notes) n;
--> (count int8, sum int8)
--> 14929 | 8640
SELECT sum(owner), count(g) FROM (SELECT *, generate_series(1, (SELECT team FROM owners WHERE id = owner)) AS g FROM notes) n;
--> (sum int8, count int8)
--> 1316916 | 8700

-- A page of the outer rows that a LATERAL lets pass, with and without an index on the order.
SELECT o.id, n.id FROM owners o, LATERAL (SELECT * FROM notes WHERE owner = o.id ORDER BY weight, id LIMIT 1) n
  WHERE n.score > 6 ORDER BY o.name, o.id LIMIT 3;
--> (id int4, id int4)
--> 65 | 64
--> 84 | 83
--> 279 | 278
SELECT o.id, n.id FROM owners o, LATERAL (SELECT * FROM notes WHERE owner = o.id ORDER BY weight, id LIMIT 1) n
  WHERE n.score > 6 ORDER BY o.id DESC LIMIT 3;
--> (id int4, id int4)
--> 299 | 298
--> 296 | 295
--> 293 | 292
SELECT o.id, n.id FROM owners o, LATERAL (SELECT * FROM notes WHERE owner = o.id ORDER BY weight, id LIMIT 1) n
  WHERE n.score > 2 AND o.id > 100 ORDER BY o.team DESC, o.id LIMIT 3;
--> (id int4, id int4)
--> 104 | 103
--> 118 | 117
--> 125 | 124

-- A page with the number of all rows.
SELECT id, md5(body), total FROM (SELECT *, count(*) OVER () AS total FROM notes ORDER BY weight DESC, id LIMIT 3) n;
--> (id int4, md5 text, total int8)
--> 5 | 8977dfac2f8e04cb96e66882235f5aba | 2880
--> 3305 | 8977dfac2f8e04cb96e66882235f5aba | 2880
--> 709 | b558b0c7f9c8095b3910b959acd34e67 | 2880
SELECT id, md5(body), count(*) OVER (), count(*) OVER () / 10 AS pages FROM notes WHERE tag = 't4' ORDER BY score, id LIMIT 2 OFFSET 20;
--> (id int4, md5 text, count int8, pages int8)
--> 30 | 6102b3615db7be272d5e45e1908fcdee | 222 | 22
--> 173 | 9391f4f34a56805db17aa05928b3c317 | 222 | 22
SELECT n.id, md5(body), o.name, count(*) OVER () FROM notes n JOIN owners o ON o.id = n.owner AND o.team = 2 ORDER BY n.id DESC LIMIT 2;
--> (id int4, md5 text, name text, count int8)
--> 3595 | 9bf3cf8da61c32162c26e68fd75d67b9 | owner 134 | 408
--> 3588 | a0eb8775c9f53f7b33bc966e15bef9ea | owner 476 | 408
SELECT id, md5(body), count(*) OVER () FROM notes WHERE body LIKE '%abc%' ORDER BY tag, id LIMIT 2;
--> (id int4, md5 text, count int8)
--> 2948 | 3b81c7ec741b604fc7172f5fc8403c1a | 14
--> 154 | ddbdf60348d3dd568bea162fed3bbc4c | 14
SELECT id, count(*) OVER () FROM notes WHERE id < 0 ORDER BY id LIMIT 2;
--> (id int4, count int8)
SELECT id, count(*) OVER () FROM notes ORDER BY id LIMIT 2 OFFSET 9000;
--> (id int4, count int8)
SELECT tag, count(*), count(*) OVER () FROM notes GROUP BY tag ORDER BY 2 DESC, 1 LIMIT 2;
--> (tag text, count int8, count int8)
--> t10 | 222 | 13
--> t12 | 222 | 13
SELECT o.id, n.* FROM owners o, LATERAL (SELECT id, count(*) OVER () FROM notes WHERE owner <= o.id ORDER BY id LIMIT 1) n WHERE o.id < 4 ORDER BY 1;
--> (id int4, id int4, count int8)
--> 1 | 300 | 12
--> 2 | 300 | 12
--> 3 | 2 | 24
-- These count other rows, or sort by the count.
SELECT id, count(body) OVER () FROM notes ORDER BY id LIMIT 1;
--> (id int4, count int8)
--> 2 | 2711
SELECT id, count(*) FILTER (WHERE score > 5) OVER () FROM notes ORDER BY id LIMIT 1;
--> (id int4, count int8)
--> 2 | 1310
SELECT id, count(*) OVER (ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING EXCLUDE CURRENT ROW) FROM notes ORDER BY id LIMIT 1;
--> (id int4, count int8)
--> 2 | 2879
SELECT id, count(*) OVER (PARTITION BY tag), count(*) OVER () FROM notes ORDER BY id LIMIT 1;
--> (id int4, count int8, count int8)
--> 2 | 222 | 2880
SELECT id, count(*) OVER () FROM notes ORDER BY id % count(*) OVER (), id LIMIT 1;
--> (id int4, count int8)
--> 2880 | 2880
SELECT id, count(*) OVER () FROM notes ORDER BY 2, id LIMIT 1;
--> (id int4, count int8)
--> 2 | 2880

-- The first rows of windows, groups and subqueries fetch their strings by the table's key.
CREATE TABLE marks AS SELECT g AS id, g * 7 % 900 AS note FROM generate_series(1, 2000) g;
--> 2000 rows
CREATE FUNCTION digest(query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE each record; result text := '';
BEGIN
  FOR each IN EXECUTE query LOOP result := result || ' ' || each.id || ':' || left(md5(each::text), 6); END LOOP;
  RETURN result;
END $$;
SELECT digest(q) FROM unnest(ARRAY[
  'SELECT *, rank() OVER (ORDER BY weight), sum(score) OVER (PARTITION BY tag) FROM notes ORDER BY weight DESC, id LIMIT 4',
  'SELECT body AS again, *, sum(score) OVER () FROM notes WHERE id % 17 < 2 ORDER BY id LIMIT 3 OFFSET 2',
  'SELECT *, lag(body) OVER (ORDER BY id) FROM notes ORDER BY weight, id LIMIT 3',
  'SELECT *, rank() OVER (ORDER BY left(body, 2) COLLATE "C") FROM notes ORDER BY weight, id LIMIT 3',
  'SELECT *, sum(score) OVER () FROM notes WHERE id < 0 ORDER BY weight LIMIT 3',
  'SELECT n.*, count(m.id) c FROM notes n LEFT JOIN marks m ON m.note = n.id GROUP BY n.id ORDER BY c DESC, n.id LIMIT 3',
  'SELECT n.*, sum(length(body)) c FROM notes n JOIN marks m ON m.note = n.id GROUP BY n.id ORDER BY c DESC, n.id LIMIT 3',
  'SELECT n.id, body, count(*) c FROM notes n GROUP BY GROUPING SETS ((n.id), (body)) ORDER BY c DESC, 1 LIMIT 3',
  'SELECT min(id) id, body, count(*) c FROM notes GROUP BY body ORDER BY c DESC, 1 LIMIT 3',
  'SELECT n.*, m.id mark, sum(m.id) OVER (PARTITION BY n.id) s FROM notes n JOIN marks m ON m.note = n.id ORDER BY s DESC, mark LIMIT 5',
  'SELECT m.id, n.id note, body, sum(m.id) OVER () FROM marks m LEFT JOIN notes n ON m.note = n.id ORDER BY m.id LIMIT 5',
  'SELECT a.*, b.id other, b.body other_body, sum(a.score) OVER () FROM notes a JOIN notes b ON b.id = a.id + 1 ORDER BY a.weight, a.id LIMIT 3',
  'SELECT a.*, b.id other, sum(a.score) OVER () FROM notes a JOIN notes b ON b.body = a.body ORDER BY a.weight DESC, a.id, b.id LIMIT 3',
  'SELECT *, (SELECT team FROM owners WHERE id = owner) t FROM notes ORDER BY t DESC, id LIMIT 3',
  'SELECT *, (SELECT team FROM owners WHERE id = length(body)) t FROM notes ORDER BY t, id LIMIT 3',
  'SELECT * FROM notes, LATERAL (SELECT max(team) t FROM owners WHERE id = owner) o ORDER BY t DESC, id LIMIT 3',
  'SELECT * FROM notes, LATERAL (SELECT max(team) t FROM owners WHERE id = length(body)) o ORDER BY t, id LIMIT 3',
  'SELECT *, sum(score) OVER () FROM notes n WHERE EXISTS (SELECT FROM marks WHERE note = n.id) ORDER BY weight, id LIMIT 3']) q;
--> (digest text)
--> « 5:93ae77 3305:3db156 709:849570 1718:ddcbe0»
--> « 34:04839f 35:383989 52:50c2ee»
--> « 1009:6ae43c 2018:aa1050 3027:81a331»
--> « 1009:b7dcd3 2018:09e369 3027:1afaf3»
--> «»
--> « 3:9d773c 7:54d30c 10:1e8683»
--> « 17:0b99ba 34:274819 68:acb043»
--> NULL
--> « 17:7ed2ed 5:a597cf 2:601fda»
--> « 500:1dbf9b 500:76ca03 500:e15648 493:05c8f2 493:2d65f5»
--> « 1:721687 2:d98197 3:345fa5 4:e5e06d 5:6be100»
--> « 1009:a2676e 2018:7d0d62 3027:3ca81e»
--> « 5:d24395 5:f9b8fa 3305:9363e5»
--> « 5:484440 12:edfaa8 19:d99e33»
--> « 5:180f07 10:11cf9d 43:b2d2e4»
--> « 5:484440 12:edfaa8 19:d99e33»
--> « 5:180f07 10:11cf9d 43:b2d2e4»
--> « 300:691dd1 600:715eba 82:f4e751»

-- A WITH query that several places read keeps the strings that one of them reads.
WITH n AS (SELECT * FROM notes) SELECT (SELECT count(*) FROM n), (SELECT count(DISTINCT tag) FROM n);
--> (count int8, count int8)
--> 2880 | 13
WITH n AS (SELECT * FROM notes) SELECT (SELECT max(tag) FROM n), (SELECT sum(length(body)) FROM n);
--> (max text, sum int8)
--> t9 | 1721218
WITH n AS (SELECT * FROM notes) SELECT (SELECT count(*) FROM (SELECT DISTINCT * FROM n) d), (SELECT count(*) FROM n WHERE n IS NOT NULL);
--> (count int8, count int8)
--> 2880 | 2464
WITH n AS MATERIALIZED (SELECT DISTINCT tag, body FROM notes) SELECT count(*) FROM n;
--> (count int8)
--> 2724
WITH n AS (SELECT * FROM notes JOIN owners o (owner) USING (owner)), m AS MATERIALIZED (SELECT * FROM n WHERE body > '5')
  SELECT (SELECT max(name) FROM m), (SELECT count(*) FROM m), (SELECT max(tag) FROM n);
--> (max text, count int8, max text)
--> owner 97 | 420 | t9
WITH n AS MATERIALIZED (SELECT id, body, (1 / (id - 2))::text FROM notes) SELECT count(*) FROM n;
--> ERROR | 22012 | division by zero
