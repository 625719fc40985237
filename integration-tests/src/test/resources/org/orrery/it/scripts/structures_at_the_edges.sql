-- Operators and functions of arrays, ranges and JSON, on empty, nested and endless values.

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

-- Two arrays.
select x, y,
  outcome('%L::int[] || %L::int[]', x, y) as joined,
  outcome('%L::int[] @> %L::int[]', x, y) as contains,
  outcome('%L::int[] && %L::int[]', x, y) as overlaps,
  outcome('%L::int[] < %L::int[]', x, y) as is_less
from unnest(array['{}', '{1}', '{3,NULL,1,3}', '[0:2]={5,6,7}', '{{1,2},{3,NULL}}']) with ordinality a (x, i),
  unnest(array['{}', '{1}', '{3,NULL,1,3}', '[0:2]={5,6,7}', '{{1,2},{3,NULL}}', '{NULL}', '{{9,9}}']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, joined text, contains text, overlaps text, is_less text)
--> {} | {} | {} | true | false | false
--> {} | {1} | {1} | false | false | true
--> {} | {3,NULL,1,3} | {3,NULL,1,3} | false | false | true
--> {} | [0:2]={5,6,7} | [0:2]={5,6,7} | false | false | true
--> {} | {{1,2},{3,NULL}} | {{1,2},{3,NULL}} | false | false | true
--> {} | {NULL} | {NULL} | false | false | true
--> {} | {{9,9}} | {{9,9}} | false | false | true
--> {1} | {} | {1} | true | false | false
--> {1} | {1} | {1,1} | true | true | false
--> {1} | {3,NULL,1,3} | {1,3,NULL,1,3} | false | true | true
--> {1} | [0:2]={5,6,7} | {1,5,6,7} | false | false | true
--> {1} | {{1,2},{3,NULL}} | 2202E cannot concatenate incompatible arrays | false | true | true
--> {1} | {NULL} | {1,NULL} | false | false | true
--> {1} | {{9,9}} | 2202E cannot concatenate incompatible arrays | false | false | true
--> {3,NULL,1,3} | {} | {3,NULL,1,3} | true | false | false
--> {3,NULL,1,3} | {1} | {3,NULL,1,3,1} | true | true | false
--> {3,NULL,1,3} | {3,NULL,1,3} | {3,NULL,1,3,3,NULL,1,3} | false | true | false
--> {3,NULL,1,3} | [0:2]={5,6,7} | {3,NULL,1,3,5,6,7} | false | false | true
--> {3,NULL,1,3} | {{1,2},{3,NULL}} | 2202E cannot concatenate incompatible arrays | false | true | false
--> {3,NULL,1,3} | {NULL} | {3,NULL,1,3,NULL} | false | false | true
--> {3,NULL,1,3} | {{9,9}} | 2202E cannot concatenate incompatible arrays | false | false | true
--> [0:2]={5,6,7} | {} | [0:2]={5,6,7} | true | false | false
--> [0:2]={5,6,7} | {1} | [0:3]={5,6,7,1} | false | false | false
--> [0:2]={5,6,7} | {3,NULL,1,3} | [0:6]={5,6,7,3,NULL,1,3} | false | false | false
--> [0:2]={5,6,7} | [0:2]={5,6,7} | [0:5]={5,6,7,5,6,7} | true | true | false
--> [0:2]={5,6,7} | {{1,2},{3,NULL}} | 2202E cannot concatenate incompatible arrays | false | false | false
--> [0:2]={5,6,7} | {NULL} | [0:3]={5,6,7,NULL} | false | false | true
--> [0:2]={5,6,7} | {{9,9}} | 2202E cannot concatenate incompatible arrays | false | false | true
--> {{1,2},{3,NULL}} | {} | {{1,2},{3,NULL}} | true | false | false
--> {{1,2},{3,NULL}} | {1} | 2202E cannot concatenate incompatible arrays | true | true | false
--> {{1,2},{3,NULL}} | {3,NULL,1,3} | 2202E cannot concatenate incompatible arrays | false | true | true
--> {{1,2},{3,NULL}} | [0:2]={5,6,7} | 2202E cannot concatenate incompatible arrays | false | false | true
--> {{1,2},{3,NULL}} | {{1,2},{3,NULL}} | {{1,2},{3,NULL},{1,2},{3,NULL}} | false | true | false
--> {{1,2},{3,NULL}} | {NULL} | 2202E cannot concatenate incompatible arrays | false | false | true
--> {{1,2},{3,NULL}} | {{9,9}} | {{1,2},{3,NULL},{9,9}} | false | false | true

-- An array and an element.
select x, y,
  outcome('array_append(%L::int[], %s)', x, y) as appended,
  outcome('array_prepend(%2$s, %1$L::int[])', x, y) as prepended,
  outcome('array_remove(%L::int[], %s)', x, y) as removed,
  outcome('array_positions(%L::int[], %s)', x, y) as places,
  outcome('array_replace(%L::int[], %s, 0)', x, y) as replaced,
  outcome('%2$s = any (%1$L::int[])', x, y) as is_among,
  outcome('%2$s <> all (%1$L::int[])', x, y) as differs
from unnest(array['{}', '{1}', '{3,NULL,1,3}', '[0:2]={5,6,7}', '{{1,2},{3,NULL}}']) with ordinality a (x, i),
  unnest(array['3', 'null::int']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, appended text, prepended text, removed text, places text, replaced text, is_among text, differs text)
