CREATE SCHEMA s;
CREATE COLLATION s.numbers (provider = icu, locale = 'en@colNumeric=yes');
CREATE COLLATION IF NOT EXISTS s.numbers FROM "C";
CREATE COLLATION s.numbers FROM "C";
--> ERROR 42710
CREATE COLLATION tailored (PROVIDER = 'icu', LOCALE = '', RULES = '&a < g');
CREATE COLLATION phone (provider = icu, locale = 'de_DE.utf8@collation=phonebook');
CREATE COLLATION bytes (locale = 'C');
CREATE COLLATION copied FROM "sv-x-icu";
CREATE COLLATION bad FROM "default";
--> ERROR 42P17
CREATE COLLATION bad FROM missing;
--> ERROR 42704
CREATE COLLATION bad (provider = icu);
--> ERROR 42P17
CREATE COLLATION bad (provider = other, locale = 'C');
--> ERROR 42P17
CREATE COLLATION bad (locale = 'C', deterministic = false);
--> ERROR 0A000
CREATE COLLATION bad (locale = 'C', rules = '&a < b');
--> ERROR 42P17
CREATE COLLATION bad (locale = 'C', color = 'red');
--> ERROR 42601
CREATE COLLATION bad (provider = icu, locale = 'en', rules = '!!');
CREATE COLLATION bad (provider = icu, locale = '@colNumeric=lower');
--> ERROR 22023
SELECT collname, collnamespace::regnamespace, collprovider, collisdeterministic, collcollate, colllocale, collicurules
FROM pg_collation WHERE collnamespace <> 'pg_catalog'::regnamespace OR collname IN ('unicode', 'en-US-x-icu');
--> bad|public|i|true|NULL|en|!!
--> bytes|public|c|true|C|NULL|NULL
--> copied|public|i|true|NULL|sv|NULL
--> en-US-x-icu|pg_catalog|i|true|NULL|en-US|NULL
--> numbers|s|i|true|NULL|en-u-kn|NULL
--> phone|public|i|true|NULL|de-DE-u-co-phonebk|NULL
--> tailored|public|i|true|NULL|und|&a < g
--> unicode|pg_catalog|i|true|NULL|und|NULL
SELECT count(*) = count(DISTINCT oid), bool_and(collversion = pg_collation_actual_version(oid)) FILTER (WHERE collname = 'copied') FROM pg_collation;
--> true|true
SELECT 'a2' < 'a10' COLLATE s.numbers, 'g' < 'b' COLLATE tailored, 'Göb' < 'Goa' COLLATE phone, lower('É' COLLATE bytes);
--> true|true|false|É
SELECT 'a' COLLATE numbers;
--> ERROR 42704

-- Columns, domains, indexes and stored SQL follow a rename, and depend on the collation.
CREATE TABLE t (a text COLLATE s.numbers PRIMARY KEY, b text, c int);
CREATE INDEX i ON t (b COLLATE s.numbers);
CREATE DOMAIN d AS text COLLATE s.numbers;
CREATE VIEW v AS SELECT b FROM t ORDER BY b COLLATE s.numbers;
INSERT INTO t VALUES ('a10', 'b10'), ('a2', 'b2');
--> COUNT 2
COMMENT ON COLLATION s.numbers IS 'natural';
ALTER COLLATION s.numbers RENAME TO t;
ALTER COLLATION s.t SET SCHEMA public;
ALTER COLLATION t RENAME TO phone;
--> ERROR 42710
ALTER COLLATION t REFRESH VERSION;
DROP SCHEMA s;
-- @reopen
INSERT INTO t VALUES ('a3', 'b3');
--> COUNT 1
SELECT a FROM t ORDER BY a;
--> a2
--> a3
--> a10
SELECT string_agg(b, ' ') FROM v;
--> b2 b3 b10
SELECT pg_get_indexdef('i'::regclass), pg_get_viewdef('v') LIKE '%COLLATE t)%', pg_collation_for('x'::d),
    obj_description('t'::regcollation, 'pg_collation'), pg_collation_is_visible('t'::regcollation);
--> CREATE INDEX i ON public.t USING btree (b COLLATE t)|true|t|natural|true
SELECT attcollation::regcollation FROM pg_attribute WHERE attrelid IN ('t'::regclass, 'i'::regclass) AND attnum = 1;
--> t
--> t
SELECT pg_describe_object(classid, objid, objsubid) FROM pg_depend WHERE refobjid = 't'::regcollation
AND objid NOT IN ('t_pkey'::regclass::oid, 'd[]'::regtype::oid);
--> column a of table t
--> index i
--> rule _RETURN on view v
--> type d
DROP COLLATION t;
--> ERROR 2BP01
DROP COLLATION t CASCADE;
SELECT *, to_regclass('i'), to_regclass('v'), to_regtype('d') FROM t;
--> b10|NULL|NULL|NULL|NULL
--> b2|NULL|NULL|NULL|NULL
--> b3|NULL|NULL|NULL|NULL
DROP COLLATION t;
--> ERROR 42704
DROP COLLATION IF EXISTS t, phone;

-- Privileges
CREATE ROLE collation_user;
SET ROLE collation_user;
DROP COLLATION copied;
--> ERROR 42501
ALTER COLLATION copied RENAME TO mine;
--> ERROR 42501
CREATE COLLATION mine FROM "C";
--> ERROR 42501
RESET ROLE;
ALTER COLLATION copied OWNER TO collation_user;
DROP ROLE collation_user;
--> ERROR 2BP01
DROP OWNED BY collation_user;
DROP ROLE collation_user;
SELECT to_regcollation('copied');
--> NULL

-- An unknown language is reported at the level that a setting chooses.
CREATE COLLATION unknown_language (provider = icu, locale = 'zz');
SET icu_validation_level = error;
CREATE COLLATION rejected_language (provider = icu, locale = 'zz-Latn');
--> ERROR 22023
CREATE COLLATION root_language (provider = icu, locale = 'und-u-kn');
CREATE DATABASE rejected_language TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'zz';
--> ERROR 22023
RESET icu_validation_level;
-- A trigram index finds the rows that ILIKE matches under the rules of a language.
CREATE EXTENSION pg_trgm;
CREATE TABLE places (id int PRIMARY KEY, name text);
INSERT INTO places SELECT g, 'x' || g FROM generate_series(1, 1000) g;
--> COUNT 1000
INSERT INTO places VALUES (-1, 'ISPARTA'), (-2, 'ΟΔΟΣ ΕΡΜΟΥ');
--> COUNT 2
CREATE INDEX ON places USING gin (name gin_trgm_ops);
SELECT id FROM places WHERE name ILIKE '%ısparta%' COLLATE "tr-x-icu";
--> -1
SELECT id FROM places WHERE name ILIKE '%οδος%' COLLATE "en-x-icu";
--> -2
