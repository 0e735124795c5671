-- Volatile functions run row by row, and only for the rows that need them.

CREATE SEQUENCE s;
CREATE TABLE t (id INT PRIMARY KEY, g INT, a BIGINT, b BIGINT DEFAULT nextval('s'));
INSERT INTO t SELECT i, i % 3, 0, 0 FROM generate_series(1, 3000) i;
--> COUNT 3000
CREATE TABLE small (id INT PRIMARY KEY, a BIGINT, b BIGINT DEFAULT nextval('s'), c BIGINT);

-- Select lists and expressions

SELECT nextval('s'), currval('s'), lastval(), nextval('s') FROM generate_series(1, 3);
--> 1|1|1|2
--> 3|3|3|4
--> 5|5|5|6
SELECT nextval('s') * 100 + nextval('s') FROM generate_series(1, 3);
--> 1112
--> 708
--> 910
SELECT count(*) FROM (SELECT nextval('s') AS a, currval('s') AS b FROM t) x WHERE a = b;
--> 3000
SELECT CASE WHEN i = 2 THEN -nextval('s') ELSE nextval('s') END FROM generate_series(1, 3) i;
--> -3014
--> 3013
--> 3015
SELECT coalesce(nullif(i % 2, 0), nextval('s')), nextval('s') FROM generate_series(1, 4) i;
--> 1|3016
--> 1|3019
--> 3017|3018
--> 3020|3021
SELECT set_config('app.n', i::text, false), current_setting('app.n') FROM generate_series(1, 3) i;
--> 1|1
--> 2|2
--> 3|3
SELECT a, currval('s') FROM (VALUES (nextval('s')), (0), (nextval('s'))) v (a);
--> 0|3022
--> 3022|3022
--> 3023|3023
SELECT a, currval('s') FROM (SELECT nextval('s') UNION ALL SELECT nextval('s')) v (a);
--> 3024|3024
--> 3025|3025
SELECT count(*) FROM (SELECT x, lag(y) OVER (ORDER BY id) AS y FROM (SELECT id, clock_timestamp() AS x,
    clock_timestamp() AS y FROM t) c) l WHERE x < y;
--> 0

-- WHERE, joins and subqueries

SELECT setval('s', 1);
--> 1
SELECT id, currval('s') FROM t WHERE id <= 6 AND nextval('s') % 2 = 0;
--> 1|2
--> 3|4
--> 5|6
SELECT i, nextval('s') FROM generate_series(1, 4) i WHERE nextval('s') % 3 <> 0;
--> 1|9
--> 2|11
--> 4|14
SELECT i FROM generate_series(1, 3) i WHERE nextval('s') > 0 AND nextval('s') % 2 = 1;
SELECT i, x.n, currval('s') FROM generate_series(1, 3) i, LATERAL (SELECT nextval('s') + i - i AS n) x;
--> 1|21|21
--> 2|22|22
--> 3|23|23
SELECT i, (SELECT nextval('s') + i - i), currval('s') FROM generate_series(1, 3) i;
--> 1|24|24
--> 2|25|25
--> 3|26|26
SELECT i, (SELECT nextval('s')), nextval('s') FROM generate_series(1, 3) i;
--> 1|27|28
--> 2|27|29
--> 3|27|30
SELECT i, j, currval('s') FROM generate_series(1, 2) i LEFT JOIN generate_series(1, 2) j ON nextval('s') + i + j > 0;
--> 1|1|31
--> 1|2|32
--> 2|1|33
--> 2|2|34
SELECT * FROM (SELECT i, nextval('s') AS n FROM generate_series(1, 5) i) x WHERE i > 3 AND n > 0;
--> 4|35
--> 5|36
SELECT * FROM (SELECT i, nextval('s') FROM generate_series(1, 5) i LIMIT 4) x WHERE i > 3;
--> 4|40
SELECT EXISTS (SELECT FROM t WHERE nextval('s') > 0), currval('s');
--> true|41
SELECT i, i + 0 IN (SELECT j + 0 * nextval('s') FROM generate_series(1, i + 50) j), currval('s')
FROM generate_series(1, 2) i;
--> 1|true|42
--> 2|true|44
WITH c AS (SELECT nextval('s') AS n FROM t) SELECT n, currval('s') FROM c LIMIT 2;
--> 45|45
--> 46|46
WITH RECURSIVE r (i, n) AS (SELECT 1, nextval('s') UNION ALL SELECT i + 1, nextval('s') FROM r)
SELECT i, n, currval('s') FROM r LIMIT 3;
--> 1|47|47
--> 2|48|48
--> 3|49|49
SELECT currval('s');
--> 49

-- ORDER BY, LIMIT and OFFSET