--> {} | 3 | {3} | {3} | {} | {} | {} | false | true
--> {} | null::int | {NULL} | {NULL} | {} | {} | {} | false | true
--> {1} | 3 | {1,3} | {3,1} | {1} | {} | {1} | false | true
--> {1} | null::int | {1,NULL} | {NULL,1} | {1} | {} | {1} | NULL | NULL
--> {3,NULL,1,3} | 3 | {3,NULL,1,3,3} | {3,3,NULL,1,3} | {NULL,1} | {1,4} | {0,NULL,1,0} | true | false
--> {3,NULL,1,3} | null::int | {3,NULL,1,3,NULL} | {NULL,3,NULL,1,3} | {3,1,3} | {2} | {3,0,1,3} | NULL | NULL
--> [0:2]={5,6,7} | 3 | [0:3]={5,6,7,3} | [0:3]={3,5,6,7} | [0:2]={5,6,7} | {} | [0:2]={5,6,7} | false | true
--> [0:2]={5,6,7} | null::int | [0:3]={5,6,7,NULL} | [0:3]={NULL,5,6,7} | [0:2]={5,6,7} | {} | [0:2]={5,6,7} | NULL | NULL
--> {{1,2},{3,NULL}} | 3 | 22000 argument must be empty or one-dimensional array | 22000 argument must be empty or one-dimensional array | 0A000 removing elements from multidimensional arrays is not supported | 0A000 searching for elements in multidimensional arrays is not supported | {{1,2},{0,NULL}} | true | false
--> {{1,2},{3,NULL}} | null::int | 22000 argument must be empty or one-dimensional array | 22000 argument must be empty or one-dimensional array | 0A000 removing elements from multidimensional arrays is not supported | 0A000 searching for elements in multidimensional arrays is not supported | {{1,2},{3,0}} | NULL | NULL

-- Subscripts.
select x, y, outcome('(%L::int[])%s', x, y) as part
from unnest(array['{}', '{1}', '{3,NULL,1,3}', '[0:2]={5,6,7}', '{{1,2},{3,NULL}}']) with ordinality a (x, i),
  unnest(array['[0]', '[1]', '[2][1]', '[:1]', '[2:]', '[-5:9]', '[3:2]', '[2:2][:]', '[1:2][1]', '[null:1]']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, part text)
--> {} | [0] | NULL
--> {} | [1] | NULL
--> {} | [2][1] | NULL
--> {} | [:1] | {}
--> {} | [2:] | {}
--> {} | [-5:9] | {}
--> {} | [3:2] | {}
--> {} | [2:2][:] | {}
--> {} | [1:2][1] | {}
--> {} | [null:1] | NULL
--> {1} | [0] | NULL
--> {1} | [1] | 1
--> {1} | [2][1] | NULL
--> {1} | [:1] | {1}
--> {1} | [2:] | {}
--> {1} | [-5:9] | {1}
--> {1} | [3:2] | {}
--> {1} | [2:2][:] | {}
--> {1} | [1:2][1] | {}
--> {1} | [null:1] | NULL
--> {3,NULL,1,3} | [0] | NULL
--> {3,NULL,1,3} | [1] | 3
--> {3,NULL,1,3} | [2][1] | NULL
--> {3,NULL,1,3} | [:1] | {3}
--> {3,NULL,1,3} | [2:] | {NULL,1,3}
--> {3,NULL,1,3} | [-5:9] | {3,NULL,1,3}
--> {3,NULL,1,3} | [3:2] | {}
--> {3,NULL,1,3} | [2:2][:] | {}
--> {3,NULL,1,3} | [1:2][1] | {}
--> {3,NULL,1,3} | [null:1] | NULL
--> [0:2]={5,6,7} | [0] | 5
--> [0:2]={5,6,7} | [1] | 6
--> [0:2]={5,6,7} | [2][1] | NULL
--> [0:2]={5,6,7} | [:1] | {5,6}
--> [0:2]={5,6,7} | [2:] | {7}
--> [0:2]={5,6,7} | [-5:9] | {5,6,7}
--> [0:2]={5,6,7} | [3:2] | {}
--> [0:2]={5,6,7} | [2:2][:] | {}
--> [0:2]={5,6,7} | [1:2][1] | {}
--> [0:2]={5,6,7} | [null:1] | NULL
--> {{1,2},{3,NULL}} | [0] | NULL
--> {{1,2},{3,NULL}} | [1] | NULL
--> {{1,2},{3,NULL}} | [2][1] | 3
--> {{1,2},{3,NULL}} | [:1] | {{1,2}}
--> {{1,2},{3,NULL}} | [2:] | {{3,NULL}}
--> {{1,2},{3,NULL}} | [-5:9] | {{1,2},{3,NULL}}
--> {{1,2},{3,NULL}} | [3:2] | {}
--> {{1,2},{3,NULL}} | [2:2][:] | {{3,NULL}}
--> {{1,2},{3,NULL}} | [1:2][1] | {{1},{3}}
--> {{1,2},{3,NULL}} | [null:1] | NULL

select x,
  outcome('cardinality(%L::int[])', x) as count,
  outcome('array_ndims(%L::int[])', x) as dimensions,
  outcome('array_upper(%L::int[], 1)', x) as upper,
  outcome('array_to_string(%L::int[], ''-'', ''?'')', x) as text,
  outcome('trim_array(%L::int[], 1)', x) as trimmed,
  outcome('to_json(%L::int[])', x) as json
