-- Numbers
SELECT 2.5::int, (-2.5)::int, 2.5::float8::int, 3.5::float8::int, 0.1::real::numeric, (1 / 3::float8)::numeric;
--> 3|-3|2|4|0.1|0.333333333333333
SELECT 1e19::float8::bigint;
--> ERROR 22003
SELECT 'nan'::float8::int;
--> ERROR 22003
SELECT 1e-60::float8::real;
--> ERROR 22003
SELECT true::int, 2::boolean, true::text, true::char(1), 12345::varchar(3);
--> 1|true|true|t|123
SELECT 1.5::boolean;
--> ERROR 42846
SELECT 1::date;
--> ERROR 42846
SELECT 258::bytea, 1::smallint::bytea, '\x0102'::bytea::int, '\xffff'::bytea::smallint;
--> \x00000102|\x0001|258|-1
CREATE TABLE fare (id INT PRIMARY KEY, price NUMERIC, km DOUBLE PRECISION);
INSERT INTO fare VALUES (1, 3.45, 12.678), (2, 2.000, 1);
--> COUNT 2
SELECT price, ROUND(CAST(km AS NUMERIC), 2) FROM fare;
--> 2.000|1.00
--> 3.45|12.68
SELECT sum(price), avg(price) FROM fare;
--> 5.450|2.7250000000000000

-- Strings
CREATE TABLE code (c CHAR(5), v VARCHAR(2), a VARCHAR(2)[]);
INSERT INTO code VALUES ('xy', 'a    ', '{ab}');
--> COUNT 1
INSERT INTO code (v) VALUES ('abc');
--> ERROR 22001
INSERT INTO code (v) VALUES (123);
--> ERROR 22001
INSERT INTO code (a) VALUES ('{abc}');
--> ERROR 22001
SELECT c, v, CAST(c AS VARCHAR) || '!', c || '!', length(c), c::char(3), c::bpchar FROM code;
--> 'xy   '|'a '|xy!|xy!|2|'xy '|'xy   '
SELECT c = 'xy ', c = 'xy '::text, c = 'xy '::varchar, c IN ('xy', 'z'), c < E'xy\t', c LIKE 'xy' FROM code;
--> true|false|true|true|true|false
SELECT 'abc'::char, char 'abc', 'abc'::bpchar;
--> a|abc|abc

