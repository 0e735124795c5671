-- NaN, Infinity and -Infinity in NUMERIC.
CREATE TABLE n (x numeric PRIMARY KEY);
INSERT INTO n VALUES ('nan'), (' inf '), ('-Infinity'), (0), (-1), (0.5), (3), (-2.0);
--> COUNT 8
INSERT INTO n VALUES ('NaN');
--> ERROR 23505
SELECT x FROM n ORDER BY x;
--> -Infinity
--> -2.0
--> -1
--> 0
--> 0.5
--> 3
--> Infinity
--> NaN
SELECT x FROM n ORDER BY -x, x LIMIT 7;
--> Infinity
--> 3
--> 0.5
--> 0
--> -1
--> -2.0
--> -Infinity
SELECT '-nan'::numeric;
--> ERROR 22P02

-- Casts
SELECT x, x::float8, x::real::numeric, x::text, to_json(x), to_jsonb(ARRAY[x]), ROW(x), quote_literal(x) FROM n WHERE abs(x) > 3;
--> -Infinity|-Infinity|-Infinity|-Infinity|"-Infinity"|["-Infinity"]|(-Infinity)|'-Infinity'
--> Infinity|Infinity|Infinity|Infinity|"Infinity"|["Infinity"]|(Infinity)|'Infinity'
--> NaN|NaN|NaN|NaN|"NaN"|["NaN"]|(NaN)|'NaN'
SELECT 'NaN'::numeric(3, 1), '{NaN,1}'::numeric(30, 1)[], 'NaN'::numeric = 'NaN'::float8, 'inf'::numeric > 1e1000;
--> NaN|{NaN,1.0}|true|true
SELECT 'inf'::numeric(3, 1);
--> ERROR 22003
SELECT 'NaN'::numeric::int;
--> ERROR 0A000
SELECT '-inf'::numeric::bigint;
--> ERROR 0A000
SELECT 1 LIMIT 'inf'::numeric;
--> ERROR 0A000
SELECT extract(epoch FROM timestamp '-infinity'), extract(year FROM date 'infinity'), extract(day FROM date 'infinity');
--> -Infinity|Infinity|NULL

