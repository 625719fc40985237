-- Times and floats as programs and exports write them, and their near misses.
SET TIME ZONE 'Europe/Berlin';
CREATE FUNCTION read_as(written text, type text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE shown text; BEGIN EXECUTE format('SELECT $1::%s::text', type) INTO shown USING written; RETURN shown; EXCEPTION WHEN data_exception THEN RETURN SQLSTATE; END $$;

-- Where half a microsecond goes depends on the nearest double.
SELECT sum(extract(microseconds FROM ('2024-01-05T10:00:00.' || f || 'Z')::timestamptz) * g), sum(extract(microseconds FROM ('Jan 5 2024 10:00:00.' || f)::timestamp) * g),
  sum(('00:00:00.' || f || '00')::interval * g), sum(('0:00:00.' || f)::time * g)
  FROM generate_series(1, 999999, 97) g, LATERAL (SELECT lpad(g::text, 6, '0') || '5' AS f) s;
SELECT zone, read_as('2024-03-31 01:59:59.123456789' || zone, 'timestamptz'), read_as('2024-03-31T01:59:59' || zone, 'timestamp')
  FROM unnest('{""," ",Z," Z",UTC," utc"," UTC+3",+0530," -0030"," -03:30",+1600,+0160,+1:30,+01:5,+530," +"}'::text[]) zone;
SELECT clock, read_as(clock, 'time'), read_as(clock, 'time(1)'), read_as(clock, 'interval'), read_as(clock, 'interval hour to minute'), read_as('2024-12-31 ' || clock, 'timestamp')
  FROM unnest('{12:34:56,12:34:56.,23:59:59.9999996,24:00:00,25:00:00,12:60:00,12:34:60,12:34:567,12:34:56.1.2,12:34:56.0000000009}'::text[]) clock;
SELECT number, read_as(number, 'float8'), read_as(number, 'real')
  FROM unnest('{1e5,1E+06,-1.5e-05,-0e9,0e99,.5e1,5.e-1,1e17,1e18,123456789012345678e1,1234567890123456789e-3,1e-22,1e-23,16777217e0,1e39,1e-46,1e,1e+,e5,.e5,1e5x,1e005}'::text[]) number;
SELECT md5(string_agg(concat_ws(' ', t::float8, t::real), ' ' ORDER BY g))
  FROM generate_series(1, 30000) g, LATERAL (SELECT '3.' || left((g::int8 * g * 7919 * 104729)::text, g % 18) || 'e' || g % 61 - 30 AS t) s;