-- Dates, times and intervals
SELECT TIMESTAMP '1969-12-31 12:30'::date, TIMESTAMP '1969-12-31 12:30'::time, DATE 'infinity'::timestamptz;
--> 1969-12-31|12:30:00|infinity
SELECT TIME '01:02'::interval, INTERVAL '-1 hour'::time, TIMESTAMP '-infinity'::date;
--> 01:02:00|23:00:00|-infinity
SELECT DATE '2024-01-01'::time;
--> ERROR 42846
SELECT INTERVAL '1' YEAR, INTERVAL '14' MONTH, INTERVAL '36.5' HOUR, INTERVAL '1 2' DAY TO HOUR;
--> 1 year|1 year 2 mons|36:00:00|1 day 02:00:00
SELECT INTERVAL '1:2' MINUTE TO SECOND, INTERVAL '1 2:03:04' DAY TO MINUTE, INTERVAL '1.25' SECOND(1);
--> 00:01:02|1 day 02:03:00|00:00:01.3
SELECT INTERVAL '1 year 5 months 3 days'::interval year, '3'::interval day;
--> 1 year|3 days
SELECT INTERVAL '1 mon 1 day 1 sec' * 1.5, INTERVAL '1 mon' / 7, justify_interval('1 mon -1 hour');
--> 1 mon 16 days 12:00:01.5|4 days 06:51:25.6896|29 days 23:00:00
SELECT 'today'::date = current_date, 'now'::timestamptz = now(), DATE 'tomorrow' - DATE 'yesterday';
--> true|true|2
SELECT current_date = 'today', TIMESTAMP 'today' = current_date;
--> true|true
SET TIME ZONE 'Europe/Berlin';
CREATE TABLE event (at timestamptz, history timestamptz[], note text);
INSERT INTO event VALUES ('2024-07-01 12:00', '{2024-01-01}', TIMESTAMPTZ '2024-07-01 12:00Z');
--> COUNT 1
INSERT INTO event VALUES (DATE '2024-01-01', ARRAY[TIMESTAMP '2024-07-01'], ARRAY[TIMESTAMPTZ '2024-01-01']);
--> COUNT 1
SELECT at, history, note, at::timestamp, at::date, at::time, history::text FROM event;
--> 2024-01-01 00:00:00+01|{"2024-07-01 00:00:00+02"}|{"2024-01-01 00:00:00+01"}|2024-01-01 00:00:00|2024-01-01|00:00:00|{"2024-07-01 00:00:00+02"}
--> 2024-07-01 12:00:00+02|{"2024-01-01 00:00:00+01"}|2024-07-01 14:00:00+02|2024-07-01 12:00:00|2024-07-01|12:00:00|{"2024-01-01 00:00:00+01"}
SELECT TIMESTAMPTZ '2024-03-30 12:00' + INTERVAL '1 day', TIMESTAMPTZ '2024-03-30 12:00' + INTERVAL '24 hours';
--> 2024-03-31 12:00:00+02|2024-03-31 13:00:00+02
SELECT TIMESTAMPTZ '1800-01-01 00:00Z';
--> 1800-01-01 00:53:28+00:53:28
SELECT count(*) FROM event WHERE at = '2024-07-01 12:00';
--> 1
SET TIME ZONE 'Asia/Kolkata';
SELECT count(*) FROM event WHERE at = '2024-07-01 12:00';
--> 0
SELECT at, history FROM event;
--> 2024-01-01 04:30:00+05:30|{"2024-07-01 03:30:00+05:30"}
--> 2024-07-01 15:30:00+05:30|{"2024-01-01 04:30:00+05:30"}
CREATE INDEX event_day ON event ((at::date));
--> ERROR 42P17
CREATE INDEX event_recent ON event (at) WHERE at > '2024-01-01 00:00+00';
DROP INDEX event_recent;
ALTER TABLE event ALTER at TYPE timestamp;
SELECT at FROM event;
--> 2024-01-01 04:30:00
--> 2024-07-01 15:30:00

-- Arrays and JSON
SELECT '{1.5,NULL}'::numeric[]::int[], ARRAY[1, 2]::text[], ARRAY['1']::text[]::int[], ARRAY[true]::text;
--> {2,NULL}|{1,2}|{1}|{t}
SELECT ARRAY[1]::date[];
--> ERROR 42846
SELECT '1.5'::jsonb::int, '1.50'::jsonb::numeric, 'true'::jsonb::boolean, 'null'::jsonb::int;
--> 2|1.50|true|NULL
SELECT '"1"'::jsonb::int;
--> ERROR 22023
SELECT '{"b":1,"a":2}'::json::jsonb::json;
--> {"a": 2, "b": 1}
SELECT ROW(1, 'a b', NULL, '', ARRAY[1, 2])::text;
--> (1,"a b",,"","{1,2}")
CREATE TABLE doc (j json, b jsonb);
SELECT j FROM doc ORDER BY j;
--> ERROR 42883
SELECT DISTINCT j FROM doc;
--> ERROR 42883
SELECT j = j FROM doc;
--> ERROR 42883
CREATE INDEX doc_j ON doc (j);
--> ERROR 42704
CREATE INDEX doc_member ON doc ((j -> 'a'));
--> ERROR 42704
CREATE TABLE json_key (j json PRIMARY KEY);
--> ERROR 42704
CREATE TABLE pairs AS SELECT ROW(1, 2) AS pair;
--> ERROR 42P16
CREATE UNIQUE INDEX doc_id ON doc ((b -> 'id'));
INSERT INTO doc (b) VALUES ('{"id": 1}'), ('{"id": 1.0}');
--> ERROR 23505

