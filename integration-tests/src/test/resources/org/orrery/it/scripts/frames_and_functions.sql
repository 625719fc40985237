-- Each sort of window frame in each order, over keys with ties, gaps and NULLs.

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

create table t (id int, k int);
insert into t values (1, 1), (2, 1), (3, 2), (4, 4), (5, 4), (6, 7), (7, null), (8, null);
--> 8 rows

-- Only the keys are read, so the order among ties does not show.
select x, y,
  outcome('array(select sum(k) over (order by %s %s) from t order by %1$s)', x, y) as total,
  outcome('array(select count(*) over (order by %s %s) from t order by %1$s)', x, y) as count,
  outcome('array(select last_value(k) over (order by %s %s) from t order by %1$s)', x, y) as last,
  outcome('array(select nth_value(k, 2) over (order by %s %s) from t order by %1$s)', x, y) as second
from unnest(array['k', 'k desc', 'k nulls first', 'k desc nulls last']) with ordinality a (x, i),
  unnest(array[
  'rows between 1 preceding and 1 following', 'rows between 2 following and 1 following',
  'rows between 1 following and unbounded following', 'rows between unbounded preceding and 2 preceding',
  'rows 1 preceding exclude current row', 'rows between 2 preceding and 2 following exclude group',
  'rows between 2 preceding and 2 following exclude ties', 'range unbounded preceding', 'range current row',
  'range between 1 preceding and 1 following', 'range between 0 preceding and 0 preceding',
  'range between 2 following and 5 following', 'range between unbounded preceding and 1 preceding',
  'range between 1 preceding and unbounded following exclude ties',
  'range between 9223372036854775807 preceding and 9223372036854775807 following', 'groups 1 preceding',
  'groups between 1 following and 2 following', 'groups between 2 preceding and 1 preceding exclude group',
  'groups between current row and 1 following exclude current row', 'rows -1 preceding', 'range -1 preceding',
  'groups null preceding', 'range 1.5 preceding', 'rows between current row and 1 preceding',
  'rows unbounded following']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, total text, count text, last text, second text)
