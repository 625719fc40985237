-- A volatile value or subscript of an assignment to a part is computed once.
CREATE SEQUENCE s;
CREATE TYPE triple AS (x bigint, y bigint, z bigint);
CREATE TYPE nest AS (items triple[], n int);
CREATE TABLE parts (c triple, r triple[], deep nest[], n bigint[]);
INSERT INTO parts (c.x, c.y, c.z) VALUES (nextval('s'), nextval('s'), nextval('s')) RETURNING c;
--> (c triple)
--> (1,2,3)
UPDATE parts SET r[1].x = nextval('s'), r[1].y = greatest(nextval('s'), 0), r[2].z = (SELECT 7) RETURNING r;
--> (r _triple)
--> {"(4,5,)","(,,7)"}
ALTER SEQUENCE s RESTART;
UPDATE parts SET r[nextval('s')].z = 9 RETURNING r;
--> (r _triple)
--> {"(4,5,9)","(,,7)"}
UPDATE parts SET deep[nextval('s')].items[nextval('s')].y = greatest(nextval('s'), 0) RETURNING deep;
--> (deep _nest)
--> [2:2]={"(\"[3:3]={\"\"(,4,)\"\"}\",)"}
UPDATE parts SET n[nextval('s')] = nextval('s') RETURNING n;
--> (n _int8)
--> [5:5]={6}
UPDATE parts SET c.x = (SELECT (c).z), c.y = (SELECT (c).x), r[(SELECT (c).y)].x = 0 RETURNING c, r;
--> (c triple, r _triple)
--> (3,1,3) | {"(4,5,9)","(0,,7)"}

-- A subquery in a view's column reads the row that it is named for.
CREATE TABLE stock (id int PRIMARY KEY, amount int, note text);
CREATE VIEW counted AS SELECT note, amount, id, (SELECT count(*) FROM generate_series(1, 9) g WHERE g <= amount) AS n FROM stock;
CREATE VIEW doubled AS SELECT id, amount, note, (SELECT 2 * n) AS m FROM counted;
INSERT INTO stock VALUES (1, 1), (2, 2);
--> 2 rows
INSERT INTO counted (id, amount) VALUES (1, 5) ON CONFLICT (id) DO UPDATE SET note = counted.n || ' ' || excluded.n RETURNING note;
--> (note text)
--> 1 5
INSERT INTO counted (id, amount) VALUES (1, 6) ON CONFLICT (id) DO UPDATE SET note = excluded::text WHERE excluded.n = 6 RETURNING note;
--> (note text)
--> (,6,1,6)
INSERT INTO counted (id, amount) VALUES (1, 7) ON CONFLICT (id) DO UPDATE SET note = (SELECT excluded.n) RETURNING note;
--> (note text)
--> 7
INSERT INTO doubled (id, amount) VALUES (2, 8) ON CONFLICT (id) DO UPDATE SET note = doubled.m || ' ' || excluded.m RETURNING note;
--> (note text)
--> 4 16
