-- Queries over tables that are large enough for plans which few other queries get.
CREATE TABLE readings (id int PRIMARY KEY, device int, at int, v int, tag text, tags text[], doc jsonb);
INSERT INTO readings SELECT g, g % 300, g / 300, g * 7919::bigint % 1009, 'T' || g % 4001, ARRAY[(g % 17)::text], jsonb_build_object('n', g % 5003) FROM generate_series(1, 240000) g;
--> 240000 rows
CREATE INDEX ON readings (device, at);
CREATE INDEX ON readings (lower(tag));
CREATE INDEX ON readings (((doc ->> 'n')::int));
CREATE INDEX ON readings ((tags::int[]));
CREATE TABLE alarms AS SELECT g AS id, g % 300 AS device, g % 790 AS at FROM generate_series(1, 110000) g;
--> 110000 rows
CREATE TABLE devices AS SELECT g AS id, 't' || g * 13 AS tag, g % 7 AS site FROM generate_series(0, 299) g;
--> 300 rows
ALTER TABLE devices ADD PRIMARY KEY (id);
VACUUM ANALYZE readings, alarms, devices;

-- An inequality beside a key, with fewer rows outside than inside.
SELECT count(*) FROM alarms a WHERE EXISTS (SELECT FROM readings r WHERE r.device = a.device AND r.at > a.at + 700);
--> (count int8)
--> 13859
SELECT count(*) FROM alarms a WHERE NOT EXISTS (SELECT FROM readings r WHERE r.device = a.device AND r.at >= a.at + 20);
--> (count int8)
--> 1385

-- Subqueries that look an expression up, for many outer rows.
SELECT sum((SELECT count(*) FROM readings r WHERE lower(r.tag) = d.tag)) FROM devices d;
--> (sum numeric)
--> 17999
SELECT sum((SELECT r.id FROM readings r WHERE lower(r.tag) = d.tag ORDER BY r.v, r.id LIMIT 1 OFFSET d.site)) FROM devices d;
--> (sum int8)
--> 38568544
SELECT md5(string_agg(ARRAY(SELECT r.id FROM readings r WHERE (r.doc ->> 'n')::int = d.id AND r.v > d.site * 100 ORDER BY r.id)::text, '' ORDER BY d.id)) FROM devices d;
--> (md5 text)
--> 727d5b508c7e439ebb65fc636ff4efc4
SELECT count(*), sum(x.id) FROM devices d, LATERAL (SELECT DISTINCT ON (r.device) r.id FROM readings r WHERE lower(r.tag) = d.tag AND r.v > d.site ORDER BY r.device, r.id) x;
--> (count int8, sum int8)
--> 17922 | 2149972429
SELECT sum((SELECT sum(r.v * d.site) FROM readings r WHERE (r.doc ->> 'n')::int = nullif(d.id, 7))) FROM devices d;
--> (sum numeric)
--> 21666497

-- The first rows of joins.
SELECT sum(x.n) FROM devices d, LATERAL (SELECT r.at, s.n FROM readings r, LATERAL (SELECT count(*) AS n FROM generate_series(1, r.v % 5)) s WHERE r.device = d.id AND s.n > 2 ORDER BY r.at DESC LIMIT 3) x;
--> (sum numeric)
--> 3051
SELECT sum(x.at + x.g) FROM devices d, LATERAL (SELECT r.at, g FROM readings r, generate_series(1, r.v % 3) g WHERE r.device = d.id ORDER BY r.at, g LIMIT 4) x;
--> (sum int8)
--> 3559
SELECT sum(x.at) FROM devices d, LATERAL (SELECT r.at FROM readings r LEFT JOIN LATERAL (SELECT e.site FROM devices e WHERE e.id = r.v ORDER BY 1 LIMIT 1) s ON true WHERE r.device = d.id AND s.site IS NULL ORDER BY r.at LIMIT 2) x;
--> (sum int8)
--> 651
SELECT id, doc, n FROM (SELECT *, count(*) OVER (PARTITION BY device) AS n, rank() OVER (PARTITION BY device ORDER BY v) AS place FROM readings) r WHERE place + at > 1590 ORDER BY v, id LIMIT 3;
--> (id int4, doc jsonb, n int8)
--> 239964 | {"n": 4823} | 800
--> 239443 | {"n": 4302} | 800
--> 239687 | {"n": 4546} | 800

