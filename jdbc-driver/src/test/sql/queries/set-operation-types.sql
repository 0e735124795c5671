-- Each step of a chain resolves its types from its own two operands.
SELECT 0.1 UNION ALL SELECT 0.2::real UNION ALL SELECT 1::float8;
--> 0.10000000149011612
--> 0.20000000298023224
--> 1.0
SELECT count(*) FROM (SELECT 16777217 UNION SELECT 16777216 UNION SELECT 1::real UNION SELECT 16777217::float8 UNION SELECT 16777217) u;
--> 3
SELECT 'a'::char(3) UNION SELECT 'a  '::text UNION SELECT 'a'::char(2);
--> 'a  '
SELECT x || '|' FROM (SELECT 'a'::char(3) UNION SELECT 'a '::varchar UNION SELECT 'b'::text) u (x);
--> a|
--> b|
SELECT '2020-01-01'::date UNION ALL SELECT '2020-01-02 10:00' UNION ALL SELECT '2020-01-03 10:00'::timestamp;
--> 2020-01-01 00:00:00
--> 2020-01-02 00:00:00
--> 2020-01-03 10:00:00
SELECT 1 UNION SELECT '1.5' UNION SELECT 1.5;
--> ERROR 22P02
SELECT NULL UNION SELECT NULL UNION SELECT 1;
--> ERROR 42804
SELECT NULL UNION SELECT 1 UNION SELECT NULL UNION SELECT '2';
--> 1
--> 2
--> NULL
SELECT 1 EXCEPT SELECT NULL EXCEPT SELECT '2' EXCEPT SELECT 1.5;
--> 1
SELECT 1 UNION SELECT 2 UNION SELECT 3, 4;
--> ERROR 42601
SELECT 1, 2 UNION SELECT 2, 3 UNION SELECT 3;
--> ERROR 42601
SELECT 1 UNION SELECT 2 UNION SELECT true;
--> ERROR 42804

-- A condition that distinguishes equal citext values applies after they are compared.
CREATE EXTENSION citext;
CREATE TABLE a (c citext);
CREATE TABLE b (c citext);
INSERT INTO a VALUES ('a');
--> COUNT 1
INSERT INTO b VALUES ('A');
--> COUNT 1
SELECT * FROM (TABLE a INTERSECT TABLE b) u WHERE c::text = 'a';
--> a
SELECT * FROM (TABLE a UNION TABLE b) u WHERE c::text = 'A';
SELECT * FROM (SELECT c, count(*) FROM (TABLE a UNION ALL TABLE b) u GROUP BY c) g WHERE c::text = 'a';
--> a|2

-- A definition prints each literal in the type of its step.
CREATE VIEW v AS SELECT 1 AS x UNION SELECT '2' UNION SELECT 2.5 UNION SELECT '3' UNION ALL SELECT 4::real;
SELECT regexp_replace(pg_get_viewdef('v'), '\s+', ' ', 'g');
--> ( SELECT 1 AS x UNION SELECT 2 AS x UNION SELECT 2.5 AS x UNION SELECT '3'::numeric AS x ) UNION ALL SELECT (4)::real AS x;

-- Two untyped operands are compared as text.
SELECT x, pg_typeof(x)::text FROM (SELECT 'a' UNION SELECT 'A' UNION SELECT 'b'::citext) u (x);
--> A|text
--> a|text
--> b|text
