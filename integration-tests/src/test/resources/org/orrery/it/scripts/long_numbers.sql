-- Numerics that do not fit a long, and intervals, as keys of groups, joins and sorts.
CREATE TABLE amounts (id int, v numeric);
INSERT INTO amounts SELECT row_number() OVER (ORDER BY s, v), round(v, s) FROM unnest('{0, 1, -1.5, 144115188075855871, 144115188075855872, 9223372036854775807, 9223372036854775808, -9223372036854775808, 1e19, 1e30, 1000000000000000000000000000001, 0.1000000000000000000001, 0.1, 1e-35, 1e400, -1e400, NaN, Infinity, -Infinity}'::numeric[]) v, unnest('{0, 1, 22, 40}'::int[]) s;
--> 76 rows
SELECT left(trim_scale(v)::text, 40), count(*) FROM amounts GROUP BY v ORDER BY v;
--> (left text, count int8)
--> -Infinity | 4
--> -100000000000000000000000000000000000000 | 4
--> -9223372036854775808 | 4
--> -2 | 1
--> -1.5 | 3
--> 0 | 9
--> 0.00000000000000000000000000000000001 | 1
--> 0.1 | 4
--> 0.1000000000000000000001 | 2
--> 1 | 4
--> 144115188075855871 | 4
--> 144115188075855872 | 4
--> 9223372036854775807 | 4
--> 9223372036854775808 | 4
--> 10000000000000000000 | 4
--> 1000000000000000000000000000000 | 4
--> 1000000000000000000000000000001 | 4
--> 1000000000000000000000000000000000000000 | 4
--> Infinity | 4
--> NaN | 4
SELECT count(DISTINCT v), (SELECT count(*) FROM amounts a JOIN amounts b USING (v)) FROM amounts;
--> (count int8, count int8)
--> 20 | 336
SELECT array_agg(id ORDER BY v DESC, id DESC) FROM amounts;
--> (array_agg _int4)
--> {76,57,38,19,75,56,37,18,74,55,36,17,73,54,35,16,72,53,34,15,71,52,33,14,70,51,32,13,69,50,31,12,68,49,30,11,67,48,29,10,66,47,28,9,65,46,64,45,27,26,63,62,44,43,25,24,8,7,6,5,61,42,23,4,60,41,22,3,59,40,21,2,58,39,20,1}
SELECT array_agg(id ORDER BY d, id DESC) FROM (SELECT id, make_interval(months => (id % 5 - 2) * (id % 3) * 500000000 + id % 2, days => id % 3 * 30, hours => id % 4 * 360) d FROM amounts) s;
--> (array_agg _int4)
--> {20,50,65,5,35,40,70,56,10,25,26,55,41,71,11,76,16,46,61,1,31,72,60,48,36,24,12,66,54,52,42,30,18,6,69,57,45,33,21,9,32,22,75,63,51,39,37,27,15,3,62,2,67,17,7,47,28,58,73,13,43,64,4,68,34,8,49,38,53,19,23,44,74,14,29,59}
