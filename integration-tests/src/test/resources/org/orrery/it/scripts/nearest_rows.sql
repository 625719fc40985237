-- The nearest rows come the same whether an index finds them or all rows are sorted.
CREATE EXTENSION btree_gist;
CREATE TABLE places (id int PRIMARY KEY, p point, b box, n int, big int8, f float8, r float4, at timestamptz, day date, kind int);
CREATE INDEX ON places USING gist (p);
CREATE INDEX ON places USING gist (b);
CREATE INDEX ON places USING gist (n);
CREATE INDEX ON places (big);
CREATE INDEX ON places USING gist (f);
CREATE INDEX ON places USING gist (r);
CREATE INDEX ON places USING gist (at);
CREATE INDEX ON places USING gist (day);
INSERT INTO places SELECT g, point(h % 101, h % 97 * 3), box(point(h % 1009, h % 89), point(h % 1009 + g % 7, h % 89 + 2)), h % 700 - 300, 9000000000000000000 + h % 5000,
    h % 9001 / 7.0, h % 9001 / 7.0, timestamptz '2026-01-01Z' + h % 5003 * interval '1 hour', date '2026-01-01' + h % 400, g % 50
  FROM (SELECT g, abs(hashint4(g) / 2) AS h FROM generate_series(1, 3000) g) x;
--> 3000 rows
INSERT INTO places (id, kind) SELECT g, g % 50 + 1 FROM generate_series(3001, 3050) g;
--> 50 rows
INSERT INTO places (id, p, f, r, at) VALUES (4001, '(NaN,1)', 'NaN', 'NaN', 'infinity'), (4002, '(Infinity,1)', 'Infinity', '-Infinity', '-infinity');
--> 2 rows

CREATE FUNCTION differences(round int) RETURNS SETOF text LANGUAGE plpgsql AS $$
DECLARE
  distance text; condition text; few int[]; every int[]; size int; number int := round;
BEGIN
  FOREACH distance IN ARRAY ARRAY['p <-> point(50, 150)', 'point(0.5, 0.5) <-> p', 'p <-> point(-1e6, 1e7)', 'p <-> point ''(NaN,0)''', 'p <-> (SELECT NULL::point)', 'b <-> point(500, 40)',
      'point(2000, 0) <-> b', 'n <-> 17', 'n <-> 100000', 'big <-> 9000000000000002500', 'f <-> 500.25', 'f <-> 1e300', 'f <-> ''-Infinity''', 'r <-> 77.7::float4', 'r <-> 1e12::float4',
      'at <-> ''2026-03-01 00:30Z''', 'at <-> ''infinity''', 'day <-> date ''2026-06-01'''] LOOP
    FOREACH condition IN ARRAY ARRAY['true', 'kind = 7', 'kind = 50', 'n > 20 AND f < 400', 'p <@ box ''(0,0),(40,100)'''] LOOP
      number := number + 1;
      CONTINUE WHEN number % 2 = 0;
      size := (ARRAY[1, 5, 40])[1 + number / 2 % 3];
      EXECUTE format('SELECT ARRAY(SELECT id FROM places WHERE %s ORDER BY %s, id LIMIT %s)', condition, distance, size) INTO few;
      EXECUTE format('SELECT (array_agg(id ORDER BY %2$s, id))[1:%3$s] FROM places WHERE %1$s', condition, distance, size) INTO every;
      IF few IS DISTINCT FROM every THEN
        RETURN NEXT format('%s where %s limit %s', distance, condition, size);
      END IF;
    END LOOP;
  END LOOP;
END $$;

SELECT differences(0);
--> (differences text)
CHECKPOINT;
DELETE FROM places WHERE id % 11 = 0;
--> 277 rows
UPDATE places SET p = point(50, 150.5), n = 17 WHERE id % 500 = 1;
--> 7 rows
SELECT differences(1);
--> (differences text)

SELECT id, p <-> point(20.25, 30.5) AS distance FROM places WHERE id < 4000 ORDER BY 2, 1 LIMIT 3 OFFSET 2;
--> (id int4, distance float8)
--> 2232 | 2.7950849718747373
--> 252 | 4.451123453691213
--> 1603 | 5.273755777432246
SELECT g, (SELECT id FROM places WHERE id < 4000 ORDER BY p <-> point(g * 20, g * 50), id LIMIT 1) FROM (VALUES (1), (NULL), (3), (9)) v (g);
--> (g int4, id int4)
--> 1 | 277
--> NULL | 1
--> 3 | 101
--> 9 | 1934
SELECT id FROM places WHERE id < 4000 ORDER BY at <-> '2026-03-01Z' DESC, id LIMIT 2;
--> (id int4)
--> 3001
--> 3002
SELECT id FROM places WHERE kind > 100 ORDER BY n <-> 5 LIMIT 2;
--> (id int4)
