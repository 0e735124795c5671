-- Input, output and canonical forms
SELECT v::int4range, v::numrange FROM unnest(ARRAY[' EMPTY ', '[3,7]', '(3,7)', '(3,4)', '[3,3)', '[3,3]', '[,]', '(,7]', ' ( 3 ,"7") ', '[\3,"1"0)']) v;
SELECT '(2024-02-28,2024-02-29]'::daterange, '(-infinity,infinity]'::daterange, '[2024-01-01 10:00,infinity)'::tsrange, '(1.50,2.0]'::numrange;
SELECT ' { [8,9] , empty, (1,3), [3,5), [4,6) } '::int4multirange, '{}'::datemultirange, '{(,1),(1,2],(2,3)}'::nummultirange, '{[1,2)}'::int8multirange;
SELECT '[7,3]'::int4range;
SELECT '[1,2147483647]'::int4range;
SELECT '(9223372036854775807,)'::int8range;
SELECT '[2024-01-01,5874897-12-31]'::daterange;
SELECT '[1,2,3]'::int4range;
SELECT '[1,2) x'::int4range;
SELECT '[1,"2)'::int4range;
SELECT '[ ,2)'::int4range;
SELECT '[1.5,2)'::int4range;
SELECT '[x,)'::daterange;
SELECT '{[1,2),}'::int4multirange;
SELECT '[1,2)'::int4multirange;
SELECT int4range(1, 5), int8range(NULL, 5, '[]'), numrange(1, 2.5, '(]'), daterange('2024-01-01', NULL), tsrange(NULL, NULL), int4range('[1,2]');
SELECT int4multirange(), int4multirange(NULL), int4multirange(int4range(4, 5), '[1,2]'), multirange(numrange(1, 2)), int4multirange(VARIADIC ARRAY[int4range(1, 2)]);
SELECT int4range(1, 5, '[[');
SELECT int4range(1, 5, NULL);
SELECT int4multirange(int4range(1, 2), NULL);
SELECT int4range(1, 2) @> 1::bigint;
SELECT int4range(1, 2) && int8range(1, 2);
SELECT int4range(1, 2)::int8range;
SELECT int4range(1, 5) @> '[2,3)', 4 <@ int4range(1, 5), lower('AB'), ARRAY[1] <@ '{1}', to_jsonb(int4range(1, 2))::text, ARRAY[int4range(1, 2), 'empty']::text;

-- Every operator on every pair of ranges with the bounds 1, 2, 3 and infinity
CREATE TABLE r (v numrange PRIMARY KEY);
INSERT INTO r SELECT DISTINCT numrange(l, u, b) FROM unnest('{NULL,1,2,3}'::int[]) l, unnest('{NULL,1,2,3}'::int[]) u, unnest(ARRAY['[]', '[)', '(]', '()']) b WHERE (l > u) IS NOT TRUE;
INSERT INTO r VALUES ('[1.0,2.00)');
CREATE TABLE m (v nummultirange PRIMARY KEY);
INSERT INTO m SELECT DISTINCT nummultirange(x.v, y.v) FROM r x, r y WHERE x.v << y.v OR x.v = y.v;
-- @reopen
SELECT v, lower(v), upper(v), isempty(v), lower_inc(v), upper_inc(v), lower_inf(v), upper_inf(v), v @> 2.0 FROM r ORDER BY v;
SELECT count(*), md5(string_agg(concat(x.v @> y.v, x.v <@ y.v, x.v && y.v, x.v << y.v, x.v >> y.v, x.v &< y.v, x.v &> y.v, x.v -|- y.v, x.v < y.v,
    x.v * y.v, range_merge(x.v, y.v), CASE WHEN x.v && y.v OR x.v -|- y.v THEN x.v + y.v END, CASE WHEN NOT x.v @> y.v THEN x.v - y.v END), '' ORDER BY x.v, y.v)) FROM r x, r y;
SELECT count(*), md5(string_agg(concat(x.v @> y.v, x.v <@ y.v, x.v && y.v, x.v << y.v, x.v >> y.v, x.v &< y.v, x.v &> y.v, x.v -|- y.v, x.v < y.v,
    x.v * y.v, x.v + y.v, x.v - y.v), '' ORDER BY x.v, y.v)) FROM m x, m y;
