-- Subquery expressions and common table expressions.
CREATE TABLE d (id INT PRIMARY KEY, name TEXT NOT NULL, cap INT);
CREATE TABLE e (id INT PRIMARY KEY, d INT, name VARCHAR(9), pay INT, boss BIGINT);
CREATE TABLE nothing (x INT);
INSERT INTO d VALUES (1, 'dev', 50), (2, 'ops', NULL), (3, 'law', 0);
--> COUNT 3
INSERT INTO e VALUES (1, 1, 'ann', 30, NULL), (2, 1, 'bob', 20, 1), (3, 2, 'cy', 20, 1), (4, NULL, 'di', NULL, 3), (5, 2, NULL, 10, 3);
--> COUNT 5
SELECT (SELECT sum(e.pay) FROM d WHERE id = 1) FROM e;
--> 80
SELECT d FROM e GROUP BY d HAVING EXISTS (SELECT 1 FROM d WHERE cap > sum(e.pay));
--> 2
SELECT e.d, (SELECT max(cap) - sum(e.pay) FROM d) FROM e GROUP BY e.d;
--> 1|0
--> 2|20
--> NULL|NULL
SELECT (SELECT (SELECT max(e.pay))) FROM e;
--> 30
SELECT e.id, (SELECT (SELECT max(e.pay + d.id)) FROM d) FROM e;
--> 1|33
--> 2|23
--> 3|23
--> 4|NULL
--> 5|13
SELECT (SELECT count(*) FILTER (WHERE e.pay > 10)) FROM e;
--> 3
SELECT (SELECT sum(d.id + max(e.pay)) FROM d) FROM e;
--> 96
SELECT (SELECT max((SELECT e.pay))) FROM e;
--> 30
SELECT id, (SELECT sum(e.pay)) FROM e;
--> ERROR 42803
SELECT id FROM e WHERE pay = (SELECT max(e.pay));
--> ERROR 42803
SELECT d, (SELECT e.pay) FROM e GROUP BY d;
--> ERROR 42803
SELECT (SELECT name FROM d WHERE id = e.d), count(*) FROM e GROUP BY 1;
--> NULL|1
--> dev|2
--> ops|2
SELECT (SELECT name FROM d WHERE id = e.d), count(*) FROM e GROUP BY (SELECT name FROM d WHERE id = e.d);
--> NULL|1
--> dev|2
--> ops|2
SELECT DISTINCT (SELECT name FROM d WHERE id = e.d) FROM e ORDER BY (SELECT name FROM d WHERE id = e.d);
--> dev
--> ops
--> NULL
SELECT sum((SELECT count(*) FROM e WHERE e.d = d.id)) FROM d;
--> 4
SELECT id, CASE WHEN id = 3 THEN (SELECT pay FROM e WHERE e.d = d.id) END FROM d;
--> 1|NULL
--> 2|NULL
--> 3|NULL
SELECT id, (SELECT pay FROM e WHERE e.d = d.id) FROM d;
--> ERROR 21000
SELECT (SELECT id FROM e) FROM nothing;
SELECT id, (SELECT count(*) + d.id FROM e WHERE e.d = d.id), (SELECT count(*) FROM e WHERE e.d = d.id HAVING count(*) > 0) FROM d;
--> 1|3|2
--> 2|4|2
--> 3|3|NULL
SELECT id FROM d WHERE (SELECT count(*) FROM e WHERE e.d = d.id) = 0;
--> 3
SELECT id FROM d WHERE (SELECT sum(pay) FROM e WHERE e.d = d.id) BETWEEN 10 AND 40;
--> 2
SELECT id FROM d WHERE EXISTS (SELECT max(pay) FROM e WHERE e.d = d.id);
--> 1
--> 2
--> 3
SELECT id FROM d WHERE NOT EXISTS (SELECT 1 FROM e WHERE cap > 0);
--> 2
--> 3
SELECT id FROM d WHERE EXISTS (SELECT 1 FROM e WHERE e.d = d.id OFFSET 1);
--> 1
--> 2
SELECT id FROM d WHERE EXISTS (SELECT 1 / 0 FROM e WHERE e.d = d.id) OR cap = 0;
--> 1
--> 2
--> 3
SELECT id FROM d WHERE EXISTS (SELECT 1 FROM e WHERE e.d = d.id AND NOT EXISTS (SELECT 1 FROM e b WHERE b.id = e.boss AND b.d = d.id));
--> 1
--> 2
SELECT id, id IN (SELECT e.d FROM e), id NOT IN (SELECT x FROM nothing), cap IN (SELECT x FROM nothing), cap IN (SELECT id FROM e) FROM d;
--> 1|true|true|false|false
--> 2|true|true|false|NULL
--> 3|NULL|true|false|false
SELECT id FROM d WHERE id NOT IN (SELECT e.d FROM e);
SELECT id FROM d WHERE cap NOT IN (SELECT x FROM nothing);
--> 1
--> 2
--> 3
SELECT id FROM d WHERE cap + 1 NOT IN (SELECT id FROM e);
--> 1
SELECT id FROM d WHERE id NOT IN (SELECT boss FROM e WHERE e.d = d.id);
--> 2
--> 3
SELECT id FROM e WHERE id NOT IN (SELECT b.id FROM d LEFT JOIN e b ON b.d = d.id);
SELECT id FROM e WHERE id NOT IN (SELECT id FROM d GROUP BY ROLLUP (id));
SELECT id FROM e WHERE (d, pay) NOT IN (SELECT id, cap FROM d);
--> 1
--> 2
SELECT id FROM e WHERE (1, id) NOT IN (SELECT id, id FROM d);
--> 2
--> 3
--> 4
--> 5
SELECT id, (d, pay) IN (SELECT id, cap FROM d), (d, pay) < ALL (SELECT id, cap FROM d) FROM e;
--> 1|false|true
--> 2|false|true
--> 3|NULL|false
--> 4|NULL|NULL
--> 5|NULL|false
SELECT id FROM e WHERE (d, pay) = (SELECT 1, 20);
--> 2
SELECT id FROM e WHERE (d, pay) > (SELECT id, cap FROM d);
--> ERROR 21000
SELECT id FROM e WHERE pay >= ALL (SELECT pay FROM e b WHERE b.d = e.d);
--> 1
--> 3
--> 4
SELECT id FROM e WHERE name LIKE ANY (SELECT left(name, 1) || '%' FROM d);
--> 4
SELECT id FROM e WHERE id IN (SELECT boss FROM e);
--> 1
--> 3
SELECT '1' IN (SELECT id FROM d), NULL IN (SELECT id FROM d), 1.0 IN (SELECT id FROM d);
--> true|NULL|true
SELECT 1 IN (SELECT id, cap FROM d);
--> ERROR 42601
SELECT 1 IN (SELECT name FROM d);
--> ERROR 42883
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id AND pay = (SELECT max(pay) FROM e b WHERE b.d = d.id);
--> 1|1
--> 2|3
--> 3|NULL
SELECT d.id, e.id FROM d FULL JOIN e ON e.d = d.id AND d.id + e.id IN (SELECT id FROM e b WHERE b.id <> e.boss);
--> 1|2
--> 2|3
--> 3|NULL
--> NULL|1
--> NULL|4
--> NULL|5
SELECT id, ARRAY(SELECT pay FROM e WHERE e.d = d.id ORDER BY pay)::text FROM d ORDER BY 1;
--> 1|{20,30}
--> 2|{10,20}
--> 3|{}
SELECT id, (SELECT id FROM e ORDER BY id LIMIT 1 OFFSET d.id) FROM d ORDER BY 1;
--> 1|2
--> 2|3
--> 3|4
VALUES ((SELECT max(id) FROM d)), (1);
--> 1
--> 3
SELECT count(DISTINCT (SELECT random())), count(DISTINCT (SELECT random() + 0 * e.id)) FROM e;
--> 1|5

WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 4) SELECT count(*) FROM n a, n b;
--> 16
WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT * FROM n LIMIT 3;
--> 1
--> 2
--> 3
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT (i + 1) % 3 FROM n) SELECT i, (SELECT max(i) FROM n) FROM n;
--> 0|2
--> 1|2
--> 2|2
WITH RECURSIVE t AS (SELECT id, 0 depth FROM e WHERE boss IS NULL UNION ALL SELECT e.id, depth + 1 FROM e JOIN t ON boss = t.id) SELECT * FROM t WHERE depth > 0;
--> 2|1
--> 3|1
--> 4|2
--> 5|2
WITH RECURSIVE p(n, s) AS (SELECT 1, 'a' UNION ALL SELECT n + 1, 'a' || s FROM p WHERE n < 3), q(n) AS (SELECT 2 UNION ALL SELECT n + 1 FROM q JOIN p USING (n)) SELECT * FROM p FULL JOIN q USING (n);
--> 1|a
--> 2|aa
--> 3|aaa
--> 4|NULL
WITH RECURSIVE a AS (SELECT * FROM b), b AS (SELECT 1 UNION SELECT 2.5) SELECT * FROM a;
--> 1
--> 2.5
WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL (WITH w AS (SELECT * FROM n) SELECT i + (SELECT max(i) FROM w) FROM w WHERE i < 9)) SELECT * FROM n;
--> 1
--> 16
--> 2
--> 4
--> 8
SELECT id, (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < d.id) SELECT count(*) FROM n a, n b) FROM d;
--> 1|1
--> 2|4
--> 3|9
SELECT id, (WITH c AS (SELECT d.id * 2 v) SELECT (SELECT v FROM c) + (SELECT max(v) FROM c)) FROM d;
--> 1|4
--> 2|8
--> 3|12
SELECT id FROM d WHERE EXISTS (WITH c AS (SELECT d.cap v) SELECT 1 FROM e WHERE e.d = d.id AND pay < (SELECT v FROM c));
--> 1
WITH r AS (SELECT random() v) SELECT a.v = b.v FROM r a, r b;
--> true
WITH d AS (SELECT id + 1 id FROM d) SELECT * FROM (WITH d AS (SELECT id * 2 FROM d) SELECT * FROM d) s;
--> 4
--> 6
--> 8
WITH c AS MATERIALIZED (SELECT id FROM d), k AS NOT MATERIALIZED (SELECT * FROM c) SELECT * FROM k JOIN k l USING (id);
--> 1
--> 2
--> 3
WITH c AS (SELECT 1 / 0) SELECT 1;
--> 1
WITH c AS (SELECT nope) SELECT 1;
--> ERROR 42703
WITH c AS (SELECT 1), c AS (SELECT 2) SELECT 1;
--> ERROR 42712
WITH c (a, b) AS (SELECT 1) SELECT 1;
--> ERROR 42P10
WITH c AS (SELECT * FROM c) SELECT 1;
--> ERROR 42P01
WITH RECURSIVE n AS (SELECT * FROM n) SELECT 1;
--> ERROR 42P19
WITH RECURSIVE n(i) AS (SELECT i FROM n UNION SELECT 1) SELECT 1;
--> ERROR 42P19
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT a.i FROM n a, n b) SELECT 1;
--> ERROR 42P19
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT (SELECT i FROM n)) SELECT 1;
--> ERROR 42P19
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i FROM d LEFT JOIN n ON true) SELECT 1;
--> ERROR 42P19
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT max(i) FROM n) SELECT 1;
--> ERROR 42P19
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 0.5 FROM n) SELECT 1;
--> ERROR 42804
WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i FROM n LIMIT 1) SELECT 1;
--> ERROR 0A000
WITH RECURSIVE a(i) AS (SELECT 1 UNION SELECT i FROM b), b(i) AS (SELECT 1 UNION SELECT i FROM a) SELECT 1;
--> ERROR 0A000

