-- Users' aggregates: over PostgreSQL's own state functions, moving ones, and other names of built-in functions.

create table reading (n int, x float8, t text);
insert into reading values (1, 1.5, 'a'), (2, null, null), (3, 4.5, 'c'), (4, 6, 'd'), (5, 100, 'e');
--> 5 rows

-- State functions.
create aggregate mean(float8) (sfunc = float8_accum, stype = float8[], finalfunc = float8_avg, initcond = '{0,0,0}', combinefunc = float8_combine);
create aggregate spread(float8) (sfunc = float8_accum, stype = float8[], finalfunc = float8_stddev_samp, initcond = '{0,0,0}');
create aggregate whole_mean (sfunc = int4_avg_accum, basetype = int4, stype = _int8, finalfunc = int8_avg, initcond1 = '{0,0}');
create aggregate counted("any") (sfunc = int8inc_any, stype = int8, initcond = '0');
create aggregate total(int) (sfunc = int4_sum, stype = int8);
select mean(x), spread(x), whole_mean(n), counted(t), total(n) from reading;
--> (mean float8, spread float8, whole_mean numeric, counted int8, total int8)
--> 28 | 48.0364444979018 | 3.0000000000000000 | 4 | 15
select mean(x), spread(x), whole_mean(n), counted(t), total(n) from reading where false;
--> (mean float8, spread float8, whole_mean numeric, counted int8, total int8)
--> NULL | NULL | NULL | 0 | NULL
select float8_accum('{4,140,2900}', 100), float8_combine('{3,60,200}', '{2,180,200}'), float8_regr_accum('{4,140,2900,1290,83075,15050}', 200, 100);
--> (float8_accum _float8, float8_combine _float8, float8_regr_accum _float8)
--> {5,240,6280} | {5,240,6280} | {5,240,6280,1490,95080,8680}
select float8_regr_combine('{3,60,200,750,20000,2000}', '{2,180,200,740,57800,-3400}');
--> (float8_regr_combine _float8)
--> {5,240,6280,1490,95080,8680}

-- Opaque states are those of built-in aggregates.
create aggregate exact_mean(numeric) (sfunc = numeric_avg_accum, stype = internal, finalfunc = numeric_avg,
  serialfunc = numeric_avg_serialize, deserialfunc = numeric_avg_deserialize, combinefunc = numeric_avg_combine);
create aggregate gathered(anynonarray) (sfunc = array_agg_transfn, stype = internal, finalfunc = array_agg_finalfn, finalfunc_extra);
create aggregate nth(float8 order by anyelement) (stype = internal, sfunc = ordered_set_transition, finalfunc = percentile_disc_final, finalfunc_extra = true);
select exact_mean(n), gathered(t order by n desc), nth(0.5) within group (order by t) from reading;
--> (exact_mean numeric, gathered _text, nth text)
--> 3.0000000000000000 | {e,d,c,NULL,a} | c
select aggfnoid, aggkind, aggnumdirectargs, aggtransfn, aggfinalfn, aggserialfn, aggfinalmodify, aggtranstype::regtype from pg_aggregate where aggfnoid in ('nth'::regproc, 'exact_mean'::regproc) order by aggkind;
--> (aggfnoid regproc, aggkind char, aggnumdirectargs int2, aggtransfn regproc, aggfinalfn regproc, aggserialfn regproc, aggfinalmodify char, aggtranstype regtype)
--> exact_mean | n | 0 | numeric_avg_accum | numeric_avg | numeric_avg_serialize | r | internal
--> nth | o | 1 | ordered_set_transition | percentile_disc_final | - | w | internal
select pg_get_function_arguments('nth'::regproc);
--> (pg_get_function_arguments text)
--> double precision ORDER BY anyelement
drop aggregate nth(float8 order by anyelement);
create aggregate bad(numeric) (sfunc = numeric_avg_accum, stype = internal, serialfunc = numeric_avg_serialize);
--> ERROR | 42P13 | must specify both or neither of serialization and deserialization functions
create aggregate bad(numeric) (sfunc = numeric_avg_accum, stype = internal, serialfunc = numeric_avg_deserialize, deserialfunc = numeric_avg_deserialize);
--> ERROR | 42883 | function numeric_avg_deserialize(internal) does not exist
create aggregate bad(numeric) (sfunc = numeric_avg_accum, stype = internal);
--> ERROR | 42P13 | unsafe use of pseudo-type "internal"
--> detail: A result of type internal requires at least one input of type internal.

