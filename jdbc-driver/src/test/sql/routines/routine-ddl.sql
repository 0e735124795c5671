-- Definitions of functions and procedures, their dependencies, privileges and catalogs.
CREATE TABLE account (id int PRIMARY KEY, email varchar(50), balance int);
INSERT INTO account VALUES (1, 'A@x', 5), (2, 'b@X', -1);
--> COUNT 2

-- Invalid definitions
CREATE FUNCTION f() RETURNS int AS 'SELECT 1';
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE sql;
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE cobol AS '';
--> ERROR 42704
CREATE FUNCTION f() LANGUAGE sql AS 'SELECT 1';
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1' RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1, 2';
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT true';
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'DELETE FROM account';
--> ERROR 42P13
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELEC 1';
--> ERROR 42601
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT $1';
--> ERROR 42P02
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT x FROM missing';
--> ERROR 42P01
CREATE FUNCTION f() RETURNS int STABLE VOLATILE RETURN 1;
--> ERROR 42601
CREATE FUNCTION f() RETURNS int COST 0 RETURN 1;
--> ERROR 22023
CREATE FUNCTION f() RETURNS int ROWS 5 RETURN 1;
--> ERROR 22023
CREATE FUNCTION f() RETURNS int SET nothing = 1 RETURN 1;
--> ERROR 42704
CREATE FUNCTION f(a int, a int) RETURNS int RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f(a int = 1, b int) RETURNS int RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f(a int = true) RETURNS int RETURN 1;
--> ERROR 42804
CREATE FUNCTION f(OUT a int = 1) RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f(OUT a int) RETURNS text RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f(VARIADIC a int) RETURNS int RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f(VARIADIC a int[], b int) RETURNS int RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f(int) RETURNS anyelement LANGUAGE sql AS 'SELECT 1';
--> ERROR 42P13
CREATE FUNCTION f(anyelement) RETURNS int RETURN 1;
--> ERROR 42P13
CREATE FUNCTION f() RETURNS trigger LANGUAGE sql AS 'SELECT 1';
--> ERROR 42P13
CREATE FUNCTION missing.f() RETURNS int RETURN 1;
--> ERROR 3F000
CREATE PROCEDURE f() LANGUAGE sql STRICT AS '';
--> ERROR 42P13
SET check_function_bodies = off;
CREATE FUNCTION early() RETURNS int LANGUAGE sql AS 'SELECT n FROM later';
RESET check_function_bodies;
SELECT early();
--> ERROR 42P01
CREATE TABLE later AS SELECT 1 AS n;
--> COUNT 1
SELECT early();
--> 1

-- Replacing, renaming and dropping
CREATE FUNCTION f(a int, b character varying(3) DEFAULT 'x') RETURNS int RETURN a;
CREATE FUNCTION f(int4, varchar) RETURNS int RETURN 1;
--> ERROR 42723
CREATE OR REPLACE FUNCTION f(a int, b varchar DEFAULT 'x') RETURNS text RETURN b;
--> ERROR 42P13
CREATE OR REPLACE FUNCTION f(z int, b varchar DEFAULT 'x') RETURNS int RETURN 1;
--> ERROR 42P13
CREATE OR REPLACE FUNCTION f(a int, b varchar) RETURNS int RETURN 1;
--> ERROR 42P13
CREATE OR REPLACE PROCEDURE f(a int, b varchar) LANGUAGE sql AS '';
--> ERROR 42809
CREATE TABLE f (n int);
CREATE FUNCTION f(double precision) RETURNS int RETURN 2;
DROP FUNCTION f;
--> ERROR 42725
DROP PROCEDURE f(float8);
--> ERROR 42809
DROP FUNCTION f(text);
--> ERROR 42883
DROP FUNCTION IF EXISTS f(text), missing.f(), f(missing);
ALTER FUNCTION f(float8) RENAME TO early;
ALTER FUNCTION early(float8) RENAME TO early;
--> ERROR 42723
BEGIN;
DROP ROUTINE f, early(x float8, OUT y int);
ROLLBACK;
SELECT f(1), early(1);
--> 1|2

-- Functions in tables, views and other functions
CREATE FUNCTION fold(t text) RETURNS text IMMUTABLE STRICT LANGUAGE sql AS 'SELECT lower(t)';
CREATE FUNCTION solvent(n bigint) RETURNS boolean LANGUAGE sql AS 'SELECT n >= min(m) FROM (VALUES (0)) v(m)';
CREATE FUNCTION next_id() RETURNS int LANGUAGE sql AS 'SELECT max(id) + 1 FROM account';
ALTER TABLE account ADD CONSTRAINT solvent CHECK (solvent(balance));
--> ERROR 23514
UPDATE account SET balance = 0 WHERE id = 2;
--> COUNT 1
ALTER TABLE account ADD CONSTRAINT solvent CHECK (solvent(balance)), ALTER id SET DEFAULT next_id(),
    ADD folded text GENERATED ALWAYS AS (fold(email)) STORED;
