-- Forms of ALTER that the kind of object does not have; for some PostgreSQL has no syntax at all.

ALTER INDEX by_name RENAME COLUMN name TO other;
ALTER SEQUENCE counter RENAME COLUMN last_value TO other;
ALTER FOREIGN TABLE device RENAME COLUMN name TO other;
ALTER SCHEMA rights SET SCHEMA own;
ALTER TRIGGER watched ON device OWNER TO rights_other;
ALTER TRIGGER watched ON device SET SCHEMA own;
ALTER POLICY cheap_only ON plain OWNER TO rights_other;
ALTER POLICY cheap_only ON plain SET SCHEMA own;
ALTER LARGE OBJECT 4711 RENAME TO other;
ALTER LARGE OBJECT 4711 SET SCHEMA own;
ALTER TYPE own.mood SET (storage = plain);
ALTER ACCESS METHOD heap RENAME TO other;
ALTER ACCESS METHOD heap OWNER TO rights_other;
ALTER ACCESS METHOD heap SET SCHEMA own;
ALTER TABLESPACE pg_default SET (seq_page_cost = 1);
COMMENT ON USER MAPPING missing IS 'x';
