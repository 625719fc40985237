-- TRUE, FALSE and tests such as IS NULL are never NULL by themselves. Outer joins and unions make them so.

CREATE TABLE devices (id int);
INSERT INTO devices VALUES (1), (2), (3);
--> 3 rows
CREATE TABLE alarms (id int, cleared date);
INSERT INTO alarms VALUES (1, NULL), (2, '2024-01-01');
--> 2 rows
CREATE VIEW flagged AS SELECT id, true AS is_alarmed, cleared IS NULL AS is_open FROM alarms;
SELECT id FROM devices LEFT JOIN flagged USING (id) WHERE is_alarmed IS NOT NULL ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices FULL JOIN flagged USING (id) WHERE is_open IS NOT NULL ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices LEFT JOIN flagged USING (id) WHERE is_open IS NULL ORDER BY id;
--> (id int4)
--> 3
SELECT id FROM devices LEFT JOIN flagged USING (id) WHERE (NOT is_open) IS NOT NULL ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices LEFT JOIN flagged USING (id) WHERE id = 1 OR is_alarmed IS NULL ORDER BY id;
--> (id int4)
--> 1
--> 3
SELECT id, CASE WHEN is_alarmed IS NOT NULL THEN 'yes' ELSE 'no' END FROM devices LEFT JOIN flagged USING (id) ORDER BY id;
--> (id int4, case text)
--> 1 | yes
--> 2 | yes
--> 3 | no
WITH f AS MATERIALIZED (TABLE flagged) SELECT id FROM f RIGHT JOIN devices USING (id) WHERE is_alarmed IS NOT NULL ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices d LEFT JOIN LATERAL (SELECT true AS x FROM alarms a WHERE a.id = d.id LIMIT 1) s ON true WHERE x IS NOT NULL ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM devices LEFT JOIN CAST(id IS NULL AS bool) x ON id = 1 WHERE x IS NOT NULL;
--> (id int4)
--> 1
SELECT is_open, count(*) FROM flagged GROUP BY ROLLUP (is_open) HAVING is_open IS NOT NULL ORDER BY 1;
--> (is_open bool, count int8)
--> f | 1
--> t | 1
WITH RECURSIVE r (x, i) AS (SELECT true, 1 UNION ALL SELECT NULL, i + 1 FROM r WHERE i < 5 AND x IS NOT NULL) SELECT * FROM r ORDER BY i;
--> (x bool, i int4)
--> t | 1
--> NULL | 2
DELETE FROM devices WHERE id IN (SELECT id FROM devices LEFT JOIN flagged USING (id) WHERE is_alarmed IS NOT NULL);
--> 2 rows
TABLE devices;
--> (id int4)
--> 3

-- Rewrites put a flag that cannot be NULL where one stood that can, and the other way round.
INSERT INTO devices VALUES (1), (2);
--> 2 rows
CREATE VIEW device_flags AS SELECT id, is_alarmed, is_open FROM devices LEFT JOIN flagged USING (id);
SELECT is_alarmed, count(*) FROM device_flags GROUP BY is_alarmed HAVING is_alarmed;
--> (is_alarmed bool, count int8)
--> t | 2
SELECT count(*) FILTER (WHERE is_open) FROM devices LEFT JOIN flagged USING (id) WHERE is_alarmed;
--> (count int8)
--> 1
SELECT DISTINCT ON (is_open) is_open, f.id FROM devices d LEFT JOIN flagged f ON f.id = d.id WHERE is_open OR f.id > 1 ORDER BY is_open;
--> (is_open bool, id int4)
--> f | 2
--> t | 1
WITH RECURSIVE r AS (SELECT id, is_alarmed FROM device_flags WHERE is_open UNION SELECT id + 1, id < 2 FROM r WHERE is_alarmed) SELECT * FROM r ORDER BY id;
--> (id int4, is_alarmed bool)
--> 1 | t
--> 2 | t
--> 3 | f
