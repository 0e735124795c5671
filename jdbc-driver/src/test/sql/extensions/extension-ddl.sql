-- Creating and dropping
CREATE EXTENSION no_such_extension;
--> ERROR 0A000
SELECT similarity('a', 'b');
--> ERROR 42883
SELECT 'a'::citext;
--> ERROR 42704
SELECT uuid_generate_v4();
--> ERROR 42883
CREATE EXTENSION pg_trgm VERSION '0.1';
--> ERROR 22023
CREATE EXTENSION pg_trgm SCHEMA missing;
--> ERROR 3F000
CREATE EXTENSION pg_trgm CASCADE CASCADE;
--> ERROR 42601
CREATE EXTENSION pg_trgm WITH VERSION '1.6' CASCADE;
CREATE EXTENSION pg_trgm;
--> ERROR 42710
CREATE EXTENSION IF NOT EXISTS pg_trgm;
CREATE EXTENSION plpgsql;
--> ERROR 42710
ALTER EXTENSION pg_trgm UPDATE;
ALTER EXTENSION pg_trgm UPDATE TO '9';
--> ERROR 22023
ALTER EXTENSION hstore UPDATE;
--> ERROR 42704
DROP EXTENSION hstore;
--> ERROR 42704
DROP EXTENSION IF EXISTS hstore, citext;
COMMENT ON EXTENSION pg_trgm IS 'mine';
-- @reopen
SELECT extname, extversion, extrelocatable, extnamespace::regnamespace::text FROM pg_extension;
--> pg_trgm|1.6|true|public
--> plpgsql|1.0|false|pg_catalog
SELECT obj_description(oid, 'pg_extension') FROM pg_extension WHERE extname = 'pg_trgm';
--> mine
SELECT name, default_version, installed_version FROM pg_available_extensions
    WHERE name IN ('pg_trgm', 'citext', 'hstore', 'unaccent', 'btree_gin', 'btree_gist', 'uuid-ossp', 'pgcrypto');
--> btree_gin|1.3|NULL
--> btree_gist|1.8|NULL
--> citext|1.8|NULL
--> hstore|1.8|NULL
--> pg_trgm|1.6|1.6
--> pgcrypto|1.4|NULL
--> unaccent|1.1|NULL
--> uuid-ossp|1.1|NULL
SELECT version, installed, trusted FROM pg_available_extension_versions WHERE name = 'pg_trgm' AND installed;
--> 1.6|true|true
SELECT e.extname FROM pg_proc p JOIN pg_depend d ON d.objid = p.oid AND d.deptype = 'e'
    JOIN pg_extension e ON e.oid = d.refobjid WHERE proname = 'similarity';
--> pg_trgm
SELECT similarity('word', 'words');
--> 0.5714286
DROP EXTENSION pg_trgm;
SELECT similarity('word', 'words');
--> ERROR 42883

-- Transactions
BEGIN;
CREATE EXTENSION citext;
CREATE TABLE gone (c citext UNIQUE, n int);
INSERT INTO gone VALUES ('A');
--> COUNT 1
SAVEPOINT s;
DROP EXTENSION citext CASCADE;
ROLLBACK TO s;
SELECT c FROM gone WHERE c = 'a';
--> A
ROLLBACK;
SELECT 'a'::citext;
--> ERROR 42704
CREATE TYPE citext AS ENUM ('a');
CREATE EXTENSION citext;
--> ERROR 42710
DROP TYPE citext;

