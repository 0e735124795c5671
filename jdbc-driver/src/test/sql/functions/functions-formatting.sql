SELECT format('%s %I %L %%', 'a', 'B c', 'it''s'), format('%2$s %1$s %s', 1, 2),
    format('|%5s|%-5s|%*s|', 'a', 'b', -3, 'c'), format('%s%L', NULL, NULL), format(NULL);
--> a "B c" 'it''s' %|2 1 2||    a|b    |c  ||NULL|NULL
SELECT format('%s');
--> ERROR 22023
SELECT format('%d', 1);
--> ERROR 22023
SELECT format('%');
--> ERROR 22023
SELECT format('%I', NULL);
--> ERROR 22004
SELECT format('%0$s', 1);
--> ERROR 22023
SELECT quote_ident('a_1'), quote_ident('select'), quote_ident('a"b'), quote_ident('name'), quote_ident(''),
    quote_literal('a\b'), quote_literal(true), quote_nullable(NULL);
--> a_1|"select"|"a""b"|name|""|E'a\\b'|'true'|NULL
SELECT to_hex(-1), to_hex(-1::int8), to_bin(5), to_oct(8), pg_size_pretty(10239::int8), pg_size_pretty(123456789::int8);
--> ffffffff|ffffffffffffffff|101|10|10239 bytes|118 MB

-- Numbers
CREATE TABLE n (x numeric);
INSERT INTO n VALUES (0), (-0.1), (12), (-485.555), (1234.5), (1234567);
--> COUNT 6
SELECT to_char(x, '9999'), to_char(x, '9999.99'), to_char(x, '0999.9'), to_char(x, '9990.00') FROM n ORDER BY x;
-->  -486| -485.56|-0485.6| -485.56
-->     0|    -.10|-0000.1|   -0.10
-->     0|     .00| 0000.0|    0.00
-->    12|   12.00| 0012.0|   12.00
-->  1235| 1234.50| 1234.5| 1234.50
-->  ####| ####.##| ####.#| ####.##
SELECT to_char(x, 'FM9999.99'), to_char(x, 'FM9990.00'), to_char(x, 'FM0000'),
    to_char(x, 'FM999.909') FROM n ORDER BY x;
--> -485.56|-485.56|-0486|-485.555
--> -.1|-0.10|0000|-.10
--> 0.|0.00|0000|.00
--> 12.|12.00|0012|12.00
--> 1234.5|1234.50|1235|###.###
--> ####.##|####.##|####|###.###
SELECT to_char(x, '9,999.99'), to_char(x, 'FM9G999G990D00'), to_char(x, 'L9999'),
    to_char(x, '$9,999') FROM n ORDER BY x;
-->   -485.56|-485.56|  -486|$  -486
-->      -.10|-0.10|     0|$     0
-->       .00|0.00|     0|$     0
-->     12.00|12.00|    12|$    12
-->  1,234.50|1,234.50|  1235|$ 1,235
-->  #,###.##|1,234,567.00|  ####|$ #,###
SELECT to_char(x, 'S9999'), to_char(x, '9999S'), to_char(x, '9999.9S'), to_char(x, 'FMS9999.9') FROM n ORDER BY x;
-->  -486| 486-| 485.6-|-485.6
-->    +0|   0+|    .1-|-.1
-->    +0|   0+|    .0+|+0.
-->   +12|  12+|  12.0+|+12.
--> +1235|1235+|1234.5+|+1234.5
--> +####|####+|####.#+|+####.#
SELECT to_char(x, '9999MI'), to_char(x, 'MI9999'), to_char(x, 'SG9999'), to_char(x, 'PL9999') FROM n ORDER BY x;
-->  486-|- 486|- 486|  -486
--> '   0 '|    0|+   0|+    0
--> '   0 '|    0|+   0|+    0
--> '  12 '|   12|+  12|+   12
--> '1235 '| 1235|+1235|+ 1235
--> '#### '| ####|+####|+ ####
SELECT to_char(x, '9999PR'), to_char(x, 'FM9999PR'), to_char(x, 'FM9999MI'), to_char(x, '9999SG') FROM n ORDER BY x;
-->  <486>|<486>|486-| 486-
--> '    0 '|0|0|   0+
--> '    0 '|0|0|   0+
--> '   12 '|12|12|  12+
--> ' 1235 '|1235|1235|1235+
--> ' #### '|####|####|####+
SELECT to_char(x, '9999th'), to_char(x, 'RN'), to_char(x, 'FMrn'), to_char(x, '9999V99') FROM n ORDER BY x;
-->  -486|###############|###############| -48556
-->     0th|###############|###############|    -10
-->     0th|###############|###############|      0
-->    12th|            XII|xii|   1200
-->  1235th|        MCCXXXV|mccxxxv| 123450
-->  ####|###############|###############| ######
SELECT to_char(x, '9.99EEEE'), to_char(x, '.99'), to_char(x, '9999.'), to_char(x, '"a"9 9 9 9%') FROM n ORDER BY x;
--> -4.86e+02|-.##| -486|a  -4 8 6%
--> -1.00e-01|-.##|    0|a       0%
-->  0.00e+00| .##|    0|a       0%
-->  1.20e+01| .##|   12|a     1 2%
-->  1.23e+03| .##| 1235|a 1 2 3 5%
-->  1.23e+06| .##| ####.|a # # # #%
SELECT to_char(125, '999D9'), to_char(125.8::real, '999.99999'), to_char(2.5::float8, '9'),
    to_char('NaN'::float8, '9999'), to_char(1, '');
