-- Input and output
SELECT '198.51.100.7'::inet, '198.51.100.7/24'::inet, '172.16/12'::inet, '010.001.2.3./032'::inet, inet '::', inet '2001:DB8:0:0:1:0:0:1/64';
--> 198.51.100.7|198.51.100.7/24|172.16.0.0/12|10.1.2.3|::|2001:db8::1:0:0:1/64
SELECT v::cidr, abbrev(v::cidr) FROM unnest('{9,129,130.1.2,200,224,225,241,0x0a8,0/0,172.16/12,10.1/24,10.0.0.1}'::text[]) v;
--> 0.0.0.0/0|0/0
--> 10.0.0.1/32|10.0.0.1/32
--> 10.1.0.0/24|10.1.0/24
--> 10.128.0.0/16|10.128/16
--> 129.0.0.0/16|129.0/16
--> 130.1.2.0/24|130.1.2/24
--> 172.16.0.0/12|172.16/12
--> 200.0.0.0/24|200.0.0/24
--> 224.0.0.0/4|224/4
--> 225.0.0.0/8|225/8
--> 241.0.0.0/32|241.0.0.0/32
--> 9.0.0.0/8|9/8
SELECT v::inet FROM unnest('{::1,1::,::2:3:4:5:6:7:8,1:0:1:1:1:1:1:1,::ffff:102:304,::1.2,::0.0.1.0,64:ff9b::1.2.3.4,1:0:0:2:0:0:0:3}'::text[]) v;
--> 0:2:3:4:5:6:7:8
--> 1:0:0:2::3
--> 1:0:1:1:1:1:1:1
--> 1::
--> 64:ff9b::102:304
--> ::1
--> ::1.2.0.0
--> ::100
--> ::ffff:1.2.3.4
SELECT abbrev(v::cidr) FROM unnest('{::/0,::/128,a::/16,2001:db8::/32,2001:db8::/48,a:0:b::/64,::ffff:1.2.3.0/120,::1.2.0.0/112,::102}'::text[]) v;
--> 2001:db8/32
--> 2001:db8::/48
--> :.1.2/128
--> ::/0
--> ::/128
--> ::1.2/112
--> ::ffff:1.2.3/120
--> a::/16
--> a::b:0/64
SELECT 'localhost'::inet;
--> ERROR 22P02
SELECT '10.1'::inet;
--> ERROR 22P02
SELECT '1.2.3.256'::inet;
--> ERROR 22P02
SELECT '1.2.3.4/33'::inet;
--> ERROR 22P02
SELECT ' 1.2.3.4'::inet;
--> ERROR 22P02
SELECT '1::2::3'::inet;
--> ERROR 22P02
SELECT '1:2:3:4::5:6:7:8'::inet;
--> ERROR 22P02
SELECT 'fe80::1%eth0'::inet;
--> ERROR 22P02
SELECT '10.0.0.1/8'::cidr;
--> ERROR 22P02
SELECT repeat('1:', 100000)::inet;
--> ERROR 22P02
-- A cast to text always shows the prefix length.
SELECT a::text, a::varchar, 'x' || a, concat(a), text(a), to_json(a)::text, ARRAY[a]::text, ARRAY[a]::text[]::text, ROW(a)::text FROM (SELECT inet '10.0.0.1') t (a);
--> 10.0.0.1/32|10.0.0.1/32|x10.0.0.1/32|10.0.0.1|10.0.0.1/32|"10.0.0.1"|{10.0.0.1}|{10.0.0.1/32}|(10.0.0.1)
SELECT inet '10.1.2.3/16'::cidr, cidr(inet '::ff/124'), cidr '10.1.2.3'::inet, pg_typeof(coalesce(cidr '10/8', inet '::1'))::text;
--> 10.1.0.0/16|::f0/124|10.1.2.3|inet