-- Ties by keys that are not selected.
SELECT count(*), sum(id) FROM (SELECT id FROM readings ORDER BY v % 500 FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8, sum int8)
--> 712 | 85547166
SELECT count(*), sum(id) FROM (SELECT id FROM readings ORDER BY v % 500 FETCH FIRST 3 ROWS WITH TIES FOR SHARE) s;
--> (count int8, sum int8)
--> 712 | 85547166
SELECT count(*), sum(g) FROM (SELECT generate_series(1, 2) AS g FROM readings ORDER BY v FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8, sum int8)
--> 474 | 711
SELECT count(*), sum(n) FROM (SELECT DISTINCT ON (site, id % 2) id % 2 + 1 AS n FROM devices ORDER BY site, id % 2 FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8, sum int8)
--> 3 | 4
SELECT count(*), count(r) FROM (SELECT random() AS r FROM devices ORDER BY site FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8, count int8)
--> 43 | 43
SELECT count(*), sum(n) FROM (SELECT (SELECT count(*) FROM alarms a WHERE a.device = d.id) AS n FROM devices d ORDER BY site FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8, sum numeric)
--> 43 | 15766
SELECT count(*) FROM ((SELECT id FROM devices ORDER BY site) FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8)
--> 43
SELECT count(*) FROM (SELECT site FROM devices UNION ALL SELECT 0 ORDER BY 1 FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8)
--> 44
SELECT count(*) FROM (SELECT id FROM devices ORDER BY 1 + 1 FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8)
--> 300
SELECT count(*) FROM (SELECT id FROM devices WHERE site = 2 ORDER BY site FETCH FIRST 3 ROWS WITH TIES) s;
--> (count int8)
--> 43
SELECT count(*) FROM (SELECT count(*) FROM devices ORDER BY 1 FETCH FIRST 1 ROWS WITH TIES) s;
--> (count int8)
--> 1
SELECT count(*) FROM (VALUES (1), (1), (2) ORDER BY 1 FETCH FIRST 1 ROWS WITH TIES) s;
--> (count int8)
--> 2
SELECT count(*) FROM (SELECT id FROM devices WHERE false ORDER BY site FETCH FIRST 1 ROWS WITH TIES) s;
--> (count int8)
--> 0
SELECT sum((SELECT count(*) FROM (SELECT r.id FROM readings r WHERE r.device = d.id ORDER BY r.v / 100, d.site FETCH FIRST 2 ROWS WITH TIES) s)) FROM devices d;
--> (sum numeric)
--> 23784
SELECT sum(x.id) FROM devices d, LATERAL (SELECT e.id FROM devices e WHERE e.site = d.site ORDER BY d.id FETCH FIRST 2 ROWS WITH TIES) x;
--> (sum int8)
--> 1922271

-- Unions of large parts below sorts, groups and joins.
CREATE VIEW both_tables AS SELECT id, device, at FROM readings UNION ALL SELECT id, device, at FROM alarms UNION ALL SELECT -1, 0, 0;
SELECT count(*), sum(id) FROM (SELECT DISTINCT ON (device) id FROM both_tables ORDER BY device, at DESC, id) s;
--> (count int8, sum int8)
--> 300 | 71955150
SELECT id FROM both_tables ORDER BY at % 91 DESC, id DESC, device LIMIT 3;
--> (id int4)
--> 218399
--> 218398
--> 218397
SELECT site, count(DISTINCT b.id), max(at) FROM both_tables b JOIN devices d ON d.id = b.device GROUP BY 1 ORDER BY 1;
--> (site int4, count int8, max int4)
--> 0 | 34401 | 800
--> 1 | 34400 | 799
--> 2 | 34400 | 799
--> 3 | 34400 | 799
--> 4 | 34400 | 799
--> 5 | 34400 | 799
--> 6 | 33600 | 799
SELECT md5(string_agg(id::text, '' ORDER BY id, device)), percentile_disc(0.5) WITHIN GROUP (ORDER BY id) FROM both_tables;
--> (md5 text, percentile_disc int4)
--> ea331a4da736e8934d8873f68d7c84db | 87500
SELECT count(*) FROM (SELECT id, at FROM both_tables EXCEPT SELECT id, at FROM alarms) s;
--> (count int8)
--> 239863

-- Rows that a function in FROM multiplies.
SELECT t, count(*), sum(v) FROM readings, unnest(tags || ARRAY['x']) t GROUP BY 1 ORDER BY 1 DESC LIMIT 3;
--> (t text, count int8, sum int8)
--> x | 240000 | 120961926
--> 9 | 14118 | 7115586
--> 8 | 14118 | 7115371
SELECT g, count(*) FROM readings LEFT JOIN LATERAL generate_series(1, v % 3) g ON true GROUP BY 1 ORDER BY 1;
--> (g int4, count int8)
--> 1 | 159844
--> 2 | 79922
--> NULL | 80156
SELECT t, count(*) FROM (SELECT unnest(tags) AS t FROM readings) s GROUP BY 1 ORDER BY 1 LIMIT 3;
--> (t text, count int8)
--> 0 | 14117
--> 1 | 14118
--> 10 | 14118

