-- Dimensions of array columns, privileges on system columns, access methods for indexes, transforms.
create table dims (a int, b int[][], c text[3], d int array[4]);
alter table dims alter c type text[][][], add e int[][];
select attrelid::regclass::text, attname, attndims from pg_attribute where attrelid = 'dims'::regclass and attnum > 0 order by 1, 2;
--> (attrelid text, attname name, attndims int4)
--> dims | a | 0
--> dims | b | 2
--> dims | c | 3
--> dims | d | 1
--> dims | e | 2
create domain matrix as int[][];
select typndims from pg_type where oid = 'matrix'::regtype;
--> (typndims int4)
--> 2
grant select (ctid, tableoid) on dims to public;
alter table dims drop e;
select attname, attacl is not null from pg_attribute where attrelid = 'dims'::regclass and attnum < 0 order by attnum;
--> (attname name, ?column? bool)
--> tableoid | t
--> cmax | f
--> xmax | f
--> cmin | f
--> xmin | f
--> ctid | t
revoke select on dims from public;
select count(attacl) from pg_attribute where attrelid = 'dims'::regclass;
--> (count int8)
--> 0
create access method gist2 type index handler gisthandler;
create access method btree2 type index handler bthandler;
select amname, amhandler, amtype from pg_am where amname like '%2' order by 1;
--> (amname name, amhandler regproc, amtype char)
--> btree2 | bthandler | i
--> gist2 | gisthandler | i
create table boxes (b box, i int);
insert into boxes values ('(0,0),(1,1)', 1), ('(5,5),(6,6)', 2), (null, null);
--> 3 rows
create table other (a int) using gist2;
--> ERROR | 55000 | access method "gist2" is not of type TABLE
create index on boxes using gist2 (b);
--> ERROR | 42704 | data type box has no default operator class for access method "gist2"
--> hint: You must specify an operator class for the index or define a default operator class for the data type.
create operator class ints2 default for type int using btree2 as operator 1 <, operator 2 <=, operator 3 =, operator 4 >=, operator 5 >, function 1 btint4cmp(int, int);
create operator class wrong for type int using btree2 as operator 6 <;
--> ERROR | 42P17 | invalid operator number 6, must be between 1 and 5
select i from boxes where i > 1;
--> (i int4)
--> 2
select i from boxes order by i desc limit 2;
--> (i int4)
--> NULL
--> 2
select pg_indexam_has_property((select oid from pg_am where amname = 'btree2'), 'can_order');
--> (pg_indexam_has_property bool)
--> t
drop access method btree2;
drop access method gist2;
create transform for int language sql (from sql with function prsd_lextype(internal), to sql with function int4recv(internal));
create transform for int language sql (to sql with function int4recv(internal));
--> ERROR | 42710 | transform for type integer language "sql" already exists
create or replace transform for int language sql (to sql with function int4recv(internal));
create transform for text language sql (to sql with function int4recv(internal));
--> ERROR | 42P17 | return data type of TO SQL function must be the transform data type
create transform for text language sql (from sql with function lower(text));
--> ERROR | 42P17 | return data type of FROM SQL function must be internal
create transform for matrix language sql (to sql with function int4recv(internal));
--> ERROR | 42809 | data type matrix is a domain
comment on transform for int language sql is 'kept';
select trftype::regtype, trffromsql, trftosql, obj_description(oid, 'pg_transform'), pg_describe_object(tableoid, oid, 0), (pg_identify_object(tableoid, oid, 0)).identity, (pg_get_object_address('transform', '{int}', '{sql}')).objid = oid from pg_transform;
--> (trftype regtype, trffromsql regproc, trftosql regproc, obj_description text, pg_describe_object text, identity text, ?column? bool)
--> integer | - | int4recv | kept | transform for integer language sql | for integer on language sql | t
drop transform for int language sql;
drop transform for int language sql;
--> ERROR | 42704 | transform for type integer language "sql" does not exist
drop transform if exists for int language sql;
--> NOTICE | 00000 | transform for type pg_catalog.int4 language "sql" does not exist, skipping
drop transform if exists for nothing language sql;
--> NOTICE | 00000 | type "nothing" does not exist, skipping
