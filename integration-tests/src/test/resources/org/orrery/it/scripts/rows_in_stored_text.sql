-- Stored queries follow the row types that they use, and keep the columns that they had.
CREATE TABLE t (a int, b text);
INSERT INTO t VALUES (1, 'x');
--> 1 row
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE TYPE pair AS (m mood, n int);
CREATE TABLE held (id int, p pair);
INSERT INTO held VALUES (1, ('low', 1));
--> 1 row
CREATE VIEW whole AS SELECT to_jsonb(t) AS j, (SELECT t::text) AS k FROM t LEFT JOIN (SELECT 1) z ON true;
CREATE FUNCTION whole() RETURNS SETOF t BEGIN ATOMIC SELECT t FROM t; END;
CREATE VIEW spread AS SELECT (p).*, id FROM held UNION ALL SELECT 'high', 2, 2;
CREATE VIEW populated AS SELECT * FROM jsonb_populate_record(NULL::t, '{"a": 1, "b": "p"}');
CREATE VIEW unnested AS SELECT * FROM unnest(ARRAY(SELECT t FROM t));
CREATE VIEW passed AS WITH w AS (SELECT coalesce(p, p) AS q FROM held) SELECT (q).n FROM w;
CREATE FUNCTION shown(p pair DEFAULT ROW('low', 3)) RETURNS text RETURN p::text;
CREATE DOMAIN filled AS pair DEFAULT ROW('low', 4);
CREATE TABLE defaults (f filled);
CREATE FUNCTION put() RETURNS void BEGIN ATOMIC INSERT INTO held VALUES (2, ROW('low', 5)); END;
CREATE RULE noted AS ON DELETE TO t DO ALSO UPDATE held SET p = ROW('low', 6) WHERE id = old.a;
CREATE VIEW starred AS SELECT (t).* FROM t;
ALTER TABLE t ADD c int DEFAULT 3;
SELECT * FROM whole;
--> (j jsonb, k text)
--> {"a": 1, "b": "x", "c": 3} | (1,x,3)
SELECT * FROM whole();
--> (a int4, b text, c int4)
--> 1 | x | 3
ALTER TYPE pair ADD ATTRIBUTE o int;
ALTER TYPE mood RENAME VALUE 'low' TO 'down';
ALTER TYPE pair RENAME ATTRIBUTE n TO nn;
ALTER TABLE t RENAME a TO aa;
SELECT * FROM spread ORDER BY id;
--> (m mood, n int4, id int4)
--> down | 1 | 1
--> high | 2 | 2
SELECT * FROM populated;
--> (a int4, b text)
--> NULL | p
SELECT * FROM unnested;
--> (a int4, b text)
--> 1 | x
SELECT * FROM passed;
--> (n int4)
--> 1
SELECT pg_get_viewdef('starred');
--> (pg_get_viewdef text)
--> « SELECT t.aa AS a,¶    t.b¶   FROM t;»
SELECT shown();
--> (shown text)
--> (down,3,)
INSERT INTO defaults DEFAULT VALUES RETURNING *;
--> (f pair)
--> (down,4,)
SELECT put();
--> (put void)
--> NULL
DELETE FROM t;
--> 1 row
SELECT * FROM held ORDER BY id;
--> (id int4, p pair)
--> 1 | (down,6,)
--> 2 | (down,5,)
DROP VIEW spread;
ALTER TYPE pair DROP ATTRIBUTE nn;
--> ERROR | 2BP01 | cannot drop column nn of composite type pair because other objects depend on it
--> detail: view passed depends on column nn of composite type pair
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
CREATE TYPE short AS (s varchar(2));
CREATE TABLE shorts (s short);
CREATE FUNCTION put(s text) RETURNS void BEGIN ATOMIC INSERT INTO shorts VALUES (ROW(s)); END;
SELECT put('abc');
--> ERROR | 22001 | value too long for type character varying(2)
--> context: SQL function "put" statement 1

-- A subquery's whole row becomes a row of a type field by field.
CREATE TABLE growing (id int PRIMARY KEY, c text);
INSERT INTO growing VALUES (1, 'a');
--> 1 row
CREATE FUNCTION text_of(growing) RETURNS text LANGUAGE sql AS 'SELECT $1::text';
SELECT s::growing::text FROM (SELECT 1.6, true) s;
--> (s text)
--> (2,true)
CREATE VIEW too_short AS SELECT ROW(s.*)::growing FROM (SELECT 1) s;
--> ERROR | 42846 | cannot cast type record to growing
--> position: 41
--> detail: Input has too few columns.

