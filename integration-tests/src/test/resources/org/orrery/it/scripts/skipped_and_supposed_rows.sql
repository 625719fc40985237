create table t (a int, b text);
insert into t select g, chr(97 + g % 3) from generate_series(1, 9) g;
--> 9 rows
create sequence s;
select a, nextval('s') from t order by a desc offset 3 limit 2;
--> (a int4, nextval int8)
--> 6 | 4
--> 5 | 5
select a, nextval('s') from t offset 8;
--> (a int4, nextval int8)
--> 9 | 14
select nextval('s') from t order by b offset 1 fetch first 1 row with ties;
--> (nextval int8)
--> 16
--> 17
select setval('s', 100);
--> (setval int8)
--> 100
select nextval('s') from t offset 2 limit 0;
--> (nextval int8)
select nextval('s') from t offset 8 limit 9223372036854775807;
--> (nextval int8)
--> 109
select nextval('s') from t offset null limit 1;
--> (nextval int8)
--> 110
select nextval('s') from t offset -1 limit 3;
--> ERROR | 2201X | OFFSET must not be negative
select nextval('s') from t offset 3 limit -1;
--> ERROR | 2201W | LIMIT must not be negative
select currval('s');
--> (currval int8)
--> 110
create aggregate place(variadic "any" order by variadic "any") (stype = internal, sfunc = ordered_set_transition_multi, finalfunc = rank_final, finalfunc_extra, hypothetical);
select place(3) within group (order by a), place('b', 4.5) within group (order by b desc, a) from t;
--> (place int8, place int8)
--> 3 | 6
select place(3) from t;
--> ERROR | 42809 | WITHIN GROUP is required for ordered-set aggregate place
--> position: 8
create view placed as select place(5) within group (order by a) from t;
alter aggregate place(variadic "any" order by variadic "any") rename to my_rank;
select * from placed;
--> (place int8)
--> 5
select aggkind, aggnumdirectargs, pg_get_function_arguments(aggfnoid) from pg_aggregate where aggfnoid = 'my_rank'::regproc;
--> (aggkind char, aggnumdirectargs int2, pg_get_function_arguments text)
--> h | 1 | VARIADIC "any" ORDER BY VARIADIC "any"
drop aggregate my_rank(variadic "any" order by variadic "any");
--> ERROR | 2BP01 | cannot drop function my_rank("any") because other objects depend on it
--> detail: view placed depends on function my_rank("any")
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
create function below(int[], int) returns int8 language sql as 'select count(*) from unnest($1) x where x < $2';
create aggregate lower_rows(int order by int) (stype = int[], sfunc = array_append, finalfunc = below, hypothetical);
select lower_rows(4) within group (order by a) from t;
--> (lower_rows int8)
--> 3
create or replace aggregate lower_rows(int order by int) (stype = int[], sfunc = array_append, finalfunc = below);
--> ERROR | 42809 | cannot change routine kind
--> detail: "lower_rows" is a hypothetical-set aggregate.
create aggregate bad(text order by int) (stype = int[], sfunc = array_append, hypothetical);
--> ERROR | 42P13 | a hypothetical-set aggregate must have direct arguments matching its aggregated arguments
create aggregate bad(int) (stype = int[], sfunc = array_append, hypothetical);
--> ERROR | 42P13 | only ordered-set aggregates can be hypothetical
select in_range(1, 2, 1, true, false), in_range(1::int8, 9223372036854775807, 5::int8, false, true), in_range(1.5, 1, 0.4, false, true);
--> (in_range bool, in_range bool, in_range bool)
--> t | t | f
select v, b, in_range(v, b, 'inf', true, true), in_range(v::numeric, b::numeric, 1, false, false) from unnest('{1,inf,nan}'::float8[]) v, unnest('{1,inf,nan}'::float8[]) b order by 1, 2;
--> (v float8, b float8, in_range bool, in_range bool)
--> 1 | 1 | f | f
--> 1 | Infinity | t | f
--> 1 | NaN | t | f
--> Infinity | 1 | f | t
--> Infinity | Infinity | t | t
--> Infinity | NaN | t | f
--> NaN | 1 | f | t
--> NaN | Infinity | f | t
--> NaN | NaN | t | t
select in_range(date '2020-02-29', date '2020-01-31', '1 mon', false, true), in_range(time '23:00', time '22:00', '1 day 3 hours', false, true), in_range(timetz '1:00+1', timetz '1:00+0', '1 hour', true, false), in_range(interval '1 day', '0', '23 hours', false, true);
--> (in_range bool, in_range bool, in_range bool, in_range bool)
--> t | t | f | f
select in_range(1, 2, -1, true, true);
--> ERROR | 22013 | invalid preceding or following size in window function
create aggregate bad(int order by variadic int[]) (stype = int[], sfunc = array_cat);
--> ERROR | 0A000 | a variadic ordered-set aggregate must use VARIADIC type ANY
create aggregate bad(variadic "any" order by variadic "any") (stype = int8, sfunc = int8inc_any, initcond = 0);
--> ERROR | 42804 | function int8inc_any(bigint, "any") must accept VARIADIC ANY to be used in this aggregate
