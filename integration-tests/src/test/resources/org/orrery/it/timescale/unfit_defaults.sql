-- Earlier builds took any default for a polymorphic parameter. Their dumps load; a dump switches the checks of bodies off.

SET check_function_bodies = off;
CREATE FUNCTION unfit(a anyarray DEFAULT 1) RETURNS int LANGUAGE sql AS 'SELECT cardinality(a)';
RESET check_function_bodies;
SELECT unfit(ARRAY[1, 2]);
--> (unfit int4)
--> 2
DROP FUNCTION unfit;
