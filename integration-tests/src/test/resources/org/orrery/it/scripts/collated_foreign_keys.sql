-- Foreign keys between columns of one nondeterministic collation.
create collation ci(provider=icu,locale='und-u-ks-level2',deterministic=false);
create table u(e text collate ci primary key);
create table n(e text collate ci references u);
create table c(e varchar(9) collate ci references u on update cascade on delete cascade);
create table z(e text collate ci references u on update set null on delete restrict);
create index on c(e);
insert into u values('Ab'),('Cd'),('Ef'),('Gh');
--> 4 rows
insert into n values('aB'),('AB');
--> 2 rows
insert into n values('x');
--> ERROR | 23503 | insert or update on table "n" violates foreign key constraint "n_e_fkey"
--> detail: Key (e)=(x) is not present in table "u".
--> schema: collated_foreign_keys
--> table: n
--> constraint: n_e_fkey
insert into c values('cD'),('CD'),('ef'),('ab');
--> 4 rows
insert into z values('gH');
--> 1 row
delete from u where e='ab';
--> ERROR | 23503 | update or delete on table "u" violates foreign key constraint "n_e_fkey" on table "n"
--> detail: Key (e)=(Ab) is still referenced from table "n".
--> schema: collated_foreign_keys
--> table: n
--> constraint: n_e_fkey
delete from u where e in('ab','cd');
--> ERROR | 23503 | update or delete on table "u" violates foreign key constraint "n_e_fkey" on table "n"
--> detail: Key (e)=(Ab) is still referenced from table "n".
--> schema: collated_foreign_keys
--> table: n
--> constraint: n_e_fkey
update u set e='AB' where e='ab';
--> 1 row
select * from c order by e collate "C";
--> (e varchar)
--> AB
--> CD
--> cD
--> ef
update u set e='q' where e='ab';
--> ERROR | 23503 | update or delete on table "u" violates foreign key constraint "n_e_fkey" on table "n"
--> detail: Key (e)=(AB) is still referenced from table "n".
--> schema: collated_foreign_keys
--> table: n
--> constraint: n_e_fkey
update u set e=e||'x' where e<>'ab';
--> 3 rows
select * from c order by e collate "C";
--> (e varchar)
--> AB
--> Cdx
--> Cdx
--> Efx
table z;
--> (e text)
--> NULL
delete from u where e<>'ab';
--> 3 rows
select * from c order by e collate "C";
--> (e varchar)
--> AB
update n set e='ab';
--> 2 rows
update n set e='zz';
--> ERROR | 23503 | insert or update on table "n" violates foreign key constraint "n_e_fkey"
--> detail: Key (e)=(zz) is not present in table "u".
--> schema: collated_foreign_keys
--> table: n
--> constraint: n_e_fkey
create table l(e text collate ci);
insert into l values('aB'),('ab');
--> 2 rows
alter table l add foreign key(e) references u deferrable initially deferred;
drop table n,c,z;
begin;
delete from u;
--> 1 row
insert into u values('aB');
--> 1 row
commit;
begin;
delete from u;
--> 1 row
commit;
--> ERROR | 23503 | update or delete on table "u" violates foreign key constraint "l_e_fkey" on table "l"
--> detail: Key (e)=(aB) is still referenced from table "l".
--> schema: collated_foreign_keys
--> table: l
--> constraint: l_e_fkey
update u set e=upper(e);
--> 1 row
insert into u select 'k'||g from generate_series(1,100) g;
--> 100 rows
insert into l select 'K'||g from generate_series(50,50) g;
--> 1 row
delete from u where e<>'ab';
--> ERROR | 23503 | update or delete on table "u" violates foreign key constraint "l_e_fkey" on table "l"
--> detail: Key (e)=(k50) is still referenced from table "l".
--> schema: collated_foreign_keys
--> table: l
--> constraint: l_e_fkey
update u set e=upper(e);
--> 101 rows
create table p(k int,e text collate ci,primary key(k,e)) partition by list(k);
create table p1 partition of p default;
create table pr(k int,e text collate ci,foreign key(k,e) references p);
insert into p values(1,'a'),(1,'b');
--> 2 rows
insert into pr values(1,'A');
--> 1 row
delete from p;
--> ERROR | 23503 | update or delete on table "p1" violates foreign key constraint "pr_k_e_fkey1" on table "pr"
--> detail: Key (k, e)=(1, a) is still referenced from table "pr".
--> schema: collated_foreign_keys
--> table: pr
--> constraint: pr_k_e_fkey1
alter table p detach partition p1;
--> ERROR | 23503 | removing partition "p1" violates foreign key constraint "pr_k_e_fkey1"
--> detail: Key (k, e)=(1, A) is still referenced from table "pr".
--> schema: collated_foreign_keys
--> table: pr
--> constraint: pr_k_e_fkey1
