-- Definitions show times in the session's zone and styles.
CREATE TABLE visits (
  at timestamptz DEFAULT '2020-03-02 10:00+00' CHECK (at > '2020-01-02 00:00+00'),
  day date DEFAULT '2020-03-02',
  days date[] DEFAULT '{2020-03-02}',
  span tstzrange DEFAULT '[2020-03-02 10:00+00,)',
  local timestamp(0) DEFAULT '2020-03-02 10:00',
  never date DEFAULT 'infinity',
  wait interval DEFAULT '1 day -2 hours',
  note text DEFAULT 'it''s ''2020-03-02''::date'
) PARTITION BY RANGE (at, note, day);
CREATE TABLE spring PARTITION OF visits
  FOR VALUES FROM ('2020-03-01 00:00+00', '2020-03-01', '2020-03-01') TO ('2020-06-01 00:00+00', MAXVALUE, MAXVALUE);
CREATE INDEX late ON spring (day) WHERE at > '2020-04-01 00:00+00';
CREATE TRIGGER quiet BEFORE UPDATE ON spring FOR EACH ROW WHEN (new.at > '2020-04-01 00:00+00')
  EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE FUNCTION since(at timestamptz DEFAULT '2020-03-02 10:00+00') RETURNS int LANGUAGE sql RETURN 1;
CREATE VIEW shown (what, definition) AS
  SELECT 'default ' || adnum, pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'visits'::regclass
  UNION ALL SELECT 'bound', pg_get_expr(relpartbound, oid) FROM pg_class WHERE oid = 'spring'::regclass
  UNION ALL SELECT 'check', pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'visits'::regclass
  UNION ALL SELECT 'index', indexdef FROM pg_indexes WHERE indexname = 'late'
  UNION ALL SELECT 'trigger', pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'quiet'
  UNION ALL SELECT 'argument', pg_get_function_arguments('since'::regproc)
  UNION ALL SELECT 'column', column_default FROM information_schema.columns WHERE table_name = 'visits' AND column_name = 'at';
SET TimeZone = 'Asia/Tokyo';
SELECT * FROM shown ORDER BY what;
--> (what text, definition text)
--> argument | at timestamp with time zone DEFAULT '2020-03-02 19:00:00+09'::timestamp with time zone
--> bound | FOR VALUES FROM ('2020-03-01 09:00:00+09', '2020-03-01', '2020-03-01') TO ('2020-06-01 09:00:00+09', MAXVALUE, MAXVALUE)
--> check | CHECK ((at > '2020-01-02 09:00:00+09'::timestamp with time zone))
--> column | '2020-03-02 19:00:00+09'::timestamp with time zone
--> default 1 | '2020-03-02 19:00:00+09'::timestamp with time zone
--> default 2 | '2020-03-02'::date
--> default 3 | '{2020-03-02}'::date[]
--> default 4 | '["2020-03-02 19:00:00+09",)'::tstzrange
--> default 5 | '2020-03-02 10:00:00'::timestamp without time zone
--> default 6 | 'infinity'::date
--> default 7 | '1 day -02:00:00'::interval
--> default 8 | 'it''s ''2020-03-02''::date'::text
--> index | CREATE INDEX late ON constants_by_settings.spring USING btree (day) WHERE (at > '2020-04-01 09:00:00+09'::timestamp with time zone)
--> trigger | CREATE TRIGGER quiet BEFORE UPDATE ON constants_by_settings.spring FOR EACH ROW WHEN ((new.at > '2020-04-01 09:00:00+09'::timestamp with time zone)) EXECUTE FUNCTION suppress_redundant_updates_trigger()
SET TimeZone = 'America/New_York';
SET IntervalStyle = 'iso_8601';
SELECT * FROM shown ORDER BY what;
--> (what text, definition text)
--> argument | at timestamp with time zone DEFAULT '2020-03-02 05:00:00-05'::timestamp with time zone
--> bound | FOR VALUES FROM ('2020-02-29 19:00:00-05', '2020-03-01', '2020-03-01') TO ('2020-05-31 20:00:00-04', MAXVALUE, MAXVALUE)
--> check | CHECK ((at > '2020-01-01 19:00:00-05'::timestamp with time zone))
--> column | '2020-03-02 05:00:00-05'::timestamp with time zone
--> default 1 | '2020-03-02 05:00:00-05'::timestamp with time zone
--> default 2 | '2020-03-02'::date
--> default 3 | '{2020-03-02}'::date[]
--> default 4 | '["2020-03-02 05:00:00-05",)'::tstzrange
--> default 5 | '2020-03-02 10:00:00'::timestamp without time zone
--> default 6 | 'infinity'::date
--> default 7 | 'P1DT-2H'::interval
--> default 8 | 'it''s ''2020-03-02''::date'::text
--> index | CREATE INDEX late ON constants_by_settings.spring USING btree (day) WHERE (at > '2020-03-31 20:00:00-04'::timestamp with time zone)
--> trigger | CREATE TRIGGER quiet BEFORE UPDATE ON constants_by_settings.spring FOR EACH ROW WHEN ((new.at > '2020-03-31 20:00:00-04'::timestamp with time zone)) EXECUTE FUNCTION suppress_redundant_updates_trigger()

