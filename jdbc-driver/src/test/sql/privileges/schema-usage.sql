-- Names in text need USAGE on their schema. Literals in stored SQL need it only when they are defined.
CREATE ROLE usage_guest;
CREATE SCHEMA s;
CREATE TABLE s.t (a serial, b int GENERATED ALWAYS AS IDENTITY);
CREATE SEQUENCE s.q;
CREATE TYPE s.e AS ENUM ('a');
CREATE FUNCTION s.f() RETURNS int RETURN 1;
CREATE VIEW names AS SELECT 's.t'::regclass::text a, 's.e[]'::regtype::text b, 's.f'::regproc::text c,
  's.f()'::regprocedure::text d, ARRAY['s.t']::regclass[]::text e, pg_relation_size('s.t') >= 0 f;
CREATE VIEW late AS SELECT 's.t'::text::regclass::text;
CREATE VIEW through AS SELECT * FROM s.t;
CREATE DOMAIN d AS text CHECK (VALUE = 's.t'::regclass::text);
CREATE TABLE t (n bigint DEFAULT nextval('s.q'), r d DEFAULT 's.t'::regclass::text CHECK (r = 's.t'::regclass::text));
CREATE FUNCTION stored() RETURNS text RETURN 's.t'::regclass::text;
CREATE FUNCTION stored_query() RETURNS text RETURN (SELECT 's.t'::regclass::text || nextval('s.q'));
CREATE FUNCTION quoted() RETURNS text LANGUAGE sql AS $$SELECT 's.t'::regclass::text$$;
CREATE FUNCTION defaulted(r regclass DEFAULT 's.t') RETURNS text RETURN r::text;
GRANT ALL ON names, late, through, t, s.t TO usage_guest;
GRANT ALL ON ALL SEQUENCES IN SCHEMA s TO usage_guest;
SET ROLE usage_guest;
SELECT 's.t'::regclass;
--> ERROR 42501
SELECT 's.t'::text::regclass;
--> ERROR 42501
SELECT '{s.t}'::regclass[];
--> ERROR 42501
SELECT to_regclass('s.missing');
--> ERROR 42501
SELECT to_regclass('missing.t');
--> NULL
SELECT to_regtype('s.e[]');
--> ERROR 42501
SELECT to_regproc('s.f');
--> ERROR 42501
SELECT to_regprocedure('s.f()');
--> ERROR 42501
SELECT 's'::regnamespace;
--> s
SELECT has_table_privilege('s.t', 'select');
--> ERROR 42501
SELECT CASE WHEN has_schema_privilege('s', 'usage') THEN has_table_privilege('s.t', 'select') END;
--> NULL
SELECT has_column_privilege('s.t', 'a', 'select');
--> ERROR 42501
SELECT has_sequence_privilege('s.q', 'usage');
--> ERROR 42501
SELECT has_function_privilege('s.f()', 'execute');
--> ERROR 42501
SELECT has_type_privilege('s.e', 'usage');
--> ERROR 42501
SELECT has_type_privilege('missing', 'usage');
--> ERROR 42704
SELECT has_type_privilege('int', 'usage'), has_type_privilege(1::oid, 'usage');
--> true|NULL
SELECT pg_get_serial_sequence('s.t', 'a');
--> ERROR 42501
SELECT pg_input_is_valid('s.t', 'regclass');
--> ERROR 42501
SELECT nextval('s.q');
--> ERROR 42501
SELECT setval('s.' || 'q', 1);
--> ERROR 42501
SELECT * FROM s.q;
--> ERROR 42501
SELECT oid::regclass, nextval(oid), has_sequence_privilege(oid, 'usage') FROM pg_class WHERE relname = 'q';
--> s.q|1|true
SELECT lastval();
--> 1
SELECT * FROM names;
--> s.t|s.e[]|s.f|s.f()|{s.t}|true
SELECT * FROM late;
--> ERROR 42501
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef;
--> ('s.t'::regclass)::text
--> nextval('s.q'::regclass)
--> nextval('s.t_a_seq'::regclass)
SELECT length(pg_get_viewdef('names'));
--> 237
INSERT INTO t DEFAULT VALUES RETURNING *;
--> 2|s.t
INSERT INTO t (r) VALUES ('s.t');
--> COUNT 1
INSERT INTO through (a) VALUES (DEFAULT) RETURNING *;
--> 1|1
SELECT stored(), stored_query(), defaulted();
--> s.t|s.t4|s.t
SELECT quoted();
--> ERROR 42501
CREATE TEMP VIEW mine AS SELECT 's.t'::regclass::text;
--> ERROR 42501
CREATE TEMP TABLE mine (a bigint DEFAULT nextval('s.q'));
--> ERROR 42501
CREATE TEMP TABLE mine (a text CHECK (a = 's.t'::regclass::text));
--> ERROR 42501
REINDEX SCHEMA s;
--> ERROR 42501
REINDEX DATABASE;
--> ERROR 42501
RESET ROLE;
GRANT USAGE ON SCHEMA s TO usage_guest;
SET ROLE usage_guest;
SELECT nextval('s.q');
--> 5
SELECT setval('s.' || 'q', 1);
--> 1
RESET ROLE;
REVOKE USAGE ON SCHEMA s FROM usage_guest;
SET ROLE usage_guest;
SELECT nextval('s.q');
--> ERROR 42501
RESET ROLE;
DROP OWNED BY usage_guest;
DROP ROLE usage_guest;
