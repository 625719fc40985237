-- The row that cannot be inserted has no system columns; those without a qualifier are the existing row's.
CREATE TABLE t (a int PRIMARY KEY, b text);
INSERT INTO t VALUES (1, 'x');
--> 1 row
INSERT INTO t VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = excluded.tableoid::text;
--> ERROR | 42703 | column excluded.tableoid does not exist
--> position: 65
INSERT INTO t VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = 'z' WHERE excluded.ctid IS NULL;
--> ERROR | 42703 | column excluded.ctid does not exist
--> position: 75
INSERT INTO t VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = 'z' WHERE (excluded).xmin IS NULL;
--> ERROR | 42703 | column excluded.xmin does not exist
--> position: 76
INSERT INTO t VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = (SELECT excluded.cmax::text);
--> ERROR | 42703 | column excluded.cmax does not exist
--> position: 73
INSERT INTO t VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = tableoid::regclass::text
  WHERE ctid = t.ctid AND xmin = t.xmin RETURNING *;
--> (a int4, b text)
--> 1 | t
-- It keeps the row type of the target.
INSERT INTO t VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = pg_typeof(excluded) || ' ' || to_json(excluded)
  WHERE t IS DISTINCT FROM excluded RETURNING *;
--> (a int4, b text)
--> 1 | t {"a":1,"b":"y"}
CREATE VIEW v AS SELECT b AS bb, a AS aa FROM t;
INSERT INTO v VALUES ('w', 1) ON CONFLICT (aa) DO UPDATE SET bb = pg_typeof(excluded) || ' ' || to_json(excluded) RETURNING *;
--> (bb text, aa int4)
--> v {"bb":"w","aa":1} | 1
CREATE TABLE p (a int PRIMARY KEY, b text) PARTITION BY LIST (a);
CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1);
INSERT INTO p VALUES (1, 'x');
--> 1 row
INSERT INTO p VALUES (1, 'y') ON CONFLICT (a) DO UPDATE SET b = tableoid::regclass || excluded.b RETURNING *;
--> (a int4, b text)
--> 1 | p1y
