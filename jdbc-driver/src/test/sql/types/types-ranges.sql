-- Input, output and canonical forms
SELECT v::int4range, v::numrange FROM unnest(ARRAY[' EMPTY ', '[3,7]', '(3,7)', '(3,4)', '[3,3)', '[3,3]', '[,]', '(,7]', ' ( 3 ,"7") ', '[\3,"1"0)']) v;
--> (,)|(,)
--> (,8)|(,7]
--> [3,10)|[3,10)
--> [3,4)|[3,3]
--> [3,8)|[3,7]
--> [4,7)|(3,7)
--> [4,7)|(3,7)
--> empty|(3,4)
--> empty|empty
--> empty|empty
SELECT '(2024-02-28,2024-02-29]'::daterange, '(-infinity,infinity]'::daterange, '[2024-01-01 10:00,infinity)'::tsrange, '(1.50,2.0]'::numrange;
--> [2024-02-29,2024-03-01)|(-infinity,infinity]|["2024-01-01 10:00:00",infinity)|(1.50,2.0]
SELECT ' { [8,9] , empty, (1,3), [3,5), [4,6) } '::int4multirange, '{}'::datemultirange, '{(,1),(1,2],(2,3)}'::nummultirange, '{[1,2)}'::int8multirange;
--> {[2,6),[8,10)}|{}|{(,1),(1,3)}|{[1,2)}
SELECT '[7,3]'::int4range;
--> ERROR 22000
SELECT '[1,2147483647]'::int4range;
--> ERROR 22003
SELECT '(9223372036854775807,)'::int8range;
--> ERROR 22003
SELECT '[2024-01-01,5874897-12-31]'::daterange;
--> ERROR 22008
SELECT '[1,2,3]'::int4range;
--> ERROR 22P02
SELECT '[1,2) x'::int4range;
--> ERROR 22P02
SELECT '[1,"2)'::int4range;
--> ERROR 22P02
SELECT '[ ,2)'::int4range;
--> ERROR 22P02
SELECT '[1.5,2)'::int4range;
--> ERROR 22P02
SELECT '[x,)'::daterange;
--> ERROR 22007
SELECT '{[1,2),}'::int4multirange;
--> ERROR 22P02
SELECT '[1,2)'::int4multirange;
--> ERROR 22P02
SELECT int4range(1, 5), int8range(NULL, 5, '[]'), numrange(1, 2.5, '(]'), daterange('2024-01-01', NULL), tsrange(NULL, NULL), int4range('[1,2]');
--> [1,5)|(,6)|(1,2.5]|[2024-01-01,)|(,)|[1,3)
SELECT int4multirange(), int4multirange(NULL), int4multirange(int4range(4, 5), '[1,2]'), multirange(numrange(1, 2)), int4multirange(VARIADIC ARRAY[int4range(1, 2)]);
--> {}|NULL|{[1,3),[4,5)}|{[1,2)}|{[1,2)}
SELECT int4range(1, 5, '[[');
--> ERROR 42601
SELECT int4range(1, 5, NULL);
--> ERROR 22000
SELECT int4multirange(int4range(1, 2), NULL);
--> ERROR 22004
SELECT int4range(1, 2) @> 1::bigint;
--> ERROR 42883
SELECT int4range(1, 2) && int8range(1, 2);
--> ERROR 42883
SELECT int4range(1, 2)::int8range;
--> ERROR 42846
SELECT int4range(1, 5) @> '[2,3)', 4 <@ int4range(1, 5), lower('AB'), ARRAY[1] <@ '{1}', to_jsonb(int4range(1, 2))::text, ARRAY[int4range(1, 2), 'empty']::text;
--> true|true|ab|true|"[1,2)"|{"[1,2)",empty}