--> k | rows between 1 preceding and 1 following | {2,4,7,10,15,11,7,NULL} | {2,3,3,3,3,3,3,2} | {1,2,4,4,7,NULL,NULL,NULL} | {1,1,2,4,4,7,NULL,NULL}
--> k | rows between 2 following and 1 following | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {0,0,0,0,0,0,0,0} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k | rows between 1 following and unbounded following | {18,17,15,11,7,NULL,NULL,NULL} | {7,6,5,4,3,2,1,0} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {2,4,4,7,NULL,NULL,NULL,NULL}
--> k | rows between unbounded preceding and 2 preceding | {NULL,NULL,1,2,4,8,12,19} | {0,0,1,2,3,4,5,6} | {NULL,NULL,1,1,2,4,4,7} | {NULL,NULL,NULL,1,1,1,1,1}
--> k | rows 1 preceding exclude current row | {NULL,1,1,2,4,4,7,NULL} | {0,1,1,1,1,1,1,1} | {NULL,1,1,2,4,4,7,NULL} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k | rows between 2 preceding and 2 following exclude group | {2,6,10,10,9,8,11,7} | {1,2,4,3,3,4,2,1} | {2,4,4,7,NULL,NULL,7,7} | {NULL,4,1,2,7,4,7,NULL}
--> k | rows between 2 preceding and 2 following exclude ties | {3,7,12,14,13,15,11,7} | {2,3,5,4,4,5,3,2} | {2,4,4,7,NULL,NULL,NULL,NULL} | {2,2,1,2,4,4,7,NULL}
--> k | range unbounded preceding | {2,2,4,12,12,19,19,19} | {2,2,3,5,5,6,8,8} | {1,1,2,4,4,7,NULL,NULL} | {1,1,1,1,1,1,1,1}
--> k | range current row | {2,2,2,8,8,7,NULL,NULL} | {2,2,1,2,2,1,2,2} | {1,1,2,4,4,7,NULL,NULL} | {1,1,NULL,4,4,NULL,NULL,NULL}
--> k | range between 1 preceding and 1 following | {4,4,4,8,8,7,NULL,NULL} | {3,3,3,2,2,1,2,2} | {2,2,2,4,4,7,NULL,NULL} | {1,1,1,4,4,NULL,NULL,NULL}
--> k | range between 0 preceding and 0 preceding | {2,2,2,8,8,7,NULL,NULL} | {2,2,1,2,2,1,2,2} | {1,1,2,4,4,7,NULL,NULL} | {1,1,NULL,4,4,NULL,NULL,NULL}
--> k | range between 2 following and 5 following | {8,8,15,7,7,NULL,NULL,NULL} | {2,2,3,1,1,0,2,2} | {4,4,7,7,7,NULL,NULL,NULL} | {4,4,4,NULL,NULL,NULL,NULL,NULL}
--> k | range between unbounded preceding and 1 preceding | {NULL,NULL,2,4,4,12,19,19} | {0,0,2,3,3,5,8,8} | {NULL,NULL,1,2,2,4,NULL,NULL} | {NULL,NULL,1,1,1,1,1,1}
--> k | range between 1 preceding and unbounded following exclude ties | {18,18,19,11,11,7,NULL,NULL} | {7,7,8,4,4,3,1,1} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {2,2,1,7,7,NULL,NULL,NULL}
--> k | range between 9223372036854775807 preceding and 9223372036854775807 following | {19,19,19,19,19,19,NULL,NULL} | {6,6,6,6,6,6,2,2} | {7,7,7,7,7,7,NULL,NULL} | {1,1,1,1,1,1,NULL,NULL}
--> k | groups 1 preceding | {2,2,4,10,10,15,7,7} | {2,2,3,3,3,3,3,3} | {1,1,2,4,4,7,NULL,NULL} | {1,1,1,4,4,4,NULL,NULL}
--> k | groups between 1 following and 2 following | {10,10,15,7,7,NULL,NULL,NULL} | {3,3,3,3,3,2,0,0} | {4,4,7,NULL,NULL,NULL,NULL,NULL} | {4,4,4,NULL,NULL,NULL,NULL,NULL}
--> k | groups between 2 preceding and 1 preceding exclude group | {NULL,NULL,2,4,4,10,15,15} | {0,0,2,3,3,3,3,3} | {NULL,NULL,1,2,2,4,7,7} | {NULL,NULL,1,1,1,4,4,4}
--> k | groups between current row and 1 following exclude current row | {3,3,8,11,11,NULL,NULL,NULL} | {2,2,2,2,2,2,1,1} | {2,2,4,7,7,NULL,NULL,NULL} | {2,2,4,7,7,NULL,NULL,NULL}
--> k | rows -1 preceding | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative
--> k | range -1 preceding | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function
--> k | groups null preceding | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null
--> k | range 1.5 preceding | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric
--> k | rows between current row and 1 preceding | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows
--> k | rows unbounded following | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING
--> k desc | rows between 1 preceding and 1 following | {NULL,7,11,15,10,7,4,2} | {2,3,3,3,3,3,3,2} | {NULL,7,4,4,2,1,1,1} | {NULL,NULL,7,4,4,2,1,1}
--> k desc | rows between 2 following and 1 following | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {0,0,0,0,0,0,0,0} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc | rows between 1 following and unbounded following | {19,19,12,8,4,2,1,NULL} | {7,6,5,4,3,2,1,0} | {1,1,1,1,1,1,1,NULL} | {7,4,4,2,1,1,NULL,NULL}
--> k desc | rows between unbounded preceding and 2 preceding | {NULL,NULL,NULL,NULL,7,11,15,17} | {0,0,1,2,3,4,5,6} | {NULL,NULL,NULL,NULL,7,4,4,2} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc | rows 1 preceding exclude current row | {NULL,NULL,NULL,7,4,4,2,1} | {0,1,1,1,1,1,1,1} | {NULL,NULL,NULL,7,4,4,2,1} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc | rows between 2 preceding and 2 following exclude group | {7,11,8,9,10,10,6,2} | {1,2,4,3,3,4,2,1} | {7,4,4,2,1,1,2,2} | {NULL,4,NULL,7,2,4,2,NULL}
--> k desc | rows between 2 preceding and 2 following exclude ties | {7,11,15,13,14,12,7,3} | {2,3,5,4,4,5,3,2} | {7,4,4,2,1,1,1,1} | {7,7,NULL,7,4,4,2,1}
--> k desc | range unbounded preceding | {NULL,NULL,7,15,15,17,19,19} | {2,2,3,5,5,6,8,8} | {NULL,NULL,7,4,4,2,1,1} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc | range current row | {NULL,NULL,7,8,8,2,2,2} | {2,2,1,2,2,1,2,2} | {NULL,NULL,7,4,4,2,1,1} | {NULL,NULL,NULL,4,4,NULL,1,1}
--> k desc | range between 1 preceding and 1 following | {NULL,NULL,7,8,8,4,4,4} | {2,2,1,2,2,3,3,3} | {NULL,NULL,7,4,4,1,1,1} | {NULL,NULL,NULL,4,4,1,1,1}
--> k desc | range between 0 preceding and 0 preceding | {NULL,NULL,7,8,8,2,2,2} | {2,2,1,2,2,1,2,2} | {NULL,NULL,7,4,4,2,1,1} | {NULL,NULL,NULL,4,4,NULL,1,1}
--> k desc | range between 2 following and 5 following | {NULL,NULL,10,4,4,NULL,NULL,NULL} | {2,2,3,3,3,0,0,0} | {NULL,NULL,2,1,1,NULL,NULL,NULL} | {NULL,NULL,4,1,1,NULL,NULL,NULL}
--> k desc | range between unbounded preceding and 1 preceding | {NULL,NULL,NULL,7,7,15,17,17} | {2,2,2,3,3,5,6,6} | {NULL,NULL,NULL,7,7,4,2,2} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc | range between 1 preceding and unbounded following exclude ties | {19,19,19,8,8,4,3,3} | {7,7,6,4,4,3,2,2} | {1,1,1,1,1,1,1,1} | {7,7,4,2,2,1,1,1}
--> k desc | range between 9223372036854775807 preceding and 9223372036854775807 following | {NULL,NULL,19,19,19,19,19,19} | {2,2,6,6,6,6,6,6} | {NULL,NULL,1,1,1,1,1,1} | {NULL,NULL,4,4,4,4,4,4}
--> k desc | groups 1 preceding | {NULL,NULL,7,15,15,10,4,4} | {2,2,3,3,3,3,3,3} | {NULL,NULL,7,4,4,2,1,1} | {NULL,NULL,NULL,4,4,4,1,1}
--> k desc | groups between 1 following and 2 following | {15,15,10,4,4,2,NULL,NULL} | {3,3,3,3,3,2,0,0} | {4,4,2,1,1,1,NULL,NULL} | {4,4,4,1,1,1,NULL,NULL}
--> k desc | groups between 2 preceding and 1 preceding exclude group | {NULL,NULL,NULL,7,7,15,10,10} | {0,0,2,3,3,3,3,3} | {NULL,NULL,NULL,7,7,4,2,2} | {NULL,NULL,NULL,NULL,NULL,4,4,4}
--> k desc | groups between current row and 1 following exclude current row | {7,7,8,6,6,2,1,1} | {2,2,2,2,2,2,1,1} | {7,7,4,2,2,1,1,1} | {7,7,4,2,2,1,NULL,NULL}
--> k desc | rows -1 preceding | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative
--> k desc | range -1 preceding | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function
--> k desc | groups null preceding | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null
--> k desc | range 1.5 preceding | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric
--> k desc | rows between current row and 1 preceding | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows
--> k desc | rows unbounded following | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING
--> k nulls first | rows between 1 preceding and 1 following | {NULL,1,2,4,7,10,15,11} | {2,3,3,3,3,3,3,2} | {NULL,1,1,2,4,4,7,7} | {NULL,NULL,1,1,2,4,4,7}
--> k nulls first | rows between 2 following and 1 following | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {0,0,0,0,0,0,0,0} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k nulls first | rows between 1 following and unbounded following | {19,19,18,17,15,11,7,NULL} | {7,6,5,4,3,2,1,0} | {7,7,7,7,7,7,7,NULL} | {1,1,2,4,4,7,NULL,NULL}
--> k nulls first | rows between unbounded preceding and 2 preceding | {NULL,NULL,NULL,NULL,1,2,4,8} | {0,0,1,2,3,4,5,6} | {NULL,NULL,NULL,NULL,1,1,2,4} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k nulls first | rows 1 preceding exclude current row | {NULL,NULL,NULL,1,1,2,4,4} | {0,1,1,1,1,1,1,1} | {NULL,NULL,NULL,1,1,2,4,4} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k nulls first | rows between 2 preceding and 2 following exclude group | {1,2,2,6,10,10,9,8} | {1,2,3,3,4,3,2,2} | {1,1,2,4,4,7,7,4} | {NULL,1,NULL,2,1,2,7,4}
--> k nulls first | rows between 2 preceding and 2 following exclude ties | {1,2,3,7,12,14,13,15} | {2,3,4,4,5,4,3,3} | {1,1,2,4,4,7,7,7} | {1,1,NULL,1,1,2,4,4}
--> k nulls first | range unbounded preceding | {NULL,NULL,2,2,4,12,12,19} | {2,2,4,4,5,7,7,8} | {NULL,NULL,1,1,2,4,4,7} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k nulls first | range current row | {NULL,NULL,2,2,2,8,8,7} | {2,2,2,2,1,2,2,1} | {NULL,NULL,1,1,2,4,4,7} | {NULL,NULL,1,1,NULL,4,4,NULL}
--> k nulls first | range between 1 preceding and 1 following | {NULL,NULL,4,4,4,8,8,7} | {2,2,3,3,3,2,2,1} | {NULL,NULL,2,2,2,4,4,7} | {NULL,NULL,1,1,1,4,4,NULL}
--> k nulls first | range between 0 preceding and 0 preceding | {NULL,NULL,2,2,2,8,8,7} | {2,2,2,2,1,2,2,1} | {NULL,NULL,1,1,2,4,4,7} | {NULL,NULL,1,1,NULL,4,4,NULL}
--> k nulls first | range between 2 following and 5 following | {NULL,NULL,8,8,15,7,7,NULL} | {2,2,2,2,3,1,1,0} | {NULL,NULL,4,4,7,7,7,NULL} | {NULL,NULL,4,4,4,NULL,NULL,NULL}
--> k nulls first | range between unbounded preceding and 1 preceding | {NULL,NULL,NULL,NULL,2,4,4,12} | {2,2,2,2,4,5,5,7} | {NULL,NULL,NULL,NULL,1,2,2,4} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k nulls first | range between 1 preceding and unbounded following exclude ties | {19,19,18,18,19,11,11,7} | {7,7,5,5,6,2,2,1} | {7,7,7,7,7,7,7,7} | {1,1,2,2,1,7,7,NULL}
--> k nulls first | range between 9223372036854775807 preceding and 9223372036854775807 following | {NULL,NULL,19,19,19,19,19,19} | {2,2,6,6,6,6,6,6} | {NULL,NULL,7,7,7,7,7,7} | {NULL,NULL,1,1,1,1,1,1}
--> k nulls first | groups 1 preceding | {NULL,NULL,2,2,4,10,10,15} | {2,2,4,4,3,3,3,3} | {NULL,NULL,1,1,2,4,4,7} | {NULL,NULL,NULL,NULL,1,4,4,4}
--> k nulls first | groups between 1 following and 2 following | {4,4,10,10,15,7,7,NULL} | {3,3,3,3,3,1,1,0} | {2,2,4,4,7,7,7,NULL} | {1,1,4,4,4,NULL,NULL,NULL}
--> k nulls first | groups between 2 preceding and 1 preceding exclude group | {NULL,NULL,NULL,NULL,2,4,4,10} | {0,0,2,2,4,3,3,3} | {NULL,NULL,NULL,NULL,1,2,2,4} | {NULL,NULL,NULL,NULL,NULL,1,1,4}
--> k nulls first | groups between current row and 1 following exclude current row | {2,2,3,3,8,11,11,NULL} | {3,3,2,2,2,2,2,0} | {1,1,2,2,4,7,7,NULL} | {1,1,2,2,4,7,7,NULL}
--> k nulls first | rows -1 preceding | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative
--> k nulls first | range -1 preceding | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function
--> k nulls first | groups null preceding | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null
--> k nulls first | range 1.5 preceding | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric
--> k nulls first | rows between current row and 1 preceding | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows
--> k nulls first | rows unbounded following | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING
--> k desc nulls last | rows between 1 preceding and 1 following | {11,15,10,7,4,2,1,NULL} | {2,3,3,3,3,3,3,2} | {4,4,2,1,1,NULL,NULL,NULL} | {4,4,4,2,1,1,NULL,NULL}
--> k desc nulls last | rows between 2 following and 1 following | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {0,0,0,0,0,0,0,0} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc nulls last | rows between 1 following and unbounded following | {12,8,4,2,1,NULL,NULL,NULL} | {7,6,5,4,3,2,1,0} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {4,2,1,1,NULL,NULL,NULL,NULL}
--> k desc nulls last | rows between unbounded preceding and 2 preceding | {NULL,NULL,7,11,15,17,18,19} | {0,0,1,2,3,4,5,6} | {NULL,NULL,7,4,4,2,1,1} | {NULL,NULL,NULL,4,4,4,4,4}
--> k desc nulls last | rows 1 preceding exclude current row | {NULL,7,4,4,2,1,1,NULL} | {0,1,1,1,1,1,1,1} | {NULL,7,4,4,2,1,1,NULL} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> k desc nulls last | rows between 2 preceding and 2 following exclude group | {8,9,10,10,6,2,2,1} | {2,2,3,4,3,3,2,1} | {4,2,1,1,NULL,NULL,1,1} | {4,2,2,4,2,NULL,1,NULL}
--> k desc nulls last | rows between 2 preceding and 2 following exclude ties | {15,13,14,12,7,3,2,1} | {3,3,4,5,4,4,3,2} | {4,2,1,1,NULL,NULL,NULL,NULL} | {4,4,4,4,2,1,1,NULL}
--> k desc nulls last | range unbounded preceding | {7,15,15,17,19,19,19,19} | {1,3,3,4,6,6,8,8} | {7,4,4,2,1,1,NULL,NULL} | {NULL,4,4,4,4,4,4,4}
--> k desc nulls last | range current row | {7,8,8,2,2,2,NULL,NULL} | {1,2,2,1,2,2,2,2} | {7,4,4,2,1,1,NULL,NULL} | {NULL,4,4,NULL,1,1,NULL,NULL}
--> k desc nulls last | range between 1 preceding and 1 following | {7,8,8,4,4,4,NULL,NULL} | {1,2,2,3,3,3,2,2} | {7,4,4,1,1,1,NULL,NULL} | {NULL,4,4,1,1,1,NULL,NULL}
--> k desc nulls last | range between 0 preceding and 0 preceding | {7,8,8,2,2,2,NULL,NULL} | {1,2,2,1,2,2,2,2} | {7,4,4,2,1,1,NULL,NULL} | {NULL,4,4,NULL,1,1,NULL,NULL}
--> k desc nulls last | range between 2 following and 5 following | {10,4,4,NULL,NULL,NULL,NULL,NULL} | {3,3,3,0,0,0,2,2} | {2,1,1,NULL,NULL,NULL,NULL,NULL} | {4,1,1,NULL,NULL,NULL,NULL,NULL}
--> k desc nulls last | range between unbounded preceding and 1 preceding | {NULL,7,7,15,17,17,19,19} | {0,1,1,3,4,4,8,8} | {NULL,7,7,4,2,2,NULL,NULL} | {NULL,NULL,NULL,4,4,4,4,4}
--> k desc nulls last | range between 1 preceding and unbounded following exclude ties | {19,8,8,4,3,3,NULL,NULL} | {8,6,6,5,4,4,1,1} | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL} | {4,2,2,1,1,1,NULL,NULL}
--> k desc nulls last | range between 9223372036854775807 preceding and 9223372036854775807 following | {19,19,19,19,19,19,NULL,NULL} | {6,6,6,6,6,6,2,2} | {1,1,1,1,1,1,NULL,NULL} | {4,4,4,4,4,4,NULL,NULL}
--> k desc nulls last | groups 1 preceding | {7,15,15,10,4,4,2,2} | {1,3,3,3,3,3,4,4} | {7,4,4,2,1,1,NULL,NULL} | {NULL,4,4,4,1,1,1,1}
--> k desc nulls last | groups between 1 following and 2 following | {10,4,4,2,NULL,NULL,NULL,NULL} | {3,3,3,4,2,2,0,0} | {2,1,1,NULL,NULL,NULL,NULL,NULL} | {4,1,1,1,NULL,NULL,NULL,NULL}
--> k desc nulls last | groups between 2 preceding and 1 preceding exclude group | {NULL,7,7,15,10,10,4,4} | {0,1,1,3,3,3,3,3} | {NULL,7,7,4,2,2,1,1} | {NULL,NULL,NULL,4,4,4,1,1}
--> k desc nulls last | groups between current row and 1 following exclude current row | {8,6,6,2,1,1,NULL,NULL} | {2,2,2,2,3,3,1,1} | {4,2,2,1,NULL,NULL,NULL,NULL} | {4,2,2,1,NULL,NULL,NULL,NULL}
--> k desc nulls last | rows -1 preceding | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative | 22013 frame starting offset must not be negative
--> k desc nulls last | range -1 preceding | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function | 22013 invalid preceding or following size in window function
--> k desc nulls last | groups null preceding | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null | 22004 frame starting offset must not be null
--> k desc nulls last | range 1.5 preceding | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric | 0A000 RANGE with offset PRECEDING/FOLLOWING is not supported for column type integer and offset type numeric
--> k desc nulls last | rows between current row and 1 preceding | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows | 42P20 frame starting from current row cannot have preceding rows
--> k desc nulls last | rows unbounded following | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING | 42P20 frame start cannot be UNBOUNDED FOLLOWING

