-- Constraint triggers as constraints, and the place of foreign keys among AFTER triggers.

create table parent (id int primary key);
create table child (id int references parent on delete cascade);
create table seen (n serial, what text);
create function note() returns trigger language plpgsql as $$ begin insert into seen (what) select tg_name || ' sees ' || count(*) from child; return null; end $$;

-- A trigger whose name comes before RI_ConstraintTrigger fires before the key is checked.
create function adopt() returns trigger language plpgsql as $$ begin insert into parent values (new.id); return null; end $$;
create trigger "Adopt" after insert on child for each row execute function adopt();
insert into child values (1), (2);
--> 2 rows
alter trigger "Adopt" on child rename to adopt;
insert into child values (3);
--> ERROR | 23503 | insert or update on table "child" violates foreign key constraint "child_id_fkey"
--> detail: Key (id)=(3) is not present in table "parent".
--> schema: triggers_among_keys
--> table: child
--> constraint: child_id_fkey
create function forget() returns trigger language plpgsql as $$ begin delete from child where id = new.id; return null; end $$;
drop trigger adopt on child;
create trigger "Forget" after insert on child for each row execute function forget();
insert into child values (4);
--> 1 row
drop trigger "Forget" on child;
insert into child values (4);
--> ERROR | 23503 | insert or update on table "child" violates foreign key constraint "child_id_fkey"
--> detail: Key (id)=(4) is not present in table "parent".
--> schema: triggers_among_keys
--> table: child
--> constraint: child_id_fkey
create trigger "Early" after delete on parent for each row execute function note();
create trigger late after delete on parent for each row execute function note();
delete from parent where id = 1;
--> 1 row
select what from seen order by n;
--> (what text)
--> Early sees 2
--> late sees 1

create constraint trigger audit after update on child initially deferred for each row execute function note();
comment on constraint audit on child is 'at the end';
alter table child rename constraint audit to audited;
alter trigger audit on child rename to auditing;
select conname, obj_description(c.oid, 'pg_constraint'), tgname from pg_constraint c join pg_trigger on tgconstraint = c.oid where conrelid = 'child'::regclass and contype = 't';
--> (conname name, obj_description text, tgname name)
--> audited | at the end | auditing
begin;
set constraints audited immediate;
update child set id = id;
--> 1 row
select what from seen order by n desc limit 1;
--> (what text)
--> auditing sees 1
commit;
alter table child add constraint audited check (id > 0);
--> ERROR | 42710 | constraint "audited" for relation "child" already exists
alter table child alter constraint audited not deferrable;
--> ERROR | 42809 | constraint "audited" of relation "child" is not a foreign key constraint
alter table child drop constraint audited;
--> ERROR | 2BP01 | cannot drop constraint audited on table child because trigger auditing on table child requires it
--> hint: You can drop trigger auditing on table child instead.
drop trigger auditing on child;
select count(*) from pg_description where description = 'at the end';
--> (count int8)
--> 0
