-- Storage keeps what expressions give for sealed strings. Later statements need other rows of the same blocks.
CREATE TABLE events (id int, device int, kind int, doc jsonb, line text, tags text[], state varchar(40));
INSERT INTO events
  SELECT g, g % 50, g % 3,
    CASE WHEN g % 97 > 0 THEN jsonb_build_object('id', md5(g::text), 'site', CASE WHEN g % 7 > 0 THEN 'site' || g % 11 END,
      'n', g * 7919 % 1000, 'price', round(g % 500 / 4.0, g % 3), 'deep', jsonb_build_object('a', g % 5, 'b', jsonb_build_array(g % 4, g % 9)),
      'v', CASE g % 3 WHEN 0 THEN (g % 200)::text WHEN 1 THEN 'off' ELSE '' END, 'day', '0' || 1 + g % 9 || '/02/2024') END,
    CASE WHEN g % 89 > 0 THEN 'GET /' || g % 13 || '/' || md5(g::text) END, ARRAY[(g % 17)::text, g::text], (g * 31 % 9973)::text
  FROM generate_series(1, 14000) g;
--> 14000 rows
CREATE TABLE devices (device int PRIMARY KEY, plant int, note text);
INSERT INTO devices SELECT g, g % 4, 'note' || g FROM generate_series(5, 60) g;
--> 56 rows
CHECKPOINT;

CREATE TABLE expressions (e text);
INSERT INTO expressions VALUES ($$(doc ->> 'n')::int$$), ($$(doc ->> 'n')::float8$$), ($$(doc -> 'price')::numeric$$),
  ($$(doc ->> 'price')::numeric(9, 1)$$), ($$(doc ->> 'price')::numeric(9, 2)$$), ($$doc ->> 'site'$$), ($$doc -> 'site'$$),
  ($$doc -> 'deep' ->> 'a' || (doc -> 'deep' -> 'b' ->> 1)$$), ($$doc @> '{"deep": {"b": [3]}}'$$), ($$doc @? '$.n ? (@ > 500)'$$),
  ($$CASE WHEN kind = 0 THEN (doc ->> 'v')::int ELSE -1 END$$), ($$CASE WHEN doc ->> 'v' ~ '^\d' THEN (doc ->> 'v')::int END$$),
  ($$nullif(nullif(doc ->> 'v', ''), 'off')::int$$), ($$coalesce(doc ->> 'site', split_part(line, '/', 2))$$), ($$doc ->> 'site' IS NULL$$),
  ($$line LIKE '%ab%'$$), ($$line LIKE '%ac%' OR line ILIKE '%AD%'$$), ($$line LIKE ANY (ARRAY['%a', '%b'])$$), ($$line > 'GET /5'$$),
  ($$substring(line, '/(\d+)/')$$), ($$upper(line)$$), ($$tags[1]$$), ($$'3' = ANY (tags)$$), ($$(tags::int[])[2] + state::int$$),
  ($$state::int + (SELECT max(plant) FROM devices)$$), ($$length(line) + device$$);
--> 26 rows
CREATE FUNCTION answers(form text, conditions text[]) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  query text;
  answer text;
  together text := '';
BEGIN
  FOR query IN SELECT format(form, e, c) FROM expressions, unnest(conditions) WITH ORDINALITY u (c, place) ORDER BY place, e COLLATE "C" LOOP
    EXECUTE 'SELECT sum(hashtext(concat(id, '':'', v))) FROM (' || query || ') q' INTO answer;
    together := md5(concat(together, answer));
  END LOOP;
  RETURN together;
END $$;

SELECT answers('SELECT id, %s AS v FROM events WHERE %s', '{device = 7, device < 9, device = 8}');
--> (answers text)
--> 50e5dc77273c27c193b4fbddfbdb8a14
-- With a few rows gone, a scan moves the others together.
DELETE FROM events WHERE id % 211 = 0;
--> 66 rows
SELECT answers('SELECT id, %s AS v FROM events WHERE %s', '{device = 7, device > 40, device = 45}');
--> (answers text)
--> d6a05ab9e8a06d532877392252fd7cce
BEGIN;
DELETE FROM events WHERE id % 101 = 1;
--> 138 rows
UPDATE events SET doc = doc || '{"n": 1, "site": "new"}', line = 'ab' WHERE id % 301 = 2;
--> 47 rows
SELECT answers('SELECT id, %s AS v FROM events WHERE %s', '{kind = 0}');
--> (answers text)
--> 057e4c3e0b9a724fb6975d1582abba28
ROLLBACK;
SELECT answers('SELECT id, %s AS v FROM events WHERE %s', '{kind = 0, true, id > 5000}');
--> (answers text)
--> f22a3fca4ca99bf5bbfa95bf59378b2e
SELECT answers('SELECT id, kind AS v FROM events WHERE hashtext((%s)::text) %% 3 = %s', '{0, 1, (SELECT min(plant) FROM devices)}');
--> (answers text)
--> 69f6dc4d2886d863fbbf90710db69154
SELECT answers('SELECT id, %s AS v FROM events %s', '{JOIN devices USING (device) WHERE plant = 1, FULL JOIN devices USING (device)}');
--> (answers text)
--> 2dce54273d8b417eb3c99e23a01d855c
SELECT answers('SELECT id, concat(%1$s, lag(%1$s) OVER (ORDER BY id)) AS v FROM events WHERE %2$s', '{state > ''9''}');
--> (answers text)
--> bf6066bc547faa3d23c02d05522ef001
SELECT answers('SELECT id, line AS v FROM events ORDER BY hashtext((%s)::text), id LIMIT %s', '{5}');
--> (answers text)
--> 19e4fcd585493a21f76d4df6c4182e47

