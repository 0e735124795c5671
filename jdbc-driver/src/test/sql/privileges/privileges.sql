-- Users
CREATE USER alice PASSWORD 'secret';
CREATE ROLE bob;
CREATE USER carol NOSUPERUSER NOCREATEDB;
CREATE USER alice;
--> ERROR 42710
CREATE USER public;
--> ERROR 42939
CREATE USER pg_x;
--> ERROR 42939
CREATE USER d LOGIN NOLOGIN;
--> ERROR 42601
ALTER USER nobody LOGIN;
--> ERROR 42704
ALTER USER bob RENAME TO alice;
--> ERROR 42710
DROP USER nobody;
--> ERROR 42704
DROP USER IF EXISTS nobody;
BEGIN;
CREATE USER d;
ROLLBACK;
SET ROLE d;
--> ERROR 22023

-- Nothing is allowed by default
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 1);
--> COUNT 1
SET SESSION AUTHORIZATION alice;
SELECT current_user, session_user, current_setting('is_superuser');
--> alice|alice|off
SET ROLE bob;
--> ERROR 42501
SELECT * FROM t WHERE id = 1;
--> ERROR 42501
SELECT count(*) FROM t;
--> ERROR 42501
SELECT 1 FROM t WHERE false;
--> ERROR 42501
SELECT (SELECT max(v) FROM t);
--> ERROR 42501
SELECT table_name FROM information_schema.tables WHERE table_schema = 'public';
CREATE TABLE u (a int);
--> ERROR 42501
CREATE SCHEMA s;
--> ERROR 42501
CREATE TEMP TABLE u AS SELECT * FROM t;
--> ERROR 42501
CREATE TEMP TABLE u (a serial);
INSERT INTO u DEFAULT VALUES;
--> COUNT 1
DROP TABLE u;
ALTER USER alice PASSWORD 'other';
ALTER USER alice SUPERUSER;
--> ERROR 42501
ALTER USER bob PASSWORD 'other';
--> ERROR 42501
GRANT SELECT ON t TO alice;
--> ERROR 42501
RESET ALL;
SELECT current_user;
--> alice
RESET SESSION AUTHORIZATION;

-- Writing needs SELECT only to read columns
GRANT INSERT, UPDATE, DELETE ON t TO alice;
SET ROLE alice;
INSERT INTO t VALUES (2, 2);
--> COUNT 1
INSERT INTO t VALUES (3, 3) RETURNING id;
--> ERROR 42501
INSERT INTO t SELECT 4, 4 FROM t;
--> ERROR 42501
INSERT INTO t VALUES (2, 2) ON CONFLICT DO NOTHING;
INSERT INTO t VALUES (2, 2) ON CONFLICT (id) DO UPDATE SET v = 0;
--> ERROR 42501
UPDATE t SET v = 5;
--> COUNT 2
UPDATE t SET v = v + 1;
--> ERROR 42501
UPDATE t x SET v = 5 WHERE x.id = 1;
--> ERROR 42501
UPDATE t SET v = (SELECT t.id);
--> ERROR 42501
UPDATE t SET v = 5 RETURNING t;
--> ERROR 42501
UPDATE t SET v = 5 RETURNING old.v;
--> ERROR 42501
UPDATE t SET v = 5 RETURNING old;
--> ERROR 42501
UPDATE t SET v = 5 FROM (VALUES (1)) o;
--> COUNT 2
UPDATE t SET v = 5 FROM t o;
--> ERROR 42501
WITH d AS (DELETE FROM t RETURNING *) SELECT * FROM d;
--> ERROR 42501
MERGE INTO t USING (VALUES (1)) s (a) ON id = a WHEN MATCHED THEN DELETE;
--> ERROR 42501
TRUNCATE t;
--> ERROR 42501
RESET ROLE;
REVOKE ALL ON t FROM alice;
GRANT SELECT ON t TO PUBLIC;
SET ROLE alice;
SELECT * FROM t WHERE id = 1;
--> 1|5
SELECT * FROM t WHERE id = 1 FOR SHARE;
--> ERROR 42501
WITH d AS (DELETE FROM t) SELECT 1;
--> ERROR 42501
MERGE INTO t USING (VALUES (1)) s (a) ON id = a WHEN MATCHED THEN DELETE;
--> ERROR 42501
RESET ROLE;
REVOKE SELECT ON t FROM PUBLIC;

-- Schemas and owners
CREATE SCHEMA AUTHORIZATION alice;
SET ROLE alice;
CREATE TABLE own (id serial PRIMARY KEY, n int GENERATED ALWAYS AS IDENTITY, parent int REFERENCES own);
SELECT current_schema;
--> alice
CREATE TABLE child (a int REFERENCES t);
--> ERROR 42501
ALTER TABLE own ADD FOREIGN KEY (n) REFERENCES t;
--> ERROR 42501
ALTER TABLE own OWNER TO bob;
--> ERROR 42501
ALTER TABLE own SET SCHEMA public;
--> ERROR 42501
GRANT ALL ON ALL TABLES IN SCHEMA alice TO bob;
SET ROLE bob;
SELECT * FROM alice.own;
--> ERROR 42501
SET search_path = alice;
SELECT * FROM own;
--> ERROR 42P01
RESET search_path;
RESET ROLE;
GRANT USAGE ON SCHEMA alice TO bob;

