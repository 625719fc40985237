-- Values that drivers send as parameters, and that policies compute, serve as well as literals.
CREATE FUNCTION work_of_prepared(types text, query text, arguments text, OUT answer text, OUT few bool) LANGUAGE plpgsql AS $$
DECLARE
  read_before bigint;
BEGIN
  EXECUTE format('PREPARE asked (%s) AS SELECT array(SELECT x::text FROM (%s) x)', types, query);
  read_before := seq_tup_read + idx_tup_fetch FROM pg_stat_xact_all_tables WHERE relid = 'docs'::regclass;
  EXECUTE format('EXECUTE asked (%s)', arguments) INTO answer;
  few := seq_tup_read + idx_tup_fetch < read_before + 4000 FROM pg_stat_xact_all_tables WHERE relid = 'docs'::regclass;
  DEALLOCATE asked;
END $$;
CREATE TABLE docs (id int PRIMARY KEY, up int, data jsonb, body text, state text);
INSERT INTO docs SELECT g, g * 7919 % 20011, jsonb_build_object('sku', 'k' || g, 'old', 'k' || g + 1), 'w' || g || ' foxes',
  CASE WHEN g % 2 = 0 THEN 'done' ELSE 'new' END FROM generate_series(1, 20000) g;
--> 20000 rows
CREATE INDEX ON docs (up);
CREATE INDEX ON docs ((data ->> 'sku'));
CREATE INDEX ON docs ((data #>> '{old}'));
CREATE INDEX ON docs USING gin (to_tsvector('english', body));
CREATE INDEX ON docs (upper(body)) WHERE state = 'done';
CHECKPOINT;

-- Parameters inside indexed expressions, and as distances.
SELECT answer, few FROM (VALUES
    ('varchar, text', 'SELECT id FROM docs WHERE data ->> $1 = $2', $$'sku', 'k7'$$),
    ('text, text', 'SELECT id FROM docs WHERE data #>> ARRAY[$1] = $2', $$'old', 'k7'$$),
    ('regconfig, text', 'SELECT id FROM docs WHERE to_tsvector($1, body) @@ plainto_tsquery($1, $2)', $$'english', 'w7 fox'$$),
    ('text', 'SELECT id FROM docs ORDER BY data ->> $1 LIMIT 2', $$'sku'$$),
    ('text', 'SELECT id FROM docs WHERE state = $1 ORDER BY upper(body) LIMIT 2', $$'done'$$),
    ('int2', 'SELECT lag(id, $1) OVER (ORDER BY id) FROM docs ORDER BY id LIMIT 3', '2')) c (types, query, arguments),
  work_of_prepared(types, query, arguments);
--> (answer text, few bool)
--> {(7)} | t
--> {(6)} | t
--> {(7)} | t
--> {(1),(10)} | t
--> {(10),(100)} | t
--> {(),(),(1)} | t
-- One statement with other values.
PREPARE by_key AS SELECT array_agg(id) FROM docs WHERE data ->> $1 = $2;
EXECUTE by_key ('sku', 'k7');
--> (array_agg _int4)
--> {7}
EXECUTE by_key ('old', 'k7');
--> (array_agg _int4)
--> {6}
EXECUTE by_key (NULL, 'k7');
--> (array_agg _int4)
--> null
EXECUTE by_key ('sku', 'k8');
--> (array_agg _int4)
--> {8}
DEALLOCATE by_key;

-- Lists of parameters with types of their own.
SELECT answer, few FROM (VALUES
    ('up IN ($1, $2, $3, $4, $5, $6, $7, $8, $9, 10)'),
    ('up IN ($1::int, $2 + 1, NULL)'),
    ('id < 4 AND id NOT IN ($1, $2)'),
    ('id < 4 AND id NOT IN ($1, $9)'),
    ('up = $1 OR up = $2 OR up = $3 OR up = $4 OR up = $5 OR up = $6 OR up = $7 OR up = $8 OR up = $9'),
    ((SELECT '(id, up) IN (' || string_agg(format('($%s, %s)', g % 4 + 1, 7910 + g), ', ') || ')' FROM generate_series(1, 18) g))) c (test),
  work_of_prepared('int2, int2, int2, int2, int4, int4, int4, int8, int8', 'SELECT count(*), sum(id) FROM docs WHERE ' || test,
    '2, 1, 3, 4, 5, 6, 7, 8000000000, NULL');
--> (answer text, few bool)
--> {"(8,39178)"} | t
--> {"(1,2062)"} | t
--> {"(1,3)"} | t
--> {"(0,)"} | t
--> {"(7,28868)"} | t
--> {"(1,1)"} | t
SELECT answer, rows_read < 4000 AS few FROM work_of((SELECT 'SELECT count(*) FROM docs WHERE '
  || string_agg(format('id BETWEEN %s AND %s', 5 * g, 5 * g + 1), ' OR ') FROM generate_series(1, 300) g), 'docs');
--> (answer text, few bool)
--> {(600)} | t

-- The LIMIT of a subquery, with more counts than a plan has variants.
CREATE FUNCTION firsts(kept int, skipped int) RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT count(*) FROM docs d, LATERAL (SELECT FROM docs WHERE up / 30 = d.id ORDER BY md5(body) LIMIT kept OFFSET skipped) x
    WHERE d.id <= 100);
END $$;
SELECT answer, scans < 30 AS few FROM work_of('SELECT firsts(2, 0)', 'docs');
--> (answer text, few bool)
--> {(200)} | t
SELECT firsts(NULL, 0), firsts(0, NULL), firsts(5, 28);
--> (firsts int8, firsts int8, firsts int8)
--> 2998 | 0 | 198
SELECT firsts(-1, 0);
--> ERROR | 2201W | LIMIT must not be negative
SELECT count(*) FROM generate_series(1, 18) n WHERE firsts(n, 0) = 100 * n;
--> (count int8)
--> 18

-- A scan calls a stable function of no row once.
CREATE SEQUENCE calls;
CREATE FUNCTION wanted() RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN PERFORM nextval('calls'); RETURN current_setting('app.state'); END $$;
SET app.state = 'new';
SELECT count(*) FROM docs WHERE state = wanted();
--> (count int8)
--> 10000
SELECT currval('calls');
--> (currval int8)
--> 1
SET app.state = 'gone';
SELECT count(*) FROM docs WHERE state = wanted();
--> (count int8)
--> 0
SELECT answer, rows_read < 4000 AS few FROM unnest(ARRAY['wanted()', '(SELECT wanted())']) value,
  work_of('SELECT lag(id) OVER (ORDER BY id) FROM docs WHERE state <> ' || value || ' ORDER BY id LIMIT 2', 'docs');
--> (answer text, few bool)
--> {(),(1)} | t
--> {(),(1)} | t
-- And not at all for no row.
CREATE FUNCTION failing() RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN RAISE 'not needed'; END $$;
SELECT count(*) FROM docs WHERE CASE WHEN id < 0 THEN state = failing() OR body = (SELECT failing()) END;
--> (count int8)
--> 0

-- A WITH query of settings.
SELECT answer, rows_read < 4000 AS few FROM work_of($$WITH p AS (SELECT 5 AS a, 'k7' AS b)
  SELECT id FROM docs WHERE up IN ((SELECT a FROM p), 6, 7) OR data ->> 'sku' = (SELECT b FROM p) ORDER BY id + 0$$, 'docs');
--> (answer text, few bool)
--> {(7),(5155),(6186),(7217)} | t

-- Semi joins whose rows find a partner at once, late or never.
SELECT count(*) FROM docs a WHERE id <= 3000 AND EXISTS (SELECT FROM docs b WHERE b.id <= 1500 AND b.id % greatest(1, a.id % 2000 - 300) = 0);
--> (count int8)
--> 2801

-- A call in a subquery sees the setting of each outer row.
CREATE FUNCTION tenant() RETURNS int LANGUAGE plpgsql STABLE AS $$ BEGIN RETURN current_setting('app.tenant'); END $$;
SET app.tenant = 1;
SELECT count(*) FILTER (WHERE id = i) FROM generate_series(1, 400) i, LATERAL (SELECT set_config('app.tenant', i::text, false) k) s,
  LATERAL (SELECT id FROM docs WHERE id % 3 = k::int % 3 AND id = tenant() LIMIT 1) d;
--> (count int8)
--> 400

-- A list casts no column that its values have an operator for, and untyped parameters get its type.
SELECT count(*) FROM (VALUES (repeat('x', 70)::varchar), ('b')) v (s) WHERE s IN (current_user, repeat('x', 63)::name);
--> (count int8)
--> 0
SELECT count(*) FROM (VALUES (date '300000-01-01'), ('2020-01-01')) v (d) WHERE d IN (localtimestamp, localtimestamp + '1 day');
--> (count int8)
--> 0
PREPARE named AS SELECT count(*) FROM (VALUES ('docs'::regclass, 'a'::varchar)) v (r, s) WHERE r IN ($1, to_regclass('none')) AND s IN ($2, $3::varchar);
EXECUTE named ('docs', 'a', 'b');
--> (count int8)
--> 1
SELECT parameter_types::text FROM pg_prepared_statements WHERE name = 'named';
--> (parameter_types text)
--> {regclass,"character varying","character varying"}
DEALLOCATE named;
