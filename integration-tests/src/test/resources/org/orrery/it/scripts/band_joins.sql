-- Joins whose partners lie in a range of the other side's values, with and without equal keys.

CREATE TABLE readings (id int, meter int, at timestamptz);
CREATE TABLE periods (id int, meter int, starts timestamptz, ends timestamptz, low int, high bigint);
INSERT INTO readings SELECT i, nullif(i % 7, 6), CASE WHEN i % 101 > 0 THEN timestamptz '2026-01-01Z' + i * interval '3 minutes' END FROM generate_series(1, 3000) i;
--> 3000 rows
INSERT INTO periods SELECT i, nullif(i % 5, 0), CASE WHEN i % 37 > 0 THEN timestamptz '2026-01-01Z' + i * 7 % 200 * interval '1 hour' END, CASE WHEN i % 41 > 0 THEN timestamptz '2026-01-01Z' + (i * 7 % 200 + CASE WHEN i = 51 THEN 90 ELSE i % 4 - 1 END) * interval '1 hour' END, i * 13 % 3300, i * 13 % 3300 + i % 9 FROM generate_series(1, 200) i;
--> 200 rows
ANALYZE;

SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON r.meter = p.meter AND at >= starts AND at < ends;
--> (count int8, sum int8)
--> 244 | 36573099
SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON at BETWEEN starts AND ends;
--> (count int8, sum int8)
--> 2264 | 346016514
SELECT count(*), sum(r.id * p.id) FROM periods p JOIN readings r ON r.id > low AND high >= r.id;
--> (count int8, sum int8)
--> 795 | 138732652
SELECT count(*), count(p.id), sum(r.id) FROM readings r LEFT JOIN periods p ON at > starts AND at <= ends AND r.meter <> p.meter;
--> (count int8, count int8, sum int8)
--> 3227 | 1222 | 4835531
SELECT count(*), count(r.id), sum(p.id) FROM periods p LEFT JOIN readings r ON at >= starts AND at <= ends;
--> (count int8, count int8, sum int8)
--> 2356 | 2264 | 230092
SELECT count(*), count(r.id), count(p.id) FROM periods p FULL JOIN readings r ON r.meter = p.meter AND at >= starts AND at <= ends;
--> (count int8, count int8, count int8)
--> 3137 | 3000 | 394
SELECT count(*), sum(id) FROM readings r WHERE EXISTS (SELECT FROM periods WHERE at BETWEEN starts AND ends);
--> (count int8, sum int8)
--> 1502 | 2258918
SELECT count(*), sum(id) FROM periods p WHERE NOT EXISTS (SELECT FROM readings r WHERE r.meter = p.meter AND at BETWEEN starts AND ends);
--> (count int8, sum int8)
--> 137 | 14054

-- One limit only, computed limits, and ranges that overlap.
SELECT count(*), sum(p.id) FROM readings r JOIN periods p ON r.id < p.low - 2400;
--> (count int8, sum int8)
--> 1624 | 317040
SELECT count(*), sum(p.id) FROM readings r JOIN periods p ON r.id - 2900 >= p.low;
--> (count int8, sum int8)
--> 343 | 1008
SELECT count(*), sum(a.id - b.id) FROM readings a JOIN readings b ON a.meter = b.meter AND b.at BETWEEN a.at - interval '1 hour' AND a.at;
--> (count int8, sum int8)
--> 7573 | 52752
SELECT count(*), sum(p.id) FROM readings r JOIN periods p ON at < ends AND at + interval '10 minutes' > starts;
--> (count int8, sum int8)
--> 2480 | 240935

-- A limit that fails counts only for pairs that the condition gets to.
SELECT count(*) FROM readings r JOIN periods p ON r.meter = p.meter AND r.meter <> p.id AND r.id <= 6000 / (p.id - 1);
--> (count int8)
--> 2693
SELECT count(*) FROM readings r JOIN periods p ON r.meter = p.meter AND r.id <= 6000 / (p.id - 1);
--> ERROR | 22012 | division by zero
SELECT count(*) FROM readings r JOIN periods p ON r.meter = p.meter AND 6000 / (r.id - 1) < p.low;
--> ERROR | 22012 | division by zero

