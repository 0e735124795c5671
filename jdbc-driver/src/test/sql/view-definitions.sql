-- Returns the column types and the definition of a view.
CREATE FUNCTION printed(query text, pretty boolean = false) RETURNS text LANGUAGE plpgsql AS $$DECLARE result text; BEGIN EXECUTE 'CREATE VIEW v AS ' || query; SELECT string_agg(format_type(atttypid, atttypmod), ', ' ORDER BY attnum) || ':' || regexp_replace(pg_get_viewdef('v'::text, pretty), '\s+', ' ', 'g') INTO result FROM pg_attribute WHERE attrelid = to_regclass('v'); DROP VIEW v; RETURN result; END$$;
CREATE EXTENSION pgcrypto;
CREATE DOMAIN d AS int;
CREATE TYPE pair AS (a int, b varchar(3));
CREATE TYPE nest AS (p pair);
CREATE FUNCTION first_of(pair) RETURNS int LANGUAGE sql RETURN $1.a;
CREATE FUNCTION upper(text) RETURNS text LANGUAGE sql RETURN 'own';
CREATE TABLE t (k int, s smallint, x d, a d[], n numeric(3, 1)[], b bit(2), day date);
CREATE TABLE u (k numeric, x int);
INSERT INTO t (k, n) VALUES (1, '{1,2.25}');
--> COUNT 1
INSERT INTO u VALUES (1.00);
--> COUNT 1

