-- Enums and domains inside rows and arrays, and values that cross the border of a subquery.
CREATE TYPE level AS ENUM ('low', 'middle', 'high');
CREATE TYPE reading AS (level level, n int);
CREATE TABLE alarms (id int, level level);
INSERT INTO alarms VALUES (1, 'high'), (2, 'low'), (3, 'middle'), (4, NULL), (5, 'low');
--> 5 rows
SELECT id FROM alarms ORDER BY ROW(level, id);
--> (id int4)
--> 2
--> 5
--> 3
--> 1
--> 4
SELECT id FROM alarms ORDER BY (level, id) DESC;
--> (id int4)
--> 4
--> 1
--> 3
--> 5
--> 2
SELECT id FROM alarms ORDER BY ROW(ARRAY[level], id);
--> (id int4)
--> 2
--> 5
--> 3
--> 1
--> 4
SELECT id FROM alarms ORDER BY ROW((level, id)::reading);
--> (id int4)
--> 2
--> 5
--> 3
--> 1
--> 4
SELECT array_agg(id ORDER BY (level, id)) FROM alarms;
--> (array_agg _int4)
--> {2,5,3,1,4}
SELECT id, rank() OVER (ORDER BY ROW(level)) FROM alarms ORDER BY id;
--> (id int4, rank int8)
--> 1 | 4
--> 2 | 1
--> 3 | 3
--> 4 | 5
--> 5 | 1

CREATE DOMAIN few AS int[] CHECK (cardinality(VALUE) < 3);
CREATE DOMAIN code AS varchar(3);
SELECT ARRAY[]::few, ARRAY[1.4, 2]::few, to_json(ARRAY['{1}'::few, '{2,3}'::few]);
--> (array _int4, array _int4, to_json json)
--> {} | {1,2} | [[1],[2,3]]
SELECT ARRAY(SELECT ARRAY[id]::few FROM alarms ORDER BY id LIMIT 2);
--> (array _few)
--> {"{1}","{2}"}
SELECT unnest('{"{1}","{2,3}"}'::few[]);
--> (unnest _int4)
--> {1}
--> {2,3}
SELECT ARRAY['abcd']::code[]::text, '{abcd,NULL}'::text[]::varchar(2)[], '{{1.25},{2}}'::numeric[]::numeric(2, 1)[];
--> (array text, varchar _varchar, numeric _numeric)
--> {abc} | {ab,NULL} | {{1.3},{2.0}}
CREATE TABLE codes (list varchar(2)[]);
INSERT INTO codes VALUES (ARRAY['abc']);
--> ERROR | 22001 | value too long for type character varying(2)

