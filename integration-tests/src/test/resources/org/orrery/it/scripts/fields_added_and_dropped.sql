-- A stored query sees the fields that the rows of its functions had then.
CREATE TABLE parts (spare int, a int, b text);
INSERT INTO parts VALUES (0, 1, 'x');
--> 1 row
CREATE TABLE stock (c int, z int);
INSERT INTO stock VALUES (7, 8);
--> 1 row
CREATE TYPE pair AS (spare int, l int, r int);
CREATE TABLE pairs (ps pair[]);
INSERT INTO pairs VALUES ('{"(0,1,2)"}');
--> 1 row
CREATE FUNCTION all_parts() RETURNS SETOF parts LANGUAGE sql AS 'SELECT * FROM parts';
CREATE VIEW joined AS SELECT a, c, z FROM all_parts() NATURAL JOIN stock;
CREATE VIEW counted AS SELECT x, y, n FROM all_parts() WITH ORDINALITY q(s, x, y, n);
CREATE VIEW beside AS SELECT x, n FROM ROWS FROM (all_parts(), generate_series(3, 3)) q(s, x, y, n);
CREATE VIEW namesake AS SELECT c FROM all_parts() q(s, c);
CREATE VIEW whole AS SELECT q FROM all_parts() q;
CREATE VIEW unnested AS SELECT x, l2, r, n FROM pairs, unnest(ps, ps) WITH ORDINALITY q(s, x, r, s2, l2, r2, n);
CREATE VIEW named_join AS SELECT x, w FROM (all_parts() CROSS JOIN stock) j(s, x, y, w);
CREATE VIEW nested_join AS SELECT k, w, m FROM (((SELECT 1 AS a) one JOIN parts USING (a) CROSS JOIN stock) j(a1, s1) CROSS JOIN parts) jj(k, s, y, w, z, s2, m);
CREATE VIEW of_star AS SELECT (parts.*).b, (p.*).y FROM parts, parts p(s, x, y);
CREATE MATERIALIZED VIEW kept AS SELECT n FROM all_parts() WITH ORDINALITY q(s, x, y, n);
--> 1 row
CREATE FUNCTION first_place() RETURNS bigint RETURN (SELECT n FROM all_parts() WITH ORDINALITY q(s, x, y, n));
CREATE TABLE asked (n bigint);
CREATE TABLE told (n bigint);
CREATE RULE tell AS ON INSERT TO asked WHERE (new.*).n IN (SELECT n FROM all_parts() WITH ORDINALITY q(s, x, y, n)) DO INSERT INTO told SELECT q.n FROM all_parts() WITH ORDINALITY q(s, x, y, n);
SELECT pg_get_viewdef('counted'), pg_get_viewdef('joined'), pg_get_viewdef('unnested'), pg_get_function_sqlbody('first_place'::regproc);
--> (pg_get_viewdef text, pg_get_viewdef text, pg_get_viewdef text, pg_get_function_sqlbody text)
--> « SELECT q.x,¶    q.y,¶    q.n¶   FROM all_parts() WITH ORDINALITY q(s, x, y, n);» | « SELECT all_parts.a,¶    stock.c,¶    stock.z¶   FROM (all_parts() all_parts(spare, a, b)¶     CROSS JOIN stock);» | « SELECT q.x,¶    q.l2,¶    q.r,¶    q.n¶   FROM pairs,¶    LATERAL UNNEST(pairs.ps, pairs.ps) WITH ORDINALITY q(s, x, r, s2, l2, r2, n);» | RETURN (SELECT q.n FROM all_parts() WITH ORDINALITY q(s, x, y, n))
ALTER TABLE parts ADD c int DEFAULT 5;
ALTER TYPE pair ADD ATTRIBUTE n int;
SELECT * FROM joined, counted, beside, namesake, whole, unnested, named_join, nested_join, of_star, first_place();
--> (a int4, c int4, z int4, x int4, y text, n int8, x int4, n int4, c int4, q parts, x int4, l2 int4, r int4, n int8, x int4, w int4, k int4, w int4, m int4, b text, y text, first_place int8)
--> 1 | 7 | 8 | 1 | x | 1 | 1 | 3 | 1 | (0,1,x,5) | 1 | 1 | 2 | 1 | 1 | 7 | 1 | 7 | 1 | x | x | 1
SELECT pg_get_viewdef('joined');
--> (pg_get_viewdef text)
--> « SELECT all_parts.a,¶    stock.c,¶    stock.z¶   FROM (all_parts() all_parts(spare, a, b)¶     CROSS JOIN stock);»
ALTER TABLE parts DROP spare;
ALTER TYPE pair DROP ATTRIBUTE spare;
ALTER TABLE parts RENAME b TO label;
ALTER TABLE asked RENAME n TO place;
SELECT * FROM joined, counted, beside, namesake, whole, unnested, named_join, nested_join, of_star, first_place();
--> (a int4, c int4, z int4, x int4, y text, n int8, x int4, n int4, c int4, q parts, x int4, l2 int4, r int4, n int8, x int4, w int4, k int4, w int4, m int4, b text, y text, first_place int8)
--> 1 | 7 | 8 | 1 | x | 1 | 1 | 3 | 1 | (1,x,5) | 1 | 1 | 2 | 1 | 1 | 7 | 1 | 7 | 1 | x | x | 1
REFRESH MATERIALIZED VIEW kept;
INSERT INTO asked VALUES (1), (5);
--> 2 rows
SELECT * FROM kept, told;
--> (n int8, n int8)
--> 1 | 1
ALTER TABLE parts DROP label;
--> ERROR | 2BP01 | cannot drop column label of table parts because other objects depend on it
--> detail: view counted depends on column label of table parts¶view of_star depends on column label of table parts
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
ALTER TYPE pair DROP ATTRIBUTE l;
--> ERROR | 2BP01 | cannot drop column l of composite type pair because other objects depend on it
--> detail: view unnested depends on column l of composite type pair
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
-- The shown texts mean the same.
DO $$ DECLARE v text; BEGIN FOREACH v IN ARRAY '{joined,whole,nested_join,of_star}'::text[] LOOP EXECUTE format('CREATE OR REPLACE VIEW %I AS %s', v, pg_get_viewdef(v)); END LOOP; END $$;
SELECT * FROM joined, counted, beside, namesake, whole, unnested, named_join, nested_join, of_star;
--> (a int4, c int4, z int4, x int4, y text, n int8, x int4, n int4, c int4, q parts, x int4, l2 int4, r int4, n int8, x int4, w int4, k int4, w int4, m int4, b text, y text)
--> 1 | 7 | 8 | 1 | x | 1 | 1 | 3 | 1 | (1,x,5) | 1 | 1 | 2 | 1 | 1 | 7 | 1 | 7 | 1 | x | x
-- A star in a row or in VALUES stands for the fields of its time.
CREATE TYPE size AS (w int, h int);
CREATE TABLE boxes (id int, outer_size size, CHECK (ROW(boxes.*) IS NOT NULL));
CREATE TABLE packed (w int, h int, way int);
CREATE FUNCTION id_of(boxes) RETURNS int IMMUTABLE RETURN ($1).id;
ALTER TABLE boxes ADD CHECK (id_of(ROW(boxes.*)) > 0);
CREATE TRIGGER same BEFORE UPDATE ON boxes FOR EACH ROW WHEN (id_of(ROW(new.*)) > 0 AND ROW(old.*) IS NOT DISTINCT FROM ROW(new.*)) EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE VIEW spread AS SELECT ROW((outer_size).*, 9)::text AS r, k FROM boxes, LATERAL (VALUES ((outer_size).*, 9)) v(w, h, k);
CREATE FUNCTION pack(s size) RETURNS text BEGIN ATOMIC INSERT INTO packed VALUES (s.*, 1); INSERT INTO packed SELECT s.*, 2; UPDATE packed SET (h, w) = ROW(s.*) WHERE way = 2; SELECT ROW(s.*, 9)::text; END;
CREATE TABLE ordered (w int, h int);
CREATE RULE resize AS ON INSERT TO ordered DO UPDATE packed SET (w, h) = ROW(new.*) WHERE way = 1;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'boxes'::regclass AND conname = 'boxes_check';
--> (pg_get_constraintdef text)
--> CHECK ((ROW(id, outer_size) IS NOT NULL))
ALTER TYPE size ADD ATTRIBUTE d int;
ALTER TYPE size RENAME ATTRIBUTE w TO width;
ALTER TABLE boxes ADD note text;
ALTER TABLE boxes RENAME id TO number;
ALTER TABLE ordered ADD d int;
INSERT INTO boxes VALUES (1, (2, 3, 4));
--> 1 row
UPDATE boxes SET note = NULL;
SELECT *, pack((5, 6, 7)) FROM spread;
--> (r text, k int4, pack text)
--> (2,3,9) | 9 | (5,6,9)
INSERT INTO ordered VALUES (8, 9, 10);
--> 1 row
SELECT * FROM packed ORDER BY way;
--> (w int4, h int4, way int4)
--> 8 | 9 | 1
--> 6 | 5 | 2
CREATE TABLE small_boxes (extra int) INHERITS (boxes);
INSERT INTO small_boxes VALUES (1, (2, 3, 4));
--> 1 row
-- New names change neither what a join compares nor what a name means.
CREATE TABLE bins (id int, shelf int);
INSERT INTO bins VALUES (1, 2);
--> 1 row
CREATE FUNCTION all_bins() RETURNS SETOF bins LANGUAGE sql AS 'SELECT * FROM bins';
CREATE VIEW by_id AS SELECT id, z FROM all_bins() NATURAL JOIN (SELECT 1 AS id, 4 AS z) q;
CREATE VIEW by_z AS SELECT z FROM bins CROSS JOIN stock JOIN (SELECT 8 AS z) q USING (z);
CREATE VIEW by_case AS SELECT to_json(q) FROM (SELECT CASE WHEN false THEN 0 ELSE (b).id END FROM (SELECT all_bins() AS b) s) q;
ALTER TABLE bins RENAME id TO z;
SELECT * FROM by_id, by_z, by_case;
--> (id int4, z int4, z int4, to_json json)
--> 1 | 4 | 8 | {"id":1}
SELECT pg_get_viewdef('by_id'), pg_get_viewdef('by_z');
--> (pg_get_viewdef text, pg_get_viewdef text)
--> « SELECT all_bins.id,¶    q.z¶   FROM (all_bins() all_bins(id, shelf)¶     JOIN ( SELECT 1 AS id,¶            4 AS z) q USING (id));» | « SELECT stock.z¶   FROM ((bins bins(z_1, shelf)¶     CROSS JOIN stock)¶     JOIN ( SELECT 8 AS z) q USING (z));»
-- No alias of a user is taken for the numbers of fields.
CREATE VIEW aliased AS SELECT * FROM generate_series(1, 1) s(pg_fields), all_bins() q(a, "pg_fields 1");
SELECT * FROM aliased;
--> (pg_fields int4, a int4, pg_fields 1 int4)
--> 1 | 1 | 2