-- Operators and functions
CREATE VIEW pairs AS SELECT a.x AS a, b.x AS b FROM n a, n b WHERE abs(a.x) > 3 OR abs(b.x) > 3;
SELECT a, string_agg(concat_ws(' ', a + b, a - b, a * b), ', ' ORDER BY b) FROM pairs GROUP BY a;
--> -Infinity|-Infinity NaN Infinity, -Infinity -Infinity Infinity, -Infinity -Infinity Infinity, -Infinity -Infinity NaN, -Infinity -Infinity -Infinity, -Infinity -Infinity -Infinity, NaN -Infinity -Infinity, NaN NaN NaN
--> -2.0|-Infinity Infinity Infinity, Infinity -Infinity -Infinity, NaN NaN NaN
--> -1|-Infinity Infinity Infinity, Infinity -Infinity -Infinity, NaN NaN NaN
--> 0|-Infinity Infinity NaN, Infinity -Infinity NaN, NaN NaN NaN
--> 0.5|-Infinity Infinity -Infinity, Infinity -Infinity Infinity, NaN NaN NaN
--> 3|-Infinity Infinity -Infinity, Infinity -Infinity Infinity, NaN NaN NaN
--> Infinity|NaN Infinity -Infinity, Infinity Infinity -Infinity, Infinity Infinity -Infinity, Infinity Infinity NaN, Infinity Infinity Infinity, Infinity Infinity Infinity, Infinity NaN Infinity, NaN NaN NaN
--> NaN|NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN
SELECT a, string_agg(concat_ws(' ', a / b, a % b, div(a, b)), ', ' ORDER BY b) FROM pairs WHERE b <> 0 GROUP BY a;
--> -Infinity|NaN NaN NaN, Infinity NaN Infinity, Infinity NaN Infinity, -Infinity NaN -Infinity, -Infinity NaN -Infinity, NaN NaN NaN, NaN NaN NaN
--> -2.0|0 -2.0 0, 0 -2.0 0, NaN NaN NaN
--> -1|0 -1 0, 0 -1 0, NaN NaN NaN
--> 0|0 0 0, 0 0 0, NaN NaN NaN
--> 0.5|0 0.5 0, 0 0.5 0, NaN NaN NaN
--> 3|0 3 0, 0 3 0, NaN NaN NaN
--> Infinity|NaN NaN NaN, -Infinity NaN -Infinity, -Infinity NaN -Infinity, Infinity NaN Infinity, Infinity NaN Infinity, NaN NaN NaN, NaN NaN NaN
--> NaN|NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN, NaN NaN NaN
SELECT a, string_agg((a ^ b)::text, ' ' ORDER BY b) FROM pairs WHERE (a, b) NOT IN ((0, '-inf'), ('-inf', 0.5)) GROUP BY a;
--> -Infinity|0 0 0 1 -Infinity Infinity NaN
--> -2.0|0 Infinity NaN
--> -1|1 1 NaN
--> 0|0 NaN
--> 0.5|Infinity 0 NaN
--> 3|0 Infinity NaN
--> Infinity|0 0 0 1 Infinity Infinity Infinity NaN
--> NaN|NaN NaN NaN 1 NaN NaN NaN NaN
SELECT a, string_agg(log(a, b)::text, ' ' ORDER BY b) FROM pairs WHERE a > 0 AND b > 0 GROUP BY a;
--> 0.5|Infinity NaN
--> 3|Infinity NaN
--> Infinity|0 0 NaN NaN
--> NaN|NaN NaN NaN NaN
SELECT 'NaN'::numeric / 0, 'NaN'::numeric % 0, 1 ^ 'NaN'::numeric, '-inf'::numeric ^ 1e400, log(-1, 'NaN');
--> NaN|NaN|1|Infinity|NaN
SELECT 'inf'::numeric / 0;
--> ERROR 22012
SELECT 'inf'::numeric % 0;
--> ERROR 22012
SELECT 0 ^ '-inf'::numeric;
--> ERROR 2201F
SELECT '-inf'::numeric ^ 0.5;
--> ERROR 2201F
SELECT log('inf', 0);
--> ERROR 2201E
SELECT x, -x, abs(x), sign(x), ceil(x), round(x, 1), trunc(x), scale(x), min_scale(x), trim_scale(x), exp(x), gcd(x, 2), lcm(0, x) FROM n WHERE abs(x) > 3;
--> -Infinity|Infinity|Infinity|-1|-Infinity|-Infinity|-Infinity|NULL|NULL|-Infinity|0|NaN|NaN
--> Infinity|-Infinity|Infinity|1|Infinity|Infinity|Infinity|NULL|NULL|Infinity|Infinity|NaN|NaN
--> NaN|NaN|NaN|NaN|NaN|NaN|NaN|NULL|NULL|NaN|NaN|NaN|NaN
SELECT x, sqrt(x), ln(x), log(x) FROM n WHERE x > 3;
--> Infinity|Infinity|Infinity|Infinity
--> NaN|NaN|NaN|NaN
SELECT sqrt('-inf'::numeric);
--> ERROR 2201F
SELECT ln('-inf'::numeric);
--> ERROR 2201E
SELECT x, to_char(x, 'S9999999999.99'), to_char(x, '99.9'), to_char(x::real, '99.9'), to_char(x, '9.9EEEE'), to_char(x, 'RN'), pg_size_pretty(x) FROM n WHERE abs(x) > 3;
--> -Infinity|  -Infinity|-##.#|-##.| #.#####|###############|-Infinity PB
--> Infinity|  +Infinity| ##.#| ##.| #.#####|###############|Infinity PB
--> NaN|       +NaN| ##.#| ##.#| #.#####|###############|NaN PB
SELECT width_bucket('inf', 0, 1.0, 5), width_bucket('-inf', 0, 1.0, 5);
--> 6|0
SELECT width_bucket(1, 0, 'inf'::numeric, 5);
--> ERROR 2201G
SELECT generate_series(1, 'inf'::numeric);
--> ERROR 22023
SELECT random(1, 'NaN'::numeric);
--> ERROR 22023

-- Aggregates and windows
SELECT sum(x), avg(x), min(x), max(x), var_pop(x), stddev(x), count(DISTINCT x) FROM n;
--> NaN|NaN|-Infinity|NaN|NaN|NaN|8
SELECT sum(x), avg(x), var_pop(x), var_samp(x) FROM n WHERE x = 'inf';
--> Infinity|Infinity|NaN|NULL
SELECT x, sum(x) OVER w, avg(x) OVER w FROM n WINDOW w AS (ORDER BY x ROWS 1 PRECEDING) ORDER BY x;
--> -Infinity|-Infinity|-Infinity
--> -2.0|-Infinity|-Infinity
--> -1|-3.0|-1.5000000000000000
--> 0|-1|-0.50000000000000000000
--> 0.5|0.5|0.25000000000000000000
--> 3|3.5|1.7500000000000000
--> Infinity|Infinity|Infinity
--> NaN|NaN|NaN
SELECT x, count(*) OVER (ORDER BY x RANGE BETWEEN 1 PRECEDING AND 1 FOLLOWING),
    count(*) OVER (ORDER BY x RANGE BETWEEN 'inf' PRECEDING AND 'inf' FOLLOWING),
    count(*) OVER (ORDER BY x RANGE BETWEEN 'inf' PRECEDING AND 'inf' PRECEDING),
    count(*) OVER (ORDER BY x DESC RANGE BETWEEN 'inf' FOLLOWING AND 'inf' FOLLOWING),
    count(*) OVER (ORDER BY x::float8 DESC RANGE BETWEEN 'inf' PRECEDING AND 'inf' FOLLOWING) FROM n ORDER BY x;
