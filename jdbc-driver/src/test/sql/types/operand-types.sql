-- The cast from text to regclass accepts only names. Other strings are input for the type.
SELECT '1'::text::regclass::text;
--> ERROR 42P01
SELECT regclass('1'::text)::text;
--> ERROR 42P01
SELECT '-'::varchar::regclass::text;
--> ERROR 42P01
SELECT '{1}'::text[]::regclass[]::text;
--> ERROR 42P01
SELECT pg_relation_size('1259'::text);
--> ERROR 42P01
SELECT '1259'::regclass::text, '1259'::name::regclass::text, '{1259}'::text::regclass[]::text, '23'::text::regtype::text;
--> pg_class|pg_class|{pg_class}|integer
CREATE TABLE "1259" ();
SELECT '1259'::text::regclass::text, '{1259,NULL}'::text[]::regclass[]::text;
--> "1259"|{"\"1259\"",NULL}
PREPARE by_oid AS SELECT $1::regclass::text;
EXECUTE by_oid('1259');
--> pg_class
CREATE FUNCTION by_oid(p regclass) RETURNS text LANGUAGE plpgsql AS $$DECLARE r regclass := '1259'; BEGIN RETURN concat(p, r); END$$;
SELECT by_oid('1259');
--> pg_class"1259"

-- Array operators need operands of one type.
CREATE DOMAIN d AS int;
CREATE DOMAIN ints AS int[];
CREATE DOMAIN dlist AS d[];
CREATE TABLE t (i int, b bigint, a int[], ds d[] CHECK (ds <@ '{1,2}'::d[]), n ints, l dlist, e d, c "char", x text, v varchar, day date, at timestamp);
INSERT INTO t VALUES (1, 2, '{1}', '{1}', '{1}', '{1}', 1, 'a', 'a', 'a', '2020-01-01', '2020-01-02');
--> COUNT 1
SELECT a = ds FROM t;
--> ERROR 42883
SELECT n < l FROM t;
--> ERROR 42883
SELECT a OPERATOR(pg_catalog.=) ds FROM t;
--> ERROR 42883
SELECT ds @> ARRAY[1] FROM t;
--> ERROR 42883
SELECT ds IN (ds, a) FROM t;
--> ERROR 42883
SELECT ds IN (SELECT a) FROM t;
--> ERROR 42883
SELECT ds IS DISTINCT FROM a FROM t;
--> ERROR 42883
SELECT nullif(ds, a) FROM t;
--> ERROR 42883
SELECT CASE ds WHEN a THEN 1 END FROM t;
--> ERROR 42883
SELECT count(*) FROM t JOIN (SELECT a AS ds FROM t) s USING (ds);
--> ERROR 42883
SELECT a = n, ds = l, ds = '{1}', ds::int[] = a, ds = ARRAY[e], ds || a @> a, ds || e @> ds, ds[1:1] = ds, coalesce(ds, '{}') = ds, ds IN (SELECT l) FROM t;
--> true|true|true|true|true|true|true|true|true|true
SELECT ds = (SELECT array_agg(e) FROM t), ds = ARRAY(SELECT unnest(ds)), ds = array_remove(ds, NULL), ds = greatest(ds, ds), ds = (t).ds, ds = (SELECT max(ds) FROM t), ds = CASE WHEN true THEN ds END FROM t;
--> true|true|true|true|true|true|true
SELECT ds = ARRAY(SELECT u FROM unnest(ds) u), ds = (SELECT ds UNION SELECT ds), ds = (VALUES (ds)), ds = lag(ds) OVER (), ds = array_agg(e) OVER (), (ds, 1) = (SELECT ds, 1), (ds, 1) IN ((ds, 1), (l, 2)), a = ARRAY[e, 1], a = ds || 1 FROM t;
--> true|true|true|NULL|true|true|true|false|false
SELECT ds = (SELECT j FROM json_to_record('{"j": [1]}') r (j d[])), ds = JSON_QUERY('[1]', '$' RETURNING d[]) FROM t;
--> true|true
WITH RECURSIVE r AS (SELECT ARRAY[e] p FROM t UNION ALL SELECT p || e FROM r, t WHERE NOT p @> ARRAY[e]) SELECT p = ds FROM r, t;
--> true
SELECT ds = t.l FROM t FULL JOIN t u USING (ds) GROUP BY ds, t.l;
--> true
CREATE FUNCTION same(anyarray) RETURNS anyarray LANGUAGE sql AS 'SELECT $1';
CREATE FUNCTION is_stored(p d[]) RETURNS bool LANGUAGE sql AS 'SELECT p = ARRAY[1::d]';
CREATE FUNCTION holds(p anyarray, q anyelement) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN p @> ARRAY[q]; END';
SELECT same(ds) = ds, is_stored(ds), holds(ds, e) FROM t;
--> true|true|true
CREATE UNIQUE INDEX ON t (i) WHERE ds <> ARRAY[e];
UPDATE t SET i = 1 WHERE ds = l RETURNING old.ds = ARRAY[e];
--> true
SELECT indkey = conkey FROM pg_index, pg_constraint;
--> ERROR 42883
SELECT indkey @> conkey FROM pg_index, pg_constraint;
--> ERROR 42883
SELECT indkey = '1', indkey[0:0] = '{1}'::int2[], indkey::int2[] @> '{1}'::int2[], indkey = coalesce(indkey, '1'), indkey IN (SELECT indkey UNION SELECT '2'), indkey || 1::int2 = '{1}'::int2[] FROM pg_index WHERE indrelid = 't'::regclass;
--> true|true|true|true|true|false
CREATE FUNCTION key_of(k int2vector) RETURNS int2vector LANGUAGE sql AS $$SELECT CASE WHEN k = '1'::int2vector THEN k END$$;
SELECT indkey = key_of(indkey), indkey = same(indkey), indkey = nullif(indkey, '2'), indkey @> '1', array_position(indkey, 1::int2), array_to_string(indkey, ',') FROM pg_index WHERE indrelid = 't'::regclass;
--> true|true|true|true|0|1
SELECT indkey = max(indkey) OVER () FROM pg_index WHERE indrelid = 't'::regclass;
--> true
SELECT indkey = lag(indkey) OVER () FROM pg_index WHERE indrelid = 't'::regclass;
--> NULL

