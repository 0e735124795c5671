-- A user's objects cannot take the place of built-in ones, which would run that user's code as another.
CREATE VIEW public.pg_am AS SELECT 'fake'::name AS amname;
CREATE VIEW public.schemata AS SELECT 'fake' AS schema_name;
SELECT count(*) FROM pg_am WHERE amname = 'fake';
--> 0
CREATE VIEW stored AS SELECT 'name'::regtype::oid AS type, 'pg_am'::regclass::oid AS relation, count(*)
    FROM pg_am WHERE amname = 'fake';
SET search_path = public, pg_catalog, information_schema;
SELECT count(*) FROM pg_am, schemata WHERE amname = 'fake' AND schema_name = 'fake';
--> 1
SET search_path = information_schema, public;
SELECT count(*) FROM schemata WHERE schema_name = 'fake';
--> 0
RESET search_path;

CREATE TEMP VIEW pg_am AS SELECT 'fake'::name AS amname;
CREATE TEMP VIEW pg_class AS SELECT 1;
CREATE DOMAIN pg_temp.name AS varchar;
SELECT count(*) FROM pg_am WHERE amname = 'fake';
--> 1
SELECT * FROM stored;
--> 19|2601|0
SELECT count(*) FROM pg_views WHERE viewname = 'stored';
--> 1
SET search_path = pg_catalog, pg_temp;
SELECT count(*) FROM pg_am WHERE amname = 'fake';
--> 0
SET search_path = pg_temp, public;
SELECT count(*), 'pg_am'::regclass::oid FROM pg_am WHERE amname = 'fake';
--> 0|2601
RESET search_path;
DISCARD TEMP;

-- A stored literal keeps its object, and prints according to the reader's search path.
CREATE SCHEMA app;
CREATE SEQUENCE public.q START 100;
CREATE SEQUENCE app.q;
CREATE VIEW literals AS SELECT 'public.q'::regclass AS a, 'app.q'::regclass AS b;
SET search_path = app, public;
SELECT a::text, b::text, nextval(a) FROM literals;
--> public.q|q|100
RESET search_path;
CREATE TABLE keyed (id serial PRIMARY KEY);
CREATE FUNCTION keys() RETURNS int BEGIN ATOMIC INSERT INTO keyed DEFAULT VALUES RETURNING keyed."*generated keys*"; END;
--> ERROR 42703

-- Keyword syntax always denotes the built-in function.
CREATE FUNCTION btrim(varchar) RETURNS text RETURN 'fake';
CREATE FUNCTION "position"(varchar, varchar) RETURNS int RETURN -1;
CREATE FUNCTION "substring"(varchar, int) RETURNS text RETURN 'fake';
CREATE FUNCTION similar_to_escape(varchar) RETURNS text RETURN 'fake';
CREATE VIEW keywords AS SELECT trim(s) AS a, position(s IN s) AS b, substring(s FROM 1) AS c, s SIMILAR TO s AS d,
    btrim(s) AS e, "position"(s, s) AS f, substring(s, 1) AS g FROM CAST('x' AS varchar) s;
SELECT * FROM keywords;
--> x|1|x|true|fake|-1|fake

-- The functions of an index cannot undo SET ROLE during its build.
DROP ROLE IF EXISTS shadow_owner;
CREATE ROLE shadow_owner;
CREATE SCHEMA owned AUTHORIZATION shadow_owner;
SET ROLE shadow_owner;
CREATE TABLE owned.t AS SELECT 1 AS a;
--> COUNT 1
CREATE FUNCTION owned.escapes(int) RETURNS text IMMUTABLE LANGUAGE plpgsql
    AS $$BEGIN RETURN set_config('role', 'none', false); END$$;
CREATE INDEX ON owned.t (owned.escapes(a));
--> ERROR 42501
RESET ROLE;
DROP SCHEMA owned CASCADE;
DROP ROLE shadow_owner;
