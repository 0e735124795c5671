-- Definitions of functions and procedures, their dependencies, privileges and catalogs.
CREATE TABLE account (id int PRIMARY KEY, email varchar(50), balance int);
INSERT INTO account VALUES (1, 'A@x', 5), (2, 'b@X', -1);

-- Invalid definitions
CREATE FUNCTION f() RETURNS int AS 'SELECT 1';
CREATE FUNCTION f() RETURNS int LANGUAGE sql;
CREATE FUNCTION f() RETURNS int LANGUAGE cobol AS '';
CREATE FUNCTION f() LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1' RETURN 1;
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT 1, 2';
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT true';
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'DELETE FROM account';
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELEC 1';
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT $1';
CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'SELECT x FROM missing';
CREATE FUNCTION f() RETURNS int STABLE VOLATILE RETURN 1;
CREATE FUNCTION f() RETURNS int COST 0 RETURN 1;
CREATE FUNCTION f() RETURNS int ROWS 5 RETURN 1;
CREATE FUNCTION f() RETURNS int SET nothing = 1 RETURN 1;
CREATE FUNCTION f(a int, a int) RETURNS int RETURN 1;
CREATE FUNCTION f(a int = 1, b int) RETURNS int RETURN 1;
CREATE FUNCTION f(a int = true) RETURNS int RETURN 1;
CREATE FUNCTION f(OUT a int = 1) RETURN 1;
CREATE FUNCTION f(OUT a int) RETURNS text RETURN 1;
CREATE FUNCTION f(VARIADIC a int) RETURNS int RETURN 1;
CREATE FUNCTION f(VARIADIC a int[], b int) RETURNS int RETURN 1;
CREATE FUNCTION f(int) RETURNS anyelement LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION f(anyelement) RETURNS int RETURN 1;
CREATE FUNCTION f() RETURNS trigger LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION missing.f() RETURNS int RETURN 1;
CREATE PROCEDURE f() LANGUAGE sql STRICT AS '';
SET check_function_bodies = off;
CREATE FUNCTION early() RETURNS int LANGUAGE sql AS 'SELECT n FROM later';
RESET check_function_bodies;
SELECT early();
CREATE TABLE later AS SELECT 1 AS n;
SELECT early();

-- Replacing, renaming and dropping
CREATE FUNCTION f(a int, b character varying(3) DEFAULT 'x') RETURNS int RETURN a;
CREATE FUNCTION f(int4, varchar) RETURNS int RETURN 1;
CREATE OR REPLACE FUNCTION f(a int, b varchar DEFAULT 'x') RETURNS text RETURN b;
CREATE OR REPLACE FUNCTION f(z int, b varchar DEFAULT 'x') RETURNS int RETURN 1;
CREATE OR REPLACE FUNCTION f(a int, b varchar) RETURNS int RETURN 1;
CREATE OR REPLACE PROCEDURE f(a int, b varchar) LANGUAGE sql AS '';
CREATE TABLE f (n int);
CREATE FUNCTION f(double precision) RETURNS int RETURN 2;
DROP FUNCTION f;
DROP PROCEDURE f(float8);
DROP FUNCTION f(text);
DROP FUNCTION IF EXISTS f(text), missing.f(), f(missing);
ALTER FUNCTION f(float8) RENAME TO early;
ALTER FUNCTION early(float8) RENAME TO early;
BEGIN;
DROP ROUTINE f, early(x float8, OUT y int);
ROLLBACK;
SELECT f(1), early(1);

-- Functions in tables, views and other functions
CREATE FUNCTION fold(t text) RETURNS text IMMUTABLE STRICT LANGUAGE sql AS 'SELECT lower(t)';
CREATE FUNCTION solvent(n bigint) RETURNS boolean LANGUAGE sql AS 'SELECT n >= min(m) FROM (VALUES (0)) v(m)';
CREATE FUNCTION next_id() RETURNS int LANGUAGE sql AS 'SELECT max(id) + 1 FROM account';
ALTER TABLE account ADD CONSTRAINT solvent CHECK (solvent(balance));
UPDATE account SET balance = 0 WHERE id = 2;
ALTER TABLE account ADD CONSTRAINT solvent CHECK (solvent(balance)), ALTER id SET DEFAULT next_id(),
    ADD folded text GENERATED ALWAYS AS (fold(email)) STORED;
