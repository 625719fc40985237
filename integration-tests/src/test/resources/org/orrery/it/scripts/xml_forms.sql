-- The forms of SQL/XML.

create table part (id int, "the name" text, price numeric, xmlish bool);
insert into part values (1, 'a<b', 1.5, true), (2, null, 2, false);
--> 2 rows

-- Elements and forests.
select xmlelement(name part, xmlattributes(id, "the name", 'x"é' || chr(10) as "a:b"), price, '&', xmlelement(name "in ner", null)) from part order by id;
--> (xmlelement xml)
--> <part id="1" the_x0020_name="a&lt;b" a:b="x&quot;&#xE9;&#10;">1.5&amp;<in_x0020_ner/></part>
--> <part id="2" a:b="x&quot;&#xE9;&#10;">2&amp;<in_x0020_ner/></part>
select xmlforest(id, "the name", xmlish, price * 2 as "_x1") from part order by id;
--> (xmlforest xml)
--> <id>1</id><the_x0020_name>a&lt;b</the_x0020_name><_x0078_mlish>true</_x0078_mlish><_x005F_x1>3.0</_x005F_x1>
--> <id>2</id><_x0078_mlish>false</_x0078_mlish><_x005F_x1>4</_x005F_x1>
select xmlforest(null as a) is null, xmlelement(name ":a", ''), xmlelement(name a, xml '<b/>', array[1, null, 3]), xmlelement(name a, xmlattributes(xml '<b/>' as c));
--> (?column? bool, xmlelement xml, xmlelement xml, xmlelement xml)
--> t | <_x003A_a></_x003A_a> | <a><b/><element>1</element><element>3</element></a> | <a c="&lt;b/&gt;"/>
select xmlelement(name a, date '2020-01-02', ' ', timestamp '2020-01-02 03:04:05.5', ' ', timestamptz '2020-01-02 03:04:05+02', ' ', bytea 'bar', ' ', interval '1 day');
--> (xmlelement xml)
--> <a>2020-01-02 2020-01-02T03:04:05.5 2020-01-02T01:04:05+00:00 YmFy 1 day</a>
set xmlbinary = hex;
select xmlelement(name a, bytea 'bar');
--> (xmlelement xml)
--> <a>626172</a>
reset xmlbinary;
select xmlelement(name a, timestamp 'infinity');
--> ERROR | 22008 | timestamp out of range
--> detail: XML does not support infinite timestamp values.
select xmlelement(name a, xmlattributes(1));
--> ERROR | 42601 | unnamed XML attribute value must be a column reference
--> position: 41
select xmlelement(name a, xmlattributes(1 as b, 2 as b));
--> ERROR | 42601 | XML attribute name "b" appears more than once
--> position: 49
select xmlforest(1);
--> ERROR | 42601 | unnamed XML element value must be a column reference
--> position: 18
select xmlelement(name parts, xmlagg(xmlelement(name p, id) order by id desc)) from part;
--> (xmlelement xml)
--> <parts><p>2</p><p>1</p></parts>

-- Concatenation, instructions and declarations.
select xmlconcat('<a/>', null, 'text'), xmlconcat(null) is null, xmlconcat('<?xml version="1.1"?><a/>', '<?xml version="1.1" standalone="no"?><b/>');
--> (xmlconcat xml, ?column? bool, xmlconcat xml)
--> <a/>text | t | <?xml version="1.1"?><a/><b/>
select xmlconcat(1, 2);
--> ERROR | 42804 | argument of XMLCONCAT must be type xml, not type integer
--> position: 18
select xmlpi(name php), xmlpi(name php, '  echo 1;'), xmlpi(name php, null) is null, xmlpi(name "a b", 'x');
--> (xmlpi xml, xmlpi xml, ?column? bool, xmlpi xml)
--> <?php?> | <?php echo 1;?> | t | <?a_x0020_b x?>
select xmlpi(name xml);
--> ERROR | 42601 | invalid XML processing instruction
--> detail: XML processing instruction target name cannot be "xml".
select xmlpi(name a, 'b?>');
--> ERROR | 2200T | invalid XML processing instruction
--> detail: XML processing instruction cannot contain "?>".
select xmlroot('<a/>', version '2.0'), xmlroot('<a/>', version no value, standalone yes), xmlroot('<?xml version="1.1" standalone="yes"?><a/>', version no value);
--> (xmlroot xml, xmlroot xml, xmlroot xml)
--> <?xml version="2.0"?><a/> | <?xml version="1.0" standalone="yes"?><a/> | <?xml version="1.0" standalone="yes"?><a/>
select xmlroot('<?xml version="1.1" standalone="yes"?><a/>', version no value, standalone no value), xmlroot('<a/>', version '1.0', standalone no);
--> (xmlroot xml, xmlroot xml)
--> <a/> | <?xml version="1.0" standalone="no"?><a/>

