-- The array type of t is also named _t, as in pg_type.
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE SCHEMA s;
CREATE TYPE s."Pair" AS (a int, b int);
SELECT '{ok}'::_mood::text, ARRAY['sad']::public._mood::text, ARRAY[]::_mood::text, '{"(1,2)"}'::s."_Pair"::text;
--> {ok}|{sad}|{}|{"(1,2)"}
SELECT '{0}'::_positive;
--> ERROR 23514
SELECT ARRAY[0]::_positive;
--> ERROR 23514
SELECT NULL::_mood[];
--> ERROR 42704
SELECT NULL::__mood;
--> ERROR 42704
SELECT NULL::"_Pair";
--> ERROR 42704
CREATE TABLE t (m _mood DEFAULT '{ok}'::_mood, p _positive);
INSERT INTO t (p) VALUES ('{0}');
--> ERROR 23514
CREATE VIEW v AS SELECT '{sad}'::_mood::text AS m;
CREATE FUNCTION f(m _mood) RETURNS _mood LANGUAGE plpgsql AS 'DECLARE r _mood := m || m; BEGIN RETURN r; END';
SELECT f('{ok}')::text;
--> {ok,ok}
DROP FUNCTION f(mood[]);
ALTER TYPE mood RENAME TO feeling;
-- @reopen
INSERT INTO t (p) VALUES ('{1}') RETURNING m::text, pg_typeof(m)::text, pg_typeof(p)::text;
--> {ok}|feeling[]|positive[]
TABLE v;
--> {sad}
DROP TABLE t;
DROP TYPE feeling;
--> ERROR 2BP01
CREATE TYPE _feeling AS ENUM ('other');
SELECT 'other'::_feeling::text;
--> other
