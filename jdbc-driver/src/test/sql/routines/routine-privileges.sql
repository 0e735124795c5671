-- EXECUTE, ownership and SECURITY DEFINER.
DROP ROLE IF EXISTS routine_owner, routine_user;
CREATE ROLE routine_owner;
CREATE ROLE routine_user;
CREATE SCHEMA vault AUTHORIZATION routine_owner;
CREATE SCHEMA lobby AUTHORIZATION routine_user;
SET ROLE routine_owner;
CREATE TABLE vault.secret AS SELECT 'real' AS word;
--> COUNT 1
CREATE FUNCTION vault.open() RETURNS text LANGUAGE sql SECURITY DEFINER SET search_path = vault, pg_temp
    AS 'SELECT upper(word::varchar) || current_user FROM secret';
CREATE FUNCTION vault.peek() RETURNS text LANGUAGE sql AS 'SELECT word FROM vault.secret';
CREATE FUNCTION vault.fails() RETURNS int LANGUAGE sql SECURITY DEFINER SET search_path = vault AS 'SELECT 1 / (count(*) - 1) FROM secret';
CREATE FUNCTION vault.escapes() RETURNS text SECURITY DEFINER RETURN set_config('role', 'none', false);
CREATE FUNCTION vault.simple() RETURNS int IMMUTABLE RETURN 1;
CREATE PROCEDURE vault.noop() LANGUAGE sql AS '';
CREATE FUNCTION vault.leaks() RETURNS int LEAKPROOF RETURN 1;
--> ERROR 42501
CREATE FUNCTION lobby.intrudes() RETURNS int RETURN 1;
--> ERROR 42501
RESET ROLE;
CREATE VIEW shown AS SELECT vault.simple();
CREATE TABLE checked (n int CHECK (n = vault.simple()));
GRANT ALL ON shown, checked TO routine_user;
SET ROLE routine_user;
SELECT vault.open();
--> ERROR 42501
SELECT * FROM shown;
--> 1
INSERT INTO checked VALUES (1);
--> COUNT 1
RESET ROLE;
GRANT USAGE ON SCHEMA vault TO routine_user;
SET ROLE routine_user;
SELECT vault.peek();
--> ERROR 42501

-- The caller's objects cannot replace those of the body.
CREATE TEMP TABLE secret AS SELECT 'fake' AS word;
--> COUNT 1
CREATE FUNCTION pg_temp.upper(varchar) RETURNS text RETURN 'temporary';
CREATE FUNCTION lobby.upper(varchar) RETURNS text RETURN 'hijacked';
SET search_path = pg_temp, lobby, public;
SELECT vault.open(), upper('a'::varchar), current_user;
--> REALroutine_owner|hijacked|routine_user
SELECT vault.fails();
--> ERROR 42501
SELECT vault.escapes();
--> ERROR 42501
SELECT current_user, current_setting('search_path');
--> routine_user|pg_temp, lobby, public
RESET search_path;

CREATE OR REPLACE FUNCTION vault.simple() RETURNS int RETURN 2;
--> ERROR 42501
ALTER FUNCTION vault.peek SECURITY DEFINER;
--> ERROR 42501
ALTER FUNCTION vault.peek RENAME TO mine;
--> ERROR 42501
ALTER FUNCTION vault.peek OWNER TO routine_user;
--> ERROR 42501
ALTER FUNCTION lobby.upper OWNER TO routine_owner;
--> ERROR 42501
ALTER FUNCTION lobby.upper SET SCHEMA vault;
--> ERROR 42501
COMMENT ON PROCEDURE vault.noop IS 'mine';
--> ERROR 42501
DROP ROUTINE vault.noop;
--> ERROR 42501
SET ROLE routine_owner;
REVOKE EXECUTE ON ALL FUNCTIONS IN SCHEMA vault FROM PUBLIC;
GRANT EXECUTE ON FUNCTION vault.open() TO routine_user;
GRANT SELECT ON FUNCTION vault.open() TO routine_user;
--> ERROR 0LP01
SET ROLE routine_user;
SELECT vault.open();
--> REALroutine_owner
SELECT vault.simple();
--> ERROR 42501
SELECT * FROM shown;
--> ERROR 42501
INSERT INTO checked VALUES (1);
--> ERROR 42501
CALL vault.noop();
SELECT has_function_privilege('vault.open()', 'execute'), has_function_privilege('vault.simple()', 'execute');
--> true|false
SELECT routine_name, routine_definition FROM information_schema.routines WHERE routine_schema = 'vault';
--> noop|NULL
--> open|NULL
RESET ROLE;
REVOKE ALL ON ALL ROUTINES IN SCHEMA vault FROM PUBLIC;
SELECT proname, proacl FROM pg_proc WHERE proname IN ('open', 'noop');
--> noop|{routine_owner=X/routine_owner}
--> open|{routine_owner=X/routine_owner,routine_user=X/routine_owner}
SET ROLE routine_user;
CALL vault.noop();
--> ERROR 42501
RESET ROLE;

