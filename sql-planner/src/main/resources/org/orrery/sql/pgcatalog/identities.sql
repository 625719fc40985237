-- What an object is called, for pg_identify_object and pg_identify_object_as_address. There is a query
-- for each catalog; $1 is the object's OID and $2 a column's number. The results are the kind, the
-- schema, the name if it is enough to find the object, the identity, and the names and arguments
-- that pg_get_object_address takes.

-- name: common
WITH schemas AS NOT MATERIALIZED (
  SELECT oid AS id, name AS schema, quote_ident(name) || '.' AS prefix
  FROM pg_namespace, LATERAL (SELECT CASE WHEN oid = pg_my_temp_schema() THEN 'pg_temp' ELSE nspname::text END) n(name)),
relations AS NOT MATERIALIZED (
  SELECT oid AS id, schema, relname::text AS name, relkind, prefix || quote_ident(relname) AS identity
  FROM pg_class JOIN schemas ON id = relnamespace),
types AS NOT MATERIALIZED (
  SELECT t.oid AS id, schema, t.typname::text AS name,
    CASE WHEN schema = 'pg_catalog' AND format_type(e.oid, NULL) <> quote_ident(e.typname) OR e.typname IN ('bit', 'interval', 'numeric') AND schema = 'pg_catalog'
      THEN format_type(e.oid, NULL) ELSE prefix || quote_ident(e.typname) END || CASE WHEN e.oid <> t.oid THEN '[]' ELSE '' END AS identity
  FROM pg_type t JOIN schemas ON id = t.typnamespace
    JOIN pg_type e ON e.oid = CASE WHEN t.typcategory = 'A' AND t.typelem <> 0 AND t.typstorage <> 'p' THEN t.typelem ELSE t.oid END),
families AS NOT MATERIALIZED (
  SELECT f.oid AS id, schema, opfname::text AS name, amname::text AS method, prefix || quote_ident(opfname) || ' USING ' || amname AS identity
  FROM pg_opfamily f JOIN schemas ON id = opfnamespace JOIN pg_am m ON m.oid = opfmethod)

-- name: pg_class
SELECT CASE relkind WHEN 'i' THEN 'index' WHEN 'I' THEN 'index' WHEN 'S' THEN 'sequence' WHEN 't' THEN 'toast table' WHEN 'v' THEN 'view'
    WHEN 'm' THEN 'materialized view' WHEN 'c' THEN 'composite type' WHEN 'f' THEN 'foreign table' ELSE 'table' END || CASE $2 WHEN 0 THEN '' ELSE ' column' END,
  schema, name, concat_ws('.', identity, quote_ident(attname)), array_remove(ARRAY[schema, name, attname::text], NULL), '{}'::text[]
FROM relations LEFT JOIN pg_attribute ON attrelid = id AND attnum = $2 WHERE id = $1 AND ($2 = 0 OR attname IS NOT NULL)

-- name: pg_proc
SELECT CASE prokind WHEN 'a' THEN 'aggregate' WHEN 'p' THEN 'procedure' ELSE 'function' END, schema, NULL,
  prefix || quote_ident(proname) || '(' || array_to_string(arguments, ',') || ')', ARRAY[schema, proname::text], arguments
FROM pg_proc JOIN schemas ON id = pronamespace,
  LATERAL (SELECT ARRAY(SELECT identity FROM unnest(proargtypes::oid[]) WITH ORDINALITY p(type, place) JOIN types t ON t.id = type ORDER BY place)) a(arguments)
WHERE oid = $1

-- name: pg_type
SELECT 'type', schema, name, identity, ARRAY[identity], '{}'::text[] FROM types WHERE id = $1

-- name: pg_cast
SELECT 'cast', NULL, NULL, '(' || s.identity || ' AS ' || t.identity || ')', ARRAY[s.identity], ARRAY[t.identity]
FROM pg_cast JOIN types s ON s.id = castsource JOIN types t ON t.id = casttarget WHERE oid = $1

-- name: pg_transform
SELECT 'transform', NULL, NULL, 'for ' || identity || ' on language ' || lanname, ARRAY[identity], ARRAY[lanname::text]
FROM pg_transform t JOIN types ON id = trftype JOIN pg_language l ON l.oid = trflang WHERE t.oid = $1

-- name: pg_constraint
SELECT 'table constraint', schema, NULL, quote_ident(conname) || ' on ' || identity, ARRAY[schema, name, conname::text], '{}'::text[]
FROM pg_constraint JOIN relations ON id = conrelid WHERE oid = $1
UNION ALL
SELECT 'domain constraint', schema, NULL, quote_ident(conname) || ' on ' || identity, ARRAY[identity], ARRAY[conname::text]
FROM pg_constraint JOIN types ON id = contypid WHERE oid = $1

