-- Text input and output of each type.

SELECT 't'::boolean::text;
--> true
SELECT 'TRUE'::boolean::text;
--> true
SELECT ' yes '::boolean::text;
--> true
SELECT 'of'::boolean::text;
--> false
SELECT 'o'::boolean::text;
--> ERROR 22P02
SELECT '1'::boolean::text;
--> true
SELECT '2'::boolean::text;
--> ERROR 22P02
SELECT ''::boolean::text;
--> ERROR 22P02

SELECT '32767'::smallint::text;
--> 32767
SELECT '32768'::smallint::text;
--> ERROR 22003
SELECT '-32768'::smallint::text;
--> -32768
SELECT ' +1 '::smallint::text;
--> 1

SELECT '1_000'::integer::text;
--> 1000
SELECT '1__0'::integer::text;
--> ERROR 22P02
SELECT '_1'::integer::text;
--> ERROR 22P02
SELECT '0x1F'::integer::text;
--> 31
SELECT '-0b101'::integer::text;
--> -5
SELECT '0o17'::integer::text;
--> 15
SELECT '0x'::integer::text;
--> ERROR 22P02
SELECT '1.0'::integer::text;
--> ERROR 22P02
SELECT '1e2'::integer::text;
--> ERROR 22P02
SELECT ''::integer::text;
--> ERROR 22P02
SELECT '- 1'::integer::text;
--> ERROR 22P02
SELECT '2147483648'::integer::text;
--> ERROR 22003

SELECT '-9223372036854775808'::bigint::text;
--> -9223372036854775808
SELECT '9223372036854775808'::bigint::text;
--> ERROR 22003

SELECT '3.450'::numeric::text;
--> 3.450
SELECT '-0.0'::numeric::text;
--> 0.0
SELECT '.5'::numeric::text;
--> 0.5
SELECT '5.'::numeric::text;
--> 5
SELECT '.'::numeric::text;
--> ERROR 22P02
SELECT '1e3'::numeric::text;
--> 1000
SELECT '1.50e-3'::numeric::text;
--> 0.00150
SELECT '1_0.0_1'::numeric::text;
--> 10.01
SELECT '0xff'::numeric::text;
--> 255
SELECT '1e'::numeric::text;
--> ERROR 22P02
SELECT '1e131072'::numeric::text;
--> ERROR 22003
SELECT '1e99999999999'::numeric::text;
--> ERROR 22003
SELECT 'abc'::numeric::text;
--> ERROR 22P02

SELECT '1.005'::numeric(5,2)::text;
--> 1.01
SELECT '-1.005'::numeric(5,2)::text;
--> -1.01
SELECT '999.994'::numeric(5,2)::text;
--> 999.99
SELECT '999.995'::numeric(5,2)::text;
--> ERROR 22003
SELECT '0.001'::numeric(5,2)::text;
--> 0.00
SELECT '0.005'::numeric(5,2)::text;
--> 0.01

SELECT '0.1'::real::text;
--> 0.1
SELECT '1e6'::real::text;
--> 1e+06
SELECT '123456'::real::text;
--> 123456
SELECT '1234567'::real::text;
--> 1.234567e+06
SELECT '1e-5'::real::text;
--> 1e-05
SELECT '3.5e38'::real::text;
--> ERROR 22003
SELECT '1e-50'::real::text;
--> ERROR 22003
SELECT 'nan'::real::text;
--> NaN
SELECT '-inf'::real::text;
--> -Infinity
SELECT '-0'::real::text;
--> -0
SELECT '16777217'::real::text;
--> 1.6777216e+07

SELECT '1e15'::float8::text;
--> 1e+15
SELECT '123456789012345'::float8::text;
--> 123456789012345
SELECT '0.0001'::float8::text;
--> 0.0001
SELECT '0.00001'::float8::text;
--> 1e-05
SELECT '1e100'::float8::text;
--> 1e+100
SELECT '1e309'::float8::text;
--> ERROR 22003
SELECT '1e-400'::float8::text;
--> ERROR 22003
SELECT 'Infinity'::float8::text;
--> Infinity
SELECT '1d'::float8::text;
--> ERROR 22P02
SELECT '1_0'::float8::text;
--> ERROR 22P02
SELECT '0.30000000000000004'::float8::text;
--> 0.30000000000000004

