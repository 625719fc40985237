-- Each move of a cursor from each place, over several sorts of plans.

create table t (n int primary key);
insert into t select generate_series(1, 4);
--> 4 rows

-- The row that the cursor is on after two moves, and the row after that.
create function moved(query text, first text, second text) returns text language plpgsql as $$
declare
  here int;
  following int;
begin
  execute 'declare c scroll cursor for ' || query;
  execute 'move ' || first || ' from c';
  execute 'move ' || second || ' from c';
  execute 'fetch relative 0 from c' into here;
  execute 'fetch next from c' into following;
  execute 'close c';
  return format('%s, %s', coalesce(here::text, '-'), coalesce(following::text, '-'));
end $$;

select x, y, moved('select n from t order by n', x, y) as ordered,
  moved('select n from t union select 4 order by 1 desc limit 3', x, y) as limited,
  moved('select n from t where false', x, y) as empty
from unnest(array['absolute 0', 'first', 'absolute 3', 'last', 'forward all']) with ordinality a (x, i),
  unnest(array[
  'next', 'prior', 'first', 'last', 'absolute 0', 'absolute 2', 'absolute -2', 'absolute 9', 'absolute -9',
  'relative 0', 'relative 2', 'relative -2', 'forward 0', 'forward 2', 'forward -1', 'forward all', 'backward 2',
  'backward all']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, ordered text, limited text, empty text)
--> absolute 0 | next | 1, 2 | 4, 3 | -, -
--> absolute 0 | prior | -, 1 | -, 4 | -, -
--> absolute 0 | first | 1, 2 | 4, 3 | -, -
--> absolute 0 | last | 4, - | 2, - | -, -
--> absolute 0 | absolute 0 | -, 1 | -, 4 | -, -
--> absolute 0 | absolute 2 | 2, 3 | 3, 2 | -, -
--> absolute 0 | absolute -2 | 3, 4 | 3, 2 | -, -
--> absolute 0 | absolute 9 | -, - | -, - | -, -
--> absolute 0 | absolute -9 | -, 1 | -, 4 | -, -
--> absolute 0 | relative 0 | -, 1 | -, 4 | -, -
--> absolute 0 | relative 2 | 2, 3 | 3, 2 | -, -
--> absolute 0 | relative -2 | -, 1 | -, 4 | -, -
--> absolute 0 | forward 0 | -, 1 | -, 4 | -, -
--> absolute 0 | forward 2 | 2, 3 | 3, 2 | -, -
--> absolute 0 | forward -1 | -, 1 | -, 4 | -, -
--> absolute 0 | forward all | -, - | -, - | -, -
--> absolute 0 | backward 2 | -, 1 | -, 4 | -, -
--> absolute 0 | backward all | -, 1 | -, 4 | -, -
--> first | next | 2, 3 | 3, 2 | -, -
--> first | prior | -, 1 | -, 4 | -, -
--> first | first | 1, 2 | 4, 3 | -, -
--> first | last | 4, - | 2, - | -, -
--> first | absolute 0 | -, 1 | -, 4 | -, -
--> first | absolute 2 | 2, 3 | 3, 2 | -, -
--> first | absolute -2 | 3, 4 | 3, 2 | -, -
--> first | absolute 9 | -, - | -, - | -, -
--> first | absolute -9 | -, 1 | -, 4 | -, -
--> first | relative 0 | 1, 2 | 4, 3 | -, -
--> first | relative 2 | 3, 4 | 2, - | -, -
--> first | relative -2 | -, 1 | -, 4 | -, -
--> first | forward 0 | 1, 2 | 4, 3 | -, -
--> first | forward 2 | 3, 4 | 2, - | -, -
--> first | forward -1 | -, 1 | -, 4 | -, -
--> first | forward all | -, - | -, - | -, -
--> first | backward 2 | -, 1 | -, 4 | -, -
--> first | backward all | -, 1 | -, 4 | -, -
--> absolute 3 | next | 4, - | -, - | -, -
--> absolute 3 | prior | 2, 3 | 3, 2 | -, -
--> absolute 3 | first | 1, 2 | 4, 3 | -, -
--> absolute 3 | last | 4, - | 2, - | -, -
--> absolute 3 | absolute 0 | -, 1 | -, 4 | -, -
--> absolute 3 | absolute 2 | 2, 3 | 3, 2 | -, -
--> absolute 3 | absolute -2 | 3, 4 | 3, 2 | -, -
--> absolute 3 | absolute 9 | -, - | -, - | -, -
--> absolute 3 | absolute -9 | -, 1 | -, 4 | -, -
--> absolute 3 | relative 0 | 3, 4 | 2, - | -, -
--> absolute 3 | relative 2 | -, - | -, - | -, -
--> absolute 3 | relative -2 | 1, 2 | 4, 3 | -, -
--> absolute 3 | forward 0 | 3, 4 | 2, - | -, -
--> absolute 3 | forward 2 | -, - | -, - | -, -
--> absolute 3 | forward -1 | 2, 3 | 3, 2 | -, -
--> absolute 3 | forward all | -, - | -, - | -, -
--> absolute 3 | backward 2 | 1, 2 | 4, 3 | -, -
--> absolute 3 | backward all | -, 1 | -, 4 | -, -
--> last | next | -, - | -, - | -, -
--> last | prior | 3, 4 | 3, 2 | -, -
--> last | first | 1, 2 | 4, 3 | -, -
--> last | last | 4, - | 2, - | -, -
--> last | absolute 0 | -, 1 | -, 4 | -, -
--> last | absolute 2 | 2, 3 | 3, 2 | -, -
--> last | absolute -2 | 3, 4 | 3, 2 | -, -
--> last | absolute 9 | -, - | -, - | -, -
--> last | absolute -9 | -, 1 | -, 4 | -, -
--> last | relative 0 | 4, - | 2, - | -, -
--> last | relative 2 | -, - | -, - | -, -
--> last | relative -2 | 2, 3 | 4, 3 | -, -
--> last | forward 0 | 4, - | 2, - | -, -
--> last | forward 2 | -, - | -, - | -, -
--> last | forward -1 | 3, 4 | 3, 2 | -, -
--> last | forward all | -, - | -, - | -, -
--> last | backward 2 | 2, 3 | 4, 3 | -, -
--> last | backward all | -, 1 | -, 4 | -, -
--> forward all | next | -, - | -, - | -, -
--> forward all | prior | 4, - | 2, - | -, -
--> forward all | first | 1, 2 | 4, 3 | -, -
--> forward all | last | 4, - | 2, - | -, -
--> forward all | absolute 0 | -, 1 | -, 4 | -, -
--> forward all | absolute 2 | 2, 3 | 3, 2 | -, -
--> forward all | absolute -2 | 3, 4 | 3, 2 | -, -
--> forward all | absolute 9 | -, - | -, - | -, -
--> forward all | absolute -9 | -, 1 | -, 4 | -, -
--> forward all | relative 0 | -, - | -, - | -, -
--> forward all | relative 2 | -, - | -, - | -, -
--> forward all | relative -2 | 3, 4 | 3, 2 | -, -
--> forward all | forward 0 | -, - | -, - | -, -
--> forward all | forward 2 | -, - | -, - | -, -
--> forward all | forward -1 | 4, - | 2, - | -, -
--> forward all | forward all | -, - | -, - | -, -
--> forward all | backward 2 | 3, 4 | 3, 2 | -, -
--> forward all | backward all | -, 1 | -, 4 | -, -
