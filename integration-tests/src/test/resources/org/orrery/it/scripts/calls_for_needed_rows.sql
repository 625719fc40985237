create table jobs (id int primary key, state int);
insert into jobs select g, g % 2 from generate_series(3000, 1, -1) g;
--> 3000 rows
analyze jobs;
create sequence s;
create function calls() returns int8 language sql as $$select nextval('s') - setval('s', 1, false)$$;
create function taken(id int) returns bool language plpgsql cost 1000 as $$begin perform nextval('s'); return id % 3 = 0; end$$;
select id from jobs where state = 0 and taken(id) order by id limit 2;
--> (id int4)
--> 6
--> 12
select calls();
--> (calls int8)
--> 6
select id + 1 from jobs where nextval('s') > 2 order by id desc limit 1 offset 1;
--> (?column? int4)
--> 2998
select calls();
--> (calls int8)
--> 4
select id from jobs where taken(id) order by id limit 1 for update skip locked;
--> (id int4)
--> 3
select calls();
--> (calls int8)
--> 3
select id from jobs where state = 1 and pg_try_advisory_lock(id) order by id limit 1 for update;
--> (id int4)
--> 1
select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid();
--> (count int8)
--> 1
select pg_advisory_unlock_all();
--> (pg_advisory_unlock_all void)
--> «»
select true from jobs where nextval('s') > 3 limit 2 for update;
--> (?column? bool)
--> t
--> t
select calls();
--> (calls int8)
--> 5
select exists (select from jobs where nextval('s') > 2);
--> (exists bool)
--> t
select calls();
--> (calls int8)
--> 3
select g, exists (select from jobs where nextval('s') > g) from generate_series(1, 2) g;
--> (g int4, exists bool)
--> 1 | t
--> 2 | t
select calls();
--> (calls int8)
--> 3
select g from generate_series(1, 9) g where (select taken(g)) limit 1;
--> (g int4)
--> 3
select calls();
--> (calls int8)
--> 3
select * from generate_series(1, 9) g, lateral taken(g) where taken limit 1;
--> (g int4, taken bool)
--> 3 | t
select calls();
--> (calls int8)
--> 3
select nextval('s') from jobs union all select nextval('s') from jobs limit 2;
--> (nextval int8)
--> 1
--> 2
select calls();
--> (calls int8)
--> 2
select count(*) from (select sum(nextval('s')) from jobs where id < 5 group by state order by sum(nextval('s'))) x;
--> (count int8)
--> 2
select calls();
--> (calls int8)
--> 4
begin;
declare numbered cursor for select nextval('s') from jobs;
fetch 2 from numbered;
--> (nextval int8)
--> 1
--> 2
select currval('s');
--> (currval int8)
--> 2
commit;

-- A recursion with a correlated subquery ends with its reader, so a queue locks only the jobs that it takes.
CREATE TABLE waiting AS SELECT generate_series(1, 8) AS id;
--> 8 rows
CREATE SEQUENCE taken;
WITH RECURSIVE walk AS (
  SELECT 1 AS id, nextval('taken')
  UNION ALL
  SELECT id, nextval('taken') FROM (SELECT (SELECT min(id) FROM waiting WHERE id > walk.id) AS id FROM walk WHERE id IS NOT NULL LIMIT 1) next)
SELECT id FROM walk LIMIT 2;
--> (id int4)
--> 1
--> 2
SELECT currval('taken');
--> (currval int8)
--> 2
WITH RECURSIVE circle AS (SELECT 7 AS id UNION ALL SELECT (SELECT min(id) FROM waiting WHERE id > circle.id % 8) FROM circle)
SELECT id FROM circle LIMIT 3;
--> (id int4)
--> 7
--> 8
--> 1
-- One that reads the row around it begins anew for each row.
SELECT id, ARRAY(
  WITH RECURSIVE up AS (SELECT w.id AS n UNION ALL SELECT (SELECT min(id) FROM waiting WHERE id > n) FROM up WHERE n < 8) SELECT n FROM up LIMIT 2)
FROM waiting w WHERE id < 4 ORDER BY 1;
--> (id int4, array _int4)
--> 1 | {1,2}
--> 2 | {2,3}
--> 3 | {3,4}

-- A call's arguments see what it has done for the row before.
SET rows.counted = 0;
SELECT count(*) FROM waiting WHERE set_config('rows.counted', (current_setting('rows.counted')::int + 1)::text, false) <> '3';
--> (count int8)
--> 7
SHOW rows.counted;
--> (rows.counted text)
--> 8
SELECT max(setval('taken', nextval('taken') + 10)) FROM waiting;
--> (max int8)
--> 90

-- A volatile condition without columns decides for each row of a LATERAL join.
CREATE SEQUENCE tossed;
SELECT id, n FROM waiting, unnest(ARRAY[id, id + 10, id + 20]) n WHERE id = 2 AND nextval('tossed') % 2 = 1 AND n > 0 ORDER BY 2;
--> (id int4, n int4)
--> 2 | 2
--> 2 | 22
SELECT count(*) FROM waiting LEFT JOIN LATERAL generate_series(2, id) n ON true WHERE nextval('tossed') > 0 AND id < 4 AND n IS NULL;
--> (count int8)
--> 1
SELECT count(*) FROM waiting, generate_series(1, id) WHERE nextval('tossed') % 2 = 0;
--> (count int8)
--> 18

-- A stable condition that reads no row is asked once.
CREATE SEQUENCE times_asked;
CREATE FUNCTION is_allowed() RETURNS bool STABLE LANGUAGE plpgsql AS $$ BEGIN RETURN nextval('times_asked') > 0; END $$;
CREATE TABLE allowed_rows AS SELECT g FROM generate_series(1, 3000) g;
--> 3000 rows
SELECT count(*) FROM allowed_rows WHERE g > 1 AND is_allowed();
--> (count int8)
--> 2999
SELECT count(*) FROM generate_series(1, 3000) g WHERE is_allowed() AND g > 1;
--> (count int8)
--> 2999
SELECT currval('times_asked');
--> (currval int8)
--> 2

-- The arguments of CALL have one value each.
CREATE PROCEDURE take_one(bigint) LANGUAGE sql AS 'SELECT 1';
CALL take_one(generate_series(1, 2));
--> ERROR | 0A000 | set-returning functions are not allowed in CALL arguments
--> position: 15
CALL take_one(count(*));
--> ERROR | 42803 | aggregate functions are not allowed in CALL arguments
--> position: 15
CALL take_one(row_number() OVER ());
--> ERROR | 42P20 | window functions are not allowed in CALL arguments
--> position: 15

-- A stable function behind a branch that decides for all rows may raise what it likes.
CREATE TABLE owned (id int PRIMARY KEY);
INSERT INTO owned VALUES (1), (2);
--> 2 rows
CREATE FUNCTION demand(code text) RETURNS bool STABLE LANGUAGE plpgsql AS $$BEGIN RAISE 'refused' USING ERRCODE = code; END$$;
SELECT id FROM owned WHERE id > 0 OR demand('P0001') ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM owned WHERE id IN (1, 2) OR demand('42501') ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM owned WHERE id = 1 OR id = 2 OR demand('U0001') ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM owned WHERE id = 1 OR demand('P0001') ORDER BY id;
--> ERROR | P0001 | refused
--> context: PL/pgSQL function demand(text) line 1 at RAISE
