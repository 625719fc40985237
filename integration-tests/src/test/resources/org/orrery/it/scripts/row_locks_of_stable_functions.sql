-- A STABLE function may lock rows only where its query stands in the place of the call.

create table t (id int primary key);
insert into t values (1), (2);
--> 2 rows
create function locked(i int) returns setof t stable language sql as 'select * from t where id = i for update';
select * from locked(1);
--> (id int4)
--> 1
select l.id from t, locked(t.id) l order by 1;
--> (id int4)
--> 1
--> 2
create function strictly(i int) returns setof t stable strict language sql as 'select * from t where id = i for update';
select * from strictly(1);
--> ERROR | 0A000 | SELECT FOR UPDATE is not allowed in a non-volatile function
--> context: SQL function "strictly" during startup
create function in_expression() returns int stable language plpgsql as $$
begin return (select id from t where id = 1 for update); end $$;
select in_expression();
--> ERROR | 0A000 | SELECT FOR UPDATE is not allowed in a non-volatile function
--> context: SQL expression "(select id from t where id = 1 for update)"¶PL/pgSQL function in_expression() line 2 at RETURN