-- A constant keeps its value whatever the settings of the session that reads the definition.
SET TimeZone = 'UTC';
SET IntervalStyle = 'postgres';
CREATE TYPE state AS ENUM ('open', 'shut');
CREATE TYPE stamp AS (at timestamptz, state state);
CREATE TYPE span AS RANGE (subtype = timestamptz);
CREATE VIEW fixed AS SELECT '(2020-01-01,open)'::stamp AS stamp, '[2020-01-01,)'::span AS span,
  '{"(2020-01-01,)"}'::stamp[] AS stamps, '{NULL,a}'::text[] AS texts, 'a<b/>'::xml::text AS content;
CREATE TABLE filled (stamp stamp DEFAULT '(2020-01-01,open)', states state[] DEFAULT '{NULL,open}',
  spans interval[] DEFAULT '{NULL,1 day}');
SET TimeZone = 'Asia/Tokyo';
SET array_nulls = off;
SET xmloption = document;
SET IntervalStyle = 'iso_8601';
SELECT * FROM fixed;
--> (stamp stamp, span span, stamps _stamp, texts _text, content text)
--> ("2020-01-01 09:00:00+09",open) | ["2020-01-01 09:00:00+09",) | {"(\"2020-01-01 09:00:00+09\",)"} | {NULL,a} | a<b/>
ALTER TYPE state RENAME VALUE 'open' TO 'ajar';
INSERT INTO filled DEFAULT VALUES RETURNING *;
--> (stamp stamp, states _state, spans _interval)
--> ("2020-01-01 09:00:00+09",ajar) | {NULL,ajar} | {NULL,P1D}
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'filled'::regclass AND adnum > 1 ORDER BY adnum;
--> (pg_get_expr text)
--> '{NULL,ajar}'::state[]
--> '{NULL,P1D}'::interval[]

-- So does one whose type has a modifier.
SET TimeZone = 'UTC';
SET DateStyle = 'ISO, MDY';
SET IntervalStyle = 'sql_standard';
CREATE DOMAIN whole AS timestamptz(0);
CREATE VIEW modified AS SELECT '2020-01-01'::timestamptz(0) AS at, '01/02/03'::timestamp(3) AS local, '2020-01-01'::whole AS whole,
  '-1 2:03:04'::interval day to second AS span, '3'::interval year AS years;
CREATE TABLE noted (at timestamptz(0));
CREATE FUNCTION note() RETURNS timestamptz BEGIN ATOMIC INSERT INTO noted VALUES ('2020-01-01') RETURNING at; END;
SET TimeZone = 'Asia/Tokyo';
SET DateStyle = 'ISO, DMY';
SET IntervalStyle = 'postgres';
SELECT *, note() FROM modified;
--> (at timestamptz, local timestamp, whole timestamptz, span interval, years interval, note timestamptz)
--> 2020-01-01 09:00:00+09 | 2003-01-02 00:00:00 | 2020-01-01 09:00:00+09 | -1 days -02:03:04 | 3 years | 2020-01-01 09:00:00+09