from unnest(array['{}', '{1}', '{3,NULL,1,3}', '[0:2]={5,6,7}', '{{1,2},{3,NULL}}']) x;
--> (x text, count text, dimensions text, upper text, text text, trimmed text, json text)
--> {} | 0 | NULL | NULL | «» | 2202E number of elements to trim must be between 0 and 0 | []
--> {1} | 1 | 1 | 1 | 1 | {} | [1]
--> {3,NULL,1,3} | 4 | 1 | 4 | 3-?-1-3 | {3,NULL,1} | [3,null,1,3]
--> [0:2]={5,6,7} | 3 | 1 | 2 | 5-6-7 | {5,6} | [5,6,7]
--> {{1,2},{3,NULL}} | 4 | 2 | 2 | 1-2-3-? | {{1,2}} | [[1,2],[3,null]]

-- Two ranges.
select x, y,
  outcome('%L::numrange + %L', x, y) as sum,
  outcome('%L::numrange - %L', x, y) as difference,
  outcome('%L::numrange * %L', x, y) as common,
  outcome('range_merge(%L::numrange, %L)', x, y) as merged,
  outcome('%L::numrange -|- %L::numrange', x, y) as touches,
  outcome('%L::numrange << %L::numrange', x, y) as is_left,
  outcome('%L::numrange &< %L::numrange', x, y) as ends_first,
  outcome('%L::numrange < %L', x, y) as is_less
from unnest(array['empty', '(,)', '[1,3)', '[1,3]', '(3,5)', '[3,)', '[2,2]']) with ordinality a (x, i),
  unnest(array['empty', '(,)', '(,1)', '[1,3)', '[2,4]', '[3,5)', '(5,)']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, sum text, difference text, common text, merged text, touches text, is_left text, ends_first text, is_less text)
--> empty | empty | empty | empty | empty | empty | false | false | false | false
--> empty | (,) | (,) | empty | empty | (,) | false | false | false | true
--> empty | (,1) | (,1) | empty | empty | (,1) | false | false | false | true
--> empty | [1,3) | [1,3) | empty | empty | [1,3) | false | false | false | true
--> empty | [2,4] | [2,4] | empty | empty | [2,4] | false | false | false | true
--> empty | [3,5) | [3,5) | empty | empty | [3,5) | false | false | false | true
--> empty | (5,) | (5,) | empty | empty | (5,) | false | false | false | true
--> (,) | empty | (,) | (,) | empty | (,) | false | false | false | false
--> (,) | (,) | (,) | empty | (,) | (,) | false | false | true | false
--> (,) | (,1) | (,) | [1,) | (,1) | (,) | false | false | false | false
--> (,) | [1,3) | (,) | 22000 result of range difference would not be contiguous | [1,3) | (,) | false | false | false | true
--> (,) | [2,4] | (,) | 22000 result of range difference would not be contiguous | [2,4] | (,) | false | false | false | true
--> (,) | [3,5) | (,) | 22000 result of range difference would not be contiguous | [3,5) | (,) | false | false | false | true
--> (,) | (5,) | (,) | (,5] | (5,) | (,) | false | false | true | true
--> [1,3) | empty | [1,3) | [1,3) | empty | [1,3) | false | false | false | false
--> [1,3) | (,) | (,) | empty | [1,3) | (,) | false | false | true | false
--> [1,3) | (,1) | (,3) | [1,3) | empty | (,3) | true | false | false | false
--> [1,3) | [1,3) | [1,3) | empty | [1,3) | [1,3) | false | false | true | false
--> [1,3) | [2,4] | [1,4] | [1,2) | [2,3) | [1,4] | false | false | true | true
--> [1,3) | [3,5) | [1,5) | [1,3) | empty | [1,5) | true | true | true | true
--> [1,3) | (5,) | 22000 result of range union would not be contiguous | [1,3) | empty | [1,) | false | true | true | true
--> [1,3] | empty | [1,3] | [1,3] | empty | [1,3] | false | false | false | false
--> [1,3] | (,) | (,) | empty | [1,3] | (,) | false | false | true | false
--> [1,3] | (,1) | (,3] | [1,3] | empty | (,3] | true | false | false | false
--> [1,3] | [1,3) | [1,3] | [3,3] | [1,3) | [1,3] | false | false | false | false
--> [1,3] | [2,4] | [1,4] | [1,2) | [2,3] | [1,4] | false | false | true | true
--> [1,3] | [3,5) | [1,5) | [1,3) | [3,3] | [1,5) | false | false | true | true
--> [1,3] | (5,) | 22000 result of range union would not be contiguous | [1,3] | empty | [1,) | false | true | true | true
--> (3,5) | empty | (3,5) | (3,5) | empty | (3,5) | false | false | false | false
--> (3,5) | (,) | (,) | empty | (3,5) | (,) | false | false | true | false
--> (3,5) | (,1) | 22000 result of range union would not be contiguous | (3,5) | empty | (,5) | false | false | false | false
--> (3,5) | [1,3) | 22000 result of range union would not be contiguous | (3,5) | empty | [1,5) | false | false | false | false
--> (3,5) | [2,4] | [2,5) | (4,5) | (3,4] | [2,5) | false | false | false | false
--> (3,5) | [3,5) | [3,5) | empty | (3,5) | [3,5) | false | false | true | false
--> (3,5) | (5,) | 22000 result of range union would not be contiguous | (3,5) | empty | (3,) | false | true | true | true
--> [3,) | empty | [3,) | [3,) | empty | [3,) | false | false | false | false
--> [3,) | (,) | (,) | empty | [3,) | (,) | false | false | true | false
--> [3,) | (,1) | 22000 result of range union would not be contiguous | [3,) | empty | (,) | false | false | false | false
--> [3,) | [1,3) | [1,) | [3,) | empty | [1,) | true | false | false | false
--> [3,) | [2,4] | [2,) | (4,) | [3,4] | [2,) | false | false | false | false
--> [3,) | [3,5) | [3,) | [5,) | [3,5) | [3,) | false | false | false | false
--> [3,) | (5,) | [3,) | [3,5] | (5,) | [3,) | false | false | true | true
--> [2,2] | empty | [2,2] | [2,2] | empty | [2,2] | false | false | false | false
--> [2,2] | (,) | (,) | empty | [2,2] | (,) | false | false | true | false
--> [2,2] | (,1) | 22000 result of range union would not be contiguous | [2,2] | empty | (,2] | false | false | false | false
--> [2,2] | [1,3) | [1,3) | empty | [2,2] | [1,3) | false | false | true | false
--> [2,2] | [2,4] | [2,4] | empty | [2,2] | [2,4] | false | false | true | true
--> [2,2] | [3,5) | 22000 result of range union would not be contiguous | [2,2] | empty | [2,5) | false | true | true | true
--> [2,2] | (5,) | 22000 result of range union would not be contiguous | [2,2] | empty | [2,) | false | true | true | true

