-- The shown text of a view names whole rows and hidden tables so that it means the same when it is read again.

CREATE TABLE t (a int, b int);
CREATE VIEW v AS SELECT 1 AS c;
CREATE VIEW listed AS SELECT ROW(t, 1)::text AS r, (x, t.*)::text AS s FROM t, (SELECT 1 AS z) x;
SELECT pg_get_viewdef('listed');
--> (pg_get_viewdef text)
--> « SELECT (ROW(t.*::t, 1))::text AS r,¶    (ROW(x.*::record, t.a, t.b))::text AS s¶   FROM t,¶    ( SELECT 1 AS z) x;»
CREATE VIEW in_values AS SELECT l.* FROM t, LATERAL (VALUES (t, tableoid)) l;
SELECT pg_get_viewdef('in_values');
--> (pg_get_viewdef text)
--> « SELECT l.column1,¶    l.column2¶   FROM t,¶    LATERAL ( VALUES (t.*::t,t.tableoid)) l;»
CREATE VIEW system_column AS SELECT tableoid > 0 AS known FROM t, v;
SELECT pg_get_viewdef('system_column');
--> (pg_get_viewdef text)
--> « SELECT (t.tableoid > (0)::oid) AS known¶   FROM t,¶    v;»
CREATE VIEW hidden AS SELECT t.b, j.a FROM t, (t CROSS JOIN v) j(a);
SELECT pg_get_viewdef('hidden');
--> (pg_get_viewdef text)
--> « SELECT t.b,¶    j.a¶   FROM t,¶    (t t_1¶     CROSS JOIN v) j;»
