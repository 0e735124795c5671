CREATE TABLE t (id int PRIMARY KEY, g int, s smallint, b bigint, n numeric(6, 2), r real, f float8, v varchar(3), d date, i interval);
INSERT INTO t VALUES (1, 1, 3, 9223372036854775807, 1.5, 0.1, 0.1, 'm', '2020-01-01', '1 day'),
(2, 1, 5, 9223372036854775807, 2.25, 0.2, 2.7, 'c', '2020-01-03', '1 mon'), (3, 1, 5, -4, 7, 0.7, -3.3, 'm', '2020-01-03', '5 hours'),
(4, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL), (5, 2, 8, 1, -1, 1, 1, 'z', '2020-02-01', '0'),
(6, 3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
--> COUNT 6
SELECT id, rank() OVER w, dense_rank() OVER w, percent_rank() OVER w, cume_dist() OVER w FROM t WINDOW w AS (PARTITION BY g ORDER BY s) ORDER BY id;
--> 1|1|1|0.0|0.25
--> 2|2|2|0.3333333333333333|0.75
--> 3|2|2|0.3333333333333333|0.75
--> 4|4|3|1.0|1.0
--> 5|1|1|0.0|1.0
--> 6|1|1|0.0|1.0
SELECT id, row_number() OVER w, ntile(4) OVER w, ntile(NULL) OVER w, pg_typeof(ntile(1) OVER w) FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> 1|1|1|NULL|integer
--> 2|2|1|NULL|integer
--> 3|3|2|NULL|integer
--> 4|4|2|NULL|integer
--> 5|5|3|NULL|integer
--> 6|6|4|NULL|integer
SELECT id, lag(s) OVER w, lead(s, 2, 0.5) OVER w, lag(v, -1, 'longer') OVER w, lag(s, g) OVER w, lag(s, NULL) OVER w FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> 1|NULL|5|c|NULL|NULL
--> 2|3|NULL|m|3|NULL
--> 3|5|8|NULL|5|NULL
--> 4|5|NULL|z|5|NULL
--> 5|NULL|0.5|NULL|5|NULL
--> 6|8|0.5|longer|5|NULL
SELECT id, first_value(v) OVER w, last_value(v) OVER w, nth_value(v, 2) OVER w FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> 1|m|m|NULL
--> 2|m|c|c
--> 3|m|m|c
--> 4|m|NULL|c
--> 5|m|z|c
--> 6|m|NULL|c
SELECT id, array_agg(s) FILTER (WHERE id > 2) OVER w, string_agg(v, '') OVER w, jsonb_agg(s) OVER w, avg(s) OVER w, stddev(n) OVER w FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> 1|NULL|m|[3]|3.0000000000000000|NULL
--> 2|NULL|mc|[3, 5]|4.0000000000000000|0.53033008588991064330
--> 3|{5}|mcm|[3, 5, 5]|4.3333333333333333|2.9825883613622134
--> 4|{5,NULL}|mcm|[3, 5, 5, null]|4.3333333333333333|2.9825883613622134
--> 5|{5,NULL,8}|mcmz|[3, 5, 5, null, 8]|5.2500000000000000|3.3439933712055511
--> 6|{5,NULL,8,NULL}|mcmz|[3, 5, 5, null, 8, null]|5.2500000000000000|3.3439933712055511
SELECT id, ntile(0) OVER w FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> ERROR 22014
SELECT id, nth_value(s, 0) OVER w FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> ERROR 22016
SELECT id, rank() FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> ERROR 42809
SELECT id, abs(s) OVER w FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
--> ERROR 42809

-- Frames
SELECT sum(x) FROM (SELECT sum(g) OVER (ORDER BY g ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) x FROM generate_series(1, 50000) g) s;
--> 41667916675000
SELECT id, sum(n) OVER w, sum(trim_scale(n)) OVER w, avg(b) OVER w, count(s) FILTER (WHERE id <> 2) OVER w FROM t WINDOW w AS (ORDER BY id ROWS 1 PRECEDING) ORDER BY id;
--> 1|1.50|1.5|9223372036854775807|1
--> 2|3.75|3.75|9223372036854775807|1
--> 3|9.25|9.25|4611686018427387902|1
--> 4|7.00|7|-4.0000000000000000|1
--> 5|-1.00|-1|1.00000000000000000000|1
--> 6|-1.00|-1|1.00000000000000000000|1
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY s GROUPS 1 PRECEDING) ORDER BY id;
--> 1|1|1
--> 2|3|6
--> 3|3|6
--> 4|3|15
--> 5|3|10
--> 6|3|15
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY s DESC GROUPS BETWEEN 1 FOLLOWING AND 2 FOLLOWING) ORDER BY id;
--> 1|0|NULL
--> 2|1|1
--> 3|1|1
--> 4|3|10
--> 5|3|6
--> 6|3|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY s GROUPS BETWEEN 1 PRECEDING AND 1 FOLLOWING EXCLUDE TIES) ORDER BY id;
--> 1|3|6
--> 2|3|8
--> 3|3|9
--> 4|2|9
--> 5|5|20
--> 6|2|11
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY s RANGE BETWEEN 2 PRECEDING AND 3 FOLLOWING EXCLUDE GROUP) ORDER BY id;
--> 1|2|5
--> 2|2|6
--> 3|2|6
--> 4|0|NULL
--> 5|0|NULL
--> 6|0|NULL
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY b RANGE BETWEEN 5 PRECEDING AND 5 FOLLOWING) ORDER BY id;
--> 1|2|3
--> 2|2|3
--> 3|2|8
--> 4|2|10
--> 5|2|8
--> 6|2|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY n DESC RANGE 0.75 PRECEDING) ORDER BY id;
--> 1|2|3
--> 2|1|2
--> 3|1|3
--> 4|2|10
--> 5|1|5
--> 6|2|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY r RANGE 0.5 PRECEDING) ORDER BY id;
--> 1|1|1
--> 2|2|3
--> 3|2|5
--> 4|2|10
--> 5|2|8
--> 6|2|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY d RANGE '2 days' PRECEDING) ORDER BY id;
--> 1|1|1
--> 2|3|6
--> 3|3|6
--> 4|2|10
--> 5|1|5
--> 6|2|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY d::timestamptz RANGE BETWEEN CURRENT ROW AND interval '1 mon' FOLLOWING) ORDER BY id;
--> 1|4|11
--> 2|3|10
--> 3|3|10
--> 4|2|10
--> 5|1|5
--> 6|2|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY i RANGE '1 day' PRECEDING) ORDER BY id;
--> 1|3|9
--> 2|1|2
--> 3|2|8
--> 4|2|10
--> 5|1|5
--> 6|2|10
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY time '00:00' + id * interval '1 hour' RANGE BETWEEN '2 hours' PRECEDING AND '20 hours' FOLLOWING) ORDER BY id;
--> 1|6|21
--> 2|6|21
--> 3|6|21
--> 4|5|20
--> 5|4|18
--> 6|3|15
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY id ROWS BETWEEN 3 PRECEDING AND 2 PRECEDING) ORDER BY id;
--> 1|0|NULL
--> 2|0|NULL
--> 3|1|1
--> 4|2|3
--> 5|2|5
--> 6|2|7
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY id ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING EXCLUDE CURRENT ROW) ORDER BY id;
--> 1|5|20
--> 2|4|18
--> 3|3|15
--> 4|2|11
--> 5|1|6
--> 6|0|NULL
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY id ROWS -1 PRECEDING) ORDER BY id;
--> ERROR 22013
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY id ROWS NULL PRECEDING) ORDER BY id;
--> ERROR 22004
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY d RANGE '-1 day' PRECEDING) ORDER BY id;
--> ERROR 22013
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY f RANGE 'NaN' PRECEDING) ORDER BY id;
--> ERROR 22013
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY v RANGE 1 PRECEDING) ORDER BY id;
--> ERROR 0A000
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY d RANGE 1 PRECEDING) ORDER BY id;
--> ERROR 0A000
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY s, id RANGE 1 PRECEDING) ORDER BY id;
--> ERROR 42P20
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY id ROWS 1 FOLLOWING) ORDER BY id;
--> ERROR 42P20
SELECT id, count(*) OVER w, sum(id) OVER w FROM t WINDOW w AS (ORDER BY id ROWS id PRECEDING) ORDER BY id;
--> ERROR 42P10
SELECT id, first_value(s) OVER w, nth_value(s, 2) OVER w, nth_value(s, 3) OVER w, last_value(s) OVER w FROM t
WINDOW w AS (ORDER BY s GROUPS BETWEEN 1 PRECEDING AND 1 FOLLOWING EXCLUDE TIES) ORDER BY id;
--> 1|3|5|5|5
--> 2|3|5|8|8
--> 3|3|5|8|8
--> 4|8|NULL|NULL|NULL
--> 5|5|5|8|NULL
--> 6|8|NULL|NULL|NULL
SELECT id, first_value(s) OVER w, nth_value(s, 2) OVER w, nth_value(s, 3) OVER w, last_value(s) OVER w FROM t
WINDOW w AS (ORDER BY s GROUPS BETWEEN CURRENT ROW AND 2 FOLLOWING EXCLUDE GROUP) ORDER BY id;
--> 1|5|5|8|8
--> 2|8|NULL|NULL|NULL
--> 3|8|NULL|NULL|NULL
--> 4|NULL|NULL|NULL|NULL
--> 5|NULL|NULL|NULL|NULL
--> 6|NULL|NULL|NULL|NULL
SELECT id, first_value(s) OVER w, nth_value(s, 2) OVER w, nth_value(s, 3) OVER w, last_value(s) OVER w FROM t
WINDOW w AS (ORDER BY s GROUPS 2 PRECEDING EXCLUDE CURRENT ROW) ORDER BY id;
--> 1|NULL|NULL|NULL|NULL
--> 2|3|5|NULL|5
--> 3|3|5|NULL|5
--> 4|5|5|8|NULL
--> 5|3|5|5|5
--> 6|5|5|8|NULL