-- Rows that a guard has left out still fail for a query that needs them.
SELECT sum((doc ->> 'v')::int) FROM events WHERE kind = 0;
--> (sum int8)
--> 457368
SELECT sum((doc ->> 'v')::int) FROM events WHERE kind = 0 OR id = 13999;
--> ERROR | 22P02 | invalid input syntax for type integer: "off"

-- Parameters count by their values, and settings are read each time.
PREPARE field (text) AS SELECT count(DISTINCT doc ->> $1) FROM events;
EXECUTE field('site');
--> (count int8)
--> 11
EXECUTE field('n');
--> (count int8)
--> 1000
SELECT count(*) FROM events WHERE extract(month FROM (doc ->> 'day')::date) = 2;
--> (count int8)
--> 1533
SET DateStyle = 'ISO, DMY';
SELECT count(*) FROM events WHERE extract(month FROM (doc ->> 'day')::date) = 2;
--> (count int8)
--> 13790
RESET DateStyle;
SET app.field = 'site';
SELECT count(DISTINCT doc ->> current_setting('app.field')) FROM events;
--> (count int8)
--> 11
SET app.field = 'v';
SELECT count(DISTINCT doc ->> current_setting('app.field')) FROM events;
--> (count int8)
--> 202
SELECT sum(length(line::bytea::text)) FROM events;
--> (sum int8)
--> 1108518
SET bytea_output = 'escape';
SELECT sum(length(line::bytea::text)) FROM events;
--> (sum int8)
--> 540482
CREATE FUNCTION rated(doc jsonb) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN doc -> 'n'; END $$;
SELECT sum(rated(doc)) FROM events;
--> (sum int8)
--> 6894281
CREATE OR REPLACE FUNCTION rated(doc jsonb) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN 1; END $$;
SELECT sum(rated(doc)) FROM events;
--> (sum int8)
--> 13934

-- Joins do without the columns that only conditions read.
SELECT count(*), sum(a.kind), sum(b.device) FROM events a JOIN events b ON a.state = b.state AND a.tags < b.tags
  WHERE a.line LIKE '%a%' AND b.line LIKE '%b%' AND b.tags[1] <> '2' AND a.kind < 2 AND b.device > 1;
--> (count int8, sum int8, sum int8)
--> 1791 | 887 | 45580
SELECT count(*), sum(a.kind), max(a.line) FROM events a WHERE a.line LIKE '%a%' AND a.kind < 2 AND a.doc ? 'n'
  AND EXISTS (SELECT FROM events b WHERE b.state = a.state AND b.line > a.line AND b.line LIKE '%b%' AND b.device > 1);
--> (count int8, sum int8, max text)
--> 1864 | 933 | GET /7/ff49cc40a8890e6a60f40ff3026d2730
SELECT count(*), sum(a.kind), max(a.line) FROM events a WHERE a.line LIKE '%a%' AND a.kind < 2 AND a.device > 1
  AND NOT EXISTS (SELECT FROM events b WHERE b.id = a.id + 1 AND b.line LIKE '%bc%');
--> (count int8, sum int8, max text)
--> 6874 | 3424 | GET /9/ffd52f3c7e12435a724a8f30fddadd9c
SELECT count(*), count(a.line), sum(b.kind) FROM (SELECT * FROM events WHERE line LIKE '%a%' AND kind < 2) a
  FULL JOIN (SELECT * FROM events WHERE line LIKE '%b%' AND kind > 0) b USING (state);
--> (count int8, count int8, sum int8)
--> 11275 | 8899 | 12783

-- A new column of the same name has other strings.
SELECT sum(state::int) FROM events;
--> (sum int8)
--> 69074085
ALTER TABLE events DROP state, ADD state varchar(40) DEFAULT '1';
SELECT sum(state::int) FROM events;
--> (sum int8)
--> 13934