-- Functions and operators
CREATE TABLE host (a inet PRIMARY KEY, n cidr);
CREATE INDEX ON host (n DESC);
INSERT INTO host SELECT v, v FROM unnest('{10.0.0.0/8,10.200.0.1/8,10.0.0.0/9,10.0.0.0,10.1.2.3/24,10.255.255.255,11.0.0.0,9.255.255.255,10.0.0.0/7,0.0.0.0/0,::/0,::ffff:10.0.0.1,2001:db8::7/32,2001:db8:1::}'::inet[]) v;
--> COUNT 14
INSERT INTO host VALUES ('10.0.0.0/32');
--> ERROR 23505
-- @reopen
SELECT a, n, abbrev(a), host(a), family(a), masklen(a), network(a), broadcast(a), netmask(a), hostmask(a), ~a FROM host ORDER BY a;
--> 0.0.0.0/0|0.0.0.0/0|0.0.0.0/0|0.0.0.0|4|0|0.0.0.0/0|255.255.255.255/0|0.0.0.0|255.255.255.255|255.255.255.255/0
--> 9.255.255.255|9.255.255.255/32|9.255.255.255|9.255.255.255|4|32|9.255.255.255/32|9.255.255.255|255.255.255.255|0.0.0.0|246.0.0.0
--> 10.0.0.0/7|10.0.0.0/7|10.0.0.0/7|10.0.0.0|4|7|10.0.0.0/7|11.255.255.255/7|254.0.0.0|1.255.255.255|245.255.255.255/7
--> 10.0.0.0/8|10.0.0.0/8|10.0.0.0/8|10.0.0.0|4|8|10.0.0.0/8|10.255.255.255/8|255.0.0.0|0.255.255.255|245.255.255.255/8
--> 10.200.0.1/8|10.0.0.0/8|10.200.0.1/8|10.200.0.1|4|8|10.0.0.0/8|10.255.255.255/8|255.0.0.0|0.255.255.255|245.55.255.254/8
--> 10.0.0.0/9|10.0.0.0/9|10.0.0.0/9|10.0.0.0|4|9|10.0.0.0/9|10.127.255.255/9|255.128.0.0|0.127.255.255|245.255.255.255/9
--> 10.0.0.0|10.0.0.0/32|10.0.0.0|10.0.0.0|4|32|10.0.0.0/32|10.0.0.0|255.255.255.255|0.0.0.0|245.255.255.255
--> 10.1.2.3/24|10.1.2.0/24|10.1.2.3/24|10.1.2.3|4|24|10.1.2.0/24|10.1.2.255/24|255.255.255.0|0.0.0.255|245.254.253.252/24
--> 10.255.255.255|10.255.255.255/32|10.255.255.255|10.255.255.255|4|32|10.255.255.255/32|10.255.255.255|255.255.255.255|0.0.0.0|245.0.0.0
--> 11.0.0.0|11.0.0.0/32|11.0.0.0|11.0.0.0|4|32|11.0.0.0/32|11.0.0.0|255.255.255.255|0.0.0.0|244.255.255.255
--> ::/0|::/0|::/0|::|6|0|::/0|ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff/0|::|ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff|ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff/0
--> ::ffff:10.0.0.1|::ffff:10.0.0.1/128|::ffff:10.0.0.1|::ffff:10.0.0.1|6|128|::ffff:10.0.0.1/128|::ffff:10.0.0.1|ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff|::|ffff:ffff:ffff:ffff:ffff:0:f5ff:fffe
--> 2001:db8::7/32|2001:db8::/32|2001:db8::7/32|2001:db8::7|6|32|2001:db8::/32|2001:db8:ffff:ffff:ffff:ffff:ffff:ffff/32|ffff:ffff::|::ffff:ffff:ffff:ffff:ffff:ffff|dffe:f247:ffff:ffff:ffff:ffff:ffff:fff8/32
--> 2001:db8:1::|2001:db8:1::/128|2001:db8:1::|2001:db8:1::|6|128|2001:db8:1::/128|2001:db8:1::|ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff|::|dffe:f247:fffe:ffff:ffff:ffff:ffff:ffff
SELECT a, a << x, a <<= x, a >> x, a >>= x, a && x, a < x, a = n FROM host, (SELECT cidr '10/8') t (x) ORDER BY n DESC, a;
--> 2001:db8:1::|false|false|false|false|false|false|true
--> 2001:db8::7/32|false|false|false|false|false|false|false
--> ::ffff:10.0.0.1|false|false|false|false|false|false|true
--> ::/0|false|false|false|false|false|false|true
--> 11.0.0.0|false|false|false|false|false|false|true
--> 10.255.255.255|true|true|false|false|true|false|true
--> 10.1.2.3/24|true|true|false|false|true|false|false
--> 10.0.0.0|true|true|false|false|true|false|true
--> 10.0.0.0/9|true|true|false|false|true|false|true
--> 10.0.0.0/8|false|true|false|true|true|false|true
--> 10.200.0.1/8|false|true|false|true|true|false|false
--> 10.0.0.0/7|false|false|true|true|true|true|true
--> 9.255.255.255|false|false|false|false|false|true|true
--> 0.0.0.0/0|false|false|true|true|true|true|true
SELECT min(a), max(a), max(n), count(DISTINCT n) FROM host;
--> 0.0.0.0/0|2001:db8:1::|2001:db8:1::|13
SELECT count(*) FROM host x JOIN host y ON x.a = y.n;
--> 12
SELECT set_masklen(inet '10.1.2.3/24', 8), set_masklen(cidr '10.1.2/24', 8), set_masklen(inet '::1/5', -1);
--> 10.1.2.3/8|10.0.0.0/8|::1
SELECT set_masklen(inet '10.1.2.3', 33);
--> ERROR 22023
SELECT inet '10.1.2.3/8' & '0.0.255.255/16', inet '10.0.0.0/8' | '0.0.0.9', inet '10.0.0.255/8' + 1, 2 + inet '::ffff', inet '::1:0' - 1, inet '1.0.0.0' - '2.0.0.0';
--> 0.0.2.3/16|10.0.0.9|10.0.1.0/8|::0.1.0.1|::ffff|-16777216
SELECT inet '255.255.255.255' + 1;
--> ERROR 22003
SELECT inet '::' - 1;
--> ERROR 22003
SELECT inet '::8000:0:0:0' - '::';
--> ERROR 22003
SELECT inet '::1' & '0.0.0.1';
--> ERROR 22023
SELECT inet_merge('10.1.2.3', '10.1.9.0/24'), inet_merge('10.0.0.0/8', '10.1.1.1'), inet_same_family('::1', '1.1.1.1');
--> 10.1.0.0/20|10.0.0.0/8|false
SELECT inet_merge('::1', '1.1.1.1');
--> ERROR 22023

