-- A row is finished before the next one is computed, where a sequence, a cast or a trigger can tell.

CREATE TABLE numbered (id serial, x int);
CREATE FUNCTION drawn() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN nextval('numbered_id_seq'); END $$;
INSERT INTO numbered SELECT drawn(), g FROM generate_series(1, 3) g RETURNING id, currval('numbered_id_seq');
--> (id serial, currval int8)
--> 1 | 1
--> 2 | 2
--> 3 | 3
INSERT INTO numbered (x) SELECT generate_series(1, 3) RETURNING id, lastval();
--> (id serial, lastval int8)
--> 4 | 4
--> 5 | 5
--> 6 | 6
INSERT INTO numbered (x) VALUES (1), (2) RETURNING id, nextval('numbered_id_seq');
--> (id serial, nextval int8)
--> 7 | 8
--> 9 | 10
UPDATE numbered SET id = DEFAULT WHERE x = 3 RETURNING id, (SELECT currval('numbered_id_seq') + x - 3) AS seen;
--> (id serial, seen int8)
--> 11 | 11
--> 12 | 12
CREATE TABLE checked (id serial CHECK (id = currval('checked_id_seq')), x int);
INSERT INTO checked (x) SELECT generate_series(1, 3);
--> 3 rows

CREATE TABLE counts (n bigint);
CREATE TYPE wish AS (n int);
CREATE FUNCTION counted(wish) RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM counts); END $$;
CREATE CAST (wish AS bigint) WITH FUNCTION counted AS ASSIGNMENT;
CREATE FUNCTION count_now() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE w wish := ROW(1); BEGIN NEW.n := w; RETURN NEW; END $$;
CREATE TRIGGER count_now BEFORE INSERT ON counts FOR EACH ROW EXECUTE FUNCTION count_now();
INSERT INTO counts SELECT generate_series(7, 9) RETURNING n;
--> (n int8)
--> 0
--> 1
--> 2
DROP CAST (wish AS bigint);

CREATE TABLE moving (k int, id int) PARTITION BY LIST (k);
CREATE TABLE moving_1 PARTITION OF moving FOR VALUES IN (1);
CREATE TABLE moving_2 PARTITION OF moving FOR VALUES IN (2);
INSERT INTO moving VALUES (1, 1), (1, 2), (1, 3);
--> 3 rows
CREATE TABLE events (n serial, event text, id int);
CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO events (event, id) VALUES (TG_OP, coalesce(NEW.id, OLD.id)); RETURN NULL; END $$;
CREATE TRIGGER noted AFTER INSERT OR DELETE ON moving FOR EACH ROW EXECUTE FUNCTION noted();
UPDATE moving SET k = 2;
--> 3 rows
SELECT event, id FROM events ORDER BY n;
--> (event text, id int4)
--> DELETE | 1
--> INSERT | 1
--> DELETE | 2
--> INSERT | 2
--> DELETE | 3
--> INSERT | 3