SELECT '\x00FF'::bytea::text;
--> \x00ff
SELECT '\x 00 ff'::bytea::text;
--> \x00ff
SELECT '\x0'::bytea::text;
--> ERROR 22023
SELECT '\xzz'::bytea::text;
--> ERROR 22023
SELECT 'abc'::bytea::text;
--> \x616263
SELECT 'a\\b\001'::bytea::text;
--> \x615c6201
SELECT '\9'::bytea::text;
--> ERROR 22P02
SELECT '\400'::bytea::text;
--> ERROR 22P02
SELECT 'é'::bytea::text;
--> \xc3a9
SELECT ''::bytea::text;
--> \x
SELECT '\x'::bytea::text;
--> \x

SELECT 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'::uuid::text;
--> a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
SELECT '{a0eebc999c0b4ef8bb6d6bb9bd380a11}'::uuid::text;
--> a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
SELECT 'a0ee-bc99-9c0b-4ef8-bb6d-6bb9-bd38-0a11'::uuid::text;
--> a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
SELECT '1-1-1-1-1'::uuid::text;
--> ERROR 22P02
SELECT '{a0eebc999c0b4ef8bb6d6bb9bd380a11'::uuid::text;
--> ERROR 22P02

SELECT '1999-01-08'::date::text;
--> 1999-01-08
SELECT '1999-1-8'::date::text;
--> 1999-01-08
SELECT '1999/1/8'::date::text;
--> 1999-01-08
SELECT '1999.01.08'::date::text;
--> 1999-01-08
SELECT 'January 8, 1999'::date::text;
--> 1999-01-08
SELECT '1/8/1999'::date::text;
--> 1999-01-08
SELECT '1/18/99'::date::text;
--> 1999-01-18
SELECT '18/1/1999'::date::text;
--> ERROR 22008
SELECT '01/02/03'::date::text;
--> 2003-01-02
SELECT '1999-Jan-08'::date::text;
--> 1999-01-08
SELECT 'Jan-08-1999'::date::text;
--> 1999-01-08
SELECT '08-Jan-1999'::date::text;
--> 1999-01-08
SELECT '08-JAN-99'::date::text;
--> 1999-01-08
SELECT '8 Sept 1999'::date::text;
--> 1999-09-08
SELECT '1999 Jan 8'::date::text;
--> 1999-01-08
SELECT '08Jan1999'::date::text;
--> 1999-01-08
SELECT '19990108'::date::text;
--> 1999-01-08
SELECT '990108'::date::text;
--> 1999-01-08
SELECT '1999.008'::date::text;
--> 1999-01-08
SELECT 'J2451187'::date::text;
--> 1999-01-08
SELECT 'January 8, 99 BC'::date::text;
--> 0099-01-08 BC
SELECT '0001-01-01 BC'::date::text;
--> 0001-01-01 BC
SELECT '0000-01-01'::date::text;
--> ERROR 22008
SELECT '10000-01-01'::date::text;
--> 10000-01-01
SELECT '5874898-01-01'::date::text;
--> ERROR 22008
SELECT '4714-11-23 BC'::date::text;
--> ERROR 22008
SELECT '2023-02-29'::date::text;
--> ERROR 22008
SELECT '2024-13-01'::date::text;
--> ERROR 22008
SELECT '2024-02-29 23:00+05'::date::text;
--> 2024-02-29
SELECT '2024-02-29 +01'::date::text;
--> 2024-02-29
SELECT '2024-02-29+01'::date::text;
--> 2024-02-29
SELECT 'epoch'::date::text;
--> 1970-01-01
SELECT 'infinity'::date::text;
--> infinity
SELECT '-infinity'::date::text;
--> -infinity
SELECT '2024-02'::date::text;
--> ERROR 22007
SELECT '2024'::date::text;
--> ERROR 22007
SELECT ''::date::text;
--> ERROR 22007
SELECT '12:00'::date::text;
--> ERROR 22007
SELECT 'soon'::date::text;
--> ERROR 22007
SELECT 'Friday, 8 January 1999'::date::text;
--> 1999-01-08
SELECT '1999 01 08'::date::text;
--> 1999-01-08
SELECT '2024-01-0110:00'::date::text;
--> ERROR 22007

