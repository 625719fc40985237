-- Expressions are computed only for the rows that need them.
create table log (id int, kind int, raw text);
insert into log select i, i % 2, case when i = 900 then 'broken' else i::text end from generate_series(1, 3000) i;
--> 3000 rows
create table kinds (id int primary key);
insert into kinds values (0), (1);
--> 2 rows

-- FILTER decides before the arguments of an aggregate are computed.
select kind, sum(raw::int) filter (where raw ~ '^\d+$') from log group by 1 order by 1;
--> (kind int4, sum int8)
--> 0 | 2250600
--> 1 | 2250000
select array_agg(id order by 10 / (id - 1), id) filter (where id between 2 and 4) from log;
--> (array_agg _int4)
--> {4,3,2}
select id, sum(10 / (id - 1)) filter (where id > 1) over (order by id) from log where id < 4 order by 1;
--> (id int4, sum int8)
--> 1 | NULL
--> 2 | 10
--> 3 | 15
select kind, sum(count(*)) filter (where count(*) > 1) over (order by kind) from log group by 1 order by 1;
--> ERROR | 42803 | aggregate functions are not allowed in FILTER
--> position: 42

-- ON comes before WHERE, and a condition that cannot fail before one that can.
select count(*) from kinds k join log l on l.kind = k.id and length(l.raw) < 5 where l.raw::int > 3;
--> (count int8)
--> 2996
select count(*) from log where raw::int > 3 and raw ~ '^\d+$';
--> (count int8)
--> 2996
select count(*) from log where 10 / (id - 5) > 0 and id <> 5;
--> (count int8)
--> 10

-- LIMIT, EXISTS and a cursor stop before the row that fails.
select raw::int from log limit 2;
--> (raw int4)
--> 1
--> 2
select id from log where raw::int > 10 limit 2;
--> (id int4)
--> 11
--> 12
select 10 / (5 - g) from generate_series(1, 9) g where 100 / (7 - g) > 0 limit 4;
--> (?column? int4)
--> 2
--> 3
--> 5
--> 10
select 10 / (5 - g) from generate_series(1, 9) g limit 5;
--> ERROR | 22012 | division by zero
select exists (select from log where raw::int = 7);
--> (exists bool)
--> t
select count(raw::int) from log;
--> ERROR | 22P02 | invalid input syntax for type integer: "broken"
begin;
declare rows_of_log no scroll cursor for select 10 / (3 - g) from generate_series(1, 9) g;
fetch 2 from rows_of_log;
--> (?column? int4)
--> 5
--> 10
rollback;

-- The first row that fails gives the error, whichever column it is in.
select 1 / (5 - g), (case g when 2 then 'x' else '1' end)::int from generate_series(1, 9) g;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"

-- Below a LIMIT, functions with effects see no more rows than are needed.
create sequence calls;
select id from log where nextval('calls') % 2 = 0 limit 3;
--> (id int4)
--> 2
--> 4
--> 6
select currval('calls');
--> (currval int8)
--> 6
create function checked(i int) returns int stable language plpgsql as $$ begin raise notice 'row %', i; return 10 / (3 - i); end $$;
select checked(g) from generate_series(1, 9) g limit 2;
--> NOTICE | 00000 | row 1
--> NOTICE | 00000 | row 2
--> (checked int4)
--> 5
--> 10
select g from generate_series(1, 9) g where checked(g) > 5 limit 1;
--> NOTICE | 00000 | row 1
--> NOTICE | 00000 | row 2
--> (g int4)
--> 2

-- The cast of a view is computed only for the rows that find a partner.
create view typed as select id, raw::int as value, 10 / (id - 1) as share from log;
create table wanted (id int);
insert into wanted values (2), (3);
--> 2 rows
select value, share from typed join wanted using (id) order by 1;
--> (value int4, share int4)
--> 2 | 10
--> 3 | 5
select value, k.id from wanted w join typed t on t.id = w.id left join kinds k on k.id = w.id - 2 order by 1;
--> (value int4, id int4)
--> 2 | 0
--> 3 | 1
select w.id, value from wanted w join wanted x using (id) join typed using (id) order by 1;
--> (id int4, value int4)
--> 2 | 2
--> 3 | 3

