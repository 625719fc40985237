-- Comparisons of bytes, and inequalities with ANY of an array, bound a scan.
CREATE TABLE words (id int PRIMARY KEY, word text COLLATE "de-x-icu", price numeric, at timestamptz, ratio float8);
INSERT INTO words SELECT i, (ARRAY['a', 'B', 'ä', 'c'])[i % 4 + 1] || i, i / 8.0, timestamptz '2026-01-01Z' + i * interval '1 hour', CASE WHEN i = 7 THEN 'NaN' ELSE i / 2.0::float8 END FROM generate_series(1, 3000) i;
--> 3000 rows
CREATE INDEX ON words (word text_pattern_ops);
CREATE INDEX ON words (price);
SELECT count(*), min(id), max(id) FROM words WHERE word ~>=~ 'B' AND word ~<~ 'a';
--> (count int8, min int4, max int4)
--> 750 | 1 | 2997
SELECT count(*) FROM words WHERE 'c2999' ~<=~ word;
--> (count int8)
--> 946
SELECT count(*) FROM words WHERE NOT word ~>~ 'B1001';
--> (count int8)
--> 2
SELECT count(*) FROM words WHERE word ~<~ ANY (ARRAY['B2', NULL, 'a1']);
--> (count int8)
--> 750
SELECT count(*) FROM words WHERE word < ANY (ARRAY['B2', NULL, 'a1']);
--> (count int8)
--> 1778
SELECT count(*) FROM words WHERE word ~>~ ALL (SELECT word FROM words WHERE id IN (1, 4));
--> (count int8)
--> 1666
SELECT p, count(*) FROM (VALUES ('B10'), ('ä299')) v(p) JOIN words ON word ~>=~ p AND word ~<~ (p || 'z') GROUP BY p ORDER BY 2;
--> (p text, count int8)
--> ä299 | 3
--> B10 | 28
SELECT count(*) FROM words WHERE id < ANY (ARRAY[5, 50, NULL]);
--> (count int8)
--> 49
SELECT count(*) FROM words WHERE id >= ANY ('{{2990, 5000000000}, {2999, 2995}}'::int8[]);
--> (count int8)
--> 11
SELECT count(*) FROM words WHERE id <= ANY (ARRAY[2.5, 1]);
--> (count int8)
--> 2
SELECT count(*) FROM words WHERE id < ANY ('{}'::int[]);
--> (count int8)
--> 0
SELECT count(*) FROM words WHERE id < ANY (NULL::int[]);
--> (count int8)
--> 0
SELECT count(*) FROM words WHERE NOT id < ANY ('{}'::int[]);
--> (count int8)
--> 3000
SELECT count(*) FROM words WHERE id < ALL ('{}'::int[]);
--> (count int8)
--> 3000
SELECT count(*) FROM words WHERE price > ANY ('{374.50, NaN}');
--> (count int8)
--> 4
SELECT count(*) FROM words WHERE ratio < ANY ('{1, NaN}');
--> (count int8)
--> 2999
SELECT count(*) FROM words WHERE at < ANY (ARRAY[date '2026-01-02', date '2026-01-03']);
--> (count int8)
--> 47
SELECT n, (SELECT count(*) FROM words WHERE id > ANY (ARRAY[n, 2998])) FROM (VALUES (2990), (NULL), (3000)) v(n) ORDER BY n;
--> (n int4, count int8)
--> 2990 | 10
--> 3000 | 2
--> NULL | 2
-- The bounds of these partitions are in the order of the language, not of bytes.
CREATE TABLE parted (word text COLLATE "de-x-icu") PARTITION BY RANGE (word);
CREATE TABLE early PARTITION OF parted FOR VALUES FROM (MINVALUE) TO ('b');
CREATE TABLE late PARTITION OF parted FOR VALUES FROM ('b') TO (MAXVALUE);
INSERT INTO parted VALUES ('a'), ('ä'), ('B'), ('c');
--> 4 rows
SELECT word FROM parted WHERE word ~<~ 'a' ORDER BY word;
--> (word text)
--> B
SELECT word FROM parted WHERE word ~>~ 'c' ORDER BY word;
--> (word text)
--> ä
SELECT word FROM parted WHERE word COLLATE "C" > ANY ('{c, d}') ORDER BY word;
--> (word text)
--> ä
