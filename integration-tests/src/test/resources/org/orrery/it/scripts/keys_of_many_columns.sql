-- Keys have more columns than a word has bits. Each row has one NULL or one other value, in any of them.
CREATE FUNCTION listed(pattern text, separator text DEFAULT ', ') RETURNS text LANGUAGE sql
  AS $$ SELECT string_agg(replace(pattern, '#', n::text), separator ORDER BY n) FROM generate_series(1, 140) n $$;
CREATE FUNCTION counted(query text) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  found bigint;
BEGIN
  EXECUTE format('SELECT count(*) FROM (%s) x', replace(query, '@', listed('c#'))) INTO found;
  RETURN found;
END $$;
DO $$ BEGIN
  EXECUTE format('CREATE TABLE wide AS SELECT g AS id, %s FROM generate_series(0, 899) g',
    listed('CASE g % 300 WHEN # THEN NULL WHEN # + 150 THEN 1 ELSE 0 END AS c#'));
END $$;
ALTER TABLE wide ALTER c70 TYPE text, ALTER c135 TYPE numeric;
CREATE TABLE some_rows AS SELECT * FROM wide WHERE id % 7 = 0;
--> 129 rows

SELECT counted('SELECT DISTINCT @ FROM wide') AS different, counted('SELECT DISTINCT ON (@) id FROM wide') AS firsts,
  counted('SELECT count(DISTINCT id) FROM wide GROUP BY @') AS groups,
  counted('SELECT FROM wide GROUP BY GROUPING SETS ((@), (c130), ())') AS sets,
  counted('SELECT FROM wide HAVING count(DISTINCT (@)) = 281') AS as_rows;
--> (different int8, firsts int8, groups int8, sets int8, as_rows int8)
--> 281 | 281 | 281 | 285 | 1
SELECT operation, counted(format('SELECT @ FROM wide %s SELECT @ FROM some_rows', operation))
  FROM unnest('{UNION, INTERSECT, INTERSECT ALL, EXCEPT, EXCEPT ALL}'::text[]) operation;
--> (operation text, counted int8)
--> UNION | 281
--> INTERSECT | 121
--> INTERSECT ALL | 129
--> EXCEPT | 160
--> EXCEPT ALL | 771
SELECT counted('WITH RECURSIVE r AS (SELECT @ FROM wide UNION SELECT @ FROM r) TABLE r');
--> (counted int8)
--> 281

-- Joins and subqueries.
SELECT counted('SELECT FROM wide NATURAL JOIN some_rows') AS natural, counted('SELECT FROM wide FULL JOIN some_rows USING (@)') AS full,
  counted('SELECT FROM wide a JOIN some_rows b ON ' || listed('a.c# IS NOT DISTINCT FROM b.c#', ' AND ')) AS with_nulls,
  counted('SELECT FROM wide a WHERE EXISTS (SELECT FROM some_rows b WHERE ' || listed('a.c# = b.c#', ' AND ') || ')') AS with_partner;
--> (natural int8, full int8, with_nulls int8, with_partner int8)
--> 69 | 1440 | 900 | 240

-- A NULL in column 65 or 129 is not one in column 1.
SELECT other, answer, counted(format('SELECT FROM wide WHERE ((@) IN (SELECT @ FROM wide WHERE id = %s)) IS %s', other, answer))
  FROM unnest('{1, 65, 129, 215}'::int[]) other, unnest('{TRUE, FALSE, UNKNOWN}'::text[]) answer ORDER BY 1, 2;
--> (other int4, answer text, counted int8)
--> 1 | FALSE | 417
--> 1 | TRUE | 0
--> 1 | UNKNOWN | 483
--> 65 | FALSE | 417
--> 65 | TRUE | 0
--> 65 | UNKNOWN | 483
--> 129 | FALSE | 417
--> 129 | TRUE | 0
--> 129 | UNKNOWN | 483
--> 215 | FALSE | 894
--> 215 | TRUE | 3
--> 215 | UNKNOWN | 3
