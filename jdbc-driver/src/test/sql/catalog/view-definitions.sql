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

-- Computed USING columns
CREATE SCHEMA joined;
SET search_path = joined, public;
CREATE TABLE t(a int, b int, s varchar(10));
CREATE TABLE u(a int, c int, s text);
CREATE TABLE w(a bigint, d int, s varchar(20));
CREATE TABLE other(e int);
CREATE TABLE k(a int PRIMARY KEY, n text);
CREATE DOMAIN di AS int;
CREATE TABLE dt(a di, x int);
CREATE TYPE pr AS (x bigint, y text);
CREATE DOMAIN dp AS pr;
CREATE TYPE nest AS (p pr, z int);
CREATE FUNCTION fa(bigint[]) RETURNS int LANGUAGE sql IMMUTABLE AS 'select 1';
CREATE FUNCTION ft(text[]) RETURNS int LANGUAGE sql IMMUTABLE AS 'select 1';
CREATE FUNCTION fv(VARIADIC v numeric[]) RETURNS int LANGUAGE sql IMMUTABLE AS 'select 1';
CREATE FUNCTION fr(pr) RETURNS int LANGUAGE sql IMMUTABLE AS 'select 1';
CREATE FUNCTION fd() RETURNS SETOF dp LANGUAGE sql AS $$SELECT ROW(1, 'x')::dp$$;
CREATE TABLE cc(s varchar(10) COLLATE "C", ar int[], dd date);
CREATE DOMAIN dtx AS text;
CREATE FUNCTION fi() RETURNS di LANGUAGE sql AS 'select 1::di';
SELECT printed($$SELECT a, count(a), sum(a+1) FILTER (WHERE a>0), grouping(a), array_agg(a ORDER BY a) FROM t FULL JOIN u USING (a) WHERE a>0 GROUP BY a HAVING a>1 AND max(a)>2 ORDER BY a, min(a)$$);
--> integer, bigint, bigint, integer, integer[]: SELECT a, count(COALESCE(t.a, u.a)) AS count, sum((COALESCE(t.a, u.a) + 1)) FILTER (WHERE (COALESCE(t.a, u.a) > 0)) AS sum, GROUPING(COALESCE(t.a, u.a)) AS "grouping", array_agg(COALESCE(t.a, u.a) ORDER BY COALESCE(t.a, u.a)) AS array_agg FROM (t FULL JOIN u USING (a)) WHERE (a > 0) GROUP BY a HAVING ((a > 1) AND (max(COALESCE(t.a, u.a)) > 2)) ORDER BY a, (min(COALESCE(t.a, u.a)));
SELECT printed($$SELECT a, a+1 p FROM t FULL JOIN u USING (a) GROUP BY t.a, u.a ORDER BY a$$);
--> integer, integer: SELECT COALESCE(t.a, u.a) AS a, (COALESCE(t.a, u.a) + 1) AS p FROM (t FULL JOIN u USING (a)) GROUP BY t.a, u.a ORDER BY COALESCE(t.a, u.a);
SELECT printed($$SELECT coalesce(t.a, u.a), coalesce(t.a, u.a)+1 p FROM t FULL JOIN u USING (a) GROUP BY a$$);
--> integer, integer: SELECT a AS "coalesce", (a + 1) AS p FROM (t FULL JOIN u USING (a)) GROUP BY a;
SELECT printed($$SELECT a FROM t FULL JOIN u USING (a) GROUP BY coalesce(t.a, u.a)$$);
--> integer: SELECT COALESCE(t.a, u.a) AS a FROM (t FULL JOIN u USING (a)) GROUP BY COALESCE(t.a, u.a);
SELECT printed($$SELECT a+1 p, (a+1)*2 q, grouping(a+1), sum(a+1) FROM t FULL JOIN u USING (a) GROUP BY a+1$$);
--> integer, integer, integer, bigint: SELECT (a + 1) AS p, ((a + 1) * 2) AS q, GROUPING((COALESCE(t.a, u.a) + 1)) AS "grouping", sum((COALESCE(t.a, u.a) + 1)) AS sum FROM (t FULL JOIN u USING (a)) GROUP BY (a + 1);
SELECT printed($$SELECT count(a), max(a), max(a+1) m, max(a::text) n, max(a::bigint) o, array_agg(DISTINCT a ORDER BY a) FROM t LEFT JOIN w USING (a)$$);
--> bigint, bigint, bigint, text, bigint, bigint[]: SELECT count((t.a)::bigint) AS count, max((t.a)::bigint) AS max, max(((t.a)::bigint + 1)) AS m, max((t.a)::text) AS n, max((t.a)::bigint) AS o, array_agg(DISTINCT (t.a)::bigint ORDER BY ((t.a)::bigint)) AS array_agg FROM (t LEFT JOIN w USING (a));
SELECT printed($$SELECT a, a+1 p, a IS NULL q, a::text r FROM t LEFT JOIN w USING (a) GROUP BY t.a ORDER BY a$$);
--> bigint, bigint, boolean, text: SELECT (t.a)::bigint AS a, ((t.a)::bigint + 1) AS p, ((t.a)::bigint IS NULL) AS q, (t.a)::text AS r FROM (t LEFT JOIN w USING (a)) GROUP BY t.a ORDER BY ((t.a)::bigint);
SELECT printed($$SELECT max(a) FROM t FULL JOIN u USING (a) FULL JOIN w USING (a)$$);
--> bigint: SELECT max(COALESCE((COALESCE(t.a, u.a))::bigint, w.a)) AS max FROM ((t FULL JOIN u USING (a)) FULL JOIN w USING (a));
SELECT printed($$SELECT max(s), count(s), string_agg(s,',' ORDER BY s) FROM t FULL JOIN w USING (s)$$);
--> text, bigint, text: SELECT max((COALESCE((t.s)::character varying, (w.s)::character varying))::text) AS max, count(COALESCE((t.s)::character varying, (w.s)::character varying)) AS count, string_agg((COALESCE((t.s)::character varying, (w.s)::character varying))::text, ','::text ORDER BY (COALESCE((t.s)::character varying, (w.s)::character varying))::text) AS string_agg FROM (t FULL JOIN w USING (s));
SELECT printed($$SELECT max(s), count(s) FROM t JOIN w USING (s)$$);
--> text, bigint: SELECT max((t.s)::text) AS max, count((t.s)::character varying) AS count FROM (t JOIN w USING (s));
SELECT printed($$SELECT max(a) FROM dt FULL JOIN t USING (a)$$);
--> integer: SELECT max(COALESCE((dt.a)::integer, t.a)) AS max FROM (dt FULL JOIN t USING (a));
SELECT printed($$SELECT (SELECT a) x FROM t FULL JOIN u USING (a) GROUP BY t.a, u.a$$);
--> integer: SELECT ( SELECT COALESCE(t.a, u.a) AS a) AS x FROM (t FULL JOIN u USING (a)) GROUP BY t.a, u.a;
SELECT printed($$SELECT (SELECT max(a)) y FROM t FULL JOIN u USING (a)$$);
--> integer: SELECT ( SELECT max(COALESCE(t.a, u.a)) AS max) AS y FROM (t FULL JOIN u USING (a));
SELECT printed($$SELECT sum(a) OVER (PARTITION BY a ORDER BY max(a)), rank() OVER w FROM t FULL JOIN u USING (a) GROUP BY a WINDOW w AS (ORDER BY min(a))$$);
--> bigint, bigint: SELECT sum(a) OVER (PARTITION BY a ORDER BY (max(COALESCE(t.a, u.a)))) AS sum, rank() OVER w AS rank FROM (t FULL JOIN u USING (a)) GROUP BY a WINDOW w AS (ORDER BY (min(COALESCE(t.a, u.a))));
SELECT printed($$SELECT max(a) FROM (t JOIN other ON TRUE) j FULL JOIN u USING (a)$$);
--> integer: SELECT max(COALESCE(j.a, u.a)) AS max FROM ((t t(a_1, b, s) JOIN other ON (true)) j(a, b, s, e) FULL JOIN u USING (a));
SELECT printed($$SELECT t.a, k.a b FROM t FULL JOIN u USING (a), k$$);
--> integer, integer: SELECT t.a, k.a_1 AS b FROM (t FULL JOIN u USING (a)), k k(a_1, n);
SELECT printed($$SELECT x.a FROM t FULL JOIN u USING (a), k x FULL JOIN w USING (a)$$);
--> integer: SELECT x.a_1 AS a FROM (t FULL JOIN u USING (a)), (k x(a_1, n) FULL JOIN w w(a_1, d, s) USING (a_1));
SELECT printed($$SELECT z FROM (k FULL JOIN u USING (a) JOIN other ON a=e JOIN t USING (a)) j(z)$$);
--> integer: SELECT j.z FROM (((k k(z, n) FULL JOIN u u(z, c, s) USING (z)) JOIN other ON ((z = other.e))) JOIN t t(z, b, s) USING (z)) j(z, n, c, s, e, b, s_1);
SELECT printed($$SELECT s FROM t LEFT JOIN cc USING (s), u x(i, j, k)$$);
--> character varying(10): SELECT t.s FROM (t LEFT JOIN cc USING (s)), u x(i, j, k);
SELECT printed($$SELECT a, s, count(*) FROM t FULL JOIN u USING (a, s) GROUP BY CUBE(a, s) HAVING grouping(a, s)=0 ORDER BY 1, 2$$);
--> integer, character varying, bigint: SELECT a, s, count(*) AS count FROM (t FULL JOIN u USING (a, s)) GROUP BY CUBE(a, s) HAVING (GROUPING(COALESCE(t.a, u.a), COALESCE((t.s)::character varying, (u.s)::character varying)) = 0) ORDER BY a, s;
SELECT printed($$SELECT a, g FROM t JOIN u USING (a), generate_series(1, a) g$$);
--> integer, integer: SELECT t.a, g.g FROM (t JOIN u USING (a)), LATERAL generate_series(1, t.a) g(g);
SELECT printed($$SELECT a, g FROM t FULL JOIN u USING (a), generate_series(1, a) g$$);
--> integer, integer: SELECT a, g.g FROM (t FULL JOIN u USING (a)), LATERAL generate_series(1, a) g(g);
SELECT printed($$SELECT a+1+b z FROM t FULL JOIN u USING (a) GROUP BY a+1, b$$);
--> integer: SELECT ((a + 1) + t.b) AS z FROM (t FULL JOIN u USING (a)) GROUP BY (a + 1), t.b;
SELECT printed($$SELECT rank(a) WITHIN GROUP (ORDER BY a) FROM t FULL JOIN u USING (a) GROUP BY a$$);
--> bigint: SELECT rank(a) WITHIN GROUP (ORDER BY COALESCE(t.a, u.a)) AS rank FROM (t FULL JOIN u USING (a)) GROUP BY a;

