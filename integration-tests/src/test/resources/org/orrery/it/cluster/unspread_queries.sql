-- Queries that only the leader can read, or that fail.
SELECT span(0, device), count(*) FROM readings WHERE id % 9 = 0 GROUP BY 1 ORDER BY 1;
SELECT sum(n) FROM readings, once(device) n WHERE id % 999 = 0;
SELECT sum(twice(device)) FROM readings WHERE id < 500;
SELECT count(CASE WHEN id < 0 THEN current_setting('no.such') END) FROM readings;
SELECT count(CASE WHEN id = 7 THEN current_setting('no.such') END) FROM readings;
SELECT max((1259 + device * 0)::regclass::text) FROM readings WHERE id % 1000 = 1;
SELECT count(DISTINCT name), mode() WITHIN GROUP (ORDER BY value) FROM readings;
SELECT sum(1 / (id - 299990)) FROM readings;
SELECT sum(1 / (id - 150001)) FROM readings;
SELECT tableoid::regclass, count(ctid) FROM readings GROUP BY 1 ORDER BY 1;
SELECT id FROM readings WHERE 1 / (id - 150001) > 5;

-- A user's mistake with the code XX000 is no fault of the node that meets it.
SELECT max(length(setweight(name::tsvector, (CASE id WHEN 150001 THEN 'x' ELSE 'A' END)::"char"))) FROM readings;
SELECT max(length(setweight(name::tsvector, (CASE id WHEN 299990 THEN 'x' ELSE 'A' END)::"char"))) FROM readings;

-- A subquery runs only when a row reaches it; a large result stays on the leader.
SELECT count(CASE WHEN value < 0 THEN (SELECT id FROM devices) END) FROM readings;
SELECT count(CASE WHEN id = 299990 THEN (SELECT id FROM devices) END) FROM readings;
SELECT sum(CASE WHEN id > 150000 THEN (SELECT max(id) FROM devices) END) FROM readings;
SELECT count(*) FROM readings WHERE value > 99 OR id IN (SELECT id * 2 FROM readings);

-- After some runs this join keeps the function's rows, and reads the table as its left input.
SELECT sum(n) FROM generate_series(1, 40) g, LATERAL (SELECT count(*) AS n FROM unnest(string_to_array('1,2,3', ',')) u
  JOIN (SELECT id::text FROM readings WHERE id BETWEEN g AND g + 2 AND device = g AND small = g) s ON s.id = u) l;