-- @reopen
SET ROLE bob;
INSERT INTO alice.own (id) VALUES (100);
--> COUNT 1
INSERT INTO alice.own DEFAULT VALUES;
--> ERROR 42501
DROP TABLE alice.own;
--> ERROR 42501
CREATE INDEX ON alice.own (n);
--> ERROR 42501
RESET ROLE;
GRANT USAGE ON ALL SEQUENCES IN SCHEMA alice TO bob;
SET ROLE bob;
INSERT INTO alice.own DEFAULT VALUES;
--> COUNT 1
SELECT currval('alice.own_id_seq');
--> 1
SELECT setval('alice.own_id_seq', 7);
--> ERROR 42501
SELECT last_value FROM alice.own_id_seq;
--> ERROR 42501

-- A view has the privileges of its owner
SET ROLE alice;
CREATE VIEW v AS SELECT id FROM t;
GRANT SELECT ON v TO bob;
SELECT * FROM v;
--> ERROR 42501
RESET ROLE;
SELECT * FROM alice.v;
--> ERROR 42501
GRANT SELECT ON t TO alice WITH GRANT OPTION;
SET ROLE bob;
SELECT * FROM alice.v;
--> 1
--> 2
SELECT * FROM alice.v, t;
--> ERROR 42501

-- Grant options
SET ROLE alice;
GRANT SELECT, DELETE ON t TO carol;
SET ROLE carol;
SELECT count(*) FROM t;
--> 2
DELETE FROM t;
--> ERROR 42501
RESET ROLE;
REVOKE SELECT ON t FROM alice;
--> ERROR 2BP01
REVOKE GRANT OPTION FOR SELECT ON t FROM alice CASCADE;
GRANT SELECT ON t TO PUBLIC WITH GRANT OPTION;
--> ERROR 0LP01
GRANT USAGE ON t TO bob;
--> ERROR 0LP01
GRANT fly ON t TO bob;
--> ERROR 42601
GRANT SELECT ON t TO nobody;
--> ERROR 42704
GRANT SELECT ON nothing TO bob;
--> ERROR 42P01
BEGIN;
GRANT SELECT ON t TO carol;
SET LOCAL ROLE carol;
SELECT count(*) FROM t;
--> 2
ROLLBACK;
SET ROLE carol;
SELECT count(*) FROM t;
--> ERROR 42501
RESET ROLE;

-- Renaming and dropping
ALTER SCHEMA alice RENAME TO app;
ALTER USER bob RENAME TO robert;
SET ROLE robert;
SELECT * FROM app.v;
--> 1
--> 2
RESET ROLE;
ALTER SEQUENCE app.own_id_seq OWNER TO carol;
--> ERROR 0A000
DROP USER alice;
--> ERROR 2BP01
REASSIGN OWNED BY alice TO carol;
DROP USER alice;
--> ERROR 2BP01
DROP OWNED BY alice;
DROP USER alice;
SET ROLE carol;
SELECT nextval('app.own_id_seq');
--> 2
REVOKE DELETE ON app.own FROM carol;
DELETE FROM app.own;
--> ERROR 42501
RESET ROLE;
DROP OWNED BY carol;
DROP USER carol, robert;

-- Naming a type requires USAGE on its schema, but using a column, default or view of that type does not
CREATE USER dave;
CREATE SCHEMA hidden;
CREATE TYPE hidden.mood AS ENUM ('ok');
CREATE TABLE moods (m hidden.mood DEFAULT 'ok'::hidden.mood CHECK (m = 'ok'::hidden.mood));
CREATE VIEW good_moods AS SELECT m FROM moods WHERE m = 'ok'::hidden.mood;
GRANT ALL ON moods, good_moods TO dave;
GRANT USAGE ON SCHEMA hidden TO dave;
SET ROLE dave;
SELECT 'ok'::hidden.mood;
--> ok
RESET ROLE;
REVOKE USAGE ON SCHEMA hidden FROM dave;
SELECT 'ok'::hidden.mood;
--> ok
SET ROLE dave;
SELECT 'ok'::hidden.mood;
--> ERROR 42501
SELECT CAST(NULL AS hidden.mood[]);
--> ERROR 42501
SELECT hidden.mood 'ok';
--> ERROR 42501
PREPARE with_mood (hidden.mood) AS SELECT 1;
--> ERROR 42501
CREATE TEMPORARY TABLE own_moods (m hidden.mood);
--> ERROR 42501
INSERT INTO moods VALUES (DEFAULT), ('ok');
--> COUNT 2
SELECT * FROM good_moods;
--> ok
--> ok
RESET ROLE;
DROP OWNED BY dave;
DROP USER dave;

-- A view reads pg_authid with the privileges of its owner, unless it is a security invoker view.
CREATE USER erin;
CREATE VIEW logins AS SELECT rolname FROM pg_authid WHERE rolname = 'erin';
CREATE VIEW shadows AS SELECT usename FROM pg_shadow WHERE usename = 'erin';
CREATE VIEW invoked_logins WITH (security_invoker) AS SELECT rolname FROM pg_authid;
GRANT SELECT ON logins, shadows, invoked_logins TO erin;
SET ROLE erin;
SELECT * FROM logins, shadows;
--> erin|erin
SELECT * FROM invoked_logins;
--> ERROR 42501
SELECT * FROM logins JOIN pg_authid USING (rolname);
--> ERROR 42501
SELECT rolname FROM logins EXCEPT SELECT rolname FROM pg_authid WHERE rolname = 'erin';
--> ERROR 42501
SELECT usename FROM pg_shadow;
--> ERROR 42501
RESET ROLE;
ALTER VIEW logins OWNER TO erin;
SELECT * FROM logins;
--> ERROR 42501
DROP OWNED BY erin;
DROP USER erin;
