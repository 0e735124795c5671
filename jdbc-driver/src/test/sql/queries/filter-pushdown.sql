-- Conditions above set operations and correlated joins, and comparisons that treat NULLs as equal.
CREATE TABLE a (id int PRIMARY KEY, k int, t varchar(3));
CREATE TABLE b (id bigint PRIMARY KEY, k int, t varchar(9));
INSERT INTO a VALUES (1, 1, 'x'), (2, 2, 'y'), (3, NULL, NULL), (4, 2, 'z');
--> COUNT 4
INSERT INTO b VALUES (1, 2, 'x'), (2, 3, 'longer'), (3, NULL, NULL);
--> COUNT 3

SELECT * FROM (SELECT id, t FROM a UNION ALL SELECT id, t FROM b) u WHERE id < 3 AND t <> 'y';
--> 1|x
--> 1|x
--> 2|longer
SELECT * FROM (SELECT k FROM a UNION SELECT k FROM b) u WHERE k = 2 OR k IS NULL;
--> 2
--> NULL
SELECT * FROM (SELECT k FROM a EXCEPT ALL SELECT k FROM b) u WHERE k > 1;
--> 2
SELECT * FROM (SELECT k FROM a INTERSECT SELECT k FROM b) u WHERE k IS NULL;
--> NULL
SELECT * FROM ((SELECT id FROM a ORDER BY id LIMIT 1) UNION ALL SELECT id FROM b) u WHERE id = 2;
--> 2

SELECT id, n FROM a, generate_series(1, k) n WHERE id > 1 AND n > 1 AND id <> n;
--> 4|2
SELECT id, n FROM a LEFT JOIN generate_series(1, k) n ON true WHERE id > 1 AND n IS NULL;
--> 3|NULL
SELECT id, n FROM a LEFT JOIN generate_series(1, k) n ON true WHERE n = 2;
--> 2|2
--> 4|2
SELECT id, n FROM a, LATERAL (SELECT b.id AS n FROM b WHERE b.k > a.k ORDER BY 1 LIMIT 1) l WHERE n = 2 ORDER BY id;
--> 2|2
--> 4|2

SELECT a.id, b.id FROM a JOIN b ON (b.k IS NULL AND a.k IS NULL) OR a.k = b.k;
--> 2|1
--> 3|3
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND a.k IS NULL);
--> 2|1
--> 3|1
--> 3|2
--> 3|3
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND b.k IS NULL AND a.id + b.id IS NULL);
--> 2|1
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND b.k IS NULL) OR a.id = b.id;
--> 1|1
--> 2|1
--> 2|2
--> 3|3
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k < b.k OR (a.k IS NULL AND b.k IS NULL);
--> 1|1
--> 1|2
--> 2|2
--> 3|3
--> 4|2

-- A condition can distinguish values that EXCEPT treats as equal.
CREATE TABLE pairs (c char(2), d char(4), n numeric, m numeric, i interval, j interval, f float8, g float8);
INSERT INTO pairs VALUES ('A', 'A', 1.0, 1.00, '1 day', '24 hours', '-0', 0);
--> COUNT 1
SELECT * FROM (SELECT c FROM pairs EXCEPT SELECT d FROM pairs) u WHERE c LIKE 'A_';
SELECT * FROM (SELECT n FROM pairs EXCEPT ALL SELECT m FROM pairs) u WHERE n::text = '1.0' AND n > 0;
SELECT * FROM (SELECT i FROM pairs EXCEPT SELECT j FROM pairs) u WHERE extract(day FROM i) = 1;
SELECT * FROM (SELECT f FROM pairs EXCEPT SELECT g FROM pairs) u WHERE f::text = '-0';
SELECT * FROM (SELECT ARRAY[n] FROM pairs EXCEPT SELECT ARRAY[m] FROM pairs) u (x) WHERE x::text = '{1.0}';
SELECT * FROM (SELECT to_jsonb(n) FROM pairs EXCEPT SELECT to_jsonb(m) FROM pairs) u (x) WHERE x::text = '1.0';
SELECT * FROM (SELECT numrange(n, 2) FROM pairs EXCEPT SELECT numrange(m, 2) FROM pairs) u (x) WHERE scale(lower(x)) = 1;
SELECT * FROM (SELECT n FROM pairs EXCEPT SELECT m FROM pairs) u WHERE (SELECT scale(n)) = 1;

-- Each step of a chain has its own types.
SELECT 9007199254740993 INTERSECT SELECT 9007199254740992 INTERSECT SELECT 9007199254740992::float8;
SELECT count(*) FROM (SELECT 9007199254740993 EXCEPT SELECT 9007199254740992 EXCEPT SELECT 1::float8) u;
--> 1

-- A condition precedes the select list of a query with a correlated WITH query.
SELECT * FROM (VALUES (0), (1)) v (n), LATERAL (WITH w AS MATERIALIZED (SELECT n AS m) SELECT m, (SELECT 1 / m FROM w x) FROM w) l WHERE m <> 0;
--> 1|1|1