-- Aggregates whose parts are computed by several threads.
SELECT device % 3, avg(make_interval(days => v, secs => at)), sum(v * interval '1 min'), bit_xor(v::bit(12)), range_intersect_agg(int4range(-v, 2000 + at)), cardinality(array_agg(tags)), length(string_agg(tag, ',')), json_array_length(json_agg(v)), length(xmlagg(xmlelement(name v, v))::text), length(jsonb_object_agg(tag, 1)::text) FROM readings GROUP BY 1 ORDER BY 1;
--> (?column? int4, avg interval, sum interval, bit_xor bit, range_intersect_agg int4range, cardinality int4, length int4, json_array_length int4, length int4, length int4)
--> 0 | 504 days 00:39:35.91 | 672030:30:00 | 000110000000 | [0,2000) | 80000 | 457802 | 80000 | 791996 | 46902
--> 1 | 503 days 23:56:49.82 | 671990:54:00 | 000101110010 | [0,2000) | 80000 | 457799 | 80000 | 791992 | 46902
--> 2 | 504 days 00:18:12.86 | 672010:42:00 | 001000000100 | [0,2000) | 80000 | 457799 | 80000 | 791993 | 46902

-- A WITH query of two readers, each of which wants a part of it.
WITH sums AS (SELECT d.site, r.device, sum(r.v) AS total FROM readings r JOIN devices d ON d.id = r.device WHERE r.v > 3 GROUP BY 1, 2) SELECT (SELECT sum(total) FROM sums WHERE site = 1), (SELECT sum(total) FROM sums WHERE site = 2 AND device > 9);
--> (sum numeric, sum numeric)
--> 17338978 | 16532699
WITH places AS (SELECT device, at, rank() OVER (PARTITION BY device ORDER BY v, id) AS place FROM readings) SELECT a.place, b.place FROM places a, places b WHERE a.device = 1 AND a.at = 5 AND b.device = 2 AND b.at = 6;
--> (place int8, place int8)
--> 317 | 605
WITH matched AS (SELECT d.id, a.at FROM devices d LEFT JOIN alarms a ON a.id = d.id * 1000) SELECT (SELECT count(*) FROM matched WHERE at IS NULL), (SELECT count(*) FROM matched WHERE at = 210);
--> (count int8, count int8)
--> 190 | 2
WITH some_ids AS (SELECT device, id FROM alarms UNION SELECT site, id FROM devices) SELECT (SELECT count(*) FROM some_ids WHERE device = 1), (SELECT count(*) FROM some_ids WHERE device = 299);
--> (count int8, count int8)
--> 409 | 366
WITH first_rows AS (SELECT device, id FROM alarms ORDER BY id LIMIT 1000) SELECT (SELECT count(*) FROM first_rows WHERE device = 1), (SELECT count(*) FROM first_rows WHERE device = 299);
--> (count int8, count int8)
--> 4 | 3

-- Branches of an OR that reach the first of three tables; both ends of a group.
SELECT count(*) FROM alarms a JOIN devices d ON d.id = a.device JOIN devices e ON e.id = a.at AND (a.id < 900 AND e.site = 1 OR a.id > 109000 AND e.site = 2);
--> (count int8)
--> 129
SELECT count(*) FROM alarms a WHERE EXISTS (SELECT FROM readings r WHERE r.device = a.device AND (r.at > a.at + 700 OR r.at < a.at - 700));
--> (count int8)
--> 26230
SELECT d.site, min(r.at), max(r.at) FROM devices d JOIN readings r ON r.device = d.id JOIN alarms a ON a.device = d.id WHERE d.id < 3 GROUP BY 1 ORDER BY 1;
--> (site int4, min int4, max int4)
--> 0 | 1 | 800
--> 1 | 0 | 799
--> 2 | 0 | 799

-- Costly functions of values that repeat, whose results are no strings.
SELECT sum(to_date('2024-' || device % 12 + 1, 'YYYY-MM') - date '2024-01-01'), sum(to_number(tags[1], '99')), sum(regexp_count(tags[1], '1')), count(nullif(tags[1] ~ '^1', false)), sum(ln(device + 1::numeric)), max(age(date '2024-01-01' + device, date '2000-01-31')) FROM readings;
--> (sum int8, sum numeric, sum int8, count int8, sum numeric, max interval)
--> 40160000 | 1919978 | 127057 | 112939 | 1131924.6799560543907200 | 24 years 8 mons 26 days

-- An operator that gives NULL for values that are not NULL.
SELECT '{"a": 1}'::jsonb @@ ANY (ARRAY['$.a == "x"', '$.a == 2']::jsonpath[]), '{"a": 1}'::jsonb @@ ALL (ARRAY['$.a == "x"', '$.a == 1']::jsonpath[]), '{"a": 1}'::jsonb @@ ANY (ARRAY['$.a == "x"', '$.a == 1']::jsonpath[]);
--> (?column? bool, ?column? bool, ?column? bool)
--> NULL | NULL | t
