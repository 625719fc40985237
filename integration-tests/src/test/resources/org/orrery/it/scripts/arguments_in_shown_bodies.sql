-- Beside any item of FROM an argument has its routine's name, or a dump would take it for a column.
CREATE FUNCTION of_function(a int) RETURNS bigint BEGIN ATOMIC SELECT count(*) FROM generate_series(1, 3) a WHERE a.a = of_function.a; END;
CREATE FUNCTION of_values(a int) RETURNS int RETURN (SELECT of_values.a FROM (VALUES (5)) AS v(a));
CREATE FUNCTION of_nothing(a int) RETURNS int RETURN a + 1;
SELECT pg_get_function_sqlbody('of_function'::regproc), pg_get_function_sqlbody('of_nothing'::regproc);
--> (pg_get_function_sqlbody text, pg_get_function_sqlbody text)
--> BEGIN ATOMIC¶ SELECT count(*) AS count¶    FROM generate_series(1, 3) a(a)¶   WHERE (a.a = of_function.a);¶END | RETURN (a + 1)
SELECT pg_get_function_sqlbody('of_values'::regproc) LIKE '%SELECT of_values.a%';
--> (?column? bool)
--> t