-- A subquery for the keys of a few outer rows.
SELECT count(*), sum(r.id) FROM readings r JOIN periods p ON p.id = r.id % 300 WHERE p.low < 900 AND p.meter = 1 AND r.id > (SELECT avg(o.id) FROM readings o WHERE o.id % 300 = p.id);
--> (count int8, sum int8)
--> 70 | 149345
SELECT id FROM periods p WHERE meter = 2 AND id % 3 = 0 AND 0 = (SELECT count(*) FROM readings WHERE id = p.low AND meter < 4) ORDER BY 1;
--> (id int4)
--> 57
--> 72
--> 87
--> 162
--> 177
--> 192

-- Other types than integers and times, and operators of ranges and networks.
CREATE TABLE a (id int, k int, n numeric, f float8, d date, ts timestamp, tz timestamptz, iv interval, ip inet, t text, r int4range, nr numrange, tr tstzrange);
INSERT INTO a SELECT i, i % 3, CASE i WHEN 5 THEN 'NaN' WHEN 6 THEN 'Infinity' WHEN 7 THEN 1e400 ELSE (i * 37 % 401 - 200) / 7.0 END, CASE i WHEN 5 THEN 'NaN' WHEN 6 THEN '-0' ELSE (i * 37 % 401 - 200) / 4.0::float8 END, date '2026-03-01' + i % 60, timestamp '2026-03-25' + i * interval '30 minutes', timestamptz '2026-03-25Z' + i * interval '30 minutes', (i - 200) * interval '7 hours', CASE WHEN i % 9 = 0 THEN set_masklen('fe80::'::inet + i, 120 + i % 8) ELSE set_masklen('10.0.0.0'::inet + i * 5, 26 + i % 7) END, 'é' || i * 37 % 401, CASE WHEN i % 50 = 0 THEN int4range(NULL, i) WHEN i = 399 THEN int4range(i, NULL) ELSE int4range(i, i + i % 5) END, numrange(i / 3.0 - 50, i / 3.0 - 50 + i % 3, '[]'), tstzrange(timestamptz '2026-03-25Z' + i * interval '1 hour', timestamptz '2026-03-25Z' + (i + i % 4) * interval '1 hour') FROM generate_series(1, 400) i;
--> 400 rows
INSERT INTO a (id, k) VALUES (401, 1);
--> 1 row
SET timezone = 'Europe/Berlin';
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON b.n BETWEEN a.n - 1 AND a.n;
--> (count int8, sum int8)
--> 3124 | 133658643
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON b.f >= a.f AND b.f <= a.f::float4 + 1::float4;
--> (count int8, sum int8)
--> 1984 | 80016217
SELECT count(*), sum(a.id * b.id) FROM a LEFT JOIN a b ON b.d >= a.tz AND b.d < a.tz + interval '5 hours';
--> (count int8, sum int8)
--> 881 | 24484460
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON b.ts >= a.tz AND a.tz + interval '1 hour' > b.ts;
--> (count int8, sum int8)
--> 795 | 42183017
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON b.iv BETWEEN a.iv AND a.iv + interval '1 mon -29 days';
--> (count int8, sum int8)
--> 1594 | 85172405
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON b.ip BETWEEN a.ip AND a.ip + 9;
--> (count int8, sum int8)
--> 837 | 45753464
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON b.t COLLATE "C" BETWEEN a.t AND a.t || '5';
--> (count int8, sum int8)
--> 786 | 39121365
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.k = b.k AND a.id < b.id AND a.r && b.r;
--> (count int8, sum int8)
--> 566 | 26108342
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.r @> b.r;
--> (count int8, sum int8)
--> 30659 | 1241793721
SELECT count(*), sum(a.id * b.id) FROM a FULL JOIN a b ON a.k = b.k AND a.tr <@ b.tr;
--> (count int8, sum int8)
--> 13636 | 556048912
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.tr @> b.tz;
--> (count int8, sum int8)
--> 597 | 15949906
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.n <@ b.nr;
--> (count int8, sum int8)
--> 1248 | 37380584
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON daterange(a.d, a.d + 2) @> b.d;
--> (count int8, sum int8)
--> 5723 | 246544780
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON multirange(a.r) && b.r;
--> (count int8, sum int8)
--> 3900 | 183815606
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.ip << b.ip;
--> (count int8, sum int8)
--> 957 | 48429031
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.ip >>= b.ip;
--> (count int8, sum int8)
--> 1411 | 72664213
SELECT count(*), sum(id) FROM a WHERE NOT EXISTS (SELECT FROM a b WHERE a.ip && b.ip AND a.id <> b.id);
--> (count int8, sum int8)
--> 1 | 401
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON (a.tz, upper(a.tr)) OVERLAPS (upper(b.tr), b.tz);
--> (count int8, sum int8)
--> 61194 | 3645900012
SELECT count(*), sum(a.id * b.id) FROM a JOIN a b ON a.id > 3 AND b.id > 3 AND int4range(3, a.id) @> b.id;
--> (count int8, sum int8)
--> 79003 | 3236989919

