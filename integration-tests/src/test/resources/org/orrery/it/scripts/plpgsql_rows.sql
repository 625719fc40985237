-- PL/pgSQL: variables that hold rows, and assignments to their parts.

create type pair as (a int, b varchar(3));
create type nest as (p pair, list pair[], note text);
create type mood as enum ('sad', 'fine', 'glad');
create table item (id int, price numeric(5,2), state mood);
insert into item values (1, 1.5, 'glad'), (2, 2.5, 'sad');
--> 2 rows
create domain positive as int check (value > 0);
create domain given as int not null;
create domain ordered as pair check ((value).a < 10);
create domain words as text[] check (cardinality(value) < 3);

-- A row variable has the type that it was declared with.
do $$ declare p pair; begin raise notice '% % %', p, p is null, pg_typeof(p); p.a := 1; raise notice '% %', p, pg_typeof(p); end $$;
--> NOTICE | 00000 | <NULL> t pair
--> NOTICE | 00000 | (1,) pair
do $$ declare i item%rowtype; begin select * into i from item where id = 1; raise notice '% % %', pg_typeof(i), pg_typeof(i.state), i.state > 'sad'; end $$;
--> NOTICE | 00000 | item mood t
do $$ declare p pair%rowtype; q pair; n pair.b%type; begin q := '(1,x)'; n := 'ab'; raise notice '% % %', q, pg_typeof(q), pg_typeof(n); end $$;
--> NOTICE | 00000 | (1,x) pair character varying
do $$ declare r record; begin r := row(1, 'x')::pair; raise notice '% % %', r, r.b, pg_typeof(r); r := row(2, 3); raise notice '% %', r.f2, pg_typeof(r); end $$;
--> NOTICE | 00000 | (1,x) x pair
--> NOTICE | 00000 | 3 record
do $$ declare r record; begin r := null::pair; raise notice '% %', r, r.a; end $$;
--> ERROR | 55000 | record "r" is not assigned yet
--> detail: The tuple structure of a not-yet-assigned record is indeterminate.
--> context: SQL expression "r.a"¶PL/pgSQL function inline_code_block line 1 at RAISE
do $$ declare r record; begin raise notice '%', r; raise notice '%', r.a; end $$;
--> NOTICE | 00000 | <NULL>
--> ERROR | 55000 | record "r" is not assigned yet
--> detail: The tuple structure of a not-yet-assigned record is indeterminate.
--> context: SQL expression "r.a"¶PL/pgSQL function inline_code_block line 1 at RAISE
do $$ declare r record; begin r.a := 1; end $$;
--> ERROR | 55000 | record "r" is not assigned yet
--> detail: The tuple structure of a not-yet-assigned record is indeterminate.
--> context: PL/pgSQL assignment "r.a := 1"¶PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare p pair; begin p.c := 1; end $$;
--> ERROR | 42703 | record "p" has no field "c"
--> context: PL/pgSQL assignment "p.c := 1"¶PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare p pair; begin raise notice '%', p.c; end $$;
--> ERROR | 42703 | record "p" has no field "c"
--> context: SQL expression "p.c"¶PL/pgSQL function inline_code_block line 1 at RAISE
do $$ declare r record; begin r := 1; end $$;
--> ERROR | 0A000 | input of anonymous composite types is not implemented
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare p pair; begin p := 1; end $$;
--> ERROR | 22P02 | malformed record literal: "1"
--> detail: Missing left parenthesis.
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare p pair not null := row(1, 'a'); begin p := null; end $$;
--> ERROR | 22004 | null value cannot be assigned to variable "p" declared NOT NULL
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare p constant pair := row(1, 'a'); begin p.a := 2; end $$;
--> ERROR | 22005 | variable "p" is declared CONSTANT
--> position: 53
create function label(item) returns text language sql as $$ select $1.id || ':' || $1.state $$;
do $$ declare i item; begin for i in select * from item order by id loop raise notice '% % %', label(i), label(i.*), to_json(i); end loop; end $$;
--> NOTICE | 00000 | 1:glad 1:glad {"id":1,"price":1.50,"state":"glad"}
--> NOTICE | 00000 | 2:sad 2:sad {"id":2,"price":2.50,"state":"sad"}

