-- Ranges and multiranges: forms, constructors, operators, functions, columns.

SELECT '[1,5)'::int4range, '[1,5]'::int4range, '(1,5]'::int4range, '(1,2)'::int4range, 'empty'::int4range, '(,5)'::int4range, '[1,]'::int4range;
--> (int4range int4range, int4range int4range, int4range int4range, int4range int4range, int4range int4range, int4range int4range, int4range int4range)
--> [1,5) | [1,6) | [2,6) | empty | empty | (,5) | [1,)
SELECT '[1.0,5.50)'::numrange, '[2024-01-01,2024-01-31]'::daterange, '[2024-01-01 10:00,2024-01-01 12:00)'::tsrange, '["2024-01-01 10:00+00",infinity]'::tstzrange;
--> (numrange numrange, daterange daterange, tsrange tsrange, tstzrange tstzrange)
--> [1.0,5.50) | [2024-01-01,2024-02-01) | ["2024-01-01 10:00:00","2024-01-01 12:00:00") | ["2024-01-01 10:00:00+00",infinity]
SELECT '[5,1)'::int4range;
--> ERROR | 22000 | range lower bound must be less than or equal to range upper bound
--> position: 8
SELECT '[a,b)'::int4range;
--> ERROR | 22P02 | invalid input syntax for type integer: "a"
--> position: 8
SELECT '1,2'::int4range;
--> ERROR | 22P02 | malformed range literal: "1,2"
--> position: 8
--> detail: Missing left parenthesis or bracket.
SELECT '[1,2'::int4range;
--> ERROR | 22P02 | malformed range literal: "[1,2"
--> position: 8
--> detail: Unexpected end of input.
SELECT '[1)'::int4range;
--> ERROR | 22P02 | malformed range literal: "[1)"
--> position: 8
--> detail: Missing comma after lower bound.
SELECT '[1,2,3)'::int4range;
--> ERROR | 22P02 | malformed range literal: "[1,2,3)"
--> position: 8
--> detail: Too many commas.
SELECT '[1,2) x'::int4range;
--> ERROR | 22P02 | malformed range literal: "[1,2) x"
--> position: 8
--> detail: Junk after right parenthesis or bracket.
SELECT 'empty x'::int4range;
--> ERROR | 22P02 | malformed range literal: "empty x"
--> position: 8
--> detail: Junk after "empty" key word.
SELECT int4range(1, 5), int4range(1, 5, '[]'), int4range(null, 5), int4range(3, 3), int8range(1, 5, '()'), numrange(1.5, 2.5, '[]');
--> (int4range int4range, int4range int4range, int4range int4range, int4range int4range, int8range int8range, numrange numrange)
--> [1,5) | [1,6) | (,5) | empty | [2,5) | [1.5,2.5]
SELECT int4range(5, 1);
--> ERROR | 22000 | range lower bound must be less than or equal to range upper bound
SELECT int4range(1, 5, 'x');
--> ERROR | 42601 | invalid range bound flags
--> hint: Valid values are "[]", "[)", "(]", and "()".
SELECT int4range(1, 5, null);
--> ERROR | 22000 | range constructor flags argument must not be null
SELECT int4range(1, 2147483647, '[]');
--> ERROR | 22003 | integer out of range
SELECT lower(r), upper(r), isempty(r), lower_inc(r), upper_inc(r), lower_inf(r), upper_inf(r) FROM (VALUES ('[1,5)'::int4range), ('empty'), ('(,)'), ('[3,)')) v(r);
--> (lower int4, upper int4, isempty bool, lower_inc bool, upper_inc bool, lower_inf bool, upper_inf bool)
--> 1 | 5 | f | t | f | f | f
--> NULL | NULL | t | f | f | f | f
--> NULL | NULL | f | f | f | t | t
--> 3 | NULL | f | t | f | f | t
SELECT int4range(1, 5) @> 3, int4range(1, 5) @> 5, 3 <@ int4range(1, 5), int4range(1, 5) @> int4range(2, 3), int4range(2, 3) <@ int4range(1, 5), int4range(1, 5) && int4range(4, 9), int4range(1, 5) && int4range(5, 9);
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | f | t | t | t | t | f
SELECT int4range(1, 5) -|- int4range(5, 9), int4range(1, 5) << int4range(5, 9), int4range(1, 5) >> int4range(5, 9), int4range(1, 5) &< int4range(2, 9), int4range(1, 5) &> int4range(2, 9);
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | f | t | f
SELECT int4range(1, 5) + int4range(4, 9), int4range(1, 5) * int4range(4, 9), int4range(1, 5) - int4range(4, 9), int4range(1, 5) * int4range(7, 9);
--> (?column? int4range, ?column? int4range, ?column? int4range, ?column? int4range)
--> [1,9) | [4,5) | [1,4) | empty
SELECT int4range(1, 5) + int4range(7, 9);
--> ERROR | 22000 | result of range union would not be contiguous
SELECT int4range(1, 9) - int4range(3, 5);
--> ERROR | 22000 | result of range difference would not be contiguous
SELECT range_merge(int4range(1, 2), int4range(7, 9));
--> (range_merge int4range)
--> [1,9)
SELECT int4range(1, 5) = int4range(1, 4, '[]'), int4range(1, 5) < int4range(1, 6), int4range(1, 5) > 'empty', numrange(1, 2) = numrange(1.0, 2.00);
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | t | t
SELECT tstzrange('2024-01-01', '2024-02-01') @> '2024-01-15'::timestamptz;
--> (?column? bool)
--> t
CREATE TABLE bookings (id int PRIMARY KEY, during tsrange, days daterange);
INSERT INTO bookings VALUES (1, '[2024-01-01 10:00, 2024-01-01 11:00)', '[2024-01-01,2024-01-05]'), (2, '[2024-01-01 11:00, 2024-01-01 12:00)', null), (3, 'empty', 'empty');
--> 3 rows
INSERT INTO bookings VALUES (4, 'nope');
--> ERROR | 22P02 | malformed range literal: "nope"
--> position: 33
--> detail: Missing left parenthesis or bracket.
SELECT * FROM bookings ORDER BY during;
--> (id int4, during tsrange, days daterange)
--> 3 | empty | empty
--> 1 | ["2024-01-01 10:00:00","2024-01-01 11:00:00") | [2024-01-01,2024-01-06)
--> 2 | ["2024-01-01 11:00:00","2024-01-01 12:00:00") | NULL
SELECT id FROM bookings WHERE during && '[2024-01-01 10:30, 2024-01-01 10:45]';
--> (id int4)
--> 1
SELECT id FROM bookings WHERE during @> '2024-01-01 11:00'::timestamp;
--> (id int4)
--> 2
SELECT id, upper(during) - lower(during), upper(days) FROM bookings ORDER BY id;
--> (id int4, ?column? interval, upper date)
--> 1 | 01:00:00 | 2024-01-06
--> 2 | 01:00:00 | NULL
--> 3 | NULL | NULL
SELECT during, count(*) FROM bookings GROUP BY during ORDER BY during;
--> (during tsrange, count int8)
--> empty | 1
--> ["2024-01-01 10:00:00","2024-01-01 11:00:00") | 1
--> ["2024-01-01 11:00:00","2024-01-01 12:00:00") | 1
SELECT array_agg(days ORDER BY id) FROM bookings;
--> (array_agg _daterange)
--> {"[2024-01-01,2024-01-06)",NULL,empty}
SELECT to_json(during) FROM bookings ORDER BY id;
--> (to_json json)
--> "[\"2024-01-01 10:00:00\",\"2024-01-01 11:00:00\")"
--> "[\"2024-01-01 11:00:00\",\"2024-01-01 12:00:00\")"
--> "empty"
SELECT '{[1,3),[5,6)}'::int4multirange, '{}'::int4multirange, '{[1,3),[2,6)}'::int4multirange, '{[5,6),[1,2]}'::int4multirange, '{[1,3),[3,6)}'::int4multirange;
--> (int4multirange int4multirange, int4multirange int4multirange, int4multirange int4multirange, int4multirange int4multirange, int4multirange int4multirange)
--> {[1,3),[5,6)} | {} | {[1,6)} | {[1,3),[5,6)} | {[1,6)}
SELECT '[1,3)'::int4multirange;
--> ERROR | 22P02 | malformed multirange literal: "[1,3)"
--> position: 8
--> detail: Missing left brace.
SELECT int4multirange(), int4multirange(int4range(1, 3)), int4multirange(int4range(1, 3), int4range(5, 7)), multirange(int4range(1, 3));
--> (int4multirange int4multirange, int4multirange int4multirange, int4multirange int4multirange, multirange int4multirange)
--> {} | {[1,3)} | {[1,3),[5,7)} | {[1,3)}
SELECT m @> 2, m @> 4, m && int4range(3, 6), m @> int4range(5, 6), lower(m), upper(m), isempty(m), range_merge(m) FROM (SELECT '{[1,3),[5,7)}'::int4multirange m) x;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, lower int4, upper int4, isempty bool, range_merge int4range)
--> t | f | t | t | 1 | 7 | f | [1,7)
SELECT m + '{[3,5)}', m - '{[2,6)}', m * '{[2,6)}' FROM (SELECT '{[1,3),[5,7)}'::int4multirange m) x;
--> (?column? int4multirange, ?column? int4multirange, ?column? int4multirange)
--> {[1,7)} | {[1,2),[6,7)} | {[2,3),[5,6)}
SELECT m << int4range(9, 10), m -|- int4range(7, 10), m = '{[1,3),[5,7)}', m < '{[1,4)}' FROM (SELECT '{[1,3),[5,7)}'::int4multirange m) x;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | t | t
SELECT rngtypid::regtype, rngsubtype::regtype, rngmultitypid::regtype FROM pg_range ORDER BY rngtypid;
--> (rngtypid regtype, rngsubtype regtype, rngmultitypid regtype)
--> int4range | integer | int4multirange
--> numrange | numeric | nummultirange
--> tsrange | timestamp without time zone | tsmultirange
--> tstzrange | timestamp with time zone | tstzmultirange
--> daterange | date | datemultirange
--> int8range | bigint | int8multirange
SELECT typname, typtype, typcategory, typarray FROM pg_type WHERE typname LIKE '%range' AND typtype IN ('r', 'm') ORDER BY oid;
--> (typname name, typtype char, typcategory char, typarray oid)
--> int4range | r | R | 3905
--> numrange | r | R | 3907
--> tsrange | r | R | 3909
--> tstzrange | r | R | 3911
--> daterange | r | R | 3913
--> int8range | r | R | 3927
--> int4multirange | m | R | 6150
--> nummultirange | m | R | 6151
--> tsmultirange | m | R | 6152
--> tstzmultirange | m | R | 6153
--> datemultirange | m | R | 6155
--> int8multirange | m | R | 6157
select range_agg(r) from (values ('[1,3)'::int4range), ('[3,5)'), ('[8,9)'), (null)) v(r);
--> (range_agg int4multirange)
--> {[1,5),[8,9)}
select range_agg(r), range_intersect_agg(r) from (values ('[1,7)'::int4range), ('[3,5)'), (null)) v(r) where false;
--> (range_agg int4multirange, range_intersect_agg int4range)
--> NULL | NULL
select range_intersect_agg(r) from (values ('[1,7)'::int4range), ('[3,5)'), (null)) v(r);
--> (range_intersect_agg int4range)
--> [3,5)
select range_agg(r), range_intersect_agg(r) from (values ('{[1,7)}'::int4multirange), ('{[3,5),[6,9)}'), (null)) v(r);
--> (range_agg int4multirange, range_intersect_agg int4multirange)
--> {[1,9)} | {[3,5),[6,7)}
select unnest('{[1,3),[5,8)}'::int4multirange), * from unnest('{[1,3),[5,8)}'::int4multirange) u;
--> (unnest int4range, u int4range)
--> [1,3) | [1,3)
--> [5,8) | [1,3)
--> [1,3) | [5,8)
--> [5,8) | [5,8)
select array_agg(a) from (values (array[1,2]), (array[3,4])) v(a);
--> (array_agg _int4)
--> {{1,2},{3,4}}
select array_agg(a) from (values (array[1,2]), (array[3])) v(a);
--> ERROR | 2202E | cannot accumulate arrays of different dimensionality
select array_agg(a) from (values (array[1,2]), (null)) v(a);
--> ERROR | 22004 | cannot accumulate null arrays
select array_agg(a order by a desc) from (values (array['a','b']), (array['c','d'])) v(a);
--> (array_agg _text)
--> {{c,d},{a,b}}
select r, string_agg((r @> t)::int::text, '' order by t), string_agg((t <@ tstzmultirange(r, '[2024-01-03,infinity)'))::int::text, '' order by t) from unnest(array['empty', '(,)', '(-infinity,infinity)', '[infinity,infinity]', '(infinity,)', '(,-infinity)', '(2024-01-01,2024-01-01 00:00:00.000001)', '(2024-01-01,2024-01-02]', '[2024-01-01,2024-01-03)']::tstzrange[]) r, unnest(array['-infinity', '2024-01-01', '2024-01-01 00:00:00.000001', '2024-01-02', '2024-01-03', 'infinity']::timestamptz[]) t group by 1 order by 1;
--> (r tstzrange, string_agg text, string_agg text)
--> empty | 000000 | 000010
--> (,-infinity) | 000000 | 000010
--> (,) | 111111 | 111111
--> (-infinity,infinity) | 011110 | 011110
--> ["2024-01-01 00:00:00+00","2024-01-03 00:00:00+00") | 011100 | 011110
--> ("2024-01-01 00:00:00+00","2024-01-01 00:00:00.000001+00") | 000000 | 000010
--> ("2024-01-01 00:00:00+00","2024-01-02 00:00:00+00"] | 001100 | 001110
--> [infinity,infinity] | 000001 | 000011
--> (infinity,) | 000000 | 000010