-- Two multiranges.
select x, y,
  outcome('%L::int4multirange + %L', x, y) as sum,
  outcome('%L::int4multirange - %L', x, y) as difference,
  outcome('%L::int4multirange * %L', x, y) as common,
  outcome('%L::int4multirange @> %L::int4multirange', x, y) as contains,
  outcome('%L::int4multirange -|- %L::int4multirange', x, y) as touches
from unnest(array['{}', '{(,)}', '{[1,3),[5,7)}', '{[3,5)}', '{(,2),[6,)}']) with ordinality a (x, i),
  unnest(array['{}', '{(,)}', '{[1,3),[5,7)}', '{[2,6)}', '{[7,9)}']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, sum text, difference text, common text, contains text, touches text)
--> {} | {} | {} | {} | {} | true | false
--> {} | {(,)} | {(,)} | {} | {} | false | false
--> {} | {[1,3),[5,7)} | {[1,3),[5,7)} | {} | {} | false | false
--> {} | {[2,6)} | {[2,6)} | {} | {} | false | false
--> {} | {[7,9)} | {[7,9)} | {} | {} | false | false
--> {(,)} | {} | {(,)} | {(,)} | {} | true | false
--> {(,)} | {(,)} | {(,)} | {} | {(,)} | true | false
--> {(,)} | {[1,3),[5,7)} | {(,)} | {(,1),[3,5),[7,)} | {[1,3),[5,7)} | true | false
--> {(,)} | {[2,6)} | {(,)} | {(,2),[6,)} | {[2,6)} | true | false
--> {(,)} | {[7,9)} | {(,)} | {(,7),[9,)} | {[7,9)} | true | false
--> {[1,3),[5,7)} | {} | {[1,3),[5,7)} | {[1,3),[5,7)} | {} | true | false
--> {[1,3),[5,7)} | {(,)} | {(,)} | {} | {[1,3),[5,7)} | false | false
--> {[1,3),[5,7)} | {[1,3),[5,7)} | {[1,3),[5,7)} | {} | {[1,3),[5,7)} | true | false
--> {[1,3),[5,7)} | {[2,6)} | {[1,7)} | {[1,2),[6,7)} | {[2,3),[5,6)} | false | false
--> {[1,3),[5,7)} | {[7,9)} | {[1,3),[5,9)} | {[1,3),[5,7)} | {} | false | true
--> {[3,5)} | {} | {[3,5)} | {[3,5)} | {} | true | false
--> {[3,5)} | {(,)} | {(,)} | {} | {[3,5)} | false | false
--> {[3,5)} | {[1,3),[5,7)} | {[1,7)} | {[3,5)} | {} | false | false
--> {[3,5)} | {[2,6)} | {[2,6)} | {} | {[3,5)} | false | false
--> {[3,5)} | {[7,9)} | {[3,5),[7,9)} | {[3,5)} | {} | false | false
--> {(,2),[6,)} | {} | {(,2),[6,)} | {(,2),[6,)} | {} | true | false
--> {(,2),[6,)} | {(,)} | {(,)} | {} | {(,2),[6,)} | false | false
--> {(,2),[6,)} | {[1,3),[5,7)} | {(,3),[5,)} | {(,1),[7,)} | {[1,2),[6,7)} | false | false
--> {(,2),[6,)} | {[2,6)} | {(,)} | {(,2),[6,)} | {} | false | false
--> {(,2),[6,)} | {[7,9)} | {(,2),[6,)} | {(,2),[6,7),[9,)} | {[7,9)} | true | false

-- Two JSON values.
select x, y,
  outcome('%L::jsonb || %L::jsonb', x, y) as joined,
  outcome('%L::jsonb @> %L::jsonb', x, y) as contains,
  outcome('%L::jsonb < %L::jsonb', x, y) as is_less
from unnest(array['null', '1', '"a"', '[]', '[1, "a", [2]]', '{}', '{"a": 1, "b": {"c": [1, 2]}}']) with ordinality a (x, i),
  unnest(array['null', '1.0', '"a"', 'true', '[]', '[[2], 1, 1]', '[2]', '{}', '{"b": {"c": [2]}}', '{"b": {"c": 2}}']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, joined text, contains text, is_less text)