--> -Infinity|1|7|1|1|7
--> -2.0|2|7|1|1|7
--> -1|3|7|1|1|7
--> 0|3|7|1|1|7
--> 0.5|2|7|1|1|7
--> 3|1|7|1|1|7
--> Infinity|1|7|7|7|7
--> NaN|1|1|1|1|1
SELECT count(*) OVER (ORDER BY x RANGE 'NaN' PRECEDING) FROM n;
--> ERROR 22013

-- Columns with a precision accept NaN, which indexes keep above every number.
CREATE TABLE p (i int PRIMARY KEY, small numeric(3, 1) UNIQUE, wide numeric(30, 1), f float8);
CREATE INDEX ON p (wide DESC) INCLUDE (small);
CREATE INDEX ON p (f);
INSERT INTO p SELECT i, i / 10.0, i, i FROM generate_series(-999, 999, 9) i;
--> COUNT 223
INSERT INTO p VALUES (1, 'NaN', 'NaN', 'NaN'), (2, NULL, NULL, 'inf');
--> COUNT 2
INSERT INTO p VALUES (3, 'NaN');
--> ERROR 23505
INSERT INTO p VALUES (3, 1, 'inf');
--> ERROR 22003
-- @reopen
SELECT sum(small), sum(small * 2 + wide), max(small), min(small), sum(small) FILTER (WHERE i <> 1) FROM p;
--> NaN|NaN|NaN|-99.9|0.0
SELECT small, wide FROM p WHERE i = 1;
--> NaN|NaN
SELECT small, wide FROM p WHERE wide > 990 ORDER BY wide DESC;
--> NaN|NaN
--> 99.9|999.0
SELECT small FROM p WHERE small > 99 ORDER BY small DESC;
--> NaN
--> 99.9
SELECT x, (SELECT count(*) FROM p WHERE small = x), (SELECT count(*) FROM p WHERE small > x), (SELECT count(*) FROM p WHERE small >= x),
    (SELECT count(*) FROM p WHERE small < x), (SELECT count(*) FROM p WHERE wide <= x), (SELECT count(*) FROM p WHERE i < x),
    (SELECT count(*) FROM p WHERE i >= x), (SELECT count(*) FROM p WHERE f >= x), (SELECT count(*) FROM p WHERE small >= x::float8),
    (SELECT count(*) FROM n WHERE n.x = v.x::float8)
    FROM (VALUES ('NaN'), ('inf'), ('-inf'), (1e40), (-1e40), (100), (99.9)) v (x);
--> -10000000000000000000000000000000000000000|0|224|224|0|0|0|225|225|224|0
--> -Infinity|0|224|224|0|0|0|225|225|224|1
--> 10000000000000000000000000000000000000000|0|1|1|223|223|225|0|2|1|0
--> 100|0|1|1|223|123|125|100|102|1|0
--> 99.9|1|1|2|222|123|125|100|102|2|0
--> Infinity|0|1|1|223|223|225|0|2|1|1
--> NaN|1|0|1|223|224|225|0|1|1|1
SELECT i FROM p WHERE small IN ('NaN', 'inf', 100, 0.9);
--> 1
--> 9
SELECT i FROM p WHERE small > 1e9;
--> 1
SELECT i, x FROM p JOIN n ON small = x;
--> 0|0
--> 1|NaN
SELECT i, x FROM p JOIN n ON f = x;
--> 0|0
--> 1|NaN
--> 2|Infinity
SELECT x FROM n WHERE x NOT IN (SELECT i FROM p);
--> -1
--> -2.0
--> -Infinity
--> 0.5
--> 3
--> Infinity
--> NaN
SELECT small FROM p INTERSECT SELECT x FROM n;
--> 0.0
--> NaN
CREATE TABLE child (x numeric REFERENCES p (small));
INSERT INTO child VALUES ('NaN');
--> COUNT 1
INSERT INTO child VALUES ('inf');
--> ERROR 23503
DELETE FROM p WHERE i = 1;
--> ERROR 23503
ALTER TABLE p ALTER wide TYPE numeric(5, 1), ADD extra numeric(4, 2) DEFAULT 'NaN';
SELECT wide, extra FROM p WHERE wide > 998;
--> 999.0|NaN
--> NaN|NaN
ALTER TABLE p ALTER wide TYPE int;
--> ERROR 0A000
-- Hashing ignores trailing zeros, however many there are.
SELECT count(DISTINCT x), max(min_scale(x)) FROM (VALUES (1e100000), (1e100000 + 0.000), (1e100000 + 0.10), (1e40), (1e40 + 0.0)) v (x);
--> 3|1
