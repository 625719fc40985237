-- The newest row of each series while rows are in memory, come and go.
CREATE TABLE sensor (id int PRIMARY KEY);
INSERT INTO sensor SELECT generate_series(0, 11);
CREATE TABLE reading (at int, sensor int, value int);
INSERT INTO reading SELECT g / 10, nullif(g % 10, 7), g FROM generate_series(1, 20000) g;
CREATE VIEW newest AS
SELECT s.id, r.at, r.value FROM sensor s LEFT JOIN LATERAL
  (SELECT * FROM reading WHERE sensor = s.id AND at IS NOT NULL ORDER BY at DESC LIMIT 1) r ON true;
SELECT * FROM newest ORDER BY 1;
SELECT sensor, max(at), min(at) FROM reading GROUP BY 1 ORDER BY 1;
SELECT sensor, max(at) FROM reading GROUP BY 1 ORDER BY 1;
-- Late rows, a new series, a row without a time.
INSERT INTO reading SELECT -g, g % 3, 0 FROM generate_series(1, 200) g;
INSERT INTO reading VALUES (5, 10, 1), (NULL, 11, 2), (3000, 1, 3);
SELECT * FROM newest ORDER BY 1;
SELECT sensor, max(at) FROM reading GROUP BY 1 ORDER BY 1;
SELECT DISTINCT ON (sensor) * FROM reading ORDER BY sensor, at DESC NULLS LAST;
SELECT DISTINCT ON (sensor) * FROM reading ORDER BY sensor, at DESC;
SELECT DISTINCT ON (sensor) * FROM reading WHERE at < 1000 ORDER BY sensor, at DESC;
SELECT DISTINCT ON (sensor) * FROM reading WHERE at > 1000 ORDER BY sensor, at;
SELECT DISTINCT ON (sensor) * FROM reading WHERE value < 777 ORDER BY sensor, at DESC NULLS LAST;
BEGIN;
DELETE FROM reading WHERE sensor = 2 AND at > 1500;
SELECT sensor, max(at) FROM reading GROUP BY 1 ORDER BY 1;
ROLLBACK;
SELECT sensor, max(at) FROM reading GROUP BY 1 ORDER BY 1;
DELETE FROM reading WHERE sensor = 4 AND at > 10;
UPDATE reading SET at = 0 WHERE at = 3000;
SELECT sensor, max(at) FROM reading GROUP BY 1 ORDER BY 1;
SELECT * FROM newest ORDER BY 1;
