-- A subquery with a few rows for each outer row looks them up for many outer rows at once.
CREATE TABLE buyers AS SELECT nullif(g, 7) AS id, md5(g::text)::uuid AS code, g % 5 AS level FROM generate_series(1, 300) g;
--> 300 rows
CREATE TABLE sales (id int PRIMARY KEY, buyer int, code uuid, amount int, note text);
INSERT INTO sales SELECT g, b, md5(b::text)::uuid, nullif(g % 11, 10), CASE b WHEN 150 THEN 'x' ELSE (g % 9)::text END
  FROM generate_series(1, 100000) g, nullif(3 + g * 7919 % 24989, 9) b;
--> 100000 rows
CREATE INDEX ON sales (buyer);
CREATE INDEX ON sales (code, amount);
CREATE TABLE parts (LIKE sales) PARTITION BY RANGE (id);
CREATE TABLE early PARTITION OF parts FOR VALUES FROM (0) TO (10000);
CREATE TABLE late PARTITION OF parts DEFAULT;
INSERT INTO parts SELECT * FROM sales WHERE buyer < 3000;
--> 11989 rows
CREATE INDEX ON parts (buyer);
CHECKPOINT;
UPDATE sales SET amount = amount + 1 WHERE buyer BETWEEN 20 AND 30;
--> 44 rows

CREATE TABLE shapes (name, query) AS VALUES
  ('last', 'SELECT amount FROM sales WHERE buyer = b.id ORDER BY id DESC LIMIT 1'),
  ('second', 'SELECT id FROM sales WHERE code = b.code ORDER BY amount, id LIMIT 1 OFFSET 1'),
  ('nearest', 'SELECT id FROM sales WHERE buyer = b.id ORDER BY abs(amount - b.level), id LIMIT 1'),
  ('below', 'SELECT max(id) FROM sales WHERE buyer = b.id AND amount < b.level'),
  ('weighted', 'SELECT sum(amount * b.level) FROM sales WHERE buyer = b.id AND id % 3 > 0'),
  ('two keys', 'SELECT count(*) + min(id * b.level) FROM sales WHERE code = b.code AND amount = b.level'),
  ('of the last two', 'SELECT sum(amount) FROM (SELECT amount FROM sales WHERE buyer = b.id ORDER BY id DESC LIMIT 2) s'),
  ('of the last two, numbered', 'SELECT sum(amount) FROM (SELECT amount, row_number() OVER (ORDER BY id DESC) FROM sales WHERE buyer = b.id
    ORDER BY id DESC LIMIT 2) s'),
  ('ties', 'SELECT sum(id) FROM (SELECT id FROM sales WHERE buyer = b.id ORDER BY amount / 4 FETCH FIRST 2 ROWS WITH TIES) s'),
  ('window', 'SELECT sum(n * amount * b.level) FROM (SELECT amount, row_number() OVER (ORDER BY id DESC) AS n FROM sales WHERE buyer = b.id) s'),
  ('joined', 'SELECT o.level + s.id FROM sales s JOIN buyers o ON o.id = s.amount WHERE buyer = b.id AND amount > b.level ORDER BY s.id LIMIT 1'),
  ('padded', 'SELECT sum(s.id * coalesce(o.level, b.level)) FROM sales s LEFT JOIN buyers o ON o.id = s.amount WHERE buyer = b.id'),
  ('nested', 'SELECT sum((SELECT level FROM buyers WHERE id = amount)) FROM (SELECT * FROM sales WHERE buyer = b.id ORDER BY id LIMIT 3) s'),
  ('nested lateral', 'SELECT sum(s.id * coalesce(o.id, -1)) FROM (SELECT * FROM sales WHERE buyer = b.id ORDER BY id LIMIT 3) s
    LEFT JOIN LATERAL (SELECT id FROM buyers WHERE level = amount ORDER BY id LIMIT 2) o ON true'),
  ('limit of its own', 'SELECT sum(id) FROM (SELECT id FROM sales WHERE buyer = b.id ORDER BY id LIMIT b.level) s'),
  ('two outer keys', 'SELECT count(*) FROM sales x JOIN sales y ON x.id % 3 = y.id % 3 WHERE x.buyer = b.id AND y.buyer = b.id + 1'),
  ('two rows out', 'SELECT count(*) FROM sales s WHERE buyer = b.id AND NOT EXISTS (SELECT FROM sales WHERE id = s.id + 1 AND amount > b.level)'),
  ('above its mean', 'SELECT count(*) FROM sales WHERE buyer = b.id AND amount > (SELECT avg(amount) FROM sales WHERE code = b.code)'),
  ('by a subquery', 'SELECT amount FROM sales WHERE id = (SELECT max(id) FROM sales WHERE buyer = b.id)'),
  ('among others', 'SELECT sum(amount) FROM sales WHERE id IN (SELECT amount FROM sales WHERE buyer = b.id)'),
  ('except', 'SELECT sum(amount) FROM (SELECT amount FROM sales WHERE buyer = b.id EXCEPT ALL SELECT amount FROM sales WHERE id = b.id) s'),
  ('computed key', 'SELECT sum(amount * b.level) FROM sales WHERE code = md5(b.id::text)::uuid'),
  ('most frequent', 'SELECT amount / 4 FROM sales WHERE buyer = b.id GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT 1');
--> 23 rows
SELECT name, s.answer, s.answer = l.answer AS same, greatest(s.scans, l.scans) < 10 AS few FROM shapes,
  work_of(format('SELECT sum(b.id * (%s)) FROM buyers b', query), 'sales') s,
  work_of(format('SELECT sum(b.id * x) FROM buyers b LEFT JOIN LATERAL (%s) l (x) ON true', query), 'sales') l ORDER BY name;
--> (name text, answer text, same bool, few bool)
--> above its mean | {(78795)} | t | t
--> among others | {(741053)} | t | t
--> below | {(1451957661)} | t | t
--> by a subquery | {(198084)} | t | t
--> computed key | {(1479211)} | t | t
--> except | {(673687)} | t | t
--> joined | {(1279531251)} | t | t
--> last | {(198084)} | t | t
--> limit of its own | {(3391975844)} | t | t
--> most frequent | {(21086)} | t | t
--> nearest | {(2018228155)} | t | t
--> nested | {(219328)} | t | t
--> nested lateral | {(25264355297)} | t | t
--> of the last two | {(381766)} | t | t
--> of the last two, numbered | {(381766)} | t | t
--> padded | {(19847955405)} | t | t
--> second | {(2138950014)} | t | t
--> ties | {(5443607523)} | t | t
--> two keys | {(1565856681)} | t | t
--> two outer keys | {(238572)} | t | t
--> two rows out | {(64748)} | t | t
--> weighted | {(985985)} | t | t
--> window | {(3664612)} | t | t
SELECT answer, scans < 10 AS few FROM work_of('SELECT sum(id) FILTER (WHERE EXISTS (SELECT FROM sales
  WHERE buyer = b.id AND amount < b.level)) FROM buyers b', 'sales');
