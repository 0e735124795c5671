-- ALTER DEFAULT PRIVILEGES.
CREATE ROLE dp_maker;
CREATE ROLE dp_reader;
CREATE ROLE dp_writer;
CREATE SCHEMA app AUTHORIZATION dp_maker;
CREATE SCHEMA other AUTHORIZATION dp_maker;
GRANT USAGE ON SCHEMA app TO PUBLIC;
CREATE VIEW defaults AS SELECT defaclrole::regrole::text AS creator, nspname::text, defaclobjtype::text, defaclacl::text
FROM pg_default_acl LEFT JOIN pg_namespace n ON n.oid = defaclnamespace;
ALTER DEFAULT PRIVILEGES FOR ROLE dp_maker IN SCHEMA app GRANT INSERT, UPDATE ON TABLES TO dp_writer WITH GRANT OPTION;
ALTER DEFAULT PRIVILEGES FOR USER dp_maker GRANT SELECT ON TABLES TO dp_reader;
ALTER DEFAULT PRIVILEGES IN SCHEMA app, other FOR ROLE dp_maker GRANT USAGE ON SEQUENCES TO dp_writer;
ALTER DEFAULT PRIVILEGES FOR ROLE dp_maker GRANT USAGE ON SCHEMAS TO PUBLIC;
SET ROLE dp_maker;
CREATE TABLE app.earlier (x int);
CREATE FUNCTION app.open() RETURNS int RETURN 1;
ALTER DEFAULT PRIVILEGES REVOKE ALL ON FUNCTIONS FROM PUBLIC;
ALTER DEFAULT PRIVILEGES IN SCHEMA app GRANT EXECUTE ON ROUTINES TO dp_reader;
-- A schema's defaults cannot revoke the global ones.
ALTER DEFAULT PRIVILEGES IN SCHEMA app REVOKE SELECT ON TABLES FROM dp_reader;
ALTER DEFAULT PRIVILEGES IN SCHEMA app REVOKE GRANT OPTION FOR UPDATE ON TABLES FROM dp_writer;
RESET ROLE;
-- @reopen
TABLE defaults;
--> dp_maker|NULL|f|{dp_maker=X/dp_maker}
--> dp_maker|NULL|n|{=U/dp_maker,dp_maker=UC/dp_maker}
--> dp_maker|NULL|r|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker}
--> dp_maker|app|S|{dp_writer=U/dp_maker}
--> dp_maker|app|f|{dp_reader=X/dp_maker}
--> dp_maker|app|r|{dp_writer=a*w/dp_maker}
--> dp_maker|other|S|{dp_writer=U/dp_maker}
SET ROLE dp_maker;
CREATE TABLE app.t (id serial, x int);
ALTER TABLE app.t ADD y int GENERATED ALWAYS AS IDENTITY;
CREATE VIEW app.v AS SELECT 1 AS x;
CREATE MATERIALIZED VIEW app.m AS SELECT 1 AS x;
--> COUNT 1
CREATE TABLE other.copy AS SELECT 1 AS x;
--> COUNT 1
CREATE SEQUENCE other.s;
CREATE TYPE app.e AS ENUM ('a');
CREATE FUNCTION app.f() RETURNS int RETURN 1;
CREATE OR REPLACE FUNCTION app.open() RETURNS int RETURN 2;
CREATE PROCEDURE other.p() LANGUAGE sql AS 'SELECT 1';
RESET ROLE;
CREATE SCHEMA third AUTHORIZATION dp_maker;
CREATE TABLE app.foreign_made (x int);
ALTER TABLE app.foreign_made OWNER TO dp_maker;
ALTER TABLE app.foreign_made ADD id serial;
SELECT relname, relacl FROM pg_class WHERE relowner = 'dp_maker'::regrole AND relkind IN ('r', 'v', 'm', 'S');
--> copy|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker}
--> earlier|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker,dp_writer=a*w*/dp_maker}
--> foreign_made_id_seq|{dp_maker=rwU/dp_maker,dp_writer=U/dp_maker}
--> foreign_made|NULL
--> m|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker,dp_writer=a*w/dp_maker}
--> s|{dp_maker=rwU/dp_maker,dp_writer=U/dp_maker}
--> t_id_seq|{dp_maker=rwU/dp_maker,dp_writer=U/dp_maker}
--> t_y_seq|{dp_maker=rwU/dp_maker,dp_writer=U/dp_maker}
--> t|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker,dp_writer=a*w/dp_maker}
--> v|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker,dp_writer=a*w/dp_maker}
SELECT proname, proacl FROM pg_proc WHERE proowner = 'dp_maker'::regrole;
--> f|{dp_maker=X/dp_maker,dp_reader=X/dp_maker}
--> open|NULL
--> p|{dp_maker=X/dp_maker}
SELECT nspname, nspacl FROM pg_namespace WHERE nspname IN ('other', 'third');
--> other|NULL
--> third|{=U/dp_maker,dp_maker=UC/dp_maker}
SET ROLE dp_writer;
INSERT INTO app.t (x) VALUES (1);
--> COUNT 1
SELECT * FROM app.t;
--> ERROR 42501
SELECT app.f();
--> ERROR 42501
ALTER DEFAULT PRIVILEGES FOR ROLE dp_maker GRANT SELECT ON TABLES TO dp_writer;
--> ERROR 42501
SET ROLE dp_reader;
SELECT app.f(), * FROM app.t;
--> 1|1|1|1
RESET ROLE;

