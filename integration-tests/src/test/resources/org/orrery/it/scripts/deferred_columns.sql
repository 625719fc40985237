-- Filters, joins and top-Ns have a scan decode its other columns for the rows that they leave.
CREATE TABLE events (id int PRIMARY KEY, device int, value float8, amount numeric, kind varchar(9), body text);
INSERT INTO events SELECT g, nullif(g / 150, 7), g * 37 % 1009 / 4.0, g % 89, 'k' || g % 5, nullif(md5(g::text), md5('5000'))
  FROM generate_series(1, 12000) g;
--> 12000 rows
CHECKPOINT;
DELETE FROM events WHERE id BETWEEN 4000 AND 8000 AND id % 13 = 0;
--> 308 rows
UPDATE events SET body = body || '!' WHERE id % 11 = 0;
--> 1062 rows
ALTER TABLE events ADD COLUMN unit text DEFAULT 'C';
CREATE TABLE devices AS SELECT g AS device, 245 + g % 6 AS top FROM generate_series(0, 90) g WHERE g % 17 <> 3;
--> 85 rows
CREATE TABLE zones AS SELECT g % 20 * 4 AS device, g AS zone FROM generate_series(1, 50) g;
--> 50 rows
ANALYZE events, devices, zones;
CREATE FUNCTION digest_of(query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  found text;
BEGIN
  EXECUTE format('SELECT count(*) || '' '' || sum(hashtext(q::text)) FROM (%s) q', query) INTO found;
  RETURN found;
END $$;

SELECT kind, partner, digest_of(format('SELECT * FROM events e %s JOIN %s', kind, partner))
  FROM unnest(ARRAY['INNER', 'LEFT', 'RIGHT', 'FULL']) kind,
    unnest(ARRAY['devices d ON d.device = e.device AND e.value > d.top', 'devices d ON d.device = e.id % 997',
      'zones z ON z.device = e.id % 499 AND e.body < z.zone::text', 'zones z ON z.device = e.device + 0']) partner
  ORDER BY 1, 2;
--> (kind text, partner text, digest_of text)
--> FULL | devices d ON d.device = e.device AND e.value > d.top | 11704 212716341697
--> FULL | devices d ON d.device = e.id % 997 | 11692 139429127526
--> FULL | zones z ON z.device = e.device + 0 | 16065 175648387653
--> FULL | zones z ON z.device = e.id % 499 AND e.body < z.zone::text | 11824 182460153376
--> INNER | devices d ON d.device = e.device AND e.value > d.top | 195 10600319870
--> INNER | devices d ON d.device = e.id % 997 | 1028 -13926014382
--> INNER | zones z ON z.device = e.device + 0 | 7291 -10304630378
--> INNER | zones z ON z.device = e.id % 499 AND e.body < z.zone::text | 264 243177048
--> LEFT | devices d ON d.device = e.device AND e.value > d.top | 11692 212609287722
--> LEFT | devices d ON d.device = e.id % 997 | 11692 139429127526
--> LEFT | zones z ON z.device = e.device + 0 | 16065 175648387653
--> LEFT | zones z ON z.device = e.id % 499 AND e.body < z.zone::text | 11822 183469286482
--> RIGHT | devices d ON d.device = e.device AND e.value > d.top | 207 10707373845
--> RIGHT | devices d ON d.device = e.id % 997 | 1028 -13926014382
--> RIGHT | zones z ON z.device = e.device + 0 | 7291 -10304630378
--> RIGHT | zones z ON z.device = e.id % 499 AND e.body < z.zone::text | 266 -765956058

SELECT digest_of('SELECT * FROM events e ' || rest) FROM unnest(ARRAY[
  'WHERE NOT EXISTS (SELECT FROM devices d WHERE d.device = e.device)',
  'WHERE NOT EXISTS (SELECT FROM devices d WHERE d.device = e.device AND e.body > d.top::text)',
  'WHERE EXISTS (SELECT FROM zones z WHERE z.device = e.device AND e.amount = z.zone)',
  'WHERE id % 1000 = 0 OR device NOT IN (SELECT device FROM devices)',
  'WHERE value + amount > (SELECT max(top) + 80 FROM devices)',
  'WHERE value > (SELECT max(top) FROM devices d WHERE d.device <= e.device)',
  'JOIN zones z ON z.device = e.id % 997 OR z.zone = e.id % 991',
  'JOIN devices d ON d.device = e.device AND e.value + 50 > d.top JOIN devices f ON f.device = e.amount AND e.body < f.top::text',
  'LEFT JOIN devices d USING (device) WHERE coalesce(d.top, 200) < value',
  'JOIN devices d USING (device) ORDER BY value - top DESC, id LIMIT 40',
  'ORDER BY hashtext(id::text), id LIMIT 25']) rest;
--> (digest_of text)
--> 888 -44358473964
--> 2493 -6133701177
--> 82 -2620995051
--> 749 -22786576910
--> 34 13070276862
--> 101 10401164045
--> 1242 37342642040
--> 313 -367226324
--> 381 2636095414
--> 40 605812044
--> 25 1409515301

SELECT digest_of('SELECT * FROM (TABLE events UNION ALL TABLE events) e JOIN devices d ON d.device = e.device AND e.value > d.top');
--> (digest_of text)
--> 390 21200639740
SELECT digest_of('SELECT zone, sum(value), max(body) FROM events e JOIN zones z ON z.device = e.device + 0 GROUP BY 1');
--> (digest_of text)
--> 50 787745219
SELECT digest_of('SELECT top, sum(value) FROM events e JOIN devices d ON d.device = e.device AND e.id % 300 > d.top GROUP BY 1');
--> (digest_of text)
--> 3 -80282865

-- So do nested loops and OFFSET.
SELECT kind, digest_of(format('SELECT * FROM events e %s JOIN zones z ON (e.id + z.zone) %% 2999 = 0 AND e.body > z.zone::text', kind))
  FROM unnest(ARRAY['INNER', 'LEFT', 'RIGHT']) kind ORDER BY 1;
--> (kind text, digest_of text)
--> INNER | 161 -15837682317
--> LEFT | 11692 165290409489
--> RIGHT | 161 -15837682317
SELECT digest_of('SELECT * FROM events e WHERE ' || rest) FROM unnest(ARRAY[
  'EXISTS (SELECT FROM zones z WHERE (e.id + z.zone) % 2999 = 0)',
  'NOT EXISTS (SELECT FROM zones z WHERE (e.id + z.zone) % 51 = 0)',
  'body IS NOT NULL AND device IS NOT NULL AND unit IS NOT NULL']) rest;
--> (digest_of text)
--> 196 16486897206
--> 229 -7552499436
--> 11541 157293102274
SELECT count(*), bool_and(body IS NULL OR body LIKE md5(id::text) || '%') FROM (SELECT * FROM events OFFSET 9000 LIMIT 1500) e;
--> (count int8, bool_and bool)
--> 1500 | t

-- A block without NULL can have rows whose fields are NULL.
CREATE TYPE reading AS (low int, high int);
CREATE TABLE pairs AS SELECT (g, nullif(g % 100, 0))::reading AS pair FROM generate_series(1, 5000) g;
--> 5000 rows
CHECKPOINT;
SELECT count(*) FROM pairs WHERE pair IS NOT NULL;
--> (count int8)
--> 4950
