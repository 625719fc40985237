-- Strings that are only counted or tested for NULL are not unpacked. Any other use must get their values.
CREATE TABLE lines (id int, service int, error text, message text, doc jsonb, trace uuid, name varchar(40), body text);
INSERT INTO lines
  SELECT g, g * 7 % 5,
    CASE WHEN g % 10 = 0 AND g < 9000 THEN 'refused by ' || md5(g::text) END,
    CASE WHEN g % 19 > 0 OR g > 7000 THEN 'GET /items/' || md5((g * 3)::text) || '?page=' || g % 100 END,
    CASE WHEN g % 3 > 0 THEN jsonb_build_object('a', g, 'b', md5(g::text)) END,
    CASE WHEN g % 11 > 0 THEN md5(g::text)::uuid END,
    CASE g % 4 WHEN 0 THEN '' WHEN 1 THEN NULL ELSE 'name' || g % 7 END,
    CASE WHEN g % 13 > 0 THEN repeat(md5(g::text), CASE WHEN g % 500 = 0 THEN 3000 ELSE 10 END) END
  FROM generate_series(1, 12000) g;
--> 12000 rows
ALTER TABLE lines ADD COLUMN added text DEFAULT 'old';
CREATE TABLE wanted AS SELECT message, trace FROM lines WHERE id % 1000 = 1;
--> 12 rows
CHECKPOINT;

CREATE TABLE forms (form text);
INSERT INTO forms VALUES
  ('SELECT service, count(%1$s) FROM lines GROUP BY 1'),
  ('SELECT count(%1$s) FROM lines WHERE id %% 3 = 1'),
  ('SELECT service, count(%1$s), count(DISTINCT %1$s) FROM lines GROUP BY 1'),
  ('SELECT service, count(%1$s), sum(length(%1$s::text)) FROM lines GROUP BY 1'),
  ('SELECT %1$s, count(%1$s) FROM lines WHERE id > 11000 GROUP BY 1'),
  ('SELECT id / 1000, count(%1$s) FILTER (WHERE %1$s::text LIKE ''%%a%%'') FROM lines GROUP BY 1'),
  ('SELECT id / 1000, count(*) FILTER (WHERE %1$s IS NULL), count(message) FROM lines GROUP BY 1'),
  ('SELECT service, count(%1$s) FROM lines WHERE %1$s::text LIKE ''%%b%%'' GROUP BY ROLLUP (1)'),
  ('SELECT sum(id) FROM lines WHERE %1$s IS NULL OR doc IS NULL'),
  ('SELECT id, %1$s FROM lines WHERE %1$s IS NOT NULL AND id %% 97 < 9'),
  ('SELECT id + 1, %1$s IS NULL, CASE WHEN error IS NOT NULL THEN error END FROM lines'),
  ('SELECT %1$s IS NULL, (SELECT length(l.%1$s::text) FROM wanted LIMIT 1) FROM lines l'),
  ('SELECT id, %1$s IS NULL FROM lines WHERE %1$s IS NOT NULL ORDER BY md5(%1$s::text), id LIMIT 5'),
  ('SELECT l.id FROM lines l JOIN wanted w USING (message) WHERE l.%1$s IS NOT NULL'),
  ('SELECT l.id FROM lines l JOIN wanted w ON w.trace = l.trace WHERE l.%1$s IS NOT NULL'),
  ('SELECT s, count(v), max(md5(w::text)) FROM (SELECT service s, %1$s v, %1$s w FROM lines UNION ALL SELECT 9, %1$s, NULL FROM lines) u GROUP BY 1');
--> 16 rows
CREATE FUNCTION answers(name text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  query text;
  answer text;
  together text := '';
BEGIN
  FOR query IN SELECT format(form, name) FROM forms ORDER BY form COLLATE "C" LOOP
    EXECUTE 'SELECT sum(hashtext(q::text)) FROM (' || query || ') q' INTO answer;
    together := md5(concat(together, answer));
  END LOOP;
  RETURN together;
END $$;
CREATE VIEW all_answers AS SELECT c, answers(c) FROM unnest('{error,message,doc,trace,name,body,added}'::text[]) c;

TABLE all_answers;
--> (c text, answers text)
--> error | 1daab2e1238a7dbe65a0381eb1566b32
--> message | 948764c56f6004477989bd98e2d16171
--> doc | a9546fe8203f165105bd3257a84fdc2d
--> trace | 9824b08edf10d3e4a6051a4d131be163
--> name | 77f776ec572aa290b2a98fabfba48b60
--> body | 1d282f067f71ab241ddb7fe3169646f8
--> added | af9d4d540f986ef34d2926976c3a0e9c
-- With a few rows gone, a scan moves the others together.
DELETE FROM lines WHERE id % 211 = 0;
--> 56 rows
UPDATE lines SET message = NULL, added = NULL WHERE id % 401 = 0;
--> 29 rows
TABLE all_answers;
--> (c text, answers text)
--> error | 0bd00b8e9bd8bcd55d4bb60498ba74cf
--> message | 52ec1064121abd09af921201f1f40fcb
--> doc | e13d85b2e3b8b3da4fca07ff63e44f9d
--> trace | 2aee536377d5f16809b13936b711d3f8
--> name | 2a52936c21aaff3628d53a749324688f
--> body | bf7b8d6b2e77dd2cd0fade07d5faa490
--> added | 00b71f7252e1fca6e77e6c05abc07f2a