-- Parsing and serializing.
select xmlparse(content 'a<b/>'), xmlparse(document '<a>b</a>' preserve whitespace), xmlparse(content null) is null;
--> (xmlparse xml, xmlparse xml, ?column? bool)
--> a<b/> | <a>b</a> | t
select xmlserialize(content 'a<b/>' as char(8)), xmlserialize(document '<a/>' as text), pg_typeof(xmlserialize(content '' as varchar));
--> (xmlserialize bpchar, xmlserialize text, pg_typeof regtype)
--> «a<b/>   » | <a/> | character varying
select xmlserialize(document 'a' as text);
--> ERROR | 2200L | not an XML document
select xmlserialize(content 'abc' as varchar(2));
--> ERROR | 22001 | value too long for type character varying(2)
select xmlserialize(content '1' as int);
--> ERROR | 42846 | cannot cast XMLSERIALIZE result to integer
--> position: 8
select xml '<a/>' is document, xml 'a' is document, xml '<a/><b/>' is not document, null is document;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | f | t | NULL
set xmloption = document;
select xml_is_well_formed('a');
--> (xml_is_well_formed bool)
--> f
reset xmloption;

-- Paths.
select xmlexists('//b[. = 2]' passing by ref '<a><b>1</b><b>2</b></a>'), xmlexists('/c' passing '<a/>' by value);
--> (xmlexists bool, xmlexists bool)
--> t | f
select xpath('//x:b', '<a xmlns:p="u" xmlns:q="v"><p:b z="1" a="2"><q:c/></p:b></a>', array[['x', 'u']]);
--> (xpath _xml)
--> {"<p:b xmlns:p=\"u\" xmlns:q=\"v\" z=\"1\" a=\"2\"><q:c/></p:b>"}
select xpath('//comment() | //processing-instruction()', '<a><!-- c --><?p i?></a>'), xpath('/', '<a/>'), xpath('1 div 4', '<a/>');
--> (xpath _xml, xpath _xml, xpath _xml)
--> {"<!-- c -->","<?p i?>"} | {"<a/>¶"} | {0.25}

