-- Views of information_schema that are queries of pg_catalog. A result's name says which column it
-- fills. A column that ends in _catalog has the database's name where its _schema is known.

-- name: common
WITH relations AS NOT MATERIALIZED (
  SELECT c.oid, nspname AS schema, relname AS name, relkind AS kind, pg_has_role(relowner, 'USAGE') AS is_own
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace),
fields AS NOT MATERIALIZED (
  SELECT r.*, attnum, attname, atttypid, atttypmod, attcollation, attnotnull
  FROM relations r JOIN pg_attribute ON attrelid = r.oid WHERE attnum > 0 AND NOT attisdropped),
types AS NOT MATERIALIZED (
  SELECT t.*, nspname AS schema, pg_has_role(typowner, 'USAGE') AS is_own,
    CASE WHEN typelem <> 0 AND typlen = -1 THEN 'ARRAY' WHEN nspname = 'pg_catalog' THEN format_type(t.oid, NULL) ELSE 'USER-DEFINED' END AS sql_name
  FROM pg_type t JOIN pg_namespace n ON n.oid = typnamespace),
functions AS NOT MATERIALIZED (
  SELECT p.*, nspname AS schema, nameconcatoid(proname, p.oid) AS specific, pg_has_role(proowner, 'USAGE') AS is_own
  FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace),
collations AS NOT MATERIALIZED (
  SELECT c.oid, nspname AS schema, collname AS name FROM pg_collation c JOIN pg_namespace n ON n.oid = collnamespace WHERE c.oid <> 100),
view_needs AS NOT MATERIALIZED (
  SELECT v.schema, v.name, refclassid, refobjid, refobjsubid
  FROM relations v JOIN pg_rewrite w ON ev_class = v.oid JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = w.oid
  WHERE v.kind = 'v' AND refobjid <> v.oid),
routine_needs AS NOT MATERIALIZED (
  SELECT f.schema, f.specific, proname, refclassid, refobjid, refobjsubid
  FROM functions f JOIN pg_depend ON classid = 'pg_proc'::regclass AND objid = f.oid WHERE prokind IN ('f', 'p'))

-- name: attributes
SELECT f.schema AS udt_schema, f.name AS udt_name, attname AS attribute_name, attnum AS ordinal_position,
  CASE WHEN t.typnotnull THEN 'NO' ELSE 'YES' END AS is_nullable, t.sql_name AS data_type,
  information_schema._pg_char_max_length(base, modifier) AS character_maximum_length,
  information_schema._pg_char_octet_length(base, modifier) AS character_octet_length,
  c.schema AS collation_schema, c.name AS collation_name,
  information_schema._pg_numeric_precision(base, modifier) AS numeric_precision,
  information_schema._pg_numeric_precision_radix(base, modifier) AS numeric_precision_radix,
  information_schema._pg_numeric_scale(base, modifier) AS numeric_scale,
  information_schema._pg_datetime_precision(base, modifier) AS datetime_precision,
  information_schema._pg_interval_type(base, modifier) AS interval_type,
  t.schema AS attribute_udt_schema, typname AS attribute_udt_name, attnum::text AS dtd_identifier, 'NO' AS is_derived_reference_attribute
FROM fields f JOIN types t ON t.oid = atttypid LEFT JOIN collations c ON c.oid = attcollation,
  LATERAL (SELECT CASE typtype WHEN 'd' THEN typbasetype ELSE t.oid END, CASE typtype WHEN 'd' THEN typtypmod ELSE atttypmod END) b(base, modifier)
WHERE f.kind = 'c' AND (f.is_own OR has_type_privilege((SELECT reltype FROM pg_class WHERE oid = f.oid), 'USAGE'))

-- name: check_constraint_routine_usage
SELECT DISTINCT nspname AS constraint_schema, conname AS constraint_name, f.schema AS specific_schema, specific AS specific_name
FROM pg_constraint c JOIN pg_namespace n ON n.oid = connamespace
  JOIN pg_depend ON classid = 'pg_constraint'::regclass AND objid = c.oid
  JOIN functions f ON refclassid = 'pg_proc'::regclass AND refobjid = f.oid