-- Searches of an index for subnets
INSERT INTO host SELECT inet '192.168.0.0' + i, inet '192.168.0.0' + i FROM generate_series(0, 600) i;
--> COUNT 601
ANALYZE host;
SELECT a FROM host WHERE a <<= '10.9.9.9/8' ORDER BY a;
--> 10.0.0.0/8
--> 10.200.0.1/8
--> 10.0.0.0/9
--> 10.0.0.0
--> 10.1.2.3/24
--> 10.255.255.255
SELECT a FROM host WHERE '10.0.0.0/8' >> a OR a << '2001:db8::/32' ORDER BY a;
--> 10.0.0.0/9
--> 10.0.0.0
--> 10.1.2.3/24
--> 10.255.255.255
--> 2001:db8:1::
SELECT n FROM host WHERE n << '10.0.0.0/8' ORDER BY n DESC;
--> 10.255.255.255/32
--> 10.1.2.0/24
--> 10.0.0.0/32
--> 10.0.0.0/9
SELECT n FROM host WHERE n > inet '10.1.2.3/24' AND n < inet '11.0.0.1' ORDER BY n;
--> 10.255.255.255/32
--> 11.0.0.0/32
SELECT count(*) FROM host WHERE n = inet '10.1.2.3/24' OR a <<= NULL;
--> 0
SELECT count(*) FROM host WHERE NOT a <<= '192.168.1.0/24';
--> 359
SELECT v, (SELECT count(*) FROM host WHERE a <<= v) FROM unnest('{192.168.1/24,0/0,::/0,NULL}'::cidr[]) v;
--> 0.0.0.0/0|611
--> 192.168.1.0/24|256
--> ::/0|4
--> NULL|0
DELETE FROM host WHERE a << '192.168.0.0/16';
--> COUNT 601
ALTER TABLE host ALTER n TYPE inet, ALTER a TYPE text;
SELECT a, n FROM host WHERE n = '11.0.0.0';
--> 11.0.0.0/32|11.0.0.0

-- MAC addresses
SELECT v::macaddr FROM unnest('{0A:1b:2c:3d:4e:5f,a-1b-2c-3d-4e-5f,0a1b2c:3d4e5f,0a1b.2c3d.4e5f," 0a1b2c3d4e5f "}'::text[]) v;
--> 0a:1b:2c:3d:4e:5f
--> 0a:1b:2c:3d:4e:5f
--> 0a:1b:2c:3d:4e:5f
--> 0a:1b:2c:3d:4e:5f
--> 0a:1b:2c:3d:4e:5f
SELECT v::macaddr8 FROM unnest('{0a:1b:2c:3d:4e:5f,0a1b2c3d:4e5f6071,0a1b.2c3d.4e5f.6071}'::text[]) v;
--> 0a:1b:2c:3d:4e:5f:60:71
--> 0a:1b:2c:3d:4e:5f:60:71
--> 0a:1b:2c:ff:fe:3d:4e:5f
SELECT '0a:1b-2c:3d:4e:5f'::macaddr;
--> ERROR 22P02
SELECT '0a:1b-2c:3d:4e:5f'::macaddr8;
--> ERROR 22P02
SELECT '100:0:0:0:0:0'::macaddr;
--> ERROR 22003
SELECT macaddr8 '0a1b2c3d4e5f6071'::macaddr;
--> ERROR 22003
SELECT trunc(m), ~m, m & 'ff0000ff0000', m | '000000ffffff', m::macaddr8::macaddr, macaddr8_set7bit(m), trunc(m::macaddr8), m < 'f00000000000'
    FROM (SELECT macaddr '081b2c3d4e5f') t (m);
--> 08:1b:2c:00:00:00|f7:e4:d3:c2:b1:a0|08:00:00:3d:00:00|08:1b:2c:ff:ff:ff|08:1b:2c:3d:4e:5f|0a:1b:2c:ff:fe:3d:4e:5f|08:1b:2c:00:00:00:00:00|true