SELECT '04:05:06.789'::time::text;
--> 04:05:06.789
SELECT '04:05'::time::text;
--> 04:05:00
SELECT '040506'::time::text;
--> 04:05:06
SELECT '0405'::time::text;
--> 04:05:00
SELECT '4:05 PM'::time::text;
--> 16:05:00
SELECT '12:00 AM'::time::text;
--> 00:00:00
SELECT '12:00pm'::time::text;
--> 12:00:00
SELECT '13:00 PM'::time::text;
--> ERROR 22008
SELECT '04:05:06-08'::time::text;
--> 04:05:06
SELECT '04:05:06 PST'::time::text;
--> 04:05:06
SELECT '2003-04-12 04:05:06 America/New_York'::time::text;
--> 04:05:06
SELECT '24:00'::time::text;
--> 24:00:00
SELECT '24:00:01'::time::text;
--> ERROR 22008
SELECT '23:59:60'::time::text;
--> 24:00:00
SELECT '23:60'::time::text;
--> ERROR 22008
SELECT '23:59:59.9999999'::time::text;
--> 24:00:00
SELECT 'allballs'::time::text;
--> 00:00:00
SELECT 'T04:05'::time::text;
--> 04:05:00
SELECT '12'::time::text;
--> ERROR 22007
SELECT '2024-01-01'::time::text;
--> ERROR 22007
SELECT 'infinity'::time::text;
--> ERROR 22007
SELECT '04:05.5'::time::text;
--> 00:04:05.5

SELECT '10:00:00.25'::time(1)::text;
--> 10:00:00.3
SELECT '23:59:59.96'::time(1)::text;
--> 24:00:00

SELECT '2024-02-29T12:30:15.1234567'::timestamp::text;
--> 2024-02-29 12:30:15.123457
SELECT '2024-02-29 24:00'::timestamp::text;
--> 2024-03-01 00:00:00
SELECT '2024-02-29 12:00+05'::timestamp::text;
--> 2024-02-29 12:00:00
SELECT '20240229T123015'::timestamp::text;
--> 2024-02-29 12:30:15
SELECT '20240229 123015'::timestamp::text;
--> 2024-02-29 12:30:15
SELECT 'Mon Feb 10 17:32:01 1997 PST'::timestamp::text;
--> 1997-02-10 17:32:01
SELECT 'Feb 10 1997 5:32PM'::timestamp::text;
--> 1997-02-10 17:32:00
SELECT '0099-01-08 04:05 BC'::timestamp::text;
--> 0099-01-08 04:05:00 BC
SELECT '2024-02-29'::timestamp::text;
--> 2024-02-29 00:00:00
SELECT '2024-02-29 25:00'::timestamp::text;
--> ERROR 22008
SELECT '2024-02-29 12'::timestamp::text;
--> ERROR 22007
SELECT '300000-01-01'::timestamp::text;
--> ERROR 22008
SELECT 'infinity'::timestamp::text;
--> infinity
SELECT 'epoch'::timestamp::text;
--> 1970-01-01 00:00:00

SELECT '2024-12-31 23:59:59.5'::timestamp(0)::text;
--> 2025-01-01 00:00:00
SELECT '1969-12-31 23:59:59.5'::timestamp(0)::text;
--> 1969-12-31 23:59:59
SELECT '-infinity'::timestamp(0)::text;
--> -infinity