WHERE contype = 'c' AND is_own

-- name: collation_character_set_applicability
SELECT nspname AS collation_schema, collname AS collation_name, 'UTF8' AS character_set_name
FROM pg_collation JOIN pg_namespace n ON n.oid = collnamespace WHERE collencoding IN (-1, pg_char_to_encoding('UTF8'))

-- name: column_column_usage
SELECT DISTINCT f.schema AS table_schema, f.name AS table_name, f.attname AS column_name, g.attname AS dependent_column
FROM pg_attribute g JOIN pg_attrdef d ON adrelid = attrelid AND adnum = g.attnum
  JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = d.oid AND refclassid = 'pg_class'::regclass
  JOIN fields f ON f.oid = refobjid AND f.attnum = refobjsubid
WHERE g.attgenerated <> '' AND f.oid = adrelid AND f.attnum <> adnum AND is_own

-- name: column_domain_usage
SELECT t.schema AS domain_schema, typname AS domain_name, f.schema AS table_schema, f.name AS table_name, attname AS column_name
FROM fields f JOIN types t ON t.oid = atttypid WHERE typtype = 'd' AND kind IN ('r', 'v', 'f', 'p') AND t.is_own

-- name: column_udt_usage
SELECT b.schema AS udt_schema, b.typname AS udt_name, f.schema AS table_schema, f.name AS table_name, attname AS column_name
FROM fields f JOIN types t ON t.oid = atttypid JOIN types b ON b.oid = CASE t.typtype WHEN 'd' THEN t.typbasetype ELSE t.oid END
WHERE kind IN ('r', 'v', 'f', 'p') AND b.is_own

-- name: data_type_privileges
SELECT udt_schema AS object_schema, udt_name AS object_name, 'USER-DEFINED TYPE' AS object_type, dtd_identifier FROM information_schema.attributes
UNION ALL SELECT table_schema, table_name, 'TABLE', dtd_identifier FROM information_schema.columns
UNION ALL SELECT domain_schema, domain_name, 'DOMAIN', dtd_identifier FROM information_schema.domains
UNION ALL SELECT specific_schema, specific_name, 'ROUTINE', dtd_identifier FROM information_schema.parameters
UNION ALL SELECT specific_schema, specific_name, 'ROUTINE', dtd_identifier FROM information_schema.routines

-- name: domain_constraints
SELECT t.schema AS constraint_schema, conname AS constraint_name, t.schema AS domain_schema, typname AS domain_name,
  'NO' AS is_deferrable, 'NO' AS initially_deferred
FROM pg_constraint JOIN types t ON t.oid = contypid WHERE is_own OR has_type_privilege(t.oid, 'USAGE')

-- name: domain_udt_usage
SELECT b.schema AS udt_schema, b.typname AS udt_name, t.schema AS domain_schema, t.typname AS domain_name
FROM types t JOIN types b ON b.oid = t.typbasetype WHERE b.is_own

-- name: domains
SELECT t.schema AS domain_schema, t.typname AS domain_name,
  CASE WHEN b.schema = 'pg_catalog' THEN format_type(b.oid, NULL) ELSE 'USER-DEFINED' END AS data_type,
  information_schema._pg_char_max_length(b.oid, t.typtypmod) AS character_maximum_length,
  information_schema._pg_char_octet_length(b.oid, t.typtypmod) AS character_octet_length,
  c.schema AS collation_schema, c.name AS collation_name,
  information_schema._pg_numeric_precision(b.oid, t.typtypmod) AS numeric_precision,
  information_schema._pg_numeric_precision_radix(b.oid, t.typtypmod) AS numeric_precision_radix,
  information_schema._pg_numeric_scale(b.oid, t.typtypmod) AS numeric_scale,
  information_schema._pg_datetime_precision(b.oid, t.typtypmod) AS datetime_precision,
  information_schema._pg_interval_type(b.oid, t.typtypmod) AS interval_type,
  t.typdefault AS domain_default, b.schema AS udt_schema, b.typname AS udt_name, '1' AS dtd_identifier
