-- Polymorphic arguments and results of functions, procedures and aggregates.

create type mood as enum ('sad', 'glad');
create type pair as (a int, b text);

-- The inputs must determine the result.
create function bad(x int) returns anyelement language sql as 'select 1';
--> ERROR | 42P13 | cannot determine result data type
--> detail: A result of type anyelement requires at least one input of type anyelement, anyarray, anynonarray, anyenum, anyrange, or anymultirange.
create function bad(x anyelement) returns anyrange language sql as 'select 1';
--> ERROR | 42P13 | cannot determine result data type
--> detail: A result of type anyrange requires at least one input of type anyrange or anymultirange.
create function bad(x anyelement) returns anycompatible language sql as 'select 1';
--> ERROR | 42P13 | cannot determine result data type
--> detail: A result of type anycompatible requires at least one input of type anycompatible, anycompatiblearray, anycompatiblenonarray, anycompatiblerange, or anycompatiblemultirange.
create function bad(x anycompatible, out y anycompatiblemultirange) language plpgsql as 'begin end';
--> ERROR | 42P13 | cannot determine result data type
--> detail: A result of type anycompatiblemultirange requires at least one input of type anycompatiblerange or anycompatiblemultirange.
create function bad(x anyelement) returns anyelement return x;
--> ERROR | 42P13 | SQL function with unquoted function body cannot have polymorphic arguments

-- The family of anyelement.
create function both_ends(r anyrange) returns anyarray language sql as 'select array[lower(r), upper(r)]';
select both_ends(int4range(1, 5)), both_ends(numrange(1.5, 2.5)), pg_typeof(both_ends(daterange(null, null)));
--> (both_ends _int4, both_ends _numeric, pg_typeof regtype)
--> {1,5} | {1.5,2.5} | date[]
select both_ends(null);
--> ERROR | 42804 | could not determine polymorphic type because input has type unknown
create function as_many(r anyrange) returns anymultirange language plpgsql as $$ begin return multirange(r); end $$;
select as_many(int8range(1, 3));
--> (as_many int8multirange)
--> {[1,3)}
create function with_range(x anyelement, r anyrange) returns anyrange language sql as 'select r';
select with_range(1, null);
--> ERROR | 42804 | could not determine polymorphic type anyrange because input has type unknown
select with_range(1.5, int4range(1, 2));
--> ERROR | 42883 | function with_range(numeric, int4range) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
create function ends(a anyarray, out low anyelement, out high anyelement) language sql as 'select min(x), max(x) from unnest(a) x';
select * from ends(array[3, 1, 2]);
--> (low int4, high int4)
--> 1 | 3
select ends(array['b', 'a']), (ends(array[1.5])).high;
--> (ends record, high numeric)
--> (a,b) | 1.5
create function spread(x anyelement, out one anyelement, out many anyarray) returns setof record language plpgsql as $$ begin one := x; many := array[x, x]; return next; end $$;
select * from spread(7);
--> (one int4, many _int4)
--> 7 | {7,7}
select spread('glad'::mood);
--> (spread record)
--> (glad,"{glad,glad}")
select * from spread(row(1, 'x')::pair);
--> (one pair, many _pair)
--> (1,x) | {"(1,x)","(1,x)"}
create function total(a anyarray) returns anyelement language plpgsql as $$ declare sum alias for $0; x a%type; begin sum := 0; for i in 1..cardinality(a) loop sum := sum + a[i]; end loop; return $0; end $$;
select total(array[1, 2]), total(array[1.5, 2]);
--> (total int4, total numeric)
--> 3 | 3.5
create function first_label(e anyenum) returns anyenum language sql as 'select enum_first(e)';
select first_label('glad'::mood);
--> (first_label mood)
--> sad
select first_label(1);
--> ERROR | 42883 | function first_label(integer) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
select first_label('glad');
--> ERROR | 42883 | function first_label(unknown) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
create function single(x anynonarray) returns anyelement language sql as 'select x';
select single(1), single(row(1, 'x')::pair);
--> (single int4, single pair)
--> 1 | (1,x)
select * from single(row(1, 'x')::pair);
--> (a int4, b text)
--> 1 | x
select single(array[1]);
--> ERROR | 42883 | function single(integer[]) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
create function wrong(x anyelement) returns anyarray language sql as 'select x';
select wrong(1);
--> ERROR | 42P13 | return type mismatch in function declared to return integer[]
--> detail: Actual return type is integer.
--> context: SQL function "wrong" during inlining
create function plus_one(x anyelement) returns anyelement language sql as 'select x + 1';
select plus_one(1), plus_one(1.5);
--> (plus_one int4, plus_one numeric)
--> 2 | 2.5
select plus_one(true);
--> ERROR | 42883 | operator does not exist: boolean + integer
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
--> context: SQL function "plus_one" during inlining
create function least_of(variadic anyarray) returns anyelement language sql as 'select min(x) from unnest($1) x';
select least_of(3, 1), least_of(variadic array[2.5, 1.5]);
--> (least_of int4, least_of numeric)
--> 1 | 1.5
select least_of(1, 1.5);
--> ERROR | 42883 | function least_of(integer, numeric) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
select least_of();
--> ERROR | 42883 | function least_of() does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.

