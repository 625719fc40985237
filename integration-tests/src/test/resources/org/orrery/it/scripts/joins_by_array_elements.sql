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

-- An equality beside the array, which alone leaves too many pairs.
CREATE TABLE items (id int PRIMARY KEY, tenant int, name varchar);
INSERT INTO items SELECT i, nullif(i % 3, 2), 'n' || i % 900 FROM generate_series(1, 2000) i;
--> 2000 rows
CREATE TABLE bags (id int PRIMARY KEY, tenant int, ids int[], names varchar[]);
INSERT INTO bags SELECT i, nullif(i % 3, 2), ARRAY[i, i + 3, i + 3, nullif(i % 7, 0)], ARRAY['n' || i, 'n' || i + 1] FROM generate_series(1, 600) i;
--> 600 rows
INSERT INTO bags (id, tenant, ids) VALUES (601, 1, NULL), (602, 1, '{}'), (603, 1, '{NULL}'), (604, 1, '{{1,4},{4,NULL}}');
--> 4 rows
ANALYZE items, bags;
SELECT count(*), sum(b.id * i.id) FROM bags b JOIN items i ON i.id = ANY (b.ids) AND i.tenant = b.tenant;
--> (count int8, sum int8)
--> 914 | 96725120
SELECT count(*), sum(b.id * i.id) FROM items i JOIN bags b ON i.tenant = b.tenant AND i.name = ANY (b.names) AND i.id > b.id;
--> (count int8, sum int8)
--> 533 | 182077311
SELECT count(*), count(i.id), sum(b.id * i.id) FROM bags b LEFT JOIN items i ON i.tenant = b.tenant AND i.id = ANY (b.ids);
--> (count int8, count int8, sum int8)
--> 1117 | 914 | 96725120
SELECT count(*), count(b.id), sum(b.id * i.id) FROM items i LEFT JOIN bags b ON i.tenant = b.tenant AND i.id = ANY (b.ids);
--> (count int8, count int8, sum int8)
--> 2512 | 914 | 96725120
SELECT count(*), count(b.id), count(i.id) FROM bags b FULL JOIN items i ON i.tenant = b.tenant AND i.id = ANY (b.ids);
--> (count int8, count int8, count int8)
--> 2715 | 1117 | 2512
SELECT count(*), sum(id) FROM bags b WHERE EXISTS (SELECT FROM items i WHERE i.tenant = b.tenant AND i.id = ANY (b.ids) AND i.id <> b.id);
--> (count int8, sum int8)
--> 401 | 120804
SELECT count(*), sum(id) FROM bags b WHERE NOT EXISTS (SELECT FROM items i WHERE i.tenant = b.tenant AND i.id = ANY (b.ids));
--> (count int8, sum int8)
--> 203 | 61906
SELECT count(*), sum(id) FROM items i WHERE NOT EXISTS (SELECT FROM bags b WHERE i.tenant = b.tenant AND i.id = ANY (b.ids));
--> (count int8, sum int8)
--> 1598 | 1879596
SELECT count(*), count(i.id) FROM bags b LEFT JOIN items i ON i.id = ANY (b.ids) AND i.tenant < b.id % 3;
--> (count int8, count int8)
--> 604 | 171
-- Few arrays look their elements up.
SELECT b.id, i.id FROM bags b JOIN items i ON i.id = ANY (b.ids) AND i.tenant = b.tenant WHERE b.id IN (4, 5, 601, 602, 604) ORDER BY 1, 2;
--> (id int4, id int4)
--> 4 | 4
--> 4 | 7
--> 604 | 1
--> 604 | 4
SELECT b.id, i.id FROM items i JOIN bags b ON i.id = ANY (b.ids) AND i.tenant = b.tenant WHERE b.id = 604 ORDER BY 1, 2;
--> (id int4, id int4)
--> 604 | 1
--> 604 | 4
SELECT b.id, i.id FROM bags b LEFT JOIN items i ON i.id = ANY (b.ids) AND i.tenant = b.tenant WHERE b.id IN (4, 5, 601, 603) ORDER BY 1, 2;
--> (id int4, id int4)
--> 4 | 4
--> 4 | 7
--> 5 | NULL
--> 601 | NULL
--> 603 | NULL
SELECT b.id, i.id FROM items i RIGHT JOIN bags b ON i.id = ANY (b.ids) AND i.tenant = b.tenant WHERE b.id IN (4, 5, 601, 603) ORDER BY 1, 2;
--> (id int4, id int4)
--> 4 | 4
--> 4 | 7
--> 5 | NULL
--> 601 | NULL
--> 603 | NULL
-- The same for a computed array, an OR of equalities and an operator of a GIN index.
SELECT count(*), sum(b.id * i.id) FROM bags b JOIN items i ON i.tenant = b.tenant AND i.id = ANY (b.ids || b.id + 6);
--> ERROR | 22000 | argument must be empty or one-dimensional array
SELECT count(*), sum(b.id * i.id) FROM bags b JOIN items i ON i.tenant = b.tenant AND i.id IN (b.ids[1], b.ids[2], b.ids[3], b.ids[4]);
--> (count int8, sum int8)
--> 912 | 96722100
SELECT count(*), count(b.id), count(i.id) FROM bags b FULL JOIN items i ON i.tenant = b.tenant AND (i.id = b.id OR i.name = b.names[2]);
--> (count int8, count int8, count int8)
--> 2202 | 604 | 2000
SELECT count(*), sum(id) FROM bags b WHERE NOT EXISTS (SELECT FROM items i WHERE i.tenant = b.tenant AND (i.id = b.id + 1 OR i.id = b.ids[4]));
--> (count int8, sum int8)
--> 487 | 147597
CREATE TABLE lists AS SELECT i AS id, nullif(i % 3, 2) AS tenant, ARRAY[i, nullif(i % 500, 4)] AS ids FROM generate_series(1, 4000) i;
--> 4000 rows
CREATE INDEX ON lists USING gin (ids);
CREATE INDEX ON lists (id);
ANALYZE lists;
SELECT count(*), sum(b.id * l.id) FROM lists l JOIN bags b ON l.tenant = b.tenant AND l.ids && b.ids WHERE b.id > 580;
--> (count int8, sum int8)
--> 55 | 36637960
SELECT count(*), count(l.id) FROM bags b LEFT JOIN lists l ON l.tenant = b.tenant AND l.ids @> b.ids WHERE b.id > 590;
--> (count int8, count int8)
--> 1347 | 1334
-- Each branch of an OR without keys is looked up.
SELECT count(*), count(l.id), sum(b.id * l.id) FROM bags b LEFT JOIN lists l ON l.id = ANY (b.ids) OR l.id = b.id + 3 WHERE b.id > 580;
--> (count int8, count int8, sum int8)
--> 63 | 63 | 15480361
SELECT count(*), sum(b.id * l.id) FROM bags b JOIN lists l ON (l.id = ANY (b.ids) OR l.id = b.id + 3) AND l.tenant < b.id % 3;
--> (count int8, sum int8)
--> 171 | 196628
SELECT count(*), count(l.id) FROM bags b LEFT JOIN lists l ON l.id BETWEEN b.ids[1] AND coalesce(b.ids[2], 0) WHERE b.id > 598;
--> (count int8, count int8)
--> 12 | 8