-- Dependencies
CREATE EXTENSION citext;
CREATE TYPE citext AS ENUM ('a');
--> ERROR 42710
DROP TYPE citext;
--> ERROR 2BP01
CREATE EXTENSION hstore;
CREATE EXTENSION pg_trgm;
CREATE EXTENSION btree_gin;
CREATE EXTENSION "uuid-ossp";
CREATE EXTENSION pgcrypto;
CREATE EXTENSION unaccent;
CREATE TABLE t (id int PRIMARY KEY, c citext, h hstore[], s text CHECK (unaccent(s) <> 'e'), u uuid DEFAULT uuid_generate_v4());
CREATE INDEX t_trigrams ON t USING gin (s gin_trgm_ops);
CREATE INDEX t_scalar ON t USING gin (id);
CREATE INDEX t_digest ON t (digest(s, 'sha1'));
CREATE VIEW near AS SELECT id FROM t WHERE s % 'word';
CREATE DOMAIN email AS citext CHECK (VALUE ~ '^[a-z]+@');
INSERT INTO t (id, c, h, s) VALUES (1, 'Ab', ARRAY['a=>1'::hstore], 'words');
--> COUNT 1
-- @reopen
INSERT INTO t (id, s) VALUES (2, 'é');
--> ERROR 23514
SELECT 'ME@x'::email = 'me@X';
--> true
SELECT * FROM near;
--> 1
DROP EXTENSION citext;
--> ERROR 2BP01
DROP EXTENSION hstore;
--> ERROR 2BP01
DROP EXTENSION pg_trgm;
--> ERROR 2BP01
DROP EXTENSION btree_gin;
--> ERROR 2BP01
DROP EXTENSION "uuid-ossp";
--> ERROR 2BP01
DROP EXTENSION pgcrypto;
--> ERROR 2BP01
DROP EXTENSION unaccent;
--> ERROR 2BP01
DROP EXTENSION citext, hstore, pg_trgm, btree_gin, "uuid-ossp", pgcrypto, unaccent CASCADE;
-- @reopen
INSERT INTO t (id, s) VALUES (2, 'é');
--> COUNT 1
SELECT * FROM t WHERE id = 2;
--> 2|é|NULL
SELECT indexname FROM pg_indexes WHERE tablename = 't';
--> t_pkey
SELECT * FROM near;
--> ERROR 42P01
SELECT 'a@'::email;
--> ERROR 42704
CREATE INDEX ON t USING gin (id);
--> ERROR 42704
CREATE INDEX ON t USING gist (id);
--> ERROR 42704
CREATE INDEX ON t USING gin (s gin_trgm_ops);
--> ERROR 42704
CREATE EXTENSION btree_gist;
CREATE INDEX ON t USING gist (id, s);
DROP EXTENSION btree_gist;
--> ERROR 2BP01
DROP TABLE t;

-- Schemas
CREATE SCHEMA ext;
CREATE SCHEMA moved;
CREATE EXTENSION hstore SCHEMA ext;
CREATE EXTENSION pg_trgm SCHEMA ext;
SELECT 'a=>1'::hstore;
--> ERROR 42704
SELECT similarity('a', 'a');
--> ERROR 42883
SELECT 'a'::text % 'a';
--> ERROR 42883
SELECT public.similarity('a', 'a');
--> ERROR 42883
SELECT ext.similarity('a', 'a'), 'a' OPERATOR(ext.%) 'a', 'a=>1'::ext.hstore OPERATOR(ext.->) 'a';
--> 1.0|true|1
CREATE TABLE q (h ext.hstore DEFAULT ext.hstore('k', 'v'), s text CHECK (ext.similarity(s, 'bad') < 1));
CREATE INDEX ON q USING gin (s public.gin_trgm_ops);
--> ERROR 42704
CREATE INDEX ON q USING gin (s ext.gin_trgm_ops, h);
CREATE INDEX ON q ((h OPERATOR(ext.->) 'k'));
SET search_path = public, ext;
CREATE VIEW qv AS SELECT h -> 'k' AS v, akeys(h), s <-> 'good' AS distance FROM q;
RESET search_path;
DROP SCHEMA ext;
--> ERROR 2BP01
ALTER EXTENSION hstore SET SCHEMA moved;
ALTER EXTENSION pg_trgm SET SCHEMA moved;
DROP SCHEMA ext;
ALTER SCHEMA moved RENAME TO renamed;
-- @reopen
INSERT INTO q (s) VALUES ('good');
--> COUNT 1
INSERT INTO q (s) VALUES ('bad');
--> ERROR 23514
SELECT * FROM qv;
--> v|{k}|0.0
SELECT pg_typeof(h)::text FROM q;
--> renamed.hstore
SELECT data_type, udt_schema, udt_name FROM information_schema.columns WHERE table_name = 'q' AND column_name = 'h';
--> USER-DEFINED|renamed|hstore
DROP SCHEMA renamed CASCADE;
SELECT * FROM q;
--> good