-- Names and modifiers
SELECT 1::missing;
--> ERROR 42704
SELECT 1::int4(3);
--> ERROR 42601
SELECT 1::numeric(0);
--> ERROR 22023
SELECT 1::numeric(1001);
--> ERROR 22023
SELECT 'a'::varchar(0);
--> ERROR 22023
SELECT 'a'::text(3);
--> ERROR 42601
CREATE TABLE every_type (a bool, b int2, c int4, d int8, e float4, f float(30), g numeric, h dec(5, 2), i char,
    j varchar(3), k text, l bytea, m date, n time(3), o timestamp, p timestamptz(0), q interval day to second(2),
    r uuid, s json, t jsonb, u int[], v varchar(3) ARRAY);
-- @reopen
SELECT data_type, udt_name, character_maximum_length, numeric_precision, numeric_precision_radix, numeric_scale,
    datetime_precision
FROM information_schema.columns WHERE table_name = 'every_type' ORDER BY ordinal_position;
--> boolean|bool|NULL|NULL|NULL|NULL|NULL
--> smallint|int2|NULL|16|2|0|NULL
--> integer|int4|NULL|32|2|0|NULL
--> bigint|int8|NULL|64|2|0|NULL
--> real|float4|NULL|24|2|NULL|NULL
--> double precision|float8|NULL|53|2|NULL|NULL
--> numeric|numeric|NULL|NULL|10|NULL|NULL
--> numeric|numeric|NULL|5|10|2|NULL
--> character|bpchar|1|NULL|NULL|NULL|NULL
--> character varying|varchar|3|NULL|NULL|NULL|NULL
--> text|text|NULL|NULL|NULL|NULL|NULL
--> bytea|bytea|NULL|NULL|NULL|NULL|NULL
--> date|date|NULL|NULL|NULL|NULL|0
--> time without time zone|time|NULL|NULL|NULL|NULL|3
--> timestamp without time zone|timestamp|NULL|NULL|NULL|NULL|6
--> timestamp with time zone|timestamptz|NULL|NULL|NULL|NULL|0
--> interval|interval|NULL|NULL|NULL|NULL|2
--> uuid|uuid|NULL|NULL|NULL|NULL|NULL
--> json|json|NULL|NULL|NULL|NULL|NULL
--> jsonb|jsonb|NULL|NULL|NULL|NULL|NULL
--> ARRAY|_int4|NULL|NULL|NULL|NULL|NULL
--> ARRAY|_varchar|NULL|NULL|NULL|NULL|NULL

-- Changing a column's type keeps indexes usable.
CREATE TABLE widened (n numeric(5, 2) PRIMARY KEY, s varchar(3) UNIQUE, a int[] UNIQUE, c char(3));
INSERT INTO widened VALUES (1.5, 'a', '{1}', 'x');
--> COUNT 1
ALTER TABLE widened ALTER n TYPE numeric;
ALTER TABLE widened ALTER s TYPE text;
ALTER TABLE widened ALTER a TYPE bigint[];
ALTER TABLE widened ALTER c TYPE text;
ALTER TABLE widened ADD j jsonb DEFAULT '{"a": [1]}';
-- @reopen
SELECT * FROM widened WHERE n = 1.5;
--> 1.50|a|{1}|x|{"a": [1]}
SELECT n FROM widened WHERE s = 'a';
--> 1.50
SELECT n FROM widened WHERE a = '{1}';
--> 1.50

-- Foreign keys between related types
CREATE TABLE child (n numeric(4, 1) REFERENCES widened, s varchar(9) REFERENCES widened (s));
INSERT INTO child VALUES (1.5, 'a');
--> COUNT 1
INSERT INTO child VALUES (1.6, 'a');
--> ERROR 23503
INSERT INTO widened (n) VALUES (1.51), (1e30);
--> COUNT 2
DELETE FROM widened WHERE n > 1.5;
--> COUNT 2
DELETE FROM widened;
--> ERROR 23503
CREATE TABLE wide_child (id bigint REFERENCES fare);
INSERT INTO wide_child VALUES (1);
--> COUNT 1
INSERT INTO wide_child VALUES (4294967297);
--> ERROR 23503
DELETE FROM fare;
--> ERROR 23503