-- "char" compares with text, but has no common type with it.
SELECT coalesce(c, x) FROM t;
--> ERROR 42804
SELECT CASE WHEN true THEN c ELSE v END FROM t;
--> ERROR 42804
SELECT c FROM t UNION SELECT x FROM t;
--> ERROR 42804
SELECT greatest(x, c) FROM t;
--> ERROR 42804
SELECT array_append(ARRAY[x], c) FROM t;
--> ERROR 42883
CREATE VIEW bytes AS SELECT coalesce(c, 'b') c1, c = x c2, c IN (x, v, 'b') c3, c IN ('a'::text, 'b') c4, nullif(c, x) c5, c = ANY (ARRAY[x]) c6, x IN (SELECT c) c7, CASE c WHEN x THEN 1 END c8 FROM t;
TABLE bytes;
--> a|true|true|true|NULL|true|true|1
SELECT replace(pg_get_viewdef('bytes'), E'\n', '');
-->  SELECT COALESCE(c, 'b'::"char") AS c1,    ((c)::text = x) AS c2,    ((((c)::text = x) OR ((c)::text = (v)::text)) OR (c = 'b'::"char")) AS c3,    (((c)::text = 'a'::text) OR (c = 'b'::"char")) AS c4,    NULLIF((c)::text, x) AS c5,    ((c)::text = ANY (ARRAY[x])) AS c6,    (x IN ( SELECT t.c)) AS c7,        CASE c            WHEN x THEN 1            ELSE NULL::integer        END AS c8   FROM t;
SELECT count(*) FROM t JOIN t u ON t.c = u.x;
--> 1

-- In an IN list, only two or more values without columns share a type.
PREPARE p0 AS SELECT $1 IN (i, b) FROM t;
--> ERROR 42P08
PREPARE p1 AS SELECT $1 IN (b, 1, 2), $2 IN (x, v), $3 IN (1, 2::int8), i IN (b, $4), '1'::xid IN (1, $5), v IN (v, $6), v IN ($7, $8), $9 IN (i, e), $10 IN (x, $11), $12 IN (x, NULL) FROM t;
SELECT parameter_types::text FROM pg_prepared_statements WHERE name = 'p1';
--> {integer,text,bigint,integer,xid,text,"character varying","character varying",integer,text,text,text}
SELECT '1'::xid IN (2, '1'), day IN (at, '2020-01-01 10:00'), '2020-01-01 10:00' IN (at, day), '1' IN (x, i), NULL IN (i, x), '1' NOT IN (b, 3, 4) FROM t;
--> true|true|true|true|NULL|true
SELECT i IN (b, '3000000000') FROM t;
--> ERROR 22003
CREATE VIEW lists AS SELECT '1' IN (b, i) c1, i IN (b, '1') c2, 'a' IN (x, 'b', 'c') c3 FROM t;
SELECT replace(pg_get_viewdef('lists'), E'\n', '');
-->  SELECT (('1'::bigint = b) OR (1 = i)) AS c1,    ((i = b) OR (i = 1)) AS c2,    (('a'::text = ANY (ARRAY['b'::text, 'c'::text])) OR ('a'::text = x)) AS c3   FROM t;