-- The family of anycompatible.
create function larger(a anycompatible, b anycompatible) returns anycompatible language sql as 'select greatest(a, b)';
select x, pg_typeof(x) from larger(1, 2.5) x;
--> (x numeric, pg_typeof regtype)
--> 2.5 | numeric
select x, pg_typeof(x) from larger('a', 'b') x;
--> (x text, pg_typeof regtype)
--> b | text
select larger(1, point(1, 2));
--> ERROR | 42883 | function larger(integer, point) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
create function listed(variadic anycompatiblearray) returns anycompatiblearray language plpgsql as $$ begin return $1; end $$;
select listed(1, 2.5, '3'), pg_typeof(listed(1, 2::bigint));
--> (listed _numeric, pg_typeof regtype)
--> {1,2.5,3} | bigint[]
create function inside(x anycompatible, r anycompatiblerange) returns anycompatiblerange language sql as 'select r';
select inside(1, numrange(1, 2));
--> (inside numrange)
--> [1,2)
select inside(1.5, int4range(1, 2));
--> ERROR | 42883 | function inside(numeric, int4range) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
select inside(1, '[1,2)');
--> ERROR | 42804 | could not determine polymorphic type anycompatiblerange because input has type unknown
create function mixed(a anyelement, b anyarray, c anycompatible, d anycompatible, out x anyarray, out y anycompatiblearray) language sql as 'select b || a, array[c, d]';
select x, y, pg_typeof(y) from mixed(1, array[2], 3, 4.5);
--> (x _int4, y _numeric, pg_typeof regtype)
--> {2,1} | {3,4.5} | numeric[]
select * from mixed(1, array[2.5], 3, 4);
--> ERROR | 42883 | function mixed(integer, numeric[], integer, integer) does not exist
--> position: 15
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.

-- Defaults.
create function shown(x anyelement default 'none'::text) returns text language sql as 'select x::text';
select shown(), shown(1), shown(x => 1.5);
--> (shown text, shown text, shown text)
--> none | 1 | 1.5
create function or_else(a anyelement, b anyelement default null, first bool default true) returns anyelement language sql as 'select case when first then a else b end';
select or_else(1), or_else('a'::text, 'b', first => false), or_else(b => 2, a => 1, first := false);
--> (or_else int4, or_else text, or_else int4)
--> 1 | b | 2

-- Procedures.
create procedure swap(inout a anyelement, inout b anyelement) language sql as 'select b, a';
call swap(1, 2);
--> (a int4, b int4)
--> 2 | 1
call swap('a'::text, 'b');
--> (a text, b text)
--> b | a
create procedure wrap(a anyelement, out b anyarray) language plpgsql as $$ begin b := array[a]; end $$;
call wrap(1.5, null);
--> (b _numeric)
--> {1.5}