-- A function of the user can overload one of an extension.
CREATE EXTENSION unaccent;
CREATE FUNCTION unaccent(int) RETURNS int RETURN $1 + 1;
CREATE FUNCTION plain(text) RETURNS text IMMUTABLE LANGUAGE sql AS $$ SELECT public.unaccent('public.unaccent', $1) $$;
CREATE UNIQUE INDEX ON q (plain(s));
-- @reopen
SELECT unaccent(1), unaccent('é');
--> 2|e
INSERT INTO q VALUES ('góod');
--> ERROR 23505

-- Privileges
CREATE USER extension_user;
SET ROLE extension_user;
CREATE EXTENSION citext;
--> ERROR 42501
DROP EXTENSION unaccent;
--> ERROR 42501
ALTER EXTENSION unaccent UPDATE;
--> ERROR 42501
COMMENT ON EXTENSION unaccent IS 'x';
--> ERROR 42501
SELECT unaccent('ß');
--> ss
RESET ROLE;
DROP USER extension_user;

-- Visibility of the objects that users cannot create
CREATE SCHEMA unsearched;
DROP EXTENSION IF EXISTS pg_trgm CASCADE;
CREATE EXTENSION pg_trgm SCHEMA unsearched;
SELECT collname, pg_collation_is_visible(oid) FROM pg_collation WHERE collname IN ('C', 'default') ORDER BY 1;
--> C|true
--> default|true
SELECT DISTINCT opcname, pg_opclass_is_visible(oid), pg_opfamily_is_visible(opcfamily) FROM pg_opclass
    WHERE opcname IN ('gin_trgm_ops', 'text_ops') ORDER BY 1;
--> gin_trgm_ops|false|false
--> text_ops|true|true
SET search_path = unsearched;
SELECT pg_opclass_is_visible(oid) FROM pg_opclass WHERE opcname = 'gin_trgm_ops';
--> true
RESET search_path;
SELECT pg_ts_config_is_visible('english'::regconfig::oid), pg_ts_parser_is_visible(min(oid)) FROM pg_ts_parser;
--> true|true
SELECT pg_ts_dict_is_visible(oid) FROM pg_ts_dict WHERE dictname = 'simple';
--> true
SELECT pg_operator_is_visible(min(oid)) FROM pg_operator;
--> true
SELECT pg_collation_is_visible(0), pg_conversion_is_visible(0), pg_ts_template_is_visible(0),
    pg_statistics_obj_is_visible(0);
--> NULL|NULL|NULL|NULL

-- A definition prints an operator that was written with its schema.
CREATE SCHEMA operators;
DROP EXTENSION IF EXISTS citext CASCADE;
CREATE EXTENSION citext SCHEMA operators;
CREATE TABLE public.mail (a operators.citext CHECK (a OPERATOR(operators.~) '@'));
CREATE VIEW public.matching AS
SELECT a FROM public.mail WHERE a OPERATOR(operators.=) ANY (SELECT 'x'::operators.citext AS b);
SET search_path = public;
SELECT pg_get_constraintdef(oid), pg_get_viewdef('matching') ~ 'OPERATOR\(operators.=\) ANY'
FROM pg_constraint WHERE conrelid = 'mail'::regclass;
--> CHECK ((a OPERATOR(operators.~) '@'::operators.citext))|true
SET search_path = public, operators;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'mail'::regclass;
--> CHECK ((a ~ '@'::citext))