-->  125.0| 125.800| 2|  NaN|''
SELECT to_char(1, '9.9.9');
--> ERROR 42601
SELECT to_char(1, 'S9MI');
--> ERROR 42601
SELECT to_char(1, 'PR9');
--> ERROR 42601
SELECT to_number('12,454.8-', '99G999D9S');
--> -12454.8
SELECT to_number('$1,234.56', 'L9,999.99');
--> 1234.56
SELECT to_number('<12>', '99PR');
--> -12
SELECT to_number('-12.345', '99.99');
--> -12.34
SELECT to_number('1234', '9,999');
--> 1234
SELECT to_number('12345', '999');
--> 123
SELECT to_number('5.01-', 'FM9.999999MI');
--> -5.01
SELECT to_number('42nd', '99th');
--> 42
SELECT to_number('x', '9');
--> ERROR 22P02
SELECT to_number('XIV', 'RN');
--> 14
SELECT to_number('1234', '99V99');
--> 12.340000000000000000
SELECT to_number('  12', '9999');
--> 12
SELECT to_number('.5', '9.9');
--> 0.5

-- Dates and times
CREATE TABLE d (x timestamp);
INSERT INTO d VALUES ('2021-01-03 00:04:05.012345'), ('1999-09-22 13:00'), ('0044-03-11 12:00 BC');
--> COUNT 3
SELECT to_char(x, 'YYYY-MM-DD"T"HH24:MI:SS.MS US FF1 FF4 SSSS') FROM d ORDER BY x;
--> 0044-03-11T12:00:00.000 000000 0 0000 43200
--> 1999-09-22T13:00:00.000 000000 0 0000 46800
--> 2021-01-03T00:04:05.012 012345 0 0123 245
SELECT to_char(x, 'yyyy-mm-dd hh12:mi am P.M. BC a.d.') FROM d ORDER BY x;
--> 0044-03-11 12:00 pm P.M. BC b.c.
--> 1999-09-22 01:00 pm P.M. AD a.d.
--> 2021-01-03 12:04 am A.M. AD a.d.
SELECT to_char(x, 'MONTH Month mon DAY Day Dy RM rm.') FROM d ORDER BY x;
--> MARCH     March     mar MONDAY    Monday    Mon III  iii .
--> SEPTEMBER September sep WEDNESDAY Wednesday Wed IX   ix  .
--> JANUARY   January   jan SUNDAY    Sunday    Sun I    i   .
SELECT to_char(x, 'FMMonth FMDDth, FMYYYY FMDay FMHH:FMMI DDTH') FROM d ORDER BY x;
--> March 11th, 44 Monday 12:0 11TH
--> September 22nd, 1999 Wednesday 1:0 22ND
--> January 3rd, 2021 Sunday 12:4 03RD
SELECT to_char(x, 'Y,YYY YYY YY Y CC Q WW W DDD D J') FROM d ORDER BY x;
--> 0,044 044 44 4 -01 1 10 2 070 2 1705424
--> 1,999 999 99 9 20 3 38 4 265 4 2451444
--> 2,021 021 21 1 21 1 01 1 003 1 2459218
SELECT to_char(x, 'IYYY IYY IY I IW ID IDDD TZ OF') FROM d ORDER BY x;
--> 0044 044 44 4 11 1 071  +00
--> 1999 999 99 9 38 3 262  +00
--> 2020 020 20 0 53 7 371  +00
SELECT to_char(x, '') FROM d ORDER BY x;
--> NULL
--> NULL
--> NULL
SELECT to_char(INTERVAL '1 year 2 mons 3 days 27:04:05', 'YYYY MM DD HH24 HH MI SS'),
    to_char(TIME '13:04', 'HH:MI AM'), to_char(DATE '2024-01-02', 'DD TZ');