-- Aggregates.
create function keep(anyarray) returns anyarray language sql as 'select $1';
create function keep_first(anyarray, anyelement) returns anyarray language sql as 'select $1 || $2';
create function ints(int[], anyelement) returns int[] language sql as 'select $1 || 1';
create function of_int(anyarray, int) returns anyarray language sql as 'select $1';
create aggregate bad(*) (sfunc = keep, stype = anyarray);
--> ERROR | 42P13 | cannot determine transition data type
--> detail: A result of type anyarray requires at least one input of type anyelement, anyarray, anynonarray, anyenum, anyrange, or anymultirange.
create aggregate bad(int) (sfunc = keep_first, stype = anyarray);
--> ERROR | 42P13 | cannot determine transition data type
--> detail: A result of type anyarray requires at least one input of type anyelement, anyarray, anynonarray, anyenum, anyrange, or anymultirange.
create aggregate bad(anyelement) (sfunc = keep_first, stype = int[]);
--> ERROR | 42883 | function keep_first(integer[], anyelement) does not exist
create aggregate bad(anyelement) (sfunc = of_int, stype = anyarray);
--> ERROR | 42883 | function of_int(anyarray, anyelement) does not exist
create aggregate bad(anyelement) (sfunc = ints, stype = anyarray);
--> ERROR | 42883 | function ints(anyarray, anyelement) does not exist
create aggregate gather(anyelement) (sfunc = keep_first, stype = anyarray, finalfunc = keep, initcond = '{}');
create aggregate gather_ints(int) (sfunc = keep_first, stype = int[], finalfunc = keep, initcond = '{}');
create aggregate ones(anyelement) (sfunc = ints, stype = int[], finalfunc = keep, initcond = '{}');
create aggregate appended(anycompatible) (sfunc = array_append, stype = anycompatiblearray, initcond = '{}');
create aggregate joined(anycompatiblearray) (sfunc = array_cat, stype = anycompatiblearray);
create function least_step(anyelement, variadic anyarray) returns anyelement language sql as 'select least($1, min(x)) from unnest($2) x';
create aggregate least_all(variadic items anyarray) (stype = anyelement, sfunc = least_step);
select gather(x), gather_ints(x), ones(x::text), appended(x * 1.5), joined(array[x]), least_all(x, 5 - 2 * x), least_all(variadic array[x, 9]) from generate_series(1, 3) x;
--> (gather _int4, gather_ints _int4, ones _int4, appended _numeric, joined _int4, least_all int4, least_all int4)
--> {1,2,3} | {1,2,3} | {1,1,1} | {1.5,3.0,4.5} | {1,2,3} | -1 | 1
select proname, prorettype::regtype, provariadic::regtype from pg_proc where proname in ('gather', 'gather_ints', 'ones', 'least_all', 'listed') order by 1;
--> (proname name, prorettype regtype, provariadic regtype)
--> gather | anyarray | -
--> gather_ints | integer[] | -
--> least_all | anyelement | anyelement
--> listed | anycompatiblearray | anycompatible
--> ones | integer[] | -

-- An operator's OUT columns take the types of its operands.
CREATE FUNCTION swapped(INOUT a anyelement, INOUT b anyelement) LANGUAGE sql AS 'SELECT b, a';
CREATE OPERATOR ### (FUNCTION = swapped, LEFTARG = anyelement, RIGHTARG = anyelement);
SELECT (1.5 ### '2').a;
--> (a numeric)
--> 2
CREATE FUNCTION misfit(anyarray DEFAULT 1) RETURNS int LANGUAGE sql AS 'SELECT 1';
--> ERROR | 42804 | argument of DEFAULT must be type anyarray, not type integer
--> position: 41

-- A value of a polymorphic type fits no parameter.
do $$ begin perform array_positions(null::anycompatiblearray, 1::float8); raise 'accepted'; exception when syntax_error_or_access_rule_violation then end $$;