-- Fields keep their modifiers.
do $$ declare i item; begin i.price := 1.005; raise notice '%', i; select 1, 2.345 into i; raise notice '%', i; end $$;
--> NOTICE | 00000 | (,1.01,)
--> NOTICE | 00000 | (1,2.35,)
do $$ declare p pair; t text := 'long'; begin p.b := t; end $$;
--> ERROR | 22001 | value too long for type character varying(3)
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare p pair; begin select 1, 'long' into p; end $$;
--> ERROR | 22001 | value too long for type character varying(3)
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
create function doubled() returns trigger language plpgsql as $$ begin new.price := new.price / 3; raise notice '% %', pg_typeof(new), label(new); return new; end $$;
create trigger doubled before insert on item for each row execute function doubled();
insert into item values (3, 1, 'fine') returning *;
--> NOTICE | 00000 | item 3:fine
--> (id int4, price numeric, state mood)
--> 3 | 0.33 | fine

-- Parts at any depth.
do $$ declare n nest; begin n.p.a := 1; n.p.b := 'x'; n.list[2].a := 5; n.list[3] := row(6, 'y'); n.list[2].b := 'z'; raise notice '% %', n, (n.p).b; end $$;
--> NOTICE | 00000 | ("(1,x)","[2:3]={""(5,z)"",""(6,y)""}",) x
do $$ declare l pair[]; begin l[1].a := 1; l[2].b := 'q'; l[1:1] := array[row(7, 'k')::pair]; raise notice '% %', l, l[2].b; end $$;
--> NOTICE | 00000 | {"(7,k)","(,q)"} q
do $$ declare n nest; begin n.p.zz := 1; end $$;
--> ERROR | 42703 | cannot assign to field "zz" of column "n" because there is no such column in data type pair
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare n nest; begin n.note.zz := 1; end $$;
--> ERROR | 42804 | cannot assign to field "zz" of column "n" because its type text is not a composite type
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare x int; begin x[1] := 1; end $$;
--> ERROR | 42804 | cannot subscript type integer because it does not support subscripting
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ <<outer_block>> declare p pair; begin declare p int := 4; begin outer_block.p.a := p; raise notice '%', outer_block.p; end; end $$;
--> NOTICE | 00000 | (4,)
do $$ declare j jsonb; begin j['a']['b'] := '1'; j['c'] := '"x"'; raise notice '%', j; end $$;
--> NOTICE | 00000 | {"a": {"b": 1}, "c": "x"}
do $$ declare t text; begin t := row(1, 'a b'); raise notice '%', t; end $$;
--> NOTICE | 00000 | (1,"a b")
do $$ declare a int[]; begin a := array[1, 2]; a[2:3] := '{8,9}'; a[0] := 7.6; raise notice '%', a; end $$;
--> NOTICE | 00000 | [0:3]={8,1,8,9}

