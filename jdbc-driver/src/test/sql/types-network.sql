-- Input and output
SELECT '198.51.100.7'::inet, '198.51.100.7/24'::inet, '172.16/12'::inet, '010.001.2.3./032'::inet, inet '::', inet '2001:DB8:0:0:1:0:0:1/64';
SELECT v::cidr, abbrev(v::cidr) FROM unnest('{9,129,130.1.2,200,224,225,241,0x0a8,0/0,172.16/12,10.1/24,10.0.0.1}'::text[]) v;
SELECT v::inet FROM unnest('{::1,1::,::2:3:4:5:6:7:8,1:0:1:1:1:1:1:1,::ffff:102:304,::1.2,::0.0.1.0,64:ff9b::1.2.3.4,1:0:0:2:0:0:0:3}'::text[]) v;
SELECT abbrev(v::cidr) FROM unnest('{::/0,::/128,a::/16,2001:db8::/32,2001:db8::/48,a:0:b::/64,::ffff:1.2.3.0/120,::1.2.0.0/112,::102}'::text[]) v;
SELECT 'localhost'::inet;
SELECT '10.1'::inet;
SELECT '1.2.3.256'::inet;
SELECT '1.2.3.4/33'::inet;
SELECT ' 1.2.3.4'::inet;
SELECT '1::2::3'::inet;
SELECT '1:2:3:4::5:6:7:8'::inet;
SELECT 'fe80::1%eth0'::inet;
SELECT '10.0.0.1/8'::cidr;
SELECT repeat('1:', 100000)::inet;
-- A cast to text always shows the prefix length.
SELECT a::text, a::varchar, 'x' || a, concat(a), text(a), to_json(a)::text, ARRAY[a]::text, ARRAY[a]::text[]::text, ROW(a)::text FROM (SELECT inet '10.0.0.1') t (a);
SELECT inet '10.1.2.3/16'::cidr, cidr(inet '::ff/124'), cidr '10.1.2.3'::inet, pg_typeof(coalesce(cidr '10/8', inet '::1'))::text;

-- Functions and operators
CREATE TABLE host (a inet PRIMARY KEY, n cidr);
CREATE INDEX ON host (n DESC);
INSERT INTO host SELECT v, v FROM unnest('{10.0.0.0/8,10.200.0.1/8,10.0.0.0/9,10.0.0.0,10.1.2.3/24,10.255.255.255,11.0.0.0,9.255.255.255,10.0.0.0/7,0.0.0.0/0,::/0,::ffff:10.0.0.1,2001:db8::7/32,2001:db8:1::}'::inet[]) v;
INSERT INTO host VALUES ('10.0.0.0/32');
-- @reopen
SELECT a, n, abbrev(a), host(a), family(a), masklen(a), network(a), broadcast(a), netmask(a), hostmask(a), ~a FROM host ORDER BY a;
SELECT a, a << x, a <<= x, a >> x, a >>= x, a && x, a < x, a = n FROM host, (SELECT cidr '10/8') t (x) ORDER BY n DESC, a;
SELECT min(a), max(a), max(n), count(DISTINCT n) FROM host;
SELECT count(*) FROM host x JOIN host y ON x.a = y.n;
SELECT set_masklen(inet '10.1.2.3/24', 8), set_masklen(cidr '10.1.2/24', 8), set_masklen(inet '::1/5', -1);
SELECT set_masklen(inet '10.1.2.3', 33);
SELECT inet '10.1.2.3/8' & '0.0.255.255/16', inet '10.0.0.0/8' | '0.0.0.9', inet '10.0.0.255/8' + 1, 2 + inet '::ffff', inet '::1:0' - 1, inet '1.0.0.0' - '2.0.0.0';
SELECT inet '255.255.255.255' + 1;
SELECT inet '::' - 1;
SELECT inet '::8000:0:0:0' - '::';
SELECT inet '::1' & '0.0.0.1';
SELECT inet_merge('10.1.2.3', '10.1.9.0/24'), inet_merge('10.0.0.0/8', '10.1.1.1'), inet_same_family('::1', '1.1.1.1');
SELECT inet_merge('::1', '1.1.1.1');

-- Searches of an index for subnets
INSERT INTO host SELECT inet '192.168.0.0' + i, inet '192.168.0.0' + i FROM generate_series(0, 600) i;
ANALYZE host;
SELECT a FROM host WHERE a <<= '10.9.9.9/8' ORDER BY a;
SELECT a FROM host WHERE '10.0.0.0/8' >> a OR a << '2001:db8::/32' ORDER BY a;
SELECT n FROM host WHERE n << '10.0.0.0/8' ORDER BY n DESC;
SELECT n FROM host WHERE n > inet '10.1.2.3/24' AND n < inet '11.0.0.1' ORDER BY n;
SELECT count(*) FROM host WHERE n = inet '10.1.2.3/24' OR a <<= NULL;
SELECT count(*) FROM host WHERE NOT a <<= '192.168.1.0/24';
SELECT v, (SELECT count(*) FROM host WHERE a <<= v) FROM unnest('{192.168.1/24,0/0,::/0,NULL}'::cidr[]) v;
DELETE FROM host WHERE a << '192.168.0.0/16';
ALTER TABLE host ALTER n TYPE inet, ALTER a TYPE text;
SELECT a, n FROM host WHERE n = '11.0.0.0';

-- MAC addresses
SELECT v::macaddr FROM unnest('{0A:1b:2c:3d:4e:5f,a-1b-2c-3d-4e-5f,0a1b2c:3d4e5f,0a1b.2c3d.4e5f," 0a1b2c3d4e5f "}'::text[]) v;
SELECT v::macaddr8 FROM unnest('{0a:1b:2c:3d:4e:5f,0a1b2c3d:4e5f6071,0a1b.2c3d.4e5f.6071}'::text[]) v;
SELECT '0a:1b-2c:3d:4e:5f'::macaddr;
SELECT '0a:1b-2c:3d:4e:5f'::macaddr8;
SELECT '100:0:0:0:0:0'::macaddr;
SELECT macaddr8 '0a1b2c3d4e5f6071'::macaddr;
SELECT trunc(m), ~m, m & 'ff0000ff0000', m | '000000ffffff', m::macaddr8::macaddr, macaddr8_set7bit(m), trunc(m::macaddr8), m < 'f00000000000'
    FROM (SELECT macaddr '081b2c3d4e5f') t (m);