SELECT level FROM alarms GROUP BY level HAVING (count(*), min(id)) > ALL (SELECT 1, id FROM alarms) ORDER BY 1;
--> (level level)
--> low
SELECT level, (grouping(level), count(*)) <= ANY (VALUES (0, 1), (1, NULL)) FROM alarms GROUP BY ROLLUP (level) ORDER BY 1, 2;
--> (level level, ?column? bool)
--> low | t
--> middle | t
--> high | t
--> NULL | t
--> NULL | NULL
SELECT array_agg(id ORDER BY id) @> ANY (SELECT ARRAY[id] FROM alarms) FROM alarms;
--> (?column? bool)
--> t
SELECT id, (SELECT count(x) FROM (SELECT a.level AS x FROM alarms GROUP BY ROLLUP (a.level)) sets) FROM alarms a ORDER BY 1;
--> (id int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 1
--> 4 | 0
--> 5 | 1
SELECT sum(id) OVER (ORDER BY id, id RANGE 1 PRECEDING) FROM alarms ORDER BY 1;
--> (sum int8)
--> 1
--> 3
--> 5
--> 7
--> 9
SELECT * FROM xmlelement(NAME a), xmlconcat('<b/>', '<c/>');
--> (xmlelement xml, xmlconcat xml)
--> <a/> | <b/><c/>
SELECT sind('-0'), substr('abc'::bytea, -2147483647);
--> (sind float8, substr bytea)
--> -0 | \x616263
SELECT overlay('abc'::bytea PLACING 'x' FROM 2147483647);
--> ERROR | 22003 | integer out of range

CREATE EXTENSION hstore;
CREATE EXTENSION citext;
SELECT skeys(h), svals(h), each(h) FROM (VALUES ('a=>1'::hstore), (NULL)) v (h);
--> (skeys text, svals text, each record)
--> a | 1 | (a,1)
SELECT hstore('{a,b}'::text[], NULL::text[])::text, hstore(NULL::text[], '{a}'::text[]) IS NULL;
--> (hstore text, ?column? bool)
--> "a"=>NULL, "b"=>NULL | t
SELECT regexp_matches(NULL::citext, 'a'), regexp_split_to_table('a'::citext, NULL::citext);
--> (regexp_matches _text, regexp_split_to_table text)
SELECT citext('10.0.0.1'::inet)::text, citext('::1/64'::inet)::text;
--> (citext text, citext text)
--> 10.0.0.1/32 | ::1/64
SELECT xpath('/a/text()', '<a>b<![CDATA[<c>]]>d<e/>f</a>');
--> (xpath _xml)
--> {b,<![CDATA[<c>]]>,d,f}
SELECT ARRAY['1 2'::int2vector, '3'::int2vector]::text, (ARRAY['1 2'::oidvector])[1]::text;
--> (array text, array text)
--> {"1 2",3} | 1 2
SELECT '1609459200000'::timestamptz;
--> ERROR | 22008 | date/time field value out of range: "1609459200000"
--> position: 8
--> hint: Perhaps you need a different "datestyle" setting.
SELECT '13'::date;
--> ERROR | 22008 | date/time field value out of range: "13"
--> position: 8
--> hint: Perhaps you need a different "datestyle" setting.
SELECT '12'::date;
--> ERROR | 22007 | invalid input syntax for type date: "12"
--> position: 8
SELECT '+010000-01-01T00:00:00Z'::timestamptz;
--> ERROR | 22009 | time zone displacement out of range: "+010000-01-01T00:00:00Z"
--> position: 8
SELECT stddev(t), var_pop(t) FROM (SELECT 1700000000000000000 + n * 1000000000::int8 FROM generate_series(1, 200) n) s (t);
--> (stddev numeric, var_pop numeric)
--> 57879184514 | 3333250000000000000000
SELECT stddev(t) OVER (ORDER BY n ROWS 2 PRECEDING)
FROM unnest('{-9223372036854775808,9223372036854775807,-9223372036854775808,1,5,4294967296}'::int8[]) WITH ORDINALITY u (t, n) ORDER BY n;
--> (stddev numeric)
--> NULL
--> 13043817825332782212
--> 10650232656628343400
--> 9223372036854775808
--> 5325116328314171702
--> 2479700523
SELECT count(*) OVER (ORDER BY t RANGE '1 day 1 hour' PRECEDING) FROM unnest('{1:00,2:00,4:00}'::time[]) t ORDER BY t;
--> (count int8)
--> 1
--> 2
--> 1
SELECT mode() WITHIN GROUP (ORDER BY n) FROM unnest('{1.0,1.00,2}'::numeric[]) n;
--> (mode numeric)
--> 1.0
SELECT convert_to('я', 'windows-1251'), convert_to('я', 'koi8'), convert_to('あ', 'win932'), convert_from('\xd6d0', 'Windows936');
--> (convert_to bytea, convert_to bytea, convert_to bytea, convert_from text)
--> \xff | \xd1 | \x82a0 | 中

-- Numbers are written as a double precision is.
SELECT xpath('sum(//b)', '<a><b>12345678.25</b><b>0.25</b></a>'), xpath('1 div 100000', '<a/>'), xpath('1000000000 * 1000000000', '<a/>'), xpath('-1 div 0', '<a/>'), xpath('0 * -1', '<a/>');
--> (xpath _xml, xpath _xml, xpath _xml, xpath _xml, xpath _xml)
--> {12345678.5} | {1e-05} | {1e+18} | {-Infinity} | {-0}
