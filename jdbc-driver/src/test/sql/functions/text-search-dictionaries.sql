-- regdictionary
SELECT 'simple'::regdictionary::oid, 3765::regdictionary, 'pg_catalog.English_Stem'::regdictionary, '{simple}'::regdictionary[];
--> 3765|simple|english_stem|{simple}
SELECT 'english'::regdictionary;
--> ERROR 42704
SELECT 'public.english_stem'::regdictionary;
--> ERROR 42704
SELECT 'english_stem'::regconfig;
--> ERROR 42704
SELECT ts_lexize('english_stem'::regdictionary, 'Dogs'), ts_lexize('english_stem', 'the'), ts_lexize('simple', 'The');
--> {dog}|{}|{the}
SELECT pg_typeof(dictionaries), pg_typeof(dictionary), ts_lexize(dictionary, token) FROM ts_debug('english', 'dogs');
--> regdictionary[]|regdictionary|{dog}
CREATE EXTENSION unaccent;
SELECT unaccent('unaccent'::regdictionary, 'Hôtel'), public.unaccent('public.unaccent'::regdictionary, 'é'), public.unaccent('public.unaccent', 'e');
--> Hotel|e|e
SELECT unaccent('english_stem', 'dogs'), unaccent('english_stem', 'the'), ts_lexize('unaccent', 'abc'), ts_lexize('unaccent', 'é');
--> dog|the|NULL|{e}

-- The usual wrapper in an index
CREATE EXTENSION pg_trgm;
CREATE FUNCTION plain(text) RETURNS text LANGUAGE sql IMMUTABLE STRICT RETURN public.unaccent('public.unaccent'::regdictionary, $1);
CREATE TABLE place (name text, dictionary regdictionary DEFAULT 'unaccent');
INSERT INTO place VALUES ('Hôtel'), ('Café');
--> COUNT 2
CREATE INDEX ON place USING gin (plain(name) gin_trgm_ops);
-- @reopen
INSERT INTO place VALUES ('Hotels', 'english_stem');
--> COUNT 1
SELECT name, dictionary, unaccent(dictionary, name) FROM place WHERE plain(name) LIKE '%otel%' ORDER BY name;
--> Hotels|english_stem|hotel
--> Hôtel|unaccent|Hotel

-- The functions of extensions have OIDs.
SELECT 'similarity'::regproc, 'public.similarity(text, text)'::regprocedure, 'unaccent(regdictionary, text)'::regprocedure;
--> similarity|similarity(text,text)|unaccent(regdictionary,text)
SELECT proname, has_function_privilege(oid, 'execute'), has_function_privilege('show_limit()', 'execute') FROM pg_proc WHERE oid = 'show_limit'::regproc;
--> show_limit|true|true
SELECT 'unaccent'::regproc;
--> ERROR 42725
SELECT to_regproc('unaccent'), to_regprocedure('similarity(int, int)'), to_regproc('pg_catalog.similarity'), 'unaccent(text)'::regprocedure::oid::regproc;
--> NULL|NULL|NULL|public.unaccent
CREATE FUNCTION similarity(int) RETURNS int RETURN 1;
SELECT 'similarity'::regproc;
--> ERROR 42725
SELECT 'similarity(int)'::regprocedure::oid::regproc, 'similarity(text, text)'::regprocedure;
--> public.similarity|similarity(text,text)
SET search_path = pg_catalog;
SELECT to_regproc('show_limit'), 'public.show_limit'::regproc, 'public.show_limit()'::regprocedure;
--> NULL|public.show_limit|public.show_limit()
SELECT split_part(pg_get_functiondef('public.plain'::regproc), E'\n', 5);
--> RETURN public.unaccent('public.unaccent'::regdictionary, $1)

-- The dictionary belongs to its extension
RESET search_path;
DROP EXTENSION unaccent CASCADE;
SELECT 'unaccent'::regdictionary;
--> ERROR 42704
CREATE SCHEMA hidden;
CREATE EXTENSION unaccent SCHEMA hidden;
SELECT ts_lexize('unaccent', 'é');
--> ERROR 42704
SELECT ts_lexize('public.unaccent', 'é');
--> ERROR 42704
CREATE VIEW stripped AS SELECT ts_lexize('hidden.unaccent', 'é');
DROP EXTENSION unaccent;
--> ERROR 2BP01
-- @reopen
TABLE stripped;
--> {e}

-- Overloads, also of built-in functions
CREATE EXTENSION pgcrypto;
CREATE EXTENSION citext;
SELECT to_regproc('gen_salt'), to_regprocedure('gen_salt(text)'), to_regproc('strpos'), to_regproc('public.strpos');
--> NULL|gen_salt(text)|NULL|public.strpos
SELECT to_regproc('gen_random_uuid'), to_regproc('public.gen_random_uuid'), to_regprocedure('strpos(citext, citext)');
--> gen_random_uuid|public.gen_random_uuid|strpos(citext,citext)
SELECT 'strpos'::regproc;
--> ERROR 42725