--> null | null | [null, null] | true | false
--> null | 1.0 | [null, 1.0] | false | true
--> null | "a" | [null, "a"] | false | true
--> null | true | [null, true] | false | true
--> null | [] | [null] | false | false
--> null | [[2], 1, 1] | [null, [2], 1, 1] | false | true
--> null | [2] | [null, 2] | false | true
--> null | {} | [null, {}] | false | true
--> null | {"b": {"c": [2]}} | [null, {"b": {"c": [2]}}] | false | true
--> null | {"b": {"c": 2}} | [null, {"b": {"c": 2}}] | false | true
--> 1 | null | [1, null] | false | false
--> 1 | 1.0 | [1, 1.0] | true | false
--> 1 | "a" | [1, "a"] | false | false
--> 1 | true | [1, true] | false | true
--> 1 | [] | [1] | false | false
--> 1 | [[2], 1, 1] | [1, [2], 1, 1] | false | true
--> 1 | [2] | [1, 2] | false | true
--> 1 | {} | [1, {}] | false | true
--> 1 | {"b": {"c": [2]}} | [1, {"b": {"c": [2]}}] | false | true
--> 1 | {"b": {"c": 2}} | [1, {"b": {"c": 2}}] | false | true
--> "a" | null | ["a", null] | false | false
--> "a" | 1.0 | ["a", 1.0] | false | true
--> "a" | "a" | ["a", "a"] | true | false
--> "a" | true | ["a", true] | false | true
--> "a" | [] | ["a"] | false | false
--> "a" | [[2], 1, 1] | ["a", [2], 1, 1] | false | true
--> "a" | [2] | ["a", 2] | false | true
--> "a" | {} | ["a", {}] | false | true
--> "a" | {"b": {"c": [2]}} | ["a", {"b": {"c": [2]}}] | false | true
--> "a" | {"b": {"c": 2}} | ["a", {"b": {"c": 2}}] | false | true
--> [] | null | [null] | false | true
--> [] | 1.0 | [1.0] | false | true
--> [] | "a" | ["a"] | false | true
--> [] | true | [true] | false | true
--> [] | [] | [] | true | false
--> [] | [[2], 1, 1] | [[2], 1, 1] | false | true
--> [] | [2] | [2] | false | true
--> [] | {} | [{}] | false | true
--> [] | {"b": {"c": [2]}} | [{"b": {"c": [2]}}] | false | true
--> [] | {"b": {"c": 2}} | [{"b": {"c": 2}}] | false | true
--> [1, "a", [2]] | null | [1, "a", [2], null] | false | false
--> [1, "a", [2]] | 1.0 | [1, "a", [2], 1.0] | true | false
--> [1, "a", [2]] | "a" | [1, "a", [2], "a"] | true | false
--> [1, "a", [2]] | true | [1, "a", [2], true] | false | false
--> [1, "a", [2]] | [] | [1, "a", [2]] | true | false
--> [1, "a", [2]] | [[2], 1, 1] | [1, "a", [2], [2], 1, 1] | true | true
--> [1, "a", [2]] | [2] | [1, "a", [2], 2] | false | false
--> [1, "a", [2]] | {} | [1, "a", [2], {}] | false | true
--> [1, "a", [2]] | {"b": {"c": [2]}} | [1, "a", [2], {"b": {"c": [2]}}] | false | true
--> [1, "a", [2]] | {"b": {"c": 2}} | [1, "a", [2], {"b": {"c": 2}}] | false | true
--> {} | null | [{}, null] | false | false
--> {} | 1.0 | [{}, 1.0] | false | false
--> {} | "a" | [{}, "a"] | false | false
--> {} | true | [{}, true] | false | false
--> {} | [] | [{}] | false | false
--> {} | [[2], 1, 1] | [{}, [2], 1, 1] | false | false
--> {} | [2] | [{}, 2] | false | false
--> {} | {} | {} | true | false
--> {} | {"b": {"c": [2]}} | {"b": {"c": [2]}} | false | true
--> {} | {"b": {"c": 2}} | {"b": {"c": 2}} | false | true
--> {"a": 1, "b": {"c": [1, 2]}} | null | [{"a": 1, "b": {"c": [1, 2]}}, null] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | 1.0 | [{"a": 1, "b": {"c": [1, 2]}}, 1.0] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | "a" | [{"a": 1, "b": {"c": [1, 2]}}, "a"] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | true | [{"a": 1, "b": {"c": [1, 2]}}, true] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | [] | [{"a": 1, "b": {"c": [1, 2]}}] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | [[2], 1, 1] | [{"a": 1, "b": {"c": [1, 2]}}, [2], 1, 1] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | [2] | [{"a": 1, "b": {"c": [1, 2]}}, 2] | false | false
--> {"a": 1, "b": {"c": [1, 2]}} | {} | {"a": 1, "b": {"c": [1, 2]}} | true | false
--> {"a": 1, "b": {"c": [1, 2]}} | {"b": {"c": [2]}} | {"a": 1, "b": {"c": [2]}} | true | false
--> {"a": 1, "b": {"c": [1, 2]}} | {"b": {"c": 2}} | {"a": 1, "b": {"c": 2}} | false | false

-- Paths as arrays.
select x, y,
  outcome('%L::jsonb #> %L', x, y) as found,
  outcome('%L::jsonb #- %L', x, y) as without,
  outcome('jsonb_set(%L, %L, ''7'')', x, y) as changed,
  outcome('jsonb_insert(%L, %L, ''7'', true)', x, y) as inserted
from unnest(array['1', '[]', '[1, {"a": null}]', '{"a": [1, 2], "0": {}}']) with ordinality a (x, i),
  unnest(array['{}', '{0}', '{-1}', '{-9}', '{9}', '{a}', '{1,a}', '{a,1}', '{a,x}', '{0,new}', '{x,y}', '{NULL}']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, found text, without text, changed text, inserted text)
