-- min and max under a collation read one end of an index with that collation.
CREATE TABLE words (id int, word text COLLATE "en-x-icu", other text COLLATE "en-x-icu", short varchar(9) COLLATE "en-x-icu");
CREATE INDEX ON words (word);
CREATE INDEX ON words (short);
SELECT min(word), max(word) FROM words;
--> (min text, max text)
--> NULL | NULL
INSERT INTO words VALUES (0, NULL, NULL, NULL);
--> 1 row
SELECT min(word), max(word) FROM words;
--> (min text, max text)
--> NULL | NULL
INSERT INTO words SELECT g, w, reverse(w), w FROM generate_series(1, 6000) g, concat((ARRAY['a', 'B', 'ä', 'Z', 'z', 'A'])[1 + g % 6], g / 6) w;
--> 6000 rows
ANALYZE words;
CREATE FUNCTION rows_read() RETURNS numeric LANGUAGE sql AS $$ SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables WHERE schemaname = current_schema $$;
CREATE FUNCTION cheaply(query text, OUT answer text, OUT reads_few bool) LANGUAGE plpgsql AS $$ DECLARE before numeric; BEGIN EXECUTE query; before := rows_read(); EXECUTE query INTO answer; reads_few := rows_read() - before < 3000; END $$;
SELECT * FROM cheaply('SELECT (min(word), max(word)) FROM words');
--> (answer text, reads_few bool)
--> (A0,Z999) | t
SELECT * FROM cheaply($$SELECT max(word) FROM words WHERE word < 'c'$$);
--> (answer text, reads_few bool)
--> B999 | t
SELECT max(word COLLATE "sv-x-icu"), max(word COLLATE "C") FROM words;
--> (max text, max text)
--> ä999 | ä999
SELECT max(word COLLATE "sv-x-icu") FROM words;
--> (max text)
--> ä999
SELECT max(word), max(other) FROM words;
--> (max text, max text)
--> Z999 | 9Z
SELECT min(short), max(short) FROM words;
--> (min text, max text)
--> A0 | Z999
SELECT max(word), count(*) FROM words;
--> (max text, count int8)
--> Z999 | 6001
SELECT max(word) FILTER (WHERE id < 3) FROM words;
--> (max text)
--> B0
SELECT min(word), max(DISTINCT word) FROM words WHERE id % 6 = 1;
--> (min text, max text)
--> B0 | B999
SELECT min(word), max(word) FROM words WHERE id < 0;
--> (min text, max text)
--> NULL | NULL
SELECT k, (SELECT max(word) FROM words WHERE id % 6 = k) FROM generate_series(4, 6) k;
--> (k int4, max text)
--> 4 | z999
--> 5 | A999
--> 6 | NULL
CREATE SEQUENCE calls;
SELECT min(word), max(word) FROM words WHERE nextval('calls') > 0;
--> (min text, max text)
--> A0 | Z999
SELECT last_value <= 6001 FROM calls;
--> (?column? bool)
--> t
