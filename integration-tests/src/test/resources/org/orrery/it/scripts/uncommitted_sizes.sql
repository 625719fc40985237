-- A plan knows that its transaction has loaded a table.
CREATE FUNCTION expected_rows(query text) RETURNS float8 LANGUAGE plpgsql AS $$ DECLARE plan json; BEGIN EXECUTE 'EXPLAIN (FORMAT JSON) ' || query INTO plan; RETURN plan -> 0 -> 'Plan' ->> 'Plan Rows'; END $$;
CREATE TABLE loaded (n int);
BEGIN;
INSERT INTO loaded SELECT generate_series(1, 20000);
--> 20000 rows
SELECT expected_rows('SELECT * FROM loaded') BETWEEN 10000 AND 40000 AS is_known;
--> (is_known bool)
--> t
ROLLBACK;
