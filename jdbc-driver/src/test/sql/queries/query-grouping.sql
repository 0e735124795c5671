-- GROUP BY, DISTINCT, ORDER BY, row limits and set operations.
CREATE TABLE d (id INT PRIMARY KEY, name TEXT NOT NULL, cap INT);
CREATE TABLE e (id INT PRIMARY KEY, d INT, name VARCHAR(9), pay INT, boss BIGINT);
CREATE TABLE nothing (x INT);
INSERT INTO d VALUES (1, 'dev', 50), (2, 'ops', NULL), (3, 'law', 0);
--> COUNT 3
INSERT INTO e VALUES (1, 1, 'ann', 30, NULL), (2, 1, 'bob', 20, 1), (3, 2, 'cy', 20, 1), (4, NULL, 'di', NULL, 3), (5, 2, NULL, 10, 3);
--> COUNT 5
SELECT pay / 20 AS pay, count(*) FROM e GROUP BY pay;
--> 0|1
--> 1|1
--> 1|2
--> NULL|1
SELECT pay / 20 AS p, count(*) FROM e GROUP BY p;
--> 0|1
--> 1|3
--> NULL|1
SELECT pay + 100 AS pay, sum(id) AS id FROM e GROUP BY pay HAVING pay < 30 AND sum(id) > 3;
--> 110|5
--> 120|5
SELECT -id AS id FROM e ORDER BY id + 0;
--> -1
--> -2
--> -3
--> -4
--> -5
SELECT -id AS id FROM e ORDER BY id;
--> -5
--> -4
--> -3
--> -2
--> -1
SELECT id k FROM e ORDER BY k + 1;
--> ERROR 42703
SELECT id k, pay k FROM e ORDER BY k;
--> ERROR 42702
SELECT id, id FROM d ORDER BY id DESC;
--> 3|3
--> 2|2
--> 1|1
SELECT id FROM e ORDER BY 0;
--> ERROR 42P10
SELECT id FROM e ORDER BY 'a';
--> ERROR 42601
SELECT (pay + 1) * 2 FROM e GROUP BY e.pay + 1;
--> 22
--> 42
--> 62
--> NULL
SELECT pay FROM e GROUP BY pay + 1;
--> ERROR 42803
SELECT d.*, count(e.id) FROM d LEFT JOIN e ON e.d = d.id GROUP BY d.id;
--> 1|dev|50|2
--> 2|ops|NULL|2
--> 3|law|0|0
SELECT name FROM d GROUP BY ROLLUP (id);
--> ERROR 42803
SELECT count(*) FROM e GROUP BY 1;
--> ERROR 42803
SELECT 'a', NULL, count(*) FROM e GROUP BY 1, 2;
--> a|NULL|5
SELECT 'a' FROM nothing GROUP BY 1;
SELECT 1 FROM nothing HAVING true;
--> 1
SELECT count(*) FROM e HAVING 1 = 0;
SELECT * FROM (SELECT count(*), 1 k FROM e) s WHERE k = 2;
SELECT count(*) FROM (SELECT max(id) FROM e) s;
--> 1
SELECT 1 FROM e ORDER BY count(*);
--> 1
SELECT count(*) FROM (SELECT DISTINCT d FROM e GROUP BY d, pay HAVING -d BETWEEN NULL AND NULL) s;
--> 0
SELECT sum(100 / cap) FILTER (WHERE cap <> 0) FROM d;
--> 2
SELECT d, string_agg(DISTINCT name, ',' ORDER BY name DESC) FROM e GROUP BY d ORDER BY 1;
--> 1|bob,ann
--> 2|cy
--> NULL|di
SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY pay), rank(20) WITHIN GROUP (ORDER BY pay) FROM e;
--> 20|2
SELECT sum(pay) FROM e GROUP BY GROUPING SETS ((), GROUPING SETS ((), GROUPING SETS (())));
--> 80
--> 80
--> 80
SELECT d, pay, grouping(d, pay), count(*) FROM e GROUP BY CUBE (d, pay);
--> 1|20|0|1
--> 1|30|0|1
--> 1|NULL|1|2
--> 2|10|0|1
--> 2|20|0|1
--> 2|NULL|1|2
--> NULL|10|2|1
--> NULL|20|2|2
--> NULL|30|2|1
--> NULL|NULL|0|1
--> NULL|NULL|1|1
--> NULL|NULL|2|1
--> NULL|NULL|3|5
SELECT d, pay, count(*) FROM e GROUP BY DISTINCT ROLLUP (d), ROLLUP (d, pay);
--> 1|20|1
--> 1|30|1
--> 1|NULL|2
--> 2|10|1
--> 2|20|1
--> 2|NULL|2
--> NULL|NULL|1
--> NULL|NULL|1
--> NULL|NULL|5
SELECT d, count(*), sum(d) FROM e GROUP BY ROLLUP (d) HAVING d IS NULL;
--> NULL|1|NULL
--> NULL|5|6
SELECT x, count(*) FROM nothing GROUP BY GROUPING SETS (x, (), ());
--> NULL|0
--> NULL|0
SELECT d, grouping(d), (SELECT grouping(e.d)) FROM e GROUP BY d;
--> 1|0|0
--> 2|0|0
--> NULL|0|0
SELECT grouping(pay) FROM e GROUP BY d;
--> ERROR 42803
SELECT 1 FROM e GROUP BY CUBE (id, d, pay, boss, name, id, d), CUBE (id, d, pay, boss, name, id);
--> ERROR 54001
SELECT d, sum(sum(pay)) OVER (ORDER BY d) FROM e GROUP BY d ORDER BY 1;
--> 1|50
--> 2|80
--> NULL|80
SELECT * FROM (SELECT id, row_number() OVER (ORDER BY id DESC) FROM e) s WHERE id = 2;
--> 2|4
SELECT id, sum(id) OVER (w GROUPS 1 PRECEDING) FROM e WINDOW w AS (ORDER BY pay) ORDER BY 1;
--> 1|6
--> 2|10
--> 3|10
--> 4|5
--> 5|5
SELECT count(*) OVER () FROM d;
--> 3
--> 3
--> 3