--> (answer text, few bool)
--> {(27599)} | t
SELECT answer, scans < 10 AS few FROM work_of('SELECT sum(b.id * (SELECT sum(amount * b.level) FROM parts WHERE buyer = b.id))
  FROM buyers b', 'late');
--> (answer text, few bool)
--> {(1477382)} | t

-- A value fails only if its outer row gets to it.
SELECT count(*) FROM (SELECT FROM buyers b, LATERAL (SELECT sum(note::int * b.level) AS n FROM sales WHERE buyer = b.id) l
  WHERE n >= 0 LIMIT 20) s;
--> (count int8)
--> 20
SELECT sum((SELECT sum(note::int * b.level) FROM sales WHERE buyer = b.id)) FROM buyers b;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
SELECT sum((SELECT amount FROM sales WHERE buyer = b.id AND amount > b.level)) FROM buyers b;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression

-- A key with many rows leaves the rest to single runs.
INSERT INTO sales SELECT -g, 100, NULL, g % 7 FROM generate_series(1, 15000) g;
--> 15000 rows
SELECT sum(b.id * (SELECT id FROM sales WHERE buyer = b.id AND amount > b.level ORDER BY id LIMIT 1)) FROM buyers b;
--> (sum int8)
--> 1103662653

-- Two tables that are tied to one outer value are joined by it. All pairs would take minutes.
SET statement_timeout = '20s';
SELECT sum((SELECT count(*) FROM sales x, sales y WHERE x.code = b.code AND y.code = b.code AND x.amount < y.amount))
  FROM (SELECT md5(g::text)::uuid AS code FROM generate_series(1, 20000) g) b;
--> (sum numeric)
--> 98273
SELECT count(*) FROM generate_series(101, 20000) g
  WHERE EXISTS (SELECT FROM sales x JOIN sales y ON y.amount = x.amount + 3 WHERE x.buyer = g AND y.buyer = g);
--> (count int8)
--> 19900

-- So would all pairs of tables that are tied to different outer values.
SELECT count(*) FROM generate_series(101, 20000) g
  WHERE EXISTS (SELECT FROM sales x JOIN sales y ON y.id % 3 = x.amount WHERE x.buyer = g AND y.buyer = g + 1);
--> (count int8)
--> 19900
SELECT sum((SELECT count(*) FROM sales x JOIN sales y ON y.id % 3 = x.amount WHERE x.buyer = g AND y.buyer = g + 1))
  FROM generate_series(101, 20000) g;
--> (sum numeric)
--> 28971

-- EXISTS goes on behind the rows that it has tried, and tries all on the padded side of a join.
CREATE TABLE visits AS SELECT g AS id, g % 400 AS buyer, g / 400 AS n FROM generate_series(0, 7999) g;
--> 8000 rows
CREATE INDEX ON visits (buyer);
SELECT sum(id) FILTER (WHERE EXISTS (SELECT FROM visits v JOIN sales s ON s.id = v.id WHERE v.buyer = b.id AND s.id > b.id * b.level * 20))
  FROM buyers b;
--> (sum int8)
--> 24470
SELECT sum(id) FILTER (WHERE EXISTS (SELECT FROM sales s LEFT JOIN visits v ON v.buyer = s.buyer AND v.n > s.amount * b.level
  WHERE s.buyer = b.id AND coalesce(v.n, -1) < 0)) FROM buyers b WHERE id > 100;
--> (sum int8)
--> 24313

-- A table without an index is searched a few times, and then kept.
SELECT answer, scans < 12 AS few FROM work_of('SELECT sum((SELECT count(*) FROM visits v JOIN sales s ON s.id = v.n
  WHERE v.id = g / 3 AND s.amount < g % 11)) FROM generate_series(1, 20000) g', 'visits');