FROM types t JOIN types b ON b.oid = t.typbasetype LEFT JOIN collations c ON c.oid = t.typcollation
WHERE t.is_own OR has_type_privilege(t.oid, 'USAGE')

-- name: element_types
SELECT o.schema AS object_schema, o.name AS object_name, o.kind AS object_type, place::text AS collection_type_identifier,
  e.sql_name AS data_type, c.schema AS collation_schema, c.name AS collation_name,
  e.schema AS udt_schema, e.typname AS udt_name, 'a' || place AS dtd_identifier
FROM (
  SELECT schema, name, CASE kind WHEN 'c' THEN 'USER-DEFINED TYPE' ELSE 'TABLE' END, attnum::int, atttypid, attcollation FROM fields
  WHERE kind IN ('r', 'v', 'f', 'p', 'c') AND (is_own OR kind = 'c' OR has_column_privilege(oid, attnum, 'SELECT, INSERT, UPDATE, REFERENCES'))
  UNION ALL
  SELECT schema, typname, 'DOMAIN', 1, typbasetype, typcollation FROM types WHERE typtype = 'd' AND (is_own OR has_type_privilege(oid, 'USAGE'))
  UNION ALL
  SELECT schema, specific, 'ROUTINE', place::int - 1, type, 0
  FROM functions, unnest(prorettype || coalesce(proallargtypes, proargtypes::oid[])) WITH ORDINALITY p(type, place)
  WHERE is_own OR has_function_privilege(oid, 'EXECUTE')
) o(schema, name, kind, place, type, collated)
  JOIN types a ON a.oid = o.type AND a.sql_name = 'ARRAY' JOIN types e ON e.oid = a.typelem LEFT JOIN collations c ON c.oid = collated

-- name: routine_privileges
SELECT pg_get_userbyid(grantor) AS grantor, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee) END AS grantee,
  schema AS specific_schema, specific AS specific_name, schema AS routine_schema, proname AS routine_name, privilege_type,
  CASE WHEN is_grantable OR (grantee <> 0 AND pg_has_role(grantee, proowner, 'USAGE')) THEN 'YES' ELSE 'NO' END AS is_grantable
FROM functions, aclexplode(coalesce(proacl, acldefault('f', proowner))) a
WHERE CASE grantee WHEN 0 THEN true ELSE pg_has_role(grantor, 'USAGE') OR pg_has_role(grantee, 'USAGE') END

-- name: role_routine_grants
SELECT * FROM information_schema.routine_privileges
WHERE grantor IN (TABLE information_schema.enabled_roles) OR grantee IN (TABLE information_schema.enabled_roles)

-- name: udt_privileges
SELECT pg_get_userbyid(grantor) AS grantor, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee) END AS grantee,
  schema AS udt_schema, typname AS udt_name, 'TYPE USAGE' AS privilege_type,
  CASE WHEN is_grantable OR (grantee <> 0 AND pg_has_role(grantee, typowner, 'USAGE')) THEN 'YES' ELSE 'NO' END AS is_grantable
FROM types, aclexplode(coalesce(typacl, acldefault('T', typowner))) a
WHERE typtype = 'c' AND CASE grantee WHEN 0 THEN true ELSE pg_has_role(grantor, 'USAGE') OR pg_has_role(grantee, 'USAGE') END

-- name: role_udt_grants
SELECT * FROM information_schema.udt_privileges
WHERE grantor IN (TABLE information_schema.enabled_roles) OR grantee IN (TABLE information_schema.enabled_roles)

-- name: usage_privileges
SELECT pg_get_userbyid(grantor) AS grantor, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee) END AS grantee,
  schema AS object_schema, name AS object_name, kind AS object_type, privilege_type,
  CASE WHEN is_grantable OR (grantee <> 0 AND pg_has_role(grantee, owner, 'USAGE')) THEN 'YES' ELSE 'NO' END AS is_grantable