-- Errors.
ALTER DEFAULT PRIVILEGES IN SCHEMA app GRANT USAGE ON SCHEMAS TO dp_reader;
--> ERROR 0LP01
ALTER DEFAULT PRIVILEGES IN SCHEMA missing GRANT SELECT ON TABLES TO dp_reader;
--> ERROR 3F000
ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON TABLES TO dp_reader;
--> ERROR 0LP01
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO missing;
--> ERROR 42704
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC WITH GRANT OPTION;
--> ERROR 0LP01
ALTER DEFAULT PRIVILEGES GRANT SELECT ON things TO dp_reader;
--> ERROR 42601

-- The defaults are transactional, follow their schema, and disappear when they equal the initial ones.
BEGIN;
ALTER DEFAULT PRIVILEGES FOR ROLE dp_reader GRANT ALL ON TABLES TO PUBLIC;
ROLLBACK;
ALTER SCHEMA app RENAME TO renamed;
DROP SCHEMA other CASCADE;
CREATE SCHEMA other;
ALTER DEFAULT PRIVILEGES FOR ROLE dp_maker GRANT EXECUTE ON FUNCTIONS TO PUBLIC;
TABLE defaults;
--> dp_maker|NULL|n|{=U/dp_maker,dp_maker=UC/dp_maker}
--> dp_maker|NULL|r|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker}
--> dp_maker|renamed|S|{dp_writer=U/dp_maker}
--> dp_maker|renamed|f|{dp_reader=X/dp_maker}
--> dp_maker|renamed|r|{dp_writer=a*w/dp_maker}

-- They keep their roles from being dropped. REASSIGN OWNED ignores them, and DROP OWNED removes them.
DROP SCHEMA third;
CREATE ROLE dp_late;
ALTER DEFAULT PRIVILEGES FOR ROLE dp_maker GRANT DELETE ON TABLES TO dp_late;
DROP ROLE dp_late;
--> ERROR 2BP01
DROP OWNED BY dp_late;
DROP ROLE dp_late;
REASSIGN OWNED BY dp_maker TO dp_reader;
DROP ROLE dp_maker;
--> ERROR 2BP01
DROP OWNED BY dp_writer;
TABLE defaults;
--> dp_maker|NULL|n|{=U/dp_maker,dp_maker=UC/dp_maker}
--> dp_maker|NULL|r|{dp_maker=arwdDxtm/dp_maker,dp_reader=r/dp_maker}
--> dp_maker|renamed|f|{dp_reader=X/dp_maker}
DROP OWNED BY dp_reader;
DROP OWNED BY dp_maker;
TABLE defaults;
DROP ROLE dp_maker, dp_reader, dp_writer;
