CREATE TYPE timerange AS RANGE (subtype = time);
CREATE SCHEMA s;
CREATE TYPE s.span AS RANGE (subtype = int, multirange_type_name = spans);
CREATE TYPE words AS RANGE (subtype = varchar(3));
CREATE TYPE floatrange AS RANGE (subtype = float8, subtype_diff = float8mi);
SELECT typname, typtype, typcategory FROM pg_type WHERE typname ~ '^_?(time(multi)?range|spans?|words.*)$';
--> _spans|b|A
--> _span|b|A
--> _timemultirange|b|A
--> _timerange|b|A
--> _words_multirange|b|A
--> _words|b|A
--> spans|m|R
--> span|r|R
--> timemultirange|m|R
--> timerange|r|R
--> words_multirange|m|R
--> words|r|R
SELECT rngtypid::regtype, rngsubtype::regtype, rngmultitypid::regtype FROM pg_range WHERE rngtypid > 16383;
--> floatrange|double precision|floatmultirange
--> s.span|integer|spans
--> timerange|time without time zone|timemultirange
--> words|character varying|words_multirange
SELECT timerange('08:00', '09:30'), timerange(NULL, '09:30', '(]'), s.span(1, 3, '[]'), '(1,2)'::s.span, floatrange(1, 2.5);
--> [08:00:00,09:30:00)|(,09:30:00]|[1,3]|(1,2)|[1,2.5)
SELECT words('a b', 'x"y\z'), words('', 'long,'), lower('["a,b",c]'::words), '{[a,b], ["b c",d)}'::words_multirange;
--> ["a b","x""y\\z")|["","long,")|a,b|{[a,b],["b c",d)}
SELECT s.spans(), s.spans(s.span(1, 2)), s.spans(s.span(1, 2), s.span(2, 3), '[7,8]'), s.span(1, 2)::spans, s.spans(NULL::s.span);
--> {}|{[1,2)}|{[1,3),[7,8]}|{[1,2)}|NULL
SELECT s.spans(s.span(1, 2), NULL);
--> ERROR 22004
SELECT timerange('09:00', '08:00');
--> ERROR 22000
SELECT s.span(1, 2) && int4range(1, 2);
--> ERROR 42883
SELECT s.span(1, 2) = floatrange(1, 2);
--> ERROR 42883
SELECT s.span(1, 2)::floatrange;
--> ERROR 42846
SELECT s.span(1, 2) UNION SELECT floatrange(1, 2);
--> ERROR 42846
CREATE TABLE shift (id int PRIMARY KEY, hours timerange DEFAULT timerange('00:00', '01:00') CHECK (hours <@ '[00:00,20:00)'),
    breaks timemultirange, history timerange[], EXCLUDE USING gist (hours WITH &&));
CREATE INDEX ON shift (upper(hours)) WHERE hours <> 'empty'::timerange;
CREATE EXTENSION btree_gist;
CREATE TABLE opening (a time, z time, shop text DEFAULT 'x', EXCLUDE USING gist (timerange(a, z) WITH &&, upper(shop) WITH =));
CREATE VIEW morning AS SELECT id, hours * timerange(NULL, '12:00') AS part FROM shift;
INSERT INTO shift VALUES (1, '[08:00,13:00)', '{[10:00,10:15)}', '{"[07:00,08:00)",empty}'), (2, DEFAULT, NULL, NULL);
--> COUNT 2
INSERT INTO opening VALUES ('08:00', '12:00'), ('12:00', '18:00');
--> COUNT 2
-- @reopen
INSERT INTO shift VALUES (3, '[12:00,14:00)');
--> ERROR 23P01
INSERT INTO shift VALUES (3, '[19:00,21:00)');
--> ERROR 23514
INSERT INTO opening VALUES ('17:00', NULL);
--> ERROR 23P01
SELECT *, hours @> time '09:00', multirange(hours) - breaks, to_json(hours) FROM shift ORDER BY hours;
--> 2|[00:00:00,01:00:00)|NULL|NULL|false|NULL|"[00:00:00,01:00:00)"
--> 1|[08:00:00,13:00:00)|{[10:00:00,10:15:00)}|{"[07:00:00,08:00:00)",empty}|true|{[08:00:00,10:00:00),[10:15:00,13:00:00)}|"[08:00:00,13:00:00)"
SELECT * FROM morning;
--> 1|[08:00:00,12:00:00)
--> 2|[00:00:00,01:00:00)
SELECT range_agg(hours), pg_typeof(range_agg(hours)) FROM shift;
--> {[00:00:00,01:00:00),[08:00:00,13:00:00)}|timemultirange
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid IN ('shift'::regclass, 'opening'::regclass) AND contype IN ('c', 'x');
--> CHECK ((hours <@ '[00:00:00,20:00:00)'::timerange))
--> EXCLUDE USING gist (hours WITH &&)
--> EXCLUDE USING gist (timerange(a, z) WITH &&, upper(shop) WITH =)
SELECT data_type, udt_name FROM information_schema.columns WHERE table_name = 'shift';
--> ARRAY|_timerange
--> USER-DEFINED|timemultirange
--> USER-DEFINED|timerange
--> integer|int4
CREATE FUNCTION extent(r floatrange) RETURNS float8 LANGUAGE plpgsql AS 'DECLARE x floatrange := r; BEGIN RETURN upper(x) - lower(x); END';
SELECT extent('[1,4.5)');
--> 3.5
DROP TYPE timerange;
--> ERROR 2BP01
DROP TYPE spans;
--> ERROR 2BP01
DROP FUNCTION s.span(int, int);
--> ERROR 2BP01
DROP TYPE s.span;
SELECT count(*) FROM pg_proc WHERE proname IN ('span', 'spans');
--> 0
DROP TYPE floatrange CASCADE;
CREATE TYPE timerange AS RANGE (subtype = time);
--> ERROR 42710
CREATE TYPE x AS RANGE (subtype_diff = float8mi);
--> ERROR 42601
CREATE TYPE x AS RANGE (subtype = json);
--> ERROR 42704
CREATE TYPE x AS RANGE (subtype = int, other = int);
--> ERROR 42601
CREATE TYPE x AS RANGE (subtype = int, multirange_type_name = timerange);
--> ERROR 42710
