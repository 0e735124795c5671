CREATE TABLE t (id int PRIMARY KEY, g int, s smallint, b bigint, n numeric(6, 2), r real, f float8, v varchar(3), d date, i interval);
INSERT INTO t VALUES (1, 1, 3, 9223372036854775807, 1.5, 0.1, 0.1, 'm', '2020-01-01', '1 day'),
(2, 1, 5, 9223372036854775807, 2.25, 0.2, 2.7, 'c', '2020-01-03', '1 mon'), (3, 1, 5, -4, 7, 0.7, -3.3, 'm', '2020-01-03', '5 hours'),
(4, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL), (5, 2, 8, 1, -1, 1, 1, 'z', '2020-02-01', '0'),
(6, 3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
--> COUNT 6
SELECT g, sum(s), avg(s), min(s), max(s), var_pop(s), variance(s), stddev_pop(s), stddev(s) FROM t GROUP BY g;
--> 1|13|4.3333333333333333|3|5|0.88888888888888888889|1.3333333333333333|0.94280904158206336587|1.1547005383792515
--> 2|8|8.0000000000000000|8|8|0|NULL|0|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT pg_typeof(sum(s)), pg_typeof(avg(s)), pg_typeof(max(s)), pg_typeof(stddev(s)) FROM t;
--> bigint|numeric|smallint|numeric
SELECT g, sum(id), avg(id), min(id), max(id), var_pop(id), variance(id), stddev_pop(id), stddev(id) FROM t GROUP BY g;
--> 1|10|2.5000000000000000|1|4|1.2500000000000000|1.6666666666666667|1.1180339887498948|1.2909944487358056
--> 2|5|5.0000000000000000|5|5|0|NULL|0|NULL
--> 3|6|6.0000000000000000|6|6|0|NULL|0|NULL
SELECT pg_typeof(sum(id)), pg_typeof(avg(id)), pg_typeof(max(id)), pg_typeof(stddev(id)) FROM t;
--> bigint|numeric|integer|numeric
SELECT g, sum(b), avg(b), min(b), max(b), var_pop(b), variance(b), stddev_pop(b), stddev(b) FROM t GROUP BY g;
--> 1|18446744073709551610|6148914691236517203|-4|9223372036854775807|18904575940052136871374196462015712827|28356863910078205307061294693023569240|4347939275110927406|5325116328314171702
--> 2|1|1.00000000000000000000|1|1|0|NULL|0|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT pg_typeof(sum(b)), pg_typeof(avg(b)), pg_typeof(max(b)), pg_typeof(stddev(b)) FROM t;
--> numeric|numeric|bigint|numeric
SELECT g, sum(n), avg(n), min(n), max(n), var_pop(n), variance(n), stddev_pop(n), stddev(n) FROM t GROUP BY g;
--> 1|10.75|3.5833333333333333|1.50|7.00|5.9305555555555556|8.8958333333333333|2.4352731993670763|2.9825883613622134
--> 2|-1.00|-1.00000000000000000000|-1.00|-1.00|0|NULL|0|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT pg_typeof(sum(n)), pg_typeof(avg(n)), pg_typeof(max(n)), pg_typeof(stddev(n)) FROM t;
--> numeric|numeric|numeric|numeric
SELECT g, sum(r), avg(r), min(r), max(r), var_pop(r), variance(r), stddev_pop(r), stddev(r) FROM t GROUP BY g;
--> 1|1.0|0.3333333308498065|0.1|0.7|0.0688888854781787|0.10333332821726805|0.26246692263631755|0.32145501740876287
--> 2|1.0|1.0|1.0|1.0|0.0|NULL|0.0|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT pg_typeof(sum(r)), pg_typeof(avg(r)), pg_typeof(max(r)), pg_typeof(stddev(r)) FROM t;
--> real|double precision|real|double precision
SELECT g, sum(f), avg(f), min(f), max(f), var_pop(f), variance(f), stddev_pop(f), stddev(f) FROM t GROUP BY g;
--> 1|-0.49999999999999956|-0.16666666666666652|-3.3|2.7|6.035555555555554|9.053333333333331|2.45673676969177|3.008875759039135
--> 2|1.0|1.0|1.0|1.0|0.0|NULL|0.0|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT pg_typeof(sum(f)), pg_typeof(avg(f)), pg_typeof(max(f)), pg_typeof(stddev(f)) FROM t;
--> double precision|double precision|double precision|double precision
SELECT g, sum(i)::text, avg(i)::text, max(i)::text, min(d), max(v), max(ARRAY[s]), pg_typeof(max(v)) FROM t GROUP BY g;
--> 1|1 mon 1 day 05:00:00|10 days 09:40:00|1 mon|2020-01-01|m|{NULL}|text
--> 2|00:00:00|00:00:00|00:00:00|2020-02-01|z|{8}|text
--> 3|NULL|NULL|NULL|NULL|NULL|{NULL}|text
SELECT g, count(*), count(s), count(DISTINCT s), sum(DISTINCT s), avg(s) FILTER (WHERE id > 1), count(NULL), any_value(g) FROM t GROUP BY g;
--> 1|4|3|2|8|5.0000000000000000|0|1
--> 2|1|1|1|8|8.0000000000000000|0|2
--> 3|1|0|0|NULL|NULL|0|3
SELECT g, bool_and(s > 3), every(s > 0), bool_or(s > 5), bit_and(s), bit_or(b), bit_xor(id) FROM t GROUP BY g;
--> 1|false|true|false|1|-1|4
--> 2|true|true|true|8|1|5
--> 3|NULL|NULL|NULL|NULL|NULL|6
SELECT sum(v) FROM t;
--> ERROR 42883
SELECT max(true);
--> ERROR 42883
SELECT sum(NULL);
--> ERROR 42725
SELECT max('a'), min(NULL);
--> a|NULL
SELECT count();
--> ERROR 42809
SELECT sum(*);
--> ERROR 42883
SELECT count(1, 2);
--> ERROR 42883
SELECT sum(1e308::float8) FROM t;
--> ERROR 22003
SELECT var_pop('inf'::float8), avg('nan'::float8);
--> NaN|NaN
SELECT var_pop(f * 1e200) FROM t;
--> ERROR 22003
SELECT count(DISTINCT (g, s)) FROM t;
--> 5
SELECT g, covar_pop(f, s), covar_samp(f, s), corr(f, s), regr_count(f, s), regr_slope(f, s), regr_intercept(f, s) FROM t GROUP BY g;
--> 1|-0.1777777777777776|-0.2666666666666664|-0.07675295564533356|3|-0.1999999999999998|0.6999999999999993
--> 2|0.0|NULL|NULL|1|NULL|NULL
--> 3|NULL|NULL|NULL|0|NULL|NULL
SELECT g, regr_r2(f, s), regr_r2(1, s), regr_avgx(f, s), regr_avgy(f, s), regr_sxx(f, s), regr_syy(f, s), regr_sxy(f, s) FROM t GROUP BY g;
--> 1|0.005891016200294539|1.0|4.333333333333333|-0.16666666666666652|2.6666666666666665|18.106666666666662|-0.5333333333333328
--> 2|NULL|NULL|8.0|1.0|0.0|0.0|0.0
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL

-- Ordered input
SELECT g, string_agg(DISTINCT v, ',' ORDER BY v), string_agg(v, id::text ORDER BY id DESC), string_agg(v, NULL ORDER BY f) FROM t GROUP BY g ORDER BY g;
--> 1|c,m|m2c1m|mmc
--> 2|z|z|z
--> 3|NULL|NULL|NULL
SELECT g, array_agg(s ORDER BY s DESC NULLS LAST), array_agg(DISTINCT v), array_agg(id ORDER BY v, -id) FILTER (WHERE s > 0) FROM t GROUP BY ROLLUP (g) ORDER BY g;
--> 1|{5,5,3,NULL}|{c,m,NULL}|{2,3,1}
--> 2|{8}|{z}|{5}
--> 3|{NULL}|{NULL}|NULL
--> NULL|{8,5,5,3,NULL,NULL}|{c,m,z,NULL}|{2,3,1,5}
SELECT encode(string_agg(v::bytea, '\x00' ORDER BY id), 'hex'), sum(s ORDER BY v) FROM t;
--> 6d0063006d007a|21
SELECT array_agg(id), string_agg(v, ''), sum(s), corr(f, f) FROM t WHERE false;
--> NULL|NULL|NULL|NULL
SELECT string_agg(id, ',') FROM t;
--> ERROR 42883
SELECT array_agg(DISTINCT s ORDER BY id) FROM t;
--> ERROR 42P10
SELECT array_agg(id), string_agg(v, '') FROM (SELECT * FROM t ORDER BY id DESC) x;
--> {6,5,4,3,2,1}|zmcm
SELECT id, (SELECT array_agg(u.s ORDER BY u.id) FROM t u WHERE u.g = t.id) FROM t ORDER BY id;
--> 1|{3,5,5,NULL}
--> 2|{8}
--> 3|{NULL}
--> 4|NULL
--> 5|NULL
--> 6|NULL

-- Ordered-set aggregates
SELECT g, mode() WITHIN GROUP (ORDER BY v) FROM t GROUP BY g ORDER BY g;
--> 1|m
--> 2|z
--> 3|NULL
SELECT g, mode() WITHIN GROUP (ORDER BY id DESC) FROM t GROUP BY g ORDER BY g;
--> 1|4
--> 2|5
--> 3|6
SELECT g, percentile_cont(0.3) WITHIN GROUP (ORDER BY n) FROM t GROUP BY g ORDER BY g;
--> 1|1.95
--> 2|-1.0
--> 3|NULL
SELECT g, percentile_cont(g / 4.0) WITHIN GROUP (ORDER BY s DESC) FROM t GROUP BY g ORDER BY g;
--> 1|5.0
--> 2|8.0
--> 3|NULL
SELECT g, percentile_cont(ARRAY[0, NULL, 1]) WITHIN GROUP (ORDER BY f) FROM t GROUP BY g ORDER BY g;
--> 1|{-3.3,NULL,2.7}
--> 2|{1,NULL,1}
--> 3|NULL
SELECT g, percentile_cont(0.25) WITHIN GROUP (ORDER BY i) FROM t GROUP BY g ORDER BY g;
--> 1|14:30:00
--> 2|00:00:00
--> 3|NULL
SELECT g, percentile_disc(0.5) WITHIN GROUP (ORDER BY v) FROM t GROUP BY g ORDER BY g;
--> 1|m
--> 2|z
--> 3|NULL
SELECT g, percentile_disc(ARRAY[0, 0.9]) WITHIN GROUP (ORDER BY d) FROM t GROUP BY g ORDER BY g;
--> 1|{2020-01-01,2020-01-03}
--> 2|{2020-02-01,2020-02-01}
--> 3|NULL
SELECT g, percentile_disc(NULL::float8) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> 1|NULL
--> 2|NULL
--> 3|NULL
SELECT g, percentile_cont(2) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> ERROR 22003
SELECT g, percentile_cont(s) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> ERROR 42803
SELECT g, percentile_cont(0.5) WITHIN GROUP (ORDER BY v) FROM t GROUP BY g ORDER BY g;
--> ERROR 42883
SELECT g, rank(5) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> 1|2
--> 2|1
--> 3|1
SELECT g, rank(5.5) WITHIN GROUP (ORDER BY s DESC) FROM t GROUP BY g ORDER BY g;
--> 1|2
--> 2|2
--> 3|2
SELECT g, dense_rank('6', 'a') WITHIN GROUP (ORDER BY s, v) FROM t GROUP BY g ORDER BY g;
--> 1|4
--> 2|1
--> 3|1
SELECT g, percent_rank(NULL) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> 1|0.75
--> 2|1.0
--> 3|0.0
SELECT g, cume_dist(5) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> 1|0.8
--> 2|0.5
--> 3|0.5
SELECT g, rank(1, 2) WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> ERROR 42883
SELECT g, rank(1) WITHIN GROUP (ORDER BY v) FROM t GROUP BY g ORDER BY g;
--> ERROR 42804
SELECT g, sum() WITHIN GROUP (ORDER BY s) FROM t GROUP BY g ORDER BY g;
--> ERROR 42809
SELECT rank(1) WITHIN GROUP (ORDER BY s), cume_dist(1) WITHIN GROUP (ORDER BY s) FROM t WHERE false;
--> 1|1.0
SELECT percentile_cont(0.5, f) FROM t;
--> ERROR 42809
SELECT mode() WITHIN GROUP (ORDER BY s) OVER () FROM t;
--> ERROR 0A000

-- avg overflows with the variance that PostgreSQL also computes.
SELECT avg(x) FROM unnest('{1e200,-1e200}'::float8[]) x;
--> ERROR 22003
SELECT avg(x) FROM unnest('{1e200,1e200}'::float8[]) x;
--> 1.0E200
SELECT avg(x) FROM unnest('{1e308}'::float8[]) x;
--> 1.0E308
SELECT avg(x) FROM unnest('{1e308,1}'::float8[]) x;
--> ERROR 22003
SELECT avg(x) FROM unnest('{0,1e154}'::float8[]) x;
--> 5.0E153
SELECT avg(x) FROM unnest('{0,2e154}'::float8[]) x;
--> ERROR 22003
SELECT avg(x) FROM unnest('{Infinity,1e200,1}'::float8[]) x;
--> Infinity
SELECT avg(x) FROM unnest('{1,NaN,1e200}'::float8[]) x;
--> NaN

SELECT any_value(nullif(x, 5) ORDER BY x DESC), any_value(x ORDER BY x), any_value(x ORDER BY x) FILTER (WHERE x > 5)
    FROM generate_series(1, 5) x;
--> 4|1|NULL

-- A sum of negative zeros is negative, but their average is not.
SELECT sum(x)::text, sum(x::real)::text, avg(x)::text, sum(-x)::text FROM (VALUES ('-0'::float8), ('-0')) v (x);
--> -0|-0|0|0
SELECT (sum(x) OVER (ORDER BY n ROWS 1 PRECEDING))::text FROM (VALUES (1, '-0'::float8), (2, 0), (3, '-0'), (4, '-0'), (5, NULL)) v (n, x) ORDER BY n;
--> -0
--> 0
--> 0
--> -0
--> -0
