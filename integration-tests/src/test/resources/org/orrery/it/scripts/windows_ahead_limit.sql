-- LIMIT over windows that look a known number of rows ahead.
CREATE TABLE w (id int PRIMARY KEY, g int, v int);
INSERT INTO w SELECT i, i / 4, nullif(i * 7 % 11, 3) FROM generate_series(1, 3000) i;
--> 3000 rows
SELECT id, lead(v) OVER o, lead(v, 3, -1) OVER o, lag(v) OVER o FROM w WINDOW o AS (ORDER BY id) ORDER BY id LIMIT 3 OFFSET 1;
--> (id int4, lead int4, lead int4, lag int4)
--> 2 | 10 | 2 | 7
--> 3 | 6 | 9 | NULL
--> 4 | 2 | 5 | 10
SELECT id, sum(v) OVER (ORDER BY id DESC ROWS BETWEEN 1 PRECEDING AND 2 FOLLOWING) FROM w ORDER BY id DESC LIMIT 3;
--> (id int4, sum int8)
--> 3000 | 15
--> 2999 | 17
--> 2998 | 22
SELECT id, sum(v) OVER (ORDER BY g GROUPS BETWEEN 1 PRECEDING AND 0 PRECEDING) FROM w ORDER BY g, id DESC LIMIT 4;
--> (id int4, sum int8)
--> 3 | 17
--> 2 | 17
--> 1 | 17
--> 7 | 39
SELECT g, lead(g, 4) OVER (ORDER BY g) IS NULL FROM w ORDER BY g LIMIT 4;
--> (g int4, ?column? bool)
--> 0 | f
--> 0 | f
--> 0 | f
--> 1 | f
SELECT g, lead(g, 4) OVER (ORDER BY g) IS NULL FROM w ORDER BY g, id DESC LIMIT 4;
--> (g int4, ?column? bool)
--> 0 | f
--> 0 | f
--> 0 | f
--> 1 | f
SELECT count(n) FROM (SELECT rank() OVER (ORDER BY g) AS r, lead(g) OVER (ORDER BY g) AS n FROM w) x WHERE r <= 4;
--> (count int8)
--> 7
SELECT id, lead(v, -1) OVER (ORDER BY id), lag(v, -2) OVER (ORDER BY id) FROM w ORDER BY id LIMIT 2;
--> (id int4, lead int4, lag int4)
--> 1 | NULL | 10
--> 2 | 7 | 6
SELECT count(n) FROM (SELECT lead(id) OVER (ORDER BY id) AS n FROM w ORDER BY id LIMIT 9223372036854775807) x;
--> (count int8)
--> 2999
SELECT lead(id) OVER (ORDER BY id) FROM w ORDER BY id LIMIT -1;
--> ERROR | 2201W | LIMIT must not be negative
SELECT lead(id) OVER (ORDER BY id) FROM w ORDER BY id LIMIT 0;
--> (lead int4)
