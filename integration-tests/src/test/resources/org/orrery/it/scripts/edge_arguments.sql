-- Functions with arguments at the edge of what they take: an answer, or an error that says why.

SELECT array_fill(NULL::int, ARRAY[2]), array_fill(7, ARRAY[]::int[]), array_fill(7, ARRAY[2, 0]), array_fill('x'::text, ARRAY[2], ARRAY[-1]);
--> (array_fill _int4, array_fill _int4, array_fill _int4, array_fill _text)
--> {NULL,NULL} | {} | {} | [-1:0]={x,x}
SELECT array_fill(1, NULL);
--> ERROR | 22004 | dimension array or low bound array cannot be null
SELECT array_fill(1, ARRAY[NULL]::int[]);
--> ERROR | 22004 | dimension values cannot be null
SELECT array_fill(1, ARRAY[2], ARRAY[NULL]::int[]);
--> ERROR | 22004 | dimension values cannot be null
SELECT array_fill(1, ARRAY[2, 2], ARRAY[1]);
--> ERROR | 2202E | wrong number of array subscripts
--> detail: Low bound array has different size than dimensions array.
SELECT array_fill(1, '{{1,2},{3,4}}');
--> ERROR | 2202E | wrong number of array subscripts
--> detail: Dimension array must be one dimensional.
SELECT array_fill(1, ARRAY[-1]);
--> ERROR | 54000 | array size exceeds the maximum allowed (134217727)
SELECT array_fill(1, ARRAY[1, 1, 1, 1, 1, 1, 1]);
--> ERROR | 54000 | number of array dimensions (7) exceeds the maximum allowed (6)
SELECT array_fill(1, ARRAY[1], ARRAY[2147483647]);
--> ERROR | 54000 | array lower bound is too large: 2147483647

SELECT pg_size_bytes('1e3'), pg_size_bytes(' 1.5 kB '), pg_size_bytes('1e-3');
--> (pg_size_bytes int8, pg_size_bytes int8, pg_size_bytes int8)
--> 1000 | 1536 | 0
SELECT pg_size_bytes('1e999999999');
--> ERROR | 22003 | value overflows numeric format
SELECT pg_size_bytes('1e-999999999 kB');
--> ERROR | 22003 | value overflows numeric format
SELECT pg_size_bytes('1e99999999999');
--> ERROR | 22003 | value overflows numeric format
SELECT pg_size_bytes('1e30');
--> ERROR | 22003 | bigint out of range

SELECT polygon(3, '<(0,0),0>'::circle);
--> ERROR | 0A000 | cannot convert circle with radius zero to polygon
SELECT polygon(1, '<(0,0),1>'::circle);
--> ERROR | 22023 | must request at least 2 points
SELECT polygon(2147483647, '<(0,0),1>'::circle);
--> ERROR | 54000 | too many points requested

CREATE TABLE shared (a int) PARTITION BY HASH (a);
SELECT satisfies_hash_partition('shared'::regclass, NULL, 0, 1), satisfies_hash_partition('shared'::regclass, 4, NULL, 1), satisfies_hash_partition('shared'::regclass, 1, 0, 1);
--> (satisfies_hash_partition bool, satisfies_hash_partition bool, satisfies_hash_partition bool)
--> f | f | t
SELECT satisfies_hash_partition('shared'::regclass, 0, 0, 1);
--> ERROR | 22023 | modulus for hash partition must be an integer value greater than zero
SELECT satisfies_hash_partition('shared'::regclass, 4, -1, 1);
--> ERROR | 22023 | remainder for hash partition must be an integer value greater than or equal to zero
SELECT satisfies_hash_partition('shared'::regclass, 4, 4, 1);
--> ERROR | 22023 | remainder for hash partition must be less than modulus

SELECT length("bit"(5, 2147483647)), "bit"(5, 0), "bit"('101'::bit(3), 2147483647, true);
--> (length int4, bit bit, bit bit)
--> 1 | 1 | 101
SELECT aclexplode('{NULL}');
--> ERROR | 22004 | ACL arrays must not contain null values

-- An array of arrays has one more dimension.
SELECT ARRAY(SELECT ARRAY[n, n * n] FROM generate_series(1, 3) n), ARRAY(SELECT ARRAY[n] FROM generate_series(1, 3) n WHERE n > 5);
--> (array _int4, array _int4)
--> {{1,1},{2,4},{3,9}} | {}
SELECT ARRAY(SELECT ARRAY[k, v] FROM (VALUES ('a', 'b'), ('c', 'd')) t (k, v) ORDER BY k);
--> (array _text)
--> {{a,b},{c,d}}
SELECT ARRAY(SELECT CASE WHEN n = 1 THEN ARRAY[n] ELSE ARRAY[n, n] END FROM generate_series(1, 2) n);
--> ERROR | 2202E | cannot accumulate arrays of different dimensionality
SELECT ARRAY(SELECT NULL::int[]);
--> ERROR | 22004 | cannot accumulate null arrays

select to_timestamp(1e15);
--> ERROR | 22008 | timestamp out of range: "1e+15"
select make_time(1, 1, 61.123456789);
--> ERROR | 22008 | time field value out of range: 1:01:61.1235
select make_time(25, 1, 5);
--> ERROR | 22008 | time field value out of range: 25:01:05
select percentile_cont(1e10) within group (order by 1);
--> ERROR | 22003 | percentile value 1e+10 is not between 0 and 1
select extract('PST' from timetz '12:00+00');
--> ERROR | 22023 | unit "pst" not recognized for type time with time zone