-- Conversions of array constructors and whole rows
SELECT printed($$SELECT fa(ARRAY[1, 2]), fa(ARRAY[a, b]) b, fa(ARRAY[1, 2]::bigint[]) c, ft(ARRAY[s]) d, ft(ARRAY['a']) e, fv(VARIADIC ARRAY[1, 2]) f, fa(ARRAY[[1], [2]]) g, fv(VARIADIC v=>ARRAY[1]) h, fa(ARRAY[1]::int2[]) i FROM t$$);
--> integer, integer, integer, integer, integer, integer, integer, integer, integer: SELECT fa((ARRAY[1, 2])::bigint[]) AS fa, fa((ARRAY[a, b])::bigint[]) AS b, fa(ARRAY[(1)::bigint, (2)::bigint]) AS c, ft((ARRAY[s])::text[]) AS d, ft(ARRAY['a'::text]) AS e, fv(VARIADIC (ARRAY[1, 2])::numeric[]) AS f, fa((ARRAY[ARRAY[1], ARRAY[2]])::bigint[]) AS g, fv(VARIADIC v => (ARRAY[1])::numeric[]) AS h, fa((ARRAY[(1)::smallint])::bigint[]) AS i FROM t;
SELECT printed($$SELECT fr(q), fr(q.*) b, fr(ROW(1, 'a')) c, fr(q::pr) d, q.fr e FROM (SELECT 1 x, 'a'::text y) q$$);
--> integer, integer, integer, integer, integer: SELECT fr(ROW((x)::bigint, y)) AS fr, fr(ROW((x)::bigint, y)) AS b, fr(ROW((1)::bigint, 'a'::text)) AS c, fr(ROW((x)::bigint, y)::pr) AS d, fr(ROW((x)::bigint, y)) AS e FROM ( SELECT 1 AS x, 'a'::text AS y) q;
SELECT printed($$WITH q AS (SELECT 1 x, 'a'::text y) SELECT fr(q), q::pr FROM q$$);
--> integer, pr: WITH q AS ( SELECT 1 AS x, 'a'::text AS y ) SELECT fr(ROW((x)::bigint, y)) AS fr, ROW((x)::bigint, y)::pr AS q FROM q;
SELECT printed($$SELECT (SELECT q::pr), (SELECT fr(q)) FROM (SELECT 1 x, 'a'::text y) q$$);
--> pr, integer: SELECT ( SELECT ROW((q.x)::bigint, q.y)::pr AS q) AS q, ( SELECT fr(ROW((q.x)::bigint, q.y)) AS fr) AS fr FROM ( SELECT 1 AS x, 'a'::text AS y) q;
SELECT printed($$SELECT ROW(ROW(a, b), 1) IS DISTINCT FROM ROW(ROW(1, 2), 1) FROM t$$);
--> boolean: SELECT ((ROW(a, b) IS DISTINCT FROM ROW(1, 2)) OR (1 IS DISTINCT FROM 1)) AS "?column?" FROM t;
SELECT printed($$SELECT ROW(1, 'a')::text IN (SELECT 'a')$$);
--> boolean: SELECT ((ROW(1, 'a'))::text IN ( SELECT 'a'::text)) AS "?column?";
SELECT printed($$SELECT f, pg_typeof(f), (SELECT f) g, (f).x, fr(f), f::pr h FROM fd() f$$);
--> dp, regtype, dp, bigint, integer, pr: SELECT f.*::dp AS f, pg_typeof(f.*) AS pg_typeof, ( SELECT f.*::dp AS f) AS g, x, fr((f.*)::pr) AS fr, (f.*)::pr AS h FROM fd() f(x, y);
SELECT printed($$SELECT f FROM unnest(ARRAY[ROW(1, 'a')::dp]) f$$);
--> dp: SELECT f.*::dp AS f FROM unnest(ARRAY[(ROW((1)::bigint, 'a'::text))::dp]) f(x, y);
SELECT printed($$SELECT ROW(q, 1)::nest, ARRAY[q]::pr[], q::dp FROM other LEFT JOIN (SELECT 1 x, 'a'::text y) q ON FALSE$$);
--> nest, pr[], dp: SELECT ROW(ROW((q.x)::bigint, q.y), 1)::nest AS "row", ARRAY[ROW((q.x)::bigint, q.y)::pr] AS "array", (ROW((q.x)::bigint, q.y))::dp AS q FROM (other LEFT JOIN ( SELECT 1 AS x, 'a'::text AS y) q ON (false));
SELECT printed($$SELECT f, f+1 g FROM fi() f(x)$$);
--> di, integer: SELECT x AS f, ((x)::integer + 1) AS g FROM fi() f(x);
SELECT q::pr, (SELECT q::pr), ROW(q, 1)::nest, q IS NULL FROM (VALUES (1), (2)) n(x) LEFT JOIN (SELECT 1 AS x, 'a' AS y) q USING (x) ORDER BY x;
--> (1,a)|(1,a)|("(1,a)",1)|false
--> (,)|(,)|("(,)",1)|true
SELECT pg_typeof(f)::text, (SELECT pg_typeof(f.*)::text) FROM fd() f;
--> dp|dp
CREATE FUNCTION second_of(float8[]) RETURNS float8 LANGUAGE sql RETURN $1[2];
CREATE VIEW rounded AS SELECT second_of(ARRAY[0.1::real, 0.1]);
SELECT * FROM rounded;
--> 0.10000000149011612

