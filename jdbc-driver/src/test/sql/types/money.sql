-- The type money. The first cases are from money.sql of PostgreSQL's regression tests.
CREATE TABLE money_data (m money);
INSERT INTO money_data VALUES ('123');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.00
SELECT (m + '123')::text FROM money_data;
--> $246.00
SELECT (m + '123.45')::text FROM money_data;
--> $246.45
SELECT (m - '123.45')::text FROM money_data;
--> -$0.45
SELECT (m / '2'::money)::text FROM money_data;
--> 61.5
SELECT (m * 2)::text FROM money_data;
--> $246.00
SELECT (2 * m)::text FROM money_data;
--> $246.00
SELECT (m / 2)::text FROM money_data;
--> $61.50
SELECT (m * 2::int2)::text FROM money_data;
--> $246.00
SELECT (2::int2 * m)::text FROM money_data;
--> $246.00
SELECT (m / 2::int2)::text FROM money_data;
--> $61.50
SELECT (m * 2::int8)::text FROM money_data;
--> $246.00
SELECT (2::int8 * m)::text FROM money_data;
--> $246.00
SELECT (m / 2::int8)::text FROM money_data;
--> $61.50
SELECT (m * 2::float8)::text FROM money_data;
--> $246.00
SELECT (2::float8 * m)::text FROM money_data;
--> $246.00
SELECT (m / 2::float8)::text FROM money_data;
--> $61.50
SELECT (m * 2::float4)::text FROM money_data;
--> $246.00
SELECT (2::float4 * m)::text FROM money_data;
--> $246.00
SELECT (m / 2::float4)::text FROM money_data;
--> $61.50
SELECT (m = '$123.00')::text FROM money_data;
--> true
SELECT (m != '$124.00')::text FROM money_data;
--> true
SELECT (m <= '$123.00')::text FROM money_data;
--> true
SELECT (m >= '$123.00')::text FROM money_data;
--> true
SELECT (m < '$124.00')::text FROM money_data;
--> true
SELECT (m > '$122.00')::text FROM money_data;
--> true
SELECT (m = '$123.01')::text FROM money_data;
--> false
SELECT (m != '$123.00')::text FROM money_data;
--> false
SELECT (m <= '$122.99')::text FROM money_data;
--> false
SELECT (m >= '$123.01')::text FROM money_data;
--> false
SELECT (m > '$124.00')::text FROM money_data;
--> false
SELECT (m < '$122.00')::text FROM money_data;
--> false
DELETE FROM money_data;
--> COUNT 1
INSERT INTO money_data VALUES ('$123.45');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.45
DELETE FROM money_data;
--> COUNT 1
INSERT INTO money_data VALUES ('$123.451');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.45
DELETE FROM money_data;
--> COUNT 1
INSERT INTO money_data VALUES ('$123.454');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.45
DELETE FROM money_data;
--> COUNT 1
INSERT INTO money_data VALUES ('$123.455');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.46
DELETE FROM money_data;
--> COUNT 1
INSERT INTO money_data VALUES ('$123.456');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.46
DELETE FROM money_data;
--> COUNT 1
INSERT INTO money_data VALUES ('$123.459');
--> COUNT 1
SELECT (m)::text FROM money_data;
--> $123.46
SELECT ('1234567890'::money)::text;
--> $1,234,567,890.00
SELECT ('12345678901234567'::money)::text;
--> $12,345,678,901,234,567.00
SELECT ('123456789012345678'::money)::text;
--> ERROR 22003
SELECT ('9223372036854775807'::money)::text;
--> ERROR 22003
SELECT ('-12345'::money)::text;
--> -$12,345.00
SELECT ('-1234567890'::money)::text;
--> -$1,234,567,890.00
SELECT ('-12345678901234567'::money)::text;
--> -$12,345,678,901,234,567.00
SELECT ('-123456789012345678'::money)::text;
--> ERROR 22003
SELECT ('-9223372036854775808'::money)::text;
--> ERROR 22003
SELECT ('(1)'::money)::text;
--> -$1.00
SELECT ('($123,456.78)'::money)::text;
--> -$123,456.78
SELECT (pg_input_is_valid('\x0001', 'money'))::text;
--> false
SELECT (pg_input_is_valid('192233720368547758.07', 'money'))::text;
--> false
SELECT ('-92233720368547758.08'::money)::text;
--> -$92,233,720,368,547,758.08
SELECT ('92233720368547758.07'::money)::text;
--> $92,233,720,368,547,758.07
SELECT ('-92233720368547758.09'::money)::text;
--> ERROR 22003
SELECT ('92233720368547758.08'::money)::text;
--> ERROR 22003
SELECT ('-92233720368547758.085'::money)::text;
--> ERROR 22003
SELECT ('92233720368547758.075'::money)::text;
--> ERROR 22003
SELECT ('878.08'::money / 11::float8)::text;
--> $79.83
SELECT ('878.08'::money / 11::float4)::text;
--> $79.83
SELECT ('878.08'::money / 11::bigint)::text;
--> $79.82
SELECT ('878.08'::money / 11::int)::text;
--> $79.82
SELECT ('878.08'::money / 11::smallint)::text;
--> $79.82
SELECT ('90000000000000099.00'::money / 10::bigint)::text;
--> $9,000,000,000,000,009.90
SELECT ('90000000000000099.00'::money / 10::int)::text;
--> $9,000,000,000,000,009.90
SELECT ('90000000000000099.00'::money / 10::smallint)::text;
--> $9,000,000,000,000,009.90
SELECT (1234567890::money)::text;
--> $1,234,567,890.00
SELECT (12345678901234567::money)::text;
--> $12,345,678,901,234,567.00
SELECT ((-12345)::money)::text;
--> -$12,345.00
SELECT ((-1234567890)::money)::text;
--> -$1,234,567,890.00
SELECT ((-12345678901234567)::money)::text;
--> -$12,345,678,901,234,567.00
SELECT (1234567890::int4::money)::text;
--> $1,234,567,890.00
SELECT (12345678901234567::int8::money)::text;
--> $12,345,678,901,234,567.00
SELECT (12345678901234567::numeric::money)::text;
--> $12,345,678,901,234,567.00
SELECT ((-1234567890)::int4::money)::text;
--> -$1,234,567,890.00
SELECT ((-12345678901234567)::int8::money)::text;
--> -$12,345,678,901,234,567.00
SELECT ((-12345678901234567)::numeric::money)::text;
--> -$12,345,678,901,234,567.00
SELECT ('12345678901234567'::money::numeric)::text;
--> 12345678901234567.00
SELECT ('-12345678901234567'::money::numeric)::text;
--> -12345678901234567.00
SELECT ('92233720368547758.07'::money::numeric)::text;
--> 92233720368547758.07
SELECT ('-92233720368547758.08'::money::numeric)::text;
--> -92233720368547758.08
SELECT ('92233720368547758.07'::money + '0.01'::money)::text;
--> ERROR 22003
SELECT ('-92233720368547758.08'::money - '0.01'::money)::text;
--> ERROR 22003
SELECT ('92233720368547758.07'::money * 2::float8)::text;
--> ERROR 22003
SELECT ('-1'::money / 1.175494e-38::float4)::text;
--> ERROR 22003
SELECT ('92233720368547758.07'::money * 2::int4)::text;
--> ERROR 22003
SELECT ('-92233720368547758.08'::money * -1::int8)::text;
--> ERROR 22003
SELECT ('-92233720368547758.08'::money / -1::int8)::text;
--> ERROR 22003
SELECT ('-92233720368547758.08'::money / -1::int4)::text;
--> ERROR 22003
SELECT ('-92233720368547758.08'::money / -1::int2)::text;
--> ERROR 22003
SELECT ('1'::money / 0::int2)::text;
--> ERROR 22012
SELECT ('42'::money * 'inf'::float8)::text;
--> ERROR 22003
SELECT ('42'::money * '-inf'::float8)::text;
--> ERROR 22003
SELECT ('42'::money * 'nan'::float4)::text;
--> ERROR 22003
CREATE TABLE price (id int, m money PRIMARY KEY DEFAULT 5, ms money[], CHECK (m > '-$2,000'));
INSERT INTO price VALUES (1, 1234.567, '{1,"$2,000.5"}'), (1, '(3)', NULL), (2, DEFAULT, NULL), (2, 7::bigint, NULL);
--> COUNT 4
INSERT INTO price VALUES (3, -3000);
--> ERROR 23514
INSERT INTO price VALUES (3, 1.5::float8);
--> ERROR 42804
CREATE VIEW doubled AS SELECT m * 2 AS a, m / 1.5 AS b, m::numeric AS c, 3::money AS d FROM price WHERE m <> '5';
-- @reopen
SELECT m::text, ms::text, to_json(m), to_jsonb(ms) FROM price ORDER BY price.m;
--> -$3.00|NULL|"-$3.00"|NULL
--> $5.00|NULL|"$5.00"|NULL
--> $7.00|NULL|"$7.00"|NULL
--> $1,234.57|{$1.00,"$2,000.50"}|"$1,234.57"|["$1.00", "$2,000.50"]
SELECT id FROM price WHERE m BETWEEN '0' AND 6::money OR m IN ('-3', '$1,234.57');
--> 1
--> 1
--> 2
SELECT id FROM price WHERE m = 5;
--> ERROR 42883
SELECT id, sum(m)::text, min(m)::text, max(m)::text FROM price GROUP BY id;
--> 1|$1,231.57|-$3.00|$1,234.57
--> 2|$12.00|$5.00|$7.00
SELECT (sum(m) OVER (ORDER BY m ROWS 1 PRECEDING))::text FROM price;
--> -$3.00
--> $2.00
--> $12.00
--> $1,241.57
SELECT sum(m) FROM (VALUES ('92233720368547758.07'::money), ('1')) v (m);
--> ERROR 22003
SELECT avg(m) FROM price;
--> ERROR 42883
SELECT m::int FROM price;
--> ERROR 42846
SELECT m::float8 FROM price;
--> ERROR 42846
SELECT -m FROM price;
--> ERROR 42883
SELECT m + 1 FROM price;
--> ERROR 42883
SELECT m::numeric(6, 1), m::numeric * 2, m::numeric > 5 FROM price;
--> -3.0|-6.00|false
--> 1234.6|2469.14|true
--> 5.0|10.00|false
--> 7.0|14.00|true
SELECT a::text, b::text, c, d::text FROM doubled;
--> $14.00|$4.67|7.00|$3.00
--> $2,469.14|$823.05|1234.57|$3.00
--> -$6.00|-$2.00|-3.00|$3.00
SELECT pg_get_viewdef('doubled');
-->  SELECT (m * 2) AS a,\n    (m / (1.5)::double precision) AS b,\n    (m)::numeric AS c,\n    (3)::money AS d\n   FROM price\n  WHERE (m <> '$5.00'::money);
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'price'::regclass AND contype = 'c';
--> CHECK ((m > '-$2,000.00'::money))
SELECT typlen, typbyval, typcategory, typalign, typarray::int FROM pg_type WHERE typname = 'money';
--> 8|true|N|d|791
DROP VIEW doubled;
ALTER TABLE price DROP CONSTRAINT price_m_check, ALTER id TYPE money;
ALTER TABLE price ALTER m TYPE numeric;
SELECT id::text, m FROM price;
--> $1.00|-3.00
--> $1.00|1234.57
--> $2.00|5.00
--> $2.00|7.00
