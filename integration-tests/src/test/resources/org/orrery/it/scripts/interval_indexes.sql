-- An index on an interval finds values and ranges and gives them in order. A day equals 24 hours.
CREATE TABLE calls (id int PRIMARY KEY, took interval);
INSERT INTO calls
SELECT g, CASE g % 4
    WHEN 0 THEN g / 4 * interval '1 day' WHEN 1 THEN g / 4 * interval '24 hours'
    WHEN 2 THEN interval '1 month' - g * interval '1 hour' END
FROM generate_series(1, 5000) g;
--> 5000 rows
CREATE INDEX ON calls (took);
CREATE VIEW answers AS SELECT
  ARRAY(SELECT id FROM calls WHERE took = '2 months' ORDER BY id) AS equal,
  ARRAY(SELECT id FROM calls WHERE took IN ('48 hours', '3 days', NULL) ORDER BY id) AS listed,
  ARRAY(SELECT id FROM calls WHERE took > '1248 days' ORDER BY id) AS above,
  ARRAY(SELECT id FROM calls WHERE took BETWEEN '-3 hours' AND '1 day -20 hours' ORDER BY id) AS around,
  ARRAY(SELECT id FROM calls WHERE took < '1 year' ORDER BY took DESC, id LIMIT 5) AS longest,
  (SELECT id FROM calls ORDER BY took LIMIT 1) AS shortest,
  (SELECT max(took) FROM calls) AS most;
TABLE answers;
--> (equal _int4, listed _int4, above _int4, around _int4, longest _int4, shortest int4, most interval)
--> {240,241} | {8,9,12,13} | {4996,4997,5000} | {1,718,722} | {1436,1437,1432,1433,1428} | 4998 | 1250 days
VACUUM FULL calls;
BEGIN ISOLATION LEVEL SERIALIZABLE;
INSERT INTO calls VALUES (0, '1440 hours');
--> 1 row
TABLE answers;
--> (equal _int4, listed _int4, above _int4, around _int4, longest _int4, shortest int4, most interval)
--> {0,240,241} | {8,9,12,13} | {4996,4997,5000} | {1,718,722} | {1436,1437,1432,1433,1428} | 4998 | 1250 days
COMMIT;
SELECT c.id FROM calls c JOIN (VALUES (interval '2 months'), ('60 days'), ('72 hours'), (NULL)) v (took) USING (took) ORDER BY 1;
--> (id int4)
--> 0
--> 0
--> 12
--> 13
--> 240
--> 240
--> 241
--> 241
SELECT c.id, d.id FROM calls c LEFT JOIN calls d ON d.took = c.took * 2 WHERE c.id IN (3, 4, 120) ORDER BY 1, 2;
--> (id int4, id int4)
--> 3 | NULL
--> 4 | 8
--> 4 | 9
--> 120 | 0
--> 120 | 240
--> 120 | 241

-- Many first rows are equal to a bound that is written differently.
CREATE TABLE equal_spans (id int, span interval, level float8);
INSERT INTO equal_spans SELECT g, CASE WHEN g % 2 = 0 THEN interval '24 h' ELSE '-1 s' END, -(g % 2) FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE INDEX ON equal_spans (span);
CREATE INDEX ON equal_spans (level);
SELECT id FROM equal_spans WHERE span <= '1 day' ORDER BY span DESC, id LIMIT 2;
--> (id int4)
--> 2
--> 4
SELECT id FROM equal_spans WHERE level <= '-0' ORDER BY level DESC, id LIMIT 2;
--> (id int4)
--> 2
--> 4