--> 1 | {} | 1 | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {0} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {-1} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {-9} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {9} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {a} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {1,a} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {a,1} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {a,x} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {0,new} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {x,y} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> 1 | {NULL} | NULL | 22023 cannot delete path in scalar | 22023 cannot set path in scalar | 22023 cannot set path in scalar
--> [] | {} | [] | [] | [] | []
--> [] | {0} | NULL | [] | [7] | [7]
--> [] | {-1} | NULL | [] | [7] | [7]
--> [] | {-9} | NULL | [] | [7] | [7]
--> [] | {9} | NULL | [] | [7] | [7]
--> [] | {a} | NULL | [] | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a"
--> [] | {1,a} | NULL | [] | [] | []
--> [] | {a,1} | NULL | [] | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a"
--> [] | {a,x} | NULL | [] | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a"
--> [] | {0,new} | NULL | [] | [] | []
--> [] | {x,y} | NULL | [] | 22P02 path element at position 1 is not an integer: "x" | 22P02 path element at position 1 is not an integer: "x"
--> [] | {NULL} | NULL | [] | 22004 path element at position 1 is null | 22004 path element at position 1 is null
--> [1, {"a": null}] | {} | [1, {"a": null}] | [1, {"a": null}] | [1, {"a": null}] | [1, {"a": null}]
--> [1, {"a": null}] | {0} | 1 | [{"a": null}] | [7, {"a": null}] | [1, 7, {"a": null}]
--> [1, {"a": null}] | {-1} | {"a": null} | [1] | [1, 7] | [1, {"a": null}, 7]
--> [1, {"a": null}] | {-9} | NULL | [1, {"a": null}] | [7, 1, {"a": null}] | [7, 1, {"a": null}]
--> [1, {"a": null}] | {9} | NULL | [1, {"a": null}] | [1, {"a": null}, 7] | [1, {"a": null}, 7]
--> [1, {"a": null}] | {a} | NULL | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a"
--> [1, {"a": null}] | {1,a} | null | [1, {}] | [1, {"a": 7}] | 22023 cannot replace existing key
--> [1, {"a": null}] | {a,1} | NULL | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a"
--> [1, {"a": null}] | {a,x} | NULL | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a" | 22P02 path element at position 1 is not an integer: "a"
--> [1, {"a": null}] | {0,new} | NULL | [1, {"a": null}] | [1, {"a": null}] | [1, {"a": null}]
--> [1, {"a": null}] | {x,y} | NULL | 22P02 path element at position 1 is not an integer: "x" | 22P02 path element at position 1 is not an integer: "x" | 22P02 path element at position 1 is not an integer: "x"
--> [1, {"a": null}] | {NULL} | NULL | 22004 path element at position 1 is null | 22004 path element at position 1 is null | 22004 path element at position 1 is null
--> {"a": [1, 2], "0": {}} | {} | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]}
--> {"a": [1, 2], "0": {}} | {0} | {} | {"a": [1, 2]} | {"0": 7, "a": [1, 2]} | 22023 cannot replace existing key
--> {"a": [1, 2], "0": {}} | {-1} | NULL | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2], "-1": 7} | {"0": {}, "a": [1, 2], "-1": 7}
--> {"a": [1, 2], "0": {}} | {-9} | NULL | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2], "-9": 7} | {"0": {}, "a": [1, 2], "-9": 7}
--> {"a": [1, 2], "0": {}} | {9} | NULL | {"0": {}, "a": [1, 2]} | {"0": {}, "9": 7, "a": [1, 2]} | {"0": {}, "9": 7, "a": [1, 2]}
--> {"a": [1, 2], "0": {}} | {a} | [1, 2] | {"0": {}} | {"0": {}, "a": 7} | 22023 cannot replace existing key
--> {"a": [1, 2], "0": {}} | {1,a} | NULL | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]}
--> {"a": [1, 2], "0": {}} | {a,1} | 2 | {"0": {}, "a": [1]} | {"0": {}, "a": [1, 7]} | {"0": {}, "a": [1, 2, 7]}
--> {"a": [1, 2], "0": {}} | {a,x} | NULL | 22P02 path element at position 2 is not an integer: "x" | 22P02 path element at position 2 is not an integer: "x" | 22P02 path element at position 2 is not an integer: "x"
--> {"a": [1, 2], "0": {}} | {0,new} | NULL | {"0": {}, "a": [1, 2]} | {"0": {"new": 7}, "a": [1, 2]} | {"0": {"new": 7}, "a": [1, 2]}
--> {"a": [1, 2], "0": {}} | {x,y} | NULL | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]} | {"0": {}, "a": [1, 2]}
--> {"a": [1, 2], "0": {}} | {NULL} | NULL | 22004 path element at position 1 is null | 22004 path element at position 1 is null | 22004 path element at position 1 is null

-- SQL/JSON paths on one document, in both modes.
select x,
  outcome('jsonb_path_query_array(''{"a": [1, 2, null, {"b": 3}], "n": -2.5, "s": "1e2", "t": "2024-02-09", "o": {"b": 4}}'',
    (''lax '' || %L)::jsonpath, ''{"limit": 5}'')', x) as lenient,
  outcome('jsonb_path_query_array(''{"a": [1, 2, null, {"b": 3}], "n": -2.5, "s": "1e2", "t": "2024-02-09", "o": {"b": 4}}'',
    (''strict '' || %L)::jsonpath, ''{"limit": 5}'')', x) as exact