SELECT setval('s', 1);
--> 1
SELECT nextval('s') FROM t LIMIT 2;
--> 2
--> 3
SELECT n FROM (SELECT nextval('s') AS n FROM t) x WHERE n % 2 = 0 LIMIT 2;
--> 4
--> 6
SELECT id, nextval('s'), currval('s') FROM t ORDER BY -id LIMIT 2;
--> 3000|7|7
--> 2999|8|8
SELECT id, nextval('s') FROM t ORDER BY -id LIMIT 2 OFFSET 3;
--> 2997|12
--> 2996|13
SELECT i, nextval('s') FROM generate_series(1, 4) i OFFSET 2;
--> 3|16
--> 4|17
SELECT nextval('s'), currval('s') FROM generate_series(1, 3) ORDER BY 1 DESC;
--> 20|20
--> 19|20
--> 18|20
SELECT nextval('s') FROM t LIMIT 0;
SELECT count(*) FROM (SELECT DISTINCT ON (i % 2) nextval('s') FROM generate_series(1, 4) i) x;
--> 2
SELECT DISTINCT ON (i % 2) i, nextval('s') FROM generate_series(1, 4) i ORDER BY i % 2, i;
--> 2|25
--> 1|26
SELECT id FROM t WHERE nextval('s') > 0 LIMIT 1 OFFSET 1500;
--> 1501
SELECT currval('s');
--> 1527
SELECT id FROM (SELECT id, pg_try_advisory_lock(id) AS locked FROM t) x WHERE locked LIMIT 2;
--> 1
--> 2
SELECT i FROM generate_series(11, 20) i WHERE pg_try_advisory_lock(i)
UNION ALL SELECT i FROM generate_series(21, 30) i WHERE pg_try_advisory_lock(i) LIMIT 11;
--> 11
--> 12
--> 13
--> 14
--> 15
--> 16
--> 17
--> 18
--> 19
--> 20
--> 21
SELECT i FROM generate_series(1, 40) i WHERE pg_advisory_unlock(i) AND i + 0 > 0 LIMIT 14;
--> 1
--> 11
--> 12
--> 13
--> 14
--> 15
--> 16
--> 17
--> 18
--> 19
--> 2
--> 20
--> 21

-- Aggregates, windows and set-returning functions

SELECT setval('s', 1);
--> 1
SELECT array_agg(nextval('s')), array_agg(nextval('s')), array_agg(currval('s')) FROM generate_series(1, 3);
--> {2,4,6}|{3,5,7}|{3,5,7}
SELECT sum(nextval('s')), max(nextval('s')) FROM generate_series(1, 3);
--> 30|13
SELECT json_object_agg(nextval('s'), nextval('s'))::jsonb FROM generate_series(1, 2);
--> {"14": 15, "16": 17}
SELECT array_agg(nextval('s')) FILTER (WHERE i > 2) FROM generate_series(1, 4) i;
--> {18,19}
SELECT array_agg(nextval('s')) FILTER (WHERE nextval('s') % 3 = 0) FROM generate_series(1, 5) i;
--> {22,25}
SELECT array_agg(nextval('s') ORDER BY nextval('s') DESC), count(DISTINCT nextval('s')) FROM generate_series(1, 3);
--> {31,29,27}|3
SELECT DISTINCT sum(nextval('s')) FROM generate_series(1, 2) ORDER BY sum(nextval('s'));
--> 67
SELECT sum(nextval('s')) FROM generate_series(1, 2) HAVING sum(nextval('s')) > 0;
--> 72
SELECT nextval('s'), sum(currval('s')) FROM generate_series(1, 2) GROUP BY 1;
--> 39|39
--> 40|40
SELECT i, sum(nextval('s')) OVER (ORDER BY -i) FROM generate_series(1, 3) i;
--> 3|41
--> 2|83
--> 1|126
SELECT unnest(ARRAY[nextval('s')]), unnest(ARRAY[nextval('s')]) FROM generate_series(1, 2);
--> 44|45
--> 46|47
SELECT generate_series(nextval('s') - 1, nextval('s') - 1), currval('s');
--> 47|49
--> 48|49
SELECT generate_series(1, 100), nextval('s') LIMIT 2;
--> 1|50
--> 2|51
SELECT currval('s');
--> 51

-- A correlated WITH query runs once for each outer row.

SELECT setval('s', 1);
--> 1
SELECT i, (WITH c AS (SELECT nextval('s') + 100 * i AS n) SELECT ARRAY[x.n, y.n] FROM c x, c y)
FROM generate_series(1, 3) i;
--> 1|{102,102}
--> 2|{203,203}
--> 3|{304,304}
SELECT * FROM generate_series(1, 3) i,
    LATERAL (WITH c AS (SELECT nextval('s') + 100 * i AS n) SELECT (SELECT n FROM c), (SELECT -n FROM c)) x;
--> 1|105|-105
--> 2|206|-206
--> 3|307|-307
SELECT i, ARRAY(WITH c AS (SELECT nextval('s') AS n FROM generate_series(1, i)), d AS (SELECT -n FROM c)
    SELECT n FROM c UNION ALL SELECT * FROM d UNION ALL SELECT * FROM d) FROM generate_series(1, 2) i;
--> 1|{8,-8,-8}
--> 2|{9,10,-9,-10,-9,-10}
SELECT i, (WITH c AS (SELECT nextval('s') + 100 * i AS n)
    SELECT sum((SELECT n + j FROM c)) FROM generate_series(1, 3) j) FROM generate_series(1, 2) i;