SELECT '2024-07-01 12:00+02'::timestamptz::text;
--> 2024-07-01 10:00:00+00
SELECT '2024-07-01 12:00 -0530'::timestamptz::text;
--> 2024-07-01 17:30:00+00
SELECT '2024-07-01 12:00-530'::timestamptz::text;
--> 2024-07-01 17:30:00+00
SELECT '2024-07-01 12:00+05:30:15'::timestamptz::text;
--> 2024-07-01 06:29:45+00
SELECT '2024-07-01T12:00:00Z'::timestamptz::text;
--> 2024-07-01 12:00:00+00
SELECT '2024-07-01 12:00 europe/berlin'::timestamptz::text;
--> 2024-07-01 10:00:00+00
SELECT '2024-07-01 12:00 CET'::timestamptz::text;
--> 2024-07-01 11:00:00+00
SELECT '2024-07-01 12:00 EDT'::timestamptz::text;
--> 2024-07-01 16:00:00+00
SELECT '2024-07-01 12:00 UTC+3'::timestamptz::text;
--> 2024-07-01 15:00:00+00
SELECT '2024-07-01 12:00+16'::timestamptz::text;
--> ERROR 22009
SELECT '2024-07-01 12:00 Mars/Base'::timestamptz::text;
--> ERROR 22023
SELECT '2024-07-01 12:00 xyz'::timestamptz::text;
--> ERROR 22007
SELECT '2024-03-31 02:30 Europe/Berlin'::timestamptz::text;
--> 2024-03-31 01:30:00+00
SELECT '2024-10-27 02:30 Europe/Berlin'::timestamptz::text;
--> 2024-10-27 01:30:00+00
SELECT 'Mon, 1 Jul 2024 12:00:00 GMT'::timestamptz::text;
--> 2024-07-01 12:00:00+00

SELECT '1 year 2 months 3 days 4 hours 5 minutes 6.5 seconds'::interval::text;
--> 1 year 2 mons 3 days 04:05:06.5
SELECT '1-2'::interval::text;
--> 1 year 2 mons
SELECT '-1-2 +3 -4:05:06'::interval::text;
--> -1 years -2 mons +3 days -04:05:06
SELECT '3 4:05:06'::interval::text;
--> 3 days 04:05:06
SELECT '-3 4:05:06'::interval::text;
--> -3 days +04:05:06
SELECT '1-12'::interval::text;
--> ERROR 22015
SELECT '1.5 years'::interval::text;
--> 1 year 6 mons
SELECT '1.75 months'::interval::text;
--> 1 mon 22 days 12:00:00
SELECT '1.5 weeks'::interval::text;
--> 10 days 12:00:00
SELECT '-1.5 days'::interval::text;
--> -1 days -12:00:00
SELECT '100:00'::interval::text;
--> 100:00:00
SELECT '1:60'::interval::text;
--> ERROR 22015
SELECT '1:2.5'::interval::text;
--> 00:01:02.5
SELECT '@ 1 day 2 hours ago'::interval::text;
--> -1 days -02:00:00
SELECT '1d2h3m4s'::interval::text;
--> 1 day 02:03:04
SELECT '5'::interval::text;
--> 00:00:05
SELECT '0'::interval::text;
--> 00:00:00
SELECT '1 day 5'::interval::text;
--> 1 day 00:00:05
SELECT '1 2'::interval::text;
--> ERROR 22007
SELECT '1 day 1 day'::interval::text;
--> ERROR 22007
SELECT '1 mon -1 day'::interval::text;
--> 1 mon -1 days
SELECT '-1 mon 1 day 1 sec'::interval::text;
--> -1 mons +1 day 00:00:01
SELECT '2 centuries 1 decade'::interval::text;
--> 210 years
SELECT '10 ms 5 us'::interval::text;
--> 00:00:00.010005
SELECT 'P1Y2M3DT4H5M6.5S'::interval::text;
--> 1 year 2 mons 3 days 04:05:06.5
SELECT 'P2W'::interval::text;
--> 14 days
SELECT 'PT-1H'::interval::text;
--> -01:00:00
SELECT 'P0001-02-03T04:05:06'::interval::text;
--> 1 year 2 mons 3 days 04:05:06
SELECT 'P'::interval::text;
--> ERROR 22007
SELECT 'P1H'::interval::text;
--> ERROR 22007
SELECT '3000000000 days'::interval::text;
--> ERROR 22015
SELECT 'soon'::interval::text;
--> ERROR 22007
SELECT ''::interval::text;
--> ERROR 22007
SELECT '1 day, 2 hours'::interval::text;
--> 1 day 02:00:00
SELECT '1 fortnight'::interval::text;
--> ERROR 22007

