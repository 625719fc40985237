-- A join by the difference of two values, or by the beginning of a text, searches a range.
CREATE TABLE events AS SELECT g AS id, nullif(g * 7 % 500, 21) - 100 AS n, (g * 7 % 500)::bigint AS big,
  timestamptz '2024-03-30 22:00+00' + nullif(g, 9) * interval '61.5 s' AS at, date '2024-01-01' + g % 90 AS day,
  (ARRAY['4', '49', '4930', 'é', 'éa', '49_', 'longer than eight', '4%', E'4\\9', NULL])[g % 10 + 1] || g % 13 AS code
FROM generate_series(1, 1500) g;
--> 1500 rows
CREATE TABLE marks AS SELECT g AS id, nullif(g * 11 % 600, 33) - 150 AS n, (g % 5 - 1)::smallint AS slack,
  timestamptz '2024-03-30 22:00+00' + nullif(g, 4) * interval '123 s' * 7 AS at, date '2024-01-01' + g AS day,
  (ARRAY['4', '49', '493', 'é', '', '49_', 'longer than eight1', '4\%', '_9', NULL, '%1'])[g % 11 + 1] AS prefix
FROM generate_series(1, 110) g;
--> 110 rows
ANALYZE;

-- Integers and dates
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON abs(e.n - m.n) <= 2;
--> (count int8, sum int8)
--> 1359 | 56007837
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON 3 > abs(m.n - e.big);
--> (count int8, sum int8)
--> 1233 | 56978265
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON e.n - m.n BETWEEN -7 AND -5;
--> (count int8, sum int8)
--> 816 | 34076682
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON abs(e.n - m.n) <= m.slack;
--> (count int8, sum int8)
--> 870 | 36744924
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON abs(e.n - m.n) < e.id % 3;
--> (count int8, sum int8)
--> 360 | 14862464
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON abs(e.n - m.n) < e.id % 3 + m.slack;
--> (count int8, sum int8)
--> 907 | 38028778
SELECT count(*), count(m.id) FROM events e LEFT JOIN marks m ON e.day > m.day AND e.day - m.day < 3;
--> (count int8, count int8)
--> 2950 | 2917
SELECT count(*) FROM events e JOIN marks m ON abs(e.n - m.n) >= 400;
--> (count int8)
--> 12315
SELECT count(*) FROM events e JOIN marks m ON e.big - m.n BETWEEN -9223372036854775808 AND 9223372036854775807;
--> (count int8)
--> 163500
SELECT count(*) FROM events e JOIN marks m ON e.big - m.n BETWEEN -9223372036854775806 AND 9223372036854775806;
--> (count int8)
--> 163500
SELECT count(*) FROM events e JOIN marks m ON abs(e.n - m.n) <= NULL;
--> (count int8)
--> 0

-- Times, across a change of the clocks
SET TimeZone = 'Europe/Berlin';
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON e.at - m.at BETWEEN interval '0' AND interval '123 s';
--> (count int8, sum int8)
--> 318 | 17408430
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON m.at - e.at BETWEEN interval '23:50' AND interval '1 day';
--> (count int8, sum int8)
--> 94 | 742510
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON e.at::timestamp - m.at::timestamp BETWEEN '-1 mon 29 days 23:00' AND '-50 min';
--> (count int8, sum int8)
--> 1020 | 59610465
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON abs(extract(epoch FROM e.at - m.at)) <= 61.5;
--> (count int8, sum int8)
--> 318 | 17391108
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON date_part('epoch', e.at - m.at) BETWEEN -184.5 AND -61.5;
--> (count int8, sum int8)
--> 318 | 17356464
SELECT count(*) FROM events e JOIN marks m ON abs(date_part('epoch', e.at - m.at)) < 'NaN';
--> (count int8)
--> 163391
SELECT count(*) FROM events e JOIN marks m ON abs(extract(epoch FROM e.at - m.at)) < 1e30;
--> (count int8)
--> 163391
SELECT count(*) FROM events e JOIN marks m ON abs(extract(minute FROM e.at - m.at)) < 1;
--> (count int8)
--> 2790
SELECT count(*) FROM events e WHERE NOT EXISTS (SELECT FROM marks m WHERE e.at >= m.at AND e.at - m.at < '5 min');
--> (count int8)
--> 972

-- The same as bounds of a scan for each outer row
CREATE INDEX ON events (n);
CREATE INDEX ON events (at);
CREATE INDEX ON events (day);
SELECT sum(m.id * (SELECT count(*) FROM events e WHERE abs(e.n - m.n) <= m.slack)) FROM marks m;
--> (sum numeric)
--> 48408
SELECT sum(m.id * (SELECT count(*) FROM events e WHERE m.n - e.n BETWEEN 3 AND 9223372036854775806)) FROM marks m;
--> (sum numeric)
--> 5336961
SELECT sum(m.id * (SELECT count(*) FROM events e WHERE e.day - m.day BETWEEN -2147483648 AND 2)) FROM marks m;
--> (sum numeric)
--> 7369215
SELECT sum(m.id * (SELECT count(*) FROM events e WHERE abs(extract(epoch FROM m.at - e.at)) <= 123)) FROM marks m;
--> (sum numeric)
--> 28870
SELECT sum((SELECT e.id FROM events e WHERE e.at - m.at > '123 s' ORDER BY e.at LIMIT 1)) FROM marks m;
--> (sum int8)
--> 79653
SELECT sum((SELECT count(*) FROM events e WHERE e.id < m.slack AND abs(e.n - -186 / m.slack) < 9)) FROM marks m WHERE m.slack <> 0;
--> (sum numeric)
--> 22
SELECT count(*), sum(e.id) FROM marks m JOIN events e ON e.at - m.at BETWEEN '0' AND '123 s' WHERE m.id IN (3, 4, 5);
--> (count int8, sum int8)
--> 6 | 342

-- Beginnings of texts
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON e.code LIKE m.prefix || '%';
--> (count int8, sum int8)
--> 47060 | 1959528315
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON starts_with(e.code, m.prefix);
--> (count int8, sum int8)
--> 33680 | 1384848395
SELECT count(*), sum(e.id * m.id) FROM events e JOIN marks m ON e.code LIKE m.prefix;
--> (count int8, sum int8)
--> 3800 | 163313135
SELECT count(*), count(e.id) FROM marks m LEFT JOIN events e ON m.prefix || '1' LIKE e.code || '%';
--> (count int8, count int8)
--> 2560 | 2520

-- IS TRUE
SELECT count(*), count(m.id) FROM events e LEFT JOIN marks m ON (e.n = m.n AND m.slack > 0) IS TRUE;
--> (count int8, count int8)
--> 1500 | 162
SELECT count(*) FROM events e JOIN marks m ON NOT ((e.n = m.n) IS TRUE);
--> (count int8)
--> 164733
SELECT count(*) FROM events e JOIN marks m ON e.id = m.slack AND (e.n = -93 / m.slack) IS TRUE;
--> (count int8)
--> 22
