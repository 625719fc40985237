-- Functions of texts with empty, wide and negative arguments.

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

-- Positions count characters, not bytes.
select x, y,
  outcome('substr(%L, %s)', x, y) as from_there,
  outcome('substr(%L, %s, 2)', x, y) as two,
  outcome('substr(%L, 2, %s)', x, y) as long,
  outcome('left(%L, %s)', x, y) as first,
  outcome('right(%L, %s)', x, y) as last,
  outcome('overlay(%L placing ''XY'' from %s)', x, y) as overlaid
from unnest(array['', 'aäb€c']) with ordinality a (x, i),
  unnest(array['-2147483647', '-2', '0', '1', '2', '9', '2147483647']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, from_there text, two text, long text, first text, last text, overlaid text)
--> «» | -2147483647 | «» | «» | 22011 negative substring length not allowed | «» | «» | 22011 negative substring length not allowed
--> «» | -2 | «» | «» | 22011 negative substring length not allowed | «» | «» | 22011 negative substring length not allowed
--> «» | 0 | «» | «» | «» | «» | «» | 22011 negative substring length not allowed
--> «» | 1 | «» | «» | «» | «» | «» | XY
--> «» | 2 | «» | «» | «» | «» | «» | XY
--> «» | 9 | «» | «» | «» | «» | «» | XY
--> «» | 2147483647 | «» | «» | «» | «» | «» | 22003 integer out of range
--> aäb€c | -2147483647 | aäb€c | «» | 22011 negative substring length not allowed | «» | «» | 22011 negative substring length not allowed
--> aäb€c | -2 | aäb€c | «» | 22011 negative substring length not allowed | aäb | b€c | 22011 negative substring length not allowed
--> aäb€c | 0 | aäb€c | a | «» | «» | «» | 22011 negative substring length not allowed
--> aäb€c | 1 | aäb€c | aä | ä | a | c | XYb€c
--> aäb€c | 2 | äb€c | äb | äb | aä | €c | aXY€c
--> aäb€c | 9 | «» | «» | äb€c | aäb€c | aäb€c | aäb€cXY
--> aäb€c | 2147483647 | «» | «» | äb€c | aäb€c | aäb€c | 22003 integer out of range

-- Filling.
select x, y,
  outcome('lpad(%L, %s)', x, y) as before,
  outcome('rpad(%L, %s)', x, y) as behind
from unnest(array['', 'äb', 'abcdef']) with ordinality a (x, i),
  unnest(array['-1, ''x''', '0, ''x''', '3, ''''', '3, ''€y''', '7, ''€y''', '4']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, before text, behind text)
--> «» | -1, 'x' | «» | «»
--> «» | 0, 'x' | «» | «»
--> «» | 3, '' | «» | «»
--> «» | 3, '€y' | €y€ | €y€
--> «» | 7, '€y' | €y€y€y€ | €y€y€y€
--> «» | 4 | «    » | «    »
--> äb | -1, 'x' | «» | «»
--> äb | 0, 'x' | «» | «»
--> äb | 3, '' | äb | äb
--> äb | 3, '€y' | €äb | äb€
--> äb | 7, '€y' | €y€y€äb | äb€y€y€
--> äb | 4 | «  äb» | «äb  »
--> abcdef | -1, 'x' | «» | «»
--> abcdef | 0, 'x' | «» | «»
--> abcdef | 3, '' | abc | abc
--> abcdef | 3, '€y' | abc | abc
--> abcdef | 7, '€y' | €abcdef | abcdef€
--> abcdef | 4 | abcd | abcd

-- Separators and sets of characters.
select x, y,
  outcome('string_to_array(%L, %L)', x, y) as parts,
  outcome('split_part(%L, %L, 2)', x, y) as second,
  outcome('split_part(%L, %L, -1)', x, y) as last,
  outcome('strpos(%L, %L)', x, y) as place,
  outcome('replace(%L, %L, ''-'')', x, y) as replaced,
  outcome('translate(%L, %L, ''-'')', x, y) as translated,
  outcome('btrim(%L, %L)', x, y) as trimmed