-- name: pg_attrdef
SELECT 'default value', NULL, NULL, 'for ' || identity || '.' || quote_ident(attname), ARRAY[schema, name, attname::text], '{}'::text[]
FROM pg_attrdef JOIN relations ON id = adrelid JOIN pg_attribute ON attrelid = id AND attnum = adnum WHERE oid = $1

-- name: pg_operator
SELECT 'operator', n.schema, NULL, prefix || oprname || '(' || coalesce(l.identity, 'NONE') || ',' || r.identity || ')',
  ARRAY[n.schema, oprname::text], array_remove(ARRAY[l.identity, r.identity], NULL)
FROM pg_operator JOIN schemas n ON n.id = oprnamespace LEFT JOIN types l ON l.id = oprleft JOIN types r ON r.id = oprright WHERE oid = $1

-- name: pg_opclass
SELECT 'operator class', schema, opcname::text, prefix || quote_ident(opcname) || ' USING ' || amname, ARRAY[amname::text, schema, opcname::text], '{}'::text[]
FROM pg_opclass c JOIN schemas ON id = opcnamespace JOIN pg_am m ON m.oid = opcmethod WHERE c.oid = $1

-- name: pg_opfamily
SELECT 'operator family', schema, name, identity, ARRAY[method, schema, name], '{}'::text[] FROM families WHERE id = $1

-- name: pg_amop
SELECT 'operator of access method', NULL, NULL, format('operator %s (%s, %s) of %s', amopstrategy, l.identity, r.identity, f.identity),
  ARRAY[method, f.schema, f.name, amopstrategy::text], ARRAY[l.identity, r.identity]
FROM pg_amop JOIN families f ON f.id = amopfamily JOIN types l ON l.id = amoplefttype JOIN types r ON r.id = amoprighttype WHERE oid = $1

-- name: pg_amproc
SELECT 'function of access method', NULL, NULL, format('function %s (%s, %s) of %s', amprocnum, l.identity, r.identity, f.identity),
  ARRAY[method, f.schema, f.name, amprocnum::text], ARRAY[l.identity, r.identity]
FROM pg_amproc JOIN families f ON f.id = amprocfamily JOIN types l ON l.id = amproclefttype JOIN types r ON r.id = amprocrighttype WHERE oid = $1

-- name: pg_rewrite
SELECT 'rule', NULL, NULL, quote_ident(rulename) || ' on ' || identity, ARRAY[schema, name, rulename::text], '{}'::text[]
FROM pg_rewrite JOIN relations ON id = ev_class WHERE oid = $1

-- name: pg_trigger
SELECT 'trigger', NULL, NULL, quote_ident(tgname) || ' on ' || identity, ARRAY[schema, name, tgname::text], '{}'::text[]
FROM pg_trigger JOIN relations ON id = tgrelid WHERE oid = $1

-- name: pg_policy
SELECT 'policy', NULL, NULL, quote_ident(polname) || ' on ' || identity, ARRAY[schema, name, polname::text], '{}'::text[]
FROM pg_policy JOIN relations ON id = polrelid WHERE oid = $1

-- name: pg_largeobject
SELECT 'large object', NULL, NULL, oid::text, ARRAY[oid::text], '{}'::text[] FROM pg_largeobject_metadata WHERE oid = $1

-- name: pg_user_mapping
SELECT 'user mapping', NULL, NULL, quote_ident(usename) || ' on server ' || srvname, ARRAY[usename::text], ARRAY[srvname::text]
FROM pg_user_mappings WHERE umid = $1

-- name: pg_default_acl
SELECT 'default acl', NULL, NULL,
  concat('for role ', quote_ident(pg_get_userbyid(defaclrole)), ' in schema ' || quote_ident(schema), ' on ',
    CASE defaclobjtype WHEN 'r' THEN 'tables' WHEN 'S' THEN 'sequences' WHEN 'f' THEN 'functions' WHEN 'T' THEN 'types' ELSE 'schemas' END),
  array_remove(ARRAY[pg_get_userbyid(defaclrole)::text, schema], NULL), ARRAY[defaclobjtype::text]
FROM pg_default_acl LEFT JOIN schemas ON id = defaclnamespace WHERE oid = $1

-- name: pg_publication_rel
SELECT 'publication relation', NULL, NULL, identity || ' in publication ' || pubname, ARRAY[schema, name], ARRAY[pubname::text]
FROM pg_publication_rel m JOIN relations ON id = prrelid JOIN pg_publication p ON p.oid = prpubid WHERE m.oid = $1

-- name: pg_publication_namespace
SELECT 'publication namespace', NULL, NULL, schema || ' in publication ' || pubname, ARRAY[schema], ARRAY[pubname::text]
FROM pg_publication_namespace m JOIN schemas ON id = pnnspid JOIN pg_publication p ON p.oid = pnpubid WHERE m.oid = $1