-- Every operator on every pair of ranges with the bounds 1, 2, 3 and infinity
CREATE TABLE r (v numrange PRIMARY KEY);
INSERT INTO r SELECT DISTINCT numrange(l, u, b) FROM unnest('{NULL,1,2,3}'::int[]) l, unnest('{NULL,1,2,3}'::int[]) u, unnest(ARRAY['[]', '[)', '(]', '()']) b WHERE (l > u) IS NOT TRUE;
--> COUNT 29
INSERT INTO r VALUES ('[1.0,2.00)');
--> ERROR 23505
CREATE TABLE m (v nummultirange PRIMARY KEY);
INSERT INTO m SELECT DISTINCT nummultirange(x.v, y.v) FROM r x, r y WHERE x.v << y.v OR x.v = y.v;
--> COUNT 99
-- @reopen
SELECT v, lower(v), upper(v), isempty(v), lower_inc(v), upper_inc(v), lower_inf(v), upper_inf(v), v @> 2.0 FROM r ORDER BY v;
--> empty|NULL|NULL|true|false|false|false|false|false
--> (,1)|NULL|1|false|false|false|true|false|false
--> (,1]|NULL|1|false|false|true|true|false|false
--> (,2)|NULL|2|false|false|false|true|false|false
--> (,2]|NULL|2|false|false|true|true|false|true
--> (,3)|NULL|3|false|false|false|true|false|true
--> (,3]|NULL|3|false|false|true|true|false|true
--> (,)|NULL|NULL|false|false|false|true|true|true
--> [1,1]|1|1|false|true|true|false|false|false
--> [1,2)|1|2|false|true|false|false|false|false
--> [1,2]|1|2|false|true|true|false|false|true
--> [1,3)|1|3|false|true|false|false|false|true
--> [1,3]|1|3|false|true|true|false|false|true
--> [1,)|1|NULL|false|true|false|false|true|true
--> (1,2)|1|2|false|false|false|false|false|false
--> (1,2]|1|2|false|false|true|false|false|true
--> (1,3)|1|3|false|false|false|false|false|true
--> (1,3]|1|3|false|false|true|false|false|true
--> (1,)|1|NULL|false|false|false|false|true|true
--> [2,2]|2|2|false|true|true|false|false|true
--> [2,3)|2|3|false|true|false|false|false|true
--> [2,3]|2|3|false|true|true|false|false|true
--> [2,)|2|NULL|false|true|false|false|true|true
--> (2,3)|2|3|false|false|false|false|false|false
--> (2,3]|2|3|false|false|true|false|false|false
--> (2,)|2|NULL|false|false|false|false|true|false
--> [3,3]|3|3|false|true|true|false|false|false
--> [3,)|3|NULL|false|true|false|false|true|false
--> (3,)|3|NULL|false|false|false|false|true|false
SELECT count(*), md5(string_agg(concat(x.v @> y.v, x.v <@ y.v, x.v && y.v, x.v << y.v, x.v >> y.v, x.v &< y.v, x.v &> y.v, x.v -|- y.v, x.v < y.v,
    x.v * y.v, range_merge(x.v, y.v), CASE WHEN x.v && y.v OR x.v -|- y.v THEN x.v + y.v END, CASE WHEN NOT x.v @> y.v THEN x.v - y.v END), '' ORDER BY x.v, y.v)) FROM r x, r y;
--> 841|8037401c56f441d0b5de2b38e0c93844
SELECT count(*), md5(string_agg(concat(x.v @> y.v, x.v <@ y.v, x.v && y.v, x.v << y.v, x.v >> y.v, x.v &< y.v, x.v &> y.v, x.v -|- y.v, x.v < y.v,
    x.v * y.v, x.v + y.v, x.v - y.v), '' ORDER BY x.v, y.v)) FROM m x, m y;
--> 9801|7d432ab38df3ead2dc4d28c19749a00a
SELECT count(*), md5(string_agg(concat(x.v @> y.v, x.v <@ y.v, x.v && y.v, x.v << y.v, x.v >> y.v, x.v &< y.v, x.v &> y.v, x.v -|- y.v,
    y.v @> x.v, y.v <@ x.v, y.v && x.v, y.v << x.v, y.v >> x.v, y.v &< x.v, y.v &> x.v, y.v -|- x.v), '' ORDER BY x.v, y.v)) FROM r x, m y;
--> 2871|4771341e98cc353846246fe08ea47617
SELECT md5(string_agg(concat(v, lower(v), upper(v), lower_inc(v), upper_inf(v), range_merge(v), 2.0 <@ v), '' ORDER BY v)) FROM m;
--> e3b6b925907ce30fbaaca6bb4ba369a6
SELECT int4range(1, 2) + int4range(3, 4);
--> ERROR 22000
SELECT int4range(1, 9) - int4range(3, 4);
--> ERROR 22000
SELECT int4range(1, 2, '[]') -|- int4range(3, 4), numrange(1.0, 2.0) * numrange(1.00, 2.00), numrange(1.0, 2.0) + numrange(1.00, 2.00);
--> true|[1.0,2.0)|[1.00,2.00)
SELECT v FROM r WHERE v > '[2,3)' AND v <= '(2,3]' ORDER BY v DESC;
--> (2,3]
--> (2,3)
--> [2,)
--> [2,3]
SELECT count(DISTINCT v) FROM (VALUES (numrange(1.0, 2)), (numrange(1, 2.00))) t (v);
--> 1