SELECT '{"b": 1,  "a":2, "a":3}'::json::text;
--> {"b": 1,  "a":2, "a":3}
SELECT ' 1 '::json::text;
--> ' 1 '
SELECT '1e2'::json::text;
--> 1e2
SELECT '"\u0000"'::json::text;
--> "\u0000"
SELECT ''::json::text;
--> ERROR 22P02
SELECT '{'::json::text;
--> ERROR 22P02
SELECT '[1,]'::json::text;
--> ERROR 22P02
SELECT '{a:1}'::json::text;
--> ERROR 22P02
SELECT '01'::json::text;
--> ERROR 22P02
SELECT '1 2'::json::text;
--> ERROR 22P02
SELECT 'tru'::json::text;
--> ERROR 22P02
SELECT '"a'::json::text;
--> ERROR 22P02
SELECT 'NaN'::json::text;
--> ERROR 22P02
SELECT '"\x"'::json::text;
--> ERROR 22P02

SELECT '{"bb": 1,  "c":2, "c":3, "é":[]}'::jsonb::text;
--> {"c": 3, "bb": 1, "é": []}
SELECT '1.50'::jsonb::text;
--> 1.50
SELECT '1e2'::jsonb::text;
--> 100
SELECT '-0'::jsonb::text;
--> 0
SELECT '[1,"a",null,true,{}]'::jsonb::text;
--> [1, "a", null, true, {}]
SELECT '"\u00e9\n\u001f\/"'::jsonb::text;
--> "é\n\u001f/"
SELECT '"\ud83d\ude00"'::jsonb::text;
--> "😀"
SELECT '"\ud83d"'::jsonb::text;
--> ERROR 22P02
SELECT '"\u0000"'::jsonb::text;
--> ERROR 22P05
SELECT '[1'::jsonb::text;
--> ERROR 22P02
SELECT '1e1000000'::jsonb::text;
--> ERROR 22003

SELECT '{}'::int[]::text;
--> {}
SELECT '{ }'::int[]::text;
--> {}
SELECT ' { 1 , 2,NULL } '::int[]::text;
--> {1,2,NULL}
SELECT '{"1"}'::int[]::text;
--> {1}
SELECT '{1,}'::int[]::text;
--> ERROR 22P02
SELECT '{,}'::int[]::text;
--> ERROR 22P02
SELECT '{1'::int[]::text;
--> ERROR 22P02
SELECT '1'::int[]::text;
--> ERROR 22P02
SELECT '{1}x'::int[]::text;
--> ERROR 22P02
SELECT '{a}'::int[]::text;
--> ERROR 22P02
SELECT '{1 2}'::int[]::text;
--> ERROR 22P02

SELECT '{a b , "c d",""}'::text[]::text;
--> {"a b","c d",""}
SELECT '{null,"null",n\ull}'::text[]::text;
--> {NULL,"null","null"}
SELECT '{"a\"b","a\\b",a\,b}'::text[]::text;
--> {"a\"b","a\\b","a,b"}
SELECT '{a"b}'::text[]::text;
--> ERROR 22P02
SELECT '{"a"b}'::text[]::text;
--> ERROR 22P02
SELECT '{"{}"}'::text[]::text;
--> {"{}"}
SELECT '{a\ }'::text[]::text;
--> {"a "}

SELECT '{abc,d}'::varchar(2)[]::text;
--> {ab,d}

SELECT '{a}'::char(2)[]::text;
--> {"a "}

SELECT '{1,2.25}'::numeric(3,1)[]::text;
--> {1.0,2.3}

SELECT '{yes,no}'::bool[]::text;
--> {t,f}

SELECT '{ab}'::bytea[]::text;
--> {"\\x6162"}

SELECT '{2024-01-01 10:00+02}'::timestamptz[]::text;
--> {"2024-01-01 08:00:00+00"}

SELECT '{"{\"a\":1}",1}'::jsonb[]::text;
--> {"{\"a\": 1}",1}
