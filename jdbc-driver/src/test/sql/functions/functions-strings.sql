SELECT length('a😀b'), octet_length('a😀b'), bit_length('ab'), length('a'::char(3)), octet_length('a'::char(3)),
    ascii('😀'), ascii('');
--> 3|6|16|1|3|128512|0
SELECT upper('abc'), lower('ABC'), casefold('ABC'), initcap('hELLO wORLD o''neil 1st'), reverse('a😀b'), chr(128512);
--> ABC|abc|abc|Hello World O'Neil 1st|b😀a|😀
SELECT chr(0);
--> ERROR 54000
SELECT chr(-1);
--> ERROR 22023
SELECT chr(55296);
--> ERROR 54000
SELECT substring('a😀bcd' FROM 2 FOR 2), substr('abc', -1, 3), substr('abc', 5), substring('abc' FOR 2),
    substr('abc', 2, 2147483647);
--> 😀b|a|''|ab|bc
SELECT substr('abc', 1, -1);
--> ERROR 22011
SELECT left('abc', 2), left('abc', -1), left('abc', -5), right('abc', 2), right('abc', -1), right('abc', 0),
    right('abc', 9);
--> ab|ab|''|bc|bc|''|abc
SELECT position('b' IN '😀b'), strpos('abc', ''), strpos('abc', 'x'), starts_with('abc', 'ab'), 'abc' ^@ 'b',
    strpos(repeat('a', 90) || 'b', repeat('a', 40) || 'b');
--> 2|1|0|true|false|51
SELECT split_part('a,b,c', ',', 2), split_part('a,b,c', ',', -1), split_part('a,b', ',', 3),
    split_part('a,b', ',', -3), split_part('ab', '', 1);
--> b|c|''|''|ab
SELECT split_part('a', ',', 0);
--> ERROR 22023
SELECT trim('  a '), trim(BOTH 'xy' FROM 'xyaxy'), ltrim('  a '), rtrim('axx', 'x'), btrim('xx', 'x'),
    trim(LEADING FROM ' a');
--> a|a|'a '|a|''|a
SELECT lpad('a', 4, 'xy'), rpad('a', 4, 'xy'), lpad('abc', 2), lpad('a', -1), rpad('a', 3, ''), rpad('a', 2),
    repeat('ab', 2), repeat('a', -1);
--> xyxa|axyx|ab|''|a|'a '|abab|''
SELECT replace('aaa', 'aa', 'b'), replace('a', '', 'b'), translate('12345', '143', 'ax'),
    overlay('abcd' PLACING 'X' FROM 2 FOR 2), overlay('ab' PLACING 'XY' FROM 5);
--> ba|a|a2x5|aXd|abXY
SELECT overlay('a' PLACING 'b' FROM 0);
--> ERROR 22011
SELECT concat('a', NULL, 1, true, 1.50), concat(NULL), concat_ws(',', NULL, '', 'b'), concat_ws(NULL, 'a'),
    concat('a'::char(2), 'b');
--> a1t1.50|''|,b|NULL|a b
SELECT length(normalize('é', NFD)), 'é' IS NORMALIZED, unistr('\0041\+000042\u0043\\');
--> 2|true|ABC\
SELECT unistr('\12');
--> ERROR 42601
SELECT CAST('xy'::char(5) AS VARCHAR) || '!';
--> xy!
SELECT repeat('xx', 1000000000);
--> ERROR 54000
SELECT lpad('x', 2000000000);
--> ERROR 54000

-- Binary strings
SELECT '\x01'::bytea || '\xff', length('\x0102'::bytea), substr('\x010203'::bytea, 2, 1),
    position('\xff'::bytea IN '\x01ff'::bytea);
--> \x01ff|2|\x02|2
SELECT overlay('abc'::bytea PLACING 'X' FROM 2), btrim('\x000100'::bytea, '\x00'), ltrim('aab'::bytea, 'a'),
    reverse('\x01ff'::bytea), 'abc'::bytea LIKE 'a_c';
--> \x615863|\x01|\x62|\xff01|true
SELECT get_byte('\x01ff', 1), get_bit('\x0102'::bytea, 9), set_byte('\x0102', 0, 511), set_bit('\x01'::bytea, 7, 1),
    bit_count('\xff01'::bytea);
--> 255|1|\xff02|\x81|9
SELECT get_byte('\x01', 1);
--> ERROR 2202E
SELECT set_bit('\x01'::bytea, 0, 2);
--> ERROR 22023
SELECT encode('abc', 'hex'), encode('ab', 'base64'), encode('\x00415cff', 'escape'),
    encode(repeat('a', 57)::bytea, 'base64');
--> 616263|YWI=|\000A\\\377|YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh\n
SELECT decode('61 62', 'hex'), decode('YWI=', 'BASE64'), decode('a\000', 'escape');
--> \x6162|\x6162|\x6100
SELECT decode('6', 'hex');
--> ERROR 22023
SELECT decode('YWI', 'base64');
--> ERROR 22023
SELECT encode('a', 'x');
--> ERROR 22023
SELECT convert_to('é', 'LATIN1'), convert_from('\xc3a9', 'UTF8'), convert('\x80', 'WIN1252', 'UTF8');
--> \xe9|é|\xe282ac
SELECT convert_from('\xff', 'UTF8');
--> ERROR 22021
SELECT convert_to('😀', 'LATIN1');
--> ERROR 22P05
SELECT convert_to('a', 'nosuch');
--> ERROR 22023
SELECT md5('é'), md5('\x00'::bytea), crc32('abc'), crc32c('abc');
--> 66ddcd97cfdeabb2f6fb8a999b4bc76f|93b885adfe0da089cdf634904fd59f71|891568578|910901175
SELECT sha224('a'), sha256('a');
--> \xabd37534c7d9a2efb9465de931cd7055ffdb8879563ae98078d6d6d5|\xca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb
SELECT sha384('a'), sha512('a');
--> \x54a59b9f22b0b80880d8427e548b7c23abd873486e1f035dce9cd697e85175033caa88e6d57bc35efae0b5afd3145f31|\x1f40fc92da241694750979ee6cf582f2d5d7d28e18335de05abc54d0560e0f5302860c652bf08d560252aa5e74210546f369fbbbce8c12cfc7957b2652fe9a75
SELECT length('\xc3a4', 'UTF8'), length('\xc3a4', 'LATIN1');
--> 1|2
