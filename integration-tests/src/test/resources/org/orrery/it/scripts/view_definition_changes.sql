-- The definitions of views while the tables beneath them gain and rename columns.
CREATE DOMAIN amount AS int;
CREATE TABLE a (x int, y int, z amount);
CREATE TABLE b (x int, v int);
CREATE VIEW aliased AS SELECT j.z, j.v FROM (a CROSS JOIN b) j(ax, ay);
CREATE VIEW merged AS SELECT * FROM (a NATURAL JOIN b) j;
CREATE VIEW whole AS SELECT (a).y FROM a WHERE EXISTS (SELECT FROM a WHERE ROW(a.*) IS NULL);
CREATE VIEW converted AS SELECT z + 1 AS more, z::int AS plain, to_json(z) AS kept FROM a GROUP BY z, z ORDER BY z, z DESC;
CREATE VIEW nameless AS SELECT * FROM (SELECT 'x') s;
CREATE VIEW listed AS SELECT y FROM a WHERE (x, y) < (SELECT 1, 2) UNION VALUES (1);
SELECT viewname, definition FROM pg_views WHERE schemaname = current_schema ORDER BY 1;
--> (viewname name, definition text)
--> aliased | « SELECT j.z,¶    j.v¶   FROM (a¶     CROSS JOIN b) j(ax, ay, z, x, v);»
--> converted | « SELECT ((a.z)::integer + 1) AS more,¶    (a.z)::integer AS plain,¶    to_json(a.z) AS kept¶   FROM a¶  GROUP BY a.z¶  ORDER BY a.z;»
--> listed | « SELECT a.y¶   FROM a¶  WHERE ((a.x, a.y) < ( SELECT 1,¶            2))¶UNION¶ SELECT "*VALUES*".column1 AS y¶   FROM (VALUES (1)) "*VALUES*";»
--> merged | « SELECT j.x,¶    j.y,¶    j.z,¶    j.v¶   FROM (a¶     JOIN b USING (x)) j;»
--> nameless | « SELECT s."?column?"¶   FROM ( SELECT 'x'::text AS "?column?") s;»
--> whole | « SELECT a.y¶   FROM a¶  WHERE (EXISTS ( SELECT¶           FROM a a_1¶          WHERE (ROW(a_1.x, a_1.y, a_1.z) IS NULL)));»
SELECT * FROM nameless;
--> (?column? text)
--> x

ALTER TABLE a ADD COLUMN v int;
ALTER TABLE a RENAME y TO w;
ALTER TABLE a RENAME x TO first;
SELECT viewname, definition FROM pg_views WHERE schemaname = current_schema ORDER BY 1;
--> (viewname name, definition text)
--> aliased | « SELECT j.z,¶    j.v¶   FROM (a¶     CROSS JOIN b) j(ax, ay, z, v_1, x, v);»
--> converted | « SELECT ((a.z)::integer + 1) AS more,¶    (a.z)::integer AS plain,¶    to_json(a.z) AS kept¶   FROM a¶  GROUP BY a.z¶  ORDER BY a.z;»
--> listed | « SELECT a.w AS y¶   FROM a¶  WHERE ((a.first, a.w) < ( SELECT 1,¶            2))¶UNION¶ SELECT "*VALUES*".column1 AS y¶   FROM (VALUES (1)) "*VALUES*";»
--> merged | « SELECT j.x,¶    j.w AS y,¶    j.z,¶    j.v¶   FROM (a a(x, w, z, v)¶     JOIN b USING (x)) j(x, w, z, v_1, v);»
--> nameless | « SELECT s."?column?"¶   FROM ( SELECT 'x'::text AS "?column?") s;»
--> whole | « SELECT a.w AS y¶   FROM a¶  WHERE (EXISTS ( SELECT¶           FROM a a_1¶          WHERE (ROW(a_1.first, a_1.w, a_1.z) IS NULL)));»
CREATE DOMAIN counted AS int;
CREATE VIEW of_domain AS SELECT 1::counted AS a;
CREATE OR REPLACE VIEW of_domain AS SELECT 1 AS a;
--> ERROR | 42P16 | cannot change data type of view column "a" from counted to integer