ALTER TABLE account ADD wrong int GENERATED ALWAYS AS (next_id()) STORED;
INSERT INTO account (email, balance) VALUES ('C@x', 1), ('D@x', 2) RETURNING id, folded;
INSERT INTO account (email, balance) VALUES ('e@x', -1);
CREATE OR REPLACE FUNCTION solvent(n bigint) RETURNS boolean RETURN n > -5;
INSERT INTO account (email, balance) VALUES ('e@x', -1);
CREATE DOMAIN amount AS int CHECK (solvent(VALUE));
SELECT (-9)::amount;
CREATE VIEW summary AS SELECT fold(email), solvent(balance), length(email) FROM account WHERE id = 1;
CREATE FUNCTION richer(least_balance int) RETURNS SETOF int
    BEGIN ATOMIC SELECT CASE WHEN solvent(balance) THEN id END FROM account WHERE balance > least_balance; END;
CREATE FUNCTION solvent(n int) RETURNS boolean RETURN NULL::boolean;
CREATE FUNCTION length(varchar) RETURNS int RETURN -1;
SELECT * FROM summary;
CREATE SCHEMA lib;
ALTER FUNCTION solvent(bigint) SET SCHEMA lib;
ALTER FUNCTION next_id RENAME TO new_id;
ALTER SCHEMA lib RENAME TO library;
ALTER TABLE account RENAME balance TO credit;
ALTER TABLE account ADD least_balance int DEFAULT 100;
-- @reopen
INSERT INTO account (email, credit) VALUES ('F@x', 9) RETURNING id, folded;
INSERT INTO account (email, credit) VALUES ('g@x', -9);
SELECT * FROM summary, richer(2);
ALTER TABLE account DROP credit;
DROP FUNCTION library.solvent;
DROP FUNCTION library.solvent CASCADE;
SELECT richer(1);
INSERT INTO account (email, credit) VALUES ('g@x', -9);
CREATE TYPE mood AS ENUM ('sad', 'glad');
CREATE FUNCTION cheer(m mood DEFAULT 'sad') RETURNS mood RETURN CASE m WHEN 'sad' THEN 'glad'::mood END;
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE mood RENAME TO feeling;
SELECT cheer(), cheer('blue');
DROP TYPE feeling;

-- Indexes
CREATE FUNCTION domain_of(t text) RETURNS text IMMUTABLE SET search_path = '' RETURN split_part(public.fold(t), '@', 2);
CREATE UNIQUE INDEX by_email ON account (fold(email));
CREATE INDEX by_domain ON account (domain_of(email)) WHERE fold(email) > 'b';
CREATE FUNCTION noisy(n int) RETURNS float8 RETURN n * random();
CREATE INDEX ON account (noisy(id));
INSERT INTO account (email) VALUES ('a@X');
INSERT INTO account (email) VALUES ('a@X') ON CONFLICT (fold(email)) DO UPDATE SET credit = 50 RETURNING id;
CREATE OR REPLACE FUNCTION fold(t text) RETURNS text IMMUTABLE STRICT COST 1 LANGUAGE sql AS 'SELECT lower(t)';
ALTER TABLE account RENAME email TO address;
-- @reopen
SELECT id FROM account WHERE fold(address) = 'b@x';
INSERT INTO account (address) VALUES ('B@x');
DROP FUNCTION domain_of;
DROP FUNCTION fold CASCADE;
INSERT INTO account (address) VALUES ('B@x');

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
SELECT replace(pg_get_functiondef('library.tidy'::regproc), E'\n', '|'), pg_get_function_arguments('f(int, varchar)'::regprocedure);
SELECT 'early'::regproc;
SELECT to_regproc('early'), to_regprocedure('early( double precision )'), to_regprocedure('early(int)');
SELECT routine_name, routine_type, data_type, type_udt_name, external_language, is_deterministic, security_type
    FROM information_schema.routines WHERE routine_schema = 'library';
SELECT ordinal_position, parameter_mode, parameter_name, data_type, udt_name FROM information_schema.parameters
    WHERE specific_schema = 'library';
SELECT pg_identify_object(refclassid, refobjid, 0), deptype FROM pg_depend WHERE objid = 'library.listing'::regproc;
SELECT identity FROM pg_identify_object('pg_proc'::regclass, 'cheer'::regproc, 0);