-- OID is unsigned, and NAME is truncated to 63 bytes.
SELECT (-1)::oid, '-1'::oid, pg_typeof(1::oid), length(repeat('é', 70)::name), pg_typeof('a'::name);
--> 4294967295|4294967295|oid|31|name
SELECT 4294967296::oid;
--> ERROR 22003
CREATE TABLE identified (o OID, n NAME);
INSERT INTO identified VALUES (-2, repeat('a', 70)), (5, repeat('é', 40));
--> COUNT 2
INSERT INTO identified VALUES (4294967296, 'a');
--> ERROR 22003
-- @reopen
INSERT INTO identified VALUES (-3, repeat('b', 64));
--> COUNT 1
SELECT o, length(n) FROM identified;
--> 4294967293|63
--> 4294967294|63
--> 5|31

-- An integer that is compared with an OID wraps around.
SELECT -1 = 4294967295::oid, 4294967295::oid IN (-1, 2), 5::oid < i, 4294967295::oid = ANY (ARRAY[i]) FROM (VALUES (-1)) v(i);
--> true|true|true|true

-- The fields of an interval type give the unit of a number only in a scalar literal.
CREATE DOMAIN whole_days AS interval day;
CREATE TABLE term (id int PRIMARY KEY, d interval day DEFAULT '30', e whole_days, m interval minute to second);
INSERT INTO term (id) VALUES (1);
--> COUNT 1
INSERT INTO term VALUES (2, '5', '6', '1:30');
--> COUNT 1
INSERT INTO term SELECT 3, '5', '6', '1:30';
--> COUNT 1
INSERT INTO term VALUES (4, '5', '6', '1:30'), (5, '7', '8', '2:30');
--> COUNT 2
UPDATE term SET d = '9', e = '10' WHERE id = 5;
--> COUNT 1
INSERT INTO term VALUES (4) ON CONFLICT (id) DO UPDATE SET e = '11';
--> COUNT 1
MERGE INTO term USING (VALUES (6)) s (id) ON term.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (6, '12');
--> COUNT 1
ALTER TABLE term ADD h interval hour DEFAULT '2';
PREPARE add_term AS INSERT INTO term (id, d) VALUES (7, $1);
EXECUTE add_term('13');
--> COUNT 1
SELECT term::text FROM term;
--> (1,"30 days",,,02:00:00)
--> (2,"5 days","6 days",00:01:30,02:00:00)
--> (3,"5 days","6 days",00:01:30,02:00:00)
--> (4,"5 days","11 days",00:01:30,02:00:00)
--> (5,"9 days","10 days",00:02:30,02:00:00)
--> (6,"12 days",,,02:00:00)
--> (7,00:00:00,,,02:00:00)
SELECT count(*) FROM term WHERE d = '5';
--> 0
SELECT '5'::interval day::text, '5'::text::interval day::text, '{5}'::interval day[]::text, '5'::whole_days::text;
--> 5 days|00:00:00|{00:00:00}|5 days
SELECT 1e-45::real::text, 3e-45::real::text, 1.4e-44::real::text, 5e-324::float8::text, 1e-323::float8::text, 1.5e-323::float8::text;
--> 1e-45|3e-45|1.4e-44|5e-324|1e-323|1.5e-323

-- Some drivers send a date in quotes.
SELECT '''2010-10-11'''::date::text, '"2010-10-11 12:13:14"'::timestamp::text, '(12:13)'::time::text;
--> 2010-10-11|2010-10-11 12:13:14|12:13:00

-- An infinite timestamp has no time of day.
CREATE TABLE infinite (ts timestamp NOT NULL, tz timestamptz NOT NULL, t time NOT NULL DEFAULT '10:00');
INSERT INTO infinite VALUES ('infinity', '-infinity');
--> COUNT 1
SELECT ts::time, tz::time(0), tz::timetz, ts::time IS NULL, ARRAY[ts]::time[]::text FROM infinite;
--> NULL|NULL|NULL|true|{NULL}
SELECT count(ts::time), count(*) FROM infinite WHERE tz::timetz IS NULL;
--> 0|1
UPDATE infinite SET t = ts;
--> ERROR 23502
INSERT INTO infinite VALUES ('infinity', 'infinity', 'infinity'::timestamp);
--> ERROR 23502
ALTER TABLE infinite ALTER ts TYPE time;
--> ERROR 23502
