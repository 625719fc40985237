-- A subquery or LATERAL sees the setting that its outer row has set, also after many runs.
SET enable_memoize = off;
SET app.tenant = 0;
CREATE TABLE notes (id int PRIMARY KEY, topic int, tenant int);
INSERT INTO notes SELECT g, g % 50, g % 7 FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE VIEW own_notes AS SELECT * FROM notes WHERE tenant = current_setting('app.tenant')::int;
CREATE FUNCTION own_tenant() RETURNS int STABLE LANGUAGE plpgsql AS $$ BEGIN RETURN current_setting('app.tenant'); END $$;
-- The first change comes once the runs have kept their rows.
CREATE VIEW visits AS SELECT g, g % 3 AS topic, set_config('app.tenant', (g / 100 * g % 7)::text, true) FROM generate_series(1, 200) g;
SELECT sum(g * (SELECT sum(id) FROM own_notes n WHERE n.topic = v.topic)) FROM visits v;
--> (sum numeric)
--> 254485682
SELECT sum(g * x) FROM visits v, LATERAL (SELECT sum(id) FROM own_notes n WHERE n.topic = v.topic OFFSET 0) l (x);
--> (sum numeric)
--> 254485682
SELECT sum(g * (SELECT sum(id) FROM notes n WHERE n.id = v.topic + own_tenant())) FROM visits v;
--> (sum numeric)
--> 64988
SELECT sum(g * x) FROM visits v, LATERAL (SELECT sum(id) FROM notes n WHERE n.id = v.topic + own_tenant() OFFSET 0) l (x);
--> (sum numeric)
--> 64988
SELECT sum(g * (SELECT id FROM own_notes n WHERE n.topic = v.topic ORDER BY id LIMIT 1)) FROM visits v;
--> (sum int8)
--> 4057434
SELECT sum(g * x) FROM visits v, LATERAL (SELECT id FROM own_notes n WHERE n.topic = v.topic ORDER BY id LIMIT 1 OFFSET 0) l (x);
--> (sum int8)
--> 4057434
SELECT sum(g * (SELECT id FROM own_notes n WHERE n.id > v.g ORDER BY id LIMIT 1)) FROM visits v;
--> (sum int8)
--> 2812050
SELECT sum(g * x) FROM visits v, LATERAL (SELECT id FROM own_notes n WHERE n.id > v.g ORDER BY id LIMIT 1 OFFSET 0) l (x);
--> (sum int8)
--> 2812050
SELECT sum(g * (SELECT sum(id) FROM own_notes n WHERE n.id BETWEEN v.g AND v.g + 20)) FROM visits v;
--> (sum numeric)
--> 8528865
SELECT sum(g * x) FROM visits v, LATERAL (SELECT sum(id) FROM own_notes n WHERE n.id BETWEEN v.g AND v.g + 20 OFFSET 0) l (x);
--> (sum numeric)
--> 8528865
SELECT sum(g * (SELECT (EXISTS (SELECT FROM own_notes n WHERE n.id BETWEEN v.g AND v.g + 2))::int)) FROM visits v;
--> (sum int8)
--> 17113
SELECT sum(g * x) FROM visits v, LATERAL (SELECT (EXISTS (SELECT FROM own_notes n WHERE n.id BETWEEN v.g AND v.g + 2))::int OFFSET 0) l (x);
--> (sum int8)
--> 17113
SELECT sum(g * (SELECT sum(i * own_tenant()) FROM generate_series(0, v.topic) i)) FROM visits v;
--> (sum numeric)
--> 60198
SELECT sum(g * x) FROM visits v, LATERAL (SELECT sum(i * own_tenant()) FROM generate_series(0, v.topic) i OFFSET 0) l (x);
--> (sum numeric)
--> 60198
-- The same for a sequence that a function reads.
CREATE SEQUENCE turns;
SELECT nextval('turns');
--> (nextval int8)
--> 1
CREATE FUNCTION turn() RETURNS int STABLE LANGUAGE plpgsql AS $$ BEGIN RETURN currval('turns') % 7; END $$;
SELECT sum(x) FROM (SELECT g % 3 AS topic, setval('turns', g) FROM generate_series(1, 100) g) v,
  LATERAL (SELECT sum(id) FROM notes n WHERE n.topic = v.topic AND tenant = turn()) l (x);
--> (sum numeric)
--> 1280508
RESET enable_memoize;
