-- An index of documents finds updated rows by their present words, whether or not these have changed.
CREATE TABLE post (id int PRIMARY KEY, gone text, views int DEFAULT 0, title text, body text) PARTITION BY RANGE (id);
CREATE TABLE early PARTITION OF post FOR VALUES FROM (0) TO (5000);
CREATE TABLE late (body text, title text, views int, gone text, id int NOT NULL);
ALTER TABLE post ATTACH PARTITION late DEFAULT;
ALTER TABLE post DROP gone;
CREATE INDEX ON post (lower(title));
CREATE INDEX ON post USING gin (to_tsvector('english', title || ' ' || body));
CREATE INDEX ON post USING gin (to_tsvector('simple', body)) WHERE views < 3;
INSERT INTO post (id, title, body) SELECT g, 'title' || g % 50, nullif('cats w' || g % 100, 'cats w7') FROM generate_series(1, 6000) g;
--> 6000 rows
CREATE VIEW found AS SELECT word,
  (SELECT sum(id) FROM post WHERE to_tsvector('english', title || ' ' || body) @@ to_tsquery('english', word)) AS whole,
  (SELECT sum(id) FROM post WHERE to_tsvector('simple', body) @@ to_tsquery('simple', word) AND views < 3) AS seldom_seen
FROM unnest(ARRAY['w1', 'w7', 'title1', 'dogs', 'birds']) word;
CHECKPOINT;
UPDATE post SET views = views + 1;
--> 6000 rows
UPDATE post SET body = CASE id % 3 WHEN 0 THEN 'dogs' WHEN 1 THEN body END, title = title WHERE id % 2 = 1;
--> 3000 rows
UPDATE post SET body = 'w7' WHERE id = 7;
--> 1 row
TABLE found;
--> (word text, whole int8, seldom_seen int8)
--> w1 | 57020 | 57020
--> w7 | 7 | 7
--> title1 | 236080 | NULL
--> dogs | 3000000 | 3000000
--> birds | NULL | NULL

-- Rows leave the partial index and come back, also rows of the same transaction.
BEGIN;
UPDATE post SET views = views + 5 WHERE id % 5 = 1;
--> 1200 rows
UPDATE post SET views = 0 WHERE id % 25 = 1;
--> 240 rows
UPDATE post SET title = 'birds' WHERE id = 1;
--> 1 row
UPDATE post SET views = 1 WHERE id = 1;
--> 1 row
TABLE found;
--> (word text, whole int8, seldom_seen int8)
--> w1 | 57020 | 57020
--> w7 | 7 | 7
--> title1 | 236079 | NULL
--> dogs | 3000000 | 2517840
--> birds | 1 | NULL
COMMIT;

-- A trigger, an upsert, MERGE and a move to another partition
CREATE FUNCTION retitle() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.id % 10 = 2 THEN NEW.title := 'birds'; END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER retitle BEFORE UPDATE ON post FOR EACH ROW EXECUTE FUNCTION retitle();
UPDATE post SET views = 2 WHERE id % 4 = 2;
--> 1500 rows
DROP TRIGGER retitle ON post;
INSERT INTO post (id, title, body) SELECT g, 'title1', 'dogs' FROM generate_series(4900, 6100, 3) g
  ON CONFLICT (id) DO UPDATE SET body = CASE WHEN post.id % 2 = 0 THEN excluded.body ELSE post.body END;
--> 401 rows
MERGE INTO post USING generate_series(1, 6000, 7) g ON id = g
  WHEN MATCHED AND g % 2 = 0 THEN UPDATE SET body = 'w1' WHEN MATCHED THEN UPDATE SET views = 0;
--> 858 rows
UPDATE post SET id = id + 10000 * (id % 2) WHERE id < 300;
--> 299 rows
TABLE found;
--> (word text, whole int8, seldom_seen int8)
--> w1 | 1355736 | 1254552
--> w7 | 10007 | 10007
--> title1 | 471796 | NULL
--> dogs | 4566347 | 4008351
--> birds | 907601 | NULL
CHECKPOINT;
TABLE found;
--> (word text, whole int8, seldom_seen int8)
--> w1 | 1355736 | 1254552
--> w7 | 10007 | 10007
--> title1 | 471796 | NULL
--> dogs | 4566347 | 4008351
--> birds | 907601 | NULL