ALTER TABLE account ADD wrong int GENERATED ALWAYS AS (next_id()) STORED;
--> ERROR 42P17
INSERT INTO account (email, balance) VALUES ('C@x', 1), ('D@x', 2) RETURNING id, folded;
--> 3|c@x
--> 4|d@x
INSERT INTO account (email, balance) VALUES ('e@x', -1);
--> ERROR 23514
CREATE OR REPLACE FUNCTION solvent(n bigint) RETURNS boolean RETURN n > -5;
INSERT INTO account (email, balance) VALUES ('e@x', -1);
--> COUNT 1
CREATE DOMAIN amount AS int CHECK (solvent(VALUE));
SELECT (-9)::amount;
--> ERROR 23514
CREATE VIEW summary AS SELECT fold(email), solvent(balance), length(email) FROM account WHERE id = 1;
CREATE FUNCTION richer(least_balance int) RETURNS SETOF int
    BEGIN ATOMIC SELECT CASE WHEN solvent(balance) THEN id END FROM account WHERE balance > least_balance; END;
CREATE FUNCTION solvent(n int) RETURNS boolean RETURN NULL::boolean;
CREATE FUNCTION length(varchar) RETURNS int RETURN -1;
SELECT * FROM summary;
--> a@x|true|3
CREATE SCHEMA lib;
ALTER FUNCTION solvent(bigint) SET SCHEMA lib;
ALTER FUNCTION next_id RENAME TO new_id;
ALTER SCHEMA lib RENAME TO library;
ALTER TABLE account RENAME balance TO credit;
ALTER TABLE account ADD least_balance int DEFAULT 100;
-- @reopen
INSERT INTO account (email, credit) VALUES ('F@x', 9) RETURNING id, folded;
--> 6|f@x
INSERT INTO account (email, credit) VALUES ('g@x', -9);
--> ERROR 23514
SELECT * FROM summary, richer(2);
--> a@x|true|3|1
--> a@x|true|3|6
ALTER TABLE account DROP credit;
--> ERROR 2BP01
DROP FUNCTION library.solvent;
--> ERROR 2BP01
DROP FUNCTION library.solvent CASCADE;
SELECT richer(1);
--> ERROR 42883
INSERT INTO account (email, credit) VALUES ('g@x', -9);
--> COUNT 1
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE FUNCTION cheer(m mood DEFAULT 'sad') RETURNS mood RETURN CASE m WHEN 'sad' THEN 'glad'::mood END;
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE mood RENAME TO feeling;
SELECT cheer(), cheer('blue');
--> glad|glad
DROP TYPE feeling;
--> ERROR 2BP01

