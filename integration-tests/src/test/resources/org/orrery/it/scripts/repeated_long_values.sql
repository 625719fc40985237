-- Sorts, windows and shared results keep a long value once, however many rows of a join repeat it.
CREATE TABLE devices AS
  SELECT g AS id, CASE WHEN g % 10 > 0 THEN repeat(md5(g::text), 5 + g % 4 * 100) END AS notes, jsonb_build_object('id', g, 'text', repeat('x', 300)) AS config
  FROM generate_series(1, 200) g;
--> 200 rows
CREATE TABLE readings AS SELECT g AS id, g * 7 % 210 AS device, g * 7919 % 10007 AS value FROM generate_series(1, 12000) g;
--> 12000 rows
CHECKPOINT;
CREATE VIEW joined AS SELECT r.*, notes, config FROM readings r LEFT JOIN devices d ON d.id = r.device;
SELECT md5(string_agg(concat(id, left(notes, 8), length(notes), config -> 'id'), ',')) FROM (SELECT * FROM joined ORDER BY value, id OFFSET 10) sorted;
--> (md5 text)
--> df0b9d7d8f772cfc1b5289c937ab34e6
SELECT md5(string_agg(concat(id, right(notes, 8)), ',')) FROM (SELECT * FROM joined ORDER BY notes COLLATE "C" DESC, id OFFSET 10) sorted;
--> (md5 text)
--> 922809af86027c65ac3e1b7070549669
SELECT count(before), sum(length(before)), count(*) FILTER (WHERE before = notes)
  FROM (SELECT notes, lag(notes) OVER (PARTITION BY value % 3 ORDER BY value, id) AS before FROM joined) steps;
--> (count int8, sum int8, count int8)
--> 10399 | 52860640 | 7695
WITH kept AS MATERIALIZED (SELECT * FROM joined)
SELECT count(*), count(DISTINCT a.notes), sum(length(b.notes)) FROM kept a JOIN kept b ON b.id = a.value;
--> (count int8, count int8, sum int8)
--> 11999 | 26 | 52819360
SELECT count(*), sum(length(notes)) FROM (SELECT notes, id FROM joined UNION ALL SELECT repeat(id::text, 40), -id FROM readings ORDER BY id OFFSET 11000) mixed;
--> (count int8, sum int8)
--> 13000 | 52979720

-- A condition unpacks the strings of the rows that reach it. A row's error comes behind the rows before it.
CREATE TABLE lines AS SELECT g AS id, g % 20 AS kind, CASE g WHEN 2500 THEN 'broken' ELSE g::text END AS number, repeat(md5(g::text), 20) AS content
  FROM generate_series(1, 3000) g;
--> 3000 rows
CHECKPOINT;
SELECT count(*), sum(id), max(length(content)) FROM lines WHERE kind = 3 AND (content LIKE 'a%' OR number LIKE '%23');
--> (count int8, sum int8, max int4)
--> 34 | 49202 | 640
SELECT id, left(content, 4) FROM lines WHERE kind = 0 AND id > 2300 AND number::int > 0 AND content LIKE '%a%' LIMIT 3;
--> (id int4, left text)
--> 2320 | a70d
--> 2340 | 43e4
--> 2360 | 4ebd
SELECT count(*) FROM lines WHERE kind = 0 AND number::int > 0 AND content LIKE '%a%';
--> ERROR | 22P02 | invalid input syntax for type integer: "broken"

-- Long arrays overlap with one that all rows share.
SELECT count(*) FILTER (WHERE numbers && ARRAY(SELECT generate_series(0, 900, 30))), count(*) FILTER (WHERE ARRAY(SELECT generate_series(0, 9999, 2)) @> numbers),
    count(*) FILTER (WHERE numbers::text[] && ARRAY(SELECT generate_series(0, 900, 30)::text))
  FROM (SELECT ARRAY(SELECT nullif(id * i % 10000, 6) FROM generate_series(1, 20 + id % 80) i) AS numbers FROM readings WHERE id < 400) lists;
--> (count int8, count int8, count int8)
--> 153 | 197 | 153
