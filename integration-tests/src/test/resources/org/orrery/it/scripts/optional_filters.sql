-- Conditions on parameters alone choose among the plans of a statement.
CREATE TABLE users (id int PRIMARY KEY, name text, team int);
CREATE TABLE posts (id int PRIMARY KEY, author int, likes int);
CREATE TABLE nothing (id int);
CREATE INDEX ON posts (author);
INSERT INTO users SELECT g, 'u' || g, nullif(g % 3, 0) FROM generate_series(1, 3000) g;
--> 3000 rows
INSERT INTO posts SELECT g, nullif(g % 3100, 0), g % 7 FROM generate_series(1, 9000) g;
--> 9000 rows
ANALYZE users, posts;
CREATE FUNCTION rows_read() RETURNS numeric LANGUAGE sql AS $$ SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables WHERE schemaname = current_schema $$;
CREATE FUNCTION reads_few(query text) RETURNS bool LANGUAGE plpgsql AS $$ DECLARE before numeric := rows_read(); BEGIN EXECUTE query; RETURN rows_read() - before < 100; END $$;
PREPARE search (int, int) AS SELECT count(*), count(u.id) FROM posts p LEFT JOIN users u ON u.id = p.author WHERE ($1 IS NULL OR u.id = $1) AND ($2 IS NULL OR p.id = $2);
SELECT reads_few('EXECUTE search (7, NULL)'), reads_few('EXECUTE search (NULL, 7)');
--> (reads_few bool, reads_few bool)
--> t | t
EXECUTE search (7, NULL);
--> (count int8, count int8)
--> 3 | 3
EXECUTE search (NULL, NULL);
--> (count int8, count int8)
--> 9000 | 8800
EXECUTE search (NULL, 3100);
--> (count int8, count int8)
--> 1 | 0
EXECUTE search (8, NULL);
--> (count int8, count int8)
--> 3 | 3
EXECUTE search (8, 9);
--> (count int8, count int8)
--> 0 | 0
SELECT reads_few($$SELECT count(*) FROM posts p LEFT JOIN users u ON u.id = p.author WHERE 'All' IN ('a', 'b') OR coalesce(NULL, 'a') = '' OR u.id = 7$$);
--> (reads_few bool)
--> t
SELECT count(*) FROM users WHERE ('All' IN ('a', NULL)) IS NULL AND (NULL::text IN ('a', 'b')) IS NULL AND 'b' IN (NULL, 'b') AND 'b' IN ('a', 'b') AND coalesce(NULL::int, NULL) IS NULL AND coalesce(NULL, team, 0) = 0;
--> (count int8)
--> 1000
-- NULL is not false below NOT, IS NULL or a comparison.
PREPARE unknown (bool) AS SELECT count(*) FILTER (WHERE $1 OR p.id = 1), count(*) FROM posts p JOIN users u ON u.id = p.author WHERE ($1 OR u.id < 3) AND NOT ($1 AND u.id = 1) OR ($1 OR u.id = 5) IS NULL AND u.id = 4 OR (CASE WHEN u.id = 9 THEN $1 END) = false;
EXECUTE unknown (NULL);
--> (count int8, count int8)
--> 0 | 6
EXECUTE unknown (false);
--> (count int8, count int8)
--> 1 | 9
EXECUTE unknown (true);
--> (count int8, count int8)
--> 8797 | 8797
PREPARE chosen (text) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE CASE $1 WHEN 'post' THEN p.id WHEN 'user' THEN u.id END = 7 OR CASE WHEN $1 IS NULL THEN u.team IS NULL END;
EXECUTE chosen ('post');
--> (count int8)
--> 1
EXECUTE chosen ('user');
--> (count int8)
--> 3
EXECUTE chosen ('other');
--> (count int8)
--> 0
EXECUTE chosen (NULL);
--> (count int8)
--> 2933
-- Outer joins keep their padded rows.
PREPARE padded (int) AS SELECT count(*), count(u.id), count(p.id) FROM posts p FULL JOIN users u ON u.id = p.author AND ($1 = 0 OR $1 = 1 AND u.team = 1) LEFT JOIN nothing n ON $1 = 0 OR n.id = p.id;
EXECUTE padded (0);
--> (count int8, count int8, count int8)
--> 9000 | 8800 | 9000
EXECUTE padded (1);
--> (count int8, count int8, count int8)
--> 11000 | 4934 | 9000
EXECUTE padded (2);
--> (count int8, count int8, count int8)
--> 12000 | 3000 | 9000
EXECUTE padded (NULL);
--> (count int8, count int8, count int8)
--> 12000 | 3000 | 9000
PREPARE absent (int) AS SELECT count(*) FROM users u WHERE u.id < 9 AND u.team NOT IN (SELECT team FROM users WHERE $1 = 0 OR $1 = 1 AND id = 1) AND NOT EXISTS (SELECT FROM posts WHERE author = u.id AND ($1 IS NULL OR likes = 9));
EXECUTE absent (0);
--> (count int8)
--> 0
EXECUTE absent (1);
--> (count int8)
--> 3
EXECUTE absent (2);
--> (count int8)
--> 8
EXECUTE absent (NULL);
--> (count int8)
--> 0
-- A switch guards what stands beside it, and may itself be guarded.
PREPARE guarded (int, text) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE ($1 = 0 OR u.id = 10 / $1) AND CASE WHEN $2 ~ '^\d+$' THEN p.id = $2::int ELSE true END;
EXECUTE guarded (0, 'x');
--> (count int8)
--> 8800
EXECUTE guarded (5, '2');
--> (count int8)
--> 1
PREPARE failing (int) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE CASE WHEN $1 = 0 THEN u.id = 1 ELSE 10 / $1 = 5 OR u.id = 2 END;
EXECUTE failing (0);
--> (count int8)
--> 3
EXECUTE failing (2);
--> (count int8)
--> 8800
EXECUTE failing (3);
--> (count int8)
--> 3
PREPARE fails (int) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE 10 / $1 = 5 OR u.id = 2;
EXECUTE fails (0);
--> ERROR | 22012 | division by zero
EXECUTE fails (1);
--> (count int8)
--> 3
-- A switch that is not reached sends no notice.
PREPARE words (text) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE $1 = '' OR numnode(plainto_tsquery('english', $1)) > 1 OR u.id = 1;
EXECUTE words ('');
--> (count int8)
--> 8800
EXECUTE words ('cat');
--> (count int8)
--> 3
EXECUTE words ('fat cat');
--> (count int8)
--> 8800
PREPARE modes (int, text) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE CASE WHEN $1 = 0 THEN numnode(plainto_tsquery('english', $2)) > 1 OR u.id = 1 WHEN $1 = 1 THEN u.id < 3 ELSE $1 = 2 AND (numnode(plainto_tsquery('english', $2)) > 1 OR u.id < 4) END;
EXECUTE modes (0, 'fat cat');
--> (count int8)
--> 8800
EXECUTE modes (1, 'the');
--> (count int8)
--> 6
EXECUTE modes (2, 'cat');
--> (count int8)
--> 9
EXECUTE modes (2, 'fat cat');
--> (count int8)
--> 8800
EXECUTE modes (3, 'the');
--> (count int8)
--> 0
PREPARE divided (int) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE $1 <> 0 AND (10 / $1 = 5 OR u.id = 10 / $1);
EXECUTE divided (0);
--> (count int8)
--> 0
EXECUTE divided (2);
--> (count int8)
--> 8800
EXECUTE divided (5);
--> (count int8)
--> 3
-- Volatile calls and settings are no switches.
CREATE SEQUENCE calls;
PREPARE drawn (int) AS SELECT count(*) FROM (VALUES (1), (2), (3), (4)) v (n) WHERE nextval('calls') % $1 = 0 OR n = (SELECT max(id) FROM nothing) + (SELECT max(id) FROM users);
EXECUTE drawn (2);
--> (count int8)
--> 2
SELECT last_value FROM calls;
--> (last_value int8)
--> 4
-- Routines, with more combinations than get plans.
CREATE FUNCTION by_bits(bits int) RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN SELECT bits AS b INTO r; RETURN (SELECT count(*) FROM posts p LEFT JOIN users u ON u.id = p.author WHERE p.id < 99 AND (bits & 1 = 0 OR u.team = 1) AND (r.b & 2 = 0 OR likes > 1) AND (bits & 4 = 0 OR p.id > 9) AND (bits & 8 = 0 OR u.id < 80) AND (bits & 16 = 0 OR likes < 6) AND (bits & 32 = 0 OR name LIKE '%1%')); END $$;
SELECT array_agg(by_bits(g)) FROM generate_series(0, 35) g;
--> (array_agg _int8)
--> {98,33,70,23,89,30,64,22,79,27,56,19,70,24,50,18,84,28,56,18,76,25,51,17,68,23,45,15,60,20,40,14,19,8,13,6}
CREATE FUNCTION of_team(wanted int) RETURNS bigint LANGUAGE sql AS $$ SELECT count(*) FROM posts p LEFT JOIN users u ON u.id = p.author WHERE wanted IS NULL OR team = wanted $$;
SELECT of_team(1), of_team(NULL), of_team(5);
--> (of_team int8, of_team int8, of_team int8)
--> 2934 | 9000 | 0
-- Writes, partitions, and definitions that change between runs.
CREATE TABLE events (day int, author int) PARTITION BY LIST (day);
CREATE TABLE events_1 PARTITION OF events FOR VALUES IN (1);
CREATE TABLE events_0 PARTITION OF events FOR VALUES IN (0, NULL);
INSERT INTO events VALUES (1, 1), (0, 2), (NULL, 3);
--> 3 rows
PREPARE of_day (int) AS SELECT array_agg(name ORDER BY name) FROM events JOIN users ON id = author WHERE $1 IS NULL OR day = $1;
EXECUTE of_day (2);
--> (array_agg _text)
--> NULL
EXECUTE of_day (NULL);
--> (array_agg _text)
--> {u1,u2,u3}
CREATE TABLE events_2 PARTITION OF events FOR VALUES IN (2);
INSERT INTO events VALUES (2, 4);
--> 1 row
EXECUTE of_day (2);
--> (array_agg _text)
--> {u4}
EXECUTE of_day (NULL);
--> (array_agg _text)
--> {u1,u2,u3,u4}
PREPARE forget (int) AS DELETE FROM events USING users WHERE id = author AND ($1 IS NULL OR day = $1);
BEGIN;
EXECUTE forget (2);
--> 1 row
ALTER TABLE events DETACH PARTITION events_1;
EXECUTE of_day (1);
--> (array_agg _text)
--> NULL
EXECUTE forget (NULL);
--> 2 rows
ROLLBACK;
EXECUTE of_day (1);
--> (array_agg _text)
--> {u1}
CREATE FUNCTION least_id() RETURNS int LANGUAGE sql STABLE AS 'SELECT 2990';
PREPARE late (int) AS SELECT count(*) FROM posts p JOIN users u ON u.id = p.author WHERE $1 IS NULL OR u.id > least_id();
EXECUTE late (1);
--> (count int8)
--> 20
CREATE OR REPLACE FUNCTION least_id() RETURNS int LANGUAGE sql STABLE AS 'SELECT 2999';
EXECUTE late (1);
--> (count int8)
--> 2
-- A branch that compares with NULL leaves the other one to narrow its table.
PREPARE either (int, int) AS SELECT count(*), sum(p.id) FROM posts p JOIN users u ON u.id = p.author WHERE p.id = $1 OR (u.id = abs($2) AND p.likes >= 0);
SELECT reads_few('EXECUTE either (7, NULL)'), reads_few('EXECUTE either (NULL, 7)'), reads_few('SELECT * FROM posts p JOIN users u ON u.id = p.author WHERE p.id = 7 OR u.id = NULL');
--> (reads_few bool, reads_few bool, reads_few bool)
--> t | t | t
EXECUTE either (7, NULL);
--> (count int8, sum int8)
--> 1 | 7
EXECUTE either (NULL, 7);
--> (count int8, sum int8)
--> 3 | 9321
EXECUTE either (8, 7);
--> (count int8, sum int8)
--> 4 | 9329
EXECUTE either (NULL, NULL);
--> (count int8, sum int8)
--> 0 | NULL
PREPARE either_padded (int, int, nothing) AS SELECT count(*), count(u.id) FROM posts p LEFT JOIN users u ON u.id = p.author AND (p.id = $1 OR u.id = $2) WHERE p.id < 9 OR (p.id = $1 OR u.id = $2) IS NOT NULL OR ROW(u.team)::nothing = $3;
EXECUTE either_padded (NULL, 20, NULL);
--> (count int8, count int8)
--> 11 | 3
EXECUTE either_padded (3, NULL, '()');
--> (count int8, count int8)
--> 9000 | 1
