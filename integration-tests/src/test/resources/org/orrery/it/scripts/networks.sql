-- inet, cidr, macaddr: forms, order, operators, functions.

SELECT '192.168.1.5'::inet, '192.168.1.5/24'::inet, '192.168.1.0/24'::cidr, '10'::cidr, '10.1'::cidr, '::1'::inet, '2001:db8::ff00:42:8329/64'::inet, '::ffff:1.2.3.4'::inet;
--> (inet inet, inet inet, cidr cidr, cidr cidr, cidr cidr, inet inet, inet inet, inet inet)
--> 192.168.1.5 | 192.168.1.5/24 | 192.168.1.0/24 | 10.0.0.0/8 | 10.1.0.0/16 | ::1 | 2001:db8::ff00:42:8329/64 | ::ffff:1.2.3.4
SELECT '192.168.1.5/24'::cidr;
--> ERROR | 22P02 | invalid cidr value: "192.168.1.5/24"
--> position: 8
--> detail: Value has bits set to right of mask.
SELECT '192.168.1.300'::inet;
--> ERROR | 22P02 | invalid input syntax for type inet: "192.168.1.300"
--> position: 8
SELECT '192.168.1.5/33'::inet;
--> ERROR | 22P02 | invalid input syntax for type inet: "192.168.1.5/33"
--> position: 8
SELECT 'abc'::inet;
--> ERROR | 22P02 | invalid input syntax for type inet: "abc"
--> position: 8
SELECT '1:2:3'::inet;
--> ERROR | 22P02 | invalid input syntax for type inet: "1:2:3"
--> position: 8
SELECT host('192.168.1.5/24'), text('192.168.1.5'::inet), family('::1'), masklen('192.168.1.5/24'), network('192.168.1.5/24'), netmask('192.168.1.5/24'), hostmask('192.168.1.5/23'), broadcast('192.168.1.5/24'), abbrev('10.1.0.0/16'::cidr), abbrev('10.1.0.0/32'::inet);
--> (host text, text text, family int4, masklen int4, network cidr, netmask inet, hostmask inet, broadcast inet, abbrev text, abbrev text)
--> 192.168.1.5 | 192.168.1.5/32 | 6 | 24 | 192.168.1.0/24 | 255.255.255.0 | 0.0.1.255 | 192.168.1.255/24 | 10.1/16 | 10.1.0.0
SELECT set_masklen('192.168.1.5/24'::inet, 16), set_masklen('192.168.1.0/24'::cidr, 16), inet_merge('192.168.1.5/24', '192.168.2.5/24'), inet_same_family('192.168.1.5/24', '::1');
--> (set_masklen inet, set_masklen cidr, inet_merge cidr, inet_same_family bool)
--> 192.168.1.5/16 | 192.168.0.0/16 | 192.168.0.0/22 | f
SELECT set_masklen('192.168.1.5/24'::inet, 40);
--> ERROR | 22023 | invalid mask length: 40
SELECT '192.168.1.5'::inet << '192.168.1/24', '192.168.1/24'::inet <<= '192.168.1/24', '192.168.1/24'::inet >> '192.168.1.5', '192.168.1/24'::inet >>= '192.168.1/24', '192.168.1/24'::inet && '192.168.1.80/28';
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | t | t | t
SELECT '192.168.1.5'::inet + 10, '192.168.1.5'::inet - 10, '192.168.1.5'::inet - '192.168.1.1', ~ '192.168.1.5'::inet, '192.168.1.5'::inet & '0.0.0.255', '192.168.1.5'::inet | '0.0.0.255';
--> (?column? inet, ?column? inet, ?column? int8, ?column? inet, ?column? inet, ?column? inet)
--> 192.168.1.15 | 192.168.0.251 | 4 | 63.87.254.250 | 0.0.0.5 | 192.168.1.255
SELECT '255.255.255.255'::inet + 1;
--> ERROR | 22003 | result is out of range
CREATE TABLE hosts (a inet PRIMARY KEY, n cidr, m macaddr);
INSERT INTO hosts VALUES ('10.0.0.2', '10/8', '08:00:2b:01:02:03'), ('10.0.0.10/24', '10.0.0/24', '08-00-2b-01-02-04'), ('10.0.0.1', null, '08002b:010205'), ('::1', '::/0', '0800.2b01.0206'), ('9.255.0.0/16', '9/8', '08002b010207');
--> 5 rows
INSERT INTO hosts VALUES ('10.0.0.2');
--> ERROR | 23505 | duplicate key value violates unique constraint "hosts_pkey"
--> detail: Key (a)=(10.0.0.2) already exists.
--> schema: networks
--> table: hosts
--> constraint: hosts_pkey
INSERT INTO hosts VALUES ('10.0.0.3', null, 'xx:00:2b:01:02:03');
--> ERROR | 22P02 | invalid input syntax for type macaddr: "xx:00:2b:01:02:03"
--> position: 45
SELECT * FROM hosts ORDER BY a;
--> (a inet, n cidr, m macaddr)
--> 9.255.0.0/16 | 9.0.0.0/8 | 08:00:2b:01:02:07
--> 10.0.0.10/24 | 10.0.0.0/24 | 08:00:2b:01:02:04
--> 10.0.0.1 | NULL | 08:00:2b:01:02:05
--> 10.0.0.2 | 10.0.0.0/8 | 08:00:2b:01:02:03
--> ::1 | ::/0 | 08:00:2b:01:02:06
SELECT * FROM hosts ORDER BY n, a;
--> (a inet, n cidr, m macaddr)
--> 9.255.0.0/16 | 9.0.0.0/8 | 08:00:2b:01:02:07
--> 10.0.0.2 | 10.0.0.0/8 | 08:00:2b:01:02:03
--> 10.0.0.10/24 | 10.0.0.0/24 | 08:00:2b:01:02:04
--> ::1 | ::/0 | 08:00:2b:01:02:06
--> 10.0.0.1 | NULL | 08:00:2b:01:02:05
SELECT max(a), min(a) FROM hosts;
--> (max inet, min inet)
--> ::1 | 9.255.0.0/16
SELECT a FROM hosts WHERE a << '10.0.0.0/24' ORDER BY a;
--> (a inet)
--> 10.0.0.1
--> 10.0.0.2
SELECT a FROM hosts WHERE a = '10.0.0.2';
--> (a inet)
--> 10.0.0.2
SELECT a FROM hosts WHERE a > '10.0.0.2' ORDER BY a;
--> (a inet)
--> ::1
SELECT m, trunc(m), m > '08:00:2b:01:02:04', ~m, m & '00:00:00:ff:ff:ff' FROM hosts ORDER BY m;
--> (m macaddr, trunc macaddr, ?column? bool, ?column? macaddr, ?column? macaddr)
--> 08:00:2b:01:02:03 | 08:00:2b:00:00:00 | f | f7:ff:d4:fe:fd:fc | 00:00:00:01:02:03
--> 08:00:2b:01:02:04 | 08:00:2b:00:00:00 | f | f7:ff:d4:fe:fd:fb | 00:00:00:01:02:04
--> 08:00:2b:01:02:05 | 08:00:2b:00:00:00 | t | f7:ff:d4:fe:fd:fa | 00:00:00:01:02:05
--> 08:00:2b:01:02:06 | 08:00:2b:00:00:00 | t | f7:ff:d4:fe:fd:f9 | 00:00:00:01:02:06
--> 08:00:2b:01:02:07 | 08:00:2b:00:00:00 | t | f7:ff:d4:fe:fd:f8 | 00:00:00:01:02:07
SELECT family(a), count(*) FROM hosts GROUP BY 1 ORDER BY 1;
--> (family int4, count int8)
--> 4 | 4
--> 6 | 1
SELECT n::inet, a::cidr, a::text, n::text, a || '!' FROM hosts ORDER BY a;
--> ERROR | 42702 | ORDER BY "a" is ambiguous
--> position: 73
SELECT array_agg(a ORDER BY a), to_json(array_agg(m ORDER BY m)) FROM hosts;
--> (array_agg _inet, to_json json)
--> {9.255.0.0/16,10.0.0.10/24,10.0.0.1,10.0.0.2,::1} | ["08:00:2b:01:02:03","08:00:2b:01:02:04","08:00:2b:01:02:05","08:00:2b:01:02:06","08:00:2b:01:02:07"]
SELECT '1.2.3.4::1'::inet;
--> ERROR | 22P02 | invalid input syntax for type inet: "1.2.3.4::1"
--> position: 8
