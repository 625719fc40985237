-- What set_config sets holds for the later statements of a routine.
CREATE FUNCTION midnights(zones text[]) RETURNS SETOF text LANGUAGE plpgsql AS $$ DECLARE zone text; executed text; BEGIN FOREACH zone IN ARRAY zones LOOP PERFORM set_config('TimeZone', zone, true); EXECUTE 'SELECT extract(epoch FROM timestamptz ''2020-01-01'')::int' INTO executed; RETURN NEXT executed || ' ' || date_trunc('day', to_timestamp(0)); END LOOP; END $$;
SELECT * FROM midnights('{Asia/Tokyo,UTC,America/Lima,Asia/Tokyo}');
--> (midnights text)
--> 1577804400 1970-01-01 00:00:00+09
--> 1577836800 1970-01-01 00:00:00+00
--> 1577854800 1969-12-31 00:00:00-05
--> 1577804400 1970-01-01 00:00:00+09
SELECT to_timestamp(0)::text;
--> (to_timestamp text)
--> 1970-01-01 00:00:00+00
CREATE FUNCTION german(day date) RETURNS text LANGUAGE sql AS $$ SELECT set_config('DateStyle', 'German', true); SELECT day::text $$;
SELECT german('2020-01-02');
--> (german text)
--> 02.01.2020
CREATE FUNCTION undone() RETURNS text LANGUAGE plpgsql AS $$ DECLARE was text; BEGIN was := set_config('TimeZone', 'Asia/Tokyo', true); RAISE '%', to_timestamp(0); EXCEPTION WHEN raise_exception THEN RETURN SQLERRM || ' ' || to_timestamp(0); END $$;
SELECT undone();
--> (undone text)
--> 1970-01-01 09:00:00+09 1970-01-01 00:00:00+00
CREATE FUNCTION own() RETURNS text LANGUAGE plpgsql SET TimeZone = 'America/Lima' AS $$ BEGIN PERFORM set_config('TimeZone', 'Asia/Tokyo', true); RETURN to_timestamp(0); END $$;
SELECT own(), to_timestamp(0)::text;
--> (own text, to_timestamp text)
--> 1970-01-01 09:00:00+09 | 1970-01-01 00:00:00+00
