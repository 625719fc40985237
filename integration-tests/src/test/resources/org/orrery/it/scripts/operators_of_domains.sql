-- Users' operators on domains are chosen wherever an operator is named, also in stored texts.

CREATE DOMAIN tag AS text;
CREATE FUNCTION same_tag(tag, tag) RETURNS bool LANGUAGE sql IMMUTABLE AS 'SELECT lower($1) = lower($2)';
CREATE OPERATOR = (FUNCTION = same_tag, LEFTARG = tag, RIGHTARG = tag);
CREATE OPERATOR === (FUNCTION = same_tag, LEFTARG = tag, RIGHTARG = tag);
CREATE TABLE tagged (a tag, b tag, bs tag[]);
INSERT INTO tagged VALUES ('x', 'X', '{X,y}');
--> 1 row
SELECT a = b, a = 'X', a = ANY (bs), a = ANY ('{X}'), a IN (SELECT b FROM tagged), a IN (b, b), a IN ('X', 'Y'), a IN ('X') FROM tagged;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | t | t | t | t | f | t
SELECT a IS DISTINCT FROM b, nullif(a, b), CASE a WHEN b THEN 1 END FROM tagged;
--> (?column? bool, nullif text, case int4)
--> f | NULL | 1
SELECT a === b, a === ANY (bs), a === ALL (SELECT b FROM tagged) FROM tagged;
--> (?column? bool, ?column? bool, ?column? bool)
--> t | t | t
SELECT count(*) FROM tagged x JOIN (SELECT b AS a FROM tagged) y USING (a);
--> (count int8)
--> 1
CREATE VIEW equal_tags AS SELECT a = b AS o, a = 'X' AS l, a = ANY (bs) AS q, a IN (SELECT b FROM tagged) AS s, a NOT IN (SELECT b FROM tagged) AS n FROM tagged;
SELECT * FROM equal_tags;
--> (o bool, l bool, q bool, s bool, n bool)
--> t | t | t | t | f
CREATE VIEW same_tags AS SELECT a === b AS o, a === ANY (bs) AS q, a === ALL (SELECT b FROM tagged) AS s FROM tagged;
SELECT * FROM same_tags;
--> (o bool, q bool, s bool)
--> t | t | t
ALTER TABLE tagged ADD CHECK (a = b);
ALTER TABLE tagged ADD CHECK (a === b);
INSERT INTO tagged VALUES ('y', 'Y');
--> 1 row
SELECT min(a) OVER () = ANY (SELECT b FROM tagged), 'x'::text === 'X'::text, 'x'::varchar = 'X'::varchar, a = 'X'::varchar, a = 'X'::text FROM tagged ORDER BY a;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> f | t | f | f | f
--> f | t | f | f | f
CREATE TABLE chosen (a tag, bs tag[], CHECK (a = ANY (bs)));
INSERT INTO chosen VALUES ('x', '{X}');
--> 1 row
INSERT INTO chosen VALUES ('x', '{y}');
--> ERROR | 23514 | new row for relation "chosen" violates check constraint "chosen_check"
--> detail: Failing row contains (x, {y}).
--> schema: operators_of_domains
--> table: chosen
--> constraint: chosen_check
CREATE SCHEMA aside;
CREATE OPERATOR aside.< (FUNCTION = same_tag, LEFTARG = tag, RIGHTARG = tag);
SELECT a < b, a OPERATOR(aside.<) b FROM tagged ORDER BY a;
--> (?column? bool, ?column? bool)
--> f | t
--> f | t
CREATE DOMAIN numbers AS int[];
CREATE FUNCTION listed(VARIADIC numbers[]) RETURNS text LANGUAGE sql AS 'SELECT $1::text';
SELECT listed('{1}'::numbers, '{2,3}'), listed('{1}');
--> (listed text, listed text)
--> {"{1}","{2,3}"} | {"{1}"}
