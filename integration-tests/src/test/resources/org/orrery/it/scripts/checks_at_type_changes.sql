-- A change of a column's type tests only the checks that read the column. Others may have ceased to hold, as by the passing of time.

set app.today = '2020-01-01';
create table offers (
  id int check (id > 0),
  ends date check (ends >= current_setting('app.today')::date),
  price int,
  check (price >= id));
insert into offers values (1, '2020-06-01', 5);
--> 1 row
set app.today = '2021-01-01';
alter table offers alter id type bigint;
alter table offers alter id type int using 0;
--> ERROR | 23514 | check constraint "offers_id_check" of relation "offers" is violated by some row
--> schema: checks_at_type_changes
--> table: offers
--> constraint: offers_id_check
alter table offers alter id type int, alter price type bigint using 0;
--> ERROR | 23514 | check constraint "offers_check" of relation "offers" is violated by some row
--> schema: checks_at_type_changes
--> table: offers
--> constraint: offers_check
alter table offers alter ends type timestamp;
--> ERROR | 23514 | check constraint "offers_ends_check" of relation "offers" is violated by some row
--> schema: checks_at_type_changes
--> table: offers
--> constraint: offers_ends_check
select * from offers;
--> (id int8, ends date, price int4)
--> 1 | 2020-06-01 | 5
reset app.today;
