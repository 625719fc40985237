-- Enums: values in the order of their declaration, in tables, indexes, arrays, aggregates and catalogs.

CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
CREATE TYPE mood AS ENUM ('a');
--> ERROR | 42710 | type "mood" already exists
CREATE TYPE empty AS ENUM ();
SELECT 'ok'::mood, 'sad'::mood < 'ok', 'happy' > 'ok'::mood, 'ok'::mood = 'ok';
--> (mood mood, ?column? bool, ?column? bool, ?column? bool)
--> ok | t | t | t
SELECT 'nope'::mood;
--> ERROR | 22P02 | invalid input value for enum mood: "nope"
--> position: 8
SELECT 'OK'::mood;
--> ERROR | 22P02 | invalid input value for enum mood: "OK"
--> position: 8
SELECT ''::mood;
--> ERROR | 22P02 | invalid input value for enum mood: ""
--> position: 8
SELECT 'ok'::mood = 'ok'::text;
--> ERROR | 42883 | operator does not exist: mood = text
--> position: 19
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
SELECT 'ok'::mood::text, ('o' || 'k')::mood, cast('sad' AS mood);
--> (text text, mood mood, mood mood)
--> ok | ok | sad
SELECT 1::mood;
--> ERROR | 42846 | cannot cast type integer to mood
--> position: 9
SELECT enum_first(null::mood), enum_last(null::mood), enum_range(null::mood);
--> (enum_first mood, enum_last mood, enum_range _mood)
--> sad | happy | {sad,ok,happy}
SELECT enum_range('ok'::mood, null), enum_range(null, 'ok'::mood), enum_range('sad'::mood, 'ok'::mood);
--> (enum_range _mood, enum_range _mood, enum_range _mood)
--> {ok,happy} | {sad,ok} | {sad,ok}
SELECT enum_first(null::empty);
--> ERROR | 55000 | enum empty contains no values
CREATE TABLE people (id int PRIMARY KEY, m mood NOT NULL DEFAULT 'ok', ms mood[], CHECK (m <> 'sad' OR id < 10));
INSERT INTO people VALUES (1, 'happy', '{sad,ok}'), (2, 'sad', null), (3, DEFAULT, array['happy', 'sad']::mood[]), (4, 'ok', '{}');
--> 4 rows
INSERT INTO people VALUES (5, 'glad');
--> ERROR | 22P02 | invalid input value for enum mood: "glad"
--> position: 31
INSERT INTO people VALUES (11, 'sad');
--> ERROR | 23514 | new row for relation "people" violates check constraint "people_check"
--> detail: Failing row contains (11, sad, null).
--> schema: enums
--> table: people
--> constraint: people_check
INSERT INTO people VALUES (5, null);
--> ERROR | 23502 | null value in column "m" of relation "people" violates not-null constraint
--> detail: Failing row contains (5, null, null).
--> schema: enums
--> table: people
--> column: m
INSERT INTO people VALUES (5, 'ok'::text);
--> ERROR | 42804 | column "m" is of type mood but expression is of type text
--> position: 31
--> hint: You will need to rewrite or cast the expression.
INSERT INTO people VALUES (5, 'ok', '{ok,glad}');
--> ERROR | 22P02 | invalid input value for enum mood: "glad"
--> position: 37
SELECT * FROM people ORDER BY m, id;
--> (id int4, m mood, ms _mood)
--> 2 | sad | NULL
--> 3 | ok | {happy,sad}
--> 4 | ok | {}
--> 1 | happy | {sad,ok}
SELECT * FROM people ORDER BY m DESC, id;
--> (id int4, m mood, ms _mood)
--> 1 | happy | {sad,ok}
--> 3 | ok | {happy,sad}
--> 4 | ok | {}
--> 2 | sad | NULL
SELECT m, count(*), max(m), min(m) FROM people GROUP BY m ORDER BY m;
--> (m mood, count int8, max mood, min mood)
--> sad | 1 | sad | sad
--> ok | 2 | ok | ok
--> happy | 1 | happy | happy
SELECT max(m), min(m), count(DISTINCT m) FROM people;
--> (max mood, min mood, count int8)
--> happy | sad | 3
SELECT id FROM people WHERE m > 'sad' ORDER BY id;
--> (id int4)
--> 1
--> 3
--> 4
SELECT id FROM people WHERE m IN ('sad', 'happy') ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM people WHERE m = ANY ('{sad,happy}') ORDER BY id;
--> (id int4)
--> 1
--> 2
SELECT id FROM people WHERE m = 'glad';
--> ERROR | 22P02 | invalid input value for enum mood: "glad"
--> position: 33
SELECT id, ms[1], array_length(ms, 1), 'ok' = ANY (ms), ms || 'ok'::mood, array_append(ms, 'sad') FROM people ORDER BY id;
--> (id int4, ms mood, array_length int4, ?column? bool, ?column? _mood, array_append _mood)
--> 1 | sad | 2 | t | {sad,ok,ok} | {sad,ok,sad}
--> 2 | NULL | NULL | NULL | {ok} | {sad}
--> 3 | happy | 2 | f | {happy,sad,ok} | {happy,sad,sad}
--> 4 | NULL | NULL | f | {ok} | {sad}
SELECT array_agg(m ORDER BY id), string_agg(m::text, ',' ORDER BY id) FROM people;
--> (array_agg _mood, string_agg text)
--> {happy,sad,ok,ok} | happy,sad,ok,ok
SELECT unnest(ms) FROM people ORDER BY 1;
--> (unnest mood)
--> sad
--> sad
--> ok
--> happy
SELECT array_to_string(ms, '-'), to_json(ms), to_jsonb(m) FROM people ORDER BY id;
--> (array_to_string text, to_json json, to_jsonb jsonb)
--> sad-ok | ["sad","ok"] | "happy"
--> NULL | NULL | "sad"
--> happy-sad | ["happy","sad"] | "ok"
--> «» | [] | "ok"
SELECT row_to_json(people) FROM people ORDER BY id;
--> (row_to_json json)
--> {"id":1,"m":"happy","ms":["sad","ok"]}
--> {"id":2,"m":"sad","ms":null}
--> {"id":3,"m":"ok","ms":["happy","sad"]}
--> {"id":4,"m":"ok","ms":[]}
SELECT ms FROM people WHERE ms @> '{ok}' ORDER BY id;
--> (ms _mood)
--> {sad,ok}
SELECT coalesce(m, 'ok'), CASE WHEN id = 1 THEN m ELSE 'sad' END, nullif(m, 'ok') FROM people ORDER BY id;
--> (coalesce mood, case mood, nullif mood)
--> happy | happy | happy
--> sad | sad | sad
--> ok | sad | NULL
--> ok | sad | NULL
SELECT m FROM people UNION SELECT 'sad' ORDER BY 1;
--> (m mood)
--> sad
--> ok
--> happy
SELECT concat(m, '!'), m || '!', format('%s', m) FROM people ORDER BY id;
--> (concat text, ?column? text, format text)
--> happy! | happy! | happy
--> sad! | sad! | sad
--> ok! | ok! | ok
--> ok! | ok! | ok
SELECT a.id, b.id FROM people a JOIN people b USING (m) ORDER BY 1, 2;
--> (id int4, id int4)
--> 1 | 1
--> 2 | 2
--> 3 | 3
--> 3 | 4
--> 4 | 3
--> 4 | 4
SELECT m, lag(m) OVER (ORDER BY m, id) FROM people ORDER BY m, id;
--> (m mood, lag mood)
--> sad | NULL
--> ok | sad
--> ok | ok
--> happy | ok
CREATE INDEX ON people (m);
SELECT id FROM people WHERE m = 'ok' ORDER BY id;
--> (id int4)
--> 3
--> 4
CREATE UNIQUE INDEX people_once ON people (m) WHERE m = 'happy';
INSERT INTO people VALUES (6, 'happy');
--> ERROR | 23505 | duplicate key value violates unique constraint "people_once"
--> detail: Key (m)=(happy) already exists.
--> schema: enums
--> table: people
--> constraint: people_once
UPDATE people SET m = 'ok' WHERE id = 1 RETURNING m;
--> (m mood)
--> ok
ALTER TYPE mood ADD VALUE 'ecstatic';
ALTER TYPE mood ADD VALUE 'meh' BEFORE 'ok';
ALTER TYPE mood ADD VALUE 'fine' AFTER 'ok';
ALTER TYPE mood ADD VALUE 'worst' BEFORE 'sad';
ALTER TYPE mood ADD VALUE 'ok';
--> ERROR | 42710 | enum label "ok" already exists
ALTER TYPE mood ADD VALUE IF NOT EXISTS 'ok';
--> NOTICE | 42710 | enum label "ok" already exists, skipping
ALTER TYPE mood ADD VALUE 'x' AFTER 'nope';
--> ERROR | 22023 | "nope" is not an existing enum label
SELECT enum_range(null::mood);
--> (enum_range _mood)
--> {worst,sad,meh,ok,fine,happy,ecstatic}
INSERT INTO people VALUES (7, 'ecstatic'), (8, 'meh'), (9, 'worst');
--> 3 rows
SELECT id, m FROM people ORDER BY m, id;
--> (id int4, m mood)
--> 9 | worst
--> 2 | sad
--> 8 | meh
--> 1 | ok
--> 3 | ok
--> 4 | ok
--> 7 | ecstatic
SELECT enumlabel FROM pg_enum e JOIN pg_type t ON e.enumtypid = t.oid WHERE t.typname = 'mood' ORDER BY enumsortorder;
--> (enumlabel name)
--> worst
--> sad
--> meh
--> ok
--> fine
--> happy
--> ecstatic
ALTER TYPE mood RENAME VALUE 'nope' TO 'x';
--> ERROR | 22023 | "nope" is not an existing enum label
ALTER TYPE mood RENAME VALUE 'ok' TO 'sad';
--> ERROR | 42710 | enum label "sad" already exists
ALTER TYPE mood RENAME VALUE 'ok' TO 'fair';
SELECT id, m FROM people ORDER BY m, id;
--> (id int4, m mood)
--> 9 | worst
--> 2 | sad
--> 8 | meh
--> 1 | fair
--> 3 | fair
--> 4 | fair
--> 7 | ecstatic
INSERT INTO people (id) VALUES (0) RETURNING m;
--> (m mood)
--> fair
SELECT column_name, data_type, udt_name FROM information_schema.columns WHERE table_name = 'people' AND table_schema = 'enums' ORDER BY ordinal_position;
--> (column_name name, data_type varchar, udt_name name)
--> id | integer | int4
--> m | USER-DEFINED | mood
--> ms | ARRAY | _mood
SELECT format_type(atttypid, atttypmod), attndims FROM pg_attribute WHERE attrelid = 'people'::regclass AND attnum > 0 ORDER BY attnum;
--> (format_type text, attndims int4)
--> integer | 0
--> mood | 0
--> mood[] | 1
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'people'::regclass ORDER BY conname;
--> (pg_get_constraintdef text)
--> CHECK (((m <> 'sad'::mood) OR (id < 10)))
--> PRIMARY KEY (id)
SELECT typname, typtype, typcategory, typlen, typbyval, typalign, typstorage, typinput, typoutput, typelem <> 0, typarray <> 0, typdelim FROM pg_type WHERE typname IN ('mood', '_mood') ORDER BY 1;
--> (typname name, typtype char, typcategory char, typlen int2, typbyval bool, typalign char, typstorage char, typinput regproc, typoutput regproc, ?column? bool, ?column? bool, typdelim char)
--> _mood | b | A | -1 | f | i | x | array_in | array_out | t | f | ,
--> mood | e | E | 4 | t | i | p | enum_in | enum_out | f | t | ,
SELECT 'mood'::regtype, 'mood[]'::regtype, 'enums.mood'::regtype::text, pg_typeof('ok'::mood), pg_type_is_visible('mood'::regtype);
--> ERROR | 22P02 | invalid input value for enum mood: "ok"
--> position: 83
CREATE TABLE texts AS SELECT id, m FROM people;
--> 8 rows
ALTER TABLE texts ALTER COLUMN m TYPE text;
SELECT m FROM texts ORDER BY id;
--> (m text)
--> fair
--> fair
--> sad
--> fair
--> fair
--> ecstatic
--> meh
--> worst
ALTER TABLE texts ALTER COLUMN m TYPE mood;
--> ERROR | 42804 | column "m" cannot be cast automatically to type mood
--> hint: You might need to specify "USING m::mood".
ALTER TABLE texts ALTER COLUMN m TYPE mood USING m::mood;
SELECT m FROM texts ORDER BY m, id;
--> (m mood)
--> worst
--> sad
--> meh
--> fair
--> fair
--> fair
--> fair
--> ecstatic
DROP TABLE texts;
DROP TYPE mood;
--> ERROR | 2BP01 | cannot drop type mood because other objects depend on it
--> detail: column ms of table people depends on type mood[]¶column m of table people depends on type mood
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TYPE IF EXISTS nothing;
--> NOTICE | 00000 | type "nothing" does not exist, skipping
DROP TYPE nothing;
--> ERROR | 42704 | type "nothing" does not exist
DROP DOMAIN mood;
--> ERROR | 42809 | "mood" is not a domain
ALTER TYPE mood RENAME TO feeling;
SELECT m::feeling FROM people WHERE id = 1;
--> (m mood)
--> fair
SELECT 'ok'::mood;
--> ERROR | 42704 | type "mood" does not exist
--> position: 14
CREATE TABLE feeling (a int);
--> ERROR | 42710 | type "feeling" already exists
--> hint: A relation has an associated type of the same name, so you must use a name that doesn't conflict with any existing type.
CREATE TYPE people AS ENUM ('a');
--> ERROR | 42710 | type "people" already exists
BEGIN;
CREATE TYPE gone AS ENUM ('a', 'b');
CREATE TABLE g (x gone);
INSERT INTO g VALUES ('b');
--> 1 row
SELECT * FROM g;
--> (x gone)
--> b
ROLLBACK;
SELECT 'a'::gone;
--> ERROR | 42704 | type "gone" does not exist
--> position: 13
DROP TYPE feeling CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to column ms of table people¶drop cascades to column m of table people
SELECT * FROM people ORDER BY id;
--> (id int4)
--> 0
--> 1
--> 2
--> 3
--> 4
--> 7
--> 8
--> 9
DROP TYPE empty;

-- An enum without values has an empty range, and no first value.
CREATE TYPE nothing_yet AS ENUM ();
SELECT enum_range(NULL::nothing_yet)::text, enum_range(NULL::nothing_yet, NULL)::text;
--> (enum_range text, enum_range text)
--> {} | {}
SELECT enum_first(NULL::nothing_yet);
--> ERROR | 55000 | enum nothing_yet contains no values
