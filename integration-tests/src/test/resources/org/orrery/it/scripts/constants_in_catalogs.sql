-- Constants that the catalog keeps are shown as their types write them, so that tools which compare schemas find no difference.

CREATE TABLE kept (a float8 DEFAULT '0.0000', b bytea DEFAULT '', c bool DEFAULT 'yes', d numeric DEFAULT '01.50', e interval DEFAULT '1 day 25:00', f jsonb DEFAULT '{"a":  1}', g int[] DEFAULT '{1, 2}', h uuid DEFAULT 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11', i inet DEFAULT '10.0.0.1/32', j int4range DEFAULT '[1,3]', k float8 DEFAULT '1.0'::float8, l text DEFAULT 'a\b', m date DEFAULT '2020-1-5', n json DEFAULT '{"a":  1}');
SELECT column_name, column_default FROM information_schema.columns WHERE table_schema = 'constants_in_catalogs' AND table_name = 'kept' ORDER BY ordinal_position;
--> (column_name name, column_default varchar)
--> a | '0'::double precision
--> b | '\x'::bytea
--> c | true
--> d | 1.50
--> e | '1 day 25:00:00'::interval
--> f | '{"a": 1}'::jsonb
--> g | '{1,2}'::integer[]
--> h | 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'::uuid
--> i | '10.0.0.1'::inet
--> j | '[1,4)'::int4range
--> k | '1'::double precision
--> l | 'a\b'::text
--> m | '2020-01-05'::date
--> n | '{"a":  1}'::json
INSERT INTO kept DEFAULT VALUES RETURNING *;
--> (a float8, b bytea, c bool, d numeric, e interval, f jsonb, g _int4, h uuid, i inet, j int4range, k float8, l text, m date, n json)
--> 0 | \x | t | 1.50 | 1 day 25:00:00 | {"a": 1} | {1,2} | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | 10.0.0.1 | [1,4) | 1 | a\b | 2020-01-05 | {"a":  1}
ALTER TABLE kept ADD CHECK (a > '-1.0'), ADD CHECK (h <> 'B0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'), ADD CHECK (l ~ '^\w\\');
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'kept'::regclass ORDER BY 1;
--> (pg_get_constraintdef text)
--> CHECK ((a > '-1'::double precision))
--> CHECK ((h <> 'b0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'::uuid))
--> CHECK ((l ~ '^\w\\'::text))
CREATE INDEX later ON kept (m) WHERE a > '1.0' AND m > '2020-1-1';
SELECT pg_get_indexdef('later'::regclass);
--> (pg_get_indexdef text)
--> CREATE INDEX later ON constants_in_catalogs.kept USING btree (m) WHERE ((a > '1'::double precision) AND (m > '2020-01-01'::date))

-- A default of NULL is kept where a length is applied to it.
CREATE DOMAIN word AS varchar(5) DEFAULT 'q';
CREATE TABLE without (a varchar(5) DEFAULT null, b text DEFAULT null, c char(3) DEFAULT null, d numeric(5) DEFAULT null, e int DEFAULT null::int, f word DEFAULT null, g word, h timestamptz(3) DEFAULT null, i varchar(5)[] DEFAULT null);
SELECT column_name, column_default FROM information_schema.columns WHERE table_schema = 'constants_in_catalogs' AND table_name = 'without' ORDER BY ordinal_position;
--> (column_name name, column_default varchar)
--> a | NULL::character varying
--> b | NULL
--> c | NULL::bpchar
--> d | NULL::numeric
--> e | NULL
--> f | NULL::character varying
--> g | NULL
--> h | NULL::timestamp with time zone
--> i | NULL::character varying[]
INSERT INTO without DEFAULT VALUES RETURNING *;
--> (a varchar, b text, c bpchar, d numeric, e int4, f varchar, g varchar, h timestamptz, i _varchar)
--> NULL | NULL | NULL | NULL | NULL | NULL | q | NULL | NULL
ALTER TABLE without ADD j varchar(3) DEFAULT null, ADD k int DEFAULT null, ALTER a SET DEFAULT 'x', ALTER b SET DEFAULT null;
INSERT INTO without DEFAULT VALUES;
--> 1 row
SELECT * FROM without ORDER BY a;
--> (a varchar, b text, c bpchar, d numeric, e int4, f varchar, g varchar, h timestamptz, i _varchar, j varchar, k int4)
--> x | NULL | NULL | NULL | NULL | NULL | q | NULL | NULL | NULL | NULL
--> NULL | NULL | NULL | NULL | NULL | NULL | q | NULL | NULL | NULL | NULL

-- A constant of privileges names its roles.
CREATE TABLE granted (item aclitem DEFAULT 'pg_monitor=r/pg_signal_backend', items aclitem[] DEFAULT '{=w/pg_monitor}');
INSERT INTO granted DEFAULT VALUES RETURNING item::text, items::text;
--> (item text, items text)
--> pg_monitor=r/pg_signal_backend | {=w/pg_monitor}
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'granted'::regclass ORDER BY adnum;
--> (pg_get_expr text)
--> 'pg_monitor=r/pg_signal_backend'::aclitem
--> '{=w/pg_monitor}'::aclitem[]
CREATE VIEW grants AS SELECT 'pg_monitor=a*/pg_monitor'::aclitem AS item;
SELECT item::text, pg_get_viewdef('grants') FROM grants;
--> (item text, pg_get_viewdef text)
--> pg_monitor=a*/pg_monitor | « SELECT 'pg_monitor=a*/pg_monitor'::aclitem AS item;»
