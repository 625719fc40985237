-- Subscripts of values that are no arrays: hstore and shapes, in queries, writes and PL/pgSQL.

create extension hstore;
create table tagged (id int, tags hstore);
insert into tagged values (1, 'a=>1, b=>NULL'), (2, null);
--> 2 rows
insert into tagged (id, tags['x'], tags['y']) values (3, 'ex', 'why');
--> 1 row
select id, tags['a'], tags['b'], tags[null], tags[1], tags['x' || ''] from tagged order by id;
--> (id int4, tags text, tags text, tags text, tags text, tags text)
--> 1 | 1 | NULL | NULL | NULL | NULL
--> 2 | NULL | NULL | NULL | NULL | NULL
--> 3 | NULL | NULL | NULL | NULL | ex
update tagged set tags['a'] = id, tags['new'] = null returning *;
--> (id int4, tags hstore)
--> 1 | "a"=>"1", "b"=>NULL, "new"=>NULL
--> 2 | "a"=>"2", "new"=>NULL
--> 3 | "a"=>"3", "x"=>"ex", "y"=>"why", "new"=>NULL
update tagged set tags[null] = 'x';
--> ERROR | 22004 | hstore subscript in assignment must not be null
update tagged set tags['a'] = array[1] returning tags['a'];
--> (tags text)
--> {1}
--> {1}
--> {1}
select tags['a']['b'] from tagged;
--> ERROR | 0A000 | hstore allows only one subscript
select tags['a':'b'] from tagged;
--> ERROR | 0A000 | hstore allows only one subscript
update tagged set tags['a']['b'] = 'x';
--> ERROR | 0A000 | hstore allows only one subscript
create index on tagged ((tags['x']));
create view exes as select id, tags['x'] as x from tagged where tags['x'] is not null;
select * from exes;
--> (id int4, x text)
--> 3 | ex
drop view exes;

create function changed(inout tags hstore, inout p point, inout b box) language plpgsql as $$
begin
  tags['k'] := 5;
  tags[tags['k']] := null;
  p[1] := p[0] + 0.5;
  b[0] := point(9, 9);
end $$;
select * from changed(null, '(1,2)', '(0,0),(1,1)');
--> (tags hstore, p point, b box)
--> "5"=>NULL, "k"=>"5" | (1,1.5) | (9,9),(0,0)
select * from changed('k=>old, z=>1', null, null);
--> (tags hstore, p point, b box)
--> "5"=>NULL, "k"=>"5", "z"=>"1" | NULL | NULL
do $$ declare p point := '(1,2)'; begin p[2] := 1; end $$;
--> ERROR | 2202E | array subscript out of range
--> context: PL/pgSQL function inline_code_block line 1 at assignment
do $$ declare tags hstore; begin tags[null] := 1; end $$;
--> ERROR | 22004 | hstore subscript in assignment must not be null
--> context: PL/pgSQL function inline_code_block line 1 at assignment
drop extension hstore cascade;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to column tags of table tagged¶drop cascades to function changed(hstore,point,box)

-- A part of a document has no fields.
CREATE TABLE documents (doc jsonb);
UPDATE documents SET doc['a'].b = '5';
--> ERROR | 42804 | cannot assign to field "b" of column "doc" because its type jsonb is not a composite type
--> position: 22

-- A variable's array ends below the greatest integer, as any array does.
DO $$ DECLARE a int[]; BEGIN a[2147483647] := 1; END $$;
--> ERROR | 54000 | array lower bound is too large: 2147483647
--> context: PL/pgSQL function inline_code_block line 1 at assignment
DO $$ DECLARE a int[]; BEGIN a[2147483646] := 1; a := a || 2; END $$;
--> ERROR | 54000 | array lower bound is too large: 2147483646
--> context: PL/pgSQL function inline_code_block line 1 at assignment
