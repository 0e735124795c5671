-- Result types
SELECT pg_typeof(1::int2 + 1::int2), pg_typeof(1::int2 + 1), pg_typeof(1 + 1::int8), pg_typeof(1 + 1.0);
--> smallint|integer|bigint|numeric
SELECT pg_typeof(1::real + 1::real), pg_typeof(1::real + 1), pg_typeof(1.0 * 1::real), pg_typeof(1::real / '2');
--> real|double precision|double precision|real
SELECT pg_typeof(2 ^ 2), pg_typeof(2.0 ^ 2), pg_typeof(round(1)), pg_typeof(round(1, 1)), pg_typeof(abs('1'));
--> double precision|numeric|double precision|numeric|double precision
SELECT pg_typeof(NULL), pg_typeof('a'), pg_typeof('a'::char(2)), pg_typeof('a'::varchar(2) || 'b');
--> unknown|unknown|character|text
SELECT pg_typeof(greatest(1, 2.5)), pg_typeof(coalesce('a'::varchar, 'b'::text)), pg_typeof(length('a'));
--> numeric|character varying|integer
SELECT pg_typeof(date_trunc('day', DATE '2024-01-01')), pg_typeof(DATE '2024-01-01' + INTERVAL '1 day');
--> timestamp with time zone|timestamp without time zone

-- Resolution
SELECT 1 + '2', '1.5' * 2.0, 1 = '1', 'a' < 'b', NULL + 1, NULL = NULL, NULL || NULL;
--> 3|3.00|true|true|NULL|NULL|NULL
SELECT '1' + '2';
--> ERROR 42725
SELECT - '1';
--> ERROR 42725
SELECT 1 + '1.5';
--> ERROR 22P02
SELECT 1 + '2'::text;
--> ERROR 42883
SELECT 1 = '1'::text;
--> ERROR 42883
SELECT true + 1;
--> ERROR 42883
SELECT true = 1;
--> ERROR 42883
SELECT 1 || 2;
--> ERROR 42883
SELECT 5.5::float8 % 2;
--> ERROR 42883
SELECT length(1);
--> ERROR 42883
SELECT round(1.5::float8, 1);
--> ERROR 42883
SELECT left('abc', 1::bigint);
--> ERROR 42883
SELECT nosuch(1);
--> ERROR 42883
SELECT upper();
--> ERROR 42883
SELECT DATE '2024-01-01' + '1';
--> ERROR 42725
SELECT '{}'::json = '{}'::json;
--> ERROR 42883
SELECT date_trunc('day', '2024-01-01');
--> ERROR 42725
SELECT to_char('1', '9');
--> ERROR 42725
SELECT greatest(1, true);
--> ERROR 42804
SELECT DATE '2024-01-01' = TIME '10:00';
--> ERROR 42883
SELECT TIME '10:00' = INTERVAL '10 hours';
--> true
SELECT TIME '1:00' + TIME '1:00';
--> ERROR 42725
SELECT 'a' || 1, 1.50 || 'a', 'a' || true, 'a'::char(3) || 'b', 'a' || DATE '2024-01-02', 'a'::varchar || 'b'::varchar;
--> a1|1.50a|atrue|ab|a2024-01-02|ab
SELECT 'a'::char(3) = 'a ', 'a'::char(3) = 'a '::text, 'a'::char(3) = 'a '::varchar, 0.1::real = 0.1, 0.1::real = '0.1';
--> true|false|true|false|true
SELECT greatest(1, NULL, 3), least(NULL, NULL), least('b', 'a'), nullif(1, 1), nullif(1, 2.5), num_nulls(1, NULL),
    num_nonnulls(1, NULL, 'a');
--> 3|NULL|a|NULL|1|1|2

