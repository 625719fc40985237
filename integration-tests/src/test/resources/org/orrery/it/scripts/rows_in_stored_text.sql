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

-- A write follows the new name of the constraint that decides its conflicts, and needs it.
CREATE TABLE stock (id int CONSTRAINT by_id PRIMARY KEY, n int);
CREATE TABLE price (id int, cents int);
INSERT INTO price VALUES (1, 20);
--> 1 row
CREATE FUNCTION restock() RETURNS int BEGIN ATOMIC
  INSERT INTO stock VALUES (1, 1) ON CONFLICT ON CONSTRAINT by_id DO UPDATE SET n = stock.n + 1 RETURNING n; END;
ALTER TABLE stock RENAME CONSTRAINT by_id TO stock_key;
SELECT restock(), restock();
--> (restock int4, restock int4)
--> 1 | 2
ALTER TABLE stock DROP CONSTRAINT stock_key;
--> ERROR | 2BP01 | cannot drop constraint stock_key on table stock because other objects depend on it
--> detail: function restock() depends on constraint stock_key on table stock
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

-- A write that also reads its table keeps the columns that it meant.
CREATE FUNCTION priced() RETURNS int BEGIN ATOMIC
  UPDATE stock SET n = (SELECT cents FROM stock NATURAL JOIN price) RETURNING n; END;
CREATE FUNCTION of_namesake() RETURNS text BEGIN ATOMIC
  UPDATE stock SET n = n + 1 WHERE id IN (SELECT stock.id FROM price stock)
  RETURNING ROW(stock, 1)::text || COALESCE(stock, stock)::text; END;
CREATE FUNCTION own_row() RETURNS stock BEGIN ATOMIC UPDATE stock SET n = 3 RETURNING stock; END;
CREATE FUNCTION joined() RETURNS int BEGIN ATOMIC
  UPDATE stock SET n = k FROM (VALUES (7)) a (k) JOIN (VALUES (7)) b (k) USING (k) RETURNING n; END;
ALTER TABLE stock RENAME id TO item;
ALTER TABLE stock ADD COLUMN cents int, ADD COLUMN stock int, ADD COLUMN k int;
SELECT priced(), of_namesake(), own_row(), joined();
--> (priced int4, of_namesake text, own_row stock, joined int4)
--> 20 | ("(1,21,,,)",1)(1,21,,,) | (1,3,,,) | 7

-- A whole row in a list stays one value.
CREATE TABLE history (was price, now price);
CREATE RULE keep AS ON UPDATE TO price DO ALSO INSERT INTO history VALUES (old.*::price, new);
SELECT substring(definition FROM 'VALUES.*') FROM pg_rules WHERE rulename = 'keep' AND tablename = 'price';
--> (substring text)
--> VALUES (old.*::price, new.*::price);
CREATE TABLE nested (a int CHECK (ROW(nested.*::nested, 1)::text <> '(1,1)'));
INSERT INTO nested VALUES (1);
--> 1 row
CREATE TRIGGER same BEFORE UPDATE ON nested FOR EACH ROW WHEN (ROW(old, 1)::text <> '(1,1)')
  EXECUTE FUNCTION suppress_redundant_updates_trigger();
UPDATE nested SET a = a;

-- An argument's star fills several columns.
CREATE FUNCTION add_price(p price) RETURNS int BEGIN ATOMIC INSERT INTO price VALUES (p.*) RETURNING cents; END;
SELECT add_price((2, 30));
--> (add_price int4)
--> 30
CREATE FUNCTION too_wide(p price) RETURNS void BEGIN ATOMIC INSERT INTO price (id) VALUES (p.*); END;
--> ERROR | 42601 | INSERT has more expressions than target columns
--> position: 92

-- Its primary key determines a whole row in every grouping set.
SELECT s, n FROM stock s GROUP BY item, ROLLUP (n) ORDER BY n;
--> (s stock, n int4)
--> (1,7,,,) | 7
--> (1,7,,,) | NULL

-- (t).* in a list keeps its columns.
CREATE VIEW price_rows AS SELECT ROW((price).*)::text AS r FROM price;
ALTER TABLE price RENAME cents TO amount;
SELECT r FROM price_rows ORDER BY 1;
--> (r text)
--> (1,20)
--> (2,30)

-- A join's columns keep their sides, whatever else has a side's name.
CREATE SCHEMA rows_in_stored_text_other;
CREATE TABLE rows_in_stored_text_other.price (id int, tax int);
INSERT INTO rows_in_stored_text_other.price VALUES (1, 2);
--> 1 row
CREATE FUNCTION taxed() RETURNS int BEGIN ATOMIC
  UPDATE stock SET n = (SELECT amount + tax FROM price JOIN rows_in_stored_text_other.price USING (id)) RETURNING n; END;
SELECT taxed();
--> (taxed int4)
--> 22
DROP FUNCTION taxed;
DROP TABLE rows_in_stored_text_other.price;
DROP SCHEMA rows_in_stored_text_other;
CREATE TABLE sold (item int, n int);
INSERT INTO sold VALUES (1, 4);
--> 1 row
CREATE FUNCTION less_sold() RETURNS int BEGIN ATOMIC
  UPDATE stock SET n = (SELECT n FROM sold excluded JOIN price ON id = item) RETURNING n; END;
CREATE RULE count_sold AS ON UPDATE TO stock DO ALSO
  UPDATE price SET amount = (SELECT n FROM sold old JOIN price ON id = item) WHERE id = new.item;
ALTER TABLE stock RENAME n TO pieces;
SELECT less_sold();
--> (less_sold int4)
--> 4
SELECT amount FROM price WHERE id = 1;
--> (amount int4)
--> 4
CREATE FUNCTION by_schema() RETURNS int BEGIN ATOMIC
  UPDATE sold SET n = (SELECT amount FROM price sold WHERE sold.id = rows_in_stored_text.sold.item)
    + (SELECT n FROM sold JOIN price ON id = item) RETURNING n; END;
ALTER TABLE sold RENAME TO sales;
SELECT by_schema();
--> (by_schema int4)
--> 8
