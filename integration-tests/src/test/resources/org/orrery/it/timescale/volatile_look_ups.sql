-- The value of a volatile subquery is looked up, and leaves out chunks.
CREATE TABLE readings (time int NOT NULL, id int, value int);
SELECT created FROM create_hypertable('readings', by_range('time', 10000));
--> (created bool)
--> t
CREATE INDEX ON readings (id);
INSERT INTO readings SELECT g, g * 7919 % 40009, g FROM generate_series(0, 39999) g;
--> 40000 rows
CHECKPOINT;
CREATE FUNCTION chosen() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN 39595; END $$;

SELECT condition, answer, rows_read < 4000 AS few
  FROM unnest(ARRAY['id = (SELECT chosen())', 'id IN (SELECT chosen())', 'time > (SELECT chosen())',
    'time = (SELECT (random() * 39999)::int)', 'time IN (SELECT g * 100 + (random() * 99)::int FROM generate_series(1, 3) g)']) condition,
  work_of('SELECT count(value) FROM readings WHERE ' || condition, 'readings');
--> (condition text, answer text, few bool)
--> id = (SELECT chosen()) | {(1)} | t
--> id IN (SELECT chosen()) | {(1)} | t
--> time > (SELECT chosen()) | {(404)} | t
--> time = (SELECT (random() * 39999)::int) | {(1)} | t
--> time IN (SELECT g * 100 + (random() * 99)::int FROM generate_series(1, 3) g) | {(3)} | t

-- A function may give any number of rows, so they do not become an array, which would have to fit into memory.
CREATE FUNCTION several() RETURNS SETOF int LANGUAGE sql AS 'SELECT generate_series(1, 3)';
SELECT answer, rows_read < 4000 AS few FROM work_of('SELECT count(value) FROM readings WHERE time IN (SELECT several())', 'readings');
--> (answer text, few bool)
--> {(3)} | f
