-- LIMIT over a window in the opposite order, or with partitions, among ties and NULLs.
CREATE TABLE w (id int, t int, device int, v int);
INSERT INTO w SELECT i, CASE WHEN i % 17 > 0 THEN i / 3 END, nullif(i % 4, 0), i * 7 % 11 FROM generate_series(1, 60) i;
--> 60 rows
SELECT id, lag(v) OVER x, lag(v, 4, -1) OVER x, lead(v, 2) OVER x FROM w WINDOW x AS (ORDER BY id) ORDER BY id DESC LIMIT 3 OFFSET 1;
--> (id int4, lag int4, lag int4, lead int4)
--> 59 | 10 | 0 | NULL
--> 58 | 3 | 4 | 2
--> 57 | 7 | 8 | 6
SELECT id, lead(v, -2) OVER (ORDER BY id), lag(v, device) OVER (ORDER BY id) FROM w ORDER BY id DESC LIMIT 2;
--> (id int4, lead int4, lag int4)
--> 60 | 10 | NULL
--> 59 | 3 | 7
SELECT id, array_agg(v) OVER (ORDER BY id DESC ROWS BETWEEN 2 PRECEDING AND UNBOUNDED FOLLOWING) FROM w ORDER BY id LIMIT 2;
--> (id int4, array_agg _int4)
--> 1 | {10,3,7}
--> 2 | {6,10,3,7}
SELECT id, first_value(v) OVER x, nth_value(v, 2) OVER x FROM w WINDOW x AS (ORDER BY id ROWS BETWEEN 5 PRECEDING AND 3 PRECEDING) ORDER BY id DESC LIMIT 2;
--> (id int4, first_value int4, nth_value int4)
--> 60 | 0 | 7
--> 59 | 4 | 0
SELECT t, lag(t) OVER (ORDER BY t) IS NULL AS is_first FROM w WHERE t IS NOT NULL ORDER BY t DESC, 2 DESC LIMIT 2;
--> (t int4, is_first bool)
--> 20 | f
--> 19 | f
SELECT t, id, lag(id, 2) OVER (ORDER BY t, id) FROM w ORDER BY t DESC, v, id LIMIT 5;
--> (t int4, id int4, lag int4)
--> NULL | 51 | 17
--> NULL | 34 | 60
--> NULL | 17 | 59
--> 20 | 60 | 58
--> 19 | 57 | 55
SELECT t, id, lag(id, 2) OVER (ORDER BY t, id) FROM w ORDER BY t DESC, id DESC LIMIT 4;
--> (t int4, id int4, lag int4)
--> NULL | 51 | 17
--> NULL | 34 | 60
--> NULL | 17 | 59
--> 20 | 60 | 58
SELECT t, id, lag(id) OVER (ORDER BY t, id) FROM w ORDER BY t DESC NULLS LAST, id DESC LIMIT 2;
--> (t int4, id int4, lag int4)
--> 20 | 60 | 59
--> 19 | 59 | 58
SELECT t, sum(v) OVER (ORDER BY t GROUPS 2 PRECEDING), sum(v) OVER (ORDER BY t RANGE CURRENT ROW) FROM w ORDER BY t DESC LIMIT 4;
--> (t int4, sum int8, sum int8)
--> NULL | 42 | 21
--> NULL | 42 | 21
--> NULL | 42 | 21
--> 20 | 32 | 2
SELECT t, sum(v) OVER (ORDER BY t RANGE 5 PRECEDING) FROM w ORDER BY t DESC LIMIT 4;
--> (t int4, sum int8)
--> NULL | 21
--> NULL | 21
--> NULL | 21
--> 20 | 78
SELECT id, row_number() OVER (ORDER BY id), lag(v) OVER (ORDER BY id) FROM w ORDER BY id DESC LIMIT 1;
--> (id int4, row_number int8, lag int4)
--> 60 | 60 | 6
SELECT id, lag(v) OVER (ORDER BY id) FROM w ORDER BY id DESC LIMIT 0;
--> (id int4, lag int4)
SELECT id, lag(v) OVER (ORDER BY id) FROM w WHERE id < 3 ORDER BY id DESC LIMIT 5;
--> (id int4, lag int4)
--> 2 | 7
--> 1 | NULL
SELECT id, lag(v) OVER x, sum(v) OVER x, rank() OVER x FROM w WINDOW x AS (PARTITION BY device ORDER BY id) ORDER BY id LIMIT 4 OFFSET 3;
--> (id int4, lag int4, sum int8, rank int8)
--> 4 | NULL | 6 | 1
--> 5 | 7 | 9 | 2
--> 6 | 3 | 12 | 2
--> 7 | 10 | 15 | 2
SELECT t, id, sum(v) OVER (PARTITION BY id % 2 ORDER BY t DESC) FROM w ORDER BY t DESC, id LIMIT 5;
--> (t int4, id int4, sum int8)
--> NULL | 17 | 14
--> NULL | 34 | 7
--> NULL | 51 | 14
--> 20 | 60 | 9
--> 19 | 57 | 23
SELECT id, lead(v) OVER (PARTITION BY device ORDER BY id) FROM w ORDER BY id LIMIT 2;
--> (id int4, lead int4)
--> 1 | 2
--> 2 | 9
SELECT id, lag(v) OVER (PARTITION BY device ORDER BY id) FROM w ORDER BY id DESC LIMIT 2;
--> (id int4, lag int4)
--> 60 | 7
--> 59 | 0
SELECT id, count(*) OVER (PARTITION BY device) FROM w ORDER BY id LIMIT 2;
--> (id int4, count int8)
--> 1 | 15
--> 2 | 15
-- No expression sees a row that has only a part of its frame: the value of row 55 is 0.
SELECT * FROM (SELECT id, 100 / sum(v) OVER (ORDER BY id ROWS 5 PRECEDING) AS share FROM w) x ORDER BY id DESC LIMIT 1;
--> (id int4, share int8)
--> 60 | 3
SELECT id, 100 / sum(v) OVER (ORDER BY id ROWS 4 PRECEDING) AS share FROM w ORDER BY id DESC, share LIMIT 2;
--> (id int4, share int8)
--> 60 | 3
--> 59 | 3