-- Integers and floating point
SELECT 7 / 2, -7 / 2, 7 % -2, -7 % 2, mod(9, 4), @ -3, +3, (-2147483648) % -1;
--> 3|-3|1|-1|1|3|3|0
SELECT 2147483647 + 1;
--> ERROR 22003
SELECT 32767::int2 + 1::int2;
--> ERROR 22003
SELECT 9223372036854775807 * 2;
--> ERROR 22003
SELECT (-2147483648) / -1;
--> ERROR 22003
SELECT abs(-2147483648);
--> ERROR 22003
SELECT -((-32768)::int2);
--> ERROR 22003
SELECT 1 / 0;
--> ERROR 22012
SELECT 1 % 0;
--> ERROR 22012
SELECT 1.0 / 0;
--> ERROR 22012
SELECT 1.0 % 0;
--> ERROR 22012
SELECT 1::float8 / 0;
--> ERROR 22012
SELECT 1e308::float8 * 10;
--> ERROR 22003
SELECT 1e-308::float8 * 1e-308::float8;
--> ERROR 22003
SELECT 1e38::real * 10::real;
--> ERROR 22003
SELECT 'NaN'::float8 / 0, 'inf'::float8 - 'inf', 1 / 'inf'::float8, 0.1::real + 0.2::real;
--> NaN|NaN|0.0|0.3
SELECT 6 & 3, 6 | 3, 6 # 3, ~6, 1 << 31, 1 << 32, 1::int8 << 40, -8 >> 1, 1::int2 << 15, 1 << -1;
--> 2|7|5|-7|-2147483648|1|1099511627776|-4|-32768|-2147483648

-- The scale of numeric results
SELECT 1.10 + 2.205, 1.10 * 2.20, 5.50 % 2, -5.5 % 0.25, 1e3 * 1e3, div(9.9, -2);
--> 3.305|2.4200|1.50|0.00|1000000|-4
SELECT 0::numeric / 3, 0::numeric / 0.007, 0::numeric / 12345.6, 0::numeric / 1;
--> 0.00000000000000000000|0.0000000000000000|0.000000000000000000000000|0.00000000000000000000
SELECT 1::numeric / 3, 1::numeric / 0.007, 1::numeric / 12345.6, 1::numeric / 1;
--> 0.33333333333333333333|142.8571428571428571|0.000081000518403317781234|1.00000000000000000000
SELECT 10::numeric / 3, 10::numeric / 0.007, 10::numeric / 12345.6, 10::numeric / 1;
--> 3.3333333333333333|1428.5714285714285714|0.00081000518403317781|10.0000000000000000
SELECT 9999::numeric / 3, 9999::numeric / 0.007, 9999::numeric / 12345.6, 9999::numeric / 1;
--> 3333.0000000000000000|1428428.571428571429|0.80992418351477449456|9999.0000000000000000
SELECT 10000::numeric / 3, 10000::numeric / 0.007, 10000::numeric / 12345.6, 10000::numeric / 1;
--> 3333.3333333333333333|1428571.428571428571|0.81000518403317781234|10000.0000000000000000
SELECT 0.00012::numeric / 3, 0.00012::numeric / 0.007, 0.00012::numeric / 12345.6, 0.00012::numeric / 1;
--> 0.000040000000000000000000|0.01714285714285714286|0.0000000097200622083981337481|0.000120000000000000000000
SELECT 123456789012345678901234::numeric / 3, 123456789012345678901234::numeric / 0.007,
    123456789012345678901234::numeric / 12345.6, 123456789012345678901234::numeric / 1;
--> 41152263004115226300411|17636684144620811271604857.143|10000063910409026608.8|123456789012345678901234
SELECT 2.000000000000000000001::numeric / 3, 2.000000000000000000001::numeric / 0.007,
    2.000000000000000000001::numeric / 12345.6, 2.000000000000000000001::numeric / 1;
--> 0.666666666666666666667|285.714285714285714285857|0.000162001036806635562|2.000000000000000000001

-- Mixed operand types
SELECT pg_typeof(1 * 1::int2), pg_typeof(1::int8 / 1::int2), pg_typeof(1::int2 % 1), pg_typeof(1::int2 & 1::int8);
--> integer|bigint|integer|bigint
SELECT pg_typeof(nullif(1, 2::int8)), nullif(DATE '2024-01-31', TIMESTAMP '2024-01-31 01:00'), nullif('1', 2);
--> integer|2024-01-31|1