from unnest(array['', ',a,,ä,', 'a,,b', 'aaa']) with ordinality a (x, i),
  unnest(array['', ',', ',,', 'a', 'aa', 'ä,']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, parts text, second text, last text, place text, replaced text, translated text, trimmed text)
--> «» | «» | {} | «» | «» | 1 | «» | «» | «»
--> «» | , | {} | «» | «» | 0 | «» | «» | «»
--> «» | ,, | {} | «» | «» | 0 | «» | «» | «»
--> «» | a | {} | «» | «» | 0 | «» | «» | «»
--> «» | aa | {} | «» | «» | 0 | «» | «» | «»
--> «» | ä, | {} | «» | «» | 0 | «» | «» | «»
--> ,a,,ä, | «» | {",a,,ä,"} | «» | ,a,,ä, | 1 | ,a,,ä, | ,a,,ä, | ,a,,ä,
--> ,a,,ä, | , | {"",a,"",ä,""} | a | «» | 1 | -a--ä- | -a--ä- | a,,ä
--> ,a,,ä, | ,, | {",a","ä,"} | ä, | ä, | 3 | ,a-ä, | -a--ä- | a,,ä
--> ,a,,ä, | a | {",",",,ä,"} | ,,ä, | ,,ä, | 2 | ,-,,ä, | ,-,,ä, | ,a,,ä,
--> ,a,,ä, | aa | {",a,,ä,"} | «» | ,a,,ä, | 0 | ,a,,ä, | ,-,,ä, | ,a,,ä,
--> ,a,,ä, | ä, | {",a,,",""} | «» | «» | 5 | ,a,,- | a- | a
--> a,,b | «» | {"a,,b"} | «» | a,,b | 1 | a,,b | a,,b | a,,b
--> a,,b | , | {a,"",b} | «» | b | 2 | a--b | a--b | a,,b
--> a,,b | ,, | {a,b} | b | b | 2 | a-b | a--b | a,,b
--> a,,b | a | {"",",,b"} | ,,b | ,,b | 1 | -,,b | -,,b | ,,b
--> a,,b | aa | {"a,,b"} | «» | a,,b | 0 | a,,b | -,,b | ,,b
--> a,,b | ä, | {"a,,b"} | «» | a,,b | 0 | a,,b | ab | a,,b
--> aaa | «» | {aaa} | «» | aaa | 1 | aaa | aaa | aaa
--> aaa | , | {aaa} | «» | aaa | 0 | aaa | aaa | aaa
--> aaa | ,, | {aaa} | «» | aaa | 0 | aaa | aaa | aaa
--> aaa | a | {"","","",""} | «» | «» | 1 | --- | --- | «»
--> aaa | aa | {"",a} | a | a | 1 | -a | --- | «»
--> aaa | ä, | {aaa} | «» | aaa | 0 | aaa | aaa | aaa

-- Quoting and case.
select x,
  outcome('quote_ident(%L)', x) as identifier,
  outcome('quote_literal(%L)', x) as literal,
  outcome('initcap(%L)', x) as capitals,
  outcome('upper(%L)', x) as upper,
  outcome('reverse(%L)', x) as reversed,
  outcome('ascii(%L)', x) as code
from unnest(array[
  '', 'a', 'A', 'a b', '1a', '_a$', 'ä', 'select', 'name', 'int', 'between', 'a"b', 'it''s', 'a\b',
  'hello wORLD-wide o''neil 3rd', 'ÄÖ straße']) x;