--> 1|339
--> 2|642
SELECT i FROM generate_series(1, 50) i
WHERE EXISTS (WITH c AS (SELECT random() + i AS r) SELECT FROM c x, c y WHERE x.r <> y.r);
WITH RECURSIVE r (i, same) AS (SELECT 1, true UNION ALL (WITH c AS (SELECT i, nextval('s') AS n FROM r WHERE i < 3)
    SELECT x.i + 1, x.n = y.n FROM c x, c y)) SELECT * FROM r;
--> 1|true
--> 2|true
--> 3|true
SELECT currval('s');
--> 14

-- Data modification

SELECT setval('s', 1);
--> 1
INSERT INTO small (id, c, a) SELECT i, nextval('s'), currval('s') FROM generate_series(1, 2) i RETURNING *, lastval();
--> 1|2|3|2|3
--> 2|4|5|4|5
INSERT INTO small (id, c, a) VALUES (3, nextval('s'), nextval('s')) RETURNING *;
--> 3|6|7|8
INSERT INTO small (id, c, a) VALUES (4, nextval('s'), nextval('s')), (5, currval('s'), nextval('s')) RETURNING *;
--> 4|10|11|9
--> 5|12|13|11
INSERT INTO small (id, b, a) VALUES (6, DEFAULT, currval('s')), (7, DEFAULT, currval('s')) RETURNING *;
--> 6|14|14|NULL
--> 7|15|15|NULL
UPDATE small SET c = nextval('s'), b = DEFAULT, a = nextval('s') WHERE id <= 2 RETURNING *, nextval('s');
--> 1|16|17|18|19
--> 2|20|21|22|23
UPDATE small SET a = currval('s') WHERE id <= 4 AND nextval('s') % 2 = 0 RETURNING id, a;
--> 1|24
--> 3|26
DELETE FROM small WHERE id >= 6 AND nextval('s') > 0 RETURNING id, currval('s');
--> 6|28
--> 7|29
INSERT INTO small (id, a) SELECT i, nextval('s') FROM generate_series(5, 6) i
ON CONFLICT (id) DO UPDATE SET c = nextval('s'), a = nextval('s') RETURNING *;
--> 5|32|13|33
--> 6|34|35|NULL
MERGE INTO small USING (SELECT i, nextval('s') AS n FROM generate_series(8, 9) i) x ON id = i
WHEN NOT MATCHED THEN INSERT (id, a, c) VALUES (i, n, currval('s')) RETURNING id, c - b;
--> 8|0
--> 9|0
CREATE TABLE copied AS SELECT nextval('s') AS a, currval('s') AS b FROM t;
--> COUNT 3000
SELECT count(*) FROM copied WHERE a = b;
--> 3000

-- Random numbers have an order once they are seeded.

SELECT count(setseed(0.5));
--> 1
CREATE TABLE pairs AS SELECT i, random() AS x, random() AS y FROM generate_series(1, 5) i;
--> COUNT 5
SELECT count(setseed(0.5));
--> 1
SELECT (SELECT array_agg(random()) FROM generate_series(1, 10))
    = ARRAY(SELECT unnest(ARRAY[x, y]) FROM pairs ORDER BY i);
--> true

-- A cursor evaluates only the rows that are fetched.

SELECT setval('s', 1);
--> 1
BEGIN;
DECLARE lazy CURSOR FOR SELECT id, nextval('s') FROM t ORDER BY id;
SELECT currval('s');
--> 1
FETCH 2 FROM lazy;
--> 1|2
--> 2|3
SELECT nextval('s');
--> 4
FETCH 1 FROM lazy;
--> 3|5
COMMIT;
SELECT currval('s');
--> 5

-- A setting takes effect within the statement that changes it.
SET TIME ZONE 'UTC';

SELECT timestamp '2020-01-01'::timestamptz::text, set_config('timezone', 'America/New_York', false),
    timestamp '2020-01-01'::timestamptz::text, (SELECT timestamptz '2020-01-01 00:00+00'::date);
--> 2020-01-01 00:00:00+00|America/New_York|2020-01-01 00:00:00-05|2019-12-31

SELECT set_config('timezone', zone, false), timestamptz '2020-01-01 00:00+00'::text
    FROM (VALUES ('UTC'), ('Asia/Tokyo')) v (zone);
--> Asia/Tokyo|2020-01-01 09:00:00+09
--> UTC|2020-01-01 00:00:00+00

SELECT set_config('search_path', 'pg_catalog', false), current_schema();
--> pg_catalog|pg_catalog

-- A row comparison evaluates each field at most once.
RESET search_path;
CREATE SEQUENCE field_calls;
SELECT (nextval('field_calls'), 1) < (2, 0), currval('field_calls');
--> true|1
SELECT (nextval('field_calls'), nextval('field_calls'), 1) >= (2, 3, 1), currval('field_calls');
--> true|3
SELECT (NULL::int, 1) < (nextval('field_calls'), 2), ('b'::text || nextval('field_calls'), 1) > ('a', 2), currval('field_calls');
--> NULL|true|5