-- XMLTABLE.
create table doc (body xml);
insert into doc values ('<r><i id="1"><n>one</n><s u="km">7</s></i><i id="2"><n>t<b>w</b>o &amp;</n><n2/></i></r>'), (null);
--> 2 rows
select t.* from doc, xmltable('/r/i' passing body columns id int path '@id', place for ordinality, n text not null, size float8 path 's' default -1, whole xml path 'n', has_s int path 'boolean(s)', unit varchar(2) path 's/@u') t order by id;
--> (id int4, place int4, n text, size float8, whole xml, has_s int4, unit varchar)
--> 1 | 1 | one | 7 | <n>one</n> | 1 | km
--> 2 | 2 | two & | -1 | <n>t<b>w</b>o &amp;</n> | 0 | NULL
select * from xmltable(xmlnamespaces('urn:u' as x), '/x:r/x:i' passing '<r xmlns="urn:u"><i><a>1</a></i></r>' columns a int path 'x:a') as t(b);
--> (b int4)
--> 1
select xmltable.* from xmltable('/r' passing '<r><a>1</a><a>2</a></r>' columns a xml, c text path 'count(a)');
--> (a xml, c text)
--> <a>1</a><a>2</a> | 2
select * from xmltable('/r' passing '<r><a>1</a><a>2</a></r>' columns a int);
--> ERROR | 21000 | more than one value returned by column XPath expression
select * from xmltable('/r' passing '<r/>' columns a int not null);
--> ERROR | 22004 | null is not allowed in column "a"
select * from xmltable('/r' passing '<r><a>x</a></r>' columns a int);
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
select * from xmltable('' passing '<r/>' columns a int);
--> ERROR | 22000 | row path filter must not be empty string
select * from xmltable(null passing '<r/>' columns a int);
--> ERROR | 22004 | row filter expression must not be null
select * from xmltable(xmlnamespaces(default 'u'), '/r' passing '<r/>' columns a int);
--> ERROR | 0A000 | DEFAULT namespace is not supported
select * from xmltable('/r' passing '<r/>' columns a int, a text);
--> ERROR | 42601 | column name "a" is not unique
--> position: 59
select * from xmltable('/r' passing '<r/>' columns a int path 'a' path 'b');
--> ERROR | 42601 | only one PATH value per column is allowed
--> position: 67

-- Views keep the forms.
create view shown as select xmlelement(name p, xmlattributes(id), xmlforest(price)) as e, xmlserialize(content xmlconcat(xmlpi(name a), xmlroot(xmlparse(content 'x'), version '1.1')) as text) as s from part;
create view items as select t.* from doc, lateral xmltable('/r/i' passing body columns id int path '@id' not null, o for ordinality, n text default 'none') t;
alter table part rename id to number;
alter table doc rename body to text;
select * from shown order by e::text;
--> (e xml, s text)
--> <p id="1"><price>1.5</price></p> | <?a?>x
--> <p id="2"><price>2</price></p> | <?a?>x
select * from items order by id;
--> (id int4, o int4, n text)
--> 1 | 1 | one
--> 2 | 2 | two &

-- Rows as XML.
select query_to_xml('select * from part order by 1', true, false, ''), table_to_xml('part', false, true, 'urn:p');
--> (query_to_xml xml, table_to_xml xml)
--> «<table xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">¶¶<row>¶  <number>1</number>¶  <the_x0020_name>a&lt;b</the_x0020_name>¶  <price>1.5</price>¶  <_x0078_mlish>true</_x0078_mlish>¶</row>¶¶<row>¶  <number>2</number>¶  <the_x0020_name xsi:nil="true"/>¶  <price>2</price>¶  <_x0078_mlish>false</_x0078_mlish>¶</row>¶¶</table>¶» | «<part xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns="urn:p">¶  <number>1</number>¶  <the_x0020_name>a&lt;b</the_x0020_name>¶  <price>1.5</price>¶  <_x0078_mlish>true</_x0078_mlish>¶</part>¶¶<part xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns="urn:p">¶  <number>2</number>¶  <price>2</price>¶  <_x0078_mlish>false</_x0078_mlish>¶</part>¶¶»
select (xpath('/row/c/text()', query_to_xml('select count(*) as c from part', false, true, '')))[1]::text::int;
--> (xpath int4)
--> 2
begin;
declare c cursor for select price from part order by 1;
select cursor_to_xml('c', 1, false, false, ''), cursor_to_xml('c', 5, false, true, '');
--> (cursor_to_xml xml, cursor_to_xml xml)
--> «<table xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">¶¶<row>¶  <price>1.5</price>¶</row>¶¶</table>¶» | «<row xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">¶  <price>2</price>¶</row>¶¶»
commit;

