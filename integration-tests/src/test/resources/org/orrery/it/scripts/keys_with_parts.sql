-- Indexes find equal ranges, arrays, rows and documents, whose order is not that of their bytes.
CREATE TYPE part AS (n numeric, name text);
CREATE TABLE things (id int PRIMARY KEY, span int4range UNIQUE, spans int4multirange, path int[] UNIQUE, at timetz, flags varbit,
  item part UNIQUE, doc jsonb UNIQUE, prices numeric[] UNIQUE, band numrange UNIQUE);
CREATE INDEX ON things (spans);
CREATE INDEX ON things (at);
CREATE INDEX ON things (flags);
INSERT INTO things SELECT g, int4range(g, g + 2), int4multirange(int4range(g / 2, 9000)), ARRAY[g / 10, g] || array_fill(NULL::int, ARRAY[abs(g) % 2]),
    timetz '12:00+01' + g / 2 * interval '1 s', substring(g::bit(16) FOR 14 + abs(g) % 3), (g, 'p')::part, jsonb_build_object('a', g),
    ARRAY[g], numrange(g, g + 1)
  FROM generate_series(-2000, 2000) g;
--> 4001 rows
CHECKPOINT;
UPDATE things SET id = id WHERE id % 5 = 0;
--> 801 rows
CREATE FUNCTION ids_of(query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  found text;
BEGIN
  EXECUTE format('SELECT count(*) || '' '' || sum(id * id) FROM (%s) q', query) INTO found;
  RETURN found;
END $$;

SELECT key, array_agg(ids_of(format(shape, key)) ORDER BY place)
  FROM unnest('{span, spans, path, at, flags, item, doc, prices, band}'::text[]) key, unnest(ARRAY[
    'SELECT id FROM things WHERE %1$s = (SELECT %1$s FROM things WHERE id = -7)',
    'SELECT id FROM things WHERE %1$s = (SELECT %1$s FROM things WHERE id = -7) OR %1$s = (SELECT %1$s FROM things WHERE id = 10)',
    'SELECT id FROM things WHERE %1$s IN (SELECT %1$s FROM things WHERE id BETWEEN -3 AND 9)',
    'SELECT b.id FROM things a LEFT JOIN things b USING (%1$s) WHERE a.id IN (-500, 3, 15)',
    'SELECT (SELECT max(id) FROM things b WHERE b.%1$s = a.%1$s) AS id FROM things a WHERE id BETWEEN -40 AND 50',
    'SELECT l.id FROM things a, LATERAL (SELECT id FROM things b WHERE b.%1$s = a.%1$s ORDER BY id LIMIT 1) l WHERE a.id %% 40 = 1',
    'SELECT id FROM things WHERE %1$s > (SELECT %1$s FROM things WHERE id = -3) ORDER BY %1$s, id LIMIT 9']) WITH ORDINALITY s (shape, place)
  GROUP BY 1 ORDER BY 1;
--> (key text, array_agg _text)
--> at | {"2 85","4 306","13 299","6 501435","91 65612","50 64680001","9 141"}
--> band | {"1 49","2 149","13 299","3 250234","91 65065","50 64778050","9 96"}
--> doc | {"1 49","2 149","13 299","3 250234","91 65065","50 64778050","9 96"}
--> flags | {"1 49","2 149","13 299","5 250378","91 65425","50 64778050","3 21"}
--> item | {"1 49","2 149","13 299","3 250234","91 65065","50 64778050","9 96"}
--> path | {"1 49","2 149","13 299","3 250234","91 65065","50 64778050","9 96"}
--> prices | {"1 49","2 149","13 299","3 250234","91 65065","50 64778050","9 96"}
--> span | {"1 49","2 149","13 299","3 250234","91 65065","50 64778050","9 96"}
--> spans | {"2 85","4 306","13 299","6 501435","91 65612","50 64680001","9 141"}

-- Equal values may be written otherwise.
SELECT id FROM things WHERE span IN ('(-4,-2]', '[5,6]', 'empty') ORDER BY 1;
--> (id int4)
--> -3
--> 5
SELECT id FROM things WHERE path IN ('{0,-4}', '{0,5,NULL}', '[0:1]={0,6}') ORDER BY 1;
--> (id int4)
--> -4
--> 5
SELECT id FROM things WHERE at IN ('12:00:03+01', '11:00:04+00') ORDER BY 1;
--> (id int4)
--> 6
--> 7
SELECT id FROM things WHERE item = (7.00, 'p')::part;
--> (id int4)
--> 7
SELECT id FROM things WHERE item = ANY (ARRAY[(7.00, 'p')::part, (10.0, 'p')::part, NULL]) ORDER BY 1;
--> (id int4)
--> 7
--> 10
SELECT id FROM things WHERE doc = ANY (ARRAY['{"a": 7.0}', '{"a": 1e1}']::jsonb[]) ORDER BY 1;
--> (id int4)
--> 7
--> 10
SELECT id FROM things WHERE prices = '{7.0}' OR band = '[10.0,11.00)' ORDER BY 1;
--> (id int4)
--> 7
--> 10
ALTER TYPE part ADD ATTRIBUTE more int;
SELECT id FROM things WHERE item = (7.0, 'p', NULL)::part;
--> (id int4)
--> 7
