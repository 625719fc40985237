-- Many rows are sorted by a row value field by field; a NULL field is greater than all values.
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE TYPE place AS (m mood, c char(3), n numeric, f float8, i interval, a int[], last int);
CREATE TABLE t AS SELECT g AS id, nullif(g % 3, 1) AS k, nullif('text ' || g % 5, 'text 2') AS s, CASE WHEN g % 17 > 0 THEN (('{glad,sad}'::mood[])[g % 3], repeat('a', g % 2), (ARRAY[1, 1.0, 1e30, 1e30 + 1])[g % 5], ('{0,-0,NaN}'::float8[])[g % 4], ('{1 day,24 h}'::interval[])[g % 7], ARRAY[g % 11], -g)::place END AS p FROM generate_series(1, 2500) g;
--> 2500 rows
SELECT md5(array_agg(id ORDER BY p, id)::text), md5(array_agg(id ORDER BY p DESC NULLS LAST, id)::text) FROM t;
--> (md5 text, md5 text)
--> b15157050df11340d1dd0f9c3f1fd6e4 | 882346cffb3e4ea602f267070cdf5ca3
SELECT md5(array_agg(id)::text) FROM (SELECT id FROM t ORDER BY k, p NULLS FIRST, id DESC) s;
--> (md5 text)
--> d7248c249fcbe2af6b8f96075681e20f
SELECT md5(array_agg(id)::text) FROM (SELECT id FROM t ORDER BY CASE WHEN id > 1100 THEN ROW(k, s) END DESC, id) s;
--> (md5 text)
--> 2b23e16c424f85d1c66c56607bcc089b
SELECT md5(array_agg(id)::text) FROM (SELECT id FROM t ORDER BY ROW(k, k, k, k, k, k, k, k, s, -id)) s;
--> (md5 text)
--> e11124efc2c9733c1a30a82b7ad16d52
SELECT md5(array_agg(id)::text) FROM (SELECT id FROM t ORDER BY CASE WHEN id < 0 THEN p END, id DESC) s;
--> (md5 text)
--> 47f0e0017a47d6dce2dafbd7128c3362
SELECT sum(id * r) FROM (SELECT id, dense_rank() OVER (ORDER BY ROW(s, ROW(k, id % 2))) AS r FROM t) s;
--> (sum numeric)
--> 48448918
SELECT id FROM t ORDER BY CASE WHEN id < 2000 THEN ROW(k) ELSE ROW(k, s) END;
--> ERROR | 42804 | cannot compare record types with different numbers of columns
