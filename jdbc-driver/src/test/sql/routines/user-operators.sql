-- CREATE OPERATOR. The first operator is that of Icinga DB.
CREATE TYPE state AS ENUM ('up', 'down');
CREATE TABLE host (id int, name varchar(9), state state);
INSERT INTO host VALUES (1, 'a', 'up'), (12, 'b_', 'down'), (3, NULL, NULL);
--> COUNT 3
SELECT id FROM host WHERE id LIKE '1%';
--> ERROR 42883
CREATE FUNCTION anynonarrayliketext(anynonarray, text) RETURNS bool LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
  AS $$ BEGIN RETURN $1::TEXT LIKE $2; END; $$;
CREATE OPERATOR ~~ (LEFTARG=anynonarray, RIGHTARG=text, PROCEDURE=anynonarrayliketext);
CREATE OPERATOR ~~ (LEFTARG=anynonarray, RIGHTARG=text, PROCEDURE=anynonarrayliketext);
--> ERROR 42723
SELECT id FROM host WHERE id LIKE '1%';
--> 1
--> 12
-- @reopen
SELECT id, state LIKE 'd%', name LIKE 'b!_' ESCAPE '!', id ~~ '_', name NOT LIKE 'a', 'x' LIKE 'x' FROM host;
--> 12|true|true|false|true|true
--> 1|false|false|true|false|true
--> 3|NULL|NULL|true|NULL|true
SELECT 'a'::char(2) LIKE 'a', 'a'::name LIKE 'a', 'a'::bytea LIKE 'a', 1.5 LIKE '1.%' ESCAPE '!';
--> false|true|true|true
SELECT id NOT LIKE '1' FROM host;
--> ERROR 42883
SELECT id ILIKE '1' FROM host;
--> ERROR 42883
SELECT ARRAY[1] LIKE '1';
--> ERROR 42883
SELECT 1 OPERATOR(public.~~) '1';
--> true
SELECT 1 OPERATOR(pg_catalog.~~) '1';
--> ERROR 42883
CREATE VIEW names AS SELECT name FROM host WHERE name LIKE 'a%';
SELECT * FROM names;
--> a
CREATE EXTENSION citext;
SELECT 'A'::citext LIKE 'a', 12 LIKE '1_';
--> true|true

-- New symbols, overloads and better matches
CREATE FUNCTION near(int, int) RETURNS bool RETURN abs($1 - $2) < 2;
CREATE FUNCTION near(text, text) RETURNS bool RETURN lower($1) = lower($2);
CREATE FUNCTION mixed(int, numeric) RETURNS text RETURN 'mixed';
CREATE OPERATOR <~> (FUNCTION = near, LEFTARG = int, RIGHTARG = int);
CREATE OPERATOR <~> (FUNCTION = near, LEFTARG = text, RIGHTARG = text);
CREATE OPERATOR <~> (FUNCTION = near, LEFTARG = date, RIGHTARG = date);
--> ERROR 42883
CREATE OPERATOR <~> (LEFTARG = date, RIGHTARG = date);
--> ERROR 42P13
SELECT 1 <~> 2, 1::int2 <~> '5', 'a' <~> 'A', NULL::int <~> 1;
--> true|false|true|NULL
SELECT 1.5 <~> 2;
--> ERROR 42883
SELECT 1 + 1.5;
--> 2.5
CREATE OPERATOR + (FUNCTION = mixed, LEFTARG = int, RIGHTARG = numeric);
SELECT 1 + 1.5;
--> mixed
SELECT 1 + 1, 1.5 + 1, 1::int2 + 1::int8, date '2020-01-01' + 1, 1 OPERATOR(pg_catalog.+) 1.5;
--> 2|2.5|2|2020-01-02|2.5
DROP OPERATOR + (int, numeric);
SELECT 1 + 1.5;
--> 2.5
COMMENT ON OPERATOR <~> (int, int) IS 'near';
SELECT oprname, oprkind, oprleft::regtype::text, oprright::regtype::text, oprresult::regtype::text,
  oprcode::oid::regprocedure::text, oprnamespace::regnamespace::text, obj_description(oid, 'pg_operator'),
  pg_operator_is_visible(oid) FROM pg_operator WHERE oprname = '<~>';
--> <~>|b|integer|integer|boolean|near(integer,integer)|public|near|true
--> <~>|b|text|text|boolean|near(text,text)|public|NULL|true