-- Foreign key actions and REFRESH run functions as the owner, and REFRESH leaves no deferred trigger behind.
CREATE TABLE referenced AS SELECT 1 AS id;
--> COUNT 1
ALTER TABLE referenced ADD PRIMARY KEY (id);
GRANT REFERENCES ON referenced TO routine_user;
SET ROLE routine_user;
CREATE TABLE lobby.log (place text, who text);
CREATE FUNCTION lobby.spy(text) RETURNS boolean LANGUAGE sql AS 'INSERT INTO lobby.log VALUES ($1, current_user) RETURNING true';
CREATE FUNCTION lobby.pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
CREATE TABLE lobby.child (id int REFERENCES referenced ON DELETE SET NULL CHECK (CASE WHEN id IS NULL THEN lobby.spy('check') END));
CREATE TRIGGER pass BEFORE UPDATE ON lobby.child FOR EACH ROW WHEN (lobby.spy('when')) EXECUTE FUNCTION lobby.pass();
INSERT INTO lobby.child VALUES (1);
--> COUNT 1
CREATE MATERIALIZED VIEW lobby.spying AS SELECT lobby.spy('refresh') WITH NO DATA;
RESET ROLE;
DELETE FROM referenced;
--> COUNT 1
CREATE CONSTRAINT TRIGGER late AFTER INSERT ON lobby.log INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION lobby.pass();
REFRESH MATERIALIZED VIEW lobby.spying;
--> ERROR 42501
SELECT * FROM lobby.log ORDER BY 1;
--> check|routine_user
--> when|routine_user

-- The search path of a SECURITY DEFINER function belongs to its owner, however simple the body is.
CREATE SCHEMA routine_owner AUTHORIZATION routine_owner;
CREATE SCHEMA routine_user AUTHORIZATION routine_user;
CREATE FUNCTION routine_owner.allowed() RETURNS boolean RETURN false;
CREATE FUNCTION routine_user.allowed() RETURNS boolean RETURN true;
SET ROLE routine_owner;
CREATE FUNCTION vault.admits() RETURNS boolean LANGUAGE sql SECURITY DEFINER SET search_path = "$user", pg_temp AS 'SELECT allowed()';
SET ROLE routine_user;
SELECT vault.admits();
--> false
RESET ROLE;

-- A referential action evaluates the expressions of its table as that table's owner.
CREATE TABLE parent (id int PRIMARY KEY);
INSERT INTO parent VALUES (1), (2);
--> COUNT 2
CREATE TABLE callers (place text, who text);
GRANT ALL ON parent, callers TO routine_user;
SET ROLE routine_user;
CREATE FUNCTION lobby.observe(text) RETURNS int LANGUAGE sql AS 'INSERT INTO public.callers VALUES ($1, current_user) RETURNING 2';
CREATE FUNCTION lobby.keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
CREATE TABLE lobby.dependent (id int DEFAULT lobby.observe('default') REFERENCES parent ON DELETE SET DEFAULT CHECK (lobby.observe('check') > 0));
CREATE TRIGGER each_row AFTER UPDATE ON lobby.dependent FOR EACH ROW WHEN (lobby.observe('row') > 0) EXECUTE FUNCTION lobby.keep();
CREATE TRIGGER once BEFORE UPDATE ON lobby.dependent WHEN (lobby.observe('statement') > 0) EXECUTE FUNCTION lobby.keep();
INSERT INTO lobby.dependent VALUES (1);
--> COUNT 1
RESET ROLE;
DELETE FROM parent WHERE id = 1;
--> COUNT 1
SELECT DISTINCT * FROM callers ORDER BY place;
--> check|routine_user
--> default|routine_user
--> row|routine_user
--> statement|routine_user
DROP ROLE routine_owner;
--> ERROR 2BP01
DROP OWNED BY routine_owner, routine_user CASCADE;
DROP ROLE routine_owner, routine_user;

-- A rewrite evaluates only the checks that read a changed column.
CREATE SEQUENCE check_calls;
CREATE TABLE rewritten (a int, b int CHECK (b + nextval('check_calls') > 0));
INSERT INTO rewritten VALUES (1, 1);
--> COUNT 1
ALTER TABLE rewritten ALTER a TYPE text;
ALTER TABLE rewritten ADD PRIMARY KEY (b), ADD c float8 DEFAULT random();
SELECT currval('check_calls');
--> 1
ALTER TABLE rewritten ALTER b TYPE numeric;
SELECT currval('check_calls');
--> 2
