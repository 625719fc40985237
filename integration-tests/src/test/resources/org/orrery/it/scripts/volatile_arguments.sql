-- Volatile arguments of aggregates are computed for the rows of FILTER, and once if they are keys.

CREATE SEQUENCE s;
SELECT array_agg(nextval('s')) FILTER (WHERE i % 2 = 0) FROM generate_series(1, 6) i;
--> (array_agg _int8)
--> {1,2,3}
SELECT currval('s');
--> (currval int8)
--> 3
SELECT i, sum(nextval('s')) FILTER (WHERE i > 2) OVER (ORDER BY i) FROM generate_series(1, 4) i;
--> (i int4, sum numeric)
--> 1 | NULL
--> 2 | NULL
--> 3 | 4
--> 4 | 9
SELECT nextval('s'), sum(nextval('s')), max(nextval('s')) FROM generate_series(1, 3) GROUP BY 1 ORDER BY 1;
--> (nextval int8, sum numeric, max int8)
--> 6 | 6 | 6
--> 7 | 7 | 7
--> 8 | 8 | 8
SELECT nextval('s'), sum(nextval('s')) FROM generate_series(1, 3) GROUP BY ROLLUP (1) ORDER BY 1;
--> (nextval int8, sum numeric)
--> 9 | 9
--> 10 | 10
--> 11 | 11
--> NULL | 30