SELECT count(*), md5(string_agg(concat(x.v @> y.v, x.v <@ y.v, x.v && y.v, x.v << y.v, x.v >> y.v, x.v &< y.v, x.v &> y.v, x.v -|- y.v,
    y.v @> x.v, y.v <@ x.v, y.v && x.v, y.v << x.v, y.v >> x.v, y.v &< x.v, y.v &> x.v, y.v -|- x.v), '' ORDER BY x.v, y.v)) FROM r x, m y;
SELECT md5(string_agg(concat(v, lower(v), upper(v), lower_inc(v), upper_inf(v), range_merge(v), 2.0 <@ v), '' ORDER BY v)) FROM m;
SELECT int4range(1, 2) + int4range(3, 4);
SELECT int4range(1, 9) - int4range(3, 4);
SELECT int4range(1, 2, '[]') -|- int4range(3, 4), numrange(1.0, 2.0) * numrange(1.00, 2.00), numrange(1.0, 2.0) + numrange(1.00, 2.00);
SELECT v FROM r WHERE v > '[2,3)' AND v <= '(2,3]' ORDER BY v DESC;
SELECT count(DISTINCT v) FROM (VALUES (numrange(1.0, 2)), (numrange(1, 2.00))) t (v);

-- Aggregates
SELECT range_agg(v), range_intersect_agg(v), range_agg(multirange(v)) FROM (VALUES (int4range(1, 5)), (NULL), ('[3,9)')) t (v);
SELECT range_agg(v), range_agg(v) FILTER (WHERE false), range_intersect_agg(multirange(v)) FROM (VALUES ('empty'::int4range)) t (v);
SELECT range_agg(int4range(i * 7 % 3000, i * 7 % 3000 + 1)) FROM generate_series(1, 2998) i;
SELECT i, range_agg(int4range(i, i + 1)) OVER (ORDER BY i ROWS 1 PRECEDING) FROM unnest('{1,2,4}'::int[]) i ORDER BY i;
SELECT u, n FROM unnest('{[1,2),[4,5)}'::int4multirange) WITH ORDINALITY t (u, n) ORDER BY n;
SELECT unnest(datemultirange(daterange('2024-01-01', '2024-02-01')) - '{[2024-01-10,2024-01-12]}');

-- Time zones, stored expressions and domains
CREATE DOMAIN period AS tstzrange CHECK (NOT isempty(VALUE));
SET TIME ZONE 'Asia/Tokyo';
CREATE TABLE booking (id int, during period DEFAULT '[2024-01-01 09:00,)', days daterange GENERATED ALWAYS AS (daterange('2024-01-01', date '2024-01-01' + id)) STORED);
CREATE INDEX ON booking (lower(during)) WHERE during && '[2024-01-01 09:00,2024-01-02)';
SET TIME ZONE 'UTC';
INSERT INTO booking (id) VALUES (1);
INSERT INTO booking VALUES (2, 'empty');
-- @reopen
SET TIME ZONE 'Europe/Berlin';
SELECT during::text, days, during @> timestamptz '2024-01-01 00:59', during = '[2024-01-01 01:00,)' FROM booking;

-- Polymorphic functions
CREATE FUNCTION bounds(r anyrange) RETURNS anyarray LANGUAGE sql AS 'SELECT ARRAY[lower(r), upper(r)]';
CREATE FUNCTION gaps(m anymultirange) RETURNS SETOF anyrange LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY SELECT unnest(multirange(range_merge(m)) - m); END $$;
CREATE FUNCTION has(r anycompatiblerange, e anycompatible) RETURNS boolean LANGUAGE sql AS 'SELECT r @> e';
SELECT bounds(int4range(1, 3))::text, bounds(numrange(1.5, NULL))::text, gaps('{[1,2),[4,5)}'::int8multirange), has(numrange(1, 3), 2);
SELECT has(int4range(1, 3), 2.5);
SELECT bounds('[1,2)');
SELECT bounds(1);
CREATE FUNCTION wrong(anyelement) RETURNS anyrange LANGUAGE sql AS 'SELECT NULL';
SELECT rngtypid::regtype::text, rngsubtype::regtype::text, t.typname, t.typtype, t.typcategory FROM pg_range JOIN pg_type t ON t.oid = rngmultitypid;