-- An inner join takes a merged column from the side that needs no conversion.
SELECT k::text, n[1]::text, n[2:]::text, (n[2] * 100)::text FROM t JOIN u USING (k);
--> 1.00|1.0|{2.3}|230.0
SELECT k::text FROM t LEFT JOIN u USING (k);
--> 1
SELECT printed($$SELECT k, x FROM t JOIN u USING (k, x)$$);
--> numeric, integer: SELECT u.k, u.x FROM (t JOIN u USING (k, x));
SELECT printed($$SELECT x FROM t LEFT JOIN u USING (x)$$);
--> integer: SELECT x FROM (t LEFT JOIN u USING (x));
SELECT printed($$SELECT n[1] AS a, n[1:2] AS b, pg_client_encoding() FROM t$$);
--> numeric(3,1), numeric(3,1)[], name: SELECT n[1] AS a, n[1:2] AS b, pg_client_encoding() AS pg_client_encoding FROM t;
SELECT printed($$SELECT a IN ('{1}', '{2}') AS i, coalesce(a, '{}'), array_append(a, '1'), cardinality(a) FROM t$$);
--> boolean, d[], d[], integer: SELECT ((a = '{1}'::d[]) OR (a = '{2}'::d[])) AS i, COALESCE(a, '{}'::d[]) AS "coalesce", array_append(a, (1)::d) AS array_append, cardinality(a) AS cardinality FROM t;
SELECT printed($$SELECT a FROM t UNION SELECT '{1}'$$);
--> d[]: SELECT t.a FROM t UNION SELECT '{1}'::d[] AS a;
SELECT printed($$SELECT ARRAY[ARRAY[1], '{2}']::text[]$$);
--> text[]: SELECT ARRAY[ARRAY[(1)::text], '{2}'::text[]] AS "array";
SELECT printed($$SELECT rank(5) WITHIN GROUP (ORDER BY s), dense_rank('6') WITHIN GROUP (ORDER BY s) FROM t$$);
--> bigint, bigint: SELECT rank(5) WITHIN GROUP (ORDER BY ((s)::integer)) AS rank, dense_rank('6'::smallint) WITHIN GROUP (ORDER BY s) AS dense_rank FROM t;
SELECT printed($$SELECT first_of(ROW('1', NULL)), ROW(ROW(1, 'a'))::nest$$);
--> integer, nest: SELECT first_of(ROW(1, NULL::character varying(3))) AS first_of, ROW(ROW(1, 'a'::character varying(3)))::nest AS "row";
SELECT printed($$SELECT upper('a') AS a, public.upper('a') AS b, public.gen_random_uuid(), current_schema()$$);
--> text, text, uuid, name: SELECT upper('a'::text) AS a, public.upper('a'::text) AS b, public.gen_random_uuid() AS gen_random_uuid, "current_schema"() AS "current_schema";
SELECT printed($$SELECT substring('abc' FROM '#"a#"%' FOR '#'), localtime(7), NULL IS NULL AS n$$);
--> text, time(6) without time zone, boolean: SELECT SUBSTRING('abc'::text SIMILAR '#"a#"%'::text ESCAPE '#'::text) AS "substring", LOCALTIME(6) AS "localtime", (NULL::unknown IS NULL) AS n;
SELECT printed($$SELECT * FROM CAST(1 + 2 AS text), CAST('4' AS int4) AS f$$);
--> text, integer: SELECT text.text, f.f FROM CAST(((1 + 2))::text AS text) text(text), CAST(4 AS integer) f(f);
SELECT printed($$SELECT e ->> 'a' AS a FROM json_array_elements('[]') e ORDER BY e::text$$);
--> text: SELECT (value ->> 'a'::text) AS a FROM json_array_elements('[]'::json) e(value) ORDER BY (value)::text;
SELECT printed($$SELECT DISTINCT ON (s, k) k FROM t ORDER BY k, s$$);
--> integer: SELECT DISTINCT ON (k, s) k FROM t ORDER BY k, s;
SELECT printed($$SELECT k FROM t GROUP BY GROUPING SETS ((k, k, s), ())$$);
--> integer: SELECT k FROM t GROUP BY GROUPING SETS ((k, s), ());
SELECT printed($$SELECT indkey = '1 2' AS e, array_lower(indkey, 1) FROM pg_index ORDER BY indrelid::regclass$$);
--> boolean, integer: SELECT (indkey = '1 2'::int2vector) AS e, array_lower(indkey, 1) AS array_lower FROM pg_index ORDER BY (indrelid)::regclass;
SELECT printed($$SELECT time '10:00' = interval '1 hour' AS a, '01'::xid IN (1, 2) AS b, b = '1'::varbit AS c FROM t$$);
--> boolean, boolean, boolean: SELECT (('10:00:00'::time without time zone)::interval = '01:00:00'::interval) AS a, (('1'::xid = 1) OR ('1'::xid = 2)) AS b, ((b)::bit varying = '1'::bit varying) AS c FROM t;
SELECT printed($$SELECT (day, day + 2) OVERLAPS (day, day) FROM t$$, true);
--> boolean: SELECT ((day, (day + 2)) OVERLAPS (day, day)) AS "overlaps" FROM t;
SET search_path = public, pg_catalog;
SELECT printed($$SELECT upper('a') AS a, pg_catalog.upper('a') AS b$$);
--> text, text: SELECT upper('a'::text) AS a, pg_catalog.upper('a'::text) AS b;
RESET search_path;
CREATE DOMAIN ds AS d[];
SELECT printed($$SELECT '{1}'::ds AS a, 'a'::"char" = 'a'::name AS b, '1'::xid = 1::smallint AS c, 'a'::unknown AS u$$);
--> ds, boolean, boolean, text: SELECT ('{1}'::d[])::ds AS a, (('a'::"char")::text = 'a'::name) AS b, ('1'::xid = ((1)::smallint)::integer) AS c, 'a'::text AS u;
SELECT printed($$SELECT ROW(k, s) = NULL::record AS a, NULL::record = NULL::record AS b FROM t$$);
--> boolean, boolean: SELECT (ROW(k, s) = NULL::record) AS a, (NULL::record = NULL::record) AS b FROM t;
SELECT printed($$SELECT q::pair FROM (SELECT 1 AS i, 'x' AS j) q$$);
--> pair: SELECT ROW(i, (j)::character varying(3))::pair AS q FROM ( SELECT 1 AS i, 'x'::text AS j) q;
