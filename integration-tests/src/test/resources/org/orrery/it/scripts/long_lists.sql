-- A long list of plain literals is read as one array.
CREATE TABLE t (i int, b bigint, v varchar(5), d date, n numeric);
INSERT INTO t SELECT g, g, g, date '2020-01-01' + g, g FROM generate_series(1, 300) g;
--> 300 rows
INSERT INTO t DEFAULT VALUES;
--> 1 row
CREATE FUNCTION counted(test text, item text, more text = '') RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  list text;
  answer text;
BEGIN
  EXECUTE format('SELECT string_agg(%s, '','') FROM generate_series(2, 400, 2) g', item) INTO list;
  EXECUTE format('SELECT count(*) FILTER (WHERE x) || '' of '' || count(x) FROM (SELECT %s (%s) FROM t) s (x)',
    test, list || more) INTO answer;
  RETURN answer;
EXCEPTION WHEN OTHERS THEN
  RETURN SQLERRM;
END $$;
SELECT counted('i IN', 'g::text'), counted('b NOT IN', 'g::text'), counted('i IN', 'g::text', ', ''3''');
--> (counted text, counted text, counted text)
--> 150 of 300 | 150 of 300 | 151 of 300
SELECT counted('v IN', 'quote_literal(g)'), counted('n IN', 'quote_literal(g + 0.0)');
--> (counted text, counted text)
--> 150 of 300 | 150 of 300
SELECT counted('d NOT IN', 'quote_literal(date ''2020-01-01'' + g)'), counted('i NOT IN', 'g::text', ', NULL');
--> (counted text, counted text)
--> 150 of 300 | 0 of 150
SELECT counted('i IN', 'quote_literal(g)', ', ''x'''), counted('v IN', 'g::text');
--> (counted text, counted text)
--> invalid input syntax for type integer: "x" | operator does not exist: character varying = integer
SELECT counted('n IN', 'g::text'), counted('n NOT IN', '(g + 0.00)::text', ', 3, 5e0, 7.5, 99999999999999999999'), counted('i IN', '(g / 4.0)::text');
--> (counted text, counted text, counted text)
--> 150 of 300 | 148 of 300 | 100 of 300
SELECT counted('n IN', 'g::text', ', ''NaN'', ''3'''), counted('n IN', 'g::text', ', 1e999999');
--> (counted text, counted text)
--> 151 of 300 | value overflows numeric format
