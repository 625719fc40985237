-- Joins of shapes try only the rows that are near along one axis.
CREATE TABLE spots AS SELECT i AS id, i % 2 AS tenant, p, r, circle(p, r) AS c, box(p, p + point(1, 2)) AS b,
  CASE WHEN i % 61 > 1 THEN polygon(5, circle(p, 1 + i % 3)) END AS shape
FROM generate_series(1, 300) i,
  LATERAL (SELECT CASE WHEN i % 61 = 0 THEN NULL WHEN i = 1 THEN point(3, 'NaN') WHEN i = 62 THEN point('NaN', 3) WHEN i % 7 = 0 THEN point(i % 20 + 4e-7, i % 9)
    ELSE point(i % 20, i * 7 % 23) END, CASE i % 50 WHEN 0 THEN NULL WHEN 1 THEN -2 ELSE i % 4 * 0.5 END::float8) v (p, r);
--> 300 rows
ANALYZE spots;
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.b && y.b;
--> (count int8, sum int8)
--> 2672 | 61570467
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.b @> y.p;
--> (count int8, sum int8)
--> 1031 | 25002113
SELECT count(*), sum(x.id * y.id) FROM spots x LEFT JOIN spots y ON x.p <@ y.c;
--> (count int8, sum int8)
--> 745 | 17271464
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.c @> y.c AND x.tenant = y.tenant;
--> (count int8, sum int8)
--> 363 | 10333142
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.c && y.c OR x.p ~= y.p;
--> (count int8, sum int8)
--> 1782 | 41781112
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.shape @> y.p AND x.id % 7 > 0 AND y.id % 7 > 0 AND y.id % 61 > 1;
--> (count int8, sum int8)
--> 1477 | 35107269
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.shape && y.shape AND x.id < 60;
--> (count int8, sum int8)
--> 1516 | 6910657
SELECT count(*) FROM spots x WHERE NOT EXISTS (SELECT FROM spots y WHERE y.b <@ x.b AND y.id <> x.id);
--> (count int8)
--> 250
-- A distance that is a constant, that one side gives, or that both give.
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.p <-> y.p <= 2;
--> (count int8, sum int8)
--> 2268 | 54010717
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.r > (y.p <-> x.p);
--> (count int8, sum int8)
--> 564 | 13824794
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.p <-> y.p < coalesce(y.r, 'NaN');
--> (count int8, sum int8)
--> 2328 | 60525644
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.p <-> y.p < x.r + y.r;
--> (count int8, sum int8)
--> 1360 | 32098390
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON x.p <-> y.p > 25;
--> (count int8, sum int8)
--> 1460 | 12837589
SELECT count(*), sum(x.id * y.id) FROM spots x JOIN spots y ON y.r > 0 AND x.p <-> y.p < 1 / y.r;
--> (count int8, sum int8)
--> 609 | 14963491