-- The argument of a set-returning call may be a subquery that reads the row.
select id, generate_series((select id), 3) from wanted order by 1, 2;
--> (id int4, generate_series int4)
--> 2 | 2
--> 2 | 3
--> 3 | 3
select unnest(array(select k.id + w.id from kinds k)) u, count(*) from wanted w group by u order by 1;
--> (u int4, count int8)
--> 2 | 1
--> 3 | 2
--> 4 | 1
select id, generate_series((select max(k.id) + w.id from kinds k), 4) from wanted w group by id order by 1, 2;
--> (id int4, generate_series int4)
--> 2 | 3
--> 2 | 4
--> 3 | 4

-- A condition on parameters or outer values guards what scans and joins compute from them.
CREATE TABLE guarded (id int PRIMARY KEY, doc jsonb);
CREATE INDEX ON guarded USING gin (doc);
INSERT INTO guarded SELECT g, jsonb_build_object('a', g) FROM generate_series(1, 20) g;
--> 20 rows
CREATE TABLE guarded_parts (id int) PARTITION BY RANGE (id);
CREATE TABLE guarded_low PARTITION OF guarded_parts FOR VALUES FROM (0) TO (10);
CREATE TABLE guarded_rest PARTITION OF guarded_parts DEFAULT;
INSERT INTO guarded_parts SELECT id FROM guarded;
--> 20 rows
CREATE FUNCTION guarded_counts(n int, word text) RETURNS bigint[] LANGUAGE plpgsql AS $$
BEGIN
  RETURN ARRAY[
    (SELECT count(*) FROM guarded WHERE n <> 0 AND id = 10 / n),
    (SELECT count(*) FROM guarded WHERE word ~ '^\d+$' AND id IN (1, word::int)),
    (SELECT count(*) FROM guarded WHERE word LIKE '{%' AND doc @> word::jsonb),
    (SELECT max(id) FROM guarded WHERE n <> 0 AND id < 10 / n),
    (SELECT count(*) FROM guarded_parts WHERE n <> 0 AND id > 10 / n),
    (SELECT count(*) FROM guarded JOIN guarded_parts p USING (id) WHERE n <> 0 AND p.id / n > 4),
    (SELECT count(p.id) FROM guarded LEFT JOIN guarded_parts p ON n <> 0 AND p.id = 10 / n)];
END $$;
SELECT guarded_counts(0, 'none'), guarded_counts(2, '7'), guarded_counts(5, '{"a": 3}');
--> (guarded_counts _int8, guarded_counts _int8, guarded_counts _int8)
--> {0,0,0,NULL,0,0,0} | {1,2,0,4,15,11,20} | {1,0,1,1,18,0,20}
SELECT n, (SELECT count(*) FROM guarded WHERE n <> 0 AND id = 10 / n),
  (SELECT id FROM guarded WHERE n <> 0 AND id > 10 / n ORDER BY id LIMIT 1)
FROM (VALUES (0), (2), (NULL)) v (n) ORDER BY 1;
--> (n int4, count int8, id int4)
--> 0 | 0 | NULL
--> 2 | 1 | 6
--> NULL | 0 | NULL

-- It also guards the functions in FROM and the subqueries beside it.
CREATE TABLE mixed_docs (id int, doc jsonb);
INSERT INTO mixed_docs VALUES (1, '[1, 2]'), (2, '3'), (3, NULL);
--> 3 rows
SELECT id, (SELECT count(*) FROM jsonb_array_elements(doc) WHERE jsonb_typeof(doc) = 'array') FROM mixed_docs ORDER BY 1;
--> (id int4, count int8)
--> 1 | 2
--> 2 | 0
--> 3 | 0
SELECT id FROM mixed_docs WHERE EXISTS (SELECT FROM jsonb_array_elements(doc) e WHERE jsonb_typeof(doc) = 'array' AND e = '1');
--> (id int4)
--> 1
CREATE FUNCTION guarded_elements(v jsonb) RETURNS bigint[] LANGUAGE plpgsql AS $$
BEGIN
  RETURN ARRAY[
    (SELECT count(*) FROM mixed_docs, jsonb_array_elements(v) WHERE jsonb_typeof(v) = 'array'),
    (SELECT count(*) FROM mixed_docs LEFT JOIN jsonb_array_elements(v) ON jsonb_typeof(v) = 'array'),
    (SELECT count(*) FROM mixed_docs WHERE jsonb_typeof(v) = 'array' AND id = (SELECT jsonb_array_length(v))),
    (SELECT count(*) FROM mixed_docs WHERE jsonb_typeof(v) = 'array' AND EXISTS (SELECT FROM jsonb_array_elements(v) e WHERE e = doc))];
