-- An OR whose branches name indexed columns reads only what some branch may want.
CREATE TABLE t (id int PRIMARY KEY, due int, code text, mark int, rest int);
INSERT INTO t SELECT i, CASE WHEN i % 900 > 0 THEN i * 7 % 6007 END, 'c' || i % 1500, CASE WHEN i > 3 THEN i END, i % 3 FROM generate_series(1, 6000) i;
--> 6000 rows
CREATE INDEX ON t (due);
CREATE INDEX ON t (code, mark);
CREATE VIEW found AS SELECT (SELECT sum(id) FROM t WHERE id < 5 OR id > 5990) AS ends, (SELECT sum(id) FROM t WHERE due NOT BETWEEN 9 AND 6000) AS outside, (SELECT sum(id) FROM t WHERE id <= 2 OR due >= 6004 OR code = 'c7') AS mixed, (SELECT sum(id) FROM t WHERE due IS NULL OR due < 4) AS nulls, (SELECT sum(id) FROM t WHERE mark IS NULL OR mark > 5997) AS marks, (SELECT sum(id) FROM t WHERE code = 'c1' AND (mark < 2000 OR mark > 4000)) AS behind, (SELECT sum(id) FROM t WHERE NOT (id > 3 AND (due > 9 OR rest = 1))) AS negated, (SELECT sum(id) FROM t WHERE (id > 3 AND due < 6000) IS FALSE) AS untrue, (SELECT sum(id) FROM t WHERE id < 3000 OR due > 3000) AS most, (SELECT sum(id) FROM t WHERE id < 9 OR rest = 1) AS unindexed, ARRAY(SELECT id FROM t WHERE id < 3 OR id > 5997 ORDER BY due DESC, id LIMIT 4) AS ordered;
SELECT * FROM found;
--> (ends int8, outside int8, mixed int8, nulls int8, marks int8, behind int8, negated int8, untrue int8, most int8, unindexed int8, ordered _int4)
--> 59965 | 41193 | 14179 | 31773 | 18003 | 6002 | 9448 | 18024 | 12193059 | 5999024 | {6000,5999,5998,2}
VACUUM t;
SELECT * FROM found;
--> (ends int8, outside int8, mixed int8, nulls int8, marks int8, behind int8, negated int8, untrue int8, most int8, unindexed int8, ordered _int4)
--> 59965 | 41193 | 14179 | 31773 | 18003 | 6002 | 9448 | 18024 | 12193059 | 5999024 | {6000,5999,5998,2}
BEGIN;
UPDATE t SET due = NULL, mark = NULL WHERE id < 2 OR id > 5998;
--> 3 rows
DELETE FROM t WHERE due < 2 OR due > 6005;
--> 2 rows
INSERT INTO t SELECT i, i % 4000, 'c1', i, 0 FROM generate_series(7000, 10000) i;
--> 3001 rows
SELECT * FROM found;
--> (ends int8, outside int8, mixed int8, nulls int8, marks int8, behind int8, negated int8, untrue int8, most int8, unindexed int8, ordered _int4)
--> 25568465 | 107221 | 13321 | 70630 | 25526503 | 25514502 | 89493 | 17166 | 19672702 | 5993875 | {1,5999,6000,5998}
COMMIT;
SELECT * FROM found;
--> (ends int8, outside int8, mixed int8, nulls int8, marks int8, behind int8, negated int8, untrue int8, most int8, unindexed int8, ordered _int4)
--> 25568465 | 107221 | 13321 | 70630 | 25526503 | 25514502 | 89493 | 17166 | 19672702 | 5993875 | {1,5999,6000,5998}
ALTER TABLE t ADD COLUMN late int DEFAULT 5;
CREATE INDEX ON t (late);
SELECT count(*) FROM t WHERE late > 4 OR id < 3;
--> (count int8)
--> 8999
SELECT count(*) FROM t WHERE late IS NULL OR id < 3;
--> (count int8)
--> 2
PREPARE either (int, int) AS SELECT count(*) FROM t WHERE id < $1 OR due > $2;
EXECUTE either (4, 6000);
--> (count int8)
--> 8
EXECUTE either (NULL, 6000);
--> (count int8)
--> 5
EXECUTE either (NULL, NULL);
--> (count int8)
--> 0
-- A branch that is switched off computes no bound.
PREPARE searched (text) AS SELECT count(*) FROM t WHERE $1 = 'all' OR ($1 ~ '^[0-9]+$' AND id < $1::int) OR code = $1;
EXECUTE searched ('9');
--> (count int8)
--> 8
EXECUTE searched ('c9');
--> (count int8)
--> 4
EXECUTE searched ('all');
--> (count int8)
--> 8999
-- Conditions that a padded row cannot pass, and conditions that it can.
CREATE TABLE u (id int PRIMARY KEY, name text, n int, list int[]);
INSERT INTO u VALUES (1, 'A', 1, '{1}'), (2, NULL, NULL, '{}'), (3, 'b', 0, NULL);
--> 3 rows
CREATE VIEW padded AS SELECT t.id AS own, u.*, lower(u.name) AS folded, coalesce(u.n, 0) AS filled FROM t LEFT JOIN u USING (id) WHERE t.id BETWEEN 2 AND 6;
SELECT own FROM padded WHERE upper(folded) = 'B' OR n + 1 = 2 ORDER BY 1;
--> (own int4)
--> 3
SELECT own FROM padded WHERE folded = 'b' OR own = 5 ORDER BY 1;
--> (own int4)
--> 3
--> 5
SELECT own FROM padded WHERE filled + 1 = 1 ORDER BY 1;
--> (own int4)
--> 2
--> 3
--> 4
--> 5
--> 6
SELECT own FROM padded WHERE NOT (n = 1 AND own = 4) ORDER BY 1;
--> (own int4)
--> 2
--> 3
--> 5
--> 6
SELECT own FROM padded WHERE NOT (n = ANY ('{}')) ORDER BY 1;
--> (own int4)
--> 2
--> 3
--> 4
--> 5
--> 6
SELECT own FROM padded WHERE (n = 1 OR own = 5) IS NOT NULL ORDER BY 1;
--> (own int4)
--> 3
--> 5
SELECT own FROM padded WHERE (n = 0) IS NOT FALSE ORDER BY 1;
--> (own int4)
--> 2
--> 3
--> 4
--> 5
--> 6
SELECT own FROM padded WHERE NOT (id IS NOT NULL) ORDER BY 1;
--> (own int4)
--> 4
--> 5
--> 6
SELECT own FROM padded WHERE id::text IS NOT NULL ORDER BY 1;
--> (own int4)
--> 2
--> 3
SELECT own FROM padded WHERE concat(name, 'x') = 'x' AND cardinality(list || 1) = 1 ORDER BY 1;
--> (own int4)
--> 2
--> 4
--> 5
--> 6
SELECT own FROM padded WHERE own IN (n, 5) OR own = ANY (ARRAY[n, 6]) ORDER BY 1;
--> (own int4)
--> 5
--> 6