-- A cast function converts its argument implicitly.
CREATE VIEW casts AS SELECT bool(1::int2), int4(B'101'::varbit), int8(B'11'::varbit), "time"(day)::text, timetz(at)::time::text FROM t;
TABLE casts;
--> true|5|3|00:00:00|00:00:00
SELECT replace(pg_get_viewdef('casts'), E'\n', '');
-->  SELECT bool(((1)::smallint)::integer) AS bool,    int4((('101'::"bit")::bit varying)::"bit") AS int4,    int8((('11'::"bit")::bit varying)::"bit") AS int8,    ("time"((day)::timestamp with time zone))::text AS "time",    ((timetz((at)::timestamp with time zone))::time without time zone)::text AS timetz   FROM t;
SELECT bool(1::int8);
--> ERROR 42883

-- A time can follow a date only in some forms.
SELECT '2020-01-01T10:00:00Z'::time;
--> ERROR 22007
SELECT '2020-01-01T10:00:00+01'::timetz;
--> ERROR 22007
SELECT v, pg_input_is_valid(v, 'time') FROM unnest(ARRAY['2020-01-01 10:00Z', '1/2/2020 10:00 pm', '2020.01.01 10:00', 'T10:00', '20200101 10:00', '10:00 2020-01-01', '2020-01-01 100000', '2020-01-01T10:00 Europe/Paris', '2020-01-01T10:00 EST5EDT', '2020-01-01T10:00 EST', 'J2451187 10:00', 'jan-01-2020 10:00']) v;
--> 1/2/2020 10:00 pm|true
--> 10:00 2020-01-01|false
--> 2020-01-01 100000|false
--> 2020-01-01 10:00Z|true
--> 2020-01-01T10:00 EST5EDT|true
--> 2020-01-01T10:00 EST|false
--> 2020-01-01T10:00 Europe/Paris|true
--> 2020.01.01 10:00|true
--> 20200101 10:00|false
--> J2451187 10:00|true
--> T10:00|true
--> jan-01-2020 10:00|true

-- The fraction of a percentile is checked even without values, unless it is in an array.
SELECT percentile_cont(2) WITHIN GROUP (ORDER BY i) FROM t WHERE false;
--> ERROR 22003
SELECT percentile_disc(b) WITHIN GROUP (ORDER BY i) FILTER (WHERE false) FROM t GROUP BY b;
--> ERROR 22003
SELECT percentile_disc(2) WITHIN GROUP (ORDER BY i) FROM t WHERE false GROUP BY b;
SELECT percentile_disc(ARRAY[2]) WITHIN GROUP (ORDER BY i), percentile_cont(NULL::float8) WITHIN GROUP (ORDER BY i) FROM t WHERE false;
--> NULL|NULL
SELECT percentile_disc((SELECT 0.5)) WITHIN GROUP (ORDER BY i), (SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY b)) FROM t;
--> 1|2

-- An untyped parameter keeps the domain that its first comparison gives it.
PREPARE twice AS SELECT $1 BETWEEN ds AND ds, ds BETWEEN $2 AND $2, ($3, $3) = (ds, ds), ($4, 1) IN ((ds, 2), (ds, 1)), $5 = coalesce($5, ds) FROM t;
EXECUTE twice('{1}', '{1}', '{1}', '{1}', '{1}');
--> true|true|true|true|true
PREPARE mixed AS SELECT $1 BETWEEN ds AND a FROM t;
--> ERROR 42883

-- Printed definitions keep vectors and the domains of array elements.
CREATE VIEW elements AS SELECT ARRAY[e, 5]::dlist c1, ds IN (SELECT l) c2, (ds, 1) = (SELECT ds, 1) c3 FROM t;
SELECT regexp_replace(pg_get_viewdef('elements'), '\s+', ' ', 'g');
-->  SELECT (ARRAY[e, (5)::d])::dlist AS c1, (ds IN ( SELECT t.l)) AS c2, ((ds, 1) = ( SELECT t.ds, 1)) AS c3 FROM t;
CREATE VIEW vectors AS SELECT max(indkey) OVER () c1, lag(indkey) OVER () c2, nullif(indkey, '2') c3, indkey @> '1' c4, indkey IN (SELECT indkey UNION SELECT '2') c5, array_position(indkey, 1::int2) c6 FROM pg_index;
SELECT regexp_replace(pg_get_viewdef('vectors'), '\s+', ' ', 'g');
-->  SELECT max(indkey) OVER () AS c1, lag(indkey) OVER () AS c2, NULLIF(indkey, '2'::int2vector) AS c3, (indkey @> '1'::int2vector) AS c4, (indkey IN ( SELECT pg_index.indkey UNION SELECT '2'::int2vector)) AS c5, array_position((indkey)::smallint[], (1)::smallint) AS c6 FROM pg_index;
