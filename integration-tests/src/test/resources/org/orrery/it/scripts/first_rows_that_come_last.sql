-- ORDER BY with LIMIT over rows that are stored in the reverse order, with ties and NULLs at the ends of batches.
CREATE TABLE ticks AS SELECT g AS id, CASE WHEN g % 1024 <> 0 AND g <> 77 THEN g / 5 END AS up, -g / 2000 AS down FROM generate_series(1, 5000) g;
--> 5000 rows
SELECT array(SELECT id FROM ticks ORDER BY up DESC NULLS LAST, id LIMIT 3);
--> (array _int4)
--> {5000,4995,4996}
SELECT array(SELECT id FROM ticks ORDER BY up DESC, id LIMIT 7);
--> (array _int4)
--> {77,1024,2048,3072,4096,5000,4995}
SELECT array(SELECT id FROM ticks WHERE id <= 4096 ORDER BY up DESC NULLS LAST, id LIMIT 2 OFFSET 1);
--> (array _int4)
--> {4090,4091}
SELECT array(SELECT id FROM ticks WHERE id % 700 = 0 ORDER BY up DESC, id LIMIT 3);
--> (array _int4)
--> {4900,4200,3500}
SELECT array(SELECT id FROM ticks ORDER BY down, id LIMIT 3);
--> (array _int4)
--> {4000,4001,4002}
SELECT array(SELECT id FROM ticks ORDER BY up NULLS FIRST, id DESC LIMIT 7);
--> (array _int4)
--> {4096,3072,2048,1024,77,4,3}
SELECT count(*), sum(id) FROM (SELECT id FROM ticks ORDER BY down, id LIMIT 1010) t;
--> (count int8, sum int8)
--> 1010 | 4522536
SELECT array(SELECT t.id FROM ticks t JOIN generate_series(1, 4000, 3) g ON g = t.id ORDER BY up DESC NULLS LAST, t.id LIMIT 3);
--> (array _int4)
--> {4000,3997,3991}