-- Neighbours in partitions: far away, missing, tied, and of the partition NULL.
SELECT id, lag(id) OVER x, lag(id, 3) OVER x, lead(id) OVER x FROM w WINDOW x AS (PARTITION BY device ORDER BY id) ORDER BY id DESC LIMIT 5;
--> (id int4, lag int4, lag int4, lead int4)
--> 60 | 56 | 48 | NULL
--> 59 | 55 | 47 | NULL
--> 58 | 54 | 46 | NULL
--> 57 | 53 | 45 | NULL
--> 56 | 52 | 44 | 60
SELECT id, lead(id, 2) OVER (PARTITION BY id % 50 ORDER BY id), lead(id) OVER (PARTITION BY id % 50 ORDER BY id) FROM w ORDER BY id LIMIT 3 OFFSET 8;
--> (id int4, lead int4, lead int4)
--> 9 | NULL | 59
--> 10 | NULL | 60
--> 11 | NULL | NULL
SELECT id, sum(id) OVER (PARTITION BY id % 2 ORDER BY t GROUPS 2 PRECEDING) FROM w ORDER BY t DESC, id LIMIT 5;
--> (id int4, sum int8)
--> 17 | 239
--> 34 | 152
--> 51 | 239
--> 60 | 228
--> 57 | 224
SELECT id, 6 / (count(*) OVER (PARTITION BY device ORDER BY id ROWS 1 PRECEDING) - 1) FROM w WHERE id > 4 ORDER BY id DESC LIMIT 0;
--> (id int4, ?column? int8)
SELECT * FROM (SELECT id, lead(id, 2) OVER (ORDER BY t, id), dense_rank() OVER (ORDER BY t, id) FROM w) x WHERE dense_rank <= 3 ORDER BY id;
--> (id int4, lead int4, dense_rank int8)
--> 1 | 3 | 1
--> 2 | 4 | 2
--> 3 | 5 | 3