-- Domains are checked when a variable begins and whenever it changes.
do $$ declare g given; begin null; end $$;
--> ERROR | 23502 | domain given does not allow null values
--> context: PL/pgSQL function inline_code_block line 1 during statement block local variable initialization
--> schema: plpgsql_rows
--> type: given
do $$ declare p positive := 0; begin null; end $$;
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: PL/pgSQL function inline_code_block line 1 during statement block local variable initialization
--> schema: plpgsql_rows
--> type: positive
--> constraint: positive_check
do $$ declare p positive := 1; begin p := p - 1; end $$;
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
--> schema: plpgsql_rows
--> type: positive
--> constraint: positive_check
do $$ declare w words := '{a}'; begin w[2] := 'b'; raise notice '%', w; w[3] := 'c'; end $$;
--> NOTICE | 00000 | {a,b}
--> ERROR | 23514 | value for domain words violates check constraint "words_check"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
--> schema: plpgsql_rows
--> type: words
--> constraint: words_check
do $$ declare o ordered; begin o.a := 3; o.b := 'x'; raise notice '%', o; begin o.a := 11; exception when check_violation then raise notice '%', o; end; o := row(12, 'y'); end $$;
--> NOTICE | 00000 | (3,x)
--> NOTICE | 00000 | (3,x)
--> ERROR | 23514 | value for domain ordered violates check constraint "ordered_check"
--> context: PL/pgSQL function inline_code_block line 1 at assignment
--> schema: plpgsql_rows
--> type: ordered
--> constraint: ordered_check
create function lower_by(p positive, n int) returns int language plpgsql as $$ begin p := p - n; return p; end $$;
select lower_by(3, 1);
--> (lower_by int4)
--> 2
select lower_by(3, 3);
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: PL/pgSQL function lower_by(positive,integer) line 1 at assignment
--> schema: plpgsql_rows
--> type: positive
--> constraint: positive_check
create function no_given() returns given language plpgsql as $$ begin return null; end $$;
select no_given();
--> ERROR | 23502 | domain given does not allow null values
--> context: PL/pgSQL function no_given() while casting return value to function's return type
--> schema: plpgsql_rows
--> type: given
create function ordered_of(n int) returns ordered language plpgsql as $$ begin return row(n, 'a'::varchar(3)); end $$;
select ordered_of(1), (ordered_of(2)).a;
--> (ordered_of pair, a int4)
--> (1,a) | 2
select * from ordered_of(3);
--> (a int4, b varchar)
--> 3 | a
select ordered_of(10);
--> ERROR | 23514 | value for domain ordered violates check constraint "ordered_check"
--> context: PL/pgSQL function ordered_of(integer) while casting return value to function's return type
--> schema: plpgsql_rows
--> type: ordered
--> constraint: ordered_check

-- FOREACH takes rows apart.
do $$ declare a int; b text; begin foreach a, b in array array[row(1, 'x')::pair, row(2, 'y')::pair] loop raise notice '% %', a, b; end loop; end $$;
--> NOTICE | 00000 | 1 x
--> NOTICE | 00000 | 2 y
do $$ declare r record; begin foreach r in array array[row(1, 'x')::pair] loop raise notice '%', r.b; end loop; end $$;
--> NOTICE | 00000 | x
do $$ declare a int; begin foreach a slice 1 in array array[1] loop end loop; end $$;
--> ERROR | 42804 | FOREACH ... SLICE loop variable must be of an array type
--> context: PL/pgSQL function inline_code_block line 1 at FOREACH over array
do $$ declare a int[]; begin foreach a in array array[1] loop end loop; end $$;
--> ERROR | 42804 | FOREACH loop variable must not be of an array type
--> context: PL/pgSQL function inline_code_block line 1 at FOREACH over array

-- What RETURN gives must have the columns of the result.
create function one_pair(n int) returns pair language plpgsql as $$ begin
  case n when 1 then return row(1, 'a'::varchar(3)); when 2 then return row(1); when 3 then return row(1::bigint, 'a'::varchar(3)); when 4 then return 5; else return null; end case; end $$;
