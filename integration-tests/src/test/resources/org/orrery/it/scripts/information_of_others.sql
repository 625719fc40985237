-- The information schema shows a role what it may use, and texts of routines, views and conditions to their owners alone.

CREATE ROLE info_ann;
CREATE ROLE info_bob;
GRANT USAGE, CREATE ON SCHEMA information_of_others TO info_ann, info_bob;
SET ROLE info_ann;
CREATE FUNCTION opened(a int) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION closed(b int) RETURNS int LANGUAGE sql AS 'SELECT 2';
REVOKE EXECUTE ON FUNCTION closed(int) FROM PUBLIC;
CREATE VIEW v AS SELECT 1 AS a;
CREATE TABLE key (id int PRIMARY KEY);
CREATE TABLE t (a int PRIMARY KEY CHECK (a > 0) DEFAULT 5, c int REFERENCES key, d int, UNIQUE (c, d));
CREATE FUNCTION tf() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
CREATE TRIGGER tr BEFORE INSERT ON t FOR EACH ROW WHEN (new.a > 3) EXECUTE FUNCTION tf();
CREATE SEQUENCE s;
SELECT nextval('s');
--> (nextval int8)
--> 1
RESET ROLE;
CREATE FUNCTION seen() RETURNS TABLE (what text, name text, shown text) LANGUAGE sql STABLE AS $$
SELECT 'routine', routine_name::text, routine_definition::text FROM information_schema.routines WHERE routine_schema = 'information_of_others' AND routine_name <> 'seen'
UNION ALL SELECT 'parameter', parameter_name::text, NULL FROM information_schema.parameters WHERE specific_schema = 'information_of_others' AND specific_name NOT LIKE 'seen%'
UNION ALL SELECT 'view', table_name::text, view_definition::text FROM information_schema.views WHERE table_schema = 'information_of_others' AND table_name = 'v'
UNION ALL SELECT 'check', constraint_name::text, check_clause::text FROM information_schema.check_constraints WHERE constraint_schema = 'information_of_others' AND constraint_name = 't_a_check'
UNION ALL SELECT 'constraint', constraint_name::text, constraint_type::text FROM information_schema.table_constraints WHERE table_schema = 'information_of_others' AND constraint_name NOT LIKE '%not_null'
UNION ALL SELECT 'key', constraint_name::text, column_name::text FROM information_schema.key_column_usage WHERE table_schema = 'information_of_others'
UNION ALL SELECT 'reference', constraint_name::text, NULL FROM information_schema.referential_constraints WHERE constraint_schema = 'information_of_others'
UNION ALL SELECT 'used column', constraint_name::text, column_name::text FROM information_schema.constraint_column_usage WHERE table_schema = 'information_of_others'
UNION ALL SELECT 'used table', constraint_name::text, table_name::text FROM information_schema.constraint_table_usage WHERE table_schema = 'information_of_others'
UNION ALL SELECT 'trigger', trigger_name::text, action_condition::text FROM information_schema.triggers WHERE trigger_schema = 'information_of_others'
UNION ALL SELECT 'sequence', sequence_name::text, NULL FROM information_schema.sequences WHERE sequence_schema = 'information_of_others'
UNION ALL SELECT 'position', sequencename::text, last_value::text FROM pg_sequences WHERE schemaname = 'information_of_others'
$$;

-- A stranger, a reader, a role that may do more, and the owner.
SET ROLE info_bob;
SELECT * FROM seen() ORDER BY 1, 2, 3;
--> (what text, name text, shown text)
--> parameter | a | NULL
--> position | s | NULL
--> routine | opened | NULL
--> routine | tf | NULL
RESET ROLE;
GRANT SELECT ON t, v TO info_bob;
SET ROLE info_bob;
SELECT * FROM seen() ORDER BY 1, 2, 3;
--> (what text, name text, shown text)
--> key | t_c_d_key | c
--> key | t_c_d_key | d
--> key | t_c_fkey | c
--> key | t_pkey | a
--> parameter | a | NULL
--> position | s | NULL
--> routine | opened | NULL
--> routine | tf | NULL
--> view | v | NULL
RESET ROLE;
GRANT REFERENCES (a) ON t TO info_bob;
GRANT USAGE ON SEQUENCE s TO info_bob;
GRANT EXECUTE ON FUNCTION closed(int) TO info_bob;
SET ROLE info_bob;
SELECT * FROM seen() ORDER BY 1, 2, 3;
--> (what text, name text, shown text)
--> constraint | t_a_check | CHECK
--> constraint | t_c_d_key | UNIQUE
--> constraint | t_c_fkey | FOREIGN KEY
--> constraint | t_pkey | PRIMARY KEY
--> key | t_c_d_key | c
--> key | t_c_d_key | d
--> key | t_c_fkey | c
--> key | t_pkey | a
--> parameter | a | NULL
--> parameter | b | NULL
--> position | s | 1
--> reference | t_c_fkey | NULL
--> routine | closed | NULL
--> routine | opened | NULL
--> routine | tf | NULL
--> sequence | s | NULL
--> trigger | tr | NULL
--> view | v | NULL
SET ROLE info_ann;
SELECT * FROM seen() ORDER BY 1, 2, 3;
--> (what text, name text, shown text)
--> check | t_a_check | ((a > 0))
--> constraint | key_pkey | PRIMARY KEY
--> constraint | t_a_check | CHECK
--> constraint | t_c_d_key | UNIQUE
--> constraint | t_c_fkey | FOREIGN KEY
--> constraint | t_pkey | PRIMARY KEY
--> key | key_pkey | id
--> key | t_c_d_key | c
--> key | t_c_d_key | d
--> key | t_c_fkey | c
--> key | t_pkey | a
--> parameter | a | NULL
--> parameter | b | NULL
--> position | s | 1
--> reference | t_c_fkey | NULL
--> routine | closed | SELECT 2
--> routine | opened | SELECT 1
--> routine | tf | BEGIN RETURN new; END
--> sequence | s | NULL
--> trigger | tr | (new.a > 3)
--> used column | key_pkey | id
--> used column | t_a_check | a
--> used column | t_c_d_key | c
--> used column | t_c_d_key | d
--> used column | t_c_fkey | id
--> used column | t_pkey | a
--> used table | key_pkey | key
--> used table | t_c_d_key | t
--> used table | t_c_fkey | key
--> used table | t_pkey | t
--> view | v | « SELECT 1 AS a;»
RESET ROLE;
SELECT count(*) FROM seen();
--> (count int8)
--> 31
DROP OWNED BY info_ann, info_bob CASCADE;
DROP ROLE info_ann, info_bob;

-- What is granted on a table and on its column is listed once.
CREATE TABLE granted_twice (a int);
GRANT SELECT, SELECT (a), UPDATE (a) ON granted_twice TO PUBLIC;
SELECT privilege_type::text FROM information_schema.column_privileges WHERE table_name = 'granted_twice' AND grantee = 'PUBLIC' ORDER BY 1;
--> (privilege_type text)
--> SELECT
--> UPDATE