-- Functions that need no frame.
select x, y, outcome('array(select round((%2$s over (%1$s))::numeric, 2) from t order by 1)', x, y) as results
from unnest(array['order by k', 'order by k desc, id', 'partition by k is null order by k, id', 'partition by id % 2 order by id']) with ordinality a (x, i),
  unnest(array[
  'rank()', 'dense_rank()', 'percent_rank()', 'cume_dist()', 'ntile(3)', 'ntile(20)', 'ntile(0)', 'ntile(null)',
  'lag(k)', 'lag(k, -2)', 'lead(k, 0)', 'lead(k, 3, -1)', 'lead(k, null)', 'nth_value(k, 0)',
  'count(k) filter (where k > 1)']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, results text)
--> order by k | rank() | {1.00,1.00,3.00,4.00,4.00,6.00,7.00,7.00}
--> order by k | dense_rank() | {1.00,1.00,2.00,3.00,3.00,4.00,5.00,5.00}
--> order by k | percent_rank() | {0.00,0.00,0.29,0.43,0.43,0.71,0.86,0.86}
--> order by k | cume_dist() | {0.25,0.25,0.38,0.63,0.63,0.75,1.00,1.00}
--> order by k | ntile(3) | {1.00,1.00,1.00,2.00,2.00,2.00,3.00,3.00}
--> order by k | ntile(20) | {1.00,2.00,3.00,4.00,5.00,6.00,7.00,8.00}
--> order by k | ntile(0) | 22014 argument of ntile must be greater than zero
--> order by k | ntile(null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> order by k | lag(k) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> order by k | lag(k, -2) | {2.00,4.00,4.00,7.00,NULL,NULL,NULL,NULL}
--> order by k | lead(k, 0) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> order by k | lead(k, 3, -1) | {-1.00,-1.00,-1.00,4.00,4.00,7.00,NULL,NULL}
--> order by k | lead(k, null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> order by k | nth_value(k, 0) | 22016 argument of nth_value must be greater than zero
--> order by k | count(k) filter (where k > 1) | {0.00,0.00,1.00,3.00,3.00,4.00,4.00,4.00}
--> order by k desc, id | rank() | {1.00,2.00,3.00,4.00,5.00,6.00,7.00,8.00}
--> order by k desc, id | dense_rank() | {1.00,2.00,3.00,4.00,5.00,6.00,7.00,8.00}
--> order by k desc, id | percent_rank() | {0.00,0.14,0.29,0.43,0.57,0.71,0.86,1.00}
--> order by k desc, id | cume_dist() | {0.13,0.25,0.38,0.50,0.63,0.75,0.88,1.00}
--> order by k desc, id | ntile(3) | {1.00,1.00,1.00,2.00,2.00,2.00,3.00,3.00}
--> order by k desc, id | ntile(20) | {1.00,2.00,3.00,4.00,5.00,6.00,7.00,8.00}
--> order by k desc, id | ntile(0) | 22014 argument of ntile must be greater than zero
--> order by k desc, id | ntile(null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> order by k desc, id | lag(k) | {1.00,2.00,4.00,4.00,7.00,NULL,NULL,NULL}
--> order by k desc, id | lag(k, -2) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> order by k desc, id | lead(k, 0) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> order by k desc, id | lead(k, 3, -1) | {-1.00,-1.00,-1.00,1.00,1.00,2.00,4.00,4.00}
--> order by k desc, id | lead(k, null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> order by k desc, id | nth_value(k, 0) | 22016 argument of nth_value must be greater than zero
--> order by k desc, id | count(k) filter (where k > 1) | {0.00,0.00,1.00,2.00,3.00,4.00,4.00,4.00}
--> partition by k is null order by k, id | rank() | {1.00,1.00,2.00,2.00,3.00,4.00,5.00,6.00}
--> partition by k is null order by k, id | dense_rank() | {1.00,1.00,2.00,2.00,3.00,4.00,5.00,6.00}
--> partition by k is null order by k, id | percent_rank() | {0.00,0.00,0.20,0.40,0.60,0.80,1.00,1.00}
--> partition by k is null order by k, id | cume_dist() | {0.17,0.33,0.50,0.50,0.67,0.83,1.00,1.00}
--> partition by k is null order by k, id | ntile(3) | {1.00,1.00,1.00,2.00,2.00,2.00,3.00,3.00}
--> partition by k is null order by k, id | ntile(20) | {1.00,1.00,2.00,2.00,3.00,4.00,5.00,6.00}
--> partition by k is null order by k, id | ntile(0) | 22014 argument of ntile must be greater than zero
--> partition by k is null order by k, id | ntile(null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> partition by k is null order by k, id | lag(k) | {1.00,1.00,2.00,4.00,4.00,NULL,NULL,NULL}
--> partition by k is null order by k, id | lag(k, -2) | {2.00,4.00,4.00,7.00,NULL,NULL,NULL,NULL}
--> partition by k is null order by k, id | lead(k, 0) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> partition by k is null order by k, id | lead(k, 3, -1) | {-1.00,-1.00,-1.00,-1.00,-1.00,4.00,4.00,7.00}
--> partition by k is null order by k, id | lead(k, null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> partition by k is null order by k, id | nth_value(k, 0) | 22016 argument of nth_value must be greater than zero
--> partition by k is null order by k, id | count(k) filter (where k > 1) | {0.00,0.00,0.00,0.00,1.00,2.00,3.00,4.00}
--> partition by id % 2 order by id | rank() | {1.00,1.00,2.00,2.00,3.00,3.00,4.00,4.00}
--> partition by id % 2 order by id | dense_rank() | {1.00,1.00,2.00,2.00,3.00,3.00,4.00,4.00}
--> partition by id % 2 order by id | percent_rank() | {0.00,0.00,0.33,0.33,0.67,0.67,1.00,1.00}
--> partition by id % 2 order by id | cume_dist() | {0.25,0.25,0.50,0.50,0.75,0.75,1.00,1.00}
--> partition by id % 2 order by id | ntile(3) | {1.00,1.00,1.00,1.00,2.00,2.00,3.00,3.00}
--> partition by id % 2 order by id | ntile(20) | {1.00,1.00,2.00,2.00,3.00,3.00,4.00,4.00}
--> partition by id % 2 order by id | ntile(0) | 22014 argument of ntile must be greater than zero
--> partition by id % 2 order by id | ntile(null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> partition by id % 2 order by id | lag(k) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> partition by id % 2 order by id | lag(k, -2) | {4.00,7.00,NULL,NULL,NULL,NULL,NULL,NULL}
--> partition by id % 2 order by id | lead(k, 0) | {1.00,1.00,2.00,4.00,4.00,7.00,NULL,NULL}
--> partition by id % 2 order by id | lead(k, 3, -1) | {-1.00,-1.00,-1.00,-1.00,-1.00,-1.00,NULL,NULL}
--> partition by id % 2 order by id | lead(k, null) | {NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}
--> partition by id % 2 order by id | nth_value(k, 0) | 22016 argument of nth_value must be greater than zero
--> partition by id % 2 order by id | count(k) filter (where k > 1) | {0.00,0.00,1.00,1.00,2.00,2.00,2.00,2.00}

-- Aggregates over no row, one row, and NULLs.
select x, y, outcome('select %2$s from t where %1$s', x, y) as result
from unnest(array['false', 'id = 1', 'id > 5', 'true']) with ordinality a (x, i),
  unnest(array[
  'count(k)', 'sum(k)', 'avg(k)', 'var_pop(k)', 'stddev_samp(k)', 'bit_xor(k)', 'bool_and(k > 1)',
  'array_agg(distinct k)', 'string_agg(k::text, '','' order by id)', 'jsonb_agg(k order by id)',
  'jsonb_object_agg(k, id)', 'regr_count(k, id)', 'round(regr_slope(k, id)::numeric, 9)',
  'round(corr(k, id)::numeric, 9)', 'mode() within group (order by k desc)',
  'percentile_cont(0.3) within group (order by k)',
  'percentile_disc(array[0, 0.5, null, 1]) within group (order by k)', 'rank(4) within group (order by k)',
  'cume_dist(null) within group (order by k nulls first)', 'range_agg(int4range(k, k + 1))']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, result text)
--> false | count(k) | 0
--> false | sum(k) | NULL
--> false | avg(k) | NULL
--> false | var_pop(k) | NULL
--> false | stddev_samp(k) | NULL
--> false | bit_xor(k) | NULL
--> false | bool_and(k > 1) | NULL
--> false | array_agg(distinct k) | NULL
--> false | string_agg(k::text, ',' order by id) | NULL
--> false | jsonb_agg(k order by id) | NULL
--> false | jsonb_object_agg(k, id) | NULL
--> false | regr_count(k, id) | 0
--> false | round(regr_slope(k, id)::numeric, 9) | NULL
--> false | round(corr(k, id)::numeric, 9) | NULL
--> false | mode() within group (order by k desc) | NULL
--> false | percentile_cont(0.3) within group (order by k) | NULL
--> false | percentile_disc(array[0, 0.5, null, 1]) within group (order by k) | NULL
--> false | rank(4) within group (order by k) | 1
--> false | cume_dist(null) within group (order by k nulls first) | 1
--> false | range_agg(int4range(k, k + 1)) | NULL
--> id = 1 | count(k) | 1
--> id = 1 | sum(k) | 1
--> id = 1 | avg(k) | 1.00000000000000000000
--> id = 1 | var_pop(k) | 0
--> id = 1 | stddev_samp(k) | NULL
--> id = 1 | bit_xor(k) | 1
--> id = 1 | bool_and(k > 1) | false
--> id = 1 | array_agg(distinct k) | {1}
--> id = 1 | string_agg(k::text, ',' order by id) | 1
--> id = 1 | jsonb_agg(k order by id) | [1]
--> id = 1 | jsonb_object_agg(k, id) | {"1": 1}
--> id = 1 | regr_count(k, id) | 1
--> id = 1 | round(regr_slope(k, id)::numeric, 9) | NULL
--> id = 1 | round(corr(k, id)::numeric, 9) | NULL
--> id = 1 | mode() within group (order by k desc) | 1
--> id = 1 | percentile_cont(0.3) within group (order by k) | 1
--> id = 1 | percentile_disc(array[0, 0.5, null, 1]) within group (order by k) | {1,1,NULL,1}
--> id = 1 | rank(4) within group (order by k) | 2
--> id = 1 | cume_dist(null) within group (order by k nulls first) | 0.5
--> id = 1 | range_agg(int4range(k, k + 1)) | {[1,2)}
--> id > 5 | count(k) | 1
--> id > 5 | sum(k) | 7
--> id > 5 | avg(k) | 7.0000000000000000
--> id > 5 | var_pop(k) | 0
--> id > 5 | stddev_samp(k) | NULL
--> id > 5 | bit_xor(k) | 7
--> id > 5 | bool_and(k > 1) | true
--> id > 5 | array_agg(distinct k) | {7,NULL}
--> id > 5 | string_agg(k::text, ',' order by id) | 7
--> id > 5 | jsonb_agg(k order by id) | [7, null, null]
--> id > 5 | jsonb_object_agg(k, id) | 22023 field name must not be null
--> id > 5 | regr_count(k, id) | 1
--> id > 5 | round(regr_slope(k, id)::numeric, 9) | NULL
--> id > 5 | round(corr(k, id)::numeric, 9) | NULL
--> id > 5 | mode() within group (order by k desc) | 7
--> id > 5 | percentile_cont(0.3) within group (order by k) | 7
--> id > 5 | percentile_disc(array[0, 0.5, null, 1]) within group (order by k) | {7,7,NULL,7}
--> id > 5 | rank(4) within group (order by k) | 1
--> id > 5 | cume_dist(null) within group (order by k nulls first) | 0.75
--> id > 5 | range_agg(int4range(k, k + 1)) | {(,)}
--> true | count(k) | 6
--> true | sum(k) | 19
--> true | avg(k) | 3.1666666666666667
--> true | var_pop(k) | 4.4722222222222222
--> true | stddev_samp(k) | 2.3166067138525406
--> true | bit_xor(k) | 5
--> true | bool_and(k > 1) | false
--> true | array_agg(distinct k) | {1,2,4,7,NULL}
--> true | string_agg(k::text, ',' order by id) | 1,1,2,4,4,7
--> true | jsonb_agg(k order by id) | [1, 1, 2, 4, 4, 7, null, null]
--> true | jsonb_object_agg(k, id) | 22023 field name must not be null
--> true | regr_count(k, id) | 6
--> true | round(regr_slope(k, id)::numeric, 9) | 1.171428571
--> true | round(corr(k, id)::numeric, 9) | 0.946013914
--> true | mode() within group (order by k desc) | 4
--> true | percentile_cont(0.3) within group (order by k) | 1.5
--> true | percentile_disc(array[0, 0.5, null, 1]) within group (order by k) | {1,2,NULL,7}
--> true | rank(4) within group (order by k) | 4
--> true | cume_dist(null) within group (order by k nulls first) | 0.3333333333333333
--> true | range_agg(int4range(k, k + 1)) | {(,)}