--> (x text, identifier text, literal text, capitals text, upper text, reversed text, code text)
--> «» | "" | '' | «» | «» | «» | 0
--> a | a | 'a' | A | A | a | 97
--> A | "A" | 'A' | A | A | A | 65
--> a b | "a b" | 'a b' | A B | A B | b a | 97
--> 1a | "1a" | '1a' | 1a | 1A | a1 | 49
--> _a$ | "_a$" | '_a$' | _A$ | _A$ | $a_ | 95
--> ä | "ä" | 'ä' | Ä | Ä | ä | 228
--> select | "select" | 'select' | Select | SELECT | tceles | 115
--> name | name | 'name' | Name | NAME | eman | 110
--> int | "int" | 'int' | Int | INT | tni | 105
--> between | "between" | 'between' | Between | BETWEEN | neewteb | 98
--> a"b | "a""b" | 'a"b' | A"B | A"B | b"a | 97
--> it's | "it's" | 'it''s' | It'S | IT'S | s'ti | 105
--> a\b | "a\b" | E'a\\b' | A\B | A\B | b\a | 97
--> hello wORLD-wide o'neil 3rd | "hello wORLD-wide o'neil 3rd" | 'hello wORLD-wide o''neil 3rd' | Hello World-Wide O'Neil 3rd | HELLO WORLD-WIDE O'NEIL 3RD | dr3 lien'o ediw-DLROw olleh | 104
--> ÄÖ straße | "ÄÖ straße" | 'ÄÖ straße' | Äö Straße | ÄÖ STRAßE | eßarts ÖÄ | 196

-- format().
select x, outcome('format(%L, ''a b'', -4, null)', x) as text
from unnest(array[
  '%s', '%s %s %s', '%s %s %s %s', '%I %L %L', '%3$s %s', '%2$s %s', '%3$I', '%%', '%', '%x', '%5s|', '%-5s|',
  '%1$5s|', '%*s|', '%*2$s|', '%1$*2$s|', '%1$-*2$s|', '%1$*3$s|', '%0$s', '%4$s', '%1$', '%-s', '%05s|', '%1s',
  '%99999999999s', '%.2s']) x;
--> (x text, text text)
--> %s | a b
--> %s %s %s | «a b -4 »
--> %s %s %s %s | 22023 too few arguments for format()
--> %I %L %L | "a b" '-4' NULL
--> %3$s %s | 22023 too few arguments for format()
--> %2$s %s | «-4 »
--> %3$I | 22004 null values cannot be formatted as an SQL identifier
--> %% | %
--> % | 22023 unterminated format() type specifier
--> %x | 22023 unrecognized format() type specifier "x"
--> %5s| | «  a b|»
--> %-5s| | a b  |
--> %1$5s| | «  a b|»
--> %*s| | 22P02 invalid input syntax for type integer: "a b"
--> %*2$s| | «    |»
--> %1$*2$s| | a b |
--> %1$-*2$s| | a b |
--> %1$*3$s| | a b|
--> %0$s | 22023 format specifies argument 0, but arguments are numbered from 1
--> %4$s | 22023 too few arguments for format()
--> %1$ | 22023 unterminated format() type specifier
--> %-s | a b
--> %05s| | «  a b|»
--> %1s | a b
--> %99999999999s | 22003 number is out of range
--> %.2s | 22023 unrecognized format() type specifier "."

