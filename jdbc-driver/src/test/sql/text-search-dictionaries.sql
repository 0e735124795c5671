-- regdictionary
SELECT 'simple'::regdictionary::oid, 3765::regdictionary, 'pg_catalog.English_Stem'::regdictionary, '{simple}'::regdictionary[];
SELECT 'english'::regdictionary;
SELECT 'public.english_stem'::regdictionary;
SELECT 'english_stem'::regconfig;
SELECT ts_lexize('english_stem'::regdictionary, 'Dogs'), ts_lexize('english_stem', 'the'), ts_lexize('simple', 'The');
SELECT pg_typeof(dictionaries), pg_typeof(dictionary), ts_lexize(dictionary, token) FROM ts_debug('english', 'dogs');
CREATE EXTENSION unaccent;
SELECT unaccent('unaccent'::regdictionary, 'Hôtel'), public.unaccent('public.unaccent'::regdictionary, 'é'), public.unaccent('public.unaccent', 'e');
SELECT unaccent('english_stem', 'dogs'), unaccent('english_stem', 'the'), ts_lexize('unaccent', 'abc'), ts_lexize('unaccent', 'é');

-- The usual wrapper in an index
CREATE EXTENSION pg_trgm;
CREATE FUNCTION plain(text) RETURNS text LANGUAGE sql IMMUTABLE STRICT RETURN public.unaccent('public.unaccent'::regdictionary, $1);
CREATE TABLE place (name text, dictionary regdictionary DEFAULT 'unaccent');
INSERT INTO place VALUES ('Hôtel'), ('Café');
CREATE INDEX ON place USING gin (plain(name) gin_trgm_ops);
-- @reopen
INSERT INTO place VALUES ('Hotels', 'english_stem');
SELECT name, dictionary, unaccent(dictionary, name) FROM place WHERE plain(name) LIKE '%otel%' ORDER BY name;

-- The functions of extensions have OIDs.
SELECT 'similarity'::regproc, 'public.similarity(text, text)'::regprocedure, 'unaccent(regdictionary, text)'::regprocedure;
SELECT proname, has_function_privilege(oid, 'execute'), has_function_privilege('show_limit()', 'execute') FROM pg_proc WHERE oid = 'show_limit'::regproc;
SELECT 'unaccent'::regproc;
SELECT to_regproc('unaccent'), to_regprocedure('similarity(int, int)'), to_regproc('pg_catalog.similarity'), 'unaccent(text)'::regprocedure::oid::regproc;
CREATE FUNCTION similarity(int) RETURNS int RETURN 1;
SELECT 'similarity'::regproc;
SELECT 'similarity(int)'::regprocedure::oid::regproc, 'similarity(text, text)'::regprocedure;
SET search_path = pg_catalog;
SELECT to_regproc('show_limit'), 'public.show_limit'::regproc, 'public.show_limit()'::regprocedure;