-- Schemas, privileges and dependencies
CREATE SCHEMA other;
ALTER OPERATOR <~> (text, text) SET SCHEMA other;
SELECT 'a'::text <~> 'A';
--> ERROR 42883
ALTER SCHEMA other RENAME TO moved;
SELECT 'a' OPERATOR(moved.<~>) 'A';
--> true
CREATE ROLE operator_user;
GRANT ALL ON SCHEMA public TO operator_user;
REVOKE ALL ON FUNCTION near(int, int) FROM PUBLIC;
SET ROLE operator_user;
SELECT 1 <~> 2;
--> ERROR 42501
SELECT 'a' OPERATOR(moved.<~>) 'A';
--> ERROR 42501
DROP OPERATOR <~> (int, int);
--> ERROR 42501
CREATE OPERATOR <~~> (FUNCTION = near, LEFTARG = int, RIGHTARG = int);
--> ERROR 42501
RESET ROLE;
ALTER OPERATOR <~> (int, int) OWNER TO operator_user;
DROP OWNED BY operator_user;
DROP ROLE operator_user;
DROP OPERATOR <~> (int, int);
--> ERROR 42883
DROP OPERATOR IF EXISTS <~> (int, int), <~> (missing, int);
DROP FUNCTION near(text, text);
--> ERROR 2BP01
DROP FUNCTION near(text, text) CASCADE;
SELECT count(*) FROM pg_operator WHERE oprname = '<~>';
--> 0

-- Stored SQL
CREATE FUNCTION gap(int, int) RETURNS int IMMUTABLE RETURN abs($1 - $2);
CREATE FUNCTION gap(numeric, numeric) RETURNS numeric IMMUTABLE RETURN -1;
CREATE OPERATOR <-> (FUNCTION = gap, LEFTARG = int, RIGHTARG = int);
CREATE TABLE pair (a int, b int DEFAULT 1 <-> 4, gap int GENERATED ALWAYS AS (a <-> '9') STORED,
  CHECK ((a <-> b) < 5), CHECK (a + 100 LIKE '1%'));
CREATE UNIQUE INDEX ON pair ((a <-> b)) WHERE (a <-> 0) > 0;
CREATE VIEW gaps AS SELECT * FROM (SELECT a <-> b, gap FROM pair) s ORDER BY gap;
CREATE VIEW grouped AS SELECT a::int2 <-> b AS d, ROW(max(a) <-> 1, 2)::text AS r FROM pair GROUP BY a::int2 <-> b;
CREATE VIEW ones AS SELECT id FROM host WHERE id LIKE '1!_' ESCAPE '!' OR state LIKE 'u%';
CREATE FUNCTION from_ten(n int) RETURNS int RETURN n <-> 10 <-> 1;
CREATE DOMAIN close_to_ten AS int CHECK ((VALUE <-> 10) < 2);
CREATE FUNCTION gap(int2, int) RETURNS int IMMUTABLE RETURN -2;
ALTER FUNCTION gap(int, int) RENAME TO distance;
-- @reopen
INSERT INTO pair (a) VALUES (1), (7);
--> COUNT 2
INSERT INTO pair (a) VALUES (5);
--> ERROR 23505
INSERT INTO pair (a) VALUES (8);
--> ERROR 23514
SELECT "?column?", gap FROM gaps;
--> 2|8
--> 4|2
SELECT * FROM grouped;
--> 2|(0,2)
--> 4|(6,2)
SELECT * FROM ones;
--> 1
SELECT from_ten(3), 11::close_to_ten;
--> 6|11
SELECT 12::close_to_ten;
--> ERROR 23514
SELECT a FROM pair WHERE (a <-> b) = 4 AND (a <-> 0) > 0;
--> 7
DROP FUNCTION distance;
--> ERROR 2BP01

-- An untyped operand first takes the type of the other one.
CREATE FUNCTION tag(text, int) RETURNS text RETURN 'user';
CREATE FUNCTION tag(int, text) RETURNS text RETURN 'user';
CREATE FUNCTION tag(date, text) RETURNS text RETURN 'user';
CREATE FUNCTION tag(jsonb, jsonb) RETURNS text RETURN 'user';
CREATE FUNCTION tag(numeric, text) RETURNS text RETURN 'user';
CREATE OPERATOR + (FUNCTION = tag, LEFTARG = text, RIGHTARG = int);
CREATE OPERATOR * (FUNCTION = tag, LEFTARG = int, RIGHTARG = text);
CREATE OPERATOR - (FUNCTION = tag, LEFTARG = date, RIGHTARG = text);
CREATE OPERATOR - (FUNCTION = tag, LEFTARG = jsonb, RIGHTARG = jsonb);
CREATE OPERATOR / (FUNCTION = tag, LEFTARG = numeric, RIGHTARG = text);
SELECT '1' + 1, 2 * '3', date '2024-01-02' - '2024-01-01', '{"a": 1}'::jsonb - '"a"', 1.0::numeric(2, 1) / '0.5' = 2;
--> 2|6|1|user|true
SELECT '1'::text + 1, 2 * '3'::text, 10::close_to_ten * '3', 2::int2 * '3', 2::int8 * '3';
--> user|user|30|6|6
PREPARE next AS SELECT $1 + 1;
EXECUTE next (41);
--> 42