-- Indexes
CREATE FUNCTION domain_of(t text) RETURNS text IMMUTABLE SET search_path = '' RETURN split_part(public.fold(t), '@', 2);
CREATE UNIQUE INDEX by_email ON account (fold(email));
CREATE INDEX by_domain ON account (domain_of(email)) WHERE fold(email) > 'b';
CREATE FUNCTION noisy(n int) RETURNS float8 RETURN n * random();
CREATE INDEX ON account (noisy(id));
--> ERROR 42P17
INSERT INTO account (email) VALUES ('a@X');
--> ERROR 23505
INSERT INTO account (email) VALUES ('a@X') ON CONFLICT (fold(email)) DO UPDATE SET credit = 50 RETURNING id;
--> 1
CREATE OR REPLACE FUNCTION fold(t text) RETURNS text IMMUTABLE STRICT COST 1 LANGUAGE sql AS 'SELECT lower(t)';
ALTER TABLE account RENAME email TO address;
-- @reopen
SELECT id FROM account WHERE fold(address) = 'b@x';
--> 2
INSERT INTO account (address) VALUES ('B@x');
--> ERROR 23505
DROP FUNCTION domain_of;
--> ERROR 2BP01
DROP FUNCTION fold CASCADE;
INSERT INTO account (address) VALUES ('B@x');
--> COUNT 1
CREATE FUNCTION trimmed(s text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN btrim(s); END; $$;
CREATE TABLE word (n int, s text, other int);
CREATE UNIQUE INDEX ON word (trimmed(s));
INSERT INTO word (s) VALUES ('a'), (' a');
--> ERROR 23505

-- A view keeps the columns of a function's row type.
INSERT INTO word VALUES (1, 'a', 2);
--> COUNT 1
CREATE FUNCTION words() RETURNS SETOF word LANGUAGE sql AS 'TABLE word';
CREATE VIEW last_column AS SELECT other FROM words();
ALTER TABLE word DROP other;
--> ERROR 2BP01
ALTER TABLE word DROP n, ADD more int;
TABLE last_column;
--> 2

-- A procedure can be named with or without its output parameters.
CREATE PROCEDURE twin(a int, b int) LANGUAGE sql AS '';
CREATE PROCEDURE twin(a int, OUT b int) LANGUAGE sql AS 'SELECT a';
DROP PROCEDURE twin(int, int);
--> ERROR 42725
DROP PROCEDURE twin(IN int, int);
DROP PROCEDURE twin(int, int);

-- Catalogs
CREATE FUNCTION library.report(a int, INOUT "B" text = 'x', OUT amount[], VARIADIC "time" date[] = NULL)
    RETURNS SETOF record LANGUAGE sql STABLE STRICT SECURITY DEFINER PARALLEL SAFE ROWS 7
    SET search_path = library, "$user" AS $f$ SELECT ''::text, NULL::public.amount[] $f$;
CREATE PROCEDURE library.tidy(anyelement, OUT n int) LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION library.listing() RETURNS TABLE (a account, b feeling) LANGUAGE sql AS 'SELECT NULL::account, cheer()';
COMMENT ON ROUTINE library.tidy(anyelement, int) IS 'tidies';
ALTER FUNCTION library.report CALLED ON NULL INPUT SET work_mem = '1MB' COST 2.5;
SELECT oid::regprocedure, oid::regproc, prokind, provolatile, proisstrict, prosecdef, proretset, pronargs, pronargdefaults,
    prorettype::regtype, provariadic::regtype, proargmodes, proargnames, proconfig, procost, prorows, prosrc,
    (SELECT lanname FROM pg_language l WHERE l.oid = prolang), obj_description(oid, 'pg_proc'), pg_function_is_visible(oid),
    pg_get_function_identity_arguments(oid), pg_get_function_result(oid), oidvectortypes(proargtypes)
    FROM pg_proc WHERE pronamespace = 'library'::regnamespace;
--> library.listing()|library.listing|f|v|false|false|true|0|0|record|-|{t,t}|{a,b}|NULL|100.0|1000.0|SELECT NULL::account, cheer()|sql|NULL|false|''|TABLE(a account, b feeling)|''
--> library.report(integer,text,date[])|library.report|f|s|false|true|true|3|2|record|date|{i,b,o,v}|{a,B,"",time}|{"search_path=library, \"$user\"",work_mem=1MB}|2.5|7.0|' SELECT ''::text, NULL::public.amount[] '|sql|NULL|false|a integer, INOUT "B" text, OUT amount[], VARIADIC "time" date[]|SETOF record|integer, text, date[]
--> library.tidy(anyelement)|library.tidy|p|v|false|false|false|1|0|record|-|{i,o}|{"",n}|NULL|100.0|0.0|SELECT 1|sql|tidies|false|IN anyelement, OUT n integer|NULL|anyelement
SELECT replace(pg_get_functiondef('library.tidy'::regproc), E'\n', '|'), pg_get_function_arguments('f(int, varchar)'::regprocedure);
--> CREATE OR REPLACE PROCEDURE library.tidy(IN anyelement, OUT n integer)| LANGUAGE sql|AS $procedure$SELECT 1$procedure$||a integer, b character varying DEFAULT 'x'::character varying
SELECT 'early'::regproc;
--> ERROR 42725
SELECT to_regproc('early'), to_regprocedure('early( double precision )'), to_regprocedure('early(int)');
--> NULL|early(double precision)|NULL
SELECT routine_name, routine_type, data_type, type_udt_name, external_language, is_deterministic, security_type
    FROM information_schema.routines WHERE routine_schema = 'library';
--> listing|FUNCTION|record|record|SQL|NO|INVOKER
--> report|FUNCTION|record|record|SQL|NO|DEFINER
--> tidy|PROCEDURE|NULL|NULL|SQL|NO|INVOKER
SELECT ordinal_position, parameter_mode, parameter_name, data_type, udt_name FROM information_schema.parameters
    WHERE specific_schema = 'library';
--> 1|IN|NULL|anyelement|anyelement
--> 1|IN|a|integer|int4
--> 1|OUT|a|USER-DEFINED|account
--> 2|INOUT|B|text|text
--> 2|OUT|b|USER-DEFINED|feeling
--> 2|OUT|n|integer|int4
--> 3|OUT|NULL|ARRAY|_amount
--> 4|IN|time|ARRAY|_date
SELECT pg_identify_object(refclassid, refobjid, 0), deptype FROM pg_depend WHERE objid = 'library.listing'::regproc;
--> (schema,,library,library)|n
--> (type,public,account,public.account)|n
--> (type,public,feeling,public.feeling)|n
SELECT identity FROM pg_identify_object('pg_proc'::regclass, 'cheer'::regproc, 0);
--> public.cheer(public.feeling)