-- A function in a branch is not called unless a row needs it.
CREATE FUNCTION refuse() RETURNS bool STABLE LANGUAGE plpgsql AS $$ BEGIN RAISE 'refused'; END $$;
SELECT count(*) FROM t WHERE (id < 0 AND refuse()) OR id BETWEEN 101 AND 110;
--> (count int8)
--> 10
SELECT count(*) FROM t WHERE (rest = 7 AND current_setting('app.missing')::bool AND id < 9) OR id BETWEEN 101 AND 110;
--> (count int8)
--> 10
SELECT count(*) FROM t WHERE rest = 7 AND (id < 5 OR due > 10 OR refuse());
--> (count int8)
--> 0

-- Nor does a condition on parameters fail before a row needs it.
SET plan_cache_mode = force_generic_plan;
PREPARE in_branch(int) AS SELECT count(*) FROM t WHERE (id < 0 AND 10 / $1 > 1) OR id BETWEEN 101 AND 110;
EXECUTE in_branch(0);
--> (count int8)
--> 10
PREPARE as_branch(int) AS SELECT count(*) > 0 FROM t WHERE id > -1 OR 10 / $1 > 1;
EXECUTE as_branch(0);
--> (?column? bool)
--> t
PREPARE reached(int) AS SELECT count(*) FROM t WHERE (id < 9 AND 10 / $1 > 1) OR id BETWEEN 101 AND 110;
EXECUTE reached(0);
--> ERROR | 22012 | division by zero
RESET plan_cache_mode;