-- Casts of COLLATE, and the field of EXTRACT
SELECT printed($$SELECT ('4' COLLATE "C")::int a, ('4' COLLATE "C")::varchar b, (s COLLATE "C")::int c, (s COLLATE "C")::text d, ('4' COLLATE "C")::varchar(3) e, (s COLLATE "C" COLLATE "POSIX")::char(3) f FROM t$$);
--> integer, character varying, integer, text, character varying(3), character(3): SELECT 4 AS a, ('4'::character varying COLLATE "C") AS b, (s)::integer AS c, ((s)::text COLLATE "C") AS d, ('4'::character varying(3) COLLATE "C") AS e, ((s)::character(3) COLLATE "POSIX") AS f FROM t;
SELECT printed($$SELECT s COLLATE "C" = 'a' a, lower(s COLLATE "C") b, s = 'a' COLLATE "C" c, s::char(3) = 'a' COLLATE "C" d, coalesce(s,'a' COLLATE "C") e, ft(ARRAY[s] COLLATE "C") FROM t ORDER BY s COLLATE "C"$$);
--> boolean, text, boolean, boolean, character varying, integer: SELECT (((s)::text COLLATE "C") = 'a'::text) AS a, lower(((s)::text COLLATE "C")) AS b, ((s)::text = ('a'::text COLLATE "C")) AS c, ((s)::character(3) = ('a'::bpchar COLLATE "C")) AS d, COALESCE(s, ('a'::character varying COLLATE "C")) AS e, ft(((ARRAY[s])::text[] COLLATE "C")) AS ft FROM t ORDER BY (s COLLATE "C");
SELECT printed($$SELECT (s COLLATE "C")::dtx a, ('a' COLLATE "C")::dtx b, (s COLLATE "C")::name c, (s COLLATE "C")::"char" d, ('t' COLLATE "C")::regclass e, ('{a}' COLLATE "C")::text[] f, (NULL COLLATE "C")::int g, s COLLATE "C" IN ('a','b') h, s COLLATE "C" like 'a' i, s COLLATE "C" || 'a' j, (s COLLATE "C")::varchar(10) k FROM t$$);
--> dtx, dtx, name, "char", regclass, text[], integer, boolean, boolean, text, character varying(10): SELECT ((s)::dtx COLLATE "C") AS a, (('a'::text)::dtx COLLATE "C") AS b, ((s)::name COLLATE "C") AS c, (s)::"char" AS d, 't'::regclass AS e, ('{a}'::text[] COLLATE "C") AS f, NULL::integer AS g, (((s)::text COLLATE "C") = ANY ((ARRAY['a'::character varying, 'b'::character varying])::text[])) AS h, (((s)::text COLLATE "C") ~~ 'a'::text) AS i, (((s)::text COLLATE "C") || 'a'::text) AS j, (s COLLATE "C") AS k FROM t;
SELECT printed($$SELECT ('x' COLLATE "C")::int$$);
--> ERROR 22P02
SELECT printed($$SELECT string_agg(s COLLATE "C", ',' ORDER BY s COLLATE "C"), max(substring(s COLLATE "C" FROM 1)) FROM t$$);
--> text, text: SELECT string_agg(((s)::text COLLATE "C"), ','::text ORDER BY (s COLLATE "C")) AS string_agg, max(SUBSTRING((s COLLATE "C") FROM 1)) AS max FROM t;
SELECT printed($$SELECT EXTRACT('Year' FROM now()) a, EXTRACT("Year" FROM now()) b, EXTRACT(YEAR FROM now()) c, EXTRACT('YEAR' FROM now()) d, EXTRACT('epoch' FROM now()) e$$);
--> numeric, numeric, numeric, numeric, numeric: SELECT EXTRACT("Year" FROM now()) AS a, EXTRACT("Year" FROM now()) AS b, EXTRACT(year FROM now()) AS c, EXTRACT("YEAR" FROM now()) AS d, EXTRACT(epoch FROM now()) AS e;

-- The limits of printed intervals
SELECT '178956970 years 8 mons ago'::interval;
--> -178956970 years -8 mons
SELECT '-2147483648 months -2147483648 days -9223372036854775807 us'::interval - '1 us';
--> ERROR 22008
