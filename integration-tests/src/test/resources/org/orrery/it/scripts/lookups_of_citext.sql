-- Every index on citext finds rows whatever their case.
CREATE EXTENSION citext;
CREATE DOMAIN address AS citext;
CREATE TABLE people (id int PRIMARY KEY, mail citext, login citext, other address, gone bool);
CREATE INDEX ON people (mail);
CREATE UNIQUE INDEX ON people (login) WHERE NOT gone;
CREATE INDEX ON people (gone, other);
INSERT INTO people SELECT g, CASE WHEN g % 9 > 0 THEN (ARRAY['Ab', 'aB', 'AB'])[1 + g % 3] || g % 200 END, 'User' || g % 300, 'X' || g, g > 300 FROM generate_series(1, 500) g;
--> 500 rows
INSERT INTO people VALUES (501, '', 'ab1 ', 'x ', true), (502, 'ab1 ', NULL, NULL, true);
--> 2 rows
CREATE VIEW found AS SELECT
  ARRAY(SELECT id FROM people WHERE mail = 'ab1' ORDER BY 1) AS one,
  ARRAY(SELECT id FROM people WHERE 'AB2' = mail OR mail = '' ORDER BY 1) AS either,
  ARRAY(SELECT id FROM people WHERE mail IN ('ab1', 'AB3', NULL) ORDER BY 1) AS listed,
  ARRAY(SELECT id FROM people WHERE mail = ANY ('{ab4,NULL,none}') ORDER BY 1) AS of_array,
  ARRAY(SELECT id FROM people WHERE mail = ANY ('{}') ORDER BY 1) AS of_nothing,
  ARRAY(SELECT id FROM people WHERE mail::text = 'aB1' ORDER BY 1) AS as_text,
  ARRAY(SELECT id FROM people WHERE mail::bpchar = 'aB1  '::bpchar ORDER BY 1) AS padded,
  ARRAY(SELECT id FROM people WHERE login = 'USER7' ORDER BY 1) AS beside_partial,
  ARRAY(SELECT id FROM people WHERE login = 'USER7' AND NOT gone ORDER BY 1) AS in_partial,
  ARRAY(SELECT id FROM people WHERE other = 'x77' ORDER BY 1) AS of_domain,
  ARRAY(SELECT b.id FROM people a JOIN people b ON a.mail = b.mail WHERE a.id IN (1, 9) ORDER BY 1) AS joined;
SELECT * FROM found;
--> (one _int4, either _int4, listed _int4, of_array _int4, of_nothing _int4, as_text _int4, padded _int4, beside_partial _int4, in_partial _int4, of_domain _int4, joined _int4)
--> {1,201,401} | {2,202,402,501} | {1,3,201,203,401,403} | {4,204,404} | {} | {1} | {1} | {7,307} | {7} | {77} | {1,201,401}
CHECKPOINT;
SELECT * FROM found;
--> (one _int4, either _int4, listed _int4, of_array _int4, of_nothing _int4, as_text _int4, padded _int4, beside_partial _int4, in_partial _int4, of_domain _int4, joined _int4)
--> {1,201,401} | {2,202,402,501} | {1,3,201,203,401,403} | {4,204,404} | {} | {1} | {1} | {7,307} | {7} | {77} | {1,201,401}
BEGIN;
UPDATE people SET mail = 'AB1' WHERE id IN (2, 9);
--> 2 rows
DELETE FROM people WHERE mail = 'Ab4';
--> 3 rows
SELECT * FROM found;
--> (one _int4, either _int4, listed _int4, of_array _int4, of_nothing _int4, as_text _int4, padded _int4, beside_partial _int4, in_partial _int4, of_domain _int4, joined _int4)
--> {1,2,9,201,401} | {202,402,501} | {1,2,3,9,201,203,401,403} | {} | {} | {1} | {1} | {7,307} | {7} | {77} | {1,1,2,2,9,9,201,201,401,401}
COMMIT;

-- Methods without a class for citext take the class of text.
create table by_other_methods (a citext);
insert into by_other_methods values ('Ab'), ('aB'), ('c');
--> 3 rows
create index on by_other_methods using brin (a);
create index on by_other_methods using spgist (a);
select count(*), min(a)::text, max(a)::text from by_other_methods where a = 'AB';
--> (count int8, min text, max text)
--> 2 | aB | aB
