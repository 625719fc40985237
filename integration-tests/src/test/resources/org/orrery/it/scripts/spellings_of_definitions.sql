-- How options and bounds may be written, and how the catalogs show them.

CREATE TABLE t (a int) WITH (autovacuum_enabled = fal);
CREATE VIEW v WITH (security_barrier = 'Tru', security_invoker = ye) AS SELECT a FROM t;
SELECT reloptions FROM pg_class WHERE oid IN ('t'::regclass, 'v'::regclass) ORDER BY relname;
--> (reloptions _text)
--> {autovacuum_enabled=fal}
--> {security_barrier=Tru,security_invoker=ye}
ALTER VIEW v SET (security_invoker = of);
ALTER VIEW v SET (security_invoker = o);
--> ERROR | 22023 | invalid value for boolean option "security_invoker": o
CREATE DOMAIN whole AS int;
CREATE DOMAIN flag AS bool;
CREATE TABLE listed (a whole) PARTITION BY LIST (a);
CREATE TABLE listed_1 PARTITION OF listed FOR VALUES IN (1, -2, NULL);
CREATE TABLE ranged (a flag, b int, c whole) PARTITION BY RANGE (a, b, c);
CREATE TABLE ranged_1 PARTITION OF ranged FOR VALUES FROM (false, 1, MINVALUE) TO (true, 2, 3);
SELECT pg_get_expr(relpartbound, oid) FROM pg_class WHERE oid IN ('listed_1'::regclass, 'ranged_1'::regclass) ORDER BY relname;
--> (pg_get_expr text)
--> FOR VALUES IN ('1', '-2', NULL)
--> FOR VALUES FROM ('f', 1, MINVALUE) TO ('t', 2, '3')
SELECT makeaclitem(0, 10, 'rule', false)::text LIKE '=/%';
--> (?column? bool)
--> t