-- Their descriptions, and whole schemas. The database's name is part of the names of types.
create domain short as varchar(5);
create table sorts (a int2, b int8, c short, d char(2), e numeric, f float4, g timetz, h timestamp, i date, j bool, k bytea, l xml, m int[]);
select replace(table_to_xmlschema('sorts', true, false, 'urn:s')::text, current_database(), '');
--> (replace text)
--> <xsd:schema¶    xmlns:xsd="http://www.w3.org/2001/XMLSchema"¶    targetNamespace="urn:s"¶    elementFormDefault="qualified">¶¶<xsd:simpleType name="SMALLINT">¶  <xsd:restriction base="xsd:short">¶    <xsd:maxInclusive value="32767"/>¶    <xsd:minInclusive value="-32768"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="BIGINT">¶  <xsd:restriction base="xsd:long">¶    <xsd:maxInclusive value="9223372036854775807"/>¶    <xsd:minInclusive value="-9223372036854775808"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="Domain.._x0078_ml_forms.short">¶  <xsd:restriction base="VARCHAR_5"/>¶</xsd:simpleType>¶¶<xsd:simpleType name="CHAR">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="NUMERIC">¶</xsd:simpleType>¶¶<xsd:simpleType name="REAL">¶  <xsd:restriction base="xsd:float"></xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="TIME_WTZ">¶  <xsd:restriction base="xsd:time">¶    <xsd:pattern value="\p{Nd}{2}:\p{Nd}{2}:\p{Nd}{2}(.\p{Nd}+)?(\+|-)\p{Nd}{2}:\p{Nd}{2}"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="TIMESTAMP">¶  <xsd:restriction base="xsd:dateTime">¶    <xsd:pattern value="\p{Nd}{4}-\p{Nd}{2}-\p{Nd}{2}T\p{Nd}{2}:\p{Nd}{2}:\p{Nd}{2}(.\p{Nd}+)?"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="DATE">¶  <xsd:restriction base="xsd:date">¶    <xsd:pattern value="\p{Nd}{4}-\p{Nd}{2}-\p{Nd}{2}"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="BOOLEAN">¶  <xsd:restriction base="xsd:boolean"></xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="UDT..pg_catalog.bytea">¶  <xsd:restriction base="xsd:base64Binary">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:complexType mixed="true">¶  <xsd:sequence>¶    <xsd:any name="element" minOccurs="0" maxOccurs="unbounded" processContents="skip"/>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:simpleType name="UDT..pg_catalog._int4">¶</xsd:simpleType>¶¶<xsd:simpleType name="VARCHAR">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:complexType name="RowType.._x0078_ml_forms.sorts">¶  <xsd:sequence>¶    <xsd:element name="a" type="SMALLINT" nillable="true"></xsd:element>¶    <xsd:element name="b" type="BIGINT" nillable="true"></xsd:element>¶    <xsd:element name="c" type="Domain.._x0078_ml_forms.short" nillable="true"></xsd:element>¶    <xsd:element name="d" type="CHAR" nillable="true"></xsd:element>¶    <xsd:element name="e" type="NUMERIC" nillable="true"></xsd:element>¶    <xsd:element name="f" type="REAL" nillable="true"></xsd:element>¶    <xsd:element name="g" type="TIME_WTZ" nillable="true"></xsd:element>¶    <xsd:element name="h" type="TIMESTAMP" nillable="true"></xsd:element>¶    <xsd:element name="i" type="DATE" nillable="true"></xsd:element>¶    <xsd:element name="j" type="BOOLEAN" nillable="true"></xsd:element>¶    <xsd:element name="k" type="UDT..pg_catalog.bytea" nillable="true"></xsd:element>¶    <xsd:element name="l" type="XML" nillable="true"></xsd:element>¶    <xsd:element name="m" type="UDT..pg_catalog._int4" nillable="true"></xsd:element>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:complexType name="TableType.._x0078_ml_forms.sorts">¶  <xsd:sequence>¶    <xsd:element name="row" type="RowType.._x0078_ml_forms.sorts" minOccurs="0" maxOccurs="unbounded"/>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:element name="sorts" type="TableType.._x0078_ml_forms.sorts"/>¶¶</xsd:schema>
select query_to_xml_and_xmlschema('select 1 as a', false, false, 'urn:s'), query_to_xmlschema('select now()', true, true, '');
--> (query_to_xml_and_xmlschema xml, query_to_xmlschema xml)
--> «<table xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns="urn:s" xsi:schemaLocation="urn:s #">¶¶<xsd:schema¶    xmlns:xsd="http://www.w3.org/2001/XMLSchema"¶    targetNamespace="urn:s"¶    elementFormDefault="qualified">¶¶<xsd:simpleType name="INTEGER">¶  <xsd:restriction base="xsd:int">¶    <xsd:maxInclusive value="2147483647"/>¶    <xsd:minInclusive value="-2147483648"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:complexType name="RowType">¶  <xsd:sequence>¶    <xsd:element name="a" type="INTEGER" minOccurs="0"></xsd:element>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:complexType name="TableType">¶  <xsd:sequence>¶    <xsd:element name="row" type="RowType" minOccurs="0" maxOccurs="unbounded"/>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:element name="table" type="TableType"/>¶¶</xsd:schema>¶¶<row>¶  <a>1</a>¶</row>¶¶</table>¶» | <xsd:schema¶    xmlns:xsd="http://www.w3.org/2001/XMLSchema">¶¶<xsd:simpleType name="TIMESTAMP_WTZ">¶  <xsd:restriction base="xsd:dateTime">¶    <xsd:pattern value="\p{Nd}{4}-\p{Nd}{2}-\p{Nd}{2}T\p{Nd}{2}:\p{Nd}{2}:\p{Nd}{2}(.\p{Nd}+)?(\+|-)\p{Nd}{2}:\p{Nd}{2}"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:complexType name="RowType">¶  <xsd:sequence>¶    <xsd:element name="now" type="TIMESTAMP_WTZ" nillable="true"></xsd:element>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:element name="row" type="RowType"/>¶¶</xsd:schema>
drop view shown, items;
select replace(schema_to_xml_and_xmlschema(current_schema(), true, true, '')::text, current_database(), '');
--> (replace text)
--> «<_x0078_ml_forms xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="#">¶¶<xsd:schema¶    xmlns:xsd="http://www.w3.org/2001/XMLSchema">¶¶<xsd:complexType mixed="true">¶  <xsd:sequence>¶    <xsd:any name="element" minOccurs="0" maxOccurs="unbounded" processContents="skip"/>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:simpleType name="INTEGER">¶  <xsd:restriction base="xsd:int">¶    <xsd:maxInclusive value="2147483647"/>¶    <xsd:minInclusive value="-2147483648"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="UDT..pg_catalog.text">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="NUMERIC">¶</xsd:simpleType>¶¶<xsd:simpleType name="BOOLEAN">¶  <xsd:restriction base="xsd:boolean"></xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="SMALLINT">¶  <xsd:restriction base="xsd:short">¶    <xsd:maxInclusive value="32767"/>¶    <xsd:minInclusive value="-32768"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="BIGINT">¶  <xsd:restriction base="xsd:long">¶    <xsd:maxInclusive value="9223372036854775807"/>¶    <xsd:minInclusive value="-9223372036854775808"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="Domain.._x0078_ml_forms.short">¶  <xsd:restriction base="VARCHAR_5"/>¶</xsd:simpleType>¶¶<xsd:simpleType name="CHAR">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="REAL">¶  <xsd:restriction base="xsd:float"></xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="TIME_WTZ">¶  <xsd:restriction base="xsd:time">¶    <xsd:pattern value="\p{Nd}{2}:\p{Nd}{2}:\p{Nd}{2}(.\p{Nd}+)?(\+|-)\p{Nd}{2}:\p{Nd}{2}"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="TIMESTAMP">¶  <xsd:restriction base="xsd:dateTime">¶    <xsd:pattern value="\p{Nd}{4}-\p{Nd}{2}-\p{Nd}{2}T\p{Nd}{2}:\p{Nd}{2}:\p{Nd}{2}(.\p{Nd}+)?"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="DATE">¶  <xsd:restriction base="xsd:date">¶    <xsd:pattern value="\p{Nd}{4}-\p{Nd}{2}-\p{Nd}{2}"/>¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="UDT..pg_catalog.bytea">¶  <xsd:restriction base="xsd:base64Binary">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:simpleType name="UDT..pg_catalog._int4">¶</xsd:simpleType>¶¶<xsd:simpleType name="VARCHAR">¶  <xsd:restriction base="xsd:string">¶  </xsd:restriction>¶</xsd:simpleType>¶¶<xsd:complexType name="SchemaType.._x0078_ml_forms">¶  <xsd:sequence>¶    <xsd:element name="doc" type="RowType.._x0078_ml_forms.doc" minOccurs="0" maxOccurs="unbounded"/>¶    <xsd:element name="part" type="RowType.._x0078_ml_forms.part" minOccurs="0" maxOccurs="unbounded"/>¶    <xsd:element name="sorts" type="RowType.._x0078_ml_forms.sorts" minOccurs="0" maxOccurs="unbounded"/>¶  </xsd:sequence>¶</xsd:complexType>¶¶<xsd:element name="_x0078_ml_forms" type="SchemaType.._x0078_ml_forms"/>¶¶</xsd:schema>¶¶<doc>¶  <text><r><i id="1"><n>one</n><s u="km">7</s></i><i id="2"><n>t<b>w</b>o &amp;</n><n2/></i></r></text>¶</doc>¶¶<doc>¶  <text xsi:nil="true"/>¶</doc>¶¶¶<part>¶  <number>1</number>¶  <the_x0020_name>a&lt;b</the_x0020_name>¶  <price>1.5</price>¶  <_x0078_mlish>true</_x0078_mlish>¶</part>¶¶<part>¶  <number>2</number>¶  <the_x0020_name xsi:nil="true"/>¶  <price>2</price>¶  <_x0078_mlish>false</_x0078_mlish>¶</part>¶¶¶¶</_x0078_ml_forms>¶»
select schema_to_xml(current_schema(), false, false, 'urn:s');
--> (schema_to_xml xml)
--> «<_x0078_ml_forms xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns="urn:s">¶¶<doc>¶¶<row>¶  <text><r><i id="1"><n>one</n><s u="km">7</s></i><i id="2"><n>t<b>w</b>o &amp;</n><n2/></i></r></text>¶</row>¶¶<row>¶</row>¶¶</doc>¶¶<part>¶¶<row>¶  <number>1</number>¶  <the_x0020_name>a&lt;b</the_x0020_name>¶  <price>1.5</price>¶  <_x0078_mlish>true</_x0078_mlish>¶</row>¶¶<row>¶  <number>2</number>¶  <price>2</price>¶  <_x0078_mlish>false</_x0078_mlish>¶</row>¶¶</part>¶¶<sorts>¶¶</sorts>¶¶</_x0078_ml_forms>¶»
select xml_is_well_formed('text <!DOCTYPE a><a/>');
--> (xml_is_well_formed bool)
--> f
create view written as select xmlelement(name a, xmlattributes('b' as c), 'd'), xmlexists('/a' passing '<a/>');
select pg_get_viewdef('written');
--> (pg_get_viewdef text)
--> « SELECT XMLELEMENT(NAME a, XMLATTRIBUTES('b' AS c), 'd') AS "xmlelement",¶    XMLEXISTS(('/a'::text) PASSING ('<a/>'::xml)) AS "xmlexists";»
select * from written;
--> (xmlelement xml, xmlexists bool)
--> <a c="b">d</a> | t