SET timezone = 'UTC';
-- Periods without an end, elements of ranges, and elements of arrays.
SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON at >= starts AND (at < ends OR ends IS NULL);
--> (count int8, sum int8)
--> 5212 | 929485121
SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON r.meter = p.meter AND (starts IS NULL OR starts <= at) AND (ends IS NULL OR at < ends);
--> (count int8, sum int8)
--> 1708 | 231321690
SELECT count(*), sum(r.id * p.id) FROM periods p JOIN readings r ON at >= starts AND (at < ends OR at IS NULL) WHERE r.id < 150;
--> (count int8, sum int8)
--> 119 | 999385
SELECT count(*), sum(r.id * p.id) FROM readings r JOIN periods p ON at >= starts AND (at < ends OR p.meter IS NULL);
--> (count int8, sum int8)
--> 46686 | 8962736744
CREATE INDEX ON readings (at);
CREATE INDEX ON readings (id);
SELECT x, (SELECT count(*) FROM readings WHERE at <@ x) FROM unnest(ARRAY['[2026-01-02Z,2026-01-03Z]', '(2026-01-02Z,2026-01-03Z)', '(,2026-01-02Z)', '[2026-01-07Z,)', '(,)', 'empty', NULL]::tstzrange[]) x;
--> (x tstzrange, count int8)
--> ["2026-01-02 00:00:00+00","2026-01-03 00:00:00+00"] | 476
--> ("2026-01-02 00:00:00+00","2026-01-03 00:00:00+00") | 474
--> (,"2026-01-02 00:00:00+00") | 475
--> ["2026-01-07 00:00:00+00",) | 120
--> (,) | 2971
--> empty | 0
--> NULL | 0
SELECT count(*) FROM readings WHERE int4range(2990, NULL) @> id AND at::date <@ daterange(NULL, '2026-01-08');
--> (count int8)
--> 11
SELECT count(*), count(p.id), sum(p.id) FROM (SELECT ARRAY[id, id, meter, NULL] AS ids FROM readings WHERE id BETWEEN 150 AND 250 OFFSET 0) r LEFT JOIN periods p ON p.id = ANY (ids) AND low > 100;
--> (count int8, count int8, sum int8)
--> 101 | 51 | 8925
-- A few long ranges among many short ones.
CREATE TABLE few_long AS SELECT i AS id, i % 2 AS tenant, i AS low, CASE WHEN i % 301 = 3 THEN 5000 WHEN i % 499 = 0 THEN NULL ELSE i + i % 3 END AS high FROM generate_series(1, 1500) i;
--> 1500 rows
SELECT count(*), sum(a.id * b.id) FROM few_long a JOIN few_long b ON a.id BETWEEN b.low AND b.high;
--> (count int8, sum int8)
--> 7464 | 4270943639
SELECT count(*), sum(a.id * b.id) FROM few_long a FULL JOIN few_long b ON a.tenant = b.tenant AND a.low <= b.high AND a.high >= b.low;
--> (count int8, sum int8)
--> 6955 | 3885697068
SELECT count(*), sum(b.id) FROM few_long b WHERE EXISTS (SELECT FROM few_long a WHERE a.id % 5 = 0 AND a.id > b.low AND a.id <= b.high);
--> (count int8, sum int8)
--> 302 | 226574
