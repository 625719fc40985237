-- A condition on a view's subquery, or on a window over a view, comes before the view's other columns.
CREATE TABLE visit (id int PRIMARY KEY, patient int);
INSERT INTO visit SELECT g, g % 10 FROM generate_series(1, 100) g;
--> 100 rows
CREATE TABLE note (id int PRIMARY KEY, visit int, body text);
INSERT INTO note SELECT g, g % 100 + 1, 'n' || g FROM generate_series(1, 300) g;
--> 300 rows
CREATE SEQUENCE calls;
CREATE FUNCTION counted(text) RETURNS text LANGUAGE plpgsql AS $$BEGIN PERFORM nextval('calls'); RETURN upper($1); END$$;
CREATE FUNCTION only_of(id int, wanted bool) RETURNS int LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF NOT wanted THEN RAISE 'computed for note %', id; END IF;
  RETURN -id;
END $$;

CREATE VIEW with_calls AS SELECT id, counted(body) AS shown, (SELECT patient FROM visit WHERE id = visit) FROM note;
SELECT min(shown), count(*) FROM with_calls WHERE patient = 3;
--> (min text, count int8)
--> N102 | 30
SELECT currval('calls');
--> (currval int8)
--> 30
SELECT min(shown), count(*) FROM with_calls WHERE shown LIKE 'N1%' AND patient = 3;
--> (min text, count int8)
--> N102 | 11
SELECT currval('calls');
--> (currval int8)
--> 60

CREATE VIEW strict_notes AS
  SELECT n.id, only_of(n.id, visit % 10 = 3) AS negated, (SELECT patient FROM visit v WHERE v.id = n.visit),
    (SELECT 6 / (v.patient = 3)::int FROM visit v WHERE v.id = n.visit) AS six, 'note' AS kind
  FROM note n;
SELECT sum(negated), sum(six), min(kind) FROM strict_notes WHERE patient = 3;
--> (sum int8, sum int8, min text)
--> -4410 | 180 | note
SELECT * FROM strict_notes WHERE patient = 3 AND id < 30 ORDER BY id;
--> (id int4, negated int4, patient int4, six int4, kind text)
--> 2 | -2 | 3 | 6 | note
--> 12 | -12 | 3 | 6 | note
--> 22 | -22 | 3 | 6 | note
SELECT sum(negated), sum(six) FROM (TABLE strict_notes UNION ALL TABLE strict_notes) s WHERE patient = 3;
--> (sum int8, sum int8)
--> -8820 | 360
SELECT v.id, sum(negated), sum(six) FROM visit v JOIN strict_notes USING (patient) WHERE v.id % 50 = 3 GROUP BY 1 ORDER BY 1;
--> (id int4, sum int8, sum int8)
--> 3 | -4410 | 180
--> 53 | -4410 | 180
SELECT sum(negated), sum(six) FROM strict_notes WHERE patient IN (SELECT patient FROM visit WHERE id % 50 = 3);
--> (sum int8, sum int8)
--> -4410 | 180
UPDATE note SET body = s.negated FROM strict_notes s WHERE s.id = note.id AND s.patient = 3;
--> 30 rows
SELECT sum(negated) FROM strict_notes WHERE patient IN (3, 4);
--> ERROR | P0001 | computed for note 3
--> context: PL/pgSQL function only_of(integer,boolean) line 3 at RAISE

-- Windows
SELECT * FROM (
  SELECT id, (SELECT max(id) FROM visit v WHERE v.patient = n.visit) AS last,
    sum(patient) FILTER (WHERE id % 2 = 0) OVER w AS total, lag(visit, 2) OVER w AS earlier
  FROM (SELECT id, visit, (SELECT patient FROM visit v WHERE v.id = visit), (SELECT body FROM note WHERE id = visit) FROM note) n
  WINDOW w AS (ORDER BY id RANGE 5 PRECEDING)) s
WHERE total = 15 AND earlier < 12 ORDER BY id;
--> (id int4, last int4, total int8, earlier int4)
--> 6 | 97 | 15 | 5
--> 7 | 98 | 15 | 6
--> 106 | 97 | 15 | 5
--> 107 | 98 | 15 | 6
--> 206 | 97 | 15 | 5
--> 207 | 98 | 15 | 6
