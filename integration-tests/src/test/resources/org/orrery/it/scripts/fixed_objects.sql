-- Commands on tablespaces, languages and collation versions that have nothing to change.
do $$ begin execute format('alter database %I refresh collation version', current_database()); end $$;
--> NOTICE | 00000 | version has not changed
alter database nothing refresh collation version;
--> ERROR | 3D000 | database "nothing" does not exist
alter database nothing set tablespace pg_default;
--> ERROR | 3D000 | database "nothing" does not exist
alter table all in tablespace pg_default set tablespace pg_default;
alter index all in tablespace pg_default owned by current_user set tablespace pg_default nowait;
alter materialized view all in tablespace pg_default set tablespace pg_default;
alter view all in tablespace pg_default set tablespace pg_default;
--> ERROR | 42601 | syntax error at or near "all"
--> position: 12
alter table all in tablespace pg_default owned by nobody set tablespace pg_default;
--> ERROR | 42704 | role "nobody" does not exist
alter table all in tablespace pg_default set tablespace pg_global;
--> ERROR | 22023 | cannot move relations in to or out of pg_global tablespace
alter table all in tablespace nothing set tablespace pg_default;
--> ERROR | 42704 | tablespace "nothing" does not exist
alter procedural language plpgsql owner to postgres;
alter language nothing owner to postgres;
--> ERROR | 42704 | language "nothing" does not exist

drop type pg_am;
--> ERROR | 2BP01 | cannot drop type pg_am because it is required by the database system
drop type if exists pg_am[];
--> ERROR | 2BP01 | cannot drop type pg_am[] because it is required by the database system
drop type pg_roles;
--> ERROR | 2BP01 | cannot drop type pg_roles because view pg_roles requires it
--> hint: You can drop view pg_roles instead.
drop type int4[];
--> ERROR | 2BP01 | cannot drop type integer[] because it is required by the database system
