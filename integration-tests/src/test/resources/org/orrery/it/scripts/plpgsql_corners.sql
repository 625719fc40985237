-- Corners of PL/pgSQL: labels, cursors, and fields of arrays' elements.
CREATE TYPE pair AS (a int, b text);
CREATE TYPE nest AS (p pair, ps pair[]);
CREATE TABLE t AS SELECT g AS id FROM generate_series(1, 5) g;
--> 5 rows
CREATE SEQUENCE s;
DO $$ BEGIN NULL; END done $$;
--> ERROR | 42601 | end label "done" specified for unlabeled block
--> position: 23
DO $$ <<one>> BEGIN NULL; END two $$;
--> ERROR | 42601 | end label "two" differs from block's label "one"
--> position: 31
DO $$ <<one>> BEGIN <<two>> LOOP EXIT one; END LOOP one; END $$;
--> ERROR | 42601 | end label "one" differs from block's label "two"
--> position: 53
DO $$ #option dump
BEGIN RAISE NOTICE 'ran'; END $$;
--> NOTICE | 00000 | ran
DO $$ DECLARE a int[]; BEGIN FOREACH a SLICE 3 IN ARRAY ARRAY[[1]] LOOP END LOOP; END $$;
--> ERROR | 2202E | slice dimension (3) is out of the valid range 0..2
--> context: PL/pgSQL function inline_code_block line 1 at FOREACH over array
DO $$ DECLARE r record; BEGIN r := 1; END $$;
--> ERROR | 0A000 | input of anonymous composite types is not implemented
--> context: PL/pgSQL function inline_code_block line 1 at assignment
DO $$ DECLARE r record; BEGIN FOREACH r IN ARRAY ARRAY[1] LOOP END LOOP; END $$;
--> ERROR | 42804 | cannot assign non-composite value to a record variable
--> context: PL/pgSQL function inline_code_block line 1 at FOREACH over array
DO $$ DECLARE a int; b int; BEGIN FOREACH a, b IN ARRAY ARRAY[1] LOOP END LOOP; END $$;
--> ERROR | 42804 | cannot assign non-composite value to a row variable
--> context: PL/pgSQL function inline_code_block line 1 at FOREACH over array
DO $$ DECLARE r s%ROWTYPE; BEGIN END $$;
--> ERROR | 42809 | relation "s" does not have a composite type
--> context: compilation of PL/pgSQL function "inline_code_block" near line 1
DO $$ DECLARE c int; BEGIN OPEN c FOR SELECT 1; END $$;
--> ERROR | 42804 | variable "c" must be of type cursor or refcursor
--> position: 33
DO $$ DECLARE c pair; BEGIN OPEN c FOR SELECT 1; END $$;
--> ERROR | 42804 | cursor variable must be a simple variable
--> position: 34
DO $$ DECLARE c refcursor[]; BEGIN OPEN c[1] FOR SELECT 1; END $$;
--> ERROR | 42804 | cursor variable must be a simple variable
--> position: 41
DO $$ DECLARE c SCROLL CURSOR FOR TABLE t; n int := 2; x int; BEGIN
  OPEN c;
  FETCH ABSOLUTE n + 2 FROM c INTO x; RAISE NOTICE '%', x;
  FETCH RELATIVE -n IN c INTO x; RAISE NOTICE '%', x;
  MOVE ABSOLUTE -n FROM c; FETCH c INTO x; RAISE NOTICE '%', x;
  FETCH ABSOLUTE NULL FROM c INTO x;
END $$;
--> NOTICE | 00000 | 4
--> NOTICE | 00000 | 2
--> NOTICE | 00000 | 5
--> ERROR | 22004 | relative or absolute cursor position is null
--> context: PL/pgSQL function inline_code_block line 6 at FETCH
DO $$ DECLARE a pair[]; n nest; ns nest[]; BEGIN
  a[2].b := 'two'; a[1].a := 1; a[4].a := '4';
  n.ps[1].a := 5; n.p.b := 'p';
  ns[1].ps[3].b := 'deep'; ns[1].p.a := 7;
  RAISE NOTICE '% % %', a, n, ns;
END $$;
--> NOTICE | 00000 | {"(1,)","(,two)",NULL,"(4,)"} ("(,p)","{""(5,)""}") {"(\"(7,)\",\"[3:3]={\"\"(,deep)\"\"}\")"}
DO $$ DECLARE a pair[] := '{"(1,x)"}'; BEGIN a[1].c := 1; END $$;
--> ERROR | 42703 | cannot assign to field "c" of column "a" because there is no such column in data type pair
--> context: PL/pgSQL function inline_code_block line 1 at assignment
DO $$ DECLARE a int[]; BEGIN a[1].c := 1; END $$;
--> ERROR | 42804 | cannot assign to field "c" of column "a" because its type integer is not a composite type
--> context: PL/pgSQL function inline_code_block line 1 at assignment
DO $$ DECLARE a pair[]; BEGIN a[1:2].a := 1; END $$;
--> ERROR | 42804 | cannot assign to field "a" of column "a" because its type pair[] is not a composite type
--> context: PL/pgSQL function inline_code_block line 1 at assignment
DO $$ DECLARE a pair[]; BEGIN a[NULL].a := 1; END $$;
--> ERROR | 22004 | array subscript in assignment must not be null
--> context: PL/pgSQL function inline_code_block line 1 at assignment
DO $$ DECLARE r record; x int; BEGIN
  <<outer_loop>> FOR r IN SELECT 1 / (3 - id) AS q FROM t LOOP
    FOR i IN 1..2 LOOP FOREACH x IN ARRAY ARRAY[1] LOOP FOR x IN TABLE t LOOP
      RAISE NOTICE '%', r.q; EXIT outer_loop WHEN x = 2;
    END LOOP; END LOOP; END LOOP;
  END LOOP;