SELECT DISTINCT ON (d) d, name FROM e ORDER BY d, pay DESC;
--> 1|ann
--> 2|cy
--> NULL|di
SELECT DISTINCT ON (pay / 20) id FROM e ORDER BY pay / 20 DESC, id DESC LIMIT 2 OFFSET 1;
--> 3
--> 5
SELECT DISTINCT ON (pay, d) d, pay FROM e ORDER BY d, pay;
--> 1|20
--> 1|30
--> 2|10
--> 2|20
--> NULL|NULL
SELECT DISTINCT ON (1) d FROM e;
--> 1
--> 2
--> NULL
SELECT * FROM (SELECT DISTINCT ON (d) id, pay FROM e ORDER BY d, id) s WHERE pay = 20;
--> 3|20
SELECT DISTINCT ON (d) id FROM e ORDER BY id;
--> ERROR 42P10
SELECT DISTINCT d FROM e ORDER BY id;
--> ERROR 42P10
SELECT DISTINCT d, d, 'x' FROM e ORDER BY e.d NULLS FIRST;
--> NULL|NULL|x
--> 1|1|x
--> 2|2|x
SELECT pay FROM e ORDER BY pay FETCH FIRST 2 ROWS WITH TIES;
--> 10
--> 20
--> 20
SELECT DISTINCT pay FROM e ORDER BY pay OFFSET 1 ROWS FETCH NEXT 1 ROWS WITH TIES;
--> 20
SELECT pay FROM e ORDER BY pay OFFSET 1 FETCH FIRST ROW WITH TIES;
--> 20
--> 20
SELECT pay FROM e ORDER BY pay OFFSET 2 FETCH FIRST 0 ROWS WITH TIES;
SELECT pay FROM e FETCH FIRST ROW WITH TIES;
--> ERROR 42601
SELECT id FROM e ORDER BY id LIMIT 1 + 1 OFFSET (SELECT count(*) FROM d);
--> 4
--> 5
SELECT id FROM d ORDER BY id LIMIT NULL OFFSET '1';
--> 2
--> 3
SELECT id FROM d ORDER BY id LIMIT 1.5;
--> 1
--> 2
SELECT id FROM d LIMIT -1;
--> ERROR 2201W
SELECT id FROM d OFFSET -1;
--> ERROR 2201X
SELECT id FROM d LIMIT id;
--> ERROR 42P10
SELECT id FROM d LIMIT true;
--> ERROR 42804
SELECT * FROM (SELECT id FROM e ORDER BY id LIMIT 3) s WHERE id > 1 ORDER BY id DESC;
--> 3
--> 2
SELECT string_agg(name, '') FROM (SELECT name FROM d ORDER BY name DESC) s;
--> opslawdev