END $$;
SELECT guarded_elements('3'), guarded_elements('[3, 4]');
--> (guarded_elements _int8, guarded_elements _int8)
--> {0,3,0,0} | {6,6,1,1}

-- A test of one input guards the keys of a join by OR, and the conditions of a lateral join keep their order.
CREATE TABLE divisors (n int);
INSERT INTO divisors VALUES (0), (2), (NULL);
--> 3 rows
SELECT count(*) FROM divisors, guarded WHERE n = 0 OR id = 4 / n;
--> (count int8)
--> 21
SELECT count(id) FROM divisors LEFT JOIN guarded ON n <> 0 AND (id + 1 = 4 / n OR id + 1 = 6 / n);
--> (count int8)
--> 2
SELECT count(id) FROM divisors LEFT JOIN guarded ON n <> 0 AND id IS NOT DISTINCT FROM 4 / n;
--> (count int8)
--> 1
SELECT count(g) FROM divisors LEFT JOIN generate_series(n, 3) g ON n <> 0 AND 4 / n > 1;
--> (count int8)
--> 2

-- So does a test of both inputs, beside the OR or in its branch.
SELECT count(*) FROM divisors JOIN guarded ON n >= id AND (id + 1 = 4 / n OR id + 1 = 6 / n);
--> (count int8)
--> 2
SELECT count(*) FROM divisors JOIN guarded ON n >= id AND id + 1 = 4 / n OR id = n + 1;
--> (count int8)
--> 3
SELECT count(*) FROM divisors JOIN guarded ON n >= id AND id IS NOT DISTINCT FROM 4 / n;
--> (count int8)
--> 1

-- A guard reaches into the subqueries of FROM.
SELECT n, (SELECT count(*) FROM (SELECT * FROM guarded WHERE id = 10 / n) q WHERE n <> 0),
  (SELECT count(*) FROM guarded JOIN (SELECT max(id / n) AS top FROM guarded) m ON id < top WHERE n <> 0)
FROM divisors ORDER BY 1;
--> (n int4, count int8, count int8)
--> 0 | 0 | 0
--> 2 | 1 | 9
--> NULL | 0 | 0
CREATE FUNCTION guarded_keys(word text) RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT count(o) FROM guarded, (SELECT jsonb_object_agg(left(word, 1), id) AS o FROM guarded) q WHERE word <> 'none');
END $$;
SELECT guarded_keys('none'), guarded_keys('some');
--> (guarded_keys int8, guarded_keys int8)
--> 0 | 20

-- A false guard hands no NULL to a function, a domain or a recursion on another side of a join.
CREATE DOMAIN present AS int NOT NULL;
SET plan_cache_mode = force_generic_plan;
PREPARE refusing(int) AS SELECT count(*) FROM guarded a JOIN guarded b USING (id)
  WHERE jsonb_build_object(($1 * 2)::text, b.id) <> b.doc AND (b.id + $1 * 2)::present > 0 AND $1 > 100;
EXECUTE refusing(5);
--> (count int8)
--> 0
EXECUTE refusing(101);
--> (count int8)
--> 20
PREPARE ending(int) AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n * 2 FROM r WHERE n IS DISTINCT FROM $1 * 2)
  SELECT count(*) FROM guarded JOIN (SELECT max(n) AS top FROM r) m ON id = top WHERE $1 > 4;
EXECUTE ending(4);
--> (count int8)
--> 0
EXECUTE ending(8);
--> (count int8)
--> 1
RESET plan_cache_mode;