-- Aggregates
SELECT range_agg(v), range_intersect_agg(v), range_agg(multirange(v)) FROM (VALUES (int4range(1, 5)), (NULL), ('[3,9)')) t (v);
--> {[1,9)}|[3,5)|{[1,9)}
SELECT range_agg(v), range_agg(v) FILTER (WHERE false), range_intersect_agg(multirange(v)) FROM (VALUES ('empty'::int4range)) t (v);
--> {}|NULL|{}
SELECT range_agg(int4range(i * 7 % 3000, i * 7 % 3000 + 1)) FROM generate_series(1, 2998) i;
--> {[1,2993),[2994,3000)}
SELECT i, range_agg(int4range(i, i + 1)) OVER (ORDER BY i ROWS 1 PRECEDING) FROM unnest('{1,2,4}'::int[]) i ORDER BY i;
--> 1|{[1,2)}
--> 2|{[1,3)}
--> 4|{[2,3),[4,5)}
SELECT u, n FROM unnest('{[1,2),[4,5)}'::int4multirange) WITH ORDINALITY t (u, n) ORDER BY n;
--> [1,2)|1
--> [4,5)|2
SELECT unnest(datemultirange(daterange('2024-01-01', '2024-02-01')) - '{[2024-01-10,2024-01-12]}');
--> [2024-01-01,2024-01-10)
--> [2024-01-13,2024-02-01)

-- Time zones, stored expressions and domains
CREATE DOMAIN period AS tstzrange CHECK (NOT isempty(VALUE));
SET TIME ZONE 'Asia/Tokyo';
CREATE TABLE booking (id int, during period DEFAULT '[2024-01-01 09:00,)', days daterange GENERATED ALWAYS AS (daterange('2024-01-01', date '2024-01-01' + id)) STORED);
CREATE INDEX ON booking (lower(during)) WHERE during && '[2024-01-01 09:00,2024-01-02)';
SET TIME ZONE 'UTC';
INSERT INTO booking (id) VALUES (1);
--> COUNT 1
INSERT INTO booking VALUES (2, 'empty');
--> ERROR 23514
-- @reopen
SET TIME ZONE 'Europe/Berlin';
SELECT during::text, days, during @> timestamptz '2024-01-01 00:59', during = '[2024-01-01 01:00,)' FROM booking;
--> ["2024-01-01 01:00:00+01",)|[2024-01-01,2024-01-02)|false|true

-- Polymorphic functions
CREATE FUNCTION bounds(r anyrange) RETURNS anyarray LANGUAGE sql AS 'SELECT ARRAY[lower(r), upper(r)]';
CREATE FUNCTION gaps(m anymultirange) RETURNS SETOF anyrange LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY SELECT unnest(multirange(range_merge(m)) - m); END $$;
CREATE FUNCTION has(r anycompatiblerange, e anycompatible) RETURNS boolean LANGUAGE sql AS 'SELECT r @> e';
SELECT bounds(int4range(1, 3))::text, bounds(numrange(1.5, NULL))::text, gaps('{[1,2),[4,5)}'::int8multirange), has(numrange(1, 3), 2);
--> {1,3}|{1.5,NULL}|[2,4)|true
SELECT has(int4range(1, 3), 2.5);
--> ERROR 42883
SELECT bounds('[1,2)');
--> ERROR 42804
SELECT bounds(1);
--> ERROR 42883
CREATE FUNCTION wrong(anyelement) RETURNS anyrange LANGUAGE sql AS 'SELECT NULL';
--> ERROR 42P13
SELECT rngtypid::regtype::text, rngsubtype::regtype::text, t.typname, t.typtype, t.typcategory FROM pg_range JOIN pg_type t ON t.oid = rngmultitypid;
--> daterange|date|datemultirange|m|R
--> int4range|integer|int4multirange|m|R
--> int8range|bigint|int8multirange|m|R
--> numrange|numeric|nummultirange|m|R
--> tsrange|timestamp without time zone|tsmultirange|m|R
--> tstzrange|timestamp with time zone|tstzmultirange|m|R