-- LIKE and SIMILAR TO.
select x, y,
  outcome('%L like %L', x, y) as is_like,
  outcome('%L ilike %L', x, y) as in_any_case,
  outcome('%L like %L escape ''''', x, y) as without_escape,
  outcome('%L similar to %L', x, y) as is_similar
from unnest(array['', 'a', 'a%c', 'aäc', 'A\c']) with ordinality a (x, i),
  unnest(array['', '%', '_', 'a%', '%c', 'a_c', 'a\%c', 'a\\c', '%%_%', 'a\', '(a|b)%', '[a-c]+', 'a{1}_?c*', 'a.c']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, is_like text, in_any_case text, without_escape text, is_similar text)
--> «» | «» | true | true | true | true
--> «» | % | true | true | true | true
--> «» | _ | false | false | false | false
--> «» | a% | false | false | false | false
--> «» | %c | false | false | false | false
--> «» | a_c | false | false | false | false
--> «» | a\%c | false | false | false | false
--> «» | a\\c | false | false | false | false
--> «» | %%_% | false | false | false | false
--> «» | a\ | false | false | false | false
--> «» | (a|b)% | false | false | false | false
--> «» | [a-c]+ | false | false | false | false
--> «» | a{1}_?c* | false | false | false | false
--> «» | a.c | false | false | false | false
--> a | «» | false | false | false | false
--> a | % | true | true | true | true
--> a | _ | true | true | true | true
--> a | a% | true | true | true | true
--> a | %c | false | false | false | false
--> a | a_c | false | false | false | false
--> a | a\%c | false | false | false | false
--> a | a\\c | false | false | false | false
--> a | %%_% | true | true | true | true
--> a | a\ | false | false | false | true
--> a | (a|b)% | false | false | false | true
--> a | [a-c]+ | false | false | false | true
--> a | a{1}_?c* | false | false | false | true
--> a | a.c | false | false | false | false
--> a%c | «» | false | false | false | false
--> a%c | % | true | true | true | true
--> a%c | _ | false | false | false | false
--> a%c | a% | true | true | true | true
--> a%c | %c | true | true | true | true
--> a%c | a_c | true | true | true | true
--> a%c | a\%c | true | true | false | true
--> a%c | a\\c | false | false | false | false
--> a%c | %%_% | true | true | true | true
--> a%c | a\ | 22025 LIKE pattern must not end with escape character | 22025 LIKE pattern must not end with escape character | false | false
--> a%c | (a|b)% | false | false | false | true
--> a%c | [a-c]+ | false | false | false | false
--> a%c | a{1}_?c* | false | false | false | true
--> a%c | a.c | false | false | false | false
--> aäc | «» | false | false | false | false
--> aäc | % | true | true | true | true
--> aäc | _ | false | false | false | false
--> aäc | a% | true | true | true | true
--> aäc | %c | true | true | true | true
--> aäc | a_c | true | true | true | true
--> aäc | a\%c | false | false | false | false
--> aäc | a\\c | false | false | false | false
--> aäc | %%_% | true | true | true | true
--> aäc | a\ | 22025 LIKE pattern must not end with escape character | 22025 LIKE pattern must not end with escape character | false | false
--> aäc | (a|b)% | false | false | false | true
--> aäc | [a-c]+ | false | false | false | false
--> aäc | a{1}_?c* | false | false | false | true
--> aäc | a.c | false | false | false | false
--> A\c | «» | false | false | false | false
--> A\c | % | true | true | true | true
--> A\c | _ | false | false | false | false
--> A\c | a% | false | true | false | false
--> A\c | %c | true | true | true | true
--> A\c | a_c | false | true | false | false
--> A\c | a\%c | false | false | false | false
--> A\c | a\\c | false | true | false | false
--> A\c | %%_% | true | true | true | true
--> A\c | a\ | false | 22025 LIKE pattern must not end with escape character | false | false
--> A\c | (a|b)% | false | false | false | false
--> A\c | [a-c]+ | false | false | false | false
--> A\c | a{1}_?c* | false | false | false | false
--> A\c | a.c | false | false | false | false

-- Regular expressions on one text.
select x,
  outcome('regexp_match(''abbcd aB12ä'', %L)', x) as first,
  outcome('regexp_replace(''abbcd aB12ä'', %L, ''<\&\1>'', ''g'')', x) as replaced,
  outcome('regexp_split_to_array(''abbcd aB12ä'', %L)', x) as split,
  outcome('regexp_count(''abbcd aB12ä'', %L, 2)', x) as count
from unnest(array[
  '', 'b*', 'b+?', '(a)(x)?', '(?:ab)+', '(a|ab)(c|bcd)?', '^.', '.$', '\m\w', '\w\M', '\y', '\d+', '[[:upper:]]',
  '[^a-c ]', '(?i)B', '(?=c)', '(?<=a)b', '(?<!a)b', '(.)\1', 'a{2,1}', 'a{256}', '(', '[a', '[b-a]', '\', '*a', 'a**',
  '\8', '[[:nothing:]]', '***=a|b', '(?x) a b', '(?z)a', '\u00e4', '[\w]{3}']) x;
--> (x text, first text, replaced text, split text, count text)
--> «» | {""} | <>a<>b<>b<>c<>d<> <>a<>B<>1<>2<>ä<> | {a,b,b,c,d," ",a,B,1,2,ä} | 11
--> b* | {""} | <>a<bb><>c<>d<> <>a<>B<>1<>2<>ä<> | {a,c,d," ",a,B,1,2,ä} | 10
--> b+? | {b} | a<b><b>cd aB12ä | {a,"","cd aB12ä"} | 2
--> (a)(x)? | {a,NULL} | <aa>bbcd <aa>B12ä | {"","bbcd ",B12ä} | 1
--> (?:ab)+ | {ab} | <ab>bcd aB12ä | {"","bcd aB12ä"} | 0
--> (a|ab)(c|bcd)? | {ab,bcd} | <abbcdab> <aa>B12ä | {""," ",B12ä} | 1
--> ^. | {a} | <a>bbcd aB12ä | {"","bbcd aB12ä"} | 0
--> .$ | {ä} | abbcd aB12<ä> | {"abbcd aB12",""} | 1
--> \m\w | {a} | <a>bbcd <a>B12ä | {"","bbcd ",B12ä} | 1
--> \w\M | {d} | abbc<d> aB12<ä> | {abbc," aB12",""} | 2
--> \y | {""} | <>abbcd<> <>aB12ä<> | {abbcd," ",aB12ä} | 3
--> \d+ | {12} | abbcd aB<12>ä | {"abbcd aB",ä} | 1
--> [[:upper:]] | {B} | abbcd a<B>12ä | {"abbcd a",12ä} | 1
--> [^a-c ] | {d} | abbc<d> a<B><1><2><ä> | {abbc," a","","","",""} | 5
--> (?i)B | {b} | a<b><b>cd a<B>12ä | {a,"","cd a",12ä} | 3
--> (?=c) | {""} | abb<>cd aB12ä | {abb,"cd aB12ä"} | 1
--> (?<=a)b | {b} | a<b>bcd aB12ä | {a,"bcd aB12ä"} | 1
--> (?<!a)b | {b} | ab<b>cd aB12ä | {ab,"cd aB12ä"} | 1
--> (.)\1 | {b} | a<bbb>cd aB12ä | {a,"cd aB12ä"} | 1
--> a{2,1} | 2201B invalid regular expression: invalid repetition count(s) | 2201B invalid regular expression: invalid repetition count(s) | 2201B invalid regular expression: invalid repetition count(s) | 2201B invalid regular expression: invalid repetition count(s)
--> a{256} | 2201B invalid regular expression: invalid repetition count(s) | 2201B invalid regular expression: invalid repetition count(s) | 2201B invalid regular expression: invalid repetition count(s) | 2201B invalid regular expression: invalid repetition count(s)
--> ( | 2201B invalid regular expression: parentheses () not balanced | 2201B invalid regular expression: parentheses () not balanced | 2201B invalid regular expression: parentheses () not balanced | 2201B invalid regular expression: parentheses () not balanced
--> [a | 2201B invalid regular expression: brackets [] not balanced | 2201B invalid regular expression: brackets [] not balanced | 2201B invalid regular expression: brackets [] not balanced | 2201B invalid regular expression: brackets [] not balanced
--> [b-a] | 2201B invalid regular expression: invalid character range | 2201B invalid regular expression: invalid character range | 2201B invalid regular expression: invalid character range | 2201B invalid regular expression: invalid character range
--> \ | 2201B invalid regular expression: invalid escape \ sequence | 2201B invalid regular expression: invalid escape \ sequence | 2201B invalid regular expression: invalid escape \ sequence | 2201B invalid regular expression: invalid escape \ sequence
--> *a | 2201B invalid regular expression: quantifier operand invalid | 2201B invalid regular expression: quantifier operand invalid | 2201B invalid regular expression: quantifier operand invalid | 2201B invalid regular expression: quantifier operand invalid
--> a** | 2201B invalid regular expression: quantifier operand invalid | 2201B invalid regular expression: quantifier operand invalid | 2201B invalid regular expression: quantifier operand invalid | 2201B invalid regular expression: quantifier operand invalid
--> \8 | 2201B invalid regular expression: invalid backreference number | 2201B invalid regular expression: invalid backreference number | 2201B invalid regular expression: invalid backreference number | 2201B invalid regular expression: invalid backreference number
--> [[:nothing:]] | 2201B invalid regular expression: invalid character class | 2201B invalid regular expression: invalid character class | 2201B invalid regular expression: invalid character class | 2201B invalid regular expression: invalid character class
--> ***=a|b | NULL | abbcd aB12ä | {"abbcd aB12ä"} | 0
--> (?x) a b | {ab} | <ab>bcd aB12ä | {"","bcd aB12ä"} | 0
--> (?z)a | 2201B invalid regular expression: invalid embedded option | 2201B invalid regular expression: invalid embedded option | 2201B invalid regular expression: invalid embedded option | 2201B invalid regular expression: invalid embedded option
--> \u00e4 | {ä} | abbcd aB12<ä> | {"abbcd aB12",""} | 1
--> [\w]{3} | {abb} | <abb>cd <aB1>2ä | {"","cd ",2ä} | 2

-- Bytes as text.
select x, y, outcome('decode(%L, %L)', x, y) as bytes
from unnest(array['', 'YQ==', 'YQ', 'YQ=', 'Y Q = =', 'YWI=YQ==', '6162', '6 1', '61g', '\141\\', '\14']) with ordinality a (x, i),
  unnest(array['base64', 'hex', 'escape']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, bytes text)
--> «» | base64 | \x
--> «» | hex | \x
--> «» | escape | \x
--> YQ== | base64 | \x61
--> YQ== | hex | 22023 invalid hexadecimal digit: "Y"
--> YQ== | escape | \x59513d3d
--> YQ | base64 | 22023 invalid base64 end sequence
--> YQ | hex | 22023 invalid hexadecimal digit: "Y"
--> YQ | escape | \x5951
--> YQ= | base64 | 22023 invalid base64 end sequence
--> YQ= | hex | 22023 invalid hexadecimal digit: "Y"
--> YQ= | escape | \x59513d
--> Y Q = = | base64 | \x61
--> Y Q = = | hex | 22023 invalid hexadecimal digit: "Y"
--> Y Q = = | escape | \x592051203d203d
--> YWI=YQ== | base64 | \x61626100
--> YWI=YQ== | hex | 22023 invalid hexadecimal digit: "Y"
--> YWI=YQ== | escape | \x5957493d59513d3d
--> 6162 | base64 | \xeb5eb6
--> 6162 | hex | \x6162
--> 6162 | escape | \x36313632
--> 6 1 | base64 | 22023 invalid base64 end sequence
--> 6 1 | hex | 22023 invalid hexadecimal digit: " "
--> 6 1 | escape | \x362031
--> 61g | base64 | 22023 invalid base64 end sequence
--> 61g | hex | 22023 invalid hexadecimal digit: "g"
--> 61g | escape | \x363167
--> \141\\ | base64 | 22023 invalid symbol "\" found while decoding base64 sequence
--> \141\\ | hex | 22023 invalid hexadecimal digit: "\"
--> \141\\ | escape | \x615c
--> \14 | base64 | 22023 invalid symbol "\" found while decoding base64 sequence
--> \14 | hex | 22023 invalid hexadecimal digit: "\"
--> \14 | escape | 22P02 invalid input syntax for type bytea

-- Lengths of types.
select x, y,
  outcome('''<'' || %L::%s || ''>''', x, y) as cut,
  outcome('octet_length(%L::%s::text)', x, y) as bytes,
  outcome('concat(%L::%s, ''|'')', x, y) as is_padded
from unnest(array['', 'ab', 'abc  ', 'abcd', 'äöü']) with ordinality a (x, i),
  unnest(array['char', 'char(3)', 'varchar(3)', 'name', '"char"']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, cut text, bytes text, is_padded text)
--> «» | char | <> | 0 | « |»
--> «» | char(3) | <> | 0 | «   |»
--> «» | varchar(3) | <> | 0 | |
--> «» | name | <> | 0 | |
--> «» | "char" | 42725 operator is not unique: unknown || "char" | 0 | |
--> ab | char | <a> | 1 | a|
--> ab | char(3) | <ab> | 2 | ab |
--> ab | varchar(3) | <ab> | 2 | ab|
--> ab | name | <ab> | 2 | ab|
--> ab | "char" | 42725 operator is not unique: unknown || "char" | 1 | a|
--> «abc  » | char | <a> | 1 | a|
--> «abc  » | char(3) | <abc> | 3 | abc|
--> «abc  » | varchar(3) | <abc> | 3 | abc|
--> «abc  » | name | <abc  > | 5 | abc  |
--> «abc  » | "char" | 42725 operator is not unique: unknown || "char" | 1 | a|
--> abcd | char | <a> | 1 | a|
--> abcd | char(3) | <abc> | 3 | abc|
--> abcd | varchar(3) | <abc> | 3 | abc|
--> abcd | name | <abcd> | 4 | abcd|
--> abcd | "char" | 42725 operator is not unique: unknown || "char" | 1 | a|
--> äöü | char | <ä> | 2 | ä|
--> äöü | char(3) | <äöü> | 6 | äöü|
--> äöü | varchar(3) | <äöü> | 6 | äöü|
--> äöü | name | <äöü> | 6 | äöü|
--> äöü | "char" | 42725 operator is not unique: unknown || "char" | 4 | \303|

-- Qualified names.
select x,
  outcome('parse_ident(%L)', x) as strict,
  outcome('parse_ident(%L, false)', x) as lenient
from unnest(array['a', 'A.b', '"A"."b.c"', ' a . b ', 'a.', '.a', 'a..b', '""', '"a""b"', '"a', '1a', 'a b', 'a()', 'ä.$']) x;
--> (x text, strict text, lenient text)
--> a | {a} | {a}
--> A.b | {a,b} | {a,b}
--> "A"."b.c" | {A,b.c} | {A,b.c}
--> « a . b » | {a,b} | {a,b}
--> a. | 22023 string is not a valid identifier: "a." | 22023 string is not a valid identifier: "a."
--> .a | 22023 string is not a valid identifier: ".a" | 22023 string is not a valid identifier: ".a"
--> a..b | 22023 string is not a valid identifier: "a..b" | 22023 string is not a valid identifier: "a..b"
--> "" | 22023 string is not a valid identifier: """" | 22023 string is not a valid identifier: """"
--> "a""b" | {"a\"b"} | {"a\"b"}
--> "a | 22023 string is not a valid identifier: ""a" | 22023 string is not a valid identifier: ""a"
--> 1a | 22023 string is not a valid identifier: "1a" | 22023 string is not a valid identifier: "1a"
--> a b | 22023 string is not a valid identifier: "a b" | {a}
--> a() | 22023 string is not a valid identifier: "a()" | {a}
--> ä.$ | 22023 string is not a valid identifier: "ä.$" | 22023 string is not a valid identifier: "ä.$"

-- Sizes.
select x,
  outcome('pg_size_pretty(%L::numeric)', x) as shown,
  outcome('pg_size_bytes(%L)', x) as read
from unnest(array[
  '0', '1023', '10239', '10240', '-10240', '10485247', '10485248', '1e15', '1e20', '1 kB', '1.5MB', '-1 gb', '1 bytes',
  '1 PB', '1 KiB', 'kB', '1e3kB']) x;
--> (x text, shown text, read text)
--> 0 | 0 bytes | 0
--> 1023 | 1023 bytes | 1023
--> 10239 | 10239 bytes | 10239
--> 10240 | 10 kB | 10240
--> -10240 | -10 kB | -10240
--> 10485247 | 10239 kB | 10485247
--> 10485248 | 10 MB | 10485248
--> 1e15 | 909 TB | 1000000000000000
--> 1e20 | 88818 PB | 22003 bigint out of range
--> 1 kB | 22P02 invalid input syntax for type numeric: "1 kB" | 1024
--> 1.5MB | 22P02 invalid input syntax for type numeric: "1.5MB" | 1572864
--> -1 gb | 22P02 invalid input syntax for type numeric: "-1 gb" | -1073741824
--> 1 bytes | 22P02 invalid input syntax for type numeric: "1 bytes" | 1
--> 1 PB | 22P02 invalid input syntax for type numeric: "1 PB" | 1125899906842624
--> 1 KiB | 22P02 invalid input syntax for type numeric: "1 KiB" | 22023 invalid size: "1 KiB"
--> kB | 22P02 invalid input syntax for type numeric: "kB" | 22023 invalid size: "kB"
--> 1e3kB | 22P02 invalid input syntax for type numeric: "1e3kB" | 1024000
