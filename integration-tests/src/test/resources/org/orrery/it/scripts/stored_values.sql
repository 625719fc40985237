-- Floats and numerics come back from segments digit by digit, and add up as they did.
CREATE TABLE readings (series int, step int, single real, scaled float8, free numeric, padded numeric(38, 18), huge numeric(65, 30), PRIMARY KEY (series, step));
INSERT INTO readings SELECT s, g, v / 10.0, CASE s WHEN 2 THEN sqrt(g::float8) ELSE v * 3.3::float8 / 4095 END, trim_scale(v / 100.0), v / CASE s WHEN 3 THEN 7.0 ELSE 4 END, v * 3000.25
  FROM generate_series(1, 4) s, generate_series(1, 700) g, LATERAL (SELECT nullif(g * g % 97, 4) + s * 400 - 850 AS v) w;
--> 2800 rows
CHECKPOINT;

SELECT md5(string_agg(r::text, ' ' ORDER BY series, step)) FROM readings r;
--> (md5 text)
--> 29d6ca0206b161dfba407db1069db7f4
SELECT series, min(single), max(scaled), min(free), max(free), sum(free), stddev(free) FROM readings GROUP BY 1 ORDER BY 1;
--> (series int4, min float4, max float8, min numeric, max numeric, sum numeric, stddev numeric)
--> 1 | -45 | -0.2852747252747253 | -4.5 | -3.54 | -2749.29 | 0.29963015363373731466
--> 2 | -5 | 26.457513110645905 | -0.5 | 0.46 | -9.29 | 0.29963015363373731466
--> 3 | 35 | 0.3594139194139194 | 3.5 | 4.46 | 2730.71 | 0.29963015363373731466
--> 4 | 75 | 0.6817582417582417 | 7.5 | 8.46 | 5470.71 | 0.29963015363373731466
SELECT series, min(padded), max(huge), sum(padded - free), sum(huge + huge), avg(padded) FROM readings GROUP BY 1 ORDER BY 1;
--> (series int4, min numeric, max numeric, sum numeric, sum numeric, avg numeric)
--> 1 | -112.500000000000000000 | -1062088.500000000000000000000000000000 | -65982.960000000000000000 | -1649711464.500000000000000000000000000000 | -100.339051094890510949
--> 2 | -12.500000000000000000 | 138011.500000000000000000000000000000 | -222.960000000000000000 | -5574464.500000000000000000000000000000 | -0.33905109489051094891
--> 3 | 50.000000000000000000 | 1338111.500000000000000000000000000000 | 36279.432857142857144300 | 1638562535.500000000000000000000000000000 | 56.949113660062565174
--> 4 | 187.500000000000000000 | 2538211.500000000000000000000000000000 | 131297.040000000000000000 | 3282699535.500000000000000000000000000000 | 199.660948905109489051
SELECT count(DISTINCT padded), count(*) FILTER (WHERE padded > 52.5), max(huge::float8), sum(floor(step / nullif(padded, 0))) FROM readings;
--> (count int8, count int8, max float8, sum numeric)
--> 192 | 1231 | 2538211.5 | -28530
SELECT count(*) FROM readings a JOIN readings b ON a.padded = b.free;
--> (count int8)
--> 1774
SELECT sum(moving), sum(spread) FROM (SELECT sum(huge) OVER w AS moving, variance(free) OVER w AS spread FROM readings
  WINDOW w AS (ORDER BY series, step ROWS BETWEEN 5 PRECEDING AND 5 FOLLOWING)) s;
--> (sum numeric, sum numeric)
--> 17941648012.750000000000000000000000000000 | 305.08219053030303018940
UPDATE readings SET padded = padded + 99999999999999999999 WHERE series = 4;
--> ERROR | 22003 | numeric field overflow
--> detail: A field with precision 38, scale 18 must round to an absolute value less than 10^20.
