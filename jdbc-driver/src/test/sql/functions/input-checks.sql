-- Checking input without an error
CREATE DOMAIN even AS int CHECK (VALUE % 2 = 0);
CREATE TYPE mood AS ENUM ('calm');
CREATE TYPE pair AS (n even, m mood);
SELECT v, t, pg_input_is_valid(v, t), e.sql_error_code
FROM (VALUES (1, '12', 'int2'), (2, '40000', 'smallint'), (3, 'abc', 'varchar(2)'), (4, 'ab ', 'varchar(2)'), (5, '3', 'even'),
        (6, '{2,3}', 'even[]'), (7, 'sad', 'mood'), (8, '(2,calm)', 'pair'), (9, '(1,calm)', 'pair'), (10, 'missing', 'regclass'),
        (11, '100', 'numeric(3, 1)'), (12, '2021-02-30', 'date'), (13, NULL, 'int')) AS i (n, v, t)
    LEFT JOIN pg_input_error_info(v, t) AS e ON true
ORDER BY n;
--> 12|int2|true|NULL
--> 40000|smallint|false|22003
--> abc|varchar(2)|false|22001
--> 'ab '|varchar(2)|true|NULL
--> 3|even|false|23514
--> {2,3}|even[]|false|23514
--> sad|mood|false|22P02
--> (2,calm)|pair|true|NULL
--> (1,calm)|pair|false|23514
--> missing|regclass|false|42P01
--> 100|numeric(3, 1)|false|22003
--> 2021-02-30|date|false|22008
--> NULL|int|NULL|NULL
SELECT message FROM pg_input_error_info('x', 'integer');
--> invalid input syntax for type integer: "x"
SELECT pg_input_is_valid('1', 'missing');
--> ERROR 42704
SELECT pg_input_is_valid('1', 'int + 1');
--> ERROR 42601

-- pg_typeof
SELECT pg_typeof(pg_typeof(1))::text, pg_typeof(1)::oid::int, pg_typeof(2::even) = 'even'::regtype, pg_typeof('calm'::mood) = 'mood'::regtype,
    pg_typeof(ARRAY['calm'::mood]) = 'mood[]'::regtype, pg_typeof((2, 'calm')::pair) = 'pair'::regtype, pg_typeof(NULL)::oid::int, pg_typeof(ROW(1))::oid::int;
--> regtype|23|true|true|true|true|705|2249

-- Scales outside the precision
CREATE TABLE rounded (hundreds numeric(3, -2) PRIMARY KEY, tiny numeric(2, 4));
CREATE INDEX ON rounded (tiny);
INSERT INTO rounded VALUES (12345, 0.00126), (-49, 0.00004), (150, -0.0099), ('NaN', 'NaN');
--> COUNT 4
INSERT INTO rounded VALUES (99950, 0);
--> ERROR 22003
INSERT INTO rounded VALUES (500, 0.01);
--> ERROR 22003
INSERT INTO rounded VALUES (12251, 0);
--> ERROR 23505
SELECT hundreds::text, tiny::text, (hundreds * 1.5)::text FROM rounded ORDER BY rounded.hundreds;
--> 0|0.0000|0.0
--> 200|-0.0099|300.0
--> 12300|0.0013|18450.0
--> NaN|NaN|NaN
SELECT count(*) FILTER (WHERE hundreds = 12345), sum(hundreds)::text, sum(tiny)::text FROM rounded WHERE hundreds BETWEEN 199 AND 12399;
--> 0|12500|-0.0086
SELECT hundreds::text FROM rounded WHERE hundreds = 200 OR tiny = 0.0013 ORDER BY 1;
--> 12300
--> 200
SELECT count(*) FROM rounded WHERE hundreds > 150 AND hundreds < 201;
--> 1
SELECT count(*) FROM rounded WHERE hundreds = 12345;
--> 0
SELECT count(*) FROM rounded WHERE tiny > 0.00125 AND tiny < 1;
--> 1
SELECT atttypmod, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'rounded'::regclass AND attnum > 0 ORDER BY attnum;
--> 198658|numeric(3,-2)
--> 131080|numeric(2,4)
ALTER TABLE rounded ALTER hundreds TYPE numeric(5, -1), ALTER tiny TYPE numeric(4, 4);
SELECT hundreds::text, tiny::text FROM rounded ORDER BY rounded.hundreds;
--> 0|0.0000
--> 200|-0.0099
--> 12300|0.0013
--> NaN|NaN
SELECT 1::numeric(2, -1001);
--> ERROR 22023

-- A semi join without columns
SELECT 'found' WHERE 7 IN (SELECT 7);
--> found
SELECT count(*) WHERE 7 IN (SELECT 8);
--> 0

SELECT int2send(-2::int2), int8send(258), float4send(1.5), float8send(-2);
--> \xfffe|\x0000000000000102|\x3fc00000|\xc000000000000000
