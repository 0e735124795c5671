-- The search path
SHOW search_path;
--> "$user", public
CREATE SCHEMA a;
CREATE SCHEMA a;
--> ERROR 42P06
CREATE SCHEMA IF NOT EXISTS a;
CREATE SCHEMA "B";
CREATE SCHEMA pg_mine;
--> ERROR 42939
CREATE TABLE a.t (v text DEFAULT 'a');
CREATE TABLE t (v text DEFAULT 'public');
CREATE TABLE only_public (v int);
INSERT INTO t DEFAULT VALUES;
--> COUNT 1
SET search_path TO missing, a, "B", public;
SHOW search_path;
--> missing, a, "B", public
SELECT current_schema, current_schemas(false), current_schemas(true);
--> a|{a,B,public}|{pg_catalog,a,B,public}
INSERT INTO t DEFAULT VALUES;
--> COUNT 1
SELECT * FROM t;
--> a
SELECT * FROM only_public;
SELECT 't'::regclass, 'public.t'::regclass;
--> t|public.t
CREATE TABLE only_public (id serial);
CREATE INDEX i ON public.t (v);
DROP INDEX i;
DROP TABLE t;
SELECT * FROM t;
--> public
SELECT pg_catalog.set_config('search_path', '', false);
--> ''
SELECT current_schema;
--> NULL
SELECT * FROM t;
--> ERROR 42P01
CREATE TABLE x (a int);
--> ERROR 3F000
INSERT INTO a.only_public DEFAULT VALUES;
--> COUNT 1
SELECT pg_catalog.lower('A'::pg_catalog.text);
--> a
SET search_path = 'a, public';
SHOW search_path;
--> "a, public"
SET SCHEMA 'B';
SELECT current_schema();
--> B
SET search_path = information_schema, public;
SELECT count(*) FROM tables, t WHERE table_name = 't';
--> 1
SELECT * FROM nothing;
--> ERROR 42P01
SET search_path TO DEFAULT;
SELECT * FROM missing.t;
--> ERROR 42P01
INSERT INTO missing.t VALUES (1);
--> ERROR 42P01
DROP TABLE IF EXISTS missing.t;
SELECT * FROM other.public.t;
--> ERROR 0A000
SELECT * FROM a.b.c.d;
--> ERROR 42601
DROP SCHEMA a, "B";
--> ERROR 2BP01
DROP SCHEMA IF EXISTS a, missing, "B" CASCADE;
DROP SCHEMA a;
--> ERROR 3F000

-- Settings
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
SET default_table_access_method = heap;
SHOW check_function_bodies;
--> off
SHOW "DateStyle";
--> ISO, MDY
SHOW TRANSACTION ISOLATION LEVEL;
--> read committed
SHOW transaction_read_only;
--> off
SET nothing = 1;
--> ERROR 42704
SHOW nothing;
--> ERROR 42704
SET server_version = '1';
--> ERROR 55P02
SET row_security = 7;
--> ERROR 22023
SET lock_timeout = -1;
--> ERROR 22023
SET lock_timeout = 1, 2;
--> ERROR 22023
SET SESSION statement_timeout = '120s';
SHOW statement_timeout;
--> 2min
SET lock_timeout = 1500;
SHOW lock_timeout;
--> 1500ms
SET app.tenant = 'one';
BEGIN;
SET app.tenant = 'two';
ROLLBACK;
SHOW app.tenant;
--> one
BEGIN;
SET app.tenant = 'two';
SET LOCAL app.tenant = 'three';
SELECT current_setting('app.tenant');
--> three
COMMIT;
SHOW app.tenant;
--> two
SELECT set_config('app.tenant', 'four', true);
--> four
SHOW app.tenant;
--> two
RESET app.tenant;
SHOW app.tenant;
--> ''
SET TIME ZONE 'Europe/Paris';
SHOW TIME ZONE;
--> Europe/Paris
SET TIME ZONE -7;
BEGIN;
SET LOCAL timezone = '+02:00';
SELECT timestamptz '2020-01-01 00:00Z'::text;
--> 2019-12-31 22:00:00-02
COMMIT;
SELECT timestamptz '2020-01-01 00:00Z'::text;
--> 2019-12-31 17:00:00-07
SET TIME ZONE 'nowhere';
--> ERROR 22023
RESET ALL;
SHOW statement_timeout;
--> 0

-- Temporary objects
CREATE VIEW permanent AS SELECT * FROM t;
CREATE TEMP TABLE t (id serial PRIMARY KEY, v text UNIQUE);
INSERT INTO t (v) VALUES ('temp');
--> COUNT 1
SELECT * FROM t;
--> 1|temp
SELECT * FROM pg_temp.t;
--> 1|temp
SELECT * FROM public.t;
--> public
SELECT * FROM permanent;
--> public
SELECT current_schema;
--> public
CREATE TEMPORARY TABLE t (a int);
--> ERROR 42P07
CREATE LOCAL TEMP TABLE IF NOT EXISTS t (a int);
CREATE TEMP TABLE public.x (a int);
--> ERROR 42P16
CREATE TABLE pg_temp.x (a int REFERENCES t);
CREATE TABLE y (a int REFERENCES t);
--> ERROR 42P16
CREATE TABLE y (a int) ON COMMIT DROP;
--> ERROR 42P16
CREATE INDEX ON x (a);
CREATE VIEW implied AS SELECT * FROM t;
SELECT * FROM implied;
--> 1|temp
CREATE VIEW public.bad AS SELECT * FROM t;
--> ERROR 42P16
CREATE TEMP SEQUENCE s;
SELECT nextval('s');
--> 1
SELECT last_value FROM s;
--> 1
ALTER TABLE x SET SCHEMA public;
--> ERROR 0A000
SELECT table_type FROM information_schema.tables WHERE table_name = 't';
--> BASE TABLE
--> LOCAL TEMPORARY
SET search_path = public, pg_temp;
SELECT * FROM t;
--> public
RESET search_path;
BEGIN;
CREATE TEMP TABLE gone (a serial) ON COMMIT DROP;
CREATE TEMP TABLE emptied (a int PRIMARY KEY) ON COMMIT DELETE ROWS;
CREATE TEMP TABLE kept ON COMMIT PRESERVE ROWS AS SELECT * FROM t WITH NO DATA;
INSERT INTO kept SELECT * FROM t;
--> COUNT 1
INSERT INTO gone VALUES (1);
--> COUNT 1
INSERT INTO emptied VALUES (1);
--> COUNT 1
SELECT * FROM gone, emptied;
--> 1|1
COMMIT;
SELECT * FROM gone;
--> ERROR 42P01
SELECT * FROM emptied;
INSERT INTO emptied VALUES (2);
--> COUNT 1
SELECT * FROM emptied;
SELECT * FROM kept;
--> 1|temp
BEGIN;
DELETE FROM kept;
--> COUNT 1
CREATE TEMP TABLE undone (a int);
ROLLBACK;
SELECT * FROM kept;
--> 1|temp
SELECT * FROM undone;
--> ERROR 42P01
CHECKPOINT;

-- @reopen
SELECT * FROM t;
--> public
SELECT * FROM implied;
--> ERROR 42P01
SELECT * FROM pg_temp.t;
--> ERROR 42P01
SELECT nextval('s');
--> ERROR 42P01
DROP SCHEMA public CASCADE;
CREATE TABLE t (a int);
--> ERROR 3F000
CREATE SCHEMA public;
CREATE TABLE t (a int);
