-- Items of access lists.
SELECT 'user postgres =r*w/ postgres'::aclitem;
--> (aclitem aclitem)
--> postgres=r*w/postgres
SELECT 'group postgres=a/"postgres"'::aclitem, aclitemout(aclitemin('=r/postgres'));
--> (aclitem aclitem, aclitemout cstring)
--> postgres=a/postgres | =r/postgres
SELECT 'role postgres=r/postgres'::aclitem;
--> ERROR | 22P02 | unrecognized key word: "role"
--> position: 8
--> hint: ACL key word must be "group" or "user".
SELECT 'user =r/postgres'::aclitem;
--> ERROR | 42704 | role "user" does not exist
--> position: 8
SELECT 'user postgres'::aclitem;
--> ERROR | 22P02 | missing "=" sign
--> position: 8
SELECT '=r/'::aclitem;
--> ERROR | 22P02 | a name must follow the "/" sign
--> position: 8
SELECT '=r/postgres x'::aclitem;
--> ERROR | 22P02 | extra garbage at the end of the ACL specification
--> position: 8
SELECT '=q/postgres'::aclitem;
--> ERROR | 22P02 | invalid mode character: must be one of "arwdDxtXUCTcsA"
--> position: 8

-- Modifiers of types.
SELECT numerictypmodin('{5,2}'), varchartypmodin('{3}'), bittypmodin('{4}'), timetztypmodin('{2}');
--> (numerictypmodin int4, varchartypmodin int4, bittypmodin int4, timetztypmodin int4)
--> 327686 | 7 | 4 | 2
SELECT numerictypmodout(327686), varchartypmodout(7), bpchartypmodout(7), varbittypmodout(4), bittypmodout(-1);
--> (numerictypmodout cstring, varchartypmodout cstring, bpchartypmodout cstring, varbittypmodout cstring, bittypmodout cstring)
--> (5,2) | (3) | (3) | (4) | «»
SELECT timetypmodout(2), timestamptztypmodout(-1), intervaltypmodout(2147418114), intervaltypmodout(327679);
--> (timetypmodout cstring, timestamptztypmodout cstring, intervaltypmodout cstring, intervaltypmodout cstring)
--> (2) without time zone | « with time zone» | (2) | « year»
SELECT numerictypmodin('{}');
--> ERROR | 2202E | typmod array must be one-dimensional
SELECT numerictypmodin('{a}');
--> ERROR | 22P02 | invalid input syntax for type integer: "a"
SELECT bittypmodin('{1,2}');
--> ERROR | 22023 | invalid type modifier
SELECT varchartypmodin('{NULL}');
--> ERROR | 22004 | typmod array must not contain nulls
SELECT cstring_out(cstring_in('a')), void_out(void_in('a'));
--> (cstring_out cstring, void_out cstring)
--> a | «»

-- Rows and functions of the catalogs.
CREATE TABLE pair (a int, b int, c int, PRIMARY KEY (c, a));
SELECT information_schema._pg_index_position('pair_pkey'::regclass, n::int2) FROM generate_series(1, 3) n;
--> (_pg_index_position int4)
--> 2
--> NULL
--> 1
SELECT typarray::regtype, (SELECT typelem::regtype FROM pg_type a WHERE a.oid = t.typarray) FROM pg_type t WHERE typname = 'pg_class';
--> (typarray regtype, typelem regtype)
--> pg_class[] | pg_class
CREATE TYPE span AS RANGE (subtype = float8);
SELECT casttarget::regtype, castcontext, castmethod, castfunc::regprocedure FROM pg_cast WHERE castsource = 'span'::regtype;
--> (casttarget regtype, castcontext char, castmethod char, castfunc regprocedure)
--> span_multirange | e | f | span_multirange(span)
SELECT * FROM pg_extension_update_paths('plpgsql');
--> (source text, target text, path text)
SELECT pg_stat_get_xact_blocks_hit(0), pg_stat_get_xact_blocks_fetched(0);
--> (pg_stat_get_xact_blocks_hit int8, pg_stat_get_xact_blocks_fetched int8)
--> 0 | 0
SELECT bool_and(amvalidate(oid)) FROM pg_opclass WHERE opcname IN ('int4_ops', 'text_ops', 'box_ops') AND oid < 11000;
--> (bool_and bool)
--> t

-- Shell types, and names of too many parts.
CREATE TYPE hollow;
CREATE AGGREGATE of_hollow(hollow) (SFUNC = int4pl, STYPE = int);
--> ERROR | 42P13 | aggregate cannot accept shell type hollow
SELECT NULL::hollow(1);
--> ERROR | 42601 | type modifier cannot be specified for shell type "hollow"
--> position: 14
SELECT a.b.c.d();
--> ERROR | 42601 | improper qualified name (too many dotted names): a.b.c.d
--> position: 8

-- A set of plain values takes a row of one field.
CREATE FUNCTION words() RETURNS SETOF text LANGUAGE plpgsql AS $$
DECLARE
  each record;
BEGIN
  FOR each IN VALUES ('a b'), (NULL) LOOP
    RETURN NEXT each;
  END LOOP;
END $$;
SELECT words();
--> (words text)
--> a b
--> NULL

-- A slice has no fields.
CREATE TABLE of_pairs (pairs pair[]);
UPDATE of_pairs SET pairs[1:1].a = 3;
--> ERROR | 42804 | cannot assign to field "a" of column "pairs" because its type pair[] is not a composite type
--> position: 21

-- A check of the whole row has the column 0.
CREATE TABLE whole (a int, whole_b int, CHECK (whole IS NOT NULL), CHECK (whole_b > 0 OR whole.* IS NULL OR a > 0), CHECK (whole_b <> 1));
SELECT conkey FROM pg_constraint WHERE conrelid = 'whole'::regclass ORDER BY 1;
--> (conkey _int2)
--> {0}
--> {2}
--> {2,0,1}
