-- How arrays, rows, ranges, JSON and addresses may be written, and what is refused.

-- The text of an expression's value, or its error. The arguments are put in as by format().
create function outcome(expression text, variadic arguments text[]) returns text language plpgsql as $$
declare
  result text;
begin
  execute format('select (' || expression || ')::text', variadic arguments) into result;
  return result;
exception when others then
  return sqlstate || ' ' || sqlerrm;
end $$;

create type pair as (a text, b int);

-- Arrays.
select x,
  outcome('%L::text[]', x) as value,
  outcome('array_dims(%L::text[])', x) as dimensions
from unnest(array[
  '{}', ' { } ', '{{}}', '{{},{}}', '{a}', '{ a b , c }', '{"a b","",NULL,"NULL",null}', '{\NULL}', '{a\,b,c\ }',
  '{"a\"b"}', '{"a"b}', '{a"b"}', '{"a" "b"}', '{,}', '{a,}', '{a', 'a}', '{a}}', '{a} x', '{{a,b},{c,d}}',
  '{{a},{b,c}}', '{{a},b}', '{a,{b}}', '{{a}{b}}', '[1:2]={a,b}', '[0:0][5:6]={{a,b}}', '[2]={a,b}', '[-1:0] = {a,b}',
  '[1:3]={a,b}', '[2:1]={}', '[1:1]{a}', '[1:1][1:1]={a}', '[a]={a}', '[2147483647:2147483647]={a}', '{{{{{{a}}}}}}',
  '{{{{{{{a}}}}}}}', '{"{}"}', '{a;b}', '']) x;
--> (x text, value text, dimensions text)
--> {} | {} | NULL
--> « { } » | {} | NULL
--> {{}} | 22P02 malformed array literal: "{{}}" | 22P02 malformed array literal: "{{}}"
--> {{},{}} | 22P02 malformed array literal: "{{},{}}" | 22P02 malformed array literal: "{{},{}}"
--> {a} | {a} | [1:1]
--> { a b , c } | {"a b",c} | [1:2]
--> {"a b","",NULL,"NULL",null} | {"a b","",NULL,"NULL",NULL} | [1:5]
--> {\NULL} | {"NULL"} | [1:1]
--> {a\,b,c\ } | {"a,b","c "} | [1:2]
--> {"a\"b"} | {"a\"b"} | [1:1]
--> {"a"b} | 22P02 malformed array literal: "{"a"b}" | 22P02 malformed array literal: "{"a"b}"
--> {a"b"} | 22P02 malformed array literal: "{a"b"}" | 22P02 malformed array literal: "{a"b"}"
--> {"a" "b"} | 22P02 malformed array literal: "{"a" "b"}" | 22P02 malformed array literal: "{"a" "b"}"
--> {,} | 22P02 malformed array literal: "{,}" | 22P02 malformed array literal: "{,}"
--> {a,} | 22P02 malformed array literal: "{a,}" | 22P02 malformed array literal: "{a,}"
--> {a | 22P02 malformed array literal: "{a" | 22P02 malformed array literal: "{a"
--> a} | 22P02 malformed array literal: "a}" | 22P02 malformed array literal: "a}"
--> {a}} | 22P02 malformed array literal: "{a}}" | 22P02 malformed array literal: "{a}}"
--> {a} x | 22P02 malformed array literal: "{a} x" | 22P02 malformed array literal: "{a} x"
--> {{a,b},{c,d}} | {{a,b},{c,d}} | [1:2][1:2]
--> {{a},{b,c}} | 22P02 malformed array literal: "{{a},{b,c}}" | 22P02 malformed array literal: "{{a},{b,c}}"
--> {{a},b} | 22P02 malformed array literal: "{{a},b}" | 22P02 malformed array literal: "{{a},b}"
--> {a,{b}} | 22P02 malformed array literal: "{a,{b}}" | 22P02 malformed array literal: "{a,{b}}"
--> {{a}{b}} | 22P02 malformed array literal: "{{a}{b}}" | 22P02 malformed array literal: "{{a}{b}}"
--> [1:2]={a,b} | {a,b} | [1:2]
--> [0:0][5:6]={{a,b}} | [0:0][5:6]={{a,b}} | [0:0][5:6]
--> [2]={a,b} | {a,b} | [1:2]
--> [-1:0] = {a,b} | [-1:0]={a,b} | [-1:0]
--> [1:3]={a,b} | 22P02 malformed array literal: "[1:3]={a,b}" | 22P02 malformed array literal: "[1:3]={a,b}"
--> [2:1]={} | 2202E upper bound cannot be less than lower bound | 2202E upper bound cannot be less than lower bound
--> [1:1]{a} | 22P02 malformed array literal: "[1:1]{a}" | 22P02 malformed array literal: "[1:1]{a}"
--> [1:1][1:1]={a} | 22P02 malformed array literal: "[1:1][1:1]={a}" | 22P02 malformed array literal: "[1:1][1:1]={a}"
--> [a]={a} | 22P02 malformed array literal: "[a]={a}" | 22P02 malformed array literal: "[a]={a}"
--> [2147483647:2147483647]={a} | 54000 array lower bound is too large: 2147483647 | 54000 array lower bound is too large: 2147483647
--> {{{{{{a}}}}}} | {{{{{{a}}}}}} | [1:1][1:1][1:1][1:1][1:1][1:1]
--> {{{{{{{a}}}}}}} | 54000 number of array dimensions (7) exceeds the maximum allowed (6) | 54000 number of array dimensions (7) exceeds the maximum allowed (6)
--> {"{}"} | {"{}"} | [1:1]
--> {a;b} | {a;b} | [1:1]
--> «» | 22P02 malformed array literal: "" | 22P02 malformed array literal: ""