END $$;
--> NOTICE | 00000 | 0
--> NOTICE | 00000 | 0
CREATE FUNCTION other_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF NEW.id = 1 THEN RETURN ROW(1, 2); END IF;
  RETURN ROW('x'::text);
END $$;
CREATE PROCEDURE p(a int) LANGUAGE sql AS 'SELECT 1';
SELECT query_to_xml('SELECT missing FROM t', true, false, '');
--> ERROR | 42703 | column "missing" does not exist
CREATE TABLE sized (a varchar(3), b numeric(5, 2), c time(2), d char(2));
SELECT replace(table_to_xmlschema('sized', true, false, '')::text, '.' || current_database() || '.', '.');
--> (replace text)
--> <xsd:schema¶    xmlns:xsd="http://www.w3.org/2001/XMLSchema">¶¶<xsd:simpleType name="VARCHAR">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="NUMERIC">¶</xsd:simpleType>¶¶<xsd:simpleType name="TIME">¶  <xsd:restriction base="xsd:time">¶    <xsd:pattern value="\p{Nd}{2}:\p{Nd}{2}:\p{Nd}{2}(.\p{Nd}+)?"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="CHAR">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:complexType name="RowType.plpgsql_corners.sized">¶  <xsd:sequence>¶    <xsd:element name="a" type="VARCHAR" nillable="true"></xsd:element>¶    <xsd:element name="b" type="NUMERIC" nillable="true"></xsd:element>¶    <xsd:element name="c" type="TIME" nillable="true"></xsd:element>¶    <xsd:element name="d" type="CHAR" nillable="true"></xsd:element>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:complexType name="TableType.plpgsql_corners.sized">¶  <xsd:sequence>¶    <xsd:element name="row" type="RowType.plpgsql_corners.sized" minOccurs="0" maxOccurs="unbounded"/>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:element name="sized" type="TableType.plpgsql_corners.sized"/>¶¶</xsd:schema>

-- Views whose texts name routines, and fields of rows.
CREATE VIEW named AS SELECT 'p(int)'::regprocedure AS a, 'other_row'::regproc AS b;
ALTER PROCEDURE p RENAME TO q;
ALTER FUNCTION other_row RENAME TO another_row;
SELECT pg_get_viewdef('named'), a, b FROM named;
--> (pg_get_viewdef text, a regprocedure, b regproc)
--> « SELECT 'q(integer)'::regprocedure AS a,¶    'another_row'::regproc AS b;» | q(integer) | another_row
CREATE TABLE nests (n nest);
CREATE VIEW fields AS SELECT (n).*, ((n).p).* FROM nests;
SELECT pg_get_viewdef('fields');
--> (pg_get_viewdef text)
--> « SELECT (nests.n).p AS p,¶    (nests.n).ps AS ps,¶    (nests.n).p.a AS a,¶    (nests.n).p.b AS b¶   FROM nests;»
CREATE VIEW cycled AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n FROM r) CYCLE n SET seen TO 'y' DEFAULT 'n' USING path SELECT n, seen FROM r;
TABLE cycled;
--> (n int4, seen text)
--> 1 | n
--> 1 | y
CREATE VIEW dated AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n FROM r) CYCLE n SET seen TO date '2024-01-01' DEFAULT date '2000-01-01' USING path SELECT n, seen FROM r;
TABLE dated;
--> (n int4, seen date)
--> 1 | 2000-01-01
--> 1 | 2024-01-01
CREATE TABLE log (id int, note text DEFAULT 'none');
CREATE TABLE ruled (id int);
CREATE RULE logged AS ON INSERT TO ruled DO ALSO INSERT INTO log VALUES (NEW.id, DEFAULT);
CREATE RULE both_ways AS ON UPDATE TO ruled DO ALSO INSERT INTO log (id) SELECT 10 UNION SELECT 11;
INSERT INTO ruled VALUES (1), (2);
--> 2 rows
UPDATE ruled SET id = id + 1;
--> 2 rows
SELECT * FROM log ORDER BY 1;
--> (id int4, note text)
--> 1 | none
--> 2 | none
--> 10 | none
--> 11 | none
SELECT definition FROM pg_rules WHERE tablename = 'ruled' ORDER BY rulename;
--> (definition text)
--> CREATE RULE both_ways AS¶    ON UPDATE TO plpgsql_corners.ruled DO  INSERT INTO log (id)  SELECT 10¶        UNION¶         SELECT 11;
--> CREATE RULE logged AS¶    ON INSERT TO plpgsql_corners.ruled DO  INSERT INTO log (id, note)¶  VALUES (new.id, DEFAULT);
