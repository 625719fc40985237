-- Few rows of a range, also of partitions or below other joins, look their partners up.
CREATE TABLE orgs (id int PRIMARY KEY);
CREATE TABLE users (id int PRIMARY KEY, org int, email text);
CREATE TABLE events (id int, at int, usr int, org int) PARTITION BY RANGE (at);
CREATE TABLE events_1 PARTITION OF events FOR VALUES FROM (0) TO (12000);
CREATE TABLE events_2 PARTITION OF events FOR VALUES FROM (12000) TO (99000);
CREATE TABLE events_other PARTITION OF events DEFAULT;
CREATE TABLE posts (id int PRIMARY KEY, usr int, org int);
INSERT INTO orgs SELECT generate_series(0, 9);
--> 10 rows
INSERT INTO users SELECT g, g % 10, 'U' || g FROM generate_series(1, 12000) g;
--> 12000 rows
INSERT INTO events SELECT g, nullif(g, 7), nullif(g % 12100, 5), nullif(g % 10, 3) FROM generate_series(1, 48000) g;
--> 48000 rows
INSERT INTO posts SELECT id, usr, org FROM events;
--> 48000 rows
CREATE INDEX ON users (org);
CREATE INDEX ON events (id);
CREATE INDEX ON events (org);
CREATE INDEX ON posts (org);
CREATE INDEX ON posts (usr);
CREATE TABLE people (id int, email text);
CREATE TABLE staff () INHERITS (people);
CREATE TABLE guests (extra int, email text, id int);
ALTER TABLE guests INHERIT people;
INSERT INTO people VALUES (0, 'u1'), (-1, NULL);
--> 2 rows
INSERT INTO staff SELECT g, 'U' || g FROM generate_series(1, 12000, 2) g;
--> 6000 rows
INSERT INTO guests SELECT 0, 'U' || g, g FROM generate_series(2, 12000, 2) g;
--> 6000 rows
CREATE INDEX ON staff (lower(email));
CREATE INDEX ON guests (lower(email));
ANALYZE orgs, users, events, posts, people, staff, guests;
CREATE FUNCTION rows_read() RETURNS numeric LANGUAGE sql AS $$ SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables WHERE schemaname = current_schema $$;
-- The first run may make indexes.
CREATE FUNCTION cheaply(query text, OUT answer text, OUT reads_few bool) LANGUAGE plpgsql AS $$ DECLARE before numeric; BEGIN EXECUTE query; before := rows_read(); EXECUTE query INTO answer; reads_few := rows_read() - before < 10000; END $$;
SELECT * FROM cheaply('SELECT sum(u.id) FROM events e JOIN users u ON u.id = e.usr WHERE e.id < 10');
--> (answer text, reads_few bool)
--> 40 | t
SELECT * FROM cheaply('SELECT (count(*), count(u.id)) FROM events e LEFT JOIN users u ON u.id = e.usr WHERE e.id < 10');
--> (answer text, reads_few bool)
--> (9,8) | t
SELECT * FROM cheaply('SELECT sum(u.id) FROM posts p JOIN users u ON u.id = p.usr JOIN orgs o ON o.id = u.org WHERE p.id < 10');
--> (answer text, reads_few bool)
--> 40 | t
SELECT * FROM cheaply('SELECT sum(u.id) FROM posts p JOIN users u ON u.id = p.usr WHERE p.id < 10 OR p.id > 47990');
--> (answer text, reads_few bool)
--> 116995 | t
SELECT * FROM cheaply('SELECT sum(p.id) FROM posts p JOIN users u ON u.id = p.usr JOIN orgs o ON o.id = p.org WHERE u.id < 10');
--> (answer text, reads_few bool)
--> 508348 | t
SELECT count(*), count(u.id) FROM events e LEFT JOIN users u ON u.id = e.usr WHERE e.id < 0;
--> (count int8, count int8)
--> 0 | 0
SELECT count(*), count(u.id), count(e.id) FROM (SELECT * FROM events WHERE id < 10) e FULL JOIN users u ON u.id = e.usr;
--> (count int8, count int8, count int8)
--> 12001 | 12000 | 9
SELECT count(*) FROM events e WHERE id < 10 AND NOT EXISTS (SELECT FROM users WHERE id = e.usr);
--> (count int8)
--> 1
SELECT count(*) FROM events e JOIN users u ON u.id = e.usr WHERE e.at > (SELECT max(id) FROM orgs WHERE id < 0);
--> (count int8)
--> 0
SELECT count(*) FROM events e JOIN users u ON u.id = e.usr WHERE e.at > (SELECT id FROM orgs);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count(*) FROM (SELECT * FROM events WHERE id < 10) e JOIN users u ON u.id = e.usr WHERE 10 / (u.id - 5) > 0;
--> (count int8)
--> 4
-- Rows with a volatile call are read once.
CREATE SEQUENCE calls;
SELECT count(*) FROM (SELECT * FROM posts WHERE nextval('calls') > 0) p JOIN users u ON u.id = p.usr JOIN orgs o ON o.id = p.org WHERE u.id < 10;
--> (count int8)
--> 28
SELECT last_value <= 48000 FROM calls;
--> (?column? bool)
--> t
-- Children have the index that their parent lacks.
SELECT * FROM cheaply('SELECT array_agg(p.id ORDER BY p.id) FROM users u JOIN people p ON lower(p.email) = lower(u.email) WHERE u.id < 4');
--> (answer text, reads_few bool)
--> {0,1,2,3} | t
SELECT * FROM cheaply('SELECT array_agg(p.id ORDER BY p.id) FROM users u LEFT JOIN people p ON lower(p.email) = lower(u.email) AND p.id > 1 WHERE u.id < 4');
--> (answer text, reads_few bool)
--> {2,3,NULL} | t
SELECT count(*), count(u.id) FROM people p LEFT JOIN users u ON lower(p.email) = lower(u.email) AND u.id < 4;
--> (count int8, count int8)
--> 12002 | 4
DROP INDEX guests_lower_idx;
SELECT array_agg(p.id ORDER BY p.id) FROM users u JOIN people p ON lower(p.email) = lower(u.email) WHERE u.id < 4;
--> (array_agg _int4)
--> {0,1,2,3}
-- The first row of a frequent key in partitions decides.
SELECT * FROM cheaply('SELECT array_agg(k) FROM unnest(ARRAY[1, 2, 4, 5]) k WHERE EXISTS (SELECT FROM events WHERE org = k LIMIT 1)');
--> (answer text, reads_few bool)
--> {1,2,4,5} | t
SELECT k, EXISTS (SELECT FROM events WHERE org = k), EXISTS (SELECT FROM events WHERE org = k AND id > 47995), (SELECT org FROM events WHERE org = k AND at IS NULL LIMIT 1), k IN (SELECT org FROM events) FROM unnest(ARRAY[1, 3, 7, NULL]) k;
--> (k int4, exists bool, exists bool, org int4, ?column? bool)
--> 1 | t | f | NULL | t
--> 3 | f | f | NULL | NULL
--> 7 | t | t | 7 | t
--> NULL | f | f | NULL | NULL
SELECT k FROM unnest(ARRAY[1, 3, 7, NULL]) k WHERE k IN (SELECT org FROM events WHERE id > 47995);
--> (k int4)
--> 7
SELECT k FROM unnest(ARRAY[1, 3, 7, NULL]) k WHERE NOT EXISTS (SELECT FROM events WHERE org = k AND id > 47995);
--> (k int4)
--> 1
--> 3
--> NULL
SELECT k FROM unnest(ARRAY[1, 3, 7, NULL]) k WHERE k NOT IN (SELECT org FROM events);
--> (k int4)
SELECT k FROM unnest(ARRAY[1, 3, 7, NULL]) k WHERE EXISTS (SELECT FROM events WHERE org = k OFFSET 4799);
--> (k int4)
--> 1
--> 7