--> (answer text, few bool)
--> {(9630)} | t

-- What single runs do not get to is not computed: an arm with a notice, and a branch without an end.
SELECT sum((SELECT max(length(coalesce(s.note, to_tsquery('english', repeat(' ', b.level) || 'the')::text)))
  FROM sales s JOIN sales t ON t.id = s.id + 1 WHERE s.buyer = b.id)) FROM buyers b WHERE id > 100;
--> (sum int8)
--> 200
SELECT sum((SELECT id FROM sales WHERE id = b.id UNION ALL
  SELECT (WITH RECURSIVE r (n) AS (SELECT s.id UNION ALL SELECT n FROM r) SELECT max(n) FROM r) FROM sales s WHERE id = b.id LIMIT 1))
  FROM buyers b WHERE id > 100;
--> (sum int8)
--> 40100

-- A sorted side of a join keeps its order.
SELECT count(*) FROM buyers b WHERE id BETWEEN 10 AND 40 AND ARRAY[id + 2, id + 1, id] =
  ARRAY(SELECT id FROM (SELECT * FROM buyers ORDER BY id DESC) s WHERE id IN (SELECT unnest(ARRAY[b.id + 1, b.id, b.id + 2])));
--> (count int8)
--> 31

-- Long series run alone for each outer row. Their joins do not.
CREATE TABLE levels (at timestamptz NOT NULL, tank int, sale int, buyer int GENERATED ALWAYS AS (sale % 250) STORED);
SELECT created FROM create_hypertable('levels', 'at');
--> (created bool)
--> t
INSERT INTO levels SELECT to_timestamp(g / 5 * 60), g % 5, g * 7919 % 100000 + 1 FROM generate_series(0, 99999) g;
--> 100000 rows
CHECKPOINT;
CREATE INDEX ON levels (tank, at);
SELECT answer, scans < 10 AS few FROM unnest(ARRAY[
  'sum(amount) FROM levels JOIN sales s ON s.id = sale WHERE tank IN (level, 4) AND at BETWEEN t AND t + ''5 min''',
  'amount FROM levels JOIN sales s ON s.id = sale WHERE tank = level AND at < t ORDER BY at DESC LIMIT 1']) q,
  work_of(format('SELECT sum(id * (SELECT %s)) FROM buyers, to_timestamp(id * 3000) t', q), 'sales');
--> (answer text, few bool)
--> {(1989735)} | t
--> {(187305)} | t
SELECT sum(id * (SELECT amount FROM levels JOIN sales s ON s.id = sale WHERE tank = level AND at < t AND amount > 7 ORDER BY at DESC LIMIT 1))
  FROM buyers, to_timestamp(id * 3000) t;
--> (sum int8)
--> 381478

-- The peak of a short time is not searched among all rows in the order of their values.
SELECT sum((SELECT sale FROM levels WHERE at BETWEEN t AND t + '1 min' ORDER BY sale DESC LIMIT 1))
  FROM generate_series(1, 30000) g, to_timestamp(g * 1200) t;
--> (sum int8)
--> 92967007

-- A real-time aggregate is read once for all outer rows.
CREATE MATERIALIZED VIEW peaks WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS
  SELECT time_bucket('1 day', at) AS day, buyer, max(sale) AS peak FROM levels GROUP BY 1, 2 WITH NO DATA;
CALL refresh_continuous_aggregate('peaks', NULL, '1970-01-13Z');
SELECT answer, scans < 10 AS few FROM unnest(ARRAY['peak FROM peaks WHERE buyer = b.id ORDER BY day DESC LIMIT 1',
  'peak FROM peaks WHERE buyer = b.id ORDER BY day LIMIT 1', 'count(*) FROM peaks WHERE buyer = b.id']) q,
  work_of(format('SELECT sum(id * (SELECT %s)) FROM buyers b', q), 'levels');
--> (answer text, few bool)
--> {(2936334326)} | t
--> {(2949150326)} | t
--> {(435652)} | t