FROM (
  SELECT schema, typname, 'DOMAIN', typowner, coalesce(typacl, acldefault('T', typowner)) FROM types WHERE typtype = 'd'
  UNION ALL SELECT '', fdwname, 'FOREIGN DATA WRAPPER', fdwowner, coalesce(fdwacl, acldefault('F', fdwowner)) FROM pg_foreign_data_wrapper
  UNION ALL SELECT '', srvname, 'FOREIGN SERVER', srvowner, coalesce(srvacl, acldefault('S', srvowner)) FROM pg_foreign_server
  UNION ALL SELECT nspname, relname, 'SEQUENCE', relowner, coalesce(relacl, acldefault('r', relowner))
  FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind = 'S'
) o(schema, name, kind, owner, list), aclexplode(list) a
WHERE privilege_type = 'USAGE' AND CASE grantee WHEN 0 THEN true ELSE pg_has_role(grantor, 'USAGE') OR pg_has_role(grantee, 'USAGE') END
UNION ALL
SELECT pg_get_userbyid(collowner), 'PUBLIC', nspname, collname, 'COLLATION', 'USAGE', 'NO'
FROM pg_collation JOIN pg_namespace n ON n.oid = collnamespace WHERE collencoding IN (-1, pg_char_to_encoding('UTF8'))

-- name: role_usage_grants
SELECT * FROM information_schema.usage_privileges
WHERE grantor IN (TABLE information_schema.enabled_roles) OR grantee IN (TABLE information_schema.enabled_roles)

-- name: routine_column_usage
SELECT DISTINCT r.schema AS specific_schema, specific AS specific_name, r.schema AS routine_schema, proname AS routine_name,
  f.schema AS table_schema, f.name AS table_name, attname AS column_name
FROM routine_needs r JOIN fields f ON refclassid = 'pg_class'::regclass AND f.oid = refobjid AND attnum = refobjsubid WHERE is_own

-- name: routine_routine_usage
SELECT DISTINCT r.schema AS specific_schema, r.specific AS specific_name, f.schema AS routine_schema, f.specific AS routine_name
FROM routine_needs r JOIN functions f ON refclassid = 'pg_proc'::regclass AND f.oid = refobjid WHERE is_own AND prokind IN ('f', 'p')

-- name: routine_sequence_usage
SELECT DISTINCT r.schema AS specific_schema, specific AS specific_name, r.schema AS routine_schema, proname AS routine_name,
  s.schema AS sequence_schema, s.name AS sequence_name
FROM routine_needs r JOIN relations s ON refclassid = 'pg_class'::regclass AND s.oid = refobjid WHERE kind = 'S' AND is_own

-- name: routine_table_usage
SELECT DISTINCT r.schema AS specific_schema, specific AS specific_name, r.schema AS routine_schema, proname AS routine_name,
  t.schema AS table_schema, t.name AS table_name
FROM routine_needs r JOIN relations t ON refclassid = 'pg_class'::regclass AND t.oid = refobjid WHERE kind IN ('r', 'v', 'f', 'p') AND is_own

-- name: user_defined_types
SELECT r.schema AS user_defined_type_schema, r.name AS user_defined_type_name, 'STRUCTURED' AS user_defined_type_category, 'YES' AS is_instantiable
FROM relations r JOIN types t ON typrelid = r.oid WHERE kind = 'c' AND (t.is_own OR has_type_privilege(t.oid, 'USAGE'))

-- name: view_column_usage
SELECT DISTINCT v.schema AS view_schema, v.name AS view_name, f.schema AS table_schema, f.name AS table_name, attname AS column_name
FROM view_needs v JOIN fields f ON refclassid = 'pg_class'::regclass AND f.oid = refobjid AND attnum = refobjsubid
WHERE kind IN ('r', 'v', 'f', 'p') AND is_own

-- name: view_routine_usage
SELECT DISTINCT v.schema AS table_schema, v.name AS table_name, f.schema AS specific_schema, specific AS specific_name
FROM view_needs v JOIN functions f ON refclassid = 'pg_proc'::regclass AND f.oid = refobjid WHERE is_own

-- name: view_table_usage
SELECT DISTINCT v.schema AS view_schema, v.name AS view_name, t.schema AS table_schema, t.name AS table_name
FROM view_needs v JOIN relations t ON refclassid = 'pg_class'::regclass AND t.oid = refobjid WHERE kind IN ('r', 'v', 'f', 'p') AND is_own