UPDATE e SET pay = 0 WHERE id IN (SELECT id FROM e WHERE pay = 20 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED);
--> COUNT 1
SELECT * FROM (SELECT id FROM e WHERE pay = 0 FOR UPDATE) s;
--> 2
SELECT 1 FOR UPDATE;
--> 1

-- A correlated aggregate raises no error for a group that no outer row uses.
CREATE TABLE wanted AS SELECT n % 2 AS k FROM generate_series(1, 300) n;
--> COUNT 300
CREATE TABLE measured AS
    SELECT n % 3 AS k, CASE n % 3 WHEN 2 THEN 2147483647 ELSE 1 END AS v, CASE n % 3 WHEN 2 THEN 1e308 ELSE 1 END::float8 AS f
    FROM generate_series(1, 300) n;
--> COUNT 300
SELECT sum((SELECT sum(v + 1) FROM measured m WHERE m.k = w.k)) FROM wanted w;
--> 60000
SELECT sum((SELECT max(v::smallint) FROM measured m WHERE m.k = w.k)) FROM wanted w;
--> 300
SELECT sum((SELECT sum(f) FROM measured m WHERE m.k = w.k)) FROM wanted w;
--> 30000.0
SELECT sum((SELECT max(sqrt(1 - v)) FROM measured m WHERE m.k = w.k)) FROM wanted w;
--> 0.0
SELECT sum(s) FROM wanted w, LATERAL (SELECT sum(1 / (k - 2)) AS s FROM measured m WHERE m.k = w.k) x;
--> -15000

-- An operator can return NULL although neither operand is NULL.
CREATE TABLE path_rule (doc jsonb NOT NULL, path jsonpath NOT NULL);
INSERT INTO path_rule VALUES ('{"a": 1}', 'strict $.b');
--> COUNT 1
SELECT count(*) FROM path_rule WHERE doc @? ALL (SELECT path FROM path_rule);
--> 0
SELECT count(*) FROM path_rule WHERE NOT doc @@ ANY (SELECT path FROM path_rule);
--> 0
