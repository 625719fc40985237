-- Joins by = ANY of an array column, with enough rows for a hash join by the elements.
CREATE TABLE tags (id int8, name text, amount numeric);
INSERT INTO tags SELECT nullif(i % 350, 9), 't' || i % 350, i FROM generate_series(1, 400) i;
--> 400 rows
CREATE TABLE posts (id int, tags int[], names varchar[], amounts numeric[]);
INSERT INTO posts SELECT i, ARRAY[i % 100, i % 7, nullif(i % 3, 0)], ARRAY['t' || i % 5, 't' || i % 3, 'T7'], ARRAY[1.0, 1.00, i] FROM generate_series(1, 400) i;
--> 400 rows
INSERT INTO posts (id, tags) VALUES (501, NULL), (502, '{}'), (503, '{NULL}'), (504, '{{201,202},{202,NULL}}'), (505, '[-1:1]={203,203,999}');
--> 5 rows
INSERT INTO posts (id, tags) SELECT 506, array_agg(300 + i % 20 + i / 20 * 400 % 80000) FROM generate_series(0, 4999) i;
--> 1 row
ANALYZE tags, posts;
SELECT count(*), sum(p.id * t.id), sum(cardinality(p.tags)) FROM posts p JOIN tags t ON t.id = ANY (p.tags);
--> (count int8, sum numeric, sum int8)
--> 1798 | 9262423 | 105336
SELECT p.id, t.id, p.tags FROM tags t JOIN posts p ON t.id = ANY (p.tags) AND p.id + t.id BETWEEN 700 AND 710 ORDER BY 1, 2;
--> (id int4, id int8, tags _int4)
--> 504 | 201 | {{201,202},{202,NULL}}
--> 504 | 202 | {{201,202},{202,NULL}}
--> 505 | 203 | [-1:1]={203,203,999}
SELECT count(*), count(p.id), count(t.name) FROM tags t LEFT JOIN posts p ON t.id = ANY (p.tags) AND p.id > t.id;
--> (count int8, count int8, count int8)
--> 1880 | 1651 | 1880
SELECT count(*), count(p.id), count(t.name) FROM posts p RIGHT JOIN tags t ON t.id = ANY (p.tags);
--> (count int8, count int8, count int8)
--> 2027 | 1798 | 2027
SELECT count(*), count(p.id), count(t.name) FROM posts p LEFT JOIN tags t ON t.id = ANY (p.tags);
--> (count int8, count int8, count int8)
--> 1801 | 1801 | 1798
SELECT count(*), count(p.id), count(t.name) FROM tags t RIGHT JOIN posts p ON t.id = ANY (p.tags);
--> (count int8, count int8, count int8)
--> 1801 | 1801 | 1798
SELECT count(*), sum(id) FROM tags t WHERE EXISTS (SELECT FROM posts p WHERE t.id = ANY (p.tags));
--> (count int8, sum numeric)
--> 171 | 13003
SELECT count(*), sum(id) FROM tags t WHERE NOT EXISTS (SELECT FROM posts p WHERE t.id = ANY (p.tags) AND p.id <> t.id);
--> (count int8, sum numeric)
--> 229 | 49329
SELECT count(*), sum(id) FROM posts p WHERE EXISTS (SELECT FROM tags t WHERE t.id = ANY (p.tags));
--> (count int8, sum int8)
--> 403 | 81715
SELECT count(*), sum(id) FROM posts p WHERE NOT EXISTS (SELECT FROM tags t WHERE t.id = ANY (p.tags));
--> (count int8, sum int8)
--> 3 | 1506
SELECT count(*) FROM posts p JOIN tags t ON t.name = ANY (p.names);
--> (count int8)
--> 1253
SELECT count(*) FROM posts p JOIN tags t ON t.name = ANY (p.names) AND t.id + 1 = ANY (p.tags || 3);
--> (count int8)
--> 567
SELECT count(*), sum(u.id) FROM tags t, posts p, tags u WHERE t.id = ANY (p.tags) AND u.name = ANY (p.names);
--> (count int8, sum numeric)
--> 5681 | 10268
SELECT count(*) FROM posts p JOIN tags t ON t.id = ALL (p.tags);
--> (count int8)
--> 404
SELECT count(*), count(t.name), sum(p.id * t.id) FROM posts p LEFT JOIN tags t ON t.id > p.id % 50 AND t.id = ANY (p.tags);
--> (count int8, count int8, sum numeric)
--> 478 | 285 | 6896725
SELECT count(*), count(t.name) FROM posts p LEFT JOIN tags t ON t.name = ANY (p.names || NULL::varchar);
--> (count int8, count int8)
--> 1259 | 1253
SELECT count(*), count(t.name) FROM posts p LEFT JOIN tags t ON t.name = ANY (string_to_array('t' || array_to_string(p.tags, ',t'), ','));
--> (count int8, count int8)
--> 1809 | 1806
SELECT count(*), count(t.name) FROM posts p LEFT JOIN tags t ON t.id = ANY (p.tags) AND t.name LIKE 'none%';
--> (count int8, count int8)
--> 406 | 0
-- Elements that are equal but not alike.
SELECT count(*) FROM posts p JOIN tags t ON t.amount = ANY (p.amounts);
--> (count int8)
--> 799
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
SELECT count(*) FROM posts p JOIN tags t ON t.name COLLATE any_case = ANY (p.names);
--> (count int8)
--> 2053
UPDATE tags t SET amount = 0 FROM posts p WHERE t.id = ANY (p.tags);
--> 171 rows
DELETE FROM posts p USING tags t WHERE t.id = ANY (p.tags);
--> 403 rows
