-- LEFT JOIN LATERAL keeps the order of its left rows, on which ORMs build sorted JSON arrays.
CREATE TABLE users (id int PRIMARY KEY, name text);
INSERT INTO users SELECT g, 'u' || g FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE comments (id int PRIMARY KEY, post int, author int, at int);
INSERT INTO comments SELECT g, g % 300 + 1, CASE WHEN g % 7 > 1 THEN g * 11 % 1500 + 1 END, g * 7919 % 10007 FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE INDEX ON comments (post);
CREATE INDEX ON comments (author);
ANALYZE users, comments;
SELECT p, c.data FROM generate_series(1, 3) p LEFT JOIN LATERAL (
  SELECT json_agg(json_build_array(c.id, a.data)) AS data
  FROM (SELECT *, row_number() OVER (ORDER BY at) FROM comments WHERE post = p ORDER BY at LIMIT 6) c
  LEFT JOIN LATERAL (SELECT json_build_array(u.name) AS data FROM (SELECT * FROM users WHERE id = c.author LIMIT 1) u) a ON true) c ON true
ORDER BY p;
--> (p int4, data json)
--> 1 | [[1500, ["u1"]], [3000, ["u1"]], [900, ["u901"]], [2400, ["u901"]], [300, ["u301"]], [1800, null]]
--> 2 | [[901, ["u912"]], [2401, null], [301, null], [1801, ["u312"]], [1201, ["u1212"]], [2701, ["u1212"]]]
--> 3 | [[1802, ["u323"]], [1202, ["u1223"]], [2702, null], [602, null], [2102, ["u623"]], [2, ["u23"]]]
SELECT string_agg(concat(c.id, ':', u.name), ' ') FROM (
  SELECT * FROM comments ORDER BY at LIMIT 12) c LEFT JOIN LATERAL (SELECT name FROM users WHERE id = c.author LIMIT 1) u ON true;
--> (string_agg text)
--> 2727:u1498 1687: 647:u1118 2334:u175 1294:u735 254:u1295 2981:u1292 1941:u352 901:u912 2588:u1469 1548: 508:u1089
-- Many left rows, of which a filter has left some out.
SELECT md5(string_agg(concat(c.id, ':', u.name), ' ')), count(*) FROM (
  SELECT * FROM comments ORDER BY at OFFSET 0) c LEFT JOIN LATERAL (SELECT name FROM users WHERE id = c.author LIMIT 1) u ON true WHERE c.id % 5 > 0;
--> (md5 text, count int8)
--> fbb5482f74e2d85296e5d9cf428968a3 | 2400
SELECT md5(string_agg(concat(u.id, ':', c.id), ' ')), count(*) FROM (
  SELECT * FROM users ORDER BY name) u LEFT JOIN LATERAL (SELECT id FROM comments WHERE author = u.id ORDER BY at DESC LIMIT 1) c ON true;
--> (md5 text, count int8)
--> 979513d420e67e14a32eb719f513272e | 3000
SELECT md5(string_agg(concat(u.id, ':', c.id), ' ')), count(*) FROM (
  SELECT * FROM users ORDER BY name) u LEFT JOIN LATERAL (SELECT id FROM comments WHERE author = u.id ORDER BY at DESC LIMIT 2) c ON c.id % 3 > 0;
--> (md5 text, count int8)
--> 2021a78816a8ac1584df62147a86904a | 3428
SELECT md5(string_agg(concat(u.id, ':', c.n), ' ')), count(*) FROM (
  SELECT * FROM users ORDER BY name) u LEFT JOIN LATERAL (SELECT count(*) AS n FROM comments WHERE author = u.id) c ON c.n > 0;
--> (md5 text, count int8)
--> 4359eda7c79bc72495707a6d015d7f2f | 3000
-- More pairs and padded rows than a batch holds, and pairs of which the condition keeps none for long.
SELECT md5(string_agg(concat(g, ':', e), ' ')), count(*)
FROM generate_series(1, 2500) g LEFT JOIN LATERAL generate_series(1, g % 2 * 3 + (g % 900 = 0)::int * 3000) e ON g % 7 > 0 AND (e < 3 OR e > 2990);
--> (md5 text, count int8)
--> 76419067018fcafb1397bd41da6566d9 | 3593
SELECT md5(string_agg(concat(g, ':', e), ' ')), count(*) FROM generate_series(1, 2500) g LEFT JOIN LATERAL generate_series(1, g % 3 / 2 * 5) e ON true;
--> (md5 text, count int8)
--> 7aa1a734736a18b94453531ac398a869 | 5832
SELECT json_agg(json_build_array(k, e)) FROM (VALUES (0, NULL), (1, '{a,b}'::text[]), (2, '{}'), (3, '{c}'), (4, '{}')) v (k, list) LEFT JOIN LATERAL unnest(list) e ON true;
--> (json_agg json)
--> [[0, null], [1, "a"], [1, "b"], [2, null], [3, "c"], [4, null]]
