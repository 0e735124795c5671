-- Some reserved words can name functions and parameters.
CREATE FUNCTION is(a int, verbose int DEFAULT 1) RETURNS boolean LANGUAGE sql AS 'SELECT $1 = $2';
CREATE FUNCTION isnull(int, int) RETURNS int IMMUTABLE RETURN coalesce($1, $2);
CREATE FUNCTION left(int) RETURNS int RETURN $1 - 1;
CREATE FUNCTION join(int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN isnull($1, 7); END';
SELECT is(1), is((SELECT 2)), is((SELECT 2), 2) IS TRUE, isnull(NULL, 3) ISNULL, left(3), public.is(1);
--> true|false|true|false|2|true
SELECT * FROM join(NULL) a JOIN join(7) b ON is(a, b) LEFT JOIN (SELECT 1) c ON true;
--> 7|7|1
CREATE TABLE defaults (a int DEFAULT isnull(NULL, 4), b name DEFAULT USER);
CREATE VIEW compared AS SELECT is(a, 4) FROM defaults;
-- @reopen
INSERT INTO defaults DEFAULT VALUES;
--> COUNT 1
SELECT "is" FROM compared;
--> true
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'defaults'::regclass;
--> "isnull"(NULL::integer, 4)
--> USER
SELECT "user" = CURRENT_USER FROM (SELECT USER) u;
--> true
COMMENT ON FUNCTION is(int, int) IS 'equality';
ALTER FUNCTION left(int) STRICT;
DROP FUNCTION join(int), left(int);
CREATE FUNCTION from(int) RETURNS int RETURN 1;
--> ERROR 42601
CREATE TABLE is (a int);
--> ERROR 42601

-- The preferred string type is text, not name.
CREATE FUNCTION pick(name, name) RETURNS text RETURN 'name';
CREATE FUNCTION pick(name, text) RETURNS text RETURN 'text';
SELECT pick('a', 'b'), pick('a', NULL), pick('a', 'b'::varchar), pick('a', 'b'::char), pick('a', 'b'::name), pick('a'::name, 'b');
--> text|text|text|text|name|text
CREATE FUNCTION tie(name) RETURNS int RETURN 1;
CREATE FUNCTION tie(varchar) RETURNS int RETURN 2;
SELECT tie('a');
--> ERROR 42725

-- The old syntax of CREATE AGGREGATE.
CREATE AGGREGATE collect (BASETYPE = anycompatible, SFUNC = array_append, STYPE = anycompatiblearray, INITCOND = '{}');
SELECT collect(g) FROM generate_series(1, 3) g;
--> {1,2,3}
CREATE AGGREGATE bad (SFUNC = array_append, STYPE = int[]);
--> ERROR 42P13
CREATE AGGREGATE bad (int) (BASETYPE = int, SFUNC = array_append, STYPE = int[]);
--> ERROR 42P13

-- cstring
SELECT 'a b'::cstring::text, '{1,2}'::cstring[]::text;
--> a b|{1,2}
SELECT oid, typname, typlen, typtype, typcategory, typalign, typstorage, typarray FROM pg_type WHERE typname LIKE '%cstring';
--> 1263|_cstring|-1|b|A|i|x|0
--> 2275|cstring|-2|p|P|c|p|1263
DO 'DECLARE a cstring[] := ''{1}''::text; BEGIN ASSERT cardinality(a) = 1; END';

-- Functions that test frameworks and schema browsers call.
SELECT timeofday() ~ '^\w{3} \w{3} \d\d \d\d:\d\d:\d\d\.\d{6} \d{4} \S+$', timeofday()::timestamptz >= now();
--> true|true
CREATE TABLE empty (a int PRIMARY KEY);
SELECT pg_stat_get_live_tuples('empty'::regclass), pg_stat_get_live_tuples('compared'::regclass), pg_stat_get_live_tuples(0), pg_stat_get_dead_tuples('empty'::regclass);
--> 0|0|0|0
SELECT pg_stat_get_last_analyze_time('empty'::regclass), pg_stat_get_last_autovacuum_time(0);
--> NULL|NULL
SELECT has_tablespace_privilege('missing', 'CREATE');
--> ERROR 42704
SELECT has_language_privilege('sql', 'USAGE');
--> true
SELECT has_language_privilege('missing', 'USAGE');
--> ERROR 42704
SELECT has_language_privilege('missing', 'sql', 'USAGE');
--> ERROR 42704

-- A repeated query finds a new overload, although a built-in function has won before.
RESET search_path;
CREATE FUNCTION round(text) RETURNS text LANGUAGE sql AS 'SELECT $1';
SELECT round(5)::text, lower('A');
--> 5|a
SELECT round(5)::text FROM pg_am WHERE amname = 'btree';
--> 5
CREATE FUNCTION round(int) RETURNS text LANGUAGE sql AS $$SELECT 'mine'$$;
SELECT round(5)::text, lower('A');
--> mine|a
SELECT round(5)::text FROM pg_am WHERE amname = 'btree';
--> mine