select one_pair(1), one_pair(5) is null;
--> (one_pair pair, ?column? bool)
--> (1,a) | t
select one_pair(2);
--> ERROR | 42804 | returned record type does not match expected record type
--> detail: Number of returned columns (1) does not match expected column count (2).
--> context: PL/pgSQL function one_pair(integer) while casting return value to function's return type
select one_pair(3);
--> ERROR | 42804 | returned record type does not match expected record type
--> detail: Returned type bigint does not match expected type integer in column 1.
--> context: PL/pgSQL function one_pair(integer) while casting return value to function's return type
select one_pair(4);
--> ERROR | 42804 | cannot return non-composite value from function returning composite type
--> context: PL/pgSQL function one_pair(integer) line 2 at RETURN
create function any_row(n int) returns record language plpgsql as $$ declare r record; begin select n, n + 1 into r; return r; end $$;
select any_row(1);
--> (any_row record)
--> (1,2)
select * from any_row(1) as t(x int, y int);
--> (x int4, y int4)
--> 1 | 2
select * from any_row(1) as t(x int, y text);
--> ERROR | 42804 | returned record type does not match expected record type
--> detail: Returned type integer does not match expected type text in column 2.
--> context: PL/pgSQL function any_row(integer) while casting return value to function's return type
select * from any_row(1) as t(x int);
--> ERROR | 42804 | returned record type does not match expected record type
--> detail: Number of returned columns (2) does not match expected column count (1).
--> context: PL/pgSQL function any_row(integer) while casting return value to function's return type
create function items() returns setof item language plpgsql as $$ declare i item; r record; begin
  return next i; for r in select * from item order by id loop return next r; end loop; return next null; return query select * from item where id = 2; end $$;
select * from items();
--> (id int4, price numeric, state mood)
--> NULL | NULL | NULL
--> 1 | 1.50 | glad
--> 2 | 2.50 | sad
--> 3 | 0.33 | fine
--> NULL | NULL | NULL
--> 2 | 2.50 | sad
select items();
--> (items item)
--> (,,)
--> (1,1.50,glad)
--> (2,2.50,sad)
--> (3,0.33,fine)
--> (,,)
--> (2,2.50,sad)
create function records() returns setof record language plpgsql as $$ begin return next row(1, 2); return query select 3, 4; end $$;
select * from records() as t(a int, b int);
--> (a int4, b int4)
--> 1 | 2
--> 3 | 4
select * from records() as t(a int, b text);
--> ERROR | 42804 | returned record type does not match expected record type
--> detail: Returned type integer does not match expected type text in column 2.
--> context: PL/pgSQL function records() line 1 at RETURN NEXT
select records();
--> ERROR | 0A000 | materialize mode required, but it is not allowed in this context
--> context: PL/pgSQL function records() line 1 at RETURN NEXT
create function field_of(r record) returns text language plpgsql as $$ begin return r.a; end $$;
select field_of(row(1, 'x')::pair), field_of(t) from (select 'z' as a) t;
--> (field_of text, field_of text)
--> 1 | z
create function changed(inout p pair, out n int) language plpgsql as $$ begin p.a := p.a + 1; n := $1.a; $2 := $2 * 2; end $$;
select * from changed(row(1, 'a'));
--> (p pair, n int4)
--> (2,a) | 4

-- A function follows the changes of a table whose rows it holds.
create table grown (a int);
insert into grown values (1);
--> 1 row
create function first_grown() returns text language plpgsql as $$ declare g grown; begin select * into g from grown; return g::text; end $$;
select first_grown();
--> (first_grown text)
--> (1)
alter table grown add b text default 'new';
select first_grown();
--> (first_grown text)
--> (1,new)

-- A record that holds a row of a named type reads a text as that type.
create table from_text (a int, b varchar(2));
create function fives_to_sevens() returns trigger language plpgsql as $$
begin
  old := '(1,"a  ")';
  new := replace(new::text, '5', '7' || old.a);
  return new;
end $$;
create trigger replaced before insert on from_text for each row execute function fives_to_sevens();
insert into from_text values (5, '5') returning *;
--> (a int4, b varchar)
--> 71 | 71
insert into from_text values (5, '55');
--> ERROR | 22001 | value too long for type character varying(2)
--> context: PL/pgSQL function fives_to_sevens() line 4 at assignment
do $$ declare r record; begin r := row(1, 'a')::from_text; r := '(2,b)'; insert into from_text values (r.a, r.b); end $$;
do $$ declare r record; begin select * into r from from_text; r := '(2,b)'; end $$;
--> ERROR | 0A000 | input of anonymous composite types is not implemented
--> context: PL/pgSQL function inline_code_block line 1 at assignment
select * from from_text order by a;
--> (a int4, b varchar)
--> 2 | b
--> 71 | 71
