-- A constant of bit has the length of its text; a cast has length 1.
select bit '101', '101'::bit;
--> (bit bit, bit bit)
--> 101 | 1

-- A literal beside a vector of the catalog is such a vector.
create table t (a int, b int, primary key (a, b));
select indkey = '1 2', '2 1' is distinct from indkey from pg_index where indrelid = 't'::regclass;
--> (?column? bool, ?column? bool)
--> t | t

-- A star gives all columns, also those of one name.
select row(s.*), row((s).*) from (select 1 a, 'x' b, 2.5 a) s;
--> (row record, row record)
--> (1,x,2.5) | (1,x,2.5)
create view v as select row(s.*)::text r from (select 1 a, 2 a) s;
table v;
--> (r text)
--> (1,2)
select (s).a from (select 1 a, 2 a) s;
--> ERROR | 42702 | column reference "a" is ambiguous
--> position: 9

-- The record to begin with must have the listed columns.
select * from json_populate_record(row(1, 2), '{"f1": 5}') as (f1 int, f2 int);
--> (f1 int4, f2 int4)
--> 5 | 2
select * from json_populate_record(row(1, 2), '{"f1": 5}') as (f1 int, f2 text);
--> ERROR | 42804 | function return row and query-specified return row do not match
--> detail: Returned type integer at ordinal position 2, but query expects text.
select * from jsonb_populate_recordset(row(1), '[{"f1": 5}]') as (f1 int, f2 int);
--> ERROR | 42804 | function return row and query-specified return row do not match
--> detail: Returned row contains 1 attribute, but query expects 2.