from unnest(array[
  '$.a', '$.none', '$.a[*]', '$.a[9]', '$.a[last]', '$.a[1 to 9]', '$.a[0.9]', '$.a["x"]', '$.a.b', '$.o[0]',
  '$.o[*].b', '$.*', '$.a.*', '$.**.b', '$.**{2}', '$.a.size()', '$.n.size()', '$.a.type()', '$.a[*].type()',
  '$.n.abs()', '$.n.floor()', '$.a.ceiling()', '$.s.double()', '$.t.double()', '$.o.keyvalue().key', '-$.a', '$.n * 2',
  '$.a + 1', '$.n / 0', '$.n % 2', '$.a ? (@ > 1)', '$.a[*] ? (@ == null)', '$.a[*] ? (@ != 1)',
  '$.a[*] ? ((@ > 0) is unknown)', '$ ? (exists (@.none))', '$ ? (@.a == 2).n', '$.t ? (@ starts with "2024")',
  '$.t ? (@ like_regex "^\\d+-")', '$.a == 1', '$.s > 1', '$.o == $.o', '$.t.datetime()', '$.t.datetime().type()',
  '$.s.datetime()', '$.t.datetime("YYYY-DD-MM")', '$.t.datetime() < "2024-03-01 00:00:00".datetime()',
  '$.t.datetime() < "2024-03-01 00:00:00+01".datetime()', '$limit', '$none']) x;
--> (x text, lenient text, exact text)
--> $.a | [[1, 2, null, {"b": 3}]] | [[1, 2, null, {"b": 3}]]
--> $.none | [] | 2203A JSON object does not contain key "none"
--> $.a[*] | [1, 2, null, {"b": 3}] | [1, 2, null, {"b": 3}]
--> $.a[9] | [] | 22033 jsonpath array subscript is out of bounds
--> $.a[last] | [{"b": 3}] | [{"b": 3}]
--> $.a[1 to 9] | [2, null, {"b": 3}] | 22033 jsonpath array subscript is out of bounds
--> $.a[0.9] | [1] | [1]
--> $.a["x"] | 22033 jsonpath array subscript is not a single numeric value | 22033 jsonpath array subscript is not a single numeric value
--> $.a.b | [3] | 2203A jsonpath member accessor can only be applied to an object
--> $.o[0] | [{"b": 4}] | 22039 jsonpath array accessor can only be applied to an array
--> $.o[*].b | [4] | 22039 jsonpath wildcard array accessor can only be applied to an array
--> $.* | [[1, 2, null, {"b": 3}], -2.5, {"b": 4}, "1e2", "2024-02-09"] | [[1, 2, null, {"b": 3}], -2.5, {"b": 4}, "1e2", "2024-02-09"]
--> $.a.* | [3] | 2203C jsonpath wildcard member accessor can only be applied to an object
--> $.**.b | [3, 3, 4] | [3, 4]
--> $.**{2} | [1, 2, null, {"b": 3}, 4] | [1, 2, null, {"b": 3}, 4]
--> $.a.size() | [4] | [4]
--> $.n.size() | [1] | 22039 jsonpath item method .size() can only be applied to an array
--> $.a.type() | ["array"] | ["array"]
--> $.a[*].type() | ["number", "number", "null", "object"] | ["number", "number", "null", "object"]
--> $.n.abs() | [2.5] | [2.5]
--> $.n.floor() | [-3] | [-3]
--> $.a.ceiling() | 22036 jsonpath item method .ceiling() can only be applied to a numeric value | 22036 jsonpath item method .ceiling() can only be applied to a numeric value
--> $.s.double() | [100] | [100]
--> $.t.double() | 22036 string argument of jsonpath item method .double() is not a valid representation of a double precision number | 22036 string argument of jsonpath item method .double() is not a valid representation of a double precision number
--> $.o.keyvalue().key | ["b"] | ["b"]
--> -$.a | 2203B operand of unary jsonpath operator - is not a numeric value | 2203B operand of unary jsonpath operator - is not a numeric value
--> $.n * 2 | [-5.0] | [-5.0]
--> $.a + 1 | 22038 left operand of jsonpath operator + is not a single numeric value | 22038 left operand of jsonpath operator + is not a single numeric value
--> $.n / 0 | 22012 division by zero | 22012 division by zero
--> $.n % 2 | [-0.5] | [-0.5]
--> $.a ? (@ > 1) | [2] | []
--> $.a[*] ? (@ == null) | [null] | [null]
--> $.a[*] ? (@ != 1) | [2, null] | [2, null]
--> $.a[*] ? ((@ > 0) is unknown) | [{"b": 3}] | [{"b": 3}]
--> $ ? (exists (@.none)) | [] | []
--> $ ? (@.a == 2).n | [-2.5] | []
--> $.t ? (@ starts with "2024") | ["2024-02-09"] | ["2024-02-09"]
--> $.t ? (@ like_regex "^\\d+-") | ["2024-02-09"] | ["2024-02-09"]
--> $.a == 1 | [true] | [null]
--> $.s > 1 | [null] | [null]
--> $.o == $.o | [null] | [null]
--> $.t.datetime() | ["2024-02-09"] | ["2024-02-09"]
--> $.t.datetime().type() | ["date"] | ["date"]
--> $.s.datetime() | 22031 datetime format is not recognized: "1e2" | 22031 datetime format is not recognized: "1e2"
--> $.t.datetime("YYYY-DD-MM") | ["2024-09-02"] | ["2024-09-02"]
--> $.t.datetime() < "2024-03-01 00:00:00".datetime() | [true] | [true]
--> $.t.datetime() < "2024-03-01 00:00:00+01".datetime() | 0A000 cannot convert value from date to timestamptz without time zone usage | 0A000 cannot convert value from date to timestamptz without time zone usage
--> $limit | [5] | [5]
--> $none | 42704 could not find jsonpath variable "none" | 42704 could not find jsonpath variable "none"