SELECT NULL UNION SELECT 1 UNION SELECT '2' ORDER BY 1;
--> 1
--> 2
--> NULL
SELECT id FROM d UNION ALL SELECT 1.5 ORDER BY id DESC LIMIT 3;
--> 3
--> 2
--> 1.5
SELECT pay FROM e EXCEPT ALL SELECT 20 EXCEPT ALL SELECT cap FROM d;
--> 10
--> 20
--> 30
SELECT d FROM e INTERSECT ALL SELECT boss FROM e UNION ALL SELECT 1;
--> 1
--> 1
--> 1
--> NULL
SELECT count(*) FROM (SELECT d, pay FROM e UNION SELECT id, cap FROM d) s WHERE d = 2;
--> 3
(SELECT id FROM e ORDER BY id DESC LIMIT 1) UNION (SELECT id FROM d ORDER BY id LIMIT 1) ORDER BY 1;
--> 1
--> 5
SELECT id FROM d UNION SELECT name FROM d;
--> ERROR 42804
SELECT 1 UNION SELECT 1, 2;
--> ERROR 42601
VALUES (1, 'a'), (2.5, NULL) ORDER BY column1 DESC;
--> 2.5|NULL
--> 1|a
VALUES (1), (1, 2);
--> ERROR 42601
SELECT count, "?column?", int4, "case", "exists", max, "coalesce" FROM (SELECT count(*), 1, '1'::int, CASE WHEN true THEN 1 END, EXISTS (SELECT), (SELECT max(id) FROM d)::text, coalesce(1)) s;
--> 1|1|1|1|true|3|1

-- A constant key is null only in the select item that GROUP BY refers to.
CREATE TABLE pair (n INT);
INSERT INTO pair VALUES (1), (2);
--> COUNT 2
SELECT 1 AS k, 1 AS j, '1'::int, count(*), sum(1) OVER () FROM pair GROUP BY ROLLUP (k);
--> 1|1|1|2|2
--> NULL|1|1|2|2
SELECT 1 AS k, 1 AS j FROM pair GROUP BY CUBE (k, j);
--> 1|1
--> 1|NULL
--> NULL|1
--> NULL|NULL
SELECT 'x' AS k, 'x'::text AS j FROM pair GROUP BY ROLLUP (1), 1;
--> x|x
--> x|x
SELECT true AS k, count(*) FROM pair GROUP BY ROLLUP (k) HAVING true;
--> NULL|2
--> true|2
SELECT 1 + 1, 1 + 1, (1 + 1) * 2 FROM pair GROUP BY ROLLUP (1 + 1) ORDER BY 1 + 1 DESC;
--> NULL|2|4
--> 2|2|4
SELECT 1 AS k, lag(n, 1) OVER (ORDER BY n), grouping(1), generate_series(1, 1) FROM pair
    GROUP BY GROUPING SETS ((k), (n));
--> NULL|NULL|1|1
--> NULL|1|1|1
--> 1|2|0|1
SELECT 2 + 0 AS k, 2 + 0 AS k, rank() OVER (ORDER BY 2 + 0) FROM pair GROUP BY ROLLUP (k) ORDER BY k;
--> 2|2|1
--> NULL|2|2

-- An argument that its function ignores still determines the query of an aggregate.
CREATE FUNCTION always_one(x int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT 1';
SELECT (SELECT sum(always_one(v.a))) FROM (VALUES (5), (6)) v (a);
--> 2