-- Stored whole rows outlive a new column.
CREATE VIEW by_key AS SELECT to_json(g)::text FROM growing g GROUP BY id;
CREATE VIEW by_star AS SELECT ROW(g.*)::growing::text AS cast_row, text_of(ROW(g.*)) FROM growing g;
CREATE VIEW by_subquery AS SELECT s::growing::text AS cast_row, text_of(s) FROM (SELECT * FROM growing) s;
CREATE FUNCTION by_body() RETURNS text RETURN (SELECT text_of(s) FROM (SELECT * FROM growing) s);
ALTER TABLE growing ADD COLUMN later json;
SELECT *, by_body() FROM by_key, by_star, by_subquery;
--> (to_json text, cast_row text, text_of text, cast_row text, text_of text, by_body text)
--> {"id":1,"c":"a","later":null} | (1,a,) | (1,a,) | (1,a,) | (1,a,) | (1,a,)

-- A whole row beside its key needs that key, so a dump creates the view after it.
CREATE VIEW by_field AS SELECT (g).c, json_agg(g) FROM growing g GROUP BY id, c;
ALTER TABLE growing DROP CONSTRAINT growing_pkey;
--> ERROR | 2BP01 | cannot drop constraint growing_pkey on table growing because other objects depend on it
--> detail: view by_key depends on constraint growing_pkey on table growing
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- A stored write may name a column as a field of its row.
CREATE TABLE before_renaming (id int, a int);
INSERT INTO before_renaming VALUES (1, 2);
--> 1 row
CREATE FUNCTION touched() RETURNS text BEGIN ATOMIC
  UPDATE before_renaming SET a = (before_renaming).a + 1
    RETURNING (SELECT s.a FROM (SELECT (before_renaming).a) s) || (before_renaming).to_json::text; END;
ALTER TABLE before_renaming RENAME TO after_renaming;
ALTER TABLE after_renaming RENAME a TO b;
ALTER TABLE after_renaming ADD COLUMN later int;
SELECT touched();
--> (touched text)
--> 3{"id":1,"b":3,"later":null}

-- A star in VALUES is shown as its columns, under their present names.
CREATE VIEW listed_row AS SELECT l.* FROM after_renaming, LATERAL (VALUES (after_renaming.*), (1, 2, 3)) l;
ALTER TABLE after_renaming RENAME TO renamed_again;
SELECT pg_get_viewdef('listed_row');
--> (pg_get_viewdef text)
--> « SELECT l.column1,¶    l.column2,¶    l.column3¶   FROM renamed_again,¶    LATERAL ( VALUES (renamed_again.id,renamed_again.b,renamed_again.later), (1,2,3)) l;»

-- A later column does not hide the whole row of its name.
CREATE TABLE note (a int, CHECK (to_jsonb(note) ->> 'a' <> '9'));
CREATE TABLE origin (a int);
INSERT INTO note VALUES (1);
--> 1 row
INSERT INTO origin VALUES (2);
--> 1 row
CREATE FUNCTION noted() RETURNS text BEGIN ATOMIC
  UPDATE note SET a = note.a FROM origin RETURNING note::text || to_json(origin)::text || (note IS NULL); END;
ALTER TABLE note ADD COLUMN note int, ADD COLUMN origin int;
SELECT noted();
--> (noted text)
--> (1,,){"a":2}false
ALTER TABLE note RENAME note TO other;
ALTER TABLE note RENAME other TO note;
ALTER TABLE note DROP COLUMN note;
INSERT INTO note VALUES (9);
--> ERROR | 23514 | new row for relation "note" violates check constraint "note_check"
--> detail: Failing row contains (9, null).
--> schema: rows_in_stored_text
--> table: note
--> constraint: note_check
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'note'::regclass;
--> (pg_get_constraintdef text)
--> CHECK (((to_jsonb(note.*) ->> 'a'::text) <> '9'::text))

-- Nor does it hide the whole row in an index.
CREATE TABLE tag (a int, spare int);
CREATE FUNCTION number_of(tag) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1.a';
CREATE INDEX tag_call ON tag (number_of(tag)) WHERE number_of(tag) > 0;
CREATE INDEX tag_row ON tag ((tag));
ALTER TABLE tag DROP COLUMN spare, ADD COLUMN tag text;
INSERT INTO tag VALUES (1, 'x');
--> 1 row
SELECT indexdef FROM pg_indexes WHERE indexname IN ('tag_call', 'tag_row') ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX tag_call ON rows_in_stored_text.tag USING btree (number_of(tag.*)) WHERE (number_of(tag.*) > 0)
--> CREATE INDEX tag_row ON rows_in_stored_text.tag USING btree ((tag.*))
