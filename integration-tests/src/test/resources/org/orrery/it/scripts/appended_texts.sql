-- A loop appends several values to a long text at once.
CREATE FUNCTION appended(form int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE t text := repeat('x', 300); v varchar := t; limited varchar(320) := t; kept text;
BEGIN
  FOR i IN 1..12 LOOP
    CASE form
      WHEN 1 THEN t := t || i || ',' || (i % 2 = 0) || i * 0.5;
      WHEN 2 THEN t := t || ',' || nullif(i, 7) || ';';
      WHEN 3 THEN t := t || '<' || right(t, 3) || length(t);
      WHEN 4 THEN v := v || i || ' ';
      WHEN 5 THEN limited := limited || i || ',';
      WHEN 6 THEN t := i || t || ',';
      WHEN 7 THEN t := v || i || ',';
      WHEN 8 THEN t := t || ',' || 6 / (9 - i);
    END CASE;
    IF i = 5 THEN kept := t; END IF;
  END LOOP;
  RETURN concat_ws('|', replace(t, 'x', ''), replace(v, 'x', ''), length(kept));
EXCEPTION WHEN data_exception THEN
  RETURN concat_ws('|', SQLERRM, replace(t, 'x', ''), replace(limited, 'x', ''));
END $$;
SELECT form, appended(form) FROM generate_series(1, 8) form;
--> (form int4, appended text)
--> 1 | 1,false0.52,true1.03,false1.54,true2.05,false2.56,true3.07,false3.58,true4.09,false4.510,true5.011,false5.512,true6.0||348
--> 2 | |315
--> 3 | <300<300307<307314<314321<321328<328335<335342<342349<349356<356363<363370<370377||335
--> 4 | |1 2 3 4 5 6 7 8 9 10 11 12 |300
--> 5 | value too long for type character varying(320)||1,2,3,4,5,6,7,8,9,
--> 6 | 121110987654321,,,,,,,,,,,,||310
--> 7 | 12,||302
--> 8 | division by zero|,0,0,1,1,1,2,3,6|