-- JSON into columns.
select x, y,
  outcome('select v from jsonb_to_record(jsonb_build_object(''v'', %L::jsonb)) as t (v %s)', x, y) as field,
  outcome('%L::jsonb::%s', x, y) as by_cast
from unnest(array['null', '7', '7.5', '"7"', 'true', '"x"', '[7]', '[[7], [8]]', '[[7], 8]', '"{7}"', '{"a": 7}']) with ordinality a (x, i),
  unnest(array['int', 'text', 'boolean', 'int[]', 'jsonb']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, field text, by_cast text)
--> null | int | NULL | 22023 cannot cast jsonb null to type integer
--> null | text | NULL | null
--> null | boolean | NULL | 22023 cannot cast jsonb null to type boolean
--> null | int[] | NULL | 42846 cannot cast type jsonb to integer[]
--> null | jsonb | NULL | null
--> 7 | int | 7 | 7
--> 7 | text | 7 | 7
--> 7 | boolean | 22P02 invalid input syntax for type boolean: "7" | 22023 cannot cast jsonb numeric to type boolean
--> 7 | int[] | 22P02 expected JSON array | 42846 cannot cast type jsonb to integer[]
--> 7 | jsonb | 7 | 7
--> 7.5 | int | 22P02 invalid input syntax for type integer: "7.5" | 8
--> 7.5 | text | 7.5 | 7.5
--> 7.5 | boolean | 22P02 invalid input syntax for type boolean: "7.5" | 22023 cannot cast jsonb numeric to type boolean
--> 7.5 | int[] | 22P02 expected JSON array | 42846 cannot cast type jsonb to integer[]
--> 7.5 | jsonb | 7.5 | 7.5
--> "7" | int | 7 | 22023 cannot cast jsonb string to type integer
--> "7" | text | 7 | "7"
--> "7" | boolean | 22P02 invalid input syntax for type boolean: "7" | 22023 cannot cast jsonb string to type boolean
--> "7" | int[] | 22P02 malformed array literal: "7" | 42846 cannot cast type jsonb to integer[]
--> "7" | jsonb | "7" | "7"
--> true | int | 22P02 invalid input syntax for type integer: "true" | 22023 cannot cast jsonb boolean to type integer
--> true | text | true | true
--> true | boolean | true | true
--> true | int[] | 22P02 expected JSON array | 42846 cannot cast type jsonb to integer[]
--> true | jsonb | true | true
--> "x" | int | 22P02 invalid input syntax for type integer: "x" | 22023 cannot cast jsonb string to type integer
--> "x" | text | x | "x"
--> "x" | boolean | 22P02 invalid input syntax for type boolean: "x" | 22023 cannot cast jsonb string to type boolean
--> "x" | int[] | 22P02 malformed array literal: "x" | 42846 cannot cast type jsonb to integer[]
--> "x" | jsonb | "x" | "x"
--> [7] | int | 22P02 invalid input syntax for type integer: "[7]" | 22023 cannot cast jsonb array to type integer
--> [7] | text | [7] | [7]
--> [7] | boolean | 22P02 invalid input syntax for type boolean: "[7]" | 22023 cannot cast jsonb array to type boolean
--> [7] | int[] | {7} | 42846 cannot cast type jsonb to integer[]
--> [7] | jsonb | [7] | [7]
--> [[7], [8]] | int | 22P02 invalid input syntax for type integer: "[[7], [8]]" | 22023 cannot cast jsonb array to type integer
--> [[7], [8]] | text | [[7], [8]] | [[7], [8]]
--> [[7], [8]] | boolean | 22P02 invalid input syntax for type boolean: "[[7], [8]]" | 22023 cannot cast jsonb array to type boolean
--> [[7], [8]] | int[] | {{7},{8}} | 42846 cannot cast type jsonb to integer[]
--> [[7], [8]] | jsonb | [[7], [8]] | [[7], [8]]
--> [[7], 8] | int | 22P02 invalid input syntax for type integer: "[[7], 8]" | 22023 cannot cast jsonb array to type integer
--> [[7], 8] | text | [[7], 8] | [[7], 8]
--> [[7], 8] | boolean | 22P02 invalid input syntax for type boolean: "[[7], 8]" | 22023 cannot cast jsonb array to type boolean
--> [[7], 8] | int[] | 22P02 expected JSON array | 42846 cannot cast type jsonb to integer[]
--> [[7], 8] | jsonb | [[7], 8] | [[7], 8]
--> "{7}" | int | 22P02 invalid input syntax for type integer: "{7}" | 22023 cannot cast jsonb string to type integer
--> "{7}" | text | {7} | "{7}"
--> "{7}" | boolean | 22P02 invalid input syntax for type boolean: "{7}" | 22023 cannot cast jsonb string to type boolean
--> "{7}" | int[] | {7} | 42846 cannot cast type jsonb to integer[]
--> "{7}" | jsonb | "{7}" | "{7}"
--> {"a": 7} | int | 22P02 invalid input syntax for type integer: "{"a": 7}" | 22023 cannot cast jsonb object to type integer
--> {"a": 7} | text | {"a": 7} | {"a": 7}
--> {"a": 7} | boolean | 22P02 invalid input syntax for type boolean: "{"a": 7}" | 22023 cannot cast jsonb object to type boolean
--> {"a": 7} | int[] | 22P02 expected JSON array | 42846 cannot cast type jsonb to integer[]
--> {"a": 7} | jsonb | {"a": 7} | {"a": 7}