-- CDATA sections are texts, wherever they are.
SELECT xpath('//text()', '<a><b><![CDATA[<]]></b>x<![CDATA[y]]></a>');
--> (xpath _xml)
--> {<![CDATA[<]]>,x,<![CDATA[y]]>}
-- Sections that follow one another are one text, which is how "]]>" is written.
SELECT t, x, a FROM XMLTABLE('/a' PASSING '<a><b><![CDATA[x]]]]><![CDATA[>y]]></b>s<![CDATA[]]><![CDATA[z]]>t<![CDATA[]]><?p?></a>'
  COLUMNS t text PATH 'b/text()', x xml PATH 'b/text()', a xml PATH '.');
--> (t text, x xml, a xml)
--> x]]>y | <![CDATA[x]]]]><![CDATA[>y]]> | <a><b><![CDATA[x]]]]><![CDATA[>y]]></b>s<![CDATA[z]]>t<![CDATA[]]><?p?></a>
-- Paths that only go down, from the root and from a row.
SELECT p, xpath(p, '<r id="0">t<a id="1" n:id="5" xmlns:n="urn:u">x<b>1</b>y<n:b>2</n:b><!--c--><b>3<c/>4</b></a><a xmlns="urn:u"><b>5</b></a><a><b><![CDATA[<6>]]></b><text>7</text></a></r>', '{{p, urn:u}}')::text
FROM unnest('{/r/a/b, /r/a/b/text(), /r/*/b[2], /r/a[2]/text, /r/p:a/p:b, /r/a/p:*, /r/a/@id, /r/a/@p:id, /r/a/@id/text(), /r/a/text()/b, /r/./a[1]/text(), /r/a[3], /r/a/@xmlns, /a, /@id, ../r, /../r}'::text[]) p;
--> (p text, xpath text)
--> /r/a/b | {<b>1</b>,<b>3<c/>4</b>,<b><![CDATA[<6>]]></b>}
--> /r/a/b/text() | {1,3,4,<![CDATA[<6>]]>}
--> /r/*/b[2] | {<b>3<c/>4</b>}
--> /r/a[2]/text | {<text>7</text>}
--> /r/p:a/p:b | {"<b xmlns=\"urn:u\">5</b>"}
--> /r/a/p:* | {"<n:b xmlns:n=\"urn:u\">2</n:b>"}
--> /r/a/@id | {1}
--> /r/a/@p:id | {5}
--> /r/a/@id/text() | {}
--> /r/a/text()/b | {}
--> /r/./a[1]/text() | {x,y}
--> /r/a[3] | {}
--> /r/a/@xmlns | {}
--> /a | {}
--> /@id | {}
--> ../r | {}
--> /../r | {}
SELECT * FROM XMLTABLE('/r/a' PASSING '<r n="9"><a id="1"><b>x<c>y</c></b></a><a><b/>z</a></r>'
  COLUMNS id int PATH '@id', b text, own text PATH '.', inside xml PATH 'b/c', above int PATH '/r/@n', parent int PATH '../@n', words text PATH 'text()');
--> (id int4, b text, own text, inside xml, above int4, parent int4, words text)
--> 1 | xy | xy | <c>y</c> | 9 | 9 | NULL
--> NULL | «» | z | NULL | 9 | 9 | z
SELECT * FROM XMLTABLE('/r/a/@id' PASSING '<r><a id="1"/></r>' COLUMNS id int PATH '.', b text);
--> (id int4, b text)
--> 1 | NULL
SELECT count(*), sum(id) FROM XMLTABLE('/r/a' PASSING (SELECT xmlelement(name r, xmlagg(xmlelement(name a, xmlforest(g AS id)))) FROM generate_series(1, 20000) g) COLUMNS id int);
--> (count int8, sum int8)
--> 20000 | 200010000

CREATE TABLE column_path (n serial, path text);
INSERT INTO column_path (path) VALUES ('count(b)'), ('b[@k="x"]'), ('b[last()]'), ('concat(@id, "/..", b)'), ('name()'),
  ('normalize-space(.)'), ('sum(.//c)'), ('count(@*)'), ('count(descendant-or-self::*)'), ('p:d[1]/@p:e | p:d[2]'), ('self::a[@id=2]'),
  ('.//text()'), ('b[c > 1]/c'), ('@id * 2'), ('@id */r/@n'), ('@id div/r/@n'), ('1 - /r/@n'), ('count(//b)'), ('count(../a)'), ('b[/r/@n = 4]'),
  ('count(preceding-sibling::a)'), ('count(b/ancestor :: *)'), ('lang("de")'), ('string(b/../../@n)'), ('b and (/r)'), ('count(*/*)'), ('(b)[1]//c');
--> 27 rows
SELECT path, string_agg(coalesce(v::text, '-'), ' ; ' ORDER BY o) FROM column_path, XMLTABLE(XMLNAMESPACES('u' AS p), '/r/a' PASSING
  '<r n="4" xml:lang="de" xmlns:p="u">t<a id="8"><b k="x">y<c>1</c></b><b><c>2</c></b></a>u<a id="2" xmlns:q="v"><p:d p:e="f"/> z <![CDATA[<]]></a><a id="4"/></r>'
  COLUMNS o FOR ORDINALITY, v xml PATH path) GROUP BY n, path ORDER BY n;
--> (path text, string_agg text)
--> count(b) | 2 ; 0 ; 0
--> b[@k="x"] | <b k="x">y<c>1</c></b> ; - ; -
--> b[last()] | <b><c>2</c></b> ; - ; -
--> concat(@id, "/..", b) | 8/..y1 ; 2/.. ; 4/..
--> name() | a ; a ; a
--> normalize-space(.) | «y12 ; z &lt; ; »
--> sum(.//c) | 3 ; 0 ; 0
--> count(@*) | 1 ; 1 ; 1
--> count(descendant-or-self::*) | 5 ; 2 ; 1
--> p:d[1]/@p:e ¦ p:d[2] | - ; f ; -
--> self::a[@id=2] | - ; <a xmlns:q="v" xmlns:p="u" id="2"><p:d p:e="f"/> z <![CDATA[<]]></a> ; -
--> .//text() | y12 ;  z <![CDATA[<]]> ; -
--> b[c > 1]/c | <c>2</c> ; - ; -
--> @id * 2 | 16 ; 4 ; 8
--> @id */r/@n | 32 ; 8 ; 16
--> @id div/r/@n | 2 ; 0.5 ; 1
--> 1 - /r/@n | -3 ; -3 ; -3
--> count(//b) | 2 ; 2 ; 2
--> count(../a) | 3 ; 3 ; 3
--> b[/r/@n = 4] | <b k="x">y<c>1</c></b><b><c>2</c></b> ; - ; -
--> count(preceding-sibling::a) | 0 ; 1 ; 2
--> count(b/ancestor :: *) | 2 ; 0 ; 0
--> lang("de") | true ; true ; true
--> string(b/../../@n) | «4 ;  ; »
--> b and (/r) | true ; false ; false
--> count(*/*) | 2 ; 0 ; 0
--> (b)[1]//c | <c>1</c> ; - ; -
SELECT * FROM XMLTABLE('//*' PASSING '<r><a><a/></a>x<b/></r>' COLUMNS below int PATH 'count(.//*)', whole xml PATH '/r', before int PATH 'count(preceding::*)');
--> (below int4, whole xml, before int4)
--> 3 | <r><a><a/></a>x<b/></r> | 0
--> 1 | <r><a><a/></a>x<b/></r> | 0
--> 0 | <r><a><a/></a>x<b/></r> | 0
--> 0 | <r><a><a/></a>x<b/></r> | 2
SELECT count(*), sum(id), sum(n) FROM XMLTABLE('/r/a' PASSING (SELECT xmlelement(name r, xmlagg(xmlelement(name a, xmlforest(g AS id)))) FROM generate_series(1, 5000) g) COLUMNS id int PATH 'id[. > 2]', n int PATH 'string-length(id)');
--> (count int8, sum int8, sum int8)
--> 5000 | 12502497 | 18893