-- Rows.
select x, outcome('%L::pair', x) as value
from unnest(array[
  '(a,1)', ' (a,1) ', '( a , 1 )', '(,)', '("",)', '("a""b",1)', '(a\,b,1)', '(a"b,c"d,1)', '("(x)",1)', '((x),1)',
  '(NULL,1)', '(a,NULL)', '(a)', '(a,1,2)', '(a,1', 'a,1)', '(a,1)x', '("a,1)', '(a\', '()', '']) x;
--> (x text, value text)
--> (a,1) | (a,1)
--> « (a,1) » | (a,1)
--> ( a , 1 ) | (" a ",1)
--> (,) | (,)
--> ("",) | ("",)
--> ("a""b",1) | ("a""b",1)
--> (a\,b,1) | ("a,b",1)
--> (a"b,c"d,1) | ("ab,cd",1)
--> ("(x)",1) | ("(x)",1)
--> ((x),1) | 22P02 malformed record literal: "((x),1)"
--> (NULL,1) | (NULL,1)
--> (a,NULL) | 22P02 invalid input syntax for type integer: "NULL"
--> (a) | 22P02 malformed record literal: "(a)"
--> (a,1,2) | 22P02 malformed record literal: "(a,1,2)"
--> (a,1 | 22P02 malformed record literal: "(a,1"
--> a,1) | 22P02 malformed record literal: "a,1)"
--> (a,1)x | 22P02 malformed record literal: "(a,1)x"
--> ("a,1) | 22P02 malformed record literal: "("a,1)"
--> (a\ | 22P02 malformed record literal: "(a\"
--> () | 22P02 malformed record literal: "()"
--> «» | 22P02 malformed record literal: ""

-- Ranges.
select x,
  outcome('%L::int4range', x) as whole,
  outcome('%L::numrange', x) as exact,
  outcome('upper_inc(%L::numrange)', x) as text
from unnest(array[
  'empty', ' EMPTY ', '[1,2]', '(1,2)', '(1,1]', '[1,1]', '[2,1]', '(,)', '[,]', '[,5]', '[ 1 , 5 )', '["1","5")',
  '["",5)', '[1,5', '1,5)', '[1)', '[1,2,3)', '[1,5) x', '[1,2147483647]', '(2147483647,)', '[1.5,2)', '[NaN,)',
  '[-infinity,infinity]', 'emptyx', '']) x;
--> (x text, whole text, exact text, text text)
--> empty | empty | empty | false
--> « EMPTY » | empty | empty | false
--> [1,2] | [1,3) | [1,2] | true
--> (1,2) | empty | (1,2) | false
--> (1,1] | empty | empty | false
--> [1,1] | [1,2) | [1,1] | true
--> [2,1] | 22000 range lower bound must be less than or equal to range upper bound | 22000 range lower bound must be less than or equal to range upper bound | 22000 range lower bound must be less than or equal to range upper bound
--> (,) | (,) | (,) | false
--> [,] | (,) | (,) | false
--> [,5] | (,6) | (,5] | true
--> [ 1 , 5 ) | [1,5) | [1,5) | false
--> ["1","5") | [1,5) | [1,5) | false
--> ["",5) | 22P02 invalid input syntax for type integer: "" | 22P02 invalid input syntax for type numeric: "" | 22P02 invalid input syntax for type numeric: ""
--> [1,5 | 22P02 malformed range literal: "[1,5" | 22P02 malformed range literal: "[1,5" | 22P02 malformed range literal: "[1,5"
--> 1,5) | 22P02 malformed range literal: "1,5)" | 22P02 malformed range literal: "1,5)" | 22P02 malformed range literal: "1,5)"
--> [1) | 22P02 malformed range literal: "[1)" | 22P02 malformed range literal: "[1)" | 22P02 malformed range literal: "[1)"
--> [1,2,3) | 22P02 malformed range literal: "[1,2,3)" | 22P02 malformed range literal: "[1,2,3)" | 22P02 malformed range literal: "[1,2,3)"
--> [1,5) x | 22P02 malformed range literal: "[1,5) x" | 22P02 malformed range literal: "[1,5) x" | 22P02 malformed range literal: "[1,5) x"
--> [1,2147483647] | 22003 integer out of range | [1,2147483647] | true
--> (2147483647,) | 22003 integer out of range | (2147483647,) | false
--> [1.5,2) | 22P02 invalid input syntax for type integer: "1.5" | [1.5,2) | false
--> [NaN,) | 22P02 invalid input syntax for type integer: "NaN" | [NaN,) | false
--> [-infinity,infinity] | 22P02 invalid input syntax for type integer: "-infinity" | [-Infinity,Infinity] | true
--> emptyx | 22P02 malformed range literal: "emptyx" | 22P02 malformed range literal: "emptyx" | 22P02 malformed range literal: "emptyx"
--> «» | 22P02 malformed range literal: "" | 22P02 malformed range literal: "" | 22P02 malformed range literal: ""

-- Multiranges.
select x,
  outcome('%L::int4multirange', x) as whole,
  outcome('%L::nummultirange', x) as exact
from unnest(array[
  '{}', ' { } ', '{empty}', '{[1,2),[2,3)}', '{[5,6],[1,2]}', '{[1,5),[2,3),empty}', '{(,1),(1,)}', '{(,),[1,2)}',
  '{[1,2) [3,4)}', '{[1,2),}', '{,}', '{[1,2)', '[1,2)', '{[1,2)}x', '{"[1,2)"}', '{["1","2"]}']) x;
--> (x text, whole text, exact text)
--> {} | {} | {}
--> « { } » | {} | {}
--> {empty} | {} | {}
--> {[1,2),[2,3)} | {[1,3)} | {[1,3)}
--> {[5,6],[1,2]} | {[1,3),[5,7)} | {[1,2],[5,6]}
--> {[1,5),[2,3),empty} | {[1,5)} | {[1,5)}
--> {(,1),(1,)} | {(,1),[2,)} | {(,1),(1,)}
--> {(,),[1,2)} | {(,)} | {(,)}
--> {[1,2) [3,4)} | 22P02 malformed multirange literal: "{[1,2) [3,4)}" | 22P02 malformed multirange literal: "{[1,2) [3,4)}"
--> {[1,2),} | 22P02 malformed multirange literal: "{[1,2),}" | 22P02 malformed multirange literal: "{[1,2),}"
--> {,} | 22P02 malformed multirange literal: "{,}" | 22P02 malformed multirange literal: "{,}"
--> {[1,2) | 22P02 malformed multirange literal: "{[1,2)" | 22P02 malformed multirange literal: "{[1,2)"
--> [1,2) | 22P02 malformed multirange literal: "[1,2)" | 22P02 malformed multirange literal: "[1,2)"
--> {[1,2)}x | 22P02 malformed multirange literal: "{[1,2)}x" | 22P02 malformed multirange literal: "{[1,2)}x"
--> {"[1,2)"} | 22P02 malformed multirange literal: "{"[1,2)"}" | 22P02 malformed multirange literal: "{"[1,2)"}"
--> {["1","2"]} | {[1,3)} | {[1,2]}

-- JSON.
select x,
  outcome('%L::json', x) as kept,
  outcome('left(%L::jsonb::text, 40)', x) as parsed
from unnest(array[
  'null', 'NULL', ' true ', 'tru', '0', '-0', '-0.0', '01', '1.', '.1', '+1', '1e2', '1.50E-1', '1e', '1e400', 'NaN',
  '""', '"a', '''a''', '"\u00e4\/\b"', '"\x"', '"\u12"', '"\u0000"', '"\ud83d\ude00"', '"\ud83d"', '"\ude00x"', '[]',
  '[1,]', '[,1]', '[1 2]', '[[],[[]]]', '[1', '1]', '{}', '{"b":1,"aa":2,"a":3,"b":4}', '{"a":1,}', '{a:1}', '{"a"}',
  '{"a":}', '{1:2}', '{"":{"":null}}', '1 2', '{} {}', '/* c */ 1', '']) x;
--> (x text, kept text, parsed text)
--> null | null | null
--> «NULL» | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> « true » | « true » | true
--> tru | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> 0 | 0 | 0
--> -0 | -0 | 0
--> -0.0 | -0.0 | 0.0
--> 01 | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> 1. | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> .1 | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> +1 | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> 1e2 | 1e2 | 100
--> 1.50E-1 | 1.50E-1 | 0.150
--> 1e | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> 1e400 | 1e400 | 1000000000000000000000000000000000000000
--> NaN | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> "" | "" | ""
--> "a | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> 'a' | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> "\u00e4\/\b" | "\u00e4\/\b" | "ä/\b"
--> "\x" | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> "\u12" | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> "\u0000" | "\u0000" | 22P05 unsupported Unicode escape sequence
--> "\ud83d\ude00" | "\ud83d\ude00" | "😀"
--> "\ud83d" | "\ud83d" | 22P02 invalid input syntax for type json
--> "\ude00x" | "\ude00x" | 22P02 invalid input syntax for type json
--> [] | [] | []
--> [1,] | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> [,1] | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> [1 2] | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> [[],[[]]] | [[],[[]]] | [[], [[]]]
--> [1 | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> 1] | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {} | {} | {}
--> {"b":1,"aa":2,"a":3,"b":4} | {"b":1,"aa":2,"a":3,"b":4} | {"a": 3, "b": 4, "aa": 2}
--> {"a":1,} | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {a:1} | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {"a"} | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {"a":} | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {1:2} | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {"":{"":null}} | {"":{"":null}} | {"": {"": null}}
--> 1 2 | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> {} {} | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> /* c */ 1 | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json
--> «» | 22P02 invalid input syntax for type json | 22P02 invalid input syntax for type json

-- Paths into JSON, as they are shown.
select x, outcome('%L::jsonpath', x) as path
from unnest(array[
  '$', 'strict $', 'lax $.a', '$."a b".c', '$.*', '$.**', '$.**{2}', '$.**{1 to last}', '$[*]', '$[0, 2 to last - 1]',
  '$.a[$.i]', '$x', '$"x y"', '@', 'last', '$ ? (@ > 1 && @ < 5 || !(@ == 3))', '$ ? (exists (@.a))',
  '$ ? ((@ > 1) is unknown)', '$ ? (@ starts with "a")', '$ ? (@ starts with $p)', '$ ? (@ like_regex "^a" flag "iq")',
  '$ ? (@ like_regex "a" flag "z")', '$ ? (@ like_regex "a" flag "x")', '$ ? (@ <> null)', '1 + 2 * 3', '(1 + 2) * 3',
  '-(-1)', '- $.a % 2', '1.e1', '.5', '1.5e-3', '00', '1a', '1.type()', '(1).type()', '1.2.abs()', '"a\u0041\x42\n"',
  'true', '$.a.size().double().floor()', '$.datetime("YYYY")', '$.keyvalue().key', '$.nothing()', '$.a ==', '$ $',
  '$.true.null', '$.1', '']) x;
--> (x text, path text)
--> $ | $
--> strict $ | strict $
--> lax $.a | $."a"
--> $."a b".c | $."a b"."c"
--> $.* | $.*
--> $.** | $.**
--> $.**{2} | $.**{2}
--> $.**{1 to last} | $.**{1 to last}
--> $[*] | $[*]
--> $[0, 2 to last - 1] | $[0,2 to last - 1]
--> $.a[$.i] | $."a"[$."i"]
--> $x | $"x"
--> $"x y" | $"x y"
--> @ | 42601 @ is not allowed in root expressions
--> last | 42601 LAST is allowed only in array subscripts
--> $ ? (@ > 1 && @ < 5 || !(@ == 3)) | $?(@ > 1 && @ < 5 || !(@ == 3))
--> $ ? (exists (@.a)) | $?(exists (@."a"))
--> $ ? ((@ > 1) is unknown) | $?((@ > 1) is unknown)
--> $ ? (@ starts with "a") | $?(@ starts with "a")
--> $ ? (@ starts with $p) | $?(@ starts with $"p")
--> $ ? (@ like_regex "^a" flag "iq") | $?(@ like_regex "^a" flag "iq")
--> $ ? (@ like_regex "a" flag "z") | 42601 invalid input syntax for type jsonpath
--> $ ? (@ like_regex "a" flag "x") | 0A000 XQuery "x" flag (expanded regular expressions) is not implemented
--> $ ? (@ <> null) | $?(@ != null)
--> 1 + 2 * 3 | (1 + 2 * 3)
--> (1 + 2) * 3 | ((1 + 2) * 3)
--> -(-1) | 1
--> - $.a % 2 | (-$."a" % 2)
--> 1.e1 | 10
--> .5 | 0.5
--> 1.5e-3 | 0.0015
--> 00 | 42601 trailing junk after numeric literal at or near "00" of jsonpath input
--> 1a | 42601 trailing junk after numeric literal at or near "1a" of jsonpath input
--> 1.type() | 42601 trailing junk after numeric literal at or near "1.t" of jsonpath input
--> (1).type() | (1).type()
--> 1.2.abs() | (1.2).abs()
--> "a\u0041\x42\n" | "aAB\n"
--> true | true
--> $.a.size().double().floor() | $."a".size().double().floor()
--> $.datetime("YYYY") | $.datetime("YYYY")
--> $.keyvalue().key | $.keyvalue()."key"
--> $.nothing() | 42601 syntax error at or near "(" of jsonpath input
--> $.a == | 42601 syntax error at end of jsonpath input
--> $ $ | 42601 syntax error at or near "$" of jsonpath input
--> $.true.null | $."true"."null"
--> $.1 | 42601 syntax error at or near ".1" of jsonpath input
--> «» | 22P02 invalid input syntax for type jsonpath: ""

-- Addresses.
select x,
  outcome('%L::inet', x) as host,
  outcome('%L::cidr', x) as network
from unnest(array[
  '10', '10.1', '10.1.2.3', '10.1.2.3/8', '10/8', '10.1/16', '192.168.1', '128', '224.1', '010.1.2.3', '256.1.1.1',
  '1.2.3.4.5', '1.2.3.4/33', '1.2.3.4/', '::', '::1/128', '1::/16', '2001:DB8:0:0:1:0:0:1', '2001:db8::/32',
  '1:0:0:2::/64', '::ffff:1.2.3.4', '::1.2.3.4', '1::2::3', '1:2:3:4:5:6:7', '1:2:3:4:5:6:7::', 'fe80::1%eth0',
  '::/129', ' 1.2.3.4', '']) x;
--> (x text, host text, network text)
--> 10 | 22P02 invalid input syntax for type inet: "10" | 10.0.0.0/8
--> 10.1 | 22P02 invalid input syntax for type inet: "10.1" | 10.1.0.0/16
--> 10.1.2.3 | 10.1.2.3/32 | 10.1.2.3/32
--> 10.1.2.3/8 | 10.1.2.3/8 | 22P02 invalid cidr value: "10.1.2.3/8"
--> 10/8 | 10.0.0.0/8 | 10.0.0.0/8
--> 10.1/16 | 10.1.0.0/16 | 10.1.0.0/16
--> 192.168.1 | 22P02 invalid input syntax for type inet: "192.168.1" | 192.168.1.0/24
--> 128 | 22P02 invalid input syntax for type inet: "128" | 128.0.0.0/16
--> 224.1 | 22P02 invalid input syntax for type inet: "224.1" | 224.1.0.0/16
--> 010.1.2.3 | 10.1.2.3/32 | 10.1.2.3/32
--> 256.1.1.1 | 22P02 invalid input syntax for type inet: "256.1.1.1" | 22P02 invalid input syntax for type cidr: "256.1.1.1"
--> 1.2.3.4.5 | 22P02 invalid input syntax for type inet: "1.2.3.4.5" | 22P02 invalid input syntax for type cidr: "1.2.3.4.5"
--> 1.2.3.4/33 | 22P02 invalid input syntax for type inet: "1.2.3.4/33" | 22P02 invalid input syntax for type cidr: "1.2.3.4/33"
--> 1.2.3.4/ | 22P02 invalid input syntax for type inet: "1.2.3.4/" | 22P02 invalid input syntax for type cidr: "1.2.3.4/"
--> :: | ::/128 | ::/128
--> ::1/128 | ::1/128 | ::1/128
--> 1::/16 | 1::/16 | 1::/16
--> 2001:DB8:0:0:1:0:0:1 | 2001:db8::1:0:0:1/128 | 2001:db8::1:0:0:1/128
--> 2001:db8::/32 | 2001:db8::/32 | 2001:db8::/32
--> 1:0:0:2::/64 | 1:0:0:2::/64 | 1:0:0:2::/64
--> ::ffff:1.2.3.4 | ::ffff:1.2.3.4/128 | ::ffff:1.2.3.4/128
--> ::1.2.3.4 | ::1.2.3.4/128 | ::1.2.3.4/128
--> 1::2::3 | 22P02 invalid input syntax for type inet: "1::2::3" | 22P02 invalid input syntax for type cidr: "1::2::3"
--> 1:2:3:4:5:6:7 | 22P02 invalid input syntax for type inet: "1:2:3:4:5:6:7" | 22P02 invalid input syntax for type cidr: "1:2:3:4:5:6:7"
--> 1:2:3:4:5:6:7:: | 1:2:3:4:5:6:7:0/128 | 1:2:3:4:5:6:7:0/128
--> fe80::1%eth0 | 22P02 invalid input syntax for type inet: "fe80::1%eth0" | 22P02 invalid input syntax for type cidr: "fe80::1%eth0"
--> ::/129 | 22P02 invalid input syntax for type inet: "::/129" | 22P02 invalid input syntax for type cidr: "::/129"
--> « 1.2.3.4» | 22P02 invalid input syntax for type inet: " 1.2.3.4" | 22P02 invalid input syntax for type cidr: " 1.2.3.4"
--> «» | 22P02 invalid input syntax for type inet: "" | 22P02 invalid input syntax for type cidr: ""

select x,
  outcome('%L::macaddr', x) as six,
  outcome('%L::macaddr8', x) as eight
from unnest(array[
  '08:00:2b:01:02:03', '08-00-2B-01-02-03', '08002b:010203', '08002b-010203', '0800.2b01.0203', '0800-2b01-0203',
  '08002b010203', '8:0:2b:1:2:3', '08:00:2b:01:02', '08:00-2b:01:02:03', '08:00:2b:01:02:03:04:05', '08002b0102030405',
  ' 08:00:2b:01:02:03 ', 'gg:00:2b:01:02:03']) x;
--> (x text, six text, eight text)
--> 08:00:2b:01:02:03 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 08-00-2B-01-02-03 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 08002b:010203 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 08002b-010203 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 0800.2b01.0203 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 0800-2b01-0203 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 08002b010203 | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> 8:0:2b:1:2:3 | 08:00:2b:01:02:03 | 22P02 invalid input syntax for type macaddr8: "8:0:2b:1:2:3"
--> 08:00:2b:01:02 | 22P02 invalid input syntax for type macaddr: "08:00:2b:01:02" | 22P02 invalid input syntax for type macaddr8: "08:00:2b:01:02"
--> 08:00-2b:01:02:03 | 22P02 invalid input syntax for type macaddr: "08:00-2b:01:02:03" | 22P02 invalid input syntax for type macaddr8: "08:00-2b:01:02:03"
--> 08:00:2b:01:02:03:04:05 | 22P02 invalid input syntax for type macaddr: "08:00:2b:01:02:03:04:05" | 08:00:2b:01:02:03:04:05
--> 08002b0102030405 | 22P02 invalid input syntax for type macaddr: "08002b0102030405" | 08:00:2b:01:02:03:04:05
--> « 08:00:2b:01:02:03 » | 08:00:2b:01:02:03 | 08:00:2b:ff:fe:01:02:03
--> gg:00:2b:01:02:03 | 22P02 invalid input syntax for type macaddr: "gg:00:2b:01:02:03" | 22P02 invalid input syntax for type macaddr8: "gg:00:2b:01:02:03"

-- UUIDs, bytes and bits.
select x, outcome('%L::uuid', x) as uuid
from unnest(array[
  'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{A0EEBC999C0B4EF8BB6D6BB9BD380A11}',
  'a0ee-bc99-9c0b-4ef8-bb6d-6bb9-bd38-0a11', 'a0e-ebc999c0b4ef8bb6d6bb9bd380a11', '{a0eebc999c0b4ef8bb6d6bb9bd380a11',
  'a0eebc999c0b4ef8bb6d6bb9bd380a1', ' a0eebc999c0b4ef8bb6d6bb9bd380a11']) x;
--> (x text, uuid text)
--> a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
--> {A0EEBC999C0B4EF8BB6D6BB9BD380A11} | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
--> a0ee-bc99-9c0b-4ef8-bb6d-6bb9-bd38-0a11 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
--> a0e-ebc999c0b4ef8bb6d6bb9bd380a11 | 22P02 invalid input syntax for type uuid: "a0e-ebc999c0b4ef8bb6d6bb9bd380a11"
--> {a0eebc999c0b4ef8bb6d6bb9bd380a11 | 22P02 invalid input syntax for type uuid: "{a0eebc999c0b4ef8bb6d6bb9bd380a11"
--> a0eebc999c0b4ef8bb6d6bb9bd380a1 | 22P02 invalid input syntax for type uuid: "a0eebc999c0b4ef8bb6d6bb9bd380a1"
--> « a0eebc999c0b4ef8bb6d6bb9bd380a11» | 22P02 invalid input syntax for type uuid: " a0eebc999c0b4ef8bb6d6bb9bd380a11"

select x,
  outcome('%L::bytea', x) as bytes,
  outcome('%L::varbit', x) as bits
from unnest(array[
  '\x', '\xAb cd', '\xa', '\xa b', '\xzz', '\Xab', 'a\\b', '\001\377', '\400', '\01', '\', 'ä', '101', 'b101', 'X1f',
  'x1g', '102', '']) x;
--> (x text, bytes text, bits text)
--> \x | \x | 22P02 "\" is not a valid binary digit
--> \xAb cd | \xabcd | 22P02 "\" is not a valid binary digit
--> \xa | 22023 invalid hexadecimal data: odd number of digits | 22P02 "\" is not a valid binary digit
--> \xa b | 22023 invalid hexadecimal digit: " " | 22P02 "\" is not a valid binary digit
--> \xzz | 22023 invalid hexadecimal digit: "z" | 22P02 "\" is not a valid binary digit
--> \Xab | 22P02 invalid input syntax for type bytea | 22P02 "\" is not a valid binary digit
--> a\\b | \x615c62 | 22P02 "a" is not a valid binary digit
--> \001\377 | \x01ff | 22P02 "\" is not a valid binary digit
--> \400 | 22P02 invalid input syntax for type bytea | 22P02 "\" is not a valid binary digit
--> \01 | 22P02 invalid input syntax for type bytea | 22P02 "\" is not a valid binary digit
--> \ | 22P02 invalid input syntax for type bytea | 22P02 "\" is not a valid binary digit
--> ä | \xc3a4 | 22P02 "ä" is not a valid binary digit
--> 101 | \x313031 | 101
--> b101 | \x62313031 | 101
--> X1f | \x583166 | 00011111
--> x1g | \x783167 | 22P02 "g" is not a valid hexadecimal digit
--> 102 | \x313032 | 22P02 "2" is not a valid binary digit
--> «» | \x | «»

-- Shapes.
select x,
  outcome('%L::point', x) as point,
  outcome('%L::box', x) as box,
  outcome('%L::line', x) as line,
  outcome('%L::circle', x) as circle,
  outcome('%L::path', x) as path
from unnest(array[
  '(1,2)', '1,2', ' ( 1 , 2 ) ', '(1,2', '(1 2)', '(NaN,-inf)', '(1,2),(3,4)', '((3,4),(1,2))', '[(1,2),(3,4)]',
  '1,2,3,4', '(1,2,3,4)', '[(1,2),(1,2)]', '{1,2,3}', '{0,0,1}', '<(1,2),3>', '((1,2),3)', '1,2,3', '<(1,2),-3>',
  '((0,0),(1,1),(2,0))', '[(0,0),(1,1),(2,0)]', '[]']) x;
--> (x text, point text, box text, line text, circle text, path text)
--> (1,2) | (1,2) | 22P02 invalid input syntax for type box: "(1,2)" | 22P02 invalid input syntax for type line: "(1,2)" | 22P02 invalid input syntax for type circle: "(1,2)" | ((1,2))
--> 1,2 | (1,2) | 22P02 invalid input syntax for type box: "1,2" | 22P02 invalid input syntax for type line: "1,2" | 22P02 invalid input syntax for type circle: "1,2" | ((1,2))
--> « ( 1 , 2 ) » | (1,2) | 22P02 invalid input syntax for type box: " ( 1 , 2 ) " | 22P02 invalid input syntax for type line: " ( 1 , 2 ) " | 22P02 invalid input syntax for type circle: " ( 1 , 2 ) " | ((1,2))
--> (1,2 | 22P02 invalid input syntax for type point: "(1,2" | 22P02 invalid input syntax for type box: "(1,2" | 22P02 invalid input syntax for type line: "(1,2" | 22P02 invalid input syntax for type circle: "(1,2" | 22P02 invalid input syntax for type path: "(1,2"
--> (1 2) | 22P02 invalid input syntax for type point: "(1 2)" | 22P02 invalid input syntax for type box: "(1 2)" | 22P02 invalid input syntax for type line: "(1 2)" | 22P02 invalid input syntax for type circle: "(1 2)" | 22P02 invalid input syntax for type path: "(1 2)"
--> (NaN,-inf) | (NaN,-Infinity) | 22P02 invalid input syntax for type box: "(NaN,-inf)" | 22P02 invalid input syntax for type line: "(NaN,-inf)" | 22P02 invalid input syntax for type circle: "(NaN,-inf)" | ((NaN,-Infinity))
--> (1,2),(3,4) | 22P02 invalid input syntax for type point: "(1,2),(3,4)" | (3,4),(1,2) | {1,-1,1} | 22P02 invalid input syntax for type circle: "(1,2),(3,4)" | ((1,2),(3,4))
--> ((3,4),(1,2)) | 22P02 invalid input syntax for type point: "((3,4),(1,2))" | (3,4),(1,2) | {1,-1,1} | 22P02 invalid input syntax for type circle: "((3,4),(1,2))" | ((3,4),(1,2))
--> [(1,2),(3,4)] | 22P02 invalid input syntax for type point: "[(1,2),(3,4)]" | 22P02 invalid input syntax for type box: "[(1,2),(3,4)]" | {1,-1,1} | 22P02 invalid input syntax for type circle: "[(1,2),(3,4)]" | [(1,2),(3,4)]
--> 1,2,3,4 | 22P02 invalid input syntax for type point: "1,2,3,4" | (3,4),(1,2) | {1,-1,1} | 22P02 invalid input syntax for type circle: "1,2,3,4" | ((1,2),(3,4))
--> (1,2,3,4) | 22P02 invalid input syntax for type point: "(1,2,3,4)" | (3,4),(1,2) | {1,-1,1} | 22P02 invalid input syntax for type circle: "(1,2,3,4)" | ((1,2),(3,4))
--> [(1,2),(1,2)] | 22P02 invalid input syntax for type point: "[(1,2),(1,2)]" | 22P02 invalid input syntax for type box: "[(1,2),(1,2)]" | 22P02 invalid line specification: must be two distinct points | 22P02 invalid input syntax for type circle: "[(1,2),(1,2)]" | [(1,2),(1,2)]
--> {1,2,3} | 22P02 invalid input syntax for type point: "{1,2,3}" | 22P02 invalid input syntax for type box: "{1,2,3}" | {1,2,3} | 22P02 invalid input syntax for type circle: "{1,2,3}" | 22P02 invalid input syntax for type path: "{1,2,3}"
--> {0,0,1} | 22P02 invalid input syntax for type point: "{0,0,1}" | 22P02 invalid input syntax for type box: "{0,0,1}" | 22P02 invalid line specification: A and B cannot both be zero | 22P02 invalid input syntax for type circle: "{0,0,1}" | 22P02 invalid input syntax for type path: "{0,0,1}"
--> <(1,2),3> | 22P02 invalid input syntax for type point: "<(1,2),3>" | 22P02 invalid input syntax for type box: "<(1,2),3>" | 22P02 invalid input syntax for type line: "<(1,2),3>" | <(1,2),3> | 22P02 invalid input syntax for type path: "<(1,2),3>"
--> ((1,2),3) | 22P02 invalid input syntax for type point: "((1,2),3)" | 22P02 invalid input syntax for type box: "((1,2),3)" | 22P02 invalid input syntax for type line: "((1,2),3)" | <(1,2),3> | 22P02 invalid input syntax for type path: "((1,2),3)"
--> 1,2,3 | 22P02 invalid input syntax for type point: "1,2,3" | 22P02 invalid input syntax for type box: "1,2,3" | 22P02 invalid input syntax for type line: "1,2,3" | <(1,2),3> | 22P02 invalid input syntax for type path: "1,2,3"
--> <(1,2),-3> | 22P02 invalid input syntax for type point: "<(1,2),-3>" | 22P02 invalid input syntax for type box: "<(1,2),-3>" | 22P02 invalid input syntax for type line: "<(1,2),-3>" | 22P02 invalid input syntax for type circle: "<(1,2),-3>" | 22P02 invalid input syntax for type path: "<(1,2),-3>"
--> ((0,0),(1,1),(2,0)) | 22P02 invalid input syntax for type point: "((0,0),(1,1),(2,0))" | 22P02 invalid input syntax for type box: "((0,0),(1,1),(2,0))" | 22P02 invalid input syntax for type line: "((0,0),(1,1),(2,0))" | 22P02 invalid input syntax for type circle: "((0,0),(1,1),(2,0))" | ((0,0),(1,1),(2,0))
--> [(0,0),(1,1),(2,0)] | 22P02 invalid input syntax for type point: "[(0,0),(1,1),(2,0)]" | 22P02 invalid input syntax for type box: "[(0,0),(1,1),(2,0)]" | 22P02 invalid input syntax for type line: "[(0,0),(1,1),(2,0)]" | 22P02 invalid input syntax for type circle: "[(0,0),(1,1),(2,0)]" | [(0,0),(1,1),(2,0)]
--> [] | 22P02 invalid input syntax for type point: "[]" | 22P02 invalid input syntax for type box: "[]" | 22P02 invalid input syntax for type line: "[]" | 22P02 invalid input syntax for type circle: "[]" | 22P02 invalid input syntax for type path: "[]"