-- Moving aggregates take rows out again.
create function came(text, anyelement) returns text language sql immutable as $$ select coalesce($1, '') || '*' || quote_nullable($2) $$;
create function entered(text, anyelement) returns text language sql immutable as $$ select coalesce($1, '') || '+' || quote_nullable($2) $$;
create function went(text, anyelement) returns text language sql immutable as $$ select $1 || '-' || quote_nullable($2) $$;
create aggregate diary(anyelement) (stype = text, sfunc = came, mstype = text, msfunc = entered, minvfunc = went, minitcond = 'M');
select n, diary(t) over (order by n rows between 1 preceding and current row), diary(t) over (order by n), diary(t) over (order by n rows current row) from reading order by n;
--> (n int4, diary text, diary text, diary text)
--> 1 | M+'a' | *'a' | M+'a'
--> 2 | M+'a'+NULL | *'a'*NULL | M+NULL
--> 3 | M+'a'+NULL-'a'+'c' | *'a'*NULL*'c' | M+'c'
--> 4 | M+'a'+NULL-'a'+'c'-NULL+'d' | *'a'*NULL*'c'*'d' | M+'d'
--> 5 | M+'a'+NULL-'a'+'c'-NULL+'d'-'c'+'e' | *'a'*NULL*'c'*'d'*'e' | M+'e'
create function unless_three(int, int) returns int language sql strict as 'select case when $2 <> 3 then $1 - $2 end';
create aggregate added(int) (stype = int, sfunc = int4pl, mstype = int, msfunc = int4pl, minvfunc = unless_three);
select n, added(nullif(n, 2)) over (order by n rows between current row and 2 following) from reading order by n;
--> (n int4, added int4)
--> 1 | 4
--> 2 | 7
--> 3 | 12
--> 4 | 9
--> 5 | 5
select aggmtransfn, aggminvtransfn, aggmtranstype::regtype, aggminitval from pg_aggregate where aggfnoid = 'diary'::regproc;
--> (aggmtransfn regproc, aggminvtransfn regproc, aggmtranstype regtype, aggminitval text)
--> entered | went | text | M
drop function went;
--> ERROR | 2BP01 | cannot drop function went(text,anyelement) because other objects depend on it
--> detail: function diary(anyelement) depends on function went(text,anyelement)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
create aggregate bad(int) (stype = int, sfunc = int4pl, mstype = int, msfunc = int4pl);
--> ERROR | 42P13 | aggregate minvfunc must be specified when mstype is specified
create aggregate bad(int) (stype = int, sfunc = int4pl, msfunc = int4pl);
--> ERROR | 42P13 | aggregate msfunc must not be specified without mstype
create aggregate bad(text) (stype = text, sfunc = textcat, mstype = text, msfunc = textcat, minvfunc = went);
--> ERROR | 42P13 | strictness of aggregate's forward and inverse transition functions must match
create aggregate bad(int) (stype = int, sfunc = int4pl, mstype = int, msfunc = int4pl, minvfunc = int4eq);
--> ERROR | 42804 | return type of inverse transition function int4eq is not integer
create aggregate bad(int) (stype = int, sfunc = int4pl, mstype = int8, msfunc = int84pl, minvfunc = int84mi, minitcond = '0');
--> ERROR | 42P13 | moving-aggregate implementation returns type bigint, but plain implementation returns type integer

-- Other names of built-in functions, and a base type made of such.
create function plus(int, int) returns int language internal immutable strict as 'int4pl';
select plus(1, 2), plus(1, null), int4in('12'), int4out(5);
--> (plus int4, plus int4, int4in int4, int4out cstring)
--> 3 | NULL | 12 | 5
create function bad(int) returns int language internal as 'nothing';
--> ERROR | 42883 | there is no built-in function named "nothing"
create type ticket;
create type ticket;
--> ERROR | 42710 | type "ticket" already exists
select '1'::ticket;
--> ERROR | 42704 | type "ticket" is only a shell
--> position: 13
create function bad(ticket) returns int language sql as 'select 1';
--> ERROR | 42P13 | SQL function cannot accept shell type ticket
create function ticket_in(cstring) returns ticket language internal immutable strict as 'int8in';
--> NOTICE | 42809 | return type ticket is only a shell
create function ticket_out(ticket) returns cstring language internal immutable strict as 'int8out';
--> NOTICE | 42809 | argument type ticket is only a shell
create function ticket_recv(internal) returns ticket language internal immutable strict as 'int8recv';
--> NOTICE | 42809 | return type ticket is only a shell
create function ticket_send(ticket) returns bytea language internal immutable strict as 'int8send';
--> NOTICE | 42809 | argument type ticket is only a shell
create type ticket (input = ticket_in, output = ticket_out, receive = ticket_recv, send = ticket_send, like = int8, default = 7);
select typreceive, typsend, (select count(*) from pg_depend where objid = t.oid and refclassid = 'pg_proc'::regclass) from pg_type t where typname = 'ticket';
--> (typreceive regproc, typsend regproc, count int8)
--> ticket_recv | ticket_send | 4
create function same(ticket, ticket) returns bool language internal immutable strict as 'int8eq';
create operator = (leftarg = ticket, rightarg = ticket, function = same);
create cast (ticket as int8) without function;
create table queue (a ticket, list ticket[]);
insert into queue values ('5', '{1,2}'), (default, null);
--> 2 rows
select a, a::int8 + 1, list[2], a = '5', q from queue q order by 2;
--> (a ticket, ?column? int8, list ticket, ?column? bool, q queue)
--> 5 | 6 | 2 | t | (5,"{1,2}")
--> 7 | 8 | NULL | f | (7,)
select a + 1 from queue;
--> ERROR | 42883 | operator does not exist: ticket + integer
--> position: 10
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
alter operator = (ticket, ticket) set (restrict = eqsel, join = eqjoinsel);
select oprrest, oprjoin from pg_operator where oprleft = 'ticket'::regtype;
--> (oprrest regproc, oprjoin regproc)
--> eqsel | eqjoinsel
alter operator = (ticket, ticket) set (restrict = none, hashes = true);
--> ERROR | 42601 | operator attribute "hashes" cannot be changed
drop table queue;
set client_min_messages = warning;
drop type ticket cascade;
reset client_min_messages;