--> 0001 02 03 27 03 04 05|01:04 PM|02 UTC
SELECT to_char(INTERVAL '-1:02', 'HH24:MI');
--> -01:-02
SELECT to_char(INTERVAL '1 day', 'Day');
--> ERROR 22007
SELECT to_date('05 Dec 2000', 'DD Mon YYYY'), to_date('20240229', 'YYYYMMDD'), to_date('', 'YYYY');
--> 2000-12-05|2024-02-29|0001-01-01 BC
SELECT to_date('2023-02-29', 'YYYY-MM-DD');
--> ERROR 22008
SELECT to_timestamp('2024-1-2 3:4:5.6', 'YYYY-MM-DD HH24:MI:SS.MS');
--> 2024-01-02 03:04:05.6+00
SELECT to_timestamp('2024/01/02', 'YYYY-MM-DD HH24');
--> 2024-01-02 00:00:00+00
SELECT to_timestamp('  2000    JUN', 'YYYY MON');
--> 2000-06-01 00:00:00+00
SELECT to_timestamp('2000JUN', 'YYYY///MON');
--> 2000-06-01 00:00:00+00
SELECT to_timestamp('2000//JUN', 'YYYY/MON');
--> ERROR 22007
SELECT to_timestamp('2000  JUN', 'FXYYYY MON');
--> ERROR 22007
SELECT to_timestamp('69 12:30 am', 'YY HH:MI AM');
--> 2069-01-01 00:30:00+00
SELECT to_timestamp('70 1 PM', 'YY HH AM');
--> 1970-01-01 13:00:00+00
SELECT to_timestamp('2024 13', 'YYYY HH');
--> ERROR 22007
SELECT to_timestamp('2024 24', 'YYYY HH24');
--> ERROR 22008
SELECT to_timestamp('2024-01-02T03:04:05-05:30', 'YYYY-MM-DD"T"HH24:MI:SSOF');
--> 2024-01-02 08:34:05+00
SELECT to_timestamp('2024 +0530', 'YYYY TZHTZM');
--> 2023-12-31 18:30:00+00
SELECT to_timestamp('2024 -10', 'YYYY TZH');
--> 2024-01-01 10:00:00+00
SELECT to_timestamp('2024 EST', 'YYYY TZ');
--> 2024-01-01 05:00:00+00
SELECT to_timestamp('2006-42-4', 'IYYY-IW-ID');
--> 2006-10-19 00:00:00+00
SELECT to_timestamp('2006-42', 'YYYY-IW');
--> ERROR 22007
SELECT to_timestamp('2024 366', 'YYYY DDD');
--> 2024-12-31 00:00:00+00
SELECT to_timestamp('2023 366', 'YYYY DDD');
--> ERROR 22008
SELECT to_timestamp('2024 10', 'YYYY WW');
--> 2024-03-04 00:00:00+00
SELECT to_timestamp('2460000', 'J');
--> 2023-02-24 00:00:00+00
SELECT to_timestamp('Monday, March 4th 2024', 'Day, Month DDth YYYY');
--> 2024-03-04 00:00:00+00
SELECT to_timestamp('44 BC VIII', 'YYYY BC RM');
--> 0044-08-01 00:00:00+00 BC
SELECT to_timestamp('21 05', 'CC YY');
--> 2005-01-01 00:00:00+00
SELECT to_timestamp('2,024 3600', 'Y,YYY SSSS');
--> 2024-01-01 01:00:00+00
SELECT to_timestamp('2024 1.987', 'YYYY SS.FF2');
--> 2024-01-01 00:00:01.99+00
SELECT to_timestamp('20x4', 'YYYYMM');
--> ERROR 22007
SELECT to_timestamp('2024 1 2', 'YYYY MM MM');
--> ERROR 22007
SELECT to_timestamp('99999999999', 'YYYY');
--> ERROR 22008
SELECT to_char(n * INTERVAL '1 month 1 day 0.001 s', 'Q|DD|DDD|MS|US') FROM (VALUES (-5), (-1), (0), (4)) v (n);
--> -1|-5|-155|-05|-05000
--> 1|-1|-31|-01|-01000
--> 2|04|124|004|004000
--> |00|000|000|000000
