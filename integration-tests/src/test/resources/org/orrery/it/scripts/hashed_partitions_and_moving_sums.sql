-- Partitions by hash that a key leaves out, and moving sums of numerics with several scales.
CREATE TABLE by_int (k int, v int) PARTITION BY HASH (k);
CREATE TABLE by_int_0 PARTITION OF by_int FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE by_int_1 PARTITION OF by_int FOR VALUES WITH (MODULUS 4, REMAINDER 1) PARTITION BY RANGE (v);
CREATE TABLE by_int_1a PARTITION OF by_int_1 FOR VALUES FROM (MINVALUE) TO (0);
CREATE TABLE by_int_1b PARTITION OF by_int_1 DEFAULT;
CREATE TABLE by_int_3 (v int, k int);
ALTER TABLE by_int ATTACH PARTITION by_int_3 FOR VALUES WITH (MODULUS 4, REMAINDER 3);
INSERT INTO by_int SELECT i, -i FROM generate_series(-20, 20) i UNION ALL SELECT NULL, 0;
--> 42 rows
SELECT count(*), sum((SELECT count(*) FROM by_int WHERE k = i)) FROM generate_series(-25::int8, 25) i;
--> (count int8, sum numeric)
--> 51 | 41
SELECT tableoid::regclass, k FROM by_int WHERE k IN (-3, 1, 2, NULL, 5000000000) ORDER BY k;
--> (tableoid regclass, k int4)
--> by_int_0 | -3
--> by_int_0 | 1
--> by_int_0 | 2
SELECT count(*) FROM by_int WHERE k IS NULL OR k = 4;
--> (count int8)
--> 2
SELECT count(*) FROM by_int WHERE k BETWEEN 3 AND 9;
--> (count int8)
--> 7
SELECT k FROM by_int JOIN (VALUES (-7), (8), (9)) w (k) USING (k) ORDER BY k;
--> (k int4)
--> -7
--> 8
--> 9
CREATE FUNCTION scanned(query text) RETURNS SETOF text LANGUAGE plpgsql AS $$ DECLARE line text; BEGIN FOR line IN EXECUTE 'EXPLAIN ' || query LOOP CONTINUE WHEN line !~ 'Scan on'; RETURN NEXT substring(line FROM 'Scan on (\w+)'); END LOOP; END $$;
SELECT scanned('SELECT v FROM by_int WHERE k = 1');
--> (scanned text)
--> by_int_0
PREPARE changed (int) AS UPDATE by_int SET k = k + 100 WHERE k = $1 RETURNING tableoid::regclass, k;
EXECUTE changed (3);
--> (tableoid regclass, k int4)
--> by_int_1a | 103
EXECUTE changed (103);
--> (tableoid regclass, k int4)
--> by_int_0 | 203
DELETE FROM by_int WHERE k = ANY ('{203,-4}') RETURNING 1;
--> (?column? int4)
--> 1
--> 1
CREATE DOMAIN small AS int2;
CREATE TYPE mood AS ENUM ('low', 'fair', 'high');
CREATE FUNCTION found(type text, value text, sought text) RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE total bigint; BEGIN EXECUTE format('CREATE TABLE hashed (k %s) PARTITION BY HASH (k)', type); FOR i IN 0..4 LOOP EXECUTE format('CREATE TABLE hashed_%s PARTITION OF hashed FOR VALUES WITH (MODULUS 5, REMAINDER %1$s)', i); END LOOP; EXECUTE format('INSERT INTO hashed SELECT %s FROM generate_series(-9, 9) i', value); EXECUTE format('SELECT sum((SELECT count(*) FROM hashed WHERE k = %s)) FROM generate_series(-9, 9) i', sought) INTO total; DROP TABLE hashed; RETURN total; END $$;
SELECT type, sought, found(type, value, sought) FROM (VALUES ('int8', 'i', 'i::int2'), ('small', 'i', 'i'), ('varchar', 'i', 'i::text::name'), ('char(4)', 'i', 'i::text::bpchar'), ('numeric(6, 2)', 'i * 10', 'i * 10.0000'), ('float4', 'i / 4.0', '-i / -4::float8'), ('uuid', 'md5(i::text)::uuid', 'md5(i::text)::uuid'), ('date', 'date ''2000-01-01'' + i', 'date ''2000-01-01'' + i'), ('date', 'date ''2000-01-01'' + i', '(date ''2000-01-01'' + i)::timestamp'), ('timestamptz', 'date ''2000-01-01'' + i', 'date ''2000-01-01'' + i'), ('bool', 'i > 0', '(i > 0)'), ('oid', 'i::oid', 'i::oid'), ('mood', '(enum_range(NULL::mood))[abs(i) % 3 + 1]', '(enum_range(NULL::mood))[abs(i) % 3 + 1]')) t (type, value, sought);
--> (type text, sought text, found int8)
--> int8 | i::int2 | 19
--> small | i | 19
--> varchar | i::text::name | 19
--> char(4) | i::text::bpchar | 19
--> numeric(6, 2) | i * 10.0000 | 19
--> float4 | -i / -4::float8 | 19
--> uuid | md5(i::text)::uuid | 19
--> date | date '2000-01-01' + i | 19
--> date | (date '2000-01-01' + i)::timestamp | 19
--> timestamptz | date '2000-01-01' + i | 19
--> bool | (i > 0) | 181
--> oid | i::oid | 19
--> mood | (enum_range(NULL::mood))[abs(i) % 3 + 1] | 121
CREATE TABLE amounts (i int, n numeric);
INSERT INTO amounts SELECT i, n FROM unnest('{1,2.50,3.125,4,5,NULL,NULL,NULL,0.33333333333333333333,7.1,-9223372036854775808,9223372036854775807,0.5,1e30,2,3,4.00,5,6,7}'::numeric[]) WITH ORDINALITY u (n, i);
--> 20 rows
SELECT i, sum(n) OVER w, avg(n) OVER w FROM amounts WINDOW w AS (ORDER BY i ROWS 2 PRECEDING);
--> (i int4, sum numeric, avg numeric)
--> 1 | 1 | 1.00000000000000000000
--> 2 | 3.50 | 1.7500000000000000
--> 3 | 6.625 | 2.2083333333333333
--> 4 | 9.625 | 3.2083333333333333
--> 5 | 12.125 | 4.0416666666666667
--> 6 | 9 | 4.5000000000000000
--> 7 | 5 | 5.0000000000000000
--> 8 | NULL | NULL
--> 9 | 0.33333333333333333333 | 0.33333333333333333333
--> 10 | 7.43333333333333333333 | 3.71666666666666666667
--> 11 | -9223372036854775800.56666666666666666667 | -3074457345618258600.18888888888888888889
--> 12 | 6.1 | 2.0333333333333333
--> 13 | -0.5 | -0.16666666666666666667
--> 14 | 1000000000009223372036854775807.5 | 333333333336407790678951591935.8
--> 15 | 1000000000000000000000000000002.5 | 333333333333333333333333333334.2
--> 16 | 1000000000000000000000000000005 | 333333333333333333333333333335
--> 17 | 9.00 | 3.0000000000000000
--> 18 | 12.00 | 4.0000000000000000
--> 19 | 15.00 | 5.0000000000000000
--> 20 | 18 | 6.0000000000000000
SELECT i, sum(n) OVER (PARTITION BY i % 2 ORDER BY i ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING) FROM amounts ORDER BY i;
--> (i int4, sum numeric)
--> 1 | -9223372036854775787.04166666666666666667
--> 2 | 1000000000009223372036854775833.1
--> 3 | -9223372036854775790.16666666666666666667
--> 4 | 1000000000009223372036854775829.1
--> 5 | -9223372036854775795.16666666666666666667
--> 6 | 1000000000009223372036854775829.1
--> 7 | -9223372036854775795.16666666666666666667
--> 8 | 1000000000009223372036854775829.1
--> 9 | -9223372036854775795.50
--> 10 | 1000000000009223372036854775822
--> 11 | 12.50
--> 12 | 1000000000000000000000000000015
--> 13 | 12.00
--> 14 | 15
--> 15 | 10.00
--> 16 | 12
--> 17 | 6
--> 18 | 7
--> 19 | NULL
--> 20 | NULL
SELECT n, sum(n) OVER (ORDER BY i ROWS 1 PRECEDING) FROM unnest('{1.50,Infinity,2,3.1,NaN,4,5}'::numeric[]) WITH ORDINALITY u (n, i);
--> (n numeric, sum numeric)
--> 1.50 | 1.50
--> Infinity | Infinity
--> 2 | Infinity
--> 3.1 | 5.1
--> NaN | NaN
--> 4 | NaN
--> 5 | 9
SELECT md5(string_agg(s::text || ' ' || a::text, ',' ORDER BY i)) FROM (SELECT i, sum(n) OVER w s, avg(n) OVER w a FROM (SELECT i, round((i * 7919 % 1000 - 500) / 7.0, i * i % 23) n FROM generate_series(1, 3000) i) v WINDOW w AS (ORDER BY i ROWS 4 PRECEDING)) x;
--> (md5 text)
--> 54a68fcbd2a5d82b6ad710737f349750
